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
	NsplParserRULE_partitions:            168,
	NsplParserRULE_branchLimit:           170,
	NsplParserRULE_alterBranch:           172,
	NsplParserRULE_branchOperation:       174,
	NsplParserRULE_createRelay:           176,
	NsplParserRULE_materializedState:     178,
	NsplParserRULE_alterRelay:            180,
	NsplParserRULE_relayOperation:        182,
	NsplParserRULE_createClient:          184,
	NsplParserRULE_clientType:            186,
	NsplParserRULE_mount:                 188,
	NsplParserRULE_createPlacement:       190,
	NsplParserRULE_nodeMembers:           192,
	NsplParserRULE_nodeTargets:           194,
	NsplParserRULE_alterPlacement:        196,
	NsplParserRULE_placementOperation:    198,
	NsplParserRULE_createHashMap:         200,
	NsplParserRULE_lookup:                202,
	NsplParserRULE_createUdf:             204,
	NsplParserRULE_udfArgument:           206,
	NsplParserRULE_createSubscription:    208,
	NsplParserRULE_sampleRate:            210,
	NsplParserRULE_deleteSubscription:    212,
	NsplParserRULE_dropStatement:         214,
	NsplParserRULE_droppedModel:          216,
	NsplParserRULE_showStatement:         218,
	NsplParserRULE_showCreateDomain:      220,
	NsplParserRULE_modelRef:              222,
	NsplParserRULE_describeStatement:     224,
	NsplParserRULE_describedModel:        226,
	NsplParserRULE_branchBindings:        228,
	NsplParserRULE_branchBinding:         230,
	NsplParserRULE_describeTransaction:   232,
	NsplParserRULE_formatSelector:        234,
	NsplParserRULE_cordonNode:            236,
	NsplParserRULE_uncordonNode:          238,
	NsplParserRULE_drainNode:             240,
	NsplParserRULE_dropNode:              242,
	NsplParserRULE_rebalance:             244,
	NsplParserRULE_relocate:              246,
	NsplParserRULE_relocation:            248,
	NsplParserRULE_movedMember:           250,
	NsplParserRULE_members:               252,
	NsplParserRULE_preferences:           254,
	NsplParserRULE_member:                256,
	NsplParserRULE_useDomain:             258,
	NsplParserRULE_listDomains:           260,
	NsplParserRULE_begin:                 262,
	NsplParserRULE_commit:                264,
	NsplParserRULE_revert:                266,
	NsplParserRULE_attachTransaction:     268,
	NsplParserRULE_backup:                270,
	NsplParserRULE_restore:               272,
	NsplParserRULE_restoreOptions:        274,
	NsplParserRULE_expr:                  276,
	NsplParserRULE_term:                  278,
	NsplParserRULE_comparison:            280,
	NsplParserRULE_primary:               282,
	NsplParserRULE_literal:               284,
	NsplParserRULE_udfCall:               286,
	NsplParserRULE_call:                  288,
	NsplParserRULE_nestedType:            290,
	NsplParserRULE_functionName:          292,
	NsplParserRULE_arguments:             294,
	NsplParserRULE_array:                 296,
	NsplParserRULE_ifExpr:                298,
	NsplParserRULE_caseExpr:              300,
	NsplParserRULE_caseOperand:           302,
	NsplParserRULE_whenArm:               304,
	NsplParserRULE_fieldRef:              306,
	NsplParserRULE_stateRef:              308,
	NsplParserRULE_fieldName:             310,
	NsplParserRULE_scope:                 312,
	NsplParserRULE_castType:              314,
	NsplParserRULE_ifNotExists:           316,
	NsplParserRULE_ifExists:              318,
	NsplParserRULE_orReplace:             320,
	NsplParserRULE_attachment:            322,
	NsplParserRULE_count:                 324,
	NsplParserRULE_unsigned:              326,
	NsplParserRULE_duration:              328,
	NsplParserRULE_durationUnit:          330,
	NsplParserRULE_byteSize:              332,
	NsplParserRULE_byteUnit:              334,
	NsplParserRULE_externalName:          336,
	NsplParserRULE_literalValue:          338,
	NsplParserRULE_resourceBinding:       340,
	NsplParserRULE_versionSelector:       342,
	NsplParserRULE_hostName:              344,
	NsplParserRULE_hostLabel:             346,
	NsplParserRULE_hostAtom:              348,
	NsplParserRULE_configBlock:           350,
	NsplParserRULE_configEntry:           352,
	NsplParserRULE_configValue:           354,
	NsplParserRULE_inputs:                356,
	NsplParserRULE_input:                 358,
	NsplParserRULE_collect:               360,
	NsplParserRULE_filter:                362,
	NsplParserRULE_whereClause:           364,
	NsplParserRULE_branching:             366,
	NsplParserRULE_stateDependency:       368,
	NsplParserRULE_statePolicy:           370,
	NsplParserRULE_defaultSet:            372,
	NsplParserRULE_construction:          374,
	NsplParserRULE_inherit:               376,
	NsplParserRULE_inheritItem:           378,
	NsplParserRULE_setClause:             380,
	NsplParserRULE_assignment:            382,
	NsplParserRULE_setTarget:             384,
	NsplParserRULE_invokeClause:          386,
	NsplParserRULE_invocation:            388,
	NsplParserRULE_flush:                 390,
	NsplParserRULE_retry:                 392,
	NsplParserRULE_ackTimeout:            394,
	NsplParserRULE_ackWindow:             396,
	NsplParserRULE_parallel:              398,
	NsplParserRULE_messageError:          400,
	NsplParserRULE_errorSet:              402,
	NsplParserRULE_generalError:          404,
	NsplParserRULE_route:                 406,
	NsplParserRULE_into:                  408,
	NsplParserRULE_entryRoute:            410,
	NsplParserRULE_entryBranch:           412,
	NsplParserRULE_branchSet:             414,
	NsplParserRULE_setRoute:              416,
	NsplParserRULE_windowRoute:           418,
	NsplParserRULE_wasmRoute:             420,
	NsplParserRULE_addedRoute:            422,
	NsplParserRULE_addedEntryRoute:       424,
	NsplParserRULE_addedSetRoute:         426,
	NsplParserRULE_createReingestor:      428,
	NsplParserRULE_alterReingestor:       430,
	NsplParserRULE_reingestorOperation:   432,
	NsplParserRULE_nodeOperation:         434,
	NsplParserRULE_inputOperation:        436,
	NsplParserRULE_createJunction:        438,
	NsplParserRULE_unnest:                440,
	NsplParserRULE_unnestedList:          442,
	NsplParserRULE_createDeduplicator:    444,
	NsplParserRULE_deduplicateOn:         446,
	NsplParserRULE_maxTime:               448,
	NsplParserRULE_createReorderer:       450,
	NsplParserRULE_orderBy:               452,
	NsplParserRULE_processorOperation:    454,
	NsplParserRULE_alterJunction:         456,
	NsplParserRULE_alterDeduplicator:     458,
	NsplParserRULE_deduplicatorOperation: 460,
	NsplParserRULE_alterReorderer:        462,
	NsplParserRULE_reordererOperation:    464,
	NsplParserRULE_createWindow:          466,
	NsplParserRULE_windowExtent:          468,
	NsplParserRULE_windowStep:            470,
	NsplParserRULE_windowAlignment:       472,
	NsplParserRULE_windowOffset:          474,
	NsplParserRULE_windowLateness:        476,
	NsplParserRULE_windowSession:         478,
	NsplParserRULE_sessionWidth:          480,
	NsplParserRULE_groupBy:               482,
	NsplParserRULE_ranking:               484,
	NsplParserRULE_rankingKey:            486,
	NsplParserRULE_windowBounds:          488,
	NsplParserRULE_messageBound:          490,
	NsplParserRULE_durationBound:         492,
	NsplParserRULE_createCorrelator:      494,
	NsplParserRULE_timeoutAction:         496,
	NsplParserRULE_createInferencer:      498,
	NsplParserRULE_tensorInput:           500,
	NsplParserRULE_tensorDeclaration:     502,
	NsplParserRULE_tensorDimension:       504,
	NsplParserRULE_createWasm:            506,
	NsplParserRULE_resetWasm:             508,
	NsplParserRULE_branchValue:           510,
	NsplParserRULE_signedLiteral:         512,
	NsplParserRULE_number:                514,
	NsplParserRULE_createGenerator:       516,
	NsplParserRULE_alterGenerator:        518,
	NsplParserRULE_generatorOperation:    520,
	NsplParserRULE_createIngestor:        522,
	NsplParserRULE_ingestError:           524,
	NsplParserRULE_generalRoute:          526,
	NsplParserRULE_ingestOrigin:          528,
	NsplParserRULE_decoding:              530,
	NsplParserRULE_placedField:           532,
	NsplParserRULE_decodedField:          534,
	NsplParserRULE_fieldOption:           536,
	NsplParserRULE_timestamp:             538,
	NsplParserRULE_ingestSource:          540,
	NsplParserRULE_kafkaSource:           542,
	NsplParserRULE_tombstoneRule:         544,
	NsplParserRULE_kafkaOffset:           546,
	NsplParserRULE_natsSource:            548,
	NsplParserRULE_endpointSource:        550,
	NsplParserRULE_pathSource:            552,
	NsplParserRULE_endpointMode:          554,
	NsplParserRULE_httpSource:            556,
	NsplParserRULE_nextPage:              558,
	NsplParserRULE_pollCursor:            560,
	NsplParserRULE_prometheusSource:      562,
	NsplParserRULE_pulsarSource:          564,
	NsplParserRULE_rabbitmqSource:        566,
	NsplParserRULE_sqsSource:             568,
	NsplParserRULE_redisSource:           570,
	NsplParserRULE_jetStreamSource:       572,
	NsplParserRULE_redisStreamSource:     574,
	NsplParserRULE_payloadField:          576,
	NsplParserRULE_mqttSource:            578,
	NsplParserRULE_zeromqSource:          580,
	NsplParserRULE_websocketsSource:      582,
	NsplParserRULE_syslogSource:          584,
	NsplParserRULE_clientSource:          586,
	NsplParserRULE_requiredUsers:         588,
	NsplParserRULE_instances:             590,
	NsplParserRULE_logMode:               592,
	NsplParserRULE_mqttMode:              594,
	NsplParserRULE_ackParallel:           596,
	NsplParserRULE_batchTimeout:          598,
	NsplParserRULE_ackSequential:         600,
	NsplParserRULE_noAckParallel:         602,
	NsplParserRULE_noAckSequential:       604,
	NsplParserRULE_quiesce:               606,
	NsplParserRULE_quiesceMode:           608,
	NsplParserRULE_ingestorEntity:        610,
	NsplParserRULE_alterIngestor:         612,
	NsplParserRULE_ingestorOperation:     614,
	NsplParserRULE_createEmitter:         616,
	NsplParserRULE_perPartition:          618,
	NsplParserRULE_emitTarget:            620,
	NsplParserRULE_emitEncoding:          622,
	NsplParserRULE_codecSink:             624,
	NsplParserRULE_kafkaSink:             626,
	NsplParserRULE_natsSink:              628,
	NsplParserRULE_pulsarSink:            630,
	NsplParserRULE_rabbitmqSink:          632,
	NsplParserRULE_redisSink:             634,
	NsplParserRULE_redisStreamSink:       636,
	NsplParserRULE_mqttSink:              638,
	NsplParserRULE_zeromqSink:            640,
	NsplParserRULE_sqsSink:               642,
	NsplParserRULE_fifoGroup:             644,
	NsplParserRULE_sqsSinkMode:           646,
	NsplParserRULE_sqsQueue:              648,
	NsplParserRULE_sentrySink:            650,
	NsplParserRULE_syslogSink:            652,
	NsplParserRULE_noAckMode:             654,
	NsplParserRULE_ackMode:               656,
	NsplParserRULE_brokerMode:            658,
	NsplParserRULE_mqttSinkMode:          660,
	NsplParserRULE_natsSinkMode:          662,
	NsplParserRULE_rowSink:               664,
	NsplParserRULE_clickhouseSink:        666,
	NsplParserRULE_postgresSink:          668,
	NsplParserRULE_mysqlSink:             670,
	NsplParserRULE_mongodbSink:           672,
	NsplParserRULE_icebergSink:           674,
	NsplParserRULE_conflictAction:        676,
	NsplParserRULE_conflictDelete:        678,
	NsplParserRULE_parquetSink:           680,
	NsplParserRULE_linesSink:             682,
	NsplParserRULE_objectPlace:           684,
	NsplParserRULE_partitionBy:           686,
	NsplParserRULE_compression:           688,
	NsplParserRULE_valuesMap:             690,
	NsplParserRULE_valueItem:             692,
	NsplParserRULE_conflictTarget:        694,
	NsplParserRULE_maxBatch:              696,
	NsplParserRULE_commitPolicy:          698,
	NsplParserRULE_httpSink:              700,
	NsplParserRULE_method:                702,
	NsplParserRULE_requestMode:           704,
	NsplParserRULE_clientSink:            706,
	NsplParserRULE_clientBatch:           708,
	NsplParserRULE_alterEmitter:          710,
	NsplParserRULE_emitterOperation:      712,
	NsplParserRULE_anySinkMode:           714,
	NsplParserRULE_word:                  716,
	NsplParserRULE_name:                  718,
	NsplParserRULE_relayName:             720,
	NsplParserRULE_ident:                 722,
	NsplParserRULE_instantWord:           724,
	NsplParserRULE_freshName:             726,
	NsplParserRULE_freshRelay:            728,
	NsplParserRULE_freshField:            730,
	NsplParserRULE_field:                 732,
	NsplParserRULE_schemaRef:             734,
	NsplParserRULE_jsonWireSchemaRef:     736,
	NsplParserRULE_cborWireSchemaRef:     738,
	NsplParserRULE_avroWireSchemaRef:     740,
	NsplParserRULE_codecRef:              742,
	NsplParserRULE_resourceRef:           744,
	NsplParserRULE_clientRef:             746,
	NsplParserRULE_vhostRef:              748,
	NsplParserRULE_endpointRef:           750,
	NsplParserRULE_signalingRef:          752,
	NsplParserRULE_branchRef:             754,
	NsplParserRULE_relayRef:              756,
	NsplParserRULE_ingestorRef:           758,
	NsplParserRULE_reingestorRef:         760,
	NsplParserRULE_junctionRef:           762,
	NsplParserRULE_deduplicatorRef:       764,
	NsplParserRULE_reordererRef:          766,
	NsplParserRULE_windowRef:             768,
	NsplParserRULE_correlatorRef:         770,
	NsplParserRULE_inferencerRef:         772,
	NsplParserRULE_wasmRef:               774,
	NsplParserRULE_generatorRef:          776,
	NsplParserRULE_emitterRef:            778,
	NsplParserRULE_placementRef:          780,
	NsplParserRULE_hashMapRef:            782,
	NsplParserRULE_udfRef:                784,
	NsplParserRULE_nodeMember:            786,
	NsplParserRULE_domainRef:             788,
	NsplParserRULE_userRef:               790,
	NsplParserRULE_tokenRef:              792,
	NsplParserRULE_subscriptionRef:       794,
	NsplParserRULE_nodeRef:               796,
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
	{{415, 415}},                         // 20
	{{249, 249}},                         // 21
	{{199, 199}},                         // 22
	{{414, 414}},                         // 23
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
	{{423, 423}},                         // 40
	{{425, 425}},                         // 41
	{{424, 424}},                         // 42
	{{172, 172}},                         // 43
	{{223, 223}},                         // 44
	{{9, 9}},                             // 45
	{{434, 434}},                         // 46
	{{433, 433}},                         // 47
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
	{{391, 391}},                         // 129
	{{122, 122}},                         // 130
	{{79, 79}},                           // 131
	{{145, 145}},                         // 132
	{{204, 204}},                         // 133
	{{26, 26}},                           // 134
	{{148, 148}},                         // 135
	{{238, 238}},                         // 136
	{{135, 135}},                         // 137
	{{24, 24}},                           // 138
	{{251, 251}},                         // 139
	{{132, 132}},                         // 140
	{{159, 159}},                         // 141
	{{193, 193}},                         // 142
	{{224, 224}},                         // 143
	{{189, 189}},                         // 144
	{{197, 197}},                         // 145
	{{202, 202}},                         // 146
	{{157, 157}},                         // 147
	{{289, 289}},                         // 148
	{{236, 236}},                         // 149
	{{218, 218}},                         // 150
	{{98, 98}},                           // 151
	{{14, 14}},                           // 152
	{{110, 110}},                         // 153
	{{32, 32}},                           // 154
	{{185, 185}},                         // 155
	{{158, 158}},                         // 156
	{{155, 155}},                         // 157
	{{379, 379}},                         // 158
	{{156, 156}},                         // 159
	{{198, 198}},                         // 160
	{{184, 184}},                         // 161
	{{134, 134}},                         // 162
	{{143, 143}},                         // 163
	{{264, 264}},                         // 164
	{{8, 8}},                             // 165
	{{212, 212}},                         // 166
	{{278, 278}},                         // 167
	{{216, 216}, {372, 372}},             // 168
	{{35, 35}},                           // 169
	{{245, 245}},                         // 170
	{{18, 18}, {66, 66}},                 // 171
	{{16, 16}},                           // 172
	{{219, 219}},                         // 173
	{{56, 56}},                           // 174
	{{116, 116}},                         // 175
	{{131, 131}},                         // 176
	{{54, 54}},                           // 177
	{{284, 284}},                         // 178
	{{72, 72}},                           // 179
	{{203, 203}},                         // 180
	{{206, 206}},                         // 181
	{{48, 48}},                           // 182
	{{100, 100}},                         // 183
	{{229, 229}},                         // 184
	{{370, 370}},                         // 185
	{{387, 387}},                         // 186
	{{388, 388}},                         // 187
	{{389, 389}},                         // 188
	{{239, 239}},                         // 189
	{{331, 331}},                         // 190
	{{183, 183}},                         // 191
	{{265, 265}},                         // 192
	{{369, 369}},                         // 193
	{{368, 368}},                         // 194
	{{58, 58}},                           // 195
	{{319, 319}},                         // 196
	{{292, 292}},                         // 197
	{{282, 282}},                         // 198
	{{431, 431}},                         // 199
	{{330, 330}},                         // 200
	{{309, 309}},                         // 201
	{{130, 130}, {329, 329}},             // 202
	{{45, 45}},                           // 203
	{{161, 161}},                         // 204
	{{267, 267}},                         // 205
	{{64, 64}},                           // 206
	{{371, 371}},                         // 207
	{{318, 318}},                         // 208
	{{308, 308}},                         // 209
	{{384, 384}, {390, 390}},             // 210
	{{112, 112}, {299, 299}},             // 211
	{{313, 313}},                         // 212
	{{271, 271}},                         // 213
	{{139, 139}},                         // 214
	{{62, 62}},                           // 215
	{{17, 17}},                           // 216
	{{40, 40}},                           // 217
	{{213, 213}},                         // 218
	{{291, 291}},                         // 219
	{{321, 321}},                         // 220
	{{311, 311}},                         // 221
	{{322, 322}},                         // 222
	{{323, 323}},                         // 223
	{{298, 298}},                         // 224
	{{84, 84}, {207, 207}, {234, 234}},   // 225
	{{297, 297}},                         // 226
	{{324, 324}},                         // 227
	{{326, 326}},                         // 228
	{{306, 306}},                         // 229
	{{7, 7}},                             // 230
	{{173, 173}},                         // 231
	{{162, 162}, {430, 430}},             // 232
	{{438, 440}},                         // 233
	{{430, 430}, {437, 437}, {443, 443}}, // 234
	{{431, 436}, {441, 442}},             // 235
	{{352, 352}},                         // 236
	{{162, 162}},                         // 237
	{{350, 350}},                         // 238
	{{351, 351}, {353, 353}},             // 239
	{{349, 349}},                         // 240
	{{166, 166}},                         // 241
	{{85, 85}, {166, 166}, {257, 257}, {414, 415}}, // 242
	{{427, 427}}, // 243
	{{438, 438}}, // 244
	{{421, 421}}, // 245
	{{422, 422}}, // 246
	{{111, 111}}, // 247
	{{395, 395}}, // 248
	{{396, 396}}, // 249
	{{397, 397}}, // 250
	{{393, 393}}, // 251
	{{394, 394}}, // 252
	{{429, 429}}, // 253
	{{401, 401}}, // 254
	{{21, 21}, {77, 77}, {138, 138}, {151, 151}, {174, 174}, {215, 215}, {398, 400}}, // 255
	{{19, 20}, {51, 51}, {82, 83}, {105, 108}, {243, 243}, {260, 263}, {402, 412}},   // 256
	{{81, 81}},                           // 257
	{{207, 207}},                         // 258
	{{12, 12}, {59, 59}},                 // 259
	{{153, 153}, {413, 413}},             // 260
	{{413, 413}},                         // 261
	{{85, 85}, {257, 257}, {414, 415}},   // 262
	{{136, 136}},                         // 263
	{{430, 430}},                         // 264
	{{41, 41}},                           // 265
	{{419, 419}},                         // 266
	{{420, 420}},                         // 267
	{{37, 37}},                           // 268
	{{232, 232}},                         // 269
	{{89, 89}},                           // 270
	{{22, 22}},                           // 271
	{{266, 266}},                         // 272
	{{209, 209}},                         // 273
	{{234, 234}, {279, 279}},             // 274
	{{55, 55}},                           // 275
	{{117, 117}},                         // 276
	{{5, 5}},                             // 277
	{{80, 80}},                           // 278
	{{137, 137}},                         // 279
	{{21, 21}, {151, 151}, {174, 174}},   // 280
	{{127, 127}},                         // 281
	{{93, 93}},                           // 282
	{{69, 69}},                           // 283
	{{113, 113}},                         // 284
	{{211, 211}},                         // 285
	{{15, 15}},                           // 286
	{{2, 2}},                             // 287
	{{226, 226}},                         // 288
	{{176, 176}},                         // 289
	{{77, 77}},                           // 290
	{{112, 112}},                         // 291
	{{141, 141}},                         // 292
	{{99, 99}},                           // 293
	{{112, 112}, {141, 141}},             // 294
	{{126, 126}},                         // 295
	{{3, 3}, {207, 207}},                 // 296
	{{217, 217}},                         // 297
	{{346, 346}},                         // 298
	{{53, 53}},                           // 299
	{{283, 283}},                         // 300
	{{240, 240}},                         // 301
	{{342, 342}},                         // 302
	{{343, 343}},                         // 303
	{{169, 169}},                         // 304
	{{356, 356}},                         // 305
	{{102, 102}},                         // 306
	{{358, 358}},                         // 307
	{{357, 357}},                         // 308
	{{354, 355}},                         // 309
	{{152, 152}},                         // 310
	{{67, 67}},                           // 311
	{{138, 138}},                         // 312
	{{215, 215}},                         // 313
	{{46, 46}},                           // 314
	{{147, 147}},                         // 315
	{{70, 70}, {136, 136}},               // 316
	{{47, 47}},                           // 317
	{{88, 88}},                           // 318
	{{120, 120}},                         // 319
	{{174, 174}},                         // 320
	{{57, 57}},                           // 321
	{{248, 248}},                         // 322
	{{82, 82}, {107, 107}, {243, 243}},   // 323
	{{68, 68}},                           // 324
	{{150, 150}},                         // 325
	{{317, 317}},                         // 326
	{{320, 320}},                         // 327
	{{101, 101}},                         // 328
	{{294, 294}},                         // 329
	{{274, 274}},                         // 330
	{{430, 430}, {437, 437}},             // 331
	{{52, 52}},                           // 332
	{{242, 242}},                         // 333
	{{255, 255}},                         // 334
	{{345, 345}},                         // 335
	{{84, 84}, {234, 234}, {344, 344}},   // 336
	{{44, 44}},                           // 337
	{{244, 244}},                         // 338
	{{196, 196}},                         // 339
	{{78, 78}},                           // 340
	{{375, 375}},                         // 341
	{{376, 376}},                         // 342
	{{373, 373}},                         // 343
	{{195, 195}},                         // 344
	{{192, 192}},                         // 345
	{{30, 30}},                           // 346
	{{129, 129}},                         // 347
	{{377, 377}},                         // 348
	{{227, 227}},                         // 349
	{{181, 181}},                         // 350
	{{194, 194}},                         // 351
	{{31, 31}},                           // 352
	{{165, 165}},                         // 353
	{{314, 314}},                         // 354
	{{327, 327}},                         // 355
	{{295, 295}},                         // 356
	{{310, 310}},                         // 357
	{{305, 305}, {307, 307}},             // 358
	{{316, 316}},                         // 359
	{{290, 290}},                         // 360
	{{132, 132}, {157, 157}, {193, 193}}, // 361
	{{197, 197}, {236, 236}},             // 362
	{{30, 30}, {377, 377}},               // 363
	{{244, 244}, {377, 377}},             // 364
	{{325, 325}},                         // 365
	{{75, 75}, {312, 312}},               // 366
	{{75, 75}, {296, 296}},               // 367
	{{302, 302}},                         // 368
	{{392, 392}},                         // 369
	{{384, 384}},                         // 370
	{{293, 293}},                         // 371
	{{344, 344}},                         // 372
	{{87, 87}},                           // 373
	{{16, 16}, {231, 231}},               // 374
	{{121, 121}},                         // 375
	{{247, 247}},                         // 376
	{{42, 42}},                           // 377
	{{38, 38}},                           // 378
	{{109, 109}},                         // 379
	{{14, 14}, {98, 98}, {218, 218}},     // 380
	{{140, 140}},                         // 381
	{{28, 28}},                           // 382
	{{60, 60}},                           // 383
	{{163, 163}},                         // 384
	{{269, 269}},                         // 385
	{{374, 374}},                         // 386
	{{383, 383}},                         // 387
	{{381, 381}},                         // 388
	{{14, 14}, {98, 98}, {218, 218}, {379, 379}}, // 389
	{{378, 378}},                         // 390
	{{380, 380}, {382, 382}, {385, 386}}, // 391
	{{303, 303}},                         // 392
	{{300, 300}},                         // 393
	{{414, 415}, {419, 444}},             // 394
	{{21, 21}, {151, 151}, {414, 415}, {419, 444}}, // 395
	{{5, 5}, {7, 7}, {10, 10}, {80, 80}, {85, 85}, {111, 111}, {117, 117}, {127, 127}, {137, 137}, {162, 162}, {166, 166}, {173, 173}, {223, 223}, {228, 228}, {257, 257}, {264, 264}, {282, 282}, {393, 397}, {414, 415}, {419, 444}}, // 396
	{{164, 164}, {414, 415}, {419, 444}}, // 397
}

// states is the rule network; the comments name each state's rule.
var states = [...]State{
	{Rule: 0, Edges: []Edge{{Kind: Step, Target: 798}}},              // 0 statementText
	{Rule: 0, Stop: true},                                            // 1 statementText
	{Rule: 1, Edges: []Edge{{Kind: Step, Target: 801}}},              // 2 expressionText
	{Rule: 1, Stop: true},                                            // 3 expressionText
	{Rule: 2, Edges: []Edge{{Kind: Step, Target: 831}}},              // 4 statement
	{Rule: 2, Stop: true},                                            // 5 statement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 833}}},              // 6 createStatement
	{Rule: 3, Stop: true},                                            // 7 createStatement
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 864}}},              // 8 createNamed
	{Rule: 4, Stop: true},                                            // 9 createNamed
	{Rule: 5, Edges: []Edge{{Kind: Step, Target: 875}}},              // 10 createProcessor
	{Rule: 5, Stop: true},                                            // 11 createProcessor
	{Rule: 6, Edges: []Edge{{Kind: Step, Target: 877}}},              // 12 alterStatement
	{Rule: 6, Stop: true},                                            // 13 alterStatement
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 900}}},              // 14 createDomain
	{Rule: 7, Stop: true},                                            // 15 createDomain
	{Rule: 8, Edges: []Edge{{Kind: Step, Target: 905}}},              // 16 pacedDomain
	{Rule: 8, Stop: true},                                            // 17 pacedDomain
	{Rule: 9, Edges: []Edge{{Kind: Step, Target: 914}}},              // 18 domainPlacement
	{Rule: 9, Stop: true},                                            // 19 domainPlacement
	{Rule: 10, Edges: []Edge{{Kind: Step, Target: 924}}},             // 20 placementPolicy
	{Rule: 10, Stop: true},                                           // 21 placementPolicy
	{Rule: 11, Edges: []Edge{{Kind: Step, Target: 926}}},             // 22 alterDomain
	{Rule: 11, Stop: true},                                           // 23 alterDomain
	{Rule: 12, Edges: []Edge{{Kind: Step, Target: 931}}},             // 24 startDomain
	{Rule: 12, Stop: true},                                           // 25 startDomain
	{Rule: 13, Edges: []Edge{{Kind: Step, Target: 935}}},             // 26 startAt
	{Rule: 13, Stop: true},                                           // 27 startAt
	{Rule: 14, Edges: []Edge{{Kind: Step, Target: 945}}},             // 28 instant
	{Rule: 14, Stop: true},                                           // 29 instant
	{Rule: 15, Edges: []Edge{{Kind: Step, Target: 947}}},             // 30 timeRate
	{Rule: 15, Stop: true},                                           // 31 timeRate
	{Rule: 16, Edges: []Edge{{Kind: Step, Target: 951}}},             // 32 stopDomain
	{Rule: 16, Stop: true},                                           // 33 stopDomain
	{Rule: 17, Edges: []Edge{{Kind: Step, Target: 953}}},             // 34 createUser
	{Rule: 17, Stop: true},                                           // 35 createUser
	{Rule: 18, Edges: []Edge{{Kind: Step, Target: 959}}},             // 36 alterUser
	{Rule: 18, Stop: true},                                           // 37 alterUser
	{Rule: 19, Edges: []Edge{{Kind: Step, Target: 965}}},             // 38 dropDomain
	{Rule: 19, Stop: true},                                           // 39 dropDomain
	{Rule: 20, Edges: []Edge{{Kind: Step, Target: 971}}},             // 40 dropUser
	{Rule: 20, Stop: true},                                           // 41 dropUser
	{Rule: 21, Edges: []Edge{{Kind: Step, Target: 977}}},             // 42 grant
	{Rule: 21, Stop: true},                                           // 43 grant
	{Rule: 22, Edges: []Edge{{Kind: Step, Target: 982}}},             // 44 revoke
	{Rule: 22, Stop: true},                                           // 45 revoke
	{Rule: 23, Edges: []Edge{{Kind: Step, Target: 987}}},             // 46 scopedRight
	{Rule: 23, Stop: true},                                           // 47 scopedRight
	{Rule: 24, Edges: []Edge{{Kind: Step, Target: 994}}},             // 48 showGrants
	{Rule: 24, Stop: true},                                           // 49 showGrants
	{Rule: 25, Edges: []Edge{{Kind: Step, Target: 998}}},             // 50 createToken
	{Rule: 25, Stop: true},                                           // 51 createToken
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 1007}}},            // 52 dropToken
	{Rule: 26, Stop: true},                                           // 53 dropToken
	{Rule: 27, Edges: []Edge{{Kind: Step, Target: 1015}}},            // 54 forUser
	{Rule: 27, Stop: true},                                           // 55 forUser
	{Rule: 28, Edges: []Edge{{Kind: Step, Target: 1018}}},            // 56 createSchema
	{Rule: 28, Stop: true},                                           // 57 createSchema
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 1022}}},            // 58 fieldList
	{Rule: 29, Stop: true},                                           // 59 fieldList
	{Rule: 30, Edges: []Edge{{Kind: Step, Target: 1036}}},            // 60 schemaField
	{Rule: 30, Stop: true},                                           // 61 schemaField
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 1049}}},            // 62 fieldModifiers
	{Rule: 31, Stop: true},                                           // 63 fieldModifiers
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1068}}},            // 64 nervixType
	{Rule: 32, Stop: true},                                           // 65 nervixType
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 1070}}},            // 66 scalarType
	{Rule: 33, Stop: true},                                           // 67 scalarType
	{Rule: 34, Edges: []Edge{{Kind: Step, Target: 1072}}},            // 68 dimension
	{Rule: 34, Stop: true},                                           // 69 dimension
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1074}}},            // 70 alterSchema
	{Rule: 35, Stop: true},                                           // 71 alterSchema
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1109}}},            // 72 schemaOperation
	{Rule: 36, Stop: true},                                           // 73 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1111}}},            // 74 createWireSchema
	{Rule: 37, Stop: true},                                           // 75 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 1150}}},            // 76 wireMode
	{Rule: 38, Stop: true},                                           // 77 wireMode
	{Rule: 39, Edges: []Edge{{Kind: Step, Target: 1153}}},            // 78 jsonField
	{Rule: 39, Stop: true},                                           // 79 jsonField
	{Rule: 40, Edges: []Edge{{Kind: Step, Target: 1165}}},            // 80 fieldPlace
	{Rule: 40, Stop: true},                                           // 81 fieldPlace
	{Rule: 41, Edges: []Edge{{Kind: Step, Target: 1167}}},            // 82 jsonType
	{Rule: 41, Stop: true},                                           // 83 jsonType
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 1169}}},            // 84 avroField
	{Rule: 42, Stop: true},                                           // 85 avroField
	{Rule: 43, Edges: []Edge{{Kind: Step, Target: 1177}}},            // 86 named
	{Rule: 43, Stop: true},                                           // 87 named
	{Rule: 44, Edges: []Edge{{Kind: Step, Target: 1180}}},            // 88 avroType
	{Rule: 44, Stop: true},                                           // 89 avroType
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1182}}},            // 90 alterWireSchema
	{Rule: 45, Stop: true},                                           // 91 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1238}}},            // 92 jsonWireOperation
	{Rule: 46, Stop: true},                                           // 93 jsonWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Step, Target: 1251}}},            // 94 avroWireOperation
	{Rule: 47, Stop: true},                                           // 95 avroWireOperation
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 1274}}},            // 96 wireOperation
	{Rule: 48, Stop: true},                                           // 97 wireOperation
	{Rule: 49, Edges: []Edge{{Kind: Step, Target: 1276}}},            // 98 createCodec
	{Rule: 49, Stop: true},                                           // 99 createCodec
	{Rule: 50, Edges: []Edge{{Kind: Step, Target: 1288}}},            // 100 jsonCodec
	{Rule: 50, Stop: true},                                           // 101 jsonCodec
	{Rule: 51, Edges: []Edge{{Kind: Step, Target: 1298}}},            // 102 cborCodec
	{Rule: 51, Stop: true},                                           // 103 cborCodec
	{Rule: 52, Edges: []Edge{{Kind: Step, Target: 1308}}},            // 104 avroCodec
	{Rule: 52, Stop: true},                                           // 105 avroCodec
	{Rule: 53, Edges: []Edge{{Kind: Step, Target: 1318}}},            // 106 jaqCodec
	{Rule: 53, Stop: true},                                           // 107 jaqCodec
	{Rule: 54, Edges: []Edge{{Kind: Step, Target: 1326}}},            // 108 protobufCodec
	{Rule: 54, Stop: true},                                           // 109 protobufCodec
	{Rule: 55, Edges: []Edge{{Kind: Step, Target: 1339}}},            // 110 syslogCodec
	{Rule: 55, Stop: true},                                           // 111 syslogCodec
	{Rule: 56, Edges: []Edge{{Kind: Step, Target: 1344}}},            // 112 textCodec
	{Rule: 56, Stop: true},                                           // 113 textCodec
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 1362}}},            // 114 textFormat
	{Rule: 57, Stop: true},                                           // 115 textFormat
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 1364}}},            // 116 codecJaq
	{Rule: 58, Stop: true},                                           // 117 codecJaq
	{Rule: 59, Edges: []Edge{{Kind: Step, Target: 1377}}},            // 118 onIngestion
	{Rule: 59, Stop: true},                                           // 119 onIngestion
	{Rule: 60, Edges: []Edge{{Kind: Step, Target: 1381}}},            // 120 onEmitting
	{Rule: 60, Stop: true},                                           // 121 onEmitting
	{Rule: 61, Edges: []Edge{{Kind: Step, Target: 1385}}},            // 122 jaqFuel
	{Rule: 61, Stop: true},                                           // 123 jaqFuel
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 1389}}},            // 124 codecEncode
	{Rule: 62, Stop: true},                                           // 125 codecEncode
	{Rule: 63, Edges: []Edge{{Kind: Step, Target: 1401}}},            // 126 encodeRule
	{Rule: 63, Stop: true},                                           // 127 encodeRule
	{Rule: 64, Edges: []Edge{{Kind: Step, Target: 1411}}},            // 128 fieldEncoding
	{Rule: 64, Stop: true},                                           // 129 fieldEncoding
	{Rule: 65, Edges: []Edge{{Kind: Step, Target: 1413}}},            // 130 createResource
	{Rule: 65, Stop: true},                                           // 131 createResource
	{Rule: 66, Edges: []Edge{{Kind: Step, Target: 1416}}},            // 132 dropResource
	{Rule: 66, Stop: true},                                           // 133 dropResource
	{Rule: 67, Edges: []Edge{{Kind: Step, Target: 1422}}},            // 134 uploadResource
	{Rule: 67, Stop: true},                                           // 135 uploadResource
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 1428}}},            // 136 rebindResource
	{Rule: 68, Stop: true},                                           // 137 rebindResource
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 1461}}},            // 138 rebindUser
	{Rule: 69, Stop: true},                                           // 139 rebindUser
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 1463}}},            // 140 createVhost
	{Rule: 70, Stop: true},                                           // 141 createVhost
	{Rule: 71, Edges: []Edge{{Kind: Step, Target: 1476}}},            // 142 withTls
	{Rule: 71, Stop: true},                                           // 143 withTls
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 1482}}},            // 144 createEndpoint
	{Rule: 72, Stop: true},                                           // 145 createEndpoint
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1499}}},            // 146 requirement
	{Rule: 73, Stop: true},                                           // 147 requirement
	{Rule: 74, Edges: []Edge{{Kind: Step, Target: 1517}}},            // 148 signature
	{Rule: 74, Stop: true},                                           // 149 signature
	{Rule: 75, Edges: []Edge{{Kind: Step, Target: 1523}}},            // 150 withSignaling
	{Rule: 75, Stop: true},                                           // 151 withSignaling
	{Rule: 76, Edges: []Edge{{Kind: Step, Target: 1528}}},            // 152 path
	{Rule: 76, Stop: true},                                           // 153 path
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1530}}},            // 154 createSignaling
	{Rule: 77, Stop: true},                                           // 155 createSignaling
	{Rule: 78, Edges: []Edge{{Kind: Step, Target: 1569}}},            // 156 signalingFormat
	{Rule: 78, Stop: true},                                           // 157 signalingFormat
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1587}}},            // 158 signalingStep
	{Rule: 79, Stop: true},                                           // 159 signalingStep
	{Rule: 80, Edges: []Edge{{Kind: Step, Target: 1589}}},            // 160 capture
	{Rule: 80, Stop: true},                                           // 161 capture
	{Rule: 81, Edges: []Edge{{Kind: Step, Target: 1592}}},            // 162 failJaq
	{Rule: 81, Stop: true},                                           // 163 failJaq
	{Rule: 82, Edges: []Edge{{Kind: Step, Target: 1596}}},            // 164 programs
	{Rule: 82, Stop: true},                                           // 165 programs
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 1604}}},            // 166 createBranch
	{Rule: 83, Stop: true},                                           // 167 createBranch
	{Rule: 84, Edges: []Edge{{Kind: Step, Target: 1619}}},            // 168 partitions
	{Rule: 84, Stop: true},                                           // 169 partitions
	{Rule: 85, Edges: []Edge{{Kind: Step, Target: 1622}}},            // 170 branchLimit
	{Rule: 85, Stop: true},                                           // 171 branchLimit
	{Rule: 86, Edges: []Edge{{Kind: Step, Target: 1628}}},            // 172 alterBranch
	{Rule: 86, Stop: true},                                           // 173 alterBranch
	{Rule: 87, Edges: []Edge{{Kind: Step, Target: 1632}}},            // 174 branchOperation
	{Rule: 87, Stop: true},                                           // 175 branchOperation
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 1635}}},            // 176 createRelay
	{Rule: 88, Stop: true},                                           // 177 createRelay
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 1652}}},            // 178 materializedState
	{Rule: 89, Stop: true},                                           // 179 materializedState
	{Rule: 90, Edges: []Edge{{Kind: Step, Target: 1659}}},            // 180 alterRelay
	{Rule: 90, Stop: true},                                           // 181 alterRelay
	{Rule: 91, Edges: []Edge{{Kind: Step, Target: 1686}}},            // 182 relayOperation
	{Rule: 91, Stop: true},                                           // 183 relayOperation
	{Rule: 92, Edges: []Edge{{Kind: Step, Target: 1688}}},            // 184 createClient
	{Rule: 92, Stop: true},                                           // 185 createClient
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1722}}},            // 186 clientType
	{Rule: 93, Stop: true},                                           // 187 clientType
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 1724}}},            // 188 mount
	{Rule: 94, Stop: true},                                           // 189 mount
	{Rule: 95, Edges: []Edge{{Kind: Step, Target: 1729}}},            // 190 createPlacement
	{Rule: 95, Stop: true},                                           // 191 createPlacement
	{Rule: 96, Edges: []Edge{{Kind: Step, Target: 1740}}},            // 192 nodeMembers
	{Rule: 96, Stop: true},                                           // 193 nodeMembers
	{Rule: 97, Edges: []Edge{{Kind: Step, Target: 1748}}},            // 194 nodeTargets
	{Rule: 97, Stop: true},                                           // 195 nodeTargets
	{Rule: 98, Edges: []Edge{{Kind: Step, Target: 1756}}},            // 196 alterPlacement
	{Rule: 98, Stop: true},                                           // 197 alterPlacement
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1783}}},            // 198 placementOperation
	{Rule: 99, Stop: true},                                           // 199 placementOperation
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1785}}},           // 200 createHashMap
	{Rule: 100, Stop: true},                                          // 201 createHashMap
	{Rule: 101, Edges: []Edge{{Kind: Step, Target: 1796}}},           // 202 lookup
	{Rule: 101, Stop: true},                                          // 203 lookup
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1851}}},           // 204 createUdf
	{Rule: 102, Stop: true},                                          // 205 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1853}}},           // 206 udfArgument
	{Rule: 103, Stop: true},                                          // 207 udfArgument
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 1858}}},           // 208 createSubscription
	{Rule: 104, Stop: true},                                          // 209 createSubscription
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1871}}},           // 210 sampleRate
	{Rule: 105, Stop: true},                                          // 211 sampleRate
	{Rule: 106, Edges: []Edge{{Kind: Step, Target: 1876}}},           // 212 deleteSubscription
	{Rule: 106, Stop: true},                                          // 213 deleteSubscription
	{Rule: 107, Edges: []Edge{{Kind: Step, Target: 1880}}},           // 214 dropStatement
	{Rule: 107, Stop: true},                                          // 215 dropStatement
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2030}}},           // 216 droppedModel
	{Rule: 108, Stop: true},                                          // 217 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2032}}},           // 218 showStatement
	{Rule: 109, Stop: true},                                          // 219 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 2067}}},           // 220 showCreateDomain
	{Rule: 110, Stop: true},                                          // 221 showCreateDomain
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 2135}}},           // 222 modelRef
	{Rule: 111, Stop: true},                                          // 223 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 2137}}},           // 224 describeStatement
	{Rule: 112, Stop: true},                                          // 225 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 2197}}},           // 226 describedModel
	{Rule: 113, Stop: true},                                          // 227 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 2199}}},           // 228 branchBindings
	{Rule: 114, Stop: true},                                          // 229 branchBindings
	{Rule: 115, Edges: []Edge{{Kind: Step, Target: 2213}}},           // 230 branchBinding
	{Rule: 115, Stop: true},                                          // 231 branchBinding
	{Rule: 116, Edges: []Edge{{Kind: Step, Target: 2217}}},           // 232 describeTransaction
	{Rule: 116, Stop: true},                                          // 233 describeTransaction
	{Rule: 117, Edges: []Edge{{Kind: Step, Target: 2228}}},           // 234 formatSelector
	{Rule: 117, Stop: true},                                          // 235 formatSelector
	{Rule: 118, Edges: []Edge{{Kind: Step, Target: 2231}}},           // 236 cordonNode
	{Rule: 118, Stop: true},                                          // 237 cordonNode
	{Rule: 119, Edges: []Edge{{Kind: Step, Target: 2235}}},           // 238 uncordonNode
	{Rule: 119, Stop: true},                                          // 239 uncordonNode
	{Rule: 120, Edges: []Edge{{Kind: Step, Target: 2239}}},           // 240 drainNode
	{Rule: 120, Stop: true},                                          // 241 drainNode
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 2243}}},           // 242 dropNode
	{Rule: 121, Stop: true},                                          // 243 dropNode
	{Rule: 122, Edges: []Edge{{Kind: Step, Target: 2249}}},           // 244 rebalance
	{Rule: 122, Stop: true},                                          // 245 rebalance
	{Rule: 123, Edges: []Edge{{Kind: Step, Target: 2254}}},           // 246 relocate
	{Rule: 123, Stop: true},                                          // 247 relocate
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2270}}},           // 248 relocation
	{Rule: 124, Stop: true},                                          // 249 relocation
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2288}}},           // 250 movedMember
	{Rule: 125, Stop: true},                                          // 251 movedMember
	{Rule: 126, Edges: []Edge{{Kind: Step, Target: 2293}}},           // 252 members
	{Rule: 126, Stop: true},                                          // 253 members
	{Rule: 127, Edges: []Edge{{Kind: Step, Target: 2301}}},           // 254 preferences
	{Rule: 127, Stop: true},                                          // 255 preferences
	{Rule: 128, Edges: []Edge{{Kind: Step, Target: 2333}}},           // 256 member
	{Rule: 128, Stop: true},                                          // 257 member
	{Rule: 129, Edges: []Edge{{Kind: Step, Target: 2335}}},           // 258 useDomain
	{Rule: 129, Stop: true},                                          // 259 useDomain
	{Rule: 130, Edges: []Edge{{Kind: Step, Target: 2338}}},           // 260 listDomains
	{Rule: 130, Stop: true},                                          // 261 listDomains
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 2341}}},           // 262 begin
	{Rule: 131, Stop: true},                                          // 263 begin
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 2343}}},           // 264 commit
	{Rule: 132, Stop: true},                                          // 265 commit
	{Rule: 133, Edges: []Edge{{Kind: Step, Target: 2345}}},           // 266 revert
	{Rule: 133, Stop: true},                                          // 267 revert
	{Rule: 134, Edges: []Edge{{Kind: Step, Target: 2347}}},           // 268 attachTransaction
	{Rule: 134, Stop: true},                                          // 269 attachTransaction
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2351}}},           // 270 backup
	{Rule: 135, Stop: true},                                          // 271 backup
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2401}}},           // 272 restore
	{Rule: 136, Stop: true},                                          // 273 restore
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2405}}},           // 274 restoreOptions
	{Rule: 137, Stop: true},                                          // 275 restoreOptions
	{Rule: 138, Edges: []Edge{{Kind: Step, Target: 2414}}},           // 276 expr
	{Rule: 138, Stop: true},                                          // 277 expr
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 2434}}},           // 278 term
	{Rule: 139, Stop: true},                                          // 279 term
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2502}}},           // 280 comparison
	{Rule: 140, Stop: true},                                          // 281 comparison
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2515}}},           // 282 primary
	{Rule: 141, Stop: true},                                          // 283 primary
	{Rule: 142, Edges: []Edge{{Kind: Step, Target: 2517}}},           // 284 literal
	{Rule: 142, Stop: true},                                          // 285 literal
	{Rule: 143, Edges: []Edge{{Kind: Step, Target: 2519}}},           // 286 udfCall
	{Rule: 143, Stop: true},                                          // 287 udfCall
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 2526}}},           // 288 call
	{Rule: 144, Stop: true},                                          // 289 call
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 2557}}},           // 290 nestedType
	{Rule: 145, Stop: true},                                          // 291 nestedType
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 2559}}},           // 292 functionName
	{Rule: 146, Stop: true},                                          // 293 functionName
	{Rule: 147, Edges: []Edge{{Kind: Step, Target: 2572}}},           // 294 arguments
	{Rule: 147, Stop: true},                                          // 295 arguments
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 2574}}},           // 296 array
	{Rule: 148, Stop: true},                                          // 297 array
	{Rule: 149, Edges: []Edge{{Kind: Step, Target: 2588}}},           // 298 ifExpr
	{Rule: 149, Stop: true},                                          // 299 ifExpr
	{Rule: 150, Edges: []Edge{{Kind: Step, Target: 2596}}},           // 300 caseExpr
	{Rule: 150, Stop: true},                                          // 301 caseExpr
	{Rule: 151, Edges: []Edge{{Kind: Step, Target: 2611}}},           // 302 caseOperand
	{Rule: 151, Stop: true},                                          // 303 caseOperand
	{Rule: 152, Edges: []Edge{{Kind: Step, Target: 2613}}},           // 304 whenArm
	{Rule: 152, Stop: true},                                          // 305 whenArm
	{Rule: 153, Edges: []Edge{{Kind: Step, Target: 2624}}},           // 306 fieldRef
	{Rule: 153, Stop: true},                                          // 307 fieldRef
	{Rule: 154, Edges: []Edge{{Kind: Step, Target: 2626}}},           // 308 stateRef
	{Rule: 154, Stop: true},                                          // 309 stateRef
	{Rule: 155, Edges: []Edge{{Kind: Step, Target: 2632}}},           // 310 fieldName
	{Rule: 155, Stop: true},                                          // 311 fieldName
	{Rule: 156, Edges: []Edge{{Kind: Step, Target: 2634}}},           // 312 scope
	{Rule: 156, Stop: true},                                          // 313 scope
	{Rule: 157, Edges: []Edge{{Kind: Step, Target: 2636}}},           // 314 castType
	{Rule: 157, Stop: true},                                          // 315 castType
	{Rule: 158, Edges: []Edge{{Kind: Step, Target: 2638}}},           // 316 ifNotExists
	{Rule: 158, Stop: true},                                          // 317 ifNotExists
	{Rule: 159, Edges: []Edge{{Kind: Step, Target: 2642}}},           // 318 ifExists
	{Rule: 159, Stop: true},                                          // 319 ifExists
	{Rule: 160, Edges: []Edge{{Kind: Step, Target: 2645}}},           // 320 orReplace
	{Rule: 160, Stop: true},                                          // 321 orReplace
	{Rule: 161, Edges: []Edge{{Kind: Step, Target: 2648}}},           // 322 attachment
	{Rule: 161, Stop: true},                                          // 323 attachment
	{Rule: 162, Edges: []Edge{{Kind: Step, Target: 2650}}},           // 324 count
	{Rule: 162, Stop: true},                                          // 325 count
	{Rule: 163, Edges: []Edge{{Kind: Step, Target: 2652}}},           // 326 unsigned
	{Rule: 163, Stop: true},                                          // 327 unsigned
	{Rule: 164, Edges: []Edge{{Kind: Step, Target: 2654}}},           // 328 duration
	{Rule: 164, Stop: true},                                          // 329 duration
	{Rule: 165, Edges: []Edge{{Kind: Step, Target: 2657}}},           // 330 durationUnit
	{Rule: 165, Stop: true},                                          // 331 durationUnit
	{Rule: 166, Edges: []Edge{{Kind: Step, Target: 2659}}},           // 332 byteSize
	{Rule: 166, Stop: true},                                          // 333 byteSize
	{Rule: 167, Edges: []Edge{{Kind: Step, Target: 2662}}},           // 334 byteUnit
	{Rule: 167, Stop: true},                                          // 335 byteUnit
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 2666}}},           // 336 externalName
	{Rule: 168, Stop: true},                                          // 337 externalName
	{Rule: 169, Edges: []Edge{{Kind: Step, Target: 2668}}},           // 338 literalValue
	{Rule: 169, Stop: true},                                          // 339 literalValue
	{Rule: 170, Edges: []Edge{{Kind: Step, Target: 2670}}},           // 340 resourceBinding
	{Rule: 170, Stop: true},                                          // 341 resourceBinding
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 2675}}},           // 342 versionSelector
	{Rule: 171, Stop: true},                                          // 343 versionSelector
	{Rule: 172, Edges: []Edge{{Kind: Step, Target: 2690}}},           // 344 hostName
	{Rule: 172, Stop: true},                                          // 345 hostName
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 2692}}},           // 346 hostLabel
	{Rule: 173, Stop: true},                                          // 347 hostLabel
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2709}}},           // 348 hostAtom
	{Rule: 174, Stop: true},                                          // 349 hostAtom
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2711}}},           // 350 configBlock
	{Rule: 175, Stop: true},                                          // 351 configBlock
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 2728}}},           // 352 configEntry
	{Rule: 176, Stop: true},                                          // 353 configEntry
	{Rule: 177, Edges: []Edge{{Kind: Step, Target: 2735}}},           // 354 configValue
	{Rule: 177, Stop: true},                                          // 355 configValue
	{Rule: 178, Edges: []Edge{{Kind: Step, Target: 2737}}},           // 356 inputs
	{Rule: 178, Stop: true},                                          // 357 inputs
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 2748}}},           // 358 input
	{Rule: 179, Stop: true},                                          // 359 input
	{Rule: 180, Edges: []Edge{{Kind: Step, Target: 2752}}},           // 360 collect
	{Rule: 180, Stop: true},                                          // 361 collect
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 2761}}},           // 362 filter
	{Rule: 181, Stop: true},                                          // 363 filter
	{Rule: 182, Edges: []Edge{{Kind: Step, Target: 2764}}},           // 364 whereClause
	{Rule: 182, Stop: true},                                          // 365 whereClause
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 2771}}},           // 366 branching
	{Rule: 183, Stop: true},                                          // 367 branching
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2773}}},           // 368 stateDependency
	{Rule: 184, Stop: true},                                          // 369 stateDependency
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2796}}},           // 370 statePolicy
	{Rule: 185, Stop: true},                                          // 371 statePolicy
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2800}}},           // 372 defaultSet
	{Rule: 186, Stop: true},                                          // 373 defaultSet
	{Rule: 187, Edges: []Edge{{Kind: Step, Target: 2806}}},           // 374 construction
	{Rule: 187, Stop: true},                                          // 375 construction
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2817}}},           // 376 inherit
	{Rule: 188, Stop: true},                                          // 377 inherit
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2840}}},           // 378 inheritItem
	{Rule: 189, Stop: true},                                          // 379 inheritItem
	{Rule: 190, Edges: []Edge{{Kind: Step, Target: 2845}}},           // 380 setClause
	{Rule: 190, Stop: true},                                          // 381 setClause
	{Rule: 191, Edges: []Edge{{Kind: Step, Target: 2854}}},           // 382 assignment
	{Rule: 191, Stop: true},                                          // 383 assignment
	{Rule: 192, Edges: []Edge{{Kind: Step, Target: 2862}}},           // 384 setTarget
	{Rule: 192, Stop: true},                                          // 385 setTarget
	{Rule: 193, Edges: []Edge{{Kind: Step, Target: 2864}}},           // 386 invokeClause
	{Rule: 193, Stop: true},                                          // 387 invokeClause
	{Rule: 194, Edges: []Edge{{Kind: Step, Target: 2873}}},           // 388 invocation
	{Rule: 194, Stop: true},                                          // 389 invocation
	{Rule: 195, Edges: []Edge{{Kind: Step, Target: 2878}}},           // 390 flush
	{Rule: 195, Stop: true},                                          // 391 flush
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2889}}},           // 392 retry
	{Rule: 196, Stop: true},                                          // 393 retry
	{Rule: 197, Edges: []Edge{{Kind: Step, Target: 2896}}},           // 394 ackTimeout
	{Rule: 197, Stop: true},                                          // 395 ackTimeout
	{Rule: 198, Edges: []Edge{{Kind: Step, Target: 2902}}},           // 396 ackWindow
	{Rule: 198, Stop: true},                                          // 397 ackWindow
	{Rule: 199, Edges: []Edge{{Kind: Step, Target: 2904}}},           // 398 parallel
	{Rule: 199, Stop: true},                                          // 399 parallel
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 2909}}},           // 400 messageError
	{Rule: 200, Stop: true},                                          // 401 messageError
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2928}}},           // 402 errorSet
	{Rule: 201, Stop: true},                                          // 403 errorSet
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 2932}}},           // 404 generalError
	{Rule: 202, Stop: true},                                          // 405 generalError
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2940}}},           // 406 route
	{Rule: 203, Stop: true},                                          // 407 route
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 2949}}},           // 408 into
	{Rule: 204, Stop: true},                                          // 409 into
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2957}}},           // 410 entryRoute
	{Rule: 205, Stop: true},                                          // 411 entryRoute
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2984}}},           // 412 entryBranch
	{Rule: 206, Stop: true},                                          // 413 entryBranch
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 2990}}},           // 414 branchSet
	{Rule: 207, Stop: true},                                          // 415 branchSet
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 2998}}},           // 416 setRoute
	{Rule: 208, Stop: true},                                          // 417 setRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 3013}}},           // 418 windowRoute
	{Rule: 209, Stop: true},                                          // 419 windowRoute
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3025}}},           // 420 wasmRoute
	{Rule: 210, Stop: true},                                          // 421 wasmRoute
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 3036}}},           // 422 addedRoute
	{Rule: 211, Stop: true},                                          // 423 addedRoute
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 3045}}},           // 424 addedEntryRoute
	{Rule: 212, Stop: true},                                          // 425 addedEntryRoute
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 3057}}},           // 426 addedSetRoute
	{Rule: 213, Stop: true},                                          // 427 addedSetRoute
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3069}}},           // 428 createReingestor
	{Rule: 214, Stop: true},                                          // 429 createReingestor
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3087}}},           // 430 alterReingestor
	{Rule: 215, Stop: true},                                          // 431 alterReingestor
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 3101}}},           // 432 reingestorOperation
	{Rule: 216, Stop: true},                                          // 433 reingestorOperation
	{Rule: 217, Edges: []Edge{{Kind: Step, Target: 3131}}},           // 434 nodeOperation
	{Rule: 217, Stop: true},                                          // 435 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3157}}},           // 436 inputOperation
	{Rule: 218, Stop: true},                                          // 437 inputOperation
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3159}}},           // 438 createJunction
	{Rule: 219, Stop: true},                                          // 439 createJunction
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 3183}}},           // 440 unnest
	{Rule: 220, Stop: true},                                          // 441 unnest
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3192}}},           // 442 unnestedList
	{Rule: 221, Stop: true},                                          // 443 unnestedList
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3197}}},           // 444 createDeduplicator
	{Rule: 222, Stop: true},                                          // 445 createDeduplicator
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 3220}}},           // 446 deduplicateOn
	{Rule: 223, Stop: true},                                          // 447 deduplicateOn
	{Rule: 224, Edges: []Edge{{Kind: Step, Target: 3230}}},           // 448 maxTime
	{Rule: 224, Stop: true},                                          // 449 maxTime
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3234}}},           // 450 createReorderer
	{Rule: 225, Stop: true},                                          // 451 createReorderer
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 3257}}},           // 452 orderBy
	{Rule: 226, Stop: true},                                          // 453 orderBy
	{Rule: 227, Edges: []Edge{{Kind: Step, Target: 3272}}},           // 454 processorOperation
	{Rule: 227, Stop: true},                                          // 455 processorOperation
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3274}}},           // 456 alterJunction
	{Rule: 228, Stop: true},                                          // 457 alterJunction
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3284}}},           // 458 alterDeduplicator
	{Rule: 229, Stop: true},                                          // 459 alterDeduplicator
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3299}}},           // 460 deduplicatorOperation
	{Rule: 230, Stop: true},                                          // 461 deduplicatorOperation
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 3301}}},           // 462 alterReorderer
	{Rule: 231, Stop: true},                                          // 463 alterReorderer
	{Rule: 232, Edges: []Edge{{Kind: Step, Target: 3316}}},           // 464 reordererOperation
	{Rule: 232, Stop: true},                                          // 465 reordererOperation
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3318}}},           // 466 createWindow
	{Rule: 233, Stop: true},                                          // 467 createWindow
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3353}}},           // 468 windowExtent
	{Rule: 234, Stop: true},                                          // 469 windowExtent
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 3358}}},           // 470 windowStep
	{Rule: 235, Stop: true},                                          // 471 windowStep
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 3361}}},           // 472 windowAlignment
	{Rule: 236, Stop: true},                                          // 473 windowAlignment
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3370}}},           // 474 windowOffset
	{Rule: 237, Stop: true},                                          // 475 windowOffset
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 3373}}},           // 476 windowLateness
	{Rule: 238, Stop: true},                                          // 477 windowLateness
	{Rule: 239, Edges: []Edge{{Kind: Step, Target: 3376}}},           // 478 windowSession
	{Rule: 239, Stop: true},                                          // 479 windowSession
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 3384}}},           // 480 sessionWidth
	{Rule: 240, Stop: true},                                          // 481 sessionWidth
	{Rule: 241, Edges: []Edge{{Kind: Step, Target: 3387}}},           // 482 groupBy
	{Rule: 241, Stop: true},                                          // 483 groupBy
	{Rule: 242, Edges: []Edge{{Kind: Step, Target: 3397}}},           // 484 ranking
	{Rule: 242, Stop: true},                                          // 485 ranking
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3416}}},           // 486 rankingKey
	{Rule: 243, Stop: true},                                          // 487 rankingKey
	{Rule: 244, Edges: []Edge{{Kind: Step, Target: 3428}}},           // 488 windowBounds
	{Rule: 244, Stop: true},                                          // 489 windowBounds
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3430}}},           // 490 messageBound
	{Rule: 245, Stop: true},                                          // 491 messageBound
	{Rule: 246, Edges: []Edge{{Kind: Step, Target: 3433}}},           // 492 durationBound
	{Rule: 246, Stop: true},                                          // 493 durationBound
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3437}}},           // 494 createCorrelator
	{Rule: 247, Stop: true},                                          // 495 createCorrelator
	{Rule: 248, Edges: []Edge{{Kind: Step, Target: 3474}}},           // 496 timeoutAction
	{Rule: 248, Stop: true},                                          // 497 timeoutAction
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3476}}},           // 498 createInferencer
	{Rule: 249, Stop: true},                                          // 499 createInferencer
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3530}}},           // 500 tensorInput
	{Rule: 250, Stop: true},                                          // 501 tensorInput
	{Rule: 251, Edges: []Edge{{Kind: Step, Target: 3534}}},           // 502 tensorDeclaration
	{Rule: 251, Stop: true},                                          // 503 tensorDeclaration
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 3556}}},           // 504 tensorDimension
	{Rule: 252, Stop: true},                                          // 505 tensorDimension
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 3558}}},           // 506 createWasm
	{Rule: 253, Stop: true},                                          // 507 createWasm
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3602}}},           // 508 resetWasm
	{Rule: 254, Stop: true},                                          // 509 resetWasm
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3631}}},           // 510 branchValue
	{Rule: 255, Stop: true},                                          // 511 branchValue
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 3638}}},           // 512 signedLiteral
	{Rule: 256, Stop: true},                                          // 513 signedLiteral
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3640}}},           // 514 number
	{Rule: 257, Stop: true},                                          // 515 number
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3642}}},           // 516 createGenerator
	{Rule: 258, Stop: true},                                          // 517 createGenerator
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3658}}},           // 518 alterGenerator
	{Rule: 259, Stop: true},                                          // 519 alterGenerator
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 3684}}},           // 520 generatorOperation
	{Rule: 260, Stop: true},                                          // 521 generatorOperation
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3687}}},           // 522 createIngestor
	{Rule: 261, Stop: true},                                          // 523 createIngestor
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3707}}},           // 524 ingestError
	{Rule: 262, Stop: true},                                          // 525 ingestError
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 3715}}},           // 526 generalRoute
	{Rule: 263, Stop: true},                                          // 527 generalRoute
	{Rule: 264, Edges: []Edge{{Kind: Step, Target: 3742}}},           // 528 ingestOrigin
	{Rule: 264, Stop: true},                                          // 529 ingestOrigin
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3744}}},           // 530 decoding
	{Rule: 265, Stop: true},                                          // 531 decoding
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 3782}}},           // 532 placedField
	{Rule: 266, Stop: true},                                          // 533 placedField
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 3799}}},           // 534 decodedField
	{Rule: 267, Stop: true},                                          // 535 decodedField
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 3811}}},           // 536 fieldOption
	{Rule: 268, Stop: true},                                          // 537 fieldOption
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3813}}},           // 538 timestamp
	{Rule: 269, Stop: true},                                          // 539 timestamp
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3834}}},           // 540 ingestSource
	{Rule: 270, Stop: true},                                          // 541 ingestSource
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 3836}}},           // 542 kafkaSource
	{Rule: 271, Stop: true},                                          // 543 kafkaSource
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3853}}},           // 544 tombstoneRule
	{Rule: 272, Stop: true},                                          // 545 tombstoneRule
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3861}}},           // 546 kafkaOffset
	{Rule: 273, Stop: true},                                          // 547 kafkaOffset
	{Rule: 274, Edges: []Edge{{Kind: Step, Target: 3863}}},           // 548 natsSource
	{Rule: 274, Stop: true},                                          // 549 natsSource
	{Rule: 275, Edges: []Edge{{Kind: Step, Target: 3877}}},           // 550 endpointSource
	{Rule: 275, Stop: true},                                          // 551 endpointSource
	{Rule: 276, Edges: []Edge{{Kind: Step, Target: 3883}}},           // 552 pathSource
	{Rule: 276, Stop: true},                                          // 553 pathSource
	{Rule: 277, Edges: []Edge{{Kind: Step, Target: 3904}}},           // 554 endpointMode
	{Rule: 277, Stop: true},                                          // 555 endpointMode
	{Rule: 278, Edges: []Edge{{Kind: Step, Target: 3906}}},           // 556 httpSource
	{Rule: 278, Stop: true},                                          // 557 httpSource
	{Rule: 279, Edges: []Edge{{Kind: Step, Target: 3916}}},           // 558 nextPage
	{Rule: 279, Stop: true},                                          // 559 nextPage
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3927}}},           // 560 pollCursor
	{Rule: 280, Stop: true},                                          // 561 pollCursor
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 3933}}},           // 562 prometheusSource
	{Rule: 281, Stop: true},                                          // 563 prometheusSource
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 3940}}},           // 564 pulsarSource
	{Rule: 282, Stop: true},                                          // 565 pulsarSource
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 3953}}},           // 566 rabbitmqSource
	{Rule: 283, Stop: true},                                          // 567 rabbitmqSource
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 3964}}},           // 568 sqsSource
	{Rule: 284, Stop: true},                                          // 569 sqsSource
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 3975}}},           // 570 redisSource
	{Rule: 285, Stop: true},                                          // 571 redisSource
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 3984}}},           // 572 jetStreamSource
	{Rule: 286, Stop: true},                                          // 573 jetStreamSource
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 4002}}},           // 574 redisStreamSource
	{Rule: 287, Stop: true},                                          // 575 redisStreamSource
	{Rule: 288, Edges: []Edge{{Kind: Step, Target: 4019}}},           // 576 payloadField
	{Rule: 288, Stop: true},                                          // 577 payloadField
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 4022}}},           // 578 mqttSource
	{Rule: 289, Stop: true},                                          // 579 mqttSource
	{Rule: 290, Edges: []Edge{{Kind: Step, Target: 4051}}},           // 580 zeromqSource
	{Rule: 290, Stop: true},                                          // 581 zeromqSource
	{Rule: 291, Edges: []Edge{{Kind: Step, Target: 4057}}},           // 582 websocketsSource
	{Rule: 291, Stop: true},                                          // 583 websocketsSource
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 4063}}},           // 584 syslogSource
	{Rule: 292, Stop: true},                                          // 585 syslogSource
	{Rule: 293, Edges: []Edge{{Kind: Step, Target: 4069}}},           // 586 clientSource
	{Rule: 293, Stop: true},                                          // 587 clientSource
	{Rule: 294, Edges: []Edge{{Kind: Step, Target: 4079}}},           // 588 requiredUsers
	{Rule: 294, Stop: true},                                          // 589 requiredUsers
	{Rule: 295, Edges: []Edge{{Kind: Step, Target: 4089}}},           // 590 instances
	{Rule: 295, Stop: true},                                          // 591 instances
	{Rule: 296, Edges: []Edge{{Kind: Step, Target: 4095}}},           // 592 logMode
	{Rule: 296, Stop: true},                                          // 593 logMode
	{Rule: 297, Edges: []Edge{{Kind: Step, Target: 4099}}},           // 594 mqttMode
	{Rule: 297, Stop: true},                                          // 595 mqttMode
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 4101}}},           // 596 ackParallel
	{Rule: 298, Stop: true},                                          // 597 ackParallel
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 4114}}},           // 598 batchTimeout
	{Rule: 299, Stop: true},                                          // 599 batchTimeout
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 4118}}},           // 600 ackSequential
	{Rule: 300, Stop: true},                                          // 601 ackSequential
	{Rule: 301, Edges: []Edge{{Kind: Step, Target: 4126}}},           // 602 noAckParallel
	{Rule: 301, Stop: true},                                          // 603 noAckParallel
	{Rule: 302, Edges: []Edge{{Kind: Step, Target: 4129}}},           // 604 noAckSequential
	{Rule: 302, Stop: true},                                          // 605 noAckSequential
	{Rule: 303, Edges: []Edge{{Kind: Step, Target: 4132}}},           // 606 quiesce
	{Rule: 303, Stop: true},                                          // 607 quiesce
	{Rule: 304, Edges: []Edge{{Kind: Step, Target: 4152}}},           // 608 quiesceMode
	{Rule: 304, Stop: true},                                          // 609 quiesceMode
	{Rule: 305, Edges: []Edge{{Kind: Step, Target: 4173}}},           // 610 ingestorEntity
	{Rule: 305, Stop: true},                                          // 611 ingestorEntity
	{Rule: 306, Edges: []Edge{{Kind: Step, Target: 4176}}},           // 612 alterIngestor
	{Rule: 306, Stop: true},                                          // 613 alterIngestor
	{Rule: 307, Edges: []Edge{{Kind: Step, Target: 4226}}},           // 614 ingestorOperation
	{Rule: 307, Stop: true},                                          // 615 ingestorOperation
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 4228}}},           // 616 createEmitter
	{Rule: 308, Stop: true},                                          // 617 createEmitter
	{Rule: 309, Edges: []Edge{{Kind: Step, Target: 4252}}},           // 618 perPartition
	{Rule: 309, Stop: true},                                          // 619 perPartition
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 4282}}},           // 620 emitTarget
	{Rule: 310, Stop: true},                                          // 621 emitTarget
	{Rule: 311, Edges: []Edge{{Kind: Step, Target: 4284}}},           // 622 emitEncoding
	{Rule: 311, Stop: true},                                          // 623 emitEncoding
	{Rule: 312, Edges: []Edge{{Kind: Step, Target: 4306}}},           // 624 codecSink
	{Rule: 312, Stop: true},                                          // 625 codecSink
	{Rule: 313, Edges: []Edge{{Kind: Step, Target: 4308}}},           // 626 kafkaSink
	{Rule: 313, Stop: true},                                          // 627 kafkaSink
	{Rule: 314, Edges: []Edge{{Kind: Step, Target: 4316}}},           // 628 natsSink
	{Rule: 314, Stop: true},                                          // 629 natsSink
	{Rule: 315, Edges: []Edge{{Kind: Step, Target: 4323}}},           // 630 pulsarSink
	{Rule: 315, Stop: true},                                          // 631 pulsarSink
	{Rule: 316, Edges: []Edge{{Kind: Step, Target: 4331}}},           // 632 rabbitmqSink
	{Rule: 316, Stop: true},                                          // 633 rabbitmqSink
	{Rule: 317, Edges: []Edge{{Kind: Step, Target: 4339}}},           // 634 redisSink
	{Rule: 317, Stop: true},                                          // 635 redisSink
	{Rule: 318, Edges: []Edge{{Kind: Step, Target: 4348}}},           // 636 redisStreamSink
	{Rule: 318, Stop: true},                                          // 637 redisStreamSink
	{Rule: 319, Edges: []Edge{{Kind: Step, Target: 4365}}},           // 638 mqttSink
	{Rule: 319, Stop: true},                                          // 639 mqttSink
	{Rule: 320, Edges: []Edge{{Kind: Step, Target: 4373}}},           // 640 zeromqSink
	{Rule: 320, Stop: true},                                          // 641 zeromqSink
	{Rule: 321, Edges: []Edge{{Kind: Step, Target: 4379}}},           // 642 sqsSink
	{Rule: 321, Stop: true},                                          // 643 sqsSink
	{Rule: 322, Edges: []Edge{{Kind: Step, Target: 4389}}},           // 644 fifoGroup
	{Rule: 322, Stop: true},                                          // 645 fifoGroup
	{Rule: 323, Edges: []Edge{{Kind: Step, Target: 4396}}},           // 646 sqsSinkMode
	{Rule: 323, Stop: true},                                          // 647 sqsSinkMode
	{Rule: 324, Edges: []Edge{{Kind: Step, Target: 4413}}},           // 648 sqsQueue
	{Rule: 324, Stop: true},                                          // 649 sqsQueue
	{Rule: 325, Edges: []Edge{{Kind: Step, Target: 4415}}},           // 650 sentrySink
	{Rule: 325, Stop: true},                                          // 651 sentrySink
	{Rule: 326, Edges: []Edge{{Kind: Step, Target: 4421}}},           // 652 syslogSink
	{Rule: 326, Stop: true},                                          // 653 syslogSink
	{Rule: 327, Edges: []Edge{{Kind: Step, Target: 4427}}},           // 654 noAckMode
	{Rule: 327, Stop: true},                                          // 655 noAckMode
	{Rule: 328, Edges: []Edge{{Kind: Step, Target: 4431}}},           // 656 ackMode
	{Rule: 328, Stop: true},                                          // 657 ackMode
	{Rule: 329, Edges: []Edge{{Kind: Step, Target: 4443}}},           // 658 brokerMode
	{Rule: 329, Stop: true},                                          // 659 brokerMode
	{Rule: 330, Edges: []Edge{{Kind: Step, Target: 4445}}},           // 660 mqttSinkMode
	{Rule: 330, Stop: true},                                          // 661 mqttSinkMode
	{Rule: 331, Edges: []Edge{{Kind: Step, Target: 4454}}},           // 662 natsSinkMode
	{Rule: 331, Stop: true},                                          // 663 natsSinkMode
	{Rule: 332, Edges: []Edge{{Kind: Step, Target: 4462}}},           // 664 rowSink
	{Rule: 332, Stop: true},                                          // 665 rowSink
	{Rule: 333, Edges: []Edge{{Kind: Step, Target: 4464}}},           // 666 clickhouseSink
	{Rule: 333, Stop: true},                                          // 667 clickhouseSink
	{Rule: 334, Edges: []Edge{{Kind: Step, Target: 4476}}},           // 668 postgresSink
	{Rule: 334, Stop: true},                                          // 669 postgresSink
	{Rule: 335, Edges: []Edge{{Kind: Step, Target: 4496}}},           // 670 mysqlSink
	{Rule: 335, Stop: true},                                          // 671 mysqlSink
	{Rule: 336, Edges: []Edge{{Kind: Step, Target: 4513}}},           // 672 mongodbSink
	{Rule: 336, Stop: true},                                          // 673 mongodbSink
	{Rule: 337, Edges: []Edge{{Kind: Step, Target: 4532}}},           // 674 icebergSink
	{Rule: 337, Stop: true},                                          // 675 icebergSink
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 4547}}},           // 676 conflictAction
	{Rule: 338, Stop: true},                                          // 677 conflictAction
	{Rule: 339, Edges: []Edge{{Kind: Step, Target: 4560}}},           // 678 conflictDelete
	{Rule: 339, Stop: true},                                          // 679 conflictDelete
	{Rule: 340, Edges: []Edge{{Kind: Step, Target: 4565}}},           // 680 parquetSink
	{Rule: 340, Stop: true},                                          // 681 parquetSink
	{Rule: 341, Edges: []Edge{{Kind: Step, Target: 4578}}},           // 682 linesSink
	{Rule: 341, Stop: true},                                          // 683 linesSink
	{Rule: 342, Edges: []Edge{{Kind: Step, Target: 4591}}},           // 684 objectPlace
	{Rule: 342, Stop: true},                                          // 685 objectPlace
	{Rule: 343, Edges: []Edge{{Kind: Step, Target: 4597}}},           // 686 partitionBy
	{Rule: 343, Stop: true},                                          // 687 partitionBy
	{Rule: 344, Edges: []Edge{{Kind: Step, Target: 4613}}},           // 688 compression
	{Rule: 344, Stop: true},                                          // 689 compression
	{Rule: 345, Edges: []Edge{{Kind: Step, Target: 4616}}},           // 690 valuesMap
	{Rule: 345, Stop: true},                                          // 691 valuesMap
	{Rule: 346, Edges: []Edge{{Kind: Step, Target: 4631}}},           // 692 valueItem
	{Rule: 346, Stop: true},                                          // 693 valueItem
	{Rule: 347, Edges: []Edge{{Kind: Step, Target: 4635}}},           // 694 conflictTarget
	{Rule: 347, Stop: true},                                          // 695 conflictTarget
	{Rule: 348, Edges: []Edge{{Kind: Step, Target: 4649}}},           // 696 maxBatch
	{Rule: 348, Stop: true},                                          // 697 maxBatch
	{Rule: 349, Edges: []Edge{{Kind: Step, Target: 4654}}},           // 698 commitPolicy
	{Rule: 349, Stop: true},                                          // 699 commitPolicy
	{Rule: 350, Edges: []Edge{{Kind: Step, Target: 4661}}},           // 700 httpSink
	{Rule: 350, Stop: true},                                          // 701 httpSink
	{Rule: 351, Edges: []Edge{{Kind: Step, Target: 4672}}},           // 702 method
	{Rule: 351, Stop: true},                                          // 703 method
	{Rule: 352, Edges: []Edge{{Kind: Step, Target: 4675}}},           // 704 requestMode
	{Rule: 352, Stop: true},                                          // 705 requestMode
	{Rule: 353, Edges: []Edge{{Kind: Step, Target: 4679}}},           // 706 clientSink
	{Rule: 353, Stop: true},                                          // 707 clientSink
	{Rule: 354, Edges: []Edge{{Kind: Step, Target: 4689}}},           // 708 clientBatch
	{Rule: 354, Stop: true},                                          // 709 clientBatch
	{Rule: 355, Edges: []Edge{{Kind: Step, Target: 4697}}},           // 710 alterEmitter
	{Rule: 355, Stop: true},                                          // 711 alterEmitter
	{Rule: 356, Edges: []Edge{{Kind: Step, Target: 4739}}},           // 712 emitterOperation
	{Rule: 356, Stop: true},                                          // 713 emitterOperation
	{Rule: 357, Edges: []Edge{{Kind: Step, Target: 4746}}},           // 714 anySinkMode
	{Rule: 357, Stop: true},                                          // 715 anySinkMode
	{Rule: 358, Edges: []Edge{{Kind: Step, Target: 4748}}},           // 716 word
	{Rule: 358, Stop: true},                                          // 717 word
	{Rule: 359, Edges: []Edge{{Kind: Step, Target: 4750}}},           // 718 name
	{Rule: 359, Stop: true},                                          // 719 name
	{Rule: 360, Edges: []Edge{{Kind: Step, Target: 4752}}},           // 720 relayName
	{Rule: 360, Stop: true},                                          // 721 relayName
	{Rule: 361, Edges: []Edge{{Kind: Step, Target: 4754}}},           // 722 ident
	{Rule: 361, Stop: true},                                          // 723 ident
	{Rule: 362, Edges: []Edge{{Kind: Step, Target: 4756}}},           // 724 instantWord
	{Rule: 362, Stop: true},                                          // 725 instantWord
	{Rule: 363, Edges: []Edge{{Kind: Step, Target: 4758}}},           // 726 freshName
	{Rule: 363, Stop: true},                                          // 727 freshName
	{Rule: 364, Edges: []Edge{{Kind: Step, Target: 4760}}},           // 728 freshRelay
	{Rule: 364, Stop: true},                                          // 729 freshRelay
	{Rule: 365, Edges: []Edge{{Kind: Step, Target: 4762}}},           // 730 freshField
	{Rule: 365, Stop: true},                                          // 731 freshField
	{Rule: 366, Edges: []Edge{{Kind: Step, Target: 4764}}},           // 732 field
	{Rule: 366, Stop: true},                                          // 733 field
	{Rule: 367, Edges: []Edge{{Kind: Step, Target: 4766}}},           // 734 schemaRef
	{Rule: 367, Stop: true},                                          // 735 schemaRef
	{Rule: 368, Edges: []Edge{{Kind: Step, Target: 4768}}},           // 736 jsonWireSchemaRef
	{Rule: 368, Stop: true},                                          // 737 jsonWireSchemaRef
	{Rule: 369, Edges: []Edge{{Kind: Step, Target: 4770}}},           // 738 cborWireSchemaRef
	{Rule: 369, Stop: true},                                          // 739 cborWireSchemaRef
	{Rule: 370, Edges: []Edge{{Kind: Step, Target: 4772}}},           // 740 avroWireSchemaRef
	{Rule: 370, Stop: true},                                          // 741 avroWireSchemaRef
	{Rule: 371, Edges: []Edge{{Kind: Step, Target: 4774}}},           // 742 codecRef
	{Rule: 371, Stop: true},                                          // 743 codecRef
	{Rule: 372, Edges: []Edge{{Kind: Step, Target: 4776}}},           // 744 resourceRef
	{Rule: 372, Stop: true},                                          // 745 resourceRef
	{Rule: 373, Edges: []Edge{{Kind: Step, Target: 4778}}},           // 746 clientRef
	{Rule: 373, Stop: true},                                          // 747 clientRef
	{Rule: 374, Edges: []Edge{{Kind: Step, Target: 4780}}},           // 748 vhostRef
	{Rule: 374, Stop: true},                                          // 749 vhostRef
	{Rule: 375, Edges: []Edge{{Kind: Step, Target: 4782}}},           // 750 endpointRef
	{Rule: 375, Stop: true},                                          // 751 endpointRef
	{Rule: 376, Edges: []Edge{{Kind: Step, Target: 4784}}},           // 752 signalingRef
	{Rule: 376, Stop: true},                                          // 753 signalingRef
	{Rule: 377, Edges: []Edge{{Kind: Step, Target: 4786}}},           // 754 branchRef
	{Rule: 377, Stop: true},                                          // 755 branchRef
	{Rule: 378, Edges: []Edge{{Kind: Step, Target: 4788}}},           // 756 relayRef
	{Rule: 378, Stop: true},                                          // 757 relayRef
	{Rule: 379, Edges: []Edge{{Kind: Step, Target: 4790}}},           // 758 ingestorRef
	{Rule: 379, Stop: true},                                          // 759 ingestorRef
	{Rule: 380, Edges: []Edge{{Kind: Step, Target: 4792}}},           // 760 reingestorRef
	{Rule: 380, Stop: true},                                          // 761 reingestorRef
	{Rule: 381, Edges: []Edge{{Kind: Step, Target: 4794}}},           // 762 junctionRef
	{Rule: 381, Stop: true},                                          // 763 junctionRef
	{Rule: 382, Edges: []Edge{{Kind: Step, Target: 4796}}},           // 764 deduplicatorRef
	{Rule: 382, Stop: true},                                          // 765 deduplicatorRef
	{Rule: 383, Edges: []Edge{{Kind: Step, Target: 4798}}},           // 766 reordererRef
	{Rule: 383, Stop: true},                                          // 767 reordererRef
	{Rule: 384, Edges: []Edge{{Kind: Step, Target: 4800}}},           // 768 windowRef
	{Rule: 384, Stop: true},                                          // 769 windowRef
	{Rule: 385, Edges: []Edge{{Kind: Step, Target: 4802}}},           // 770 correlatorRef
	{Rule: 385, Stop: true},                                          // 771 correlatorRef
	{Rule: 386, Edges: []Edge{{Kind: Step, Target: 4804}}},           // 772 inferencerRef
	{Rule: 386, Stop: true},                                          // 773 inferencerRef
	{Rule: 387, Edges: []Edge{{Kind: Step, Target: 4806}}},           // 774 wasmRef
	{Rule: 387, Stop: true},                                          // 775 wasmRef
	{Rule: 388, Edges: []Edge{{Kind: Step, Target: 4808}}},           // 776 generatorRef
	{Rule: 388, Stop: true},                                          // 777 generatorRef
	{Rule: 389, Edges: []Edge{{Kind: Step, Target: 4810}}},           // 778 emitterRef
	{Rule: 389, Stop: true},                                          // 779 emitterRef
	{Rule: 390, Edges: []Edge{{Kind: Step, Target: 4812}}},           // 780 placementRef
	{Rule: 390, Stop: true},                                          // 781 placementRef
	{Rule: 391, Edges: []Edge{{Kind: Step, Target: 4814}}},           // 782 hashMapRef
	{Rule: 391, Stop: true},                                          // 783 hashMapRef
	{Rule: 392, Edges: []Edge{{Kind: Step, Target: 4816}}},           // 784 udfRef
	{Rule: 392, Stop: true},                                          // 785 udfRef
	{Rule: 393, Edges: []Edge{{Kind: Step, Target: 4818}}},           // 786 nodeMember
	{Rule: 393, Stop: true},                                          // 787 nodeMember
	{Rule: 394, Edges: []Edge{{Kind: Step, Target: 4820}}},           // 788 domainRef
	{Rule: 394, Stop: true},                                          // 789 domainRef
	{Rule: 395, Edges: []Edge{{Kind: Step, Target: 4822}}},           // 790 userRef
	{Rule: 395, Stop: true},                                          // 791 userRef
	{Rule: 396, Edges: []Edge{{Kind: Step, Target: 4824}}},           // 792 tokenRef
	{Rule: 396, Stop: true},                                          // 793 tokenRef
	{Rule: 397, Edges: []Edge{{Kind: Step, Target: 4826}}},           // 794 subscriptionRef
	{Rule: 397, Stop: true},                                          // 795 subscriptionRef
	{Rule: 398, Edges: []Edge{{Kind: Step, Target: 4828}}},           // 796 nodeRef
	{Rule: 398, Stop: true},                                          // 797 nodeRef
	{Rule: 0, Edges: []Edge{{Kind: Call, Target: 799, Callee: 2}}},   // 798 statementText
	{Rule: 0, Edges: []Edge{{Kind: Accept, Target: 800, Set: 0}}},    // 799 statementText
	{Rule: 0, Edges: []Edge{{Kind: Step, Target: 1}}},                // 800 statementText
	{Rule: 1, Edges: []Edge{{Kind: Call, Target: 802, Callee: 138}}}, // 801 expressionText
	{Rule: 1, Edges: []Edge{{Kind: Accept, Target: 803, Set: 0}}},    // 802 expressionText
	{Rule: 1, Edges: []Edge{{Kind: Step, Target: 3}}},                // 803 expressionText
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 832, Callee: 3}}},   // 804 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 832, Callee: 6}}},   // 805 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 832, Callee: 107}}}, // 806 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 832, Callee: 109}}}, // 807 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 832, Callee: 112}}}, // 808 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 832, Callee: 12}}},  // 809 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 832, Callee: 16}}},  // 810 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 832, Callee: 129}}}, // 811 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 832, Callee: 130}}}, // 812 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 832, Callee: 131}}}, // 813 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 832, Callee: 132}}}, // 814 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 832, Callee: 133}}}, // 815 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 832, Callee: 106}}}, // 816 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 832, Callee: 134}}}, // 817 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 832, Callee: 67}}},  // 818 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 832, Callee: 68}}},  // 819 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 832, Callee: 254}}}, // 820 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 832, Callee: 101}}}, // 821 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 832, Callee: 118}}}, // 822 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 832, Callee: 119}}}, // 823 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 832, Callee: 120}}}, // 824 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 832, Callee: 123}}}, // 825 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 832, Callee: 122}}}, // 826 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 832, Callee: 135}}}, // 827 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 832, Callee: 136}}}, // 828 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 832, Callee: 21}}},  // 829 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 832, Callee: 22}}},  // 830 statement
	{Rule: 2, Edges: []Edge{{Kind: Step, Target: 804}, {Kind: Step, Target: 805}, {Kind: Step, Target: 806}, {Kind: Step, Target: 807}, {Kind: Step, Target: 808}, {Kind: Step, Target: 809}, {Kind: Step, Target: 810}, {Kind: Step, Target: 811}, {Kind: Step, Target: 812}, {Kind: Step, Target: 813}, {Kind: Step, Target: 814}, {Kind: Step, Target: 815}, {Kind: Step, Target: 816}, {Kind: Step, Target: 817}, {Kind: Step, Target: 818}, {Kind: Step, Target: 819}, {Kind: Step, Target: 820}, {Kind: Step, Target: 821}, {Kind: Step, Target: 822}, {Kind: Step, Target: 823}, {Kind: Step, Target: 824}, {Kind: Step, Target: 825}, {Kind: Step, Target: 826}, {Kind: Step, Target: 827}, {Kind: Step, Target: 828}, {Kind: Step, Target: 829}, {Kind: Step, Target: 830}}}, // 831 statement
	{Rule: 2, Edges: []Edge{{Kind: Step, Target: 5}}},                                                         // 832 statement
	{Rule: 3, Edges: []Edge{{Kind: Accept, Target: 841, Set: 1}}},                                             // 833 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Call, Target: 837, Callee: 158}}},                                          // 834 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Call, Target: 837, Callee: 160}}},                                          // 835 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 834}, {Kind: Step, Target: 835}, {Kind: Step, Target: 837}}}, // 836 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 838}}},                                                       // 837 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Call, Target: 842, Callee: 4}}},                                            // 838 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Call, Target: 842, Callee: 104}}},                                          // 839 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Call, Target: 842, Callee: 25}}},                                           // 840 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 836}, {Kind: Step, Target: 839}, {Kind: Step, Target: 840}}}, // 841 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 7}}},                                                         // 842 createStatement
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 865, Callee: 7}}},                                            // 843 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 865, Callee: 17}}},                                           // 844 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 865, Callee: 28}}},                                           // 845 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 865, Callee: 37}}},                                           // 846 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 865, Callee: 49}}},                                           // 847 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 865, Callee: 92}}},                                           // 848 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 865, Callee: 70}}},                                           // 849 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 865, Callee: 72}}},                                           // 850 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 865, Callee: 77}}},                                           // 851 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 865, Callee: 83}}},                                           // 852 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 865, Callee: 88}}},                                           // 853 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 865, Callee: 261}}},                                          // 854 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 857, Callee: 161}}},                                          // 855 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 855}, {Kind: Step, Target: 857}}},                            // 856 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 858}}},                                                       // 857 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 865, Callee: 5}}},                                            // 858 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 865, Callee: 258}}},                                          // 859 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 865, Callee: 65}}},                                           // 860 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 865, Callee: 95}}},                                           // 861 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 865, Callee: 100}}},                                          // 862 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 865, Callee: 102}}},                                          // 863 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 843}, {Kind: Step, Target: 844}, {Kind: Step, Target: 845}, {Kind: Step, Target: 846}, {Kind: Step, Target: 847}, {Kind: Step, Target: 848}, {Kind: Step, Target: 849}, {Kind: Step, Target: 850}, {Kind: Step, Target: 851}, {Kind: Step, Target: 852}, {Kind: Step, Target: 853}, {Kind: Step, Target: 854}, {Kind: Step, Target: 856}, {Kind: Step, Target: 859}, {Kind: Step, Target: 860}, {Kind: Step, Target: 861}, {Kind: Step, Target: 862}, {Kind: Step, Target: 863}}}, // 864 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 9}}},                // 865 createNamed
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 876, Callee: 214}}}, // 866 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 876, Callee: 219}}}, // 867 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 876, Callee: 222}}}, // 868 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 876, Callee: 225}}}, // 869 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 876, Callee: 233}}}, // 870 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 876, Callee: 247}}}, // 871 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 876, Callee: 249}}}, // 872 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 876, Callee: 253}}}, // 873 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 876, Callee: 308}}}, // 874 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Step, Target: 866}, {Kind: Step, Target: 867}, {Kind: Step, Target: 868}, {Kind: Step, Target: 869}, {Kind: Step, Target: 870}, {Kind: Step, Target: 871}, {Kind: Step, Target: 872}, {Kind: Step, Target: 873}, {Kind: Step, Target: 874}}}, // 875 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Step, Target: 11}}},               // 876 createProcessor
	{Rule: 6, Edges: []Edge{{Kind: Accept, Target: 892, Set: 2}}},    // 877 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 893, Callee: 11}}},  // 878 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 893, Callee: 35}}},  // 879 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 893, Callee: 45}}},  // 880 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 893, Callee: 86}}},  // 881 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 893, Callee: 90}}},  // 882 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 893, Callee: 306}}}, // 883 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 893, Callee: 215}}}, // 884 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 893, Callee: 228}}}, // 885 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 893, Callee: 229}}}, // 886 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 893, Callee: 231}}}, // 887 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 893, Callee: 259}}}, // 888 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 893, Callee: 355}}}, // 889 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 893, Callee: 98}}},  // 890 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 893, Callee: 18}}},  // 891 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Step, Target: 878}, {Kind: Step, Target: 879}, {Kind: Step, Target: 880}, {Kind: Step, Target: 881}, {Kind: Step, Target: 882}, {Kind: Step, Target: 883}, {Kind: Step, Target: 884}, {Kind: Step, Target: 885}, {Kind: Step, Target: 886}, {Kind: Step, Target: 887}, {Kind: Step, Target: 888}, {Kind: Step, Target: 889}, {Kind: Step, Target: 890}, {Kind: Step, Target: 891}}}, // 892 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Step, Target: 13}}},                                                                                        // 893 alterStatement
	{Rule: 7, Edges: []Edge{{Kind: Accept, Target: 896, Set: 3}}},                                                                             // 894 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 894}, {Kind: Step, Target: 896}}},                                                            // 895 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 897}}},                                                                                       // 896 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Accept, Target: 898, Set: 4}}},                                                                             // 897 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Call, Target: 901, Callee: 363}}},                                                                          // 898 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Call, Target: 901, Callee: 8}}},                                                                            // 899 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 895}, {Kind: Step, Target: 899}}},                                                            // 900 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 903}}},                                                                                       // 901 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Call, Target: 904, Callee: 9}}},                                                                            // 902 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 902}, {Kind: Step, Target: 904}}},                                                            // 903 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 15}}},                                                                                        // 904 createDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 906, Set: 5}}},                                                                             // 905 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 907, Set: 4}}},                                                                             // 906 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Call, Target: 908, Callee: 363}}},                                                                          // 907 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 909, Set: 6}}},                                                                             // 908 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 910, Set: 7}}},                                                                             // 909 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Call, Target: 911, Callee: 164}}},                                                                          // 910 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 912, Set: 8}}},                                                                             // 911 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Call, Target: 913, Callee: 164}}},                                                                          // 912 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Step, Target: 17}}},                                                                                        // 913 pacedDomain
	{Rule: 9, Edges: []Edge{{Kind: Accept, Target: 915, Set: 9}}},                                                                             // 914 domainPlacement
	{Rule: 9, Edges: []Edge{{Kind: Call, Target: 916, Callee: 10}}},                                                                           // 915 domainPlacement
	{Rule: 9, Edges: []Edge{{Kind: Step, Target: 19}}},                                                                                        // 916 domainPlacement
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 918, Set: 10}}},                                                                           // 917 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 925, Set: 11}}},                                                                           // 918 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 920, Set: 12}}},                                                                           // 919 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 925, Set: 11}}},                                                                           // 920 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 925, Set: 13}}},                                                                           // 921 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 923, Set: 14}}},                                                                           // 922 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 925, Set: 15}}},                                                                           // 923 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Step, Target: 917}, {Kind: Step, Target: 919}, {Kind: Step, Target: 921}, {Kind: Step, Target: 922}}},     // 924 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Step, Target: 21}}},                                                                                       // 925 placementPolicy
	{Rule: 11, Edges: []Edge{{Kind: Accept, Target: 927, Set: 4}}},                                                                            // 926 alterDomain
	{Rule: 11, Edges: []Edge{{Kind: Accept, Target: 928, Set: 16}}},                                                                           // 927 alterDomain
	{Rule: 11, Edges: []Edge{{Kind: Accept, Target: 929, Set: 9}}},                                                                            // 928 alterDomain
	{Rule: 11, Edges: []Edge{{Kind: Call, Target: 930, Callee: 10}}},                                                                          // 929 alterDomain
	{Rule: 11, Edges: []Edge{{Kind: Step, Target: 23}}},                                                                                       // 930 alterDomain
	{Rule: 12, Edges: []Edge{{Kind: Accept, Target: 933, Set: 17}}},                                                                           // 931 startDomain
	{Rule: 12, Edges: []Edge{{Kind: Call, Target: 934, Callee: 13}}},                                                                          // 932 startDomain
	{Rule: 12, Edges: []Edge{{Kind: Step, Target: 932}, {Kind: Step, Target: 934}}},                                                           // 933 startDomain
	{Rule: 12, Edges: []Edge{{Kind: Step, Target: 25}}},                                                                                       // 934 startDomain
	{Rule: 13, Edges: []Edge{{Kind: Accept, Target: 938, Set: 18}}},                                                                           // 935 startAt
	{Rule: 13, Edges: []Edge{{Kind: Accept, Target: 939, Set: 19}}},                                                                           // 936 startAt
	{Rule: 13, Edges: []Edge{{Kind: Call, Target: 939, Callee: 14}}},                                                                          // 937 startAt
	{Rule: 13, Edges: []Edge{{Kind: Step, Target: 936}, {Kind: Step, Target: 937}}},                                                           // 938 startAt
	{Rule: 13, Edges: []Edge{{Kind: Step, Target: 941}}},                                                                                      // 939 startAt
	{Rule: 13, Edges: []Edge{{Kind: Call, Target: 942, Callee: 15}}},                                                                          // 940 startAt
	{Rule: 13, Edges: []Edge{{Kind: Step, Target: 940}, {Kind: Step, Target: 942}}},                                                           // 941 startAt
	{Rule: 13, Edges: []Edge{{Kind: Step, Target: 27}}},                                                                                       // 942 startAt
	{Rule: 14, Edges: []Edge{{Kind: Accept, Target: 946, Set: 20}}},                                                                           // 943 instant
	{Rule: 14, Edges: []Edge{{Kind: Call, Target: 946, Callee: 362}}},                                                                         // 944 instant
	{Rule: 14, Edges: []Edge{{Kind: Step, Target: 943}, {Kind: Step, Target: 944}}},                                                           // 945 instant
	{Rule: 14, Edges: []Edge{{Kind: Step, Target: 29}}},                                                                                       // 946 instant
	{Rule: 15, Edges: []Edge{{Kind: Accept, Target: 948, Set: 21}}},                                                                           // 947 timeRate
	{Rule: 15, Edges: []Edge{{Kind: Accept, Target: 949, Set: 22}}},                                                                           // 948 timeRate
	{Rule: 15, Edges: []Edge{{Kind: Accept, Target: 950, Set: 23}}},                                                                           // 949 timeRate
	{Rule: 15, Edges: []Edge{{Kind: Step, Target: 31}}},                                                                                       // 950 timeRate
	{Rule: 16, Edges: []Edge{{Kind: Accept, Target: 952, Set: 24}}},                                                                           // 951 stopDomain
	{Rule: 16, Edges: []Edge{{Kind: Step, Target: 33}}},                                                                                       // 952 stopDomain
	{Rule: 17, Edges: []Edge{{Kind: Accept, Target: 954, Set: 25}}},                                                                           // 953 createUser
	{Rule: 17, Edges: []Edge{{Kind: Call, Target: 955, Callee: 363}}},                                                                         // 954 createUser
	{Rule: 17, Edges: []Edge{{Kind: Accept, Target: 956, Set: 6}}},                                                                            // 955 createUser
	{Rule: 17, Edges: []Edge{{Kind: Accept, Target: 957, Set: 26}}},                                                                           // 956 createUser
	{Rule: 17, Edges: []Edge{{Kind: Accept, Target: 958, Set: 20}}},                                                                           // 957 createUser
	{Rule: 17, Edges: []Edge{{Kind: Step, Target: 35}}},                                                                                       // 958 createUser
	{Rule: 18, Edges: []Edge{{Kind: Accept, Target: 960, Set: 25}}},                                                                           // 959 alterUser
	{Rule: 18, Edges: []Edge{{Kind: Call, Target: 961, Callee: 395}}},                                                                         // 960 alterUser
	{Rule: 18, Edges: []Edge{{Kind: Accept, Target: 962, Set: 16}}},                                                                           // 961 alterUser
	{Rule: 18, Edges: []Edge{{Kind: Accept, Target: 963, Set: 26}}},                                                                           // 962 alterUser
	{Rule: 18, Edges: []Edge{{Kind: Accept, Target: 964, Set: 20}}},                                                                           // 963 alterUser
	{Rule: 18, Edges: []Edge{{Kind: Step, Target: 37}}},                                                                                       // 964 alterUser
	{Rule: 19, Edges: []Edge{{Kind: Accept, Target: 967, Set: 4}}},                                                                            // 965 dropDomain
	{Rule: 19, Edges: []Edge{{Kind: Call, Target: 968, Callee: 159}}},                                                                         // 966 dropDomain
	{Rule: 19, Edges: []Edge{{Kind: Step, Target: 966}, {Kind: Step, Target: 968}}},                                                           // 967 dropDomain
	{Rule: 19, Edges: []Edge{{Kind: Step, Target: 969}}},                                                                                      // 968 dropDomain
	{Rule: 19, Edges: []Edge{{Kind: Call, Target: 970, Callee: 394}}},                                                                         // 969 dropDomain
	{Rule: 19, Edges: []Edge{{Kind: Step, Target: 39}}},                                                                                       // 970 dropDomain
	{Rule: 20, Edges: []Edge{{Kind: Accept, Target: 973, Set: 25}}},                                                                           // 971 dropUser
	{Rule: 20, Edges: []Edge{{Kind: Call, Target: 974, Callee: 159}}},                                                                         // 972 dropUser
	{Rule: 20, Edges: []Edge{{Kind: Step, Target: 972}, {Kind: Step, Target: 974}}},                                                           // 973 dropUser
	{Rule: 20, Edges: []Edge{{Kind: Step, Target: 975}}},                                                                                      // 974 dropUser
	{Rule: 20, Edges: []Edge{{Kind: Call, Target: 976, Callee: 395}}},                                                                         // 975 dropUser
	{Rule: 20, Edges: []Edge{{Kind: Step, Target: 41}}},                                                                                       // 976 dropUser
	{Rule: 21, Edges: []Edge{{Kind: Accept, Target: 978, Set: 27}}},                                                                           // 977 grant
	{Rule: 21, Edges: []Edge{{Kind: Call, Target: 979, Callee: 23}}},                                                                          // 978 grant
	{Rule: 21, Edges: []Edge{{Kind: Accept, Target: 980, Set: 28}}},                                                                           // 979 grant
	{Rule: 21, Edges: []Edge{{Kind: Call, Target: 981, Callee: 395}}},                                                                         // 980 grant
	{Rule: 21, Edges: []Edge{{Kind: Step, Target: 43}}},                                                                                       // 981 grant
	{Rule: 22, Edges: []Edge{{Kind: Accept, Target: 983, Set: 29}}},                                                                           // 982 revoke
	{Rule: 22, Edges: []Edge{{Kind: Call, Target: 984, Callee: 23}}},                                                                          // 983 revoke
	{Rule: 22, Edges: []Edge{{Kind: Accept, Target: 985, Set: 30}}},                                                                           // 984 revoke
	{Rule: 22, Edges: []Edge{{Kind: Call, Target: 986, Callee: 395}}},                                                                         // 985 revoke
	{Rule: 22, Edges: []Edge{{Kind: Step, Target: 45}}},                                                                                       // 986 revoke
	{Rule: 23, Edges: []Edge{{Kind: Accept, Target: 988, Set: 31}}},                                                                           // 987 scopedRight
	{Rule: 23, Edges: []Edge{{Kind: Accept, Target: 992, Set: 32}}},                                                                           // 988 scopedRight
	{Rule: 23, Edges: []Edge{{Kind: Accept, Target: 993, Set: 33}}},                                                                           // 989 scopedRight
	{Rule: 23, Edges: []Edge{{Kind: Accept, Target: 991, Set: 4}}},                                                                            // 990 scopedRight
	{Rule: 23, Edges: []Edge{{Kind: Call, Target: 993, Callee: 394}}},                                                                         // 991 scopedRight
	{Rule: 23, Edges: []Edge{{Kind: Step, Target: 989}, {Kind: Step, Target: 990}}},                                                           // 992 scopedRight
	{Rule: 23, Edges: []Edge{{Kind: Step, Target: 47}}},                                                                                       // 993 scopedRight
	{Rule: 24, Edges: []Edge{{Kind: Accept, Target: 996, Set: 34}}},                                                                           // 994 showGrants
	{Rule: 24, Edges: []Edge{{Kind: Call, Target: 997, Callee: 27}}},                                                                          // 995 showGrants
	{Rule: 24, Edges: []Edge{{Kind: Step, Target: 995}, {Kind: Step, Target: 997}}},                                                           // 996 showGrants
	{Rule: 24, Edges: []Edge{{Kind: Step, Target: 49}}},                                                                                       // 997 showGrants
	{Rule: 25, Edges: []Edge{{Kind: Accept, Target: 999, Set: 35}}},                                                                           // 998 createToken
	{Rule: 25, Edges: []Edge{{Kind: Call, Target: 1001, Callee: 363}}},                                                                        // 999 createToken
	{Rule: 25, Edges: []Edge{{Kind: Call, Target: 1002, Callee: 27}}},                                                                         // 1000 createToken
	{Rule: 25, Edges: []Edge{{Kind: Step, Target: 1000}, {Kind: Step, Target: 1002}}},                                                         // 1001 createToken
	{Rule: 25, Edges: []Edge{{Kind: Step, Target: 1003}}},                                                                                     // 1002 createToken
	{Rule: 25, Edges: []Edge{{Kind: Accept, Target: 1004, Set: 36}}},                                                                          // 1003 createToken
	{Rule: 25, Edges: []Edge{{Kind: Accept, Target: 1005, Set: 37}}},                                                                          // 1004 createToken
	{Rule: 25, Edges: []Edge{{Kind: Call, Target: 1006, Callee: 164}}},                                                                        // 1005 createToken
	{Rule: 25, Edges: []Edge{{Kind: Step, Target: 51}}},                                                                                       // 1006 createToken
	{Rule: 26, Edges: []Edge{{Kind: Accept, Target: 1009, Set: 35}}},                                                                          // 1007 dropToken
	{Rule: 26, Edges: []Edge{{Kind: Call, Target: 1010, Callee: 159}}},                                                                        // 1008 dropToken
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 1008}, {Kind: Step, Target: 1010}}},                                                         // 1009 dropToken
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 1011}}},                                                                                     // 1010 dropToken
	{Rule: 26, Edges: []Edge{{Kind: Call, Target: 1013, Callee: 396}}},                                                                        // 1011 dropToken
	{Rule: 26, Edges: []Edge{{Kind: Call, Target: 1014, Callee: 27}}},                                                                         // 1012 dropToken
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 1012}, {Kind: Step, Target: 1014}}},                                                         // 1013 dropToken
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 53}}},                                                                                       // 1014 dropToken
	{Rule: 27, Edges: []Edge{{Kind: Accept, Target: 1016, Set: 38}}},                                                                          // 1015 forUser
	{Rule: 27, Edges: []Edge{{Kind: Call, Target: 1017, Callee: 395}}},                                                                        // 1016 forUser
	{Rule: 27, Edges: []Edge{{Kind: Step, Target: 55}}},                                                                                       // 1017 forUser
	{Rule: 28, Edges: []Edge{{Kind: Accept, Target: 1019, Set: 39}}},                                                                          // 1018 createSchema
	{Rule: 28, Edges: []Edge{{Kind: Call, Target: 1020, Callee: 363}}},                                                                        // 1019 createSchema
	{Rule: 28, Edges: []Edge{{Kind: Call, Target: 1021, Callee: 29}}},                                                                         // 1020 createSchema
	{Rule: 28, Edges: []Edge{{Kind: Step, Target: 57}}},                                                                                       // 1021 createSchema
	{Rule: 29, Edges: []Edge{{Kind: Accept, Target: 1023, Set: 40}}},                                                                          // 1022 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Call, Target: 1028, Callee: 30}}},                                                                         // 1023 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Accept, Target: 1025, Set: 41}}},                                                                          // 1024 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Call, Target: 1027, Callee: 30}}},                                                                         // 1025 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 1024}}},                                                                                     // 1026 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 1030}}},                                                                                     // 1027 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 1026}, {Kind: Step, Target: 1029}}},                                                         // 1028 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 1032}}},                                                                                     // 1029 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 1028}}},                                                                                     // 1030 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Accept, Target: 1033, Set: 41}}},                                                                          // 1031 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 1031}, {Kind: Step, Target: 1033}}},                                                         // 1032 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 1034}}},                                                                                     // 1033 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Accept, Target: 1035, Set: 42}}},                                                                          // 1034 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 59}}},                                                                                       // 1035 fieldList
	{Rule: 30, Edges: []Edge{{Kind: Call, Target: 1037, Callee: 365}}},                                                                        // 1036 schemaField
	{Rule: 30, Edges: []Edge{{Kind: Call, Target: 1038, Callee: 32}}},                                                                         // 1037 schemaField
	{Rule: 30, Edges: []Edge{{Kind: Call, Target: 1039, Callee: 31}}},                                                                         // 1038 schemaField
	{Rule: 30, Edges: []Edge{{Kind: Step, Target: 61}}},                                                                                       // 1039 schemaField
	{Rule: 31, Edges: []Edge{{Kind: Accept, Target: 1042, Set: 43}}},                                                                          // 1040 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Accept, Target: 1043, Set: 44}}},                                                                          // 1041 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 1041}, {Kind: Step, Target: 1043}}},                                                         // 1042 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 1050}}},                                                                                     // 1043 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Accept, Target: 1046, Set: 44}}},                                                                          // 1044 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Accept, Target: 1047, Set: 43}}},                                                                          // 1045 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 1045}, {Kind: Step, Target: 1047}}},                                                         // 1046 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 1050}}},                                                                                     // 1047 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 1050}}},                                                                                     // 1048 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 1040}, {Kind: Step, Target: 1044}, {Kind: Step, Target: 1048}}},                             // 1049 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 63}}},                                                                                       // 1050 fieldModifiers
	{Rule: 32, Edges: []Edge{{Kind: Call, Target: 1069, Callee: 33}}},                                                                         // 1051 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Accept, Target: 1053, Set: 45}}},                                                                          // 1052 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Accept, Target: 1054, Set: 46}}},                                                                          // 1053 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Call, Target: 1057, Callee: 32}}},                                                                         // 1054 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Accept, Target: 1056, Set: 41}}},                                                                          // 1055 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Call, Target: 1058, Callee: 34}}},                                                                         // 1056 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1055}}},                                                                                     // 1057 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1059}}},                                                                                     // 1058 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1057}, {Kind: Step, Target: 1060}}},                                                         // 1059 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1061}}},                                                                                     // 1060 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Accept, Target: 1062, Set: 47}}},                                                                          // 1061 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1069}}},                                                                                     // 1062 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Accept, Target: 1064, Set: 48}}},                                                                          // 1063 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Accept, Target: 1065, Set: 46}}},                                                                          // 1064 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Call, Target: 1066, Callee: 32}}},                                                                         // 1065 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Accept, Target: 1067, Set: 47}}},                                                                          // 1066 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1069}}},                                                                                     // 1067 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1051}, {Kind: Step, Target: 1052}, {Kind: Step, Target: 1063}}},                             // 1068 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 65}}},                                                                                       // 1069 nervixType
	{Rule: 33, Edges: []Edge{{Kind: Accept, Target: 1071, Set: 49}}},                                                                          // 1070 scalarType
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 67}}},                                                                                       // 1071 scalarType
	{Rule: 34, Edges: []Edge{{Kind: Accept, Target: 1073, Set: 23}}},                                                                          // 1072 dimension
	{Rule: 34, Edges: []Edge{{Kind: Step, Target: 69}}},                                                                                       // 1073 dimension
	{Rule: 35, Edges: []Edge{{Kind: Accept, Target: 1075, Set: 39}}},                                                                          // 1074 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Call, Target: 1076, Callee: 367}}},                                                                        // 1075 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Call, Target: 1081, Callee: 36}}},                                                                         // 1076 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Accept, Target: 1078, Set: 41}}},                                                                          // 1077 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Call, Target: 1080, Callee: 36}}},                                                                         // 1078 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1077}}},                                                                                     // 1079 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1083}}},                                                                                     // 1080 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1079}, {Kind: Step, Target: 1082}}},                                                         // 1081 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1085}}},                                                                                     // 1082 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1081}}},                                                                                     // 1083 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Accept, Target: 1086, Set: 41}}},                                                                          // 1084 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1084}, {Kind: Step, Target: 1086}}},                                                         // 1085 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 71}}},                                                                                       // 1086 alterSchema
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1088, Set: 50}}},                                                                          // 1087 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1089, Set: 51}}},                                                                          // 1088 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1110, Callee: 30}}},                                                                         // 1089 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1091, Set: 52}}},                                                                          // 1090 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1092, Set: 51}}},                                                                          // 1091 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1110, Callee: 366}}},                                                                        // 1092 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1094, Set: 53}}},                                                                          // 1093 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1095, Set: 51}}},                                                                          // 1094 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1096, Callee: 366}}},                                                                        // 1095 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1097, Set: 28}}},                                                                          // 1096 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1098, Callee: 365}}},                                                                        // 1097 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1110}}},                                                                                     // 1098 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1100, Set: 2}}},                                                                           // 1099 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1101, Set: 51}}},                                                                          // 1100 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1107, Callee: 366}}},                                                                        // 1101 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1103, Set: 16}}},                                                                          // 1102 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1104, Set: 54}}},                                                                          // 1103 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1108, Callee: 32}}},                                                                         // 1104 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1106, Set: 55}}},                                                                          // 1105 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1108, Set: 56}}},                                                                          // 1106 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1102}, {Kind: Step, Target: 1105}}},                                                         // 1107 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1110}}},                                                                                     // 1108 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1087}, {Kind: Step, Target: 1090}, {Kind: Step, Target: 1093}, {Kind: Step, Target: 1099}}}, // 1109 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 73}}},                                                                                       // 1110 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1148, Set: 57}}},                                                                          // 1111 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1113, Set: 58}}},                                                                          // 1112 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1114, Set: 39}}},                                                                          // 1113 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1115, Callee: 363}}},                                                                        // 1114 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1116, Callee: 38}}},                                                                         // 1115 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1117, Set: 40}}},                                                                          // 1116 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1122, Callee: 39}}},                                                                         // 1117 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1119, Set: 41}}},                                                                          // 1118 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1121, Callee: 39}}},                                                                         // 1119 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1118}}},                                                                                     // 1120 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1124}}},                                                                                     // 1121 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1120}, {Kind: Step, Target: 1123}}},                                                         // 1122 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1126}}},                                                                                     // 1123 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1122}}},                                                                                     // 1124 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1127, Set: 41}}},                                                                          // 1125 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1125}, {Kind: Step, Target: 1127}}},                                                         // 1126 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1128}}},                                                                                     // 1127 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1129, Set: 42}}},                                                                          // 1128 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1149}}},                                                                                     // 1129 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1131, Set: 59}}},                                                                          // 1130 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1132, Set: 39}}},                                                                          // 1131 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1133, Callee: 363}}},                                                                        // 1132 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1134, Callee: 38}}},                                                                         // 1133 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1135, Set: 40}}},                                                                          // 1134 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1140, Callee: 42}}},                                                                         // 1135 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1137, Set: 41}}},                                                                          // 1136 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1139, Callee: 42}}},                                                                         // 1137 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1136}}},                                                                                     // 1138 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1142}}},                                                                                     // 1139 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1138}, {Kind: Step, Target: 1141}}},                                                         // 1140 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1144}}},                                                                                     // 1141 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1140}}},                                                                                     // 1142 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1145, Set: 41}}},                                                                          // 1143 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1143}, {Kind: Step, Target: 1145}}},                                                         // 1144 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1146}}},                                                                                     // 1145 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1147, Set: 42}}},                                                                          // 1146 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1149}}},                                                                                     // 1147 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1112}, {Kind: Step, Target: 1130}}},                                                         // 1148 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 75}}},                                                                                       // 1149 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Accept, Target: 1151, Set: 60}}},                                                                          // 1150 wireMode
	{Rule: 38, Edges: []Edge{{Kind: Accept, Target: 1152, Set: 61}}},                                                                          // 1151 wireMode
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 77}}},                                                                                       // 1152 wireMode
	{Rule: 39, Edges: []Edge{{Kind: Call, Target: 1154, Callee: 365}}},                                                                        // 1153 jsonField
	{Rule: 39, Edges: []Edge{{Kind: Call, Target: 1156, Callee: 41}}},                                                                         // 1154 jsonField
	{Rule: 39, Edges: []Edge{{Kind: Accept, Target: 1157, Set: 43}}},                                                                          // 1155 jsonField
	{Rule: 39, Edges: []Edge{{Kind: Step, Target: 1155}, {Kind: Step, Target: 1157}}},                                                         // 1156 jsonField
	{Rule: 39, Edges: []Edge{{Kind: Step, Target: 1159}}},                                                                                     // 1157 jsonField
	{Rule: 39, Edges: []Edge{{Kind: Call, Target: 1160, Callee: 40}}},                                                                         // 1158 jsonField
	{Rule: 39, Edges: []Edge{{Kind: Step, Target: 1158}, {Kind: Step, Target: 1160}}},                                                         // 1159 jsonField
	{Rule: 39, Edges: []Edge{{Kind: Step, Target: 79}}},                                                                                       // 1160 jsonField
	{Rule: 40, Edges: []Edge{{Kind: Call, Target: 1166, Callee: 43}}},                                                                         // 1161 fieldPlace
	{Rule: 40, Edges: []Edge{{Kind: Accept, Target: 1163, Set: 62}}},                                                                          // 1162 fieldPlace
	{Rule: 40, Edges: []Edge{{Kind: Accept, Target: 1166, Set: 20}}},                                                                          // 1163 fieldPlace
	{Rule: 40, Edges: []Edge{{Kind: Accept, Target: 1166, Set: 63}}},                                                                          // 1164 fieldPlace
	{Rule: 40, Edges: []Edge{{Kind: Step, Target: 1161}, {Kind: Step, Target: 1162}, {Kind: Step, Target: 1164}}},                             // 1165 fieldPlace
	{Rule: 40, Edges: []Edge{{Kind: Step, Target: 81}}},                                                                                       // 1166 fieldPlace
	{Rule: 41, Edges: []Edge{{Kind: Accept, Target: 1168, Set: 64}}},                                                                          // 1167 jsonType
	{Rule: 41, Edges: []Edge{{Kind: Step, Target: 83}}},                                                                                       // 1168 jsonType
	{Rule: 42, Edges: []Edge{{Kind: Call, Target: 1170, Callee: 365}}},                                                                        // 1169 avroField
	{Rule: 42, Edges: []Edge{{Kind: Call, Target: 1172, Callee: 44}}},                                                                         // 1170 avroField
	{Rule: 42, Edges: []Edge{{Kind: Accept, Target: 1173, Set: 43}}},                                                                          // 1171 avroField
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 1171}, {Kind: Step, Target: 1173}}},                                                         // 1172 avroField
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 1175}}},                                                                                     // 1173 avroField
	{Rule: 42, Edges: []Edge{{Kind: Call, Target: 1176, Callee: 43}}},                                                                         // 1174 avroField
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 1174}, {Kind: Step, Target: 1176}}},                                                         // 1175 avroField
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 85}}},                                                                                       // 1176 avroField
	{Rule: 43, Edges: []Edge{{Kind: Accept, Target: 1178, Set: 65}}},                                                                          // 1177 named
	{Rule: 43, Edges: []Edge{{Kind: Accept, Target: 1179, Set: 20}}},                                                                          // 1178 named
	{Rule: 43, Edges: []Edge{{Kind: Step, Target: 87}}},                                                                                       // 1179 named
	{Rule: 44, Edges: []Edge{{Kind: Accept, Target: 1181, Set: 66}}},                                                                          // 1180 avroType
	{Rule: 44, Edges: []Edge{{Kind: Step, Target: 89}}},                                                                                       // 1181 avroType
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1225, Set: 57}}},                                                                          // 1182 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1184, Set: 67}}},                                                                          // 1183 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1185, Set: 39}}},                                                                          // 1184 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1186, Callee: 368}}},                                                                        // 1185 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1191, Callee: 46}}},                                                                         // 1186 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1188, Set: 41}}},                                                                          // 1187 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1190, Callee: 46}}},                                                                         // 1188 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1187}}},                                                                                     // 1189 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1193}}},                                                                                     // 1190 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1189}, {Kind: Step, Target: 1192}}},                                                         // 1191 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1195}}},                                                                                     // 1192 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1191}}},                                                                                     // 1193 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1196, Set: 41}}},                                                                          // 1194 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1194}, {Kind: Step, Target: 1196}}},                                                         // 1195 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1226}}},                                                                                     // 1196 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1198, Set: 68}}},                                                                          // 1197 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1199, Set: 39}}},                                                                          // 1198 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1200, Callee: 369}}},                                                                        // 1199 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1205, Callee: 46}}},                                                                         // 1200 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1202, Set: 41}}},                                                                          // 1201 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1204, Callee: 46}}},                                                                         // 1202 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1201}}},                                                                                     // 1203 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1207}}},                                                                                     // 1204 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1203}, {Kind: Step, Target: 1206}}},                                                         // 1205 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1209}}},                                                                                     // 1206 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1205}}},                                                                                     // 1207 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1210, Set: 41}}},                                                                          // 1208 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1208}, {Kind: Step, Target: 1210}}},                                                         // 1209 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1226}}},                                                                                     // 1210 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1212, Set: 59}}},                                                                          // 1211 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1213, Set: 39}}},                                                                          // 1212 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1214, Callee: 370}}},                                                                        // 1213 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1219, Callee: 47}}},                                                                         // 1214 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1216, Set: 41}}},                                                                          // 1215 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1218, Callee: 47}}},                                                                         // 1216 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1215}}},                                                                                     // 1217 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1221}}},                                                                                     // 1218 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1217}, {Kind: Step, Target: 1220}}},                                                         // 1219 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1223}}},                                                                                     // 1220 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1219}}},                                                                                     // 1221 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1224, Set: 41}}},                                                                          // 1222 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1222}, {Kind: Step, Target: 1224}}},                                                         // 1223 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1226}}},                                                                                     // 1224 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1183}, {Kind: Step, Target: 1197}, {Kind: Step, Target: 1211}}},                             // 1225 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 91}}},                                                                                       // 1226 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Call, Target: 1239, Callee: 48}}},                                                                         // 1227 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1229, Set: 50}}},                                                                          // 1228 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1230, Set: 51}}},                                                                          // 1229 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Call, Target: 1239, Callee: 39}}},                                                                         // 1230 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1232, Set: 2}}},                                                                           // 1231 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1233, Set: 51}}},                                                                          // 1232 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Call, Target: 1234, Callee: 366}}},                                                                        // 1233 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1235, Set: 16}}},                                                                          // 1234 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1236, Set: 54}}},                                                                          // 1235 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Call, Target: 1237, Callee: 41}}},                                                                         // 1236 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1239}}},                                                                                     // 1237 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1227}, {Kind: Step, Target: 1228}, {Kind: Step, Target: 1231}}},                             // 1238 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 93}}},                                                                                       // 1239 jsonWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Call, Target: 1252, Callee: 48}}},                                                                         // 1240 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1242, Set: 50}}},                                                                          // 1241 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1243, Set: 51}}},                                                                          // 1242 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Call, Target: 1252, Callee: 42}}},                                                                         // 1243 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1245, Set: 2}}},                                                                           // 1244 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1246, Set: 51}}},                                                                          // 1245 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Call, Target: 1247, Callee: 366}}},                                                                        // 1246 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1248, Set: 16}}},                                                                          // 1247 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1249, Set: 54}}},                                                                          // 1248 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Call, Target: 1250, Callee: 44}}},                                                                         // 1249 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Step, Target: 1252}}},                                                                                     // 1250 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Step, Target: 1240}, {Kind: Step, Target: 1241}, {Kind: Step, Target: 1244}}},                             // 1251 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Step, Target: 95}}},                                                                                       // 1252 avroWireOperation
	{Rule: 48, Edges: []Edge{{Kind: Call, Target: 1275, Callee: 38}}},                                                                         // 1253 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1255, Set: 52}}},                                                                          // 1254 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1256, Set: 51}}},                                                                          // 1255 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Call, Target: 1275, Callee: 366}}},                                                                        // 1256 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1258, Set: 53}}},                                                                          // 1257 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1259, Set: 51}}},                                                                          // 1258 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Call, Target: 1260, Callee: 366}}},                                                                        // 1259 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1261, Set: 28}}},                                                                          // 1260 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Call, Target: 1262, Callee: 365}}},                                                                        // 1261 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 1275}}},                                                                                     // 1262 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1264, Set: 2}}},                                                                           // 1263 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1265, Set: 51}}},                                                                          // 1264 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Call, Target: 1272, Callee: 366}}},                                                                        // 1265 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1267, Set: 55}}},                                                                          // 1266 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1273, Set: 43}}},                                                                          // 1267 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1269, Set: 16}}},                                                                          // 1268 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Call, Target: 1273, Callee: 43}}},                                                                         // 1269 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1271, Set: 52}}},                                                                          // 1270 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1273, Set: 65}}},                                                                          // 1271 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 1266}, {Kind: Step, Target: 1268}, {Kind: Step, Target: 1270}}},                             // 1272 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 1275}}},                                                                                     // 1273 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 1253}, {Kind: Step, Target: 1254}, {Kind: Step, Target: 1257}, {Kind: Step, Target: 1263}}}, // 1274 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 97}}},                                                                                       // 1275 wireOperation
	{Rule: 49, Edges: []Edge{{Kind: Accept, Target: 1277, Set: 69}}},                                                                          // 1276 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1278, Callee: 363}}},                                                                        // 1277 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Accept, Target: 1286, Set: 30}}},                                                                          // 1278 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1287, Callee: 50}}},                                                                         // 1279 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1287, Callee: 51}}},                                                                         // 1280 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1287, Callee: 52}}},                                                                         // 1281 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1287, Callee: 53}}},                                                                         // 1282 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1287, Callee: 54}}},                                                                         // 1283 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1287, Callee: 55}}},                                                                         // 1284 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1287, Callee: 56}}},                                                                         // 1285 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Step, Target: 1279}, {Kind: Step, Target: 1280}, {Kind: Step, Target: 1281}, {Kind: Step, Target: 1282}, {Kind: Step, Target: 1283}, {Kind: Step, Target: 1284}, {Kind: Step, Target: 1285}}}, // 1286 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Step, Target: 99}}},                                                           // 1287 createCodec
	{Rule: 50, Edges: []Edge{{Kind: Accept, Target: 1289, Set: 57}}},                                              // 1288 jsonCodec
	{Rule: 50, Edges: []Edge{{Kind: Accept, Target: 1290, Set: 67}}},                                              // 1289 jsonCodec
	{Rule: 50, Edges: []Edge{{Kind: Accept, Target: 1291, Set: 39}}},                                              // 1290 jsonCodec
	{Rule: 50, Edges: []Edge{{Kind: Call, Target: 1292, Callee: 368}}},                                            // 1291 jsonCodec
	{Rule: 50, Edges: []Edge{{Kind: Accept, Target: 1293, Set: 28}}},                                              // 1292 jsonCodec
	{Rule: 50, Edges: []Edge{{Kind: Accept, Target: 1294, Set: 39}}},                                              // 1293 jsonCodec
	{Rule: 50, Edges: []Edge{{Kind: Call, Target: 1296, Callee: 367}}},                                            // 1294 jsonCodec
	{Rule: 50, Edges: []Edge{{Kind: Call, Target: 1297, Callee: 62}}},                                             // 1295 jsonCodec
	{Rule: 50, Edges: []Edge{{Kind: Step, Target: 1295}, {Kind: Step, Target: 1297}}},                             // 1296 jsonCodec
	{Rule: 50, Edges: []Edge{{Kind: Step, Target: 101}}},                                                          // 1297 jsonCodec
	{Rule: 51, Edges: []Edge{{Kind: Accept, Target: 1299, Set: 57}}},                                              // 1298 cborCodec
	{Rule: 51, Edges: []Edge{{Kind: Accept, Target: 1300, Set: 68}}},                                              // 1299 cborCodec
	{Rule: 51, Edges: []Edge{{Kind: Accept, Target: 1301, Set: 39}}},                                              // 1300 cborCodec
	{Rule: 51, Edges: []Edge{{Kind: Call, Target: 1302, Callee: 369}}},                                            // 1301 cborCodec
	{Rule: 51, Edges: []Edge{{Kind: Accept, Target: 1303, Set: 28}}},                                              // 1302 cborCodec
	{Rule: 51, Edges: []Edge{{Kind: Accept, Target: 1304, Set: 39}}},                                              // 1303 cborCodec
	{Rule: 51, Edges: []Edge{{Kind: Call, Target: 1306, Callee: 367}}},                                            // 1304 cborCodec
	{Rule: 51, Edges: []Edge{{Kind: Call, Target: 1307, Callee: 62}}},                                             // 1305 cborCodec
	{Rule: 51, Edges: []Edge{{Kind: Step, Target: 1305}, {Kind: Step, Target: 1307}}},                             // 1306 cborCodec
	{Rule: 51, Edges: []Edge{{Kind: Step, Target: 103}}},                                                          // 1307 cborCodec
	{Rule: 52, Edges: []Edge{{Kind: Accept, Target: 1309, Set: 57}}},                                              // 1308 avroCodec
	{Rule: 52, Edges: []Edge{{Kind: Accept, Target: 1310, Set: 59}}},                                              // 1309 avroCodec
	{Rule: 52, Edges: []Edge{{Kind: Accept, Target: 1311, Set: 39}}},                                              // 1310 avroCodec
	{Rule: 52, Edges: []Edge{{Kind: Call, Target: 1312, Callee: 370}}},                                            // 1311 avroCodec
	{Rule: 52, Edges: []Edge{{Kind: Accept, Target: 1313, Set: 28}}},                                              // 1312 avroCodec
	{Rule: 52, Edges: []Edge{{Kind: Accept, Target: 1314, Set: 39}}},                                              // 1313 avroCodec
	{Rule: 52, Edges: []Edge{{Kind: Call, Target: 1316, Callee: 367}}},                                            // 1314 avroCodec
	{Rule: 52, Edges: []Edge{{Kind: Call, Target: 1317, Callee: 62}}},                                             // 1315 avroCodec
	{Rule: 52, Edges: []Edge{{Kind: Step, Target: 1315}, {Kind: Step, Target: 1317}}},                             // 1316 avroCodec
	{Rule: 52, Edges: []Edge{{Kind: Step, Target: 105}}},                                                          // 1317 avroCodec
	{Rule: 53, Edges: []Edge{{Kind: Accept, Target: 1319, Set: 70}}},                                              // 1318 jaqCodec
	{Rule: 53, Edges: []Edge{{Kind: Accept, Target: 1320, Set: 28}}},                                              // 1319 jaqCodec
	{Rule: 53, Edges: []Edge{{Kind: Accept, Target: 1321, Set: 39}}},                                              // 1320 jaqCodec
	{Rule: 53, Edges: []Edge{{Kind: Call, Target: 1322, Callee: 367}}},                                            // 1321 jaqCodec
	{Rule: 53, Edges: []Edge{{Kind: Call, Target: 1324, Callee: 58}}},                                             // 1322 jaqCodec
	{Rule: 53, Edges: []Edge{{Kind: Call, Target: 1325, Callee: 62}}},                                             // 1323 jaqCodec
	{Rule: 53, Edges: []Edge{{Kind: Step, Target: 1323}, {Kind: Step, Target: 1325}}},                             // 1324 jaqCodec
	{Rule: 53, Edges: []Edge{{Kind: Step, Target: 107}}},                                                          // 1325 jaqCodec
	{Rule: 54, Edges: []Edge{{Kind: Accept, Target: 1327, Set: 71}}},                                              // 1326 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Accept, Target: 1328, Set: 72}}},                                              // 1327 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Call, Target: 1329, Callee: 170}}},                                            // 1328 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Call, Target: 1330, Callee: 175}}},                                            // 1329 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Accept, Target: 1331, Set: 73}}},                                              // 1330 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Accept, Target: 1332, Set: 20}}},                                              // 1331 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Accept, Target: 1333, Set: 28}}},                                              // 1332 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Accept, Target: 1334, Set: 39}}},                                              // 1333 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Call, Target: 1335, Callee: 367}}},                                            // 1334 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Call, Target: 1337, Callee: 58}}},                                             // 1335 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Call, Target: 1338, Callee: 62}}},                                             // 1336 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Step, Target: 1336}, {Kind: Step, Target: 1338}}},                             // 1337 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Step, Target: 109}}},                                                          // 1338 protobufCodec
	{Rule: 55, Edges: []Edge{{Kind: Accept, Target: 1340, Set: 74}}},                                              // 1339 syslogCodec
	{Rule: 55, Edges: []Edge{{Kind: Accept, Target: 1341, Set: 28}}},                                              // 1340 syslogCodec
	{Rule: 55, Edges: []Edge{{Kind: Accept, Target: 1342, Set: 39}}},                                              // 1341 syslogCodec
	{Rule: 55, Edges: []Edge{{Kind: Call, Target: 1343, Callee: 367}}},                                            // 1342 syslogCodec
	{Rule: 55, Edges: []Edge{{Kind: Step, Target: 111}}},                                                          // 1343 syslogCodec
	{Rule: 56, Edges: []Edge{{Kind: Call, Target: 1345, Callee: 57}}},                                             // 1344 textCodec
	{Rule: 56, Edges: []Edge{{Kind: Accept, Target: 1346, Set: 28}}},                                              // 1345 textCodec
	{Rule: 56, Edges: []Edge{{Kind: Accept, Target: 1347, Set: 39}}},                                              // 1346 textCodec
	{Rule: 56, Edges: []Edge{{Kind: Call, Target: 1349, Callee: 367}}},                                            // 1347 textCodec
	{Rule: 56, Edges: []Edge{{Kind: Call, Target: 1350, Callee: 62}}},                                             // 1348 textCodec
	{Rule: 56, Edges: []Edge{{Kind: Step, Target: 1348}, {Kind: Step, Target: 1350}}},                             // 1349 textCodec
	{Rule: 56, Edges: []Edge{{Kind: Step, Target: 113}}},                                                          // 1350 textCodec
	{Rule: 57, Edges: []Edge{{Kind: Accept, Target: 1354, Set: 75}}},                                              // 1351 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Accept, Target: 1353, Set: 76}}},                                              // 1352 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Accept, Target: 1355, Set: 20}}},                                              // 1353 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 1352}, {Kind: Step, Target: 1355}}},                             // 1354 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 1358}}},                                                         // 1355 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Accept, Target: 1357, Set: 77}}},                                              // 1356 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Accept, Target: 1359, Set: 78}}},                                              // 1357 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 1356}, {Kind: Step, Target: 1359}}},                             // 1358 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 1363}}},                                                         // 1359 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Accept, Target: 1363, Set: 79}}},                                              // 1360 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Accept, Target: 1363, Set: 80}}},                                              // 1361 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 1351}, {Kind: Step, Target: 1360}, {Kind: Step, Target: 1361}}}, // 1362 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 115}}},                                                          // 1363 textFormat
	{Rule: 58, Edges: []Edge{{Kind: Accept, Target: 1365, Set: 6}}},                                               // 1364 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Accept, Target: 1366, Set: 81}}},                                              // 1365 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Accept, Target: 1372, Set: 82}}},                                              // 1366 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Call, Target: 1369, Callee: 59}}},                                             // 1367 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Call, Target: 1370, Callee: 60}}},                                             // 1368 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 1368}, {Kind: Step, Target: 1370}}},                             // 1369 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 1373}}},                                                         // 1370 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Call, Target: 1373, Callee: 60}}},                                             // 1371 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 1367}, {Kind: Step, Target: 1371}}},                             // 1372 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 1375}}},                                                         // 1373 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Call, Target: 1376, Callee: 61}}},                                             // 1374 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 1374}, {Kind: Step, Target: 1376}}},                             // 1375 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 117}}},                                                          // 1376 codecJaq
	{Rule: 59, Edges: []Edge{{Kind: Accept, Target: 1378, Set: 32}}},                                              // 1377 onIngestion
	{Rule: 59, Edges: []Edge{{Kind: Accept, Target: 1379, Set: 83}}},                                              // 1378 onIngestion
	{Rule: 59, Edges: []Edge{{Kind: Accept, Target: 1380, Set: 20}}},                                              // 1379 onIngestion
	{Rule: 59, Edges: []Edge{{Kind: Step, Target: 119}}},                                                          // 1380 onIngestion
	{Rule: 60, Edges: []Edge{{Kind: Accept, Target: 1382, Set: 32}}},                                              // 1381 onEmitting
	{Rule: 60, Edges: []Edge{{Kind: Accept, Target: 1383, Set: 84}}},                                              // 1382 onEmitting
	{Rule: 60, Edges: []Edge{{Kind: Accept, Target: 1384, Set: 20}}},                                              // 1383 onEmitting
	{Rule: 60, Edges: []Edge{{Kind: Step, Target: 121}}},                                                          // 1384 onEmitting
	{Rule: 61, Edges: []Edge{{Kind: Accept, Target: 1386, Set: 85}}},                                              // 1385 jaqFuel
	{Rule: 61, Edges: []Edge{{Kind: Accept, Target: 1387, Set: 86}}},                                              // 1386 jaqFuel
	{Rule: 61, Edges: []Edge{{Kind: Call, Target: 1388, Callee: 162}}},                                            // 1387 jaqFuel
	{Rule: 61, Edges: []Edge{{Kind: Step, Target: 123}}},                                                          // 1388 jaqFuel
	{Rule: 62, Edges: []Edge{{Kind: Accept, Target: 1390, Set: 87}}},                                              // 1389 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Call, Target: 1395, Callee: 63}}},                                             // 1390 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Accept, Target: 1392, Set: 41}}},                                              // 1391 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Call, Target: 1394, Callee: 63}}},                                             // 1392 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 1391}}},                                                         // 1393 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 1397}}},                                                         // 1394 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 1393}, {Kind: Step, Target: 1396}}},                             // 1395 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 1399}}},                                                         // 1396 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 1395}}},                                                         // 1397 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Accept, Target: 1400, Set: 41}}},                                              // 1398 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 1398}, {Kind: Step, Target: 1400}}},                             // 1399 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 125}}},                                                          // 1400 codecEncode
	{Rule: 63, Edges: []Edge{{Kind: Call, Target: 1402, Callee: 366}}},                                            // 1401 encodeRule
	{Rule: 63, Edges: []Edge{{Kind: Accept, Target: 1403, Set: 88}}},                                              // 1402 encodeRule
	{Rule: 63, Edges: []Edge{{Kind: Call, Target: 1404, Callee: 64}}},                                             // 1403 encodeRule
	{Rule: 63, Edges: []Edge{{Kind: Step, Target: 127}}},                                                          // 1404 encodeRule
	{Rule: 64, Edges: []Edge{{Kind: Accept, Target: 1412, Set: 89}}},                                              // 1405 fieldEncoding
	{Rule: 64, Edges: []Edge{{Kind: Accept, Target: 1412, Set: 90}}},                                              // 1406 fieldEncoding
	{Rule: 64, Edges: []Edge{{Kind: Accept, Target: 1412, Set: 91}}},                                              // 1407 fieldEncoding
	{Rule: 64, Edges: []Edge{{Kind: Accept, Target: 1412, Set: 92}}},                                              // 1408 fieldEncoding
	{Rule: 64, Edges: []Edge{{Kind: Accept, Target: 1410, Set: 93}}},                                              // 1409 fieldEncoding
	{Rule: 64, Edges: []Edge{{Kind: Call, Target: 1412, Callee: 163}}},                                            // 1410 fieldEncoding
	{Rule: 64, Edges: []Edge{{Kind: Step, Target: 1405}, {Kind: Step, Target: 1406}, {Kind: Step, Target: 1407}, {Kind: Step, Target: 1408}, {Kind: Step, Target: 1409}}}, // 1411 fieldEncoding
	{Rule: 64, Edges: []Edge{{Kind: Step, Target: 129}}},                              // 1412 fieldEncoding
	{Rule: 65, Edges: []Edge{{Kind: Accept, Target: 1414, Set: 94}}},                  // 1413 createResource
	{Rule: 65, Edges: []Edge{{Kind: Call, Target: 1415, Callee: 363}}},                // 1414 createResource
	{Rule: 65, Edges: []Edge{{Kind: Step, Target: 131}}},                              // 1415 createResource
	{Rule: 66, Edges: []Edge{{Kind: Accept, Target: 1418, Set: 94}}},                  // 1416 dropResource
	{Rule: 66, Edges: []Edge{{Kind: Call, Target: 1419, Callee: 159}}},                // 1417 dropResource
	{Rule: 66, Edges: []Edge{{Kind: Step, Target: 1417}, {Kind: Step, Target: 1419}}}, // 1418 dropResource
	{Rule: 66, Edges: []Edge{{Kind: Step, Target: 1420}}},                             // 1419 dropResource
	{Rule: 66, Edges: []Edge{{Kind: Call, Target: 1421, Callee: 372}}},                // 1420 dropResource
	{Rule: 66, Edges: []Edge{{Kind: Step, Target: 133}}},                              // 1421 dropResource
	{Rule: 67, Edges: []Edge{{Kind: Accept, Target: 1423, Set: 95}}},                  // 1422 uploadResource
	{Rule: 67, Edges: []Edge{{Kind: Accept, Target: 1424, Set: 94}}},                  // 1423 uploadResource
	{Rule: 67, Edges: []Edge{{Kind: Call, Target: 1425, Callee: 372}}},                // 1424 uploadResource
	{Rule: 67, Edges: []Edge{{Kind: Accept, Target: 1426, Set: 96}}},                  // 1425 uploadResource
	{Rule: 67, Edges: []Edge{{Kind: Accept, Target: 1427, Set: 20}}},                  // 1426 uploadResource
	{Rule: 67, Edges: []Edge{{Kind: Step, Target: 135}}},                              // 1427 uploadResource
	{Rule: 68, Edges: []Edge{{Kind: Accept, Target: 1429, Set: 97}}},                  // 1428 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Accept, Target: 1430, Set: 94}}},                  // 1429 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Call, Target: 1431, Callee: 372}}},                // 1430 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Accept, Target: 1432, Set: 28}}},                  // 1431 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Call, Target: 1442, Callee: 171}}},                // 1432 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Accept, Target: 1434, Set: 38}}},                  // 1433 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Call, Target: 1439, Callee: 69}}},                 // 1434 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Accept, Target: 1436, Set: 41}}},                  // 1435 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Call, Target: 1438, Callee: 69}}},                 // 1436 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 1435}}},                             // 1437 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 1441}}},                             // 1438 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 1437}, {Kind: Step, Target: 1440}}}, // 1439 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 1443}}},                             // 1440 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 1439}}},                             // 1441 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 1433}, {Kind: Step, Target: 1443}}}, // 1442 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 137}}},                              // 1443 rebindResource
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1445, Set: 98}}},                  // 1444 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1462, Callee: 374}}},                // 1445 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1447, Set: 69}}},                  // 1446 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1462, Callee: 371}}},                // 1447 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1449, Set: 99}}},                  // 1448 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1450, Set: 100}}},                 // 1449 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1462, Callee: 376}}},                // 1450 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1452, Set: 101}}},                 // 1451 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1462, Callee: 386}}},                // 1452 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1454, Set: 102}}},                 // 1453 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1455, Set: 103}}},                 // 1454 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1462, Callee: 387}}},                // 1455 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1457, Set: 104}}},                 // 1456 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1458, Set: 105}}},                 // 1457 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1462, Callee: 391}}},                // 1458 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1460, Set: 106}}},                 // 1459 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1462, Callee: 373}}},                // 1460 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 1444}, {Kind: Step, Target: 1446}, {Kind: Step, Target: 1448}, {Kind: Step, Target: 1451}, {Kind: Step, Target: 1453}, {Kind: Step, Target: 1456}, {Kind: Step, Target: 1459}}}, // 1461 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 139}}},                                                          // 1462 rebindUser
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1464, Set: 98}}},                                              // 1463 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Call, Target: 1465, Callee: 363}}},                                            // 1464 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Call, Target: 1470, Callee: 172}}},                                            // 1465 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1467, Set: 41}}},                                              // 1466 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Call, Target: 1469, Callee: 172}}},                                            // 1467 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 1466}}},                                                         // 1468 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 1472}}},                                                         // 1469 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 1468}, {Kind: Step, Target: 1471}}},                             // 1470 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 1474}}},                                                         // 1471 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 1470}}},                                                         // 1472 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Call, Target: 1475, Callee: 71}}},                                             // 1473 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 1473}, {Kind: Step, Target: 1475}}},                             // 1474 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 141}}},                                                          // 1475 createVhost
	{Rule: 71, Edges: []Edge{{Kind: Accept, Target: 1477, Set: 6}}},                                               // 1476 withTls
	{Rule: 71, Edges: []Edge{{Kind: Accept, Target: 1478, Set: 107}}},                                             // 1477 withTls
	{Rule: 71, Edges: []Edge{{Kind: Call, Target: 1480, Callee: 372}}},                                            // 1478 withTls
	{Rule: 71, Edges: []Edge{{Kind: Call, Target: 1481, Callee: 171}}},                                            // 1479 withTls
	{Rule: 71, Edges: []Edge{{Kind: Step, Target: 1479}, {Kind: Step, Target: 1481}}},                             // 1480 withTls
	{Rule: 71, Edges: []Edge{{Kind: Step, Target: 143}}},                                                          // 1481 withTls
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1483, Set: 108}}},                                             // 1482 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Call, Target: 1484, Callee: 363}}},                                            // 1483 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1485, Set: 32}}},                                              // 1484 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Call, Target: 1486, Callee: 374}}},                                            // 1485 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1487, Set: 62}}},                                              // 1486 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Call, Target: 1488, Callee: 76}}},                                             // 1487 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1494, Set: 54}}},                                              // 1488 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1495, Set: 109}}},                                             // 1489 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1492, Set: 110}}},                                             // 1490 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Call, Target: 1493, Callee: 75}}},                                             // 1491 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 1491}, {Kind: Step, Target: 1493}}},                             // 1492 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 1495}}},                                                         // 1493 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 1489}, {Kind: Step, Target: 1490}}},                             // 1494 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 1497}}},                                                         // 1495 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Call, Target: 1498, Callee: 73}}},                                             // 1496 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 1496}, {Kind: Step, Target: 1498}}},                             // 1497 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 145}}},                                                          // 1498 createEndpoint
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1515, Set: 10}}},                                              // 1499 requirement
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1510, Set: 35}}},                                              // 1500 requirement
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1502, Set: 30}}},                                              // 1501 requirement
	{Rule: 73, Edges: []Edge{{Kind: Call, Target: 1507, Callee: 395}}},                                            // 1502 requirement
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1504, Set: 41}}},                                              // 1503 requirement
	{Rule: 73, Edges: []Edge{{Kind: Call, Target: 1506, Callee: 395}}},                                            // 1504 requirement
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1503}}},                                                         // 1505 requirement
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1509}}},                                                         // 1506 requirement
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1505}, {Kind: Step, Target: 1508}}},                             // 1507 requirement
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1511}}},                                                         // 1508 requirement
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1507}}},                                                         // 1509 requirement
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1501}, {Kind: Step, Target: 1511}}},                             // 1510 requirement
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1516}}},                                                         // 1511 requirement
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1513, Set: 106}}},                                             // 1512 requirement
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1516, Set: 111}}},                                             // 1513 requirement
	{Rule: 73, Edges: []Edge{{Kind: Call, Target: 1516, Callee: 74}}},                                             // 1514 requirement
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1500}, {Kind: Step, Target: 1512}, {Kind: Step, Target: 1514}}}, // 1515 requirement
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 147}}},                                                          // 1516 requirement
	{Rule: 74, Edges: []Edge{{Kind: Accept, Target: 1518, Set: 112}}},                                             // 1517 signature
	{Rule: 74, Edges: []Edge{{Kind: Accept, Target: 1519, Set: 78}}},                                              // 1518 signature
	{Rule: 74, Edges: []Edge{{Kind: Accept, Target: 1520, Set: 20}}},                                              // 1519 signature
	{Rule: 74, Edges: []Edge{{Kind: Accept, Target: 1521, Set: 113}}},                                             // 1520 signature
	{Rule: 74, Edges: []Edge{{Kind: Call, Target: 1522, Callee: 168}}},                                            // 1521 signature
	{Rule: 74, Edges: []Edge{{Kind: Step, Target: 149}}},                                                          // 1522 signature
	{Rule: 75, Edges: []Edge{{Kind: Accept, Target: 1524, Set: 6}}},                                               // 1523 withSignaling
	{Rule: 75, Edges: []Edge{{Kind: Accept, Target: 1525, Set: 99}}},                                              // 1524 withSignaling
	{Rule: 75, Edges: []Edge{{Kind: Accept, Target: 1526, Set: 100}}},                                             // 1525 withSignaling
	{Rule: 75, Edges: []Edge{{Kind: Call, Target: 1527, Callee: 376}}},                                            // 1526 withSignaling
	{Rule: 75, Edges: []Edge{{Kind: Step, Target: 151}}},                                                          // 1527 withSignaling
	{Rule: 76, Edges: []Edge{{Kind: Accept, Target: 1529, Set: 20}}},                                              // 1528 path
	{Rule: 76, Edges: []Edge{{Kind: Step, Target: 153}}},                                                          // 1529 path
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1531, Set: 99}}},                                              // 1530 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1532, Set: 100}}},                                             // 1531 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Call, Target: 1533, Callee: 363}}},                                            // 1532 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1534, Set: 114}}},                                             // 1533 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Call, Target: 1536, Callee: 78}}},                                             // 1534 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Call, Target: 1537, Callee: 81}}},                                             // 1535 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1535}, {Kind: Step, Target: 1537}}},                             // 1536 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1538}}},                                                         // 1537 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1539, Set: 32}}},                                              // 1538 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1542, Set: 115}}},                                             // 1539 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1541, Set: 116}}},                                             // 1540 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1543, Set: 117}}},                                             // 1541 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1540}, {Kind: Step, Target: 1543}}},                             // 1542 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1545}}},                                                         // 1543 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Call, Target: 1546, Callee: 79}}},                                             // 1544 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1544}}},                                                         // 1545 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1547}}},                                                         // 1546 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1545}, {Kind: Step, Target: 1548}}},                             // 1547 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1549}}},                                                         // 1548 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1550, Set: 118}}},                                             // 1549 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Call, Target: 1551, Callee: 164}}},                                            // 1550 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 155}}},                                                          // 1551 createSignaling
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1570, Set: 67}}},                                              // 1552 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1570, Set: 119}}},                                             // 1553 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1570, Set: 120}}},                                             // 1554 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1570, Set: 121}}},                                             // 1555 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1570, Set: 68}}},                                              // 1556 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1570, Set: 122}}},                                             // 1557 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1559, Set: 71}}},                                              // 1558 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1560, Set: 72}}},                                              // 1559 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Call, Target: 1561, Callee: 170}}},                                            // 1560 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Call, Target: 1562, Callee: 175}}},                                            // 1561 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1563, Set: 123}}},                                             // 1562 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1564, Set: 73}}},                                              // 1563 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1565, Set: 20}}},                                              // 1564 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1566, Set: 124}}},                                             // 1565 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1567, Set: 73}}},                                              // 1566 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1568, Set: 20}}},                                              // 1567 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Step, Target: 1570}}},                                                         // 1568 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Step, Target: 1552}, {Kind: Step, Target: 1553}, {Kind: Step, Target: 1554}, {Kind: Step, Target: 1555}, {Kind: Step, Target: 1556}, {Kind: Step, Target: 1557}, {Kind: Step, Target: 1558}}}, // 1569 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Step, Target: 157}}},                              // 1570 signalingFormat
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1572, Set: 123}}},                 // 1571 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1573, Set: 81}}},                  // 1572 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Call, Target: 1588, Callee: 82}}},                 // 1573 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1575, Set: 124}}},                 // 1574 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1576, Set: 81}}},                  // 1575 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Call, Target: 1578, Callee: 82}}},                 // 1576 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Call, Target: 1579, Callee: 81}}},                 // 1577 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1577}, {Kind: Step, Target: 1579}}}, // 1578 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1581}}},                             // 1579 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Call, Target: 1582, Callee: 80}}},                 // 1580 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1580}, {Kind: Step, Target: 1582}}}, // 1581 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1585}}},                             // 1582 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1584, Set: 116}}},                 // 1583 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1586, Set: 117}}},                 // 1584 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1583}, {Kind: Step, Target: 1586}}}, // 1585 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1588}}},                             // 1586 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1571}, {Kind: Step, Target: 1574}}}, // 1587 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 159}}},                              // 1588 signalingStep
	{Rule: 80, Edges: []Edge{{Kind: Accept, Target: 1590, Set: 125}}},                 // 1589 capture
	{Rule: 80, Edges: []Edge{{Kind: Accept, Target: 1591, Set: 20}}},                  // 1590 capture
	{Rule: 80, Edges: []Edge{{Kind: Step, Target: 161}}},                              // 1591 capture
	{Rule: 81, Edges: []Edge{{Kind: Accept, Target: 1593, Set: 126}}},                 // 1592 failJaq
	{Rule: 81, Edges: []Edge{{Kind: Accept, Target: 1594, Set: 81}}},                  // 1593 failJaq
	{Rule: 81, Edges: []Edge{{Kind: Call, Target: 1595, Callee: 82}}},                 // 1594 failJaq
	{Rule: 81, Edges: []Edge{{Kind: Step, Target: 163}}},                              // 1595 failJaq
	{Rule: 82, Edges: []Edge{{Kind: Accept, Target: 1601, Set: 20}}},                  // 1596 programs
	{Rule: 82, Edges: []Edge{{Kind: Accept, Target: 1598, Set: 41}}},                  // 1597 programs
	{Rule: 82, Edges: []Edge{{Kind: Accept, Target: 1600, Set: 20}}},                  // 1598 programs
	{Rule: 82, Edges: []Edge{{Kind: Step, Target: 1597}}},                             // 1599 programs
	{Rule: 82, Edges: []Edge{{Kind: Step, Target: 1603}}},                             // 1600 programs
	{Rule: 82, Edges: []Edge{{Kind: Step, Target: 1599}, {Kind: Step, Target: 1602}}}, // 1601 programs
	{Rule: 82, Edges: []Edge{{Kind: Step, Target: 165}}},                              // 1602 programs
	{Rule: 82, Edges: []Edge{{Kind: Step, Target: 1601}}},                             // 1603 programs
	{Rule: 83, Edges: []Edge{{Kind: Accept, Target: 1605, Set: 127}}},                 // 1604 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Call, Target: 1609, Callee: 363}}},                // 1605 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Accept, Target: 1607, Set: 39}}},                  // 1606 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Call, Target: 1610, Callee: 367}}},                // 1607 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Call, Target: 1610, Callee: 29}}},                 // 1608 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 1606}, {Kind: Step, Target: 1608}}}, // 1609 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 1611}}},                             // 1610 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Accept, Target: 1612, Set: 128}}},                 // 1611 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Call, Target: 1614, Callee: 164}}},                // 1612 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Call, Target: 1615, Callee: 84}}},                 // 1613 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 1613}, {Kind: Step, Target: 1615}}}, // 1614 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 1617}}},                             // 1615 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Call, Target: 1618, Callee: 85}}},                 // 1616 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 1616}, {Kind: Step, Target: 1618}}}, // 1617 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 167}}},                              // 1618 createBranch
	{Rule: 84, Edges: []Edge{{Kind: Accept, Target: 1620, Set: 129}}},                 // 1619 partitions
	{Rule: 84, Edges: []Edge{{Kind: Call, Target: 1621, Callee: 162}}},                // 1620 partitions
	{Rule: 84, Edges: []Edge{{Kind: Step, Target: 169}}},                              // 1621 partitions
	{Rule: 85, Edges: []Edge{{Kind: Accept, Target: 1623, Set: 85}}},                  // 1622 branchLimit
	{Rule: 85, Edges: []Edge{{Kind: Accept, Target: 1624, Set: 130}}},                 // 1623 branchLimit
	{Rule: 85, Edges: []Edge{{Kind: Call, Target: 1625, Callee: 162}}},                // 1624 branchLimit
	{Rule: 85, Edges: []Edge{{Kind: Accept, Target: 1626, Set: 131}}},                 // 1625 branchLimit
	{Rule: 85, Edges: []Edge{{Kind: Accept, Target: 1627, Set: 132}}},                 // 1626 branchLimit
	{Rule: 85, Edges: []Edge{{Kind: Step, Target: 171}}},                              // 1627 branchLimit
	{Rule: 86, Edges: []Edge{{Kind: Accept, Target: 1629, Set: 127}}},                 // 1628 alterBranch
	{Rule: 86, Edges: []Edge{{Kind: Call, Target: 1630, Callee: 377}}},                // 1629 alterBranch
	{Rule: 86, Edges: []Edge{{Kind: Call, Target: 1631, Callee: 87}}},                 // 1630 alterBranch
	{Rule: 86, Edges: []Edge{{Kind: Step, Target: 173}}},                              // 1631 alterBranch
	{Rule: 87, Edges: []Edge{{Kind: Accept, Target: 1633, Set: 16}}},                  // 1632 branchOperation
	{Rule: 87, Edges: []Edge{{Kind: Call, Target: 1634, Callee: 84}}},                 // 1633 branchOperation
	{Rule: 87, Edges: []Edge{{Kind: Step, Target: 175}}},                              // 1634 branchOperation
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1636, Set: 133}}},                 // 1635 createRelay
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1640, Callee: 364}}},                // 1636 createRelay
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1638, Set: 39}}},                  // 1637 createRelay
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1641, Callee: 367}}},                // 1638 createRelay
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1641, Callee: 29}}},                 // 1639 createRelay
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 1637}, {Kind: Step, Target: 1639}}}, // 1640 createRelay
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 1643}}},                             // 1641 createRelay
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1644, Callee: 183}}},                // 1642 createRelay
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 1642}, {Kind: Step, Target: 1644}}}, // 1643 createRelay
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 1647}}},                             // 1644 createRelay
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1646, Set: 134}}},                 // 1645 createRelay
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1648, Callee: 162}}},                // 1646 createRelay
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 1645}, {Kind: Step, Target: 1648}}}, // 1647 createRelay
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 1650}}},                             // 1648 createRelay
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1651, Callee: 89}}},                 // 1649 createRelay
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 1649}, {Kind: Step, Target: 1651}}}, // 1650 createRelay
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 177}}},                              // 1651 createRelay
	{Rule: 89, Edges: []Edge{{Kind: Accept, Target: 1653, Set: 6}}},                   // 1652 materializedState
	{Rule: 89, Edges: []Edge{{Kind: Accept, Target: 1654, Set: 135}}},                 // 1653 materializedState
	{Rule: 89, Edges: []Edge{{Kind: Accept, Target: 1655, Set: 136}}},                 // 1654 materializedState
	{Rule: 89, Edges: []Edge{{Kind: Accept, Target: 1656, Set: 137}}},                 // 1655 materializedState
	{Rule: 89, Edges: []Edge{{Kind: Accept, Target: 1657, Set: 138}}},                 // 1656 materializedState
	{Rule: 89, Edges: []Edge{{Kind: Accept, Target: 1658, Set: 139}}},                 // 1657 materializedState
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 179}}},                              // 1658 materializedState
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1660, Set: 133}}},                 // 1659 alterRelay
	{Rule: 90, Edges: []Edge{{Kind: Call, Target: 1661, Callee: 378}}},                // 1660 alterRelay
	{Rule: 90, Edges: []Edge{{Kind: Call, Target: 1666, Callee: 91}}},                 // 1661 alterRelay
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1663, Set: 41}}},                  // 1662 alterRelay
	{Rule: 90, Edges: []Edge{{Kind: Call, Target: 1665, Callee: 91}}},                 // 1663 alterRelay
	{Rule: 90, Edges: []Edge{{Kind: Step, Target: 1662}}},                             // 1664 alterRelay
	{Rule: 90, Edges: []Edge{{Kind: Step, Target: 1668}}},                             // 1665 alterRelay
	{Rule: 90, Edges: []Edge{{Kind: Step, Target: 1664}, {Kind: Step, Target: 1667}}}, // 1666 alterRelay
	{Rule: 90, Edges: []Edge{{Kind: Step, Target: 181}}},                              // 1667 alterRelay
	{Rule: 90, Edges: []Edge{{Kind: Step, Target: 1666}}},                             // 1668 alterRelay
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1670, Set: 16}}},                  // 1669 relayOperation
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1671, Set: 134}}},                 // 1670 relayOperation
	{Rule: 91, Edges: []Edge{{Kind: Call, Target: 1687, Callee: 162}}},                // 1671 relayOperation
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1673, Set: 16}}},                  // 1672 relayOperation
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1674, Set: 39}}},                  // 1673 relayOperation
	{Rule: 91, Edges: []Edge{{Kind: Call, Target: 1687, Callee: 367}}},                // 1674 relayOperation
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1676, Set: 16}}},                  // 1675 relayOperation
	{Rule: 91, Edges: []Edge{{Kind: Call, Target: 1687, Callee: 183}}},                // 1676 relayOperation
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1678, Set: 16}}},                  // 1677 relayOperation
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1679, Set: 135}}},                 // 1678 relayOperation
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1680, Set: 136}}},                 // 1679 relayOperation
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1681, Set: 137}}},                 // 1680 relayOperation
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1682, Set: 138}}},                 // 1681 relayOperation
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1687, Set: 139}}},                 // 1682 relayOperation
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1684, Set: 52}}},                  // 1683 relayOperation
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1685, Set: 135}}},                 // 1684 relayOperation
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1687, Set: 136}}},                 // 1685 relayOperation
	{Rule: 91, Edges: []Edge{{Kind: Step, Target: 1669}, {Kind: Step, Target: 1672}, {Kind: Step, Target: 1675}, {Kind: Step, Target: 1677}, {Kind: Step, Target: 1683}}}, // 1686 relayOperation
	{Rule: 91, Edges: []Edge{{Kind: Step, Target: 183}}},                              // 1687 relayOperation
	{Rule: 92, Edges: []Edge{{Kind: Accept, Target: 1689, Set: 106}}},                 // 1688 createClient
	{Rule: 92, Edges: []Edge{{Kind: Call, Target: 1690, Callee: 363}}},                // 1689 createClient
	{Rule: 92, Edges: []Edge{{Kind: Accept, Target: 1691, Set: 54}}},                  // 1690 createClient
	{Rule: 92, Edges: []Edge{{Kind: Call, Target: 1693, Callee: 93}}},                 // 1691 createClient
	{Rule: 92, Edges: []Edge{{Kind: Call, Target: 1694, Callee: 94}}},                 // 1692 createClient
	{Rule: 92, Edges: []Edge{{Kind: Step, Target: 1692}, {Kind: Step, Target: 1694}}}, // 1693 createClient
	{Rule: 92, Edges: []Edge{{Kind: Step, Target: 1695}}},                             // 1694 createClient
	{Rule: 92, Edges: []Edge{{Kind: Call, Target: 1696, Callee: 175}}},                // 1695 createClient
	{Rule: 92, Edges: []Edge{{Kind: Step, Target: 185}}},                              // 1696 createClient
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1723, Set: 140}}},                 // 1697 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1723, Set: 141}}},                 // 1698 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1723, Set: 142}}},                 // 1699 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1723, Set: 109}}},                 // 1700 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1723, Set: 143}}},                 // 1701 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1723, Set: 144}}},                 // 1702 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1723, Set: 145}}},                 // 1703 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1723, Set: 146}}},                 // 1704 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1723, Set: 147}}},                 // 1705 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1723, Set: 148}}},                 // 1706 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1723, Set: 149}}},                 // 1707 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1723, Set: 150}}},                 // 1708 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1723, Set: 151}}},                 // 1709 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1723, Set: 152}}},                 // 1710 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1723, Set: 153}}},                 // 1711 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1723, Set: 154}}},                 // 1712 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1723, Set: 155}}},                 // 1713 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1723, Set: 156}}},                 // 1714 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1723, Set: 157}}},                 // 1715 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1723, Set: 74}}},                  // 1716 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1723, Set: 158}}},                 // 1717 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1720, Set: 110}}},                 // 1718 clientType
	{Rule: 93, Edges: []Edge{{Kind: Call, Target: 1721, Callee: 75}}},                 // 1719 clientType
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1719}, {Kind: Step, Target: 1721}}}, // 1720 clientType
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1723}}},                             // 1721 clientType
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1697}, {Kind: Step, Target: 1698}, {Kind: Step, Target: 1699}, {Kind: Step, Target: 1700}, {Kind: Step, Target: 1701}, {Kind: Step, Target: 1702}, {Kind: Step, Target: 1703}, {Kind: Step, Target: 1704}, {Kind: Step, Target: 1705}, {Kind: Step, Target: 1706}, {Kind: Step, Target: 1707}, {Kind: Step, Target: 1708}, {Kind: Step, Target: 1709}, {Kind: Step, Target: 1710}, {Kind: Step, Target: 1711}, {Kind: Step, Target: 1712}, {Kind: Step, Target: 1713}, {Kind: Step, Target: 1714}, {Kind: Step, Target: 1715}, {Kind: Step, Target: 1716}, {Kind: Step, Target: 1717}, {Kind: Step, Target: 1718}}}, // 1722 clientType
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 187}}},                              // 1723 clientType
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1725, Set: 159}}},                 // 1724 mount
	{Rule: 94, Edges: []Edge{{Kind: Call, Target: 1727, Callee: 372}}},                // 1725 mount
	{Rule: 94, Edges: []Edge{{Kind: Call, Target: 1728, Callee: 171}}},                // 1726 mount
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 1726}, {Kind: Step, Target: 1728}}}, // 1727 mount
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 189}}},                              // 1728 mount
	{Rule: 95, Edges: []Edge{{Kind: Accept, Target: 1730, Set: 9}}},                   // 1729 createPlacement
	{Rule: 95, Edges: []Edge{{Kind: Call, Target: 1731, Callee: 363}}},                // 1730 createPlacement
	{Rule: 95, Edges: []Edge{{Kind: Accept, Target: 1732, Set: 30}}},                  // 1731 createPlacement
	{Rule: 95, Edges: []Edge{{Kind: Call, Target: 1733, Callee: 96}}},                 // 1732 createPlacement
	{Rule: 95, Edges: []Edge{{Kind: Accept, Target: 1734, Set: 28}}},                  // 1733 createPlacement
	{Rule: 95, Edges: []Edge{{Kind: Call, Target: 1735, Callee: 97}}},                 // 1734 createPlacement
	{Rule: 95, Edges: []Edge{{Kind: Call, Target: 1738, Callee: 10}}},                 // 1735 createPlacement
	{Rule: 95, Edges: []Edge{{Kind: Accept, Target: 1737, Set: 160}}},                 // 1736 createPlacement
	{Rule: 95, Edges: []Edge{{Kind: Call, Target: 1739, Callee: 162}}},                // 1737 createPlacement
	{Rule: 95, Edges: []Edge{{Kind: Step, Target: 1736}, {Kind: Step, Target: 1739}}}, // 1738 createPlacement
	{Rule: 95, Edges: []Edge{{Kind: Step, Target: 191}}},                              // 1739 createPlacement
	{Rule: 96, Edges: []Edge{{Kind: Call, Target: 1745, Callee: 393}}},                // 1740 nodeMembers
	{Rule: 96, Edges: []Edge{{Kind: Accept, Target: 1742, Set: 41}}},                  // 1741 nodeMembers
	{Rule: 96, Edges: []Edge{{Kind: Call, Target: 1744, Callee: 393}}},                // 1742 nodeMembers
	{Rule: 96, Edges: []Edge{{Kind: Step, Target: 1741}}},                             // 1743 nodeMembers
	{Rule: 96, Edges: []Edge{{Kind: Step, Target: 1747}}},                             // 1744 nodeMembers
	{Rule: 96, Edges: []Edge{{Kind: Step, Target: 1743}, {Kind: Step, Target: 1746}}}, // 1745 nodeMembers
	{Rule: 96, Edges: []Edge{{Kind: Step, Target: 193}}},                              // 1746 nodeMembers
	{Rule: 96, Edges: []Edge{{Kind: Step, Target: 1745}}},                             // 1747 nodeMembers
	{Rule: 97, Edges: []Edge{{Kind: Call, Target: 1753, Callee: 393}}},                // 1748 nodeTargets
	{Rule: 97, Edges: []Edge{{Kind: Accept, Target: 1750, Set: 41}}},                  // 1749 nodeTargets
	{Rule: 97, Edges: []Edge{{Kind: Call, Target: 1752, Callee: 393}}},                // 1750 nodeTargets
	{Rule: 97, Edges: []Edge{{Kind: Step, Target: 1749}}},                             // 1751 nodeTargets
	{Rule: 97, Edges: []Edge{{Kind: Step, Target: 1755}}},                             // 1752 nodeTargets
	{Rule: 97, Edges: []Edge{{Kind: Step, Target: 1751}, {Kind: Step, Target: 1754}}}, // 1753 nodeTargets
	{Rule: 97, Edges: []Edge{{Kind: Step, Target: 195}}},                              // 1754 nodeTargets
	{Rule: 97, Edges: []Edge{{Kind: Step, Target: 1753}}},                             // 1755 nodeTargets
	{Rule: 98, Edges: []Edge{{Kind: Accept, Target: 1757, Set: 9}}},                   // 1756 alterPlacement
	{Rule: 98, Edges: []Edge{{Kind: Call, Target: 1758, Callee: 390}}},                // 1757 alterPlacement
	{Rule: 98, Edges: []Edge{{Kind: Call, Target: 1763, Callee: 99}}},                 // 1758 alterPlacement
	{Rule: 98, Edges: []Edge{{Kind: Accept, Target: 1760, Set: 41}}},                  // 1759 alterPlacement
	{Rule: 98, Edges: []Edge{{Kind: Call, Target: 1762, Callee: 99}}},                 // 1760 alterPlacement
	{Rule: 98, Edges: []Edge{{Kind: Step, Target: 1759}}},                             // 1761 alterPlacement
	{Rule: 98, Edges: []Edge{{Kind: Step, Target: 1765}}},                             // 1762 alterPlacement
	{Rule: 98, Edges: []Edge{{Kind: Step, Target: 1761}, {Kind: Step, Target: 1764}}}, // 1763 alterPlacement
	{Rule: 98, Edges: []Edge{{Kind: Step, Target: 197}}},                              // 1764 alterPlacement
	{Rule: 98, Edges: []Edge{{Kind: Step, Target: 1763}}},                             // 1765 alterPlacement
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1767, Set: 16}}},                  // 1766 placementOperation
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1768, Set: 161}}},                 // 1767 placementOperation
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1784, Callee: 10}}},                 // 1768 placementOperation
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1770, Set: 16}}},                  // 1769 placementOperation
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1771, Set: 160}}},                 // 1770 placementOperation
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1784, Callee: 162}}},                // 1771 placementOperation
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1773, Set: 52}}},                  // 1772 placementOperation
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1784, Set: 160}}},                 // 1773 placementOperation
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1775, Set: 16}}},                  // 1774 placementOperation
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1776, Set: 30}}},                  // 1775 placementOperation
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1777, Callee: 96}}},                 // 1776 placementOperation
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1778, Set: 28}}},                  // 1777 placementOperation
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1779, Callee: 97}}},                 // 1778 placementOperation
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1784}}},                             // 1779 placementOperation
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1781, Set: 53}}},                  // 1780 placementOperation
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1782, Set: 28}}},                  // 1781 placementOperation
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1784, Callee: 363}}},                // 1782 placementOperation
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1766}, {Kind: Step, Target: 1769}, {Kind: Step, Target: 1772}, {Kind: Step, Target: 1774}, {Kind: Step, Target: 1780}}}, // 1783 placementOperation
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 199}}},                               // 1784 placementOperation
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1786, Set: 104}}},                 // 1785 createHashMap
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1787, Set: 105}}},                 // 1786 createHashMap
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1788, Callee: 363}}},                // 1787 createHashMap
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1789, Set: 162}}},                 // 1788 createHashMap
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1790, Callee: 366}}},                // 1789 createHashMap
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1791, Set: 30}}},                  // 1790 createHashMap
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1792, Callee: 170}}},                // 1791 createHashMap
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1793, Set: 62}}},                  // 1792 createHashMap
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1794, Set: 20}}},                  // 1793 createHashMap
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1795, Callee: 265}}},                // 1794 createHashMap
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 201}}},                              // 1795 createHashMap
	{Rule: 101, Edges: []Edge{{Kind: Accept, Target: 1797, Set: 163}}},                 // 1796 lookup
	{Rule: 101, Edges: []Edge{{Kind: Call, Target: 1798, Callee: 391}}},                // 1797 lookup
	{Rule: 101, Edges: []Edge{{Kind: Accept, Target: 1799, Set: 162}}},                 // 1798 lookup
	{Rule: 101, Edges: []Edge{{Kind: Call, Target: 1800, Callee: 169}}},                // 1799 lookup
	{Rule: 101, Edges: []Edge{{Kind: Step, Target: 203}}},                              // 1800 lookup
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1802, Set: 164}}},                 // 1801 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1803, Callee: 363}}},                // 1802 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1804, Set: 165}}},                 // 1803 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1805, Set: 40}}},                  // 1804 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1810, Callee: 103}}},                // 1805 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1807, Set: 41}}},                  // 1806 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1809, Callee: 103}}},                // 1807 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1806}}},                             // 1808 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1812}}},                             // 1809 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1808}, {Kind: Step, Target: 1811}}}, // 1810 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1813}}},                             // 1811 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1810}}},                             // 1812 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1814, Set: 42}}},                  // 1813 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1815, Set: 166}}},                 // 1814 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1817, Callee: 32}}},                 // 1815 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1818, Set: 43}}},                  // 1816 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1816}, {Kind: Step, Target: 1818}}}, // 1817 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1820}}},                             // 1818 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1821, Set: 167}}},                 // 1819 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1819}, {Kind: Step, Target: 1821}}}, // 1820 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1822}}},                             // 1821 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1823, Set: 88}}},                  // 1822 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1824, Callee: 138}}},                // 1823 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1852}}},                             // 1824 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1826, Set: 164}}},                 // 1825 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1827, Callee: 363}}},                // 1826 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1828, Set: 6}}},                   // 1827 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1829, Set: 168}}},                 // 1828 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1830, Set: 165}}},                 // 1829 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1831, Set: 40}}},                  // 1830 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1836, Callee: 103}}},                // 1831 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1833, Set: 41}}},                  // 1832 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1835, Callee: 103}}},                // 1833 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1832}}},                             // 1834 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1838}}},                             // 1835 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1834}, {Kind: Step, Target: 1837}}}, // 1836 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1839}}},                             // 1837 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1836}}},                             // 1838 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1840, Set: 42}}},                  // 1839 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1841, Set: 166}}},                 // 1840 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1843, Callee: 32}}},                 // 1841 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1844, Set: 43}}},                  // 1842 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1842}, {Kind: Step, Target: 1844}}}, // 1843 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1846}}},                             // 1844 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1847, Set: 167}}},                 // 1845 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1845}, {Kind: Step, Target: 1847}}}, // 1846 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1848}}},                             // 1847 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1849, Set: 169}}},                 // 1848 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1850, Set: 20}}},                  // 1849 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1852}}},                             // 1850 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1801}, {Kind: Step, Target: 1825}}}, // 1851 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 205}}},                              // 1852 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1854, Callee: 363}}},                // 1853 udfArgument
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1856, Callee: 32}}},                 // 1854 udfArgument
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1857, Set: 43}}},                  // 1855 udfArgument
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1855}, {Kind: Step, Target: 1857}}}, // 1856 udfArgument
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 207}}},                              // 1857 udfArgument
	{Rule: 104, Edges: []Edge{{Kind: Accept, Target: 1859, Set: 170}}},                 // 1858 createSubscription
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 1860, Callee: 363}}},                // 1859 createSubscription
	{Rule: 104, Edges: []Edge{{Kind: Accept, Target: 1861, Set: 28}}},                  // 1860 createSubscription
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 1863, Callee: 378}}},                // 1861 createSubscription
	{Rule: 104, Edges: []Edge{{Kind: Accept, Target: 1864, Set: 171}}},                 // 1862 createSubscription
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 1862}, {Kind: Step, Target: 1864}}}, // 1863 createSubscription
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 1866}}},                             // 1864 createSubscription
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 1867, Callee: 105}}},                // 1865 createSubscription
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 1865}, {Kind: Step, Target: 1867}}}, // 1866 createSubscription
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 1869}}},                             // 1867 createSubscription
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 1870, Callee: 182}}},                // 1868 createSubscription
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 1868}, {Kind: Step, Target: 1870}}}, // 1869 createSubscription
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 209}}},                              // 1870 createSubscription
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1872, Set: 172}}},                 // 1871 sampleRate
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1873, Set: 173}}},                 // 1872 sampleRate
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1874, Set: 22}}},                  // 1873 sampleRate
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1875, Set: 23}}},                  // 1874 sampleRate
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 211}}},                              // 1875 sampleRate
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 1877, Set: 174}}},                 // 1876 deleteSubscription
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 1878, Set: 170}}},                 // 1877 deleteSubscription
	{Rule: 106, Edges: []Edge{{Kind: Call, Target: 1879, Callee: 397}}},                // 1878 deleteSubscription
	{Rule: 106, Edges: []Edge{{Kind: Step, Target: 213}}},                              // 1879 deleteSubscription
	{Rule: 107, Edges: []Edge{{Kind: Accept, Target: 1882, Set: 52}}},                  // 1880 dropStatement
	{Rule: 107, Edges: []Edge{{Kind: Call, Target: 1883, Callee: 159}}},                // 1881 dropStatement
	{Rule: 107, Edges: []Edge{{Kind: Step, Target: 1881}, {Kind: Step, Target: 1883}}}, // 1882 dropStatement
	{Rule: 107, Edges: []Edge{{Kind: Step, Target: 1890}}},                             // 1883 dropStatement
	{Rule: 107, Edges: []Edge{{Kind: Call, Target: 1891, Callee: 121}}},                // 1884 dropStatement
	{Rule: 107, Edges: []Edge{{Kind: Call, Target: 1891, Callee: 108}}},                // 1885 dropStatement
	{Rule: 107, Edges: []Edge{{Kind: Call, Target: 1891, Callee: 20}}},                 // 1886 dropStatement
	{Rule: 107, Edges: []Edge{{Kind: Call, Target: 1891, Callee: 26}}},                 // 1887 dropStatement
	{Rule: 107, Edges: []Edge{{Kind: Call, Target: 1891, Callee: 19}}},                 // 1888 dropStatement
	{Rule: 107, Edges: []Edge{{Kind: Call, Target: 1891, Callee: 66}}},                 // 1889 dropStatement
	{Rule: 107, Edges: []Edge{{Kind: Step, Target: 1884}, {Kind: Step, Target: 1885}, {Kind: Step, Target: 1886}, {Kind: Step, Target: 1887}, {Kind: Step, Target: 1888}, {Kind: Step, Target: 1889}}}, // 1890 dropStatement
	{Rule: 107, Edges: []Edge{{Kind: Step, Target: 215}}},                              // 1891 dropStatement
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1894, Set: 39}}},                  // 1892 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1895, Callee: 159}}},                // 1893 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1893}, {Kind: Step, Target: 1895}}}, // 1894 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1896}}},                             // 1895 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2031, Callee: 367}}},                // 1896 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1898, Set: 57}}},                  // 1897 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1899, Set: 67}}},                  // 1898 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1901, Set: 39}}},                  // 1899 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1902, Callee: 159}}},                // 1900 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1900}, {Kind: Step, Target: 1902}}}, // 1901 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1903}}},                             // 1902 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2031, Callee: 368}}},                // 1903 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1905, Set: 57}}},                  // 1904 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1906, Set: 68}}},                  // 1905 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1908, Set: 39}}},                  // 1906 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1909, Callee: 159}}},                // 1907 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1907}, {Kind: Step, Target: 1909}}}, // 1908 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1910}}},                             // 1909 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2031, Callee: 369}}},                // 1910 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1912, Set: 57}}},                  // 1911 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1913, Set: 59}}},                  // 1912 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1915, Set: 39}}},                  // 1913 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1916, Callee: 159}}},                // 1914 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1914}, {Kind: Step, Target: 1916}}}, // 1915 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1917}}},                             // 1916 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2031, Callee: 370}}},                // 1917 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1920, Set: 69}}},                  // 1918 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1921, Callee: 159}}},                // 1919 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1919}, {Kind: Step, Target: 1921}}}, // 1920 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1922}}},                             // 1921 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2031, Callee: 371}}},                // 1922 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1925, Set: 106}}},                 // 1923 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1926, Callee: 159}}},                // 1924 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1924}, {Kind: Step, Target: 1926}}}, // 1925 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1927}}},                             // 1926 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2031, Callee: 373}}},                // 1927 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1930, Set: 98}}},                  // 1928 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1931, Callee: 159}}},                // 1929 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1929}, {Kind: Step, Target: 1931}}}, // 1930 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1932}}},                             // 1931 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2031, Callee: 374}}},                // 1932 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1935, Set: 108}}},                 // 1933 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1936, Callee: 159}}},                // 1934 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1934}, {Kind: Step, Target: 1936}}}, // 1935 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1937}}},                             // 1936 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2031, Callee: 375}}},                // 1937 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1940, Set: 127}}},                 // 1938 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1941, Callee: 159}}},                // 1939 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1939}, {Kind: Step, Target: 1941}}}, // 1940 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1942}}},                             // 1941 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2031, Callee: 377}}},                // 1942 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1945, Set: 133}}},                 // 1943 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1946, Callee: 159}}},                // 1944 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1944}, {Kind: Step, Target: 1946}}}, // 1945 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1947}}},                             // 1946 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2031, Callee: 378}}},                // 1947 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1950, Callee: 305}}},                // 1948 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1948}, {Kind: Step, Target: 1950}}}, // 1949 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1951}}},                             // 1950 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1953, Set: 175}}},                 // 1951 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1954, Callee: 159}}},                // 1952 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1952}, {Kind: Step, Target: 1954}}}, // 1953 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1955}}},                             // 1954 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2031, Callee: 379}}},                // 1955 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1958, Set: 176}}},                 // 1956 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1959, Callee: 159}}},                // 1957 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1957}, {Kind: Step, Target: 1959}}}, // 1958 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1960}}},                             // 1959 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2031, Callee: 381}}},                // 1960 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1963, Set: 177}}},                 // 1961 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1964, Callee: 159}}},                // 1962 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1962}, {Kind: Step, Target: 1964}}}, // 1963 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1965}}},                             // 1964 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2031, Callee: 382}}},                // 1965 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1967, Set: 178}}},                 // 1966 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1969, Set: 103}}},                 // 1967 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1970, Callee: 159}}},                // 1968 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1968}, {Kind: Step, Target: 1970}}}, // 1969 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1971}}},                             // 1970 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2031, Callee: 384}}},                // 1971 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1974, Set: 179}}},                 // 1972 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1975, Callee: 159}}},                // 1973 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1973}, {Kind: Step, Target: 1975}}}, // 1974 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1976}}},                             // 1975 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2031, Callee: 389}}},                // 1976 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1978, Set: 99}}},                  // 1977 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1980, Set: 100}}},                 // 1978 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1981, Callee: 159}}},                // 1979 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1979}, {Kind: Step, Target: 1981}}}, // 1980 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1982}}},                             // 1981 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2031, Callee: 376}}},                // 1982 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1985, Set: 180}}},                 // 1983 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1986, Callee: 159}}},                // 1984 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1984}, {Kind: Step, Target: 1986}}}, // 1985 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1987}}},                             // 1986 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2031, Callee: 380}}},                // 1987 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1990, Set: 181}}},                 // 1988 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1991, Callee: 159}}},                // 1989 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1989}, {Kind: Step, Target: 1991}}}, // 1990 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1992}}},                             // 1991 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2031, Callee: 383}}},                // 1992 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1995, Set: 182}}},                 // 1993 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1996, Callee: 159}}},                // 1994 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1994}, {Kind: Step, Target: 1996}}}, // 1995 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1997}}},                             // 1996 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2031, Callee: 385}}},                // 1997 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2000, Set: 101}}},                 // 1998 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2001, Callee: 159}}},                // 1999 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1999}, {Kind: Step, Target: 2001}}}, // 2000 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2002}}},                             // 2001 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2031, Callee: 386}}},                // 2002 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2004, Set: 102}}},                 // 2003 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2006, Set: 103}}},                 // 2004 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2007, Callee: 159}}},                // 2005 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2005}, {Kind: Step, Target: 2007}}}, // 2006 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2008}}},                             // 2007 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2031, Callee: 387}}},                // 2008 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2011, Set: 183}}},                 // 2009 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2012, Callee: 159}}},                // 2010 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2010}, {Kind: Step, Target: 2012}}}, // 2011 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2013}}},                             // 2012 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2031, Callee: 388}}},                // 2013 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2016, Set: 9}}},                   // 2014 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2017, Callee: 159}}},                // 2015 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2015}, {Kind: Step, Target: 2017}}}, // 2016 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2018}}},                             // 2017 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2031, Callee: 390}}},                // 2018 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2020, Set: 104}}},                 // 2019 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2022, Set: 105}}},                 // 2020 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2023, Callee: 159}}},                // 2021 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2021}, {Kind: Step, Target: 2023}}}, // 2022 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2024}}},                             // 2023 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2031, Callee: 391}}},                // 2024 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2027, Set: 164}}},                 // 2025 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2028, Callee: 159}}},                // 2026 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2026}, {Kind: Step, Target: 2028}}}, // 2027 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2029}}},                             // 2028 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2031, Callee: 392}}},                // 2029 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1892}, {Kind: Step, Target: 1897}, {Kind: Step, Target: 1904}, {Kind: Step, Target: 1911}, {Kind: Step, Target: 1918}, {Kind: Step, Target: 1923}, {Kind: Step, Target: 1928}, {Kind: Step, Target: 1933}, {Kind: Step, Target: 1938}, {Kind: Step, Target: 1943}, {Kind: Step, Target: 1949}, {Kind: Step, Target: 1956}, {Kind: Step, Target: 1961}, {Kind: Step, Target: 1966}, {Kind: Step, Target: 1972}, {Kind: Step, Target: 1977}, {Kind: Step, Target: 1983}, {Kind: Step, Target: 1988}, {Kind: Step, Target: 1993}, {Kind: Step, Target: 1998}, {Kind: Step, Target: 2003}, {Kind: Step, Target: 2009}, {Kind: Step, Target: 2014}, {Kind: Step, Target: 2019}, {Kind: Step, Target: 2025}}}, // 2030 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 217}}},                              // 2031 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2065, Set: 184}}},                 // 2032 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2034, Set: 1}}},                   // 2033 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2066, Callee: 111}}},                // 2034 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2066, Callee: 110}}},                // 2035 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2066, Set: 185}}},                 // 2036 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2039, Set: 186}}},                 // 2037 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2040, Callee: 117}}},                // 2038 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2038}, {Kind: Step, Target: 2040}}}, // 2039 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2066}}},                             // 2040 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2043, Set: 187}}},                 // 2041 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2044, Callee: 117}}},                // 2042 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2042}, {Kind: Step, Target: 2044}}}, // 2043 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2066}}},                             // 2044 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2047, Set: 188}}},                 // 2045 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2048, Callee: 117}}},                // 2046 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2046}, {Kind: Step, Target: 2048}}}, // 2047 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2066}}},                             // 2048 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2050, Set: 33}}},                  // 2049 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2052, Set: 189}}},                 // 2050 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2053, Callee: 117}}},                // 2051 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2051}, {Kind: Step, Target: 2053}}}, // 2052 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2066}}},                             // 2053 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2066, Set: 190}}},                 // 2054 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2066, Set: 191}}},                 // 2055 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2066, Set: 192}}},                 // 2056 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2066, Set: 193}}},                 // 2057 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2066, Set: 194}}},                 // 2058 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2066, Callee: 24}}},                 // 2059 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2061, Set: 133}}},                 // 2060 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2062, Callee: 378}}},                // 2061 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2063, Set: 135}}},                 // 2062 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2064, Set: 136}}},                 // 2063 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2066}}},                             // 2064 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2033}, {Kind: Step, Target: 2035}, {Kind: Step, Target: 2036}, {Kind: Step, Target: 2037}, {Kind: Step, Target: 2041}, {Kind: Step, Target: 2045}, {Kind: Step, Target: 2049}, {Kind: Step, Target: 2054}, {Kind: Step, Target: 2055}, {Kind: Step, Target: 2056}, {Kind: Step, Target: 2057}, {Kind: Step, Target: 2058}, {Kind: Step, Target: 2059}, {Kind: Step, Target: 2060}}}, // 2065 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 219}}},                              // 2066 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2068, Set: 1}}},                   // 2067 showCreateDomain
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2070, Set: 4}}},                   // 2068 showCreateDomain
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2071, Callee: 394}}},                // 2069 showCreateDomain
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 2069}, {Kind: Step, Target: 2071}}}, // 2070 showCreateDomain
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 221}}},                              // 2071 showCreateDomain
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2073, Set: 39}}},                  // 2072 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2136, Callee: 367}}},                // 2073 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2075, Set: 57}}},                  // 2074 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2076, Set: 67}}},                  // 2075 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2077, Set: 39}}},                  // 2076 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2136, Callee: 368}}},                // 2077 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2079, Set: 57}}},                  // 2078 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2080, Set: 68}}},                  // 2079 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2081, Set: 39}}},                  // 2080 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2136, Callee: 369}}},                // 2081 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2083, Set: 57}}},                  // 2082 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2084, Set: 59}}},                  // 2083 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2085, Set: 39}}},                  // 2084 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2136, Callee: 370}}},                // 2085 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2087, Set: 69}}},                  // 2086 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2136, Callee: 371}}},                // 2087 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2089, Set: 106}}},                 // 2088 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2136, Callee: 373}}},                // 2089 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2091, Set: 98}}},                  // 2090 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2136, Callee: 374}}},                // 2091 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2093, Set: 108}}},                 // 2092 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2136, Callee: 375}}},                // 2093 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2095, Set: 127}}},                 // 2094 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2136, Callee: 377}}},                // 2095 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2097, Set: 133}}},                 // 2096 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2136, Callee: 378}}},                // 2097 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2100, Callee: 305}}},                // 2098 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 2098}, {Kind: Step, Target: 2100}}}, // 2099 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 2101}}},                             // 2100 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2102, Set: 175}}},                 // 2101 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2136, Callee: 379}}},                // 2102 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2104, Set: 176}}},                 // 2103 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2136, Callee: 381}}},                // 2104 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2106, Set: 177}}},                 // 2105 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2136, Callee: 382}}},                // 2106 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2108, Set: 178}}},                 // 2107 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2109, Set: 103}}},                 // 2108 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2136, Callee: 384}}},                // 2109 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2111, Set: 179}}},                 // 2110 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2136, Callee: 389}}},                // 2111 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2113, Set: 99}}},                  // 2112 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2114, Set: 100}}},                 // 2113 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2136, Callee: 376}}},                // 2114 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2116, Set: 180}}},                 // 2115 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2136, Callee: 380}}},                // 2116 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2118, Set: 181}}},                 // 2117 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2136, Callee: 383}}},                // 2118 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2120, Set: 182}}},                 // 2119 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2136, Callee: 385}}},                // 2120 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2122, Set: 101}}},                 // 2121 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2136, Callee: 386}}},                // 2122 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2124, Set: 102}}},                 // 2123 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2125, Set: 103}}},                 // 2124 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2136, Callee: 387}}},                // 2125 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2127, Set: 183}}},                 // 2126 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2136, Callee: 388}}},                // 2127 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2129, Set: 9}}},                   // 2128 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2136, Callee: 390}}},                // 2129 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2131, Set: 104}}},                 // 2130 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2132, Set: 105}}},                 // 2131 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2136, Callee: 391}}},                // 2132 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2134, Set: 164}}},                 // 2133 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2136, Callee: 392}}},                // 2134 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 2072}, {Kind: Step, Target: 2074}, {Kind: Step, Target: 2078}, {Kind: Step, Target: 2082}, {Kind: Step, Target: 2086}, {Kind: Step, Target: 2088}, {Kind: Step, Target: 2090}, {Kind: Step, Target: 2092}, {Kind: Step, Target: 2094}, {Kind: Step, Target: 2096}, {Kind: Step, Target: 2099}, {Kind: Step, Target: 2103}, {Kind: Step, Target: 2105}, {Kind: Step, Target: 2107}, {Kind: Step, Target: 2110}, {Kind: Step, Target: 2112}, {Kind: Step, Target: 2115}, {Kind: Step, Target: 2117}, {Kind: Step, Target: 2119}, {Kind: Step, Target: 2121}, {Kind: Step, Target: 2123}, {Kind: Step, Target: 2126}, {Kind: Step, Target: 2128}, {Kind: Step, Target: 2130}, {Kind: Step, Target: 2133}}}, // 2135 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 223}}},                              // 2136 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2166, Set: 195}}},                 // 2137 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2167, Set: 4}}},                   // 2138 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2140, Set: 133}}},                 // 2139 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2142, Callee: 378}}},                // 2140 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2143, Callee: 114}}},                // 2141 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 2141}, {Kind: Step, Target: 2143}}}, // 2142 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 2167}}},                             // 2143 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2167, Callee: 113}}},                // 2144 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2146, Set: 102}}},                 // 2145 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2147, Set: 103}}},                 // 2146 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2149, Callee: 387}}},                // 2147 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2150, Callee: 117}}},                // 2148 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 2148}, {Kind: Step, Target: 2150}}}, // 2149 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 2167}}},                             // 2150 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2152, Set: 94}}},                  // 2151 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2155, Callee: 372}}},                // 2152 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2154, Set: 96}}},                  // 2153 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2156, Callee: 162}}},                // 2154 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 2153}, {Kind: Step, Target: 2156}}}, // 2155 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 2167}}},                             // 2156 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2167, Callee: 116}}},                // 2157 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2159, Set: 196}}},                 // 2158 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2167, Callee: 124}}},                // 2159 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2167, Callee: 122}}},                // 2160 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2162, Set: 197}}},                 // 2161 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2164, Set: 20}}},                  // 2162 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2165, Callee: 117}}},                // 2163 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 2163}, {Kind: Step, Target: 2165}}}, // 2164 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 2167}}},                             // 2165 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 2138}, {Kind: Step, Target: 2139}, {Kind: Step, Target: 2144}, {Kind: Step, Target: 2145}, {Kind: Step, Target: 2151}, {Kind: Step, Target: 2157}, {Kind: Step, Target: 2158}, {Kind: Step, Target: 2160}, {Kind: Step, Target: 2161}}}, // 2166 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 225}}},                              // 2167 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2170, Callee: 305}}},                // 2168 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 2168}, {Kind: Step, Target: 2170}}}, // 2169 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 2171}}},                             // 2170 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2172, Set: 175}}},                 // 2171 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2198, Callee: 379}}},                // 2172 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2174, Set: 180}}},                 // 2173 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2198, Callee: 380}}},                // 2174 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2176, Set: 108}}},                 // 2175 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2198, Callee: 375}}},                // 2176 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2178, Set: 176}}},                 // 2177 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2198, Callee: 381}}},                // 2178 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2180, Set: 177}}},                 // 2179 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2198, Callee: 382}}},                // 2180 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2182, Set: 181}}},                 // 2181 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2198, Callee: 383}}},                // 2182 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2184, Set: 182}}},                 // 2183 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2198, Callee: 385}}},                // 2184 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2186, Set: 179}}},                 // 2185 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2198, Callee: 389}}},                // 2186 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2188, Set: 178}}},                 // 2187 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2189, Set: 103}}},                 // 2188 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2198, Callee: 384}}},                // 2189 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2191, Set: 104}}},                 // 2190 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2192, Set: 105}}},                 // 2191 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2198, Callee: 391}}},                // 2192 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2194, Set: 9}}},                   // 2193 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2198, Callee: 390}}},                // 2194 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2196, Set: 164}}},                 // 2195 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2198, Callee: 392}}},                // 2196 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 2169}, {Kind: Step, Target: 2173}, {Kind: Step, Target: 2175}, {Kind: Step, Target: 2177}, {Kind: Step, Target: 2179}, {Kind: Step, Target: 2181}, {Kind: Step, Target: 2183}, {Kind: Step, Target: 2185}, {Kind: Step, Target: 2187}, {Kind: Step, Target: 2190}, {Kind: Step, Target: 2193}, {Kind: Step, Target: 2195}}}, // 2197 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 227}}},                              // 2198 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Accept, Target: 2200, Set: 198}}},                 // 2199 branchBindings
	{Rule: 114, Edges: []Edge{{Kind: Accept, Target: 2209, Set: 40}}},                  // 2200 branchBindings
	{Rule: 114, Edges: []Edge{{Kind: Call, Target: 2206, Callee: 115}}},                // 2201 branchBindings
	{Rule: 114, Edges: []Edge{{Kind: Accept, Target: 2203, Set: 41}}},                  // 2202 branchBindings
	{Rule: 114, Edges: []Edge{{Kind: Call, Target: 2205, Callee: 115}}},                // 2203 branchBindings
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 2202}}},                             // 2204 branchBindings
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 2208}}},                             // 2205 branchBindings
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 2204}, {Kind: Step, Target: 2207}}}, // 2206 branchBindings
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 2210}}},                             // 2207 branchBindings
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 2206}}},                             // 2208 branchBindings
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 2201}, {Kind: Step, Target: 2210}}}, // 2209 branchBindings
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 2211}}},                             // 2210 branchBindings
	{Rule: 114, Edges: []Edge{{Kind: Accept, Target: 2212, Set: 42}}},                  // 2211 branchBindings
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 229}}},                              // 2212 branchBindings
	{Rule: 115, Edges: []Edge{{Kind: Call, Target: 2214, Callee: 366}}},                // 2213 branchBinding
	{Rule: 115, Edges: []Edge{{Kind: Accept, Target: 2215, Set: 199}}},                 // 2214 branchBinding
	{Rule: 115, Edges: []Edge{{Kind: Call, Target: 2216, Callee: 169}}},                // 2215 branchBinding
	{Rule: 115, Edges: []Edge{{Kind: Step, Target: 231}}},                              // 2216 branchBinding
	{Rule: 116, Edges: []Edge{{Kind: Accept, Target: 2219, Set: 200}}},                 // 2217 describeTransaction
	{Rule: 116, Edges: []Edge{{Kind: Accept, Target: 2220, Set: 20}}},                  // 2218 describeTransaction
	{Rule: 116, Edges: []Edge{{Kind: Step, Target: 2218}, {Kind: Step, Target: 2220}}}, // 2219 describeTransaction
	{Rule: 116, Edges: []Edge{{Kind: Step, Target: 2223}}},                             // 2220 describeTransaction
	{Rule: 116, Edges: []Edge{{Kind: Accept, Target: 2222, Set: 201}}},                 // 2221 describeTransaction
	{Rule: 116, Edges: []Edge{{Kind: Call, Target: 2224, Callee: 162}}},                // 2222 describeTransaction
	{Rule: 116, Edges: []Edge{{Kind: Step, Target: 2221}, {Kind: Step, Target: 2224}}}, // 2223 describeTransaction
	{Rule: 116, Edges: []Edge{{Kind: Step, Target: 2226}}},                             // 2224 describeTransaction
	{Rule: 116, Edges: []Edge{{Kind: Call, Target: 2227, Callee: 117}}},                // 2225 describeTransaction
	{Rule: 116, Edges: []Edge{{Kind: Step, Target: 2225}, {Kind: Step, Target: 2227}}}, // 2226 describeTransaction
	{Rule: 116, Edges: []Edge{{Kind: Step, Target: 233}}},                              // 2227 describeTransaction
	{Rule: 117, Edges: []Edge{{Kind: Accept, Target: 2229, Set: 114}}},                 // 2228 formatSelector
	{Rule: 117, Edges: []Edge{{Kind: Accept, Target: 2230, Set: 202}}},                 // 2229 formatSelector
	{Rule: 117, Edges: []Edge{{Kind: Step, Target: 235}}},                              // 2230 formatSelector
	{Rule: 118, Edges: []Edge{{Kind: Accept, Target: 2232, Set: 203}}},                 // 2231 cordonNode
	{Rule: 118, Edges: []Edge{{Kind: Accept, Target: 2233, Set: 204}}},                 // 2232 cordonNode
	{Rule: 118, Edges: []Edge{{Kind: Call, Target: 2234, Callee: 398}}},                // 2233 cordonNode
	{Rule: 118, Edges: []Edge{{Kind: Step, Target: 237}}},                              // 2234 cordonNode
	{Rule: 119, Edges: []Edge{{Kind: Accept, Target: 2236, Set: 205}}},                 // 2235 uncordonNode
	{Rule: 119, Edges: []Edge{{Kind: Accept, Target: 2237, Set: 204}}},                 // 2236 uncordonNode
	{Rule: 119, Edges: []Edge{{Kind: Call, Target: 2238, Callee: 398}}},                // 2237 uncordonNode
	{Rule: 119, Edges: []Edge{{Kind: Step, Target: 239}}},                              // 2238 uncordonNode
	{Rule: 120, Edges: []Edge{{Kind: Accept, Target: 2240, Set: 206}}},                 // 2239 drainNode
	{Rule: 120, Edges: []Edge{{Kind: Accept, Target: 2241, Set: 204}}},                 // 2240 drainNode
	{Rule: 120, Edges: []Edge{{Kind: Call, Target: 2242, Callee: 398}}},                // 2241 drainNode
	{Rule: 120, Edges: []Edge{{Kind: Step, Target: 241}}},                              // 2242 drainNode
	{Rule: 121, Edges: []Edge{{Kind: Accept, Target: 2245, Set: 204}}},                 // 2243 dropNode
	{Rule: 121, Edges: []Edge{{Kind: Call, Target: 2246, Callee: 159}}},                // 2244 dropNode
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 2244}, {Kind: Step, Target: 2246}}}, // 2245 dropNode
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 2247}}},                             // 2246 dropNode
	{Rule: 121, Edges: []Edge{{Kind: Call, Target: 2248, Callee: 398}}},                // 2247 dropNode
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 243}}},                              // 2248 dropNode
	{Rule: 122, Edges: []Edge{{Kind: Accept, Target: 2252, Set: 207}}},                 // 2249 rebalance
	{Rule: 122, Edges: []Edge{{Kind: Accept, Target: 2251, Set: 4}}},                   // 2250 rebalance
	{Rule: 122, Edges: []Edge{{Kind: Call, Target: 2253, Callee: 394}}},                // 2251 rebalance
	{Rule: 122, Edges: []Edge{{Kind: Step, Target: 2250}, {Kind: Step, Target: 2253}}}, // 2252 rebalance
	{Rule: 122, Edges: []Edge{{Kind: Step, Target: 245}}},                              // 2253 rebalance
	{Rule: 123, Edges: []Edge{{Kind: Accept, Target: 2255, Set: 208}}},                 // 2254 relocate
	{Rule: 123, Edges: []Edge{{Kind: Call, Target: 2256, Callee: 124}}},                // 2255 relocate
	{Rule: 123, Edges: []Edge{{Kind: Step, Target: 247}}},                              // 2256 relocate
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2262, Callee: 125}}},                // 2257 relocation
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2259, Set: 41}}},                  // 2258 relocation
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2261, Callee: 125}}},                // 2259 relocation
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2258}}},                             // 2260 relocation
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2264}}},                             // 2261 relocation
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2260}, {Kind: Step, Target: 2263}}}, // 2262 relocation
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2271}}},                             // 2263 relocation
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2262}}},                             // 2264 relocation
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2266, Set: 30}}},                  // 2265 relocation
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2267, Callee: 126}}},                // 2266 relocation
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2268, Set: 28}}},                  // 2267 relocation
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2269, Callee: 126}}},                // 2268 relocation
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2271}}},                             // 2269 relocation
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2257}, {Kind: Step, Target: 2265}}}, // 2270 relocation
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2272}}},                             // 2271 relocation
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2273, Set: 209}}},                 // 2272 relocation
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2274, Set: 204}}},                 // 2273 relocation
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2275, Callee: 398}}},                // 2274 relocation
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2285, Callee: 127}}},                // 2275 relocation
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2278, Set: 41}}},                  // 2276 relocation
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2276}, {Kind: Step, Target: 2278}}}, // 2277 relocation
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2279}}},                             // 2278 relocation
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2280, Set: 38}}},                  // 2279 relocation
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2281, Callee: 128}}},                // 2280 relocation
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2282, Callee: 127}}},                // 2281 relocation
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2284}}},                             // 2282 relocation
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2277}}},                             // 2283 relocation
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2287}}},                             // 2284 relocation
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2283}, {Kind: Step, Target: 2286}}}, // 2285 relocation
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 249}}},                              // 2286 relocation
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2285}}},                             // 2287 relocation
	{Rule: 125, Edges: []Edge{{Kind: Call, Target: 2291, Callee: 128}}},                // 2288 movedMember
	{Rule: 125, Edges: []Edge{{Kind: Accept, Target: 2290, Set: 210}}},                 // 2289 movedMember
	{Rule: 125, Edges: []Edge{{Kind: Call, Target: 2292, Callee: 163}}},                // 2290 movedMember
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2289}, {Kind: Step, Target: 2292}}}, // 2291 movedMember
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 251}}},                              // 2292 movedMember
	{Rule: 126, Edges: []Edge{{Kind: Call, Target: 2298, Callee: 128}}},                // 2293 members
	{Rule: 126, Edges: []Edge{{Kind: Accept, Target: 2295, Set: 41}}},                  // 2294 members
	{Rule: 126, Edges: []Edge{{Kind: Call, Target: 2297, Callee: 128}}},                // 2295 members
	{Rule: 126, Edges: []Edge{{Kind: Step, Target: 2294}}},                             // 2296 members
	{Rule: 126, Edges: []Edge{{Kind: Step, Target: 2300}}},                             // 2297 members
	{Rule: 126, Edges: []Edge{{Kind: Step, Target: 2296}, {Kind: Step, Target: 2299}}}, // 2298 members
	{Rule: 126, Edges: []Edge{{Kind: Step, Target: 253}}},                              // 2299 members
	{Rule: 126, Edges: []Edge{{Kind: Step, Target: 2298}}},                             // 2300 members
	{Rule: 127, Edges: []Edge{{Kind: Accept, Target: 2302, Set: 211}}},                 // 2301 preferences
	{Rule: 127, Edges: []Edge{{Kind: Accept, Target: 2303, Set: 212}}},                 // 2302 preferences
	{Rule: 127, Edges: []Edge{{Kind: Step, Target: 255}}},                              // 2303 preferences
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2305, Set: 175}}},                 // 2304 member
	{Rule: 128, Edges: []Edge{{Kind: Call, Target: 2334, Callee: 379}}},                // 2305 member
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2307, Set: 180}}},                 // 2306 member
	{Rule: 128, Edges: []Edge{{Kind: Call, Target: 2334, Callee: 380}}},                // 2307 member
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2309, Set: 183}}},                 // 2308 member
	{Rule: 128, Edges: []Edge{{Kind: Call, Target: 2334, Callee: 388}}},                // 2309 member
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2311, Set: 176}}},                 // 2310 member
	{Rule: 128, Edges: []Edge{{Kind: Call, Target: 2334, Callee: 381}}},                // 2311 member
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2313, Set: 177}}},                 // 2312 member
	{Rule: 128, Edges: []Edge{{Kind: Call, Target: 2334, Callee: 382}}},                // 2313 member
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2315, Set: 182}}},                 // 2314 member
	{Rule: 128, Edges: []Edge{{Kind: Call, Target: 2334, Callee: 385}}},                // 2315 member
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2317, Set: 181}}},                 // 2316 member
	{Rule: 128, Edges: []Edge{{Kind: Call, Target: 2334, Callee: 383}}},                // 2317 member
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2319, Set: 178}}},                 // 2318 member
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2320, Set: 103}}},                 // 2319 member
	{Rule: 128, Edges: []Edge{{Kind: Call, Target: 2334, Callee: 384}}},                // 2320 member
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2322, Set: 101}}},                 // 2321 member
	{Rule: 128, Edges: []Edge{{Kind: Call, Target: 2334, Callee: 386}}},                // 2322 member
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2324, Set: 102}}},                 // 2323 member
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2325, Set: 103}}},                 // 2324 member
	{Rule: 128, Edges: []Edge{{Kind: Call, Target: 2334, Callee: 387}}},                // 2325 member
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2327, Set: 179}}},                 // 2326 member
	{Rule: 128, Edges: []Edge{{Kind: Call, Target: 2334, Callee: 389}}},                // 2327 member
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2329, Set: 104}}},                 // 2328 member
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2330, Set: 105}}},                 // 2329 member
	{Rule: 128, Edges: []Edge{{Kind: Call, Target: 2334, Callee: 391}}},                // 2330 member
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2332, Set: 133}}},                 // 2331 member
	{Rule: 128, Edges: []Edge{{Kind: Call, Target: 2334, Callee: 378}}},                // 2332 member
	{Rule: 128, Edges: []Edge{{Kind: Step, Target: 2304}, {Kind: Step, Target: 2306}, {Kind: Step, Target: 2308}, {Kind: Step, Target: 2310}, {Kind: Step, Target: 2312}, {Kind: Step, Target: 2314}, {Kind: Step, Target: 2316}, {Kind: Step, Target: 2318}, {Kind: Step, Target: 2321}, {Kind: Step, Target: 2323}, {Kind: Step, Target: 2326}, {Kind: Step, Target: 2328}, {Kind: Step, Target: 2331}}}, // 2333 member
	{Rule: 128, Edges: []Edge{{Kind: Step, Target: 257}}},                                                                                      // 2334 member
	{Rule: 129, Edges: []Edge{{Kind: Accept, Target: 2336, Set: 213}}},                                                                         // 2335 useDomain
	{Rule: 129, Edges: []Edge{{Kind: Call, Target: 2337, Callee: 394}}},                                                                        // 2336 useDomain
	{Rule: 129, Edges: []Edge{{Kind: Step, Target: 259}}},                                                                                      // 2337 useDomain
	{Rule: 130, Edges: []Edge{{Kind: Accept, Target: 2339, Set: 214}}},                                                                         // 2338 listDomains
	{Rule: 130, Edges: []Edge{{Kind: Accept, Target: 2340, Set: 215}}},                                                                         // 2339 listDomains
	{Rule: 130, Edges: []Edge{{Kind: Step, Target: 261}}},                                                                                      // 2340 listDomains
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2342, Set: 216}}},                                                                         // 2341 begin
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 263}}},                                                                                      // 2342 begin
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2344, Set: 217}}},                                                                         // 2343 commit
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 265}}},                                                                                      // 2344 commit
	{Rule: 133, Edges: []Edge{{Kind: Accept, Target: 2346, Set: 218}}},                                                                         // 2345 revert
	{Rule: 133, Edges: []Edge{{Kind: Step, Target: 267}}},                                                                                      // 2346 revert
	{Rule: 134, Edges: []Edge{{Kind: Accept, Target: 2348, Set: 219}}},                                                                         // 2347 attachTransaction
	{Rule: 134, Edges: []Edge{{Kind: Accept, Target: 2349, Set: 200}}},                                                                         // 2348 attachTransaction
	{Rule: 134, Edges: []Edge{{Kind: Accept, Target: 2350, Set: 20}}},                                                                          // 2349 attachTransaction
	{Rule: 134, Edges: []Edge{{Kind: Step, Target: 269}}},                                                                                      // 2350 attachTransaction
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2357, Set: 197}}},                                                                         // 2351 backup
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2358, Set: 33}}},                                                                          // 2352 backup
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2355, Set: 4}}},                                                                           // 2353 backup
	{Rule: 135, Edges: []Edge{{Kind: Call, Target: 2356, Callee: 394}}},                                                                        // 2354 backup
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2354}, {Kind: Step, Target: 2356}}},                                                         // 2355 backup
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2358}}},                                                                                     // 2356 backup
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2352}, {Kind: Step, Target: 2353}}},                                                         // 2357 backup
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2359}}},                                                                                     // 2358 backup
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2360, Set: 28}}},                                                                          // 2359 backup
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2363, Set: 20}}},                                                                          // 2360 backup
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2362, Set: 77}}},                                                                          // 2361 backup
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2364, Set: 220}}},                                                                         // 2362 backup
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2361}, {Kind: Step, Target: 2364}}},                                                         // 2363 backup
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2371}}},                                                                                     // 2364 backup
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2366, Set: 77}}},                                                                          // 2365 backup
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2372, Set: 136}}},                                                                         // 2366 backup
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2368, Set: 77}}},                                                                          // 2367 backup
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2372, Set: 221}}},                                                                         // 2368 backup
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2370, Set: 118}}},                                                                         // 2369 backup
	{Rule: 135, Edges: []Edge{{Kind: Call, Target: 2372, Callee: 164}}},                                                                        // 2370 backup
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2365}, {Kind: Step, Target: 2367}, {Kind: Step, Target: 2369}, {Kind: Step, Target: 2372}}}, // 2371 backup
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 271}}},                                                                                      // 2372 backup
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2374, Set: 222}}},                                                                         // 2373 restore
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2375, Set: 33}}},                                                                          // 2374 restore
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2376, Set: 30}}},                                                                          // 2375 restore
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2378, Set: 20}}},                                                                          // 2376 restore
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2379, Set: 223}}},                                                                         // 2377 restore
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2377}, {Kind: Step, Target: 2379}}},                                                         // 2378 restore
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2384}}},                                                                                     // 2379 restore
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2381, Set: 32}}},                                                                          // 2380 restore
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2382, Set: 224}}},                                                                         // 2381 restore
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2383, Set: 25}}},                                                                          // 2382 restore
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2385, Set: 225}}},                                                                         // 2383 restore
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2380}, {Kind: Step, Target: 2385}}},                                                         // 2384 restore
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2386}}},                                                                                     // 2385 restore
	{Rule: 136, Edges: []Edge{{Kind: Call, Target: 2402, Callee: 137}}},                                                                        // 2386 restore
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2388, Set: 222}}},                                                                         // 2387 restore
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2389, Set: 4}}},                                                                           // 2388 restore
	{Rule: 136, Edges: []Edge{{Kind: Call, Target: 2392, Callee: 363}}},                                                                        // 2389 restore
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2391, Set: 88}}},                                                                          // 2390 restore
	{Rule: 136, Edges: []Edge{{Kind: Call, Target: 2393, Callee: 363}}},                                                                        // 2391 restore
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2390}, {Kind: Step, Target: 2393}}},                                                         // 2392 restore
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2394}}},                                                                                     // 2393 restore
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2395, Set: 30}}},                                                                          // 2394 restore
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2397, Set: 20}}},                                                                          // 2395 restore
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2398, Set: 223}}},                                                                         // 2396 restore
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2396}, {Kind: Step, Target: 2398}}},                                                         // 2397 restore
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2399}}},                                                                                     // 2398 restore
	{Rule: 136, Edges: []Edge{{Kind: Call, Target: 2400, Callee: 137}}},                                                                        // 2399 restore
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2402}}},                                                                                     // 2400 restore
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2373}, {Kind: Step, Target: 2387}}},                                                         // 2401 restore
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 273}}},                                                                                      // 2402 restore
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2404, Set: 226}}},                                                                         // 2403 restoreOptions
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2406, Set: 227}}},                                                                         // 2404 restoreOptions
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2403}, {Kind: Step, Target: 2406}}},                                                         // 2405 restoreOptions
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2412}}},                                                                                     // 2406 restoreOptions
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2408, Set: 77}}},                                                                          // 2407 restoreOptions
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2413, Set: 136}}},                                                                         // 2408 restoreOptions
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2410, Set: 77}}},                                                                          // 2409 restoreOptions
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2411, Set: 228}}},                                                                         // 2410 restoreOptions
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2413, Set: 229}}},                                                                         // 2411 restoreOptions
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2407}, {Kind: Step, Target: 2409}, {Kind: Step, Target: 2413}}},                             // 2412 restoreOptions
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 275}}},                                                                                      // 2413 restoreOptions
	{Rule: 138, Edges: []Edge{{Kind: Step, Target: 2415}}},                                                                                     // 2414 expr
	{Rule: 138, Edges: []Edge{{Kind: Call, Target: 2416, Callee: 139}}},                                                                        // 2415 expr
	{Rule: 138, Edges: []Edge{{Kind: Step, Target: 2427}}},                                                                                     // 2416 expr
	{Rule: 138, Edges: []Edge{{Kind: Loop, Target: 2418}}},                                                                                     // 2417 expr
	{Rule: 138, Edges: []Edge{{Kind: Accept, Target: 2419, Set: 230}}},                                                                         // 2418 expr
	{Rule: 138, Edges: []Edge{{Kind: Call, Target: 2426, Callee: 138, Tight: true}}},                                                           // 2419 expr
	{Rule: 138, Edges: []Edge{{Kind: Loop, Target: 2421}}},                                                                                     // 2420 expr
	{Rule: 138, Edges: []Edge{{Kind: Accept, Target: 2422, Set: 231}}},                                                                         // 2421 expr
	{Rule: 138, Edges: []Edge{{Kind: Call, Target: 2426, Callee: 138, Tight: true}}},                                                           // 2422 expr
	{Rule: 138, Edges: []Edge{{Kind: Loop, Target: 2424}}},                                                                                     // 2423 expr
	{Rule: 138, Edges: []Edge{{Kind: Call, Target: 2426, Callee: 140}}},                                                                        // 2424 expr
	{Rule: 138, Edges: []Edge{{Kind: Step, Target: 2417}, {Kind: Step, Target: 2420}, {Kind: Step, Target: 2423}}},                             // 2425 expr
	{Rule: 138, Edges: []Edge{{Kind: Step, Target: 2429}}},                                                                                     // 2426 expr
	{Rule: 138, Edges: []Edge{{Kind: Step, Target: 2425}, {Kind: Step, Target: 2428}}},                                                         // 2427 expr
	{Rule: 138, Edges: []Edge{{Kind: Step, Target: 277}}},                                                                                      // 2428 expr
	{Rule: 138, Edges: []Edge{{Kind: Step, Target: 2427}}},                                                                                     // 2429 expr
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 2431}}},                                                                                     // 2430 term
	{Rule: 139, Edges: []Edge{{Kind: Call, Target: 2435, Callee: 141}}},                                                                        // 2431 term
	{Rule: 139, Edges: []Edge{{Kind: Accept, Target: 2433, Set: 232}}},                                                                         // 2432 term
	{Rule: 139, Edges: []Edge{{Kind: Call, Target: 2435, Callee: 139, Tight: true}}},                                                           // 2433 term
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 2430}, {Kind: Step, Target: 2432}}},                                                         // 2434 term
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 2447}}},                                                                                     // 2435 term
	{Rule: 139, Edges: []Edge{{Kind: Loop, Target: 2437}}},                                                                                     // 2436 term
	{Rule: 139, Edges: []Edge{{Kind: Accept, Target: 2438, Set: 233}}},                                                                         // 2437 term
	{Rule: 139, Edges: []Edge{{Kind: Call, Target: 2446, Callee: 139, Tight: true}}},                                                           // 2438 term
	{Rule: 139, Edges: []Edge{{Kind: Loop, Target: 2440}}},                                                                                     // 2439 term
	{Rule: 139, Edges: []Edge{{Kind: Accept, Target: 2441, Set: 234}}},                                                                         // 2440 term
	{Rule: 139, Edges: []Edge{{Kind: Call, Target: 2446, Callee: 139, Tight: true}}},                                                           // 2441 term
	{Rule: 139, Edges: []Edge{{Kind: Loop, Target: 2443}}},                                                                                     // 2442 term
	{Rule: 139, Edges: []Edge{{Kind: Accept, Target: 2444, Set: 88}}},                                                                          // 2443 term
	{Rule: 139, Edges: []Edge{{Kind: Call, Target: 2446, Callee: 157}}},                                                                        // 2444 term
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 2436}, {Kind: Step, Target: 2439}, {Kind: Step, Target: 2442}}},                             // 2445 term
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 2449}}},                                                                                     // 2446 term
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 2445}, {Kind: Step, Target: 2448}}},                                                         // 2447 term
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 279}}},                                                                                      // 2448 term
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 2447}}},                                                                                     // 2449 term
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2451, Set: 235}}},                                                                         // 2450 comparison
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2503, Callee: 139}}},                                                                        // 2451 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2454, Set: 236}}},                                                                         // 2452 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2455, Set: 237}}},                                                                         // 2453 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2453}, {Kind: Step, Target: 2455}}},                                                         // 2454 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2456}}},                                                                                     // 2455 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2457, Set: 238}}},                                                                         // 2456 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2458, Set: 30}}},                                                                          // 2457 comparison
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2503, Callee: 139}}},                                                                        // 2458 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2461, Set: 237}}},                                                                         // 2459 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2459}, {Kind: Step, Target: 2461}}},                                                         // 2460 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2462}}},                                                                                     // 2461 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2463, Set: 239}}},                                                                         // 2462 comparison
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2503, Callee: 139}}},                                                                        // 2463 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2466, Set: 237}}},                                                                         // 2464 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2464}, {Kind: Step, Target: 2466}}},                                                         // 2465 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2467}}},                                                                                     // 2466 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2468, Set: 240}}},                                                                         // 2467 comparison
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2469, Callee: 139}}},                                                                        // 2468 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2470, Set: 230}}},                                                                         // 2469 comparison
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2471, Callee: 139}}},                                                                        // 2470 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2503}}},                                                                                     // 2471 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2474, Set: 236}}},                                                                         // 2472 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2475, Set: 237}}},                                                                         // 2473 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2473}, {Kind: Step, Target: 2475}}},                                                         // 2474 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2476}}},                                                                                     // 2475 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2479, Set: 241}}},                                                                         // 2476 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2478, Set: 88}}},                                                                          // 2477 comparison
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2480, Callee: 157}}},                                                                        // 2478 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2477}, {Kind: Step, Target: 2480}}},                                                         // 2479 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2503}}},                                                                                     // 2480 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2483, Set: 237}}},                                                                         // 2481 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2481}, {Kind: Step, Target: 2483}}},                                                         // 2482 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2484}}},                                                                                     // 2483 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2485, Set: 37}}},                                                                          // 2484 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2486, Set: 40}}},                                                                          // 2485 comparison
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2491, Callee: 138}}},                                                                        // 2486 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2488, Set: 41}}},                                                                          // 2487 comparison
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2490, Callee: 138}}},                                                                        // 2488 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2487}}},                                                                                     // 2489 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2493}}},                                                                                     // 2490 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2489}, {Kind: Step, Target: 2492}}},                                                         // 2491 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2495}}},                                                                                     // 2492 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2491}}},                                                                                     // 2493 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2496, Set: 41}}},                                                                          // 2494 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2494}, {Kind: Step, Target: 2496}}},                                                         // 2495 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2497}}},                                                                                     // 2496 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2500, Set: 42}}},                                                                          // 2497 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2499, Set: 88}}},                                                                          // 2498 comparison
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2501, Callee: 157}}},                                                                        // 2499 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2498}, {Kind: Step, Target: 2501}}},                                                         // 2500 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2503}}},                                                                                     // 2501 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2450}, {Kind: Step, Target: 2452}, {Kind: Step, Target: 2460}, {Kind: Step, Target: 2465}, {Kind: Step, Target: 2472}, {Kind: Step, Target: 2482}}}, // 2502 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 281}}},               // 2503 comparison
	{Rule: 141, Edges: []Edge{{Kind: Call, Target: 2516, Callee: 142}}}, // 2504 primary
	{Rule: 141, Edges: []Edge{{Kind: Call, Target: 2516, Callee: 143}}}, // 2505 primary
	{Rule: 141, Edges: []Edge{{Kind: Call, Target: 2516, Callee: 144}}}, // 2506 primary
	{Rule: 141, Edges: []Edge{{Kind: Call, Target: 2516, Callee: 148}}}, // 2507 primary
	{Rule: 141, Edges: []Edge{{Kind: Call, Target: 2516, Callee: 149}}}, // 2508 primary
	{Rule: 141, Edges: []Edge{{Kind: Call, Target: 2516, Callee: 150}}}, // 2509 primary
	{Rule: 141, Edges: []Edge{{Kind: Call, Target: 2516, Callee: 153}}}, // 2510 primary
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2512, Set: 40}}},   // 2511 primary
	{Rule: 141, Edges: []Edge{{Kind: Call, Target: 2513, Callee: 138}}}, // 2512 primary
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2514, Set: 42}}},   // 2513 primary
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2516}}},              // 2514 primary
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2504}, {Kind: Step, Target: 2505}, {Kind: Step, Target: 2506}, {Kind: Step, Target: 2507}, {Kind: Step, Target: 2508}, {Kind: Step, Target: 2509}, {Kind: Step, Target: 2510}, {Kind: Step, Target: 2511}}}, // 2515 primary
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 283}}},                                                          // 2516 primary
	{Rule: 142, Edges: []Edge{{Kind: Accept, Target: 2518, Set: 242}}},                                             // 2517 literal
	{Rule: 142, Edges: []Edge{{Kind: Step, Target: 285}}},                                                          // 2518 literal
	{Rule: 143, Edges: []Edge{{Kind: Accept, Target: 2520, Set: 164}}},                                             // 2519 udfCall
	{Rule: 143, Edges: []Edge{{Kind: Accept, Target: 2521, Set: 243}}},                                             // 2520 udfCall
	{Rule: 143, Edges: []Edge{{Kind: Call, Target: 2522, Callee: 361}}},                                            // 2521 udfCall
	{Rule: 143, Edges: []Edge{{Kind: Accept, Target: 2523, Set: 40}}},                                              // 2522 udfCall
	{Rule: 143, Edges: []Edge{{Kind: Call, Target: 2524, Callee: 147}}},                                            // 2523 udfCall
	{Rule: 143, Edges: []Edge{{Kind: Accept, Target: 2525, Set: 42}}},                                              // 2524 udfCall
	{Rule: 143, Edges: []Edge{{Kind: Step, Target: 287}}},                                                          // 2525 udfCall
	{Rule: 144, Edges: []Edge{{Kind: Call, Target: 2527, Callee: 146}}},                                            // 2526 call
	{Rule: 144, Edges: []Edge{{Kind: Accept, Target: 2536, Set: 40}}},                                              // 2527 call
	{Rule: 144, Edges: []Edge{{Kind: Accept, Target: 2537, Set: 244}}},                                             // 2528 call
	{Rule: 144, Edges: []Edge{{Kind: Call, Target: 2532, Callee: 147}}},                                            // 2529 call
	{Rule: 144, Edges: []Edge{{Kind: Accept, Target: 2531, Set: 88}}},                                              // 2530 call
	{Rule: 144, Edges: []Edge{{Kind: Call, Target: 2533, Callee: 145}}},                                            // 2531 call
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 2530}, {Kind: Step, Target: 2533}}},                             // 2532 call
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 2537}}},                                                         // 2533 call
	{Rule: 144, Edges: []Edge{{Kind: Accept, Target: 2535, Set: 238}}},                                             // 2534 call
	{Rule: 144, Edges: []Edge{{Kind: Call, Target: 2537, Callee: 138}}},                                            // 2535 call
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 2528}, {Kind: Step, Target: 2529}, {Kind: Step, Target: 2534}}}, // 2536 call
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 2538}}},                                                         // 2537 call
	{Rule: 144, Edges: []Edge{{Kind: Accept, Target: 2539, Set: 42}}},                                              // 2538 call
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 289}}},                                                          // 2539 call
	{Rule: 145, Edges: []Edge{{Kind: Accept, Target: 2558, Set: 67}}},                                              // 2540 nestedType
	{Rule: 145, Edges: []Edge{{Kind: Accept, Target: 2542, Set: 45}}},                                              // 2541 nestedType
	{Rule: 145, Edges: []Edge{{Kind: Accept, Target: 2543, Set: 46}}},                                              // 2542 nestedType
	{Rule: 145, Edges: []Edge{{Kind: Call, Target: 2546, Callee: 32}}},                                             // 2543 nestedType
	{Rule: 145, Edges: []Edge{{Kind: Accept, Target: 2545, Set: 41}}},                                              // 2544 nestedType
	{Rule: 145, Edges: []Edge{{Kind: Call, Target: 2547, Callee: 34}}},                                             // 2545 nestedType
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 2544}}},                                                         // 2546 nestedType
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 2548}}},                                                         // 2547 nestedType
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 2546}, {Kind: Step, Target: 2549}}},                             // 2548 nestedType
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 2550}}},                                                         // 2549 nestedType
	{Rule: 145, Edges: []Edge{{Kind: Accept, Target: 2551, Set: 47}}},                                              // 2550 nestedType
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 2558}}},                                                         // 2551 nestedType
	{Rule: 145, Edges: []Edge{{Kind: Accept, Target: 2553, Set: 48}}},                                              // 2552 nestedType
	{Rule: 145, Edges: []Edge{{Kind: Accept, Target: 2554, Set: 46}}},                                              // 2553 nestedType
	{Rule: 145, Edges: []Edge{{Kind: Call, Target: 2555, Callee: 32}}},                                             // 2554 nestedType
	{Rule: 145, Edges: []Edge{{Kind: Accept, Target: 2556, Set: 47}}},                                              // 2555 nestedType
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 2558}}},                                                         // 2556 nestedType
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 2540}, {Kind: Step, Target: 2541}, {Kind: Step, Target: 2552}}}, // 2557 nestedType
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 291}}},                                                          // 2558 nestedType
	{Rule: 146, Edges: []Edge{{Kind: Call, Target: 2560, Callee: 361}}},                                            // 2559 functionName
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 293}}},                                                          // 2560 functionName
	{Rule: 147, Edges: []Edge{{Kind: Call, Target: 2566, Callee: 138}}},                                            // 2561 arguments
	{Rule: 147, Edges: []Edge{{Kind: Accept, Target: 2563, Set: 41}}},                                              // 2562 arguments
	{Rule: 147, Edges: []Edge{{Kind: Call, Target: 2565, Callee: 138}}},                                            // 2563 arguments
	{Rule: 147, Edges: []Edge{{Kind: Step, Target: 2562}}},                                                         // 2564 arguments
	{Rule: 147, Edges: []Edge{{Kind: Step, Target: 2568}}},                                                         // 2565 arguments
	{Rule: 147, Edges: []Edge{{Kind: Step, Target: 2564}, {Kind: Step, Target: 2567}}},                             // 2566 arguments
	{Rule: 147, Edges: []Edge{{Kind: Step, Target: 2570}}},                                                         // 2567 arguments
	{Rule: 147, Edges: []Edge{{Kind: Step, Target: 2566}}},                                                         // 2568 arguments
	{Rule: 147, Edges: []Edge{{Kind: Accept, Target: 2571, Set: 41}}},                                              // 2569 arguments
	{Rule: 147, Edges: []Edge{{Kind: Step, Target: 2569}, {Kind: Step, Target: 2571}}},                             // 2570 arguments
	{Rule: 147, Edges: []Edge{{Kind: Step, Target: 2573}}},                                                         // 2571 arguments
	{Rule: 147, Edges: []Edge{{Kind: Step, Target: 2561}, {Kind: Step, Target: 2573}}},                             // 2572 arguments
	{Rule: 147, Edges: []Edge{{Kind: Step, Target: 295}}},                                                          // 2573 arguments
	{Rule: 148, Edges: []Edge{{Kind: Accept, Target: 2575, Set: 245}}},                                             // 2574 array
	{Rule: 148, Edges: []Edge{{Kind: Call, Target: 2580, Callee: 138}}},                                            // 2575 array
	{Rule: 148, Edges: []Edge{{Kind: Accept, Target: 2577, Set: 41}}},                                              // 2576 array
	{Rule: 148, Edges: []Edge{{Kind: Call, Target: 2579, Callee: 138}}},                                            // 2577 array
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 2576}}},                                                         // 2578 array
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 2582}}},                                                         // 2579 array
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 2578}, {Kind: Step, Target: 2581}}},                             // 2580 array
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 2584}}},                                                         // 2581 array
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 2580}}},                                                         // 2582 array
	{Rule: 148, Edges: []Edge{{Kind: Accept, Target: 2585, Set: 41}}},                                              // 2583 array
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 2583}, {Kind: Step, Target: 2585}}},                             // 2584 array
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 2586}}},                                                         // 2585 array
	{Rule: 148, Edges: []Edge{{Kind: Accept, Target: 2587, Set: 246}}},                                             // 2586 array
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 297}}},                                                          // 2587 array
	{Rule: 149, Edges: []Edge{{Kind: Accept, Target: 2589, Set: 247}}},                                             // 2588 ifExpr
	{Rule: 149, Edges: []Edge{{Kind: Call, Target: 2590, Callee: 138}}},                                            // 2589 ifExpr
	{Rule: 149, Edges: []Edge{{Kind: Accept, Target: 2591, Set: 248}}},                                             // 2590 ifExpr
	{Rule: 149, Edges: []Edge{{Kind: Call, Target: 2592, Callee: 138}}},                                            // 2591 ifExpr
	{Rule: 149, Edges: []Edge{{Kind: Accept, Target: 2593, Set: 249}}},                                             // 2592 ifExpr
	{Rule: 149, Edges: []Edge{{Kind: Call, Target: 2594, Callee: 138}}},                                            // 2593 ifExpr
	{Rule: 149, Edges: []Edge{{Kind: Accept, Target: 2595, Set: 250}}},                                             // 2594 ifExpr
	{Rule: 149, Edges: []Edge{{Kind: Step, Target: 299}}},                                                          // 2595 ifExpr
	{Rule: 150, Edges: []Edge{{Kind: Accept, Target: 2598, Set: 251}}},                                             // 2596 caseExpr
	{Rule: 150, Edges: []Edge{{Kind: Call, Target: 2599, Callee: 151}}},                                            // 2597 caseExpr
	{Rule: 150, Edges: []Edge{{Kind: Step, Target: 2597}, {Kind: Step, Target: 2599}}},                             // 2598 caseExpr
	{Rule: 150, Edges: []Edge{{Kind: Step, Target: 2601}}},                                                         // 2599 caseExpr
	{Rule: 150, Edges: []Edge{{Kind: Call, Target: 2602, Callee: 152}}},                                            // 2600 caseExpr
	{Rule: 150, Edges: []Edge{{Kind: Step, Target: 2600}}},                                                         // 2601 caseExpr
	{Rule: 150, Edges: []Edge{{Kind: Step, Target: 2603}}},                                                         // 2602 caseExpr
	{Rule: 150, Edges: []Edge{{Kind: Step, Target: 2601}, {Kind: Step, Target: 2604}}},                             // 2603 caseExpr
	{Rule: 150, Edges: []Edge{{Kind: Step, Target: 2607}}},                                                         // 2604 caseExpr
	{Rule: 150, Edges: []Edge{{Kind: Accept, Target: 2606, Set: 249}}},                                             // 2605 caseExpr
	{Rule: 150, Edges: []Edge{{Kind: Call, Target: 2608, Callee: 138}}},                                            // 2606 caseExpr
	{Rule: 150, Edges: []Edge{{Kind: Step, Target: 2605}, {Kind: Step, Target: 2608}}},                             // 2607 caseExpr
	{Rule: 150, Edges: []Edge{{Kind: Step, Target: 2609}}},                                                         // 2608 caseExpr
	{Rule: 150, Edges: []Edge{{Kind: Accept, Target: 2610, Set: 250}}},                                             // 2609 caseExpr
	{Rule: 150, Edges: []Edge{{Kind: Step, Target: 301}}},                                                          // 2610 caseExpr
	{Rule: 151, Edges: []Edge{{Kind: Call, Target: 2612, Callee: 138}}},                                            // 2611 caseOperand
	{Rule: 151, Edges: []Edge{{Kind: Step, Target: 303}}},                                                          // 2612 caseOperand
	{Rule: 152, Edges: []Edge{{Kind: Accept, Target: 2614, Set: 252}}},                                             // 2613 whenArm
	{Rule: 152, Edges: []Edge{{Kind: Call, Target: 2615, Callee: 138}}},                                            // 2614 whenArm
	{Rule: 152, Edges: []Edge{{Kind: Accept, Target: 2616, Set: 248}}},                                             // 2615 whenArm
	{Rule: 152, Edges: []Edge{{Kind: Call, Target: 2617, Callee: 138}}},                                            // 2616 whenArm
	{Rule: 152, Edges: []Edge{{Kind: Step, Target: 305}}},                                                          // 2617 whenArm
	{Rule: 153, Edges: []Edge{{Kind: Call, Target: 2625, Callee: 155}}},                                            // 2618 fieldRef
	{Rule: 153, Edges: []Edge{{Kind: Call, Target: 2620, Callee: 156}}},                                            // 2619 fieldRef
	{Rule: 153, Edges: []Edge{{Kind: Accept, Target: 2621, Set: 253}}},                                             // 2620 fieldRef
	{Rule: 153, Edges: []Edge{{Kind: Call, Target: 2622, Callee: 155}}},                                            // 2621 fieldRef
	{Rule: 153, Edges: []Edge{{Kind: Step, Target: 2625}}},                                                         // 2622 fieldRef
	{Rule: 153, Edges: []Edge{{Kind: Call, Target: 2625, Callee: 154}}},                                            // 2623 fieldRef
	{Rule: 153, Edges: []Edge{{Kind: Step, Target: 2618}, {Kind: Step, Target: 2619}, {Kind: Step, Target: 2623}}}, // 2624 fieldRef
	{Rule: 153, Edges: []Edge{{Kind: Step, Target: 307}}},                                                          // 2625 fieldRef
	{Rule: 154, Edges: []Edge{{Kind: Accept, Target: 2627, Set: 254}}},                                             // 2626 stateRef
	{Rule: 154, Edges: []Edge{{Kind: Accept, Target: 2628, Set: 253}}},                                             // 2627 stateRef
	{Rule: 154, Edges: []Edge{{Kind: Call, Target: 2629, Callee: 361}}},                                            // 2628 stateRef
	{Rule: 154, Edges: []Edge{{Kind: Accept, Target: 2630, Set: 253}}},                                             // 2629 stateRef
	{Rule: 154, Edges: []Edge{{Kind: Call, Target: 2631, Callee: 155}}},                                            // 2630 stateRef
	{Rule: 154, Edges: []Edge{{Kind: Step, Target: 309}}},                                                          // 2631 stateRef
	{Rule: 155, Edges: []Edge{{Kind: Call, Target: 2633, Callee: 361}}},                                            // 2632 fieldName
	{Rule: 155, Edges: []Edge{{Kind: Step, Target: 311}}},                                                          // 2633 fieldName
	{Rule: 156, Edges: []Edge{{Kind: Accept, Target: 2635, Set: 255}}},                                             // 2634 scope
	{Rule: 156, Edges: []Edge{{Kind: Step, Target: 313}}},                                                          // 2635 scope
	{Rule: 157, Edges: []Edge{{Kind: Accept, Target: 2637, Set: 256}}},                                             // 2636 castType
	{Rule: 157, Edges: []Edge{{Kind: Step, Target: 315}}},                                                          // 2637 castType
	{Rule: 158, Edges: []Edge{{Kind: Accept, Target: 2639, Set: 247}}},                                             // 2638 ifNotExists
	{Rule: 158, Edges: []Edge{{Kind: Accept, Target: 2640, Set: 237}}},                                             // 2639 ifNotExists
	{Rule: 158, Edges: []Edge{{Kind: Accept, Target: 2641, Set: 257}}},                                             // 2640 ifNotExists
	{Rule: 158, Edges: []Edge{{Kind: Step, Target: 317}}},                                                          // 2641 ifNotExists
	{Rule: 159, Edges: []Edge{{Kind: Accept, Target: 2643, Set: 247}}},                                             // 2642 ifExists
	{Rule: 159, Edges: []Edge{{Kind: Accept, Target: 2644, Set: 257}}},                                             // 2643 ifExists
	{Rule: 159, Edges: []Edge{{Kind: Step, Target: 319}}},                                                          // 2644 ifExists
	{Rule: 160, Edges: []Edge{{Kind: Accept, Target: 2646, Set: 231}}},                                             // 2645 orReplace
	{Rule: 160, Edges: []Edge{{Kind: Accept, Target: 2647, Set: 258}}},                                             // 2646 orReplace
	{Rule: 160, Edges: []Edge{{Kind: Step, Target: 321}}},                                                          // 2647 orReplace
	{Rule: 161, Edges: []Edge{{Kind: Accept, Target: 2649, Set: 259}}},                                             // 2648 attachment
	{Rule: 161, Edges: []Edge{{Kind: Step, Target: 323}}},                                                          // 2649 attachment
	{Rule: 162, Edges: []Edge{{Kind: Accept, Target: 2651, Set: 23}}},                                              // 2650 count
	{Rule: 162, Edges: []Edge{{Kind: Step, Target: 325}}},                                                          // 2651 count
	{Rule: 163, Edges: []Edge{{Kind: Accept, Target: 2653, Set: 23}}},                                              // 2652 unsigned
	{Rule: 163, Edges: []Edge{{Kind: Step, Target: 327}}},                                                          // 2653 unsigned
	{Rule: 164, Edges: []Edge{{Kind: Accept, Target: 2655, Set: 23}}},                                              // 2654 duration
	{Rule: 164, Edges: []Edge{{Kind: Call, Target: 2656, Callee: 165}}},                                            // 2655 duration
	{Rule: 164, Edges: []Edge{{Kind: Step, Target: 329}}},                                                          // 2656 duration
	{Rule: 165, Edges: []Edge{{Kind: Accept, Target: 2658, Set: 260}}},                                             // 2657 durationUnit
	{Rule: 165, Edges: []Edge{{Kind: Step, Target: 331}}},                                                          // 2658 durationUnit
	{Rule: 166, Edges: []Edge{{Kind: Accept, Target: 2660, Set: 23}}},                                              // 2659 byteSize
	{Rule: 166, Edges: []Edge{{Kind: Call, Target: 2661, Callee: 167}}},                                            // 2660 byteSize
	{Rule: 166, Edges: []Edge{{Kind: Step, Target: 333}}},                                                          // 2661 byteSize
	{Rule: 167, Edges: []Edge{{Kind: Accept, Target: 2663, Set: 261}}},                                             // 2662 byteUnit
	{Rule: 167, Edges: []Edge{{Kind: Step, Target: 335}}},                                                          // 2663 byteUnit
	{Rule: 168, Edges: []Edge{{Kind: Call, Target: 2667, Callee: 358}}},                                            // 2664 externalName
	{Rule: 168, Edges: []Edge{{Kind: Accept, Target: 2667, Set: 20}}},                                              // 2665 externalName
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 2664}, {Kind: Step, Target: 2665}}},                             // 2666 externalName
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 337}}},                                                          // 2667 externalName
	{Rule: 169, Edges: []Edge{{Kind: Accept, Target: 2669, Set: 262}}},                                             // 2668 literalValue
	{Rule: 169, Edges: []Edge{{Kind: Step, Target: 339}}},                                                          // 2669 literalValue
	{Rule: 170, Edges: []Edge{{Kind: Accept, Target: 2671, Set: 94}}},                                              // 2670 resourceBinding
	{Rule: 170, Edges: []Edge{{Kind: Call, Target: 2673, Callee: 372}}},                                            // 2671 resourceBinding
	{Rule: 170, Edges: []Edge{{Kind: Call, Target: 2674, Callee: 171}}},                                            // 2672 resourceBinding
	{Rule: 170, Edges: []Edge{{Kind: Step, Target: 2672}, {Kind: Step, Target: 2674}}},                             // 2673 resourceBinding
	{Rule: 170, Edges: []Edge{{Kind: Step, Target: 341}}},                                                          // 2674 resourceBinding
	{Rule: 171, Edges: []Edge{{Kind: Accept, Target: 2678, Set: 96}}},                                              // 2675 versionSelector
	{Rule: 171, Edges: []Edge{{Kind: Call, Target: 2679, Callee: 163}}},                                            // 2676 versionSelector
	{Rule: 171, Edges: []Edge{{Kind: Accept, Target: 2679, Set: 263}}},                                             // 2677 versionSelector
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 2676}, {Kind: Step, Target: 2677}}},                             // 2678 versionSelector
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 343}}},                                                          // 2679 versionSelector
	{Rule: 172, Edges: []Edge{{Kind: Call, Target: 2685, Callee: 173}}},                                            // 2680 hostName
	{Rule: 172, Edges: []Edge{{Kind: Accept, Target: 2682, Set: 253}}},                                             // 2681 hostName
	{Rule: 172, Edges: []Edge{{Kind: Call, Target: 2684, Callee: 173}}},                                            // 2682 hostName
	{Rule: 172, Edges: []Edge{{Kind: Step, Target: 2681}}},                                                         // 2683 hostName
	{Rule: 172, Edges: []Edge{{Kind: Step, Target: 2687}}},                                                         // 2684 hostName
	{Rule: 172, Edges: []Edge{{Kind: Step, Target: 2683}, {Kind: Step, Target: 2686}}},                             // 2685 hostName
	{Rule: 172, Edges: []Edge{{Kind: Step, Target: 2691}}},                                                         // 2686 hostName
	{Rule: 172, Edges: []Edge{{Kind: Step, Target: 2685}}},                                                         // 2687 hostName
	{Rule: 172, Edges: []Edge{{Kind: Accept, Target: 2691, Set: 20}}},                                              // 2688 hostName
	{Rule: 172, Edges: []Edge{{Kind: Accept, Target: 2691, Set: 244}}},                                             // 2689 hostName
	{Rule: 172, Edges: []Edge{{Kind: Step, Target: 2680}, {Kind: Step, Target: 2688}, {Kind: Step, Target: 2689}}}, // 2690 hostName
	{Rule: 172, Edges: []Edge{{Kind: Step, Target: 345}}},                                                          // 2691 hostName
	{Rule: 173, Edges: []Edge{{Kind: Call, Target: 2697, Callee: 174}}},                                            // 2692 hostLabel
	{Rule: 173, Edges: []Edge{{Kind: Accept, Target: 2694, Set: 264}}},                                             // 2693 hostLabel
	{Rule: 173, Edges: []Edge{{Kind: Call, Target: 2696, Callee: 174}}},                                            // 2694 hostLabel
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 2693}}},                                                         // 2695 hostLabel
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 2699}}},                                                         // 2696 hostLabel
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 2695}, {Kind: Step, Target: 2698}}},                             // 2697 hostLabel
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 347}}},                                                          // 2698 hostLabel
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 2697}}},                                                         // 2699 hostLabel
	{Rule: 174, Edges: []Edge{{Kind: Call, Target: 2710, Callee: 358}}},                                            // 2700 hostAtom
	{Rule: 174, Edges: []Edge{{Kind: Accept, Target: 2703, Set: 23}}},                                              // 2701 hostAtom
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2701}}},                                                         // 2702 hostAtom
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2704}}},                                                         // 2703 hostAtom
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2702}, {Kind: Step, Target: 2705}}},                             // 2704 hostAtom
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2707}}},                                                         // 2705 hostAtom
	{Rule: 174, Edges: []Edge{{Kind: Call, Target: 2708, Callee: 358}}},                                            // 2706 hostAtom
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2706}, {Kind: Step, Target: 2708}}},                             // 2707 hostAtom
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2710}}},                                                         // 2708 hostAtom
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2700}, {Kind: Step, Target: 2702}}},                             // 2709 hostAtom
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 349}}},                                                          // 2710 hostAtom
	{Rule: 175, Edges: []Edge{{Kind: Accept, Target: 2712, Set: 265}}},                                             // 2711 configBlock
	{Rule: 175, Edges: []Edge{{Kind: Accept, Target: 2724, Set: 266}}},                                             // 2712 configBlock
	{Rule: 175, Edges: []Edge{{Kind: Call, Target: 2718, Callee: 176}}},                                            // 2713 configBlock
	{Rule: 175, Edges: []Edge{{Kind: Accept, Target: 2715, Set: 41}}},                                              // 2714 configBlock
	{Rule: 175, Edges: []Edge{{Kind: Call, Target: 2717, Callee: 176}}},                                            // 2715 configBlock
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2714}}},                                                         // 2716 configBlock
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2720}}},                                                         // 2717 configBlock
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2716}, {Kind: Step, Target: 2719}}},                             // 2718 configBlock
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2722}}},                                                         // 2719 configBlock
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2718}}},                                                         // 2720 configBlock
	{Rule: 175, Edges: []Edge{{Kind: Accept, Target: 2723, Set: 41}}},                                              // 2721 configBlock
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2721}, {Kind: Step, Target: 2723}}},                             // 2722 configBlock
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2725}}},                                                         // 2723 configBlock
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2713}, {Kind: Step, Target: 2725}}},                             // 2724 configBlock
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2726}}},                                                         // 2725 configBlock
	{Rule: 175, Edges: []Edge{{Kind: Accept, Target: 2727, Set: 267}}},                                             // 2726 configBlock
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 351}}},                                                          // 2727 configBlock
	{Rule: 176, Edges: []Edge{{Kind: Accept, Target: 2729, Set: 20}}},                                              // 2728 configEntry
	{Rule: 176, Edges: []Edge{{Kind: Accept, Target: 2730, Set: 199}}},                                             // 2729 configEntry
	{Rule: 176, Edges: []Edge{{Kind: Call, Target: 2731, Callee: 177}}},                                            // 2730 configEntry
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 353}}},                                                          // 2731 configEntry
	{Rule: 177, Edges: []Edge{{Kind: Accept, Target: 2736, Set: 20}}},                                              // 2732 configValue
	{Rule: 177, Edges: []Edge{{Kind: Accept, Target: 2736, Set: 23}}},                                              // 2733 configValue
	{Rule: 177, Edges: []Edge{{Kind: Call, Target: 2736, Callee: 358}}},                                            // 2734 configValue
	{Rule: 177, Edges: []Edge{{Kind: Step, Target: 2732}, {Kind: Step, Target: 2733}, {Kind: Step, Target: 2734}}}, // 2735 configValue
	{Rule: 177, Edges: []Edge{{Kind: Step, Target: 355}}},                                                          // 2736 configValue
	{Rule: 178, Edges: []Edge{{Kind: Call, Target: 2742, Callee: 179}}},                                            // 2737 inputs
	{Rule: 178, Edges: []Edge{{Kind: Accept, Target: 2739, Set: 41}}},                                              // 2738 inputs
	{Rule: 178, Edges: []Edge{{Kind: Call, Target: 2741, Callee: 179}}},                                            // 2739 inputs
	{Rule: 178, Edges: []Edge{{Kind: Step, Target: 2738}}},                                                         // 2740 inputs
	{Rule: 178, Edges: []Edge{{Kind: Step, Target: 2744}}},                                                         // 2741 inputs
	{Rule: 178, Edges: []Edge{{Kind: Step, Target: 2740}, {Kind: Step, Target: 2743}}},                             // 2742 inputs
	{Rule: 178, Edges: []Edge{{Kind: Step, Target: 2746}}},                                                         // 2743 inputs
	{Rule: 178, Edges: []Edge{{Kind: Step, Target: 2742}}},                                                         // 2744 inputs
	{Rule: 178, Edges: []Edge{{Kind: Call, Target: 2747, Callee: 180}}},                                            // 2745 inputs
	{Rule: 178, Edges: []Edge{{Kind: Step, Target: 2745}, {Kind: Step, Target: 2747}}},                             // 2746 inputs
	{Rule: 178, Edges: []Edge{{Kind: Step, Target: 357}}},                                                          // 2747 inputs
	{Rule: 179, Edges: []Edge{{Kind: Call, Target: 2750, Callee: 378}}},                                            // 2748 input
	{Rule: 179, Edges: []Edge{{Kind: Call, Target: 2751, Callee: 182}}},                                            // 2749 input
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 2749}, {Kind: Step, Target: 2751}}},                             // 2750 input
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 359}}},                                                          // 2751 input
	{Rule: 180, Edges: []Edge{{Kind: Accept, Target: 2753, Set: 268}}},                                             // 2752 collect
	{Rule: 180, Edges: []Edge{{Kind: Accept, Target: 2754, Set: 38}}},                                              // 2753 collect
	{Rule: 180, Edges: []Edge{{Kind: Call, Target: 2759, Callee: 164}}},                                            // 2754 collect
	{Rule: 180, Edges: []Edge{{Kind: Accept, Target: 2756, Set: 85}}},                                              // 2755 collect
	{Rule: 180, Edges: []Edge{{Kind: Accept, Target: 2757, Set: 172}}},                                             // 2756 collect
	{Rule: 180, Edges: []Edge{{Kind: Accept, Target: 2758, Set: 269}}},                                             // 2757 collect
	{Rule: 180, Edges: []Edge{{Kind: Call, Target: 2760, Callee: 166}}},                                            // 2758 collect
	{Rule: 180, Edges: []Edge{{Kind: Step, Target: 2755}, {Kind: Step, Target: 2760}}},                             // 2759 collect
	{Rule: 180, Edges: []Edge{{Kind: Step, Target: 361}}},                                                          // 2760 collect
	{Rule: 181, Edges: []Edge{{Kind: Accept, Target: 2762, Set: 270}}},                                             // 2761 filter
	{Rule: 181, Edges: []Edge{{Kind: Call, Target: 2763, Callee: 182}}},                                            // 2762 filter
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 363}}},                                                          // 2763 filter
	{Rule: 182, Edges: []Edge{{Kind: Accept, Target: 2765, Set: 198}}},                                             // 2764 whereClause
	{Rule: 182, Edges: []Edge{{Kind: Call, Target: 2766, Callee: 138}}},                                            // 2765 whereClause
	{Rule: 182, Edges: []Edge{{Kind: Step, Target: 365}}},                                                          // 2766 whereClause
	{Rule: 183, Edges: []Edge{{Kind: Accept, Target: 2768, Set: 271}}},                                             // 2767 branching
	{Rule: 183, Edges: []Edge{{Kind: Accept, Target: 2769, Set: 138}}},                                             // 2768 branching
	{Rule: 183, Edges: []Edge{{Kind: Call, Target: 2772, Callee: 377}}},                                            // 2769 branching
	{Rule: 183, Edges: []Edge{{Kind: Accept, Target: 2772, Set: 272}}},                                             // 2770 branching
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 2767}, {Kind: Step, Target: 2770}}},                             // 2771 branching
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 367}}},                                                          // 2772 branching
	{Rule: 184, Edges: []Edge{{Kind: Accept, Target: 2774, Set: 72}}},                                              // 2773 stateDependency
	{Rule: 184, Edges: []Edge{{Kind: Accept, Target: 2775, Set: 135}}},                                             // 2774 stateDependency
	{Rule: 184, Edges: []Edge{{Kind: Accept, Target: 2776, Set: 136}}},                                             // 2775 stateDependency
	{Rule: 184, Edges: []Edge{{Kind: Call, Target: 2777, Callee: 378}}},                                            // 2776 stateDependency
	{Rule: 184, Edges: []Edge{{Kind: Call, Target: 2778, Callee: 185}}},                                            // 2777 stateDependency
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 369}}},                                                          // 2778 stateDependency
	{Rule: 185, Edges: []Edge{{Kind: Accept, Target: 2780, Set: 273}}},                                             // 2779 statePolicy
	{Rule: 185, Edges: []Edge{{Kind: Accept, Target: 2797, Set: 274}}},                                             // 2780 statePolicy
	{Rule: 185, Edges: []Edge{{Kind: Accept, Target: 2782, Set: 275}}},                                             // 2781 statePolicy
	{Rule: 185, Edges: []Edge{{Kind: Accept, Target: 2783, Set: 266}}},                                             // 2782 statePolicy
	{Rule: 185, Edges: []Edge{{Kind: Call, Target: 2788, Callee: 186}}},                                            // 2783 statePolicy
	{Rule: 185, Edges: []Edge{{Kind: Accept, Target: 2785, Set: 41}}},                                              // 2784 statePolicy
	{Rule: 185, Edges: []Edge{{Kind: Call, Target: 2787, Callee: 186}}},                                            // 2785 statePolicy
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2784}}},                                                         // 2786 statePolicy
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2790}}},                                                         // 2787 statePolicy
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2786}, {Kind: Step, Target: 2789}}},                             // 2788 statePolicy
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2792}}},                                                         // 2789 statePolicy
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2788}}},                                                         // 2790 statePolicy
	{Rule: 185, Edges: []Edge{{Kind: Accept, Target: 2793, Set: 41}}},                                              // 2791 statePolicy
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2791}, {Kind: Step, Target: 2793}}},                             // 2792 statePolicy
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2794}}},                                                         // 2793 statePolicy
	{Rule: 185, Edges: []Edge{{Kind: Accept, Target: 2795, Set: 267}}},                                             // 2794 statePolicy
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2797}}},                                                         // 2795 statePolicy
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2779}, {Kind: Step, Target: 2781}}},                             // 2796 statePolicy
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 371}}},                                                          // 2797 statePolicy
	{Rule: 186, Edges: []Edge{{Kind: Call, Target: 2801, Callee: 361}}},                                            // 2798 defaultSet
	{Rule: 186, Edges: []Edge{{Kind: Accept, Target: 2801, Set: 20}}},                                              // 2799 defaultSet
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2798}, {Kind: Step, Target: 2799}}},                             // 2800 defaultSet
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2802}}},                                                         // 2801 defaultSet
	{Rule: 186, Edges: []Edge{{Kind: Accept, Target: 2803, Set: 199}}},                                             // 2802 defaultSet
	{Rule: 186, Edges: []Edge{{Kind: Call, Target: 2804, Callee: 138}}},                                            // 2803 defaultSet
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 373}}},                                                          // 2804 defaultSet
	{Rule: 187, Edges: []Edge{{Kind: Call, Target: 2807, Callee: 188}}},                                            // 2805 construction
	{Rule: 187, Edges: []Edge{{Kind: Step, Target: 2805}, {Kind: Step, Target: 2807}}},                             // 2806 construction
	{Rule: 187, Edges: []Edge{{Kind: Step, Target: 2809}}},                                                         // 2807 construction
	{Rule: 187, Edges: []Edge{{Kind: Call, Target: 2810, Callee: 190}}},                                            // 2808 construction
	{Rule: 187, Edges: []Edge{{Kind: Step, Target: 2808}, {Kind: Step, Target: 2810}}},                             // 2809 construction
	{Rule: 187, Edges: []Edge{{Kind: Step, Target: 2812}}},                                                         // 2810 construction
	{Rule: 187, Edges: []Edge{{Kind: Call, Target: 2813, Callee: 182}}},                                            // 2811 construction
	{Rule: 187, Edges: []Edge{{Kind: Step, Target: 2811}, {Kind: Step, Target: 2813}}},                             // 2812 construction
	{Rule: 187, Edges: []Edge{{Kind: Step, Target: 2815}}},                                                         // 2813 construction
	{Rule: 187, Edges: []Edge{{Kind: Call, Target: 2816, Callee: 193}}},                                            // 2814 construction
	{Rule: 187, Edges: []Edge{{Kind: Step, Target: 2814}, {Kind: Step, Target: 2816}}},                             // 2815 construction
	{Rule: 187, Edges: []Edge{{Kind: Step, Target: 375}}},                                                          // 2816 construction
	{Rule: 188, Edges: []Edge{{Kind: Accept, Target: 2838, Set: 276}}},                                             // 2817 inherit
	{Rule: 188, Edges: []Edge{{Kind: Accept, Target: 2828, Set: 277}}},                                             // 2818 inherit
	{Rule: 188, Edges: []Edge{{Kind: Accept, Target: 2820, Set: 278}}},                                             // 2819 inherit
	{Rule: 188, Edges: []Edge{{Kind: Call, Target: 2825, Callee: 361}}},                                            // 2820 inherit
	{Rule: 188, Edges: []Edge{{Kind: Accept, Target: 2822, Set: 41}}},                                              // 2821 inherit
	{Rule: 188, Edges: []Edge{{Kind: Call, Target: 2824, Callee: 361}}},                                            // 2822 inherit
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2821}}},                                                         // 2823 inherit
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2827}}},                                                         // 2824 inherit
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2823}, {Kind: Step, Target: 2826}}},                             // 2825 inherit
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2829}}},                                                         // 2826 inherit
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2825}}},                                                         // 2827 inherit
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2819}, {Kind: Step, Target: 2829}}},                             // 2828 inherit
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2839}}},                                                         // 2829 inherit
	{Rule: 188, Edges: []Edge{{Kind: Call, Target: 2835, Callee: 189}}},                                            // 2830 inherit
	{Rule: 188, Edges: []Edge{{Kind: Accept, Target: 2832, Set: 41}}},                                              // 2831 inherit
	{Rule: 188, Edges: []Edge{{Kind: Call, Target: 2834, Callee: 189}}},                                            // 2832 inherit
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2831}}},                                                         // 2833 inherit
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2837}}},                                                         // 2834 inherit
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2833}, {Kind: Step, Target: 2836}}},                             // 2835 inherit
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2839}}},                                                         // 2836 inherit
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2835}}},                                                         // 2837 inherit
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2818}, {Kind: Step, Target: 2830}}},                             // 2838 inherit
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 377}}},                                                          // 2839 inherit
	{Rule: 189, Edges: []Edge{{Kind: Call, Target: 2843, Callee: 361}}},                                            // 2840 inheritItem
	{Rule: 189, Edges: []Edge{{Kind: Accept, Target: 2842, Set: 279}}},                                             // 2841 inheritItem
	{Rule: 189, Edges: []Edge{{Kind: Accept, Target: 2844, Set: 44}}},                                              // 2842 inheritItem
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2841}, {Kind: Step, Target: 2844}}},                             // 2843 inheritItem
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 379}}},                                                          // 2844 inheritItem
	{Rule: 190, Edges: []Edge{{Kind: Accept, Target: 2846, Set: 16}}},                                              // 2845 setClause
	{Rule: 190, Edges: []Edge{{Kind: Call, Target: 2851, Callee: 191}}},                                            // 2846 setClause
	{Rule: 190, Edges: []Edge{{Kind: Accept, Target: 2848, Set: 41}}},                                              // 2847 setClause
	{Rule: 190, Edges: []Edge{{Kind: Call, Target: 2850, Callee: 191}}},                                            // 2848 setClause
	{Rule: 190, Edges: []Edge{{Kind: Step, Target: 2847}}},                                                         // 2849 setClause
	{Rule: 190, Edges: []Edge{{Kind: Step, Target: 2853}}},                                                         // 2850 setClause
	{Rule: 190, Edges: []Edge{{Kind: Step, Target: 2849}, {Kind: Step, Target: 2852}}},                             // 2851 setClause
	{Rule: 190, Edges: []Edge{{Kind: Step, Target: 381}}},                                                          // 2852 setClause
	{Rule: 190, Edges: []Edge{{Kind: Step, Target: 2851}}},                                                         // 2853 setClause
	{Rule: 191, Edges: []Edge{{Kind: Call, Target: 2855, Callee: 192}}},                                            // 2854 assignment
	{Rule: 191, Edges: []Edge{{Kind: Accept, Target: 2856, Set: 199}}},                                             // 2855 assignment
	{Rule: 191, Edges: []Edge{{Kind: Call, Target: 2857, Callee: 138}}},                                            // 2856 assignment
	{Rule: 191, Edges: []Edge{{Kind: Step, Target: 383}}},                                                          // 2857 assignment
	{Rule: 192, Edges: []Edge{{Kind: Call, Target: 2863, Callee: 361}}},                                            // 2858 setTarget
	{Rule: 192, Edges: []Edge{{Kind: Accept, Target: 2860, Set: 280}}},                                             // 2859 setTarget
	{Rule: 192, Edges: []Edge{{Kind: Accept, Target: 2861, Set: 253}}},                                             // 2860 setTarget
	{Rule: 192, Edges: []Edge{{Kind: Call, Target: 2863, Callee: 361}}},                                            // 2861 setTarget
	{Rule: 192, Edges: []Edge{{Kind: Step, Target: 2858}, {Kind: Step, Target: 2859}}},                             // 2862 setTarget
	{Rule: 192, Edges: []Edge{{Kind: Step, Target: 385}}},                                                          // 2863 setTarget
	{Rule: 193, Edges: []Edge{{Kind: Accept, Target: 2865, Set: 281}}},                                             // 2864 invokeClause
	{Rule: 193, Edges: []Edge{{Kind: Call, Target: 2870, Callee: 194}}},                                            // 2865 invokeClause
	{Rule: 193, Edges: []Edge{{Kind: Accept, Target: 2867, Set: 41}}},                                              // 2866 invokeClause
	{Rule: 193, Edges: []Edge{{Kind: Call, Target: 2869, Callee: 194}}},                                            // 2867 invokeClause
	{Rule: 193, Edges: []Edge{{Kind: Step, Target: 2866}}},                                                         // 2868 invokeClause
	{Rule: 193, Edges: []Edge{{Kind: Step, Target: 2872}}},                                                         // 2869 invokeClause
	{Rule: 193, Edges: []Edge{{Kind: Step, Target: 2868}, {Kind: Step, Target: 2871}}},                             // 2870 invokeClause
	{Rule: 193, Edges: []Edge{{Kind: Step, Target: 387}}},                                                          // 2871 invokeClause
	{Rule: 193, Edges: []Edge{{Kind: Step, Target: 2870}}},                                                         // 2872 invokeClause
	{Rule: 194, Edges: []Edge{{Kind: Call, Target: 2874, Callee: 146}}},                                            // 2873 invocation
	{Rule: 194, Edges: []Edge{{Kind: Accept, Target: 2875, Set: 40}}},                                              // 2874 invocation
	{Rule: 194, Edges: []Edge{{Kind: Call, Target: 2876, Callee: 147}}},                                            // 2875 invocation
	{Rule: 194, Edges: []Edge{{Kind: Accept, Target: 2877, Set: 42}}},                                              // 2876 invocation
	{Rule: 194, Edges: []Edge{{Kind: Step, Target: 389}}},                                                          // 2877 invocation
	{Rule: 195, Edges: []Edge{{Kind: Accept, Target: 2887, Set: 282}}},                                             // 2878 flush
	{Rule: 195, Edges: []Edge{{Kind: Accept, Target: 2880, Set: 283}}},                                             // 2879 flush
	{Rule: 195, Edges: []Edge{{Kind: Call, Target: 2881, Callee: 164}}},                                            // 2880 flush
	{Rule: 195, Edges: []Edge{{Kind: Accept, Target: 2882, Set: 85}}},                                              // 2881 flush
	{Rule: 195, Edges: []Edge{{Kind: Accept, Target: 2883, Set: 172}}},                                             // 2882 flush
	{Rule: 195, Edges: []Edge{{Kind: Accept, Target: 2884, Set: 269}}},                                             // 2883 flush
	{Rule: 195, Edges: []Edge{{Kind: Call, Target: 2885, Callee: 166}}},                                            // 2884 flush
	{Rule: 195, Edges: []Edge{{Kind: Step, Target: 2888}}},                                                         // 2885 flush
	{Rule: 195, Edges: []Edge{{Kind: Accept, Target: 2888, Set: 284}}},                                             // 2886 flush
	{Rule: 195, Edges: []Edge{{Kind: Step, Target: 2879}, {Kind: Step, Target: 2886}}},                             // 2887 flush
	{Rule: 195, Edges: []Edge{{Kind: Step, Target: 391}}},                                                          // 2888 flush
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2890, Set: 285}}},                                             // 2889 retry
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2891, Set: 161}}},                                             // 2890 retry
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2892, Set: 286}}},                                             // 2891 retry
	{Rule: 196, Edges: []Edge{{Kind: Call, Target: 2893, Callee: 164}}},                                            // 2892 retry
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2894, Set: 85}}},                                              // 2893 retry
	{Rule: 196, Edges: []Edge{{Kind: Call, Target: 2895, Callee: 164}}},                                            // 2894 retry
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 393}}},                                                          // 2895 retry
	{Rule: 197, Edges: []Edge{{Kind: Accept, Target: 2897, Set: 287}}},                                             // 2896 ackTimeout
	{Rule: 197, Edges: []Edge{{Kind: Accept, Target: 2898, Set: 118}}},                                             // 2897 ackTimeout
	{Rule: 197, Edges: []Edge{{Kind: Call, Target: 2899, Callee: 164}}},                                            // 2898 ackTimeout
	{Rule: 197, Edges: []Edge{{Kind: Step, Target: 395}}},                                                          // 2899 ackTimeout
	{Rule: 198, Edges: []Edge{{Kind: Accept, Target: 2903, Set: 288}}},                                             // 2900 ackWindow
	{Rule: 198, Edges: []Edge{{Kind: Call, Target: 2903, Callee: 199}}},                                            // 2901 ackWindow
	{Rule: 198, Edges: []Edge{{Kind: Step, Target: 2900}, {Kind: Step, Target: 2901}}},                             // 2902 ackWindow
	{Rule: 198, Edges: []Edge{{Kind: Step, Target: 397}}},                                                          // 2903 ackWindow
	{Rule: 199, Edges: []Edge{{Kind: Accept, Target: 2907, Set: 289}}},                                             // 2904 parallel
	{Rule: 199, Edges: []Edge{{Kind: Accept, Target: 2906, Set: 85}}},                                              // 2905 parallel
	{Rule: 199, Edges: []Edge{{Kind: Call, Target: 2908, Callee: 162}}},                                            // 2906 parallel
	{Rule: 199, Edges: []Edge{{Kind: Step, Target: 2905}, {Kind: Step, Target: 2908}}},                             // 2907 parallel
	{Rule: 199, Edges: []Edge{{Kind: Step, Target: 399}}},                                                          // 2908 parallel
	{Rule: 200, Edges: []Edge{{Kind: Accept, Target: 2910, Set: 32}}},                                              // 2909 messageError
	{Rule: 200, Edges: []Edge{{Kind: Accept, Target: 2911, Set: 73}}},                                              // 2910 messageError
	{Rule: 200, Edges: []Edge{{Kind: Accept, Target: 2926, Set: 290}}},                                             // 2911 messageError
	{Rule: 200, Edges: []Edge{{Kind: Accept, Target: 2927, Set: 291}}},                                             // 2912 messageError
	{Rule: 200, Edges: []Edge{{Kind: Accept, Target: 2927, Set: 292}}},                                             // 2913 messageError
	{Rule: 200, Edges: []Edge{{Kind: Accept, Target: 2915, Set: 123}}},                                             // 2914 messageError
	{Rule: 200, Edges: []Edge{{Kind: Accept, Target: 2916, Set: 28}}},                                              // 2915 messageError
	{Rule: 200, Edges: []Edge{{Kind: Call, Target: 2917, Callee: 378}}},                                            // 2916 messageError
	{Rule: 200, Edges: []Edge{{Kind: Accept, Target: 2918, Set: 16}}},                                              // 2917 messageError
	{Rule: 200, Edges: []Edge{{Kind: Call, Target: 2923, Callee: 201}}},                                            // 2918 messageError
	{Rule: 200, Edges: []Edge{{Kind: Accept, Target: 2920, Set: 41}}},                                              // 2919 messageError
	{Rule: 200, Edges: []Edge{{Kind: Call, Target: 2922, Callee: 201}}},                                            // 2920 messageError
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 2919}}},                                                         // 2921 messageError
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 2925}}},                                                         // 2922 messageError
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 2921}, {Kind: Step, Target: 2924}}},                             // 2923 messageError
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 2927}}},                                                         // 2924 messageError
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 2923}}},                                                         // 2925 messageError
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 2912}, {Kind: Step, Target: 2913}, {Kind: Step, Target: 2914}}}, // 2926 messageError
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 401}}},                                                          // 2927 messageError
	{Rule: 201, Edges: []Edge{{Kind: Call, Target: 2929, Callee: 361}}},                                            // 2928 errorSet
	{Rule: 201, Edges: []Edge{{Kind: Accept, Target: 2930, Set: 199}}},                                             // 2929 errorSet
	{Rule: 201, Edges: []Edge{{Kind: Call, Target: 2931, Callee: 138}}},                                            // 2930 errorSet
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 403}}},                                                          // 2931 errorSet
	{Rule: 202, Edges: []Edge{{Kind: Accept, Target: 2933, Set: 32}}},                                              // 2932 generalError
	{Rule: 202, Edges: []Edge{{Kind: Accept, Target: 2934, Set: 293}}},                                             // 2933 generalError
	{Rule: 202, Edges: []Edge{{Kind: Accept, Target: 2935, Set: 290}}},                                             // 2934 generalError
	{Rule: 202, Edges: []Edge{{Kind: Accept, Target: 2936, Set: 294}}},                                             // 2935 generalError
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 405}}},                                                          // 2936 generalError
	{Rule: 203, Edges: []Edge{{Kind: Accept, Target: 2938, Set: 28}}},                                              // 2937 route
	{Rule: 203, Edges: []Edge{{Kind: Call, Target: 2941, Callee: 378}}},                                            // 2938 route
	{Rule: 203, Edges: []Edge{{Kind: Call, Target: 2941, Callee: 204}}},                                            // 2939 route
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2937}, {Kind: Step, Target: 2939}}},                             // 2940 route
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2942}}},                                                         // 2941 route
	{Rule: 203, Edges: []Edge{{Kind: Call, Target: 2944, Callee: 187}}},                                            // 2942 route
	{Rule: 203, Edges: []Edge{{Kind: Call, Target: 2945, Callee: 195}}},                                            // 2943 route
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2943}, {Kind: Step, Target: 2945}}},                             // 2944 route
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2947}}},                                                         // 2945 route
	{Rule: 203, Edges: []Edge{{Kind: Call, Target: 2948, Callee: 200}}},                                            // 2946 route
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2946}, {Kind: Step, Target: 2948}}},                             // 2947 route
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 407}}},                                                          // 2948 route
	{Rule: 204, Edges: []Edge{{Kind: Accept, Target: 2950, Set: 295}}},                                             // 2949 into
	{Rule: 204, Edges: []Edge{{Kind: Call, Target: 2952, Callee: 364}}},                                            // 2950 into
	{Rule: 204, Edges: []Edge{{Kind: Accept, Target: 2953, Set: 135}}},                                             // 2951 into
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 2951}, {Kind: Step, Target: 2953}}},                             // 2952 into
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 409}}},                                                          // 2953 into
	{Rule: 205, Edges: []Edge{{Kind: Accept, Target: 2955, Set: 28}}},                                              // 2954 entryRoute
	{Rule: 205, Edges: []Edge{{Kind: Call, Target: 2958, Callee: 378}}},                                            // 2955 entryRoute
	{Rule: 205, Edges: []Edge{{Kind: Call, Target: 2958, Callee: 204}}},                                            // 2956 entryRoute
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2954}, {Kind: Step, Target: 2956}}},                             // 2957 entryRoute
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2959}}},                                                         // 2958 entryRoute
	{Rule: 205, Edges: []Edge{{Kind: Call, Target: 2961, Callee: 187}}},                                            // 2959 entryRoute
	{Rule: 205, Edges: []Edge{{Kind: Call, Target: 2962, Callee: 206}}},                                            // 2960 entryRoute
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2960}, {Kind: Step, Target: 2962}}},                             // 2961 entryRoute
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2964}}},                                                         // 2962 entryRoute
	{Rule: 205, Edges: []Edge{{Kind: Call, Target: 2965, Callee: 195}}},                                            // 2963 entryRoute
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2963}, {Kind: Step, Target: 2965}}},                             // 2964 entryRoute
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2967}}},                                                         // 2965 entryRoute
	{Rule: 205, Edges: []Edge{{Kind: Call, Target: 2968, Callee: 200}}},                                            // 2966 entryRoute
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2966}, {Kind: Step, Target: 2968}}},                             // 2967 entryRoute
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 411}}},                                                          // 2968 entryRoute
	{Rule: 206, Edges: []Edge{{Kind: Accept, Target: 2970, Set: 271}}},                                             // 2969 entryBranch
	{Rule: 206, Edges: []Edge{{Kind: Accept, Target: 2971, Set: 138}}},                                             // 2970 entryBranch
	{Rule: 206, Edges: []Edge{{Kind: Call, Target: 2981, Callee: 377}}},                                            // 2971 entryBranch
	{Rule: 206, Edges: []Edge{{Kind: Accept, Target: 2973, Set: 16}}},                                              // 2972 entryBranch
	{Rule: 206, Edges: []Edge{{Kind: Call, Target: 2978, Callee: 207}}},                                            // 2973 entryBranch
	{Rule: 206, Edges: []Edge{{Kind: Accept, Target: 2975, Set: 41}}},                                              // 2974 entryBranch
	{Rule: 206, Edges: []Edge{{Kind: Call, Target: 2977, Callee: 207}}},                                            // 2975 entryBranch
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2974}}},                                                         // 2976 entryBranch
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2980}}},                                                         // 2977 entryBranch
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2976}, {Kind: Step, Target: 2979}}},                             // 2978 entryBranch
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2982}}},                                                         // 2979 entryBranch
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2978}}},                                                         // 2980 entryBranch
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2972}, {Kind: Step, Target: 2982}}},                             // 2981 entryBranch
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2985}}},                                                         // 2982 entryBranch
	{Rule: 206, Edges: []Edge{{Kind: Accept, Target: 2985, Set: 272}}},                                             // 2983 entryBranch
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2969}, {Kind: Step, Target: 2983}}},                             // 2984 entryBranch
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 413}}},                                                          // 2985 entryBranch
	{Rule: 207, Edges: []Edge{{Kind: Call, Target: 2991, Callee: 361}}},                                            // 2986 branchSet
	{Rule: 207, Edges: []Edge{{Kind: Accept, Target: 2988, Set: 127}}},                                             // 2987 branchSet
	{Rule: 207, Edges: []Edge{{Kind: Accept, Target: 2989, Set: 253}}},                                             // 2988 branchSet
	{Rule: 207, Edges: []Edge{{Kind: Call, Target: 2991, Callee: 361}}},                                            // 2989 branchSet
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 2986}, {Kind: Step, Target: 2987}}},                             // 2990 branchSet
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 2992}}},                                                         // 2991 branchSet
	{Rule: 207, Edges: []Edge{{Kind: Accept, Target: 2993, Set: 199}}},                                             // 2992 branchSet
	{Rule: 207, Edges: []Edge{{Kind: Call, Target: 2994, Callee: 138}}},                                            // 2993 branchSet
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 415}}},                                                          // 2994 branchSet
	{Rule: 208, Edges: []Edge{{Kind: Accept, Target: 2996, Set: 28}}},                                              // 2995 setRoute
	{Rule: 208, Edges: []Edge{{Kind: Call, Target: 2999, Callee: 378}}},                                            // 2996 setRoute
	{Rule: 208, Edges: []Edge{{Kind: Call, Target: 2999, Callee: 204}}},                                            // 2997 setRoute
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 2995}, {Kind: Step, Target: 2997}}},                             // 2998 setRoute
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 3000}}},                                                         // 2999 setRoute
	{Rule: 208, Edges: []Edge{{Kind: Call, Target: 3002, Callee: 190}}},                                            // 3000 setRoute
	{Rule: 208, Edges: []Edge{{Kind: Call, Target: 3003, Callee: 182}}},                                            // 3001 setRoute
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 3001}, {Kind: Step, Target: 3003}}},                             // 3002 setRoute
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 3005}}},                                                         // 3003 setRoute
	{Rule: 208, Edges: []Edge{{Kind: Call, Target: 3006, Callee: 195}}},                                            // 3004 setRoute
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 3004}, {Kind: Step, Target: 3006}}},                             // 3005 setRoute
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 3008}}},                                                         // 3006 setRoute
	{Rule: 208, Edges: []Edge{{Kind: Call, Target: 3009, Callee: 200}}},                                            // 3007 setRoute
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 3007}, {Kind: Step, Target: 3009}}},                             // 3008 setRoute
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 417}}},                                                          // 3009 setRoute
	{Rule: 209, Edges: []Edge{{Kind: Accept, Target: 3011, Set: 28}}},                                              // 3010 windowRoute
	{Rule: 209, Edges: []Edge{{Kind: Call, Target: 3014, Callee: 378}}},                                            // 3011 windowRoute
	{Rule: 209, Edges: []Edge{{Kind: Call, Target: 3014, Callee: 204}}},                                            // 3012 windowRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 3010}, {Kind: Step, Target: 3012}}},                             // 3013 windowRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 3015}}},                                                         // 3014 windowRoute
	{Rule: 209, Edges: []Edge{{Kind: Call, Target: 3017, Callee: 190}}},                                            // 3015 windowRoute
	{Rule: 209, Edges: []Edge{{Kind: Call, Target: 3018, Callee: 182}}},                                            // 3016 windowRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 3016}, {Kind: Step, Target: 3018}}},                             // 3017 windowRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 3020}}},                                                         // 3018 windowRoute
	{Rule: 209, Edges: []Edge{{Kind: Call, Target: 3021, Callee: 242}}},                                            // 3019 windowRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 3019}, {Kind: Step, Target: 3021}}},                             // 3020 windowRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 3023}}},                                                         // 3021 windowRoute
	{Rule: 209, Edges: []Edge{{Kind: Call, Target: 3024, Callee: 200}}},                                            // 3022 windowRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 3022}, {Kind: Step, Target: 3024}}},                             // 3023 windowRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 419}}},                                                          // 3024 windowRoute
	{Rule: 210, Edges: []Edge{{Kind: Accept, Target: 3026, Set: 28}}},                                              // 3025 wasmRoute
	{Rule: 210, Edges: []Edge{{Kind: Call, Target: 3028, Callee: 378}}},                                            // 3026 wasmRoute
	{Rule: 210, Edges: []Edge{{Kind: Call, Target: 3029, Callee: 190}}},                                            // 3027 wasmRoute
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3027}, {Kind: Step, Target: 3029}}},                             // 3028 wasmRoute
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3031}}},                                                         // 3029 wasmRoute
	{Rule: 210, Edges: []Edge{{Kind: Call, Target: 3032, Callee: 182}}},                                            // 3030 wasmRoute
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3030}, {Kind: Step, Target: 3032}}},                             // 3031 wasmRoute
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3034}}},                                                         // 3032 wasmRoute
	{Rule: 210, Edges: []Edge{{Kind: Call, Target: 3035, Callee: 200}}},                                            // 3033 wasmRoute
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3033}, {Kind: Step, Target: 3035}}},                             // 3034 wasmRoute
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 421}}},                                                          // 3035 wasmRoute
	{Rule: 211, Edges: []Edge{{Kind: Accept, Target: 3037, Set: 28}}},                                              // 3036 addedRoute
	{Rule: 211, Edges: []Edge{{Kind: Call, Target: 3038, Callee: 378}}},                                            // 3037 addedRoute
	{Rule: 211, Edges: []Edge{{Kind: Call, Target: 3040, Callee: 187}}},                                            // 3038 addedRoute
	{Rule: 211, Edges: []Edge{{Kind: Call, Target: 3041, Callee: 195}}},                                            // 3039 addedRoute
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 3039}, {Kind: Step, Target: 3041}}},                             // 3040 addedRoute
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 3043}}},                                                         // 3041 addedRoute
	{Rule: 211, Edges: []Edge{{Kind: Call, Target: 3044, Callee: 200}}},                                            // 3042 addedRoute
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 3042}, {Kind: Step, Target: 3044}}},                             // 3043 addedRoute
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 423}}},                                                          // 3044 addedRoute
	{Rule: 212, Edges: []Edge{{Kind: Accept, Target: 3046, Set: 28}}},                                              // 3045 addedEntryRoute
	{Rule: 212, Edges: []Edge{{Kind: Call, Target: 3047, Callee: 378}}},                                            // 3046 addedEntryRoute
	{Rule: 212, Edges: []Edge{{Kind: Call, Target: 3049, Callee: 187}}},                                            // 3047 addedEntryRoute
	{Rule: 212, Edges: []Edge{{Kind: Call, Target: 3050, Callee: 206}}},                                            // 3048 addedEntryRoute
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 3048}, {Kind: Step, Target: 3050}}},                             // 3049 addedEntryRoute
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 3052}}},                                                         // 3050 addedEntryRoute
	{Rule: 212, Edges: []Edge{{Kind: Call, Target: 3053, Callee: 195}}},                                            // 3051 addedEntryRoute
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 3051}, {Kind: Step, Target: 3053}}},                             // 3052 addedEntryRoute
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 3055}}},                                                         // 3053 addedEntryRoute
	{Rule: 212, Edges: []Edge{{Kind: Call, Target: 3056, Callee: 200}}},                                            // 3054 addedEntryRoute
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 3054}, {Kind: Step, Target: 3056}}},                             // 3055 addedEntryRoute
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 425}}},                                                          // 3056 addedEntryRoute
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3058, Set: 28}}},                                              // 3057 addedSetRoute
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 3059, Callee: 378}}},                                            // 3058 addedSetRoute
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 3061, Callee: 190}}},                                            // 3059 addedSetRoute
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 3062, Callee: 182}}},                                            // 3060 addedSetRoute
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 3060}, {Kind: Step, Target: 3062}}},                             // 3061 addedSetRoute
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 3064}}},                                                         // 3062 addedSetRoute
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 3065, Callee: 195}}},                                            // 3063 addedSetRoute
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 3063}, {Kind: Step, Target: 3065}}},                             // 3064 addedSetRoute
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 3067}}},                                                         // 3065 addedSetRoute
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 3068, Callee: 200}}},                                            // 3066 addedSetRoute
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 3066}, {Kind: Step, Target: 3068}}},                             // 3067 addedSetRoute
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 427}}},                                                          // 3068 addedSetRoute
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 3070, Set: 180}}},                                             // 3069 createReingestor
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 3071, Callee: 363}}},                                            // 3070 createReingestor
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 3072, Set: 30}}},                                              // 3071 createReingestor
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 3074, Callee: 178}}},                                            // 3072 createReingestor
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 3075, Callee: 181}}},                                            // 3073 createReingestor
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3073}, {Kind: Step, Target: 3075}}},                             // 3074 createReingestor
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3079}}},                                                         // 3075 createReingestor
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 3078, Callee: 184}}},                                            // 3076 createReingestor
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3076}}},                                                         // 3077 createReingestor
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3081}}},                                                         // 3078 createReingestor
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3077}, {Kind: Step, Target: 3080}}},                             // 3079 createReingestor
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3083}}},                                                         // 3080 createReingestor
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3079}}},                                                         // 3081 createReingestor
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 3084, Callee: 205}}},                                            // 3082 createReingestor
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3082}}},                                                         // 3083 createReingestor
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3085}}},                                                         // 3084 createReingestor
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3083}, {Kind: Step, Target: 3086}}},                             // 3085 createReingestor
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 429}}},                                                          // 3086 createReingestor
	{Rule: 215, Edges: []Edge{{Kind: Accept, Target: 3088, Set: 180}}},                                             // 3087 alterReingestor
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 3089, Callee: 380}}},                                            // 3088 alterReingestor
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 3094, Callee: 216}}},                                            // 3089 alterReingestor
	{Rule: 215, Edges: []Edge{{Kind: Accept, Target: 3091, Set: 41}}},                                              // 3090 alterReingestor
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 3093, Callee: 216}}},                                            // 3091 alterReingestor
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3090}}},                                                         // 3092 alterReingestor
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3096}}},                                                         // 3093 alterReingestor
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3092}, {Kind: Step, Target: 3095}}},                             // 3094 alterReingestor
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 431}}},                                                          // 3095 alterReingestor
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3094}}},                                                         // 3096 alterReingestor
	{Rule: 216, Edges: []Edge{{Kind: Call, Target: 3102, Callee: 217}}},                                            // 3097 reingestorOperation
	{Rule: 216, Edges: []Edge{{Kind: Accept, Target: 3099, Set: 296}}},                                             // 3098 reingestorOperation
	{Rule: 216, Edges: []Edge{{Kind: Accept, Target: 3100, Set: 297}}},                                             // 3099 reingestorOperation
	{Rule: 216, Edges: []Edge{{Kind: Call, Target: 3102, Callee: 212}}},                                            // 3100 reingestorOperation
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 3097}, {Kind: Step, Target: 3098}}},                             // 3101 reingestorOperation
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 433}}},                                                          // 3102 reingestorOperation
	{Rule: 217, Edges: []Edge{{Kind: Call, Target: 3132, Callee: 218}}},                                            // 3103 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3105, Set: 16}}},                                              // 3104 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3106, Set: 270}}},                                             // 3105 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Call, Target: 3132, Callee: 182}}},                                            // 3106 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3108, Set: 52}}},                                              // 3107 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3109, Set: 270}}},                                             // 3108 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3132, Set: 198}}},                                             // 3109 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3111, Set: 50}}},                                              // 3110 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3112, Set: 135}}},                                             // 3111 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3113, Set: 136}}},                                             // 3112 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Call, Target: 3114, Callee: 378}}},                                            // 3113 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Call, Target: 3115, Callee: 185}}},                                            // 3114 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Step, Target: 3132}}},                                                         // 3115 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3117, Set: 52}}},                                              // 3116 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3118, Set: 135}}},                                             // 3117 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3119, Set: 136}}},                                             // 3118 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Call, Target: 3132, Callee: 378}}},                                            // 3119 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3121, Set: 2}}},                                               // 3120 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3122, Set: 135}}},                                             // 3121 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3123, Set: 136}}},                                             // 3122 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Call, Target: 3124, Callee: 378}}},                                            // 3123 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3125, Set: 16}}},                                              // 3124 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Call, Target: 3126, Callee: 185}}},                                            // 3125 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Step, Target: 3132}}},                                                         // 3126 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3128, Set: 52}}},                                              // 3127 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3129, Set: 297}}},                                             // 3128 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3130, Set: 28}}},                                              // 3129 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Call, Target: 3132, Callee: 378}}},                                            // 3130 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Step, Target: 3103}, {Kind: Step, Target: 3104}, {Kind: Step, Target: 3107}, {Kind: Step, Target: 3110}, {Kind: Step, Target: 3116}, {Kind: Step, Target: 3120}, {Kind: Step, Target: 3127}}}, // 3131 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Step, Target: 435}}},                              // 3132 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3134, Set: 50}}},                  // 3133 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3135, Set: 30}}},                  // 3134 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3137, Callee: 378}}},                // 3135 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3138, Callee: 182}}},                // 3136 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3136}, {Kind: Step, Target: 3138}}}, // 3137 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3158}}},                             // 3138 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3140, Set: 52}}},                  // 3139 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3141, Set: 30}}},                  // 3140 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3158, Callee: 378}}},                // 3141 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3143, Set: 2}}},                   // 3142 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3144, Set: 30}}},                  // 3143 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3149, Callee: 378}}},                // 3144 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3146, Set: 16}}},                  // 3145 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3150, Callee: 182}}},                // 3146 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3148, Set: 52}}},                  // 3147 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3150, Set: 198}}},                 // 3148 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3145}, {Kind: Step, Target: 3147}}}, // 3149 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3158}}},                             // 3150 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3152, Set: 16}}},                  // 3151 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3158, Callee: 180}}},                // 3152 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3154, Set: 52}}},                  // 3153 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3158, Set: 268}}},                 // 3154 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3156, Set: 16}}},                  // 3155 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3158, Callee: 161}}},                // 3156 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3133}, {Kind: Step, Target: 3139}, {Kind: Step, Target: 3142}, {Kind: Step, Target: 3151}, {Kind: Step, Target: 3153}, {Kind: Step, Target: 3155}}}, // 3157 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 437}}},                                                          // 3158 inputOperation
	{Rule: 219, Edges: []Edge{{Kind: Accept, Target: 3160, Set: 176}}},                                             // 3159 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Call, Target: 3161, Callee: 363}}},                                            // 3160 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Accept, Target: 3162, Set: 30}}},                                              // 3161 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Call, Target: 3164, Callee: 178}}},                                            // 3162 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Call, Target: 3165, Callee: 181}}},                                            // 3163 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3163}, {Kind: Step, Target: 3165}}},                             // 3164 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3167}}},                                                         // 3165 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Call, Target: 3168, Callee: 220}}},                                            // 3166 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3166}, {Kind: Step, Target: 3168}}},                             // 3167 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3170}}},                                                         // 3168 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Call, Target: 3171, Callee: 183}}},                                            // 3169 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3169}, {Kind: Step, Target: 3171}}},                             // 3170 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3175}}},                                                         // 3171 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Call, Target: 3174, Callee: 184}}},                                            // 3172 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3172}}},                                                         // 3173 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3177}}},                                                         // 3174 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3173}, {Kind: Step, Target: 3176}}},                             // 3175 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3179}}},                                                         // 3176 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3175}}},                                                         // 3177 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Call, Target: 3180, Callee: 203}}},                                            // 3178 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3178}}},                                                         // 3179 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3181}}},                                                         // 3180 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3179}, {Kind: Step, Target: 3182}}},                             // 3181 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 439}}},                                                          // 3182 createJunction
	{Rule: 220, Edges: []Edge{{Kind: Accept, Target: 3184, Set: 298}}},                                             // 3183 unnest
	{Rule: 220, Edges: []Edge{{Kind: Call, Target: 3189, Callee: 221}}},                                            // 3184 unnest
	{Rule: 220, Edges: []Edge{{Kind: Accept, Target: 3186, Set: 41}}},                                              // 3185 unnest
	{Rule: 220, Edges: []Edge{{Kind: Call, Target: 3188, Callee: 221}}},                                            // 3186 unnest
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 3185}}},                                                         // 3187 unnest
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 3191}}},                                                         // 3188 unnest
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 3187}, {Kind: Step, Target: 3190}}},                             // 3189 unnest
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 441}}},                                                          // 3190 unnest
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 3189}}},                                                         // 3191 unnest
	{Rule: 221, Edges: []Edge{{Kind: Call, Target: 3195, Callee: 366}}},                                            // 3192 unnestedList
	{Rule: 221, Edges: []Edge{{Kind: Accept, Target: 3194, Set: 88}}},                                              // 3193 unnestedList
	{Rule: 221, Edges: []Edge{{Kind: Call, Target: 3196, Callee: 365}}},                                            // 3194 unnestedList
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3193}, {Kind: Step, Target: 3196}}},                             // 3195 unnestedList
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 443}}},                                                          // 3196 unnestedList
	{Rule: 222, Edges: []Edge{{Kind: Accept, Target: 3198, Set: 177}}},                                             // 3197 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Call, Target: 3199, Callee: 363}}},                                            // 3198 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Accept, Target: 3200, Set: 30}}},                                              // 3199 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Call, Target: 3202, Callee: 178}}},                                            // 3200 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Call, Target: 3203, Callee: 181}}},                                            // 3201 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3201}, {Kind: Step, Target: 3203}}},                             // 3202 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3204}}},                                                         // 3203 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Call, Target: 3205, Callee: 223}}},                                            // 3204 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Call, Target: 3207, Callee: 224}}},                                            // 3205 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Call, Target: 3208, Callee: 183}}},                                            // 3206 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3206}, {Kind: Step, Target: 3208}}},                             // 3207 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3212}}},                                                         // 3208 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Call, Target: 3211, Callee: 184}}},                                            // 3209 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3209}}},                                                         // 3210 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3214}}},                                                         // 3211 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3210}, {Kind: Step, Target: 3213}}},                             // 3212 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3216}}},                                                         // 3213 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3212}}},                                                         // 3214 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Call, Target: 3217, Callee: 203}}},                                            // 3215 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3215}}},                                                         // 3216 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3218}}},                                                         // 3217 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3216}, {Kind: Step, Target: 3219}}},                             // 3218 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 445}}},                                                          // 3219 createDeduplicator
	{Rule: 223, Edges: []Edge{{Kind: Accept, Target: 3221, Set: 299}}},                                             // 3220 deduplicateOn
	{Rule: 223, Edges: []Edge{{Kind: Accept, Target: 3222, Set: 32}}},                                              // 3221 deduplicateOn
	{Rule: 223, Edges: []Edge{{Kind: Call, Target: 3227, Callee: 138}}},                                            // 3222 deduplicateOn
	{Rule: 223, Edges: []Edge{{Kind: Accept, Target: 3224, Set: 41}}},                                              // 3223 deduplicateOn
	{Rule: 223, Edges: []Edge{{Kind: Call, Target: 3226, Callee: 138}}},                                            // 3224 deduplicateOn
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 3223}}},                                                         // 3225 deduplicateOn
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 3229}}},                                                         // 3226 deduplicateOn
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 3225}, {Kind: Step, Target: 3228}}},                             // 3227 deduplicateOn
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 447}}},                                                          // 3228 deduplicateOn
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 3227}}},                                                         // 3229 deduplicateOn
	{Rule: 224, Edges: []Edge{{Kind: Accept, Target: 3231, Set: 85}}},                                              // 3230 maxTime
	{Rule: 224, Edges: []Edge{{Kind: Accept, Target: 3232, Set: 21}}},                                              // 3231 maxTime
	{Rule: 224, Edges: []Edge{{Kind: Call, Target: 3233, Callee: 164}}},                                            // 3232 maxTime
	{Rule: 224, Edges: []Edge{{Kind: Step, Target: 449}}},                                                          // 3233 maxTime
	{Rule: 225, Edges: []Edge{{Kind: Accept, Target: 3235, Set: 181}}},                                             // 3234 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3236, Callee: 363}}},                                            // 3235 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Accept, Target: 3237, Set: 30}}},                                              // 3236 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3239, Callee: 178}}},                                            // 3237 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3240, Callee: 181}}},                                            // 3238 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3238}, {Kind: Step, Target: 3240}}},                             // 3239 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3241}}},                                                         // 3240 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3242, Callee: 226}}},                                            // 3241 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3244, Callee: 224}}},                                            // 3242 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3245, Callee: 183}}},                                            // 3243 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3243}, {Kind: Step, Target: 3245}}},                             // 3244 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3249}}},                                                         // 3245 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3248, Callee: 184}}},                                            // 3246 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3246}}},                                                         // 3247 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3251}}},                                                         // 3248 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3247}, {Kind: Step, Target: 3250}}},                             // 3249 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3253}}},                                                         // 3250 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3249}}},                                                         // 3251 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3254, Callee: 203}}},                                            // 3252 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3252}}},                                                         // 3253 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3255}}},                                                         // 3254 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3253}, {Kind: Step, Target: 3256}}},                             // 3255 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 451}}},                                                          // 3256 createReorderer
	{Rule: 226, Edges: []Edge{{Kind: Accept, Target: 3258, Set: 138}}},                                             // 3257 orderBy
	{Rule: 226, Edges: []Edge{{Kind: Call, Target: 3263, Callee: 138}}},                                            // 3258 orderBy
	{Rule: 226, Edges: []Edge{{Kind: Accept, Target: 3260, Set: 41}}},                                              // 3259 orderBy
	{Rule: 226, Edges: []Edge{{Kind: Call, Target: 3262, Callee: 138}}},                                            // 3260 orderBy
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 3259}}},                                                         // 3261 orderBy
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 3265}}},                                                         // 3262 orderBy
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 3261}, {Kind: Step, Target: 3264}}},                             // 3263 orderBy
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 453}}},                                                          // 3264 orderBy
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 3263}}},                                                         // 3265 orderBy
	{Rule: 227, Edges: []Edge{{Kind: Call, Target: 3273, Callee: 217}}},                                            // 3266 processorOperation
	{Rule: 227, Edges: []Edge{{Kind: Accept, Target: 3268, Set: 16}}},                                              // 3267 processorOperation
	{Rule: 227, Edges: []Edge{{Kind: Call, Target: 3273, Callee: 183}}},                                            // 3268 processorOperation
	{Rule: 227, Edges: []Edge{{Kind: Accept, Target: 3270, Set: 296}}},                                             // 3269 processorOperation
	{Rule: 227, Edges: []Edge{{Kind: Accept, Target: 3271, Set: 297}}},                                             // 3270 processorOperation
	{Rule: 227, Edges: []Edge{{Kind: Call, Target: 3273, Callee: 211}}},                                            // 3271 processorOperation
	{Rule: 227, Edges: []Edge{{Kind: Step, Target: 3266}, {Kind: Step, Target: 3267}, {Kind: Step, Target: 3269}}}, // 3272 processorOperation
	{Rule: 227, Edges: []Edge{{Kind: Step, Target: 455}}},                                                          // 3273 processorOperation
	{Rule: 228, Edges: []Edge{{Kind: Accept, Target: 3275, Set: 176}}},                                             // 3274 alterJunction
	{Rule: 228, Edges: []Edge{{Kind: Call, Target: 3276, Callee: 381}}},                                            // 3275 alterJunction
	{Rule: 228, Edges: []Edge{{Kind: Call, Target: 3281, Callee: 227}}},                                            // 3276 alterJunction
	{Rule: 228, Edges: []Edge{{Kind: Accept, Target: 3278, Set: 41}}},                                              // 3277 alterJunction
	{Rule: 228, Edges: []Edge{{Kind: Call, Target: 3280, Callee: 227}}},                                            // 3278 alterJunction
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3277}}},                                                         // 3279 alterJunction
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3283}}},                                                         // 3280 alterJunction
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3279}, {Kind: Step, Target: 3282}}},                             // 3281 alterJunction
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 457}}},                                                          // 3282 alterJunction
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3281}}},                                                         // 3283 alterJunction
	{Rule: 229, Edges: []Edge{{Kind: Accept, Target: 3285, Set: 177}}},                                             // 3284 alterDeduplicator
	{Rule: 229, Edges: []Edge{{Kind: Call, Target: 3286, Callee: 382}}},                                            // 3285 alterDeduplicator
	{Rule: 229, Edges: []Edge{{Kind: Call, Target: 3291, Callee: 230}}},                                            // 3286 alterDeduplicator
	{Rule: 229, Edges: []Edge{{Kind: Accept, Target: 3288, Set: 41}}},                                              // 3287 alterDeduplicator
	{Rule: 229, Edges: []Edge{{Kind: Call, Target: 3290, Callee: 230}}},                                            // 3288 alterDeduplicator
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3287}}},                                                         // 3289 alterDeduplicator
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3293}}},                                                         // 3290 alterDeduplicator
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3289}, {Kind: Step, Target: 3292}}},                             // 3291 alterDeduplicator
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 459}}},                                                          // 3292 alterDeduplicator
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3291}}},                                                         // 3293 alterDeduplicator
	{Rule: 230, Edges: []Edge{{Kind: Call, Target: 3300, Callee: 227}}},                                            // 3294 deduplicatorOperation
	{Rule: 230, Edges: []Edge{{Kind: Accept, Target: 3296, Set: 16}}},                                              // 3295 deduplicatorOperation
	{Rule: 230, Edges: []Edge{{Kind: Call, Target: 3300, Callee: 223}}},                                            // 3296 deduplicatorOperation
	{Rule: 230, Edges: []Edge{{Kind: Accept, Target: 3298, Set: 16}}},                                              // 3297 deduplicatorOperation
	{Rule: 230, Edges: []Edge{{Kind: Call, Target: 3300, Callee: 224}}},                                            // 3298 deduplicatorOperation
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3294}, {Kind: Step, Target: 3295}, {Kind: Step, Target: 3297}}}, // 3299 deduplicatorOperation
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 461}}},                                                          // 3300 deduplicatorOperation
	{Rule: 231, Edges: []Edge{{Kind: Accept, Target: 3302, Set: 181}}},                                             // 3301 alterReorderer
	{Rule: 231, Edges: []Edge{{Kind: Call, Target: 3303, Callee: 383}}},                                            // 3302 alterReorderer
	{Rule: 231, Edges: []Edge{{Kind: Call, Target: 3308, Callee: 232}}},                                            // 3303 alterReorderer
	{Rule: 231, Edges: []Edge{{Kind: Accept, Target: 3305, Set: 41}}},                                              // 3304 alterReorderer
	{Rule: 231, Edges: []Edge{{Kind: Call, Target: 3307, Callee: 232}}},                                            // 3305 alterReorderer
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 3304}}},                                                         // 3306 alterReorderer
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 3310}}},                                                         // 3307 alterReorderer
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 3306}, {Kind: Step, Target: 3309}}},                             // 3308 alterReorderer
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 463}}},                                                          // 3309 alterReorderer
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 3308}}},                                                         // 3310 alterReorderer
	{Rule: 232, Edges: []Edge{{Kind: Call, Target: 3317, Callee: 227}}},                                            // 3311 reordererOperation
	{Rule: 232, Edges: []Edge{{Kind: Accept, Target: 3313, Set: 16}}},                                              // 3312 reordererOperation
	{Rule: 232, Edges: []Edge{{Kind: Call, Target: 3317, Callee: 226}}},                                            // 3313 reordererOperation
	{Rule: 232, Edges: []Edge{{Kind: Accept, Target: 3315, Set: 16}}},                                              // 3314 reordererOperation
	{Rule: 232, Edges: []Edge{{Kind: Call, Target: 3317, Callee: 224}}},                                            // 3315 reordererOperation
	{Rule: 232, Edges: []Edge{{Kind: Step, Target: 3311}, {Kind: Step, Target: 3312}, {Kind: Step, Target: 3314}}}, // 3316 reordererOperation
	{Rule: 232, Edges: []Edge{{Kind: Step, Target: 465}}},                                                          // 3317 reordererOperation
	{Rule: 233, Edges: []Edge{{Kind: Accept, Target: 3319, Set: 178}}},                                             // 3318 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Accept, Target: 3320, Set: 103}}},                                             // 3319 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Call, Target: 3321, Callee: 363}}},                                            // 3320 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Accept, Target: 3322, Set: 30}}},                                              // 3321 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Call, Target: 3324, Callee: 178}}},                                            // 3322 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Call, Target: 3325, Callee: 181}}},                                            // 3323 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3323}, {Kind: Step, Target: 3325}}},                             // 3324 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3326}}},                                                         // 3325 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Call, Target: 3328, Callee: 234}}},                                            // 3326 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Call, Target: 3329, Callee: 183}}},                                            // 3327 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3327}, {Kind: Step, Target: 3329}}},                             // 3328 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3333}}},                                                         // 3329 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Call, Target: 3332, Callee: 184}}},                                            // 3330 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3330}}},                                                         // 3331 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3335}}},                                                         // 3332 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3331}, {Kind: Step, Target: 3334}}},                             // 3333 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3337}}},                                                         // 3334 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3333}}},                                                         // 3335 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Call, Target: 3338, Callee: 209}}},                                            // 3336 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3336}}},                                                         // 3337 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3339}}},                                                         // 3338 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3337}, {Kind: Step, Target: 3340}}},                             // 3339 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 467}}},                                                          // 3340 createWindow
	{Rule: 234, Edges: []Edge{{Kind: Accept, Target: 3350, Set: 300}}},                                             // 3341 windowExtent
	{Rule: 234, Edges: []Edge{{Kind: Accept, Target: 3351, Set: 277}}},                                             // 3342 windowExtent
	{Rule: 234, Edges: []Edge{{Kind: Call, Target: 3345, Callee: 244}}},                                            // 3343 windowExtent
	{Rule: 234, Edges: []Edge{{Kind: Call, Target: 3346, Callee: 235}}},                                            // 3344 windowExtent
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3344}, {Kind: Step, Target: 3346}}},                             // 3345 windowExtent
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3348}}},                                                         // 3346 windowExtent
	{Rule: 234, Edges: []Edge{{Kind: Call, Target: 3349, Callee: 236}}},                                            // 3347 windowExtent
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3347}, {Kind: Step, Target: 3349}}},                             // 3348 windowExtent
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3351}}},                                                         // 3349 windowExtent
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3342}, {Kind: Step, Target: 3343}}},                             // 3350 windowExtent
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3354}}},                                                         // 3351 windowExtent
	{Rule: 234, Edges: []Edge{{Kind: Call, Target: 3354, Callee: 239}}},                                            // 3352 windowExtent
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3341}, {Kind: Step, Target: 3352}}},                             // 3353 windowExtent
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3356}}},                                                         // 3354 windowExtent
	{Rule: 234, Edges: []Edge{{Kind: Call, Target: 3357, Callee: 241}}},                                            // 3355 windowExtent
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3355}, {Kind: Step, Target: 3357}}},                             // 3356 windowExtent
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 469}}},                                                          // 3357 windowExtent
	{Rule: 235, Edges: []Edge{{Kind: Accept, Target: 3359, Set: 301}}},                                             // 3358 windowStep
	{Rule: 235, Edges: []Edge{{Kind: Call, Target: 3360, Callee: 244}}},                                            // 3359 windowStep
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 471}}},                                                          // 3360 windowStep
	{Rule: 236, Edges: []Edge{{Kind: Accept, Target: 3363, Set: 302}}},                                             // 3361 windowAlignment
	{Rule: 236, Edges: []Edge{{Kind: Call, Target: 3364, Callee: 237}}},                                            // 3362 windowAlignment
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 3362}, {Kind: Step, Target: 3364}}},                             // 3363 windowAlignment
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 3368}}},                                                         // 3364 windowAlignment
	{Rule: 236, Edges: []Edge{{Kind: Call, Target: 3369, Callee: 238}}},                                            // 3365 windowAlignment
	{Rule: 236, Edges: []Edge{{Kind: Accept, Target: 3367, Set: 303}}},                                             // 3366 windowAlignment
	{Rule: 236, Edges: []Edge{{Kind: Accept, Target: 3369, Set: 277}}},                                             // 3367 windowAlignment
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 3365}, {Kind: Step, Target: 3366}, {Kind: Step, Target: 3369}}}, // 3368 windowAlignment
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 473}}},                                                          // 3369 windowAlignment
	{Rule: 237, Edges: []Edge{{Kind: Accept, Target: 3371, Set: 304}}},                                             // 3370 windowOffset
	{Rule: 237, Edges: []Edge{{Kind: Call, Target: 3372, Callee: 164}}},                                            // 3371 windowOffset
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 475}}},                                                          // 3372 windowOffset
	{Rule: 238, Edges: []Edge{{Kind: Accept, Target: 3374, Set: 303}}},                                             // 3373 windowLateness
	{Rule: 238, Edges: []Edge{{Kind: Call, Target: 3375, Callee: 164}}},                                            // 3374 windowLateness
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 477}}},                                                          // 3375 windowLateness
	{Rule: 239, Edges: []Edge{{Kind: Accept, Target: 3377, Set: 305}}},                                             // 3376 windowSession
	{Rule: 239, Edges: []Edge{{Kind: Call, Target: 3379, Callee: 164}}},                                            // 3377 windowSession
	{Rule: 239, Edges: []Edge{{Kind: Call, Target: 3380, Callee: 240}}},                                            // 3378 windowSession
	{Rule: 239, Edges: []Edge{{Kind: Step, Target: 3378}, {Kind: Step, Target: 3380}}},                             // 3379 windowSession
	{Rule: 239, Edges: []Edge{{Kind: Step, Target: 3382}}},                                                         // 3380 windowSession
	{Rule: 239, Edges: []Edge{{Kind: Call, Target: 3383, Callee: 238}}},                                            // 3381 windowSession
	{Rule: 239, Edges: []Edge{{Kind: Step, Target: 3381}, {Kind: Step, Target: 3383}}},                             // 3382 windowSession
	{Rule: 239, Edges: []Edge{{Kind: Step, Target: 479}}},                                                          // 3383 windowSession
	{Rule: 240, Edges: []Edge{{Kind: Accept, Target: 3385, Set: 300}}},                                             // 3384 sessionWidth
	{Rule: 240, Edges: []Edge{{Kind: Call, Target: 3386, Callee: 246}}},                                            // 3385 sessionWidth
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 481}}},                                                          // 3386 sessionWidth
	{Rule: 241, Edges: []Edge{{Kind: Accept, Target: 3388, Set: 306}}},                                             // 3387 groupBy
	{Rule: 241, Edges: []Edge{{Kind: Accept, Target: 3389, Set: 138}}},                                             // 3388 groupBy
	{Rule: 241, Edges: []Edge{{Kind: Call, Target: 3394, Callee: 366}}},                                            // 3389 groupBy
	{Rule: 241, Edges: []Edge{{Kind: Accept, Target: 3391, Set: 41}}},                                              // 3390 groupBy
	{Rule: 241, Edges: []Edge{{Kind: Call, Target: 3393, Callee: 366}}},                                            // 3391 groupBy
	{Rule: 241, Edges: []Edge{{Kind: Step, Target: 3390}}},                                                         // 3392 groupBy
	{Rule: 241, Edges: []Edge{{Kind: Step, Target: 3396}}},                                                         // 3393 groupBy
	{Rule: 241, Edges: []Edge{{Kind: Step, Target: 3392}, {Kind: Step, Target: 3395}}},                             // 3394 groupBy
	{Rule: 241, Edges: []Edge{{Kind: Step, Target: 483}}},                                                          // 3395 groupBy
	{Rule: 241, Edges: []Edge{{Kind: Step, Target: 3394}}},                                                         // 3396 groupBy
	{Rule: 242, Edges: []Edge{{Kind: Accept, Target: 3398, Set: 307}}},                                             // 3397 ranking
	{Rule: 242, Edges: []Edge{{Kind: Accept, Target: 3399, Set: 138}}},                                             // 3398 ranking
	{Rule: 242, Edges: []Edge{{Kind: Call, Target: 3404, Callee: 243}}},                                            // 3399 ranking
	{Rule: 242, Edges: []Edge{{Kind: Accept, Target: 3401, Set: 41}}},                                              // 3400 ranking
	{Rule: 242, Edges: []Edge{{Kind: Call, Target: 3403, Callee: 243}}},                                            // 3401 ranking
	{Rule: 242, Edges: []Edge{{Kind: Step, Target: 3400}}},                                                         // 3402 ranking
	{Rule: 242, Edges: []Edge{{Kind: Step, Target: 3406}}},                                                         // 3403 ranking
	{Rule: 242, Edges: []Edge{{Kind: Step, Target: 3402}, {Kind: Step, Target: 3405}}},                             // 3404 ranking
	{Rule: 242, Edges: []Edge{{Kind: Step, Target: 3409}}},                                                         // 3405 ranking
	{Rule: 242, Edges: []Edge{{Kind: Step, Target: 3404}}},                                                         // 3406 ranking
	{Rule: 242, Edges: []Edge{{Kind: Accept, Target: 3408, Set: 308}}},                                             // 3407 ranking
	{Rule: 242, Edges: []Edge{{Kind: Call, Target: 3410, Callee: 162}}},                                            // 3408 ranking
	{Rule: 242, Edges: []Edge{{Kind: Step, Target: 3407}, {Kind: Step, Target: 3410}}},                             // 3409 ranking
	{Rule: 242, Edges: []Edge{{Kind: Step, Target: 3414}}},                                                         // 3410 ranking
	{Rule: 242, Edges: []Edge{{Kind: Accept, Target: 3412, Set: 160}}},                                             // 3411 ranking
	{Rule: 242, Edges: []Edge{{Kind: Accept, Target: 3413, Set: 88}}},                                              // 3412 ranking
	{Rule: 242, Edges: []Edge{{Kind: Call, Target: 3415, Callee: 365}}},                                            // 3413 ranking
	{Rule: 242, Edges: []Edge{{Kind: Step, Target: 3411}, {Kind: Step, Target: 3415}}},                             // 3414 ranking
	{Rule: 242, Edges: []Edge{{Kind: Step, Target: 485}}},                                                          // 3415 ranking
	{Rule: 243, Edges: []Edge{{Kind: Call, Target: 3418, Callee: 138}}},                                            // 3416 rankingKey
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3419, Set: 309}}},                                             // 3417 rankingKey
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3417}, {Kind: Step, Target: 3419}}},                             // 3418 rankingKey
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 487}}},                                                          // 3419 rankingKey
	{Rule: 244, Edges: []Edge{{Kind: Call, Target: 3422, Callee: 245}}},                                            // 3420 windowBounds
	{Rule: 244, Edges: []Edge{{Kind: Call, Target: 3423, Callee: 246}}},                                            // 3421 windowBounds
	{Rule: 244, Edges: []Edge{{Kind: Step, Target: 3421}, {Kind: Step, Target: 3423}}},                             // 3422 windowBounds
	{Rule: 244, Edges: []Edge{{Kind: Step, Target: 3429}}},                                                         // 3423 windowBounds
	{Rule: 244, Edges: []Edge{{Kind: Call, Target: 3426, Callee: 246}}},                                            // 3424 windowBounds
	{Rule: 244, Edges: []Edge{{Kind: Call, Target: 3427, Callee: 245}}},                                            // 3425 windowBounds
	{Rule: 244, Edges: []Edge{{Kind: Step, Target: 3425}, {Kind: Step, Target: 3427}}},                             // 3426 windowBounds
	{Rule: 244, Edges: []Edge{{Kind: Step, Target: 3429}}},                                                         // 3427 windowBounds
	{Rule: 244, Edges: []Edge{{Kind: Step, Target: 3420}, {Kind: Step, Target: 3424}}},                             // 3428 windowBounds
	{Rule: 244, Edges: []Edge{{Kind: Step, Target: 489}}},                                                          // 3429 windowBounds
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3431, Callee: 163}}},                                            // 3430 messageBound
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3432, Set: 310}}},                                             // 3431 messageBound
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 491}}},                                                          // 3432 messageBound
	{Rule: 246, Edges: []Edge{{Kind: Call, Target: 3435, Callee: 164}}},                                            // 3433 durationBound
	{Rule: 246, Edges: []Edge{{Kind: Accept, Target: 3436, Set: 311}}},                                             // 3434 durationBound
	{Rule: 246, Edges: []Edge{{Kind: Step, Target: 3434}, {Kind: Step, Target: 3436}}},                             // 3435 durationBound
	{Rule: 246, Edges: []Edge{{Kind: Step, Target: 493}}},                                                          // 3436 durationBound
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3438, Set: 182}}},                                             // 3437 createCorrelator
	{Rule: 247, Edges: []Edge{{Kind: Call, Target: 3439, Callee: 363}}},                                            // 3438 createCorrelator
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3440, Set: 312}}},                                             // 3439 createCorrelator
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3441, Set: 30}}},                                              // 3440 createCorrelator
	{Rule: 247, Edges: []Edge{{Kind: Call, Target: 3442, Callee: 178}}},                                            // 3441 createCorrelator
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3443, Set: 313}}},                                             // 3442 createCorrelator
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3444, Set: 30}}},                                              // 3443 createCorrelator
	{Rule: 247, Edges: []Edge{{Kind: Call, Target: 3445, Callee: 178}}},                                            // 3444 createCorrelator
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3446, Set: 314}}},                                             // 3445 createCorrelator
	{Rule: 247, Edges: []Edge{{Kind: Call, Target: 3447, Callee: 182}}},                                            // 3446 createCorrelator
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3448, Set: 315}}},                                             // 3447 createCorrelator
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3449, Set: 316}}},                                             // 3448 createCorrelator
	{Rule: 247, Edges: []Edge{{Kind: Call, Target: 3450, Callee: 224}}},                                            // 3449 createCorrelator
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3451, Set: 32}}},                                              // 3450 createCorrelator
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3452, Set: 317}}},                                             // 3451 createCorrelator
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3453, Set: 118}}},                                             // 3452 createCorrelator
	{Rule: 247, Edges: []Edge{{Kind: Call, Target: 3454, Callee: 248}}},                                            // 3453 createCorrelator
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3455, Set: 41}}},                                              // 3454 createCorrelator
	{Rule: 247, Edges: []Edge{{Kind: Call, Target: 3457, Callee: 248}}},                                            // 3455 createCorrelator
	{Rule: 247, Edges: []Edge{{Kind: Call, Target: 3458, Callee: 183}}},                                            // 3456 createCorrelator
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3456}, {Kind: Step, Target: 3458}}},                             // 3457 createCorrelator
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3462}}},                                                         // 3458 createCorrelator
	{Rule: 247, Edges: []Edge{{Kind: Call, Target: 3461, Callee: 184}}},                                            // 3459 createCorrelator
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3459}}},                                                         // 3460 createCorrelator
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3464}}},                                                         // 3461 createCorrelator
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3460}, {Kind: Step, Target: 3463}}},                             // 3462 createCorrelator
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3466}}},                                                         // 3463 createCorrelator
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3462}}},                                                         // 3464 createCorrelator
	{Rule: 247, Edges: []Edge{{Kind: Call, Target: 3467, Callee: 208}}},                                            // 3465 createCorrelator
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3465}}},                                                         // 3466 createCorrelator
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3468}}},                                                         // 3467 createCorrelator
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3466}, {Kind: Step, Target: 3469}}},                             // 3468 createCorrelator
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 495}}},                                                          // 3469 createCorrelator
	{Rule: 248, Edges: []Edge{{Kind: Accept, Target: 3475, Set: 52}}},                                              // 3470 timeoutAction
	{Rule: 248, Edges: []Edge{{Kind: Accept, Target: 3472, Set: 123}}},                                             // 3471 timeoutAction
	{Rule: 248, Edges: []Edge{{Kind: Accept, Target: 3473, Set: 28}}},                                              // 3472 timeoutAction
	{Rule: 248, Edges: []Edge{{Kind: Call, Target: 3475, Callee: 378}}},                                            // 3473 timeoutAction
	{Rule: 248, Edges: []Edge{{Kind: Step, Target: 3470}, {Kind: Step, Target: 3471}}},                             // 3474 timeoutAction
	{Rule: 248, Edges: []Edge{{Kind: Step, Target: 497}}},                                                          // 3475 timeoutAction
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3477, Set: 101}}},                                             // 3476 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3478, Callee: 363}}},                                            // 3477 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3479, Set: 30}}},                                              // 3478 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3481, Callee: 178}}},                                            // 3479 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3482, Callee: 181}}},                                            // 3480 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3480}, {Kind: Step, Target: 3482}}},                             // 3481 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3483}}},                                                         // 3482 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3484, Set: 72}}},                                              // 3483 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3485, Callee: 170}}},                                            // 3484 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3486, Set: 318}}},                                             // 3485 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3487, Set: 20}}},                                              // 3486 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3488, Set: 319}}},                                             // 3487 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3489, Set: 266}}},                                             // 3488 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3494, Callee: 250}}},                                            // 3489 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3491, Set: 41}}},                                              // 3490 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3493, Callee: 250}}},                                            // 3491 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3490}}},                                                         // 3492 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3496}}},                                                         // 3493 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3492}, {Kind: Step, Target: 3495}}},                             // 3494 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3498}}},                                                         // 3495 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3494}}},                                                         // 3496 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3499, Set: 41}}},                                              // 3497 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3497}, {Kind: Step, Target: 3499}}},                             // 3498 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3500}}},                                                         // 3499 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3501, Set: 267}}},                                             // 3500 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3502, Set: 320}}},                                             // 3501 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3503, Set: 39}}},                                              // 3502 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3504, Set: 266}}},                                             // 3503 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3509, Callee: 251}}},                                            // 3504 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3506, Set: 41}}},                                              // 3505 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3508, Callee: 251}}},                                            // 3506 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3505}}},                                                         // 3507 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3511}}},                                                         // 3508 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3507}, {Kind: Step, Target: 3510}}},                             // 3509 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3513}}},                                                         // 3510 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3509}}},                                                         // 3511 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3514, Set: 41}}},                                              // 3512 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3512}, {Kind: Step, Target: 3514}}},                             // 3513 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3515}}},                                                         // 3514 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3517, Set: 267}}},                                             // 3515 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3518, Callee: 183}}},                                            // 3516 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3516}, {Kind: Step, Target: 3518}}},                             // 3517 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3522}}},                                                         // 3518 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3521, Callee: 184}}},                                            // 3519 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3519}}},                                                         // 3520 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3524}}},                                                         // 3521 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3520}, {Kind: Step, Target: 3523}}},                             // 3522 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3526}}},                                                         // 3523 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3522}}},                                                         // 3524 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3527, Callee: 203}}},                                            // 3525 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3525}}},                                                         // 3526 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3528}}},                                                         // 3527 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3526}, {Kind: Step, Target: 3529}}},                             // 3528 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 499}}},                                                          // 3529 createInferencer
	{Rule: 250, Edges: []Edge{{Kind: Call, Target: 3531, Callee: 251}}},                                            // 3530 tensorInput
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3532, Set: 199}}},                                             // 3531 tensorInput
	{Rule: 250, Edges: []Edge{{Kind: Call, Target: 3533, Callee: 138}}},                                            // 3532 tensorInput
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 501}}},                                                          // 3533 tensorInput
	{Rule: 251, Edges: []Edge{{Kind: Accept, Target: 3535, Set: 20}}},                                              // 3534 tensorDeclaration
	{Rule: 251, Edges: []Edge{{Kind: Accept, Target: 3536, Set: 321}}},                                             // 3535 tensorDeclaration
	{Rule: 251, Edges: []Edge{{Kind: Accept, Target: 3537, Set: 322}}},                                             // 3536 tensorDeclaration
	{Rule: 251, Edges: []Edge{{Kind: Accept, Target: 3538, Set: 46}}},                                              // 3537 tensorDeclaration
	{Rule: 251, Edges: []Edge{{Kind: Accept, Target: 3539, Set: 323}}},                                             // 3538 tensorDeclaration
	{Rule: 251, Edges: []Edge{{Kind: Accept, Target: 3540, Set: 47}}},                                              // 3539 tensorDeclaration
	{Rule: 251, Edges: []Edge{{Kind: Accept, Target: 3549, Set: 245}}},                                             // 3540 tensorDeclaration
	{Rule: 251, Edges: []Edge{{Kind: Call, Target: 3546, Callee: 252}}},                                            // 3541 tensorDeclaration
	{Rule: 251, Edges: []Edge{{Kind: Accept, Target: 3543, Set: 41}}},                                              // 3542 tensorDeclaration
	{Rule: 251, Edges: []Edge{{Kind: Call, Target: 3545, Callee: 252}}},                                            // 3543 tensorDeclaration
	{Rule: 251, Edges: []Edge{{Kind: Step, Target: 3542}}},                                                         // 3544 tensorDeclaration
	{Rule: 251, Edges: []Edge{{Kind: Step, Target: 3548}}},                                                         // 3545 tensorDeclaration
	{Rule: 251, Edges: []Edge{{Kind: Step, Target: 3544}, {Kind: Step, Target: 3547}}},                             // 3546 tensorDeclaration
	{Rule: 251, Edges: []Edge{{Kind: Step, Target: 3550}}},                                                         // 3547 tensorDeclaration
	{Rule: 251, Edges: []Edge{{Kind: Step, Target: 3546}}},                                                         // 3548 tensorDeclaration
	{Rule: 251, Edges: []Edge{{Kind: Step, Target: 3541}, {Kind: Step, Target: 3550}}},                             // 3549 tensorDeclaration
	{Rule: 251, Edges: []Edge{{Kind: Step, Target: 3551}}},                                                         // 3550 tensorDeclaration
	{Rule: 251, Edges: []Edge{{Kind: Accept, Target: 3552, Set: 246}}},                                             // 3551 tensorDeclaration
	{Rule: 251, Edges: []Edge{{Kind: Step, Target: 503}}},                                                          // 3552 tensorDeclaration
	{Rule: 252, Edges: []Edge{{Kind: Call, Target: 3557, Callee: 34}}},                                             // 3553 tensorDimension
	{Rule: 252, Edges: []Edge{{Kind: Accept, Target: 3557, Set: 324}}},                                             // 3554 tensorDimension
	{Rule: 252, Edges: []Edge{{Kind: Accept, Target: 3557, Set: 172}}},                                             // 3555 tensorDimension
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 3553}, {Kind: Step, Target: 3554}, {Kind: Step, Target: 3555}}}, // 3556 tensorDimension
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 505}}},                                                          // 3557 tensorDimension
	{Rule: 253, Edges: []Edge{{Kind: Accept, Target: 3559, Set: 102}}},                                             // 3558 createWasm
	{Rule: 253, Edges: []Edge{{Kind: Accept, Target: 3560, Set: 103}}},                                             // 3559 createWasm
	{Rule: 253, Edges: []Edge{{Kind: Call, Target: 3561, Callee: 363}}},                                            // 3560 createWasm
	{Rule: 253, Edges: []Edge{{Kind: Accept, Target: 3562, Set: 30}}},                                              // 3561 createWasm
	{Rule: 253, Edges: []Edge{{Kind: Call, Target: 3564, Callee: 178}}},                                            // 3562 createWasm
	{Rule: 253, Edges: []Edge{{Kind: Call, Target: 3565, Callee: 181}}},                                            // 3563 createWasm
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 3563}, {Kind: Step, Target: 3565}}},                             // 3564 createWasm
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 3566}}},                                                         // 3565 createWasm
	{Rule: 253, Edges: []Edge{{Kind: Accept, Target: 3567, Set: 72}}},                                              // 3566 createWasm
	{Rule: 253, Edges: []Edge{{Kind: Call, Target: 3568, Callee: 170}}},                                            // 3567 createWasm
	{Rule: 253, Edges: []Edge{{Kind: Accept, Target: 3569, Set: 318}}},                                             // 3568 createWasm
	{Rule: 253, Edges: []Edge{{Kind: Accept, Target: 3570, Set: 20}}},                                              // 3569 createWasm
	{Rule: 253, Edges: []Edge{{Kind: Accept, Target: 3571, Set: 85}}},                                              // 3570 createWasm
	{Rule: 253, Edges: []Edge{{Kind: Accept, Target: 3572, Set: 86}}},                                              // 3571 createWasm
	{Rule: 253, Edges: []Edge{{Kind: Call, Target: 3573, Callee: 162}}},                                            // 3572 createWasm
	{Rule: 253, Edges: []Edge{{Kind: Accept, Target: 3574, Set: 85}}},                                              // 3573 createWasm
	{Rule: 253, Edges: []Edge{{Kind: Accept, Target: 3575, Set: 325}}},                                             // 3574 createWasm
	{Rule: 253, Edges: []Edge{{Kind: Call, Target: 3577, Callee: 166}}},                                            // 3575 createWasm
	{Rule: 253, Edges: []Edge{{Kind: Call, Target: 3578, Callee: 183}}},                                            // 3576 createWasm
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 3576}, {Kind: Step, Target: 3578}}},                             // 3577 createWasm
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 3582}}},                                                         // 3578 createWasm
	{Rule: 253, Edges: []Edge{{Kind: Call, Target: 3581, Callee: 184}}},                                            // 3579 createWasm
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 3579}}},                                                         // 3580 createWasm
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 3584}}},                                                         // 3581 createWasm
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 3580}, {Kind: Step, Target: 3583}}},                             // 3582 createWasm
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 3586}}},                                                         // 3583 createWasm
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 3582}}},                                                         // 3584 createWasm
	{Rule: 253, Edges: []Edge{{Kind: Call, Target: 3587, Callee: 210}}},                                            // 3585 createWasm
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 3585}}},                                                         // 3586 createWasm
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 3588}}},                                                         // 3587 createWasm
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 3586}, {Kind: Step, Target: 3589}}},                             // 3588 createWasm
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 3594}}},                                                         // 3589 createWasm
	{Rule: 253, Edges: []Edge{{Kind: Accept, Target: 3591, Set: 32}}},                                              // 3590 createWasm
	{Rule: 253, Edges: []Edge{{Kind: Accept, Target: 3592, Set: 326}}},                                             // 3591 createWasm
	{Rule: 253, Edges: []Edge{{Kind: Accept, Target: 3593, Set: 136}}},                                             // 3592 createWasm
	{Rule: 253, Edges: []Edge{{Kind: Accept, Target: 3595, Set: 327}}},                                             // 3593 createWasm
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 3590}, {Kind: Step, Target: 3595}}},                             // 3594 createWasm
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 3600}}},                                                         // 3595 createWasm
	{Rule: 253, Edges: []Edge{{Kind: Accept, Target: 3597, Set: 32}}},                                              // 3596 createWasm
	{Rule: 253, Edges: []Edge{{Kind: Accept, Target: 3598, Set: 328}}},                                             // 3597 createWasm
	{Rule: 253, Edges: []Edge{{Kind: Accept, Target: 3599, Set: 290}}},                                             // 3598 createWasm
	{Rule: 253, Edges: []Edge{{Kind: Accept, Target: 3601, Set: 294}}},                                             // 3599 createWasm
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 3596}, {Kind: Step, Target: 3601}}},                             // 3600 createWasm
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 507}}},                                                          // 3601 createWasm
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3603, Set: 327}}},                                             // 3602 resetWasm
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3604, Set: 102}}},                                             // 3603 resetWasm
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3605, Set: 103}}},                                             // 3604 resetWasm
	{Rule: 254, Edges: []Edge{{Kind: Call, Target: 3606, Callee: 387}}},                                            // 3605 resetWasm
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3610, Set: 136}}},                                             // 3606 resetWasm
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3608, Set: 37}}},                                              // 3607 resetWasm
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3609, Set: 4}}},                                               // 3608 resetWasm
	{Rule: 254, Edges: []Edge{{Kind: Call, Target: 3611, Callee: 394}}},                                            // 3609 resetWasm
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3607}, {Kind: Step, Target: 3611}}},                             // 3610 resetWasm
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3612}}},                                                         // 3611 resetWasm
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3629, Set: 38}}},                                              // 3612 resetWasm
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3630, Set: 272}}},                                             // 3613 resetWasm
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3615, Set: 277}}},                                             // 3614 resetWasm
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3630, Set: 329}}},                                             // 3615 resetWasm
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3617, Set: 127}}},                                             // 3616 resetWasm
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3618, Set: 330}}},                                             // 3617 resetWasm
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3619, Set: 266}}},                                             // 3618 resetWasm
	{Rule: 254, Edges: []Edge{{Kind: Call, Target: 3624, Callee: 255}}},                                            // 3619 resetWasm
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3621, Set: 41}}},                                              // 3620 resetWasm
	{Rule: 254, Edges: []Edge{{Kind: Call, Target: 3623, Callee: 255}}},                                            // 3621 resetWasm
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3620}}},                                                         // 3622 resetWasm
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3626}}},                                                         // 3623 resetWasm
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3622}, {Kind: Step, Target: 3625}}},                             // 3624 resetWasm
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3627}}},                                                         // 3625 resetWasm
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3624}}},                                                         // 3626 resetWasm
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3628, Set: 267}}},                                             // 3627 resetWasm
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3630}}},                                                         // 3628 resetWasm
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3613}, {Kind: Step, Target: 3614}, {Kind: Step, Target: 3616}}}, // 3629 resetWasm
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 509}}},                                                          // 3630 resetWasm
	{Rule: 255, Edges: []Edge{{Kind: Call, Target: 3632, Callee: 366}}},                                            // 3631 branchValue
	{Rule: 255, Edges: []Edge{{Kind: Accept, Target: 3633, Set: 199}}},                                             // 3632 branchValue
	{Rule: 255, Edges: []Edge{{Kind: Call, Target: 3634, Callee: 256}}},                                            // 3633 branchValue
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 511}}},                                                          // 3634 branchValue
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3636, Set: 331}}},                                             // 3635 signedLiteral
	{Rule: 256, Edges: []Edge{{Kind: Call, Target: 3639, Callee: 257}}},                                            // 3636 signedLiteral
	{Rule: 256, Edges: []Edge{{Kind: Call, Target: 3639, Callee: 169}}},                                            // 3637 signedLiteral
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 3635}, {Kind: Step, Target: 3637}}},                             // 3638 signedLiteral
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 513}}},                                                          // 3639 signedLiteral
	{Rule: 257, Edges: []Edge{{Kind: Accept, Target: 3641, Set: 23}}},                                              // 3640 number
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 515}}},                                                          // 3641 number
	{Rule: 258, Edges: []Edge{{Kind: Accept, Target: 3643, Set: 183}}},                                             // 3642 createGenerator
	{Rule: 258, Edges: []Edge{{Kind: Call, Target: 3644, Callee: 363}}},                                            // 3643 createGenerator
	{Rule: 258, Edges: []Edge{{Kind: Accept, Target: 3645, Set: 72}}},                                              // 3644 createGenerator
	{Rule: 258, Edges: []Edge{{Kind: Accept, Target: 3646, Set: 135}}},                                             // 3645 createGenerator
	{Rule: 258, Edges: []Edge{{Kind: Accept, Target: 3647, Set: 136}}},                                             // 3646 createGenerator
	{Rule: 258, Edges: []Edge{{Kind: Call, Target: 3648, Callee: 378}}},                                            // 3647 createGenerator
	{Rule: 258, Edges: []Edge{{Kind: Accept, Target: 3649, Set: 283}}},                                             // 3648 createGenerator
	{Rule: 258, Edges: []Edge{{Kind: Call, Target: 3651, Callee: 164}}},                                            // 3649 createGenerator
	{Rule: 258, Edges: []Edge{{Kind: Call, Target: 3652, Callee: 183}}},                                            // 3650 createGenerator
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3650}, {Kind: Step, Target: 3652}}},                             // 3651 createGenerator
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3654}}},                                                         // 3652 createGenerator
	{Rule: 258, Edges: []Edge{{Kind: Call, Target: 3655, Callee: 208}}},                                            // 3653 createGenerator
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3653}}},                                                         // 3654 createGenerator
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3656}}},                                                         // 3655 createGenerator
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3654}, {Kind: Step, Target: 3657}}},                             // 3656 createGenerator
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 517}}},                                                          // 3657 createGenerator
	{Rule: 259, Edges: []Edge{{Kind: Accept, Target: 3659, Set: 183}}},                                             // 3658 alterGenerator
	{Rule: 259, Edges: []Edge{{Kind: Call, Target: 3660, Callee: 388}}},                                            // 3659 alterGenerator
	{Rule: 259, Edges: []Edge{{Kind: Call, Target: 3665, Callee: 260}}},                                            // 3660 alterGenerator
	{Rule: 259, Edges: []Edge{{Kind: Accept, Target: 3662, Set: 41}}},                                              // 3661 alterGenerator
	{Rule: 259, Edges: []Edge{{Kind: Call, Target: 3664, Callee: 260}}},                                            // 3662 alterGenerator
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3661}}},                                                         // 3663 alterGenerator
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3667}}},                                                         // 3664 alterGenerator
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3663}, {Kind: Step, Target: 3666}}},                             // 3665 alterGenerator
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 519}}},                                                          // 3666 alterGenerator
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3665}}},                                                         // 3667 alterGenerator
	{Rule: 260, Edges: []Edge{{Kind: Accept, Target: 3669, Set: 16}}},                                              // 3668 generatorOperation
	{Rule: 260, Edges: []Edge{{Kind: Accept, Target: 3670, Set: 135}}},                                             // 3669 generatorOperation
	{Rule: 260, Edges: []Edge{{Kind: Accept, Target: 3671, Set: 136}}},                                             // 3670 generatorOperation
	{Rule: 260, Edges: []Edge{{Kind: Call, Target: 3685, Callee: 378}}},                                            // 3671 generatorOperation
	{Rule: 260, Edges: []Edge{{Kind: Accept, Target: 3673, Set: 16}}},                                              // 3672 generatorOperation
	{Rule: 260, Edges: []Edge{{Kind: Accept, Target: 3674, Set: 283}}},                                             // 3673 generatorOperation
	{Rule: 260, Edges: []Edge{{Kind: Call, Target: 3685, Callee: 164}}},                                            // 3674 generatorOperation
	{Rule: 260, Edges: []Edge{{Kind: Accept, Target: 3676, Set: 16}}},                                              // 3675 generatorOperation
	{Rule: 260, Edges: []Edge{{Kind: Call, Target: 3685, Callee: 183}}},                                            // 3676 generatorOperation
	{Rule: 260, Edges: []Edge{{Kind: Accept, Target: 3678, Set: 296}}},                                             // 3677 generatorOperation
	{Rule: 260, Edges: []Edge{{Kind: Accept, Target: 3679, Set: 297}}},                                             // 3678 generatorOperation
	{Rule: 260, Edges: []Edge{{Kind: Call, Target: 3685, Callee: 213}}},                                            // 3679 generatorOperation
	{Rule: 260, Edges: []Edge{{Kind: Accept, Target: 3681, Set: 52}}},                                              // 3680 generatorOperation
	{Rule: 260, Edges: []Edge{{Kind: Accept, Target: 3682, Set: 297}}},                                             // 3681 generatorOperation
	{Rule: 260, Edges: []Edge{{Kind: Accept, Target: 3683, Set: 28}}},                                              // 3682 generatorOperation
	{Rule: 260, Edges: []Edge{{Kind: Call, Target: 3685, Callee: 378}}},                                            // 3683 generatorOperation
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 3668}, {Kind: Step, Target: 3672}, {Kind: Step, Target: 3675}, {Kind: Step, Target: 3677}, {Kind: Step, Target: 3680}}}, // 3684 generatorOperation
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 521}}},                                                          // 3685 generatorOperation
	{Rule: 261, Edges: []Edge{{Kind: Call, Target: 3688, Callee: 305}}},                                            // 3686 createIngestor
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3686}, {Kind: Step, Target: 3688}}},                             // 3687 createIngestor
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3689}}},                                                         // 3688 createIngestor
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3690, Set: 175}}},                                             // 3689 createIngestor
	{Rule: 261, Edges: []Edge{{Kind: Call, Target: 3691, Callee: 363}}},                                            // 3690 createIngestor
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3692, Set: 30}}},                                              // 3691 createIngestor
	{Rule: 261, Edges: []Edge{{Kind: Call, Target: 3694, Callee: 264}}},                                            // 3692 createIngestor
	{Rule: 261, Edges: []Edge{{Kind: Call, Target: 3695, Callee: 269}}},                                            // 3693 createIngestor
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3693}, {Kind: Step, Target: 3695}}},                             // 3694 createIngestor
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3697}}},                                                         // 3695 createIngestor
	{Rule: 261, Edges: []Edge{{Kind: Call, Target: 3698, Callee: 181}}},                                            // 3696 createIngestor
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3696}, {Kind: Step, Target: 3698}}},                             // 3697 createIngestor
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3700}}},                                                         // 3698 createIngestor
	{Rule: 261, Edges: []Edge{{Kind: Call, Target: 3701, Callee: 205}}},                                            // 3699 createIngestor
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3699}}},                                                         // 3700 createIngestor
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3702}}},                                                         // 3701 createIngestor
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3700}, {Kind: Step, Target: 3703}}},                             // 3702 createIngestor
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3705}}},                                                         // 3703 createIngestor
	{Rule: 261, Edges: []Edge{{Kind: Call, Target: 3706, Callee: 262}}},                                            // 3704 createIngestor
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3704}, {Kind: Step, Target: 3706}}},                             // 3705 createIngestor
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 523}}},                                                          // 3706 createIngestor
	{Rule: 262, Edges: []Edge{{Kind: Accept, Target: 3708, Set: 32}}},                                              // 3707 ingestError
	{Rule: 262, Edges: []Edge{{Kind: Accept, Target: 3709, Set: 293}}},                                             // 3708 ingestError
	{Rule: 262, Edges: []Edge{{Kind: Accept, Target: 3713, Set: 290}}},                                             // 3709 ingestError
	{Rule: 262, Edges: []Edge{{Kind: Accept, Target: 3714, Set: 291}}},                                             // 3710 ingestError
	{Rule: 262, Edges: []Edge{{Kind: Accept, Target: 3714, Set: 292}}},                                             // 3711 ingestError
	{Rule: 262, Edges: []Edge{{Kind: Call, Target: 3714, Callee: 263}}},                                            // 3712 ingestError
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3710}, {Kind: Step, Target: 3711}, {Kind: Step, Target: 3712}}}, // 3713 ingestError
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 525}}},                                                          // 3714 ingestError
	{Rule: 263, Edges: []Edge{{Kind: Accept, Target: 3716, Set: 123}}},                                             // 3715 generalRoute
	{Rule: 263, Edges: []Edge{{Kind: Accept, Target: 3717, Set: 28}}},                                              // 3716 generalRoute
	{Rule: 263, Edges: []Edge{{Kind: Call, Target: 3727, Callee: 378}}},                                            // 3717 generalRoute
	{Rule: 263, Edges: []Edge{{Kind: Accept, Target: 3719, Set: 16}}},                                              // 3718 generalRoute
	{Rule: 263, Edges: []Edge{{Kind: Call, Target: 3724, Callee: 201}}},                                            // 3719 generalRoute
	{Rule: 263, Edges: []Edge{{Kind: Accept, Target: 3721, Set: 41}}},                                              // 3720 generalRoute
	{Rule: 263, Edges: []Edge{{Kind: Call, Target: 3723, Callee: 201}}},                                            // 3721 generalRoute
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 3720}}},                                                         // 3722 generalRoute
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 3726}}},                                                         // 3723 generalRoute
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 3722}, {Kind: Step, Target: 3725}}},                             // 3724 generalRoute
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 3728}}},                                                         // 3725 generalRoute
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 3724}}},                                                         // 3726 generalRoute
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 3718}, {Kind: Step, Target: 3728}}},                             // 3727 generalRoute
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 527}}},                                                          // 3728 generalRoute
	{Rule: 264, Edges: []Edge{{Kind: Call, Target: 3732, Callee: 270}}},                                            // 3729 ingestOrigin
	{Rule: 264, Edges: []Edge{{Kind: Call, Target: 3732, Callee: 276}}},                                            // 3730 ingestOrigin
	{Rule: 264, Edges: []Edge{{Kind: Step, Target: 3729}, {Kind: Step, Target: 3730}}},                             // 3731 ingestOrigin
	{Rule: 264, Edges: []Edge{{Kind: Step, Target: 3734}}},                                                         // 3732 ingestOrigin
	{Rule: 264, Edges: []Edge{{Kind: Call, Target: 3735, Callee: 303}}},                                            // 3733 ingestOrigin
	{Rule: 264, Edges: []Edge{{Kind: Step, Target: 3733}, {Kind: Step, Target: 3735}}},                             // 3734 ingestOrigin
	{Rule: 264, Edges: []Edge{{Kind: Step, Target: 3736}}},                                                         // 3735 ingestOrigin
	{Rule: 264, Edges: []Edge{{Kind: Call, Target: 3737, Callee: 265}}},                                            // 3736 ingestOrigin
	{Rule: 264, Edges: []Edge{{Kind: Step, Target: 3743}}},                                                         // 3737 ingestOrigin
	{Rule: 264, Edges: []Edge{{Kind: Call, Target: 3740, Callee: 293}}},                                            // 3738 ingestOrigin
	{Rule: 264, Edges: []Edge{{Kind: Call, Target: 3741, Callee: 303}}},                                            // 3739 ingestOrigin
	{Rule: 264, Edges: []Edge{{Kind: Step, Target: 3739}, {Kind: Step, Target: 3741}}},                             // 3740 ingestOrigin
	{Rule: 264, Edges: []Edge{{Kind: Step, Target: 3743}}},                                                         // 3741 ingestOrigin
	{Rule: 264, Edges: []Edge{{Kind: Step, Target: 3731}, {Kind: Step, Target: 3738}}},                             // 3742 ingestOrigin
	{Rule: 264, Edges: []Edge{{Kind: Step, Target: 529}}},                                                          // 3743 ingestOrigin
	{Rule: 265, Edges: []Edge{{Kind: Accept, Target: 3780, Set: 332}}},                                             // 3744 decoding
	{Rule: 265, Edges: []Edge{{Kind: Accept, Target: 3746, Set: 72}}},                                              // 3745 decoding
	{Rule: 265, Edges: []Edge{{Kind: Call, Target: 3781, Callee: 371}}},                                            // 3746 decoding
	{Rule: 265, Edges: []Edge{{Kind: Accept, Target: 3749, Set: 67}}},                                              // 3747 decoding
	{Rule: 265, Edges: []Edge{{Kind: Accept, Target: 3750, Set: 333}}},                                             // 3748 decoding
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3748}, {Kind: Step, Target: 3750}}},                             // 3749 decoding
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3751}}},                                                         // 3750 decoding
	{Rule: 265, Edges: []Edge{{Kind: Accept, Target: 3752, Set: 40}}},                                              // 3751 decoding
	{Rule: 265, Edges: []Edge{{Kind: Call, Target: 3757, Callee: 266}}},                                            // 3752 decoding
	{Rule: 265, Edges: []Edge{{Kind: Accept, Target: 3754, Set: 41}}},                                              // 3753 decoding
	{Rule: 265, Edges: []Edge{{Kind: Call, Target: 3756, Callee: 266}}},                                            // 3754 decoding
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3753}}},                                                         // 3755 decoding
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3759}}},                                                         // 3756 decoding
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3755}, {Kind: Step, Target: 3758}}},                             // 3757 decoding
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3761}}},                                                         // 3758 decoding
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3757}}},                                                         // 3759 decoding
	{Rule: 265, Edges: []Edge{{Kind: Accept, Target: 3762, Set: 41}}},                                              // 3760 decoding
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3760}, {Kind: Step, Target: 3762}}},                             // 3761 decoding
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3763}}},                                                         // 3762 decoding
	{Rule: 265, Edges: []Edge{{Kind: Accept, Target: 3764, Set: 42}}},                                              // 3763 decoding
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3781}}},                                                         // 3764 decoding
	{Rule: 265, Edges: []Edge{{Kind: Call, Target: 3766, Callee: 57}}},                                             // 3765 decoding
	{Rule: 265, Edges: []Edge{{Kind: Accept, Target: 3767, Set: 40}}},                                              // 3766 decoding
	{Rule: 265, Edges: []Edge{{Kind: Call, Target: 3772, Callee: 267}}},                                            // 3767 decoding
	{Rule: 265, Edges: []Edge{{Kind: Accept, Target: 3769, Set: 41}}},                                              // 3768 decoding
	{Rule: 265, Edges: []Edge{{Kind: Call, Target: 3771, Callee: 267}}},                                            // 3769 decoding
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3768}}},                                                         // 3770 decoding
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3774}}},                                                         // 3771 decoding
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3770}, {Kind: Step, Target: 3773}}},                             // 3772 decoding
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3776}}},                                                         // 3773 decoding
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3772}}},                                                         // 3774 decoding
	{Rule: 265, Edges: []Edge{{Kind: Accept, Target: 3777, Set: 41}}},                                              // 3775 decoding
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3775}, {Kind: Step, Target: 3777}}},                             // 3776 decoding
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3778}}},                                                         // 3777 decoding
	{Rule: 265, Edges: []Edge{{Kind: Accept, Target: 3779, Set: 42}}},                                              // 3778 decoding
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3781}}},                                                         // 3779 decoding
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3745}, {Kind: Step, Target: 3747}, {Kind: Step, Target: 3765}}}, // 3780 decoding
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 531}}},                                                          // 3781 decoding
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3783, Callee: 365}}},                                            // 3782 placedField
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3787, Callee: 32}}},                                             // 3783 placedField
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3786, Callee: 268}}},                                            // 3784 placedField
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 3784}}},                                                         // 3785 placedField
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 3789}}},                                                         // 3786 placedField
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 3785}, {Kind: Step, Target: 3788}}},                             // 3787 placedField
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 3797}}},                                                         // 3788 placedField
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 3787}}},                                                         // 3789 placedField
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3794, Callee: 40}}},                                             // 3790 placedField
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3793, Callee: 268}}},                                            // 3791 placedField
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 3791}}},                                                         // 3792 placedField
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 3796}}},                                                         // 3793 placedField
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 3792}, {Kind: Step, Target: 3795}}},                             // 3794 placedField
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 3798}}},                                                         // 3795 placedField
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 3794}}},                                                         // 3796 placedField
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 3790}, {Kind: Step, Target: 3798}}},                             // 3797 placedField
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 533}}},                                                          // 3798 placedField
	{Rule: 267, Edges: []Edge{{Kind: Call, Target: 3800, Callee: 365}}},                                            // 3799 decodedField
	{Rule: 267, Edges: []Edge{{Kind: Call, Target: 3804, Callee: 32}}},                                             // 3800 decodedField
	{Rule: 267, Edges: []Edge{{Kind: Call, Target: 3803, Callee: 268}}},                                            // 3801 decodedField
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 3801}}},                                                         // 3802 decodedField
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 3806}}},                                                         // 3803 decodedField
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 3802}, {Kind: Step, Target: 3805}}},                             // 3804 decodedField
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 535}}},                                                          // 3805 decodedField
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 3804}}},                                                         // 3806 decodedField
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3812, Set: 43}}},                                              // 3807 fieldOption
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3812, Set: 44}}},                                              // 3808 fieldOption
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3810, Set: 88}}},                                              // 3809 fieldOption
	{Rule: 268, Edges: []Edge{{Kind: Call, Target: 3812, Callee: 64}}},                                             // 3810 fieldOption
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 3807}, {Kind: Step, Target: 3808}, {Kind: Step, Target: 3809}}}, // 3811 fieldOption
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 537}}},                                                          // 3812 fieldOption
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3817, Set: 139}}},                                             // 3813 timestamp
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3818, Set: 19}}},                                              // 3814 timestamp
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3816, Set: 18}}},                                              // 3815 timestamp
	{Rule: 269, Edges: []Edge{{Kind: Call, Target: 3818, Callee: 366}}},                                            // 3816 timestamp
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3814}, {Kind: Step, Target: 3815}}},                             // 3817 timestamp
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 539}}},                                                          // 3818 timestamp
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3835, Callee: 271}}},                                            // 3819 ingestSource
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3835, Callee: 274}}},                                            // 3820 ingestSource
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3835, Callee: 275}}},                                            // 3821 ingestSource
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3835, Callee: 278}}},                                            // 3822 ingestSource
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3835, Callee: 281}}},                                            // 3823 ingestSource
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3835, Callee: 282}}},                                            // 3824 ingestSource
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3835, Callee: 283}}},                                            // 3825 ingestSource
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3835, Callee: 284}}},                                            // 3826 ingestSource
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3835, Callee: 285}}},                                            // 3827 ingestSource
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3835, Callee: 289}}},                                            // 3828 ingestSource
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3835, Callee: 290}}},                                            // 3829 ingestSource
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3835, Callee: 291}}},                                            // 3830 ingestSource
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3835, Callee: 292}}},                                            // 3831 ingestSource
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3835, Callee: 286}}},                                            // 3832 ingestSource
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3835, Callee: 287}}},                                            // 3833 ingestSource
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3819}, {Kind: Step, Target: 3820}, {Kind: Step, Target: 3821}, {Kind: Step, Target: 3822}, {Kind: Step, Target: 3823}, {Kind: Step, Target: 3824}, {Kind: Step, Target: 3825}, {Kind: Step, Target: 3826}, {Kind: Step, Target: 3827}, {Kind: Step, Target: 3828}, {Kind: Step, Target: 3829}, {Kind: Step, Target: 3830}, {Kind: Step, Target: 3831}, {Kind: Step, Target: 3832}, {Kind: Step, Target: 3833}}}, // 3834 ingestSource
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 541}}},                                                                                      // 3835 ingestSource
	{Rule: 271, Edges: []Edge{{Kind: Accept, Target: 3837, Set: 140}}},                                                                         // 3836 kafkaSource
	{Rule: 271, Edges: []Edge{{Kind: Call, Target: 3838, Callee: 373}}},                                                                        // 3837 kafkaSource
	{Rule: 271, Edges: []Edge{{Kind: Accept, Target: 3839, Set: 334}}},                                                                         // 3838 kafkaSource
	{Rule: 271, Edges: []Edge{{Kind: Call, Target: 3840, Callee: 168}}},                                                                        // 3839 kafkaSource
	{Rule: 271, Edges: []Edge{{Kind: Accept, Target: 3841, Set: 304}}},                                                                         // 3840 kafkaSource
	{Rule: 271, Edges: []Edge{{Kind: Accept, Target: 3842, Set: 138}}},                                                                         // 3841 kafkaSource
	{Rule: 271, Edges: []Edge{{Kind: Call, Target: 3844, Callee: 273}}},                                                                        // 3842 kafkaSource
	{Rule: 271, Edges: []Edge{{Kind: Call, Target: 3845, Callee: 295}}},                                                                        // 3843 kafkaSource
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 3843}, {Kind: Step, Target: 3845}}},                                                         // 3844 kafkaSource
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 3847}}},                                                                                     // 3845 kafkaSource
	{Rule: 271, Edges: []Edge{{Kind: Call, Target: 3848, Callee: 272}}},                                                                        // 3846 kafkaSource
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 3846}, {Kind: Step, Target: 3848}}},                                                         // 3847 kafkaSource
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 3851}}},                                                                                     // 3848 kafkaSource
	{Rule: 271, Edges: []Edge{{Kind: Accept, Target: 3850, Set: 60}}},                                                                          // 3849 kafkaSource
	{Rule: 271, Edges: []Edge{{Kind: Call, Target: 3852, Callee: 296}}},                                                                        // 3850 kafkaSource
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 3849}, {Kind: Step, Target: 3852}}},                                                         // 3851 kafkaSource
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 543}}},                                                                                      // 3852 kafkaSource
	{Rule: 272, Edges: []Edge{{Kind: Accept, Target: 3854, Set: 32}}},                                                                          // 3853 tombstoneRule
	{Rule: 272, Edges: []Edge{{Kind: Accept, Target: 3855, Set: 335}}},                                                                         // 3854 tombstoneRule
	{Rule: 272, Edges: []Edge{{Kind: Accept, Target: 3856, Set: 336}}},                                                                         // 3855 tombstoneRule
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 545}}},                                                                                      // 3856 tombstoneRule
	{Rule: 273, Edges: []Edge{{Kind: Accept, Target: 3858, Set: 337}}},                                                                         // 3857 kafkaOffset
	{Rule: 273, Edges: []Edge{{Kind: Accept, Target: 3859, Set: 306}}},                                                                         // 3858 kafkaOffset
	{Rule: 273, Edges: []Edge{{Kind: Call, Target: 3862, Callee: 168}}},                                                                        // 3859 kafkaOffset
	{Rule: 273, Edges: []Edge{{Kind: Accept, Target: 3862, Set: 4}}},                                                                           // 3860 kafkaOffset
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3857}, {Kind: Step, Target: 3860}}},                                                         // 3861 kafkaOffset
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 547}}},                                                                                      // 3862 kafkaOffset
	{Rule: 274, Edges: []Edge{{Kind: Accept, Target: 3864, Set: 141}}},                                                                         // 3863 natsSource
	{Rule: 274, Edges: []Edge{{Kind: Call, Target: 3865, Callee: 373}}},                                                                        // 3864 natsSource
	{Rule: 274, Edges: []Edge{{Kind: Accept, Target: 3866, Set: 338}}},                                                                         // 3865 natsSource
	{Rule: 274, Edges: []Edge{{Kind: Call, Target: 3867, Callee: 168}}},                                                                        // 3866 natsSource
	{Rule: 274, Edges: []Edge{{Kind: Accept, Target: 3868, Set: 339}}},                                                                         // 3867 natsSource
	{Rule: 274, Edges: []Edge{{Kind: Accept, Target: 3869, Set: 306}}},                                                                         // 3868 natsSource
	{Rule: 274, Edges: []Edge{{Kind: Call, Target: 3871, Callee: 168}}},                                                                        // 3869 natsSource
	{Rule: 274, Edges: []Edge{{Kind: Call, Target: 3872, Callee: 295}}},                                                                        // 3870 natsSource
	{Rule: 274, Edges: []Edge{{Kind: Step, Target: 3870}, {Kind: Step, Target: 3872}}},                                                         // 3871 natsSource
	{Rule: 274, Edges: []Edge{{Kind: Step, Target: 3875}}},                                                                                     // 3872 natsSource
	{Rule: 274, Edges: []Edge{{Kind: Accept, Target: 3874, Set: 60}}},                                                                          // 3873 natsSource
	{Rule: 274, Edges: []Edge{{Kind: Call, Target: 3876, Callee: 302}}},                                                                        // 3874 natsSource
	{Rule: 274, Edges: []Edge{{Kind: Step, Target: 3873}, {Kind: Step, Target: 3876}}},                                                         // 3875 natsSource
	{Rule: 274, Edges: []Edge{{Kind: Step, Target: 549}}},                                                                                      // 3876 natsSource
	{Rule: 275, Edges: []Edge{{Kind: Accept, Target: 3878, Set: 108}}},                                                                         // 3877 endpointSource
	{Rule: 275, Edges: []Edge{{Kind: Call, Target: 3881, Callee: 375}}},                                                                        // 3878 endpointSource
	{Rule: 275, Edges: []Edge{{Kind: Accept, Target: 3880, Set: 60}}},                                                                          // 3879 endpointSource
	{Rule: 275, Edges: []Edge{{Kind: Call, Target: 3882, Callee: 277}}},                                                                        // 3880 endpointSource
	{Rule: 275, Edges: []Edge{{Kind: Step, Target: 3879}, {Kind: Step, Target: 3882}}},                                                         // 3881 endpointSource
	{Rule: 275, Edges: []Edge{{Kind: Step, Target: 551}}},                                                                                      // 3882 endpointSource
	{Rule: 276, Edges: []Edge{{Kind: Accept, Target: 3884, Set: 108}}},                                                                         // 3883 pathSource
	{Rule: 276, Edges: []Edge{{Kind: Call, Target: 3887, Callee: 76}}},                                                                         // 3884 pathSource
	{Rule: 276, Edges: []Edge{{Kind: Accept, Target: 3886, Set: 32}}},                                                                          // 3885 pathSource
	{Rule: 276, Edges: []Edge{{Kind: Call, Target: 3888, Callee: 374}}},                                                                        // 3886 pathSource
	{Rule: 276, Edges: []Edge{{Kind: Step, Target: 3885}, {Kind: Step, Target: 3888}}},                                                         // 3887 pathSource
	{Rule: 276, Edges: []Edge{{Kind: Step, Target: 3890}}},                                                                                     // 3888 pathSource
	{Rule: 276, Edges: []Edge{{Kind: Call, Target: 3891, Callee: 73}}},                                                                         // 3889 pathSource
	{Rule: 276, Edges: []Edge{{Kind: Step, Target: 3889}, {Kind: Step, Target: 3891}}},                                                         // 3890 pathSource
	{Rule: 276, Edges: []Edge{{Kind: Step, Target: 3894}}},                                                                                     // 3891 pathSource
	{Rule: 276, Edges: []Edge{{Kind: Accept, Target: 3893, Set: 60}}},                                                                          // 3892 pathSource
	{Rule: 276, Edges: []Edge{{Kind: Call, Target: 3895, Callee: 277}}},                                                                        // 3893 pathSource
	{Rule: 276, Edges: []Edge{{Kind: Step, Target: 3892}, {Kind: Step, Target: 3895}}},                                                         // 3894 pathSource
	{Rule: 276, Edges: []Edge{{Kind: Step, Target: 553}}},                                                                                      // 3895 pathSource
	{Rule: 277, Edges: []Edge{{Kind: Call, Target: 3905, Callee: 302}}},                                                                        // 3896 endpointMode
	{Rule: 277, Edges: []Edge{{Kind: Accept, Target: 3899, Set: 287}}},                                                                         // 3897 endpointMode
	{Rule: 277, Edges: []Edge{{Kind: Call, Target: 3900, Callee: 199}}},                                                                        // 3898 endpointMode
	{Rule: 277, Edges: []Edge{{Kind: Step, Target: 3898}, {Kind: Step, Target: 3900}}},                                                         // 3899 endpointMode
	{Rule: 277, Edges: []Edge{{Kind: Step, Target: 3902}}},                                                                                     // 3900 endpointMode
	{Rule: 277, Edges: []Edge{{Kind: Call, Target: 3903, Callee: 197}}},                                                                        // 3901 endpointMode
	{Rule: 277, Edges: []Edge{{Kind: Step, Target: 3901}, {Kind: Step, Target: 3903}}},                                                         // 3902 endpointMode
	{Rule: 277, Edges: []Edge{{Kind: Step, Target: 3905}}},                                                                                     // 3903 endpointMode
	{Rule: 277, Edges: []Edge{{Kind: Step, Target: 3896}, {Kind: Step, Target: 3897}}},                                                         // 3904 endpointMode
	{Rule: 277, Edges: []Edge{{Kind: Step, Target: 555}}},                                                                                      // 3905 endpointMode
	{Rule: 278, Edges: []Edge{{Kind: Accept, Target: 3907, Set: 109}}},                                                                         // 3906 httpSource
	{Rule: 278, Edges: []Edge{{Kind: Call, Target: 3908, Callee: 373}}},                                                                        // 3907 httpSource
	{Rule: 278, Edges: []Edge{{Kind: Accept, Target: 3909, Set: 340}}},                                                                         // 3908 httpSource
	{Rule: 278, Edges: []Edge{{Kind: Call, Target: 3911, Callee: 164}}},                                                                        // 3909 httpSource
	{Rule: 278, Edges: []Edge{{Kind: Call, Target: 3912, Callee: 279}}},                                                                        // 3910 httpSource
	{Rule: 278, Edges: []Edge{{Kind: Step, Target: 3910}, {Kind: Step, Target: 3912}}},                                                         // 3911 httpSource
	{Rule: 278, Edges: []Edge{{Kind: Step, Target: 3914}}},                                                                                     // 3912 httpSource
	{Rule: 278, Edges: []Edge{{Kind: Call, Target: 3915, Callee: 280}}},                                                                        // 3913 httpSource
	{Rule: 278, Edges: []Edge{{Kind: Step, Target: 3913}, {Kind: Step, Target: 3915}}},                                                         // 3914 httpSource
	{Rule: 278, Edges: []Edge{{Kind: Step, Target: 557}}},                                                                                      // 3915 httpSource
	{Rule: 279, Edges: []Edge{{Kind: Accept, Target: 3917, Set: 341}}},                                                                         // 3916 nextPage
	{Rule: 279, Edges: []Edge{{Kind: Accept, Target: 3925, Set: 342}}},                                                                         // 3917 nextPage
	{Rule: 279, Edges: []Edge{{Kind: Accept, Target: 3926, Set: 78}}},                                                                          // 3918 nextPage
	{Rule: 279, Edges: []Edge{{Kind: Accept, Target: 3920, Set: 81}}},                                                                          // 3919 nextPage
	{Rule: 279, Edges: []Edge{{Kind: Accept, Target: 3923, Set: 20}}},                                                                          // 3920 nextPage
	{Rule: 279, Edges: []Edge{{Kind: Accept, Target: 3922, Set: 88}}},                                                                          // 3921 nextPage
	{Rule: 279, Edges: []Edge{{Kind: Accept, Target: 3924, Set: 20}}},                                                                          // 3922 nextPage
	{Rule: 279, Edges: []Edge{{Kind: Step, Target: 3921}, {Kind: Step, Target: 3924}}},                                                         // 3923 nextPage
	{Rule: 279, Edges: []Edge{{Kind: Step, Target: 3926}}},                                                                                     // 3924 nextPage
	{Rule: 279, Edges: []Edge{{Kind: Step, Target: 3918}, {Kind: Step, Target: 3919}}},                                                         // 3925 nextPage
	{Rule: 279, Edges: []Edge{{Kind: Step, Target: 559}}},                                                                                      // 3926 nextPage
	{Rule: 280, Edges: []Edge{{Kind: Accept, Target: 3928, Set: 343}}},                                                                         // 3927 pollCursor
	{Rule: 280, Edges: []Edge{{Kind: Accept, Target: 3929, Set: 81}}},                                                                          // 3928 pollCursor
	{Rule: 280, Edges: []Edge{{Kind: Accept, Target: 3930, Set: 20}}},                                                                          // 3929 pollCursor
	{Rule: 280, Edges: []Edge{{Kind: Accept, Target: 3931, Set: 88}}},                                                                          // 3930 pollCursor
	{Rule: 280, Edges: []Edge{{Kind: Accept, Target: 3932, Set: 20}}},                                                                          // 3931 pollCursor
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 561}}},                                                                                      // 3932 pollCursor
	{Rule: 281, Edges: []Edge{{Kind: Accept, Target: 3934, Set: 144}}},                                                                         // 3933 prometheusSource
	{Rule: 281, Edges: []Edge{{Kind: Call, Target: 3935, Callee: 373}}},                                                                        // 3934 prometheusSource
	{Rule: 281, Edges: []Edge{{Kind: Accept, Target: 3936, Set: 344}}},                                                                         // 3935 prometheusSource
	{Rule: 281, Edges: []Edge{{Kind: Accept, Target: 3937, Set: 20}}},                                                                          // 3936 prometheusSource
	{Rule: 281, Edges: []Edge{{Kind: Accept, Target: 3938, Set: 340}}},                                                                         // 3937 prometheusSource
	{Rule: 281, Edges: []Edge{{Kind: Call, Target: 3939, Callee: 164}}},                                                                        // 3938 prometheusSource
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 563}}},                                                                                      // 3939 prometheusSource
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 3941, Set: 142}}},                                                                         // 3940 pulsarSource
	{Rule: 282, Edges: []Edge{{Kind: Call, Target: 3942, Callee: 373}}},                                                                        // 3941 pulsarSource
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 3943, Set: 334}}},                                                                         // 3942 pulsarSource
	{Rule: 282, Edges: []Edge{{Kind: Call, Target: 3944, Callee: 168}}},                                                                        // 3943 pulsarSource
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 3945, Set: 170}}},                                                                         // 3944 pulsarSource
	{Rule: 282, Edges: []Edge{{Kind: Call, Target: 3947, Callee: 168}}},                                                                        // 3945 pulsarSource
	{Rule: 282, Edges: []Edge{{Kind: Call, Target: 3948, Callee: 295}}},                                                                        // 3946 pulsarSource
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 3946}, {Kind: Step, Target: 3948}}},                                                         // 3947 pulsarSource
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 3951}}},                                                                                     // 3948 pulsarSource
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 3950, Set: 60}}},                                                                          // 3949 pulsarSource
	{Rule: 282, Edges: []Edge{{Kind: Call, Target: 3952, Callee: 296}}},                                                                        // 3950 pulsarSource
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 3949}, {Kind: Step, Target: 3952}}},                                                         // 3951 pulsarSource
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 565}}},                                                                                      // 3952 pulsarSource
	{Rule: 283, Edges: []Edge{{Kind: Accept, Target: 3954, Set: 145}}},                                                                         // 3953 rabbitmqSource
	{Rule: 283, Edges: []Edge{{Kind: Call, Target: 3955, Callee: 373}}},                                                                        // 3954 rabbitmqSource
	{Rule: 283, Edges: []Edge{{Kind: Accept, Target: 3956, Set: 339}}},                                                                         // 3955 rabbitmqSource
	{Rule: 283, Edges: []Edge{{Kind: Call, Target: 3958, Callee: 168}}},                                                                        // 3956 rabbitmqSource
	{Rule: 283, Edges: []Edge{{Kind: Call, Target: 3959, Callee: 295}}},                                                                        // 3957 rabbitmqSource
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 3957}, {Kind: Step, Target: 3959}}},                                                         // 3958 rabbitmqSource
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 3962}}},                                                                                     // 3959 rabbitmqSource
	{Rule: 283, Edges: []Edge{{Kind: Accept, Target: 3961, Set: 60}}},                                                                          // 3960 rabbitmqSource
	{Rule: 283, Edges: []Edge{{Kind: Call, Target: 3963, Callee: 300}}},                                                                        // 3961 rabbitmqSource
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 3960}, {Kind: Step, Target: 3963}}},                                                         // 3962 rabbitmqSource
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 567}}},                                                                                      // 3963 rabbitmqSource
	{Rule: 284, Edges: []Edge{{Kind: Accept, Target: 3965, Set: 149}}},                                                                         // 3964 sqsSource
	{Rule: 284, Edges: []Edge{{Kind: Call, Target: 3966, Callee: 373}}},                                                                        // 3965 sqsSource
	{Rule: 284, Edges: []Edge{{Kind: Accept, Target: 3967, Set: 339}}},                                                                         // 3966 sqsSource
	{Rule: 284, Edges: []Edge{{Kind: Call, Target: 3969, Callee: 168}}},                                                                        // 3967 sqsSource
	{Rule: 284, Edges: []Edge{{Kind: Call, Target: 3970, Callee: 295}}},                                                                        // 3968 sqsSource
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 3968}, {Kind: Step, Target: 3970}}},                                                         // 3969 sqsSource
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 3973}}},                                                                                     // 3970 sqsSource
	{Rule: 284, Edges: []Edge{{Kind: Accept, Target: 3972, Set: 60}}},                                                                          // 3971 sqsSource
	{Rule: 284, Edges: []Edge{{Kind: Call, Target: 3974, Callee: 300}}},                                                                        // 3972 sqsSource
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 3971}, {Kind: Step, Target: 3974}}},                                                         // 3973 sqsSource
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 569}}},                                                                                      // 3974 sqsSource
	{Rule: 285, Edges: []Edge{{Kind: Accept, Target: 3976, Set: 146}}},                                                                         // 3975 redisSource
	{Rule: 285, Edges: []Edge{{Kind: Accept, Target: 3977, Set: 345}}},                                                                         // 3976 redisSource
	{Rule: 285, Edges: []Edge{{Kind: Call, Target: 3978, Callee: 373}}},                                                                        // 3977 redisSource
	{Rule: 285, Edges: []Edge{{Kind: Accept, Target: 3979, Set: 346}}},                                                                         // 3978 redisSource
	{Rule: 285, Edges: []Edge{{Kind: Call, Target: 3982, Callee: 168}}},                                                                        // 3979 redisSource
	{Rule: 285, Edges: []Edge{{Kind: Accept, Target: 3981, Set: 60}}},                                                                          // 3980 redisSource
	{Rule: 285, Edges: []Edge{{Kind: Call, Target: 3983, Callee: 302}}},                                                                        // 3981 redisSource
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 3980}, {Kind: Step, Target: 3983}}},                                                         // 3982 redisSource
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 571}}},                                                                                      // 3983 redisSource
	{Rule: 286, Edges: []Edge{{Kind: Accept, Target: 3985, Set: 141}}},                                                                         // 3984 jetStreamSource
	{Rule: 286, Edges: []Edge{{Kind: Accept, Target: 3986, Set: 347}}},                                                                         // 3985 jetStreamSource
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 3987, Callee: 373}}},                                                                        // 3986 jetStreamSource
	{Rule: 286, Edges: []Edge{{Kind: Accept, Target: 3988, Set: 348}}},                                                                         // 3987 jetStreamSource
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 3989, Callee: 168}}},                                                                        // 3988 jetStreamSource
	{Rule: 286, Edges: []Edge{{Kind: Accept, Target: 3990, Set: 337}}},                                                                         // 3989 jetStreamSource
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 3993, Callee: 168}}},                                                                        // 3990 jetStreamSource
	{Rule: 286, Edges: []Edge{{Kind: Accept, Target: 3992, Set: 338}}},                                                                         // 3991 jetStreamSource
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 3994, Callee: 168}}},                                                                        // 3992 jetStreamSource
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 3991}, {Kind: Step, Target: 3994}}},                                                         // 3993 jetStreamSource
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 3996}}},                                                                                     // 3994 jetStreamSource
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 3997, Callee: 295}}},                                                                        // 3995 jetStreamSource
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 3995}, {Kind: Step, Target: 3997}}},                                                         // 3996 jetStreamSource
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 4000}}},                                                                                     // 3997 jetStreamSource
	{Rule: 286, Edges: []Edge{{Kind: Accept, Target: 3999, Set: 60}}},                                                                          // 3998 jetStreamSource
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 4001, Callee: 296}}},                                                                        // 3999 jetStreamSource
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 3998}, {Kind: Step, Target: 4001}}},                                                         // 4000 jetStreamSource
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 573}}},                                                                                      // 4001 jetStreamSource
	{Rule: 287, Edges: []Edge{{Kind: Accept, Target: 4003, Set: 146}}},                                                                         // 4002 redisStreamSource
	{Rule: 287, Edges: []Edge{{Kind: Accept, Target: 4004, Set: 348}}},                                                                         // 4003 redisStreamSource
	{Rule: 287, Edges: []Edge{{Kind: Call, Target: 4005, Callee: 373}}},                                                                        // 4004 redisStreamSource
	{Rule: 287, Edges: []Edge{{Kind: Accept, Target: 4006, Set: 162}}},                                                                         // 4005 redisStreamSource
	{Rule: 287, Edges: []Edge{{Kind: Call, Target: 4007, Callee: 168}}},                                                                        // 4006 redisStreamSource
	{Rule: 287, Edges: []Edge{{Kind: Accept, Target: 4008, Set: 306}}},                                                                         // 4007 redisStreamSource
	{Rule: 287, Edges: []Edge{{Kind: Call, Target: 4010, Callee: 168}}},                                                                        // 4008 redisStreamSource
	{Rule: 287, Edges: []Edge{{Kind: Call, Target: 4011, Callee: 288}}},                                                                        // 4009 redisStreamSource
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 4009}, {Kind: Step, Target: 4011}}},                                                         // 4010 redisStreamSource
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 4013}}},                                                                                     // 4011 redisStreamSource
	{Rule: 287, Edges: []Edge{{Kind: Call, Target: 4014, Callee: 295}}},                                                                        // 4012 redisStreamSource
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 4012}, {Kind: Step, Target: 4014}}},                                                         // 4013 redisStreamSource
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 4017}}},                                                                                     // 4014 redisStreamSource
	{Rule: 287, Edges: []Edge{{Kind: Accept, Target: 4016, Set: 60}}},                                                                          // 4015 redisStreamSource
	{Rule: 287, Edges: []Edge{{Kind: Call, Target: 4018, Callee: 296}}},                                                                        // 4016 redisStreamSource
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 4015}, {Kind: Step, Target: 4018}}},                                                         // 4017 redisStreamSource
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 575}}},                                                                                      // 4018 redisStreamSource
	{Rule: 288, Edges: []Edge{{Kind: Accept, Target: 4020, Set: 51}}},                                                                          // 4019 payloadField
	{Rule: 288, Edges: []Edge{{Kind: Call, Target: 4021, Callee: 168}}},                                                                        // 4020 payloadField
	{Rule: 288, Edges: []Edge{{Kind: Step, Target: 577}}},                                                                                      // 4021 payloadField
	{Rule: 289, Edges: []Edge{{Kind: Accept, Target: 4023, Set: 147}}},                                                                         // 4022 mqttSource
	{Rule: 289, Edges: []Edge{{Kind: Call, Target: 4024, Callee: 373}}},                                                                        // 4023 mqttSource
	{Rule: 289, Edges: []Edge{{Kind: Accept, Target: 4025, Set: 334}}},                                                                         // 4024 mqttSource
	{Rule: 289, Edges: []Edge{{Kind: Call, Target: 4027, Callee: 168}}},                                                                        // 4025 mqttSource
	{Rule: 289, Edges: []Edge{{Kind: Call, Target: 4028, Callee: 295}}},                                                                        // 4026 mqttSource
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 4026}, {Kind: Step, Target: 4028}}},                                                         // 4027 mqttSource
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 4049}}},                                                                                     // 4028 mqttSource
	{Rule: 289, Edges: []Edge{{Kind: Accept, Target: 4030, Set: 349}}},                                                                         // 4029 mqttSource
	{Rule: 289, Edges: []Edge{{Kind: Accept, Target: 4032, Set: 350}}},                                                                         // 4030 mqttSource
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 4029}, {Kind: Step, Target: 4032}}},                                                         // 4031 mqttSource
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 4035}}},                                                                                     // 4032 mqttSource
	{Rule: 289, Edges: []Edge{{Kind: Accept, Target: 4034, Set: 351}}},                                                                         // 4033 mqttSource
	{Rule: 289, Edges: []Edge{{Kind: Call, Target: 4036, Callee: 163}}},                                                                        // 4034 mqttSource
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 4033}, {Kind: Step, Target: 4036}}},                                                         // 4035 mqttSource
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 4039}}},                                                                                     // 4036 mqttSource
	{Rule: 289, Edges: []Edge{{Kind: Accept, Target: 4038, Set: 60}}},                                                                          // 4037 mqttSource
	{Rule: 289, Edges: []Edge{{Kind: Call, Target: 4040, Callee: 297}}},                                                                        // 4038 mqttSource
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 4037}, {Kind: Step, Target: 4040}}},                                                         // 4039 mqttSource
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 4050}}},                                                                                     // 4040 mqttSource
	{Rule: 289, Edges: []Edge{{Kind: Accept, Target: 4042, Set: 349}}},                                                                         // 4041 mqttSource
	{Rule: 289, Edges: []Edge{{Kind: Accept, Target: 4045, Set: 352}}},                                                                         // 4042 mqttSource
	{Rule: 289, Edges: []Edge{{Kind: Accept, Target: 4044, Set: 351}}},                                                                         // 4043 mqttSource
	{Rule: 289, Edges: []Edge{{Kind: Call, Target: 4046, Callee: 163}}},                                                                        // 4044 mqttSource
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 4043}, {Kind: Step, Target: 4046}}},                                                         // 4045 mqttSource
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 4047}}},                                                                                     // 4046 mqttSource
	{Rule: 289, Edges: []Edge{{Kind: Accept, Target: 4048, Set: 60}}},                                                                          // 4047 mqttSource
	{Rule: 289, Edges: []Edge{{Kind: Call, Target: 4050, Callee: 297}}},                                                                        // 4048 mqttSource
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 4031}, {Kind: Step, Target: 4041}}},                                                         // 4049 mqttSource
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 579}}},                                                                                      // 4050 mqttSource
	{Rule: 290, Edges: []Edge{{Kind: Accept, Target: 4052, Set: 148}}},                                                                         // 4051 zeromqSource
	{Rule: 290, Edges: []Edge{{Kind: Call, Target: 4055, Callee: 373}}},                                                                        // 4052 zeromqSource
	{Rule: 290, Edges: []Edge{{Kind: Accept, Target: 4054, Set: 60}}},                                                                          // 4053 zeromqSource
	{Rule: 290, Edges: []Edge{{Kind: Call, Target: 4056, Callee: 302}}},                                                                        // 4054 zeromqSource
	{Rule: 290, Edges: []Edge{{Kind: Step, Target: 4053}, {Kind: Step, Target: 4056}}},                                                         // 4055 zeromqSource
	{Rule: 290, Edges: []Edge{{Kind: Step, Target: 581}}},                                                                                      // 4056 zeromqSource
	{Rule: 291, Edges: []Edge{{Kind: Accept, Target: 4058, Set: 110}}},                                                                         // 4057 websocketsSource
	{Rule: 291, Edges: []Edge{{Kind: Call, Target: 4061, Callee: 373}}},                                                                        // 4058 websocketsSource
	{Rule: 291, Edges: []Edge{{Kind: Accept, Target: 4060, Set: 60}}},                                                                          // 4059 websocketsSource
	{Rule: 291, Edges: []Edge{{Kind: Call, Target: 4062, Callee: 302}}},                                                                        // 4060 websocketsSource
	{Rule: 291, Edges: []Edge{{Kind: Step, Target: 4059}, {Kind: Step, Target: 4062}}},                                                         // 4061 websocketsSource
	{Rule: 291, Edges: []Edge{{Kind: Step, Target: 583}}},                                                                                      // 4062 websocketsSource
	{Rule: 292, Edges: []Edge{{Kind: Accept, Target: 4064, Set: 74}}},                                                                          // 4063 syslogSource
	{Rule: 292, Edges: []Edge{{Kind: Call, Target: 4067, Callee: 373}}},                                                                        // 4064 syslogSource
	{Rule: 292, Edges: []Edge{{Kind: Accept, Target: 4066, Set: 60}}},                                                                          // 4065 syslogSource
	{Rule: 292, Edges: []Edge{{Kind: Call, Target: 4068, Callee: 302}}},                                                                        // 4066 syslogSource
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 4065}, {Kind: Step, Target: 4068}}},                                                         // 4067 syslogSource
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 585}}},                                                                                      // 4068 syslogSource
	{Rule: 293, Edges: []Edge{{Kind: Accept, Target: 4070, Set: 106}}},                                                                         // 4069 clientSource
	{Rule: 293, Edges: []Edge{{Kind: Accept, Target: 4071, Set: 39}}},                                                                          // 4070 clientSource
	{Rule: 293, Edges: []Edge{{Kind: Call, Target: 4073, Callee: 367}}},                                                                        // 4071 clientSource
	{Rule: 293, Edges: []Edge{{Kind: Call, Target: 4074, Callee: 294}}},                                                                        // 4072 clientSource
	{Rule: 293, Edges: []Edge{{Kind: Step, Target: 4072}, {Kind: Step, Target: 4074}}},                                                         // 4073 clientSource
	{Rule: 293, Edges: []Edge{{Kind: Step, Target: 4077}}},                                                                                     // 4074 clientSource
	{Rule: 293, Edges: []Edge{{Kind: Accept, Target: 4076, Set: 60}}},                                                                          // 4075 clientSource
	{Rule: 293, Edges: []Edge{{Kind: Call, Target: 4078, Callee: 328}}},                                                                        // 4076 clientSource
	{Rule: 293, Edges: []Edge{{Kind: Step, Target: 4075}, {Kind: Step, Target: 4078}}},                                                         // 4077 clientSource
	{Rule: 293, Edges: []Edge{{Kind: Step, Target: 587}}},                                                                                      // 4078 clientSource
	{Rule: 294, Edges: []Edge{{Kind: Accept, Target: 4080, Set: 10}}},                                                                          // 4079 requiredUsers
	{Rule: 294, Edges: []Edge{{Kind: Accept, Target: 4081, Set: 25}}},                                                                          // 4080 requiredUsers
	{Rule: 294, Edges: []Edge{{Kind: Call, Target: 4086, Callee: 395}}},                                                                        // 4081 requiredUsers
	{Rule: 294, Edges: []Edge{{Kind: Accept, Target: 4083, Set: 41}}},                                                                          // 4082 requiredUsers
	{Rule: 294, Edges: []Edge{{Kind: Call, Target: 4085, Callee: 395}}},                                                                        // 4083 requiredUsers
	{Rule: 294, Edges: []Edge{{Kind: Step, Target: 4082}}},                                                                                     // 4084 requiredUsers
	{Rule: 294, Edges: []Edge{{Kind: Step, Target: 4088}}},                                                                                     // 4085 requiredUsers
	{Rule: 294, Edges: []Edge{{Kind: Step, Target: 4084}, {Kind: Step, Target: 4087}}},                                                         // 4086 requiredUsers
	{Rule: 294, Edges: []Edge{{Kind: Step, Target: 589}}},                                                                                      // 4087 requiredUsers
	{Rule: 294, Edges: []Edge{{Kind: Step, Target: 4086}}},                                                                                     // 4088 requiredUsers
	{Rule: 295, Edges: []Edge{{Kind: Accept, Target: 4090, Set: 130}}},                                                                         // 4089 instances
	{Rule: 295, Edges: []Edge{{Kind: Call, Target: 4091, Callee: 162}}},                                                                        // 4090 instances
	{Rule: 295, Edges: []Edge{{Kind: Step, Target: 591}}},                                                                                      // 4091 instances
	{Rule: 296, Edges: []Edge{{Kind: Call, Target: 4096, Callee: 298}}},                                                                        // 4092 logMode
	{Rule: 296, Edges: []Edge{{Kind: Call, Target: 4096, Callee: 300}}},                                                                        // 4093 logMode
	{Rule: 296, Edges: []Edge{{Kind: Call, Target: 4096, Callee: 301}}},                                                                        // 4094 logMode
	{Rule: 296, Edges: []Edge{{Kind: Step, Target: 4092}, {Kind: Step, Target: 4093}, {Kind: Step, Target: 4094}}},                             // 4095 logMode
	{Rule: 296, Edges: []Edge{{Kind: Step, Target: 593}}},                                                                                      // 4096 logMode
	{Rule: 297, Edges: []Edge{{Kind: Call, Target: 4100, Callee: 296}}},                                                                        // 4097 mqttMode
	{Rule: 297, Edges: []Edge{{Kind: Call, Target: 4100, Callee: 302}}},                                                                        // 4098 mqttMode
	{Rule: 297, Edges: []Edge{{Kind: Step, Target: 4097}, {Kind: Step, Target: 4098}}},                                                         // 4099 mqttMode
	{Rule: 297, Edges: []Edge{{Kind: Step, Target: 595}}},                                                                                      // 4100 mqttMode
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 4103, Set: 287}}},                                                                         // 4101 ackParallel
	{Rule: 298, Edges: []Edge{{Kind: Call, Target: 4104, Callee: 199}}},                                                                        // 4102 ackParallel
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 4102}, {Kind: Step, Target: 4104}}},                                                         // 4103 ackParallel
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 4106}}},                                                                                     // 4104 ackParallel
	{Rule: 298, Edges: []Edge{{Kind: Call, Target: 4107, Callee: 299}}},                                                                        // 4105 ackParallel
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 4105}, {Kind: Step, Target: 4107}}},                                                         // 4106 ackParallel
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 4109}}},                                                                                     // 4107 ackParallel
	{Rule: 298, Edges: []Edge{{Kind: Call, Target: 4110, Callee: 197}}},                                                                        // 4108 ackParallel
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 4108}, {Kind: Step, Target: 4110}}},                                                         // 4109 ackParallel
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 4112}}},                                                                                     // 4110 ackParallel
	{Rule: 298, Edges: []Edge{{Kind: Call, Target: 4113, Callee: 196}}},                                                                        // 4111 ackParallel
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 4111}, {Kind: Step, Target: 4113}}},                                                         // 4112 ackParallel
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 597}}},                                                                                      // 4113 ackParallel
	{Rule: 299, Edges: []Edge{{Kind: Accept, Target: 4115, Set: 172}}},                                                                         // 4114 batchTimeout
	{Rule: 299, Edges: []Edge{{Kind: Accept, Target: 4116, Set: 118}}},                                                                         // 4115 batchTimeout
	{Rule: 299, Edges: []Edge{{Kind: Call, Target: 4117, Callee: 164}}},                                                                        // 4116 batchTimeout
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 599}}},                                                                                      // 4117 batchTimeout
	{Rule: 300, Edges: []Edge{{Kind: Accept, Target: 4119, Set: 287}}},                                                                         // 4118 ackSequential
	{Rule: 300, Edges: []Edge{{Kind: Accept, Target: 4121, Set: 288}}},                                                                         // 4119 ackSequential
	{Rule: 300, Edges: []Edge{{Kind: Call, Target: 4122, Callee: 197}}},                                                                        // 4120 ackSequential
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 4120}, {Kind: Step, Target: 4122}}},                                                         // 4121 ackSequential
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 4124}}},                                                                                     // 4122 ackSequential
	{Rule: 300, Edges: []Edge{{Kind: Call, Target: 4125, Callee: 196}}},                                                                        // 4123 ackSequential
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 4123}, {Kind: Step, Target: 4125}}},                                                         // 4124 ackSequential
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 601}}},                                                                                      // 4125 ackSequential
	{Rule: 301, Edges: []Edge{{Kind: Accept, Target: 4127, Set: 353}}},                                                                         // 4126 noAckParallel
	{Rule: 301, Edges: []Edge{{Kind: Accept, Target: 4128, Set: 289}}},                                                                         // 4127 noAckParallel
	{Rule: 301, Edges: []Edge{{Kind: Step, Target: 603}}},                                                                                      // 4128 noAckParallel
	{Rule: 302, Edges: []Edge{{Kind: Accept, Target: 4130, Set: 353}}},                                                                         // 4129 noAckSequential
	{Rule: 302, Edges: []Edge{{Kind: Accept, Target: 4131, Set: 288}}},                                                                         // 4130 noAckSequential
	{Rule: 302, Edges: []Edge{{Kind: Step, Target: 605}}},                                                                                      // 4131 noAckSequential
	{Rule: 303, Edges: []Edge{{Kind: Accept, Target: 4133, Set: 32}}},                                                                          // 4132 quiesce
	{Rule: 303, Edges: []Edge{{Kind: Accept, Target: 4134, Set: 354}}},                                                                         // 4133 quiesce
	{Rule: 303, Edges: []Edge{{Kind: Call, Target: 4135, Callee: 304}}},                                                                        // 4134 quiesce
	{Rule: 303, Edges: []Edge{{Kind: Step, Target: 607}}},                                                                                      // 4135 quiesce
	{Rule: 304, Edges: []Edge{{Kind: Accept, Target: 4153, Set: 355}}},                                                                         // 4136 quiesceMode
	{Rule: 304, Edges: []Edge{{Kind: Accept, Target: 4138, Set: 356}}},                                                                         // 4137 quiesceMode
	{Rule: 304, Edges: []Edge{{Kind: Accept, Target: 4139, Set: 85}}},                                                                          // 4138 quiesceMode
	{Rule: 304, Edges: []Edge{{Kind: Accept, Target: 4140, Set: 269}}},                                                                         // 4139 quiesceMode
	{Rule: 304, Edges: []Edge{{Kind: Call, Target: 4145, Callee: 166}}},                                                                        // 4140 quiesceMode
	{Rule: 304, Edges: []Edge{{Kind: Accept, Target: 4142, Set: 32}}},                                                                          // 4141 quiesceMode
	{Rule: 304, Edges: []Edge{{Kind: Accept, Target: 4143, Set: 357}}},                                                                         // 4142 quiesceMode
	{Rule: 304, Edges: []Edge{{Kind: Accept, Target: 4144, Set: 52}}},                                                                          // 4143 quiesceMode
	{Rule: 304, Edges: []Edge{{Kind: Accept, Target: 4146, Set: 358}}},                                                                         // 4144 quiesceMode
	{Rule: 304, Edges: []Edge{{Kind: Step, Target: 4141}, {Kind: Step, Target: 4146}}},                                                         // 4145 quiesceMode
	{Rule: 304, Edges: []Edge{{Kind: Step, Target: 4153}}},                                                                                     // 4146 quiesceMode
	{Rule: 304, Edges: []Edge{{Kind: Accept, Target: 4153, Set: 52}}},                                                                          // 4147 quiesceMode
	{Rule: 304, Edges: []Edge{{Kind: Accept, Target: 4149, Set: 359}}},                                                                         // 4148 quiesceMode
	{Rule: 304, Edges: []Edge{{Kind: Accept, Target: 4150, Set: 285}}},                                                                         // 4149 quiesceMode
	{Rule: 304, Edges: []Edge{{Kind: Accept, Target: 4151, Set: 360}}},                                                                         // 4150 quiesceMode
	{Rule: 304, Edges: []Edge{{Kind: Call, Target: 4153, Callee: 164}}},                                                                        // 4151 quiesceMode
	{Rule: 304, Edges: []Edge{{Kind: Step, Target: 4136}, {Kind: Step, Target: 4137}, {Kind: Step, Target: 4147}, {Kind: Step, Target: 4148}}}, // 4152 quiesceMode
	{Rule: 304, Edges: []Edge{{Kind: Step, Target: 609}}},                                                                                      // 4153 quiesceMode
	{Rule: 305, Edges: []Edge{{Kind: Accept, Target: 4155, Set: 361}}},                                                                         // 4154 ingestorEntity
	{Rule: 305, Edges: []Edge{{Kind: Accept, Target: 4174, Set: 334}}},                                                                         // 4155 ingestorEntity
	{Rule: 305, Edges: []Edge{{Kind: Accept, Target: 4157, Set: 362}}},                                                                         // 4156 ingestorEntity
	{Rule: 305, Edges: []Edge{{Kind: Accept, Target: 4174, Set: 339}}},                                                                         // 4157 ingestorEntity
	{Rule: 305, Edges: []Edge{{Kind: Accept, Target: 4159, Set: 146}}},                                                                         // 4158 ingestorEntity
	{Rule: 305, Edges: []Edge{{Kind: Accept, Target: 4174, Set: 363}}},                                                                         // 4159 ingestorEntity
	{Rule: 305, Edges: []Edge{{Kind: Accept, Target: 4161, Set: 141}}},                                                                         // 4160 ingestorEntity
	{Rule: 305, Edges: []Edge{{Kind: Accept, Target: 4174, Set: 364}}},                                                                         // 4161 ingestorEntity
	{Rule: 305, Edges: []Edge{{Kind: Accept, Target: 4163, Set: 144}}},                                                                         // 4162 ingestorEntity
	{Rule: 305, Edges: []Edge{{Kind: Accept, Target: 4174, Set: 344}}},                                                                         // 4163 ingestorEntity
	{Rule: 305, Edges: []Edge{{Kind: Accept, Target: 4165, Set: 148}}},                                                                         // 4164 ingestorEntity
	{Rule: 305, Edges: []Edge{{Kind: Accept, Target: 4174, Set: 365}}},                                                                         // 4165 ingestorEntity
	{Rule: 305, Edges: []Edge{{Kind: Accept, Target: 4167, Set: 109}}},                                                                         // 4166 ingestorEntity
	{Rule: 305, Edges: []Edge{{Kind: Accept, Target: 4174, Set: 366}}},                                                                         // 4167 ingestorEntity
	{Rule: 305, Edges: []Edge{{Kind: Accept, Target: 4169, Set: 110}}},                                                                         // 4168 ingestorEntity
	{Rule: 305, Edges: []Edge{{Kind: Accept, Target: 4174, Set: 367}}},                                                                         // 4169 ingestorEntity
	{Rule: 305, Edges: []Edge{{Kind: Accept, Target: 4171, Set: 74}}},                                                                          // 4170 ingestorEntity
	{Rule: 305, Edges: []Edge{{Kind: Accept, Target: 4174, Set: 368}}},                                                                         // 4171 ingestorEntity
	{Rule: 305, Edges: []Edge{{Kind: Accept, Target: 4174, Set: 106}}},                                                                         // 4172 ingestorEntity
	{Rule: 305, Edges: []Edge{{Kind: Step, Target: 4154}, {Kind: Step, Target: 4156}, {Kind: Step, Target: 4158}, {Kind: Step, Target: 4160}, {Kind: Step, Target: 4162}, {Kind: Step, Target: 4164}, {Kind: Step, Target: 4166}, {Kind: Step, Target: 4168}, {Kind: Step, Target: 4170}, {Kind: Step, Target: 4172}}}, // 4173 ingestorEntity
	{Rule: 305, Edges: []Edge{{Kind: Step, Target: 611}}},                                                          // 4174 ingestorEntity
	{Rule: 306, Edges: []Edge{{Kind: Call, Target: 4177, Callee: 305}}},                                            // 4175 alterIngestor
	{Rule: 306, Edges: []Edge{{Kind: Step, Target: 4175}, {Kind: Step, Target: 4177}}},                             // 4176 alterIngestor
	{Rule: 306, Edges: []Edge{{Kind: Step, Target: 4178}}},                                                         // 4177 alterIngestor
	{Rule: 306, Edges: []Edge{{Kind: Accept, Target: 4179, Set: 175}}},                                             // 4178 alterIngestor
	{Rule: 306, Edges: []Edge{{Kind: Call, Target: 4180, Callee: 379}}},                                            // 4179 alterIngestor
	{Rule: 306, Edges: []Edge{{Kind: Call, Target: 4185, Callee: 307}}},                                            // 4180 alterIngestor
	{Rule: 306, Edges: []Edge{{Kind: Accept, Target: 4182, Set: 41}}},                                              // 4181 alterIngestor
	{Rule: 306, Edges: []Edge{{Kind: Call, Target: 4184, Callee: 307}}},                                            // 4182 alterIngestor
	{Rule: 306, Edges: []Edge{{Kind: Step, Target: 4181}}},                                                         // 4183 alterIngestor
	{Rule: 306, Edges: []Edge{{Kind: Step, Target: 4187}}},                                                         // 4184 alterIngestor
	{Rule: 306, Edges: []Edge{{Kind: Step, Target: 4183}, {Kind: Step, Target: 4186}}},                             // 4185 alterIngestor
	{Rule: 306, Edges: []Edge{{Kind: Step, Target: 613}}},                                                          // 4186 alterIngestor
	{Rule: 306, Edges: []Edge{{Kind: Step, Target: 4185}}},                                                         // 4187 alterIngestor
	{Rule: 307, Edges: []Edge{{Kind: Accept, Target: 4189, Set: 16}}},                                              // 4188 ingestorOperation
	{Rule: 307, Edges: []Edge{{Kind: Accept, Target: 4192, Set: 30}}},                                              // 4189 ingestorOperation
	{Rule: 307, Edges: []Edge{{Kind: Call, Target: 4193, Callee: 270}}},                                            // 4190 ingestorOperation
	{Rule: 307, Edges: []Edge{{Kind: Call, Target: 4193, Callee: 293}}},                                            // 4191 ingestorOperation
	{Rule: 307, Edges: []Edge{{Kind: Step, Target: 4190}, {Kind: Step, Target: 4191}}},                             // 4192 ingestorOperation
	{Rule: 307, Edges: []Edge{{Kind: Step, Target: 4227}}},                                                         // 4193 ingestorOperation
	{Rule: 307, Edges: []Edge{{Kind: Accept, Target: 4195, Set: 16}}},                                              // 4194 ingestorOperation
	{Rule: 307, Edges: []Edge{{Kind: Accept, Target: 4196, Set: 332}}},                                             // 4195 ingestorOperation
	{Rule: 307, Edges: []Edge{{Kind: Accept, Target: 4197, Set: 72}}},                                              // 4196 ingestorOperation
	{Rule: 307, Edges: []Edge{{Kind: Call, Target: 4227, Callee: 371}}},                                            // 4197 ingestorOperation
	{Rule: 307, Edges: []Edge{{Kind: Accept, Target: 4199, Set: 16}}},                                              // 4198 ingestorOperation
	{Rule: 307, Edges: []Edge{{Kind: Call, Target: 4227, Callee: 269}}},                                            // 4199 ingestorOperation
	{Rule: 307, Edges: []Edge{{Kind: Accept, Target: 4201, Set: 52}}},                                              // 4200 ingestorOperation
	{Rule: 307, Edges: []Edge{{Kind: Accept, Target: 4227, Set: 139}}},                                             // 4201 ingestorOperation
	{Rule: 307, Edges: []Edge{{Kind: Accept, Target: 4203, Set: 16}}},                                              // 4202 ingestorOperation
	{Rule: 307, Edges: []Edge{{Kind: Accept, Target: 4204, Set: 270}}},                                             // 4203 ingestorOperation
	{Rule: 307, Edges: []Edge{{Kind: Call, Target: 4227, Callee: 182}}},                                            // 4204 ingestorOperation
	{Rule: 307, Edges: []Edge{{Kind: Accept, Target: 4206, Set: 52}}},                                              // 4205 ingestorOperation
	{Rule: 307, Edges: []Edge{{Kind: Accept, Target: 4207, Set: 270}}},                                             // 4206 ingestorOperation
	{Rule: 307, Edges: []Edge{{Kind: Accept, Target: 4227, Set: 198}}},                                             // 4207 ingestorOperation
	{Rule: 307, Edges: []Edge{{Kind: Accept, Target: 4209, Set: 296}}},                                             // 4208 ingestorOperation
	{Rule: 307, Edges: []Edge{{Kind: Accept, Target: 4210, Set: 297}}},                                             // 4209 ingestorOperation
	{Rule: 307, Edges: []Edge{{Kind: Call, Target: 4227, Callee: 212}}},                                            // 4210 ingestorOperation
	{Rule: 307, Edges: []Edge{{Kind: Accept, Target: 4212, Set: 52}}},                                              // 4211 ingestorOperation
	{Rule: 307, Edges: []Edge{{Kind: Accept, Target: 4213, Set: 297}}},                                             // 4212 ingestorOperation
	{Rule: 307, Edges: []Edge{{Kind: Accept, Target: 4214, Set: 28}}},                                              // 4213 ingestorOperation
	{Rule: 307, Edges: []Edge{{Kind: Call, Target: 4227, Callee: 378}}},                                            // 4214 ingestorOperation
	{Rule: 307, Edges: []Edge{{Kind: Accept, Target: 4216, Set: 16}}},                                              // 4215 ingestorOperation
	{Rule: 307, Edges: []Edge{{Kind: Accept, Target: 4217, Set: 293}}},                                             // 4216 ingestorOperation
	{Rule: 307, Edges: []Edge{{Kind: Accept, Target: 4221, Set: 290}}},                                             // 4217 ingestorOperation
	{Rule: 307, Edges: []Edge{{Kind: Accept, Target: 4222, Set: 291}}},                                             // 4218 ingestorOperation
	{Rule: 307, Edges: []Edge{{Kind: Accept, Target: 4222, Set: 292}}},                                             // 4219 ingestorOperation
	{Rule: 307, Edges: []Edge{{Kind: Call, Target: 4222, Callee: 263}}},                                            // 4220 ingestorOperation
	{Rule: 307, Edges: []Edge{{Kind: Step, Target: 4218}, {Kind: Step, Target: 4219}, {Kind: Step, Target: 4220}}}, // 4221 ingestorOperation
	{Rule: 307, Edges: []Edge{{Kind: Step, Target: 4227}}},                                                         // 4222 ingestorOperation
	{Rule: 307, Edges: []Edge{{Kind: Accept, Target: 4224, Set: 16}}},                                              // 4223 ingestorOperation
	{Rule: 307, Edges: []Edge{{Kind: Accept, Target: 4225, Set: 354}}},                                             // 4224 ingestorOperation
	{Rule: 307, Edges: []Edge{{Kind: Call, Target: 4227, Callee: 304}}},                                            // 4225 ingestorOperation
	{Rule: 307, Edges: []Edge{{Kind: Step, Target: 4188}, {Kind: Step, Target: 4194}, {Kind: Step, Target: 4198}, {Kind: Step, Target: 4200}, {Kind: Step, Target: 4202}, {Kind: Step, Target: 4205}, {Kind: Step, Target: 4208}, {Kind: Step, Target: 4211}, {Kind: Step, Target: 4215}, {Kind: Step, Target: 4223}}}, // 4226 ingestorOperation
	{Rule: 307, Edges: []Edge{{Kind: Step, Target: 615}}},                                                                                      // 4227 ingestorOperation
	{Rule: 308, Edges: []Edge{{Kind: Accept, Target: 4229, Set: 179}}},                                                                         // 4228 createEmitter
	{Rule: 308, Edges: []Edge{{Kind: Call, Target: 4230, Callee: 363}}},                                                                        // 4229 createEmitter
	{Rule: 308, Edges: []Edge{{Kind: Accept, Target: 4231, Set: 30}}},                                                                          // 4230 createEmitter
	{Rule: 308, Edges: []Edge{{Kind: Call, Target: 4233, Callee: 178}}},                                                                        // 4231 createEmitter
	{Rule: 308, Edges: []Edge{{Kind: Call, Target: 4234, Callee: 309}}},                                                                        // 4232 createEmitter
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 4232}, {Kind: Step, Target: 4234}}},                                                         // 4233 createEmitter
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 4238}}},                                                                                     // 4234 createEmitter
	{Rule: 308, Edges: []Edge{{Kind: Call, Target: 4237, Callee: 184}}},                                                                        // 4235 createEmitter
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 4235}}},                                                                                     // 4236 createEmitter
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 4240}}},                                                                                     // 4237 createEmitter
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 4236}, {Kind: Step, Target: 4239}}},                                                         // 4238 createEmitter
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 4241}}},                                                                                     // 4239 createEmitter
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 4238}}},                                                                                     // 4240 createEmitter
	{Rule: 308, Edges: []Edge{{Kind: Accept, Target: 4242, Set: 28}}},                                                                          // 4241 createEmitter
	{Rule: 308, Edges: []Edge{{Kind: Call, Target: 4244, Callee: 310}}},                                                                        // 4242 createEmitter
	{Rule: 308, Edges: []Edge{{Kind: Call, Target: 4245, Callee: 195}}},                                                                        // 4243 createEmitter
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 4243}, {Kind: Step, Target: 4245}}},                                                         // 4244 createEmitter
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 4247}}},                                                                                     // 4245 createEmitter
	{Rule: 308, Edges: []Edge{{Kind: Call, Target: 4248, Callee: 200}}},                                                                        // 4246 createEmitter
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 4246}, {Kind: Step, Target: 4248}}},                                                         // 4247 createEmitter
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 4250}}},                                                                                     // 4248 createEmitter
	{Rule: 308, Edges: []Edge{{Kind: Call, Target: 4251, Callee: 202}}},                                                                        // 4249 createEmitter
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 4249}, {Kind: Step, Target: 4251}}},                                                         // 4250 createEmitter
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 617}}},                                                                                      // 4251 createEmitter
	{Rule: 309, Edges: []Edge{{Kind: Accept, Target: 4253, Set: 130}}},                                                                         // 4252 perPartition
	{Rule: 309, Edges: []Edge{{Kind: Accept, Target: 4254, Set: 369}}},                                                                         // 4253 perPartition
	{Rule: 309, Edges: []Edge{{Kind: Accept, Target: 4255, Set: 370}}},                                                                         // 4254 perPartition
	{Rule: 309, Edges: []Edge{{Kind: Step, Target: 619}}},                                                                                      // 4255 perPartition
	{Rule: 310, Edges: []Edge{{Kind: Call, Target: 4257, Callee: 312}}},                                                                        // 4256 emitTarget
	{Rule: 310, Edges: []Edge{{Kind: Call, Target: 4258, Callee: 311}}},                                                                        // 4257 emitTarget
	{Rule: 310, Edges: []Edge{{Kind: Call, Target: 4259, Callee: 187}}},                                                                        // 4258 emitTarget
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 4283}}},                                                                                     // 4259 emitTarget
	{Rule: 310, Edges: []Edge{{Kind: Call, Target: 4263, Callee: 332}}},                                                                        // 4260 emitTarget
	{Rule: 310, Edges: []Edge{{Kind: Accept, Target: 4262, Set: 60}}},                                                                          // 4261 emitTarget
	{Rule: 310, Edges: []Edge{{Kind: Call, Target: 4264, Callee: 352}}},                                                                        // 4262 emitTarget
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 4261}, {Kind: Step, Target: 4264}}},                                                         // 4263 emitTarget
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 4266}}},                                                                                     // 4264 emitTarget
	{Rule: 310, Edges: []Edge{{Kind: Call, Target: 4267, Callee: 182}}},                                                                        // 4265 emitTarget
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 4265}, {Kind: Step, Target: 4267}}},                                                         // 4266 emitTarget
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 4283}}},                                                                                     // 4267 emitTarget
	{Rule: 310, Edges: []Edge{{Kind: Call, Target: 4272, Callee: 350}}},                                                                        // 4268 emitTarget
	{Rule: 310, Edges: []Edge{{Kind: Call, Target: 4273, Callee: 311}}},                                                                        // 4269 emitTarget
	{Rule: 310, Edges: []Edge{{Kind: Accept, Target: 4271, Set: 77}}},                                                                          // 4270 emitTarget
	{Rule: 310, Edges: []Edge{{Kind: Accept, Target: 4273, Set: 371}}},                                                                         // 4271 emitTarget
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 4269}, {Kind: Step, Target: 4270}}},                                                         // 4272 emitTarget
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 4274}}},                                                                                     // 4273 emitTarget
	{Rule: 310, Edges: []Edge{{Kind: Call, Target: 4276, Callee: 187}}},                                                                        // 4274 emitTarget
	{Rule: 310, Edges: []Edge{{Kind: Call, Target: 4277, Callee: 354}}},                                                                        // 4275 emitTarget
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 4275}, {Kind: Step, Target: 4277}}},                                                         // 4276 emitTarget
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 4283}}},                                                                                     // 4277 emitTarget
	{Rule: 310, Edges: []Edge{{Kind: Call, Target: 4279, Callee: 353}}},                                                                        // 4278 emitTarget
	{Rule: 310, Edges: []Edge{{Kind: Call, Target: 4280, Callee: 187}}},                                                                        // 4279 emitTarget
	{Rule: 310, Edges: []Edge{{Kind: Call, Target: 4281, Callee: 354}}},                                                                        // 4280 emitTarget
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 4283}}},                                                                                     // 4281 emitTarget
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 4256}, {Kind: Step, Target: 4260}, {Kind: Step, Target: 4268}, {Kind: Step, Target: 4278}}}, // 4282 emitTarget
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 621}}},                                                                                      // 4283 emitTarget
	{Rule: 311, Edges: []Edge{{Kind: Accept, Target: 4292, Set: 87}}},                                                                          // 4284 emitEncoding
	{Rule: 311, Edges: []Edge{{Kind: Accept, Target: 4286, Set: 72}}},                                                                          // 4285 emitEncoding
	{Rule: 311, Edges: []Edge{{Kind: Call, Target: 4293, Callee: 371}}},                                                                        // 4286 emitEncoding
	{Rule: 311, Edges: []Edge{{Kind: Accept, Target: 4290, Set: 67}}},                                                                          // 4287 emitEncoding
	{Rule: 311, Edges: []Edge{{Kind: Accept, Target: 4289, Set: 63}}},                                                                          // 4288 emitEncoding
	{Rule: 311, Edges: []Edge{{Kind: Call, Target: 4291, Callee: 366}}},                                                                        // 4289 emitEncoding
	{Rule: 311, Edges: []Edge{{Kind: Step, Target: 4288}, {Kind: Step, Target: 4291}}},                                                         // 4290 emitEncoding
	{Rule: 311, Edges: []Edge{{Kind: Step, Target: 4293}}},                                                                                     // 4291 emitEncoding
	{Rule: 311, Edges: []Edge{{Kind: Step, Target: 4285}, {Kind: Step, Target: 4287}}},                                                         // 4292 emitEncoding
	{Rule: 311, Edges: []Edge{{Kind: Step, Target: 623}}},                                                                                      // 4293 emitEncoding
	{Rule: 312, Edges: []Edge{{Kind: Call, Target: 4307, Callee: 313}}},                                                                        // 4294 codecSink
	{Rule: 312, Edges: []Edge{{Kind: Call, Target: 4307, Callee: 314}}},                                                                        // 4295 codecSink
	{Rule: 312, Edges: []Edge{{Kind: Call, Target: 4307, Callee: 315}}},                                                                        // 4296 codecSink
	{Rule: 312, Edges: []Edge{{Kind: Call, Target: 4307, Callee: 316}}},                                                                        // 4297 codecSink
	{Rule: 312, Edges: []Edge{{Kind: Call, Target: 4307, Callee: 317}}},                                                                        // 4298 codecSink
	{Rule: 312, Edges: []Edge{{Kind: Call, Target: 4307, Callee: 318}}},                                                                        // 4299 codecSink
	{Rule: 312, Edges: []Edge{{Kind: Call, Target: 4307, Callee: 319}}},                                                                        // 4300 codecSink
	{Rule: 312, Edges: []Edge{{Kind: Call, Target: 4307, Callee: 320}}},                                                                        // 4301 codecSink
	{Rule: 312, Edges: []Edge{{Kind: Call, Target: 4307, Callee: 321}}},                                                                        // 4302 codecSink
	{Rule: 312, Edges: []Edge{{Kind: Call, Target: 4307, Callee: 325}}},                                                                        // 4303 codecSink
	{Rule: 312, Edges: []Edge{{Kind: Call, Target: 4307, Callee: 326}}},                                                                        // 4304 codecSink
	{Rule: 312, Edges: []Edge{{Kind: Call, Target: 4307, Callee: 341}}},                                                                        // 4305 codecSink
	{Rule: 312, Edges: []Edge{{Kind: Step, Target: 4294}, {Kind: Step, Target: 4295}, {Kind: Step, Target: 4296}, {Kind: Step, Target: 4297}, {Kind: Step, Target: 4298}, {Kind: Step, Target: 4299}, {Kind: Step, Target: 4300}, {Kind: Step, Target: 4301}, {Kind: Step, Target: 4302}, {Kind: Step, Target: 4303}, {Kind: Step, Target: 4304}, {Kind: Step, Target: 4305}}}, // 4306 codecSink
	{Rule: 312, Edges: []Edge{{Kind: Step, Target: 625}}},                                                          // 4307 codecSink
	{Rule: 313, Edges: []Edge{{Kind: Accept, Target: 4309, Set: 140}}},                                             // 4308 kafkaSink
	{Rule: 313, Edges: []Edge{{Kind: Call, Target: 4310, Callee: 373}}},                                            // 4309 kafkaSink
	{Rule: 313, Edges: []Edge{{Kind: Accept, Target: 4311, Set: 334}}},                                             // 4310 kafkaSink
	{Rule: 313, Edges: []Edge{{Kind: Call, Target: 4314, Callee: 168}}},                                            // 4311 kafkaSink
	{Rule: 313, Edges: []Edge{{Kind: Accept, Target: 4313, Set: 60}}},                                              // 4312 kafkaSink
	{Rule: 313, Edges: []Edge{{Kind: Call, Target: 4315, Callee: 329}}},                                            // 4313 kafkaSink
	{Rule: 313, Edges: []Edge{{Kind: Step, Target: 4312}, {Kind: Step, Target: 4315}}},                             // 4314 kafkaSink
	{Rule: 313, Edges: []Edge{{Kind: Step, Target: 627}}},                                                          // 4315 kafkaSink
	{Rule: 314, Edges: []Edge{{Kind: Accept, Target: 4317, Set: 141}}},                                             // 4316 natsSink
	{Rule: 314, Edges: []Edge{{Kind: Call, Target: 4318, Callee: 373}}},                                            // 4317 natsSink
	{Rule: 314, Edges: []Edge{{Kind: Accept, Target: 4319, Set: 338}}},                                             // 4318 natsSink
	{Rule: 314, Edges: []Edge{{Kind: Call, Target: 4320, Callee: 168}}},                                            // 4319 natsSink
	{Rule: 314, Edges: []Edge{{Kind: Accept, Target: 4321, Set: 60}}},                                              // 4320 natsSink
	{Rule: 314, Edges: []Edge{{Kind: Call, Target: 4322, Callee: 331}}},                                            // 4321 natsSink
	{Rule: 314, Edges: []Edge{{Kind: Step, Target: 629}}},                                                          // 4322 natsSink
	{Rule: 315, Edges: []Edge{{Kind: Accept, Target: 4324, Set: 142}}},                                             // 4323 pulsarSink
	{Rule: 315, Edges: []Edge{{Kind: Call, Target: 4325, Callee: 373}}},                                            // 4324 pulsarSink
	{Rule: 315, Edges: []Edge{{Kind: Accept, Target: 4326, Set: 334}}},                                             // 4325 pulsarSink
	{Rule: 315, Edges: []Edge{{Kind: Call, Target: 4329, Callee: 168}}},                                            // 4326 pulsarSink
	{Rule: 315, Edges: []Edge{{Kind: Accept, Target: 4328, Set: 60}}},                                              // 4327 pulsarSink
	{Rule: 315, Edges: []Edge{{Kind: Call, Target: 4330, Callee: 329}}},                                            // 4328 pulsarSink
	{Rule: 315, Edges: []Edge{{Kind: Step, Target: 4327}, {Kind: Step, Target: 4330}}},                             // 4329 pulsarSink
	{Rule: 315, Edges: []Edge{{Kind: Step, Target: 631}}},                                                          // 4330 pulsarSink
	{Rule: 316, Edges: []Edge{{Kind: Accept, Target: 4332, Set: 145}}},                                             // 4331 rabbitmqSink
	{Rule: 316, Edges: []Edge{{Kind: Call, Target: 4333, Callee: 373}}},                                            // 4332 rabbitmqSink
	{Rule: 316, Edges: []Edge{{Kind: Accept, Target: 4334, Set: 339}}},                                             // 4333 rabbitmqSink
	{Rule: 316, Edges: []Edge{{Kind: Call, Target: 4337, Callee: 168}}},                                            // 4334 rabbitmqSink
	{Rule: 316, Edges: []Edge{{Kind: Accept, Target: 4336, Set: 60}}},                                              // 4335 rabbitmqSink
	{Rule: 316, Edges: []Edge{{Kind: Call, Target: 4338, Callee: 329}}},                                            // 4336 rabbitmqSink
	{Rule: 316, Edges: []Edge{{Kind: Step, Target: 4335}, {Kind: Step, Target: 4338}}},                             // 4337 rabbitmqSink
	{Rule: 316, Edges: []Edge{{Kind: Step, Target: 633}}},                                                          // 4338 rabbitmqSink
	{Rule: 317, Edges: []Edge{{Kind: Accept, Target: 4340, Set: 146}}},                                             // 4339 redisSink
	{Rule: 317, Edges: []Edge{{Kind: Accept, Target: 4341, Set: 345}}},                                             // 4340 redisSink
	{Rule: 317, Edges: []Edge{{Kind: Call, Target: 4342, Callee: 373}}},                                            // 4341 redisSink
	{Rule: 317, Edges: []Edge{{Kind: Accept, Target: 4343, Set: 346}}},                                             // 4342 redisSink
	{Rule: 317, Edges: []Edge{{Kind: Call, Target: 4346, Callee: 168}}},                                            // 4343 redisSink
	{Rule: 317, Edges: []Edge{{Kind: Accept, Target: 4345, Set: 60}}},                                              // 4344 redisSink
	{Rule: 317, Edges: []Edge{{Kind: Call, Target: 4347, Callee: 327}}},                                            // 4345 redisSink
	{Rule: 317, Edges: []Edge{{Kind: Step, Target: 4344}, {Kind: Step, Target: 4347}}},                             // 4346 redisSink
	{Rule: 317, Edges: []Edge{{Kind: Step, Target: 635}}},                                                          // 4347 redisSink
	{Rule: 318, Edges: []Edge{{Kind: Accept, Target: 4349, Set: 146}}},                                             // 4348 redisStreamSink
	{Rule: 318, Edges: []Edge{{Kind: Accept, Target: 4350, Set: 348}}},                                             // 4349 redisStreamSink
	{Rule: 318, Edges: []Edge{{Kind: Call, Target: 4351, Callee: 373}}},                                            // 4350 redisStreamSink
	{Rule: 318, Edges: []Edge{{Kind: Accept, Target: 4352, Set: 162}}},                                             // 4351 redisStreamSink
	{Rule: 318, Edges: []Edge{{Kind: Call, Target: 4354, Callee: 168}}},                                            // 4352 redisStreamSink
	{Rule: 318, Edges: []Edge{{Kind: Call, Target: 4355, Callee: 288}}},                                            // 4353 redisStreamSink
	{Rule: 318, Edges: []Edge{{Kind: Step, Target: 4353}, {Kind: Step, Target: 4355}}},                             // 4354 redisStreamSink
	{Rule: 318, Edges: []Edge{{Kind: Step, Target: 4359}}},                                                         // 4355 redisStreamSink
	{Rule: 318, Edges: []Edge{{Kind: Accept, Target: 4357, Set: 372}}},                                             // 4356 redisStreamSink
	{Rule: 318, Edges: []Edge{{Kind: Accept, Target: 4358, Set: 137}}},                                             // 4357 redisStreamSink
	{Rule: 318, Edges: []Edge{{Kind: Call, Target: 4360, Callee: 162}}},                                            // 4358 redisStreamSink
	{Rule: 318, Edges: []Edge{{Kind: Step, Target: 4356}, {Kind: Step, Target: 4360}}},                             // 4359 redisStreamSink
	{Rule: 318, Edges: []Edge{{Kind: Step, Target: 4363}}},                                                         // 4360 redisStreamSink
	{Rule: 318, Edges: []Edge{{Kind: Accept, Target: 4362, Set: 60}}},                                              // 4361 redisStreamSink
	{Rule: 318, Edges: []Edge{{Kind: Call, Target: 4364, Callee: 329}}},                                            // 4362 redisStreamSink
	{Rule: 318, Edges: []Edge{{Kind: Step, Target: 4361}, {Kind: Step, Target: 4364}}},                             // 4363 redisStreamSink
	{Rule: 318, Edges: []Edge{{Kind: Step, Target: 637}}},                                                          // 4364 redisStreamSink
	{Rule: 319, Edges: []Edge{{Kind: Accept, Target: 4366, Set: 147}}},                                             // 4365 mqttSink
	{Rule: 319, Edges: []Edge{{Kind: Call, Target: 4367, Callee: 373}}},                                            // 4366 mqttSink
	{Rule: 319, Edges: []Edge{{Kind: Accept, Target: 4368, Set: 334}}},                                             // 4367 mqttSink
	{Rule: 319, Edges: []Edge{{Kind: Call, Target: 4371, Callee: 168}}},                                            // 4368 mqttSink
	{Rule: 319, Edges: []Edge{{Kind: Accept, Target: 4370, Set: 60}}},                                              // 4369 mqttSink
	{Rule: 319, Edges: []Edge{{Kind: Call, Target: 4372, Callee: 330}}},                                            // 4370 mqttSink
	{Rule: 319, Edges: []Edge{{Kind: Step, Target: 4369}, {Kind: Step, Target: 4372}}},                             // 4371 mqttSink
	{Rule: 319, Edges: []Edge{{Kind: Step, Target: 639}}},                                                          // 4372 mqttSink
	{Rule: 320, Edges: []Edge{{Kind: Accept, Target: 4374, Set: 148}}},                                             // 4373 zeromqSink
	{Rule: 320, Edges: []Edge{{Kind: Call, Target: 4377, Callee: 373}}},                                            // 4374 zeromqSink
	{Rule: 320, Edges: []Edge{{Kind: Accept, Target: 4376, Set: 60}}},                                              // 4375 zeromqSink
	{Rule: 320, Edges: []Edge{{Kind: Call, Target: 4378, Callee: 327}}},                                            // 4376 zeromqSink
	{Rule: 320, Edges: []Edge{{Kind: Step, Target: 4375}, {Kind: Step, Target: 4378}}},                             // 4377 zeromqSink
	{Rule: 320, Edges: []Edge{{Kind: Step, Target: 641}}},                                                          // 4378 zeromqSink
	{Rule: 321, Edges: []Edge{{Kind: Accept, Target: 4380, Set: 149}}},                                             // 4379 sqsSink
	{Rule: 321, Edges: []Edge{{Kind: Call, Target: 4381, Callee: 373}}},                                            // 4380 sqsSink
	{Rule: 321, Edges: []Edge{{Kind: Accept, Target: 4382, Set: 339}}},                                             // 4381 sqsSink
	{Rule: 321, Edges: []Edge{{Kind: Call, Target: 4384, Callee: 324}}},                                            // 4382 sqsSink
	{Rule: 321, Edges: []Edge{{Kind: Call, Target: 4385, Callee: 322}}},                                            // 4383 sqsSink
	{Rule: 321, Edges: []Edge{{Kind: Step, Target: 4383}, {Kind: Step, Target: 4385}}},                             // 4384 sqsSink
	{Rule: 321, Edges: []Edge{{Kind: Step, Target: 4386}}},                                                         // 4385 sqsSink
	{Rule: 321, Edges: []Edge{{Kind: Accept, Target: 4387, Set: 60}}},                                              // 4386 sqsSink
	{Rule: 321, Edges: []Edge{{Kind: Call, Target: 4388, Callee: 323}}},                                            // 4387 sqsSink
	{Rule: 321, Edges: []Edge{{Kind: Step, Target: 643}}},                                                          // 4388 sqsSink
	{Rule: 322, Edges: []Edge{{Kind: Accept, Target: 4390, Set: 373}}},                                             // 4389 fifoGroup
	{Rule: 322, Edges: []Edge{{Kind: Accept, Target: 4394, Set: 306}}},                                             // 4390 fifoGroup
	{Rule: 322, Edges: []Edge{{Kind: Accept, Target: 4392, Set: 30}}},                                              // 4391 fifoGroup
	{Rule: 322, Edges: []Edge{{Kind: Accept, Target: 4395, Set: 127}}},                                             // 4392 fifoGroup
	{Rule: 322, Edges: []Edge{{Kind: Call, Target: 4395, Callee: 138}}},                                            // 4393 fifoGroup
	{Rule: 322, Edges: []Edge{{Kind: Step, Target: 4391}, {Kind: Step, Target: 4393}}},                             // 4394 fifoGroup
	{Rule: 322, Edges: []Edge{{Kind: Step, Target: 645}}},                                                          // 4395 fifoGroup
	{Rule: 323, Edges: []Edge{{Kind: Accept, Target: 4398, Set: 374}}},                                             // 4396 sqsSinkMode
	{Rule: 323, Edges: []Edge{{Kind: Call, Target: 4399, Callee: 196}}},                                            // 4397 sqsSinkMode
	{Rule: 323, Edges: []Edge{{Kind: Step, Target: 4397}, {Kind: Step, Target: 4399}}},                             // 4398 sqsSinkMode
	{Rule: 323, Edges: []Edge{{Kind: Step, Target: 647}}},                                                          // 4399 sqsSinkMode
	{Rule: 324, Edges: []Edge{{Kind: Call, Target: 4405, Callee: 174}}},                                            // 4400 sqsQueue
	{Rule: 324, Edges: []Edge{{Kind: Accept, Target: 4402, Set: 264}}},                                             // 4401 sqsQueue
	{Rule: 324, Edges: []Edge{{Kind: Call, Target: 4404, Callee: 174}}},                                            // 4402 sqsQueue
	{Rule: 324, Edges: []Edge{{Kind: Step, Target: 4401}}},                                                         // 4403 sqsQueue
	{Rule: 324, Edges: []Edge{{Kind: Step, Target: 4407}}},                                                         // 4404 sqsQueue
	{Rule: 324, Edges: []Edge{{Kind: Step, Target: 4403}, {Kind: Step, Target: 4406}}},                             // 4405 sqsQueue
	{Rule: 324, Edges: []Edge{{Kind: Step, Target: 4410}}},                                                         // 4406 sqsQueue
	{Rule: 324, Edges: []Edge{{Kind: Step, Target: 4405}}},                                                         // 4407 sqsQueue
	{Rule: 324, Edges: []Edge{{Kind: Accept, Target: 4409, Set: 253}}},                                             // 4408 sqsQueue
	{Rule: 324, Edges: []Edge{{Kind: Accept, Target: 4411, Set: 373}}},                                             // 4409 sqsQueue
	{Rule: 324, Edges: []Edge{{Kind: Step, Target: 4408}, {Kind: Step, Target: 4411}}},                             // 4410 sqsQueue
	{Rule: 324, Edges: []Edge{{Kind: Step, Target: 4414}}},                                                         // 4411 sqsQueue
	{Rule: 324, Edges: []Edge{{Kind: Accept, Target: 4414, Set: 20}}},                                              // 4412 sqsQueue
	{Rule: 324, Edges: []Edge{{Kind: Step, Target: 4400}, {Kind: Step, Target: 4412}}},                             // 4413 sqsQueue
	{Rule: 324, Edges: []Edge{{Kind: Step, Target: 649}}},                                                          // 4414 sqsQueue
	{Rule: 325, Edges: []Edge{{Kind: Accept, Target: 4416, Set: 143}}},                                             // 4415 sentrySink
	{Rule: 325, Edges: []Edge{{Kind: Call, Target: 4419, Callee: 373}}},                                            // 4416 sentrySink
	{Rule: 325, Edges: []Edge{{Kind: Accept, Target: 4418, Set: 60}}},                                              // 4417 sentrySink
	{Rule: 325, Edges: []Edge{{Kind: Call, Target: 4420, Callee: 352}}},                                            // 4418 sentrySink
	{Rule: 325, Edges: []Edge{{Kind: Step, Target: 4417}, {Kind: Step, Target: 4420}}},                             // 4419 sentrySink
	{Rule: 325, Edges: []Edge{{Kind: Step, Target: 651}}},                                                          // 4420 sentrySink
	{Rule: 326, Edges: []Edge{{Kind: Accept, Target: 4422, Set: 74}}},                                              // 4421 syslogSink
	{Rule: 326, Edges: []Edge{{Kind: Call, Target: 4425, Callee: 373}}},                                            // 4422 syslogSink
	{Rule: 326, Edges: []Edge{{Kind: Accept, Target: 4424, Set: 60}}},                                              // 4423 syslogSink
	{Rule: 326, Edges: []Edge{{Kind: Call, Target: 4426, Callee: 327}}},                                            // 4424 syslogSink
	{Rule: 326, Edges: []Edge{{Kind: Step, Target: 4423}, {Kind: Step, Target: 4426}}},                             // 4425 syslogSink
	{Rule: 326, Edges: []Edge{{Kind: Step, Target: 653}}},                                                          // 4426 syslogSink
	{Rule: 327, Edges: []Edge{{Kind: Accept, Target: 4429, Set: 353}}},                                             // 4427 noAckMode
	{Rule: 327, Edges: []Edge{{Kind: Call, Target: 4430, Callee: 196}}},                                            // 4428 noAckMode
	{Rule: 327, Edges: []Edge{{Kind: Step, Target: 4428}, {Kind: Step, Target: 4430}}},                             // 4429 noAckMode
	{Rule: 327, Edges: []Edge{{Kind: Step, Target: 655}}},                                                          // 4430 noAckMode
	{Rule: 328, Edges: []Edge{{Kind: Accept, Target: 4433, Set: 287}}},                                             // 4431 ackMode
	{Rule: 328, Edges: []Edge{{Kind: Call, Target: 4434, Callee: 198}}},                                            // 4432 ackMode
	{Rule: 328, Edges: []Edge{{Kind: Step, Target: 4432}, {Kind: Step, Target: 4434}}},                             // 4433 ackMode
	{Rule: 328, Edges: []Edge{{Kind: Step, Target: 4436}}},                                                         // 4434 ackMode
	{Rule: 328, Edges: []Edge{{Kind: Call, Target: 4437, Callee: 197}}},                                            // 4435 ackMode
	{Rule: 328, Edges: []Edge{{Kind: Step, Target: 4435}, {Kind: Step, Target: 4437}}},                             // 4436 ackMode
	{Rule: 328, Edges: []Edge{{Kind: Step, Target: 4439}}},                                                         // 4437 ackMode
	{Rule: 328, Edges: []Edge{{Kind: Call, Target: 4440, Callee: 196}}},                                            // 4438 ackMode
	{Rule: 328, Edges: []Edge{{Kind: Step, Target: 4438}, {Kind: Step, Target: 4440}}},                             // 4439 ackMode
	{Rule: 328, Edges: []Edge{{Kind: Step, Target: 657}}},                                                          // 4440 ackMode
	{Rule: 329, Edges: []Edge{{Kind: Call, Target: 4444, Callee: 327}}},                                            // 4441 brokerMode
	{Rule: 329, Edges: []Edge{{Kind: Call, Target: 4444, Callee: 328}}},                                            // 4442 brokerMode
	{Rule: 329, Edges: []Edge{{Kind: Step, Target: 4441}, {Kind: Step, Target: 4442}}},                             // 4443 brokerMode
	{Rule: 329, Edges: []Edge{{Kind: Step, Target: 659}}},                                                          // 4444 brokerMode
	{Rule: 330, Edges: []Edge{{Kind: Accept, Target: 4446, Set: 351}}},                                             // 4445 mqttSinkMode
	{Rule: 330, Edges: []Edge{{Kind: Call, Target: 4449, Callee: 163}}},                                            // 4446 mqttSinkMode
	{Rule: 330, Edges: []Edge{{Kind: Call, Target: 4450, Callee: 196}}},                                            // 4447 mqttSinkMode
	{Rule: 330, Edges: []Edge{{Kind: Call, Target: 4450, Callee: 328}}},                                            // 4448 mqttSinkMode
	{Rule: 330, Edges: []Edge{{Kind: Step, Target: 4447}, {Kind: Step, Target: 4448}, {Kind: Step, Target: 4450}}}, // 4449 mqttSinkMode
	{Rule: 330, Edges: []Edge{{Kind: Step, Target: 661}}},                                                          // 4450 mqttSinkMode
	{Rule: 331, Edges: []Edge{{Kind: Call, Target: 4455, Callee: 327}}},                                            // 4451 natsSinkMode
	{Rule: 331, Edges: []Edge{{Kind: Accept, Target: 4453, Set: 347}}},                                             // 4452 natsSinkMode
	{Rule: 331, Edges: []Edge{{Kind: Call, Target: 4455, Callee: 328}}},                                            // 4453 natsSinkMode
	{Rule: 331, Edges: []Edge{{Kind: Step, Target: 4451}, {Kind: Step, Target: 4452}}},                             // 4454 natsSinkMode
	{Rule: 331, Edges: []Edge{{Kind: Step, Target: 663}}},                                                          // 4455 natsSinkMode
	{Rule: 332, Edges: []Edge{{Kind: Call, Target: 4463, Callee: 333}}},                                            // 4456 rowSink
	{Rule: 332, Edges: []Edge{{Kind: Call, Target: 4463, Callee: 334}}},                                            // 4457 rowSink
	{Rule: 332, Edges: []Edge{{Kind: Call, Target: 4463, Callee: 335}}},                                            // 4458 rowSink
	{Rule: 332, Edges: []Edge{{Kind: Call, Target: 4463, Callee: 336}}},                                            // 4459 rowSink
	{Rule: 332, Edges: []Edge{{Kind: Call, Target: 4463, Callee: 337}}},                                            // 4460 rowSink
	{Rule: 332, Edges: []Edge{{Kind: Call, Target: 4463, Callee: 340}}},                                            // 4461 rowSink
	{Rule: 332, Edges: []Edge{{Kind: Step, Target: 4456}, {Kind: Step, Target: 4457}, {Kind: Step, Target: 4458}, {Kind: Step, Target: 4459}, {Kind: Step, Target: 4460}, {Kind: Step, Target: 4461}}}, // 4462 rowSink
	{Rule: 332, Edges: []Edge{{Kind: Step, Target: 665}}},                                                                                      // 4463 rowSink
	{Rule: 333, Edges: []Edge{{Kind: Accept, Target: 4465, Set: 154}}},                                                                         // 4464 clickhouseSink
	{Rule: 333, Edges: []Edge{{Kind: Call, Target: 4466, Callee: 373}}},                                                                        // 4465 clickhouseSink
	{Rule: 333, Edges: []Edge{{Kind: Accept, Target: 4467, Set: 375}}},                                                                         // 4466 clickhouseSink
	{Rule: 333, Edges: []Edge{{Kind: Accept, Target: 4468, Set: 28}}},                                                                          // 4467 clickhouseSink
	{Rule: 333, Edges: []Edge{{Kind: Accept, Target: 4469, Set: 376}}},                                                                         // 4468 clickhouseSink
	{Rule: 333, Edges: []Edge{{Kind: Call, Target: 4471, Callee: 168}}},                                                                        // 4469 clickhouseSink
	{Rule: 333, Edges: []Edge{{Kind: Call, Target: 4472, Callee: 345}}},                                                                        // 4470 clickhouseSink
	{Rule: 333, Edges: []Edge{{Kind: Step, Target: 4470}, {Kind: Step, Target: 4472}}},                                                         // 4471 clickhouseSink
	{Rule: 333, Edges: []Edge{{Kind: Step, Target: 4474}}},                                                                                     // 4472 clickhouseSink
	{Rule: 333, Edges: []Edge{{Kind: Call, Target: 4475, Callee: 348}}},                                                                        // 4473 clickhouseSink
	{Rule: 333, Edges: []Edge{{Kind: Step, Target: 4473}, {Kind: Step, Target: 4475}}},                                                         // 4474 clickhouseSink
	{Rule: 333, Edges: []Edge{{Kind: Step, Target: 667}}},                                                                                      // 4475 clickhouseSink
	{Rule: 334, Edges: []Edge{{Kind: Accept, Target: 4477, Set: 155}}},                                                                         // 4476 postgresSink
	{Rule: 334, Edges: []Edge{{Kind: Call, Target: 4478, Callee: 373}}},                                                                        // 4477 postgresSink
	{Rule: 334, Edges: []Edge{{Kind: Accept, Target: 4479, Set: 375}}},                                                                         // 4478 postgresSink
	{Rule: 334, Edges: []Edge{{Kind: Accept, Target: 4480, Set: 28}}},                                                                          // 4479 postgresSink
	{Rule: 334, Edges: []Edge{{Kind: Accept, Target: 4481, Set: 376}}},                                                                         // 4480 postgresSink
	{Rule: 334, Edges: []Edge{{Kind: Call, Target: 4483, Callee: 168}}},                                                                        // 4481 postgresSink
	{Rule: 334, Edges: []Edge{{Kind: Call, Target: 4484, Callee: 345}}},                                                                        // 4482 postgresSink
	{Rule: 334, Edges: []Edge{{Kind: Step, Target: 4482}, {Kind: Step, Target: 4484}}},                                                         // 4483 postgresSink
	{Rule: 334, Edges: []Edge{{Kind: Step, Target: 4491}}},                                                                                     // 4484 postgresSink
	{Rule: 334, Edges: []Edge{{Kind: Accept, Target: 4486, Set: 32}}},                                                                          // 4485 postgresSink
	{Rule: 334, Edges: []Edge{{Kind: Accept, Target: 4488, Set: 377}}},                                                                         // 4486 postgresSink
	{Rule: 334, Edges: []Edge{{Kind: Call, Target: 4489, Callee: 347}}},                                                                        // 4487 postgresSink
	{Rule: 334, Edges: []Edge{{Kind: Step, Target: 4487}, {Kind: Step, Target: 4489}}},                                                         // 4488 postgresSink
	{Rule: 334, Edges: []Edge{{Kind: Step, Target: 4490}}},                                                                                     // 4489 postgresSink
	{Rule: 334, Edges: []Edge{{Kind: Call, Target: 4492, Callee: 338}}},                                                                        // 4490 postgresSink
	{Rule: 334, Edges: []Edge{{Kind: Step, Target: 4485}, {Kind: Step, Target: 4492}}},                                                         // 4491 postgresSink
	{Rule: 334, Edges: []Edge{{Kind: Step, Target: 4494}}},                                                                                     // 4492 postgresSink
	{Rule: 334, Edges: []Edge{{Kind: Call, Target: 4495, Callee: 348}}},                                                                        // 4493 postgresSink
	{Rule: 334, Edges: []Edge{{Kind: Step, Target: 4493}, {Kind: Step, Target: 4495}}},                                                         // 4494 postgresSink
	{Rule: 334, Edges: []Edge{{Kind: Step, Target: 669}}},                                                                                      // 4495 postgresSink
	{Rule: 335, Edges: []Edge{{Kind: Accept, Target: 4497, Set: 156}}},                                                                         // 4496 mysqlSink
	{Rule: 335, Edges: []Edge{{Kind: Call, Target: 4498, Callee: 373}}},                                                                        // 4497 mysqlSink
	{Rule: 335, Edges: []Edge{{Kind: Accept, Target: 4499, Set: 375}}},                                                                         // 4498 mysqlSink
	{Rule: 335, Edges: []Edge{{Kind: Accept, Target: 4500, Set: 28}}},                                                                          // 4499 mysqlSink
	{Rule: 335, Edges: []Edge{{Kind: Accept, Target: 4501, Set: 376}}},                                                                         // 4500 mysqlSink
	{Rule: 335, Edges: []Edge{{Kind: Call, Target: 4503, Callee: 168}}},                                                                        // 4501 mysqlSink
	{Rule: 335, Edges: []Edge{{Kind: Call, Target: 4504, Callee: 345}}},                                                                        // 4502 mysqlSink
	{Rule: 335, Edges: []Edge{{Kind: Step, Target: 4502}, {Kind: Step, Target: 4504}}},                                                         // 4503 mysqlSink
	{Rule: 335, Edges: []Edge{{Kind: Step, Target: 4508}}},                                                                                     // 4504 mysqlSink
	{Rule: 335, Edges: []Edge{{Kind: Accept, Target: 4506, Set: 32}}},                                                                          // 4505 mysqlSink
	{Rule: 335, Edges: []Edge{{Kind: Accept, Target: 4507, Set: 377}}},                                                                         // 4506 mysqlSink
	{Rule: 335, Edges: []Edge{{Kind: Call, Target: 4509, Callee: 338}}},                                                                        // 4507 mysqlSink
	{Rule: 335, Edges: []Edge{{Kind: Step, Target: 4505}, {Kind: Step, Target: 4509}}},                                                         // 4508 mysqlSink
	{Rule: 335, Edges: []Edge{{Kind: Step, Target: 4511}}},                                                                                     // 4509 mysqlSink
	{Rule: 335, Edges: []Edge{{Kind: Call, Target: 4512, Callee: 348}}},                                                                        // 4510 mysqlSink
	{Rule: 335, Edges: []Edge{{Kind: Step, Target: 4510}, {Kind: Step, Target: 4512}}},                                                         // 4511 mysqlSink
	{Rule: 335, Edges: []Edge{{Kind: Step, Target: 671}}},                                                                                      // 4512 mysqlSink
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4514, Set: 157}}},                                                                         // 4513 mongodbSink
	{Rule: 336, Edges: []Edge{{Kind: Call, Target: 4515, Callee: 373}}},                                                                        // 4514 mongodbSink
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4516, Set: 375}}},                                                                         // 4515 mongodbSink
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4517, Set: 28}}},                                                                          // 4516 mongodbSink
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4518, Set: 378}}},                                                                         // 4517 mongodbSink
	{Rule: 336, Edges: []Edge{{Kind: Call, Target: 4520, Callee: 168}}},                                                                        // 4518 mongodbSink
	{Rule: 336, Edges: []Edge{{Kind: Call, Target: 4521, Callee: 345}}},                                                                        // 4519 mongodbSink
	{Rule: 336, Edges: []Edge{{Kind: Step, Target: 4519}, {Kind: Step, Target: 4521}}},                                                         // 4520 mongodbSink
	{Rule: 336, Edges: []Edge{{Kind: Step, Target: 4527}}},                                                                                     // 4521 mongodbSink
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4523, Set: 32}}},                                                                          // 4522 mongodbSink
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4524, Set: 377}}},                                                                         // 4523 mongodbSink
	{Rule: 336, Edges: []Edge{{Kind: Call, Target: 4525, Callee: 347}}},                                                                        // 4524 mongodbSink
	{Rule: 336, Edges: []Edge{{Kind: Call, Target: 4526, Callee: 338}}},                                                                        // 4525 mongodbSink
	{Rule: 336, Edges: []Edge{{Kind: Step, Target: 4528}}},                                                                                     // 4526 mongodbSink
	{Rule: 336, Edges: []Edge{{Kind: Step, Target: 4522}, {Kind: Step, Target: 4528}}},                                                         // 4527 mongodbSink
	{Rule: 336, Edges: []Edge{{Kind: Step, Target: 4530}}},                                                                                     // 4528 mongodbSink
	{Rule: 336, Edges: []Edge{{Kind: Call, Target: 4531, Callee: 348}}},                                                                        // 4529 mongodbSink
	{Rule: 336, Edges: []Edge{{Kind: Step, Target: 4529}, {Kind: Step, Target: 4531}}},                                                         // 4530 mongodbSink
	{Rule: 336, Edges: []Edge{{Kind: Step, Target: 673}}},                                                                                      // 4531 mongodbSink
	{Rule: 337, Edges: []Edge{{Kind: Accept, Target: 4533, Set: 379}}},                                                                         // 4532 icebergSink
	{Rule: 337, Edges: []Edge{{Kind: Accept, Target: 4534, Set: 32}}},                                                                          // 4533 icebergSink
	{Rule: 337, Edges: []Edge{{Kind: Accept, Target: 4535, Set: 380}}},                                                                         // 4534 icebergSink
	{Rule: 337, Edges: []Edge{{Kind: Call, Target: 4536, Callee: 373}}},                                                                        // 4535 icebergSink
	{Rule: 337, Edges: []Edge{{Kind: Accept, Target: 4537, Set: 376}}},                                                                         // 4536 icebergSink
	{Rule: 337, Edges: []Edge{{Kind: Call, Target: 4539, Callee: 168}}},                                                                        // 4537 icebergSink
	{Rule: 337, Edges: []Edge{{Kind: Call, Target: 4540, Callee: 345}}},                                                                        // 4538 icebergSink
	{Rule: 337, Edges: []Edge{{Kind: Step, Target: 4538}, {Kind: Step, Target: 4540}}},                                                         // 4539 icebergSink
	{Rule: 337, Edges: []Edge{{Kind: Step, Target: 4541}}},                                                                                     // 4540 icebergSink
	{Rule: 337, Edges: []Edge{{Kind: Accept, Target: 4542, Set: 381}}},                                                                         // 4541 icebergSink
	{Rule: 337, Edges: []Edge{{Kind: Accept, Target: 4543, Set: 20}}},                                                                          // 4542 icebergSink
	{Rule: 337, Edges: []Edge{{Kind: Accept, Target: 4544, Set: 382}}},                                                                         // 4543 icebergSink
	{Rule: 337, Edges: []Edge{{Kind: Call, Target: 4545, Callee: 373}}},                                                                        // 4544 icebergSink
	{Rule: 337, Edges: []Edge{{Kind: Call, Target: 4546, Callee: 349}}},                                                                        // 4545 icebergSink
	{Rule: 337, Edges: []Edge{{Kind: Step, Target: 675}}},                                                                                      // 4546 icebergSink
	{Rule: 338, Edges: []Edge{{Kind: Accept, Target: 4558, Set: 383}}},                                                                         // 4547 conflictAction
	{Rule: 338, Edges: []Edge{{Kind: Accept, Target: 4559, Set: 384}}},                                                                         // 4548 conflictAction
	{Rule: 338, Edges: []Edge{{Kind: Accept, Target: 4553, Set: 385}}},                                                                         // 4549 conflictAction
	{Rule: 338, Edges: []Edge{{Kind: Accept, Target: 4551, Set: 247}}},                                                                         // 4550 conflictAction
	{Rule: 338, Edges: []Edge{{Kind: Accept, Target: 4552, Set: 386}}},                                                                         // 4551 conflictAction
	{Rule: 338, Edges: []Edge{{Kind: Accept, Target: 4554, Set: 20}}},                                                                          // 4552 conflictAction
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 4550}, {Kind: Step, Target: 4554}}},                                                         // 4553 conflictAction
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 4556}}},                                                                                     // 4554 conflictAction
	{Rule: 338, Edges: []Edge{{Kind: Call, Target: 4557, Callee: 339}}},                                                                        // 4555 conflictAction
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 4555}, {Kind: Step, Target: 4557}}},                                                         // 4556 conflictAction
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 4559}}},                                                                                     // 4557 conflictAction
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 4548}, {Kind: Step, Target: 4549}}},                                                         // 4558 conflictAction
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 677}}},                                                                                      // 4559 conflictAction
	{Rule: 339, Edges: []Edge{{Kind: Accept, Target: 4561, Set: 231}}},                                                                         // 4560 conflictDelete
	{Rule: 339, Edges: []Edge{{Kind: Accept, Target: 4562, Set: 174}}},                                                                         // 4561 conflictDelete
	{Rule: 339, Edges: []Edge{{Kind: Accept, Target: 4563, Set: 252}}},                                                                         // 4562 conflictDelete
	{Rule: 339, Edges: []Edge{{Kind: Call, Target: 4564, Callee: 138}}},                                                                        // 4563 conflictDelete
	{Rule: 339, Edges: []Edge{{Kind: Step, Target: 679}}},                                                                                      // 4564 conflictDelete
	{Rule: 340, Edges: []Edge{{Kind: Accept, Target: 4566, Set: 387}}},                                                                         // 4565 parquetSink
	{Rule: 340, Edges: []Edge{{Kind: Call, Target: 4568, Callee: 342}}},                                                                        // 4566 parquetSink
	{Rule: 340, Edges: []Edge{{Kind: Call, Target: 4569, Callee: 345}}},                                                                        // 4567 parquetSink
	{Rule: 340, Edges: []Edge{{Kind: Step, Target: 4567}, {Kind: Step, Target: 4569}}},                                                         // 4568 parquetSink
	{Rule: 340, Edges: []Edge{{Kind: Step, Target: 4571}}},                                                                                     // 4569 parquetSink
	{Rule: 340, Edges: []Edge{{Kind: Call, Target: 4572, Callee: 343}}},                                                                        // 4570 parquetSink
	{Rule: 340, Edges: []Edge{{Kind: Step, Target: 4570}, {Kind: Step, Target: 4572}}},                                                         // 4571 parquetSink
	{Rule: 340, Edges: []Edge{{Kind: Step, Target: 4574}}},                                                                                     // 4572 parquetSink
	{Rule: 340, Edges: []Edge{{Kind: Call, Target: 4575, Callee: 344}}},                                                                        // 4573 parquetSink
	{Rule: 340, Edges: []Edge{{Kind: Step, Target: 4573}, {Kind: Step, Target: 4575}}},                                                         // 4574 parquetSink
	{Rule: 340, Edges: []Edge{{Kind: Step, Target: 4576}}},                                                                                     // 4575 parquetSink
	{Rule: 340, Edges: []Edge{{Kind: Call, Target: 4577, Callee: 349}}},                                                                        // 4576 parquetSink
	{Rule: 340, Edges: []Edge{{Kind: Step, Target: 681}}},                                                                                      // 4577 parquetSink
	{Rule: 341, Edges: []Edge{{Kind: Accept, Target: 4579, Set: 388}}},                                                                         // 4578 linesSink
	{Rule: 341, Edges: []Edge{{Kind: Call, Target: 4581, Callee: 342}}},                                                                        // 4579 linesSink
	{Rule: 341, Edges: []Edge{{Kind: Call, Target: 4582, Callee: 343}}},                                                                        // 4580 linesSink
	{Rule: 341, Edges: []Edge{{Kind: Step, Target: 4580}, {Kind: Step, Target: 4582}}},                                                         // 4581 linesSink
	{Rule: 341, Edges: []Edge{{Kind: Step, Target: 4584}}},                                                                                     // 4582 linesSink
	{Rule: 341, Edges: []Edge{{Kind: Call, Target: 4585, Callee: 344}}},                                                                        // 4583 linesSink
	{Rule: 341, Edges: []Edge{{Kind: Step, Target: 4583}, {Kind: Step, Target: 4585}}},                                                         // 4584 linesSink
	{Rule: 341, Edges: []Edge{{Kind: Step, Target: 4586}}},                                                                                     // 4585 linesSink
	{Rule: 341, Edges: []Edge{{Kind: Call, Target: 4589, Callee: 349}}},                                                                        // 4586 linesSink
	{Rule: 341, Edges: []Edge{{Kind: Accept, Target: 4588, Set: 60}}},                                                                          // 4587 linesSink
	{Rule: 341, Edges: []Edge{{Kind: Call, Target: 4590, Callee: 352}}},                                                                        // 4588 linesSink
	{Rule: 341, Edges: []Edge{{Kind: Step, Target: 4587}, {Kind: Step, Target: 4590}}},                                                         // 4589 linesSink
	{Rule: 341, Edges: []Edge{{Kind: Step, Target: 683}}},                                                                                      // 4590 linesSink
	{Rule: 342, Edges: []Edge{{Kind: Accept, Target: 4592, Set: 32}}},                                                                          // 4591 objectPlace
	{Rule: 342, Edges: []Edge{{Kind: Accept, Target: 4593, Set: 389}}},                                                                         // 4592 objectPlace
	{Rule: 342, Edges: []Edge{{Kind: Call, Target: 4594, Callee: 373}}},                                                                        // 4593 objectPlace
	{Rule: 342, Edges: []Edge{{Kind: Accept, Target: 4595, Set: 381}}},                                                                         // 4594 objectPlace
	{Rule: 342, Edges: []Edge{{Kind: Accept, Target: 4596, Set: 20}}},                                                                          // 4595 objectPlace
	{Rule: 342, Edges: []Edge{{Kind: Step, Target: 685}}},                                                                                      // 4596 objectPlace
	{Rule: 343, Edges: []Edge{{Kind: Accept, Target: 4598, Set: 370}}},                                                                         // 4597 partitionBy
	{Rule: 343, Edges: []Edge{{Kind: Accept, Target: 4599, Set: 138}}},                                                                         // 4598 partitionBy
	{Rule: 343, Edges: []Edge{{Kind: Accept, Target: 4600, Set: 266}}},                                                                         // 4599 partitionBy
	{Rule: 343, Edges: []Edge{{Kind: Call, Target: 4605, Callee: 346}}},                                                                        // 4600 partitionBy
	{Rule: 343, Edges: []Edge{{Kind: Accept, Target: 4602, Set: 41}}},                                                                          // 4601 partitionBy
	{Rule: 343, Edges: []Edge{{Kind: Call, Target: 4604, Callee: 346}}},                                                                        // 4602 partitionBy
	{Rule: 343, Edges: []Edge{{Kind: Step, Target: 4601}}},                                                                                     // 4603 partitionBy
	{Rule: 343, Edges: []Edge{{Kind: Step, Target: 4607}}},                                                                                     // 4604 partitionBy
	{Rule: 343, Edges: []Edge{{Kind: Step, Target: 4603}, {Kind: Step, Target: 4606}}},                                                         // 4605 partitionBy
	{Rule: 343, Edges: []Edge{{Kind: Step, Target: 4609}}},                                                                                     // 4606 partitionBy
	{Rule: 343, Edges: []Edge{{Kind: Step, Target: 4605}}},                                                                                     // 4607 partitionBy
	{Rule: 343, Edges: []Edge{{Kind: Accept, Target: 4610, Set: 41}}},                                                                          // 4608 partitionBy
	{Rule: 343, Edges: []Edge{{Kind: Step, Target: 4608}, {Kind: Step, Target: 4610}}},                                                         // 4609 partitionBy
	{Rule: 343, Edges: []Edge{{Kind: Step, Target: 4611}}},                                                                                     // 4610 partitionBy
	{Rule: 343, Edges: []Edge{{Kind: Accept, Target: 4612, Set: 267}}},                                                                         // 4611 partitionBy
	{Rule: 343, Edges: []Edge{{Kind: Step, Target: 687}}},                                                                                      // 4612 partitionBy
	{Rule: 344, Edges: []Edge{{Kind: Accept, Target: 4614, Set: 390}}},                                                                         // 4613 compression
	{Rule: 344, Edges: []Edge{{Kind: Accept, Target: 4615, Set: 391}}},                                                                         // 4614 compression
	{Rule: 344, Edges: []Edge{{Kind: Step, Target: 689}}},                                                                                      // 4615 compression
	{Rule: 345, Edges: []Edge{{Kind: Accept, Target: 4617, Set: 330}}},                                                                         // 4616 valuesMap
	{Rule: 345, Edges: []Edge{{Kind: Accept, Target: 4618, Set: 266}}},                                                                         // 4617 valuesMap
	{Rule: 345, Edges: []Edge{{Kind: Call, Target: 4623, Callee: 346}}},                                                                        // 4618 valuesMap
	{Rule: 345, Edges: []Edge{{Kind: Accept, Target: 4620, Set: 41}}},                                                                          // 4619 valuesMap
	{Rule: 345, Edges: []Edge{{Kind: Call, Target: 4622, Callee: 346}}},                                                                        // 4620 valuesMap
	{Rule: 345, Edges: []Edge{{Kind: Step, Target: 4619}}},                                                                                     // 4621 valuesMap
	{Rule: 345, Edges: []Edge{{Kind: Step, Target: 4625}}},                                                                                     // 4622 valuesMap
	{Rule: 345, Edges: []Edge{{Kind: Step, Target: 4621}, {Kind: Step, Target: 4624}}},                                                         // 4623 valuesMap
	{Rule: 345, Edges: []Edge{{Kind: Step, Target: 4627}}},                                                                                     // 4624 valuesMap
	{Rule: 345, Edges: []Edge{{Kind: Step, Target: 4623}}},                                                                                     // 4625 valuesMap
	{Rule: 345, Edges: []Edge{{Kind: Accept, Target: 4628, Set: 41}}},                                                                          // 4626 valuesMap
	{Rule: 345, Edges: []Edge{{Kind: Step, Target: 4626}, {Kind: Step, Target: 4628}}},                                                         // 4627 valuesMap
	{Rule: 345, Edges: []Edge{{Kind: Step, Target: 4629}}},                                                                                     // 4628 valuesMap
	{Rule: 345, Edges: []Edge{{Kind: Accept, Target: 4630, Set: 267}}},                                                                         // 4629 valuesMap
	{Rule: 345, Edges: []Edge{{Kind: Step, Target: 691}}},                                                                                      // 4630 valuesMap
	{Rule: 346, Edges: []Edge{{Kind: Accept, Target: 4632, Set: 20}}},                                                                          // 4631 valueItem
	{Rule: 346, Edges: []Edge{{Kind: Accept, Target: 4633, Set: 199}}},                                                                         // 4632 valueItem
	{Rule: 346, Edges: []Edge{{Kind: Call, Target: 4634, Callee: 138}}},                                                                        // 4633 valueItem
	{Rule: 346, Edges: []Edge{{Kind: Step, Target: 693}}},                                                                                      // 4634 valueItem
	{Rule: 347, Edges: []Edge{{Kind: Accept, Target: 4636, Set: 40}}},                                                                          // 4635 conflictTarget
	{Rule: 347, Edges: []Edge{{Kind: Accept, Target: 4641, Set: 20}}},                                                                          // 4636 conflictTarget
	{Rule: 347, Edges: []Edge{{Kind: Accept, Target: 4638, Set: 41}}},                                                                          // 4637 conflictTarget
	{Rule: 347, Edges: []Edge{{Kind: Accept, Target: 4640, Set: 20}}},                                                                          // 4638 conflictTarget
	{Rule: 347, Edges: []Edge{{Kind: Step, Target: 4637}}},                                                                                     // 4639 conflictTarget
	{Rule: 347, Edges: []Edge{{Kind: Step, Target: 4643}}},                                                                                     // 4640 conflictTarget
	{Rule: 347, Edges: []Edge{{Kind: Step, Target: 4639}, {Kind: Step, Target: 4642}}},                                                         // 4641 conflictTarget
	{Rule: 347, Edges: []Edge{{Kind: Step, Target: 4645}}},                                                                                     // 4642 conflictTarget
	{Rule: 347, Edges: []Edge{{Kind: Step, Target: 4641}}},                                                                                     // 4643 conflictTarget
	{Rule: 347, Edges: []Edge{{Kind: Accept, Target: 4646, Set: 41}}},                                                                          // 4644 conflictTarget
	{Rule: 347, Edges: []Edge{{Kind: Step, Target: 4644}, {Kind: Step, Target: 4646}}},                                                         // 4645 conflictTarget
	{Rule: 347, Edges: []Edge{{Kind: Step, Target: 4647}}},                                                                                     // 4646 conflictTarget
	{Rule: 347, Edges: []Edge{{Kind: Accept, Target: 4648, Set: 42}}},                                                                          // 4647 conflictTarget
	{Rule: 347, Edges: []Edge{{Kind: Step, Target: 695}}},                                                                                      // 4648 conflictTarget
	{Rule: 348, Edges: []Edge{{Kind: Accept, Target: 4650, Set: 6}}},                                                                           // 4649 maxBatch
	{Rule: 348, Edges: []Edge{{Kind: Accept, Target: 4651, Set: 85}}},                                                                          // 4650 maxBatch
	{Rule: 348, Edges: []Edge{{Kind: Accept, Target: 4652, Set: 172}}},                                                                         // 4651 maxBatch
	{Rule: 348, Edges: []Edge{{Kind: Call, Target: 4653, Callee: 162}}},                                                                        // 4652 maxBatch
	{Rule: 348, Edges: []Edge{{Kind: Step, Target: 697}}},                                                                                      // 4653 maxBatch
	{Rule: 349, Edges: []Edge{{Kind: Accept, Target: 4655, Set: 217}}},                                                                         // 4654 commitPolicy
	{Rule: 349, Edges: []Edge{{Kind: Accept, Target: 4656, Set: 283}}},                                                                         // 4655 commitPolicy
	{Rule: 349, Edges: []Edge{{Kind: Call, Target: 4657, Callee: 164}}},                                                                        // 4656 commitPolicy
	{Rule: 349, Edges: []Edge{{Kind: Accept, Target: 4658, Set: 85}}},                                                                          // 4657 commitPolicy
	{Rule: 349, Edges: []Edge{{Kind: Accept, Target: 4659, Set: 269}}},                                                                         // 4658 commitPolicy
	{Rule: 349, Edges: []Edge{{Kind: Call, Target: 4660, Callee: 166}}},                                                                        // 4659 commitPolicy
	{Rule: 349, Edges: []Edge{{Kind: Step, Target: 699}}},                                                                                      // 4660 commitPolicy
	{Rule: 350, Edges: []Edge{{Kind: Accept, Target: 4662, Set: 109}}},                                                                         // 4661 httpSink
	{Rule: 350, Edges: []Edge{{Kind: Call, Target: 4664, Callee: 373}}},                                                                        // 4662 httpSink
	{Rule: 350, Edges: []Edge{{Kind: Call, Target: 4665, Callee: 351}}},                                                                        // 4663 httpSink
	{Rule: 350, Edges: []Edge{{Kind: Step, Target: 4663}, {Kind: Step, Target: 4665}}},                                                         // 4664 httpSink
	{Rule: 350, Edges: []Edge{{Kind: Step, Target: 4666}}},                                                                                     // 4665 httpSink
	{Rule: 350, Edges: []Edge{{Kind: Accept, Target: 4667, Set: 62}}},                                                                          // 4666 httpSink
	{Rule: 350, Edges: []Edge{{Kind: Call, Target: 4670, Callee: 138}}},                                                                        // 4667 httpSink
	{Rule: 350, Edges: []Edge{{Kind: Accept, Target: 4669, Set: 60}}},                                                                          // 4668 httpSink
	{Rule: 350, Edges: []Edge{{Kind: Call, Target: 4671, Callee: 352}}},                                                                        // 4669 httpSink
	{Rule: 350, Edges: []Edge{{Kind: Step, Target: 4668}, {Kind: Step, Target: 4671}}},                                                         // 4670 httpSink
	{Rule: 350, Edges: []Edge{{Kind: Step, Target: 701}}},                                                                                      // 4671 httpSink
	{Rule: 351, Edges: []Edge{{Kind: Accept, Target: 4673, Set: 392}}},                                                                         // 4672 method
	{Rule: 351, Edges: []Edge{{Kind: Call, Target: 4674, Callee: 138}}},                                                                        // 4673 method
	{Rule: 351, Edges: []Edge{{Kind: Step, Target: 703}}},                                                                                      // 4674 method
	{Rule: 352, Edges: []Edge{{Kind: Accept, Target: 4677, Set: 287}}},                                                                         // 4675 requestMode
	{Rule: 352, Edges: []Edge{{Kind: Call, Target: 4678, Callee: 196}}},                                                                        // 4676 requestMode
	{Rule: 352, Edges: []Edge{{Kind: Step, Target: 4676}, {Kind: Step, Target: 4678}}},                                                         // 4677 requestMode
	{Rule: 352, Edges: []Edge{{Kind: Step, Target: 705}}},                                                                                      // 4678 requestMode
	{Rule: 353, Edges: []Edge{{Kind: Accept, Target: 4680, Set: 106}}},                                                                         // 4679 clientSink
	{Rule: 353, Edges: []Edge{{Kind: Accept, Target: 4681, Set: 39}}},                                                                          // 4680 clientSink
	{Rule: 353, Edges: []Edge{{Kind: Call, Target: 4683, Callee: 367}}},                                                                        // 4681 clientSink
	{Rule: 353, Edges: []Edge{{Kind: Call, Target: 4684, Callee: 294}}},                                                                        // 4682 clientSink
	{Rule: 353, Edges: []Edge{{Kind: Step, Target: 4682}, {Kind: Step, Target: 4684}}},                                                         // 4683 clientSink
	{Rule: 353, Edges: []Edge{{Kind: Step, Target: 4687}}},                                                                                     // 4684 clientSink
	{Rule: 353, Edges: []Edge{{Kind: Accept, Target: 4686, Set: 60}}},                                                                          // 4685 clientSink
	{Rule: 353, Edges: []Edge{{Kind: Call, Target: 4688, Callee: 328}}},                                                                        // 4686 clientSink
	{Rule: 353, Edges: []Edge{{Kind: Step, Target: 4685}, {Kind: Step, Target: 4688}}},                                                         // 4687 clientSink
	{Rule: 353, Edges: []Edge{{Kind: Step, Target: 707}}},                                                                                      // 4688 clientSink
	{Rule: 354, Edges: []Edge{{Kind: Accept, Target: 4690, Set: 172}}},                                                                         // 4689 clientBatch
	{Rule: 354, Edges: []Edge{{Kind: Accept, Target: 4691, Set: 85}}},                                                                          // 4690 clientBatch
	{Rule: 354, Edges: []Edge{{Kind: Accept, Target: 4692, Set: 310}}},                                                                         // 4691 clientBatch
	{Rule: 354, Edges: []Edge{{Kind: Call, Target: 4693, Callee: 162}}},                                                                        // 4692 clientBatch
	{Rule: 354, Edges: []Edge{{Kind: Accept, Target: 4694, Set: 85}}},                                                                          // 4693 clientBatch
	{Rule: 354, Edges: []Edge{{Kind: Accept, Target: 4695, Set: 269}}},                                                                         // 4694 clientBatch
	{Rule: 354, Edges: []Edge{{Kind: Call, Target: 4696, Callee: 166}}},                                                                        // 4695 clientBatch
	{Rule: 354, Edges: []Edge{{Kind: Step, Target: 709}}},                                                                                      // 4696 clientBatch
	{Rule: 355, Edges: []Edge{{Kind: Accept, Target: 4698, Set: 179}}},                                                                         // 4697 alterEmitter
	{Rule: 355, Edges: []Edge{{Kind: Call, Target: 4699, Callee: 389}}},                                                                        // 4698 alterEmitter
	{Rule: 355, Edges: []Edge{{Kind: Call, Target: 4704, Callee: 356}}},                                                                        // 4699 alterEmitter
	{Rule: 355, Edges: []Edge{{Kind: Accept, Target: 4701, Set: 41}}},                                                                          // 4700 alterEmitter
	{Rule: 355, Edges: []Edge{{Kind: Call, Target: 4703, Callee: 356}}},                                                                        // 4701 alterEmitter
	{Rule: 355, Edges: []Edge{{Kind: Step, Target: 4700}}},                                                                                     // 4702 alterEmitter
	{Rule: 355, Edges: []Edge{{Kind: Step, Target: 4706}}},                                                                                     // 4703 alterEmitter
	{Rule: 355, Edges: []Edge{{Kind: Step, Target: 4702}, {Kind: Step, Target: 4705}}},                                                         // 4704 alterEmitter
	{Rule: 355, Edges: []Edge{{Kind: Step, Target: 4708}}},                                                                                     // 4705 alterEmitter
	{Rule: 355, Edges: []Edge{{Kind: Step, Target: 4704}}},                                                                                     // 4706 alterEmitter
	{Rule: 355, Edges: []Edge{{Kind: Accept, Target: 4709, Set: 393}}},                                                                         // 4707 alterEmitter
	{Rule: 355, Edges: []Edge{{Kind: Step, Target: 4707}, {Kind: Step, Target: 4709}}},                                                         // 4708 alterEmitter
	{Rule: 355, Edges: []Edge{{Kind: Step, Target: 711}}},                                                                                      // 4709 alterEmitter
	{Rule: 356, Edges: []Edge{{Kind: Call, Target: 4740, Callee: 218}}},                                                                        // 4710 emitterOperation
	{Rule: 356, Edges: []Edge{{Kind: Accept, Target: 4712, Set: 16}}},                                                                          // 4711 emitterOperation
	{Rule: 356, Edges: []Edge{{Kind: Accept, Target: 4721, Set: 28}}},                                                                          // 4712 emitterOperation
	{Rule: 356, Edges: []Edge{{Kind: Call, Target: 4722, Callee: 312}}},                                                                        // 4713 emitterOperation
	{Rule: 356, Edges: []Edge{{Kind: Call, Target: 4717, Callee: 332}}},                                                                        // 4714 emitterOperation
	{Rule: 356, Edges: []Edge{{Kind: Accept, Target: 4716, Set: 60}}},                                                                          // 4715 emitterOperation
	{Rule: 356, Edges: []Edge{{Kind: Call, Target: 4718, Callee: 352}}},                                                                        // 4716 emitterOperation
	{Rule: 356, Edges: []Edge{{Kind: Step, Target: 4715}, {Kind: Step, Target: 4718}}},                                                         // 4717 emitterOperation
	{Rule: 356, Edges: []Edge{{Kind: Step, Target: 4722}}},                                                                                     // 4718 emitterOperation
	{Rule: 356, Edges: []Edge{{Kind: Call, Target: 4722, Callee: 350}}},                                                                        // 4719 emitterOperation
	{Rule: 356, Edges: []Edge{{Kind: Call, Target: 4722, Callee: 353}}},                                                                        // 4720 emitterOperation
	{Rule: 356, Edges: []Edge{{Kind: Step, Target: 4713}, {Kind: Step, Target: 4714}, {Kind: Step, Target: 4719}, {Kind: Step, Target: 4720}}}, // 4721 emitterOperation
	{Rule: 356, Edges: []Edge{{Kind: Step, Target: 4740}}},                                                                                     // 4722 emitterOperation
	{Rule: 356, Edges: []Edge{{Kind: Accept, Target: 4724, Set: 16}}},                                                                          // 4723 emitterOperation
	{Rule: 356, Edges: []Edge{{Kind: Accept, Target: 4725, Set: 60}}},                                                                          // 4724 emitterOperation
	{Rule: 356, Edges: []Edge{{Kind: Call, Target: 4740, Callee: 357}}},                                                                        // 4725 emitterOperation
	{Rule: 356, Edges: []Edge{{Kind: Accept, Target: 4727, Set: 16}}},                                                                          // 4726 emitterOperation
	{Rule: 356, Edges: []Edge{{Kind: Accept, Target: 4728, Set: 106}}},                                                                         // 4727 emitterOperation
	{Rule: 356, Edges: []Edge{{Kind: Call, Target: 4740, Callee: 373}}},                                                                        // 4728 emitterOperation
	{Rule: 356, Edges: []Edge{{Kind: Accept, Target: 4730, Set: 16}}},                                                                          // 4729 emitterOperation
	{Rule: 356, Edges: []Edge{{Kind: Accept, Target: 4731, Set: 87}}},                                                                          // 4730 emitterOperation
	{Rule: 356, Edges: []Edge{{Kind: Accept, Target: 4732, Set: 72}}},                                                                          // 4731 emitterOperation
	{Rule: 356, Edges: []Edge{{Kind: Call, Target: 4740, Callee: 371}}},                                                                        // 4732 emitterOperation
	{Rule: 356, Edges: []Edge{{Kind: Accept, Target: 4734, Set: 52}}},                                                                          // 4733 emitterOperation
	{Rule: 356, Edges: []Edge{{Kind: Accept, Target: 4740, Set: 87}}},                                                                          // 4734 emitterOperation
	{Rule: 356, Edges: []Edge{{Kind: Accept, Target: 4736, Set: 16}}},                                                                          // 4735 emitterOperation
	{Rule: 356, Edges: []Edge{{Kind: Call, Target: 4740, Callee: 195}}},                                                                        // 4736 emitterOperation
	{Rule: 356, Edges: []Edge{{Kind: Accept, Target: 4738, Set: 16}}},                                                                          // 4737 emitterOperation
	{Rule: 356, Edges: []Edge{{Kind: Call, Target: 4740, Callee: 349}}},                                                                        // 4738 emitterOperation
	{Rule: 356, Edges: []Edge{{Kind: Step, Target: 4710}, {Kind: Step, Target: 4711}, {Kind: Step, Target: 4723}, {Kind: Step, Target: 4726}, {Kind: Step, Target: 4729}, {Kind: Step, Target: 4733}, {Kind: Step, Target: 4735}, {Kind: Step, Target: 4737}}}, // 4739 emitterOperation
	{Rule: 356, Edges: []Edge{{Kind: Step, Target: 713}}},                                                                                      // 4740 emitterOperation
	{Rule: 357, Edges: []Edge{{Kind: Call, Target: 4747, Callee: 329}}},                                                                        // 4741 anySinkMode
	{Rule: 357, Edges: []Edge{{Kind: Call, Target: 4747, Callee: 330}}},                                                                        // 4742 anySinkMode
	{Rule: 357, Edges: []Edge{{Kind: Accept, Target: 4744, Set: 347}}},                                                                         // 4743 anySinkMode
	{Rule: 357, Edges: []Edge{{Kind: Call, Target: 4747, Callee: 328}}},                                                                        // 4744 anySinkMode
	{Rule: 357, Edges: []Edge{{Kind: Call, Target: 4747, Callee: 323}}},                                                                        // 4745 anySinkMode
	{Rule: 357, Edges: []Edge{{Kind: Step, Target: 4741}, {Kind: Step, Target: 4742}, {Kind: Step, Target: 4743}, {Kind: Step, Target: 4745}}}, // 4746 anySinkMode
	{Rule: 357, Edges: []Edge{{Kind: Step, Target: 715}}},                                                                                      // 4747 anySinkMode
	{Rule: 358, Edges: []Edge{{Kind: Refuse, Target: 4749, Set: 394}}},                                                                         // 4748 word
	{Rule: 358, Edges: []Edge{{Kind: Step, Target: 717}}},                                                                                      // 4749 word
	{Rule: 359, Edges: []Edge{{Kind: Refuse, Target: 4751, Set: 394}}},                                                                         // 4750 name
	{Rule: 359, Edges: []Edge{{Kind: Step, Target: 719}}},                                                                                      // 4751 name
	{Rule: 360, Edges: []Edge{{Kind: Refuse, Target: 4753, Set: 395}}},                                                                         // 4752 relayName
	{Rule: 360, Edges: []Edge{{Kind: Step, Target: 721}}},                                                                                      // 4753 relayName
	{Rule: 361, Edges: []Edge{{Kind: Refuse, Target: 4755, Set: 396}}},                                                                         // 4754 ident
	{Rule: 361, Edges: []Edge{{Kind: Step, Target: 723}}},                                                                                      // 4755 ident
	{Rule: 362, Edges: []Edge{{Kind: Refuse, Target: 4757, Set: 397}}},                                                                         // 4756 instantWord
	{Rule: 362, Edges: []Edge{{Kind: Step, Target: 725}}},                                                                                      // 4757 instantWord
	{Rule: 363, Edges: []Edge{{Kind: Call, Target: 4759, Callee: 359}}},                                                                        // 4758 freshName
	{Rule: 363, Edges: []Edge{{Kind: Step, Target: 727}}},                                                                                      // 4759 freshName
	{Rule: 364, Edges: []Edge{{Kind: Call, Target: 4761, Callee: 360}}},                                                                        // 4760 freshRelay
	{Rule: 364, Edges: []Edge{{Kind: Step, Target: 729}}},                                                                                      // 4761 freshRelay
	{Rule: 365, Edges: []Edge{{Kind: Call, Target: 4763, Callee: 359}}},                                                                        // 4762 freshField
	{Rule: 365, Edges: []Edge{{Kind: Step, Target: 731}}},                                                                                      // 4763 freshField
	{Rule: 366, Edges: []Edge{{Kind: Call, Target: 4765, Callee: 359}}},                                                                        // 4764 field
	{Rule: 366, Edges: []Edge{{Kind: Step, Target: 733}}},                                                                                      // 4765 field
	{Rule: 367, Edges: []Edge{{Kind: Call, Target: 4767, Callee: 359}}},                                                                        // 4766 schemaRef
	{Rule: 367, Edges: []Edge{{Kind: Step, Target: 735}}},                                                                                      // 4767 schemaRef
	{Rule: 368, Edges: []Edge{{Kind: Call, Target: 4769, Callee: 359}}},                                                                        // 4768 jsonWireSchemaRef
	{Rule: 368, Edges: []Edge{{Kind: Step, Target: 737}}},                                                                                      // 4769 jsonWireSchemaRef
	{Rule: 369, Edges: []Edge{{Kind: Call, Target: 4771, Callee: 359}}},                                                                        // 4770 cborWireSchemaRef
	{Rule: 369, Edges: []Edge{{Kind: Step, Target: 739}}},                                                                                      // 4771 cborWireSchemaRef
	{Rule: 370, Edges: []Edge{{Kind: Call, Target: 4773, Callee: 359}}},                                                                        // 4772 avroWireSchemaRef
	{Rule: 370, Edges: []Edge{{Kind: Step, Target: 741}}},                                                                                      // 4773 avroWireSchemaRef
	{Rule: 371, Edges: []Edge{{Kind: Call, Target: 4775, Callee: 359}}},                                                                        // 4774 codecRef
	{Rule: 371, Edges: []Edge{{Kind: Step, Target: 743}}},                                                                                      // 4775 codecRef
	{Rule: 372, Edges: []Edge{{Kind: Call, Target: 4777, Callee: 359}}},                                                                        // 4776 resourceRef
	{Rule: 372, Edges: []Edge{{Kind: Step, Target: 745}}},                                                                                      // 4777 resourceRef
	{Rule: 373, Edges: []Edge{{Kind: Call, Target: 4779, Callee: 359}}},                                                                        // 4778 clientRef
	{Rule: 373, Edges: []Edge{{Kind: Step, Target: 747}}},                                                                                      // 4779 clientRef
	{Rule: 374, Edges: []Edge{{Kind: Call, Target: 4781, Callee: 359}}},                                                                        // 4780 vhostRef
	{Rule: 374, Edges: []Edge{{Kind: Step, Target: 749}}},                                                                                      // 4781 vhostRef
	{Rule: 375, Edges: []Edge{{Kind: Call, Target: 4783, Callee: 359}}},                                                                        // 4782 endpointRef
	{Rule: 375, Edges: []Edge{{Kind: Step, Target: 751}}},                                                                                      // 4783 endpointRef
	{Rule: 376, Edges: []Edge{{Kind: Call, Target: 4785, Callee: 359}}},                                                                        // 4784 signalingRef
	{Rule: 376, Edges: []Edge{{Kind: Step, Target: 753}}},                                                                                      // 4785 signalingRef
	{Rule: 377, Edges: []Edge{{Kind: Call, Target: 4787, Callee: 359}}},                                                                        // 4786 branchRef
	{Rule: 377, Edges: []Edge{{Kind: Step, Target: 755}}},                                                                                      // 4787 branchRef
	{Rule: 378, Edges: []Edge{{Kind: Call, Target: 4789, Callee: 360}}},                                                                        // 4788 relayRef
	{Rule: 378, Edges: []Edge{{Kind: Step, Target: 757}}},                                                                                      // 4789 relayRef
	{Rule: 379, Edges: []Edge{{Kind: Call, Target: 4791, Callee: 359}}},                                                                        // 4790 ingestorRef
	{Rule: 379, Edges: []Edge{{Kind: Step, Target: 759}}},                                                                                      // 4791 ingestorRef
	{Rule: 380, Edges: []Edge{{Kind: Call, Target: 4793, Callee: 359}}},                                                                        // 4792 reingestorRef
	{Rule: 380, Edges: []Edge{{Kind: Step, Target: 761}}},                                                                                      // 4793 reingestorRef
	{Rule: 381, Edges: []Edge{{Kind: Call, Target: 4795, Callee: 359}}},                                                                        // 4794 junctionRef
	{Rule: 381, Edges: []Edge{{Kind: Step, Target: 763}}},                                                                                      // 4795 junctionRef
	{Rule: 382, Edges: []Edge{{Kind: Call, Target: 4797, Callee: 359}}},                                                                        // 4796 deduplicatorRef
	{Rule: 382, Edges: []Edge{{Kind: Step, Target: 765}}},                                                                                      // 4797 deduplicatorRef
	{Rule: 383, Edges: []Edge{{Kind: Call, Target: 4799, Callee: 359}}},                                                                        // 4798 reordererRef
	{Rule: 383, Edges: []Edge{{Kind: Step, Target: 767}}},                                                                                      // 4799 reordererRef
	{Rule: 384, Edges: []Edge{{Kind: Call, Target: 4801, Callee: 359}}},                                                                        // 4800 windowRef
	{Rule: 384, Edges: []Edge{{Kind: Step, Target: 769}}},                                                                                      // 4801 windowRef
	{Rule: 385, Edges: []Edge{{Kind: Call, Target: 4803, Callee: 359}}},                                                                        // 4802 correlatorRef
	{Rule: 385, Edges: []Edge{{Kind: Step, Target: 771}}},                                                                                      // 4803 correlatorRef
	{Rule: 386, Edges: []Edge{{Kind: Call, Target: 4805, Callee: 359}}},                                                                        // 4804 inferencerRef
	{Rule: 386, Edges: []Edge{{Kind: Step, Target: 773}}},                                                                                      // 4805 inferencerRef
	{Rule: 387, Edges: []Edge{{Kind: Call, Target: 4807, Callee: 359}}},                                                                        // 4806 wasmRef
	{Rule: 387, Edges: []Edge{{Kind: Step, Target: 775}}},                                                                                      // 4807 wasmRef
	{Rule: 388, Edges: []Edge{{Kind: Call, Target: 4809, Callee: 359}}},                                                                        // 4808 generatorRef
	{Rule: 388, Edges: []Edge{{Kind: Step, Target: 777}}},                                                                                      // 4809 generatorRef
	{Rule: 389, Edges: []Edge{{Kind: Call, Target: 4811, Callee: 359}}},                                                                        // 4810 emitterRef
	{Rule: 389, Edges: []Edge{{Kind: Step, Target: 779}}},                                                                                      // 4811 emitterRef
	{Rule: 390, Edges: []Edge{{Kind: Call, Target: 4813, Callee: 359}}},                                                                        // 4812 placementRef
	{Rule: 390, Edges: []Edge{{Kind: Step, Target: 781}}},                                                                                      // 4813 placementRef
	{Rule: 391, Edges: []Edge{{Kind: Call, Target: 4815, Callee: 359}}},                                                                        // 4814 hashMapRef
	{Rule: 391, Edges: []Edge{{Kind: Step, Target: 783}}},                                                                                      // 4815 hashMapRef
	{Rule: 392, Edges: []Edge{{Kind: Call, Target: 4817, Callee: 359}}},                                                                        // 4816 udfRef
	{Rule: 392, Edges: []Edge{{Kind: Step, Target: 785}}},                                                                                      // 4817 udfRef
	{Rule: 393, Edges: []Edge{{Kind: Call, Target: 4819, Callee: 359}}},                                                                        // 4818 nodeMember
	{Rule: 393, Edges: []Edge{{Kind: Step, Target: 787}}},                                                                                      // 4819 nodeMember
	{Rule: 394, Edges: []Edge{{Kind: Call, Target: 4821, Callee: 359}}},                                                                        // 4820 domainRef
	{Rule: 394, Edges: []Edge{{Kind: Step, Target: 789}}},                                                                                      // 4821 domainRef
	{Rule: 395, Edges: []Edge{{Kind: Call, Target: 4823, Callee: 359}}},                                                                        // 4822 userRef
	{Rule: 395, Edges: []Edge{{Kind: Step, Target: 791}}},                                                                                      // 4823 userRef
	{Rule: 396, Edges: []Edge{{Kind: Call, Target: 4825, Callee: 359}}},                                                                        // 4824 tokenRef
	{Rule: 396, Edges: []Edge{{Kind: Step, Target: 793}}},                                                                                      // 4825 tokenRef
	{Rule: 397, Edges: []Edge{{Kind: Call, Target: 4827, Callee: 359}}},                                                                        // 4826 subscriptionRef
	{Rule: 397, Edges: []Edge{{Kind: Step, Target: 795}}},                                                                                      // 4827 subscriptionRef
	{Rule: 398, Edges: []Edge{{Kind: Call, Target: 4829, Callee: 172}}},                                                                        // 4828 nodeRef
	{Rule: 398, Edges: []Edge{{Kind: Step, Target: 797}}},                                                                                      // 4829 nodeRef
	{Rule: 398}, // 4830 nodeRef
}
