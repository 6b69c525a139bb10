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
	NsplParserRULE_noAck:                 606,
	NsplParserRULE_quiesce:               608,
	NsplParserRULE_quiesceMode:           610,
	NsplParserRULE_ingestorEntity:        612,
	NsplParserRULE_alterIngestor:         614,
	NsplParserRULE_ingestorOperation:     616,
	NsplParserRULE_createEmitter:         618,
	NsplParserRULE_perPartition:          620,
	NsplParserRULE_emitTarget:            622,
	NsplParserRULE_emitEncoding:          624,
	NsplParserRULE_codecSink:             626,
	NsplParserRULE_kafkaSink:             628,
	NsplParserRULE_natsSink:              630,
	NsplParserRULE_pulsarSink:            632,
	NsplParserRULE_rabbitmqSink:          634,
	NsplParserRULE_redisSink:             636,
	NsplParserRULE_redisStreamSink:       638,
	NsplParserRULE_mqttSink:              640,
	NsplParserRULE_zeromqSink:            642,
	NsplParserRULE_sqsSink:               644,
	NsplParserRULE_fifoGroup:             646,
	NsplParserRULE_sqsSinkMode:           648,
	NsplParserRULE_sqsQueue:              650,
	NsplParserRULE_sentrySink:            652,
	NsplParserRULE_syslogSink:            654,
	NsplParserRULE_noAckMode:             656,
	NsplParserRULE_ackMode:               658,
	NsplParserRULE_brokerMode:            660,
	NsplParserRULE_mqttSinkMode:          662,
	NsplParserRULE_natsSinkMode:          664,
	NsplParserRULE_rowSink:               666,
	NsplParserRULE_clickhouseSink:        668,
	NsplParserRULE_postgresSink:          670,
	NsplParserRULE_mysqlSink:             672,
	NsplParserRULE_mongodbSink:           674,
	NsplParserRULE_icebergSink:           676,
	NsplParserRULE_conflictAction:        678,
	NsplParserRULE_conflictDelete:        680,
	NsplParserRULE_parquetSink:           682,
	NsplParserRULE_linesSink:             684,
	NsplParserRULE_objectPlace:           686,
	NsplParserRULE_partitionBy:           688,
	NsplParserRULE_compression:           690,
	NsplParserRULE_valuesMap:             692,
	NsplParserRULE_valueItem:             694,
	NsplParserRULE_conflictTarget:        696,
	NsplParserRULE_maxBatch:              698,
	NsplParserRULE_commitPolicy:          700,
	NsplParserRULE_httpSink:              702,
	NsplParserRULE_method:                704,
	NsplParserRULE_requestMode:           706,
	NsplParserRULE_clientSink:            708,
	NsplParserRULE_clientBatch:           710,
	NsplParserRULE_alterEmitter:          712,
	NsplParserRULE_emitterOperation:      714,
	NsplParserRULE_anySinkMode:           716,
	NsplParserRULE_word:                  718,
	NsplParserRULE_name:                  720,
	NsplParserRULE_relayName:             722,
	NsplParserRULE_ident:                 724,
	NsplParserRULE_instantWord:           726,
	NsplParserRULE_freshName:             728,
	NsplParserRULE_freshRelay:            730,
	NsplParserRULE_freshField:            732,
	NsplParserRULE_field:                 734,
	NsplParserRULE_schemaRef:             736,
	NsplParserRULE_jsonWireSchemaRef:     738,
	NsplParserRULE_cborWireSchemaRef:     740,
	NsplParserRULE_avroWireSchemaRef:     742,
	NsplParserRULE_codecRef:              744,
	NsplParserRULE_resourceRef:           746,
	NsplParserRULE_clientRef:             748,
	NsplParserRULE_vhostRef:              750,
	NsplParserRULE_endpointRef:           752,
	NsplParserRULE_signalingRef:          754,
	NsplParserRULE_branchRef:             756,
	NsplParserRULE_relayRef:              758,
	NsplParserRULE_ingestorRef:           760,
	NsplParserRULE_reingestorRef:         762,
	NsplParserRULE_junctionRef:           764,
	NsplParserRULE_deduplicatorRef:       766,
	NsplParserRULE_reordererRef:          768,
	NsplParserRULE_windowRef:             770,
	NsplParserRULE_correlatorRef:         772,
	NsplParserRULE_inferencerRef:         774,
	NsplParserRULE_wasmRef:               776,
	NsplParserRULE_generatorRef:          778,
	NsplParserRULE_emitterRef:            780,
	NsplParserRULE_placementRef:          782,
	NsplParserRULE_hashMapRef:            784,
	NsplParserRULE_udfRef:                786,
	NsplParserRULE_nodeMember:            788,
	NsplParserRULE_domainRef:             790,
	NsplParserRULE_userRef:               792,
	NsplParserRULE_tokenRef:              794,
	NsplParserRULE_subscriptionRef:       796,
	NsplParserRULE_nodeRef:               798,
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
	{{81, 81}},                           // 257
	{{207, 207}},                         // 258
	{{12, 12}, {59, 59}},                 // 259
	{{153, 153}, {414, 414}},             // 260
	{{414, 414}},                         // 261
	{{85, 85}, {257, 257}, {415, 416}},   // 262
	{{136, 136}},                         // 263
	{{431, 431}},                         // 264
	{{41, 41}},                           // 265
	{{420, 420}},                         // 266
	{{421, 421}},                         // 267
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
	{Rule: 0, Edges: []Edge{{Kind: Step, Target: 800}}},              // 0 statementText
	{Rule: 0, Stop: true},                                            // 1 statementText
	{Rule: 1, Edges: []Edge{{Kind: Step, Target: 803}}},              // 2 expressionText
	{Rule: 1, Stop: true},                                            // 3 expressionText
	{Rule: 2, Edges: []Edge{{Kind: Step, Target: 833}}},              // 4 statement
	{Rule: 2, Stop: true},                                            // 5 statement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 835}}},              // 6 createStatement
	{Rule: 3, Stop: true},                                            // 7 createStatement
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 866}}},              // 8 createNamed
	{Rule: 4, Stop: true},                                            // 9 createNamed
	{Rule: 5, Edges: []Edge{{Kind: Step, Target: 877}}},              // 10 createProcessor
	{Rule: 5, Stop: true},                                            // 11 createProcessor
	{Rule: 6, Edges: []Edge{{Kind: Step, Target: 879}}},              // 12 alterStatement
	{Rule: 6, Stop: true},                                            // 13 alterStatement
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 902}}},              // 14 createDomain
	{Rule: 7, Stop: true},                                            // 15 createDomain
	{Rule: 8, Edges: []Edge{{Kind: Step, Target: 907}}},              // 16 pacedDomain
	{Rule: 8, Stop: true},                                            // 17 pacedDomain
	{Rule: 9, Edges: []Edge{{Kind: Step, Target: 916}}},              // 18 domainPlacement
	{Rule: 9, Stop: true},                                            // 19 domainPlacement
	{Rule: 10, Edges: []Edge{{Kind: Step, Target: 926}}},             // 20 placementPolicy
	{Rule: 10, Stop: true},                                           // 21 placementPolicy
	{Rule: 11, Edges: []Edge{{Kind: Step, Target: 928}}},             // 22 alterDomain
	{Rule: 11, Stop: true},                                           // 23 alterDomain
	{Rule: 12, Edges: []Edge{{Kind: Step, Target: 933}}},             // 24 startDomain
	{Rule: 12, Stop: true},                                           // 25 startDomain
	{Rule: 13, Edges: []Edge{{Kind: Step, Target: 938}}},             // 26 startAt
	{Rule: 13, Stop: true},                                           // 27 startAt
	{Rule: 14, Edges: []Edge{{Kind: Step, Target: 948}}},             // 28 instant
	{Rule: 14, Stop: true},                                           // 29 instant
	{Rule: 15, Edges: []Edge{{Kind: Step, Target: 950}}},             // 30 timeRate
	{Rule: 15, Stop: true},                                           // 31 timeRate
	{Rule: 16, Edges: []Edge{{Kind: Step, Target: 954}}},             // 32 stopDomain
	{Rule: 16, Stop: true},                                           // 33 stopDomain
	{Rule: 17, Edges: []Edge{{Kind: Step, Target: 956}}},             // 34 createUser
	{Rule: 17, Stop: true},                                           // 35 createUser
	{Rule: 18, Edges: []Edge{{Kind: Step, Target: 962}}},             // 36 alterUser
	{Rule: 18, Stop: true},                                           // 37 alterUser
	{Rule: 19, Edges: []Edge{{Kind: Step, Target: 968}}},             // 38 dropDomain
	{Rule: 19, Stop: true},                                           // 39 dropDomain
	{Rule: 20, Edges: []Edge{{Kind: Step, Target: 974}}},             // 40 dropUser
	{Rule: 20, Stop: true},                                           // 41 dropUser
	{Rule: 21, Edges: []Edge{{Kind: Step, Target: 980}}},             // 42 grant
	{Rule: 21, Stop: true},                                           // 43 grant
	{Rule: 22, Edges: []Edge{{Kind: Step, Target: 985}}},             // 44 revoke
	{Rule: 22, Stop: true},                                           // 45 revoke
	{Rule: 23, Edges: []Edge{{Kind: Step, Target: 990}}},             // 46 scopedRight
	{Rule: 23, Stop: true},                                           // 47 scopedRight
	{Rule: 24, Edges: []Edge{{Kind: Step, Target: 997}}},             // 48 showGrants
	{Rule: 24, Stop: true},                                           // 49 showGrants
	{Rule: 25, Edges: []Edge{{Kind: Step, Target: 1001}}},            // 50 createToken
	{Rule: 25, Stop: true},                                           // 51 createToken
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 1010}}},            // 52 dropToken
	{Rule: 26, Stop: true},                                           // 53 dropToken
	{Rule: 27, Edges: []Edge{{Kind: Step, Target: 1018}}},            // 54 forUser
	{Rule: 27, Stop: true},                                           // 55 forUser
	{Rule: 28, Edges: []Edge{{Kind: Step, Target: 1021}}},            // 56 createSchema
	{Rule: 28, Stop: true},                                           // 57 createSchema
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 1025}}},            // 58 fieldList
	{Rule: 29, Stop: true},                                           // 59 fieldList
	{Rule: 30, Edges: []Edge{{Kind: Step, Target: 1039}}},            // 60 schemaField
	{Rule: 30, Stop: true},                                           // 61 schemaField
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 1052}}},            // 62 fieldModifiers
	{Rule: 31, Stop: true},                                           // 63 fieldModifiers
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1071}}},            // 64 nervixType
	{Rule: 32, Stop: true},                                           // 65 nervixType
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 1073}}},            // 66 scalarType
	{Rule: 33, Stop: true},                                           // 67 scalarType
	{Rule: 34, Edges: []Edge{{Kind: Step, Target: 1075}}},            // 68 dimension
	{Rule: 34, Stop: true},                                           // 69 dimension
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1077}}},            // 70 alterSchema
	{Rule: 35, Stop: true},                                           // 71 alterSchema
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1112}}},            // 72 schemaOperation
	{Rule: 36, Stop: true},                                           // 73 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1114}}},            // 74 createWireSchema
	{Rule: 37, Stop: true},                                           // 75 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 1153}}},            // 76 wireMode
	{Rule: 38, Stop: true},                                           // 77 wireMode
	{Rule: 39, Edges: []Edge{{Kind: Step, Target: 1156}}},            // 78 jsonField
	{Rule: 39, Stop: true},                                           // 79 jsonField
	{Rule: 40, Edges: []Edge{{Kind: Step, Target: 1168}}},            // 80 fieldPlace
	{Rule: 40, Stop: true},                                           // 81 fieldPlace
	{Rule: 41, Edges: []Edge{{Kind: Step, Target: 1170}}},            // 82 jsonType
	{Rule: 41, Stop: true},                                           // 83 jsonType
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 1172}}},            // 84 avroField
	{Rule: 42, Stop: true},                                           // 85 avroField
	{Rule: 43, Edges: []Edge{{Kind: Step, Target: 1180}}},            // 86 named
	{Rule: 43, Stop: true},                                           // 87 named
	{Rule: 44, Edges: []Edge{{Kind: Step, Target: 1183}}},            // 88 avroType
	{Rule: 44, Stop: true},                                           // 89 avroType
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1185}}},            // 90 alterWireSchema
	{Rule: 45, Stop: true},                                           // 91 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1241}}},            // 92 jsonWireOperation
	{Rule: 46, Stop: true},                                           // 93 jsonWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Step, Target: 1254}}},            // 94 avroWireOperation
	{Rule: 47, Stop: true},                                           // 95 avroWireOperation
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 1277}}},            // 96 wireOperation
	{Rule: 48, Stop: true},                                           // 97 wireOperation
	{Rule: 49, Edges: []Edge{{Kind: Step, Target: 1279}}},            // 98 createCodec
	{Rule: 49, Stop: true},                                           // 99 createCodec
	{Rule: 50, Edges: []Edge{{Kind: Step, Target: 1291}}},            // 100 jsonCodec
	{Rule: 50, Stop: true},                                           // 101 jsonCodec
	{Rule: 51, Edges: []Edge{{Kind: Step, Target: 1301}}},            // 102 cborCodec
	{Rule: 51, Stop: true},                                           // 103 cborCodec
	{Rule: 52, Edges: []Edge{{Kind: Step, Target: 1311}}},            // 104 avroCodec
	{Rule: 52, Stop: true},                                           // 105 avroCodec
	{Rule: 53, Edges: []Edge{{Kind: Step, Target: 1321}}},            // 106 jaqCodec
	{Rule: 53, Stop: true},                                           // 107 jaqCodec
	{Rule: 54, Edges: []Edge{{Kind: Step, Target: 1329}}},            // 108 protobufCodec
	{Rule: 54, Stop: true},                                           // 109 protobufCodec
	{Rule: 55, Edges: []Edge{{Kind: Step, Target: 1342}}},            // 110 syslogCodec
	{Rule: 55, Stop: true},                                           // 111 syslogCodec
	{Rule: 56, Edges: []Edge{{Kind: Step, Target: 1347}}},            // 112 textCodec
	{Rule: 56, Stop: true},                                           // 113 textCodec
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 1365}}},            // 114 textFormat
	{Rule: 57, Stop: true},                                           // 115 textFormat
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 1367}}},            // 116 codecJaq
	{Rule: 58, Stop: true},                                           // 117 codecJaq
	{Rule: 59, Edges: []Edge{{Kind: Step, Target: 1380}}},            // 118 onIngestion
	{Rule: 59, Stop: true},                                           // 119 onIngestion
	{Rule: 60, Edges: []Edge{{Kind: Step, Target: 1384}}},            // 120 onEmitting
	{Rule: 60, Stop: true},                                           // 121 onEmitting
	{Rule: 61, Edges: []Edge{{Kind: Step, Target: 1388}}},            // 122 jaqFuel
	{Rule: 61, Stop: true},                                           // 123 jaqFuel
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 1392}}},            // 124 codecEncode
	{Rule: 62, Stop: true},                                           // 125 codecEncode
	{Rule: 63, Edges: []Edge{{Kind: Step, Target: 1404}}},            // 126 encodeRule
	{Rule: 63, Stop: true},                                           // 127 encodeRule
	{Rule: 64, Edges: []Edge{{Kind: Step, Target: 1414}}},            // 128 fieldEncoding
	{Rule: 64, Stop: true},                                           // 129 fieldEncoding
	{Rule: 65, Edges: []Edge{{Kind: Step, Target: 1416}}},            // 130 createResource
	{Rule: 65, Stop: true},                                           // 131 createResource
	{Rule: 66, Edges: []Edge{{Kind: Step, Target: 1419}}},            // 132 dropResource
	{Rule: 66, Stop: true},                                           // 133 dropResource
	{Rule: 67, Edges: []Edge{{Kind: Step, Target: 1425}}},            // 134 uploadResource
	{Rule: 67, Stop: true},                                           // 135 uploadResource
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 1431}}},            // 136 rebindResource
	{Rule: 68, Stop: true},                                           // 137 rebindResource
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 1464}}},            // 138 rebindUser
	{Rule: 69, Stop: true},                                           // 139 rebindUser
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 1466}}},            // 140 createVhost
	{Rule: 70, Stop: true},                                           // 141 createVhost
	{Rule: 71, Edges: []Edge{{Kind: Step, Target: 1479}}},            // 142 withTls
	{Rule: 71, Stop: true},                                           // 143 withTls
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 1485}}},            // 144 createEndpoint
	{Rule: 72, Stop: true},                                           // 145 createEndpoint
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1502}}},            // 146 requirement
	{Rule: 73, Stop: true},                                           // 147 requirement
	{Rule: 74, Edges: []Edge{{Kind: Step, Target: 1520}}},            // 148 signature
	{Rule: 74, Stop: true},                                           // 149 signature
	{Rule: 75, Edges: []Edge{{Kind: Step, Target: 1526}}},            // 150 withSignaling
	{Rule: 75, Stop: true},                                           // 151 withSignaling
	{Rule: 76, Edges: []Edge{{Kind: Step, Target: 1531}}},            // 152 path
	{Rule: 76, Stop: true},                                           // 153 path
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1533}}},            // 154 createSignaling
	{Rule: 77, Stop: true},                                           // 155 createSignaling
	{Rule: 78, Edges: []Edge{{Kind: Step, Target: 1572}}},            // 156 signalingFormat
	{Rule: 78, Stop: true},                                           // 157 signalingFormat
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1590}}},            // 158 signalingStep
	{Rule: 79, Stop: true},                                           // 159 signalingStep
	{Rule: 80, Edges: []Edge{{Kind: Step, Target: 1592}}},            // 160 capture
	{Rule: 80, Stop: true},                                           // 161 capture
	{Rule: 81, Edges: []Edge{{Kind: Step, Target: 1595}}},            // 162 failJaq
	{Rule: 81, Stop: true},                                           // 163 failJaq
	{Rule: 82, Edges: []Edge{{Kind: Step, Target: 1599}}},            // 164 programs
	{Rule: 82, Stop: true},                                           // 165 programs
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 1607}}},            // 166 createBranch
	{Rule: 83, Stop: true},                                           // 167 createBranch
	{Rule: 84, Edges: []Edge{{Kind: Step, Target: 1622}}},            // 168 partitions
	{Rule: 84, Stop: true},                                           // 169 partitions
	{Rule: 85, Edges: []Edge{{Kind: Step, Target: 1625}}},            // 170 branchLimit
	{Rule: 85, Stop: true},                                           // 171 branchLimit
	{Rule: 86, Edges: []Edge{{Kind: Step, Target: 1631}}},            // 172 alterBranch
	{Rule: 86, Stop: true},                                           // 173 alterBranch
	{Rule: 87, Edges: []Edge{{Kind: Step, Target: 1635}}},            // 174 branchOperation
	{Rule: 87, Stop: true},                                           // 175 branchOperation
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 1638}}},            // 176 createRelay
	{Rule: 88, Stop: true},                                           // 177 createRelay
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 1655}}},            // 178 materializedState
	{Rule: 89, Stop: true},                                           // 179 materializedState
	{Rule: 90, Edges: []Edge{{Kind: Step, Target: 1662}}},            // 180 alterRelay
	{Rule: 90, Stop: true},                                           // 181 alterRelay
	{Rule: 91, Edges: []Edge{{Kind: Step, Target: 1689}}},            // 182 relayOperation
	{Rule: 91, Stop: true},                                           // 183 relayOperation
	{Rule: 92, Edges: []Edge{{Kind: Step, Target: 1691}}},            // 184 createClient
	{Rule: 92, Stop: true},                                           // 185 createClient
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1725}}},            // 186 clientType
	{Rule: 93, Stop: true},                                           // 187 clientType
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 1727}}},            // 188 mount
	{Rule: 94, Stop: true},                                           // 189 mount
	{Rule: 95, Edges: []Edge{{Kind: Step, Target: 1732}}},            // 190 createPlacement
	{Rule: 95, Stop: true},                                           // 191 createPlacement
	{Rule: 96, Edges: []Edge{{Kind: Step, Target: 1743}}},            // 192 nodeMembers
	{Rule: 96, Stop: true},                                           // 193 nodeMembers
	{Rule: 97, Edges: []Edge{{Kind: Step, Target: 1751}}},            // 194 nodeTargets
	{Rule: 97, Stop: true},                                           // 195 nodeTargets
	{Rule: 98, Edges: []Edge{{Kind: Step, Target: 1759}}},            // 196 alterPlacement
	{Rule: 98, Stop: true},                                           // 197 alterPlacement
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1786}}},            // 198 placementOperation
	{Rule: 99, Stop: true},                                           // 199 placementOperation
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1788}}},           // 200 createHashMap
	{Rule: 100, Stop: true},                                          // 201 createHashMap
	{Rule: 101, Edges: []Edge{{Kind: Step, Target: 1799}}},           // 202 lookup
	{Rule: 101, Stop: true},                                          // 203 lookup
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1854}}},           // 204 createUdf
	{Rule: 102, Stop: true},                                          // 205 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1856}}},           // 206 udfArgument
	{Rule: 103, Stop: true},                                          // 207 udfArgument
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 1861}}},           // 208 createSubscription
	{Rule: 104, Stop: true},                                          // 209 createSubscription
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1874}}},           // 210 sampleRate
	{Rule: 105, Stop: true},                                          // 211 sampleRate
	{Rule: 106, Edges: []Edge{{Kind: Step, Target: 1879}}},           // 212 deleteSubscription
	{Rule: 106, Stop: true},                                          // 213 deleteSubscription
	{Rule: 107, Edges: []Edge{{Kind: Step, Target: 1883}}},           // 214 dropStatement
	{Rule: 107, Stop: true},                                          // 215 dropStatement
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2033}}},           // 216 droppedModel
	{Rule: 108, Stop: true},                                          // 217 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2035}}},           // 218 showStatement
	{Rule: 109, Stop: true},                                          // 219 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 2070}}},           // 220 showCreateDomain
	{Rule: 110, Stop: true},                                          // 221 showCreateDomain
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 2138}}},           // 222 modelRef
	{Rule: 111, Stop: true},                                          // 223 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 2140}}},           // 224 describeStatement
	{Rule: 112, Stop: true},                                          // 225 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 2200}}},           // 226 describedModel
	{Rule: 113, Stop: true},                                          // 227 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 2202}}},           // 228 branchBindings
	{Rule: 114, Stop: true},                                          // 229 branchBindings
	{Rule: 115, Edges: []Edge{{Kind: Step, Target: 2216}}},           // 230 branchBinding
	{Rule: 115, Stop: true},                                          // 231 branchBinding
	{Rule: 116, Edges: []Edge{{Kind: Step, Target: 2220}}},           // 232 describeTransaction
	{Rule: 116, Stop: true},                                          // 233 describeTransaction
	{Rule: 117, Edges: []Edge{{Kind: Step, Target: 2231}}},           // 234 formatSelector
	{Rule: 117, Stop: true},                                          // 235 formatSelector
	{Rule: 118, Edges: []Edge{{Kind: Step, Target: 2234}}},           // 236 cordonNode
	{Rule: 118, Stop: true},                                          // 237 cordonNode
	{Rule: 119, Edges: []Edge{{Kind: Step, Target: 2238}}},           // 238 uncordonNode
	{Rule: 119, Stop: true},                                          // 239 uncordonNode
	{Rule: 120, Edges: []Edge{{Kind: Step, Target: 2242}}},           // 240 drainNode
	{Rule: 120, Stop: true},                                          // 241 drainNode
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 2246}}},           // 242 dropNode
	{Rule: 121, Stop: true},                                          // 243 dropNode
	{Rule: 122, Edges: []Edge{{Kind: Step, Target: 2252}}},           // 244 rebalance
	{Rule: 122, Stop: true},                                          // 245 rebalance
	{Rule: 123, Edges: []Edge{{Kind: Step, Target: 2257}}},           // 246 relocate
	{Rule: 123, Stop: true},                                          // 247 relocate
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2273}}},           // 248 relocation
	{Rule: 124, Stop: true},                                          // 249 relocation
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2291}}},           // 250 movedMember
	{Rule: 125, Stop: true},                                          // 251 movedMember
	{Rule: 126, Edges: []Edge{{Kind: Step, Target: 2296}}},           // 252 members
	{Rule: 126, Stop: true},                                          // 253 members
	{Rule: 127, Edges: []Edge{{Kind: Step, Target: 2304}}},           // 254 preferences
	{Rule: 127, Stop: true},                                          // 255 preferences
	{Rule: 128, Edges: []Edge{{Kind: Step, Target: 2336}}},           // 256 member
	{Rule: 128, Stop: true},                                          // 257 member
	{Rule: 129, Edges: []Edge{{Kind: Step, Target: 2338}}},           // 258 useDomain
	{Rule: 129, Stop: true},                                          // 259 useDomain
	{Rule: 130, Edges: []Edge{{Kind: Step, Target: 2341}}},           // 260 listDomains
	{Rule: 130, Stop: true},                                          // 261 listDomains
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 2344}}},           // 262 begin
	{Rule: 131, Stop: true},                                          // 263 begin
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 2346}}},           // 264 commit
	{Rule: 132, Stop: true},                                          // 265 commit
	{Rule: 133, Edges: []Edge{{Kind: Step, Target: 2348}}},           // 266 revert
	{Rule: 133, Stop: true},                                          // 267 revert
	{Rule: 134, Edges: []Edge{{Kind: Step, Target: 2350}}},           // 268 attachTransaction
	{Rule: 134, Stop: true},                                          // 269 attachTransaction
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2354}}},           // 270 backup
	{Rule: 135, Stop: true},                                          // 271 backup
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2404}}},           // 272 restore
	{Rule: 136, Stop: true},                                          // 273 restore
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2408}}},           // 274 restoreOptions
	{Rule: 137, Stop: true},                                          // 275 restoreOptions
	{Rule: 138, Edges: []Edge{{Kind: Step, Target: 2417}}},           // 276 expr
	{Rule: 138, Stop: true},                                          // 277 expr
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 2437}}},           // 278 term
	{Rule: 139, Stop: true},                                          // 279 term
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2505}}},           // 280 comparison
	{Rule: 140, Stop: true},                                          // 281 comparison
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2518}}},           // 282 primary
	{Rule: 141, Stop: true},                                          // 283 primary
	{Rule: 142, Edges: []Edge{{Kind: Step, Target: 2520}}},           // 284 literal
	{Rule: 142, Stop: true},                                          // 285 literal
	{Rule: 143, Edges: []Edge{{Kind: Step, Target: 2522}}},           // 286 udfCall
	{Rule: 143, Stop: true},                                          // 287 udfCall
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 2529}}},           // 288 call
	{Rule: 144, Stop: true},                                          // 289 call
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 2560}}},           // 290 nestedType
	{Rule: 145, Stop: true},                                          // 291 nestedType
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 2562}}},           // 292 functionName
	{Rule: 146, Stop: true},                                          // 293 functionName
	{Rule: 147, Edges: []Edge{{Kind: Step, Target: 2575}}},           // 294 arguments
	{Rule: 147, Stop: true},                                          // 295 arguments
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 2577}}},           // 296 array
	{Rule: 148, Stop: true},                                          // 297 array
	{Rule: 149, Edges: []Edge{{Kind: Step, Target: 2591}}},           // 298 ifExpr
	{Rule: 149, Stop: true},                                          // 299 ifExpr
	{Rule: 150, Edges: []Edge{{Kind: Step, Target: 2599}}},           // 300 caseExpr
	{Rule: 150, Stop: true},                                          // 301 caseExpr
	{Rule: 151, Edges: []Edge{{Kind: Step, Target: 2614}}},           // 302 caseOperand
	{Rule: 151, Stop: true},                                          // 303 caseOperand
	{Rule: 152, Edges: []Edge{{Kind: Step, Target: 2616}}},           // 304 whenArm
	{Rule: 152, Stop: true},                                          // 305 whenArm
	{Rule: 153, Edges: []Edge{{Kind: Step, Target: 2627}}},           // 306 fieldRef
	{Rule: 153, Stop: true},                                          // 307 fieldRef
	{Rule: 154, Edges: []Edge{{Kind: Step, Target: 2629}}},           // 308 stateRef
	{Rule: 154, Stop: true},                                          // 309 stateRef
	{Rule: 155, Edges: []Edge{{Kind: Step, Target: 2635}}},           // 310 fieldName
	{Rule: 155, Stop: true},                                          // 311 fieldName
	{Rule: 156, Edges: []Edge{{Kind: Step, Target: 2637}}},           // 312 scope
	{Rule: 156, Stop: true},                                          // 313 scope
	{Rule: 157, Edges: []Edge{{Kind: Step, Target: 2639}}},           // 314 castType
	{Rule: 157, Stop: true},                                          // 315 castType
	{Rule: 158, Edges: []Edge{{Kind: Step, Target: 2641}}},           // 316 ifNotExists
	{Rule: 158, Stop: true},                                          // 317 ifNotExists
	{Rule: 159, Edges: []Edge{{Kind: Step, Target: 2645}}},           // 318 ifExists
	{Rule: 159, Stop: true},                                          // 319 ifExists
	{Rule: 160, Edges: []Edge{{Kind: Step, Target: 2648}}},           // 320 orReplace
	{Rule: 160, Stop: true},                                          // 321 orReplace
	{Rule: 161, Edges: []Edge{{Kind: Step, Target: 2651}}},           // 322 attachment
	{Rule: 161, Stop: true},                                          // 323 attachment
	{Rule: 162, Edges: []Edge{{Kind: Step, Target: 2653}}},           // 324 count
	{Rule: 162, Stop: true},                                          // 325 count
	{Rule: 163, Edges: []Edge{{Kind: Step, Target: 2655}}},           // 326 unsigned
	{Rule: 163, Stop: true},                                          // 327 unsigned
	{Rule: 164, Edges: []Edge{{Kind: Step, Target: 2657}}},           // 328 duration
	{Rule: 164, Stop: true},                                          // 329 duration
	{Rule: 165, Edges: []Edge{{Kind: Step, Target: 2660}}},           // 330 durationUnit
	{Rule: 165, Stop: true},                                          // 331 durationUnit
	{Rule: 166, Edges: []Edge{{Kind: Step, Target: 2662}}},           // 332 byteSize
	{Rule: 166, Stop: true},                                          // 333 byteSize
	{Rule: 167, Edges: []Edge{{Kind: Step, Target: 2665}}},           // 334 byteUnit
	{Rule: 167, Stop: true},                                          // 335 byteUnit
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 2669}}},           // 336 externalName
	{Rule: 168, Stop: true},                                          // 337 externalName
	{Rule: 169, Edges: []Edge{{Kind: Step, Target: 2671}}},           // 338 literalValue
	{Rule: 169, Stop: true},                                          // 339 literalValue
	{Rule: 170, Edges: []Edge{{Kind: Step, Target: 2673}}},           // 340 resourceBinding
	{Rule: 170, Stop: true},                                          // 341 resourceBinding
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 2678}}},           // 342 versionSelector
	{Rule: 171, Stop: true},                                          // 343 versionSelector
	{Rule: 172, Edges: []Edge{{Kind: Step, Target: 2693}}},           // 344 hostName
	{Rule: 172, Stop: true},                                          // 345 hostName
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 2695}}},           // 346 hostLabel
	{Rule: 173, Stop: true},                                          // 347 hostLabel
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2712}}},           // 348 hostAtom
	{Rule: 174, Stop: true},                                          // 349 hostAtom
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2714}}},           // 350 configBlock
	{Rule: 175, Stop: true},                                          // 351 configBlock
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 2731}}},           // 352 configEntry
	{Rule: 176, Stop: true},                                          // 353 configEntry
	{Rule: 177, Edges: []Edge{{Kind: Step, Target: 2738}}},           // 354 configValue
	{Rule: 177, Stop: true},                                          // 355 configValue
	{Rule: 178, Edges: []Edge{{Kind: Step, Target: 2740}}},           // 356 inputs
	{Rule: 178, Stop: true},                                          // 357 inputs
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 2751}}},           // 358 input
	{Rule: 179, Stop: true},                                          // 359 input
	{Rule: 180, Edges: []Edge{{Kind: Step, Target: 2755}}},           // 360 collect
	{Rule: 180, Stop: true},                                          // 361 collect
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 2764}}},           // 362 filter
	{Rule: 181, Stop: true},                                          // 363 filter
	{Rule: 182, Edges: []Edge{{Kind: Step, Target: 2767}}},           // 364 whereClause
	{Rule: 182, Stop: true},                                          // 365 whereClause
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 2774}}},           // 366 branching
	{Rule: 183, Stop: true},                                          // 367 branching
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2776}}},           // 368 stateDependency
	{Rule: 184, Stop: true},                                          // 369 stateDependency
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2799}}},           // 370 statePolicy
	{Rule: 185, Stop: true},                                          // 371 statePolicy
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2803}}},           // 372 defaultSet
	{Rule: 186, Stop: true},                                          // 373 defaultSet
	{Rule: 187, Edges: []Edge{{Kind: Step, Target: 2809}}},           // 374 construction
	{Rule: 187, Stop: true},                                          // 375 construction
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2820}}},           // 376 inherit
	{Rule: 188, Stop: true},                                          // 377 inherit
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2843}}},           // 378 inheritItem
	{Rule: 189, Stop: true},                                          // 379 inheritItem
	{Rule: 190, Edges: []Edge{{Kind: Step, Target: 2848}}},           // 380 setClause
	{Rule: 190, Stop: true},                                          // 381 setClause
	{Rule: 191, Edges: []Edge{{Kind: Step, Target: 2857}}},           // 382 assignment
	{Rule: 191, Stop: true},                                          // 383 assignment
	{Rule: 192, Edges: []Edge{{Kind: Step, Target: 2865}}},           // 384 setTarget
	{Rule: 192, Stop: true},                                          // 385 setTarget
	{Rule: 193, Edges: []Edge{{Kind: Step, Target: 2867}}},           // 386 invokeClause
	{Rule: 193, Stop: true},                                          // 387 invokeClause
	{Rule: 194, Edges: []Edge{{Kind: Step, Target: 2876}}},           // 388 invocation
	{Rule: 194, Stop: true},                                          // 389 invocation
	{Rule: 195, Edges: []Edge{{Kind: Step, Target: 2881}}},           // 390 flush
	{Rule: 195, Stop: true},                                          // 391 flush
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2892}}},           // 392 retry
	{Rule: 196, Stop: true},                                          // 393 retry
	{Rule: 197, Edges: []Edge{{Kind: Step, Target: 2899}}},           // 394 ackTimeout
	{Rule: 197, Stop: true},                                          // 395 ackTimeout
	{Rule: 198, Edges: []Edge{{Kind: Step, Target: 2905}}},           // 396 ackWindow
	{Rule: 198, Stop: true},                                          // 397 ackWindow
	{Rule: 199, Edges: []Edge{{Kind: Step, Target: 2907}}},           // 398 parallel
	{Rule: 199, Stop: true},                                          // 399 parallel
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 2912}}},           // 400 messageError
	{Rule: 200, Stop: true},                                          // 401 messageError
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2931}}},           // 402 errorSet
	{Rule: 201, Stop: true},                                          // 403 errorSet
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 2935}}},           // 404 generalError
	{Rule: 202, Stop: true},                                          // 405 generalError
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2943}}},           // 406 route
	{Rule: 203, Stop: true},                                          // 407 route
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 2952}}},           // 408 into
	{Rule: 204, Stop: true},                                          // 409 into
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2960}}},           // 410 entryRoute
	{Rule: 205, Stop: true},                                          // 411 entryRoute
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2987}}},           // 412 entryBranch
	{Rule: 206, Stop: true},                                          // 413 entryBranch
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 2993}}},           // 414 branchSet
	{Rule: 207, Stop: true},                                          // 415 branchSet
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 3001}}},           // 416 setRoute
	{Rule: 208, Stop: true},                                          // 417 setRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 3016}}},           // 418 windowRoute
	{Rule: 209, Stop: true},                                          // 419 windowRoute
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3028}}},           // 420 wasmRoute
	{Rule: 210, Stop: true},                                          // 421 wasmRoute
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 3039}}},           // 422 addedRoute
	{Rule: 211, Stop: true},                                          // 423 addedRoute
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 3048}}},           // 424 addedEntryRoute
	{Rule: 212, Stop: true},                                          // 425 addedEntryRoute
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 3060}}},           // 426 addedSetRoute
	{Rule: 213, Stop: true},                                          // 427 addedSetRoute
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3072}}},           // 428 createReingestor
	{Rule: 214, Stop: true},                                          // 429 createReingestor
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3090}}},           // 430 alterReingestor
	{Rule: 215, Stop: true},                                          // 431 alterReingestor
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 3104}}},           // 432 reingestorOperation
	{Rule: 216, Stop: true},                                          // 433 reingestorOperation
	{Rule: 217, Edges: []Edge{{Kind: Step, Target: 3134}}},           // 434 nodeOperation
	{Rule: 217, Stop: true},                                          // 435 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3160}}},           // 436 inputOperation
	{Rule: 218, Stop: true},                                          // 437 inputOperation
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3162}}},           // 438 createJunction
	{Rule: 219, Stop: true},                                          // 439 createJunction
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 3186}}},           // 440 unnest
	{Rule: 220, Stop: true},                                          // 441 unnest
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3195}}},           // 442 unnestedList
	{Rule: 221, Stop: true},                                          // 443 unnestedList
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3200}}},           // 444 createDeduplicator
	{Rule: 222, Stop: true},                                          // 445 createDeduplicator
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 3223}}},           // 446 deduplicateOn
	{Rule: 223, Stop: true},                                          // 447 deduplicateOn
	{Rule: 224, Edges: []Edge{{Kind: Step, Target: 3233}}},           // 448 maxTime
	{Rule: 224, Stop: true},                                          // 449 maxTime
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3237}}},           // 450 createReorderer
	{Rule: 225, Stop: true},                                          // 451 createReorderer
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 3260}}},           // 452 orderBy
	{Rule: 226, Stop: true},                                          // 453 orderBy
	{Rule: 227, Edges: []Edge{{Kind: Step, Target: 3275}}},           // 454 processorOperation
	{Rule: 227, Stop: true},                                          // 455 processorOperation
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3277}}},           // 456 alterJunction
	{Rule: 228, Stop: true},                                          // 457 alterJunction
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3287}}},           // 458 alterDeduplicator
	{Rule: 229, Stop: true},                                          // 459 alterDeduplicator
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3302}}},           // 460 deduplicatorOperation
	{Rule: 230, Stop: true},                                          // 461 deduplicatorOperation
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 3304}}},           // 462 alterReorderer
	{Rule: 231, Stop: true},                                          // 463 alterReorderer
	{Rule: 232, Edges: []Edge{{Kind: Step, Target: 3319}}},           // 464 reordererOperation
	{Rule: 232, Stop: true},                                          // 465 reordererOperation
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3321}}},           // 466 createWindow
	{Rule: 233, Stop: true},                                          // 467 createWindow
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3356}}},           // 468 windowExtent
	{Rule: 234, Stop: true},                                          // 469 windowExtent
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 3361}}},           // 470 windowStep
	{Rule: 235, Stop: true},                                          // 471 windowStep
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 3364}}},           // 472 windowAlignment
	{Rule: 236, Stop: true},                                          // 473 windowAlignment
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3373}}},           // 474 windowOffset
	{Rule: 237, Stop: true},                                          // 475 windowOffset
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 3376}}},           // 476 windowLateness
	{Rule: 238, Stop: true},                                          // 477 windowLateness
	{Rule: 239, Edges: []Edge{{Kind: Step, Target: 3379}}},           // 478 windowSession
	{Rule: 239, Stop: true},                                          // 479 windowSession
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 3387}}},           // 480 sessionWidth
	{Rule: 240, Stop: true},                                          // 481 sessionWidth
	{Rule: 241, Edges: []Edge{{Kind: Step, Target: 3390}}},           // 482 groupBy
	{Rule: 241, Stop: true},                                          // 483 groupBy
	{Rule: 242, Edges: []Edge{{Kind: Step, Target: 3400}}},           // 484 ranking
	{Rule: 242, Stop: true},                                          // 485 ranking
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3419}}},           // 486 rankingKey
	{Rule: 243, Stop: true},                                          // 487 rankingKey
	{Rule: 244, Edges: []Edge{{Kind: Step, Target: 3431}}},           // 488 windowBounds
	{Rule: 244, Stop: true},                                          // 489 windowBounds
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3433}}},           // 490 messageBound
	{Rule: 245, Stop: true},                                          // 491 messageBound
	{Rule: 246, Edges: []Edge{{Kind: Step, Target: 3436}}},           // 492 durationBound
	{Rule: 246, Stop: true},                                          // 493 durationBound
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3440}}},           // 494 createCorrelator
	{Rule: 247, Stop: true},                                          // 495 createCorrelator
	{Rule: 248, Edges: []Edge{{Kind: Step, Target: 3477}}},           // 496 timeoutAction
	{Rule: 248, Stop: true},                                          // 497 timeoutAction
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3479}}},           // 498 createInferencer
	{Rule: 249, Stop: true},                                          // 499 createInferencer
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3533}}},           // 500 tensorInput
	{Rule: 250, Stop: true},                                          // 501 tensorInput
	{Rule: 251, Edges: []Edge{{Kind: Step, Target: 3537}}},           // 502 tensorDeclaration
	{Rule: 251, Stop: true},                                          // 503 tensorDeclaration
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 3559}}},           // 504 tensorDimension
	{Rule: 252, Stop: true},                                          // 505 tensorDimension
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 3561}}},           // 506 createWasm
	{Rule: 253, Stop: true},                                          // 507 createWasm
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3605}}},           // 508 resetWasm
	{Rule: 254, Stop: true},                                          // 509 resetWasm
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3634}}},           // 510 branchValue
	{Rule: 255, Stop: true},                                          // 511 branchValue
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 3641}}},           // 512 signedLiteral
	{Rule: 256, Stop: true},                                          // 513 signedLiteral
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3643}}},           // 514 number
	{Rule: 257, Stop: true},                                          // 515 number
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3645}}},           // 516 createGenerator
	{Rule: 258, Stop: true},                                          // 517 createGenerator
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3661}}},           // 518 alterGenerator
	{Rule: 259, Stop: true},                                          // 519 alterGenerator
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 3687}}},           // 520 generatorOperation
	{Rule: 260, Stop: true},                                          // 521 generatorOperation
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3690}}},           // 522 createIngestor
	{Rule: 261, Stop: true},                                          // 523 createIngestor
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3710}}},           // 524 ingestError
	{Rule: 262, Stop: true},                                          // 525 ingestError
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 3718}}},           // 526 generalRoute
	{Rule: 263, Stop: true},                                          // 527 generalRoute
	{Rule: 264, Edges: []Edge{{Kind: Step, Target: 3745}}},           // 528 ingestOrigin
	{Rule: 264, Stop: true},                                          // 529 ingestOrigin
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3747}}},           // 530 decoding
	{Rule: 265, Stop: true},                                          // 531 decoding
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 3785}}},           // 532 placedField
	{Rule: 266, Stop: true},                                          // 533 placedField
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 3802}}},           // 534 decodedField
	{Rule: 267, Stop: true},                                          // 535 decodedField
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 3814}}},           // 536 fieldOption
	{Rule: 268, Stop: true},                                          // 537 fieldOption
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3816}}},           // 538 timestamp
	{Rule: 269, Stop: true},                                          // 539 timestamp
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3837}}},           // 540 ingestSource
	{Rule: 270, Stop: true},                                          // 541 ingestSource
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 3839}}},           // 542 kafkaSource
	{Rule: 271, Stop: true},                                          // 543 kafkaSource
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3856}}},           // 544 tombstoneRule
	{Rule: 272, Stop: true},                                          // 545 tombstoneRule
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3864}}},           // 546 kafkaOffset
	{Rule: 273, Stop: true},                                          // 547 kafkaOffset
	{Rule: 274, Edges: []Edge{{Kind: Step, Target: 3866}}},           // 548 natsSource
	{Rule: 274, Stop: true},                                          // 549 natsSource
	{Rule: 275, Edges: []Edge{{Kind: Step, Target: 3880}}},           // 550 endpointSource
	{Rule: 275, Stop: true},                                          // 551 endpointSource
	{Rule: 276, Edges: []Edge{{Kind: Step, Target: 3886}}},           // 552 pathSource
	{Rule: 276, Stop: true},                                          // 553 pathSource
	{Rule: 277, Edges: []Edge{{Kind: Step, Target: 3907}}},           // 554 endpointMode
	{Rule: 277, Stop: true},                                          // 555 endpointMode
	{Rule: 278, Edges: []Edge{{Kind: Step, Target: 3909}}},           // 556 httpSource
	{Rule: 278, Stop: true},                                          // 557 httpSource
	{Rule: 279, Edges: []Edge{{Kind: Step, Target: 3919}}},           // 558 nextPage
	{Rule: 279, Stop: true},                                          // 559 nextPage
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3930}}},           // 560 pollCursor
	{Rule: 280, Stop: true},                                          // 561 pollCursor
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 3936}}},           // 562 prometheusSource
	{Rule: 281, Stop: true},                                          // 563 prometheusSource
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 3943}}},           // 564 pulsarSource
	{Rule: 282, Stop: true},                                          // 565 pulsarSource
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 3956}}},           // 566 rabbitmqSource
	{Rule: 283, Stop: true},                                          // 567 rabbitmqSource
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 3967}}},           // 568 sqsSource
	{Rule: 284, Stop: true},                                          // 569 sqsSource
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 3978}}},           // 570 redisSource
	{Rule: 285, Stop: true},                                          // 571 redisSource
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 3987}}},           // 572 jetStreamSource
	{Rule: 286, Stop: true},                                          // 573 jetStreamSource
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 4005}}},           // 574 redisStreamSource
	{Rule: 287, Stop: true},                                          // 575 redisStreamSource
	{Rule: 288, Edges: []Edge{{Kind: Step, Target: 4022}}},           // 576 payloadField
	{Rule: 288, Stop: true},                                          // 577 payloadField
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 4025}}},           // 578 mqttSource
	{Rule: 289, Stop: true},                                          // 579 mqttSource
	{Rule: 290, Edges: []Edge{{Kind: Step, Target: 4054}}},           // 580 zeromqSource
	{Rule: 290, Stop: true},                                          // 581 zeromqSource
	{Rule: 291, Edges: []Edge{{Kind: Step, Target: 4060}}},           // 582 websocketsSource
	{Rule: 291, Stop: true},                                          // 583 websocketsSource
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 4066}}},           // 584 syslogSource
	{Rule: 292, Stop: true},                                          // 585 syslogSource
	{Rule: 293, Edges: []Edge{{Kind: Step, Target: 4072}}},           // 586 clientSource
	{Rule: 293, Stop: true},                                          // 587 clientSource
	{Rule: 294, Edges: []Edge{{Kind: Step, Target: 4082}}},           // 588 requiredUsers
	{Rule: 294, Stop: true},                                          // 589 requiredUsers
	{Rule: 295, Edges: []Edge{{Kind: Step, Target: 4092}}},           // 590 instances
	{Rule: 295, Stop: true},                                          // 591 instances
	{Rule: 296, Edges: []Edge{{Kind: Step, Target: 4098}}},           // 592 logMode
	{Rule: 296, Stop: true},                                          // 593 logMode
	{Rule: 297, Edges: []Edge{{Kind: Step, Target: 4104}}},           // 594 mqttMode
	{Rule: 297, Stop: true},                                          // 595 mqttMode
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 4106}}},           // 596 ackParallel
	{Rule: 298, Stop: true},                                          // 597 ackParallel
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 4119}}},           // 598 batchTimeout
	{Rule: 299, Stop: true},                                          // 599 batchTimeout
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 4123}}},           // 600 ackSequential
	{Rule: 300, Stop: true},                                          // 601 ackSequential
	{Rule: 301, Edges: []Edge{{Kind: Step, Target: 4131}}},           // 602 noAckParallel
	{Rule: 301, Stop: true},                                          // 603 noAckParallel
	{Rule: 302, Edges: []Edge{{Kind: Step, Target: 4135}}},           // 604 noAckSequential
	{Rule: 302, Stop: true},                                          // 605 noAckSequential
	{Rule: 303, Edges: []Edge{{Kind: Step, Target: 4142}}},           // 606 noAck
	{Rule: 303, Stop: true},                                          // 607 noAck
	{Rule: 304, Edges: []Edge{{Kind: Step, Target: 4144}}},           // 608 quiesce
	{Rule: 304, Stop: true},                                          // 609 quiesce
	{Rule: 305, Edges: []Edge{{Kind: Step, Target: 4164}}},           // 610 quiesceMode
	{Rule: 305, Stop: true},                                          // 611 quiesceMode
	{Rule: 306, Edges: []Edge{{Kind: Step, Target: 4185}}},           // 612 ingestorEntity
	{Rule: 306, Stop: true},                                          // 613 ingestorEntity
	{Rule: 307, Edges: []Edge{{Kind: Step, Target: 4188}}},           // 614 alterIngestor
	{Rule: 307, Stop: true},                                          // 615 alterIngestor
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 4238}}},           // 616 ingestorOperation
	{Rule: 308, Stop: true},                                          // 617 ingestorOperation
	{Rule: 309, Edges: []Edge{{Kind: Step, Target: 4240}}},           // 618 createEmitter
	{Rule: 309, Stop: true},                                          // 619 createEmitter
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 4264}}},           // 620 perPartition
	{Rule: 310, Stop: true},                                          // 621 perPartition
	{Rule: 311, Edges: []Edge{{Kind: Step, Target: 4294}}},           // 622 emitTarget
	{Rule: 311, Stop: true},                                          // 623 emitTarget
	{Rule: 312, Edges: []Edge{{Kind: Step, Target: 4296}}},           // 624 emitEncoding
	{Rule: 312, Stop: true},                                          // 625 emitEncoding
	{Rule: 313, Edges: []Edge{{Kind: Step, Target: 4318}}},           // 626 codecSink
	{Rule: 313, Stop: true},                                          // 627 codecSink
	{Rule: 314, Edges: []Edge{{Kind: Step, Target: 4320}}},           // 628 kafkaSink
	{Rule: 314, Stop: true},                                          // 629 kafkaSink
	{Rule: 315, Edges: []Edge{{Kind: Step, Target: 4328}}},           // 630 natsSink
	{Rule: 315, Stop: true},                                          // 631 natsSink
	{Rule: 316, Edges: []Edge{{Kind: Step, Target: 4335}}},           // 632 pulsarSink
	{Rule: 316, Stop: true},                                          // 633 pulsarSink
	{Rule: 317, Edges: []Edge{{Kind: Step, Target: 4343}}},           // 634 rabbitmqSink
	{Rule: 317, Stop: true},                                          // 635 rabbitmqSink
	{Rule: 318, Edges: []Edge{{Kind: Step, Target: 4351}}},           // 636 redisSink
	{Rule: 318, Stop: true},                                          // 637 redisSink
	{Rule: 319, Edges: []Edge{{Kind: Step, Target: 4360}}},           // 638 redisStreamSink
	{Rule: 319, Stop: true},                                          // 639 redisStreamSink
	{Rule: 320, Edges: []Edge{{Kind: Step, Target: 4377}}},           // 640 mqttSink
	{Rule: 320, Stop: true},                                          // 641 mqttSink
	{Rule: 321, Edges: []Edge{{Kind: Step, Target: 4385}}},           // 642 zeromqSink
	{Rule: 321, Stop: true},                                          // 643 zeromqSink
	{Rule: 322, Edges: []Edge{{Kind: Step, Target: 4391}}},           // 644 sqsSink
	{Rule: 322, Stop: true},                                          // 645 sqsSink
	{Rule: 323, Edges: []Edge{{Kind: Step, Target: 4401}}},           // 646 fifoGroup
	{Rule: 323, Stop: true},                                          // 647 fifoGroup
	{Rule: 324, Edges: []Edge{{Kind: Step, Target: 4408}}},           // 648 sqsSinkMode
	{Rule: 324, Stop: true},                                          // 649 sqsSinkMode
	{Rule: 325, Edges: []Edge{{Kind: Step, Target: 4425}}},           // 650 sqsQueue
	{Rule: 325, Stop: true},                                          // 651 sqsQueue
	{Rule: 326, Edges: []Edge{{Kind: Step, Target: 4427}}},           // 652 sentrySink
	{Rule: 326, Stop: true},                                          // 653 sentrySink
	{Rule: 327, Edges: []Edge{{Kind: Step, Target: 4433}}},           // 654 syslogSink
	{Rule: 327, Stop: true},                                          // 655 syslogSink
	{Rule: 328, Edges: []Edge{{Kind: Step, Target: 4439}}},           // 656 noAckMode
	{Rule: 328, Stop: true},                                          // 657 noAckMode
	{Rule: 329, Edges: []Edge{{Kind: Step, Target: 4443}}},           // 658 ackMode
	{Rule: 329, Stop: true},                                          // 659 ackMode
	{Rule: 330, Edges: []Edge{{Kind: Step, Target: 4455}}},           // 660 brokerMode
	{Rule: 330, Stop: true},                                          // 661 brokerMode
	{Rule: 331, Edges: []Edge{{Kind: Step, Target: 4457}}},           // 662 mqttSinkMode
	{Rule: 331, Stop: true},                                          // 663 mqttSinkMode
	{Rule: 332, Edges: []Edge{{Kind: Step, Target: 4466}}},           // 664 natsSinkMode
	{Rule: 332, Stop: true},                                          // 665 natsSinkMode
	{Rule: 333, Edges: []Edge{{Kind: Step, Target: 4474}}},           // 666 rowSink
	{Rule: 333, Stop: true},                                          // 667 rowSink
	{Rule: 334, Edges: []Edge{{Kind: Step, Target: 4476}}},           // 668 clickhouseSink
	{Rule: 334, Stop: true},                                          // 669 clickhouseSink
	{Rule: 335, Edges: []Edge{{Kind: Step, Target: 4488}}},           // 670 postgresSink
	{Rule: 335, Stop: true},                                          // 671 postgresSink
	{Rule: 336, Edges: []Edge{{Kind: Step, Target: 4508}}},           // 672 mysqlSink
	{Rule: 336, Stop: true},                                          // 673 mysqlSink
	{Rule: 337, Edges: []Edge{{Kind: Step, Target: 4525}}},           // 674 mongodbSink
	{Rule: 337, Stop: true},                                          // 675 mongodbSink
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 4544}}},           // 676 icebergSink
	{Rule: 338, Stop: true},                                          // 677 icebergSink
	{Rule: 339, Edges: []Edge{{Kind: Step, Target: 4559}}},           // 678 conflictAction
	{Rule: 339, Stop: true},                                          // 679 conflictAction
	{Rule: 340, Edges: []Edge{{Kind: Step, Target: 4572}}},           // 680 conflictDelete
	{Rule: 340, Stop: true},                                          // 681 conflictDelete
	{Rule: 341, Edges: []Edge{{Kind: Step, Target: 4577}}},           // 682 parquetSink
	{Rule: 341, Stop: true},                                          // 683 parquetSink
	{Rule: 342, Edges: []Edge{{Kind: Step, Target: 4590}}},           // 684 linesSink
	{Rule: 342, Stop: true},                                          // 685 linesSink
	{Rule: 343, Edges: []Edge{{Kind: Step, Target: 4603}}},           // 686 objectPlace
	{Rule: 343, Stop: true},                                          // 687 objectPlace
	{Rule: 344, Edges: []Edge{{Kind: Step, Target: 4609}}},           // 688 partitionBy
	{Rule: 344, Stop: true},                                          // 689 partitionBy
	{Rule: 345, Edges: []Edge{{Kind: Step, Target: 4625}}},           // 690 compression
	{Rule: 345, Stop: true},                                          // 691 compression
	{Rule: 346, Edges: []Edge{{Kind: Step, Target: 4628}}},           // 692 valuesMap
	{Rule: 346, Stop: true},                                          // 693 valuesMap
	{Rule: 347, Edges: []Edge{{Kind: Step, Target: 4643}}},           // 694 valueItem
	{Rule: 347, Stop: true},                                          // 695 valueItem
	{Rule: 348, Edges: []Edge{{Kind: Step, Target: 4647}}},           // 696 conflictTarget
	{Rule: 348, Stop: true},                                          // 697 conflictTarget
	{Rule: 349, Edges: []Edge{{Kind: Step, Target: 4661}}},           // 698 maxBatch
	{Rule: 349, Stop: true},                                          // 699 maxBatch
	{Rule: 350, Edges: []Edge{{Kind: Step, Target: 4666}}},           // 700 commitPolicy
	{Rule: 350, Stop: true},                                          // 701 commitPolicy
	{Rule: 351, Edges: []Edge{{Kind: Step, Target: 4673}}},           // 702 httpSink
	{Rule: 351, Stop: true},                                          // 703 httpSink
	{Rule: 352, Edges: []Edge{{Kind: Step, Target: 4684}}},           // 704 method
	{Rule: 352, Stop: true},                                          // 705 method
	{Rule: 353, Edges: []Edge{{Kind: Step, Target: 4687}}},           // 706 requestMode
	{Rule: 353, Stop: true},                                          // 707 requestMode
	{Rule: 354, Edges: []Edge{{Kind: Step, Target: 4691}}},           // 708 clientSink
	{Rule: 354, Stop: true},                                          // 709 clientSink
	{Rule: 355, Edges: []Edge{{Kind: Step, Target: 4701}}},           // 710 clientBatch
	{Rule: 355, Stop: true},                                          // 711 clientBatch
	{Rule: 356, Edges: []Edge{{Kind: Step, Target: 4709}}},           // 712 alterEmitter
	{Rule: 356, Stop: true},                                          // 713 alterEmitter
	{Rule: 357, Edges: []Edge{{Kind: Step, Target: 4751}}},           // 714 emitterOperation
	{Rule: 357, Stop: true},                                          // 715 emitterOperation
	{Rule: 358, Edges: []Edge{{Kind: Step, Target: 4758}}},           // 716 anySinkMode
	{Rule: 358, Stop: true},                                          // 717 anySinkMode
	{Rule: 359, Edges: []Edge{{Kind: Step, Target: 4760}}},           // 718 word
	{Rule: 359, Stop: true},                                          // 719 word
	{Rule: 360, Edges: []Edge{{Kind: Step, Target: 4762}}},           // 720 name
	{Rule: 360, Stop: true},                                          // 721 name
	{Rule: 361, Edges: []Edge{{Kind: Step, Target: 4764}}},           // 722 relayName
	{Rule: 361, Stop: true},                                          // 723 relayName
	{Rule: 362, Edges: []Edge{{Kind: Step, Target: 4766}}},           // 724 ident
	{Rule: 362, Stop: true},                                          // 725 ident
	{Rule: 363, Edges: []Edge{{Kind: Step, Target: 4768}}},           // 726 instantWord
	{Rule: 363, Stop: true},                                          // 727 instantWord
	{Rule: 364, Edges: []Edge{{Kind: Step, Target: 4770}}},           // 728 freshName
	{Rule: 364, Stop: true},                                          // 729 freshName
	{Rule: 365, Edges: []Edge{{Kind: Step, Target: 4772}}},           // 730 freshRelay
	{Rule: 365, Stop: true},                                          // 731 freshRelay
	{Rule: 366, Edges: []Edge{{Kind: Step, Target: 4774}}},           // 732 freshField
	{Rule: 366, Stop: true},                                          // 733 freshField
	{Rule: 367, Edges: []Edge{{Kind: Step, Target: 4776}}},           // 734 field
	{Rule: 367, Stop: true},                                          // 735 field
	{Rule: 368, Edges: []Edge{{Kind: Step, Target: 4778}}},           // 736 schemaRef
	{Rule: 368, Stop: true},                                          // 737 schemaRef
	{Rule: 369, Edges: []Edge{{Kind: Step, Target: 4780}}},           // 738 jsonWireSchemaRef
	{Rule: 369, Stop: true},                                          // 739 jsonWireSchemaRef
	{Rule: 370, Edges: []Edge{{Kind: Step, Target: 4782}}},           // 740 cborWireSchemaRef
	{Rule: 370, Stop: true},                                          // 741 cborWireSchemaRef
	{Rule: 371, Edges: []Edge{{Kind: Step, Target: 4784}}},           // 742 avroWireSchemaRef
	{Rule: 371, Stop: true},                                          // 743 avroWireSchemaRef
	{Rule: 372, Edges: []Edge{{Kind: Step, Target: 4786}}},           // 744 codecRef
	{Rule: 372, Stop: true},                                          // 745 codecRef
	{Rule: 373, Edges: []Edge{{Kind: Step, Target: 4788}}},           // 746 resourceRef
	{Rule: 373, Stop: true},                                          // 747 resourceRef
	{Rule: 374, Edges: []Edge{{Kind: Step, Target: 4790}}},           // 748 clientRef
	{Rule: 374, Stop: true},                                          // 749 clientRef
	{Rule: 375, Edges: []Edge{{Kind: Step, Target: 4792}}},           // 750 vhostRef
	{Rule: 375, Stop: true},                                          // 751 vhostRef
	{Rule: 376, Edges: []Edge{{Kind: Step, Target: 4794}}},           // 752 endpointRef
	{Rule: 376, Stop: true},                                          // 753 endpointRef
	{Rule: 377, Edges: []Edge{{Kind: Step, Target: 4796}}},           // 754 signalingRef
	{Rule: 377, Stop: true},                                          // 755 signalingRef
	{Rule: 378, Edges: []Edge{{Kind: Step, Target: 4798}}},           // 756 branchRef
	{Rule: 378, Stop: true},                                          // 757 branchRef
	{Rule: 379, Edges: []Edge{{Kind: Step, Target: 4800}}},           // 758 relayRef
	{Rule: 379, Stop: true},                                          // 759 relayRef
	{Rule: 380, Edges: []Edge{{Kind: Step, Target: 4802}}},           // 760 ingestorRef
	{Rule: 380, Stop: true},                                          // 761 ingestorRef
	{Rule: 381, Edges: []Edge{{Kind: Step, Target: 4804}}},           // 762 reingestorRef
	{Rule: 381, Stop: true},                                          // 763 reingestorRef
	{Rule: 382, Edges: []Edge{{Kind: Step, Target: 4806}}},           // 764 junctionRef
	{Rule: 382, Stop: true},                                          // 765 junctionRef
	{Rule: 383, Edges: []Edge{{Kind: Step, Target: 4808}}},           // 766 deduplicatorRef
	{Rule: 383, Stop: true},                                          // 767 deduplicatorRef
	{Rule: 384, Edges: []Edge{{Kind: Step, Target: 4810}}},           // 768 reordererRef
	{Rule: 384, Stop: true},                                          // 769 reordererRef
	{Rule: 385, Edges: []Edge{{Kind: Step, Target: 4812}}},           // 770 windowRef
	{Rule: 385, Stop: true},                                          // 771 windowRef
	{Rule: 386, Edges: []Edge{{Kind: Step, Target: 4814}}},           // 772 correlatorRef
	{Rule: 386, Stop: true},                                          // 773 correlatorRef
	{Rule: 387, Edges: []Edge{{Kind: Step, Target: 4816}}},           // 774 inferencerRef
	{Rule: 387, Stop: true},                                          // 775 inferencerRef
	{Rule: 388, Edges: []Edge{{Kind: Step, Target: 4818}}},           // 776 wasmRef
	{Rule: 388, Stop: true},                                          // 777 wasmRef
	{Rule: 389, Edges: []Edge{{Kind: Step, Target: 4820}}},           // 778 generatorRef
	{Rule: 389, Stop: true},                                          // 779 generatorRef
	{Rule: 390, Edges: []Edge{{Kind: Step, Target: 4822}}},           // 780 emitterRef
	{Rule: 390, Stop: true},                                          // 781 emitterRef
	{Rule: 391, Edges: []Edge{{Kind: Step, Target: 4824}}},           // 782 placementRef
	{Rule: 391, Stop: true},                                          // 783 placementRef
	{Rule: 392, Edges: []Edge{{Kind: Step, Target: 4826}}},           // 784 hashMapRef
	{Rule: 392, Stop: true},                                          // 785 hashMapRef
	{Rule: 393, Edges: []Edge{{Kind: Step, Target: 4828}}},           // 786 udfRef
	{Rule: 393, Stop: true},                                          // 787 udfRef
	{Rule: 394, Edges: []Edge{{Kind: Step, Target: 4830}}},           // 788 nodeMember
	{Rule: 394, Stop: true},                                          // 789 nodeMember
	{Rule: 395, Edges: []Edge{{Kind: Step, Target: 4832}}},           // 790 domainRef
	{Rule: 395, Stop: true},                                          // 791 domainRef
	{Rule: 396, Edges: []Edge{{Kind: Step, Target: 4834}}},           // 792 userRef
	{Rule: 396, Stop: true},                                          // 793 userRef
	{Rule: 397, Edges: []Edge{{Kind: Step, Target: 4836}}},           // 794 tokenRef
	{Rule: 397, Stop: true},                                          // 795 tokenRef
	{Rule: 398, Edges: []Edge{{Kind: Step, Target: 4838}}},           // 796 subscriptionRef
	{Rule: 398, Stop: true},                                          // 797 subscriptionRef
	{Rule: 399, Edges: []Edge{{Kind: Step, Target: 4840}}},           // 798 nodeRef
	{Rule: 399, Stop: true},                                          // 799 nodeRef
	{Rule: 0, Edges: []Edge{{Kind: Call, Target: 801, Callee: 2}}},   // 800 statementText
	{Rule: 0, Edges: []Edge{{Kind: Accept, Target: 802, Set: 0}}},    // 801 statementText
	{Rule: 0, Edges: []Edge{{Kind: Step, Target: 1}}},                // 802 statementText
	{Rule: 1, Edges: []Edge{{Kind: Call, Target: 804, Callee: 138}}}, // 803 expressionText
	{Rule: 1, Edges: []Edge{{Kind: Accept, Target: 805, Set: 0}}},    // 804 expressionText
	{Rule: 1, Edges: []Edge{{Kind: Step, Target: 3}}},                // 805 expressionText
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 834, Callee: 3}}},   // 806 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 834, Callee: 6}}},   // 807 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 834, Callee: 107}}}, // 808 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 834, Callee: 109}}}, // 809 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 834, Callee: 112}}}, // 810 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 834, Callee: 12}}},  // 811 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 834, Callee: 16}}},  // 812 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 834, Callee: 129}}}, // 813 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 834, Callee: 130}}}, // 814 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 834, Callee: 131}}}, // 815 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 834, Callee: 132}}}, // 816 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 834, Callee: 133}}}, // 817 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 834, Callee: 106}}}, // 818 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 834, Callee: 134}}}, // 819 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 834, Callee: 67}}},  // 820 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 834, Callee: 68}}},  // 821 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 834, Callee: 254}}}, // 822 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 834, Callee: 101}}}, // 823 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 834, Callee: 118}}}, // 824 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 834, Callee: 119}}}, // 825 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 834, Callee: 120}}}, // 826 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 834, Callee: 123}}}, // 827 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 834, Callee: 122}}}, // 828 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 834, Callee: 135}}}, // 829 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 834, Callee: 136}}}, // 830 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 834, Callee: 21}}},  // 831 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 834, Callee: 22}}},  // 832 statement
	{Rule: 2, Edges: []Edge{{Kind: Step, Target: 806}, {Kind: Step, Target: 807}, {Kind: Step, Target: 808}, {Kind: Step, Target: 809}, {Kind: Step, Target: 810}, {Kind: Step, Target: 811}, {Kind: Step, Target: 812}, {Kind: Step, Target: 813}, {Kind: Step, Target: 814}, {Kind: Step, Target: 815}, {Kind: Step, Target: 816}, {Kind: Step, Target: 817}, {Kind: Step, Target: 818}, {Kind: Step, Target: 819}, {Kind: Step, Target: 820}, {Kind: Step, Target: 821}, {Kind: Step, Target: 822}, {Kind: Step, Target: 823}, {Kind: Step, Target: 824}, {Kind: Step, Target: 825}, {Kind: Step, Target: 826}, {Kind: Step, Target: 827}, {Kind: Step, Target: 828}, {Kind: Step, Target: 829}, {Kind: Step, Target: 830}, {Kind: Step, Target: 831}, {Kind: Step, Target: 832}}}, // 833 statement
	{Rule: 2, Edges: []Edge{{Kind: Step, Target: 5}}},                                                         // 834 statement
	{Rule: 3, Edges: []Edge{{Kind: Accept, Target: 843, Set: 1}}},                                             // 835 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Call, Target: 839, Callee: 158}}},                                          // 836 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Call, Target: 839, Callee: 160}}},                                          // 837 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 836}, {Kind: Step, Target: 837}, {Kind: Step, Target: 839}}}, // 838 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 840}}},                                                       // 839 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Call, Target: 844, Callee: 4}}},                                            // 840 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Call, Target: 844, Callee: 104}}},                                          // 841 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Call, Target: 844, Callee: 25}}},                                           // 842 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 838}, {Kind: Step, Target: 841}, {Kind: Step, Target: 842}}}, // 843 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 7}}},                                                         // 844 createStatement
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 867, Callee: 7}}},                                            // 845 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 867, Callee: 17}}},                                           // 846 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 867, Callee: 28}}},                                           // 847 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 867, Callee: 37}}},                                           // 848 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 867, Callee: 49}}},                                           // 849 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 867, Callee: 92}}},                                           // 850 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 867, Callee: 70}}},                                           // 851 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 867, Callee: 72}}},                                           // 852 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 867, Callee: 77}}},                                           // 853 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 867, Callee: 83}}},                                           // 854 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 867, Callee: 88}}},                                           // 855 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 867, Callee: 261}}},                                          // 856 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 859, Callee: 161}}},                                          // 857 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 857}, {Kind: Step, Target: 859}}},                            // 858 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 860}}},                                                       // 859 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 867, Callee: 5}}},                                            // 860 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 867, Callee: 258}}},                                          // 861 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 867, Callee: 65}}},                                           // 862 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 867, Callee: 95}}},                                           // 863 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 867, Callee: 100}}},                                          // 864 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 867, Callee: 102}}},                                          // 865 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 845}, {Kind: Step, Target: 846}, {Kind: Step, Target: 847}, {Kind: Step, Target: 848}, {Kind: Step, Target: 849}, {Kind: Step, Target: 850}, {Kind: Step, Target: 851}, {Kind: Step, Target: 852}, {Kind: Step, Target: 853}, {Kind: Step, Target: 854}, {Kind: Step, Target: 855}, {Kind: Step, Target: 856}, {Kind: Step, Target: 858}, {Kind: Step, Target: 861}, {Kind: Step, Target: 862}, {Kind: Step, Target: 863}, {Kind: Step, Target: 864}, {Kind: Step, Target: 865}}}, // 866 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 9}}},                // 867 createNamed
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 878, Callee: 214}}}, // 868 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 878, Callee: 219}}}, // 869 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 878, Callee: 222}}}, // 870 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 878, Callee: 225}}}, // 871 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 878, Callee: 233}}}, // 872 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 878, Callee: 247}}}, // 873 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 878, Callee: 249}}}, // 874 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 878, Callee: 253}}}, // 875 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 878, Callee: 309}}}, // 876 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Step, Target: 868}, {Kind: Step, Target: 869}, {Kind: Step, Target: 870}, {Kind: Step, Target: 871}, {Kind: Step, Target: 872}, {Kind: Step, Target: 873}, {Kind: Step, Target: 874}, {Kind: Step, Target: 875}, {Kind: Step, Target: 876}}}, // 877 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Step, Target: 11}}},               // 878 createProcessor
	{Rule: 6, Edges: []Edge{{Kind: Accept, Target: 894, Set: 2}}},    // 879 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 895, Callee: 11}}},  // 880 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 895, Callee: 35}}},  // 881 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 895, Callee: 45}}},  // 882 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 895, Callee: 86}}},  // 883 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 895, Callee: 90}}},  // 884 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 895, Callee: 307}}}, // 885 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 895, Callee: 215}}}, // 886 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 895, Callee: 228}}}, // 887 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 895, Callee: 229}}}, // 888 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 895, Callee: 231}}}, // 889 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 895, Callee: 259}}}, // 890 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 895, Callee: 356}}}, // 891 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 895, Callee: 98}}},  // 892 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 895, Callee: 18}}},  // 893 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Step, Target: 880}, {Kind: Step, Target: 881}, {Kind: Step, Target: 882}, {Kind: Step, Target: 883}, {Kind: Step, Target: 884}, {Kind: Step, Target: 885}, {Kind: Step, Target: 886}, {Kind: Step, Target: 887}, {Kind: Step, Target: 888}, {Kind: Step, Target: 889}, {Kind: Step, Target: 890}, {Kind: Step, Target: 891}, {Kind: Step, Target: 892}, {Kind: Step, Target: 893}}}, // 894 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Step, Target: 13}}},                                                                                        // 895 alterStatement
	{Rule: 7, Edges: []Edge{{Kind: Accept, Target: 898, Set: 3}}},                                                                             // 896 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 896}, {Kind: Step, Target: 898}}},                                                            // 897 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 899}}},                                                                                       // 898 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Accept, Target: 900, Set: 4}}},                                                                             // 899 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Call, Target: 903, Callee: 364}}},                                                                          // 900 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Call, Target: 903, Callee: 8}}},                                                                            // 901 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 897}, {Kind: Step, Target: 901}}},                                                            // 902 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 905}}},                                                                                       // 903 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Call, Target: 906, Callee: 9}}},                                                                            // 904 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 904}, {Kind: Step, Target: 906}}},                                                            // 905 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 15}}},                                                                                        // 906 createDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 908, Set: 5}}},                                                                             // 907 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 909, Set: 4}}},                                                                             // 908 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Call, Target: 910, Callee: 364}}},                                                                          // 909 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 911, Set: 6}}},                                                                             // 910 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 912, Set: 7}}},                                                                             // 911 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Call, Target: 913, Callee: 164}}},                                                                          // 912 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 914, Set: 8}}},                                                                             // 913 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Call, Target: 915, Callee: 164}}},                                                                          // 914 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Step, Target: 17}}},                                                                                        // 915 pacedDomain
	{Rule: 9, Edges: []Edge{{Kind: Accept, Target: 917, Set: 9}}},                                                                             // 916 domainPlacement
	{Rule: 9, Edges: []Edge{{Kind: Call, Target: 918, Callee: 10}}},                                                                           // 917 domainPlacement
	{Rule: 9, Edges: []Edge{{Kind: Step, Target: 19}}},                                                                                        // 918 domainPlacement
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 920, Set: 10}}},                                                                           // 919 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 927, Set: 11}}},                                                                           // 920 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 922, Set: 12}}},                                                                           // 921 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 927, Set: 11}}},                                                                           // 922 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 927, Set: 13}}},                                                                           // 923 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 925, Set: 14}}},                                                                           // 924 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 927, Set: 15}}},                                                                           // 925 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Step, Target: 919}, {Kind: Step, Target: 921}, {Kind: Step, Target: 923}, {Kind: Step, Target: 924}}},     // 926 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Step, Target: 21}}},                                                                                       // 927 placementPolicy
	{Rule: 11, Edges: []Edge{{Kind: Accept, Target: 929, Set: 4}}},                                                                            // 928 alterDomain
	{Rule: 11, Edges: []Edge{{Kind: Accept, Target: 930, Set: 16}}},                                                                           // 929 alterDomain
	{Rule: 11, Edges: []Edge{{Kind: Accept, Target: 931, Set: 9}}},                                                                            // 930 alterDomain
	{Rule: 11, Edges: []Edge{{Kind: Call, Target: 932, Callee: 10}}},                                                                          // 931 alterDomain
	{Rule: 11, Edges: []Edge{{Kind: Step, Target: 23}}},                                                                                       // 932 alterDomain
	{Rule: 12, Edges: []Edge{{Kind: Accept, Target: 936, Set: 17}}},                                                                           // 933 startDomain
	{Rule: 12, Edges: []Edge{{Kind: Accept, Target: 937, Set: 18}}},                                                                           // 934 startDomain
	{Rule: 12, Edges: []Edge{{Kind: Call, Target: 937, Callee: 13}}},                                                                          // 935 startDomain
	{Rule: 12, Edges: []Edge{{Kind: Step, Target: 934}, {Kind: Step, Target: 935}, {Kind: Step, Target: 937}}},                                // 936 startDomain
	{Rule: 12, Edges: []Edge{{Kind: Step, Target: 25}}},                                                                                       // 937 startDomain
	{Rule: 13, Edges: []Edge{{Kind: Accept, Target: 941, Set: 19}}},                                                                           // 938 startAt
	{Rule: 13, Edges: []Edge{{Kind: Accept, Target: 942, Set: 20}}},                                                                           // 939 startAt
	{Rule: 13, Edges: []Edge{{Kind: Call, Target: 942, Callee: 14}}},                                                                          // 940 startAt
	{Rule: 13, Edges: []Edge{{Kind: Step, Target: 939}, {Kind: Step, Target: 940}}},                                                           // 941 startAt
	{Rule: 13, Edges: []Edge{{Kind: Step, Target: 944}}},                                                                                      // 942 startAt
	{Rule: 13, Edges: []Edge{{Kind: Call, Target: 945, Callee: 15}}},                                                                          // 943 startAt
	{Rule: 13, Edges: []Edge{{Kind: Step, Target: 943}, {Kind: Step, Target: 945}}},                                                           // 944 startAt
	{Rule: 13, Edges: []Edge{{Kind: Step, Target: 27}}},                                                                                       // 945 startAt
	{Rule: 14, Edges: []Edge{{Kind: Accept, Target: 949, Set: 21}}},                                                                           // 946 instant
	{Rule: 14, Edges: []Edge{{Kind: Call, Target: 949, Callee: 363}}},                                                                         // 947 instant
	{Rule: 14, Edges: []Edge{{Kind: Step, Target: 946}, {Kind: Step, Target: 947}}},                                                           // 948 instant
	{Rule: 14, Edges: []Edge{{Kind: Step, Target: 29}}},                                                                                       // 949 instant
	{Rule: 15, Edges: []Edge{{Kind: Accept, Target: 951, Set: 22}}},                                                                           // 950 timeRate
	{Rule: 15, Edges: []Edge{{Kind: Accept, Target: 952, Set: 23}}},                                                                           // 951 timeRate
	{Rule: 15, Edges: []Edge{{Kind: Accept, Target: 953, Set: 24}}},                                                                           // 952 timeRate
	{Rule: 15, Edges: []Edge{{Kind: Step, Target: 31}}},                                                                                       // 953 timeRate
	{Rule: 16, Edges: []Edge{{Kind: Accept, Target: 955, Set: 25}}},                                                                           // 954 stopDomain
	{Rule: 16, Edges: []Edge{{Kind: Step, Target: 33}}},                                                                                       // 955 stopDomain
	{Rule: 17, Edges: []Edge{{Kind: Accept, Target: 957, Set: 26}}},                                                                           // 956 createUser
	{Rule: 17, Edges: []Edge{{Kind: Call, Target: 958, Callee: 364}}},                                                                         // 957 createUser
	{Rule: 17, Edges: []Edge{{Kind: Accept, Target: 959, Set: 6}}},                                                                            // 958 createUser
	{Rule: 17, Edges: []Edge{{Kind: Accept, Target: 960, Set: 27}}},                                                                           // 959 createUser
	{Rule: 17, Edges: []Edge{{Kind: Accept, Target: 961, Set: 21}}},                                                                           // 960 createUser
	{Rule: 17, Edges: []Edge{{Kind: Step, Target: 35}}},                                                                                       // 961 createUser
	{Rule: 18, Edges: []Edge{{Kind: Accept, Target: 963, Set: 26}}},                                                                           // 962 alterUser
	{Rule: 18, Edges: []Edge{{Kind: Call, Target: 964, Callee: 396}}},                                                                         // 963 alterUser
	{Rule: 18, Edges: []Edge{{Kind: Accept, Target: 965, Set: 16}}},                                                                           // 964 alterUser
	{Rule: 18, Edges: []Edge{{Kind: Accept, Target: 966, Set: 27}}},                                                                           // 965 alterUser
	{Rule: 18, Edges: []Edge{{Kind: Accept, Target: 967, Set: 21}}},                                                                           // 966 alterUser
	{Rule: 18, Edges: []Edge{{Kind: Step, Target: 37}}},                                                                                       // 967 alterUser
	{Rule: 19, Edges: []Edge{{Kind: Accept, Target: 970, Set: 4}}},                                                                            // 968 dropDomain
	{Rule: 19, Edges: []Edge{{Kind: Call, Target: 971, Callee: 159}}},                                                                         // 969 dropDomain
	{Rule: 19, Edges: []Edge{{Kind: Step, Target: 969}, {Kind: Step, Target: 971}}},                                                           // 970 dropDomain
	{Rule: 19, Edges: []Edge{{Kind: Step, Target: 972}}},                                                                                      // 971 dropDomain
	{Rule: 19, Edges: []Edge{{Kind: Call, Target: 973, Callee: 395}}},                                                                         // 972 dropDomain
	{Rule: 19, Edges: []Edge{{Kind: Step, Target: 39}}},                                                                                       // 973 dropDomain
	{Rule: 20, Edges: []Edge{{Kind: Accept, Target: 976, Set: 26}}},                                                                           // 974 dropUser
	{Rule: 20, Edges: []Edge{{Kind: Call, Target: 977, Callee: 159}}},                                                                         // 975 dropUser
	{Rule: 20, Edges: []Edge{{Kind: Step, Target: 975}, {Kind: Step, Target: 977}}},                                                           // 976 dropUser
	{Rule: 20, Edges: []Edge{{Kind: Step, Target: 978}}},                                                                                      // 977 dropUser
	{Rule: 20, Edges: []Edge{{Kind: Call, Target: 979, Callee: 396}}},                                                                         // 978 dropUser
	{Rule: 20, Edges: []Edge{{Kind: Step, Target: 41}}},                                                                                       // 979 dropUser
	{Rule: 21, Edges: []Edge{{Kind: Accept, Target: 981, Set: 28}}},                                                                           // 980 grant
	{Rule: 21, Edges: []Edge{{Kind: Call, Target: 982, Callee: 23}}},                                                                          // 981 grant
	{Rule: 21, Edges: []Edge{{Kind: Accept, Target: 983, Set: 29}}},                                                                           // 982 grant
	{Rule: 21, Edges: []Edge{{Kind: Call, Target: 984, Callee: 396}}},                                                                         // 983 grant
	{Rule: 21, Edges: []Edge{{Kind: Step, Target: 43}}},                                                                                       // 984 grant
	{Rule: 22, Edges: []Edge{{Kind: Accept, Target: 986, Set: 30}}},                                                                           // 985 revoke
	{Rule: 22, Edges: []Edge{{Kind: Call, Target: 987, Callee: 23}}},                                                                          // 986 revoke
	{Rule: 22, Edges: []Edge{{Kind: Accept, Target: 988, Set: 31}}},                                                                           // 987 revoke
	{Rule: 22, Edges: []Edge{{Kind: Call, Target: 989, Callee: 396}}},                                                                         // 988 revoke
	{Rule: 22, Edges: []Edge{{Kind: Step, Target: 45}}},                                                                                       // 989 revoke
	{Rule: 23, Edges: []Edge{{Kind: Accept, Target: 991, Set: 32}}},                                                                           // 990 scopedRight
	{Rule: 23, Edges: []Edge{{Kind: Accept, Target: 995, Set: 33}}},                                                                           // 991 scopedRight
	{Rule: 23, Edges: []Edge{{Kind: Accept, Target: 996, Set: 34}}},                                                                           // 992 scopedRight
	{Rule: 23, Edges: []Edge{{Kind: Accept, Target: 994, Set: 4}}},                                                                            // 993 scopedRight
	{Rule: 23, Edges: []Edge{{Kind: Call, Target: 996, Callee: 395}}},                                                                         // 994 scopedRight
	{Rule: 23, Edges: []Edge{{Kind: Step, Target: 992}, {Kind: Step, Target: 993}}},                                                           // 995 scopedRight
	{Rule: 23, Edges: []Edge{{Kind: Step, Target: 47}}},                                                                                       // 996 scopedRight
	{Rule: 24, Edges: []Edge{{Kind: Accept, Target: 999, Set: 35}}},                                                                           // 997 showGrants
	{Rule: 24, Edges: []Edge{{Kind: Call, Target: 1000, Callee: 27}}},                                                                         // 998 showGrants
	{Rule: 24, Edges: []Edge{{Kind: Step, Target: 998}, {Kind: Step, Target: 1000}}},                                                          // 999 showGrants
	{Rule: 24, Edges: []Edge{{Kind: Step, Target: 49}}},                                                                                       // 1000 showGrants
	{Rule: 25, Edges: []Edge{{Kind: Accept, Target: 1002, Set: 36}}},                                                                          // 1001 createToken
	{Rule: 25, Edges: []Edge{{Kind: Call, Target: 1004, Callee: 364}}},                                                                        // 1002 createToken
	{Rule: 25, Edges: []Edge{{Kind: Call, Target: 1005, Callee: 27}}},                                                                         // 1003 createToken
	{Rule: 25, Edges: []Edge{{Kind: Step, Target: 1003}, {Kind: Step, Target: 1005}}},                                                         // 1004 createToken
	{Rule: 25, Edges: []Edge{{Kind: Step, Target: 1006}}},                                                                                     // 1005 createToken
	{Rule: 25, Edges: []Edge{{Kind: Accept, Target: 1007, Set: 37}}},                                                                          // 1006 createToken
	{Rule: 25, Edges: []Edge{{Kind: Accept, Target: 1008, Set: 38}}},                                                                          // 1007 createToken
	{Rule: 25, Edges: []Edge{{Kind: Call, Target: 1009, Callee: 164}}},                                                                        // 1008 createToken
	{Rule: 25, Edges: []Edge{{Kind: Step, Target: 51}}},                                                                                       // 1009 createToken
	{Rule: 26, Edges: []Edge{{Kind: Accept, Target: 1012, Set: 36}}},                                                                          // 1010 dropToken
	{Rule: 26, Edges: []Edge{{Kind: Call, Target: 1013, Callee: 159}}},                                                                        // 1011 dropToken
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 1011}, {Kind: Step, Target: 1013}}},                                                         // 1012 dropToken
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 1014}}},                                                                                     // 1013 dropToken
	{Rule: 26, Edges: []Edge{{Kind: Call, Target: 1016, Callee: 397}}},                                                                        // 1014 dropToken
	{Rule: 26, Edges: []Edge{{Kind: Call, Target: 1017, Callee: 27}}},                                                                         // 1015 dropToken
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 1015}, {Kind: Step, Target: 1017}}},                                                         // 1016 dropToken
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 53}}},                                                                                       // 1017 dropToken
	{Rule: 27, Edges: []Edge{{Kind: Accept, Target: 1019, Set: 39}}},                                                                          // 1018 forUser
	{Rule: 27, Edges: []Edge{{Kind: Call, Target: 1020, Callee: 396}}},                                                                        // 1019 forUser
	{Rule: 27, Edges: []Edge{{Kind: Step, Target: 55}}},                                                                                       // 1020 forUser
	{Rule: 28, Edges: []Edge{{Kind: Accept, Target: 1022, Set: 40}}},                                                                          // 1021 createSchema
	{Rule: 28, Edges: []Edge{{Kind: Call, Target: 1023, Callee: 364}}},                                                                        // 1022 createSchema
	{Rule: 28, Edges: []Edge{{Kind: Call, Target: 1024, Callee: 29}}},                                                                         // 1023 createSchema
	{Rule: 28, Edges: []Edge{{Kind: Step, Target: 57}}},                                                                                       // 1024 createSchema
	{Rule: 29, Edges: []Edge{{Kind: Accept, Target: 1026, Set: 41}}},                                                                          // 1025 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Call, Target: 1031, Callee: 30}}},                                                                         // 1026 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Accept, Target: 1028, Set: 42}}},                                                                          // 1027 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Call, Target: 1030, Callee: 30}}},                                                                         // 1028 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 1027}}},                                                                                     // 1029 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 1033}}},                                                                                     // 1030 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 1029}, {Kind: Step, Target: 1032}}},                                                         // 1031 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 1035}}},                                                                                     // 1032 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 1031}}},                                                                                     // 1033 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Accept, Target: 1036, Set: 42}}},                                                                          // 1034 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 1034}, {Kind: Step, Target: 1036}}},                                                         // 1035 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 1037}}},                                                                                     // 1036 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Accept, Target: 1038, Set: 43}}},                                                                          // 1037 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 59}}},                                                                                       // 1038 fieldList
	{Rule: 30, Edges: []Edge{{Kind: Call, Target: 1040, Callee: 366}}},                                                                        // 1039 schemaField
	{Rule: 30, Edges: []Edge{{Kind: Call, Target: 1041, Callee: 32}}},                                                                         // 1040 schemaField
	{Rule: 30, Edges: []Edge{{Kind: Call, Target: 1042, Callee: 31}}},                                                                         // 1041 schemaField
	{Rule: 30, Edges: []Edge{{Kind: Step, Target: 61}}},                                                                                       // 1042 schemaField
	{Rule: 31, Edges: []Edge{{Kind: Accept, Target: 1045, Set: 44}}},                                                                          // 1043 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Accept, Target: 1046, Set: 45}}},                                                                          // 1044 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 1044}, {Kind: Step, Target: 1046}}},                                                         // 1045 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 1053}}},                                                                                     // 1046 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Accept, Target: 1049, Set: 45}}},                                                                          // 1047 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Accept, Target: 1050, Set: 44}}},                                                                          // 1048 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 1048}, {Kind: Step, Target: 1050}}},                                                         // 1049 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 1053}}},                                                                                     // 1050 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 1053}}},                                                                                     // 1051 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 1043}, {Kind: Step, Target: 1047}, {Kind: Step, Target: 1051}}},                             // 1052 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 63}}},                                                                                       // 1053 fieldModifiers
	{Rule: 32, Edges: []Edge{{Kind: Call, Target: 1072, Callee: 33}}},                                                                         // 1054 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Accept, Target: 1056, Set: 46}}},                                                                          // 1055 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Accept, Target: 1057, Set: 47}}},                                                                          // 1056 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Call, Target: 1060, Callee: 32}}},                                                                         // 1057 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Accept, Target: 1059, Set: 42}}},                                                                          // 1058 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Call, Target: 1061, Callee: 34}}},                                                                         // 1059 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1058}}},                                                                                     // 1060 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1062}}},                                                                                     // 1061 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1060}, {Kind: Step, Target: 1063}}},                                                         // 1062 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1064}}},                                                                                     // 1063 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Accept, Target: 1065, Set: 48}}},                                                                          // 1064 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1072}}},                                                                                     // 1065 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Accept, Target: 1067, Set: 49}}},                                                                          // 1066 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Accept, Target: 1068, Set: 47}}},                                                                          // 1067 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Call, Target: 1069, Callee: 32}}},                                                                         // 1068 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Accept, Target: 1070, Set: 48}}},                                                                          // 1069 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1072}}},                                                                                     // 1070 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1054}, {Kind: Step, Target: 1055}, {Kind: Step, Target: 1066}}},                             // 1071 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 65}}},                                                                                       // 1072 nervixType
	{Rule: 33, Edges: []Edge{{Kind: Accept, Target: 1074, Set: 50}}},                                                                          // 1073 scalarType
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 67}}},                                                                                       // 1074 scalarType
	{Rule: 34, Edges: []Edge{{Kind: Accept, Target: 1076, Set: 24}}},                                                                          // 1075 dimension
	{Rule: 34, Edges: []Edge{{Kind: Step, Target: 69}}},                                                                                       // 1076 dimension
	{Rule: 35, Edges: []Edge{{Kind: Accept, Target: 1078, Set: 40}}},                                                                          // 1077 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Call, Target: 1079, Callee: 368}}},                                                                        // 1078 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Call, Target: 1084, Callee: 36}}},                                                                         // 1079 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Accept, Target: 1081, Set: 42}}},                                                                          // 1080 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Call, Target: 1083, Callee: 36}}},                                                                         // 1081 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1080}}},                                                                                     // 1082 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1086}}},                                                                                     // 1083 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1082}, {Kind: Step, Target: 1085}}},                                                         // 1084 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1088}}},                                                                                     // 1085 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1084}}},                                                                                     // 1086 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Accept, Target: 1089, Set: 42}}},                                                                          // 1087 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1087}, {Kind: Step, Target: 1089}}},                                                         // 1088 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 71}}},                                                                                       // 1089 alterSchema
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1091, Set: 51}}},                                                                          // 1090 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1092, Set: 52}}},                                                                          // 1091 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1113, Callee: 30}}},                                                                         // 1092 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1094, Set: 53}}},                                                                          // 1093 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1095, Set: 52}}},                                                                          // 1094 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1113, Callee: 367}}},                                                                        // 1095 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1097, Set: 54}}},                                                                          // 1096 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1098, Set: 52}}},                                                                          // 1097 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1099, Callee: 367}}},                                                                        // 1098 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1100, Set: 29}}},                                                                          // 1099 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1101, Callee: 366}}},                                                                        // 1100 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1113}}},                                                                                     // 1101 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1103, Set: 2}}},                                                                           // 1102 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1104, Set: 52}}},                                                                          // 1103 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1110, Callee: 367}}},                                                                        // 1104 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1106, Set: 16}}},                                                                          // 1105 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1107, Set: 55}}},                                                                          // 1106 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1111, Callee: 32}}},                                                                         // 1107 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1109, Set: 56}}},                                                                          // 1108 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1111, Set: 57}}},                                                                          // 1109 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1105}, {Kind: Step, Target: 1108}}},                                                         // 1110 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1113}}},                                                                                     // 1111 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1090}, {Kind: Step, Target: 1093}, {Kind: Step, Target: 1096}, {Kind: Step, Target: 1102}}}, // 1112 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 73}}},                                                                                       // 1113 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1151, Set: 58}}},                                                                          // 1114 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1116, Set: 59}}},                                                                          // 1115 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1117, Set: 40}}},                                                                          // 1116 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1118, Callee: 364}}},                                                                        // 1117 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1119, Callee: 38}}},                                                                         // 1118 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1120, Set: 41}}},                                                                          // 1119 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1125, Callee: 39}}},                                                                         // 1120 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1122, Set: 42}}},                                                                          // 1121 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1124, Callee: 39}}},                                                                         // 1122 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1121}}},                                                                                     // 1123 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1127}}},                                                                                     // 1124 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1123}, {Kind: Step, Target: 1126}}},                                                         // 1125 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1129}}},                                                                                     // 1126 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1125}}},                                                                                     // 1127 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1130, Set: 42}}},                                                                          // 1128 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1128}, {Kind: Step, Target: 1130}}},                                                         // 1129 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1131}}},                                                                                     // 1130 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1132, Set: 43}}},                                                                          // 1131 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1152}}},                                                                                     // 1132 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1134, Set: 60}}},                                                                          // 1133 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1135, Set: 40}}},                                                                          // 1134 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1136, Callee: 364}}},                                                                        // 1135 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1137, Callee: 38}}},                                                                         // 1136 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1138, Set: 41}}},                                                                          // 1137 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1143, Callee: 42}}},                                                                         // 1138 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1140, Set: 42}}},                                                                          // 1139 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1142, Callee: 42}}},                                                                         // 1140 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1139}}},                                                                                     // 1141 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1145}}},                                                                                     // 1142 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1141}, {Kind: Step, Target: 1144}}},                                                         // 1143 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1147}}},                                                                                     // 1144 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1143}}},                                                                                     // 1145 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1148, Set: 42}}},                                                                          // 1146 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1146}, {Kind: Step, Target: 1148}}},                                                         // 1147 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1149}}},                                                                                     // 1148 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1150, Set: 43}}},                                                                          // 1149 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1152}}},                                                                                     // 1150 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1115}, {Kind: Step, Target: 1133}}},                                                         // 1151 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 75}}},                                                                                       // 1152 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Accept, Target: 1154, Set: 61}}},                                                                          // 1153 wireMode
	{Rule: 38, Edges: []Edge{{Kind: Accept, Target: 1155, Set: 62}}},                                                                          // 1154 wireMode
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 77}}},                                                                                       // 1155 wireMode
	{Rule: 39, Edges: []Edge{{Kind: Call, Target: 1157, Callee: 366}}},                                                                        // 1156 jsonField
	{Rule: 39, Edges: []Edge{{Kind: Call, Target: 1159, Callee: 41}}},                                                                         // 1157 jsonField
	{Rule: 39, Edges: []Edge{{Kind: Accept, Target: 1160, Set: 44}}},                                                                          // 1158 jsonField
	{Rule: 39, Edges: []Edge{{Kind: Step, Target: 1158}, {Kind: Step, Target: 1160}}},                                                         // 1159 jsonField
	{Rule: 39, Edges: []Edge{{Kind: Step, Target: 1162}}},                                                                                     // 1160 jsonField
	{Rule: 39, Edges: []Edge{{Kind: Call, Target: 1163, Callee: 40}}},                                                                         // 1161 jsonField
	{Rule: 39, Edges: []Edge{{Kind: Step, Target: 1161}, {Kind: Step, Target: 1163}}},                                                         // 1162 jsonField
	{Rule: 39, Edges: []Edge{{Kind: Step, Target: 79}}},                                                                                       // 1163 jsonField
	{Rule: 40, Edges: []Edge{{Kind: Call, Target: 1169, Callee: 43}}},                                                                         // 1164 fieldPlace
	{Rule: 40, Edges: []Edge{{Kind: Accept, Target: 1166, Set: 63}}},                                                                          // 1165 fieldPlace
	{Rule: 40, Edges: []Edge{{Kind: Accept, Target: 1169, Set: 21}}},                                                                          // 1166 fieldPlace
	{Rule: 40, Edges: []Edge{{Kind: Accept, Target: 1169, Set: 64}}},                                                                          // 1167 fieldPlace
	{Rule: 40, Edges: []Edge{{Kind: Step, Target: 1164}, {Kind: Step, Target: 1165}, {Kind: Step, Target: 1167}}},                             // 1168 fieldPlace
	{Rule: 40, Edges: []Edge{{Kind: Step, Target: 81}}},                                                                                       // 1169 fieldPlace
	{Rule: 41, Edges: []Edge{{Kind: Accept, Target: 1171, Set: 65}}},                                                                          // 1170 jsonType
	{Rule: 41, Edges: []Edge{{Kind: Step, Target: 83}}},                                                                                       // 1171 jsonType
	{Rule: 42, Edges: []Edge{{Kind: Call, Target: 1173, Callee: 366}}},                                                                        // 1172 avroField
	{Rule: 42, Edges: []Edge{{Kind: Call, Target: 1175, Callee: 44}}},                                                                         // 1173 avroField
	{Rule: 42, Edges: []Edge{{Kind: Accept, Target: 1176, Set: 44}}},                                                                          // 1174 avroField
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 1174}, {Kind: Step, Target: 1176}}},                                                         // 1175 avroField
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 1178}}},                                                                                     // 1176 avroField
	{Rule: 42, Edges: []Edge{{Kind: Call, Target: 1179, Callee: 43}}},                                                                         // 1177 avroField
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 1177}, {Kind: Step, Target: 1179}}},                                                         // 1178 avroField
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 85}}},                                                                                       // 1179 avroField
	{Rule: 43, Edges: []Edge{{Kind: Accept, Target: 1181, Set: 66}}},                                                                          // 1180 named
	{Rule: 43, Edges: []Edge{{Kind: Accept, Target: 1182, Set: 21}}},                                                                          // 1181 named
	{Rule: 43, Edges: []Edge{{Kind: Step, Target: 87}}},                                                                                       // 1182 named
	{Rule: 44, Edges: []Edge{{Kind: Accept, Target: 1184, Set: 67}}},                                                                          // 1183 avroType
	{Rule: 44, Edges: []Edge{{Kind: Step, Target: 89}}},                                                                                       // 1184 avroType
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1228, Set: 58}}},                                                                          // 1185 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1187, Set: 68}}},                                                                          // 1186 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1188, Set: 40}}},                                                                          // 1187 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1189, Callee: 369}}},                                                                        // 1188 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1194, Callee: 46}}},                                                                         // 1189 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1191, Set: 42}}},                                                                          // 1190 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1193, Callee: 46}}},                                                                         // 1191 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1190}}},                                                                                     // 1192 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1196}}},                                                                                     // 1193 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1192}, {Kind: Step, Target: 1195}}},                                                         // 1194 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1198}}},                                                                                     // 1195 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1194}}},                                                                                     // 1196 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1199, Set: 42}}},                                                                          // 1197 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1197}, {Kind: Step, Target: 1199}}},                                                         // 1198 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1229}}},                                                                                     // 1199 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1201, Set: 69}}},                                                                          // 1200 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1202, Set: 40}}},                                                                          // 1201 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1203, Callee: 370}}},                                                                        // 1202 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1208, Callee: 46}}},                                                                         // 1203 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1205, Set: 42}}},                                                                          // 1204 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1207, Callee: 46}}},                                                                         // 1205 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1204}}},                                                                                     // 1206 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1210}}},                                                                                     // 1207 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1206}, {Kind: Step, Target: 1209}}},                                                         // 1208 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1212}}},                                                                                     // 1209 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1208}}},                                                                                     // 1210 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1213, Set: 42}}},                                                                          // 1211 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1211}, {Kind: Step, Target: 1213}}},                                                         // 1212 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1229}}},                                                                                     // 1213 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1215, Set: 60}}},                                                                          // 1214 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1216, Set: 40}}},                                                                          // 1215 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1217, Callee: 371}}},                                                                        // 1216 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1222, Callee: 47}}},                                                                         // 1217 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1219, Set: 42}}},                                                                          // 1218 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1221, Callee: 47}}},                                                                         // 1219 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1218}}},                                                                                     // 1220 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1224}}},                                                                                     // 1221 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1220}, {Kind: Step, Target: 1223}}},                                                         // 1222 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1226}}},                                                                                     // 1223 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1222}}},                                                                                     // 1224 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1227, Set: 42}}},                                                                          // 1225 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1225}, {Kind: Step, Target: 1227}}},                                                         // 1226 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1229}}},                                                                                     // 1227 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1186}, {Kind: Step, Target: 1200}, {Kind: Step, Target: 1214}}},                             // 1228 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 91}}},                                                                                       // 1229 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Call, Target: 1242, Callee: 48}}},                                                                         // 1230 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1232, Set: 51}}},                                                                          // 1231 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1233, Set: 52}}},                                                                          // 1232 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Call, Target: 1242, Callee: 39}}},                                                                         // 1233 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1235, Set: 2}}},                                                                           // 1234 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1236, Set: 52}}},                                                                          // 1235 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Call, Target: 1237, Callee: 367}}},                                                                        // 1236 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1238, Set: 16}}},                                                                          // 1237 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1239, Set: 55}}},                                                                          // 1238 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Call, Target: 1240, Callee: 41}}},                                                                         // 1239 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1242}}},                                                                                     // 1240 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1230}, {Kind: Step, Target: 1231}, {Kind: Step, Target: 1234}}},                             // 1241 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 93}}},                                                                                       // 1242 jsonWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Call, Target: 1255, Callee: 48}}},                                                                         // 1243 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1245, Set: 51}}},                                                                          // 1244 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1246, Set: 52}}},                                                                          // 1245 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Call, Target: 1255, Callee: 42}}},                                                                         // 1246 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1248, Set: 2}}},                                                                           // 1247 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1249, Set: 52}}},                                                                          // 1248 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Call, Target: 1250, Callee: 367}}},                                                                        // 1249 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1251, Set: 16}}},                                                                          // 1250 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1252, Set: 55}}},                                                                          // 1251 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Call, Target: 1253, Callee: 44}}},                                                                         // 1252 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Step, Target: 1255}}},                                                                                     // 1253 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Step, Target: 1243}, {Kind: Step, Target: 1244}, {Kind: Step, Target: 1247}}},                             // 1254 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Step, Target: 95}}},                                                                                       // 1255 avroWireOperation
	{Rule: 48, Edges: []Edge{{Kind: Call, Target: 1278, Callee: 38}}},                                                                         // 1256 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1258, Set: 53}}},                                                                          // 1257 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1259, Set: 52}}},                                                                          // 1258 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Call, Target: 1278, Callee: 367}}},                                                                        // 1259 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1261, Set: 54}}},                                                                          // 1260 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1262, Set: 52}}},                                                                          // 1261 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Call, Target: 1263, Callee: 367}}},                                                                        // 1262 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1264, Set: 29}}},                                                                          // 1263 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Call, Target: 1265, Callee: 366}}},                                                                        // 1264 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 1278}}},                                                                                     // 1265 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1267, Set: 2}}},                                                                           // 1266 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1268, Set: 52}}},                                                                          // 1267 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Call, Target: 1275, Callee: 367}}},                                                                        // 1268 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1270, Set: 56}}},                                                                          // 1269 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1276, Set: 44}}},                                                                          // 1270 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1272, Set: 16}}},                                                                          // 1271 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Call, Target: 1276, Callee: 43}}},                                                                         // 1272 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1274, Set: 53}}},                                                                          // 1273 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1276, Set: 66}}},                                                                          // 1274 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 1269}, {Kind: Step, Target: 1271}, {Kind: Step, Target: 1273}}},                             // 1275 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 1278}}},                                                                                     // 1276 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 1256}, {Kind: Step, Target: 1257}, {Kind: Step, Target: 1260}, {Kind: Step, Target: 1266}}}, // 1277 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 97}}},                                                                                       // 1278 wireOperation
	{Rule: 49, Edges: []Edge{{Kind: Accept, Target: 1280, Set: 70}}},                                                                          // 1279 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1281, Callee: 364}}},                                                                        // 1280 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Accept, Target: 1289, Set: 31}}},                                                                          // 1281 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1290, Callee: 50}}},                                                                         // 1282 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1290, Callee: 51}}},                                                                         // 1283 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1290, Callee: 52}}},                                                                         // 1284 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1290, Callee: 53}}},                                                                         // 1285 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1290, Callee: 54}}},                                                                         // 1286 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1290, Callee: 55}}},                                                                         // 1287 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1290, Callee: 56}}},                                                                         // 1288 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Step, Target: 1282}, {Kind: Step, Target: 1283}, {Kind: Step, Target: 1284}, {Kind: Step, Target: 1285}, {Kind: Step, Target: 1286}, {Kind: Step, Target: 1287}, {Kind: Step, Target: 1288}}}, // 1289 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Step, Target: 99}}},                                                           // 1290 createCodec
	{Rule: 50, Edges: []Edge{{Kind: Accept, Target: 1292, Set: 58}}},                                              // 1291 jsonCodec
	{Rule: 50, Edges: []Edge{{Kind: Accept, Target: 1293, Set: 68}}},                                              // 1292 jsonCodec
	{Rule: 50, Edges: []Edge{{Kind: Accept, Target: 1294, Set: 40}}},                                              // 1293 jsonCodec
	{Rule: 50, Edges: []Edge{{Kind: Call, Target: 1295, Callee: 369}}},                                            // 1294 jsonCodec
	{Rule: 50, Edges: []Edge{{Kind: Accept, Target: 1296, Set: 29}}},                                              // 1295 jsonCodec
	{Rule: 50, Edges: []Edge{{Kind: Accept, Target: 1297, Set: 40}}},                                              // 1296 jsonCodec
	{Rule: 50, Edges: []Edge{{Kind: Call, Target: 1299, Callee: 368}}},                                            // 1297 jsonCodec
	{Rule: 50, Edges: []Edge{{Kind: Call, Target: 1300, Callee: 62}}},                                             // 1298 jsonCodec
	{Rule: 50, Edges: []Edge{{Kind: Step, Target: 1298}, {Kind: Step, Target: 1300}}},                             // 1299 jsonCodec
	{Rule: 50, Edges: []Edge{{Kind: Step, Target: 101}}},                                                          // 1300 jsonCodec
	{Rule: 51, Edges: []Edge{{Kind: Accept, Target: 1302, Set: 58}}},                                              // 1301 cborCodec
	{Rule: 51, Edges: []Edge{{Kind: Accept, Target: 1303, Set: 69}}},                                              // 1302 cborCodec
	{Rule: 51, Edges: []Edge{{Kind: Accept, Target: 1304, Set: 40}}},                                              // 1303 cborCodec
	{Rule: 51, Edges: []Edge{{Kind: Call, Target: 1305, Callee: 370}}},                                            // 1304 cborCodec
	{Rule: 51, Edges: []Edge{{Kind: Accept, Target: 1306, Set: 29}}},                                              // 1305 cborCodec
	{Rule: 51, Edges: []Edge{{Kind: Accept, Target: 1307, Set: 40}}},                                              // 1306 cborCodec
	{Rule: 51, Edges: []Edge{{Kind: Call, Target: 1309, Callee: 368}}},                                            // 1307 cborCodec
	{Rule: 51, Edges: []Edge{{Kind: Call, Target: 1310, Callee: 62}}},                                             // 1308 cborCodec
	{Rule: 51, Edges: []Edge{{Kind: Step, Target: 1308}, {Kind: Step, Target: 1310}}},                             // 1309 cborCodec
	{Rule: 51, Edges: []Edge{{Kind: Step, Target: 103}}},                                                          // 1310 cborCodec
	{Rule: 52, Edges: []Edge{{Kind: Accept, Target: 1312, Set: 58}}},                                              // 1311 avroCodec
	{Rule: 52, Edges: []Edge{{Kind: Accept, Target: 1313, Set: 60}}},                                              // 1312 avroCodec
	{Rule: 52, Edges: []Edge{{Kind: Accept, Target: 1314, Set: 40}}},                                              // 1313 avroCodec
	{Rule: 52, Edges: []Edge{{Kind: Call, Target: 1315, Callee: 371}}},                                            // 1314 avroCodec
	{Rule: 52, Edges: []Edge{{Kind: Accept, Target: 1316, Set: 29}}},                                              // 1315 avroCodec
	{Rule: 52, Edges: []Edge{{Kind: Accept, Target: 1317, Set: 40}}},                                              // 1316 avroCodec
	{Rule: 52, Edges: []Edge{{Kind: Call, Target: 1319, Callee: 368}}},                                            // 1317 avroCodec
	{Rule: 52, Edges: []Edge{{Kind: Call, Target: 1320, Callee: 62}}},                                             // 1318 avroCodec
	{Rule: 52, Edges: []Edge{{Kind: Step, Target: 1318}, {Kind: Step, Target: 1320}}},                             // 1319 avroCodec
	{Rule: 52, Edges: []Edge{{Kind: Step, Target: 105}}},                                                          // 1320 avroCodec
	{Rule: 53, Edges: []Edge{{Kind: Accept, Target: 1322, Set: 71}}},                                              // 1321 jaqCodec
	{Rule: 53, Edges: []Edge{{Kind: Accept, Target: 1323, Set: 29}}},                                              // 1322 jaqCodec
	{Rule: 53, Edges: []Edge{{Kind: Accept, Target: 1324, Set: 40}}},                                              // 1323 jaqCodec
	{Rule: 53, Edges: []Edge{{Kind: Call, Target: 1325, Callee: 368}}},                                            // 1324 jaqCodec
	{Rule: 53, Edges: []Edge{{Kind: Call, Target: 1327, Callee: 58}}},                                             // 1325 jaqCodec
	{Rule: 53, Edges: []Edge{{Kind: Call, Target: 1328, Callee: 62}}},                                             // 1326 jaqCodec
	{Rule: 53, Edges: []Edge{{Kind: Step, Target: 1326}, {Kind: Step, Target: 1328}}},                             // 1327 jaqCodec
	{Rule: 53, Edges: []Edge{{Kind: Step, Target: 107}}},                                                          // 1328 jaqCodec
	{Rule: 54, Edges: []Edge{{Kind: Accept, Target: 1330, Set: 72}}},                                              // 1329 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Accept, Target: 1331, Set: 73}}},                                              // 1330 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Call, Target: 1332, Callee: 170}}},                                            // 1331 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Call, Target: 1333, Callee: 175}}},                                            // 1332 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Accept, Target: 1334, Set: 74}}},                                              // 1333 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Accept, Target: 1335, Set: 21}}},                                              // 1334 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Accept, Target: 1336, Set: 29}}},                                              // 1335 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Accept, Target: 1337, Set: 40}}},                                              // 1336 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Call, Target: 1338, Callee: 368}}},                                            // 1337 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Call, Target: 1340, Callee: 58}}},                                             // 1338 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Call, Target: 1341, Callee: 62}}},                                             // 1339 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Step, Target: 1339}, {Kind: Step, Target: 1341}}},                             // 1340 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Step, Target: 109}}},                                                          // 1341 protobufCodec
	{Rule: 55, Edges: []Edge{{Kind: Accept, Target: 1343, Set: 75}}},                                              // 1342 syslogCodec
	{Rule: 55, Edges: []Edge{{Kind: Accept, Target: 1344, Set: 29}}},                                              // 1343 syslogCodec
	{Rule: 55, Edges: []Edge{{Kind: Accept, Target: 1345, Set: 40}}},                                              // 1344 syslogCodec
	{Rule: 55, Edges: []Edge{{Kind: Call, Target: 1346, Callee: 368}}},                                            // 1345 syslogCodec
	{Rule: 55, Edges: []Edge{{Kind: Step, Target: 111}}},                                                          // 1346 syslogCodec
	{Rule: 56, Edges: []Edge{{Kind: Call, Target: 1348, Callee: 57}}},                                             // 1347 textCodec
	{Rule: 56, Edges: []Edge{{Kind: Accept, Target: 1349, Set: 29}}},                                              // 1348 textCodec
	{Rule: 56, Edges: []Edge{{Kind: Accept, Target: 1350, Set: 40}}},                                              // 1349 textCodec
	{Rule: 56, Edges: []Edge{{Kind: Call, Target: 1352, Callee: 368}}},                                            // 1350 textCodec
	{Rule: 56, Edges: []Edge{{Kind: Call, Target: 1353, Callee: 62}}},                                             // 1351 textCodec
	{Rule: 56, Edges: []Edge{{Kind: Step, Target: 1351}, {Kind: Step, Target: 1353}}},                             // 1352 textCodec
	{Rule: 56, Edges: []Edge{{Kind: Step, Target: 113}}},                                                          // 1353 textCodec
	{Rule: 57, Edges: []Edge{{Kind: Accept, Target: 1357, Set: 76}}},                                              // 1354 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Accept, Target: 1356, Set: 77}}},                                              // 1355 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Accept, Target: 1358, Set: 21}}},                                              // 1356 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 1355}, {Kind: Step, Target: 1358}}},                             // 1357 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 1361}}},                                                         // 1358 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Accept, Target: 1360, Set: 78}}},                                              // 1359 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Accept, Target: 1362, Set: 79}}},                                              // 1360 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 1359}, {Kind: Step, Target: 1362}}},                             // 1361 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 1366}}},                                                         // 1362 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Accept, Target: 1366, Set: 80}}},                                              // 1363 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Accept, Target: 1366, Set: 81}}},                                              // 1364 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 1354}, {Kind: Step, Target: 1363}, {Kind: Step, Target: 1364}}}, // 1365 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 115}}},                                                          // 1366 textFormat
	{Rule: 58, Edges: []Edge{{Kind: Accept, Target: 1368, Set: 6}}},                                               // 1367 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Accept, Target: 1369, Set: 82}}},                                              // 1368 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Accept, Target: 1375, Set: 83}}},                                              // 1369 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Call, Target: 1372, Callee: 59}}},                                             // 1370 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Call, Target: 1373, Callee: 60}}},                                             // 1371 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 1371}, {Kind: Step, Target: 1373}}},                             // 1372 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 1376}}},                                                         // 1373 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Call, Target: 1376, Callee: 60}}},                                             // 1374 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 1370}, {Kind: Step, Target: 1374}}},                             // 1375 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 1378}}},                                                         // 1376 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Call, Target: 1379, Callee: 61}}},                                             // 1377 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 1377}, {Kind: Step, Target: 1379}}},                             // 1378 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 117}}},                                                          // 1379 codecJaq
	{Rule: 59, Edges: []Edge{{Kind: Accept, Target: 1381, Set: 33}}},                                              // 1380 onIngestion
	{Rule: 59, Edges: []Edge{{Kind: Accept, Target: 1382, Set: 84}}},                                              // 1381 onIngestion
	{Rule: 59, Edges: []Edge{{Kind: Accept, Target: 1383, Set: 21}}},                                              // 1382 onIngestion
	{Rule: 59, Edges: []Edge{{Kind: Step, Target: 119}}},                                                          // 1383 onIngestion
	{Rule: 60, Edges: []Edge{{Kind: Accept, Target: 1385, Set: 33}}},                                              // 1384 onEmitting
	{Rule: 60, Edges: []Edge{{Kind: Accept, Target: 1386, Set: 85}}},                                              // 1385 onEmitting
	{Rule: 60, Edges: []Edge{{Kind: Accept, Target: 1387, Set: 21}}},                                              // 1386 onEmitting
	{Rule: 60, Edges: []Edge{{Kind: Step, Target: 121}}},                                                          // 1387 onEmitting
	{Rule: 61, Edges: []Edge{{Kind: Accept, Target: 1389, Set: 86}}},                                              // 1388 jaqFuel
	{Rule: 61, Edges: []Edge{{Kind: Accept, Target: 1390, Set: 87}}},                                              // 1389 jaqFuel
	{Rule: 61, Edges: []Edge{{Kind: Call, Target: 1391, Callee: 162}}},                                            // 1390 jaqFuel
	{Rule: 61, Edges: []Edge{{Kind: Step, Target: 123}}},                                                          // 1391 jaqFuel
	{Rule: 62, Edges: []Edge{{Kind: Accept, Target: 1393, Set: 88}}},                                              // 1392 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Call, Target: 1398, Callee: 63}}},                                             // 1393 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Accept, Target: 1395, Set: 42}}},                                              // 1394 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Call, Target: 1397, Callee: 63}}},                                             // 1395 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 1394}}},                                                         // 1396 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 1400}}},                                                         // 1397 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 1396}, {Kind: Step, Target: 1399}}},                             // 1398 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 1402}}},                                                         // 1399 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 1398}}},                                                         // 1400 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Accept, Target: 1403, Set: 42}}},                                              // 1401 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 1401}, {Kind: Step, Target: 1403}}},                             // 1402 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 125}}},                                                          // 1403 codecEncode
	{Rule: 63, Edges: []Edge{{Kind: Call, Target: 1405, Callee: 367}}},                                            // 1404 encodeRule
	{Rule: 63, Edges: []Edge{{Kind: Accept, Target: 1406, Set: 89}}},                                              // 1405 encodeRule
	{Rule: 63, Edges: []Edge{{Kind: Call, Target: 1407, Callee: 64}}},                                             // 1406 encodeRule
	{Rule: 63, Edges: []Edge{{Kind: Step, Target: 127}}},                                                          // 1407 encodeRule
	{Rule: 64, Edges: []Edge{{Kind: Accept, Target: 1415, Set: 90}}},                                              // 1408 fieldEncoding
	{Rule: 64, Edges: []Edge{{Kind: Accept, Target: 1415, Set: 91}}},                                              // 1409 fieldEncoding
	{Rule: 64, Edges: []Edge{{Kind: Accept, Target: 1415, Set: 92}}},                                              // 1410 fieldEncoding
	{Rule: 64, Edges: []Edge{{Kind: Accept, Target: 1415, Set: 93}}},                                              // 1411 fieldEncoding
	{Rule: 64, Edges: []Edge{{Kind: Accept, Target: 1413, Set: 94}}},                                              // 1412 fieldEncoding
	{Rule: 64, Edges: []Edge{{Kind: Call, Target: 1415, Callee: 163}}},                                            // 1413 fieldEncoding
	{Rule: 64, Edges: []Edge{{Kind: Step, Target: 1408}, {Kind: Step, Target: 1409}, {Kind: Step, Target: 1410}, {Kind: Step, Target: 1411}, {Kind: Step, Target: 1412}}}, // 1414 fieldEncoding
	{Rule: 64, Edges: []Edge{{Kind: Step, Target: 129}}},                              // 1415 fieldEncoding
	{Rule: 65, Edges: []Edge{{Kind: Accept, Target: 1417, Set: 95}}},                  // 1416 createResource
	{Rule: 65, Edges: []Edge{{Kind: Call, Target: 1418, Callee: 364}}},                // 1417 createResource
	{Rule: 65, Edges: []Edge{{Kind: Step, Target: 131}}},                              // 1418 createResource
	{Rule: 66, Edges: []Edge{{Kind: Accept, Target: 1421, Set: 95}}},                  // 1419 dropResource
	{Rule: 66, Edges: []Edge{{Kind: Call, Target: 1422, Callee: 159}}},                // 1420 dropResource
	{Rule: 66, Edges: []Edge{{Kind: Step, Target: 1420}, {Kind: Step, Target: 1422}}}, // 1421 dropResource
	{Rule: 66, Edges: []Edge{{Kind: Step, Target: 1423}}},                             // 1422 dropResource
	{Rule: 66, Edges: []Edge{{Kind: Call, Target: 1424, Callee: 373}}},                // 1423 dropResource
	{Rule: 66, Edges: []Edge{{Kind: Step, Target: 133}}},                              // 1424 dropResource
	{Rule: 67, Edges: []Edge{{Kind: Accept, Target: 1426, Set: 96}}},                  // 1425 uploadResource
	{Rule: 67, Edges: []Edge{{Kind: Accept, Target: 1427, Set: 95}}},                  // 1426 uploadResource
	{Rule: 67, Edges: []Edge{{Kind: Call, Target: 1428, Callee: 373}}},                // 1427 uploadResource
	{Rule: 67, Edges: []Edge{{Kind: Accept, Target: 1429, Set: 97}}},                  // 1428 uploadResource
	{Rule: 67, Edges: []Edge{{Kind: Accept, Target: 1430, Set: 21}}},                  // 1429 uploadResource
	{Rule: 67, Edges: []Edge{{Kind: Step, Target: 135}}},                              // 1430 uploadResource
	{Rule: 68, Edges: []Edge{{Kind: Accept, Target: 1432, Set: 98}}},                  // 1431 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Accept, Target: 1433, Set: 95}}},                  // 1432 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Call, Target: 1434, Callee: 373}}},                // 1433 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Accept, Target: 1435, Set: 29}}},                  // 1434 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Call, Target: 1445, Callee: 171}}},                // 1435 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Accept, Target: 1437, Set: 39}}},                  // 1436 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Call, Target: 1442, Callee: 69}}},                 // 1437 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Accept, Target: 1439, Set: 42}}},                  // 1438 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Call, Target: 1441, Callee: 69}}},                 // 1439 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 1438}}},                             // 1440 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 1444}}},                             // 1441 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 1440}, {Kind: Step, Target: 1443}}}, // 1442 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 1446}}},                             // 1443 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 1442}}},                             // 1444 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 1436}, {Kind: Step, Target: 1446}}}, // 1445 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 137}}},                              // 1446 rebindResource
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1448, Set: 99}}},                  // 1447 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1465, Callee: 375}}},                // 1448 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1450, Set: 70}}},                  // 1449 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1465, Callee: 372}}},                // 1450 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1452, Set: 100}}},                 // 1451 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1453, Set: 101}}},                 // 1452 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1465, Callee: 377}}},                // 1453 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1455, Set: 102}}},                 // 1454 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1465, Callee: 387}}},                // 1455 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1457, Set: 103}}},                 // 1456 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1458, Set: 104}}},                 // 1457 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1465, Callee: 388}}},                // 1458 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1460, Set: 105}}},                 // 1459 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1461, Set: 106}}},                 // 1460 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1465, Callee: 392}}},                // 1461 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1463, Set: 107}}},                 // 1462 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1465, Callee: 374}}},                // 1463 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 1447}, {Kind: Step, Target: 1449}, {Kind: Step, Target: 1451}, {Kind: Step, Target: 1454}, {Kind: Step, Target: 1456}, {Kind: Step, Target: 1459}, {Kind: Step, Target: 1462}}}, // 1464 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 139}}},                                                          // 1465 rebindUser
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1467, Set: 99}}},                                              // 1466 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Call, Target: 1468, Callee: 364}}},                                            // 1467 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Call, Target: 1473, Callee: 172}}},                                            // 1468 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1470, Set: 42}}},                                              // 1469 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Call, Target: 1472, Callee: 172}}},                                            // 1470 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 1469}}},                                                         // 1471 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 1475}}},                                                         // 1472 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 1471}, {Kind: Step, Target: 1474}}},                             // 1473 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 1477}}},                                                         // 1474 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 1473}}},                                                         // 1475 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Call, Target: 1478, Callee: 71}}},                                             // 1476 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 1476}, {Kind: Step, Target: 1478}}},                             // 1477 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 141}}},                                                          // 1478 createVhost
	{Rule: 71, Edges: []Edge{{Kind: Accept, Target: 1480, Set: 6}}},                                               // 1479 withTls
	{Rule: 71, Edges: []Edge{{Kind: Accept, Target: 1481, Set: 108}}},                                             // 1480 withTls
	{Rule: 71, Edges: []Edge{{Kind: Call, Target: 1483, Callee: 373}}},                                            // 1481 withTls
	{Rule: 71, Edges: []Edge{{Kind: Call, Target: 1484, Callee: 171}}},                                            // 1482 withTls
	{Rule: 71, Edges: []Edge{{Kind: Step, Target: 1482}, {Kind: Step, Target: 1484}}},                             // 1483 withTls
	{Rule: 71, Edges: []Edge{{Kind: Step, Target: 143}}},                                                          // 1484 withTls
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1486, Set: 109}}},                                             // 1485 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Call, Target: 1487, Callee: 364}}},                                            // 1486 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1488, Set: 33}}},                                              // 1487 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Call, Target: 1489, Callee: 375}}},                                            // 1488 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1490, Set: 63}}},                                              // 1489 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Call, Target: 1491, Callee: 76}}},                                             // 1490 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1497, Set: 55}}},                                              // 1491 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1498, Set: 110}}},                                             // 1492 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1495, Set: 111}}},                                             // 1493 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Call, Target: 1496, Callee: 75}}},                                             // 1494 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 1494}, {Kind: Step, Target: 1496}}},                             // 1495 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 1498}}},                                                         // 1496 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 1492}, {Kind: Step, Target: 1493}}},                             // 1497 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 1500}}},                                                         // 1498 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Call, Target: 1501, Callee: 73}}},                                             // 1499 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 1499}, {Kind: Step, Target: 1501}}},                             // 1500 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 145}}},                                                          // 1501 createEndpoint
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1518, Set: 10}}},                                              // 1502 requirement
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1513, Set: 36}}},                                              // 1503 requirement
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1505, Set: 31}}},                                              // 1504 requirement
	{Rule: 73, Edges: []Edge{{Kind: Call, Target: 1510, Callee: 396}}},                                            // 1505 requirement
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1507, Set: 42}}},                                              // 1506 requirement
	{Rule: 73, Edges: []Edge{{Kind: Call, Target: 1509, Callee: 396}}},                                            // 1507 requirement
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1506}}},                                                         // 1508 requirement
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1512}}},                                                         // 1509 requirement
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1508}, {Kind: Step, Target: 1511}}},                             // 1510 requirement
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1514}}},                                                         // 1511 requirement
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1510}}},                                                         // 1512 requirement
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1504}, {Kind: Step, Target: 1514}}},                             // 1513 requirement
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1519}}},                                                         // 1514 requirement
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1516, Set: 107}}},                                             // 1515 requirement
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1519, Set: 112}}},                                             // 1516 requirement
	{Rule: 73, Edges: []Edge{{Kind: Call, Target: 1519, Callee: 74}}},                                             // 1517 requirement
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1503}, {Kind: Step, Target: 1515}, {Kind: Step, Target: 1517}}}, // 1518 requirement
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 147}}},                                                          // 1519 requirement
	{Rule: 74, Edges: []Edge{{Kind: Accept, Target: 1521, Set: 113}}},                                             // 1520 signature
	{Rule: 74, Edges: []Edge{{Kind: Accept, Target: 1522, Set: 79}}},                                              // 1521 signature
	{Rule: 74, Edges: []Edge{{Kind: Accept, Target: 1523, Set: 21}}},                                              // 1522 signature
	{Rule: 74, Edges: []Edge{{Kind: Accept, Target: 1524, Set: 114}}},                                             // 1523 signature
	{Rule: 74, Edges: []Edge{{Kind: Call, Target: 1525, Callee: 168}}},                                            // 1524 signature
	{Rule: 74, Edges: []Edge{{Kind: Step, Target: 149}}},                                                          // 1525 signature
	{Rule: 75, Edges: []Edge{{Kind: Accept, Target: 1527, Set: 6}}},                                               // 1526 withSignaling
	{Rule: 75, Edges: []Edge{{Kind: Accept, Target: 1528, Set: 100}}},                                             // 1527 withSignaling
	{Rule: 75, Edges: []Edge{{Kind: Accept, Target: 1529, Set: 101}}},                                             // 1528 withSignaling
	{Rule: 75, Edges: []Edge{{Kind: Call, Target: 1530, Callee: 377}}},                                            // 1529 withSignaling
	{Rule: 75, Edges: []Edge{{Kind: Step, Target: 151}}},                                                          // 1530 withSignaling
	{Rule: 76, Edges: []Edge{{Kind: Accept, Target: 1532, Set: 21}}},                                              // 1531 path
	{Rule: 76, Edges: []Edge{{Kind: Step, Target: 153}}},                                                          // 1532 path
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1534, Set: 100}}},                                             // 1533 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1535, Set: 101}}},                                             // 1534 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Call, Target: 1536, Callee: 364}}},                                            // 1535 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1537, Set: 115}}},                                             // 1536 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Call, Target: 1539, Callee: 78}}},                                             // 1537 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Call, Target: 1540, Callee: 81}}},                                             // 1538 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1538}, {Kind: Step, Target: 1540}}},                             // 1539 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1541}}},                                                         // 1540 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1542, Set: 33}}},                                              // 1541 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1545, Set: 116}}},                                             // 1542 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1544, Set: 117}}},                                             // 1543 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1546, Set: 118}}},                                             // 1544 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1543}, {Kind: Step, Target: 1546}}},                             // 1545 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1548}}},                                                         // 1546 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Call, Target: 1549, Callee: 79}}},                                             // 1547 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1547}}},                                                         // 1548 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1550}}},                                                         // 1549 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1548}, {Kind: Step, Target: 1551}}},                             // 1550 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1552}}},                                                         // 1551 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1553, Set: 119}}},                                             // 1552 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Call, Target: 1554, Callee: 164}}},                                            // 1553 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 155}}},                                                          // 1554 createSignaling
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1573, Set: 68}}},                                              // 1555 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1573, Set: 120}}},                                             // 1556 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1573, Set: 121}}},                                             // 1557 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1573, Set: 122}}},                                             // 1558 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1573, Set: 69}}},                                              // 1559 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1573, Set: 123}}},                                             // 1560 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1562, Set: 72}}},                                              // 1561 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1563, Set: 73}}},                                              // 1562 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Call, Target: 1564, Callee: 170}}},                                            // 1563 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Call, Target: 1565, Callee: 175}}},                                            // 1564 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1566, Set: 124}}},                                             // 1565 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1567, Set: 74}}},                                              // 1566 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1568, Set: 21}}},                                              // 1567 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1569, Set: 125}}},                                             // 1568 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1570, Set: 74}}},                                              // 1569 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1571, Set: 21}}},                                              // 1570 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Step, Target: 1573}}},                                                         // 1571 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Step, Target: 1555}, {Kind: Step, Target: 1556}, {Kind: Step, Target: 1557}, {Kind: Step, Target: 1558}, {Kind: Step, Target: 1559}, {Kind: Step, Target: 1560}, {Kind: Step, Target: 1561}}}, // 1572 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Step, Target: 157}}},                              // 1573 signalingFormat
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1575, Set: 124}}},                 // 1574 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1576, Set: 82}}},                  // 1575 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Call, Target: 1591, Callee: 82}}},                 // 1576 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1578, Set: 125}}},                 // 1577 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1579, Set: 82}}},                  // 1578 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Call, Target: 1581, Callee: 82}}},                 // 1579 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Call, Target: 1582, Callee: 81}}},                 // 1580 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1580}, {Kind: Step, Target: 1582}}}, // 1581 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1584}}},                             // 1582 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Call, Target: 1585, Callee: 80}}},                 // 1583 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1583}, {Kind: Step, Target: 1585}}}, // 1584 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1588}}},                             // 1585 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1587, Set: 117}}},                 // 1586 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1589, Set: 118}}},                 // 1587 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1586}, {Kind: Step, Target: 1589}}}, // 1588 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1591}}},                             // 1589 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1574}, {Kind: Step, Target: 1577}}}, // 1590 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 159}}},                              // 1591 signalingStep
	{Rule: 80, Edges: []Edge{{Kind: Accept, Target: 1593, Set: 126}}},                 // 1592 capture
	{Rule: 80, Edges: []Edge{{Kind: Accept, Target: 1594, Set: 21}}},                  // 1593 capture
	{Rule: 80, Edges: []Edge{{Kind: Step, Target: 161}}},                              // 1594 capture
	{Rule: 81, Edges: []Edge{{Kind: Accept, Target: 1596, Set: 127}}},                 // 1595 failJaq
	{Rule: 81, Edges: []Edge{{Kind: Accept, Target: 1597, Set: 82}}},                  // 1596 failJaq
	{Rule: 81, Edges: []Edge{{Kind: Call, Target: 1598, Callee: 82}}},                 // 1597 failJaq
	{Rule: 81, Edges: []Edge{{Kind: Step, Target: 163}}},                              // 1598 failJaq
	{Rule: 82, Edges: []Edge{{Kind: Accept, Target: 1604, Set: 21}}},                  // 1599 programs
	{Rule: 82, Edges: []Edge{{Kind: Accept, Target: 1601, Set: 42}}},                  // 1600 programs
	{Rule: 82, Edges: []Edge{{Kind: Accept, Target: 1603, Set: 21}}},                  // 1601 programs
	{Rule: 82, Edges: []Edge{{Kind: Step, Target: 1600}}},                             // 1602 programs
	{Rule: 82, Edges: []Edge{{Kind: Step, Target: 1606}}},                             // 1603 programs
	{Rule: 82, Edges: []Edge{{Kind: Step, Target: 1602}, {Kind: Step, Target: 1605}}}, // 1604 programs
	{Rule: 82, Edges: []Edge{{Kind: Step, Target: 165}}},                              // 1605 programs
	{Rule: 82, Edges: []Edge{{Kind: Step, Target: 1604}}},                             // 1606 programs
	{Rule: 83, Edges: []Edge{{Kind: Accept, Target: 1608, Set: 128}}},                 // 1607 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Call, Target: 1612, Callee: 364}}},                // 1608 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Accept, Target: 1610, Set: 40}}},                  // 1609 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Call, Target: 1613, Callee: 368}}},                // 1610 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Call, Target: 1613, Callee: 29}}},                 // 1611 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 1609}, {Kind: Step, Target: 1611}}}, // 1612 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 1614}}},                             // 1613 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Accept, Target: 1615, Set: 129}}},                 // 1614 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Call, Target: 1617, Callee: 164}}},                // 1615 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Call, Target: 1618, Callee: 84}}},                 // 1616 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 1616}, {Kind: Step, Target: 1618}}}, // 1617 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 1620}}},                             // 1618 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Call, Target: 1621, Callee: 85}}},                 // 1619 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 1619}, {Kind: Step, Target: 1621}}}, // 1620 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 167}}},                              // 1621 createBranch
	{Rule: 84, Edges: []Edge{{Kind: Accept, Target: 1623, Set: 130}}},                 // 1622 partitions
	{Rule: 84, Edges: []Edge{{Kind: Call, Target: 1624, Callee: 162}}},                // 1623 partitions
	{Rule: 84, Edges: []Edge{{Kind: Step, Target: 169}}},                              // 1624 partitions
	{Rule: 85, Edges: []Edge{{Kind: Accept, Target: 1626, Set: 86}}},                  // 1625 branchLimit
	{Rule: 85, Edges: []Edge{{Kind: Accept, Target: 1627, Set: 131}}},                 // 1626 branchLimit
	{Rule: 85, Edges: []Edge{{Kind: Call, Target: 1628, Callee: 162}}},                // 1627 branchLimit
	{Rule: 85, Edges: []Edge{{Kind: Accept, Target: 1629, Set: 132}}},                 // 1628 branchLimit
	{Rule: 85, Edges: []Edge{{Kind: Accept, Target: 1630, Set: 133}}},                 // 1629 branchLimit
	{Rule: 85, Edges: []Edge{{Kind: Step, Target: 171}}},                              // 1630 branchLimit
	{Rule: 86, Edges: []Edge{{Kind: Accept, Target: 1632, Set: 128}}},                 // 1631 alterBranch
	{Rule: 86, Edges: []Edge{{Kind: Call, Target: 1633, Callee: 378}}},                // 1632 alterBranch
	{Rule: 86, Edges: []Edge{{Kind: Call, Target: 1634, Callee: 87}}},                 // 1633 alterBranch
	{Rule: 86, Edges: []Edge{{Kind: Step, Target: 173}}},                              // 1634 alterBranch
	{Rule: 87, Edges: []Edge{{Kind: Accept, Target: 1636, Set: 16}}},                  // 1635 branchOperation
	{Rule: 87, Edges: []Edge{{Kind: Call, Target: 1637, Callee: 84}}},                 // 1636 branchOperation
	{Rule: 87, Edges: []Edge{{Kind: Step, Target: 175}}},                              // 1637 branchOperation
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1639, Set: 134}}},                 // 1638 createRelay
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1643, Callee: 365}}},                // 1639 createRelay
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1641, Set: 40}}},                  // 1640 createRelay
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1644, Callee: 368}}},                // 1641 createRelay
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1644, Callee: 29}}},                 // 1642 createRelay
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 1640}, {Kind: Step, Target: 1642}}}, // 1643 createRelay
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 1646}}},                             // 1644 createRelay
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1647, Callee: 183}}},                // 1645 createRelay
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 1645}, {Kind: Step, Target: 1647}}}, // 1646 createRelay
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 1650}}},                             // 1647 createRelay
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1649, Set: 135}}},                 // 1648 createRelay
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1651, Callee: 162}}},                // 1649 createRelay
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 1648}, {Kind: Step, Target: 1651}}}, // 1650 createRelay
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 1653}}},                             // 1651 createRelay
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1654, Callee: 89}}},                 // 1652 createRelay
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 1652}, {Kind: Step, Target: 1654}}}, // 1653 createRelay
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 177}}},                              // 1654 createRelay
	{Rule: 89, Edges: []Edge{{Kind: Accept, Target: 1656, Set: 6}}},                   // 1655 materializedState
	{Rule: 89, Edges: []Edge{{Kind: Accept, Target: 1657, Set: 136}}},                 // 1656 materializedState
	{Rule: 89, Edges: []Edge{{Kind: Accept, Target: 1658, Set: 137}}},                 // 1657 materializedState
	{Rule: 89, Edges: []Edge{{Kind: Accept, Target: 1659, Set: 138}}},                 // 1658 materializedState
	{Rule: 89, Edges: []Edge{{Kind: Accept, Target: 1660, Set: 139}}},                 // 1659 materializedState
	{Rule: 89, Edges: []Edge{{Kind: Accept, Target: 1661, Set: 140}}},                 // 1660 materializedState
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 179}}},                              // 1661 materializedState
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1663, Set: 134}}},                 // 1662 alterRelay
	{Rule: 90, Edges: []Edge{{Kind: Call, Target: 1664, Callee: 379}}},                // 1663 alterRelay
	{Rule: 90, Edges: []Edge{{Kind: Call, Target: 1669, Callee: 91}}},                 // 1664 alterRelay
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1666, Set: 42}}},                  // 1665 alterRelay
	{Rule: 90, Edges: []Edge{{Kind: Call, Target: 1668, Callee: 91}}},                 // 1666 alterRelay
	{Rule: 90, Edges: []Edge{{Kind: Step, Target: 1665}}},                             // 1667 alterRelay
	{Rule: 90, Edges: []Edge{{Kind: Step, Target: 1671}}},                             // 1668 alterRelay
	{Rule: 90, Edges: []Edge{{Kind: Step, Target: 1667}, {Kind: Step, Target: 1670}}}, // 1669 alterRelay
	{Rule: 90, Edges: []Edge{{Kind: Step, Target: 181}}},                              // 1670 alterRelay
	{Rule: 90, Edges: []Edge{{Kind: Step, Target: 1669}}},                             // 1671 alterRelay
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1673, Set: 16}}},                  // 1672 relayOperation
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1674, Set: 135}}},                 // 1673 relayOperation
	{Rule: 91, Edges: []Edge{{Kind: Call, Target: 1690, Callee: 162}}},                // 1674 relayOperation
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1676, Set: 16}}},                  // 1675 relayOperation
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1677, Set: 40}}},                  // 1676 relayOperation
	{Rule: 91, Edges: []Edge{{Kind: Call, Target: 1690, Callee: 368}}},                // 1677 relayOperation
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1679, Set: 16}}},                  // 1678 relayOperation
	{Rule: 91, Edges: []Edge{{Kind: Call, Target: 1690, Callee: 183}}},                // 1679 relayOperation
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1681, Set: 16}}},                  // 1680 relayOperation
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1682, Set: 136}}},                 // 1681 relayOperation
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1683, Set: 137}}},                 // 1682 relayOperation
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1684, Set: 138}}},                 // 1683 relayOperation
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1685, Set: 139}}},                 // 1684 relayOperation
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1690, Set: 140}}},                 // 1685 relayOperation
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1687, Set: 53}}},                  // 1686 relayOperation
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1688, Set: 136}}},                 // 1687 relayOperation
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1690, Set: 137}}},                 // 1688 relayOperation
	{Rule: 91, Edges: []Edge{{Kind: Step, Target: 1672}, {Kind: Step, Target: 1675}, {Kind: Step, Target: 1678}, {Kind: Step, Target: 1680}, {Kind: Step, Target: 1686}}}, // 1689 relayOperation
	{Rule: 91, Edges: []Edge{{Kind: Step, Target: 183}}},                              // 1690 relayOperation
	{Rule: 92, Edges: []Edge{{Kind: Accept, Target: 1692, Set: 107}}},                 // 1691 createClient
	{Rule: 92, Edges: []Edge{{Kind: Call, Target: 1693, Callee: 364}}},                // 1692 createClient
	{Rule: 92, Edges: []Edge{{Kind: Accept, Target: 1694, Set: 55}}},                  // 1693 createClient
	{Rule: 92, Edges: []Edge{{Kind: Call, Target: 1696, Callee: 93}}},                 // 1694 createClient
	{Rule: 92, Edges: []Edge{{Kind: Call, Target: 1697, Callee: 94}}},                 // 1695 createClient
	{Rule: 92, Edges: []Edge{{Kind: Step, Target: 1695}, {Kind: Step, Target: 1697}}}, // 1696 createClient
	{Rule: 92, Edges: []Edge{{Kind: Step, Target: 1698}}},                             // 1697 createClient
	{Rule: 92, Edges: []Edge{{Kind: Call, Target: 1699, Callee: 175}}},                // 1698 createClient
	{Rule: 92, Edges: []Edge{{Kind: Step, Target: 185}}},                              // 1699 createClient
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1726, Set: 141}}},                 // 1700 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1726, Set: 142}}},                 // 1701 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1726, Set: 143}}},                 // 1702 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1726, Set: 110}}},                 // 1703 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1726, Set: 144}}},                 // 1704 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1726, Set: 145}}},                 // 1705 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1726, Set: 146}}},                 // 1706 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1726, Set: 147}}},                 // 1707 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1726, Set: 148}}},                 // 1708 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1726, Set: 149}}},                 // 1709 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1726, Set: 150}}},                 // 1710 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1726, Set: 151}}},                 // 1711 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1726, Set: 152}}},                 // 1712 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1726, Set: 153}}},                 // 1713 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1726, Set: 154}}},                 // 1714 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1726, Set: 155}}},                 // 1715 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1726, Set: 156}}},                 // 1716 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1726, Set: 157}}},                 // 1717 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1726, Set: 158}}},                 // 1718 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1726, Set: 75}}},                  // 1719 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1726, Set: 159}}},                 // 1720 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1723, Set: 111}}},                 // 1721 clientType
	{Rule: 93, Edges: []Edge{{Kind: Call, Target: 1724, Callee: 75}}},                 // 1722 clientType
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1722}, {Kind: Step, Target: 1724}}}, // 1723 clientType
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1726}}},                             // 1724 clientType
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1700}, {Kind: Step, Target: 1701}, {Kind: Step, Target: 1702}, {Kind: Step, Target: 1703}, {Kind: Step, Target: 1704}, {Kind: Step, Target: 1705}, {Kind: Step, Target: 1706}, {Kind: Step, Target: 1707}, {Kind: Step, Target: 1708}, {Kind: Step, Target: 1709}, {Kind: Step, Target: 1710}, {Kind: Step, Target: 1711}, {Kind: Step, Target: 1712}, {Kind: Step, Target: 1713}, {Kind: Step, Target: 1714}, {Kind: Step, Target: 1715}, {Kind: Step, Target: 1716}, {Kind: Step, Target: 1717}, {Kind: Step, Target: 1718}, {Kind: Step, Target: 1719}, {Kind: Step, Target: 1720}, {Kind: Step, Target: 1721}}}, // 1725 clientType
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 187}}},                              // 1726 clientType
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1728, Set: 160}}},                 // 1727 mount
	{Rule: 94, Edges: []Edge{{Kind: Call, Target: 1730, Callee: 373}}},                // 1728 mount
	{Rule: 94, Edges: []Edge{{Kind: Call, Target: 1731, Callee: 171}}},                // 1729 mount
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 1729}, {Kind: Step, Target: 1731}}}, // 1730 mount
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 189}}},                              // 1731 mount
	{Rule: 95, Edges: []Edge{{Kind: Accept, Target: 1733, Set: 9}}},                   // 1732 createPlacement
	{Rule: 95, Edges: []Edge{{Kind: Call, Target: 1734, Callee: 364}}},                // 1733 createPlacement
	{Rule: 95, Edges: []Edge{{Kind: Accept, Target: 1735, Set: 31}}},                  // 1734 createPlacement
	{Rule: 95, Edges: []Edge{{Kind: Call, Target: 1736, Callee: 96}}},                 // 1735 createPlacement
	{Rule: 95, Edges: []Edge{{Kind: Accept, Target: 1737, Set: 29}}},                  // 1736 createPlacement
	{Rule: 95, Edges: []Edge{{Kind: Call, Target: 1738, Callee: 97}}},                 // 1737 createPlacement
	{Rule: 95, Edges: []Edge{{Kind: Call, Target: 1741, Callee: 10}}},                 // 1738 createPlacement
	{Rule: 95, Edges: []Edge{{Kind: Accept, Target: 1740, Set: 161}}},                 // 1739 createPlacement
	{Rule: 95, Edges: []Edge{{Kind: Call, Target: 1742, Callee: 162}}},                // 1740 createPlacement
	{Rule: 95, Edges: []Edge{{Kind: Step, Target: 1739}, {Kind: Step, Target: 1742}}}, // 1741 createPlacement
	{Rule: 95, Edges: []Edge{{Kind: Step, Target: 191}}},                              // 1742 createPlacement
	{Rule: 96, Edges: []Edge{{Kind: Call, Target: 1748, Callee: 394}}},                // 1743 nodeMembers
	{Rule: 96, Edges: []Edge{{Kind: Accept, Target: 1745, Set: 42}}},                  // 1744 nodeMembers
	{Rule: 96, Edges: []Edge{{Kind: Call, Target: 1747, Callee: 394}}},                // 1745 nodeMembers
	{Rule: 96, Edges: []Edge{{Kind: Step, Target: 1744}}},                             // 1746 nodeMembers
	{Rule: 96, Edges: []Edge{{Kind: Step, Target: 1750}}},                             // 1747 nodeMembers
	{Rule: 96, Edges: []Edge{{Kind: Step, Target: 1746}, {Kind: Step, Target: 1749}}}, // 1748 nodeMembers
	{Rule: 96, Edges: []Edge{{Kind: Step, Target: 193}}},                              // 1749 nodeMembers
	{Rule: 96, Edges: []Edge{{Kind: Step, Target: 1748}}},                             // 1750 nodeMembers
	{Rule: 97, Edges: []Edge{{Kind: Call, Target: 1756, Callee: 394}}},                // 1751 nodeTargets
	{Rule: 97, Edges: []Edge{{Kind: Accept, Target: 1753, Set: 42}}},                  // 1752 nodeTargets
	{Rule: 97, Edges: []Edge{{Kind: Call, Target: 1755, Callee: 394}}},                // 1753 nodeTargets
	{Rule: 97, Edges: []Edge{{Kind: Step, Target: 1752}}},                             // 1754 nodeTargets
	{Rule: 97, Edges: []Edge{{Kind: Step, Target: 1758}}},                             // 1755 nodeTargets
	{Rule: 97, Edges: []Edge{{Kind: Step, Target: 1754}, {Kind: Step, Target: 1757}}}, // 1756 nodeTargets
	{Rule: 97, Edges: []Edge{{Kind: Step, Target: 195}}},                              // 1757 nodeTargets
	{Rule: 97, Edges: []Edge{{Kind: Step, Target: 1756}}},                             // 1758 nodeTargets
	{Rule: 98, Edges: []Edge{{Kind: Accept, Target: 1760, Set: 9}}},                   // 1759 alterPlacement
	{Rule: 98, Edges: []Edge{{Kind: Call, Target: 1761, Callee: 391}}},                // 1760 alterPlacement
	{Rule: 98, Edges: []Edge{{Kind: Call, Target: 1766, Callee: 99}}},                 // 1761 alterPlacement
	{Rule: 98, Edges: []Edge{{Kind: Accept, Target: 1763, Set: 42}}},                  // 1762 alterPlacement
	{Rule: 98, Edges: []Edge{{Kind: Call, Target: 1765, Callee: 99}}},                 // 1763 alterPlacement
	{Rule: 98, Edges: []Edge{{Kind: Step, Target: 1762}}},                             // 1764 alterPlacement
	{Rule: 98, Edges: []Edge{{Kind: Step, Target: 1768}}},                             // 1765 alterPlacement
	{Rule: 98, Edges: []Edge{{Kind: Step, Target: 1764}, {Kind: Step, Target: 1767}}}, // 1766 alterPlacement
	{Rule: 98, Edges: []Edge{{Kind: Step, Target: 197}}},                              // 1767 alterPlacement
	{Rule: 98, Edges: []Edge{{Kind: Step, Target: 1766}}},                             // 1768 alterPlacement
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1770, Set: 16}}},                  // 1769 placementOperation
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1771, Set: 162}}},                 // 1770 placementOperation
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1787, Callee: 10}}},                 // 1771 placementOperation
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1773, Set: 16}}},                  // 1772 placementOperation
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1774, Set: 161}}},                 // 1773 placementOperation
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1787, Callee: 162}}},                // 1774 placementOperation
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1776, Set: 53}}},                  // 1775 placementOperation
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1787, Set: 161}}},                 // 1776 placementOperation
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1778, Set: 16}}},                  // 1777 placementOperation
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1779, Set: 31}}},                  // 1778 placementOperation
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1780, Callee: 96}}},                 // 1779 placementOperation
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1781, Set: 29}}},                  // 1780 placementOperation
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1782, Callee: 97}}},                 // 1781 placementOperation
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1787}}},                             // 1782 placementOperation
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1784, Set: 54}}},                  // 1783 placementOperation
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1785, Set: 29}}},                  // 1784 placementOperation
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1787, Callee: 364}}},                // 1785 placementOperation
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1769}, {Kind: Step, Target: 1772}, {Kind: Step, Target: 1775}, {Kind: Step, Target: 1777}, {Kind: Step, Target: 1783}}}, // 1786 placementOperation
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 199}}},                               // 1787 placementOperation
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1789, Set: 105}}},                 // 1788 createHashMap
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1790, Set: 106}}},                 // 1789 createHashMap
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1791, Callee: 364}}},                // 1790 createHashMap
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1792, Set: 163}}},                 // 1791 createHashMap
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1793, Callee: 367}}},                // 1792 createHashMap
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1794, Set: 31}}},                  // 1793 createHashMap
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1795, Callee: 170}}},                // 1794 createHashMap
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1796, Set: 63}}},                  // 1795 createHashMap
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1797, Set: 21}}},                  // 1796 createHashMap
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1798, Callee: 265}}},                // 1797 createHashMap
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 201}}},                              // 1798 createHashMap
	{Rule: 101, Edges: []Edge{{Kind: Accept, Target: 1800, Set: 164}}},                 // 1799 lookup
	{Rule: 101, Edges: []Edge{{Kind: Call, Target: 1801, Callee: 392}}},                // 1800 lookup
	{Rule: 101, Edges: []Edge{{Kind: Accept, Target: 1802, Set: 163}}},                 // 1801 lookup
	{Rule: 101, Edges: []Edge{{Kind: Call, Target: 1803, Callee: 169}}},                // 1802 lookup
	{Rule: 101, Edges: []Edge{{Kind: Step, Target: 203}}},                              // 1803 lookup
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1805, Set: 165}}},                 // 1804 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1806, Callee: 364}}},                // 1805 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1807, Set: 166}}},                 // 1806 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1808, Set: 41}}},                  // 1807 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1813, Callee: 103}}},                // 1808 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1810, Set: 42}}},                  // 1809 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1812, Callee: 103}}},                // 1810 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1809}}},                             // 1811 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1815}}},                             // 1812 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1811}, {Kind: Step, Target: 1814}}}, // 1813 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1816}}},                             // 1814 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1813}}},                             // 1815 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1817, Set: 43}}},                  // 1816 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1818, Set: 167}}},                 // 1817 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1820, Callee: 32}}},                 // 1818 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1821, Set: 44}}},                  // 1819 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1819}, {Kind: Step, Target: 1821}}}, // 1820 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1823}}},                             // 1821 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1824, Set: 168}}},                 // 1822 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1822}, {Kind: Step, Target: 1824}}}, // 1823 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1825}}},                             // 1824 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1826, Set: 89}}},                  // 1825 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1827, Callee: 138}}},                // 1826 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1855}}},                             // 1827 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1829, Set: 165}}},                 // 1828 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1830, Callee: 364}}},                // 1829 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1831, Set: 6}}},                   // 1830 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1832, Set: 169}}},                 // 1831 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1833, Set: 166}}},                 // 1832 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1834, Set: 41}}},                  // 1833 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1839, Callee: 103}}},                // 1834 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1836, Set: 42}}},                  // 1835 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1838, Callee: 103}}},                // 1836 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1835}}},                             // 1837 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1841}}},                             // 1838 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1837}, {Kind: Step, Target: 1840}}}, // 1839 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1842}}},                             // 1840 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1839}}},                             // 1841 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1843, Set: 43}}},                  // 1842 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1844, Set: 167}}},                 // 1843 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1846, Callee: 32}}},                 // 1844 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1847, Set: 44}}},                  // 1845 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1845}, {Kind: Step, Target: 1847}}}, // 1846 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1849}}},                             // 1847 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1850, Set: 168}}},                 // 1848 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1848}, {Kind: Step, Target: 1850}}}, // 1849 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1851}}},                             // 1850 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1852, Set: 170}}},                 // 1851 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1853, Set: 21}}},                  // 1852 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1855}}},                             // 1853 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1804}, {Kind: Step, Target: 1828}}}, // 1854 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 205}}},                              // 1855 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1857, Callee: 364}}},                // 1856 udfArgument
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1859, Callee: 32}}},                 // 1857 udfArgument
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1860, Set: 44}}},                  // 1858 udfArgument
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1858}, {Kind: Step, Target: 1860}}}, // 1859 udfArgument
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 207}}},                              // 1860 udfArgument
	{Rule: 104, Edges: []Edge{{Kind: Accept, Target: 1862, Set: 171}}},                 // 1861 createSubscription
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 1863, Callee: 364}}},                // 1862 createSubscription
	{Rule: 104, Edges: []Edge{{Kind: Accept, Target: 1864, Set: 29}}},                  // 1863 createSubscription
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 1866, Callee: 379}}},                // 1864 createSubscription
	{Rule: 104, Edges: []Edge{{Kind: Accept, Target: 1867, Set: 172}}},                 // 1865 createSubscription
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 1865}, {Kind: Step, Target: 1867}}}, // 1866 createSubscription
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 1869}}},                             // 1867 createSubscription
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 1870, Callee: 105}}},                // 1868 createSubscription
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 1868}, {Kind: Step, Target: 1870}}}, // 1869 createSubscription
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 1872}}},                             // 1870 createSubscription
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 1873, Callee: 182}}},                // 1871 createSubscription
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 1871}, {Kind: Step, Target: 1873}}}, // 1872 createSubscription
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 209}}},                              // 1873 createSubscription
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1875, Set: 173}}},                 // 1874 sampleRate
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1876, Set: 174}}},                 // 1875 sampleRate
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1877, Set: 23}}},                  // 1876 sampleRate
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1878, Set: 24}}},                  // 1877 sampleRate
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 211}}},                              // 1878 sampleRate
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 1880, Set: 175}}},                 // 1879 deleteSubscription
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 1881, Set: 171}}},                 // 1880 deleteSubscription
	{Rule: 106, Edges: []Edge{{Kind: Call, Target: 1882, Callee: 398}}},                // 1881 deleteSubscription
	{Rule: 106, Edges: []Edge{{Kind: Step, Target: 213}}},                              // 1882 deleteSubscription
	{Rule: 107, Edges: []Edge{{Kind: Accept, Target: 1885, Set: 53}}},                  // 1883 dropStatement
	{Rule: 107, Edges: []Edge{{Kind: Call, Target: 1886, Callee: 159}}},                // 1884 dropStatement
	{Rule: 107, Edges: []Edge{{Kind: Step, Target: 1884}, {Kind: Step, Target: 1886}}}, // 1885 dropStatement
	{Rule: 107, Edges: []Edge{{Kind: Step, Target: 1893}}},                             // 1886 dropStatement
	{Rule: 107, Edges: []Edge{{Kind: Call, Target: 1894, Callee: 121}}},                // 1887 dropStatement
	{Rule: 107, Edges: []Edge{{Kind: Call, Target: 1894, Callee: 108}}},                // 1888 dropStatement
	{Rule: 107, Edges: []Edge{{Kind: Call, Target: 1894, Callee: 20}}},                 // 1889 dropStatement
	{Rule: 107, Edges: []Edge{{Kind: Call, Target: 1894, Callee: 26}}},                 // 1890 dropStatement
	{Rule: 107, Edges: []Edge{{Kind: Call, Target: 1894, Callee: 19}}},                 // 1891 dropStatement
	{Rule: 107, Edges: []Edge{{Kind: Call, Target: 1894, Callee: 66}}},                 // 1892 dropStatement
	{Rule: 107, Edges: []Edge{{Kind: Step, Target: 1887}, {Kind: Step, Target: 1888}, {Kind: Step, Target: 1889}, {Kind: Step, Target: 1890}, {Kind: Step, Target: 1891}, {Kind: Step, Target: 1892}}}, // 1893 dropStatement
	{Rule: 107, Edges: []Edge{{Kind: Step, Target: 215}}},                              // 1894 dropStatement
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1897, Set: 40}}},                  // 1895 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1898, Callee: 159}}},                // 1896 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1896}, {Kind: Step, Target: 1898}}}, // 1897 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1899}}},                             // 1898 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2034, Callee: 368}}},                // 1899 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1901, Set: 58}}},                  // 1900 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1902, Set: 68}}},                  // 1901 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1904, Set: 40}}},                  // 1902 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1905, Callee: 159}}},                // 1903 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1903}, {Kind: Step, Target: 1905}}}, // 1904 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1906}}},                             // 1905 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2034, Callee: 369}}},                // 1906 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1908, Set: 58}}},                  // 1907 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1909, Set: 69}}},                  // 1908 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1911, Set: 40}}},                  // 1909 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1912, Callee: 159}}},                // 1910 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1910}, {Kind: Step, Target: 1912}}}, // 1911 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1913}}},                             // 1912 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2034, Callee: 370}}},                // 1913 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1915, Set: 58}}},                  // 1914 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1916, Set: 60}}},                  // 1915 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1918, Set: 40}}},                  // 1916 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1919, Callee: 159}}},                // 1917 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1917}, {Kind: Step, Target: 1919}}}, // 1918 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1920}}},                             // 1919 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2034, Callee: 371}}},                // 1920 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1923, Set: 70}}},                  // 1921 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1924, Callee: 159}}},                // 1922 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1922}, {Kind: Step, Target: 1924}}}, // 1923 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1925}}},                             // 1924 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2034, Callee: 372}}},                // 1925 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1928, Set: 107}}},                 // 1926 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1929, Callee: 159}}},                // 1927 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1927}, {Kind: Step, Target: 1929}}}, // 1928 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1930}}},                             // 1929 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2034, Callee: 374}}},                // 1930 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1933, Set: 99}}},                  // 1931 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1934, Callee: 159}}},                // 1932 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1932}, {Kind: Step, Target: 1934}}}, // 1933 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1935}}},                             // 1934 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2034, Callee: 375}}},                // 1935 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1938, Set: 109}}},                 // 1936 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1939, Callee: 159}}},                // 1937 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1937}, {Kind: Step, Target: 1939}}}, // 1938 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1940}}},                             // 1939 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2034, Callee: 376}}},                // 1940 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1943, Set: 128}}},                 // 1941 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1944, Callee: 159}}},                // 1942 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1942}, {Kind: Step, Target: 1944}}}, // 1943 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1945}}},                             // 1944 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2034, Callee: 378}}},                // 1945 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1948, Set: 134}}},                 // 1946 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1949, Callee: 159}}},                // 1947 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1947}, {Kind: Step, Target: 1949}}}, // 1948 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1950}}},                             // 1949 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2034, Callee: 379}}},                // 1950 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1953, Callee: 306}}},                // 1951 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1951}, {Kind: Step, Target: 1953}}}, // 1952 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1954}}},                             // 1953 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1956, Set: 176}}},                 // 1954 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1957, Callee: 159}}},                // 1955 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1955}, {Kind: Step, Target: 1957}}}, // 1956 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1958}}},                             // 1957 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2034, Callee: 380}}},                // 1958 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1961, Set: 177}}},                 // 1959 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1962, Callee: 159}}},                // 1960 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1960}, {Kind: Step, Target: 1962}}}, // 1961 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1963}}},                             // 1962 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2034, Callee: 382}}},                // 1963 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1966, Set: 178}}},                 // 1964 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1967, Callee: 159}}},                // 1965 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1965}, {Kind: Step, Target: 1967}}}, // 1966 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1968}}},                             // 1967 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2034, Callee: 383}}},                // 1968 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1970, Set: 179}}},                 // 1969 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1972, Set: 104}}},                 // 1970 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1973, Callee: 159}}},                // 1971 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1971}, {Kind: Step, Target: 1973}}}, // 1972 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1974}}},                             // 1973 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2034, Callee: 385}}},                // 1974 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1977, Set: 180}}},                 // 1975 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1978, Callee: 159}}},                // 1976 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1976}, {Kind: Step, Target: 1978}}}, // 1977 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1979}}},                             // 1978 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2034, Callee: 390}}},                // 1979 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1981, Set: 100}}},                 // 1980 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1983, Set: 101}}},                 // 1981 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1984, Callee: 159}}},                // 1982 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1982}, {Kind: Step, Target: 1984}}}, // 1983 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1985}}},                             // 1984 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2034, Callee: 377}}},                // 1985 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1988, Set: 181}}},                 // 1986 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1989, Callee: 159}}},                // 1987 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1987}, {Kind: Step, Target: 1989}}}, // 1988 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1990}}},                             // 1989 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2034, Callee: 381}}},                // 1990 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1993, Set: 182}}},                 // 1991 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1994, Callee: 159}}},                // 1992 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1992}, {Kind: Step, Target: 1994}}}, // 1993 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1995}}},                             // 1994 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2034, Callee: 384}}},                // 1995 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1998, Set: 183}}},                 // 1996 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1999, Callee: 159}}},                // 1997 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1997}, {Kind: Step, Target: 1999}}}, // 1998 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2000}}},                             // 1999 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2034, Callee: 386}}},                // 2000 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2003, Set: 102}}},                 // 2001 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2004, Callee: 159}}},                // 2002 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2002}, {Kind: Step, Target: 2004}}}, // 2003 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2005}}},                             // 2004 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2034, Callee: 387}}},                // 2005 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2007, Set: 103}}},                 // 2006 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2009, Set: 104}}},                 // 2007 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2010, Callee: 159}}},                // 2008 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2008}, {Kind: Step, Target: 2010}}}, // 2009 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2011}}},                             // 2010 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2034, Callee: 388}}},                // 2011 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2014, Set: 184}}},                 // 2012 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2015, Callee: 159}}},                // 2013 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2013}, {Kind: Step, Target: 2015}}}, // 2014 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2016}}},                             // 2015 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2034, Callee: 389}}},                // 2016 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2019, Set: 9}}},                   // 2017 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2020, Callee: 159}}},                // 2018 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2018}, {Kind: Step, Target: 2020}}}, // 2019 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2021}}},                             // 2020 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2034, Callee: 391}}},                // 2021 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2023, Set: 105}}},                 // 2022 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2025, Set: 106}}},                 // 2023 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2026, Callee: 159}}},                // 2024 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2024}, {Kind: Step, Target: 2026}}}, // 2025 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2027}}},                             // 2026 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2034, Callee: 392}}},                // 2027 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2030, Set: 165}}},                 // 2028 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2031, Callee: 159}}},                // 2029 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2029}, {Kind: Step, Target: 2031}}}, // 2030 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2032}}},                             // 2031 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2034, Callee: 393}}},                // 2032 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1895}, {Kind: Step, Target: 1900}, {Kind: Step, Target: 1907}, {Kind: Step, Target: 1914}, {Kind: Step, Target: 1921}, {Kind: Step, Target: 1926}, {Kind: Step, Target: 1931}, {Kind: Step, Target: 1936}, {Kind: Step, Target: 1941}, {Kind: Step, Target: 1946}, {Kind: Step, Target: 1952}, {Kind: Step, Target: 1959}, {Kind: Step, Target: 1964}, {Kind: Step, Target: 1969}, {Kind: Step, Target: 1975}, {Kind: Step, Target: 1980}, {Kind: Step, Target: 1986}, {Kind: Step, Target: 1991}, {Kind: Step, Target: 1996}, {Kind: Step, Target: 2001}, {Kind: Step, Target: 2006}, {Kind: Step, Target: 2012}, {Kind: Step, Target: 2017}, {Kind: Step, Target: 2022}, {Kind: Step, Target: 2028}}}, // 2033 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 217}}},                              // 2034 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2068, Set: 185}}},                 // 2035 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2037, Set: 1}}},                   // 2036 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2069, Callee: 111}}},                // 2037 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2069, Callee: 110}}},                // 2038 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2069, Set: 186}}},                 // 2039 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2042, Set: 187}}},                 // 2040 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2043, Callee: 117}}},                // 2041 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2041}, {Kind: Step, Target: 2043}}}, // 2042 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2069}}},                             // 2043 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2046, Set: 188}}},                 // 2044 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2047, Callee: 117}}},                // 2045 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2045}, {Kind: Step, Target: 2047}}}, // 2046 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2069}}},                             // 2047 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2050, Set: 189}}},                 // 2048 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2051, Callee: 117}}},                // 2049 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2049}, {Kind: Step, Target: 2051}}}, // 2050 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2069}}},                             // 2051 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2053, Set: 34}}},                  // 2052 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2055, Set: 190}}},                 // 2053 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2056, Callee: 117}}},                // 2054 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2054}, {Kind: Step, Target: 2056}}}, // 2055 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2069}}},                             // 2056 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2069, Set: 191}}},                 // 2057 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2069, Set: 192}}},                 // 2058 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2069, Set: 193}}},                 // 2059 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2069, Set: 194}}},                 // 2060 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2069, Set: 195}}},                 // 2061 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2069, Callee: 24}}},                 // 2062 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2064, Set: 134}}},                 // 2063 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2065, Callee: 379}}},                // 2064 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2066, Set: 136}}},                 // 2065 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2067, Set: 137}}},                 // 2066 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2069}}},                             // 2067 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2036}, {Kind: Step, Target: 2038}, {Kind: Step, Target: 2039}, {Kind: Step, Target: 2040}, {Kind: Step, Target: 2044}, {Kind: Step, Target: 2048}, {Kind: Step, Target: 2052}, {Kind: Step, Target: 2057}, {Kind: Step, Target: 2058}, {Kind: Step, Target: 2059}, {Kind: Step, Target: 2060}, {Kind: Step, Target: 2061}, {Kind: Step, Target: 2062}, {Kind: Step, Target: 2063}}}, // 2068 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 219}}},                              // 2069 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2071, Set: 1}}},                   // 2070 showCreateDomain
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2073, Set: 4}}},                   // 2071 showCreateDomain
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2074, Callee: 395}}},                // 2072 showCreateDomain
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 2072}, {Kind: Step, Target: 2074}}}, // 2073 showCreateDomain
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 221}}},                              // 2074 showCreateDomain
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2076, Set: 40}}},                  // 2075 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2139, Callee: 368}}},                // 2076 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2078, Set: 58}}},                  // 2077 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2079, Set: 68}}},                  // 2078 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2080, Set: 40}}},                  // 2079 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2139, Callee: 369}}},                // 2080 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2082, Set: 58}}},                  // 2081 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2083, Set: 69}}},                  // 2082 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2084, Set: 40}}},                  // 2083 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2139, Callee: 370}}},                // 2084 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2086, Set: 58}}},                  // 2085 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2087, Set: 60}}},                  // 2086 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2088, Set: 40}}},                  // 2087 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2139, Callee: 371}}},                // 2088 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2090, Set: 70}}},                  // 2089 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2139, Callee: 372}}},                // 2090 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2092, Set: 107}}},                 // 2091 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2139, Callee: 374}}},                // 2092 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2094, Set: 99}}},                  // 2093 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2139, Callee: 375}}},                // 2094 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2096, Set: 109}}},                 // 2095 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2139, Callee: 376}}},                // 2096 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2098, Set: 128}}},                 // 2097 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2139, Callee: 378}}},                // 2098 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2100, Set: 134}}},                 // 2099 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2139, Callee: 379}}},                // 2100 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2103, Callee: 306}}},                // 2101 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 2101}, {Kind: Step, Target: 2103}}}, // 2102 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 2104}}},                             // 2103 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2105, Set: 176}}},                 // 2104 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2139, Callee: 380}}},                // 2105 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2107, Set: 177}}},                 // 2106 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2139, Callee: 382}}},                // 2107 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2109, Set: 178}}},                 // 2108 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2139, Callee: 383}}},                // 2109 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2111, Set: 179}}},                 // 2110 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2112, Set: 104}}},                 // 2111 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2139, Callee: 385}}},                // 2112 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2114, Set: 180}}},                 // 2113 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2139, Callee: 390}}},                // 2114 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2116, Set: 100}}},                 // 2115 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2117, Set: 101}}},                 // 2116 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2139, Callee: 377}}},                // 2117 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2119, Set: 181}}},                 // 2118 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2139, Callee: 381}}},                // 2119 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2121, Set: 182}}},                 // 2120 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2139, Callee: 384}}},                // 2121 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2123, Set: 183}}},                 // 2122 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2139, Callee: 386}}},                // 2123 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2125, Set: 102}}},                 // 2124 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2139, Callee: 387}}},                // 2125 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2127, Set: 103}}},                 // 2126 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2128, Set: 104}}},                 // 2127 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2139, Callee: 388}}},                // 2128 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2130, Set: 184}}},                 // 2129 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2139, Callee: 389}}},                // 2130 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2132, Set: 9}}},                   // 2131 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2139, Callee: 391}}},                // 2132 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2134, Set: 105}}},                 // 2133 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2135, Set: 106}}},                 // 2134 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2139, Callee: 392}}},                // 2135 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2137, Set: 165}}},                 // 2136 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2139, Callee: 393}}},                // 2137 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 2075}, {Kind: Step, Target: 2077}, {Kind: Step, Target: 2081}, {Kind: Step, Target: 2085}, {Kind: Step, Target: 2089}, {Kind: Step, Target: 2091}, {Kind: Step, Target: 2093}, {Kind: Step, Target: 2095}, {Kind: Step, Target: 2097}, {Kind: Step, Target: 2099}, {Kind: Step, Target: 2102}, {Kind: Step, Target: 2106}, {Kind: Step, Target: 2108}, {Kind: Step, Target: 2110}, {Kind: Step, Target: 2113}, {Kind: Step, Target: 2115}, {Kind: Step, Target: 2118}, {Kind: Step, Target: 2120}, {Kind: Step, Target: 2122}, {Kind: Step, Target: 2124}, {Kind: Step, Target: 2126}, {Kind: Step, Target: 2129}, {Kind: Step, Target: 2131}, {Kind: Step, Target: 2133}, {Kind: Step, Target: 2136}}}, // 2138 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 223}}},                              // 2139 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2169, Set: 196}}},                 // 2140 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2170, Set: 4}}},                   // 2141 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2143, Set: 134}}},                 // 2142 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2145, Callee: 379}}},                // 2143 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2146, Callee: 114}}},                // 2144 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 2144}, {Kind: Step, Target: 2146}}}, // 2145 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 2170}}},                             // 2146 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2170, Callee: 113}}},                // 2147 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2149, Set: 103}}},                 // 2148 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2150, Set: 104}}},                 // 2149 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2152, Callee: 388}}},                // 2150 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2153, Callee: 117}}},                // 2151 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 2151}, {Kind: Step, Target: 2153}}}, // 2152 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 2170}}},                             // 2153 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2155, Set: 95}}},                  // 2154 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2158, Callee: 373}}},                // 2155 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2157, Set: 97}}},                  // 2156 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2159, Callee: 162}}},                // 2157 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 2156}, {Kind: Step, Target: 2159}}}, // 2158 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 2170}}},                             // 2159 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2170, Callee: 116}}},                // 2160 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2162, Set: 197}}},                 // 2161 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2170, Callee: 124}}},                // 2162 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2170, Callee: 122}}},                // 2163 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2165, Set: 198}}},                 // 2164 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2167, Set: 21}}},                  // 2165 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2168, Callee: 117}}},                // 2166 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 2166}, {Kind: Step, Target: 2168}}}, // 2167 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 2170}}},                             // 2168 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 2141}, {Kind: Step, Target: 2142}, {Kind: Step, Target: 2147}, {Kind: Step, Target: 2148}, {Kind: Step, Target: 2154}, {Kind: Step, Target: 2160}, {Kind: Step, Target: 2161}, {Kind: Step, Target: 2163}, {Kind: Step, Target: 2164}}}, // 2169 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 225}}},                              // 2170 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2173, Callee: 306}}},                // 2171 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 2171}, {Kind: Step, Target: 2173}}}, // 2172 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 2174}}},                             // 2173 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2175, Set: 176}}},                 // 2174 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2201, Callee: 380}}},                // 2175 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2177, Set: 181}}},                 // 2176 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2201, Callee: 381}}},                // 2177 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2179, Set: 109}}},                 // 2178 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2201, Callee: 376}}},                // 2179 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2181, Set: 177}}},                 // 2180 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2201, Callee: 382}}},                // 2181 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2183, Set: 178}}},                 // 2182 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2201, Callee: 383}}},                // 2183 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2185, Set: 182}}},                 // 2184 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2201, Callee: 384}}},                // 2185 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2187, Set: 183}}},                 // 2186 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2201, Callee: 386}}},                // 2187 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2189, Set: 180}}},                 // 2188 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2201, Callee: 390}}},                // 2189 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2191, Set: 179}}},                 // 2190 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2192, Set: 104}}},                 // 2191 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2201, Callee: 385}}},                // 2192 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2194, Set: 105}}},                 // 2193 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2195, Set: 106}}},                 // 2194 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2201, Callee: 392}}},                // 2195 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2197, Set: 9}}},                   // 2196 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2201, Callee: 391}}},                // 2197 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2199, Set: 165}}},                 // 2198 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2201, Callee: 393}}},                // 2199 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 2172}, {Kind: Step, Target: 2176}, {Kind: Step, Target: 2178}, {Kind: Step, Target: 2180}, {Kind: Step, Target: 2182}, {Kind: Step, Target: 2184}, {Kind: Step, Target: 2186}, {Kind: Step, Target: 2188}, {Kind: Step, Target: 2190}, {Kind: Step, Target: 2193}, {Kind: Step, Target: 2196}, {Kind: Step, Target: 2198}}}, // 2200 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 227}}},                              // 2201 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Accept, Target: 2203, Set: 199}}},                 // 2202 branchBindings
	{Rule: 114, Edges: []Edge{{Kind: Accept, Target: 2212, Set: 41}}},                  // 2203 branchBindings
	{Rule: 114, Edges: []Edge{{Kind: Call, Target: 2209, Callee: 115}}},                // 2204 branchBindings
	{Rule: 114, Edges: []Edge{{Kind: Accept, Target: 2206, Set: 42}}},                  // 2205 branchBindings
	{Rule: 114, Edges: []Edge{{Kind: Call, Target: 2208, Callee: 115}}},                // 2206 branchBindings
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 2205}}},                             // 2207 branchBindings
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 2211}}},                             // 2208 branchBindings
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 2207}, {Kind: Step, Target: 2210}}}, // 2209 branchBindings
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 2213}}},                             // 2210 branchBindings
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 2209}}},                             // 2211 branchBindings
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 2204}, {Kind: Step, Target: 2213}}}, // 2212 branchBindings
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 2214}}},                             // 2213 branchBindings
	{Rule: 114, Edges: []Edge{{Kind: Accept, Target: 2215, Set: 43}}},                  // 2214 branchBindings
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 229}}},                              // 2215 branchBindings
	{Rule: 115, Edges: []Edge{{Kind: Call, Target: 2217, Callee: 367}}},                // 2216 branchBinding
	{Rule: 115, Edges: []Edge{{Kind: Accept, Target: 2218, Set: 200}}},                 // 2217 branchBinding
	{Rule: 115, Edges: []Edge{{Kind: Call, Target: 2219, Callee: 169}}},                // 2218 branchBinding
	{Rule: 115, Edges: []Edge{{Kind: Step, Target: 231}}},                              // 2219 branchBinding
	{Rule: 116, Edges: []Edge{{Kind: Accept, Target: 2222, Set: 201}}},                 // 2220 describeTransaction
	{Rule: 116, Edges: []Edge{{Kind: Accept, Target: 2223, Set: 21}}},                  // 2221 describeTransaction
	{Rule: 116, Edges: []Edge{{Kind: Step, Target: 2221}, {Kind: Step, Target: 2223}}}, // 2222 describeTransaction
	{Rule: 116, Edges: []Edge{{Kind: Step, Target: 2226}}},                             // 2223 describeTransaction
	{Rule: 116, Edges: []Edge{{Kind: Accept, Target: 2225, Set: 202}}},                 // 2224 describeTransaction
	{Rule: 116, Edges: []Edge{{Kind: Call, Target: 2227, Callee: 162}}},                // 2225 describeTransaction
	{Rule: 116, Edges: []Edge{{Kind: Step, Target: 2224}, {Kind: Step, Target: 2227}}}, // 2226 describeTransaction
	{Rule: 116, Edges: []Edge{{Kind: Step, Target: 2229}}},                             // 2227 describeTransaction
	{Rule: 116, Edges: []Edge{{Kind: Call, Target: 2230, Callee: 117}}},                // 2228 describeTransaction
	{Rule: 116, Edges: []Edge{{Kind: Step, Target: 2228}, {Kind: Step, Target: 2230}}}, // 2229 describeTransaction
	{Rule: 116, Edges: []Edge{{Kind: Step, Target: 233}}},                              // 2230 describeTransaction
	{Rule: 117, Edges: []Edge{{Kind: Accept, Target: 2232, Set: 115}}},                 // 2231 formatSelector
	{Rule: 117, Edges: []Edge{{Kind: Accept, Target: 2233, Set: 203}}},                 // 2232 formatSelector
	{Rule: 117, Edges: []Edge{{Kind: Step, Target: 235}}},                              // 2233 formatSelector
	{Rule: 118, Edges: []Edge{{Kind: Accept, Target: 2235, Set: 204}}},                 // 2234 cordonNode
	{Rule: 118, Edges: []Edge{{Kind: Accept, Target: 2236, Set: 205}}},                 // 2235 cordonNode
	{Rule: 118, Edges: []Edge{{Kind: Call, Target: 2237, Callee: 399}}},                // 2236 cordonNode
	{Rule: 118, Edges: []Edge{{Kind: Step, Target: 237}}},                              // 2237 cordonNode
	{Rule: 119, Edges: []Edge{{Kind: Accept, Target: 2239, Set: 206}}},                 // 2238 uncordonNode
	{Rule: 119, Edges: []Edge{{Kind: Accept, Target: 2240, Set: 205}}},                 // 2239 uncordonNode
	{Rule: 119, Edges: []Edge{{Kind: Call, Target: 2241, Callee: 399}}},                // 2240 uncordonNode
	{Rule: 119, Edges: []Edge{{Kind: Step, Target: 239}}},                              // 2241 uncordonNode
	{Rule: 120, Edges: []Edge{{Kind: Accept, Target: 2243, Set: 207}}},                 // 2242 drainNode
	{Rule: 120, Edges: []Edge{{Kind: Accept, Target: 2244, Set: 205}}},                 // 2243 drainNode
	{Rule: 120, Edges: []Edge{{Kind: Call, Target: 2245, Callee: 399}}},                // 2244 drainNode
	{Rule: 120, Edges: []Edge{{Kind: Step, Target: 241}}},                              // 2245 drainNode
	{Rule: 121, Edges: []Edge{{Kind: Accept, Target: 2248, Set: 205}}},                 // 2246 dropNode
	{Rule: 121, Edges: []Edge{{Kind: Call, Target: 2249, Callee: 159}}},                // 2247 dropNode
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 2247}, {Kind: Step, Target: 2249}}}, // 2248 dropNode
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 2250}}},                             // 2249 dropNode
	{Rule: 121, Edges: []Edge{{Kind: Call, Target: 2251, Callee: 399}}},                // 2250 dropNode
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 243}}},                              // 2251 dropNode
	{Rule: 122, Edges: []Edge{{Kind: Accept, Target: 2255, Set: 208}}},                 // 2252 rebalance
	{Rule: 122, Edges: []Edge{{Kind: Accept, Target: 2254, Set: 4}}},                   // 2253 rebalance
	{Rule: 122, Edges: []Edge{{Kind: Call, Target: 2256, Callee: 395}}},                // 2254 rebalance
	{Rule: 122, Edges: []Edge{{Kind: Step, Target: 2253}, {Kind: Step, Target: 2256}}}, // 2255 rebalance
	{Rule: 122, Edges: []Edge{{Kind: Step, Target: 245}}},                              // 2256 rebalance
	{Rule: 123, Edges: []Edge{{Kind: Accept, Target: 2258, Set: 209}}},                 // 2257 relocate
	{Rule: 123, Edges: []Edge{{Kind: Call, Target: 2259, Callee: 124}}},                // 2258 relocate
	{Rule: 123, Edges: []Edge{{Kind: Step, Target: 247}}},                              // 2259 relocate
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2265, Callee: 125}}},                // 2260 relocation
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2262, Set: 42}}},                  // 2261 relocation
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2264, Callee: 125}}},                // 2262 relocation
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2261}}},                             // 2263 relocation
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2267}}},                             // 2264 relocation
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2263}, {Kind: Step, Target: 2266}}}, // 2265 relocation
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2274}}},                             // 2266 relocation
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2265}}},                             // 2267 relocation
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2269, Set: 31}}},                  // 2268 relocation
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2270, Callee: 126}}},                // 2269 relocation
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2271, Set: 29}}},                  // 2270 relocation
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2272, Callee: 126}}},                // 2271 relocation
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2274}}},                             // 2272 relocation
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2260}, {Kind: Step, Target: 2268}}}, // 2273 relocation
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2275}}},                             // 2274 relocation
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2276, Set: 210}}},                 // 2275 relocation
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2277, Set: 205}}},                 // 2276 relocation
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2278, Callee: 399}}},                // 2277 relocation
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2288, Callee: 127}}},                // 2278 relocation
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2281, Set: 42}}},                  // 2279 relocation
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2279}, {Kind: Step, Target: 2281}}}, // 2280 relocation
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2282}}},                             // 2281 relocation
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2283, Set: 39}}},                  // 2282 relocation
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2284, Callee: 128}}},                // 2283 relocation
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2285, Callee: 127}}},                // 2284 relocation
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2287}}},                             // 2285 relocation
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2280}}},                             // 2286 relocation
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2290}}},                             // 2287 relocation
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2286}, {Kind: Step, Target: 2289}}}, // 2288 relocation
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 249}}},                              // 2289 relocation
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2288}}},                             // 2290 relocation
	{Rule: 125, Edges: []Edge{{Kind: Call, Target: 2294, Callee: 128}}},                // 2291 movedMember
	{Rule: 125, Edges: []Edge{{Kind: Accept, Target: 2293, Set: 211}}},                 // 2292 movedMember
	{Rule: 125, Edges: []Edge{{Kind: Call, Target: 2295, Callee: 163}}},                // 2293 movedMember
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2292}, {Kind: Step, Target: 2295}}}, // 2294 movedMember
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 251}}},                              // 2295 movedMember
	{Rule: 126, Edges: []Edge{{Kind: Call, Target: 2301, Callee: 128}}},                // 2296 members
	{Rule: 126, Edges: []Edge{{Kind: Accept, Target: 2298, Set: 42}}},                  // 2297 members
	{Rule: 126, Edges: []Edge{{Kind: Call, Target: 2300, Callee: 128}}},                // 2298 members
	{Rule: 126, Edges: []Edge{{Kind: Step, Target: 2297}}},                             // 2299 members
	{Rule: 126, Edges: []Edge{{Kind: Step, Target: 2303}}},                             // 2300 members
	{Rule: 126, Edges: []Edge{{Kind: Step, Target: 2299}, {Kind: Step, Target: 2302}}}, // 2301 members
	{Rule: 126, Edges: []Edge{{Kind: Step, Target: 253}}},                              // 2302 members
	{Rule: 126, Edges: []Edge{{Kind: Step, Target: 2301}}},                             // 2303 members
	{Rule: 127, Edges: []Edge{{Kind: Accept, Target: 2305, Set: 212}}},                 // 2304 preferences
	{Rule: 127, Edges: []Edge{{Kind: Accept, Target: 2306, Set: 213}}},                 // 2305 preferences
	{Rule: 127, Edges: []Edge{{Kind: Step, Target: 255}}},                              // 2306 preferences
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2308, Set: 176}}},                 // 2307 member
	{Rule: 128, Edges: []Edge{{Kind: Call, Target: 2337, Callee: 380}}},                // 2308 member
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2310, Set: 181}}},                 // 2309 member
	{Rule: 128, Edges: []Edge{{Kind: Call, Target: 2337, Callee: 381}}},                // 2310 member
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2312, Set: 184}}},                 // 2311 member
	{Rule: 128, Edges: []Edge{{Kind: Call, Target: 2337, Callee: 389}}},                // 2312 member
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2314, Set: 177}}},                 // 2313 member
	{Rule: 128, Edges: []Edge{{Kind: Call, Target: 2337, Callee: 382}}},                // 2314 member
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2316, Set: 178}}},                 // 2315 member
	{Rule: 128, Edges: []Edge{{Kind: Call, Target: 2337, Callee: 383}}},                // 2316 member
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2318, Set: 183}}},                 // 2317 member
	{Rule: 128, Edges: []Edge{{Kind: Call, Target: 2337, Callee: 386}}},                // 2318 member
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2320, Set: 182}}},                 // 2319 member
	{Rule: 128, Edges: []Edge{{Kind: Call, Target: 2337, Callee: 384}}},                // 2320 member
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2322, Set: 179}}},                 // 2321 member
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2323, Set: 104}}},                 // 2322 member
	{Rule: 128, Edges: []Edge{{Kind: Call, Target: 2337, Callee: 385}}},                // 2323 member
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2325, Set: 102}}},                 // 2324 member
	{Rule: 128, Edges: []Edge{{Kind: Call, Target: 2337, Callee: 387}}},                // 2325 member
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2327, Set: 103}}},                 // 2326 member
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2328, Set: 104}}},                 // 2327 member
	{Rule: 128, Edges: []Edge{{Kind: Call, Target: 2337, Callee: 388}}},                // 2328 member
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2330, Set: 180}}},                 // 2329 member
	{Rule: 128, Edges: []Edge{{Kind: Call, Target: 2337, Callee: 390}}},                // 2330 member
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2332, Set: 105}}},                 // 2331 member
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2333, Set: 106}}},                 // 2332 member
	{Rule: 128, Edges: []Edge{{Kind: Call, Target: 2337, Callee: 392}}},                // 2333 member
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2335, Set: 134}}},                 // 2334 member
	{Rule: 128, Edges: []Edge{{Kind: Call, Target: 2337, Callee: 379}}},                // 2335 member
	{Rule: 128, Edges: []Edge{{Kind: Step, Target: 2307}, {Kind: Step, Target: 2309}, {Kind: Step, Target: 2311}, {Kind: Step, Target: 2313}, {Kind: Step, Target: 2315}, {Kind: Step, Target: 2317}, {Kind: Step, Target: 2319}, {Kind: Step, Target: 2321}, {Kind: Step, Target: 2324}, {Kind: Step, Target: 2326}, {Kind: Step, Target: 2329}, {Kind: Step, Target: 2331}, {Kind: Step, Target: 2334}}}, // 2336 member
	{Rule: 128, Edges: []Edge{{Kind: Step, Target: 257}}},                                                                                      // 2337 member
	{Rule: 129, Edges: []Edge{{Kind: Accept, Target: 2339, Set: 214}}},                                                                         // 2338 useDomain
	{Rule: 129, Edges: []Edge{{Kind: Call, Target: 2340, Callee: 395}}},                                                                        // 2339 useDomain
	{Rule: 129, Edges: []Edge{{Kind: Step, Target: 259}}},                                                                                      // 2340 useDomain
	{Rule: 130, Edges: []Edge{{Kind: Accept, Target: 2342, Set: 215}}},                                                                         // 2341 listDomains
	{Rule: 130, Edges: []Edge{{Kind: Accept, Target: 2343, Set: 216}}},                                                                         // 2342 listDomains
	{Rule: 130, Edges: []Edge{{Kind: Step, Target: 261}}},                                                                                      // 2343 listDomains
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2345, Set: 217}}},                                                                         // 2344 begin
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 263}}},                                                                                      // 2345 begin
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2347, Set: 218}}},                                                                         // 2346 commit
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 265}}},                                                                                      // 2347 commit
	{Rule: 133, Edges: []Edge{{Kind: Accept, Target: 2349, Set: 219}}},                                                                         // 2348 revert
	{Rule: 133, Edges: []Edge{{Kind: Step, Target: 267}}},                                                                                      // 2349 revert
	{Rule: 134, Edges: []Edge{{Kind: Accept, Target: 2351, Set: 220}}},                                                                         // 2350 attachTransaction
	{Rule: 134, Edges: []Edge{{Kind: Accept, Target: 2352, Set: 201}}},                                                                         // 2351 attachTransaction
	{Rule: 134, Edges: []Edge{{Kind: Accept, Target: 2353, Set: 21}}},                                                                          // 2352 attachTransaction
	{Rule: 134, Edges: []Edge{{Kind: Step, Target: 269}}},                                                                                      // 2353 attachTransaction
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2360, Set: 198}}},                                                                         // 2354 backup
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2361, Set: 34}}},                                                                          // 2355 backup
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2358, Set: 4}}},                                                                           // 2356 backup
	{Rule: 135, Edges: []Edge{{Kind: Call, Target: 2359, Callee: 395}}},                                                                        // 2357 backup
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2357}, {Kind: Step, Target: 2359}}},                                                         // 2358 backup
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2361}}},                                                                                     // 2359 backup
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2355}, {Kind: Step, Target: 2356}}},                                                         // 2360 backup
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2362}}},                                                                                     // 2361 backup
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2363, Set: 29}}},                                                                          // 2362 backup
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2366, Set: 21}}},                                                                          // 2363 backup
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2365, Set: 78}}},                                                                          // 2364 backup
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2367, Set: 221}}},                                                                         // 2365 backup
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2364}, {Kind: Step, Target: 2367}}},                                                         // 2366 backup
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2374}}},                                                                                     // 2367 backup
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2369, Set: 78}}},                                                                          // 2368 backup
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2375, Set: 137}}},                                                                         // 2369 backup
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2371, Set: 78}}},                                                                          // 2370 backup
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2375, Set: 222}}},                                                                         // 2371 backup
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2373, Set: 119}}},                                                                         // 2372 backup
	{Rule: 135, Edges: []Edge{{Kind: Call, Target: 2375, Callee: 164}}},                                                                        // 2373 backup
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2368}, {Kind: Step, Target: 2370}, {Kind: Step, Target: 2372}, {Kind: Step, Target: 2375}}}, // 2374 backup
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 271}}},                                                                                      // 2375 backup
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2377, Set: 223}}},                                                                         // 2376 restore
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2378, Set: 34}}},                                                                          // 2377 restore
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2379, Set: 31}}},                                                                          // 2378 restore
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2381, Set: 21}}},                                                                          // 2379 restore
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2382, Set: 18}}},                                                                          // 2380 restore
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2380}, {Kind: Step, Target: 2382}}},                                                         // 2381 restore
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2387}}},                                                                                     // 2382 restore
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2384, Set: 33}}},                                                                          // 2383 restore
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2385, Set: 224}}},                                                                         // 2384 restore
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2386, Set: 26}}},                                                                          // 2385 restore
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2388, Set: 225}}},                                                                         // 2386 restore
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2383}, {Kind: Step, Target: 2388}}},                                                         // 2387 restore
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2389}}},                                                                                     // 2388 restore
	{Rule: 136, Edges: []Edge{{Kind: Call, Target: 2405, Callee: 137}}},                                                                        // 2389 restore
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2391, Set: 223}}},                                                                         // 2390 restore
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2392, Set: 4}}},                                                                           // 2391 restore
	{Rule: 136, Edges: []Edge{{Kind: Call, Target: 2395, Callee: 364}}},                                                                        // 2392 restore
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2394, Set: 89}}},                                                                          // 2393 restore
	{Rule: 136, Edges: []Edge{{Kind: Call, Target: 2396, Callee: 364}}},                                                                        // 2394 restore
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2393}, {Kind: Step, Target: 2396}}},                                                         // 2395 restore
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2397}}},                                                                                     // 2396 restore
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2398, Set: 31}}},                                                                          // 2397 restore
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2400, Set: 21}}},                                                                          // 2398 restore
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2401, Set: 18}}},                                                                          // 2399 restore
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2399}, {Kind: Step, Target: 2401}}},                                                         // 2400 restore
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2402}}},                                                                                     // 2401 restore
	{Rule: 136, Edges: []Edge{{Kind: Call, Target: 2403, Callee: 137}}},                                                                        // 2402 restore
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2405}}},                                                                                     // 2403 restore
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2376}, {Kind: Step, Target: 2390}}},                                                         // 2404 restore
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 273}}},                                                                                      // 2405 restore
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2407, Set: 226}}},                                                                         // 2406 restoreOptions
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2409, Set: 227}}},                                                                         // 2407 restoreOptions
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2406}, {Kind: Step, Target: 2409}}},                                                         // 2408 restoreOptions
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2415}}},                                                                                     // 2409 restoreOptions
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2411, Set: 78}}},                                                                          // 2410 restoreOptions
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2416, Set: 137}}},                                                                         // 2411 restoreOptions
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2413, Set: 78}}},                                                                          // 2412 restoreOptions
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2414, Set: 228}}},                                                                         // 2413 restoreOptions
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2416, Set: 229}}},                                                                         // 2414 restoreOptions
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2410}, {Kind: Step, Target: 2412}, {Kind: Step, Target: 2416}}},                             // 2415 restoreOptions
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 275}}},                                                                                      // 2416 restoreOptions
	{Rule: 138, Edges: []Edge{{Kind: Step, Target: 2418}}},                                                                                     // 2417 expr
	{Rule: 138, Edges: []Edge{{Kind: Call, Target: 2419, Callee: 139}}},                                                                        // 2418 expr
	{Rule: 138, Edges: []Edge{{Kind: Step, Target: 2430}}},                                                                                     // 2419 expr
	{Rule: 138, Edges: []Edge{{Kind: Loop, Target: 2421}}},                                                                                     // 2420 expr
	{Rule: 138, Edges: []Edge{{Kind: Accept, Target: 2422, Set: 230}}},                                                                         // 2421 expr
	{Rule: 138, Edges: []Edge{{Kind: Call, Target: 2429, Callee: 138, Tight: true}}},                                                           // 2422 expr
	{Rule: 138, Edges: []Edge{{Kind: Loop, Target: 2424}}},                                                                                     // 2423 expr
	{Rule: 138, Edges: []Edge{{Kind: Accept, Target: 2425, Set: 231}}},                                                                         // 2424 expr
	{Rule: 138, Edges: []Edge{{Kind: Call, Target: 2429, Callee: 138, Tight: true}}},                                                           // 2425 expr
	{Rule: 138, Edges: []Edge{{Kind: Loop, Target: 2427}}},                                                                                     // 2426 expr
	{Rule: 138, Edges: []Edge{{Kind: Call, Target: 2429, Callee: 140}}},                                                                        // 2427 expr
	{Rule: 138, Edges: []Edge{{Kind: Step, Target: 2420}, {Kind: Step, Target: 2423}, {Kind: Step, Target: 2426}}},                             // 2428 expr
	{Rule: 138, Edges: []Edge{{Kind: Step, Target: 2432}}},                                                                                     // 2429 expr
	{Rule: 138, Edges: []Edge{{Kind: Step, Target: 2428}, {Kind: Step, Target: 2431}}},                                                         // 2430 expr
	{Rule: 138, Edges: []Edge{{Kind: Step, Target: 277}}},                                                                                      // 2431 expr
	{Rule: 138, Edges: []Edge{{Kind: Step, Target: 2430}}},                                                                                     // 2432 expr
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 2434}}},                                                                                     // 2433 term
	{Rule: 139, Edges: []Edge{{Kind: Call, Target: 2438, Callee: 141}}},                                                                        // 2434 term
	{Rule: 139, Edges: []Edge{{Kind: Accept, Target: 2436, Set: 232}}},                                                                         // 2435 term
	{Rule: 139, Edges: []Edge{{Kind: Call, Target: 2438, Callee: 139, Tight: true}}},                                                           // 2436 term
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 2433}, {Kind: Step, Target: 2435}}},                                                         // 2437 term
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 2450}}},                                                                                     // 2438 term
	{Rule: 139, Edges: []Edge{{Kind: Loop, Target: 2440}}},                                                                                     // 2439 term
	{Rule: 139, Edges: []Edge{{Kind: Accept, Target: 2441, Set: 233}}},                                                                         // 2440 term
	{Rule: 139, Edges: []Edge{{Kind: Call, Target: 2449, Callee: 139, Tight: true}}},                                                           // 2441 term
	{Rule: 139, Edges: []Edge{{Kind: Loop, Target: 2443}}},                                                                                     // 2442 term
	{Rule: 139, Edges: []Edge{{Kind: Accept, Target: 2444, Set: 234}}},                                                                         // 2443 term
	{Rule: 139, Edges: []Edge{{Kind: Call, Target: 2449, Callee: 139, Tight: true}}},                                                           // 2444 term
	{Rule: 139, Edges: []Edge{{Kind: Loop, Target: 2446}}},                                                                                     // 2445 term
	{Rule: 139, Edges: []Edge{{Kind: Accept, Target: 2447, Set: 89}}},                                                                          // 2446 term
	{Rule: 139, Edges: []Edge{{Kind: Call, Target: 2449, Callee: 157}}},                                                                        // 2447 term
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 2439}, {Kind: Step, Target: 2442}, {Kind: Step, Target: 2445}}},                             // 2448 term
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 2452}}},                                                                                     // 2449 term
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 2448}, {Kind: Step, Target: 2451}}},                                                         // 2450 term
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 279}}},                                                                                      // 2451 term
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 2450}}},                                                                                     // 2452 term
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2454, Set: 235}}},                                                                         // 2453 comparison
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2506, Callee: 139}}},                                                                        // 2454 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2457, Set: 236}}},                                                                         // 2455 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2458, Set: 237}}},                                                                         // 2456 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2456}, {Kind: Step, Target: 2458}}},                                                         // 2457 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2459}}},                                                                                     // 2458 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2460, Set: 238}}},                                                                         // 2459 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2461, Set: 31}}},                                                                          // 2460 comparison
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2506, Callee: 139}}},                                                                        // 2461 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2464, Set: 237}}},                                                                         // 2462 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2462}, {Kind: Step, Target: 2464}}},                                                         // 2463 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2465}}},                                                                                     // 2464 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2466, Set: 239}}},                                                                         // 2465 comparison
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2506, Callee: 139}}},                                                                        // 2466 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2469, Set: 237}}},                                                                         // 2467 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2467}, {Kind: Step, Target: 2469}}},                                                         // 2468 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2470}}},                                                                                     // 2469 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2471, Set: 240}}},                                                                         // 2470 comparison
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2472, Callee: 139}}},                                                                        // 2471 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2473, Set: 230}}},                                                                         // 2472 comparison
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2474, Callee: 139}}},                                                                        // 2473 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2506}}},                                                                                     // 2474 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2477, Set: 236}}},                                                                         // 2475 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2478, Set: 237}}},                                                                         // 2476 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2476}, {Kind: Step, Target: 2478}}},                                                         // 2477 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2479}}},                                                                                     // 2478 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2482, Set: 241}}},                                                                         // 2479 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2481, Set: 89}}},                                                                          // 2480 comparison
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2483, Callee: 157}}},                                                                        // 2481 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2480}, {Kind: Step, Target: 2483}}},                                                         // 2482 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2506}}},                                                                                     // 2483 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2486, Set: 237}}},                                                                         // 2484 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2484}, {Kind: Step, Target: 2486}}},                                                         // 2485 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2487}}},                                                                                     // 2486 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2488, Set: 38}}},                                                                          // 2487 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2489, Set: 41}}},                                                                          // 2488 comparison
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2494, Callee: 138}}},                                                                        // 2489 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2491, Set: 42}}},                                                                          // 2490 comparison
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2493, Callee: 138}}},                                                                        // 2491 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2490}}},                                                                                     // 2492 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2496}}},                                                                                     // 2493 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2492}, {Kind: Step, Target: 2495}}},                                                         // 2494 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2498}}},                                                                                     // 2495 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2494}}},                                                                                     // 2496 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2499, Set: 42}}},                                                                          // 2497 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2497}, {Kind: Step, Target: 2499}}},                                                         // 2498 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2500}}},                                                                                     // 2499 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2503, Set: 43}}},                                                                          // 2500 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2502, Set: 89}}},                                                                          // 2501 comparison
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2504, Callee: 157}}},                                                                        // 2502 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2501}, {Kind: Step, Target: 2504}}},                                                         // 2503 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2506}}},                                                                                     // 2504 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2453}, {Kind: Step, Target: 2455}, {Kind: Step, Target: 2463}, {Kind: Step, Target: 2468}, {Kind: Step, Target: 2475}, {Kind: Step, Target: 2485}}}, // 2505 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 281}}},               // 2506 comparison
	{Rule: 141, Edges: []Edge{{Kind: Call, Target: 2519, Callee: 142}}}, // 2507 primary
	{Rule: 141, Edges: []Edge{{Kind: Call, Target: 2519, Callee: 143}}}, // 2508 primary
	{Rule: 141, Edges: []Edge{{Kind: Call, Target: 2519, Callee: 144}}}, // 2509 primary
	{Rule: 141, Edges: []Edge{{Kind: Call, Target: 2519, Callee: 148}}}, // 2510 primary
	{Rule: 141, Edges: []Edge{{Kind: Call, Target: 2519, Callee: 149}}}, // 2511 primary
	{Rule: 141, Edges: []Edge{{Kind: Call, Target: 2519, Callee: 150}}}, // 2512 primary
	{Rule: 141, Edges: []Edge{{Kind: Call, Target: 2519, Callee: 153}}}, // 2513 primary
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2515, Set: 41}}},   // 2514 primary
	{Rule: 141, Edges: []Edge{{Kind: Call, Target: 2516, Callee: 138}}}, // 2515 primary
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2517, Set: 43}}},   // 2516 primary
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2519}}},              // 2517 primary
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2507}, {Kind: Step, Target: 2508}, {Kind: Step, Target: 2509}, {Kind: Step, Target: 2510}, {Kind: Step, Target: 2511}, {Kind: Step, Target: 2512}, {Kind: Step, Target: 2513}, {Kind: Step, Target: 2514}}}, // 2518 primary
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 283}}},                                                          // 2519 primary
	{Rule: 142, Edges: []Edge{{Kind: Accept, Target: 2521, Set: 242}}},                                             // 2520 literal
	{Rule: 142, Edges: []Edge{{Kind: Step, Target: 285}}},                                                          // 2521 literal
	{Rule: 143, Edges: []Edge{{Kind: Accept, Target: 2523, Set: 165}}},                                             // 2522 udfCall
	{Rule: 143, Edges: []Edge{{Kind: Accept, Target: 2524, Set: 243}}},                                             // 2523 udfCall
	{Rule: 143, Edges: []Edge{{Kind: Call, Target: 2525, Callee: 362}}},                                            // 2524 udfCall
	{Rule: 143, Edges: []Edge{{Kind: Accept, Target: 2526, Set: 41}}},                                              // 2525 udfCall
	{Rule: 143, Edges: []Edge{{Kind: Call, Target: 2527, Callee: 147}}},                                            // 2526 udfCall
	{Rule: 143, Edges: []Edge{{Kind: Accept, Target: 2528, Set: 43}}},                                              // 2527 udfCall
	{Rule: 143, Edges: []Edge{{Kind: Step, Target: 287}}},                                                          // 2528 udfCall
	{Rule: 144, Edges: []Edge{{Kind: Call, Target: 2530, Callee: 146}}},                                            // 2529 call
	{Rule: 144, Edges: []Edge{{Kind: Accept, Target: 2539, Set: 41}}},                                              // 2530 call
	{Rule: 144, Edges: []Edge{{Kind: Accept, Target: 2540, Set: 244}}},                                             // 2531 call
	{Rule: 144, Edges: []Edge{{Kind: Call, Target: 2535, Callee: 147}}},                                            // 2532 call
	{Rule: 144, Edges: []Edge{{Kind: Accept, Target: 2534, Set: 89}}},                                              // 2533 call
	{Rule: 144, Edges: []Edge{{Kind: Call, Target: 2536, Callee: 145}}},                                            // 2534 call
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 2533}, {Kind: Step, Target: 2536}}},                             // 2535 call
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 2540}}},                                                         // 2536 call
	{Rule: 144, Edges: []Edge{{Kind: Accept, Target: 2538, Set: 238}}},                                             // 2537 call
	{Rule: 144, Edges: []Edge{{Kind: Call, Target: 2540, Callee: 138}}},                                            // 2538 call
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 2531}, {Kind: Step, Target: 2532}, {Kind: Step, Target: 2537}}}, // 2539 call
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 2541}}},                                                         // 2540 call
	{Rule: 144, Edges: []Edge{{Kind: Accept, Target: 2542, Set: 43}}},                                              // 2541 call
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 289}}},                                                          // 2542 call
	{Rule: 145, Edges: []Edge{{Kind: Accept, Target: 2561, Set: 68}}},                                              // 2543 nestedType
	{Rule: 145, Edges: []Edge{{Kind: Accept, Target: 2545, Set: 46}}},                                              // 2544 nestedType
	{Rule: 145, Edges: []Edge{{Kind: Accept, Target: 2546, Set: 47}}},                                              // 2545 nestedType
	{Rule: 145, Edges: []Edge{{Kind: Call, Target: 2549, Callee: 32}}},                                             // 2546 nestedType
	{Rule: 145, Edges: []Edge{{Kind: Accept, Target: 2548, Set: 42}}},                                              // 2547 nestedType
	{Rule: 145, Edges: []Edge{{Kind: Call, Target: 2550, Callee: 34}}},                                             // 2548 nestedType
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 2547}}},                                                         // 2549 nestedType
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 2551}}},                                                         // 2550 nestedType
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 2549}, {Kind: Step, Target: 2552}}},                             // 2551 nestedType
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 2553}}},                                                         // 2552 nestedType
	{Rule: 145, Edges: []Edge{{Kind: Accept, Target: 2554, Set: 48}}},                                              // 2553 nestedType
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 2561}}},                                                         // 2554 nestedType
	{Rule: 145, Edges: []Edge{{Kind: Accept, Target: 2556, Set: 49}}},                                              // 2555 nestedType
	{Rule: 145, Edges: []Edge{{Kind: Accept, Target: 2557, Set: 47}}},                                              // 2556 nestedType
	{Rule: 145, Edges: []Edge{{Kind: Call, Target: 2558, Callee: 32}}},                                             // 2557 nestedType
	{Rule: 145, Edges: []Edge{{Kind: Accept, Target: 2559, Set: 48}}},                                              // 2558 nestedType
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 2561}}},                                                         // 2559 nestedType
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 2543}, {Kind: Step, Target: 2544}, {Kind: Step, Target: 2555}}}, // 2560 nestedType
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 291}}},                                                          // 2561 nestedType
	{Rule: 146, Edges: []Edge{{Kind: Call, Target: 2563, Callee: 362}}},                                            // 2562 functionName
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 293}}},                                                          // 2563 functionName
	{Rule: 147, Edges: []Edge{{Kind: Call, Target: 2569, Callee: 138}}},                                            // 2564 arguments
	{Rule: 147, Edges: []Edge{{Kind: Accept, Target: 2566, Set: 42}}},                                              // 2565 arguments
	{Rule: 147, Edges: []Edge{{Kind: Call, Target: 2568, Callee: 138}}},                                            // 2566 arguments
	{Rule: 147, Edges: []Edge{{Kind: Step, Target: 2565}}},                                                         // 2567 arguments
	{Rule: 147, Edges: []Edge{{Kind: Step, Target: 2571}}},                                                         // 2568 arguments
	{Rule: 147, Edges: []Edge{{Kind: Step, Target: 2567}, {Kind: Step, Target: 2570}}},                             // 2569 arguments
	{Rule: 147, Edges: []Edge{{Kind: Step, Target: 2573}}},                                                         // 2570 arguments
	{Rule: 147, Edges: []Edge{{Kind: Step, Target: 2569}}},                                                         // 2571 arguments
	{Rule: 147, Edges: []Edge{{Kind: Accept, Target: 2574, Set: 42}}},                                              // 2572 arguments
	{Rule: 147, Edges: []Edge{{Kind: Step, Target: 2572}, {Kind: Step, Target: 2574}}},                             // 2573 arguments
	{Rule: 147, Edges: []Edge{{Kind: Step, Target: 2576}}},                                                         // 2574 arguments
	{Rule: 147, Edges: []Edge{{Kind: Step, Target: 2564}, {Kind: Step, Target: 2576}}},                             // 2575 arguments
	{Rule: 147, Edges: []Edge{{Kind: Step, Target: 295}}},                                                          // 2576 arguments
	{Rule: 148, Edges: []Edge{{Kind: Accept, Target: 2578, Set: 245}}},                                             // 2577 array
	{Rule: 148, Edges: []Edge{{Kind: Call, Target: 2583, Callee: 138}}},                                            // 2578 array
	{Rule: 148, Edges: []Edge{{Kind: Accept, Target: 2580, Set: 42}}},                                              // 2579 array
	{Rule: 148, Edges: []Edge{{Kind: Call, Target: 2582, Callee: 138}}},                                            // 2580 array
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 2579}}},                                                         // 2581 array
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 2585}}},                                                         // 2582 array
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 2581}, {Kind: Step, Target: 2584}}},                             // 2583 array
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 2587}}},                                                         // 2584 array
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 2583}}},                                                         // 2585 array
	{Rule: 148, Edges: []Edge{{Kind: Accept, Target: 2588, Set: 42}}},                                              // 2586 array
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 2586}, {Kind: Step, Target: 2588}}},                             // 2587 array
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 2589}}},                                                         // 2588 array
	{Rule: 148, Edges: []Edge{{Kind: Accept, Target: 2590, Set: 246}}},                                             // 2589 array
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 297}}},                                                          // 2590 array
	{Rule: 149, Edges: []Edge{{Kind: Accept, Target: 2592, Set: 247}}},                                             // 2591 ifExpr
	{Rule: 149, Edges: []Edge{{Kind: Call, Target: 2593, Callee: 138}}},                                            // 2592 ifExpr
	{Rule: 149, Edges: []Edge{{Kind: Accept, Target: 2594, Set: 248}}},                                             // 2593 ifExpr
	{Rule: 149, Edges: []Edge{{Kind: Call, Target: 2595, Callee: 138}}},                                            // 2594 ifExpr
	{Rule: 149, Edges: []Edge{{Kind: Accept, Target: 2596, Set: 249}}},                                             // 2595 ifExpr
	{Rule: 149, Edges: []Edge{{Kind: Call, Target: 2597, Callee: 138}}},                                            // 2596 ifExpr
	{Rule: 149, Edges: []Edge{{Kind: Accept, Target: 2598, Set: 250}}},                                             // 2597 ifExpr
	{Rule: 149, Edges: []Edge{{Kind: Step, Target: 299}}},                                                          // 2598 ifExpr
	{Rule: 150, Edges: []Edge{{Kind: Accept, Target: 2601, Set: 251}}},                                             // 2599 caseExpr
	{Rule: 150, Edges: []Edge{{Kind: Call, Target: 2602, Callee: 151}}},                                            // 2600 caseExpr
	{Rule: 150, Edges: []Edge{{Kind: Step, Target: 2600}, {Kind: Step, Target: 2602}}},                             // 2601 caseExpr
	{Rule: 150, Edges: []Edge{{Kind: Step, Target: 2604}}},                                                         // 2602 caseExpr
	{Rule: 150, Edges: []Edge{{Kind: Call, Target: 2605, Callee: 152}}},                                            // 2603 caseExpr
	{Rule: 150, Edges: []Edge{{Kind: Step, Target: 2603}}},                                                         // 2604 caseExpr
	{Rule: 150, Edges: []Edge{{Kind: Step, Target: 2606}}},                                                         // 2605 caseExpr
	{Rule: 150, Edges: []Edge{{Kind: Step, Target: 2604}, {Kind: Step, Target: 2607}}},                             // 2606 caseExpr
	{Rule: 150, Edges: []Edge{{Kind: Step, Target: 2610}}},                                                         // 2607 caseExpr
	{Rule: 150, Edges: []Edge{{Kind: Accept, Target: 2609, Set: 249}}},                                             // 2608 caseExpr
	{Rule: 150, Edges: []Edge{{Kind: Call, Target: 2611, Callee: 138}}},                                            // 2609 caseExpr
	{Rule: 150, Edges: []Edge{{Kind: Step, Target: 2608}, {Kind: Step, Target: 2611}}},                             // 2610 caseExpr
	{Rule: 150, Edges: []Edge{{Kind: Step, Target: 2612}}},                                                         // 2611 caseExpr
	{Rule: 150, Edges: []Edge{{Kind: Accept, Target: 2613, Set: 250}}},                                             // 2612 caseExpr
	{Rule: 150, Edges: []Edge{{Kind: Step, Target: 301}}},                                                          // 2613 caseExpr
	{Rule: 151, Edges: []Edge{{Kind: Call, Target: 2615, Callee: 138}}},                                            // 2614 caseOperand
	{Rule: 151, Edges: []Edge{{Kind: Step, Target: 303}}},                                                          // 2615 caseOperand
	{Rule: 152, Edges: []Edge{{Kind: Accept, Target: 2617, Set: 252}}},                                             // 2616 whenArm
	{Rule: 152, Edges: []Edge{{Kind: Call, Target: 2618, Callee: 138}}},                                            // 2617 whenArm
	{Rule: 152, Edges: []Edge{{Kind: Accept, Target: 2619, Set: 248}}},                                             // 2618 whenArm
	{Rule: 152, Edges: []Edge{{Kind: Call, Target: 2620, Callee: 138}}},                                            // 2619 whenArm
	{Rule: 152, Edges: []Edge{{Kind: Step, Target: 305}}},                                                          // 2620 whenArm
	{Rule: 153, Edges: []Edge{{Kind: Call, Target: 2628, Callee: 155}}},                                            // 2621 fieldRef
	{Rule: 153, Edges: []Edge{{Kind: Call, Target: 2623, Callee: 156}}},                                            // 2622 fieldRef
	{Rule: 153, Edges: []Edge{{Kind: Accept, Target: 2624, Set: 253}}},                                             // 2623 fieldRef
	{Rule: 153, Edges: []Edge{{Kind: Call, Target: 2625, Callee: 155}}},                                            // 2624 fieldRef
	{Rule: 153, Edges: []Edge{{Kind: Step, Target: 2628}}},                                                         // 2625 fieldRef
	{Rule: 153, Edges: []Edge{{Kind: Call, Target: 2628, Callee: 154}}},                                            // 2626 fieldRef
	{Rule: 153, Edges: []Edge{{Kind: Step, Target: 2621}, {Kind: Step, Target: 2622}, {Kind: Step, Target: 2626}}}, // 2627 fieldRef
	{Rule: 153, Edges: []Edge{{Kind: Step, Target: 307}}},                                                          // 2628 fieldRef
	{Rule: 154, Edges: []Edge{{Kind: Accept, Target: 2630, Set: 254}}},                                             // 2629 stateRef
	{Rule: 154, Edges: []Edge{{Kind: Accept, Target: 2631, Set: 253}}},                                             // 2630 stateRef
	{Rule: 154, Edges: []Edge{{Kind: Call, Target: 2632, Callee: 362}}},                                            // 2631 stateRef
	{Rule: 154, Edges: []Edge{{Kind: Accept, Target: 2633, Set: 253}}},                                             // 2632 stateRef
	{Rule: 154, Edges: []Edge{{Kind: Call, Target: 2634, Callee: 155}}},                                            // 2633 stateRef
	{Rule: 154, Edges: []Edge{{Kind: Step, Target: 309}}},                                                          // 2634 stateRef
	{Rule: 155, Edges: []Edge{{Kind: Call, Target: 2636, Callee: 362}}},                                            // 2635 fieldName
	{Rule: 155, Edges: []Edge{{Kind: Step, Target: 311}}},                                                          // 2636 fieldName
	{Rule: 156, Edges: []Edge{{Kind: Accept, Target: 2638, Set: 255}}},                                             // 2637 scope
	{Rule: 156, Edges: []Edge{{Kind: Step, Target: 313}}},                                                          // 2638 scope
	{Rule: 157, Edges: []Edge{{Kind: Accept, Target: 2640, Set: 256}}},                                             // 2639 castType
	{Rule: 157, Edges: []Edge{{Kind: Step, Target: 315}}},                                                          // 2640 castType
	{Rule: 158, Edges: []Edge{{Kind: Accept, Target: 2642, Set: 247}}},                                             // 2641 ifNotExists
	{Rule: 158, Edges: []Edge{{Kind: Accept, Target: 2643, Set: 237}}},                                             // 2642 ifNotExists
	{Rule: 158, Edges: []Edge{{Kind: Accept, Target: 2644, Set: 257}}},                                             // 2643 ifNotExists
	{Rule: 158, Edges: []Edge{{Kind: Step, Target: 317}}},                                                          // 2644 ifNotExists
	{Rule: 159, Edges: []Edge{{Kind: Accept, Target: 2646, Set: 247}}},                                             // 2645 ifExists
	{Rule: 159, Edges: []Edge{{Kind: Accept, Target: 2647, Set: 257}}},                                             // 2646 ifExists
	{Rule: 159, Edges: []Edge{{Kind: Step, Target: 319}}},                                                          // 2647 ifExists
	{Rule: 160, Edges: []Edge{{Kind: Accept, Target: 2649, Set: 231}}},                                             // 2648 orReplace
	{Rule: 160, Edges: []Edge{{Kind: Accept, Target: 2650, Set: 258}}},                                             // 2649 orReplace
	{Rule: 160, Edges: []Edge{{Kind: Step, Target: 321}}},                                                          // 2650 orReplace
	{Rule: 161, Edges: []Edge{{Kind: Accept, Target: 2652, Set: 259}}},                                             // 2651 attachment
	{Rule: 161, Edges: []Edge{{Kind: Step, Target: 323}}},                                                          // 2652 attachment
	{Rule: 162, Edges: []Edge{{Kind: Accept, Target: 2654, Set: 24}}},                                              // 2653 count
	{Rule: 162, Edges: []Edge{{Kind: Step, Target: 325}}},                                                          // 2654 count
	{Rule: 163, Edges: []Edge{{Kind: Accept, Target: 2656, Set: 24}}},                                              // 2655 unsigned
	{Rule: 163, Edges: []Edge{{Kind: Step, Target: 327}}},                                                          // 2656 unsigned
	{Rule: 164, Edges: []Edge{{Kind: Accept, Target: 2658, Set: 24}}},                                              // 2657 duration
	{Rule: 164, Edges: []Edge{{Kind: Call, Target: 2659, Callee: 165}}},                                            // 2658 duration
	{Rule: 164, Edges: []Edge{{Kind: Step, Target: 329}}},                                                          // 2659 duration
	{Rule: 165, Edges: []Edge{{Kind: Accept, Target: 2661, Set: 260}}},                                             // 2660 durationUnit
	{Rule: 165, Edges: []Edge{{Kind: Step, Target: 331}}},                                                          // 2661 durationUnit
	{Rule: 166, Edges: []Edge{{Kind: Accept, Target: 2663, Set: 24}}},                                              // 2662 byteSize
	{Rule: 166, Edges: []Edge{{Kind: Call, Target: 2664, Callee: 167}}},                                            // 2663 byteSize
	{Rule: 166, Edges: []Edge{{Kind: Step, Target: 333}}},                                                          // 2664 byteSize
	{Rule: 167, Edges: []Edge{{Kind: Accept, Target: 2666, Set: 261}}},                                             // 2665 byteUnit
	{Rule: 167, Edges: []Edge{{Kind: Step, Target: 335}}},                                                          // 2666 byteUnit
	{Rule: 168, Edges: []Edge{{Kind: Call, Target: 2670, Callee: 359}}},                                            // 2667 externalName
	{Rule: 168, Edges: []Edge{{Kind: Accept, Target: 2670, Set: 21}}},                                              // 2668 externalName
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 2667}, {Kind: Step, Target: 2668}}},                             // 2669 externalName
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 337}}},                                                          // 2670 externalName
	{Rule: 169, Edges: []Edge{{Kind: Accept, Target: 2672, Set: 262}}},                                             // 2671 literalValue
	{Rule: 169, Edges: []Edge{{Kind: Step, Target: 339}}},                                                          // 2672 literalValue
	{Rule: 170, Edges: []Edge{{Kind: Accept, Target: 2674, Set: 95}}},                                              // 2673 resourceBinding
	{Rule: 170, Edges: []Edge{{Kind: Call, Target: 2676, Callee: 373}}},                                            // 2674 resourceBinding
	{Rule: 170, Edges: []Edge{{Kind: Call, Target: 2677, Callee: 171}}},                                            // 2675 resourceBinding
	{Rule: 170, Edges: []Edge{{Kind: Step, Target: 2675}, {Kind: Step, Target: 2677}}},                             // 2676 resourceBinding
	{Rule: 170, Edges: []Edge{{Kind: Step, Target: 341}}},                                                          // 2677 resourceBinding
	{Rule: 171, Edges: []Edge{{Kind: Accept, Target: 2681, Set: 97}}},                                              // 2678 versionSelector
	{Rule: 171, Edges: []Edge{{Kind: Call, Target: 2682, Callee: 163}}},                                            // 2679 versionSelector
	{Rule: 171, Edges: []Edge{{Kind: Accept, Target: 2682, Set: 263}}},                                             // 2680 versionSelector
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 2679}, {Kind: Step, Target: 2680}}},                             // 2681 versionSelector
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 343}}},                                                          // 2682 versionSelector
	{Rule: 172, Edges: []Edge{{Kind: Call, Target: 2688, Callee: 173}}},                                            // 2683 hostName
	{Rule: 172, Edges: []Edge{{Kind: Accept, Target: 2685, Set: 253}}},                                             // 2684 hostName
	{Rule: 172, Edges: []Edge{{Kind: Call, Target: 2687, Callee: 173}}},                                            // 2685 hostName
	{Rule: 172, Edges: []Edge{{Kind: Step, Target: 2684}}},                                                         // 2686 hostName
	{Rule: 172, Edges: []Edge{{Kind: Step, Target: 2690}}},                                                         // 2687 hostName
	{Rule: 172, Edges: []Edge{{Kind: Step, Target: 2686}, {Kind: Step, Target: 2689}}},                             // 2688 hostName
	{Rule: 172, Edges: []Edge{{Kind: Step, Target: 2694}}},                                                         // 2689 hostName
	{Rule: 172, Edges: []Edge{{Kind: Step, Target: 2688}}},                                                         // 2690 hostName
	{Rule: 172, Edges: []Edge{{Kind: Accept, Target: 2694, Set: 21}}},                                              // 2691 hostName
	{Rule: 172, Edges: []Edge{{Kind: Accept, Target: 2694, Set: 244}}},                                             // 2692 hostName
	{Rule: 172, Edges: []Edge{{Kind: Step, Target: 2683}, {Kind: Step, Target: 2691}, {Kind: Step, Target: 2692}}}, // 2693 hostName
	{Rule: 172, Edges: []Edge{{Kind: Step, Target: 345}}},                                                          // 2694 hostName
	{Rule: 173, Edges: []Edge{{Kind: Call, Target: 2700, Callee: 174}}},                                            // 2695 hostLabel
	{Rule: 173, Edges: []Edge{{Kind: Accept, Target: 2697, Set: 264}}},                                             // 2696 hostLabel
	{Rule: 173, Edges: []Edge{{Kind: Call, Target: 2699, Callee: 174}}},                                            // 2697 hostLabel
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 2696}}},                                                         // 2698 hostLabel
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 2702}}},                                                         // 2699 hostLabel
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 2698}, {Kind: Step, Target: 2701}}},                             // 2700 hostLabel
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 347}}},                                                          // 2701 hostLabel
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 2700}}},                                                         // 2702 hostLabel
	{Rule: 174, Edges: []Edge{{Kind: Call, Target: 2713, Callee: 359}}},                                            // 2703 hostAtom
	{Rule: 174, Edges: []Edge{{Kind: Accept, Target: 2706, Set: 24}}},                                              // 2704 hostAtom
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2704}}},                                                         // 2705 hostAtom
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2707}}},                                                         // 2706 hostAtom
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2705}, {Kind: Step, Target: 2708}}},                             // 2707 hostAtom
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2710}}},                                                         // 2708 hostAtom
	{Rule: 174, Edges: []Edge{{Kind: Call, Target: 2711, Callee: 359}}},                                            // 2709 hostAtom
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2709}, {Kind: Step, Target: 2711}}},                             // 2710 hostAtom
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2713}}},                                                         // 2711 hostAtom
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2703}, {Kind: Step, Target: 2705}}},                             // 2712 hostAtom
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 349}}},                                                          // 2713 hostAtom
	{Rule: 175, Edges: []Edge{{Kind: Accept, Target: 2715, Set: 265}}},                                             // 2714 configBlock
	{Rule: 175, Edges: []Edge{{Kind: Accept, Target: 2727, Set: 266}}},                                             // 2715 configBlock
	{Rule: 175, Edges: []Edge{{Kind: Call, Target: 2721, Callee: 176}}},                                            // 2716 configBlock
	{Rule: 175, Edges: []Edge{{Kind: Accept, Target: 2718, Set: 42}}},                                              // 2717 configBlock
	{Rule: 175, Edges: []Edge{{Kind: Call, Target: 2720, Callee: 176}}},                                            // 2718 configBlock
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2717}}},                                                         // 2719 configBlock
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2723}}},                                                         // 2720 configBlock
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2719}, {Kind: Step, Target: 2722}}},                             // 2721 configBlock
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2725}}},                                                         // 2722 configBlock
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2721}}},                                                         // 2723 configBlock
	{Rule: 175, Edges: []Edge{{Kind: Accept, Target: 2726, Set: 42}}},                                              // 2724 configBlock
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2724}, {Kind: Step, Target: 2726}}},                             // 2725 configBlock
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2728}}},                                                         // 2726 configBlock
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2716}, {Kind: Step, Target: 2728}}},                             // 2727 configBlock
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2729}}},                                                         // 2728 configBlock
	{Rule: 175, Edges: []Edge{{Kind: Accept, Target: 2730, Set: 267}}},                                             // 2729 configBlock
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 351}}},                                                          // 2730 configBlock
	{Rule: 176, Edges: []Edge{{Kind: Accept, Target: 2732, Set: 21}}},                                              // 2731 configEntry
	{Rule: 176, Edges: []Edge{{Kind: Accept, Target: 2733, Set: 200}}},                                             // 2732 configEntry
	{Rule: 176, Edges: []Edge{{Kind: Call, Target: 2734, Callee: 177}}},                                            // 2733 configEntry
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 353}}},                                                          // 2734 configEntry
	{Rule: 177, Edges: []Edge{{Kind: Accept, Target: 2739, Set: 21}}},                                              // 2735 configValue
	{Rule: 177, Edges: []Edge{{Kind: Accept, Target: 2739, Set: 24}}},                                              // 2736 configValue
	{Rule: 177, Edges: []Edge{{Kind: Call, Target: 2739, Callee: 359}}},                                            // 2737 configValue
	{Rule: 177, Edges: []Edge{{Kind: Step, Target: 2735}, {Kind: Step, Target: 2736}, {Kind: Step, Target: 2737}}}, // 2738 configValue
	{Rule: 177, Edges: []Edge{{Kind: Step, Target: 355}}},                                                          // 2739 configValue
	{Rule: 178, Edges: []Edge{{Kind: Call, Target: 2745, Callee: 179}}},                                            // 2740 inputs
	{Rule: 178, Edges: []Edge{{Kind: Accept, Target: 2742, Set: 42}}},                                              // 2741 inputs
	{Rule: 178, Edges: []Edge{{Kind: Call, Target: 2744, Callee: 179}}},                                            // 2742 inputs
	{Rule: 178, Edges: []Edge{{Kind: Step, Target: 2741}}},                                                         // 2743 inputs
	{Rule: 178, Edges: []Edge{{Kind: Step, Target: 2747}}},                                                         // 2744 inputs
	{Rule: 178, Edges: []Edge{{Kind: Step, Target: 2743}, {Kind: Step, Target: 2746}}},                             // 2745 inputs
	{Rule: 178, Edges: []Edge{{Kind: Step, Target: 2749}}},                                                         // 2746 inputs
	{Rule: 178, Edges: []Edge{{Kind: Step, Target: 2745}}},                                                         // 2747 inputs
	{Rule: 178, Edges: []Edge{{Kind: Call, Target: 2750, Callee: 180}}},                                            // 2748 inputs
	{Rule: 178, Edges: []Edge{{Kind: Step, Target: 2748}, {Kind: Step, Target: 2750}}},                             // 2749 inputs
	{Rule: 178, Edges: []Edge{{Kind: Step, Target: 357}}},                                                          // 2750 inputs
	{Rule: 179, Edges: []Edge{{Kind: Call, Target: 2753, Callee: 379}}},                                            // 2751 input
	{Rule: 179, Edges: []Edge{{Kind: Call, Target: 2754, Callee: 182}}},                                            // 2752 input
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 2752}, {Kind: Step, Target: 2754}}},                             // 2753 input
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 359}}},                                                          // 2754 input
	{Rule: 180, Edges: []Edge{{Kind: Accept, Target: 2756, Set: 268}}},                                             // 2755 collect
	{Rule: 180, Edges: []Edge{{Kind: Accept, Target: 2757, Set: 39}}},                                              // 2756 collect
	{Rule: 180, Edges: []Edge{{Kind: Call, Target: 2762, Callee: 164}}},                                            // 2757 collect
	{Rule: 180, Edges: []Edge{{Kind: Accept, Target: 2759, Set: 86}}},                                              // 2758 collect
	{Rule: 180, Edges: []Edge{{Kind: Accept, Target: 2760, Set: 173}}},                                             // 2759 collect
	{Rule: 180, Edges: []Edge{{Kind: Accept, Target: 2761, Set: 269}}},                                             // 2760 collect
	{Rule: 180, Edges: []Edge{{Kind: Call, Target: 2763, Callee: 166}}},                                            // 2761 collect
	{Rule: 180, Edges: []Edge{{Kind: Step, Target: 2758}, {Kind: Step, Target: 2763}}},                             // 2762 collect
	{Rule: 180, Edges: []Edge{{Kind: Step, Target: 361}}},                                                          // 2763 collect
	{Rule: 181, Edges: []Edge{{Kind: Accept, Target: 2765, Set: 270}}},                                             // 2764 filter
	{Rule: 181, Edges: []Edge{{Kind: Call, Target: 2766, Callee: 182}}},                                            // 2765 filter
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 363}}},                                                          // 2766 filter
	{Rule: 182, Edges: []Edge{{Kind: Accept, Target: 2768, Set: 199}}},                                             // 2767 whereClause
	{Rule: 182, Edges: []Edge{{Kind: Call, Target: 2769, Callee: 138}}},                                            // 2768 whereClause
	{Rule: 182, Edges: []Edge{{Kind: Step, Target: 365}}},                                                          // 2769 whereClause
	{Rule: 183, Edges: []Edge{{Kind: Accept, Target: 2771, Set: 271}}},                                             // 2770 branching
	{Rule: 183, Edges: []Edge{{Kind: Accept, Target: 2772, Set: 139}}},                                             // 2771 branching
	{Rule: 183, Edges: []Edge{{Kind: Call, Target: 2775, Callee: 378}}},                                            // 2772 branching
	{Rule: 183, Edges: []Edge{{Kind: Accept, Target: 2775, Set: 272}}},                                             // 2773 branching
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 2770}, {Kind: Step, Target: 2773}}},                             // 2774 branching
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 367}}},                                                          // 2775 branching
	{Rule: 184, Edges: []Edge{{Kind: Accept, Target: 2777, Set: 73}}},                                              // 2776 stateDependency
	{Rule: 184, Edges: []Edge{{Kind: Accept, Target: 2778, Set: 136}}},                                             // 2777 stateDependency
	{Rule: 184, Edges: []Edge{{Kind: Accept, Target: 2779, Set: 137}}},                                             // 2778 stateDependency
	{Rule: 184, Edges: []Edge{{Kind: Call, Target: 2780, Callee: 379}}},                                            // 2779 stateDependency
	{Rule: 184, Edges: []Edge{{Kind: Call, Target: 2781, Callee: 185}}},                                            // 2780 stateDependency
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 369}}},                                                          // 2781 stateDependency
	{Rule: 185, Edges: []Edge{{Kind: Accept, Target: 2783, Set: 273}}},                                             // 2782 statePolicy
	{Rule: 185, Edges: []Edge{{Kind: Accept, Target: 2800, Set: 274}}},                                             // 2783 statePolicy
	{Rule: 185, Edges: []Edge{{Kind: Accept, Target: 2785, Set: 275}}},                                             // 2784 statePolicy
	{Rule: 185, Edges: []Edge{{Kind: Accept, Target: 2786, Set: 266}}},                                             // 2785 statePolicy
	{Rule: 185, Edges: []Edge{{Kind: Call, Target: 2791, Callee: 186}}},                                            // 2786 statePolicy
	{Rule: 185, Edges: []Edge{{Kind: Accept, Target: 2788, Set: 42}}},                                              // 2787 statePolicy
	{Rule: 185, Edges: []Edge{{Kind: Call, Target: 2790, Callee: 186}}},                                            // 2788 statePolicy
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2787}}},                                                         // 2789 statePolicy
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2793}}},                                                         // 2790 statePolicy
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2789}, {Kind: Step, Target: 2792}}},                             // 2791 statePolicy
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2795}}},                                                         // 2792 statePolicy
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2791}}},                                                         // 2793 statePolicy
	{Rule: 185, Edges: []Edge{{Kind: Accept, Target: 2796, Set: 42}}},                                              // 2794 statePolicy
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2794}, {Kind: Step, Target: 2796}}},                             // 2795 statePolicy
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2797}}},                                                         // 2796 statePolicy
	{Rule: 185, Edges: []Edge{{Kind: Accept, Target: 2798, Set: 267}}},                                             // 2797 statePolicy
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2800}}},                                                         // 2798 statePolicy
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2782}, {Kind: Step, Target: 2784}}},                             // 2799 statePolicy
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 371}}},                                                          // 2800 statePolicy
	{Rule: 186, Edges: []Edge{{Kind: Call, Target: 2804, Callee: 362}}},                                            // 2801 defaultSet
	{Rule: 186, Edges: []Edge{{Kind: Accept, Target: 2804, Set: 21}}},                                              // 2802 defaultSet
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2801}, {Kind: Step, Target: 2802}}},                             // 2803 defaultSet
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2805}}},                                                         // 2804 defaultSet
	{Rule: 186, Edges: []Edge{{Kind: Accept, Target: 2806, Set: 200}}},                                             // 2805 defaultSet
	{Rule: 186, Edges: []Edge{{Kind: Call, Target: 2807, Callee: 138}}},                                            // 2806 defaultSet
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 373}}},                                                          // 2807 defaultSet
	{Rule: 187, Edges: []Edge{{Kind: Call, Target: 2810, Callee: 188}}},                                            // 2808 construction
	{Rule: 187, Edges: []Edge{{Kind: Step, Target: 2808}, {Kind: Step, Target: 2810}}},                             // 2809 construction
	{Rule: 187, Edges: []Edge{{Kind: Step, Target: 2812}}},                                                         // 2810 construction
	{Rule: 187, Edges: []Edge{{Kind: Call, Target: 2813, Callee: 190}}},                                            // 2811 construction
	{Rule: 187, Edges: []Edge{{Kind: Step, Target: 2811}, {Kind: Step, Target: 2813}}},                             // 2812 construction
	{Rule: 187, Edges: []Edge{{Kind: Step, Target: 2815}}},                                                         // 2813 construction
	{Rule: 187, Edges: []Edge{{Kind: Call, Target: 2816, Callee: 182}}},                                            // 2814 construction
	{Rule: 187, Edges: []Edge{{Kind: Step, Target: 2814}, {Kind: Step, Target: 2816}}},                             // 2815 construction
	{Rule: 187, Edges: []Edge{{Kind: Step, Target: 2818}}},                                                         // 2816 construction
	{Rule: 187, Edges: []Edge{{Kind: Call, Target: 2819, Callee: 193}}},                                            // 2817 construction
	{Rule: 187, Edges: []Edge{{Kind: Step, Target: 2817}, {Kind: Step, Target: 2819}}},                             // 2818 construction
	{Rule: 187, Edges: []Edge{{Kind: Step, Target: 375}}},                                                          // 2819 construction
	{Rule: 188, Edges: []Edge{{Kind: Accept, Target: 2841, Set: 276}}},                                             // 2820 inherit
	{Rule: 188, Edges: []Edge{{Kind: Accept, Target: 2831, Set: 277}}},                                             // 2821 inherit
	{Rule: 188, Edges: []Edge{{Kind: Accept, Target: 2823, Set: 278}}},                                             // 2822 inherit
	{Rule: 188, Edges: []Edge{{Kind: Call, Target: 2828, Callee: 362}}},                                            // 2823 inherit
	{Rule: 188, Edges: []Edge{{Kind: Accept, Target: 2825, Set: 42}}},                                              // 2824 inherit
	{Rule: 188, Edges: []Edge{{Kind: Call, Target: 2827, Callee: 362}}},                                            // 2825 inherit
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2824}}},                                                         // 2826 inherit
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2830}}},                                                         // 2827 inherit
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2826}, {Kind: Step, Target: 2829}}},                             // 2828 inherit
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2832}}},                                                         // 2829 inherit
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2828}}},                                                         // 2830 inherit
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2822}, {Kind: Step, Target: 2832}}},                             // 2831 inherit
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2842}}},                                                         // 2832 inherit
	{Rule: 188, Edges: []Edge{{Kind: Call, Target: 2838, Callee: 189}}},                                            // 2833 inherit
	{Rule: 188, Edges: []Edge{{Kind: Accept, Target: 2835, Set: 42}}},                                              // 2834 inherit
	{Rule: 188, Edges: []Edge{{Kind: Call, Target: 2837, Callee: 189}}},                                            // 2835 inherit
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2834}}},                                                         // 2836 inherit
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2840}}},                                                         // 2837 inherit
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2836}, {Kind: Step, Target: 2839}}},                             // 2838 inherit
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2842}}},                                                         // 2839 inherit
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2838}}},                                                         // 2840 inherit
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2821}, {Kind: Step, Target: 2833}}},                             // 2841 inherit
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 377}}},                                                          // 2842 inherit
	{Rule: 189, Edges: []Edge{{Kind: Call, Target: 2846, Callee: 362}}},                                            // 2843 inheritItem
	{Rule: 189, Edges: []Edge{{Kind: Accept, Target: 2845, Set: 279}}},                                             // 2844 inheritItem
	{Rule: 189, Edges: []Edge{{Kind: Accept, Target: 2847, Set: 45}}},                                              // 2845 inheritItem
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2844}, {Kind: Step, Target: 2847}}},                             // 2846 inheritItem
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 379}}},                                                          // 2847 inheritItem
	{Rule: 190, Edges: []Edge{{Kind: Accept, Target: 2849, Set: 16}}},                                              // 2848 setClause
	{Rule: 190, Edges: []Edge{{Kind: Call, Target: 2854, Callee: 191}}},                                            // 2849 setClause
	{Rule: 190, Edges: []Edge{{Kind: Accept, Target: 2851, Set: 42}}},                                              // 2850 setClause
	{Rule: 190, Edges: []Edge{{Kind: Call, Target: 2853, Callee: 191}}},                                            // 2851 setClause
	{Rule: 190, Edges: []Edge{{Kind: Step, Target: 2850}}},                                                         // 2852 setClause
	{Rule: 190, Edges: []Edge{{Kind: Step, Target: 2856}}},                                                         // 2853 setClause
	{Rule: 190, Edges: []Edge{{Kind: Step, Target: 2852}, {Kind: Step, Target: 2855}}},                             // 2854 setClause
	{Rule: 190, Edges: []Edge{{Kind: Step, Target: 381}}},                                                          // 2855 setClause
	{Rule: 190, Edges: []Edge{{Kind: Step, Target: 2854}}},                                                         // 2856 setClause
	{Rule: 191, Edges: []Edge{{Kind: Call, Target: 2858, Callee: 192}}},                                            // 2857 assignment
	{Rule: 191, Edges: []Edge{{Kind: Accept, Target: 2859, Set: 200}}},                                             // 2858 assignment
	{Rule: 191, Edges: []Edge{{Kind: Call, Target: 2860, Callee: 138}}},                                            // 2859 assignment
	{Rule: 191, Edges: []Edge{{Kind: Step, Target: 383}}},                                                          // 2860 assignment
	{Rule: 192, Edges: []Edge{{Kind: Call, Target: 2866, Callee: 362}}},                                            // 2861 setTarget
	{Rule: 192, Edges: []Edge{{Kind: Accept, Target: 2863, Set: 280}}},                                             // 2862 setTarget
	{Rule: 192, Edges: []Edge{{Kind: Accept, Target: 2864, Set: 253}}},                                             // 2863 setTarget
	{Rule: 192, Edges: []Edge{{Kind: Call, Target: 2866, Callee: 362}}},                                            // 2864 setTarget
	{Rule: 192, Edges: []Edge{{Kind: Step, Target: 2861}, {Kind: Step, Target: 2862}}},                             // 2865 setTarget
	{Rule: 192, Edges: []Edge{{Kind: Step, Target: 385}}},                                                          // 2866 setTarget
	{Rule: 193, Edges: []Edge{{Kind: Accept, Target: 2868, Set: 281}}},                                             // 2867 invokeClause
	{Rule: 193, Edges: []Edge{{Kind: Call, Target: 2873, Callee: 194}}},                                            // 2868 invokeClause
	{Rule: 193, Edges: []Edge{{Kind: Accept, Target: 2870, Set: 42}}},                                              // 2869 invokeClause
	{Rule: 193, Edges: []Edge{{Kind: Call, Target: 2872, Callee: 194}}},                                            // 2870 invokeClause
	{Rule: 193, Edges: []Edge{{Kind: Step, Target: 2869}}},                                                         // 2871 invokeClause
	{Rule: 193, Edges: []Edge{{Kind: Step, Target: 2875}}},                                                         // 2872 invokeClause
	{Rule: 193, Edges: []Edge{{Kind: Step, Target: 2871}, {Kind: Step, Target: 2874}}},                             // 2873 invokeClause
	{Rule: 193, Edges: []Edge{{Kind: Step, Target: 387}}},                                                          // 2874 invokeClause
	{Rule: 193, Edges: []Edge{{Kind: Step, Target: 2873}}},                                                         // 2875 invokeClause
	{Rule: 194, Edges: []Edge{{Kind: Call, Target: 2877, Callee: 146}}},                                            // 2876 invocation
	{Rule: 194, Edges: []Edge{{Kind: Accept, Target: 2878, Set: 41}}},                                              // 2877 invocation
	{Rule: 194, Edges: []Edge{{Kind: Call, Target: 2879, Callee: 147}}},                                            // 2878 invocation
	{Rule: 194, Edges: []Edge{{Kind: Accept, Target: 2880, Set: 43}}},                                              // 2879 invocation
	{Rule: 194, Edges: []Edge{{Kind: Step, Target: 389}}},                                                          // 2880 invocation
	{Rule: 195, Edges: []Edge{{Kind: Accept, Target: 2890, Set: 282}}},                                             // 2881 flush
	{Rule: 195, Edges: []Edge{{Kind: Accept, Target: 2883, Set: 283}}},                                             // 2882 flush
	{Rule: 195, Edges: []Edge{{Kind: Call, Target: 2884, Callee: 164}}},                                            // 2883 flush
	{Rule: 195, Edges: []Edge{{Kind: Accept, Target: 2885, Set: 86}}},                                              // 2884 flush
	{Rule: 195, Edges: []Edge{{Kind: Accept, Target: 2886, Set: 173}}},                                             // 2885 flush
	{Rule: 195, Edges: []Edge{{Kind: Accept, Target: 2887, Set: 269}}},                                             // 2886 flush
	{Rule: 195, Edges: []Edge{{Kind: Call, Target: 2888, Callee: 166}}},                                            // 2887 flush
	{Rule: 195, Edges: []Edge{{Kind: Step, Target: 2891}}},                                                         // 2888 flush
	{Rule: 195, Edges: []Edge{{Kind: Accept, Target: 2891, Set: 284}}},                                             // 2889 flush
	{Rule: 195, Edges: []Edge{{Kind: Step, Target: 2882}, {Kind: Step, Target: 2889}}},                             // 2890 flush
	{Rule: 195, Edges: []Edge{{Kind: Step, Target: 391}}},                                                          // 2891 flush
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2893, Set: 285}}},                                             // 2892 retry
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2894, Set: 162}}},                                             // 2893 retry
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2895, Set: 286}}},                                             // 2894 retry
	{Rule: 196, Edges: []Edge{{Kind: Call, Target: 2896, Callee: 164}}},                                            // 2895 retry
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2897, Set: 86}}},                                              // 2896 retry
	{Rule: 196, Edges: []Edge{{Kind: Call, Target: 2898, Callee: 164}}},                                            // 2897 retry
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 393}}},                                                          // 2898 retry
	{Rule: 197, Edges: []Edge{{Kind: Accept, Target: 2900, Set: 287}}},                                             // 2899 ackTimeout
	{Rule: 197, Edges: []Edge{{Kind: Accept, Target: 2901, Set: 119}}},                                             // 2900 ackTimeout
	{Rule: 197, Edges: []Edge{{Kind: Call, Target: 2902, Callee: 164}}},                                            // 2901 ackTimeout
	{Rule: 197, Edges: []Edge{{Kind: Step, Target: 395}}},                                                          // 2902 ackTimeout
	{Rule: 198, Edges: []Edge{{Kind: Accept, Target: 2906, Set: 288}}},                                             // 2903 ackWindow
	{Rule: 198, Edges: []Edge{{Kind: Call, Target: 2906, Callee: 199}}},                                            // 2904 ackWindow
	{Rule: 198, Edges: []Edge{{Kind: Step, Target: 2903}, {Kind: Step, Target: 2904}}},                             // 2905 ackWindow
	{Rule: 198, Edges: []Edge{{Kind: Step, Target: 397}}},                                                          // 2906 ackWindow
	{Rule: 199, Edges: []Edge{{Kind: Accept, Target: 2910, Set: 289}}},                                             // 2907 parallel
	{Rule: 199, Edges: []Edge{{Kind: Accept, Target: 2909, Set: 86}}},                                              // 2908 parallel
	{Rule: 199, Edges: []Edge{{Kind: Call, Target: 2911, Callee: 162}}},                                            // 2909 parallel
	{Rule: 199, Edges: []Edge{{Kind: Step, Target: 2908}, {Kind: Step, Target: 2911}}},                             // 2910 parallel
	{Rule: 199, Edges: []Edge{{Kind: Step, Target: 399}}},                                                          // 2911 parallel
	{Rule: 200, Edges: []Edge{{Kind: Accept, Target: 2913, Set: 33}}},                                              // 2912 messageError
	{Rule: 200, Edges: []Edge{{Kind: Accept, Target: 2914, Set: 74}}},                                              // 2913 messageError
	{Rule: 200, Edges: []Edge{{Kind: Accept, Target: 2929, Set: 290}}},                                             // 2914 messageError
	{Rule: 200, Edges: []Edge{{Kind: Accept, Target: 2930, Set: 291}}},                                             // 2915 messageError
	{Rule: 200, Edges: []Edge{{Kind: Accept, Target: 2930, Set: 292}}},                                             // 2916 messageError
	{Rule: 200, Edges: []Edge{{Kind: Accept, Target: 2918, Set: 124}}},                                             // 2917 messageError
	{Rule: 200, Edges: []Edge{{Kind: Accept, Target: 2919, Set: 29}}},                                              // 2918 messageError
	{Rule: 200, Edges: []Edge{{Kind: Call, Target: 2920, Callee: 379}}},                                            // 2919 messageError
	{Rule: 200, Edges: []Edge{{Kind: Accept, Target: 2921, Set: 16}}},                                              // 2920 messageError
	{Rule: 200, Edges: []Edge{{Kind: Call, Target: 2926, Callee: 201}}},                                            // 2921 messageError
	{Rule: 200, Edges: []Edge{{Kind: Accept, Target: 2923, Set: 42}}},                                              // 2922 messageError
	{Rule: 200, Edges: []Edge{{Kind: Call, Target: 2925, Callee: 201}}},                                            // 2923 messageError
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 2922}}},                                                         // 2924 messageError
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 2928}}},                                                         // 2925 messageError
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 2924}, {Kind: Step, Target: 2927}}},                             // 2926 messageError
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 2930}}},                                                         // 2927 messageError
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 2926}}},                                                         // 2928 messageError
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 2915}, {Kind: Step, Target: 2916}, {Kind: Step, Target: 2917}}}, // 2929 messageError
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 401}}},                                                          // 2930 messageError
	{Rule: 201, Edges: []Edge{{Kind: Call, Target: 2932, Callee: 362}}},                                            // 2931 errorSet
	{Rule: 201, Edges: []Edge{{Kind: Accept, Target: 2933, Set: 200}}},                                             // 2932 errorSet
	{Rule: 201, Edges: []Edge{{Kind: Call, Target: 2934, Callee: 138}}},                                            // 2933 errorSet
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 403}}},                                                          // 2934 errorSet
	{Rule: 202, Edges: []Edge{{Kind: Accept, Target: 2936, Set: 33}}},                                              // 2935 generalError
	{Rule: 202, Edges: []Edge{{Kind: Accept, Target: 2937, Set: 293}}},                                             // 2936 generalError
	{Rule: 202, Edges: []Edge{{Kind: Accept, Target: 2938, Set: 290}}},                                             // 2937 generalError
	{Rule: 202, Edges: []Edge{{Kind: Accept, Target: 2939, Set: 294}}},                                             // 2938 generalError
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 405}}},                                                          // 2939 generalError
	{Rule: 203, Edges: []Edge{{Kind: Accept, Target: 2941, Set: 29}}},                                              // 2940 route
	{Rule: 203, Edges: []Edge{{Kind: Call, Target: 2944, Callee: 379}}},                                            // 2941 route
	{Rule: 203, Edges: []Edge{{Kind: Call, Target: 2944, Callee: 204}}},                                            // 2942 route
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2940}, {Kind: Step, Target: 2942}}},                             // 2943 route
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2945}}},                                                         // 2944 route
	{Rule: 203, Edges: []Edge{{Kind: Call, Target: 2947, Callee: 187}}},                                            // 2945 route
	{Rule: 203, Edges: []Edge{{Kind: Call, Target: 2948, Callee: 195}}},                                            // 2946 route
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2946}, {Kind: Step, Target: 2948}}},                             // 2947 route
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2950}}},                                                         // 2948 route
	{Rule: 203, Edges: []Edge{{Kind: Call, Target: 2951, Callee: 200}}},                                            // 2949 route
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2949}, {Kind: Step, Target: 2951}}},                             // 2950 route
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 407}}},                                                          // 2951 route
	{Rule: 204, Edges: []Edge{{Kind: Accept, Target: 2953, Set: 295}}},                                             // 2952 into
	{Rule: 204, Edges: []Edge{{Kind: Call, Target: 2955, Callee: 365}}},                                            // 2953 into
	{Rule: 204, Edges: []Edge{{Kind: Accept, Target: 2956, Set: 136}}},                                             // 2954 into
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 2954}, {Kind: Step, Target: 2956}}},                             // 2955 into
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 409}}},                                                          // 2956 into
	{Rule: 205, Edges: []Edge{{Kind: Accept, Target: 2958, Set: 29}}},                                              // 2957 entryRoute
	{Rule: 205, Edges: []Edge{{Kind: Call, Target: 2961, Callee: 379}}},                                            // 2958 entryRoute
	{Rule: 205, Edges: []Edge{{Kind: Call, Target: 2961, Callee: 204}}},                                            // 2959 entryRoute
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2957}, {Kind: Step, Target: 2959}}},                             // 2960 entryRoute
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2962}}},                                                         // 2961 entryRoute
	{Rule: 205, Edges: []Edge{{Kind: Call, Target: 2964, Callee: 187}}},                                            // 2962 entryRoute
	{Rule: 205, Edges: []Edge{{Kind: Call, Target: 2965, Callee: 206}}},                                            // 2963 entryRoute
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2963}, {Kind: Step, Target: 2965}}},                             // 2964 entryRoute
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2967}}},                                                         // 2965 entryRoute
	{Rule: 205, Edges: []Edge{{Kind: Call, Target: 2968, Callee: 195}}},                                            // 2966 entryRoute
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2966}, {Kind: Step, Target: 2968}}},                             // 2967 entryRoute
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2970}}},                                                         // 2968 entryRoute
	{Rule: 205, Edges: []Edge{{Kind: Call, Target: 2971, Callee: 200}}},                                            // 2969 entryRoute
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2969}, {Kind: Step, Target: 2971}}},                             // 2970 entryRoute
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 411}}},                                                          // 2971 entryRoute
	{Rule: 206, Edges: []Edge{{Kind: Accept, Target: 2973, Set: 271}}},                                             // 2972 entryBranch
	{Rule: 206, Edges: []Edge{{Kind: Accept, Target: 2974, Set: 139}}},                                             // 2973 entryBranch
	{Rule: 206, Edges: []Edge{{Kind: Call, Target: 2984, Callee: 378}}},                                            // 2974 entryBranch
	{Rule: 206, Edges: []Edge{{Kind: Accept, Target: 2976, Set: 16}}},                                              // 2975 entryBranch
	{Rule: 206, Edges: []Edge{{Kind: Call, Target: 2981, Callee: 207}}},                                            // 2976 entryBranch
	{Rule: 206, Edges: []Edge{{Kind: Accept, Target: 2978, Set: 42}}},                                              // 2977 entryBranch
	{Rule: 206, Edges: []Edge{{Kind: Call, Target: 2980, Callee: 207}}},                                            // 2978 entryBranch
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2977}}},                                                         // 2979 entryBranch
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2983}}},                                                         // 2980 entryBranch
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2979}, {Kind: Step, Target: 2982}}},                             // 2981 entryBranch
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2985}}},                                                         // 2982 entryBranch
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2981}}},                                                         // 2983 entryBranch
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2975}, {Kind: Step, Target: 2985}}},                             // 2984 entryBranch
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2988}}},                                                         // 2985 entryBranch
	{Rule: 206, Edges: []Edge{{Kind: Accept, Target: 2988, Set: 272}}},                                             // 2986 entryBranch
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2972}, {Kind: Step, Target: 2986}}},                             // 2987 entryBranch
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 413}}},                                                          // 2988 entryBranch
	{Rule: 207, Edges: []Edge{{Kind: Call, Target: 2994, Callee: 362}}},                                            // 2989 branchSet
	{Rule: 207, Edges: []Edge{{Kind: Accept, Target: 2991, Set: 128}}},                                             // 2990 branchSet
	{Rule: 207, Edges: []Edge{{Kind: Accept, Target: 2992, Set: 253}}},                                             // 2991 branchSet
	{Rule: 207, Edges: []Edge{{Kind: Call, Target: 2994, Callee: 362}}},                                            // 2992 branchSet
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 2989}, {Kind: Step, Target: 2990}}},                             // 2993 branchSet
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 2995}}},                                                         // 2994 branchSet
	{Rule: 207, Edges: []Edge{{Kind: Accept, Target: 2996, Set: 200}}},                                             // 2995 branchSet
	{Rule: 207, Edges: []Edge{{Kind: Call, Target: 2997, Callee: 138}}},                                            // 2996 branchSet
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 415}}},                                                          // 2997 branchSet
	{Rule: 208, Edges: []Edge{{Kind: Accept, Target: 2999, Set: 29}}},                                              // 2998 setRoute
	{Rule: 208, Edges: []Edge{{Kind: Call, Target: 3002, Callee: 379}}},                                            // 2999 setRoute
	{Rule: 208, Edges: []Edge{{Kind: Call, Target: 3002, Callee: 204}}},                                            // 3000 setRoute
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 2998}, {Kind: Step, Target: 3000}}},                             // 3001 setRoute
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 3003}}},                                                         // 3002 setRoute
	{Rule: 208, Edges: []Edge{{Kind: Call, Target: 3005, Callee: 190}}},                                            // 3003 setRoute
	{Rule: 208, Edges: []Edge{{Kind: Call, Target: 3006, Callee: 182}}},                                            // 3004 setRoute
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 3004}, {Kind: Step, Target: 3006}}},                             // 3005 setRoute
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 3008}}},                                                         // 3006 setRoute
	{Rule: 208, Edges: []Edge{{Kind: Call, Target: 3009, Callee: 195}}},                                            // 3007 setRoute
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 3007}, {Kind: Step, Target: 3009}}},                             // 3008 setRoute
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 3011}}},                                                         // 3009 setRoute
	{Rule: 208, Edges: []Edge{{Kind: Call, Target: 3012, Callee: 200}}},                                            // 3010 setRoute
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 3010}, {Kind: Step, Target: 3012}}},                             // 3011 setRoute
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 417}}},                                                          // 3012 setRoute
	{Rule: 209, Edges: []Edge{{Kind: Accept, Target: 3014, Set: 29}}},                                              // 3013 windowRoute
	{Rule: 209, Edges: []Edge{{Kind: Call, Target: 3017, Callee: 379}}},                                            // 3014 windowRoute
	{Rule: 209, Edges: []Edge{{Kind: Call, Target: 3017, Callee: 204}}},                                            // 3015 windowRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 3013}, {Kind: Step, Target: 3015}}},                             // 3016 windowRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 3018}}},                                                         // 3017 windowRoute
	{Rule: 209, Edges: []Edge{{Kind: Call, Target: 3020, Callee: 190}}},                                            // 3018 windowRoute
	{Rule: 209, Edges: []Edge{{Kind: Call, Target: 3021, Callee: 182}}},                                            // 3019 windowRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 3019}, {Kind: Step, Target: 3021}}},                             // 3020 windowRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 3023}}},                                                         // 3021 windowRoute
	{Rule: 209, Edges: []Edge{{Kind: Call, Target: 3024, Callee: 242}}},                                            // 3022 windowRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 3022}, {Kind: Step, Target: 3024}}},                             // 3023 windowRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 3026}}},                                                         // 3024 windowRoute
	{Rule: 209, Edges: []Edge{{Kind: Call, Target: 3027, Callee: 200}}},                                            // 3025 windowRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 3025}, {Kind: Step, Target: 3027}}},                             // 3026 windowRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 419}}},                                                          // 3027 windowRoute
	{Rule: 210, Edges: []Edge{{Kind: Accept, Target: 3029, Set: 29}}},                                              // 3028 wasmRoute
	{Rule: 210, Edges: []Edge{{Kind: Call, Target: 3031, Callee: 379}}},                                            // 3029 wasmRoute
	{Rule: 210, Edges: []Edge{{Kind: Call, Target: 3032, Callee: 190}}},                                            // 3030 wasmRoute
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3030}, {Kind: Step, Target: 3032}}},                             // 3031 wasmRoute
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3034}}},                                                         // 3032 wasmRoute
	{Rule: 210, Edges: []Edge{{Kind: Call, Target: 3035, Callee: 182}}},                                            // 3033 wasmRoute
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3033}, {Kind: Step, Target: 3035}}},                             // 3034 wasmRoute
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3037}}},                                                         // 3035 wasmRoute
	{Rule: 210, Edges: []Edge{{Kind: Call, Target: 3038, Callee: 200}}},                                            // 3036 wasmRoute
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3036}, {Kind: Step, Target: 3038}}},                             // 3037 wasmRoute
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 421}}},                                                          // 3038 wasmRoute
	{Rule: 211, Edges: []Edge{{Kind: Accept, Target: 3040, Set: 29}}},                                              // 3039 addedRoute
	{Rule: 211, Edges: []Edge{{Kind: Call, Target: 3041, Callee: 379}}},                                            // 3040 addedRoute
	{Rule: 211, Edges: []Edge{{Kind: Call, Target: 3043, Callee: 187}}},                                            // 3041 addedRoute
	{Rule: 211, Edges: []Edge{{Kind: Call, Target: 3044, Callee: 195}}},                                            // 3042 addedRoute
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 3042}, {Kind: Step, Target: 3044}}},                             // 3043 addedRoute
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 3046}}},                                                         // 3044 addedRoute
	{Rule: 211, Edges: []Edge{{Kind: Call, Target: 3047, Callee: 200}}},                                            // 3045 addedRoute
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 3045}, {Kind: Step, Target: 3047}}},                             // 3046 addedRoute
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 423}}},                                                          // 3047 addedRoute
	{Rule: 212, Edges: []Edge{{Kind: Accept, Target: 3049, Set: 29}}},                                              // 3048 addedEntryRoute
	{Rule: 212, Edges: []Edge{{Kind: Call, Target: 3050, Callee: 379}}},                                            // 3049 addedEntryRoute
	{Rule: 212, Edges: []Edge{{Kind: Call, Target: 3052, Callee: 187}}},                                            // 3050 addedEntryRoute
	{Rule: 212, Edges: []Edge{{Kind: Call, Target: 3053, Callee: 206}}},                                            // 3051 addedEntryRoute
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 3051}, {Kind: Step, Target: 3053}}},                             // 3052 addedEntryRoute
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 3055}}},                                                         // 3053 addedEntryRoute
	{Rule: 212, Edges: []Edge{{Kind: Call, Target: 3056, Callee: 195}}},                                            // 3054 addedEntryRoute
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 3054}, {Kind: Step, Target: 3056}}},                             // 3055 addedEntryRoute
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 3058}}},                                                         // 3056 addedEntryRoute
	{Rule: 212, Edges: []Edge{{Kind: Call, Target: 3059, Callee: 200}}},                                            // 3057 addedEntryRoute
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 3057}, {Kind: Step, Target: 3059}}},                             // 3058 addedEntryRoute
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 425}}},                                                          // 3059 addedEntryRoute
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3061, Set: 29}}},                                              // 3060 addedSetRoute
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 3062, Callee: 379}}},                                            // 3061 addedSetRoute
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 3064, Callee: 190}}},                                            // 3062 addedSetRoute
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 3065, Callee: 182}}},                                            // 3063 addedSetRoute
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 3063}, {Kind: Step, Target: 3065}}},                             // 3064 addedSetRoute
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 3067}}},                                                         // 3065 addedSetRoute
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 3068, Callee: 195}}},                                            // 3066 addedSetRoute
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 3066}, {Kind: Step, Target: 3068}}},                             // 3067 addedSetRoute
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 3070}}},                                                         // 3068 addedSetRoute
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 3071, Callee: 200}}},                                            // 3069 addedSetRoute
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 3069}, {Kind: Step, Target: 3071}}},                             // 3070 addedSetRoute
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 427}}},                                                          // 3071 addedSetRoute
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 3073, Set: 181}}},                                             // 3072 createReingestor
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 3074, Callee: 364}}},                                            // 3073 createReingestor
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 3075, Set: 31}}},                                              // 3074 createReingestor
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 3077, Callee: 178}}},                                            // 3075 createReingestor
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 3078, Callee: 181}}},                                            // 3076 createReingestor
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3076}, {Kind: Step, Target: 3078}}},                             // 3077 createReingestor
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3082}}},                                                         // 3078 createReingestor
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 3081, Callee: 184}}},                                            // 3079 createReingestor
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3079}}},                                                         // 3080 createReingestor
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3084}}},                                                         // 3081 createReingestor
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3080}, {Kind: Step, Target: 3083}}},                             // 3082 createReingestor
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3086}}},                                                         // 3083 createReingestor
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3082}}},                                                         // 3084 createReingestor
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 3087, Callee: 205}}},                                            // 3085 createReingestor
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3085}}},                                                         // 3086 createReingestor
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3088}}},                                                         // 3087 createReingestor
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3086}, {Kind: Step, Target: 3089}}},                             // 3088 createReingestor
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 429}}},                                                          // 3089 createReingestor
	{Rule: 215, Edges: []Edge{{Kind: Accept, Target: 3091, Set: 181}}},                                             // 3090 alterReingestor
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 3092, Callee: 381}}},                                            // 3091 alterReingestor
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 3097, Callee: 216}}},                                            // 3092 alterReingestor
	{Rule: 215, Edges: []Edge{{Kind: Accept, Target: 3094, Set: 42}}},                                              // 3093 alterReingestor
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 3096, Callee: 216}}},                                            // 3094 alterReingestor
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3093}}},                                                         // 3095 alterReingestor
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3099}}},                                                         // 3096 alterReingestor
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3095}, {Kind: Step, Target: 3098}}},                             // 3097 alterReingestor
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 431}}},                                                          // 3098 alterReingestor
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3097}}},                                                         // 3099 alterReingestor
	{Rule: 216, Edges: []Edge{{Kind: Call, Target: 3105, Callee: 217}}},                                            // 3100 reingestorOperation
	{Rule: 216, Edges: []Edge{{Kind: Accept, Target: 3102, Set: 296}}},                                             // 3101 reingestorOperation
	{Rule: 216, Edges: []Edge{{Kind: Accept, Target: 3103, Set: 297}}},                                             // 3102 reingestorOperation
	{Rule: 216, Edges: []Edge{{Kind: Call, Target: 3105, Callee: 212}}},                                            // 3103 reingestorOperation
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 3100}, {Kind: Step, Target: 3101}}},                             // 3104 reingestorOperation
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 433}}},                                                          // 3105 reingestorOperation
	{Rule: 217, Edges: []Edge{{Kind: Call, Target: 3135, Callee: 218}}},                                            // 3106 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3108, Set: 16}}},                                              // 3107 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3109, Set: 270}}},                                             // 3108 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Call, Target: 3135, Callee: 182}}},                                            // 3109 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3111, Set: 53}}},                                              // 3110 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3112, Set: 270}}},                                             // 3111 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3135, Set: 199}}},                                             // 3112 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3114, Set: 51}}},                                              // 3113 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3115, Set: 136}}},                                             // 3114 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3116, Set: 137}}},                                             // 3115 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Call, Target: 3117, Callee: 379}}},                                            // 3116 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Call, Target: 3118, Callee: 185}}},                                            // 3117 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Step, Target: 3135}}},                                                         // 3118 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3120, Set: 53}}},                                              // 3119 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3121, Set: 136}}},                                             // 3120 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3122, Set: 137}}},                                             // 3121 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Call, Target: 3135, Callee: 379}}},                                            // 3122 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3124, Set: 2}}},                                               // 3123 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3125, Set: 136}}},                                             // 3124 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3126, Set: 137}}},                                             // 3125 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Call, Target: 3127, Callee: 379}}},                                            // 3126 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3128, Set: 16}}},                                              // 3127 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Call, Target: 3129, Callee: 185}}},                                            // 3128 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Step, Target: 3135}}},                                                         // 3129 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3131, Set: 53}}},                                              // 3130 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3132, Set: 297}}},                                             // 3131 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3133, Set: 29}}},                                              // 3132 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Call, Target: 3135, Callee: 379}}},                                            // 3133 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Step, Target: 3106}, {Kind: Step, Target: 3107}, {Kind: Step, Target: 3110}, {Kind: Step, Target: 3113}, {Kind: Step, Target: 3119}, {Kind: Step, Target: 3123}, {Kind: Step, Target: 3130}}}, // 3134 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Step, Target: 435}}},                              // 3135 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3137, Set: 51}}},                  // 3136 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3138, Set: 31}}},                  // 3137 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3140, Callee: 379}}},                // 3138 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3141, Callee: 182}}},                // 3139 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3139}, {Kind: Step, Target: 3141}}}, // 3140 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3161}}},                             // 3141 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3143, Set: 53}}},                  // 3142 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3144, Set: 31}}},                  // 3143 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3161, Callee: 379}}},                // 3144 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3146, Set: 2}}},                   // 3145 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3147, Set: 31}}},                  // 3146 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3152, Callee: 379}}},                // 3147 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3149, Set: 16}}},                  // 3148 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3153, Callee: 182}}},                // 3149 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3151, Set: 53}}},                  // 3150 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3153, Set: 199}}},                 // 3151 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3148}, {Kind: Step, Target: 3150}}}, // 3152 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3161}}},                             // 3153 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3155, Set: 16}}},                  // 3154 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3161, Callee: 180}}},                // 3155 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3157, Set: 53}}},                  // 3156 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3161, Set: 268}}},                 // 3157 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3159, Set: 16}}},                  // 3158 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3161, Callee: 161}}},                // 3159 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3136}, {Kind: Step, Target: 3142}, {Kind: Step, Target: 3145}, {Kind: Step, Target: 3154}, {Kind: Step, Target: 3156}, {Kind: Step, Target: 3158}}}, // 3160 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 437}}},                                                          // 3161 inputOperation
	{Rule: 219, Edges: []Edge{{Kind: Accept, Target: 3163, Set: 177}}},                                             // 3162 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Call, Target: 3164, Callee: 364}}},                                            // 3163 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Accept, Target: 3165, Set: 31}}},                                              // 3164 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Call, Target: 3167, Callee: 178}}},                                            // 3165 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Call, Target: 3168, Callee: 181}}},                                            // 3166 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3166}, {Kind: Step, Target: 3168}}},                             // 3167 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3170}}},                                                         // 3168 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Call, Target: 3171, Callee: 220}}},                                            // 3169 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3169}, {Kind: Step, Target: 3171}}},                             // 3170 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3173}}},                                                         // 3171 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Call, Target: 3174, Callee: 183}}},                                            // 3172 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3172}, {Kind: Step, Target: 3174}}},                             // 3173 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3178}}},                                                         // 3174 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Call, Target: 3177, Callee: 184}}},                                            // 3175 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3175}}},                                                         // 3176 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3180}}},                                                         // 3177 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3176}, {Kind: Step, Target: 3179}}},                             // 3178 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3182}}},                                                         // 3179 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3178}}},                                                         // 3180 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Call, Target: 3183, Callee: 203}}},                                            // 3181 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3181}}},                                                         // 3182 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3184}}},                                                         // 3183 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3182}, {Kind: Step, Target: 3185}}},                             // 3184 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 439}}},                                                          // 3185 createJunction
	{Rule: 220, Edges: []Edge{{Kind: Accept, Target: 3187, Set: 298}}},                                             // 3186 unnest
	{Rule: 220, Edges: []Edge{{Kind: Call, Target: 3192, Callee: 221}}},                                            // 3187 unnest
	{Rule: 220, Edges: []Edge{{Kind: Accept, Target: 3189, Set: 42}}},                                              // 3188 unnest
	{Rule: 220, Edges: []Edge{{Kind: Call, Target: 3191, Callee: 221}}},                                            // 3189 unnest
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 3188}}},                                                         // 3190 unnest
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 3194}}},                                                         // 3191 unnest
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 3190}, {Kind: Step, Target: 3193}}},                             // 3192 unnest
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 441}}},                                                          // 3193 unnest
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 3192}}},                                                         // 3194 unnest
	{Rule: 221, Edges: []Edge{{Kind: Call, Target: 3198, Callee: 367}}},                                            // 3195 unnestedList
	{Rule: 221, Edges: []Edge{{Kind: Accept, Target: 3197, Set: 89}}},                                              // 3196 unnestedList
	{Rule: 221, Edges: []Edge{{Kind: Call, Target: 3199, Callee: 366}}},                                            // 3197 unnestedList
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3196}, {Kind: Step, Target: 3199}}},                             // 3198 unnestedList
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 443}}},                                                          // 3199 unnestedList
	{Rule: 222, Edges: []Edge{{Kind: Accept, Target: 3201, Set: 178}}},                                             // 3200 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Call, Target: 3202, Callee: 364}}},                                            // 3201 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Accept, Target: 3203, Set: 31}}},                                              // 3202 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Call, Target: 3205, Callee: 178}}},                                            // 3203 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Call, Target: 3206, Callee: 181}}},                                            // 3204 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3204}, {Kind: Step, Target: 3206}}},                             // 3205 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3207}}},                                                         // 3206 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Call, Target: 3208, Callee: 223}}},                                            // 3207 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Call, Target: 3210, Callee: 224}}},                                            // 3208 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Call, Target: 3211, Callee: 183}}},                                            // 3209 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3209}, {Kind: Step, Target: 3211}}},                             // 3210 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3215}}},                                                         // 3211 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Call, Target: 3214, Callee: 184}}},                                            // 3212 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3212}}},                                                         // 3213 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3217}}},                                                         // 3214 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3213}, {Kind: Step, Target: 3216}}},                             // 3215 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3219}}},                                                         // 3216 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3215}}},                                                         // 3217 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Call, Target: 3220, Callee: 203}}},                                            // 3218 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3218}}},                                                         // 3219 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3221}}},                                                         // 3220 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3219}, {Kind: Step, Target: 3222}}},                             // 3221 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 445}}},                                                          // 3222 createDeduplicator
	{Rule: 223, Edges: []Edge{{Kind: Accept, Target: 3224, Set: 299}}},                                             // 3223 deduplicateOn
	{Rule: 223, Edges: []Edge{{Kind: Accept, Target: 3225, Set: 33}}},                                              // 3224 deduplicateOn
	{Rule: 223, Edges: []Edge{{Kind: Call, Target: 3230, Callee: 138}}},                                            // 3225 deduplicateOn
	{Rule: 223, Edges: []Edge{{Kind: Accept, Target: 3227, Set: 42}}},                                              // 3226 deduplicateOn
	{Rule: 223, Edges: []Edge{{Kind: Call, Target: 3229, Callee: 138}}},                                            // 3227 deduplicateOn
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 3226}}},                                                         // 3228 deduplicateOn
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 3232}}},                                                         // 3229 deduplicateOn
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 3228}, {Kind: Step, Target: 3231}}},                             // 3230 deduplicateOn
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 447}}},                                                          // 3231 deduplicateOn
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 3230}}},                                                         // 3232 deduplicateOn
	{Rule: 224, Edges: []Edge{{Kind: Accept, Target: 3234, Set: 86}}},                                              // 3233 maxTime
	{Rule: 224, Edges: []Edge{{Kind: Accept, Target: 3235, Set: 22}}},                                              // 3234 maxTime
	{Rule: 224, Edges: []Edge{{Kind: Call, Target: 3236, Callee: 164}}},                                            // 3235 maxTime
	{Rule: 224, Edges: []Edge{{Kind: Step, Target: 449}}},                                                          // 3236 maxTime
	{Rule: 225, Edges: []Edge{{Kind: Accept, Target: 3238, Set: 182}}},                                             // 3237 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3239, Callee: 364}}},                                            // 3238 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Accept, Target: 3240, Set: 31}}},                                              // 3239 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3242, Callee: 178}}},                                            // 3240 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3243, Callee: 181}}},                                            // 3241 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3241}, {Kind: Step, Target: 3243}}},                             // 3242 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3244}}},                                                         // 3243 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3245, Callee: 226}}},                                            // 3244 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3247, Callee: 224}}},                                            // 3245 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3248, Callee: 183}}},                                            // 3246 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3246}, {Kind: Step, Target: 3248}}},                             // 3247 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3252}}},                                                         // 3248 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3251, Callee: 184}}},                                            // 3249 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3249}}},                                                         // 3250 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3254}}},                                                         // 3251 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3250}, {Kind: Step, Target: 3253}}},                             // 3252 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3256}}},                                                         // 3253 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3252}}},                                                         // 3254 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3257, Callee: 203}}},                                            // 3255 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3255}}},                                                         // 3256 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3258}}},                                                         // 3257 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3256}, {Kind: Step, Target: 3259}}},                             // 3258 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 451}}},                                                          // 3259 createReorderer
	{Rule: 226, Edges: []Edge{{Kind: Accept, Target: 3261, Set: 139}}},                                             // 3260 orderBy
	{Rule: 226, Edges: []Edge{{Kind: Call, Target: 3266, Callee: 138}}},                                            // 3261 orderBy
	{Rule: 226, Edges: []Edge{{Kind: Accept, Target: 3263, Set: 42}}},                                              // 3262 orderBy
	{Rule: 226, Edges: []Edge{{Kind: Call, Target: 3265, Callee: 138}}},                                            // 3263 orderBy
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 3262}}},                                                         // 3264 orderBy
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 3268}}},                                                         // 3265 orderBy
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 3264}, {Kind: Step, Target: 3267}}},                             // 3266 orderBy
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 453}}},                                                          // 3267 orderBy
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 3266}}},                                                         // 3268 orderBy
	{Rule: 227, Edges: []Edge{{Kind: Call, Target: 3276, Callee: 217}}},                                            // 3269 processorOperation
	{Rule: 227, Edges: []Edge{{Kind: Accept, Target: 3271, Set: 16}}},                                              // 3270 processorOperation
	{Rule: 227, Edges: []Edge{{Kind: Call, Target: 3276, Callee: 183}}},                                            // 3271 processorOperation
	{Rule: 227, Edges: []Edge{{Kind: Accept, Target: 3273, Set: 296}}},                                             // 3272 processorOperation
	{Rule: 227, Edges: []Edge{{Kind: Accept, Target: 3274, Set: 297}}},                                             // 3273 processorOperation
	{Rule: 227, Edges: []Edge{{Kind: Call, Target: 3276, Callee: 211}}},                                            // 3274 processorOperation
	{Rule: 227, Edges: []Edge{{Kind: Step, Target: 3269}, {Kind: Step, Target: 3270}, {Kind: Step, Target: 3272}}}, // 3275 processorOperation
	{Rule: 227, Edges: []Edge{{Kind: Step, Target: 455}}},                                                          // 3276 processorOperation
	{Rule: 228, Edges: []Edge{{Kind: Accept, Target: 3278, Set: 177}}},                                             // 3277 alterJunction
	{Rule: 228, Edges: []Edge{{Kind: Call, Target: 3279, Callee: 382}}},                                            // 3278 alterJunction
	{Rule: 228, Edges: []Edge{{Kind: Call, Target: 3284, Callee: 227}}},                                            // 3279 alterJunction
	{Rule: 228, Edges: []Edge{{Kind: Accept, Target: 3281, Set: 42}}},                                              // 3280 alterJunction
	{Rule: 228, Edges: []Edge{{Kind: Call, Target: 3283, Callee: 227}}},                                            // 3281 alterJunction
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3280}}},                                                         // 3282 alterJunction
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3286}}},                                                         // 3283 alterJunction
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3282}, {Kind: Step, Target: 3285}}},                             // 3284 alterJunction
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 457}}},                                                          // 3285 alterJunction
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3284}}},                                                         // 3286 alterJunction
	{Rule: 229, Edges: []Edge{{Kind: Accept, Target: 3288, Set: 178}}},                                             // 3287 alterDeduplicator
	{Rule: 229, Edges: []Edge{{Kind: Call, Target: 3289, Callee: 383}}},                                            // 3288 alterDeduplicator
	{Rule: 229, Edges: []Edge{{Kind: Call, Target: 3294, Callee: 230}}},                                            // 3289 alterDeduplicator
	{Rule: 229, Edges: []Edge{{Kind: Accept, Target: 3291, Set: 42}}},                                              // 3290 alterDeduplicator
	{Rule: 229, Edges: []Edge{{Kind: Call, Target: 3293, Callee: 230}}},                                            // 3291 alterDeduplicator
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3290}}},                                                         // 3292 alterDeduplicator
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3296}}},                                                         // 3293 alterDeduplicator
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3292}, {Kind: Step, Target: 3295}}},                             // 3294 alterDeduplicator
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 459}}},                                                          // 3295 alterDeduplicator
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3294}}},                                                         // 3296 alterDeduplicator
	{Rule: 230, Edges: []Edge{{Kind: Call, Target: 3303, Callee: 227}}},                                            // 3297 deduplicatorOperation
	{Rule: 230, Edges: []Edge{{Kind: Accept, Target: 3299, Set: 16}}},                                              // 3298 deduplicatorOperation
	{Rule: 230, Edges: []Edge{{Kind: Call, Target: 3303, Callee: 223}}},                                            // 3299 deduplicatorOperation
	{Rule: 230, Edges: []Edge{{Kind: Accept, Target: 3301, Set: 16}}},                                              // 3300 deduplicatorOperation
	{Rule: 230, Edges: []Edge{{Kind: Call, Target: 3303, Callee: 224}}},                                            // 3301 deduplicatorOperation
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3297}, {Kind: Step, Target: 3298}, {Kind: Step, Target: 3300}}}, // 3302 deduplicatorOperation
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 461}}},                                                          // 3303 deduplicatorOperation
	{Rule: 231, Edges: []Edge{{Kind: Accept, Target: 3305, Set: 182}}},                                             // 3304 alterReorderer
	{Rule: 231, Edges: []Edge{{Kind: Call, Target: 3306, Callee: 384}}},                                            // 3305 alterReorderer
	{Rule: 231, Edges: []Edge{{Kind: Call, Target: 3311, Callee: 232}}},                                            // 3306 alterReorderer
	{Rule: 231, Edges: []Edge{{Kind: Accept, Target: 3308, Set: 42}}},                                              // 3307 alterReorderer
	{Rule: 231, Edges: []Edge{{Kind: Call, Target: 3310, Callee: 232}}},                                            // 3308 alterReorderer
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 3307}}},                                                         // 3309 alterReorderer
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 3313}}},                                                         // 3310 alterReorderer
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 3309}, {Kind: Step, Target: 3312}}},                             // 3311 alterReorderer
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 463}}},                                                          // 3312 alterReorderer
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 3311}}},                                                         // 3313 alterReorderer
	{Rule: 232, Edges: []Edge{{Kind: Call, Target: 3320, Callee: 227}}},                                            // 3314 reordererOperation
	{Rule: 232, Edges: []Edge{{Kind: Accept, Target: 3316, Set: 16}}},                                              // 3315 reordererOperation
	{Rule: 232, Edges: []Edge{{Kind: Call, Target: 3320, Callee: 226}}},                                            // 3316 reordererOperation
	{Rule: 232, Edges: []Edge{{Kind: Accept, Target: 3318, Set: 16}}},                                              // 3317 reordererOperation
	{Rule: 232, Edges: []Edge{{Kind: Call, Target: 3320, Callee: 224}}},                                            // 3318 reordererOperation
	{Rule: 232, Edges: []Edge{{Kind: Step, Target: 3314}, {Kind: Step, Target: 3315}, {Kind: Step, Target: 3317}}}, // 3319 reordererOperation
	{Rule: 232, Edges: []Edge{{Kind: Step, Target: 465}}},                                                          // 3320 reordererOperation
	{Rule: 233, Edges: []Edge{{Kind: Accept, Target: 3322, Set: 179}}},                                             // 3321 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Accept, Target: 3323, Set: 104}}},                                             // 3322 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Call, Target: 3324, Callee: 364}}},                                            // 3323 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Accept, Target: 3325, Set: 31}}},                                              // 3324 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Call, Target: 3327, Callee: 178}}},                                            // 3325 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Call, Target: 3328, Callee: 181}}},                                            // 3326 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3326}, {Kind: Step, Target: 3328}}},                             // 3327 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3329}}},                                                         // 3328 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Call, Target: 3331, Callee: 234}}},                                            // 3329 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Call, Target: 3332, Callee: 183}}},                                            // 3330 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3330}, {Kind: Step, Target: 3332}}},                             // 3331 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3336}}},                                                         // 3332 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Call, Target: 3335, Callee: 184}}},                                            // 3333 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3333}}},                                                         // 3334 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3338}}},                                                         // 3335 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3334}, {Kind: Step, Target: 3337}}},                             // 3336 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3340}}},                                                         // 3337 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3336}}},                                                         // 3338 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Call, Target: 3341, Callee: 209}}},                                            // 3339 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3339}}},                                                         // 3340 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3342}}},                                                         // 3341 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3340}, {Kind: Step, Target: 3343}}},                             // 3342 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 467}}},                                                          // 3343 createWindow
	{Rule: 234, Edges: []Edge{{Kind: Accept, Target: 3353, Set: 300}}},                                             // 3344 windowExtent
	{Rule: 234, Edges: []Edge{{Kind: Accept, Target: 3354, Set: 277}}},                                             // 3345 windowExtent
	{Rule: 234, Edges: []Edge{{Kind: Call, Target: 3348, Callee: 244}}},                                            // 3346 windowExtent
	{Rule: 234, Edges: []Edge{{Kind: Call, Target: 3349, Callee: 235}}},                                            // 3347 windowExtent
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3347}, {Kind: Step, Target: 3349}}},                             // 3348 windowExtent
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3351}}},                                                         // 3349 windowExtent
	{Rule: 234, Edges: []Edge{{Kind: Call, Target: 3352, Callee: 236}}},                                            // 3350 windowExtent
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3350}, {Kind: Step, Target: 3352}}},                             // 3351 windowExtent
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3354}}},                                                         // 3352 windowExtent
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3345}, {Kind: Step, Target: 3346}}},                             // 3353 windowExtent
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3357}}},                                                         // 3354 windowExtent
	{Rule: 234, Edges: []Edge{{Kind: Call, Target: 3357, Callee: 239}}},                                            // 3355 windowExtent
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3344}, {Kind: Step, Target: 3355}}},                             // 3356 windowExtent
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3359}}},                                                         // 3357 windowExtent
	{Rule: 234, Edges: []Edge{{Kind: Call, Target: 3360, Callee: 241}}},                                            // 3358 windowExtent
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3358}, {Kind: Step, Target: 3360}}},                             // 3359 windowExtent
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 469}}},                                                          // 3360 windowExtent
	{Rule: 235, Edges: []Edge{{Kind: Accept, Target: 3362, Set: 301}}},                                             // 3361 windowStep
	{Rule: 235, Edges: []Edge{{Kind: Call, Target: 3363, Callee: 244}}},                                            // 3362 windowStep
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 471}}},                                                          // 3363 windowStep
	{Rule: 236, Edges: []Edge{{Kind: Accept, Target: 3366, Set: 302}}},                                             // 3364 windowAlignment
	{Rule: 236, Edges: []Edge{{Kind: Call, Target: 3367, Callee: 237}}},                                            // 3365 windowAlignment
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 3365}, {Kind: Step, Target: 3367}}},                             // 3366 windowAlignment
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 3371}}},                                                         // 3367 windowAlignment
	{Rule: 236, Edges: []Edge{{Kind: Call, Target: 3372, Callee: 238}}},                                            // 3368 windowAlignment
	{Rule: 236, Edges: []Edge{{Kind: Accept, Target: 3370, Set: 303}}},                                             // 3369 windowAlignment
	{Rule: 236, Edges: []Edge{{Kind: Accept, Target: 3372, Set: 277}}},                                             // 3370 windowAlignment
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 3368}, {Kind: Step, Target: 3369}, {Kind: Step, Target: 3372}}}, // 3371 windowAlignment
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 473}}},                                                          // 3372 windowAlignment
	{Rule: 237, Edges: []Edge{{Kind: Accept, Target: 3374, Set: 304}}},                                             // 3373 windowOffset
	{Rule: 237, Edges: []Edge{{Kind: Call, Target: 3375, Callee: 164}}},                                            // 3374 windowOffset
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 475}}},                                                          // 3375 windowOffset
	{Rule: 238, Edges: []Edge{{Kind: Accept, Target: 3377, Set: 303}}},                                             // 3376 windowLateness
	{Rule: 238, Edges: []Edge{{Kind: Call, Target: 3378, Callee: 164}}},                                            // 3377 windowLateness
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 477}}},                                                          // 3378 windowLateness
	{Rule: 239, Edges: []Edge{{Kind: Accept, Target: 3380, Set: 305}}},                                             // 3379 windowSession
	{Rule: 239, Edges: []Edge{{Kind: Call, Target: 3382, Callee: 164}}},                                            // 3380 windowSession
	{Rule: 239, Edges: []Edge{{Kind: Call, Target: 3383, Callee: 240}}},                                            // 3381 windowSession
	{Rule: 239, Edges: []Edge{{Kind: Step, Target: 3381}, {Kind: Step, Target: 3383}}},                             // 3382 windowSession
	{Rule: 239, Edges: []Edge{{Kind: Step, Target: 3385}}},                                                         // 3383 windowSession
	{Rule: 239, Edges: []Edge{{Kind: Call, Target: 3386, Callee: 238}}},                                            // 3384 windowSession
	{Rule: 239, Edges: []Edge{{Kind: Step, Target: 3384}, {Kind: Step, Target: 3386}}},                             // 3385 windowSession
	{Rule: 239, Edges: []Edge{{Kind: Step, Target: 479}}},                                                          // 3386 windowSession
	{Rule: 240, Edges: []Edge{{Kind: Accept, Target: 3388, Set: 300}}},                                             // 3387 sessionWidth
	{Rule: 240, Edges: []Edge{{Kind: Call, Target: 3389, Callee: 246}}},                                            // 3388 sessionWidth
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 481}}},                                                          // 3389 sessionWidth
	{Rule: 241, Edges: []Edge{{Kind: Accept, Target: 3391, Set: 306}}},                                             // 3390 groupBy
	{Rule: 241, Edges: []Edge{{Kind: Accept, Target: 3392, Set: 139}}},                                             // 3391 groupBy
	{Rule: 241, Edges: []Edge{{Kind: Call, Target: 3397, Callee: 367}}},                                            // 3392 groupBy
	{Rule: 241, Edges: []Edge{{Kind: Accept, Target: 3394, Set: 42}}},                                              // 3393 groupBy
	{Rule: 241, Edges: []Edge{{Kind: Call, Target: 3396, Callee: 367}}},                                            // 3394 groupBy
	{Rule: 241, Edges: []Edge{{Kind: Step, Target: 3393}}},                                                         // 3395 groupBy
	{Rule: 241, Edges: []Edge{{Kind: Step, Target: 3399}}},                                                         // 3396 groupBy
	{Rule: 241, Edges: []Edge{{Kind: Step, Target: 3395}, {Kind: Step, Target: 3398}}},                             // 3397 groupBy
	{Rule: 241, Edges: []Edge{{Kind: Step, Target: 483}}},                                                          // 3398 groupBy
	{Rule: 241, Edges: []Edge{{Kind: Step, Target: 3397}}},                                                         // 3399 groupBy
	{Rule: 242, Edges: []Edge{{Kind: Accept, Target: 3401, Set: 307}}},                                             // 3400 ranking
	{Rule: 242, Edges: []Edge{{Kind: Accept, Target: 3402, Set: 139}}},                                             // 3401 ranking
	{Rule: 242, Edges: []Edge{{Kind: Call, Target: 3407, Callee: 243}}},                                            // 3402 ranking
	{Rule: 242, Edges: []Edge{{Kind: Accept, Target: 3404, Set: 42}}},                                              // 3403 ranking
	{Rule: 242, Edges: []Edge{{Kind: Call, Target: 3406, Callee: 243}}},                                            // 3404 ranking
	{Rule: 242, Edges: []Edge{{Kind: Step, Target: 3403}}},                                                         // 3405 ranking
	{Rule: 242, Edges: []Edge{{Kind: Step, Target: 3409}}},                                                         // 3406 ranking
	{Rule: 242, Edges: []Edge{{Kind: Step, Target: 3405}, {Kind: Step, Target: 3408}}},                             // 3407 ranking
	{Rule: 242, Edges: []Edge{{Kind: Step, Target: 3412}}},                                                         // 3408 ranking
	{Rule: 242, Edges: []Edge{{Kind: Step, Target: 3407}}},                                                         // 3409 ranking
	{Rule: 242, Edges: []Edge{{Kind: Accept, Target: 3411, Set: 308}}},                                             // 3410 ranking
	{Rule: 242, Edges: []Edge{{Kind: Call, Target: 3413, Callee: 162}}},                                            // 3411 ranking
	{Rule: 242, Edges: []Edge{{Kind: Step, Target: 3410}, {Kind: Step, Target: 3413}}},                             // 3412 ranking
	{Rule: 242, Edges: []Edge{{Kind: Step, Target: 3417}}},                                                         // 3413 ranking
	{Rule: 242, Edges: []Edge{{Kind: Accept, Target: 3415, Set: 161}}},                                             // 3414 ranking
	{Rule: 242, Edges: []Edge{{Kind: Accept, Target: 3416, Set: 89}}},                                              // 3415 ranking
	{Rule: 242, Edges: []Edge{{Kind: Call, Target: 3418, Callee: 366}}},                                            // 3416 ranking
	{Rule: 242, Edges: []Edge{{Kind: Step, Target: 3414}, {Kind: Step, Target: 3418}}},                             // 3417 ranking
	{Rule: 242, Edges: []Edge{{Kind: Step, Target: 485}}},                                                          // 3418 ranking
	{Rule: 243, Edges: []Edge{{Kind: Call, Target: 3421, Callee: 138}}},                                            // 3419 rankingKey
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3422, Set: 309}}},                                             // 3420 rankingKey
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3420}, {Kind: Step, Target: 3422}}},                             // 3421 rankingKey
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 487}}},                                                          // 3422 rankingKey
	{Rule: 244, Edges: []Edge{{Kind: Call, Target: 3425, Callee: 245}}},                                            // 3423 windowBounds
	{Rule: 244, Edges: []Edge{{Kind: Call, Target: 3426, Callee: 246}}},                                            // 3424 windowBounds
	{Rule: 244, Edges: []Edge{{Kind: Step, Target: 3424}, {Kind: Step, Target: 3426}}},                             // 3425 windowBounds
	{Rule: 244, Edges: []Edge{{Kind: Step, Target: 3432}}},                                                         // 3426 windowBounds
	{Rule: 244, Edges: []Edge{{Kind: Call, Target: 3429, Callee: 246}}},                                            // 3427 windowBounds
	{Rule: 244, Edges: []Edge{{Kind: Call, Target: 3430, Callee: 245}}},                                            // 3428 windowBounds
	{Rule: 244, Edges: []Edge{{Kind: Step, Target: 3428}, {Kind: Step, Target: 3430}}},                             // 3429 windowBounds
	{Rule: 244, Edges: []Edge{{Kind: Step, Target: 3432}}},                                                         // 3430 windowBounds
	{Rule: 244, Edges: []Edge{{Kind: Step, Target: 3423}, {Kind: Step, Target: 3427}}},                             // 3431 windowBounds
	{Rule: 244, Edges: []Edge{{Kind: Step, Target: 489}}},                                                          // 3432 windowBounds
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3434, Callee: 163}}},                                            // 3433 messageBound
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3435, Set: 310}}},                                             // 3434 messageBound
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 491}}},                                                          // 3435 messageBound
	{Rule: 246, Edges: []Edge{{Kind: Call, Target: 3438, Callee: 164}}},                                            // 3436 durationBound
	{Rule: 246, Edges: []Edge{{Kind: Accept, Target: 3439, Set: 311}}},                                             // 3437 durationBound
	{Rule: 246, Edges: []Edge{{Kind: Step, Target: 3437}, {Kind: Step, Target: 3439}}},                             // 3438 durationBound
	{Rule: 246, Edges: []Edge{{Kind: Step, Target: 493}}},                                                          // 3439 durationBound
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3441, Set: 183}}},                                             // 3440 createCorrelator
	{Rule: 247, Edges: []Edge{{Kind: Call, Target: 3442, Callee: 364}}},                                            // 3441 createCorrelator
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3443, Set: 312}}},                                             // 3442 createCorrelator
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3444, Set: 31}}},                                              // 3443 createCorrelator
	{Rule: 247, Edges: []Edge{{Kind: Call, Target: 3445, Callee: 178}}},                                            // 3444 createCorrelator
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3446, Set: 313}}},                                             // 3445 createCorrelator
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3447, Set: 31}}},                                              // 3446 createCorrelator
	{Rule: 247, Edges: []Edge{{Kind: Call, Target: 3448, Callee: 178}}},                                            // 3447 createCorrelator
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3449, Set: 314}}},                                             // 3448 createCorrelator
	{Rule: 247, Edges: []Edge{{Kind: Call, Target: 3450, Callee: 182}}},                                            // 3449 createCorrelator
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3451, Set: 315}}},                                             // 3450 createCorrelator
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3452, Set: 316}}},                                             // 3451 createCorrelator
	{Rule: 247, Edges: []Edge{{Kind: Call, Target: 3453, Callee: 224}}},                                            // 3452 createCorrelator
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3454, Set: 33}}},                                              // 3453 createCorrelator
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3455, Set: 317}}},                                             // 3454 createCorrelator
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3456, Set: 119}}},                                             // 3455 createCorrelator
	{Rule: 247, Edges: []Edge{{Kind: Call, Target: 3457, Callee: 248}}},                                            // 3456 createCorrelator
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3458, Set: 42}}},                                              // 3457 createCorrelator
	{Rule: 247, Edges: []Edge{{Kind: Call, Target: 3460, Callee: 248}}},                                            // 3458 createCorrelator
	{Rule: 247, Edges: []Edge{{Kind: Call, Target: 3461, Callee: 183}}},                                            // 3459 createCorrelator
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3459}, {Kind: Step, Target: 3461}}},                             // 3460 createCorrelator
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3465}}},                                                         // 3461 createCorrelator
	{Rule: 247, Edges: []Edge{{Kind: Call, Target: 3464, Callee: 184}}},                                            // 3462 createCorrelator
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3462}}},                                                         // 3463 createCorrelator
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3467}}},                                                         // 3464 createCorrelator
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3463}, {Kind: Step, Target: 3466}}},                             // 3465 createCorrelator
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3469}}},                                                         // 3466 createCorrelator
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3465}}},                                                         // 3467 createCorrelator
	{Rule: 247, Edges: []Edge{{Kind: Call, Target: 3470, Callee: 208}}},                                            // 3468 createCorrelator
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3468}}},                                                         // 3469 createCorrelator
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3471}}},                                                         // 3470 createCorrelator
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3469}, {Kind: Step, Target: 3472}}},                             // 3471 createCorrelator
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 495}}},                                                          // 3472 createCorrelator
	{Rule: 248, Edges: []Edge{{Kind: Accept, Target: 3478, Set: 53}}},                                              // 3473 timeoutAction
	{Rule: 248, Edges: []Edge{{Kind: Accept, Target: 3475, Set: 124}}},                                             // 3474 timeoutAction
	{Rule: 248, Edges: []Edge{{Kind: Accept, Target: 3476, Set: 29}}},                                              // 3475 timeoutAction
	{Rule: 248, Edges: []Edge{{Kind: Call, Target: 3478, Callee: 379}}},                                            // 3476 timeoutAction
	{Rule: 248, Edges: []Edge{{Kind: Step, Target: 3473}, {Kind: Step, Target: 3474}}},                             // 3477 timeoutAction
	{Rule: 248, Edges: []Edge{{Kind: Step, Target: 497}}},                                                          // 3478 timeoutAction
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3480, Set: 102}}},                                             // 3479 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3481, Callee: 364}}},                                            // 3480 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3482, Set: 31}}},                                              // 3481 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3484, Callee: 178}}},                                            // 3482 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3485, Callee: 181}}},                                            // 3483 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3483}, {Kind: Step, Target: 3485}}},                             // 3484 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3486}}},                                                         // 3485 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3487, Set: 73}}},                                              // 3486 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3488, Callee: 170}}},                                            // 3487 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3489, Set: 318}}},                                             // 3488 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3490, Set: 21}}},                                              // 3489 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3491, Set: 319}}},                                             // 3490 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3492, Set: 266}}},                                             // 3491 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3497, Callee: 250}}},                                            // 3492 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3494, Set: 42}}},                                              // 3493 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3496, Callee: 250}}},                                            // 3494 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3493}}},                                                         // 3495 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3499}}},                                                         // 3496 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3495}, {Kind: Step, Target: 3498}}},                             // 3497 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3501}}},                                                         // 3498 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3497}}},                                                         // 3499 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3502, Set: 42}}},                                              // 3500 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3500}, {Kind: Step, Target: 3502}}},                             // 3501 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3503}}},                                                         // 3502 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3504, Set: 267}}},                                             // 3503 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3505, Set: 320}}},                                             // 3504 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3506, Set: 40}}},                                              // 3505 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3507, Set: 266}}},                                             // 3506 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3512, Callee: 251}}},                                            // 3507 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3509, Set: 42}}},                                              // 3508 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3511, Callee: 251}}},                                            // 3509 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3508}}},                                                         // 3510 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3514}}},                                                         // 3511 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3510}, {Kind: Step, Target: 3513}}},                             // 3512 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3516}}},                                                         // 3513 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3512}}},                                                         // 3514 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3517, Set: 42}}},                                              // 3515 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3515}, {Kind: Step, Target: 3517}}},                             // 3516 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3518}}},                                                         // 3517 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3520, Set: 267}}},                                             // 3518 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3521, Callee: 183}}},                                            // 3519 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3519}, {Kind: Step, Target: 3521}}},                             // 3520 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3525}}},                                                         // 3521 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3524, Callee: 184}}},                                            // 3522 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3522}}},                                                         // 3523 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3527}}},                                                         // 3524 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3523}, {Kind: Step, Target: 3526}}},                             // 3525 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3529}}},                                                         // 3526 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3525}}},                                                         // 3527 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3530, Callee: 203}}},                                            // 3528 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3528}}},                                                         // 3529 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3531}}},                                                         // 3530 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3529}, {Kind: Step, Target: 3532}}},                             // 3531 createInferencer
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 499}}},                                                          // 3532 createInferencer
	{Rule: 250, Edges: []Edge{{Kind: Call, Target: 3534, Callee: 251}}},                                            // 3533 tensorInput
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3535, Set: 200}}},                                             // 3534 tensorInput
	{Rule: 250, Edges: []Edge{{Kind: Call, Target: 3536, Callee: 138}}},                                            // 3535 tensorInput
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 501}}},                                                          // 3536 tensorInput
	{Rule: 251, Edges: []Edge{{Kind: Accept, Target: 3538, Set: 21}}},                                              // 3537 tensorDeclaration
	{Rule: 251, Edges: []Edge{{Kind: Accept, Target: 3539, Set: 321}}},                                             // 3538 tensorDeclaration
	{Rule: 251, Edges: []Edge{{Kind: Accept, Target: 3540, Set: 322}}},                                             // 3539 tensorDeclaration
	{Rule: 251, Edges: []Edge{{Kind: Accept, Target: 3541, Set: 47}}},                                              // 3540 tensorDeclaration
	{Rule: 251, Edges: []Edge{{Kind: Accept, Target: 3542, Set: 323}}},                                             // 3541 tensorDeclaration
	{Rule: 251, Edges: []Edge{{Kind: Accept, Target: 3543, Set: 48}}},                                              // 3542 tensorDeclaration
	{Rule: 251, Edges: []Edge{{Kind: Accept, Target: 3552, Set: 245}}},                                             // 3543 tensorDeclaration
	{Rule: 251, Edges: []Edge{{Kind: Call, Target: 3549, Callee: 252}}},                                            // 3544 tensorDeclaration
	{Rule: 251, Edges: []Edge{{Kind: Accept, Target: 3546, Set: 42}}},                                              // 3545 tensorDeclaration
	{Rule: 251, Edges: []Edge{{Kind: Call, Target: 3548, Callee: 252}}},                                            // 3546 tensorDeclaration
	{Rule: 251, Edges: []Edge{{Kind: Step, Target: 3545}}},                                                         // 3547 tensorDeclaration
	{Rule: 251, Edges: []Edge{{Kind: Step, Target: 3551}}},                                                         // 3548 tensorDeclaration
	{Rule: 251, Edges: []Edge{{Kind: Step, Target: 3547}, {Kind: Step, Target: 3550}}},                             // 3549 tensorDeclaration
	{Rule: 251, Edges: []Edge{{Kind: Step, Target: 3553}}},                                                         // 3550 tensorDeclaration
	{Rule: 251, Edges: []Edge{{Kind: Step, Target: 3549}}},                                                         // 3551 tensorDeclaration
	{Rule: 251, Edges: []Edge{{Kind: Step, Target: 3544}, {Kind: Step, Target: 3553}}},                             // 3552 tensorDeclaration
	{Rule: 251, Edges: []Edge{{Kind: Step, Target: 3554}}},                                                         // 3553 tensorDeclaration
	{Rule: 251, Edges: []Edge{{Kind: Accept, Target: 3555, Set: 246}}},                                             // 3554 tensorDeclaration
	{Rule: 251, Edges: []Edge{{Kind: Step, Target: 503}}},                                                          // 3555 tensorDeclaration
	{Rule: 252, Edges: []Edge{{Kind: Call, Target: 3560, Callee: 34}}},                                             // 3556 tensorDimension
	{Rule: 252, Edges: []Edge{{Kind: Accept, Target: 3560, Set: 324}}},                                             // 3557 tensorDimension
	{Rule: 252, Edges: []Edge{{Kind: Accept, Target: 3560, Set: 173}}},                                             // 3558 tensorDimension
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 3556}, {Kind: Step, Target: 3557}, {Kind: Step, Target: 3558}}}, // 3559 tensorDimension
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 505}}},                                                          // 3560 tensorDimension
	{Rule: 253, Edges: []Edge{{Kind: Accept, Target: 3562, Set: 103}}},                                             // 3561 createWasm
	{Rule: 253, Edges: []Edge{{Kind: Accept, Target: 3563, Set: 104}}},                                             // 3562 createWasm
	{Rule: 253, Edges: []Edge{{Kind: Call, Target: 3564, Callee: 364}}},                                            // 3563 createWasm
	{Rule: 253, Edges: []Edge{{Kind: Accept, Target: 3565, Set: 31}}},                                              // 3564 createWasm
	{Rule: 253, Edges: []Edge{{Kind: Call, Target: 3567, Callee: 178}}},                                            // 3565 createWasm
	{Rule: 253, Edges: []Edge{{Kind: Call, Target: 3568, Callee: 181}}},                                            // 3566 createWasm
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 3566}, {Kind: Step, Target: 3568}}},                             // 3567 createWasm
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 3569}}},                                                         // 3568 createWasm
	{Rule: 253, Edges: []Edge{{Kind: Accept, Target: 3570, Set: 73}}},                                              // 3569 createWasm
	{Rule: 253, Edges: []Edge{{Kind: Call, Target: 3571, Callee: 170}}},                                            // 3570 createWasm
	{Rule: 253, Edges: []Edge{{Kind: Accept, Target: 3572, Set: 318}}},                                             // 3571 createWasm
	{Rule: 253, Edges: []Edge{{Kind: Accept, Target: 3573, Set: 21}}},                                              // 3572 createWasm
	{Rule: 253, Edges: []Edge{{Kind: Accept, Target: 3574, Set: 86}}},                                              // 3573 createWasm
	{Rule: 253, Edges: []Edge{{Kind: Accept, Target: 3575, Set: 87}}},                                              // 3574 createWasm
	{Rule: 253, Edges: []Edge{{Kind: Call, Target: 3576, Callee: 162}}},                                            // 3575 createWasm
	{Rule: 253, Edges: []Edge{{Kind: Accept, Target: 3577, Set: 86}}},                                              // 3576 createWasm
	{Rule: 253, Edges: []Edge{{Kind: Accept, Target: 3578, Set: 325}}},                                             // 3577 createWasm
	{Rule: 253, Edges: []Edge{{Kind: Call, Target: 3580, Callee: 166}}},                                            // 3578 createWasm
	{Rule: 253, Edges: []Edge{{Kind: Call, Target: 3581, Callee: 183}}},                                            // 3579 createWasm
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 3579}, {Kind: Step, Target: 3581}}},                             // 3580 createWasm
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 3585}}},                                                         // 3581 createWasm
	{Rule: 253, Edges: []Edge{{Kind: Call, Target: 3584, Callee: 184}}},                                            // 3582 createWasm
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 3582}}},                                                         // 3583 createWasm
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 3587}}},                                                         // 3584 createWasm
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 3583}, {Kind: Step, Target: 3586}}},                             // 3585 createWasm
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 3589}}},                                                         // 3586 createWasm
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 3585}}},                                                         // 3587 createWasm
	{Rule: 253, Edges: []Edge{{Kind: Call, Target: 3590, Callee: 210}}},                                            // 3588 createWasm
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 3588}}},                                                         // 3589 createWasm
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 3591}}},                                                         // 3590 createWasm
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 3589}, {Kind: Step, Target: 3592}}},                             // 3591 createWasm
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 3597}}},                                                         // 3592 createWasm
	{Rule: 253, Edges: []Edge{{Kind: Accept, Target: 3594, Set: 33}}},                                              // 3593 createWasm
	{Rule: 253, Edges: []Edge{{Kind: Accept, Target: 3595, Set: 326}}},                                             // 3594 createWasm
	{Rule: 253, Edges: []Edge{{Kind: Accept, Target: 3596, Set: 137}}},                                             // 3595 createWasm
	{Rule: 253, Edges: []Edge{{Kind: Accept, Target: 3598, Set: 327}}},                                             // 3596 createWasm
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 3593}, {Kind: Step, Target: 3598}}},                             // 3597 createWasm
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 3603}}},                                                         // 3598 createWasm
	{Rule: 253, Edges: []Edge{{Kind: Accept, Target: 3600, Set: 33}}},                                              // 3599 createWasm
	{Rule: 253, Edges: []Edge{{Kind: Accept, Target: 3601, Set: 328}}},                                             // 3600 createWasm
	{Rule: 253, Edges: []Edge{{Kind: Accept, Target: 3602, Set: 290}}},                                             // 3601 createWasm
	{Rule: 253, Edges: []Edge{{Kind: Accept, Target: 3604, Set: 294}}},                                             // 3602 createWasm
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 3599}, {Kind: Step, Target: 3604}}},                             // 3603 createWasm
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 507}}},                                                          // 3604 createWasm
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3606, Set: 327}}},                                             // 3605 resetWasm
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3607, Set: 103}}},                                             // 3606 resetWasm
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3608, Set: 104}}},                                             // 3607 resetWasm
	{Rule: 254, Edges: []Edge{{Kind: Call, Target: 3609, Callee: 388}}},                                            // 3608 resetWasm
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3613, Set: 137}}},                                             // 3609 resetWasm
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3611, Set: 38}}},                                              // 3610 resetWasm
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3612, Set: 4}}},                                               // 3611 resetWasm
	{Rule: 254, Edges: []Edge{{Kind: Call, Target: 3614, Callee: 395}}},                                            // 3612 resetWasm
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3610}, {Kind: Step, Target: 3614}}},                             // 3613 resetWasm
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3615}}},                                                         // 3614 resetWasm
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3632, Set: 39}}},                                              // 3615 resetWasm
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3633, Set: 272}}},                                             // 3616 resetWasm
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3618, Set: 277}}},                                             // 3617 resetWasm
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3633, Set: 329}}},                                             // 3618 resetWasm
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3620, Set: 128}}},                                             // 3619 resetWasm
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3621, Set: 330}}},                                             // 3620 resetWasm
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3622, Set: 266}}},                                             // 3621 resetWasm
	{Rule: 254, Edges: []Edge{{Kind: Call, Target: 3627, Callee: 255}}},                                            // 3622 resetWasm
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3624, Set: 42}}},                                              // 3623 resetWasm
	{Rule: 254, Edges: []Edge{{Kind: Call, Target: 3626, Callee: 255}}},                                            // 3624 resetWasm
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3623}}},                                                         // 3625 resetWasm
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3629}}},                                                         // 3626 resetWasm
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3625}, {Kind: Step, Target: 3628}}},                             // 3627 resetWasm
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3630}}},                                                         // 3628 resetWasm
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3627}}},                                                         // 3629 resetWasm
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3631, Set: 267}}},                                             // 3630 resetWasm
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3633}}},                                                         // 3631 resetWasm
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3616}, {Kind: Step, Target: 3617}, {Kind: Step, Target: 3619}}}, // 3632 resetWasm
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 509}}},                                                          // 3633 resetWasm
	{Rule: 255, Edges: []Edge{{Kind: Call, Target: 3635, Callee: 367}}},                                            // 3634 branchValue
	{Rule: 255, Edges: []Edge{{Kind: Accept, Target: 3636, Set: 200}}},                                             // 3635 branchValue
	{Rule: 255, Edges: []Edge{{Kind: Call, Target: 3637, Callee: 256}}},                                            // 3636 branchValue
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 511}}},                                                          // 3637 branchValue
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3639, Set: 331}}},                                             // 3638 signedLiteral
	{Rule: 256, Edges: []Edge{{Kind: Call, Target: 3642, Callee: 257}}},                                            // 3639 signedLiteral
	{Rule: 256, Edges: []Edge{{Kind: Call, Target: 3642, Callee: 169}}},                                            // 3640 signedLiteral
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 3638}, {Kind: Step, Target: 3640}}},                             // 3641 signedLiteral
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 513}}},                                                          // 3642 signedLiteral
	{Rule: 257, Edges: []Edge{{Kind: Accept, Target: 3644, Set: 24}}},                                              // 3643 number
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 515}}},                                                          // 3644 number
	{Rule: 258, Edges: []Edge{{Kind: Accept, Target: 3646, Set: 184}}},                                             // 3645 createGenerator
	{Rule: 258, Edges: []Edge{{Kind: Call, Target: 3647, Callee: 364}}},                                            // 3646 createGenerator
	{Rule: 258, Edges: []Edge{{Kind: Accept, Target: 3648, Set: 73}}},                                              // 3647 createGenerator
	{Rule: 258, Edges: []Edge{{Kind: Accept, Target: 3649, Set: 136}}},                                             // 3648 createGenerator
	{Rule: 258, Edges: []Edge{{Kind: Accept, Target: 3650, Set: 137}}},                                             // 3649 createGenerator
	{Rule: 258, Edges: []Edge{{Kind: Call, Target: 3651, Callee: 379}}},                                            // 3650 createGenerator
	{Rule: 258, Edges: []Edge{{Kind: Accept, Target: 3652, Set: 283}}},                                             // 3651 createGenerator
	{Rule: 258, Edges: []Edge{{Kind: Call, Target: 3654, Callee: 164}}},                                            // 3652 createGenerator
	{Rule: 258, Edges: []Edge{{Kind: Call, Target: 3655, Callee: 183}}},                                            // 3653 createGenerator
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3653}, {Kind: Step, Target: 3655}}},                             // 3654 createGenerator
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3657}}},                                                         // 3655 createGenerator
	{Rule: 258, Edges: []Edge{{Kind: Call, Target: 3658, Callee: 208}}},                                            // 3656 createGenerator
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3656}}},                                                         // 3657 createGenerator
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3659}}},                                                         // 3658 createGenerator
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3657}, {Kind: Step, Target: 3660}}},                             // 3659 createGenerator
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 517}}},                                                          // 3660 createGenerator
	{Rule: 259, Edges: []Edge{{Kind: Accept, Target: 3662, Set: 184}}},                                             // 3661 alterGenerator
	{Rule: 259, Edges: []Edge{{Kind: Call, Target: 3663, Callee: 389}}},                                            // 3662 alterGenerator
	{Rule: 259, Edges: []Edge{{Kind: Call, Target: 3668, Callee: 260}}},                                            // 3663 alterGenerator
	{Rule: 259, Edges: []Edge{{Kind: Accept, Target: 3665, Set: 42}}},                                              // 3664 alterGenerator
	{Rule: 259, Edges: []Edge{{Kind: Call, Target: 3667, Callee: 260}}},                                            // 3665 alterGenerator
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3664}}},                                                         // 3666 alterGenerator
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3670}}},                                                         // 3667 alterGenerator
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3666}, {Kind: Step, Target: 3669}}},                             // 3668 alterGenerator
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 519}}},                                                          // 3669 alterGenerator
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3668}}},                                                         // 3670 alterGenerator
	{Rule: 260, Edges: []Edge{{Kind: Accept, Target: 3672, Set: 16}}},                                              // 3671 generatorOperation
	{Rule: 260, Edges: []Edge{{Kind: Accept, Target: 3673, Set: 136}}},                                             // 3672 generatorOperation
	{Rule: 260, Edges: []Edge{{Kind: Accept, Target: 3674, Set: 137}}},                                             // 3673 generatorOperation
	{Rule: 260, Edges: []Edge{{Kind: Call, Target: 3688, Callee: 379}}},                                            // 3674 generatorOperation
	{Rule: 260, Edges: []Edge{{Kind: Accept, Target: 3676, Set: 16}}},                                              // 3675 generatorOperation
	{Rule: 260, Edges: []Edge{{Kind: Accept, Target: 3677, Set: 283}}},                                             // 3676 generatorOperation
	{Rule: 260, Edges: []Edge{{Kind: Call, Target: 3688, Callee: 164}}},                                            // 3677 generatorOperation
	{Rule: 260, Edges: []Edge{{Kind: Accept, Target: 3679, Set: 16}}},                                              // 3678 generatorOperation
	{Rule: 260, Edges: []Edge{{Kind: Call, Target: 3688, Callee: 183}}},                                            // 3679 generatorOperation
	{Rule: 260, Edges: []Edge{{Kind: Accept, Target: 3681, Set: 296}}},                                             // 3680 generatorOperation
	{Rule: 260, Edges: []Edge{{Kind: Accept, Target: 3682, Set: 297}}},                                             // 3681 generatorOperation
	{Rule: 260, Edges: []Edge{{Kind: Call, Target: 3688, Callee: 213}}},                                            // 3682 generatorOperation
	{Rule: 260, Edges: []Edge{{Kind: Accept, Target: 3684, Set: 53}}},                                              // 3683 generatorOperation
	{Rule: 260, Edges: []Edge{{Kind: Accept, Target: 3685, Set: 297}}},                                             // 3684 generatorOperation
	{Rule: 260, Edges: []Edge{{Kind: Accept, Target: 3686, Set: 29}}},                                              // 3685 generatorOperation
	{Rule: 260, Edges: []Edge{{Kind: Call, Target: 3688, Callee: 379}}},                                            // 3686 generatorOperation
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 3671}, {Kind: Step, Target: 3675}, {Kind: Step, Target: 3678}, {Kind: Step, Target: 3680}, {Kind: Step, Target: 3683}}}, // 3687 generatorOperation
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 521}}},                                                          // 3688 generatorOperation
	{Rule: 261, Edges: []Edge{{Kind: Call, Target: 3691, Callee: 306}}},                                            // 3689 createIngestor
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3689}, {Kind: Step, Target: 3691}}},                             // 3690 createIngestor
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3692}}},                                                         // 3691 createIngestor
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3693, Set: 176}}},                                             // 3692 createIngestor
	{Rule: 261, Edges: []Edge{{Kind: Call, Target: 3694, Callee: 364}}},                                            // 3693 createIngestor
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3695, Set: 31}}},                                              // 3694 createIngestor
	{Rule: 261, Edges: []Edge{{Kind: Call, Target: 3697, Callee: 264}}},                                            // 3695 createIngestor
	{Rule: 261, Edges: []Edge{{Kind: Call, Target: 3698, Callee: 269}}},                                            // 3696 createIngestor
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3696}, {Kind: Step, Target: 3698}}},                             // 3697 createIngestor
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3700}}},                                                         // 3698 createIngestor
	{Rule: 261, Edges: []Edge{{Kind: Call, Target: 3701, Callee: 181}}},                                            // 3699 createIngestor
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3699}, {Kind: Step, Target: 3701}}},                             // 3700 createIngestor
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3703}}},                                                         // 3701 createIngestor
	{Rule: 261, Edges: []Edge{{Kind: Call, Target: 3704, Callee: 205}}},                                            // 3702 createIngestor
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3702}}},                                                         // 3703 createIngestor
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3705}}},                                                         // 3704 createIngestor
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3703}, {Kind: Step, Target: 3706}}},                             // 3705 createIngestor
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3708}}},                                                         // 3706 createIngestor
	{Rule: 261, Edges: []Edge{{Kind: Call, Target: 3709, Callee: 262}}},                                            // 3707 createIngestor
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3707}, {Kind: Step, Target: 3709}}},                             // 3708 createIngestor
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 523}}},                                                          // 3709 createIngestor
	{Rule: 262, Edges: []Edge{{Kind: Accept, Target: 3711, Set: 33}}},                                              // 3710 ingestError
	{Rule: 262, Edges: []Edge{{Kind: Accept, Target: 3712, Set: 293}}},                                             // 3711 ingestError
	{Rule: 262, Edges: []Edge{{Kind: Accept, Target: 3716, Set: 290}}},                                             // 3712 ingestError
	{Rule: 262, Edges: []Edge{{Kind: Accept, Target: 3717, Set: 291}}},                                             // 3713 ingestError
	{Rule: 262, Edges: []Edge{{Kind: Accept, Target: 3717, Set: 292}}},                                             // 3714 ingestError
	{Rule: 262, Edges: []Edge{{Kind: Call, Target: 3717, Callee: 263}}},                                            // 3715 ingestError
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3713}, {Kind: Step, Target: 3714}, {Kind: Step, Target: 3715}}}, // 3716 ingestError
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 525}}},                                                          // 3717 ingestError
	{Rule: 263, Edges: []Edge{{Kind: Accept, Target: 3719, Set: 124}}},                                             // 3718 generalRoute
	{Rule: 263, Edges: []Edge{{Kind: Accept, Target: 3720, Set: 29}}},                                              // 3719 generalRoute
	{Rule: 263, Edges: []Edge{{Kind: Call, Target: 3730, Callee: 379}}},                                            // 3720 generalRoute
	{Rule: 263, Edges: []Edge{{Kind: Accept, Target: 3722, Set: 16}}},                                              // 3721 generalRoute
	{Rule: 263, Edges: []Edge{{Kind: Call, Target: 3727, Callee: 201}}},                                            // 3722 generalRoute
	{Rule: 263, Edges: []Edge{{Kind: Accept, Target: 3724, Set: 42}}},                                              // 3723 generalRoute
	{Rule: 263, Edges: []Edge{{Kind: Call, Target: 3726, Callee: 201}}},                                            // 3724 generalRoute
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 3723}}},                                                         // 3725 generalRoute
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 3729}}},                                                         // 3726 generalRoute
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 3725}, {Kind: Step, Target: 3728}}},                             // 3727 generalRoute
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 3731}}},                                                         // 3728 generalRoute
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 3727}}},                                                         // 3729 generalRoute
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 3721}, {Kind: Step, Target: 3731}}},                             // 3730 generalRoute
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 527}}},                                                          // 3731 generalRoute
	{Rule: 264, Edges: []Edge{{Kind: Call, Target: 3735, Callee: 270}}},                                            // 3732 ingestOrigin
	{Rule: 264, Edges: []Edge{{Kind: Call, Target: 3735, Callee: 276}}},                                            // 3733 ingestOrigin
	{Rule: 264, Edges: []Edge{{Kind: Step, Target: 3732}, {Kind: Step, Target: 3733}}},                             // 3734 ingestOrigin
	{Rule: 264, Edges: []Edge{{Kind: Step, Target: 3737}}},                                                         // 3735 ingestOrigin
	{Rule: 264, Edges: []Edge{{Kind: Call, Target: 3738, Callee: 304}}},                                            // 3736 ingestOrigin
	{Rule: 264, Edges: []Edge{{Kind: Step, Target: 3736}, {Kind: Step, Target: 3738}}},                             // 3737 ingestOrigin
	{Rule: 264, Edges: []Edge{{Kind: Step, Target: 3739}}},                                                         // 3738 ingestOrigin
	{Rule: 264, Edges: []Edge{{Kind: Call, Target: 3740, Callee: 265}}},                                            // 3739 ingestOrigin
	{Rule: 264, Edges: []Edge{{Kind: Step, Target: 3746}}},                                                         // 3740 ingestOrigin
	{Rule: 264, Edges: []Edge{{Kind: Call, Target: 3743, Callee: 293}}},                                            // 3741 ingestOrigin
	{Rule: 264, Edges: []Edge{{Kind: Call, Target: 3744, Callee: 304}}},                                            // 3742 ingestOrigin
	{Rule: 264, Edges: []Edge{{Kind: Step, Target: 3742}, {Kind: Step, Target: 3744}}},                             // 3743 ingestOrigin
	{Rule: 264, Edges: []Edge{{Kind: Step, Target: 3746}}},                                                         // 3744 ingestOrigin
	{Rule: 264, Edges: []Edge{{Kind: Step, Target: 3734}, {Kind: Step, Target: 3741}}},                             // 3745 ingestOrigin
	{Rule: 264, Edges: []Edge{{Kind: Step, Target: 529}}},                                                          // 3746 ingestOrigin
	{Rule: 265, Edges: []Edge{{Kind: Accept, Target: 3783, Set: 332}}},                                             // 3747 decoding
	{Rule: 265, Edges: []Edge{{Kind: Accept, Target: 3749, Set: 73}}},                                              // 3748 decoding
	{Rule: 265, Edges: []Edge{{Kind: Call, Target: 3784, Callee: 372}}},                                            // 3749 decoding
	{Rule: 265, Edges: []Edge{{Kind: Accept, Target: 3752, Set: 68}}},                                              // 3750 decoding
	{Rule: 265, Edges: []Edge{{Kind: Accept, Target: 3753, Set: 333}}},                                             // 3751 decoding
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3751}, {Kind: Step, Target: 3753}}},                             // 3752 decoding
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3754}}},                                                         // 3753 decoding
	{Rule: 265, Edges: []Edge{{Kind: Accept, Target: 3755, Set: 41}}},                                              // 3754 decoding
	{Rule: 265, Edges: []Edge{{Kind: Call, Target: 3760, Callee: 266}}},                                            // 3755 decoding
	{Rule: 265, Edges: []Edge{{Kind: Accept, Target: 3757, Set: 42}}},                                              // 3756 decoding
	{Rule: 265, Edges: []Edge{{Kind: Call, Target: 3759, Callee: 266}}},                                            // 3757 decoding
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3756}}},                                                         // 3758 decoding
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3762}}},                                                         // 3759 decoding
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3758}, {Kind: Step, Target: 3761}}},                             // 3760 decoding
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3764}}},                                                         // 3761 decoding
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3760}}},                                                         // 3762 decoding
	{Rule: 265, Edges: []Edge{{Kind: Accept, Target: 3765, Set: 42}}},                                              // 3763 decoding
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3763}, {Kind: Step, Target: 3765}}},                             // 3764 decoding
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3766}}},                                                         // 3765 decoding
	{Rule: 265, Edges: []Edge{{Kind: Accept, Target: 3767, Set: 43}}},                                              // 3766 decoding
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3784}}},                                                         // 3767 decoding
	{Rule: 265, Edges: []Edge{{Kind: Call, Target: 3769, Callee: 57}}},                                             // 3768 decoding
	{Rule: 265, Edges: []Edge{{Kind: Accept, Target: 3770, Set: 41}}},                                              // 3769 decoding
	{Rule: 265, Edges: []Edge{{Kind: Call, Target: 3775, Callee: 267}}},                                            // 3770 decoding
	{Rule: 265, Edges: []Edge{{Kind: Accept, Target: 3772, Set: 42}}},                                              // 3771 decoding
	{Rule: 265, Edges: []Edge{{Kind: Call, Target: 3774, Callee: 267}}},                                            // 3772 decoding
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3771}}},                                                         // 3773 decoding
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3777}}},                                                         // 3774 decoding
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3773}, {Kind: Step, Target: 3776}}},                             // 3775 decoding
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3779}}},                                                         // 3776 decoding
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3775}}},                                                         // 3777 decoding
	{Rule: 265, Edges: []Edge{{Kind: Accept, Target: 3780, Set: 42}}},                                              // 3778 decoding
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3778}, {Kind: Step, Target: 3780}}},                             // 3779 decoding
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3781}}},                                                         // 3780 decoding
	{Rule: 265, Edges: []Edge{{Kind: Accept, Target: 3782, Set: 43}}},                                              // 3781 decoding
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3784}}},                                                         // 3782 decoding
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3748}, {Kind: Step, Target: 3750}, {Kind: Step, Target: 3768}}}, // 3783 decoding
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 531}}},                                                          // 3784 decoding
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3786, Callee: 366}}},                                            // 3785 placedField
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3790, Callee: 32}}},                                             // 3786 placedField
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3789, Callee: 268}}},                                            // 3787 placedField
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 3787}}},                                                         // 3788 placedField
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 3792}}},                                                         // 3789 placedField
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 3788}, {Kind: Step, Target: 3791}}},                             // 3790 placedField
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 3800}}},                                                         // 3791 placedField
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 3790}}},                                                         // 3792 placedField
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3797, Callee: 40}}},                                             // 3793 placedField
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3796, Callee: 268}}},                                            // 3794 placedField
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 3794}}},                                                         // 3795 placedField
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 3799}}},                                                         // 3796 placedField
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 3795}, {Kind: Step, Target: 3798}}},                             // 3797 placedField
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 3801}}},                                                         // 3798 placedField
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 3797}}},                                                         // 3799 placedField
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 3793}, {Kind: Step, Target: 3801}}},                             // 3800 placedField
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 533}}},                                                          // 3801 placedField
	{Rule: 267, Edges: []Edge{{Kind: Call, Target: 3803, Callee: 366}}},                                            // 3802 decodedField
	{Rule: 267, Edges: []Edge{{Kind: Call, Target: 3807, Callee: 32}}},                                             // 3803 decodedField
	{Rule: 267, Edges: []Edge{{Kind: Call, Target: 3806, Callee: 268}}},                                            // 3804 decodedField
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 3804}}},                                                         // 3805 decodedField
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 3809}}},                                                         // 3806 decodedField
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 3805}, {Kind: Step, Target: 3808}}},                             // 3807 decodedField
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 535}}},                                                          // 3808 decodedField
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 3807}}},                                                         // 3809 decodedField
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3815, Set: 44}}},                                              // 3810 fieldOption
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3815, Set: 45}}},                                              // 3811 fieldOption
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3813, Set: 89}}},                                              // 3812 fieldOption
	{Rule: 268, Edges: []Edge{{Kind: Call, Target: 3815, Callee: 64}}},                                             // 3813 fieldOption
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 3810}, {Kind: Step, Target: 3811}, {Kind: Step, Target: 3812}}}, // 3814 fieldOption
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 537}}},                                                          // 3815 fieldOption
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3820, Set: 140}}},                                             // 3816 timestamp
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3821, Set: 20}}},                                              // 3817 timestamp
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3819, Set: 19}}},                                              // 3818 timestamp
	{Rule: 269, Edges: []Edge{{Kind: Call, Target: 3821, Callee: 367}}},                                            // 3819 timestamp
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3817}, {Kind: Step, Target: 3818}}},                             // 3820 timestamp
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 539}}},                                                          // 3821 timestamp
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3838, Callee: 271}}},                                            // 3822 ingestSource
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3838, Callee: 274}}},                                            // 3823 ingestSource
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3838, Callee: 275}}},                                            // 3824 ingestSource
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3838, Callee: 278}}},                                            // 3825 ingestSource
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3838, Callee: 281}}},                                            // 3826 ingestSource
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3838, Callee: 282}}},                                            // 3827 ingestSource
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3838, Callee: 283}}},                                            // 3828 ingestSource
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3838, Callee: 284}}},                                            // 3829 ingestSource
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3838, Callee: 285}}},                                            // 3830 ingestSource
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3838, Callee: 289}}},                                            // 3831 ingestSource
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3838, Callee: 290}}},                                            // 3832 ingestSource
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3838, Callee: 291}}},                                            // 3833 ingestSource
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3838, Callee: 292}}},                                            // 3834 ingestSource
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3838, Callee: 286}}},                                            // 3835 ingestSource
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3838, Callee: 287}}},                                            // 3836 ingestSource
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3822}, {Kind: Step, Target: 3823}, {Kind: Step, Target: 3824}, {Kind: Step, Target: 3825}, {Kind: Step, Target: 3826}, {Kind: Step, Target: 3827}, {Kind: Step, Target: 3828}, {Kind: Step, Target: 3829}, {Kind: Step, Target: 3830}, {Kind: Step, Target: 3831}, {Kind: Step, Target: 3832}, {Kind: Step, Target: 3833}, {Kind: Step, Target: 3834}, {Kind: Step, Target: 3835}, {Kind: Step, Target: 3836}}}, // 3837 ingestSource
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 541}}},                                                                                      // 3838 ingestSource
	{Rule: 271, Edges: []Edge{{Kind: Accept, Target: 3840, Set: 141}}},                                                                         // 3839 kafkaSource
	{Rule: 271, Edges: []Edge{{Kind: Call, Target: 3841, Callee: 374}}},                                                                        // 3840 kafkaSource
	{Rule: 271, Edges: []Edge{{Kind: Accept, Target: 3842, Set: 334}}},                                                                         // 3841 kafkaSource
	{Rule: 271, Edges: []Edge{{Kind: Call, Target: 3843, Callee: 168}}},                                                                        // 3842 kafkaSource
	{Rule: 271, Edges: []Edge{{Kind: Accept, Target: 3844, Set: 304}}},                                                                         // 3843 kafkaSource
	{Rule: 271, Edges: []Edge{{Kind: Accept, Target: 3845, Set: 139}}},                                                                         // 3844 kafkaSource
	{Rule: 271, Edges: []Edge{{Kind: Call, Target: 3847, Callee: 273}}},                                                                        // 3845 kafkaSource
	{Rule: 271, Edges: []Edge{{Kind: Call, Target: 3848, Callee: 295}}},                                                                        // 3846 kafkaSource
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 3846}, {Kind: Step, Target: 3848}}},                                                         // 3847 kafkaSource
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 3850}}},                                                                                     // 3848 kafkaSource
	{Rule: 271, Edges: []Edge{{Kind: Call, Target: 3851, Callee: 272}}},                                                                        // 3849 kafkaSource
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 3849}, {Kind: Step, Target: 3851}}},                                                         // 3850 kafkaSource
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 3854}}},                                                                                     // 3851 kafkaSource
	{Rule: 271, Edges: []Edge{{Kind: Accept, Target: 3853, Set: 61}}},                                                                          // 3852 kafkaSource
	{Rule: 271, Edges: []Edge{{Kind: Call, Target: 3855, Callee: 296}}},                                                                        // 3853 kafkaSource
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 3852}, {Kind: Step, Target: 3855}}},                                                         // 3854 kafkaSource
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 543}}},                                                                                      // 3855 kafkaSource
	{Rule: 272, Edges: []Edge{{Kind: Accept, Target: 3857, Set: 33}}},                                                                          // 3856 tombstoneRule
	{Rule: 272, Edges: []Edge{{Kind: Accept, Target: 3858, Set: 335}}},                                                                         // 3857 tombstoneRule
	{Rule: 272, Edges: []Edge{{Kind: Accept, Target: 3859, Set: 336}}},                                                                         // 3858 tombstoneRule
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 545}}},                                                                                      // 3859 tombstoneRule
	{Rule: 273, Edges: []Edge{{Kind: Accept, Target: 3861, Set: 337}}},                                                                         // 3860 kafkaOffset
	{Rule: 273, Edges: []Edge{{Kind: Accept, Target: 3862, Set: 306}}},                                                                         // 3861 kafkaOffset
	{Rule: 273, Edges: []Edge{{Kind: Call, Target: 3865, Callee: 168}}},                                                                        // 3862 kafkaOffset
	{Rule: 273, Edges: []Edge{{Kind: Accept, Target: 3865, Set: 4}}},                                                                           // 3863 kafkaOffset
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3860}, {Kind: Step, Target: 3863}}},                                                         // 3864 kafkaOffset
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 547}}},                                                                                      // 3865 kafkaOffset
	{Rule: 274, Edges: []Edge{{Kind: Accept, Target: 3867, Set: 142}}},                                                                         // 3866 natsSource
	{Rule: 274, Edges: []Edge{{Kind: Call, Target: 3868, Callee: 374}}},                                                                        // 3867 natsSource
	{Rule: 274, Edges: []Edge{{Kind: Accept, Target: 3869, Set: 338}}},                                                                         // 3868 natsSource
	{Rule: 274, Edges: []Edge{{Kind: Call, Target: 3870, Callee: 168}}},                                                                        // 3869 natsSource
	{Rule: 274, Edges: []Edge{{Kind: Accept, Target: 3871, Set: 339}}},                                                                         // 3870 natsSource
	{Rule: 274, Edges: []Edge{{Kind: Accept, Target: 3872, Set: 306}}},                                                                         // 3871 natsSource
	{Rule: 274, Edges: []Edge{{Kind: Call, Target: 3874, Callee: 168}}},                                                                        // 3872 natsSource
	{Rule: 274, Edges: []Edge{{Kind: Call, Target: 3875, Callee: 295}}},                                                                        // 3873 natsSource
	{Rule: 274, Edges: []Edge{{Kind: Step, Target: 3873}, {Kind: Step, Target: 3875}}},                                                         // 3874 natsSource
	{Rule: 274, Edges: []Edge{{Kind: Step, Target: 3878}}},                                                                                     // 3875 natsSource
	{Rule: 274, Edges: []Edge{{Kind: Accept, Target: 3877, Set: 61}}},                                                                          // 3876 natsSource
	{Rule: 274, Edges: []Edge{{Kind: Call, Target: 3879, Callee: 302}}},                                                                        // 3877 natsSource
	{Rule: 274, Edges: []Edge{{Kind: Step, Target: 3876}, {Kind: Step, Target: 3879}}},                                                         // 3878 natsSource
	{Rule: 274, Edges: []Edge{{Kind: Step, Target: 549}}},                                                                                      // 3879 natsSource
	{Rule: 275, Edges: []Edge{{Kind: Accept, Target: 3881, Set: 109}}},                                                                         // 3880 endpointSource
	{Rule: 275, Edges: []Edge{{Kind: Call, Target: 3884, Callee: 376}}},                                                                        // 3881 endpointSource
	{Rule: 275, Edges: []Edge{{Kind: Accept, Target: 3883, Set: 61}}},                                                                          // 3882 endpointSource
	{Rule: 275, Edges: []Edge{{Kind: Call, Target: 3885, Callee: 277}}},                                                                        // 3883 endpointSource
	{Rule: 275, Edges: []Edge{{Kind: Step, Target: 3882}, {Kind: Step, Target: 3885}}},                                                         // 3884 endpointSource
	{Rule: 275, Edges: []Edge{{Kind: Step, Target: 551}}},                                                                                      // 3885 endpointSource
	{Rule: 276, Edges: []Edge{{Kind: Accept, Target: 3887, Set: 109}}},                                                                         // 3886 pathSource
	{Rule: 276, Edges: []Edge{{Kind: Call, Target: 3890, Callee: 76}}},                                                                         // 3887 pathSource
	{Rule: 276, Edges: []Edge{{Kind: Accept, Target: 3889, Set: 33}}},                                                                          // 3888 pathSource
	{Rule: 276, Edges: []Edge{{Kind: Call, Target: 3891, Callee: 375}}},                                                                        // 3889 pathSource
	{Rule: 276, Edges: []Edge{{Kind: Step, Target: 3888}, {Kind: Step, Target: 3891}}},                                                         // 3890 pathSource
	{Rule: 276, Edges: []Edge{{Kind: Step, Target: 3893}}},                                                                                     // 3891 pathSource
	{Rule: 276, Edges: []Edge{{Kind: Call, Target: 3894, Callee: 73}}},                                                                         // 3892 pathSource
	{Rule: 276, Edges: []Edge{{Kind: Step, Target: 3892}, {Kind: Step, Target: 3894}}},                                                         // 3893 pathSource
	{Rule: 276, Edges: []Edge{{Kind: Step, Target: 3897}}},                                                                                     // 3894 pathSource
	{Rule: 276, Edges: []Edge{{Kind: Accept, Target: 3896, Set: 61}}},                                                                          // 3895 pathSource
	{Rule: 276, Edges: []Edge{{Kind: Call, Target: 3898, Callee: 277}}},                                                                        // 3896 pathSource
	{Rule: 276, Edges: []Edge{{Kind: Step, Target: 3895}, {Kind: Step, Target: 3898}}},                                                         // 3897 pathSource
	{Rule: 276, Edges: []Edge{{Kind: Step, Target: 553}}},                                                                                      // 3898 pathSource
	{Rule: 277, Edges: []Edge{{Kind: Call, Target: 3908, Callee: 302}}},                                                                        // 3899 endpointMode
	{Rule: 277, Edges: []Edge{{Kind: Accept, Target: 3902, Set: 287}}},                                                                         // 3900 endpointMode
	{Rule: 277, Edges: []Edge{{Kind: Call, Target: 3903, Callee: 199}}},                                                                        // 3901 endpointMode
	{Rule: 277, Edges: []Edge{{Kind: Step, Target: 3901}, {Kind: Step, Target: 3903}}},                                                         // 3902 endpointMode
	{Rule: 277, Edges: []Edge{{Kind: Step, Target: 3905}}},                                                                                     // 3903 endpointMode
	{Rule: 277, Edges: []Edge{{Kind: Call, Target: 3906, Callee: 197}}},                                                                        // 3904 endpointMode
	{Rule: 277, Edges: []Edge{{Kind: Step, Target: 3904}, {Kind: Step, Target: 3906}}},                                                         // 3905 endpointMode
	{Rule: 277, Edges: []Edge{{Kind: Step, Target: 3908}}},                                                                                     // 3906 endpointMode
	{Rule: 277, Edges: []Edge{{Kind: Step, Target: 3899}, {Kind: Step, Target: 3900}}},                                                         // 3907 endpointMode
	{Rule: 277, Edges: []Edge{{Kind: Step, Target: 555}}},                                                                                      // 3908 endpointMode
	{Rule: 278, Edges: []Edge{{Kind: Accept, Target: 3910, Set: 110}}},                                                                         // 3909 httpSource
	{Rule: 278, Edges: []Edge{{Kind: Call, Target: 3911, Callee: 374}}},                                                                        // 3910 httpSource
	{Rule: 278, Edges: []Edge{{Kind: Accept, Target: 3912, Set: 340}}},                                                                         // 3911 httpSource
	{Rule: 278, Edges: []Edge{{Kind: Call, Target: 3914, Callee: 164}}},                                                                        // 3912 httpSource
	{Rule: 278, Edges: []Edge{{Kind: Call, Target: 3915, Callee: 279}}},                                                                        // 3913 httpSource
	{Rule: 278, Edges: []Edge{{Kind: Step, Target: 3913}, {Kind: Step, Target: 3915}}},                                                         // 3914 httpSource
	{Rule: 278, Edges: []Edge{{Kind: Step, Target: 3917}}},                                                                                     // 3915 httpSource
	{Rule: 278, Edges: []Edge{{Kind: Call, Target: 3918, Callee: 280}}},                                                                        // 3916 httpSource
	{Rule: 278, Edges: []Edge{{Kind: Step, Target: 3916}, {Kind: Step, Target: 3918}}},                                                         // 3917 httpSource
	{Rule: 278, Edges: []Edge{{Kind: Step, Target: 557}}},                                                                                      // 3918 httpSource
	{Rule: 279, Edges: []Edge{{Kind: Accept, Target: 3920, Set: 341}}},                                                                         // 3919 nextPage
	{Rule: 279, Edges: []Edge{{Kind: Accept, Target: 3928, Set: 342}}},                                                                         // 3920 nextPage
	{Rule: 279, Edges: []Edge{{Kind: Accept, Target: 3929, Set: 79}}},                                                                          // 3921 nextPage
	{Rule: 279, Edges: []Edge{{Kind: Accept, Target: 3923, Set: 82}}},                                                                          // 3922 nextPage
	{Rule: 279, Edges: []Edge{{Kind: Accept, Target: 3926, Set: 21}}},                                                                          // 3923 nextPage
	{Rule: 279, Edges: []Edge{{Kind: Accept, Target: 3925, Set: 89}}},                                                                          // 3924 nextPage
	{Rule: 279, Edges: []Edge{{Kind: Accept, Target: 3927, Set: 21}}},                                                                          // 3925 nextPage
	{Rule: 279, Edges: []Edge{{Kind: Step, Target: 3924}, {Kind: Step, Target: 3927}}},                                                         // 3926 nextPage
	{Rule: 279, Edges: []Edge{{Kind: Step, Target: 3929}}},                                                                                     // 3927 nextPage
	{Rule: 279, Edges: []Edge{{Kind: Step, Target: 3921}, {Kind: Step, Target: 3922}}},                                                         // 3928 nextPage
	{Rule: 279, Edges: []Edge{{Kind: Step, Target: 559}}},                                                                                      // 3929 nextPage
	{Rule: 280, Edges: []Edge{{Kind: Accept, Target: 3931, Set: 343}}},                                                                         // 3930 pollCursor
	{Rule: 280, Edges: []Edge{{Kind: Accept, Target: 3932, Set: 82}}},                                                                          // 3931 pollCursor
	{Rule: 280, Edges: []Edge{{Kind: Accept, Target: 3933, Set: 21}}},                                                                          // 3932 pollCursor
	{Rule: 280, Edges: []Edge{{Kind: Accept, Target: 3934, Set: 89}}},                                                                          // 3933 pollCursor
	{Rule: 280, Edges: []Edge{{Kind: Accept, Target: 3935, Set: 21}}},                                                                          // 3934 pollCursor
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 561}}},                                                                                      // 3935 pollCursor
	{Rule: 281, Edges: []Edge{{Kind: Accept, Target: 3937, Set: 145}}},                                                                         // 3936 prometheusSource
	{Rule: 281, Edges: []Edge{{Kind: Call, Target: 3938, Callee: 374}}},                                                                        // 3937 prometheusSource
	{Rule: 281, Edges: []Edge{{Kind: Accept, Target: 3939, Set: 344}}},                                                                         // 3938 prometheusSource
	{Rule: 281, Edges: []Edge{{Kind: Accept, Target: 3940, Set: 21}}},                                                                          // 3939 prometheusSource
	{Rule: 281, Edges: []Edge{{Kind: Accept, Target: 3941, Set: 340}}},                                                                         // 3940 prometheusSource
	{Rule: 281, Edges: []Edge{{Kind: Call, Target: 3942, Callee: 164}}},                                                                        // 3941 prometheusSource
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 563}}},                                                                                      // 3942 prometheusSource
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 3944, Set: 143}}},                                                                         // 3943 pulsarSource
	{Rule: 282, Edges: []Edge{{Kind: Call, Target: 3945, Callee: 374}}},                                                                        // 3944 pulsarSource
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 3946, Set: 334}}},                                                                         // 3945 pulsarSource
	{Rule: 282, Edges: []Edge{{Kind: Call, Target: 3947, Callee: 168}}},                                                                        // 3946 pulsarSource
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 3948, Set: 171}}},                                                                         // 3947 pulsarSource
	{Rule: 282, Edges: []Edge{{Kind: Call, Target: 3950, Callee: 168}}},                                                                        // 3948 pulsarSource
	{Rule: 282, Edges: []Edge{{Kind: Call, Target: 3951, Callee: 295}}},                                                                        // 3949 pulsarSource
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 3949}, {Kind: Step, Target: 3951}}},                                                         // 3950 pulsarSource
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 3954}}},                                                                                     // 3951 pulsarSource
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 3953, Set: 61}}},                                                                          // 3952 pulsarSource
	{Rule: 282, Edges: []Edge{{Kind: Call, Target: 3955, Callee: 296}}},                                                                        // 3953 pulsarSource
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 3952}, {Kind: Step, Target: 3955}}},                                                         // 3954 pulsarSource
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 565}}},                                                                                      // 3955 pulsarSource
	{Rule: 283, Edges: []Edge{{Kind: Accept, Target: 3957, Set: 146}}},                                                                         // 3956 rabbitmqSource
	{Rule: 283, Edges: []Edge{{Kind: Call, Target: 3958, Callee: 374}}},                                                                        // 3957 rabbitmqSource
	{Rule: 283, Edges: []Edge{{Kind: Accept, Target: 3959, Set: 339}}},                                                                         // 3958 rabbitmqSource
	{Rule: 283, Edges: []Edge{{Kind: Call, Target: 3961, Callee: 168}}},                                                                        // 3959 rabbitmqSource
	{Rule: 283, Edges: []Edge{{Kind: Call, Target: 3962, Callee: 295}}},                                                                        // 3960 rabbitmqSource
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 3960}, {Kind: Step, Target: 3962}}},                                                         // 3961 rabbitmqSource
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 3965}}},                                                                                     // 3962 rabbitmqSource
	{Rule: 283, Edges: []Edge{{Kind: Accept, Target: 3964, Set: 61}}},                                                                          // 3963 rabbitmqSource
	{Rule: 283, Edges: []Edge{{Kind: Call, Target: 3966, Callee: 300}}},                                                                        // 3964 rabbitmqSource
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 3963}, {Kind: Step, Target: 3966}}},                                                         // 3965 rabbitmqSource
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 567}}},                                                                                      // 3966 rabbitmqSource
	{Rule: 284, Edges: []Edge{{Kind: Accept, Target: 3968, Set: 150}}},                                                                         // 3967 sqsSource
	{Rule: 284, Edges: []Edge{{Kind: Call, Target: 3969, Callee: 374}}},                                                                        // 3968 sqsSource
	{Rule: 284, Edges: []Edge{{Kind: Accept, Target: 3970, Set: 339}}},                                                                         // 3969 sqsSource
	{Rule: 284, Edges: []Edge{{Kind: Call, Target: 3972, Callee: 168}}},                                                                        // 3970 sqsSource
	{Rule: 284, Edges: []Edge{{Kind: Call, Target: 3973, Callee: 295}}},                                                                        // 3971 sqsSource
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 3971}, {Kind: Step, Target: 3973}}},                                                         // 3972 sqsSource
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 3976}}},                                                                                     // 3973 sqsSource
	{Rule: 284, Edges: []Edge{{Kind: Accept, Target: 3975, Set: 61}}},                                                                          // 3974 sqsSource
	{Rule: 284, Edges: []Edge{{Kind: Call, Target: 3977, Callee: 300}}},                                                                        // 3975 sqsSource
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 3974}, {Kind: Step, Target: 3977}}},                                                         // 3976 sqsSource
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 569}}},                                                                                      // 3977 sqsSource
	{Rule: 285, Edges: []Edge{{Kind: Accept, Target: 3979, Set: 147}}},                                                                         // 3978 redisSource
	{Rule: 285, Edges: []Edge{{Kind: Accept, Target: 3980, Set: 345}}},                                                                         // 3979 redisSource
	{Rule: 285, Edges: []Edge{{Kind: Call, Target: 3981, Callee: 374}}},                                                                        // 3980 redisSource
	{Rule: 285, Edges: []Edge{{Kind: Accept, Target: 3982, Set: 346}}},                                                                         // 3981 redisSource
	{Rule: 285, Edges: []Edge{{Kind: Call, Target: 3985, Callee: 168}}},                                                                        // 3982 redisSource
	{Rule: 285, Edges: []Edge{{Kind: Accept, Target: 3984, Set: 61}}},                                                                          // 3983 redisSource
	{Rule: 285, Edges: []Edge{{Kind: Call, Target: 3986, Callee: 302}}},                                                                        // 3984 redisSource
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 3983}, {Kind: Step, Target: 3986}}},                                                         // 3985 redisSource
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 571}}},                                                                                      // 3986 redisSource
	{Rule: 286, Edges: []Edge{{Kind: Accept, Target: 3988, Set: 142}}},                                                                         // 3987 jetStreamSource
	{Rule: 286, Edges: []Edge{{Kind: Accept, Target: 3989, Set: 347}}},                                                                         // 3988 jetStreamSource
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 3990, Callee: 374}}},                                                                        // 3989 jetStreamSource
	{Rule: 286, Edges: []Edge{{Kind: Accept, Target: 3991, Set: 348}}},                                                                         // 3990 jetStreamSource
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 3992, Callee: 168}}},                                                                        // 3991 jetStreamSource
	{Rule: 286, Edges: []Edge{{Kind: Accept, Target: 3993, Set: 337}}},                                                                         // 3992 jetStreamSource
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 3996, Callee: 168}}},                                                                        // 3993 jetStreamSource
	{Rule: 286, Edges: []Edge{{Kind: Accept, Target: 3995, Set: 338}}},                                                                         // 3994 jetStreamSource
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 3997, Callee: 168}}},                                                                        // 3995 jetStreamSource
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 3994}, {Kind: Step, Target: 3997}}},                                                         // 3996 jetStreamSource
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 3999}}},                                                                                     // 3997 jetStreamSource
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 4000, Callee: 295}}},                                                                        // 3998 jetStreamSource
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 3998}, {Kind: Step, Target: 4000}}},                                                         // 3999 jetStreamSource
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 4003}}},                                                                                     // 4000 jetStreamSource
	{Rule: 286, Edges: []Edge{{Kind: Accept, Target: 4002, Set: 61}}},                                                                          // 4001 jetStreamSource
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 4004, Callee: 296}}},                                                                        // 4002 jetStreamSource
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 4001}, {Kind: Step, Target: 4004}}},                                                         // 4003 jetStreamSource
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 573}}},                                                                                      // 4004 jetStreamSource
	{Rule: 287, Edges: []Edge{{Kind: Accept, Target: 4006, Set: 147}}},                                                                         // 4005 redisStreamSource
	{Rule: 287, Edges: []Edge{{Kind: Accept, Target: 4007, Set: 348}}},                                                                         // 4006 redisStreamSource
	{Rule: 287, Edges: []Edge{{Kind: Call, Target: 4008, Callee: 374}}},                                                                        // 4007 redisStreamSource
	{Rule: 287, Edges: []Edge{{Kind: Accept, Target: 4009, Set: 163}}},                                                                         // 4008 redisStreamSource
	{Rule: 287, Edges: []Edge{{Kind: Call, Target: 4010, Callee: 168}}},                                                                        // 4009 redisStreamSource
	{Rule: 287, Edges: []Edge{{Kind: Accept, Target: 4011, Set: 306}}},                                                                         // 4010 redisStreamSource
	{Rule: 287, Edges: []Edge{{Kind: Call, Target: 4013, Callee: 168}}},                                                                        // 4011 redisStreamSource
	{Rule: 287, Edges: []Edge{{Kind: Call, Target: 4014, Callee: 288}}},                                                                        // 4012 redisStreamSource
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 4012}, {Kind: Step, Target: 4014}}},                                                         // 4013 redisStreamSource
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 4016}}},                                                                                     // 4014 redisStreamSource
	{Rule: 287, Edges: []Edge{{Kind: Call, Target: 4017, Callee: 295}}},                                                                        // 4015 redisStreamSource
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 4015}, {Kind: Step, Target: 4017}}},                                                         // 4016 redisStreamSource
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 4020}}},                                                                                     // 4017 redisStreamSource
	{Rule: 287, Edges: []Edge{{Kind: Accept, Target: 4019, Set: 61}}},                                                                          // 4018 redisStreamSource
	{Rule: 287, Edges: []Edge{{Kind: Call, Target: 4021, Callee: 296}}},                                                                        // 4019 redisStreamSource
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 4018}, {Kind: Step, Target: 4021}}},                                                         // 4020 redisStreamSource
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 575}}},                                                                                      // 4021 redisStreamSource
	{Rule: 288, Edges: []Edge{{Kind: Accept, Target: 4023, Set: 52}}},                                                                          // 4022 payloadField
	{Rule: 288, Edges: []Edge{{Kind: Call, Target: 4024, Callee: 168}}},                                                                        // 4023 payloadField
	{Rule: 288, Edges: []Edge{{Kind: Step, Target: 577}}},                                                                                      // 4024 payloadField
	{Rule: 289, Edges: []Edge{{Kind: Accept, Target: 4026, Set: 148}}},                                                                         // 4025 mqttSource
	{Rule: 289, Edges: []Edge{{Kind: Call, Target: 4027, Callee: 374}}},                                                                        // 4026 mqttSource
	{Rule: 289, Edges: []Edge{{Kind: Accept, Target: 4028, Set: 334}}},                                                                         // 4027 mqttSource
	{Rule: 289, Edges: []Edge{{Kind: Call, Target: 4030, Callee: 168}}},                                                                        // 4028 mqttSource
	{Rule: 289, Edges: []Edge{{Kind: Call, Target: 4031, Callee: 295}}},                                                                        // 4029 mqttSource
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 4029}, {Kind: Step, Target: 4031}}},                                                         // 4030 mqttSource
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 4052}}},                                                                                     // 4031 mqttSource
	{Rule: 289, Edges: []Edge{{Kind: Accept, Target: 4033, Set: 349}}},                                                                         // 4032 mqttSource
	{Rule: 289, Edges: []Edge{{Kind: Accept, Target: 4035, Set: 350}}},                                                                         // 4033 mqttSource
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 4032}, {Kind: Step, Target: 4035}}},                                                         // 4034 mqttSource
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 4038}}},                                                                                     // 4035 mqttSource
	{Rule: 289, Edges: []Edge{{Kind: Accept, Target: 4037, Set: 351}}},                                                                         // 4036 mqttSource
	{Rule: 289, Edges: []Edge{{Kind: Call, Target: 4039, Callee: 163}}},                                                                        // 4037 mqttSource
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 4036}, {Kind: Step, Target: 4039}}},                                                         // 4038 mqttSource
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 4042}}},                                                                                     // 4039 mqttSource
	{Rule: 289, Edges: []Edge{{Kind: Accept, Target: 4041, Set: 61}}},                                                                          // 4040 mqttSource
	{Rule: 289, Edges: []Edge{{Kind: Call, Target: 4043, Callee: 297}}},                                                                        // 4041 mqttSource
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 4040}, {Kind: Step, Target: 4043}}},                                                         // 4042 mqttSource
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 4053}}},                                                                                     // 4043 mqttSource
	{Rule: 289, Edges: []Edge{{Kind: Accept, Target: 4045, Set: 349}}},                                                                         // 4044 mqttSource
	{Rule: 289, Edges: []Edge{{Kind: Accept, Target: 4048, Set: 352}}},                                                                         // 4045 mqttSource
	{Rule: 289, Edges: []Edge{{Kind: Accept, Target: 4047, Set: 351}}},                                                                         // 4046 mqttSource
	{Rule: 289, Edges: []Edge{{Kind: Call, Target: 4049, Callee: 163}}},                                                                        // 4047 mqttSource
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 4046}, {Kind: Step, Target: 4049}}},                                                         // 4048 mqttSource
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 4050}}},                                                                                     // 4049 mqttSource
	{Rule: 289, Edges: []Edge{{Kind: Accept, Target: 4051, Set: 61}}},                                                                          // 4050 mqttSource
	{Rule: 289, Edges: []Edge{{Kind: Call, Target: 4053, Callee: 297}}},                                                                        // 4051 mqttSource
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 4034}, {Kind: Step, Target: 4044}}},                                                         // 4052 mqttSource
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 579}}},                                                                                      // 4053 mqttSource
	{Rule: 290, Edges: []Edge{{Kind: Accept, Target: 4055, Set: 149}}},                                                                         // 4054 zeromqSource
	{Rule: 290, Edges: []Edge{{Kind: Call, Target: 4058, Callee: 374}}},                                                                        // 4055 zeromqSource
	{Rule: 290, Edges: []Edge{{Kind: Accept, Target: 4057, Set: 61}}},                                                                          // 4056 zeromqSource
	{Rule: 290, Edges: []Edge{{Kind: Call, Target: 4059, Callee: 302}}},                                                                        // 4057 zeromqSource
	{Rule: 290, Edges: []Edge{{Kind: Step, Target: 4056}, {Kind: Step, Target: 4059}}},                                                         // 4058 zeromqSource
	{Rule: 290, Edges: []Edge{{Kind: Step, Target: 581}}},                                                                                      // 4059 zeromqSource
	{Rule: 291, Edges: []Edge{{Kind: Accept, Target: 4061, Set: 111}}},                                                                         // 4060 websocketsSource
	{Rule: 291, Edges: []Edge{{Kind: Call, Target: 4064, Callee: 374}}},                                                                        // 4061 websocketsSource
	{Rule: 291, Edges: []Edge{{Kind: Accept, Target: 4063, Set: 61}}},                                                                          // 4062 websocketsSource
	{Rule: 291, Edges: []Edge{{Kind: Call, Target: 4065, Callee: 302}}},                                                                        // 4063 websocketsSource
	{Rule: 291, Edges: []Edge{{Kind: Step, Target: 4062}, {Kind: Step, Target: 4065}}},                                                         // 4064 websocketsSource
	{Rule: 291, Edges: []Edge{{Kind: Step, Target: 583}}},                                                                                      // 4065 websocketsSource
	{Rule: 292, Edges: []Edge{{Kind: Accept, Target: 4067, Set: 75}}},                                                                          // 4066 syslogSource
	{Rule: 292, Edges: []Edge{{Kind: Call, Target: 4070, Callee: 374}}},                                                                        // 4067 syslogSource
	{Rule: 292, Edges: []Edge{{Kind: Accept, Target: 4069, Set: 61}}},                                                                          // 4068 syslogSource
	{Rule: 292, Edges: []Edge{{Kind: Call, Target: 4071, Callee: 302}}},                                                                        // 4069 syslogSource
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 4068}, {Kind: Step, Target: 4071}}},                                                         // 4070 syslogSource
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 585}}},                                                                                      // 4071 syslogSource
	{Rule: 293, Edges: []Edge{{Kind: Accept, Target: 4073, Set: 107}}},                                                                         // 4072 clientSource
	{Rule: 293, Edges: []Edge{{Kind: Accept, Target: 4074, Set: 40}}},                                                                          // 4073 clientSource
	{Rule: 293, Edges: []Edge{{Kind: Call, Target: 4076, Callee: 368}}},                                                                        // 4074 clientSource
	{Rule: 293, Edges: []Edge{{Kind: Call, Target: 4077, Callee: 294}}},                                                                        // 4075 clientSource
	{Rule: 293, Edges: []Edge{{Kind: Step, Target: 4075}, {Kind: Step, Target: 4077}}},                                                         // 4076 clientSource
	{Rule: 293, Edges: []Edge{{Kind: Step, Target: 4080}}},                                                                                     // 4077 clientSource
	{Rule: 293, Edges: []Edge{{Kind: Accept, Target: 4079, Set: 61}}},                                                                          // 4078 clientSource
	{Rule: 293, Edges: []Edge{{Kind: Call, Target: 4081, Callee: 329}}},                                                                        // 4079 clientSource
	{Rule: 293, Edges: []Edge{{Kind: Step, Target: 4078}, {Kind: Step, Target: 4081}}},                                                         // 4080 clientSource
	{Rule: 293, Edges: []Edge{{Kind: Step, Target: 587}}},                                                                                      // 4081 clientSource
	{Rule: 294, Edges: []Edge{{Kind: Accept, Target: 4083, Set: 10}}},                                                                          // 4082 requiredUsers
	{Rule: 294, Edges: []Edge{{Kind: Accept, Target: 4084, Set: 26}}},                                                                          // 4083 requiredUsers
	{Rule: 294, Edges: []Edge{{Kind: Call, Target: 4089, Callee: 396}}},                                                                        // 4084 requiredUsers
	{Rule: 294, Edges: []Edge{{Kind: Accept, Target: 4086, Set: 42}}},                                                                          // 4085 requiredUsers
	{Rule: 294, Edges: []Edge{{Kind: Call, Target: 4088, Callee: 396}}},                                                                        // 4086 requiredUsers
	{Rule: 294, Edges: []Edge{{Kind: Step, Target: 4085}}},                                                                                     // 4087 requiredUsers
	{Rule: 294, Edges: []Edge{{Kind: Step, Target: 4091}}},                                                                                     // 4088 requiredUsers
	{Rule: 294, Edges: []Edge{{Kind: Step, Target: 4087}, {Kind: Step, Target: 4090}}},                                                         // 4089 requiredUsers
	{Rule: 294, Edges: []Edge{{Kind: Step, Target: 589}}},                                                                                      // 4090 requiredUsers
	{Rule: 294, Edges: []Edge{{Kind: Step, Target: 4089}}},                                                                                     // 4091 requiredUsers
	{Rule: 295, Edges: []Edge{{Kind: Accept, Target: 4093, Set: 131}}},                                                                         // 4092 instances
	{Rule: 295, Edges: []Edge{{Kind: Call, Target: 4094, Callee: 162}}},                                                                        // 4093 instances
	{Rule: 295, Edges: []Edge{{Kind: Step, Target: 591}}},                                                                                      // 4094 instances
	{Rule: 296, Edges: []Edge{{Kind: Call, Target: 4099, Callee: 298}}},                                                                        // 4095 logMode
	{Rule: 296, Edges: []Edge{{Kind: Call, Target: 4099, Callee: 300}}},                                                                        // 4096 logMode
	{Rule: 296, Edges: []Edge{{Kind: Call, Target: 4099, Callee: 301}}},                                                                        // 4097 logMode
	{Rule: 296, Edges: []Edge{{Kind: Step, Target: 4095}, {Kind: Step, Target: 4096}, {Kind: Step, Target: 4097}}},                             // 4098 logMode
	{Rule: 296, Edges: []Edge{{Kind: Step, Target: 593}}},                                                                                      // 4099 logMode
	{Rule: 297, Edges: []Edge{{Kind: Call, Target: 4105, Callee: 296}}},                                                                        // 4100 mqttMode
	{Rule: 297, Edges: []Edge{{Kind: Call, Target: 4102, Callee: 303}}},                                                                        // 4101 mqttMode
	{Rule: 297, Edges: []Edge{{Kind: Accept, Target: 4103, Set: 288}}},                                                                         // 4102 mqttMode
	{Rule: 297, Edges: []Edge{{Kind: Step, Target: 4105}}},                                                                                     // 4103 mqttMode
	{Rule: 297, Edges: []Edge{{Kind: Step, Target: 4100}, {Kind: Step, Target: 4101}}},                                                         // 4104 mqttMode
	{Rule: 297, Edges: []Edge{{Kind: Step, Target: 595}}},                                                                                      // 4105 mqttMode
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 4108, Set: 287}}},                                                                         // 4106 ackParallel
	{Rule: 298, Edges: []Edge{{Kind: Call, Target: 4109, Callee: 199}}},                                                                        // 4107 ackParallel
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 4107}, {Kind: Step, Target: 4109}}},                                                         // 4108 ackParallel
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 4111}}},                                                                                     // 4109 ackParallel
	{Rule: 298, Edges: []Edge{{Kind: Call, Target: 4112, Callee: 299}}},                                                                        // 4110 ackParallel
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 4110}, {Kind: Step, Target: 4112}}},                                                         // 4111 ackParallel
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 4114}}},                                                                                     // 4112 ackParallel
	{Rule: 298, Edges: []Edge{{Kind: Call, Target: 4115, Callee: 197}}},                                                                        // 4113 ackParallel
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 4113}, {Kind: Step, Target: 4115}}},                                                         // 4114 ackParallel
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 4117}}},                                                                                     // 4115 ackParallel
	{Rule: 298, Edges: []Edge{{Kind: Call, Target: 4118, Callee: 196}}},                                                                        // 4116 ackParallel
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 4116}, {Kind: Step, Target: 4118}}},                                                         // 4117 ackParallel
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 597}}},                                                                                      // 4118 ackParallel
	{Rule: 299, Edges: []Edge{{Kind: Accept, Target: 4120, Set: 173}}},                                                                         // 4119 batchTimeout
	{Rule: 299, Edges: []Edge{{Kind: Accept, Target: 4121, Set: 119}}},                                                                         // 4120 batchTimeout
	{Rule: 299, Edges: []Edge{{Kind: Call, Target: 4122, Callee: 164}}},                                                                        // 4121 batchTimeout
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 599}}},                                                                                      // 4122 batchTimeout
	{Rule: 300, Edges: []Edge{{Kind: Accept, Target: 4124, Set: 287}}},                                                                         // 4123 ackSequential
	{Rule: 300, Edges: []Edge{{Kind: Accept, Target: 4126, Set: 288}}},                                                                         // 4124 ackSequential
	{Rule: 300, Edges: []Edge{{Kind: Call, Target: 4127, Callee: 197}}},                                                                        // 4125 ackSequential
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 4125}, {Kind: Step, Target: 4127}}},                                                         // 4126 ackSequential
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 4129}}},                                                                                     // 4127 ackSequential
	{Rule: 300, Edges: []Edge{{Kind: Call, Target: 4130, Callee: 196}}},                                                                        // 4128 ackSequential
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 4128}, {Kind: Step, Target: 4130}}},                                                         // 4129 ackSequential
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 601}}},                                                                                      // 4130 ackSequential
	{Rule: 301, Edges: []Edge{{Kind: Call, Target: 4133, Callee: 303}}},                                                                        // 4131 noAckParallel
	{Rule: 301, Edges: []Edge{{Kind: Accept, Target: 4134, Set: 289}}},                                                                         // 4132 noAckParallel
	{Rule: 301, Edges: []Edge{{Kind: Step, Target: 4132}, {Kind: Step, Target: 4134}}},                                                         // 4133 noAckParallel
	{Rule: 301, Edges: []Edge{{Kind: Step, Target: 603}}},                                                                                      // 4134 noAckParallel
	{Rule: 302, Edges: []Edge{{Kind: Call, Target: 4137, Callee: 303}}},                                                                        // 4135 noAckSequential
	{Rule: 302, Edges: []Edge{{Kind: Accept, Target: 4138, Set: 288}}},                                                                         // 4136 noAckSequential
	{Rule: 302, Edges: []Edge{{Kind: Step, Target: 4136}, {Kind: Step, Target: 4138}}},                                                         // 4137 noAckSequential
	{Rule: 302, Edges: []Edge{{Kind: Step, Target: 605}}},                                                                                      // 4138 noAckSequential
	{Rule: 303, Edges: []Edge{{Kind: Accept, Target: 4143, Set: 353}}},                                                                         // 4139 noAck
	{Rule: 303, Edges: []Edge{{Kind: Accept, Target: 4141, Set: 354}}},                                                                         // 4140 noAck
	{Rule: 303, Edges: []Edge{{Kind: Accept, Target: 4143, Set: 287}}},                                                                         // 4141 noAck
	{Rule: 303, Edges: []Edge{{Kind: Step, Target: 4139}, {Kind: Step, Target: 4140}}},                                                         // 4142 noAck
	{Rule: 303, Edges: []Edge{{Kind: Step, Target: 607}}},                                                                                      // 4143 noAck
	{Rule: 304, Edges: []Edge{{Kind: Accept, Target: 4145, Set: 33}}},                                                                          // 4144 quiesce
	{Rule: 304, Edges: []Edge{{Kind: Accept, Target: 4146, Set: 355}}},                                                                         // 4145 quiesce
	{Rule: 304, Edges: []Edge{{Kind: Call, Target: 4147, Callee: 305}}},                                                                        // 4146 quiesce
	{Rule: 304, Edges: []Edge{{Kind: Step, Target: 609}}},                                                                                      // 4147 quiesce
	{Rule: 305, Edges: []Edge{{Kind: Accept, Target: 4165, Set: 356}}},                                                                         // 4148 quiesceMode
	{Rule: 305, Edges: []Edge{{Kind: Accept, Target: 4150, Set: 357}}},                                                                         // 4149 quiesceMode
	{Rule: 305, Edges: []Edge{{Kind: Accept, Target: 4151, Set: 86}}},                                                                          // 4150 quiesceMode
	{Rule: 305, Edges: []Edge{{Kind: Accept, Target: 4152, Set: 269}}},                                                                         // 4151 quiesceMode
	{Rule: 305, Edges: []Edge{{Kind: Call, Target: 4157, Callee: 166}}},                                                                        // 4152 quiesceMode
	{Rule: 305, Edges: []Edge{{Kind: Accept, Target: 4154, Set: 33}}},                                                                          // 4153 quiesceMode
	{Rule: 305, Edges: []Edge{{Kind: Accept, Target: 4155, Set: 358}}},                                                                         // 4154 quiesceMode
	{Rule: 305, Edges: []Edge{{Kind: Accept, Target: 4156, Set: 53}}},                                                                          // 4155 quiesceMode
	{Rule: 305, Edges: []Edge{{Kind: Accept, Target: 4158, Set: 359}}},                                                                         // 4156 quiesceMode
	{Rule: 305, Edges: []Edge{{Kind: Step, Target: 4153}, {Kind: Step, Target: 4158}}},                                                         // 4157 quiesceMode
	{Rule: 305, Edges: []Edge{{Kind: Step, Target: 4165}}},                                                                                     // 4158 quiesceMode
	{Rule: 305, Edges: []Edge{{Kind: Accept, Target: 4165, Set: 53}}},                                                                          // 4159 quiesceMode
	{Rule: 305, Edges: []Edge{{Kind: Accept, Target: 4161, Set: 360}}},                                                                         // 4160 quiesceMode
	{Rule: 305, Edges: []Edge{{Kind: Accept, Target: 4162, Set: 285}}},                                                                         // 4161 quiesceMode
	{Rule: 305, Edges: []Edge{{Kind: Accept, Target: 4163, Set: 361}}},                                                                         // 4162 quiesceMode
	{Rule: 305, Edges: []Edge{{Kind: Call, Target: 4165, Callee: 164}}},                                                                        // 4163 quiesceMode
	{Rule: 305, Edges: []Edge{{Kind: Step, Target: 4148}, {Kind: Step, Target: 4149}, {Kind: Step, Target: 4159}, {Kind: Step, Target: 4160}}}, // 4164 quiesceMode
	{Rule: 305, Edges: []Edge{{Kind: Step, Target: 611}}},                                                                                      // 4165 quiesceMode
	{Rule: 306, Edges: []Edge{{Kind: Accept, Target: 4167, Set: 362}}},                                                                         // 4166 ingestorEntity
	{Rule: 306, Edges: []Edge{{Kind: Accept, Target: 4186, Set: 334}}},                                                                         // 4167 ingestorEntity
	{Rule: 306, Edges: []Edge{{Kind: Accept, Target: 4169, Set: 363}}},                                                                         // 4168 ingestorEntity
	{Rule: 306, Edges: []Edge{{Kind: Accept, Target: 4186, Set: 339}}},                                                                         // 4169 ingestorEntity
	{Rule: 306, Edges: []Edge{{Kind: Accept, Target: 4171, Set: 147}}},                                                                         // 4170 ingestorEntity
	{Rule: 306, Edges: []Edge{{Kind: Accept, Target: 4186, Set: 364}}},                                                                         // 4171 ingestorEntity
	{Rule: 306, Edges: []Edge{{Kind: Accept, Target: 4173, Set: 142}}},                                                                         // 4172 ingestorEntity
	{Rule: 306, Edges: []Edge{{Kind: Accept, Target: 4186, Set: 365}}},                                                                         // 4173 ingestorEntity
	{Rule: 306, Edges: []Edge{{Kind: Accept, Target: 4175, Set: 145}}},                                                                         // 4174 ingestorEntity
	{Rule: 306, Edges: []Edge{{Kind: Accept, Target: 4186, Set: 344}}},                                                                         // 4175 ingestorEntity
	{Rule: 306, Edges: []Edge{{Kind: Accept, Target: 4177, Set: 149}}},                                                                         // 4176 ingestorEntity
	{Rule: 306, Edges: []Edge{{Kind: Accept, Target: 4186, Set: 366}}},                                                                         // 4177 ingestorEntity
	{Rule: 306, Edges: []Edge{{Kind: Accept, Target: 4179, Set: 110}}},                                                                         // 4178 ingestorEntity
	{Rule: 306, Edges: []Edge{{Kind: Accept, Target: 4186, Set: 367}}},                                                                         // 4179 ingestorEntity
	{Rule: 306, Edges: []Edge{{Kind: Accept, Target: 4181, Set: 111}}},                                                                         // 4180 ingestorEntity
	{Rule: 306, Edges: []Edge{{Kind: Accept, Target: 4186, Set: 368}}},                                                                         // 4181 ingestorEntity
	{Rule: 306, Edges: []Edge{{Kind: Accept, Target: 4183, Set: 75}}},                                                                          // 4182 ingestorEntity
	{Rule: 306, Edges: []Edge{{Kind: Accept, Target: 4186, Set: 369}}},                                                                         // 4183 ingestorEntity
	{Rule: 306, Edges: []Edge{{Kind: Accept, Target: 4186, Set: 107}}},                                                                         // 4184 ingestorEntity
	{Rule: 306, Edges: []Edge{{Kind: Step, Target: 4166}, {Kind: Step, Target: 4168}, {Kind: Step, Target: 4170}, {Kind: Step, Target: 4172}, {Kind: Step, Target: 4174}, {Kind: Step, Target: 4176}, {Kind: Step, Target: 4178}, {Kind: Step, Target: 4180}, {Kind: Step, Target: 4182}, {Kind: Step, Target: 4184}}}, // 4185 ingestorEntity
	{Rule: 306, Edges: []Edge{{Kind: Step, Target: 613}}},                                                          // 4186 ingestorEntity
	{Rule: 307, Edges: []Edge{{Kind: Call, Target: 4189, Callee: 306}}},                                            // 4187 alterIngestor
	{Rule: 307, Edges: []Edge{{Kind: Step, Target: 4187}, {Kind: Step, Target: 4189}}},                             // 4188 alterIngestor
	{Rule: 307, Edges: []Edge{{Kind: Step, Target: 4190}}},                                                         // 4189 alterIngestor
	{Rule: 307, Edges: []Edge{{Kind: Accept, Target: 4191, Set: 176}}},                                             // 4190 alterIngestor
	{Rule: 307, Edges: []Edge{{Kind: Call, Target: 4192, Callee: 380}}},                                            // 4191 alterIngestor
	{Rule: 307, Edges: []Edge{{Kind: Call, Target: 4197, Callee: 308}}},                                            // 4192 alterIngestor
	{Rule: 307, Edges: []Edge{{Kind: Accept, Target: 4194, Set: 42}}},                                              // 4193 alterIngestor
	{Rule: 307, Edges: []Edge{{Kind: Call, Target: 4196, Callee: 308}}},                                            // 4194 alterIngestor
	{Rule: 307, Edges: []Edge{{Kind: Step, Target: 4193}}},                                                         // 4195 alterIngestor
	{Rule: 307, Edges: []Edge{{Kind: Step, Target: 4199}}},                                                         // 4196 alterIngestor
	{Rule: 307, Edges: []Edge{{Kind: Step, Target: 4195}, {Kind: Step, Target: 4198}}},                             // 4197 alterIngestor
	{Rule: 307, Edges: []Edge{{Kind: Step, Target: 615}}},                                                          // 4198 alterIngestor
	{Rule: 307, Edges: []Edge{{Kind: Step, Target: 4197}}},                                                         // 4199 alterIngestor
	{Rule: 308, Edges: []Edge{{Kind: Accept, Target: 4201, Set: 16}}},                                              // 4200 ingestorOperation
	{Rule: 308, Edges: []Edge{{Kind: Accept, Target: 4204, Set: 31}}},                                              // 4201 ingestorOperation
	{Rule: 308, Edges: []Edge{{Kind: Call, Target: 4205, Callee: 270}}},                                            // 4202 ingestorOperation
	{Rule: 308, Edges: []Edge{{Kind: Call, Target: 4205, Callee: 293}}},                                            // 4203 ingestorOperation
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 4202}, {Kind: Step, Target: 4203}}},                             // 4204 ingestorOperation
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 4239}}},                                                         // 4205 ingestorOperation
	{Rule: 308, Edges: []Edge{{Kind: Accept, Target: 4207, Set: 16}}},                                              // 4206 ingestorOperation
	{Rule: 308, Edges: []Edge{{Kind: Accept, Target: 4208, Set: 332}}},                                             // 4207 ingestorOperation
	{Rule: 308, Edges: []Edge{{Kind: Accept, Target: 4209, Set: 73}}},                                              // 4208 ingestorOperation
	{Rule: 308, Edges: []Edge{{Kind: Call, Target: 4239, Callee: 372}}},                                            // 4209 ingestorOperation
	{Rule: 308, Edges: []Edge{{Kind: Accept, Target: 4211, Set: 16}}},                                              // 4210 ingestorOperation
	{Rule: 308, Edges: []Edge{{Kind: Call, Target: 4239, Callee: 269}}},                                            // 4211 ingestorOperation
	{Rule: 308, Edges: []Edge{{Kind: Accept, Target: 4213, Set: 53}}},                                              // 4212 ingestorOperation
	{Rule: 308, Edges: []Edge{{Kind: Accept, Target: 4239, Set: 140}}},                                             // 4213 ingestorOperation
	{Rule: 308, Edges: []Edge{{Kind: Accept, Target: 4215, Set: 16}}},                                              // 4214 ingestorOperation
	{Rule: 308, Edges: []Edge{{Kind: Accept, Target: 4216, Set: 270}}},                                             // 4215 ingestorOperation
	{Rule: 308, Edges: []Edge{{Kind: Call, Target: 4239, Callee: 182}}},                                            // 4216 ingestorOperation
	{Rule: 308, Edges: []Edge{{Kind: Accept, Target: 4218, Set: 53}}},                                              // 4217 ingestorOperation
	{Rule: 308, Edges: []Edge{{Kind: Accept, Target: 4219, Set: 270}}},                                             // 4218 ingestorOperation
	{Rule: 308, Edges: []Edge{{Kind: Accept, Target: 4239, Set: 199}}},                                             // 4219 ingestorOperation
	{Rule: 308, Edges: []Edge{{Kind: Accept, Target: 4221, Set: 296}}},                                             // 4220 ingestorOperation
	{Rule: 308, Edges: []Edge{{Kind: Accept, Target: 4222, Set: 297}}},                                             // 4221 ingestorOperation
	{Rule: 308, Edges: []Edge{{Kind: Call, Target: 4239, Callee: 212}}},                                            // 4222 ingestorOperation
	{Rule: 308, Edges: []Edge{{Kind: Accept, Target: 4224, Set: 53}}},                                              // 4223 ingestorOperation
	{Rule: 308, Edges: []Edge{{Kind: Accept, Target: 4225, Set: 297}}},                                             // 4224 ingestorOperation
	{Rule: 308, Edges: []Edge{{Kind: Accept, Target: 4226, Set: 29}}},                                              // 4225 ingestorOperation
	{Rule: 308, Edges: []Edge{{Kind: Call, Target: 4239, Callee: 379}}},                                            // 4226 ingestorOperation
	{Rule: 308, Edges: []Edge{{Kind: Accept, Target: 4228, Set: 16}}},                                              // 4227 ingestorOperation
	{Rule: 308, Edges: []Edge{{Kind: Accept, Target: 4229, Set: 293}}},                                             // 4228 ingestorOperation
	{Rule: 308, Edges: []Edge{{Kind: Accept, Target: 4233, Set: 290}}},                                             // 4229 ingestorOperation
	{Rule: 308, Edges: []Edge{{Kind: Accept, Target: 4234, Set: 291}}},                                             // 4230 ingestorOperation
	{Rule: 308, Edges: []Edge{{Kind: Accept, Target: 4234, Set: 292}}},                                             // 4231 ingestorOperation
	{Rule: 308, Edges: []Edge{{Kind: Call, Target: 4234, Callee: 263}}},                                            // 4232 ingestorOperation
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 4230}, {Kind: Step, Target: 4231}, {Kind: Step, Target: 4232}}}, // 4233 ingestorOperation
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 4239}}},                                                         // 4234 ingestorOperation
	{Rule: 308, Edges: []Edge{{Kind: Accept, Target: 4236, Set: 16}}},                                              // 4235 ingestorOperation
	{Rule: 308, Edges: []Edge{{Kind: Accept, Target: 4237, Set: 355}}},                                             // 4236 ingestorOperation
	{Rule: 308, Edges: []Edge{{Kind: Call, Target: 4239, Callee: 305}}},                                            // 4237 ingestorOperation
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 4200}, {Kind: Step, Target: 4206}, {Kind: Step, Target: 4210}, {Kind: Step, Target: 4212}, {Kind: Step, Target: 4214}, {Kind: Step, Target: 4217}, {Kind: Step, Target: 4220}, {Kind: Step, Target: 4223}, {Kind: Step, Target: 4227}, {Kind: Step, Target: 4235}}}, // 4238 ingestorOperation
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 617}}},                                                                                      // 4239 ingestorOperation
	{Rule: 309, Edges: []Edge{{Kind: Accept, Target: 4241, Set: 180}}},                                                                         // 4240 createEmitter
	{Rule: 309, Edges: []Edge{{Kind: Call, Target: 4242, Callee: 364}}},                                                                        // 4241 createEmitter
	{Rule: 309, Edges: []Edge{{Kind: Accept, Target: 4243, Set: 31}}},                                                                          // 4242 createEmitter
	{Rule: 309, Edges: []Edge{{Kind: Call, Target: 4245, Callee: 178}}},                                                                        // 4243 createEmitter
	{Rule: 309, Edges: []Edge{{Kind: Call, Target: 4246, Callee: 310}}},                                                                        // 4244 createEmitter
	{Rule: 309, Edges: []Edge{{Kind: Step, Target: 4244}, {Kind: Step, Target: 4246}}},                                                         // 4245 createEmitter
	{Rule: 309, Edges: []Edge{{Kind: Step, Target: 4250}}},                                                                                     // 4246 createEmitter
	{Rule: 309, Edges: []Edge{{Kind: Call, Target: 4249, Callee: 184}}},                                                                        // 4247 createEmitter
	{Rule: 309, Edges: []Edge{{Kind: Step, Target: 4247}}},                                                                                     // 4248 createEmitter
	{Rule: 309, Edges: []Edge{{Kind: Step, Target: 4252}}},                                                                                     // 4249 createEmitter
	{Rule: 309, Edges: []Edge{{Kind: Step, Target: 4248}, {Kind: Step, Target: 4251}}},                                                         // 4250 createEmitter
	{Rule: 309, Edges: []Edge{{Kind: Step, Target: 4253}}},                                                                                     // 4251 createEmitter
	{Rule: 309, Edges: []Edge{{Kind: Step, Target: 4250}}},                                                                                     // 4252 createEmitter
	{Rule: 309, Edges: []Edge{{Kind: Accept, Target: 4254, Set: 29}}},                                                                          // 4253 createEmitter
	{Rule: 309, Edges: []Edge{{Kind: Call, Target: 4256, Callee: 311}}},                                                                        // 4254 createEmitter
	{Rule: 309, Edges: []Edge{{Kind: Call, Target: 4257, Callee: 195}}},                                                                        // 4255 createEmitter
	{Rule: 309, Edges: []Edge{{Kind: Step, Target: 4255}, {Kind: Step, Target: 4257}}},                                                         // 4256 createEmitter
	{Rule: 309, Edges: []Edge{{Kind: Step, Target: 4259}}},                                                                                     // 4257 createEmitter
	{Rule: 309, Edges: []Edge{{Kind: Call, Target: 4260, Callee: 200}}},                                                                        // 4258 createEmitter
	{Rule: 309, Edges: []Edge{{Kind: Step, Target: 4258}, {Kind: Step, Target: 4260}}},                                                         // 4259 createEmitter
	{Rule: 309, Edges: []Edge{{Kind: Step, Target: 4262}}},                                                                                     // 4260 createEmitter
	{Rule: 309, Edges: []Edge{{Kind: Call, Target: 4263, Callee: 202}}},                                                                        // 4261 createEmitter
	{Rule: 309, Edges: []Edge{{Kind: Step, Target: 4261}, {Kind: Step, Target: 4263}}},                                                         // 4262 createEmitter
	{Rule: 309, Edges: []Edge{{Kind: Step, Target: 619}}},                                                                                      // 4263 createEmitter
	{Rule: 310, Edges: []Edge{{Kind: Accept, Target: 4265, Set: 131}}},                                                                         // 4264 perPartition
	{Rule: 310, Edges: []Edge{{Kind: Accept, Target: 4266, Set: 370}}},                                                                         // 4265 perPartition
	{Rule: 310, Edges: []Edge{{Kind: Accept, Target: 4267, Set: 371}}},                                                                         // 4266 perPartition
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 621}}},                                                                                      // 4267 perPartition
	{Rule: 311, Edges: []Edge{{Kind: Call, Target: 4269, Callee: 313}}},                                                                        // 4268 emitTarget
	{Rule: 311, Edges: []Edge{{Kind: Call, Target: 4270, Callee: 312}}},                                                                        // 4269 emitTarget
	{Rule: 311, Edges: []Edge{{Kind: Call, Target: 4271, Callee: 187}}},                                                                        // 4270 emitTarget
	{Rule: 311, Edges: []Edge{{Kind: Step, Target: 4295}}},                                                                                     // 4271 emitTarget
	{Rule: 311, Edges: []Edge{{Kind: Call, Target: 4275, Callee: 333}}},                                                                        // 4272 emitTarget
	{Rule: 311, Edges: []Edge{{Kind: Accept, Target: 4274, Set: 61}}},                                                                          // 4273 emitTarget
	{Rule: 311, Edges: []Edge{{Kind: Call, Target: 4276, Callee: 353}}},                                                                        // 4274 emitTarget
	{Rule: 311, Edges: []Edge{{Kind: Step, Target: 4273}, {Kind: Step, Target: 4276}}},                                                         // 4275 emitTarget
	{Rule: 311, Edges: []Edge{{Kind: Step, Target: 4278}}},                                                                                     // 4276 emitTarget
	{Rule: 311, Edges: []Edge{{Kind: Call, Target: 4279, Callee: 182}}},                                                                        // 4277 emitTarget
	{Rule: 311, Edges: []Edge{{Kind: Step, Target: 4277}, {Kind: Step, Target: 4279}}},                                                         // 4278 emitTarget
	{Rule: 311, Edges: []Edge{{Kind: Step, Target: 4295}}},                                                                                     // 4279 emitTarget
	{Rule: 311, Edges: []Edge{{Kind: Call, Target: 4284, Callee: 351}}},                                                                        // 4280 emitTarget
	{Rule: 311, Edges: []Edge{{Kind: Call, Target: 4285, Callee: 312}}},                                                                        // 4281 emitTarget
	{Rule: 311, Edges: []Edge{{Kind: Accept, Target: 4283, Set: 78}}},                                                                          // 4282 emitTarget
	{Rule: 311, Edges: []Edge{{Kind: Accept, Target: 4285, Set: 372}}},                                                                         // 4283 emitTarget
	{Rule: 311, Edges: []Edge{{Kind: Step, Target: 4281}, {Kind: Step, Target: 4282}}},                                                         // 4284 emitTarget
	{Rule: 311, Edges: []Edge{{Kind: Step, Target: 4286}}},                                                                                     // 4285 emitTarget
	{Rule: 311, Edges: []Edge{{Kind: Call, Target: 4288, Callee: 187}}},                                                                        // 4286 emitTarget
	{Rule: 311, Edges: []Edge{{Kind: Call, Target: 4289, Callee: 355}}},                                                                        // 4287 emitTarget
	{Rule: 311, Edges: []Edge{{Kind: Step, Target: 4287}, {Kind: Step, Target: 4289}}},                                                         // 4288 emitTarget
	{Rule: 311, Edges: []Edge{{Kind: Step, Target: 4295}}},                                                                                     // 4289 emitTarget
	{Rule: 311, Edges: []Edge{{Kind: Call, Target: 4291, Callee: 354}}},                                                                        // 4290 emitTarget
	{Rule: 311, Edges: []Edge{{Kind: Call, Target: 4292, Callee: 187}}},                                                                        // 4291 emitTarget
	{Rule: 311, Edges: []Edge{{Kind: Call, Target: 4293, Callee: 355}}},                                                                        // 4292 emitTarget
	{Rule: 311, Edges: []Edge{{Kind: Step, Target: 4295}}},                                                                                     // 4293 emitTarget
	{Rule: 311, Edges: []Edge{{Kind: Step, Target: 4268}, {Kind: Step, Target: 4272}, {Kind: Step, Target: 4280}, {Kind: Step, Target: 4290}}}, // 4294 emitTarget
	{Rule: 311, Edges: []Edge{{Kind: Step, Target: 623}}},                                                                                      // 4295 emitTarget
	{Rule: 312, Edges: []Edge{{Kind: Accept, Target: 4304, Set: 88}}},                                                                          // 4296 emitEncoding
	{Rule: 312, Edges: []Edge{{Kind: Accept, Target: 4298, Set: 73}}},                                                                          // 4297 emitEncoding
	{Rule: 312, Edges: []Edge{{Kind: Call, Target: 4305, Callee: 372}}},                                                                        // 4298 emitEncoding
	{Rule: 312, Edges: []Edge{{Kind: Accept, Target: 4302, Set: 68}}},                                                                          // 4299 emitEncoding
	{Rule: 312, Edges: []Edge{{Kind: Accept, Target: 4301, Set: 64}}},                                                                          // 4300 emitEncoding
	{Rule: 312, Edges: []Edge{{Kind: Call, Target: 4303, Callee: 367}}},                                                                        // 4301 emitEncoding
	{Rule: 312, Edges: []Edge{{Kind: Step, Target: 4300}, {Kind: Step, Target: 4303}}},                                                         // 4302 emitEncoding
	{Rule: 312, Edges: []Edge{{Kind: Step, Target: 4305}}},                                                                                     // 4303 emitEncoding
	{Rule: 312, Edges: []Edge{{Kind: Step, Target: 4297}, {Kind: Step, Target: 4299}}},                                                         // 4304 emitEncoding
	{Rule: 312, Edges: []Edge{{Kind: Step, Target: 625}}},                                                                                      // 4305 emitEncoding
	{Rule: 313, Edges: []Edge{{Kind: Call, Target: 4319, Callee: 314}}},                                                                        // 4306 codecSink
	{Rule: 313, Edges: []Edge{{Kind: Call, Target: 4319, Callee: 315}}},                                                                        // 4307 codecSink
	{Rule: 313, Edges: []Edge{{Kind: Call, Target: 4319, Callee: 316}}},                                                                        // 4308 codecSink
	{Rule: 313, Edges: []Edge{{Kind: Call, Target: 4319, Callee: 317}}},                                                                        // 4309 codecSink
	{Rule: 313, Edges: []Edge{{Kind: Call, Target: 4319, Callee: 318}}},                                                                        // 4310 codecSink
	{Rule: 313, Edges: []Edge{{Kind: Call, Target: 4319, Callee: 319}}},                                                                        // 4311 codecSink
	{Rule: 313, Edges: []Edge{{Kind: Call, Target: 4319, Callee: 320}}},                                                                        // 4312 codecSink
	{Rule: 313, Edges: []Edge{{Kind: Call, Target: 4319, Callee: 321}}},                                                                        // 4313 codecSink
	{Rule: 313, Edges: []Edge{{Kind: Call, Target: 4319, Callee: 322}}},                                                                        // 4314 codecSink
	{Rule: 313, Edges: []Edge{{Kind: Call, Target: 4319, Callee: 326}}},                                                                        // 4315 codecSink
	{Rule: 313, Edges: []Edge{{Kind: Call, Target: 4319, Callee: 327}}},                                                                        // 4316 codecSink
	{Rule: 313, Edges: []Edge{{Kind: Call, Target: 4319, Callee: 342}}},                                                                        // 4317 codecSink
	{Rule: 313, Edges: []Edge{{Kind: Step, Target: 4306}, {Kind: Step, Target: 4307}, {Kind: Step, Target: 4308}, {Kind: Step, Target: 4309}, {Kind: Step, Target: 4310}, {Kind: Step, Target: 4311}, {Kind: Step, Target: 4312}, {Kind: Step, Target: 4313}, {Kind: Step, Target: 4314}, {Kind: Step, Target: 4315}, {Kind: Step, Target: 4316}, {Kind: Step, Target: 4317}}}, // 4318 codecSink
	{Rule: 313, Edges: []Edge{{Kind: Step, Target: 627}}},                                                          // 4319 codecSink
	{Rule: 314, Edges: []Edge{{Kind: Accept, Target: 4321, Set: 141}}},                                             // 4320 kafkaSink
	{Rule: 314, Edges: []Edge{{Kind: Call, Target: 4322, Callee: 374}}},                                            // 4321 kafkaSink
	{Rule: 314, Edges: []Edge{{Kind: Accept, Target: 4323, Set: 334}}},                                             // 4322 kafkaSink
	{Rule: 314, Edges: []Edge{{Kind: Call, Target: 4326, Callee: 168}}},                                            // 4323 kafkaSink
	{Rule: 314, Edges: []Edge{{Kind: Accept, Target: 4325, Set: 61}}},                                              // 4324 kafkaSink
	{Rule: 314, Edges: []Edge{{Kind: Call, Target: 4327, Callee: 330}}},                                            // 4325 kafkaSink
	{Rule: 314, Edges: []Edge{{Kind: Step, Target: 4324}, {Kind: Step, Target: 4327}}},                             // 4326 kafkaSink
	{Rule: 314, Edges: []Edge{{Kind: Step, Target: 629}}},                                                          // 4327 kafkaSink
	{Rule: 315, Edges: []Edge{{Kind: Accept, Target: 4329, Set: 142}}},                                             // 4328 natsSink
	{Rule: 315, Edges: []Edge{{Kind: Call, Target: 4330, Callee: 374}}},                                            // 4329 natsSink
	{Rule: 315, Edges: []Edge{{Kind: Accept, Target: 4331, Set: 338}}},                                             // 4330 natsSink
	{Rule: 315, Edges: []Edge{{Kind: Call, Target: 4332, Callee: 168}}},                                            // 4331 natsSink
	{Rule: 315, Edges: []Edge{{Kind: Accept, Target: 4333, Set: 61}}},                                              // 4332 natsSink
	{Rule: 315, Edges: []Edge{{Kind: Call, Target: 4334, Callee: 332}}},                                            // 4333 natsSink
	{Rule: 315, Edges: []Edge{{Kind: Step, Target: 631}}},                                                          // 4334 natsSink
	{Rule: 316, Edges: []Edge{{Kind: Accept, Target: 4336, Set: 143}}},                                             // 4335 pulsarSink
	{Rule: 316, Edges: []Edge{{Kind: Call, Target: 4337, Callee: 374}}},                                            // 4336 pulsarSink
	{Rule: 316, Edges: []Edge{{Kind: Accept, Target: 4338, Set: 334}}},                                             // 4337 pulsarSink
	{Rule: 316, Edges: []Edge{{Kind: Call, Target: 4341, Callee: 168}}},                                            // 4338 pulsarSink
	{Rule: 316, Edges: []Edge{{Kind: Accept, Target: 4340, Set: 61}}},                                              // 4339 pulsarSink
	{Rule: 316, Edges: []Edge{{Kind: Call, Target: 4342, Callee: 330}}},                                            // 4340 pulsarSink
	{Rule: 316, Edges: []Edge{{Kind: Step, Target: 4339}, {Kind: Step, Target: 4342}}},                             // 4341 pulsarSink
	{Rule: 316, Edges: []Edge{{Kind: Step, Target: 633}}},                                                          // 4342 pulsarSink
	{Rule: 317, Edges: []Edge{{Kind: Accept, Target: 4344, Set: 146}}},                                             // 4343 rabbitmqSink
	{Rule: 317, Edges: []Edge{{Kind: Call, Target: 4345, Callee: 374}}},                                            // 4344 rabbitmqSink
	{Rule: 317, Edges: []Edge{{Kind: Accept, Target: 4346, Set: 339}}},                                             // 4345 rabbitmqSink
	{Rule: 317, Edges: []Edge{{Kind: Call, Target: 4349, Callee: 168}}},                                            // 4346 rabbitmqSink
	{Rule: 317, Edges: []Edge{{Kind: Accept, Target: 4348, Set: 61}}},                                              // 4347 rabbitmqSink
	{Rule: 317, Edges: []Edge{{Kind: Call, Target: 4350, Callee: 330}}},                                            // 4348 rabbitmqSink
	{Rule: 317, Edges: []Edge{{Kind: Step, Target: 4347}, {Kind: Step, Target: 4350}}},                             // 4349 rabbitmqSink
	{Rule: 317, Edges: []Edge{{Kind: Step, Target: 635}}},                                                          // 4350 rabbitmqSink
	{Rule: 318, Edges: []Edge{{Kind: Accept, Target: 4352, Set: 147}}},                                             // 4351 redisSink
	{Rule: 318, Edges: []Edge{{Kind: Accept, Target: 4353, Set: 345}}},                                             // 4352 redisSink
	{Rule: 318, Edges: []Edge{{Kind: Call, Target: 4354, Callee: 374}}},                                            // 4353 redisSink
	{Rule: 318, Edges: []Edge{{Kind: Accept, Target: 4355, Set: 346}}},                                             // 4354 redisSink
	{Rule: 318, Edges: []Edge{{Kind: Call, Target: 4358, Callee: 168}}},                                            // 4355 redisSink
	{Rule: 318, Edges: []Edge{{Kind: Accept, Target: 4357, Set: 61}}},                                              // 4356 redisSink
	{Rule: 318, Edges: []Edge{{Kind: Call, Target: 4359, Callee: 328}}},                                            // 4357 redisSink
	{Rule: 318, Edges: []Edge{{Kind: Step, Target: 4356}, {Kind: Step, Target: 4359}}},                             // 4358 redisSink
	{Rule: 318, Edges: []Edge{{Kind: Step, Target: 637}}},                                                          // 4359 redisSink
	{Rule: 319, Edges: []Edge{{Kind: Accept, Target: 4361, Set: 147}}},                                             // 4360 redisStreamSink
	{Rule: 319, Edges: []Edge{{Kind: Accept, Target: 4362, Set: 348}}},                                             // 4361 redisStreamSink
	{Rule: 319, Edges: []Edge{{Kind: Call, Target: 4363, Callee: 374}}},                                            // 4362 redisStreamSink
	{Rule: 319, Edges: []Edge{{Kind: Accept, Target: 4364, Set: 163}}},                                             // 4363 redisStreamSink
	{Rule: 319, Edges: []Edge{{Kind: Call, Target: 4366, Callee: 168}}},                                            // 4364 redisStreamSink
	{Rule: 319, Edges: []Edge{{Kind: Call, Target: 4367, Callee: 288}}},                                            // 4365 redisStreamSink
	{Rule: 319, Edges: []Edge{{Kind: Step, Target: 4365}, {Kind: Step, Target: 4367}}},                             // 4366 redisStreamSink
	{Rule: 319, Edges: []Edge{{Kind: Step, Target: 4371}}},                                                         // 4367 redisStreamSink
	{Rule: 319, Edges: []Edge{{Kind: Accept, Target: 4369, Set: 373}}},                                             // 4368 redisStreamSink
	{Rule: 319, Edges: []Edge{{Kind: Accept, Target: 4370, Set: 138}}},                                             // 4369 redisStreamSink
	{Rule: 319, Edges: []Edge{{Kind: Call, Target: 4372, Callee: 162}}},                                            // 4370 redisStreamSink
	{Rule: 319, Edges: []Edge{{Kind: Step, Target: 4368}, {Kind: Step, Target: 4372}}},                             // 4371 redisStreamSink
	{Rule: 319, Edges: []Edge{{Kind: Step, Target: 4375}}},                                                         // 4372 redisStreamSink
	{Rule: 319, Edges: []Edge{{Kind: Accept, Target: 4374, Set: 61}}},                                              // 4373 redisStreamSink
	{Rule: 319, Edges: []Edge{{Kind: Call, Target: 4376, Callee: 330}}},                                            // 4374 redisStreamSink
	{Rule: 319, Edges: []Edge{{Kind: Step, Target: 4373}, {Kind: Step, Target: 4376}}},                             // 4375 redisStreamSink
	{Rule: 319, Edges: []Edge{{Kind: Step, Target: 639}}},                                                          // 4376 redisStreamSink
	{Rule: 320, Edges: []Edge{{Kind: Accept, Target: 4378, Set: 148}}},                                             // 4377 mqttSink
	{Rule: 320, Edges: []Edge{{Kind: Call, Target: 4379, Callee: 374}}},                                            // 4378 mqttSink
	{Rule: 320, Edges: []Edge{{Kind: Accept, Target: 4380, Set: 334}}},                                             // 4379 mqttSink
	{Rule: 320, Edges: []Edge{{Kind: Call, Target: 4383, Callee: 168}}},                                            // 4380 mqttSink
	{Rule: 320, Edges: []Edge{{Kind: Accept, Target: 4382, Set: 61}}},                                              // 4381 mqttSink
	{Rule: 320, Edges: []Edge{{Kind: Call, Target: 4384, Callee: 331}}},                                            // 4382 mqttSink
	{Rule: 320, Edges: []Edge{{Kind: Step, Target: 4381}, {Kind: Step, Target: 4384}}},                             // 4383 mqttSink
	{Rule: 320, Edges: []Edge{{Kind: Step, Target: 641}}},                                                          // 4384 mqttSink
	{Rule: 321, Edges: []Edge{{Kind: Accept, Target: 4386, Set: 149}}},                                             // 4385 zeromqSink
	{Rule: 321, Edges: []Edge{{Kind: Call, Target: 4389, Callee: 374}}},                                            // 4386 zeromqSink
	{Rule: 321, Edges: []Edge{{Kind: Accept, Target: 4388, Set: 61}}},                                              // 4387 zeromqSink
	{Rule: 321, Edges: []Edge{{Kind: Call, Target: 4390, Callee: 328}}},                                            // 4388 zeromqSink
	{Rule: 321, Edges: []Edge{{Kind: Step, Target: 4387}, {Kind: Step, Target: 4390}}},                             // 4389 zeromqSink
	{Rule: 321, Edges: []Edge{{Kind: Step, Target: 643}}},                                                          // 4390 zeromqSink
	{Rule: 322, Edges: []Edge{{Kind: Accept, Target: 4392, Set: 150}}},                                             // 4391 sqsSink
	{Rule: 322, Edges: []Edge{{Kind: Call, Target: 4393, Callee: 374}}},                                            // 4392 sqsSink
	{Rule: 322, Edges: []Edge{{Kind: Accept, Target: 4394, Set: 339}}},                                             // 4393 sqsSink
	{Rule: 322, Edges: []Edge{{Kind: Call, Target: 4396, Callee: 325}}},                                            // 4394 sqsSink
	{Rule: 322, Edges: []Edge{{Kind: Call, Target: 4397, Callee: 323}}},                                            // 4395 sqsSink
	{Rule: 322, Edges: []Edge{{Kind: Step, Target: 4395}, {Kind: Step, Target: 4397}}},                             // 4396 sqsSink
	{Rule: 322, Edges: []Edge{{Kind: Step, Target: 4398}}},                                                         // 4397 sqsSink
	{Rule: 322, Edges: []Edge{{Kind: Accept, Target: 4399, Set: 61}}},                                              // 4398 sqsSink
	{Rule: 322, Edges: []Edge{{Kind: Call, Target: 4400, Callee: 324}}},                                            // 4399 sqsSink
	{Rule: 322, Edges: []Edge{{Kind: Step, Target: 645}}},                                                          // 4400 sqsSink
	{Rule: 323, Edges: []Edge{{Kind: Accept, Target: 4402, Set: 374}}},                                             // 4401 fifoGroup
	{Rule: 323, Edges: []Edge{{Kind: Accept, Target: 4406, Set: 306}}},                                             // 4402 fifoGroup
	{Rule: 323, Edges: []Edge{{Kind: Accept, Target: 4404, Set: 31}}},                                              // 4403 fifoGroup
	{Rule: 323, Edges: []Edge{{Kind: Accept, Target: 4407, Set: 128}}},                                             // 4404 fifoGroup
	{Rule: 323, Edges: []Edge{{Kind: Call, Target: 4407, Callee: 138}}},                                            // 4405 fifoGroup
	{Rule: 323, Edges: []Edge{{Kind: Step, Target: 4403}, {Kind: Step, Target: 4405}}},                             // 4406 fifoGroup
	{Rule: 323, Edges: []Edge{{Kind: Step, Target: 647}}},                                                          // 4407 fifoGroup
	{Rule: 324, Edges: []Edge{{Kind: Accept, Target: 4410, Set: 375}}},                                             // 4408 sqsSinkMode
	{Rule: 324, Edges: []Edge{{Kind: Call, Target: 4411, Callee: 196}}},                                            // 4409 sqsSinkMode
	{Rule: 324, Edges: []Edge{{Kind: Step, Target: 4409}, {Kind: Step, Target: 4411}}},                             // 4410 sqsSinkMode
	{Rule: 324, Edges: []Edge{{Kind: Step, Target: 649}}},                                                          // 4411 sqsSinkMode
	{Rule: 325, Edges: []Edge{{Kind: Call, Target: 4417, Callee: 174}}},                                            // 4412 sqsQueue
	{Rule: 325, Edges: []Edge{{Kind: Accept, Target: 4414, Set: 264}}},                                             // 4413 sqsQueue
	{Rule: 325, Edges: []Edge{{Kind: Call, Target: 4416, Callee: 174}}},                                            // 4414 sqsQueue
	{Rule: 325, Edges: []Edge{{Kind: Step, Target: 4413}}},                                                         // 4415 sqsQueue
	{Rule: 325, Edges: []Edge{{Kind: Step, Target: 4419}}},                                                         // 4416 sqsQueue
	{Rule: 325, Edges: []Edge{{Kind: Step, Target: 4415}, {Kind: Step, Target: 4418}}},                             // 4417 sqsQueue
	{Rule: 325, Edges: []Edge{{Kind: Step, Target: 4422}}},                                                         // 4418 sqsQueue
	{Rule: 325, Edges: []Edge{{Kind: Step, Target: 4417}}},                                                         // 4419 sqsQueue
	{Rule: 325, Edges: []Edge{{Kind: Accept, Target: 4421, Set: 253}}},                                             // 4420 sqsQueue
	{Rule: 325, Edges: []Edge{{Kind: Accept, Target: 4423, Set: 374}}},                                             // 4421 sqsQueue
	{Rule: 325, Edges: []Edge{{Kind: Step, Target: 4420}, {Kind: Step, Target: 4423}}},                             // 4422 sqsQueue
	{Rule: 325, Edges: []Edge{{Kind: Step, Target: 4426}}},                                                         // 4423 sqsQueue
	{Rule: 325, Edges: []Edge{{Kind: Accept, Target: 4426, Set: 21}}},                                              // 4424 sqsQueue
	{Rule: 325, Edges: []Edge{{Kind: Step, Target: 4412}, {Kind: Step, Target: 4424}}},                             // 4425 sqsQueue
	{Rule: 325, Edges: []Edge{{Kind: Step, Target: 651}}},                                                          // 4426 sqsQueue
	{Rule: 326, Edges: []Edge{{Kind: Accept, Target: 4428, Set: 144}}},                                             // 4427 sentrySink
	{Rule: 326, Edges: []Edge{{Kind: Call, Target: 4431, Callee: 374}}},                                            // 4428 sentrySink
	{Rule: 326, Edges: []Edge{{Kind: Accept, Target: 4430, Set: 61}}},                                              // 4429 sentrySink
	{Rule: 326, Edges: []Edge{{Kind: Call, Target: 4432, Callee: 353}}},                                            // 4430 sentrySink
	{Rule: 326, Edges: []Edge{{Kind: Step, Target: 4429}, {Kind: Step, Target: 4432}}},                             // 4431 sentrySink
	{Rule: 326, Edges: []Edge{{Kind: Step, Target: 653}}},                                                          // 4432 sentrySink
	{Rule: 327, Edges: []Edge{{Kind: Accept, Target: 4434, Set: 75}}},                                              // 4433 syslogSink
	{Rule: 327, Edges: []Edge{{Kind: Call, Target: 4437, Callee: 374}}},                                            // 4434 syslogSink
	{Rule: 327, Edges: []Edge{{Kind: Accept, Target: 4436, Set: 61}}},                                              // 4435 syslogSink
	{Rule: 327, Edges: []Edge{{Kind: Call, Target: 4438, Callee: 328}}},                                            // 4436 syslogSink
	{Rule: 327, Edges: []Edge{{Kind: Step, Target: 4435}, {Kind: Step, Target: 4438}}},                             // 4437 syslogSink
	{Rule: 327, Edges: []Edge{{Kind: Step, Target: 655}}},                                                          // 4438 syslogSink
	{Rule: 328, Edges: []Edge{{Kind: Call, Target: 4441, Callee: 303}}},                                            // 4439 noAckMode
	{Rule: 328, Edges: []Edge{{Kind: Call, Target: 4442, Callee: 196}}},                                            // 4440 noAckMode
	{Rule: 328, Edges: []Edge{{Kind: Step, Target: 4440}, {Kind: Step, Target: 4442}}},                             // 4441 noAckMode
	{Rule: 328, Edges: []Edge{{Kind: Step, Target: 657}}},                                                          // 4442 noAckMode
	{Rule: 329, Edges: []Edge{{Kind: Accept, Target: 4445, Set: 287}}},                                             // 4443 ackMode
	{Rule: 329, Edges: []Edge{{Kind: Call, Target: 4446, Callee: 198}}},                                            // 4444 ackMode
	{Rule: 329, Edges: []Edge{{Kind: Step, Target: 4444}, {Kind: Step, Target: 4446}}},                             // 4445 ackMode
	{Rule: 329, Edges: []Edge{{Kind: Step, Target: 4448}}},                                                         // 4446 ackMode
	{Rule: 329, Edges: []Edge{{Kind: Call, Target: 4449, Callee: 197}}},                                            // 4447 ackMode
	{Rule: 329, Edges: []Edge{{Kind: Step, Target: 4447}, {Kind: Step, Target: 4449}}},                             // 4448 ackMode
	{Rule: 329, Edges: []Edge{{Kind: Step, Target: 4451}}},                                                         // 4449 ackMode
	{Rule: 329, Edges: []Edge{{Kind: Call, Target: 4452, Callee: 196}}},                                            // 4450 ackMode
	{Rule: 329, Edges: []Edge{{Kind: Step, Target: 4450}, {Kind: Step, Target: 4452}}},                             // 4451 ackMode
	{Rule: 329, Edges: []Edge{{Kind: Step, Target: 659}}},                                                          // 4452 ackMode
	{Rule: 330, Edges: []Edge{{Kind: Call, Target: 4456, Callee: 328}}},                                            // 4453 brokerMode
	{Rule: 330, Edges: []Edge{{Kind: Call, Target: 4456, Callee: 329}}},                                            // 4454 brokerMode
	{Rule: 330, Edges: []Edge{{Kind: Step, Target: 4453}, {Kind: Step, Target: 4454}}},                             // 4455 brokerMode
	{Rule: 330, Edges: []Edge{{Kind: Step, Target: 661}}},                                                          // 4456 brokerMode
	{Rule: 331, Edges: []Edge{{Kind: Accept, Target: 4458, Set: 351}}},                                             // 4457 mqttSinkMode
	{Rule: 331, Edges: []Edge{{Kind: Call, Target: 4461, Callee: 163}}},                                            // 4458 mqttSinkMode
	{Rule: 331, Edges: []Edge{{Kind: Call, Target: 4462, Callee: 196}}},                                            // 4459 mqttSinkMode
	{Rule: 331, Edges: []Edge{{Kind: Call, Target: 4462, Callee: 329}}},                                            // 4460 mqttSinkMode
	{Rule: 331, Edges: []Edge{{Kind: Step, Target: 4459}, {Kind: Step, Target: 4460}, {Kind: Step, Target: 4462}}}, // 4461 mqttSinkMode
	{Rule: 331, Edges: []Edge{{Kind: Step, Target: 663}}},                                                          // 4462 mqttSinkMode
	{Rule: 332, Edges: []Edge{{Kind: Call, Target: 4467, Callee: 328}}},                                            // 4463 natsSinkMode
	{Rule: 332, Edges: []Edge{{Kind: Accept, Target: 4465, Set: 347}}},                                             // 4464 natsSinkMode
	{Rule: 332, Edges: []Edge{{Kind: Call, Target: 4467, Callee: 329}}},                                            // 4465 natsSinkMode
	{Rule: 332, Edges: []Edge{{Kind: Step, Target: 4463}, {Kind: Step, Target: 4464}}},                             // 4466 natsSinkMode
	{Rule: 332, Edges: []Edge{{Kind: Step, Target: 665}}},                                                          // 4467 natsSinkMode
	{Rule: 333, Edges: []Edge{{Kind: Call, Target: 4475, Callee: 334}}},                                            // 4468 rowSink
	{Rule: 333, Edges: []Edge{{Kind: Call, Target: 4475, Callee: 335}}},                                            // 4469 rowSink
	{Rule: 333, Edges: []Edge{{Kind: Call, Target: 4475, Callee: 336}}},                                            // 4470 rowSink
	{Rule: 333, Edges: []Edge{{Kind: Call, Target: 4475, Callee: 337}}},                                            // 4471 rowSink
	{Rule: 333, Edges: []Edge{{Kind: Call, Target: 4475, Callee: 338}}},                                            // 4472 rowSink
	{Rule: 333, Edges: []Edge{{Kind: Call, Target: 4475, Callee: 341}}},                                            // 4473 rowSink
	{Rule: 333, Edges: []Edge{{Kind: Step, Target: 4468}, {Kind: Step, Target: 4469}, {Kind: Step, Target: 4470}, {Kind: Step, Target: 4471}, {Kind: Step, Target: 4472}, {Kind: Step, Target: 4473}}}, // 4474 rowSink
	{Rule: 333, Edges: []Edge{{Kind: Step, Target: 667}}},                                                                                      // 4475 rowSink
	{Rule: 334, Edges: []Edge{{Kind: Accept, Target: 4477, Set: 155}}},                                                                         // 4476 clickhouseSink
	{Rule: 334, Edges: []Edge{{Kind: Call, Target: 4478, Callee: 374}}},                                                                        // 4477 clickhouseSink
	{Rule: 334, Edges: []Edge{{Kind: Accept, Target: 4479, Set: 376}}},                                                                         // 4478 clickhouseSink
	{Rule: 334, Edges: []Edge{{Kind: Accept, Target: 4480, Set: 29}}},                                                                          // 4479 clickhouseSink
	{Rule: 334, Edges: []Edge{{Kind: Accept, Target: 4481, Set: 377}}},                                                                         // 4480 clickhouseSink
	{Rule: 334, Edges: []Edge{{Kind: Call, Target: 4483, Callee: 168}}},                                                                        // 4481 clickhouseSink
	{Rule: 334, Edges: []Edge{{Kind: Call, Target: 4484, Callee: 346}}},                                                                        // 4482 clickhouseSink
	{Rule: 334, Edges: []Edge{{Kind: Step, Target: 4482}, {Kind: Step, Target: 4484}}},                                                         // 4483 clickhouseSink
	{Rule: 334, Edges: []Edge{{Kind: Step, Target: 4486}}},                                                                                     // 4484 clickhouseSink
	{Rule: 334, Edges: []Edge{{Kind: Call, Target: 4487, Callee: 349}}},                                                                        // 4485 clickhouseSink
	{Rule: 334, Edges: []Edge{{Kind: Step, Target: 4485}, {Kind: Step, Target: 4487}}},                                                         // 4486 clickhouseSink
	{Rule: 334, Edges: []Edge{{Kind: Step, Target: 669}}},                                                                                      // 4487 clickhouseSink
	{Rule: 335, Edges: []Edge{{Kind: Accept, Target: 4489, Set: 156}}},                                                                         // 4488 postgresSink
	{Rule: 335, Edges: []Edge{{Kind: Call, Target: 4490, Callee: 374}}},                                                                        // 4489 postgresSink
	{Rule: 335, Edges: []Edge{{Kind: Accept, Target: 4491, Set: 376}}},                                                                         // 4490 postgresSink
	{Rule: 335, Edges: []Edge{{Kind: Accept, Target: 4492, Set: 29}}},                                                                          // 4491 postgresSink
	{Rule: 335, Edges: []Edge{{Kind: Accept, Target: 4493, Set: 377}}},                                                                         // 4492 postgresSink
	{Rule: 335, Edges: []Edge{{Kind: Call, Target: 4495, Callee: 168}}},                                                                        // 4493 postgresSink
	{Rule: 335, Edges: []Edge{{Kind: Call, Target: 4496, Callee: 346}}},                                                                        // 4494 postgresSink
	{Rule: 335, Edges: []Edge{{Kind: Step, Target: 4494}, {Kind: Step, Target: 4496}}},                                                         // 4495 postgresSink
	{Rule: 335, Edges: []Edge{{Kind: Step, Target: 4503}}},                                                                                     // 4496 postgresSink
	{Rule: 335, Edges: []Edge{{Kind: Accept, Target: 4498, Set: 33}}},                                                                          // 4497 postgresSink
	{Rule: 335, Edges: []Edge{{Kind: Accept, Target: 4500, Set: 378}}},                                                                         // 4498 postgresSink
	{Rule: 335, Edges: []Edge{{Kind: Call, Target: 4501, Callee: 348}}},                                                                        // 4499 postgresSink
	{Rule: 335, Edges: []Edge{{Kind: Step, Target: 4499}, {Kind: Step, Target: 4501}}},                                                         // 4500 postgresSink
	{Rule: 335, Edges: []Edge{{Kind: Step, Target: 4502}}},                                                                                     // 4501 postgresSink
	{Rule: 335, Edges: []Edge{{Kind: Call, Target: 4504, Callee: 339}}},                                                                        // 4502 postgresSink
	{Rule: 335, Edges: []Edge{{Kind: Step, Target: 4497}, {Kind: Step, Target: 4504}}},                                                         // 4503 postgresSink
	{Rule: 335, Edges: []Edge{{Kind: Step, Target: 4506}}},                                                                                     // 4504 postgresSink
	{Rule: 335, Edges: []Edge{{Kind: Call, Target: 4507, Callee: 349}}},                                                                        // 4505 postgresSink
	{Rule: 335, Edges: []Edge{{Kind: Step, Target: 4505}, {Kind: Step, Target: 4507}}},                                                         // 4506 postgresSink
	{Rule: 335, Edges: []Edge{{Kind: Step, Target: 671}}},                                                                                      // 4507 postgresSink
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4509, Set: 157}}},                                                                         // 4508 mysqlSink
	{Rule: 336, Edges: []Edge{{Kind: Call, Target: 4510, Callee: 374}}},                                                                        // 4509 mysqlSink
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4511, Set: 376}}},                                                                         // 4510 mysqlSink
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4512, Set: 29}}},                                                                          // 4511 mysqlSink
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4513, Set: 377}}},                                                                         // 4512 mysqlSink
	{Rule: 336, Edges: []Edge{{Kind: Call, Target: 4515, Callee: 168}}},                                                                        // 4513 mysqlSink
	{Rule: 336, Edges: []Edge{{Kind: Call, Target: 4516, Callee: 346}}},                                                                        // 4514 mysqlSink
	{Rule: 336, Edges: []Edge{{Kind: Step, Target: 4514}, {Kind: Step, Target: 4516}}},                                                         // 4515 mysqlSink
	{Rule: 336, Edges: []Edge{{Kind: Step, Target: 4520}}},                                                                                     // 4516 mysqlSink
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4518, Set: 33}}},                                                                          // 4517 mysqlSink
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4519, Set: 378}}},                                                                         // 4518 mysqlSink
	{Rule: 336, Edges: []Edge{{Kind: Call, Target: 4521, Callee: 339}}},                                                                        // 4519 mysqlSink
	{Rule: 336, Edges: []Edge{{Kind: Step, Target: 4517}, {Kind: Step, Target: 4521}}},                                                         // 4520 mysqlSink
	{Rule: 336, Edges: []Edge{{Kind: Step, Target: 4523}}},                                                                                     // 4521 mysqlSink
	{Rule: 336, Edges: []Edge{{Kind: Call, Target: 4524, Callee: 349}}},                                                                        // 4522 mysqlSink
	{Rule: 336, Edges: []Edge{{Kind: Step, Target: 4522}, {Kind: Step, Target: 4524}}},                                                         // 4523 mysqlSink
	{Rule: 336, Edges: []Edge{{Kind: Step, Target: 673}}},                                                                                      // 4524 mysqlSink
	{Rule: 337, Edges: []Edge{{Kind: Accept, Target: 4526, Set: 158}}},                                                                         // 4525 mongodbSink
	{Rule: 337, Edges: []Edge{{Kind: Call, Target: 4527, Callee: 374}}},                                                                        // 4526 mongodbSink
	{Rule: 337, Edges: []Edge{{Kind: Accept, Target: 4528, Set: 376}}},                                                                         // 4527 mongodbSink
	{Rule: 337, Edges: []Edge{{Kind: Accept, Target: 4529, Set: 29}}},                                                                          // 4528 mongodbSink
	{Rule: 337, Edges: []Edge{{Kind: Accept, Target: 4530, Set: 379}}},                                                                         // 4529 mongodbSink
	{Rule: 337, Edges: []Edge{{Kind: Call, Target: 4532, Callee: 168}}},                                                                        // 4530 mongodbSink
	{Rule: 337, Edges: []Edge{{Kind: Call, Target: 4533, Callee: 346}}},                                                                        // 4531 mongodbSink
	{Rule: 337, Edges: []Edge{{Kind: Step, Target: 4531}, {Kind: Step, Target: 4533}}},                                                         // 4532 mongodbSink
	{Rule: 337, Edges: []Edge{{Kind: Step, Target: 4539}}},                                                                                     // 4533 mongodbSink
	{Rule: 337, Edges: []Edge{{Kind: Accept, Target: 4535, Set: 33}}},                                                                          // 4534 mongodbSink
	{Rule: 337, Edges: []Edge{{Kind: Accept, Target: 4536, Set: 378}}},                                                                         // 4535 mongodbSink
	{Rule: 337, Edges: []Edge{{Kind: Call, Target: 4537, Callee: 348}}},                                                                        // 4536 mongodbSink
	{Rule: 337, Edges: []Edge{{Kind: Call, Target: 4538, Callee: 339}}},                                                                        // 4537 mongodbSink
	{Rule: 337, Edges: []Edge{{Kind: Step, Target: 4540}}},                                                                                     // 4538 mongodbSink
	{Rule: 337, Edges: []Edge{{Kind: Step, Target: 4534}, {Kind: Step, Target: 4540}}},                                                         // 4539 mongodbSink
	{Rule: 337, Edges: []Edge{{Kind: Step, Target: 4542}}},                                                                                     // 4540 mongodbSink
	{Rule: 337, Edges: []Edge{{Kind: Call, Target: 4543, Callee: 349}}},                                                                        // 4541 mongodbSink
	{Rule: 337, Edges: []Edge{{Kind: Step, Target: 4541}, {Kind: Step, Target: 4543}}},                                                         // 4542 mongodbSink
	{Rule: 337, Edges: []Edge{{Kind: Step, Target: 675}}},                                                                                      // 4543 mongodbSink
	{Rule: 338, Edges: []Edge{{Kind: Accept, Target: 4545, Set: 380}}},                                                                         // 4544 icebergSink
	{Rule: 338, Edges: []Edge{{Kind: Accept, Target: 4546, Set: 33}}},                                                                          // 4545 icebergSink
	{Rule: 338, Edges: []Edge{{Kind: Accept, Target: 4547, Set: 381}}},                                                                         // 4546 icebergSink
	{Rule: 338, Edges: []Edge{{Kind: Call, Target: 4548, Callee: 374}}},                                                                        // 4547 icebergSink
	{Rule: 338, Edges: []Edge{{Kind: Accept, Target: 4549, Set: 377}}},                                                                         // 4548 icebergSink
	{Rule: 338, Edges: []Edge{{Kind: Call, Target: 4551, Callee: 168}}},                                                                        // 4549 icebergSink
	{Rule: 338, Edges: []Edge{{Kind: Call, Target: 4552, Callee: 346}}},                                                                        // 4550 icebergSink
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 4550}, {Kind: Step, Target: 4552}}},                                                         // 4551 icebergSink
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 4553}}},                                                                                     // 4552 icebergSink
	{Rule: 338, Edges: []Edge{{Kind: Accept, Target: 4554, Set: 382}}},                                                                         // 4553 icebergSink
	{Rule: 338, Edges: []Edge{{Kind: Accept, Target: 4555, Set: 21}}},                                                                          // 4554 icebergSink
	{Rule: 338, Edges: []Edge{{Kind: Accept, Target: 4556, Set: 383}}},                                                                         // 4555 icebergSink
	{Rule: 338, Edges: []Edge{{Kind: Call, Target: 4557, Callee: 374}}},                                                                        // 4556 icebergSink
	{Rule: 338, Edges: []Edge{{Kind: Call, Target: 4558, Callee: 350}}},                                                                        // 4557 icebergSink
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 677}}},                                                                                      // 4558 icebergSink
	{Rule: 339, Edges: []Edge{{Kind: Accept, Target: 4570, Set: 384}}},                                                                         // 4559 conflictAction
	{Rule: 339, Edges: []Edge{{Kind: Accept, Target: 4571, Set: 385}}},                                                                         // 4560 conflictAction
	{Rule: 339, Edges: []Edge{{Kind: Accept, Target: 4565, Set: 386}}},                                                                         // 4561 conflictAction
	{Rule: 339, Edges: []Edge{{Kind: Accept, Target: 4563, Set: 247}}},                                                                         // 4562 conflictAction
	{Rule: 339, Edges: []Edge{{Kind: Accept, Target: 4564, Set: 387}}},                                                                         // 4563 conflictAction
	{Rule: 339, Edges: []Edge{{Kind: Accept, Target: 4566, Set: 21}}},                                                                          // 4564 conflictAction
	{Rule: 339, Edges: []Edge{{Kind: Step, Target: 4562}, {Kind: Step, Target: 4566}}},                                                         // 4565 conflictAction
	{Rule: 339, Edges: []Edge{{Kind: Step, Target: 4568}}},                                                                                     // 4566 conflictAction
	{Rule: 339, Edges: []Edge{{Kind: Call, Target: 4569, Callee: 340}}},                                                                        // 4567 conflictAction
	{Rule: 339, Edges: []Edge{{Kind: Step, Target: 4567}, {Kind: Step, Target: 4569}}},                                                         // 4568 conflictAction
	{Rule: 339, Edges: []Edge{{Kind: Step, Target: 4571}}},                                                                                     // 4569 conflictAction
	{Rule: 339, Edges: []Edge{{Kind: Step, Target: 4560}, {Kind: Step, Target: 4561}}},                                                         // 4570 conflictAction
	{Rule: 339, Edges: []Edge{{Kind: Step, Target: 679}}},                                                                                      // 4571 conflictAction
	{Rule: 340, Edges: []Edge{{Kind: Accept, Target: 4573, Set: 231}}},                                                                         // 4572 conflictDelete
	{Rule: 340, Edges: []Edge{{Kind: Accept, Target: 4574, Set: 175}}},                                                                         // 4573 conflictDelete
	{Rule: 340, Edges: []Edge{{Kind: Accept, Target: 4575, Set: 252}}},                                                                         // 4574 conflictDelete
	{Rule: 340, Edges: []Edge{{Kind: Call, Target: 4576, Callee: 138}}},                                                                        // 4575 conflictDelete
	{Rule: 340, Edges: []Edge{{Kind: Step, Target: 681}}},                                                                                      // 4576 conflictDelete
	{Rule: 341, Edges: []Edge{{Kind: Accept, Target: 4578, Set: 388}}},                                                                         // 4577 parquetSink
	{Rule: 341, Edges: []Edge{{Kind: Call, Target: 4580, Callee: 343}}},                                                                        // 4578 parquetSink
	{Rule: 341, Edges: []Edge{{Kind: Call, Target: 4581, Callee: 346}}},                                                                        // 4579 parquetSink
	{Rule: 341, Edges: []Edge{{Kind: Step, Target: 4579}, {Kind: Step, Target: 4581}}},                                                         // 4580 parquetSink
	{Rule: 341, Edges: []Edge{{Kind: Step, Target: 4583}}},                                                                                     // 4581 parquetSink
	{Rule: 341, Edges: []Edge{{Kind: Call, Target: 4584, Callee: 344}}},                                                                        // 4582 parquetSink
	{Rule: 341, Edges: []Edge{{Kind: Step, Target: 4582}, {Kind: Step, Target: 4584}}},                                                         // 4583 parquetSink
	{Rule: 341, Edges: []Edge{{Kind: Step, Target: 4586}}},                                                                                     // 4584 parquetSink
	{Rule: 341, Edges: []Edge{{Kind: Call, Target: 4587, Callee: 345}}},                                                                        // 4585 parquetSink
	{Rule: 341, Edges: []Edge{{Kind: Step, Target: 4585}, {Kind: Step, Target: 4587}}},                                                         // 4586 parquetSink
	{Rule: 341, Edges: []Edge{{Kind: Step, Target: 4588}}},                                                                                     // 4587 parquetSink
	{Rule: 341, Edges: []Edge{{Kind: Call, Target: 4589, Callee: 350}}},                                                                        // 4588 parquetSink
	{Rule: 341, Edges: []Edge{{Kind: Step, Target: 683}}},                                                                                      // 4589 parquetSink
	{Rule: 342, Edges: []Edge{{Kind: Accept, Target: 4591, Set: 389}}},                                                                         // 4590 linesSink
	{Rule: 342, Edges: []Edge{{Kind: Call, Target: 4593, Callee: 343}}},                                                                        // 4591 linesSink
	{Rule: 342, Edges: []Edge{{Kind: Call, Target: 4594, Callee: 344}}},                                                                        // 4592 linesSink
	{Rule: 342, Edges: []Edge{{Kind: Step, Target: 4592}, {Kind: Step, Target: 4594}}},                                                         // 4593 linesSink
	{Rule: 342, Edges: []Edge{{Kind: Step, Target: 4596}}},                                                                                     // 4594 linesSink
	{Rule: 342, Edges: []Edge{{Kind: Call, Target: 4597, Callee: 345}}},                                                                        // 4595 linesSink
	{Rule: 342, Edges: []Edge{{Kind: Step, Target: 4595}, {Kind: Step, Target: 4597}}},                                                         // 4596 linesSink
	{Rule: 342, Edges: []Edge{{Kind: Step, Target: 4598}}},                                                                                     // 4597 linesSink
	{Rule: 342, Edges: []Edge{{Kind: Call, Target: 4601, Callee: 350}}},                                                                        // 4598 linesSink
	{Rule: 342, Edges: []Edge{{Kind: Accept, Target: 4600, Set: 61}}},                                                                          // 4599 linesSink
	{Rule: 342, Edges: []Edge{{Kind: Call, Target: 4602, Callee: 353}}},                                                                        // 4600 linesSink
	{Rule: 342, Edges: []Edge{{Kind: Step, Target: 4599}, {Kind: Step, Target: 4602}}},                                                         // 4601 linesSink
	{Rule: 342, Edges: []Edge{{Kind: Step, Target: 685}}},                                                                                      // 4602 linesSink
	{Rule: 343, Edges: []Edge{{Kind: Accept, Target: 4604, Set: 33}}},                                                                          // 4603 objectPlace
	{Rule: 343, Edges: []Edge{{Kind: Accept, Target: 4605, Set: 390}}},                                                                         // 4604 objectPlace
	{Rule: 343, Edges: []Edge{{Kind: Call, Target: 4606, Callee: 374}}},                                                                        // 4605 objectPlace
	{Rule: 343, Edges: []Edge{{Kind: Accept, Target: 4607, Set: 382}}},                                                                         // 4606 objectPlace
	{Rule: 343, Edges: []Edge{{Kind: Accept, Target: 4608, Set: 21}}},                                                                          // 4607 objectPlace
	{Rule: 343, Edges: []Edge{{Kind: Step, Target: 687}}},                                                                                      // 4608 objectPlace
	{Rule: 344, Edges: []Edge{{Kind: Accept, Target: 4610, Set: 371}}},                                                                         // 4609 partitionBy
	{Rule: 344, Edges: []Edge{{Kind: Accept, Target: 4611, Set: 139}}},                                                                         // 4610 partitionBy
	{Rule: 344, Edges: []Edge{{Kind: Accept, Target: 4612, Set: 266}}},                                                                         // 4611 partitionBy
	{Rule: 344, Edges: []Edge{{Kind: Call, Target: 4617, Callee: 347}}},                                                                        // 4612 partitionBy
	{Rule: 344, Edges: []Edge{{Kind: Accept, Target: 4614, Set: 42}}},                                                                          // 4613 partitionBy
	{Rule: 344, Edges: []Edge{{Kind: Call, Target: 4616, Callee: 347}}},                                                                        // 4614 partitionBy
	{Rule: 344, Edges: []Edge{{Kind: Step, Target: 4613}}},                                                                                     // 4615 partitionBy
	{Rule: 344, Edges: []Edge{{Kind: Step, Target: 4619}}},                                                                                     // 4616 partitionBy
	{Rule: 344, Edges: []Edge{{Kind: Step, Target: 4615}, {Kind: Step, Target: 4618}}},                                                         // 4617 partitionBy
	{Rule: 344, Edges: []Edge{{Kind: Step, Target: 4621}}},                                                                                     // 4618 partitionBy
	{Rule: 344, Edges: []Edge{{Kind: Step, Target: 4617}}},                                                                                     // 4619 partitionBy
	{Rule: 344, Edges: []Edge{{Kind: Accept, Target: 4622, Set: 42}}},                                                                          // 4620 partitionBy
	{Rule: 344, Edges: []Edge{{Kind: Step, Target: 4620}, {Kind: Step, Target: 4622}}},                                                         // 4621 partitionBy
	{Rule: 344, Edges: []Edge{{Kind: Step, Target: 4623}}},                                                                                     // 4622 partitionBy
	{Rule: 344, Edges: []Edge{{Kind: Accept, Target: 4624, Set: 267}}},                                                                         // 4623 partitionBy
	{Rule: 344, Edges: []Edge{{Kind: Step, Target: 689}}},                                                                                      // 4624 partitionBy
	{Rule: 345, Edges: []Edge{{Kind: Accept, Target: 4626, Set: 391}}},                                                                         // 4625 compression
	{Rule: 345, Edges: []Edge{{Kind: Accept, Target: 4627, Set: 392}}},                                                                         // 4626 compression
	{Rule: 345, Edges: []Edge{{Kind: Step, Target: 691}}},                                                                                      // 4627 compression
	{Rule: 346, Edges: []Edge{{Kind: Accept, Target: 4629, Set: 330}}},                                                                         // 4628 valuesMap
	{Rule: 346, Edges: []Edge{{Kind: Accept, Target: 4630, Set: 266}}},                                                                         // 4629 valuesMap
	{Rule: 346, Edges: []Edge{{Kind: Call, Target: 4635, Callee: 347}}},                                                                        // 4630 valuesMap
	{Rule: 346, Edges: []Edge{{Kind: Accept, Target: 4632, Set: 42}}},                                                                          // 4631 valuesMap
	{Rule: 346, Edges: []Edge{{Kind: Call, Target: 4634, Callee: 347}}},                                                                        // 4632 valuesMap
	{Rule: 346, Edges: []Edge{{Kind: Step, Target: 4631}}},                                                                                     // 4633 valuesMap
	{Rule: 346, Edges: []Edge{{Kind: Step, Target: 4637}}},                                                                                     // 4634 valuesMap
	{Rule: 346, Edges: []Edge{{Kind: Step, Target: 4633}, {Kind: Step, Target: 4636}}},                                                         // 4635 valuesMap
	{Rule: 346, Edges: []Edge{{Kind: Step, Target: 4639}}},                                                                                     // 4636 valuesMap
	{Rule: 346, Edges: []Edge{{Kind: Step, Target: 4635}}},                                                                                     // 4637 valuesMap
	{Rule: 346, Edges: []Edge{{Kind: Accept, Target: 4640, Set: 42}}},                                                                          // 4638 valuesMap
	{Rule: 346, Edges: []Edge{{Kind: Step, Target: 4638}, {Kind: Step, Target: 4640}}},                                                         // 4639 valuesMap
	{Rule: 346, Edges: []Edge{{Kind: Step, Target: 4641}}},                                                                                     // 4640 valuesMap
	{Rule: 346, Edges: []Edge{{Kind: Accept, Target: 4642, Set: 267}}},                                                                         // 4641 valuesMap
	{Rule: 346, Edges: []Edge{{Kind: Step, Target: 693}}},                                                                                      // 4642 valuesMap
	{Rule: 347, Edges: []Edge{{Kind: Accept, Target: 4644, Set: 21}}},                                                                          // 4643 valueItem
	{Rule: 347, Edges: []Edge{{Kind: Accept, Target: 4645, Set: 200}}},                                                                         // 4644 valueItem
	{Rule: 347, Edges: []Edge{{Kind: Call, Target: 4646, Callee: 138}}},                                                                        // 4645 valueItem
	{Rule: 347, Edges: []Edge{{Kind: Step, Target: 695}}},                                                                                      // 4646 valueItem
	{Rule: 348, Edges: []Edge{{Kind: Accept, Target: 4648, Set: 41}}},                                                                          // 4647 conflictTarget
	{Rule: 348, Edges: []Edge{{Kind: Accept, Target: 4653, Set: 21}}},                                                                          // 4648 conflictTarget
	{Rule: 348, Edges: []Edge{{Kind: Accept, Target: 4650, Set: 42}}},                                                                          // 4649 conflictTarget
	{Rule: 348, Edges: []Edge{{Kind: Accept, Target: 4652, Set: 21}}},                                                                          // 4650 conflictTarget
	{Rule: 348, Edges: []Edge{{Kind: Step, Target: 4649}}},                                                                                     // 4651 conflictTarget
	{Rule: 348, Edges: []Edge{{Kind: Step, Target: 4655}}},                                                                                     // 4652 conflictTarget
	{Rule: 348, Edges: []Edge{{Kind: Step, Target: 4651}, {Kind: Step, Target: 4654}}},                                                         // 4653 conflictTarget
	{Rule: 348, Edges: []Edge{{Kind: Step, Target: 4657}}},                                                                                     // 4654 conflictTarget
	{Rule: 348, Edges: []Edge{{Kind: Step, Target: 4653}}},                                                                                     // 4655 conflictTarget
	{Rule: 348, Edges: []Edge{{Kind: Accept, Target: 4658, Set: 42}}},                                                                          // 4656 conflictTarget
	{Rule: 348, Edges: []Edge{{Kind: Step, Target: 4656}, {Kind: Step, Target: 4658}}},                                                         // 4657 conflictTarget
	{Rule: 348, Edges: []Edge{{Kind: Step, Target: 4659}}},                                                                                     // 4658 conflictTarget
	{Rule: 348, Edges: []Edge{{Kind: Accept, Target: 4660, Set: 43}}},                                                                          // 4659 conflictTarget
	{Rule: 348, Edges: []Edge{{Kind: Step, Target: 697}}},                                                                                      // 4660 conflictTarget
	{Rule: 349, Edges: []Edge{{Kind: Accept, Target: 4662, Set: 6}}},                                                                           // 4661 maxBatch
	{Rule: 349, Edges: []Edge{{Kind: Accept, Target: 4663, Set: 86}}},                                                                          // 4662 maxBatch
	{Rule: 349, Edges: []Edge{{Kind: Accept, Target: 4664, Set: 173}}},                                                                         // 4663 maxBatch
	{Rule: 349, Edges: []Edge{{Kind: Call, Target: 4665, Callee: 162}}},                                                                        // 4664 maxBatch
	{Rule: 349, Edges: []Edge{{Kind: Step, Target: 699}}},                                                                                      // 4665 maxBatch
	{Rule: 350, Edges: []Edge{{Kind: Accept, Target: 4667, Set: 218}}},                                                                         // 4666 commitPolicy
	{Rule: 350, Edges: []Edge{{Kind: Accept, Target: 4668, Set: 283}}},                                                                         // 4667 commitPolicy
	{Rule: 350, Edges: []Edge{{Kind: Call, Target: 4669, Callee: 164}}},                                                                        // 4668 commitPolicy
	{Rule: 350, Edges: []Edge{{Kind: Accept, Target: 4670, Set: 86}}},                                                                          // 4669 commitPolicy
	{Rule: 350, Edges: []Edge{{Kind: Accept, Target: 4671, Set: 269}}},                                                                         // 4670 commitPolicy
	{Rule: 350, Edges: []Edge{{Kind: Call, Target: 4672, Callee: 166}}},                                                                        // 4671 commitPolicy
	{Rule: 350, Edges: []Edge{{Kind: Step, Target: 701}}},                                                                                      // 4672 commitPolicy
	{Rule: 351, Edges: []Edge{{Kind: Accept, Target: 4674, Set: 110}}},                                                                         // 4673 httpSink
	{Rule: 351, Edges: []Edge{{Kind: Call, Target: 4676, Callee: 374}}},                                                                        // 4674 httpSink
	{Rule: 351, Edges: []Edge{{Kind: Call, Target: 4677, Callee: 352}}},                                                                        // 4675 httpSink
	{Rule: 351, Edges: []Edge{{Kind: Step, Target: 4675}, {Kind: Step, Target: 4677}}},                                                         // 4676 httpSink
	{Rule: 351, Edges: []Edge{{Kind: Step, Target: 4678}}},                                                                                     // 4677 httpSink
	{Rule: 351, Edges: []Edge{{Kind: Accept, Target: 4679, Set: 63}}},                                                                          // 4678 httpSink
	{Rule: 351, Edges: []Edge{{Kind: Call, Target: 4682, Callee: 138}}},                                                                        // 4679 httpSink
	{Rule: 351, Edges: []Edge{{Kind: Accept, Target: 4681, Set: 61}}},                                                                          // 4680 httpSink
	{Rule: 351, Edges: []Edge{{Kind: Call, Target: 4683, Callee: 353}}},                                                                        // 4681 httpSink
	{Rule: 351, Edges: []Edge{{Kind: Step, Target: 4680}, {Kind: Step, Target: 4683}}},                                                         // 4682 httpSink
	{Rule: 351, Edges: []Edge{{Kind: Step, Target: 703}}},                                                                                      // 4683 httpSink
	{Rule: 352, Edges: []Edge{{Kind: Accept, Target: 4685, Set: 393}}},                                                                         // 4684 method
	{Rule: 352, Edges: []Edge{{Kind: Call, Target: 4686, Callee: 138}}},                                                                        // 4685 method
	{Rule: 352, Edges: []Edge{{Kind: Step, Target: 705}}},                                                                                      // 4686 method
	{Rule: 353, Edges: []Edge{{Kind: Accept, Target: 4689, Set: 287}}},                                                                         // 4687 requestMode
	{Rule: 353, Edges: []Edge{{Kind: Call, Target: 4690, Callee: 196}}},                                                                        // 4688 requestMode
	{Rule: 353, Edges: []Edge{{Kind: Step, Target: 4688}, {Kind: Step, Target: 4690}}},                                                         // 4689 requestMode
	{Rule: 353, Edges: []Edge{{Kind: Step, Target: 707}}},                                                                                      // 4690 requestMode
	{Rule: 354, Edges: []Edge{{Kind: Accept, Target: 4692, Set: 107}}},                                                                         // 4691 clientSink
	{Rule: 354, Edges: []Edge{{Kind: Accept, Target: 4693, Set: 40}}},                                                                          // 4692 clientSink
	{Rule: 354, Edges: []Edge{{Kind: Call, Target: 4695, Callee: 368}}},                                                                        // 4693 clientSink
	{Rule: 354, Edges: []Edge{{Kind: Call, Target: 4696, Callee: 294}}},                                                                        // 4694 clientSink
	{Rule: 354, Edges: []Edge{{Kind: Step, Target: 4694}, {Kind: Step, Target: 4696}}},                                                         // 4695 clientSink
	{Rule: 354, Edges: []Edge{{Kind: Step, Target: 4699}}},                                                                                     // 4696 clientSink
	{Rule: 354, Edges: []Edge{{Kind: Accept, Target: 4698, Set: 61}}},                                                                          // 4697 clientSink
	{Rule: 354, Edges: []Edge{{Kind: Call, Target: 4700, Callee: 329}}},                                                                        // 4698 clientSink
	{Rule: 354, Edges: []Edge{{Kind: Step, Target: 4697}, {Kind: Step, Target: 4700}}},                                                         // 4699 clientSink
	{Rule: 354, Edges: []Edge{{Kind: Step, Target: 709}}},                                                                                      // 4700 clientSink
	{Rule: 355, Edges: []Edge{{Kind: Accept, Target: 4702, Set: 173}}},                                                                         // 4701 clientBatch
	{Rule: 355, Edges: []Edge{{Kind: Accept, Target: 4703, Set: 86}}},                                                                          // 4702 clientBatch
	{Rule: 355, Edges: []Edge{{Kind: Accept, Target: 4704, Set: 310}}},                                                                         // 4703 clientBatch
	{Rule: 355, Edges: []Edge{{Kind: Call, Target: 4705, Callee: 162}}},                                                                        // 4704 clientBatch
	{Rule: 355, Edges: []Edge{{Kind: Accept, Target: 4706, Set: 86}}},                                                                          // 4705 clientBatch
	{Rule: 355, Edges: []Edge{{Kind: Accept, Target: 4707, Set: 269}}},                                                                         // 4706 clientBatch
	{Rule: 355, Edges: []Edge{{Kind: Call, Target: 4708, Callee: 166}}},                                                                        // 4707 clientBatch
	{Rule: 355, Edges: []Edge{{Kind: Step, Target: 711}}},                                                                                      // 4708 clientBatch
	{Rule: 356, Edges: []Edge{{Kind: Accept, Target: 4710, Set: 180}}},                                                                         // 4709 alterEmitter
	{Rule: 356, Edges: []Edge{{Kind: Call, Target: 4711, Callee: 390}}},                                                                        // 4710 alterEmitter
	{Rule: 356, Edges: []Edge{{Kind: Call, Target: 4716, Callee: 357}}},                                                                        // 4711 alterEmitter
	{Rule: 356, Edges: []Edge{{Kind: Accept, Target: 4713, Set: 42}}},                                                                          // 4712 alterEmitter
	{Rule: 356, Edges: []Edge{{Kind: Call, Target: 4715, Callee: 357}}},                                                                        // 4713 alterEmitter
	{Rule: 356, Edges: []Edge{{Kind: Step, Target: 4712}}},                                                                                     // 4714 alterEmitter
	{Rule: 356, Edges: []Edge{{Kind: Step, Target: 4718}}},                                                                                     // 4715 alterEmitter
	{Rule: 356, Edges: []Edge{{Kind: Step, Target: 4714}, {Kind: Step, Target: 4717}}},                                                         // 4716 alterEmitter
	{Rule: 356, Edges: []Edge{{Kind: Step, Target: 4720}}},                                                                                     // 4717 alterEmitter
	{Rule: 356, Edges: []Edge{{Kind: Step, Target: 4716}}},                                                                                     // 4718 alterEmitter
	{Rule: 356, Edges: []Edge{{Kind: Accept, Target: 4721, Set: 394}}},                                                                         // 4719 alterEmitter
	{Rule: 356, Edges: []Edge{{Kind: Step, Target: 4719}, {Kind: Step, Target: 4721}}},                                                         // 4720 alterEmitter
	{Rule: 356, Edges: []Edge{{Kind: Step, Target: 713}}},                                                                                      // 4721 alterEmitter
	{Rule: 357, Edges: []Edge{{Kind: Call, Target: 4752, Callee: 218}}},                                                                        // 4722 emitterOperation
	{Rule: 357, Edges: []Edge{{Kind: Accept, Target: 4724, Set: 16}}},                                                                          // 4723 emitterOperation
	{Rule: 357, Edges: []Edge{{Kind: Accept, Target: 4733, Set: 29}}},                                                                          // 4724 emitterOperation
	{Rule: 357, Edges: []Edge{{Kind: Call, Target: 4734, Callee: 313}}},                                                                        // 4725 emitterOperation
	{Rule: 357, Edges: []Edge{{Kind: Call, Target: 4729, Callee: 333}}},                                                                        // 4726 emitterOperation
	{Rule: 357, Edges: []Edge{{Kind: Accept, Target: 4728, Set: 61}}},                                                                          // 4727 emitterOperation
	{Rule: 357, Edges: []Edge{{Kind: Call, Target: 4730, Callee: 353}}},                                                                        // 4728 emitterOperation
	{Rule: 357, Edges: []Edge{{Kind: Step, Target: 4727}, {Kind: Step, Target: 4730}}},                                                         // 4729 emitterOperation
	{Rule: 357, Edges: []Edge{{Kind: Step, Target: 4734}}},                                                                                     // 4730 emitterOperation
	{Rule: 357, Edges: []Edge{{Kind: Call, Target: 4734, Callee: 351}}},                                                                        // 4731 emitterOperation
	{Rule: 357, Edges: []Edge{{Kind: Call, Target: 4734, Callee: 354}}},                                                                        // 4732 emitterOperation
	{Rule: 357, Edges: []Edge{{Kind: Step, Target: 4725}, {Kind: Step, Target: 4726}, {Kind: Step, Target: 4731}, {Kind: Step, Target: 4732}}}, // 4733 emitterOperation
	{Rule: 357, Edges: []Edge{{Kind: Step, Target: 4752}}},                                                                                     // 4734 emitterOperation
	{Rule: 357, Edges: []Edge{{Kind: Accept, Target: 4736, Set: 16}}},                                                                          // 4735 emitterOperation
	{Rule: 357, Edges: []Edge{{Kind: Accept, Target: 4737, Set: 61}}},                                                                          // 4736 emitterOperation
	{Rule: 357, Edges: []Edge{{Kind: Call, Target: 4752, Callee: 358}}},                                                                        // 4737 emitterOperation
	{Rule: 357, Edges: []Edge{{Kind: Accept, Target: 4739, Set: 16}}},                                                                          // 4738 emitterOperation
	{Rule: 357, Edges: []Edge{{Kind: Accept, Target: 4740, Set: 107}}},                                                                         // 4739 emitterOperation
	{Rule: 357, Edges: []Edge{{Kind: Call, Target: 4752, Callee: 374}}},                                                                        // 4740 emitterOperation
	{Rule: 357, Edges: []Edge{{Kind: Accept, Target: 4742, Set: 16}}},                                                                          // 4741 emitterOperation
	{Rule: 357, Edges: []Edge{{Kind: Accept, Target: 4743, Set: 88}}},                                                                          // 4742 emitterOperation
	{Rule: 357, Edges: []Edge{{Kind: Accept, Target: 4744, Set: 73}}},                                                                          // 4743 emitterOperation
	{Rule: 357, Edges: []Edge{{Kind: Call, Target: 4752, Callee: 372}}},                                                                        // 4744 emitterOperation
	{Rule: 357, Edges: []Edge{{Kind: Accept, Target: 4746, Set: 53}}},                                                                          // 4745 emitterOperation
	{Rule: 357, Edges: []Edge{{Kind: Accept, Target: 4752, Set: 88}}},                                                                          // 4746 emitterOperation
	{Rule: 357, Edges: []Edge{{Kind: Accept, Target: 4748, Set: 16}}},                                                                          // 4747 emitterOperation
	{Rule: 357, Edges: []Edge{{Kind: Call, Target: 4752, Callee: 195}}},                                                                        // 4748 emitterOperation
	{Rule: 357, Edges: []Edge{{Kind: Accept, Target: 4750, Set: 16}}},                                                                          // 4749 emitterOperation
	{Rule: 357, Edges: []Edge{{Kind: Call, Target: 4752, Callee: 350}}},                                                                        // 4750 emitterOperation
	{Rule: 357, Edges: []Edge{{Kind: Step, Target: 4722}, {Kind: Step, Target: 4723}, {Kind: Step, Target: 4735}, {Kind: Step, Target: 4738}, {Kind: Step, Target: 4741}, {Kind: Step, Target: 4745}, {Kind: Step, Target: 4747}, {Kind: Step, Target: 4749}}}, // 4751 emitterOperation
	{Rule: 357, Edges: []Edge{{Kind: Step, Target: 715}}},                                                                                      // 4752 emitterOperation
	{Rule: 358, Edges: []Edge{{Kind: Call, Target: 4759, Callee: 330}}},                                                                        // 4753 anySinkMode
	{Rule: 358, Edges: []Edge{{Kind: Call, Target: 4759, Callee: 331}}},                                                                        // 4754 anySinkMode
	{Rule: 358, Edges: []Edge{{Kind: Accept, Target: 4756, Set: 347}}},                                                                         // 4755 anySinkMode
	{Rule: 358, Edges: []Edge{{Kind: Call, Target: 4759, Callee: 329}}},                                                                        // 4756 anySinkMode
	{Rule: 358, Edges: []Edge{{Kind: Call, Target: 4759, Callee: 324}}},                                                                        // 4757 anySinkMode
	{Rule: 358, Edges: []Edge{{Kind: Step, Target: 4753}, {Kind: Step, Target: 4754}, {Kind: Step, Target: 4755}, {Kind: Step, Target: 4757}}}, // 4758 anySinkMode
	{Rule: 358, Edges: []Edge{{Kind: Step, Target: 717}}},                                                                                      // 4759 anySinkMode
	{Rule: 359, Edges: []Edge{{Kind: Refuse, Target: 4761, Set: 395}}},                                                                         // 4760 word
	{Rule: 359, Edges: []Edge{{Kind: Step, Target: 719}}},                                                                                      // 4761 word
	{Rule: 360, Edges: []Edge{{Kind: Refuse, Target: 4763, Set: 395}}},                                                                         // 4762 name
	{Rule: 360, Edges: []Edge{{Kind: Step, Target: 721}}},                                                                                      // 4763 name
	{Rule: 361, Edges: []Edge{{Kind: Refuse, Target: 4765, Set: 396}}},                                                                         // 4764 relayName
	{Rule: 361, Edges: []Edge{{Kind: Step, Target: 723}}},                                                                                      // 4765 relayName
	{Rule: 362, Edges: []Edge{{Kind: Refuse, Target: 4767, Set: 397}}},                                                                         // 4766 ident
	{Rule: 362, Edges: []Edge{{Kind: Step, Target: 725}}},                                                                                      // 4767 ident
	{Rule: 363, Edges: []Edge{{Kind: Refuse, Target: 4769, Set: 398}}},                                                                         // 4768 instantWord
	{Rule: 363, Edges: []Edge{{Kind: Step, Target: 727}}},                                                                                      // 4769 instantWord
	{Rule: 364, Edges: []Edge{{Kind: Call, Target: 4771, Callee: 360}}},                                                                        // 4770 freshName
	{Rule: 364, Edges: []Edge{{Kind: Step, Target: 729}}},                                                                                      // 4771 freshName
	{Rule: 365, Edges: []Edge{{Kind: Call, Target: 4773, Callee: 361}}},                                                                        // 4772 freshRelay
	{Rule: 365, Edges: []Edge{{Kind: Step, Target: 731}}},                                                                                      // 4773 freshRelay
	{Rule: 366, Edges: []Edge{{Kind: Call, Target: 4775, Callee: 360}}},                                                                        // 4774 freshField
	{Rule: 366, Edges: []Edge{{Kind: Step, Target: 733}}},                                                                                      // 4775 freshField
	{Rule: 367, Edges: []Edge{{Kind: Call, Target: 4777, Callee: 360}}},                                                                        // 4776 field
	{Rule: 367, Edges: []Edge{{Kind: Step, Target: 735}}},                                                                                      // 4777 field
	{Rule: 368, Edges: []Edge{{Kind: Call, Target: 4779, Callee: 360}}},                                                                        // 4778 schemaRef
	{Rule: 368, Edges: []Edge{{Kind: Step, Target: 737}}},                                                                                      // 4779 schemaRef
	{Rule: 369, Edges: []Edge{{Kind: Call, Target: 4781, Callee: 360}}},                                                                        // 4780 jsonWireSchemaRef
	{Rule: 369, Edges: []Edge{{Kind: Step, Target: 739}}},                                                                                      // 4781 jsonWireSchemaRef
	{Rule: 370, Edges: []Edge{{Kind: Call, Target: 4783, Callee: 360}}},                                                                        // 4782 cborWireSchemaRef
	{Rule: 370, Edges: []Edge{{Kind: Step, Target: 741}}},                                                                                      // 4783 cborWireSchemaRef
	{Rule: 371, Edges: []Edge{{Kind: Call, Target: 4785, Callee: 360}}},                                                                        // 4784 avroWireSchemaRef
	{Rule: 371, Edges: []Edge{{Kind: Step, Target: 743}}},                                                                                      // 4785 avroWireSchemaRef
	{Rule: 372, Edges: []Edge{{Kind: Call, Target: 4787, Callee: 360}}},                                                                        // 4786 codecRef
	{Rule: 372, Edges: []Edge{{Kind: Step, Target: 745}}},                                                                                      // 4787 codecRef
	{Rule: 373, Edges: []Edge{{Kind: Call, Target: 4789, Callee: 360}}},                                                                        // 4788 resourceRef
	{Rule: 373, Edges: []Edge{{Kind: Step, Target: 747}}},                                                                                      // 4789 resourceRef
	{Rule: 374, Edges: []Edge{{Kind: Call, Target: 4791, Callee: 360}}},                                                                        // 4790 clientRef
	{Rule: 374, Edges: []Edge{{Kind: Step, Target: 749}}},                                                                                      // 4791 clientRef
	{Rule: 375, Edges: []Edge{{Kind: Call, Target: 4793, Callee: 360}}},                                                                        // 4792 vhostRef
	{Rule: 375, Edges: []Edge{{Kind: Step, Target: 751}}},                                                                                      // 4793 vhostRef
	{Rule: 376, Edges: []Edge{{Kind: Call, Target: 4795, Callee: 360}}},                                                                        // 4794 endpointRef
	{Rule: 376, Edges: []Edge{{Kind: Step, Target: 753}}},                                                                                      // 4795 endpointRef
	{Rule: 377, Edges: []Edge{{Kind: Call, Target: 4797, Callee: 360}}},                                                                        // 4796 signalingRef
	{Rule: 377, Edges: []Edge{{Kind: Step, Target: 755}}},                                                                                      // 4797 signalingRef
	{Rule: 378, Edges: []Edge{{Kind: Call, Target: 4799, Callee: 360}}},                                                                        // 4798 branchRef
	{Rule: 378, Edges: []Edge{{Kind: Step, Target: 757}}},                                                                                      // 4799 branchRef
	{Rule: 379, Edges: []Edge{{Kind: Call, Target: 4801, Callee: 361}}},                                                                        // 4800 relayRef
	{Rule: 379, Edges: []Edge{{Kind: Step, Target: 759}}},                                                                                      // 4801 relayRef
	{Rule: 380, Edges: []Edge{{Kind: Call, Target: 4803, Callee: 360}}},                                                                        // 4802 ingestorRef
	{Rule: 380, Edges: []Edge{{Kind: Step, Target: 761}}},                                                                                      // 4803 ingestorRef
	{Rule: 381, Edges: []Edge{{Kind: Call, Target: 4805, Callee: 360}}},                                                                        // 4804 reingestorRef
	{Rule: 381, Edges: []Edge{{Kind: Step, Target: 763}}},                                                                                      // 4805 reingestorRef
	{Rule: 382, Edges: []Edge{{Kind: Call, Target: 4807, Callee: 360}}},                                                                        // 4806 junctionRef
	{Rule: 382, Edges: []Edge{{Kind: Step, Target: 765}}},                                                                                      // 4807 junctionRef
	{Rule: 383, Edges: []Edge{{Kind: Call, Target: 4809, Callee: 360}}},                                                                        // 4808 deduplicatorRef
	{Rule: 383, Edges: []Edge{{Kind: Step, Target: 767}}},                                                                                      // 4809 deduplicatorRef
	{Rule: 384, Edges: []Edge{{Kind: Call, Target: 4811, Callee: 360}}},                                                                        // 4810 reordererRef
	{Rule: 384, Edges: []Edge{{Kind: Step, Target: 769}}},                                                                                      // 4811 reordererRef
	{Rule: 385, Edges: []Edge{{Kind: Call, Target: 4813, Callee: 360}}},                                                                        // 4812 windowRef
	{Rule: 385, Edges: []Edge{{Kind: Step, Target: 771}}},                                                                                      // 4813 windowRef
	{Rule: 386, Edges: []Edge{{Kind: Call, Target: 4815, Callee: 360}}},                                                                        // 4814 correlatorRef
	{Rule: 386, Edges: []Edge{{Kind: Step, Target: 773}}},                                                                                      // 4815 correlatorRef
	{Rule: 387, Edges: []Edge{{Kind: Call, Target: 4817, Callee: 360}}},                                                                        // 4816 inferencerRef
	{Rule: 387, Edges: []Edge{{Kind: Step, Target: 775}}},                                                                                      // 4817 inferencerRef
	{Rule: 388, Edges: []Edge{{Kind: Call, Target: 4819, Callee: 360}}},                                                                        // 4818 wasmRef
	{Rule: 388, Edges: []Edge{{Kind: Step, Target: 777}}},                                                                                      // 4819 wasmRef
	{Rule: 389, Edges: []Edge{{Kind: Call, Target: 4821, Callee: 360}}},                                                                        // 4820 generatorRef
	{Rule: 389, Edges: []Edge{{Kind: Step, Target: 779}}},                                                                                      // 4821 generatorRef
	{Rule: 390, Edges: []Edge{{Kind: Call, Target: 4823, Callee: 360}}},                                                                        // 4822 emitterRef
	{Rule: 390, Edges: []Edge{{Kind: Step, Target: 781}}},                                                                                      // 4823 emitterRef
	{Rule: 391, Edges: []Edge{{Kind: Call, Target: 4825, Callee: 360}}},                                                                        // 4824 placementRef
	{Rule: 391, Edges: []Edge{{Kind: Step, Target: 783}}},                                                                                      // 4825 placementRef
	{Rule: 392, Edges: []Edge{{Kind: Call, Target: 4827, Callee: 360}}},                                                                        // 4826 hashMapRef
	{Rule: 392, Edges: []Edge{{Kind: Step, Target: 785}}},                                                                                      // 4827 hashMapRef
	{Rule: 393, Edges: []Edge{{Kind: Call, Target: 4829, Callee: 360}}},                                                                        // 4828 udfRef
	{Rule: 393, Edges: []Edge{{Kind: Step, Target: 787}}},                                                                                      // 4829 udfRef
	{Rule: 394, Edges: []Edge{{Kind: Call, Target: 4831, Callee: 360}}},                                                                        // 4830 nodeMember
	{Rule: 394, Edges: []Edge{{Kind: Step, Target: 789}}},                                                                                      // 4831 nodeMember
	{Rule: 395, Edges: []Edge{{Kind: Call, Target: 4833, Callee: 360}}},                                                                        // 4832 domainRef
	{Rule: 395, Edges: []Edge{{Kind: Step, Target: 791}}},                                                                                      // 4833 domainRef
	{Rule: 396, Edges: []Edge{{Kind: Call, Target: 4835, Callee: 360}}},                                                                        // 4834 userRef
	{Rule: 396, Edges: []Edge{{Kind: Step, Target: 793}}},                                                                                      // 4835 userRef
	{Rule: 397, Edges: []Edge{{Kind: Call, Target: 4837, Callee: 360}}},                                                                        // 4836 tokenRef
	{Rule: 397, Edges: []Edge{{Kind: Step, Target: 795}}},                                                                                      // 4837 tokenRef
	{Rule: 398, Edges: []Edge{{Kind: Call, Target: 4839, Callee: 360}}},                                                                        // 4838 subscriptionRef
	{Rule: 398, Edges: []Edge{{Kind: Step, Target: 797}}},                                                                                      // 4839 subscriptionRef
	{Rule: 399, Edges: []Edge{{Kind: Call, Target: 4841, Callee: 172}}},                                                                        // 4840 nodeRef
	{Rule: 399, Edges: []Edge{{Kind: Step, Target: 799}}},                                                                                      // 4841 nodeRef
	{Rule: 399}, // 4842 nodeRef
}
