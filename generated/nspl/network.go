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
	NsplParserRULE_parquetSink:           670,
	NsplParserRULE_linesSink:             672,
	NsplParserRULE_objectPlace:           674,
	NsplParserRULE_partitionBy:           676,
	NsplParserRULE_compression:           678,
	NsplParserRULE_valuesMap:             680,
	NsplParserRULE_valueItem:             682,
	NsplParserRULE_conflictTarget:        684,
	NsplParserRULE_maxBatch:              686,
	NsplParserRULE_commitPolicy:          688,
	NsplParserRULE_httpSink:              690,
	NsplParserRULE_method:                692,
	NsplParserRULE_requestMode:           694,
	NsplParserRULE_clientSink:            696,
	NsplParserRULE_clientBatch:           698,
	NsplParserRULE_alterEmitter:          700,
	NsplParserRULE_emitterOperation:      702,
	NsplParserRULE_anySinkMode:           704,
	NsplParserRULE_word:                  706,
	NsplParserRULE_name:                  708,
	NsplParserRULE_relayName:             710,
	NsplParserRULE_ident:                 712,
	NsplParserRULE_instantWord:           714,
	NsplParserRULE_freshName:             716,
	NsplParserRULE_freshRelay:            718,
	NsplParserRULE_freshField:            720,
	NsplParserRULE_field:                 722,
	NsplParserRULE_schemaRef:             724,
	NsplParserRULE_jsonWireSchemaRef:     726,
	NsplParserRULE_cborWireSchemaRef:     728,
	NsplParserRULE_avroWireSchemaRef:     730,
	NsplParserRULE_codecRef:              732,
	NsplParserRULE_resourceRef:           734,
	NsplParserRULE_clientRef:             736,
	NsplParserRULE_vhostRef:              738,
	NsplParserRULE_endpointRef:           740,
	NsplParserRULE_signalingRef:          742,
	NsplParserRULE_branchRef:             744,
	NsplParserRULE_relayRef:              746,
	NsplParserRULE_ingestorRef:           748,
	NsplParserRULE_reingestorRef:         750,
	NsplParserRULE_junctionRef:           752,
	NsplParserRULE_deduplicatorRef:       754,
	NsplParserRULE_reordererRef:          756,
	NsplParserRULE_windowRef:             758,
	NsplParserRULE_correlatorRef:         760,
	NsplParserRULE_inferencerRef:         762,
	NsplParserRULE_wasmRef:               764,
	NsplParserRULE_generatorRef:          766,
	NsplParserRULE_emitterRef:            768,
	NsplParserRULE_placementRef:          770,
	NsplParserRULE_hashMapRef:            772,
	NsplParserRULE_udfRef:                774,
	NsplParserRULE_nodeMember:            776,
	NsplParserRULE_domainRef:             778,
	NsplParserRULE_userRef:               780,
	NsplParserRULE_tokenRef:              782,
	NsplParserRULE_subscriptionRef:       784,
	NsplParserRULE_nodeRef:               786,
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
	{{412, 412}},                         // 20
	{{249, 249}},                         // 21
	{{199, 199}},                         // 22
	{{411, 411}},                         // 23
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
	{{420, 420}},                         // 40
	{{422, 422}},                         // 41
	{{421, 421}},                         // 42
	{{172, 172}},                         // 43
	{{223, 223}},                         // 44
	{{9, 9}},                             // 45
	{{431, 431}},                         // 46
	{{430, 430}},                         // 47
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
	{{379, 379}},                         // 157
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
	{{387, 387}},                         // 185
	{{388, 388}},                         // 186
	{{389, 389}},                         // 187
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
	{{428, 428}},                         // 198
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
	{{162, 162}, {427, 427}},             // 230
	{{435, 437}},                         // 231
	{{427, 427}, {434, 434}, {440, 440}}, // 232
	{{428, 433}, {438, 439}},             // 233
	{{352, 352}},                         // 234
	{{162, 162}},                         // 235
	{{350, 350}},                         // 236
	{{351, 351}, {353, 353}},             // 237
	{{349, 349}},                         // 238
	{{166, 166}},                         // 239
	{{85, 85}, {166, 166}, {257, 257}, {411, 412}}, // 240
	{{424, 424}}, // 241
	{{435, 435}}, // 242
	{{418, 418}}, // 243
	{{419, 419}}, // 244
	{{111, 111}}, // 245
	{{392, 392}}, // 246
	{{393, 393}}, // 247
	{{394, 394}}, // 248
	{{390, 390}}, // 249
	{{391, 391}}, // 250
	{{426, 426}}, // 251
	{{398, 398}}, // 252
	{{21, 21}, {77, 77}, {138, 138}, {151, 151}, {174, 174}, {215, 215}, {395, 397}}, // 253
	{{19, 20}, {51, 51}, {82, 83}, {105, 108}, {243, 243}, {260, 263}, {399, 409}},   // 254
	{{81, 81}},                           // 255
	{{207, 207}},                         // 256
	{{12, 12}, {59, 59}},                 // 257
	{{153, 153}, {410, 410}},             // 258
	{{410, 410}},                         // 259
	{{85, 85}, {257, 257}, {411, 412}},   // 260
	{{136, 136}},                         // 261
	{{427, 427}},                         // 262
	{{41, 41}},                           // 263
	{{416, 416}},                         // 264
	{{417, 417}},                         // 265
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
	{{427, 427}, {434, 434}},             // 329
	{{52, 52}},                           // 330
	{{242, 242}},                         // 331
	{{255, 255}},                         // 332
	{{345, 345}},                         // 333
	{{84, 84}, {234, 234}, {344, 344}},   // 334
	{{44, 44}},                           // 335
	{{244, 244}},                         // 336
	{{196, 196}},                         // 337
	{{78, 78}},                           // 338
	{{375, 375}},                         // 339
	{{376, 376}},                         // 340
	{{373, 373}},                         // 341
	{{195, 195}},                         // 342
	{{192, 192}},                         // 343
	{{30, 30}},                           // 344
	{{129, 129}},                         // 345
	{{377, 377}},                         // 346
	{{227, 227}},                         // 347
	{{181, 181}},                         // 348
	{{194, 194}},                         // 349
	{{31, 31}},                           // 350
	{{165, 165}},                         // 351
	{{314, 314}},                         // 352
	{{327, 327}},                         // 353
	{{295, 295}},                         // 354
	{{310, 310}},                         // 355
	{{305, 305}, {307, 307}},             // 356
	{{316, 316}},                         // 357
	{{290, 290}},                         // 358
	{{132, 132}, {157, 157}, {193, 193}}, // 359
	{{197, 197}, {236, 236}},             // 360
	{{30, 30}, {377, 377}},               // 361
	{{244, 244}, {377, 377}},             // 362
	{{325, 325}},                         // 363
	{{75, 75}, {312, 312}},               // 364
	{{75, 75}, {296, 296}},               // 365
	{{302, 302}},                         // 366
	{{293, 293}},                         // 367
	{{344, 344}},                         // 368
	{{87, 87}},                           // 369
	{{16, 16}, {231, 231}},               // 370
	{{121, 121}},                         // 371
	{{247, 247}},                         // 372
	{{42, 42}},                           // 373
	{{38, 38}},                           // 374
	{{109, 109}},                         // 375
	{{14, 14}, {98, 98}, {218, 218}},     // 376
	{{140, 140}},                         // 377
	{{28, 28}},                           // 378
	{{60, 60}},                           // 379
	{{163, 163}},                         // 380
	{{269, 269}},                         // 381
	{{374, 374}},                         // 382
	{{383, 383}},                         // 383
	{{381, 381}},                         // 384
	{{14, 14}, {98, 98}, {218, 218}, {379, 379}}, // 385
	{{384, 384}},                         // 386
	{{378, 378}},                         // 387
	{{380, 380}, {382, 382}, {385, 386}}, // 388
	{{303, 303}},                         // 389
	{{300, 300}},                         // 390
	{{411, 412}, {416, 441}},             // 391
	{{21, 21}, {151, 151}, {411, 412}, {416, 441}}, // 392
	{{5, 5}, {7, 7}, {10, 10}, {80, 80}, {85, 85}, {111, 111}, {117, 117}, {127, 127}, {137, 137}, {162, 162}, {166, 166}, {173, 173}, {223, 223}, {228, 228}, {257, 257}, {264, 264}, {282, 282}, {390, 394}, {411, 412}, {416, 441}}, // 393
	{{164, 164}, {411, 412}, {416, 441}}, // 394
}

// states is the rule network; the comments name each state's rule.
var states = [...]State{
	{Rule: 0, Edges: []Edge{{Kind: Step, Target: 788}}},              // 0 statementText
	{Rule: 0, Stop: true},                                            // 1 statementText
	{Rule: 1, Edges: []Edge{{Kind: Step, Target: 791}}},              // 2 expressionText
	{Rule: 1, Stop: true},                                            // 3 expressionText
	{Rule: 2, Edges: []Edge{{Kind: Step, Target: 821}}},              // 4 statement
	{Rule: 2, Stop: true},                                            // 5 statement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 823}}},              // 6 createStatement
	{Rule: 3, Stop: true},                                            // 7 createStatement
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 854}}},              // 8 createNamed
	{Rule: 4, Stop: true},                                            // 9 createNamed
	{Rule: 5, Edges: []Edge{{Kind: Step, Target: 865}}},              // 10 createProcessor
	{Rule: 5, Stop: true},                                            // 11 createProcessor
	{Rule: 6, Edges: []Edge{{Kind: Step, Target: 867}}},              // 12 alterStatement
	{Rule: 6, Stop: true},                                            // 13 alterStatement
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 889}}},              // 14 createDomain
	{Rule: 7, Stop: true},                                            // 15 createDomain
	{Rule: 8, Edges: []Edge{{Kind: Step, Target: 894}}},              // 16 pacedDomain
	{Rule: 8, Stop: true},                                            // 17 pacedDomain
	{Rule: 9, Edges: []Edge{{Kind: Step, Target: 903}}},              // 18 domainPlacement
	{Rule: 9, Stop: true},                                            // 19 domainPlacement
	{Rule: 10, Edges: []Edge{{Kind: Step, Target: 913}}},             // 20 placementPolicy
	{Rule: 10, Stop: true},                                           // 21 placementPolicy
	{Rule: 11, Edges: []Edge{{Kind: Step, Target: 915}}},             // 22 alterDomain
	{Rule: 11, Stop: true},                                           // 23 alterDomain
	{Rule: 12, Edges: []Edge{{Kind: Step, Target: 920}}},             // 24 startDomain
	{Rule: 12, Stop: true},                                           // 25 startDomain
	{Rule: 13, Edges: []Edge{{Kind: Step, Target: 924}}},             // 26 startAt
	{Rule: 13, Stop: true},                                           // 27 startAt
	{Rule: 14, Edges: []Edge{{Kind: Step, Target: 934}}},             // 28 instant
	{Rule: 14, Stop: true},                                           // 29 instant
	{Rule: 15, Edges: []Edge{{Kind: Step, Target: 936}}},             // 30 timeRate
	{Rule: 15, Stop: true},                                           // 31 timeRate
	{Rule: 16, Edges: []Edge{{Kind: Step, Target: 940}}},             // 32 stopDomain
	{Rule: 16, Stop: true},                                           // 33 stopDomain
	{Rule: 17, Edges: []Edge{{Kind: Step, Target: 942}}},             // 34 createUser
	{Rule: 17, Stop: true},                                           // 35 createUser
	{Rule: 18, Edges: []Edge{{Kind: Step, Target: 948}}},             // 36 alterUser
	{Rule: 18, Stop: true},                                           // 37 alterUser
	{Rule: 19, Edges: []Edge{{Kind: Step, Target: 954}}},             // 38 dropDomain
	{Rule: 19, Stop: true},                                           // 39 dropDomain
	{Rule: 20, Edges: []Edge{{Kind: Step, Target: 960}}},             // 40 dropUser
	{Rule: 20, Stop: true},                                           // 41 dropUser
	{Rule: 21, Edges: []Edge{{Kind: Step, Target: 966}}},             // 42 grant
	{Rule: 21, Stop: true},                                           // 43 grant
	{Rule: 22, Edges: []Edge{{Kind: Step, Target: 971}}},             // 44 revoke
	{Rule: 22, Stop: true},                                           // 45 revoke
	{Rule: 23, Edges: []Edge{{Kind: Step, Target: 976}}},             // 46 scopedRight
	{Rule: 23, Stop: true},                                           // 47 scopedRight
	{Rule: 24, Edges: []Edge{{Kind: Step, Target: 983}}},             // 48 showGrants
	{Rule: 24, Stop: true},                                           // 49 showGrants
	{Rule: 25, Edges: []Edge{{Kind: Step, Target: 987}}},             // 50 createToken
	{Rule: 25, Stop: true},                                           // 51 createToken
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 996}}},             // 52 dropToken
	{Rule: 26, Stop: true},                                           // 53 dropToken
	{Rule: 27, Edges: []Edge{{Kind: Step, Target: 1004}}},            // 54 forUser
	{Rule: 27, Stop: true},                                           // 55 forUser
	{Rule: 28, Edges: []Edge{{Kind: Step, Target: 1007}}},            // 56 createSchema
	{Rule: 28, Stop: true},                                           // 57 createSchema
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 1011}}},            // 58 fieldList
	{Rule: 29, Stop: true},                                           // 59 fieldList
	{Rule: 30, Edges: []Edge{{Kind: Step, Target: 1025}}},            // 60 schemaField
	{Rule: 30, Stop: true},                                           // 61 schemaField
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 1038}}},            // 62 fieldModifiers
	{Rule: 31, Stop: true},                                           // 63 fieldModifiers
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1057}}},            // 64 nervixType
	{Rule: 32, Stop: true},                                           // 65 nervixType
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 1059}}},            // 66 scalarType
	{Rule: 33, Stop: true},                                           // 67 scalarType
	{Rule: 34, Edges: []Edge{{Kind: Step, Target: 1061}}},            // 68 dimension
	{Rule: 34, Stop: true},                                           // 69 dimension
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1063}}},            // 70 alterSchema
	{Rule: 35, Stop: true},                                           // 71 alterSchema
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1098}}},            // 72 schemaOperation
	{Rule: 36, Stop: true},                                           // 73 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1100}}},            // 74 createWireSchema
	{Rule: 37, Stop: true},                                           // 75 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 1139}}},            // 76 wireMode
	{Rule: 38, Stop: true},                                           // 77 wireMode
	{Rule: 39, Edges: []Edge{{Kind: Step, Target: 1142}}},            // 78 jsonField
	{Rule: 39, Stop: true},                                           // 79 jsonField
	{Rule: 40, Edges: []Edge{{Kind: Step, Target: 1154}}},            // 80 fieldPlace
	{Rule: 40, Stop: true},                                           // 81 fieldPlace
	{Rule: 41, Edges: []Edge{{Kind: Step, Target: 1156}}},            // 82 jsonType
	{Rule: 41, Stop: true},                                           // 83 jsonType
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 1158}}},            // 84 avroField
	{Rule: 42, Stop: true},                                           // 85 avroField
	{Rule: 43, Edges: []Edge{{Kind: Step, Target: 1166}}},            // 86 named
	{Rule: 43, Stop: true},                                           // 87 named
	{Rule: 44, Edges: []Edge{{Kind: Step, Target: 1169}}},            // 88 avroType
	{Rule: 44, Stop: true},                                           // 89 avroType
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1171}}},            // 90 alterWireSchema
	{Rule: 45, Stop: true},                                           // 91 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1227}}},            // 92 jsonWireOperation
	{Rule: 46, Stop: true},                                           // 93 jsonWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Step, Target: 1240}}},            // 94 avroWireOperation
	{Rule: 47, Stop: true},                                           // 95 avroWireOperation
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 1263}}},            // 96 wireOperation
	{Rule: 48, Stop: true},                                           // 97 wireOperation
	{Rule: 49, Edges: []Edge{{Kind: Step, Target: 1265}}},            // 98 createCodec
	{Rule: 49, Stop: true},                                           // 99 createCodec
	{Rule: 50, Edges: []Edge{{Kind: Step, Target: 1277}}},            // 100 jsonCodec
	{Rule: 50, Stop: true},                                           // 101 jsonCodec
	{Rule: 51, Edges: []Edge{{Kind: Step, Target: 1287}}},            // 102 cborCodec
	{Rule: 51, Stop: true},                                           // 103 cborCodec
	{Rule: 52, Edges: []Edge{{Kind: Step, Target: 1297}}},            // 104 avroCodec
	{Rule: 52, Stop: true},                                           // 105 avroCodec
	{Rule: 53, Edges: []Edge{{Kind: Step, Target: 1307}}},            // 106 jaqCodec
	{Rule: 53, Stop: true},                                           // 107 jaqCodec
	{Rule: 54, Edges: []Edge{{Kind: Step, Target: 1315}}},            // 108 protobufCodec
	{Rule: 54, Stop: true},                                           // 109 protobufCodec
	{Rule: 55, Edges: []Edge{{Kind: Step, Target: 1328}}},            // 110 syslogCodec
	{Rule: 55, Stop: true},                                           // 111 syslogCodec
	{Rule: 56, Edges: []Edge{{Kind: Step, Target: 1333}}},            // 112 textCodec
	{Rule: 56, Stop: true},                                           // 113 textCodec
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 1351}}},            // 114 textFormat
	{Rule: 57, Stop: true},                                           // 115 textFormat
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 1353}}},            // 116 codecJaq
	{Rule: 58, Stop: true},                                           // 117 codecJaq
	{Rule: 59, Edges: []Edge{{Kind: Step, Target: 1366}}},            // 118 onIngestion
	{Rule: 59, Stop: true},                                           // 119 onIngestion
	{Rule: 60, Edges: []Edge{{Kind: Step, Target: 1370}}},            // 120 onEmitting
	{Rule: 60, Stop: true},                                           // 121 onEmitting
	{Rule: 61, Edges: []Edge{{Kind: Step, Target: 1374}}},            // 122 jaqFuel
	{Rule: 61, Stop: true},                                           // 123 jaqFuel
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 1378}}},            // 124 codecEncode
	{Rule: 62, Stop: true},                                           // 125 codecEncode
	{Rule: 63, Edges: []Edge{{Kind: Step, Target: 1390}}},            // 126 encodeRule
	{Rule: 63, Stop: true},                                           // 127 encodeRule
	{Rule: 64, Edges: []Edge{{Kind: Step, Target: 1400}}},            // 128 fieldEncoding
	{Rule: 64, Stop: true},                                           // 129 fieldEncoding
	{Rule: 65, Edges: []Edge{{Kind: Step, Target: 1402}}},            // 130 createResource
	{Rule: 65, Stop: true},                                           // 131 createResource
	{Rule: 66, Edges: []Edge{{Kind: Step, Target: 1405}}},            // 132 dropResource
	{Rule: 66, Stop: true},                                           // 133 dropResource
	{Rule: 67, Edges: []Edge{{Kind: Step, Target: 1411}}},            // 134 uploadResource
	{Rule: 67, Stop: true},                                           // 135 uploadResource
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 1417}}},            // 136 rebindResource
	{Rule: 68, Stop: true},                                           // 137 rebindResource
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 1450}}},            // 138 rebindUser
	{Rule: 69, Stop: true},                                           // 139 rebindUser
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 1452}}},            // 140 createVhost
	{Rule: 70, Stop: true},                                           // 141 createVhost
	{Rule: 71, Edges: []Edge{{Kind: Step, Target: 1465}}},            // 142 withTls
	{Rule: 71, Stop: true},                                           // 143 withTls
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 1471}}},            // 144 createEndpoint
	{Rule: 72, Stop: true},                                           // 145 createEndpoint
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1488}}},            // 146 requirement
	{Rule: 73, Stop: true},                                           // 147 requirement
	{Rule: 74, Edges: []Edge{{Kind: Step, Target: 1506}}},            // 148 signature
	{Rule: 74, Stop: true},                                           // 149 signature
	{Rule: 75, Edges: []Edge{{Kind: Step, Target: 1512}}},            // 150 withSignaling
	{Rule: 75, Stop: true},                                           // 151 withSignaling
	{Rule: 76, Edges: []Edge{{Kind: Step, Target: 1517}}},            // 152 path
	{Rule: 76, Stop: true},                                           // 153 path
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1519}}},            // 154 createSignaling
	{Rule: 77, Stop: true},                                           // 155 createSignaling
	{Rule: 78, Edges: []Edge{{Kind: Step, Target: 1558}}},            // 156 signalingFormat
	{Rule: 78, Stop: true},                                           // 157 signalingFormat
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1576}}},            // 158 signalingStep
	{Rule: 79, Stop: true},                                           // 159 signalingStep
	{Rule: 80, Edges: []Edge{{Kind: Step, Target: 1578}}},            // 160 capture
	{Rule: 80, Stop: true},                                           // 161 capture
	{Rule: 81, Edges: []Edge{{Kind: Step, Target: 1581}}},            // 162 failJaq
	{Rule: 81, Stop: true},                                           // 163 failJaq
	{Rule: 82, Edges: []Edge{{Kind: Step, Target: 1585}}},            // 164 programs
	{Rule: 82, Stop: true},                                           // 165 programs
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 1593}}},            // 166 createBranch
	{Rule: 83, Stop: true},                                           // 167 createBranch
	{Rule: 84, Edges: []Edge{{Kind: Step, Target: 1605}}},            // 168 branchLimit
	{Rule: 84, Stop: true},                                           // 169 branchLimit
	{Rule: 85, Edges: []Edge{{Kind: Step, Target: 1611}}},            // 170 createRelay
	{Rule: 85, Stop: true},                                           // 171 createRelay
	{Rule: 86, Edges: []Edge{{Kind: Step, Target: 1628}}},            // 172 materializedState
	{Rule: 86, Stop: true},                                           // 173 materializedState
	{Rule: 87, Edges: []Edge{{Kind: Step, Target: 1635}}},            // 174 alterRelay
	{Rule: 87, Stop: true},                                           // 175 alterRelay
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 1662}}},            // 176 relayOperation
	{Rule: 88, Stop: true},                                           // 177 relayOperation
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 1664}}},            // 178 createClient
	{Rule: 89, Stop: true},                                           // 179 createClient
	{Rule: 90, Edges: []Edge{{Kind: Step, Target: 1698}}},            // 180 clientType
	{Rule: 90, Stop: true},                                           // 181 clientType
	{Rule: 91, Edges: []Edge{{Kind: Step, Target: 1700}}},            // 182 mount
	{Rule: 91, Stop: true},                                           // 183 mount
	{Rule: 92, Edges: []Edge{{Kind: Step, Target: 1705}}},            // 184 createPlacement
	{Rule: 92, Stop: true},                                           // 185 createPlacement
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1716}}},            // 186 nodeMembers
	{Rule: 93, Stop: true},                                           // 187 nodeMembers
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 1724}}},            // 188 nodeTargets
	{Rule: 94, Stop: true},                                           // 189 nodeTargets
	{Rule: 95, Edges: []Edge{{Kind: Step, Target: 1732}}},            // 190 alterPlacement
	{Rule: 95, Stop: true},                                           // 191 alterPlacement
	{Rule: 96, Edges: []Edge{{Kind: Step, Target: 1759}}},            // 192 placementOperation
	{Rule: 96, Stop: true},                                           // 193 placementOperation
	{Rule: 97, Edges: []Edge{{Kind: Step, Target: 1761}}},            // 194 createHashMap
	{Rule: 97, Stop: true},                                           // 195 createHashMap
	{Rule: 98, Edges: []Edge{{Kind: Step, Target: 1772}}},            // 196 lookup
	{Rule: 98, Stop: true},                                           // 197 lookup
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1827}}},            // 198 createUdf
	{Rule: 99, Stop: true},                                           // 199 createUdf
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1829}}},           // 200 udfArgument
	{Rule: 100, Stop: true},                                          // 201 udfArgument
	{Rule: 101, Edges: []Edge{{Kind: Step, Target: 1834}}},           // 202 createSubscription
	{Rule: 101, Stop: true},                                          // 203 createSubscription
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1847}}},           // 204 sampleRate
	{Rule: 102, Stop: true},                                          // 205 sampleRate
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1852}}},           // 206 deleteSubscription
	{Rule: 103, Stop: true},                                          // 207 deleteSubscription
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 1856}}},           // 208 dropStatement
	{Rule: 104, Stop: true},                                          // 209 dropStatement
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 2006}}},           // 210 droppedModel
	{Rule: 105, Stop: true},                                          // 211 droppedModel
	{Rule: 106, Edges: []Edge{{Kind: Step, Target: 2008}}},           // 212 showStatement
	{Rule: 106, Stop: true},                                          // 213 showStatement
	{Rule: 107, Edges: []Edge{{Kind: Step, Target: 2043}}},           // 214 showCreateDomain
	{Rule: 107, Stop: true},                                          // 215 showCreateDomain
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2111}}},           // 216 modelRef
	{Rule: 108, Stop: true},                                          // 217 modelRef
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2113}}},           // 218 describeStatement
	{Rule: 109, Stop: true},                                          // 219 describeStatement
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 2173}}},           // 220 describedModel
	{Rule: 110, Stop: true},                                          // 221 describedModel
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 2175}}},           // 222 branchBindings
	{Rule: 111, Stop: true},                                          // 223 branchBindings
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 2189}}},           // 224 branchBinding
	{Rule: 112, Stop: true},                                          // 225 branchBinding
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 2193}}},           // 226 describeTransaction
	{Rule: 113, Stop: true},                                          // 227 describeTransaction
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 2204}}},           // 228 formatSelector
	{Rule: 114, Stop: true},                                          // 229 formatSelector
	{Rule: 115, Edges: []Edge{{Kind: Step, Target: 2207}}},           // 230 cordonNode
	{Rule: 115, Stop: true},                                          // 231 cordonNode
	{Rule: 116, Edges: []Edge{{Kind: Step, Target: 2211}}},           // 232 uncordonNode
	{Rule: 116, Stop: true},                                          // 233 uncordonNode
	{Rule: 117, Edges: []Edge{{Kind: Step, Target: 2215}}},           // 234 drainNode
	{Rule: 117, Stop: true},                                          // 235 drainNode
	{Rule: 118, Edges: []Edge{{Kind: Step, Target: 2219}}},           // 236 dropNode
	{Rule: 118, Stop: true},                                          // 237 dropNode
	{Rule: 119, Edges: []Edge{{Kind: Step, Target: 2225}}},           // 238 rebalance
	{Rule: 119, Stop: true},                                          // 239 rebalance
	{Rule: 120, Edges: []Edge{{Kind: Step, Target: 2230}}},           // 240 relocate
	{Rule: 120, Stop: true},                                          // 241 relocate
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 2239}}},           // 242 relocation
	{Rule: 121, Stop: true},                                          // 243 relocation
	{Rule: 122, Edges: []Edge{{Kind: Step, Target: 2257}}},           // 244 members
	{Rule: 122, Stop: true},                                          // 245 members
	{Rule: 123, Edges: []Edge{{Kind: Step, Target: 2265}}},           // 246 preferences
	{Rule: 123, Stop: true},                                          // 247 preferences
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2297}}},           // 248 member
	{Rule: 124, Stop: true},                                          // 249 member
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2299}}},           // 250 useDomain
	{Rule: 125, Stop: true},                                          // 251 useDomain
	{Rule: 126, Edges: []Edge{{Kind: Step, Target: 2302}}},           // 252 listDomains
	{Rule: 126, Stop: true},                                          // 253 listDomains
	{Rule: 127, Edges: []Edge{{Kind: Step, Target: 2305}}},           // 254 begin
	{Rule: 127, Stop: true},                                          // 255 begin
	{Rule: 128, Edges: []Edge{{Kind: Step, Target: 2307}}},           // 256 commit
	{Rule: 128, Stop: true},                                          // 257 commit
	{Rule: 129, Edges: []Edge{{Kind: Step, Target: 2309}}},           // 258 revert
	{Rule: 129, Stop: true},                                          // 259 revert
	{Rule: 130, Edges: []Edge{{Kind: Step, Target: 2311}}},           // 260 attachTransaction
	{Rule: 130, Stop: true},                                          // 261 attachTransaction
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 2315}}},           // 262 backup
	{Rule: 131, Stop: true},                                          // 263 backup
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 2365}}},           // 264 restore
	{Rule: 132, Stop: true},                                          // 265 restore
	{Rule: 133, Edges: []Edge{{Kind: Step, Target: 2369}}},           // 266 restoreOptions
	{Rule: 133, Stop: true},                                          // 267 restoreOptions
	{Rule: 134, Edges: []Edge{{Kind: Step, Target: 2378}}},           // 268 expr
	{Rule: 134, Stop: true},                                          // 269 expr
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2398}}},           // 270 term
	{Rule: 135, Stop: true},                                          // 271 term
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2466}}},           // 272 comparison
	{Rule: 136, Stop: true},                                          // 273 comparison
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2479}}},           // 274 primary
	{Rule: 137, Stop: true},                                          // 275 primary
	{Rule: 138, Edges: []Edge{{Kind: Step, Target: 2481}}},           // 276 literal
	{Rule: 138, Stop: true},                                          // 277 literal
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 2483}}},           // 278 udfCall
	{Rule: 139, Stop: true},                                          // 279 udfCall
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2490}}},           // 280 call
	{Rule: 140, Stop: true},                                          // 281 call
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2521}}},           // 282 nestedType
	{Rule: 141, Stop: true},                                          // 283 nestedType
	{Rule: 142, Edges: []Edge{{Kind: Step, Target: 2523}}},           // 284 functionName
	{Rule: 142, Stop: true},                                          // 285 functionName
	{Rule: 143, Edges: []Edge{{Kind: Step, Target: 2536}}},           // 286 arguments
	{Rule: 143, Stop: true},                                          // 287 arguments
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 2538}}},           // 288 array
	{Rule: 144, Stop: true},                                          // 289 array
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 2552}}},           // 290 ifExpr
	{Rule: 145, Stop: true},                                          // 291 ifExpr
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 2560}}},           // 292 caseExpr
	{Rule: 146, Stop: true},                                          // 293 caseExpr
	{Rule: 147, Edges: []Edge{{Kind: Step, Target: 2575}}},           // 294 caseOperand
	{Rule: 147, Stop: true},                                          // 295 caseOperand
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 2577}}},           // 296 whenArm
	{Rule: 148, Stop: true},                                          // 297 whenArm
	{Rule: 149, Edges: []Edge{{Kind: Step, Target: 2588}}},           // 298 fieldRef
	{Rule: 149, Stop: true},                                          // 299 fieldRef
	{Rule: 150, Edges: []Edge{{Kind: Step, Target: 2590}}},           // 300 stateRef
	{Rule: 150, Stop: true},                                          // 301 stateRef
	{Rule: 151, Edges: []Edge{{Kind: Step, Target: 2596}}},           // 302 fieldName
	{Rule: 151, Stop: true},                                          // 303 fieldName
	{Rule: 152, Edges: []Edge{{Kind: Step, Target: 2598}}},           // 304 scope
	{Rule: 152, Stop: true},                                          // 305 scope
	{Rule: 153, Edges: []Edge{{Kind: Step, Target: 2600}}},           // 306 castType
	{Rule: 153, Stop: true},                                          // 307 castType
	{Rule: 154, Edges: []Edge{{Kind: Step, Target: 2602}}},           // 308 ifNotExists
	{Rule: 154, Stop: true},                                          // 309 ifNotExists
	{Rule: 155, Edges: []Edge{{Kind: Step, Target: 2606}}},           // 310 ifExists
	{Rule: 155, Stop: true},                                          // 311 ifExists
	{Rule: 156, Edges: []Edge{{Kind: Step, Target: 2609}}},           // 312 orReplace
	{Rule: 156, Stop: true},                                          // 313 orReplace
	{Rule: 157, Edges: []Edge{{Kind: Step, Target: 2612}}},           // 314 attachment
	{Rule: 157, Stop: true},                                          // 315 attachment
	{Rule: 158, Edges: []Edge{{Kind: Step, Target: 2614}}},           // 316 count
	{Rule: 158, Stop: true},                                          // 317 count
	{Rule: 159, Edges: []Edge{{Kind: Step, Target: 2616}}},           // 318 unsigned
	{Rule: 159, Stop: true},                                          // 319 unsigned
	{Rule: 160, Edges: []Edge{{Kind: Step, Target: 2618}}},           // 320 duration
	{Rule: 160, Stop: true},                                          // 321 duration
	{Rule: 161, Edges: []Edge{{Kind: Step, Target: 2621}}},           // 322 durationUnit
	{Rule: 161, Stop: true},                                          // 323 durationUnit
	{Rule: 162, Edges: []Edge{{Kind: Step, Target: 2623}}},           // 324 byteSize
	{Rule: 162, Stop: true},                                          // 325 byteSize
	{Rule: 163, Edges: []Edge{{Kind: Step, Target: 2626}}},           // 326 byteUnit
	{Rule: 163, Stop: true},                                          // 327 byteUnit
	{Rule: 164, Edges: []Edge{{Kind: Step, Target: 2630}}},           // 328 externalName
	{Rule: 164, Stop: true},                                          // 329 externalName
	{Rule: 165, Edges: []Edge{{Kind: Step, Target: 2632}}},           // 330 literalValue
	{Rule: 165, Stop: true},                                          // 331 literalValue
	{Rule: 166, Edges: []Edge{{Kind: Step, Target: 2634}}},           // 332 resourceBinding
	{Rule: 166, Stop: true},                                          // 333 resourceBinding
	{Rule: 167, Edges: []Edge{{Kind: Step, Target: 2639}}},           // 334 versionSelector
	{Rule: 167, Stop: true},                                          // 335 versionSelector
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 2654}}},           // 336 hostName
	{Rule: 168, Stop: true},                                          // 337 hostName
	{Rule: 169, Edges: []Edge{{Kind: Step, Target: 2656}}},           // 338 hostLabel
	{Rule: 169, Stop: true},                                          // 339 hostLabel
	{Rule: 170, Edges: []Edge{{Kind: Step, Target: 2673}}},           // 340 hostAtom
	{Rule: 170, Stop: true},                                          // 341 hostAtom
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 2675}}},           // 342 configBlock
	{Rule: 171, Stop: true},                                          // 343 configBlock
	{Rule: 172, Edges: []Edge{{Kind: Step, Target: 2692}}},           // 344 configEntry
	{Rule: 172, Stop: true},                                          // 345 configEntry
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 2699}}},           // 346 configValue
	{Rule: 173, Stop: true},                                          // 347 configValue
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2701}}},           // 348 inputs
	{Rule: 174, Stop: true},                                          // 349 inputs
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2712}}},           // 350 input
	{Rule: 175, Stop: true},                                          // 351 input
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 2716}}},           // 352 collect
	{Rule: 176, Stop: true},                                          // 353 collect
	{Rule: 177, Edges: []Edge{{Kind: Step, Target: 2725}}},           // 354 filter
	{Rule: 177, Stop: true},                                          // 355 filter
	{Rule: 178, Edges: []Edge{{Kind: Step, Target: 2728}}},           // 356 whereClause
	{Rule: 178, Stop: true},                                          // 357 whereClause
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 2735}}},           // 358 branching
	{Rule: 179, Stop: true},                                          // 359 branching
	{Rule: 180, Edges: []Edge{{Kind: Step, Target: 2737}}},           // 360 stateDependency
	{Rule: 180, Stop: true},                                          // 361 stateDependency
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 2760}}},           // 362 statePolicy
	{Rule: 181, Stop: true},                                          // 363 statePolicy
	{Rule: 182, Edges: []Edge{{Kind: Step, Target: 2764}}},           // 364 defaultSet
	{Rule: 182, Stop: true},                                          // 365 defaultSet
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 2770}}},           // 366 construction
	{Rule: 183, Stop: true},                                          // 367 construction
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2781}}},           // 368 inherit
	{Rule: 184, Stop: true},                                          // 369 inherit
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2804}}},           // 370 inheritItem
	{Rule: 185, Stop: true},                                          // 371 inheritItem
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2809}}},           // 372 setClause
	{Rule: 186, Stop: true},                                          // 373 setClause
	{Rule: 187, Edges: []Edge{{Kind: Step, Target: 2818}}},           // 374 assignment
	{Rule: 187, Stop: true},                                          // 375 assignment
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2826}}},           // 376 setTarget
	{Rule: 188, Stop: true},                                          // 377 setTarget
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2828}}},           // 378 invokeClause
	{Rule: 189, Stop: true},                                          // 379 invokeClause
	{Rule: 190, Edges: []Edge{{Kind: Step, Target: 2837}}},           // 380 invocation
	{Rule: 190, Stop: true},                                          // 381 invocation
	{Rule: 191, Edges: []Edge{{Kind: Step, Target: 2842}}},           // 382 flush
	{Rule: 191, Stop: true},                                          // 383 flush
	{Rule: 192, Edges: []Edge{{Kind: Step, Target: 2853}}},           // 384 retry
	{Rule: 192, Stop: true},                                          // 385 retry
	{Rule: 193, Edges: []Edge{{Kind: Step, Target: 2860}}},           // 386 ackTimeout
	{Rule: 193, Stop: true},                                          // 387 ackTimeout
	{Rule: 194, Edges: []Edge{{Kind: Step, Target: 2866}}},           // 388 ackWindow
	{Rule: 194, Stop: true},                                          // 389 ackWindow
	{Rule: 195, Edges: []Edge{{Kind: Step, Target: 2868}}},           // 390 parallel
	{Rule: 195, Stop: true},                                          // 391 parallel
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2873}}},           // 392 messageError
	{Rule: 196, Stop: true},                                          // 393 messageError
	{Rule: 197, Edges: []Edge{{Kind: Step, Target: 2892}}},           // 394 errorSet
	{Rule: 197, Stop: true},                                          // 395 errorSet
	{Rule: 198, Edges: []Edge{{Kind: Step, Target: 2896}}},           // 396 generalError
	{Rule: 198, Stop: true},                                          // 397 generalError
	{Rule: 199, Edges: []Edge{{Kind: Step, Target: 2904}}},           // 398 route
	{Rule: 199, Stop: true},                                          // 399 route
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 2913}}},           // 400 into
	{Rule: 200, Stop: true},                                          // 401 into
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2921}}},           // 402 entryRoute
	{Rule: 201, Stop: true},                                          // 403 entryRoute
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 2948}}},           // 404 entryBranch
	{Rule: 202, Stop: true},                                          // 405 entryBranch
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2954}}},           // 406 branchSet
	{Rule: 203, Stop: true},                                          // 407 branchSet
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 2962}}},           // 408 setRoute
	{Rule: 204, Stop: true},                                          // 409 setRoute
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2977}}},           // 410 windowRoute
	{Rule: 205, Stop: true},                                          // 411 windowRoute
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2989}}},           // 412 wasmRoute
	{Rule: 206, Stop: true},                                          // 413 wasmRoute
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 3000}}},           // 414 addedRoute
	{Rule: 207, Stop: true},                                          // 415 addedRoute
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 3009}}},           // 416 addedEntryRoute
	{Rule: 208, Stop: true},                                          // 417 addedEntryRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 3021}}},           // 418 addedSetRoute
	{Rule: 209, Stop: true},                                          // 419 addedSetRoute
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3033}}},           // 420 createReingestor
	{Rule: 210, Stop: true},                                          // 421 createReingestor
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 3051}}},           // 422 alterReingestor
	{Rule: 211, Stop: true},                                          // 423 alterReingestor
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 3065}}},           // 424 reingestorOperation
	{Rule: 212, Stop: true},                                          // 425 reingestorOperation
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 3095}}},           // 426 nodeOperation
	{Rule: 213, Stop: true},                                          // 427 nodeOperation
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3121}}},           // 428 inputOperation
	{Rule: 214, Stop: true},                                          // 429 inputOperation
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3123}}},           // 430 createJunction
	{Rule: 215, Stop: true},                                          // 431 createJunction
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 3147}}},           // 432 unnest
	{Rule: 216, Stop: true},                                          // 433 unnest
	{Rule: 217, Edges: []Edge{{Kind: Step, Target: 3156}}},           // 434 unnestedList
	{Rule: 217, Stop: true},                                          // 435 unnestedList
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3161}}},           // 436 createDeduplicator
	{Rule: 218, Stop: true},                                          // 437 createDeduplicator
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3184}}},           // 438 deduplicateOn
	{Rule: 219, Stop: true},                                          // 439 deduplicateOn
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 3194}}},           // 440 maxTime
	{Rule: 220, Stop: true},                                          // 441 maxTime
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3198}}},           // 442 createReorderer
	{Rule: 221, Stop: true},                                          // 443 createReorderer
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3221}}},           // 444 orderBy
	{Rule: 222, Stop: true},                                          // 445 orderBy
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 3236}}},           // 446 processorOperation
	{Rule: 223, Stop: true},                                          // 447 processorOperation
	{Rule: 224, Edges: []Edge{{Kind: Step, Target: 3238}}},           // 448 alterJunction
	{Rule: 224, Stop: true},                                          // 449 alterJunction
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3248}}},           // 450 alterDeduplicator
	{Rule: 225, Stop: true},                                          // 451 alterDeduplicator
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 3263}}},           // 452 deduplicatorOperation
	{Rule: 226, Stop: true},                                          // 453 deduplicatorOperation
	{Rule: 227, Edges: []Edge{{Kind: Step, Target: 3265}}},           // 454 alterReorderer
	{Rule: 227, Stop: true},                                          // 455 alterReorderer
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3280}}},           // 456 reordererOperation
	{Rule: 228, Stop: true},                                          // 457 reordererOperation
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3282}}},           // 458 createWindow
	{Rule: 229, Stop: true},                                          // 459 createWindow
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3317}}},           // 460 windowExtent
	{Rule: 230, Stop: true},                                          // 461 windowExtent
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 3322}}},           // 462 windowStep
	{Rule: 231, Stop: true},                                          // 463 windowStep
	{Rule: 232, Edges: []Edge{{Kind: Step, Target: 3325}}},           // 464 windowAlignment
	{Rule: 232, Stop: true},                                          // 465 windowAlignment
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3334}}},           // 466 windowOffset
	{Rule: 233, Stop: true},                                          // 467 windowOffset
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3337}}},           // 468 windowLateness
	{Rule: 234, Stop: true},                                          // 469 windowLateness
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 3340}}},           // 470 windowSession
	{Rule: 235, Stop: true},                                          // 471 windowSession
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 3348}}},           // 472 sessionWidth
	{Rule: 236, Stop: true},                                          // 473 sessionWidth
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3351}}},           // 474 groupBy
	{Rule: 237, Stop: true},                                          // 475 groupBy
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 3361}}},           // 476 ranking
	{Rule: 238, Stop: true},                                          // 477 ranking
	{Rule: 239, Edges: []Edge{{Kind: Step, Target: 3380}}},           // 478 rankingKey
	{Rule: 239, Stop: true},                                          // 479 rankingKey
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 3392}}},           // 480 windowBounds
	{Rule: 240, Stop: true},                                          // 481 windowBounds
	{Rule: 241, Edges: []Edge{{Kind: Step, Target: 3394}}},           // 482 messageBound
	{Rule: 241, Stop: true},                                          // 483 messageBound
	{Rule: 242, Edges: []Edge{{Kind: Step, Target: 3397}}},           // 484 durationBound
	{Rule: 242, Stop: true},                                          // 485 durationBound
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3401}}},           // 486 createCorrelator
	{Rule: 243, Stop: true},                                          // 487 createCorrelator
	{Rule: 244, Edges: []Edge{{Kind: Step, Target: 3438}}},           // 488 timeoutAction
	{Rule: 244, Stop: true},                                          // 489 timeoutAction
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3440}}},           // 490 createInferencer
	{Rule: 245, Stop: true},                                          // 491 createInferencer
	{Rule: 246, Edges: []Edge{{Kind: Step, Target: 3494}}},           // 492 tensorInput
	{Rule: 246, Stop: true},                                          // 493 tensorInput
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3498}}},           // 494 tensorDeclaration
	{Rule: 247, Stop: true},                                          // 495 tensorDeclaration
	{Rule: 248, Edges: []Edge{{Kind: Step, Target: 3520}}},           // 496 tensorDimension
	{Rule: 248, Stop: true},                                          // 497 tensorDimension
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3522}}},           // 498 createWasm
	{Rule: 249, Stop: true},                                          // 499 createWasm
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3566}}},           // 500 resetWasm
	{Rule: 250, Stop: true},                                          // 501 resetWasm
	{Rule: 251, Edges: []Edge{{Kind: Step, Target: 3595}}},           // 502 branchValue
	{Rule: 251, Stop: true},                                          // 503 branchValue
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 3602}}},           // 504 signedLiteral
	{Rule: 252, Stop: true},                                          // 505 signedLiteral
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 3604}}},           // 506 number
	{Rule: 253, Stop: true},                                          // 507 number
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3606}}},           // 508 createGenerator
	{Rule: 254, Stop: true},                                          // 509 createGenerator
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3622}}},           // 510 alterGenerator
	{Rule: 255, Stop: true},                                          // 511 alterGenerator
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 3648}}},           // 512 generatorOperation
	{Rule: 256, Stop: true},                                          // 513 generatorOperation
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3651}}},           // 514 createIngestor
	{Rule: 257, Stop: true},                                          // 515 createIngestor
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3671}}},           // 516 ingestError
	{Rule: 258, Stop: true},                                          // 517 ingestError
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3679}}},           // 518 generalRoute
	{Rule: 259, Stop: true},                                          // 519 generalRoute
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 3706}}},           // 520 ingestOrigin
	{Rule: 260, Stop: true},                                          // 521 ingestOrigin
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3708}}},           // 522 decoding
	{Rule: 261, Stop: true},                                          // 523 decoding
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3746}}},           // 524 placedField
	{Rule: 262, Stop: true},                                          // 525 placedField
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 3763}}},           // 526 decodedField
	{Rule: 263, Stop: true},                                          // 527 decodedField
	{Rule: 264, Edges: []Edge{{Kind: Step, Target: 3775}}},           // 528 fieldOption
	{Rule: 264, Stop: true},                                          // 529 fieldOption
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3777}}},           // 530 timestamp
	{Rule: 265, Stop: true},                                          // 531 timestamp
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 3798}}},           // 532 ingestSource
	{Rule: 266, Stop: true},                                          // 533 ingestSource
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 3800}}},           // 534 kafkaSource
	{Rule: 267, Stop: true},                                          // 535 kafkaSource
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 3817}}},           // 536 tombstoneRule
	{Rule: 268, Stop: true},                                          // 537 tombstoneRule
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3825}}},           // 538 kafkaOffset
	{Rule: 269, Stop: true},                                          // 539 kafkaOffset
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3827}}},           // 540 natsSource
	{Rule: 270, Stop: true},                                          // 541 natsSource
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 3841}}},           // 542 endpointSource
	{Rule: 271, Stop: true},                                          // 543 endpointSource
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3847}}},           // 544 pathSource
	{Rule: 272, Stop: true},                                          // 545 pathSource
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3868}}},           // 546 endpointMode
	{Rule: 273, Stop: true},                                          // 547 endpointMode
	{Rule: 274, Edges: []Edge{{Kind: Step, Target: 3870}}},           // 548 httpSource
	{Rule: 274, Stop: true},                                          // 549 httpSource
	{Rule: 275, Edges: []Edge{{Kind: Step, Target: 3880}}},           // 550 nextPage
	{Rule: 275, Stop: true},                                          // 551 nextPage
	{Rule: 276, Edges: []Edge{{Kind: Step, Target: 3891}}},           // 552 pollCursor
	{Rule: 276, Stop: true},                                          // 553 pollCursor
	{Rule: 277, Edges: []Edge{{Kind: Step, Target: 3897}}},           // 554 prometheusSource
	{Rule: 277, Stop: true},                                          // 555 prometheusSource
	{Rule: 278, Edges: []Edge{{Kind: Step, Target: 3904}}},           // 556 pulsarSource
	{Rule: 278, Stop: true},                                          // 557 pulsarSource
	{Rule: 279, Edges: []Edge{{Kind: Step, Target: 3917}}},           // 558 rabbitmqSource
	{Rule: 279, Stop: true},                                          // 559 rabbitmqSource
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3928}}},           // 560 sqsSource
	{Rule: 280, Stop: true},                                          // 561 sqsSource
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 3939}}},           // 562 redisSource
	{Rule: 281, Stop: true},                                          // 563 redisSource
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 3948}}},           // 564 jetStreamSource
	{Rule: 282, Stop: true},                                          // 565 jetStreamSource
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 3966}}},           // 566 redisStreamSource
	{Rule: 283, Stop: true},                                          // 567 redisStreamSource
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 3983}}},           // 568 payloadField
	{Rule: 284, Stop: true},                                          // 569 payloadField
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 3986}}},           // 570 mqttSource
	{Rule: 285, Stop: true},                                          // 571 mqttSource
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 4015}}},           // 572 zeromqSource
	{Rule: 286, Stop: true},                                          // 573 zeromqSource
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 4021}}},           // 574 websocketsSource
	{Rule: 287, Stop: true},                                          // 575 websocketsSource
	{Rule: 288, Edges: []Edge{{Kind: Step, Target: 4027}}},           // 576 syslogSource
	{Rule: 288, Stop: true},                                          // 577 syslogSource
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 4033}}},           // 578 clientSource
	{Rule: 289, Stop: true},                                          // 579 clientSource
	{Rule: 290, Edges: []Edge{{Kind: Step, Target: 4043}}},           // 580 requiredUsers
	{Rule: 290, Stop: true},                                          // 581 requiredUsers
	{Rule: 291, Edges: []Edge{{Kind: Step, Target: 4053}}},           // 582 instances
	{Rule: 291, Stop: true},                                          // 583 instances
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 4059}}},           // 584 logMode
	{Rule: 292, Stop: true},                                          // 585 logMode
	{Rule: 293, Edges: []Edge{{Kind: Step, Target: 4063}}},           // 586 mqttMode
	{Rule: 293, Stop: true},                                          // 587 mqttMode
	{Rule: 294, Edges: []Edge{{Kind: Step, Target: 4065}}},           // 588 ackParallel
	{Rule: 294, Stop: true},                                          // 589 ackParallel
	{Rule: 295, Edges: []Edge{{Kind: Step, Target: 4078}}},           // 590 batchTimeout
	{Rule: 295, Stop: true},                                          // 591 batchTimeout
	{Rule: 296, Edges: []Edge{{Kind: Step, Target: 4082}}},           // 592 ackSequential
	{Rule: 296, Stop: true},                                          // 593 ackSequential
	{Rule: 297, Edges: []Edge{{Kind: Step, Target: 4090}}},           // 594 noAckParallel
	{Rule: 297, Stop: true},                                          // 595 noAckParallel
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 4093}}},           // 596 noAckSequential
	{Rule: 298, Stop: true},                                          // 597 noAckSequential
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 4096}}},           // 598 quiesce
	{Rule: 299, Stop: true},                                          // 599 quiesce
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 4116}}},           // 600 quiesceMode
	{Rule: 300, Stop: true},                                          // 601 quiesceMode
	{Rule: 301, Edges: []Edge{{Kind: Step, Target: 4137}}},           // 602 ingestorEntity
	{Rule: 301, Stop: true},                                          // 603 ingestorEntity
	{Rule: 302, Edges: []Edge{{Kind: Step, Target: 4140}}},           // 604 alterIngestor
	{Rule: 302, Stop: true},                                          // 605 alterIngestor
	{Rule: 303, Edges: []Edge{{Kind: Step, Target: 4190}}},           // 606 ingestorOperation
	{Rule: 303, Stop: true},                                          // 607 ingestorOperation
	{Rule: 304, Edges: []Edge{{Kind: Step, Target: 4192}}},           // 608 createEmitter
	{Rule: 304, Stop: true},                                          // 609 createEmitter
	{Rule: 305, Edges: []Edge{{Kind: Step, Target: 4239}}},           // 610 emitTarget
	{Rule: 305, Stop: true},                                          // 611 emitTarget
	{Rule: 306, Edges: []Edge{{Kind: Step, Target: 4241}}},           // 612 emitEncoding
	{Rule: 306, Stop: true},                                          // 613 emitEncoding
	{Rule: 307, Edges: []Edge{{Kind: Step, Target: 4263}}},           // 614 codecSink
	{Rule: 307, Stop: true},                                          // 615 codecSink
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 4265}}},           // 616 kafkaSink
	{Rule: 308, Stop: true},                                          // 617 kafkaSink
	{Rule: 309, Edges: []Edge{{Kind: Step, Target: 4273}}},           // 618 natsSink
	{Rule: 309, Stop: true},                                          // 619 natsSink
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 4280}}},           // 620 pulsarSink
	{Rule: 310, Stop: true},                                          // 621 pulsarSink
	{Rule: 311, Edges: []Edge{{Kind: Step, Target: 4288}}},           // 622 rabbitmqSink
	{Rule: 311, Stop: true},                                          // 623 rabbitmqSink
	{Rule: 312, Edges: []Edge{{Kind: Step, Target: 4296}}},           // 624 redisSink
	{Rule: 312, Stop: true},                                          // 625 redisSink
	{Rule: 313, Edges: []Edge{{Kind: Step, Target: 4305}}},           // 626 redisStreamSink
	{Rule: 313, Stop: true},                                          // 627 redisStreamSink
	{Rule: 314, Edges: []Edge{{Kind: Step, Target: 4322}}},           // 628 mqttSink
	{Rule: 314, Stop: true},                                          // 629 mqttSink
	{Rule: 315, Edges: []Edge{{Kind: Step, Target: 4330}}},           // 630 zeromqSink
	{Rule: 315, Stop: true},                                          // 631 zeromqSink
	{Rule: 316, Edges: []Edge{{Kind: Step, Target: 4336}}},           // 632 sqsSink
	{Rule: 316, Stop: true},                                          // 633 sqsSink
	{Rule: 317, Edges: []Edge{{Kind: Step, Target: 4346}}},           // 634 fifoGroup
	{Rule: 317, Stop: true},                                          // 635 fifoGroup
	{Rule: 318, Edges: []Edge{{Kind: Step, Target: 4353}}},           // 636 sqsSinkMode
	{Rule: 318, Stop: true},                                          // 637 sqsSinkMode
	{Rule: 319, Edges: []Edge{{Kind: Step, Target: 4370}}},           // 638 sqsQueue
	{Rule: 319, Stop: true},                                          // 639 sqsQueue
	{Rule: 320, Edges: []Edge{{Kind: Step, Target: 4372}}},           // 640 sentrySink
	{Rule: 320, Stop: true},                                          // 641 sentrySink
	{Rule: 321, Edges: []Edge{{Kind: Step, Target: 4378}}},           // 642 syslogSink
	{Rule: 321, Stop: true},                                          // 643 syslogSink
	{Rule: 322, Edges: []Edge{{Kind: Step, Target: 4384}}},           // 644 noAckMode
	{Rule: 322, Stop: true},                                          // 645 noAckMode
	{Rule: 323, Edges: []Edge{{Kind: Step, Target: 4388}}},           // 646 ackMode
	{Rule: 323, Stop: true},                                          // 647 ackMode
	{Rule: 324, Edges: []Edge{{Kind: Step, Target: 4400}}},           // 648 brokerMode
	{Rule: 324, Stop: true},                                          // 649 brokerMode
	{Rule: 325, Edges: []Edge{{Kind: Step, Target: 4402}}},           // 650 mqttSinkMode
	{Rule: 325, Stop: true},                                          // 651 mqttSinkMode
	{Rule: 326, Edges: []Edge{{Kind: Step, Target: 4411}}},           // 652 natsSinkMode
	{Rule: 326, Stop: true},                                          // 653 natsSinkMode
	{Rule: 327, Edges: []Edge{{Kind: Step, Target: 4419}}},           // 654 rowSink
	{Rule: 327, Stop: true},                                          // 655 rowSink
	{Rule: 328, Edges: []Edge{{Kind: Step, Target: 4421}}},           // 656 clickhouseSink
	{Rule: 328, Stop: true},                                          // 657 clickhouseSink
	{Rule: 329, Edges: []Edge{{Kind: Step, Target: 4433}}},           // 658 postgresSink
	{Rule: 329, Stop: true},                                          // 659 postgresSink
	{Rule: 330, Edges: []Edge{{Kind: Step, Target: 4453}}},           // 660 mysqlSink
	{Rule: 330, Stop: true},                                          // 661 mysqlSink
	{Rule: 331, Edges: []Edge{{Kind: Step, Target: 4470}}},           // 662 mongodbSink
	{Rule: 331, Stop: true},                                          // 663 mongodbSink
	{Rule: 332, Edges: []Edge{{Kind: Step, Target: 4489}}},           // 664 icebergSink
	{Rule: 332, Stop: true},                                          // 665 icebergSink
	{Rule: 333, Edges: []Edge{{Kind: Step, Target: 4504}}},           // 666 conflictAction
	{Rule: 333, Stop: true},                                          // 667 conflictAction
	{Rule: 334, Edges: []Edge{{Kind: Step, Target: 4517}}},           // 668 conflictDelete
	{Rule: 334, Stop: true},                                          // 669 conflictDelete
	{Rule: 335, Edges: []Edge{{Kind: Step, Target: 4522}}},           // 670 parquetSink
	{Rule: 335, Stop: true},                                          // 671 parquetSink
	{Rule: 336, Edges: []Edge{{Kind: Step, Target: 4535}}},           // 672 linesSink
	{Rule: 336, Stop: true},                                          // 673 linesSink
	{Rule: 337, Edges: []Edge{{Kind: Step, Target: 4548}}},           // 674 objectPlace
	{Rule: 337, Stop: true},                                          // 675 objectPlace
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 4554}}},           // 676 partitionBy
	{Rule: 338, Stop: true},                                          // 677 partitionBy
	{Rule: 339, Edges: []Edge{{Kind: Step, Target: 4570}}},           // 678 compression
	{Rule: 339, Stop: true},                                          // 679 compression
	{Rule: 340, Edges: []Edge{{Kind: Step, Target: 4573}}},           // 680 valuesMap
	{Rule: 340, Stop: true},                                          // 681 valuesMap
	{Rule: 341, Edges: []Edge{{Kind: Step, Target: 4588}}},           // 682 valueItem
	{Rule: 341, Stop: true},                                          // 683 valueItem
	{Rule: 342, Edges: []Edge{{Kind: Step, Target: 4592}}},           // 684 conflictTarget
	{Rule: 342, Stop: true},                                          // 685 conflictTarget
	{Rule: 343, Edges: []Edge{{Kind: Step, Target: 4606}}},           // 686 maxBatch
	{Rule: 343, Stop: true},                                          // 687 maxBatch
	{Rule: 344, Edges: []Edge{{Kind: Step, Target: 4611}}},           // 688 commitPolicy
	{Rule: 344, Stop: true},                                          // 689 commitPolicy
	{Rule: 345, Edges: []Edge{{Kind: Step, Target: 4618}}},           // 690 httpSink
	{Rule: 345, Stop: true},                                          // 691 httpSink
	{Rule: 346, Edges: []Edge{{Kind: Step, Target: 4629}}},           // 692 method
	{Rule: 346, Stop: true},                                          // 693 method
	{Rule: 347, Edges: []Edge{{Kind: Step, Target: 4632}}},           // 694 requestMode
	{Rule: 347, Stop: true},                                          // 695 requestMode
	{Rule: 348, Edges: []Edge{{Kind: Step, Target: 4636}}},           // 696 clientSink
	{Rule: 348, Stop: true},                                          // 697 clientSink
	{Rule: 349, Edges: []Edge{{Kind: Step, Target: 4646}}},           // 698 clientBatch
	{Rule: 349, Stop: true},                                          // 699 clientBatch
	{Rule: 350, Edges: []Edge{{Kind: Step, Target: 4654}}},           // 700 alterEmitter
	{Rule: 350, Stop: true},                                          // 701 alterEmitter
	{Rule: 351, Edges: []Edge{{Kind: Step, Target: 4696}}},           // 702 emitterOperation
	{Rule: 351, Stop: true},                                          // 703 emitterOperation
	{Rule: 352, Edges: []Edge{{Kind: Step, Target: 4703}}},           // 704 anySinkMode
	{Rule: 352, Stop: true},                                          // 705 anySinkMode
	{Rule: 353, Edges: []Edge{{Kind: Step, Target: 4705}}},           // 706 word
	{Rule: 353, Stop: true},                                          // 707 word
	{Rule: 354, Edges: []Edge{{Kind: Step, Target: 4707}}},           // 708 name
	{Rule: 354, Stop: true},                                          // 709 name
	{Rule: 355, Edges: []Edge{{Kind: Step, Target: 4709}}},           // 710 relayName
	{Rule: 355, Stop: true},                                          // 711 relayName
	{Rule: 356, Edges: []Edge{{Kind: Step, Target: 4711}}},           // 712 ident
	{Rule: 356, Stop: true},                                          // 713 ident
	{Rule: 357, Edges: []Edge{{Kind: Step, Target: 4713}}},           // 714 instantWord
	{Rule: 357, Stop: true},                                          // 715 instantWord
	{Rule: 358, Edges: []Edge{{Kind: Step, Target: 4715}}},           // 716 freshName
	{Rule: 358, Stop: true},                                          // 717 freshName
	{Rule: 359, Edges: []Edge{{Kind: Step, Target: 4717}}},           // 718 freshRelay
	{Rule: 359, Stop: true},                                          // 719 freshRelay
	{Rule: 360, Edges: []Edge{{Kind: Step, Target: 4719}}},           // 720 freshField
	{Rule: 360, Stop: true},                                          // 721 freshField
	{Rule: 361, Edges: []Edge{{Kind: Step, Target: 4721}}},           // 722 field
	{Rule: 361, Stop: true},                                          // 723 field
	{Rule: 362, Edges: []Edge{{Kind: Step, Target: 4723}}},           // 724 schemaRef
	{Rule: 362, Stop: true},                                          // 725 schemaRef
	{Rule: 363, Edges: []Edge{{Kind: Step, Target: 4725}}},           // 726 jsonWireSchemaRef
	{Rule: 363, Stop: true},                                          // 727 jsonWireSchemaRef
	{Rule: 364, Edges: []Edge{{Kind: Step, Target: 4727}}},           // 728 cborWireSchemaRef
	{Rule: 364, Stop: true},                                          // 729 cborWireSchemaRef
	{Rule: 365, Edges: []Edge{{Kind: Step, Target: 4729}}},           // 730 avroWireSchemaRef
	{Rule: 365, Stop: true},                                          // 731 avroWireSchemaRef
	{Rule: 366, Edges: []Edge{{Kind: Step, Target: 4731}}},           // 732 codecRef
	{Rule: 366, Stop: true},                                          // 733 codecRef
	{Rule: 367, Edges: []Edge{{Kind: Step, Target: 4733}}},           // 734 resourceRef
	{Rule: 367, Stop: true},                                          // 735 resourceRef
	{Rule: 368, Edges: []Edge{{Kind: Step, Target: 4735}}},           // 736 clientRef
	{Rule: 368, Stop: true},                                          // 737 clientRef
	{Rule: 369, Edges: []Edge{{Kind: Step, Target: 4737}}},           // 738 vhostRef
	{Rule: 369, Stop: true},                                          // 739 vhostRef
	{Rule: 370, Edges: []Edge{{Kind: Step, Target: 4739}}},           // 740 endpointRef
	{Rule: 370, Stop: true},                                          // 741 endpointRef
	{Rule: 371, Edges: []Edge{{Kind: Step, Target: 4741}}},           // 742 signalingRef
	{Rule: 371, Stop: true},                                          // 743 signalingRef
	{Rule: 372, Edges: []Edge{{Kind: Step, Target: 4743}}},           // 744 branchRef
	{Rule: 372, Stop: true},                                          // 745 branchRef
	{Rule: 373, Edges: []Edge{{Kind: Step, Target: 4745}}},           // 746 relayRef
	{Rule: 373, Stop: true},                                          // 747 relayRef
	{Rule: 374, Edges: []Edge{{Kind: Step, Target: 4747}}},           // 748 ingestorRef
	{Rule: 374, Stop: true},                                          // 749 ingestorRef
	{Rule: 375, Edges: []Edge{{Kind: Step, Target: 4749}}},           // 750 reingestorRef
	{Rule: 375, Stop: true},                                          // 751 reingestorRef
	{Rule: 376, Edges: []Edge{{Kind: Step, Target: 4751}}},           // 752 junctionRef
	{Rule: 376, Stop: true},                                          // 753 junctionRef
	{Rule: 377, Edges: []Edge{{Kind: Step, Target: 4753}}},           // 754 deduplicatorRef
	{Rule: 377, Stop: true},                                          // 755 deduplicatorRef
	{Rule: 378, Edges: []Edge{{Kind: Step, Target: 4755}}},           // 756 reordererRef
	{Rule: 378, Stop: true},                                          // 757 reordererRef
	{Rule: 379, Edges: []Edge{{Kind: Step, Target: 4757}}},           // 758 windowRef
	{Rule: 379, Stop: true},                                          // 759 windowRef
	{Rule: 380, Edges: []Edge{{Kind: Step, Target: 4759}}},           // 760 correlatorRef
	{Rule: 380, Stop: true},                                          // 761 correlatorRef
	{Rule: 381, Edges: []Edge{{Kind: Step, Target: 4761}}},           // 762 inferencerRef
	{Rule: 381, Stop: true},                                          // 763 inferencerRef
	{Rule: 382, Edges: []Edge{{Kind: Step, Target: 4763}}},           // 764 wasmRef
	{Rule: 382, Stop: true},                                          // 765 wasmRef
	{Rule: 383, Edges: []Edge{{Kind: Step, Target: 4765}}},           // 766 generatorRef
	{Rule: 383, Stop: true},                                          // 767 generatorRef
	{Rule: 384, Edges: []Edge{{Kind: Step, Target: 4767}}},           // 768 emitterRef
	{Rule: 384, Stop: true},                                          // 769 emitterRef
	{Rule: 385, Edges: []Edge{{Kind: Step, Target: 4769}}},           // 770 placementRef
	{Rule: 385, Stop: true},                                          // 771 placementRef
	{Rule: 386, Edges: []Edge{{Kind: Step, Target: 4771}}},           // 772 hashMapRef
	{Rule: 386, Stop: true},                                          // 773 hashMapRef
	{Rule: 387, Edges: []Edge{{Kind: Step, Target: 4773}}},           // 774 udfRef
	{Rule: 387, Stop: true},                                          // 775 udfRef
	{Rule: 388, Edges: []Edge{{Kind: Step, Target: 4775}}},           // 776 nodeMember
	{Rule: 388, Stop: true},                                          // 777 nodeMember
	{Rule: 389, Edges: []Edge{{Kind: Step, Target: 4777}}},           // 778 domainRef
	{Rule: 389, Stop: true},                                          // 779 domainRef
	{Rule: 390, Edges: []Edge{{Kind: Step, Target: 4779}}},           // 780 userRef
	{Rule: 390, Stop: true},                                          // 781 userRef
	{Rule: 391, Edges: []Edge{{Kind: Step, Target: 4781}}},           // 782 tokenRef
	{Rule: 391, Stop: true},                                          // 783 tokenRef
	{Rule: 392, Edges: []Edge{{Kind: Step, Target: 4783}}},           // 784 subscriptionRef
	{Rule: 392, Stop: true},                                          // 785 subscriptionRef
	{Rule: 393, Edges: []Edge{{Kind: Step, Target: 4785}}},           // 786 nodeRef
	{Rule: 393, Stop: true},                                          // 787 nodeRef
	{Rule: 0, Edges: []Edge{{Kind: Call, Target: 789, Callee: 2}}},   // 788 statementText
	{Rule: 0, Edges: []Edge{{Kind: Accept, Target: 790, Set: 0}}},    // 789 statementText
	{Rule: 0, Edges: []Edge{{Kind: Step, Target: 1}}},                // 790 statementText
	{Rule: 1, Edges: []Edge{{Kind: Call, Target: 792, Callee: 134}}}, // 791 expressionText
	{Rule: 1, Edges: []Edge{{Kind: Accept, Target: 793, Set: 0}}},    // 792 expressionText
	{Rule: 1, Edges: []Edge{{Kind: Step, Target: 3}}},                // 793 expressionText
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 822, Callee: 3}}},   // 794 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 822, Callee: 6}}},   // 795 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 822, Callee: 104}}}, // 796 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 822, Callee: 106}}}, // 797 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 822, Callee: 109}}}, // 798 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 822, Callee: 12}}},  // 799 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 822, Callee: 16}}},  // 800 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 822, Callee: 125}}}, // 801 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 822, Callee: 126}}}, // 802 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 822, Callee: 127}}}, // 803 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 822, Callee: 128}}}, // 804 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 822, Callee: 129}}}, // 805 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 822, Callee: 103}}}, // 806 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 822, Callee: 130}}}, // 807 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 822, Callee: 67}}},  // 808 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 822, Callee: 68}}},  // 809 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 822, Callee: 250}}}, // 810 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 822, Callee: 98}}},  // 811 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 822, Callee: 115}}}, // 812 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 822, Callee: 116}}}, // 813 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 822, Callee: 117}}}, // 814 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 822, Callee: 120}}}, // 815 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 822, Callee: 119}}}, // 816 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 822, Callee: 131}}}, // 817 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 822, Callee: 132}}}, // 818 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 822, Callee: 21}}},  // 819 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 822, Callee: 22}}},  // 820 statement
	{Rule: 2, Edges: []Edge{{Kind: Step, Target: 794}, {Kind: Step, Target: 795}, {Kind: Step, Target: 796}, {Kind: Step, Target: 797}, {Kind: Step, Target: 798}, {Kind: Step, Target: 799}, {Kind: Step, Target: 800}, {Kind: Step, Target: 801}, {Kind: Step, Target: 802}, {Kind: Step, Target: 803}, {Kind: Step, Target: 804}, {Kind: Step, Target: 805}, {Kind: Step, Target: 806}, {Kind: Step, Target: 807}, {Kind: Step, Target: 808}, {Kind: Step, Target: 809}, {Kind: Step, Target: 810}, {Kind: Step, Target: 811}, {Kind: Step, Target: 812}, {Kind: Step, Target: 813}, {Kind: Step, Target: 814}, {Kind: Step, Target: 815}, {Kind: Step, Target: 816}, {Kind: Step, Target: 817}, {Kind: Step, Target: 818}, {Kind: Step, Target: 819}, {Kind: Step, Target: 820}}}, // 821 statement
	{Rule: 2, Edges: []Edge{{Kind: Step, Target: 5}}},                                                         // 822 statement
	{Rule: 3, Edges: []Edge{{Kind: Accept, Target: 831, Set: 1}}},                                             // 823 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Call, Target: 827, Callee: 154}}},                                          // 824 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Call, Target: 827, Callee: 156}}},                                          // 825 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 824}, {Kind: Step, Target: 825}, {Kind: Step, Target: 827}}}, // 826 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 828}}},                                                       // 827 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Call, Target: 832, Callee: 4}}},                                            // 828 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Call, Target: 832, Callee: 101}}},                                          // 829 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Call, Target: 832, Callee: 25}}},                                           // 830 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 826}, {Kind: Step, Target: 829}, {Kind: Step, Target: 830}}}, // 831 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 7}}},                                                         // 832 createStatement
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 855, Callee: 7}}},                                            // 833 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 855, Callee: 17}}},                                           // 834 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 855, Callee: 28}}},                                           // 835 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 855, Callee: 37}}},                                           // 836 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 855, Callee: 49}}},                                           // 837 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 855, Callee: 89}}},                                           // 838 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 855, Callee: 70}}},                                           // 839 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 855, Callee: 72}}},                                           // 840 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 855, Callee: 77}}},                                           // 841 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 855, Callee: 83}}},                                           // 842 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 855, Callee: 85}}},                                           // 843 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 855, Callee: 257}}},                                          // 844 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 847, Callee: 157}}},                                          // 845 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 845}, {Kind: Step, Target: 847}}},                            // 846 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 848}}},                                                       // 847 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 855, Callee: 5}}},                                            // 848 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 855, Callee: 254}}},                                          // 849 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 855, Callee: 65}}},                                           // 850 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 855, Callee: 92}}},                                           // 851 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 855, Callee: 97}}},                                           // 852 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 855, Callee: 99}}},                                           // 853 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 833}, {Kind: Step, Target: 834}, {Kind: Step, Target: 835}, {Kind: Step, Target: 836}, {Kind: Step, Target: 837}, {Kind: Step, Target: 838}, {Kind: Step, Target: 839}, {Kind: Step, Target: 840}, {Kind: Step, Target: 841}, {Kind: Step, Target: 842}, {Kind: Step, Target: 843}, {Kind: Step, Target: 844}, {Kind: Step, Target: 846}, {Kind: Step, Target: 849}, {Kind: Step, Target: 850}, {Kind: Step, Target: 851}, {Kind: Step, Target: 852}, {Kind: Step, Target: 853}}}, // 854 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 9}}},                // 855 createNamed
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 866, Callee: 210}}}, // 856 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 866, Callee: 215}}}, // 857 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 866, Callee: 218}}}, // 858 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 866, Callee: 221}}}, // 859 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 866, Callee: 229}}}, // 860 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 866, Callee: 243}}}, // 861 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 866, Callee: 245}}}, // 862 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 866, Callee: 249}}}, // 863 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 866, Callee: 304}}}, // 864 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Step, Target: 856}, {Kind: Step, Target: 857}, {Kind: Step, Target: 858}, {Kind: Step, Target: 859}, {Kind: Step, Target: 860}, {Kind: Step, Target: 861}, {Kind: Step, Target: 862}, {Kind: Step, Target: 863}, {Kind: Step, Target: 864}}}, // 865 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Step, Target: 11}}},               // 866 createProcessor
	{Rule: 6, Edges: []Edge{{Kind: Accept, Target: 881, Set: 2}}},    // 867 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 882, Callee: 11}}},  // 868 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 882, Callee: 35}}},  // 869 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 882, Callee: 45}}},  // 870 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 882, Callee: 87}}},  // 871 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 882, Callee: 302}}}, // 872 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 882, Callee: 211}}}, // 873 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 882, Callee: 224}}}, // 874 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 882, Callee: 225}}}, // 875 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 882, Callee: 227}}}, // 876 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 882, Callee: 255}}}, // 877 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 882, Callee: 350}}}, // 878 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 882, Callee: 95}}},  // 879 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 882, Callee: 18}}},  // 880 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Step, Target: 868}, {Kind: Step, Target: 869}, {Kind: Step, Target: 870}, {Kind: Step, Target: 871}, {Kind: Step, Target: 872}, {Kind: Step, Target: 873}, {Kind: Step, Target: 874}, {Kind: Step, Target: 875}, {Kind: Step, Target: 876}, {Kind: Step, Target: 877}, {Kind: Step, Target: 878}, {Kind: Step, Target: 879}, {Kind: Step, Target: 880}}}, // 881 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Step, Target: 13}}},                                                                                        // 882 alterStatement
	{Rule: 7, Edges: []Edge{{Kind: Accept, Target: 885, Set: 3}}},                                                                             // 883 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 883}, {Kind: Step, Target: 885}}},                                                            // 884 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 886}}},                                                                                       // 885 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Accept, Target: 887, Set: 4}}},                                                                             // 886 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Call, Target: 890, Callee: 358}}},                                                                          // 887 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Call, Target: 890, Callee: 8}}},                                                                            // 888 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 884}, {Kind: Step, Target: 888}}},                                                            // 889 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 892}}},                                                                                       // 890 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Call, Target: 893, Callee: 9}}},                                                                            // 891 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 891}, {Kind: Step, Target: 893}}},                                                            // 892 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 15}}},                                                                                        // 893 createDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 895, Set: 5}}},                                                                             // 894 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 896, Set: 4}}},                                                                             // 895 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Call, Target: 897, Callee: 358}}},                                                                          // 896 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 898, Set: 6}}},                                                                             // 897 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 899, Set: 7}}},                                                                             // 898 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Call, Target: 900, Callee: 160}}},                                                                          // 899 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 901, Set: 8}}},                                                                             // 900 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Call, Target: 902, Callee: 160}}},                                                                          // 901 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Step, Target: 17}}},                                                                                        // 902 pacedDomain
	{Rule: 9, Edges: []Edge{{Kind: Accept, Target: 904, Set: 9}}},                                                                             // 903 domainPlacement
	{Rule: 9, Edges: []Edge{{Kind: Call, Target: 905, Callee: 10}}},                                                                           // 904 domainPlacement
	{Rule: 9, Edges: []Edge{{Kind: Step, Target: 19}}},                                                                                        // 905 domainPlacement
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 907, Set: 10}}},                                                                           // 906 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 914, Set: 11}}},                                                                           // 907 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 909, Set: 12}}},                                                                           // 908 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 914, Set: 11}}},                                                                           // 909 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 914, Set: 13}}},                                                                           // 910 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 912, Set: 14}}},                                                                           // 911 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 914, Set: 15}}},                                                                           // 912 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Step, Target: 906}, {Kind: Step, Target: 908}, {Kind: Step, Target: 910}, {Kind: Step, Target: 911}}},     // 913 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Step, Target: 21}}},                                                                                       // 914 placementPolicy
	{Rule: 11, Edges: []Edge{{Kind: Accept, Target: 916, Set: 4}}},                                                                            // 915 alterDomain
	{Rule: 11, Edges: []Edge{{Kind: Accept, Target: 917, Set: 16}}},                                                                           // 916 alterDomain
	{Rule: 11, Edges: []Edge{{Kind: Accept, Target: 918, Set: 9}}},                                                                            // 917 alterDomain
	{Rule: 11, Edges: []Edge{{Kind: Call, Target: 919, Callee: 10}}},                                                                          // 918 alterDomain
	{Rule: 11, Edges: []Edge{{Kind: Step, Target: 23}}},                                                                                       // 919 alterDomain
	{Rule: 12, Edges: []Edge{{Kind: Accept, Target: 922, Set: 17}}},                                                                           // 920 startDomain
	{Rule: 12, Edges: []Edge{{Kind: Call, Target: 923, Callee: 13}}},                                                                          // 921 startDomain
	{Rule: 12, Edges: []Edge{{Kind: Step, Target: 921}, {Kind: Step, Target: 923}}},                                                           // 922 startDomain
	{Rule: 12, Edges: []Edge{{Kind: Step, Target: 25}}},                                                                                       // 923 startDomain
	{Rule: 13, Edges: []Edge{{Kind: Accept, Target: 927, Set: 18}}},                                                                           // 924 startAt
	{Rule: 13, Edges: []Edge{{Kind: Accept, Target: 928, Set: 19}}},                                                                           // 925 startAt
	{Rule: 13, Edges: []Edge{{Kind: Call, Target: 928, Callee: 14}}},                                                                          // 926 startAt
	{Rule: 13, Edges: []Edge{{Kind: Step, Target: 925}, {Kind: Step, Target: 926}}},                                                           // 927 startAt
	{Rule: 13, Edges: []Edge{{Kind: Step, Target: 930}}},                                                                                      // 928 startAt
	{Rule: 13, Edges: []Edge{{Kind: Call, Target: 931, Callee: 15}}},                                                                          // 929 startAt
	{Rule: 13, Edges: []Edge{{Kind: Step, Target: 929}, {Kind: Step, Target: 931}}},                                                           // 930 startAt
	{Rule: 13, Edges: []Edge{{Kind: Step, Target: 27}}},                                                                                       // 931 startAt
	{Rule: 14, Edges: []Edge{{Kind: Accept, Target: 935, Set: 20}}},                                                                           // 932 instant
	{Rule: 14, Edges: []Edge{{Kind: Call, Target: 935, Callee: 357}}},                                                                         // 933 instant
	{Rule: 14, Edges: []Edge{{Kind: Step, Target: 932}, {Kind: Step, Target: 933}}},                                                           // 934 instant
	{Rule: 14, Edges: []Edge{{Kind: Step, Target: 29}}},                                                                                       // 935 instant
	{Rule: 15, Edges: []Edge{{Kind: Accept, Target: 937, Set: 21}}},                                                                           // 936 timeRate
	{Rule: 15, Edges: []Edge{{Kind: Accept, Target: 938, Set: 22}}},                                                                           // 937 timeRate
	{Rule: 15, Edges: []Edge{{Kind: Accept, Target: 939, Set: 23}}},                                                                           // 938 timeRate
	{Rule: 15, Edges: []Edge{{Kind: Step, Target: 31}}},                                                                                       // 939 timeRate
	{Rule: 16, Edges: []Edge{{Kind: Accept, Target: 941, Set: 24}}},                                                                           // 940 stopDomain
	{Rule: 16, Edges: []Edge{{Kind: Step, Target: 33}}},                                                                                       // 941 stopDomain
	{Rule: 17, Edges: []Edge{{Kind: Accept, Target: 943, Set: 25}}},                                                                           // 942 createUser
	{Rule: 17, Edges: []Edge{{Kind: Call, Target: 944, Callee: 358}}},                                                                         // 943 createUser
	{Rule: 17, Edges: []Edge{{Kind: Accept, Target: 945, Set: 6}}},                                                                            // 944 createUser
	{Rule: 17, Edges: []Edge{{Kind: Accept, Target: 946, Set: 26}}},                                                                           // 945 createUser
	{Rule: 17, Edges: []Edge{{Kind: Accept, Target: 947, Set: 20}}},                                                                           // 946 createUser
	{Rule: 17, Edges: []Edge{{Kind: Step, Target: 35}}},                                                                                       // 947 createUser
	{Rule: 18, Edges: []Edge{{Kind: Accept, Target: 949, Set: 25}}},                                                                           // 948 alterUser
	{Rule: 18, Edges: []Edge{{Kind: Call, Target: 950, Callee: 390}}},                                                                         // 949 alterUser
	{Rule: 18, Edges: []Edge{{Kind: Accept, Target: 951, Set: 16}}},                                                                           // 950 alterUser
	{Rule: 18, Edges: []Edge{{Kind: Accept, Target: 952, Set: 26}}},                                                                           // 951 alterUser
	{Rule: 18, Edges: []Edge{{Kind: Accept, Target: 953, Set: 20}}},                                                                           // 952 alterUser
	{Rule: 18, Edges: []Edge{{Kind: Step, Target: 37}}},                                                                                       // 953 alterUser
	{Rule: 19, Edges: []Edge{{Kind: Accept, Target: 956, Set: 4}}},                                                                            // 954 dropDomain
	{Rule: 19, Edges: []Edge{{Kind: Call, Target: 957, Callee: 155}}},                                                                         // 955 dropDomain
	{Rule: 19, Edges: []Edge{{Kind: Step, Target: 955}, {Kind: Step, Target: 957}}},                                                           // 956 dropDomain
	{Rule: 19, Edges: []Edge{{Kind: Step, Target: 958}}},                                                                                      // 957 dropDomain
	{Rule: 19, Edges: []Edge{{Kind: Call, Target: 959, Callee: 389}}},                                                                         // 958 dropDomain
	{Rule: 19, Edges: []Edge{{Kind: Step, Target: 39}}},                                                                                       // 959 dropDomain
	{Rule: 20, Edges: []Edge{{Kind: Accept, Target: 962, Set: 25}}},                                                                           // 960 dropUser
	{Rule: 20, Edges: []Edge{{Kind: Call, Target: 963, Callee: 155}}},                                                                         // 961 dropUser
	{Rule: 20, Edges: []Edge{{Kind: Step, Target: 961}, {Kind: Step, Target: 963}}},                                                           // 962 dropUser
	{Rule: 20, Edges: []Edge{{Kind: Step, Target: 964}}},                                                                                      // 963 dropUser
	{Rule: 20, Edges: []Edge{{Kind: Call, Target: 965, Callee: 390}}},                                                                         // 964 dropUser
	{Rule: 20, Edges: []Edge{{Kind: Step, Target: 41}}},                                                                                       // 965 dropUser
	{Rule: 21, Edges: []Edge{{Kind: Accept, Target: 967, Set: 27}}},                                                                           // 966 grant
	{Rule: 21, Edges: []Edge{{Kind: Call, Target: 968, Callee: 23}}},                                                                          // 967 grant
	{Rule: 21, Edges: []Edge{{Kind: Accept, Target: 969, Set: 28}}},                                                                           // 968 grant
	{Rule: 21, Edges: []Edge{{Kind: Call, Target: 970, Callee: 390}}},                                                                         // 969 grant
	{Rule: 21, Edges: []Edge{{Kind: Step, Target: 43}}},                                                                                       // 970 grant
	{Rule: 22, Edges: []Edge{{Kind: Accept, Target: 972, Set: 29}}},                                                                           // 971 revoke
	{Rule: 22, Edges: []Edge{{Kind: Call, Target: 973, Callee: 23}}},                                                                          // 972 revoke
	{Rule: 22, Edges: []Edge{{Kind: Accept, Target: 974, Set: 30}}},                                                                           // 973 revoke
	{Rule: 22, Edges: []Edge{{Kind: Call, Target: 975, Callee: 390}}},                                                                         // 974 revoke
	{Rule: 22, Edges: []Edge{{Kind: Step, Target: 45}}},                                                                                       // 975 revoke
	{Rule: 23, Edges: []Edge{{Kind: Accept, Target: 977, Set: 31}}},                                                                           // 976 scopedRight
	{Rule: 23, Edges: []Edge{{Kind: Accept, Target: 981, Set: 32}}},                                                                           // 977 scopedRight
	{Rule: 23, Edges: []Edge{{Kind: Accept, Target: 982, Set: 33}}},                                                                           // 978 scopedRight
	{Rule: 23, Edges: []Edge{{Kind: Accept, Target: 980, Set: 4}}},                                                                            // 979 scopedRight
	{Rule: 23, Edges: []Edge{{Kind: Call, Target: 982, Callee: 389}}},                                                                         // 980 scopedRight
	{Rule: 23, Edges: []Edge{{Kind: Step, Target: 978}, {Kind: Step, Target: 979}}},                                                           // 981 scopedRight
	{Rule: 23, Edges: []Edge{{Kind: Step, Target: 47}}},                                                                                       // 982 scopedRight
	{Rule: 24, Edges: []Edge{{Kind: Accept, Target: 985, Set: 34}}},                                                                           // 983 showGrants
	{Rule: 24, Edges: []Edge{{Kind: Call, Target: 986, Callee: 27}}},                                                                          // 984 showGrants
	{Rule: 24, Edges: []Edge{{Kind: Step, Target: 984}, {Kind: Step, Target: 986}}},                                                           // 985 showGrants
	{Rule: 24, Edges: []Edge{{Kind: Step, Target: 49}}},                                                                                       // 986 showGrants
	{Rule: 25, Edges: []Edge{{Kind: Accept, Target: 988, Set: 35}}},                                                                           // 987 createToken
	{Rule: 25, Edges: []Edge{{Kind: Call, Target: 990, Callee: 358}}},                                                                         // 988 createToken
	{Rule: 25, Edges: []Edge{{Kind: Call, Target: 991, Callee: 27}}},                                                                          // 989 createToken
	{Rule: 25, Edges: []Edge{{Kind: Step, Target: 989}, {Kind: Step, Target: 991}}},                                                           // 990 createToken
	{Rule: 25, Edges: []Edge{{Kind: Step, Target: 992}}},                                                                                      // 991 createToken
	{Rule: 25, Edges: []Edge{{Kind: Accept, Target: 993, Set: 36}}},                                                                           // 992 createToken
	{Rule: 25, Edges: []Edge{{Kind: Accept, Target: 994, Set: 37}}},                                                                           // 993 createToken
	{Rule: 25, Edges: []Edge{{Kind: Call, Target: 995, Callee: 160}}},                                                                         // 994 createToken
	{Rule: 25, Edges: []Edge{{Kind: Step, Target: 51}}},                                                                                       // 995 createToken
	{Rule: 26, Edges: []Edge{{Kind: Accept, Target: 998, Set: 35}}},                                                                           // 996 dropToken
	{Rule: 26, Edges: []Edge{{Kind: Call, Target: 999, Callee: 155}}},                                                                         // 997 dropToken
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 997}, {Kind: Step, Target: 999}}},                                                           // 998 dropToken
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 1000}}},                                                                                     // 999 dropToken
	{Rule: 26, Edges: []Edge{{Kind: Call, Target: 1002, Callee: 391}}},                                                                        // 1000 dropToken
	{Rule: 26, Edges: []Edge{{Kind: Call, Target: 1003, Callee: 27}}},                                                                         // 1001 dropToken
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 1001}, {Kind: Step, Target: 1003}}},                                                         // 1002 dropToken
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 53}}},                                                                                       // 1003 dropToken
	{Rule: 27, Edges: []Edge{{Kind: Accept, Target: 1005, Set: 38}}},                                                                          // 1004 forUser
	{Rule: 27, Edges: []Edge{{Kind: Call, Target: 1006, Callee: 390}}},                                                                        // 1005 forUser
	{Rule: 27, Edges: []Edge{{Kind: Step, Target: 55}}},                                                                                       // 1006 forUser
	{Rule: 28, Edges: []Edge{{Kind: Accept, Target: 1008, Set: 39}}},                                                                          // 1007 createSchema
	{Rule: 28, Edges: []Edge{{Kind: Call, Target: 1009, Callee: 358}}},                                                                        // 1008 createSchema
	{Rule: 28, Edges: []Edge{{Kind: Call, Target: 1010, Callee: 29}}},                                                                         // 1009 createSchema
	{Rule: 28, Edges: []Edge{{Kind: Step, Target: 57}}},                                                                                       // 1010 createSchema
	{Rule: 29, Edges: []Edge{{Kind: Accept, Target: 1012, Set: 40}}},                                                                          // 1011 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Call, Target: 1017, Callee: 30}}},                                                                         // 1012 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Accept, Target: 1014, Set: 41}}},                                                                          // 1013 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Call, Target: 1016, Callee: 30}}},                                                                         // 1014 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 1013}}},                                                                                     // 1015 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 1019}}},                                                                                     // 1016 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 1015}, {Kind: Step, Target: 1018}}},                                                         // 1017 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 1021}}},                                                                                     // 1018 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 1017}}},                                                                                     // 1019 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Accept, Target: 1022, Set: 41}}},                                                                          // 1020 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 1020}, {Kind: Step, Target: 1022}}},                                                         // 1021 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 1023}}},                                                                                     // 1022 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Accept, Target: 1024, Set: 42}}},                                                                          // 1023 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 59}}},                                                                                       // 1024 fieldList
	{Rule: 30, Edges: []Edge{{Kind: Call, Target: 1026, Callee: 360}}},                                                                        // 1025 schemaField
	{Rule: 30, Edges: []Edge{{Kind: Call, Target: 1027, Callee: 32}}},                                                                         // 1026 schemaField
	{Rule: 30, Edges: []Edge{{Kind: Call, Target: 1028, Callee: 31}}},                                                                         // 1027 schemaField
	{Rule: 30, Edges: []Edge{{Kind: Step, Target: 61}}},                                                                                       // 1028 schemaField
	{Rule: 31, Edges: []Edge{{Kind: Accept, Target: 1031, Set: 43}}},                                                                          // 1029 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Accept, Target: 1032, Set: 44}}},                                                                          // 1030 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 1030}, {Kind: Step, Target: 1032}}},                                                         // 1031 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 1039}}},                                                                                     // 1032 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Accept, Target: 1035, Set: 44}}},                                                                          // 1033 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Accept, Target: 1036, Set: 43}}},                                                                          // 1034 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 1034}, {Kind: Step, Target: 1036}}},                                                         // 1035 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 1039}}},                                                                                     // 1036 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 1039}}},                                                                                     // 1037 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 1029}, {Kind: Step, Target: 1033}, {Kind: Step, Target: 1037}}},                             // 1038 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 63}}},                                                                                       // 1039 fieldModifiers
	{Rule: 32, Edges: []Edge{{Kind: Call, Target: 1058, Callee: 33}}},                                                                         // 1040 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Accept, Target: 1042, Set: 45}}},                                                                          // 1041 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Accept, Target: 1043, Set: 46}}},                                                                          // 1042 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Call, Target: 1046, Callee: 32}}},                                                                         // 1043 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Accept, Target: 1045, Set: 41}}},                                                                          // 1044 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Call, Target: 1047, Callee: 34}}},                                                                         // 1045 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1044}}},                                                                                     // 1046 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1048}}},                                                                                     // 1047 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1046}, {Kind: Step, Target: 1049}}},                                                         // 1048 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1050}}},                                                                                     // 1049 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Accept, Target: 1051, Set: 47}}},                                                                          // 1050 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1058}}},                                                                                     // 1051 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Accept, Target: 1053, Set: 48}}},                                                                          // 1052 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Accept, Target: 1054, Set: 46}}},                                                                          // 1053 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Call, Target: 1055, Callee: 32}}},                                                                         // 1054 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Accept, Target: 1056, Set: 47}}},                                                                          // 1055 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1058}}},                                                                                     // 1056 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1040}, {Kind: Step, Target: 1041}, {Kind: Step, Target: 1052}}},                             // 1057 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 65}}},                                                                                       // 1058 nervixType
	{Rule: 33, Edges: []Edge{{Kind: Accept, Target: 1060, Set: 49}}},                                                                          // 1059 scalarType
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 67}}},                                                                                       // 1060 scalarType
	{Rule: 34, Edges: []Edge{{Kind: Accept, Target: 1062, Set: 23}}},                                                                          // 1061 dimension
	{Rule: 34, Edges: []Edge{{Kind: Step, Target: 69}}},                                                                                       // 1062 dimension
	{Rule: 35, Edges: []Edge{{Kind: Accept, Target: 1064, Set: 39}}},                                                                          // 1063 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Call, Target: 1065, Callee: 362}}},                                                                        // 1064 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Call, Target: 1070, Callee: 36}}},                                                                         // 1065 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Accept, Target: 1067, Set: 41}}},                                                                          // 1066 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Call, Target: 1069, Callee: 36}}},                                                                         // 1067 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1066}}},                                                                                     // 1068 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1072}}},                                                                                     // 1069 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1068}, {Kind: Step, Target: 1071}}},                                                         // 1070 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1074}}},                                                                                     // 1071 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1070}}},                                                                                     // 1072 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Accept, Target: 1075, Set: 41}}},                                                                          // 1073 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1073}, {Kind: Step, Target: 1075}}},                                                         // 1074 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 71}}},                                                                                       // 1075 alterSchema
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1077, Set: 50}}},                                                                          // 1076 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1078, Set: 51}}},                                                                          // 1077 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1099, Callee: 30}}},                                                                         // 1078 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1080, Set: 52}}},                                                                          // 1079 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1081, Set: 51}}},                                                                          // 1080 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1099, Callee: 361}}},                                                                        // 1081 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1083, Set: 53}}},                                                                          // 1082 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1084, Set: 51}}},                                                                          // 1083 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1085, Callee: 361}}},                                                                        // 1084 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1086, Set: 28}}},                                                                          // 1085 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1087, Callee: 360}}},                                                                        // 1086 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1099}}},                                                                                     // 1087 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1089, Set: 2}}},                                                                           // 1088 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1090, Set: 51}}},                                                                          // 1089 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1096, Callee: 361}}},                                                                        // 1090 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1092, Set: 16}}},                                                                          // 1091 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1093, Set: 54}}},                                                                          // 1092 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1097, Callee: 32}}},                                                                         // 1093 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1095, Set: 55}}},                                                                          // 1094 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1097, Set: 56}}},                                                                          // 1095 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1091}, {Kind: Step, Target: 1094}}},                                                         // 1096 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1099}}},                                                                                     // 1097 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1076}, {Kind: Step, Target: 1079}, {Kind: Step, Target: 1082}, {Kind: Step, Target: 1088}}}, // 1098 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 73}}},                                                                                       // 1099 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1137, Set: 57}}},                                                                          // 1100 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1102, Set: 58}}},                                                                          // 1101 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1103, Set: 39}}},                                                                          // 1102 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1104, Callee: 358}}},                                                                        // 1103 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1105, Callee: 38}}},                                                                         // 1104 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1106, Set: 40}}},                                                                          // 1105 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1111, Callee: 39}}},                                                                         // 1106 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1108, Set: 41}}},                                                                          // 1107 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1110, Callee: 39}}},                                                                         // 1108 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1107}}},                                                                                     // 1109 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1113}}},                                                                                     // 1110 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1109}, {Kind: Step, Target: 1112}}},                                                         // 1111 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1115}}},                                                                                     // 1112 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1111}}},                                                                                     // 1113 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1116, Set: 41}}},                                                                          // 1114 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1114}, {Kind: Step, Target: 1116}}},                                                         // 1115 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1117}}},                                                                                     // 1116 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1118, Set: 42}}},                                                                          // 1117 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1138}}},                                                                                     // 1118 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1120, Set: 59}}},                                                                          // 1119 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1121, Set: 39}}},                                                                          // 1120 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1122, Callee: 358}}},                                                                        // 1121 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1123, Callee: 38}}},                                                                         // 1122 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1124, Set: 40}}},                                                                          // 1123 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1129, Callee: 42}}},                                                                         // 1124 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1126, Set: 41}}},                                                                          // 1125 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1128, Callee: 42}}},                                                                         // 1126 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1125}}},                                                                                     // 1127 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1131}}},                                                                                     // 1128 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1127}, {Kind: Step, Target: 1130}}},                                                         // 1129 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1133}}},                                                                                     // 1130 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1129}}},                                                                                     // 1131 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1134, Set: 41}}},                                                                          // 1132 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1132}, {Kind: Step, Target: 1134}}},                                                         // 1133 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1135}}},                                                                                     // 1134 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1136, Set: 42}}},                                                                          // 1135 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1138}}},                                                                                     // 1136 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1101}, {Kind: Step, Target: 1119}}},                                                         // 1137 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 75}}},                                                                                       // 1138 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Accept, Target: 1140, Set: 60}}},                                                                          // 1139 wireMode
	{Rule: 38, Edges: []Edge{{Kind: Accept, Target: 1141, Set: 61}}},                                                                          // 1140 wireMode
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 77}}},                                                                                       // 1141 wireMode
	{Rule: 39, Edges: []Edge{{Kind: Call, Target: 1143, Callee: 360}}},                                                                        // 1142 jsonField
	{Rule: 39, Edges: []Edge{{Kind: Call, Target: 1145, Callee: 41}}},                                                                         // 1143 jsonField
	{Rule: 39, Edges: []Edge{{Kind: Accept, Target: 1146, Set: 43}}},                                                                          // 1144 jsonField
	{Rule: 39, Edges: []Edge{{Kind: Step, Target: 1144}, {Kind: Step, Target: 1146}}},                                                         // 1145 jsonField
	{Rule: 39, Edges: []Edge{{Kind: Step, Target: 1148}}},                                                                                     // 1146 jsonField
	{Rule: 39, Edges: []Edge{{Kind: Call, Target: 1149, Callee: 40}}},                                                                         // 1147 jsonField
	{Rule: 39, Edges: []Edge{{Kind: Step, Target: 1147}, {Kind: Step, Target: 1149}}},                                                         // 1148 jsonField
	{Rule: 39, Edges: []Edge{{Kind: Step, Target: 79}}},                                                                                       // 1149 jsonField
	{Rule: 40, Edges: []Edge{{Kind: Call, Target: 1155, Callee: 43}}},                                                                         // 1150 fieldPlace
	{Rule: 40, Edges: []Edge{{Kind: Accept, Target: 1152, Set: 62}}},                                                                          // 1151 fieldPlace
	{Rule: 40, Edges: []Edge{{Kind: Accept, Target: 1155, Set: 20}}},                                                                          // 1152 fieldPlace
	{Rule: 40, Edges: []Edge{{Kind: Accept, Target: 1155, Set: 63}}},                                                                          // 1153 fieldPlace
	{Rule: 40, Edges: []Edge{{Kind: Step, Target: 1150}, {Kind: Step, Target: 1151}, {Kind: Step, Target: 1153}}},                             // 1154 fieldPlace
	{Rule: 40, Edges: []Edge{{Kind: Step, Target: 81}}},                                                                                       // 1155 fieldPlace
	{Rule: 41, Edges: []Edge{{Kind: Accept, Target: 1157, Set: 64}}},                                                                          // 1156 jsonType
	{Rule: 41, Edges: []Edge{{Kind: Step, Target: 83}}},                                                                                       // 1157 jsonType
	{Rule: 42, Edges: []Edge{{Kind: Call, Target: 1159, Callee: 360}}},                                                                        // 1158 avroField
	{Rule: 42, Edges: []Edge{{Kind: Call, Target: 1161, Callee: 44}}},                                                                         // 1159 avroField
	{Rule: 42, Edges: []Edge{{Kind: Accept, Target: 1162, Set: 43}}},                                                                          // 1160 avroField
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 1160}, {Kind: Step, Target: 1162}}},                                                         // 1161 avroField
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 1164}}},                                                                                     // 1162 avroField
	{Rule: 42, Edges: []Edge{{Kind: Call, Target: 1165, Callee: 43}}},                                                                         // 1163 avroField
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 1163}, {Kind: Step, Target: 1165}}},                                                         // 1164 avroField
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 85}}},                                                                                       // 1165 avroField
	{Rule: 43, Edges: []Edge{{Kind: Accept, Target: 1167, Set: 65}}},                                                                          // 1166 named
	{Rule: 43, Edges: []Edge{{Kind: Accept, Target: 1168, Set: 20}}},                                                                          // 1167 named
	{Rule: 43, Edges: []Edge{{Kind: Step, Target: 87}}},                                                                                       // 1168 named
	{Rule: 44, Edges: []Edge{{Kind: Accept, Target: 1170, Set: 66}}},                                                                          // 1169 avroType
	{Rule: 44, Edges: []Edge{{Kind: Step, Target: 89}}},                                                                                       // 1170 avroType
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1214, Set: 57}}},                                                                          // 1171 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1173, Set: 67}}},                                                                          // 1172 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1174, Set: 39}}},                                                                          // 1173 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1175, Callee: 363}}},                                                                        // 1174 alterWireSchema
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
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1215}}},                                                                                     // 1185 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1187, Set: 68}}},                                                                          // 1186 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1188, Set: 39}}},                                                                          // 1187 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1189, Callee: 364}}},                                                                        // 1188 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1194, Callee: 46}}},                                                                         // 1189 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1191, Set: 41}}},                                                                          // 1190 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1193, Callee: 46}}},                                                                         // 1191 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1190}}},                                                                                     // 1192 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1196}}},                                                                                     // 1193 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1192}, {Kind: Step, Target: 1195}}},                                                         // 1194 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1198}}},                                                                                     // 1195 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1194}}},                                                                                     // 1196 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1199, Set: 41}}},                                                                          // 1197 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1197}, {Kind: Step, Target: 1199}}},                                                         // 1198 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1215}}},                                                                                     // 1199 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1201, Set: 59}}},                                                                          // 1200 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1202, Set: 39}}},                                                                          // 1201 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1203, Callee: 365}}},                                                                        // 1202 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1208, Callee: 47}}},                                                                         // 1203 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1205, Set: 41}}},                                                                          // 1204 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1207, Callee: 47}}},                                                                         // 1205 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1204}}},                                                                                     // 1206 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1210}}},                                                                                     // 1207 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1206}, {Kind: Step, Target: 1209}}},                                                         // 1208 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1212}}},                                                                                     // 1209 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1208}}},                                                                                     // 1210 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1213, Set: 41}}},                                                                          // 1211 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1211}, {Kind: Step, Target: 1213}}},                                                         // 1212 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1215}}},                                                                                     // 1213 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1172}, {Kind: Step, Target: 1186}, {Kind: Step, Target: 1200}}},                             // 1214 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 91}}},                                                                                       // 1215 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Call, Target: 1228, Callee: 48}}},                                                                         // 1216 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1218, Set: 50}}},                                                                          // 1217 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1219, Set: 51}}},                                                                          // 1218 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Call, Target: 1228, Callee: 39}}},                                                                         // 1219 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1221, Set: 2}}},                                                                           // 1220 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1222, Set: 51}}},                                                                          // 1221 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Call, Target: 1223, Callee: 361}}},                                                                        // 1222 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1224, Set: 16}}},                                                                          // 1223 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1225, Set: 54}}},                                                                          // 1224 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Call, Target: 1226, Callee: 41}}},                                                                         // 1225 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1228}}},                                                                                     // 1226 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1216}, {Kind: Step, Target: 1217}, {Kind: Step, Target: 1220}}},                             // 1227 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 93}}},                                                                                       // 1228 jsonWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Call, Target: 1241, Callee: 48}}},                                                                         // 1229 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1231, Set: 50}}},                                                                          // 1230 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1232, Set: 51}}},                                                                          // 1231 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Call, Target: 1241, Callee: 42}}},                                                                         // 1232 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1234, Set: 2}}},                                                                           // 1233 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1235, Set: 51}}},                                                                          // 1234 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Call, Target: 1236, Callee: 361}}},                                                                        // 1235 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1237, Set: 16}}},                                                                          // 1236 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1238, Set: 54}}},                                                                          // 1237 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Call, Target: 1239, Callee: 44}}},                                                                         // 1238 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Step, Target: 1241}}},                                                                                     // 1239 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Step, Target: 1229}, {Kind: Step, Target: 1230}, {Kind: Step, Target: 1233}}},                             // 1240 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Step, Target: 95}}},                                                                                       // 1241 avroWireOperation
	{Rule: 48, Edges: []Edge{{Kind: Call, Target: 1264, Callee: 38}}},                                                                         // 1242 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1244, Set: 52}}},                                                                          // 1243 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1245, Set: 51}}},                                                                          // 1244 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Call, Target: 1264, Callee: 361}}},                                                                        // 1245 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1247, Set: 53}}},                                                                          // 1246 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1248, Set: 51}}},                                                                          // 1247 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Call, Target: 1249, Callee: 361}}},                                                                        // 1248 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1250, Set: 28}}},                                                                          // 1249 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Call, Target: 1251, Callee: 360}}},                                                                        // 1250 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 1264}}},                                                                                     // 1251 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1253, Set: 2}}},                                                                           // 1252 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1254, Set: 51}}},                                                                          // 1253 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Call, Target: 1261, Callee: 361}}},                                                                        // 1254 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1256, Set: 55}}},                                                                          // 1255 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1262, Set: 43}}},                                                                          // 1256 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1258, Set: 16}}},                                                                          // 1257 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Call, Target: 1262, Callee: 43}}},                                                                         // 1258 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1260, Set: 52}}},                                                                          // 1259 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1262, Set: 65}}},                                                                          // 1260 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 1255}, {Kind: Step, Target: 1257}, {Kind: Step, Target: 1259}}},                             // 1261 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 1264}}},                                                                                     // 1262 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 1242}, {Kind: Step, Target: 1243}, {Kind: Step, Target: 1246}, {Kind: Step, Target: 1252}}}, // 1263 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 97}}},                                                                                       // 1264 wireOperation
	{Rule: 49, Edges: []Edge{{Kind: Accept, Target: 1266, Set: 69}}},                                                                          // 1265 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1267, Callee: 358}}},                                                                        // 1266 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Accept, Target: 1275, Set: 30}}},                                                                          // 1267 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1276, Callee: 50}}},                                                                         // 1268 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1276, Callee: 51}}},                                                                         // 1269 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1276, Callee: 52}}},                                                                         // 1270 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1276, Callee: 53}}},                                                                         // 1271 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1276, Callee: 54}}},                                                                         // 1272 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1276, Callee: 55}}},                                                                         // 1273 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1276, Callee: 56}}},                                                                         // 1274 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Step, Target: 1268}, {Kind: Step, Target: 1269}, {Kind: Step, Target: 1270}, {Kind: Step, Target: 1271}, {Kind: Step, Target: 1272}, {Kind: Step, Target: 1273}, {Kind: Step, Target: 1274}}}, // 1275 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Step, Target: 99}}},                                                           // 1276 createCodec
	{Rule: 50, Edges: []Edge{{Kind: Accept, Target: 1278, Set: 57}}},                                              // 1277 jsonCodec
	{Rule: 50, Edges: []Edge{{Kind: Accept, Target: 1279, Set: 67}}},                                              // 1278 jsonCodec
	{Rule: 50, Edges: []Edge{{Kind: Accept, Target: 1280, Set: 39}}},                                              // 1279 jsonCodec
	{Rule: 50, Edges: []Edge{{Kind: Call, Target: 1281, Callee: 363}}},                                            // 1280 jsonCodec
	{Rule: 50, Edges: []Edge{{Kind: Accept, Target: 1282, Set: 28}}},                                              // 1281 jsonCodec
	{Rule: 50, Edges: []Edge{{Kind: Accept, Target: 1283, Set: 39}}},                                              // 1282 jsonCodec
	{Rule: 50, Edges: []Edge{{Kind: Call, Target: 1285, Callee: 362}}},                                            // 1283 jsonCodec
	{Rule: 50, Edges: []Edge{{Kind: Call, Target: 1286, Callee: 62}}},                                             // 1284 jsonCodec
	{Rule: 50, Edges: []Edge{{Kind: Step, Target: 1284}, {Kind: Step, Target: 1286}}},                             // 1285 jsonCodec
	{Rule: 50, Edges: []Edge{{Kind: Step, Target: 101}}},                                                          // 1286 jsonCodec
	{Rule: 51, Edges: []Edge{{Kind: Accept, Target: 1288, Set: 57}}},                                              // 1287 cborCodec
	{Rule: 51, Edges: []Edge{{Kind: Accept, Target: 1289, Set: 68}}},                                              // 1288 cborCodec
	{Rule: 51, Edges: []Edge{{Kind: Accept, Target: 1290, Set: 39}}},                                              // 1289 cborCodec
	{Rule: 51, Edges: []Edge{{Kind: Call, Target: 1291, Callee: 364}}},                                            // 1290 cborCodec
	{Rule: 51, Edges: []Edge{{Kind: Accept, Target: 1292, Set: 28}}},                                              // 1291 cborCodec
	{Rule: 51, Edges: []Edge{{Kind: Accept, Target: 1293, Set: 39}}},                                              // 1292 cborCodec
	{Rule: 51, Edges: []Edge{{Kind: Call, Target: 1295, Callee: 362}}},                                            // 1293 cborCodec
	{Rule: 51, Edges: []Edge{{Kind: Call, Target: 1296, Callee: 62}}},                                             // 1294 cborCodec
	{Rule: 51, Edges: []Edge{{Kind: Step, Target: 1294}, {Kind: Step, Target: 1296}}},                             // 1295 cborCodec
	{Rule: 51, Edges: []Edge{{Kind: Step, Target: 103}}},                                                          // 1296 cborCodec
	{Rule: 52, Edges: []Edge{{Kind: Accept, Target: 1298, Set: 57}}},                                              // 1297 avroCodec
	{Rule: 52, Edges: []Edge{{Kind: Accept, Target: 1299, Set: 59}}},                                              // 1298 avroCodec
	{Rule: 52, Edges: []Edge{{Kind: Accept, Target: 1300, Set: 39}}},                                              // 1299 avroCodec
	{Rule: 52, Edges: []Edge{{Kind: Call, Target: 1301, Callee: 365}}},                                            // 1300 avroCodec
	{Rule: 52, Edges: []Edge{{Kind: Accept, Target: 1302, Set: 28}}},                                              // 1301 avroCodec
	{Rule: 52, Edges: []Edge{{Kind: Accept, Target: 1303, Set: 39}}},                                              // 1302 avroCodec
	{Rule: 52, Edges: []Edge{{Kind: Call, Target: 1305, Callee: 362}}},                                            // 1303 avroCodec
	{Rule: 52, Edges: []Edge{{Kind: Call, Target: 1306, Callee: 62}}},                                             // 1304 avroCodec
	{Rule: 52, Edges: []Edge{{Kind: Step, Target: 1304}, {Kind: Step, Target: 1306}}},                             // 1305 avroCodec
	{Rule: 52, Edges: []Edge{{Kind: Step, Target: 105}}},                                                          // 1306 avroCodec
	{Rule: 53, Edges: []Edge{{Kind: Accept, Target: 1308, Set: 70}}},                                              // 1307 jaqCodec
	{Rule: 53, Edges: []Edge{{Kind: Accept, Target: 1309, Set: 28}}},                                              // 1308 jaqCodec
	{Rule: 53, Edges: []Edge{{Kind: Accept, Target: 1310, Set: 39}}},                                              // 1309 jaqCodec
	{Rule: 53, Edges: []Edge{{Kind: Call, Target: 1311, Callee: 362}}},                                            // 1310 jaqCodec
	{Rule: 53, Edges: []Edge{{Kind: Call, Target: 1313, Callee: 58}}},                                             // 1311 jaqCodec
	{Rule: 53, Edges: []Edge{{Kind: Call, Target: 1314, Callee: 62}}},                                             // 1312 jaqCodec
	{Rule: 53, Edges: []Edge{{Kind: Step, Target: 1312}, {Kind: Step, Target: 1314}}},                             // 1313 jaqCodec
	{Rule: 53, Edges: []Edge{{Kind: Step, Target: 107}}},                                                          // 1314 jaqCodec
	{Rule: 54, Edges: []Edge{{Kind: Accept, Target: 1316, Set: 71}}},                                              // 1315 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Accept, Target: 1317, Set: 72}}},                                              // 1316 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Call, Target: 1318, Callee: 166}}},                                            // 1317 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Call, Target: 1319, Callee: 171}}},                                            // 1318 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Accept, Target: 1320, Set: 73}}},                                              // 1319 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Accept, Target: 1321, Set: 20}}},                                              // 1320 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Accept, Target: 1322, Set: 28}}},                                              // 1321 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Accept, Target: 1323, Set: 39}}},                                              // 1322 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Call, Target: 1324, Callee: 362}}},                                            // 1323 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Call, Target: 1326, Callee: 58}}},                                             // 1324 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Call, Target: 1327, Callee: 62}}},                                             // 1325 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Step, Target: 1325}, {Kind: Step, Target: 1327}}},                             // 1326 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Step, Target: 109}}},                                                          // 1327 protobufCodec
	{Rule: 55, Edges: []Edge{{Kind: Accept, Target: 1329, Set: 74}}},                                              // 1328 syslogCodec
	{Rule: 55, Edges: []Edge{{Kind: Accept, Target: 1330, Set: 28}}},                                              // 1329 syslogCodec
	{Rule: 55, Edges: []Edge{{Kind: Accept, Target: 1331, Set: 39}}},                                              // 1330 syslogCodec
	{Rule: 55, Edges: []Edge{{Kind: Call, Target: 1332, Callee: 362}}},                                            // 1331 syslogCodec
	{Rule: 55, Edges: []Edge{{Kind: Step, Target: 111}}},                                                          // 1332 syslogCodec
	{Rule: 56, Edges: []Edge{{Kind: Call, Target: 1334, Callee: 57}}},                                             // 1333 textCodec
	{Rule: 56, Edges: []Edge{{Kind: Accept, Target: 1335, Set: 28}}},                                              // 1334 textCodec
	{Rule: 56, Edges: []Edge{{Kind: Accept, Target: 1336, Set: 39}}},                                              // 1335 textCodec
	{Rule: 56, Edges: []Edge{{Kind: Call, Target: 1338, Callee: 362}}},                                            // 1336 textCodec
	{Rule: 56, Edges: []Edge{{Kind: Call, Target: 1339, Callee: 62}}},                                             // 1337 textCodec
	{Rule: 56, Edges: []Edge{{Kind: Step, Target: 1337}, {Kind: Step, Target: 1339}}},                             // 1338 textCodec
	{Rule: 56, Edges: []Edge{{Kind: Step, Target: 113}}},                                                          // 1339 textCodec
	{Rule: 57, Edges: []Edge{{Kind: Accept, Target: 1343, Set: 75}}},                                              // 1340 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Accept, Target: 1342, Set: 76}}},                                              // 1341 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Accept, Target: 1344, Set: 20}}},                                              // 1342 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 1341}, {Kind: Step, Target: 1344}}},                             // 1343 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 1347}}},                                                         // 1344 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Accept, Target: 1346, Set: 77}}},                                              // 1345 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Accept, Target: 1348, Set: 78}}},                                              // 1346 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 1345}, {Kind: Step, Target: 1348}}},                             // 1347 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 1352}}},                                                         // 1348 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Accept, Target: 1352, Set: 79}}},                                              // 1349 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Accept, Target: 1352, Set: 80}}},                                              // 1350 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 1340}, {Kind: Step, Target: 1349}, {Kind: Step, Target: 1350}}}, // 1351 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 115}}},                                                          // 1352 textFormat
	{Rule: 58, Edges: []Edge{{Kind: Accept, Target: 1354, Set: 6}}},                                               // 1353 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Accept, Target: 1355, Set: 81}}},                                              // 1354 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Accept, Target: 1361, Set: 82}}},                                              // 1355 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Call, Target: 1358, Callee: 59}}},                                             // 1356 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Call, Target: 1359, Callee: 60}}},                                             // 1357 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 1357}, {Kind: Step, Target: 1359}}},                             // 1358 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 1362}}},                                                         // 1359 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Call, Target: 1362, Callee: 60}}},                                             // 1360 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 1356}, {Kind: Step, Target: 1360}}},                             // 1361 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 1364}}},                                                         // 1362 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Call, Target: 1365, Callee: 61}}},                                             // 1363 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 1363}, {Kind: Step, Target: 1365}}},                             // 1364 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 117}}},                                                          // 1365 codecJaq
	{Rule: 59, Edges: []Edge{{Kind: Accept, Target: 1367, Set: 32}}},                                              // 1366 onIngestion
	{Rule: 59, Edges: []Edge{{Kind: Accept, Target: 1368, Set: 83}}},                                              // 1367 onIngestion
	{Rule: 59, Edges: []Edge{{Kind: Accept, Target: 1369, Set: 20}}},                                              // 1368 onIngestion
	{Rule: 59, Edges: []Edge{{Kind: Step, Target: 119}}},                                                          // 1369 onIngestion
	{Rule: 60, Edges: []Edge{{Kind: Accept, Target: 1371, Set: 32}}},                                              // 1370 onEmitting
	{Rule: 60, Edges: []Edge{{Kind: Accept, Target: 1372, Set: 84}}},                                              // 1371 onEmitting
	{Rule: 60, Edges: []Edge{{Kind: Accept, Target: 1373, Set: 20}}},                                              // 1372 onEmitting
	{Rule: 60, Edges: []Edge{{Kind: Step, Target: 121}}},                                                          // 1373 onEmitting
	{Rule: 61, Edges: []Edge{{Kind: Accept, Target: 1375, Set: 85}}},                                              // 1374 jaqFuel
	{Rule: 61, Edges: []Edge{{Kind: Accept, Target: 1376, Set: 86}}},                                              // 1375 jaqFuel
	{Rule: 61, Edges: []Edge{{Kind: Call, Target: 1377, Callee: 158}}},                                            // 1376 jaqFuel
	{Rule: 61, Edges: []Edge{{Kind: Step, Target: 123}}},                                                          // 1377 jaqFuel
	{Rule: 62, Edges: []Edge{{Kind: Accept, Target: 1379, Set: 87}}},                                              // 1378 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Call, Target: 1384, Callee: 63}}},                                             // 1379 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Accept, Target: 1381, Set: 41}}},                                              // 1380 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Call, Target: 1383, Callee: 63}}},                                             // 1381 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 1380}}},                                                         // 1382 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 1386}}},                                                         // 1383 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 1382}, {Kind: Step, Target: 1385}}},                             // 1384 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 1388}}},                                                         // 1385 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 1384}}},                                                         // 1386 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Accept, Target: 1389, Set: 41}}},                                              // 1387 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 1387}, {Kind: Step, Target: 1389}}},                             // 1388 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 125}}},                                                          // 1389 codecEncode
	{Rule: 63, Edges: []Edge{{Kind: Call, Target: 1391, Callee: 361}}},                                            // 1390 encodeRule
	{Rule: 63, Edges: []Edge{{Kind: Accept, Target: 1392, Set: 88}}},                                              // 1391 encodeRule
	{Rule: 63, Edges: []Edge{{Kind: Call, Target: 1393, Callee: 64}}},                                             // 1392 encodeRule
	{Rule: 63, Edges: []Edge{{Kind: Step, Target: 127}}},                                                          // 1393 encodeRule
	{Rule: 64, Edges: []Edge{{Kind: Accept, Target: 1401, Set: 89}}},                                              // 1394 fieldEncoding
	{Rule: 64, Edges: []Edge{{Kind: Accept, Target: 1401, Set: 90}}},                                              // 1395 fieldEncoding
	{Rule: 64, Edges: []Edge{{Kind: Accept, Target: 1401, Set: 91}}},                                              // 1396 fieldEncoding
	{Rule: 64, Edges: []Edge{{Kind: Accept, Target: 1401, Set: 92}}},                                              // 1397 fieldEncoding
	{Rule: 64, Edges: []Edge{{Kind: Accept, Target: 1399, Set: 93}}},                                              // 1398 fieldEncoding
	{Rule: 64, Edges: []Edge{{Kind: Call, Target: 1401, Callee: 159}}},                                            // 1399 fieldEncoding
	{Rule: 64, Edges: []Edge{{Kind: Step, Target: 1394}, {Kind: Step, Target: 1395}, {Kind: Step, Target: 1396}, {Kind: Step, Target: 1397}, {Kind: Step, Target: 1398}}}, // 1400 fieldEncoding
	{Rule: 64, Edges: []Edge{{Kind: Step, Target: 129}}},                              // 1401 fieldEncoding
	{Rule: 65, Edges: []Edge{{Kind: Accept, Target: 1403, Set: 94}}},                  // 1402 createResource
	{Rule: 65, Edges: []Edge{{Kind: Call, Target: 1404, Callee: 358}}},                // 1403 createResource
	{Rule: 65, Edges: []Edge{{Kind: Step, Target: 131}}},                              // 1404 createResource
	{Rule: 66, Edges: []Edge{{Kind: Accept, Target: 1407, Set: 94}}},                  // 1405 dropResource
	{Rule: 66, Edges: []Edge{{Kind: Call, Target: 1408, Callee: 155}}},                // 1406 dropResource
	{Rule: 66, Edges: []Edge{{Kind: Step, Target: 1406}, {Kind: Step, Target: 1408}}}, // 1407 dropResource
	{Rule: 66, Edges: []Edge{{Kind: Step, Target: 1409}}},                             // 1408 dropResource
	{Rule: 66, Edges: []Edge{{Kind: Call, Target: 1410, Callee: 367}}},                // 1409 dropResource
	{Rule: 66, Edges: []Edge{{Kind: Step, Target: 133}}},                              // 1410 dropResource
	{Rule: 67, Edges: []Edge{{Kind: Accept, Target: 1412, Set: 95}}},                  // 1411 uploadResource
	{Rule: 67, Edges: []Edge{{Kind: Accept, Target: 1413, Set: 94}}},                  // 1412 uploadResource
	{Rule: 67, Edges: []Edge{{Kind: Call, Target: 1414, Callee: 367}}},                // 1413 uploadResource
	{Rule: 67, Edges: []Edge{{Kind: Accept, Target: 1415, Set: 96}}},                  // 1414 uploadResource
	{Rule: 67, Edges: []Edge{{Kind: Accept, Target: 1416, Set: 20}}},                  // 1415 uploadResource
	{Rule: 67, Edges: []Edge{{Kind: Step, Target: 135}}},                              // 1416 uploadResource
	{Rule: 68, Edges: []Edge{{Kind: Accept, Target: 1418, Set: 97}}},                  // 1417 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Accept, Target: 1419, Set: 94}}},                  // 1418 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Call, Target: 1420, Callee: 367}}},                // 1419 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Accept, Target: 1421, Set: 28}}},                  // 1420 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Call, Target: 1431, Callee: 167}}},                // 1421 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Accept, Target: 1423, Set: 38}}},                  // 1422 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Call, Target: 1428, Callee: 69}}},                 // 1423 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Accept, Target: 1425, Set: 41}}},                  // 1424 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Call, Target: 1427, Callee: 69}}},                 // 1425 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 1424}}},                             // 1426 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 1430}}},                             // 1427 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 1426}, {Kind: Step, Target: 1429}}}, // 1428 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 1432}}},                             // 1429 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 1428}}},                             // 1430 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 1422}, {Kind: Step, Target: 1432}}}, // 1431 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 137}}},                              // 1432 rebindResource
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1434, Set: 98}}},                  // 1433 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1451, Callee: 369}}},                // 1434 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1436, Set: 69}}},                  // 1435 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1451, Callee: 366}}},                // 1436 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1438, Set: 99}}},                  // 1437 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1439, Set: 100}}},                 // 1438 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1451, Callee: 371}}},                // 1439 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1441, Set: 101}}},                 // 1440 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1451, Callee: 381}}},                // 1441 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1443, Set: 102}}},                 // 1442 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1444, Set: 103}}},                 // 1443 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1451, Callee: 382}}},                // 1444 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1446, Set: 104}}},                 // 1445 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1447, Set: 105}}},                 // 1446 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1451, Callee: 386}}},                // 1447 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1449, Set: 106}}},                 // 1448 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1451, Callee: 368}}},                // 1449 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 1433}, {Kind: Step, Target: 1435}, {Kind: Step, Target: 1437}, {Kind: Step, Target: 1440}, {Kind: Step, Target: 1442}, {Kind: Step, Target: 1445}, {Kind: Step, Target: 1448}}}, // 1450 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 139}}},                                                          // 1451 rebindUser
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1453, Set: 98}}},                                              // 1452 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Call, Target: 1454, Callee: 358}}},                                            // 1453 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Call, Target: 1459, Callee: 168}}},                                            // 1454 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1456, Set: 41}}},                                              // 1455 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Call, Target: 1458, Callee: 168}}},                                            // 1456 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 1455}}},                                                         // 1457 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 1461}}},                                                         // 1458 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 1457}, {Kind: Step, Target: 1460}}},                             // 1459 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 1463}}},                                                         // 1460 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 1459}}},                                                         // 1461 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Call, Target: 1464, Callee: 71}}},                                             // 1462 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 1462}, {Kind: Step, Target: 1464}}},                             // 1463 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 141}}},                                                          // 1464 createVhost
	{Rule: 71, Edges: []Edge{{Kind: Accept, Target: 1466, Set: 6}}},                                               // 1465 withTls
	{Rule: 71, Edges: []Edge{{Kind: Accept, Target: 1467, Set: 107}}},                                             // 1466 withTls
	{Rule: 71, Edges: []Edge{{Kind: Call, Target: 1469, Callee: 367}}},                                            // 1467 withTls
	{Rule: 71, Edges: []Edge{{Kind: Call, Target: 1470, Callee: 167}}},                                            // 1468 withTls
	{Rule: 71, Edges: []Edge{{Kind: Step, Target: 1468}, {Kind: Step, Target: 1470}}},                             // 1469 withTls
	{Rule: 71, Edges: []Edge{{Kind: Step, Target: 143}}},                                                          // 1470 withTls
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1472, Set: 108}}},                                             // 1471 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Call, Target: 1473, Callee: 358}}},                                            // 1472 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1474, Set: 32}}},                                              // 1473 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Call, Target: 1475, Callee: 369}}},                                            // 1474 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1476, Set: 62}}},                                              // 1475 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Call, Target: 1477, Callee: 76}}},                                             // 1476 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1483, Set: 54}}},                                              // 1477 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1484, Set: 109}}},                                             // 1478 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1481, Set: 110}}},                                             // 1479 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Call, Target: 1482, Callee: 75}}},                                             // 1480 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 1480}, {Kind: Step, Target: 1482}}},                             // 1481 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 1484}}},                                                         // 1482 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 1478}, {Kind: Step, Target: 1479}}},                             // 1483 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 1486}}},                                                         // 1484 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Call, Target: 1487, Callee: 73}}},                                             // 1485 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 1485}, {Kind: Step, Target: 1487}}},                             // 1486 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 145}}},                                                          // 1487 createEndpoint
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1504, Set: 10}}},                                              // 1488 requirement
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1499, Set: 35}}},                                              // 1489 requirement
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1491, Set: 30}}},                                              // 1490 requirement
	{Rule: 73, Edges: []Edge{{Kind: Call, Target: 1496, Callee: 390}}},                                            // 1491 requirement
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1493, Set: 41}}},                                              // 1492 requirement
	{Rule: 73, Edges: []Edge{{Kind: Call, Target: 1495, Callee: 390}}},                                            // 1493 requirement
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1492}}},                                                         // 1494 requirement
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1498}}},                                                         // 1495 requirement
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1494}, {Kind: Step, Target: 1497}}},                             // 1496 requirement
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1500}}},                                                         // 1497 requirement
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1496}}},                                                         // 1498 requirement
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1490}, {Kind: Step, Target: 1500}}},                             // 1499 requirement
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1505}}},                                                         // 1500 requirement
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1502, Set: 106}}},                                             // 1501 requirement
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1505, Set: 111}}},                                             // 1502 requirement
	{Rule: 73, Edges: []Edge{{Kind: Call, Target: 1505, Callee: 74}}},                                             // 1503 requirement
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1489}, {Kind: Step, Target: 1501}, {Kind: Step, Target: 1503}}}, // 1504 requirement
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 147}}},                                                          // 1505 requirement
	{Rule: 74, Edges: []Edge{{Kind: Accept, Target: 1507, Set: 112}}},                                             // 1506 signature
	{Rule: 74, Edges: []Edge{{Kind: Accept, Target: 1508, Set: 78}}},                                              // 1507 signature
	{Rule: 74, Edges: []Edge{{Kind: Accept, Target: 1509, Set: 20}}},                                              // 1508 signature
	{Rule: 74, Edges: []Edge{{Kind: Accept, Target: 1510, Set: 113}}},                                             // 1509 signature
	{Rule: 74, Edges: []Edge{{Kind: Call, Target: 1511, Callee: 164}}},                                            // 1510 signature
	{Rule: 74, Edges: []Edge{{Kind: Step, Target: 149}}},                                                          // 1511 signature
	{Rule: 75, Edges: []Edge{{Kind: Accept, Target: 1513, Set: 6}}},                                               // 1512 withSignaling
	{Rule: 75, Edges: []Edge{{Kind: Accept, Target: 1514, Set: 99}}},                                              // 1513 withSignaling
	{Rule: 75, Edges: []Edge{{Kind: Accept, Target: 1515, Set: 100}}},                                             // 1514 withSignaling
	{Rule: 75, Edges: []Edge{{Kind: Call, Target: 1516, Callee: 371}}},                                            // 1515 withSignaling
	{Rule: 75, Edges: []Edge{{Kind: Step, Target: 151}}},                                                          // 1516 withSignaling
	{Rule: 76, Edges: []Edge{{Kind: Accept, Target: 1518, Set: 20}}},                                              // 1517 path
	{Rule: 76, Edges: []Edge{{Kind: Step, Target: 153}}},                                                          // 1518 path
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1520, Set: 99}}},                                              // 1519 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1521, Set: 100}}},                                             // 1520 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Call, Target: 1522, Callee: 358}}},                                            // 1521 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1523, Set: 114}}},                                             // 1522 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Call, Target: 1525, Callee: 78}}},                                             // 1523 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Call, Target: 1526, Callee: 81}}},                                             // 1524 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1524}, {Kind: Step, Target: 1526}}},                             // 1525 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1527}}},                                                         // 1526 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1528, Set: 32}}},                                              // 1527 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1531, Set: 115}}},                                             // 1528 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1530, Set: 116}}},                                             // 1529 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1532, Set: 117}}},                                             // 1530 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1529}, {Kind: Step, Target: 1532}}},                             // 1531 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1534}}},                                                         // 1532 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Call, Target: 1535, Callee: 79}}},                                             // 1533 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1533}}},                                                         // 1534 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1536}}},                                                         // 1535 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1534}, {Kind: Step, Target: 1537}}},                             // 1536 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1538}}},                                                         // 1537 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1539, Set: 118}}},                                             // 1538 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Call, Target: 1540, Callee: 160}}},                                            // 1539 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 155}}},                                                          // 1540 createSignaling
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1559, Set: 67}}},                                              // 1541 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1559, Set: 119}}},                                             // 1542 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1559, Set: 120}}},                                             // 1543 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1559, Set: 121}}},                                             // 1544 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1559, Set: 68}}},                                              // 1545 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1559, Set: 122}}},                                             // 1546 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1548, Set: 71}}},                                              // 1547 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1549, Set: 72}}},                                              // 1548 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Call, Target: 1550, Callee: 166}}},                                            // 1549 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Call, Target: 1551, Callee: 171}}},                                            // 1550 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1552, Set: 123}}},                                             // 1551 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1553, Set: 73}}},                                              // 1552 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1554, Set: 20}}},                                              // 1553 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1555, Set: 124}}},                                             // 1554 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1556, Set: 73}}},                                              // 1555 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1557, Set: 20}}},                                              // 1556 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Step, Target: 1559}}},                                                         // 1557 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Step, Target: 1541}, {Kind: Step, Target: 1542}, {Kind: Step, Target: 1543}, {Kind: Step, Target: 1544}, {Kind: Step, Target: 1545}, {Kind: Step, Target: 1546}, {Kind: Step, Target: 1547}}}, // 1558 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Step, Target: 157}}},                              // 1559 signalingFormat
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1561, Set: 123}}},                 // 1560 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1562, Set: 81}}},                  // 1561 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Call, Target: 1577, Callee: 82}}},                 // 1562 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1564, Set: 124}}},                 // 1563 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1565, Set: 81}}},                  // 1564 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Call, Target: 1567, Callee: 82}}},                 // 1565 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Call, Target: 1568, Callee: 81}}},                 // 1566 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1566}, {Kind: Step, Target: 1568}}}, // 1567 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1570}}},                             // 1568 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Call, Target: 1571, Callee: 80}}},                 // 1569 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1569}, {Kind: Step, Target: 1571}}}, // 1570 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1574}}},                             // 1571 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1573, Set: 116}}},                 // 1572 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1575, Set: 117}}},                 // 1573 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1572}, {Kind: Step, Target: 1575}}}, // 1574 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1577}}},                             // 1575 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1560}, {Kind: Step, Target: 1563}}}, // 1576 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 159}}},                              // 1577 signalingStep
	{Rule: 80, Edges: []Edge{{Kind: Accept, Target: 1579, Set: 125}}},                 // 1578 capture
	{Rule: 80, Edges: []Edge{{Kind: Accept, Target: 1580, Set: 20}}},                  // 1579 capture
	{Rule: 80, Edges: []Edge{{Kind: Step, Target: 161}}},                              // 1580 capture
	{Rule: 81, Edges: []Edge{{Kind: Accept, Target: 1582, Set: 126}}},                 // 1581 failJaq
	{Rule: 81, Edges: []Edge{{Kind: Accept, Target: 1583, Set: 81}}},                  // 1582 failJaq
	{Rule: 81, Edges: []Edge{{Kind: Call, Target: 1584, Callee: 82}}},                 // 1583 failJaq
	{Rule: 81, Edges: []Edge{{Kind: Step, Target: 163}}},                              // 1584 failJaq
	{Rule: 82, Edges: []Edge{{Kind: Accept, Target: 1590, Set: 20}}},                  // 1585 programs
	{Rule: 82, Edges: []Edge{{Kind: Accept, Target: 1587, Set: 41}}},                  // 1586 programs
	{Rule: 82, Edges: []Edge{{Kind: Accept, Target: 1589, Set: 20}}},                  // 1587 programs
	{Rule: 82, Edges: []Edge{{Kind: Step, Target: 1586}}},                             // 1588 programs
	{Rule: 82, Edges: []Edge{{Kind: Step, Target: 1592}}},                             // 1589 programs
	{Rule: 82, Edges: []Edge{{Kind: Step, Target: 1588}, {Kind: Step, Target: 1591}}}, // 1590 programs
	{Rule: 82, Edges: []Edge{{Kind: Step, Target: 165}}},                              // 1591 programs
	{Rule: 82, Edges: []Edge{{Kind: Step, Target: 1590}}},                             // 1592 programs
	{Rule: 83, Edges: []Edge{{Kind: Accept, Target: 1594, Set: 127}}},                 // 1593 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Call, Target: 1598, Callee: 358}}},                // 1594 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Accept, Target: 1596, Set: 39}}},                  // 1595 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Call, Target: 1599, Callee: 362}}},                // 1596 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Call, Target: 1599, Callee: 29}}},                 // 1597 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 1595}, {Kind: Step, Target: 1597}}}, // 1598 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 1600}}},                             // 1599 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Accept, Target: 1601, Set: 128}}},                 // 1600 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Call, Target: 1603, Callee: 160}}},                // 1601 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Call, Target: 1604, Callee: 84}}},                 // 1602 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 1602}, {Kind: Step, Target: 1604}}}, // 1603 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 167}}},                              // 1604 createBranch
	{Rule: 84, Edges: []Edge{{Kind: Accept, Target: 1606, Set: 85}}},                  // 1605 branchLimit
	{Rule: 84, Edges: []Edge{{Kind: Accept, Target: 1607, Set: 129}}},                 // 1606 branchLimit
	{Rule: 84, Edges: []Edge{{Kind: Call, Target: 1608, Callee: 158}}},                // 1607 branchLimit
	{Rule: 84, Edges: []Edge{{Kind: Accept, Target: 1609, Set: 130}}},                 // 1608 branchLimit
	{Rule: 84, Edges: []Edge{{Kind: Accept, Target: 1610, Set: 131}}},                 // 1609 branchLimit
	{Rule: 84, Edges: []Edge{{Kind: Step, Target: 169}}},                              // 1610 branchLimit
	{Rule: 85, Edges: []Edge{{Kind: Accept, Target: 1612, Set: 132}}},                 // 1611 createRelay
	{Rule: 85, Edges: []Edge{{Kind: Call, Target: 1616, Callee: 359}}},                // 1612 createRelay
	{Rule: 85, Edges: []Edge{{Kind: Accept, Target: 1614, Set: 39}}},                  // 1613 createRelay
	{Rule: 85, Edges: []Edge{{Kind: Call, Target: 1617, Callee: 362}}},                // 1614 createRelay
	{Rule: 85, Edges: []Edge{{Kind: Call, Target: 1617, Callee: 29}}},                 // 1615 createRelay
	{Rule: 85, Edges: []Edge{{Kind: Step, Target: 1613}, {Kind: Step, Target: 1615}}}, // 1616 createRelay
	{Rule: 85, Edges: []Edge{{Kind: Step, Target: 1619}}},                             // 1617 createRelay
	{Rule: 85, Edges: []Edge{{Kind: Call, Target: 1620, Callee: 179}}},                // 1618 createRelay
	{Rule: 85, Edges: []Edge{{Kind: Step, Target: 1618}, {Kind: Step, Target: 1620}}}, // 1619 createRelay
	{Rule: 85, Edges: []Edge{{Kind: Step, Target: 1623}}},                             // 1620 createRelay
	{Rule: 85, Edges: []Edge{{Kind: Accept, Target: 1622, Set: 133}}},                 // 1621 createRelay
	{Rule: 85, Edges: []Edge{{Kind: Call, Target: 1624, Callee: 158}}},                // 1622 createRelay
	{Rule: 85, Edges: []Edge{{Kind: Step, Target: 1621}, {Kind: Step, Target: 1624}}}, // 1623 createRelay
	{Rule: 85, Edges: []Edge{{Kind: Step, Target: 1626}}},                             // 1624 createRelay
	{Rule: 85, Edges: []Edge{{Kind: Call, Target: 1627, Callee: 86}}},                 // 1625 createRelay
	{Rule: 85, Edges: []Edge{{Kind: Step, Target: 1625}, {Kind: Step, Target: 1627}}}, // 1626 createRelay
	{Rule: 85, Edges: []Edge{{Kind: Step, Target: 171}}},                              // 1627 createRelay
	{Rule: 86, Edges: []Edge{{Kind: Accept, Target: 1629, Set: 6}}},                   // 1628 materializedState
	{Rule: 86, Edges: []Edge{{Kind: Accept, Target: 1630, Set: 134}}},                 // 1629 materializedState
	{Rule: 86, Edges: []Edge{{Kind: Accept, Target: 1631, Set: 135}}},                 // 1630 materializedState
	{Rule: 86, Edges: []Edge{{Kind: Accept, Target: 1632, Set: 136}}},                 // 1631 materializedState
	{Rule: 86, Edges: []Edge{{Kind: Accept, Target: 1633, Set: 137}}},                 // 1632 materializedState
	{Rule: 86, Edges: []Edge{{Kind: Accept, Target: 1634, Set: 138}}},                 // 1633 materializedState
	{Rule: 86, Edges: []Edge{{Kind: Step, Target: 173}}},                              // 1634 materializedState
	{Rule: 87, Edges: []Edge{{Kind: Accept, Target: 1636, Set: 132}}},                 // 1635 alterRelay
	{Rule: 87, Edges: []Edge{{Kind: Call, Target: 1637, Callee: 373}}},                // 1636 alterRelay
	{Rule: 87, Edges: []Edge{{Kind: Call, Target: 1642, Callee: 88}}},                 // 1637 alterRelay
	{Rule: 87, Edges: []Edge{{Kind: Accept, Target: 1639, Set: 41}}},                  // 1638 alterRelay
	{Rule: 87, Edges: []Edge{{Kind: Call, Target: 1641, Callee: 88}}},                 // 1639 alterRelay
	{Rule: 87, Edges: []Edge{{Kind: Step, Target: 1638}}},                             // 1640 alterRelay
	{Rule: 87, Edges: []Edge{{Kind: Step, Target: 1644}}},                             // 1641 alterRelay
	{Rule: 87, Edges: []Edge{{Kind: Step, Target: 1640}, {Kind: Step, Target: 1643}}}, // 1642 alterRelay
	{Rule: 87, Edges: []Edge{{Kind: Step, Target: 175}}},                              // 1643 alterRelay
	{Rule: 87, Edges: []Edge{{Kind: Step, Target: 1642}}},                             // 1644 alterRelay
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1646, Set: 16}}},                  // 1645 relayOperation
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1647, Set: 133}}},                 // 1646 relayOperation
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1663, Callee: 158}}},                // 1647 relayOperation
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1649, Set: 16}}},                  // 1648 relayOperation
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1650, Set: 39}}},                  // 1649 relayOperation
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1663, Callee: 362}}},                // 1650 relayOperation
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1652, Set: 16}}},                  // 1651 relayOperation
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1663, Callee: 179}}},                // 1652 relayOperation
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1654, Set: 16}}},                  // 1653 relayOperation
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1655, Set: 134}}},                 // 1654 relayOperation
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1656, Set: 135}}},                 // 1655 relayOperation
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1657, Set: 136}}},                 // 1656 relayOperation
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1658, Set: 137}}},                 // 1657 relayOperation
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1663, Set: 138}}},                 // 1658 relayOperation
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1660, Set: 52}}},                  // 1659 relayOperation
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1661, Set: 134}}},                 // 1660 relayOperation
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1663, Set: 135}}},                 // 1661 relayOperation
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 1645}, {Kind: Step, Target: 1648}, {Kind: Step, Target: 1651}, {Kind: Step, Target: 1653}, {Kind: Step, Target: 1659}}}, // 1662 relayOperation
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 177}}},                              // 1663 relayOperation
	{Rule: 89, Edges: []Edge{{Kind: Accept, Target: 1665, Set: 106}}},                 // 1664 createClient
	{Rule: 89, Edges: []Edge{{Kind: Call, Target: 1666, Callee: 358}}},                // 1665 createClient
	{Rule: 89, Edges: []Edge{{Kind: Accept, Target: 1667, Set: 54}}},                  // 1666 createClient
	{Rule: 89, Edges: []Edge{{Kind: Call, Target: 1669, Callee: 90}}},                 // 1667 createClient
	{Rule: 89, Edges: []Edge{{Kind: Call, Target: 1670, Callee: 91}}},                 // 1668 createClient
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 1668}, {Kind: Step, Target: 1670}}}, // 1669 createClient
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 1671}}},                             // 1670 createClient
	{Rule: 89, Edges: []Edge{{Kind: Call, Target: 1672, Callee: 171}}},                // 1671 createClient
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 179}}},                              // 1672 createClient
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1699, Set: 139}}},                 // 1673 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1699, Set: 140}}},                 // 1674 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1699, Set: 141}}},                 // 1675 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1699, Set: 109}}},                 // 1676 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1699, Set: 142}}},                 // 1677 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1699, Set: 143}}},                 // 1678 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1699, Set: 144}}},                 // 1679 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1699, Set: 145}}},                 // 1680 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1699, Set: 146}}},                 // 1681 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1699, Set: 147}}},                 // 1682 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1699, Set: 148}}},                 // 1683 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1699, Set: 149}}},                 // 1684 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1699, Set: 150}}},                 // 1685 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1699, Set: 151}}},                 // 1686 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1699, Set: 152}}},                 // 1687 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1699, Set: 153}}},                 // 1688 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1699, Set: 154}}},                 // 1689 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1699, Set: 155}}},                 // 1690 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1699, Set: 156}}},                 // 1691 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1699, Set: 74}}},                  // 1692 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1699, Set: 157}}},                 // 1693 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1696, Set: 110}}},                 // 1694 clientType
	{Rule: 90, Edges: []Edge{{Kind: Call, Target: 1697, Callee: 75}}},                 // 1695 clientType
	{Rule: 90, Edges: []Edge{{Kind: Step, Target: 1695}, {Kind: Step, Target: 1697}}}, // 1696 clientType
	{Rule: 90, Edges: []Edge{{Kind: Step, Target: 1699}}},                             // 1697 clientType
	{Rule: 90, Edges: []Edge{{Kind: Step, Target: 1673}, {Kind: Step, Target: 1674}, {Kind: Step, Target: 1675}, {Kind: Step, Target: 1676}, {Kind: Step, Target: 1677}, {Kind: Step, Target: 1678}, {Kind: Step, Target: 1679}, {Kind: Step, Target: 1680}, {Kind: Step, Target: 1681}, {Kind: Step, Target: 1682}, {Kind: Step, Target: 1683}, {Kind: Step, Target: 1684}, {Kind: Step, Target: 1685}, {Kind: Step, Target: 1686}, {Kind: Step, Target: 1687}, {Kind: Step, Target: 1688}, {Kind: Step, Target: 1689}, {Kind: Step, Target: 1690}, {Kind: Step, Target: 1691}, {Kind: Step, Target: 1692}, {Kind: Step, Target: 1693}, {Kind: Step, Target: 1694}}}, // 1698 clientType
	{Rule: 90, Edges: []Edge{{Kind: Step, Target: 181}}},                              // 1699 clientType
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1701, Set: 158}}},                 // 1700 mount
	{Rule: 91, Edges: []Edge{{Kind: Call, Target: 1703, Callee: 367}}},                // 1701 mount
	{Rule: 91, Edges: []Edge{{Kind: Call, Target: 1704, Callee: 167}}},                // 1702 mount
	{Rule: 91, Edges: []Edge{{Kind: Step, Target: 1702}, {Kind: Step, Target: 1704}}}, // 1703 mount
	{Rule: 91, Edges: []Edge{{Kind: Step, Target: 183}}},                              // 1704 mount
	{Rule: 92, Edges: []Edge{{Kind: Accept, Target: 1706, Set: 9}}},                   // 1705 createPlacement
	{Rule: 92, Edges: []Edge{{Kind: Call, Target: 1707, Callee: 358}}},                // 1706 createPlacement
	{Rule: 92, Edges: []Edge{{Kind: Accept, Target: 1708, Set: 30}}},                  // 1707 createPlacement
	{Rule: 92, Edges: []Edge{{Kind: Call, Target: 1709, Callee: 93}}},                 // 1708 createPlacement
	{Rule: 92, Edges: []Edge{{Kind: Accept, Target: 1710, Set: 28}}},                  // 1709 createPlacement
	{Rule: 92, Edges: []Edge{{Kind: Call, Target: 1711, Callee: 94}}},                 // 1710 createPlacement
	{Rule: 92, Edges: []Edge{{Kind: Call, Target: 1714, Callee: 10}}},                 // 1711 createPlacement
	{Rule: 92, Edges: []Edge{{Kind: Accept, Target: 1713, Set: 159}}},                 // 1712 createPlacement
	{Rule: 92, Edges: []Edge{{Kind: Call, Target: 1715, Callee: 158}}},                // 1713 createPlacement
	{Rule: 92, Edges: []Edge{{Kind: Step, Target: 1712}, {Kind: Step, Target: 1715}}}, // 1714 createPlacement
	{Rule: 92, Edges: []Edge{{Kind: Step, Target: 185}}},                              // 1715 createPlacement
	{Rule: 93, Edges: []Edge{{Kind: Call, Target: 1721, Callee: 388}}},                // 1716 nodeMembers
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1718, Set: 41}}},                  // 1717 nodeMembers
	{Rule: 93, Edges: []Edge{{Kind: Call, Target: 1720, Callee: 388}}},                // 1718 nodeMembers
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1717}}},                             // 1719 nodeMembers
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1723}}},                             // 1720 nodeMembers
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1719}, {Kind: Step, Target: 1722}}}, // 1721 nodeMembers
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 187}}},                              // 1722 nodeMembers
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1721}}},                             // 1723 nodeMembers
	{Rule: 94, Edges: []Edge{{Kind: Call, Target: 1729, Callee: 388}}},                // 1724 nodeTargets
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1726, Set: 41}}},                  // 1725 nodeTargets
	{Rule: 94, Edges: []Edge{{Kind: Call, Target: 1728, Callee: 388}}},                // 1726 nodeTargets
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 1725}}},                             // 1727 nodeTargets
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 1731}}},                             // 1728 nodeTargets
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 1727}, {Kind: Step, Target: 1730}}}, // 1729 nodeTargets
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 189}}},                              // 1730 nodeTargets
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 1729}}},                             // 1731 nodeTargets
	{Rule: 95, Edges: []Edge{{Kind: Accept, Target: 1733, Set: 9}}},                   // 1732 alterPlacement
	{Rule: 95, Edges: []Edge{{Kind: Call, Target: 1734, Callee: 385}}},                // 1733 alterPlacement
	{Rule: 95, Edges: []Edge{{Kind: Call, Target: 1739, Callee: 96}}},                 // 1734 alterPlacement
	{Rule: 95, Edges: []Edge{{Kind: Accept, Target: 1736, Set: 41}}},                  // 1735 alterPlacement
	{Rule: 95, Edges: []Edge{{Kind: Call, Target: 1738, Callee: 96}}},                 // 1736 alterPlacement
	{Rule: 95, Edges: []Edge{{Kind: Step, Target: 1735}}},                             // 1737 alterPlacement
	{Rule: 95, Edges: []Edge{{Kind: Step, Target: 1741}}},                             // 1738 alterPlacement
	{Rule: 95, Edges: []Edge{{Kind: Step, Target: 1737}, {Kind: Step, Target: 1740}}}, // 1739 alterPlacement
	{Rule: 95, Edges: []Edge{{Kind: Step, Target: 191}}},                              // 1740 alterPlacement
	{Rule: 95, Edges: []Edge{{Kind: Step, Target: 1739}}},                             // 1741 alterPlacement
	{Rule: 96, Edges: []Edge{{Kind: Accept, Target: 1743, Set: 16}}},                  // 1742 placementOperation
	{Rule: 96, Edges: []Edge{{Kind: Accept, Target: 1744, Set: 160}}},                 // 1743 placementOperation
	{Rule: 96, Edges: []Edge{{Kind: Call, Target: 1760, Callee: 10}}},                 // 1744 placementOperation
	{Rule: 96, Edges: []Edge{{Kind: Accept, Target: 1746, Set: 16}}},                  // 1745 placementOperation
	{Rule: 96, Edges: []Edge{{Kind: Accept, Target: 1747, Set: 159}}},                 // 1746 placementOperation
	{Rule: 96, Edges: []Edge{{Kind: Call, Target: 1760, Callee: 158}}},                // 1747 placementOperation
	{Rule: 96, Edges: []Edge{{Kind: Accept, Target: 1749, Set: 52}}},                  // 1748 placementOperation
	{Rule: 96, Edges: []Edge{{Kind: Accept, Target: 1760, Set: 159}}},                 // 1749 placementOperation
	{Rule: 96, Edges: []Edge{{Kind: Accept, Target: 1751, Set: 16}}},                  // 1750 placementOperation
	{Rule: 96, Edges: []Edge{{Kind: Accept, Target: 1752, Set: 30}}},                  // 1751 placementOperation
	{Rule: 96, Edges: []Edge{{Kind: Call, Target: 1753, Callee: 93}}},                 // 1752 placementOperation
	{Rule: 96, Edges: []Edge{{Kind: Accept, Target: 1754, Set: 28}}},                  // 1753 placementOperation
	{Rule: 96, Edges: []Edge{{Kind: Call, Target: 1755, Callee: 94}}},                 // 1754 placementOperation
	{Rule: 96, Edges: []Edge{{Kind: Step, Target: 1760}}},                             // 1755 placementOperation
	{Rule: 96, Edges: []Edge{{Kind: Accept, Target: 1757, Set: 53}}},                  // 1756 placementOperation
	{Rule: 96, Edges: []Edge{{Kind: Accept, Target: 1758, Set: 28}}},                  // 1757 placementOperation
	{Rule: 96, Edges: []Edge{{Kind: Call, Target: 1760, Callee: 358}}},                // 1758 placementOperation
	{Rule: 96, Edges: []Edge{{Kind: Step, Target: 1742}, {Kind: Step, Target: 1745}, {Kind: Step, Target: 1748}, {Kind: Step, Target: 1750}, {Kind: Step, Target: 1756}}}, // 1759 placementOperation
	{Rule: 96, Edges: []Edge{{Kind: Step, Target: 193}}},                               // 1760 placementOperation
	{Rule: 97, Edges: []Edge{{Kind: Accept, Target: 1762, Set: 104}}},                  // 1761 createHashMap
	{Rule: 97, Edges: []Edge{{Kind: Accept, Target: 1763, Set: 105}}},                  // 1762 createHashMap
	{Rule: 97, Edges: []Edge{{Kind: Call, Target: 1764, Callee: 358}}},                 // 1763 createHashMap
	{Rule: 97, Edges: []Edge{{Kind: Accept, Target: 1765, Set: 161}}},                  // 1764 createHashMap
	{Rule: 97, Edges: []Edge{{Kind: Call, Target: 1766, Callee: 361}}},                 // 1765 createHashMap
	{Rule: 97, Edges: []Edge{{Kind: Accept, Target: 1767, Set: 30}}},                   // 1766 createHashMap
	{Rule: 97, Edges: []Edge{{Kind: Call, Target: 1768, Callee: 166}}},                 // 1767 createHashMap
	{Rule: 97, Edges: []Edge{{Kind: Accept, Target: 1769, Set: 62}}},                   // 1768 createHashMap
	{Rule: 97, Edges: []Edge{{Kind: Accept, Target: 1770, Set: 20}}},                   // 1769 createHashMap
	{Rule: 97, Edges: []Edge{{Kind: Call, Target: 1771, Callee: 261}}},                 // 1770 createHashMap
	{Rule: 97, Edges: []Edge{{Kind: Step, Target: 195}}},                               // 1771 createHashMap
	{Rule: 98, Edges: []Edge{{Kind: Accept, Target: 1773, Set: 162}}},                  // 1772 lookup
	{Rule: 98, Edges: []Edge{{Kind: Call, Target: 1774, Callee: 386}}},                 // 1773 lookup
	{Rule: 98, Edges: []Edge{{Kind: Accept, Target: 1775, Set: 161}}},                  // 1774 lookup
	{Rule: 98, Edges: []Edge{{Kind: Call, Target: 1776, Callee: 165}}},                 // 1775 lookup
	{Rule: 98, Edges: []Edge{{Kind: Step, Target: 197}}},                               // 1776 lookup
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1778, Set: 163}}},                  // 1777 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1779, Callee: 358}}},                 // 1778 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1780, Set: 164}}},                  // 1779 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1781, Set: 40}}},                   // 1780 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1786, Callee: 100}}},                 // 1781 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1783, Set: 41}}},                   // 1782 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1785, Callee: 100}}},                 // 1783 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1782}}},                              // 1784 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1788}}},                              // 1785 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1784}, {Kind: Step, Target: 1787}}},  // 1786 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1789}}},                              // 1787 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1786}}},                              // 1788 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1790, Set: 42}}},                   // 1789 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1791, Set: 165}}},                  // 1790 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1793, Callee: 32}}},                  // 1791 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1794, Set: 43}}},                   // 1792 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1792}, {Kind: Step, Target: 1794}}},  // 1793 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1796}}},                              // 1794 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1797, Set: 166}}},                  // 1795 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1795}, {Kind: Step, Target: 1797}}},  // 1796 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1798}}},                              // 1797 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1799, Set: 88}}},                   // 1798 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1800, Callee: 134}}},                 // 1799 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1828}}},                              // 1800 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1802, Set: 163}}},                  // 1801 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1803, Callee: 358}}},                 // 1802 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1804, Set: 6}}},                    // 1803 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1805, Set: 167}}},                  // 1804 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1806, Set: 164}}},                  // 1805 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1807, Set: 40}}},                   // 1806 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1812, Callee: 100}}},                 // 1807 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1809, Set: 41}}},                   // 1808 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1811, Callee: 100}}},                 // 1809 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1808}}},                              // 1810 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1814}}},                              // 1811 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1810}, {Kind: Step, Target: 1813}}},  // 1812 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1815}}},                              // 1813 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1812}}},                              // 1814 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1816, Set: 42}}},                   // 1815 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1817, Set: 165}}},                  // 1816 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1819, Callee: 32}}},                  // 1817 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1820, Set: 43}}},                   // 1818 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1818}, {Kind: Step, Target: 1820}}},  // 1819 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1822}}},                              // 1820 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1823, Set: 166}}},                  // 1821 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1821}, {Kind: Step, Target: 1823}}},  // 1822 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1824}}},                              // 1823 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1825, Set: 168}}},                  // 1824 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1826, Set: 20}}},                   // 1825 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1828}}},                              // 1826 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1777}, {Kind: Step, Target: 1801}}},  // 1827 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 199}}},                               // 1828 createUdf
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1830, Callee: 358}}},                // 1829 udfArgument
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1832, Callee: 32}}},                 // 1830 udfArgument
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1833, Set: 43}}},                  // 1831 udfArgument
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1831}, {Kind: Step, Target: 1833}}}, // 1832 udfArgument
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 201}}},                              // 1833 udfArgument
	{Rule: 101, Edges: []Edge{{Kind: Accept, Target: 1835, Set: 169}}},                 // 1834 createSubscription
	{Rule: 101, Edges: []Edge{{Kind: Call, Target: 1836, Callee: 358}}},                // 1835 createSubscription
	{Rule: 101, Edges: []Edge{{Kind: Accept, Target: 1837, Set: 28}}},                  // 1836 createSubscription
	{Rule: 101, Edges: []Edge{{Kind: Call, Target: 1839, Callee: 373}}},                // 1837 createSubscription
	{Rule: 101, Edges: []Edge{{Kind: Accept, Target: 1840, Set: 170}}},                 // 1838 createSubscription
	{Rule: 101, Edges: []Edge{{Kind: Step, Target: 1838}, {Kind: Step, Target: 1840}}}, // 1839 createSubscription
	{Rule: 101, Edges: []Edge{{Kind: Step, Target: 1842}}},                             // 1840 createSubscription
	{Rule: 101, Edges: []Edge{{Kind: Call, Target: 1843, Callee: 102}}},                // 1841 createSubscription
	{Rule: 101, Edges: []Edge{{Kind: Step, Target: 1841}, {Kind: Step, Target: 1843}}}, // 1842 createSubscription
	{Rule: 101, Edges: []Edge{{Kind: Step, Target: 1845}}},                             // 1843 createSubscription
	{Rule: 101, Edges: []Edge{{Kind: Call, Target: 1846, Callee: 178}}},                // 1844 createSubscription
	{Rule: 101, Edges: []Edge{{Kind: Step, Target: 1844}, {Kind: Step, Target: 1846}}}, // 1845 createSubscription
	{Rule: 101, Edges: []Edge{{Kind: Step, Target: 203}}},                              // 1846 createSubscription
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1848, Set: 171}}},                 // 1847 sampleRate
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1849, Set: 172}}},                 // 1848 sampleRate
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1850, Set: 22}}},                  // 1849 sampleRate
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1851, Set: 23}}},                  // 1850 sampleRate
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 205}}},                              // 1851 sampleRate
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1853, Set: 173}}},                 // 1852 deleteSubscription
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1854, Set: 169}}},                 // 1853 deleteSubscription
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1855, Callee: 392}}},                // 1854 deleteSubscription
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 207}}},                              // 1855 deleteSubscription
	{Rule: 104, Edges: []Edge{{Kind: Accept, Target: 1858, Set: 52}}},                  // 1856 dropStatement
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 1859, Callee: 155}}},                // 1857 dropStatement
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 1857}, {Kind: Step, Target: 1859}}}, // 1858 dropStatement
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 1866}}},                             // 1859 dropStatement
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 1867, Callee: 118}}},                // 1860 dropStatement
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 1867, Callee: 105}}},                // 1861 dropStatement
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 1867, Callee: 20}}},                 // 1862 dropStatement
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 1867, Callee: 26}}},                 // 1863 dropStatement
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 1867, Callee: 19}}},                 // 1864 dropStatement
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 1867, Callee: 66}}},                 // 1865 dropStatement
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 1860}, {Kind: Step, Target: 1861}, {Kind: Step, Target: 1862}, {Kind: Step, Target: 1863}, {Kind: Step, Target: 1864}, {Kind: Step, Target: 1865}}}, // 1866 dropStatement
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 209}}},                              // 1867 dropStatement
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1870, Set: 39}}},                  // 1868 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1871, Callee: 155}}},                // 1869 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1869}, {Kind: Step, Target: 1871}}}, // 1870 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1872}}},                             // 1871 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 2007, Callee: 362}}},                // 1872 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1874, Set: 57}}},                  // 1873 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1875, Set: 67}}},                  // 1874 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1877, Set: 39}}},                  // 1875 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1878, Callee: 155}}},                // 1876 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1876}, {Kind: Step, Target: 1878}}}, // 1877 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1879}}},                             // 1878 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 2007, Callee: 363}}},                // 1879 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1881, Set: 57}}},                  // 1880 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1882, Set: 68}}},                  // 1881 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1884, Set: 39}}},                  // 1882 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1885, Callee: 155}}},                // 1883 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1883}, {Kind: Step, Target: 1885}}}, // 1884 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1886}}},                             // 1885 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 2007, Callee: 364}}},                // 1886 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1888, Set: 57}}},                  // 1887 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1889, Set: 59}}},                  // 1888 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1891, Set: 39}}},                  // 1889 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1892, Callee: 155}}},                // 1890 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1890}, {Kind: Step, Target: 1892}}}, // 1891 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1893}}},                             // 1892 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 2007, Callee: 365}}},                // 1893 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1896, Set: 69}}},                  // 1894 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1897, Callee: 155}}},                // 1895 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1895}, {Kind: Step, Target: 1897}}}, // 1896 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1898}}},                             // 1897 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 2007, Callee: 366}}},                // 1898 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1901, Set: 106}}},                 // 1899 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1902, Callee: 155}}},                // 1900 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1900}, {Kind: Step, Target: 1902}}}, // 1901 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1903}}},                             // 1902 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 2007, Callee: 368}}},                // 1903 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1906, Set: 98}}},                  // 1904 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1907, Callee: 155}}},                // 1905 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1905}, {Kind: Step, Target: 1907}}}, // 1906 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1908}}},                             // 1907 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 2007, Callee: 369}}},                // 1908 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1911, Set: 108}}},                 // 1909 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1912, Callee: 155}}},                // 1910 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1910}, {Kind: Step, Target: 1912}}}, // 1911 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1913}}},                             // 1912 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 2007, Callee: 370}}},                // 1913 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1916, Set: 127}}},                 // 1914 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1917, Callee: 155}}},                // 1915 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1915}, {Kind: Step, Target: 1917}}}, // 1916 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1918}}},                             // 1917 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 2007, Callee: 372}}},                // 1918 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1921, Set: 132}}},                 // 1919 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1922, Callee: 155}}},                // 1920 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1920}, {Kind: Step, Target: 1922}}}, // 1921 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1923}}},                             // 1922 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 2007, Callee: 373}}},                // 1923 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1926, Callee: 301}}},                // 1924 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1924}, {Kind: Step, Target: 1926}}}, // 1925 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1927}}},                             // 1926 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1929, Set: 174}}},                 // 1927 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1930, Callee: 155}}},                // 1928 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1928}, {Kind: Step, Target: 1930}}}, // 1929 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1931}}},                             // 1930 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 2007, Callee: 374}}},                // 1931 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1934, Set: 175}}},                 // 1932 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1935, Callee: 155}}},                // 1933 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1933}, {Kind: Step, Target: 1935}}}, // 1934 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1936}}},                             // 1935 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 2007, Callee: 376}}},                // 1936 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1939, Set: 176}}},                 // 1937 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1940, Callee: 155}}},                // 1938 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1938}, {Kind: Step, Target: 1940}}}, // 1939 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1941}}},                             // 1940 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 2007, Callee: 377}}},                // 1941 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1943, Set: 177}}},                 // 1942 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1945, Set: 103}}},                 // 1943 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1946, Callee: 155}}},                // 1944 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1944}, {Kind: Step, Target: 1946}}}, // 1945 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1947}}},                             // 1946 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 2007, Callee: 379}}},                // 1947 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1950, Set: 178}}},                 // 1948 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1951, Callee: 155}}},                // 1949 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1949}, {Kind: Step, Target: 1951}}}, // 1950 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1952}}},                             // 1951 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 2007, Callee: 384}}},                // 1952 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1954, Set: 99}}},                  // 1953 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1956, Set: 100}}},                 // 1954 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1957, Callee: 155}}},                // 1955 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1955}, {Kind: Step, Target: 1957}}}, // 1956 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1958}}},                             // 1957 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 2007, Callee: 371}}},                // 1958 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1961, Set: 179}}},                 // 1959 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1962, Callee: 155}}},                // 1960 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1960}, {Kind: Step, Target: 1962}}}, // 1961 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1963}}},                             // 1962 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 2007, Callee: 375}}},                // 1963 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1966, Set: 180}}},                 // 1964 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1967, Callee: 155}}},                // 1965 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1965}, {Kind: Step, Target: 1967}}}, // 1966 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1968}}},                             // 1967 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 2007, Callee: 378}}},                // 1968 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1971, Set: 181}}},                 // 1969 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1972, Callee: 155}}},                // 1970 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1970}, {Kind: Step, Target: 1972}}}, // 1971 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1973}}},                             // 1972 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 2007, Callee: 380}}},                // 1973 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1976, Set: 101}}},                 // 1974 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1977, Callee: 155}}},                // 1975 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1975}, {Kind: Step, Target: 1977}}}, // 1976 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1978}}},                             // 1977 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 2007, Callee: 381}}},                // 1978 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1980, Set: 102}}},                 // 1979 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1982, Set: 103}}},                 // 1980 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1983, Callee: 155}}},                // 1981 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1981}, {Kind: Step, Target: 1983}}}, // 1982 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1984}}},                             // 1983 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 2007, Callee: 382}}},                // 1984 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1987, Set: 182}}},                 // 1985 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1988, Callee: 155}}},                // 1986 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1986}, {Kind: Step, Target: 1988}}}, // 1987 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1989}}},                             // 1988 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 2007, Callee: 383}}},                // 1989 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1992, Set: 9}}},                   // 1990 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1993, Callee: 155}}},                // 1991 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1991}, {Kind: Step, Target: 1993}}}, // 1992 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1994}}},                             // 1993 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 2007, Callee: 385}}},                // 1994 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1996, Set: 104}}},                 // 1995 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1998, Set: 105}}},                 // 1996 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1999, Callee: 155}}},                // 1997 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1997}, {Kind: Step, Target: 1999}}}, // 1998 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 2000}}},                             // 1999 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 2007, Callee: 386}}},                // 2000 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 2003, Set: 163}}},                 // 2001 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 2004, Callee: 155}}},                // 2002 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 2002}, {Kind: Step, Target: 2004}}}, // 2003 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 2005}}},                             // 2004 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 2007, Callee: 387}}},                // 2005 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1868}, {Kind: Step, Target: 1873}, {Kind: Step, Target: 1880}, {Kind: Step, Target: 1887}, {Kind: Step, Target: 1894}, {Kind: Step, Target: 1899}, {Kind: Step, Target: 1904}, {Kind: Step, Target: 1909}, {Kind: Step, Target: 1914}, {Kind: Step, Target: 1919}, {Kind: Step, Target: 1925}, {Kind: Step, Target: 1932}, {Kind: Step, Target: 1937}, {Kind: Step, Target: 1942}, {Kind: Step, Target: 1948}, {Kind: Step, Target: 1953}, {Kind: Step, Target: 1959}, {Kind: Step, Target: 1964}, {Kind: Step, Target: 1969}, {Kind: Step, Target: 1974}, {Kind: Step, Target: 1979}, {Kind: Step, Target: 1985}, {Kind: Step, Target: 1990}, {Kind: Step, Target: 1995}, {Kind: Step, Target: 2001}}}, // 2006 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 211}}},                              // 2007 droppedModel
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 2041, Set: 183}}},                 // 2008 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 2010, Set: 1}}},                   // 2009 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Call, Target: 2042, Callee: 108}}},                // 2010 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Call, Target: 2042, Callee: 107}}},                // 2011 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 2042, Set: 184}}},                 // 2012 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 2015, Set: 185}}},                 // 2013 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Call, Target: 2016, Callee: 114}}},                // 2014 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Step, Target: 2014}, {Kind: Step, Target: 2016}}}, // 2015 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Step, Target: 2042}}},                             // 2016 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 2019, Set: 186}}},                 // 2017 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Call, Target: 2020, Callee: 114}}},                // 2018 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Step, Target: 2018}, {Kind: Step, Target: 2020}}}, // 2019 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Step, Target: 2042}}},                             // 2020 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 2023, Set: 187}}},                 // 2021 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Call, Target: 2024, Callee: 114}}},                // 2022 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Step, Target: 2022}, {Kind: Step, Target: 2024}}}, // 2023 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Step, Target: 2042}}},                             // 2024 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 2026, Set: 33}}},                  // 2025 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 2028, Set: 188}}},                 // 2026 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Call, Target: 2029, Callee: 114}}},                // 2027 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Step, Target: 2027}, {Kind: Step, Target: 2029}}}, // 2028 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Step, Target: 2042}}},                             // 2029 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 2042, Set: 189}}},                 // 2030 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 2042, Set: 190}}},                 // 2031 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 2042, Set: 191}}},                 // 2032 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 2042, Set: 192}}},                 // 2033 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 2042, Set: 193}}},                 // 2034 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Call, Target: 2042, Callee: 24}}},                 // 2035 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 2037, Set: 132}}},                 // 2036 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Call, Target: 2038, Callee: 373}}},                // 2037 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 2039, Set: 134}}},                 // 2038 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 2040, Set: 135}}},                 // 2039 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Step, Target: 2042}}},                             // 2040 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Step, Target: 2009}, {Kind: Step, Target: 2011}, {Kind: Step, Target: 2012}, {Kind: Step, Target: 2013}, {Kind: Step, Target: 2017}, {Kind: Step, Target: 2021}, {Kind: Step, Target: 2025}, {Kind: Step, Target: 2030}, {Kind: Step, Target: 2031}, {Kind: Step, Target: 2032}, {Kind: Step, Target: 2033}, {Kind: Step, Target: 2034}, {Kind: Step, Target: 2035}, {Kind: Step, Target: 2036}}}, // 2041 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Step, Target: 213}}},                              // 2042 showStatement
	{Rule: 107, Edges: []Edge{{Kind: Accept, Target: 2044, Set: 1}}},                   // 2043 showCreateDomain
	{Rule: 107, Edges: []Edge{{Kind: Accept, Target: 2046, Set: 4}}},                   // 2044 showCreateDomain
	{Rule: 107, Edges: []Edge{{Kind: Call, Target: 2047, Callee: 389}}},                // 2045 showCreateDomain
	{Rule: 107, Edges: []Edge{{Kind: Step, Target: 2045}, {Kind: Step, Target: 2047}}}, // 2046 showCreateDomain
	{Rule: 107, Edges: []Edge{{Kind: Step, Target: 215}}},                              // 2047 showCreateDomain
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2049, Set: 39}}},                  // 2048 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2112, Callee: 362}}},                // 2049 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2051, Set: 57}}},                  // 2050 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2052, Set: 67}}},                  // 2051 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2053, Set: 39}}},                  // 2052 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2112, Callee: 363}}},                // 2053 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2055, Set: 57}}},                  // 2054 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2056, Set: 68}}},                  // 2055 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2057, Set: 39}}},                  // 2056 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2112, Callee: 364}}},                // 2057 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2059, Set: 57}}},                  // 2058 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2060, Set: 59}}},                  // 2059 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2061, Set: 39}}},                  // 2060 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2112, Callee: 365}}},                // 2061 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2063, Set: 69}}},                  // 2062 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2112, Callee: 366}}},                // 2063 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2065, Set: 106}}},                 // 2064 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2112, Callee: 368}}},                // 2065 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2067, Set: 98}}},                  // 2066 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2112, Callee: 369}}},                // 2067 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2069, Set: 108}}},                 // 2068 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2112, Callee: 370}}},                // 2069 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2071, Set: 127}}},                 // 2070 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2112, Callee: 372}}},                // 2071 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2073, Set: 132}}},                 // 2072 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2112, Callee: 373}}},                // 2073 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2076, Callee: 301}}},                // 2074 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2074}, {Kind: Step, Target: 2076}}}, // 2075 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2077}}},                             // 2076 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2078, Set: 174}}},                 // 2077 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2112, Callee: 374}}},                // 2078 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2080, Set: 175}}},                 // 2079 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2112, Callee: 376}}},                // 2080 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2082, Set: 176}}},                 // 2081 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2112, Callee: 377}}},                // 2082 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2084, Set: 177}}},                 // 2083 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2085, Set: 103}}},                 // 2084 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2112, Callee: 379}}},                // 2085 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2087, Set: 178}}},                 // 2086 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2112, Callee: 384}}},                // 2087 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2089, Set: 99}}},                  // 2088 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2090, Set: 100}}},                 // 2089 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2112, Callee: 371}}},                // 2090 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2092, Set: 179}}},                 // 2091 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2112, Callee: 375}}},                // 2092 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2094, Set: 180}}},                 // 2093 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2112, Callee: 378}}},                // 2094 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2096, Set: 181}}},                 // 2095 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2112, Callee: 380}}},                // 2096 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2098, Set: 101}}},                 // 2097 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2112, Callee: 381}}},                // 2098 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2100, Set: 102}}},                 // 2099 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2101, Set: 103}}},                 // 2100 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2112, Callee: 382}}},                // 2101 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2103, Set: 182}}},                 // 2102 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2112, Callee: 383}}},                // 2103 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2105, Set: 9}}},                   // 2104 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2112, Callee: 385}}},                // 2105 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2107, Set: 104}}},                 // 2106 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2108, Set: 105}}},                 // 2107 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2112, Callee: 386}}},                // 2108 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2110, Set: 163}}},                 // 2109 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2112, Callee: 387}}},                // 2110 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2048}, {Kind: Step, Target: 2050}, {Kind: Step, Target: 2054}, {Kind: Step, Target: 2058}, {Kind: Step, Target: 2062}, {Kind: Step, Target: 2064}, {Kind: Step, Target: 2066}, {Kind: Step, Target: 2068}, {Kind: Step, Target: 2070}, {Kind: Step, Target: 2072}, {Kind: Step, Target: 2075}, {Kind: Step, Target: 2079}, {Kind: Step, Target: 2081}, {Kind: Step, Target: 2083}, {Kind: Step, Target: 2086}, {Kind: Step, Target: 2088}, {Kind: Step, Target: 2091}, {Kind: Step, Target: 2093}, {Kind: Step, Target: 2095}, {Kind: Step, Target: 2097}, {Kind: Step, Target: 2099}, {Kind: Step, Target: 2102}, {Kind: Step, Target: 2104}, {Kind: Step, Target: 2106}, {Kind: Step, Target: 2109}}}, // 2111 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 217}}},                              // 2112 modelRef
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2142, Set: 194}}},                 // 2113 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2143, Set: 4}}},                   // 2114 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2116, Set: 132}}},                 // 2115 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2118, Callee: 373}}},                // 2116 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2119, Callee: 111}}},                // 2117 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2117}, {Kind: Step, Target: 2119}}}, // 2118 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2143}}},                             // 2119 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2143, Callee: 110}}},                // 2120 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2122, Set: 102}}},                 // 2121 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2123, Set: 103}}},                 // 2122 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2125, Callee: 382}}},                // 2123 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2126, Callee: 114}}},                // 2124 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2124}, {Kind: Step, Target: 2126}}}, // 2125 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2143}}},                             // 2126 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2128, Set: 94}}},                  // 2127 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2131, Callee: 367}}},                // 2128 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2130, Set: 96}}},                  // 2129 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2132, Callee: 158}}},                // 2130 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2129}, {Kind: Step, Target: 2132}}}, // 2131 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2143}}},                             // 2132 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2143, Callee: 113}}},                // 2133 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2135, Set: 195}}},                 // 2134 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2143, Callee: 121}}},                // 2135 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2143, Callee: 119}}},                // 2136 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2138, Set: 196}}},                 // 2137 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2140, Set: 20}}},                  // 2138 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2141, Callee: 114}}},                // 2139 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2139}, {Kind: Step, Target: 2141}}}, // 2140 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2143}}},                             // 2141 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2114}, {Kind: Step, Target: 2115}, {Kind: Step, Target: 2120}, {Kind: Step, Target: 2121}, {Kind: Step, Target: 2127}, {Kind: Step, Target: 2133}, {Kind: Step, Target: 2134}, {Kind: Step, Target: 2136}, {Kind: Step, Target: 2137}}}, // 2142 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 219}}},                              // 2143 describeStatement
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2146, Callee: 301}}},                // 2144 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 2144}, {Kind: Step, Target: 2146}}}, // 2145 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 2147}}},                             // 2146 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2148, Set: 174}}},                 // 2147 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2174, Callee: 374}}},                // 2148 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2150, Set: 179}}},                 // 2149 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2174, Callee: 375}}},                // 2150 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2152, Set: 108}}},                 // 2151 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2174, Callee: 370}}},                // 2152 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2154, Set: 175}}},                 // 2153 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2174, Callee: 376}}},                // 2154 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2156, Set: 176}}},                 // 2155 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2174, Callee: 377}}},                // 2156 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2158, Set: 180}}},                 // 2157 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2174, Callee: 378}}},                // 2158 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2160, Set: 181}}},                 // 2159 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2174, Callee: 380}}},                // 2160 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2162, Set: 178}}},                 // 2161 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2174, Callee: 384}}},                // 2162 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2164, Set: 177}}},                 // 2163 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2165, Set: 103}}},                 // 2164 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2174, Callee: 379}}},                // 2165 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2167, Set: 104}}},                 // 2166 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2168, Set: 105}}},                 // 2167 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2174, Callee: 386}}},                // 2168 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2170, Set: 9}}},                   // 2169 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2174, Callee: 385}}},                // 2170 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2172, Set: 163}}},                 // 2171 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2174, Callee: 387}}},                // 2172 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 2145}, {Kind: Step, Target: 2149}, {Kind: Step, Target: 2151}, {Kind: Step, Target: 2153}, {Kind: Step, Target: 2155}, {Kind: Step, Target: 2157}, {Kind: Step, Target: 2159}, {Kind: Step, Target: 2161}, {Kind: Step, Target: 2163}, {Kind: Step, Target: 2166}, {Kind: Step, Target: 2169}, {Kind: Step, Target: 2171}}}, // 2173 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 221}}},                              // 2174 describedModel
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2176, Set: 197}}},                 // 2175 branchBindings
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2185, Set: 40}}},                  // 2176 branchBindings
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2182, Callee: 112}}},                // 2177 branchBindings
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2179, Set: 41}}},                  // 2178 branchBindings
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2181, Callee: 112}}},                // 2179 branchBindings
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 2178}}},                             // 2180 branchBindings
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 2184}}},                             // 2181 branchBindings
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 2180}, {Kind: Step, Target: 2183}}}, // 2182 branchBindings
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 2186}}},                             // 2183 branchBindings
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 2182}}},                             // 2184 branchBindings
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 2177}, {Kind: Step, Target: 2186}}}, // 2185 branchBindings
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 2187}}},                             // 2186 branchBindings
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2188, Set: 42}}},                  // 2187 branchBindings
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 223}}},                              // 2188 branchBindings
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2190, Callee: 361}}},                // 2189 branchBinding
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2191, Set: 198}}},                 // 2190 branchBinding
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2192, Callee: 165}}},                // 2191 branchBinding
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 225}}},                              // 2192 branchBinding
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2195, Set: 199}}},                 // 2193 describeTransaction
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2196, Set: 20}}},                  // 2194 describeTransaction
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 2194}, {Kind: Step, Target: 2196}}}, // 2195 describeTransaction
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 2199}}},                             // 2196 describeTransaction
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2198, Set: 200}}},                 // 2197 describeTransaction
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2200, Callee: 158}}},                // 2198 describeTransaction
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 2197}, {Kind: Step, Target: 2200}}}, // 2199 describeTransaction
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 2202}}},                             // 2200 describeTransaction
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2203, Callee: 114}}},                // 2201 describeTransaction
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 2201}, {Kind: Step, Target: 2203}}}, // 2202 describeTransaction
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 227}}},                              // 2203 describeTransaction
	{Rule: 114, Edges: []Edge{{Kind: Accept, Target: 2205, Set: 114}}},                 // 2204 formatSelector
	{Rule: 114, Edges: []Edge{{Kind: Accept, Target: 2206, Set: 201}}},                 // 2205 formatSelector
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 229}}},                              // 2206 formatSelector
	{Rule: 115, Edges: []Edge{{Kind: Accept, Target: 2208, Set: 202}}},                 // 2207 cordonNode
	{Rule: 115, Edges: []Edge{{Kind: Accept, Target: 2209, Set: 203}}},                 // 2208 cordonNode
	{Rule: 115, Edges: []Edge{{Kind: Call, Target: 2210, Callee: 393}}},                // 2209 cordonNode
	{Rule: 115, Edges: []Edge{{Kind: Step, Target: 231}}},                              // 2210 cordonNode
	{Rule: 116, Edges: []Edge{{Kind: Accept, Target: 2212, Set: 204}}},                 // 2211 uncordonNode
	{Rule: 116, Edges: []Edge{{Kind: Accept, Target: 2213, Set: 203}}},                 // 2212 uncordonNode
	{Rule: 116, Edges: []Edge{{Kind: Call, Target: 2214, Callee: 393}}},                // 2213 uncordonNode
	{Rule: 116, Edges: []Edge{{Kind: Step, Target: 233}}},                              // 2214 uncordonNode
	{Rule: 117, Edges: []Edge{{Kind: Accept, Target: 2216, Set: 205}}},                 // 2215 drainNode
	{Rule: 117, Edges: []Edge{{Kind: Accept, Target: 2217, Set: 203}}},                 // 2216 drainNode
	{Rule: 117, Edges: []Edge{{Kind: Call, Target: 2218, Callee: 393}}},                // 2217 drainNode
	{Rule: 117, Edges: []Edge{{Kind: Step, Target: 235}}},                              // 2218 drainNode
	{Rule: 118, Edges: []Edge{{Kind: Accept, Target: 2221, Set: 203}}},                 // 2219 dropNode
	{Rule: 118, Edges: []Edge{{Kind: Call, Target: 2222, Callee: 155}}},                // 2220 dropNode
	{Rule: 118, Edges: []Edge{{Kind: Step, Target: 2220}, {Kind: Step, Target: 2222}}}, // 2221 dropNode
	{Rule: 118, Edges: []Edge{{Kind: Step, Target: 2223}}},                             // 2222 dropNode
	{Rule: 118, Edges: []Edge{{Kind: Call, Target: 2224, Callee: 393}}},                // 2223 dropNode
	{Rule: 118, Edges: []Edge{{Kind: Step, Target: 237}}},                              // 2224 dropNode
	{Rule: 119, Edges: []Edge{{Kind: Accept, Target: 2228, Set: 206}}},                 // 2225 rebalance
	{Rule: 119, Edges: []Edge{{Kind: Accept, Target: 2227, Set: 4}}},                   // 2226 rebalance
	{Rule: 119, Edges: []Edge{{Kind: Call, Target: 2229, Callee: 389}}},                // 2227 rebalance
	{Rule: 119, Edges: []Edge{{Kind: Step, Target: 2226}, {Kind: Step, Target: 2229}}}, // 2228 rebalance
	{Rule: 119, Edges: []Edge{{Kind: Step, Target: 239}}},                              // 2229 rebalance
	{Rule: 120, Edges: []Edge{{Kind: Accept, Target: 2231, Set: 207}}},                 // 2230 relocate
	{Rule: 120, Edges: []Edge{{Kind: Call, Target: 2232, Callee: 121}}},                // 2231 relocate
	{Rule: 120, Edges: []Edge{{Kind: Step, Target: 241}}},                              // 2232 relocate
	{Rule: 121, Edges: []Edge{{Kind: Call, Target: 2240, Callee: 122}}},                // 2233 relocation
	{Rule: 121, Edges: []Edge{{Kind: Accept, Target: 2235, Set: 30}}},                  // 2234 relocation
	{Rule: 121, Edges: []Edge{{Kind: Call, Target: 2236, Callee: 122}}},                // 2235 relocation
	{Rule: 121, Edges: []Edge{{Kind: Accept, Target: 2237, Set: 28}}},                  // 2236 relocation
	{Rule: 121, Edges: []Edge{{Kind: Call, Target: 2238, Callee: 122}}},                // 2237 relocation
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 2240}}},                             // 2238 relocation
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 2233}, {Kind: Step, Target: 2234}}}, // 2239 relocation
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 2241}}},                             // 2240 relocation
	{Rule: 121, Edges: []Edge{{Kind: Accept, Target: 2242, Set: 208}}},                 // 2241 relocation
	{Rule: 121, Edges: []Edge{{Kind: Accept, Target: 2243, Set: 203}}},                 // 2242 relocation
	{Rule: 121, Edges: []Edge{{Kind: Call, Target: 2244, Callee: 393}}},                // 2243 relocation
	{Rule: 121, Edges: []Edge{{Kind: Call, Target: 2254, Callee: 123}}},                // 2244 relocation
	{Rule: 121, Edges: []Edge{{Kind: Accept, Target: 2247, Set: 41}}},                  // 2245 relocation
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 2245}, {Kind: Step, Target: 2247}}}, // 2246 relocation
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 2248}}},                             // 2247 relocation
	{Rule: 121, Edges: []Edge{{Kind: Accept, Target: 2249, Set: 38}}},                  // 2248 relocation
	{Rule: 121, Edges: []Edge{{Kind: Call, Target: 2250, Callee: 124}}},                // 2249 relocation
	{Rule: 121, Edges: []Edge{{Kind: Call, Target: 2251, Callee: 123}}},                // 2250 relocation
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 2253}}},                             // 2251 relocation
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 2246}}},                             // 2252 relocation
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 2256}}},                             // 2253 relocation
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 2252}, {Kind: Step, Target: 2255}}}, // 2254 relocation
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 243}}},                              // 2255 relocation
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 2254}}},                             // 2256 relocation
	{Rule: 122, Edges: []Edge{{Kind: Call, Target: 2262, Callee: 124}}},                // 2257 members
	{Rule: 122, Edges: []Edge{{Kind: Accept, Target: 2259, Set: 41}}},                  // 2258 members
	{Rule: 122, Edges: []Edge{{Kind: Call, Target: 2261, Callee: 124}}},                // 2259 members
	{Rule: 122, Edges: []Edge{{Kind: Step, Target: 2258}}},                             // 2260 members
	{Rule: 122, Edges: []Edge{{Kind: Step, Target: 2264}}},                             // 2261 members
	{Rule: 122, Edges: []Edge{{Kind: Step, Target: 2260}, {Kind: Step, Target: 2263}}}, // 2262 members
	{Rule: 122, Edges: []Edge{{Kind: Step, Target: 245}}},                              // 2263 members
	{Rule: 122, Edges: []Edge{{Kind: Step, Target: 2262}}},                             // 2264 members
	{Rule: 123, Edges: []Edge{{Kind: Accept, Target: 2266, Set: 209}}},                 // 2265 preferences
	{Rule: 123, Edges: []Edge{{Kind: Accept, Target: 2267, Set: 210}}},                 // 2266 preferences
	{Rule: 123, Edges: []Edge{{Kind: Step, Target: 247}}},                              // 2267 preferences
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2269, Set: 174}}},                 // 2268 member
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2298, Callee: 374}}},                // 2269 member
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2271, Set: 179}}},                 // 2270 member
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2298, Callee: 375}}},                // 2271 member
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2273, Set: 182}}},                 // 2272 member
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2298, Callee: 383}}},                // 2273 member
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2275, Set: 175}}},                 // 2274 member
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2298, Callee: 376}}},                // 2275 member
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2277, Set: 176}}},                 // 2276 member
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2298, Callee: 377}}},                // 2277 member
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2279, Set: 181}}},                 // 2278 member
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2298, Callee: 380}}},                // 2279 member
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2281, Set: 180}}},                 // 2280 member
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2298, Callee: 378}}},                // 2281 member
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2283, Set: 177}}},                 // 2282 member
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2284, Set: 103}}},                 // 2283 member
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2298, Callee: 379}}},                // 2284 member
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2286, Set: 101}}},                 // 2285 member
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2298, Callee: 381}}},                // 2286 member
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2288, Set: 102}}},                 // 2287 member
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2289, Set: 103}}},                 // 2288 member
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2298, Callee: 382}}},                // 2289 member
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2291, Set: 178}}},                 // 2290 member
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2298, Callee: 384}}},                // 2291 member
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2293, Set: 104}}},                 // 2292 member
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2294, Set: 105}}},                 // 2293 member
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2298, Callee: 386}}},                // 2294 member
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2296, Set: 132}}},                 // 2295 member
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2298, Callee: 373}}},                // 2296 member
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2268}, {Kind: Step, Target: 2270}, {Kind: Step, Target: 2272}, {Kind: Step, Target: 2274}, {Kind: Step, Target: 2276}, {Kind: Step, Target: 2278}, {Kind: Step, Target: 2280}, {Kind: Step, Target: 2282}, {Kind: Step, Target: 2285}, {Kind: Step, Target: 2287}, {Kind: Step, Target: 2290}, {Kind: Step, Target: 2292}, {Kind: Step, Target: 2295}}}, // 2297 member
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 249}}},                                                                                      // 2298 member
	{Rule: 125, Edges: []Edge{{Kind: Accept, Target: 2300, Set: 211}}},                                                                         // 2299 useDomain
	{Rule: 125, Edges: []Edge{{Kind: Call, Target: 2301, Callee: 389}}},                                                                        // 2300 useDomain
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 251}}},                                                                                      // 2301 useDomain
	{Rule: 126, Edges: []Edge{{Kind: Accept, Target: 2303, Set: 212}}},                                                                         // 2302 listDomains
	{Rule: 126, Edges: []Edge{{Kind: Accept, Target: 2304, Set: 213}}},                                                                         // 2303 listDomains
	{Rule: 126, Edges: []Edge{{Kind: Step, Target: 253}}},                                                                                      // 2304 listDomains
	{Rule: 127, Edges: []Edge{{Kind: Accept, Target: 2306, Set: 214}}},                                                                         // 2305 begin
	{Rule: 127, Edges: []Edge{{Kind: Step, Target: 255}}},                                                                                      // 2306 begin
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2308, Set: 215}}},                                                                         // 2307 commit
	{Rule: 128, Edges: []Edge{{Kind: Step, Target: 257}}},                                                                                      // 2308 commit
	{Rule: 129, Edges: []Edge{{Kind: Accept, Target: 2310, Set: 216}}},                                                                         // 2309 revert
	{Rule: 129, Edges: []Edge{{Kind: Step, Target: 259}}},                                                                                      // 2310 revert
	{Rule: 130, Edges: []Edge{{Kind: Accept, Target: 2312, Set: 217}}},                                                                         // 2311 attachTransaction
	{Rule: 130, Edges: []Edge{{Kind: Accept, Target: 2313, Set: 199}}},                                                                         // 2312 attachTransaction
	{Rule: 130, Edges: []Edge{{Kind: Accept, Target: 2314, Set: 20}}},                                                                          // 2313 attachTransaction
	{Rule: 130, Edges: []Edge{{Kind: Step, Target: 261}}},                                                                                      // 2314 attachTransaction
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2321, Set: 196}}},                                                                         // 2315 backup
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2322, Set: 33}}},                                                                          // 2316 backup
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2319, Set: 4}}},                                                                           // 2317 backup
	{Rule: 131, Edges: []Edge{{Kind: Call, Target: 2320, Callee: 389}}},                                                                        // 2318 backup
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 2318}, {Kind: Step, Target: 2320}}},                                                         // 2319 backup
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 2322}}},                                                                                     // 2320 backup
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 2316}, {Kind: Step, Target: 2317}}},                                                         // 2321 backup
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 2323}}},                                                                                     // 2322 backup
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2324, Set: 28}}},                                                                          // 2323 backup
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2327, Set: 20}}},                                                                          // 2324 backup
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2326, Set: 77}}},                                                                          // 2325 backup
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2328, Set: 218}}},                                                                         // 2326 backup
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 2325}, {Kind: Step, Target: 2328}}},                                                         // 2327 backup
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 2335}}},                                                                                     // 2328 backup
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2330, Set: 77}}},                                                                          // 2329 backup
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2336, Set: 135}}},                                                                         // 2330 backup
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2332, Set: 77}}},                                                                          // 2331 backup
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2336, Set: 219}}},                                                                         // 2332 backup
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2334, Set: 118}}},                                                                         // 2333 backup
	{Rule: 131, Edges: []Edge{{Kind: Call, Target: 2336, Callee: 160}}},                                                                        // 2334 backup
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 2329}, {Kind: Step, Target: 2331}, {Kind: Step, Target: 2333}, {Kind: Step, Target: 2336}}}, // 2335 backup
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 263}}},                                                                                      // 2336 backup
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2338, Set: 220}}},                                                                         // 2337 restore
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2339, Set: 33}}},                                                                          // 2338 restore
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2340, Set: 30}}},                                                                          // 2339 restore
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2342, Set: 20}}},                                                                          // 2340 restore
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2343, Set: 221}}},                                                                         // 2341 restore
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 2341}, {Kind: Step, Target: 2343}}},                                                         // 2342 restore
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 2348}}},                                                                                     // 2343 restore
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2345, Set: 32}}},                                                                          // 2344 restore
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2346, Set: 222}}},                                                                         // 2345 restore
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2347, Set: 25}}},                                                                          // 2346 restore
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2349, Set: 223}}},                                                                         // 2347 restore
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 2344}, {Kind: Step, Target: 2349}}},                                                         // 2348 restore
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 2350}}},                                                                                     // 2349 restore
	{Rule: 132, Edges: []Edge{{Kind: Call, Target: 2366, Callee: 133}}},                                                                        // 2350 restore
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2352, Set: 220}}},                                                                         // 2351 restore
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2353, Set: 4}}},                                                                           // 2352 restore
	{Rule: 132, Edges: []Edge{{Kind: Call, Target: 2356, Callee: 358}}},                                                                        // 2353 restore
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2355, Set: 88}}},                                                                          // 2354 restore
	{Rule: 132, Edges: []Edge{{Kind: Call, Target: 2357, Callee: 358}}},                                                                        // 2355 restore
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 2354}, {Kind: Step, Target: 2357}}},                                                         // 2356 restore
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 2358}}},                                                                                     // 2357 restore
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2359, Set: 30}}},                                                                          // 2358 restore
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2361, Set: 20}}},                                                                          // 2359 restore
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2362, Set: 221}}},                                                                         // 2360 restore
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 2360}, {Kind: Step, Target: 2362}}},                                                         // 2361 restore
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 2363}}},                                                                                     // 2362 restore
	{Rule: 132, Edges: []Edge{{Kind: Call, Target: 2364, Callee: 133}}},                                                                        // 2363 restore
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 2366}}},                                                                                     // 2364 restore
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 2337}, {Kind: Step, Target: 2351}}},                                                         // 2365 restore
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 265}}},                                                                                      // 2366 restore
	{Rule: 133, Edges: []Edge{{Kind: Accept, Target: 2368, Set: 224}}},                                                                         // 2367 restoreOptions
	{Rule: 133, Edges: []Edge{{Kind: Accept, Target: 2370, Set: 225}}},                                                                         // 2368 restoreOptions
	{Rule: 133, Edges: []Edge{{Kind: Step, Target: 2367}, {Kind: Step, Target: 2370}}},                                                         // 2369 restoreOptions
	{Rule: 133, Edges: []Edge{{Kind: Step, Target: 2376}}},                                                                                     // 2370 restoreOptions
	{Rule: 133, Edges: []Edge{{Kind: Accept, Target: 2372, Set: 77}}},                                                                          // 2371 restoreOptions
	{Rule: 133, Edges: []Edge{{Kind: Accept, Target: 2377, Set: 135}}},                                                                         // 2372 restoreOptions
	{Rule: 133, Edges: []Edge{{Kind: Accept, Target: 2374, Set: 77}}},                                                                          // 2373 restoreOptions
	{Rule: 133, Edges: []Edge{{Kind: Accept, Target: 2375, Set: 226}}},                                                                         // 2374 restoreOptions
	{Rule: 133, Edges: []Edge{{Kind: Accept, Target: 2377, Set: 227}}},                                                                         // 2375 restoreOptions
	{Rule: 133, Edges: []Edge{{Kind: Step, Target: 2371}, {Kind: Step, Target: 2373}, {Kind: Step, Target: 2377}}},                             // 2376 restoreOptions
	{Rule: 133, Edges: []Edge{{Kind: Step, Target: 267}}},                                                                                      // 2377 restoreOptions
	{Rule: 134, Edges: []Edge{{Kind: Step, Target: 2379}}},                                                                                     // 2378 expr
	{Rule: 134, Edges: []Edge{{Kind: Call, Target: 2380, Callee: 135}}},                                                                        // 2379 expr
	{Rule: 134, Edges: []Edge{{Kind: Step, Target: 2391}}},                                                                                     // 2380 expr
	{Rule: 134, Edges: []Edge{{Kind: Loop, Target: 2382}}},                                                                                     // 2381 expr
	{Rule: 134, Edges: []Edge{{Kind: Accept, Target: 2383, Set: 228}}},                                                                         // 2382 expr
	{Rule: 134, Edges: []Edge{{Kind: Call, Target: 2390, Callee: 134, Tight: true}}},                                                           // 2383 expr
	{Rule: 134, Edges: []Edge{{Kind: Loop, Target: 2385}}},                                                                                     // 2384 expr
	{Rule: 134, Edges: []Edge{{Kind: Accept, Target: 2386, Set: 229}}},                                                                         // 2385 expr
	{Rule: 134, Edges: []Edge{{Kind: Call, Target: 2390, Callee: 134, Tight: true}}},                                                           // 2386 expr
	{Rule: 134, Edges: []Edge{{Kind: Loop, Target: 2388}}},                                                                                     // 2387 expr
	{Rule: 134, Edges: []Edge{{Kind: Call, Target: 2390, Callee: 136}}},                                                                        // 2388 expr
	{Rule: 134, Edges: []Edge{{Kind: Step, Target: 2381}, {Kind: Step, Target: 2384}, {Kind: Step, Target: 2387}}},                             // 2389 expr
	{Rule: 134, Edges: []Edge{{Kind: Step, Target: 2393}}},                                                                                     // 2390 expr
	{Rule: 134, Edges: []Edge{{Kind: Step, Target: 2389}, {Kind: Step, Target: 2392}}},                                                         // 2391 expr
	{Rule: 134, Edges: []Edge{{Kind: Step, Target: 269}}},                                                                                      // 2392 expr
	{Rule: 134, Edges: []Edge{{Kind: Step, Target: 2391}}},                                                                                     // 2393 expr
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2395}}},                                                                                     // 2394 term
	{Rule: 135, Edges: []Edge{{Kind: Call, Target: 2399, Callee: 137}}},                                                                        // 2395 term
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2397, Set: 230}}},                                                                         // 2396 term
	{Rule: 135, Edges: []Edge{{Kind: Call, Target: 2399, Callee: 135, Tight: true}}},                                                           // 2397 term
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2394}, {Kind: Step, Target: 2396}}},                                                         // 2398 term
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2411}}},                                                                                     // 2399 term
	{Rule: 135, Edges: []Edge{{Kind: Loop, Target: 2401}}},                                                                                     // 2400 term
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2402, Set: 231}}},                                                                         // 2401 term
	{Rule: 135, Edges: []Edge{{Kind: Call, Target: 2410, Callee: 135, Tight: true}}},                                                           // 2402 term
	{Rule: 135, Edges: []Edge{{Kind: Loop, Target: 2404}}},                                                                                     // 2403 term
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2405, Set: 232}}},                                                                         // 2404 term
	{Rule: 135, Edges: []Edge{{Kind: Call, Target: 2410, Callee: 135, Tight: true}}},                                                           // 2405 term
	{Rule: 135, Edges: []Edge{{Kind: Loop, Target: 2407}}},                                                                                     // 2406 term
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2408, Set: 88}}},                                                                          // 2407 term
	{Rule: 135, Edges: []Edge{{Kind: Call, Target: 2410, Callee: 153}}},                                                                        // 2408 term
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2400}, {Kind: Step, Target: 2403}, {Kind: Step, Target: 2406}}},                             // 2409 term
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2413}}},                                                                                     // 2410 term
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2409}, {Kind: Step, Target: 2412}}},                                                         // 2411 term
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 271}}},                                                                                      // 2412 term
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2411}}},                                                                                     // 2413 term
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2415, Set: 233}}},                                                                         // 2414 comparison
	{Rule: 136, Edges: []Edge{{Kind: Call, Target: 2467, Callee: 135}}},                                                                        // 2415 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2418, Set: 234}}},                                                                         // 2416 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2419, Set: 235}}},                                                                         // 2417 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2417}, {Kind: Step, Target: 2419}}},                                                         // 2418 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2420}}},                                                                                     // 2419 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2421, Set: 236}}},                                                                         // 2420 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2422, Set: 30}}},                                                                          // 2421 comparison
	{Rule: 136, Edges: []Edge{{Kind: Call, Target: 2467, Callee: 135}}},                                                                        // 2422 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2425, Set: 235}}},                                                                         // 2423 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2423}, {Kind: Step, Target: 2425}}},                                                         // 2424 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2426}}},                                                                                     // 2425 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2427, Set: 237}}},                                                                         // 2426 comparison
	{Rule: 136, Edges: []Edge{{Kind: Call, Target: 2467, Callee: 135}}},                                                                        // 2427 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2430, Set: 235}}},                                                                         // 2428 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2428}, {Kind: Step, Target: 2430}}},                                                         // 2429 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2431}}},                                                                                     // 2430 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2432, Set: 238}}},                                                                         // 2431 comparison
	{Rule: 136, Edges: []Edge{{Kind: Call, Target: 2433, Callee: 135}}},                                                                        // 2432 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2434, Set: 228}}},                                                                         // 2433 comparison
	{Rule: 136, Edges: []Edge{{Kind: Call, Target: 2435, Callee: 135}}},                                                                        // 2434 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2467}}},                                                                                     // 2435 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2438, Set: 234}}},                                                                         // 2436 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2439, Set: 235}}},                                                                         // 2437 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2437}, {Kind: Step, Target: 2439}}},                                                         // 2438 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2440}}},                                                                                     // 2439 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2443, Set: 239}}},                                                                         // 2440 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2442, Set: 88}}},                                                                          // 2441 comparison
	{Rule: 136, Edges: []Edge{{Kind: Call, Target: 2444, Callee: 153}}},                                                                        // 2442 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2441}, {Kind: Step, Target: 2444}}},                                                         // 2443 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2467}}},                                                                                     // 2444 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2447, Set: 235}}},                                                                         // 2445 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2445}, {Kind: Step, Target: 2447}}},                                                         // 2446 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2448}}},                                                                                     // 2447 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2449, Set: 37}}},                                                                          // 2448 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2450, Set: 40}}},                                                                          // 2449 comparison
	{Rule: 136, Edges: []Edge{{Kind: Call, Target: 2455, Callee: 134}}},                                                                        // 2450 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2452, Set: 41}}},                                                                          // 2451 comparison
	{Rule: 136, Edges: []Edge{{Kind: Call, Target: 2454, Callee: 134}}},                                                                        // 2452 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2451}}},                                                                                     // 2453 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2457}}},                                                                                     // 2454 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2453}, {Kind: Step, Target: 2456}}},                                                         // 2455 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2459}}},                                                                                     // 2456 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2455}}},                                                                                     // 2457 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2460, Set: 41}}},                                                                          // 2458 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2458}, {Kind: Step, Target: 2460}}},                                                         // 2459 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2461}}},                                                                                     // 2460 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2464, Set: 42}}},                                                                          // 2461 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2463, Set: 88}}},                                                                          // 2462 comparison
	{Rule: 136, Edges: []Edge{{Kind: Call, Target: 2465, Callee: 153}}},                                                                        // 2463 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2462}, {Kind: Step, Target: 2465}}},                                                         // 2464 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2467}}},                                                                                     // 2465 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2414}, {Kind: Step, Target: 2416}, {Kind: Step, Target: 2424}, {Kind: Step, Target: 2429}, {Kind: Step, Target: 2436}, {Kind: Step, Target: 2446}}}, // 2466 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 273}}},               // 2467 comparison
	{Rule: 137, Edges: []Edge{{Kind: Call, Target: 2480, Callee: 138}}}, // 2468 primary
	{Rule: 137, Edges: []Edge{{Kind: Call, Target: 2480, Callee: 139}}}, // 2469 primary
	{Rule: 137, Edges: []Edge{{Kind: Call, Target: 2480, Callee: 140}}}, // 2470 primary
	{Rule: 137, Edges: []Edge{{Kind: Call, Target: 2480, Callee: 144}}}, // 2471 primary
	{Rule: 137, Edges: []Edge{{Kind: Call, Target: 2480, Callee: 145}}}, // 2472 primary
	{Rule: 137, Edges: []Edge{{Kind: Call, Target: 2480, Callee: 146}}}, // 2473 primary
	{Rule: 137, Edges: []Edge{{Kind: Call, Target: 2480, Callee: 149}}}, // 2474 primary
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2476, Set: 40}}},   // 2475 primary
	{Rule: 137, Edges: []Edge{{Kind: Call, Target: 2477, Callee: 134}}}, // 2476 primary
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2478, Set: 42}}},   // 2477 primary
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2480}}},              // 2478 primary
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2468}, {Kind: Step, Target: 2469}, {Kind: Step, Target: 2470}, {Kind: Step, Target: 2471}, {Kind: Step, Target: 2472}, {Kind: Step, Target: 2473}, {Kind: Step, Target: 2474}, {Kind: Step, Target: 2475}}}, // 2479 primary
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 275}}},                                                          // 2480 primary
	{Rule: 138, Edges: []Edge{{Kind: Accept, Target: 2482, Set: 240}}},                                             // 2481 literal
	{Rule: 138, Edges: []Edge{{Kind: Step, Target: 277}}},                                                          // 2482 literal
	{Rule: 139, Edges: []Edge{{Kind: Accept, Target: 2484, Set: 163}}},                                             // 2483 udfCall
	{Rule: 139, Edges: []Edge{{Kind: Accept, Target: 2485, Set: 241}}},                                             // 2484 udfCall
	{Rule: 139, Edges: []Edge{{Kind: Call, Target: 2486, Callee: 356}}},                                            // 2485 udfCall
	{Rule: 139, Edges: []Edge{{Kind: Accept, Target: 2487, Set: 40}}},                                              // 2486 udfCall
	{Rule: 139, Edges: []Edge{{Kind: Call, Target: 2488, Callee: 143}}},                                            // 2487 udfCall
	{Rule: 139, Edges: []Edge{{Kind: Accept, Target: 2489, Set: 42}}},                                              // 2488 udfCall
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 279}}},                                                          // 2489 udfCall
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2491, Callee: 142}}},                                            // 2490 call
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2500, Set: 40}}},                                              // 2491 call
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2501, Set: 242}}},                                             // 2492 call
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2496, Callee: 143}}},                                            // 2493 call
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2495, Set: 88}}},                                              // 2494 call
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2497, Callee: 141}}},                                            // 2495 call
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2494}, {Kind: Step, Target: 2497}}},                             // 2496 call
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2501}}},                                                         // 2497 call
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2499, Set: 236}}},                                             // 2498 call
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2501, Callee: 134}}},                                            // 2499 call
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2492}, {Kind: Step, Target: 2493}, {Kind: Step, Target: 2498}}}, // 2500 call
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2502}}},                                                         // 2501 call
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2503, Set: 42}}},                                              // 2502 call
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 281}}},                                                          // 2503 call
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2522, Set: 67}}},                                              // 2504 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2506, Set: 45}}},                                              // 2505 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2507, Set: 46}}},                                              // 2506 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Call, Target: 2510, Callee: 32}}},                                             // 2507 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2509, Set: 41}}},                                              // 2508 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Call, Target: 2511, Callee: 34}}},                                             // 2509 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2508}}},                                                         // 2510 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2512}}},                                                         // 2511 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2510}, {Kind: Step, Target: 2513}}},                             // 2512 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2514}}},                                                         // 2513 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2515, Set: 47}}},                                              // 2514 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2522}}},                                                         // 2515 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2517, Set: 48}}},                                              // 2516 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2518, Set: 46}}},                                              // 2517 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Call, Target: 2519, Callee: 32}}},                                             // 2518 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2520, Set: 47}}},                                              // 2519 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2522}}},                                                         // 2520 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2504}, {Kind: Step, Target: 2505}, {Kind: Step, Target: 2516}}}, // 2521 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 283}}},                                                          // 2522 nestedType
	{Rule: 142, Edges: []Edge{{Kind: Call, Target: 2524, Callee: 356}}},                                            // 2523 functionName
	{Rule: 142, Edges: []Edge{{Kind: Step, Target: 285}}},                                                          // 2524 functionName
	{Rule: 143, Edges: []Edge{{Kind: Call, Target: 2530, Callee: 134}}},                                            // 2525 arguments
	{Rule: 143, Edges: []Edge{{Kind: Accept, Target: 2527, Set: 41}}},                                              // 2526 arguments
	{Rule: 143, Edges: []Edge{{Kind: Call, Target: 2529, Callee: 134}}},                                            // 2527 arguments
	{Rule: 143, Edges: []Edge{{Kind: Step, Target: 2526}}},                                                         // 2528 arguments
	{Rule: 143, Edges: []Edge{{Kind: Step, Target: 2532}}},                                                         // 2529 arguments
	{Rule: 143, Edges: []Edge{{Kind: Step, Target: 2528}, {Kind: Step, Target: 2531}}},                             // 2530 arguments
	{Rule: 143, Edges: []Edge{{Kind: Step, Target: 2534}}},                                                         // 2531 arguments
	{Rule: 143, Edges: []Edge{{Kind: Step, Target: 2530}}},                                                         // 2532 arguments
	{Rule: 143, Edges: []Edge{{Kind: Accept, Target: 2535, Set: 41}}},                                              // 2533 arguments
	{Rule: 143, Edges: []Edge{{Kind: Step, Target: 2533}, {Kind: Step, Target: 2535}}},                             // 2534 arguments
	{Rule: 143, Edges: []Edge{{Kind: Step, Target: 2537}}},                                                         // 2535 arguments
	{Rule: 143, Edges: []Edge{{Kind: Step, Target: 2525}, {Kind: Step, Target: 2537}}},                             // 2536 arguments
	{Rule: 143, Edges: []Edge{{Kind: Step, Target: 287}}},                                                          // 2537 arguments
	{Rule: 144, Edges: []Edge{{Kind: Accept, Target: 2539, Set: 243}}},                                             // 2538 array
	{Rule: 144, Edges: []Edge{{Kind: Call, Target: 2544, Callee: 134}}},                                            // 2539 array
	{Rule: 144, Edges: []Edge{{Kind: Accept, Target: 2541, Set: 41}}},                                              // 2540 array
	{Rule: 144, Edges: []Edge{{Kind: Call, Target: 2543, Callee: 134}}},                                            // 2541 array
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 2540}}},                                                         // 2542 array
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 2546}}},                                                         // 2543 array
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 2542}, {Kind: Step, Target: 2545}}},                             // 2544 array
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 2548}}},                                                         // 2545 array
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 2544}}},                                                         // 2546 array
	{Rule: 144, Edges: []Edge{{Kind: Accept, Target: 2549, Set: 41}}},                                              // 2547 array
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 2547}, {Kind: Step, Target: 2549}}},                             // 2548 array
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 2550}}},                                                         // 2549 array
	{Rule: 144, Edges: []Edge{{Kind: Accept, Target: 2551, Set: 244}}},                                             // 2550 array
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 289}}},                                                          // 2551 array
	{Rule: 145, Edges: []Edge{{Kind: Accept, Target: 2553, Set: 245}}},                                             // 2552 ifExpr
	{Rule: 145, Edges: []Edge{{Kind: Call, Target: 2554, Callee: 134}}},                                            // 2553 ifExpr
	{Rule: 145, Edges: []Edge{{Kind: Accept, Target: 2555, Set: 246}}},                                             // 2554 ifExpr
	{Rule: 145, Edges: []Edge{{Kind: Call, Target: 2556, Callee: 134}}},                                            // 2555 ifExpr
	{Rule: 145, Edges: []Edge{{Kind: Accept, Target: 2557, Set: 247}}},                                             // 2556 ifExpr
	{Rule: 145, Edges: []Edge{{Kind: Call, Target: 2558, Callee: 134}}},                                            // 2557 ifExpr
	{Rule: 145, Edges: []Edge{{Kind: Accept, Target: 2559, Set: 248}}},                                             // 2558 ifExpr
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 291}}},                                                          // 2559 ifExpr
	{Rule: 146, Edges: []Edge{{Kind: Accept, Target: 2562, Set: 249}}},                                             // 2560 caseExpr
	{Rule: 146, Edges: []Edge{{Kind: Call, Target: 2563, Callee: 147}}},                                            // 2561 caseExpr
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 2561}, {Kind: Step, Target: 2563}}},                             // 2562 caseExpr
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 2565}}},                                                         // 2563 caseExpr
	{Rule: 146, Edges: []Edge{{Kind: Call, Target: 2566, Callee: 148}}},                                            // 2564 caseExpr
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 2564}}},                                                         // 2565 caseExpr
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 2567}}},                                                         // 2566 caseExpr
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 2565}, {Kind: Step, Target: 2568}}},                             // 2567 caseExpr
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 2571}}},                                                         // 2568 caseExpr
	{Rule: 146, Edges: []Edge{{Kind: Accept, Target: 2570, Set: 247}}},                                             // 2569 caseExpr
	{Rule: 146, Edges: []Edge{{Kind: Call, Target: 2572, Callee: 134}}},                                            // 2570 caseExpr
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 2569}, {Kind: Step, Target: 2572}}},                             // 2571 caseExpr
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 2573}}},                                                         // 2572 caseExpr
	{Rule: 146, Edges: []Edge{{Kind: Accept, Target: 2574, Set: 248}}},                                             // 2573 caseExpr
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 293}}},                                                          // 2574 caseExpr
	{Rule: 147, Edges: []Edge{{Kind: Call, Target: 2576, Callee: 134}}},                                            // 2575 caseOperand
	{Rule: 147, Edges: []Edge{{Kind: Step, Target: 295}}},                                                          // 2576 caseOperand
	{Rule: 148, Edges: []Edge{{Kind: Accept, Target: 2578, Set: 250}}},                                             // 2577 whenArm
	{Rule: 148, Edges: []Edge{{Kind: Call, Target: 2579, Callee: 134}}},                                            // 2578 whenArm
	{Rule: 148, Edges: []Edge{{Kind: Accept, Target: 2580, Set: 246}}},                                             // 2579 whenArm
	{Rule: 148, Edges: []Edge{{Kind: Call, Target: 2581, Callee: 134}}},                                            // 2580 whenArm
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 297}}},                                                          // 2581 whenArm
	{Rule: 149, Edges: []Edge{{Kind: Call, Target: 2589, Callee: 151}}},                                            // 2582 fieldRef
	{Rule: 149, Edges: []Edge{{Kind: Call, Target: 2584, Callee: 152}}},                                            // 2583 fieldRef
	{Rule: 149, Edges: []Edge{{Kind: Accept, Target: 2585, Set: 251}}},                                             // 2584 fieldRef
	{Rule: 149, Edges: []Edge{{Kind: Call, Target: 2586, Callee: 151}}},                                            // 2585 fieldRef
	{Rule: 149, Edges: []Edge{{Kind: Step, Target: 2589}}},                                                         // 2586 fieldRef
	{Rule: 149, Edges: []Edge{{Kind: Call, Target: 2589, Callee: 150}}},                                            // 2587 fieldRef
	{Rule: 149, Edges: []Edge{{Kind: Step, Target: 2582}, {Kind: Step, Target: 2583}, {Kind: Step, Target: 2587}}}, // 2588 fieldRef
	{Rule: 149, Edges: []Edge{{Kind: Step, Target: 299}}},                                                          // 2589 fieldRef
	{Rule: 150, Edges: []Edge{{Kind: Accept, Target: 2591, Set: 252}}},                                             // 2590 stateRef
	{Rule: 150, Edges: []Edge{{Kind: Accept, Target: 2592, Set: 251}}},                                             // 2591 stateRef
	{Rule: 150, Edges: []Edge{{Kind: Call, Target: 2593, Callee: 356}}},                                            // 2592 stateRef
	{Rule: 150, Edges: []Edge{{Kind: Accept, Target: 2594, Set: 251}}},                                             // 2593 stateRef
	{Rule: 150, Edges: []Edge{{Kind: Call, Target: 2595, Callee: 151}}},                                            // 2594 stateRef
	{Rule: 150, Edges: []Edge{{Kind: Step, Target: 301}}},                                                          // 2595 stateRef
	{Rule: 151, Edges: []Edge{{Kind: Call, Target: 2597, Callee: 356}}},                                            // 2596 fieldName
	{Rule: 151, Edges: []Edge{{Kind: Step, Target: 303}}},                                                          // 2597 fieldName
	{Rule: 152, Edges: []Edge{{Kind: Accept, Target: 2599, Set: 253}}},                                             // 2598 scope
	{Rule: 152, Edges: []Edge{{Kind: Step, Target: 305}}},                                                          // 2599 scope
	{Rule: 153, Edges: []Edge{{Kind: Accept, Target: 2601, Set: 254}}},                                             // 2600 castType
	{Rule: 153, Edges: []Edge{{Kind: Step, Target: 307}}},                                                          // 2601 castType
	{Rule: 154, Edges: []Edge{{Kind: Accept, Target: 2603, Set: 245}}},                                             // 2602 ifNotExists
	{Rule: 154, Edges: []Edge{{Kind: Accept, Target: 2604, Set: 235}}},                                             // 2603 ifNotExists
	{Rule: 154, Edges: []Edge{{Kind: Accept, Target: 2605, Set: 255}}},                                             // 2604 ifNotExists
	{Rule: 154, Edges: []Edge{{Kind: Step, Target: 309}}},                                                          // 2605 ifNotExists
	{Rule: 155, Edges: []Edge{{Kind: Accept, Target: 2607, Set: 245}}},                                             // 2606 ifExists
	{Rule: 155, Edges: []Edge{{Kind: Accept, Target: 2608, Set: 255}}},                                             // 2607 ifExists
	{Rule: 155, Edges: []Edge{{Kind: Step, Target: 311}}},                                                          // 2608 ifExists
	{Rule: 156, Edges: []Edge{{Kind: Accept, Target: 2610, Set: 229}}},                                             // 2609 orReplace
	{Rule: 156, Edges: []Edge{{Kind: Accept, Target: 2611, Set: 256}}},                                             // 2610 orReplace
	{Rule: 156, Edges: []Edge{{Kind: Step, Target: 313}}},                                                          // 2611 orReplace
	{Rule: 157, Edges: []Edge{{Kind: Accept, Target: 2613, Set: 257}}},                                             // 2612 attachment
	{Rule: 157, Edges: []Edge{{Kind: Step, Target: 315}}},                                                          // 2613 attachment
	{Rule: 158, Edges: []Edge{{Kind: Accept, Target: 2615, Set: 23}}},                                              // 2614 count
	{Rule: 158, Edges: []Edge{{Kind: Step, Target: 317}}},                                                          // 2615 count
	{Rule: 159, Edges: []Edge{{Kind: Accept, Target: 2617, Set: 23}}},                                              // 2616 unsigned
	{Rule: 159, Edges: []Edge{{Kind: Step, Target: 319}}},                                                          // 2617 unsigned
	{Rule: 160, Edges: []Edge{{Kind: Accept, Target: 2619, Set: 23}}},                                              // 2618 duration
	{Rule: 160, Edges: []Edge{{Kind: Call, Target: 2620, Callee: 161}}},                                            // 2619 duration
	{Rule: 160, Edges: []Edge{{Kind: Step, Target: 321}}},                                                          // 2620 duration
	{Rule: 161, Edges: []Edge{{Kind: Accept, Target: 2622, Set: 258}}},                                             // 2621 durationUnit
	{Rule: 161, Edges: []Edge{{Kind: Step, Target: 323}}},                                                          // 2622 durationUnit
	{Rule: 162, Edges: []Edge{{Kind: Accept, Target: 2624, Set: 23}}},                                              // 2623 byteSize
	{Rule: 162, Edges: []Edge{{Kind: Call, Target: 2625, Callee: 163}}},                                            // 2624 byteSize
	{Rule: 162, Edges: []Edge{{Kind: Step, Target: 325}}},                                                          // 2625 byteSize
	{Rule: 163, Edges: []Edge{{Kind: Accept, Target: 2627, Set: 259}}},                                             // 2626 byteUnit
	{Rule: 163, Edges: []Edge{{Kind: Step, Target: 327}}},                                                          // 2627 byteUnit
	{Rule: 164, Edges: []Edge{{Kind: Call, Target: 2631, Callee: 353}}},                                            // 2628 externalName
	{Rule: 164, Edges: []Edge{{Kind: Accept, Target: 2631, Set: 20}}},                                              // 2629 externalName
	{Rule: 164, Edges: []Edge{{Kind: Step, Target: 2628}, {Kind: Step, Target: 2629}}},                             // 2630 externalName
	{Rule: 164, Edges: []Edge{{Kind: Step, Target: 329}}},                                                          // 2631 externalName
	{Rule: 165, Edges: []Edge{{Kind: Accept, Target: 2633, Set: 260}}},                                             // 2632 literalValue
	{Rule: 165, Edges: []Edge{{Kind: Step, Target: 331}}},                                                          // 2633 literalValue
	{Rule: 166, Edges: []Edge{{Kind: Accept, Target: 2635, Set: 94}}},                                              // 2634 resourceBinding
	{Rule: 166, Edges: []Edge{{Kind: Call, Target: 2637, Callee: 367}}},                                            // 2635 resourceBinding
	{Rule: 166, Edges: []Edge{{Kind: Call, Target: 2638, Callee: 167}}},                                            // 2636 resourceBinding
	{Rule: 166, Edges: []Edge{{Kind: Step, Target: 2636}, {Kind: Step, Target: 2638}}},                             // 2637 resourceBinding
	{Rule: 166, Edges: []Edge{{Kind: Step, Target: 333}}},                                                          // 2638 resourceBinding
	{Rule: 167, Edges: []Edge{{Kind: Accept, Target: 2642, Set: 96}}},                                              // 2639 versionSelector
	{Rule: 167, Edges: []Edge{{Kind: Call, Target: 2643, Callee: 159}}},                                            // 2640 versionSelector
	{Rule: 167, Edges: []Edge{{Kind: Accept, Target: 2643, Set: 261}}},                                             // 2641 versionSelector
	{Rule: 167, Edges: []Edge{{Kind: Step, Target: 2640}, {Kind: Step, Target: 2641}}},                             // 2642 versionSelector
	{Rule: 167, Edges: []Edge{{Kind: Step, Target: 335}}},                                                          // 2643 versionSelector
	{Rule: 168, Edges: []Edge{{Kind: Call, Target: 2649, Callee: 169}}},                                            // 2644 hostName
	{Rule: 168, Edges: []Edge{{Kind: Accept, Target: 2646, Set: 251}}},                                             // 2645 hostName
	{Rule: 168, Edges: []Edge{{Kind: Call, Target: 2648, Callee: 169}}},                                            // 2646 hostName
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 2645}}},                                                         // 2647 hostName
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 2651}}},                                                         // 2648 hostName
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 2647}, {Kind: Step, Target: 2650}}},                             // 2649 hostName
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 2655}}},                                                         // 2650 hostName
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 2649}}},                                                         // 2651 hostName
	{Rule: 168, Edges: []Edge{{Kind: Accept, Target: 2655, Set: 20}}},                                              // 2652 hostName
	{Rule: 168, Edges: []Edge{{Kind: Accept, Target: 2655, Set: 242}}},                                             // 2653 hostName
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 2644}, {Kind: Step, Target: 2652}, {Kind: Step, Target: 2653}}}, // 2654 hostName
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 337}}},                                                          // 2655 hostName
	{Rule: 169, Edges: []Edge{{Kind: Call, Target: 2661, Callee: 170}}},                                            // 2656 hostLabel
	{Rule: 169, Edges: []Edge{{Kind: Accept, Target: 2658, Set: 262}}},                                             // 2657 hostLabel
	{Rule: 169, Edges: []Edge{{Kind: Call, Target: 2660, Callee: 170}}},                                            // 2658 hostLabel
	{Rule: 169, Edges: []Edge{{Kind: Step, Target: 2657}}},                                                         // 2659 hostLabel
	{Rule: 169, Edges: []Edge{{Kind: Step, Target: 2663}}},                                                         // 2660 hostLabel
	{Rule: 169, Edges: []Edge{{Kind: Step, Target: 2659}, {Kind: Step, Target: 2662}}},                             // 2661 hostLabel
	{Rule: 169, Edges: []Edge{{Kind: Step, Target: 339}}},                                                          // 2662 hostLabel
	{Rule: 169, Edges: []Edge{{Kind: Step, Target: 2661}}},                                                         // 2663 hostLabel
	{Rule: 170, Edges: []Edge{{Kind: Call, Target: 2674, Callee: 353}}},                                            // 2664 hostAtom
	{Rule: 170, Edges: []Edge{{Kind: Accept, Target: 2667, Set: 23}}},                                              // 2665 hostAtom
	{Rule: 170, Edges: []Edge{{Kind: Step, Target: 2665}}},                                                         // 2666 hostAtom
	{Rule: 170, Edges: []Edge{{Kind: Step, Target: 2668}}},                                                         // 2667 hostAtom
	{Rule: 170, Edges: []Edge{{Kind: Step, Target: 2666}, {Kind: Step, Target: 2669}}},                             // 2668 hostAtom
	{Rule: 170, Edges: []Edge{{Kind: Step, Target: 2671}}},                                                         // 2669 hostAtom
	{Rule: 170, Edges: []Edge{{Kind: Call, Target: 2672, Callee: 353}}},                                            // 2670 hostAtom
	{Rule: 170, Edges: []Edge{{Kind: Step, Target: 2670}, {Kind: Step, Target: 2672}}},                             // 2671 hostAtom
	{Rule: 170, Edges: []Edge{{Kind: Step, Target: 2674}}},                                                         // 2672 hostAtom
	{Rule: 170, Edges: []Edge{{Kind: Step, Target: 2664}, {Kind: Step, Target: 2666}}},                             // 2673 hostAtom
	{Rule: 170, Edges: []Edge{{Kind: Step, Target: 341}}},                                                          // 2674 hostAtom
	{Rule: 171, Edges: []Edge{{Kind: Accept, Target: 2676, Set: 263}}},                                             // 2675 configBlock
	{Rule: 171, Edges: []Edge{{Kind: Accept, Target: 2688, Set: 264}}},                                             // 2676 configBlock
	{Rule: 171, Edges: []Edge{{Kind: Call, Target: 2682, Callee: 172}}},                                            // 2677 configBlock
	{Rule: 171, Edges: []Edge{{Kind: Accept, Target: 2679, Set: 41}}},                                              // 2678 configBlock
	{Rule: 171, Edges: []Edge{{Kind: Call, Target: 2681, Callee: 172}}},                                            // 2679 configBlock
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 2678}}},                                                         // 2680 configBlock
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 2684}}},                                                         // 2681 configBlock
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 2680}, {Kind: Step, Target: 2683}}},                             // 2682 configBlock
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 2686}}},                                                         // 2683 configBlock
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 2682}}},                                                         // 2684 configBlock
	{Rule: 171, Edges: []Edge{{Kind: Accept, Target: 2687, Set: 41}}},                                              // 2685 configBlock
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 2685}, {Kind: Step, Target: 2687}}},                             // 2686 configBlock
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 2689}}},                                                         // 2687 configBlock
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 2677}, {Kind: Step, Target: 2689}}},                             // 2688 configBlock
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 2690}}},                                                         // 2689 configBlock
	{Rule: 171, Edges: []Edge{{Kind: Accept, Target: 2691, Set: 265}}},                                             // 2690 configBlock
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 343}}},                                                          // 2691 configBlock
	{Rule: 172, Edges: []Edge{{Kind: Accept, Target: 2693, Set: 20}}},                                              // 2692 configEntry
	{Rule: 172, Edges: []Edge{{Kind: Accept, Target: 2694, Set: 198}}},                                             // 2693 configEntry
	{Rule: 172, Edges: []Edge{{Kind: Call, Target: 2695, Callee: 173}}},                                            // 2694 configEntry
	{Rule: 172, Edges: []Edge{{Kind: Step, Target: 345}}},                                                          // 2695 configEntry
	{Rule: 173, Edges: []Edge{{Kind: Accept, Target: 2700, Set: 20}}},                                              // 2696 configValue
	{Rule: 173, Edges: []Edge{{Kind: Accept, Target: 2700, Set: 23}}},                                              // 2697 configValue
	{Rule: 173, Edges: []Edge{{Kind: Call, Target: 2700, Callee: 353}}},                                            // 2698 configValue
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 2696}, {Kind: Step, Target: 2697}, {Kind: Step, Target: 2698}}}, // 2699 configValue
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 347}}},                                                          // 2700 configValue
	{Rule: 174, Edges: []Edge{{Kind: Call, Target: 2706, Callee: 175}}},                                            // 2701 inputs
	{Rule: 174, Edges: []Edge{{Kind: Accept, Target: 2703, Set: 41}}},                                              // 2702 inputs
	{Rule: 174, Edges: []Edge{{Kind: Call, Target: 2705, Callee: 175}}},                                            // 2703 inputs
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2702}}},                                                         // 2704 inputs
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2708}}},                                                         // 2705 inputs
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2704}, {Kind: Step, Target: 2707}}},                             // 2706 inputs
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2710}}},                                                         // 2707 inputs
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2706}}},                                                         // 2708 inputs
	{Rule: 174, Edges: []Edge{{Kind: Call, Target: 2711, Callee: 176}}},                                            // 2709 inputs
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2709}, {Kind: Step, Target: 2711}}},                             // 2710 inputs
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 349}}},                                                          // 2711 inputs
	{Rule: 175, Edges: []Edge{{Kind: Call, Target: 2714, Callee: 373}}},                                            // 2712 input
	{Rule: 175, Edges: []Edge{{Kind: Call, Target: 2715, Callee: 178}}},                                            // 2713 input
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2713}, {Kind: Step, Target: 2715}}},                             // 2714 input
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 351}}},                                                          // 2715 input
	{Rule: 176, Edges: []Edge{{Kind: Accept, Target: 2717, Set: 266}}},                                             // 2716 collect
	{Rule: 176, Edges: []Edge{{Kind: Accept, Target: 2718, Set: 38}}},                                              // 2717 collect
	{Rule: 176, Edges: []Edge{{Kind: Call, Target: 2723, Callee: 160}}},                                            // 2718 collect
	{Rule: 176, Edges: []Edge{{Kind: Accept, Target: 2720, Set: 85}}},                                              // 2719 collect
	{Rule: 176, Edges: []Edge{{Kind: Accept, Target: 2721, Set: 171}}},                                             // 2720 collect
	{Rule: 176, Edges: []Edge{{Kind: Accept, Target: 2722, Set: 267}}},                                             // 2721 collect
	{Rule: 176, Edges: []Edge{{Kind: Call, Target: 2724, Callee: 162}}},                                            // 2722 collect
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 2719}, {Kind: Step, Target: 2724}}},                             // 2723 collect
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 353}}},                                                          // 2724 collect
	{Rule: 177, Edges: []Edge{{Kind: Accept, Target: 2726, Set: 268}}},                                             // 2725 filter
	{Rule: 177, Edges: []Edge{{Kind: Call, Target: 2727, Callee: 178}}},                                            // 2726 filter
	{Rule: 177, Edges: []Edge{{Kind: Step, Target: 355}}},                                                          // 2727 filter
	{Rule: 178, Edges: []Edge{{Kind: Accept, Target: 2729, Set: 197}}},                                             // 2728 whereClause
	{Rule: 178, Edges: []Edge{{Kind: Call, Target: 2730, Callee: 134}}},                                            // 2729 whereClause
	{Rule: 178, Edges: []Edge{{Kind: Step, Target: 357}}},                                                          // 2730 whereClause
	{Rule: 179, Edges: []Edge{{Kind: Accept, Target: 2732, Set: 269}}},                                             // 2731 branching
	{Rule: 179, Edges: []Edge{{Kind: Accept, Target: 2733, Set: 137}}},                                             // 2732 branching
	{Rule: 179, Edges: []Edge{{Kind: Call, Target: 2736, Callee: 372}}},                                            // 2733 branching
	{Rule: 179, Edges: []Edge{{Kind: Accept, Target: 2736, Set: 270}}},                                             // 2734 branching
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 2731}, {Kind: Step, Target: 2734}}},                             // 2735 branching
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 359}}},                                                          // 2736 branching
	{Rule: 180, Edges: []Edge{{Kind: Accept, Target: 2738, Set: 72}}},                                              // 2737 stateDependency
	{Rule: 180, Edges: []Edge{{Kind: Accept, Target: 2739, Set: 134}}},                                             // 2738 stateDependency
	{Rule: 180, Edges: []Edge{{Kind: Accept, Target: 2740, Set: 135}}},                                             // 2739 stateDependency
	{Rule: 180, Edges: []Edge{{Kind: Call, Target: 2741, Callee: 373}}},                                            // 2740 stateDependency
	{Rule: 180, Edges: []Edge{{Kind: Call, Target: 2742, Callee: 181}}},                                            // 2741 stateDependency
	{Rule: 180, Edges: []Edge{{Kind: Step, Target: 361}}},                                                          // 2742 stateDependency
	{Rule: 181, Edges: []Edge{{Kind: Accept, Target: 2744, Set: 271}}},                                             // 2743 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Accept, Target: 2761, Set: 272}}},                                             // 2744 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Accept, Target: 2746, Set: 273}}},                                             // 2745 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Accept, Target: 2747, Set: 264}}},                                             // 2746 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Call, Target: 2752, Callee: 182}}},                                            // 2747 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Accept, Target: 2749, Set: 41}}},                                              // 2748 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Call, Target: 2751, Callee: 182}}},                                            // 2749 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 2748}}},                                                         // 2750 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 2754}}},                                                         // 2751 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 2750}, {Kind: Step, Target: 2753}}},                             // 2752 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 2756}}},                                                         // 2753 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 2752}}},                                                         // 2754 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Accept, Target: 2757, Set: 41}}},                                              // 2755 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 2755}, {Kind: Step, Target: 2757}}},                             // 2756 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 2758}}},                                                         // 2757 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Accept, Target: 2759, Set: 265}}},                                             // 2758 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 2761}}},                                                         // 2759 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 2743}, {Kind: Step, Target: 2745}}},                             // 2760 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 363}}},                                                          // 2761 statePolicy
	{Rule: 182, Edges: []Edge{{Kind: Call, Target: 2765, Callee: 356}}},                                            // 2762 defaultSet
	{Rule: 182, Edges: []Edge{{Kind: Accept, Target: 2765, Set: 20}}},                                              // 2763 defaultSet
	{Rule: 182, Edges: []Edge{{Kind: Step, Target: 2762}, {Kind: Step, Target: 2763}}},                             // 2764 defaultSet
	{Rule: 182, Edges: []Edge{{Kind: Step, Target: 2766}}},                                                         // 2765 defaultSet
	{Rule: 182, Edges: []Edge{{Kind: Accept, Target: 2767, Set: 198}}},                                             // 2766 defaultSet
	{Rule: 182, Edges: []Edge{{Kind: Call, Target: 2768, Callee: 134}}},                                            // 2767 defaultSet
	{Rule: 182, Edges: []Edge{{Kind: Step, Target: 365}}},                                                          // 2768 defaultSet
	{Rule: 183, Edges: []Edge{{Kind: Call, Target: 2771, Callee: 184}}},                                            // 2769 construction
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 2769}, {Kind: Step, Target: 2771}}},                             // 2770 construction
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 2773}}},                                                         // 2771 construction
	{Rule: 183, Edges: []Edge{{Kind: Call, Target: 2774, Callee: 186}}},                                            // 2772 construction
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 2772}, {Kind: Step, Target: 2774}}},                             // 2773 construction
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 2776}}},                                                         // 2774 construction
	{Rule: 183, Edges: []Edge{{Kind: Call, Target: 2777, Callee: 178}}},                                            // 2775 construction
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 2775}, {Kind: Step, Target: 2777}}},                             // 2776 construction
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 2779}}},                                                         // 2777 construction
	{Rule: 183, Edges: []Edge{{Kind: Call, Target: 2780, Callee: 189}}},                                            // 2778 construction
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 2778}, {Kind: Step, Target: 2780}}},                             // 2779 construction
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 367}}},                                                          // 2780 construction
	{Rule: 184, Edges: []Edge{{Kind: Accept, Target: 2802, Set: 274}}},                                             // 2781 inherit
	{Rule: 184, Edges: []Edge{{Kind: Accept, Target: 2792, Set: 275}}},                                             // 2782 inherit
	{Rule: 184, Edges: []Edge{{Kind: Accept, Target: 2784, Set: 276}}},                                             // 2783 inherit
	{Rule: 184, Edges: []Edge{{Kind: Call, Target: 2789, Callee: 356}}},                                            // 2784 inherit
	{Rule: 184, Edges: []Edge{{Kind: Accept, Target: 2786, Set: 41}}},                                              // 2785 inherit
	{Rule: 184, Edges: []Edge{{Kind: Call, Target: 2788, Callee: 356}}},                                            // 2786 inherit
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2785}}},                                                         // 2787 inherit
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2791}}},                                                         // 2788 inherit
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2787}, {Kind: Step, Target: 2790}}},                             // 2789 inherit
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2793}}},                                                         // 2790 inherit
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2789}}},                                                         // 2791 inherit
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2783}, {Kind: Step, Target: 2793}}},                             // 2792 inherit
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2803}}},                                                         // 2793 inherit
	{Rule: 184, Edges: []Edge{{Kind: Call, Target: 2799, Callee: 185}}},                                            // 2794 inherit
	{Rule: 184, Edges: []Edge{{Kind: Accept, Target: 2796, Set: 41}}},                                              // 2795 inherit
	{Rule: 184, Edges: []Edge{{Kind: Call, Target: 2798, Callee: 185}}},                                            // 2796 inherit
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2795}}},                                                         // 2797 inherit
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2801}}},                                                         // 2798 inherit
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2797}, {Kind: Step, Target: 2800}}},                             // 2799 inherit
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2803}}},                                                         // 2800 inherit
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2799}}},                                                         // 2801 inherit
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2782}, {Kind: Step, Target: 2794}}},                             // 2802 inherit
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 369}}},                                                          // 2803 inherit
	{Rule: 185, Edges: []Edge{{Kind: Call, Target: 2807, Callee: 356}}},                                            // 2804 inheritItem
	{Rule: 185, Edges: []Edge{{Kind: Accept, Target: 2806, Set: 277}}},                                             // 2805 inheritItem
	{Rule: 185, Edges: []Edge{{Kind: Accept, Target: 2808, Set: 44}}},                                              // 2806 inheritItem
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2805}, {Kind: Step, Target: 2808}}},                             // 2807 inheritItem
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 371}}},                                                          // 2808 inheritItem
	{Rule: 186, Edges: []Edge{{Kind: Accept, Target: 2810, Set: 16}}},                                              // 2809 setClause
	{Rule: 186, Edges: []Edge{{Kind: Call, Target: 2815, Callee: 187}}},                                            // 2810 setClause
	{Rule: 186, Edges: []Edge{{Kind: Accept, Target: 2812, Set: 41}}},                                              // 2811 setClause
	{Rule: 186, Edges: []Edge{{Kind: Call, Target: 2814, Callee: 187}}},                                            // 2812 setClause
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2811}}},                                                         // 2813 setClause
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2817}}},                                                         // 2814 setClause
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2813}, {Kind: Step, Target: 2816}}},                             // 2815 setClause
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 373}}},                                                          // 2816 setClause
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2815}}},                                                         // 2817 setClause
	{Rule: 187, Edges: []Edge{{Kind: Call, Target: 2819, Callee: 188}}},                                            // 2818 assignment
	{Rule: 187, Edges: []Edge{{Kind: Accept, Target: 2820, Set: 198}}},                                             // 2819 assignment
	{Rule: 187, Edges: []Edge{{Kind: Call, Target: 2821, Callee: 134}}},                                            // 2820 assignment
	{Rule: 187, Edges: []Edge{{Kind: Step, Target: 375}}},                                                          // 2821 assignment
	{Rule: 188, Edges: []Edge{{Kind: Call, Target: 2827, Callee: 356}}},                                            // 2822 setTarget
	{Rule: 188, Edges: []Edge{{Kind: Accept, Target: 2824, Set: 278}}},                                             // 2823 setTarget
	{Rule: 188, Edges: []Edge{{Kind: Accept, Target: 2825, Set: 251}}},                                             // 2824 setTarget
	{Rule: 188, Edges: []Edge{{Kind: Call, Target: 2827, Callee: 356}}},                                            // 2825 setTarget
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2822}, {Kind: Step, Target: 2823}}},                             // 2826 setTarget
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 377}}},                                                          // 2827 setTarget
	{Rule: 189, Edges: []Edge{{Kind: Accept, Target: 2829, Set: 279}}},                                             // 2828 invokeClause
	{Rule: 189, Edges: []Edge{{Kind: Call, Target: 2834, Callee: 190}}},                                            // 2829 invokeClause
	{Rule: 189, Edges: []Edge{{Kind: Accept, Target: 2831, Set: 41}}},                                              // 2830 invokeClause
	{Rule: 189, Edges: []Edge{{Kind: Call, Target: 2833, Callee: 190}}},                                            // 2831 invokeClause
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2830}}},                                                         // 2832 invokeClause
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2836}}},                                                         // 2833 invokeClause
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2832}, {Kind: Step, Target: 2835}}},                             // 2834 invokeClause
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 379}}},                                                          // 2835 invokeClause
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2834}}},                                                         // 2836 invokeClause
	{Rule: 190, Edges: []Edge{{Kind: Call, Target: 2838, Callee: 142}}},                                            // 2837 invocation
	{Rule: 190, Edges: []Edge{{Kind: Accept, Target: 2839, Set: 40}}},                                              // 2838 invocation
	{Rule: 190, Edges: []Edge{{Kind: Call, Target: 2840, Callee: 143}}},                                            // 2839 invocation
	{Rule: 190, Edges: []Edge{{Kind: Accept, Target: 2841, Set: 42}}},                                              // 2840 invocation
	{Rule: 190, Edges: []Edge{{Kind: Step, Target: 381}}},                                                          // 2841 invocation
	{Rule: 191, Edges: []Edge{{Kind: Accept, Target: 2851, Set: 280}}},                                             // 2842 flush
	{Rule: 191, Edges: []Edge{{Kind: Accept, Target: 2844, Set: 281}}},                                             // 2843 flush
	{Rule: 191, Edges: []Edge{{Kind: Call, Target: 2845, Callee: 160}}},                                            // 2844 flush
	{Rule: 191, Edges: []Edge{{Kind: Accept, Target: 2846, Set: 85}}},                                              // 2845 flush
	{Rule: 191, Edges: []Edge{{Kind: Accept, Target: 2847, Set: 171}}},                                             // 2846 flush
	{Rule: 191, Edges: []Edge{{Kind: Accept, Target: 2848, Set: 267}}},                                             // 2847 flush
	{Rule: 191, Edges: []Edge{{Kind: Call, Target: 2849, Callee: 162}}},                                            // 2848 flush
	{Rule: 191, Edges: []Edge{{Kind: Step, Target: 2852}}},                                                         // 2849 flush
	{Rule: 191, Edges: []Edge{{Kind: Accept, Target: 2852, Set: 282}}},                                             // 2850 flush
	{Rule: 191, Edges: []Edge{{Kind: Step, Target: 2843}, {Kind: Step, Target: 2850}}},                             // 2851 flush
	{Rule: 191, Edges: []Edge{{Kind: Step, Target: 383}}},                                                          // 2852 flush
	{Rule: 192, Edges: []Edge{{Kind: Accept, Target: 2854, Set: 283}}},                                             // 2853 retry
	{Rule: 192, Edges: []Edge{{Kind: Accept, Target: 2855, Set: 160}}},                                             // 2854 retry
	{Rule: 192, Edges: []Edge{{Kind: Accept, Target: 2856, Set: 284}}},                                             // 2855 retry
	{Rule: 192, Edges: []Edge{{Kind: Call, Target: 2857, Callee: 160}}},                                            // 2856 retry
	{Rule: 192, Edges: []Edge{{Kind: Accept, Target: 2858, Set: 85}}},                                              // 2857 retry
	{Rule: 192, Edges: []Edge{{Kind: Call, Target: 2859, Callee: 160}}},                                            // 2858 retry
	{Rule: 192, Edges: []Edge{{Kind: Step, Target: 385}}},                                                          // 2859 retry
	{Rule: 193, Edges: []Edge{{Kind: Accept, Target: 2861, Set: 285}}},                                             // 2860 ackTimeout
	{Rule: 193, Edges: []Edge{{Kind: Accept, Target: 2862, Set: 118}}},                                             // 2861 ackTimeout
	{Rule: 193, Edges: []Edge{{Kind: Call, Target: 2863, Callee: 160}}},                                            // 2862 ackTimeout
	{Rule: 193, Edges: []Edge{{Kind: Step, Target: 387}}},                                                          // 2863 ackTimeout
	{Rule: 194, Edges: []Edge{{Kind: Accept, Target: 2867, Set: 286}}},                                             // 2864 ackWindow
	{Rule: 194, Edges: []Edge{{Kind: Call, Target: 2867, Callee: 195}}},                                            // 2865 ackWindow
	{Rule: 194, Edges: []Edge{{Kind: Step, Target: 2864}, {Kind: Step, Target: 2865}}},                             // 2866 ackWindow
	{Rule: 194, Edges: []Edge{{Kind: Step, Target: 389}}},                                                          // 2867 ackWindow
	{Rule: 195, Edges: []Edge{{Kind: Accept, Target: 2871, Set: 287}}},                                             // 2868 parallel
	{Rule: 195, Edges: []Edge{{Kind: Accept, Target: 2870, Set: 85}}},                                              // 2869 parallel
	{Rule: 195, Edges: []Edge{{Kind: Call, Target: 2872, Callee: 158}}},                                            // 2870 parallel
	{Rule: 195, Edges: []Edge{{Kind: Step, Target: 2869}, {Kind: Step, Target: 2872}}},                             // 2871 parallel
	{Rule: 195, Edges: []Edge{{Kind: Step, Target: 391}}},                                                          // 2872 parallel
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2874, Set: 32}}},                                              // 2873 messageError
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2875, Set: 73}}},                                              // 2874 messageError
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2890, Set: 288}}},                                             // 2875 messageError
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2891, Set: 289}}},                                             // 2876 messageError
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2891, Set: 290}}},                                             // 2877 messageError
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2879, Set: 123}}},                                             // 2878 messageError
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2880, Set: 28}}},                                              // 2879 messageError
	{Rule: 196, Edges: []Edge{{Kind: Call, Target: 2881, Callee: 373}}},                                            // 2880 messageError
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2882, Set: 16}}},                                              // 2881 messageError
	{Rule: 196, Edges: []Edge{{Kind: Call, Target: 2887, Callee: 197}}},                                            // 2882 messageError
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2884, Set: 41}}},                                              // 2883 messageError
	{Rule: 196, Edges: []Edge{{Kind: Call, Target: 2886, Callee: 197}}},                                            // 2884 messageError
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2883}}},                                                         // 2885 messageError
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2889}}},                                                         // 2886 messageError
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2885}, {Kind: Step, Target: 2888}}},                             // 2887 messageError
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2891}}},                                                         // 2888 messageError
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2887}}},                                                         // 2889 messageError
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2876}, {Kind: Step, Target: 2877}, {Kind: Step, Target: 2878}}}, // 2890 messageError
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 393}}},                                                          // 2891 messageError
	{Rule: 197, Edges: []Edge{{Kind: Call, Target: 2893, Callee: 356}}},                                            // 2892 errorSet
	{Rule: 197, Edges: []Edge{{Kind: Accept, Target: 2894, Set: 198}}},                                             // 2893 errorSet
	{Rule: 197, Edges: []Edge{{Kind: Call, Target: 2895, Callee: 134}}},                                            // 2894 errorSet
	{Rule: 197, Edges: []Edge{{Kind: Step, Target: 395}}},                                                          // 2895 errorSet
	{Rule: 198, Edges: []Edge{{Kind: Accept, Target: 2897, Set: 32}}},                                              // 2896 generalError
	{Rule: 198, Edges: []Edge{{Kind: Accept, Target: 2898, Set: 291}}},                                             // 2897 generalError
	{Rule: 198, Edges: []Edge{{Kind: Accept, Target: 2899, Set: 288}}},                                             // 2898 generalError
	{Rule: 198, Edges: []Edge{{Kind: Accept, Target: 2900, Set: 292}}},                                             // 2899 generalError
	{Rule: 198, Edges: []Edge{{Kind: Step, Target: 397}}},                                                          // 2900 generalError
	{Rule: 199, Edges: []Edge{{Kind: Accept, Target: 2902, Set: 28}}},                                              // 2901 route
	{Rule: 199, Edges: []Edge{{Kind: Call, Target: 2905, Callee: 373}}},                                            // 2902 route
	{Rule: 199, Edges: []Edge{{Kind: Call, Target: 2905, Callee: 200}}},                                            // 2903 route
	{Rule: 199, Edges: []Edge{{Kind: Step, Target: 2901}, {Kind: Step, Target: 2903}}},                             // 2904 route
	{Rule: 199, Edges: []Edge{{Kind: Step, Target: 2906}}},                                                         // 2905 route
	{Rule: 199, Edges: []Edge{{Kind: Call, Target: 2908, Callee: 183}}},                                            // 2906 route
	{Rule: 199, Edges: []Edge{{Kind: Call, Target: 2909, Callee: 191}}},                                            // 2907 route
	{Rule: 199, Edges: []Edge{{Kind: Step, Target: 2907}, {Kind: Step, Target: 2909}}},                             // 2908 route
	{Rule: 199, Edges: []Edge{{Kind: Step, Target: 2911}}},                                                         // 2909 route
	{Rule: 199, Edges: []Edge{{Kind: Call, Target: 2912, Callee: 196}}},                                            // 2910 route
	{Rule: 199, Edges: []Edge{{Kind: Step, Target: 2910}, {Kind: Step, Target: 2912}}},                             // 2911 route
	{Rule: 199, Edges: []Edge{{Kind: Step, Target: 399}}},                                                          // 2912 route
	{Rule: 200, Edges: []Edge{{Kind: Accept, Target: 2914, Set: 293}}},                                             // 2913 into
	{Rule: 200, Edges: []Edge{{Kind: Call, Target: 2916, Callee: 359}}},                                            // 2914 into
	{Rule: 200, Edges: []Edge{{Kind: Accept, Target: 2917, Set: 134}}},                                             // 2915 into
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 2915}, {Kind: Step, Target: 2917}}},                             // 2916 into
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 401}}},                                                          // 2917 into
	{Rule: 201, Edges: []Edge{{Kind: Accept, Target: 2919, Set: 28}}},                                              // 2918 entryRoute
	{Rule: 201, Edges: []Edge{{Kind: Call, Target: 2922, Callee: 373}}},                                            // 2919 entryRoute
	{Rule: 201, Edges: []Edge{{Kind: Call, Target: 2922, Callee: 200}}},                                            // 2920 entryRoute
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2918}, {Kind: Step, Target: 2920}}},                             // 2921 entryRoute
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2923}}},                                                         // 2922 entryRoute
	{Rule: 201, Edges: []Edge{{Kind: Call, Target: 2925, Callee: 183}}},                                            // 2923 entryRoute
	{Rule: 201, Edges: []Edge{{Kind: Call, Target: 2926, Callee: 202}}},                                            // 2924 entryRoute
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2924}, {Kind: Step, Target: 2926}}},                             // 2925 entryRoute
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2928}}},                                                         // 2926 entryRoute
	{Rule: 201, Edges: []Edge{{Kind: Call, Target: 2929, Callee: 191}}},                                            // 2927 entryRoute
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2927}, {Kind: Step, Target: 2929}}},                             // 2928 entryRoute
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2931}}},                                                         // 2929 entryRoute
	{Rule: 201, Edges: []Edge{{Kind: Call, Target: 2932, Callee: 196}}},                                            // 2930 entryRoute
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2930}, {Kind: Step, Target: 2932}}},                             // 2931 entryRoute
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 403}}},                                                          // 2932 entryRoute
	{Rule: 202, Edges: []Edge{{Kind: Accept, Target: 2934, Set: 269}}},                                             // 2933 entryBranch
	{Rule: 202, Edges: []Edge{{Kind: Accept, Target: 2935, Set: 137}}},                                             // 2934 entryBranch
	{Rule: 202, Edges: []Edge{{Kind: Call, Target: 2945, Callee: 372}}},                                            // 2935 entryBranch
	{Rule: 202, Edges: []Edge{{Kind: Accept, Target: 2937, Set: 16}}},                                              // 2936 entryBranch
	{Rule: 202, Edges: []Edge{{Kind: Call, Target: 2942, Callee: 203}}},                                            // 2937 entryBranch
	{Rule: 202, Edges: []Edge{{Kind: Accept, Target: 2939, Set: 41}}},                                              // 2938 entryBranch
	{Rule: 202, Edges: []Edge{{Kind: Call, Target: 2941, Callee: 203}}},                                            // 2939 entryBranch
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 2938}}},                                                         // 2940 entryBranch
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 2944}}},                                                         // 2941 entryBranch
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 2940}, {Kind: Step, Target: 2943}}},                             // 2942 entryBranch
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 2946}}},                                                         // 2943 entryBranch
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 2942}}},                                                         // 2944 entryBranch
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 2936}, {Kind: Step, Target: 2946}}},                             // 2945 entryBranch
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 2949}}},                                                         // 2946 entryBranch
	{Rule: 202, Edges: []Edge{{Kind: Accept, Target: 2949, Set: 270}}},                                             // 2947 entryBranch
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 2933}, {Kind: Step, Target: 2947}}},                             // 2948 entryBranch
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 405}}},                                                          // 2949 entryBranch
	{Rule: 203, Edges: []Edge{{Kind: Call, Target: 2955, Callee: 356}}},                                            // 2950 branchSet
	{Rule: 203, Edges: []Edge{{Kind: Accept, Target: 2952, Set: 127}}},                                             // 2951 branchSet
	{Rule: 203, Edges: []Edge{{Kind: Accept, Target: 2953, Set: 251}}},                                             // 2952 branchSet
	{Rule: 203, Edges: []Edge{{Kind: Call, Target: 2955, Callee: 356}}},                                            // 2953 branchSet
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2950}, {Kind: Step, Target: 2951}}},                             // 2954 branchSet
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2956}}},                                                         // 2955 branchSet
	{Rule: 203, Edges: []Edge{{Kind: Accept, Target: 2957, Set: 198}}},                                             // 2956 branchSet
	{Rule: 203, Edges: []Edge{{Kind: Call, Target: 2958, Callee: 134}}},                                            // 2957 branchSet
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 407}}},                                                          // 2958 branchSet
	{Rule: 204, Edges: []Edge{{Kind: Accept, Target: 2960, Set: 28}}},                                              // 2959 setRoute
	{Rule: 204, Edges: []Edge{{Kind: Call, Target: 2963, Callee: 373}}},                                            // 2960 setRoute
	{Rule: 204, Edges: []Edge{{Kind: Call, Target: 2963, Callee: 200}}},                                            // 2961 setRoute
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 2959}, {Kind: Step, Target: 2961}}},                             // 2962 setRoute
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 2964}}},                                                         // 2963 setRoute
	{Rule: 204, Edges: []Edge{{Kind: Call, Target: 2966, Callee: 186}}},                                            // 2964 setRoute
	{Rule: 204, Edges: []Edge{{Kind: Call, Target: 2967, Callee: 178}}},                                            // 2965 setRoute
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 2965}, {Kind: Step, Target: 2967}}},                             // 2966 setRoute
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 2969}}},                                                         // 2967 setRoute
	{Rule: 204, Edges: []Edge{{Kind: Call, Target: 2970, Callee: 191}}},                                            // 2968 setRoute
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 2968}, {Kind: Step, Target: 2970}}},                             // 2969 setRoute
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 2972}}},                                                         // 2970 setRoute
	{Rule: 204, Edges: []Edge{{Kind: Call, Target: 2973, Callee: 196}}},                                            // 2971 setRoute
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 2971}, {Kind: Step, Target: 2973}}},                             // 2972 setRoute
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 409}}},                                                          // 2973 setRoute
	{Rule: 205, Edges: []Edge{{Kind: Accept, Target: 2975, Set: 28}}},                                              // 2974 windowRoute
	{Rule: 205, Edges: []Edge{{Kind: Call, Target: 2978, Callee: 373}}},                                            // 2975 windowRoute
	{Rule: 205, Edges: []Edge{{Kind: Call, Target: 2978, Callee: 200}}},                                            // 2976 windowRoute
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2974}, {Kind: Step, Target: 2976}}},                             // 2977 windowRoute
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2979}}},                                                         // 2978 windowRoute
	{Rule: 205, Edges: []Edge{{Kind: Call, Target: 2981, Callee: 186}}},                                            // 2979 windowRoute
	{Rule: 205, Edges: []Edge{{Kind: Call, Target: 2982, Callee: 178}}},                                            // 2980 windowRoute
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2980}, {Kind: Step, Target: 2982}}},                             // 2981 windowRoute
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2984}}},                                                         // 2982 windowRoute
	{Rule: 205, Edges: []Edge{{Kind: Call, Target: 2985, Callee: 238}}},                                            // 2983 windowRoute
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2983}, {Kind: Step, Target: 2985}}},                             // 2984 windowRoute
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2987}}},                                                         // 2985 windowRoute
	{Rule: 205, Edges: []Edge{{Kind: Call, Target: 2988, Callee: 196}}},                                            // 2986 windowRoute
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2986}, {Kind: Step, Target: 2988}}},                             // 2987 windowRoute
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 411}}},                                                          // 2988 windowRoute
	{Rule: 206, Edges: []Edge{{Kind: Accept, Target: 2990, Set: 28}}},                                              // 2989 wasmRoute
	{Rule: 206, Edges: []Edge{{Kind: Call, Target: 2992, Callee: 373}}},                                            // 2990 wasmRoute
	{Rule: 206, Edges: []Edge{{Kind: Call, Target: 2993, Callee: 186}}},                                            // 2991 wasmRoute
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2991}, {Kind: Step, Target: 2993}}},                             // 2992 wasmRoute
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2995}}},                                                         // 2993 wasmRoute
	{Rule: 206, Edges: []Edge{{Kind: Call, Target: 2996, Callee: 178}}},                                            // 2994 wasmRoute
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2994}, {Kind: Step, Target: 2996}}},                             // 2995 wasmRoute
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2998}}},                                                         // 2996 wasmRoute
	{Rule: 206, Edges: []Edge{{Kind: Call, Target: 2999, Callee: 196}}},                                            // 2997 wasmRoute
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2997}, {Kind: Step, Target: 2999}}},                             // 2998 wasmRoute
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 413}}},                                                          // 2999 wasmRoute
	{Rule: 207, Edges: []Edge{{Kind: Accept, Target: 3001, Set: 28}}},                                              // 3000 addedRoute
	{Rule: 207, Edges: []Edge{{Kind: Call, Target: 3002, Callee: 373}}},                                            // 3001 addedRoute
	{Rule: 207, Edges: []Edge{{Kind: Call, Target: 3004, Callee: 183}}},                                            // 3002 addedRoute
	{Rule: 207, Edges: []Edge{{Kind: Call, Target: 3005, Callee: 191}}},                                            // 3003 addedRoute
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 3003}, {Kind: Step, Target: 3005}}},                             // 3004 addedRoute
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 3007}}},                                                         // 3005 addedRoute
	{Rule: 207, Edges: []Edge{{Kind: Call, Target: 3008, Callee: 196}}},                                            // 3006 addedRoute
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 3006}, {Kind: Step, Target: 3008}}},                             // 3007 addedRoute
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 415}}},                                                          // 3008 addedRoute
	{Rule: 208, Edges: []Edge{{Kind: Accept, Target: 3010, Set: 28}}},                                              // 3009 addedEntryRoute
	{Rule: 208, Edges: []Edge{{Kind: Call, Target: 3011, Callee: 373}}},                                            // 3010 addedEntryRoute
	{Rule: 208, Edges: []Edge{{Kind: Call, Target: 3013, Callee: 183}}},                                            // 3011 addedEntryRoute
	{Rule: 208, Edges: []Edge{{Kind: Call, Target: 3014, Callee: 202}}},                                            // 3012 addedEntryRoute
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 3012}, {Kind: Step, Target: 3014}}},                             // 3013 addedEntryRoute
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 3016}}},                                                         // 3014 addedEntryRoute
	{Rule: 208, Edges: []Edge{{Kind: Call, Target: 3017, Callee: 191}}},                                            // 3015 addedEntryRoute
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 3015}, {Kind: Step, Target: 3017}}},                             // 3016 addedEntryRoute
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 3019}}},                                                         // 3017 addedEntryRoute
	{Rule: 208, Edges: []Edge{{Kind: Call, Target: 3020, Callee: 196}}},                                            // 3018 addedEntryRoute
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 3018}, {Kind: Step, Target: 3020}}},                             // 3019 addedEntryRoute
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 417}}},                                                          // 3020 addedEntryRoute
	{Rule: 209, Edges: []Edge{{Kind: Accept, Target: 3022, Set: 28}}},                                              // 3021 addedSetRoute
	{Rule: 209, Edges: []Edge{{Kind: Call, Target: 3023, Callee: 373}}},                                            // 3022 addedSetRoute
	{Rule: 209, Edges: []Edge{{Kind: Call, Target: 3025, Callee: 186}}},                                            // 3023 addedSetRoute
	{Rule: 209, Edges: []Edge{{Kind: Call, Target: 3026, Callee: 178}}},                                            // 3024 addedSetRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 3024}, {Kind: Step, Target: 3026}}},                             // 3025 addedSetRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 3028}}},                                                         // 3026 addedSetRoute
	{Rule: 209, Edges: []Edge{{Kind: Call, Target: 3029, Callee: 191}}},                                            // 3027 addedSetRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 3027}, {Kind: Step, Target: 3029}}},                             // 3028 addedSetRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 3031}}},                                                         // 3029 addedSetRoute
	{Rule: 209, Edges: []Edge{{Kind: Call, Target: 3032, Callee: 196}}},                                            // 3030 addedSetRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 3030}, {Kind: Step, Target: 3032}}},                             // 3031 addedSetRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 419}}},                                                          // 3032 addedSetRoute
	{Rule: 210, Edges: []Edge{{Kind: Accept, Target: 3034, Set: 179}}},                                             // 3033 createReingestor
	{Rule: 210, Edges: []Edge{{Kind: Call, Target: 3035, Callee: 358}}},                                            // 3034 createReingestor
	{Rule: 210, Edges: []Edge{{Kind: Accept, Target: 3036, Set: 30}}},                                              // 3035 createReingestor
	{Rule: 210, Edges: []Edge{{Kind: Call, Target: 3038, Callee: 174}}},                                            // 3036 createReingestor
	{Rule: 210, Edges: []Edge{{Kind: Call, Target: 3039, Callee: 177}}},                                            // 3037 createReingestor
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3037}, {Kind: Step, Target: 3039}}},                             // 3038 createReingestor
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3043}}},                                                         // 3039 createReingestor
	{Rule: 210, Edges: []Edge{{Kind: Call, Target: 3042, Callee: 180}}},                                            // 3040 createReingestor
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3040}}},                                                         // 3041 createReingestor
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3045}}},                                                         // 3042 createReingestor
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3041}, {Kind: Step, Target: 3044}}},                             // 3043 createReingestor
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3047}}},                                                         // 3044 createReingestor
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3043}}},                                                         // 3045 createReingestor
	{Rule: 210, Edges: []Edge{{Kind: Call, Target: 3048, Callee: 201}}},                                            // 3046 createReingestor
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3046}}},                                                         // 3047 createReingestor
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3049}}},                                                         // 3048 createReingestor
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3047}, {Kind: Step, Target: 3050}}},                             // 3049 createReingestor
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 421}}},                                                          // 3050 createReingestor
	{Rule: 211, Edges: []Edge{{Kind: Accept, Target: 3052, Set: 179}}},                                             // 3051 alterReingestor
	{Rule: 211, Edges: []Edge{{Kind: Call, Target: 3053, Callee: 375}}},                                            // 3052 alterReingestor
	{Rule: 211, Edges: []Edge{{Kind: Call, Target: 3058, Callee: 212}}},                                            // 3053 alterReingestor
	{Rule: 211, Edges: []Edge{{Kind: Accept, Target: 3055, Set: 41}}},                                              // 3054 alterReingestor
	{Rule: 211, Edges: []Edge{{Kind: Call, Target: 3057, Callee: 212}}},                                            // 3055 alterReingestor
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 3054}}},                                                         // 3056 alterReingestor
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 3060}}},                                                         // 3057 alterReingestor
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 3056}, {Kind: Step, Target: 3059}}},                             // 3058 alterReingestor
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 423}}},                                                          // 3059 alterReingestor
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 3058}}},                                                         // 3060 alterReingestor
	{Rule: 212, Edges: []Edge{{Kind: Call, Target: 3066, Callee: 213}}},                                            // 3061 reingestorOperation
	{Rule: 212, Edges: []Edge{{Kind: Accept, Target: 3063, Set: 294}}},                                             // 3062 reingestorOperation
	{Rule: 212, Edges: []Edge{{Kind: Accept, Target: 3064, Set: 295}}},                                             // 3063 reingestorOperation
	{Rule: 212, Edges: []Edge{{Kind: Call, Target: 3066, Callee: 208}}},                                            // 3064 reingestorOperation
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 3061}, {Kind: Step, Target: 3062}}},                             // 3065 reingestorOperation
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 425}}},                                                          // 3066 reingestorOperation
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 3096, Callee: 214}}},                                            // 3067 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3069, Set: 16}}},                                              // 3068 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3070, Set: 268}}},                                             // 3069 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 3096, Callee: 178}}},                                            // 3070 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3072, Set: 52}}},                                              // 3071 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3073, Set: 268}}},                                             // 3072 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3096, Set: 197}}},                                             // 3073 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3075, Set: 50}}},                                              // 3074 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3076, Set: 134}}},                                             // 3075 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3077, Set: 135}}},                                             // 3076 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 3078, Callee: 373}}},                                            // 3077 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 3079, Callee: 181}}},                                            // 3078 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 3096}}},                                                         // 3079 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3081, Set: 52}}},                                              // 3080 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3082, Set: 134}}},                                             // 3081 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3083, Set: 135}}},                                             // 3082 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 3096, Callee: 373}}},                                            // 3083 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3085, Set: 2}}},                                               // 3084 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3086, Set: 134}}},                                             // 3085 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3087, Set: 135}}},                                             // 3086 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 3088, Callee: 373}}},                                            // 3087 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3089, Set: 16}}},                                              // 3088 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 3090, Callee: 181}}},                                            // 3089 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 3096}}},                                                         // 3090 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3092, Set: 52}}},                                              // 3091 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3093, Set: 295}}},                                             // 3092 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3094, Set: 28}}},                                              // 3093 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 3096, Callee: 373}}},                                            // 3094 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 3067}, {Kind: Step, Target: 3068}, {Kind: Step, Target: 3071}, {Kind: Step, Target: 3074}, {Kind: Step, Target: 3080}, {Kind: Step, Target: 3084}, {Kind: Step, Target: 3091}}}, // 3095 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 427}}},                              // 3096 nodeOperation
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 3098, Set: 50}}},                  // 3097 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 3099, Set: 30}}},                  // 3098 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 3101, Callee: 373}}},                // 3099 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 3102, Callee: 178}}},                // 3100 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3100}, {Kind: Step, Target: 3102}}}, // 3101 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3122}}},                             // 3102 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 3104, Set: 52}}},                  // 3103 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 3105, Set: 30}}},                  // 3104 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 3122, Callee: 373}}},                // 3105 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 3107, Set: 2}}},                   // 3106 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 3108, Set: 30}}},                  // 3107 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 3113, Callee: 373}}},                // 3108 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 3110, Set: 16}}},                  // 3109 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 3114, Callee: 178}}},                // 3110 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 3112, Set: 52}}},                  // 3111 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 3114, Set: 197}}},                 // 3112 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3109}, {Kind: Step, Target: 3111}}}, // 3113 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3122}}},                             // 3114 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 3116, Set: 16}}},                  // 3115 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 3122, Callee: 176}}},                // 3116 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 3118, Set: 52}}},                  // 3117 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 3122, Set: 266}}},                 // 3118 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 3120, Set: 16}}},                  // 3119 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 3122, Callee: 157}}},                // 3120 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3097}, {Kind: Step, Target: 3103}, {Kind: Step, Target: 3106}, {Kind: Step, Target: 3115}, {Kind: Step, Target: 3117}, {Kind: Step, Target: 3119}}}, // 3121 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 429}}},                                                          // 3122 inputOperation
	{Rule: 215, Edges: []Edge{{Kind: Accept, Target: 3124, Set: 175}}},                                             // 3123 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 3125, Callee: 358}}},                                            // 3124 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Accept, Target: 3126, Set: 30}}},                                              // 3125 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 3128, Callee: 174}}},                                            // 3126 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 3129, Callee: 177}}},                                            // 3127 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3127}, {Kind: Step, Target: 3129}}},                             // 3128 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3131}}},                                                         // 3129 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 3132, Callee: 216}}},                                            // 3130 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3130}, {Kind: Step, Target: 3132}}},                             // 3131 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3134}}},                                                         // 3132 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 3135, Callee: 179}}},                                            // 3133 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3133}, {Kind: Step, Target: 3135}}},                             // 3134 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3139}}},                                                         // 3135 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 3138, Callee: 180}}},                                            // 3136 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3136}}},                                                         // 3137 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3141}}},                                                         // 3138 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3137}, {Kind: Step, Target: 3140}}},                             // 3139 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3143}}},                                                         // 3140 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3139}}},                                                         // 3141 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 3144, Callee: 199}}},                                            // 3142 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3142}}},                                                         // 3143 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3145}}},                                                         // 3144 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3143}, {Kind: Step, Target: 3146}}},                             // 3145 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 431}}},                                                          // 3146 createJunction
	{Rule: 216, Edges: []Edge{{Kind: Accept, Target: 3148, Set: 296}}},                                             // 3147 unnest
	{Rule: 216, Edges: []Edge{{Kind: Call, Target: 3153, Callee: 217}}},                                            // 3148 unnest
	{Rule: 216, Edges: []Edge{{Kind: Accept, Target: 3150, Set: 41}}},                                              // 3149 unnest
	{Rule: 216, Edges: []Edge{{Kind: Call, Target: 3152, Callee: 217}}},                                            // 3150 unnest
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 3149}}},                                                         // 3151 unnest
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 3155}}},                                                         // 3152 unnest
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 3151}, {Kind: Step, Target: 3154}}},                             // 3153 unnest
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 433}}},                                                          // 3154 unnest
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 3153}}},                                                         // 3155 unnest
	{Rule: 217, Edges: []Edge{{Kind: Call, Target: 3159, Callee: 361}}},                                            // 3156 unnestedList
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3158, Set: 88}}},                                              // 3157 unnestedList
	{Rule: 217, Edges: []Edge{{Kind: Call, Target: 3160, Callee: 360}}},                                            // 3158 unnestedList
	{Rule: 217, Edges: []Edge{{Kind: Step, Target: 3157}, {Kind: Step, Target: 3160}}},                             // 3159 unnestedList
	{Rule: 217, Edges: []Edge{{Kind: Step, Target: 435}}},                                                          // 3160 unnestedList
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3162, Set: 176}}},                                             // 3161 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3163, Callee: 358}}},                                            // 3162 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3164, Set: 30}}},                                              // 3163 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3166, Callee: 174}}},                                            // 3164 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3167, Callee: 177}}},                                            // 3165 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3165}, {Kind: Step, Target: 3167}}},                             // 3166 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3168}}},                                                         // 3167 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3169, Callee: 219}}},                                            // 3168 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3171, Callee: 220}}},                                            // 3169 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3172, Callee: 179}}},                                            // 3170 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3170}, {Kind: Step, Target: 3172}}},                             // 3171 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3176}}},                                                         // 3172 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3175, Callee: 180}}},                                            // 3173 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3173}}},                                                         // 3174 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3178}}},                                                         // 3175 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3174}, {Kind: Step, Target: 3177}}},                             // 3176 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3180}}},                                                         // 3177 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3176}}},                                                         // 3178 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3181, Callee: 199}}},                                            // 3179 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3179}}},                                                         // 3180 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3182}}},                                                         // 3181 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3180}, {Kind: Step, Target: 3183}}},                             // 3182 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 437}}},                                                          // 3183 createDeduplicator
	{Rule: 219, Edges: []Edge{{Kind: Accept, Target: 3185, Set: 297}}},                                             // 3184 deduplicateOn
	{Rule: 219, Edges: []Edge{{Kind: Accept, Target: 3186, Set: 32}}},                                              // 3185 deduplicateOn
	{Rule: 219, Edges: []Edge{{Kind: Call, Target: 3191, Callee: 134}}},                                            // 3186 deduplicateOn
	{Rule: 219, Edges: []Edge{{Kind: Accept, Target: 3188, Set: 41}}},                                              // 3187 deduplicateOn
	{Rule: 219, Edges: []Edge{{Kind: Call, Target: 3190, Callee: 134}}},                                            // 3188 deduplicateOn
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3187}}},                                                         // 3189 deduplicateOn
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3193}}},                                                         // 3190 deduplicateOn
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3189}, {Kind: Step, Target: 3192}}},                             // 3191 deduplicateOn
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 439}}},                                                          // 3192 deduplicateOn
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3191}}},                                                         // 3193 deduplicateOn
	{Rule: 220, Edges: []Edge{{Kind: Accept, Target: 3195, Set: 85}}},                                              // 3194 maxTime
	{Rule: 220, Edges: []Edge{{Kind: Accept, Target: 3196, Set: 21}}},                                              // 3195 maxTime
	{Rule: 220, Edges: []Edge{{Kind: Call, Target: 3197, Callee: 160}}},                                            // 3196 maxTime
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 441}}},                                                          // 3197 maxTime
	{Rule: 221, Edges: []Edge{{Kind: Accept, Target: 3199, Set: 180}}},                                             // 3198 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Call, Target: 3200, Callee: 358}}},                                            // 3199 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Accept, Target: 3201, Set: 30}}},                                              // 3200 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Call, Target: 3203, Callee: 174}}},                                            // 3201 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Call, Target: 3204, Callee: 177}}},                                            // 3202 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3202}, {Kind: Step, Target: 3204}}},                             // 3203 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3205}}},                                                         // 3204 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Call, Target: 3206, Callee: 222}}},                                            // 3205 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Call, Target: 3208, Callee: 220}}},                                            // 3206 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Call, Target: 3209, Callee: 179}}},                                            // 3207 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3207}, {Kind: Step, Target: 3209}}},                             // 3208 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3213}}},                                                         // 3209 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Call, Target: 3212, Callee: 180}}},                                            // 3210 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3210}}},                                                         // 3211 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3215}}},                                                         // 3212 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3211}, {Kind: Step, Target: 3214}}},                             // 3213 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3217}}},                                                         // 3214 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3213}}},                                                         // 3215 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Call, Target: 3218, Callee: 199}}},                                            // 3216 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3216}}},                                                         // 3217 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3219}}},                                                         // 3218 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3217}, {Kind: Step, Target: 3220}}},                             // 3219 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 443}}},                                                          // 3220 createReorderer
	{Rule: 222, Edges: []Edge{{Kind: Accept, Target: 3222, Set: 137}}},                                             // 3221 orderBy
	{Rule: 222, Edges: []Edge{{Kind: Call, Target: 3227, Callee: 134}}},                                            // 3222 orderBy
	{Rule: 222, Edges: []Edge{{Kind: Accept, Target: 3224, Set: 41}}},                                              // 3223 orderBy
	{Rule: 222, Edges: []Edge{{Kind: Call, Target: 3226, Callee: 134}}},                                            // 3224 orderBy
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3223}}},                                                         // 3225 orderBy
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3229}}},                                                         // 3226 orderBy
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3225}, {Kind: Step, Target: 3228}}},                             // 3227 orderBy
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 445}}},                                                          // 3228 orderBy
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3227}}},                                                         // 3229 orderBy
	{Rule: 223, Edges: []Edge{{Kind: Call, Target: 3237, Callee: 213}}},                                            // 3230 processorOperation
	{Rule: 223, Edges: []Edge{{Kind: Accept, Target: 3232, Set: 16}}},                                              // 3231 processorOperation
	{Rule: 223, Edges: []Edge{{Kind: Call, Target: 3237, Callee: 179}}},                                            // 3232 processorOperation
	{Rule: 223, Edges: []Edge{{Kind: Accept, Target: 3234, Set: 294}}},                                             // 3233 processorOperation
	{Rule: 223, Edges: []Edge{{Kind: Accept, Target: 3235, Set: 295}}},                                             // 3234 processorOperation
	{Rule: 223, Edges: []Edge{{Kind: Call, Target: 3237, Callee: 207}}},                                            // 3235 processorOperation
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 3230}, {Kind: Step, Target: 3231}, {Kind: Step, Target: 3233}}}, // 3236 processorOperation
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 447}}},                                                          // 3237 processorOperation
	{Rule: 224, Edges: []Edge{{Kind: Accept, Target: 3239, Set: 175}}},                                             // 3238 alterJunction
	{Rule: 224, Edges: []Edge{{Kind: Call, Target: 3240, Callee: 376}}},                                            // 3239 alterJunction
	{Rule: 224, Edges: []Edge{{Kind: Call, Target: 3245, Callee: 223}}},                                            // 3240 alterJunction
	{Rule: 224, Edges: []Edge{{Kind: Accept, Target: 3242, Set: 41}}},                                              // 3241 alterJunction
	{Rule: 224, Edges: []Edge{{Kind: Call, Target: 3244, Callee: 223}}},                                            // 3242 alterJunction
	{Rule: 224, Edges: []Edge{{Kind: Step, Target: 3241}}},                                                         // 3243 alterJunction
	{Rule: 224, Edges: []Edge{{Kind: Step, Target: 3247}}},                                                         // 3244 alterJunction
	{Rule: 224, Edges: []Edge{{Kind: Step, Target: 3243}, {Kind: Step, Target: 3246}}},                             // 3245 alterJunction
	{Rule: 224, Edges: []Edge{{Kind: Step, Target: 449}}},                                                          // 3246 alterJunction
	{Rule: 224, Edges: []Edge{{Kind: Step, Target: 3245}}},                                                         // 3247 alterJunction
	{Rule: 225, Edges: []Edge{{Kind: Accept, Target: 3249, Set: 176}}},                                             // 3248 alterDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3250, Callee: 377}}},                                            // 3249 alterDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3255, Callee: 226}}},                                            // 3250 alterDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Accept, Target: 3252, Set: 41}}},                                              // 3251 alterDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3254, Callee: 226}}},                                            // 3252 alterDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3251}}},                                                         // 3253 alterDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3257}}},                                                         // 3254 alterDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3253}, {Kind: Step, Target: 3256}}},                             // 3255 alterDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 451}}},                                                          // 3256 alterDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3255}}},                                                         // 3257 alterDeduplicator
	{Rule: 226, Edges: []Edge{{Kind: Call, Target: 3264, Callee: 223}}},                                            // 3258 deduplicatorOperation
	{Rule: 226, Edges: []Edge{{Kind: Accept, Target: 3260, Set: 16}}},                                              // 3259 deduplicatorOperation
	{Rule: 226, Edges: []Edge{{Kind: Call, Target: 3264, Callee: 219}}},                                            // 3260 deduplicatorOperation
	{Rule: 226, Edges: []Edge{{Kind: Accept, Target: 3262, Set: 16}}},                                              // 3261 deduplicatorOperation
	{Rule: 226, Edges: []Edge{{Kind: Call, Target: 3264, Callee: 220}}},                                            // 3262 deduplicatorOperation
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 3258}, {Kind: Step, Target: 3259}, {Kind: Step, Target: 3261}}}, // 3263 deduplicatorOperation
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 453}}},                                                          // 3264 deduplicatorOperation
	{Rule: 227, Edges: []Edge{{Kind: Accept, Target: 3266, Set: 180}}},                                             // 3265 alterReorderer
	{Rule: 227, Edges: []Edge{{Kind: Call, Target: 3267, Callee: 378}}},                                            // 3266 alterReorderer
	{Rule: 227, Edges: []Edge{{Kind: Call, Target: 3272, Callee: 228}}},                                            // 3267 alterReorderer
	{Rule: 227, Edges: []Edge{{Kind: Accept, Target: 3269, Set: 41}}},                                              // 3268 alterReorderer
	{Rule: 227, Edges: []Edge{{Kind: Call, Target: 3271, Callee: 228}}},                                            // 3269 alterReorderer
	{Rule: 227, Edges: []Edge{{Kind: Step, Target: 3268}}},                                                         // 3270 alterReorderer
	{Rule: 227, Edges: []Edge{{Kind: Step, Target: 3274}}},                                                         // 3271 alterReorderer
	{Rule: 227, Edges: []Edge{{Kind: Step, Target: 3270}, {Kind: Step, Target: 3273}}},                             // 3272 alterReorderer
	{Rule: 227, Edges: []Edge{{Kind: Step, Target: 455}}},                                                          // 3273 alterReorderer
	{Rule: 227, Edges: []Edge{{Kind: Step, Target: 3272}}},                                                         // 3274 alterReorderer
	{Rule: 228, Edges: []Edge{{Kind: Call, Target: 3281, Callee: 223}}},                                            // 3275 reordererOperation
	{Rule: 228, Edges: []Edge{{Kind: Accept, Target: 3277, Set: 16}}},                                              // 3276 reordererOperation
	{Rule: 228, Edges: []Edge{{Kind: Call, Target: 3281, Callee: 222}}},                                            // 3277 reordererOperation
	{Rule: 228, Edges: []Edge{{Kind: Accept, Target: 3279, Set: 16}}},                                              // 3278 reordererOperation
	{Rule: 228, Edges: []Edge{{Kind: Call, Target: 3281, Callee: 220}}},                                            // 3279 reordererOperation
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3275}, {Kind: Step, Target: 3276}, {Kind: Step, Target: 3278}}}, // 3280 reordererOperation
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 457}}},                                                          // 3281 reordererOperation
	{Rule: 229, Edges: []Edge{{Kind: Accept, Target: 3283, Set: 177}}},                                             // 3282 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Accept, Target: 3284, Set: 103}}},                                             // 3283 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Call, Target: 3285, Callee: 358}}},                                            // 3284 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Accept, Target: 3286, Set: 30}}},                                              // 3285 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Call, Target: 3288, Callee: 174}}},                                            // 3286 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Call, Target: 3289, Callee: 177}}},                                            // 3287 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3287}, {Kind: Step, Target: 3289}}},                             // 3288 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3290}}},                                                         // 3289 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Call, Target: 3292, Callee: 230}}},                                            // 3290 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Call, Target: 3293, Callee: 179}}},                                            // 3291 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3291}, {Kind: Step, Target: 3293}}},                             // 3292 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3297}}},                                                         // 3293 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Call, Target: 3296, Callee: 180}}},                                            // 3294 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3294}}},                                                         // 3295 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3299}}},                                                         // 3296 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3295}, {Kind: Step, Target: 3298}}},                             // 3297 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3301}}},                                                         // 3298 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3297}}},                                                         // 3299 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Call, Target: 3302, Callee: 205}}},                                            // 3300 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3300}}},                                                         // 3301 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3303}}},                                                         // 3302 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3301}, {Kind: Step, Target: 3304}}},                             // 3303 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 459}}},                                                          // 3304 createWindow
	{Rule: 230, Edges: []Edge{{Kind: Accept, Target: 3314, Set: 298}}},                                             // 3305 windowExtent
	{Rule: 230, Edges: []Edge{{Kind: Accept, Target: 3315, Set: 275}}},                                             // 3306 windowExtent
	{Rule: 230, Edges: []Edge{{Kind: Call, Target: 3309, Callee: 240}}},                                            // 3307 windowExtent
	{Rule: 230, Edges: []Edge{{Kind: Call, Target: 3310, Callee: 231}}},                                            // 3308 windowExtent
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3308}, {Kind: Step, Target: 3310}}},                             // 3309 windowExtent
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3312}}},                                                         // 3310 windowExtent
	{Rule: 230, Edges: []Edge{{Kind: Call, Target: 3313, Callee: 232}}},                                            // 3311 windowExtent
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3311}, {Kind: Step, Target: 3313}}},                             // 3312 windowExtent
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3315}}},                                                         // 3313 windowExtent
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3306}, {Kind: Step, Target: 3307}}},                             // 3314 windowExtent
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3318}}},                                                         // 3315 windowExtent
	{Rule: 230, Edges: []Edge{{Kind: Call, Target: 3318, Callee: 235}}},                                            // 3316 windowExtent
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3305}, {Kind: Step, Target: 3316}}},                             // 3317 windowExtent
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3320}}},                                                         // 3318 windowExtent
	{Rule: 230, Edges: []Edge{{Kind: Call, Target: 3321, Callee: 237}}},                                            // 3319 windowExtent
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3319}, {Kind: Step, Target: 3321}}},                             // 3320 windowExtent
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 461}}},                                                          // 3321 windowExtent
	{Rule: 231, Edges: []Edge{{Kind: Accept, Target: 3323, Set: 299}}},                                             // 3322 windowStep
	{Rule: 231, Edges: []Edge{{Kind: Call, Target: 3324, Callee: 240}}},                                            // 3323 windowStep
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 463}}},                                                          // 3324 windowStep
	{Rule: 232, Edges: []Edge{{Kind: Accept, Target: 3327, Set: 300}}},                                             // 3325 windowAlignment
	{Rule: 232, Edges: []Edge{{Kind: Call, Target: 3328, Callee: 233}}},                                            // 3326 windowAlignment
	{Rule: 232, Edges: []Edge{{Kind: Step, Target: 3326}, {Kind: Step, Target: 3328}}},                             // 3327 windowAlignment
	{Rule: 232, Edges: []Edge{{Kind: Step, Target: 3332}}},                                                         // 3328 windowAlignment
	{Rule: 232, Edges: []Edge{{Kind: Call, Target: 3333, Callee: 234}}},                                            // 3329 windowAlignment
	{Rule: 232, Edges: []Edge{{Kind: Accept, Target: 3331, Set: 301}}},                                             // 3330 windowAlignment
	{Rule: 232, Edges: []Edge{{Kind: Accept, Target: 3333, Set: 275}}},                                             // 3331 windowAlignment
	{Rule: 232, Edges: []Edge{{Kind: Step, Target: 3329}, {Kind: Step, Target: 3330}, {Kind: Step, Target: 3333}}}, // 3332 windowAlignment
	{Rule: 232, Edges: []Edge{{Kind: Step, Target: 465}}},                                                          // 3333 windowAlignment
	{Rule: 233, Edges: []Edge{{Kind: Accept, Target: 3335, Set: 302}}},                                             // 3334 windowOffset
	{Rule: 233, Edges: []Edge{{Kind: Call, Target: 3336, Callee: 160}}},                                            // 3335 windowOffset
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 467}}},                                                          // 3336 windowOffset
	{Rule: 234, Edges: []Edge{{Kind: Accept, Target: 3338, Set: 301}}},                                             // 3337 windowLateness
	{Rule: 234, Edges: []Edge{{Kind: Call, Target: 3339, Callee: 160}}},                                            // 3338 windowLateness
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 469}}},                                                          // 3339 windowLateness
	{Rule: 235, Edges: []Edge{{Kind: Accept, Target: 3341, Set: 303}}},                                             // 3340 windowSession
	{Rule: 235, Edges: []Edge{{Kind: Call, Target: 3343, Callee: 160}}},                                            // 3341 windowSession
	{Rule: 235, Edges: []Edge{{Kind: Call, Target: 3344, Callee: 236}}},                                            // 3342 windowSession
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 3342}, {Kind: Step, Target: 3344}}},                             // 3343 windowSession
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 3346}}},                                                         // 3344 windowSession
	{Rule: 235, Edges: []Edge{{Kind: Call, Target: 3347, Callee: 234}}},                                            // 3345 windowSession
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 3345}, {Kind: Step, Target: 3347}}},                             // 3346 windowSession
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 471}}},                                                          // 3347 windowSession
	{Rule: 236, Edges: []Edge{{Kind: Accept, Target: 3349, Set: 298}}},                                             // 3348 sessionWidth
	{Rule: 236, Edges: []Edge{{Kind: Call, Target: 3350, Callee: 242}}},                                            // 3349 sessionWidth
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 473}}},                                                          // 3350 sessionWidth
	{Rule: 237, Edges: []Edge{{Kind: Accept, Target: 3352, Set: 304}}},                                             // 3351 groupBy
	{Rule: 237, Edges: []Edge{{Kind: Accept, Target: 3353, Set: 137}}},                                             // 3352 groupBy
	{Rule: 237, Edges: []Edge{{Kind: Call, Target: 3358, Callee: 361}}},                                            // 3353 groupBy
	{Rule: 237, Edges: []Edge{{Kind: Accept, Target: 3355, Set: 41}}},                                              // 3354 groupBy
	{Rule: 237, Edges: []Edge{{Kind: Call, Target: 3357, Callee: 361}}},                                            // 3355 groupBy
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3354}}},                                                         // 3356 groupBy
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3360}}},                                                         // 3357 groupBy
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3356}, {Kind: Step, Target: 3359}}},                             // 3358 groupBy
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 475}}},                                                          // 3359 groupBy
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3358}}},                                                         // 3360 groupBy
	{Rule: 238, Edges: []Edge{{Kind: Accept, Target: 3362, Set: 305}}},                                             // 3361 ranking
	{Rule: 238, Edges: []Edge{{Kind: Accept, Target: 3363, Set: 137}}},                                             // 3362 ranking
	{Rule: 238, Edges: []Edge{{Kind: Call, Target: 3368, Callee: 239}}},                                            // 3363 ranking
	{Rule: 238, Edges: []Edge{{Kind: Accept, Target: 3365, Set: 41}}},                                              // 3364 ranking
	{Rule: 238, Edges: []Edge{{Kind: Call, Target: 3367, Callee: 239}}},                                            // 3365 ranking
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 3364}}},                                                         // 3366 ranking
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 3370}}},                                                         // 3367 ranking
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 3366}, {Kind: Step, Target: 3369}}},                             // 3368 ranking
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 3373}}},                                                         // 3369 ranking
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 3368}}},                                                         // 3370 ranking
	{Rule: 238, Edges: []Edge{{Kind: Accept, Target: 3372, Set: 306}}},                                             // 3371 ranking
	{Rule: 238, Edges: []Edge{{Kind: Call, Target: 3374, Callee: 158}}},                                            // 3372 ranking
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 3371}, {Kind: Step, Target: 3374}}},                             // 3373 ranking
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 3378}}},                                                         // 3374 ranking
	{Rule: 238, Edges: []Edge{{Kind: Accept, Target: 3376, Set: 159}}},                                             // 3375 ranking
	{Rule: 238, Edges: []Edge{{Kind: Accept, Target: 3377, Set: 88}}},                                              // 3376 ranking
	{Rule: 238, Edges: []Edge{{Kind: Call, Target: 3379, Callee: 360}}},                                            // 3377 ranking
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 3375}, {Kind: Step, Target: 3379}}},                             // 3378 ranking
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 477}}},                                                          // 3379 ranking
	{Rule: 239, Edges: []Edge{{Kind: Call, Target: 3382, Callee: 134}}},                                            // 3380 rankingKey
	{Rule: 239, Edges: []Edge{{Kind: Accept, Target: 3383, Set: 307}}},                                             // 3381 rankingKey
	{Rule: 239, Edges: []Edge{{Kind: Step, Target: 3381}, {Kind: Step, Target: 3383}}},                             // 3382 rankingKey
	{Rule: 239, Edges: []Edge{{Kind: Step, Target: 479}}},                                                          // 3383 rankingKey
	{Rule: 240, Edges: []Edge{{Kind: Call, Target: 3386, Callee: 241}}},                                            // 3384 windowBounds
	{Rule: 240, Edges: []Edge{{Kind: Call, Target: 3387, Callee: 242}}},                                            // 3385 windowBounds
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 3385}, {Kind: Step, Target: 3387}}},                             // 3386 windowBounds
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 3393}}},                                                         // 3387 windowBounds
	{Rule: 240, Edges: []Edge{{Kind: Call, Target: 3390, Callee: 242}}},                                            // 3388 windowBounds
	{Rule: 240, Edges: []Edge{{Kind: Call, Target: 3391, Callee: 241}}},                                            // 3389 windowBounds
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 3389}, {Kind: Step, Target: 3391}}},                             // 3390 windowBounds
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 3393}}},                                                         // 3391 windowBounds
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 3384}, {Kind: Step, Target: 3388}}},                             // 3392 windowBounds
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 481}}},                                                          // 3393 windowBounds
	{Rule: 241, Edges: []Edge{{Kind: Call, Target: 3395, Callee: 159}}},                                            // 3394 messageBound
	{Rule: 241, Edges: []Edge{{Kind: Accept, Target: 3396, Set: 308}}},                                             // 3395 messageBound
	{Rule: 241, Edges: []Edge{{Kind: Step, Target: 483}}},                                                          // 3396 messageBound
	{Rule: 242, Edges: []Edge{{Kind: Call, Target: 3399, Callee: 160}}},                                            // 3397 durationBound
	{Rule: 242, Edges: []Edge{{Kind: Accept, Target: 3400, Set: 309}}},                                             // 3398 durationBound
	{Rule: 242, Edges: []Edge{{Kind: Step, Target: 3398}, {Kind: Step, Target: 3400}}},                             // 3399 durationBound
	{Rule: 242, Edges: []Edge{{Kind: Step, Target: 485}}},                                                          // 3400 durationBound
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3402, Set: 181}}},                                             // 3401 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Call, Target: 3403, Callee: 358}}},                                            // 3402 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3404, Set: 310}}},                                             // 3403 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3405, Set: 30}}},                                              // 3404 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Call, Target: 3406, Callee: 174}}},                                            // 3405 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3407, Set: 311}}},                                             // 3406 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3408, Set: 30}}},                                              // 3407 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Call, Target: 3409, Callee: 174}}},                                            // 3408 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3410, Set: 312}}},                                             // 3409 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Call, Target: 3411, Callee: 178}}},                                            // 3410 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3412, Set: 313}}},                                             // 3411 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3413, Set: 314}}},                                             // 3412 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Call, Target: 3414, Callee: 220}}},                                            // 3413 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3415, Set: 32}}},                                              // 3414 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3416, Set: 315}}},                                             // 3415 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3417, Set: 118}}},                                             // 3416 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Call, Target: 3418, Callee: 244}}},                                            // 3417 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3419, Set: 41}}},                                              // 3418 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Call, Target: 3421, Callee: 244}}},                                            // 3419 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Call, Target: 3422, Callee: 179}}},                                            // 3420 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3420}, {Kind: Step, Target: 3422}}},                             // 3421 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3426}}},                                                         // 3422 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Call, Target: 3425, Callee: 180}}},                                            // 3423 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3423}}},                                                         // 3424 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3428}}},                                                         // 3425 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3424}, {Kind: Step, Target: 3427}}},                             // 3426 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3430}}},                                                         // 3427 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3426}}},                                                         // 3428 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Call, Target: 3431, Callee: 204}}},                                            // 3429 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3429}}},                                                         // 3430 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3432}}},                                                         // 3431 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3430}, {Kind: Step, Target: 3433}}},                             // 3432 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 487}}},                                                          // 3433 createCorrelator
	{Rule: 244, Edges: []Edge{{Kind: Accept, Target: 3439, Set: 52}}},                                              // 3434 timeoutAction
	{Rule: 244, Edges: []Edge{{Kind: Accept, Target: 3436, Set: 123}}},                                             // 3435 timeoutAction
	{Rule: 244, Edges: []Edge{{Kind: Accept, Target: 3437, Set: 28}}},                                              // 3436 timeoutAction
	{Rule: 244, Edges: []Edge{{Kind: Call, Target: 3439, Callee: 373}}},                                            // 3437 timeoutAction
	{Rule: 244, Edges: []Edge{{Kind: Step, Target: 3434}, {Kind: Step, Target: 3435}}},                             // 3438 timeoutAction
	{Rule: 244, Edges: []Edge{{Kind: Step, Target: 489}}},                                                          // 3439 timeoutAction
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3441, Set: 101}}},                                             // 3440 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3442, Callee: 358}}},                                            // 3441 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3443, Set: 30}}},                                              // 3442 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3445, Callee: 174}}},                                            // 3443 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3446, Callee: 177}}},                                            // 3444 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3444}, {Kind: Step, Target: 3446}}},                             // 3445 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3447}}},                                                         // 3446 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3448, Set: 72}}},                                              // 3447 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3449, Callee: 166}}},                                            // 3448 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3450, Set: 316}}},                                             // 3449 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3451, Set: 20}}},                                              // 3450 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3452, Set: 317}}},                                             // 3451 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3453, Set: 264}}},                                             // 3452 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3458, Callee: 246}}},                                            // 3453 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3455, Set: 41}}},                                              // 3454 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3457, Callee: 246}}},                                            // 3455 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3454}}},                                                         // 3456 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3460}}},                                                         // 3457 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3456}, {Kind: Step, Target: 3459}}},                             // 3458 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3462}}},                                                         // 3459 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3458}}},                                                         // 3460 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3463, Set: 41}}},                                              // 3461 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3461}, {Kind: Step, Target: 3463}}},                             // 3462 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3464}}},                                                         // 3463 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3465, Set: 265}}},                                             // 3464 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3466, Set: 318}}},                                             // 3465 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3467, Set: 39}}},                                              // 3466 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3468, Set: 264}}},                                             // 3467 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3473, Callee: 247}}},                                            // 3468 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3470, Set: 41}}},                                              // 3469 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3472, Callee: 247}}},                                            // 3470 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3469}}},                                                         // 3471 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3475}}},                                                         // 3472 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3471}, {Kind: Step, Target: 3474}}},                             // 3473 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3477}}},                                                         // 3474 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3473}}},                                                         // 3475 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3478, Set: 41}}},                                              // 3476 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3476}, {Kind: Step, Target: 3478}}},                             // 3477 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3479}}},                                                         // 3478 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3481, Set: 265}}},                                             // 3479 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3482, Callee: 179}}},                                            // 3480 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3480}, {Kind: Step, Target: 3482}}},                             // 3481 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3486}}},                                                         // 3482 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3485, Callee: 180}}},                                            // 3483 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3483}}},                                                         // 3484 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3488}}},                                                         // 3485 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3484}, {Kind: Step, Target: 3487}}},                             // 3486 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3490}}},                                                         // 3487 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3486}}},                                                         // 3488 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3491, Callee: 199}}},                                            // 3489 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3489}}},                                                         // 3490 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3492}}},                                                         // 3491 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3490}, {Kind: Step, Target: 3493}}},                             // 3492 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 491}}},                                                          // 3493 createInferencer
	{Rule: 246, Edges: []Edge{{Kind: Call, Target: 3495, Callee: 247}}},                                            // 3494 tensorInput
	{Rule: 246, Edges: []Edge{{Kind: Accept, Target: 3496, Set: 198}}},                                             // 3495 tensorInput
	{Rule: 246, Edges: []Edge{{Kind: Call, Target: 3497, Callee: 134}}},                                            // 3496 tensorInput
	{Rule: 246, Edges: []Edge{{Kind: Step, Target: 493}}},                                                          // 3497 tensorInput
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3499, Set: 20}}},                                              // 3498 tensorDeclaration
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3500, Set: 319}}},                                             // 3499 tensorDeclaration
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3501, Set: 320}}},                                             // 3500 tensorDeclaration
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3502, Set: 46}}},                                              // 3501 tensorDeclaration
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3503, Set: 321}}},                                             // 3502 tensorDeclaration
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3504, Set: 47}}},                                              // 3503 tensorDeclaration
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3513, Set: 243}}},                                             // 3504 tensorDeclaration
	{Rule: 247, Edges: []Edge{{Kind: Call, Target: 3510, Callee: 248}}},                                            // 3505 tensorDeclaration
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3507, Set: 41}}},                                              // 3506 tensorDeclaration
	{Rule: 247, Edges: []Edge{{Kind: Call, Target: 3509, Callee: 248}}},                                            // 3507 tensorDeclaration
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3506}}},                                                         // 3508 tensorDeclaration
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3512}}},                                                         // 3509 tensorDeclaration
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3508}, {Kind: Step, Target: 3511}}},                             // 3510 tensorDeclaration
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3514}}},                                                         // 3511 tensorDeclaration
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3510}}},                                                         // 3512 tensorDeclaration
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3505}, {Kind: Step, Target: 3514}}},                             // 3513 tensorDeclaration
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3515}}},                                                         // 3514 tensorDeclaration
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3516, Set: 244}}},                                             // 3515 tensorDeclaration
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 495}}},                                                          // 3516 tensorDeclaration
	{Rule: 248, Edges: []Edge{{Kind: Call, Target: 3521, Callee: 34}}},                                             // 3517 tensorDimension
	{Rule: 248, Edges: []Edge{{Kind: Accept, Target: 3521, Set: 322}}},                                             // 3518 tensorDimension
	{Rule: 248, Edges: []Edge{{Kind: Accept, Target: 3521, Set: 171}}},                                             // 3519 tensorDimension
	{Rule: 248, Edges: []Edge{{Kind: Step, Target: 3517}, {Kind: Step, Target: 3518}, {Kind: Step, Target: 3519}}}, // 3520 tensorDimension
	{Rule: 248, Edges: []Edge{{Kind: Step, Target: 497}}},                                                          // 3521 tensorDimension
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3523, Set: 102}}},                                             // 3522 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3524, Set: 103}}},                                             // 3523 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3525, Callee: 358}}},                                            // 3524 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3526, Set: 30}}},                                              // 3525 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3528, Callee: 174}}},                                            // 3526 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3529, Callee: 177}}},                                            // 3527 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3527}, {Kind: Step, Target: 3529}}},                             // 3528 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3530}}},                                                         // 3529 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3531, Set: 72}}},                                              // 3530 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3532, Callee: 166}}},                                            // 3531 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3533, Set: 316}}},                                             // 3532 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3534, Set: 20}}},                                              // 3533 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3535, Set: 85}}},                                              // 3534 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3536, Set: 86}}},                                              // 3535 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3537, Callee: 158}}},                                            // 3536 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3538, Set: 85}}},                                              // 3537 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3539, Set: 323}}},                                             // 3538 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3541, Callee: 162}}},                                            // 3539 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3542, Callee: 179}}},                                            // 3540 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3540}, {Kind: Step, Target: 3542}}},                             // 3541 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3546}}},                                                         // 3542 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3545, Callee: 180}}},                                            // 3543 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3543}}},                                                         // 3544 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3548}}},                                                         // 3545 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3544}, {Kind: Step, Target: 3547}}},                             // 3546 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3550}}},                                                         // 3547 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3546}}},                                                         // 3548 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3551, Callee: 206}}},                                            // 3549 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3549}}},                                                         // 3550 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3552}}},                                                         // 3551 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3550}, {Kind: Step, Target: 3553}}},                             // 3552 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3558}}},                                                         // 3553 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3555, Set: 32}}},                                              // 3554 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3556, Set: 324}}},                                             // 3555 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3557, Set: 135}}},                                             // 3556 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3559, Set: 325}}},                                             // 3557 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3554}, {Kind: Step, Target: 3559}}},                             // 3558 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3564}}},                                                         // 3559 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3561, Set: 32}}},                                              // 3560 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3562, Set: 326}}},                                             // 3561 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3563, Set: 288}}},                                             // 3562 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3565, Set: 292}}},                                             // 3563 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3560}, {Kind: Step, Target: 3565}}},                             // 3564 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 499}}},                                                          // 3565 createWasm
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3567, Set: 325}}},                                             // 3566 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3568, Set: 102}}},                                             // 3567 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3569, Set: 103}}},                                             // 3568 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Call, Target: 3570, Callee: 382}}},                                            // 3569 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3574, Set: 135}}},                                             // 3570 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3572, Set: 37}}},                                              // 3571 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3573, Set: 4}}},                                               // 3572 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Call, Target: 3575, Callee: 389}}},                                            // 3573 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3571}, {Kind: Step, Target: 3575}}},                             // 3574 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3576}}},                                                         // 3575 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3593, Set: 38}}},                                              // 3576 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3594, Set: 270}}},                                             // 3577 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3579, Set: 275}}},                                             // 3578 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3594, Set: 327}}},                                             // 3579 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3581, Set: 127}}},                                             // 3580 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3582, Set: 328}}},                                             // 3581 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3583, Set: 264}}},                                             // 3582 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Call, Target: 3588, Callee: 251}}},                                            // 3583 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3585, Set: 41}}},                                              // 3584 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Call, Target: 3587, Callee: 251}}},                                            // 3585 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3584}}},                                                         // 3586 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3590}}},                                                         // 3587 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3586}, {Kind: Step, Target: 3589}}},                             // 3588 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3591}}},                                                         // 3589 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3588}}},                                                         // 3590 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3592, Set: 265}}},                                             // 3591 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3594}}},                                                         // 3592 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3577}, {Kind: Step, Target: 3578}, {Kind: Step, Target: 3580}}}, // 3593 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 501}}},                                                          // 3594 resetWasm
	{Rule: 251, Edges: []Edge{{Kind: Call, Target: 3596, Callee: 361}}},                                            // 3595 branchValue
	{Rule: 251, Edges: []Edge{{Kind: Accept, Target: 3597, Set: 198}}},                                             // 3596 branchValue
	{Rule: 251, Edges: []Edge{{Kind: Call, Target: 3598, Callee: 252}}},                                            // 3597 branchValue
	{Rule: 251, Edges: []Edge{{Kind: Step, Target: 503}}},                                                          // 3598 branchValue
	{Rule: 252, Edges: []Edge{{Kind: Accept, Target: 3600, Set: 329}}},                                             // 3599 signedLiteral
	{Rule: 252, Edges: []Edge{{Kind: Call, Target: 3603, Callee: 253}}},                                            // 3600 signedLiteral
	{Rule: 252, Edges: []Edge{{Kind: Call, Target: 3603, Callee: 165}}},                                            // 3601 signedLiteral
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 3599}, {Kind: Step, Target: 3601}}},                             // 3602 signedLiteral
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 505}}},                                                          // 3603 signedLiteral
	{Rule: 253, Edges: []Edge{{Kind: Accept, Target: 3605, Set: 23}}},                                              // 3604 number
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 507}}},                                                          // 3605 number
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3607, Set: 182}}},                                             // 3606 createGenerator
	{Rule: 254, Edges: []Edge{{Kind: Call, Target: 3608, Callee: 358}}},                                            // 3607 createGenerator
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3609, Set: 72}}},                                              // 3608 createGenerator
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3610, Set: 134}}},                                             // 3609 createGenerator
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3611, Set: 135}}},                                             // 3610 createGenerator
	{Rule: 254, Edges: []Edge{{Kind: Call, Target: 3612, Callee: 373}}},                                            // 3611 createGenerator
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3613, Set: 281}}},                                             // 3612 createGenerator
	{Rule: 254, Edges: []Edge{{Kind: Call, Target: 3615, Callee: 160}}},                                            // 3613 createGenerator
	{Rule: 254, Edges: []Edge{{Kind: Call, Target: 3616, Callee: 179}}},                                            // 3614 createGenerator
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3614}, {Kind: Step, Target: 3616}}},                             // 3615 createGenerator
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3618}}},                                                         // 3616 createGenerator
	{Rule: 254, Edges: []Edge{{Kind: Call, Target: 3619, Callee: 204}}},                                            // 3617 createGenerator
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3617}}},                                                         // 3618 createGenerator
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3620}}},                                                         // 3619 createGenerator
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3618}, {Kind: Step, Target: 3621}}},                             // 3620 createGenerator
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 509}}},                                                          // 3621 createGenerator
	{Rule: 255, Edges: []Edge{{Kind: Accept, Target: 3623, Set: 182}}},                                             // 3622 alterGenerator
	{Rule: 255, Edges: []Edge{{Kind: Call, Target: 3624, Callee: 383}}},                                            // 3623 alterGenerator
	{Rule: 255, Edges: []Edge{{Kind: Call, Target: 3629, Callee: 256}}},                                            // 3624 alterGenerator
	{Rule: 255, Edges: []Edge{{Kind: Accept, Target: 3626, Set: 41}}},                                              // 3625 alterGenerator
	{Rule: 255, Edges: []Edge{{Kind: Call, Target: 3628, Callee: 256}}},                                            // 3626 alterGenerator
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3625}}},                                                         // 3627 alterGenerator
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3631}}},                                                         // 3628 alterGenerator
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3627}, {Kind: Step, Target: 3630}}},                             // 3629 alterGenerator
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 511}}},                                                          // 3630 alterGenerator
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3629}}},                                                         // 3631 alterGenerator
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3633, Set: 16}}},                                              // 3632 generatorOperation
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3634, Set: 134}}},                                             // 3633 generatorOperation
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3635, Set: 135}}},                                             // 3634 generatorOperation
	{Rule: 256, Edges: []Edge{{Kind: Call, Target: 3649, Callee: 373}}},                                            // 3635 generatorOperation
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3637, Set: 16}}},                                              // 3636 generatorOperation
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3638, Set: 281}}},                                             // 3637 generatorOperation
	{Rule: 256, Edges: []Edge{{Kind: Call, Target: 3649, Callee: 160}}},                                            // 3638 generatorOperation
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3640, Set: 16}}},                                              // 3639 generatorOperation
	{Rule: 256, Edges: []Edge{{Kind: Call, Target: 3649, Callee: 179}}},                                            // 3640 generatorOperation
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3642, Set: 294}}},                                             // 3641 generatorOperation
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3643, Set: 295}}},                                             // 3642 generatorOperation
	{Rule: 256, Edges: []Edge{{Kind: Call, Target: 3649, Callee: 209}}},                                            // 3643 generatorOperation
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3645, Set: 52}}},                                              // 3644 generatorOperation
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3646, Set: 295}}},                                             // 3645 generatorOperation
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3647, Set: 28}}},                                              // 3646 generatorOperation
	{Rule: 256, Edges: []Edge{{Kind: Call, Target: 3649, Callee: 373}}},                                            // 3647 generatorOperation
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 3632}, {Kind: Step, Target: 3636}, {Kind: Step, Target: 3639}, {Kind: Step, Target: 3641}, {Kind: Step, Target: 3644}}}, // 3648 generatorOperation
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 513}}},                                                          // 3649 generatorOperation
	{Rule: 257, Edges: []Edge{{Kind: Call, Target: 3652, Callee: 301}}},                                            // 3650 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3650}, {Kind: Step, Target: 3652}}},                             // 3651 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3653}}},                                                         // 3652 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Accept, Target: 3654, Set: 174}}},                                             // 3653 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Call, Target: 3655, Callee: 358}}},                                            // 3654 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Accept, Target: 3656, Set: 30}}},                                              // 3655 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Call, Target: 3658, Callee: 260}}},                                            // 3656 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Call, Target: 3659, Callee: 265}}},                                            // 3657 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3657}, {Kind: Step, Target: 3659}}},                             // 3658 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3661}}},                                                         // 3659 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Call, Target: 3662, Callee: 177}}},                                            // 3660 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3660}, {Kind: Step, Target: 3662}}},                             // 3661 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3664}}},                                                         // 3662 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Call, Target: 3665, Callee: 201}}},                                            // 3663 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3663}}},                                                         // 3664 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3666}}},                                                         // 3665 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3664}, {Kind: Step, Target: 3667}}},                             // 3666 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3669}}},                                                         // 3667 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Call, Target: 3670, Callee: 258}}},                                            // 3668 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3668}, {Kind: Step, Target: 3670}}},                             // 3669 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 515}}},                                                          // 3670 createIngestor
	{Rule: 258, Edges: []Edge{{Kind: Accept, Target: 3672, Set: 32}}},                                              // 3671 ingestError
	{Rule: 258, Edges: []Edge{{Kind: Accept, Target: 3673, Set: 291}}},                                             // 3672 ingestError
	{Rule: 258, Edges: []Edge{{Kind: Accept, Target: 3677, Set: 288}}},                                             // 3673 ingestError
	{Rule: 258, Edges: []Edge{{Kind: Accept, Target: 3678, Set: 289}}},                                             // 3674 ingestError
	{Rule: 258, Edges: []Edge{{Kind: Accept, Target: 3678, Set: 290}}},                                             // 3675 ingestError
	{Rule: 258, Edges: []Edge{{Kind: Call, Target: 3678, Callee: 259}}},                                            // 3676 ingestError
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3674}, {Kind: Step, Target: 3675}, {Kind: Step, Target: 3676}}}, // 3677 ingestError
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 517}}},                                                          // 3678 ingestError
	{Rule: 259, Edges: []Edge{{Kind: Accept, Target: 3680, Set: 123}}},                                             // 3679 generalRoute
	{Rule: 259, Edges: []Edge{{Kind: Accept, Target: 3681, Set: 28}}},                                              // 3680 generalRoute
	{Rule: 259, Edges: []Edge{{Kind: Call, Target: 3691, Callee: 373}}},                                            // 3681 generalRoute
	{Rule: 259, Edges: []Edge{{Kind: Accept, Target: 3683, Set: 16}}},                                              // 3682 generalRoute
	{Rule: 259, Edges: []Edge{{Kind: Call, Target: 3688, Callee: 197}}},                                            // 3683 generalRoute
	{Rule: 259, Edges: []Edge{{Kind: Accept, Target: 3685, Set: 41}}},                                              // 3684 generalRoute
	{Rule: 259, Edges: []Edge{{Kind: Call, Target: 3687, Callee: 197}}},                                            // 3685 generalRoute
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3684}}},                                                         // 3686 generalRoute
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3690}}},                                                         // 3687 generalRoute
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3686}, {Kind: Step, Target: 3689}}},                             // 3688 generalRoute
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3692}}},                                                         // 3689 generalRoute
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3688}}},                                                         // 3690 generalRoute
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3682}, {Kind: Step, Target: 3692}}},                             // 3691 generalRoute
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 519}}},                                                          // 3692 generalRoute
	{Rule: 260, Edges: []Edge{{Kind: Call, Target: 3696, Callee: 266}}},                                            // 3693 ingestOrigin
	{Rule: 260, Edges: []Edge{{Kind: Call, Target: 3696, Callee: 272}}},                                            // 3694 ingestOrigin
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 3693}, {Kind: Step, Target: 3694}}},                             // 3695 ingestOrigin
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 3698}}},                                                         // 3696 ingestOrigin
	{Rule: 260, Edges: []Edge{{Kind: Call, Target: 3699, Callee: 299}}},                                            // 3697 ingestOrigin
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 3697}, {Kind: Step, Target: 3699}}},                             // 3698 ingestOrigin
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 3700}}},                                                         // 3699 ingestOrigin
	{Rule: 260, Edges: []Edge{{Kind: Call, Target: 3701, Callee: 261}}},                                            // 3700 ingestOrigin
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 3707}}},                                                         // 3701 ingestOrigin
	{Rule: 260, Edges: []Edge{{Kind: Call, Target: 3704, Callee: 289}}},                                            // 3702 ingestOrigin
	{Rule: 260, Edges: []Edge{{Kind: Call, Target: 3705, Callee: 299}}},                                            // 3703 ingestOrigin
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 3703}, {Kind: Step, Target: 3705}}},                             // 3704 ingestOrigin
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 3707}}},                                                         // 3705 ingestOrigin
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 3695}, {Kind: Step, Target: 3702}}},                             // 3706 ingestOrigin
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 521}}},                                                          // 3707 ingestOrigin
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3744, Set: 330}}},                                             // 3708 decoding
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3710, Set: 72}}},                                              // 3709 decoding
	{Rule: 261, Edges: []Edge{{Kind: Call, Target: 3745, Callee: 366}}},                                            // 3710 decoding
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3713, Set: 67}}},                                              // 3711 decoding
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3714, Set: 331}}},                                             // 3712 decoding
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3712}, {Kind: Step, Target: 3714}}},                             // 3713 decoding
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3715}}},                                                         // 3714 decoding
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3716, Set: 40}}},                                              // 3715 decoding
	{Rule: 261, Edges: []Edge{{Kind: Call, Target: 3721, Callee: 262}}},                                            // 3716 decoding
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3718, Set: 41}}},                                              // 3717 decoding
	{Rule: 261, Edges: []Edge{{Kind: Call, Target: 3720, Callee: 262}}},                                            // 3718 decoding
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3717}}},                                                         // 3719 decoding
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3723}}},                                                         // 3720 decoding
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3719}, {Kind: Step, Target: 3722}}},                             // 3721 decoding
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3725}}},                                                         // 3722 decoding
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3721}}},                                                         // 3723 decoding
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3726, Set: 41}}},                                              // 3724 decoding
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3724}, {Kind: Step, Target: 3726}}},                             // 3725 decoding
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3727}}},                                                         // 3726 decoding
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3728, Set: 42}}},                                              // 3727 decoding
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3745}}},                                                         // 3728 decoding
	{Rule: 261, Edges: []Edge{{Kind: Call, Target: 3730, Callee: 57}}},                                             // 3729 decoding
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3731, Set: 40}}},                                              // 3730 decoding
	{Rule: 261, Edges: []Edge{{Kind: Call, Target: 3736, Callee: 263}}},                                            // 3731 decoding
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3733, Set: 41}}},                                              // 3732 decoding
	{Rule: 261, Edges: []Edge{{Kind: Call, Target: 3735, Callee: 263}}},                                            // 3733 decoding
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3732}}},                                                         // 3734 decoding
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3738}}},                                                         // 3735 decoding
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3734}, {Kind: Step, Target: 3737}}},                             // 3736 decoding
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3740}}},                                                         // 3737 decoding
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3736}}},                                                         // 3738 decoding
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3741, Set: 41}}},                                              // 3739 decoding
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3739}, {Kind: Step, Target: 3741}}},                             // 3740 decoding
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3742}}},                                                         // 3741 decoding
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3743, Set: 42}}},                                              // 3742 decoding
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3745}}},                                                         // 3743 decoding
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3709}, {Kind: Step, Target: 3711}, {Kind: Step, Target: 3729}}}, // 3744 decoding
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 523}}},                                                          // 3745 decoding
	{Rule: 262, Edges: []Edge{{Kind: Call, Target: 3747, Callee: 360}}},                                            // 3746 placedField
	{Rule: 262, Edges: []Edge{{Kind: Call, Target: 3751, Callee: 32}}},                                             // 3747 placedField
	{Rule: 262, Edges: []Edge{{Kind: Call, Target: 3750, Callee: 264}}},                                            // 3748 placedField
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3748}}},                                                         // 3749 placedField
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3753}}},                                                         // 3750 placedField
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3749}, {Kind: Step, Target: 3752}}},                             // 3751 placedField
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3761}}},                                                         // 3752 placedField
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3751}}},                                                         // 3753 placedField
	{Rule: 262, Edges: []Edge{{Kind: Call, Target: 3758, Callee: 40}}},                                             // 3754 placedField
	{Rule: 262, Edges: []Edge{{Kind: Call, Target: 3757, Callee: 264}}},                                            // 3755 placedField
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3755}}},                                                         // 3756 placedField
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3760}}},                                                         // 3757 placedField
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3756}, {Kind: Step, Target: 3759}}},                             // 3758 placedField
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3762}}},                                                         // 3759 placedField
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3758}}},                                                         // 3760 placedField
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3754}, {Kind: Step, Target: 3762}}},                             // 3761 placedField
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 525}}},                                                          // 3762 placedField
	{Rule: 263, Edges: []Edge{{Kind: Call, Target: 3764, Callee: 360}}},                                            // 3763 decodedField
	{Rule: 263, Edges: []Edge{{Kind: Call, Target: 3768, Callee: 32}}},                                             // 3764 decodedField
	{Rule: 263, Edges: []Edge{{Kind: Call, Target: 3767, Callee: 264}}},                                            // 3765 decodedField
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 3765}}},                                                         // 3766 decodedField
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 3770}}},                                                         // 3767 decodedField
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 3766}, {Kind: Step, Target: 3769}}},                             // 3768 decodedField
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 527}}},                                                          // 3769 decodedField
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 3768}}},                                                         // 3770 decodedField
	{Rule: 264, Edges: []Edge{{Kind: Accept, Target: 3776, Set: 43}}},                                              // 3771 fieldOption
	{Rule: 264, Edges: []Edge{{Kind: Accept, Target: 3776, Set: 44}}},                                              // 3772 fieldOption
	{Rule: 264, Edges: []Edge{{Kind: Accept, Target: 3774, Set: 88}}},                                              // 3773 fieldOption
	{Rule: 264, Edges: []Edge{{Kind: Call, Target: 3776, Callee: 64}}},                                             // 3774 fieldOption
	{Rule: 264, Edges: []Edge{{Kind: Step, Target: 3771}, {Kind: Step, Target: 3772}, {Kind: Step, Target: 3773}}}, // 3775 fieldOption
	{Rule: 264, Edges: []Edge{{Kind: Step, Target: 529}}},                                                          // 3776 fieldOption
	{Rule: 265, Edges: []Edge{{Kind: Accept, Target: 3781, Set: 138}}},                                             // 3777 timestamp
	{Rule: 265, Edges: []Edge{{Kind: Accept, Target: 3782, Set: 19}}},                                              // 3778 timestamp
	{Rule: 265, Edges: []Edge{{Kind: Accept, Target: 3780, Set: 18}}},                                              // 3779 timestamp
	{Rule: 265, Edges: []Edge{{Kind: Call, Target: 3782, Callee: 361}}},                                            // 3780 timestamp
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3778}, {Kind: Step, Target: 3779}}},                             // 3781 timestamp
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 531}}},                                                          // 3782 timestamp
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3799, Callee: 267}}},                                            // 3783 ingestSource
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3799, Callee: 270}}},                                            // 3784 ingestSource
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3799, Callee: 271}}},                                            // 3785 ingestSource
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3799, Callee: 274}}},                                            // 3786 ingestSource
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3799, Callee: 277}}},                                            // 3787 ingestSource
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3799, Callee: 278}}},                                            // 3788 ingestSource
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3799, Callee: 279}}},                                            // 3789 ingestSource
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3799, Callee: 280}}},                                            // 3790 ingestSource
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3799, Callee: 281}}},                                            // 3791 ingestSource
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3799, Callee: 285}}},                                            // 3792 ingestSource
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3799, Callee: 286}}},                                            // 3793 ingestSource
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3799, Callee: 287}}},                                            // 3794 ingestSource
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3799, Callee: 288}}},                                            // 3795 ingestSource
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3799, Callee: 282}}},                                            // 3796 ingestSource
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3799, Callee: 283}}},                                            // 3797 ingestSource
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 3783}, {Kind: Step, Target: 3784}, {Kind: Step, Target: 3785}, {Kind: Step, Target: 3786}, {Kind: Step, Target: 3787}, {Kind: Step, Target: 3788}, {Kind: Step, Target: 3789}, {Kind: Step, Target: 3790}, {Kind: Step, Target: 3791}, {Kind: Step, Target: 3792}, {Kind: Step, Target: 3793}, {Kind: Step, Target: 3794}, {Kind: Step, Target: 3795}, {Kind: Step, Target: 3796}, {Kind: Step, Target: 3797}}}, // 3798 ingestSource
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 533}}},                                                                                      // 3799 ingestSource
	{Rule: 267, Edges: []Edge{{Kind: Accept, Target: 3801, Set: 139}}},                                                                         // 3800 kafkaSource
	{Rule: 267, Edges: []Edge{{Kind: Call, Target: 3802, Callee: 368}}},                                                                        // 3801 kafkaSource
	{Rule: 267, Edges: []Edge{{Kind: Accept, Target: 3803, Set: 332}}},                                                                         // 3802 kafkaSource
	{Rule: 267, Edges: []Edge{{Kind: Call, Target: 3804, Callee: 164}}},                                                                        // 3803 kafkaSource
	{Rule: 267, Edges: []Edge{{Kind: Accept, Target: 3805, Set: 302}}},                                                                         // 3804 kafkaSource
	{Rule: 267, Edges: []Edge{{Kind: Accept, Target: 3806, Set: 137}}},                                                                         // 3805 kafkaSource
	{Rule: 267, Edges: []Edge{{Kind: Call, Target: 3808, Callee: 269}}},                                                                        // 3806 kafkaSource
	{Rule: 267, Edges: []Edge{{Kind: Call, Target: 3809, Callee: 291}}},                                                                        // 3807 kafkaSource
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 3807}, {Kind: Step, Target: 3809}}},                                                         // 3808 kafkaSource
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 3811}}},                                                                                     // 3809 kafkaSource
	{Rule: 267, Edges: []Edge{{Kind: Call, Target: 3812, Callee: 268}}},                                                                        // 3810 kafkaSource
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 3810}, {Kind: Step, Target: 3812}}},                                                         // 3811 kafkaSource
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 3815}}},                                                                                     // 3812 kafkaSource
	{Rule: 267, Edges: []Edge{{Kind: Accept, Target: 3814, Set: 60}}},                                                                          // 3813 kafkaSource
	{Rule: 267, Edges: []Edge{{Kind: Call, Target: 3816, Callee: 292}}},                                                                        // 3814 kafkaSource
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 3813}, {Kind: Step, Target: 3816}}},                                                         // 3815 kafkaSource
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 535}}},                                                                                      // 3816 kafkaSource
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3818, Set: 32}}},                                                                          // 3817 tombstoneRule
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3819, Set: 333}}},                                                                         // 3818 tombstoneRule
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3820, Set: 334}}},                                                                         // 3819 tombstoneRule
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 537}}},                                                                                      // 3820 tombstoneRule
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3822, Set: 335}}},                                                                         // 3821 kafkaOffset
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3823, Set: 304}}},                                                                         // 3822 kafkaOffset
	{Rule: 269, Edges: []Edge{{Kind: Call, Target: 3826, Callee: 164}}},                                                                        // 3823 kafkaOffset
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3826, Set: 4}}},                                                                           // 3824 kafkaOffset
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3821}, {Kind: Step, Target: 3824}}},                                                         // 3825 kafkaOffset
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 539}}},                                                                                      // 3826 kafkaOffset
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3828, Set: 140}}},                                                                         // 3827 natsSource
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3829, Callee: 368}}},                                                                        // 3828 natsSource
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3830, Set: 336}}},                                                                         // 3829 natsSource
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3831, Callee: 164}}},                                                                        // 3830 natsSource
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3832, Set: 337}}},                                                                         // 3831 natsSource
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3833, Set: 304}}},                                                                         // 3832 natsSource
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3835, Callee: 164}}},                                                                        // 3833 natsSource
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3836, Callee: 291}}},                                                                        // 3834 natsSource
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3834}, {Kind: Step, Target: 3836}}},                                                         // 3835 natsSource
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3839}}},                                                                                     // 3836 natsSource
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3838, Set: 60}}},                                                                          // 3837 natsSource
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3840, Callee: 298}}},                                                                        // 3838 natsSource
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3837}, {Kind: Step, Target: 3840}}},                                                         // 3839 natsSource
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 541}}},                                                                                      // 3840 natsSource
	{Rule: 271, Edges: []Edge{{Kind: Accept, Target: 3842, Set: 108}}},                                                                         // 3841 endpointSource
	{Rule: 271, Edges: []Edge{{Kind: Call, Target: 3845, Callee: 370}}},                                                                        // 3842 endpointSource
	{Rule: 271, Edges: []Edge{{Kind: Accept, Target: 3844, Set: 60}}},                                                                          // 3843 endpointSource
	{Rule: 271, Edges: []Edge{{Kind: Call, Target: 3846, Callee: 273}}},                                                                        // 3844 endpointSource
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 3843}, {Kind: Step, Target: 3846}}},                                                         // 3845 endpointSource
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 543}}},                                                                                      // 3846 endpointSource
	{Rule: 272, Edges: []Edge{{Kind: Accept, Target: 3848, Set: 108}}},                                                                         // 3847 pathSource
	{Rule: 272, Edges: []Edge{{Kind: Call, Target: 3851, Callee: 76}}},                                                                         // 3848 pathSource
	{Rule: 272, Edges: []Edge{{Kind: Accept, Target: 3850, Set: 32}}},                                                                          // 3849 pathSource
	{Rule: 272, Edges: []Edge{{Kind: Call, Target: 3852, Callee: 369}}},                                                                        // 3850 pathSource
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3849}, {Kind: Step, Target: 3852}}},                                                         // 3851 pathSource
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3854}}},                                                                                     // 3852 pathSource
	{Rule: 272, Edges: []Edge{{Kind: Call, Target: 3855, Callee: 73}}},                                                                         // 3853 pathSource
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3853}, {Kind: Step, Target: 3855}}},                                                         // 3854 pathSource
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3858}}},                                                                                     // 3855 pathSource
	{Rule: 272, Edges: []Edge{{Kind: Accept, Target: 3857, Set: 60}}},                                                                          // 3856 pathSource
	{Rule: 272, Edges: []Edge{{Kind: Call, Target: 3859, Callee: 273}}},                                                                        // 3857 pathSource
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3856}, {Kind: Step, Target: 3859}}},                                                         // 3858 pathSource
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 545}}},                                                                                      // 3859 pathSource
	{Rule: 273, Edges: []Edge{{Kind: Call, Target: 3869, Callee: 298}}},                                                                        // 3860 endpointMode
	{Rule: 273, Edges: []Edge{{Kind: Accept, Target: 3863, Set: 285}}},                                                                         // 3861 endpointMode
	{Rule: 273, Edges: []Edge{{Kind: Call, Target: 3864, Callee: 195}}},                                                                        // 3862 endpointMode
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3862}, {Kind: Step, Target: 3864}}},                                                         // 3863 endpointMode
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3866}}},                                                                                     // 3864 endpointMode
	{Rule: 273, Edges: []Edge{{Kind: Call, Target: 3867, Callee: 193}}},                                                                        // 3865 endpointMode
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3865}, {Kind: Step, Target: 3867}}},                                                         // 3866 endpointMode
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3869}}},                                                                                     // 3867 endpointMode
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3860}, {Kind: Step, Target: 3861}}},                                                         // 3868 endpointMode
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 547}}},                                                                                      // 3869 endpointMode
	{Rule: 274, Edges: []Edge{{Kind: Accept, Target: 3871, Set: 109}}},                                                                         // 3870 httpSource
	{Rule: 274, Edges: []Edge{{Kind: Call, Target: 3872, Callee: 368}}},                                                                        // 3871 httpSource
	{Rule: 274, Edges: []Edge{{Kind: Accept, Target: 3873, Set: 338}}},                                                                         // 3872 httpSource
	{Rule: 274, Edges: []Edge{{Kind: Call, Target: 3875, Callee: 160}}},                                                                        // 3873 httpSource
	{Rule: 274, Edges: []Edge{{Kind: Call, Target: 3876, Callee: 275}}},                                                                        // 3874 httpSource
	{Rule: 274, Edges: []Edge{{Kind: Step, Target: 3874}, {Kind: Step, Target: 3876}}},                                                         // 3875 httpSource
	{Rule: 274, Edges: []Edge{{Kind: Step, Target: 3878}}},                                                                                     // 3876 httpSource
	{Rule: 274, Edges: []Edge{{Kind: Call, Target: 3879, Callee: 276}}},                                                                        // 3877 httpSource
	{Rule: 274, Edges: []Edge{{Kind: Step, Target: 3877}, {Kind: Step, Target: 3879}}},                                                         // 3878 httpSource
	{Rule: 274, Edges: []Edge{{Kind: Step, Target: 549}}},                                                                                      // 3879 httpSource
	{Rule: 275, Edges: []Edge{{Kind: Accept, Target: 3881, Set: 339}}},                                                                         // 3880 nextPage
	{Rule: 275, Edges: []Edge{{Kind: Accept, Target: 3889, Set: 340}}},                                                                         // 3881 nextPage
	{Rule: 275, Edges: []Edge{{Kind: Accept, Target: 3890, Set: 78}}},                                                                          // 3882 nextPage
	{Rule: 275, Edges: []Edge{{Kind: Accept, Target: 3884, Set: 81}}},                                                                          // 3883 nextPage
	{Rule: 275, Edges: []Edge{{Kind: Accept, Target: 3887, Set: 20}}},                                                                          // 3884 nextPage
	{Rule: 275, Edges: []Edge{{Kind: Accept, Target: 3886, Set: 88}}},                                                                          // 3885 nextPage
	{Rule: 275, Edges: []Edge{{Kind: Accept, Target: 3888, Set: 20}}},                                                                          // 3886 nextPage
	{Rule: 275, Edges: []Edge{{Kind: Step, Target: 3885}, {Kind: Step, Target: 3888}}},                                                         // 3887 nextPage
	{Rule: 275, Edges: []Edge{{Kind: Step, Target: 3890}}},                                                                                     // 3888 nextPage
	{Rule: 275, Edges: []Edge{{Kind: Step, Target: 3882}, {Kind: Step, Target: 3883}}},                                                         // 3889 nextPage
	{Rule: 275, Edges: []Edge{{Kind: Step, Target: 551}}},                                                                                      // 3890 nextPage
	{Rule: 276, Edges: []Edge{{Kind: Accept, Target: 3892, Set: 341}}},                                                                         // 3891 pollCursor
	{Rule: 276, Edges: []Edge{{Kind: Accept, Target: 3893, Set: 81}}},                                                                          // 3892 pollCursor
	{Rule: 276, Edges: []Edge{{Kind: Accept, Target: 3894, Set: 20}}},                                                                          // 3893 pollCursor
	{Rule: 276, Edges: []Edge{{Kind: Accept, Target: 3895, Set: 88}}},                                                                          // 3894 pollCursor
	{Rule: 276, Edges: []Edge{{Kind: Accept, Target: 3896, Set: 20}}},                                                                          // 3895 pollCursor
	{Rule: 276, Edges: []Edge{{Kind: Step, Target: 553}}},                                                                                      // 3896 pollCursor
	{Rule: 277, Edges: []Edge{{Kind: Accept, Target: 3898, Set: 143}}},                                                                         // 3897 prometheusSource
	{Rule: 277, Edges: []Edge{{Kind: Call, Target: 3899, Callee: 368}}},                                                                        // 3898 prometheusSource
	{Rule: 277, Edges: []Edge{{Kind: Accept, Target: 3900, Set: 342}}},                                                                         // 3899 prometheusSource
	{Rule: 277, Edges: []Edge{{Kind: Accept, Target: 3901, Set: 20}}},                                                                          // 3900 prometheusSource
	{Rule: 277, Edges: []Edge{{Kind: Accept, Target: 3902, Set: 338}}},                                                                         // 3901 prometheusSource
	{Rule: 277, Edges: []Edge{{Kind: Call, Target: 3903, Callee: 160}}},                                                                        // 3902 prometheusSource
	{Rule: 277, Edges: []Edge{{Kind: Step, Target: 555}}},                                                                                      // 3903 prometheusSource
	{Rule: 278, Edges: []Edge{{Kind: Accept, Target: 3905, Set: 141}}},                                                                         // 3904 pulsarSource
	{Rule: 278, Edges: []Edge{{Kind: Call, Target: 3906, Callee: 368}}},                                                                        // 3905 pulsarSource
	{Rule: 278, Edges: []Edge{{Kind: Accept, Target: 3907, Set: 332}}},                                                                         // 3906 pulsarSource
	{Rule: 278, Edges: []Edge{{Kind: Call, Target: 3908, Callee: 164}}},                                                                        // 3907 pulsarSource
	{Rule: 278, Edges: []Edge{{Kind: Accept, Target: 3909, Set: 169}}},                                                                         // 3908 pulsarSource
	{Rule: 278, Edges: []Edge{{Kind: Call, Target: 3911, Callee: 164}}},                                                                        // 3909 pulsarSource
	{Rule: 278, Edges: []Edge{{Kind: Call, Target: 3912, Callee: 291}}},                                                                        // 3910 pulsarSource
	{Rule: 278, Edges: []Edge{{Kind: Step, Target: 3910}, {Kind: Step, Target: 3912}}},                                                         // 3911 pulsarSource
	{Rule: 278, Edges: []Edge{{Kind: Step, Target: 3915}}},                                                                                     // 3912 pulsarSource
	{Rule: 278, Edges: []Edge{{Kind: Accept, Target: 3914, Set: 60}}},                                                                          // 3913 pulsarSource
	{Rule: 278, Edges: []Edge{{Kind: Call, Target: 3916, Callee: 292}}},                                                                        // 3914 pulsarSource
	{Rule: 278, Edges: []Edge{{Kind: Step, Target: 3913}, {Kind: Step, Target: 3916}}},                                                         // 3915 pulsarSource
	{Rule: 278, Edges: []Edge{{Kind: Step, Target: 557}}},                                                                                      // 3916 pulsarSource
	{Rule: 279, Edges: []Edge{{Kind: Accept, Target: 3918, Set: 144}}},                                                                         // 3917 rabbitmqSource
	{Rule: 279, Edges: []Edge{{Kind: Call, Target: 3919, Callee: 368}}},                                                                        // 3918 rabbitmqSource
	{Rule: 279, Edges: []Edge{{Kind: Accept, Target: 3920, Set: 337}}},                                                                         // 3919 rabbitmqSource
	{Rule: 279, Edges: []Edge{{Kind: Call, Target: 3922, Callee: 164}}},                                                                        // 3920 rabbitmqSource
	{Rule: 279, Edges: []Edge{{Kind: Call, Target: 3923, Callee: 291}}},                                                                        // 3921 rabbitmqSource
	{Rule: 279, Edges: []Edge{{Kind: Step, Target: 3921}, {Kind: Step, Target: 3923}}},                                                         // 3922 rabbitmqSource
	{Rule: 279, Edges: []Edge{{Kind: Step, Target: 3926}}},                                                                                     // 3923 rabbitmqSource
	{Rule: 279, Edges: []Edge{{Kind: Accept, Target: 3925, Set: 60}}},                                                                          // 3924 rabbitmqSource
	{Rule: 279, Edges: []Edge{{Kind: Call, Target: 3927, Callee: 296}}},                                                                        // 3925 rabbitmqSource
	{Rule: 279, Edges: []Edge{{Kind: Step, Target: 3924}, {Kind: Step, Target: 3927}}},                                                         // 3926 rabbitmqSource
	{Rule: 279, Edges: []Edge{{Kind: Step, Target: 559}}},                                                                                      // 3927 rabbitmqSource
	{Rule: 280, Edges: []Edge{{Kind: Accept, Target: 3929, Set: 148}}},                                                                         // 3928 sqsSource
	{Rule: 280, Edges: []Edge{{Kind: Call, Target: 3930, Callee: 368}}},                                                                        // 3929 sqsSource
	{Rule: 280, Edges: []Edge{{Kind: Accept, Target: 3931, Set: 337}}},                                                                         // 3930 sqsSource
	{Rule: 280, Edges: []Edge{{Kind: Call, Target: 3933, Callee: 164}}},                                                                        // 3931 sqsSource
	{Rule: 280, Edges: []Edge{{Kind: Call, Target: 3934, Callee: 291}}},                                                                        // 3932 sqsSource
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3932}, {Kind: Step, Target: 3934}}},                                                         // 3933 sqsSource
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3937}}},                                                                                     // 3934 sqsSource
	{Rule: 280, Edges: []Edge{{Kind: Accept, Target: 3936, Set: 60}}},                                                                          // 3935 sqsSource
	{Rule: 280, Edges: []Edge{{Kind: Call, Target: 3938, Callee: 296}}},                                                                        // 3936 sqsSource
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3935}, {Kind: Step, Target: 3938}}},                                                         // 3937 sqsSource
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 561}}},                                                                                      // 3938 sqsSource
	{Rule: 281, Edges: []Edge{{Kind: Accept, Target: 3940, Set: 145}}},                                                                         // 3939 redisSource
	{Rule: 281, Edges: []Edge{{Kind: Accept, Target: 3941, Set: 343}}},                                                                         // 3940 redisSource
	{Rule: 281, Edges: []Edge{{Kind: Call, Target: 3942, Callee: 368}}},                                                                        // 3941 redisSource
	{Rule: 281, Edges: []Edge{{Kind: Accept, Target: 3943, Set: 344}}},                                                                         // 3942 redisSource
	{Rule: 281, Edges: []Edge{{Kind: Call, Target: 3946, Callee: 164}}},                                                                        // 3943 redisSource
	{Rule: 281, Edges: []Edge{{Kind: Accept, Target: 3945, Set: 60}}},                                                                          // 3944 redisSource
	{Rule: 281, Edges: []Edge{{Kind: Call, Target: 3947, Callee: 298}}},                                                                        // 3945 redisSource
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 3944}, {Kind: Step, Target: 3947}}},                                                         // 3946 redisSource
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 563}}},                                                                                      // 3947 redisSource
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 3949, Set: 140}}},                                                                         // 3948 jetStreamSource
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 3950, Set: 345}}},                                                                         // 3949 jetStreamSource
	{Rule: 282, Edges: []Edge{{Kind: Call, Target: 3951, Callee: 368}}},                                                                        // 3950 jetStreamSource
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 3952, Set: 346}}},                                                                         // 3951 jetStreamSource
	{Rule: 282, Edges: []Edge{{Kind: Call, Target: 3953, Callee: 164}}},                                                                        // 3952 jetStreamSource
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 3954, Set: 335}}},                                                                         // 3953 jetStreamSource
	{Rule: 282, Edges: []Edge{{Kind: Call, Target: 3957, Callee: 164}}},                                                                        // 3954 jetStreamSource
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 3956, Set: 336}}},                                                                         // 3955 jetStreamSource
	{Rule: 282, Edges: []Edge{{Kind: Call, Target: 3958, Callee: 164}}},                                                                        // 3956 jetStreamSource
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 3955}, {Kind: Step, Target: 3958}}},                                                         // 3957 jetStreamSource
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 3960}}},                                                                                     // 3958 jetStreamSource
	{Rule: 282, Edges: []Edge{{Kind: Call, Target: 3961, Callee: 291}}},                                                                        // 3959 jetStreamSource
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 3959}, {Kind: Step, Target: 3961}}},                                                         // 3960 jetStreamSource
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 3964}}},                                                                                     // 3961 jetStreamSource
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 3963, Set: 60}}},                                                                          // 3962 jetStreamSource
	{Rule: 282, Edges: []Edge{{Kind: Call, Target: 3965, Callee: 292}}},                                                                        // 3963 jetStreamSource
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 3962}, {Kind: Step, Target: 3965}}},                                                         // 3964 jetStreamSource
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 565}}},                                                                                      // 3965 jetStreamSource
	{Rule: 283, Edges: []Edge{{Kind: Accept, Target: 3967, Set: 145}}},                                                                         // 3966 redisStreamSource
	{Rule: 283, Edges: []Edge{{Kind: Accept, Target: 3968, Set: 346}}},                                                                         // 3967 redisStreamSource
	{Rule: 283, Edges: []Edge{{Kind: Call, Target: 3969, Callee: 368}}},                                                                        // 3968 redisStreamSource
	{Rule: 283, Edges: []Edge{{Kind: Accept, Target: 3970, Set: 161}}},                                                                         // 3969 redisStreamSource
	{Rule: 283, Edges: []Edge{{Kind: Call, Target: 3971, Callee: 164}}},                                                                        // 3970 redisStreamSource
	{Rule: 283, Edges: []Edge{{Kind: Accept, Target: 3972, Set: 304}}},                                                                         // 3971 redisStreamSource
	{Rule: 283, Edges: []Edge{{Kind: Call, Target: 3974, Callee: 164}}},                                                                        // 3972 redisStreamSource
	{Rule: 283, Edges: []Edge{{Kind: Call, Target: 3975, Callee: 284}}},                                                                        // 3973 redisStreamSource
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 3973}, {Kind: Step, Target: 3975}}},                                                         // 3974 redisStreamSource
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 3977}}},                                                                                     // 3975 redisStreamSource
	{Rule: 283, Edges: []Edge{{Kind: Call, Target: 3978, Callee: 291}}},                                                                        // 3976 redisStreamSource
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 3976}, {Kind: Step, Target: 3978}}},                                                         // 3977 redisStreamSource
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 3981}}},                                                                                     // 3978 redisStreamSource
	{Rule: 283, Edges: []Edge{{Kind: Accept, Target: 3980, Set: 60}}},                                                                          // 3979 redisStreamSource
	{Rule: 283, Edges: []Edge{{Kind: Call, Target: 3982, Callee: 292}}},                                                                        // 3980 redisStreamSource
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 3979}, {Kind: Step, Target: 3982}}},                                                         // 3981 redisStreamSource
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 567}}},                                                                                      // 3982 redisStreamSource
	{Rule: 284, Edges: []Edge{{Kind: Accept, Target: 3984, Set: 51}}},                                                                          // 3983 payloadField
	{Rule: 284, Edges: []Edge{{Kind: Call, Target: 3985, Callee: 164}}},                                                                        // 3984 payloadField
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 569}}},                                                                                      // 3985 payloadField
	{Rule: 285, Edges: []Edge{{Kind: Accept, Target: 3987, Set: 146}}},                                                                         // 3986 mqttSource
	{Rule: 285, Edges: []Edge{{Kind: Call, Target: 3988, Callee: 368}}},                                                                        // 3987 mqttSource
	{Rule: 285, Edges: []Edge{{Kind: Accept, Target: 3989, Set: 332}}},                                                                         // 3988 mqttSource
	{Rule: 285, Edges: []Edge{{Kind: Call, Target: 3991, Callee: 164}}},                                                                        // 3989 mqttSource
	{Rule: 285, Edges: []Edge{{Kind: Call, Target: 3992, Callee: 291}}},                                                                        // 3990 mqttSource
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 3990}, {Kind: Step, Target: 3992}}},                                                         // 3991 mqttSource
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 4013}}},                                                                                     // 3992 mqttSource
	{Rule: 285, Edges: []Edge{{Kind: Accept, Target: 3994, Set: 347}}},                                                                         // 3993 mqttSource
	{Rule: 285, Edges: []Edge{{Kind: Accept, Target: 3996, Set: 348}}},                                                                         // 3994 mqttSource
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 3993}, {Kind: Step, Target: 3996}}},                                                         // 3995 mqttSource
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 3999}}},                                                                                     // 3996 mqttSource
	{Rule: 285, Edges: []Edge{{Kind: Accept, Target: 3998, Set: 349}}},                                                                         // 3997 mqttSource
	{Rule: 285, Edges: []Edge{{Kind: Call, Target: 4000, Callee: 159}}},                                                                        // 3998 mqttSource
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 3997}, {Kind: Step, Target: 4000}}},                                                         // 3999 mqttSource
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 4003}}},                                                                                     // 4000 mqttSource
	{Rule: 285, Edges: []Edge{{Kind: Accept, Target: 4002, Set: 60}}},                                                                          // 4001 mqttSource
	{Rule: 285, Edges: []Edge{{Kind: Call, Target: 4004, Callee: 293}}},                                                                        // 4002 mqttSource
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 4001}, {Kind: Step, Target: 4004}}},                                                         // 4003 mqttSource
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 4014}}},                                                                                     // 4004 mqttSource
	{Rule: 285, Edges: []Edge{{Kind: Accept, Target: 4006, Set: 347}}},                                                                         // 4005 mqttSource
	{Rule: 285, Edges: []Edge{{Kind: Accept, Target: 4009, Set: 350}}},                                                                         // 4006 mqttSource
	{Rule: 285, Edges: []Edge{{Kind: Accept, Target: 4008, Set: 349}}},                                                                         // 4007 mqttSource
	{Rule: 285, Edges: []Edge{{Kind: Call, Target: 4010, Callee: 159}}},                                                                        // 4008 mqttSource
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 4007}, {Kind: Step, Target: 4010}}},                                                         // 4009 mqttSource
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 4011}}},                                                                                     // 4010 mqttSource
	{Rule: 285, Edges: []Edge{{Kind: Accept, Target: 4012, Set: 60}}},                                                                          // 4011 mqttSource
	{Rule: 285, Edges: []Edge{{Kind: Call, Target: 4014, Callee: 293}}},                                                                        // 4012 mqttSource
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 3995}, {Kind: Step, Target: 4005}}},                                                         // 4013 mqttSource
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 571}}},                                                                                      // 4014 mqttSource
	{Rule: 286, Edges: []Edge{{Kind: Accept, Target: 4016, Set: 147}}},                                                                         // 4015 zeromqSource
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 4019, Callee: 368}}},                                                                        // 4016 zeromqSource
	{Rule: 286, Edges: []Edge{{Kind: Accept, Target: 4018, Set: 60}}},                                                                          // 4017 zeromqSource
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 4020, Callee: 298}}},                                                                        // 4018 zeromqSource
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 4017}, {Kind: Step, Target: 4020}}},                                                         // 4019 zeromqSource
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 573}}},                                                                                      // 4020 zeromqSource
	{Rule: 287, Edges: []Edge{{Kind: Accept, Target: 4022, Set: 110}}},                                                                         // 4021 websocketsSource
	{Rule: 287, Edges: []Edge{{Kind: Call, Target: 4025, Callee: 368}}},                                                                        // 4022 websocketsSource
	{Rule: 287, Edges: []Edge{{Kind: Accept, Target: 4024, Set: 60}}},                                                                          // 4023 websocketsSource
	{Rule: 287, Edges: []Edge{{Kind: Call, Target: 4026, Callee: 298}}},                                                                        // 4024 websocketsSource
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 4023}, {Kind: Step, Target: 4026}}},                                                         // 4025 websocketsSource
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 575}}},                                                                                      // 4026 websocketsSource
	{Rule: 288, Edges: []Edge{{Kind: Accept, Target: 4028, Set: 74}}},                                                                          // 4027 syslogSource
	{Rule: 288, Edges: []Edge{{Kind: Call, Target: 4031, Callee: 368}}},                                                                        // 4028 syslogSource
	{Rule: 288, Edges: []Edge{{Kind: Accept, Target: 4030, Set: 60}}},                                                                          // 4029 syslogSource
	{Rule: 288, Edges: []Edge{{Kind: Call, Target: 4032, Callee: 298}}},                                                                        // 4030 syslogSource
	{Rule: 288, Edges: []Edge{{Kind: Step, Target: 4029}, {Kind: Step, Target: 4032}}},                                                         // 4031 syslogSource
	{Rule: 288, Edges: []Edge{{Kind: Step, Target: 577}}},                                                                                      // 4032 syslogSource
	{Rule: 289, Edges: []Edge{{Kind: Accept, Target: 4034, Set: 106}}},                                                                         // 4033 clientSource
	{Rule: 289, Edges: []Edge{{Kind: Accept, Target: 4035, Set: 39}}},                                                                          // 4034 clientSource
	{Rule: 289, Edges: []Edge{{Kind: Call, Target: 4037, Callee: 362}}},                                                                        // 4035 clientSource
	{Rule: 289, Edges: []Edge{{Kind: Call, Target: 4038, Callee: 290}}},                                                                        // 4036 clientSource
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 4036}, {Kind: Step, Target: 4038}}},                                                         // 4037 clientSource
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 4041}}},                                                                                     // 4038 clientSource
	{Rule: 289, Edges: []Edge{{Kind: Accept, Target: 4040, Set: 60}}},                                                                          // 4039 clientSource
	{Rule: 289, Edges: []Edge{{Kind: Call, Target: 4042, Callee: 323}}},                                                                        // 4040 clientSource
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 4039}, {Kind: Step, Target: 4042}}},                                                         // 4041 clientSource
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 579}}},                                                                                      // 4042 clientSource
	{Rule: 290, Edges: []Edge{{Kind: Accept, Target: 4044, Set: 10}}},                                                                          // 4043 requiredUsers
	{Rule: 290, Edges: []Edge{{Kind: Accept, Target: 4045, Set: 25}}},                                                                          // 4044 requiredUsers
	{Rule: 290, Edges: []Edge{{Kind: Call, Target: 4050, Callee: 390}}},                                                                        // 4045 requiredUsers
	{Rule: 290, Edges: []Edge{{Kind: Accept, Target: 4047, Set: 41}}},                                                                          // 4046 requiredUsers
	{Rule: 290, Edges: []Edge{{Kind: Call, Target: 4049, Callee: 390}}},                                                                        // 4047 requiredUsers
	{Rule: 290, Edges: []Edge{{Kind: Step, Target: 4046}}},                                                                                     // 4048 requiredUsers
	{Rule: 290, Edges: []Edge{{Kind: Step, Target: 4052}}},                                                                                     // 4049 requiredUsers
	{Rule: 290, Edges: []Edge{{Kind: Step, Target: 4048}, {Kind: Step, Target: 4051}}},                                                         // 4050 requiredUsers
	{Rule: 290, Edges: []Edge{{Kind: Step, Target: 581}}},                                                                                      // 4051 requiredUsers
	{Rule: 290, Edges: []Edge{{Kind: Step, Target: 4050}}},                                                                                     // 4052 requiredUsers
	{Rule: 291, Edges: []Edge{{Kind: Accept, Target: 4054, Set: 129}}},                                                                         // 4053 instances
	{Rule: 291, Edges: []Edge{{Kind: Call, Target: 4055, Callee: 158}}},                                                                        // 4054 instances
	{Rule: 291, Edges: []Edge{{Kind: Step, Target: 583}}},                                                                                      // 4055 instances
	{Rule: 292, Edges: []Edge{{Kind: Call, Target: 4060, Callee: 294}}},                                                                        // 4056 logMode
	{Rule: 292, Edges: []Edge{{Kind: Call, Target: 4060, Callee: 296}}},                                                                        // 4057 logMode
	{Rule: 292, Edges: []Edge{{Kind: Call, Target: 4060, Callee: 297}}},                                                                        // 4058 logMode
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 4056}, {Kind: Step, Target: 4057}, {Kind: Step, Target: 4058}}},                             // 4059 logMode
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 585}}},                                                                                      // 4060 logMode
	{Rule: 293, Edges: []Edge{{Kind: Call, Target: 4064, Callee: 292}}},                                                                        // 4061 mqttMode
	{Rule: 293, Edges: []Edge{{Kind: Call, Target: 4064, Callee: 298}}},                                                                        // 4062 mqttMode
	{Rule: 293, Edges: []Edge{{Kind: Step, Target: 4061}, {Kind: Step, Target: 4062}}},                                                         // 4063 mqttMode
	{Rule: 293, Edges: []Edge{{Kind: Step, Target: 587}}},                                                                                      // 4064 mqttMode
	{Rule: 294, Edges: []Edge{{Kind: Accept, Target: 4067, Set: 285}}},                                                                         // 4065 ackParallel
	{Rule: 294, Edges: []Edge{{Kind: Call, Target: 4068, Callee: 195}}},                                                                        // 4066 ackParallel
	{Rule: 294, Edges: []Edge{{Kind: Step, Target: 4066}, {Kind: Step, Target: 4068}}},                                                         // 4067 ackParallel
	{Rule: 294, Edges: []Edge{{Kind: Step, Target: 4070}}},                                                                                     // 4068 ackParallel
	{Rule: 294, Edges: []Edge{{Kind: Call, Target: 4071, Callee: 295}}},                                                                        // 4069 ackParallel
	{Rule: 294, Edges: []Edge{{Kind: Step, Target: 4069}, {Kind: Step, Target: 4071}}},                                                         // 4070 ackParallel
	{Rule: 294, Edges: []Edge{{Kind: Step, Target: 4073}}},                                                                                     // 4071 ackParallel
	{Rule: 294, Edges: []Edge{{Kind: Call, Target: 4074, Callee: 193}}},                                                                        // 4072 ackParallel
	{Rule: 294, Edges: []Edge{{Kind: Step, Target: 4072}, {Kind: Step, Target: 4074}}},                                                         // 4073 ackParallel
	{Rule: 294, Edges: []Edge{{Kind: Step, Target: 4076}}},                                                                                     // 4074 ackParallel
	{Rule: 294, Edges: []Edge{{Kind: Call, Target: 4077, Callee: 192}}},                                                                        // 4075 ackParallel
	{Rule: 294, Edges: []Edge{{Kind: Step, Target: 4075}, {Kind: Step, Target: 4077}}},                                                         // 4076 ackParallel
	{Rule: 294, Edges: []Edge{{Kind: Step, Target: 589}}},                                                                                      // 4077 ackParallel
	{Rule: 295, Edges: []Edge{{Kind: Accept, Target: 4079, Set: 171}}},                                                                         // 4078 batchTimeout
	{Rule: 295, Edges: []Edge{{Kind: Accept, Target: 4080, Set: 118}}},                                                                         // 4079 batchTimeout
	{Rule: 295, Edges: []Edge{{Kind: Call, Target: 4081, Callee: 160}}},                                                                        // 4080 batchTimeout
	{Rule: 295, Edges: []Edge{{Kind: Step, Target: 591}}},                                                                                      // 4081 batchTimeout
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 4083, Set: 285}}},                                                                         // 4082 ackSequential
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 4085, Set: 286}}},                                                                         // 4083 ackSequential
	{Rule: 296, Edges: []Edge{{Kind: Call, Target: 4086, Callee: 193}}},                                                                        // 4084 ackSequential
	{Rule: 296, Edges: []Edge{{Kind: Step, Target: 4084}, {Kind: Step, Target: 4086}}},                                                         // 4085 ackSequential
	{Rule: 296, Edges: []Edge{{Kind: Step, Target: 4088}}},                                                                                     // 4086 ackSequential
	{Rule: 296, Edges: []Edge{{Kind: Call, Target: 4089, Callee: 192}}},                                                                        // 4087 ackSequential
	{Rule: 296, Edges: []Edge{{Kind: Step, Target: 4087}, {Kind: Step, Target: 4089}}},                                                         // 4088 ackSequential
	{Rule: 296, Edges: []Edge{{Kind: Step, Target: 593}}},                                                                                      // 4089 ackSequential
	{Rule: 297, Edges: []Edge{{Kind: Accept, Target: 4091, Set: 351}}},                                                                         // 4090 noAckParallel
	{Rule: 297, Edges: []Edge{{Kind: Accept, Target: 4092, Set: 287}}},                                                                         // 4091 noAckParallel
	{Rule: 297, Edges: []Edge{{Kind: Step, Target: 595}}},                                                                                      // 4092 noAckParallel
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 4094, Set: 351}}},                                                                         // 4093 noAckSequential
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 4095, Set: 286}}},                                                                         // 4094 noAckSequential
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 597}}},                                                                                      // 4095 noAckSequential
	{Rule: 299, Edges: []Edge{{Kind: Accept, Target: 4097, Set: 32}}},                                                                          // 4096 quiesce
	{Rule: 299, Edges: []Edge{{Kind: Accept, Target: 4098, Set: 352}}},                                                                         // 4097 quiesce
	{Rule: 299, Edges: []Edge{{Kind: Call, Target: 4099, Callee: 300}}},                                                                        // 4098 quiesce
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 599}}},                                                                                      // 4099 quiesce
	{Rule: 300, Edges: []Edge{{Kind: Accept, Target: 4117, Set: 353}}},                                                                         // 4100 quiesceMode
	{Rule: 300, Edges: []Edge{{Kind: Accept, Target: 4102, Set: 354}}},                                                                         // 4101 quiesceMode
	{Rule: 300, Edges: []Edge{{Kind: Accept, Target: 4103, Set: 85}}},                                                                          // 4102 quiesceMode
	{Rule: 300, Edges: []Edge{{Kind: Accept, Target: 4104, Set: 267}}},                                                                         // 4103 quiesceMode
	{Rule: 300, Edges: []Edge{{Kind: Call, Target: 4109, Callee: 162}}},                                                                        // 4104 quiesceMode
	{Rule: 300, Edges: []Edge{{Kind: Accept, Target: 4106, Set: 32}}},                                                                          // 4105 quiesceMode
	{Rule: 300, Edges: []Edge{{Kind: Accept, Target: 4107, Set: 355}}},                                                                         // 4106 quiesceMode
	{Rule: 300, Edges: []Edge{{Kind: Accept, Target: 4108, Set: 52}}},                                                                          // 4107 quiesceMode
	{Rule: 300, Edges: []Edge{{Kind: Accept, Target: 4110, Set: 356}}},                                                                         // 4108 quiesceMode
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 4105}, {Kind: Step, Target: 4110}}},                                                         // 4109 quiesceMode
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 4117}}},                                                                                     // 4110 quiesceMode
	{Rule: 300, Edges: []Edge{{Kind: Accept, Target: 4117, Set: 52}}},                                                                          // 4111 quiesceMode
	{Rule: 300, Edges: []Edge{{Kind: Accept, Target: 4113, Set: 357}}},                                                                         // 4112 quiesceMode
	{Rule: 300, Edges: []Edge{{Kind: Accept, Target: 4114, Set: 283}}},                                                                         // 4113 quiesceMode
	{Rule: 300, Edges: []Edge{{Kind: Accept, Target: 4115, Set: 358}}},                                                                         // 4114 quiesceMode
	{Rule: 300, Edges: []Edge{{Kind: Call, Target: 4117, Callee: 160}}},                                                                        // 4115 quiesceMode
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 4100}, {Kind: Step, Target: 4101}, {Kind: Step, Target: 4111}, {Kind: Step, Target: 4112}}}, // 4116 quiesceMode
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 601}}},                                                                                      // 4117 quiesceMode
	{Rule: 301, Edges: []Edge{{Kind: Accept, Target: 4119, Set: 359}}},                                                                         // 4118 ingestorEntity
	{Rule: 301, Edges: []Edge{{Kind: Accept, Target: 4138, Set: 332}}},                                                                         // 4119 ingestorEntity
	{Rule: 301, Edges: []Edge{{Kind: Accept, Target: 4121, Set: 360}}},                                                                         // 4120 ingestorEntity
	{Rule: 301, Edges: []Edge{{Kind: Accept, Target: 4138, Set: 337}}},                                                                         // 4121 ingestorEntity
	{Rule: 301, Edges: []Edge{{Kind: Accept, Target: 4123, Set: 145}}},                                                                         // 4122 ingestorEntity
	{Rule: 301, Edges: []Edge{{Kind: Accept, Target: 4138, Set: 361}}},                                                                         // 4123 ingestorEntity
	{Rule: 301, Edges: []Edge{{Kind: Accept, Target: 4125, Set: 140}}},                                                                         // 4124 ingestorEntity
	{Rule: 301, Edges: []Edge{{Kind: Accept, Target: 4138, Set: 362}}},                                                                         // 4125 ingestorEntity
	{Rule: 301, Edges: []Edge{{Kind: Accept, Target: 4127, Set: 143}}},                                                                         // 4126 ingestorEntity
	{Rule: 301, Edges: []Edge{{Kind: Accept, Target: 4138, Set: 342}}},                                                                         // 4127 ingestorEntity
	{Rule: 301, Edges: []Edge{{Kind: Accept, Target: 4129, Set: 147}}},                                                                         // 4128 ingestorEntity
	{Rule: 301, Edges: []Edge{{Kind: Accept, Target: 4138, Set: 363}}},                                                                         // 4129 ingestorEntity
	{Rule: 301, Edges: []Edge{{Kind: Accept, Target: 4131, Set: 109}}},                                                                         // 4130 ingestorEntity
	{Rule: 301, Edges: []Edge{{Kind: Accept, Target: 4138, Set: 364}}},                                                                         // 4131 ingestorEntity
	{Rule: 301, Edges: []Edge{{Kind: Accept, Target: 4133, Set: 110}}},                                                                         // 4132 ingestorEntity
	{Rule: 301, Edges: []Edge{{Kind: Accept, Target: 4138, Set: 365}}},                                                                         // 4133 ingestorEntity
	{Rule: 301, Edges: []Edge{{Kind: Accept, Target: 4135, Set: 74}}},                                                                          // 4134 ingestorEntity
	{Rule: 301, Edges: []Edge{{Kind: Accept, Target: 4138, Set: 366}}},                                                                         // 4135 ingestorEntity
	{Rule: 301, Edges: []Edge{{Kind: Accept, Target: 4138, Set: 106}}},                                                                         // 4136 ingestorEntity
	{Rule: 301, Edges: []Edge{{Kind: Step, Target: 4118}, {Kind: Step, Target: 4120}, {Kind: Step, Target: 4122}, {Kind: Step, Target: 4124}, {Kind: Step, Target: 4126}, {Kind: Step, Target: 4128}, {Kind: Step, Target: 4130}, {Kind: Step, Target: 4132}, {Kind: Step, Target: 4134}, {Kind: Step, Target: 4136}}}, // 4137 ingestorEntity
	{Rule: 301, Edges: []Edge{{Kind: Step, Target: 603}}},                                                          // 4138 ingestorEntity
	{Rule: 302, Edges: []Edge{{Kind: Call, Target: 4141, Callee: 301}}},                                            // 4139 alterIngestor
	{Rule: 302, Edges: []Edge{{Kind: Step, Target: 4139}, {Kind: Step, Target: 4141}}},                             // 4140 alterIngestor
	{Rule: 302, Edges: []Edge{{Kind: Step, Target: 4142}}},                                                         // 4141 alterIngestor
	{Rule: 302, Edges: []Edge{{Kind: Accept, Target: 4143, Set: 174}}},                                             // 4142 alterIngestor
	{Rule: 302, Edges: []Edge{{Kind: Call, Target: 4144, Callee: 374}}},                                            // 4143 alterIngestor
	{Rule: 302, Edges: []Edge{{Kind: Call, Target: 4149, Callee: 303}}},                                            // 4144 alterIngestor
	{Rule: 302, Edges: []Edge{{Kind: Accept, Target: 4146, Set: 41}}},                                              // 4145 alterIngestor
	{Rule: 302, Edges: []Edge{{Kind: Call, Target: 4148, Callee: 303}}},                                            // 4146 alterIngestor
	{Rule: 302, Edges: []Edge{{Kind: Step, Target: 4145}}},                                                         // 4147 alterIngestor
	{Rule: 302, Edges: []Edge{{Kind: Step, Target: 4151}}},                                                         // 4148 alterIngestor
	{Rule: 302, Edges: []Edge{{Kind: Step, Target: 4147}, {Kind: Step, Target: 4150}}},                             // 4149 alterIngestor
	{Rule: 302, Edges: []Edge{{Kind: Step, Target: 605}}},                                                          // 4150 alterIngestor
	{Rule: 302, Edges: []Edge{{Kind: Step, Target: 4149}}},                                                         // 4151 alterIngestor
	{Rule: 303, Edges: []Edge{{Kind: Accept, Target: 4153, Set: 16}}},                                              // 4152 ingestorOperation
	{Rule: 303, Edges: []Edge{{Kind: Accept, Target: 4156, Set: 30}}},                                              // 4153 ingestorOperation
	{Rule: 303, Edges: []Edge{{Kind: Call, Target: 4157, Callee: 266}}},                                            // 4154 ingestorOperation
	{Rule: 303, Edges: []Edge{{Kind: Call, Target: 4157, Callee: 289}}},                                            // 4155 ingestorOperation
	{Rule: 303, Edges: []Edge{{Kind: Step, Target: 4154}, {Kind: Step, Target: 4155}}},                             // 4156 ingestorOperation
	{Rule: 303, Edges: []Edge{{Kind: Step, Target: 4191}}},                                                         // 4157 ingestorOperation
	{Rule: 303, Edges: []Edge{{Kind: Accept, Target: 4159, Set: 16}}},                                              // 4158 ingestorOperation
	{Rule: 303, Edges: []Edge{{Kind: Accept, Target: 4160, Set: 330}}},                                             // 4159 ingestorOperation
	{Rule: 303, Edges: []Edge{{Kind: Accept, Target: 4161, Set: 72}}},                                              // 4160 ingestorOperation
	{Rule: 303, Edges: []Edge{{Kind: Call, Target: 4191, Callee: 366}}},                                            // 4161 ingestorOperation
	{Rule: 303, Edges: []Edge{{Kind: Accept, Target: 4163, Set: 16}}},                                              // 4162 ingestorOperation
	{Rule: 303, Edges: []Edge{{Kind: Call, Target: 4191, Callee: 265}}},                                            // 4163 ingestorOperation
	{Rule: 303, Edges: []Edge{{Kind: Accept, Target: 4165, Set: 52}}},                                              // 4164 ingestorOperation
	{Rule: 303, Edges: []Edge{{Kind: Accept, Target: 4191, Set: 138}}},                                             // 4165 ingestorOperation
	{Rule: 303, Edges: []Edge{{Kind: Accept, Target: 4167, Set: 16}}},                                              // 4166 ingestorOperation
	{Rule: 303, Edges: []Edge{{Kind: Accept, Target: 4168, Set: 268}}},                                             // 4167 ingestorOperation
	{Rule: 303, Edges: []Edge{{Kind: Call, Target: 4191, Callee: 178}}},                                            // 4168 ingestorOperation
	{Rule: 303, Edges: []Edge{{Kind: Accept, Target: 4170, Set: 52}}},                                              // 4169 ingestorOperation
	{Rule: 303, Edges: []Edge{{Kind: Accept, Target: 4171, Set: 268}}},                                             // 4170 ingestorOperation
	{Rule: 303, Edges: []Edge{{Kind: Accept, Target: 4191, Set: 197}}},                                             // 4171 ingestorOperation
	{Rule: 303, Edges: []Edge{{Kind: Accept, Target: 4173, Set: 294}}},                                             // 4172 ingestorOperation
	{Rule: 303, Edges: []Edge{{Kind: Accept, Target: 4174, Set: 295}}},                                             // 4173 ingestorOperation
	{Rule: 303, Edges: []Edge{{Kind: Call, Target: 4191, Callee: 208}}},                                            // 4174 ingestorOperation
	{Rule: 303, Edges: []Edge{{Kind: Accept, Target: 4176, Set: 52}}},                                              // 4175 ingestorOperation
	{Rule: 303, Edges: []Edge{{Kind: Accept, Target: 4177, Set: 295}}},                                             // 4176 ingestorOperation
	{Rule: 303, Edges: []Edge{{Kind: Accept, Target: 4178, Set: 28}}},                                              // 4177 ingestorOperation
	{Rule: 303, Edges: []Edge{{Kind: Call, Target: 4191, Callee: 373}}},                                            // 4178 ingestorOperation
	{Rule: 303, Edges: []Edge{{Kind: Accept, Target: 4180, Set: 16}}},                                              // 4179 ingestorOperation
	{Rule: 303, Edges: []Edge{{Kind: Accept, Target: 4181, Set: 291}}},                                             // 4180 ingestorOperation
	{Rule: 303, Edges: []Edge{{Kind: Accept, Target: 4185, Set: 288}}},                                             // 4181 ingestorOperation
	{Rule: 303, Edges: []Edge{{Kind: Accept, Target: 4186, Set: 289}}},                                             // 4182 ingestorOperation
	{Rule: 303, Edges: []Edge{{Kind: Accept, Target: 4186, Set: 290}}},                                             // 4183 ingestorOperation
	{Rule: 303, Edges: []Edge{{Kind: Call, Target: 4186, Callee: 259}}},                                            // 4184 ingestorOperation
	{Rule: 303, Edges: []Edge{{Kind: Step, Target: 4182}, {Kind: Step, Target: 4183}, {Kind: Step, Target: 4184}}}, // 4185 ingestorOperation
	{Rule: 303, Edges: []Edge{{Kind: Step, Target: 4191}}},                                                         // 4186 ingestorOperation
	{Rule: 303, Edges: []Edge{{Kind: Accept, Target: 4188, Set: 16}}},                                              // 4187 ingestorOperation
	{Rule: 303, Edges: []Edge{{Kind: Accept, Target: 4189, Set: 352}}},                                             // 4188 ingestorOperation
	{Rule: 303, Edges: []Edge{{Kind: Call, Target: 4191, Callee: 300}}},                                            // 4189 ingestorOperation
	{Rule: 303, Edges: []Edge{{Kind: Step, Target: 4152}, {Kind: Step, Target: 4158}, {Kind: Step, Target: 4162}, {Kind: Step, Target: 4164}, {Kind: Step, Target: 4166}, {Kind: Step, Target: 4169}, {Kind: Step, Target: 4172}, {Kind: Step, Target: 4175}, {Kind: Step, Target: 4179}, {Kind: Step, Target: 4187}}}, // 4190 ingestorOperation
	{Rule: 303, Edges: []Edge{{Kind: Step, Target: 607}}},                                                                                      // 4191 ingestorOperation
	{Rule: 304, Edges: []Edge{{Kind: Accept, Target: 4193, Set: 178}}},                                                                         // 4192 createEmitter
	{Rule: 304, Edges: []Edge{{Kind: Call, Target: 4194, Callee: 358}}},                                                                        // 4193 createEmitter
	{Rule: 304, Edges: []Edge{{Kind: Accept, Target: 4195, Set: 30}}},                                                                          // 4194 createEmitter
	{Rule: 304, Edges: []Edge{{Kind: Call, Target: 4199, Callee: 174}}},                                                                        // 4195 createEmitter
	{Rule: 304, Edges: []Edge{{Kind: Call, Target: 4198, Callee: 180}}},                                                                        // 4196 createEmitter
	{Rule: 304, Edges: []Edge{{Kind: Step, Target: 4196}}},                                                                                     // 4197 createEmitter
	{Rule: 304, Edges: []Edge{{Kind: Step, Target: 4201}}},                                                                                     // 4198 createEmitter
	{Rule: 304, Edges: []Edge{{Kind: Step, Target: 4197}, {Kind: Step, Target: 4200}}},                                                         // 4199 createEmitter
	{Rule: 304, Edges: []Edge{{Kind: Step, Target: 4202}}},                                                                                     // 4200 createEmitter
	{Rule: 304, Edges: []Edge{{Kind: Step, Target: 4199}}},                                                                                     // 4201 createEmitter
	{Rule: 304, Edges: []Edge{{Kind: Accept, Target: 4203, Set: 28}}},                                                                          // 4202 createEmitter
	{Rule: 304, Edges: []Edge{{Kind: Call, Target: 4205, Callee: 305}}},                                                                        // 4203 createEmitter
	{Rule: 304, Edges: []Edge{{Kind: Call, Target: 4206, Callee: 191}}},                                                                        // 4204 createEmitter
	{Rule: 304, Edges: []Edge{{Kind: Step, Target: 4204}, {Kind: Step, Target: 4206}}},                                                         // 4205 createEmitter
	{Rule: 304, Edges: []Edge{{Kind: Step, Target: 4208}}},                                                                                     // 4206 createEmitter
	{Rule: 304, Edges: []Edge{{Kind: Call, Target: 4209, Callee: 196}}},                                                                        // 4207 createEmitter
	{Rule: 304, Edges: []Edge{{Kind: Step, Target: 4207}, {Kind: Step, Target: 4209}}},                                                         // 4208 createEmitter
	{Rule: 304, Edges: []Edge{{Kind: Step, Target: 4211}}},                                                                                     // 4209 createEmitter
	{Rule: 304, Edges: []Edge{{Kind: Call, Target: 4212, Callee: 198}}},                                                                        // 4210 createEmitter
	{Rule: 304, Edges: []Edge{{Kind: Step, Target: 4210}, {Kind: Step, Target: 4212}}},                                                         // 4211 createEmitter
	{Rule: 304, Edges: []Edge{{Kind: Step, Target: 609}}},                                                                                      // 4212 createEmitter
	{Rule: 305, Edges: []Edge{{Kind: Call, Target: 4214, Callee: 307}}},                                                                        // 4213 emitTarget
	{Rule: 305, Edges: []Edge{{Kind: Call, Target: 4215, Callee: 306}}},                                                                        // 4214 emitTarget
	{Rule: 305, Edges: []Edge{{Kind: Call, Target: 4216, Callee: 183}}},                                                                        // 4215 emitTarget
	{Rule: 305, Edges: []Edge{{Kind: Step, Target: 4240}}},                                                                                     // 4216 emitTarget
	{Rule: 305, Edges: []Edge{{Kind: Call, Target: 4220, Callee: 327}}},                                                                        // 4217 emitTarget
	{Rule: 305, Edges: []Edge{{Kind: Accept, Target: 4219, Set: 60}}},                                                                          // 4218 emitTarget
	{Rule: 305, Edges: []Edge{{Kind: Call, Target: 4221, Callee: 347}}},                                                                        // 4219 emitTarget
	{Rule: 305, Edges: []Edge{{Kind: Step, Target: 4218}, {Kind: Step, Target: 4221}}},                                                         // 4220 emitTarget
	{Rule: 305, Edges: []Edge{{Kind: Step, Target: 4223}}},                                                                                     // 4221 emitTarget
	{Rule: 305, Edges: []Edge{{Kind: Call, Target: 4224, Callee: 178}}},                                                                        // 4222 emitTarget
	{Rule: 305, Edges: []Edge{{Kind: Step, Target: 4222}, {Kind: Step, Target: 4224}}},                                                         // 4223 emitTarget
	{Rule: 305, Edges: []Edge{{Kind: Step, Target: 4240}}},                                                                                     // 4224 emitTarget
	{Rule: 305, Edges: []Edge{{Kind: Call, Target: 4229, Callee: 345}}},                                                                        // 4225 emitTarget
	{Rule: 305, Edges: []Edge{{Kind: Call, Target: 4230, Callee: 306}}},                                                                        // 4226 emitTarget
	{Rule: 305, Edges: []Edge{{Kind: Accept, Target: 4228, Set: 77}}},                                                                          // 4227 emitTarget
	{Rule: 305, Edges: []Edge{{Kind: Accept, Target: 4230, Set: 367}}},                                                                         // 4228 emitTarget
	{Rule: 305, Edges: []Edge{{Kind: Step, Target: 4226}, {Kind: Step, Target: 4227}}},                                                         // 4229 emitTarget
	{Rule: 305, Edges: []Edge{{Kind: Step, Target: 4231}}},                                                                                     // 4230 emitTarget
	{Rule: 305, Edges: []Edge{{Kind: Call, Target: 4233, Callee: 183}}},                                                                        // 4231 emitTarget
	{Rule: 305, Edges: []Edge{{Kind: Call, Target: 4234, Callee: 349}}},                                                                        // 4232 emitTarget
	{Rule: 305, Edges: []Edge{{Kind: Step, Target: 4232}, {Kind: Step, Target: 4234}}},                                                         // 4233 emitTarget
	{Rule: 305, Edges: []Edge{{Kind: Step, Target: 4240}}},                                                                                     // 4234 emitTarget
	{Rule: 305, Edges: []Edge{{Kind: Call, Target: 4236, Callee: 348}}},                                                                        // 4235 emitTarget
	{Rule: 305, Edges: []Edge{{Kind: Call, Target: 4237, Callee: 183}}},                                                                        // 4236 emitTarget
	{Rule: 305, Edges: []Edge{{Kind: Call, Target: 4238, Callee: 349}}},                                                                        // 4237 emitTarget
	{Rule: 305, Edges: []Edge{{Kind: Step, Target: 4240}}},                                                                                     // 4238 emitTarget
	{Rule: 305, Edges: []Edge{{Kind: Step, Target: 4213}, {Kind: Step, Target: 4217}, {Kind: Step, Target: 4225}, {Kind: Step, Target: 4235}}}, // 4239 emitTarget
	{Rule: 305, Edges: []Edge{{Kind: Step, Target: 611}}},                                                                                      // 4240 emitTarget
	{Rule: 306, Edges: []Edge{{Kind: Accept, Target: 4249, Set: 87}}},                                                                          // 4241 emitEncoding
	{Rule: 306, Edges: []Edge{{Kind: Accept, Target: 4243, Set: 72}}},                                                                          // 4242 emitEncoding
	{Rule: 306, Edges: []Edge{{Kind: Call, Target: 4250, Callee: 366}}},                                                                        // 4243 emitEncoding
	{Rule: 306, Edges: []Edge{{Kind: Accept, Target: 4247, Set: 67}}},                                                                          // 4244 emitEncoding
	{Rule: 306, Edges: []Edge{{Kind: Accept, Target: 4246, Set: 63}}},                                                                          // 4245 emitEncoding
	{Rule: 306, Edges: []Edge{{Kind: Call, Target: 4248, Callee: 361}}},                                                                        // 4246 emitEncoding
	{Rule: 306, Edges: []Edge{{Kind: Step, Target: 4245}, {Kind: Step, Target: 4248}}},                                                         // 4247 emitEncoding
	{Rule: 306, Edges: []Edge{{Kind: Step, Target: 4250}}},                                                                                     // 4248 emitEncoding
	{Rule: 306, Edges: []Edge{{Kind: Step, Target: 4242}, {Kind: Step, Target: 4244}}},                                                         // 4249 emitEncoding
	{Rule: 306, Edges: []Edge{{Kind: Step, Target: 613}}},                                                                                      // 4250 emitEncoding
	{Rule: 307, Edges: []Edge{{Kind: Call, Target: 4264, Callee: 308}}},                                                                        // 4251 codecSink
	{Rule: 307, Edges: []Edge{{Kind: Call, Target: 4264, Callee: 309}}},                                                                        // 4252 codecSink
	{Rule: 307, Edges: []Edge{{Kind: Call, Target: 4264, Callee: 310}}},                                                                        // 4253 codecSink
	{Rule: 307, Edges: []Edge{{Kind: Call, Target: 4264, Callee: 311}}},                                                                        // 4254 codecSink
	{Rule: 307, Edges: []Edge{{Kind: Call, Target: 4264, Callee: 312}}},                                                                        // 4255 codecSink
	{Rule: 307, Edges: []Edge{{Kind: Call, Target: 4264, Callee: 313}}},                                                                        // 4256 codecSink
	{Rule: 307, Edges: []Edge{{Kind: Call, Target: 4264, Callee: 314}}},                                                                        // 4257 codecSink
	{Rule: 307, Edges: []Edge{{Kind: Call, Target: 4264, Callee: 315}}},                                                                        // 4258 codecSink
	{Rule: 307, Edges: []Edge{{Kind: Call, Target: 4264, Callee: 316}}},                                                                        // 4259 codecSink
	{Rule: 307, Edges: []Edge{{Kind: Call, Target: 4264, Callee: 320}}},                                                                        // 4260 codecSink
	{Rule: 307, Edges: []Edge{{Kind: Call, Target: 4264, Callee: 321}}},                                                                        // 4261 codecSink
	{Rule: 307, Edges: []Edge{{Kind: Call, Target: 4264, Callee: 336}}},                                                                        // 4262 codecSink
	{Rule: 307, Edges: []Edge{{Kind: Step, Target: 4251}, {Kind: Step, Target: 4252}, {Kind: Step, Target: 4253}, {Kind: Step, Target: 4254}, {Kind: Step, Target: 4255}, {Kind: Step, Target: 4256}, {Kind: Step, Target: 4257}, {Kind: Step, Target: 4258}, {Kind: Step, Target: 4259}, {Kind: Step, Target: 4260}, {Kind: Step, Target: 4261}, {Kind: Step, Target: 4262}}}, // 4263 codecSink
	{Rule: 307, Edges: []Edge{{Kind: Step, Target: 615}}},                                                          // 4264 codecSink
	{Rule: 308, Edges: []Edge{{Kind: Accept, Target: 4266, Set: 139}}},                                             // 4265 kafkaSink
	{Rule: 308, Edges: []Edge{{Kind: Call, Target: 4267, Callee: 368}}},                                            // 4266 kafkaSink
	{Rule: 308, Edges: []Edge{{Kind: Accept, Target: 4268, Set: 332}}},                                             // 4267 kafkaSink
	{Rule: 308, Edges: []Edge{{Kind: Call, Target: 4271, Callee: 164}}},                                            // 4268 kafkaSink
	{Rule: 308, Edges: []Edge{{Kind: Accept, Target: 4270, Set: 60}}},                                              // 4269 kafkaSink
	{Rule: 308, Edges: []Edge{{Kind: Call, Target: 4272, Callee: 324}}},                                            // 4270 kafkaSink
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 4269}, {Kind: Step, Target: 4272}}},                             // 4271 kafkaSink
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 617}}},                                                          // 4272 kafkaSink
	{Rule: 309, Edges: []Edge{{Kind: Accept, Target: 4274, Set: 140}}},                                             // 4273 natsSink
	{Rule: 309, Edges: []Edge{{Kind: Call, Target: 4275, Callee: 368}}},                                            // 4274 natsSink
	{Rule: 309, Edges: []Edge{{Kind: Accept, Target: 4276, Set: 336}}},                                             // 4275 natsSink
	{Rule: 309, Edges: []Edge{{Kind: Call, Target: 4277, Callee: 164}}},                                            // 4276 natsSink
	{Rule: 309, Edges: []Edge{{Kind: Accept, Target: 4278, Set: 60}}},                                              // 4277 natsSink
	{Rule: 309, Edges: []Edge{{Kind: Call, Target: 4279, Callee: 326}}},                                            // 4278 natsSink
	{Rule: 309, Edges: []Edge{{Kind: Step, Target: 619}}},                                                          // 4279 natsSink
	{Rule: 310, Edges: []Edge{{Kind: Accept, Target: 4281, Set: 141}}},                                             // 4280 pulsarSink
	{Rule: 310, Edges: []Edge{{Kind: Call, Target: 4282, Callee: 368}}},                                            // 4281 pulsarSink
	{Rule: 310, Edges: []Edge{{Kind: Accept, Target: 4283, Set: 332}}},                                             // 4282 pulsarSink
	{Rule: 310, Edges: []Edge{{Kind: Call, Target: 4286, Callee: 164}}},                                            // 4283 pulsarSink
	{Rule: 310, Edges: []Edge{{Kind: Accept, Target: 4285, Set: 60}}},                                              // 4284 pulsarSink
	{Rule: 310, Edges: []Edge{{Kind: Call, Target: 4287, Callee: 324}}},                                            // 4285 pulsarSink
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 4284}, {Kind: Step, Target: 4287}}},                             // 4286 pulsarSink
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 621}}},                                                          // 4287 pulsarSink
	{Rule: 311, Edges: []Edge{{Kind: Accept, Target: 4289, Set: 144}}},                                             // 4288 rabbitmqSink
	{Rule: 311, Edges: []Edge{{Kind: Call, Target: 4290, Callee: 368}}},                                            // 4289 rabbitmqSink
	{Rule: 311, Edges: []Edge{{Kind: Accept, Target: 4291, Set: 337}}},                                             // 4290 rabbitmqSink
	{Rule: 311, Edges: []Edge{{Kind: Call, Target: 4294, Callee: 164}}},                                            // 4291 rabbitmqSink
	{Rule: 311, Edges: []Edge{{Kind: Accept, Target: 4293, Set: 60}}},                                              // 4292 rabbitmqSink
	{Rule: 311, Edges: []Edge{{Kind: Call, Target: 4295, Callee: 324}}},                                            // 4293 rabbitmqSink
	{Rule: 311, Edges: []Edge{{Kind: Step, Target: 4292}, {Kind: Step, Target: 4295}}},                             // 4294 rabbitmqSink
	{Rule: 311, Edges: []Edge{{Kind: Step, Target: 623}}},                                                          // 4295 rabbitmqSink
	{Rule: 312, Edges: []Edge{{Kind: Accept, Target: 4297, Set: 145}}},                                             // 4296 redisSink
	{Rule: 312, Edges: []Edge{{Kind: Accept, Target: 4298, Set: 343}}},                                             // 4297 redisSink
	{Rule: 312, Edges: []Edge{{Kind: Call, Target: 4299, Callee: 368}}},                                            // 4298 redisSink
	{Rule: 312, Edges: []Edge{{Kind: Accept, Target: 4300, Set: 344}}},                                             // 4299 redisSink
	{Rule: 312, Edges: []Edge{{Kind: Call, Target: 4303, Callee: 164}}},                                            // 4300 redisSink
	{Rule: 312, Edges: []Edge{{Kind: Accept, Target: 4302, Set: 60}}},                                              // 4301 redisSink
	{Rule: 312, Edges: []Edge{{Kind: Call, Target: 4304, Callee: 322}}},                                            // 4302 redisSink
	{Rule: 312, Edges: []Edge{{Kind: Step, Target: 4301}, {Kind: Step, Target: 4304}}},                             // 4303 redisSink
	{Rule: 312, Edges: []Edge{{Kind: Step, Target: 625}}},                                                          // 4304 redisSink
	{Rule: 313, Edges: []Edge{{Kind: Accept, Target: 4306, Set: 145}}},                                             // 4305 redisStreamSink
	{Rule: 313, Edges: []Edge{{Kind: Accept, Target: 4307, Set: 346}}},                                             // 4306 redisStreamSink
	{Rule: 313, Edges: []Edge{{Kind: Call, Target: 4308, Callee: 368}}},                                            // 4307 redisStreamSink
	{Rule: 313, Edges: []Edge{{Kind: Accept, Target: 4309, Set: 161}}},                                             // 4308 redisStreamSink
	{Rule: 313, Edges: []Edge{{Kind: Call, Target: 4311, Callee: 164}}},                                            // 4309 redisStreamSink
	{Rule: 313, Edges: []Edge{{Kind: Call, Target: 4312, Callee: 284}}},                                            // 4310 redisStreamSink
	{Rule: 313, Edges: []Edge{{Kind: Step, Target: 4310}, {Kind: Step, Target: 4312}}},                             // 4311 redisStreamSink
	{Rule: 313, Edges: []Edge{{Kind: Step, Target: 4316}}},                                                         // 4312 redisStreamSink
	{Rule: 313, Edges: []Edge{{Kind: Accept, Target: 4314, Set: 368}}},                                             // 4313 redisStreamSink
	{Rule: 313, Edges: []Edge{{Kind: Accept, Target: 4315, Set: 136}}},                                             // 4314 redisStreamSink
	{Rule: 313, Edges: []Edge{{Kind: Call, Target: 4317, Callee: 158}}},                                            // 4315 redisStreamSink
	{Rule: 313, Edges: []Edge{{Kind: Step, Target: 4313}, {Kind: Step, Target: 4317}}},                             // 4316 redisStreamSink
	{Rule: 313, Edges: []Edge{{Kind: Step, Target: 4320}}},                                                         // 4317 redisStreamSink
	{Rule: 313, Edges: []Edge{{Kind: Accept, Target: 4319, Set: 60}}},                                              // 4318 redisStreamSink
	{Rule: 313, Edges: []Edge{{Kind: Call, Target: 4321, Callee: 324}}},                                            // 4319 redisStreamSink
	{Rule: 313, Edges: []Edge{{Kind: Step, Target: 4318}, {Kind: Step, Target: 4321}}},                             // 4320 redisStreamSink
	{Rule: 313, Edges: []Edge{{Kind: Step, Target: 627}}},                                                          // 4321 redisStreamSink
	{Rule: 314, Edges: []Edge{{Kind: Accept, Target: 4323, Set: 146}}},                                             // 4322 mqttSink
	{Rule: 314, Edges: []Edge{{Kind: Call, Target: 4324, Callee: 368}}},                                            // 4323 mqttSink
	{Rule: 314, Edges: []Edge{{Kind: Accept, Target: 4325, Set: 332}}},                                             // 4324 mqttSink
	{Rule: 314, Edges: []Edge{{Kind: Call, Target: 4328, Callee: 164}}},                                            // 4325 mqttSink
	{Rule: 314, Edges: []Edge{{Kind: Accept, Target: 4327, Set: 60}}},                                              // 4326 mqttSink
	{Rule: 314, Edges: []Edge{{Kind: Call, Target: 4329, Callee: 325}}},                                            // 4327 mqttSink
	{Rule: 314, Edges: []Edge{{Kind: Step, Target: 4326}, {Kind: Step, Target: 4329}}},                             // 4328 mqttSink
	{Rule: 314, Edges: []Edge{{Kind: Step, Target: 629}}},                                                          // 4329 mqttSink
	{Rule: 315, Edges: []Edge{{Kind: Accept, Target: 4331, Set: 147}}},                                             // 4330 zeromqSink
	{Rule: 315, Edges: []Edge{{Kind: Call, Target: 4334, Callee: 368}}},                                            // 4331 zeromqSink
	{Rule: 315, Edges: []Edge{{Kind: Accept, Target: 4333, Set: 60}}},                                              // 4332 zeromqSink
	{Rule: 315, Edges: []Edge{{Kind: Call, Target: 4335, Callee: 322}}},                                            // 4333 zeromqSink
	{Rule: 315, Edges: []Edge{{Kind: Step, Target: 4332}, {Kind: Step, Target: 4335}}},                             // 4334 zeromqSink
	{Rule: 315, Edges: []Edge{{Kind: Step, Target: 631}}},                                                          // 4335 zeromqSink
	{Rule: 316, Edges: []Edge{{Kind: Accept, Target: 4337, Set: 148}}},                                             // 4336 sqsSink
	{Rule: 316, Edges: []Edge{{Kind: Call, Target: 4338, Callee: 368}}},                                            // 4337 sqsSink
	{Rule: 316, Edges: []Edge{{Kind: Accept, Target: 4339, Set: 337}}},                                             // 4338 sqsSink
	{Rule: 316, Edges: []Edge{{Kind: Call, Target: 4341, Callee: 319}}},                                            // 4339 sqsSink
	{Rule: 316, Edges: []Edge{{Kind: Call, Target: 4342, Callee: 317}}},                                            // 4340 sqsSink
	{Rule: 316, Edges: []Edge{{Kind: Step, Target: 4340}, {Kind: Step, Target: 4342}}},                             // 4341 sqsSink
	{Rule: 316, Edges: []Edge{{Kind: Step, Target: 4343}}},                                                         // 4342 sqsSink
	{Rule: 316, Edges: []Edge{{Kind: Accept, Target: 4344, Set: 60}}},                                              // 4343 sqsSink
	{Rule: 316, Edges: []Edge{{Kind: Call, Target: 4345, Callee: 318}}},                                            // 4344 sqsSink
	{Rule: 316, Edges: []Edge{{Kind: Step, Target: 633}}},                                                          // 4345 sqsSink
	{Rule: 317, Edges: []Edge{{Kind: Accept, Target: 4347, Set: 369}}},                                             // 4346 fifoGroup
	{Rule: 317, Edges: []Edge{{Kind: Accept, Target: 4351, Set: 304}}},                                             // 4347 fifoGroup
	{Rule: 317, Edges: []Edge{{Kind: Accept, Target: 4349, Set: 30}}},                                              // 4348 fifoGroup
	{Rule: 317, Edges: []Edge{{Kind: Accept, Target: 4352, Set: 127}}},                                             // 4349 fifoGroup
	{Rule: 317, Edges: []Edge{{Kind: Call, Target: 4352, Callee: 134}}},                                            // 4350 fifoGroup
	{Rule: 317, Edges: []Edge{{Kind: Step, Target: 4348}, {Kind: Step, Target: 4350}}},                             // 4351 fifoGroup
	{Rule: 317, Edges: []Edge{{Kind: Step, Target: 635}}},                                                          // 4352 fifoGroup
	{Rule: 318, Edges: []Edge{{Kind: Accept, Target: 4355, Set: 370}}},                                             // 4353 sqsSinkMode
	{Rule: 318, Edges: []Edge{{Kind: Call, Target: 4356, Callee: 192}}},                                            // 4354 sqsSinkMode
	{Rule: 318, Edges: []Edge{{Kind: Step, Target: 4354}, {Kind: Step, Target: 4356}}},                             // 4355 sqsSinkMode
	{Rule: 318, Edges: []Edge{{Kind: Step, Target: 637}}},                                                          // 4356 sqsSinkMode
	{Rule: 319, Edges: []Edge{{Kind: Call, Target: 4362, Callee: 170}}},                                            // 4357 sqsQueue
	{Rule: 319, Edges: []Edge{{Kind: Accept, Target: 4359, Set: 262}}},                                             // 4358 sqsQueue
	{Rule: 319, Edges: []Edge{{Kind: Call, Target: 4361, Callee: 170}}},                                            // 4359 sqsQueue
	{Rule: 319, Edges: []Edge{{Kind: Step, Target: 4358}}},                                                         // 4360 sqsQueue
	{Rule: 319, Edges: []Edge{{Kind: Step, Target: 4364}}},                                                         // 4361 sqsQueue
	{Rule: 319, Edges: []Edge{{Kind: Step, Target: 4360}, {Kind: Step, Target: 4363}}},                             // 4362 sqsQueue
	{Rule: 319, Edges: []Edge{{Kind: Step, Target: 4367}}},                                                         // 4363 sqsQueue
	{Rule: 319, Edges: []Edge{{Kind: Step, Target: 4362}}},                                                         // 4364 sqsQueue
	{Rule: 319, Edges: []Edge{{Kind: Accept, Target: 4366, Set: 251}}},                                             // 4365 sqsQueue
	{Rule: 319, Edges: []Edge{{Kind: Accept, Target: 4368, Set: 369}}},                                             // 4366 sqsQueue
	{Rule: 319, Edges: []Edge{{Kind: Step, Target: 4365}, {Kind: Step, Target: 4368}}},                             // 4367 sqsQueue
	{Rule: 319, Edges: []Edge{{Kind: Step, Target: 4371}}},                                                         // 4368 sqsQueue
	{Rule: 319, Edges: []Edge{{Kind: Accept, Target: 4371, Set: 20}}},                                              // 4369 sqsQueue
	{Rule: 319, Edges: []Edge{{Kind: Step, Target: 4357}, {Kind: Step, Target: 4369}}},                             // 4370 sqsQueue
	{Rule: 319, Edges: []Edge{{Kind: Step, Target: 639}}},                                                          // 4371 sqsQueue
	{Rule: 320, Edges: []Edge{{Kind: Accept, Target: 4373, Set: 142}}},                                             // 4372 sentrySink
	{Rule: 320, Edges: []Edge{{Kind: Call, Target: 4376, Callee: 368}}},                                            // 4373 sentrySink
	{Rule: 320, Edges: []Edge{{Kind: Accept, Target: 4375, Set: 60}}},                                              // 4374 sentrySink
	{Rule: 320, Edges: []Edge{{Kind: Call, Target: 4377, Callee: 347}}},                                            // 4375 sentrySink
	{Rule: 320, Edges: []Edge{{Kind: Step, Target: 4374}, {Kind: Step, Target: 4377}}},                             // 4376 sentrySink
	{Rule: 320, Edges: []Edge{{Kind: Step, Target: 641}}},                                                          // 4377 sentrySink
	{Rule: 321, Edges: []Edge{{Kind: Accept, Target: 4379, Set: 74}}},                                              // 4378 syslogSink
	{Rule: 321, Edges: []Edge{{Kind: Call, Target: 4382, Callee: 368}}},                                            // 4379 syslogSink
	{Rule: 321, Edges: []Edge{{Kind: Accept, Target: 4381, Set: 60}}},                                              // 4380 syslogSink
	{Rule: 321, Edges: []Edge{{Kind: Call, Target: 4383, Callee: 322}}},                                            // 4381 syslogSink
	{Rule: 321, Edges: []Edge{{Kind: Step, Target: 4380}, {Kind: Step, Target: 4383}}},                             // 4382 syslogSink
	{Rule: 321, Edges: []Edge{{Kind: Step, Target: 643}}},                                                          // 4383 syslogSink
	{Rule: 322, Edges: []Edge{{Kind: Accept, Target: 4386, Set: 351}}},                                             // 4384 noAckMode
	{Rule: 322, Edges: []Edge{{Kind: Call, Target: 4387, Callee: 192}}},                                            // 4385 noAckMode
	{Rule: 322, Edges: []Edge{{Kind: Step, Target: 4385}, {Kind: Step, Target: 4387}}},                             // 4386 noAckMode
	{Rule: 322, Edges: []Edge{{Kind: Step, Target: 645}}},                                                          // 4387 noAckMode
	{Rule: 323, Edges: []Edge{{Kind: Accept, Target: 4390, Set: 285}}},                                             // 4388 ackMode
	{Rule: 323, Edges: []Edge{{Kind: Call, Target: 4391, Callee: 194}}},                                            // 4389 ackMode
	{Rule: 323, Edges: []Edge{{Kind: Step, Target: 4389}, {Kind: Step, Target: 4391}}},                             // 4390 ackMode
	{Rule: 323, Edges: []Edge{{Kind: Step, Target: 4393}}},                                                         // 4391 ackMode
	{Rule: 323, Edges: []Edge{{Kind: Call, Target: 4394, Callee: 193}}},                                            // 4392 ackMode
	{Rule: 323, Edges: []Edge{{Kind: Step, Target: 4392}, {Kind: Step, Target: 4394}}},                             // 4393 ackMode
	{Rule: 323, Edges: []Edge{{Kind: Step, Target: 4396}}},                                                         // 4394 ackMode
	{Rule: 323, Edges: []Edge{{Kind: Call, Target: 4397, Callee: 192}}},                                            // 4395 ackMode
	{Rule: 323, Edges: []Edge{{Kind: Step, Target: 4395}, {Kind: Step, Target: 4397}}},                             // 4396 ackMode
	{Rule: 323, Edges: []Edge{{Kind: Step, Target: 647}}},                                                          // 4397 ackMode
	{Rule: 324, Edges: []Edge{{Kind: Call, Target: 4401, Callee: 322}}},                                            // 4398 brokerMode
	{Rule: 324, Edges: []Edge{{Kind: Call, Target: 4401, Callee: 323}}},                                            // 4399 brokerMode
	{Rule: 324, Edges: []Edge{{Kind: Step, Target: 4398}, {Kind: Step, Target: 4399}}},                             // 4400 brokerMode
	{Rule: 324, Edges: []Edge{{Kind: Step, Target: 649}}},                                                          // 4401 brokerMode
	{Rule: 325, Edges: []Edge{{Kind: Accept, Target: 4403, Set: 349}}},                                             // 4402 mqttSinkMode
	{Rule: 325, Edges: []Edge{{Kind: Call, Target: 4406, Callee: 159}}},                                            // 4403 mqttSinkMode
	{Rule: 325, Edges: []Edge{{Kind: Call, Target: 4407, Callee: 192}}},                                            // 4404 mqttSinkMode
	{Rule: 325, Edges: []Edge{{Kind: Call, Target: 4407, Callee: 323}}},                                            // 4405 mqttSinkMode
	{Rule: 325, Edges: []Edge{{Kind: Step, Target: 4404}, {Kind: Step, Target: 4405}, {Kind: Step, Target: 4407}}}, // 4406 mqttSinkMode
	{Rule: 325, Edges: []Edge{{Kind: Step, Target: 651}}},                                                          // 4407 mqttSinkMode
	{Rule: 326, Edges: []Edge{{Kind: Call, Target: 4412, Callee: 322}}},                                            // 4408 natsSinkMode
	{Rule: 326, Edges: []Edge{{Kind: Accept, Target: 4410, Set: 345}}},                                             // 4409 natsSinkMode
	{Rule: 326, Edges: []Edge{{Kind: Call, Target: 4412, Callee: 323}}},                                            // 4410 natsSinkMode
	{Rule: 326, Edges: []Edge{{Kind: Step, Target: 4408}, {Kind: Step, Target: 4409}}},                             // 4411 natsSinkMode
	{Rule: 326, Edges: []Edge{{Kind: Step, Target: 653}}},                                                          // 4412 natsSinkMode
	{Rule: 327, Edges: []Edge{{Kind: Call, Target: 4420, Callee: 328}}},                                            // 4413 rowSink
	{Rule: 327, Edges: []Edge{{Kind: Call, Target: 4420, Callee: 329}}},                                            // 4414 rowSink
	{Rule: 327, Edges: []Edge{{Kind: Call, Target: 4420, Callee: 330}}},                                            // 4415 rowSink
	{Rule: 327, Edges: []Edge{{Kind: Call, Target: 4420, Callee: 331}}},                                            // 4416 rowSink
	{Rule: 327, Edges: []Edge{{Kind: Call, Target: 4420, Callee: 332}}},                                            // 4417 rowSink
	{Rule: 327, Edges: []Edge{{Kind: Call, Target: 4420, Callee: 335}}},                                            // 4418 rowSink
	{Rule: 327, Edges: []Edge{{Kind: Step, Target: 4413}, {Kind: Step, Target: 4414}, {Kind: Step, Target: 4415}, {Kind: Step, Target: 4416}, {Kind: Step, Target: 4417}, {Kind: Step, Target: 4418}}}, // 4419 rowSink
	{Rule: 327, Edges: []Edge{{Kind: Step, Target: 655}}},                                                                                      // 4420 rowSink
	{Rule: 328, Edges: []Edge{{Kind: Accept, Target: 4422, Set: 153}}},                                                                         // 4421 clickhouseSink
	{Rule: 328, Edges: []Edge{{Kind: Call, Target: 4423, Callee: 368}}},                                                                        // 4422 clickhouseSink
	{Rule: 328, Edges: []Edge{{Kind: Accept, Target: 4424, Set: 371}}},                                                                         // 4423 clickhouseSink
	{Rule: 328, Edges: []Edge{{Kind: Accept, Target: 4425, Set: 28}}},                                                                          // 4424 clickhouseSink
	{Rule: 328, Edges: []Edge{{Kind: Accept, Target: 4426, Set: 372}}},                                                                         // 4425 clickhouseSink
	{Rule: 328, Edges: []Edge{{Kind: Call, Target: 4428, Callee: 164}}},                                                                        // 4426 clickhouseSink
	{Rule: 328, Edges: []Edge{{Kind: Call, Target: 4429, Callee: 340}}},                                                                        // 4427 clickhouseSink
	{Rule: 328, Edges: []Edge{{Kind: Step, Target: 4427}, {Kind: Step, Target: 4429}}},                                                         // 4428 clickhouseSink
	{Rule: 328, Edges: []Edge{{Kind: Step, Target: 4431}}},                                                                                     // 4429 clickhouseSink
	{Rule: 328, Edges: []Edge{{Kind: Call, Target: 4432, Callee: 343}}},                                                                        // 4430 clickhouseSink
	{Rule: 328, Edges: []Edge{{Kind: Step, Target: 4430}, {Kind: Step, Target: 4432}}},                                                         // 4431 clickhouseSink
	{Rule: 328, Edges: []Edge{{Kind: Step, Target: 657}}},                                                                                      // 4432 clickhouseSink
	{Rule: 329, Edges: []Edge{{Kind: Accept, Target: 4434, Set: 154}}},                                                                         // 4433 postgresSink
	{Rule: 329, Edges: []Edge{{Kind: Call, Target: 4435, Callee: 368}}},                                                                        // 4434 postgresSink
	{Rule: 329, Edges: []Edge{{Kind: Accept, Target: 4436, Set: 371}}},                                                                         // 4435 postgresSink
	{Rule: 329, Edges: []Edge{{Kind: Accept, Target: 4437, Set: 28}}},                                                                          // 4436 postgresSink
	{Rule: 329, Edges: []Edge{{Kind: Accept, Target: 4438, Set: 372}}},                                                                         // 4437 postgresSink
	{Rule: 329, Edges: []Edge{{Kind: Call, Target: 4440, Callee: 164}}},                                                                        // 4438 postgresSink
	{Rule: 329, Edges: []Edge{{Kind: Call, Target: 4441, Callee: 340}}},                                                                        // 4439 postgresSink
	{Rule: 329, Edges: []Edge{{Kind: Step, Target: 4439}, {Kind: Step, Target: 4441}}},                                                         // 4440 postgresSink
	{Rule: 329, Edges: []Edge{{Kind: Step, Target: 4448}}},                                                                                     // 4441 postgresSink
	{Rule: 329, Edges: []Edge{{Kind: Accept, Target: 4443, Set: 32}}},                                                                          // 4442 postgresSink
	{Rule: 329, Edges: []Edge{{Kind: Accept, Target: 4445, Set: 373}}},                                                                         // 4443 postgresSink
	{Rule: 329, Edges: []Edge{{Kind: Call, Target: 4446, Callee: 342}}},                                                                        // 4444 postgresSink
	{Rule: 329, Edges: []Edge{{Kind: Step, Target: 4444}, {Kind: Step, Target: 4446}}},                                                         // 4445 postgresSink
	{Rule: 329, Edges: []Edge{{Kind: Step, Target: 4447}}},                                                                                     // 4446 postgresSink
	{Rule: 329, Edges: []Edge{{Kind: Call, Target: 4449, Callee: 333}}},                                                                        // 4447 postgresSink
	{Rule: 329, Edges: []Edge{{Kind: Step, Target: 4442}, {Kind: Step, Target: 4449}}},                                                         // 4448 postgresSink
	{Rule: 329, Edges: []Edge{{Kind: Step, Target: 4451}}},                                                                                     // 4449 postgresSink
	{Rule: 329, Edges: []Edge{{Kind: Call, Target: 4452, Callee: 343}}},                                                                        // 4450 postgresSink
	{Rule: 329, Edges: []Edge{{Kind: Step, Target: 4450}, {Kind: Step, Target: 4452}}},                                                         // 4451 postgresSink
	{Rule: 329, Edges: []Edge{{Kind: Step, Target: 659}}},                                                                                      // 4452 postgresSink
	{Rule: 330, Edges: []Edge{{Kind: Accept, Target: 4454, Set: 155}}},                                                                         // 4453 mysqlSink
	{Rule: 330, Edges: []Edge{{Kind: Call, Target: 4455, Callee: 368}}},                                                                        // 4454 mysqlSink
	{Rule: 330, Edges: []Edge{{Kind: Accept, Target: 4456, Set: 371}}},                                                                         // 4455 mysqlSink
	{Rule: 330, Edges: []Edge{{Kind: Accept, Target: 4457, Set: 28}}},                                                                          // 4456 mysqlSink
	{Rule: 330, Edges: []Edge{{Kind: Accept, Target: 4458, Set: 372}}},                                                                         // 4457 mysqlSink
	{Rule: 330, Edges: []Edge{{Kind: Call, Target: 4460, Callee: 164}}},                                                                        // 4458 mysqlSink
	{Rule: 330, Edges: []Edge{{Kind: Call, Target: 4461, Callee: 340}}},                                                                        // 4459 mysqlSink
	{Rule: 330, Edges: []Edge{{Kind: Step, Target: 4459}, {Kind: Step, Target: 4461}}},                                                         // 4460 mysqlSink
	{Rule: 330, Edges: []Edge{{Kind: Step, Target: 4465}}},                                                                                     // 4461 mysqlSink
	{Rule: 330, Edges: []Edge{{Kind: Accept, Target: 4463, Set: 32}}},                                                                          // 4462 mysqlSink
	{Rule: 330, Edges: []Edge{{Kind: Accept, Target: 4464, Set: 373}}},                                                                         // 4463 mysqlSink
	{Rule: 330, Edges: []Edge{{Kind: Call, Target: 4466, Callee: 333}}},                                                                        // 4464 mysqlSink
	{Rule: 330, Edges: []Edge{{Kind: Step, Target: 4462}, {Kind: Step, Target: 4466}}},                                                         // 4465 mysqlSink
	{Rule: 330, Edges: []Edge{{Kind: Step, Target: 4468}}},                                                                                     // 4466 mysqlSink
	{Rule: 330, Edges: []Edge{{Kind: Call, Target: 4469, Callee: 343}}},                                                                        // 4467 mysqlSink
	{Rule: 330, Edges: []Edge{{Kind: Step, Target: 4467}, {Kind: Step, Target: 4469}}},                                                         // 4468 mysqlSink
	{Rule: 330, Edges: []Edge{{Kind: Step, Target: 661}}},                                                                                      // 4469 mysqlSink
	{Rule: 331, Edges: []Edge{{Kind: Accept, Target: 4471, Set: 156}}},                                                                         // 4470 mongodbSink
	{Rule: 331, Edges: []Edge{{Kind: Call, Target: 4472, Callee: 368}}},                                                                        // 4471 mongodbSink
	{Rule: 331, Edges: []Edge{{Kind: Accept, Target: 4473, Set: 371}}},                                                                         // 4472 mongodbSink
	{Rule: 331, Edges: []Edge{{Kind: Accept, Target: 4474, Set: 28}}},                                                                          // 4473 mongodbSink
	{Rule: 331, Edges: []Edge{{Kind: Accept, Target: 4475, Set: 374}}},                                                                         // 4474 mongodbSink
	{Rule: 331, Edges: []Edge{{Kind: Call, Target: 4477, Callee: 164}}},                                                                        // 4475 mongodbSink
	{Rule: 331, Edges: []Edge{{Kind: Call, Target: 4478, Callee: 340}}},                                                                        // 4476 mongodbSink
	{Rule: 331, Edges: []Edge{{Kind: Step, Target: 4476}, {Kind: Step, Target: 4478}}},                                                         // 4477 mongodbSink
	{Rule: 331, Edges: []Edge{{Kind: Step, Target: 4484}}},                                                                                     // 4478 mongodbSink
	{Rule: 331, Edges: []Edge{{Kind: Accept, Target: 4480, Set: 32}}},                                                                          // 4479 mongodbSink
	{Rule: 331, Edges: []Edge{{Kind: Accept, Target: 4481, Set: 373}}},                                                                         // 4480 mongodbSink
	{Rule: 331, Edges: []Edge{{Kind: Call, Target: 4482, Callee: 342}}},                                                                        // 4481 mongodbSink
	{Rule: 331, Edges: []Edge{{Kind: Call, Target: 4483, Callee: 333}}},                                                                        // 4482 mongodbSink
	{Rule: 331, Edges: []Edge{{Kind: Step, Target: 4485}}},                                                                                     // 4483 mongodbSink
	{Rule: 331, Edges: []Edge{{Kind: Step, Target: 4479}, {Kind: Step, Target: 4485}}},                                                         // 4484 mongodbSink
	{Rule: 331, Edges: []Edge{{Kind: Step, Target: 4487}}},                                                                                     // 4485 mongodbSink
	{Rule: 331, Edges: []Edge{{Kind: Call, Target: 4488, Callee: 343}}},                                                                        // 4486 mongodbSink
	{Rule: 331, Edges: []Edge{{Kind: Step, Target: 4486}, {Kind: Step, Target: 4488}}},                                                         // 4487 mongodbSink
	{Rule: 331, Edges: []Edge{{Kind: Step, Target: 663}}},                                                                                      // 4488 mongodbSink
	{Rule: 332, Edges: []Edge{{Kind: Accept, Target: 4490, Set: 375}}},                                                                         // 4489 icebergSink
	{Rule: 332, Edges: []Edge{{Kind: Accept, Target: 4491, Set: 32}}},                                                                          // 4490 icebergSink
	{Rule: 332, Edges: []Edge{{Kind: Accept, Target: 4492, Set: 376}}},                                                                         // 4491 icebergSink
	{Rule: 332, Edges: []Edge{{Kind: Call, Target: 4493, Callee: 368}}},                                                                        // 4492 icebergSink
	{Rule: 332, Edges: []Edge{{Kind: Accept, Target: 4494, Set: 372}}},                                                                         // 4493 icebergSink
	{Rule: 332, Edges: []Edge{{Kind: Call, Target: 4496, Callee: 164}}},                                                                        // 4494 icebergSink
	{Rule: 332, Edges: []Edge{{Kind: Call, Target: 4497, Callee: 340}}},                                                                        // 4495 icebergSink
	{Rule: 332, Edges: []Edge{{Kind: Step, Target: 4495}, {Kind: Step, Target: 4497}}},                                                         // 4496 icebergSink
	{Rule: 332, Edges: []Edge{{Kind: Step, Target: 4498}}},                                                                                     // 4497 icebergSink
	{Rule: 332, Edges: []Edge{{Kind: Accept, Target: 4499, Set: 377}}},                                                                         // 4498 icebergSink
	{Rule: 332, Edges: []Edge{{Kind: Accept, Target: 4500, Set: 20}}},                                                                          // 4499 icebergSink
	{Rule: 332, Edges: []Edge{{Kind: Accept, Target: 4501, Set: 378}}},                                                                         // 4500 icebergSink
	{Rule: 332, Edges: []Edge{{Kind: Call, Target: 4502, Callee: 368}}},                                                                        // 4501 icebergSink
	{Rule: 332, Edges: []Edge{{Kind: Call, Target: 4503, Callee: 344}}},                                                                        // 4502 icebergSink
	{Rule: 332, Edges: []Edge{{Kind: Step, Target: 665}}},                                                                                      // 4503 icebergSink
	{Rule: 333, Edges: []Edge{{Kind: Accept, Target: 4515, Set: 379}}},                                                                         // 4504 conflictAction
	{Rule: 333, Edges: []Edge{{Kind: Accept, Target: 4516, Set: 380}}},                                                                         // 4505 conflictAction
	{Rule: 333, Edges: []Edge{{Kind: Accept, Target: 4510, Set: 381}}},                                                                         // 4506 conflictAction
	{Rule: 333, Edges: []Edge{{Kind: Accept, Target: 4508, Set: 245}}},                                                                         // 4507 conflictAction
	{Rule: 333, Edges: []Edge{{Kind: Accept, Target: 4509, Set: 382}}},                                                                         // 4508 conflictAction
	{Rule: 333, Edges: []Edge{{Kind: Accept, Target: 4511, Set: 20}}},                                                                          // 4509 conflictAction
	{Rule: 333, Edges: []Edge{{Kind: Step, Target: 4507}, {Kind: Step, Target: 4511}}},                                                         // 4510 conflictAction
	{Rule: 333, Edges: []Edge{{Kind: Step, Target: 4513}}},                                                                                     // 4511 conflictAction
	{Rule: 333, Edges: []Edge{{Kind: Call, Target: 4514, Callee: 334}}},                                                                        // 4512 conflictAction
	{Rule: 333, Edges: []Edge{{Kind: Step, Target: 4512}, {Kind: Step, Target: 4514}}},                                                         // 4513 conflictAction
	{Rule: 333, Edges: []Edge{{Kind: Step, Target: 4516}}},                                                                                     // 4514 conflictAction
	{Rule: 333, Edges: []Edge{{Kind: Step, Target: 4505}, {Kind: Step, Target: 4506}}},                                                         // 4515 conflictAction
	{Rule: 333, Edges: []Edge{{Kind: Step, Target: 667}}},                                                                                      // 4516 conflictAction
	{Rule: 334, Edges: []Edge{{Kind: Accept, Target: 4518, Set: 229}}},                                                                         // 4517 conflictDelete
	{Rule: 334, Edges: []Edge{{Kind: Accept, Target: 4519, Set: 173}}},                                                                         // 4518 conflictDelete
	{Rule: 334, Edges: []Edge{{Kind: Accept, Target: 4520, Set: 250}}},                                                                         // 4519 conflictDelete
	{Rule: 334, Edges: []Edge{{Kind: Call, Target: 4521, Callee: 134}}},                                                                        // 4520 conflictDelete
	{Rule: 334, Edges: []Edge{{Kind: Step, Target: 669}}},                                                                                      // 4521 conflictDelete
	{Rule: 335, Edges: []Edge{{Kind: Accept, Target: 4523, Set: 383}}},                                                                         // 4522 parquetSink
	{Rule: 335, Edges: []Edge{{Kind: Call, Target: 4525, Callee: 337}}},                                                                        // 4523 parquetSink
	{Rule: 335, Edges: []Edge{{Kind: Call, Target: 4526, Callee: 340}}},                                                                        // 4524 parquetSink
	{Rule: 335, Edges: []Edge{{Kind: Step, Target: 4524}, {Kind: Step, Target: 4526}}},                                                         // 4525 parquetSink
	{Rule: 335, Edges: []Edge{{Kind: Step, Target: 4528}}},                                                                                     // 4526 parquetSink
	{Rule: 335, Edges: []Edge{{Kind: Call, Target: 4529, Callee: 338}}},                                                                        // 4527 parquetSink
	{Rule: 335, Edges: []Edge{{Kind: Step, Target: 4527}, {Kind: Step, Target: 4529}}},                                                         // 4528 parquetSink
	{Rule: 335, Edges: []Edge{{Kind: Step, Target: 4531}}},                                                                                     // 4529 parquetSink
	{Rule: 335, Edges: []Edge{{Kind: Call, Target: 4532, Callee: 339}}},                                                                        // 4530 parquetSink
	{Rule: 335, Edges: []Edge{{Kind: Step, Target: 4530}, {Kind: Step, Target: 4532}}},                                                         // 4531 parquetSink
	{Rule: 335, Edges: []Edge{{Kind: Step, Target: 4533}}},                                                                                     // 4532 parquetSink
	{Rule: 335, Edges: []Edge{{Kind: Call, Target: 4534, Callee: 344}}},                                                                        // 4533 parquetSink
	{Rule: 335, Edges: []Edge{{Kind: Step, Target: 671}}},                                                                                      // 4534 parquetSink
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4536, Set: 384}}},                                                                         // 4535 linesSink
	{Rule: 336, Edges: []Edge{{Kind: Call, Target: 4538, Callee: 337}}},                                                                        // 4536 linesSink
	{Rule: 336, Edges: []Edge{{Kind: Call, Target: 4539, Callee: 338}}},                                                                        // 4537 linesSink
	{Rule: 336, Edges: []Edge{{Kind: Step, Target: 4537}, {Kind: Step, Target: 4539}}},                                                         // 4538 linesSink
	{Rule: 336, Edges: []Edge{{Kind: Step, Target: 4541}}},                                                                                     // 4539 linesSink
	{Rule: 336, Edges: []Edge{{Kind: Call, Target: 4542, Callee: 339}}},                                                                        // 4540 linesSink
	{Rule: 336, Edges: []Edge{{Kind: Step, Target: 4540}, {Kind: Step, Target: 4542}}},                                                         // 4541 linesSink
	{Rule: 336, Edges: []Edge{{Kind: Step, Target: 4543}}},                                                                                     // 4542 linesSink
	{Rule: 336, Edges: []Edge{{Kind: Call, Target: 4546, Callee: 344}}},                                                                        // 4543 linesSink
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4545, Set: 60}}},                                                                          // 4544 linesSink
	{Rule: 336, Edges: []Edge{{Kind: Call, Target: 4547, Callee: 347}}},                                                                        // 4545 linesSink
	{Rule: 336, Edges: []Edge{{Kind: Step, Target: 4544}, {Kind: Step, Target: 4547}}},                                                         // 4546 linesSink
	{Rule: 336, Edges: []Edge{{Kind: Step, Target: 673}}},                                                                                      // 4547 linesSink
	{Rule: 337, Edges: []Edge{{Kind: Accept, Target: 4549, Set: 32}}},                                                                          // 4548 objectPlace
	{Rule: 337, Edges: []Edge{{Kind: Accept, Target: 4550, Set: 385}}},                                                                         // 4549 objectPlace
	{Rule: 337, Edges: []Edge{{Kind: Call, Target: 4551, Callee: 368}}},                                                                        // 4550 objectPlace
	{Rule: 337, Edges: []Edge{{Kind: Accept, Target: 4552, Set: 377}}},                                                                         // 4551 objectPlace
	{Rule: 337, Edges: []Edge{{Kind: Accept, Target: 4553, Set: 20}}},                                                                          // 4552 objectPlace
	{Rule: 337, Edges: []Edge{{Kind: Step, Target: 675}}},                                                                                      // 4553 objectPlace
	{Rule: 338, Edges: []Edge{{Kind: Accept, Target: 4555, Set: 386}}},                                                                         // 4554 partitionBy
	{Rule: 338, Edges: []Edge{{Kind: Accept, Target: 4556, Set: 137}}},                                                                         // 4555 partitionBy
	{Rule: 338, Edges: []Edge{{Kind: Accept, Target: 4557, Set: 264}}},                                                                         // 4556 partitionBy
	{Rule: 338, Edges: []Edge{{Kind: Call, Target: 4562, Callee: 341}}},                                                                        // 4557 partitionBy
	{Rule: 338, Edges: []Edge{{Kind: Accept, Target: 4559, Set: 41}}},                                                                          // 4558 partitionBy
	{Rule: 338, Edges: []Edge{{Kind: Call, Target: 4561, Callee: 341}}},                                                                        // 4559 partitionBy
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 4558}}},                                                                                     // 4560 partitionBy
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 4564}}},                                                                                     // 4561 partitionBy
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 4560}, {Kind: Step, Target: 4563}}},                                                         // 4562 partitionBy
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 4566}}},                                                                                     // 4563 partitionBy
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 4562}}},                                                                                     // 4564 partitionBy
	{Rule: 338, Edges: []Edge{{Kind: Accept, Target: 4567, Set: 41}}},                                                                          // 4565 partitionBy
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 4565}, {Kind: Step, Target: 4567}}},                                                         // 4566 partitionBy
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 4568}}},                                                                                     // 4567 partitionBy
	{Rule: 338, Edges: []Edge{{Kind: Accept, Target: 4569, Set: 265}}},                                                                         // 4568 partitionBy
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 677}}},                                                                                      // 4569 partitionBy
	{Rule: 339, Edges: []Edge{{Kind: Accept, Target: 4571, Set: 387}}},                                                                         // 4570 compression
	{Rule: 339, Edges: []Edge{{Kind: Accept, Target: 4572, Set: 388}}},                                                                         // 4571 compression
	{Rule: 339, Edges: []Edge{{Kind: Step, Target: 679}}},                                                                                      // 4572 compression
	{Rule: 340, Edges: []Edge{{Kind: Accept, Target: 4574, Set: 328}}},                                                                         // 4573 valuesMap
	{Rule: 340, Edges: []Edge{{Kind: Accept, Target: 4575, Set: 264}}},                                                                         // 4574 valuesMap
	{Rule: 340, Edges: []Edge{{Kind: Call, Target: 4580, Callee: 341}}},                                                                        // 4575 valuesMap
	{Rule: 340, Edges: []Edge{{Kind: Accept, Target: 4577, Set: 41}}},                                                                          // 4576 valuesMap
	{Rule: 340, Edges: []Edge{{Kind: Call, Target: 4579, Callee: 341}}},                                                                        // 4577 valuesMap
	{Rule: 340, Edges: []Edge{{Kind: Step, Target: 4576}}},                                                                                     // 4578 valuesMap
	{Rule: 340, Edges: []Edge{{Kind: Step, Target: 4582}}},                                                                                     // 4579 valuesMap
	{Rule: 340, Edges: []Edge{{Kind: Step, Target: 4578}, {Kind: Step, Target: 4581}}},                                                         // 4580 valuesMap
	{Rule: 340, Edges: []Edge{{Kind: Step, Target: 4584}}},                                                                                     // 4581 valuesMap
	{Rule: 340, Edges: []Edge{{Kind: Step, Target: 4580}}},                                                                                     // 4582 valuesMap
	{Rule: 340, Edges: []Edge{{Kind: Accept, Target: 4585, Set: 41}}},                                                                          // 4583 valuesMap
	{Rule: 340, Edges: []Edge{{Kind: Step, Target: 4583}, {Kind: Step, Target: 4585}}},                                                         // 4584 valuesMap
	{Rule: 340, Edges: []Edge{{Kind: Step, Target: 4586}}},                                                                                     // 4585 valuesMap
	{Rule: 340, Edges: []Edge{{Kind: Accept, Target: 4587, Set: 265}}},                                                                         // 4586 valuesMap
	{Rule: 340, Edges: []Edge{{Kind: Step, Target: 681}}},                                                                                      // 4587 valuesMap
	{Rule: 341, Edges: []Edge{{Kind: Accept, Target: 4589, Set: 20}}},                                                                          // 4588 valueItem
	{Rule: 341, Edges: []Edge{{Kind: Accept, Target: 4590, Set: 198}}},                                                                         // 4589 valueItem
	{Rule: 341, Edges: []Edge{{Kind: Call, Target: 4591, Callee: 134}}},                                                                        // 4590 valueItem
	{Rule: 341, Edges: []Edge{{Kind: Step, Target: 683}}},                                                                                      // 4591 valueItem
	{Rule: 342, Edges: []Edge{{Kind: Accept, Target: 4593, Set: 40}}},                                                                          // 4592 conflictTarget
	{Rule: 342, Edges: []Edge{{Kind: Accept, Target: 4598, Set: 20}}},                                                                          // 4593 conflictTarget
	{Rule: 342, Edges: []Edge{{Kind: Accept, Target: 4595, Set: 41}}},                                                                          // 4594 conflictTarget
	{Rule: 342, Edges: []Edge{{Kind: Accept, Target: 4597, Set: 20}}},                                                                          // 4595 conflictTarget
	{Rule: 342, Edges: []Edge{{Kind: Step, Target: 4594}}},                                                                                     // 4596 conflictTarget
	{Rule: 342, Edges: []Edge{{Kind: Step, Target: 4600}}},                                                                                     // 4597 conflictTarget
	{Rule: 342, Edges: []Edge{{Kind: Step, Target: 4596}, {Kind: Step, Target: 4599}}},                                                         // 4598 conflictTarget
	{Rule: 342, Edges: []Edge{{Kind: Step, Target: 4602}}},                                                                                     // 4599 conflictTarget
	{Rule: 342, Edges: []Edge{{Kind: Step, Target: 4598}}},                                                                                     // 4600 conflictTarget
	{Rule: 342, Edges: []Edge{{Kind: Accept, Target: 4603, Set: 41}}},                                                                          // 4601 conflictTarget
	{Rule: 342, Edges: []Edge{{Kind: Step, Target: 4601}, {Kind: Step, Target: 4603}}},                                                         // 4602 conflictTarget
	{Rule: 342, Edges: []Edge{{Kind: Step, Target: 4604}}},                                                                                     // 4603 conflictTarget
	{Rule: 342, Edges: []Edge{{Kind: Accept, Target: 4605, Set: 42}}},                                                                          // 4604 conflictTarget
	{Rule: 342, Edges: []Edge{{Kind: Step, Target: 685}}},                                                                                      // 4605 conflictTarget
	{Rule: 343, Edges: []Edge{{Kind: Accept, Target: 4607, Set: 6}}},                                                                           // 4606 maxBatch
	{Rule: 343, Edges: []Edge{{Kind: Accept, Target: 4608, Set: 85}}},                                                                          // 4607 maxBatch
	{Rule: 343, Edges: []Edge{{Kind: Accept, Target: 4609, Set: 171}}},                                                                         // 4608 maxBatch
	{Rule: 343, Edges: []Edge{{Kind: Call, Target: 4610, Callee: 158}}},                                                                        // 4609 maxBatch
	{Rule: 343, Edges: []Edge{{Kind: Step, Target: 687}}},                                                                                      // 4610 maxBatch
	{Rule: 344, Edges: []Edge{{Kind: Accept, Target: 4612, Set: 215}}},                                                                         // 4611 commitPolicy
	{Rule: 344, Edges: []Edge{{Kind: Accept, Target: 4613, Set: 281}}},                                                                         // 4612 commitPolicy
	{Rule: 344, Edges: []Edge{{Kind: Call, Target: 4614, Callee: 160}}},                                                                        // 4613 commitPolicy
	{Rule: 344, Edges: []Edge{{Kind: Accept, Target: 4615, Set: 85}}},                                                                          // 4614 commitPolicy
	{Rule: 344, Edges: []Edge{{Kind: Accept, Target: 4616, Set: 267}}},                                                                         // 4615 commitPolicy
	{Rule: 344, Edges: []Edge{{Kind: Call, Target: 4617, Callee: 162}}},                                                                        // 4616 commitPolicy
	{Rule: 344, Edges: []Edge{{Kind: Step, Target: 689}}},                                                                                      // 4617 commitPolicy
	{Rule: 345, Edges: []Edge{{Kind: Accept, Target: 4619, Set: 109}}},                                                                         // 4618 httpSink
	{Rule: 345, Edges: []Edge{{Kind: Call, Target: 4621, Callee: 368}}},                                                                        // 4619 httpSink
	{Rule: 345, Edges: []Edge{{Kind: Call, Target: 4622, Callee: 346}}},                                                                        // 4620 httpSink
	{Rule: 345, Edges: []Edge{{Kind: Step, Target: 4620}, {Kind: Step, Target: 4622}}},                                                         // 4621 httpSink
	{Rule: 345, Edges: []Edge{{Kind: Step, Target: 4623}}},                                                                                     // 4622 httpSink
	{Rule: 345, Edges: []Edge{{Kind: Accept, Target: 4624, Set: 62}}},                                                                          // 4623 httpSink
	{Rule: 345, Edges: []Edge{{Kind: Call, Target: 4627, Callee: 134}}},                                                                        // 4624 httpSink
	{Rule: 345, Edges: []Edge{{Kind: Accept, Target: 4626, Set: 60}}},                                                                          // 4625 httpSink
	{Rule: 345, Edges: []Edge{{Kind: Call, Target: 4628, Callee: 347}}},                                                                        // 4626 httpSink
	{Rule: 345, Edges: []Edge{{Kind: Step, Target: 4625}, {Kind: Step, Target: 4628}}},                                                         // 4627 httpSink
	{Rule: 345, Edges: []Edge{{Kind: Step, Target: 691}}},                                                                                      // 4628 httpSink
	{Rule: 346, Edges: []Edge{{Kind: Accept, Target: 4630, Set: 389}}},                                                                         // 4629 method
	{Rule: 346, Edges: []Edge{{Kind: Call, Target: 4631, Callee: 134}}},                                                                        // 4630 method
	{Rule: 346, Edges: []Edge{{Kind: Step, Target: 693}}},                                                                                      // 4631 method
	{Rule: 347, Edges: []Edge{{Kind: Accept, Target: 4634, Set: 285}}},                                                                         // 4632 requestMode
	{Rule: 347, Edges: []Edge{{Kind: Call, Target: 4635, Callee: 192}}},                                                                        // 4633 requestMode
	{Rule: 347, Edges: []Edge{{Kind: Step, Target: 4633}, {Kind: Step, Target: 4635}}},                                                         // 4634 requestMode
	{Rule: 347, Edges: []Edge{{Kind: Step, Target: 695}}},                                                                                      // 4635 requestMode
	{Rule: 348, Edges: []Edge{{Kind: Accept, Target: 4637, Set: 106}}},                                                                         // 4636 clientSink
	{Rule: 348, Edges: []Edge{{Kind: Accept, Target: 4638, Set: 39}}},                                                                          // 4637 clientSink
	{Rule: 348, Edges: []Edge{{Kind: Call, Target: 4640, Callee: 362}}},                                                                        // 4638 clientSink
	{Rule: 348, Edges: []Edge{{Kind: Call, Target: 4641, Callee: 290}}},                                                                        // 4639 clientSink
	{Rule: 348, Edges: []Edge{{Kind: Step, Target: 4639}, {Kind: Step, Target: 4641}}},                                                         // 4640 clientSink
	{Rule: 348, Edges: []Edge{{Kind: Step, Target: 4644}}},                                                                                     // 4641 clientSink
	{Rule: 348, Edges: []Edge{{Kind: Accept, Target: 4643, Set: 60}}},                                                                          // 4642 clientSink
	{Rule: 348, Edges: []Edge{{Kind: Call, Target: 4645, Callee: 323}}},                                                                        // 4643 clientSink
	{Rule: 348, Edges: []Edge{{Kind: Step, Target: 4642}, {Kind: Step, Target: 4645}}},                                                         // 4644 clientSink
	{Rule: 348, Edges: []Edge{{Kind: Step, Target: 697}}},                                                                                      // 4645 clientSink
	{Rule: 349, Edges: []Edge{{Kind: Accept, Target: 4647, Set: 171}}},                                                                         // 4646 clientBatch
	{Rule: 349, Edges: []Edge{{Kind: Accept, Target: 4648, Set: 85}}},                                                                          // 4647 clientBatch
	{Rule: 349, Edges: []Edge{{Kind: Accept, Target: 4649, Set: 308}}},                                                                         // 4648 clientBatch
	{Rule: 349, Edges: []Edge{{Kind: Call, Target: 4650, Callee: 158}}},                                                                        // 4649 clientBatch
	{Rule: 349, Edges: []Edge{{Kind: Accept, Target: 4651, Set: 85}}},                                                                          // 4650 clientBatch
	{Rule: 349, Edges: []Edge{{Kind: Accept, Target: 4652, Set: 267}}},                                                                         // 4651 clientBatch
	{Rule: 349, Edges: []Edge{{Kind: Call, Target: 4653, Callee: 162}}},                                                                        // 4652 clientBatch
	{Rule: 349, Edges: []Edge{{Kind: Step, Target: 699}}},                                                                                      // 4653 clientBatch
	{Rule: 350, Edges: []Edge{{Kind: Accept, Target: 4655, Set: 178}}},                                                                         // 4654 alterEmitter
	{Rule: 350, Edges: []Edge{{Kind: Call, Target: 4656, Callee: 384}}},                                                                        // 4655 alterEmitter
	{Rule: 350, Edges: []Edge{{Kind: Call, Target: 4661, Callee: 351}}},                                                                        // 4656 alterEmitter
	{Rule: 350, Edges: []Edge{{Kind: Accept, Target: 4658, Set: 41}}},                                                                          // 4657 alterEmitter
	{Rule: 350, Edges: []Edge{{Kind: Call, Target: 4660, Callee: 351}}},                                                                        // 4658 alterEmitter
	{Rule: 350, Edges: []Edge{{Kind: Step, Target: 4657}}},                                                                                     // 4659 alterEmitter
	{Rule: 350, Edges: []Edge{{Kind: Step, Target: 4663}}},                                                                                     // 4660 alterEmitter
	{Rule: 350, Edges: []Edge{{Kind: Step, Target: 4659}, {Kind: Step, Target: 4662}}},                                                         // 4661 alterEmitter
	{Rule: 350, Edges: []Edge{{Kind: Step, Target: 4665}}},                                                                                     // 4662 alterEmitter
	{Rule: 350, Edges: []Edge{{Kind: Step, Target: 4661}}},                                                                                     // 4663 alterEmitter
	{Rule: 350, Edges: []Edge{{Kind: Accept, Target: 4666, Set: 390}}},                                                                         // 4664 alterEmitter
	{Rule: 350, Edges: []Edge{{Kind: Step, Target: 4664}, {Kind: Step, Target: 4666}}},                                                         // 4665 alterEmitter
	{Rule: 350, Edges: []Edge{{Kind: Step, Target: 701}}},                                                                                      // 4666 alterEmitter
	{Rule: 351, Edges: []Edge{{Kind: Call, Target: 4697, Callee: 214}}},                                                                        // 4667 emitterOperation
	{Rule: 351, Edges: []Edge{{Kind: Accept, Target: 4669, Set: 16}}},                                                                          // 4668 emitterOperation
	{Rule: 351, Edges: []Edge{{Kind: Accept, Target: 4678, Set: 28}}},                                                                          // 4669 emitterOperation
	{Rule: 351, Edges: []Edge{{Kind: Call, Target: 4679, Callee: 307}}},                                                                        // 4670 emitterOperation
	{Rule: 351, Edges: []Edge{{Kind: Call, Target: 4674, Callee: 327}}},                                                                        // 4671 emitterOperation
	{Rule: 351, Edges: []Edge{{Kind: Accept, Target: 4673, Set: 60}}},                                                                          // 4672 emitterOperation
	{Rule: 351, Edges: []Edge{{Kind: Call, Target: 4675, Callee: 347}}},                                                                        // 4673 emitterOperation
	{Rule: 351, Edges: []Edge{{Kind: Step, Target: 4672}, {Kind: Step, Target: 4675}}},                                                         // 4674 emitterOperation
	{Rule: 351, Edges: []Edge{{Kind: Step, Target: 4679}}},                                                                                     // 4675 emitterOperation
	{Rule: 351, Edges: []Edge{{Kind: Call, Target: 4679, Callee: 345}}},                                                                        // 4676 emitterOperation
	{Rule: 351, Edges: []Edge{{Kind: Call, Target: 4679, Callee: 348}}},                                                                        // 4677 emitterOperation
	{Rule: 351, Edges: []Edge{{Kind: Step, Target: 4670}, {Kind: Step, Target: 4671}, {Kind: Step, Target: 4676}, {Kind: Step, Target: 4677}}}, // 4678 emitterOperation
	{Rule: 351, Edges: []Edge{{Kind: Step, Target: 4697}}},                                                                                     // 4679 emitterOperation
	{Rule: 351, Edges: []Edge{{Kind: Accept, Target: 4681, Set: 16}}},                                                                          // 4680 emitterOperation
	{Rule: 351, Edges: []Edge{{Kind: Accept, Target: 4682, Set: 60}}},                                                                          // 4681 emitterOperation
	{Rule: 351, Edges: []Edge{{Kind: Call, Target: 4697, Callee: 352}}},                                                                        // 4682 emitterOperation
	{Rule: 351, Edges: []Edge{{Kind: Accept, Target: 4684, Set: 16}}},                                                                          // 4683 emitterOperation
	{Rule: 351, Edges: []Edge{{Kind: Accept, Target: 4685, Set: 106}}},                                                                         // 4684 emitterOperation
	{Rule: 351, Edges: []Edge{{Kind: Call, Target: 4697, Callee: 368}}},                                                                        // 4685 emitterOperation
	{Rule: 351, Edges: []Edge{{Kind: Accept, Target: 4687, Set: 16}}},                                                                          // 4686 emitterOperation
	{Rule: 351, Edges: []Edge{{Kind: Accept, Target: 4688, Set: 87}}},                                                                          // 4687 emitterOperation
	{Rule: 351, Edges: []Edge{{Kind: Accept, Target: 4689, Set: 72}}},                                                                          // 4688 emitterOperation
	{Rule: 351, Edges: []Edge{{Kind: Call, Target: 4697, Callee: 366}}},                                                                        // 4689 emitterOperation
	{Rule: 351, Edges: []Edge{{Kind: Accept, Target: 4691, Set: 52}}},                                                                          // 4690 emitterOperation
	{Rule: 351, Edges: []Edge{{Kind: Accept, Target: 4697, Set: 87}}},                                                                          // 4691 emitterOperation
	{Rule: 351, Edges: []Edge{{Kind: Accept, Target: 4693, Set: 16}}},                                                                          // 4692 emitterOperation
	{Rule: 351, Edges: []Edge{{Kind: Call, Target: 4697, Callee: 191}}},                                                                        // 4693 emitterOperation
	{Rule: 351, Edges: []Edge{{Kind: Accept, Target: 4695, Set: 16}}},                                                                          // 4694 emitterOperation
	{Rule: 351, Edges: []Edge{{Kind: Call, Target: 4697, Callee: 344}}},                                                                        // 4695 emitterOperation
	{Rule: 351, Edges: []Edge{{Kind: Step, Target: 4667}, {Kind: Step, Target: 4668}, {Kind: Step, Target: 4680}, {Kind: Step, Target: 4683}, {Kind: Step, Target: 4686}, {Kind: Step, Target: 4690}, {Kind: Step, Target: 4692}, {Kind: Step, Target: 4694}}}, // 4696 emitterOperation
	{Rule: 351, Edges: []Edge{{Kind: Step, Target: 703}}},                                                                                      // 4697 emitterOperation
	{Rule: 352, Edges: []Edge{{Kind: Call, Target: 4704, Callee: 324}}},                                                                        // 4698 anySinkMode
	{Rule: 352, Edges: []Edge{{Kind: Call, Target: 4704, Callee: 325}}},                                                                        // 4699 anySinkMode
	{Rule: 352, Edges: []Edge{{Kind: Accept, Target: 4701, Set: 345}}},                                                                         // 4700 anySinkMode
	{Rule: 352, Edges: []Edge{{Kind: Call, Target: 4704, Callee: 323}}},                                                                        // 4701 anySinkMode
	{Rule: 352, Edges: []Edge{{Kind: Call, Target: 4704, Callee: 318}}},                                                                        // 4702 anySinkMode
	{Rule: 352, Edges: []Edge{{Kind: Step, Target: 4698}, {Kind: Step, Target: 4699}, {Kind: Step, Target: 4700}, {Kind: Step, Target: 4702}}}, // 4703 anySinkMode
	{Rule: 352, Edges: []Edge{{Kind: Step, Target: 705}}},                                                                                      // 4704 anySinkMode
	{Rule: 353, Edges: []Edge{{Kind: Refuse, Target: 4706, Set: 391}}},                                                                         // 4705 word
	{Rule: 353, Edges: []Edge{{Kind: Step, Target: 707}}},                                                                                      // 4706 word
	{Rule: 354, Edges: []Edge{{Kind: Refuse, Target: 4708, Set: 391}}},                                                                         // 4707 name
	{Rule: 354, Edges: []Edge{{Kind: Step, Target: 709}}},                                                                                      // 4708 name
	{Rule: 355, Edges: []Edge{{Kind: Refuse, Target: 4710, Set: 392}}},                                                                         // 4709 relayName
	{Rule: 355, Edges: []Edge{{Kind: Step, Target: 711}}},                                                                                      // 4710 relayName
	{Rule: 356, Edges: []Edge{{Kind: Refuse, Target: 4712, Set: 393}}},                                                                         // 4711 ident
	{Rule: 356, Edges: []Edge{{Kind: Step, Target: 713}}},                                                                                      // 4712 ident
	{Rule: 357, Edges: []Edge{{Kind: Refuse, Target: 4714, Set: 394}}},                                                                         // 4713 instantWord
	{Rule: 357, Edges: []Edge{{Kind: Step, Target: 715}}},                                                                                      // 4714 instantWord
	{Rule: 358, Edges: []Edge{{Kind: Call, Target: 4716, Callee: 354}}},                                                                        // 4715 freshName
	{Rule: 358, Edges: []Edge{{Kind: Step, Target: 717}}},                                                                                      // 4716 freshName
	{Rule: 359, Edges: []Edge{{Kind: Call, Target: 4718, Callee: 355}}},                                                                        // 4717 freshRelay
	{Rule: 359, Edges: []Edge{{Kind: Step, Target: 719}}},                                                                                      // 4718 freshRelay
	{Rule: 360, Edges: []Edge{{Kind: Call, Target: 4720, Callee: 354}}},                                                                        // 4719 freshField
	{Rule: 360, Edges: []Edge{{Kind: Step, Target: 721}}},                                                                                      // 4720 freshField
	{Rule: 361, Edges: []Edge{{Kind: Call, Target: 4722, Callee: 354}}},                                                                        // 4721 field
	{Rule: 361, Edges: []Edge{{Kind: Step, Target: 723}}},                                                                                      // 4722 field
	{Rule: 362, Edges: []Edge{{Kind: Call, Target: 4724, Callee: 354}}},                                                                        // 4723 schemaRef
	{Rule: 362, Edges: []Edge{{Kind: Step, Target: 725}}},                                                                                      // 4724 schemaRef
	{Rule: 363, Edges: []Edge{{Kind: Call, Target: 4726, Callee: 354}}},                                                                        // 4725 jsonWireSchemaRef
	{Rule: 363, Edges: []Edge{{Kind: Step, Target: 727}}},                                                                                      // 4726 jsonWireSchemaRef
	{Rule: 364, Edges: []Edge{{Kind: Call, Target: 4728, Callee: 354}}},                                                                        // 4727 cborWireSchemaRef
	{Rule: 364, Edges: []Edge{{Kind: Step, Target: 729}}},                                                                                      // 4728 cborWireSchemaRef
	{Rule: 365, Edges: []Edge{{Kind: Call, Target: 4730, Callee: 354}}},                                                                        // 4729 avroWireSchemaRef
	{Rule: 365, Edges: []Edge{{Kind: Step, Target: 731}}},                                                                                      // 4730 avroWireSchemaRef
	{Rule: 366, Edges: []Edge{{Kind: Call, Target: 4732, Callee: 354}}},                                                                        // 4731 codecRef
	{Rule: 366, Edges: []Edge{{Kind: Step, Target: 733}}},                                                                                      // 4732 codecRef
	{Rule: 367, Edges: []Edge{{Kind: Call, Target: 4734, Callee: 354}}},                                                                        // 4733 resourceRef
	{Rule: 367, Edges: []Edge{{Kind: Step, Target: 735}}},                                                                                      // 4734 resourceRef
	{Rule: 368, Edges: []Edge{{Kind: Call, Target: 4736, Callee: 354}}},                                                                        // 4735 clientRef
	{Rule: 368, Edges: []Edge{{Kind: Step, Target: 737}}},                                                                                      // 4736 clientRef
	{Rule: 369, Edges: []Edge{{Kind: Call, Target: 4738, Callee: 354}}},                                                                        // 4737 vhostRef
	{Rule: 369, Edges: []Edge{{Kind: Step, Target: 739}}},                                                                                      // 4738 vhostRef
	{Rule: 370, Edges: []Edge{{Kind: Call, Target: 4740, Callee: 354}}},                                                                        // 4739 endpointRef
	{Rule: 370, Edges: []Edge{{Kind: Step, Target: 741}}},                                                                                      // 4740 endpointRef
	{Rule: 371, Edges: []Edge{{Kind: Call, Target: 4742, Callee: 354}}},                                                                        // 4741 signalingRef
	{Rule: 371, Edges: []Edge{{Kind: Step, Target: 743}}},                                                                                      // 4742 signalingRef
	{Rule: 372, Edges: []Edge{{Kind: Call, Target: 4744, Callee: 354}}},                                                                        // 4743 branchRef
	{Rule: 372, Edges: []Edge{{Kind: Step, Target: 745}}},                                                                                      // 4744 branchRef
	{Rule: 373, Edges: []Edge{{Kind: Call, Target: 4746, Callee: 355}}},                                                                        // 4745 relayRef
	{Rule: 373, Edges: []Edge{{Kind: Step, Target: 747}}},                                                                                      // 4746 relayRef
	{Rule: 374, Edges: []Edge{{Kind: Call, Target: 4748, Callee: 354}}},                                                                        // 4747 ingestorRef
	{Rule: 374, Edges: []Edge{{Kind: Step, Target: 749}}},                                                                                      // 4748 ingestorRef
	{Rule: 375, Edges: []Edge{{Kind: Call, Target: 4750, Callee: 354}}},                                                                        // 4749 reingestorRef
	{Rule: 375, Edges: []Edge{{Kind: Step, Target: 751}}},                                                                                      // 4750 reingestorRef
	{Rule: 376, Edges: []Edge{{Kind: Call, Target: 4752, Callee: 354}}},                                                                        // 4751 junctionRef
	{Rule: 376, Edges: []Edge{{Kind: Step, Target: 753}}},                                                                                      // 4752 junctionRef
	{Rule: 377, Edges: []Edge{{Kind: Call, Target: 4754, Callee: 354}}},                                                                        // 4753 deduplicatorRef
	{Rule: 377, Edges: []Edge{{Kind: Step, Target: 755}}},                                                                                      // 4754 deduplicatorRef
	{Rule: 378, Edges: []Edge{{Kind: Call, Target: 4756, Callee: 354}}},                                                                        // 4755 reordererRef
	{Rule: 378, Edges: []Edge{{Kind: Step, Target: 757}}},                                                                                      // 4756 reordererRef
	{Rule: 379, Edges: []Edge{{Kind: Call, Target: 4758, Callee: 354}}},                                                                        // 4757 windowRef
	{Rule: 379, Edges: []Edge{{Kind: Step, Target: 759}}},                                                                                      // 4758 windowRef
	{Rule: 380, Edges: []Edge{{Kind: Call, Target: 4760, Callee: 354}}},                                                                        // 4759 correlatorRef
	{Rule: 380, Edges: []Edge{{Kind: Step, Target: 761}}},                                                                                      // 4760 correlatorRef
	{Rule: 381, Edges: []Edge{{Kind: Call, Target: 4762, Callee: 354}}},                                                                        // 4761 inferencerRef
	{Rule: 381, Edges: []Edge{{Kind: Step, Target: 763}}},                                                                                      // 4762 inferencerRef
	{Rule: 382, Edges: []Edge{{Kind: Call, Target: 4764, Callee: 354}}},                                                                        // 4763 wasmRef
	{Rule: 382, Edges: []Edge{{Kind: Step, Target: 765}}},                                                                                      // 4764 wasmRef
	{Rule: 383, Edges: []Edge{{Kind: Call, Target: 4766, Callee: 354}}},                                                                        // 4765 generatorRef
	{Rule: 383, Edges: []Edge{{Kind: Step, Target: 767}}},                                                                                      // 4766 generatorRef
	{Rule: 384, Edges: []Edge{{Kind: Call, Target: 4768, Callee: 354}}},                                                                        // 4767 emitterRef
	{Rule: 384, Edges: []Edge{{Kind: Step, Target: 769}}},                                                                                      // 4768 emitterRef
	{Rule: 385, Edges: []Edge{{Kind: Call, Target: 4770, Callee: 354}}},                                                                        // 4769 placementRef
	{Rule: 385, Edges: []Edge{{Kind: Step, Target: 771}}},                                                                                      // 4770 placementRef
	{Rule: 386, Edges: []Edge{{Kind: Call, Target: 4772, Callee: 354}}},                                                                        // 4771 hashMapRef
	{Rule: 386, Edges: []Edge{{Kind: Step, Target: 773}}},                                                                                      // 4772 hashMapRef
	{Rule: 387, Edges: []Edge{{Kind: Call, Target: 4774, Callee: 354}}},                                                                        // 4773 udfRef
	{Rule: 387, Edges: []Edge{{Kind: Step, Target: 775}}},                                                                                      // 4774 udfRef
	{Rule: 388, Edges: []Edge{{Kind: Call, Target: 4776, Callee: 354}}},                                                                        // 4775 nodeMember
	{Rule: 388, Edges: []Edge{{Kind: Step, Target: 777}}},                                                                                      // 4776 nodeMember
	{Rule: 389, Edges: []Edge{{Kind: Call, Target: 4778, Callee: 354}}},                                                                        // 4777 domainRef
	{Rule: 389, Edges: []Edge{{Kind: Step, Target: 779}}},                                                                                      // 4778 domainRef
	{Rule: 390, Edges: []Edge{{Kind: Call, Target: 4780, Callee: 354}}},                                                                        // 4779 userRef
	{Rule: 390, Edges: []Edge{{Kind: Step, Target: 781}}},                                                                                      // 4780 userRef
	{Rule: 391, Edges: []Edge{{Kind: Call, Target: 4782, Callee: 354}}},                                                                        // 4781 tokenRef
	{Rule: 391, Edges: []Edge{{Kind: Step, Target: 783}}},                                                                                      // 4782 tokenRef
	{Rule: 392, Edges: []Edge{{Kind: Call, Target: 4784, Callee: 354}}},                                                                        // 4783 subscriptionRef
	{Rule: 392, Edges: []Edge{{Kind: Step, Target: 785}}},                                                                                      // 4784 subscriptionRef
	{Rule: 393, Edges: []Edge{{Kind: Call, Target: 4786, Callee: 168}}},                                                                        // 4785 nodeRef
	{Rule: 393, Edges: []Edge{{Kind: Step, Target: 787}}},                                                                                      // 4786 nodeRef
	{Rule: 393}, // 4787 nodeRef
}
