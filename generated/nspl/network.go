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
	NsplParserRULE_queueMode:             594,
	NsplParserRULE_mqttMode:              596,
	NsplParserRULE_ackParallel:           598,
	NsplParserRULE_batchTimeout:          600,
	NsplParserRULE_ackSequential:         602,
	NsplParserRULE_noAckParallel:         604,
	NsplParserRULE_noAckSequential:       606,
	NsplParserRULE_noAck:                 608,
	NsplParserRULE_quiesce:               610,
	NsplParserRULE_quiesceMode:           612,
	NsplParserRULE_ingestorEntity:        614,
	NsplParserRULE_alterIngestor:         616,
	NsplParserRULE_ingestorOperation:     618,
	NsplParserRULE_createEmitter:         620,
	NsplParserRULE_perPartition:          622,
	NsplParserRULE_emitTarget:            624,
	NsplParserRULE_emitEncoding:          626,
	NsplParserRULE_codecSink:             628,
	NsplParserRULE_kafkaSink:             630,
	NsplParserRULE_natsSink:              632,
	NsplParserRULE_pulsarSink:            634,
	NsplParserRULE_rabbitmqSink:          636,
	NsplParserRULE_redisSink:             638,
	NsplParserRULE_redisStreamSink:       640,
	NsplParserRULE_mqttSink:              642,
	NsplParserRULE_zeromqSink:            644,
	NsplParserRULE_sqsSink:               646,
	NsplParserRULE_fifoGroup:             648,
	NsplParserRULE_sqsSinkMode:           650,
	NsplParserRULE_sqsQueue:              652,
	NsplParserRULE_sentrySink:            654,
	NsplParserRULE_syslogSink:            656,
	NsplParserRULE_noAckMode:             658,
	NsplParserRULE_ackMode:               660,
	NsplParserRULE_brokerMode:            662,
	NsplParserRULE_mqttSinkMode:          664,
	NsplParserRULE_natsSinkMode:          666,
	NsplParserRULE_rowSink:               668,
	NsplParserRULE_clickhouseSink:        670,
	NsplParserRULE_postgresSink:          672,
	NsplParserRULE_mysqlSink:             674,
	NsplParserRULE_mongodbSink:           676,
	NsplParserRULE_icebergSink:           678,
	NsplParserRULE_conflictAction:        680,
	NsplParserRULE_conflictDelete:        682,
	NsplParserRULE_parquetSink:           684,
	NsplParserRULE_linesSink:             686,
	NsplParserRULE_objectPlace:           688,
	NsplParserRULE_partitionBy:           690,
	NsplParserRULE_compression:           692,
	NsplParserRULE_valuesMap:             694,
	NsplParserRULE_valueItem:             696,
	NsplParserRULE_conflictTarget:        698,
	NsplParserRULE_maxBatch:              700,
	NsplParserRULE_commitPolicy:          702,
	NsplParserRULE_httpSink:              704,
	NsplParserRULE_method:                706,
	NsplParserRULE_requestMode:           708,
	NsplParserRULE_clientSink:            710,
	NsplParserRULE_clientBatch:           712,
	NsplParserRULE_alterEmitter:          714,
	NsplParserRULE_emitterOperation:      716,
	NsplParserRULE_anySinkMode:           718,
	NsplParserRULE_word:                  720,
	NsplParserRULE_name:                  722,
	NsplParserRULE_relayName:             724,
	NsplParserRULE_ident:                 726,
	NsplParserRULE_instantWord:           728,
	NsplParserRULE_freshName:             730,
	NsplParserRULE_freshRelay:            732,
	NsplParserRULE_freshField:            734,
	NsplParserRULE_field:                 736,
	NsplParserRULE_schemaRef:             738,
	NsplParserRULE_jsonWireSchemaRef:     740,
	NsplParserRULE_cborWireSchemaRef:     742,
	NsplParserRULE_avroWireSchemaRef:     744,
	NsplParserRULE_codecRef:              746,
	NsplParserRULE_resourceRef:           748,
	NsplParserRULE_clientRef:             750,
	NsplParserRULE_vhostRef:              752,
	NsplParserRULE_endpointRef:           754,
	NsplParserRULE_signalingRef:          756,
	NsplParserRULE_branchRef:             758,
	NsplParserRULE_relayRef:              760,
	NsplParserRULE_ingestorRef:           762,
	NsplParserRULE_reingestorRef:         764,
	NsplParserRULE_junctionRef:           766,
	NsplParserRULE_deduplicatorRef:       768,
	NsplParserRULE_reordererRef:          770,
	NsplParserRULE_windowRef:             772,
	NsplParserRULE_correlatorRef:         774,
	NsplParserRULE_inferencerRef:         776,
	NsplParserRULE_wasmRef:               778,
	NsplParserRULE_generatorRef:          780,
	NsplParserRULE_emitterRef:            782,
	NsplParserRULE_placementRef:          784,
	NsplParserRULE_hashMapRef:            786,
	NsplParserRULE_udfRef:                788,
	NsplParserRULE_nodeMember:            790,
	NsplParserRULE_domainRef:             792,
	NsplParserRULE_userRef:               794,
	NsplParserRULE_tokenRef:              796,
	NsplParserRULE_subscriptionRef:       798,
	NsplParserRULE_nodeRef:               800,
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
	{{323, 323}},                         // 18
	{{11, 11}},                           // 19
	{{164, 164}},                         // 20
	{{416, 416}},                         // 21
	{{249, 249}},                         // 22
	{{199, 199}},                         // 23
	{{415, 415}},                         // 24
	{{241, 241}},                         // 25
	{{272, 272}},                         // 26
	{{178, 178}},                         // 27
	{{363, 363}},                         // 28
	{{253, 253}},                         // 29
	{{366, 366}},                         // 30
	{{96, 96}},                           // 31
	{{359, 359}, {361, 361}, {365, 365}}, // 32
	{{170, 170}},                         // 33
	{{34, 34}},                           // 34
	{{364, 364}},                         // 35
	{{367, 367}},                         // 36
	{{362, 362}},                         // 37
	{{301, 301}},                         // 38
	{{94, 94}},                           // 39
	{{221, 221}},                         // 40
	{{424, 424}},                         // 41
	{{426, 426}},                         // 42
	{{425, 425}},                         // 43
	{{172, 172}},                         // 44
	{{223, 223}},                         // 45
	{{9, 9}},                             // 46
	{{435, 435}},                         // 47
	{{434, 434}},                         // 48
	{{275, 275}},                         // 49
	{{19, 19}, {51, 51}, {82, 83}, {105, 108}, {130, 130}, {243, 243}, {260, 263}}, // 50
	{{3, 3}},                 // 51
	{{86, 86}},               // 52
	{{65, 65}},               // 53
	{{205, 205}},             // 54
	{{259, 259}},             // 55
	{{65, 65}, {228, 228}},   // 56
	{{172, 172}, {223, 223}}, // 57
	{{285, 285}},             // 58
	{{29, 29}, {130, 130}},   // 59
	{{13, 13}},               // 60
	{{154, 154}},             // 61
	{{144, 144}, {242, 242}}, // 62
	{{179, 179}},             // 63
	{{337, 337}},             // 64
	{{9, 9}, {20, 20}, {124, 124}, {166, 168}, {243, 243}}, // 65
	{{304, 304}}, // 66
	{{9, 9}, {20, 20}, {25, 25}, {63, 63}, {76, 76}, {91, 92}, {123, 123}, {142, 142}, {146, 146}, {166, 166}, {201, 201}, {243, 243}}, // 67
	{{130, 130}}, // 68
	{{29, 29}},   // 69
	{{36, 36}},   // 70
	{{29, 29}, {130, 130}, {254, 254}, {287, 288}}, // 71
	{{190, 190}},                         // 72
	{{273, 273}},                         // 73
	{{151, 151}},                         // 74
	{{328, 328}},                         // 75
	{{332, 332}},                         // 76
	{{339, 339}},                         // 77
	{{341, 341}},                         // 78
	{{336, 336}},                         // 79
	{{329, 329}},                         // 80
	{{335, 335}},                         // 81
	{{128, 128}},                         // 82
	{{256, 256}},                         // 83
	{{115, 115}},                         // 84
	{{73, 73}},                           // 85
	{{149, 149}},                         // 86
	{{97, 97}},                           // 87
	{{74, 74}},                           // 88
	{{10, 10}},                           // 89
	{{214, 214}},                         // 90
	{{347, 347}},                         // 91
	{{348, 348}},                         // 92
	{{333, 333}},                         // 93
	{{334, 334}},                         // 94
	{{210, 210}},                         // 95
	{{270, 270}},                         // 96
	{{276, 276}},                         // 97
	{{315, 315}},                         // 98
	{{277, 277}},                         // 99
	{{230, 230}},                         // 100
	{{191, 191}},                         // 101
	{{114, 114}},                         // 102
	{{280, 280}},                         // 103
	{{188, 188}},                         // 104
	{{103, 103}},                         // 105
	{{146, 146}},                         // 106
	{{33, 33}},                           // 107
	{{252, 252}},                         // 108
	{{75, 75}},                           // 109
	{{104, 104}},                         // 110
	{{281, 281}},                         // 111
	{{360, 360}},                         // 112
	{{340, 340}},                         // 113
	{{338, 338}},                         // 114
	{{95, 95}},                           // 115
	{{43, 43}},                           // 116
	{{1, 1}},                             // 117
	{{50, 50}},                           // 118
	{{250, 250}},                         // 119
	{{288, 288}},                         // 120
	{{254, 254}},                         // 121
	{{287, 287}},                         // 122
	{{200, 200}},                         // 123
	{{222, 222}},                         // 124
	{{279, 279}},                         // 125
	{{27, 27}},                           // 126
	{{84, 84}},                           // 127
	{{21, 21}},                           // 128
	{{258, 258}},                         // 129
	{{391, 391}},                         // 130
	{{122, 122}},                         // 131
	{{79, 79}},                           // 132
	{{145, 145}},                         // 133
	{{204, 204}},                         // 134
	{{26, 26}},                           // 135
	{{148, 148}},                         // 136
	{{238, 238}},                         // 137
	{{135, 135}},                         // 138
	{{24, 24}},                           // 139
	{{251, 251}},                         // 140
	{{132, 132}},                         // 141
	{{159, 159}},                         // 142
	{{193, 193}},                         // 143
	{{224, 224}},                         // 144
	{{189, 189}},                         // 145
	{{197, 197}},                         // 146
	{{202, 202}},                         // 147
	{{157, 157}},                         // 148
	{{289, 289}},                         // 149
	{{236, 236}},                         // 150
	{{218, 218}},                         // 151
	{{98, 98}},                           // 152
	{{14, 14}},                           // 153
	{{110, 110}},                         // 154
	{{32, 32}},                           // 155
	{{185, 185}},                         // 156
	{{158, 158}},                         // 157
	{{155, 155}},                         // 158
	{{379, 379}},                         // 159
	{{156, 156}},                         // 160
	{{198, 198}},                         // 161
	{{184, 184}},                         // 162
	{{134, 134}},                         // 163
	{{143, 143}},                         // 164
	{{264, 264}},                         // 165
	{{8, 8}},                             // 166
	{{212, 212}},                         // 167
	{{278, 278}},                         // 168
	{{216, 216}, {372, 372}},             // 169
	{{35, 35}},                           // 170
	{{245, 245}},                         // 171
	{{18, 18}, {66, 66}},                 // 172
	{{16, 16}},                           // 173
	{{219, 219}},                         // 174
	{{56, 56}},                           // 175
	{{116, 116}},                         // 176
	{{131, 131}},                         // 177
	{{54, 54}},                           // 178
	{{284, 284}},                         // 179
	{{72, 72}},                           // 180
	{{203, 203}},                         // 181
	{{206, 206}},                         // 182
	{{48, 48}},                           // 183
	{{100, 100}},                         // 184
	{{229, 229}},                         // 185
	{{370, 370}},                         // 186
	{{387, 387}},                         // 187
	{{388, 388}},                         // 188
	{{389, 389}},                         // 189
	{{239, 239}},                         // 190
	{{331, 331}},                         // 191
	{{183, 183}},                         // 192
	{{265, 265}},                         // 193
	{{369, 369}},                         // 194
	{{368, 368}},                         // 195
	{{58, 58}},                           // 196
	{{319, 319}},                         // 197
	{{292, 292}},                         // 198
	{{282, 282}},                         // 199
	{{432, 432}},                         // 200
	{{330, 330}},                         // 201
	{{309, 309}},                         // 202
	{{130, 130}, {329, 329}},             // 203
	{{45, 45}},                           // 204
	{{161, 161}},                         // 205
	{{267, 267}},                         // 206
	{{64, 64}},                           // 207
	{{371, 371}},                         // 208
	{{318, 318}},                         // 209
	{{308, 308}},                         // 210
	{{384, 384}, {390, 390}},             // 211
	{{112, 112}, {299, 299}},             // 212
	{{313, 313}},                         // 213
	{{271, 271}},                         // 214
	{{139, 139}},                         // 215
	{{62, 62}},                           // 216
	{{17, 17}},                           // 217
	{{40, 40}},                           // 218
	{{213, 213}},                         // 219
	{{291, 291}},                         // 220
	{{321, 321}},                         // 221
	{{311, 311}},                         // 222
	{{322, 322}},                         // 223
	{{298, 298}},                         // 224
	{{84, 84}, {207, 207}, {234, 234}},   // 225
	{{297, 297}},                         // 226
	{{324, 324}},                         // 227
	{{326, 326}},                         // 228
	{{306, 306}},                         // 229
	{{7, 7}},                             // 230
	{{173, 173}},                         // 231
	{{162, 162}, {431, 431}},             // 232
	{{439, 441}},                         // 233
	{{431, 431}, {438, 438}, {444, 444}}, // 234
	{{432, 437}, {442, 443}},             // 235
	{{352, 352}},                         // 236
	{{162, 162}},                         // 237
	{{350, 350}},                         // 238
	{{351, 351}, {353, 353}},             // 239
	{{349, 349}},                         // 240
	{{166, 166}},                         // 241
	{{85, 85}, {166, 166}, {257, 257}, {415, 416}}, // 242
	{{428, 428}}, // 243
	{{439, 439}}, // 244
	{{422, 422}}, // 245
	{{423, 423}}, // 246
	{{111, 111}}, // 247
	{{396, 396}}, // 248
	{{397, 397}}, // 249
	{{398, 398}}, // 250
	{{394, 394}}, // 251
	{{395, 395}}, // 252
	{{430, 430}}, // 253
	{{402, 402}}, // 254
	{{21, 21}, {77, 77}, {138, 138}, {151, 151}, {174, 174}, {215, 215}, {399, 401}}, // 255
	{{19, 20}, {51, 51}, {82, 83}, {105, 108}, {243, 243}, {260, 263}, {403, 413}},   // 256
	{{81, 81}},                         // 257
	{{207, 207}},                       // 258
	{{12, 12}, {59, 59}},               // 259
	{{153, 153}, {414, 414}},           // 260
	{{414, 414}},                       // 261
	{{85, 85}, {257, 257}, {415, 416}}, // 262
	{{136, 136}},                       // 263
	{{431, 431}},                       // 264
	{{41, 41}},                         // 265
	{{420, 420}},                       // 266
	{{421, 421}},                       // 267
	{{37, 37}},                         // 268
	{{232, 232}},                       // 269
	{{89, 89}},                         // 270
	{{22, 22}},                         // 271
	{{266, 266}},                       // 272
	{{209, 209}},                       // 273
	{{234, 234}, {279, 279}},           // 274
	{{55, 55}},                         // 275
	{{117, 117}},                       // 276
	{{5, 5}},                           // 277
	{{80, 80}},                         // 278
	{{137, 137}},                       // 279
	{{21, 21}, {151, 151}, {174, 174}}, // 280
	{{127, 127}},                       // 281
	{{93, 93}},                         // 282
	{{69, 69}},                         // 283
	{{113, 113}},                       // 284
	{{211, 211}},                       // 285
	{{15, 15}},                         // 286
	{{2, 2}},                           // 287
	{{226, 226}},                       // 288
	{{176, 176}},                       // 289
	{{77, 77}},                         // 290
	{{112, 112}},                       // 291
	{{141, 141}},                       // 292
	{{99, 99}},                         // 293
	{{112, 112}, {141, 141}},           // 294
	{{126, 126}},                       // 295
	{{3, 3}, {207, 207}},               // 296
	{{217, 217}},                       // 297
	{{346, 346}},                       // 298
	{{53, 53}},                         // 299
	{{283, 283}},                       // 300
	{{240, 240}},                       // 301
	{{342, 342}},                       // 302
	{{343, 343}},                       // 303
	{{169, 169}},                       // 304
	{{356, 356}},                       // 305
	{{102, 102}},                       // 306
	{{358, 358}},                       // 307
	{{357, 357}},                       // 308
	{{354, 355}},                       // 309
	{{152, 152}},                       // 310
	{{67, 67}},                         // 311
	{{138, 138}},                       // 312
	{{215, 215}},                       // 313
	{{46, 46}},                         // 314
	{{147, 147}},                       // 315
	{{70, 70}, {136, 136}},             // 316
	{{47, 47}},                         // 317
	{{88, 88}},                         // 318
	{{120, 120}},                       // 319
	{{174, 174}},                       // 320
	{{57, 57}},                         // 321
	{{248, 248}},                       // 322
	{{19, 19}, {82, 83}, {107, 107}, {243, 243}}, // 323
	{{68, 68}},                           // 324
	{{150, 150}},                         // 325
	{{317, 317}},                         // 326
	{{320, 320}},                         // 327
	{{101, 101}},                         // 328
	{{294, 294}},                         // 329
	{{274, 274}},                         // 330
	{{431, 431}, {438, 438}},             // 331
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
	{{393, 393}},                         // 354
	{{314, 314}},                         // 355
	{{327, 327}},                         // 356
	{{295, 295}},                         // 357
	{{310, 310}},                         // 358
	{{305, 305}, {307, 307}},             // 359
	{{316, 316}},                         // 360
	{{290, 290}},                         // 361
	{{132, 132}, {157, 157}, {193, 193}}, // 362
	{{197, 197}, {236, 236}},             // 363
	{{30, 30}, {377, 377}},               // 364
	{{244, 244}, {377, 377}},             // 365
	{{325, 325}},                         // 366
	{{75, 75}, {312, 312}},               // 367
	{{75, 75}, {296, 296}},               // 368
	{{302, 302}},                         // 369
	{{392, 392}},                         // 370
	{{384, 384}},                         // 371
	{{293, 293}},                         // 372
	{{344, 344}},                         // 373
	{{87, 87}},                           // 374
	{{16, 16}, {231, 231}},               // 375
	{{121, 121}},                         // 376
	{{247, 247}},                         // 377
	{{42, 42}},                           // 378
	{{38, 38}},                           // 379
	{{109, 109}},                         // 380
	{{14, 14}, {98, 98}, {218, 218}},     // 381
	{{140, 140}},                         // 382
	{{28, 28}},                           // 383
	{{60, 60}},                           // 384
	{{163, 163}},                         // 385
	{{269, 269}},                         // 386
	{{374, 374}},                         // 387
	{{383, 383}},                         // 388
	{{381, 381}},                         // 389
	{{14, 14}, {98, 98}, {218, 218}, {379, 379}}, // 390
	{{378, 378}},                         // 391
	{{380, 380}, {382, 382}, {385, 386}}, // 392
	{{303, 303}},                         // 393
	{{300, 300}},                         // 394
	{{415, 416}, {420, 445}},             // 395
	{{21, 21}, {151, 151}, {415, 416}, {420, 445}}, // 396
	{{5, 5}, {7, 7}, {10, 10}, {80, 80}, {85, 85}, {111, 111}, {117, 117}, {127, 127}, {137, 137}, {162, 162}, {166, 166}, {173, 173}, {223, 223}, {228, 228}, {257, 257}, {264, 264}, {282, 282}, {394, 398}, {415, 416}, {420, 445}}, // 397
	{{164, 164}, {415, 416}, {420, 445}}, // 398
}

// states is the rule network; the comments name each state's rule.
var states = [...]State{
	{Rule: 0, Edges: []Edge{{Kind: Step, Target: 802}}},              // 0 statementText
	{Rule: 0, Stop: true},                                            // 1 statementText
	{Rule: 1, Edges: []Edge{{Kind: Step, Target: 805}}},              // 2 expressionText
	{Rule: 1, Stop: true},                                            // 3 expressionText
	{Rule: 2, Edges: []Edge{{Kind: Step, Target: 835}}},              // 4 statement
	{Rule: 2, Stop: true},                                            // 5 statement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 837}}},              // 6 createStatement
	{Rule: 3, Stop: true},                                            // 7 createStatement
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 868}}},              // 8 createNamed
	{Rule: 4, Stop: true},                                            // 9 createNamed
	{Rule: 5, Edges: []Edge{{Kind: Step, Target: 879}}},              // 10 createProcessor
	{Rule: 5, Stop: true},                                            // 11 createProcessor
	{Rule: 6, Edges: []Edge{{Kind: Step, Target: 881}}},              // 12 alterStatement
	{Rule: 6, Stop: true},                                            // 13 alterStatement
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 904}}},              // 14 createDomain
	{Rule: 7, Stop: true},                                            // 15 createDomain
	{Rule: 8, Edges: []Edge{{Kind: Step, Target: 909}}},              // 16 pacedDomain
	{Rule: 8, Stop: true},                                            // 17 pacedDomain
	{Rule: 9, Edges: []Edge{{Kind: Step, Target: 918}}},              // 18 domainPlacement
	{Rule: 9, Stop: true},                                            // 19 domainPlacement
	{Rule: 10, Edges: []Edge{{Kind: Step, Target: 928}}},             // 20 placementPolicy
	{Rule: 10, Stop: true},                                           // 21 placementPolicy
	{Rule: 11, Edges: []Edge{{Kind: Step, Target: 930}}},             // 22 alterDomain
	{Rule: 11, Stop: true},                                           // 23 alterDomain
	{Rule: 12, Edges: []Edge{{Kind: Step, Target: 935}}},             // 24 startDomain
	{Rule: 12, Stop: true},                                           // 25 startDomain
	{Rule: 13, Edges: []Edge{{Kind: Step, Target: 940}}},             // 26 startAt
	{Rule: 13, Stop: true},                                           // 27 startAt
	{Rule: 14, Edges: []Edge{{Kind: Step, Target: 950}}},             // 28 instant
	{Rule: 14, Stop: true},                                           // 29 instant
	{Rule: 15, Edges: []Edge{{Kind: Step, Target: 952}}},             // 30 timeRate
	{Rule: 15, Stop: true},                                           // 31 timeRate
	{Rule: 16, Edges: []Edge{{Kind: Step, Target: 956}}},             // 32 stopDomain
	{Rule: 16, Stop: true},                                           // 33 stopDomain
	{Rule: 17, Edges: []Edge{{Kind: Step, Target: 958}}},             // 34 createUser
	{Rule: 17, Stop: true},                                           // 35 createUser
	{Rule: 18, Edges: []Edge{{Kind: Step, Target: 964}}},             // 36 alterUser
	{Rule: 18, Stop: true},                                           // 37 alterUser
	{Rule: 19, Edges: []Edge{{Kind: Step, Target: 970}}},             // 38 dropDomain
	{Rule: 19, Stop: true},                                           // 39 dropDomain
	{Rule: 20, Edges: []Edge{{Kind: Step, Target: 976}}},             // 40 dropUser
	{Rule: 20, Stop: true},                                           // 41 dropUser
	{Rule: 21, Edges: []Edge{{Kind: Step, Target: 982}}},             // 42 grant
	{Rule: 21, Stop: true},                                           // 43 grant
	{Rule: 22, Edges: []Edge{{Kind: Step, Target: 987}}},             // 44 revoke
	{Rule: 22, Stop: true},                                           // 45 revoke
	{Rule: 23, Edges: []Edge{{Kind: Step, Target: 992}}},             // 46 scopedRight
	{Rule: 23, Stop: true},                                           // 47 scopedRight
	{Rule: 24, Edges: []Edge{{Kind: Step, Target: 999}}},             // 48 showGrants
	{Rule: 24, Stop: true},                                           // 49 showGrants
	{Rule: 25, Edges: []Edge{{Kind: Step, Target: 1003}}},            // 50 createToken
	{Rule: 25, Stop: true},                                           // 51 createToken
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 1012}}},            // 52 dropToken
	{Rule: 26, Stop: true},                                           // 53 dropToken
	{Rule: 27, Edges: []Edge{{Kind: Step, Target: 1020}}},            // 54 forUser
	{Rule: 27, Stop: true},                                           // 55 forUser
	{Rule: 28, Edges: []Edge{{Kind: Step, Target: 1023}}},            // 56 createSchema
	{Rule: 28, Stop: true},                                           // 57 createSchema
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 1027}}},            // 58 fieldList
	{Rule: 29, Stop: true},                                           // 59 fieldList
	{Rule: 30, Edges: []Edge{{Kind: Step, Target: 1041}}},            // 60 schemaField
	{Rule: 30, Stop: true},                                           // 61 schemaField
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 1054}}},            // 62 fieldModifiers
	{Rule: 31, Stop: true},                                           // 63 fieldModifiers
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1073}}},            // 64 nervixType
	{Rule: 32, Stop: true},                                           // 65 nervixType
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 1075}}},            // 66 scalarType
	{Rule: 33, Stop: true},                                           // 67 scalarType
	{Rule: 34, Edges: []Edge{{Kind: Step, Target: 1077}}},            // 68 dimension
	{Rule: 34, Stop: true},                                           // 69 dimension
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1079}}},            // 70 alterSchema
	{Rule: 35, Stop: true},                                           // 71 alterSchema
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1114}}},            // 72 schemaOperation
	{Rule: 36, Stop: true},                                           // 73 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1116}}},            // 74 createWireSchema
	{Rule: 37, Stop: true},                                           // 75 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 1155}}},            // 76 wireMode
	{Rule: 38, Stop: true},                                           // 77 wireMode
	{Rule: 39, Edges: []Edge{{Kind: Step, Target: 1158}}},            // 78 jsonField
	{Rule: 39, Stop: true},                                           // 79 jsonField
	{Rule: 40, Edges: []Edge{{Kind: Step, Target: 1170}}},            // 80 fieldPlace
	{Rule: 40, Stop: true},                                           // 81 fieldPlace
	{Rule: 41, Edges: []Edge{{Kind: Step, Target: 1172}}},            // 82 jsonType
	{Rule: 41, Stop: true},                                           // 83 jsonType
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 1174}}},            // 84 avroField
	{Rule: 42, Stop: true},                                           // 85 avroField
	{Rule: 43, Edges: []Edge{{Kind: Step, Target: 1182}}},            // 86 named
	{Rule: 43, Stop: true},                                           // 87 named
	{Rule: 44, Edges: []Edge{{Kind: Step, Target: 1185}}},            // 88 avroType
	{Rule: 44, Stop: true},                                           // 89 avroType
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1187}}},            // 90 alterWireSchema
	{Rule: 45, Stop: true},                                           // 91 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1243}}},            // 92 jsonWireOperation
	{Rule: 46, Stop: true},                                           // 93 jsonWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Step, Target: 1256}}},            // 94 avroWireOperation
	{Rule: 47, Stop: true},                                           // 95 avroWireOperation
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 1279}}},            // 96 wireOperation
	{Rule: 48, Stop: true},                                           // 97 wireOperation
	{Rule: 49, Edges: []Edge{{Kind: Step, Target: 1281}}},            // 98 createCodec
	{Rule: 49, Stop: true},                                           // 99 createCodec
	{Rule: 50, Edges: []Edge{{Kind: Step, Target: 1293}}},            // 100 jsonCodec
	{Rule: 50, Stop: true},                                           // 101 jsonCodec
	{Rule: 51, Edges: []Edge{{Kind: Step, Target: 1303}}},            // 102 cborCodec
	{Rule: 51, Stop: true},                                           // 103 cborCodec
	{Rule: 52, Edges: []Edge{{Kind: Step, Target: 1313}}},            // 104 avroCodec
	{Rule: 52, Stop: true},                                           // 105 avroCodec
	{Rule: 53, Edges: []Edge{{Kind: Step, Target: 1323}}},            // 106 jaqCodec
	{Rule: 53, Stop: true},                                           // 107 jaqCodec
	{Rule: 54, Edges: []Edge{{Kind: Step, Target: 1331}}},            // 108 protobufCodec
	{Rule: 54, Stop: true},                                           // 109 protobufCodec
	{Rule: 55, Edges: []Edge{{Kind: Step, Target: 1344}}},            // 110 syslogCodec
	{Rule: 55, Stop: true},                                           // 111 syslogCodec
	{Rule: 56, Edges: []Edge{{Kind: Step, Target: 1349}}},            // 112 textCodec
	{Rule: 56, Stop: true},                                           // 113 textCodec
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 1367}}},            // 114 textFormat
	{Rule: 57, Stop: true},                                           // 115 textFormat
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 1369}}},            // 116 codecJaq
	{Rule: 58, Stop: true},                                           // 117 codecJaq
	{Rule: 59, Edges: []Edge{{Kind: Step, Target: 1382}}},            // 118 onIngestion
	{Rule: 59, Stop: true},                                           // 119 onIngestion
	{Rule: 60, Edges: []Edge{{Kind: Step, Target: 1386}}},            // 120 onEmitting
	{Rule: 60, Stop: true},                                           // 121 onEmitting
	{Rule: 61, Edges: []Edge{{Kind: Step, Target: 1390}}},            // 122 jaqFuel
	{Rule: 61, Stop: true},                                           // 123 jaqFuel
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 1394}}},            // 124 codecEncode
	{Rule: 62, Stop: true},                                           // 125 codecEncode
	{Rule: 63, Edges: []Edge{{Kind: Step, Target: 1406}}},            // 126 encodeRule
	{Rule: 63, Stop: true},                                           // 127 encodeRule
	{Rule: 64, Edges: []Edge{{Kind: Step, Target: 1416}}},            // 128 fieldEncoding
	{Rule: 64, Stop: true},                                           // 129 fieldEncoding
	{Rule: 65, Edges: []Edge{{Kind: Step, Target: 1418}}},            // 130 createResource
	{Rule: 65, Stop: true},                                           // 131 createResource
	{Rule: 66, Edges: []Edge{{Kind: Step, Target: 1421}}},            // 132 dropResource
	{Rule: 66, Stop: true},                                           // 133 dropResource
	{Rule: 67, Edges: []Edge{{Kind: Step, Target: 1427}}},            // 134 uploadResource
	{Rule: 67, Stop: true},                                           // 135 uploadResource
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 1433}}},            // 136 rebindResource
	{Rule: 68, Stop: true},                                           // 137 rebindResource
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 1466}}},            // 138 rebindUser
	{Rule: 69, Stop: true},                                           // 139 rebindUser
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 1468}}},            // 140 createVhost
	{Rule: 70, Stop: true},                                           // 141 createVhost
	{Rule: 71, Edges: []Edge{{Kind: Step, Target: 1481}}},            // 142 withTls
	{Rule: 71, Stop: true},                                           // 143 withTls
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 1487}}},            // 144 createEndpoint
	{Rule: 72, Stop: true},                                           // 145 createEndpoint
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1504}}},            // 146 requirement
	{Rule: 73, Stop: true},                                           // 147 requirement
	{Rule: 74, Edges: []Edge{{Kind: Step, Target: 1522}}},            // 148 signature
	{Rule: 74, Stop: true},                                           // 149 signature
	{Rule: 75, Edges: []Edge{{Kind: Step, Target: 1528}}},            // 150 withSignaling
	{Rule: 75, Stop: true},                                           // 151 withSignaling
	{Rule: 76, Edges: []Edge{{Kind: Step, Target: 1533}}},            // 152 path
	{Rule: 76, Stop: true},                                           // 153 path
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1535}}},            // 154 createSignaling
	{Rule: 77, Stop: true},                                           // 155 createSignaling
	{Rule: 78, Edges: []Edge{{Kind: Step, Target: 1574}}},            // 156 signalingFormat
	{Rule: 78, Stop: true},                                           // 157 signalingFormat
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1592}}},            // 158 signalingStep
	{Rule: 79, Stop: true},                                           // 159 signalingStep
	{Rule: 80, Edges: []Edge{{Kind: Step, Target: 1594}}},            // 160 capture
	{Rule: 80, Stop: true},                                           // 161 capture
	{Rule: 81, Edges: []Edge{{Kind: Step, Target: 1597}}},            // 162 failJaq
	{Rule: 81, Stop: true},                                           // 163 failJaq
	{Rule: 82, Edges: []Edge{{Kind: Step, Target: 1601}}},            // 164 programs
	{Rule: 82, Stop: true},                                           // 165 programs
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 1609}}},            // 166 createBranch
	{Rule: 83, Stop: true},                                           // 167 createBranch
	{Rule: 84, Edges: []Edge{{Kind: Step, Target: 1624}}},            // 168 partitions
	{Rule: 84, Stop: true},                                           // 169 partitions
	{Rule: 85, Edges: []Edge{{Kind: Step, Target: 1627}}},            // 170 branchLimit
	{Rule: 85, Stop: true},                                           // 171 branchLimit
	{Rule: 86, Edges: []Edge{{Kind: Step, Target: 1633}}},            // 172 alterBranch
	{Rule: 86, Stop: true},                                           // 173 alterBranch
	{Rule: 87, Edges: []Edge{{Kind: Step, Target: 1637}}},            // 174 branchOperation
	{Rule: 87, Stop: true},                                           // 175 branchOperation
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 1640}}},            // 176 createRelay
	{Rule: 88, Stop: true},                                           // 177 createRelay
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 1657}}},            // 178 materializedState
	{Rule: 89, Stop: true},                                           // 179 materializedState
	{Rule: 90, Edges: []Edge{{Kind: Step, Target: 1664}}},            // 180 alterRelay
	{Rule: 90, Stop: true},                                           // 181 alterRelay
	{Rule: 91, Edges: []Edge{{Kind: Step, Target: 1691}}},            // 182 relayOperation
	{Rule: 91, Stop: true},                                           // 183 relayOperation
	{Rule: 92, Edges: []Edge{{Kind: Step, Target: 1693}}},            // 184 createClient
	{Rule: 92, Stop: true},                                           // 185 createClient
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1727}}},            // 186 clientType
	{Rule: 93, Stop: true},                                           // 187 clientType
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 1729}}},            // 188 mount
	{Rule: 94, Stop: true},                                           // 189 mount
	{Rule: 95, Edges: []Edge{{Kind: Step, Target: 1734}}},            // 190 createPlacement
	{Rule: 95, Stop: true},                                           // 191 createPlacement
	{Rule: 96, Edges: []Edge{{Kind: Step, Target: 1745}}},            // 192 nodeMembers
	{Rule: 96, Stop: true},                                           // 193 nodeMembers
	{Rule: 97, Edges: []Edge{{Kind: Step, Target: 1753}}},            // 194 nodeTargets
	{Rule: 97, Stop: true},                                           // 195 nodeTargets
	{Rule: 98, Edges: []Edge{{Kind: Step, Target: 1761}}},            // 196 alterPlacement
	{Rule: 98, Stop: true},                                           // 197 alterPlacement
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1788}}},            // 198 placementOperation
	{Rule: 99, Stop: true},                                           // 199 placementOperation
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1790}}},           // 200 createHashMap
	{Rule: 100, Stop: true},                                          // 201 createHashMap
	{Rule: 101, Edges: []Edge{{Kind: Step, Target: 1801}}},           // 202 lookup
	{Rule: 101, Stop: true},                                          // 203 lookup
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1856}}},           // 204 createUdf
	{Rule: 102, Stop: true},                                          // 205 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1858}}},           // 206 udfArgument
	{Rule: 103, Stop: true},                                          // 207 udfArgument
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 1863}}},           // 208 createSubscription
	{Rule: 104, Stop: true},                                          // 209 createSubscription
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1876}}},           // 210 sampleRate
	{Rule: 105, Stop: true},                                          // 211 sampleRate
	{Rule: 106, Edges: []Edge{{Kind: Step, Target: 1881}}},           // 212 deleteSubscription
	{Rule: 106, Stop: true},                                          // 213 deleteSubscription
	{Rule: 107, Edges: []Edge{{Kind: Step, Target: 1885}}},           // 214 dropStatement
	{Rule: 107, Stop: true},                                          // 215 dropStatement
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2035}}},           // 216 droppedModel
	{Rule: 108, Stop: true},                                          // 217 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2037}}},           // 218 showStatement
	{Rule: 109, Stop: true},                                          // 219 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 2072}}},           // 220 showCreateDomain
	{Rule: 110, Stop: true},                                          // 221 showCreateDomain
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 2140}}},           // 222 modelRef
	{Rule: 111, Stop: true},                                          // 223 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 2142}}},           // 224 describeStatement
	{Rule: 112, Stop: true},                                          // 225 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 2202}}},           // 226 describedModel
	{Rule: 113, Stop: true},                                          // 227 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 2204}}},           // 228 branchBindings
	{Rule: 114, Stop: true},                                          // 229 branchBindings
	{Rule: 115, Edges: []Edge{{Kind: Step, Target: 2218}}},           // 230 branchBinding
	{Rule: 115, Stop: true},                                          // 231 branchBinding
	{Rule: 116, Edges: []Edge{{Kind: Step, Target: 2222}}},           // 232 describeTransaction
	{Rule: 116, Stop: true},                                          // 233 describeTransaction
	{Rule: 117, Edges: []Edge{{Kind: Step, Target: 2233}}},           // 234 formatSelector
	{Rule: 117, Stop: true},                                          // 235 formatSelector
	{Rule: 118, Edges: []Edge{{Kind: Step, Target: 2236}}},           // 236 cordonNode
	{Rule: 118, Stop: true},                                          // 237 cordonNode
	{Rule: 119, Edges: []Edge{{Kind: Step, Target: 2240}}},           // 238 uncordonNode
	{Rule: 119, Stop: true},                                          // 239 uncordonNode
	{Rule: 120, Edges: []Edge{{Kind: Step, Target: 2244}}},           // 240 drainNode
	{Rule: 120, Stop: true},                                          // 241 drainNode
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 2248}}},           // 242 dropNode
	{Rule: 121, Stop: true},                                          // 243 dropNode
	{Rule: 122, Edges: []Edge{{Kind: Step, Target: 2254}}},           // 244 rebalance
	{Rule: 122, Stop: true},                                          // 245 rebalance
	{Rule: 123, Edges: []Edge{{Kind: Step, Target: 2259}}},           // 246 relocate
	{Rule: 123, Stop: true},                                          // 247 relocate
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2275}}},           // 248 relocation
	{Rule: 124, Stop: true},                                          // 249 relocation
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2293}}},           // 250 movedMember
	{Rule: 125, Stop: true},                                          // 251 movedMember
	{Rule: 126, Edges: []Edge{{Kind: Step, Target: 2298}}},           // 252 members
	{Rule: 126, Stop: true},                                          // 253 members
	{Rule: 127, Edges: []Edge{{Kind: Step, Target: 2306}}},           // 254 preferences
	{Rule: 127, Stop: true},                                          // 255 preferences
	{Rule: 128, Edges: []Edge{{Kind: Step, Target: 2338}}},           // 256 member
	{Rule: 128, Stop: true},                                          // 257 member
	{Rule: 129, Edges: []Edge{{Kind: Step, Target: 2340}}},           // 258 useDomain
	{Rule: 129, Stop: true},                                          // 259 useDomain
	{Rule: 130, Edges: []Edge{{Kind: Step, Target: 2343}}},           // 260 listDomains
	{Rule: 130, Stop: true},                                          // 261 listDomains
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 2346}}},           // 262 begin
	{Rule: 131, Stop: true},                                          // 263 begin
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 2348}}},           // 264 commit
	{Rule: 132, Stop: true},                                          // 265 commit
	{Rule: 133, Edges: []Edge{{Kind: Step, Target: 2350}}},           // 266 revert
	{Rule: 133, Stop: true},                                          // 267 revert
	{Rule: 134, Edges: []Edge{{Kind: Step, Target: 2352}}},           // 268 attachTransaction
	{Rule: 134, Stop: true},                                          // 269 attachTransaction
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2356}}},           // 270 backup
	{Rule: 135, Stop: true},                                          // 271 backup
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2406}}},           // 272 restore
	{Rule: 136, Stop: true},                                          // 273 restore
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2410}}},           // 274 restoreOptions
	{Rule: 137, Stop: true},                                          // 275 restoreOptions
	{Rule: 138, Edges: []Edge{{Kind: Step, Target: 2419}}},           // 276 expr
	{Rule: 138, Stop: true},                                          // 277 expr
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 2439}}},           // 278 term
	{Rule: 139, Stop: true},                                          // 279 term
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2507}}},           // 280 comparison
	{Rule: 140, Stop: true},                                          // 281 comparison
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2520}}},           // 282 primary
	{Rule: 141, Stop: true},                                          // 283 primary
	{Rule: 142, Edges: []Edge{{Kind: Step, Target: 2522}}},           // 284 literal
	{Rule: 142, Stop: true},                                          // 285 literal
	{Rule: 143, Edges: []Edge{{Kind: Step, Target: 2524}}},           // 286 udfCall
	{Rule: 143, Stop: true},                                          // 287 udfCall
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 2531}}},           // 288 call
	{Rule: 144, Stop: true},                                          // 289 call
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 2562}}},           // 290 nestedType
	{Rule: 145, Stop: true},                                          // 291 nestedType
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 2564}}},           // 292 functionName
	{Rule: 146, Stop: true},                                          // 293 functionName
	{Rule: 147, Edges: []Edge{{Kind: Step, Target: 2577}}},           // 294 arguments
	{Rule: 147, Stop: true},                                          // 295 arguments
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 2579}}},           // 296 array
	{Rule: 148, Stop: true},                                          // 297 array
	{Rule: 149, Edges: []Edge{{Kind: Step, Target: 2593}}},           // 298 ifExpr
	{Rule: 149, Stop: true},                                          // 299 ifExpr
	{Rule: 150, Edges: []Edge{{Kind: Step, Target: 2601}}},           // 300 caseExpr
	{Rule: 150, Stop: true},                                          // 301 caseExpr
	{Rule: 151, Edges: []Edge{{Kind: Step, Target: 2616}}},           // 302 caseOperand
	{Rule: 151, Stop: true},                                          // 303 caseOperand
	{Rule: 152, Edges: []Edge{{Kind: Step, Target: 2618}}},           // 304 whenArm
	{Rule: 152, Stop: true},                                          // 305 whenArm
	{Rule: 153, Edges: []Edge{{Kind: Step, Target: 2629}}},           // 306 fieldRef
	{Rule: 153, Stop: true},                                          // 307 fieldRef
	{Rule: 154, Edges: []Edge{{Kind: Step, Target: 2631}}},           // 308 stateRef
	{Rule: 154, Stop: true},                                          // 309 stateRef
	{Rule: 155, Edges: []Edge{{Kind: Step, Target: 2637}}},           // 310 fieldName
	{Rule: 155, Stop: true},                                          // 311 fieldName
	{Rule: 156, Edges: []Edge{{Kind: Step, Target: 2639}}},           // 312 scope
	{Rule: 156, Stop: true},                                          // 313 scope
	{Rule: 157, Edges: []Edge{{Kind: Step, Target: 2641}}},           // 314 castType
	{Rule: 157, Stop: true},                                          // 315 castType
	{Rule: 158, Edges: []Edge{{Kind: Step, Target: 2643}}},           // 316 ifNotExists
	{Rule: 158, Stop: true},                                          // 317 ifNotExists
	{Rule: 159, Edges: []Edge{{Kind: Step, Target: 2647}}},           // 318 ifExists
	{Rule: 159, Stop: true},                                          // 319 ifExists
	{Rule: 160, Edges: []Edge{{Kind: Step, Target: 2650}}},           // 320 orReplace
	{Rule: 160, Stop: true},                                          // 321 orReplace
	{Rule: 161, Edges: []Edge{{Kind: Step, Target: 2653}}},           // 322 attachment
	{Rule: 161, Stop: true},                                          // 323 attachment
	{Rule: 162, Edges: []Edge{{Kind: Step, Target: 2655}}},           // 324 count
	{Rule: 162, Stop: true},                                          // 325 count
	{Rule: 163, Edges: []Edge{{Kind: Step, Target: 2657}}},           // 326 unsigned
	{Rule: 163, Stop: true},                                          // 327 unsigned
	{Rule: 164, Edges: []Edge{{Kind: Step, Target: 2659}}},           // 328 duration
	{Rule: 164, Stop: true},                                          // 329 duration
	{Rule: 165, Edges: []Edge{{Kind: Step, Target: 2662}}},           // 330 durationUnit
	{Rule: 165, Stop: true},                                          // 331 durationUnit
	{Rule: 166, Edges: []Edge{{Kind: Step, Target: 2664}}},           // 332 byteSize
	{Rule: 166, Stop: true},                                          // 333 byteSize
	{Rule: 167, Edges: []Edge{{Kind: Step, Target: 2667}}},           // 334 byteUnit
	{Rule: 167, Stop: true},                                          // 335 byteUnit
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 2671}}},           // 336 externalName
	{Rule: 168, Stop: true},                                          // 337 externalName
	{Rule: 169, Edges: []Edge{{Kind: Step, Target: 2673}}},           // 338 literalValue
	{Rule: 169, Stop: true},                                          // 339 literalValue
	{Rule: 170, Edges: []Edge{{Kind: Step, Target: 2675}}},           // 340 resourceBinding
	{Rule: 170, Stop: true},                                          // 341 resourceBinding
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 2680}}},           // 342 versionSelector
	{Rule: 171, Stop: true},                                          // 343 versionSelector
	{Rule: 172, Edges: []Edge{{Kind: Step, Target: 2695}}},           // 344 hostName
	{Rule: 172, Stop: true},                                          // 345 hostName
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 2697}}},           // 346 hostLabel
	{Rule: 173, Stop: true},                                          // 347 hostLabel
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2714}}},           // 348 hostAtom
	{Rule: 174, Stop: true},                                          // 349 hostAtom
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2716}}},           // 350 configBlock
	{Rule: 175, Stop: true},                                          // 351 configBlock
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 2733}}},           // 352 configEntry
	{Rule: 176, Stop: true},                                          // 353 configEntry
	{Rule: 177, Edges: []Edge{{Kind: Step, Target: 2740}}},           // 354 configValue
	{Rule: 177, Stop: true},                                          // 355 configValue
	{Rule: 178, Edges: []Edge{{Kind: Step, Target: 2742}}},           // 356 inputs
	{Rule: 178, Stop: true},                                          // 357 inputs
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 2753}}},           // 358 input
	{Rule: 179, Stop: true},                                          // 359 input
	{Rule: 180, Edges: []Edge{{Kind: Step, Target: 2757}}},           // 360 collect
	{Rule: 180, Stop: true},                                          // 361 collect
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 2766}}},           // 362 filter
	{Rule: 181, Stop: true},                                          // 363 filter
	{Rule: 182, Edges: []Edge{{Kind: Step, Target: 2769}}},           // 364 whereClause
	{Rule: 182, Stop: true},                                          // 365 whereClause
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 2776}}},           // 366 branching
	{Rule: 183, Stop: true},                                          // 367 branching
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2778}}},           // 368 stateDependency
	{Rule: 184, Stop: true},                                          // 369 stateDependency
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2801}}},           // 370 statePolicy
	{Rule: 185, Stop: true},                                          // 371 statePolicy
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2805}}},           // 372 defaultSet
	{Rule: 186, Stop: true},                                          // 373 defaultSet
	{Rule: 187, Edges: []Edge{{Kind: Step, Target: 2811}}},           // 374 construction
	{Rule: 187, Stop: true},                                          // 375 construction
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2822}}},           // 376 inherit
	{Rule: 188, Stop: true},                                          // 377 inherit
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2845}}},           // 378 inheritItem
	{Rule: 189, Stop: true},                                          // 379 inheritItem
	{Rule: 190, Edges: []Edge{{Kind: Step, Target: 2850}}},           // 380 setClause
	{Rule: 190, Stop: true},                                          // 381 setClause
	{Rule: 191, Edges: []Edge{{Kind: Step, Target: 2859}}},           // 382 assignment
	{Rule: 191, Stop: true},                                          // 383 assignment
	{Rule: 192, Edges: []Edge{{Kind: Step, Target: 2867}}},           // 384 setTarget
	{Rule: 192, Stop: true},                                          // 385 setTarget
	{Rule: 193, Edges: []Edge{{Kind: Step, Target: 2869}}},           // 386 invokeClause
	{Rule: 193, Stop: true},                                          // 387 invokeClause
	{Rule: 194, Edges: []Edge{{Kind: Step, Target: 2878}}},           // 388 invocation
	{Rule: 194, Stop: true},                                          // 389 invocation
	{Rule: 195, Edges: []Edge{{Kind: Step, Target: 2883}}},           // 390 flush
	{Rule: 195, Stop: true},                                          // 391 flush
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2894}}},           // 392 retry
	{Rule: 196, Stop: true},                                          // 393 retry
	{Rule: 197, Edges: []Edge{{Kind: Step, Target: 2901}}},           // 394 ackTimeout
	{Rule: 197, Stop: true},                                          // 395 ackTimeout
	{Rule: 198, Edges: []Edge{{Kind: Step, Target: 2907}}},           // 396 ackWindow
	{Rule: 198, Stop: true},                                          // 397 ackWindow
	{Rule: 199, Edges: []Edge{{Kind: Step, Target: 2909}}},           // 398 parallel
	{Rule: 199, Stop: true},                                          // 399 parallel
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 2914}}},           // 400 messageError
	{Rule: 200, Stop: true},                                          // 401 messageError
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2933}}},           // 402 errorSet
	{Rule: 201, Stop: true},                                          // 403 errorSet
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 2937}}},           // 404 generalError
	{Rule: 202, Stop: true},                                          // 405 generalError
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2945}}},           // 406 route
	{Rule: 203, Stop: true},                                          // 407 route
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 2954}}},           // 408 into
	{Rule: 204, Stop: true},                                          // 409 into
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2962}}},           // 410 entryRoute
	{Rule: 205, Stop: true},                                          // 411 entryRoute
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2989}}},           // 412 entryBranch
	{Rule: 206, Stop: true},                                          // 413 entryBranch
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 2995}}},           // 414 branchSet
	{Rule: 207, Stop: true},                                          // 415 branchSet
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 3003}}},           // 416 setRoute
	{Rule: 208, Stop: true},                                          // 417 setRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 3018}}},           // 418 windowRoute
	{Rule: 209, Stop: true},                                          // 419 windowRoute
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3030}}},           // 420 wasmRoute
	{Rule: 210, Stop: true},                                          // 421 wasmRoute
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 3041}}},           // 422 addedRoute
	{Rule: 211, Stop: true},                                          // 423 addedRoute
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 3050}}},           // 424 addedEntryRoute
	{Rule: 212, Stop: true},                                          // 425 addedEntryRoute
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 3062}}},           // 426 addedSetRoute
	{Rule: 213, Stop: true},                                          // 427 addedSetRoute
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3074}}},           // 428 createReingestor
	{Rule: 214, Stop: true},                                          // 429 createReingestor
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3092}}},           // 430 alterReingestor
	{Rule: 215, Stop: true},                                          // 431 alterReingestor
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 3106}}},           // 432 reingestorOperation
	{Rule: 216, Stop: true},                                          // 433 reingestorOperation
	{Rule: 217, Edges: []Edge{{Kind: Step, Target: 3136}}},           // 434 nodeOperation
	{Rule: 217, Stop: true},                                          // 435 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3162}}},           // 436 inputOperation
	{Rule: 218, Stop: true},                                          // 437 inputOperation
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3164}}},           // 438 createJunction
	{Rule: 219, Stop: true},                                          // 439 createJunction
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 3188}}},           // 440 unnest
	{Rule: 220, Stop: true},                                          // 441 unnest
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3197}}},           // 442 unnestedList
	{Rule: 221, Stop: true},                                          // 443 unnestedList
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3202}}},           // 444 createDeduplicator
	{Rule: 222, Stop: true},                                          // 445 createDeduplicator
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 3225}}},           // 446 deduplicateOn
	{Rule: 223, Stop: true},                                          // 447 deduplicateOn
	{Rule: 224, Edges: []Edge{{Kind: Step, Target: 3235}}},           // 448 maxTime
	{Rule: 224, Stop: true},                                          // 449 maxTime
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3239}}},           // 450 createReorderer
	{Rule: 225, Stop: true},                                          // 451 createReorderer
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 3262}}},           // 452 orderBy
	{Rule: 226, Stop: true},                                          // 453 orderBy
	{Rule: 227, Edges: []Edge{{Kind: Step, Target: 3277}}},           // 454 processorOperation
	{Rule: 227, Stop: true},                                          // 455 processorOperation
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3279}}},           // 456 alterJunction
	{Rule: 228, Stop: true},                                          // 457 alterJunction
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3289}}},           // 458 alterDeduplicator
	{Rule: 229, Stop: true},                                          // 459 alterDeduplicator
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3304}}},           // 460 deduplicatorOperation
	{Rule: 230, Stop: true},                                          // 461 deduplicatorOperation
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 3306}}},           // 462 alterReorderer
	{Rule: 231, Stop: true},                                          // 463 alterReorderer
	{Rule: 232, Edges: []Edge{{Kind: Step, Target: 3321}}},           // 464 reordererOperation
	{Rule: 232, Stop: true},                                          // 465 reordererOperation
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3323}}},           // 466 createWindow
	{Rule: 233, Stop: true},                                          // 467 createWindow
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3358}}},           // 468 windowExtent
	{Rule: 234, Stop: true},                                          // 469 windowExtent
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 3363}}},           // 470 windowStep
	{Rule: 235, Stop: true},                                          // 471 windowStep
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 3366}}},           // 472 windowAlignment
	{Rule: 236, Stop: true},                                          // 473 windowAlignment
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3375}}},           // 474 windowOffset
	{Rule: 237, Stop: true},                                          // 475 windowOffset
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 3378}}},           // 476 windowLateness
	{Rule: 238, Stop: true},                                          // 477 windowLateness
	{Rule: 239, Edges: []Edge{{Kind: Step, Target: 3381}}},           // 478 windowSession
	{Rule: 239, Stop: true},                                          // 479 windowSession
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 3389}}},           // 480 sessionWidth
	{Rule: 240, Stop: true},                                          // 481 sessionWidth
	{Rule: 241, Edges: []Edge{{Kind: Step, Target: 3392}}},           // 482 groupBy
	{Rule: 241, Stop: true},                                          // 483 groupBy
	{Rule: 242, Edges: []Edge{{Kind: Step, Target: 3402}}},           // 484 ranking
	{Rule: 242, Stop: true},                                          // 485 ranking
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3421}}},           // 486 rankingKey
	{Rule: 243, Stop: true},                                          // 487 rankingKey
	{Rule: 244, Edges: []Edge{{Kind: Step, Target: 3433}}},           // 488 windowBounds
	{Rule: 244, Stop: true},                                          // 489 windowBounds
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3435}}},           // 490 messageBound
	{Rule: 245, Stop: true},                                          // 491 messageBound
	{Rule: 246, Edges: []Edge{{Kind: Step, Target: 3438}}},           // 492 durationBound
	{Rule: 246, Stop: true},                                          // 493 durationBound
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3442}}},           // 494 createCorrelator
	{Rule: 247, Stop: true},                                          // 495 createCorrelator
	{Rule: 248, Edges: []Edge{{Kind: Step, Target: 3479}}},           // 496 timeoutAction
	{Rule: 248, Stop: true},                                          // 497 timeoutAction
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3481}}},           // 498 createInferencer
	{Rule: 249, Stop: true},                                          // 499 createInferencer
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3535}}},           // 500 tensorInput
	{Rule: 250, Stop: true},                                          // 501 tensorInput
	{Rule: 251, Edges: []Edge{{Kind: Step, Target: 3539}}},           // 502 tensorDeclaration
	{Rule: 251, Stop: true},                                          // 503 tensorDeclaration
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 3561}}},           // 504 tensorDimension
	{Rule: 252, Stop: true},                                          // 505 tensorDimension
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 3563}}},           // 506 createWasm
	{Rule: 253, Stop: true},                                          // 507 createWasm
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3607}}},           // 508 resetWasm
	{Rule: 254, Stop: true},                                          // 509 resetWasm
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3636}}},           // 510 branchValue
	{Rule: 255, Stop: true},                                          // 511 branchValue
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 3643}}},           // 512 signedLiteral
	{Rule: 256, Stop: true},                                          // 513 signedLiteral
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3645}}},           // 514 number
	{Rule: 257, Stop: true},                                          // 515 number
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3647}}},           // 516 createGenerator
	{Rule: 258, Stop: true},                                          // 517 createGenerator
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3663}}},           // 518 alterGenerator
	{Rule: 259, Stop: true},                                          // 519 alterGenerator
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 3689}}},           // 520 generatorOperation
	{Rule: 260, Stop: true},                                          // 521 generatorOperation
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3692}}},           // 522 createIngestor
	{Rule: 261, Stop: true},                                          // 523 createIngestor
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3712}}},           // 524 ingestError
	{Rule: 262, Stop: true},                                          // 525 ingestError
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 3720}}},           // 526 generalRoute
	{Rule: 263, Stop: true},                                          // 527 generalRoute
	{Rule: 264, Edges: []Edge{{Kind: Step, Target: 3747}}},           // 528 ingestOrigin
	{Rule: 264, Stop: true},                                          // 529 ingestOrigin
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3749}}},           // 530 decoding
	{Rule: 265, Stop: true},                                          // 531 decoding
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 3787}}},           // 532 placedField
	{Rule: 266, Stop: true},                                          // 533 placedField
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 3804}}},           // 534 decodedField
	{Rule: 267, Stop: true},                                          // 535 decodedField
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 3816}}},           // 536 fieldOption
	{Rule: 268, Stop: true},                                          // 537 fieldOption
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3818}}},           // 538 timestamp
	{Rule: 269, Stop: true},                                          // 539 timestamp
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3839}}},           // 540 ingestSource
	{Rule: 270, Stop: true},                                          // 541 ingestSource
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 3841}}},           // 542 kafkaSource
	{Rule: 271, Stop: true},                                          // 543 kafkaSource
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3865}}},           // 544 tombstoneRule
	{Rule: 272, Stop: true},                                          // 545 tombstoneRule
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3873}}},           // 546 kafkaOffset
	{Rule: 273, Stop: true},                                          // 547 kafkaOffset
	{Rule: 274, Edges: []Edge{{Kind: Step, Target: 3875}}},           // 548 natsSource
	{Rule: 274, Stop: true},                                          // 549 natsSource
	{Rule: 275, Edges: []Edge{{Kind: Step, Target: 3889}}},           // 550 endpointSource
	{Rule: 275, Stop: true},                                          // 551 endpointSource
	{Rule: 276, Edges: []Edge{{Kind: Step, Target: 3895}}},           // 552 pathSource
	{Rule: 276, Stop: true},                                          // 553 pathSource
	{Rule: 277, Edges: []Edge{{Kind: Step, Target: 3916}}},           // 554 endpointMode
	{Rule: 277, Stop: true},                                          // 555 endpointMode
	{Rule: 278, Edges: []Edge{{Kind: Step, Target: 3918}}},           // 556 httpSource
	{Rule: 278, Stop: true},                                          // 557 httpSource
	{Rule: 279, Edges: []Edge{{Kind: Step, Target: 3928}}},           // 558 nextPage
	{Rule: 279, Stop: true},                                          // 559 nextPage
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3939}}},           // 560 pollCursor
	{Rule: 280, Stop: true},                                          // 561 pollCursor
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 3945}}},           // 562 prometheusSource
	{Rule: 281, Stop: true},                                          // 563 prometheusSource
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 3952}}},           // 564 pulsarSource
	{Rule: 282, Stop: true},                                          // 565 pulsarSource
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 3965}}},           // 566 rabbitmqSource
	{Rule: 283, Stop: true},                                          // 567 rabbitmqSource
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 3976}}},           // 568 sqsSource
	{Rule: 284, Stop: true},                                          // 569 sqsSource
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 3987}}},           // 570 redisSource
	{Rule: 285, Stop: true},                                          // 571 redisSource
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 3996}}},           // 572 jetStreamSource
	{Rule: 286, Stop: true},                                          // 573 jetStreamSource
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 4014}}},           // 574 redisStreamSource
	{Rule: 287, Stop: true},                                          // 575 redisStreamSource
	{Rule: 288, Edges: []Edge{{Kind: Step, Target: 4031}}},           // 576 payloadField
	{Rule: 288, Stop: true},                                          // 577 payloadField
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 4034}}},           // 578 mqttSource
	{Rule: 289, Stop: true},                                          // 579 mqttSource
	{Rule: 290, Edges: []Edge{{Kind: Step, Target: 4063}}},           // 580 zeromqSource
	{Rule: 290, Stop: true},                                          // 581 zeromqSource
	{Rule: 291, Edges: []Edge{{Kind: Step, Target: 4069}}},           // 582 websocketsSource
	{Rule: 291, Stop: true},                                          // 583 websocketsSource
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 4075}}},           // 584 syslogSource
	{Rule: 292, Stop: true},                                          // 585 syslogSource
	{Rule: 293, Edges: []Edge{{Kind: Step, Target: 4081}}},           // 586 clientSource
	{Rule: 293, Stop: true},                                          // 587 clientSource
	{Rule: 294, Edges: []Edge{{Kind: Step, Target: 4091}}},           // 588 requiredUsers
	{Rule: 294, Stop: true},                                          // 589 requiredUsers
	{Rule: 295, Edges: []Edge{{Kind: Step, Target: 4101}}},           // 590 instances
	{Rule: 295, Stop: true},                                          // 591 instances
	{Rule: 296, Edges: []Edge{{Kind: Step, Target: 4107}}},           // 592 logMode
	{Rule: 296, Stop: true},                                          // 593 logMode
	{Rule: 297, Edges: []Edge{{Kind: Step, Target: 4111}}},           // 594 queueMode
	{Rule: 297, Stop: true},                                          // 595 queueMode
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 4117}}},           // 596 mqttMode
	{Rule: 298, Stop: true},                                          // 597 mqttMode
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 4119}}},           // 598 ackParallel
	{Rule: 299, Stop: true},                                          // 599 ackParallel
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 4132}}},           // 600 batchTimeout
	{Rule: 300, Stop: true},                                          // 601 batchTimeout
	{Rule: 301, Edges: []Edge{{Kind: Step, Target: 4136}}},           // 602 ackSequential
	{Rule: 301, Stop: true},                                          // 603 ackSequential
	{Rule: 302, Edges: []Edge{{Kind: Step, Target: 4144}}},           // 604 noAckParallel
	{Rule: 302, Stop: true},                                          // 605 noAckParallel
	{Rule: 303, Edges: []Edge{{Kind: Step, Target: 4148}}},           // 606 noAckSequential
	{Rule: 303, Stop: true},                                          // 607 noAckSequential
	{Rule: 304, Edges: []Edge{{Kind: Step, Target: 4155}}},           // 608 noAck
	{Rule: 304, Stop: true},                                          // 609 noAck
	{Rule: 305, Edges: []Edge{{Kind: Step, Target: 4157}}},           // 610 quiesce
	{Rule: 305, Stop: true},                                          // 611 quiesce
	{Rule: 306, Edges: []Edge{{Kind: Step, Target: 4177}}},           // 612 quiesceMode
	{Rule: 306, Stop: true},                                          // 613 quiesceMode
	{Rule: 307, Edges: []Edge{{Kind: Step, Target: 4198}}},           // 614 ingestorEntity
	{Rule: 307, Stop: true},                                          // 615 ingestorEntity
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 4201}}},           // 616 alterIngestor
	{Rule: 308, Stop: true},                                          // 617 alterIngestor
	{Rule: 309, Edges: []Edge{{Kind: Step, Target: 4251}}},           // 618 ingestorOperation
	{Rule: 309, Stop: true},                                          // 619 ingestorOperation
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 4253}}},           // 620 createEmitter
	{Rule: 310, Stop: true},                                          // 621 createEmitter
	{Rule: 311, Edges: []Edge{{Kind: Step, Target: 4277}}},           // 622 perPartition
	{Rule: 311, Stop: true},                                          // 623 perPartition
	{Rule: 312, Edges: []Edge{{Kind: Step, Target: 4307}}},           // 624 emitTarget
	{Rule: 312, Stop: true},                                          // 625 emitTarget
	{Rule: 313, Edges: []Edge{{Kind: Step, Target: 4309}}},           // 626 emitEncoding
	{Rule: 313, Stop: true},                                          // 627 emitEncoding
	{Rule: 314, Edges: []Edge{{Kind: Step, Target: 4331}}},           // 628 codecSink
	{Rule: 314, Stop: true},                                          // 629 codecSink
	{Rule: 315, Edges: []Edge{{Kind: Step, Target: 4333}}},           // 630 kafkaSink
	{Rule: 315, Stop: true},                                          // 631 kafkaSink
	{Rule: 316, Edges: []Edge{{Kind: Step, Target: 4341}}},           // 632 natsSink
	{Rule: 316, Stop: true},                                          // 633 natsSink
	{Rule: 317, Edges: []Edge{{Kind: Step, Target: 4348}}},           // 634 pulsarSink
	{Rule: 317, Stop: true},                                          // 635 pulsarSink
	{Rule: 318, Edges: []Edge{{Kind: Step, Target: 4356}}},           // 636 rabbitmqSink
	{Rule: 318, Stop: true},                                          // 637 rabbitmqSink
	{Rule: 319, Edges: []Edge{{Kind: Step, Target: 4364}}},           // 638 redisSink
	{Rule: 319, Stop: true},                                          // 639 redisSink
	{Rule: 320, Edges: []Edge{{Kind: Step, Target: 4373}}},           // 640 redisStreamSink
	{Rule: 320, Stop: true},                                          // 641 redisStreamSink
	{Rule: 321, Edges: []Edge{{Kind: Step, Target: 4390}}},           // 642 mqttSink
	{Rule: 321, Stop: true},                                          // 643 mqttSink
	{Rule: 322, Edges: []Edge{{Kind: Step, Target: 4398}}},           // 644 zeromqSink
	{Rule: 322, Stop: true},                                          // 645 zeromqSink
	{Rule: 323, Edges: []Edge{{Kind: Step, Target: 4404}}},           // 646 sqsSink
	{Rule: 323, Stop: true},                                          // 647 sqsSink
	{Rule: 324, Edges: []Edge{{Kind: Step, Target: 4414}}},           // 648 fifoGroup
	{Rule: 324, Stop: true},                                          // 649 fifoGroup
	{Rule: 325, Edges: []Edge{{Kind: Step, Target: 4421}}},           // 650 sqsSinkMode
	{Rule: 325, Stop: true},                                          // 651 sqsSinkMode
	{Rule: 326, Edges: []Edge{{Kind: Step, Target: 4438}}},           // 652 sqsQueue
	{Rule: 326, Stop: true},                                          // 653 sqsQueue
	{Rule: 327, Edges: []Edge{{Kind: Step, Target: 4440}}},           // 654 sentrySink
	{Rule: 327, Stop: true},                                          // 655 sentrySink
	{Rule: 328, Edges: []Edge{{Kind: Step, Target: 4446}}},           // 656 syslogSink
	{Rule: 328, Stop: true},                                          // 657 syslogSink
	{Rule: 329, Edges: []Edge{{Kind: Step, Target: 4452}}},           // 658 noAckMode
	{Rule: 329, Stop: true},                                          // 659 noAckMode
	{Rule: 330, Edges: []Edge{{Kind: Step, Target: 4456}}},           // 660 ackMode
	{Rule: 330, Stop: true},                                          // 661 ackMode
	{Rule: 331, Edges: []Edge{{Kind: Step, Target: 4468}}},           // 662 brokerMode
	{Rule: 331, Stop: true},                                          // 663 brokerMode
	{Rule: 332, Edges: []Edge{{Kind: Step, Target: 4470}}},           // 664 mqttSinkMode
	{Rule: 332, Stop: true},                                          // 665 mqttSinkMode
	{Rule: 333, Edges: []Edge{{Kind: Step, Target: 4479}}},           // 666 natsSinkMode
	{Rule: 333, Stop: true},                                          // 667 natsSinkMode
	{Rule: 334, Edges: []Edge{{Kind: Step, Target: 4487}}},           // 668 rowSink
	{Rule: 334, Stop: true},                                          // 669 rowSink
	{Rule: 335, Edges: []Edge{{Kind: Step, Target: 4489}}},           // 670 clickhouseSink
	{Rule: 335, Stop: true},                                          // 671 clickhouseSink
	{Rule: 336, Edges: []Edge{{Kind: Step, Target: 4501}}},           // 672 postgresSink
	{Rule: 336, Stop: true},                                          // 673 postgresSink
	{Rule: 337, Edges: []Edge{{Kind: Step, Target: 4521}}},           // 674 mysqlSink
	{Rule: 337, Stop: true},                                          // 675 mysqlSink
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 4538}}},           // 676 mongodbSink
	{Rule: 338, Stop: true},                                          // 677 mongodbSink
	{Rule: 339, Edges: []Edge{{Kind: Step, Target: 4557}}},           // 678 icebergSink
	{Rule: 339, Stop: true},                                          // 679 icebergSink
	{Rule: 340, Edges: []Edge{{Kind: Step, Target: 4572}}},           // 680 conflictAction
	{Rule: 340, Stop: true},                                          // 681 conflictAction
	{Rule: 341, Edges: []Edge{{Kind: Step, Target: 4585}}},           // 682 conflictDelete
	{Rule: 341, Stop: true},                                          // 683 conflictDelete
	{Rule: 342, Edges: []Edge{{Kind: Step, Target: 4590}}},           // 684 parquetSink
	{Rule: 342, Stop: true},                                          // 685 parquetSink
	{Rule: 343, Edges: []Edge{{Kind: Step, Target: 4603}}},           // 686 linesSink
	{Rule: 343, Stop: true},                                          // 687 linesSink
	{Rule: 344, Edges: []Edge{{Kind: Step, Target: 4616}}},           // 688 objectPlace
	{Rule: 344, Stop: true},                                          // 689 objectPlace
	{Rule: 345, Edges: []Edge{{Kind: Step, Target: 4622}}},           // 690 partitionBy
	{Rule: 345, Stop: true},                                          // 691 partitionBy
	{Rule: 346, Edges: []Edge{{Kind: Step, Target: 4638}}},           // 692 compression
	{Rule: 346, Stop: true},                                          // 693 compression
	{Rule: 347, Edges: []Edge{{Kind: Step, Target: 4641}}},           // 694 valuesMap
	{Rule: 347, Stop: true},                                          // 695 valuesMap
	{Rule: 348, Edges: []Edge{{Kind: Step, Target: 4656}}},           // 696 valueItem
	{Rule: 348, Stop: true},                                          // 697 valueItem
	{Rule: 349, Edges: []Edge{{Kind: Step, Target: 4660}}},           // 698 conflictTarget
	{Rule: 349, Stop: true},                                          // 699 conflictTarget
	{Rule: 350, Edges: []Edge{{Kind: Step, Target: 4674}}},           // 700 maxBatch
	{Rule: 350, Stop: true},                                          // 701 maxBatch
	{Rule: 351, Edges: []Edge{{Kind: Step, Target: 4679}}},           // 702 commitPolicy
	{Rule: 351, Stop: true},                                          // 703 commitPolicy
	{Rule: 352, Edges: []Edge{{Kind: Step, Target: 4686}}},           // 704 httpSink
	{Rule: 352, Stop: true},                                          // 705 httpSink
	{Rule: 353, Edges: []Edge{{Kind: Step, Target: 4697}}},           // 706 method
	{Rule: 353, Stop: true},                                          // 707 method
	{Rule: 354, Edges: []Edge{{Kind: Step, Target: 4700}}},           // 708 requestMode
	{Rule: 354, Stop: true},                                          // 709 requestMode
	{Rule: 355, Edges: []Edge{{Kind: Step, Target: 4704}}},           // 710 clientSink
	{Rule: 355, Stop: true},                                          // 711 clientSink
	{Rule: 356, Edges: []Edge{{Kind: Step, Target: 4714}}},           // 712 clientBatch
	{Rule: 356, Stop: true},                                          // 713 clientBatch
	{Rule: 357, Edges: []Edge{{Kind: Step, Target: 4722}}},           // 714 alterEmitter
	{Rule: 357, Stop: true},                                          // 715 alterEmitter
	{Rule: 358, Edges: []Edge{{Kind: Step, Target: 4764}}},           // 716 emitterOperation
	{Rule: 358, Stop: true},                                          // 717 emitterOperation
	{Rule: 359, Edges: []Edge{{Kind: Step, Target: 4771}}},           // 718 anySinkMode
	{Rule: 359, Stop: true},                                          // 719 anySinkMode
	{Rule: 360, Edges: []Edge{{Kind: Step, Target: 4773}}},           // 720 word
	{Rule: 360, Stop: true},                                          // 721 word
	{Rule: 361, Edges: []Edge{{Kind: Step, Target: 4775}}},           // 722 name
	{Rule: 361, Stop: true},                                          // 723 name
	{Rule: 362, Edges: []Edge{{Kind: Step, Target: 4777}}},           // 724 relayName
	{Rule: 362, Stop: true},                                          // 725 relayName
	{Rule: 363, Edges: []Edge{{Kind: Step, Target: 4779}}},           // 726 ident
	{Rule: 363, Stop: true},                                          // 727 ident
	{Rule: 364, Edges: []Edge{{Kind: Step, Target: 4781}}},           // 728 instantWord
	{Rule: 364, Stop: true},                                          // 729 instantWord
	{Rule: 365, Edges: []Edge{{Kind: Step, Target: 4783}}},           // 730 freshName
	{Rule: 365, Stop: true},                                          // 731 freshName
	{Rule: 366, Edges: []Edge{{Kind: Step, Target: 4785}}},           // 732 freshRelay
	{Rule: 366, Stop: true},                                          // 733 freshRelay
	{Rule: 367, Edges: []Edge{{Kind: Step, Target: 4787}}},           // 734 freshField
	{Rule: 367, Stop: true},                                          // 735 freshField
	{Rule: 368, Edges: []Edge{{Kind: Step, Target: 4789}}},           // 736 field
	{Rule: 368, Stop: true},                                          // 737 field
	{Rule: 369, Edges: []Edge{{Kind: Step, Target: 4791}}},           // 738 schemaRef
	{Rule: 369, Stop: true},                                          // 739 schemaRef
	{Rule: 370, Edges: []Edge{{Kind: Step, Target: 4793}}},           // 740 jsonWireSchemaRef
	{Rule: 370, Stop: true},                                          // 741 jsonWireSchemaRef
	{Rule: 371, Edges: []Edge{{Kind: Step, Target: 4795}}},           // 742 cborWireSchemaRef
	{Rule: 371, Stop: true},                                          // 743 cborWireSchemaRef
	{Rule: 372, Edges: []Edge{{Kind: Step, Target: 4797}}},           // 744 avroWireSchemaRef
	{Rule: 372, Stop: true},                                          // 745 avroWireSchemaRef
	{Rule: 373, Edges: []Edge{{Kind: Step, Target: 4799}}},           // 746 codecRef
	{Rule: 373, Stop: true},                                          // 747 codecRef
	{Rule: 374, Edges: []Edge{{Kind: Step, Target: 4801}}},           // 748 resourceRef
	{Rule: 374, Stop: true},                                          // 749 resourceRef
	{Rule: 375, Edges: []Edge{{Kind: Step, Target: 4803}}},           // 750 clientRef
	{Rule: 375, Stop: true},                                          // 751 clientRef
	{Rule: 376, Edges: []Edge{{Kind: Step, Target: 4805}}},           // 752 vhostRef
	{Rule: 376, Stop: true},                                          // 753 vhostRef
	{Rule: 377, Edges: []Edge{{Kind: Step, Target: 4807}}},           // 754 endpointRef
	{Rule: 377, Stop: true},                                          // 755 endpointRef
	{Rule: 378, Edges: []Edge{{Kind: Step, Target: 4809}}},           // 756 signalingRef
	{Rule: 378, Stop: true},                                          // 757 signalingRef
	{Rule: 379, Edges: []Edge{{Kind: Step, Target: 4811}}},           // 758 branchRef
	{Rule: 379, Stop: true},                                          // 759 branchRef
	{Rule: 380, Edges: []Edge{{Kind: Step, Target: 4813}}},           // 760 relayRef
	{Rule: 380, Stop: true},                                          // 761 relayRef
	{Rule: 381, Edges: []Edge{{Kind: Step, Target: 4815}}},           // 762 ingestorRef
	{Rule: 381, Stop: true},                                          // 763 ingestorRef
	{Rule: 382, Edges: []Edge{{Kind: Step, Target: 4817}}},           // 764 reingestorRef
	{Rule: 382, Stop: true},                                          // 765 reingestorRef
	{Rule: 383, Edges: []Edge{{Kind: Step, Target: 4819}}},           // 766 junctionRef
	{Rule: 383, Stop: true},                                          // 767 junctionRef
	{Rule: 384, Edges: []Edge{{Kind: Step, Target: 4821}}},           // 768 deduplicatorRef
	{Rule: 384, Stop: true},                                          // 769 deduplicatorRef
	{Rule: 385, Edges: []Edge{{Kind: Step, Target: 4823}}},           // 770 reordererRef
	{Rule: 385, Stop: true},                                          // 771 reordererRef
	{Rule: 386, Edges: []Edge{{Kind: Step, Target: 4825}}},           // 772 windowRef
	{Rule: 386, Stop: true},                                          // 773 windowRef
	{Rule: 387, Edges: []Edge{{Kind: Step, Target: 4827}}},           // 774 correlatorRef
	{Rule: 387, Stop: true},                                          // 775 correlatorRef
	{Rule: 388, Edges: []Edge{{Kind: Step, Target: 4829}}},           // 776 inferencerRef
	{Rule: 388, Stop: true},                                          // 777 inferencerRef
	{Rule: 389, Edges: []Edge{{Kind: Step, Target: 4831}}},           // 778 wasmRef
	{Rule: 389, Stop: true},                                          // 779 wasmRef
	{Rule: 390, Edges: []Edge{{Kind: Step, Target: 4833}}},           // 780 generatorRef
	{Rule: 390, Stop: true},                                          // 781 generatorRef
	{Rule: 391, Edges: []Edge{{Kind: Step, Target: 4835}}},           // 782 emitterRef
	{Rule: 391, Stop: true},                                          // 783 emitterRef
	{Rule: 392, Edges: []Edge{{Kind: Step, Target: 4837}}},           // 784 placementRef
	{Rule: 392, Stop: true},                                          // 785 placementRef
	{Rule: 393, Edges: []Edge{{Kind: Step, Target: 4839}}},           // 786 hashMapRef
	{Rule: 393, Stop: true},                                          // 787 hashMapRef
	{Rule: 394, Edges: []Edge{{Kind: Step, Target: 4841}}},           // 788 udfRef
	{Rule: 394, Stop: true},                                          // 789 udfRef
	{Rule: 395, Edges: []Edge{{Kind: Step, Target: 4843}}},           // 790 nodeMember
	{Rule: 395, Stop: true},                                          // 791 nodeMember
	{Rule: 396, Edges: []Edge{{Kind: Step, Target: 4845}}},           // 792 domainRef
	{Rule: 396, Stop: true},                                          // 793 domainRef
	{Rule: 397, Edges: []Edge{{Kind: Step, Target: 4847}}},           // 794 userRef
	{Rule: 397, Stop: true},                                          // 795 userRef
	{Rule: 398, Edges: []Edge{{Kind: Step, Target: 4849}}},           // 796 tokenRef
	{Rule: 398, Stop: true},                                          // 797 tokenRef
	{Rule: 399, Edges: []Edge{{Kind: Step, Target: 4851}}},           // 798 subscriptionRef
	{Rule: 399, Stop: true},                                          // 799 subscriptionRef
	{Rule: 400, Edges: []Edge{{Kind: Step, Target: 4853}}},           // 800 nodeRef
	{Rule: 400, Stop: true},                                          // 801 nodeRef
	{Rule: 0, Edges: []Edge{{Kind: Call, Target: 803, Callee: 2}}},   // 802 statementText
	{Rule: 0, Edges: []Edge{{Kind: Accept, Target: 804, Set: 0}}},    // 803 statementText
	{Rule: 0, Edges: []Edge{{Kind: Step, Target: 1}}},                // 804 statementText
	{Rule: 1, Edges: []Edge{{Kind: Call, Target: 806, Callee: 138}}}, // 805 expressionText
	{Rule: 1, Edges: []Edge{{Kind: Accept, Target: 807, Set: 0}}},    // 806 expressionText
	{Rule: 1, Edges: []Edge{{Kind: Step, Target: 3}}},                // 807 expressionText
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 836, Callee: 3}}},   // 808 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 836, Callee: 6}}},   // 809 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 836, Callee: 107}}}, // 810 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 836, Callee: 109}}}, // 811 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 836, Callee: 112}}}, // 812 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 836, Callee: 12}}},  // 813 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 836, Callee: 16}}},  // 814 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 836, Callee: 129}}}, // 815 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 836, Callee: 130}}}, // 816 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 836, Callee: 131}}}, // 817 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 836, Callee: 132}}}, // 818 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 836, Callee: 133}}}, // 819 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 836, Callee: 106}}}, // 820 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 836, Callee: 134}}}, // 821 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 836, Callee: 67}}},  // 822 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 836, Callee: 68}}},  // 823 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 836, Callee: 254}}}, // 824 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 836, Callee: 101}}}, // 825 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 836, Callee: 118}}}, // 826 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 836, Callee: 119}}}, // 827 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 836, Callee: 120}}}, // 828 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 836, Callee: 123}}}, // 829 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 836, Callee: 122}}}, // 830 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 836, Callee: 135}}}, // 831 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 836, Callee: 136}}}, // 832 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 836, Callee: 21}}},  // 833 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 836, Callee: 22}}},  // 834 statement
	{Rule: 2, Edges: []Edge{{Kind: Step, Target: 808}, {Kind: Step, Target: 809}, {Kind: Step, Target: 810}, {Kind: Step, Target: 811}, {Kind: Step, Target: 812}, {Kind: Step, Target: 813}, {Kind: Step, Target: 814}, {Kind: Step, Target: 815}, {Kind: Step, Target: 816}, {Kind: Step, Target: 817}, {Kind: Step, Target: 818}, {Kind: Step, Target: 819}, {Kind: Step, Target: 820}, {Kind: Step, Target: 821}, {Kind: Step, Target: 822}, {Kind: Step, Target: 823}, {Kind: Step, Target: 824}, {Kind: Step, Target: 825}, {Kind: Step, Target: 826}, {Kind: Step, Target: 827}, {Kind: Step, Target: 828}, {Kind: Step, Target: 829}, {Kind: Step, Target: 830}, {Kind: Step, Target: 831}, {Kind: Step, Target: 832}, {Kind: Step, Target: 833}, {Kind: Step, Target: 834}}}, // 835 statement
	{Rule: 2, Edges: []Edge{{Kind: Step, Target: 5}}},                                                         // 836 statement
	{Rule: 3, Edges: []Edge{{Kind: Accept, Target: 845, Set: 1}}},                                             // 837 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Call, Target: 841, Callee: 158}}},                                          // 838 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Call, Target: 841, Callee: 160}}},                                          // 839 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 838}, {Kind: Step, Target: 839}, {Kind: Step, Target: 841}}}, // 840 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 842}}},                                                       // 841 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Call, Target: 846, Callee: 4}}},                                            // 842 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Call, Target: 846, Callee: 104}}},                                          // 843 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Call, Target: 846, Callee: 25}}},                                           // 844 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 840}, {Kind: Step, Target: 843}, {Kind: Step, Target: 844}}}, // 845 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 7}}},                                                         // 846 createStatement
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 869, Callee: 7}}},                                            // 847 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 869, Callee: 17}}},                                           // 848 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 869, Callee: 28}}},                                           // 849 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 869, Callee: 37}}},                                           // 850 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 869, Callee: 49}}},                                           // 851 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 869, Callee: 92}}},                                           // 852 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 869, Callee: 70}}},                                           // 853 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 869, Callee: 72}}},                                           // 854 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 869, Callee: 77}}},                                           // 855 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 869, Callee: 83}}},                                           // 856 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 869, Callee: 88}}},                                           // 857 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 869, Callee: 261}}},                                          // 858 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 861, Callee: 161}}},                                          // 859 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 859}, {Kind: Step, Target: 861}}},                            // 860 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 862}}},                                                       // 861 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 869, Callee: 5}}},                                            // 862 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 869, Callee: 258}}},                                          // 863 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 869, Callee: 65}}},                                           // 864 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 869, Callee: 95}}},                                           // 865 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 869, Callee: 100}}},                                          // 866 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 869, Callee: 102}}},                                          // 867 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 847}, {Kind: Step, Target: 848}, {Kind: Step, Target: 849}, {Kind: Step, Target: 850}, {Kind: Step, Target: 851}, {Kind: Step, Target: 852}, {Kind: Step, Target: 853}, {Kind: Step, Target: 854}, {Kind: Step, Target: 855}, {Kind: Step, Target: 856}, {Kind: Step, Target: 857}, {Kind: Step, Target: 858}, {Kind: Step, Target: 860}, {Kind: Step, Target: 863}, {Kind: Step, Target: 864}, {Kind: Step, Target: 865}, {Kind: Step, Target: 866}, {Kind: Step, Target: 867}}}, // 868 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 9}}},                // 869 createNamed
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 880, Callee: 214}}}, // 870 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 880, Callee: 219}}}, // 871 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 880, Callee: 222}}}, // 872 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 880, Callee: 225}}}, // 873 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 880, Callee: 233}}}, // 874 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 880, Callee: 247}}}, // 875 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 880, Callee: 249}}}, // 876 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 880, Callee: 253}}}, // 877 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 880, Callee: 310}}}, // 878 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Step, Target: 870}, {Kind: Step, Target: 871}, {Kind: Step, Target: 872}, {Kind: Step, Target: 873}, {Kind: Step, Target: 874}, {Kind: Step, Target: 875}, {Kind: Step, Target: 876}, {Kind: Step, Target: 877}, {Kind: Step, Target: 878}}}, // 879 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Step, Target: 11}}},               // 880 createProcessor
	{Rule: 6, Edges: []Edge{{Kind: Accept, Target: 896, Set: 2}}},    // 881 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 897, Callee: 11}}},  // 882 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 897, Callee: 35}}},  // 883 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 897, Callee: 45}}},  // 884 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 897, Callee: 86}}},  // 885 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 897, Callee: 90}}},  // 886 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 897, Callee: 308}}}, // 887 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 897, Callee: 215}}}, // 888 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 897, Callee: 228}}}, // 889 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 897, Callee: 229}}}, // 890 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 897, Callee: 231}}}, // 891 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 897, Callee: 259}}}, // 892 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 897, Callee: 357}}}, // 893 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 897, Callee: 98}}},  // 894 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 897, Callee: 18}}},  // 895 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Step, Target: 882}, {Kind: Step, Target: 883}, {Kind: Step, Target: 884}, {Kind: Step, Target: 885}, {Kind: Step, Target: 886}, {Kind: Step, Target: 887}, {Kind: Step, Target: 888}, {Kind: Step, Target: 889}, {Kind: Step, Target: 890}, {Kind: Step, Target: 891}, {Kind: Step, Target: 892}, {Kind: Step, Target: 893}, {Kind: Step, Target: 894}, {Kind: Step, Target: 895}}}, // 896 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Step, Target: 13}}},                                                                                        // 897 alterStatement
	{Rule: 7, Edges: []Edge{{Kind: Accept, Target: 900, Set: 3}}},                                                                             // 898 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 898}, {Kind: Step, Target: 900}}},                                                            // 899 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 901}}},                                                                                       // 900 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Accept, Target: 902, Set: 4}}},                                                                             // 901 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Call, Target: 905, Callee: 365}}},                                                                          // 902 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Call, Target: 905, Callee: 8}}},                                                                            // 903 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 899}, {Kind: Step, Target: 903}}},                                                            // 904 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 907}}},                                                                                       // 905 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Call, Target: 908, Callee: 9}}},                                                                            // 906 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 906}, {Kind: Step, Target: 908}}},                                                            // 907 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 15}}},                                                                                        // 908 createDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 910, Set: 5}}},                                                                             // 909 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 911, Set: 4}}},                                                                             // 910 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Call, Target: 912, Callee: 365}}},                                                                          // 911 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 913, Set: 6}}},                                                                             // 912 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 914, Set: 7}}},                                                                             // 913 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Call, Target: 915, Callee: 164}}},                                                                          // 914 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 916, Set: 8}}},                                                                             // 915 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Call, Target: 917, Callee: 164}}},                                                                          // 916 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Step, Target: 17}}},                                                                                        // 917 pacedDomain
	{Rule: 9, Edges: []Edge{{Kind: Accept, Target: 919, Set: 9}}},                                                                             // 918 domainPlacement
	{Rule: 9, Edges: []Edge{{Kind: Call, Target: 920, Callee: 10}}},                                                                           // 919 domainPlacement
	{Rule: 9, Edges: []Edge{{Kind: Step, Target: 19}}},                                                                                        // 920 domainPlacement
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 922, Set: 10}}},                                                                           // 921 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 929, Set: 11}}},                                                                           // 922 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 924, Set: 12}}},                                                                           // 923 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 929, Set: 11}}},                                                                           // 924 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 929, Set: 13}}},                                                                           // 925 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 927, Set: 14}}},                                                                           // 926 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 929, Set: 15}}},                                                                           // 927 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Step, Target: 921}, {Kind: Step, Target: 923}, {Kind: Step, Target: 925}, {Kind: Step, Target: 926}}},     // 928 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Step, Target: 21}}},                                                                                       // 929 placementPolicy
	{Rule: 11, Edges: []Edge{{Kind: Accept, Target: 931, Set: 4}}},                                                                            // 930 alterDomain
	{Rule: 11, Edges: []Edge{{Kind: Accept, Target: 932, Set: 16}}},                                                                           // 931 alterDomain
	{Rule: 11, Edges: []Edge{{Kind: Accept, Target: 933, Set: 9}}},                                                                            // 932 alterDomain
	{Rule: 11, Edges: []Edge{{Kind: Call, Target: 934, Callee: 10}}},                                                                          // 933 alterDomain
	{Rule: 11, Edges: []Edge{{Kind: Step, Target: 23}}},                                                                                       // 934 alterDomain
	{Rule: 12, Edges: []Edge{{Kind: Accept, Target: 938, Set: 17}}},                                                                           // 935 startDomain
	{Rule: 12, Edges: []Edge{{Kind: Accept, Target: 939, Set: 18}}},                                                                           // 936 startDomain
	{Rule: 12, Edges: []Edge{{Kind: Call, Target: 939, Callee: 13}}},                                                                          // 937 startDomain
	{Rule: 12, Edges: []Edge{{Kind: Step, Target: 936}, {Kind: Step, Target: 937}, {Kind: Step, Target: 939}}},                                // 938 startDomain
	{Rule: 12, Edges: []Edge{{Kind: Step, Target: 25}}},                                                                                       // 939 startDomain
	{Rule: 13, Edges: []Edge{{Kind: Accept, Target: 943, Set: 19}}},                                                                           // 940 startAt
	{Rule: 13, Edges: []Edge{{Kind: Accept, Target: 944, Set: 20}}},                                                                           // 941 startAt
	{Rule: 13, Edges: []Edge{{Kind: Call, Target: 944, Callee: 14}}},                                                                          // 942 startAt
	{Rule: 13, Edges: []Edge{{Kind: Step, Target: 941}, {Kind: Step, Target: 942}}},                                                           // 943 startAt
	{Rule: 13, Edges: []Edge{{Kind: Step, Target: 946}}},                                                                                      // 944 startAt
	{Rule: 13, Edges: []Edge{{Kind: Call, Target: 947, Callee: 15}}},                                                                          // 945 startAt
	{Rule: 13, Edges: []Edge{{Kind: Step, Target: 945}, {Kind: Step, Target: 947}}},                                                           // 946 startAt
	{Rule: 13, Edges: []Edge{{Kind: Step, Target: 27}}},                                                                                       // 947 startAt
	{Rule: 14, Edges: []Edge{{Kind: Accept, Target: 951, Set: 21}}},                                                                           // 948 instant
	{Rule: 14, Edges: []Edge{{Kind: Call, Target: 951, Callee: 364}}},                                                                         // 949 instant
	{Rule: 14, Edges: []Edge{{Kind: Step, Target: 948}, {Kind: Step, Target: 949}}},                                                           // 950 instant
	{Rule: 14, Edges: []Edge{{Kind: Step, Target: 29}}},                                                                                       // 951 instant
	{Rule: 15, Edges: []Edge{{Kind: Accept, Target: 953, Set: 22}}},                                                                           // 952 timeRate
	{Rule: 15, Edges: []Edge{{Kind: Accept, Target: 954, Set: 23}}},                                                                           // 953 timeRate
	{Rule: 15, Edges: []Edge{{Kind: Accept, Target: 955, Set: 24}}},                                                                           // 954 timeRate
	{Rule: 15, Edges: []Edge{{Kind: Step, Target: 31}}},                                                                                       // 955 timeRate
	{Rule: 16, Edges: []Edge{{Kind: Accept, Target: 957, Set: 25}}},                                                                           // 956 stopDomain
	{Rule: 16, Edges: []Edge{{Kind: Step, Target: 33}}},                                                                                       // 957 stopDomain
	{Rule: 17, Edges: []Edge{{Kind: Accept, Target: 959, Set: 26}}},                                                                           // 958 createUser
	{Rule: 17, Edges: []Edge{{Kind: Call, Target: 960, Callee: 365}}},                                                                         // 959 createUser
	{Rule: 17, Edges: []Edge{{Kind: Accept, Target: 961, Set: 6}}},                                                                            // 960 createUser
	{Rule: 17, Edges: []Edge{{Kind: Accept, Target: 962, Set: 27}}},                                                                           // 961 createUser
	{Rule: 17, Edges: []Edge{{Kind: Accept, Target: 963, Set: 21}}},                                                                           // 962 createUser
	{Rule: 17, Edges: []Edge{{Kind: Step, Target: 35}}},                                                                                       // 963 createUser
	{Rule: 18, Edges: []Edge{{Kind: Accept, Target: 965, Set: 26}}},                                                                           // 964 alterUser
	{Rule: 18, Edges: []Edge{{Kind: Call, Target: 966, Callee: 397}}},                                                                         // 965 alterUser
	{Rule: 18, Edges: []Edge{{Kind: Accept, Target: 967, Set: 16}}},                                                                           // 966 alterUser
	{Rule: 18, Edges: []Edge{{Kind: Accept, Target: 968, Set: 27}}},                                                                           // 967 alterUser
	{Rule: 18, Edges: []Edge{{Kind: Accept, Target: 969, Set: 21}}},                                                                           // 968 alterUser
	{Rule: 18, Edges: []Edge{{Kind: Step, Target: 37}}},                                                                                       // 969 alterUser
	{Rule: 19, Edges: []Edge{{Kind: Accept, Target: 972, Set: 4}}},                                                                            // 970 dropDomain
	{Rule: 19, Edges: []Edge{{Kind: Call, Target: 973, Callee: 159}}},                                                                         // 971 dropDomain
	{Rule: 19, Edges: []Edge{{Kind: Step, Target: 971}, {Kind: Step, Target: 973}}},                                                           // 972 dropDomain
	{Rule: 19, Edges: []Edge{{Kind: Step, Target: 974}}},                                                                                      // 973 dropDomain
	{Rule: 19, Edges: []Edge{{Kind: Call, Target: 975, Callee: 396}}},                                                                         // 974 dropDomain
	{Rule: 19, Edges: []Edge{{Kind: Step, Target: 39}}},                                                                                       // 975 dropDomain
	{Rule: 20, Edges: []Edge{{Kind: Accept, Target: 978, Set: 26}}},                                                                           // 976 dropUser
	{Rule: 20, Edges: []Edge{{Kind: Call, Target: 979, Callee: 159}}},                                                                         // 977 dropUser
	{Rule: 20, Edges: []Edge{{Kind: Step, Target: 977}, {Kind: Step, Target: 979}}},                                                           // 978 dropUser
	{Rule: 20, Edges: []Edge{{Kind: Step, Target: 980}}},                                                                                      // 979 dropUser
	{Rule: 20, Edges: []Edge{{Kind: Call, Target: 981, Callee: 397}}},                                                                         // 980 dropUser
	{Rule: 20, Edges: []Edge{{Kind: Step, Target: 41}}},                                                                                       // 981 dropUser
	{Rule: 21, Edges: []Edge{{Kind: Accept, Target: 983, Set: 28}}},                                                                           // 982 grant
	{Rule: 21, Edges: []Edge{{Kind: Call, Target: 984, Callee: 23}}},                                                                          // 983 grant
	{Rule: 21, Edges: []Edge{{Kind: Accept, Target: 985, Set: 29}}},                                                                           // 984 grant
	{Rule: 21, Edges: []Edge{{Kind: Call, Target: 986, Callee: 397}}},                                                                         // 985 grant
	{Rule: 21, Edges: []Edge{{Kind: Step, Target: 43}}},                                                                                       // 986 grant
	{Rule: 22, Edges: []Edge{{Kind: Accept, Target: 988, Set: 30}}},                                                                           // 987 revoke
	{Rule: 22, Edges: []Edge{{Kind: Call, Target: 989, Callee: 23}}},                                                                          // 988 revoke
	{Rule: 22, Edges: []Edge{{Kind: Accept, Target: 990, Set: 31}}},                                                                           // 989 revoke
	{Rule: 22, Edges: []Edge{{Kind: Call, Target: 991, Callee: 397}}},                                                                         // 990 revoke
	{Rule: 22, Edges: []Edge{{Kind: Step, Target: 45}}},                                                                                       // 991 revoke
	{Rule: 23, Edges: []Edge{{Kind: Accept, Target: 993, Set: 32}}},                                                                           // 992 scopedRight
	{Rule: 23, Edges: []Edge{{Kind: Accept, Target: 997, Set: 33}}},                                                                           // 993 scopedRight
	{Rule: 23, Edges: []Edge{{Kind: Accept, Target: 998, Set: 34}}},                                                                           // 994 scopedRight
	{Rule: 23, Edges: []Edge{{Kind: Accept, Target: 996, Set: 4}}},                                                                            // 995 scopedRight
	{Rule: 23, Edges: []Edge{{Kind: Call, Target: 998, Callee: 396}}},                                                                         // 996 scopedRight
	{Rule: 23, Edges: []Edge{{Kind: Step, Target: 994}, {Kind: Step, Target: 995}}},                                                           // 997 scopedRight
	{Rule: 23, Edges: []Edge{{Kind: Step, Target: 47}}},                                                                                       // 998 scopedRight
	{Rule: 24, Edges: []Edge{{Kind: Accept, Target: 1001, Set: 35}}},                                                                          // 999 showGrants
	{Rule: 24, Edges: []Edge{{Kind: Call, Target: 1002, Callee: 27}}},                                                                         // 1000 showGrants
	{Rule: 24, Edges: []Edge{{Kind: Step, Target: 1000}, {Kind: Step, Target: 1002}}},                                                         // 1001 showGrants
	{Rule: 24, Edges: []Edge{{Kind: Step, Target: 49}}},                                                                                       // 1002 showGrants
	{Rule: 25, Edges: []Edge{{Kind: Accept, Target: 1004, Set: 36}}},                                                                          // 1003 createToken
	{Rule: 25, Edges: []Edge{{Kind: Call, Target: 1006, Callee: 365}}},                                                                        // 1004 createToken
	{Rule: 25, Edges: []Edge{{Kind: Call, Target: 1007, Callee: 27}}},                                                                         // 1005 createToken
	{Rule: 25, Edges: []Edge{{Kind: Step, Target: 1005}, {Kind: Step, Target: 1007}}},                                                         // 1006 createToken
	{Rule: 25, Edges: []Edge{{Kind: Step, Target: 1008}}},                                                                                     // 1007 createToken
	{Rule: 25, Edges: []Edge{{Kind: Accept, Target: 1009, Set: 37}}},                                                                          // 1008 createToken
	{Rule: 25, Edges: []Edge{{Kind: Accept, Target: 1010, Set: 38}}},                                                                          // 1009 createToken
	{Rule: 25, Edges: []Edge{{Kind: Call, Target: 1011, Callee: 164}}},                                                                        // 1010 createToken
	{Rule: 25, Edges: []Edge{{Kind: Step, Target: 51}}},                                                                                       // 1011 createToken
	{Rule: 26, Edges: []Edge{{Kind: Accept, Target: 1014, Set: 36}}},                                                                          // 1012 dropToken
	{Rule: 26, Edges: []Edge{{Kind: Call, Target: 1015, Callee: 159}}},                                                                        // 1013 dropToken
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 1013}, {Kind: Step, Target: 1015}}},                                                         // 1014 dropToken
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 1016}}},                                                                                     // 1015 dropToken
	{Rule: 26, Edges: []Edge{{Kind: Call, Target: 1018, Callee: 398}}},                                                                        // 1016 dropToken
	{Rule: 26, Edges: []Edge{{Kind: Call, Target: 1019, Callee: 27}}},                                                                         // 1017 dropToken
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 1017}, {Kind: Step, Target: 1019}}},                                                         // 1018 dropToken
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 53}}},                                                                                       // 1019 dropToken
	{Rule: 27, Edges: []Edge{{Kind: Accept, Target: 1021, Set: 39}}},                                                                          // 1020 forUser
	{Rule: 27, Edges: []Edge{{Kind: Call, Target: 1022, Callee: 397}}},                                                                        // 1021 forUser
	{Rule: 27, Edges: []Edge{{Kind: Step, Target: 55}}},                                                                                       // 1022 forUser
	{Rule: 28, Edges: []Edge{{Kind: Accept, Target: 1024, Set: 40}}},                                                                          // 1023 createSchema
	{Rule: 28, Edges: []Edge{{Kind: Call, Target: 1025, Callee: 365}}},                                                                        // 1024 createSchema
	{Rule: 28, Edges: []Edge{{Kind: Call, Target: 1026, Callee: 29}}},                                                                         // 1025 createSchema
	{Rule: 28, Edges: []Edge{{Kind: Step, Target: 57}}},                                                                                       // 1026 createSchema
	{Rule: 29, Edges: []Edge{{Kind: Accept, Target: 1028, Set: 41}}},                                                                          // 1027 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Call, Target: 1033, Callee: 30}}},                                                                         // 1028 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Accept, Target: 1030, Set: 42}}},                                                                          // 1029 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Call, Target: 1032, Callee: 30}}},                                                                         // 1030 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 1029}}},                                                                                     // 1031 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 1035}}},                                                                                     // 1032 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 1031}, {Kind: Step, Target: 1034}}},                                                         // 1033 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 1037}}},                                                                                     // 1034 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 1033}}},                                                                                     // 1035 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Accept, Target: 1038, Set: 42}}},                                                                          // 1036 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 1036}, {Kind: Step, Target: 1038}}},                                                         // 1037 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 1039}}},                                                                                     // 1038 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Accept, Target: 1040, Set: 43}}},                                                                          // 1039 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 59}}},                                                                                       // 1040 fieldList
	{Rule: 30, Edges: []Edge{{Kind: Call, Target: 1042, Callee: 367}}},                                                                        // 1041 schemaField
	{Rule: 30, Edges: []Edge{{Kind: Call, Target: 1043, Callee: 32}}},                                                                         // 1042 schemaField
	{Rule: 30, Edges: []Edge{{Kind: Call, Target: 1044, Callee: 31}}},                                                                         // 1043 schemaField
	{Rule: 30, Edges: []Edge{{Kind: Step, Target: 61}}},                                                                                       // 1044 schemaField
	{Rule: 31, Edges: []Edge{{Kind: Accept, Target: 1047, Set: 44}}},                                                                          // 1045 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Accept, Target: 1048, Set: 45}}},                                                                          // 1046 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 1046}, {Kind: Step, Target: 1048}}},                                                         // 1047 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 1055}}},                                                                                     // 1048 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Accept, Target: 1051, Set: 45}}},                                                                          // 1049 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Accept, Target: 1052, Set: 44}}},                                                                          // 1050 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 1050}, {Kind: Step, Target: 1052}}},                                                         // 1051 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 1055}}},                                                                                     // 1052 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 1055}}},                                                                                     // 1053 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 1045}, {Kind: Step, Target: 1049}, {Kind: Step, Target: 1053}}},                             // 1054 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 63}}},                                                                                       // 1055 fieldModifiers
	{Rule: 32, Edges: []Edge{{Kind: Call, Target: 1074, Callee: 33}}},                                                                         // 1056 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Accept, Target: 1058, Set: 46}}},                                                                          // 1057 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Accept, Target: 1059, Set: 47}}},                                                                          // 1058 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Call, Target: 1062, Callee: 32}}},                                                                         // 1059 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Accept, Target: 1061, Set: 42}}},                                                                          // 1060 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Call, Target: 1063, Callee: 34}}},                                                                         // 1061 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1060}}},                                                                                     // 1062 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1064}}},                                                                                     // 1063 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1062}, {Kind: Step, Target: 1065}}},                                                         // 1064 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1066}}},                                                                                     // 1065 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Accept, Target: 1067, Set: 48}}},                                                                          // 1066 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1074}}},                                                                                     // 1067 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Accept, Target: 1069, Set: 49}}},                                                                          // 1068 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Accept, Target: 1070, Set: 47}}},                                                                          // 1069 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Call, Target: 1071, Callee: 32}}},                                                                         // 1070 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Accept, Target: 1072, Set: 48}}},                                                                          // 1071 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1074}}},                                                                                     // 1072 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1056}, {Kind: Step, Target: 1057}, {Kind: Step, Target: 1068}}},                             // 1073 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 65}}},                                                                                       // 1074 nervixType
	{Rule: 33, Edges: []Edge{{Kind: Accept, Target: 1076, Set: 50}}},                                                                          // 1075 scalarType
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 67}}},                                                                                       // 1076 scalarType
	{Rule: 34, Edges: []Edge{{Kind: Accept, Target: 1078, Set: 24}}},                                                                          // 1077 dimension
	{Rule: 34, Edges: []Edge{{Kind: Step, Target: 69}}},                                                                                       // 1078 dimension
	{Rule: 35, Edges: []Edge{{Kind: Accept, Target: 1080, Set: 40}}},                                                                          // 1079 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Call, Target: 1081, Callee: 369}}},                                                                        // 1080 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Call, Target: 1086, Callee: 36}}},                                                                         // 1081 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Accept, Target: 1083, Set: 42}}},                                                                          // 1082 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Call, Target: 1085, Callee: 36}}},                                                                         // 1083 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1082}}},                                                                                     // 1084 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1088}}},                                                                                     // 1085 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1084}, {Kind: Step, Target: 1087}}},                                                         // 1086 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1090}}},                                                                                     // 1087 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1086}}},                                                                                     // 1088 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Accept, Target: 1091, Set: 42}}},                                                                          // 1089 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1089}, {Kind: Step, Target: 1091}}},                                                         // 1090 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 71}}},                                                                                       // 1091 alterSchema
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1093, Set: 51}}},                                                                          // 1092 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1094, Set: 52}}},                                                                          // 1093 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1115, Callee: 30}}},                                                                         // 1094 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1096, Set: 53}}},                                                                          // 1095 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1097, Set: 52}}},                                                                          // 1096 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1115, Callee: 368}}},                                                                        // 1097 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1099, Set: 54}}},                                                                          // 1098 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1100, Set: 52}}},                                                                          // 1099 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1101, Callee: 368}}},                                                                        // 1100 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1102, Set: 29}}},                                                                          // 1101 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1103, Callee: 367}}},                                                                        // 1102 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1115}}},                                                                                     // 1103 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1105, Set: 2}}},                                                                           // 1104 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1106, Set: 52}}},                                                                          // 1105 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1112, Callee: 368}}},                                                                        // 1106 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1108, Set: 16}}},                                                                          // 1107 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1109, Set: 55}}},                                                                          // 1108 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1113, Callee: 32}}},                                                                         // 1109 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1111, Set: 56}}},                                                                          // 1110 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1113, Set: 57}}},                                                                          // 1111 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1107}, {Kind: Step, Target: 1110}}},                                                         // 1112 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1115}}},                                                                                     // 1113 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1092}, {Kind: Step, Target: 1095}, {Kind: Step, Target: 1098}, {Kind: Step, Target: 1104}}}, // 1114 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 73}}},                                                                                       // 1115 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1153, Set: 58}}},                                                                          // 1116 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1118, Set: 59}}},                                                                          // 1117 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1119, Set: 40}}},                                                                          // 1118 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1120, Callee: 365}}},                                                                        // 1119 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1121, Callee: 38}}},                                                                         // 1120 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1122, Set: 41}}},                                                                          // 1121 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1127, Callee: 39}}},                                                                         // 1122 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1124, Set: 42}}},                                                                          // 1123 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1126, Callee: 39}}},                                                                         // 1124 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1123}}},                                                                                     // 1125 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1129}}},                                                                                     // 1126 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1125}, {Kind: Step, Target: 1128}}},                                                         // 1127 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1131}}},                                                                                     // 1128 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1127}}},                                                                                     // 1129 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1132, Set: 42}}},                                                                          // 1130 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1130}, {Kind: Step, Target: 1132}}},                                                         // 1131 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1133}}},                                                                                     // 1132 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1134, Set: 43}}},                                                                          // 1133 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1154}}},                                                                                     // 1134 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1136, Set: 60}}},                                                                          // 1135 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1137, Set: 40}}},                                                                          // 1136 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1138, Callee: 365}}},                                                                        // 1137 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1139, Callee: 38}}},                                                                         // 1138 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1140, Set: 41}}},                                                                          // 1139 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1145, Callee: 42}}},                                                                         // 1140 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1142, Set: 42}}},                                                                          // 1141 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1144, Callee: 42}}},                                                                         // 1142 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1141}}},                                                                                     // 1143 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1147}}},                                                                                     // 1144 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1143}, {Kind: Step, Target: 1146}}},                                                         // 1145 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1149}}},                                                                                     // 1146 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1145}}},                                                                                     // 1147 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1150, Set: 42}}},                                                                          // 1148 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1148}, {Kind: Step, Target: 1150}}},                                                         // 1149 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1151}}},                                                                                     // 1150 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1152, Set: 43}}},                                                                          // 1151 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1154}}},                                                                                     // 1152 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1117}, {Kind: Step, Target: 1135}}},                                                         // 1153 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 75}}},                                                                                       // 1154 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Accept, Target: 1156, Set: 61}}},                                                                          // 1155 wireMode
	{Rule: 38, Edges: []Edge{{Kind: Accept, Target: 1157, Set: 62}}},                                                                          // 1156 wireMode
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 77}}},                                                                                       // 1157 wireMode
	{Rule: 39, Edges: []Edge{{Kind: Call, Target: 1159, Callee: 367}}},                                                                        // 1158 jsonField
	{Rule: 39, Edges: []Edge{{Kind: Call, Target: 1161, Callee: 41}}},                                                                         // 1159 jsonField
	{Rule: 39, Edges: []Edge{{Kind: Accept, Target: 1162, Set: 44}}},                                                                          // 1160 jsonField
	{Rule: 39, Edges: []Edge{{Kind: Step, Target: 1160}, {Kind: Step, Target: 1162}}},                                                         // 1161 jsonField
	{Rule: 39, Edges: []Edge{{Kind: Step, Target: 1164}}},                                                                                     // 1162 jsonField
	{Rule: 39, Edges: []Edge{{Kind: Call, Target: 1165, Callee: 40}}},                                                                         // 1163 jsonField
	{Rule: 39, Edges: []Edge{{Kind: Step, Target: 1163}, {Kind: Step, Target: 1165}}},                                                         // 1164 jsonField
	{Rule: 39, Edges: []Edge{{Kind: Step, Target: 79}}},                                                                                       // 1165 jsonField
	{Rule: 40, Edges: []Edge{{Kind: Call, Target: 1171, Callee: 43}}},                                                                         // 1166 fieldPlace
	{Rule: 40, Edges: []Edge{{Kind: Accept, Target: 1168, Set: 63}}},                                                                          // 1167 fieldPlace
	{Rule: 40, Edges: []Edge{{Kind: Accept, Target: 1171, Set: 21}}},                                                                          // 1168 fieldPlace
	{Rule: 40, Edges: []Edge{{Kind: Accept, Target: 1171, Set: 64}}},                                                                          // 1169 fieldPlace
	{Rule: 40, Edges: []Edge{{Kind: Step, Target: 1166}, {Kind: Step, Target: 1167}, {Kind: Step, Target: 1169}}},                             // 1170 fieldPlace
	{Rule: 40, Edges: []Edge{{Kind: Step, Target: 81}}},                                                                                       // 1171 fieldPlace
	{Rule: 41, Edges: []Edge{{Kind: Accept, Target: 1173, Set: 65}}},                                                                          // 1172 jsonType
	{Rule: 41, Edges: []Edge{{Kind: Step, Target: 83}}},                                                                                       // 1173 jsonType
	{Rule: 42, Edges: []Edge{{Kind: Call, Target: 1175, Callee: 367}}},                                                                        // 1174 avroField
	{Rule: 42, Edges: []Edge{{Kind: Call, Target: 1177, Callee: 44}}},                                                                         // 1175 avroField
	{Rule: 42, Edges: []Edge{{Kind: Accept, Target: 1178, Set: 44}}},                                                                          // 1176 avroField
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 1176}, {Kind: Step, Target: 1178}}},                                                         // 1177 avroField
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 1180}}},                                                                                     // 1178 avroField
	{Rule: 42, Edges: []Edge{{Kind: Call, Target: 1181, Callee: 43}}},                                                                         // 1179 avroField
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 1179}, {Kind: Step, Target: 1181}}},                                                         // 1180 avroField
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 85}}},                                                                                       // 1181 avroField
	{Rule: 43, Edges: []Edge{{Kind: Accept, Target: 1183, Set: 66}}},                                                                          // 1182 named
	{Rule: 43, Edges: []Edge{{Kind: Accept, Target: 1184, Set: 21}}},                                                                          // 1183 named
	{Rule: 43, Edges: []Edge{{Kind: Step, Target: 87}}},                                                                                       // 1184 named
	{Rule: 44, Edges: []Edge{{Kind: Accept, Target: 1186, Set: 67}}},                                                                          // 1185 avroType
	{Rule: 44, Edges: []Edge{{Kind: Step, Target: 89}}},                                                                                       // 1186 avroType
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1230, Set: 58}}},                                                                          // 1187 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1189, Set: 68}}},                                                                          // 1188 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1190, Set: 40}}},                                                                          // 1189 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1191, Callee: 370}}},                                                                        // 1190 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1196, Callee: 46}}},                                                                         // 1191 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1193, Set: 42}}},                                                                          // 1192 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1195, Callee: 46}}},                                                                         // 1193 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1192}}},                                                                                     // 1194 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1198}}},                                                                                     // 1195 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1194}, {Kind: Step, Target: 1197}}},                                                         // 1196 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1200}}},                                                                                     // 1197 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1196}}},                                                                                     // 1198 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1201, Set: 42}}},                                                                          // 1199 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1199}, {Kind: Step, Target: 1201}}},                                                         // 1200 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1231}}},                                                                                     // 1201 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1203, Set: 69}}},                                                                          // 1202 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1204, Set: 40}}},                                                                          // 1203 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1205, Callee: 371}}},                                                                        // 1204 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1210, Callee: 46}}},                                                                         // 1205 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1207, Set: 42}}},                                                                          // 1206 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1209, Callee: 46}}},                                                                         // 1207 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1206}}},                                                                                     // 1208 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1212}}},                                                                                     // 1209 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1208}, {Kind: Step, Target: 1211}}},                                                         // 1210 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1214}}},                                                                                     // 1211 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1210}}},                                                                                     // 1212 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1215, Set: 42}}},                                                                          // 1213 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1213}, {Kind: Step, Target: 1215}}},                                                         // 1214 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1231}}},                                                                                     // 1215 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1217, Set: 60}}},                                                                          // 1216 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1218, Set: 40}}},                                                                          // 1217 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1219, Callee: 372}}},                                                                        // 1218 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1224, Callee: 47}}},                                                                         // 1219 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1221, Set: 42}}},                                                                          // 1220 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1223, Callee: 47}}},                                                                         // 1221 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1220}}},                                                                                     // 1222 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1226}}},                                                                                     // 1223 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1222}, {Kind: Step, Target: 1225}}},                                                         // 1224 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1228}}},                                                                                     // 1225 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1224}}},                                                                                     // 1226 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1229, Set: 42}}},                                                                          // 1227 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1227}, {Kind: Step, Target: 1229}}},                                                         // 1228 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1231}}},                                                                                     // 1229 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1188}, {Kind: Step, Target: 1202}, {Kind: Step, Target: 1216}}},                             // 1230 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 91}}},                                                                                       // 1231 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Call, Target: 1244, Callee: 48}}},                                                                         // 1232 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1234, Set: 51}}},                                                                          // 1233 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1235, Set: 52}}},                                                                          // 1234 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Call, Target: 1244, Callee: 39}}},                                                                         // 1235 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1237, Set: 2}}},                                                                           // 1236 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1238, Set: 52}}},                                                                          // 1237 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Call, Target: 1239, Callee: 368}}},                                                                        // 1238 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1240, Set: 16}}},                                                                          // 1239 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1241, Set: 55}}},                                                                          // 1240 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Call, Target: 1242, Callee: 41}}},                                                                         // 1241 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1244}}},                                                                                     // 1242 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1232}, {Kind: Step, Target: 1233}, {Kind: Step, Target: 1236}}},                             // 1243 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 93}}},                                                                                       // 1244 jsonWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Call, Target: 1257, Callee: 48}}},                                                                         // 1245 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1247, Set: 51}}},                                                                          // 1246 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1248, Set: 52}}},                                                                          // 1247 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Call, Target: 1257, Callee: 42}}},                                                                         // 1248 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1250, Set: 2}}},                                                                           // 1249 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1251, Set: 52}}},                                                                          // 1250 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Call, Target: 1252, Callee: 368}}},                                                                        // 1251 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1253, Set: 16}}},                                                                          // 1252 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1254, Set: 55}}},                                                                          // 1253 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Call, Target: 1255, Callee: 44}}},                                                                         // 1254 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Step, Target: 1257}}},                                                                                     // 1255 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Step, Target: 1245}, {Kind: Step, Target: 1246}, {Kind: Step, Target: 1249}}},                             // 1256 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Step, Target: 95}}},                                                                                       // 1257 avroWireOperation
	{Rule: 48, Edges: []Edge{{Kind: Call, Target: 1280, Callee: 38}}},                                                                         // 1258 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1260, Set: 53}}},                                                                          // 1259 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1261, Set: 52}}},                                                                          // 1260 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Call, Target: 1280, Callee: 368}}},                                                                        // 1261 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1263, Set: 54}}},                                                                          // 1262 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1264, Set: 52}}},                                                                          // 1263 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Call, Target: 1265, Callee: 368}}},                                                                        // 1264 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1266, Set: 29}}},                                                                          // 1265 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Call, Target: 1267, Callee: 367}}},                                                                        // 1266 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 1280}}},                                                                                     // 1267 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1269, Set: 2}}},                                                                           // 1268 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1270, Set: 52}}},                                                                          // 1269 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Call, Target: 1277, Callee: 368}}},                                                                        // 1270 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1272, Set: 56}}},                                                                          // 1271 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1278, Set: 44}}},                                                                          // 1272 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1274, Set: 16}}},                                                                          // 1273 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Call, Target: 1278, Callee: 43}}},                                                                         // 1274 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1276, Set: 53}}},                                                                          // 1275 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1278, Set: 66}}},                                                                          // 1276 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 1271}, {Kind: Step, Target: 1273}, {Kind: Step, Target: 1275}}},                             // 1277 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 1280}}},                                                                                     // 1278 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 1258}, {Kind: Step, Target: 1259}, {Kind: Step, Target: 1262}, {Kind: Step, Target: 1268}}}, // 1279 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 97}}},                                                                                       // 1280 wireOperation
	{Rule: 49, Edges: []Edge{{Kind: Accept, Target: 1282, Set: 70}}},                                                                          // 1281 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1283, Callee: 365}}},                                                                        // 1282 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Accept, Target: 1291, Set: 31}}},                                                                          // 1283 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1292, Callee: 50}}},                                                                         // 1284 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1292, Callee: 51}}},                                                                         // 1285 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1292, Callee: 52}}},                                                                         // 1286 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1292, Callee: 53}}},                                                                         // 1287 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1292, Callee: 54}}},                                                                         // 1288 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1292, Callee: 55}}},                                                                         // 1289 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1292, Callee: 56}}},                                                                         // 1290 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Step, Target: 1284}, {Kind: Step, Target: 1285}, {Kind: Step, Target: 1286}, {Kind: Step, Target: 1287}, {Kind: Step, Target: 1288}, {Kind: Step, Target: 1289}, {Kind: Step, Target: 1290}}}, // 1291 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Step, Target: 99}}},                                                           // 1292 createCodec
	{Rule: 50, Edges: []Edge{{Kind: Accept, Target: 1294, Set: 58}}},                                              // 1293 jsonCodec
	{Rule: 50, Edges: []Edge{{Kind: Accept, Target: 1295, Set: 68}}},                                              // 1294 jsonCodec
	{Rule: 50, Edges: []Edge{{Kind: Accept, Target: 1296, Set: 40}}},                                              // 1295 jsonCodec
	{Rule: 50, Edges: []Edge{{Kind: Call, Target: 1297, Callee: 370}}},                                            // 1296 jsonCodec
	{Rule: 50, Edges: []Edge{{Kind: Accept, Target: 1298, Set: 29}}},                                              // 1297 jsonCodec
	{Rule: 50, Edges: []Edge{{Kind: Accept, Target: 1299, Set: 40}}},                                              // 1298 jsonCodec
	{Rule: 50, Edges: []Edge{{Kind: Call, Target: 1301, Callee: 369}}},                                            // 1299 jsonCodec
	{Rule: 50, Edges: []Edge{{Kind: Call, Target: 1302, Callee: 62}}},                                             // 1300 jsonCodec
	{Rule: 50, Edges: []Edge{{Kind: Step, Target: 1300}, {Kind: Step, Target: 1302}}},                             // 1301 jsonCodec
	{Rule: 50, Edges: []Edge{{Kind: Step, Target: 101}}},                                                          // 1302 jsonCodec
	{Rule: 51, Edges: []Edge{{Kind: Accept, Target: 1304, Set: 58}}},                                              // 1303 cborCodec
	{Rule: 51, Edges: []Edge{{Kind: Accept, Target: 1305, Set: 69}}},                                              // 1304 cborCodec
	{Rule: 51, Edges: []Edge{{Kind: Accept, Target: 1306, Set: 40}}},                                              // 1305 cborCodec
	{Rule: 51, Edges: []Edge{{Kind: Call, Target: 1307, Callee: 371}}},                                            // 1306 cborCodec
	{Rule: 51, Edges: []Edge{{Kind: Accept, Target: 1308, Set: 29}}},                                              // 1307 cborCodec
	{Rule: 51, Edges: []Edge{{Kind: Accept, Target: 1309, Set: 40}}},                                              // 1308 cborCodec
	{Rule: 51, Edges: []Edge{{Kind: Call, Target: 1311, Callee: 369}}},                                            // 1309 cborCodec
	{Rule: 51, Edges: []Edge{{Kind: Call, Target: 1312, Callee: 62}}},                                             // 1310 cborCodec
	{Rule: 51, Edges: []Edge{{Kind: Step, Target: 1310}, {Kind: Step, Target: 1312}}},                             // 1311 cborCodec
	{Rule: 51, Edges: []Edge{{Kind: Step, Target: 103}}},                                                          // 1312 cborCodec
	{Rule: 52, Edges: []Edge{{Kind: Accept, Target: 1314, Set: 58}}},                                              // 1313 avroCodec
	{Rule: 52, Edges: []Edge{{Kind: Accept, Target: 1315, Set: 60}}},                                              // 1314 avroCodec
	{Rule: 52, Edges: []Edge{{Kind: Accept, Target: 1316, Set: 40}}},                                              // 1315 avroCodec
	{Rule: 52, Edges: []Edge{{Kind: Call, Target: 1317, Callee: 372}}},                                            // 1316 avroCodec
	{Rule: 52, Edges: []Edge{{Kind: Accept, Target: 1318, Set: 29}}},                                              // 1317 avroCodec
	{Rule: 52, Edges: []Edge{{Kind: Accept, Target: 1319, Set: 40}}},                                              // 1318 avroCodec
	{Rule: 52, Edges: []Edge{{Kind: Call, Target: 1321, Callee: 369}}},                                            // 1319 avroCodec
	{Rule: 52, Edges: []Edge{{Kind: Call, Target: 1322, Callee: 62}}},                                             // 1320 avroCodec
	{Rule: 52, Edges: []Edge{{Kind: Step, Target: 1320}, {Kind: Step, Target: 1322}}},                             // 1321 avroCodec
	{Rule: 52, Edges: []Edge{{Kind: Step, Target: 105}}},                                                          // 1322 avroCodec
	{Rule: 53, Edges: []Edge{{Kind: Accept, Target: 1324, Set: 71}}},                                              // 1323 jaqCodec
	{Rule: 53, Edges: []Edge{{Kind: Accept, Target: 1325, Set: 29}}},                                              // 1324 jaqCodec
	{Rule: 53, Edges: []Edge{{Kind: Accept, Target: 1326, Set: 40}}},                                              // 1325 jaqCodec
	{Rule: 53, Edges: []Edge{{Kind: Call, Target: 1327, Callee: 369}}},                                            // 1326 jaqCodec
	{Rule: 53, Edges: []Edge{{Kind: Call, Target: 1329, Callee: 58}}},                                             // 1327 jaqCodec
	{Rule: 53, Edges: []Edge{{Kind: Call, Target: 1330, Callee: 62}}},                                             // 1328 jaqCodec
	{Rule: 53, Edges: []Edge{{Kind: Step, Target: 1328}, {Kind: Step, Target: 1330}}},                             // 1329 jaqCodec
	{Rule: 53, Edges: []Edge{{Kind: Step, Target: 107}}},                                                          // 1330 jaqCodec
	{Rule: 54, Edges: []Edge{{Kind: Accept, Target: 1332, Set: 72}}},                                              // 1331 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Accept, Target: 1333, Set: 73}}},                                              // 1332 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Call, Target: 1334, Callee: 170}}},                                            // 1333 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Call, Target: 1335, Callee: 175}}},                                            // 1334 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Accept, Target: 1336, Set: 74}}},                                              // 1335 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Accept, Target: 1337, Set: 21}}},                                              // 1336 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Accept, Target: 1338, Set: 29}}},                                              // 1337 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Accept, Target: 1339, Set: 40}}},                                              // 1338 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Call, Target: 1340, Callee: 369}}},                                            // 1339 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Call, Target: 1342, Callee: 58}}},                                             // 1340 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Call, Target: 1343, Callee: 62}}},                                             // 1341 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Step, Target: 1341}, {Kind: Step, Target: 1343}}},                             // 1342 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Step, Target: 109}}},                                                          // 1343 protobufCodec
	{Rule: 55, Edges: []Edge{{Kind: Accept, Target: 1345, Set: 75}}},                                              // 1344 syslogCodec
	{Rule: 55, Edges: []Edge{{Kind: Accept, Target: 1346, Set: 29}}},                                              // 1345 syslogCodec
	{Rule: 55, Edges: []Edge{{Kind: Accept, Target: 1347, Set: 40}}},                                              // 1346 syslogCodec
	{Rule: 55, Edges: []Edge{{Kind: Call, Target: 1348, Callee: 369}}},                                            // 1347 syslogCodec
	{Rule: 55, Edges: []Edge{{Kind: Step, Target: 111}}},                                                          // 1348 syslogCodec
	{Rule: 56, Edges: []Edge{{Kind: Call, Target: 1350, Callee: 57}}},                                             // 1349 textCodec
	{Rule: 56, Edges: []Edge{{Kind: Accept, Target: 1351, Set: 29}}},                                              // 1350 textCodec
	{Rule: 56, Edges: []Edge{{Kind: Accept, Target: 1352, Set: 40}}},                                              // 1351 textCodec
	{Rule: 56, Edges: []Edge{{Kind: Call, Target: 1354, Callee: 369}}},                                            // 1352 textCodec
	{Rule: 56, Edges: []Edge{{Kind: Call, Target: 1355, Callee: 62}}},                                             // 1353 textCodec
	{Rule: 56, Edges: []Edge{{Kind: Step, Target: 1353}, {Kind: Step, Target: 1355}}},                             // 1354 textCodec
	{Rule: 56, Edges: []Edge{{Kind: Step, Target: 113}}},                                                          // 1355 textCodec
	{Rule: 57, Edges: []Edge{{Kind: Accept, Target: 1359, Set: 76}}},                                              // 1356 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Accept, Target: 1358, Set: 77}}},                                              // 1357 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Accept, Target: 1360, Set: 21}}},                                              // 1358 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 1357}, {Kind: Step, Target: 1360}}},                             // 1359 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 1363}}},                                                         // 1360 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Accept, Target: 1362, Set: 78}}},                                              // 1361 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Accept, Target: 1364, Set: 79}}},                                              // 1362 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 1361}, {Kind: Step, Target: 1364}}},                             // 1363 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 1368}}},                                                         // 1364 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Accept, Target: 1368, Set: 80}}},                                              // 1365 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Accept, Target: 1368, Set: 81}}},                                              // 1366 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 1356}, {Kind: Step, Target: 1365}, {Kind: Step, Target: 1366}}}, // 1367 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 115}}},                                                          // 1368 textFormat
	{Rule: 58, Edges: []Edge{{Kind: Accept, Target: 1370, Set: 6}}},                                               // 1369 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Accept, Target: 1371, Set: 82}}},                                              // 1370 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Accept, Target: 1377, Set: 83}}},                                              // 1371 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Call, Target: 1374, Callee: 59}}},                                             // 1372 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Call, Target: 1375, Callee: 60}}},                                             // 1373 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 1373}, {Kind: Step, Target: 1375}}},                             // 1374 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 1378}}},                                                         // 1375 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Call, Target: 1378, Callee: 60}}},                                             // 1376 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 1372}, {Kind: Step, Target: 1376}}},                             // 1377 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 1380}}},                                                         // 1378 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Call, Target: 1381, Callee: 61}}},                                             // 1379 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 1379}, {Kind: Step, Target: 1381}}},                             // 1380 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 117}}},                                                          // 1381 codecJaq
	{Rule: 59, Edges: []Edge{{Kind: Accept, Target: 1383, Set: 33}}},                                              // 1382 onIngestion
	{Rule: 59, Edges: []Edge{{Kind: Accept, Target: 1384, Set: 84}}},                                              // 1383 onIngestion
	{Rule: 59, Edges: []Edge{{Kind: Accept, Target: 1385, Set: 21}}},                                              // 1384 onIngestion
	{Rule: 59, Edges: []Edge{{Kind: Step, Target: 119}}},                                                          // 1385 onIngestion
	{Rule: 60, Edges: []Edge{{Kind: Accept, Target: 1387, Set: 33}}},                                              // 1386 onEmitting
	{Rule: 60, Edges: []Edge{{Kind: Accept, Target: 1388, Set: 85}}},                                              // 1387 onEmitting
	{Rule: 60, Edges: []Edge{{Kind: Accept, Target: 1389, Set: 21}}},                                              // 1388 onEmitting
	{Rule: 60, Edges: []Edge{{Kind: Step, Target: 121}}},                                                          // 1389 onEmitting
	{Rule: 61, Edges: []Edge{{Kind: Accept, Target: 1391, Set: 86}}},                                              // 1390 jaqFuel
	{Rule: 61, Edges: []Edge{{Kind: Accept, Target: 1392, Set: 87}}},                                              // 1391 jaqFuel
	{Rule: 61, Edges: []Edge{{Kind: Call, Target: 1393, Callee: 162}}},                                            // 1392 jaqFuel
	{Rule: 61, Edges: []Edge{{Kind: Step, Target: 123}}},                                                          // 1393 jaqFuel
	{Rule: 62, Edges: []Edge{{Kind: Accept, Target: 1395, Set: 88}}},                                              // 1394 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Call, Target: 1400, Callee: 63}}},                                             // 1395 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Accept, Target: 1397, Set: 42}}},                                              // 1396 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Call, Target: 1399, Callee: 63}}},                                             // 1397 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 1396}}},                                                         // 1398 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 1402}}},                                                         // 1399 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 1398}, {Kind: Step, Target: 1401}}},                             // 1400 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 1404}}},                                                         // 1401 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 1400}}},                                                         // 1402 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Accept, Target: 1405, Set: 42}}},                                              // 1403 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 1403}, {Kind: Step, Target: 1405}}},                             // 1404 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 125}}},                                                          // 1405 codecEncode
	{Rule: 63, Edges: []Edge{{Kind: Call, Target: 1407, Callee: 368}}},                                            // 1406 encodeRule
	{Rule: 63, Edges: []Edge{{Kind: Accept, Target: 1408, Set: 89}}},                                              // 1407 encodeRule
	{Rule: 63, Edges: []Edge{{Kind: Call, Target: 1409, Callee: 64}}},                                             // 1408 encodeRule
	{Rule: 63, Edges: []Edge{{Kind: Step, Target: 127}}},                                                          // 1409 encodeRule
	{Rule: 64, Edges: []Edge{{Kind: Accept, Target: 1417, Set: 90}}},                                              // 1410 fieldEncoding
	{Rule: 64, Edges: []Edge{{Kind: Accept, Target: 1417, Set: 91}}},                                              // 1411 fieldEncoding
	{Rule: 64, Edges: []Edge{{Kind: Accept, Target: 1417, Set: 92}}},                                              // 1412 fieldEncoding
	{Rule: 64, Edges: []Edge{{Kind: Accept, Target: 1417, Set: 93}}},                                              // 1413 fieldEncoding
	{Rule: 64, Edges: []Edge{{Kind: Accept, Target: 1415, Set: 94}}},                                              // 1414 fieldEncoding
	{Rule: 64, Edges: []Edge{{Kind: Call, Target: 1417, Callee: 163}}},                                            // 1415 fieldEncoding
	{Rule: 64, Edges: []Edge{{Kind: Step, Target: 1410}, {Kind: Step, Target: 1411}, {Kind: Step, Target: 1412}, {Kind: Step, Target: 1413}, {Kind: Step, Target: 1414}}}, // 1416 fieldEncoding
	{Rule: 64, Edges: []Edge{{Kind: Step, Target: 129}}},                              // 1417 fieldEncoding
	{Rule: 65, Edges: []Edge{{Kind: Accept, Target: 1419, Set: 95}}},                  // 1418 createResource
	{Rule: 65, Edges: []Edge{{Kind: Call, Target: 1420, Callee: 365}}},                // 1419 createResource
	{Rule: 65, Edges: []Edge{{Kind: Step, Target: 131}}},                              // 1420 createResource
	{Rule: 66, Edges: []Edge{{Kind: Accept, Target: 1423, Set: 95}}},                  // 1421 dropResource
	{Rule: 66, Edges: []Edge{{Kind: Call, Target: 1424, Callee: 159}}},                // 1422 dropResource
	{Rule: 66, Edges: []Edge{{Kind: Step, Target: 1422}, {Kind: Step, Target: 1424}}}, // 1423 dropResource
	{Rule: 66, Edges: []Edge{{Kind: Step, Target: 1425}}},                             // 1424 dropResource
	{Rule: 66, Edges: []Edge{{Kind: Call, Target: 1426, Callee: 374}}},                // 1425 dropResource
	{Rule: 66, Edges: []Edge{{Kind: Step, Target: 133}}},                              // 1426 dropResource
	{Rule: 67, Edges: []Edge{{Kind: Accept, Target: 1428, Set: 96}}},                  // 1427 uploadResource
	{Rule: 67, Edges: []Edge{{Kind: Accept, Target: 1429, Set: 95}}},                  // 1428 uploadResource
	{Rule: 67, Edges: []Edge{{Kind: Call, Target: 1430, Callee: 374}}},                // 1429 uploadResource
	{Rule: 67, Edges: []Edge{{Kind: Accept, Target: 1431, Set: 97}}},                  // 1430 uploadResource
	{Rule: 67, Edges: []Edge{{Kind: Accept, Target: 1432, Set: 21}}},                  // 1431 uploadResource
	{Rule: 67, Edges: []Edge{{Kind: Step, Target: 135}}},                              // 1432 uploadResource
	{Rule: 68, Edges: []Edge{{Kind: Accept, Target: 1434, Set: 98}}},                  // 1433 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Accept, Target: 1435, Set: 95}}},                  // 1434 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Call, Target: 1436, Callee: 374}}},                // 1435 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Accept, Target: 1437, Set: 29}}},                  // 1436 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Call, Target: 1447, Callee: 171}}},                // 1437 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Accept, Target: 1439, Set: 39}}},                  // 1438 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Call, Target: 1444, Callee: 69}}},                 // 1439 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Accept, Target: 1441, Set: 42}}},                  // 1440 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Call, Target: 1443, Callee: 69}}},                 // 1441 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 1440}}},                             // 1442 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 1446}}},                             // 1443 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 1442}, {Kind: Step, Target: 1445}}}, // 1444 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 1448}}},                             // 1445 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 1444}}},                             // 1446 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 1438}, {Kind: Step, Target: 1448}}}, // 1447 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 137}}},                              // 1448 rebindResource
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1450, Set: 99}}},                  // 1449 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1467, Callee: 376}}},                // 1450 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1452, Set: 70}}},                  // 1451 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1467, Callee: 373}}},                // 1452 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1454, Set: 100}}},                 // 1453 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1455, Set: 101}}},                 // 1454 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1467, Callee: 378}}},                // 1455 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1457, Set: 102}}},                 // 1456 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1467, Callee: 388}}},                // 1457 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1459, Set: 103}}},                 // 1458 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1460, Set: 104}}},                 // 1459 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1467, Callee: 389}}},                // 1460 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1462, Set: 105}}},                 // 1461 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1463, Set: 106}}},                 // 1462 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1467, Callee: 393}}},                // 1463 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1465, Set: 107}}},                 // 1464 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1467, Callee: 375}}},                // 1465 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 1449}, {Kind: Step, Target: 1451}, {Kind: Step, Target: 1453}, {Kind: Step, Target: 1456}, {Kind: Step, Target: 1458}, {Kind: Step, Target: 1461}, {Kind: Step, Target: 1464}}}, // 1466 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 139}}},                                                          // 1467 rebindUser
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1469, Set: 99}}},                                              // 1468 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Call, Target: 1470, Callee: 365}}},                                            // 1469 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Call, Target: 1475, Callee: 172}}},                                            // 1470 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1472, Set: 42}}},                                              // 1471 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Call, Target: 1474, Callee: 172}}},                                            // 1472 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 1471}}},                                                         // 1473 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 1477}}},                                                         // 1474 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 1473}, {Kind: Step, Target: 1476}}},                             // 1475 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 1479}}},                                                         // 1476 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 1475}}},                                                         // 1477 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Call, Target: 1480, Callee: 71}}},                                             // 1478 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 1478}, {Kind: Step, Target: 1480}}},                             // 1479 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 141}}},                                                          // 1480 createVhost
	{Rule: 71, Edges: []Edge{{Kind: Accept, Target: 1482, Set: 6}}},                                               // 1481 withTls
	{Rule: 71, Edges: []Edge{{Kind: Accept, Target: 1483, Set: 108}}},                                             // 1482 withTls
	{Rule: 71, Edges: []Edge{{Kind: Call, Target: 1485, Callee: 374}}},                                            // 1483 withTls
	{Rule: 71, Edges: []Edge{{Kind: Call, Target: 1486, Callee: 171}}},                                            // 1484 withTls
	{Rule: 71, Edges: []Edge{{Kind: Step, Target: 1484}, {Kind: Step, Target: 1486}}},                             // 1485 withTls
	{Rule: 71, Edges: []Edge{{Kind: Step, Target: 143}}},                                                          // 1486 withTls
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1488, Set: 109}}},                                             // 1487 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Call, Target: 1489, Callee: 365}}},                                            // 1488 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1490, Set: 33}}},                                              // 1489 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Call, Target: 1491, Callee: 376}}},                                            // 1490 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1492, Set: 63}}},                                              // 1491 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Call, Target: 1493, Callee: 76}}},                                             // 1492 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1499, Set: 55}}},                                              // 1493 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1500, Set: 110}}},                                             // 1494 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1497, Set: 111}}},                                             // 1495 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Call, Target: 1498, Callee: 75}}},                                             // 1496 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 1496}, {Kind: Step, Target: 1498}}},                             // 1497 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 1500}}},                                                         // 1498 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 1494}, {Kind: Step, Target: 1495}}},                             // 1499 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 1502}}},                                                         // 1500 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Call, Target: 1503, Callee: 73}}},                                             // 1501 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 1501}, {Kind: Step, Target: 1503}}},                             // 1502 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 145}}},                                                          // 1503 createEndpoint
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1520, Set: 10}}},                                              // 1504 requirement
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1515, Set: 36}}},                                              // 1505 requirement
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1507, Set: 31}}},                                              // 1506 requirement
	{Rule: 73, Edges: []Edge{{Kind: Call, Target: 1512, Callee: 397}}},                                            // 1507 requirement
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1509, Set: 42}}},                                              // 1508 requirement
	{Rule: 73, Edges: []Edge{{Kind: Call, Target: 1511, Callee: 397}}},                                            // 1509 requirement
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1508}}},                                                         // 1510 requirement
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1514}}},                                                         // 1511 requirement
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1510}, {Kind: Step, Target: 1513}}},                             // 1512 requirement
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1516}}},                                                         // 1513 requirement
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1512}}},                                                         // 1514 requirement
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1506}, {Kind: Step, Target: 1516}}},                             // 1515 requirement
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1521}}},                                                         // 1516 requirement
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1518, Set: 107}}},                                             // 1517 requirement
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1521, Set: 112}}},                                             // 1518 requirement
	{Rule: 73, Edges: []Edge{{Kind: Call, Target: 1521, Callee: 74}}},                                             // 1519 requirement
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1505}, {Kind: Step, Target: 1517}, {Kind: Step, Target: 1519}}}, // 1520 requirement
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 147}}},                                                          // 1521 requirement
	{Rule: 74, Edges: []Edge{{Kind: Accept, Target: 1523, Set: 113}}},                                             // 1522 signature
	{Rule: 74, Edges: []Edge{{Kind: Accept, Target: 1524, Set: 79}}},                                              // 1523 signature
	{Rule: 74, Edges: []Edge{{Kind: Accept, Target: 1525, Set: 21}}},                                              // 1524 signature
	{Rule: 74, Edges: []Edge{{Kind: Accept, Target: 1526, Set: 114}}},                                             // 1525 signature
	{Rule: 74, Edges: []Edge{{Kind: Call, Target: 1527, Callee: 168}}},                                            // 1526 signature
	{Rule: 74, Edges: []Edge{{Kind: Step, Target: 149}}},                                                          // 1527 signature
	{Rule: 75, Edges: []Edge{{Kind: Accept, Target: 1529, Set: 6}}},                                               // 1528 withSignaling
	{Rule: 75, Edges: []Edge{{Kind: Accept, Target: 1530, Set: 100}}},                                             // 1529 withSignaling
	{Rule: 75, Edges: []Edge{{Kind: Accept, Target: 1531, Set: 101}}},                                             // 1530 withSignaling
	{Rule: 75, Edges: []Edge{{Kind: Call, Target: 1532, Callee: 378}}},                                            // 1531 withSignaling
	{Rule: 75, Edges: []Edge{{Kind: Step, Target: 151}}},                                                          // 1532 withSignaling
	{Rule: 76, Edges: []Edge{{Kind: Accept, Target: 1534, Set: 21}}},                                              // 1533 path
	{Rule: 76, Edges: []Edge{{Kind: Step, Target: 153}}},                                                          // 1534 path
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1536, Set: 100}}},                                             // 1535 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1537, Set: 101}}},                                             // 1536 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Call, Target: 1538, Callee: 365}}},                                            // 1537 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1539, Set: 115}}},                                             // 1538 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Call, Target: 1541, Callee: 78}}},                                             // 1539 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Call, Target: 1542, Callee: 81}}},                                             // 1540 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1540}, {Kind: Step, Target: 1542}}},                             // 1541 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1543}}},                                                         // 1542 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1544, Set: 33}}},                                              // 1543 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1547, Set: 116}}},                                             // 1544 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1546, Set: 117}}},                                             // 1545 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1548, Set: 118}}},                                             // 1546 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1545}, {Kind: Step, Target: 1548}}},                             // 1547 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1550}}},                                                         // 1548 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Call, Target: 1551, Callee: 79}}},                                             // 1549 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1549}}},                                                         // 1550 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1552}}},                                                         // 1551 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1550}, {Kind: Step, Target: 1553}}},                             // 1552 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1554}}},                                                         // 1553 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1555, Set: 119}}},                                             // 1554 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Call, Target: 1556, Callee: 164}}},                                            // 1555 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 155}}},                                                          // 1556 createSignaling
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1575, Set: 68}}},                                              // 1557 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1575, Set: 120}}},                                             // 1558 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1575, Set: 121}}},                                             // 1559 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1575, Set: 122}}},                                             // 1560 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1575, Set: 69}}},                                              // 1561 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1575, Set: 123}}},                                             // 1562 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1564, Set: 72}}},                                              // 1563 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1565, Set: 73}}},                                              // 1564 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Call, Target: 1566, Callee: 170}}},                                            // 1565 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Call, Target: 1567, Callee: 175}}},                                            // 1566 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1568, Set: 124}}},                                             // 1567 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1569, Set: 74}}},                                              // 1568 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1570, Set: 21}}},                                              // 1569 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1571, Set: 125}}},                                             // 1570 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1572, Set: 74}}},                                              // 1571 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1573, Set: 21}}},                                              // 1572 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Step, Target: 1575}}},                                                         // 1573 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Step, Target: 1557}, {Kind: Step, Target: 1558}, {Kind: Step, Target: 1559}, {Kind: Step, Target: 1560}, {Kind: Step, Target: 1561}, {Kind: Step, Target: 1562}, {Kind: Step, Target: 1563}}}, // 1574 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Step, Target: 157}}},                              // 1575 signalingFormat
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1577, Set: 124}}},                 // 1576 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1578, Set: 82}}},                  // 1577 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Call, Target: 1593, Callee: 82}}},                 // 1578 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1580, Set: 125}}},                 // 1579 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1581, Set: 82}}},                  // 1580 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Call, Target: 1583, Callee: 82}}},                 // 1581 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Call, Target: 1584, Callee: 81}}},                 // 1582 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1582}, {Kind: Step, Target: 1584}}}, // 1583 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1586}}},                             // 1584 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Call, Target: 1587, Callee: 80}}},                 // 1585 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1585}, {Kind: Step, Target: 1587}}}, // 1586 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1590}}},                             // 1587 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1589, Set: 117}}},                 // 1588 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1591, Set: 118}}},                 // 1589 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1588}, {Kind: Step, Target: 1591}}}, // 1590 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1593}}},                             // 1591 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1576}, {Kind: Step, Target: 1579}}}, // 1592 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 159}}},                              // 1593 signalingStep
	{Rule: 80, Edges: []Edge{{Kind: Accept, Target: 1595, Set: 126}}},                 // 1594 capture
	{Rule: 80, Edges: []Edge{{Kind: Accept, Target: 1596, Set: 21}}},                  // 1595 capture
	{Rule: 80, Edges: []Edge{{Kind: Step, Target: 161}}},                              // 1596 capture
	{Rule: 81, Edges: []Edge{{Kind: Accept, Target: 1598, Set: 127}}},                 // 1597 failJaq
	{Rule: 81, Edges: []Edge{{Kind: Accept, Target: 1599, Set: 82}}},                  // 1598 failJaq
	{Rule: 81, Edges: []Edge{{Kind: Call, Target: 1600, Callee: 82}}},                 // 1599 failJaq
	{Rule: 81, Edges: []Edge{{Kind: Step, Target: 163}}},                              // 1600 failJaq
	{Rule: 82, Edges: []Edge{{Kind: Accept, Target: 1606, Set: 21}}},                  // 1601 programs
	{Rule: 82, Edges: []Edge{{Kind: Accept, Target: 1603, Set: 42}}},                  // 1602 programs
	{Rule: 82, Edges: []Edge{{Kind: Accept, Target: 1605, Set: 21}}},                  // 1603 programs
	{Rule: 82, Edges: []Edge{{Kind: Step, Target: 1602}}},                             // 1604 programs
	{Rule: 82, Edges: []Edge{{Kind: Step, Target: 1608}}},                             // 1605 programs
	{Rule: 82, Edges: []Edge{{Kind: Step, Target: 1604}, {Kind: Step, Target: 1607}}}, // 1606 programs
	{Rule: 82, Edges: []Edge{{Kind: Step, Target: 165}}},                              // 1607 programs
	{Rule: 82, Edges: []Edge{{Kind: Step, Target: 1606}}},                             // 1608 programs
	{Rule: 83, Edges: []Edge{{Kind: Accept, Target: 1610, Set: 128}}},                 // 1609 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Call, Target: 1614, Callee: 365}}},                // 1610 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Accept, Target: 1612, Set: 40}}},                  // 1611 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Call, Target: 1615, Callee: 369}}},                // 1612 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Call, Target: 1615, Callee: 29}}},                 // 1613 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 1611}, {Kind: Step, Target: 1613}}}, // 1614 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 1616}}},                             // 1615 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Accept, Target: 1617, Set: 129}}},                 // 1616 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Call, Target: 1619, Callee: 164}}},                // 1617 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Call, Target: 1620, Callee: 84}}},                 // 1618 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 1618}, {Kind: Step, Target: 1620}}}, // 1619 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 1622}}},                             // 1620 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Call, Target: 1623, Callee: 85}}},                 // 1621 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 1621}, {Kind: Step, Target: 1623}}}, // 1622 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 167}}},                              // 1623 createBranch
	{Rule: 84, Edges: []Edge{{Kind: Accept, Target: 1625, Set: 130}}},                 // 1624 partitions
	{Rule: 84, Edges: []Edge{{Kind: Call, Target: 1626, Callee: 162}}},                // 1625 partitions
	{Rule: 84, Edges: []Edge{{Kind: Step, Target: 169}}},                              // 1626 partitions
	{Rule: 85, Edges: []Edge{{Kind: Accept, Target: 1628, Set: 86}}},                  // 1627 branchLimit
	{Rule: 85, Edges: []Edge{{Kind: Accept, Target: 1629, Set: 131}}},                 // 1628 branchLimit
	{Rule: 85, Edges: []Edge{{Kind: Call, Target: 1630, Callee: 162}}},                // 1629 branchLimit
	{Rule: 85, Edges: []Edge{{Kind: Accept, Target: 1631, Set: 132}}},                 // 1630 branchLimit
	{Rule: 85, Edges: []Edge{{Kind: Accept, Target: 1632, Set: 133}}},                 // 1631 branchLimit
	{Rule: 85, Edges: []Edge{{Kind: Step, Target: 171}}},                              // 1632 branchLimit
	{Rule: 86, Edges: []Edge{{Kind: Accept, Target: 1634, Set: 128}}},                 // 1633 alterBranch
	{Rule: 86, Edges: []Edge{{Kind: Call, Target: 1635, Callee: 379}}},                // 1634 alterBranch
	{Rule: 86, Edges: []Edge{{Kind: Call, Target: 1636, Callee: 87}}},                 // 1635 alterBranch
	{Rule: 86, Edges: []Edge{{Kind: Step, Target: 173}}},                              // 1636 alterBranch
	{Rule: 87, Edges: []Edge{{Kind: Accept, Target: 1638, Set: 16}}},                  // 1637 branchOperation
	{Rule: 87, Edges: []Edge{{Kind: Call, Target: 1639, Callee: 84}}},                 // 1638 branchOperation
	{Rule: 87, Edges: []Edge{{Kind: Step, Target: 175}}},                              // 1639 branchOperation
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1641, Set: 134}}},                 // 1640 createRelay
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1645, Callee: 366}}},                // 1641 createRelay
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1643, Set: 40}}},                  // 1642 createRelay
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1646, Callee: 369}}},                // 1643 createRelay
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1646, Callee: 29}}},                 // 1644 createRelay
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 1642}, {Kind: Step, Target: 1644}}}, // 1645 createRelay
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 1648}}},                             // 1646 createRelay
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1649, Callee: 183}}},                // 1647 createRelay
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 1647}, {Kind: Step, Target: 1649}}}, // 1648 createRelay
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 1652}}},                             // 1649 createRelay
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1651, Set: 135}}},                 // 1650 createRelay
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1653, Callee: 162}}},                // 1651 createRelay
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 1650}, {Kind: Step, Target: 1653}}}, // 1652 createRelay
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 1655}}},                             // 1653 createRelay
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1656, Callee: 89}}},                 // 1654 createRelay
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 1654}, {Kind: Step, Target: 1656}}}, // 1655 createRelay
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 177}}},                              // 1656 createRelay
	{Rule: 89, Edges: []Edge{{Kind: Accept, Target: 1658, Set: 6}}},                   // 1657 materializedState
	{Rule: 89, Edges: []Edge{{Kind: Accept, Target: 1659, Set: 136}}},                 // 1658 materializedState
	{Rule: 89, Edges: []Edge{{Kind: Accept, Target: 1660, Set: 137}}},                 // 1659 materializedState
	{Rule: 89, Edges: []Edge{{Kind: Accept, Target: 1661, Set: 138}}},                 // 1660 materializedState
	{Rule: 89, Edges: []Edge{{Kind: Accept, Target: 1662, Set: 139}}},                 // 1661 materializedState
	{Rule: 89, Edges: []Edge{{Kind: Accept, Target: 1663, Set: 140}}},                 // 1662 materializedState
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 179}}},                              // 1663 materializedState
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1665, Set: 134}}},                 // 1664 alterRelay
	{Rule: 90, Edges: []Edge{{Kind: Call, Target: 1666, Callee: 380}}},                // 1665 alterRelay
	{Rule: 90, Edges: []Edge{{Kind: Call, Target: 1671, Callee: 91}}},                 // 1666 alterRelay
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1668, Set: 42}}},                  // 1667 alterRelay
	{Rule: 90, Edges: []Edge{{Kind: Call, Target: 1670, Callee: 91}}},                 // 1668 alterRelay
	{Rule: 90, Edges: []Edge{{Kind: Step, Target: 1667}}},                             // 1669 alterRelay
	{Rule: 90, Edges: []Edge{{Kind: Step, Target: 1673}}},                             // 1670 alterRelay
	{Rule: 90, Edges: []Edge{{Kind: Step, Target: 1669}, {Kind: Step, Target: 1672}}}, // 1671 alterRelay
	{Rule: 90, Edges: []Edge{{Kind: Step, Target: 181}}},                              // 1672 alterRelay
	{Rule: 90, Edges: []Edge{{Kind: Step, Target: 1671}}},                             // 1673 alterRelay
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1675, Set: 16}}},                  // 1674 relayOperation
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1676, Set: 135}}},                 // 1675 relayOperation
	{Rule: 91, Edges: []Edge{{Kind: Call, Target: 1692, Callee: 162}}},                // 1676 relayOperation
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1678, Set: 16}}},                  // 1677 relayOperation
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1679, Set: 40}}},                  // 1678 relayOperation
	{Rule: 91, Edges: []Edge{{Kind: Call, Target: 1692, Callee: 369}}},                // 1679 relayOperation
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1681, Set: 16}}},                  // 1680 relayOperation
	{Rule: 91, Edges: []Edge{{Kind: Call, Target: 1692, Callee: 183}}},                // 1681 relayOperation
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1683, Set: 16}}},                  // 1682 relayOperation
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1684, Set: 136}}},                 // 1683 relayOperation
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1685, Set: 137}}},                 // 1684 relayOperation
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1686, Set: 138}}},                 // 1685 relayOperation
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1687, Set: 139}}},                 // 1686 relayOperation
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1692, Set: 140}}},                 // 1687 relayOperation
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1689, Set: 53}}},                  // 1688 relayOperation
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1690, Set: 136}}},                 // 1689 relayOperation
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1692, Set: 137}}},                 // 1690 relayOperation
	{Rule: 91, Edges: []Edge{{Kind: Step, Target: 1674}, {Kind: Step, Target: 1677}, {Kind: Step, Target: 1680}, {Kind: Step, Target: 1682}, {Kind: Step, Target: 1688}}}, // 1691 relayOperation
	{Rule: 91, Edges: []Edge{{Kind: Step, Target: 183}}},                              // 1692 relayOperation
	{Rule: 92, Edges: []Edge{{Kind: Accept, Target: 1694, Set: 107}}},                 // 1693 createClient
	{Rule: 92, Edges: []Edge{{Kind: Call, Target: 1695, Callee: 365}}},                // 1694 createClient
	{Rule: 92, Edges: []Edge{{Kind: Accept, Target: 1696, Set: 55}}},                  // 1695 createClient
	{Rule: 92, Edges: []Edge{{Kind: Call, Target: 1698, Callee: 93}}},                 // 1696 createClient
	{Rule: 92, Edges: []Edge{{Kind: Call, Target: 1699, Callee: 94}}},                 // 1697 createClient
	{Rule: 92, Edges: []Edge{{Kind: Step, Target: 1697}, {Kind: Step, Target: 1699}}}, // 1698 createClient
	{Rule: 92, Edges: []Edge{{Kind: Step, Target: 1700}}},                             // 1699 createClient
	{Rule: 92, Edges: []Edge{{Kind: Call, Target: 1701, Callee: 175}}},                // 1700 createClient
	{Rule: 92, Edges: []Edge{{Kind: Step, Target: 185}}},                              // 1701 createClient
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1728, Set: 141}}},                 // 1702 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1728, Set: 142}}},                 // 1703 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1728, Set: 143}}},                 // 1704 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1728, Set: 110}}},                 // 1705 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1728, Set: 144}}},                 // 1706 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1728, Set: 145}}},                 // 1707 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1728, Set: 146}}},                 // 1708 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1728, Set: 147}}},                 // 1709 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1728, Set: 148}}},                 // 1710 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1728, Set: 149}}},                 // 1711 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1728, Set: 150}}},                 // 1712 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1728, Set: 151}}},                 // 1713 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1728, Set: 152}}},                 // 1714 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1728, Set: 153}}},                 // 1715 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1728, Set: 154}}},                 // 1716 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1728, Set: 155}}},                 // 1717 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1728, Set: 156}}},                 // 1718 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1728, Set: 157}}},                 // 1719 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1728, Set: 158}}},                 // 1720 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1728, Set: 75}}},                  // 1721 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1728, Set: 159}}},                 // 1722 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1725, Set: 111}}},                 // 1723 clientType
	{Rule: 93, Edges: []Edge{{Kind: Call, Target: 1726, Callee: 75}}},                 // 1724 clientType
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1724}, {Kind: Step, Target: 1726}}}, // 1725 clientType
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1728}}},                             // 1726 clientType
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1702}, {Kind: Step, Target: 1703}, {Kind: Step, Target: 1704}, {Kind: Step, Target: 1705}, {Kind: Step, Target: 1706}, {Kind: Step, Target: 1707}, {Kind: Step, Target: 1708}, {Kind: Step, Target: 1709}, {Kind: Step, Target: 1710}, {Kind: Step, Target: 1711}, {Kind: Step, Target: 1712}, {Kind: Step, Target: 1713}, {Kind: Step, Target: 1714}, {Kind: Step, Target: 1715}, {Kind: Step, Target: 1716}, {Kind: Step, Target: 1717}, {Kind: Step, Target: 1718}, {Kind: Step, Target: 1719}, {Kind: Step, Target: 1720}, {Kind: Step, Target: 1721}, {Kind: Step, Target: 1722}, {Kind: Step, Target: 1723}}}, // 1727 clientType
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 187}}},                              // 1728 clientType
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1730, Set: 160}}},                 // 1729 mount
	{Rule: 94, Edges: []Edge{{Kind: Call, Target: 1732, Callee: 374}}},                // 1730 mount
	{Rule: 94, Edges: []Edge{{Kind: Call, Target: 1733, Callee: 171}}},                // 1731 mount
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 1731}, {Kind: Step, Target: 1733}}}, // 1732 mount
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 189}}},                              // 1733 mount
	{Rule: 95, Edges: []Edge{{Kind: Accept, Target: 1735, Set: 9}}},                   // 1734 createPlacement
	{Rule: 95, Edges: []Edge{{Kind: Call, Target: 1736, Callee: 365}}},                // 1735 createPlacement
	{Rule: 95, Edges: []Edge{{Kind: Accept, Target: 1737, Set: 31}}},                  // 1736 createPlacement
	{Rule: 95, Edges: []Edge{{Kind: Call, Target: 1738, Callee: 96}}},                 // 1737 createPlacement
	{Rule: 95, Edges: []Edge{{Kind: Accept, Target: 1739, Set: 29}}},                  // 1738 createPlacement
	{Rule: 95, Edges: []Edge{{Kind: Call, Target: 1740, Callee: 97}}},                 // 1739 createPlacement
	{Rule: 95, Edges: []Edge{{Kind: Call, Target: 1743, Callee: 10}}},                 // 1740 createPlacement
	{Rule: 95, Edges: []Edge{{Kind: Accept, Target: 1742, Set: 161}}},                 // 1741 createPlacement
	{Rule: 95, Edges: []Edge{{Kind: Call, Target: 1744, Callee: 162}}},                // 1742 createPlacement
	{Rule: 95, Edges: []Edge{{Kind: Step, Target: 1741}, {Kind: Step, Target: 1744}}}, // 1743 createPlacement
	{Rule: 95, Edges: []Edge{{Kind: Step, Target: 191}}},                              // 1744 createPlacement
	{Rule: 96, Edges: []Edge{{Kind: Call, Target: 1750, Callee: 395}}},                // 1745 nodeMembers
	{Rule: 96, Edges: []Edge{{Kind: Accept, Target: 1747, Set: 42}}},                  // 1746 nodeMembers
	{Rule: 96, Edges: []Edge{{Kind: Call, Target: 1749, Callee: 395}}},                // 1747 nodeMembers
	{Rule: 96, Edges: []Edge{{Kind: Step, Target: 1746}}},                             // 1748 nodeMembers
	{Rule: 96, Edges: []Edge{{Kind: Step, Target: 1752}}},                             // 1749 nodeMembers
	{Rule: 96, Edges: []Edge{{Kind: Step, Target: 1748}, {Kind: Step, Target: 1751}}}, // 1750 nodeMembers
	{Rule: 96, Edges: []Edge{{Kind: Step, Target: 193}}},                              // 1751 nodeMembers
	{Rule: 96, Edges: []Edge{{Kind: Step, Target: 1750}}},                             // 1752 nodeMembers
	{Rule: 97, Edges: []Edge{{Kind: Call, Target: 1758, Callee: 395}}},                // 1753 nodeTargets
	{Rule: 97, Edges: []Edge{{Kind: Accept, Target: 1755, Set: 42}}},                  // 1754 nodeTargets
	{Rule: 97, Edges: []Edge{{Kind: Call, Target: 1757, Callee: 395}}},                // 1755 nodeTargets
	{Rule: 97, Edges: []Edge{{Kind: Step, Target: 1754}}},                             // 1756 nodeTargets
	{Rule: 97, Edges: []Edge{{Kind: Step, Target: 1760}}},                             // 1757 nodeTargets
	{Rule: 97, Edges: []Edge{{Kind: Step, Target: 1756}, {Kind: Step, Target: 1759}}}, // 1758 nodeTargets
	{Rule: 97, Edges: []Edge{{Kind: Step, Target: 195}}},                              // 1759 nodeTargets
	{Rule: 97, Edges: []Edge{{Kind: Step, Target: 1758}}},                             // 1760 nodeTargets
	{Rule: 98, Edges: []Edge{{Kind: Accept, Target: 1762, Set: 9}}},                   // 1761 alterPlacement
	{Rule: 98, Edges: []Edge{{Kind: Call, Target: 1763, Callee: 392}}},                // 1762 alterPlacement
	{Rule: 98, Edges: []Edge{{Kind: Call, Target: 1768, Callee: 99}}},                 // 1763 alterPlacement
	{Rule: 98, Edges: []Edge{{Kind: Accept, Target: 1765, Set: 42}}},                  // 1764 alterPlacement
	{Rule: 98, Edges: []Edge{{Kind: Call, Target: 1767, Callee: 99}}},                 // 1765 alterPlacement
	{Rule: 98, Edges: []Edge{{Kind: Step, Target: 1764}}},                             // 1766 alterPlacement
	{Rule: 98, Edges: []Edge{{Kind: Step, Target: 1770}}},                             // 1767 alterPlacement
	{Rule: 98, Edges: []Edge{{Kind: Step, Target: 1766}, {Kind: Step, Target: 1769}}}, // 1768 alterPlacement
	{Rule: 98, Edges: []Edge{{Kind: Step, Target: 197}}},                              // 1769 alterPlacement
	{Rule: 98, Edges: []Edge{{Kind: Step, Target: 1768}}},                             // 1770 alterPlacement
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1772, Set: 16}}},                  // 1771 placementOperation
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1773, Set: 162}}},                 // 1772 placementOperation
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1789, Callee: 10}}},                 // 1773 placementOperation
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1775, Set: 16}}},                  // 1774 placementOperation
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1776, Set: 161}}},                 // 1775 placementOperation
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1789, Callee: 162}}},                // 1776 placementOperation
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1778, Set: 53}}},                  // 1777 placementOperation
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1789, Set: 161}}},                 // 1778 placementOperation
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1780, Set: 16}}},                  // 1779 placementOperation
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1781, Set: 31}}},                  // 1780 placementOperation
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1782, Callee: 96}}},                 // 1781 placementOperation
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1783, Set: 29}}},                  // 1782 placementOperation
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1784, Callee: 97}}},                 // 1783 placementOperation
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1789}}},                             // 1784 placementOperation
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1786, Set: 54}}},                  // 1785 placementOperation
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1787, Set: 29}}},                  // 1786 placementOperation
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1789, Callee: 365}}},                // 1787 placementOperation
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1771}, {Kind: Step, Target: 1774}, {Kind: Step, Target: 1777}, {Kind: Step, Target: 1779}, {Kind: Step, Target: 1785}}}, // 1788 placementOperation
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 199}}},                               // 1789 placementOperation
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1791, Set: 105}}},                 // 1790 createHashMap
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1792, Set: 106}}},                 // 1791 createHashMap
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1793, Callee: 365}}},                // 1792 createHashMap
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1794, Set: 163}}},                 // 1793 createHashMap
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1795, Callee: 368}}},                // 1794 createHashMap
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1796, Set: 31}}},                  // 1795 createHashMap
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1797, Callee: 170}}},                // 1796 createHashMap
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1798, Set: 63}}},                  // 1797 createHashMap
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1799, Set: 21}}},                  // 1798 createHashMap
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1800, Callee: 265}}},                // 1799 createHashMap
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 201}}},                              // 1800 createHashMap
	{Rule: 101, Edges: []Edge{{Kind: Accept, Target: 1802, Set: 164}}},                 // 1801 lookup
	{Rule: 101, Edges: []Edge{{Kind: Call, Target: 1803, Callee: 393}}},                // 1802 lookup
	{Rule: 101, Edges: []Edge{{Kind: Accept, Target: 1804, Set: 163}}},                 // 1803 lookup
	{Rule: 101, Edges: []Edge{{Kind: Call, Target: 1805, Callee: 169}}},                // 1804 lookup
	{Rule: 101, Edges: []Edge{{Kind: Step, Target: 203}}},                              // 1805 lookup
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1807, Set: 165}}},                 // 1806 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1808, Callee: 365}}},                // 1807 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1809, Set: 166}}},                 // 1808 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1810, Set: 41}}},                  // 1809 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1815, Callee: 103}}},                // 1810 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1812, Set: 42}}},                  // 1811 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1814, Callee: 103}}},                // 1812 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1811}}},                             // 1813 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1817}}},                             // 1814 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1813}, {Kind: Step, Target: 1816}}}, // 1815 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1818}}},                             // 1816 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1815}}},                             // 1817 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1819, Set: 43}}},                  // 1818 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1820, Set: 167}}},                 // 1819 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1822, Callee: 32}}},                 // 1820 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1823, Set: 44}}},                  // 1821 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1821}, {Kind: Step, Target: 1823}}}, // 1822 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1825}}},                             // 1823 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1826, Set: 168}}},                 // 1824 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1824}, {Kind: Step, Target: 1826}}}, // 1825 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1827}}},                             // 1826 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1828, Set: 89}}},                  // 1827 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1829, Callee: 138}}},                // 1828 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1857}}},                             // 1829 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1831, Set: 165}}},                 // 1830 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1832, Callee: 365}}},                // 1831 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1833, Set: 6}}},                   // 1832 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1834, Set: 169}}},                 // 1833 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1835, Set: 166}}},                 // 1834 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1836, Set: 41}}},                  // 1835 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1841, Callee: 103}}},                // 1836 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1838, Set: 42}}},                  // 1837 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1840, Callee: 103}}},                // 1838 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1837}}},                             // 1839 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1843}}},                             // 1840 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1839}, {Kind: Step, Target: 1842}}}, // 1841 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1844}}},                             // 1842 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1841}}},                             // 1843 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1845, Set: 43}}},                  // 1844 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1846, Set: 167}}},                 // 1845 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1848, Callee: 32}}},                 // 1846 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1849, Set: 44}}},                  // 1847 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1847}, {Kind: Step, Target: 1849}}}, // 1848 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1851}}},                             // 1849 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1852, Set: 168}}},                 // 1850 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1850}, {Kind: Step, Target: 1852}}}, // 1851 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1853}}},                             // 1852 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1854, Set: 170}}},                 // 1853 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1855, Set: 21}}},                  // 1854 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1857}}},                             // 1855 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1806}, {Kind: Step, Target: 1830}}}, // 1856 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 205}}},                              // 1857 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1859, Callee: 365}}},                // 1858 udfArgument
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1861, Callee: 32}}},                 // 1859 udfArgument
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1862, Set: 44}}},                  // 1860 udfArgument
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1860}, {Kind: Step, Target: 1862}}}, // 1861 udfArgument
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 207}}},                              // 1862 udfArgument
	{Rule: 104, Edges: []Edge{{Kind: Accept, Target: 1864, Set: 171}}},                 // 1863 createSubscription
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 1865, Callee: 365}}},                // 1864 createSubscription
	{Rule: 104, Edges: []Edge{{Kind: Accept, Target: 1866, Set: 29}}},                  // 1865 createSubscription
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 1868, Callee: 380}}},                // 1866 createSubscription
	{Rule: 104, Edges: []Edge{{Kind: Accept, Target: 1869, Set: 172}}},                 // 1867 createSubscription
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 1867}, {Kind: Step, Target: 1869}}}, // 1868 createSubscription
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 1871}}},                             // 1869 createSubscription
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 1872, Callee: 105}}},                // 1870 createSubscription
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 1870}, {Kind: Step, Target: 1872}}}, // 1871 createSubscription
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 1874}}},                             // 1872 createSubscription
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 1875, Callee: 182}}},                // 1873 createSubscription
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 1873}, {Kind: Step, Target: 1875}}}, // 1874 createSubscription
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 209}}},                              // 1875 createSubscription
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1877, Set: 173}}},                 // 1876 sampleRate
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1878, Set: 174}}},                 // 1877 sampleRate
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1879, Set: 23}}},                  // 1878 sampleRate
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1880, Set: 24}}},                  // 1879 sampleRate
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 211}}},                              // 1880 sampleRate
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 1882, Set: 175}}},                 // 1881 deleteSubscription
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 1883, Set: 171}}},                 // 1882 deleteSubscription
	{Rule: 106, Edges: []Edge{{Kind: Call, Target: 1884, Callee: 399}}},                // 1883 deleteSubscription
	{Rule: 106, Edges: []Edge{{Kind: Step, Target: 213}}},                              // 1884 deleteSubscription
	{Rule: 107, Edges: []Edge{{Kind: Accept, Target: 1887, Set: 53}}},                  // 1885 dropStatement
	{Rule: 107, Edges: []Edge{{Kind: Call, Target: 1888, Callee: 159}}},                // 1886 dropStatement
	{Rule: 107, Edges: []Edge{{Kind: Step, Target: 1886}, {Kind: Step, Target: 1888}}}, // 1887 dropStatement
	{Rule: 107, Edges: []Edge{{Kind: Step, Target: 1895}}},                             // 1888 dropStatement
	{Rule: 107, Edges: []Edge{{Kind: Call, Target: 1896, Callee: 121}}},                // 1889 dropStatement
	{Rule: 107, Edges: []Edge{{Kind: Call, Target: 1896, Callee: 108}}},                // 1890 dropStatement
	{Rule: 107, Edges: []Edge{{Kind: Call, Target: 1896, Callee: 20}}},                 // 1891 dropStatement
	{Rule: 107, Edges: []Edge{{Kind: Call, Target: 1896, Callee: 26}}},                 // 1892 dropStatement
	{Rule: 107, Edges: []Edge{{Kind: Call, Target: 1896, Callee: 19}}},                 // 1893 dropStatement
	{Rule: 107, Edges: []Edge{{Kind: Call, Target: 1896, Callee: 66}}},                 // 1894 dropStatement
	{Rule: 107, Edges: []Edge{{Kind: Step, Target: 1889}, {Kind: Step, Target: 1890}, {Kind: Step, Target: 1891}, {Kind: Step, Target: 1892}, {Kind: Step, Target: 1893}, {Kind: Step, Target: 1894}}}, // 1895 dropStatement
	{Rule: 107, Edges: []Edge{{Kind: Step, Target: 215}}},                              // 1896 dropStatement
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1899, Set: 40}}},                  // 1897 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1900, Callee: 159}}},                // 1898 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1898}, {Kind: Step, Target: 1900}}}, // 1899 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1901}}},                             // 1900 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2036, Callee: 369}}},                // 1901 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1903, Set: 58}}},                  // 1902 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1904, Set: 68}}},                  // 1903 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1906, Set: 40}}},                  // 1904 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1907, Callee: 159}}},                // 1905 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1905}, {Kind: Step, Target: 1907}}}, // 1906 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1908}}},                             // 1907 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2036, Callee: 370}}},                // 1908 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1910, Set: 58}}},                  // 1909 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1911, Set: 69}}},                  // 1910 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1913, Set: 40}}},                  // 1911 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1914, Callee: 159}}},                // 1912 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1912}, {Kind: Step, Target: 1914}}}, // 1913 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1915}}},                             // 1914 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2036, Callee: 371}}},                // 1915 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1917, Set: 58}}},                  // 1916 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1918, Set: 60}}},                  // 1917 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1920, Set: 40}}},                  // 1918 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1921, Callee: 159}}},                // 1919 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1919}, {Kind: Step, Target: 1921}}}, // 1920 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1922}}},                             // 1921 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2036, Callee: 372}}},                // 1922 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1925, Set: 70}}},                  // 1923 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1926, Callee: 159}}},                // 1924 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1924}, {Kind: Step, Target: 1926}}}, // 1925 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1927}}},                             // 1926 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2036, Callee: 373}}},                // 1927 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1930, Set: 107}}},                 // 1928 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1931, Callee: 159}}},                // 1929 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1929}, {Kind: Step, Target: 1931}}}, // 1930 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1932}}},                             // 1931 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2036, Callee: 375}}},                // 1932 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1935, Set: 99}}},                  // 1933 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1936, Callee: 159}}},                // 1934 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1934}, {Kind: Step, Target: 1936}}}, // 1935 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1937}}},                             // 1936 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2036, Callee: 376}}},                // 1937 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1940, Set: 109}}},                 // 1938 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1941, Callee: 159}}},                // 1939 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1939}, {Kind: Step, Target: 1941}}}, // 1940 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1942}}},                             // 1941 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2036, Callee: 377}}},                // 1942 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1945, Set: 128}}},                 // 1943 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1946, Callee: 159}}},                // 1944 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1944}, {Kind: Step, Target: 1946}}}, // 1945 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1947}}},                             // 1946 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2036, Callee: 379}}},                // 1947 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1950, Set: 134}}},                 // 1948 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1951, Callee: 159}}},                // 1949 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1949}, {Kind: Step, Target: 1951}}}, // 1950 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1952}}},                             // 1951 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2036, Callee: 380}}},                // 1952 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1955, Callee: 307}}},                // 1953 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1953}, {Kind: Step, Target: 1955}}}, // 1954 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1956}}},                             // 1955 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1958, Set: 176}}},                 // 1956 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1959, Callee: 159}}},                // 1957 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1957}, {Kind: Step, Target: 1959}}}, // 1958 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1960}}},                             // 1959 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2036, Callee: 381}}},                // 1960 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1963, Set: 177}}},                 // 1961 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1964, Callee: 159}}},                // 1962 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1962}, {Kind: Step, Target: 1964}}}, // 1963 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1965}}},                             // 1964 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2036, Callee: 383}}},                // 1965 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1968, Set: 178}}},                 // 1966 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1969, Callee: 159}}},                // 1967 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1967}, {Kind: Step, Target: 1969}}}, // 1968 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1970}}},                             // 1969 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2036, Callee: 384}}},                // 1970 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1972, Set: 179}}},                 // 1971 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1974, Set: 104}}},                 // 1972 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1975, Callee: 159}}},                // 1973 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1973}, {Kind: Step, Target: 1975}}}, // 1974 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1976}}},                             // 1975 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2036, Callee: 386}}},                // 1976 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1979, Set: 180}}},                 // 1977 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1980, Callee: 159}}},                // 1978 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1978}, {Kind: Step, Target: 1980}}}, // 1979 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1981}}},                             // 1980 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2036, Callee: 391}}},                // 1981 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1983, Set: 100}}},                 // 1982 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1985, Set: 101}}},                 // 1983 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1986, Callee: 159}}},                // 1984 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1984}, {Kind: Step, Target: 1986}}}, // 1985 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1987}}},                             // 1986 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2036, Callee: 378}}},                // 1987 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1990, Set: 181}}},                 // 1988 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1991, Callee: 159}}},                // 1989 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1989}, {Kind: Step, Target: 1991}}}, // 1990 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1992}}},                             // 1991 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2036, Callee: 382}}},                // 1992 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1995, Set: 182}}},                 // 1993 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1996, Callee: 159}}},                // 1994 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1994}, {Kind: Step, Target: 1996}}}, // 1995 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1997}}},                             // 1996 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2036, Callee: 385}}},                // 1997 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2000, Set: 183}}},                 // 1998 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2001, Callee: 159}}},                // 1999 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1999}, {Kind: Step, Target: 2001}}}, // 2000 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2002}}},                             // 2001 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2036, Callee: 387}}},                // 2002 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2005, Set: 102}}},                 // 2003 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2006, Callee: 159}}},                // 2004 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2004}, {Kind: Step, Target: 2006}}}, // 2005 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2007}}},                             // 2006 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2036, Callee: 388}}},                // 2007 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2009, Set: 103}}},                 // 2008 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2011, Set: 104}}},                 // 2009 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2012, Callee: 159}}},                // 2010 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2010}, {Kind: Step, Target: 2012}}}, // 2011 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2013}}},                             // 2012 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2036, Callee: 389}}},                // 2013 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2016, Set: 184}}},                 // 2014 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2017, Callee: 159}}},                // 2015 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2015}, {Kind: Step, Target: 2017}}}, // 2016 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2018}}},                             // 2017 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2036, Callee: 390}}},                // 2018 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2021, Set: 9}}},                   // 2019 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2022, Callee: 159}}},                // 2020 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2020}, {Kind: Step, Target: 2022}}}, // 2021 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2023}}},                             // 2022 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2036, Callee: 392}}},                // 2023 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2025, Set: 105}}},                 // 2024 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2027, Set: 106}}},                 // 2025 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2028, Callee: 159}}},                // 2026 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2026}, {Kind: Step, Target: 2028}}}, // 2027 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2029}}},                             // 2028 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2036, Callee: 393}}},                // 2029 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2032, Set: 165}}},                 // 2030 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2033, Callee: 159}}},                // 2031 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2031}, {Kind: Step, Target: 2033}}}, // 2032 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2034}}},                             // 2033 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2036, Callee: 394}}},                // 2034 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1897}, {Kind: Step, Target: 1902}, {Kind: Step, Target: 1909}, {Kind: Step, Target: 1916}, {Kind: Step, Target: 1923}, {Kind: Step, Target: 1928}, {Kind: Step, Target: 1933}, {Kind: Step, Target: 1938}, {Kind: Step, Target: 1943}, {Kind: Step, Target: 1948}, {Kind: Step, Target: 1954}, {Kind: Step, Target: 1961}, {Kind: Step, Target: 1966}, {Kind: Step, Target: 1971}, {Kind: Step, Target: 1977}, {Kind: Step, Target: 1982}, {Kind: Step, Target: 1988}, {Kind: Step, Target: 1993}, {Kind: Step, Target: 1998}, {Kind: Step, Target: 2003}, {Kind: Step, Target: 2008}, {Kind: Step, Target: 2014}, {Kind: Step, Target: 2019}, {Kind: Step, Target: 2024}, {Kind: Step, Target: 2030}}}, // 2035 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 217}}},                              // 2036 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2070, Set: 185}}},                 // 2037 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2039, Set: 1}}},                   // 2038 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2071, Callee: 111}}},                // 2039 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2071, Callee: 110}}},                // 2040 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2071, Set: 186}}},                 // 2041 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2044, Set: 187}}},                 // 2042 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2045, Callee: 117}}},                // 2043 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2043}, {Kind: Step, Target: 2045}}}, // 2044 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2071}}},                             // 2045 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2048, Set: 188}}},                 // 2046 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2049, Callee: 117}}},                // 2047 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2047}, {Kind: Step, Target: 2049}}}, // 2048 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2071}}},                             // 2049 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2052, Set: 189}}},                 // 2050 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2053, Callee: 117}}},                // 2051 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2051}, {Kind: Step, Target: 2053}}}, // 2052 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2071}}},                             // 2053 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2055, Set: 34}}},                  // 2054 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2057, Set: 190}}},                 // 2055 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2058, Callee: 117}}},                // 2056 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2056}, {Kind: Step, Target: 2058}}}, // 2057 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2071}}},                             // 2058 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2071, Set: 191}}},                 // 2059 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2071, Set: 192}}},                 // 2060 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2071, Set: 193}}},                 // 2061 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2071, Set: 194}}},                 // 2062 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2071, Set: 195}}},                 // 2063 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2071, Callee: 24}}},                 // 2064 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2066, Set: 134}}},                 // 2065 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2067, Callee: 380}}},                // 2066 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2068, Set: 136}}},                 // 2067 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2069, Set: 137}}},                 // 2068 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2071}}},                             // 2069 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2038}, {Kind: Step, Target: 2040}, {Kind: Step, Target: 2041}, {Kind: Step, Target: 2042}, {Kind: Step, Target: 2046}, {Kind: Step, Target: 2050}, {Kind: Step, Target: 2054}, {Kind: Step, Target: 2059}, {Kind: Step, Target: 2060}, {Kind: Step, Target: 2061}, {Kind: Step, Target: 2062}, {Kind: Step, Target: 2063}, {Kind: Step, Target: 2064}, {Kind: Step, Target: 2065}}}, // 2070 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 219}}},                              // 2071 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2073, Set: 1}}},                   // 2072 showCreateDomain
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2075, Set: 4}}},                   // 2073 showCreateDomain
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2076, Callee: 396}}},                // 2074 showCreateDomain
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 2074}, {Kind: Step, Target: 2076}}}, // 2075 showCreateDomain
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 221}}},                              // 2076 showCreateDomain
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2078, Set: 40}}},                  // 2077 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2141, Callee: 369}}},                // 2078 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2080, Set: 58}}},                  // 2079 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2081, Set: 68}}},                  // 2080 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2082, Set: 40}}},                  // 2081 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2141, Callee: 370}}},                // 2082 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2084, Set: 58}}},                  // 2083 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2085, Set: 69}}},                  // 2084 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2086, Set: 40}}},                  // 2085 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2141, Callee: 371}}},                // 2086 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2088, Set: 58}}},                  // 2087 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2089, Set: 60}}},                  // 2088 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2090, Set: 40}}},                  // 2089 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2141, Callee: 372}}},                // 2090 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2092, Set: 70}}},                  // 2091 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2141, Callee: 373}}},                // 2092 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2094, Set: 107}}},                 // 2093 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2141, Callee: 375}}},                // 2094 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2096, Set: 99}}},                  // 2095 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2141, Callee: 376}}},                // 2096 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2098, Set: 109}}},                 // 2097 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2141, Callee: 377}}},                // 2098 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2100, Set: 128}}},                 // 2099 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2141, Callee: 379}}},                // 2100 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2102, Set: 134}}},                 // 2101 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2141, Callee: 380}}},                // 2102 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2105, Callee: 307}}},                // 2103 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 2103}, {Kind: Step, Target: 2105}}}, // 2104 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 2106}}},                             // 2105 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2107, Set: 176}}},                 // 2106 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2141, Callee: 381}}},                // 2107 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2109, Set: 177}}},                 // 2108 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2141, Callee: 383}}},                // 2109 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2111, Set: 178}}},                 // 2110 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2141, Callee: 384}}},                // 2111 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2113, Set: 179}}},                 // 2112 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2114, Set: 104}}},                 // 2113 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2141, Callee: 386}}},                // 2114 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2116, Set: 180}}},                 // 2115 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2141, Callee: 391}}},                // 2116 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2118, Set: 100}}},                 // 2117 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2119, Set: 101}}},                 // 2118 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2141, Callee: 378}}},                // 2119 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2121, Set: 181}}},                 // 2120 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2141, Callee: 382}}},                // 2121 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2123, Set: 182}}},                 // 2122 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2141, Callee: 385}}},                // 2123 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2125, Set: 183}}},                 // 2124 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2141, Callee: 387}}},                // 2125 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2127, Set: 102}}},                 // 2126 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2141, Callee: 388}}},                // 2127 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2129, Set: 103}}},                 // 2128 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2130, Set: 104}}},                 // 2129 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2141, Callee: 389}}},                // 2130 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2132, Set: 184}}},                 // 2131 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2141, Callee: 390}}},                // 2132 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2134, Set: 9}}},                   // 2133 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2141, Callee: 392}}},                // 2134 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2136, Set: 105}}},                 // 2135 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2137, Set: 106}}},                 // 2136 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2141, Callee: 393}}},                // 2137 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2139, Set: 165}}},                 // 2138 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2141, Callee: 394}}},                // 2139 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 2077}, {Kind: Step, Target: 2079}, {Kind: Step, Target: 2083}, {Kind: Step, Target: 2087}, {Kind: Step, Target: 2091}, {Kind: Step, Target: 2093}, {Kind: Step, Target: 2095}, {Kind: Step, Target: 2097}, {Kind: Step, Target: 2099}, {Kind: Step, Target: 2101}, {Kind: Step, Target: 2104}, {Kind: Step, Target: 2108}, {Kind: Step, Target: 2110}, {Kind: Step, Target: 2112}, {Kind: Step, Target: 2115}, {Kind: Step, Target: 2117}, {Kind: Step, Target: 2120}, {Kind: Step, Target: 2122}, {Kind: Step, Target: 2124}, {Kind: Step, Target: 2126}, {Kind: Step, Target: 2128}, {Kind: Step, Target: 2131}, {Kind: Step, Target: 2133}, {Kind: Step, Target: 2135}, {Kind: Step, Target: 2138}}}, // 2140 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 223}}},                              // 2141 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2171, Set: 196}}},                 // 2142 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2172, Set: 4}}},                   // 2143 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2145, Set: 134}}},                 // 2144 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2147, Callee: 380}}},                // 2145 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2148, Callee: 114}}},                // 2146 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 2146}, {Kind: Step, Target: 2148}}}, // 2147 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 2172}}},                             // 2148 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2172, Callee: 113}}},                // 2149 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2151, Set: 103}}},                 // 2150 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2152, Set: 104}}},                 // 2151 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2154, Callee: 389}}},                // 2152 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2155, Callee: 117}}},                // 2153 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 2153}, {Kind: Step, Target: 2155}}}, // 2154 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 2172}}},                             // 2155 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2157, Set: 95}}},                  // 2156 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2160, Callee: 374}}},                // 2157 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2159, Set: 97}}},                  // 2158 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2161, Callee: 162}}},                // 2159 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 2158}, {Kind: Step, Target: 2161}}}, // 2160 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 2172}}},                             // 2161 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2172, Callee: 116}}},                // 2162 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2164, Set: 197}}},                 // 2163 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2172, Callee: 124}}},                // 2164 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2172, Callee: 122}}},                // 2165 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2167, Set: 198}}},                 // 2166 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2169, Set: 21}}},                  // 2167 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2170, Callee: 117}}},                // 2168 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 2168}, {Kind: Step, Target: 2170}}}, // 2169 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 2172}}},                             // 2170 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 2143}, {Kind: Step, Target: 2144}, {Kind: Step, Target: 2149}, {Kind: Step, Target: 2150}, {Kind: Step, Target: 2156}, {Kind: Step, Target: 2162}, {Kind: Step, Target: 2163}, {Kind: Step, Target: 2165}, {Kind: Step, Target: 2166}}}, // 2171 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 225}}},                              // 2172 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2175, Callee: 307}}},                // 2173 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 2173}, {Kind: Step, Target: 2175}}}, // 2174 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 2176}}},                             // 2175 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2177, Set: 176}}},                 // 2176 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2203, Callee: 381}}},                // 2177 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2179, Set: 181}}},                 // 2178 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2203, Callee: 382}}},                // 2179 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2181, Set: 109}}},                 // 2180 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2203, Callee: 377}}},                // 2181 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2183, Set: 177}}},                 // 2182 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2203, Callee: 383}}},                // 2183 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2185, Set: 178}}},                 // 2184 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2203, Callee: 384}}},                // 2185 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2187, Set: 182}}},                 // 2186 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2203, Callee: 385}}},                // 2187 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2189, Set: 183}}},                 // 2188 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2203, Callee: 387}}},                // 2189 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2191, Set: 180}}},                 // 2190 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2203, Callee: 391}}},                // 2191 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2193, Set: 179}}},                 // 2192 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2194, Set: 104}}},                 // 2193 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2203, Callee: 386}}},                // 2194 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2196, Set: 105}}},                 // 2195 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2197, Set: 106}}},                 // 2196 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2203, Callee: 393}}},                // 2197 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2199, Set: 9}}},                   // 2198 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2203, Callee: 392}}},                // 2199 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2201, Set: 165}}},                 // 2200 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2203, Callee: 394}}},                // 2201 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 2174}, {Kind: Step, Target: 2178}, {Kind: Step, Target: 2180}, {Kind: Step, Target: 2182}, {Kind: Step, Target: 2184}, {Kind: Step, Target: 2186}, {Kind: Step, Target: 2188}, {Kind: Step, Target: 2190}, {Kind: Step, Target: 2192}, {Kind: Step, Target: 2195}, {Kind: Step, Target: 2198}, {Kind: Step, Target: 2200}}}, // 2202 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 227}}},                              // 2203 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Accept, Target: 2205, Set: 199}}},                 // 2204 branchBindings
	{Rule: 114, Edges: []Edge{{Kind: Accept, Target: 2214, Set: 41}}},                  // 2205 branchBindings
	{Rule: 114, Edges: []Edge{{Kind: Call, Target: 2211, Callee: 115}}},                // 2206 branchBindings
	{Rule: 114, Edges: []Edge{{Kind: Accept, Target: 2208, Set: 42}}},                  // 2207 branchBindings
	{Rule: 114, Edges: []Edge{{Kind: Call, Target: 2210, Callee: 115}}},                // 2208 branchBindings
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 2207}}},                             // 2209 branchBindings
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 2213}}},                             // 2210 branchBindings
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 2209}, {Kind: Step, Target: 2212}}}, // 2211 branchBindings
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 2215}}},                             // 2212 branchBindings
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 2211}}},                             // 2213 branchBindings
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 2206}, {Kind: Step, Target: 2215}}}, // 2214 branchBindings
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 2216}}},                             // 2215 branchBindings
	{Rule: 114, Edges: []Edge{{Kind: Accept, Target: 2217, Set: 43}}},                  // 2216 branchBindings
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 229}}},                              // 2217 branchBindings
	{Rule: 115, Edges: []Edge{{Kind: Call, Target: 2219, Callee: 368}}},                // 2218 branchBinding
	{Rule: 115, Edges: []Edge{{Kind: Accept, Target: 2220, Set: 200}}},                 // 2219 branchBinding
	{Rule: 115, Edges: []Edge{{Kind: Call, Target: 2221, Callee: 169}}},                // 2220 branchBinding
	{Rule: 115, Edges: []Edge{{Kind: Step, Target: 231}}},                              // 2221 branchBinding
	{Rule: 116, Edges: []Edge{{Kind: Accept, Target: 2224, Set: 201}}},                 // 2222 describeTransaction
	{Rule: 116, Edges: []Edge{{Kind: Accept, Target: 2225, Set: 21}}},                  // 2223 describeTransaction
	{Rule: 116, Edges: []Edge{{Kind: Step, Target: 2223}, {Kind: Step, Target: 2225}}}, // 2224 describeTransaction
	{Rule: 116, Edges: []Edge{{Kind: Step, Target: 2228}}},                             // 2225 describeTransaction
	{Rule: 116, Edges: []Edge{{Kind: Accept, Target: 2227, Set: 202}}},                 // 2226 describeTransaction
	{Rule: 116, Edges: []Edge{{Kind: Call, Target: 2229, Callee: 162}}},                // 2227 describeTransaction
	{Rule: 116, Edges: []Edge{{Kind: Step, Target: 2226}, {Kind: Step, Target: 2229}}}, // 2228 describeTransaction
	{Rule: 116, Edges: []Edge{{Kind: Step, Target: 2231}}},                             // 2229 describeTransaction
	{Rule: 116, Edges: []Edge{{Kind: Call, Target: 2232, Callee: 117}}},                // 2230 describeTransaction
	{Rule: 116, Edges: []Edge{{Kind: Step, Target: 2230}, {Kind: Step, Target: 2232}}}, // 2231 describeTransaction
	{Rule: 116, Edges: []Edge{{Kind: Step, Target: 233}}},                              // 2232 describeTransaction
	{Rule: 117, Edges: []Edge{{Kind: Accept, Target: 2234, Set: 115}}},                 // 2233 formatSelector
	{Rule: 117, Edges: []Edge{{Kind: Accept, Target: 2235, Set: 203}}},                 // 2234 formatSelector
	{Rule: 117, Edges: []Edge{{Kind: Step, Target: 235}}},                              // 2235 formatSelector
	{Rule: 118, Edges: []Edge{{Kind: Accept, Target: 2237, Set: 204}}},                 // 2236 cordonNode
	{Rule: 118, Edges: []Edge{{Kind: Accept, Target: 2238, Set: 205}}},                 // 2237 cordonNode
	{Rule: 118, Edges: []Edge{{Kind: Call, Target: 2239, Callee: 400}}},                // 2238 cordonNode
	{Rule: 118, Edges: []Edge{{Kind: Step, Target: 237}}},                              // 2239 cordonNode
	{Rule: 119, Edges: []Edge{{Kind: Accept, Target: 2241, Set: 206}}},                 // 2240 uncordonNode
	{Rule: 119, Edges: []Edge{{Kind: Accept, Target: 2242, Set: 205}}},                 // 2241 uncordonNode
	{Rule: 119, Edges: []Edge{{Kind: Call, Target: 2243, Callee: 400}}},                // 2242 uncordonNode
	{Rule: 119, Edges: []Edge{{Kind: Step, Target: 239}}},                              // 2243 uncordonNode
	{Rule: 120, Edges: []Edge{{Kind: Accept, Target: 2245, Set: 207}}},                 // 2244 drainNode
	{Rule: 120, Edges: []Edge{{Kind: Accept, Target: 2246, Set: 205}}},                 // 2245 drainNode
	{Rule: 120, Edges: []Edge{{Kind: Call, Target: 2247, Callee: 400}}},                // 2246 drainNode
	{Rule: 120, Edges: []Edge{{Kind: Step, Target: 241}}},                              // 2247 drainNode
	{Rule: 121, Edges: []Edge{{Kind: Accept, Target: 2250, Set: 205}}},                 // 2248 dropNode
	{Rule: 121, Edges: []Edge{{Kind: Call, Target: 2251, Callee: 159}}},                // 2249 dropNode
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 2249}, {Kind: Step, Target: 2251}}}, // 2250 dropNode
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 2252}}},                             // 2251 dropNode
	{Rule: 121, Edges: []Edge{{Kind: Call, Target: 2253, Callee: 400}}},                // 2252 dropNode
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 243}}},                              // 2253 dropNode
	{Rule: 122, Edges: []Edge{{Kind: Accept, Target: 2257, Set: 208}}},                 // 2254 rebalance
	{Rule: 122, Edges: []Edge{{Kind: Accept, Target: 2256, Set: 4}}},                   // 2255 rebalance
	{Rule: 122, Edges: []Edge{{Kind: Call, Target: 2258, Callee: 396}}},                // 2256 rebalance
	{Rule: 122, Edges: []Edge{{Kind: Step, Target: 2255}, {Kind: Step, Target: 2258}}}, // 2257 rebalance
	{Rule: 122, Edges: []Edge{{Kind: Step, Target: 245}}},                              // 2258 rebalance
	{Rule: 123, Edges: []Edge{{Kind: Accept, Target: 2260, Set: 209}}},                 // 2259 relocate
	{Rule: 123, Edges: []Edge{{Kind: Call, Target: 2261, Callee: 124}}},                // 2260 relocate
	{Rule: 123, Edges: []Edge{{Kind: Step, Target: 247}}},                              // 2261 relocate
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2267, Callee: 125}}},                // 2262 relocation
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2264, Set: 42}}},                  // 2263 relocation
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2266, Callee: 125}}},                // 2264 relocation
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2263}}},                             // 2265 relocation
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2269}}},                             // 2266 relocation
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2265}, {Kind: Step, Target: 2268}}}, // 2267 relocation
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2276}}},                             // 2268 relocation
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2267}}},                             // 2269 relocation
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2271, Set: 31}}},                  // 2270 relocation
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2272, Callee: 126}}},                // 2271 relocation
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2273, Set: 29}}},                  // 2272 relocation
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2274, Callee: 126}}},                // 2273 relocation
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2276}}},                             // 2274 relocation
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2262}, {Kind: Step, Target: 2270}}}, // 2275 relocation
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2277}}},                             // 2276 relocation
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2278, Set: 210}}},                 // 2277 relocation
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2279, Set: 205}}},                 // 2278 relocation
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2280, Callee: 400}}},                // 2279 relocation
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2290, Callee: 127}}},                // 2280 relocation
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2283, Set: 42}}},                  // 2281 relocation
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2281}, {Kind: Step, Target: 2283}}}, // 2282 relocation
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2284}}},                             // 2283 relocation
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2285, Set: 39}}},                  // 2284 relocation
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2286, Callee: 128}}},                // 2285 relocation
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2287, Callee: 127}}},                // 2286 relocation
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2289}}},                             // 2287 relocation
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2282}}},                             // 2288 relocation
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2292}}},                             // 2289 relocation
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2288}, {Kind: Step, Target: 2291}}}, // 2290 relocation
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 249}}},                              // 2291 relocation
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2290}}},                             // 2292 relocation
	{Rule: 125, Edges: []Edge{{Kind: Call, Target: 2296, Callee: 128}}},                // 2293 movedMember
	{Rule: 125, Edges: []Edge{{Kind: Accept, Target: 2295, Set: 211}}},                 // 2294 movedMember
	{Rule: 125, Edges: []Edge{{Kind: Call, Target: 2297, Callee: 163}}},                // 2295 movedMember
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2294}, {Kind: Step, Target: 2297}}}, // 2296 movedMember
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 251}}},                              // 2297 movedMember
	{Rule: 126, Edges: []Edge{{Kind: Call, Target: 2303, Callee: 128}}},                // 2298 members
	{Rule: 126, Edges: []Edge{{Kind: Accept, Target: 2300, Set: 42}}},                  // 2299 members
	{Rule: 126, Edges: []Edge{{Kind: Call, Target: 2302, Callee: 128}}},                // 2300 members
	{Rule: 126, Edges: []Edge{{Kind: Step, Target: 2299}}},                             // 2301 members
	{Rule: 126, Edges: []Edge{{Kind: Step, Target: 2305}}},                             // 2302 members
	{Rule: 126, Edges: []Edge{{Kind: Step, Target: 2301}, {Kind: Step, Target: 2304}}}, // 2303 members
	{Rule: 126, Edges: []Edge{{Kind: Step, Target: 253}}},                              // 2304 members
	{Rule: 126, Edges: []Edge{{Kind: Step, Target: 2303}}},                             // 2305 members
	{Rule: 127, Edges: []Edge{{Kind: Accept, Target: 2307, Set: 212}}},                 // 2306 preferences
	{Rule: 127, Edges: []Edge{{Kind: Accept, Target: 2308, Set: 213}}},                 // 2307 preferences
	{Rule: 127, Edges: []Edge{{Kind: Step, Target: 255}}},                              // 2308 preferences
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2310, Set: 176}}},                 // 2309 member
	{Rule: 128, Edges: []Edge{{Kind: Call, Target: 2339, Callee: 381}}},                // 2310 member
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2312, Set: 181}}},                 // 2311 member
	{Rule: 128, Edges: []Edge{{Kind: Call, Target: 2339, Callee: 382}}},                // 2312 member
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2314, Set: 184}}},                 // 2313 member
	{Rule: 128, Edges: []Edge{{Kind: Call, Target: 2339, Callee: 390}}},                // 2314 member
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2316, Set: 177}}},                 // 2315 member
	{Rule: 128, Edges: []Edge{{Kind: Call, Target: 2339, Callee: 383}}},                // 2316 member
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2318, Set: 178}}},                 // 2317 member
	{Rule: 128, Edges: []Edge{{Kind: Call, Target: 2339, Callee: 384}}},                // 2318 member
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2320, Set: 183}}},                 // 2319 member
	{Rule: 128, Edges: []Edge{{Kind: Call, Target: 2339, Callee: 387}}},                // 2320 member
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2322, Set: 182}}},                 // 2321 member
	{Rule: 128, Edges: []Edge{{Kind: Call, Target: 2339, Callee: 385}}},                // 2322 member
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2324, Set: 179}}},                 // 2323 member
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2325, Set: 104}}},                 // 2324 member
	{Rule: 128, Edges: []Edge{{Kind: Call, Target: 2339, Callee: 386}}},                // 2325 member
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2327, Set: 102}}},                 // 2326 member
	{Rule: 128, Edges: []Edge{{Kind: Call, Target: 2339, Callee: 388}}},                // 2327 member
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2329, Set: 103}}},                 // 2328 member
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2330, Set: 104}}},                 // 2329 member
	{Rule: 128, Edges: []Edge{{Kind: Call, Target: 2339, Callee: 389}}},                // 2330 member
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2332, Set: 180}}},                 // 2331 member
	{Rule: 128, Edges: []Edge{{Kind: Call, Target: 2339, Callee: 391}}},                // 2332 member
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2334, Set: 105}}},                 // 2333 member
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2335, Set: 106}}},                 // 2334 member
	{Rule: 128, Edges: []Edge{{Kind: Call, Target: 2339, Callee: 393}}},                // 2335 member
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2337, Set: 134}}},                 // 2336 member
	{Rule: 128, Edges: []Edge{{Kind: Call, Target: 2339, Callee: 380}}},                // 2337 member
	{Rule: 128, Edges: []Edge{{Kind: Step, Target: 2309}, {Kind: Step, Target: 2311}, {Kind: Step, Target: 2313}, {Kind: Step, Target: 2315}, {Kind: Step, Target: 2317}, {Kind: Step, Target: 2319}, {Kind: Step, Target: 2321}, {Kind: Step, Target: 2323}, {Kind: Step, Target: 2326}, {Kind: Step, Target: 2328}, {Kind: Step, Target: 2331}, {Kind: Step, Target: 2333}, {Kind: Step, Target: 2336}}}, // 2338 member
	{Rule: 128, Edges: []Edge{{Kind: Step, Target: 257}}},                                                                                      // 2339 member
	{Rule: 129, Edges: []Edge{{Kind: Accept, Target: 2341, Set: 214}}},                                                                         // 2340 useDomain
	{Rule: 129, Edges: []Edge{{Kind: Call, Target: 2342, Callee: 396}}},                                                                        // 2341 useDomain
	{Rule: 129, Edges: []Edge{{Kind: Step, Target: 259}}},                                                                                      // 2342 useDomain
	{Rule: 130, Edges: []Edge{{Kind: Accept, Target: 2344, Set: 215}}},                                                                         // 2343 listDomains
	{Rule: 130, Edges: []Edge{{Kind: Accept, Target: 2345, Set: 216}}},                                                                         // 2344 listDomains
	{Rule: 130, Edges: []Edge{{Kind: Step, Target: 261}}},                                                                                      // 2345 listDomains
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2347, Set: 217}}},                                                                         // 2346 begin
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 263}}},                                                                                      // 2347 begin
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2349, Set: 218}}},                                                                         // 2348 commit
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 265}}},                                                                                      // 2349 commit
	{Rule: 133, Edges: []Edge{{Kind: Accept, Target: 2351, Set: 219}}},                                                                         // 2350 revert
	{Rule: 133, Edges: []Edge{{Kind: Step, Target: 267}}},                                                                                      // 2351 revert
	{Rule: 134, Edges: []Edge{{Kind: Accept, Target: 2353, Set: 220}}},                                                                         // 2352 attachTransaction
	{Rule: 134, Edges: []Edge{{Kind: Accept, Target: 2354, Set: 201}}},                                                                         // 2353 attachTransaction
	{Rule: 134, Edges: []Edge{{Kind: Accept, Target: 2355, Set: 21}}},                                                                          // 2354 attachTransaction
	{Rule: 134, Edges: []Edge{{Kind: Step, Target: 269}}},                                                                                      // 2355 attachTransaction
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2362, Set: 198}}},                                                                         // 2356 backup
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2363, Set: 34}}},                                                                          // 2357 backup
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2360, Set: 4}}},                                                                           // 2358 backup
	{Rule: 135, Edges: []Edge{{Kind: Call, Target: 2361, Callee: 396}}},                                                                        // 2359 backup
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2359}, {Kind: Step, Target: 2361}}},                                                         // 2360 backup
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2363}}},                                                                                     // 2361 backup
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2357}, {Kind: Step, Target: 2358}}},                                                         // 2362 backup
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2364}}},                                                                                     // 2363 backup
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2365, Set: 29}}},                                                                          // 2364 backup
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2368, Set: 21}}},                                                                          // 2365 backup
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2367, Set: 78}}},                                                                          // 2366 backup
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2369, Set: 221}}},                                                                         // 2367 backup
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2366}, {Kind: Step, Target: 2369}}},                                                         // 2368 backup
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2376}}},                                                                                     // 2369 backup
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2371, Set: 78}}},                                                                          // 2370 backup
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2377, Set: 137}}},                                                                         // 2371 backup
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2373, Set: 78}}},                                                                          // 2372 backup
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2377, Set: 222}}},                                                                         // 2373 backup
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2375, Set: 119}}},                                                                         // 2374 backup
	{Rule: 135, Edges: []Edge{{Kind: Call, Target: 2377, Callee: 164}}},                                                                        // 2375 backup
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2370}, {Kind: Step, Target: 2372}, {Kind: Step, Target: 2374}, {Kind: Step, Target: 2377}}}, // 2376 backup
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 271}}},                                                                                      // 2377 backup
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2379, Set: 223}}},                                                                         // 2378 restore
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2380, Set: 34}}},                                                                          // 2379 restore
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2381, Set: 31}}},                                                                          // 2380 restore
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2383, Set: 21}}},                                                                          // 2381 restore
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2384, Set: 18}}},                                                                          // 2382 restore
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2382}, {Kind: Step, Target: 2384}}},                                                         // 2383 restore
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2389}}},                                                                                     // 2384 restore
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2386, Set: 33}}},                                                                          // 2385 restore
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2387, Set: 224}}},                                                                         // 2386 restore
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2388, Set: 26}}},                                                                          // 2387 restore
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2390, Set: 225}}},                                                                         // 2388 restore
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2385}, {Kind: Step, Target: 2390}}},                                                         // 2389 restore
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2391}}},                                                                                     // 2390 restore
	{Rule: 136, Edges: []Edge{{Kind: Call, Target: 2407, Callee: 137}}},                                                                        // 2391 restore
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2393, Set: 223}}},                                                                         // 2392 restore
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2394, Set: 4}}},                                                                           // 2393 restore
	{Rule: 136, Edges: []Edge{{Kind: Call, Target: 2397, Callee: 365}}},                                                                        // 2394 restore
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2396, Set: 89}}},                                                                          // 2395 restore
	{Rule: 136, Edges: []Edge{{Kind: Call, Target: 2398, Callee: 365}}},                                                                        // 2396 restore
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2395}, {Kind: Step, Target: 2398}}},                                                         // 2397 restore
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2399}}},                                                                                     // 2398 restore
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2400, Set: 31}}},                                                                          // 2399 restore
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2402, Set: 21}}},                                                                          // 2400 restore
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2403, Set: 18}}},                                                                          // 2401 restore
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2401}, {Kind: Step, Target: 2403}}},                                                         // 2402 restore
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2404}}},                                                                                     // 2403 restore
	{Rule: 136, Edges: []Edge{{Kind: Call, Target: 2405, Callee: 137}}},                                                                        // 2404 restore
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2407}}},                                                                                     // 2405 restore
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2378}, {Kind: Step, Target: 2392}}},                                                         // 2406 restore
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 273}}},                                                                                      // 2407 restore
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2409, Set: 226}}},                                                                         // 2408 restoreOptions
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2411, Set: 227}}},                                                                         // 2409 restoreOptions
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2408}, {Kind: Step, Target: 2411}}},                                                         // 2410 restoreOptions
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2417}}},                                                                                     // 2411 restoreOptions
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2413, Set: 78}}},                                                                          // 2412 restoreOptions
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2418, Set: 137}}},                                                                         // 2413 restoreOptions
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2415, Set: 78}}},                                                                          // 2414 restoreOptions
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2416, Set: 228}}},                                                                         // 2415 restoreOptions
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2418, Set: 229}}},                                                                         // 2416 restoreOptions
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2412}, {Kind: Step, Target: 2414}, {Kind: Step, Target: 2418}}},                             // 2417 restoreOptions
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 275}}},                                                                                      // 2418 restoreOptions
	{Rule: 138, Edges: []Edge{{Kind: Step, Target: 2420}}},                                                                                     // 2419 expr
	{Rule: 138, Edges: []Edge{{Kind: Call, Target: 2421, Callee: 139}}},                                                                        // 2420 expr
	{Rule: 138, Edges: []Edge{{Kind: Step, Target: 2432}}},                                                                                     // 2421 expr
	{Rule: 138, Edges: []Edge{{Kind: Loop, Target: 2423}}},                                                                                     // 2422 expr
	{Rule: 138, Edges: []Edge{{Kind: Accept, Target: 2424, Set: 230}}},                                                                         // 2423 expr
	{Rule: 138, Edges: []Edge{{Kind: Call, Target: 2431, Callee: 138, Tight: true}}},                                                           // 2424 expr
	{Rule: 138, Edges: []Edge{{Kind: Loop, Target: 2426}}},                                                                                     // 2425 expr
	{Rule: 138, Edges: []Edge{{Kind: Accept, Target: 2427, Set: 231}}},                                                                         // 2426 expr
	{Rule: 138, Edges: []Edge{{Kind: Call, Target: 2431, Callee: 138, Tight: true}}},                                                           // 2427 expr
	{Rule: 138, Edges: []Edge{{Kind: Loop, Target: 2429}}},                                                                                     // 2428 expr
	{Rule: 138, Edges: []Edge{{Kind: Call, Target: 2431, Callee: 140}}},                                                                        // 2429 expr
	{Rule: 138, Edges: []Edge{{Kind: Step, Target: 2422}, {Kind: Step, Target: 2425}, {Kind: Step, Target: 2428}}},                             // 2430 expr
	{Rule: 138, Edges: []Edge{{Kind: Step, Target: 2434}}},                                                                                     // 2431 expr
	{Rule: 138, Edges: []Edge{{Kind: Step, Target: 2430}, {Kind: Step, Target: 2433}}},                                                         // 2432 expr
	{Rule: 138, Edges: []Edge{{Kind: Step, Target: 277}}},                                                                                      // 2433 expr
	{Rule: 138, Edges: []Edge{{Kind: Step, Target: 2432}}},                                                                                     // 2434 expr
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 2436}}},                                                                                     // 2435 term
	{Rule: 139, Edges: []Edge{{Kind: Call, Target: 2440, Callee: 141}}},                                                                        // 2436 term
	{Rule: 139, Edges: []Edge{{Kind: Accept, Target: 2438, Set: 232}}},                                                                         // 2437 term
	{Rule: 139, Edges: []Edge{{Kind: Call, Target: 2440, Callee: 139, Tight: true}}},                                                           // 2438 term
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 2435}, {Kind: Step, Target: 2437}}},                                                         // 2439 term
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 2452}}},                                                                                     // 2440 term
	{Rule: 139, Edges: []Edge{{Kind: Loop, Target: 2442}}},                                                                                     // 2441 term
	{Rule: 139, Edges: []Edge{{Kind: Accept, Target: 2443, Set: 233}}},                                                                         // 2442 term
	{Rule: 139, Edges: []Edge{{Kind: Call, Target: 2451, Callee: 139, Tight: true}}},                                                           // 2443 term
	{Rule: 139, Edges: []Edge{{Kind: Loop, Target: 2445}}},                                                                                     // 2444 term
	{Rule: 139, Edges: []Edge{{Kind: Accept, Target: 2446, Set: 234}}},                                                                         // 2445 term
	{Rule: 139, Edges: []Edge{{Kind: Call, Target: 2451, Callee: 139, Tight: true}}},                                                           // 2446 term
	{Rule: 139, Edges: []Edge{{Kind: Loop, Target: 2448}}},                                                                                     // 2447 term
	{Rule: 139, Edges: []Edge{{Kind: Accept, Target: 2449, Set: 89}}},                                                                          // 2448 term
	{Rule: 139, Edges: []Edge{{Kind: Call, Target: 2451, Callee: 157}}},                                                                        // 2449 term
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 2441}, {Kind: Step, Target: 2444}, {Kind: Step, Target: 2447}}},                             // 2450 term
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 2454}}},                                                                                     // 2451 term
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 2450}, {Kind: Step, Target: 2453}}},                                                         // 2452 term
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 279}}},                                                                                      // 2453 term
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 2452}}},                                                                                     // 2454 term
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2456, Set: 235}}},                                                                         // 2455 comparison
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2508, Callee: 139}}},                                                                        // 2456 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2459, Set: 236}}},                                                                         // 2457 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2460, Set: 237}}},                                                                         // 2458 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2458}, {Kind: Step, Target: 2460}}},                                                         // 2459 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2461}}},                                                                                     // 2460 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2462, Set: 238}}},                                                                         // 2461 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2463, Set: 31}}},                                                                          // 2462 comparison
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2508, Callee: 139}}},                                                                        // 2463 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2466, Set: 237}}},                                                                         // 2464 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2464}, {Kind: Step, Target: 2466}}},                                                         // 2465 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2467}}},                                                                                     // 2466 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2468, Set: 239}}},                                                                         // 2467 comparison
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2508, Callee: 139}}},                                                                        // 2468 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2471, Set: 237}}},                                                                         // 2469 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2469}, {Kind: Step, Target: 2471}}},                                                         // 2470 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2472}}},                                                                                     // 2471 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2473, Set: 240}}},                                                                         // 2472 comparison
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2474, Callee: 139}}},                                                                        // 2473 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2475, Set: 230}}},                                                                         // 2474 comparison
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2476, Callee: 139}}},                                                                        // 2475 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2508}}},                                                                                     // 2476 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2479, Set: 236}}},                                                                         // 2477 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2480, Set: 237}}},                                                                         // 2478 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2478}, {Kind: Step, Target: 2480}}},                                                         // 2479 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2481}}},                                                                                     // 2480 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2484, Set: 241}}},                                                                         // 2481 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2483, Set: 89}}},                                                                          // 2482 comparison
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2485, Callee: 157}}},                                                                        // 2483 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2482}, {Kind: Step, Target: 2485}}},                                                         // 2484 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2508}}},                                                                                     // 2485 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2488, Set: 237}}},                                                                         // 2486 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2486}, {Kind: Step, Target: 2488}}},                                                         // 2487 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2489}}},                                                                                     // 2488 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2490, Set: 38}}},                                                                          // 2489 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2491, Set: 41}}},                                                                          // 2490 comparison
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2496, Callee: 138}}},                                                                        // 2491 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2493, Set: 42}}},                                                                          // 2492 comparison
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2495, Callee: 138}}},                                                                        // 2493 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2492}}},                                                                                     // 2494 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2498}}},                                                                                     // 2495 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2494}, {Kind: Step, Target: 2497}}},                                                         // 2496 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2500}}},                                                                                     // 2497 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2496}}},                                                                                     // 2498 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2501, Set: 42}}},                                                                          // 2499 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2499}, {Kind: Step, Target: 2501}}},                                                         // 2500 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2502}}},                                                                                     // 2501 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2505, Set: 43}}},                                                                          // 2502 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2504, Set: 89}}},                                                                          // 2503 comparison
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2506, Callee: 157}}},                                                                        // 2504 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2503}, {Kind: Step, Target: 2506}}},                                                         // 2505 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2508}}},                                                                                     // 2506 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2455}, {Kind: Step, Target: 2457}, {Kind: Step, Target: 2465}, {Kind: Step, Target: 2470}, {Kind: Step, Target: 2477}, {Kind: Step, Target: 2487}}}, // 2507 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 281}}},               // 2508 comparison
	{Rule: 141, Edges: []Edge{{Kind: Call, Target: 2521, Callee: 142}}}, // 2509 primary
	{Rule: 141, Edges: []Edge{{Kind: Call, Target: 2521, Callee: 143}}}, // 2510 primary
	{Rule: 141, Edges: []Edge{{Kind: Call, Target: 2521, Callee: 144}}}, // 2511 primary
	{Rule: 141, Edges: []Edge{{Kind: Call, Target: 2521, Callee: 148}}}, // 2512 primary
	{Rule: 141, Edges: []Edge{{Kind: Call, Target: 2521, Callee: 149}}}, // 2513 primary
	{Rule: 141, Edges: []Edge{{Kind: Call, Target: 2521, Callee: 150}}}, // 2514 primary
	{Rule: 141, Edges: []Edge{{Kind: Call, Target: 2521, Callee: 153}}}, // 2515 primary
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2517, Set: 41}}},   // 2516 primary
	{Rule: 141, Edges: []Edge{{Kind: Call, Target: 2518, Callee: 138}}}, // 2517 primary
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2519, Set: 43}}},   // 2518 primary
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2521}}},              // 2519 primary
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2509}, {Kind: Step, Target: 2510}, {Kind: Step, Target: 2511}, {Kind: Step, Target: 2512}, {Kind: Step, Target: 2513}, {Kind: Step, Target: 2514}, {Kind: Step, Target: 2515}, {Kind: Step, Target: 2516}}}, // 2520 primary
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 283}}},                                                          // 2521 primary
	{Rule: 142, Edges: []Edge{{Kind: Accept, Target: 2523, Set: 242}}},                                             // 2522 literal
	{Rule: 142, Edges: []Edge{{Kind: Step, Target: 285}}},                                                          // 2523 literal
	{Rule: 143, Edges: []Edge{{Kind: Accept, Target: 2525, Set: 165}}},                                             // 2524 udfCall
	{Rule: 143, Edges: []Edge{{Kind: Accept, Target: 2526, Set: 243}}},                                             // 2525 udfCall
	{Rule: 143, Edges: []Edge{{Kind: Call, Target: 2527, Callee: 363}}},                                            // 2526 udfCall
	{Rule: 143, Edges: []Edge{{Kind: Accept, Target: 2528, Set: 41}}},                                              // 2527 udfCall
	{Rule: 143, Edges: []Edge{{Kind: Call, Target: 2529, Callee: 147}}},                                            // 2528 udfCall
	{Rule: 143, Edges: []Edge{{Kind: Accept, Target: 2530, Set: 43}}},                                              // 2529 udfCall
	{Rule: 143, Edges: []Edge{{Kind: Step, Target: 287}}},                                                          // 2530 udfCall
	{Rule: 144, Edges: []Edge{{Kind: Call, Target: 2532, Callee: 146}}},                                            // 2531 call
	{Rule: 144, Edges: []Edge{{Kind: Accept, Target: 2541, Set: 41}}},                                              // 2532 call
	{Rule: 144, Edges: []Edge{{Kind: Accept, Target: 2542, Set: 244}}},                                             // 2533 call
	{Rule: 144, Edges: []Edge{{Kind: Call, Target: 2537, Callee: 147}}},                                            // 2534 call
	{Rule: 144, Edges: []Edge{{Kind: Accept, Target: 2536, Set: 89}}},                                              // 2535 call
	{Rule: 144, Edges: []Edge{{Kind: Call, Target: 2538, Callee: 145}}},                                            // 2536 call
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 2535}, {Kind: Step, Target: 2538}}},                             // 2537 call
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 2542}}},                                                         // 2538 call
	{Rule: 144, Edges: []Edge{{Kind: Accept, Target: 2540, Set: 238}}},                                             // 2539 call
	{Rule: 144, Edges: []Edge{{Kind: Call, Target: 2542, Callee: 138}}},                                            // 2540 call
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 2533}, {Kind: Step, Target: 2534}, {Kind: Step, Target: 2539}}}, // 2541 call
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 2543}}},                                                         // 2542 call
	{Rule: 144, Edges: []Edge{{Kind: Accept, Target: 2544, Set: 43}}},                                              // 2543 call
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 289}}},                                                          // 2544 call
	{Rule: 145, Edges: []Edge{{Kind: Accept, Target: 2563, Set: 68}}},                                              // 2545 nestedType
	{Rule: 145, Edges: []Edge{{Kind: Accept, Target: 2547, Set: 46}}},                                              // 2546 nestedType
	{Rule: 145, Edges: []Edge{{Kind: Accept, Target: 2548, Set: 47}}},                                              // 2547 nestedType
	{Rule: 145, Edges: []Edge{{Kind: Call, Target: 2551, Callee: 32}}},                                             // 2548 nestedType
	{Rule: 145, Edges: []Edge{{Kind: Accept, Target: 2550, Set: 42}}},                                              // 2549 nestedType
	{Rule: 145, Edges: []Edge{{Kind: Call, Target: 2552, Callee: 34}}},                                             // 2550 nestedType
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 2549}}},                                                         // 2551 nestedType
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 2553}}},                                                         // 2552 nestedType
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 2551}, {Kind: Step, Target: 2554}}},                             // 2553 nestedType
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 2555}}},                                                         // 2554 nestedType
	{Rule: 145, Edges: []Edge{{Kind: Accept, Target: 2556, Set: 48}}},                                              // 2555 nestedType
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 2563}}},                                                         // 2556 nestedType
	{Rule: 145, Edges: []Edge{{Kind: Accept, Target: 2558, Set: 49}}},                                              // 2557 nestedType
	{Rule: 145, Edges: []Edge{{Kind: Accept, Target: 2559, Set: 47}}},                                              // 2558 nestedType
	{Rule: 145, Edges: []Edge{{Kind: Call, Target: 2560, Callee: 32}}},                                             // 2559 nestedType
	{Rule: 145, Edges: []Edge{{Kind: Accept, Target: 2561, Set: 48}}},                                              // 2560 nestedType
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 2563}}},                                                         // 2561 nestedType
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 2545}, {Kind: Step, Target: 2546}, {Kind: Step, Target: 2557}}}, // 2562 nestedType
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 291}}},                                                          // 2563 nestedType
	{Rule: 146, Edges: []Edge{{Kind: Call, Target: 2565, Callee: 363}}},                                            // 2564 functionName
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 293}}},                                                          // 2565 functionName
	{Rule: 147, Edges: []Edge{{Kind: Call, Target: 2571, Callee: 138}}},                                            // 2566 arguments
	{Rule: 147, Edges: []Edge{{Kind: Accept, Target: 2568, Set: 42}}},                                              // 2567 arguments
	{Rule: 147, Edges: []Edge{{Kind: Call, Target: 2570, Callee: 138}}},                                            // 2568 arguments
	{Rule: 147, Edges: []Edge{{Kind: Step, Target: 2567}}},                                                         // 2569 arguments
	{Rule: 147, Edges: []Edge{{Kind: Step, Target: 2573}}},                                                         // 2570 arguments
	{Rule: 147, Edges: []Edge{{Kind: Step, Target: 2569}, {Kind: Step, Target: 2572}}},                             // 2571 arguments
	{Rule: 147, Edges: []Edge{{Kind: Step, Target: 2575}}},                                                         // 2572 arguments
	{Rule: 147, Edges: []Edge{{Kind: Step, Target: 2571}}},                                                         // 2573 arguments
	{Rule: 147, Edges: []Edge{{Kind: Accept, Target: 2576, Set: 42}}},                                              // 2574 arguments
	{Rule: 147, Edges: []Edge{{Kind: Step, Target: 2574}, {Kind: Step, Target: 2576}}},                             // 2575 arguments
	{Rule: 147, Edges: []Edge{{Kind: Step, Target: 2578}}},                                                         // 2576 arguments
	{Rule: 147, Edges: []Edge{{Kind: Step, Target: 2566}, {Kind: Step, Target: 2578}}},                             // 2577 arguments
	{Rule: 147, Edges: []Edge{{Kind: Step, Target: 295}}},                                                          // 2578 arguments
	{Rule: 148, Edges: []Edge{{Kind: Accept, Target: 2580, Set: 245}}},                                             // 2579 array
	{Rule: 148, Edges: []Edge{{Kind: Call, Target: 2585, Callee: 138}}},                                            // 2580 array
	{Rule: 148, Edges: []Edge{{Kind: Accept, Target: 2582, Set: 42}}},                                              // 2581 array
	{Rule: 148, Edges: []Edge{{Kind: Call, Target: 2584, Callee: 138}}},                                            // 2582 array
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 2581}}},                                                         // 2583 array
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 2587}}},                                                         // 2584 array
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 2583}, {Kind: Step, Target: 2586}}},                             // 2585 array
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 2589}}},                                                         // 2586 array
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 2585}}},                                                         // 2587 array
	{Rule: 148, Edges: []Edge{{Kind: Accept, Target: 2590, Set: 42}}},                                              // 2588 array
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 2588}, {Kind: Step, Target: 2590}}},                             // 2589 array
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 2591}}},                                                         // 2590 array
	{Rule: 148, Edges: []Edge{{Kind: Accept, Target: 2592, Set: 246}}},                                             // 2591 array
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 297}}},                                                          // 2592 array
	{Rule: 149, Edges: []Edge{{Kind: Accept, Target: 2594, Set: 247}}},                                             // 2593 ifExpr
	{Rule: 149, Edges: []Edge{{Kind: Call, Target: 2595, Callee: 138}}},                                            // 2594 ifExpr
	{Rule: 149, Edges: []Edge{{Kind: Accept, Target: 2596, Set: 248}}},                                             // 2595 ifExpr
	{Rule: 149, Edges: []Edge{{Kind: Call, Target: 2597, Callee: 138}}},                                            // 2596 ifExpr
	{Rule: 149, Edges: []Edge{{Kind: Accept, Target: 2598, Set: 249}}},                                             // 2597 ifExpr
	{Rule: 149, Edges: []Edge{{Kind: Call, Target: 2599, Callee: 138}}},                                            // 2598 ifExpr
	{Rule: 149, Edges: []Edge{{Kind: Accept, Target: 2600, Set: 250}}},                                             // 2599 ifExpr
	{Rule: 149, Edges: []Edge{{Kind: Step, Target: 299}}},                                                          // 2600 ifExpr
	{Rule: 150, Edges: []Edge{{Kind: Accept, Target: 2603, Set: 251}}},                                             // 2601 caseExpr
	{Rule: 150, Edges: []Edge{{Kind: Call, Target: 2604, Callee: 151}}},                                            // 2602 caseExpr
	{Rule: 150, Edges: []Edge{{Kind: Step, Target: 2602}, {Kind: Step, Target: 2604}}},                             // 2603 caseExpr
	{Rule: 150, Edges: []Edge{{Kind: Step, Target: 2606}}},                                                         // 2604 caseExpr
	{Rule: 150, Edges: []Edge{{Kind: Call, Target: 2607, Callee: 152}}},                                            // 2605 caseExpr
	{Rule: 150, Edges: []Edge{{Kind: Step, Target: 2605}}},                                                         // 2606 caseExpr
	{Rule: 150, Edges: []Edge{{Kind: Step, Target: 2608}}},                                                         // 2607 caseExpr
	{Rule: 150, Edges: []Edge{{Kind: Step, Target: 2606}, {Kind: Step, Target: 2609}}},                             // 2608 caseExpr
	{Rule: 150, Edges: []Edge{{Kind: Step, Target: 2612}}},                                                         // 2609 caseExpr
	{Rule: 150, Edges: []Edge{{Kind: Accept, Target: 2611, Set: 249}}},                                             // 2610 caseExpr
	{Rule: 150, Edges: []Edge{{Kind: Call, Target: 2613, Callee: 138}}},                                            // 2611 caseExpr
	{Rule: 150, Edges: []Edge{{Kind: Step, Target: 2610}, {Kind: Step, Target: 2613}}},                             // 2612 caseExpr
	{Rule: 150, Edges: []Edge{{Kind: Step, Target: 2614}}},                                                         // 2613 caseExpr
	{Rule: 150, Edges: []Edge{{Kind: Accept, Target: 2615, Set: 250}}},                                             // 2614 caseExpr
	{Rule: 150, Edges: []Edge{{Kind: Step, Target: 301}}},                                                          // 2615 caseExpr
	{Rule: 151, Edges: []Edge{{Kind: Call, Target: 2617, Callee: 138}}},                                            // 2616 caseOperand
	{Rule: 151, Edges: []Edge{{Kind: Step, Target: 303}}},                                                          // 2617 caseOperand
	{Rule: 152, Edges: []Edge{{Kind: Accept, Target: 2619, Set: 252}}},                                             // 2618 whenArm
	{Rule: 152, Edges: []Edge{{Kind: Call, Target: 2620, Callee: 138}}},                                            // 2619 whenArm
	{Rule: 152, Edges: []Edge{{Kind: Accept, Target: 2621, Set: 248}}},                                             // 2620 whenArm
	{Rule: 152, Edges: []Edge{{Kind: Call, Target: 2622, Callee: 138}}},                                            // 2621 whenArm
	{Rule: 152, Edges: []Edge{{Kind: Step, Target: 305}}},                                                          // 2622 whenArm
	{Rule: 153, Edges: []Edge{{Kind: Call, Target: 2630, Callee: 155}}},                                            // 2623 fieldRef
	{Rule: 153, Edges: []Edge{{Kind: Call, Target: 2625, Callee: 156}}},                                            // 2624 fieldRef
	{Rule: 153, Edges: []Edge{{Kind: Accept, Target: 2626, Set: 253}}},                                             // 2625 fieldRef
	{Rule: 153, Edges: []Edge{{Kind: Call, Target: 2627, Callee: 155}}},                                            // 2626 fieldRef
	{Rule: 153, Edges: []Edge{{Kind: Step, Target: 2630}}},                                                         // 2627 fieldRef
	{Rule: 153, Edges: []Edge{{Kind: Call, Target: 2630, Callee: 154}}},                                            // 2628 fieldRef
	{Rule: 153, Edges: []Edge{{Kind: Step, Target: 2623}, {Kind: Step, Target: 2624}, {Kind: Step, Target: 2628}}}, // 2629 fieldRef
	{Rule: 153, Edges: []Edge{{Kind: Step, Target: 307}}},                                                          // 2630 fieldRef
	{Rule: 154, Edges: []Edge{{Kind: Accept, Target: 2632, Set: 254}}},                                             // 2631 stateRef
	{Rule: 154, Edges: []Edge{{Kind: Accept, Target: 2633, Set: 253}}},                                             // 2632 stateRef
	{Rule: 154, Edges: []Edge{{Kind: Call, Target: 2634, Callee: 363}}},                                            // 2633 stateRef
	{Rule: 154, Edges: []Edge{{Kind: Accept, Target: 2635, Set: 253}}},                                             // 2634 stateRef
	{Rule: 154, Edges: []Edge{{Kind: Call, Target: 2636, Callee: 155}}},                                            // 2635 stateRef
	{Rule: 154, Edges: []Edge{{Kind: Step, Target: 309}}},                                                          // 2636 stateRef
	{Rule: 155, Edges: []Edge{{Kind: Call, Target: 2638, Callee: 363}}},                                            // 2637 fieldName
	{Rule: 155, Edges: []Edge{{Kind: Step, Target: 311}}},                                                          // 2638 fieldName
	{Rule: 156, Edges: []Edge{{Kind: Accept, Target: 2640, Set: 255}}},                                             // 2639 scope
	{Rule: 156, Edges: []Edge{{Kind: Step, Target: 313}}},                                                          // 2640 scope
	{Rule: 157, Edges: []Edge{{Kind: Accept, Target: 2642, Set: 256}}},                                             // 2641 castType
	{Rule: 157, Edges: []Edge{{Kind: Step, Target: 315}}},                                                          // 2642 castType
	{Rule: 158, Edges: []Edge{{Kind: Accept, Target: 2644, Set: 247}}},                                             // 2643 ifNotExists
	{Rule: 158, Edges: []Edge{{Kind: Accept, Target: 2645, Set: 237}}},                                             // 2644 ifNotExists
	{Rule: 158, Edges: []Edge{{Kind: Accept, Target: 2646, Set: 257}}},                                             // 2645 ifNotExists
	{Rule: 158, Edges: []Edge{{Kind: Step, Target: 317}}},                                                          // 2646 ifNotExists
	{Rule: 159, Edges: []Edge{{Kind: Accept, Target: 2648, Set: 247}}},                                             // 2647 ifExists
	{Rule: 159, Edges: []Edge{{Kind: Accept, Target: 2649, Set: 257}}},                                             // 2648 ifExists
	{Rule: 159, Edges: []Edge{{Kind: Step, Target: 319}}},                                                          // 2649 ifExists
	{Rule: 160, Edges: []Edge{{Kind: Accept, Target: 2651, Set: 231}}},                                             // 2650 orReplace
	{Rule: 160, Edges: []Edge{{Kind: Accept, Target: 2652, Set: 258}}},                                             // 2651 orReplace
	{Rule: 160, Edges: []Edge{{Kind: Step, Target: 321}}},                                                          // 2652 orReplace
	{Rule: 161, Edges: []Edge{{Kind: Accept, Target: 2654, Set: 259}}},                                             // 2653 attachment
	{Rule: 161, Edges: []Edge{{Kind: Step, Target: 323}}},                                                          // 2654 attachment
	{Rule: 162, Edges: []Edge{{Kind: Accept, Target: 2656, Set: 24}}},                                              // 2655 count
	{Rule: 162, Edges: []Edge{{Kind: Step, Target: 325}}},                                                          // 2656 count
	{Rule: 163, Edges: []Edge{{Kind: Accept, Target: 2658, Set: 24}}},                                              // 2657 unsigned
	{Rule: 163, Edges: []Edge{{Kind: Step, Target: 327}}},                                                          // 2658 unsigned
	{Rule: 164, Edges: []Edge{{Kind: Accept, Target: 2660, Set: 24}}},                                              // 2659 duration
	{Rule: 164, Edges: []Edge{{Kind: Call, Target: 2661, Callee: 165}}},                                            // 2660 duration
	{Rule: 164, Edges: []Edge{{Kind: Step, Target: 329}}},                                                          // 2661 duration
	{Rule: 165, Edges: []Edge{{Kind: Accept, Target: 2663, Set: 260}}},                                             // 2662 durationUnit
	{Rule: 165, Edges: []Edge{{Kind: Step, Target: 331}}},                                                          // 2663 durationUnit
	{Rule: 166, Edges: []Edge{{Kind: Accept, Target: 2665, Set: 24}}},                                              // 2664 byteSize
	{Rule: 166, Edges: []Edge{{Kind: Call, Target: 2666, Callee: 167}}},                                            // 2665 byteSize
	{Rule: 166, Edges: []Edge{{Kind: Step, Target: 333}}},                                                          // 2666 byteSize
	{Rule: 167, Edges: []Edge{{Kind: Accept, Target: 2668, Set: 261}}},                                             // 2667 byteUnit
	{Rule: 167, Edges: []Edge{{Kind: Step, Target: 335}}},                                                          // 2668 byteUnit
	{Rule: 168, Edges: []Edge{{Kind: Call, Target: 2672, Callee: 360}}},                                            // 2669 externalName
	{Rule: 168, Edges: []Edge{{Kind: Accept, Target: 2672, Set: 21}}},                                              // 2670 externalName
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 2669}, {Kind: Step, Target: 2670}}},                             // 2671 externalName
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 337}}},                                                          // 2672 externalName
	{Rule: 169, Edges: []Edge{{Kind: Accept, Target: 2674, Set: 262}}},                                             // 2673 literalValue
	{Rule: 169, Edges: []Edge{{Kind: Step, Target: 339}}},                                                          // 2674 literalValue
	{Rule: 170, Edges: []Edge{{Kind: Accept, Target: 2676, Set: 95}}},                                              // 2675 resourceBinding
	{Rule: 170, Edges: []Edge{{Kind: Call, Target: 2678, Callee: 374}}},                                            // 2676 resourceBinding
	{Rule: 170, Edges: []Edge{{Kind: Call, Target: 2679, Callee: 171}}},                                            // 2677 resourceBinding
	{Rule: 170, Edges: []Edge{{Kind: Step, Target: 2677}, {Kind: Step, Target: 2679}}},                             // 2678 resourceBinding
	{Rule: 170, Edges: []Edge{{Kind: Step, Target: 341}}},                                                          // 2679 resourceBinding
	{Rule: 171, Edges: []Edge{{Kind: Accept, Target: 2683, Set: 97}}},                                              // 2680 versionSelector
	{Rule: 171, Edges: []Edge{{Kind: Call, Target: 2684, Callee: 163}}},                                            // 2681 versionSelector
	{Rule: 171, Edges: []Edge{{Kind: Accept, Target: 2684, Set: 263}}},                                             // 2682 versionSelector
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 2681}, {Kind: Step, Target: 2682}}},                             // 2683 versionSelector
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 343}}},                                                          // 2684 versionSelector
	{Rule: 172, Edges: []Edge{{Kind: Call, Target: 2690, Callee: 173}}},                                            // 2685 hostName
	{Rule: 172, Edges: []Edge{{Kind: Accept, Target: 2687, Set: 253}}},                                             // 2686 hostName
	{Rule: 172, Edges: []Edge{{Kind: Call, Target: 2689, Callee: 173}}},                                            // 2687 hostName
	{Rule: 172, Edges: []Edge{{Kind: Step, Target: 2686}}},                                                         // 2688 hostName
	{Rule: 172, Edges: []Edge{{Kind: Step, Target: 2692}}},                                                         // 2689 hostName
	{Rule: 172, Edges: []Edge{{Kind: Step, Target: 2688}, {Kind: Step, Target: 2691}}},                             // 2690 hostName
	{Rule: 172, Edges: []Edge{{Kind: Step, Target: 2696}}},                                                         // 2691 hostName
	{Rule: 172, Edges: []Edge{{Kind: Step, Target: 2690}}},                                                         // 2692 hostName
	{Rule: 172, Edges: []Edge{{Kind: Accept, Target: 2696, Set: 21}}},                                              // 2693 hostName
	{Rule: 172, Edges: []Edge{{Kind: Accept, Target: 2696, Set: 244}}},                                             // 2694 hostName
	{Rule: 172, Edges: []Edge{{Kind: Step, Target: 2685}, {Kind: Step, Target: 2693}, {Kind: Step, Target: 2694}}}, // 2695 hostName
	{Rule: 172, Edges: []Edge{{Kind: Step, Target: 345}}},                                                          // 2696 hostName
	{Rule: 173, Edges: []Edge{{Kind: Call, Target: 2702, Callee: 174}}},                                            // 2697 hostLabel
	{Rule: 173, Edges: []Edge{{Kind: Accept, Target: 2699, Set: 264}}},                                             // 2698 hostLabel
	{Rule: 173, Edges: []Edge{{Kind: Call, Target: 2701, Callee: 174}}},                                            // 2699 hostLabel
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 2698}}},                                                         // 2700 hostLabel
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 2704}}},                                                         // 2701 hostLabel
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 2700}, {Kind: Step, Target: 2703}}},                             // 2702 hostLabel
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 347}}},                                                          // 2703 hostLabel
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 2702}}},                                                         // 2704 hostLabel
	{Rule: 174, Edges: []Edge{{Kind: Call, Target: 2715, Callee: 360}}},                                            // 2705 hostAtom
	{Rule: 174, Edges: []Edge{{Kind: Accept, Target: 2708, Set: 24}}},                                              // 2706 hostAtom
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2706}}},                                                         // 2707 hostAtom
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2709}}},                                                         // 2708 hostAtom
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2707}, {Kind: Step, Target: 2710}}},                             // 2709 hostAtom
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2712}}},                                                         // 2710 hostAtom
	{Rule: 174, Edges: []Edge{{Kind: Call, Target: 2713, Callee: 360}}},                                            // 2711 hostAtom
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2711}, {Kind: Step, Target: 2713}}},                             // 2712 hostAtom
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2715}}},                                                         // 2713 hostAtom
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2705}, {Kind: Step, Target: 2707}}},                             // 2714 hostAtom
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 349}}},                                                          // 2715 hostAtom
	{Rule: 175, Edges: []Edge{{Kind: Accept, Target: 2717, Set: 265}}},                                             // 2716 configBlock
	{Rule: 175, Edges: []Edge{{Kind: Accept, Target: 2729, Set: 266}}},                                             // 2717 configBlock
	{Rule: 175, Edges: []Edge{{Kind: Call, Target: 2723, Callee: 176}}},                                            // 2718 configBlock
	{Rule: 175, Edges: []Edge{{Kind: Accept, Target: 2720, Set: 42}}},                                              // 2719 configBlock
	{Rule: 175, Edges: []Edge{{Kind: Call, Target: 2722, Callee: 176}}},                                            // 2720 configBlock
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2719}}},                                                         // 2721 configBlock
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2725}}},                                                         // 2722 configBlock
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2721}, {Kind: Step, Target: 2724}}},                             // 2723 configBlock
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2727}}},                                                         // 2724 configBlock
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2723}}},                                                         // 2725 configBlock
	{Rule: 175, Edges: []Edge{{Kind: Accept, Target: 2728, Set: 42}}},                                              // 2726 configBlock
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2726}, {Kind: Step, Target: 2728}}},                             // 2727 configBlock
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2730}}},                                                         // 2728 configBlock
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2718}, {Kind: Step, Target: 2730}}},                             // 2729 configBlock
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2731}}},                                                         // 2730 configBlock
	{Rule: 175, Edges: []Edge{{Kind: Accept, Target: 2732, Set: 267}}},                                             // 2731 configBlock
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 351}}},                                                          // 2732 configBlock
	{Rule: 176, Edges: []Edge{{Kind: Accept, Target: 2734, Set: 21}}},                                              // 2733 configEntry
	{Rule: 176, Edges: []Edge{{Kind: Accept, Target: 2735, Set: 200}}},                                             // 2734 configEntry
	{Rule: 176, Edges: []Edge{{Kind: Call, Target: 2736, Callee: 177}}},                                            // 2735 configEntry
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 353}}},                                                          // 2736 configEntry
	{Rule: 177, Edges: []Edge{{Kind: Accept, Target: 2741, Set: 21}}},                                              // 2737 configValue
	{Rule: 177, Edges: []Edge{{Kind: Accept, Target: 2741, Set: 24}}},                                              // 2738 configValue
	{Rule: 177, Edges: []Edge{{Kind: Call, Target: 2741, Callee: 360}}},                                            // 2739 configValue
	{Rule: 177, Edges: []Edge{{Kind: Step, Target: 2737}, {Kind: Step, Target: 2738}, {Kind: Step, Target: 2739}}}, // 2740 configValue
	{Rule: 177, Edges: []Edge{{Kind: Step, Target: 355}}},                                                          // 2741 configValue
	{Rule: 178, Edges: []Edge{{Kind: Call, Target: 2747, Callee: 179}}},                                            // 2742 inputs
	{Rule: 178, Edges: []Edge{{Kind: Accept, Target: 2744, Set: 42}}},                                              // 2743 inputs
	{Rule: 178, Edges: []Edge{{Kind: Call, Target: 2746, Callee: 179}}},                                            // 2744 inputs
	{Rule: 178, Edges: []Edge{{Kind: Step, Target: 2743}}},                                                         // 2745 inputs
	{Rule: 178, Edges: []Edge{{Kind: Step, Target: 2749}}},                                                         // 2746 inputs
	{Rule: 178, Edges: []Edge{{Kind: Step, Target: 2745}, {Kind: Step, Target: 2748}}},                             // 2747 inputs
	{Rule: 178, Edges: []Edge{{Kind: Step, Target: 2751}}},                                                         // 2748 inputs
	{Rule: 178, Edges: []Edge{{Kind: Step, Target: 2747}}},                                                         // 2749 inputs
	{Rule: 178, Edges: []Edge{{Kind: Call, Target: 2752, Callee: 180}}},                                            // 2750 inputs
	{Rule: 178, Edges: []Edge{{Kind: Step, Target: 2750}, {Kind: Step, Target: 2752}}},                             // 2751 inputs
	{Rule: 178, Edges: []Edge{{Kind: Step, Target: 357}}},                                                          // 2752 inputs
	{Rule: 179, Edges: []Edge{{Kind: Call, Target: 2755, Callee: 380}}},                                            // 2753 input
	{Rule: 179, Edges: []Edge{{Kind: Call, Target: 2756, Callee: 182}}},                                            // 2754 input
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 2754}, {Kind: Step, Target: 2756}}},                             // 2755 input
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 359}}},                                                          // 2756 input
	{Rule: 180, Edges: []Edge{{Kind: Accept, Target: 2758, Set: 268}}},                                             // 2757 collect
	{Rule: 180, Edges: []Edge{{Kind: Accept, Target: 2759, Set: 39}}},                                              // 2758 collect
	{Rule: 180, Edges: []Edge{{Kind: Call, Target: 2764, Callee: 164}}},                                            // 2759 collect
	{Rule: 180, Edges: []Edge{{Kind: Accept, Target: 2761, Set: 86}}},                                              // 2760 collect
	{Rule: 180, Edges: []Edge{{Kind: Accept, Target: 2762, Set: 173}}},                                             // 2761 collect
	{Rule: 180, Edges: []Edge{{Kind: Accept, Target: 2763, Set: 269}}},                                             // 2762 collect
	{Rule: 180, Edges: []Edge{{Kind: Call, Target: 2765, Callee: 166}}},                                            // 2763 collect
	{Rule: 180, Edges: []Edge{{Kind: Step, Target: 2760}, {Kind: Step, Target: 2765}}},                             // 2764 collect
	{Rule: 180, Edges: []Edge{{Kind: Step, Target: 361}}},                                                          // 2765 collect
	{Rule: 181, Edges: []Edge{{Kind: Accept, Target: 2767, Set: 270}}},                                             // 2766 filter
	{Rule: 181, Edges: []Edge{{Kind: Call, Target: 2768, Callee: 182}}},                                            // 2767 filter
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 363}}},                                                          // 2768 filter
	{Rule: 182, Edges: []Edge{{Kind: Accept, Target: 2770, Set: 199}}},                                             // 2769 whereClause
	{Rule: 182, Edges: []Edge{{Kind: Call, Target: 2771, Callee: 138}}},                                            // 2770 whereClause
	{Rule: 182, Edges: []Edge{{Kind: Step, Target: 365}}},                                                          // 2771 whereClause
	{Rule: 183, Edges: []Edge{{Kind: Accept, Target: 2773, Set: 271}}},                                             // 2772 branching
	{Rule: 183, Edges: []Edge{{Kind: Accept, Target: 2774, Set: 139}}},                                             // 2773 branching
	{Rule: 183, Edges: []Edge{{Kind: Call, Target: 2777, Callee: 379}}},                                            // 2774 branching
	{Rule: 183, Edges: []Edge{{Kind: Accept, Target: 2777, Set: 272}}},                                             // 2775 branching
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 2772}, {Kind: Step, Target: 2775}}},                             // 2776 branching
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 367}}},                                                          // 2777 branching
	{Rule: 184, Edges: []Edge{{Kind: Accept, Target: 2779, Set: 73}}},                                              // 2778 stateDependency
	{Rule: 184, Edges: []Edge{{Kind: Accept, Target: 2780, Set: 136}}},                                             // 2779 stateDependency
	{Rule: 184, Edges: []Edge{{Kind: Accept, Target: 2781, Set: 137}}},                                             // 2780 stateDependency
	{Rule: 184, Edges: []Edge{{Kind: Call, Target: 2782, Callee: 380}}},                                            // 2781 stateDependency
	{Rule: 184, Edges: []Edge{{Kind: Call, Target: 2783, Callee: 185}}},                                            // 2782 stateDependency
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 369}}},                                                          // 2783 stateDependency
	{Rule: 185, Edges: []Edge{{Kind: Accept, Target: 2785, Set: 273}}},                                             // 2784 statePolicy
	{Rule: 185, Edges: []Edge{{Kind: Accept, Target: 2802, Set: 274}}},                                             // 2785 statePolicy
	{Rule: 185, Edges: []Edge{{Kind: Accept, Target: 2787, Set: 275}}},                                             // 2786 statePolicy
	{Rule: 185, Edges: []Edge{{Kind: Accept, Target: 2788, Set: 266}}},                                             // 2787 statePolicy
	{Rule: 185, Edges: []Edge{{Kind: Call, Target: 2793, Callee: 186}}},                                            // 2788 statePolicy
	{Rule: 185, Edges: []Edge{{Kind: Accept, Target: 2790, Set: 42}}},                                              // 2789 statePolicy
	{Rule: 185, Edges: []Edge{{Kind: Call, Target: 2792, Callee: 186}}},                                            // 2790 statePolicy
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2789}}},                                                         // 2791 statePolicy
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2795}}},                                                         // 2792 statePolicy
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2791}, {Kind: Step, Target: 2794}}},                             // 2793 statePolicy
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2797}}},                                                         // 2794 statePolicy
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2793}}},                                                         // 2795 statePolicy
	{Rule: 185, Edges: []Edge{{Kind: Accept, Target: 2798, Set: 42}}},                                              // 2796 statePolicy
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2796}, {Kind: Step, Target: 2798}}},                             // 2797 statePolicy
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2799}}},                                                         // 2798 statePolicy
	{Rule: 185, Edges: []Edge{{Kind: Accept, Target: 2800, Set: 267}}},                                             // 2799 statePolicy
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2802}}},                                                         // 2800 statePolicy
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2784}, {Kind: Step, Target: 2786}}},                             // 2801 statePolicy
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 371}}},                                                          // 2802 statePolicy
	{Rule: 186, Edges: []Edge{{Kind: Call, Target: 2806, Callee: 363}}},                                            // 2803 defaultSet
	{Rule: 186, Edges: []Edge{{Kind: Accept, Target: 2806, Set: 21}}},                                              // 2804 defaultSet
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2803}, {Kind: Step, Target: 2804}}},                             // 2805 defaultSet
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2807}}},                                                         // 2806 defaultSet
	{Rule: 186, Edges: []Edge{{Kind: Accept, Target: 2808, Set: 200}}},                                             // 2807 defaultSet
	{Rule: 186, Edges: []Edge{{Kind: Call, Target: 2809, Callee: 138}}},                                            // 2808 defaultSet
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 373}}},                                                          // 2809 defaultSet
	{Rule: 187, Edges: []Edge{{Kind: Call, Target: 2812, Callee: 188}}},                                            // 2810 construction
	{Rule: 187, Edges: []Edge{{Kind: Step, Target: 2810}, {Kind: Step, Target: 2812}}},                             // 2811 construction
	{Rule: 187, Edges: []Edge{{Kind: Step, Target: 2814}}},                                                         // 2812 construction
	{Rule: 187, Edges: []Edge{{Kind: Call, Target: 2815, Callee: 190}}},                                            // 2813 construction
	{Rule: 187, Edges: []Edge{{Kind: Step, Target: 2813}, {Kind: Step, Target: 2815}}},                             // 2814 construction
	{Rule: 187, Edges: []Edge{{Kind: Step, Target: 2817}}},                                                         // 2815 construction
	{Rule: 187, Edges: []Edge{{Kind: Call, Target: 2818, Callee: 182}}},                                            // 2816 construction
	{Rule: 187, Edges: []Edge{{Kind: Step, Target: 2816}, {Kind: Step, Target: 2818}}},                             // 2817 construction
	{Rule: 187, Edges: []Edge{{Kind: Step, Target: 2820}}},                                                         // 2818 construction
	{Rule: 187, Edges: []Edge{{Kind: Call, Target: 2821, Callee: 193}}},                                            // 2819 construction
	{Rule: 187, Edges: []Edge{{Kind: Step, Target: 2819}, {Kind: Step, Target: 2821}}},                             // 2820 construction
	{Rule: 187, Edges: []Edge{{Kind: Step, Target: 375}}},                                                          // 2821 construction
	{Rule: 188, Edges: []Edge{{Kind: Accept, Target: 2843, Set: 276}}},                                             // 2822 inherit
	{Rule: 188, Edges: []Edge{{Kind: Accept, Target: 2833, Set: 277}}},                                             // 2823 inherit
	{Rule: 188, Edges: []Edge{{Kind: Accept, Target: 2825, Set: 278}}},                                             // 2824 inherit
	{Rule: 188, Edges: []Edge{{Kind: Call, Target: 2830, Callee: 363}}},                                            // 2825 inherit
	{Rule: 188, Edges: []Edge{{Kind: Accept, Target: 2827, Set: 42}}},                                              // 2826 inherit
	{Rule: 188, Edges: []Edge{{Kind: Call, Target: 2829, Callee: 363}}},                                            // 2827 inherit
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2826}}},                                                         // 2828 inherit
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2832}}},                                                         // 2829 inherit
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2828}, {Kind: Step, Target: 2831}}},                             // 2830 inherit
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2834}}},                                                         // 2831 inherit
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2830}}},                                                         // 2832 inherit
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2824}, {Kind: Step, Target: 2834}}},                             // 2833 inherit
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2844}}},                                                         // 2834 inherit
	{Rule: 188, Edges: []Edge{{Kind: Call, Target: 2840, Callee: 189}}},                                            // 2835 inherit
	{Rule: 188, Edges: []Edge{{Kind: Accept, Target: 2837, Set: 42}}},                                              // 2836 inherit
	{Rule: 188, Edges: []Edge{{Kind: Call, Target: 2839, Callee: 189}}},                                            // 2837 inherit
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2836}}},                                                         // 2838 inherit
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2842}}},                                                         // 2839 inherit
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2838}, {Kind: Step, Target: 2841}}},                             // 2840 inherit
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2844}}},                                                         // 2841 inherit
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2840}}},                                                         // 2842 inherit
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2823}, {Kind: Step, Target: 2835}}},                             // 2843 inherit
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 377}}},                                                          // 2844 inherit
	{Rule: 189, Edges: []Edge{{Kind: Call, Target: 2848, Callee: 363}}},                                            // 2845 inheritItem
	{Rule: 189, Edges: []Edge{{Kind: Accept, Target: 2847, Set: 279}}},                                             // 2846 inheritItem
	{Rule: 189, Edges: []Edge{{Kind: Accept, Target: 2849, Set: 45}}},                                              // 2847 inheritItem
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2846}, {Kind: Step, Target: 2849}}},                             // 2848 inheritItem
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 379}}},                                                          // 2849 inheritItem
	{Rule: 190, Edges: []Edge{{Kind: Accept, Target: 2851, Set: 16}}},                                              // 2850 setClause
	{Rule: 190, Edges: []Edge{{Kind: Call, Target: 2856, Callee: 191}}},                                            // 2851 setClause
	{Rule: 190, Edges: []Edge{{Kind: Accept, Target: 2853, Set: 42}}},                                              // 2852 setClause
	{Rule: 190, Edges: []Edge{{Kind: Call, Target: 2855, Callee: 191}}},                                            // 2853 setClause
	{Rule: 190, Edges: []Edge{{Kind: Step, Target: 2852}}},                                                         // 2854 setClause
	{Rule: 190, Edges: []Edge{{Kind: Step, Target: 2858}}},                                                         // 2855 setClause
	{Rule: 190, Edges: []Edge{{Kind: Step, Target: 2854}, {Kind: Step, Target: 2857}}},                             // 2856 setClause
	{Rule: 190, Edges: []Edge{{Kind: Step, Target: 381}}},                                                          // 2857 setClause
	{Rule: 190, Edges: []Edge{{Kind: Step, Target: 2856}}},                                                         // 2858 setClause
	{Rule: 191, Edges: []Edge{{Kind: Call, Target: 2860, Callee: 192}}},                                            // 2859 assignment
	{Rule: 191, Edges: []Edge{{Kind: Accept, Target: 2861, Set: 200}}},                                             // 2860 assignment
	{Rule: 191, Edges: []Edge{{Kind: Call, Target: 2862, Callee: 138}}},                                            // 2861 assignment
	{Rule: 191, Edges: []Edge{{Kind: Step, Target: 383}}},                                                          // 2862 assignment
	{Rule: 192, Edges: []Edge{{Kind: Call, Target: 2868, Callee: 363}}},                                            // 2863 setTarget
	{Rule: 192, Edges: []Edge{{Kind: Accept, Target: 2865, Set: 280}}},                                             // 2864 setTarget
	{Rule: 192, Edges: []Edge{{Kind: Accept, Target: 2866, Set: 253}}},                                             // 2865 setTarget
	{Rule: 192, Edges: []Edge{{Kind: Call, Target: 2868, Callee: 363}}},                                            // 2866 setTarget
	{Rule: 192, Edges: []Edge{{Kind: Step, Target: 2863}, {Kind: Step, Target: 2864}}},                             // 2867 setTarget
	{Rule: 192, Edges: []Edge{{Kind: Step, Target: 385}}},                                                          // 2868 setTarget
	{Rule: 193, Edges: []Edge{{Kind: Accept, Target: 2870, Set: 281}}},                                             // 2869 invokeClause
	{Rule: 193, Edges: []Edge{{Kind: Call, Target: 2875, Callee: 194}}},                                            // 2870 invokeClause
	{Rule: 193, Edges: []Edge{{Kind: Accept, Target: 2872, Set: 42}}},                                              // 2871 invokeClause
	{Rule: 193, Edges: []Edge{{Kind: Call, Target: 2874, Callee: 194}}},                                            // 2872 invokeClause
	{Rule: 193, Edges: []Edge{{Kind: Step, Target: 2871}}},                                                         // 2873 invokeClause
	{Rule: 193, Edges: []Edge{{Kind: Step, Target: 2877}}},                                                         // 2874 invokeClause
	{Rule: 193, Edges: []Edge{{Kind: Step, Target: 2873}, {Kind: Step, Target: 2876}}},                             // 2875 invokeClause
	{Rule: 193, Edges: []Edge{{Kind: Step, Target: 387}}},                                                          // 2876 invokeClause
	{Rule: 193, Edges: []Edge{{Kind: Step, Target: 2875}}},                                                         // 2877 invokeClause
	{Rule: 194, Edges: []Edge{{Kind: Call, Target: 2879, Callee: 146}}},                                            // 2878 invocation
	{Rule: 194, Edges: []Edge{{Kind: Accept, Target: 2880, Set: 41}}},                                              // 2879 invocation
	{Rule: 194, Edges: []Edge{{Kind: Call, Target: 2881, Callee: 147}}},                                            // 2880 invocation
	{Rule: 194, Edges: []Edge{{Kind: Accept, Target: 2882, Set: 43}}},                                              // 2881 invocation
	{Rule: 194, Edges: []Edge{{Kind: Step, Target: 389}}},                                                          // 2882 invocation
	{Rule: 195, Edges: []Edge{{Kind: Accept, Target: 2892, Set: 282}}},                                             // 2883 flush
	{Rule: 195, Edges: []Edge{{Kind: Accept, Target: 2885, Set: 283}}},                                             // 2884 flush
	{Rule: 195, Edges: []Edge{{Kind: Call, Target: 2886, Callee: 164}}},                                            // 2885 flush
	{Rule: 195, Edges: []Edge{{Kind: Accept, Target: 2887, Set: 86}}},                                              // 2886 flush
	{Rule: 195, Edges: []Edge{{Kind: Accept, Target: 2888, Set: 173}}},                                             // 2887 flush
	{Rule: 195, Edges: []Edge{{Kind: Accept, Target: 2889, Set: 269}}},                                             // 2888 flush
	{Rule: 195, Edges: []Edge{{Kind: Call, Target: 2890, Callee: 166}}},                                            // 2889 flush
	{Rule: 195, Edges: []Edge{{Kind: Step, Target: 2893}}},                                                         // 2890 flush
	{Rule: 195, Edges: []Edge{{Kind: Accept, Target: 2893, Set: 284}}},                                             // 2891 flush
	{Rule: 195, Edges: []Edge{{Kind: Step, Target: 2884}, {Kind: Step, Target: 2891}}},                             // 2892 flush
	{Rule: 195, Edges: []Edge{{Kind: Step, Target: 391}}},                                                          // 2893 flush
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2895, Set: 285}}},                                             // 2894 retry
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2896, Set: 162}}},                                             // 2895 retry
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2897, Set: 286}}},                                             // 2896 retry
	{Rule: 196, Edges: []Edge{{Kind: Call, Target: 2898, Callee: 164}}},                                            // 2897 retry
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2899, Set: 86}}},                                              // 2898 retry
	{Rule: 196, Edges: []Edge{{Kind: Call, Target: 2900, Callee: 164}}},                                            // 2899 retry
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 393}}},                                                          // 2900 retry
	{Rule: 197, Edges: []Edge{{Kind: Accept, Target: 2902, Set: 287}}},                                             // 2901 ackTimeout
	{Rule: 197, Edges: []Edge{{Kind: Accept, Target: 2903, Set: 119}}},                                             // 2902 ackTimeout
	{Rule: 197, Edges: []Edge{{Kind: Call, Target: 2904, Callee: 164}}},                                            // 2903 ackTimeout
	{Rule: 197, Edges: []Edge{{Kind: Step, Target: 395}}},                                                          // 2904 ackTimeout
	{Rule: 198, Edges: []Edge{{Kind: Accept, Target: 2908, Set: 288}}},                                             // 2905 ackWindow
	{Rule: 198, Edges: []Edge{{Kind: Call, Target: 2908, Callee: 199}}},                                            // 2906 ackWindow
	{Rule: 198, Edges: []Edge{{Kind: Step, Target: 2905}, {Kind: Step, Target: 2906}}},                             // 2907 ackWindow
	{Rule: 198, Edges: []Edge{{Kind: Step, Target: 397}}},                                                          // 2908 ackWindow
	{Rule: 199, Edges: []Edge{{Kind: Accept, Target: 2912, Set: 289}}},                                             // 2909 parallel
	{Rule: 199, Edges: []Edge{{Kind: Accept, Target: 2911, Set: 86}}},                                              // 2910 parallel
	{Rule: 199, Edges: []Edge{{Kind: Call, Target: 2913, Callee: 162}}},                                            // 2911 parallel
	{Rule: 199, Edges: []Edge{{Kind: Step, Target: 2910}, {Kind: Step, Target: 2913}}},                             // 2912 parallel
	{Rule: 199, Edges: []Edge{{Kind: Step, Target: 399}}},                                                          // 2913 parallel
	{Rule: 200, Edges: []Edge{{Kind: Accept, Target: 2915, Set: 33}}},                                              // 2914 messageError
	{Rule: 200, Edges: []Edge{{Kind: Accept, Target: 2916, Set: 74}}},                                              // 2915 messageError
	{Rule: 200, Edges: []Edge{{Kind: Accept, Target: 2931, Set: 290}}},                                             // 2916 messageError
	{Rule: 200, Edges: []Edge{{Kind: Accept, Target: 2932, Set: 291}}},                                             // 2917 messageError
	{Rule: 200, Edges: []Edge{{Kind: Accept, Target: 2932, Set: 292}}},                                             // 2918 messageError
	{Rule: 200, Edges: []Edge{{Kind: Accept, Target: 2920, Set: 124}}},                                             // 2919 messageError
	{Rule: 200, Edges: []Edge{{Kind: Accept, Target: 2921, Set: 29}}},                                              // 2920 messageError
	{Rule: 200, Edges: []Edge{{Kind: Call, Target: 2922, Callee: 380}}},                                            // 2921 messageError
	{Rule: 200, Edges: []Edge{{Kind: Accept, Target: 2923, Set: 16}}},                                              // 2922 messageError
	{Rule: 200, Edges: []Edge{{Kind: Call, Target: 2928, Callee: 201}}},                                            // 2923 messageError
	{Rule: 200, Edges: []Edge{{Kind: Accept, Target: 2925, Set: 42}}},                                              // 2924 messageError
	{Rule: 200, Edges: []Edge{{Kind: Call, Target: 2927, Callee: 201}}},                                            // 2925 messageError
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 2924}}},                                                         // 2926 messageError
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 2930}}},                                                         // 2927 messageError
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 2926}, {Kind: Step, Target: 2929}}},                             // 2928 messageError
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 2932}}},                                                         // 2929 messageError
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 2928}}},                                                         // 2930 messageError
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 2917}, {Kind: Step, Target: 2918}, {Kind: Step, Target: 2919}}}, // 2931 messageError
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 401}}},                                                          // 2932 messageError
	{Rule: 201, Edges: []Edge{{Kind: Call, Target: 2934, Callee: 363}}},                                            // 2933 errorSet
	{Rule: 201, Edges: []Edge{{Kind: Accept, Target: 2935, Set: 200}}},                                             // 2934 errorSet
	{Rule: 201, Edges: []Edge{{Kind: Call, Target: 2936, Callee: 138}}},                                            // 2935 errorSet
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 403}}},                                                          // 2936 errorSet
	{Rule: 202, Edges: []Edge{{Kind: Accept, Target: 2938, Set: 33}}},                                              // 2937 generalError
	{Rule: 202, Edges: []Edge{{Kind: Accept, Target: 2939, Set: 293}}},                                             // 2938 generalError
	{Rule: 202, Edges: []Edge{{Kind: Accept, Target: 2940, Set: 290}}},                                             // 2939 generalError
	{Rule: 202, Edges: []Edge{{Kind: Accept, Target: 2941, Set: 294}}},                                             // 2940 generalError
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 405}}},                                                          // 2941 generalError
	{Rule: 203, Edges: []Edge{{Kind: Accept, Target: 2943, Set: 29}}},                                              // 2942 route
	{Rule: 203, Edges: []Edge{{Kind: Call, Target: 2946, Callee: 380}}},                                            // 2943 route
	{Rule: 203, Edges: []Edge{{Kind: Call, Target: 2946, Callee: 204}}},                                            // 2944 route
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2942}, {Kind: Step, Target: 2944}}},                             // 2945 route
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2947}}},                                                         // 2946 route
	{Rule: 203, Edges: []Edge{{Kind: Call, Target: 2949, Callee: 187}}},                                            // 2947 route
	{Rule: 203, Edges: []Edge{{Kind: Call, Target: 2950, Callee: 195}}},                                            // 2948 route
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2948}, {Kind: Step, Target: 2950}}},                             // 2949 route
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2952}}},                                                         // 2950 route
	{Rule: 203, Edges: []Edge{{Kind: Call, Target: 2953, Callee: 200}}},                                            // 2951 route
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2951}, {Kind: Step, Target: 2953}}},                             // 2952 route
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 407}}},                                                          // 2953 route
	{Rule: 204, Edges: []Edge{{Kind: Accept, Target: 2955, Set: 295}}},                                             // 2954 into
	{Rule: 204, Edges: []Edge{{Kind: Call, Target: 2957, Callee: 366}}},                                            // 2955 into
	{Rule: 204, Edges: []Edge{{Kind: Accept, Target: 2958, Set: 136}}},                                             // 2956 into
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 2956}, {Kind: Step, Target: 2958}}},                             // 2957 into
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 409}}},                                                          // 2958 into
	{Rule: 205, Edges: []Edge{{Kind: Accept, Target: 2960, Set: 29}}},                                              // 2959 entryRoute
	{Rule: 205, Edges: []Edge{{Kind: Call, Target: 2963, Callee: 380}}},                                            // 2960 entryRoute
	{Rule: 205, Edges: []Edge{{Kind: Call, Target: 2963, Callee: 204}}},                                            // 2961 entryRoute
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2959}, {Kind: Step, Target: 2961}}},                             // 2962 entryRoute
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2964}}},                                                         // 2963 entryRoute
	{Rule: 205, Edges: []Edge{{Kind: Call, Target: 2966, Callee: 187}}},                                            // 2964 entryRoute
	{Rule: 205, Edges: []Edge{{Kind: Call, Target: 2967, Callee: 206}}},                                            // 2965 entryRoute
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2965}, {Kind: Step, Target: 2967}}},                             // 2966 entryRoute
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2969}}},                                                         // 2967 entryRoute
	{Rule: 205, Edges: []Edge{{Kind: Call, Target: 2970, Callee: 195}}},                                            // 2968 entryRoute
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2968}, {Kind: Step, Target: 2970}}},                             // 2969 entryRoute
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2972}}},                                                         // 2970 entryRoute
	{Rule: 205, Edges: []Edge{{Kind: Call, Target: 2973, Callee: 200}}},                                            // 2971 entryRoute
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2971}, {Kind: Step, Target: 2973}}},                             // 2972 entryRoute
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 411}}},                                                          // 2973 entryRoute
	{Rule: 206, Edges: []Edge{{Kind: Accept, Target: 2975, Set: 271}}},                                             // 2974 entryBranch
	{Rule: 206, Edges: []Edge{{Kind: Accept, Target: 2976, Set: 139}}},                                             // 2975 entryBranch
	{Rule: 206, Edges: []Edge{{Kind: Call, Target: 2986, Callee: 379}}},                                            // 2976 entryBranch
	{Rule: 206, Edges: []Edge{{Kind: Accept, Target: 2978, Set: 16}}},                                              // 2977 entryBranch
	{Rule: 206, Edges: []Edge{{Kind: Call, Target: 2983, Callee: 207}}},                                            // 2978 entryBranch
	{Rule: 206, Edges: []Edge{{Kind: Accept, Target: 2980, Set: 42}}},                                              // 2979 entryBranch
	{Rule: 206, Edges: []Edge{{Kind: Call, Target: 2982, Callee: 207}}},                                            // 2980 entryBranch
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2979}}},                                                         // 2981 entryBranch
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2985}}},                                                         // 2982 entryBranch
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2981}, {Kind: Step, Target: 2984}}},                             // 2983 entryBranch
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2987}}},                                                         // 2984 entryBranch
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2983}}},                                                         // 2985 entryBranch
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2977}, {Kind: Step, Target: 2987}}},                             // 2986 entryBranch
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2990}}},                                                         // 2987 entryBranch
	{Rule: 206, Edges: []Edge{{Kind: Accept, Target: 2990, Set: 272}}},                                             // 2988 entryBranch
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2974}, {Kind: Step, Target: 2988}}},                             // 2989 entryBranch
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 413}}},                                                          // 2990 entryBranch
	{Rule: 207, Edges: []Edge{{Kind: Call, Target: 2996, Callee: 363}}},                                            // 2991 branchSet
	{Rule: 207, Edges: []Edge{{Kind: Accept, Target: 2993, Set: 128}}},                                             // 2992 branchSet
	{Rule: 207, Edges: []Edge{{Kind: Accept, Target: 2994, Set: 253}}},                                             // 2993 branchSet
	{Rule: 207, Edges: []Edge{{Kind: Call, Target: 2996, Callee: 363}}},                                            // 2994 branchSet
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 2991}, {Kind: Step, Target: 2992}}},                             // 2995 branchSet
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 2997}}},                                                         // 2996 branchSet
	{Rule: 207, Edges: []Edge{{Kind: Accept, Target: 2998, Set: 200}}},                                             // 2997 branchSet
	{Rule: 207, Edges: []Edge{{Kind: Call, Target: 2999, Callee: 138}}},                                            // 2998 branchSet
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 415}}},                                                          // 2999 branchSet
	{Rule: 208, Edges: []Edge{{Kind: Accept, Target: 3001, Set: 29}}},                                              // 3000 setRoute
	{Rule: 208, Edges: []Edge{{Kind: Call, Target: 3004, Callee: 380}}},                                            // 3001 setRoute
	{Rule: 208, Edges: []Edge{{Kind: Call, Target: 3004, Callee: 204}}},                                            // 3002 setRoute
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 3000}, {Kind: Step, Target: 3002}}},                             // 3003 setRoute
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 3005}}},                                                         // 3004 setRoute
	{Rule: 208, Edges: []Edge{{Kind: Call, Target: 3007, Callee: 190}}},                                            // 3005 setRoute
	{Rule: 208, Edges: []Edge{{Kind: Call, Target: 3008, Callee: 182}}},                                            // 3006 setRoute
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 3006}, {Kind: Step, Target: 3008}}},                             // 3007 setRoute
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 3010}}},                                                         // 3008 setRoute
	{Rule: 208, Edges: []Edge{{Kind: Call, Target: 3011, Callee: 195}}},                                            // 3009 setRoute
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 3009}, {Kind: Step, Target: 3011}}},                             // 3010 setRoute
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 3013}}},                                                         // 3011 setRoute
	{Rule: 208, Edges: []Edge{{Kind: Call, Target: 3014, Callee: 200}}},                                            // 3012 setRoute
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 3012}, {Kind: Step, Target: 3014}}},                             // 3013 setRoute
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 417}}},                                                          // 3014 setRoute
	{Rule: 209, Edges: []Edge{{Kind: Accept, Target: 3016, Set: 29}}},                                              // 3015 windowRoute
	{Rule: 209, Edges: []Edge{{Kind: Call, Target: 3019, Callee: 380}}},                                            // 3016 windowRoute
	{Rule: 209, Edges: []Edge{{Kind: Call, Target: 3019, Callee: 204}}},                                            // 3017 windowRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 3015}, {Kind: Step, Target: 3017}}},                             // 3018 windowRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 3020}}},                                                         // 3019 windowRoute
	{Rule: 209, Edges: []Edge{{Kind: Call, Target: 3022, Callee: 190}}},                                            // 3020 windowRoute
	{Rule: 209, Edges: []Edge{{Kind: Call, Target: 3023, Callee: 182}}},                                            // 3021 windowRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 3021}, {Kind: Step, Target: 3023}}},                             // 3022 windowRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 3025}}},                                                         // 3023 windowRoute
	{Rule: 209, Edges: []Edge{{Kind: Call, Target: 3026, Callee: 242}}},                                            // 3024 windowRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 3024}, {Kind: Step, Target: 3026}}},                             // 3025 windowRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 3028}}},                                                         // 3026 windowRoute
	{Rule: 209, Edges: []Edge{{Kind: Call, Target: 3029, Callee: 200}}},                                            // 3027 windowRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 3027}, {Kind: Step, Target: 3029}}},                             // 3028 windowRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 419}}},                                                          // 3029 windowRoute
	{Rule: 210, Edges: []Edge{{Kind: Accept, Target: 3031, Set: 29}}},                                              // 3030 wasmRoute
	{Rule: 210, Edges: []Edge{{Kind: Call, Target: 3033, Callee: 380}}},                                            // 3031 wasmRoute
	{Rule: 210, Edges: []Edge{{Kind: Call, Target: 3034, Callee: 190}}},                                            // 3032 wasmRoute
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3032}, {Kind: Step, Target: 3034}}},                             // 3033 wasmRoute
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3036}}},                                                         // 3034 wasmRoute
	{Rule: 210, Edges: []Edge{{Kind: Call, Target: 3037, Callee: 182}}},                                            // 3035 wasmRoute
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3035}, {Kind: Step, Target: 3037}}},                             // 3036 wasmRoute
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3039}}},                                                         // 3037 wasmRoute
	{Rule: 210, Edges: []Edge{{Kind: Call, Target: 3040, Callee: 200}}},                                            // 3038 wasmRoute
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3038}, {Kind: Step, Target: 3040}}},                             // 3039 wasmRoute
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 421}}},                                                          // 3040 wasmRoute
	{Rule: 211, Edges: []Edge{{Kind: Accept, Target: 3042, Set: 29}}},                                              // 3041 addedRoute
	{Rule: 211, Edges: []Edge{{Kind: Call, Target: 3043, Callee: 380}}},                                            // 3042 addedRoute
	{Rule: 211, Edges: []Edge{{Kind: Call, Target: 3045, Callee: 187}}},                                            // 3043 addedRoute
	{Rule: 211, Edges: []Edge{{Kind: Call, Target: 3046, Callee: 195}}},                                            // 3044 addedRoute
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 3044}, {Kind: Step, Target: 3046}}},                             // 3045 addedRoute
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 3048}}},                                                         // 3046 addedRoute
	{Rule: 211, Edges: []Edge{{Kind: Call, Target: 3049, Callee: 200}}},                                            // 3047 addedRoute
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 3047}, {Kind: Step, Target: 3049}}},                             // 3048 addedRoute
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 423}}},                                                          // 3049 addedRoute
	{Rule: 212, Edges: []Edge{{Kind: Accept, Target: 3051, Set: 29}}},                                              // 3050 addedEntryRoute
	{Rule: 212, Edges: []Edge{{Kind: Call, Target: 3052, Callee: 380}}},                                            // 3051 addedEntryRoute
	{Rule: 212, Edges: []Edge{{Kind: Call, Target: 3054, Callee: 187}}},                                            // 3052 addedEntryRoute
	{Rule: 212, Edges: []Edge{{Kind: Call, Target: 3055, Callee: 206}}},                                            // 3053 addedEntryRoute
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 3053}, {Kind: Step, Target: 3055}}},                             // 3054 addedEntryRoute
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 3057}}},                                                         // 3055 addedEntryRoute
	{Rule: 212, Edges: []Edge{{Kind: Call, Target: 3058, Callee: 195}}},                                            // 3056 addedEntryRoute
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 3056}, {Kind: Step, Target: 3058}}},                             // 3057 addedEntryRoute
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 3060}}},                                                         // 3058 addedEntryRoute
	{Rule: 212, Edges: []Edge{{Kind: Call, Target: 3061, Callee: 200}}},                                            // 3059 addedEntryRoute
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 3059}, {Kind: Step, Target: 3061}}},                             // 3060 addedEntryRoute
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 425}}},                                                          // 3061 addedEntryRoute
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3063, Set: 29}}},                                              // 3062 addedSetRoute
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 3064, Callee: 380}}},                                            // 3063 addedSetRoute
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 3066, Callee: 190}}},                                            // 3064 addedSetRoute
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 3067, Callee: 182}}},                                            // 3065 addedSetRoute
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 3065}, {Kind: Step, Target: 3067}}},                             // 3066 addedSetRoute
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 3069}}},                                                         // 3067 addedSetRoute
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 3070, Callee: 195}}},                                            // 3068 addedSetRoute
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 3068}, {Kind: Step, Target: 3070}}},                             // 3069 addedSetRoute
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 3072}}},                                                         // 3070 addedSetRoute
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 3073, Callee: 200}}},                                            // 3071 addedSetRoute
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 3071}, {Kind: Step, Target: 3073}}},                             // 3072 addedSetRoute
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 427}}},                                                          // 3073 addedSetRoute
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 3075, Set: 181}}},                                             // 3074 createReingestor
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 3076, Callee: 365}}},                                            // 3075 createReingestor
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 3077, Set: 31}}},                                              // 3076 createReingestor
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 3079, Callee: 178}}},                                            // 3077 createReingestor
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 3080, Callee: 181}}},                                            // 3078 createReingestor
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3078}, {Kind: Step, Target: 3080}}},                             // 3079 createReingestor
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3084}}},                                                         // 3080 createReingestor
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 3083, Callee: 184}}},                                            // 3081 createReingestor
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3081}}},                                                         // 3082 createReingestor
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3086}}},                                                         // 3083 createReingestor
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3082}, {Kind: Step, Target: 3085}}},                             // 3084 createReingestor
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3088}}},                                                         // 3085 createReingestor
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3084}}},                                                         // 3086 createReingestor
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 3089, Callee: 205}}},                                            // 3087 createReingestor
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3087}}},                                                         // 3088 createReingestor
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3090}}},                                                         // 3089 createReingestor
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3088}, {Kind: Step, Target: 3091}}},                             // 3090 createReingestor
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 429}}},                                                          // 3091 createReingestor
	{Rule: 215, Edges: []Edge{{Kind: Accept, Target: 3093, Set: 181}}},                                             // 3092 alterReingestor
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 3094, Callee: 382}}},                                            // 3093 alterReingestor
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 3099, Callee: 216}}},                                            // 3094 alterReingestor
	{Rule: 215, Edges: []Edge{{Kind: Accept, Target: 3096, Set: 42}}},                                              // 3095 alterReingestor
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 3098, Callee: 216}}},                                            // 3096 alterReingestor
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3095}}},                                                         // 3097 alterReingestor
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3101}}},                                                         // 3098 alterReingestor
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3097}, {Kind: Step, Target: 3100}}},                             // 3099 alterReingestor
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 431}}},                                                          // 3100 alterReingestor
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3099}}},                                                         // 3101 alterReingestor
	{Rule: 216, Edges: []Edge{{Kind: Call, Target: 3107, Callee: 217}}},                                            // 3102 reingestorOperation
	{Rule: 216, Edges: []Edge{{Kind: Accept, Target: 3104, Set: 296}}},                                             // 3103 reingestorOperation
	{Rule: 216, Edges: []Edge{{Kind: Accept, Target: 3105, Set: 297}}},                                             // 3104 reingestorOperation
	{Rule: 216, Edges: []Edge{{Kind: Call, Target: 3107, Callee: 212}}},                                            // 3105 reingestorOperation
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 3102}, {Kind: Step, Target: 3103}}},                             // 3106 reingestorOperation
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 433}}},                                                          // 3107 reingestorOperation
	{Rule: 217, Edges: []Edge{{Kind: Call, Target: 3137, Callee: 218}}},                                            // 3108 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3110, Set: 16}}},                                              // 3109 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3111, Set: 270}}},                                             // 3110 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Call, Target: 3137, Callee: 182}}},                                            // 3111 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3113, Set: 53}}},                                              // 3112 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3114, Set: 270}}},                                             // 3113 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3137, Set: 199}}},                                             // 3114 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3116, Set: 51}}},                                              // 3115 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3117, Set: 136}}},                                             // 3116 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3118, Set: 137}}},                                             // 3117 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Call, Target: 3119, Callee: 380}}},                                            // 3118 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Call, Target: 3120, Callee: 185}}},                                            // 3119 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Step, Target: 3137}}},                                                         // 3120 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3122, Set: 53}}},                                              // 3121 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3123, Set: 136}}},                                             // 3122 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3124, Set: 137}}},                                             // 3123 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Call, Target: 3137, Callee: 380}}},                                            // 3124 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3126, Set: 2}}},                                               // 3125 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3127, Set: 136}}},                                             // 3126 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3128, Set: 137}}},                                             // 3127 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Call, Target: 3129, Callee: 380}}},                                            // 3128 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3130, Set: 16}}},                                              // 3129 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Call, Target: 3131, Callee: 185}}},                                            // 3130 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Step, Target: 3137}}},                                                         // 3131 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3133, Set: 53}}},                                              // 3132 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3134, Set: 297}}},                                             // 3133 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3135, Set: 29}}},                                              // 3134 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Call, Target: 3137, Callee: 380}}},                                            // 3135 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Step, Target: 3108}, {Kind: Step, Target: 3109}, {Kind: Step, Target: 3112}, {Kind: Step, Target: 3115}, {Kind: Step, Target: 3121}, {Kind: Step, Target: 3125}, {Kind: Step, Target: 3132}}}, // 3136 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Step, Target: 435}}},                              // 3137 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3139, Set: 51}}},                  // 3138 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3140, Set: 31}}},                  // 3139 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3142, Callee: 380}}},                // 3140 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3143, Callee: 182}}},                // 3141 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3141}, {Kind: Step, Target: 3143}}}, // 3142 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3163}}},                             // 3143 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3145, Set: 53}}},                  // 3144 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3146, Set: 31}}},                  // 3145 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3163, Callee: 380}}},                // 3146 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3148, Set: 2}}},                   // 3147 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3149, Set: 31}}},                  // 3148 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3154, Callee: 380}}},                // 3149 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3151, Set: 16}}},                  // 3150 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3155, Callee: 182}}},                // 3151 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3153, Set: 53}}},                  // 3152 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3155, Set: 199}}},                 // 3153 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3150}, {Kind: Step, Target: 3152}}}, // 3154 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3163}}},                             // 3155 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3157, Set: 16}}},                  // 3156 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3163, Callee: 180}}},                // 3157 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3159, Set: 53}}},                  // 3158 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3163, Set: 268}}},                 // 3159 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3161, Set: 16}}},                  // 3160 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3163, Callee: 161}}},                // 3161 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3138}, {Kind: Step, Target: 3144}, {Kind: Step, Target: 3147}, {Kind: Step, Target: 3156}, {Kind: Step, Target: 3158}, {Kind: Step, Target: 3160}}}, // 3162 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 437}}},                                                          // 3163 inputOperation
	{Rule: 219, Edges: []Edge{{Kind: Accept, Target: 3165, Set: 177}}},                                             // 3164 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Call, Target: 3166, Callee: 365}}},                                            // 3165 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Accept, Target: 3167, Set: 31}}},                                              // 3166 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Call, Target: 3169, Callee: 178}}},                                            // 3167 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Call, Target: 3170, Callee: 181}}},                                            // 3168 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3168}, {Kind: Step, Target: 3170}}},                             // 3169 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3172}}},                                                         // 3170 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Call, Target: 3173, Callee: 220}}},                                            // 3171 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3171}, {Kind: Step, Target: 3173}}},                             // 3172 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3175}}},                                                         // 3173 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Call, Target: 3176, Callee: 183}}},                                            // 3174 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3174}, {Kind: Step, Target: 3176}}},                             // 3175 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3180}}},                                                         // 3176 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Call, Target: 3179, Callee: 184}}},                                            // 3177 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3177}}},                                                         // 3178 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3182}}},                                                         // 3179 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3178}, {Kind: Step, Target: 3181}}},                             // 3180 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3184}}},                                                         // 3181 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3180}}},                                                         // 3182 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Call, Target: 3185, Callee: 203}}},                                            // 3183 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3183}}},                                                         // 3184 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3186}}},                                                         // 3185 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3184}, {Kind: Step, Target: 3187}}},                             // 3186 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 439}}},                                                          // 3187 createJunction
	{Rule: 220, Edges: []Edge{{Kind: Accept, Target: 3189, Set: 298}}},                                             // 3188 unnest
	{Rule: 220, Edges: []Edge{{Kind: Call, Target: 3194, Callee: 221}}},                                            // 3189 unnest
	{Rule: 220, Edges: []Edge{{Kind: Accept, Target: 3191, Set: 42}}},                                              // 3190 unnest
	{Rule: 220, Edges: []Edge{{Kind: Call, Target: 3193, Callee: 221}}},                                            // 3191 unnest
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 3190}}},                                                         // 3192 unnest
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 3196}}},                                                         // 3193 unnest
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 3192}, {Kind: Step, Target: 3195}}},                             // 3194 unnest
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 441}}},                                                          // 3195 unnest
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 3194}}},                                                         // 3196 unnest
	{Rule: 221, Edges: []Edge{{Kind: Call, Target: 3200, Callee: 368}}},                                            // 3197 unnestedList
	{Rule: 221, Edges: []Edge{{Kind: Accept, Target: 3199, Set: 89}}},                                              // 3198 unnestedList
	{Rule: 221, Edges: []Edge{{Kind: Call, Target: 3201, Callee: 367}}},                                            // 3199 unnestedList
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3198}, {Kind: Step, Target: 3201}}},                             // 3200 unnestedList
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 443}}},                                                          // 3201 unnestedList
	{Rule: 222, Edges: []Edge{{Kind: Accept, Target: 3203, Set: 178}}},                                             // 3202 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Call, Target: 3204, Callee: 365}}},                                            // 3203 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Accept, Target: 3205, Set: 31}}},                                              // 3204 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Call, Target: 3207, Callee: 178}}},                                            // 3205 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Call, Target: 3208, Callee: 181}}},                                            // 3206 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3206}, {Kind: Step, Target: 3208}}},                             // 3207 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3209}}},                                                         // 3208 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Call, Target: 3210, Callee: 223}}},                                            // 3209 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Call, Target: 3212, Callee: 224}}},                                            // 3210 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Call, Target: 3213, Callee: 183}}},                                            // 3211 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3211}, {Kind: Step, Target: 3213}}},                             // 3212 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3217}}},                                                         // 3213 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Call, Target: 3216, Callee: 184}}},                                            // 3214 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3214}}},                                                         // 3215 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3219}}},                                                         // 3216 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3215}, {Kind: Step, Target: 3218}}},                             // 3217 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3221}}},                                                         // 3218 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3217}}},                                                         // 3219 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Call, Target: 3222, Callee: 203}}},                                            // 3220 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3220}}},                                                         // 3221 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3223}}},                                                         // 3222 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3221}, {Kind: Step, Target: 3224}}},                             // 3223 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 445}}},                                                          // 3224 createDeduplicator
	{Rule: 223, Edges: []Edge{{Kind: Accept, Target: 3226, Set: 299}}},                                             // 3225 deduplicateOn
	{Rule: 223, Edges: []Edge{{Kind: Accept, Target: 3227, Set: 33}}},                                              // 3226 deduplicateOn
	{Rule: 223, Edges: []Edge{{Kind: Call, Target: 3232, Callee: 138}}},                                            // 3227 deduplicateOn
	{Rule: 223, Edges: []Edge{{Kind: Accept, Target: 3229, Set: 42}}},                                              // 3228 deduplicateOn
	{Rule: 223, Edges: []Edge{{Kind: Call, Target: 3231, Callee: 138}}},                                            // 3229 deduplicateOn
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 3228}}},                                                         // 3230 deduplicateOn
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 3234}}},                                                         // 3231 deduplicateOn
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 3230}, {Kind: Step, Target: 3233}}},                             // 3232 deduplicateOn
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 447}}},                                                          // 3233 deduplicateOn
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 3232}}},                                                         // 3234 deduplicateOn
	{Rule: 224, Edges: []Edge{{Kind: Accept, Target: 3236, Set: 86}}},                                              // 3235 maxTime
	{Rule: 224, Edges: []Edge{{Kind: Accept, Target: 3237, Set: 22}}},                                              // 3236 maxTime
	{Rule: 224, Edges: []Edge{{Kind: Call, Target: 3238, Callee: 164}}},                                            // 3237 maxTime
	{Rule: 224, Edges: []Edge{{Kind: Step, Target: 449}}},                                                          // 3238 maxTime
	{Rule: 225, Edges: []Edge{{Kind: Accept, Target: 3240, Set: 182}}},                                             // 3239 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3241, Callee: 365}}},                                            // 3240 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Accept, Target: 3242, Set: 31}}},                                              // 3241 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3244, Callee: 178}}},                                            // 3242 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3245, Callee: 181}}},                                            // 3243 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3243}, {Kind: Step, Target: 3245}}},                             // 3244 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3246}}},                                                         // 3245 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3247, Callee: 226}}},                                            // 3246 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3249, Callee: 224}}},                                            // 3247 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3250, Callee: 183}}},                                            // 3248 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3248}, {Kind: Step, Target: 3250}}},                             // 3249 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3254}}},                                                         // 3250 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3253, Callee: 184}}},                                            // 3251 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3251}}},                                                         // 3252 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3256}}},                                                         // 3253 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3252}, {Kind: Step, Target: 3255}}},                             // 3254 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3258}}},                                                         // 3255 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3254}}},                                                         // 3256 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3259, Callee: 203}}},                                            // 3257 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3257}}},                                                         // 3258 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3260}}},                                                         // 3259 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3258}, {Kind: Step, Target: 3261}}},                             // 3260 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 451}}},                                                          // 3261 createReorderer
	{Rule: 226, Edges: []Edge{{Kind: Accept, Target: 3263, Set: 139}}},                                             // 3262 orderBy
	{Rule: 226, Edges: []Edge{{Kind: Call, Target: 3268, Callee: 138}}},                                            // 3263 orderBy
	{Rule: 226, Edges: []Edge{{Kind: Accept, Target: 3265, Set: 42}}},                                              // 3264 orderBy
	{Rule: 226, Edges: []Edge{{Kind: Call, Target: 3267, Callee: 138}}},                                            // 3265 orderBy
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 3264}}},                                                         // 3266 orderBy
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 3270}}},                                                         // 3267 orderBy
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 3266}, {Kind: Step, Target: 3269}}},                             // 3268 orderBy
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 453}}},                                                          // 3269 orderBy
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 3268}}},                                                         // 3270 orderBy
	{Rule: 227, Edges: []Edge{{Kind: Call, Target: 3278, Callee: 217}}},                                            // 3271 processorOperation
	{Rule: 227, Edges: []Edge{{Kind: Accept, Target: 3273, Set: 16}}},                                              // 3272 processorOperation
	{Rule: 227, Edges: []Edge{{Kind: Call, Target: 3278, Callee: 183}}},                                            // 3273 processorOperation
	{Rule: 227, Edges: []Edge{{Kind: Accept, Target: 3275, Set: 296}}},                                             // 3274 processorOperation
	{Rule: 227, Edges: []Edge{{Kind: Accept, Target: 3276, Set: 297}}},                                             // 3275 processorOperation
	{Rule: 227, Edges: []Edge{{Kind: Call, Target: 3278, Callee: 211}}},                                            // 3276 processorOperation
	{Rule: 227, Edges: []Edge{{Kind: Step, Target: 3271}, {Kind: Step, Target: 3272}, {Kind: Step, Target: 3274}}}, // 3277 processorOperation
	{Rule: 227, Edges: []Edge{{Kind: Step, Target: 455}}},                                                          // 3278 processorOperation
	{Rule: 228, Edges: []Edge{{Kind: Accept, Target: 3280, Set: 177}}},                                             // 3279 alterJunction
	{Rule: 228, Edges: []Edge{{Kind: Call, Target: 3281, Callee: 383}}},                                            // 3280 alterJunction
	{Rule: 228, Edges: []Edge{{Kind: Call, Target: 3286, Callee: 227}}},                                            // 3281 alterJunction
	{Rule: 228, Edges: []Edge{{Kind: Accept, Target: 3283, Set: 42}}},                                              // 3282 alterJunction
	{Rule: 228, Edges: []Edge{{Kind: Call, Target: 3285, Callee: 227}}},                                            // 3283 alterJunction
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3282}}},                                                         // 3284 alterJunction
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3288}}},                                                         // 3285 alterJunction
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3284}, {Kind: Step, Target: 3287}}},                             // 3286 alterJunction
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 457}}},                                                          // 3287 alterJunction
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3286}}},                                                         // 3288 alterJunction
	{Rule: 229, Edges: []Edge{{Kind: Accept, Target: 3290, Set: 178}}},                                             // 3289 alterDeduplicator
	{Rule: 229, Edges: []Edge{{Kind: Call, Target: 3291, Callee: 384}}},                                            // 3290 alterDeduplicator
	{Rule: 229, Edges: []Edge{{Kind: Call, Target: 3296, Callee: 230}}},                                            // 3291 alterDeduplicator
	{Rule: 229, Edges: []Edge{{Kind: Accept, Target: 3293, Set: 42}}},                                              // 3292 alterDeduplicator
	{Rule: 229, Edges: []Edge{{Kind: Call, Target: 3295, Callee: 230}}},                                            // 3293 alterDeduplicator
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3292}}},                                                         // 3294 alterDeduplicator
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3298}}},                                                         // 3295 alterDeduplicator
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3294}, {Kind: Step, Target: 3297}}},                             // 3296 alterDeduplicator
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 459}}},                                                          // 3297 alterDeduplicator
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3296}}},                                                         // 3298 alterDeduplicator
	{Rule: 230, Edges: []Edge{{Kind: Call, Target: 3305, Callee: 227}}},                                            // 3299 deduplicatorOperation
	{Rule: 230, Edges: []Edge{{Kind: Accept, Target: 3301, Set: 16}}},                                              // 3300 deduplicatorOperation
	{Rule: 230, Edges: []Edge{{Kind: Call, Target: 3305, Callee: 223}}},                                            // 3301 deduplicatorOperation
	{Rule: 230, Edges: []Edge{{Kind: Accept, Target: 3303, Set: 16}}},                                              // 3302 deduplicatorOperation
	{Rule: 230, Edges: []Edge{{Kind: Call, Target: 3305, Callee: 224}}},                                            // 3303 deduplicatorOperation
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3299}, {Kind: Step, Target: 3300}, {Kind: Step, Target: 3302}}}, // 3304 deduplicatorOperation
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 461}}},                                                          // 3305 deduplicatorOperation
	{Rule: 231, Edges: []Edge{{Kind: Accept, Target: 3307, Set: 182}}},                                             // 3306 alterReorderer
	{Rule: 231, Edges: []Edge{{Kind: Call, Target: 3308, Callee: 385}}},                                            // 3307 alterReorderer
	{Rule: 231, Edges: []Edge{{Kind: Call, Target: 3313, Callee: 232}}},                                            // 3308 alterReorderer
	{Rule: 231, Edges: []Edge{{Kind: Accept, Target: 3310, Set: 42}}},                                              // 3309 alterReorderer
	{Rule: 231, Edges: []Edge{{Kind: Call, Target: 3312, Callee: 232}}},                                            // 3310 alterReorderer
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 3309}}},                                                         // 3311 alterReorderer
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 3315}}},                                                         // 3312 alterReorderer
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 3311}, {Kind: Step, Target: 3314}}},                             // 3313 alterReorderer
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 463}}},                                                          // 3314 alterReorderer
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 3313}}},                                                         // 3315 alterReorderer
	{Rule: 232, Edges: []Edge{{Kind: Call, Target: 3322, Callee: 227}}},                                            // 3316 reordererOperation
	{Rule: 232, Edges: []Edge{{Kind: Accept, Target: 3318, Set: 16}}},                                              // 3317 reordererOperation
	{Rule: 232, Edges: []Edge{{Kind: Call, Target: 3322, Callee: 226}}},                                            // 3318 reordererOperation
	{Rule: 232, Edges: []Edge{{Kind: Accept, Target: 3320, Set: 16}}},                                              // 3319 reordererOperation
	{Rule: 232, Edges: []Edge{{Kind: Call, Target: 3322, Callee: 224}}},                                            // 3320 reordererOperation
	{Rule: 232, Edges: []Edge{{Kind: Step, Target: 3316}, {Kind: Step, Target: 3317}, {Kind: Step, Target: 3319}}}, // 3321 reordererOperation
	{Rule: 232, Edges: []Edge{{Kind: Step, Target: 465}}},                                                          // 3322 reordererOperation
	{Rule: 233, Edges: []Edge{{Kind: Accept, Target: 3324, Set: 179}}},                                             // 3323 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Accept, Target: 3325, Set: 104}}},                                             // 3324 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Call, Target: 3326, Callee: 365}}},                                            // 3325 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Accept, Target: 3327, Set: 31}}},                                              // 3326 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Call, Target: 3329, Callee: 178}}},                                            // 3327 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Call, Target: 3330, Callee: 181}}},                                            // 3328 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3328}, {Kind: Step, Target: 3330}}},                             // 3329 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3331}}},                                                         // 3330 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Call, Target: 3333, Callee: 234}}},                                            // 3331 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Call, Target: 3334, Callee: 183}}},                                            // 3332 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3332}, {Kind: Step, Target: 3334}}},                             // 3333 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3338}}},                                                         // 3334 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Call, Target: 3337, Callee: 184}}},                                            // 3335 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3335}}},                                                         // 3336 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3340}}},                                                         // 3337 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3336}, {Kind: Step, Target: 3339}}},                             // 3338 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3342}}},                                                         // 3339 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3338}}},                                                         // 3340 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Call, Target: 3343, Callee: 209}}},                                            // 3341 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3341}}},                                                         // 3342 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3344}}},                                                         // 3343 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3342}, {Kind: Step, Target: 3345}}},                             // 3344 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 467}}},                                                          // 3345 createWindow
	{Rule: 234, Edges: []Edge{{Kind: Accept, Target: 3355, Set: 300}}},                                             // 3346 windowExtent
	{Rule: 234, Edges: []Edge{{Kind: Accept, Target: 3356, Set: 277}}},                                             // 3347 windowExtent
	{Rule: 234, Edges: []Edge{{Kind: Call, Target: 3350, Callee: 244}}},                                            // 3348 windowExtent
	{Rule: 234, Edges: []Edge{{Kind: Call, Target: 3351, Callee: 235}}},                                            // 3349 windowExtent
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3349}, {Kind: Step, Target: 3351}}},                             // 3350 windowExtent
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3353}}},                                                         // 3351 windowExtent
	{Rule: 234, Edges: []Edge{{Kind: Call, Target: 3354, Callee: 236}}},                                            // 3352 windowExtent
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3352}, {Kind: Step, Target: 3354}}},                             // 3353 windowExtent
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3356}}},                                                         // 3354 windowExtent
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3347}, {Kind: Step, Target: 3348}}},                             // 3355 windowExtent
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3359}}},                                                         // 3356 windowExtent
	{Rule: 234, Edges: []Edge{{Kind: Call, Target: 3359, Callee: 239}}},                                            // 3357 windowExtent
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3346}, {Kind: Step, Target: 3357}}},                             // 3358 windowExtent
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3361}}},                                                         // 3359 windowExtent
	{Rule: 234, Edges: []Edge{{Kind: Call, Target: 3362, Callee: 241}}},                                            // 3360 windowExtent
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3360}, {Kind: Step, Target: 3362}}},                             // 3361 windowExtent
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 469}}},                                                          // 3362 windowExtent
	{Rule: 235, Edges: []Edge{{Kind: Accept, Target: 3364, Set: 301}}},                                             // 3363 windowStep
	{Rule: 235, Edges: []Edge{{Kind: Call, Target: 3365, Callee: 244}}},                                            // 3364 windowStep
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 471}}},                                                          // 3365 windowStep
	{Rule: 236, Edges: []Edge{{Kind: Accept, Target: 3368, Set: 302}}},                                             // 3366 windowAlignment
	{Rule: 236, Edges: []Edge{{Kind: Call, Target: 3369, Callee: 237}}},                                            // 3367 windowAlignment
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 3367}, {Kind: Step, Target: 3369}}},                             // 3368 windowAlignment
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 3373}}},                                                         // 3369 windowAlignment
	{Rule: 236, Edges: []Edge{{Kind: Call, Target: 3374, Callee: 238}}},                                            // 3370 windowAlignment
	{Rule: 236, Edges: []Edge{{Kind: Accept, Target: 3372, Set: 303}}},                                             // 3371 windowAlignment
	{Rule: 236, Edges: []Edge{{Kind: Accept, Target: 3374, Set: 277}}},                                             // 3372 windowAlignment
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 3370}, {Kind: Step, Target: 3371}, {Kind: Step, Target: 3374}}}, // 3373 windowAlignment
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 473}}},                                                          // 3374 windowAlignment
	{Rule: 237, Edges: []Edge{{Kind: Accept, Target: 3376, Set: 304}}},                                             // 3375 windowOffset
	{Rule: 237, Edges: []Edge{{Kind: Call, Target: 3377, Callee: 164}}},                                            // 3376 windowOffset
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 475}}},                                                          // 3377 windowOffset
	{Rule: 238, Edges: []Edge{{Kind: Accept, Target: 3379, Set: 303}}},                                             // 3378 windowLateness
	{Rule: 238, Edges: []Edge{{Kind: Call, Target: 3380, Callee: 164}}},                                            // 3379 windowLateness
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 477}}},                                                          // 3380 windowLateness
	{Rule: 239, Edges: []Edge{{Kind: Accept, Target: 3382, Set: 305}}},                                             // 3381 windowSession
	{Rule: 239, Edges: []Edge{{Kind: Call, Target: 3384, Callee: 164}}},                                            // 3382 windowSession
	{Rule: 239, Edges: []Edge{{Kind: Call, Target: 3385, Callee: 240}}},                                            // 3383 windowSession
	{Rule: 239, Edges: []Edge{{Kind: Step, Target: 3383}, {Kind: Step, Target: 3385}}},                             // 3384 windowSession
	{Rule: 239, Edges: []Edge{{Kind: Step, Target: 3387}}},                                                         // 3385 windowSession
	{Rule: 239, Edges: []Edge{{Kind: Call, Target: 3388, Callee: 238}}},                                            // 3386 windowSession
	{Rule: 239, Edges: []Edge{{Kind: Step, Target: 3386}, {Kind: Step, Target: 3388}}},                             // 3387 windowSession
	{Rule: 239, Edges: []Edge{{Kind: Step, Target: 479}}},                                                          // 3388 windowSession
	{Rule: 240, Edges: []Edge{{Kind: Accept, Target: 3390, Set: 300}}},                                             // 3389 sessionWidth
	{Rule: 240, Edges: []Edge{{Kind: Call, Target: 3391, Callee: 246}}},                                            // 3390 sessionWidth
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 481}}},                                                          // 3391 sessionWidth
	{Rule: 241, Edges: []Edge{{Kind: Accept, Target: 3393, Set: 306}}},                                             // 3392 groupBy
	{Rule: 241, Edges: []Edge{{Kind: Accept, Target: 3394, Set: 139}}},                                             // 3393 groupBy
	{Rule: 241, Edges: []Edge{{Kind: Call, Target: 3399, Callee: 368}}},                                            // 3394 groupBy
	{Rule: 241, Edges: []Edge{{Kind: Accept, Target: 3396, Set: 42}}},                                              // 3395 groupBy
	{Rule: 241, Edges: []Edge{{Kind: Call, Target: 3398, Callee: 368}}},                                            // 3396 groupBy
	{Rule: 241, Edges: []Edge{{Kind: Step, Target: 3395}}},                                                         // 3397 groupBy
	{Rule: 241, Edges: []Edge{{Kind: Step, Target: 3401}}},                                                         // 3398 groupBy
	{Rule: 241, Edges: []Edge{{Kind: Step, Target: 3397}, {Kind: Step, Target: 3400}}},                             // 3399 groupBy
	{Rule: 241, Edges: []Edge{{Kind: Step, Target: 483}}},                                                          // 3400 groupBy
	{Rule: 241, Edges: []Edge{{Kind: Step, Target: 3399}}},                                                         // 3401 groupBy
	{Rule: 242, Edges: []Edge{{Kind: Accept, Target: 3403, Set: 307}}},                                             // 3402 ranking
	{Rule: 242, Edges: []Edge{{Kind: Accept, Target: 3404, Set: 139}}},                                             // 3403 ranking
	{Rule: 242, Edges: []Edge{{Kind: Call, Target: 3409, Callee: 243}}},                                            // 3404 ranking
	{Rule: 242, Edges: []Edge{{Kind: Accept, Target: 3406, Set: 42}}},                                              // 3405 ranking
	{Rule: 242, Edges: []Edge{{Kind: Call, Target: 3408, Callee: 243}}},                                            // 3406 ranking
	{Rule: 242, Edges: []Edge{{Kind: Step, Target: 3405}}},                                                         // 3407 ranking
	{Rule: 242, Edges: []Edge{{Kind: Step, Target: 3411}}},                                                         // 3408 ranking
	{Rule: 242, Edges: []Edge{{Kind: Step, Target: 3407}, {Kind: Step, Target: 3410}}},                             // 3409 ranking
	{Rule: 242, Edges: []Edge{{Kind: Step, Target: 3414}}},                                                         // 3410 ranking
	{Rule: 242, Edges: []Edge{{Kind: Step, Target: 3409}}},                                                         // 3411 ranking
	{Rule: 242, Edges: []Edge{{Kind: Accept, Target: 3413, Set: 308}}},                                             // 3412 ranking
	{Rule: 242, Edges: []Edge{{Kind: Call, Target: 3415, Callee: 162}}},                                            // 3413 ranking
	{Rule: 242, Edges: []Edge{{Kind: Step, Target: 3412}, {Kind: Step, Target: 3415}}},                             // 3414 ranking
	{Rule: 242, Edges: []Edge{{Kind: Step, Target: 3419}}},                                                         // 3415 ranking
	{Rule: 242, Edges: []Edge{{Kind: Accept, Target: 3417, Set: 161}}},                                             // 3416 ranking
	{Rule: 242, Edges: []Edge{{Kind: Accept, Target: 3418, Set: 89}}},                                              // 3417 ranking
	{Rule: 242, Edges: []Edge{{Kind: Call, Target: 3420, Callee: 367}}},                                            // 3418 ranking
	{Rule: 242, Edges: []Edge{{Kind: Step, Target: 3416}, {Kind: Step, Target: 3420}}},                             // 3419 ranking
	{Rule: 242, Edges: []Edge{{Kind: Step, Target: 485}}},                                                          // 3420 ranking
	{Rule: 243, Edges: []Edge{{Kind: Call, Target: 3423, Callee: 138}}},                                            // 3421 rankingKey
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3424, Set: 309}}},                                             // 3422 rankingKey
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3422}, {Kind: Step, Target: 3424}}},                             // 3423 rankingKey
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 487}}},                                                          // 3424 rankingKey
	{Rule: 244, Edges: []Edge{{Kind: Call, Target: 3427, Callee: 245}}},                                            // 3425 windowBounds
	{Rule: 244, Edges: []Edge{{Kind: Call, Target: 3428, Callee: 246}}},                                            // 3426 windowBounds
	{Rule: 244, Edges: []Edge{{Kind: Step, Target: 3426}, {Kind: Step, Target: 3428}}},                             // 3427 windowBounds
	{Rule: 244, Edges: []Edge{{Kind: Step, Target: 3434}}},                                                         // 3428 windowBounds
	{Rule: 244, Edges: []Edge{{Kind: Call, Target: 3431, Callee: 246}}},                                            // 3429 windowBounds
	{Rule: 244, Edges: []Edge{{Kind: Call, Target: 3432, Callee: 245}}},                                            // 3430 windowBounds
	{Rule: 244, Edges: []Edge{{Kind: Step, Target: 3430}, {Kind: Step, Target: 3432}}},                             // 3431 windowBounds
	{Rule: 244, Edges: []Edge{{Kind: Step, Target: 3434}}},                                                         // 3432 windowBounds
	{Rule: 244, Edges: []Edge{{Kind: Step, Target: 3425}, {Kind: Step, Target: 3429}}},                             // 3433 windowBounds
	{Rule: 244, Edges: []Edge{{Kind: Step, Target: 489}}},                                                          // 3434 windowBounds
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3436, Callee: 163}}},                                            // 3435 messageBound
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3437, Set: 310}}},                                             // 3436 messageBound
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 491}}},                                                          // 3437 messageBound
	{Rule: 246, Edges: []Edge{{Kind: Call, Target: 3440, Callee: 164}}},                                            // 3438 durationBound
	{Rule: 246, Edges: []Edge{{Kind: Accept, Target: 3441, Set: 311}}},                                             // 3439 durationBound
	{Rule: 246, Edges: []Edge{{Kind: Step, Target: 3439}, {Kind: Step, Target: 3441}}},                             // 3440 durationBound
	{Rule: 246, Edges: []Edge{{Kind: Step, Target: 493}}},                                                          // 3441 durationBound
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3443, Set: 183}}},                                             // 3442 createCorrelator
	{Rule: 247, Edges: []Edge{{Kind: Call, Target: 3444, Callee: 365}}},                                            // 3443 createCorrelator
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3445, Set: 312}}},                                             // 3444 createCorrelator
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3446, Set: 31}}},                                              // 3445 createCorrelator
	{Rule: 247, Edges: []Edge{{Kind: Call, Target: 3447, Callee: 178}}},                                            // 3446 createCorrelator
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3448, Set: 313}}},                                             // 3447 createCorrelator
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3449, Set: 31}}},                                              // 3448 createCorrelator
	{Rule: 247, Edges: []Edge{{Kind: Call, Target: 3450, Callee: 178}}},                                            // 3449 createCorrelator
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3451, Set: 314}}},                                             // 3450 createCorrelator
	{Rule: 247, Edges: []Edge{{Kind: Call, Target: 3452, Callee: 182}}},                                            // 3451 createCorrelator
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3453, Set: 315}}},                                             // 3452 createCorrelator
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3454, Set: 316}}},                                             // 3453 createCorrelator
	{Rule: 247, Edges: []Edge{{Kind: Call, Target: 3455, Callee: 224}}},                                            // 3454 createCorrelator
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3456, Set: 33}}},                                              // 3455 createCorrelator
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3457, Set: 317}}},                                             // 3456 createCorrelator
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3458, Set: 119}}},                                             // 3457 createCorrelator
	{Rule: 247, Edges: []Edge{{Kind: Call, Target: 3459, Callee: 248}}},                                            // 3458 createCorrelator
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3460, Set: 42}}},                                              // 3459 createCorrelator
	{Rule: 247, Edges: []Edge{{Kind: Call, Target: 3462, Callee: 248}}},                                            // 3460 createCorrelator
	{Rule: 247, Edges: []Edge{{Kind: Call, Target: 3463, Callee: 183}}},                                            // 3461 createCorrelator
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3461}, {Kind: Step, Target: 3463}}},                             // 3462 createCorrelator
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3467}}},                                                         // 3463 createCorrelator
	{Rule: 247, Edges: []Edge{{Kind: Call, Target: 3466, Callee: 184}}},                                            // 3464 createCorrelator
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3464}}},                                                         // 3465 createCorrelator
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3469}}},                                                         // 3466 createCorrelator
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3465}, {Kind: Step, Target: 3468}}},                             // 3467 createCorrelator
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3471}}},                                                         // 3468 createCorrelator
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3467}}},                                                         // 3469 createCorrelator
	{Rule: 247, Edges: []Edge{{Kind: Call, Target: 3472, Callee: 208}}},                                            // 3470 createCorrelator
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3470}}},                                                         // 3471 createCorrelator
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3473}}},                                                         // 3472 createCorrelator
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3471}, {Kind: Step, Target: 3474}}},                             // 3473 createCorrelator
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 495}}},                                                          // 3474 createCorrelator
	{Rule: 248, Edges: []Edge{{Kind: Accept, Target: 3480, Set: 53}}},                                              // 3475 timeoutAction
	{Rule: 248, Edges: []Edge{{Kind: Accept, Target: 3477, Set: 124}}},                                             // 3476 timeoutAction
	{Rule: 248, Edges: []Edge{{Kind: Accept, Target: 3478, Set: 29}}},                                              // 3477 timeoutAction
	{Rule: 248, Edges: []Edge{{Kind: Call, Target: 3480, Callee: 380}}},                                            // 3478 timeoutAction
	{Rule: 248, Edges: []Edge{{Kind: Step, Target: 3475}, {Kind: Step, Target: 3476}}},                             // 3479 timeoutAction
	{Rule: 248, Edges: []Edge{{Kind: Step, Target: 497}}},                                                          // 3480 timeoutAction
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3482, Set: 102}}},                                             // 3481 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3483, Callee: 365}}},                                            // 3482 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3484, Set: 31}}},                                              // 3483 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3486, Callee: 178}}},                                            // 3484 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3487, Callee: 181}}},                                            // 3485 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3485}, {Kind: Step, Target: 3487}}},                             // 3486 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3488}}},                                                         // 3487 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3489, Set: 73}}},                                              // 3488 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3490, Callee: 170}}},                                            // 3489 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3491, Set: 318}}},                                             // 3490 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3492, Set: 21}}},                                              // 3491 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3493, Set: 319}}},                                             // 3492 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3494, Set: 266}}},                                             // 3493 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3499, Callee: 250}}},                                            // 3494 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3496, Set: 42}}},                                              // 3495 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3498, Callee: 250}}},                                            // 3496 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3495}}},                                                         // 3497 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3501}}},                                                         // 3498 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3497}, {Kind: Step, Target: 3500}}},                             // 3499 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3503}}},                                                         // 3500 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3499}}},                                                         // 3501 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3504, Set: 42}}},                                              // 3502 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3502}, {Kind: Step, Target: 3504}}},                             // 3503 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3505}}},                                                         // 3504 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3506, Set: 267}}},                                             // 3505 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3507, Set: 320}}},                                             // 3506 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3508, Set: 40}}},                                              // 3507 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3509, Set: 266}}},                                             // 3508 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3514, Callee: 251}}},                                            // 3509 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3511, Set: 42}}},                                              // 3510 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3513, Callee: 251}}},                                            // 3511 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3510}}},                                                         // 3512 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3516}}},                                                         // 3513 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3512}, {Kind: Step, Target: 3515}}},                             // 3514 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3518}}},                                                         // 3515 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3514}}},                                                         // 3516 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3519, Set: 42}}},                                              // 3517 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3517}, {Kind: Step, Target: 3519}}},                             // 3518 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3520}}},                                                         // 3519 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3522, Set: 267}}},                                             // 3520 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3523, Callee: 183}}},                                            // 3521 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3521}, {Kind: Step, Target: 3523}}},                             // 3522 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3527}}},                                                         // 3523 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3526, Callee: 184}}},                                            // 3524 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3524}}},                                                         // 3525 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3529}}},                                                         // 3526 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3525}, {Kind: Step, Target: 3528}}},                             // 3527 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3531}}},                                                         // 3528 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3527}}},                                                         // 3529 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3532, Callee: 203}}},                                            // 3530 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3530}}},                                                         // 3531 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3533}}},                                                         // 3532 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3531}, {Kind: Step, Target: 3534}}},                             // 3533 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 499}}},                                                          // 3534 createInferencer
	{Rule: 250, Edges: []Edge{{Kind: Call, Target: 3536, Callee: 251}}},                                            // 3535 tensorInput
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3537, Set: 200}}},                                             // 3536 tensorInput
	{Rule: 250, Edges: []Edge{{Kind: Call, Target: 3538, Callee: 138}}},                                            // 3537 tensorInput
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 501}}},                                                          // 3538 tensorInput
	{Rule: 251, Edges: []Edge{{Kind: Accept, Target: 3540, Set: 21}}},                                              // 3539 tensorDeclaration
	{Rule: 251, Edges: []Edge{{Kind: Accept, Target: 3541, Set: 321}}},                                             // 3540 tensorDeclaration
	{Rule: 251, Edges: []Edge{{Kind: Accept, Target: 3542, Set: 322}}},                                             // 3541 tensorDeclaration
	{Rule: 251, Edges: []Edge{{Kind: Accept, Target: 3543, Set: 47}}},                                              // 3542 tensorDeclaration
	{Rule: 251, Edges: []Edge{{Kind: Accept, Target: 3544, Set: 323}}},                                             // 3543 tensorDeclaration
	{Rule: 251, Edges: []Edge{{Kind: Accept, Target: 3545, Set: 48}}},                                              // 3544 tensorDeclaration
	{Rule: 251, Edges: []Edge{{Kind: Accept, Target: 3554, Set: 245}}},                                             // 3545 tensorDeclaration
	{Rule: 251, Edges: []Edge{{Kind: Call, Target: 3551, Callee: 252}}},                                            // 3546 tensorDeclaration
	{Rule: 251, Edges: []Edge{{Kind: Accept, Target: 3548, Set: 42}}},                                              // 3547 tensorDeclaration
	{Rule: 251, Edges: []Edge{{Kind: Call, Target: 3550, Callee: 252}}},                                            // 3548 tensorDeclaration
	{Rule: 251, Edges: []Edge{{Kind: Step, Target: 3547}}},                                                         // 3549 tensorDeclaration
	{Rule: 251, Edges: []Edge{{Kind: Step, Target: 3553}}},                                                         // 3550 tensorDeclaration
	{Rule: 251, Edges: []Edge{{Kind: Step, Target: 3549}, {Kind: Step, Target: 3552}}},                             // 3551 tensorDeclaration
	{Rule: 251, Edges: []Edge{{Kind: Step, Target: 3555}}},                                                         // 3552 tensorDeclaration
	{Rule: 251, Edges: []Edge{{Kind: Step, Target: 3551}}},                                                         // 3553 tensorDeclaration
	{Rule: 251, Edges: []Edge{{Kind: Step, Target: 3546}, {Kind: Step, Target: 3555}}},                             // 3554 tensorDeclaration
	{Rule: 251, Edges: []Edge{{Kind: Step, Target: 3556}}},                                                         // 3555 tensorDeclaration
	{Rule: 251, Edges: []Edge{{Kind: Accept, Target: 3557, Set: 246}}},                                             // 3556 tensorDeclaration
	{Rule: 251, Edges: []Edge{{Kind: Step, Target: 503}}},                                                          // 3557 tensorDeclaration
	{Rule: 252, Edges: []Edge{{Kind: Call, Target: 3562, Callee: 34}}},                                             // 3558 tensorDimension
	{Rule: 252, Edges: []Edge{{Kind: Accept, Target: 3562, Set: 324}}},                                             // 3559 tensorDimension
	{Rule: 252, Edges: []Edge{{Kind: Accept, Target: 3562, Set: 173}}},                                             // 3560 tensorDimension
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 3558}, {Kind: Step, Target: 3559}, {Kind: Step, Target: 3560}}}, // 3561 tensorDimension
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 505}}},                                                          // 3562 tensorDimension
	{Rule: 253, Edges: []Edge{{Kind: Accept, Target: 3564, Set: 103}}},                                             // 3563 createWasm
	{Rule: 253, Edges: []Edge{{Kind: Accept, Target: 3565, Set: 104}}},                                             // 3564 createWasm
	{Rule: 253, Edges: []Edge{{Kind: Call, Target: 3566, Callee: 365}}},                                            // 3565 createWasm
	{Rule: 253, Edges: []Edge{{Kind: Accept, Target: 3567, Set: 31}}},                                              // 3566 createWasm
	{Rule: 253, Edges: []Edge{{Kind: Call, Target: 3569, Callee: 178}}},                                            // 3567 createWasm
	{Rule: 253, Edges: []Edge{{Kind: Call, Target: 3570, Callee: 181}}},                                            // 3568 createWasm
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 3568}, {Kind: Step, Target: 3570}}},                             // 3569 createWasm
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 3571}}},                                                         // 3570 createWasm
	{Rule: 253, Edges: []Edge{{Kind: Accept, Target: 3572, Set: 73}}},                                              // 3571 createWasm
	{Rule: 253, Edges: []Edge{{Kind: Call, Target: 3573, Callee: 170}}},                                            // 3572 createWasm
	{Rule: 253, Edges: []Edge{{Kind: Accept, Target: 3574, Set: 318}}},                                             // 3573 createWasm
	{Rule: 253, Edges: []Edge{{Kind: Accept, Target: 3575, Set: 21}}},                                              // 3574 createWasm
	{Rule: 253, Edges: []Edge{{Kind: Accept, Target: 3576, Set: 86}}},                                              // 3575 createWasm
	{Rule: 253, Edges: []Edge{{Kind: Accept, Target: 3577, Set: 87}}},                                              // 3576 createWasm
	{Rule: 253, Edges: []Edge{{Kind: Call, Target: 3578, Callee: 162}}},                                            // 3577 createWasm
	{Rule: 253, Edges: []Edge{{Kind: Accept, Target: 3579, Set: 86}}},                                              // 3578 createWasm
	{Rule: 253, Edges: []Edge{{Kind: Accept, Target: 3580, Set: 325}}},                                             // 3579 createWasm
	{Rule: 253, Edges: []Edge{{Kind: Call, Target: 3582, Callee: 166}}},                                            // 3580 createWasm
	{Rule: 253, Edges: []Edge{{Kind: Call, Target: 3583, Callee: 183}}},                                            // 3581 createWasm
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 3581}, {Kind: Step, Target: 3583}}},                             // 3582 createWasm
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 3587}}},                                                         // 3583 createWasm
	{Rule: 253, Edges: []Edge{{Kind: Call, Target: 3586, Callee: 184}}},                                            // 3584 createWasm
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 3584}}},                                                         // 3585 createWasm
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 3589}}},                                                         // 3586 createWasm
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 3585}, {Kind: Step, Target: 3588}}},                             // 3587 createWasm
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 3591}}},                                                         // 3588 createWasm
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 3587}}},                                                         // 3589 createWasm
	{Rule: 253, Edges: []Edge{{Kind: Call, Target: 3592, Callee: 210}}},                                            // 3590 createWasm
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 3590}}},                                                         // 3591 createWasm
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 3593}}},                                                         // 3592 createWasm
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 3591}, {Kind: Step, Target: 3594}}},                             // 3593 createWasm
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 3599}}},                                                         // 3594 createWasm
	{Rule: 253, Edges: []Edge{{Kind: Accept, Target: 3596, Set: 33}}},                                              // 3595 createWasm
	{Rule: 253, Edges: []Edge{{Kind: Accept, Target: 3597, Set: 326}}},                                             // 3596 createWasm
	{Rule: 253, Edges: []Edge{{Kind: Accept, Target: 3598, Set: 137}}},                                             // 3597 createWasm
	{Rule: 253, Edges: []Edge{{Kind: Accept, Target: 3600, Set: 327}}},                                             // 3598 createWasm
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 3595}, {Kind: Step, Target: 3600}}},                             // 3599 createWasm
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 3605}}},                                                         // 3600 createWasm
	{Rule: 253, Edges: []Edge{{Kind: Accept, Target: 3602, Set: 33}}},                                              // 3601 createWasm
	{Rule: 253, Edges: []Edge{{Kind: Accept, Target: 3603, Set: 328}}},                                             // 3602 createWasm
	{Rule: 253, Edges: []Edge{{Kind: Accept, Target: 3604, Set: 290}}},                                             // 3603 createWasm
	{Rule: 253, Edges: []Edge{{Kind: Accept, Target: 3606, Set: 294}}},                                             // 3604 createWasm
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 3601}, {Kind: Step, Target: 3606}}},                             // 3605 createWasm
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 507}}},                                                          // 3606 createWasm
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3608, Set: 327}}},                                             // 3607 resetWasm
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3609, Set: 103}}},                                             // 3608 resetWasm
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3610, Set: 104}}},                                             // 3609 resetWasm
	{Rule: 254, Edges: []Edge{{Kind: Call, Target: 3611, Callee: 389}}},                                            // 3610 resetWasm
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3615, Set: 137}}},                                             // 3611 resetWasm
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3613, Set: 38}}},                                              // 3612 resetWasm
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3614, Set: 4}}},                                               // 3613 resetWasm
	{Rule: 254, Edges: []Edge{{Kind: Call, Target: 3616, Callee: 396}}},                                            // 3614 resetWasm
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3612}, {Kind: Step, Target: 3616}}},                             // 3615 resetWasm
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3617}}},                                                         // 3616 resetWasm
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3634, Set: 39}}},                                              // 3617 resetWasm
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3635, Set: 272}}},                                             // 3618 resetWasm
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3620, Set: 277}}},                                             // 3619 resetWasm
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3635, Set: 329}}},                                             // 3620 resetWasm
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3622, Set: 128}}},                                             // 3621 resetWasm
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3623, Set: 330}}},                                             // 3622 resetWasm
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3624, Set: 266}}},                                             // 3623 resetWasm
	{Rule: 254, Edges: []Edge{{Kind: Call, Target: 3629, Callee: 255}}},                                            // 3624 resetWasm
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3626, Set: 42}}},                                              // 3625 resetWasm
	{Rule: 254, Edges: []Edge{{Kind: Call, Target: 3628, Callee: 255}}},                                            // 3626 resetWasm
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3625}}},                                                         // 3627 resetWasm
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3631}}},                                                         // 3628 resetWasm
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3627}, {Kind: Step, Target: 3630}}},                             // 3629 resetWasm
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3632}}},                                                         // 3630 resetWasm
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3629}}},                                                         // 3631 resetWasm
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3633, Set: 267}}},                                             // 3632 resetWasm
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3635}}},                                                         // 3633 resetWasm
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3618}, {Kind: Step, Target: 3619}, {Kind: Step, Target: 3621}}}, // 3634 resetWasm
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 509}}},                                                          // 3635 resetWasm
	{Rule: 255, Edges: []Edge{{Kind: Call, Target: 3637, Callee: 368}}},                                            // 3636 branchValue
	{Rule: 255, Edges: []Edge{{Kind: Accept, Target: 3638, Set: 200}}},                                             // 3637 branchValue
	{Rule: 255, Edges: []Edge{{Kind: Call, Target: 3639, Callee: 256}}},                                            // 3638 branchValue
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 511}}},                                                          // 3639 branchValue
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3641, Set: 331}}},                                             // 3640 signedLiteral
	{Rule: 256, Edges: []Edge{{Kind: Call, Target: 3644, Callee: 257}}},                                            // 3641 signedLiteral
	{Rule: 256, Edges: []Edge{{Kind: Call, Target: 3644, Callee: 169}}},                                            // 3642 signedLiteral
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 3640}, {Kind: Step, Target: 3642}}},                             // 3643 signedLiteral
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 513}}},                                                          // 3644 signedLiteral
	{Rule: 257, Edges: []Edge{{Kind: Accept, Target: 3646, Set: 24}}},                                              // 3645 number
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 515}}},                                                          // 3646 number
	{Rule: 258, Edges: []Edge{{Kind: Accept, Target: 3648, Set: 184}}},                                             // 3647 createGenerator
	{Rule: 258, Edges: []Edge{{Kind: Call, Target: 3649, Callee: 365}}},                                            // 3648 createGenerator
	{Rule: 258, Edges: []Edge{{Kind: Accept, Target: 3650, Set: 73}}},                                              // 3649 createGenerator
	{Rule: 258, Edges: []Edge{{Kind: Accept, Target: 3651, Set: 136}}},                                             // 3650 createGenerator
	{Rule: 258, Edges: []Edge{{Kind: Accept, Target: 3652, Set: 137}}},                                             // 3651 createGenerator
	{Rule: 258, Edges: []Edge{{Kind: Call, Target: 3653, Callee: 380}}},                                            // 3652 createGenerator
	{Rule: 258, Edges: []Edge{{Kind: Accept, Target: 3654, Set: 283}}},                                             // 3653 createGenerator
	{Rule: 258, Edges: []Edge{{Kind: Call, Target: 3656, Callee: 164}}},                                            // 3654 createGenerator
	{Rule: 258, Edges: []Edge{{Kind: Call, Target: 3657, Callee: 183}}},                                            // 3655 createGenerator
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3655}, {Kind: Step, Target: 3657}}},                             // 3656 createGenerator
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3659}}},                                                         // 3657 createGenerator
	{Rule: 258, Edges: []Edge{{Kind: Call, Target: 3660, Callee: 208}}},                                            // 3658 createGenerator
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3658}}},                                                         // 3659 createGenerator
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3661}}},                                                         // 3660 createGenerator
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3659}, {Kind: Step, Target: 3662}}},                             // 3661 createGenerator
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 517}}},                                                          // 3662 createGenerator
	{Rule: 259, Edges: []Edge{{Kind: Accept, Target: 3664, Set: 184}}},                                             // 3663 alterGenerator
	{Rule: 259, Edges: []Edge{{Kind: Call, Target: 3665, Callee: 390}}},                                            // 3664 alterGenerator
	{Rule: 259, Edges: []Edge{{Kind: Call, Target: 3670, Callee: 260}}},                                            // 3665 alterGenerator
	{Rule: 259, Edges: []Edge{{Kind: Accept, Target: 3667, Set: 42}}},                                              // 3666 alterGenerator
	{Rule: 259, Edges: []Edge{{Kind: Call, Target: 3669, Callee: 260}}},                                            // 3667 alterGenerator
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3666}}},                                                         // 3668 alterGenerator
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3672}}},                                                         // 3669 alterGenerator
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3668}, {Kind: Step, Target: 3671}}},                             // 3670 alterGenerator
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 519}}},                                                          // 3671 alterGenerator
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3670}}},                                                         // 3672 alterGenerator
	{Rule: 260, Edges: []Edge{{Kind: Accept, Target: 3674, Set: 16}}},                                              // 3673 generatorOperation
	{Rule: 260, Edges: []Edge{{Kind: Accept, Target: 3675, Set: 136}}},                                             // 3674 generatorOperation
	{Rule: 260, Edges: []Edge{{Kind: Accept, Target: 3676, Set: 137}}},                                             // 3675 generatorOperation
	{Rule: 260, Edges: []Edge{{Kind: Call, Target: 3690, Callee: 380}}},                                            // 3676 generatorOperation
	{Rule: 260, Edges: []Edge{{Kind: Accept, Target: 3678, Set: 16}}},                                              // 3677 generatorOperation
	{Rule: 260, Edges: []Edge{{Kind: Accept, Target: 3679, Set: 283}}},                                             // 3678 generatorOperation
	{Rule: 260, Edges: []Edge{{Kind: Call, Target: 3690, Callee: 164}}},                                            // 3679 generatorOperation
	{Rule: 260, Edges: []Edge{{Kind: Accept, Target: 3681, Set: 16}}},                                              // 3680 generatorOperation
	{Rule: 260, Edges: []Edge{{Kind: Call, Target: 3690, Callee: 183}}},                                            // 3681 generatorOperation
	{Rule: 260, Edges: []Edge{{Kind: Accept, Target: 3683, Set: 296}}},                                             // 3682 generatorOperation
	{Rule: 260, Edges: []Edge{{Kind: Accept, Target: 3684, Set: 297}}},                                             // 3683 generatorOperation
	{Rule: 260, Edges: []Edge{{Kind: Call, Target: 3690, Callee: 213}}},                                            // 3684 generatorOperation
	{Rule: 260, Edges: []Edge{{Kind: Accept, Target: 3686, Set: 53}}},                                              // 3685 generatorOperation
	{Rule: 260, Edges: []Edge{{Kind: Accept, Target: 3687, Set: 297}}},                                             // 3686 generatorOperation
	{Rule: 260, Edges: []Edge{{Kind: Accept, Target: 3688, Set: 29}}},                                              // 3687 generatorOperation
	{Rule: 260, Edges: []Edge{{Kind: Call, Target: 3690, Callee: 380}}},                                            // 3688 generatorOperation
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 3673}, {Kind: Step, Target: 3677}, {Kind: Step, Target: 3680}, {Kind: Step, Target: 3682}, {Kind: Step, Target: 3685}}}, // 3689 generatorOperation
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 521}}},                                                          // 3690 generatorOperation
	{Rule: 261, Edges: []Edge{{Kind: Call, Target: 3693, Callee: 307}}},                                            // 3691 createIngestor
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3691}, {Kind: Step, Target: 3693}}},                             // 3692 createIngestor
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3694}}},                                                         // 3693 createIngestor
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3695, Set: 176}}},                                             // 3694 createIngestor
	{Rule: 261, Edges: []Edge{{Kind: Call, Target: 3696, Callee: 365}}},                                            // 3695 createIngestor
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3697, Set: 31}}},                                              // 3696 createIngestor
	{Rule: 261, Edges: []Edge{{Kind: Call, Target: 3699, Callee: 264}}},                                            // 3697 createIngestor
	{Rule: 261, Edges: []Edge{{Kind: Call, Target: 3700, Callee: 269}}},                                            // 3698 createIngestor
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3698}, {Kind: Step, Target: 3700}}},                             // 3699 createIngestor
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3702}}},                                                         // 3700 createIngestor
	{Rule: 261, Edges: []Edge{{Kind: Call, Target: 3703, Callee: 181}}},                                            // 3701 createIngestor
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3701}, {Kind: Step, Target: 3703}}},                             // 3702 createIngestor
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3705}}},                                                         // 3703 createIngestor
	{Rule: 261, Edges: []Edge{{Kind: Call, Target: 3706, Callee: 205}}},                                            // 3704 createIngestor
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3704}}},                                                         // 3705 createIngestor
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3707}}},                                                         // 3706 createIngestor
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3705}, {Kind: Step, Target: 3708}}},                             // 3707 createIngestor
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3710}}},                                                         // 3708 createIngestor
	{Rule: 261, Edges: []Edge{{Kind: Call, Target: 3711, Callee: 262}}},                                            // 3709 createIngestor
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3709}, {Kind: Step, Target: 3711}}},                             // 3710 createIngestor
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 523}}},                                                          // 3711 createIngestor
	{Rule: 262, Edges: []Edge{{Kind: Accept, Target: 3713, Set: 33}}},                                              // 3712 ingestError
	{Rule: 262, Edges: []Edge{{Kind: Accept, Target: 3714, Set: 293}}},                                             // 3713 ingestError
	{Rule: 262, Edges: []Edge{{Kind: Accept, Target: 3718, Set: 290}}},                                             // 3714 ingestError
	{Rule: 262, Edges: []Edge{{Kind: Accept, Target: 3719, Set: 291}}},                                             // 3715 ingestError
	{Rule: 262, Edges: []Edge{{Kind: Accept, Target: 3719, Set: 292}}},                                             // 3716 ingestError
	{Rule: 262, Edges: []Edge{{Kind: Call, Target: 3719, Callee: 263}}},                                            // 3717 ingestError
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3715}, {Kind: Step, Target: 3716}, {Kind: Step, Target: 3717}}}, // 3718 ingestError
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 525}}},                                                          // 3719 ingestError
	{Rule: 263, Edges: []Edge{{Kind: Accept, Target: 3721, Set: 124}}},                                             // 3720 generalRoute
	{Rule: 263, Edges: []Edge{{Kind: Accept, Target: 3722, Set: 29}}},                                              // 3721 generalRoute
	{Rule: 263, Edges: []Edge{{Kind: Call, Target: 3732, Callee: 380}}},                                            // 3722 generalRoute
	{Rule: 263, Edges: []Edge{{Kind: Accept, Target: 3724, Set: 16}}},                                              // 3723 generalRoute
	{Rule: 263, Edges: []Edge{{Kind: Call, Target: 3729, Callee: 201}}},                                            // 3724 generalRoute
	{Rule: 263, Edges: []Edge{{Kind: Accept, Target: 3726, Set: 42}}},                                              // 3725 generalRoute
	{Rule: 263, Edges: []Edge{{Kind: Call, Target: 3728, Callee: 201}}},                                            // 3726 generalRoute
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 3725}}},                                                         // 3727 generalRoute
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 3731}}},                                                         // 3728 generalRoute
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 3727}, {Kind: Step, Target: 3730}}},                             // 3729 generalRoute
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 3733}}},                                                         // 3730 generalRoute
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 3729}}},                                                         // 3731 generalRoute
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 3723}, {Kind: Step, Target: 3733}}},                             // 3732 generalRoute
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 527}}},                                                          // 3733 generalRoute
	{Rule: 264, Edges: []Edge{{Kind: Call, Target: 3737, Callee: 270}}},                                            // 3734 ingestOrigin
	{Rule: 264, Edges: []Edge{{Kind: Call, Target: 3737, Callee: 276}}},                                            // 3735 ingestOrigin
	{Rule: 264, Edges: []Edge{{Kind: Step, Target: 3734}, {Kind: Step, Target: 3735}}},                             // 3736 ingestOrigin
	{Rule: 264, Edges: []Edge{{Kind: Step, Target: 3739}}},                                                         // 3737 ingestOrigin
	{Rule: 264, Edges: []Edge{{Kind: Call, Target: 3740, Callee: 305}}},                                            // 3738 ingestOrigin
	{Rule: 264, Edges: []Edge{{Kind: Step, Target: 3738}, {Kind: Step, Target: 3740}}},                             // 3739 ingestOrigin
	{Rule: 264, Edges: []Edge{{Kind: Step, Target: 3741}}},                                                         // 3740 ingestOrigin
	{Rule: 264, Edges: []Edge{{Kind: Call, Target: 3742, Callee: 265}}},                                            // 3741 ingestOrigin
	{Rule: 264, Edges: []Edge{{Kind: Step, Target: 3748}}},                                                         // 3742 ingestOrigin
	{Rule: 264, Edges: []Edge{{Kind: Call, Target: 3745, Callee: 293}}},                                            // 3743 ingestOrigin
	{Rule: 264, Edges: []Edge{{Kind: Call, Target: 3746, Callee: 305}}},                                            // 3744 ingestOrigin
	{Rule: 264, Edges: []Edge{{Kind: Step, Target: 3744}, {Kind: Step, Target: 3746}}},                             // 3745 ingestOrigin
	{Rule: 264, Edges: []Edge{{Kind: Step, Target: 3748}}},                                                         // 3746 ingestOrigin
	{Rule: 264, Edges: []Edge{{Kind: Step, Target: 3736}, {Kind: Step, Target: 3743}}},                             // 3747 ingestOrigin
	{Rule: 264, Edges: []Edge{{Kind: Step, Target: 529}}},                                                          // 3748 ingestOrigin
	{Rule: 265, Edges: []Edge{{Kind: Accept, Target: 3785, Set: 332}}},                                             // 3749 decoding
	{Rule: 265, Edges: []Edge{{Kind: Accept, Target: 3751, Set: 73}}},                                              // 3750 decoding
	{Rule: 265, Edges: []Edge{{Kind: Call, Target: 3786, Callee: 373}}},                                            // 3751 decoding
	{Rule: 265, Edges: []Edge{{Kind: Accept, Target: 3754, Set: 68}}},                                              // 3752 decoding
	{Rule: 265, Edges: []Edge{{Kind: Accept, Target: 3755, Set: 333}}},                                             // 3753 decoding
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3753}, {Kind: Step, Target: 3755}}},                             // 3754 decoding
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3756}}},                                                         // 3755 decoding
	{Rule: 265, Edges: []Edge{{Kind: Accept, Target: 3757, Set: 41}}},                                              // 3756 decoding
	{Rule: 265, Edges: []Edge{{Kind: Call, Target: 3762, Callee: 266}}},                                            // 3757 decoding
	{Rule: 265, Edges: []Edge{{Kind: Accept, Target: 3759, Set: 42}}},                                              // 3758 decoding
	{Rule: 265, Edges: []Edge{{Kind: Call, Target: 3761, Callee: 266}}},                                            // 3759 decoding
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3758}}},                                                         // 3760 decoding
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3764}}},                                                         // 3761 decoding
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3760}, {Kind: Step, Target: 3763}}},                             // 3762 decoding
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3766}}},                                                         // 3763 decoding
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3762}}},                                                         // 3764 decoding
	{Rule: 265, Edges: []Edge{{Kind: Accept, Target: 3767, Set: 42}}},                                              // 3765 decoding
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3765}, {Kind: Step, Target: 3767}}},                             // 3766 decoding
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3768}}},                                                         // 3767 decoding
	{Rule: 265, Edges: []Edge{{Kind: Accept, Target: 3769, Set: 43}}},                                              // 3768 decoding
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3786}}},                                                         // 3769 decoding
	{Rule: 265, Edges: []Edge{{Kind: Call, Target: 3771, Callee: 57}}},                                             // 3770 decoding
	{Rule: 265, Edges: []Edge{{Kind: Accept, Target: 3772, Set: 41}}},                                              // 3771 decoding
	{Rule: 265, Edges: []Edge{{Kind: Call, Target: 3777, Callee: 267}}},                                            // 3772 decoding
	{Rule: 265, Edges: []Edge{{Kind: Accept, Target: 3774, Set: 42}}},                                              // 3773 decoding
	{Rule: 265, Edges: []Edge{{Kind: Call, Target: 3776, Callee: 267}}},                                            // 3774 decoding
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3773}}},                                                         // 3775 decoding
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3779}}},                                                         // 3776 decoding
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3775}, {Kind: Step, Target: 3778}}},                             // 3777 decoding
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3781}}},                                                         // 3778 decoding
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3777}}},                                                         // 3779 decoding
	{Rule: 265, Edges: []Edge{{Kind: Accept, Target: 3782, Set: 42}}},                                              // 3780 decoding
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3780}, {Kind: Step, Target: 3782}}},                             // 3781 decoding
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3783}}},                                                         // 3782 decoding
	{Rule: 265, Edges: []Edge{{Kind: Accept, Target: 3784, Set: 43}}},                                              // 3783 decoding
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3786}}},                                                         // 3784 decoding
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3750}, {Kind: Step, Target: 3752}, {Kind: Step, Target: 3770}}}, // 3785 decoding
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 531}}},                                                          // 3786 decoding
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3788, Callee: 367}}},                                            // 3787 placedField
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3792, Callee: 32}}},                                             // 3788 placedField
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3791, Callee: 268}}},                                            // 3789 placedField
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 3789}}},                                                         // 3790 placedField
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 3794}}},                                                         // 3791 placedField
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 3790}, {Kind: Step, Target: 3793}}},                             // 3792 placedField
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 3802}}},                                                         // 3793 placedField
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 3792}}},                                                         // 3794 placedField
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3799, Callee: 40}}},                                             // 3795 placedField
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3798, Callee: 268}}},                                            // 3796 placedField
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 3796}}},                                                         // 3797 placedField
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 3801}}},                                                         // 3798 placedField
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 3797}, {Kind: Step, Target: 3800}}},                             // 3799 placedField
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 3803}}},                                                         // 3800 placedField
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 3799}}},                                                         // 3801 placedField
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 3795}, {Kind: Step, Target: 3803}}},                             // 3802 placedField
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 533}}},                                                          // 3803 placedField
	{Rule: 267, Edges: []Edge{{Kind: Call, Target: 3805, Callee: 367}}},                                            // 3804 decodedField
	{Rule: 267, Edges: []Edge{{Kind: Call, Target: 3809, Callee: 32}}},                                             // 3805 decodedField
	{Rule: 267, Edges: []Edge{{Kind: Call, Target: 3808, Callee: 268}}},                                            // 3806 decodedField
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 3806}}},                                                         // 3807 decodedField
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 3811}}},                                                         // 3808 decodedField
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 3807}, {Kind: Step, Target: 3810}}},                             // 3809 decodedField
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 535}}},                                                          // 3810 decodedField
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 3809}}},                                                         // 3811 decodedField
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3817, Set: 44}}},                                              // 3812 fieldOption
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3817, Set: 45}}},                                              // 3813 fieldOption
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3815, Set: 89}}},                                              // 3814 fieldOption
	{Rule: 268, Edges: []Edge{{Kind: Call, Target: 3817, Callee: 64}}},                                             // 3815 fieldOption
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 3812}, {Kind: Step, Target: 3813}, {Kind: Step, Target: 3814}}}, // 3816 fieldOption
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 537}}},                                                          // 3817 fieldOption
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3822, Set: 140}}},                                             // 3818 timestamp
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3823, Set: 20}}},                                              // 3819 timestamp
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3821, Set: 19}}},                                              // 3820 timestamp
	{Rule: 269, Edges: []Edge{{Kind: Call, Target: 3823, Callee: 368}}},                                            // 3821 timestamp
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3819}, {Kind: Step, Target: 3820}}},                             // 3822 timestamp
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 539}}},                                                          // 3823 timestamp
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3840, Callee: 271}}},                                            // 3824 ingestSource
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3840, Callee: 274}}},                                            // 3825 ingestSource
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3840, Callee: 275}}},                                            // 3826 ingestSource
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3840, Callee: 278}}},                                            // 3827 ingestSource
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3840, Callee: 281}}},                                            // 3828 ingestSource
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3840, Callee: 282}}},                                            // 3829 ingestSource
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3840, Callee: 283}}},                                            // 3830 ingestSource
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3840, Callee: 284}}},                                            // 3831 ingestSource
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3840, Callee: 285}}},                                            // 3832 ingestSource
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3840, Callee: 289}}},                                            // 3833 ingestSource
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3840, Callee: 290}}},                                            // 3834 ingestSource
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3840, Callee: 291}}},                                            // 3835 ingestSource
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3840, Callee: 292}}},                                            // 3836 ingestSource
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3840, Callee: 286}}},                                            // 3837 ingestSource
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3840, Callee: 287}}},                                            // 3838 ingestSource
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3824}, {Kind: Step, Target: 3825}, {Kind: Step, Target: 3826}, {Kind: Step, Target: 3827}, {Kind: Step, Target: 3828}, {Kind: Step, Target: 3829}, {Kind: Step, Target: 3830}, {Kind: Step, Target: 3831}, {Kind: Step, Target: 3832}, {Kind: Step, Target: 3833}, {Kind: Step, Target: 3834}, {Kind: Step, Target: 3835}, {Kind: Step, Target: 3836}, {Kind: Step, Target: 3837}, {Kind: Step, Target: 3838}}}, // 3839 ingestSource
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 541}}},                                                                                      // 3840 ingestSource
	{Rule: 271, Edges: []Edge{{Kind: Accept, Target: 3842, Set: 141}}},                                                                         // 3841 kafkaSource
	{Rule: 271, Edges: []Edge{{Kind: Call, Target: 3843, Callee: 375}}},                                                                        // 3842 kafkaSource
	{Rule: 271, Edges: []Edge{{Kind: Accept, Target: 3844, Set: 334}}},                                                                         // 3843 kafkaSource
	{Rule: 271, Edges: []Edge{{Kind: Call, Target: 3849, Callee: 168}}},                                                                        // 3844 kafkaSource
	{Rule: 271, Edges: []Edge{{Kind: Accept, Target: 3846, Set: 42}}},                                                                          // 3845 kafkaSource
	{Rule: 271, Edges: []Edge{{Kind: Call, Target: 3848, Callee: 168}}},                                                                        // 3846 kafkaSource
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 3845}}},                                                                                     // 3847 kafkaSource
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 3851}}},                                                                                     // 3848 kafkaSource
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 3847}, {Kind: Step, Target: 3850}}},                                                         // 3849 kafkaSource
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 3852}}},                                                                                     // 3850 kafkaSource
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 3849}}},                                                                                     // 3851 kafkaSource
	{Rule: 271, Edges: []Edge{{Kind: Accept, Target: 3853, Set: 304}}},                                                                         // 3852 kafkaSource
	{Rule: 271, Edges: []Edge{{Kind: Accept, Target: 3854, Set: 139}}},                                                                         // 3853 kafkaSource
	{Rule: 271, Edges: []Edge{{Kind: Call, Target: 3856, Callee: 273}}},                                                                        // 3854 kafkaSource
	{Rule: 271, Edges: []Edge{{Kind: Call, Target: 3857, Callee: 295}}},                                                                        // 3855 kafkaSource
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 3855}, {Kind: Step, Target: 3857}}},                                                         // 3856 kafkaSource
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 3859}}},                                                                                     // 3857 kafkaSource
	{Rule: 271, Edges: []Edge{{Kind: Call, Target: 3860, Callee: 272}}},                                                                        // 3858 kafkaSource
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 3858}, {Kind: Step, Target: 3860}}},                                                         // 3859 kafkaSource
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 3863}}},                                                                                     // 3860 kafkaSource
	{Rule: 271, Edges: []Edge{{Kind: Accept, Target: 3862, Set: 61}}},                                                                          // 3861 kafkaSource
	{Rule: 271, Edges: []Edge{{Kind: Call, Target: 3864, Callee: 296}}},                                                                        // 3862 kafkaSource
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 3861}, {Kind: Step, Target: 3864}}},                                                         // 3863 kafkaSource
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 543}}},                                                                                      // 3864 kafkaSource
	{Rule: 272, Edges: []Edge{{Kind: Accept, Target: 3866, Set: 33}}},                                                                          // 3865 tombstoneRule
	{Rule: 272, Edges: []Edge{{Kind: Accept, Target: 3867, Set: 335}}},                                                                         // 3866 tombstoneRule
	{Rule: 272, Edges: []Edge{{Kind: Accept, Target: 3868, Set: 336}}},                                                                         // 3867 tombstoneRule
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 545}}},                                                                                      // 3868 tombstoneRule
	{Rule: 273, Edges: []Edge{{Kind: Accept, Target: 3870, Set: 337}}},                                                                         // 3869 kafkaOffset
	{Rule: 273, Edges: []Edge{{Kind: Accept, Target: 3871, Set: 306}}},                                                                         // 3870 kafkaOffset
	{Rule: 273, Edges: []Edge{{Kind: Call, Target: 3874, Callee: 168}}},                                                                        // 3871 kafkaOffset
	{Rule: 273, Edges: []Edge{{Kind: Accept, Target: 3874, Set: 4}}},                                                                           // 3872 kafkaOffset
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3869}, {Kind: Step, Target: 3872}}},                                                         // 3873 kafkaOffset
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 547}}},                                                                                      // 3874 kafkaOffset
	{Rule: 274, Edges: []Edge{{Kind: Accept, Target: 3876, Set: 142}}},                                                                         // 3875 natsSource
	{Rule: 274, Edges: []Edge{{Kind: Call, Target: 3877, Callee: 375}}},                                                                        // 3876 natsSource
	{Rule: 274, Edges: []Edge{{Kind: Accept, Target: 3878, Set: 338}}},                                                                         // 3877 natsSource
	{Rule: 274, Edges: []Edge{{Kind: Call, Target: 3879, Callee: 168}}},                                                                        // 3878 natsSource
	{Rule: 274, Edges: []Edge{{Kind: Accept, Target: 3880, Set: 339}}},                                                                         // 3879 natsSource
	{Rule: 274, Edges: []Edge{{Kind: Accept, Target: 3881, Set: 306}}},                                                                         // 3880 natsSource
	{Rule: 274, Edges: []Edge{{Kind: Call, Target: 3883, Callee: 168}}},                                                                        // 3881 natsSource
	{Rule: 274, Edges: []Edge{{Kind: Call, Target: 3884, Callee: 295}}},                                                                        // 3882 natsSource
	{Rule: 274, Edges: []Edge{{Kind: Step, Target: 3882}, {Kind: Step, Target: 3884}}},                                                         // 3883 natsSource
	{Rule: 274, Edges: []Edge{{Kind: Step, Target: 3887}}},                                                                                     // 3884 natsSource
	{Rule: 274, Edges: []Edge{{Kind: Accept, Target: 3886, Set: 61}}},                                                                          // 3885 natsSource
	{Rule: 274, Edges: []Edge{{Kind: Call, Target: 3888, Callee: 303}}},                                                                        // 3886 natsSource
	{Rule: 274, Edges: []Edge{{Kind: Step, Target: 3885}, {Kind: Step, Target: 3888}}},                                                         // 3887 natsSource
	{Rule: 274, Edges: []Edge{{Kind: Step, Target: 549}}},                                                                                      // 3888 natsSource
	{Rule: 275, Edges: []Edge{{Kind: Accept, Target: 3890, Set: 109}}},                                                                         // 3889 endpointSource
	{Rule: 275, Edges: []Edge{{Kind: Call, Target: 3893, Callee: 377}}},                                                                        // 3890 endpointSource
	{Rule: 275, Edges: []Edge{{Kind: Accept, Target: 3892, Set: 61}}},                                                                          // 3891 endpointSource
	{Rule: 275, Edges: []Edge{{Kind: Call, Target: 3894, Callee: 277}}},                                                                        // 3892 endpointSource
	{Rule: 275, Edges: []Edge{{Kind: Step, Target: 3891}, {Kind: Step, Target: 3894}}},                                                         // 3893 endpointSource
	{Rule: 275, Edges: []Edge{{Kind: Step, Target: 551}}},                                                                                      // 3894 endpointSource
	{Rule: 276, Edges: []Edge{{Kind: Accept, Target: 3896, Set: 109}}},                                                                         // 3895 pathSource
	{Rule: 276, Edges: []Edge{{Kind: Call, Target: 3899, Callee: 76}}},                                                                         // 3896 pathSource
	{Rule: 276, Edges: []Edge{{Kind: Accept, Target: 3898, Set: 33}}},                                                                          // 3897 pathSource
	{Rule: 276, Edges: []Edge{{Kind: Call, Target: 3900, Callee: 376}}},                                                                        // 3898 pathSource
	{Rule: 276, Edges: []Edge{{Kind: Step, Target: 3897}, {Kind: Step, Target: 3900}}},                                                         // 3899 pathSource
	{Rule: 276, Edges: []Edge{{Kind: Step, Target: 3902}}},                                                                                     // 3900 pathSource
	{Rule: 276, Edges: []Edge{{Kind: Call, Target: 3903, Callee: 73}}},                                                                         // 3901 pathSource
	{Rule: 276, Edges: []Edge{{Kind: Step, Target: 3901}, {Kind: Step, Target: 3903}}},                                                         // 3902 pathSource
	{Rule: 276, Edges: []Edge{{Kind: Step, Target: 3906}}},                                                                                     // 3903 pathSource
	{Rule: 276, Edges: []Edge{{Kind: Accept, Target: 3905, Set: 61}}},                                                                          // 3904 pathSource
	{Rule: 276, Edges: []Edge{{Kind: Call, Target: 3907, Callee: 277}}},                                                                        // 3905 pathSource
	{Rule: 276, Edges: []Edge{{Kind: Step, Target: 3904}, {Kind: Step, Target: 3907}}},                                                         // 3906 pathSource
	{Rule: 276, Edges: []Edge{{Kind: Step, Target: 553}}},                                                                                      // 3907 pathSource
	{Rule: 277, Edges: []Edge{{Kind: Call, Target: 3917, Callee: 303}}},                                                                        // 3908 endpointMode
	{Rule: 277, Edges: []Edge{{Kind: Accept, Target: 3911, Set: 287}}},                                                                         // 3909 endpointMode
	{Rule: 277, Edges: []Edge{{Kind: Call, Target: 3912, Callee: 199}}},                                                                        // 3910 endpointMode
	{Rule: 277, Edges: []Edge{{Kind: Step, Target: 3910}, {Kind: Step, Target: 3912}}},                                                         // 3911 endpointMode
	{Rule: 277, Edges: []Edge{{Kind: Step, Target: 3914}}},                                                                                     // 3912 endpointMode
	{Rule: 277, Edges: []Edge{{Kind: Call, Target: 3915, Callee: 197}}},                                                                        // 3913 endpointMode
	{Rule: 277, Edges: []Edge{{Kind: Step, Target: 3913}, {Kind: Step, Target: 3915}}},                                                         // 3914 endpointMode
	{Rule: 277, Edges: []Edge{{Kind: Step, Target: 3917}}},                                                                                     // 3915 endpointMode
	{Rule: 277, Edges: []Edge{{Kind: Step, Target: 3908}, {Kind: Step, Target: 3909}}},                                                         // 3916 endpointMode
	{Rule: 277, Edges: []Edge{{Kind: Step, Target: 555}}},                                                                                      // 3917 endpointMode
	{Rule: 278, Edges: []Edge{{Kind: Accept, Target: 3919, Set: 110}}},                                                                         // 3918 httpSource
	{Rule: 278, Edges: []Edge{{Kind: Call, Target: 3920, Callee: 375}}},                                                                        // 3919 httpSource
	{Rule: 278, Edges: []Edge{{Kind: Accept, Target: 3921, Set: 340}}},                                                                         // 3920 httpSource
	{Rule: 278, Edges: []Edge{{Kind: Call, Target: 3923, Callee: 164}}},                                                                        // 3921 httpSource
	{Rule: 278, Edges: []Edge{{Kind: Call, Target: 3924, Callee: 279}}},                                                                        // 3922 httpSource
	{Rule: 278, Edges: []Edge{{Kind: Step, Target: 3922}, {Kind: Step, Target: 3924}}},                                                         // 3923 httpSource
	{Rule: 278, Edges: []Edge{{Kind: Step, Target: 3926}}},                                                                                     // 3924 httpSource
	{Rule: 278, Edges: []Edge{{Kind: Call, Target: 3927, Callee: 280}}},                                                                        // 3925 httpSource
	{Rule: 278, Edges: []Edge{{Kind: Step, Target: 3925}, {Kind: Step, Target: 3927}}},                                                         // 3926 httpSource
	{Rule: 278, Edges: []Edge{{Kind: Step, Target: 557}}},                                                                                      // 3927 httpSource
	{Rule: 279, Edges: []Edge{{Kind: Accept, Target: 3929, Set: 341}}},                                                                         // 3928 nextPage
	{Rule: 279, Edges: []Edge{{Kind: Accept, Target: 3937, Set: 342}}},                                                                         // 3929 nextPage
	{Rule: 279, Edges: []Edge{{Kind: Accept, Target: 3938, Set: 79}}},                                                                          // 3930 nextPage
	{Rule: 279, Edges: []Edge{{Kind: Accept, Target: 3932, Set: 82}}},                                                                          // 3931 nextPage
	{Rule: 279, Edges: []Edge{{Kind: Accept, Target: 3935, Set: 21}}},                                                                          // 3932 nextPage
	{Rule: 279, Edges: []Edge{{Kind: Accept, Target: 3934, Set: 89}}},                                                                          // 3933 nextPage
	{Rule: 279, Edges: []Edge{{Kind: Accept, Target: 3936, Set: 21}}},                                                                          // 3934 nextPage
	{Rule: 279, Edges: []Edge{{Kind: Step, Target: 3933}, {Kind: Step, Target: 3936}}},                                                         // 3935 nextPage
	{Rule: 279, Edges: []Edge{{Kind: Step, Target: 3938}}},                                                                                     // 3936 nextPage
	{Rule: 279, Edges: []Edge{{Kind: Step, Target: 3930}, {Kind: Step, Target: 3931}}},                                                         // 3937 nextPage
	{Rule: 279, Edges: []Edge{{Kind: Step, Target: 559}}},                                                                                      // 3938 nextPage
	{Rule: 280, Edges: []Edge{{Kind: Accept, Target: 3940, Set: 343}}},                                                                         // 3939 pollCursor
	{Rule: 280, Edges: []Edge{{Kind: Accept, Target: 3941, Set: 82}}},                                                                          // 3940 pollCursor
	{Rule: 280, Edges: []Edge{{Kind: Accept, Target: 3942, Set: 21}}},                                                                          // 3941 pollCursor
	{Rule: 280, Edges: []Edge{{Kind: Accept, Target: 3943, Set: 89}}},                                                                          // 3942 pollCursor
	{Rule: 280, Edges: []Edge{{Kind: Accept, Target: 3944, Set: 21}}},                                                                          // 3943 pollCursor
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 561}}},                                                                                      // 3944 pollCursor
	{Rule: 281, Edges: []Edge{{Kind: Accept, Target: 3946, Set: 145}}},                                                                         // 3945 prometheusSource
	{Rule: 281, Edges: []Edge{{Kind: Call, Target: 3947, Callee: 375}}},                                                                        // 3946 prometheusSource
	{Rule: 281, Edges: []Edge{{Kind: Accept, Target: 3948, Set: 344}}},                                                                         // 3947 prometheusSource
	{Rule: 281, Edges: []Edge{{Kind: Accept, Target: 3949, Set: 21}}},                                                                          // 3948 prometheusSource
	{Rule: 281, Edges: []Edge{{Kind: Accept, Target: 3950, Set: 340}}},                                                                         // 3949 prometheusSource
	{Rule: 281, Edges: []Edge{{Kind: Call, Target: 3951, Callee: 164}}},                                                                        // 3950 prometheusSource
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 563}}},                                                                                      // 3951 prometheusSource
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 3953, Set: 143}}},                                                                         // 3952 pulsarSource
	{Rule: 282, Edges: []Edge{{Kind: Call, Target: 3954, Callee: 375}}},                                                                        // 3953 pulsarSource
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 3955, Set: 334}}},                                                                         // 3954 pulsarSource
	{Rule: 282, Edges: []Edge{{Kind: Call, Target: 3956, Callee: 168}}},                                                                        // 3955 pulsarSource
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 3957, Set: 171}}},                                                                         // 3956 pulsarSource
	{Rule: 282, Edges: []Edge{{Kind: Call, Target: 3959, Callee: 168}}},                                                                        // 3957 pulsarSource
	{Rule: 282, Edges: []Edge{{Kind: Call, Target: 3960, Callee: 295}}},                                                                        // 3958 pulsarSource
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 3958}, {Kind: Step, Target: 3960}}},                                                         // 3959 pulsarSource
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 3963}}},                                                                                     // 3960 pulsarSource
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 3962, Set: 61}}},                                                                          // 3961 pulsarSource
	{Rule: 282, Edges: []Edge{{Kind: Call, Target: 3964, Callee: 296}}},                                                                        // 3962 pulsarSource
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 3961}, {Kind: Step, Target: 3964}}},                                                         // 3963 pulsarSource
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 565}}},                                                                                      // 3964 pulsarSource
	{Rule: 283, Edges: []Edge{{Kind: Accept, Target: 3966, Set: 146}}},                                                                         // 3965 rabbitmqSource
	{Rule: 283, Edges: []Edge{{Kind: Call, Target: 3967, Callee: 375}}},                                                                        // 3966 rabbitmqSource
	{Rule: 283, Edges: []Edge{{Kind: Accept, Target: 3968, Set: 339}}},                                                                         // 3967 rabbitmqSource
	{Rule: 283, Edges: []Edge{{Kind: Call, Target: 3970, Callee: 168}}},                                                                        // 3968 rabbitmqSource
	{Rule: 283, Edges: []Edge{{Kind: Call, Target: 3971, Callee: 295}}},                                                                        // 3969 rabbitmqSource
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 3969}, {Kind: Step, Target: 3971}}},                                                         // 3970 rabbitmqSource
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 3974}}},                                                                                     // 3971 rabbitmqSource
	{Rule: 283, Edges: []Edge{{Kind: Accept, Target: 3973, Set: 61}}},                                                                          // 3972 rabbitmqSource
	{Rule: 283, Edges: []Edge{{Kind: Call, Target: 3975, Callee: 297}}},                                                                        // 3973 rabbitmqSource
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 3972}, {Kind: Step, Target: 3975}}},                                                         // 3974 rabbitmqSource
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 567}}},                                                                                      // 3975 rabbitmqSource
	{Rule: 284, Edges: []Edge{{Kind: Accept, Target: 3977, Set: 150}}},                                                                         // 3976 sqsSource
	{Rule: 284, Edges: []Edge{{Kind: Call, Target: 3978, Callee: 375}}},                                                                        // 3977 sqsSource
	{Rule: 284, Edges: []Edge{{Kind: Accept, Target: 3979, Set: 339}}},                                                                         // 3978 sqsSource
	{Rule: 284, Edges: []Edge{{Kind: Call, Target: 3981, Callee: 168}}},                                                                        // 3979 sqsSource
	{Rule: 284, Edges: []Edge{{Kind: Call, Target: 3982, Callee: 295}}},                                                                        // 3980 sqsSource
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 3980}, {Kind: Step, Target: 3982}}},                                                         // 3981 sqsSource
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 3985}}},                                                                                     // 3982 sqsSource
	{Rule: 284, Edges: []Edge{{Kind: Accept, Target: 3984, Set: 61}}},                                                                          // 3983 sqsSource
	{Rule: 284, Edges: []Edge{{Kind: Call, Target: 3986, Callee: 297}}},                                                                        // 3984 sqsSource
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 3983}, {Kind: Step, Target: 3986}}},                                                         // 3985 sqsSource
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 569}}},                                                                                      // 3986 sqsSource
	{Rule: 285, Edges: []Edge{{Kind: Accept, Target: 3988, Set: 147}}},                                                                         // 3987 redisSource
	{Rule: 285, Edges: []Edge{{Kind: Accept, Target: 3989, Set: 345}}},                                                                         // 3988 redisSource
	{Rule: 285, Edges: []Edge{{Kind: Call, Target: 3990, Callee: 375}}},                                                                        // 3989 redisSource
	{Rule: 285, Edges: []Edge{{Kind: Accept, Target: 3991, Set: 346}}},                                                                         // 3990 redisSource
	{Rule: 285, Edges: []Edge{{Kind: Call, Target: 3994, Callee: 168}}},                                                                        // 3991 redisSource
	{Rule: 285, Edges: []Edge{{Kind: Accept, Target: 3993, Set: 61}}},                                                                          // 3992 redisSource
	{Rule: 285, Edges: []Edge{{Kind: Call, Target: 3995, Callee: 303}}},                                                                        // 3993 redisSource
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 3992}, {Kind: Step, Target: 3995}}},                                                         // 3994 redisSource
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 571}}},                                                                                      // 3995 redisSource
	{Rule: 286, Edges: []Edge{{Kind: Accept, Target: 3997, Set: 142}}},                                                                         // 3996 jetStreamSource
	{Rule: 286, Edges: []Edge{{Kind: Accept, Target: 3998, Set: 347}}},                                                                         // 3997 jetStreamSource
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 3999, Callee: 375}}},                                                                        // 3998 jetStreamSource
	{Rule: 286, Edges: []Edge{{Kind: Accept, Target: 4000, Set: 348}}},                                                                         // 3999 jetStreamSource
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 4001, Callee: 168}}},                                                                        // 4000 jetStreamSource
	{Rule: 286, Edges: []Edge{{Kind: Accept, Target: 4002, Set: 337}}},                                                                         // 4001 jetStreamSource
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 4005, Callee: 168}}},                                                                        // 4002 jetStreamSource
	{Rule: 286, Edges: []Edge{{Kind: Accept, Target: 4004, Set: 338}}},                                                                         // 4003 jetStreamSource
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 4006, Callee: 168}}},                                                                        // 4004 jetStreamSource
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 4003}, {Kind: Step, Target: 4006}}},                                                         // 4005 jetStreamSource
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 4008}}},                                                                                     // 4006 jetStreamSource
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 4009, Callee: 295}}},                                                                        // 4007 jetStreamSource
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 4007}, {Kind: Step, Target: 4009}}},                                                         // 4008 jetStreamSource
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 4012}}},                                                                                     // 4009 jetStreamSource
	{Rule: 286, Edges: []Edge{{Kind: Accept, Target: 4011, Set: 61}}},                                                                          // 4010 jetStreamSource
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 4013, Callee: 296}}},                                                                        // 4011 jetStreamSource
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 4010}, {Kind: Step, Target: 4013}}},                                                         // 4012 jetStreamSource
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 573}}},                                                                                      // 4013 jetStreamSource
	{Rule: 287, Edges: []Edge{{Kind: Accept, Target: 4015, Set: 147}}},                                                                         // 4014 redisStreamSource
	{Rule: 287, Edges: []Edge{{Kind: Accept, Target: 4016, Set: 348}}},                                                                         // 4015 redisStreamSource
	{Rule: 287, Edges: []Edge{{Kind: Call, Target: 4017, Callee: 375}}},                                                                        // 4016 redisStreamSource
	{Rule: 287, Edges: []Edge{{Kind: Accept, Target: 4018, Set: 163}}},                                                                         // 4017 redisStreamSource
	{Rule: 287, Edges: []Edge{{Kind: Call, Target: 4019, Callee: 168}}},                                                                        // 4018 redisStreamSource
	{Rule: 287, Edges: []Edge{{Kind: Accept, Target: 4020, Set: 306}}},                                                                         // 4019 redisStreamSource
	{Rule: 287, Edges: []Edge{{Kind: Call, Target: 4022, Callee: 168}}},                                                                        // 4020 redisStreamSource
	{Rule: 287, Edges: []Edge{{Kind: Call, Target: 4023, Callee: 288}}},                                                                        // 4021 redisStreamSource
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 4021}, {Kind: Step, Target: 4023}}},                                                         // 4022 redisStreamSource
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 4025}}},                                                                                     // 4023 redisStreamSource
	{Rule: 287, Edges: []Edge{{Kind: Call, Target: 4026, Callee: 295}}},                                                                        // 4024 redisStreamSource
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 4024}, {Kind: Step, Target: 4026}}},                                                         // 4025 redisStreamSource
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 4029}}},                                                                                     // 4026 redisStreamSource
	{Rule: 287, Edges: []Edge{{Kind: Accept, Target: 4028, Set: 61}}},                                                                          // 4027 redisStreamSource
	{Rule: 287, Edges: []Edge{{Kind: Call, Target: 4030, Callee: 296}}},                                                                        // 4028 redisStreamSource
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 4027}, {Kind: Step, Target: 4030}}},                                                         // 4029 redisStreamSource
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 575}}},                                                                                      // 4030 redisStreamSource
	{Rule: 288, Edges: []Edge{{Kind: Accept, Target: 4032, Set: 52}}},                                                                          // 4031 payloadField
	{Rule: 288, Edges: []Edge{{Kind: Call, Target: 4033, Callee: 168}}},                                                                        // 4032 payloadField
	{Rule: 288, Edges: []Edge{{Kind: Step, Target: 577}}},                                                                                      // 4033 payloadField
	{Rule: 289, Edges: []Edge{{Kind: Accept, Target: 4035, Set: 148}}},                                                                         // 4034 mqttSource
	{Rule: 289, Edges: []Edge{{Kind: Call, Target: 4036, Callee: 375}}},                                                                        // 4035 mqttSource
	{Rule: 289, Edges: []Edge{{Kind: Accept, Target: 4037, Set: 334}}},                                                                         // 4036 mqttSource
	{Rule: 289, Edges: []Edge{{Kind: Call, Target: 4039, Callee: 168}}},                                                                        // 4037 mqttSource
	{Rule: 289, Edges: []Edge{{Kind: Call, Target: 4040, Callee: 295}}},                                                                        // 4038 mqttSource
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 4038}, {Kind: Step, Target: 4040}}},                                                         // 4039 mqttSource
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 4061}}},                                                                                     // 4040 mqttSource
	{Rule: 289, Edges: []Edge{{Kind: Accept, Target: 4042, Set: 349}}},                                                                         // 4041 mqttSource
	{Rule: 289, Edges: []Edge{{Kind: Accept, Target: 4044, Set: 350}}},                                                                         // 4042 mqttSource
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 4041}, {Kind: Step, Target: 4044}}},                                                         // 4043 mqttSource
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 4047}}},                                                                                     // 4044 mqttSource
	{Rule: 289, Edges: []Edge{{Kind: Accept, Target: 4046, Set: 351}}},                                                                         // 4045 mqttSource
	{Rule: 289, Edges: []Edge{{Kind: Call, Target: 4048, Callee: 163}}},                                                                        // 4046 mqttSource
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 4045}, {Kind: Step, Target: 4048}}},                                                         // 4047 mqttSource
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 4051}}},                                                                                     // 4048 mqttSource
	{Rule: 289, Edges: []Edge{{Kind: Accept, Target: 4050, Set: 61}}},                                                                          // 4049 mqttSource
	{Rule: 289, Edges: []Edge{{Kind: Call, Target: 4052, Callee: 298}}},                                                                        // 4050 mqttSource
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 4049}, {Kind: Step, Target: 4052}}},                                                         // 4051 mqttSource
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 4062}}},                                                                                     // 4052 mqttSource
	{Rule: 289, Edges: []Edge{{Kind: Accept, Target: 4054, Set: 349}}},                                                                         // 4053 mqttSource
	{Rule: 289, Edges: []Edge{{Kind: Accept, Target: 4057, Set: 352}}},                                                                         // 4054 mqttSource
	{Rule: 289, Edges: []Edge{{Kind: Accept, Target: 4056, Set: 351}}},                                                                         // 4055 mqttSource
	{Rule: 289, Edges: []Edge{{Kind: Call, Target: 4058, Callee: 163}}},                                                                        // 4056 mqttSource
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 4055}, {Kind: Step, Target: 4058}}},                                                         // 4057 mqttSource
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 4059}}},                                                                                     // 4058 mqttSource
	{Rule: 289, Edges: []Edge{{Kind: Accept, Target: 4060, Set: 61}}},                                                                          // 4059 mqttSource
	{Rule: 289, Edges: []Edge{{Kind: Call, Target: 4062, Callee: 298}}},                                                                        // 4060 mqttSource
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 4043}, {Kind: Step, Target: 4053}}},                                                         // 4061 mqttSource
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 579}}},                                                                                      // 4062 mqttSource
	{Rule: 290, Edges: []Edge{{Kind: Accept, Target: 4064, Set: 149}}},                                                                         // 4063 zeromqSource
	{Rule: 290, Edges: []Edge{{Kind: Call, Target: 4067, Callee: 375}}},                                                                        // 4064 zeromqSource
	{Rule: 290, Edges: []Edge{{Kind: Accept, Target: 4066, Set: 61}}},                                                                          // 4065 zeromqSource
	{Rule: 290, Edges: []Edge{{Kind: Call, Target: 4068, Callee: 303}}},                                                                        // 4066 zeromqSource
	{Rule: 290, Edges: []Edge{{Kind: Step, Target: 4065}, {Kind: Step, Target: 4068}}},                                                         // 4067 zeromqSource
	{Rule: 290, Edges: []Edge{{Kind: Step, Target: 581}}},                                                                                      // 4068 zeromqSource
	{Rule: 291, Edges: []Edge{{Kind: Accept, Target: 4070, Set: 111}}},                                                                         // 4069 websocketsSource
	{Rule: 291, Edges: []Edge{{Kind: Call, Target: 4073, Callee: 375}}},                                                                        // 4070 websocketsSource
	{Rule: 291, Edges: []Edge{{Kind: Accept, Target: 4072, Set: 61}}},                                                                          // 4071 websocketsSource
	{Rule: 291, Edges: []Edge{{Kind: Call, Target: 4074, Callee: 303}}},                                                                        // 4072 websocketsSource
	{Rule: 291, Edges: []Edge{{Kind: Step, Target: 4071}, {Kind: Step, Target: 4074}}},                                                         // 4073 websocketsSource
	{Rule: 291, Edges: []Edge{{Kind: Step, Target: 583}}},                                                                                      // 4074 websocketsSource
	{Rule: 292, Edges: []Edge{{Kind: Accept, Target: 4076, Set: 75}}},                                                                          // 4075 syslogSource
	{Rule: 292, Edges: []Edge{{Kind: Call, Target: 4079, Callee: 375}}},                                                                        // 4076 syslogSource
	{Rule: 292, Edges: []Edge{{Kind: Accept, Target: 4078, Set: 61}}},                                                                          // 4077 syslogSource
	{Rule: 292, Edges: []Edge{{Kind: Call, Target: 4080, Callee: 303}}},                                                                        // 4078 syslogSource
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 4077}, {Kind: Step, Target: 4080}}},                                                         // 4079 syslogSource
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 585}}},                                                                                      // 4080 syslogSource
	{Rule: 293, Edges: []Edge{{Kind: Accept, Target: 4082, Set: 107}}},                                                                         // 4081 clientSource
	{Rule: 293, Edges: []Edge{{Kind: Accept, Target: 4083, Set: 40}}},                                                                          // 4082 clientSource
	{Rule: 293, Edges: []Edge{{Kind: Call, Target: 4085, Callee: 369}}},                                                                        // 4083 clientSource
	{Rule: 293, Edges: []Edge{{Kind: Call, Target: 4086, Callee: 294}}},                                                                        // 4084 clientSource
	{Rule: 293, Edges: []Edge{{Kind: Step, Target: 4084}, {Kind: Step, Target: 4086}}},                                                         // 4085 clientSource
	{Rule: 293, Edges: []Edge{{Kind: Step, Target: 4089}}},                                                                                     // 4086 clientSource
	{Rule: 293, Edges: []Edge{{Kind: Accept, Target: 4088, Set: 61}}},                                                                          // 4087 clientSource
	{Rule: 293, Edges: []Edge{{Kind: Call, Target: 4090, Callee: 330}}},                                                                        // 4088 clientSource
	{Rule: 293, Edges: []Edge{{Kind: Step, Target: 4087}, {Kind: Step, Target: 4090}}},                                                         // 4089 clientSource
	{Rule: 293, Edges: []Edge{{Kind: Step, Target: 587}}},                                                                                      // 4090 clientSource
	{Rule: 294, Edges: []Edge{{Kind: Accept, Target: 4092, Set: 10}}},                                                                          // 4091 requiredUsers
	{Rule: 294, Edges: []Edge{{Kind: Accept, Target: 4093, Set: 26}}},                                                                          // 4092 requiredUsers
	{Rule: 294, Edges: []Edge{{Kind: Call, Target: 4098, Callee: 397}}},                                                                        // 4093 requiredUsers
	{Rule: 294, Edges: []Edge{{Kind: Accept, Target: 4095, Set: 42}}},                                                                          // 4094 requiredUsers
	{Rule: 294, Edges: []Edge{{Kind: Call, Target: 4097, Callee: 397}}},                                                                        // 4095 requiredUsers
	{Rule: 294, Edges: []Edge{{Kind: Step, Target: 4094}}},                                                                                     // 4096 requiredUsers
	{Rule: 294, Edges: []Edge{{Kind: Step, Target: 4100}}},                                                                                     // 4097 requiredUsers
	{Rule: 294, Edges: []Edge{{Kind: Step, Target: 4096}, {Kind: Step, Target: 4099}}},                                                         // 4098 requiredUsers
	{Rule: 294, Edges: []Edge{{Kind: Step, Target: 589}}},                                                                                      // 4099 requiredUsers
	{Rule: 294, Edges: []Edge{{Kind: Step, Target: 4098}}},                                                                                     // 4100 requiredUsers
	{Rule: 295, Edges: []Edge{{Kind: Accept, Target: 4102, Set: 131}}},                                                                         // 4101 instances
	{Rule: 295, Edges: []Edge{{Kind: Call, Target: 4103, Callee: 162}}},                                                                        // 4102 instances
	{Rule: 295, Edges: []Edge{{Kind: Step, Target: 591}}},                                                                                      // 4103 instances
	{Rule: 296, Edges: []Edge{{Kind: Call, Target: 4108, Callee: 299}}},                                                                        // 4104 logMode
	{Rule: 296, Edges: []Edge{{Kind: Call, Target: 4108, Callee: 301}}},                                                                        // 4105 logMode
	{Rule: 296, Edges: []Edge{{Kind: Call, Target: 4108, Callee: 302}}},                                                                        // 4106 logMode
	{Rule: 296, Edges: []Edge{{Kind: Step, Target: 4104}, {Kind: Step, Target: 4105}, {Kind: Step, Target: 4106}}},                             // 4107 logMode
	{Rule: 296, Edges: []Edge{{Kind: Step, Target: 593}}},                                                                                      // 4108 logMode
	{Rule: 297, Edges: []Edge{{Kind: Call, Target: 4112, Callee: 299}}},                                                                        // 4109 queueMode
	{Rule: 297, Edges: []Edge{{Kind: Call, Target: 4112, Callee: 301}}},                                                                        // 4110 queueMode
	{Rule: 297, Edges: []Edge{{Kind: Step, Target: 4109}, {Kind: Step, Target: 4110}}},                                                         // 4111 queueMode
	{Rule: 297, Edges: []Edge{{Kind: Step, Target: 595}}},                                                                                      // 4112 queueMode
	{Rule: 298, Edges: []Edge{{Kind: Call, Target: 4118, Callee: 296}}},                                                                        // 4113 mqttMode
	{Rule: 298, Edges: []Edge{{Kind: Call, Target: 4115, Callee: 304}}},                                                                        // 4114 mqttMode
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 4116, Set: 288}}},                                                                         // 4115 mqttMode
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 4118}}},                                                                                     // 4116 mqttMode
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 4113}, {Kind: Step, Target: 4114}}},                                                         // 4117 mqttMode
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 597}}},                                                                                      // 4118 mqttMode
	{Rule: 299, Edges: []Edge{{Kind: Accept, Target: 4121, Set: 287}}},                                                                         // 4119 ackParallel
	{Rule: 299, Edges: []Edge{{Kind: Call, Target: 4122, Callee: 199}}},                                                                        // 4120 ackParallel
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 4120}, {Kind: Step, Target: 4122}}},                                                         // 4121 ackParallel
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 4124}}},                                                                                     // 4122 ackParallel
	{Rule: 299, Edges: []Edge{{Kind: Call, Target: 4125, Callee: 300}}},                                                                        // 4123 ackParallel
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 4123}, {Kind: Step, Target: 4125}}},                                                         // 4124 ackParallel
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 4127}}},                                                                                     // 4125 ackParallel
	{Rule: 299, Edges: []Edge{{Kind: Call, Target: 4128, Callee: 197}}},                                                                        // 4126 ackParallel
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 4126}, {Kind: Step, Target: 4128}}},                                                         // 4127 ackParallel
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 4130}}},                                                                                     // 4128 ackParallel
	{Rule: 299, Edges: []Edge{{Kind: Call, Target: 4131, Callee: 196}}},                                                                        // 4129 ackParallel
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 4129}, {Kind: Step, Target: 4131}}},                                                         // 4130 ackParallel
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 599}}},                                                                                      // 4131 ackParallel
	{Rule: 300, Edges: []Edge{{Kind: Accept, Target: 4133, Set: 173}}},                                                                         // 4132 batchTimeout
	{Rule: 300, Edges: []Edge{{Kind: Accept, Target: 4134, Set: 119}}},                                                                         // 4133 batchTimeout
	{Rule: 300, Edges: []Edge{{Kind: Call, Target: 4135, Callee: 164}}},                                                                        // 4134 batchTimeout
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 601}}},                                                                                      // 4135 batchTimeout
	{Rule: 301, Edges: []Edge{{Kind: Accept, Target: 4137, Set: 287}}},                                                                         // 4136 ackSequential
	{Rule: 301, Edges: []Edge{{Kind: Accept, Target: 4139, Set: 288}}},                                                                         // 4137 ackSequential
	{Rule: 301, Edges: []Edge{{Kind: Call, Target: 4140, Callee: 197}}},                                                                        // 4138 ackSequential
	{Rule: 301, Edges: []Edge{{Kind: Step, Target: 4138}, {Kind: Step, Target: 4140}}},                                                         // 4139 ackSequential
	{Rule: 301, Edges: []Edge{{Kind: Step, Target: 4142}}},                                                                                     // 4140 ackSequential
	{Rule: 301, Edges: []Edge{{Kind: Call, Target: 4143, Callee: 196}}},                                                                        // 4141 ackSequential
	{Rule: 301, Edges: []Edge{{Kind: Step, Target: 4141}, {Kind: Step, Target: 4143}}},                                                         // 4142 ackSequential
	{Rule: 301, Edges: []Edge{{Kind: Step, Target: 603}}},                                                                                      // 4143 ackSequential
	{Rule: 302, Edges: []Edge{{Kind: Call, Target: 4146, Callee: 304}}},                                                                        // 4144 noAckParallel
	{Rule: 302, Edges: []Edge{{Kind: Accept, Target: 4147, Set: 289}}},                                                                         // 4145 noAckParallel
	{Rule: 302, Edges: []Edge{{Kind: Step, Target: 4145}, {Kind: Step, Target: 4147}}},                                                         // 4146 noAckParallel
	{Rule: 302, Edges: []Edge{{Kind: Step, Target: 605}}},                                                                                      // 4147 noAckParallel
	{Rule: 303, Edges: []Edge{{Kind: Call, Target: 4150, Callee: 304}}},                                                                        // 4148 noAckSequential
	{Rule: 303, Edges: []Edge{{Kind: Accept, Target: 4151, Set: 288}}},                                                                         // 4149 noAckSequential
	{Rule: 303, Edges: []Edge{{Kind: Step, Target: 4149}, {Kind: Step, Target: 4151}}},                                                         // 4150 noAckSequential
	{Rule: 303, Edges: []Edge{{Kind: Step, Target: 607}}},                                                                                      // 4151 noAckSequential
	{Rule: 304, Edges: []Edge{{Kind: Accept, Target: 4156, Set: 353}}},                                                                         // 4152 noAck
	{Rule: 304, Edges: []Edge{{Kind: Accept, Target: 4154, Set: 354}}},                                                                         // 4153 noAck
	{Rule: 304, Edges: []Edge{{Kind: Accept, Target: 4156, Set: 287}}},                                                                         // 4154 noAck
	{Rule: 304, Edges: []Edge{{Kind: Step, Target: 4152}, {Kind: Step, Target: 4153}}},                                                         // 4155 noAck
	{Rule: 304, Edges: []Edge{{Kind: Step, Target: 609}}},                                                                                      // 4156 noAck
	{Rule: 305, Edges: []Edge{{Kind: Accept, Target: 4158, Set: 33}}},                                                                          // 4157 quiesce
	{Rule: 305, Edges: []Edge{{Kind: Accept, Target: 4159, Set: 355}}},                                                                         // 4158 quiesce
	{Rule: 305, Edges: []Edge{{Kind: Call, Target: 4160, Callee: 306}}},                                                                        // 4159 quiesce
	{Rule: 305, Edges: []Edge{{Kind: Step, Target: 611}}},                                                                                      // 4160 quiesce
	{Rule: 306, Edges: []Edge{{Kind: Accept, Target: 4178, Set: 356}}},                                                                         // 4161 quiesceMode
	{Rule: 306, Edges: []Edge{{Kind: Accept, Target: 4163, Set: 357}}},                                                                         // 4162 quiesceMode
	{Rule: 306, Edges: []Edge{{Kind: Accept, Target: 4164, Set: 86}}},                                                                          // 4163 quiesceMode
	{Rule: 306, Edges: []Edge{{Kind: Accept, Target: 4165, Set: 269}}},                                                                         // 4164 quiesceMode
	{Rule: 306, Edges: []Edge{{Kind: Call, Target: 4170, Callee: 166}}},                                                                        // 4165 quiesceMode
	{Rule: 306, Edges: []Edge{{Kind: Accept, Target: 4167, Set: 33}}},                                                                          // 4166 quiesceMode
	{Rule: 306, Edges: []Edge{{Kind: Accept, Target: 4168, Set: 358}}},                                                                         // 4167 quiesceMode
	{Rule: 306, Edges: []Edge{{Kind: Accept, Target: 4169, Set: 53}}},                                                                          // 4168 quiesceMode
	{Rule: 306, Edges: []Edge{{Kind: Accept, Target: 4171, Set: 359}}},                                                                         // 4169 quiesceMode
	{Rule: 306, Edges: []Edge{{Kind: Step, Target: 4166}, {Kind: Step, Target: 4171}}},                                                         // 4170 quiesceMode
	{Rule: 306, Edges: []Edge{{Kind: Step, Target: 4178}}},                                                                                     // 4171 quiesceMode
	{Rule: 306, Edges: []Edge{{Kind: Accept, Target: 4178, Set: 53}}},                                                                          // 4172 quiesceMode
	{Rule: 306, Edges: []Edge{{Kind: Accept, Target: 4174, Set: 360}}},                                                                         // 4173 quiesceMode
	{Rule: 306, Edges: []Edge{{Kind: Accept, Target: 4175, Set: 285}}},                                                                         // 4174 quiesceMode
	{Rule: 306, Edges: []Edge{{Kind: Accept, Target: 4176, Set: 361}}},                                                                         // 4175 quiesceMode
	{Rule: 306, Edges: []Edge{{Kind: Call, Target: 4178, Callee: 164}}},                                                                        // 4176 quiesceMode
	{Rule: 306, Edges: []Edge{{Kind: Step, Target: 4161}, {Kind: Step, Target: 4162}, {Kind: Step, Target: 4172}, {Kind: Step, Target: 4173}}}, // 4177 quiesceMode
	{Rule: 306, Edges: []Edge{{Kind: Step, Target: 613}}},                                                                                      // 4178 quiesceMode
	{Rule: 307, Edges: []Edge{{Kind: Accept, Target: 4180, Set: 362}}},                                                                         // 4179 ingestorEntity
	{Rule: 307, Edges: []Edge{{Kind: Accept, Target: 4199, Set: 334}}},                                                                         // 4180 ingestorEntity
	{Rule: 307, Edges: []Edge{{Kind: Accept, Target: 4182, Set: 363}}},                                                                         // 4181 ingestorEntity
	{Rule: 307, Edges: []Edge{{Kind: Accept, Target: 4199, Set: 339}}},                                                                         // 4182 ingestorEntity
	{Rule: 307, Edges: []Edge{{Kind: Accept, Target: 4184, Set: 147}}},                                                                         // 4183 ingestorEntity
	{Rule: 307, Edges: []Edge{{Kind: Accept, Target: 4199, Set: 364}}},                                                                         // 4184 ingestorEntity
	{Rule: 307, Edges: []Edge{{Kind: Accept, Target: 4186, Set: 142}}},                                                                         // 4185 ingestorEntity
	{Rule: 307, Edges: []Edge{{Kind: Accept, Target: 4199, Set: 365}}},                                                                         // 4186 ingestorEntity
	{Rule: 307, Edges: []Edge{{Kind: Accept, Target: 4188, Set: 145}}},                                                                         // 4187 ingestorEntity
	{Rule: 307, Edges: []Edge{{Kind: Accept, Target: 4199, Set: 344}}},                                                                         // 4188 ingestorEntity
	{Rule: 307, Edges: []Edge{{Kind: Accept, Target: 4190, Set: 149}}},                                                                         // 4189 ingestorEntity
	{Rule: 307, Edges: []Edge{{Kind: Accept, Target: 4199, Set: 366}}},                                                                         // 4190 ingestorEntity
	{Rule: 307, Edges: []Edge{{Kind: Accept, Target: 4192, Set: 110}}},                                                                         // 4191 ingestorEntity
	{Rule: 307, Edges: []Edge{{Kind: Accept, Target: 4199, Set: 367}}},                                                                         // 4192 ingestorEntity
	{Rule: 307, Edges: []Edge{{Kind: Accept, Target: 4194, Set: 111}}},                                                                         // 4193 ingestorEntity
	{Rule: 307, Edges: []Edge{{Kind: Accept, Target: 4199, Set: 368}}},                                                                         // 4194 ingestorEntity
	{Rule: 307, Edges: []Edge{{Kind: Accept, Target: 4196, Set: 75}}},                                                                          // 4195 ingestorEntity
	{Rule: 307, Edges: []Edge{{Kind: Accept, Target: 4199, Set: 369}}},                                                                         // 4196 ingestorEntity
	{Rule: 307, Edges: []Edge{{Kind: Accept, Target: 4199, Set: 107}}},                                                                         // 4197 ingestorEntity
	{Rule: 307, Edges: []Edge{{Kind: Step, Target: 4179}, {Kind: Step, Target: 4181}, {Kind: Step, Target: 4183}, {Kind: Step, Target: 4185}, {Kind: Step, Target: 4187}, {Kind: Step, Target: 4189}, {Kind: Step, Target: 4191}, {Kind: Step, Target: 4193}, {Kind: Step, Target: 4195}, {Kind: Step, Target: 4197}}}, // 4198 ingestorEntity
	{Rule: 307, Edges: []Edge{{Kind: Step, Target: 615}}},                                                          // 4199 ingestorEntity
	{Rule: 308, Edges: []Edge{{Kind: Call, Target: 4202, Callee: 307}}},                                            // 4200 alterIngestor
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 4200}, {Kind: Step, Target: 4202}}},                             // 4201 alterIngestor
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 4203}}},                                                         // 4202 alterIngestor
	{Rule: 308, Edges: []Edge{{Kind: Accept, Target: 4204, Set: 176}}},                                             // 4203 alterIngestor
	{Rule: 308, Edges: []Edge{{Kind: Call, Target: 4205, Callee: 381}}},                                            // 4204 alterIngestor
	{Rule: 308, Edges: []Edge{{Kind: Call, Target: 4210, Callee: 309}}},                                            // 4205 alterIngestor
	{Rule: 308, Edges: []Edge{{Kind: Accept, Target: 4207, Set: 42}}},                                              // 4206 alterIngestor
	{Rule: 308, Edges: []Edge{{Kind: Call, Target: 4209, Callee: 309}}},                                            // 4207 alterIngestor
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 4206}}},                                                         // 4208 alterIngestor
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 4212}}},                                                         // 4209 alterIngestor
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 4208}, {Kind: Step, Target: 4211}}},                             // 4210 alterIngestor
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 617}}},                                                          // 4211 alterIngestor
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 4210}}},                                                         // 4212 alterIngestor
	{Rule: 309, Edges: []Edge{{Kind: Accept, Target: 4214, Set: 16}}},                                              // 4213 ingestorOperation
	{Rule: 309, Edges: []Edge{{Kind: Accept, Target: 4217, Set: 31}}},                                              // 4214 ingestorOperation
	{Rule: 309, Edges: []Edge{{Kind: Call, Target: 4218, Callee: 270}}},                                            // 4215 ingestorOperation
	{Rule: 309, Edges: []Edge{{Kind: Call, Target: 4218, Callee: 293}}},                                            // 4216 ingestorOperation
	{Rule: 309, Edges: []Edge{{Kind: Step, Target: 4215}, {Kind: Step, Target: 4216}}},                             // 4217 ingestorOperation
	{Rule: 309, Edges: []Edge{{Kind: Step, Target: 4252}}},                                                         // 4218 ingestorOperation
	{Rule: 309, Edges: []Edge{{Kind: Accept, Target: 4220, Set: 16}}},                                              // 4219 ingestorOperation
	{Rule: 309, Edges: []Edge{{Kind: Accept, Target: 4221, Set: 332}}},                                             // 4220 ingestorOperation
	{Rule: 309, Edges: []Edge{{Kind: Accept, Target: 4222, Set: 73}}},                                              // 4221 ingestorOperation
	{Rule: 309, Edges: []Edge{{Kind: Call, Target: 4252, Callee: 373}}},                                            // 4222 ingestorOperation
	{Rule: 309, Edges: []Edge{{Kind: Accept, Target: 4224, Set: 16}}},                                              // 4223 ingestorOperation
	{Rule: 309, Edges: []Edge{{Kind: Call, Target: 4252, Callee: 269}}},                                            // 4224 ingestorOperation
	{Rule: 309, Edges: []Edge{{Kind: Accept, Target: 4226, Set: 53}}},                                              // 4225 ingestorOperation
	{Rule: 309, Edges: []Edge{{Kind: Accept, Target: 4252, Set: 140}}},                                             // 4226 ingestorOperation
	{Rule: 309, Edges: []Edge{{Kind: Accept, Target: 4228, Set: 16}}},                                              // 4227 ingestorOperation
	{Rule: 309, Edges: []Edge{{Kind: Accept, Target: 4229, Set: 270}}},                                             // 4228 ingestorOperation
	{Rule: 309, Edges: []Edge{{Kind: Call, Target: 4252, Callee: 182}}},                                            // 4229 ingestorOperation
	{Rule: 309, Edges: []Edge{{Kind: Accept, Target: 4231, Set: 53}}},                                              // 4230 ingestorOperation
	{Rule: 309, Edges: []Edge{{Kind: Accept, Target: 4232, Set: 270}}},                                             // 4231 ingestorOperation
	{Rule: 309, Edges: []Edge{{Kind: Accept, Target: 4252, Set: 199}}},                                             // 4232 ingestorOperation
	{Rule: 309, Edges: []Edge{{Kind: Accept, Target: 4234, Set: 296}}},                                             // 4233 ingestorOperation
	{Rule: 309, Edges: []Edge{{Kind: Accept, Target: 4235, Set: 297}}},                                             // 4234 ingestorOperation
	{Rule: 309, Edges: []Edge{{Kind: Call, Target: 4252, Callee: 212}}},                                            // 4235 ingestorOperation
	{Rule: 309, Edges: []Edge{{Kind: Accept, Target: 4237, Set: 53}}},                                              // 4236 ingestorOperation
	{Rule: 309, Edges: []Edge{{Kind: Accept, Target: 4238, Set: 297}}},                                             // 4237 ingestorOperation
	{Rule: 309, Edges: []Edge{{Kind: Accept, Target: 4239, Set: 29}}},                                              // 4238 ingestorOperation
	{Rule: 309, Edges: []Edge{{Kind: Call, Target: 4252, Callee: 380}}},                                            // 4239 ingestorOperation
	{Rule: 309, Edges: []Edge{{Kind: Accept, Target: 4241, Set: 16}}},                                              // 4240 ingestorOperation
	{Rule: 309, Edges: []Edge{{Kind: Accept, Target: 4242, Set: 293}}},                                             // 4241 ingestorOperation
	{Rule: 309, Edges: []Edge{{Kind: Accept, Target: 4246, Set: 290}}},                                             // 4242 ingestorOperation
	{Rule: 309, Edges: []Edge{{Kind: Accept, Target: 4247, Set: 291}}},                                             // 4243 ingestorOperation
	{Rule: 309, Edges: []Edge{{Kind: Accept, Target: 4247, Set: 292}}},                                             // 4244 ingestorOperation
	{Rule: 309, Edges: []Edge{{Kind: Call, Target: 4247, Callee: 263}}},                                            // 4245 ingestorOperation
	{Rule: 309, Edges: []Edge{{Kind: Step, Target: 4243}, {Kind: Step, Target: 4244}, {Kind: Step, Target: 4245}}}, // 4246 ingestorOperation
	{Rule: 309, Edges: []Edge{{Kind: Step, Target: 4252}}},                                                         // 4247 ingestorOperation
	{Rule: 309, Edges: []Edge{{Kind: Accept, Target: 4249, Set: 16}}},                                              // 4248 ingestorOperation
	{Rule: 309, Edges: []Edge{{Kind: Accept, Target: 4250, Set: 355}}},                                             // 4249 ingestorOperation
	{Rule: 309, Edges: []Edge{{Kind: Call, Target: 4252, Callee: 306}}},                                            // 4250 ingestorOperation
	{Rule: 309, Edges: []Edge{{Kind: Step, Target: 4213}, {Kind: Step, Target: 4219}, {Kind: Step, Target: 4223}, {Kind: Step, Target: 4225}, {Kind: Step, Target: 4227}, {Kind: Step, Target: 4230}, {Kind: Step, Target: 4233}, {Kind: Step, Target: 4236}, {Kind: Step, Target: 4240}, {Kind: Step, Target: 4248}}}, // 4251 ingestorOperation
	{Rule: 309, Edges: []Edge{{Kind: Step, Target: 619}}},                                                                                      // 4252 ingestorOperation
	{Rule: 310, Edges: []Edge{{Kind: Accept, Target: 4254, Set: 180}}},                                                                         // 4253 createEmitter
	{Rule: 310, Edges: []Edge{{Kind: Call, Target: 4255, Callee: 365}}},                                                                        // 4254 createEmitter
	{Rule: 310, Edges: []Edge{{Kind: Accept, Target: 4256, Set: 31}}},                                                                          // 4255 createEmitter
	{Rule: 310, Edges: []Edge{{Kind: Call, Target: 4258, Callee: 178}}},                                                                        // 4256 createEmitter
	{Rule: 310, Edges: []Edge{{Kind: Call, Target: 4259, Callee: 311}}},                                                                        // 4257 createEmitter
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 4257}, {Kind: Step, Target: 4259}}},                                                         // 4258 createEmitter
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 4263}}},                                                                                     // 4259 createEmitter
	{Rule: 310, Edges: []Edge{{Kind: Call, Target: 4262, Callee: 184}}},                                                                        // 4260 createEmitter
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 4260}}},                                                                                     // 4261 createEmitter
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 4265}}},                                                                                     // 4262 createEmitter
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 4261}, {Kind: Step, Target: 4264}}},                                                         // 4263 createEmitter
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 4266}}},                                                                                     // 4264 createEmitter
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 4263}}},                                                                                     // 4265 createEmitter
	{Rule: 310, Edges: []Edge{{Kind: Accept, Target: 4267, Set: 29}}},                                                                          // 4266 createEmitter
	{Rule: 310, Edges: []Edge{{Kind: Call, Target: 4269, Callee: 312}}},                                                                        // 4267 createEmitter
	{Rule: 310, Edges: []Edge{{Kind: Call, Target: 4270, Callee: 195}}},                                                                        // 4268 createEmitter
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 4268}, {Kind: Step, Target: 4270}}},                                                         // 4269 createEmitter
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 4272}}},                                                                                     // 4270 createEmitter
	{Rule: 310, Edges: []Edge{{Kind: Call, Target: 4273, Callee: 200}}},                                                                        // 4271 createEmitter
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 4271}, {Kind: Step, Target: 4273}}},                                                         // 4272 createEmitter
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 4275}}},                                                                                     // 4273 createEmitter
	{Rule: 310, Edges: []Edge{{Kind: Call, Target: 4276, Callee: 202}}},                                                                        // 4274 createEmitter
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 4274}, {Kind: Step, Target: 4276}}},                                                         // 4275 createEmitter
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 621}}},                                                                                      // 4276 createEmitter
	{Rule: 311, Edges: []Edge{{Kind: Accept, Target: 4278, Set: 131}}},                                                                         // 4277 perPartition
	{Rule: 311, Edges: []Edge{{Kind: Accept, Target: 4279, Set: 370}}},                                                                         // 4278 perPartition
	{Rule: 311, Edges: []Edge{{Kind: Accept, Target: 4280, Set: 371}}},                                                                         // 4279 perPartition
	{Rule: 311, Edges: []Edge{{Kind: Step, Target: 623}}},                                                                                      // 4280 perPartition
	{Rule: 312, Edges: []Edge{{Kind: Call, Target: 4282, Callee: 314}}},                                                                        // 4281 emitTarget
	{Rule: 312, Edges: []Edge{{Kind: Call, Target: 4283, Callee: 313}}},                                                                        // 4282 emitTarget
	{Rule: 312, Edges: []Edge{{Kind: Call, Target: 4284, Callee: 187}}},                                                                        // 4283 emitTarget
	{Rule: 312, Edges: []Edge{{Kind: Step, Target: 4308}}},                                                                                     // 4284 emitTarget
	{Rule: 312, Edges: []Edge{{Kind: Call, Target: 4288, Callee: 334}}},                                                                        // 4285 emitTarget
	{Rule: 312, Edges: []Edge{{Kind: Accept, Target: 4287, Set: 61}}},                                                                          // 4286 emitTarget
	{Rule: 312, Edges: []Edge{{Kind: Call, Target: 4289, Callee: 354}}},                                                                        // 4287 emitTarget
	{Rule: 312, Edges: []Edge{{Kind: Step, Target: 4286}, {Kind: Step, Target: 4289}}},                                                         // 4288 emitTarget
	{Rule: 312, Edges: []Edge{{Kind: Step, Target: 4291}}},                                                                                     // 4289 emitTarget
	{Rule: 312, Edges: []Edge{{Kind: Call, Target: 4292, Callee: 182}}},                                                                        // 4290 emitTarget
	{Rule: 312, Edges: []Edge{{Kind: Step, Target: 4290}, {Kind: Step, Target: 4292}}},                                                         // 4291 emitTarget
	{Rule: 312, Edges: []Edge{{Kind: Step, Target: 4308}}},                                                                                     // 4292 emitTarget
	{Rule: 312, Edges: []Edge{{Kind: Call, Target: 4297, Callee: 352}}},                                                                        // 4293 emitTarget
	{Rule: 312, Edges: []Edge{{Kind: Call, Target: 4298, Callee: 313}}},                                                                        // 4294 emitTarget
	{Rule: 312, Edges: []Edge{{Kind: Accept, Target: 4296, Set: 78}}},                                                                          // 4295 emitTarget
	{Rule: 312, Edges: []Edge{{Kind: Accept, Target: 4298, Set: 372}}},                                                                         // 4296 emitTarget
	{Rule: 312, Edges: []Edge{{Kind: Step, Target: 4294}, {Kind: Step, Target: 4295}}},                                                         // 4297 emitTarget
	{Rule: 312, Edges: []Edge{{Kind: Step, Target: 4299}}},                                                                                     // 4298 emitTarget
	{Rule: 312, Edges: []Edge{{Kind: Call, Target: 4301, Callee: 187}}},                                                                        // 4299 emitTarget
	{Rule: 312, Edges: []Edge{{Kind: Call, Target: 4302, Callee: 356}}},                                                                        // 4300 emitTarget
	{Rule: 312, Edges: []Edge{{Kind: Step, Target: 4300}, {Kind: Step, Target: 4302}}},                                                         // 4301 emitTarget
	{Rule: 312, Edges: []Edge{{Kind: Step, Target: 4308}}},                                                                                     // 4302 emitTarget
	{Rule: 312, Edges: []Edge{{Kind: Call, Target: 4304, Callee: 355}}},                                                                        // 4303 emitTarget
	{Rule: 312, Edges: []Edge{{Kind: Call, Target: 4305, Callee: 187}}},                                                                        // 4304 emitTarget
	{Rule: 312, Edges: []Edge{{Kind: Call, Target: 4306, Callee: 356}}},                                                                        // 4305 emitTarget
	{Rule: 312, Edges: []Edge{{Kind: Step, Target: 4308}}},                                                                                     // 4306 emitTarget
	{Rule: 312, Edges: []Edge{{Kind: Step, Target: 4281}, {Kind: Step, Target: 4285}, {Kind: Step, Target: 4293}, {Kind: Step, Target: 4303}}}, // 4307 emitTarget
	{Rule: 312, Edges: []Edge{{Kind: Step, Target: 625}}},                                                                                      // 4308 emitTarget
	{Rule: 313, Edges: []Edge{{Kind: Accept, Target: 4317, Set: 88}}},                                                                          // 4309 emitEncoding
	{Rule: 313, Edges: []Edge{{Kind: Accept, Target: 4311, Set: 73}}},                                                                          // 4310 emitEncoding
	{Rule: 313, Edges: []Edge{{Kind: Call, Target: 4318, Callee: 373}}},                                                                        // 4311 emitEncoding
	{Rule: 313, Edges: []Edge{{Kind: Accept, Target: 4315, Set: 68}}},                                                                          // 4312 emitEncoding
	{Rule: 313, Edges: []Edge{{Kind: Accept, Target: 4314, Set: 64}}},                                                                          // 4313 emitEncoding
	{Rule: 313, Edges: []Edge{{Kind: Call, Target: 4316, Callee: 368}}},                                                                        // 4314 emitEncoding
	{Rule: 313, Edges: []Edge{{Kind: Step, Target: 4313}, {Kind: Step, Target: 4316}}},                                                         // 4315 emitEncoding
	{Rule: 313, Edges: []Edge{{Kind: Step, Target: 4318}}},                                                                                     // 4316 emitEncoding
	{Rule: 313, Edges: []Edge{{Kind: Step, Target: 4310}, {Kind: Step, Target: 4312}}},                                                         // 4317 emitEncoding
	{Rule: 313, Edges: []Edge{{Kind: Step, Target: 627}}},                                                                                      // 4318 emitEncoding
	{Rule: 314, Edges: []Edge{{Kind: Call, Target: 4332, Callee: 315}}},                                                                        // 4319 codecSink
	{Rule: 314, Edges: []Edge{{Kind: Call, Target: 4332, Callee: 316}}},                                                                        // 4320 codecSink
	{Rule: 314, Edges: []Edge{{Kind: Call, Target: 4332, Callee: 317}}},                                                                        // 4321 codecSink
	{Rule: 314, Edges: []Edge{{Kind: Call, Target: 4332, Callee: 318}}},                                                                        // 4322 codecSink
	{Rule: 314, Edges: []Edge{{Kind: Call, Target: 4332, Callee: 319}}},                                                                        // 4323 codecSink
	{Rule: 314, Edges: []Edge{{Kind: Call, Target: 4332, Callee: 320}}},                                                                        // 4324 codecSink
	{Rule: 314, Edges: []Edge{{Kind: Call, Target: 4332, Callee: 321}}},                                                                        // 4325 codecSink
	{Rule: 314, Edges: []Edge{{Kind: Call, Target: 4332, Callee: 322}}},                                                                        // 4326 codecSink
	{Rule: 314, Edges: []Edge{{Kind: Call, Target: 4332, Callee: 323}}},                                                                        // 4327 codecSink
	{Rule: 314, Edges: []Edge{{Kind: Call, Target: 4332, Callee: 327}}},                                                                        // 4328 codecSink
	{Rule: 314, Edges: []Edge{{Kind: Call, Target: 4332, Callee: 328}}},                                                                        // 4329 codecSink
	{Rule: 314, Edges: []Edge{{Kind: Call, Target: 4332, Callee: 343}}},                                                                        // 4330 codecSink
	{Rule: 314, Edges: []Edge{{Kind: Step, Target: 4319}, {Kind: Step, Target: 4320}, {Kind: Step, Target: 4321}, {Kind: Step, Target: 4322}, {Kind: Step, Target: 4323}, {Kind: Step, Target: 4324}, {Kind: Step, Target: 4325}, {Kind: Step, Target: 4326}, {Kind: Step, Target: 4327}, {Kind: Step, Target: 4328}, {Kind: Step, Target: 4329}, {Kind: Step, Target: 4330}}}, // 4331 codecSink
	{Rule: 314, Edges: []Edge{{Kind: Step, Target: 629}}},                                                          // 4332 codecSink
	{Rule: 315, Edges: []Edge{{Kind: Accept, Target: 4334, Set: 141}}},                                             // 4333 kafkaSink
	{Rule: 315, Edges: []Edge{{Kind: Call, Target: 4335, Callee: 375}}},                                            // 4334 kafkaSink
	{Rule: 315, Edges: []Edge{{Kind: Accept, Target: 4336, Set: 334}}},                                             // 4335 kafkaSink
	{Rule: 315, Edges: []Edge{{Kind: Call, Target: 4339, Callee: 168}}},                                            // 4336 kafkaSink
	{Rule: 315, Edges: []Edge{{Kind: Accept, Target: 4338, Set: 61}}},                                              // 4337 kafkaSink
	{Rule: 315, Edges: []Edge{{Kind: Call, Target: 4340, Callee: 331}}},                                            // 4338 kafkaSink
	{Rule: 315, Edges: []Edge{{Kind: Step, Target: 4337}, {Kind: Step, Target: 4340}}},                             // 4339 kafkaSink
	{Rule: 315, Edges: []Edge{{Kind: Step, Target: 631}}},                                                          // 4340 kafkaSink
	{Rule: 316, Edges: []Edge{{Kind: Accept, Target: 4342, Set: 142}}},                                             // 4341 natsSink
	{Rule: 316, Edges: []Edge{{Kind: Call, Target: 4343, Callee: 375}}},                                            // 4342 natsSink
	{Rule: 316, Edges: []Edge{{Kind: Accept, Target: 4344, Set: 338}}},                                             // 4343 natsSink
	{Rule: 316, Edges: []Edge{{Kind: Call, Target: 4345, Callee: 168}}},                                            // 4344 natsSink
	{Rule: 316, Edges: []Edge{{Kind: Accept, Target: 4346, Set: 61}}},                                              // 4345 natsSink
	{Rule: 316, Edges: []Edge{{Kind: Call, Target: 4347, Callee: 333}}},                                            // 4346 natsSink
	{Rule: 316, Edges: []Edge{{Kind: Step, Target: 633}}},                                                          // 4347 natsSink
	{Rule: 317, Edges: []Edge{{Kind: Accept, Target: 4349, Set: 143}}},                                             // 4348 pulsarSink
	{Rule: 317, Edges: []Edge{{Kind: Call, Target: 4350, Callee: 375}}},                                            // 4349 pulsarSink
	{Rule: 317, Edges: []Edge{{Kind: Accept, Target: 4351, Set: 334}}},                                             // 4350 pulsarSink
	{Rule: 317, Edges: []Edge{{Kind: Call, Target: 4354, Callee: 168}}},                                            // 4351 pulsarSink
	{Rule: 317, Edges: []Edge{{Kind: Accept, Target: 4353, Set: 61}}},                                              // 4352 pulsarSink
	{Rule: 317, Edges: []Edge{{Kind: Call, Target: 4355, Callee: 331}}},                                            // 4353 pulsarSink
	{Rule: 317, Edges: []Edge{{Kind: Step, Target: 4352}, {Kind: Step, Target: 4355}}},                             // 4354 pulsarSink
	{Rule: 317, Edges: []Edge{{Kind: Step, Target: 635}}},                                                          // 4355 pulsarSink
	{Rule: 318, Edges: []Edge{{Kind: Accept, Target: 4357, Set: 146}}},                                             // 4356 rabbitmqSink
	{Rule: 318, Edges: []Edge{{Kind: Call, Target: 4358, Callee: 375}}},                                            // 4357 rabbitmqSink
	{Rule: 318, Edges: []Edge{{Kind: Accept, Target: 4359, Set: 339}}},                                             // 4358 rabbitmqSink
	{Rule: 318, Edges: []Edge{{Kind: Call, Target: 4362, Callee: 168}}},                                            // 4359 rabbitmqSink
	{Rule: 318, Edges: []Edge{{Kind: Accept, Target: 4361, Set: 61}}},                                              // 4360 rabbitmqSink
	{Rule: 318, Edges: []Edge{{Kind: Call, Target: 4363, Callee: 331}}},                                            // 4361 rabbitmqSink
	{Rule: 318, Edges: []Edge{{Kind: Step, Target: 4360}, {Kind: Step, Target: 4363}}},                             // 4362 rabbitmqSink
	{Rule: 318, Edges: []Edge{{Kind: Step, Target: 637}}},                                                          // 4363 rabbitmqSink
	{Rule: 319, Edges: []Edge{{Kind: Accept, Target: 4365, Set: 147}}},                                             // 4364 redisSink
	{Rule: 319, Edges: []Edge{{Kind: Accept, Target: 4366, Set: 345}}},                                             // 4365 redisSink
	{Rule: 319, Edges: []Edge{{Kind: Call, Target: 4367, Callee: 375}}},                                            // 4366 redisSink
	{Rule: 319, Edges: []Edge{{Kind: Accept, Target: 4368, Set: 346}}},                                             // 4367 redisSink
	{Rule: 319, Edges: []Edge{{Kind: Call, Target: 4371, Callee: 168}}},                                            // 4368 redisSink
	{Rule: 319, Edges: []Edge{{Kind: Accept, Target: 4370, Set: 61}}},                                              // 4369 redisSink
	{Rule: 319, Edges: []Edge{{Kind: Call, Target: 4372, Callee: 329}}},                                            // 4370 redisSink
	{Rule: 319, Edges: []Edge{{Kind: Step, Target: 4369}, {Kind: Step, Target: 4372}}},                             // 4371 redisSink
	{Rule: 319, Edges: []Edge{{Kind: Step, Target: 639}}},                                                          // 4372 redisSink
	{Rule: 320, Edges: []Edge{{Kind: Accept, Target: 4374, Set: 147}}},                                             // 4373 redisStreamSink
	{Rule: 320, Edges: []Edge{{Kind: Accept, Target: 4375, Set: 348}}},                                             // 4374 redisStreamSink
	{Rule: 320, Edges: []Edge{{Kind: Call, Target: 4376, Callee: 375}}},                                            // 4375 redisStreamSink
	{Rule: 320, Edges: []Edge{{Kind: Accept, Target: 4377, Set: 163}}},                                             // 4376 redisStreamSink
	{Rule: 320, Edges: []Edge{{Kind: Call, Target: 4379, Callee: 168}}},                                            // 4377 redisStreamSink
	{Rule: 320, Edges: []Edge{{Kind: Call, Target: 4380, Callee: 288}}},                                            // 4378 redisStreamSink
	{Rule: 320, Edges: []Edge{{Kind: Step, Target: 4378}, {Kind: Step, Target: 4380}}},                             // 4379 redisStreamSink
	{Rule: 320, Edges: []Edge{{Kind: Step, Target: 4384}}},                                                         // 4380 redisStreamSink
	{Rule: 320, Edges: []Edge{{Kind: Accept, Target: 4382, Set: 373}}},                                             // 4381 redisStreamSink
	{Rule: 320, Edges: []Edge{{Kind: Accept, Target: 4383, Set: 138}}},                                             // 4382 redisStreamSink
	{Rule: 320, Edges: []Edge{{Kind: Call, Target: 4385, Callee: 162}}},                                            // 4383 redisStreamSink
	{Rule: 320, Edges: []Edge{{Kind: Step, Target: 4381}, {Kind: Step, Target: 4385}}},                             // 4384 redisStreamSink
	{Rule: 320, Edges: []Edge{{Kind: Step, Target: 4388}}},                                                         // 4385 redisStreamSink
	{Rule: 320, Edges: []Edge{{Kind: Accept, Target: 4387, Set: 61}}},                                              // 4386 redisStreamSink
	{Rule: 320, Edges: []Edge{{Kind: Call, Target: 4389, Callee: 331}}},                                            // 4387 redisStreamSink
	{Rule: 320, Edges: []Edge{{Kind: Step, Target: 4386}, {Kind: Step, Target: 4389}}},                             // 4388 redisStreamSink
	{Rule: 320, Edges: []Edge{{Kind: Step, Target: 641}}},                                                          // 4389 redisStreamSink
	{Rule: 321, Edges: []Edge{{Kind: Accept, Target: 4391, Set: 148}}},                                             // 4390 mqttSink
	{Rule: 321, Edges: []Edge{{Kind: Call, Target: 4392, Callee: 375}}},                                            // 4391 mqttSink
	{Rule: 321, Edges: []Edge{{Kind: Accept, Target: 4393, Set: 334}}},                                             // 4392 mqttSink
	{Rule: 321, Edges: []Edge{{Kind: Call, Target: 4396, Callee: 168}}},                                            // 4393 mqttSink
	{Rule: 321, Edges: []Edge{{Kind: Accept, Target: 4395, Set: 61}}},                                              // 4394 mqttSink
	{Rule: 321, Edges: []Edge{{Kind: Call, Target: 4397, Callee: 332}}},                                            // 4395 mqttSink
	{Rule: 321, Edges: []Edge{{Kind: Step, Target: 4394}, {Kind: Step, Target: 4397}}},                             // 4396 mqttSink
	{Rule: 321, Edges: []Edge{{Kind: Step, Target: 643}}},                                                          // 4397 mqttSink
	{Rule: 322, Edges: []Edge{{Kind: Accept, Target: 4399, Set: 149}}},                                             // 4398 zeromqSink
	{Rule: 322, Edges: []Edge{{Kind: Call, Target: 4402, Callee: 375}}},                                            // 4399 zeromqSink
	{Rule: 322, Edges: []Edge{{Kind: Accept, Target: 4401, Set: 61}}},                                              // 4400 zeromqSink
	{Rule: 322, Edges: []Edge{{Kind: Call, Target: 4403, Callee: 329}}},                                            // 4401 zeromqSink
	{Rule: 322, Edges: []Edge{{Kind: Step, Target: 4400}, {Kind: Step, Target: 4403}}},                             // 4402 zeromqSink
	{Rule: 322, Edges: []Edge{{Kind: Step, Target: 645}}},                                                          // 4403 zeromqSink
	{Rule: 323, Edges: []Edge{{Kind: Accept, Target: 4405, Set: 150}}},                                             // 4404 sqsSink
	{Rule: 323, Edges: []Edge{{Kind: Call, Target: 4406, Callee: 375}}},                                            // 4405 sqsSink
	{Rule: 323, Edges: []Edge{{Kind: Accept, Target: 4407, Set: 339}}},                                             // 4406 sqsSink
	{Rule: 323, Edges: []Edge{{Kind: Call, Target: 4409, Callee: 326}}},                                            // 4407 sqsSink
	{Rule: 323, Edges: []Edge{{Kind: Call, Target: 4410, Callee: 324}}},                                            // 4408 sqsSink
	{Rule: 323, Edges: []Edge{{Kind: Step, Target: 4408}, {Kind: Step, Target: 4410}}},                             // 4409 sqsSink
	{Rule: 323, Edges: []Edge{{Kind: Step, Target: 4411}}},                                                         // 4410 sqsSink
	{Rule: 323, Edges: []Edge{{Kind: Accept, Target: 4412, Set: 61}}},                                              // 4411 sqsSink
	{Rule: 323, Edges: []Edge{{Kind: Call, Target: 4413, Callee: 325}}},                                            // 4412 sqsSink
	{Rule: 323, Edges: []Edge{{Kind: Step, Target: 647}}},                                                          // 4413 sqsSink
	{Rule: 324, Edges: []Edge{{Kind: Accept, Target: 4415, Set: 374}}},                                             // 4414 fifoGroup
	{Rule: 324, Edges: []Edge{{Kind: Accept, Target: 4419, Set: 306}}},                                             // 4415 fifoGroup
	{Rule: 324, Edges: []Edge{{Kind: Accept, Target: 4417, Set: 31}}},                                              // 4416 fifoGroup
	{Rule: 324, Edges: []Edge{{Kind: Accept, Target: 4420, Set: 128}}},                                             // 4417 fifoGroup
	{Rule: 324, Edges: []Edge{{Kind: Call, Target: 4420, Callee: 138}}},                                            // 4418 fifoGroup
	{Rule: 324, Edges: []Edge{{Kind: Step, Target: 4416}, {Kind: Step, Target: 4418}}},                             // 4419 fifoGroup
	{Rule: 324, Edges: []Edge{{Kind: Step, Target: 649}}},                                                          // 4420 fifoGroup
	{Rule: 325, Edges: []Edge{{Kind: Accept, Target: 4423, Set: 375}}},                                             // 4421 sqsSinkMode
	{Rule: 325, Edges: []Edge{{Kind: Call, Target: 4424, Callee: 196}}},                                            // 4422 sqsSinkMode
	{Rule: 325, Edges: []Edge{{Kind: Step, Target: 4422}, {Kind: Step, Target: 4424}}},                             // 4423 sqsSinkMode
	{Rule: 325, Edges: []Edge{{Kind: Step, Target: 651}}},                                                          // 4424 sqsSinkMode
	{Rule: 326, Edges: []Edge{{Kind: Call, Target: 4430, Callee: 174}}},                                            // 4425 sqsQueue
	{Rule: 326, Edges: []Edge{{Kind: Accept, Target: 4427, Set: 264}}},                                             // 4426 sqsQueue
	{Rule: 326, Edges: []Edge{{Kind: Call, Target: 4429, Callee: 174}}},                                            // 4427 sqsQueue
	{Rule: 326, Edges: []Edge{{Kind: Step, Target: 4426}}},                                                         // 4428 sqsQueue
	{Rule: 326, Edges: []Edge{{Kind: Step, Target: 4432}}},                                                         // 4429 sqsQueue
	{Rule: 326, Edges: []Edge{{Kind: Step, Target: 4428}, {Kind: Step, Target: 4431}}},                             // 4430 sqsQueue
	{Rule: 326, Edges: []Edge{{Kind: Step, Target: 4435}}},                                                         // 4431 sqsQueue
	{Rule: 326, Edges: []Edge{{Kind: Step, Target: 4430}}},                                                         // 4432 sqsQueue
	{Rule: 326, Edges: []Edge{{Kind: Accept, Target: 4434, Set: 253}}},                                             // 4433 sqsQueue
	{Rule: 326, Edges: []Edge{{Kind: Accept, Target: 4436, Set: 374}}},                                             // 4434 sqsQueue
	{Rule: 326, Edges: []Edge{{Kind: Step, Target: 4433}, {Kind: Step, Target: 4436}}},                             // 4435 sqsQueue
	{Rule: 326, Edges: []Edge{{Kind: Step, Target: 4439}}},                                                         // 4436 sqsQueue
	{Rule: 326, Edges: []Edge{{Kind: Accept, Target: 4439, Set: 21}}},                                              // 4437 sqsQueue
	{Rule: 326, Edges: []Edge{{Kind: Step, Target: 4425}, {Kind: Step, Target: 4437}}},                             // 4438 sqsQueue
	{Rule: 326, Edges: []Edge{{Kind: Step, Target: 653}}},                                                          // 4439 sqsQueue
	{Rule: 327, Edges: []Edge{{Kind: Accept, Target: 4441, Set: 144}}},                                             // 4440 sentrySink
	{Rule: 327, Edges: []Edge{{Kind: Call, Target: 4444, Callee: 375}}},                                            // 4441 sentrySink
	{Rule: 327, Edges: []Edge{{Kind: Accept, Target: 4443, Set: 61}}},                                              // 4442 sentrySink
	{Rule: 327, Edges: []Edge{{Kind: Call, Target: 4445, Callee: 354}}},                                            // 4443 sentrySink
	{Rule: 327, Edges: []Edge{{Kind: Step, Target: 4442}, {Kind: Step, Target: 4445}}},                             // 4444 sentrySink
	{Rule: 327, Edges: []Edge{{Kind: Step, Target: 655}}},                                                          // 4445 sentrySink
	{Rule: 328, Edges: []Edge{{Kind: Accept, Target: 4447, Set: 75}}},                                              // 4446 syslogSink
	{Rule: 328, Edges: []Edge{{Kind: Call, Target: 4450, Callee: 375}}},                                            // 4447 syslogSink
	{Rule: 328, Edges: []Edge{{Kind: Accept, Target: 4449, Set: 61}}},                                              // 4448 syslogSink
	{Rule: 328, Edges: []Edge{{Kind: Call, Target: 4451, Callee: 329}}},                                            // 4449 syslogSink
	{Rule: 328, Edges: []Edge{{Kind: Step, Target: 4448}, {Kind: Step, Target: 4451}}},                             // 4450 syslogSink
	{Rule: 328, Edges: []Edge{{Kind: Step, Target: 657}}},                                                          // 4451 syslogSink
	{Rule: 329, Edges: []Edge{{Kind: Call, Target: 4454, Callee: 304}}},                                            // 4452 noAckMode
	{Rule: 329, Edges: []Edge{{Kind: Call, Target: 4455, Callee: 196}}},                                            // 4453 noAckMode
	{Rule: 329, Edges: []Edge{{Kind: Step, Target: 4453}, {Kind: Step, Target: 4455}}},                             // 4454 noAckMode
	{Rule: 329, Edges: []Edge{{Kind: Step, Target: 659}}},                                                          // 4455 noAckMode
	{Rule: 330, Edges: []Edge{{Kind: Accept, Target: 4458, Set: 287}}},                                             // 4456 ackMode
	{Rule: 330, Edges: []Edge{{Kind: Call, Target: 4459, Callee: 198}}},                                            // 4457 ackMode
	{Rule: 330, Edges: []Edge{{Kind: Step, Target: 4457}, {Kind: Step, Target: 4459}}},                             // 4458 ackMode
	{Rule: 330, Edges: []Edge{{Kind: Step, Target: 4461}}},                                                         // 4459 ackMode
	{Rule: 330, Edges: []Edge{{Kind: Call, Target: 4462, Callee: 197}}},                                            // 4460 ackMode
	{Rule: 330, Edges: []Edge{{Kind: Step, Target: 4460}, {Kind: Step, Target: 4462}}},                             // 4461 ackMode
	{Rule: 330, Edges: []Edge{{Kind: Step, Target: 4464}}},                                                         // 4462 ackMode
	{Rule: 330, Edges: []Edge{{Kind: Call, Target: 4465, Callee: 196}}},                                            // 4463 ackMode
	{Rule: 330, Edges: []Edge{{Kind: Step, Target: 4463}, {Kind: Step, Target: 4465}}},                             // 4464 ackMode
	{Rule: 330, Edges: []Edge{{Kind: Step, Target: 661}}},                                                          // 4465 ackMode
	{Rule: 331, Edges: []Edge{{Kind: Call, Target: 4469, Callee: 329}}},                                            // 4466 brokerMode
	{Rule: 331, Edges: []Edge{{Kind: Call, Target: 4469, Callee: 330}}},                                            // 4467 brokerMode
	{Rule: 331, Edges: []Edge{{Kind: Step, Target: 4466}, {Kind: Step, Target: 4467}}},                             // 4468 brokerMode
	{Rule: 331, Edges: []Edge{{Kind: Step, Target: 663}}},                                                          // 4469 brokerMode
	{Rule: 332, Edges: []Edge{{Kind: Accept, Target: 4471, Set: 351}}},                                             // 4470 mqttSinkMode
	{Rule: 332, Edges: []Edge{{Kind: Call, Target: 4474, Callee: 163}}},                                            // 4471 mqttSinkMode
	{Rule: 332, Edges: []Edge{{Kind: Call, Target: 4475, Callee: 196}}},                                            // 4472 mqttSinkMode
	{Rule: 332, Edges: []Edge{{Kind: Call, Target: 4475, Callee: 330}}},                                            // 4473 mqttSinkMode
	{Rule: 332, Edges: []Edge{{Kind: Step, Target: 4472}, {Kind: Step, Target: 4473}, {Kind: Step, Target: 4475}}}, // 4474 mqttSinkMode
	{Rule: 332, Edges: []Edge{{Kind: Step, Target: 665}}},                                                          // 4475 mqttSinkMode
	{Rule: 333, Edges: []Edge{{Kind: Call, Target: 4480, Callee: 329}}},                                            // 4476 natsSinkMode
	{Rule: 333, Edges: []Edge{{Kind: Accept, Target: 4478, Set: 347}}},                                             // 4477 natsSinkMode
	{Rule: 333, Edges: []Edge{{Kind: Call, Target: 4480, Callee: 330}}},                                            // 4478 natsSinkMode
	{Rule: 333, Edges: []Edge{{Kind: Step, Target: 4476}, {Kind: Step, Target: 4477}}},                             // 4479 natsSinkMode
	{Rule: 333, Edges: []Edge{{Kind: Step, Target: 667}}},                                                          // 4480 natsSinkMode
	{Rule: 334, Edges: []Edge{{Kind: Call, Target: 4488, Callee: 335}}},                                            // 4481 rowSink
	{Rule: 334, Edges: []Edge{{Kind: Call, Target: 4488, Callee: 336}}},                                            // 4482 rowSink
	{Rule: 334, Edges: []Edge{{Kind: Call, Target: 4488, Callee: 337}}},                                            // 4483 rowSink
	{Rule: 334, Edges: []Edge{{Kind: Call, Target: 4488, Callee: 338}}},                                            // 4484 rowSink
	{Rule: 334, Edges: []Edge{{Kind: Call, Target: 4488, Callee: 339}}},                                            // 4485 rowSink
	{Rule: 334, Edges: []Edge{{Kind: Call, Target: 4488, Callee: 342}}},                                            // 4486 rowSink
	{Rule: 334, Edges: []Edge{{Kind: Step, Target: 4481}, {Kind: Step, Target: 4482}, {Kind: Step, Target: 4483}, {Kind: Step, Target: 4484}, {Kind: Step, Target: 4485}, {Kind: Step, Target: 4486}}}, // 4487 rowSink
	{Rule: 334, Edges: []Edge{{Kind: Step, Target: 669}}},                                                                                      // 4488 rowSink
	{Rule: 335, Edges: []Edge{{Kind: Accept, Target: 4490, Set: 155}}},                                                                         // 4489 clickhouseSink
	{Rule: 335, Edges: []Edge{{Kind: Call, Target: 4491, Callee: 375}}},                                                                        // 4490 clickhouseSink
	{Rule: 335, Edges: []Edge{{Kind: Accept, Target: 4492, Set: 376}}},                                                                         // 4491 clickhouseSink
	{Rule: 335, Edges: []Edge{{Kind: Accept, Target: 4493, Set: 29}}},                                                                          // 4492 clickhouseSink
	{Rule: 335, Edges: []Edge{{Kind: Accept, Target: 4494, Set: 377}}},                                                                         // 4493 clickhouseSink
	{Rule: 335, Edges: []Edge{{Kind: Call, Target: 4496, Callee: 168}}},                                                                        // 4494 clickhouseSink
	{Rule: 335, Edges: []Edge{{Kind: Call, Target: 4497, Callee: 347}}},                                                                        // 4495 clickhouseSink
	{Rule: 335, Edges: []Edge{{Kind: Step, Target: 4495}, {Kind: Step, Target: 4497}}},                                                         // 4496 clickhouseSink
	{Rule: 335, Edges: []Edge{{Kind: Step, Target: 4499}}},                                                                                     // 4497 clickhouseSink
	{Rule: 335, Edges: []Edge{{Kind: Call, Target: 4500, Callee: 350}}},                                                                        // 4498 clickhouseSink
	{Rule: 335, Edges: []Edge{{Kind: Step, Target: 4498}, {Kind: Step, Target: 4500}}},                                                         // 4499 clickhouseSink
	{Rule: 335, Edges: []Edge{{Kind: Step, Target: 671}}},                                                                                      // 4500 clickhouseSink
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4502, Set: 156}}},                                                                         // 4501 postgresSink
	{Rule: 336, Edges: []Edge{{Kind: Call, Target: 4503, Callee: 375}}},                                                                        // 4502 postgresSink
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4504, Set: 376}}},                                                                         // 4503 postgresSink
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4505, Set: 29}}},                                                                          // 4504 postgresSink
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4506, Set: 377}}},                                                                         // 4505 postgresSink
	{Rule: 336, Edges: []Edge{{Kind: Call, Target: 4508, Callee: 168}}},                                                                        // 4506 postgresSink
	{Rule: 336, Edges: []Edge{{Kind: Call, Target: 4509, Callee: 347}}},                                                                        // 4507 postgresSink
	{Rule: 336, Edges: []Edge{{Kind: Step, Target: 4507}, {Kind: Step, Target: 4509}}},                                                         // 4508 postgresSink
	{Rule: 336, Edges: []Edge{{Kind: Step, Target: 4516}}},                                                                                     // 4509 postgresSink
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4511, Set: 33}}},                                                                          // 4510 postgresSink
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4513, Set: 378}}},                                                                         // 4511 postgresSink
	{Rule: 336, Edges: []Edge{{Kind: Call, Target: 4514, Callee: 349}}},                                                                        // 4512 postgresSink
	{Rule: 336, Edges: []Edge{{Kind: Step, Target: 4512}, {Kind: Step, Target: 4514}}},                                                         // 4513 postgresSink
	{Rule: 336, Edges: []Edge{{Kind: Step, Target: 4515}}},                                                                                     // 4514 postgresSink
	{Rule: 336, Edges: []Edge{{Kind: Call, Target: 4517, Callee: 340}}},                                                                        // 4515 postgresSink
	{Rule: 336, Edges: []Edge{{Kind: Step, Target: 4510}, {Kind: Step, Target: 4517}}},                                                         // 4516 postgresSink
	{Rule: 336, Edges: []Edge{{Kind: Step, Target: 4519}}},                                                                                     // 4517 postgresSink
	{Rule: 336, Edges: []Edge{{Kind: Call, Target: 4520, Callee: 350}}},                                                                        // 4518 postgresSink
	{Rule: 336, Edges: []Edge{{Kind: Step, Target: 4518}, {Kind: Step, Target: 4520}}},                                                         // 4519 postgresSink
	{Rule: 336, Edges: []Edge{{Kind: Step, Target: 673}}},                                                                                      // 4520 postgresSink
	{Rule: 337, Edges: []Edge{{Kind: Accept, Target: 4522, Set: 157}}},                                                                         // 4521 mysqlSink
	{Rule: 337, Edges: []Edge{{Kind: Call, Target: 4523, Callee: 375}}},                                                                        // 4522 mysqlSink
	{Rule: 337, Edges: []Edge{{Kind: Accept, Target: 4524, Set: 376}}},                                                                         // 4523 mysqlSink
	{Rule: 337, Edges: []Edge{{Kind: Accept, Target: 4525, Set: 29}}},                                                                          // 4524 mysqlSink
	{Rule: 337, Edges: []Edge{{Kind: Accept, Target: 4526, Set: 377}}},                                                                         // 4525 mysqlSink
	{Rule: 337, Edges: []Edge{{Kind: Call, Target: 4528, Callee: 168}}},                                                                        // 4526 mysqlSink
	{Rule: 337, Edges: []Edge{{Kind: Call, Target: 4529, Callee: 347}}},                                                                        // 4527 mysqlSink
	{Rule: 337, Edges: []Edge{{Kind: Step, Target: 4527}, {Kind: Step, Target: 4529}}},                                                         // 4528 mysqlSink
	{Rule: 337, Edges: []Edge{{Kind: Step, Target: 4533}}},                                                                                     // 4529 mysqlSink
	{Rule: 337, Edges: []Edge{{Kind: Accept, Target: 4531, Set: 33}}},                                                                          // 4530 mysqlSink
	{Rule: 337, Edges: []Edge{{Kind: Accept, Target: 4532, Set: 378}}},                                                                         // 4531 mysqlSink
	{Rule: 337, Edges: []Edge{{Kind: Call, Target: 4534, Callee: 340}}},                                                                        // 4532 mysqlSink
	{Rule: 337, Edges: []Edge{{Kind: Step, Target: 4530}, {Kind: Step, Target: 4534}}},                                                         // 4533 mysqlSink
	{Rule: 337, Edges: []Edge{{Kind: Step, Target: 4536}}},                                                                                     // 4534 mysqlSink
	{Rule: 337, Edges: []Edge{{Kind: Call, Target: 4537, Callee: 350}}},                                                                        // 4535 mysqlSink
	{Rule: 337, Edges: []Edge{{Kind: Step, Target: 4535}, {Kind: Step, Target: 4537}}},                                                         // 4536 mysqlSink
	{Rule: 337, Edges: []Edge{{Kind: Step, Target: 675}}},                                                                                      // 4537 mysqlSink
	{Rule: 338, Edges: []Edge{{Kind: Accept, Target: 4539, Set: 158}}},                                                                         // 4538 mongodbSink
	{Rule: 338, Edges: []Edge{{Kind: Call, Target: 4540, Callee: 375}}},                                                                        // 4539 mongodbSink
	{Rule: 338, Edges: []Edge{{Kind: Accept, Target: 4541, Set: 376}}},                                                                         // 4540 mongodbSink
	{Rule: 338, Edges: []Edge{{Kind: Accept, Target: 4542, Set: 29}}},                                                                          // 4541 mongodbSink
	{Rule: 338, Edges: []Edge{{Kind: Accept, Target: 4543, Set: 379}}},                                                                         // 4542 mongodbSink
	{Rule: 338, Edges: []Edge{{Kind: Call, Target: 4545, Callee: 168}}},                                                                        // 4543 mongodbSink
	{Rule: 338, Edges: []Edge{{Kind: Call, Target: 4546, Callee: 347}}},                                                                        // 4544 mongodbSink
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 4544}, {Kind: Step, Target: 4546}}},                                                         // 4545 mongodbSink
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 4552}}},                                                                                     // 4546 mongodbSink
	{Rule: 338, Edges: []Edge{{Kind: Accept, Target: 4548, Set: 33}}},                                                                          // 4547 mongodbSink
	{Rule: 338, Edges: []Edge{{Kind: Accept, Target: 4549, Set: 378}}},                                                                         // 4548 mongodbSink
	{Rule: 338, Edges: []Edge{{Kind: Call, Target: 4550, Callee: 349}}},                                                                        // 4549 mongodbSink
	{Rule: 338, Edges: []Edge{{Kind: Call, Target: 4551, Callee: 340}}},                                                                        // 4550 mongodbSink
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 4553}}},                                                                                     // 4551 mongodbSink
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 4547}, {Kind: Step, Target: 4553}}},                                                         // 4552 mongodbSink
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 4555}}},                                                                                     // 4553 mongodbSink
	{Rule: 338, Edges: []Edge{{Kind: Call, Target: 4556, Callee: 350}}},                                                                        // 4554 mongodbSink
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 4554}, {Kind: Step, Target: 4556}}},                                                         // 4555 mongodbSink
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 677}}},                                                                                      // 4556 mongodbSink
	{Rule: 339, Edges: []Edge{{Kind: Accept, Target: 4558, Set: 380}}},                                                                         // 4557 icebergSink
	{Rule: 339, Edges: []Edge{{Kind: Accept, Target: 4559, Set: 33}}},                                                                          // 4558 icebergSink
	{Rule: 339, Edges: []Edge{{Kind: Accept, Target: 4560, Set: 381}}},                                                                         // 4559 icebergSink
	{Rule: 339, Edges: []Edge{{Kind: Call, Target: 4561, Callee: 375}}},                                                                        // 4560 icebergSink
	{Rule: 339, Edges: []Edge{{Kind: Accept, Target: 4562, Set: 377}}},                                                                         // 4561 icebergSink
	{Rule: 339, Edges: []Edge{{Kind: Call, Target: 4564, Callee: 168}}},                                                                        // 4562 icebergSink
	{Rule: 339, Edges: []Edge{{Kind: Call, Target: 4565, Callee: 347}}},                                                                        // 4563 icebergSink
	{Rule: 339, Edges: []Edge{{Kind: Step, Target: 4563}, {Kind: Step, Target: 4565}}},                                                         // 4564 icebergSink
	{Rule: 339, Edges: []Edge{{Kind: Step, Target: 4566}}},                                                                                     // 4565 icebergSink
	{Rule: 339, Edges: []Edge{{Kind: Accept, Target: 4567, Set: 382}}},                                                                         // 4566 icebergSink
	{Rule: 339, Edges: []Edge{{Kind: Accept, Target: 4568, Set: 21}}},                                                                          // 4567 icebergSink
	{Rule: 339, Edges: []Edge{{Kind: Accept, Target: 4569, Set: 383}}},                                                                         // 4568 icebergSink
	{Rule: 339, Edges: []Edge{{Kind: Call, Target: 4570, Callee: 375}}},                                                                        // 4569 icebergSink
	{Rule: 339, Edges: []Edge{{Kind: Call, Target: 4571, Callee: 351}}},                                                                        // 4570 icebergSink
	{Rule: 339, Edges: []Edge{{Kind: Step, Target: 679}}},                                                                                      // 4571 icebergSink
	{Rule: 340, Edges: []Edge{{Kind: Accept, Target: 4583, Set: 384}}},                                                                         // 4572 conflictAction
	{Rule: 340, Edges: []Edge{{Kind: Accept, Target: 4584, Set: 385}}},                                                                         // 4573 conflictAction
	{Rule: 340, Edges: []Edge{{Kind: Accept, Target: 4578, Set: 386}}},                                                                         // 4574 conflictAction
	{Rule: 340, Edges: []Edge{{Kind: Accept, Target: 4576, Set: 247}}},                                                                         // 4575 conflictAction
	{Rule: 340, Edges: []Edge{{Kind: Accept, Target: 4577, Set: 387}}},                                                                         // 4576 conflictAction
	{Rule: 340, Edges: []Edge{{Kind: Accept, Target: 4579, Set: 21}}},                                                                          // 4577 conflictAction
	{Rule: 340, Edges: []Edge{{Kind: Step, Target: 4575}, {Kind: Step, Target: 4579}}},                                                         // 4578 conflictAction
	{Rule: 340, Edges: []Edge{{Kind: Step, Target: 4581}}},                                                                                     // 4579 conflictAction
	{Rule: 340, Edges: []Edge{{Kind: Call, Target: 4582, Callee: 341}}},                                                                        // 4580 conflictAction
	{Rule: 340, Edges: []Edge{{Kind: Step, Target: 4580}, {Kind: Step, Target: 4582}}},                                                         // 4581 conflictAction
	{Rule: 340, Edges: []Edge{{Kind: Step, Target: 4584}}},                                                                                     // 4582 conflictAction
	{Rule: 340, Edges: []Edge{{Kind: Step, Target: 4573}, {Kind: Step, Target: 4574}}},                                                         // 4583 conflictAction
	{Rule: 340, Edges: []Edge{{Kind: Step, Target: 681}}},                                                                                      // 4584 conflictAction
	{Rule: 341, Edges: []Edge{{Kind: Accept, Target: 4586, Set: 231}}},                                                                         // 4585 conflictDelete
	{Rule: 341, Edges: []Edge{{Kind: Accept, Target: 4587, Set: 175}}},                                                                         // 4586 conflictDelete
	{Rule: 341, Edges: []Edge{{Kind: Accept, Target: 4588, Set: 252}}},                                                                         // 4587 conflictDelete
	{Rule: 341, Edges: []Edge{{Kind: Call, Target: 4589, Callee: 138}}},                                                                        // 4588 conflictDelete
	{Rule: 341, Edges: []Edge{{Kind: Step, Target: 683}}},                                                                                      // 4589 conflictDelete
	{Rule: 342, Edges: []Edge{{Kind: Accept, Target: 4591, Set: 388}}},                                                                         // 4590 parquetSink
	{Rule: 342, Edges: []Edge{{Kind: Call, Target: 4593, Callee: 344}}},                                                                        // 4591 parquetSink
	{Rule: 342, Edges: []Edge{{Kind: Call, Target: 4594, Callee: 347}}},                                                                        // 4592 parquetSink
	{Rule: 342, Edges: []Edge{{Kind: Step, Target: 4592}, {Kind: Step, Target: 4594}}},                                                         // 4593 parquetSink
	{Rule: 342, Edges: []Edge{{Kind: Step, Target: 4596}}},                                                                                     // 4594 parquetSink
	{Rule: 342, Edges: []Edge{{Kind: Call, Target: 4597, Callee: 345}}},                                                                        // 4595 parquetSink
	{Rule: 342, Edges: []Edge{{Kind: Step, Target: 4595}, {Kind: Step, Target: 4597}}},                                                         // 4596 parquetSink
	{Rule: 342, Edges: []Edge{{Kind: Step, Target: 4599}}},                                                                                     // 4597 parquetSink
	{Rule: 342, Edges: []Edge{{Kind: Call, Target: 4600, Callee: 346}}},                                                                        // 4598 parquetSink
	{Rule: 342, Edges: []Edge{{Kind: Step, Target: 4598}, {Kind: Step, Target: 4600}}},                                                         // 4599 parquetSink
	{Rule: 342, Edges: []Edge{{Kind: Step, Target: 4601}}},                                                                                     // 4600 parquetSink
	{Rule: 342, Edges: []Edge{{Kind: Call, Target: 4602, Callee: 351}}},                                                                        // 4601 parquetSink
	{Rule: 342, Edges: []Edge{{Kind: Step, Target: 685}}},                                                                                      // 4602 parquetSink
	{Rule: 343, Edges: []Edge{{Kind: Accept, Target: 4604, Set: 389}}},                                                                         // 4603 linesSink
	{Rule: 343, Edges: []Edge{{Kind: Call, Target: 4606, Callee: 344}}},                                                                        // 4604 linesSink
	{Rule: 343, Edges: []Edge{{Kind: Call, Target: 4607, Callee: 345}}},                                                                        // 4605 linesSink
	{Rule: 343, Edges: []Edge{{Kind: Step, Target: 4605}, {Kind: Step, Target: 4607}}},                                                         // 4606 linesSink
	{Rule: 343, Edges: []Edge{{Kind: Step, Target: 4609}}},                                                                                     // 4607 linesSink
	{Rule: 343, Edges: []Edge{{Kind: Call, Target: 4610, Callee: 346}}},                                                                        // 4608 linesSink
	{Rule: 343, Edges: []Edge{{Kind: Step, Target: 4608}, {Kind: Step, Target: 4610}}},                                                         // 4609 linesSink
	{Rule: 343, Edges: []Edge{{Kind: Step, Target: 4611}}},                                                                                     // 4610 linesSink
	{Rule: 343, Edges: []Edge{{Kind: Call, Target: 4614, Callee: 351}}},                                                                        // 4611 linesSink
	{Rule: 343, Edges: []Edge{{Kind: Accept, Target: 4613, Set: 61}}},                                                                          // 4612 linesSink
	{Rule: 343, Edges: []Edge{{Kind: Call, Target: 4615, Callee: 354}}},                                                                        // 4613 linesSink
	{Rule: 343, Edges: []Edge{{Kind: Step, Target: 4612}, {Kind: Step, Target: 4615}}},                                                         // 4614 linesSink
	{Rule: 343, Edges: []Edge{{Kind: Step, Target: 687}}},                                                                                      // 4615 linesSink
	{Rule: 344, Edges: []Edge{{Kind: Accept, Target: 4617, Set: 33}}},                                                                          // 4616 objectPlace
	{Rule: 344, Edges: []Edge{{Kind: Accept, Target: 4618, Set: 390}}},                                                                         // 4617 objectPlace
	{Rule: 344, Edges: []Edge{{Kind: Call, Target: 4619, Callee: 375}}},                                                                        // 4618 objectPlace
	{Rule: 344, Edges: []Edge{{Kind: Accept, Target: 4620, Set: 382}}},                                                                         // 4619 objectPlace
	{Rule: 344, Edges: []Edge{{Kind: Accept, Target: 4621, Set: 21}}},                                                                          // 4620 objectPlace
	{Rule: 344, Edges: []Edge{{Kind: Step, Target: 689}}},                                                                                      // 4621 objectPlace
	{Rule: 345, Edges: []Edge{{Kind: Accept, Target: 4623, Set: 371}}},                                                                         // 4622 partitionBy
	{Rule: 345, Edges: []Edge{{Kind: Accept, Target: 4624, Set: 139}}},                                                                         // 4623 partitionBy
	{Rule: 345, Edges: []Edge{{Kind: Accept, Target: 4625, Set: 266}}},                                                                         // 4624 partitionBy
	{Rule: 345, Edges: []Edge{{Kind: Call, Target: 4630, Callee: 348}}},                                                                        // 4625 partitionBy
	{Rule: 345, Edges: []Edge{{Kind: Accept, Target: 4627, Set: 42}}},                                                                          // 4626 partitionBy
	{Rule: 345, Edges: []Edge{{Kind: Call, Target: 4629, Callee: 348}}},                                                                        // 4627 partitionBy
	{Rule: 345, Edges: []Edge{{Kind: Step, Target: 4626}}},                                                                                     // 4628 partitionBy
	{Rule: 345, Edges: []Edge{{Kind: Step, Target: 4632}}},                                                                                     // 4629 partitionBy
	{Rule: 345, Edges: []Edge{{Kind: Step, Target: 4628}, {Kind: Step, Target: 4631}}},                                                         // 4630 partitionBy
	{Rule: 345, Edges: []Edge{{Kind: Step, Target: 4634}}},                                                                                     // 4631 partitionBy
	{Rule: 345, Edges: []Edge{{Kind: Step, Target: 4630}}},                                                                                     // 4632 partitionBy
	{Rule: 345, Edges: []Edge{{Kind: Accept, Target: 4635, Set: 42}}},                                                                          // 4633 partitionBy
	{Rule: 345, Edges: []Edge{{Kind: Step, Target: 4633}, {Kind: Step, Target: 4635}}},                                                         // 4634 partitionBy
	{Rule: 345, Edges: []Edge{{Kind: Step, Target: 4636}}},                                                                                     // 4635 partitionBy
	{Rule: 345, Edges: []Edge{{Kind: Accept, Target: 4637, Set: 267}}},                                                                         // 4636 partitionBy
	{Rule: 345, Edges: []Edge{{Kind: Step, Target: 691}}},                                                                                      // 4637 partitionBy
	{Rule: 346, Edges: []Edge{{Kind: Accept, Target: 4639, Set: 391}}},                                                                         // 4638 compression
	{Rule: 346, Edges: []Edge{{Kind: Accept, Target: 4640, Set: 392}}},                                                                         // 4639 compression
	{Rule: 346, Edges: []Edge{{Kind: Step, Target: 693}}},                                                                                      // 4640 compression
	{Rule: 347, Edges: []Edge{{Kind: Accept, Target: 4642, Set: 330}}},                                                                         // 4641 valuesMap
	{Rule: 347, Edges: []Edge{{Kind: Accept, Target: 4643, Set: 266}}},                                                                         // 4642 valuesMap
	{Rule: 347, Edges: []Edge{{Kind: Call, Target: 4648, Callee: 348}}},                                                                        // 4643 valuesMap
	{Rule: 347, Edges: []Edge{{Kind: Accept, Target: 4645, Set: 42}}},                                                                          // 4644 valuesMap
	{Rule: 347, Edges: []Edge{{Kind: Call, Target: 4647, Callee: 348}}},                                                                        // 4645 valuesMap
	{Rule: 347, Edges: []Edge{{Kind: Step, Target: 4644}}},                                                                                     // 4646 valuesMap
	{Rule: 347, Edges: []Edge{{Kind: Step, Target: 4650}}},                                                                                     // 4647 valuesMap
	{Rule: 347, Edges: []Edge{{Kind: Step, Target: 4646}, {Kind: Step, Target: 4649}}},                                                         // 4648 valuesMap
	{Rule: 347, Edges: []Edge{{Kind: Step, Target: 4652}}},                                                                                     // 4649 valuesMap
	{Rule: 347, Edges: []Edge{{Kind: Step, Target: 4648}}},                                                                                     // 4650 valuesMap
	{Rule: 347, Edges: []Edge{{Kind: Accept, Target: 4653, Set: 42}}},                                                                          // 4651 valuesMap
	{Rule: 347, Edges: []Edge{{Kind: Step, Target: 4651}, {Kind: Step, Target: 4653}}},                                                         // 4652 valuesMap
	{Rule: 347, Edges: []Edge{{Kind: Step, Target: 4654}}},                                                                                     // 4653 valuesMap
	{Rule: 347, Edges: []Edge{{Kind: Accept, Target: 4655, Set: 267}}},                                                                         // 4654 valuesMap
	{Rule: 347, Edges: []Edge{{Kind: Step, Target: 695}}},                                                                                      // 4655 valuesMap
	{Rule: 348, Edges: []Edge{{Kind: Accept, Target: 4657, Set: 21}}},                                                                          // 4656 valueItem
	{Rule: 348, Edges: []Edge{{Kind: Accept, Target: 4658, Set: 200}}},                                                                         // 4657 valueItem
	{Rule: 348, Edges: []Edge{{Kind: Call, Target: 4659, Callee: 138}}},                                                                        // 4658 valueItem
	{Rule: 348, Edges: []Edge{{Kind: Step, Target: 697}}},                                                                                      // 4659 valueItem
	{Rule: 349, Edges: []Edge{{Kind: Accept, Target: 4661, Set: 41}}},                                                                          // 4660 conflictTarget
	{Rule: 349, Edges: []Edge{{Kind: Accept, Target: 4666, Set: 21}}},                                                                          // 4661 conflictTarget
	{Rule: 349, Edges: []Edge{{Kind: Accept, Target: 4663, Set: 42}}},                                                                          // 4662 conflictTarget
	{Rule: 349, Edges: []Edge{{Kind: Accept, Target: 4665, Set: 21}}},                                                                          // 4663 conflictTarget
	{Rule: 349, Edges: []Edge{{Kind: Step, Target: 4662}}},                                                                                     // 4664 conflictTarget
	{Rule: 349, Edges: []Edge{{Kind: Step, Target: 4668}}},                                                                                     // 4665 conflictTarget
	{Rule: 349, Edges: []Edge{{Kind: Step, Target: 4664}, {Kind: Step, Target: 4667}}},                                                         // 4666 conflictTarget
	{Rule: 349, Edges: []Edge{{Kind: Step, Target: 4670}}},                                                                                     // 4667 conflictTarget
	{Rule: 349, Edges: []Edge{{Kind: Step, Target: 4666}}},                                                                                     // 4668 conflictTarget
	{Rule: 349, Edges: []Edge{{Kind: Accept, Target: 4671, Set: 42}}},                                                                          // 4669 conflictTarget
	{Rule: 349, Edges: []Edge{{Kind: Step, Target: 4669}, {Kind: Step, Target: 4671}}},                                                         // 4670 conflictTarget
	{Rule: 349, Edges: []Edge{{Kind: Step, Target: 4672}}},                                                                                     // 4671 conflictTarget
	{Rule: 349, Edges: []Edge{{Kind: Accept, Target: 4673, Set: 43}}},                                                                          // 4672 conflictTarget
	{Rule: 349, Edges: []Edge{{Kind: Step, Target: 699}}},                                                                                      // 4673 conflictTarget
	{Rule: 350, Edges: []Edge{{Kind: Accept, Target: 4675, Set: 6}}},                                                                           // 4674 maxBatch
	{Rule: 350, Edges: []Edge{{Kind: Accept, Target: 4676, Set: 86}}},                                                                          // 4675 maxBatch
	{Rule: 350, Edges: []Edge{{Kind: Accept, Target: 4677, Set: 173}}},                                                                         // 4676 maxBatch
	{Rule: 350, Edges: []Edge{{Kind: Call, Target: 4678, Callee: 162}}},                                                                        // 4677 maxBatch
	{Rule: 350, Edges: []Edge{{Kind: Step, Target: 701}}},                                                                                      // 4678 maxBatch
	{Rule: 351, Edges: []Edge{{Kind: Accept, Target: 4680, Set: 218}}},                                                                         // 4679 commitPolicy
	{Rule: 351, Edges: []Edge{{Kind: Accept, Target: 4681, Set: 283}}},                                                                         // 4680 commitPolicy
	{Rule: 351, Edges: []Edge{{Kind: Call, Target: 4682, Callee: 164}}},                                                                        // 4681 commitPolicy
	{Rule: 351, Edges: []Edge{{Kind: Accept, Target: 4683, Set: 86}}},                                                                          // 4682 commitPolicy
	{Rule: 351, Edges: []Edge{{Kind: Accept, Target: 4684, Set: 269}}},                                                                         // 4683 commitPolicy
	{Rule: 351, Edges: []Edge{{Kind: Call, Target: 4685, Callee: 166}}},                                                                        // 4684 commitPolicy
	{Rule: 351, Edges: []Edge{{Kind: Step, Target: 703}}},                                                                                      // 4685 commitPolicy
	{Rule: 352, Edges: []Edge{{Kind: Accept, Target: 4687, Set: 110}}},                                                                         // 4686 httpSink
	{Rule: 352, Edges: []Edge{{Kind: Call, Target: 4689, Callee: 375}}},                                                                        // 4687 httpSink
	{Rule: 352, Edges: []Edge{{Kind: Call, Target: 4690, Callee: 353}}},                                                                        // 4688 httpSink
	{Rule: 352, Edges: []Edge{{Kind: Step, Target: 4688}, {Kind: Step, Target: 4690}}},                                                         // 4689 httpSink
	{Rule: 352, Edges: []Edge{{Kind: Step, Target: 4691}}},                                                                                     // 4690 httpSink
	{Rule: 352, Edges: []Edge{{Kind: Accept, Target: 4692, Set: 63}}},                                                                          // 4691 httpSink
	{Rule: 352, Edges: []Edge{{Kind: Call, Target: 4695, Callee: 138}}},                                                                        // 4692 httpSink
	{Rule: 352, Edges: []Edge{{Kind: Accept, Target: 4694, Set: 61}}},                                                                          // 4693 httpSink
	{Rule: 352, Edges: []Edge{{Kind: Call, Target: 4696, Callee: 354}}},                                                                        // 4694 httpSink
	{Rule: 352, Edges: []Edge{{Kind: Step, Target: 4693}, {Kind: Step, Target: 4696}}},                                                         // 4695 httpSink
	{Rule: 352, Edges: []Edge{{Kind: Step, Target: 705}}},                                                                                      // 4696 httpSink
	{Rule: 353, Edges: []Edge{{Kind: Accept, Target: 4698, Set: 393}}},                                                                         // 4697 method
	{Rule: 353, Edges: []Edge{{Kind: Call, Target: 4699, Callee: 138}}},                                                                        // 4698 method
	{Rule: 353, Edges: []Edge{{Kind: Step, Target: 707}}},                                                                                      // 4699 method
	{Rule: 354, Edges: []Edge{{Kind: Accept, Target: 4702, Set: 287}}},                                                                         // 4700 requestMode
	{Rule: 354, Edges: []Edge{{Kind: Call, Target: 4703, Callee: 196}}},                                                                        // 4701 requestMode
	{Rule: 354, Edges: []Edge{{Kind: Step, Target: 4701}, {Kind: Step, Target: 4703}}},                                                         // 4702 requestMode
	{Rule: 354, Edges: []Edge{{Kind: Step, Target: 709}}},                                                                                      // 4703 requestMode
	{Rule: 355, Edges: []Edge{{Kind: Accept, Target: 4705, Set: 107}}},                                                                         // 4704 clientSink
	{Rule: 355, Edges: []Edge{{Kind: Accept, Target: 4706, Set: 40}}},                                                                          // 4705 clientSink
	{Rule: 355, Edges: []Edge{{Kind: Call, Target: 4708, Callee: 369}}},                                                                        // 4706 clientSink
	{Rule: 355, Edges: []Edge{{Kind: Call, Target: 4709, Callee: 294}}},                                                                        // 4707 clientSink
	{Rule: 355, Edges: []Edge{{Kind: Step, Target: 4707}, {Kind: Step, Target: 4709}}},                                                         // 4708 clientSink
	{Rule: 355, Edges: []Edge{{Kind: Step, Target: 4712}}},                                                                                     // 4709 clientSink
	{Rule: 355, Edges: []Edge{{Kind: Accept, Target: 4711, Set: 61}}},                                                                          // 4710 clientSink
	{Rule: 355, Edges: []Edge{{Kind: Call, Target: 4713, Callee: 330}}},                                                                        // 4711 clientSink
	{Rule: 355, Edges: []Edge{{Kind: Step, Target: 4710}, {Kind: Step, Target: 4713}}},                                                         // 4712 clientSink
	{Rule: 355, Edges: []Edge{{Kind: Step, Target: 711}}},                                                                                      // 4713 clientSink
	{Rule: 356, Edges: []Edge{{Kind: Accept, Target: 4715, Set: 173}}},                                                                         // 4714 clientBatch
	{Rule: 356, Edges: []Edge{{Kind: Accept, Target: 4716, Set: 86}}},                                                                          // 4715 clientBatch
	{Rule: 356, Edges: []Edge{{Kind: Accept, Target: 4717, Set: 310}}},                                                                         // 4716 clientBatch
	{Rule: 356, Edges: []Edge{{Kind: Call, Target: 4718, Callee: 162}}},                                                                        // 4717 clientBatch
	{Rule: 356, Edges: []Edge{{Kind: Accept, Target: 4719, Set: 86}}},                                                                          // 4718 clientBatch
	{Rule: 356, Edges: []Edge{{Kind: Accept, Target: 4720, Set: 269}}},                                                                         // 4719 clientBatch
	{Rule: 356, Edges: []Edge{{Kind: Call, Target: 4721, Callee: 166}}},                                                                        // 4720 clientBatch
	{Rule: 356, Edges: []Edge{{Kind: Step, Target: 713}}},                                                                                      // 4721 clientBatch
	{Rule: 357, Edges: []Edge{{Kind: Accept, Target: 4723, Set: 180}}},                                                                         // 4722 alterEmitter
	{Rule: 357, Edges: []Edge{{Kind: Call, Target: 4724, Callee: 391}}},                                                                        // 4723 alterEmitter
	{Rule: 357, Edges: []Edge{{Kind: Call, Target: 4729, Callee: 358}}},                                                                        // 4724 alterEmitter
	{Rule: 357, Edges: []Edge{{Kind: Accept, Target: 4726, Set: 42}}},                                                                          // 4725 alterEmitter
	{Rule: 357, Edges: []Edge{{Kind: Call, Target: 4728, Callee: 358}}},                                                                        // 4726 alterEmitter
	{Rule: 357, Edges: []Edge{{Kind: Step, Target: 4725}}},                                                                                     // 4727 alterEmitter
	{Rule: 357, Edges: []Edge{{Kind: Step, Target: 4731}}},                                                                                     // 4728 alterEmitter
	{Rule: 357, Edges: []Edge{{Kind: Step, Target: 4727}, {Kind: Step, Target: 4730}}},                                                         // 4729 alterEmitter
	{Rule: 357, Edges: []Edge{{Kind: Step, Target: 4733}}},                                                                                     // 4730 alterEmitter
	{Rule: 357, Edges: []Edge{{Kind: Step, Target: 4729}}},                                                                                     // 4731 alterEmitter
	{Rule: 357, Edges: []Edge{{Kind: Accept, Target: 4734, Set: 394}}},                                                                         // 4732 alterEmitter
	{Rule: 357, Edges: []Edge{{Kind: Step, Target: 4732}, {Kind: Step, Target: 4734}}},                                                         // 4733 alterEmitter
	{Rule: 357, Edges: []Edge{{Kind: Step, Target: 715}}},                                                                                      // 4734 alterEmitter
	{Rule: 358, Edges: []Edge{{Kind: Call, Target: 4765, Callee: 218}}},                                                                        // 4735 emitterOperation
	{Rule: 358, Edges: []Edge{{Kind: Accept, Target: 4737, Set: 16}}},                                                                          // 4736 emitterOperation
	{Rule: 358, Edges: []Edge{{Kind: Accept, Target: 4746, Set: 29}}},                                                                          // 4737 emitterOperation
	{Rule: 358, Edges: []Edge{{Kind: Call, Target: 4747, Callee: 314}}},                                                                        // 4738 emitterOperation
	{Rule: 358, Edges: []Edge{{Kind: Call, Target: 4742, Callee: 334}}},                                                                        // 4739 emitterOperation
	{Rule: 358, Edges: []Edge{{Kind: Accept, Target: 4741, Set: 61}}},                                                                          // 4740 emitterOperation
	{Rule: 358, Edges: []Edge{{Kind: Call, Target: 4743, Callee: 354}}},                                                                        // 4741 emitterOperation
	{Rule: 358, Edges: []Edge{{Kind: Step, Target: 4740}, {Kind: Step, Target: 4743}}},                                                         // 4742 emitterOperation
	{Rule: 358, Edges: []Edge{{Kind: Step, Target: 4747}}},                                                                                     // 4743 emitterOperation
	{Rule: 358, Edges: []Edge{{Kind: Call, Target: 4747, Callee: 352}}},                                                                        // 4744 emitterOperation
	{Rule: 358, Edges: []Edge{{Kind: Call, Target: 4747, Callee: 355}}},                                                                        // 4745 emitterOperation
	{Rule: 358, Edges: []Edge{{Kind: Step, Target: 4738}, {Kind: Step, Target: 4739}, {Kind: Step, Target: 4744}, {Kind: Step, Target: 4745}}}, // 4746 emitterOperation
	{Rule: 358, Edges: []Edge{{Kind: Step, Target: 4765}}},                                                                                     // 4747 emitterOperation
	{Rule: 358, Edges: []Edge{{Kind: Accept, Target: 4749, Set: 16}}},                                                                          // 4748 emitterOperation
	{Rule: 358, Edges: []Edge{{Kind: Accept, Target: 4750, Set: 61}}},                                                                          // 4749 emitterOperation
	{Rule: 358, Edges: []Edge{{Kind: Call, Target: 4765, Callee: 359}}},                                                                        // 4750 emitterOperation
	{Rule: 358, Edges: []Edge{{Kind: Accept, Target: 4752, Set: 16}}},                                                                          // 4751 emitterOperation
	{Rule: 358, Edges: []Edge{{Kind: Accept, Target: 4753, Set: 107}}},                                                                         // 4752 emitterOperation
	{Rule: 358, Edges: []Edge{{Kind: Call, Target: 4765, Callee: 375}}},                                                                        // 4753 emitterOperation
	{Rule: 358, Edges: []Edge{{Kind: Accept, Target: 4755, Set: 16}}},                                                                          // 4754 emitterOperation
	{Rule: 358, Edges: []Edge{{Kind: Accept, Target: 4756, Set: 88}}},                                                                          // 4755 emitterOperation
	{Rule: 358, Edges: []Edge{{Kind: Accept, Target: 4757, Set: 73}}},                                                                          // 4756 emitterOperation
	{Rule: 358, Edges: []Edge{{Kind: Call, Target: 4765, Callee: 373}}},                                                                        // 4757 emitterOperation
	{Rule: 358, Edges: []Edge{{Kind: Accept, Target: 4759, Set: 53}}},                                                                          // 4758 emitterOperation
	{Rule: 358, Edges: []Edge{{Kind: Accept, Target: 4765, Set: 88}}},                                                                          // 4759 emitterOperation
	{Rule: 358, Edges: []Edge{{Kind: Accept, Target: 4761, Set: 16}}},                                                                          // 4760 emitterOperation
	{Rule: 358, Edges: []Edge{{Kind: Call, Target: 4765, Callee: 195}}},                                                                        // 4761 emitterOperation
	{Rule: 358, Edges: []Edge{{Kind: Accept, Target: 4763, Set: 16}}},                                                                          // 4762 emitterOperation
	{Rule: 358, Edges: []Edge{{Kind: Call, Target: 4765, Callee: 351}}},                                                                        // 4763 emitterOperation
	{Rule: 358, Edges: []Edge{{Kind: Step, Target: 4735}, {Kind: Step, Target: 4736}, {Kind: Step, Target: 4748}, {Kind: Step, Target: 4751}, {Kind: Step, Target: 4754}, {Kind: Step, Target: 4758}, {Kind: Step, Target: 4760}, {Kind: Step, Target: 4762}}}, // 4764 emitterOperation
	{Rule: 358, Edges: []Edge{{Kind: Step, Target: 717}}},                                                                                      // 4765 emitterOperation
	{Rule: 359, Edges: []Edge{{Kind: Call, Target: 4772, Callee: 331}}},                                                                        // 4766 anySinkMode
	{Rule: 359, Edges: []Edge{{Kind: Call, Target: 4772, Callee: 332}}},                                                                        // 4767 anySinkMode
	{Rule: 359, Edges: []Edge{{Kind: Accept, Target: 4769, Set: 347}}},                                                                         // 4768 anySinkMode
	{Rule: 359, Edges: []Edge{{Kind: Call, Target: 4772, Callee: 330}}},                                                                        // 4769 anySinkMode
	{Rule: 359, Edges: []Edge{{Kind: Call, Target: 4772, Callee: 325}}},                                                                        // 4770 anySinkMode
	{Rule: 359, Edges: []Edge{{Kind: Step, Target: 4766}, {Kind: Step, Target: 4767}, {Kind: Step, Target: 4768}, {Kind: Step, Target: 4770}}}, // 4771 anySinkMode
	{Rule: 359, Edges: []Edge{{Kind: Step, Target: 719}}},                                                                                      // 4772 anySinkMode
	{Rule: 360, Edges: []Edge{{Kind: Refuse, Target: 4774, Set: 395}}},                                                                         // 4773 word
	{Rule: 360, Edges: []Edge{{Kind: Step, Target: 721}}},                                                                                      // 4774 word
	{Rule: 361, Edges: []Edge{{Kind: Refuse, Target: 4776, Set: 395}}},                                                                         // 4775 name
	{Rule: 361, Edges: []Edge{{Kind: Step, Target: 723}}},                                                                                      // 4776 name
	{Rule: 362, Edges: []Edge{{Kind: Refuse, Target: 4778, Set: 396}}},                                                                         // 4777 relayName
	{Rule: 362, Edges: []Edge{{Kind: Step, Target: 725}}},                                                                                      // 4778 relayName
	{Rule: 363, Edges: []Edge{{Kind: Refuse, Target: 4780, Set: 397}}},                                                                         // 4779 ident
	{Rule: 363, Edges: []Edge{{Kind: Step, Target: 727}}},                                                                                      // 4780 ident
	{Rule: 364, Edges: []Edge{{Kind: Refuse, Target: 4782, Set: 398}}},                                                                         // 4781 instantWord
	{Rule: 364, Edges: []Edge{{Kind: Step, Target: 729}}},                                                                                      // 4782 instantWord
	{Rule: 365, Edges: []Edge{{Kind: Call, Target: 4784, Callee: 361}}},                                                                        // 4783 freshName
	{Rule: 365, Edges: []Edge{{Kind: Step, Target: 731}}},                                                                                      // 4784 freshName
	{Rule: 366, Edges: []Edge{{Kind: Call, Target: 4786, Callee: 362}}},                                                                        // 4785 freshRelay
	{Rule: 366, Edges: []Edge{{Kind: Step, Target: 733}}},                                                                                      // 4786 freshRelay
	{Rule: 367, Edges: []Edge{{Kind: Call, Target: 4788, Callee: 361}}},                                                                        // 4787 freshField
	{Rule: 367, Edges: []Edge{{Kind: Step, Target: 735}}},                                                                                      // 4788 freshField
	{Rule: 368, Edges: []Edge{{Kind: Call, Target: 4790, Callee: 361}}},                                                                        // 4789 field
	{Rule: 368, Edges: []Edge{{Kind: Step, Target: 737}}},                                                                                      // 4790 field
	{Rule: 369, Edges: []Edge{{Kind: Call, Target: 4792, Callee: 361}}},                                                                        // 4791 schemaRef
	{Rule: 369, Edges: []Edge{{Kind: Step, Target: 739}}},                                                                                      // 4792 schemaRef
	{Rule: 370, Edges: []Edge{{Kind: Call, Target: 4794, Callee: 361}}},                                                                        // 4793 jsonWireSchemaRef
	{Rule: 370, Edges: []Edge{{Kind: Step, Target: 741}}},                                                                                      // 4794 jsonWireSchemaRef
	{Rule: 371, Edges: []Edge{{Kind: Call, Target: 4796, Callee: 361}}},                                                                        // 4795 cborWireSchemaRef
	{Rule: 371, Edges: []Edge{{Kind: Step, Target: 743}}},                                                                                      // 4796 cborWireSchemaRef
	{Rule: 372, Edges: []Edge{{Kind: Call, Target: 4798, Callee: 361}}},                                                                        // 4797 avroWireSchemaRef
	{Rule: 372, Edges: []Edge{{Kind: Step, Target: 745}}},                                                                                      // 4798 avroWireSchemaRef
	{Rule: 373, Edges: []Edge{{Kind: Call, Target: 4800, Callee: 361}}},                                                                        // 4799 codecRef
	{Rule: 373, Edges: []Edge{{Kind: Step, Target: 747}}},                                                                                      // 4800 codecRef
	{Rule: 374, Edges: []Edge{{Kind: Call, Target: 4802, Callee: 361}}},                                                                        // 4801 resourceRef
	{Rule: 374, Edges: []Edge{{Kind: Step, Target: 749}}},                                                                                      // 4802 resourceRef
	{Rule: 375, Edges: []Edge{{Kind: Call, Target: 4804, Callee: 361}}},                                                                        // 4803 clientRef
	{Rule: 375, Edges: []Edge{{Kind: Step, Target: 751}}},                                                                                      // 4804 clientRef
	{Rule: 376, Edges: []Edge{{Kind: Call, Target: 4806, Callee: 361}}},                                                                        // 4805 vhostRef
	{Rule: 376, Edges: []Edge{{Kind: Step, Target: 753}}},                                                                                      // 4806 vhostRef
	{Rule: 377, Edges: []Edge{{Kind: Call, Target: 4808, Callee: 361}}},                                                                        // 4807 endpointRef
	{Rule: 377, Edges: []Edge{{Kind: Step, Target: 755}}},                                                                                      // 4808 endpointRef
	{Rule: 378, Edges: []Edge{{Kind: Call, Target: 4810, Callee: 361}}},                                                                        // 4809 signalingRef
	{Rule: 378, Edges: []Edge{{Kind: Step, Target: 757}}},                                                                                      // 4810 signalingRef
	{Rule: 379, Edges: []Edge{{Kind: Call, Target: 4812, Callee: 361}}},                                                                        // 4811 branchRef
	{Rule: 379, Edges: []Edge{{Kind: Step, Target: 759}}},                                                                                      // 4812 branchRef
	{Rule: 380, Edges: []Edge{{Kind: Call, Target: 4814, Callee: 362}}},                                                                        // 4813 relayRef
	{Rule: 380, Edges: []Edge{{Kind: Step, Target: 761}}},                                                                                      // 4814 relayRef
	{Rule: 381, Edges: []Edge{{Kind: Call, Target: 4816, Callee: 361}}},                                                                        // 4815 ingestorRef
	{Rule: 381, Edges: []Edge{{Kind: Step, Target: 763}}},                                                                                      // 4816 ingestorRef
	{Rule: 382, Edges: []Edge{{Kind: Call, Target: 4818, Callee: 361}}},                                                                        // 4817 reingestorRef
	{Rule: 382, Edges: []Edge{{Kind: Step, Target: 765}}},                                                                                      // 4818 reingestorRef
	{Rule: 383, Edges: []Edge{{Kind: Call, Target: 4820, Callee: 361}}},                                                                        // 4819 junctionRef
	{Rule: 383, Edges: []Edge{{Kind: Step, Target: 767}}},                                                                                      // 4820 junctionRef
	{Rule: 384, Edges: []Edge{{Kind: Call, Target: 4822, Callee: 361}}},                                                                        // 4821 deduplicatorRef
	{Rule: 384, Edges: []Edge{{Kind: Step, Target: 769}}},                                                                                      // 4822 deduplicatorRef
	{Rule: 385, Edges: []Edge{{Kind: Call, Target: 4824, Callee: 361}}},                                                                        // 4823 reordererRef
	{Rule: 385, Edges: []Edge{{Kind: Step, Target: 771}}},                                                                                      // 4824 reordererRef
	{Rule: 386, Edges: []Edge{{Kind: Call, Target: 4826, Callee: 361}}},                                                                        // 4825 windowRef
	{Rule: 386, Edges: []Edge{{Kind: Step, Target: 773}}},                                                                                      // 4826 windowRef
	{Rule: 387, Edges: []Edge{{Kind: Call, Target: 4828, Callee: 361}}},                                                                        // 4827 correlatorRef
	{Rule: 387, Edges: []Edge{{Kind: Step, Target: 775}}},                                                                                      // 4828 correlatorRef
	{Rule: 388, Edges: []Edge{{Kind: Call, Target: 4830, Callee: 361}}},                                                                        // 4829 inferencerRef
	{Rule: 388, Edges: []Edge{{Kind: Step, Target: 777}}},                                                                                      // 4830 inferencerRef
	{Rule: 389, Edges: []Edge{{Kind: Call, Target: 4832, Callee: 361}}},                                                                        // 4831 wasmRef
	{Rule: 389, Edges: []Edge{{Kind: Step, Target: 779}}},                                                                                      // 4832 wasmRef
	{Rule: 390, Edges: []Edge{{Kind: Call, Target: 4834, Callee: 361}}},                                                                        // 4833 generatorRef
	{Rule: 390, Edges: []Edge{{Kind: Step, Target: 781}}},                                                                                      // 4834 generatorRef
	{Rule: 391, Edges: []Edge{{Kind: Call, Target: 4836, Callee: 361}}},                                                                        // 4835 emitterRef
	{Rule: 391, Edges: []Edge{{Kind: Step, Target: 783}}},                                                                                      // 4836 emitterRef
	{Rule: 392, Edges: []Edge{{Kind: Call, Target: 4838, Callee: 361}}},                                                                        // 4837 placementRef
	{Rule: 392, Edges: []Edge{{Kind: Step, Target: 785}}},                                                                                      // 4838 placementRef
	{Rule: 393, Edges: []Edge{{Kind: Call, Target: 4840, Callee: 361}}},                                                                        // 4839 hashMapRef
	{Rule: 393, Edges: []Edge{{Kind: Step, Target: 787}}},                                                                                      // 4840 hashMapRef
	{Rule: 394, Edges: []Edge{{Kind: Call, Target: 4842, Callee: 361}}},                                                                        // 4841 udfRef
	{Rule: 394, Edges: []Edge{{Kind: Step, Target: 789}}},                                                                                      // 4842 udfRef
	{Rule: 395, Edges: []Edge{{Kind: Call, Target: 4844, Callee: 361}}},                                                                        // 4843 nodeMember
	{Rule: 395, Edges: []Edge{{Kind: Step, Target: 791}}},                                                                                      // 4844 nodeMember
	{Rule: 396, Edges: []Edge{{Kind: Call, Target: 4846, Callee: 361}}},                                                                        // 4845 domainRef
	{Rule: 396, Edges: []Edge{{Kind: Step, Target: 793}}},                                                                                      // 4846 domainRef
	{Rule: 397, Edges: []Edge{{Kind: Call, Target: 4848, Callee: 361}}},                                                                        // 4847 userRef
	{Rule: 397, Edges: []Edge{{Kind: Step, Target: 795}}},                                                                                      // 4848 userRef
	{Rule: 398, Edges: []Edge{{Kind: Call, Target: 4850, Callee: 361}}},                                                                        // 4849 tokenRef
	{Rule: 398, Edges: []Edge{{Kind: Step, Target: 797}}},                                                                                      // 4850 tokenRef
	{Rule: 399, Edges: []Edge{{Kind: Call, Target: 4852, Callee: 361}}},                                                                        // 4851 subscriptionRef
	{Rule: 399, Edges: []Edge{{Kind: Step, Target: 799}}},                                                                                      // 4852 subscriptionRef
	{Rule: 400, Edges: []Edge{{Kind: Call, Target: 4854, Callee: 172}}},                                                                        // 4853 nodeRef
	{Rule: 400, Edges: []Edge{{Kind: Step, Target: 801}}},                                                                                      // 4854 nodeRef
	{Rule: 400}, // 4855 nodeRef
}
