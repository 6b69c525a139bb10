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
	NsplParserRULE_windowCalendar:        470,
	NsplParserRULE_windowStep:            472,
	NsplParserRULE_windowAlignment:       474,
	NsplParserRULE_windowOffset:          476,
	NsplParserRULE_windowLateness:        478,
	NsplParserRULE_windowSession:         480,
	NsplParserRULE_sessionWidth:          482,
	NsplParserRULE_groupBy:               484,
	NsplParserRULE_emitEach:              486,
	NsplParserRULE_groupTtl:              488,
	NsplParserRULE_ranking:               490,
	NsplParserRULE_rankingKey:            492,
	NsplParserRULE_windowBounds:          494,
	NsplParserRULE_messageBound:          496,
	NsplParserRULE_durationBound:         498,
	NsplParserRULE_createCorrelator:      500,
	NsplParserRULE_timeoutAction:         502,
	NsplParserRULE_createInferencer:      504,
	NsplParserRULE_tensorInput:           506,
	NsplParserRULE_tensorDeclaration:     508,
	NsplParserRULE_tensorDimension:       510,
	NsplParserRULE_createWasm:            512,
	NsplParserRULE_resetWasm:             514,
	NsplParserRULE_branchValue:           516,
	NsplParserRULE_signedLiteral:         518,
	NsplParserRULE_number:                520,
	NsplParserRULE_createGenerator:       522,
	NsplParserRULE_alterGenerator:        524,
	NsplParserRULE_generatorOperation:    526,
	NsplParserRULE_createIngestor:        528,
	NsplParserRULE_ingestError:           530,
	NsplParserRULE_generalRoute:          532,
	NsplParserRULE_ingestOrigin:          534,
	NsplParserRULE_decoding:              536,
	NsplParserRULE_placedField:           538,
	NsplParserRULE_decodedField:          540,
	NsplParserRULE_fieldOption:           542,
	NsplParserRULE_timestamp:             544,
	NsplParserRULE_ingestSource:          546,
	NsplParserRULE_kafkaSource:           548,
	NsplParserRULE_tombstoneRule:         550,
	NsplParserRULE_kafkaOffset:           552,
	NsplParserRULE_natsSource:            554,
	NsplParserRULE_endpointSource:        556,
	NsplParserRULE_pathSource:            558,
	NsplParserRULE_endpointMode:          560,
	NsplParserRULE_httpSource:            562,
	NsplParserRULE_nextPage:              564,
	NsplParserRULE_pollCursor:            566,
	NsplParserRULE_prometheusSource:      568,
	NsplParserRULE_pulsarSource:          570,
	NsplParserRULE_rabbitmqSource:        572,
	NsplParserRULE_sqsSource:             574,
	NsplParserRULE_redisSource:           576,
	NsplParserRULE_jetStreamSource:       578,
	NsplParserRULE_redisStreamSource:     580,
	NsplParserRULE_payloadField:          582,
	NsplParserRULE_mqttSource:            584,
	NsplParserRULE_zeromqSource:          586,
	NsplParserRULE_websocketsSource:      588,
	NsplParserRULE_syslogSource:          590,
	NsplParserRULE_clientSource:          592,
	NsplParserRULE_requiredUsers:         594,
	NsplParserRULE_instances:             596,
	NsplParserRULE_logMode:               598,
	NsplParserRULE_queueMode:             600,
	NsplParserRULE_mqttMode:              602,
	NsplParserRULE_ackParallel:           604,
	NsplParserRULE_batchTimeout:          606,
	NsplParserRULE_ackSequential:         608,
	NsplParserRULE_noAckParallel:         610,
	NsplParserRULE_noAckSequential:       612,
	NsplParserRULE_noAck:                 614,
	NsplParserRULE_quiesce:               616,
	NsplParserRULE_quiesceMode:           618,
	NsplParserRULE_ingestorEntity:        620,
	NsplParserRULE_alterIngestor:         622,
	NsplParserRULE_ingestorOperation:     624,
	NsplParserRULE_createEmitter:         626,
	NsplParserRULE_perPartition:          628,
	NsplParserRULE_emitTarget:            630,
	NsplParserRULE_emitEncoding:          632,
	NsplParserRULE_codecSink:             634,
	NsplParserRULE_kafkaSink:             636,
	NsplParserRULE_natsSink:              638,
	NsplParserRULE_pulsarSink:            640,
	NsplParserRULE_rabbitmqSink:          642,
	NsplParserRULE_redisSink:             644,
	NsplParserRULE_redisStreamSink:       646,
	NsplParserRULE_mqttSink:              648,
	NsplParserRULE_zeromqSink:            650,
	NsplParserRULE_sqsSink:               652,
	NsplParserRULE_fifoGroup:             654,
	NsplParserRULE_sqsSinkMode:           656,
	NsplParserRULE_sqsQueue:              658,
	NsplParserRULE_sentrySink:            660,
	NsplParserRULE_syslogSink:            662,
	NsplParserRULE_noAckMode:             664,
	NsplParserRULE_ackMode:               666,
	NsplParserRULE_brokerMode:            668,
	NsplParserRULE_mqttSinkMode:          670,
	NsplParserRULE_natsSinkMode:          672,
	NsplParserRULE_rowSink:               674,
	NsplParserRULE_clickhouseSink:        676,
	NsplParserRULE_postgresSink:          678,
	NsplParserRULE_mysqlSink:             680,
	NsplParserRULE_mongodbSink:           682,
	NsplParserRULE_icebergSink:           684,
	NsplParserRULE_conflictAction:        686,
	NsplParserRULE_conflictDelete:        688,
	NsplParserRULE_parquetSink:           690,
	NsplParserRULE_linesSink:             692,
	NsplParserRULE_objectPlace:           694,
	NsplParserRULE_partitionBy:           696,
	NsplParserRULE_compression:           698,
	NsplParserRULE_valuesMap:             700,
	NsplParserRULE_valueItem:             702,
	NsplParserRULE_conflictTarget:        704,
	NsplParserRULE_maxBatch:              706,
	NsplParserRULE_commitPolicy:          708,
	NsplParserRULE_httpSink:              710,
	NsplParserRULE_method:                712,
	NsplParserRULE_requestMode:           714,
	NsplParserRULE_clientSink:            716,
	NsplParserRULE_clientBatch:           718,
	NsplParserRULE_alterEmitter:          720,
	NsplParserRULE_emitterOperation:      722,
	NsplParserRULE_anySinkMode:           724,
	NsplParserRULE_word:                  726,
	NsplParserRULE_name:                  728,
	NsplParserRULE_relayName:             730,
	NsplParserRULE_ident:                 732,
	NsplParserRULE_instantWord:           734,
	NsplParserRULE_freshName:             736,
	NsplParserRULE_freshRelay:            738,
	NsplParserRULE_freshField:            740,
	NsplParserRULE_field:                 742,
	NsplParserRULE_schemaRef:             744,
	NsplParserRULE_jsonWireSchemaRef:     746,
	NsplParserRULE_cborWireSchemaRef:     748,
	NsplParserRULE_avroWireSchemaRef:     750,
	NsplParserRULE_codecRef:              752,
	NsplParserRULE_resourceRef:           754,
	NsplParserRULE_clientRef:             756,
	NsplParserRULE_vhostRef:              758,
	NsplParserRULE_endpointRef:           760,
	NsplParserRULE_signalingRef:          762,
	NsplParserRULE_branchRef:             764,
	NsplParserRULE_relayRef:              766,
	NsplParserRULE_ingestorRef:           768,
	NsplParserRULE_reingestorRef:         770,
	NsplParserRULE_junctionRef:           772,
	NsplParserRULE_deduplicatorRef:       774,
	NsplParserRULE_reordererRef:          776,
	NsplParserRULE_windowRef:             778,
	NsplParserRULE_correlatorRef:         780,
	NsplParserRULE_inferencerRef:         782,
	NsplParserRULE_wasmRef:               784,
	NsplParserRULE_generatorRef:          786,
	NsplParserRULE_emitterRef:            788,
	NsplParserRULE_placementRef:          790,
	NsplParserRULE_hashMapRef:            792,
	NsplParserRULE_udfRef:                794,
	NsplParserRULE_nodeMember:            796,
	NsplParserRULE_domainRef:             798,
	NsplParserRULE_userRef:               800,
	NsplParserRULE_tokenRef:              802,
	NsplParserRULE_subscriptionRef:       804,
	NsplParserRULE_nodeRef:               806,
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
	{{420, 420}},                         // 21
	{{249, 249}},                         // 22
	{{199, 199}},                         // 23
	{{419, 419}},                         // 24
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
	{{428, 428}},                         // 41
	{{430, 430}},                         // 42
	{{429, 429}},                         // 43
	{{172, 172}},                         // 44
	{{223, 223}},                         // 45
	{{9, 9}},                             // 46
	{{439, 439}},                         // 47
	{{438, 438}},                         // 48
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
	{{436, 436}},                         // 200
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
	{{162, 162}, {435, 435}},             // 232
	{{443, 445}},                         // 233
	{{435, 435}, {442, 442}, {448, 448}}, // 234
	{{436, 441}, {446, 447}},             // 235
	{{352, 352}},                         // 236
	{{162, 162}},                         // 237
	{{350, 350}},                         // 238
	{{351, 351}, {353, 353}},             // 239
	{{349, 349}},                         // 240
	{{166, 166}},                         // 241
	{{85, 85}, {166, 166}, {257, 257}, {419, 420}}, // 242
	{{432, 432}}, // 243
	{{443, 443}}, // 244
	{{426, 426}}, // 245
	{{427, 427}}, // 246
	{{111, 111}}, // 247
	{{400, 400}}, // 248
	{{401, 401}}, // 249
	{{402, 402}}, // 250
	{{398, 398}}, // 251
	{{399, 399}}, // 252
	{{434, 434}}, // 253
	{{406, 406}}, // 254
	{{21, 21}, {77, 77}, {138, 138}, {151, 151}, {174, 174}, {215, 215}, {403, 405}}, // 255
	{{19, 20}, {51, 51}, {82, 83}, {105, 108}, {243, 243}, {260, 263}, {407, 417}},   // 256
	{{81, 81}},                           // 257
	{{207, 207}},                         // 258
	{{12, 12}, {59, 59}},                 // 259
	{{153, 153}, {394, 397}, {418, 418}}, // 260
	{{418, 418}},                         // 261
	{{85, 85}, {257, 257}, {419, 420}},   // 262
	{{136, 136}},                         // 263
	{{435, 435}},                         // 264
	{{41, 41}},                           // 265
	{{424, 424}},                         // 266
	{{425, 425}},                         // 267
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
	{{394, 397}},                         // 301
	{{343, 343}},                         // 302
	{{240, 240}},                         // 303
	{{342, 342}},                         // 304
	{{169, 169}},                         // 305
	{{356, 356}},                         // 306
	{{102, 102}},                         // 307
	{{71, 71}},                           // 308
	{{358, 358}},                         // 309
	{{357, 357}},                         // 310
	{{354, 355}},                         // 311
	{{152, 152}},                         // 312
	{{67, 67}},                           // 313
	{{138, 138}},                         // 314
	{{215, 215}},                         // 315
	{{46, 46}},                           // 316
	{{147, 147}},                         // 317
	{{70, 70}, {136, 136}},               // 318
	{{47, 47}},                           // 319
	{{88, 88}},                           // 320
	{{120, 120}},                         // 321
	{{174, 174}},                         // 322
	{{57, 57}},                           // 323
	{{248, 248}},                         // 324
	{{19, 19}, {82, 83}, {107, 107}, {243, 243}}, // 325
	{{68, 68}},                           // 326
	{{150, 150}},                         // 327
	{{317, 317}},                         // 328
	{{320, 320}},                         // 329
	{{101, 101}},                         // 330
	{{294, 294}},                         // 331
	{{274, 274}},                         // 332
	{{435, 435}, {442, 442}},             // 333
	{{52, 52}},                           // 334
	{{242, 242}},                         // 335
	{{255, 255}},                         // 336
	{{345, 345}},                         // 337
	{{84, 84}, {234, 234}, {344, 344}},   // 338
	{{44, 44}},                           // 339
	{{244, 244}},                         // 340
	{{196, 196}},                         // 341
	{{78, 78}},                           // 342
	{{375, 375}},                         // 343
	{{376, 376}},                         // 344
	{{373, 373}},                         // 345
	{{195, 195}},                         // 346
	{{192, 192}},                         // 347
	{{30, 30}},                           // 348
	{{129, 129}},                         // 349
	{{377, 377}},                         // 350
	{{227, 227}},                         // 351
	{{181, 181}},                         // 352
	{{194, 194}},                         // 353
	{{31, 31}},                           // 354
	{{165, 165}},                         // 355
	{{393, 393}},                         // 356
	{{314, 314}},                         // 357
	{{327, 327}},                         // 358
	{{295, 295}},                         // 359
	{{310, 310}},                         // 360
	{{305, 305}, {307, 307}},             // 361
	{{316, 316}},                         // 362
	{{290, 290}},                         // 363
	{{132, 132}, {157, 157}, {193, 193}}, // 364
	{{197, 197}, {236, 236}},             // 365
	{{30, 30}, {377, 377}},               // 366
	{{244, 244}, {377, 377}},             // 367
	{{325, 325}},                         // 368
	{{75, 75}, {312, 312}},               // 369
	{{75, 75}, {296, 296}},               // 370
	{{302, 302}},                         // 371
	{{392, 392}},                         // 372
	{{384, 384}},                         // 373
	{{293, 293}},                         // 374
	{{344, 344}},                         // 375
	{{87, 87}},                           // 376
	{{16, 16}, {231, 231}},               // 377
	{{121, 121}},                         // 378
	{{247, 247}},                         // 379
	{{42, 42}},                           // 380
	{{38, 38}},                           // 381
	{{109, 109}},                         // 382
	{{14, 14}, {98, 98}, {218, 218}},     // 383
	{{140, 140}},                         // 384
	{{28, 28}},                           // 385
	{{60, 60}},                           // 386
	{{163, 163}},                         // 387
	{{269, 269}},                         // 388
	{{374, 374}},                         // 389
	{{383, 383}},                         // 390
	{{381, 381}},                         // 391
	{{14, 14}, {98, 98}, {218, 218}, {379, 379}}, // 392
	{{378, 378}},                         // 393
	{{380, 380}, {382, 382}, {385, 386}}, // 394
	{{303, 303}},                         // 395
	{{300, 300}},                         // 396
	{{419, 420}, {424, 449}},             // 397
	{{21, 21}, {151, 151}, {419, 420}, {424, 449}}, // 398
	{{5, 5}, {7, 7}, {10, 10}, {80, 80}, {85, 85}, {111, 111}, {117, 117}, {127, 127}, {137, 137}, {162, 162}, {166, 166}, {173, 173}, {223, 223}, {228, 228}, {257, 257}, {264, 264}, {282, 282}, {398, 402}, {419, 420}, {424, 449}}, // 399
	{{164, 164}, {419, 420}, {424, 449}}, // 400
}

// states is the rule network; the comments name each state's rule.
var states = [...]State{
	{Rule: 0, Edges: []Edge{{Kind: Step, Target: 808}}},              // 0 statementText
	{Rule: 0, Stop: true},                                            // 1 statementText
	{Rule: 1, Edges: []Edge{{Kind: Step, Target: 811}}},              // 2 expressionText
	{Rule: 1, Stop: true},                                            // 3 expressionText
	{Rule: 2, Edges: []Edge{{Kind: Step, Target: 841}}},              // 4 statement
	{Rule: 2, Stop: true},                                            // 5 statement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 843}}},              // 6 createStatement
	{Rule: 3, Stop: true},                                            // 7 createStatement
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 874}}},              // 8 createNamed
	{Rule: 4, Stop: true},                                            // 9 createNamed
	{Rule: 5, Edges: []Edge{{Kind: Step, Target: 885}}},              // 10 createProcessor
	{Rule: 5, Stop: true},                                            // 11 createProcessor
	{Rule: 6, Edges: []Edge{{Kind: Step, Target: 887}}},              // 12 alterStatement
	{Rule: 6, Stop: true},                                            // 13 alterStatement
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 910}}},              // 14 createDomain
	{Rule: 7, Stop: true},                                            // 15 createDomain
	{Rule: 8, Edges: []Edge{{Kind: Step, Target: 915}}},              // 16 pacedDomain
	{Rule: 8, Stop: true},                                            // 17 pacedDomain
	{Rule: 9, Edges: []Edge{{Kind: Step, Target: 924}}},              // 18 domainPlacement
	{Rule: 9, Stop: true},                                            // 19 domainPlacement
	{Rule: 10, Edges: []Edge{{Kind: Step, Target: 934}}},             // 20 placementPolicy
	{Rule: 10, Stop: true},                                           // 21 placementPolicy
	{Rule: 11, Edges: []Edge{{Kind: Step, Target: 936}}},             // 22 alterDomain
	{Rule: 11, Stop: true},                                           // 23 alterDomain
	{Rule: 12, Edges: []Edge{{Kind: Step, Target: 941}}},             // 24 startDomain
	{Rule: 12, Stop: true},                                           // 25 startDomain
	{Rule: 13, Edges: []Edge{{Kind: Step, Target: 946}}},             // 26 startAt
	{Rule: 13, Stop: true},                                           // 27 startAt
	{Rule: 14, Edges: []Edge{{Kind: Step, Target: 956}}},             // 28 instant
	{Rule: 14, Stop: true},                                           // 29 instant
	{Rule: 15, Edges: []Edge{{Kind: Step, Target: 958}}},             // 30 timeRate
	{Rule: 15, Stop: true},                                           // 31 timeRate
	{Rule: 16, Edges: []Edge{{Kind: Step, Target: 962}}},             // 32 stopDomain
	{Rule: 16, Stop: true},                                           // 33 stopDomain
	{Rule: 17, Edges: []Edge{{Kind: Step, Target: 964}}},             // 34 createUser
	{Rule: 17, Stop: true},                                           // 35 createUser
	{Rule: 18, Edges: []Edge{{Kind: Step, Target: 970}}},             // 36 alterUser
	{Rule: 18, Stop: true},                                           // 37 alterUser
	{Rule: 19, Edges: []Edge{{Kind: Step, Target: 976}}},             // 38 dropDomain
	{Rule: 19, Stop: true},                                           // 39 dropDomain
	{Rule: 20, Edges: []Edge{{Kind: Step, Target: 982}}},             // 40 dropUser
	{Rule: 20, Stop: true},                                           // 41 dropUser
	{Rule: 21, Edges: []Edge{{Kind: Step, Target: 988}}},             // 42 grant
	{Rule: 21, Stop: true},                                           // 43 grant
	{Rule: 22, Edges: []Edge{{Kind: Step, Target: 993}}},             // 44 revoke
	{Rule: 22, Stop: true},                                           // 45 revoke
	{Rule: 23, Edges: []Edge{{Kind: Step, Target: 998}}},             // 46 scopedRight
	{Rule: 23, Stop: true},                                           // 47 scopedRight
	{Rule: 24, Edges: []Edge{{Kind: Step, Target: 1005}}},            // 48 showGrants
	{Rule: 24, Stop: true},                                           // 49 showGrants
	{Rule: 25, Edges: []Edge{{Kind: Step, Target: 1009}}},            // 50 createToken
	{Rule: 25, Stop: true},                                           // 51 createToken
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 1018}}},            // 52 dropToken
	{Rule: 26, Stop: true},                                           // 53 dropToken
	{Rule: 27, Edges: []Edge{{Kind: Step, Target: 1026}}},            // 54 forUser
	{Rule: 27, Stop: true},                                           // 55 forUser
	{Rule: 28, Edges: []Edge{{Kind: Step, Target: 1029}}},            // 56 createSchema
	{Rule: 28, Stop: true},                                           // 57 createSchema
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 1033}}},            // 58 fieldList
	{Rule: 29, Stop: true},                                           // 59 fieldList
	{Rule: 30, Edges: []Edge{{Kind: Step, Target: 1047}}},            // 60 schemaField
	{Rule: 30, Stop: true},                                           // 61 schemaField
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 1060}}},            // 62 fieldModifiers
	{Rule: 31, Stop: true},                                           // 63 fieldModifiers
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1079}}},            // 64 nervixType
	{Rule: 32, Stop: true},                                           // 65 nervixType
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 1081}}},            // 66 scalarType
	{Rule: 33, Stop: true},                                           // 67 scalarType
	{Rule: 34, Edges: []Edge{{Kind: Step, Target: 1083}}},            // 68 dimension
	{Rule: 34, Stop: true},                                           // 69 dimension
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1085}}},            // 70 alterSchema
	{Rule: 35, Stop: true},                                           // 71 alterSchema
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1120}}},            // 72 schemaOperation
	{Rule: 36, Stop: true},                                           // 73 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1122}}},            // 74 createWireSchema
	{Rule: 37, Stop: true},                                           // 75 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 1161}}},            // 76 wireMode
	{Rule: 38, Stop: true},                                           // 77 wireMode
	{Rule: 39, Edges: []Edge{{Kind: Step, Target: 1164}}},            // 78 jsonField
	{Rule: 39, Stop: true},                                           // 79 jsonField
	{Rule: 40, Edges: []Edge{{Kind: Step, Target: 1176}}},            // 80 fieldPlace
	{Rule: 40, Stop: true},                                           // 81 fieldPlace
	{Rule: 41, Edges: []Edge{{Kind: Step, Target: 1178}}},            // 82 jsonType
	{Rule: 41, Stop: true},                                           // 83 jsonType
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 1180}}},            // 84 avroField
	{Rule: 42, Stop: true},                                           // 85 avroField
	{Rule: 43, Edges: []Edge{{Kind: Step, Target: 1188}}},            // 86 named
	{Rule: 43, Stop: true},                                           // 87 named
	{Rule: 44, Edges: []Edge{{Kind: Step, Target: 1191}}},            // 88 avroType
	{Rule: 44, Stop: true},                                           // 89 avroType
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1193}}},            // 90 alterWireSchema
	{Rule: 45, Stop: true},                                           // 91 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1249}}},            // 92 jsonWireOperation
	{Rule: 46, Stop: true},                                           // 93 jsonWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Step, Target: 1262}}},            // 94 avroWireOperation
	{Rule: 47, Stop: true},                                           // 95 avroWireOperation
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 1285}}},            // 96 wireOperation
	{Rule: 48, Stop: true},                                           // 97 wireOperation
	{Rule: 49, Edges: []Edge{{Kind: Step, Target: 1287}}},            // 98 createCodec
	{Rule: 49, Stop: true},                                           // 99 createCodec
	{Rule: 50, Edges: []Edge{{Kind: Step, Target: 1299}}},            // 100 jsonCodec
	{Rule: 50, Stop: true},                                           // 101 jsonCodec
	{Rule: 51, Edges: []Edge{{Kind: Step, Target: 1309}}},            // 102 cborCodec
	{Rule: 51, Stop: true},                                           // 103 cborCodec
	{Rule: 52, Edges: []Edge{{Kind: Step, Target: 1319}}},            // 104 avroCodec
	{Rule: 52, Stop: true},                                           // 105 avroCodec
	{Rule: 53, Edges: []Edge{{Kind: Step, Target: 1329}}},            // 106 jaqCodec
	{Rule: 53, Stop: true},                                           // 107 jaqCodec
	{Rule: 54, Edges: []Edge{{Kind: Step, Target: 1337}}},            // 108 protobufCodec
	{Rule: 54, Stop: true},                                           // 109 protobufCodec
	{Rule: 55, Edges: []Edge{{Kind: Step, Target: 1350}}},            // 110 syslogCodec
	{Rule: 55, Stop: true},                                           // 111 syslogCodec
	{Rule: 56, Edges: []Edge{{Kind: Step, Target: 1355}}},            // 112 textCodec
	{Rule: 56, Stop: true},                                           // 113 textCodec
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 1373}}},            // 114 textFormat
	{Rule: 57, Stop: true},                                           // 115 textFormat
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 1375}}},            // 116 codecJaq
	{Rule: 58, Stop: true},                                           // 117 codecJaq
	{Rule: 59, Edges: []Edge{{Kind: Step, Target: 1388}}},            // 118 onIngestion
	{Rule: 59, Stop: true},                                           // 119 onIngestion
	{Rule: 60, Edges: []Edge{{Kind: Step, Target: 1392}}},            // 120 onEmitting
	{Rule: 60, Stop: true},                                           // 121 onEmitting
	{Rule: 61, Edges: []Edge{{Kind: Step, Target: 1396}}},            // 122 jaqFuel
	{Rule: 61, Stop: true},                                           // 123 jaqFuel
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 1400}}},            // 124 codecEncode
	{Rule: 62, Stop: true},                                           // 125 codecEncode
	{Rule: 63, Edges: []Edge{{Kind: Step, Target: 1412}}},            // 126 encodeRule
	{Rule: 63, Stop: true},                                           // 127 encodeRule
	{Rule: 64, Edges: []Edge{{Kind: Step, Target: 1422}}},            // 128 fieldEncoding
	{Rule: 64, Stop: true},                                           // 129 fieldEncoding
	{Rule: 65, Edges: []Edge{{Kind: Step, Target: 1424}}},            // 130 createResource
	{Rule: 65, Stop: true},                                           // 131 createResource
	{Rule: 66, Edges: []Edge{{Kind: Step, Target: 1427}}},            // 132 dropResource
	{Rule: 66, Stop: true},                                           // 133 dropResource
	{Rule: 67, Edges: []Edge{{Kind: Step, Target: 1433}}},            // 134 uploadResource
	{Rule: 67, Stop: true},                                           // 135 uploadResource
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 1439}}},            // 136 rebindResource
	{Rule: 68, Stop: true},                                           // 137 rebindResource
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 1472}}},            // 138 rebindUser
	{Rule: 69, Stop: true},                                           // 139 rebindUser
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 1474}}},            // 140 createVhost
	{Rule: 70, Stop: true},                                           // 141 createVhost
	{Rule: 71, Edges: []Edge{{Kind: Step, Target: 1487}}},            // 142 withTls
	{Rule: 71, Stop: true},                                           // 143 withTls
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 1493}}},            // 144 createEndpoint
	{Rule: 72, Stop: true},                                           // 145 createEndpoint
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1510}}},            // 146 requirement
	{Rule: 73, Stop: true},                                           // 147 requirement
	{Rule: 74, Edges: []Edge{{Kind: Step, Target: 1528}}},            // 148 signature
	{Rule: 74, Stop: true},                                           // 149 signature
	{Rule: 75, Edges: []Edge{{Kind: Step, Target: 1534}}},            // 150 withSignaling
	{Rule: 75, Stop: true},                                           // 151 withSignaling
	{Rule: 76, Edges: []Edge{{Kind: Step, Target: 1539}}},            // 152 path
	{Rule: 76, Stop: true},                                           // 153 path
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1541}}},            // 154 createSignaling
	{Rule: 77, Stop: true},                                           // 155 createSignaling
	{Rule: 78, Edges: []Edge{{Kind: Step, Target: 1580}}},            // 156 signalingFormat
	{Rule: 78, Stop: true},                                           // 157 signalingFormat
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1598}}},            // 158 signalingStep
	{Rule: 79, Stop: true},                                           // 159 signalingStep
	{Rule: 80, Edges: []Edge{{Kind: Step, Target: 1600}}},            // 160 capture
	{Rule: 80, Stop: true},                                           // 161 capture
	{Rule: 81, Edges: []Edge{{Kind: Step, Target: 1603}}},            // 162 failJaq
	{Rule: 81, Stop: true},                                           // 163 failJaq
	{Rule: 82, Edges: []Edge{{Kind: Step, Target: 1607}}},            // 164 programs
	{Rule: 82, Stop: true},                                           // 165 programs
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 1615}}},            // 166 createBranch
	{Rule: 83, Stop: true},                                           // 167 createBranch
	{Rule: 84, Edges: []Edge{{Kind: Step, Target: 1630}}},            // 168 partitions
	{Rule: 84, Stop: true},                                           // 169 partitions
	{Rule: 85, Edges: []Edge{{Kind: Step, Target: 1633}}},            // 170 branchLimit
	{Rule: 85, Stop: true},                                           // 171 branchLimit
	{Rule: 86, Edges: []Edge{{Kind: Step, Target: 1639}}},            // 172 alterBranch
	{Rule: 86, Stop: true},                                           // 173 alterBranch
	{Rule: 87, Edges: []Edge{{Kind: Step, Target: 1643}}},            // 174 branchOperation
	{Rule: 87, Stop: true},                                           // 175 branchOperation
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 1646}}},            // 176 createRelay
	{Rule: 88, Stop: true},                                           // 177 createRelay
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 1663}}},            // 178 materializedState
	{Rule: 89, Stop: true},                                           // 179 materializedState
	{Rule: 90, Edges: []Edge{{Kind: Step, Target: 1670}}},            // 180 alterRelay
	{Rule: 90, Stop: true},                                           // 181 alterRelay
	{Rule: 91, Edges: []Edge{{Kind: Step, Target: 1697}}},            // 182 relayOperation
	{Rule: 91, Stop: true},                                           // 183 relayOperation
	{Rule: 92, Edges: []Edge{{Kind: Step, Target: 1699}}},            // 184 createClient
	{Rule: 92, Stop: true},                                           // 185 createClient
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1733}}},            // 186 clientType
	{Rule: 93, Stop: true},                                           // 187 clientType
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 1735}}},            // 188 mount
	{Rule: 94, Stop: true},                                           // 189 mount
	{Rule: 95, Edges: []Edge{{Kind: Step, Target: 1740}}},            // 190 createPlacement
	{Rule: 95, Stop: true},                                           // 191 createPlacement
	{Rule: 96, Edges: []Edge{{Kind: Step, Target: 1751}}},            // 192 nodeMembers
	{Rule: 96, Stop: true},                                           // 193 nodeMembers
	{Rule: 97, Edges: []Edge{{Kind: Step, Target: 1759}}},            // 194 nodeTargets
	{Rule: 97, Stop: true},                                           // 195 nodeTargets
	{Rule: 98, Edges: []Edge{{Kind: Step, Target: 1767}}},            // 196 alterPlacement
	{Rule: 98, Stop: true},                                           // 197 alterPlacement
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1794}}},            // 198 placementOperation
	{Rule: 99, Stop: true},                                           // 199 placementOperation
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1796}}},           // 200 createHashMap
	{Rule: 100, Stop: true},                                          // 201 createHashMap
	{Rule: 101, Edges: []Edge{{Kind: Step, Target: 1807}}},           // 202 lookup
	{Rule: 101, Stop: true},                                          // 203 lookup
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1862}}},           // 204 createUdf
	{Rule: 102, Stop: true},                                          // 205 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1864}}},           // 206 udfArgument
	{Rule: 103, Stop: true},                                          // 207 udfArgument
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 1869}}},           // 208 createSubscription
	{Rule: 104, Stop: true},                                          // 209 createSubscription
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1882}}},           // 210 sampleRate
	{Rule: 105, Stop: true},                                          // 211 sampleRate
	{Rule: 106, Edges: []Edge{{Kind: Step, Target: 1887}}},           // 212 deleteSubscription
	{Rule: 106, Stop: true},                                          // 213 deleteSubscription
	{Rule: 107, Edges: []Edge{{Kind: Step, Target: 1891}}},           // 214 dropStatement
	{Rule: 107, Stop: true},                                          // 215 dropStatement
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2041}}},           // 216 droppedModel
	{Rule: 108, Stop: true},                                          // 217 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2043}}},           // 218 showStatement
	{Rule: 109, Stop: true},                                          // 219 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 2078}}},           // 220 showCreateDomain
	{Rule: 110, Stop: true},                                          // 221 showCreateDomain
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 2146}}},           // 222 modelRef
	{Rule: 111, Stop: true},                                          // 223 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 2148}}},           // 224 describeStatement
	{Rule: 112, Stop: true},                                          // 225 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 2208}}},           // 226 describedModel
	{Rule: 113, Stop: true},                                          // 227 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 2210}}},           // 228 branchBindings
	{Rule: 114, Stop: true},                                          // 229 branchBindings
	{Rule: 115, Edges: []Edge{{Kind: Step, Target: 2224}}},           // 230 branchBinding
	{Rule: 115, Stop: true},                                          // 231 branchBinding
	{Rule: 116, Edges: []Edge{{Kind: Step, Target: 2228}}},           // 232 describeTransaction
	{Rule: 116, Stop: true},                                          // 233 describeTransaction
	{Rule: 117, Edges: []Edge{{Kind: Step, Target: 2239}}},           // 234 formatSelector
	{Rule: 117, Stop: true},                                          // 235 formatSelector
	{Rule: 118, Edges: []Edge{{Kind: Step, Target: 2242}}},           // 236 cordonNode
	{Rule: 118, Stop: true},                                          // 237 cordonNode
	{Rule: 119, Edges: []Edge{{Kind: Step, Target: 2246}}},           // 238 uncordonNode
	{Rule: 119, Stop: true},                                          // 239 uncordonNode
	{Rule: 120, Edges: []Edge{{Kind: Step, Target: 2250}}},           // 240 drainNode
	{Rule: 120, Stop: true},                                          // 241 drainNode
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 2254}}},           // 242 dropNode
	{Rule: 121, Stop: true},                                          // 243 dropNode
	{Rule: 122, Edges: []Edge{{Kind: Step, Target: 2260}}},           // 244 rebalance
	{Rule: 122, Stop: true},                                          // 245 rebalance
	{Rule: 123, Edges: []Edge{{Kind: Step, Target: 2265}}},           // 246 relocate
	{Rule: 123, Stop: true},                                          // 247 relocate
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2281}}},           // 248 relocation
	{Rule: 124, Stop: true},                                          // 249 relocation
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2299}}},           // 250 movedMember
	{Rule: 125, Stop: true},                                          // 251 movedMember
	{Rule: 126, Edges: []Edge{{Kind: Step, Target: 2304}}},           // 252 members
	{Rule: 126, Stop: true},                                          // 253 members
	{Rule: 127, Edges: []Edge{{Kind: Step, Target: 2312}}},           // 254 preferences
	{Rule: 127, Stop: true},                                          // 255 preferences
	{Rule: 128, Edges: []Edge{{Kind: Step, Target: 2344}}},           // 256 member
	{Rule: 128, Stop: true},                                          // 257 member
	{Rule: 129, Edges: []Edge{{Kind: Step, Target: 2346}}},           // 258 useDomain
	{Rule: 129, Stop: true},                                          // 259 useDomain
	{Rule: 130, Edges: []Edge{{Kind: Step, Target: 2349}}},           // 260 listDomains
	{Rule: 130, Stop: true},                                          // 261 listDomains
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 2352}}},           // 262 begin
	{Rule: 131, Stop: true},                                          // 263 begin
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 2354}}},           // 264 commit
	{Rule: 132, Stop: true},                                          // 265 commit
	{Rule: 133, Edges: []Edge{{Kind: Step, Target: 2356}}},           // 266 revert
	{Rule: 133, Stop: true},                                          // 267 revert
	{Rule: 134, Edges: []Edge{{Kind: Step, Target: 2358}}},           // 268 attachTransaction
	{Rule: 134, Stop: true},                                          // 269 attachTransaction
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2362}}},           // 270 backup
	{Rule: 135, Stop: true},                                          // 271 backup
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2412}}},           // 272 restore
	{Rule: 136, Stop: true},                                          // 273 restore
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2416}}},           // 274 restoreOptions
	{Rule: 137, Stop: true},                                          // 275 restoreOptions
	{Rule: 138, Edges: []Edge{{Kind: Step, Target: 2425}}},           // 276 expr
	{Rule: 138, Stop: true},                                          // 277 expr
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 2445}}},           // 278 term
	{Rule: 139, Stop: true},                                          // 279 term
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2513}}},           // 280 comparison
	{Rule: 140, Stop: true},                                          // 281 comparison
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2526}}},           // 282 primary
	{Rule: 141, Stop: true},                                          // 283 primary
	{Rule: 142, Edges: []Edge{{Kind: Step, Target: 2528}}},           // 284 literal
	{Rule: 142, Stop: true},                                          // 285 literal
	{Rule: 143, Edges: []Edge{{Kind: Step, Target: 2530}}},           // 286 udfCall
	{Rule: 143, Stop: true},                                          // 287 udfCall
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 2537}}},           // 288 call
	{Rule: 144, Stop: true},                                          // 289 call
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 2568}}},           // 290 nestedType
	{Rule: 145, Stop: true},                                          // 291 nestedType
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 2570}}},           // 292 functionName
	{Rule: 146, Stop: true},                                          // 293 functionName
	{Rule: 147, Edges: []Edge{{Kind: Step, Target: 2583}}},           // 294 arguments
	{Rule: 147, Stop: true},                                          // 295 arguments
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 2585}}},           // 296 array
	{Rule: 148, Stop: true},                                          // 297 array
	{Rule: 149, Edges: []Edge{{Kind: Step, Target: 2599}}},           // 298 ifExpr
	{Rule: 149, Stop: true},                                          // 299 ifExpr
	{Rule: 150, Edges: []Edge{{Kind: Step, Target: 2607}}},           // 300 caseExpr
	{Rule: 150, Stop: true},                                          // 301 caseExpr
	{Rule: 151, Edges: []Edge{{Kind: Step, Target: 2622}}},           // 302 caseOperand
	{Rule: 151, Stop: true},                                          // 303 caseOperand
	{Rule: 152, Edges: []Edge{{Kind: Step, Target: 2624}}},           // 304 whenArm
	{Rule: 152, Stop: true},                                          // 305 whenArm
	{Rule: 153, Edges: []Edge{{Kind: Step, Target: 2635}}},           // 306 fieldRef
	{Rule: 153, Stop: true},                                          // 307 fieldRef
	{Rule: 154, Edges: []Edge{{Kind: Step, Target: 2637}}},           // 308 stateRef
	{Rule: 154, Stop: true},                                          // 309 stateRef
	{Rule: 155, Edges: []Edge{{Kind: Step, Target: 2643}}},           // 310 fieldName
	{Rule: 155, Stop: true},                                          // 311 fieldName
	{Rule: 156, Edges: []Edge{{Kind: Step, Target: 2645}}},           // 312 scope
	{Rule: 156, Stop: true},                                          // 313 scope
	{Rule: 157, Edges: []Edge{{Kind: Step, Target: 2647}}},           // 314 castType
	{Rule: 157, Stop: true},                                          // 315 castType
	{Rule: 158, Edges: []Edge{{Kind: Step, Target: 2649}}},           // 316 ifNotExists
	{Rule: 158, Stop: true},                                          // 317 ifNotExists
	{Rule: 159, Edges: []Edge{{Kind: Step, Target: 2653}}},           // 318 ifExists
	{Rule: 159, Stop: true},                                          // 319 ifExists
	{Rule: 160, Edges: []Edge{{Kind: Step, Target: 2656}}},           // 320 orReplace
	{Rule: 160, Stop: true},                                          // 321 orReplace
	{Rule: 161, Edges: []Edge{{Kind: Step, Target: 2659}}},           // 322 attachment
	{Rule: 161, Stop: true},                                          // 323 attachment
	{Rule: 162, Edges: []Edge{{Kind: Step, Target: 2661}}},           // 324 count
	{Rule: 162, Stop: true},                                          // 325 count
	{Rule: 163, Edges: []Edge{{Kind: Step, Target: 2663}}},           // 326 unsigned
	{Rule: 163, Stop: true},                                          // 327 unsigned
	{Rule: 164, Edges: []Edge{{Kind: Step, Target: 2665}}},           // 328 duration
	{Rule: 164, Stop: true},                                          // 329 duration
	{Rule: 165, Edges: []Edge{{Kind: Step, Target: 2668}}},           // 330 durationUnit
	{Rule: 165, Stop: true},                                          // 331 durationUnit
	{Rule: 166, Edges: []Edge{{Kind: Step, Target: 2670}}},           // 332 byteSize
	{Rule: 166, Stop: true},                                          // 333 byteSize
	{Rule: 167, Edges: []Edge{{Kind: Step, Target: 2673}}},           // 334 byteUnit
	{Rule: 167, Stop: true},                                          // 335 byteUnit
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 2677}}},           // 336 externalName
	{Rule: 168, Stop: true},                                          // 337 externalName
	{Rule: 169, Edges: []Edge{{Kind: Step, Target: 2679}}},           // 338 literalValue
	{Rule: 169, Stop: true},                                          // 339 literalValue
	{Rule: 170, Edges: []Edge{{Kind: Step, Target: 2681}}},           // 340 resourceBinding
	{Rule: 170, Stop: true},                                          // 341 resourceBinding
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 2686}}},           // 342 versionSelector
	{Rule: 171, Stop: true},                                          // 343 versionSelector
	{Rule: 172, Edges: []Edge{{Kind: Step, Target: 2701}}},           // 344 hostName
	{Rule: 172, Stop: true},                                          // 345 hostName
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 2703}}},           // 346 hostLabel
	{Rule: 173, Stop: true},                                          // 347 hostLabel
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2720}}},           // 348 hostAtom
	{Rule: 174, Stop: true},                                          // 349 hostAtom
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2722}}},           // 350 configBlock
	{Rule: 175, Stop: true},                                          // 351 configBlock
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 2739}}},           // 352 configEntry
	{Rule: 176, Stop: true},                                          // 353 configEntry
	{Rule: 177, Edges: []Edge{{Kind: Step, Target: 2746}}},           // 354 configValue
	{Rule: 177, Stop: true},                                          // 355 configValue
	{Rule: 178, Edges: []Edge{{Kind: Step, Target: 2748}}},           // 356 inputs
	{Rule: 178, Stop: true},                                          // 357 inputs
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 2759}}},           // 358 input
	{Rule: 179, Stop: true},                                          // 359 input
	{Rule: 180, Edges: []Edge{{Kind: Step, Target: 2763}}},           // 360 collect
	{Rule: 180, Stop: true},                                          // 361 collect
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 2772}}},           // 362 filter
	{Rule: 181, Stop: true},                                          // 363 filter
	{Rule: 182, Edges: []Edge{{Kind: Step, Target: 2775}}},           // 364 whereClause
	{Rule: 182, Stop: true},                                          // 365 whereClause
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 2782}}},           // 366 branching
	{Rule: 183, Stop: true},                                          // 367 branching
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2784}}},           // 368 stateDependency
	{Rule: 184, Stop: true},                                          // 369 stateDependency
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2807}}},           // 370 statePolicy
	{Rule: 185, Stop: true},                                          // 371 statePolicy
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2811}}},           // 372 defaultSet
	{Rule: 186, Stop: true},                                          // 373 defaultSet
	{Rule: 187, Edges: []Edge{{Kind: Step, Target: 2817}}},           // 374 construction
	{Rule: 187, Stop: true},                                          // 375 construction
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2828}}},           // 376 inherit
	{Rule: 188, Stop: true},                                          // 377 inherit
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2851}}},           // 378 inheritItem
	{Rule: 189, Stop: true},                                          // 379 inheritItem
	{Rule: 190, Edges: []Edge{{Kind: Step, Target: 2856}}},           // 380 setClause
	{Rule: 190, Stop: true},                                          // 381 setClause
	{Rule: 191, Edges: []Edge{{Kind: Step, Target: 2865}}},           // 382 assignment
	{Rule: 191, Stop: true},                                          // 383 assignment
	{Rule: 192, Edges: []Edge{{Kind: Step, Target: 2873}}},           // 384 setTarget
	{Rule: 192, Stop: true},                                          // 385 setTarget
	{Rule: 193, Edges: []Edge{{Kind: Step, Target: 2875}}},           // 386 invokeClause
	{Rule: 193, Stop: true},                                          // 387 invokeClause
	{Rule: 194, Edges: []Edge{{Kind: Step, Target: 2884}}},           // 388 invocation
	{Rule: 194, Stop: true},                                          // 389 invocation
	{Rule: 195, Edges: []Edge{{Kind: Step, Target: 2889}}},           // 390 flush
	{Rule: 195, Stop: true},                                          // 391 flush
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2900}}},           // 392 retry
	{Rule: 196, Stop: true},                                          // 393 retry
	{Rule: 197, Edges: []Edge{{Kind: Step, Target: 2907}}},           // 394 ackTimeout
	{Rule: 197, Stop: true},                                          // 395 ackTimeout
	{Rule: 198, Edges: []Edge{{Kind: Step, Target: 2913}}},           // 396 ackWindow
	{Rule: 198, Stop: true},                                          // 397 ackWindow
	{Rule: 199, Edges: []Edge{{Kind: Step, Target: 2915}}},           // 398 parallel
	{Rule: 199, Stop: true},                                          // 399 parallel
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 2920}}},           // 400 messageError
	{Rule: 200, Stop: true},                                          // 401 messageError
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2939}}},           // 402 errorSet
	{Rule: 201, Stop: true},                                          // 403 errorSet
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 2943}}},           // 404 generalError
	{Rule: 202, Stop: true},                                          // 405 generalError
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2951}}},           // 406 route
	{Rule: 203, Stop: true},                                          // 407 route
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 2960}}},           // 408 into
	{Rule: 204, Stop: true},                                          // 409 into
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2968}}},           // 410 entryRoute
	{Rule: 205, Stop: true},                                          // 411 entryRoute
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2995}}},           // 412 entryBranch
	{Rule: 206, Stop: true},                                          // 413 entryBranch
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 3001}}},           // 414 branchSet
	{Rule: 207, Stop: true},                                          // 415 branchSet
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 3009}}},           // 416 setRoute
	{Rule: 208, Stop: true},                                          // 417 setRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 3024}}},           // 418 windowRoute
	{Rule: 209, Stop: true},                                          // 419 windowRoute
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3036}}},           // 420 wasmRoute
	{Rule: 210, Stop: true},                                          // 421 wasmRoute
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 3047}}},           // 422 addedRoute
	{Rule: 211, Stop: true},                                          // 423 addedRoute
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 3056}}},           // 424 addedEntryRoute
	{Rule: 212, Stop: true},                                          // 425 addedEntryRoute
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 3068}}},           // 426 addedSetRoute
	{Rule: 213, Stop: true},                                          // 427 addedSetRoute
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3080}}},           // 428 createReingestor
	{Rule: 214, Stop: true},                                          // 429 createReingestor
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3098}}},           // 430 alterReingestor
	{Rule: 215, Stop: true},                                          // 431 alterReingestor
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 3112}}},           // 432 reingestorOperation
	{Rule: 216, Stop: true},                                          // 433 reingestorOperation
	{Rule: 217, Edges: []Edge{{Kind: Step, Target: 3142}}},           // 434 nodeOperation
	{Rule: 217, Stop: true},                                          // 435 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3168}}},           // 436 inputOperation
	{Rule: 218, Stop: true},                                          // 437 inputOperation
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3170}}},           // 438 createJunction
	{Rule: 219, Stop: true},                                          // 439 createJunction
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 3194}}},           // 440 unnest
	{Rule: 220, Stop: true},                                          // 441 unnest
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3203}}},           // 442 unnestedList
	{Rule: 221, Stop: true},                                          // 443 unnestedList
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3208}}},           // 444 createDeduplicator
	{Rule: 222, Stop: true},                                          // 445 createDeduplicator
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 3231}}},           // 446 deduplicateOn
	{Rule: 223, Stop: true},                                          // 447 deduplicateOn
	{Rule: 224, Edges: []Edge{{Kind: Step, Target: 3241}}},           // 448 maxTime
	{Rule: 224, Stop: true},                                          // 449 maxTime
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3245}}},           // 450 createReorderer
	{Rule: 225, Stop: true},                                          // 451 createReorderer
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 3268}}},           // 452 orderBy
	{Rule: 226, Stop: true},                                          // 453 orderBy
	{Rule: 227, Edges: []Edge{{Kind: Step, Target: 3283}}},           // 454 processorOperation
	{Rule: 227, Stop: true},                                          // 455 processorOperation
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3285}}},           // 456 alterJunction
	{Rule: 228, Stop: true},                                          // 457 alterJunction
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3295}}},           // 458 alterDeduplicator
	{Rule: 229, Stop: true},                                          // 459 alterDeduplicator
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3310}}},           // 460 deduplicatorOperation
	{Rule: 230, Stop: true},                                          // 461 deduplicatorOperation
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 3312}}},           // 462 alterReorderer
	{Rule: 231, Stop: true},                                          // 463 alterReorderer
	{Rule: 232, Edges: []Edge{{Kind: Step, Target: 3327}}},           // 464 reordererOperation
	{Rule: 232, Stop: true},                                          // 465 reordererOperation
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3329}}},           // 466 createWindow
	{Rule: 233, Stop: true},                                          // 467 createWindow
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3365}}},           // 468 windowExtent
	{Rule: 234, Stop: true},                                          // 469 windowExtent
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 3373}}},           // 470 windowCalendar
	{Rule: 235, Stop: true},                                          // 471 windowCalendar
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 3383}}},           // 472 windowStep
	{Rule: 236, Stop: true},                                          // 473 windowStep
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3386}}},           // 474 windowAlignment
	{Rule: 237, Stop: true},                                          // 475 windowAlignment
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 3395}}},           // 476 windowOffset
	{Rule: 238, Stop: true},                                          // 477 windowOffset
	{Rule: 239, Edges: []Edge{{Kind: Step, Target: 3398}}},           // 478 windowLateness
	{Rule: 239, Stop: true},                                          // 479 windowLateness
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 3401}}},           // 480 windowSession
	{Rule: 240, Stop: true},                                          // 481 windowSession
	{Rule: 241, Edges: []Edge{{Kind: Step, Target: 3409}}},           // 482 sessionWidth
	{Rule: 241, Stop: true},                                          // 483 sessionWidth
	{Rule: 242, Edges: []Edge{{Kind: Step, Target: 3412}}},           // 484 groupBy
	{Rule: 242, Stop: true},                                          // 485 groupBy
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3422}}},           // 486 emitEach
	{Rule: 243, Stop: true},                                          // 487 emitEach
	{Rule: 244, Edges: []Edge{{Kind: Step, Target: 3428}}},           // 488 groupTtl
	{Rule: 244, Stop: true},                                          // 489 groupTtl
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3431}}},           // 490 ranking
	{Rule: 245, Stop: true},                                          // 491 ranking
	{Rule: 246, Edges: []Edge{{Kind: Step, Target: 3450}}},           // 492 rankingKey
	{Rule: 246, Stop: true},                                          // 493 rankingKey
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3462}}},           // 494 windowBounds
	{Rule: 247, Stop: true},                                          // 495 windowBounds
	{Rule: 248, Edges: []Edge{{Kind: Step, Target: 3464}}},           // 496 messageBound
	{Rule: 248, Stop: true},                                          // 497 messageBound
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3467}}},           // 498 durationBound
	{Rule: 249, Stop: true},                                          // 499 durationBound
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3471}}},           // 500 createCorrelator
	{Rule: 250, Stop: true},                                          // 501 createCorrelator
	{Rule: 251, Edges: []Edge{{Kind: Step, Target: 3508}}},           // 502 timeoutAction
	{Rule: 251, Stop: true},                                          // 503 timeoutAction
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 3510}}},           // 504 createInferencer
	{Rule: 252, Stop: true},                                          // 505 createInferencer
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 3564}}},           // 506 tensorInput
	{Rule: 253, Stop: true},                                          // 507 tensorInput
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3568}}},           // 508 tensorDeclaration
	{Rule: 254, Stop: true},                                          // 509 tensorDeclaration
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3590}}},           // 510 tensorDimension
	{Rule: 255, Stop: true},                                          // 511 tensorDimension
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 3592}}},           // 512 createWasm
	{Rule: 256, Stop: true},                                          // 513 createWasm
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3636}}},           // 514 resetWasm
	{Rule: 257, Stop: true},                                          // 515 resetWasm
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3665}}},           // 516 branchValue
	{Rule: 258, Stop: true},                                          // 517 branchValue
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3672}}},           // 518 signedLiteral
	{Rule: 259, Stop: true},                                          // 519 signedLiteral
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 3674}}},           // 520 number
	{Rule: 260, Stop: true},                                          // 521 number
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3676}}},           // 522 createGenerator
	{Rule: 261, Stop: true},                                          // 523 createGenerator
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3692}}},           // 524 alterGenerator
	{Rule: 262, Stop: true},                                          // 525 alterGenerator
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 3718}}},           // 526 generatorOperation
	{Rule: 263, Stop: true},                                          // 527 generatorOperation
	{Rule: 264, Edges: []Edge{{Kind: Step, Target: 3721}}},           // 528 createIngestor
	{Rule: 264, Stop: true},                                          // 529 createIngestor
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3741}}},           // 530 ingestError
	{Rule: 265, Stop: true},                                          // 531 ingestError
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 3749}}},           // 532 generalRoute
	{Rule: 266, Stop: true},                                          // 533 generalRoute
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 3776}}},           // 534 ingestOrigin
	{Rule: 267, Stop: true},                                          // 535 ingestOrigin
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 3778}}},           // 536 decoding
	{Rule: 268, Stop: true},                                          // 537 decoding
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3816}}},           // 538 placedField
	{Rule: 269, Stop: true},                                          // 539 placedField
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3833}}},           // 540 decodedField
	{Rule: 270, Stop: true},                                          // 541 decodedField
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 3845}}},           // 542 fieldOption
	{Rule: 271, Stop: true},                                          // 543 fieldOption
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3847}}},           // 544 timestamp
	{Rule: 272, Stop: true},                                          // 545 timestamp
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3868}}},           // 546 ingestSource
	{Rule: 273, Stop: true},                                          // 547 ingestSource
	{Rule: 274, Edges: []Edge{{Kind: Step, Target: 3870}}},           // 548 kafkaSource
	{Rule: 274, Stop: true},                                          // 549 kafkaSource
	{Rule: 275, Edges: []Edge{{Kind: Step, Target: 3894}}},           // 550 tombstoneRule
	{Rule: 275, Stop: true},                                          // 551 tombstoneRule
	{Rule: 276, Edges: []Edge{{Kind: Step, Target: 3902}}},           // 552 kafkaOffset
	{Rule: 276, Stop: true},                                          // 553 kafkaOffset
	{Rule: 277, Edges: []Edge{{Kind: Step, Target: 3904}}},           // 554 natsSource
	{Rule: 277, Stop: true},                                          // 555 natsSource
	{Rule: 278, Edges: []Edge{{Kind: Step, Target: 3918}}},           // 556 endpointSource
	{Rule: 278, Stop: true},                                          // 557 endpointSource
	{Rule: 279, Edges: []Edge{{Kind: Step, Target: 3924}}},           // 558 pathSource
	{Rule: 279, Stop: true},                                          // 559 pathSource
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3945}}},           // 560 endpointMode
	{Rule: 280, Stop: true},                                          // 561 endpointMode
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 3947}}},           // 562 httpSource
	{Rule: 281, Stop: true},                                          // 563 httpSource
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 3957}}},           // 564 nextPage
	{Rule: 282, Stop: true},                                          // 565 nextPage
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 3968}}},           // 566 pollCursor
	{Rule: 283, Stop: true},                                          // 567 pollCursor
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 3974}}},           // 568 prometheusSource
	{Rule: 284, Stop: true},                                          // 569 prometheusSource
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 3981}}},           // 570 pulsarSource
	{Rule: 285, Stop: true},                                          // 571 pulsarSource
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 3994}}},           // 572 rabbitmqSource
	{Rule: 286, Stop: true},                                          // 573 rabbitmqSource
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 4005}}},           // 574 sqsSource
	{Rule: 287, Stop: true},                                          // 575 sqsSource
	{Rule: 288, Edges: []Edge{{Kind: Step, Target: 4016}}},           // 576 redisSource
	{Rule: 288, Stop: true},                                          // 577 redisSource
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 4025}}},           // 578 jetStreamSource
	{Rule: 289, Stop: true},                                          // 579 jetStreamSource
	{Rule: 290, Edges: []Edge{{Kind: Step, Target: 4043}}},           // 580 redisStreamSource
	{Rule: 290, Stop: true},                                          // 581 redisStreamSource
	{Rule: 291, Edges: []Edge{{Kind: Step, Target: 4060}}},           // 582 payloadField
	{Rule: 291, Stop: true},                                          // 583 payloadField
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 4063}}},           // 584 mqttSource
	{Rule: 292, Stop: true},                                          // 585 mqttSource
	{Rule: 293, Edges: []Edge{{Kind: Step, Target: 4092}}},           // 586 zeromqSource
	{Rule: 293, Stop: true},                                          // 587 zeromqSource
	{Rule: 294, Edges: []Edge{{Kind: Step, Target: 4098}}},           // 588 websocketsSource
	{Rule: 294, Stop: true},                                          // 589 websocketsSource
	{Rule: 295, Edges: []Edge{{Kind: Step, Target: 4104}}},           // 590 syslogSource
	{Rule: 295, Stop: true},                                          // 591 syslogSource
	{Rule: 296, Edges: []Edge{{Kind: Step, Target: 4110}}},           // 592 clientSource
	{Rule: 296, Stop: true},                                          // 593 clientSource
	{Rule: 297, Edges: []Edge{{Kind: Step, Target: 4120}}},           // 594 requiredUsers
	{Rule: 297, Stop: true},                                          // 595 requiredUsers
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 4130}}},           // 596 instances
	{Rule: 298, Stop: true},                                          // 597 instances
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 4136}}},           // 598 logMode
	{Rule: 299, Stop: true},                                          // 599 logMode
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 4140}}},           // 600 queueMode
	{Rule: 300, Stop: true},                                          // 601 queueMode
	{Rule: 301, Edges: []Edge{{Kind: Step, Target: 4146}}},           // 602 mqttMode
	{Rule: 301, Stop: true},                                          // 603 mqttMode
	{Rule: 302, Edges: []Edge{{Kind: Step, Target: 4148}}},           // 604 ackParallel
	{Rule: 302, Stop: true},                                          // 605 ackParallel
	{Rule: 303, Edges: []Edge{{Kind: Step, Target: 4161}}},           // 606 batchTimeout
	{Rule: 303, Stop: true},                                          // 607 batchTimeout
	{Rule: 304, Edges: []Edge{{Kind: Step, Target: 4165}}},           // 608 ackSequential
	{Rule: 304, Stop: true},                                          // 609 ackSequential
	{Rule: 305, Edges: []Edge{{Kind: Step, Target: 4173}}},           // 610 noAckParallel
	{Rule: 305, Stop: true},                                          // 611 noAckParallel
	{Rule: 306, Edges: []Edge{{Kind: Step, Target: 4177}}},           // 612 noAckSequential
	{Rule: 306, Stop: true},                                          // 613 noAckSequential
	{Rule: 307, Edges: []Edge{{Kind: Step, Target: 4184}}},           // 614 noAck
	{Rule: 307, Stop: true},                                          // 615 noAck
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 4186}}},           // 616 quiesce
	{Rule: 308, Stop: true},                                          // 617 quiesce
	{Rule: 309, Edges: []Edge{{Kind: Step, Target: 4206}}},           // 618 quiesceMode
	{Rule: 309, Stop: true},                                          // 619 quiesceMode
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 4227}}},           // 620 ingestorEntity
	{Rule: 310, Stop: true},                                          // 621 ingestorEntity
	{Rule: 311, Edges: []Edge{{Kind: Step, Target: 4230}}},           // 622 alterIngestor
	{Rule: 311, Stop: true},                                          // 623 alterIngestor
	{Rule: 312, Edges: []Edge{{Kind: Step, Target: 4280}}},           // 624 ingestorOperation
	{Rule: 312, Stop: true},                                          // 625 ingestorOperation
	{Rule: 313, Edges: []Edge{{Kind: Step, Target: 4282}}},           // 626 createEmitter
	{Rule: 313, Stop: true},                                          // 627 createEmitter
	{Rule: 314, Edges: []Edge{{Kind: Step, Target: 4306}}},           // 628 perPartition
	{Rule: 314, Stop: true},                                          // 629 perPartition
	{Rule: 315, Edges: []Edge{{Kind: Step, Target: 4336}}},           // 630 emitTarget
	{Rule: 315, Stop: true},                                          // 631 emitTarget
	{Rule: 316, Edges: []Edge{{Kind: Step, Target: 4338}}},           // 632 emitEncoding
	{Rule: 316, Stop: true},                                          // 633 emitEncoding
	{Rule: 317, Edges: []Edge{{Kind: Step, Target: 4360}}},           // 634 codecSink
	{Rule: 317, Stop: true},                                          // 635 codecSink
	{Rule: 318, Edges: []Edge{{Kind: Step, Target: 4362}}},           // 636 kafkaSink
	{Rule: 318, Stop: true},                                          // 637 kafkaSink
	{Rule: 319, Edges: []Edge{{Kind: Step, Target: 4370}}},           // 638 natsSink
	{Rule: 319, Stop: true},                                          // 639 natsSink
	{Rule: 320, Edges: []Edge{{Kind: Step, Target: 4377}}},           // 640 pulsarSink
	{Rule: 320, Stop: true},                                          // 641 pulsarSink
	{Rule: 321, Edges: []Edge{{Kind: Step, Target: 4385}}},           // 642 rabbitmqSink
	{Rule: 321, Stop: true},                                          // 643 rabbitmqSink
	{Rule: 322, Edges: []Edge{{Kind: Step, Target: 4393}}},           // 644 redisSink
	{Rule: 322, Stop: true},                                          // 645 redisSink
	{Rule: 323, Edges: []Edge{{Kind: Step, Target: 4402}}},           // 646 redisStreamSink
	{Rule: 323, Stop: true},                                          // 647 redisStreamSink
	{Rule: 324, Edges: []Edge{{Kind: Step, Target: 4419}}},           // 648 mqttSink
	{Rule: 324, Stop: true},                                          // 649 mqttSink
	{Rule: 325, Edges: []Edge{{Kind: Step, Target: 4427}}},           // 650 zeromqSink
	{Rule: 325, Stop: true},                                          // 651 zeromqSink
	{Rule: 326, Edges: []Edge{{Kind: Step, Target: 4433}}},           // 652 sqsSink
	{Rule: 326, Stop: true},                                          // 653 sqsSink
	{Rule: 327, Edges: []Edge{{Kind: Step, Target: 4443}}},           // 654 fifoGroup
	{Rule: 327, Stop: true},                                          // 655 fifoGroup
	{Rule: 328, Edges: []Edge{{Kind: Step, Target: 4450}}},           // 656 sqsSinkMode
	{Rule: 328, Stop: true},                                          // 657 sqsSinkMode
	{Rule: 329, Edges: []Edge{{Kind: Step, Target: 4467}}},           // 658 sqsQueue
	{Rule: 329, Stop: true},                                          // 659 sqsQueue
	{Rule: 330, Edges: []Edge{{Kind: Step, Target: 4469}}},           // 660 sentrySink
	{Rule: 330, Stop: true},                                          // 661 sentrySink
	{Rule: 331, Edges: []Edge{{Kind: Step, Target: 4475}}},           // 662 syslogSink
	{Rule: 331, Stop: true},                                          // 663 syslogSink
	{Rule: 332, Edges: []Edge{{Kind: Step, Target: 4481}}},           // 664 noAckMode
	{Rule: 332, Stop: true},                                          // 665 noAckMode
	{Rule: 333, Edges: []Edge{{Kind: Step, Target: 4485}}},           // 666 ackMode
	{Rule: 333, Stop: true},                                          // 667 ackMode
	{Rule: 334, Edges: []Edge{{Kind: Step, Target: 4497}}},           // 668 brokerMode
	{Rule: 334, Stop: true},                                          // 669 brokerMode
	{Rule: 335, Edges: []Edge{{Kind: Step, Target: 4499}}},           // 670 mqttSinkMode
	{Rule: 335, Stop: true},                                          // 671 mqttSinkMode
	{Rule: 336, Edges: []Edge{{Kind: Step, Target: 4508}}},           // 672 natsSinkMode
	{Rule: 336, Stop: true},                                          // 673 natsSinkMode
	{Rule: 337, Edges: []Edge{{Kind: Step, Target: 4516}}},           // 674 rowSink
	{Rule: 337, Stop: true},                                          // 675 rowSink
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 4518}}},           // 676 clickhouseSink
	{Rule: 338, Stop: true},                                          // 677 clickhouseSink
	{Rule: 339, Edges: []Edge{{Kind: Step, Target: 4530}}},           // 678 postgresSink
	{Rule: 339, Stop: true},                                          // 679 postgresSink
	{Rule: 340, Edges: []Edge{{Kind: Step, Target: 4550}}},           // 680 mysqlSink
	{Rule: 340, Stop: true},                                          // 681 mysqlSink
	{Rule: 341, Edges: []Edge{{Kind: Step, Target: 4567}}},           // 682 mongodbSink
	{Rule: 341, Stop: true},                                          // 683 mongodbSink
	{Rule: 342, Edges: []Edge{{Kind: Step, Target: 4586}}},           // 684 icebergSink
	{Rule: 342, Stop: true},                                          // 685 icebergSink
	{Rule: 343, Edges: []Edge{{Kind: Step, Target: 4601}}},           // 686 conflictAction
	{Rule: 343, Stop: true},                                          // 687 conflictAction
	{Rule: 344, Edges: []Edge{{Kind: Step, Target: 4614}}},           // 688 conflictDelete
	{Rule: 344, Stop: true},                                          // 689 conflictDelete
	{Rule: 345, Edges: []Edge{{Kind: Step, Target: 4619}}},           // 690 parquetSink
	{Rule: 345, Stop: true},                                          // 691 parquetSink
	{Rule: 346, Edges: []Edge{{Kind: Step, Target: 4632}}},           // 692 linesSink
	{Rule: 346, Stop: true},                                          // 693 linesSink
	{Rule: 347, Edges: []Edge{{Kind: Step, Target: 4645}}},           // 694 objectPlace
	{Rule: 347, Stop: true},                                          // 695 objectPlace
	{Rule: 348, Edges: []Edge{{Kind: Step, Target: 4651}}},           // 696 partitionBy
	{Rule: 348, Stop: true},                                          // 697 partitionBy
	{Rule: 349, Edges: []Edge{{Kind: Step, Target: 4667}}},           // 698 compression
	{Rule: 349, Stop: true},                                          // 699 compression
	{Rule: 350, Edges: []Edge{{Kind: Step, Target: 4670}}},           // 700 valuesMap
	{Rule: 350, Stop: true},                                          // 701 valuesMap
	{Rule: 351, Edges: []Edge{{Kind: Step, Target: 4685}}},           // 702 valueItem
	{Rule: 351, Stop: true},                                          // 703 valueItem
	{Rule: 352, Edges: []Edge{{Kind: Step, Target: 4689}}},           // 704 conflictTarget
	{Rule: 352, Stop: true},                                          // 705 conflictTarget
	{Rule: 353, Edges: []Edge{{Kind: Step, Target: 4703}}},           // 706 maxBatch
	{Rule: 353, Stop: true},                                          // 707 maxBatch
	{Rule: 354, Edges: []Edge{{Kind: Step, Target: 4708}}},           // 708 commitPolicy
	{Rule: 354, Stop: true},                                          // 709 commitPolicy
	{Rule: 355, Edges: []Edge{{Kind: Step, Target: 4715}}},           // 710 httpSink
	{Rule: 355, Stop: true},                                          // 711 httpSink
	{Rule: 356, Edges: []Edge{{Kind: Step, Target: 4726}}},           // 712 method
	{Rule: 356, Stop: true},                                          // 713 method
	{Rule: 357, Edges: []Edge{{Kind: Step, Target: 4729}}},           // 714 requestMode
	{Rule: 357, Stop: true},                                          // 715 requestMode
	{Rule: 358, Edges: []Edge{{Kind: Step, Target: 4733}}},           // 716 clientSink
	{Rule: 358, Stop: true},                                          // 717 clientSink
	{Rule: 359, Edges: []Edge{{Kind: Step, Target: 4743}}},           // 718 clientBatch
	{Rule: 359, Stop: true},                                          // 719 clientBatch
	{Rule: 360, Edges: []Edge{{Kind: Step, Target: 4751}}},           // 720 alterEmitter
	{Rule: 360, Stop: true},                                          // 721 alterEmitter
	{Rule: 361, Edges: []Edge{{Kind: Step, Target: 4793}}},           // 722 emitterOperation
	{Rule: 361, Stop: true},                                          // 723 emitterOperation
	{Rule: 362, Edges: []Edge{{Kind: Step, Target: 4800}}},           // 724 anySinkMode
	{Rule: 362, Stop: true},                                          // 725 anySinkMode
	{Rule: 363, Edges: []Edge{{Kind: Step, Target: 4802}}},           // 726 word
	{Rule: 363, Stop: true},                                          // 727 word
	{Rule: 364, Edges: []Edge{{Kind: Step, Target: 4804}}},           // 728 name
	{Rule: 364, Stop: true},                                          // 729 name
	{Rule: 365, Edges: []Edge{{Kind: Step, Target: 4806}}},           // 730 relayName
	{Rule: 365, Stop: true},                                          // 731 relayName
	{Rule: 366, Edges: []Edge{{Kind: Step, Target: 4808}}},           // 732 ident
	{Rule: 366, Stop: true},                                          // 733 ident
	{Rule: 367, Edges: []Edge{{Kind: Step, Target: 4810}}},           // 734 instantWord
	{Rule: 367, Stop: true},                                          // 735 instantWord
	{Rule: 368, Edges: []Edge{{Kind: Step, Target: 4812}}},           // 736 freshName
	{Rule: 368, Stop: true},                                          // 737 freshName
	{Rule: 369, Edges: []Edge{{Kind: Step, Target: 4814}}},           // 738 freshRelay
	{Rule: 369, Stop: true},                                          // 739 freshRelay
	{Rule: 370, Edges: []Edge{{Kind: Step, Target: 4816}}},           // 740 freshField
	{Rule: 370, Stop: true},                                          // 741 freshField
	{Rule: 371, Edges: []Edge{{Kind: Step, Target: 4818}}},           // 742 field
	{Rule: 371, Stop: true},                                          // 743 field
	{Rule: 372, Edges: []Edge{{Kind: Step, Target: 4820}}},           // 744 schemaRef
	{Rule: 372, Stop: true},                                          // 745 schemaRef
	{Rule: 373, Edges: []Edge{{Kind: Step, Target: 4822}}},           // 746 jsonWireSchemaRef
	{Rule: 373, Stop: true},                                          // 747 jsonWireSchemaRef
	{Rule: 374, Edges: []Edge{{Kind: Step, Target: 4824}}},           // 748 cborWireSchemaRef
	{Rule: 374, Stop: true},                                          // 749 cborWireSchemaRef
	{Rule: 375, Edges: []Edge{{Kind: Step, Target: 4826}}},           // 750 avroWireSchemaRef
	{Rule: 375, Stop: true},                                          // 751 avroWireSchemaRef
	{Rule: 376, Edges: []Edge{{Kind: Step, Target: 4828}}},           // 752 codecRef
	{Rule: 376, Stop: true},                                          // 753 codecRef
	{Rule: 377, Edges: []Edge{{Kind: Step, Target: 4830}}},           // 754 resourceRef
	{Rule: 377, Stop: true},                                          // 755 resourceRef
	{Rule: 378, Edges: []Edge{{Kind: Step, Target: 4832}}},           // 756 clientRef
	{Rule: 378, Stop: true},                                          // 757 clientRef
	{Rule: 379, Edges: []Edge{{Kind: Step, Target: 4834}}},           // 758 vhostRef
	{Rule: 379, Stop: true},                                          // 759 vhostRef
	{Rule: 380, Edges: []Edge{{Kind: Step, Target: 4836}}},           // 760 endpointRef
	{Rule: 380, Stop: true},                                          // 761 endpointRef
	{Rule: 381, Edges: []Edge{{Kind: Step, Target: 4838}}},           // 762 signalingRef
	{Rule: 381, Stop: true},                                          // 763 signalingRef
	{Rule: 382, Edges: []Edge{{Kind: Step, Target: 4840}}},           // 764 branchRef
	{Rule: 382, Stop: true},                                          // 765 branchRef
	{Rule: 383, Edges: []Edge{{Kind: Step, Target: 4842}}},           // 766 relayRef
	{Rule: 383, Stop: true},                                          // 767 relayRef
	{Rule: 384, Edges: []Edge{{Kind: Step, Target: 4844}}},           // 768 ingestorRef
	{Rule: 384, Stop: true},                                          // 769 ingestorRef
	{Rule: 385, Edges: []Edge{{Kind: Step, Target: 4846}}},           // 770 reingestorRef
	{Rule: 385, Stop: true},                                          // 771 reingestorRef
	{Rule: 386, Edges: []Edge{{Kind: Step, Target: 4848}}},           // 772 junctionRef
	{Rule: 386, Stop: true},                                          // 773 junctionRef
	{Rule: 387, Edges: []Edge{{Kind: Step, Target: 4850}}},           // 774 deduplicatorRef
	{Rule: 387, Stop: true},                                          // 775 deduplicatorRef
	{Rule: 388, Edges: []Edge{{Kind: Step, Target: 4852}}},           // 776 reordererRef
	{Rule: 388, Stop: true},                                          // 777 reordererRef
	{Rule: 389, Edges: []Edge{{Kind: Step, Target: 4854}}},           // 778 windowRef
	{Rule: 389, Stop: true},                                          // 779 windowRef
	{Rule: 390, Edges: []Edge{{Kind: Step, Target: 4856}}},           // 780 correlatorRef
	{Rule: 390, Stop: true},                                          // 781 correlatorRef
	{Rule: 391, Edges: []Edge{{Kind: Step, Target: 4858}}},           // 782 inferencerRef
	{Rule: 391, Stop: true},                                          // 783 inferencerRef
	{Rule: 392, Edges: []Edge{{Kind: Step, Target: 4860}}},           // 784 wasmRef
	{Rule: 392, Stop: true},                                          // 785 wasmRef
	{Rule: 393, Edges: []Edge{{Kind: Step, Target: 4862}}},           // 786 generatorRef
	{Rule: 393, Stop: true},                                          // 787 generatorRef
	{Rule: 394, Edges: []Edge{{Kind: Step, Target: 4864}}},           // 788 emitterRef
	{Rule: 394, Stop: true},                                          // 789 emitterRef
	{Rule: 395, Edges: []Edge{{Kind: Step, Target: 4866}}},           // 790 placementRef
	{Rule: 395, Stop: true},                                          // 791 placementRef
	{Rule: 396, Edges: []Edge{{Kind: Step, Target: 4868}}},           // 792 hashMapRef
	{Rule: 396, Stop: true},                                          // 793 hashMapRef
	{Rule: 397, Edges: []Edge{{Kind: Step, Target: 4870}}},           // 794 udfRef
	{Rule: 397, Stop: true},                                          // 795 udfRef
	{Rule: 398, Edges: []Edge{{Kind: Step, Target: 4872}}},           // 796 nodeMember
	{Rule: 398, Stop: true},                                          // 797 nodeMember
	{Rule: 399, Edges: []Edge{{Kind: Step, Target: 4874}}},           // 798 domainRef
	{Rule: 399, Stop: true},                                          // 799 domainRef
	{Rule: 400, Edges: []Edge{{Kind: Step, Target: 4876}}},           // 800 userRef
	{Rule: 400, Stop: true},                                          // 801 userRef
	{Rule: 401, Edges: []Edge{{Kind: Step, Target: 4878}}},           // 802 tokenRef
	{Rule: 401, Stop: true},                                          // 803 tokenRef
	{Rule: 402, Edges: []Edge{{Kind: Step, Target: 4880}}},           // 804 subscriptionRef
	{Rule: 402, Stop: true},                                          // 805 subscriptionRef
	{Rule: 403, Edges: []Edge{{Kind: Step, Target: 4882}}},           // 806 nodeRef
	{Rule: 403, Stop: true},                                          // 807 nodeRef
	{Rule: 0, Edges: []Edge{{Kind: Call, Target: 809, Callee: 2}}},   // 808 statementText
	{Rule: 0, Edges: []Edge{{Kind: Accept, Target: 810, Set: 0}}},    // 809 statementText
	{Rule: 0, Edges: []Edge{{Kind: Step, Target: 1}}},                // 810 statementText
	{Rule: 1, Edges: []Edge{{Kind: Call, Target: 812, Callee: 138}}}, // 811 expressionText
	{Rule: 1, Edges: []Edge{{Kind: Accept, Target: 813, Set: 0}}},    // 812 expressionText
	{Rule: 1, Edges: []Edge{{Kind: Step, Target: 3}}},                // 813 expressionText
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 842, Callee: 3}}},   // 814 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 842, Callee: 6}}},   // 815 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 842, Callee: 107}}}, // 816 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 842, Callee: 109}}}, // 817 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 842, Callee: 112}}}, // 818 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 842, Callee: 12}}},  // 819 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 842, Callee: 16}}},  // 820 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 842, Callee: 129}}}, // 821 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 842, Callee: 130}}}, // 822 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 842, Callee: 131}}}, // 823 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 842, Callee: 132}}}, // 824 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 842, Callee: 133}}}, // 825 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 842, Callee: 106}}}, // 826 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 842, Callee: 134}}}, // 827 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 842, Callee: 67}}},  // 828 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 842, Callee: 68}}},  // 829 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 842, Callee: 257}}}, // 830 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 842, Callee: 101}}}, // 831 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 842, Callee: 118}}}, // 832 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 842, Callee: 119}}}, // 833 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 842, Callee: 120}}}, // 834 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 842, Callee: 123}}}, // 835 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 842, Callee: 122}}}, // 836 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 842, Callee: 135}}}, // 837 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 842, Callee: 136}}}, // 838 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 842, Callee: 21}}},  // 839 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 842, Callee: 22}}},  // 840 statement
	{Rule: 2, Edges: []Edge{{Kind: Step, Target: 814}, {Kind: Step, Target: 815}, {Kind: Step, Target: 816}, {Kind: Step, Target: 817}, {Kind: Step, Target: 818}, {Kind: Step, Target: 819}, {Kind: Step, Target: 820}, {Kind: Step, Target: 821}, {Kind: Step, Target: 822}, {Kind: Step, Target: 823}, {Kind: Step, Target: 824}, {Kind: Step, Target: 825}, {Kind: Step, Target: 826}, {Kind: Step, Target: 827}, {Kind: Step, Target: 828}, {Kind: Step, Target: 829}, {Kind: Step, Target: 830}, {Kind: Step, Target: 831}, {Kind: Step, Target: 832}, {Kind: Step, Target: 833}, {Kind: Step, Target: 834}, {Kind: Step, Target: 835}, {Kind: Step, Target: 836}, {Kind: Step, Target: 837}, {Kind: Step, Target: 838}, {Kind: Step, Target: 839}, {Kind: Step, Target: 840}}}, // 841 statement
	{Rule: 2, Edges: []Edge{{Kind: Step, Target: 5}}},                                                         // 842 statement
	{Rule: 3, Edges: []Edge{{Kind: Accept, Target: 851, Set: 1}}},                                             // 843 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Call, Target: 847, Callee: 158}}},                                          // 844 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Call, Target: 847, Callee: 160}}},                                          // 845 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 844}, {Kind: Step, Target: 845}, {Kind: Step, Target: 847}}}, // 846 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 848}}},                                                       // 847 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Call, Target: 852, Callee: 4}}},                                            // 848 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Call, Target: 852, Callee: 104}}},                                          // 849 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Call, Target: 852, Callee: 25}}},                                           // 850 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 846}, {Kind: Step, Target: 849}, {Kind: Step, Target: 850}}}, // 851 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 7}}},                                                         // 852 createStatement
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 875, Callee: 7}}},                                            // 853 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 875, Callee: 17}}},                                           // 854 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 875, Callee: 28}}},                                           // 855 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 875, Callee: 37}}},                                           // 856 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 875, Callee: 49}}},                                           // 857 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 875, Callee: 92}}},                                           // 858 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 875, Callee: 70}}},                                           // 859 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 875, Callee: 72}}},                                           // 860 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 875, Callee: 77}}},                                           // 861 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 875, Callee: 83}}},                                           // 862 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 875, Callee: 88}}},                                           // 863 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 875, Callee: 264}}},                                          // 864 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 867, Callee: 161}}},                                          // 865 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 865}, {Kind: Step, Target: 867}}},                            // 866 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 868}}},                                                       // 867 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 875, Callee: 5}}},                                            // 868 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 875, Callee: 261}}},                                          // 869 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 875, Callee: 65}}},                                           // 870 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 875, Callee: 95}}},                                           // 871 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 875, Callee: 100}}},                                          // 872 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 875, Callee: 102}}},                                          // 873 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 853}, {Kind: Step, Target: 854}, {Kind: Step, Target: 855}, {Kind: Step, Target: 856}, {Kind: Step, Target: 857}, {Kind: Step, Target: 858}, {Kind: Step, Target: 859}, {Kind: Step, Target: 860}, {Kind: Step, Target: 861}, {Kind: Step, Target: 862}, {Kind: Step, Target: 863}, {Kind: Step, Target: 864}, {Kind: Step, Target: 866}, {Kind: Step, Target: 869}, {Kind: Step, Target: 870}, {Kind: Step, Target: 871}, {Kind: Step, Target: 872}, {Kind: Step, Target: 873}}}, // 874 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 9}}},                // 875 createNamed
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 886, Callee: 214}}}, // 876 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 886, Callee: 219}}}, // 877 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 886, Callee: 222}}}, // 878 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 886, Callee: 225}}}, // 879 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 886, Callee: 233}}}, // 880 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 886, Callee: 250}}}, // 881 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 886, Callee: 252}}}, // 882 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 886, Callee: 256}}}, // 883 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 886, Callee: 313}}}, // 884 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Step, Target: 876}, {Kind: Step, Target: 877}, {Kind: Step, Target: 878}, {Kind: Step, Target: 879}, {Kind: Step, Target: 880}, {Kind: Step, Target: 881}, {Kind: Step, Target: 882}, {Kind: Step, Target: 883}, {Kind: Step, Target: 884}}}, // 885 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Step, Target: 11}}},               // 886 createProcessor
	{Rule: 6, Edges: []Edge{{Kind: Accept, Target: 902, Set: 2}}},    // 887 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 903, Callee: 11}}},  // 888 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 903, Callee: 35}}},  // 889 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 903, Callee: 45}}},  // 890 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 903, Callee: 86}}},  // 891 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 903, Callee: 90}}},  // 892 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 903, Callee: 311}}}, // 893 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 903, Callee: 215}}}, // 894 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 903, Callee: 228}}}, // 895 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 903, Callee: 229}}}, // 896 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 903, Callee: 231}}}, // 897 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 903, Callee: 262}}}, // 898 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 903, Callee: 360}}}, // 899 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 903, Callee: 98}}},  // 900 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 903, Callee: 18}}},  // 901 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Step, Target: 888}, {Kind: Step, Target: 889}, {Kind: Step, Target: 890}, {Kind: Step, Target: 891}, {Kind: Step, Target: 892}, {Kind: Step, Target: 893}, {Kind: Step, Target: 894}, {Kind: Step, Target: 895}, {Kind: Step, Target: 896}, {Kind: Step, Target: 897}, {Kind: Step, Target: 898}, {Kind: Step, Target: 899}, {Kind: Step, Target: 900}, {Kind: Step, Target: 901}}}, // 902 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Step, Target: 13}}},                                                                                        // 903 alterStatement
	{Rule: 7, Edges: []Edge{{Kind: Accept, Target: 906, Set: 3}}},                                                                             // 904 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 904}, {Kind: Step, Target: 906}}},                                                            // 905 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 907}}},                                                                                       // 906 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Accept, Target: 908, Set: 4}}},                                                                             // 907 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Call, Target: 911, Callee: 368}}},                                                                          // 908 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Call, Target: 911, Callee: 8}}},                                                                            // 909 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 905}, {Kind: Step, Target: 909}}},                                                            // 910 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 913}}},                                                                                       // 911 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Call, Target: 914, Callee: 9}}},                                                                            // 912 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 912}, {Kind: Step, Target: 914}}},                                                            // 913 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 15}}},                                                                                        // 914 createDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 916, Set: 5}}},                                                                             // 915 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 917, Set: 4}}},                                                                             // 916 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Call, Target: 918, Callee: 368}}},                                                                          // 917 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 919, Set: 6}}},                                                                             // 918 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 920, Set: 7}}},                                                                             // 919 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Call, Target: 921, Callee: 164}}},                                                                          // 920 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 922, Set: 8}}},                                                                             // 921 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Call, Target: 923, Callee: 164}}},                                                                          // 922 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Step, Target: 17}}},                                                                                        // 923 pacedDomain
	{Rule: 9, Edges: []Edge{{Kind: Accept, Target: 925, Set: 9}}},                                                                             // 924 domainPlacement
	{Rule: 9, Edges: []Edge{{Kind: Call, Target: 926, Callee: 10}}},                                                                           // 925 domainPlacement
	{Rule: 9, Edges: []Edge{{Kind: Step, Target: 19}}},                                                                                        // 926 domainPlacement
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 928, Set: 10}}},                                                                           // 927 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 935, Set: 11}}},                                                                           // 928 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 930, Set: 12}}},                                                                           // 929 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 935, Set: 11}}},                                                                           // 930 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 935, Set: 13}}},                                                                           // 931 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 933, Set: 14}}},                                                                           // 932 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 935, Set: 15}}},                                                                           // 933 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Step, Target: 927}, {Kind: Step, Target: 929}, {Kind: Step, Target: 931}, {Kind: Step, Target: 932}}},     // 934 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Step, Target: 21}}},                                                                                       // 935 placementPolicy
	{Rule: 11, Edges: []Edge{{Kind: Accept, Target: 937, Set: 4}}},                                                                            // 936 alterDomain
	{Rule: 11, Edges: []Edge{{Kind: Accept, Target: 938, Set: 16}}},                                                                           // 937 alterDomain
	{Rule: 11, Edges: []Edge{{Kind: Accept, Target: 939, Set: 9}}},                                                                            // 938 alterDomain
	{Rule: 11, Edges: []Edge{{Kind: Call, Target: 940, Callee: 10}}},                                                                          // 939 alterDomain
	{Rule: 11, Edges: []Edge{{Kind: Step, Target: 23}}},                                                                                       // 940 alterDomain
	{Rule: 12, Edges: []Edge{{Kind: Accept, Target: 944, Set: 17}}},                                                                           // 941 startDomain
	{Rule: 12, Edges: []Edge{{Kind: Accept, Target: 945, Set: 18}}},                                                                           // 942 startDomain
	{Rule: 12, Edges: []Edge{{Kind: Call, Target: 945, Callee: 13}}},                                                                          // 943 startDomain
	{Rule: 12, Edges: []Edge{{Kind: Step, Target: 942}, {Kind: Step, Target: 943}, {Kind: Step, Target: 945}}},                                // 944 startDomain
	{Rule: 12, Edges: []Edge{{Kind: Step, Target: 25}}},                                                                                       // 945 startDomain
	{Rule: 13, Edges: []Edge{{Kind: Accept, Target: 949, Set: 19}}},                                                                           // 946 startAt
	{Rule: 13, Edges: []Edge{{Kind: Accept, Target: 950, Set: 20}}},                                                                           // 947 startAt
	{Rule: 13, Edges: []Edge{{Kind: Call, Target: 950, Callee: 14}}},                                                                          // 948 startAt
	{Rule: 13, Edges: []Edge{{Kind: Step, Target: 947}, {Kind: Step, Target: 948}}},                                                           // 949 startAt
	{Rule: 13, Edges: []Edge{{Kind: Step, Target: 952}}},                                                                                      // 950 startAt
	{Rule: 13, Edges: []Edge{{Kind: Call, Target: 953, Callee: 15}}},                                                                          // 951 startAt
	{Rule: 13, Edges: []Edge{{Kind: Step, Target: 951}, {Kind: Step, Target: 953}}},                                                           // 952 startAt
	{Rule: 13, Edges: []Edge{{Kind: Step, Target: 27}}},                                                                                       // 953 startAt
	{Rule: 14, Edges: []Edge{{Kind: Accept, Target: 957, Set: 21}}},                                                                           // 954 instant
	{Rule: 14, Edges: []Edge{{Kind: Call, Target: 957, Callee: 367}}},                                                                         // 955 instant
	{Rule: 14, Edges: []Edge{{Kind: Step, Target: 954}, {Kind: Step, Target: 955}}},                                                           // 956 instant
	{Rule: 14, Edges: []Edge{{Kind: Step, Target: 29}}},                                                                                       // 957 instant
	{Rule: 15, Edges: []Edge{{Kind: Accept, Target: 959, Set: 22}}},                                                                           // 958 timeRate
	{Rule: 15, Edges: []Edge{{Kind: Accept, Target: 960, Set: 23}}},                                                                           // 959 timeRate
	{Rule: 15, Edges: []Edge{{Kind: Accept, Target: 961, Set: 24}}},                                                                           // 960 timeRate
	{Rule: 15, Edges: []Edge{{Kind: Step, Target: 31}}},                                                                                       // 961 timeRate
	{Rule: 16, Edges: []Edge{{Kind: Accept, Target: 963, Set: 25}}},                                                                           // 962 stopDomain
	{Rule: 16, Edges: []Edge{{Kind: Step, Target: 33}}},                                                                                       // 963 stopDomain
	{Rule: 17, Edges: []Edge{{Kind: Accept, Target: 965, Set: 26}}},                                                                           // 964 createUser
	{Rule: 17, Edges: []Edge{{Kind: Call, Target: 966, Callee: 368}}},                                                                         // 965 createUser
	{Rule: 17, Edges: []Edge{{Kind: Accept, Target: 967, Set: 6}}},                                                                            // 966 createUser
	{Rule: 17, Edges: []Edge{{Kind: Accept, Target: 968, Set: 27}}},                                                                           // 967 createUser
	{Rule: 17, Edges: []Edge{{Kind: Accept, Target: 969, Set: 21}}},                                                                           // 968 createUser
	{Rule: 17, Edges: []Edge{{Kind: Step, Target: 35}}},                                                                                       // 969 createUser
	{Rule: 18, Edges: []Edge{{Kind: Accept, Target: 971, Set: 26}}},                                                                           // 970 alterUser
	{Rule: 18, Edges: []Edge{{Kind: Call, Target: 972, Callee: 400}}},                                                                         // 971 alterUser
	{Rule: 18, Edges: []Edge{{Kind: Accept, Target: 973, Set: 16}}},                                                                           // 972 alterUser
	{Rule: 18, Edges: []Edge{{Kind: Accept, Target: 974, Set: 27}}},                                                                           // 973 alterUser
	{Rule: 18, Edges: []Edge{{Kind: Accept, Target: 975, Set: 21}}},                                                                           // 974 alterUser
	{Rule: 18, Edges: []Edge{{Kind: Step, Target: 37}}},                                                                                       // 975 alterUser
	{Rule: 19, Edges: []Edge{{Kind: Accept, Target: 978, Set: 4}}},                                                                            // 976 dropDomain
	{Rule: 19, Edges: []Edge{{Kind: Call, Target: 979, Callee: 159}}},                                                                         // 977 dropDomain
	{Rule: 19, Edges: []Edge{{Kind: Step, Target: 977}, {Kind: Step, Target: 979}}},                                                           // 978 dropDomain
	{Rule: 19, Edges: []Edge{{Kind: Step, Target: 980}}},                                                                                      // 979 dropDomain
	{Rule: 19, Edges: []Edge{{Kind: Call, Target: 981, Callee: 399}}},                                                                         // 980 dropDomain
	{Rule: 19, Edges: []Edge{{Kind: Step, Target: 39}}},                                                                                       // 981 dropDomain
	{Rule: 20, Edges: []Edge{{Kind: Accept, Target: 984, Set: 26}}},                                                                           // 982 dropUser
	{Rule: 20, Edges: []Edge{{Kind: Call, Target: 985, Callee: 159}}},                                                                         // 983 dropUser
	{Rule: 20, Edges: []Edge{{Kind: Step, Target: 983}, {Kind: Step, Target: 985}}},                                                           // 984 dropUser
	{Rule: 20, Edges: []Edge{{Kind: Step, Target: 986}}},                                                                                      // 985 dropUser
	{Rule: 20, Edges: []Edge{{Kind: Call, Target: 987, Callee: 400}}},                                                                         // 986 dropUser
	{Rule: 20, Edges: []Edge{{Kind: Step, Target: 41}}},                                                                                       // 987 dropUser
	{Rule: 21, Edges: []Edge{{Kind: Accept, Target: 989, Set: 28}}},                                                                           // 988 grant
	{Rule: 21, Edges: []Edge{{Kind: Call, Target: 990, Callee: 23}}},                                                                          // 989 grant
	{Rule: 21, Edges: []Edge{{Kind: Accept, Target: 991, Set: 29}}},                                                                           // 990 grant
	{Rule: 21, Edges: []Edge{{Kind: Call, Target: 992, Callee: 400}}},                                                                         // 991 grant
	{Rule: 21, Edges: []Edge{{Kind: Step, Target: 43}}},                                                                                       // 992 grant
	{Rule: 22, Edges: []Edge{{Kind: Accept, Target: 994, Set: 30}}},                                                                           // 993 revoke
	{Rule: 22, Edges: []Edge{{Kind: Call, Target: 995, Callee: 23}}},                                                                          // 994 revoke
	{Rule: 22, Edges: []Edge{{Kind: Accept, Target: 996, Set: 31}}},                                                                           // 995 revoke
	{Rule: 22, Edges: []Edge{{Kind: Call, Target: 997, Callee: 400}}},                                                                         // 996 revoke
	{Rule: 22, Edges: []Edge{{Kind: Step, Target: 45}}},                                                                                       // 997 revoke
	{Rule: 23, Edges: []Edge{{Kind: Accept, Target: 999, Set: 32}}},                                                                           // 998 scopedRight
	{Rule: 23, Edges: []Edge{{Kind: Accept, Target: 1003, Set: 33}}},                                                                          // 999 scopedRight
	{Rule: 23, Edges: []Edge{{Kind: Accept, Target: 1004, Set: 34}}},                                                                          // 1000 scopedRight
	{Rule: 23, Edges: []Edge{{Kind: Accept, Target: 1002, Set: 4}}},                                                                           // 1001 scopedRight
	{Rule: 23, Edges: []Edge{{Kind: Call, Target: 1004, Callee: 399}}},                                                                        // 1002 scopedRight
	{Rule: 23, Edges: []Edge{{Kind: Step, Target: 1000}, {Kind: Step, Target: 1001}}},                                                         // 1003 scopedRight
	{Rule: 23, Edges: []Edge{{Kind: Step, Target: 47}}},                                                                                       // 1004 scopedRight
	{Rule: 24, Edges: []Edge{{Kind: Accept, Target: 1007, Set: 35}}},                                                                          // 1005 showGrants
	{Rule: 24, Edges: []Edge{{Kind: Call, Target: 1008, Callee: 27}}},                                                                         // 1006 showGrants
	{Rule: 24, Edges: []Edge{{Kind: Step, Target: 1006}, {Kind: Step, Target: 1008}}},                                                         // 1007 showGrants
	{Rule: 24, Edges: []Edge{{Kind: Step, Target: 49}}},                                                                                       // 1008 showGrants
	{Rule: 25, Edges: []Edge{{Kind: Accept, Target: 1010, Set: 36}}},                                                                          // 1009 createToken
	{Rule: 25, Edges: []Edge{{Kind: Call, Target: 1012, Callee: 368}}},                                                                        // 1010 createToken
	{Rule: 25, Edges: []Edge{{Kind: Call, Target: 1013, Callee: 27}}},                                                                         // 1011 createToken
	{Rule: 25, Edges: []Edge{{Kind: Step, Target: 1011}, {Kind: Step, Target: 1013}}},                                                         // 1012 createToken
	{Rule: 25, Edges: []Edge{{Kind: Step, Target: 1014}}},                                                                                     // 1013 createToken
	{Rule: 25, Edges: []Edge{{Kind: Accept, Target: 1015, Set: 37}}},                                                                          // 1014 createToken
	{Rule: 25, Edges: []Edge{{Kind: Accept, Target: 1016, Set: 38}}},                                                                          // 1015 createToken
	{Rule: 25, Edges: []Edge{{Kind: Call, Target: 1017, Callee: 164}}},                                                                        // 1016 createToken
	{Rule: 25, Edges: []Edge{{Kind: Step, Target: 51}}},                                                                                       // 1017 createToken
	{Rule: 26, Edges: []Edge{{Kind: Accept, Target: 1020, Set: 36}}},                                                                          // 1018 dropToken
	{Rule: 26, Edges: []Edge{{Kind: Call, Target: 1021, Callee: 159}}},                                                                        // 1019 dropToken
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 1019}, {Kind: Step, Target: 1021}}},                                                         // 1020 dropToken
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 1022}}},                                                                                     // 1021 dropToken
	{Rule: 26, Edges: []Edge{{Kind: Call, Target: 1024, Callee: 401}}},                                                                        // 1022 dropToken
	{Rule: 26, Edges: []Edge{{Kind: Call, Target: 1025, Callee: 27}}},                                                                         // 1023 dropToken
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 1023}, {Kind: Step, Target: 1025}}},                                                         // 1024 dropToken
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 53}}},                                                                                       // 1025 dropToken
	{Rule: 27, Edges: []Edge{{Kind: Accept, Target: 1027, Set: 39}}},                                                                          // 1026 forUser
	{Rule: 27, Edges: []Edge{{Kind: Call, Target: 1028, Callee: 400}}},                                                                        // 1027 forUser
	{Rule: 27, Edges: []Edge{{Kind: Step, Target: 55}}},                                                                                       // 1028 forUser
	{Rule: 28, Edges: []Edge{{Kind: Accept, Target: 1030, Set: 40}}},                                                                          // 1029 createSchema
	{Rule: 28, Edges: []Edge{{Kind: Call, Target: 1031, Callee: 368}}},                                                                        // 1030 createSchema
	{Rule: 28, Edges: []Edge{{Kind: Call, Target: 1032, Callee: 29}}},                                                                         // 1031 createSchema
	{Rule: 28, Edges: []Edge{{Kind: Step, Target: 57}}},                                                                                       // 1032 createSchema
	{Rule: 29, Edges: []Edge{{Kind: Accept, Target: 1034, Set: 41}}},                                                                          // 1033 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Call, Target: 1039, Callee: 30}}},                                                                         // 1034 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Accept, Target: 1036, Set: 42}}},                                                                          // 1035 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Call, Target: 1038, Callee: 30}}},                                                                         // 1036 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 1035}}},                                                                                     // 1037 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 1041}}},                                                                                     // 1038 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 1037}, {Kind: Step, Target: 1040}}},                                                         // 1039 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 1043}}},                                                                                     // 1040 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 1039}}},                                                                                     // 1041 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Accept, Target: 1044, Set: 42}}},                                                                          // 1042 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 1042}, {Kind: Step, Target: 1044}}},                                                         // 1043 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 1045}}},                                                                                     // 1044 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Accept, Target: 1046, Set: 43}}},                                                                          // 1045 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 59}}},                                                                                       // 1046 fieldList
	{Rule: 30, Edges: []Edge{{Kind: Call, Target: 1048, Callee: 370}}},                                                                        // 1047 schemaField
	{Rule: 30, Edges: []Edge{{Kind: Call, Target: 1049, Callee: 32}}},                                                                         // 1048 schemaField
	{Rule: 30, Edges: []Edge{{Kind: Call, Target: 1050, Callee: 31}}},                                                                         // 1049 schemaField
	{Rule: 30, Edges: []Edge{{Kind: Step, Target: 61}}},                                                                                       // 1050 schemaField
	{Rule: 31, Edges: []Edge{{Kind: Accept, Target: 1053, Set: 44}}},                                                                          // 1051 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Accept, Target: 1054, Set: 45}}},                                                                          // 1052 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 1052}, {Kind: Step, Target: 1054}}},                                                         // 1053 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 1061}}},                                                                                     // 1054 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Accept, Target: 1057, Set: 45}}},                                                                          // 1055 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Accept, Target: 1058, Set: 44}}},                                                                          // 1056 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 1056}, {Kind: Step, Target: 1058}}},                                                         // 1057 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 1061}}},                                                                                     // 1058 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 1061}}},                                                                                     // 1059 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 1051}, {Kind: Step, Target: 1055}, {Kind: Step, Target: 1059}}},                             // 1060 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 63}}},                                                                                       // 1061 fieldModifiers
	{Rule: 32, Edges: []Edge{{Kind: Call, Target: 1080, Callee: 33}}},                                                                         // 1062 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Accept, Target: 1064, Set: 46}}},                                                                          // 1063 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Accept, Target: 1065, Set: 47}}},                                                                          // 1064 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Call, Target: 1068, Callee: 32}}},                                                                         // 1065 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Accept, Target: 1067, Set: 42}}},                                                                          // 1066 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Call, Target: 1069, Callee: 34}}},                                                                         // 1067 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1066}}},                                                                                     // 1068 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1070}}},                                                                                     // 1069 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1068}, {Kind: Step, Target: 1071}}},                                                         // 1070 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1072}}},                                                                                     // 1071 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Accept, Target: 1073, Set: 48}}},                                                                          // 1072 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1080}}},                                                                                     // 1073 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Accept, Target: 1075, Set: 49}}},                                                                          // 1074 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Accept, Target: 1076, Set: 47}}},                                                                          // 1075 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Call, Target: 1077, Callee: 32}}},                                                                         // 1076 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Accept, Target: 1078, Set: 48}}},                                                                          // 1077 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1080}}},                                                                                     // 1078 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1062}, {Kind: Step, Target: 1063}, {Kind: Step, Target: 1074}}},                             // 1079 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 65}}},                                                                                       // 1080 nervixType
	{Rule: 33, Edges: []Edge{{Kind: Accept, Target: 1082, Set: 50}}},                                                                          // 1081 scalarType
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 67}}},                                                                                       // 1082 scalarType
	{Rule: 34, Edges: []Edge{{Kind: Accept, Target: 1084, Set: 24}}},                                                                          // 1083 dimension
	{Rule: 34, Edges: []Edge{{Kind: Step, Target: 69}}},                                                                                       // 1084 dimension
	{Rule: 35, Edges: []Edge{{Kind: Accept, Target: 1086, Set: 40}}},                                                                          // 1085 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Call, Target: 1087, Callee: 372}}},                                                                        // 1086 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Call, Target: 1092, Callee: 36}}},                                                                         // 1087 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Accept, Target: 1089, Set: 42}}},                                                                          // 1088 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Call, Target: 1091, Callee: 36}}},                                                                         // 1089 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1088}}},                                                                                     // 1090 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1094}}},                                                                                     // 1091 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1090}, {Kind: Step, Target: 1093}}},                                                         // 1092 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1096}}},                                                                                     // 1093 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1092}}},                                                                                     // 1094 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Accept, Target: 1097, Set: 42}}},                                                                          // 1095 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1095}, {Kind: Step, Target: 1097}}},                                                         // 1096 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 71}}},                                                                                       // 1097 alterSchema
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1099, Set: 51}}},                                                                          // 1098 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1100, Set: 52}}},                                                                          // 1099 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1121, Callee: 30}}},                                                                         // 1100 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1102, Set: 53}}},                                                                          // 1101 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1103, Set: 52}}},                                                                          // 1102 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1121, Callee: 371}}},                                                                        // 1103 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1105, Set: 54}}},                                                                          // 1104 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1106, Set: 52}}},                                                                          // 1105 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1107, Callee: 371}}},                                                                        // 1106 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1108, Set: 29}}},                                                                          // 1107 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1109, Callee: 370}}},                                                                        // 1108 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1121}}},                                                                                     // 1109 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1111, Set: 2}}},                                                                           // 1110 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1112, Set: 52}}},                                                                          // 1111 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1118, Callee: 371}}},                                                                        // 1112 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1114, Set: 16}}},                                                                          // 1113 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1115, Set: 55}}},                                                                          // 1114 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1119, Callee: 32}}},                                                                         // 1115 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1117, Set: 56}}},                                                                          // 1116 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1119, Set: 57}}},                                                                          // 1117 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1113}, {Kind: Step, Target: 1116}}},                                                         // 1118 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1121}}},                                                                                     // 1119 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1098}, {Kind: Step, Target: 1101}, {Kind: Step, Target: 1104}, {Kind: Step, Target: 1110}}}, // 1120 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 73}}},                                                                                       // 1121 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1159, Set: 58}}},                                                                          // 1122 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1124, Set: 59}}},                                                                          // 1123 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1125, Set: 40}}},                                                                          // 1124 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1126, Callee: 368}}},                                                                        // 1125 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1127, Callee: 38}}},                                                                         // 1126 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1128, Set: 41}}},                                                                          // 1127 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1133, Callee: 39}}},                                                                         // 1128 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1130, Set: 42}}},                                                                          // 1129 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1132, Callee: 39}}},                                                                         // 1130 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1129}}},                                                                                     // 1131 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1135}}},                                                                                     // 1132 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1131}, {Kind: Step, Target: 1134}}},                                                         // 1133 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1137}}},                                                                                     // 1134 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1133}}},                                                                                     // 1135 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1138, Set: 42}}},                                                                          // 1136 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1136}, {Kind: Step, Target: 1138}}},                                                         // 1137 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1139}}},                                                                                     // 1138 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1140, Set: 43}}},                                                                          // 1139 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1160}}},                                                                                     // 1140 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1142, Set: 60}}},                                                                          // 1141 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1143, Set: 40}}},                                                                          // 1142 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1144, Callee: 368}}},                                                                        // 1143 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1145, Callee: 38}}},                                                                         // 1144 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1146, Set: 41}}},                                                                          // 1145 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1151, Callee: 42}}},                                                                         // 1146 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1148, Set: 42}}},                                                                          // 1147 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1150, Callee: 42}}},                                                                         // 1148 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1147}}},                                                                                     // 1149 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1153}}},                                                                                     // 1150 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1149}, {Kind: Step, Target: 1152}}},                                                         // 1151 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1155}}},                                                                                     // 1152 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1151}}},                                                                                     // 1153 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1156, Set: 42}}},                                                                          // 1154 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1154}, {Kind: Step, Target: 1156}}},                                                         // 1155 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1157}}},                                                                                     // 1156 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1158, Set: 43}}},                                                                          // 1157 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1160}}},                                                                                     // 1158 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1123}, {Kind: Step, Target: 1141}}},                                                         // 1159 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 75}}},                                                                                       // 1160 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Accept, Target: 1162, Set: 61}}},                                                                          // 1161 wireMode
	{Rule: 38, Edges: []Edge{{Kind: Accept, Target: 1163, Set: 62}}},                                                                          // 1162 wireMode
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 77}}},                                                                                       // 1163 wireMode
	{Rule: 39, Edges: []Edge{{Kind: Call, Target: 1165, Callee: 370}}},                                                                        // 1164 jsonField
	{Rule: 39, Edges: []Edge{{Kind: Call, Target: 1167, Callee: 41}}},                                                                         // 1165 jsonField
	{Rule: 39, Edges: []Edge{{Kind: Accept, Target: 1168, Set: 44}}},                                                                          // 1166 jsonField
	{Rule: 39, Edges: []Edge{{Kind: Step, Target: 1166}, {Kind: Step, Target: 1168}}},                                                         // 1167 jsonField
	{Rule: 39, Edges: []Edge{{Kind: Step, Target: 1170}}},                                                                                     // 1168 jsonField
	{Rule: 39, Edges: []Edge{{Kind: Call, Target: 1171, Callee: 40}}},                                                                         // 1169 jsonField
	{Rule: 39, Edges: []Edge{{Kind: Step, Target: 1169}, {Kind: Step, Target: 1171}}},                                                         // 1170 jsonField
	{Rule: 39, Edges: []Edge{{Kind: Step, Target: 79}}},                                                                                       // 1171 jsonField
	{Rule: 40, Edges: []Edge{{Kind: Call, Target: 1177, Callee: 43}}},                                                                         // 1172 fieldPlace
	{Rule: 40, Edges: []Edge{{Kind: Accept, Target: 1174, Set: 63}}},                                                                          // 1173 fieldPlace
	{Rule: 40, Edges: []Edge{{Kind: Accept, Target: 1177, Set: 21}}},                                                                          // 1174 fieldPlace
	{Rule: 40, Edges: []Edge{{Kind: Accept, Target: 1177, Set: 64}}},                                                                          // 1175 fieldPlace
	{Rule: 40, Edges: []Edge{{Kind: Step, Target: 1172}, {Kind: Step, Target: 1173}, {Kind: Step, Target: 1175}}},                             // 1176 fieldPlace
	{Rule: 40, Edges: []Edge{{Kind: Step, Target: 81}}},                                                                                       // 1177 fieldPlace
	{Rule: 41, Edges: []Edge{{Kind: Accept, Target: 1179, Set: 65}}},                                                                          // 1178 jsonType
	{Rule: 41, Edges: []Edge{{Kind: Step, Target: 83}}},                                                                                       // 1179 jsonType
	{Rule: 42, Edges: []Edge{{Kind: Call, Target: 1181, Callee: 370}}},                                                                        // 1180 avroField
	{Rule: 42, Edges: []Edge{{Kind: Call, Target: 1183, Callee: 44}}},                                                                         // 1181 avroField
	{Rule: 42, Edges: []Edge{{Kind: Accept, Target: 1184, Set: 44}}},                                                                          // 1182 avroField
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 1182}, {Kind: Step, Target: 1184}}},                                                         // 1183 avroField
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 1186}}},                                                                                     // 1184 avroField
	{Rule: 42, Edges: []Edge{{Kind: Call, Target: 1187, Callee: 43}}},                                                                         // 1185 avroField
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 1185}, {Kind: Step, Target: 1187}}},                                                         // 1186 avroField
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 85}}},                                                                                       // 1187 avroField
	{Rule: 43, Edges: []Edge{{Kind: Accept, Target: 1189, Set: 66}}},                                                                          // 1188 named
	{Rule: 43, Edges: []Edge{{Kind: Accept, Target: 1190, Set: 21}}},                                                                          // 1189 named
	{Rule: 43, Edges: []Edge{{Kind: Step, Target: 87}}},                                                                                       // 1190 named
	{Rule: 44, Edges: []Edge{{Kind: Accept, Target: 1192, Set: 67}}},                                                                          // 1191 avroType
	{Rule: 44, Edges: []Edge{{Kind: Step, Target: 89}}},                                                                                       // 1192 avroType
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1236, Set: 58}}},                                                                          // 1193 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1195, Set: 68}}},                                                                          // 1194 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1196, Set: 40}}},                                                                          // 1195 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1197, Callee: 373}}},                                                                        // 1196 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1202, Callee: 46}}},                                                                         // 1197 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1199, Set: 42}}},                                                                          // 1198 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1201, Callee: 46}}},                                                                         // 1199 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1198}}},                                                                                     // 1200 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1204}}},                                                                                     // 1201 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1200}, {Kind: Step, Target: 1203}}},                                                         // 1202 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1206}}},                                                                                     // 1203 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1202}}},                                                                                     // 1204 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1207, Set: 42}}},                                                                          // 1205 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1205}, {Kind: Step, Target: 1207}}},                                                         // 1206 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1237}}},                                                                                     // 1207 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1209, Set: 69}}},                                                                          // 1208 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1210, Set: 40}}},                                                                          // 1209 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1211, Callee: 374}}},                                                                        // 1210 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1216, Callee: 46}}},                                                                         // 1211 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1213, Set: 42}}},                                                                          // 1212 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1215, Callee: 46}}},                                                                         // 1213 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1212}}},                                                                                     // 1214 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1218}}},                                                                                     // 1215 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1214}, {Kind: Step, Target: 1217}}},                                                         // 1216 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1220}}},                                                                                     // 1217 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1216}}},                                                                                     // 1218 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1221, Set: 42}}},                                                                          // 1219 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1219}, {Kind: Step, Target: 1221}}},                                                         // 1220 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1237}}},                                                                                     // 1221 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1223, Set: 60}}},                                                                          // 1222 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1224, Set: 40}}},                                                                          // 1223 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1225, Callee: 375}}},                                                                        // 1224 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1230, Callee: 47}}},                                                                         // 1225 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1227, Set: 42}}},                                                                          // 1226 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1229, Callee: 47}}},                                                                         // 1227 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1226}}},                                                                                     // 1228 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1232}}},                                                                                     // 1229 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1228}, {Kind: Step, Target: 1231}}},                                                         // 1230 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1234}}},                                                                                     // 1231 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1230}}},                                                                                     // 1232 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1235, Set: 42}}},                                                                          // 1233 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1233}, {Kind: Step, Target: 1235}}},                                                         // 1234 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1237}}},                                                                                     // 1235 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1194}, {Kind: Step, Target: 1208}, {Kind: Step, Target: 1222}}},                             // 1236 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 91}}},                                                                                       // 1237 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Call, Target: 1250, Callee: 48}}},                                                                         // 1238 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1240, Set: 51}}},                                                                          // 1239 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1241, Set: 52}}},                                                                          // 1240 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Call, Target: 1250, Callee: 39}}},                                                                         // 1241 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1243, Set: 2}}},                                                                           // 1242 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1244, Set: 52}}},                                                                          // 1243 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Call, Target: 1245, Callee: 371}}},                                                                        // 1244 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1246, Set: 16}}},                                                                          // 1245 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1247, Set: 55}}},                                                                          // 1246 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Call, Target: 1248, Callee: 41}}},                                                                         // 1247 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1250}}},                                                                                     // 1248 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1238}, {Kind: Step, Target: 1239}, {Kind: Step, Target: 1242}}},                             // 1249 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 93}}},                                                                                       // 1250 jsonWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Call, Target: 1263, Callee: 48}}},                                                                         // 1251 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1253, Set: 51}}},                                                                          // 1252 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1254, Set: 52}}},                                                                          // 1253 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Call, Target: 1263, Callee: 42}}},                                                                         // 1254 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1256, Set: 2}}},                                                                           // 1255 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1257, Set: 52}}},                                                                          // 1256 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Call, Target: 1258, Callee: 371}}},                                                                        // 1257 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1259, Set: 16}}},                                                                          // 1258 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1260, Set: 55}}},                                                                          // 1259 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Call, Target: 1261, Callee: 44}}},                                                                         // 1260 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Step, Target: 1263}}},                                                                                     // 1261 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Step, Target: 1251}, {Kind: Step, Target: 1252}, {Kind: Step, Target: 1255}}},                             // 1262 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Step, Target: 95}}},                                                                                       // 1263 avroWireOperation
	{Rule: 48, Edges: []Edge{{Kind: Call, Target: 1286, Callee: 38}}},                                                                         // 1264 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1266, Set: 53}}},                                                                          // 1265 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1267, Set: 52}}},                                                                          // 1266 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Call, Target: 1286, Callee: 371}}},                                                                        // 1267 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1269, Set: 54}}},                                                                          // 1268 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1270, Set: 52}}},                                                                          // 1269 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Call, Target: 1271, Callee: 371}}},                                                                        // 1270 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1272, Set: 29}}},                                                                          // 1271 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Call, Target: 1273, Callee: 370}}},                                                                        // 1272 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 1286}}},                                                                                     // 1273 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1275, Set: 2}}},                                                                           // 1274 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1276, Set: 52}}},                                                                          // 1275 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Call, Target: 1283, Callee: 371}}},                                                                        // 1276 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1278, Set: 56}}},                                                                          // 1277 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1284, Set: 44}}},                                                                          // 1278 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1280, Set: 16}}},                                                                          // 1279 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Call, Target: 1284, Callee: 43}}},                                                                         // 1280 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1282, Set: 53}}},                                                                          // 1281 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1284, Set: 66}}},                                                                          // 1282 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 1277}, {Kind: Step, Target: 1279}, {Kind: Step, Target: 1281}}},                             // 1283 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 1286}}},                                                                                     // 1284 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 1264}, {Kind: Step, Target: 1265}, {Kind: Step, Target: 1268}, {Kind: Step, Target: 1274}}}, // 1285 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 97}}},                                                                                       // 1286 wireOperation
	{Rule: 49, Edges: []Edge{{Kind: Accept, Target: 1288, Set: 70}}},                                                                          // 1287 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1289, Callee: 368}}},                                                                        // 1288 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Accept, Target: 1297, Set: 31}}},                                                                          // 1289 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1298, Callee: 50}}},                                                                         // 1290 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1298, Callee: 51}}},                                                                         // 1291 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1298, Callee: 52}}},                                                                         // 1292 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1298, Callee: 53}}},                                                                         // 1293 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1298, Callee: 54}}},                                                                         // 1294 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1298, Callee: 55}}},                                                                         // 1295 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1298, Callee: 56}}},                                                                         // 1296 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Step, Target: 1290}, {Kind: Step, Target: 1291}, {Kind: Step, Target: 1292}, {Kind: Step, Target: 1293}, {Kind: Step, Target: 1294}, {Kind: Step, Target: 1295}, {Kind: Step, Target: 1296}}}, // 1297 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Step, Target: 99}}},                                                           // 1298 createCodec
	{Rule: 50, Edges: []Edge{{Kind: Accept, Target: 1300, Set: 58}}},                                              // 1299 jsonCodec
	{Rule: 50, Edges: []Edge{{Kind: Accept, Target: 1301, Set: 68}}},                                              // 1300 jsonCodec
	{Rule: 50, Edges: []Edge{{Kind: Accept, Target: 1302, Set: 40}}},                                              // 1301 jsonCodec
	{Rule: 50, Edges: []Edge{{Kind: Call, Target: 1303, Callee: 373}}},                                            // 1302 jsonCodec
	{Rule: 50, Edges: []Edge{{Kind: Accept, Target: 1304, Set: 29}}},                                              // 1303 jsonCodec
	{Rule: 50, Edges: []Edge{{Kind: Accept, Target: 1305, Set: 40}}},                                              // 1304 jsonCodec
	{Rule: 50, Edges: []Edge{{Kind: Call, Target: 1307, Callee: 372}}},                                            // 1305 jsonCodec
	{Rule: 50, Edges: []Edge{{Kind: Call, Target: 1308, Callee: 62}}},                                             // 1306 jsonCodec
	{Rule: 50, Edges: []Edge{{Kind: Step, Target: 1306}, {Kind: Step, Target: 1308}}},                             // 1307 jsonCodec
	{Rule: 50, Edges: []Edge{{Kind: Step, Target: 101}}},                                                          // 1308 jsonCodec
	{Rule: 51, Edges: []Edge{{Kind: Accept, Target: 1310, Set: 58}}},                                              // 1309 cborCodec
	{Rule: 51, Edges: []Edge{{Kind: Accept, Target: 1311, Set: 69}}},                                              // 1310 cborCodec
	{Rule: 51, Edges: []Edge{{Kind: Accept, Target: 1312, Set: 40}}},                                              // 1311 cborCodec
	{Rule: 51, Edges: []Edge{{Kind: Call, Target: 1313, Callee: 374}}},                                            // 1312 cborCodec
	{Rule: 51, Edges: []Edge{{Kind: Accept, Target: 1314, Set: 29}}},                                              // 1313 cborCodec
	{Rule: 51, Edges: []Edge{{Kind: Accept, Target: 1315, Set: 40}}},                                              // 1314 cborCodec
	{Rule: 51, Edges: []Edge{{Kind: Call, Target: 1317, Callee: 372}}},                                            // 1315 cborCodec
	{Rule: 51, Edges: []Edge{{Kind: Call, Target: 1318, Callee: 62}}},                                             // 1316 cborCodec
	{Rule: 51, Edges: []Edge{{Kind: Step, Target: 1316}, {Kind: Step, Target: 1318}}},                             // 1317 cborCodec
	{Rule: 51, Edges: []Edge{{Kind: Step, Target: 103}}},                                                          // 1318 cborCodec
	{Rule: 52, Edges: []Edge{{Kind: Accept, Target: 1320, Set: 58}}},                                              // 1319 avroCodec
	{Rule: 52, Edges: []Edge{{Kind: Accept, Target: 1321, Set: 60}}},                                              // 1320 avroCodec
	{Rule: 52, Edges: []Edge{{Kind: Accept, Target: 1322, Set: 40}}},                                              // 1321 avroCodec
	{Rule: 52, Edges: []Edge{{Kind: Call, Target: 1323, Callee: 375}}},                                            // 1322 avroCodec
	{Rule: 52, Edges: []Edge{{Kind: Accept, Target: 1324, Set: 29}}},                                              // 1323 avroCodec
	{Rule: 52, Edges: []Edge{{Kind: Accept, Target: 1325, Set: 40}}},                                              // 1324 avroCodec
	{Rule: 52, Edges: []Edge{{Kind: Call, Target: 1327, Callee: 372}}},                                            // 1325 avroCodec
	{Rule: 52, Edges: []Edge{{Kind: Call, Target: 1328, Callee: 62}}},                                             // 1326 avroCodec
	{Rule: 52, Edges: []Edge{{Kind: Step, Target: 1326}, {Kind: Step, Target: 1328}}},                             // 1327 avroCodec
	{Rule: 52, Edges: []Edge{{Kind: Step, Target: 105}}},                                                          // 1328 avroCodec
	{Rule: 53, Edges: []Edge{{Kind: Accept, Target: 1330, Set: 71}}},                                              // 1329 jaqCodec
	{Rule: 53, Edges: []Edge{{Kind: Accept, Target: 1331, Set: 29}}},                                              // 1330 jaqCodec
	{Rule: 53, Edges: []Edge{{Kind: Accept, Target: 1332, Set: 40}}},                                              // 1331 jaqCodec
	{Rule: 53, Edges: []Edge{{Kind: Call, Target: 1333, Callee: 372}}},                                            // 1332 jaqCodec
	{Rule: 53, Edges: []Edge{{Kind: Call, Target: 1335, Callee: 58}}},                                             // 1333 jaqCodec
	{Rule: 53, Edges: []Edge{{Kind: Call, Target: 1336, Callee: 62}}},                                             // 1334 jaqCodec
	{Rule: 53, Edges: []Edge{{Kind: Step, Target: 1334}, {Kind: Step, Target: 1336}}},                             // 1335 jaqCodec
	{Rule: 53, Edges: []Edge{{Kind: Step, Target: 107}}},                                                          // 1336 jaqCodec
	{Rule: 54, Edges: []Edge{{Kind: Accept, Target: 1338, Set: 72}}},                                              // 1337 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Accept, Target: 1339, Set: 73}}},                                              // 1338 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Call, Target: 1340, Callee: 170}}},                                            // 1339 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Call, Target: 1341, Callee: 175}}},                                            // 1340 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Accept, Target: 1342, Set: 74}}},                                              // 1341 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Accept, Target: 1343, Set: 21}}},                                              // 1342 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Accept, Target: 1344, Set: 29}}},                                              // 1343 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Accept, Target: 1345, Set: 40}}},                                              // 1344 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Call, Target: 1346, Callee: 372}}},                                            // 1345 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Call, Target: 1348, Callee: 58}}},                                             // 1346 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Call, Target: 1349, Callee: 62}}},                                             // 1347 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Step, Target: 1347}, {Kind: Step, Target: 1349}}},                             // 1348 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Step, Target: 109}}},                                                          // 1349 protobufCodec
	{Rule: 55, Edges: []Edge{{Kind: Accept, Target: 1351, Set: 75}}},                                              // 1350 syslogCodec
	{Rule: 55, Edges: []Edge{{Kind: Accept, Target: 1352, Set: 29}}},                                              // 1351 syslogCodec
	{Rule: 55, Edges: []Edge{{Kind: Accept, Target: 1353, Set: 40}}},                                              // 1352 syslogCodec
	{Rule: 55, Edges: []Edge{{Kind: Call, Target: 1354, Callee: 372}}},                                            // 1353 syslogCodec
	{Rule: 55, Edges: []Edge{{Kind: Step, Target: 111}}},                                                          // 1354 syslogCodec
	{Rule: 56, Edges: []Edge{{Kind: Call, Target: 1356, Callee: 57}}},                                             // 1355 textCodec
	{Rule: 56, Edges: []Edge{{Kind: Accept, Target: 1357, Set: 29}}},                                              // 1356 textCodec
	{Rule: 56, Edges: []Edge{{Kind: Accept, Target: 1358, Set: 40}}},                                              // 1357 textCodec
	{Rule: 56, Edges: []Edge{{Kind: Call, Target: 1360, Callee: 372}}},                                            // 1358 textCodec
	{Rule: 56, Edges: []Edge{{Kind: Call, Target: 1361, Callee: 62}}},                                             // 1359 textCodec
	{Rule: 56, Edges: []Edge{{Kind: Step, Target: 1359}, {Kind: Step, Target: 1361}}},                             // 1360 textCodec
	{Rule: 56, Edges: []Edge{{Kind: Step, Target: 113}}},                                                          // 1361 textCodec
	{Rule: 57, Edges: []Edge{{Kind: Accept, Target: 1365, Set: 76}}},                                              // 1362 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Accept, Target: 1364, Set: 77}}},                                              // 1363 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Accept, Target: 1366, Set: 21}}},                                              // 1364 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 1363}, {Kind: Step, Target: 1366}}},                             // 1365 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 1369}}},                                                         // 1366 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Accept, Target: 1368, Set: 78}}},                                              // 1367 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Accept, Target: 1370, Set: 79}}},                                              // 1368 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 1367}, {Kind: Step, Target: 1370}}},                             // 1369 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 1374}}},                                                         // 1370 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Accept, Target: 1374, Set: 80}}},                                              // 1371 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Accept, Target: 1374, Set: 81}}},                                              // 1372 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 1362}, {Kind: Step, Target: 1371}, {Kind: Step, Target: 1372}}}, // 1373 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 115}}},                                                          // 1374 textFormat
	{Rule: 58, Edges: []Edge{{Kind: Accept, Target: 1376, Set: 6}}},                                               // 1375 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Accept, Target: 1377, Set: 82}}},                                              // 1376 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Accept, Target: 1383, Set: 83}}},                                              // 1377 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Call, Target: 1380, Callee: 59}}},                                             // 1378 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Call, Target: 1381, Callee: 60}}},                                             // 1379 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 1379}, {Kind: Step, Target: 1381}}},                             // 1380 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 1384}}},                                                         // 1381 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Call, Target: 1384, Callee: 60}}},                                             // 1382 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 1378}, {Kind: Step, Target: 1382}}},                             // 1383 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 1386}}},                                                         // 1384 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Call, Target: 1387, Callee: 61}}},                                             // 1385 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 1385}, {Kind: Step, Target: 1387}}},                             // 1386 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 117}}},                                                          // 1387 codecJaq
	{Rule: 59, Edges: []Edge{{Kind: Accept, Target: 1389, Set: 33}}},                                              // 1388 onIngestion
	{Rule: 59, Edges: []Edge{{Kind: Accept, Target: 1390, Set: 84}}},                                              // 1389 onIngestion
	{Rule: 59, Edges: []Edge{{Kind: Accept, Target: 1391, Set: 21}}},                                              // 1390 onIngestion
	{Rule: 59, Edges: []Edge{{Kind: Step, Target: 119}}},                                                          // 1391 onIngestion
	{Rule: 60, Edges: []Edge{{Kind: Accept, Target: 1393, Set: 33}}},                                              // 1392 onEmitting
	{Rule: 60, Edges: []Edge{{Kind: Accept, Target: 1394, Set: 85}}},                                              // 1393 onEmitting
	{Rule: 60, Edges: []Edge{{Kind: Accept, Target: 1395, Set: 21}}},                                              // 1394 onEmitting
	{Rule: 60, Edges: []Edge{{Kind: Step, Target: 121}}},                                                          // 1395 onEmitting
	{Rule: 61, Edges: []Edge{{Kind: Accept, Target: 1397, Set: 86}}},                                              // 1396 jaqFuel
	{Rule: 61, Edges: []Edge{{Kind: Accept, Target: 1398, Set: 87}}},                                              // 1397 jaqFuel
	{Rule: 61, Edges: []Edge{{Kind: Call, Target: 1399, Callee: 162}}},                                            // 1398 jaqFuel
	{Rule: 61, Edges: []Edge{{Kind: Step, Target: 123}}},                                                          // 1399 jaqFuel
	{Rule: 62, Edges: []Edge{{Kind: Accept, Target: 1401, Set: 88}}},                                              // 1400 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Call, Target: 1406, Callee: 63}}},                                             // 1401 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Accept, Target: 1403, Set: 42}}},                                              // 1402 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Call, Target: 1405, Callee: 63}}},                                             // 1403 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 1402}}},                                                         // 1404 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 1408}}},                                                         // 1405 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 1404}, {Kind: Step, Target: 1407}}},                             // 1406 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 1410}}},                                                         // 1407 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 1406}}},                                                         // 1408 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Accept, Target: 1411, Set: 42}}},                                              // 1409 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 1409}, {Kind: Step, Target: 1411}}},                             // 1410 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 125}}},                                                          // 1411 codecEncode
	{Rule: 63, Edges: []Edge{{Kind: Call, Target: 1413, Callee: 371}}},                                            // 1412 encodeRule
	{Rule: 63, Edges: []Edge{{Kind: Accept, Target: 1414, Set: 89}}},                                              // 1413 encodeRule
	{Rule: 63, Edges: []Edge{{Kind: Call, Target: 1415, Callee: 64}}},                                             // 1414 encodeRule
	{Rule: 63, Edges: []Edge{{Kind: Step, Target: 127}}},                                                          // 1415 encodeRule
	{Rule: 64, Edges: []Edge{{Kind: Accept, Target: 1423, Set: 90}}},                                              // 1416 fieldEncoding
	{Rule: 64, Edges: []Edge{{Kind: Accept, Target: 1423, Set: 91}}},                                              // 1417 fieldEncoding
	{Rule: 64, Edges: []Edge{{Kind: Accept, Target: 1423, Set: 92}}},                                              // 1418 fieldEncoding
	{Rule: 64, Edges: []Edge{{Kind: Accept, Target: 1423, Set: 93}}},                                              // 1419 fieldEncoding
	{Rule: 64, Edges: []Edge{{Kind: Accept, Target: 1421, Set: 94}}},                                              // 1420 fieldEncoding
	{Rule: 64, Edges: []Edge{{Kind: Call, Target: 1423, Callee: 163}}},                                            // 1421 fieldEncoding
	{Rule: 64, Edges: []Edge{{Kind: Step, Target: 1416}, {Kind: Step, Target: 1417}, {Kind: Step, Target: 1418}, {Kind: Step, Target: 1419}, {Kind: Step, Target: 1420}}}, // 1422 fieldEncoding
	{Rule: 64, Edges: []Edge{{Kind: Step, Target: 129}}},                              // 1423 fieldEncoding
	{Rule: 65, Edges: []Edge{{Kind: Accept, Target: 1425, Set: 95}}},                  // 1424 createResource
	{Rule: 65, Edges: []Edge{{Kind: Call, Target: 1426, Callee: 368}}},                // 1425 createResource
	{Rule: 65, Edges: []Edge{{Kind: Step, Target: 131}}},                              // 1426 createResource
	{Rule: 66, Edges: []Edge{{Kind: Accept, Target: 1429, Set: 95}}},                  // 1427 dropResource
	{Rule: 66, Edges: []Edge{{Kind: Call, Target: 1430, Callee: 159}}},                // 1428 dropResource
	{Rule: 66, Edges: []Edge{{Kind: Step, Target: 1428}, {Kind: Step, Target: 1430}}}, // 1429 dropResource
	{Rule: 66, Edges: []Edge{{Kind: Step, Target: 1431}}},                             // 1430 dropResource
	{Rule: 66, Edges: []Edge{{Kind: Call, Target: 1432, Callee: 377}}},                // 1431 dropResource
	{Rule: 66, Edges: []Edge{{Kind: Step, Target: 133}}},                              // 1432 dropResource
	{Rule: 67, Edges: []Edge{{Kind: Accept, Target: 1434, Set: 96}}},                  // 1433 uploadResource
	{Rule: 67, Edges: []Edge{{Kind: Accept, Target: 1435, Set: 95}}},                  // 1434 uploadResource
	{Rule: 67, Edges: []Edge{{Kind: Call, Target: 1436, Callee: 377}}},                // 1435 uploadResource
	{Rule: 67, Edges: []Edge{{Kind: Accept, Target: 1437, Set: 97}}},                  // 1436 uploadResource
	{Rule: 67, Edges: []Edge{{Kind: Accept, Target: 1438, Set: 21}}},                  // 1437 uploadResource
	{Rule: 67, Edges: []Edge{{Kind: Step, Target: 135}}},                              // 1438 uploadResource
	{Rule: 68, Edges: []Edge{{Kind: Accept, Target: 1440, Set: 98}}},                  // 1439 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Accept, Target: 1441, Set: 95}}},                  // 1440 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Call, Target: 1442, Callee: 377}}},                // 1441 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Accept, Target: 1443, Set: 29}}},                  // 1442 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Call, Target: 1453, Callee: 171}}},                // 1443 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Accept, Target: 1445, Set: 39}}},                  // 1444 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Call, Target: 1450, Callee: 69}}},                 // 1445 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Accept, Target: 1447, Set: 42}}},                  // 1446 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Call, Target: 1449, Callee: 69}}},                 // 1447 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 1446}}},                             // 1448 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 1452}}},                             // 1449 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 1448}, {Kind: Step, Target: 1451}}}, // 1450 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 1454}}},                             // 1451 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 1450}}},                             // 1452 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 1444}, {Kind: Step, Target: 1454}}}, // 1453 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 137}}},                              // 1454 rebindResource
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1456, Set: 99}}},                  // 1455 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1473, Callee: 379}}},                // 1456 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1458, Set: 70}}},                  // 1457 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1473, Callee: 376}}},                // 1458 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1460, Set: 100}}},                 // 1459 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1461, Set: 101}}},                 // 1460 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1473, Callee: 381}}},                // 1461 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1463, Set: 102}}},                 // 1462 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1473, Callee: 391}}},                // 1463 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1465, Set: 103}}},                 // 1464 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1466, Set: 104}}},                 // 1465 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1473, Callee: 392}}},                // 1466 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1468, Set: 105}}},                 // 1467 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1469, Set: 106}}},                 // 1468 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1473, Callee: 396}}},                // 1469 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1471, Set: 107}}},                 // 1470 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1473, Callee: 378}}},                // 1471 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 1455}, {Kind: Step, Target: 1457}, {Kind: Step, Target: 1459}, {Kind: Step, Target: 1462}, {Kind: Step, Target: 1464}, {Kind: Step, Target: 1467}, {Kind: Step, Target: 1470}}}, // 1472 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 139}}},                                                          // 1473 rebindUser
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1475, Set: 99}}},                                              // 1474 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Call, Target: 1476, Callee: 368}}},                                            // 1475 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Call, Target: 1481, Callee: 172}}},                                            // 1476 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1478, Set: 42}}},                                              // 1477 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Call, Target: 1480, Callee: 172}}},                                            // 1478 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 1477}}},                                                         // 1479 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 1483}}},                                                         // 1480 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 1479}, {Kind: Step, Target: 1482}}},                             // 1481 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 1485}}},                                                         // 1482 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 1481}}},                                                         // 1483 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Call, Target: 1486, Callee: 71}}},                                             // 1484 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 1484}, {Kind: Step, Target: 1486}}},                             // 1485 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 141}}},                                                          // 1486 createVhost
	{Rule: 71, Edges: []Edge{{Kind: Accept, Target: 1488, Set: 6}}},                                               // 1487 withTls
	{Rule: 71, Edges: []Edge{{Kind: Accept, Target: 1489, Set: 108}}},                                             // 1488 withTls
	{Rule: 71, Edges: []Edge{{Kind: Call, Target: 1491, Callee: 377}}},                                            // 1489 withTls
	{Rule: 71, Edges: []Edge{{Kind: Call, Target: 1492, Callee: 171}}},                                            // 1490 withTls
	{Rule: 71, Edges: []Edge{{Kind: Step, Target: 1490}, {Kind: Step, Target: 1492}}},                             // 1491 withTls
	{Rule: 71, Edges: []Edge{{Kind: Step, Target: 143}}},                                                          // 1492 withTls
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1494, Set: 109}}},                                             // 1493 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Call, Target: 1495, Callee: 368}}},                                            // 1494 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1496, Set: 33}}},                                              // 1495 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Call, Target: 1497, Callee: 379}}},                                            // 1496 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1498, Set: 63}}},                                              // 1497 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Call, Target: 1499, Callee: 76}}},                                             // 1498 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1505, Set: 55}}},                                              // 1499 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1506, Set: 110}}},                                             // 1500 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1503, Set: 111}}},                                             // 1501 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Call, Target: 1504, Callee: 75}}},                                             // 1502 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 1502}, {Kind: Step, Target: 1504}}},                             // 1503 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 1506}}},                                                         // 1504 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 1500}, {Kind: Step, Target: 1501}}},                             // 1505 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 1508}}},                                                         // 1506 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Call, Target: 1509, Callee: 73}}},                                             // 1507 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 1507}, {Kind: Step, Target: 1509}}},                             // 1508 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 145}}},                                                          // 1509 createEndpoint
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1526, Set: 10}}},                                              // 1510 requirement
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1521, Set: 36}}},                                              // 1511 requirement
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1513, Set: 31}}},                                              // 1512 requirement
	{Rule: 73, Edges: []Edge{{Kind: Call, Target: 1518, Callee: 400}}},                                            // 1513 requirement
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1515, Set: 42}}},                                              // 1514 requirement
	{Rule: 73, Edges: []Edge{{Kind: Call, Target: 1517, Callee: 400}}},                                            // 1515 requirement
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1514}}},                                                         // 1516 requirement
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1520}}},                                                         // 1517 requirement
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1516}, {Kind: Step, Target: 1519}}},                             // 1518 requirement
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1522}}},                                                         // 1519 requirement
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1518}}},                                                         // 1520 requirement
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1512}, {Kind: Step, Target: 1522}}},                             // 1521 requirement
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1527}}},                                                         // 1522 requirement
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1524, Set: 107}}},                                             // 1523 requirement
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1527, Set: 112}}},                                             // 1524 requirement
	{Rule: 73, Edges: []Edge{{Kind: Call, Target: 1527, Callee: 74}}},                                             // 1525 requirement
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1511}, {Kind: Step, Target: 1523}, {Kind: Step, Target: 1525}}}, // 1526 requirement
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 147}}},                                                          // 1527 requirement
	{Rule: 74, Edges: []Edge{{Kind: Accept, Target: 1529, Set: 113}}},                                             // 1528 signature
	{Rule: 74, Edges: []Edge{{Kind: Accept, Target: 1530, Set: 79}}},                                              // 1529 signature
	{Rule: 74, Edges: []Edge{{Kind: Accept, Target: 1531, Set: 21}}},                                              // 1530 signature
	{Rule: 74, Edges: []Edge{{Kind: Accept, Target: 1532, Set: 114}}},                                             // 1531 signature
	{Rule: 74, Edges: []Edge{{Kind: Call, Target: 1533, Callee: 168}}},                                            // 1532 signature
	{Rule: 74, Edges: []Edge{{Kind: Step, Target: 149}}},                                                          // 1533 signature
	{Rule: 75, Edges: []Edge{{Kind: Accept, Target: 1535, Set: 6}}},                                               // 1534 withSignaling
	{Rule: 75, Edges: []Edge{{Kind: Accept, Target: 1536, Set: 100}}},                                             // 1535 withSignaling
	{Rule: 75, Edges: []Edge{{Kind: Accept, Target: 1537, Set: 101}}},                                             // 1536 withSignaling
	{Rule: 75, Edges: []Edge{{Kind: Call, Target: 1538, Callee: 381}}},                                            // 1537 withSignaling
	{Rule: 75, Edges: []Edge{{Kind: Step, Target: 151}}},                                                          // 1538 withSignaling
	{Rule: 76, Edges: []Edge{{Kind: Accept, Target: 1540, Set: 21}}},                                              // 1539 path
	{Rule: 76, Edges: []Edge{{Kind: Step, Target: 153}}},                                                          // 1540 path
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1542, Set: 100}}},                                             // 1541 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1543, Set: 101}}},                                             // 1542 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Call, Target: 1544, Callee: 368}}},                                            // 1543 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1545, Set: 115}}},                                             // 1544 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Call, Target: 1547, Callee: 78}}},                                             // 1545 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Call, Target: 1548, Callee: 81}}},                                             // 1546 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1546}, {Kind: Step, Target: 1548}}},                             // 1547 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1549}}},                                                         // 1548 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1550, Set: 33}}},                                              // 1549 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1553, Set: 116}}},                                             // 1550 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1552, Set: 117}}},                                             // 1551 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1554, Set: 118}}},                                             // 1552 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1551}, {Kind: Step, Target: 1554}}},                             // 1553 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1556}}},                                                         // 1554 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Call, Target: 1557, Callee: 79}}},                                             // 1555 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1555}}},                                                         // 1556 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1558}}},                                                         // 1557 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1556}, {Kind: Step, Target: 1559}}},                             // 1558 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1560}}},                                                         // 1559 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1561, Set: 119}}},                                             // 1560 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Call, Target: 1562, Callee: 164}}},                                            // 1561 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 155}}},                                                          // 1562 createSignaling
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1581, Set: 68}}},                                              // 1563 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1581, Set: 120}}},                                             // 1564 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1581, Set: 121}}},                                             // 1565 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1581, Set: 122}}},                                             // 1566 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1581, Set: 69}}},                                              // 1567 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1581, Set: 123}}},                                             // 1568 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1570, Set: 72}}},                                              // 1569 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1571, Set: 73}}},                                              // 1570 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Call, Target: 1572, Callee: 170}}},                                            // 1571 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Call, Target: 1573, Callee: 175}}},                                            // 1572 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1574, Set: 124}}},                                             // 1573 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1575, Set: 74}}},                                              // 1574 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1576, Set: 21}}},                                              // 1575 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1577, Set: 125}}},                                             // 1576 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1578, Set: 74}}},                                              // 1577 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1579, Set: 21}}},                                              // 1578 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Step, Target: 1581}}},                                                         // 1579 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Step, Target: 1563}, {Kind: Step, Target: 1564}, {Kind: Step, Target: 1565}, {Kind: Step, Target: 1566}, {Kind: Step, Target: 1567}, {Kind: Step, Target: 1568}, {Kind: Step, Target: 1569}}}, // 1580 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Step, Target: 157}}},                              // 1581 signalingFormat
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1583, Set: 124}}},                 // 1582 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1584, Set: 82}}},                  // 1583 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Call, Target: 1599, Callee: 82}}},                 // 1584 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1586, Set: 125}}},                 // 1585 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1587, Set: 82}}},                  // 1586 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Call, Target: 1589, Callee: 82}}},                 // 1587 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Call, Target: 1590, Callee: 81}}},                 // 1588 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1588}, {Kind: Step, Target: 1590}}}, // 1589 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1592}}},                             // 1590 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Call, Target: 1593, Callee: 80}}},                 // 1591 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1591}, {Kind: Step, Target: 1593}}}, // 1592 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1596}}},                             // 1593 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1595, Set: 117}}},                 // 1594 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1597, Set: 118}}},                 // 1595 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1594}, {Kind: Step, Target: 1597}}}, // 1596 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1599}}},                             // 1597 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1582}, {Kind: Step, Target: 1585}}}, // 1598 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 159}}},                              // 1599 signalingStep
	{Rule: 80, Edges: []Edge{{Kind: Accept, Target: 1601, Set: 126}}},                 // 1600 capture
	{Rule: 80, Edges: []Edge{{Kind: Accept, Target: 1602, Set: 21}}},                  // 1601 capture
	{Rule: 80, Edges: []Edge{{Kind: Step, Target: 161}}},                              // 1602 capture
	{Rule: 81, Edges: []Edge{{Kind: Accept, Target: 1604, Set: 127}}},                 // 1603 failJaq
	{Rule: 81, Edges: []Edge{{Kind: Accept, Target: 1605, Set: 82}}},                  // 1604 failJaq
	{Rule: 81, Edges: []Edge{{Kind: Call, Target: 1606, Callee: 82}}},                 // 1605 failJaq
	{Rule: 81, Edges: []Edge{{Kind: Step, Target: 163}}},                              // 1606 failJaq
	{Rule: 82, Edges: []Edge{{Kind: Accept, Target: 1612, Set: 21}}},                  // 1607 programs
	{Rule: 82, Edges: []Edge{{Kind: Accept, Target: 1609, Set: 42}}},                  // 1608 programs
	{Rule: 82, Edges: []Edge{{Kind: Accept, Target: 1611, Set: 21}}},                  // 1609 programs
	{Rule: 82, Edges: []Edge{{Kind: Step, Target: 1608}}},                             // 1610 programs
	{Rule: 82, Edges: []Edge{{Kind: Step, Target: 1614}}},                             // 1611 programs
	{Rule: 82, Edges: []Edge{{Kind: Step, Target: 1610}, {Kind: Step, Target: 1613}}}, // 1612 programs
	{Rule: 82, Edges: []Edge{{Kind: Step, Target: 165}}},                              // 1613 programs
	{Rule: 82, Edges: []Edge{{Kind: Step, Target: 1612}}},                             // 1614 programs
	{Rule: 83, Edges: []Edge{{Kind: Accept, Target: 1616, Set: 128}}},                 // 1615 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Call, Target: 1620, Callee: 368}}},                // 1616 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Accept, Target: 1618, Set: 40}}},                  // 1617 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Call, Target: 1621, Callee: 372}}},                // 1618 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Call, Target: 1621, Callee: 29}}},                 // 1619 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 1617}, {Kind: Step, Target: 1619}}}, // 1620 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 1622}}},                             // 1621 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Accept, Target: 1623, Set: 129}}},                 // 1622 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Call, Target: 1625, Callee: 164}}},                // 1623 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Call, Target: 1626, Callee: 84}}},                 // 1624 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 1624}, {Kind: Step, Target: 1626}}}, // 1625 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 1628}}},                             // 1626 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Call, Target: 1629, Callee: 85}}},                 // 1627 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 1627}, {Kind: Step, Target: 1629}}}, // 1628 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 167}}},                              // 1629 createBranch
	{Rule: 84, Edges: []Edge{{Kind: Accept, Target: 1631, Set: 130}}},                 // 1630 partitions
	{Rule: 84, Edges: []Edge{{Kind: Call, Target: 1632, Callee: 162}}},                // 1631 partitions
	{Rule: 84, Edges: []Edge{{Kind: Step, Target: 169}}},                              // 1632 partitions
	{Rule: 85, Edges: []Edge{{Kind: Accept, Target: 1634, Set: 86}}},                  // 1633 branchLimit
	{Rule: 85, Edges: []Edge{{Kind: Accept, Target: 1635, Set: 131}}},                 // 1634 branchLimit
	{Rule: 85, Edges: []Edge{{Kind: Call, Target: 1636, Callee: 162}}},                // 1635 branchLimit
	{Rule: 85, Edges: []Edge{{Kind: Accept, Target: 1637, Set: 132}}},                 // 1636 branchLimit
	{Rule: 85, Edges: []Edge{{Kind: Accept, Target: 1638, Set: 133}}},                 // 1637 branchLimit
	{Rule: 85, Edges: []Edge{{Kind: Step, Target: 171}}},                              // 1638 branchLimit
	{Rule: 86, Edges: []Edge{{Kind: Accept, Target: 1640, Set: 128}}},                 // 1639 alterBranch
	{Rule: 86, Edges: []Edge{{Kind: Call, Target: 1641, Callee: 382}}},                // 1640 alterBranch
	{Rule: 86, Edges: []Edge{{Kind: Call, Target: 1642, Callee: 87}}},                 // 1641 alterBranch
	{Rule: 86, Edges: []Edge{{Kind: Step, Target: 173}}},                              // 1642 alterBranch
	{Rule: 87, Edges: []Edge{{Kind: Accept, Target: 1644, Set: 16}}},                  // 1643 branchOperation
	{Rule: 87, Edges: []Edge{{Kind: Call, Target: 1645, Callee: 84}}},                 // 1644 branchOperation
	{Rule: 87, Edges: []Edge{{Kind: Step, Target: 175}}},                              // 1645 branchOperation
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1647, Set: 134}}},                 // 1646 createRelay
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1651, Callee: 369}}},                // 1647 createRelay
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1649, Set: 40}}},                  // 1648 createRelay
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1652, Callee: 372}}},                // 1649 createRelay
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1652, Callee: 29}}},                 // 1650 createRelay
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 1648}, {Kind: Step, Target: 1650}}}, // 1651 createRelay
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 1654}}},                             // 1652 createRelay
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1655, Callee: 183}}},                // 1653 createRelay
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 1653}, {Kind: Step, Target: 1655}}}, // 1654 createRelay
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 1658}}},                             // 1655 createRelay
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1657, Set: 135}}},                 // 1656 createRelay
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1659, Callee: 162}}},                // 1657 createRelay
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 1656}, {Kind: Step, Target: 1659}}}, // 1658 createRelay
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 1661}}},                             // 1659 createRelay
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1662, Callee: 89}}},                 // 1660 createRelay
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 1660}, {Kind: Step, Target: 1662}}}, // 1661 createRelay
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 177}}},                              // 1662 createRelay
	{Rule: 89, Edges: []Edge{{Kind: Accept, Target: 1664, Set: 6}}},                   // 1663 materializedState
	{Rule: 89, Edges: []Edge{{Kind: Accept, Target: 1665, Set: 136}}},                 // 1664 materializedState
	{Rule: 89, Edges: []Edge{{Kind: Accept, Target: 1666, Set: 137}}},                 // 1665 materializedState
	{Rule: 89, Edges: []Edge{{Kind: Accept, Target: 1667, Set: 138}}},                 // 1666 materializedState
	{Rule: 89, Edges: []Edge{{Kind: Accept, Target: 1668, Set: 139}}},                 // 1667 materializedState
	{Rule: 89, Edges: []Edge{{Kind: Accept, Target: 1669, Set: 140}}},                 // 1668 materializedState
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 179}}},                              // 1669 materializedState
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1671, Set: 134}}},                 // 1670 alterRelay
	{Rule: 90, Edges: []Edge{{Kind: Call, Target: 1672, Callee: 383}}},                // 1671 alterRelay
	{Rule: 90, Edges: []Edge{{Kind: Call, Target: 1677, Callee: 91}}},                 // 1672 alterRelay
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1674, Set: 42}}},                  // 1673 alterRelay
	{Rule: 90, Edges: []Edge{{Kind: Call, Target: 1676, Callee: 91}}},                 // 1674 alterRelay
	{Rule: 90, Edges: []Edge{{Kind: Step, Target: 1673}}},                             // 1675 alterRelay
	{Rule: 90, Edges: []Edge{{Kind: Step, Target: 1679}}},                             // 1676 alterRelay
	{Rule: 90, Edges: []Edge{{Kind: Step, Target: 1675}, {Kind: Step, Target: 1678}}}, // 1677 alterRelay
	{Rule: 90, Edges: []Edge{{Kind: Step, Target: 181}}},                              // 1678 alterRelay
	{Rule: 90, Edges: []Edge{{Kind: Step, Target: 1677}}},                             // 1679 alterRelay
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1681, Set: 16}}},                  // 1680 relayOperation
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1682, Set: 135}}},                 // 1681 relayOperation
	{Rule: 91, Edges: []Edge{{Kind: Call, Target: 1698, Callee: 162}}},                // 1682 relayOperation
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1684, Set: 16}}},                  // 1683 relayOperation
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1685, Set: 40}}},                  // 1684 relayOperation
	{Rule: 91, Edges: []Edge{{Kind: Call, Target: 1698, Callee: 372}}},                // 1685 relayOperation
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1687, Set: 16}}},                  // 1686 relayOperation
	{Rule: 91, Edges: []Edge{{Kind: Call, Target: 1698, Callee: 183}}},                // 1687 relayOperation
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1689, Set: 16}}},                  // 1688 relayOperation
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1690, Set: 136}}},                 // 1689 relayOperation
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1691, Set: 137}}},                 // 1690 relayOperation
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1692, Set: 138}}},                 // 1691 relayOperation
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1693, Set: 139}}},                 // 1692 relayOperation
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1698, Set: 140}}},                 // 1693 relayOperation
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1695, Set: 53}}},                  // 1694 relayOperation
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1696, Set: 136}}},                 // 1695 relayOperation
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1698, Set: 137}}},                 // 1696 relayOperation
	{Rule: 91, Edges: []Edge{{Kind: Step, Target: 1680}, {Kind: Step, Target: 1683}, {Kind: Step, Target: 1686}, {Kind: Step, Target: 1688}, {Kind: Step, Target: 1694}}}, // 1697 relayOperation
	{Rule: 91, Edges: []Edge{{Kind: Step, Target: 183}}},                              // 1698 relayOperation
	{Rule: 92, Edges: []Edge{{Kind: Accept, Target: 1700, Set: 107}}},                 // 1699 createClient
	{Rule: 92, Edges: []Edge{{Kind: Call, Target: 1701, Callee: 368}}},                // 1700 createClient
	{Rule: 92, Edges: []Edge{{Kind: Accept, Target: 1702, Set: 55}}},                  // 1701 createClient
	{Rule: 92, Edges: []Edge{{Kind: Call, Target: 1704, Callee: 93}}},                 // 1702 createClient
	{Rule: 92, Edges: []Edge{{Kind: Call, Target: 1705, Callee: 94}}},                 // 1703 createClient
	{Rule: 92, Edges: []Edge{{Kind: Step, Target: 1703}, {Kind: Step, Target: 1705}}}, // 1704 createClient
	{Rule: 92, Edges: []Edge{{Kind: Step, Target: 1706}}},                             // 1705 createClient
	{Rule: 92, Edges: []Edge{{Kind: Call, Target: 1707, Callee: 175}}},                // 1706 createClient
	{Rule: 92, Edges: []Edge{{Kind: Step, Target: 185}}},                              // 1707 createClient
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1734, Set: 141}}},                 // 1708 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1734, Set: 142}}},                 // 1709 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1734, Set: 143}}},                 // 1710 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1734, Set: 110}}},                 // 1711 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1734, Set: 144}}},                 // 1712 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1734, Set: 145}}},                 // 1713 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1734, Set: 146}}},                 // 1714 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1734, Set: 147}}},                 // 1715 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1734, Set: 148}}},                 // 1716 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1734, Set: 149}}},                 // 1717 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1734, Set: 150}}},                 // 1718 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1734, Set: 151}}},                 // 1719 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1734, Set: 152}}},                 // 1720 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1734, Set: 153}}},                 // 1721 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1734, Set: 154}}},                 // 1722 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1734, Set: 155}}},                 // 1723 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1734, Set: 156}}},                 // 1724 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1734, Set: 157}}},                 // 1725 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1734, Set: 158}}},                 // 1726 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1734, Set: 75}}},                  // 1727 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1734, Set: 159}}},                 // 1728 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1731, Set: 111}}},                 // 1729 clientType
	{Rule: 93, Edges: []Edge{{Kind: Call, Target: 1732, Callee: 75}}},                 // 1730 clientType
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1730}, {Kind: Step, Target: 1732}}}, // 1731 clientType
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1734}}},                             // 1732 clientType
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1708}, {Kind: Step, Target: 1709}, {Kind: Step, Target: 1710}, {Kind: Step, Target: 1711}, {Kind: Step, Target: 1712}, {Kind: Step, Target: 1713}, {Kind: Step, Target: 1714}, {Kind: Step, Target: 1715}, {Kind: Step, Target: 1716}, {Kind: Step, Target: 1717}, {Kind: Step, Target: 1718}, {Kind: Step, Target: 1719}, {Kind: Step, Target: 1720}, {Kind: Step, Target: 1721}, {Kind: Step, Target: 1722}, {Kind: Step, Target: 1723}, {Kind: Step, Target: 1724}, {Kind: Step, Target: 1725}, {Kind: Step, Target: 1726}, {Kind: Step, Target: 1727}, {Kind: Step, Target: 1728}, {Kind: Step, Target: 1729}}}, // 1733 clientType
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 187}}},                              // 1734 clientType
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1736, Set: 160}}},                 // 1735 mount
	{Rule: 94, Edges: []Edge{{Kind: Call, Target: 1738, Callee: 377}}},                // 1736 mount
	{Rule: 94, Edges: []Edge{{Kind: Call, Target: 1739, Callee: 171}}},                // 1737 mount
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 1737}, {Kind: Step, Target: 1739}}}, // 1738 mount
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 189}}},                              // 1739 mount
	{Rule: 95, Edges: []Edge{{Kind: Accept, Target: 1741, Set: 9}}},                   // 1740 createPlacement
	{Rule: 95, Edges: []Edge{{Kind: Call, Target: 1742, Callee: 368}}},                // 1741 createPlacement
	{Rule: 95, Edges: []Edge{{Kind: Accept, Target: 1743, Set: 31}}},                  // 1742 createPlacement
	{Rule: 95, Edges: []Edge{{Kind: Call, Target: 1744, Callee: 96}}},                 // 1743 createPlacement
	{Rule: 95, Edges: []Edge{{Kind: Accept, Target: 1745, Set: 29}}},                  // 1744 createPlacement
	{Rule: 95, Edges: []Edge{{Kind: Call, Target: 1746, Callee: 97}}},                 // 1745 createPlacement
	{Rule: 95, Edges: []Edge{{Kind: Call, Target: 1749, Callee: 10}}},                 // 1746 createPlacement
	{Rule: 95, Edges: []Edge{{Kind: Accept, Target: 1748, Set: 161}}},                 // 1747 createPlacement
	{Rule: 95, Edges: []Edge{{Kind: Call, Target: 1750, Callee: 162}}},                // 1748 createPlacement
	{Rule: 95, Edges: []Edge{{Kind: Step, Target: 1747}, {Kind: Step, Target: 1750}}}, // 1749 createPlacement
	{Rule: 95, Edges: []Edge{{Kind: Step, Target: 191}}},                              // 1750 createPlacement
	{Rule: 96, Edges: []Edge{{Kind: Call, Target: 1756, Callee: 398}}},                // 1751 nodeMembers
	{Rule: 96, Edges: []Edge{{Kind: Accept, Target: 1753, Set: 42}}},                  // 1752 nodeMembers
	{Rule: 96, Edges: []Edge{{Kind: Call, Target: 1755, Callee: 398}}},                // 1753 nodeMembers
	{Rule: 96, Edges: []Edge{{Kind: Step, Target: 1752}}},                             // 1754 nodeMembers
	{Rule: 96, Edges: []Edge{{Kind: Step, Target: 1758}}},                             // 1755 nodeMembers
	{Rule: 96, Edges: []Edge{{Kind: Step, Target: 1754}, {Kind: Step, Target: 1757}}}, // 1756 nodeMembers
	{Rule: 96, Edges: []Edge{{Kind: Step, Target: 193}}},                              // 1757 nodeMembers
	{Rule: 96, Edges: []Edge{{Kind: Step, Target: 1756}}},                             // 1758 nodeMembers
	{Rule: 97, Edges: []Edge{{Kind: Call, Target: 1764, Callee: 398}}},                // 1759 nodeTargets
	{Rule: 97, Edges: []Edge{{Kind: Accept, Target: 1761, Set: 42}}},                  // 1760 nodeTargets
	{Rule: 97, Edges: []Edge{{Kind: Call, Target: 1763, Callee: 398}}},                // 1761 nodeTargets
	{Rule: 97, Edges: []Edge{{Kind: Step, Target: 1760}}},                             // 1762 nodeTargets
	{Rule: 97, Edges: []Edge{{Kind: Step, Target: 1766}}},                             // 1763 nodeTargets
	{Rule: 97, Edges: []Edge{{Kind: Step, Target: 1762}, {Kind: Step, Target: 1765}}}, // 1764 nodeTargets
	{Rule: 97, Edges: []Edge{{Kind: Step, Target: 195}}},                              // 1765 nodeTargets
	{Rule: 97, Edges: []Edge{{Kind: Step, Target: 1764}}},                             // 1766 nodeTargets
	{Rule: 98, Edges: []Edge{{Kind: Accept, Target: 1768, Set: 9}}},                   // 1767 alterPlacement
	{Rule: 98, Edges: []Edge{{Kind: Call, Target: 1769, Callee: 395}}},                // 1768 alterPlacement
	{Rule: 98, Edges: []Edge{{Kind: Call, Target: 1774, Callee: 99}}},                 // 1769 alterPlacement
	{Rule: 98, Edges: []Edge{{Kind: Accept, Target: 1771, Set: 42}}},                  // 1770 alterPlacement
	{Rule: 98, Edges: []Edge{{Kind: Call, Target: 1773, Callee: 99}}},                 // 1771 alterPlacement
	{Rule: 98, Edges: []Edge{{Kind: Step, Target: 1770}}},                             // 1772 alterPlacement
	{Rule: 98, Edges: []Edge{{Kind: Step, Target: 1776}}},                             // 1773 alterPlacement
	{Rule: 98, Edges: []Edge{{Kind: Step, Target: 1772}, {Kind: Step, Target: 1775}}}, // 1774 alterPlacement
	{Rule: 98, Edges: []Edge{{Kind: Step, Target: 197}}},                              // 1775 alterPlacement
	{Rule: 98, Edges: []Edge{{Kind: Step, Target: 1774}}},                             // 1776 alterPlacement
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1778, Set: 16}}},                  // 1777 placementOperation
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1779, Set: 162}}},                 // 1778 placementOperation
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1795, Callee: 10}}},                 // 1779 placementOperation
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1781, Set: 16}}},                  // 1780 placementOperation
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1782, Set: 161}}},                 // 1781 placementOperation
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1795, Callee: 162}}},                // 1782 placementOperation
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1784, Set: 53}}},                  // 1783 placementOperation
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1795, Set: 161}}},                 // 1784 placementOperation
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1786, Set: 16}}},                  // 1785 placementOperation
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1787, Set: 31}}},                  // 1786 placementOperation
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1788, Callee: 96}}},                 // 1787 placementOperation
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1789, Set: 29}}},                  // 1788 placementOperation
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1790, Callee: 97}}},                 // 1789 placementOperation
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1795}}},                             // 1790 placementOperation
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1792, Set: 54}}},                  // 1791 placementOperation
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1793, Set: 29}}},                  // 1792 placementOperation
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1795, Callee: 368}}},                // 1793 placementOperation
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1777}, {Kind: Step, Target: 1780}, {Kind: Step, Target: 1783}, {Kind: Step, Target: 1785}, {Kind: Step, Target: 1791}}}, // 1794 placementOperation
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 199}}},                               // 1795 placementOperation
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1797, Set: 105}}},                 // 1796 createHashMap
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1798, Set: 106}}},                 // 1797 createHashMap
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1799, Callee: 368}}},                // 1798 createHashMap
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1800, Set: 163}}},                 // 1799 createHashMap
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1801, Callee: 371}}},                // 1800 createHashMap
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1802, Set: 31}}},                  // 1801 createHashMap
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1803, Callee: 170}}},                // 1802 createHashMap
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1804, Set: 63}}},                  // 1803 createHashMap
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1805, Set: 21}}},                  // 1804 createHashMap
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1806, Callee: 268}}},                // 1805 createHashMap
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 201}}},                              // 1806 createHashMap
	{Rule: 101, Edges: []Edge{{Kind: Accept, Target: 1808, Set: 164}}},                 // 1807 lookup
	{Rule: 101, Edges: []Edge{{Kind: Call, Target: 1809, Callee: 396}}},                // 1808 lookup
	{Rule: 101, Edges: []Edge{{Kind: Accept, Target: 1810, Set: 163}}},                 // 1809 lookup
	{Rule: 101, Edges: []Edge{{Kind: Call, Target: 1811, Callee: 169}}},                // 1810 lookup
	{Rule: 101, Edges: []Edge{{Kind: Step, Target: 203}}},                              // 1811 lookup
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1813, Set: 165}}},                 // 1812 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1814, Callee: 368}}},                // 1813 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1815, Set: 166}}},                 // 1814 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1816, Set: 41}}},                  // 1815 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1821, Callee: 103}}},                // 1816 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1818, Set: 42}}},                  // 1817 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1820, Callee: 103}}},                // 1818 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1817}}},                             // 1819 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1823}}},                             // 1820 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1819}, {Kind: Step, Target: 1822}}}, // 1821 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1824}}},                             // 1822 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1821}}},                             // 1823 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1825, Set: 43}}},                  // 1824 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1826, Set: 167}}},                 // 1825 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1828, Callee: 32}}},                 // 1826 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1829, Set: 44}}},                  // 1827 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1827}, {Kind: Step, Target: 1829}}}, // 1828 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1831}}},                             // 1829 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1832, Set: 168}}},                 // 1830 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1830}, {Kind: Step, Target: 1832}}}, // 1831 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1833}}},                             // 1832 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1834, Set: 89}}},                  // 1833 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1835, Callee: 138}}},                // 1834 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1863}}},                             // 1835 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1837, Set: 165}}},                 // 1836 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1838, Callee: 368}}},                // 1837 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1839, Set: 6}}},                   // 1838 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1840, Set: 169}}},                 // 1839 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1841, Set: 166}}},                 // 1840 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1842, Set: 41}}},                  // 1841 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1847, Callee: 103}}},                // 1842 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1844, Set: 42}}},                  // 1843 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1846, Callee: 103}}},                // 1844 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1843}}},                             // 1845 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1849}}},                             // 1846 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1845}, {Kind: Step, Target: 1848}}}, // 1847 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1850}}},                             // 1848 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1847}}},                             // 1849 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1851, Set: 43}}},                  // 1850 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1852, Set: 167}}},                 // 1851 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1854, Callee: 32}}},                 // 1852 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1855, Set: 44}}},                  // 1853 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1853}, {Kind: Step, Target: 1855}}}, // 1854 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1857}}},                             // 1855 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1858, Set: 168}}},                 // 1856 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1856}, {Kind: Step, Target: 1858}}}, // 1857 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1859}}},                             // 1858 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1860, Set: 170}}},                 // 1859 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1861, Set: 21}}},                  // 1860 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1863}}},                             // 1861 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1812}, {Kind: Step, Target: 1836}}}, // 1862 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 205}}},                              // 1863 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1865, Callee: 368}}},                // 1864 udfArgument
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1867, Callee: 32}}},                 // 1865 udfArgument
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1868, Set: 44}}},                  // 1866 udfArgument
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1866}, {Kind: Step, Target: 1868}}}, // 1867 udfArgument
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 207}}},                              // 1868 udfArgument
	{Rule: 104, Edges: []Edge{{Kind: Accept, Target: 1870, Set: 171}}},                 // 1869 createSubscription
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 1871, Callee: 368}}},                // 1870 createSubscription
	{Rule: 104, Edges: []Edge{{Kind: Accept, Target: 1872, Set: 29}}},                  // 1871 createSubscription
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 1874, Callee: 383}}},                // 1872 createSubscription
	{Rule: 104, Edges: []Edge{{Kind: Accept, Target: 1875, Set: 172}}},                 // 1873 createSubscription
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 1873}, {Kind: Step, Target: 1875}}}, // 1874 createSubscription
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 1877}}},                             // 1875 createSubscription
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 1878, Callee: 105}}},                // 1876 createSubscription
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 1876}, {Kind: Step, Target: 1878}}}, // 1877 createSubscription
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 1880}}},                             // 1878 createSubscription
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 1881, Callee: 182}}},                // 1879 createSubscription
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 1879}, {Kind: Step, Target: 1881}}}, // 1880 createSubscription
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 209}}},                              // 1881 createSubscription
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1883, Set: 173}}},                 // 1882 sampleRate
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1884, Set: 174}}},                 // 1883 sampleRate
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1885, Set: 23}}},                  // 1884 sampleRate
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1886, Set: 24}}},                  // 1885 sampleRate
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 211}}},                              // 1886 sampleRate
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 1888, Set: 175}}},                 // 1887 deleteSubscription
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 1889, Set: 171}}},                 // 1888 deleteSubscription
	{Rule: 106, Edges: []Edge{{Kind: Call, Target: 1890, Callee: 402}}},                // 1889 deleteSubscription
	{Rule: 106, Edges: []Edge{{Kind: Step, Target: 213}}},                              // 1890 deleteSubscription
	{Rule: 107, Edges: []Edge{{Kind: Accept, Target: 1893, Set: 53}}},                  // 1891 dropStatement
	{Rule: 107, Edges: []Edge{{Kind: Call, Target: 1894, Callee: 159}}},                // 1892 dropStatement
	{Rule: 107, Edges: []Edge{{Kind: Step, Target: 1892}, {Kind: Step, Target: 1894}}}, // 1893 dropStatement
	{Rule: 107, Edges: []Edge{{Kind: Step, Target: 1901}}},                             // 1894 dropStatement
	{Rule: 107, Edges: []Edge{{Kind: Call, Target: 1902, Callee: 121}}},                // 1895 dropStatement
	{Rule: 107, Edges: []Edge{{Kind: Call, Target: 1902, Callee: 108}}},                // 1896 dropStatement
	{Rule: 107, Edges: []Edge{{Kind: Call, Target: 1902, Callee: 20}}},                 // 1897 dropStatement
	{Rule: 107, Edges: []Edge{{Kind: Call, Target: 1902, Callee: 26}}},                 // 1898 dropStatement
	{Rule: 107, Edges: []Edge{{Kind: Call, Target: 1902, Callee: 19}}},                 // 1899 dropStatement
	{Rule: 107, Edges: []Edge{{Kind: Call, Target: 1902, Callee: 66}}},                 // 1900 dropStatement
	{Rule: 107, Edges: []Edge{{Kind: Step, Target: 1895}, {Kind: Step, Target: 1896}, {Kind: Step, Target: 1897}, {Kind: Step, Target: 1898}, {Kind: Step, Target: 1899}, {Kind: Step, Target: 1900}}}, // 1901 dropStatement
	{Rule: 107, Edges: []Edge{{Kind: Step, Target: 215}}},                              // 1902 dropStatement
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1905, Set: 40}}},                  // 1903 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1906, Callee: 159}}},                // 1904 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1904}, {Kind: Step, Target: 1906}}}, // 1905 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1907}}},                             // 1906 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2042, Callee: 372}}},                // 1907 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1909, Set: 58}}},                  // 1908 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1910, Set: 68}}},                  // 1909 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1912, Set: 40}}},                  // 1910 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1913, Callee: 159}}},                // 1911 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1911}, {Kind: Step, Target: 1913}}}, // 1912 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1914}}},                             // 1913 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2042, Callee: 373}}},                // 1914 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1916, Set: 58}}},                  // 1915 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1917, Set: 69}}},                  // 1916 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1919, Set: 40}}},                  // 1917 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1920, Callee: 159}}},                // 1918 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1918}, {Kind: Step, Target: 1920}}}, // 1919 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1921}}},                             // 1920 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2042, Callee: 374}}},                // 1921 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1923, Set: 58}}},                  // 1922 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1924, Set: 60}}},                  // 1923 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1926, Set: 40}}},                  // 1924 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1927, Callee: 159}}},                // 1925 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1925}, {Kind: Step, Target: 1927}}}, // 1926 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1928}}},                             // 1927 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2042, Callee: 375}}},                // 1928 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1931, Set: 70}}},                  // 1929 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1932, Callee: 159}}},                // 1930 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1930}, {Kind: Step, Target: 1932}}}, // 1931 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1933}}},                             // 1932 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2042, Callee: 376}}},                // 1933 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1936, Set: 107}}},                 // 1934 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1937, Callee: 159}}},                // 1935 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1935}, {Kind: Step, Target: 1937}}}, // 1936 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1938}}},                             // 1937 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2042, Callee: 378}}},                // 1938 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1941, Set: 99}}},                  // 1939 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1942, Callee: 159}}},                // 1940 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1940}, {Kind: Step, Target: 1942}}}, // 1941 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1943}}},                             // 1942 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2042, Callee: 379}}},                // 1943 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1946, Set: 109}}},                 // 1944 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1947, Callee: 159}}},                // 1945 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1945}, {Kind: Step, Target: 1947}}}, // 1946 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1948}}},                             // 1947 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2042, Callee: 380}}},                // 1948 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1951, Set: 128}}},                 // 1949 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1952, Callee: 159}}},                // 1950 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1950}, {Kind: Step, Target: 1952}}}, // 1951 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1953}}},                             // 1952 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2042, Callee: 382}}},                // 1953 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1956, Set: 134}}},                 // 1954 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1957, Callee: 159}}},                // 1955 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1955}, {Kind: Step, Target: 1957}}}, // 1956 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1958}}},                             // 1957 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2042, Callee: 383}}},                // 1958 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1961, Callee: 310}}},                // 1959 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1959}, {Kind: Step, Target: 1961}}}, // 1960 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1962}}},                             // 1961 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1964, Set: 176}}},                 // 1962 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1965, Callee: 159}}},                // 1963 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1963}, {Kind: Step, Target: 1965}}}, // 1964 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1966}}},                             // 1965 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2042, Callee: 384}}},                // 1966 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1969, Set: 177}}},                 // 1967 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1970, Callee: 159}}},                // 1968 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1968}, {Kind: Step, Target: 1970}}}, // 1969 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1971}}},                             // 1970 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2042, Callee: 386}}},                // 1971 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1974, Set: 178}}},                 // 1972 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1975, Callee: 159}}},                // 1973 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1973}, {Kind: Step, Target: 1975}}}, // 1974 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1976}}},                             // 1975 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2042, Callee: 387}}},                // 1976 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1978, Set: 179}}},                 // 1977 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1980, Set: 104}}},                 // 1978 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1981, Callee: 159}}},                // 1979 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1979}, {Kind: Step, Target: 1981}}}, // 1980 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1982}}},                             // 1981 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2042, Callee: 389}}},                // 1982 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1985, Set: 180}}},                 // 1983 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1986, Callee: 159}}},                // 1984 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1984}, {Kind: Step, Target: 1986}}}, // 1985 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1987}}},                             // 1986 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2042, Callee: 394}}},                // 1987 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1989, Set: 100}}},                 // 1988 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1991, Set: 101}}},                 // 1989 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1992, Callee: 159}}},                // 1990 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1990}, {Kind: Step, Target: 1992}}}, // 1991 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1993}}},                             // 1992 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2042, Callee: 381}}},                // 1993 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1996, Set: 181}}},                 // 1994 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1997, Callee: 159}}},                // 1995 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1995}, {Kind: Step, Target: 1997}}}, // 1996 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1998}}},                             // 1997 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2042, Callee: 385}}},                // 1998 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2001, Set: 182}}},                 // 1999 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2002, Callee: 159}}},                // 2000 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2000}, {Kind: Step, Target: 2002}}}, // 2001 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2003}}},                             // 2002 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2042, Callee: 388}}},                // 2003 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2006, Set: 183}}},                 // 2004 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2007, Callee: 159}}},                // 2005 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2005}, {Kind: Step, Target: 2007}}}, // 2006 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2008}}},                             // 2007 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2042, Callee: 390}}},                // 2008 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2011, Set: 102}}},                 // 2009 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2012, Callee: 159}}},                // 2010 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2010}, {Kind: Step, Target: 2012}}}, // 2011 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2013}}},                             // 2012 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2042, Callee: 391}}},                // 2013 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2015, Set: 103}}},                 // 2014 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2017, Set: 104}}},                 // 2015 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2018, Callee: 159}}},                // 2016 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2016}, {Kind: Step, Target: 2018}}}, // 2017 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2019}}},                             // 2018 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2042, Callee: 392}}},                // 2019 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2022, Set: 184}}},                 // 2020 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2023, Callee: 159}}},                // 2021 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2021}, {Kind: Step, Target: 2023}}}, // 2022 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2024}}},                             // 2023 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2042, Callee: 393}}},                // 2024 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2027, Set: 9}}},                   // 2025 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2028, Callee: 159}}},                // 2026 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2026}, {Kind: Step, Target: 2028}}}, // 2027 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2029}}},                             // 2028 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2042, Callee: 395}}},                // 2029 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2031, Set: 105}}},                 // 2030 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2033, Set: 106}}},                 // 2031 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2034, Callee: 159}}},                // 2032 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2032}, {Kind: Step, Target: 2034}}}, // 2033 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2035}}},                             // 2034 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2042, Callee: 396}}},                // 2035 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2038, Set: 165}}},                 // 2036 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2039, Callee: 159}}},                // 2037 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2037}, {Kind: Step, Target: 2039}}}, // 2038 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2040}}},                             // 2039 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2042, Callee: 397}}},                // 2040 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1903}, {Kind: Step, Target: 1908}, {Kind: Step, Target: 1915}, {Kind: Step, Target: 1922}, {Kind: Step, Target: 1929}, {Kind: Step, Target: 1934}, {Kind: Step, Target: 1939}, {Kind: Step, Target: 1944}, {Kind: Step, Target: 1949}, {Kind: Step, Target: 1954}, {Kind: Step, Target: 1960}, {Kind: Step, Target: 1967}, {Kind: Step, Target: 1972}, {Kind: Step, Target: 1977}, {Kind: Step, Target: 1983}, {Kind: Step, Target: 1988}, {Kind: Step, Target: 1994}, {Kind: Step, Target: 1999}, {Kind: Step, Target: 2004}, {Kind: Step, Target: 2009}, {Kind: Step, Target: 2014}, {Kind: Step, Target: 2020}, {Kind: Step, Target: 2025}, {Kind: Step, Target: 2030}, {Kind: Step, Target: 2036}}}, // 2041 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 217}}},                              // 2042 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2076, Set: 185}}},                 // 2043 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2045, Set: 1}}},                   // 2044 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2077, Callee: 111}}},                // 2045 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2077, Callee: 110}}},                // 2046 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2077, Set: 186}}},                 // 2047 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2050, Set: 187}}},                 // 2048 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2051, Callee: 117}}},                // 2049 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2049}, {Kind: Step, Target: 2051}}}, // 2050 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2077}}},                             // 2051 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2054, Set: 188}}},                 // 2052 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2055, Callee: 117}}},                // 2053 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2053}, {Kind: Step, Target: 2055}}}, // 2054 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2077}}},                             // 2055 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2058, Set: 189}}},                 // 2056 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2059, Callee: 117}}},                // 2057 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2057}, {Kind: Step, Target: 2059}}}, // 2058 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2077}}},                             // 2059 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2061, Set: 34}}},                  // 2060 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2063, Set: 190}}},                 // 2061 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2064, Callee: 117}}},                // 2062 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2062}, {Kind: Step, Target: 2064}}}, // 2063 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2077}}},                             // 2064 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2077, Set: 191}}},                 // 2065 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2077, Set: 192}}},                 // 2066 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2077, Set: 193}}},                 // 2067 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2077, Set: 194}}},                 // 2068 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2077, Set: 195}}},                 // 2069 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2077, Callee: 24}}},                 // 2070 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2072, Set: 134}}},                 // 2071 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2073, Callee: 383}}},                // 2072 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2074, Set: 136}}},                 // 2073 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2075, Set: 137}}},                 // 2074 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2077}}},                             // 2075 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2044}, {Kind: Step, Target: 2046}, {Kind: Step, Target: 2047}, {Kind: Step, Target: 2048}, {Kind: Step, Target: 2052}, {Kind: Step, Target: 2056}, {Kind: Step, Target: 2060}, {Kind: Step, Target: 2065}, {Kind: Step, Target: 2066}, {Kind: Step, Target: 2067}, {Kind: Step, Target: 2068}, {Kind: Step, Target: 2069}, {Kind: Step, Target: 2070}, {Kind: Step, Target: 2071}}}, // 2076 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 219}}},                              // 2077 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2079, Set: 1}}},                   // 2078 showCreateDomain
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2081, Set: 4}}},                   // 2079 showCreateDomain
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2082, Callee: 399}}},                // 2080 showCreateDomain
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 2080}, {Kind: Step, Target: 2082}}}, // 2081 showCreateDomain
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 221}}},                              // 2082 showCreateDomain
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2084, Set: 40}}},                  // 2083 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2147, Callee: 372}}},                // 2084 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2086, Set: 58}}},                  // 2085 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2087, Set: 68}}},                  // 2086 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2088, Set: 40}}},                  // 2087 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2147, Callee: 373}}},                // 2088 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2090, Set: 58}}},                  // 2089 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2091, Set: 69}}},                  // 2090 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2092, Set: 40}}},                  // 2091 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2147, Callee: 374}}},                // 2092 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2094, Set: 58}}},                  // 2093 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2095, Set: 60}}},                  // 2094 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2096, Set: 40}}},                  // 2095 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2147, Callee: 375}}},                // 2096 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2098, Set: 70}}},                  // 2097 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2147, Callee: 376}}},                // 2098 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2100, Set: 107}}},                 // 2099 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2147, Callee: 378}}},                // 2100 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2102, Set: 99}}},                  // 2101 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2147, Callee: 379}}},                // 2102 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2104, Set: 109}}},                 // 2103 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2147, Callee: 380}}},                // 2104 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2106, Set: 128}}},                 // 2105 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2147, Callee: 382}}},                // 2106 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2108, Set: 134}}},                 // 2107 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2147, Callee: 383}}},                // 2108 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2111, Callee: 310}}},                // 2109 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 2109}, {Kind: Step, Target: 2111}}}, // 2110 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 2112}}},                             // 2111 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2113, Set: 176}}},                 // 2112 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2147, Callee: 384}}},                // 2113 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2115, Set: 177}}},                 // 2114 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2147, Callee: 386}}},                // 2115 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2117, Set: 178}}},                 // 2116 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2147, Callee: 387}}},                // 2117 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2119, Set: 179}}},                 // 2118 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2120, Set: 104}}},                 // 2119 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2147, Callee: 389}}},                // 2120 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2122, Set: 180}}},                 // 2121 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2147, Callee: 394}}},                // 2122 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2124, Set: 100}}},                 // 2123 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2125, Set: 101}}},                 // 2124 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2147, Callee: 381}}},                // 2125 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2127, Set: 181}}},                 // 2126 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2147, Callee: 385}}},                // 2127 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2129, Set: 182}}},                 // 2128 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2147, Callee: 388}}},                // 2129 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2131, Set: 183}}},                 // 2130 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2147, Callee: 390}}},                // 2131 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2133, Set: 102}}},                 // 2132 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2147, Callee: 391}}},                // 2133 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2135, Set: 103}}},                 // 2134 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2136, Set: 104}}},                 // 2135 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2147, Callee: 392}}},                // 2136 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2138, Set: 184}}},                 // 2137 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2147, Callee: 393}}},                // 2138 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2140, Set: 9}}},                   // 2139 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2147, Callee: 395}}},                // 2140 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2142, Set: 105}}},                 // 2141 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2143, Set: 106}}},                 // 2142 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2147, Callee: 396}}},                // 2143 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2145, Set: 165}}},                 // 2144 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2147, Callee: 397}}},                // 2145 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 2083}, {Kind: Step, Target: 2085}, {Kind: Step, Target: 2089}, {Kind: Step, Target: 2093}, {Kind: Step, Target: 2097}, {Kind: Step, Target: 2099}, {Kind: Step, Target: 2101}, {Kind: Step, Target: 2103}, {Kind: Step, Target: 2105}, {Kind: Step, Target: 2107}, {Kind: Step, Target: 2110}, {Kind: Step, Target: 2114}, {Kind: Step, Target: 2116}, {Kind: Step, Target: 2118}, {Kind: Step, Target: 2121}, {Kind: Step, Target: 2123}, {Kind: Step, Target: 2126}, {Kind: Step, Target: 2128}, {Kind: Step, Target: 2130}, {Kind: Step, Target: 2132}, {Kind: Step, Target: 2134}, {Kind: Step, Target: 2137}, {Kind: Step, Target: 2139}, {Kind: Step, Target: 2141}, {Kind: Step, Target: 2144}}}, // 2146 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 223}}},                              // 2147 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2177, Set: 196}}},                 // 2148 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2178, Set: 4}}},                   // 2149 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2151, Set: 134}}},                 // 2150 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2153, Callee: 383}}},                // 2151 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2154, Callee: 114}}},                // 2152 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 2152}, {Kind: Step, Target: 2154}}}, // 2153 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 2178}}},                             // 2154 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2178, Callee: 113}}},                // 2155 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2157, Set: 103}}},                 // 2156 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2158, Set: 104}}},                 // 2157 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2160, Callee: 392}}},                // 2158 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2161, Callee: 117}}},                // 2159 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 2159}, {Kind: Step, Target: 2161}}}, // 2160 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 2178}}},                             // 2161 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2163, Set: 95}}},                  // 2162 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2166, Callee: 377}}},                // 2163 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2165, Set: 97}}},                  // 2164 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2167, Callee: 162}}},                // 2165 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 2164}, {Kind: Step, Target: 2167}}}, // 2166 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 2178}}},                             // 2167 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2178, Callee: 116}}},                // 2168 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2170, Set: 197}}},                 // 2169 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2178, Callee: 124}}},                // 2170 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2178, Callee: 122}}},                // 2171 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2173, Set: 198}}},                 // 2172 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2175, Set: 21}}},                  // 2173 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2176, Callee: 117}}},                // 2174 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 2174}, {Kind: Step, Target: 2176}}}, // 2175 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 2178}}},                             // 2176 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 2149}, {Kind: Step, Target: 2150}, {Kind: Step, Target: 2155}, {Kind: Step, Target: 2156}, {Kind: Step, Target: 2162}, {Kind: Step, Target: 2168}, {Kind: Step, Target: 2169}, {Kind: Step, Target: 2171}, {Kind: Step, Target: 2172}}}, // 2177 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 225}}},                              // 2178 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2181, Callee: 310}}},                // 2179 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 2179}, {Kind: Step, Target: 2181}}}, // 2180 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 2182}}},                             // 2181 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2183, Set: 176}}},                 // 2182 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2209, Callee: 384}}},                // 2183 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2185, Set: 181}}},                 // 2184 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2209, Callee: 385}}},                // 2185 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2187, Set: 109}}},                 // 2186 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2209, Callee: 380}}},                // 2187 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2189, Set: 177}}},                 // 2188 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2209, Callee: 386}}},                // 2189 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2191, Set: 178}}},                 // 2190 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2209, Callee: 387}}},                // 2191 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2193, Set: 182}}},                 // 2192 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2209, Callee: 388}}},                // 2193 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2195, Set: 183}}},                 // 2194 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2209, Callee: 390}}},                // 2195 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2197, Set: 180}}},                 // 2196 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2209, Callee: 394}}},                // 2197 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2199, Set: 179}}},                 // 2198 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2200, Set: 104}}},                 // 2199 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2209, Callee: 389}}},                // 2200 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2202, Set: 105}}},                 // 2201 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2203, Set: 106}}},                 // 2202 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2209, Callee: 396}}},                // 2203 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2205, Set: 9}}},                   // 2204 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2209, Callee: 395}}},                // 2205 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2207, Set: 165}}},                 // 2206 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2209, Callee: 397}}},                // 2207 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 2180}, {Kind: Step, Target: 2184}, {Kind: Step, Target: 2186}, {Kind: Step, Target: 2188}, {Kind: Step, Target: 2190}, {Kind: Step, Target: 2192}, {Kind: Step, Target: 2194}, {Kind: Step, Target: 2196}, {Kind: Step, Target: 2198}, {Kind: Step, Target: 2201}, {Kind: Step, Target: 2204}, {Kind: Step, Target: 2206}}}, // 2208 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 227}}},                              // 2209 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Accept, Target: 2211, Set: 199}}},                 // 2210 branchBindings
	{Rule: 114, Edges: []Edge{{Kind: Accept, Target: 2220, Set: 41}}},                  // 2211 branchBindings
	{Rule: 114, Edges: []Edge{{Kind: Call, Target: 2217, Callee: 115}}},                // 2212 branchBindings
	{Rule: 114, Edges: []Edge{{Kind: Accept, Target: 2214, Set: 42}}},                  // 2213 branchBindings
	{Rule: 114, Edges: []Edge{{Kind: Call, Target: 2216, Callee: 115}}},                // 2214 branchBindings
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 2213}}},                             // 2215 branchBindings
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 2219}}},                             // 2216 branchBindings
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 2215}, {Kind: Step, Target: 2218}}}, // 2217 branchBindings
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 2221}}},                             // 2218 branchBindings
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 2217}}},                             // 2219 branchBindings
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 2212}, {Kind: Step, Target: 2221}}}, // 2220 branchBindings
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 2222}}},                             // 2221 branchBindings
	{Rule: 114, Edges: []Edge{{Kind: Accept, Target: 2223, Set: 43}}},                  // 2222 branchBindings
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 229}}},                              // 2223 branchBindings
	{Rule: 115, Edges: []Edge{{Kind: Call, Target: 2225, Callee: 371}}},                // 2224 branchBinding
	{Rule: 115, Edges: []Edge{{Kind: Accept, Target: 2226, Set: 200}}},                 // 2225 branchBinding
	{Rule: 115, Edges: []Edge{{Kind: Call, Target: 2227, Callee: 169}}},                // 2226 branchBinding
	{Rule: 115, Edges: []Edge{{Kind: Step, Target: 231}}},                              // 2227 branchBinding
	{Rule: 116, Edges: []Edge{{Kind: Accept, Target: 2230, Set: 201}}},                 // 2228 describeTransaction
	{Rule: 116, Edges: []Edge{{Kind: Accept, Target: 2231, Set: 21}}},                  // 2229 describeTransaction
	{Rule: 116, Edges: []Edge{{Kind: Step, Target: 2229}, {Kind: Step, Target: 2231}}}, // 2230 describeTransaction
	{Rule: 116, Edges: []Edge{{Kind: Step, Target: 2234}}},                             // 2231 describeTransaction
	{Rule: 116, Edges: []Edge{{Kind: Accept, Target: 2233, Set: 202}}},                 // 2232 describeTransaction
	{Rule: 116, Edges: []Edge{{Kind: Call, Target: 2235, Callee: 162}}},                // 2233 describeTransaction
	{Rule: 116, Edges: []Edge{{Kind: Step, Target: 2232}, {Kind: Step, Target: 2235}}}, // 2234 describeTransaction
	{Rule: 116, Edges: []Edge{{Kind: Step, Target: 2237}}},                             // 2235 describeTransaction
	{Rule: 116, Edges: []Edge{{Kind: Call, Target: 2238, Callee: 117}}},                // 2236 describeTransaction
	{Rule: 116, Edges: []Edge{{Kind: Step, Target: 2236}, {Kind: Step, Target: 2238}}}, // 2237 describeTransaction
	{Rule: 116, Edges: []Edge{{Kind: Step, Target: 233}}},                              // 2238 describeTransaction
	{Rule: 117, Edges: []Edge{{Kind: Accept, Target: 2240, Set: 115}}},                 // 2239 formatSelector
	{Rule: 117, Edges: []Edge{{Kind: Accept, Target: 2241, Set: 203}}},                 // 2240 formatSelector
	{Rule: 117, Edges: []Edge{{Kind: Step, Target: 235}}},                              // 2241 formatSelector
	{Rule: 118, Edges: []Edge{{Kind: Accept, Target: 2243, Set: 204}}},                 // 2242 cordonNode
	{Rule: 118, Edges: []Edge{{Kind: Accept, Target: 2244, Set: 205}}},                 // 2243 cordonNode
	{Rule: 118, Edges: []Edge{{Kind: Call, Target: 2245, Callee: 403}}},                // 2244 cordonNode
	{Rule: 118, Edges: []Edge{{Kind: Step, Target: 237}}},                              // 2245 cordonNode
	{Rule: 119, Edges: []Edge{{Kind: Accept, Target: 2247, Set: 206}}},                 // 2246 uncordonNode
	{Rule: 119, Edges: []Edge{{Kind: Accept, Target: 2248, Set: 205}}},                 // 2247 uncordonNode
	{Rule: 119, Edges: []Edge{{Kind: Call, Target: 2249, Callee: 403}}},                // 2248 uncordonNode
	{Rule: 119, Edges: []Edge{{Kind: Step, Target: 239}}},                              // 2249 uncordonNode
	{Rule: 120, Edges: []Edge{{Kind: Accept, Target: 2251, Set: 207}}},                 // 2250 drainNode
	{Rule: 120, Edges: []Edge{{Kind: Accept, Target: 2252, Set: 205}}},                 // 2251 drainNode
	{Rule: 120, Edges: []Edge{{Kind: Call, Target: 2253, Callee: 403}}},                // 2252 drainNode
	{Rule: 120, Edges: []Edge{{Kind: Step, Target: 241}}},                              // 2253 drainNode
	{Rule: 121, Edges: []Edge{{Kind: Accept, Target: 2256, Set: 205}}},                 // 2254 dropNode
	{Rule: 121, Edges: []Edge{{Kind: Call, Target: 2257, Callee: 159}}},                // 2255 dropNode
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 2255}, {Kind: Step, Target: 2257}}}, // 2256 dropNode
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 2258}}},                             // 2257 dropNode
	{Rule: 121, Edges: []Edge{{Kind: Call, Target: 2259, Callee: 403}}},                // 2258 dropNode
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 243}}},                              // 2259 dropNode
	{Rule: 122, Edges: []Edge{{Kind: Accept, Target: 2263, Set: 208}}},                 // 2260 rebalance
	{Rule: 122, Edges: []Edge{{Kind: Accept, Target: 2262, Set: 4}}},                   // 2261 rebalance
	{Rule: 122, Edges: []Edge{{Kind: Call, Target: 2264, Callee: 399}}},                // 2262 rebalance
	{Rule: 122, Edges: []Edge{{Kind: Step, Target: 2261}, {Kind: Step, Target: 2264}}}, // 2263 rebalance
	{Rule: 122, Edges: []Edge{{Kind: Step, Target: 245}}},                              // 2264 rebalance
	{Rule: 123, Edges: []Edge{{Kind: Accept, Target: 2266, Set: 209}}},                 // 2265 relocate
	{Rule: 123, Edges: []Edge{{Kind: Call, Target: 2267, Callee: 124}}},                // 2266 relocate
	{Rule: 123, Edges: []Edge{{Kind: Step, Target: 247}}},                              // 2267 relocate
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2273, Callee: 125}}},                // 2268 relocation
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2270, Set: 42}}},                  // 2269 relocation
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2272, Callee: 125}}},                // 2270 relocation
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2269}}},                             // 2271 relocation
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2275}}},                             // 2272 relocation
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2271}, {Kind: Step, Target: 2274}}}, // 2273 relocation
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2282}}},                             // 2274 relocation
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2273}}},                             // 2275 relocation
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2277, Set: 31}}},                  // 2276 relocation
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2278, Callee: 126}}},                // 2277 relocation
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2279, Set: 29}}},                  // 2278 relocation
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2280, Callee: 126}}},                // 2279 relocation
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2282}}},                             // 2280 relocation
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2268}, {Kind: Step, Target: 2276}}}, // 2281 relocation
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2283}}},                             // 2282 relocation
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2284, Set: 210}}},                 // 2283 relocation
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2285, Set: 205}}},                 // 2284 relocation
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2286, Callee: 403}}},                // 2285 relocation
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2296, Callee: 127}}},                // 2286 relocation
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2289, Set: 42}}},                  // 2287 relocation
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2287}, {Kind: Step, Target: 2289}}}, // 2288 relocation
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2290}}},                             // 2289 relocation
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2291, Set: 39}}},                  // 2290 relocation
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2292, Callee: 128}}},                // 2291 relocation
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2293, Callee: 127}}},                // 2292 relocation
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2295}}},                             // 2293 relocation
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2288}}},                             // 2294 relocation
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2298}}},                             // 2295 relocation
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2294}, {Kind: Step, Target: 2297}}}, // 2296 relocation
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 249}}},                              // 2297 relocation
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2296}}},                             // 2298 relocation
	{Rule: 125, Edges: []Edge{{Kind: Call, Target: 2302, Callee: 128}}},                // 2299 movedMember
	{Rule: 125, Edges: []Edge{{Kind: Accept, Target: 2301, Set: 211}}},                 // 2300 movedMember
	{Rule: 125, Edges: []Edge{{Kind: Call, Target: 2303, Callee: 163}}},                // 2301 movedMember
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2300}, {Kind: Step, Target: 2303}}}, // 2302 movedMember
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 251}}},                              // 2303 movedMember
	{Rule: 126, Edges: []Edge{{Kind: Call, Target: 2309, Callee: 128}}},                // 2304 members
	{Rule: 126, Edges: []Edge{{Kind: Accept, Target: 2306, Set: 42}}},                  // 2305 members
	{Rule: 126, Edges: []Edge{{Kind: Call, Target: 2308, Callee: 128}}},                // 2306 members
	{Rule: 126, Edges: []Edge{{Kind: Step, Target: 2305}}},                             // 2307 members
	{Rule: 126, Edges: []Edge{{Kind: Step, Target: 2311}}},                             // 2308 members
	{Rule: 126, Edges: []Edge{{Kind: Step, Target: 2307}, {Kind: Step, Target: 2310}}}, // 2309 members
	{Rule: 126, Edges: []Edge{{Kind: Step, Target: 253}}},                              // 2310 members
	{Rule: 126, Edges: []Edge{{Kind: Step, Target: 2309}}},                             // 2311 members
	{Rule: 127, Edges: []Edge{{Kind: Accept, Target: 2313, Set: 212}}},                 // 2312 preferences
	{Rule: 127, Edges: []Edge{{Kind: Accept, Target: 2314, Set: 213}}},                 // 2313 preferences
	{Rule: 127, Edges: []Edge{{Kind: Step, Target: 255}}},                              // 2314 preferences
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2316, Set: 176}}},                 // 2315 member
	{Rule: 128, Edges: []Edge{{Kind: Call, Target: 2345, Callee: 384}}},                // 2316 member
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2318, Set: 181}}},                 // 2317 member
	{Rule: 128, Edges: []Edge{{Kind: Call, Target: 2345, Callee: 385}}},                // 2318 member
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2320, Set: 184}}},                 // 2319 member
	{Rule: 128, Edges: []Edge{{Kind: Call, Target: 2345, Callee: 393}}},                // 2320 member
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2322, Set: 177}}},                 // 2321 member
	{Rule: 128, Edges: []Edge{{Kind: Call, Target: 2345, Callee: 386}}},                // 2322 member
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2324, Set: 178}}},                 // 2323 member
	{Rule: 128, Edges: []Edge{{Kind: Call, Target: 2345, Callee: 387}}},                // 2324 member
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2326, Set: 183}}},                 // 2325 member
	{Rule: 128, Edges: []Edge{{Kind: Call, Target: 2345, Callee: 390}}},                // 2326 member
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2328, Set: 182}}},                 // 2327 member
	{Rule: 128, Edges: []Edge{{Kind: Call, Target: 2345, Callee: 388}}},                // 2328 member
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2330, Set: 179}}},                 // 2329 member
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2331, Set: 104}}},                 // 2330 member
	{Rule: 128, Edges: []Edge{{Kind: Call, Target: 2345, Callee: 389}}},                // 2331 member
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2333, Set: 102}}},                 // 2332 member
	{Rule: 128, Edges: []Edge{{Kind: Call, Target: 2345, Callee: 391}}},                // 2333 member
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2335, Set: 103}}},                 // 2334 member
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2336, Set: 104}}},                 // 2335 member
	{Rule: 128, Edges: []Edge{{Kind: Call, Target: 2345, Callee: 392}}},                // 2336 member
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2338, Set: 180}}},                 // 2337 member
	{Rule: 128, Edges: []Edge{{Kind: Call, Target: 2345, Callee: 394}}},                // 2338 member
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2340, Set: 105}}},                 // 2339 member
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2341, Set: 106}}},                 // 2340 member
	{Rule: 128, Edges: []Edge{{Kind: Call, Target: 2345, Callee: 396}}},                // 2341 member
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2343, Set: 134}}},                 // 2342 member
	{Rule: 128, Edges: []Edge{{Kind: Call, Target: 2345, Callee: 383}}},                // 2343 member
	{Rule: 128, Edges: []Edge{{Kind: Step, Target: 2315}, {Kind: Step, Target: 2317}, {Kind: Step, Target: 2319}, {Kind: Step, Target: 2321}, {Kind: Step, Target: 2323}, {Kind: Step, Target: 2325}, {Kind: Step, Target: 2327}, {Kind: Step, Target: 2329}, {Kind: Step, Target: 2332}, {Kind: Step, Target: 2334}, {Kind: Step, Target: 2337}, {Kind: Step, Target: 2339}, {Kind: Step, Target: 2342}}}, // 2344 member
	{Rule: 128, Edges: []Edge{{Kind: Step, Target: 257}}},                                                                                      // 2345 member
	{Rule: 129, Edges: []Edge{{Kind: Accept, Target: 2347, Set: 214}}},                                                                         // 2346 useDomain
	{Rule: 129, Edges: []Edge{{Kind: Call, Target: 2348, Callee: 399}}},                                                                        // 2347 useDomain
	{Rule: 129, Edges: []Edge{{Kind: Step, Target: 259}}},                                                                                      // 2348 useDomain
	{Rule: 130, Edges: []Edge{{Kind: Accept, Target: 2350, Set: 215}}},                                                                         // 2349 listDomains
	{Rule: 130, Edges: []Edge{{Kind: Accept, Target: 2351, Set: 216}}},                                                                         // 2350 listDomains
	{Rule: 130, Edges: []Edge{{Kind: Step, Target: 261}}},                                                                                      // 2351 listDomains
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2353, Set: 217}}},                                                                         // 2352 begin
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 263}}},                                                                                      // 2353 begin
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2355, Set: 218}}},                                                                         // 2354 commit
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 265}}},                                                                                      // 2355 commit
	{Rule: 133, Edges: []Edge{{Kind: Accept, Target: 2357, Set: 219}}},                                                                         // 2356 revert
	{Rule: 133, Edges: []Edge{{Kind: Step, Target: 267}}},                                                                                      // 2357 revert
	{Rule: 134, Edges: []Edge{{Kind: Accept, Target: 2359, Set: 220}}},                                                                         // 2358 attachTransaction
	{Rule: 134, Edges: []Edge{{Kind: Accept, Target: 2360, Set: 201}}},                                                                         // 2359 attachTransaction
	{Rule: 134, Edges: []Edge{{Kind: Accept, Target: 2361, Set: 21}}},                                                                          // 2360 attachTransaction
	{Rule: 134, Edges: []Edge{{Kind: Step, Target: 269}}},                                                                                      // 2361 attachTransaction
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2368, Set: 198}}},                                                                         // 2362 backup
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2369, Set: 34}}},                                                                          // 2363 backup
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2366, Set: 4}}},                                                                           // 2364 backup
	{Rule: 135, Edges: []Edge{{Kind: Call, Target: 2367, Callee: 399}}},                                                                        // 2365 backup
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2365}, {Kind: Step, Target: 2367}}},                                                         // 2366 backup
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2369}}},                                                                                     // 2367 backup
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2363}, {Kind: Step, Target: 2364}}},                                                         // 2368 backup
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2370}}},                                                                                     // 2369 backup
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2371, Set: 29}}},                                                                          // 2370 backup
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2374, Set: 21}}},                                                                          // 2371 backup
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2373, Set: 78}}},                                                                          // 2372 backup
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2375, Set: 221}}},                                                                         // 2373 backup
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2372}, {Kind: Step, Target: 2375}}},                                                         // 2374 backup
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2382}}},                                                                                     // 2375 backup
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2377, Set: 78}}},                                                                          // 2376 backup
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2383, Set: 137}}},                                                                         // 2377 backup
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2379, Set: 78}}},                                                                          // 2378 backup
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2383, Set: 222}}},                                                                         // 2379 backup
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2381, Set: 119}}},                                                                         // 2380 backup
	{Rule: 135, Edges: []Edge{{Kind: Call, Target: 2383, Callee: 164}}},                                                                        // 2381 backup
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2376}, {Kind: Step, Target: 2378}, {Kind: Step, Target: 2380}, {Kind: Step, Target: 2383}}}, // 2382 backup
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 271}}},                                                                                      // 2383 backup
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2385, Set: 223}}},                                                                         // 2384 restore
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2386, Set: 34}}},                                                                          // 2385 restore
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2387, Set: 31}}},                                                                          // 2386 restore
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2389, Set: 21}}},                                                                          // 2387 restore
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2390, Set: 18}}},                                                                          // 2388 restore
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2388}, {Kind: Step, Target: 2390}}},                                                         // 2389 restore
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2395}}},                                                                                     // 2390 restore
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2392, Set: 33}}},                                                                          // 2391 restore
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2393, Set: 224}}},                                                                         // 2392 restore
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2394, Set: 26}}},                                                                          // 2393 restore
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2396, Set: 225}}},                                                                         // 2394 restore
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2391}, {Kind: Step, Target: 2396}}},                                                         // 2395 restore
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2397}}},                                                                                     // 2396 restore
	{Rule: 136, Edges: []Edge{{Kind: Call, Target: 2413, Callee: 137}}},                                                                        // 2397 restore
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2399, Set: 223}}},                                                                         // 2398 restore
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2400, Set: 4}}},                                                                           // 2399 restore
	{Rule: 136, Edges: []Edge{{Kind: Call, Target: 2403, Callee: 368}}},                                                                        // 2400 restore
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2402, Set: 89}}},                                                                          // 2401 restore
	{Rule: 136, Edges: []Edge{{Kind: Call, Target: 2404, Callee: 368}}},                                                                        // 2402 restore
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2401}, {Kind: Step, Target: 2404}}},                                                         // 2403 restore
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2405}}},                                                                                     // 2404 restore
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2406, Set: 31}}},                                                                          // 2405 restore
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2408, Set: 21}}},                                                                          // 2406 restore
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2409, Set: 18}}},                                                                          // 2407 restore
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2407}, {Kind: Step, Target: 2409}}},                                                         // 2408 restore
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2410}}},                                                                                     // 2409 restore
	{Rule: 136, Edges: []Edge{{Kind: Call, Target: 2411, Callee: 137}}},                                                                        // 2410 restore
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2413}}},                                                                                     // 2411 restore
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2384}, {Kind: Step, Target: 2398}}},                                                         // 2412 restore
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 273}}},                                                                                      // 2413 restore
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2415, Set: 226}}},                                                                         // 2414 restoreOptions
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2417, Set: 227}}},                                                                         // 2415 restoreOptions
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2414}, {Kind: Step, Target: 2417}}},                                                         // 2416 restoreOptions
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2423}}},                                                                                     // 2417 restoreOptions
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2419, Set: 78}}},                                                                          // 2418 restoreOptions
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2424, Set: 137}}},                                                                         // 2419 restoreOptions
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2421, Set: 78}}},                                                                          // 2420 restoreOptions
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2422, Set: 228}}},                                                                         // 2421 restoreOptions
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2424, Set: 229}}},                                                                         // 2422 restoreOptions
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2418}, {Kind: Step, Target: 2420}, {Kind: Step, Target: 2424}}},                             // 2423 restoreOptions
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 275}}},                                                                                      // 2424 restoreOptions
	{Rule: 138, Edges: []Edge{{Kind: Step, Target: 2426}}},                                                                                     // 2425 expr
	{Rule: 138, Edges: []Edge{{Kind: Call, Target: 2427, Callee: 139}}},                                                                        // 2426 expr
	{Rule: 138, Edges: []Edge{{Kind: Step, Target: 2438}}},                                                                                     // 2427 expr
	{Rule: 138, Edges: []Edge{{Kind: Loop, Target: 2429}}},                                                                                     // 2428 expr
	{Rule: 138, Edges: []Edge{{Kind: Accept, Target: 2430, Set: 230}}},                                                                         // 2429 expr
	{Rule: 138, Edges: []Edge{{Kind: Call, Target: 2437, Callee: 138, Tight: true}}},                                                           // 2430 expr
	{Rule: 138, Edges: []Edge{{Kind: Loop, Target: 2432}}},                                                                                     // 2431 expr
	{Rule: 138, Edges: []Edge{{Kind: Accept, Target: 2433, Set: 231}}},                                                                         // 2432 expr
	{Rule: 138, Edges: []Edge{{Kind: Call, Target: 2437, Callee: 138, Tight: true}}},                                                           // 2433 expr
	{Rule: 138, Edges: []Edge{{Kind: Loop, Target: 2435}}},                                                                                     // 2434 expr
	{Rule: 138, Edges: []Edge{{Kind: Call, Target: 2437, Callee: 140}}},                                                                        // 2435 expr
	{Rule: 138, Edges: []Edge{{Kind: Step, Target: 2428}, {Kind: Step, Target: 2431}, {Kind: Step, Target: 2434}}},                             // 2436 expr
	{Rule: 138, Edges: []Edge{{Kind: Step, Target: 2440}}},                                                                                     // 2437 expr
	{Rule: 138, Edges: []Edge{{Kind: Step, Target: 2436}, {Kind: Step, Target: 2439}}},                                                         // 2438 expr
	{Rule: 138, Edges: []Edge{{Kind: Step, Target: 277}}},                                                                                      // 2439 expr
	{Rule: 138, Edges: []Edge{{Kind: Step, Target: 2438}}},                                                                                     // 2440 expr
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 2442}}},                                                                                     // 2441 term
	{Rule: 139, Edges: []Edge{{Kind: Call, Target: 2446, Callee: 141}}},                                                                        // 2442 term
	{Rule: 139, Edges: []Edge{{Kind: Accept, Target: 2444, Set: 232}}},                                                                         // 2443 term
	{Rule: 139, Edges: []Edge{{Kind: Call, Target: 2446, Callee: 139, Tight: true}}},                                                           // 2444 term
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 2441}, {Kind: Step, Target: 2443}}},                                                         // 2445 term
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 2458}}},                                                                                     // 2446 term
	{Rule: 139, Edges: []Edge{{Kind: Loop, Target: 2448}}},                                                                                     // 2447 term
	{Rule: 139, Edges: []Edge{{Kind: Accept, Target: 2449, Set: 233}}},                                                                         // 2448 term
	{Rule: 139, Edges: []Edge{{Kind: Call, Target: 2457, Callee: 139, Tight: true}}},                                                           // 2449 term
	{Rule: 139, Edges: []Edge{{Kind: Loop, Target: 2451}}},                                                                                     // 2450 term
	{Rule: 139, Edges: []Edge{{Kind: Accept, Target: 2452, Set: 234}}},                                                                         // 2451 term
	{Rule: 139, Edges: []Edge{{Kind: Call, Target: 2457, Callee: 139, Tight: true}}},                                                           // 2452 term
	{Rule: 139, Edges: []Edge{{Kind: Loop, Target: 2454}}},                                                                                     // 2453 term
	{Rule: 139, Edges: []Edge{{Kind: Accept, Target: 2455, Set: 89}}},                                                                          // 2454 term
	{Rule: 139, Edges: []Edge{{Kind: Call, Target: 2457, Callee: 157}}},                                                                        // 2455 term
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 2447}, {Kind: Step, Target: 2450}, {Kind: Step, Target: 2453}}},                             // 2456 term
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 2460}}},                                                                                     // 2457 term
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 2456}, {Kind: Step, Target: 2459}}},                                                         // 2458 term
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 279}}},                                                                                      // 2459 term
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 2458}}},                                                                                     // 2460 term
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2462, Set: 235}}},                                                                         // 2461 comparison
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2514, Callee: 139}}},                                                                        // 2462 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2465, Set: 236}}},                                                                         // 2463 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2466, Set: 237}}},                                                                         // 2464 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2464}, {Kind: Step, Target: 2466}}},                                                         // 2465 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2467}}},                                                                                     // 2466 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2468, Set: 238}}},                                                                         // 2467 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2469, Set: 31}}},                                                                          // 2468 comparison
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2514, Callee: 139}}},                                                                        // 2469 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2472, Set: 237}}},                                                                         // 2470 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2470}, {Kind: Step, Target: 2472}}},                                                         // 2471 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2473}}},                                                                                     // 2472 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2474, Set: 239}}},                                                                         // 2473 comparison
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2514, Callee: 139}}},                                                                        // 2474 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2477, Set: 237}}},                                                                         // 2475 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2475}, {Kind: Step, Target: 2477}}},                                                         // 2476 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2478}}},                                                                                     // 2477 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2479, Set: 240}}},                                                                         // 2478 comparison
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2480, Callee: 139}}},                                                                        // 2479 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2481, Set: 230}}},                                                                         // 2480 comparison
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2482, Callee: 139}}},                                                                        // 2481 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2514}}},                                                                                     // 2482 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2485, Set: 236}}},                                                                         // 2483 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2486, Set: 237}}},                                                                         // 2484 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2484}, {Kind: Step, Target: 2486}}},                                                         // 2485 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2487}}},                                                                                     // 2486 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2490, Set: 241}}},                                                                         // 2487 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2489, Set: 89}}},                                                                          // 2488 comparison
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2491, Callee: 157}}},                                                                        // 2489 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2488}, {Kind: Step, Target: 2491}}},                                                         // 2490 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2514}}},                                                                                     // 2491 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2494, Set: 237}}},                                                                         // 2492 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2492}, {Kind: Step, Target: 2494}}},                                                         // 2493 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2495}}},                                                                                     // 2494 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2496, Set: 38}}},                                                                          // 2495 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2497, Set: 41}}},                                                                          // 2496 comparison
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2502, Callee: 138}}},                                                                        // 2497 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2499, Set: 42}}},                                                                          // 2498 comparison
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2501, Callee: 138}}},                                                                        // 2499 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2498}}},                                                                                     // 2500 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2504}}},                                                                                     // 2501 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2500}, {Kind: Step, Target: 2503}}},                                                         // 2502 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2506}}},                                                                                     // 2503 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2502}}},                                                                                     // 2504 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2507, Set: 42}}},                                                                          // 2505 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2505}, {Kind: Step, Target: 2507}}},                                                         // 2506 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2508}}},                                                                                     // 2507 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2511, Set: 43}}},                                                                          // 2508 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2510, Set: 89}}},                                                                          // 2509 comparison
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2512, Callee: 157}}},                                                                        // 2510 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2509}, {Kind: Step, Target: 2512}}},                                                         // 2511 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2514}}},                                                                                     // 2512 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2461}, {Kind: Step, Target: 2463}, {Kind: Step, Target: 2471}, {Kind: Step, Target: 2476}, {Kind: Step, Target: 2483}, {Kind: Step, Target: 2493}}}, // 2513 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 281}}},               // 2514 comparison
	{Rule: 141, Edges: []Edge{{Kind: Call, Target: 2527, Callee: 142}}}, // 2515 primary
	{Rule: 141, Edges: []Edge{{Kind: Call, Target: 2527, Callee: 143}}}, // 2516 primary
	{Rule: 141, Edges: []Edge{{Kind: Call, Target: 2527, Callee: 144}}}, // 2517 primary
	{Rule: 141, Edges: []Edge{{Kind: Call, Target: 2527, Callee: 148}}}, // 2518 primary
	{Rule: 141, Edges: []Edge{{Kind: Call, Target: 2527, Callee: 149}}}, // 2519 primary
	{Rule: 141, Edges: []Edge{{Kind: Call, Target: 2527, Callee: 150}}}, // 2520 primary
	{Rule: 141, Edges: []Edge{{Kind: Call, Target: 2527, Callee: 153}}}, // 2521 primary
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2523, Set: 41}}},   // 2522 primary
	{Rule: 141, Edges: []Edge{{Kind: Call, Target: 2524, Callee: 138}}}, // 2523 primary
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2525, Set: 43}}},   // 2524 primary
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2527}}},              // 2525 primary
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2515}, {Kind: Step, Target: 2516}, {Kind: Step, Target: 2517}, {Kind: Step, Target: 2518}, {Kind: Step, Target: 2519}, {Kind: Step, Target: 2520}, {Kind: Step, Target: 2521}, {Kind: Step, Target: 2522}}}, // 2526 primary
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 283}}},                                                          // 2527 primary
	{Rule: 142, Edges: []Edge{{Kind: Accept, Target: 2529, Set: 242}}},                                             // 2528 literal
	{Rule: 142, Edges: []Edge{{Kind: Step, Target: 285}}},                                                          // 2529 literal
	{Rule: 143, Edges: []Edge{{Kind: Accept, Target: 2531, Set: 165}}},                                             // 2530 udfCall
	{Rule: 143, Edges: []Edge{{Kind: Accept, Target: 2532, Set: 243}}},                                             // 2531 udfCall
	{Rule: 143, Edges: []Edge{{Kind: Call, Target: 2533, Callee: 366}}},                                            // 2532 udfCall
	{Rule: 143, Edges: []Edge{{Kind: Accept, Target: 2534, Set: 41}}},                                              // 2533 udfCall
	{Rule: 143, Edges: []Edge{{Kind: Call, Target: 2535, Callee: 147}}},                                            // 2534 udfCall
	{Rule: 143, Edges: []Edge{{Kind: Accept, Target: 2536, Set: 43}}},                                              // 2535 udfCall
	{Rule: 143, Edges: []Edge{{Kind: Step, Target: 287}}},                                                          // 2536 udfCall
	{Rule: 144, Edges: []Edge{{Kind: Call, Target: 2538, Callee: 146}}},                                            // 2537 call
	{Rule: 144, Edges: []Edge{{Kind: Accept, Target: 2547, Set: 41}}},                                              // 2538 call
	{Rule: 144, Edges: []Edge{{Kind: Accept, Target: 2548, Set: 244}}},                                             // 2539 call
	{Rule: 144, Edges: []Edge{{Kind: Call, Target: 2543, Callee: 147}}},                                            // 2540 call
	{Rule: 144, Edges: []Edge{{Kind: Accept, Target: 2542, Set: 89}}},                                              // 2541 call
	{Rule: 144, Edges: []Edge{{Kind: Call, Target: 2544, Callee: 145}}},                                            // 2542 call
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 2541}, {Kind: Step, Target: 2544}}},                             // 2543 call
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 2548}}},                                                         // 2544 call
	{Rule: 144, Edges: []Edge{{Kind: Accept, Target: 2546, Set: 238}}},                                             // 2545 call
	{Rule: 144, Edges: []Edge{{Kind: Call, Target: 2548, Callee: 138}}},                                            // 2546 call
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 2539}, {Kind: Step, Target: 2540}, {Kind: Step, Target: 2545}}}, // 2547 call
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 2549}}},                                                         // 2548 call
	{Rule: 144, Edges: []Edge{{Kind: Accept, Target: 2550, Set: 43}}},                                              // 2549 call
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 289}}},                                                          // 2550 call
	{Rule: 145, Edges: []Edge{{Kind: Accept, Target: 2569, Set: 68}}},                                              // 2551 nestedType
	{Rule: 145, Edges: []Edge{{Kind: Accept, Target: 2553, Set: 46}}},                                              // 2552 nestedType
	{Rule: 145, Edges: []Edge{{Kind: Accept, Target: 2554, Set: 47}}},                                              // 2553 nestedType
	{Rule: 145, Edges: []Edge{{Kind: Call, Target: 2557, Callee: 32}}},                                             // 2554 nestedType
	{Rule: 145, Edges: []Edge{{Kind: Accept, Target: 2556, Set: 42}}},                                              // 2555 nestedType
	{Rule: 145, Edges: []Edge{{Kind: Call, Target: 2558, Callee: 34}}},                                             // 2556 nestedType
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 2555}}},                                                         // 2557 nestedType
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 2559}}},                                                         // 2558 nestedType
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 2557}, {Kind: Step, Target: 2560}}},                             // 2559 nestedType
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 2561}}},                                                         // 2560 nestedType
	{Rule: 145, Edges: []Edge{{Kind: Accept, Target: 2562, Set: 48}}},                                              // 2561 nestedType
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 2569}}},                                                         // 2562 nestedType
	{Rule: 145, Edges: []Edge{{Kind: Accept, Target: 2564, Set: 49}}},                                              // 2563 nestedType
	{Rule: 145, Edges: []Edge{{Kind: Accept, Target: 2565, Set: 47}}},                                              // 2564 nestedType
	{Rule: 145, Edges: []Edge{{Kind: Call, Target: 2566, Callee: 32}}},                                             // 2565 nestedType
	{Rule: 145, Edges: []Edge{{Kind: Accept, Target: 2567, Set: 48}}},                                              // 2566 nestedType
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 2569}}},                                                         // 2567 nestedType
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 2551}, {Kind: Step, Target: 2552}, {Kind: Step, Target: 2563}}}, // 2568 nestedType
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 291}}},                                                          // 2569 nestedType
	{Rule: 146, Edges: []Edge{{Kind: Call, Target: 2571, Callee: 366}}},                                            // 2570 functionName
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 293}}},                                                          // 2571 functionName
	{Rule: 147, Edges: []Edge{{Kind: Call, Target: 2577, Callee: 138}}},                                            // 2572 arguments
	{Rule: 147, Edges: []Edge{{Kind: Accept, Target: 2574, Set: 42}}},                                              // 2573 arguments
	{Rule: 147, Edges: []Edge{{Kind: Call, Target: 2576, Callee: 138}}},                                            // 2574 arguments
	{Rule: 147, Edges: []Edge{{Kind: Step, Target: 2573}}},                                                         // 2575 arguments
	{Rule: 147, Edges: []Edge{{Kind: Step, Target: 2579}}},                                                         // 2576 arguments
	{Rule: 147, Edges: []Edge{{Kind: Step, Target: 2575}, {Kind: Step, Target: 2578}}},                             // 2577 arguments
	{Rule: 147, Edges: []Edge{{Kind: Step, Target: 2581}}},                                                         // 2578 arguments
	{Rule: 147, Edges: []Edge{{Kind: Step, Target: 2577}}},                                                         // 2579 arguments
	{Rule: 147, Edges: []Edge{{Kind: Accept, Target: 2582, Set: 42}}},                                              // 2580 arguments
	{Rule: 147, Edges: []Edge{{Kind: Step, Target: 2580}, {Kind: Step, Target: 2582}}},                             // 2581 arguments
	{Rule: 147, Edges: []Edge{{Kind: Step, Target: 2584}}},                                                         // 2582 arguments
	{Rule: 147, Edges: []Edge{{Kind: Step, Target: 2572}, {Kind: Step, Target: 2584}}},                             // 2583 arguments
	{Rule: 147, Edges: []Edge{{Kind: Step, Target: 295}}},                                                          // 2584 arguments
	{Rule: 148, Edges: []Edge{{Kind: Accept, Target: 2586, Set: 245}}},                                             // 2585 array
	{Rule: 148, Edges: []Edge{{Kind: Call, Target: 2591, Callee: 138}}},                                            // 2586 array
	{Rule: 148, Edges: []Edge{{Kind: Accept, Target: 2588, Set: 42}}},                                              // 2587 array
	{Rule: 148, Edges: []Edge{{Kind: Call, Target: 2590, Callee: 138}}},                                            // 2588 array
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 2587}}},                                                         // 2589 array
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 2593}}},                                                         // 2590 array
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 2589}, {Kind: Step, Target: 2592}}},                             // 2591 array
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 2595}}},                                                         // 2592 array
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 2591}}},                                                         // 2593 array
	{Rule: 148, Edges: []Edge{{Kind: Accept, Target: 2596, Set: 42}}},                                              // 2594 array
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 2594}, {Kind: Step, Target: 2596}}},                             // 2595 array
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 2597}}},                                                         // 2596 array
	{Rule: 148, Edges: []Edge{{Kind: Accept, Target: 2598, Set: 246}}},                                             // 2597 array
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 297}}},                                                          // 2598 array
	{Rule: 149, Edges: []Edge{{Kind: Accept, Target: 2600, Set: 247}}},                                             // 2599 ifExpr
	{Rule: 149, Edges: []Edge{{Kind: Call, Target: 2601, Callee: 138}}},                                            // 2600 ifExpr
	{Rule: 149, Edges: []Edge{{Kind: Accept, Target: 2602, Set: 248}}},                                             // 2601 ifExpr
	{Rule: 149, Edges: []Edge{{Kind: Call, Target: 2603, Callee: 138}}},                                            // 2602 ifExpr
	{Rule: 149, Edges: []Edge{{Kind: Accept, Target: 2604, Set: 249}}},                                             // 2603 ifExpr
	{Rule: 149, Edges: []Edge{{Kind: Call, Target: 2605, Callee: 138}}},                                            // 2604 ifExpr
	{Rule: 149, Edges: []Edge{{Kind: Accept, Target: 2606, Set: 250}}},                                             // 2605 ifExpr
	{Rule: 149, Edges: []Edge{{Kind: Step, Target: 299}}},                                                          // 2606 ifExpr
	{Rule: 150, Edges: []Edge{{Kind: Accept, Target: 2609, Set: 251}}},                                             // 2607 caseExpr
	{Rule: 150, Edges: []Edge{{Kind: Call, Target: 2610, Callee: 151}}},                                            // 2608 caseExpr
	{Rule: 150, Edges: []Edge{{Kind: Step, Target: 2608}, {Kind: Step, Target: 2610}}},                             // 2609 caseExpr
	{Rule: 150, Edges: []Edge{{Kind: Step, Target: 2612}}},                                                         // 2610 caseExpr
	{Rule: 150, Edges: []Edge{{Kind: Call, Target: 2613, Callee: 152}}},                                            // 2611 caseExpr
	{Rule: 150, Edges: []Edge{{Kind: Step, Target: 2611}}},                                                         // 2612 caseExpr
	{Rule: 150, Edges: []Edge{{Kind: Step, Target: 2614}}},                                                         // 2613 caseExpr
	{Rule: 150, Edges: []Edge{{Kind: Step, Target: 2612}, {Kind: Step, Target: 2615}}},                             // 2614 caseExpr
	{Rule: 150, Edges: []Edge{{Kind: Step, Target: 2618}}},                                                         // 2615 caseExpr
	{Rule: 150, Edges: []Edge{{Kind: Accept, Target: 2617, Set: 249}}},                                             // 2616 caseExpr
	{Rule: 150, Edges: []Edge{{Kind: Call, Target: 2619, Callee: 138}}},                                            // 2617 caseExpr
	{Rule: 150, Edges: []Edge{{Kind: Step, Target: 2616}, {Kind: Step, Target: 2619}}},                             // 2618 caseExpr
	{Rule: 150, Edges: []Edge{{Kind: Step, Target: 2620}}},                                                         // 2619 caseExpr
	{Rule: 150, Edges: []Edge{{Kind: Accept, Target: 2621, Set: 250}}},                                             // 2620 caseExpr
	{Rule: 150, Edges: []Edge{{Kind: Step, Target: 301}}},                                                          // 2621 caseExpr
	{Rule: 151, Edges: []Edge{{Kind: Call, Target: 2623, Callee: 138}}},                                            // 2622 caseOperand
	{Rule: 151, Edges: []Edge{{Kind: Step, Target: 303}}},                                                          // 2623 caseOperand
	{Rule: 152, Edges: []Edge{{Kind: Accept, Target: 2625, Set: 252}}},                                             // 2624 whenArm
	{Rule: 152, Edges: []Edge{{Kind: Call, Target: 2626, Callee: 138}}},                                            // 2625 whenArm
	{Rule: 152, Edges: []Edge{{Kind: Accept, Target: 2627, Set: 248}}},                                             // 2626 whenArm
	{Rule: 152, Edges: []Edge{{Kind: Call, Target: 2628, Callee: 138}}},                                            // 2627 whenArm
	{Rule: 152, Edges: []Edge{{Kind: Step, Target: 305}}},                                                          // 2628 whenArm
	{Rule: 153, Edges: []Edge{{Kind: Call, Target: 2636, Callee: 155}}},                                            // 2629 fieldRef
	{Rule: 153, Edges: []Edge{{Kind: Call, Target: 2631, Callee: 156}}},                                            // 2630 fieldRef
	{Rule: 153, Edges: []Edge{{Kind: Accept, Target: 2632, Set: 253}}},                                             // 2631 fieldRef
	{Rule: 153, Edges: []Edge{{Kind: Call, Target: 2633, Callee: 155}}},                                            // 2632 fieldRef
	{Rule: 153, Edges: []Edge{{Kind: Step, Target: 2636}}},                                                         // 2633 fieldRef
	{Rule: 153, Edges: []Edge{{Kind: Call, Target: 2636, Callee: 154}}},                                            // 2634 fieldRef
	{Rule: 153, Edges: []Edge{{Kind: Step, Target: 2629}, {Kind: Step, Target: 2630}, {Kind: Step, Target: 2634}}}, // 2635 fieldRef
	{Rule: 153, Edges: []Edge{{Kind: Step, Target: 307}}},                                                          // 2636 fieldRef
	{Rule: 154, Edges: []Edge{{Kind: Accept, Target: 2638, Set: 254}}},                                             // 2637 stateRef
	{Rule: 154, Edges: []Edge{{Kind: Accept, Target: 2639, Set: 253}}},                                             // 2638 stateRef
	{Rule: 154, Edges: []Edge{{Kind: Call, Target: 2640, Callee: 366}}},                                            // 2639 stateRef
	{Rule: 154, Edges: []Edge{{Kind: Accept, Target: 2641, Set: 253}}},                                             // 2640 stateRef
	{Rule: 154, Edges: []Edge{{Kind: Call, Target: 2642, Callee: 155}}},                                            // 2641 stateRef
	{Rule: 154, Edges: []Edge{{Kind: Step, Target: 309}}},                                                          // 2642 stateRef
	{Rule: 155, Edges: []Edge{{Kind: Call, Target: 2644, Callee: 366}}},                                            // 2643 fieldName
	{Rule: 155, Edges: []Edge{{Kind: Step, Target: 311}}},                                                          // 2644 fieldName
	{Rule: 156, Edges: []Edge{{Kind: Accept, Target: 2646, Set: 255}}},                                             // 2645 scope
	{Rule: 156, Edges: []Edge{{Kind: Step, Target: 313}}},                                                          // 2646 scope
	{Rule: 157, Edges: []Edge{{Kind: Accept, Target: 2648, Set: 256}}},                                             // 2647 castType
	{Rule: 157, Edges: []Edge{{Kind: Step, Target: 315}}},                                                          // 2648 castType
	{Rule: 158, Edges: []Edge{{Kind: Accept, Target: 2650, Set: 247}}},                                             // 2649 ifNotExists
	{Rule: 158, Edges: []Edge{{Kind: Accept, Target: 2651, Set: 237}}},                                             // 2650 ifNotExists
	{Rule: 158, Edges: []Edge{{Kind: Accept, Target: 2652, Set: 257}}},                                             // 2651 ifNotExists
	{Rule: 158, Edges: []Edge{{Kind: Step, Target: 317}}},                                                          // 2652 ifNotExists
	{Rule: 159, Edges: []Edge{{Kind: Accept, Target: 2654, Set: 247}}},                                             // 2653 ifExists
	{Rule: 159, Edges: []Edge{{Kind: Accept, Target: 2655, Set: 257}}},                                             // 2654 ifExists
	{Rule: 159, Edges: []Edge{{Kind: Step, Target: 319}}},                                                          // 2655 ifExists
	{Rule: 160, Edges: []Edge{{Kind: Accept, Target: 2657, Set: 231}}},                                             // 2656 orReplace
	{Rule: 160, Edges: []Edge{{Kind: Accept, Target: 2658, Set: 258}}},                                             // 2657 orReplace
	{Rule: 160, Edges: []Edge{{Kind: Step, Target: 321}}},                                                          // 2658 orReplace
	{Rule: 161, Edges: []Edge{{Kind: Accept, Target: 2660, Set: 259}}},                                             // 2659 attachment
	{Rule: 161, Edges: []Edge{{Kind: Step, Target: 323}}},                                                          // 2660 attachment
	{Rule: 162, Edges: []Edge{{Kind: Accept, Target: 2662, Set: 24}}},                                              // 2661 count
	{Rule: 162, Edges: []Edge{{Kind: Step, Target: 325}}},                                                          // 2662 count
	{Rule: 163, Edges: []Edge{{Kind: Accept, Target: 2664, Set: 24}}},                                              // 2663 unsigned
	{Rule: 163, Edges: []Edge{{Kind: Step, Target: 327}}},                                                          // 2664 unsigned
	{Rule: 164, Edges: []Edge{{Kind: Accept, Target: 2666, Set: 24}}},                                              // 2665 duration
	{Rule: 164, Edges: []Edge{{Kind: Call, Target: 2667, Callee: 165}}},                                            // 2666 duration
	{Rule: 164, Edges: []Edge{{Kind: Step, Target: 329}}},                                                          // 2667 duration
	{Rule: 165, Edges: []Edge{{Kind: Accept, Target: 2669, Set: 260}}},                                             // 2668 durationUnit
	{Rule: 165, Edges: []Edge{{Kind: Step, Target: 331}}},                                                          // 2669 durationUnit
	{Rule: 166, Edges: []Edge{{Kind: Accept, Target: 2671, Set: 24}}},                                              // 2670 byteSize
	{Rule: 166, Edges: []Edge{{Kind: Call, Target: 2672, Callee: 167}}},                                            // 2671 byteSize
	{Rule: 166, Edges: []Edge{{Kind: Step, Target: 333}}},                                                          // 2672 byteSize
	{Rule: 167, Edges: []Edge{{Kind: Accept, Target: 2674, Set: 261}}},                                             // 2673 byteUnit
	{Rule: 167, Edges: []Edge{{Kind: Step, Target: 335}}},                                                          // 2674 byteUnit
	{Rule: 168, Edges: []Edge{{Kind: Call, Target: 2678, Callee: 363}}},                                            // 2675 externalName
	{Rule: 168, Edges: []Edge{{Kind: Accept, Target: 2678, Set: 21}}},                                              // 2676 externalName
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 2675}, {Kind: Step, Target: 2676}}},                             // 2677 externalName
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 337}}},                                                          // 2678 externalName
	{Rule: 169, Edges: []Edge{{Kind: Accept, Target: 2680, Set: 262}}},                                             // 2679 literalValue
	{Rule: 169, Edges: []Edge{{Kind: Step, Target: 339}}},                                                          // 2680 literalValue
	{Rule: 170, Edges: []Edge{{Kind: Accept, Target: 2682, Set: 95}}},                                              // 2681 resourceBinding
	{Rule: 170, Edges: []Edge{{Kind: Call, Target: 2684, Callee: 377}}},                                            // 2682 resourceBinding
	{Rule: 170, Edges: []Edge{{Kind: Call, Target: 2685, Callee: 171}}},                                            // 2683 resourceBinding
	{Rule: 170, Edges: []Edge{{Kind: Step, Target: 2683}, {Kind: Step, Target: 2685}}},                             // 2684 resourceBinding
	{Rule: 170, Edges: []Edge{{Kind: Step, Target: 341}}},                                                          // 2685 resourceBinding
	{Rule: 171, Edges: []Edge{{Kind: Accept, Target: 2689, Set: 97}}},                                              // 2686 versionSelector
	{Rule: 171, Edges: []Edge{{Kind: Call, Target: 2690, Callee: 163}}},                                            // 2687 versionSelector
	{Rule: 171, Edges: []Edge{{Kind: Accept, Target: 2690, Set: 263}}},                                             // 2688 versionSelector
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 2687}, {Kind: Step, Target: 2688}}},                             // 2689 versionSelector
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 343}}},                                                          // 2690 versionSelector
	{Rule: 172, Edges: []Edge{{Kind: Call, Target: 2696, Callee: 173}}},                                            // 2691 hostName
	{Rule: 172, Edges: []Edge{{Kind: Accept, Target: 2693, Set: 253}}},                                             // 2692 hostName
	{Rule: 172, Edges: []Edge{{Kind: Call, Target: 2695, Callee: 173}}},                                            // 2693 hostName
	{Rule: 172, Edges: []Edge{{Kind: Step, Target: 2692}}},                                                         // 2694 hostName
	{Rule: 172, Edges: []Edge{{Kind: Step, Target: 2698}}},                                                         // 2695 hostName
	{Rule: 172, Edges: []Edge{{Kind: Step, Target: 2694}, {Kind: Step, Target: 2697}}},                             // 2696 hostName
	{Rule: 172, Edges: []Edge{{Kind: Step, Target: 2702}}},                                                         // 2697 hostName
	{Rule: 172, Edges: []Edge{{Kind: Step, Target: 2696}}},                                                         // 2698 hostName
	{Rule: 172, Edges: []Edge{{Kind: Accept, Target: 2702, Set: 21}}},                                              // 2699 hostName
	{Rule: 172, Edges: []Edge{{Kind: Accept, Target: 2702, Set: 244}}},                                             // 2700 hostName
	{Rule: 172, Edges: []Edge{{Kind: Step, Target: 2691}, {Kind: Step, Target: 2699}, {Kind: Step, Target: 2700}}}, // 2701 hostName
	{Rule: 172, Edges: []Edge{{Kind: Step, Target: 345}}},                                                          // 2702 hostName
	{Rule: 173, Edges: []Edge{{Kind: Call, Target: 2708, Callee: 174}}},                                            // 2703 hostLabel
	{Rule: 173, Edges: []Edge{{Kind: Accept, Target: 2705, Set: 264}}},                                             // 2704 hostLabel
	{Rule: 173, Edges: []Edge{{Kind: Call, Target: 2707, Callee: 174}}},                                            // 2705 hostLabel
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 2704}}},                                                         // 2706 hostLabel
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 2710}}},                                                         // 2707 hostLabel
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 2706}, {Kind: Step, Target: 2709}}},                             // 2708 hostLabel
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 347}}},                                                          // 2709 hostLabel
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 2708}}},                                                         // 2710 hostLabel
	{Rule: 174, Edges: []Edge{{Kind: Call, Target: 2721, Callee: 363}}},                                            // 2711 hostAtom
	{Rule: 174, Edges: []Edge{{Kind: Accept, Target: 2714, Set: 24}}},                                              // 2712 hostAtom
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2712}}},                                                         // 2713 hostAtom
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2715}}},                                                         // 2714 hostAtom
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2713}, {Kind: Step, Target: 2716}}},                             // 2715 hostAtom
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2718}}},                                                         // 2716 hostAtom
	{Rule: 174, Edges: []Edge{{Kind: Call, Target: 2719, Callee: 363}}},                                            // 2717 hostAtom
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2717}, {Kind: Step, Target: 2719}}},                             // 2718 hostAtom
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2721}}},                                                         // 2719 hostAtom
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2711}, {Kind: Step, Target: 2713}}},                             // 2720 hostAtom
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 349}}},                                                          // 2721 hostAtom
	{Rule: 175, Edges: []Edge{{Kind: Accept, Target: 2723, Set: 265}}},                                             // 2722 configBlock
	{Rule: 175, Edges: []Edge{{Kind: Accept, Target: 2735, Set: 266}}},                                             // 2723 configBlock
	{Rule: 175, Edges: []Edge{{Kind: Call, Target: 2729, Callee: 176}}},                                            // 2724 configBlock
	{Rule: 175, Edges: []Edge{{Kind: Accept, Target: 2726, Set: 42}}},                                              // 2725 configBlock
	{Rule: 175, Edges: []Edge{{Kind: Call, Target: 2728, Callee: 176}}},                                            // 2726 configBlock
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2725}}},                                                         // 2727 configBlock
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2731}}},                                                         // 2728 configBlock
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2727}, {Kind: Step, Target: 2730}}},                             // 2729 configBlock
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2733}}},                                                         // 2730 configBlock
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2729}}},                                                         // 2731 configBlock
	{Rule: 175, Edges: []Edge{{Kind: Accept, Target: 2734, Set: 42}}},                                              // 2732 configBlock
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2732}, {Kind: Step, Target: 2734}}},                             // 2733 configBlock
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2736}}},                                                         // 2734 configBlock
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2724}, {Kind: Step, Target: 2736}}},                             // 2735 configBlock
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2737}}},                                                         // 2736 configBlock
	{Rule: 175, Edges: []Edge{{Kind: Accept, Target: 2738, Set: 267}}},                                             // 2737 configBlock
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 351}}},                                                          // 2738 configBlock
	{Rule: 176, Edges: []Edge{{Kind: Accept, Target: 2740, Set: 21}}},                                              // 2739 configEntry
	{Rule: 176, Edges: []Edge{{Kind: Accept, Target: 2741, Set: 200}}},                                             // 2740 configEntry
	{Rule: 176, Edges: []Edge{{Kind: Call, Target: 2742, Callee: 177}}},                                            // 2741 configEntry
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 353}}},                                                          // 2742 configEntry
	{Rule: 177, Edges: []Edge{{Kind: Accept, Target: 2747, Set: 21}}},                                              // 2743 configValue
	{Rule: 177, Edges: []Edge{{Kind: Accept, Target: 2747, Set: 24}}},                                              // 2744 configValue
	{Rule: 177, Edges: []Edge{{Kind: Call, Target: 2747, Callee: 363}}},                                            // 2745 configValue
	{Rule: 177, Edges: []Edge{{Kind: Step, Target: 2743}, {Kind: Step, Target: 2744}, {Kind: Step, Target: 2745}}}, // 2746 configValue
	{Rule: 177, Edges: []Edge{{Kind: Step, Target: 355}}},                                                          // 2747 configValue
	{Rule: 178, Edges: []Edge{{Kind: Call, Target: 2753, Callee: 179}}},                                            // 2748 inputs
	{Rule: 178, Edges: []Edge{{Kind: Accept, Target: 2750, Set: 42}}},                                              // 2749 inputs
	{Rule: 178, Edges: []Edge{{Kind: Call, Target: 2752, Callee: 179}}},                                            // 2750 inputs
	{Rule: 178, Edges: []Edge{{Kind: Step, Target: 2749}}},                                                         // 2751 inputs
	{Rule: 178, Edges: []Edge{{Kind: Step, Target: 2755}}},                                                         // 2752 inputs
	{Rule: 178, Edges: []Edge{{Kind: Step, Target: 2751}, {Kind: Step, Target: 2754}}},                             // 2753 inputs
	{Rule: 178, Edges: []Edge{{Kind: Step, Target: 2757}}},                                                         // 2754 inputs
	{Rule: 178, Edges: []Edge{{Kind: Step, Target: 2753}}},                                                         // 2755 inputs
	{Rule: 178, Edges: []Edge{{Kind: Call, Target: 2758, Callee: 180}}},                                            // 2756 inputs
	{Rule: 178, Edges: []Edge{{Kind: Step, Target: 2756}, {Kind: Step, Target: 2758}}},                             // 2757 inputs
	{Rule: 178, Edges: []Edge{{Kind: Step, Target: 357}}},                                                          // 2758 inputs
	{Rule: 179, Edges: []Edge{{Kind: Call, Target: 2761, Callee: 383}}},                                            // 2759 input
	{Rule: 179, Edges: []Edge{{Kind: Call, Target: 2762, Callee: 182}}},                                            // 2760 input
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 2760}, {Kind: Step, Target: 2762}}},                             // 2761 input
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 359}}},                                                          // 2762 input
	{Rule: 180, Edges: []Edge{{Kind: Accept, Target: 2764, Set: 268}}},                                             // 2763 collect
	{Rule: 180, Edges: []Edge{{Kind: Accept, Target: 2765, Set: 39}}},                                              // 2764 collect
	{Rule: 180, Edges: []Edge{{Kind: Call, Target: 2770, Callee: 164}}},                                            // 2765 collect
	{Rule: 180, Edges: []Edge{{Kind: Accept, Target: 2767, Set: 86}}},                                              // 2766 collect
	{Rule: 180, Edges: []Edge{{Kind: Accept, Target: 2768, Set: 173}}},                                             // 2767 collect
	{Rule: 180, Edges: []Edge{{Kind: Accept, Target: 2769, Set: 269}}},                                             // 2768 collect
	{Rule: 180, Edges: []Edge{{Kind: Call, Target: 2771, Callee: 166}}},                                            // 2769 collect
	{Rule: 180, Edges: []Edge{{Kind: Step, Target: 2766}, {Kind: Step, Target: 2771}}},                             // 2770 collect
	{Rule: 180, Edges: []Edge{{Kind: Step, Target: 361}}},                                                          // 2771 collect
	{Rule: 181, Edges: []Edge{{Kind: Accept, Target: 2773, Set: 270}}},                                             // 2772 filter
	{Rule: 181, Edges: []Edge{{Kind: Call, Target: 2774, Callee: 182}}},                                            // 2773 filter
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 363}}},                                                          // 2774 filter
	{Rule: 182, Edges: []Edge{{Kind: Accept, Target: 2776, Set: 199}}},                                             // 2775 whereClause
	{Rule: 182, Edges: []Edge{{Kind: Call, Target: 2777, Callee: 138}}},                                            // 2776 whereClause
	{Rule: 182, Edges: []Edge{{Kind: Step, Target: 365}}},                                                          // 2777 whereClause
	{Rule: 183, Edges: []Edge{{Kind: Accept, Target: 2779, Set: 271}}},                                             // 2778 branching
	{Rule: 183, Edges: []Edge{{Kind: Accept, Target: 2780, Set: 139}}},                                             // 2779 branching
	{Rule: 183, Edges: []Edge{{Kind: Call, Target: 2783, Callee: 382}}},                                            // 2780 branching
	{Rule: 183, Edges: []Edge{{Kind: Accept, Target: 2783, Set: 272}}},                                             // 2781 branching
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 2778}, {Kind: Step, Target: 2781}}},                             // 2782 branching
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 367}}},                                                          // 2783 branching
	{Rule: 184, Edges: []Edge{{Kind: Accept, Target: 2785, Set: 73}}},                                              // 2784 stateDependency
	{Rule: 184, Edges: []Edge{{Kind: Accept, Target: 2786, Set: 136}}},                                             // 2785 stateDependency
	{Rule: 184, Edges: []Edge{{Kind: Accept, Target: 2787, Set: 137}}},                                             // 2786 stateDependency
	{Rule: 184, Edges: []Edge{{Kind: Call, Target: 2788, Callee: 383}}},                                            // 2787 stateDependency
	{Rule: 184, Edges: []Edge{{Kind: Call, Target: 2789, Callee: 185}}},                                            // 2788 stateDependency
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 369}}},                                                          // 2789 stateDependency
	{Rule: 185, Edges: []Edge{{Kind: Accept, Target: 2791, Set: 273}}},                                             // 2790 statePolicy
	{Rule: 185, Edges: []Edge{{Kind: Accept, Target: 2808, Set: 274}}},                                             // 2791 statePolicy
	{Rule: 185, Edges: []Edge{{Kind: Accept, Target: 2793, Set: 275}}},                                             // 2792 statePolicy
	{Rule: 185, Edges: []Edge{{Kind: Accept, Target: 2794, Set: 266}}},                                             // 2793 statePolicy
	{Rule: 185, Edges: []Edge{{Kind: Call, Target: 2799, Callee: 186}}},                                            // 2794 statePolicy
	{Rule: 185, Edges: []Edge{{Kind: Accept, Target: 2796, Set: 42}}},                                              // 2795 statePolicy
	{Rule: 185, Edges: []Edge{{Kind: Call, Target: 2798, Callee: 186}}},                                            // 2796 statePolicy
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2795}}},                                                         // 2797 statePolicy
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2801}}},                                                         // 2798 statePolicy
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2797}, {Kind: Step, Target: 2800}}},                             // 2799 statePolicy
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2803}}},                                                         // 2800 statePolicy
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2799}}},                                                         // 2801 statePolicy
	{Rule: 185, Edges: []Edge{{Kind: Accept, Target: 2804, Set: 42}}},                                              // 2802 statePolicy
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2802}, {Kind: Step, Target: 2804}}},                             // 2803 statePolicy
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2805}}},                                                         // 2804 statePolicy
	{Rule: 185, Edges: []Edge{{Kind: Accept, Target: 2806, Set: 267}}},                                             // 2805 statePolicy
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2808}}},                                                         // 2806 statePolicy
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2790}, {Kind: Step, Target: 2792}}},                             // 2807 statePolicy
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 371}}},                                                          // 2808 statePolicy
	{Rule: 186, Edges: []Edge{{Kind: Call, Target: 2812, Callee: 366}}},                                            // 2809 defaultSet
	{Rule: 186, Edges: []Edge{{Kind: Accept, Target: 2812, Set: 21}}},                                              // 2810 defaultSet
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2809}, {Kind: Step, Target: 2810}}},                             // 2811 defaultSet
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2813}}},                                                         // 2812 defaultSet
	{Rule: 186, Edges: []Edge{{Kind: Accept, Target: 2814, Set: 200}}},                                             // 2813 defaultSet
	{Rule: 186, Edges: []Edge{{Kind: Call, Target: 2815, Callee: 138}}},                                            // 2814 defaultSet
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 373}}},                                                          // 2815 defaultSet
	{Rule: 187, Edges: []Edge{{Kind: Call, Target: 2818, Callee: 188}}},                                            // 2816 construction
	{Rule: 187, Edges: []Edge{{Kind: Step, Target: 2816}, {Kind: Step, Target: 2818}}},                             // 2817 construction
	{Rule: 187, Edges: []Edge{{Kind: Step, Target: 2820}}},                                                         // 2818 construction
	{Rule: 187, Edges: []Edge{{Kind: Call, Target: 2821, Callee: 190}}},                                            // 2819 construction
	{Rule: 187, Edges: []Edge{{Kind: Step, Target: 2819}, {Kind: Step, Target: 2821}}},                             // 2820 construction
	{Rule: 187, Edges: []Edge{{Kind: Step, Target: 2823}}},                                                         // 2821 construction
	{Rule: 187, Edges: []Edge{{Kind: Call, Target: 2824, Callee: 182}}},                                            // 2822 construction
	{Rule: 187, Edges: []Edge{{Kind: Step, Target: 2822}, {Kind: Step, Target: 2824}}},                             // 2823 construction
	{Rule: 187, Edges: []Edge{{Kind: Step, Target: 2826}}},                                                         // 2824 construction
	{Rule: 187, Edges: []Edge{{Kind: Call, Target: 2827, Callee: 193}}},                                            // 2825 construction
	{Rule: 187, Edges: []Edge{{Kind: Step, Target: 2825}, {Kind: Step, Target: 2827}}},                             // 2826 construction
	{Rule: 187, Edges: []Edge{{Kind: Step, Target: 375}}},                                                          // 2827 construction
	{Rule: 188, Edges: []Edge{{Kind: Accept, Target: 2849, Set: 276}}},                                             // 2828 inherit
	{Rule: 188, Edges: []Edge{{Kind: Accept, Target: 2839, Set: 277}}},                                             // 2829 inherit
	{Rule: 188, Edges: []Edge{{Kind: Accept, Target: 2831, Set: 278}}},                                             // 2830 inherit
	{Rule: 188, Edges: []Edge{{Kind: Call, Target: 2836, Callee: 366}}},                                            // 2831 inherit
	{Rule: 188, Edges: []Edge{{Kind: Accept, Target: 2833, Set: 42}}},                                              // 2832 inherit
	{Rule: 188, Edges: []Edge{{Kind: Call, Target: 2835, Callee: 366}}},                                            // 2833 inherit
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2832}}},                                                         // 2834 inherit
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2838}}},                                                         // 2835 inherit
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2834}, {Kind: Step, Target: 2837}}},                             // 2836 inherit
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2840}}},                                                         // 2837 inherit
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2836}}},                                                         // 2838 inherit
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2830}, {Kind: Step, Target: 2840}}},                             // 2839 inherit
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2850}}},                                                         // 2840 inherit
	{Rule: 188, Edges: []Edge{{Kind: Call, Target: 2846, Callee: 189}}},                                            // 2841 inherit
	{Rule: 188, Edges: []Edge{{Kind: Accept, Target: 2843, Set: 42}}},                                              // 2842 inherit
	{Rule: 188, Edges: []Edge{{Kind: Call, Target: 2845, Callee: 189}}},                                            // 2843 inherit
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2842}}},                                                         // 2844 inherit
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2848}}},                                                         // 2845 inherit
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2844}, {Kind: Step, Target: 2847}}},                             // 2846 inherit
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2850}}},                                                         // 2847 inherit
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2846}}},                                                         // 2848 inherit
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2829}, {Kind: Step, Target: 2841}}},                             // 2849 inherit
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 377}}},                                                          // 2850 inherit
	{Rule: 189, Edges: []Edge{{Kind: Call, Target: 2854, Callee: 366}}},                                            // 2851 inheritItem
	{Rule: 189, Edges: []Edge{{Kind: Accept, Target: 2853, Set: 279}}},                                             // 2852 inheritItem
	{Rule: 189, Edges: []Edge{{Kind: Accept, Target: 2855, Set: 45}}},                                              // 2853 inheritItem
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2852}, {Kind: Step, Target: 2855}}},                             // 2854 inheritItem
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 379}}},                                                          // 2855 inheritItem
	{Rule: 190, Edges: []Edge{{Kind: Accept, Target: 2857, Set: 16}}},                                              // 2856 setClause
	{Rule: 190, Edges: []Edge{{Kind: Call, Target: 2862, Callee: 191}}},                                            // 2857 setClause
	{Rule: 190, Edges: []Edge{{Kind: Accept, Target: 2859, Set: 42}}},                                              // 2858 setClause
	{Rule: 190, Edges: []Edge{{Kind: Call, Target: 2861, Callee: 191}}},                                            // 2859 setClause
	{Rule: 190, Edges: []Edge{{Kind: Step, Target: 2858}}},                                                         // 2860 setClause
	{Rule: 190, Edges: []Edge{{Kind: Step, Target: 2864}}},                                                         // 2861 setClause
	{Rule: 190, Edges: []Edge{{Kind: Step, Target: 2860}, {Kind: Step, Target: 2863}}},                             // 2862 setClause
	{Rule: 190, Edges: []Edge{{Kind: Step, Target: 381}}},                                                          // 2863 setClause
	{Rule: 190, Edges: []Edge{{Kind: Step, Target: 2862}}},                                                         // 2864 setClause
	{Rule: 191, Edges: []Edge{{Kind: Call, Target: 2866, Callee: 192}}},                                            // 2865 assignment
	{Rule: 191, Edges: []Edge{{Kind: Accept, Target: 2867, Set: 200}}},                                             // 2866 assignment
	{Rule: 191, Edges: []Edge{{Kind: Call, Target: 2868, Callee: 138}}},                                            // 2867 assignment
	{Rule: 191, Edges: []Edge{{Kind: Step, Target: 383}}},                                                          // 2868 assignment
	{Rule: 192, Edges: []Edge{{Kind: Call, Target: 2874, Callee: 366}}},                                            // 2869 setTarget
	{Rule: 192, Edges: []Edge{{Kind: Accept, Target: 2871, Set: 280}}},                                             // 2870 setTarget
	{Rule: 192, Edges: []Edge{{Kind: Accept, Target: 2872, Set: 253}}},                                             // 2871 setTarget
	{Rule: 192, Edges: []Edge{{Kind: Call, Target: 2874, Callee: 366}}},                                            // 2872 setTarget
	{Rule: 192, Edges: []Edge{{Kind: Step, Target: 2869}, {Kind: Step, Target: 2870}}},                             // 2873 setTarget
	{Rule: 192, Edges: []Edge{{Kind: Step, Target: 385}}},                                                          // 2874 setTarget
	{Rule: 193, Edges: []Edge{{Kind: Accept, Target: 2876, Set: 281}}},                                             // 2875 invokeClause
	{Rule: 193, Edges: []Edge{{Kind: Call, Target: 2881, Callee: 194}}},                                            // 2876 invokeClause
	{Rule: 193, Edges: []Edge{{Kind: Accept, Target: 2878, Set: 42}}},                                              // 2877 invokeClause
	{Rule: 193, Edges: []Edge{{Kind: Call, Target: 2880, Callee: 194}}},                                            // 2878 invokeClause
	{Rule: 193, Edges: []Edge{{Kind: Step, Target: 2877}}},                                                         // 2879 invokeClause
	{Rule: 193, Edges: []Edge{{Kind: Step, Target: 2883}}},                                                         // 2880 invokeClause
	{Rule: 193, Edges: []Edge{{Kind: Step, Target: 2879}, {Kind: Step, Target: 2882}}},                             // 2881 invokeClause
	{Rule: 193, Edges: []Edge{{Kind: Step, Target: 387}}},                                                          // 2882 invokeClause
	{Rule: 193, Edges: []Edge{{Kind: Step, Target: 2881}}},                                                         // 2883 invokeClause
	{Rule: 194, Edges: []Edge{{Kind: Call, Target: 2885, Callee: 146}}},                                            // 2884 invocation
	{Rule: 194, Edges: []Edge{{Kind: Accept, Target: 2886, Set: 41}}},                                              // 2885 invocation
	{Rule: 194, Edges: []Edge{{Kind: Call, Target: 2887, Callee: 147}}},                                            // 2886 invocation
	{Rule: 194, Edges: []Edge{{Kind: Accept, Target: 2888, Set: 43}}},                                              // 2887 invocation
	{Rule: 194, Edges: []Edge{{Kind: Step, Target: 389}}},                                                          // 2888 invocation
	{Rule: 195, Edges: []Edge{{Kind: Accept, Target: 2898, Set: 282}}},                                             // 2889 flush
	{Rule: 195, Edges: []Edge{{Kind: Accept, Target: 2891, Set: 283}}},                                             // 2890 flush
	{Rule: 195, Edges: []Edge{{Kind: Call, Target: 2892, Callee: 164}}},                                            // 2891 flush
	{Rule: 195, Edges: []Edge{{Kind: Accept, Target: 2893, Set: 86}}},                                              // 2892 flush
	{Rule: 195, Edges: []Edge{{Kind: Accept, Target: 2894, Set: 173}}},                                             // 2893 flush
	{Rule: 195, Edges: []Edge{{Kind: Accept, Target: 2895, Set: 269}}},                                             // 2894 flush
	{Rule: 195, Edges: []Edge{{Kind: Call, Target: 2896, Callee: 166}}},                                            // 2895 flush
	{Rule: 195, Edges: []Edge{{Kind: Step, Target: 2899}}},                                                         // 2896 flush
	{Rule: 195, Edges: []Edge{{Kind: Accept, Target: 2899, Set: 284}}},                                             // 2897 flush
	{Rule: 195, Edges: []Edge{{Kind: Step, Target: 2890}, {Kind: Step, Target: 2897}}},                             // 2898 flush
	{Rule: 195, Edges: []Edge{{Kind: Step, Target: 391}}},                                                          // 2899 flush
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2901, Set: 285}}},                                             // 2900 retry
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2902, Set: 162}}},                                             // 2901 retry
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2903, Set: 286}}},                                             // 2902 retry
	{Rule: 196, Edges: []Edge{{Kind: Call, Target: 2904, Callee: 164}}},                                            // 2903 retry
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2905, Set: 86}}},                                              // 2904 retry
	{Rule: 196, Edges: []Edge{{Kind: Call, Target: 2906, Callee: 164}}},                                            // 2905 retry
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 393}}},                                                          // 2906 retry
	{Rule: 197, Edges: []Edge{{Kind: Accept, Target: 2908, Set: 287}}},                                             // 2907 ackTimeout
	{Rule: 197, Edges: []Edge{{Kind: Accept, Target: 2909, Set: 119}}},                                             // 2908 ackTimeout
	{Rule: 197, Edges: []Edge{{Kind: Call, Target: 2910, Callee: 164}}},                                            // 2909 ackTimeout
	{Rule: 197, Edges: []Edge{{Kind: Step, Target: 395}}},                                                          // 2910 ackTimeout
	{Rule: 198, Edges: []Edge{{Kind: Accept, Target: 2914, Set: 288}}},                                             // 2911 ackWindow
	{Rule: 198, Edges: []Edge{{Kind: Call, Target: 2914, Callee: 199}}},                                            // 2912 ackWindow
	{Rule: 198, Edges: []Edge{{Kind: Step, Target: 2911}, {Kind: Step, Target: 2912}}},                             // 2913 ackWindow
	{Rule: 198, Edges: []Edge{{Kind: Step, Target: 397}}},                                                          // 2914 ackWindow
	{Rule: 199, Edges: []Edge{{Kind: Accept, Target: 2918, Set: 289}}},                                             // 2915 parallel
	{Rule: 199, Edges: []Edge{{Kind: Accept, Target: 2917, Set: 86}}},                                              // 2916 parallel
	{Rule: 199, Edges: []Edge{{Kind: Call, Target: 2919, Callee: 162}}},                                            // 2917 parallel
	{Rule: 199, Edges: []Edge{{Kind: Step, Target: 2916}, {Kind: Step, Target: 2919}}},                             // 2918 parallel
	{Rule: 199, Edges: []Edge{{Kind: Step, Target: 399}}},                                                          // 2919 parallel
	{Rule: 200, Edges: []Edge{{Kind: Accept, Target: 2921, Set: 33}}},                                              // 2920 messageError
	{Rule: 200, Edges: []Edge{{Kind: Accept, Target: 2922, Set: 74}}},                                              // 2921 messageError
	{Rule: 200, Edges: []Edge{{Kind: Accept, Target: 2937, Set: 290}}},                                             // 2922 messageError
	{Rule: 200, Edges: []Edge{{Kind: Accept, Target: 2938, Set: 291}}},                                             // 2923 messageError
	{Rule: 200, Edges: []Edge{{Kind: Accept, Target: 2938, Set: 292}}},                                             // 2924 messageError
	{Rule: 200, Edges: []Edge{{Kind: Accept, Target: 2926, Set: 124}}},                                             // 2925 messageError
	{Rule: 200, Edges: []Edge{{Kind: Accept, Target: 2927, Set: 29}}},                                              // 2926 messageError
	{Rule: 200, Edges: []Edge{{Kind: Call, Target: 2928, Callee: 383}}},                                            // 2927 messageError
	{Rule: 200, Edges: []Edge{{Kind: Accept, Target: 2929, Set: 16}}},                                              // 2928 messageError
	{Rule: 200, Edges: []Edge{{Kind: Call, Target: 2934, Callee: 201}}},                                            // 2929 messageError
	{Rule: 200, Edges: []Edge{{Kind: Accept, Target: 2931, Set: 42}}},                                              // 2930 messageError
	{Rule: 200, Edges: []Edge{{Kind: Call, Target: 2933, Callee: 201}}},                                            // 2931 messageError
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 2930}}},                                                         // 2932 messageError
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 2936}}},                                                         // 2933 messageError
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 2932}, {Kind: Step, Target: 2935}}},                             // 2934 messageError
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 2938}}},                                                         // 2935 messageError
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 2934}}},                                                         // 2936 messageError
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 2923}, {Kind: Step, Target: 2924}, {Kind: Step, Target: 2925}}}, // 2937 messageError
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 401}}},                                                          // 2938 messageError
	{Rule: 201, Edges: []Edge{{Kind: Call, Target: 2940, Callee: 366}}},                                            // 2939 errorSet
	{Rule: 201, Edges: []Edge{{Kind: Accept, Target: 2941, Set: 200}}},                                             // 2940 errorSet
	{Rule: 201, Edges: []Edge{{Kind: Call, Target: 2942, Callee: 138}}},                                            // 2941 errorSet
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 403}}},                                                          // 2942 errorSet
	{Rule: 202, Edges: []Edge{{Kind: Accept, Target: 2944, Set: 33}}},                                              // 2943 generalError
	{Rule: 202, Edges: []Edge{{Kind: Accept, Target: 2945, Set: 293}}},                                             // 2944 generalError
	{Rule: 202, Edges: []Edge{{Kind: Accept, Target: 2946, Set: 290}}},                                             // 2945 generalError
	{Rule: 202, Edges: []Edge{{Kind: Accept, Target: 2947, Set: 294}}},                                             // 2946 generalError
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 405}}},                                                          // 2947 generalError
	{Rule: 203, Edges: []Edge{{Kind: Accept, Target: 2949, Set: 29}}},                                              // 2948 route
	{Rule: 203, Edges: []Edge{{Kind: Call, Target: 2952, Callee: 383}}},                                            // 2949 route
	{Rule: 203, Edges: []Edge{{Kind: Call, Target: 2952, Callee: 204}}},                                            // 2950 route
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2948}, {Kind: Step, Target: 2950}}},                             // 2951 route
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2953}}},                                                         // 2952 route
	{Rule: 203, Edges: []Edge{{Kind: Call, Target: 2955, Callee: 187}}},                                            // 2953 route
	{Rule: 203, Edges: []Edge{{Kind: Call, Target: 2956, Callee: 195}}},                                            // 2954 route
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2954}, {Kind: Step, Target: 2956}}},                             // 2955 route
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2958}}},                                                         // 2956 route
	{Rule: 203, Edges: []Edge{{Kind: Call, Target: 2959, Callee: 200}}},                                            // 2957 route
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2957}, {Kind: Step, Target: 2959}}},                             // 2958 route
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 407}}},                                                          // 2959 route
	{Rule: 204, Edges: []Edge{{Kind: Accept, Target: 2961, Set: 295}}},                                             // 2960 into
	{Rule: 204, Edges: []Edge{{Kind: Call, Target: 2963, Callee: 369}}},                                            // 2961 into
	{Rule: 204, Edges: []Edge{{Kind: Accept, Target: 2964, Set: 136}}},                                             // 2962 into
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 2962}, {Kind: Step, Target: 2964}}},                             // 2963 into
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 409}}},                                                          // 2964 into
	{Rule: 205, Edges: []Edge{{Kind: Accept, Target: 2966, Set: 29}}},                                              // 2965 entryRoute
	{Rule: 205, Edges: []Edge{{Kind: Call, Target: 2969, Callee: 383}}},                                            // 2966 entryRoute
	{Rule: 205, Edges: []Edge{{Kind: Call, Target: 2969, Callee: 204}}},                                            // 2967 entryRoute
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2965}, {Kind: Step, Target: 2967}}},                             // 2968 entryRoute
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2970}}},                                                         // 2969 entryRoute
	{Rule: 205, Edges: []Edge{{Kind: Call, Target: 2972, Callee: 187}}},                                            // 2970 entryRoute
	{Rule: 205, Edges: []Edge{{Kind: Call, Target: 2973, Callee: 206}}},                                            // 2971 entryRoute
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2971}, {Kind: Step, Target: 2973}}},                             // 2972 entryRoute
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2975}}},                                                         // 2973 entryRoute
	{Rule: 205, Edges: []Edge{{Kind: Call, Target: 2976, Callee: 195}}},                                            // 2974 entryRoute
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2974}, {Kind: Step, Target: 2976}}},                             // 2975 entryRoute
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2978}}},                                                         // 2976 entryRoute
	{Rule: 205, Edges: []Edge{{Kind: Call, Target: 2979, Callee: 200}}},                                            // 2977 entryRoute
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2977}, {Kind: Step, Target: 2979}}},                             // 2978 entryRoute
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 411}}},                                                          // 2979 entryRoute
	{Rule: 206, Edges: []Edge{{Kind: Accept, Target: 2981, Set: 271}}},                                             // 2980 entryBranch
	{Rule: 206, Edges: []Edge{{Kind: Accept, Target: 2982, Set: 139}}},                                             // 2981 entryBranch
	{Rule: 206, Edges: []Edge{{Kind: Call, Target: 2992, Callee: 382}}},                                            // 2982 entryBranch
	{Rule: 206, Edges: []Edge{{Kind: Accept, Target: 2984, Set: 16}}},                                              // 2983 entryBranch
	{Rule: 206, Edges: []Edge{{Kind: Call, Target: 2989, Callee: 207}}},                                            // 2984 entryBranch
	{Rule: 206, Edges: []Edge{{Kind: Accept, Target: 2986, Set: 42}}},                                              // 2985 entryBranch
	{Rule: 206, Edges: []Edge{{Kind: Call, Target: 2988, Callee: 207}}},                                            // 2986 entryBranch
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2985}}},                                                         // 2987 entryBranch
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2991}}},                                                         // 2988 entryBranch
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2987}, {Kind: Step, Target: 2990}}},                             // 2989 entryBranch
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2993}}},                                                         // 2990 entryBranch
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2989}}},                                                         // 2991 entryBranch
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2983}, {Kind: Step, Target: 2993}}},                             // 2992 entryBranch
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2996}}},                                                         // 2993 entryBranch
	{Rule: 206, Edges: []Edge{{Kind: Accept, Target: 2996, Set: 272}}},                                             // 2994 entryBranch
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2980}, {Kind: Step, Target: 2994}}},                             // 2995 entryBranch
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 413}}},                                                          // 2996 entryBranch
	{Rule: 207, Edges: []Edge{{Kind: Call, Target: 3002, Callee: 366}}},                                            // 2997 branchSet
	{Rule: 207, Edges: []Edge{{Kind: Accept, Target: 2999, Set: 128}}},                                             // 2998 branchSet
	{Rule: 207, Edges: []Edge{{Kind: Accept, Target: 3000, Set: 253}}},                                             // 2999 branchSet
	{Rule: 207, Edges: []Edge{{Kind: Call, Target: 3002, Callee: 366}}},                                            // 3000 branchSet
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 2997}, {Kind: Step, Target: 2998}}},                             // 3001 branchSet
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 3003}}},                                                         // 3002 branchSet
	{Rule: 207, Edges: []Edge{{Kind: Accept, Target: 3004, Set: 200}}},                                             // 3003 branchSet
	{Rule: 207, Edges: []Edge{{Kind: Call, Target: 3005, Callee: 138}}},                                            // 3004 branchSet
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 415}}},                                                          // 3005 branchSet
	{Rule: 208, Edges: []Edge{{Kind: Accept, Target: 3007, Set: 29}}},                                              // 3006 setRoute
	{Rule: 208, Edges: []Edge{{Kind: Call, Target: 3010, Callee: 383}}},                                            // 3007 setRoute
	{Rule: 208, Edges: []Edge{{Kind: Call, Target: 3010, Callee: 204}}},                                            // 3008 setRoute
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 3006}, {Kind: Step, Target: 3008}}},                             // 3009 setRoute
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 3011}}},                                                         // 3010 setRoute
	{Rule: 208, Edges: []Edge{{Kind: Call, Target: 3013, Callee: 190}}},                                            // 3011 setRoute
	{Rule: 208, Edges: []Edge{{Kind: Call, Target: 3014, Callee: 182}}},                                            // 3012 setRoute
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 3012}, {Kind: Step, Target: 3014}}},                             // 3013 setRoute
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 3016}}},                                                         // 3014 setRoute
	{Rule: 208, Edges: []Edge{{Kind: Call, Target: 3017, Callee: 195}}},                                            // 3015 setRoute
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 3015}, {Kind: Step, Target: 3017}}},                             // 3016 setRoute
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 3019}}},                                                         // 3017 setRoute
	{Rule: 208, Edges: []Edge{{Kind: Call, Target: 3020, Callee: 200}}},                                            // 3018 setRoute
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 3018}, {Kind: Step, Target: 3020}}},                             // 3019 setRoute
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 417}}},                                                          // 3020 setRoute
	{Rule: 209, Edges: []Edge{{Kind: Accept, Target: 3022, Set: 29}}},                                              // 3021 windowRoute
	{Rule: 209, Edges: []Edge{{Kind: Call, Target: 3025, Callee: 383}}},                                            // 3022 windowRoute
	{Rule: 209, Edges: []Edge{{Kind: Call, Target: 3025, Callee: 204}}},                                            // 3023 windowRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 3021}, {Kind: Step, Target: 3023}}},                             // 3024 windowRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 3026}}},                                                         // 3025 windowRoute
	{Rule: 209, Edges: []Edge{{Kind: Call, Target: 3028, Callee: 190}}},                                            // 3026 windowRoute
	{Rule: 209, Edges: []Edge{{Kind: Call, Target: 3029, Callee: 182}}},                                            // 3027 windowRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 3027}, {Kind: Step, Target: 3029}}},                             // 3028 windowRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 3031}}},                                                         // 3029 windowRoute
	{Rule: 209, Edges: []Edge{{Kind: Call, Target: 3032, Callee: 245}}},                                            // 3030 windowRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 3030}, {Kind: Step, Target: 3032}}},                             // 3031 windowRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 3034}}},                                                         // 3032 windowRoute
	{Rule: 209, Edges: []Edge{{Kind: Call, Target: 3035, Callee: 200}}},                                            // 3033 windowRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 3033}, {Kind: Step, Target: 3035}}},                             // 3034 windowRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 419}}},                                                          // 3035 windowRoute
	{Rule: 210, Edges: []Edge{{Kind: Accept, Target: 3037, Set: 29}}},                                              // 3036 wasmRoute
	{Rule: 210, Edges: []Edge{{Kind: Call, Target: 3039, Callee: 383}}},                                            // 3037 wasmRoute
	{Rule: 210, Edges: []Edge{{Kind: Call, Target: 3040, Callee: 190}}},                                            // 3038 wasmRoute
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3038}, {Kind: Step, Target: 3040}}},                             // 3039 wasmRoute
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3042}}},                                                         // 3040 wasmRoute
	{Rule: 210, Edges: []Edge{{Kind: Call, Target: 3043, Callee: 182}}},                                            // 3041 wasmRoute
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3041}, {Kind: Step, Target: 3043}}},                             // 3042 wasmRoute
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3045}}},                                                         // 3043 wasmRoute
	{Rule: 210, Edges: []Edge{{Kind: Call, Target: 3046, Callee: 200}}},                                            // 3044 wasmRoute
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3044}, {Kind: Step, Target: 3046}}},                             // 3045 wasmRoute
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 421}}},                                                          // 3046 wasmRoute
	{Rule: 211, Edges: []Edge{{Kind: Accept, Target: 3048, Set: 29}}},                                              // 3047 addedRoute
	{Rule: 211, Edges: []Edge{{Kind: Call, Target: 3049, Callee: 383}}},                                            // 3048 addedRoute
	{Rule: 211, Edges: []Edge{{Kind: Call, Target: 3051, Callee: 187}}},                                            // 3049 addedRoute
	{Rule: 211, Edges: []Edge{{Kind: Call, Target: 3052, Callee: 195}}},                                            // 3050 addedRoute
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 3050}, {Kind: Step, Target: 3052}}},                             // 3051 addedRoute
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 3054}}},                                                         // 3052 addedRoute
	{Rule: 211, Edges: []Edge{{Kind: Call, Target: 3055, Callee: 200}}},                                            // 3053 addedRoute
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 3053}, {Kind: Step, Target: 3055}}},                             // 3054 addedRoute
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 423}}},                                                          // 3055 addedRoute
	{Rule: 212, Edges: []Edge{{Kind: Accept, Target: 3057, Set: 29}}},                                              // 3056 addedEntryRoute
	{Rule: 212, Edges: []Edge{{Kind: Call, Target: 3058, Callee: 383}}},                                            // 3057 addedEntryRoute
	{Rule: 212, Edges: []Edge{{Kind: Call, Target: 3060, Callee: 187}}},                                            // 3058 addedEntryRoute
	{Rule: 212, Edges: []Edge{{Kind: Call, Target: 3061, Callee: 206}}},                                            // 3059 addedEntryRoute
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 3059}, {Kind: Step, Target: 3061}}},                             // 3060 addedEntryRoute
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 3063}}},                                                         // 3061 addedEntryRoute
	{Rule: 212, Edges: []Edge{{Kind: Call, Target: 3064, Callee: 195}}},                                            // 3062 addedEntryRoute
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 3062}, {Kind: Step, Target: 3064}}},                             // 3063 addedEntryRoute
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 3066}}},                                                         // 3064 addedEntryRoute
	{Rule: 212, Edges: []Edge{{Kind: Call, Target: 3067, Callee: 200}}},                                            // 3065 addedEntryRoute
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 3065}, {Kind: Step, Target: 3067}}},                             // 3066 addedEntryRoute
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 425}}},                                                          // 3067 addedEntryRoute
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3069, Set: 29}}},                                              // 3068 addedSetRoute
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 3070, Callee: 383}}},                                            // 3069 addedSetRoute
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 3072, Callee: 190}}},                                            // 3070 addedSetRoute
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 3073, Callee: 182}}},                                            // 3071 addedSetRoute
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 3071}, {Kind: Step, Target: 3073}}},                             // 3072 addedSetRoute
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 3075}}},                                                         // 3073 addedSetRoute
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 3076, Callee: 195}}},                                            // 3074 addedSetRoute
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 3074}, {Kind: Step, Target: 3076}}},                             // 3075 addedSetRoute
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 3078}}},                                                         // 3076 addedSetRoute
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 3079, Callee: 200}}},                                            // 3077 addedSetRoute
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 3077}, {Kind: Step, Target: 3079}}},                             // 3078 addedSetRoute
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 427}}},                                                          // 3079 addedSetRoute
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 3081, Set: 181}}},                                             // 3080 createReingestor
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 3082, Callee: 368}}},                                            // 3081 createReingestor
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 3083, Set: 31}}},                                              // 3082 createReingestor
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 3085, Callee: 178}}},                                            // 3083 createReingestor
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 3086, Callee: 181}}},                                            // 3084 createReingestor
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3084}, {Kind: Step, Target: 3086}}},                             // 3085 createReingestor
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3090}}},                                                         // 3086 createReingestor
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 3089, Callee: 184}}},                                            // 3087 createReingestor
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3087}}},                                                         // 3088 createReingestor
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3092}}},                                                         // 3089 createReingestor
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3088}, {Kind: Step, Target: 3091}}},                             // 3090 createReingestor
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3094}}},                                                         // 3091 createReingestor
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3090}}},                                                         // 3092 createReingestor
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 3095, Callee: 205}}},                                            // 3093 createReingestor
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3093}}},                                                         // 3094 createReingestor
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3096}}},                                                         // 3095 createReingestor
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3094}, {Kind: Step, Target: 3097}}},                             // 3096 createReingestor
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 429}}},                                                          // 3097 createReingestor
	{Rule: 215, Edges: []Edge{{Kind: Accept, Target: 3099, Set: 181}}},                                             // 3098 alterReingestor
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 3100, Callee: 385}}},                                            // 3099 alterReingestor
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 3105, Callee: 216}}},                                            // 3100 alterReingestor
	{Rule: 215, Edges: []Edge{{Kind: Accept, Target: 3102, Set: 42}}},                                              // 3101 alterReingestor
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 3104, Callee: 216}}},                                            // 3102 alterReingestor
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3101}}},                                                         // 3103 alterReingestor
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3107}}},                                                         // 3104 alterReingestor
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3103}, {Kind: Step, Target: 3106}}},                             // 3105 alterReingestor
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 431}}},                                                          // 3106 alterReingestor
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3105}}},                                                         // 3107 alterReingestor
	{Rule: 216, Edges: []Edge{{Kind: Call, Target: 3113, Callee: 217}}},                                            // 3108 reingestorOperation
	{Rule: 216, Edges: []Edge{{Kind: Accept, Target: 3110, Set: 296}}},                                             // 3109 reingestorOperation
	{Rule: 216, Edges: []Edge{{Kind: Accept, Target: 3111, Set: 297}}},                                             // 3110 reingestorOperation
	{Rule: 216, Edges: []Edge{{Kind: Call, Target: 3113, Callee: 212}}},                                            // 3111 reingestorOperation
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 3108}, {Kind: Step, Target: 3109}}},                             // 3112 reingestorOperation
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 433}}},                                                          // 3113 reingestorOperation
	{Rule: 217, Edges: []Edge{{Kind: Call, Target: 3143, Callee: 218}}},                                            // 3114 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3116, Set: 16}}},                                              // 3115 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3117, Set: 270}}},                                             // 3116 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Call, Target: 3143, Callee: 182}}},                                            // 3117 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3119, Set: 53}}},                                              // 3118 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3120, Set: 270}}},                                             // 3119 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3143, Set: 199}}},                                             // 3120 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3122, Set: 51}}},                                              // 3121 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3123, Set: 136}}},                                             // 3122 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3124, Set: 137}}},                                             // 3123 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Call, Target: 3125, Callee: 383}}},                                            // 3124 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Call, Target: 3126, Callee: 185}}},                                            // 3125 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Step, Target: 3143}}},                                                         // 3126 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3128, Set: 53}}},                                              // 3127 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3129, Set: 136}}},                                             // 3128 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3130, Set: 137}}},                                             // 3129 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Call, Target: 3143, Callee: 383}}},                                            // 3130 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3132, Set: 2}}},                                               // 3131 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3133, Set: 136}}},                                             // 3132 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3134, Set: 137}}},                                             // 3133 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Call, Target: 3135, Callee: 383}}},                                            // 3134 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3136, Set: 16}}},                                              // 3135 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Call, Target: 3137, Callee: 185}}},                                            // 3136 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Step, Target: 3143}}},                                                         // 3137 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3139, Set: 53}}},                                              // 3138 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3140, Set: 297}}},                                             // 3139 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3141, Set: 29}}},                                              // 3140 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Call, Target: 3143, Callee: 383}}},                                            // 3141 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Step, Target: 3114}, {Kind: Step, Target: 3115}, {Kind: Step, Target: 3118}, {Kind: Step, Target: 3121}, {Kind: Step, Target: 3127}, {Kind: Step, Target: 3131}, {Kind: Step, Target: 3138}}}, // 3142 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Step, Target: 435}}},                              // 3143 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3145, Set: 51}}},                  // 3144 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3146, Set: 31}}},                  // 3145 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3148, Callee: 383}}},                // 3146 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3149, Callee: 182}}},                // 3147 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3147}, {Kind: Step, Target: 3149}}}, // 3148 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3169}}},                             // 3149 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3151, Set: 53}}},                  // 3150 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3152, Set: 31}}},                  // 3151 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3169, Callee: 383}}},                // 3152 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3154, Set: 2}}},                   // 3153 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3155, Set: 31}}},                  // 3154 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3160, Callee: 383}}},                // 3155 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3157, Set: 16}}},                  // 3156 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3161, Callee: 182}}},                // 3157 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3159, Set: 53}}},                  // 3158 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3161, Set: 199}}},                 // 3159 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3156}, {Kind: Step, Target: 3158}}}, // 3160 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3169}}},                             // 3161 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3163, Set: 16}}},                  // 3162 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3169, Callee: 180}}},                // 3163 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3165, Set: 53}}},                  // 3164 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3169, Set: 268}}},                 // 3165 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3167, Set: 16}}},                  // 3166 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3169, Callee: 161}}},                // 3167 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3144}, {Kind: Step, Target: 3150}, {Kind: Step, Target: 3153}, {Kind: Step, Target: 3162}, {Kind: Step, Target: 3164}, {Kind: Step, Target: 3166}}}, // 3168 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 437}}},                                                          // 3169 inputOperation
	{Rule: 219, Edges: []Edge{{Kind: Accept, Target: 3171, Set: 177}}},                                             // 3170 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Call, Target: 3172, Callee: 368}}},                                            // 3171 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Accept, Target: 3173, Set: 31}}},                                              // 3172 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Call, Target: 3175, Callee: 178}}},                                            // 3173 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Call, Target: 3176, Callee: 181}}},                                            // 3174 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3174}, {Kind: Step, Target: 3176}}},                             // 3175 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3178}}},                                                         // 3176 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Call, Target: 3179, Callee: 220}}},                                            // 3177 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3177}, {Kind: Step, Target: 3179}}},                             // 3178 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3181}}},                                                         // 3179 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Call, Target: 3182, Callee: 183}}},                                            // 3180 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3180}, {Kind: Step, Target: 3182}}},                             // 3181 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3186}}},                                                         // 3182 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Call, Target: 3185, Callee: 184}}},                                            // 3183 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3183}}},                                                         // 3184 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3188}}},                                                         // 3185 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3184}, {Kind: Step, Target: 3187}}},                             // 3186 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3190}}},                                                         // 3187 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3186}}},                                                         // 3188 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Call, Target: 3191, Callee: 203}}},                                            // 3189 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3189}}},                                                         // 3190 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3192}}},                                                         // 3191 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3190}, {Kind: Step, Target: 3193}}},                             // 3192 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 439}}},                                                          // 3193 createJunction
	{Rule: 220, Edges: []Edge{{Kind: Accept, Target: 3195, Set: 298}}},                                             // 3194 unnest
	{Rule: 220, Edges: []Edge{{Kind: Call, Target: 3200, Callee: 221}}},                                            // 3195 unnest
	{Rule: 220, Edges: []Edge{{Kind: Accept, Target: 3197, Set: 42}}},                                              // 3196 unnest
	{Rule: 220, Edges: []Edge{{Kind: Call, Target: 3199, Callee: 221}}},                                            // 3197 unnest
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 3196}}},                                                         // 3198 unnest
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 3202}}},                                                         // 3199 unnest
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 3198}, {Kind: Step, Target: 3201}}},                             // 3200 unnest
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 441}}},                                                          // 3201 unnest
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 3200}}},                                                         // 3202 unnest
	{Rule: 221, Edges: []Edge{{Kind: Call, Target: 3206, Callee: 371}}},                                            // 3203 unnestedList
	{Rule: 221, Edges: []Edge{{Kind: Accept, Target: 3205, Set: 89}}},                                              // 3204 unnestedList
	{Rule: 221, Edges: []Edge{{Kind: Call, Target: 3207, Callee: 370}}},                                            // 3205 unnestedList
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3204}, {Kind: Step, Target: 3207}}},                             // 3206 unnestedList
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 443}}},                                                          // 3207 unnestedList
	{Rule: 222, Edges: []Edge{{Kind: Accept, Target: 3209, Set: 178}}},                                             // 3208 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Call, Target: 3210, Callee: 368}}},                                            // 3209 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Accept, Target: 3211, Set: 31}}},                                              // 3210 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Call, Target: 3213, Callee: 178}}},                                            // 3211 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Call, Target: 3214, Callee: 181}}},                                            // 3212 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3212}, {Kind: Step, Target: 3214}}},                             // 3213 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3215}}},                                                         // 3214 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Call, Target: 3216, Callee: 223}}},                                            // 3215 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Call, Target: 3218, Callee: 224}}},                                            // 3216 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Call, Target: 3219, Callee: 183}}},                                            // 3217 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3217}, {Kind: Step, Target: 3219}}},                             // 3218 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3223}}},                                                         // 3219 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Call, Target: 3222, Callee: 184}}},                                            // 3220 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3220}}},                                                         // 3221 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3225}}},                                                         // 3222 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3221}, {Kind: Step, Target: 3224}}},                             // 3223 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3227}}},                                                         // 3224 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3223}}},                                                         // 3225 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Call, Target: 3228, Callee: 203}}},                                            // 3226 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3226}}},                                                         // 3227 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3229}}},                                                         // 3228 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3227}, {Kind: Step, Target: 3230}}},                             // 3229 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 445}}},                                                          // 3230 createDeduplicator
	{Rule: 223, Edges: []Edge{{Kind: Accept, Target: 3232, Set: 299}}},                                             // 3231 deduplicateOn
	{Rule: 223, Edges: []Edge{{Kind: Accept, Target: 3233, Set: 33}}},                                              // 3232 deduplicateOn
	{Rule: 223, Edges: []Edge{{Kind: Call, Target: 3238, Callee: 138}}},                                            // 3233 deduplicateOn
	{Rule: 223, Edges: []Edge{{Kind: Accept, Target: 3235, Set: 42}}},                                              // 3234 deduplicateOn
	{Rule: 223, Edges: []Edge{{Kind: Call, Target: 3237, Callee: 138}}},                                            // 3235 deduplicateOn
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 3234}}},                                                         // 3236 deduplicateOn
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 3240}}},                                                         // 3237 deduplicateOn
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 3236}, {Kind: Step, Target: 3239}}},                             // 3238 deduplicateOn
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 447}}},                                                          // 3239 deduplicateOn
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 3238}}},                                                         // 3240 deduplicateOn
	{Rule: 224, Edges: []Edge{{Kind: Accept, Target: 3242, Set: 86}}},                                              // 3241 maxTime
	{Rule: 224, Edges: []Edge{{Kind: Accept, Target: 3243, Set: 22}}},                                              // 3242 maxTime
	{Rule: 224, Edges: []Edge{{Kind: Call, Target: 3244, Callee: 164}}},                                            // 3243 maxTime
	{Rule: 224, Edges: []Edge{{Kind: Step, Target: 449}}},                                                          // 3244 maxTime
	{Rule: 225, Edges: []Edge{{Kind: Accept, Target: 3246, Set: 182}}},                                             // 3245 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3247, Callee: 368}}},                                            // 3246 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Accept, Target: 3248, Set: 31}}},                                              // 3247 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3250, Callee: 178}}},                                            // 3248 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3251, Callee: 181}}},                                            // 3249 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3249}, {Kind: Step, Target: 3251}}},                             // 3250 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3252}}},                                                         // 3251 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3253, Callee: 226}}},                                            // 3252 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3255, Callee: 224}}},                                            // 3253 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3256, Callee: 183}}},                                            // 3254 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3254}, {Kind: Step, Target: 3256}}},                             // 3255 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3260}}},                                                         // 3256 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3259, Callee: 184}}},                                            // 3257 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3257}}},                                                         // 3258 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3262}}},                                                         // 3259 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3258}, {Kind: Step, Target: 3261}}},                             // 3260 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3264}}},                                                         // 3261 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3260}}},                                                         // 3262 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3265, Callee: 203}}},                                            // 3263 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3263}}},                                                         // 3264 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3266}}},                                                         // 3265 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3264}, {Kind: Step, Target: 3267}}},                             // 3266 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 451}}},                                                          // 3267 createReorderer
	{Rule: 226, Edges: []Edge{{Kind: Accept, Target: 3269, Set: 139}}},                                             // 3268 orderBy
	{Rule: 226, Edges: []Edge{{Kind: Call, Target: 3274, Callee: 138}}},                                            // 3269 orderBy
	{Rule: 226, Edges: []Edge{{Kind: Accept, Target: 3271, Set: 42}}},                                              // 3270 orderBy
	{Rule: 226, Edges: []Edge{{Kind: Call, Target: 3273, Callee: 138}}},                                            // 3271 orderBy
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 3270}}},                                                         // 3272 orderBy
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 3276}}},                                                         // 3273 orderBy
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 3272}, {Kind: Step, Target: 3275}}},                             // 3274 orderBy
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 453}}},                                                          // 3275 orderBy
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 3274}}},                                                         // 3276 orderBy
	{Rule: 227, Edges: []Edge{{Kind: Call, Target: 3284, Callee: 217}}},                                            // 3277 processorOperation
	{Rule: 227, Edges: []Edge{{Kind: Accept, Target: 3279, Set: 16}}},                                              // 3278 processorOperation
	{Rule: 227, Edges: []Edge{{Kind: Call, Target: 3284, Callee: 183}}},                                            // 3279 processorOperation
	{Rule: 227, Edges: []Edge{{Kind: Accept, Target: 3281, Set: 296}}},                                             // 3280 processorOperation
	{Rule: 227, Edges: []Edge{{Kind: Accept, Target: 3282, Set: 297}}},                                             // 3281 processorOperation
	{Rule: 227, Edges: []Edge{{Kind: Call, Target: 3284, Callee: 211}}},                                            // 3282 processorOperation
	{Rule: 227, Edges: []Edge{{Kind: Step, Target: 3277}, {Kind: Step, Target: 3278}, {Kind: Step, Target: 3280}}}, // 3283 processorOperation
	{Rule: 227, Edges: []Edge{{Kind: Step, Target: 455}}},                                                          // 3284 processorOperation
	{Rule: 228, Edges: []Edge{{Kind: Accept, Target: 3286, Set: 177}}},                                             // 3285 alterJunction
	{Rule: 228, Edges: []Edge{{Kind: Call, Target: 3287, Callee: 386}}},                                            // 3286 alterJunction
	{Rule: 228, Edges: []Edge{{Kind: Call, Target: 3292, Callee: 227}}},                                            // 3287 alterJunction
	{Rule: 228, Edges: []Edge{{Kind: Accept, Target: 3289, Set: 42}}},                                              // 3288 alterJunction
	{Rule: 228, Edges: []Edge{{Kind: Call, Target: 3291, Callee: 227}}},                                            // 3289 alterJunction
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3288}}},                                                         // 3290 alterJunction
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3294}}},                                                         // 3291 alterJunction
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3290}, {Kind: Step, Target: 3293}}},                             // 3292 alterJunction
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 457}}},                                                          // 3293 alterJunction
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3292}}},                                                         // 3294 alterJunction
	{Rule: 229, Edges: []Edge{{Kind: Accept, Target: 3296, Set: 178}}},                                             // 3295 alterDeduplicator
	{Rule: 229, Edges: []Edge{{Kind: Call, Target: 3297, Callee: 387}}},                                            // 3296 alterDeduplicator
	{Rule: 229, Edges: []Edge{{Kind: Call, Target: 3302, Callee: 230}}},                                            // 3297 alterDeduplicator
	{Rule: 229, Edges: []Edge{{Kind: Accept, Target: 3299, Set: 42}}},                                              // 3298 alterDeduplicator
	{Rule: 229, Edges: []Edge{{Kind: Call, Target: 3301, Callee: 230}}},                                            // 3299 alterDeduplicator
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3298}}},                                                         // 3300 alterDeduplicator
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3304}}},                                                         // 3301 alterDeduplicator
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3300}, {Kind: Step, Target: 3303}}},                             // 3302 alterDeduplicator
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 459}}},                                                          // 3303 alterDeduplicator
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3302}}},                                                         // 3304 alterDeduplicator
	{Rule: 230, Edges: []Edge{{Kind: Call, Target: 3311, Callee: 227}}},                                            // 3305 deduplicatorOperation
	{Rule: 230, Edges: []Edge{{Kind: Accept, Target: 3307, Set: 16}}},                                              // 3306 deduplicatorOperation
	{Rule: 230, Edges: []Edge{{Kind: Call, Target: 3311, Callee: 223}}},                                            // 3307 deduplicatorOperation
	{Rule: 230, Edges: []Edge{{Kind: Accept, Target: 3309, Set: 16}}},                                              // 3308 deduplicatorOperation
	{Rule: 230, Edges: []Edge{{Kind: Call, Target: 3311, Callee: 224}}},                                            // 3309 deduplicatorOperation
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3305}, {Kind: Step, Target: 3306}, {Kind: Step, Target: 3308}}}, // 3310 deduplicatorOperation
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 461}}},                                                          // 3311 deduplicatorOperation
	{Rule: 231, Edges: []Edge{{Kind: Accept, Target: 3313, Set: 182}}},                                             // 3312 alterReorderer
	{Rule: 231, Edges: []Edge{{Kind: Call, Target: 3314, Callee: 388}}},                                            // 3313 alterReorderer
	{Rule: 231, Edges: []Edge{{Kind: Call, Target: 3319, Callee: 232}}},                                            // 3314 alterReorderer
	{Rule: 231, Edges: []Edge{{Kind: Accept, Target: 3316, Set: 42}}},                                              // 3315 alterReorderer
	{Rule: 231, Edges: []Edge{{Kind: Call, Target: 3318, Callee: 232}}},                                            // 3316 alterReorderer
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 3315}}},                                                         // 3317 alterReorderer
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 3321}}},                                                         // 3318 alterReorderer
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 3317}, {Kind: Step, Target: 3320}}},                             // 3319 alterReorderer
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 463}}},                                                          // 3320 alterReorderer
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 3319}}},                                                         // 3321 alterReorderer
	{Rule: 232, Edges: []Edge{{Kind: Call, Target: 3328, Callee: 227}}},                                            // 3322 reordererOperation
	{Rule: 232, Edges: []Edge{{Kind: Accept, Target: 3324, Set: 16}}},                                              // 3323 reordererOperation
	{Rule: 232, Edges: []Edge{{Kind: Call, Target: 3328, Callee: 226}}},                                            // 3324 reordererOperation
	{Rule: 232, Edges: []Edge{{Kind: Accept, Target: 3326, Set: 16}}},                                              // 3325 reordererOperation
	{Rule: 232, Edges: []Edge{{Kind: Call, Target: 3328, Callee: 224}}},                                            // 3326 reordererOperation
	{Rule: 232, Edges: []Edge{{Kind: Step, Target: 3322}, {Kind: Step, Target: 3323}, {Kind: Step, Target: 3325}}}, // 3327 reordererOperation
	{Rule: 232, Edges: []Edge{{Kind: Step, Target: 465}}},                                                          // 3328 reordererOperation
	{Rule: 233, Edges: []Edge{{Kind: Accept, Target: 3330, Set: 179}}},                                             // 3329 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Accept, Target: 3331, Set: 104}}},                                             // 3330 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Call, Target: 3332, Callee: 368}}},                                            // 3331 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Accept, Target: 3333, Set: 31}}},                                              // 3332 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Call, Target: 3335, Callee: 178}}},                                            // 3333 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Call, Target: 3336, Callee: 181}}},                                            // 3334 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3334}, {Kind: Step, Target: 3336}}},                             // 3335 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3337}}},                                                         // 3336 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Call, Target: 3339, Callee: 234}}},                                            // 3337 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Call, Target: 3340, Callee: 183}}},                                            // 3338 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3338}, {Kind: Step, Target: 3340}}},                             // 3339 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3344}}},                                                         // 3340 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Call, Target: 3343, Callee: 184}}},                                            // 3341 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3341}}},                                                         // 3342 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3346}}},                                                         // 3343 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3342}, {Kind: Step, Target: 3345}}},                             // 3344 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3348}}},                                                         // 3345 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3344}}},                                                         // 3346 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Call, Target: 3349, Callee: 209}}},                                            // 3347 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3347}}},                                                         // 3348 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3350}}},                                                         // 3349 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3348}, {Kind: Step, Target: 3351}}},                             // 3350 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 467}}},                                                          // 3351 createWindow
	{Rule: 234, Edges: []Edge{{Kind: Accept, Target: 3362, Set: 300}}},                                             // 3352 windowExtent
	{Rule: 234, Edges: []Edge{{Kind: Accept, Target: 3363, Set: 277}}},                                             // 3353 windowExtent
	{Rule: 234, Edges: []Edge{{Kind: Call, Target: 3363, Callee: 235}}},                                            // 3354 windowExtent
	{Rule: 234, Edges: []Edge{{Kind: Call, Target: 3357, Callee: 247}}},                                            // 3355 windowExtent
	{Rule: 234, Edges: []Edge{{Kind: Call, Target: 3358, Callee: 236}}},                                            // 3356 windowExtent
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3356}, {Kind: Step, Target: 3358}}},                             // 3357 windowExtent
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3360}}},                                                         // 3358 windowExtent
	{Rule: 234, Edges: []Edge{{Kind: Call, Target: 3361, Callee: 237}}},                                            // 3359 windowExtent
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3359}, {Kind: Step, Target: 3361}}},                             // 3360 windowExtent
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3363}}},                                                         // 3361 windowExtent
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3353}, {Kind: Step, Target: 3354}, {Kind: Step, Target: 3355}}}, // 3362 windowExtent
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3366}}},                                                         // 3363 windowExtent
	{Rule: 234, Edges: []Edge{{Kind: Call, Target: 3366, Callee: 240}}},                                            // 3364 windowExtent
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3352}, {Kind: Step, Target: 3364}}},                             // 3365 windowExtent
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3368}}},                                                         // 3366 windowExtent
	{Rule: 234, Edges: []Edge{{Kind: Call, Target: 3369, Callee: 242}}},                                            // 3367 windowExtent
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3367}, {Kind: Step, Target: 3369}}},                             // 3368 windowExtent
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3371}}},                                                         // 3369 windowExtent
	{Rule: 234, Edges: []Edge{{Kind: Call, Target: 3372, Callee: 243}}},                                            // 3370 windowExtent
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3370}, {Kind: Step, Target: 3372}}},                             // 3371 windowExtent
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 469}}},                                                          // 3372 windowExtent
	{Rule: 235, Edges: []Edge{{Kind: Accept, Target: 3376, Set: 301}}},                                             // 3373 windowCalendar
	{Rule: 235, Edges: []Edge{{Kind: Accept, Target: 3375, Set: 38}}},                                              // 3374 windowCalendar
	{Rule: 235, Edges: []Edge{{Kind: Accept, Target: 3377, Set: 21}}},                                              // 3375 windowCalendar
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 3374}, {Kind: Step, Target: 3377}}},                             // 3376 windowCalendar
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 3381}}},                                                         // 3377 windowCalendar
	{Rule: 235, Edges: []Edge{{Kind: Call, Target: 3382, Callee: 239}}},                                            // 3378 windowCalendar
	{Rule: 235, Edges: []Edge{{Kind: Accept, Target: 3380, Set: 302}}},                                             // 3379 windowCalendar
	{Rule: 235, Edges: []Edge{{Kind: Accept, Target: 3382, Set: 277}}},                                             // 3380 windowCalendar
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 3378}, {Kind: Step, Target: 3379}, {Kind: Step, Target: 3382}}}, // 3381 windowCalendar
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 471}}},                                                          // 3382 windowCalendar
	{Rule: 236, Edges: []Edge{{Kind: Accept, Target: 3384, Set: 303}}},                                             // 3383 windowStep
	{Rule: 236, Edges: []Edge{{Kind: Call, Target: 3385, Callee: 247}}},                                            // 3384 windowStep
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 473}}},                                                          // 3385 windowStep
	{Rule: 237, Edges: []Edge{{Kind: Accept, Target: 3388, Set: 304}}},                                             // 3386 windowAlignment
	{Rule: 237, Edges: []Edge{{Kind: Call, Target: 3389, Callee: 238}}},                                            // 3387 windowAlignment
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3387}, {Kind: Step, Target: 3389}}},                             // 3388 windowAlignment
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3393}}},                                                         // 3389 windowAlignment
	{Rule: 237, Edges: []Edge{{Kind: Call, Target: 3394, Callee: 239}}},                                            // 3390 windowAlignment
	{Rule: 237, Edges: []Edge{{Kind: Accept, Target: 3392, Set: 302}}},                                             // 3391 windowAlignment
	{Rule: 237, Edges: []Edge{{Kind: Accept, Target: 3394, Set: 277}}},                                             // 3392 windowAlignment
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3390}, {Kind: Step, Target: 3391}, {Kind: Step, Target: 3394}}}, // 3393 windowAlignment
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 475}}},                                                          // 3394 windowAlignment
	{Rule: 238, Edges: []Edge{{Kind: Accept, Target: 3396, Set: 305}}},                                             // 3395 windowOffset
	{Rule: 238, Edges: []Edge{{Kind: Call, Target: 3397, Callee: 164}}},                                            // 3396 windowOffset
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 477}}},                                                          // 3397 windowOffset
	{Rule: 239, Edges: []Edge{{Kind: Accept, Target: 3399, Set: 302}}},                                             // 3398 windowLateness
	{Rule: 239, Edges: []Edge{{Kind: Call, Target: 3400, Callee: 164}}},                                            // 3399 windowLateness
	{Rule: 239, Edges: []Edge{{Kind: Step, Target: 479}}},                                                          // 3400 windowLateness
	{Rule: 240, Edges: []Edge{{Kind: Accept, Target: 3402, Set: 306}}},                                             // 3401 windowSession
	{Rule: 240, Edges: []Edge{{Kind: Call, Target: 3404, Callee: 164}}},                                            // 3402 windowSession
	{Rule: 240, Edges: []Edge{{Kind: Call, Target: 3405, Callee: 241}}},                                            // 3403 windowSession
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 3403}, {Kind: Step, Target: 3405}}},                             // 3404 windowSession
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 3407}}},                                                         // 3405 windowSession
	{Rule: 240, Edges: []Edge{{Kind: Call, Target: 3408, Callee: 239}}},                                            // 3406 windowSession
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 3406}, {Kind: Step, Target: 3408}}},                             // 3407 windowSession
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 481}}},                                                          // 3408 windowSession
	{Rule: 241, Edges: []Edge{{Kind: Accept, Target: 3410, Set: 300}}},                                             // 3409 sessionWidth
	{Rule: 241, Edges: []Edge{{Kind: Call, Target: 3411, Callee: 249}}},                                            // 3410 sessionWidth
	{Rule: 241, Edges: []Edge{{Kind: Step, Target: 483}}},                                                          // 3411 sessionWidth
	{Rule: 242, Edges: []Edge{{Kind: Accept, Target: 3413, Set: 307}}},                                             // 3412 groupBy
	{Rule: 242, Edges: []Edge{{Kind: Accept, Target: 3414, Set: 139}}},                                             // 3413 groupBy
	{Rule: 242, Edges: []Edge{{Kind: Call, Target: 3419, Callee: 371}}},                                            // 3414 groupBy
	{Rule: 242, Edges: []Edge{{Kind: Accept, Target: 3416, Set: 42}}},                                              // 3415 groupBy
	{Rule: 242, Edges: []Edge{{Kind: Call, Target: 3418, Callee: 371}}},                                            // 3416 groupBy
	{Rule: 242, Edges: []Edge{{Kind: Step, Target: 3415}}},                                                         // 3417 groupBy
	{Rule: 242, Edges: []Edge{{Kind: Step, Target: 3421}}},                                                         // 3418 groupBy
	{Rule: 242, Edges: []Edge{{Kind: Step, Target: 3417}, {Kind: Step, Target: 3420}}},                             // 3419 groupBy
	{Rule: 242, Edges: []Edge{{Kind: Step, Target: 485}}},                                                          // 3420 groupBy
	{Rule: 242, Edges: []Edge{{Kind: Step, Target: 3419}}},                                                         // 3421 groupBy
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3423, Set: 308}}},                                             // 3422 emitEach
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3424, Set: 283}}},                                             // 3423 emitEach
	{Rule: 243, Edges: []Edge{{Kind: Call, Target: 3426, Callee: 164}}},                                            // 3424 emitEach
	{Rule: 243, Edges: []Edge{{Kind: Call, Target: 3427, Callee: 244}}},                                            // 3425 emitEach
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3425}, {Kind: Step, Target: 3427}}},                             // 3426 emitEach
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 487}}},                                                          // 3427 emitEach
	{Rule: 244, Edges: []Edge{{Kind: Accept, Target: 3429, Set: 129}}},                                             // 3428 groupTtl
	{Rule: 244, Edges: []Edge{{Kind: Call, Target: 3430, Callee: 164}}},                                            // 3429 groupTtl
	{Rule: 244, Edges: []Edge{{Kind: Step, Target: 489}}},                                                          // 3430 groupTtl
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3432, Set: 309}}},                                             // 3431 ranking
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3433, Set: 139}}},                                             // 3432 ranking
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3438, Callee: 246}}},                                            // 3433 ranking
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3435, Set: 42}}},                                              // 3434 ranking
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3437, Callee: 246}}},                                            // 3435 ranking
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3434}}},                                                         // 3436 ranking
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3440}}},                                                         // 3437 ranking
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3436}, {Kind: Step, Target: 3439}}},                             // 3438 ranking
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3443}}},                                                         // 3439 ranking
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3438}}},                                                         // 3440 ranking
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3442, Set: 310}}},                                             // 3441 ranking
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3444, Callee: 162}}},                                            // 3442 ranking
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3441}, {Kind: Step, Target: 3444}}},                             // 3443 ranking
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3448}}},                                                         // 3444 ranking
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3446, Set: 161}}},                                             // 3445 ranking
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3447, Set: 89}}},                                              // 3446 ranking
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3449, Callee: 370}}},                                            // 3447 ranking
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3445}, {Kind: Step, Target: 3449}}},                             // 3448 ranking
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 491}}},                                                          // 3449 ranking
	{Rule: 246, Edges: []Edge{{Kind: Call, Target: 3452, Callee: 138}}},                                            // 3450 rankingKey
	{Rule: 246, Edges: []Edge{{Kind: Accept, Target: 3453, Set: 311}}},                                             // 3451 rankingKey
	{Rule: 246, Edges: []Edge{{Kind: Step, Target: 3451}, {Kind: Step, Target: 3453}}},                             // 3452 rankingKey
	{Rule: 246, Edges: []Edge{{Kind: Step, Target: 493}}},                                                          // 3453 rankingKey
	{Rule: 247, Edges: []Edge{{Kind: Call, Target: 3456, Callee: 248}}},                                            // 3454 windowBounds
	{Rule: 247, Edges: []Edge{{Kind: Call, Target: 3457, Callee: 249}}},                                            // 3455 windowBounds
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3455}, {Kind: Step, Target: 3457}}},                             // 3456 windowBounds
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3463}}},                                                         // 3457 windowBounds
	{Rule: 247, Edges: []Edge{{Kind: Call, Target: 3460, Callee: 249}}},                                            // 3458 windowBounds
	{Rule: 247, Edges: []Edge{{Kind: Call, Target: 3461, Callee: 248}}},                                            // 3459 windowBounds
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3459}, {Kind: Step, Target: 3461}}},                             // 3460 windowBounds
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3463}}},                                                         // 3461 windowBounds
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3454}, {Kind: Step, Target: 3458}}},                             // 3462 windowBounds
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 495}}},                                                          // 3463 windowBounds
	{Rule: 248, Edges: []Edge{{Kind: Call, Target: 3465, Callee: 163}}},                                            // 3464 messageBound
	{Rule: 248, Edges: []Edge{{Kind: Accept, Target: 3466, Set: 312}}},                                             // 3465 messageBound
	{Rule: 248, Edges: []Edge{{Kind: Step, Target: 497}}},                                                          // 3466 messageBound
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3469, Callee: 164}}},                                            // 3467 durationBound
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3470, Set: 313}}},                                             // 3468 durationBound
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3468}, {Kind: Step, Target: 3470}}},                             // 3469 durationBound
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 499}}},                                                          // 3470 durationBound
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3472, Set: 183}}},                                             // 3471 createCorrelator
	{Rule: 250, Edges: []Edge{{Kind: Call, Target: 3473, Callee: 368}}},                                            // 3472 createCorrelator
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3474, Set: 314}}},                                             // 3473 createCorrelator
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3475, Set: 31}}},                                              // 3474 createCorrelator
	{Rule: 250, Edges: []Edge{{Kind: Call, Target: 3476, Callee: 178}}},                                            // 3475 createCorrelator
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3477, Set: 315}}},                                             // 3476 createCorrelator
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3478, Set: 31}}},                                              // 3477 createCorrelator
	{Rule: 250, Edges: []Edge{{Kind: Call, Target: 3479, Callee: 178}}},                                            // 3478 createCorrelator
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3480, Set: 316}}},                                             // 3479 createCorrelator
	{Rule: 250, Edges: []Edge{{Kind: Call, Target: 3481, Callee: 182}}},                                            // 3480 createCorrelator
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3482, Set: 317}}},                                             // 3481 createCorrelator
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3483, Set: 318}}},                                             // 3482 createCorrelator
	{Rule: 250, Edges: []Edge{{Kind: Call, Target: 3484, Callee: 224}}},                                            // 3483 createCorrelator
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3485, Set: 33}}},                                              // 3484 createCorrelator
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3486, Set: 319}}},                                             // 3485 createCorrelator
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3487, Set: 119}}},                                             // 3486 createCorrelator
	{Rule: 250, Edges: []Edge{{Kind: Call, Target: 3488, Callee: 251}}},                                            // 3487 createCorrelator
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3489, Set: 42}}},                                              // 3488 createCorrelator
	{Rule: 250, Edges: []Edge{{Kind: Call, Target: 3491, Callee: 251}}},                                            // 3489 createCorrelator
	{Rule: 250, Edges: []Edge{{Kind: Call, Target: 3492, Callee: 183}}},                                            // 3490 createCorrelator
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3490}, {Kind: Step, Target: 3492}}},                             // 3491 createCorrelator
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3496}}},                                                         // 3492 createCorrelator
	{Rule: 250, Edges: []Edge{{Kind: Call, Target: 3495, Callee: 184}}},                                            // 3493 createCorrelator
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3493}}},                                                         // 3494 createCorrelator
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3498}}},                                                         // 3495 createCorrelator
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3494}, {Kind: Step, Target: 3497}}},                             // 3496 createCorrelator
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3500}}},                                                         // 3497 createCorrelator
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3496}}},                                                         // 3498 createCorrelator
	{Rule: 250, Edges: []Edge{{Kind: Call, Target: 3501, Callee: 208}}},                                            // 3499 createCorrelator
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3499}}},                                                         // 3500 createCorrelator
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3502}}},                                                         // 3501 createCorrelator
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3500}, {Kind: Step, Target: 3503}}},                             // 3502 createCorrelator
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 501}}},                                                          // 3503 createCorrelator
	{Rule: 251, Edges: []Edge{{Kind: Accept, Target: 3509, Set: 53}}},                                              // 3504 timeoutAction
	{Rule: 251, Edges: []Edge{{Kind: Accept, Target: 3506, Set: 124}}},                                             // 3505 timeoutAction
	{Rule: 251, Edges: []Edge{{Kind: Accept, Target: 3507, Set: 29}}},                                              // 3506 timeoutAction
	{Rule: 251, Edges: []Edge{{Kind: Call, Target: 3509, Callee: 383}}},                                            // 3507 timeoutAction
	{Rule: 251, Edges: []Edge{{Kind: Step, Target: 3504}, {Kind: Step, Target: 3505}}},                             // 3508 timeoutAction
	{Rule: 251, Edges: []Edge{{Kind: Step, Target: 503}}},                                                          // 3509 timeoutAction
	{Rule: 252, Edges: []Edge{{Kind: Accept, Target: 3511, Set: 102}}},                                             // 3510 createInferencer
	{Rule: 252, Edges: []Edge{{Kind: Call, Target: 3512, Callee: 368}}},                                            // 3511 createInferencer
	{Rule: 252, Edges: []Edge{{Kind: Accept, Target: 3513, Set: 31}}},                                              // 3512 createInferencer
	{Rule: 252, Edges: []Edge{{Kind: Call, Target: 3515, Callee: 178}}},                                            // 3513 createInferencer
	{Rule: 252, Edges: []Edge{{Kind: Call, Target: 3516, Callee: 181}}},                                            // 3514 createInferencer
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 3514}, {Kind: Step, Target: 3516}}},                             // 3515 createInferencer
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 3517}}},                                                         // 3516 createInferencer
	{Rule: 252, Edges: []Edge{{Kind: Accept, Target: 3518, Set: 73}}},                                              // 3517 createInferencer
	{Rule: 252, Edges: []Edge{{Kind: Call, Target: 3519, Callee: 170}}},                                            // 3518 createInferencer
	{Rule: 252, Edges: []Edge{{Kind: Accept, Target: 3520, Set: 320}}},                                             // 3519 createInferencer
	{Rule: 252, Edges: []Edge{{Kind: Accept, Target: 3521, Set: 21}}},                                              // 3520 createInferencer
	{Rule: 252, Edges: []Edge{{Kind: Accept, Target: 3522, Set: 321}}},                                             // 3521 createInferencer
	{Rule: 252, Edges: []Edge{{Kind: Accept, Target: 3523, Set: 266}}},                                             // 3522 createInferencer
	{Rule: 252, Edges: []Edge{{Kind: Call, Target: 3528, Callee: 253}}},                                            // 3523 createInferencer
	{Rule: 252, Edges: []Edge{{Kind: Accept, Target: 3525, Set: 42}}},                                              // 3524 createInferencer
	{Rule: 252, Edges: []Edge{{Kind: Call, Target: 3527, Callee: 253}}},                                            // 3525 createInferencer
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 3524}}},                                                         // 3526 createInferencer
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 3530}}},                                                         // 3527 createInferencer
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 3526}, {Kind: Step, Target: 3529}}},                             // 3528 createInferencer
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 3532}}},                                                         // 3529 createInferencer
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 3528}}},                                                         // 3530 createInferencer
	{Rule: 252, Edges: []Edge{{Kind: Accept, Target: 3533, Set: 42}}},                                              // 3531 createInferencer
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 3531}, {Kind: Step, Target: 3533}}},                             // 3532 createInferencer
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 3534}}},                                                         // 3533 createInferencer
	{Rule: 252, Edges: []Edge{{Kind: Accept, Target: 3535, Set: 267}}},                                             // 3534 createInferencer
	{Rule: 252, Edges: []Edge{{Kind: Accept, Target: 3536, Set: 322}}},                                             // 3535 createInferencer
	{Rule: 252, Edges: []Edge{{Kind: Accept, Target: 3537, Set: 40}}},                                              // 3536 createInferencer
	{Rule: 252, Edges: []Edge{{Kind: Accept, Target: 3538, Set: 266}}},                                             // 3537 createInferencer
	{Rule: 252, Edges: []Edge{{Kind: Call, Target: 3543, Callee: 254}}},                                            // 3538 createInferencer
	{Rule: 252, Edges: []Edge{{Kind: Accept, Target: 3540, Set: 42}}},                                              // 3539 createInferencer
	{Rule: 252, Edges: []Edge{{Kind: Call, Target: 3542, Callee: 254}}},                                            // 3540 createInferencer
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 3539}}},                                                         // 3541 createInferencer
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 3545}}},                                                         // 3542 createInferencer
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 3541}, {Kind: Step, Target: 3544}}},                             // 3543 createInferencer
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 3547}}},                                                         // 3544 createInferencer
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 3543}}},                                                         // 3545 createInferencer
	{Rule: 252, Edges: []Edge{{Kind: Accept, Target: 3548, Set: 42}}},                                              // 3546 createInferencer
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 3546}, {Kind: Step, Target: 3548}}},                             // 3547 createInferencer
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 3549}}},                                                         // 3548 createInferencer
	{Rule: 252, Edges: []Edge{{Kind: Accept, Target: 3551, Set: 267}}},                                             // 3549 createInferencer
	{Rule: 252, Edges: []Edge{{Kind: Call, Target: 3552, Callee: 183}}},                                            // 3550 createInferencer
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 3550}, {Kind: Step, Target: 3552}}},                             // 3551 createInferencer
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 3556}}},                                                         // 3552 createInferencer
	{Rule: 252, Edges: []Edge{{Kind: Call, Target: 3555, Callee: 184}}},                                            // 3553 createInferencer
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 3553}}},                                                         // 3554 createInferencer
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 3558}}},                                                         // 3555 createInferencer
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 3554}, {Kind: Step, Target: 3557}}},                             // 3556 createInferencer
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 3560}}},                                                         // 3557 createInferencer
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 3556}}},                                                         // 3558 createInferencer
	{Rule: 252, Edges: []Edge{{Kind: Call, Target: 3561, Callee: 203}}},                                            // 3559 createInferencer
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 3559}}},                                                         // 3560 createInferencer
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 3562}}},                                                         // 3561 createInferencer
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 3560}, {Kind: Step, Target: 3563}}},                             // 3562 createInferencer
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 505}}},                                                          // 3563 createInferencer
	{Rule: 253, Edges: []Edge{{Kind: Call, Target: 3565, Callee: 254}}},                                            // 3564 tensorInput
	{Rule: 253, Edges: []Edge{{Kind: Accept, Target: 3566, Set: 200}}},                                             // 3565 tensorInput
	{Rule: 253, Edges: []Edge{{Kind: Call, Target: 3567, Callee: 138}}},                                            // 3566 tensorInput
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 507}}},                                                          // 3567 tensorInput
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3569, Set: 21}}},                                              // 3568 tensorDeclaration
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3570, Set: 323}}},                                             // 3569 tensorDeclaration
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3571, Set: 324}}},                                             // 3570 tensorDeclaration
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3572, Set: 47}}},                                              // 3571 tensorDeclaration
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3573, Set: 325}}},                                             // 3572 tensorDeclaration
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3574, Set: 48}}},                                              // 3573 tensorDeclaration
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3583, Set: 245}}},                                             // 3574 tensorDeclaration
	{Rule: 254, Edges: []Edge{{Kind: Call, Target: 3580, Callee: 255}}},                                            // 3575 tensorDeclaration
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3577, Set: 42}}},                                              // 3576 tensorDeclaration
	{Rule: 254, Edges: []Edge{{Kind: Call, Target: 3579, Callee: 255}}},                                            // 3577 tensorDeclaration
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3576}}},                                                         // 3578 tensorDeclaration
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3582}}},                                                         // 3579 tensorDeclaration
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3578}, {Kind: Step, Target: 3581}}},                             // 3580 tensorDeclaration
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3584}}},                                                         // 3581 tensorDeclaration
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3580}}},                                                         // 3582 tensorDeclaration
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3575}, {Kind: Step, Target: 3584}}},                             // 3583 tensorDeclaration
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3585}}},                                                         // 3584 tensorDeclaration
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3586, Set: 246}}},                                             // 3585 tensorDeclaration
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 509}}},                                                          // 3586 tensorDeclaration
	{Rule: 255, Edges: []Edge{{Kind: Call, Target: 3591, Callee: 34}}},                                             // 3587 tensorDimension
	{Rule: 255, Edges: []Edge{{Kind: Accept, Target: 3591, Set: 326}}},                                             // 3588 tensorDimension
	{Rule: 255, Edges: []Edge{{Kind: Accept, Target: 3591, Set: 173}}},                                             // 3589 tensorDimension
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3587}, {Kind: Step, Target: 3588}, {Kind: Step, Target: 3589}}}, // 3590 tensorDimension
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 511}}},                                                          // 3591 tensorDimension
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3593, Set: 103}}},                                             // 3592 createWasm
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3594, Set: 104}}},                                             // 3593 createWasm
	{Rule: 256, Edges: []Edge{{Kind: Call, Target: 3595, Callee: 368}}},                                            // 3594 createWasm
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3596, Set: 31}}},                                              // 3595 createWasm
	{Rule: 256, Edges: []Edge{{Kind: Call, Target: 3598, Callee: 178}}},                                            // 3596 createWasm
	{Rule: 256, Edges: []Edge{{Kind: Call, Target: 3599, Callee: 181}}},                                            // 3597 createWasm
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 3597}, {Kind: Step, Target: 3599}}},                             // 3598 createWasm
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 3600}}},                                                         // 3599 createWasm
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3601, Set: 73}}},                                              // 3600 createWasm
	{Rule: 256, Edges: []Edge{{Kind: Call, Target: 3602, Callee: 170}}},                                            // 3601 createWasm
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3603, Set: 320}}},                                             // 3602 createWasm
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3604, Set: 21}}},                                              // 3603 createWasm
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3605, Set: 86}}},                                              // 3604 createWasm
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3606, Set: 87}}},                                              // 3605 createWasm
	{Rule: 256, Edges: []Edge{{Kind: Call, Target: 3607, Callee: 162}}},                                            // 3606 createWasm
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3608, Set: 86}}},                                              // 3607 createWasm
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3609, Set: 327}}},                                             // 3608 createWasm
	{Rule: 256, Edges: []Edge{{Kind: Call, Target: 3611, Callee: 166}}},                                            // 3609 createWasm
	{Rule: 256, Edges: []Edge{{Kind: Call, Target: 3612, Callee: 183}}},                                            // 3610 createWasm
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 3610}, {Kind: Step, Target: 3612}}},                             // 3611 createWasm
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 3616}}},                                                         // 3612 createWasm
	{Rule: 256, Edges: []Edge{{Kind: Call, Target: 3615, Callee: 184}}},                                            // 3613 createWasm
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 3613}}},                                                         // 3614 createWasm
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 3618}}},                                                         // 3615 createWasm
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 3614}, {Kind: Step, Target: 3617}}},                             // 3616 createWasm
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 3620}}},                                                         // 3617 createWasm
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 3616}}},                                                         // 3618 createWasm
	{Rule: 256, Edges: []Edge{{Kind: Call, Target: 3621, Callee: 210}}},                                            // 3619 createWasm
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 3619}}},                                                         // 3620 createWasm
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 3622}}},                                                         // 3621 createWasm
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 3620}, {Kind: Step, Target: 3623}}},                             // 3622 createWasm
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 3628}}},                                                         // 3623 createWasm
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3625, Set: 33}}},                                              // 3624 createWasm
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3626, Set: 328}}},                                             // 3625 createWasm
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3627, Set: 137}}},                                             // 3626 createWasm
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3629, Set: 329}}},                                             // 3627 createWasm
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 3624}, {Kind: Step, Target: 3629}}},                             // 3628 createWasm
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 3634}}},                                                         // 3629 createWasm
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3631, Set: 33}}},                                              // 3630 createWasm
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3632, Set: 330}}},                                             // 3631 createWasm
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3633, Set: 290}}},                                             // 3632 createWasm
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3635, Set: 294}}},                                             // 3633 createWasm
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 3630}, {Kind: Step, Target: 3635}}},                             // 3634 createWasm
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 513}}},                                                          // 3635 createWasm
	{Rule: 257, Edges: []Edge{{Kind: Accept, Target: 3637, Set: 329}}},                                             // 3636 resetWasm
	{Rule: 257, Edges: []Edge{{Kind: Accept, Target: 3638, Set: 103}}},                                             // 3637 resetWasm
	{Rule: 257, Edges: []Edge{{Kind: Accept, Target: 3639, Set: 104}}},                                             // 3638 resetWasm
	{Rule: 257, Edges: []Edge{{Kind: Call, Target: 3640, Callee: 392}}},                                            // 3639 resetWasm
	{Rule: 257, Edges: []Edge{{Kind: Accept, Target: 3644, Set: 137}}},                                             // 3640 resetWasm
	{Rule: 257, Edges: []Edge{{Kind: Accept, Target: 3642, Set: 38}}},                                              // 3641 resetWasm
	{Rule: 257, Edges: []Edge{{Kind: Accept, Target: 3643, Set: 4}}},                                               // 3642 resetWasm
	{Rule: 257, Edges: []Edge{{Kind: Call, Target: 3645, Callee: 399}}},                                            // 3643 resetWasm
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3641}, {Kind: Step, Target: 3645}}},                             // 3644 resetWasm
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3646}}},                                                         // 3645 resetWasm
	{Rule: 257, Edges: []Edge{{Kind: Accept, Target: 3663, Set: 39}}},                                              // 3646 resetWasm
	{Rule: 257, Edges: []Edge{{Kind: Accept, Target: 3664, Set: 272}}},                                             // 3647 resetWasm
	{Rule: 257, Edges: []Edge{{Kind: Accept, Target: 3649, Set: 277}}},                                             // 3648 resetWasm
	{Rule: 257, Edges: []Edge{{Kind: Accept, Target: 3664, Set: 331}}},                                             // 3649 resetWasm
	{Rule: 257, Edges: []Edge{{Kind: Accept, Target: 3651, Set: 128}}},                                             // 3650 resetWasm
	{Rule: 257, Edges: []Edge{{Kind: Accept, Target: 3652, Set: 332}}},                                             // 3651 resetWasm
	{Rule: 257, Edges: []Edge{{Kind: Accept, Target: 3653, Set: 266}}},                                             // 3652 resetWasm
	{Rule: 257, Edges: []Edge{{Kind: Call, Target: 3658, Callee: 258}}},                                            // 3653 resetWasm
	{Rule: 257, Edges: []Edge{{Kind: Accept, Target: 3655, Set: 42}}},                                              // 3654 resetWasm
	{Rule: 257, Edges: []Edge{{Kind: Call, Target: 3657, Callee: 258}}},                                            // 3655 resetWasm
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3654}}},                                                         // 3656 resetWasm
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3660}}},                                                         // 3657 resetWasm
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3656}, {Kind: Step, Target: 3659}}},                             // 3658 resetWasm
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3661}}},                                                         // 3659 resetWasm
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3658}}},                                                         // 3660 resetWasm
	{Rule: 257, Edges: []Edge{{Kind: Accept, Target: 3662, Set: 267}}},                                             // 3661 resetWasm
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3664}}},                                                         // 3662 resetWasm
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3647}, {Kind: Step, Target: 3648}, {Kind: Step, Target: 3650}}}, // 3663 resetWasm
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 515}}},                                                          // 3664 resetWasm
	{Rule: 258, Edges: []Edge{{Kind: Call, Target: 3666, Callee: 371}}},                                            // 3665 branchValue
	{Rule: 258, Edges: []Edge{{Kind: Accept, Target: 3667, Set: 200}}},                                             // 3666 branchValue
	{Rule: 258, Edges: []Edge{{Kind: Call, Target: 3668, Callee: 259}}},                                            // 3667 branchValue
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 517}}},                                                          // 3668 branchValue
	{Rule: 259, Edges: []Edge{{Kind: Accept, Target: 3670, Set: 333}}},                                             // 3669 signedLiteral
	{Rule: 259, Edges: []Edge{{Kind: Call, Target: 3673, Callee: 260}}},                                            // 3670 signedLiteral
	{Rule: 259, Edges: []Edge{{Kind: Call, Target: 3673, Callee: 169}}},                                            // 3671 signedLiteral
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3669}, {Kind: Step, Target: 3671}}},                             // 3672 signedLiteral
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 519}}},                                                          // 3673 signedLiteral
	{Rule: 260, Edges: []Edge{{Kind: Accept, Target: 3675, Set: 24}}},                                              // 3674 number
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 521}}},                                                          // 3675 number
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3677, Set: 184}}},                                             // 3676 createGenerator
	{Rule: 261, Edges: []Edge{{Kind: Call, Target: 3678, Callee: 368}}},                                            // 3677 createGenerator
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3679, Set: 73}}},                                              // 3678 createGenerator
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3680, Set: 136}}},                                             // 3679 createGenerator
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3681, Set: 137}}},                                             // 3680 createGenerator
	{Rule: 261, Edges: []Edge{{Kind: Call, Target: 3682, Callee: 383}}},                                            // 3681 createGenerator
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3683, Set: 283}}},                                             // 3682 createGenerator
	{Rule: 261, Edges: []Edge{{Kind: Call, Target: 3685, Callee: 164}}},                                            // 3683 createGenerator
	{Rule: 261, Edges: []Edge{{Kind: Call, Target: 3686, Callee: 183}}},                                            // 3684 createGenerator
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3684}, {Kind: Step, Target: 3686}}},                             // 3685 createGenerator
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3688}}},                                                         // 3686 createGenerator
	{Rule: 261, Edges: []Edge{{Kind: Call, Target: 3689, Callee: 208}}},                                            // 3687 createGenerator
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3687}}},                                                         // 3688 createGenerator
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3690}}},                                                         // 3689 createGenerator
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3688}, {Kind: Step, Target: 3691}}},                             // 3690 createGenerator
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 523}}},                                                          // 3691 createGenerator
	{Rule: 262, Edges: []Edge{{Kind: Accept, Target: 3693, Set: 184}}},                                             // 3692 alterGenerator
	{Rule: 262, Edges: []Edge{{Kind: Call, Target: 3694, Callee: 393}}},                                            // 3693 alterGenerator
	{Rule: 262, Edges: []Edge{{Kind: Call, Target: 3699, Callee: 263}}},                                            // 3694 alterGenerator
	{Rule: 262, Edges: []Edge{{Kind: Accept, Target: 3696, Set: 42}}},                                              // 3695 alterGenerator
	{Rule: 262, Edges: []Edge{{Kind: Call, Target: 3698, Callee: 263}}},                                            // 3696 alterGenerator
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3695}}},                                                         // 3697 alterGenerator
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3701}}},                                                         // 3698 alterGenerator
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3697}, {Kind: Step, Target: 3700}}},                             // 3699 alterGenerator
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 525}}},                                                          // 3700 alterGenerator
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3699}}},                                                         // 3701 alterGenerator
	{Rule: 263, Edges: []Edge{{Kind: Accept, Target: 3703, Set: 16}}},                                              // 3702 generatorOperation
	{Rule: 263, Edges: []Edge{{Kind: Accept, Target: 3704, Set: 136}}},                                             // 3703 generatorOperation
	{Rule: 263, Edges: []Edge{{Kind: Accept, Target: 3705, Set: 137}}},                                             // 3704 generatorOperation
	{Rule: 263, Edges: []Edge{{Kind: Call, Target: 3719, Callee: 383}}},                                            // 3705 generatorOperation
	{Rule: 263, Edges: []Edge{{Kind: Accept, Target: 3707, Set: 16}}},                                              // 3706 generatorOperation
	{Rule: 263, Edges: []Edge{{Kind: Accept, Target: 3708, Set: 283}}},                                             // 3707 generatorOperation
	{Rule: 263, Edges: []Edge{{Kind: Call, Target: 3719, Callee: 164}}},                                            // 3708 generatorOperation
	{Rule: 263, Edges: []Edge{{Kind: Accept, Target: 3710, Set: 16}}},                                              // 3709 generatorOperation
	{Rule: 263, Edges: []Edge{{Kind: Call, Target: 3719, Callee: 183}}},                                            // 3710 generatorOperation
	{Rule: 263, Edges: []Edge{{Kind: Accept, Target: 3712, Set: 296}}},                                             // 3711 generatorOperation
	{Rule: 263, Edges: []Edge{{Kind: Accept, Target: 3713, Set: 297}}},                                             // 3712 generatorOperation
	{Rule: 263, Edges: []Edge{{Kind: Call, Target: 3719, Callee: 213}}},                                            // 3713 generatorOperation
	{Rule: 263, Edges: []Edge{{Kind: Accept, Target: 3715, Set: 53}}},                                              // 3714 generatorOperation
	{Rule: 263, Edges: []Edge{{Kind: Accept, Target: 3716, Set: 297}}},                                             // 3715 generatorOperation
	{Rule: 263, Edges: []Edge{{Kind: Accept, Target: 3717, Set: 29}}},                                              // 3716 generatorOperation
	{Rule: 263, Edges: []Edge{{Kind: Call, Target: 3719, Callee: 383}}},                                            // 3717 generatorOperation
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 3702}, {Kind: Step, Target: 3706}, {Kind: Step, Target: 3709}, {Kind: Step, Target: 3711}, {Kind: Step, Target: 3714}}}, // 3718 generatorOperation
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 527}}},                                                          // 3719 generatorOperation
	{Rule: 264, Edges: []Edge{{Kind: Call, Target: 3722, Callee: 310}}},                                            // 3720 createIngestor
	{Rule: 264, Edges: []Edge{{Kind: Step, Target: 3720}, {Kind: Step, Target: 3722}}},                             // 3721 createIngestor
	{Rule: 264, Edges: []Edge{{Kind: Step, Target: 3723}}},                                                         // 3722 createIngestor
	{Rule: 264, Edges: []Edge{{Kind: Accept, Target: 3724, Set: 176}}},                                             // 3723 createIngestor
	{Rule: 264, Edges: []Edge{{Kind: Call, Target: 3725, Callee: 368}}},                                            // 3724 createIngestor
	{Rule: 264, Edges: []Edge{{Kind: Accept, Target: 3726, Set: 31}}},                                              // 3725 createIngestor
	{Rule: 264, Edges: []Edge{{Kind: Call, Target: 3728, Callee: 267}}},                                            // 3726 createIngestor
	{Rule: 264, Edges: []Edge{{Kind: Call, Target: 3729, Callee: 272}}},                                            // 3727 createIngestor
	{Rule: 264, Edges: []Edge{{Kind: Step, Target: 3727}, {Kind: Step, Target: 3729}}},                             // 3728 createIngestor
	{Rule: 264, Edges: []Edge{{Kind: Step, Target: 3731}}},                                                         // 3729 createIngestor
	{Rule: 264, Edges: []Edge{{Kind: Call, Target: 3732, Callee: 181}}},                                            // 3730 createIngestor
	{Rule: 264, Edges: []Edge{{Kind: Step, Target: 3730}, {Kind: Step, Target: 3732}}},                             // 3731 createIngestor
	{Rule: 264, Edges: []Edge{{Kind: Step, Target: 3734}}},                                                         // 3732 createIngestor
	{Rule: 264, Edges: []Edge{{Kind: Call, Target: 3735, Callee: 205}}},                                            // 3733 createIngestor
	{Rule: 264, Edges: []Edge{{Kind: Step, Target: 3733}}},                                                         // 3734 createIngestor
	{Rule: 264, Edges: []Edge{{Kind: Step, Target: 3736}}},                                                         // 3735 createIngestor
	{Rule: 264, Edges: []Edge{{Kind: Step, Target: 3734}, {Kind: Step, Target: 3737}}},                             // 3736 createIngestor
	{Rule: 264, Edges: []Edge{{Kind: Step, Target: 3739}}},                                                         // 3737 createIngestor
	{Rule: 264, Edges: []Edge{{Kind: Call, Target: 3740, Callee: 265}}},                                            // 3738 createIngestor
	{Rule: 264, Edges: []Edge{{Kind: Step, Target: 3738}, {Kind: Step, Target: 3740}}},                             // 3739 createIngestor
	{Rule: 264, Edges: []Edge{{Kind: Step, Target: 529}}},                                                          // 3740 createIngestor
	{Rule: 265, Edges: []Edge{{Kind: Accept, Target: 3742, Set: 33}}},                                              // 3741 ingestError
	{Rule: 265, Edges: []Edge{{Kind: Accept, Target: 3743, Set: 293}}},                                             // 3742 ingestError
	{Rule: 265, Edges: []Edge{{Kind: Accept, Target: 3747, Set: 290}}},                                             // 3743 ingestError
	{Rule: 265, Edges: []Edge{{Kind: Accept, Target: 3748, Set: 291}}},                                             // 3744 ingestError
	{Rule: 265, Edges: []Edge{{Kind: Accept, Target: 3748, Set: 292}}},                                             // 3745 ingestError
	{Rule: 265, Edges: []Edge{{Kind: Call, Target: 3748, Callee: 266}}},                                            // 3746 ingestError
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3744}, {Kind: Step, Target: 3745}, {Kind: Step, Target: 3746}}}, // 3747 ingestError
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 531}}},                                                          // 3748 ingestError
	{Rule: 266, Edges: []Edge{{Kind: Accept, Target: 3750, Set: 124}}},                                             // 3749 generalRoute
	{Rule: 266, Edges: []Edge{{Kind: Accept, Target: 3751, Set: 29}}},                                              // 3750 generalRoute
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3761, Callee: 383}}},                                            // 3751 generalRoute
	{Rule: 266, Edges: []Edge{{Kind: Accept, Target: 3753, Set: 16}}},                                              // 3752 generalRoute
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3758, Callee: 201}}},                                            // 3753 generalRoute
	{Rule: 266, Edges: []Edge{{Kind: Accept, Target: 3755, Set: 42}}},                                              // 3754 generalRoute
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3757, Callee: 201}}},                                            // 3755 generalRoute
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 3754}}},                                                         // 3756 generalRoute
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 3760}}},                                                         // 3757 generalRoute
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 3756}, {Kind: Step, Target: 3759}}},                             // 3758 generalRoute
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 3762}}},                                                         // 3759 generalRoute
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 3758}}},                                                         // 3760 generalRoute
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 3752}, {Kind: Step, Target: 3762}}},                             // 3761 generalRoute
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 533}}},                                                          // 3762 generalRoute
	{Rule: 267, Edges: []Edge{{Kind: Call, Target: 3766, Callee: 273}}},                                            // 3763 ingestOrigin
	{Rule: 267, Edges: []Edge{{Kind: Call, Target: 3766, Callee: 279}}},                                            // 3764 ingestOrigin
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 3763}, {Kind: Step, Target: 3764}}},                             // 3765 ingestOrigin
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 3768}}},                                                         // 3766 ingestOrigin
	{Rule: 267, Edges: []Edge{{Kind: Call, Target: 3769, Callee: 308}}},                                            // 3767 ingestOrigin
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 3767}, {Kind: Step, Target: 3769}}},                             // 3768 ingestOrigin
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 3770}}},                                                         // 3769 ingestOrigin
	{Rule: 267, Edges: []Edge{{Kind: Call, Target: 3771, Callee: 268}}},                                            // 3770 ingestOrigin
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 3777}}},                                                         // 3771 ingestOrigin
	{Rule: 267, Edges: []Edge{{Kind: Call, Target: 3774, Callee: 296}}},                                            // 3772 ingestOrigin
	{Rule: 267, Edges: []Edge{{Kind: Call, Target: 3775, Callee: 308}}},                                            // 3773 ingestOrigin
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 3773}, {Kind: Step, Target: 3775}}},                             // 3774 ingestOrigin
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 3777}}},                                                         // 3775 ingestOrigin
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 3765}, {Kind: Step, Target: 3772}}},                             // 3776 ingestOrigin
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 535}}},                                                          // 3777 ingestOrigin
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3814, Set: 334}}},                                             // 3778 decoding
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3780, Set: 73}}},                                              // 3779 decoding
	{Rule: 268, Edges: []Edge{{Kind: Call, Target: 3815, Callee: 376}}},                                            // 3780 decoding
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3783, Set: 68}}},                                              // 3781 decoding
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3784, Set: 335}}},                                             // 3782 decoding
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 3782}, {Kind: Step, Target: 3784}}},                             // 3783 decoding
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 3785}}},                                                         // 3784 decoding
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3786, Set: 41}}},                                              // 3785 decoding
	{Rule: 268, Edges: []Edge{{Kind: Call, Target: 3791, Callee: 269}}},                                            // 3786 decoding
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3788, Set: 42}}},                                              // 3787 decoding
	{Rule: 268, Edges: []Edge{{Kind: Call, Target: 3790, Callee: 269}}},                                            // 3788 decoding
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 3787}}},                                                         // 3789 decoding
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 3793}}},                                                         // 3790 decoding
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 3789}, {Kind: Step, Target: 3792}}},                             // 3791 decoding
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 3795}}},                                                         // 3792 decoding
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 3791}}},                                                         // 3793 decoding
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3796, Set: 42}}},                                              // 3794 decoding
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 3794}, {Kind: Step, Target: 3796}}},                             // 3795 decoding
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 3797}}},                                                         // 3796 decoding
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3798, Set: 43}}},                                              // 3797 decoding
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 3815}}},                                                         // 3798 decoding
	{Rule: 268, Edges: []Edge{{Kind: Call, Target: 3800, Callee: 57}}},                                             // 3799 decoding
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3801, Set: 41}}},                                              // 3800 decoding
	{Rule: 268, Edges: []Edge{{Kind: Call, Target: 3806, Callee: 270}}},                                            // 3801 decoding
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3803, Set: 42}}},                                              // 3802 decoding
	{Rule: 268, Edges: []Edge{{Kind: Call, Target: 3805, Callee: 270}}},                                            // 3803 decoding
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 3802}}},                                                         // 3804 decoding
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 3808}}},                                                         // 3805 decoding
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 3804}, {Kind: Step, Target: 3807}}},                             // 3806 decoding
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 3810}}},                                                         // 3807 decoding
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 3806}}},                                                         // 3808 decoding
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3811, Set: 42}}},                                              // 3809 decoding
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 3809}, {Kind: Step, Target: 3811}}},                             // 3810 decoding
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 3812}}},                                                         // 3811 decoding
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3813, Set: 43}}},                                              // 3812 decoding
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 3815}}},                                                         // 3813 decoding
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 3779}, {Kind: Step, Target: 3781}, {Kind: Step, Target: 3799}}}, // 3814 decoding
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 537}}},                                                          // 3815 decoding
	{Rule: 269, Edges: []Edge{{Kind: Call, Target: 3817, Callee: 370}}},                                            // 3816 placedField
	{Rule: 269, Edges: []Edge{{Kind: Call, Target: 3821, Callee: 32}}},                                             // 3817 placedField
	{Rule: 269, Edges: []Edge{{Kind: Call, Target: 3820, Callee: 271}}},                                            // 3818 placedField
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3818}}},                                                         // 3819 placedField
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3823}}},                                                         // 3820 placedField
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3819}, {Kind: Step, Target: 3822}}},                             // 3821 placedField
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3831}}},                                                         // 3822 placedField
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3821}}},                                                         // 3823 placedField
	{Rule: 269, Edges: []Edge{{Kind: Call, Target: 3828, Callee: 40}}},                                             // 3824 placedField
	{Rule: 269, Edges: []Edge{{Kind: Call, Target: 3827, Callee: 271}}},                                            // 3825 placedField
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3825}}},                                                         // 3826 placedField
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3830}}},                                                         // 3827 placedField
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3826}, {Kind: Step, Target: 3829}}},                             // 3828 placedField
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3832}}},                                                         // 3829 placedField
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3828}}},                                                         // 3830 placedField
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3824}, {Kind: Step, Target: 3832}}},                             // 3831 placedField
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 539}}},                                                          // 3832 placedField
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3834, Callee: 370}}},                                            // 3833 decodedField
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3838, Callee: 32}}},                                             // 3834 decodedField
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3837, Callee: 271}}},                                            // 3835 decodedField
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3835}}},                                                         // 3836 decodedField
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3840}}},                                                         // 3837 decodedField
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3836}, {Kind: Step, Target: 3839}}},                             // 3838 decodedField
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 541}}},                                                          // 3839 decodedField
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3838}}},                                                         // 3840 decodedField
	{Rule: 271, Edges: []Edge{{Kind: Accept, Target: 3846, Set: 44}}},                                              // 3841 fieldOption
	{Rule: 271, Edges: []Edge{{Kind: Accept, Target: 3846, Set: 45}}},                                              // 3842 fieldOption
	{Rule: 271, Edges: []Edge{{Kind: Accept, Target: 3844, Set: 89}}},                                              // 3843 fieldOption
	{Rule: 271, Edges: []Edge{{Kind: Call, Target: 3846, Callee: 64}}},                                             // 3844 fieldOption
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 3841}, {Kind: Step, Target: 3842}, {Kind: Step, Target: 3843}}}, // 3845 fieldOption
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 543}}},                                                          // 3846 fieldOption
	{Rule: 272, Edges: []Edge{{Kind: Accept, Target: 3851, Set: 140}}},                                             // 3847 timestamp
	{Rule: 272, Edges: []Edge{{Kind: Accept, Target: 3852, Set: 20}}},                                              // 3848 timestamp
	{Rule: 272, Edges: []Edge{{Kind: Accept, Target: 3850, Set: 19}}},                                              // 3849 timestamp
	{Rule: 272, Edges: []Edge{{Kind: Call, Target: 3852, Callee: 371}}},                                            // 3850 timestamp
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3848}, {Kind: Step, Target: 3849}}},                             // 3851 timestamp
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 545}}},                                                          // 3852 timestamp
	{Rule: 273, Edges: []Edge{{Kind: Call, Target: 3869, Callee: 274}}},                                            // 3853 ingestSource
	{Rule: 273, Edges: []Edge{{Kind: Call, Target: 3869, Callee: 277}}},                                            // 3854 ingestSource
	{Rule: 273, Edges: []Edge{{Kind: Call, Target: 3869, Callee: 278}}},                                            // 3855 ingestSource
	{Rule: 273, Edges: []Edge{{Kind: Call, Target: 3869, Callee: 281}}},                                            // 3856 ingestSource
	{Rule: 273, Edges: []Edge{{Kind: Call, Target: 3869, Callee: 284}}},                                            // 3857 ingestSource
	{Rule: 273, Edges: []Edge{{Kind: Call, Target: 3869, Callee: 285}}},                                            // 3858 ingestSource
	{Rule: 273, Edges: []Edge{{Kind: Call, Target: 3869, Callee: 286}}},                                            // 3859 ingestSource
	{Rule: 273, Edges: []Edge{{Kind: Call, Target: 3869, Callee: 287}}},                                            // 3860 ingestSource
	{Rule: 273, Edges: []Edge{{Kind: Call, Target: 3869, Callee: 288}}},                                            // 3861 ingestSource
	{Rule: 273, Edges: []Edge{{Kind: Call, Target: 3869, Callee: 292}}},                                            // 3862 ingestSource
	{Rule: 273, Edges: []Edge{{Kind: Call, Target: 3869, Callee: 293}}},                                            // 3863 ingestSource
	{Rule: 273, Edges: []Edge{{Kind: Call, Target: 3869, Callee: 294}}},                                            // 3864 ingestSource
	{Rule: 273, Edges: []Edge{{Kind: Call, Target: 3869, Callee: 295}}},                                            // 3865 ingestSource
	{Rule: 273, Edges: []Edge{{Kind: Call, Target: 3869, Callee: 289}}},                                            // 3866 ingestSource
	{Rule: 273, Edges: []Edge{{Kind: Call, Target: 3869, Callee: 290}}},                                            // 3867 ingestSource
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3853}, {Kind: Step, Target: 3854}, {Kind: Step, Target: 3855}, {Kind: Step, Target: 3856}, {Kind: Step, Target: 3857}, {Kind: Step, Target: 3858}, {Kind: Step, Target: 3859}, {Kind: Step, Target: 3860}, {Kind: Step, Target: 3861}, {Kind: Step, Target: 3862}, {Kind: Step, Target: 3863}, {Kind: Step, Target: 3864}, {Kind: Step, Target: 3865}, {Kind: Step, Target: 3866}, {Kind: Step, Target: 3867}}}, // 3868 ingestSource
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 547}}},                                                                                      // 3869 ingestSource
	{Rule: 274, Edges: []Edge{{Kind: Accept, Target: 3871, Set: 141}}},                                                                         // 3870 kafkaSource
	{Rule: 274, Edges: []Edge{{Kind: Call, Target: 3872, Callee: 378}}},                                                                        // 3871 kafkaSource
	{Rule: 274, Edges: []Edge{{Kind: Accept, Target: 3873, Set: 336}}},                                                                         // 3872 kafkaSource
	{Rule: 274, Edges: []Edge{{Kind: Call, Target: 3878, Callee: 168}}},                                                                        // 3873 kafkaSource
	{Rule: 274, Edges: []Edge{{Kind: Accept, Target: 3875, Set: 42}}},                                                                          // 3874 kafkaSource
	{Rule: 274, Edges: []Edge{{Kind: Call, Target: 3877, Callee: 168}}},                                                                        // 3875 kafkaSource
	{Rule: 274, Edges: []Edge{{Kind: Step, Target: 3874}}},                                                                                     // 3876 kafkaSource
	{Rule: 274, Edges: []Edge{{Kind: Step, Target: 3880}}},                                                                                     // 3877 kafkaSource
	{Rule: 274, Edges: []Edge{{Kind: Step, Target: 3876}, {Kind: Step, Target: 3879}}},                                                         // 3878 kafkaSource
	{Rule: 274, Edges: []Edge{{Kind: Step, Target: 3881}}},                                                                                     // 3879 kafkaSource
	{Rule: 274, Edges: []Edge{{Kind: Step, Target: 3878}}},                                                                                     // 3880 kafkaSource
	{Rule: 274, Edges: []Edge{{Kind: Accept, Target: 3882, Set: 305}}},                                                                         // 3881 kafkaSource
	{Rule: 274, Edges: []Edge{{Kind: Accept, Target: 3883, Set: 139}}},                                                                         // 3882 kafkaSource
	{Rule: 274, Edges: []Edge{{Kind: Call, Target: 3885, Callee: 276}}},                                                                        // 3883 kafkaSource
	{Rule: 274, Edges: []Edge{{Kind: Call, Target: 3886, Callee: 298}}},                                                                        // 3884 kafkaSource
	{Rule: 274, Edges: []Edge{{Kind: Step, Target: 3884}, {Kind: Step, Target: 3886}}},                                                         // 3885 kafkaSource
	{Rule: 274, Edges: []Edge{{Kind: Step, Target: 3888}}},                                                                                     // 3886 kafkaSource
	{Rule: 274, Edges: []Edge{{Kind: Call, Target: 3889, Callee: 275}}},                                                                        // 3887 kafkaSource
	{Rule: 274, Edges: []Edge{{Kind: Step, Target: 3887}, {Kind: Step, Target: 3889}}},                                                         // 3888 kafkaSource
	{Rule: 274, Edges: []Edge{{Kind: Step, Target: 3892}}},                                                                                     // 3889 kafkaSource
	{Rule: 274, Edges: []Edge{{Kind: Accept, Target: 3891, Set: 61}}},                                                                          // 3890 kafkaSource
	{Rule: 274, Edges: []Edge{{Kind: Call, Target: 3893, Callee: 299}}},                                                                        // 3891 kafkaSource
	{Rule: 274, Edges: []Edge{{Kind: Step, Target: 3890}, {Kind: Step, Target: 3893}}},                                                         // 3892 kafkaSource
	{Rule: 274, Edges: []Edge{{Kind: Step, Target: 549}}},                                                                                      // 3893 kafkaSource
	{Rule: 275, Edges: []Edge{{Kind: Accept, Target: 3895, Set: 33}}},                                                                          // 3894 tombstoneRule
	{Rule: 275, Edges: []Edge{{Kind: Accept, Target: 3896, Set: 337}}},                                                                         // 3895 tombstoneRule
	{Rule: 275, Edges: []Edge{{Kind: Accept, Target: 3897, Set: 338}}},                                                                         // 3896 tombstoneRule
	{Rule: 275, Edges: []Edge{{Kind: Step, Target: 551}}},                                                                                      // 3897 tombstoneRule
	{Rule: 276, Edges: []Edge{{Kind: Accept, Target: 3899, Set: 339}}},                                                                         // 3898 kafkaOffset
	{Rule: 276, Edges: []Edge{{Kind: Accept, Target: 3900, Set: 307}}},                                                                         // 3899 kafkaOffset
	{Rule: 276, Edges: []Edge{{Kind: Call, Target: 3903, Callee: 168}}},                                                                        // 3900 kafkaOffset
	{Rule: 276, Edges: []Edge{{Kind: Accept, Target: 3903, Set: 4}}},                                                                           // 3901 kafkaOffset
	{Rule: 276, Edges: []Edge{{Kind: Step, Target: 3898}, {Kind: Step, Target: 3901}}},                                                         // 3902 kafkaOffset
	{Rule: 276, Edges: []Edge{{Kind: Step, Target: 553}}},                                                                                      // 3903 kafkaOffset
	{Rule: 277, Edges: []Edge{{Kind: Accept, Target: 3905, Set: 142}}},                                                                         // 3904 natsSource
	{Rule: 277, Edges: []Edge{{Kind: Call, Target: 3906, Callee: 378}}},                                                                        // 3905 natsSource
	{Rule: 277, Edges: []Edge{{Kind: Accept, Target: 3907, Set: 340}}},                                                                         // 3906 natsSource
	{Rule: 277, Edges: []Edge{{Kind: Call, Target: 3908, Callee: 168}}},                                                                        // 3907 natsSource
	{Rule: 277, Edges: []Edge{{Kind: Accept, Target: 3909, Set: 341}}},                                                                         // 3908 natsSource
	{Rule: 277, Edges: []Edge{{Kind: Accept, Target: 3910, Set: 307}}},                                                                         // 3909 natsSource
	{Rule: 277, Edges: []Edge{{Kind: Call, Target: 3912, Callee: 168}}},                                                                        // 3910 natsSource
	{Rule: 277, Edges: []Edge{{Kind: Call, Target: 3913, Callee: 298}}},                                                                        // 3911 natsSource
	{Rule: 277, Edges: []Edge{{Kind: Step, Target: 3911}, {Kind: Step, Target: 3913}}},                                                         // 3912 natsSource
	{Rule: 277, Edges: []Edge{{Kind: Step, Target: 3916}}},                                                                                     // 3913 natsSource
	{Rule: 277, Edges: []Edge{{Kind: Accept, Target: 3915, Set: 61}}},                                                                          // 3914 natsSource
	{Rule: 277, Edges: []Edge{{Kind: Call, Target: 3917, Callee: 306}}},                                                                        // 3915 natsSource
	{Rule: 277, Edges: []Edge{{Kind: Step, Target: 3914}, {Kind: Step, Target: 3917}}},                                                         // 3916 natsSource
	{Rule: 277, Edges: []Edge{{Kind: Step, Target: 555}}},                                                                                      // 3917 natsSource
	{Rule: 278, Edges: []Edge{{Kind: Accept, Target: 3919, Set: 109}}},                                                                         // 3918 endpointSource
	{Rule: 278, Edges: []Edge{{Kind: Call, Target: 3922, Callee: 380}}},                                                                        // 3919 endpointSource
	{Rule: 278, Edges: []Edge{{Kind: Accept, Target: 3921, Set: 61}}},                                                                          // 3920 endpointSource
	{Rule: 278, Edges: []Edge{{Kind: Call, Target: 3923, Callee: 280}}},                                                                        // 3921 endpointSource
	{Rule: 278, Edges: []Edge{{Kind: Step, Target: 3920}, {Kind: Step, Target: 3923}}},                                                         // 3922 endpointSource
	{Rule: 278, Edges: []Edge{{Kind: Step, Target: 557}}},                                                                                      // 3923 endpointSource
	{Rule: 279, Edges: []Edge{{Kind: Accept, Target: 3925, Set: 109}}},                                                                         // 3924 pathSource
	{Rule: 279, Edges: []Edge{{Kind: Call, Target: 3928, Callee: 76}}},                                                                         // 3925 pathSource
	{Rule: 279, Edges: []Edge{{Kind: Accept, Target: 3927, Set: 33}}},                                                                          // 3926 pathSource
	{Rule: 279, Edges: []Edge{{Kind: Call, Target: 3929, Callee: 379}}},                                                                        // 3927 pathSource
	{Rule: 279, Edges: []Edge{{Kind: Step, Target: 3926}, {Kind: Step, Target: 3929}}},                                                         // 3928 pathSource
	{Rule: 279, Edges: []Edge{{Kind: Step, Target: 3931}}},                                                                                     // 3929 pathSource
	{Rule: 279, Edges: []Edge{{Kind: Call, Target: 3932, Callee: 73}}},                                                                         // 3930 pathSource
	{Rule: 279, Edges: []Edge{{Kind: Step, Target: 3930}, {Kind: Step, Target: 3932}}},                                                         // 3931 pathSource
	{Rule: 279, Edges: []Edge{{Kind: Step, Target: 3935}}},                                                                                     // 3932 pathSource
	{Rule: 279, Edges: []Edge{{Kind: Accept, Target: 3934, Set: 61}}},                                                                          // 3933 pathSource
	{Rule: 279, Edges: []Edge{{Kind: Call, Target: 3936, Callee: 280}}},                                                                        // 3934 pathSource
	{Rule: 279, Edges: []Edge{{Kind: Step, Target: 3933}, {Kind: Step, Target: 3936}}},                                                         // 3935 pathSource
	{Rule: 279, Edges: []Edge{{Kind: Step, Target: 559}}},                                                                                      // 3936 pathSource
	{Rule: 280, Edges: []Edge{{Kind: Call, Target: 3946, Callee: 306}}},                                                                        // 3937 endpointMode
	{Rule: 280, Edges: []Edge{{Kind: Accept, Target: 3940, Set: 287}}},                                                                         // 3938 endpointMode
	{Rule: 280, Edges: []Edge{{Kind: Call, Target: 3941, Callee: 199}}},                                                                        // 3939 endpointMode
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3939}, {Kind: Step, Target: 3941}}},                                                         // 3940 endpointMode
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3943}}},                                                                                     // 3941 endpointMode
	{Rule: 280, Edges: []Edge{{Kind: Call, Target: 3944, Callee: 197}}},                                                                        // 3942 endpointMode
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3942}, {Kind: Step, Target: 3944}}},                                                         // 3943 endpointMode
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3946}}},                                                                                     // 3944 endpointMode
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3937}, {Kind: Step, Target: 3938}}},                                                         // 3945 endpointMode
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 561}}},                                                                                      // 3946 endpointMode
	{Rule: 281, Edges: []Edge{{Kind: Accept, Target: 3948, Set: 110}}},                                                                         // 3947 httpSource
	{Rule: 281, Edges: []Edge{{Kind: Call, Target: 3949, Callee: 378}}},                                                                        // 3948 httpSource
	{Rule: 281, Edges: []Edge{{Kind: Accept, Target: 3950, Set: 342}}},                                                                         // 3949 httpSource
	{Rule: 281, Edges: []Edge{{Kind: Call, Target: 3952, Callee: 164}}},                                                                        // 3950 httpSource
	{Rule: 281, Edges: []Edge{{Kind: Call, Target: 3953, Callee: 282}}},                                                                        // 3951 httpSource
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 3951}, {Kind: Step, Target: 3953}}},                                                         // 3952 httpSource
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 3955}}},                                                                                     // 3953 httpSource
	{Rule: 281, Edges: []Edge{{Kind: Call, Target: 3956, Callee: 283}}},                                                                        // 3954 httpSource
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 3954}, {Kind: Step, Target: 3956}}},                                                         // 3955 httpSource
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 563}}},                                                                                      // 3956 httpSource
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 3958, Set: 343}}},                                                                         // 3957 nextPage
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 3966, Set: 344}}},                                                                         // 3958 nextPage
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 3967, Set: 79}}},                                                                          // 3959 nextPage
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 3961, Set: 82}}},                                                                          // 3960 nextPage
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 3964, Set: 21}}},                                                                          // 3961 nextPage
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 3963, Set: 89}}},                                                                          // 3962 nextPage
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 3965, Set: 21}}},                                                                          // 3963 nextPage
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 3962}, {Kind: Step, Target: 3965}}},                                                         // 3964 nextPage
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 3967}}},                                                                                     // 3965 nextPage
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 3959}, {Kind: Step, Target: 3960}}},                                                         // 3966 nextPage
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 565}}},                                                                                      // 3967 nextPage
	{Rule: 283, Edges: []Edge{{Kind: Accept, Target: 3969, Set: 345}}},                                                                         // 3968 pollCursor
	{Rule: 283, Edges: []Edge{{Kind: Accept, Target: 3970, Set: 82}}},                                                                          // 3969 pollCursor
	{Rule: 283, Edges: []Edge{{Kind: Accept, Target: 3971, Set: 21}}},                                                                          // 3970 pollCursor
	{Rule: 283, Edges: []Edge{{Kind: Accept, Target: 3972, Set: 89}}},                                                                          // 3971 pollCursor
	{Rule: 283, Edges: []Edge{{Kind: Accept, Target: 3973, Set: 21}}},                                                                          // 3972 pollCursor
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 567}}},                                                                                      // 3973 pollCursor
	{Rule: 284, Edges: []Edge{{Kind: Accept, Target: 3975, Set: 145}}},                                                                         // 3974 prometheusSource
	{Rule: 284, Edges: []Edge{{Kind: Call, Target: 3976, Callee: 378}}},                                                                        // 3975 prometheusSource
	{Rule: 284, Edges: []Edge{{Kind: Accept, Target: 3977, Set: 346}}},                                                                         // 3976 prometheusSource
	{Rule: 284, Edges: []Edge{{Kind: Accept, Target: 3978, Set: 21}}},                                                                          // 3977 prometheusSource
	{Rule: 284, Edges: []Edge{{Kind: Accept, Target: 3979, Set: 342}}},                                                                         // 3978 prometheusSource
	{Rule: 284, Edges: []Edge{{Kind: Call, Target: 3980, Callee: 164}}},                                                                        // 3979 prometheusSource
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 569}}},                                                                                      // 3980 prometheusSource
	{Rule: 285, Edges: []Edge{{Kind: Accept, Target: 3982, Set: 143}}},                                                                         // 3981 pulsarSource
	{Rule: 285, Edges: []Edge{{Kind: Call, Target: 3983, Callee: 378}}},                                                                        // 3982 pulsarSource
	{Rule: 285, Edges: []Edge{{Kind: Accept, Target: 3984, Set: 336}}},                                                                         // 3983 pulsarSource
	{Rule: 285, Edges: []Edge{{Kind: Call, Target: 3985, Callee: 168}}},                                                                        // 3984 pulsarSource
	{Rule: 285, Edges: []Edge{{Kind: Accept, Target: 3986, Set: 171}}},                                                                         // 3985 pulsarSource
	{Rule: 285, Edges: []Edge{{Kind: Call, Target: 3988, Callee: 168}}},                                                                        // 3986 pulsarSource
	{Rule: 285, Edges: []Edge{{Kind: Call, Target: 3989, Callee: 298}}},                                                                        // 3987 pulsarSource
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 3987}, {Kind: Step, Target: 3989}}},                                                         // 3988 pulsarSource
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 3992}}},                                                                                     // 3989 pulsarSource
	{Rule: 285, Edges: []Edge{{Kind: Accept, Target: 3991, Set: 61}}},                                                                          // 3990 pulsarSource
	{Rule: 285, Edges: []Edge{{Kind: Call, Target: 3993, Callee: 299}}},                                                                        // 3991 pulsarSource
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 3990}, {Kind: Step, Target: 3993}}},                                                         // 3992 pulsarSource
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 571}}},                                                                                      // 3993 pulsarSource
	{Rule: 286, Edges: []Edge{{Kind: Accept, Target: 3995, Set: 146}}},                                                                         // 3994 rabbitmqSource
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 3996, Callee: 378}}},                                                                        // 3995 rabbitmqSource
	{Rule: 286, Edges: []Edge{{Kind: Accept, Target: 3997, Set: 341}}},                                                                         // 3996 rabbitmqSource
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 3999, Callee: 168}}},                                                                        // 3997 rabbitmqSource
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 4000, Callee: 298}}},                                                                        // 3998 rabbitmqSource
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 3998}, {Kind: Step, Target: 4000}}},                                                         // 3999 rabbitmqSource
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 4003}}},                                                                                     // 4000 rabbitmqSource
	{Rule: 286, Edges: []Edge{{Kind: Accept, Target: 4002, Set: 61}}},                                                                          // 4001 rabbitmqSource
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 4004, Callee: 300}}},                                                                        // 4002 rabbitmqSource
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 4001}, {Kind: Step, Target: 4004}}},                                                         // 4003 rabbitmqSource
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 573}}},                                                                                      // 4004 rabbitmqSource
	{Rule: 287, Edges: []Edge{{Kind: Accept, Target: 4006, Set: 150}}},                                                                         // 4005 sqsSource
	{Rule: 287, Edges: []Edge{{Kind: Call, Target: 4007, Callee: 378}}},                                                                        // 4006 sqsSource
	{Rule: 287, Edges: []Edge{{Kind: Accept, Target: 4008, Set: 341}}},                                                                         // 4007 sqsSource
	{Rule: 287, Edges: []Edge{{Kind: Call, Target: 4010, Callee: 168}}},                                                                        // 4008 sqsSource
	{Rule: 287, Edges: []Edge{{Kind: Call, Target: 4011, Callee: 298}}},                                                                        // 4009 sqsSource
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 4009}, {Kind: Step, Target: 4011}}},                                                         // 4010 sqsSource
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 4014}}},                                                                                     // 4011 sqsSource
	{Rule: 287, Edges: []Edge{{Kind: Accept, Target: 4013, Set: 61}}},                                                                          // 4012 sqsSource
	{Rule: 287, Edges: []Edge{{Kind: Call, Target: 4015, Callee: 300}}},                                                                        // 4013 sqsSource
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 4012}, {Kind: Step, Target: 4015}}},                                                         // 4014 sqsSource
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 575}}},                                                                                      // 4015 sqsSource
	{Rule: 288, Edges: []Edge{{Kind: Accept, Target: 4017, Set: 147}}},                                                                         // 4016 redisSource
	{Rule: 288, Edges: []Edge{{Kind: Accept, Target: 4018, Set: 347}}},                                                                         // 4017 redisSource
	{Rule: 288, Edges: []Edge{{Kind: Call, Target: 4019, Callee: 378}}},                                                                        // 4018 redisSource
	{Rule: 288, Edges: []Edge{{Kind: Accept, Target: 4020, Set: 348}}},                                                                         // 4019 redisSource
	{Rule: 288, Edges: []Edge{{Kind: Call, Target: 4023, Callee: 168}}},                                                                        // 4020 redisSource
	{Rule: 288, Edges: []Edge{{Kind: Accept, Target: 4022, Set: 61}}},                                                                          // 4021 redisSource
	{Rule: 288, Edges: []Edge{{Kind: Call, Target: 4024, Callee: 306}}},                                                                        // 4022 redisSource
	{Rule: 288, Edges: []Edge{{Kind: Step, Target: 4021}, {Kind: Step, Target: 4024}}},                                                         // 4023 redisSource
	{Rule: 288, Edges: []Edge{{Kind: Step, Target: 577}}},                                                                                      // 4024 redisSource
	{Rule: 289, Edges: []Edge{{Kind: Accept, Target: 4026, Set: 142}}},                                                                         // 4025 jetStreamSource
	{Rule: 289, Edges: []Edge{{Kind: Accept, Target: 4027, Set: 349}}},                                                                         // 4026 jetStreamSource
	{Rule: 289, Edges: []Edge{{Kind: Call, Target: 4028, Callee: 378}}},                                                                        // 4027 jetStreamSource
	{Rule: 289, Edges: []Edge{{Kind: Accept, Target: 4029, Set: 350}}},                                                                         // 4028 jetStreamSource
	{Rule: 289, Edges: []Edge{{Kind: Call, Target: 4030, Callee: 168}}},                                                                        // 4029 jetStreamSource
	{Rule: 289, Edges: []Edge{{Kind: Accept, Target: 4031, Set: 339}}},                                                                         // 4030 jetStreamSource
	{Rule: 289, Edges: []Edge{{Kind: Call, Target: 4034, Callee: 168}}},                                                                        // 4031 jetStreamSource
	{Rule: 289, Edges: []Edge{{Kind: Accept, Target: 4033, Set: 340}}},                                                                         // 4032 jetStreamSource
	{Rule: 289, Edges: []Edge{{Kind: Call, Target: 4035, Callee: 168}}},                                                                        // 4033 jetStreamSource
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 4032}, {Kind: Step, Target: 4035}}},                                                         // 4034 jetStreamSource
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 4037}}},                                                                                     // 4035 jetStreamSource
	{Rule: 289, Edges: []Edge{{Kind: Call, Target: 4038, Callee: 298}}},                                                                        // 4036 jetStreamSource
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 4036}, {Kind: Step, Target: 4038}}},                                                         // 4037 jetStreamSource
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 4041}}},                                                                                     // 4038 jetStreamSource
	{Rule: 289, Edges: []Edge{{Kind: Accept, Target: 4040, Set: 61}}},                                                                          // 4039 jetStreamSource
	{Rule: 289, Edges: []Edge{{Kind: Call, Target: 4042, Callee: 299}}},                                                                        // 4040 jetStreamSource
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 4039}, {Kind: Step, Target: 4042}}},                                                         // 4041 jetStreamSource
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 579}}},                                                                                      // 4042 jetStreamSource
	{Rule: 290, Edges: []Edge{{Kind: Accept, Target: 4044, Set: 147}}},                                                                         // 4043 redisStreamSource
	{Rule: 290, Edges: []Edge{{Kind: Accept, Target: 4045, Set: 350}}},                                                                         // 4044 redisStreamSource
	{Rule: 290, Edges: []Edge{{Kind: Call, Target: 4046, Callee: 378}}},                                                                        // 4045 redisStreamSource
	{Rule: 290, Edges: []Edge{{Kind: Accept, Target: 4047, Set: 163}}},                                                                         // 4046 redisStreamSource
	{Rule: 290, Edges: []Edge{{Kind: Call, Target: 4048, Callee: 168}}},                                                                        // 4047 redisStreamSource
	{Rule: 290, Edges: []Edge{{Kind: Accept, Target: 4049, Set: 307}}},                                                                         // 4048 redisStreamSource
	{Rule: 290, Edges: []Edge{{Kind: Call, Target: 4051, Callee: 168}}},                                                                        // 4049 redisStreamSource
	{Rule: 290, Edges: []Edge{{Kind: Call, Target: 4052, Callee: 291}}},                                                                        // 4050 redisStreamSource
	{Rule: 290, Edges: []Edge{{Kind: Step, Target: 4050}, {Kind: Step, Target: 4052}}},                                                         // 4051 redisStreamSource
	{Rule: 290, Edges: []Edge{{Kind: Step, Target: 4054}}},                                                                                     // 4052 redisStreamSource
	{Rule: 290, Edges: []Edge{{Kind: Call, Target: 4055, Callee: 298}}},                                                                        // 4053 redisStreamSource
	{Rule: 290, Edges: []Edge{{Kind: Step, Target: 4053}, {Kind: Step, Target: 4055}}},                                                         // 4054 redisStreamSource
	{Rule: 290, Edges: []Edge{{Kind: Step, Target: 4058}}},                                                                                     // 4055 redisStreamSource
	{Rule: 290, Edges: []Edge{{Kind: Accept, Target: 4057, Set: 61}}},                                                                          // 4056 redisStreamSource
	{Rule: 290, Edges: []Edge{{Kind: Call, Target: 4059, Callee: 299}}},                                                                        // 4057 redisStreamSource
	{Rule: 290, Edges: []Edge{{Kind: Step, Target: 4056}, {Kind: Step, Target: 4059}}},                                                         // 4058 redisStreamSource
	{Rule: 290, Edges: []Edge{{Kind: Step, Target: 581}}},                                                                                      // 4059 redisStreamSource
	{Rule: 291, Edges: []Edge{{Kind: Accept, Target: 4061, Set: 52}}},                                                                          // 4060 payloadField
	{Rule: 291, Edges: []Edge{{Kind: Call, Target: 4062, Callee: 168}}},                                                                        // 4061 payloadField
	{Rule: 291, Edges: []Edge{{Kind: Step, Target: 583}}},                                                                                      // 4062 payloadField
	{Rule: 292, Edges: []Edge{{Kind: Accept, Target: 4064, Set: 148}}},                                                                         // 4063 mqttSource
	{Rule: 292, Edges: []Edge{{Kind: Call, Target: 4065, Callee: 378}}},                                                                        // 4064 mqttSource
	{Rule: 292, Edges: []Edge{{Kind: Accept, Target: 4066, Set: 336}}},                                                                         // 4065 mqttSource
	{Rule: 292, Edges: []Edge{{Kind: Call, Target: 4068, Callee: 168}}},                                                                        // 4066 mqttSource
	{Rule: 292, Edges: []Edge{{Kind: Call, Target: 4069, Callee: 298}}},                                                                        // 4067 mqttSource
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 4067}, {Kind: Step, Target: 4069}}},                                                         // 4068 mqttSource
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 4090}}},                                                                                     // 4069 mqttSource
	{Rule: 292, Edges: []Edge{{Kind: Accept, Target: 4071, Set: 351}}},                                                                         // 4070 mqttSource
	{Rule: 292, Edges: []Edge{{Kind: Accept, Target: 4073, Set: 352}}},                                                                         // 4071 mqttSource
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 4070}, {Kind: Step, Target: 4073}}},                                                         // 4072 mqttSource
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 4076}}},                                                                                     // 4073 mqttSource
	{Rule: 292, Edges: []Edge{{Kind: Accept, Target: 4075, Set: 353}}},                                                                         // 4074 mqttSource
	{Rule: 292, Edges: []Edge{{Kind: Call, Target: 4077, Callee: 163}}},                                                                        // 4075 mqttSource
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 4074}, {Kind: Step, Target: 4077}}},                                                         // 4076 mqttSource
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 4080}}},                                                                                     // 4077 mqttSource
	{Rule: 292, Edges: []Edge{{Kind: Accept, Target: 4079, Set: 61}}},                                                                          // 4078 mqttSource
	{Rule: 292, Edges: []Edge{{Kind: Call, Target: 4081, Callee: 301}}},                                                                        // 4079 mqttSource
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 4078}, {Kind: Step, Target: 4081}}},                                                         // 4080 mqttSource
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 4091}}},                                                                                     // 4081 mqttSource
	{Rule: 292, Edges: []Edge{{Kind: Accept, Target: 4083, Set: 351}}},                                                                         // 4082 mqttSource
	{Rule: 292, Edges: []Edge{{Kind: Accept, Target: 4086, Set: 354}}},                                                                         // 4083 mqttSource
	{Rule: 292, Edges: []Edge{{Kind: Accept, Target: 4085, Set: 353}}},                                                                         // 4084 mqttSource
	{Rule: 292, Edges: []Edge{{Kind: Call, Target: 4087, Callee: 163}}},                                                                        // 4085 mqttSource
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 4084}, {Kind: Step, Target: 4087}}},                                                         // 4086 mqttSource
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 4088}}},                                                                                     // 4087 mqttSource
	{Rule: 292, Edges: []Edge{{Kind: Accept, Target: 4089, Set: 61}}},                                                                          // 4088 mqttSource
	{Rule: 292, Edges: []Edge{{Kind: Call, Target: 4091, Callee: 301}}},                                                                        // 4089 mqttSource
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 4072}, {Kind: Step, Target: 4082}}},                                                         // 4090 mqttSource
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 585}}},                                                                                      // 4091 mqttSource
	{Rule: 293, Edges: []Edge{{Kind: Accept, Target: 4093, Set: 149}}},                                                                         // 4092 zeromqSource
	{Rule: 293, Edges: []Edge{{Kind: Call, Target: 4096, Callee: 378}}},                                                                        // 4093 zeromqSource
	{Rule: 293, Edges: []Edge{{Kind: Accept, Target: 4095, Set: 61}}},                                                                          // 4094 zeromqSource
	{Rule: 293, Edges: []Edge{{Kind: Call, Target: 4097, Callee: 306}}},                                                                        // 4095 zeromqSource
	{Rule: 293, Edges: []Edge{{Kind: Step, Target: 4094}, {Kind: Step, Target: 4097}}},                                                         // 4096 zeromqSource
	{Rule: 293, Edges: []Edge{{Kind: Step, Target: 587}}},                                                                                      // 4097 zeromqSource
	{Rule: 294, Edges: []Edge{{Kind: Accept, Target: 4099, Set: 111}}},                                                                         // 4098 websocketsSource
	{Rule: 294, Edges: []Edge{{Kind: Call, Target: 4102, Callee: 378}}},                                                                        // 4099 websocketsSource
	{Rule: 294, Edges: []Edge{{Kind: Accept, Target: 4101, Set: 61}}},                                                                          // 4100 websocketsSource
	{Rule: 294, Edges: []Edge{{Kind: Call, Target: 4103, Callee: 306}}},                                                                        // 4101 websocketsSource
	{Rule: 294, Edges: []Edge{{Kind: Step, Target: 4100}, {Kind: Step, Target: 4103}}},                                                         // 4102 websocketsSource
	{Rule: 294, Edges: []Edge{{Kind: Step, Target: 589}}},                                                                                      // 4103 websocketsSource
	{Rule: 295, Edges: []Edge{{Kind: Accept, Target: 4105, Set: 75}}},                                                                          // 4104 syslogSource
	{Rule: 295, Edges: []Edge{{Kind: Call, Target: 4108, Callee: 378}}},                                                                        // 4105 syslogSource
	{Rule: 295, Edges: []Edge{{Kind: Accept, Target: 4107, Set: 61}}},                                                                          // 4106 syslogSource
	{Rule: 295, Edges: []Edge{{Kind: Call, Target: 4109, Callee: 306}}},                                                                        // 4107 syslogSource
	{Rule: 295, Edges: []Edge{{Kind: Step, Target: 4106}, {Kind: Step, Target: 4109}}},                                                         // 4108 syslogSource
	{Rule: 295, Edges: []Edge{{Kind: Step, Target: 591}}},                                                                                      // 4109 syslogSource
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 4111, Set: 107}}},                                                                         // 4110 clientSource
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 4112, Set: 40}}},                                                                          // 4111 clientSource
	{Rule: 296, Edges: []Edge{{Kind: Call, Target: 4114, Callee: 372}}},                                                                        // 4112 clientSource
	{Rule: 296, Edges: []Edge{{Kind: Call, Target: 4115, Callee: 297}}},                                                                        // 4113 clientSource
	{Rule: 296, Edges: []Edge{{Kind: Step, Target: 4113}, {Kind: Step, Target: 4115}}},                                                         // 4114 clientSource
	{Rule: 296, Edges: []Edge{{Kind: Step, Target: 4118}}},                                                                                     // 4115 clientSource
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 4117, Set: 61}}},                                                                          // 4116 clientSource
	{Rule: 296, Edges: []Edge{{Kind: Call, Target: 4119, Callee: 333}}},                                                                        // 4117 clientSource
	{Rule: 296, Edges: []Edge{{Kind: Step, Target: 4116}, {Kind: Step, Target: 4119}}},                                                         // 4118 clientSource
	{Rule: 296, Edges: []Edge{{Kind: Step, Target: 593}}},                                                                                      // 4119 clientSource
	{Rule: 297, Edges: []Edge{{Kind: Accept, Target: 4121, Set: 10}}},                                                                          // 4120 requiredUsers
	{Rule: 297, Edges: []Edge{{Kind: Accept, Target: 4122, Set: 26}}},                                                                          // 4121 requiredUsers
	{Rule: 297, Edges: []Edge{{Kind: Call, Target: 4127, Callee: 400}}},                                                                        // 4122 requiredUsers
	{Rule: 297, Edges: []Edge{{Kind: Accept, Target: 4124, Set: 42}}},                                                                          // 4123 requiredUsers
	{Rule: 297, Edges: []Edge{{Kind: Call, Target: 4126, Callee: 400}}},                                                                        // 4124 requiredUsers
	{Rule: 297, Edges: []Edge{{Kind: Step, Target: 4123}}},                                                                                     // 4125 requiredUsers
	{Rule: 297, Edges: []Edge{{Kind: Step, Target: 4129}}},                                                                                     // 4126 requiredUsers
	{Rule: 297, Edges: []Edge{{Kind: Step, Target: 4125}, {Kind: Step, Target: 4128}}},                                                         // 4127 requiredUsers
	{Rule: 297, Edges: []Edge{{Kind: Step, Target: 595}}},                                                                                      // 4128 requiredUsers
	{Rule: 297, Edges: []Edge{{Kind: Step, Target: 4127}}},                                                                                     // 4129 requiredUsers
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 4131, Set: 131}}},                                                                         // 4130 instances
	{Rule: 298, Edges: []Edge{{Kind: Call, Target: 4132, Callee: 162}}},                                                                        // 4131 instances
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 597}}},                                                                                      // 4132 instances
	{Rule: 299, Edges: []Edge{{Kind: Call, Target: 4137, Callee: 302}}},                                                                        // 4133 logMode
	{Rule: 299, Edges: []Edge{{Kind: Call, Target: 4137, Callee: 304}}},                                                                        // 4134 logMode
	{Rule: 299, Edges: []Edge{{Kind: Call, Target: 4137, Callee: 305}}},                                                                        // 4135 logMode
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 4133}, {Kind: Step, Target: 4134}, {Kind: Step, Target: 4135}}},                             // 4136 logMode
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 599}}},                                                                                      // 4137 logMode
	{Rule: 300, Edges: []Edge{{Kind: Call, Target: 4141, Callee: 302}}},                                                                        // 4138 queueMode
	{Rule: 300, Edges: []Edge{{Kind: Call, Target: 4141, Callee: 304}}},                                                                        // 4139 queueMode
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 4138}, {Kind: Step, Target: 4139}}},                                                         // 4140 queueMode
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 601}}},                                                                                      // 4141 queueMode
	{Rule: 301, Edges: []Edge{{Kind: Call, Target: 4147, Callee: 299}}},                                                                        // 4142 mqttMode
	{Rule: 301, Edges: []Edge{{Kind: Call, Target: 4144, Callee: 307}}},                                                                        // 4143 mqttMode
	{Rule: 301, Edges: []Edge{{Kind: Accept, Target: 4145, Set: 288}}},                                                                         // 4144 mqttMode
	{Rule: 301, Edges: []Edge{{Kind: Step, Target: 4147}}},                                                                                     // 4145 mqttMode
	{Rule: 301, Edges: []Edge{{Kind: Step, Target: 4142}, {Kind: Step, Target: 4143}}},                                                         // 4146 mqttMode
	{Rule: 301, Edges: []Edge{{Kind: Step, Target: 603}}},                                                                                      // 4147 mqttMode
	{Rule: 302, Edges: []Edge{{Kind: Accept, Target: 4150, Set: 287}}},                                                                         // 4148 ackParallel
	{Rule: 302, Edges: []Edge{{Kind: Call, Target: 4151, Callee: 199}}},                                                                        // 4149 ackParallel
	{Rule: 302, Edges: []Edge{{Kind: Step, Target: 4149}, {Kind: Step, Target: 4151}}},                                                         // 4150 ackParallel
	{Rule: 302, Edges: []Edge{{Kind: Step, Target: 4153}}},                                                                                     // 4151 ackParallel
	{Rule: 302, Edges: []Edge{{Kind: Call, Target: 4154, Callee: 303}}},                                                                        // 4152 ackParallel
	{Rule: 302, Edges: []Edge{{Kind: Step, Target: 4152}, {Kind: Step, Target: 4154}}},                                                         // 4153 ackParallel
	{Rule: 302, Edges: []Edge{{Kind: Step, Target: 4156}}},                                                                                     // 4154 ackParallel
	{Rule: 302, Edges: []Edge{{Kind: Call, Target: 4157, Callee: 197}}},                                                                        // 4155 ackParallel
	{Rule: 302, Edges: []Edge{{Kind: Step, Target: 4155}, {Kind: Step, Target: 4157}}},                                                         // 4156 ackParallel
	{Rule: 302, Edges: []Edge{{Kind: Step, Target: 4159}}},                                                                                     // 4157 ackParallel
	{Rule: 302, Edges: []Edge{{Kind: Call, Target: 4160, Callee: 196}}},                                                                        // 4158 ackParallel
	{Rule: 302, Edges: []Edge{{Kind: Step, Target: 4158}, {Kind: Step, Target: 4160}}},                                                         // 4159 ackParallel
	{Rule: 302, Edges: []Edge{{Kind: Step, Target: 605}}},                                                                                      // 4160 ackParallel
	{Rule: 303, Edges: []Edge{{Kind: Accept, Target: 4162, Set: 173}}},                                                                         // 4161 batchTimeout
	{Rule: 303, Edges: []Edge{{Kind: Accept, Target: 4163, Set: 119}}},                                                                         // 4162 batchTimeout
	{Rule: 303, Edges: []Edge{{Kind: Call, Target: 4164, Callee: 164}}},                                                                        // 4163 batchTimeout
	{Rule: 303, Edges: []Edge{{Kind: Step, Target: 607}}},                                                                                      // 4164 batchTimeout
	{Rule: 304, Edges: []Edge{{Kind: Accept, Target: 4166, Set: 287}}},                                                                         // 4165 ackSequential
	{Rule: 304, Edges: []Edge{{Kind: Accept, Target: 4168, Set: 288}}},                                                                         // 4166 ackSequential
	{Rule: 304, Edges: []Edge{{Kind: Call, Target: 4169, Callee: 197}}},                                                                        // 4167 ackSequential
	{Rule: 304, Edges: []Edge{{Kind: Step, Target: 4167}, {Kind: Step, Target: 4169}}},                                                         // 4168 ackSequential
	{Rule: 304, Edges: []Edge{{Kind: Step, Target: 4171}}},                                                                                     // 4169 ackSequential
	{Rule: 304, Edges: []Edge{{Kind: Call, Target: 4172, Callee: 196}}},                                                                        // 4170 ackSequential
	{Rule: 304, Edges: []Edge{{Kind: Step, Target: 4170}, {Kind: Step, Target: 4172}}},                                                         // 4171 ackSequential
	{Rule: 304, Edges: []Edge{{Kind: Step, Target: 609}}},                                                                                      // 4172 ackSequential
	{Rule: 305, Edges: []Edge{{Kind: Call, Target: 4175, Callee: 307}}},                                                                        // 4173 noAckParallel
	{Rule: 305, Edges: []Edge{{Kind: Accept, Target: 4176, Set: 289}}},                                                                         // 4174 noAckParallel
	{Rule: 305, Edges: []Edge{{Kind: Step, Target: 4174}, {Kind: Step, Target: 4176}}},                                                         // 4175 noAckParallel
	{Rule: 305, Edges: []Edge{{Kind: Step, Target: 611}}},                                                                                      // 4176 noAckParallel
	{Rule: 306, Edges: []Edge{{Kind: Call, Target: 4179, Callee: 307}}},                                                                        // 4177 noAckSequential
	{Rule: 306, Edges: []Edge{{Kind: Accept, Target: 4180, Set: 288}}},                                                                         // 4178 noAckSequential
	{Rule: 306, Edges: []Edge{{Kind: Step, Target: 4178}, {Kind: Step, Target: 4180}}},                                                         // 4179 noAckSequential
	{Rule: 306, Edges: []Edge{{Kind: Step, Target: 613}}},                                                                                      // 4180 noAckSequential
	{Rule: 307, Edges: []Edge{{Kind: Accept, Target: 4185, Set: 355}}},                                                                         // 4181 noAck
	{Rule: 307, Edges: []Edge{{Kind: Accept, Target: 4183, Set: 356}}},                                                                         // 4182 noAck
	{Rule: 307, Edges: []Edge{{Kind: Accept, Target: 4185, Set: 287}}},                                                                         // 4183 noAck
	{Rule: 307, Edges: []Edge{{Kind: Step, Target: 4181}, {Kind: Step, Target: 4182}}},                                                         // 4184 noAck
	{Rule: 307, Edges: []Edge{{Kind: Step, Target: 615}}},                                                                                      // 4185 noAck
	{Rule: 308, Edges: []Edge{{Kind: Accept, Target: 4187, Set: 33}}},                                                                          // 4186 quiesce
	{Rule: 308, Edges: []Edge{{Kind: Accept, Target: 4188, Set: 357}}},                                                                         // 4187 quiesce
	{Rule: 308, Edges: []Edge{{Kind: Call, Target: 4189, Callee: 309}}},                                                                        // 4188 quiesce
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 617}}},                                                                                      // 4189 quiesce
	{Rule: 309, Edges: []Edge{{Kind: Accept, Target: 4207, Set: 358}}},                                                                         // 4190 quiesceMode
	{Rule: 309, Edges: []Edge{{Kind: Accept, Target: 4192, Set: 359}}},                                                                         // 4191 quiesceMode
	{Rule: 309, Edges: []Edge{{Kind: Accept, Target: 4193, Set: 86}}},                                                                          // 4192 quiesceMode
	{Rule: 309, Edges: []Edge{{Kind: Accept, Target: 4194, Set: 269}}},                                                                         // 4193 quiesceMode
	{Rule: 309, Edges: []Edge{{Kind: Call, Target: 4199, Callee: 166}}},                                                                        // 4194 quiesceMode
	{Rule: 309, Edges: []Edge{{Kind: Accept, Target: 4196, Set: 33}}},                                                                          // 4195 quiesceMode
	{Rule: 309, Edges: []Edge{{Kind: Accept, Target: 4197, Set: 360}}},                                                                         // 4196 quiesceMode
	{Rule: 309, Edges: []Edge{{Kind: Accept, Target: 4198, Set: 53}}},                                                                          // 4197 quiesceMode
	{Rule: 309, Edges: []Edge{{Kind: Accept, Target: 4200, Set: 361}}},                                                                         // 4198 quiesceMode
	{Rule: 309, Edges: []Edge{{Kind: Step, Target: 4195}, {Kind: Step, Target: 4200}}},                                                         // 4199 quiesceMode
	{Rule: 309, Edges: []Edge{{Kind: Step, Target: 4207}}},                                                                                     // 4200 quiesceMode
	{Rule: 309, Edges: []Edge{{Kind: Accept, Target: 4207, Set: 53}}},                                                                          // 4201 quiesceMode
	{Rule: 309, Edges: []Edge{{Kind: Accept, Target: 4203, Set: 362}}},                                                                         // 4202 quiesceMode
	{Rule: 309, Edges: []Edge{{Kind: Accept, Target: 4204, Set: 285}}},                                                                         // 4203 quiesceMode
	{Rule: 309, Edges: []Edge{{Kind: Accept, Target: 4205, Set: 363}}},                                                                         // 4204 quiesceMode
	{Rule: 309, Edges: []Edge{{Kind: Call, Target: 4207, Callee: 164}}},                                                                        // 4205 quiesceMode
	{Rule: 309, Edges: []Edge{{Kind: Step, Target: 4190}, {Kind: Step, Target: 4191}, {Kind: Step, Target: 4201}, {Kind: Step, Target: 4202}}}, // 4206 quiesceMode
	{Rule: 309, Edges: []Edge{{Kind: Step, Target: 619}}},                                                                                      // 4207 quiesceMode
	{Rule: 310, Edges: []Edge{{Kind: Accept, Target: 4209, Set: 364}}},                                                                         // 4208 ingestorEntity
	{Rule: 310, Edges: []Edge{{Kind: Accept, Target: 4228, Set: 336}}},                                                                         // 4209 ingestorEntity
	{Rule: 310, Edges: []Edge{{Kind: Accept, Target: 4211, Set: 365}}},                                                                         // 4210 ingestorEntity
	{Rule: 310, Edges: []Edge{{Kind: Accept, Target: 4228, Set: 341}}},                                                                         // 4211 ingestorEntity
	{Rule: 310, Edges: []Edge{{Kind: Accept, Target: 4213, Set: 147}}},                                                                         // 4212 ingestorEntity
	{Rule: 310, Edges: []Edge{{Kind: Accept, Target: 4228, Set: 366}}},                                                                         // 4213 ingestorEntity
	{Rule: 310, Edges: []Edge{{Kind: Accept, Target: 4215, Set: 142}}},                                                                         // 4214 ingestorEntity
	{Rule: 310, Edges: []Edge{{Kind: Accept, Target: 4228, Set: 367}}},                                                                         // 4215 ingestorEntity
	{Rule: 310, Edges: []Edge{{Kind: Accept, Target: 4217, Set: 145}}},                                                                         // 4216 ingestorEntity
	{Rule: 310, Edges: []Edge{{Kind: Accept, Target: 4228, Set: 346}}},                                                                         // 4217 ingestorEntity
	{Rule: 310, Edges: []Edge{{Kind: Accept, Target: 4219, Set: 149}}},                                                                         // 4218 ingestorEntity
	{Rule: 310, Edges: []Edge{{Kind: Accept, Target: 4228, Set: 368}}},                                                                         // 4219 ingestorEntity
	{Rule: 310, Edges: []Edge{{Kind: Accept, Target: 4221, Set: 110}}},                                                                         // 4220 ingestorEntity
	{Rule: 310, Edges: []Edge{{Kind: Accept, Target: 4228, Set: 369}}},                                                                         // 4221 ingestorEntity
	{Rule: 310, Edges: []Edge{{Kind: Accept, Target: 4223, Set: 111}}},                                                                         // 4222 ingestorEntity
	{Rule: 310, Edges: []Edge{{Kind: Accept, Target: 4228, Set: 370}}},                                                                         // 4223 ingestorEntity
	{Rule: 310, Edges: []Edge{{Kind: Accept, Target: 4225, Set: 75}}},                                                                          // 4224 ingestorEntity
	{Rule: 310, Edges: []Edge{{Kind: Accept, Target: 4228, Set: 371}}},                                                                         // 4225 ingestorEntity
	{Rule: 310, Edges: []Edge{{Kind: Accept, Target: 4228, Set: 107}}},                                                                         // 4226 ingestorEntity
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 4208}, {Kind: Step, Target: 4210}, {Kind: Step, Target: 4212}, {Kind: Step, Target: 4214}, {Kind: Step, Target: 4216}, {Kind: Step, Target: 4218}, {Kind: Step, Target: 4220}, {Kind: Step, Target: 4222}, {Kind: Step, Target: 4224}, {Kind: Step, Target: 4226}}}, // 4227 ingestorEntity
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 621}}},                                                          // 4228 ingestorEntity
	{Rule: 311, Edges: []Edge{{Kind: Call, Target: 4231, Callee: 310}}},                                            // 4229 alterIngestor
	{Rule: 311, Edges: []Edge{{Kind: Step, Target: 4229}, {Kind: Step, Target: 4231}}},                             // 4230 alterIngestor
	{Rule: 311, Edges: []Edge{{Kind: Step, Target: 4232}}},                                                         // 4231 alterIngestor
	{Rule: 311, Edges: []Edge{{Kind: Accept, Target: 4233, Set: 176}}},                                             // 4232 alterIngestor
	{Rule: 311, Edges: []Edge{{Kind: Call, Target: 4234, Callee: 384}}},                                            // 4233 alterIngestor
	{Rule: 311, Edges: []Edge{{Kind: Call, Target: 4239, Callee: 312}}},                                            // 4234 alterIngestor
	{Rule: 311, Edges: []Edge{{Kind: Accept, Target: 4236, Set: 42}}},                                              // 4235 alterIngestor
	{Rule: 311, Edges: []Edge{{Kind: Call, Target: 4238, Callee: 312}}},                                            // 4236 alterIngestor
	{Rule: 311, Edges: []Edge{{Kind: Step, Target: 4235}}},                                                         // 4237 alterIngestor
	{Rule: 311, Edges: []Edge{{Kind: Step, Target: 4241}}},                                                         // 4238 alterIngestor
	{Rule: 311, Edges: []Edge{{Kind: Step, Target: 4237}, {Kind: Step, Target: 4240}}},                             // 4239 alterIngestor
	{Rule: 311, Edges: []Edge{{Kind: Step, Target: 623}}},                                                          // 4240 alterIngestor
	{Rule: 311, Edges: []Edge{{Kind: Step, Target: 4239}}},                                                         // 4241 alterIngestor
	{Rule: 312, Edges: []Edge{{Kind: Accept, Target: 4243, Set: 16}}},                                              // 4242 ingestorOperation
	{Rule: 312, Edges: []Edge{{Kind: Accept, Target: 4246, Set: 31}}},                                              // 4243 ingestorOperation
	{Rule: 312, Edges: []Edge{{Kind: Call, Target: 4247, Callee: 273}}},                                            // 4244 ingestorOperation
	{Rule: 312, Edges: []Edge{{Kind: Call, Target: 4247, Callee: 296}}},                                            // 4245 ingestorOperation
	{Rule: 312, Edges: []Edge{{Kind: Step, Target: 4244}, {Kind: Step, Target: 4245}}},                             // 4246 ingestorOperation
	{Rule: 312, Edges: []Edge{{Kind: Step, Target: 4281}}},                                                         // 4247 ingestorOperation
	{Rule: 312, Edges: []Edge{{Kind: Accept, Target: 4249, Set: 16}}},                                              // 4248 ingestorOperation
	{Rule: 312, Edges: []Edge{{Kind: Accept, Target: 4250, Set: 334}}},                                             // 4249 ingestorOperation
	{Rule: 312, Edges: []Edge{{Kind: Accept, Target: 4251, Set: 73}}},                                              // 4250 ingestorOperation
	{Rule: 312, Edges: []Edge{{Kind: Call, Target: 4281, Callee: 376}}},                                            // 4251 ingestorOperation
	{Rule: 312, Edges: []Edge{{Kind: Accept, Target: 4253, Set: 16}}},                                              // 4252 ingestorOperation
	{Rule: 312, Edges: []Edge{{Kind: Call, Target: 4281, Callee: 272}}},                                            // 4253 ingestorOperation
	{Rule: 312, Edges: []Edge{{Kind: Accept, Target: 4255, Set: 53}}},                                              // 4254 ingestorOperation
	{Rule: 312, Edges: []Edge{{Kind: Accept, Target: 4281, Set: 140}}},                                             // 4255 ingestorOperation
	{Rule: 312, Edges: []Edge{{Kind: Accept, Target: 4257, Set: 16}}},                                              // 4256 ingestorOperation
	{Rule: 312, Edges: []Edge{{Kind: Accept, Target: 4258, Set: 270}}},                                             // 4257 ingestorOperation
	{Rule: 312, Edges: []Edge{{Kind: Call, Target: 4281, Callee: 182}}},                                            // 4258 ingestorOperation
	{Rule: 312, Edges: []Edge{{Kind: Accept, Target: 4260, Set: 53}}},                                              // 4259 ingestorOperation
	{Rule: 312, Edges: []Edge{{Kind: Accept, Target: 4261, Set: 270}}},                                             // 4260 ingestorOperation
	{Rule: 312, Edges: []Edge{{Kind: Accept, Target: 4281, Set: 199}}},                                             // 4261 ingestorOperation
	{Rule: 312, Edges: []Edge{{Kind: Accept, Target: 4263, Set: 296}}},                                             // 4262 ingestorOperation
	{Rule: 312, Edges: []Edge{{Kind: Accept, Target: 4264, Set: 297}}},                                             // 4263 ingestorOperation
	{Rule: 312, Edges: []Edge{{Kind: Call, Target: 4281, Callee: 212}}},                                            // 4264 ingestorOperation
	{Rule: 312, Edges: []Edge{{Kind: Accept, Target: 4266, Set: 53}}},                                              // 4265 ingestorOperation
	{Rule: 312, Edges: []Edge{{Kind: Accept, Target: 4267, Set: 297}}},                                             // 4266 ingestorOperation
	{Rule: 312, Edges: []Edge{{Kind: Accept, Target: 4268, Set: 29}}},                                              // 4267 ingestorOperation
	{Rule: 312, Edges: []Edge{{Kind: Call, Target: 4281, Callee: 383}}},                                            // 4268 ingestorOperation
	{Rule: 312, Edges: []Edge{{Kind: Accept, Target: 4270, Set: 16}}},                                              // 4269 ingestorOperation
	{Rule: 312, Edges: []Edge{{Kind: Accept, Target: 4271, Set: 293}}},                                             // 4270 ingestorOperation
	{Rule: 312, Edges: []Edge{{Kind: Accept, Target: 4275, Set: 290}}},                                             // 4271 ingestorOperation
	{Rule: 312, Edges: []Edge{{Kind: Accept, Target: 4276, Set: 291}}},                                             // 4272 ingestorOperation
	{Rule: 312, Edges: []Edge{{Kind: Accept, Target: 4276, Set: 292}}},                                             // 4273 ingestorOperation
	{Rule: 312, Edges: []Edge{{Kind: Call, Target: 4276, Callee: 266}}},                                            // 4274 ingestorOperation
	{Rule: 312, Edges: []Edge{{Kind: Step, Target: 4272}, {Kind: Step, Target: 4273}, {Kind: Step, Target: 4274}}}, // 4275 ingestorOperation
	{Rule: 312, Edges: []Edge{{Kind: Step, Target: 4281}}},                                                         // 4276 ingestorOperation
	{Rule: 312, Edges: []Edge{{Kind: Accept, Target: 4278, Set: 16}}},                                              // 4277 ingestorOperation
	{Rule: 312, Edges: []Edge{{Kind: Accept, Target: 4279, Set: 357}}},                                             // 4278 ingestorOperation
	{Rule: 312, Edges: []Edge{{Kind: Call, Target: 4281, Callee: 309}}},                                            // 4279 ingestorOperation
	{Rule: 312, Edges: []Edge{{Kind: Step, Target: 4242}, {Kind: Step, Target: 4248}, {Kind: Step, Target: 4252}, {Kind: Step, Target: 4254}, {Kind: Step, Target: 4256}, {Kind: Step, Target: 4259}, {Kind: Step, Target: 4262}, {Kind: Step, Target: 4265}, {Kind: Step, Target: 4269}, {Kind: Step, Target: 4277}}}, // 4280 ingestorOperation
	{Rule: 312, Edges: []Edge{{Kind: Step, Target: 625}}},                                                                                      // 4281 ingestorOperation
	{Rule: 313, Edges: []Edge{{Kind: Accept, Target: 4283, Set: 180}}},                                                                         // 4282 createEmitter
	{Rule: 313, Edges: []Edge{{Kind: Call, Target: 4284, Callee: 368}}},                                                                        // 4283 createEmitter
	{Rule: 313, Edges: []Edge{{Kind: Accept, Target: 4285, Set: 31}}},                                                                          // 4284 createEmitter
	{Rule: 313, Edges: []Edge{{Kind: Call, Target: 4287, Callee: 178}}},                                                                        // 4285 createEmitter
	{Rule: 313, Edges: []Edge{{Kind: Call, Target: 4288, Callee: 314}}},                                                                        // 4286 createEmitter
	{Rule: 313, Edges: []Edge{{Kind: Step, Target: 4286}, {Kind: Step, Target: 4288}}},                                                         // 4287 createEmitter
	{Rule: 313, Edges: []Edge{{Kind: Step, Target: 4292}}},                                                                                     // 4288 createEmitter
	{Rule: 313, Edges: []Edge{{Kind: Call, Target: 4291, Callee: 184}}},                                                                        // 4289 createEmitter
	{Rule: 313, Edges: []Edge{{Kind: Step, Target: 4289}}},                                                                                     // 4290 createEmitter
	{Rule: 313, Edges: []Edge{{Kind: Step, Target: 4294}}},                                                                                     // 4291 createEmitter
	{Rule: 313, Edges: []Edge{{Kind: Step, Target: 4290}, {Kind: Step, Target: 4293}}},                                                         // 4292 createEmitter
	{Rule: 313, Edges: []Edge{{Kind: Step, Target: 4295}}},                                                                                     // 4293 createEmitter
	{Rule: 313, Edges: []Edge{{Kind: Step, Target: 4292}}},                                                                                     // 4294 createEmitter
	{Rule: 313, Edges: []Edge{{Kind: Accept, Target: 4296, Set: 29}}},                                                                          // 4295 createEmitter
	{Rule: 313, Edges: []Edge{{Kind: Call, Target: 4298, Callee: 315}}},                                                                        // 4296 createEmitter
	{Rule: 313, Edges: []Edge{{Kind: Call, Target: 4299, Callee: 195}}},                                                                        // 4297 createEmitter
	{Rule: 313, Edges: []Edge{{Kind: Step, Target: 4297}, {Kind: Step, Target: 4299}}},                                                         // 4298 createEmitter
	{Rule: 313, Edges: []Edge{{Kind: Step, Target: 4301}}},                                                                                     // 4299 createEmitter
	{Rule: 313, Edges: []Edge{{Kind: Call, Target: 4302, Callee: 200}}},                                                                        // 4300 createEmitter
	{Rule: 313, Edges: []Edge{{Kind: Step, Target: 4300}, {Kind: Step, Target: 4302}}},                                                         // 4301 createEmitter
	{Rule: 313, Edges: []Edge{{Kind: Step, Target: 4304}}},                                                                                     // 4302 createEmitter
	{Rule: 313, Edges: []Edge{{Kind: Call, Target: 4305, Callee: 202}}},                                                                        // 4303 createEmitter
	{Rule: 313, Edges: []Edge{{Kind: Step, Target: 4303}, {Kind: Step, Target: 4305}}},                                                         // 4304 createEmitter
	{Rule: 313, Edges: []Edge{{Kind: Step, Target: 627}}},                                                                                      // 4305 createEmitter
	{Rule: 314, Edges: []Edge{{Kind: Accept, Target: 4307, Set: 131}}},                                                                         // 4306 perPartition
	{Rule: 314, Edges: []Edge{{Kind: Accept, Target: 4308, Set: 372}}},                                                                         // 4307 perPartition
	{Rule: 314, Edges: []Edge{{Kind: Accept, Target: 4309, Set: 373}}},                                                                         // 4308 perPartition
	{Rule: 314, Edges: []Edge{{Kind: Step, Target: 629}}},                                                                                      // 4309 perPartition
	{Rule: 315, Edges: []Edge{{Kind: Call, Target: 4311, Callee: 317}}},                                                                        // 4310 emitTarget
	{Rule: 315, Edges: []Edge{{Kind: Call, Target: 4312, Callee: 316}}},                                                                        // 4311 emitTarget
	{Rule: 315, Edges: []Edge{{Kind: Call, Target: 4313, Callee: 187}}},                                                                        // 4312 emitTarget
	{Rule: 315, Edges: []Edge{{Kind: Step, Target: 4337}}},                                                                                     // 4313 emitTarget
	{Rule: 315, Edges: []Edge{{Kind: Call, Target: 4317, Callee: 337}}},                                                                        // 4314 emitTarget
	{Rule: 315, Edges: []Edge{{Kind: Accept, Target: 4316, Set: 61}}},                                                                          // 4315 emitTarget
	{Rule: 315, Edges: []Edge{{Kind: Call, Target: 4318, Callee: 357}}},                                                                        // 4316 emitTarget
	{Rule: 315, Edges: []Edge{{Kind: Step, Target: 4315}, {Kind: Step, Target: 4318}}},                                                         // 4317 emitTarget
	{Rule: 315, Edges: []Edge{{Kind: Step, Target: 4320}}},                                                                                     // 4318 emitTarget
	{Rule: 315, Edges: []Edge{{Kind: Call, Target: 4321, Callee: 182}}},                                                                        // 4319 emitTarget
	{Rule: 315, Edges: []Edge{{Kind: Step, Target: 4319}, {Kind: Step, Target: 4321}}},                                                         // 4320 emitTarget
	{Rule: 315, Edges: []Edge{{Kind: Step, Target: 4337}}},                                                                                     // 4321 emitTarget
	{Rule: 315, Edges: []Edge{{Kind: Call, Target: 4326, Callee: 355}}},                                                                        // 4322 emitTarget
	{Rule: 315, Edges: []Edge{{Kind: Call, Target: 4327, Callee: 316}}},                                                                        // 4323 emitTarget
	{Rule: 315, Edges: []Edge{{Kind: Accept, Target: 4325, Set: 78}}},                                                                          // 4324 emitTarget
	{Rule: 315, Edges: []Edge{{Kind: Accept, Target: 4327, Set: 374}}},                                                                         // 4325 emitTarget
	{Rule: 315, Edges: []Edge{{Kind: Step, Target: 4323}, {Kind: Step, Target: 4324}}},                                                         // 4326 emitTarget
	{Rule: 315, Edges: []Edge{{Kind: Step, Target: 4328}}},                                                                                     // 4327 emitTarget
	{Rule: 315, Edges: []Edge{{Kind: Call, Target: 4330, Callee: 187}}},                                                                        // 4328 emitTarget
	{Rule: 315, Edges: []Edge{{Kind: Call, Target: 4331, Callee: 359}}},                                                                        // 4329 emitTarget
	{Rule: 315, Edges: []Edge{{Kind: Step, Target: 4329}, {Kind: Step, Target: 4331}}},                                                         // 4330 emitTarget
	{Rule: 315, Edges: []Edge{{Kind: Step, Target: 4337}}},                                                                                     // 4331 emitTarget
	{Rule: 315, Edges: []Edge{{Kind: Call, Target: 4333, Callee: 358}}},                                                                        // 4332 emitTarget
	{Rule: 315, Edges: []Edge{{Kind: Call, Target: 4334, Callee: 187}}},                                                                        // 4333 emitTarget
	{Rule: 315, Edges: []Edge{{Kind: Call, Target: 4335, Callee: 359}}},                                                                        // 4334 emitTarget
	{Rule: 315, Edges: []Edge{{Kind: Step, Target: 4337}}},                                                                                     // 4335 emitTarget
	{Rule: 315, Edges: []Edge{{Kind: Step, Target: 4310}, {Kind: Step, Target: 4314}, {Kind: Step, Target: 4322}, {Kind: Step, Target: 4332}}}, // 4336 emitTarget
	{Rule: 315, Edges: []Edge{{Kind: Step, Target: 631}}},                                                                                      // 4337 emitTarget
	{Rule: 316, Edges: []Edge{{Kind: Accept, Target: 4346, Set: 88}}},                                                                          // 4338 emitEncoding
	{Rule: 316, Edges: []Edge{{Kind: Accept, Target: 4340, Set: 73}}},                                                                          // 4339 emitEncoding
	{Rule: 316, Edges: []Edge{{Kind: Call, Target: 4347, Callee: 376}}},                                                                        // 4340 emitEncoding
	{Rule: 316, Edges: []Edge{{Kind: Accept, Target: 4344, Set: 68}}},                                                                          // 4341 emitEncoding
	{Rule: 316, Edges: []Edge{{Kind: Accept, Target: 4343, Set: 64}}},                                                                          // 4342 emitEncoding
	{Rule: 316, Edges: []Edge{{Kind: Call, Target: 4345, Callee: 371}}},                                                                        // 4343 emitEncoding
	{Rule: 316, Edges: []Edge{{Kind: Step, Target: 4342}, {Kind: Step, Target: 4345}}},                                                         // 4344 emitEncoding
	{Rule: 316, Edges: []Edge{{Kind: Step, Target: 4347}}},                                                                                     // 4345 emitEncoding
	{Rule: 316, Edges: []Edge{{Kind: Step, Target: 4339}, {Kind: Step, Target: 4341}}},                                                         // 4346 emitEncoding
	{Rule: 316, Edges: []Edge{{Kind: Step, Target: 633}}},                                                                                      // 4347 emitEncoding
	{Rule: 317, Edges: []Edge{{Kind: Call, Target: 4361, Callee: 318}}},                                                                        // 4348 codecSink
	{Rule: 317, Edges: []Edge{{Kind: Call, Target: 4361, Callee: 319}}},                                                                        // 4349 codecSink
	{Rule: 317, Edges: []Edge{{Kind: Call, Target: 4361, Callee: 320}}},                                                                        // 4350 codecSink
	{Rule: 317, Edges: []Edge{{Kind: Call, Target: 4361, Callee: 321}}},                                                                        // 4351 codecSink
	{Rule: 317, Edges: []Edge{{Kind: Call, Target: 4361, Callee: 322}}},                                                                        // 4352 codecSink
	{Rule: 317, Edges: []Edge{{Kind: Call, Target: 4361, Callee: 323}}},                                                                        // 4353 codecSink
	{Rule: 317, Edges: []Edge{{Kind: Call, Target: 4361, Callee: 324}}},                                                                        // 4354 codecSink
	{Rule: 317, Edges: []Edge{{Kind: Call, Target: 4361, Callee: 325}}},                                                                        // 4355 codecSink
	{Rule: 317, Edges: []Edge{{Kind: Call, Target: 4361, Callee: 326}}},                                                                        // 4356 codecSink
	{Rule: 317, Edges: []Edge{{Kind: Call, Target: 4361, Callee: 330}}},                                                                        // 4357 codecSink
	{Rule: 317, Edges: []Edge{{Kind: Call, Target: 4361, Callee: 331}}},                                                                        // 4358 codecSink
	{Rule: 317, Edges: []Edge{{Kind: Call, Target: 4361, Callee: 346}}},                                                                        // 4359 codecSink
	{Rule: 317, Edges: []Edge{{Kind: Step, Target: 4348}, {Kind: Step, Target: 4349}, {Kind: Step, Target: 4350}, {Kind: Step, Target: 4351}, {Kind: Step, Target: 4352}, {Kind: Step, Target: 4353}, {Kind: Step, Target: 4354}, {Kind: Step, Target: 4355}, {Kind: Step, Target: 4356}, {Kind: Step, Target: 4357}, {Kind: Step, Target: 4358}, {Kind: Step, Target: 4359}}}, // 4360 codecSink
	{Rule: 317, Edges: []Edge{{Kind: Step, Target: 635}}},                                                          // 4361 codecSink
	{Rule: 318, Edges: []Edge{{Kind: Accept, Target: 4363, Set: 141}}},                                             // 4362 kafkaSink
	{Rule: 318, Edges: []Edge{{Kind: Call, Target: 4364, Callee: 378}}},                                            // 4363 kafkaSink
	{Rule: 318, Edges: []Edge{{Kind: Accept, Target: 4365, Set: 336}}},                                             // 4364 kafkaSink
	{Rule: 318, Edges: []Edge{{Kind: Call, Target: 4368, Callee: 168}}},                                            // 4365 kafkaSink
	{Rule: 318, Edges: []Edge{{Kind: Accept, Target: 4367, Set: 61}}},                                              // 4366 kafkaSink
	{Rule: 318, Edges: []Edge{{Kind: Call, Target: 4369, Callee: 334}}},                                            // 4367 kafkaSink
	{Rule: 318, Edges: []Edge{{Kind: Step, Target: 4366}, {Kind: Step, Target: 4369}}},                             // 4368 kafkaSink
	{Rule: 318, Edges: []Edge{{Kind: Step, Target: 637}}},                                                          // 4369 kafkaSink
	{Rule: 319, Edges: []Edge{{Kind: Accept, Target: 4371, Set: 142}}},                                             // 4370 natsSink
	{Rule: 319, Edges: []Edge{{Kind: Call, Target: 4372, Callee: 378}}},                                            // 4371 natsSink
	{Rule: 319, Edges: []Edge{{Kind: Accept, Target: 4373, Set: 340}}},                                             // 4372 natsSink
	{Rule: 319, Edges: []Edge{{Kind: Call, Target: 4374, Callee: 168}}},                                            // 4373 natsSink
	{Rule: 319, Edges: []Edge{{Kind: Accept, Target: 4375, Set: 61}}},                                              // 4374 natsSink
	{Rule: 319, Edges: []Edge{{Kind: Call, Target: 4376, Callee: 336}}},                                            // 4375 natsSink
	{Rule: 319, Edges: []Edge{{Kind: Step, Target: 639}}},                                                          // 4376 natsSink
	{Rule: 320, Edges: []Edge{{Kind: Accept, Target: 4378, Set: 143}}},                                             // 4377 pulsarSink
	{Rule: 320, Edges: []Edge{{Kind: Call, Target: 4379, Callee: 378}}},                                            // 4378 pulsarSink
	{Rule: 320, Edges: []Edge{{Kind: Accept, Target: 4380, Set: 336}}},                                             // 4379 pulsarSink
	{Rule: 320, Edges: []Edge{{Kind: Call, Target: 4383, Callee: 168}}},                                            // 4380 pulsarSink
	{Rule: 320, Edges: []Edge{{Kind: Accept, Target: 4382, Set: 61}}},                                              // 4381 pulsarSink
	{Rule: 320, Edges: []Edge{{Kind: Call, Target: 4384, Callee: 334}}},                                            // 4382 pulsarSink
	{Rule: 320, Edges: []Edge{{Kind: Step, Target: 4381}, {Kind: Step, Target: 4384}}},                             // 4383 pulsarSink
	{Rule: 320, Edges: []Edge{{Kind: Step, Target: 641}}},                                                          // 4384 pulsarSink
	{Rule: 321, Edges: []Edge{{Kind: Accept, Target: 4386, Set: 146}}},                                             // 4385 rabbitmqSink
	{Rule: 321, Edges: []Edge{{Kind: Call, Target: 4387, Callee: 378}}},                                            // 4386 rabbitmqSink
	{Rule: 321, Edges: []Edge{{Kind: Accept, Target: 4388, Set: 341}}},                                             // 4387 rabbitmqSink
	{Rule: 321, Edges: []Edge{{Kind: Call, Target: 4391, Callee: 168}}},                                            // 4388 rabbitmqSink
	{Rule: 321, Edges: []Edge{{Kind: Accept, Target: 4390, Set: 61}}},                                              // 4389 rabbitmqSink
	{Rule: 321, Edges: []Edge{{Kind: Call, Target: 4392, Callee: 334}}},                                            // 4390 rabbitmqSink
	{Rule: 321, Edges: []Edge{{Kind: Step, Target: 4389}, {Kind: Step, Target: 4392}}},                             // 4391 rabbitmqSink
	{Rule: 321, Edges: []Edge{{Kind: Step, Target: 643}}},                                                          // 4392 rabbitmqSink
	{Rule: 322, Edges: []Edge{{Kind: Accept, Target: 4394, Set: 147}}},                                             // 4393 redisSink
	{Rule: 322, Edges: []Edge{{Kind: Accept, Target: 4395, Set: 347}}},                                             // 4394 redisSink
	{Rule: 322, Edges: []Edge{{Kind: Call, Target: 4396, Callee: 378}}},                                            // 4395 redisSink
	{Rule: 322, Edges: []Edge{{Kind: Accept, Target: 4397, Set: 348}}},                                             // 4396 redisSink
	{Rule: 322, Edges: []Edge{{Kind: Call, Target: 4400, Callee: 168}}},                                            // 4397 redisSink
	{Rule: 322, Edges: []Edge{{Kind: Accept, Target: 4399, Set: 61}}},                                              // 4398 redisSink
	{Rule: 322, Edges: []Edge{{Kind: Call, Target: 4401, Callee: 332}}},                                            // 4399 redisSink
	{Rule: 322, Edges: []Edge{{Kind: Step, Target: 4398}, {Kind: Step, Target: 4401}}},                             // 4400 redisSink
	{Rule: 322, Edges: []Edge{{Kind: Step, Target: 645}}},                                                          // 4401 redisSink
	{Rule: 323, Edges: []Edge{{Kind: Accept, Target: 4403, Set: 147}}},                                             // 4402 redisStreamSink
	{Rule: 323, Edges: []Edge{{Kind: Accept, Target: 4404, Set: 350}}},                                             // 4403 redisStreamSink
	{Rule: 323, Edges: []Edge{{Kind: Call, Target: 4405, Callee: 378}}},                                            // 4404 redisStreamSink
	{Rule: 323, Edges: []Edge{{Kind: Accept, Target: 4406, Set: 163}}},                                             // 4405 redisStreamSink
	{Rule: 323, Edges: []Edge{{Kind: Call, Target: 4408, Callee: 168}}},                                            // 4406 redisStreamSink
	{Rule: 323, Edges: []Edge{{Kind: Call, Target: 4409, Callee: 291}}},                                            // 4407 redisStreamSink
	{Rule: 323, Edges: []Edge{{Kind: Step, Target: 4407}, {Kind: Step, Target: 4409}}},                             // 4408 redisStreamSink
	{Rule: 323, Edges: []Edge{{Kind: Step, Target: 4413}}},                                                         // 4409 redisStreamSink
	{Rule: 323, Edges: []Edge{{Kind: Accept, Target: 4411, Set: 375}}},                                             // 4410 redisStreamSink
	{Rule: 323, Edges: []Edge{{Kind: Accept, Target: 4412, Set: 138}}},                                             // 4411 redisStreamSink
	{Rule: 323, Edges: []Edge{{Kind: Call, Target: 4414, Callee: 162}}},                                            // 4412 redisStreamSink
	{Rule: 323, Edges: []Edge{{Kind: Step, Target: 4410}, {Kind: Step, Target: 4414}}},                             // 4413 redisStreamSink
	{Rule: 323, Edges: []Edge{{Kind: Step, Target: 4417}}},                                                         // 4414 redisStreamSink
	{Rule: 323, Edges: []Edge{{Kind: Accept, Target: 4416, Set: 61}}},                                              // 4415 redisStreamSink
	{Rule: 323, Edges: []Edge{{Kind: Call, Target: 4418, Callee: 334}}},                                            // 4416 redisStreamSink
	{Rule: 323, Edges: []Edge{{Kind: Step, Target: 4415}, {Kind: Step, Target: 4418}}},                             // 4417 redisStreamSink
	{Rule: 323, Edges: []Edge{{Kind: Step, Target: 647}}},                                                          // 4418 redisStreamSink
	{Rule: 324, Edges: []Edge{{Kind: Accept, Target: 4420, Set: 148}}},                                             // 4419 mqttSink
	{Rule: 324, Edges: []Edge{{Kind: Call, Target: 4421, Callee: 378}}},                                            // 4420 mqttSink
	{Rule: 324, Edges: []Edge{{Kind: Accept, Target: 4422, Set: 336}}},                                             // 4421 mqttSink
	{Rule: 324, Edges: []Edge{{Kind: Call, Target: 4425, Callee: 168}}},                                            // 4422 mqttSink
	{Rule: 324, Edges: []Edge{{Kind: Accept, Target: 4424, Set: 61}}},                                              // 4423 mqttSink
	{Rule: 324, Edges: []Edge{{Kind: Call, Target: 4426, Callee: 335}}},                                            // 4424 mqttSink
	{Rule: 324, Edges: []Edge{{Kind: Step, Target: 4423}, {Kind: Step, Target: 4426}}},                             // 4425 mqttSink
	{Rule: 324, Edges: []Edge{{Kind: Step, Target: 649}}},                                                          // 4426 mqttSink
	{Rule: 325, Edges: []Edge{{Kind: Accept, Target: 4428, Set: 149}}},                                             // 4427 zeromqSink
	{Rule: 325, Edges: []Edge{{Kind: Call, Target: 4431, Callee: 378}}},                                            // 4428 zeromqSink
	{Rule: 325, Edges: []Edge{{Kind: Accept, Target: 4430, Set: 61}}},                                              // 4429 zeromqSink
	{Rule: 325, Edges: []Edge{{Kind: Call, Target: 4432, Callee: 332}}},                                            // 4430 zeromqSink
	{Rule: 325, Edges: []Edge{{Kind: Step, Target: 4429}, {Kind: Step, Target: 4432}}},                             // 4431 zeromqSink
	{Rule: 325, Edges: []Edge{{Kind: Step, Target: 651}}},                                                          // 4432 zeromqSink
	{Rule: 326, Edges: []Edge{{Kind: Accept, Target: 4434, Set: 150}}},                                             // 4433 sqsSink
	{Rule: 326, Edges: []Edge{{Kind: Call, Target: 4435, Callee: 378}}},                                            // 4434 sqsSink
	{Rule: 326, Edges: []Edge{{Kind: Accept, Target: 4436, Set: 341}}},                                             // 4435 sqsSink
	{Rule: 326, Edges: []Edge{{Kind: Call, Target: 4438, Callee: 329}}},                                            // 4436 sqsSink
	{Rule: 326, Edges: []Edge{{Kind: Call, Target: 4439, Callee: 327}}},                                            // 4437 sqsSink
	{Rule: 326, Edges: []Edge{{Kind: Step, Target: 4437}, {Kind: Step, Target: 4439}}},                             // 4438 sqsSink
	{Rule: 326, Edges: []Edge{{Kind: Step, Target: 4440}}},                                                         // 4439 sqsSink
	{Rule: 326, Edges: []Edge{{Kind: Accept, Target: 4441, Set: 61}}},                                              // 4440 sqsSink
	{Rule: 326, Edges: []Edge{{Kind: Call, Target: 4442, Callee: 328}}},                                            // 4441 sqsSink
	{Rule: 326, Edges: []Edge{{Kind: Step, Target: 653}}},                                                          // 4442 sqsSink
	{Rule: 327, Edges: []Edge{{Kind: Accept, Target: 4444, Set: 376}}},                                             // 4443 fifoGroup
	{Rule: 327, Edges: []Edge{{Kind: Accept, Target: 4448, Set: 307}}},                                             // 4444 fifoGroup
	{Rule: 327, Edges: []Edge{{Kind: Accept, Target: 4446, Set: 31}}},                                              // 4445 fifoGroup
	{Rule: 327, Edges: []Edge{{Kind: Accept, Target: 4449, Set: 128}}},                                             // 4446 fifoGroup
	{Rule: 327, Edges: []Edge{{Kind: Call, Target: 4449, Callee: 138}}},                                            // 4447 fifoGroup
	{Rule: 327, Edges: []Edge{{Kind: Step, Target: 4445}, {Kind: Step, Target: 4447}}},                             // 4448 fifoGroup
	{Rule: 327, Edges: []Edge{{Kind: Step, Target: 655}}},                                                          // 4449 fifoGroup
	{Rule: 328, Edges: []Edge{{Kind: Accept, Target: 4452, Set: 377}}},                                             // 4450 sqsSinkMode
	{Rule: 328, Edges: []Edge{{Kind: Call, Target: 4453, Callee: 196}}},                                            // 4451 sqsSinkMode
	{Rule: 328, Edges: []Edge{{Kind: Step, Target: 4451}, {Kind: Step, Target: 4453}}},                             // 4452 sqsSinkMode
	{Rule: 328, Edges: []Edge{{Kind: Step, Target: 657}}},                                                          // 4453 sqsSinkMode
	{Rule: 329, Edges: []Edge{{Kind: Call, Target: 4459, Callee: 174}}},                                            // 4454 sqsQueue
	{Rule: 329, Edges: []Edge{{Kind: Accept, Target: 4456, Set: 264}}},                                             // 4455 sqsQueue
	{Rule: 329, Edges: []Edge{{Kind: Call, Target: 4458, Callee: 174}}},                                            // 4456 sqsQueue
	{Rule: 329, Edges: []Edge{{Kind: Step, Target: 4455}}},                                                         // 4457 sqsQueue
	{Rule: 329, Edges: []Edge{{Kind: Step, Target: 4461}}},                                                         // 4458 sqsQueue
	{Rule: 329, Edges: []Edge{{Kind: Step, Target: 4457}, {Kind: Step, Target: 4460}}},                             // 4459 sqsQueue
	{Rule: 329, Edges: []Edge{{Kind: Step, Target: 4464}}},                                                         // 4460 sqsQueue
	{Rule: 329, Edges: []Edge{{Kind: Step, Target: 4459}}},                                                         // 4461 sqsQueue
	{Rule: 329, Edges: []Edge{{Kind: Accept, Target: 4463, Set: 253}}},                                             // 4462 sqsQueue
	{Rule: 329, Edges: []Edge{{Kind: Accept, Target: 4465, Set: 376}}},                                             // 4463 sqsQueue
	{Rule: 329, Edges: []Edge{{Kind: Step, Target: 4462}, {Kind: Step, Target: 4465}}},                             // 4464 sqsQueue
	{Rule: 329, Edges: []Edge{{Kind: Step, Target: 4468}}},                                                         // 4465 sqsQueue
	{Rule: 329, Edges: []Edge{{Kind: Accept, Target: 4468, Set: 21}}},                                              // 4466 sqsQueue
	{Rule: 329, Edges: []Edge{{Kind: Step, Target: 4454}, {Kind: Step, Target: 4466}}},                             // 4467 sqsQueue
	{Rule: 329, Edges: []Edge{{Kind: Step, Target: 659}}},                                                          // 4468 sqsQueue
	{Rule: 330, Edges: []Edge{{Kind: Accept, Target: 4470, Set: 144}}},                                             // 4469 sentrySink
	{Rule: 330, Edges: []Edge{{Kind: Call, Target: 4473, Callee: 378}}},                                            // 4470 sentrySink
	{Rule: 330, Edges: []Edge{{Kind: Accept, Target: 4472, Set: 61}}},                                              // 4471 sentrySink
	{Rule: 330, Edges: []Edge{{Kind: Call, Target: 4474, Callee: 357}}},                                            // 4472 sentrySink
	{Rule: 330, Edges: []Edge{{Kind: Step, Target: 4471}, {Kind: Step, Target: 4474}}},                             // 4473 sentrySink
	{Rule: 330, Edges: []Edge{{Kind: Step, Target: 661}}},                                                          // 4474 sentrySink
	{Rule: 331, Edges: []Edge{{Kind: Accept, Target: 4476, Set: 75}}},                                              // 4475 syslogSink
	{Rule: 331, Edges: []Edge{{Kind: Call, Target: 4479, Callee: 378}}},                                            // 4476 syslogSink
	{Rule: 331, Edges: []Edge{{Kind: Accept, Target: 4478, Set: 61}}},                                              // 4477 syslogSink
	{Rule: 331, Edges: []Edge{{Kind: Call, Target: 4480, Callee: 332}}},                                            // 4478 syslogSink
	{Rule: 331, Edges: []Edge{{Kind: Step, Target: 4477}, {Kind: Step, Target: 4480}}},                             // 4479 syslogSink
	{Rule: 331, Edges: []Edge{{Kind: Step, Target: 663}}},                                                          // 4480 syslogSink
	{Rule: 332, Edges: []Edge{{Kind: Call, Target: 4483, Callee: 307}}},                                            // 4481 noAckMode
	{Rule: 332, Edges: []Edge{{Kind: Call, Target: 4484, Callee: 196}}},                                            // 4482 noAckMode
	{Rule: 332, Edges: []Edge{{Kind: Step, Target: 4482}, {Kind: Step, Target: 4484}}},                             // 4483 noAckMode
	{Rule: 332, Edges: []Edge{{Kind: Step, Target: 665}}},                                                          // 4484 noAckMode
	{Rule: 333, Edges: []Edge{{Kind: Accept, Target: 4487, Set: 287}}},                                             // 4485 ackMode
	{Rule: 333, Edges: []Edge{{Kind: Call, Target: 4488, Callee: 198}}},                                            // 4486 ackMode
	{Rule: 333, Edges: []Edge{{Kind: Step, Target: 4486}, {Kind: Step, Target: 4488}}},                             // 4487 ackMode
	{Rule: 333, Edges: []Edge{{Kind: Step, Target: 4490}}},                                                         // 4488 ackMode
	{Rule: 333, Edges: []Edge{{Kind: Call, Target: 4491, Callee: 197}}},                                            // 4489 ackMode
	{Rule: 333, Edges: []Edge{{Kind: Step, Target: 4489}, {Kind: Step, Target: 4491}}},                             // 4490 ackMode
	{Rule: 333, Edges: []Edge{{Kind: Step, Target: 4493}}},                                                         // 4491 ackMode
	{Rule: 333, Edges: []Edge{{Kind: Call, Target: 4494, Callee: 196}}},                                            // 4492 ackMode
	{Rule: 333, Edges: []Edge{{Kind: Step, Target: 4492}, {Kind: Step, Target: 4494}}},                             // 4493 ackMode
	{Rule: 333, Edges: []Edge{{Kind: Step, Target: 667}}},                                                          // 4494 ackMode
	{Rule: 334, Edges: []Edge{{Kind: Call, Target: 4498, Callee: 332}}},                                            // 4495 brokerMode
	{Rule: 334, Edges: []Edge{{Kind: Call, Target: 4498, Callee: 333}}},                                            // 4496 brokerMode
	{Rule: 334, Edges: []Edge{{Kind: Step, Target: 4495}, {Kind: Step, Target: 4496}}},                             // 4497 brokerMode
	{Rule: 334, Edges: []Edge{{Kind: Step, Target: 669}}},                                                          // 4498 brokerMode
	{Rule: 335, Edges: []Edge{{Kind: Accept, Target: 4500, Set: 353}}},                                             // 4499 mqttSinkMode
	{Rule: 335, Edges: []Edge{{Kind: Call, Target: 4503, Callee: 163}}},                                            // 4500 mqttSinkMode
	{Rule: 335, Edges: []Edge{{Kind: Call, Target: 4504, Callee: 196}}},                                            // 4501 mqttSinkMode
	{Rule: 335, Edges: []Edge{{Kind: Call, Target: 4504, Callee: 333}}},                                            // 4502 mqttSinkMode
	{Rule: 335, Edges: []Edge{{Kind: Step, Target: 4501}, {Kind: Step, Target: 4502}, {Kind: Step, Target: 4504}}}, // 4503 mqttSinkMode
	{Rule: 335, Edges: []Edge{{Kind: Step, Target: 671}}},                                                          // 4504 mqttSinkMode
	{Rule: 336, Edges: []Edge{{Kind: Call, Target: 4509, Callee: 332}}},                                            // 4505 natsSinkMode
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4507, Set: 349}}},                                             // 4506 natsSinkMode
	{Rule: 336, Edges: []Edge{{Kind: Call, Target: 4509, Callee: 333}}},                                            // 4507 natsSinkMode
	{Rule: 336, Edges: []Edge{{Kind: Step, Target: 4505}, {Kind: Step, Target: 4506}}},                             // 4508 natsSinkMode
	{Rule: 336, Edges: []Edge{{Kind: Step, Target: 673}}},                                                          // 4509 natsSinkMode
	{Rule: 337, Edges: []Edge{{Kind: Call, Target: 4517, Callee: 338}}},                                            // 4510 rowSink
	{Rule: 337, Edges: []Edge{{Kind: Call, Target: 4517, Callee: 339}}},                                            // 4511 rowSink
	{Rule: 337, Edges: []Edge{{Kind: Call, Target: 4517, Callee: 340}}},                                            // 4512 rowSink
	{Rule: 337, Edges: []Edge{{Kind: Call, Target: 4517, Callee: 341}}},                                            // 4513 rowSink
	{Rule: 337, Edges: []Edge{{Kind: Call, Target: 4517, Callee: 342}}},                                            // 4514 rowSink
	{Rule: 337, Edges: []Edge{{Kind: Call, Target: 4517, Callee: 345}}},                                            // 4515 rowSink
	{Rule: 337, Edges: []Edge{{Kind: Step, Target: 4510}, {Kind: Step, Target: 4511}, {Kind: Step, Target: 4512}, {Kind: Step, Target: 4513}, {Kind: Step, Target: 4514}, {Kind: Step, Target: 4515}}}, // 4516 rowSink
	{Rule: 337, Edges: []Edge{{Kind: Step, Target: 675}}},                                                                                      // 4517 rowSink
	{Rule: 338, Edges: []Edge{{Kind: Accept, Target: 4519, Set: 155}}},                                                                         // 4518 clickhouseSink
	{Rule: 338, Edges: []Edge{{Kind: Call, Target: 4520, Callee: 378}}},                                                                        // 4519 clickhouseSink
	{Rule: 338, Edges: []Edge{{Kind: Accept, Target: 4521, Set: 378}}},                                                                         // 4520 clickhouseSink
	{Rule: 338, Edges: []Edge{{Kind: Accept, Target: 4522, Set: 29}}},                                                                          // 4521 clickhouseSink
	{Rule: 338, Edges: []Edge{{Kind: Accept, Target: 4523, Set: 379}}},                                                                         // 4522 clickhouseSink
	{Rule: 338, Edges: []Edge{{Kind: Call, Target: 4525, Callee: 168}}},                                                                        // 4523 clickhouseSink
	{Rule: 338, Edges: []Edge{{Kind: Call, Target: 4526, Callee: 350}}},                                                                        // 4524 clickhouseSink
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 4524}, {Kind: Step, Target: 4526}}},                                                         // 4525 clickhouseSink
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 4528}}},                                                                                     // 4526 clickhouseSink
	{Rule: 338, Edges: []Edge{{Kind: Call, Target: 4529, Callee: 353}}},                                                                        // 4527 clickhouseSink
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 4527}, {Kind: Step, Target: 4529}}},                                                         // 4528 clickhouseSink
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 677}}},                                                                                      // 4529 clickhouseSink
	{Rule: 339, Edges: []Edge{{Kind: Accept, Target: 4531, Set: 156}}},                                                                         // 4530 postgresSink
	{Rule: 339, Edges: []Edge{{Kind: Call, Target: 4532, Callee: 378}}},                                                                        // 4531 postgresSink
	{Rule: 339, Edges: []Edge{{Kind: Accept, Target: 4533, Set: 378}}},                                                                         // 4532 postgresSink
	{Rule: 339, Edges: []Edge{{Kind: Accept, Target: 4534, Set: 29}}},                                                                          // 4533 postgresSink
	{Rule: 339, Edges: []Edge{{Kind: Accept, Target: 4535, Set: 379}}},                                                                         // 4534 postgresSink
	{Rule: 339, Edges: []Edge{{Kind: Call, Target: 4537, Callee: 168}}},                                                                        // 4535 postgresSink
	{Rule: 339, Edges: []Edge{{Kind: Call, Target: 4538, Callee: 350}}},                                                                        // 4536 postgresSink
	{Rule: 339, Edges: []Edge{{Kind: Step, Target: 4536}, {Kind: Step, Target: 4538}}},                                                         // 4537 postgresSink
	{Rule: 339, Edges: []Edge{{Kind: Step, Target: 4545}}},                                                                                     // 4538 postgresSink
	{Rule: 339, Edges: []Edge{{Kind: Accept, Target: 4540, Set: 33}}},                                                                          // 4539 postgresSink
	{Rule: 339, Edges: []Edge{{Kind: Accept, Target: 4542, Set: 380}}},                                                                         // 4540 postgresSink
	{Rule: 339, Edges: []Edge{{Kind: Call, Target: 4543, Callee: 352}}},                                                                        // 4541 postgresSink
	{Rule: 339, Edges: []Edge{{Kind: Step, Target: 4541}, {Kind: Step, Target: 4543}}},                                                         // 4542 postgresSink
	{Rule: 339, Edges: []Edge{{Kind: Step, Target: 4544}}},                                                                                     // 4543 postgresSink
	{Rule: 339, Edges: []Edge{{Kind: Call, Target: 4546, Callee: 343}}},                                                                        // 4544 postgresSink
	{Rule: 339, Edges: []Edge{{Kind: Step, Target: 4539}, {Kind: Step, Target: 4546}}},                                                         // 4545 postgresSink
	{Rule: 339, Edges: []Edge{{Kind: Step, Target: 4548}}},                                                                                     // 4546 postgresSink
	{Rule: 339, Edges: []Edge{{Kind: Call, Target: 4549, Callee: 353}}},                                                                        // 4547 postgresSink
	{Rule: 339, Edges: []Edge{{Kind: Step, Target: 4547}, {Kind: Step, Target: 4549}}},                                                         // 4548 postgresSink
	{Rule: 339, Edges: []Edge{{Kind: Step, Target: 679}}},                                                                                      // 4549 postgresSink
	{Rule: 340, Edges: []Edge{{Kind: Accept, Target: 4551, Set: 157}}},                                                                         // 4550 mysqlSink
	{Rule: 340, Edges: []Edge{{Kind: Call, Target: 4552, Callee: 378}}},                                                                        // 4551 mysqlSink
	{Rule: 340, Edges: []Edge{{Kind: Accept, Target: 4553, Set: 378}}},                                                                         // 4552 mysqlSink
	{Rule: 340, Edges: []Edge{{Kind: Accept, Target: 4554, Set: 29}}},                                                                          // 4553 mysqlSink
	{Rule: 340, Edges: []Edge{{Kind: Accept, Target: 4555, Set: 379}}},                                                                         // 4554 mysqlSink
	{Rule: 340, Edges: []Edge{{Kind: Call, Target: 4557, Callee: 168}}},                                                                        // 4555 mysqlSink
	{Rule: 340, Edges: []Edge{{Kind: Call, Target: 4558, Callee: 350}}},                                                                        // 4556 mysqlSink
	{Rule: 340, Edges: []Edge{{Kind: Step, Target: 4556}, {Kind: Step, Target: 4558}}},                                                         // 4557 mysqlSink
	{Rule: 340, Edges: []Edge{{Kind: Step, Target: 4562}}},                                                                                     // 4558 mysqlSink
	{Rule: 340, Edges: []Edge{{Kind: Accept, Target: 4560, Set: 33}}},                                                                          // 4559 mysqlSink
	{Rule: 340, Edges: []Edge{{Kind: Accept, Target: 4561, Set: 380}}},                                                                         // 4560 mysqlSink
	{Rule: 340, Edges: []Edge{{Kind: Call, Target: 4563, Callee: 343}}},                                                                        // 4561 mysqlSink
	{Rule: 340, Edges: []Edge{{Kind: Step, Target: 4559}, {Kind: Step, Target: 4563}}},                                                         // 4562 mysqlSink
	{Rule: 340, Edges: []Edge{{Kind: Step, Target: 4565}}},                                                                                     // 4563 mysqlSink
	{Rule: 340, Edges: []Edge{{Kind: Call, Target: 4566, Callee: 353}}},                                                                        // 4564 mysqlSink
	{Rule: 340, Edges: []Edge{{Kind: Step, Target: 4564}, {Kind: Step, Target: 4566}}},                                                         // 4565 mysqlSink
	{Rule: 340, Edges: []Edge{{Kind: Step, Target: 681}}},                                                                                      // 4566 mysqlSink
	{Rule: 341, Edges: []Edge{{Kind: Accept, Target: 4568, Set: 158}}},                                                                         // 4567 mongodbSink
	{Rule: 341, Edges: []Edge{{Kind: Call, Target: 4569, Callee: 378}}},                                                                        // 4568 mongodbSink
	{Rule: 341, Edges: []Edge{{Kind: Accept, Target: 4570, Set: 378}}},                                                                         // 4569 mongodbSink
	{Rule: 341, Edges: []Edge{{Kind: Accept, Target: 4571, Set: 29}}},                                                                          // 4570 mongodbSink
	{Rule: 341, Edges: []Edge{{Kind: Accept, Target: 4572, Set: 381}}},                                                                         // 4571 mongodbSink
	{Rule: 341, Edges: []Edge{{Kind: Call, Target: 4574, Callee: 168}}},                                                                        // 4572 mongodbSink
	{Rule: 341, Edges: []Edge{{Kind: Call, Target: 4575, Callee: 350}}},                                                                        // 4573 mongodbSink
	{Rule: 341, Edges: []Edge{{Kind: Step, Target: 4573}, {Kind: Step, Target: 4575}}},                                                         // 4574 mongodbSink
	{Rule: 341, Edges: []Edge{{Kind: Step, Target: 4581}}},                                                                                     // 4575 mongodbSink
	{Rule: 341, Edges: []Edge{{Kind: Accept, Target: 4577, Set: 33}}},                                                                          // 4576 mongodbSink
	{Rule: 341, Edges: []Edge{{Kind: Accept, Target: 4578, Set: 380}}},                                                                         // 4577 mongodbSink
	{Rule: 341, Edges: []Edge{{Kind: Call, Target: 4579, Callee: 352}}},                                                                        // 4578 mongodbSink
	{Rule: 341, Edges: []Edge{{Kind: Call, Target: 4580, Callee: 343}}},                                                                        // 4579 mongodbSink
	{Rule: 341, Edges: []Edge{{Kind: Step, Target: 4582}}},                                                                                     // 4580 mongodbSink
	{Rule: 341, Edges: []Edge{{Kind: Step, Target: 4576}, {Kind: Step, Target: 4582}}},                                                         // 4581 mongodbSink
	{Rule: 341, Edges: []Edge{{Kind: Step, Target: 4584}}},                                                                                     // 4582 mongodbSink
	{Rule: 341, Edges: []Edge{{Kind: Call, Target: 4585, Callee: 353}}},                                                                        // 4583 mongodbSink
	{Rule: 341, Edges: []Edge{{Kind: Step, Target: 4583}, {Kind: Step, Target: 4585}}},                                                         // 4584 mongodbSink
	{Rule: 341, Edges: []Edge{{Kind: Step, Target: 683}}},                                                                                      // 4585 mongodbSink
	{Rule: 342, Edges: []Edge{{Kind: Accept, Target: 4587, Set: 382}}},                                                                         // 4586 icebergSink
	{Rule: 342, Edges: []Edge{{Kind: Accept, Target: 4588, Set: 33}}},                                                                          // 4587 icebergSink
	{Rule: 342, Edges: []Edge{{Kind: Accept, Target: 4589, Set: 383}}},                                                                         // 4588 icebergSink
	{Rule: 342, Edges: []Edge{{Kind: Call, Target: 4590, Callee: 378}}},                                                                        // 4589 icebergSink
	{Rule: 342, Edges: []Edge{{Kind: Accept, Target: 4591, Set: 379}}},                                                                         // 4590 icebergSink
	{Rule: 342, Edges: []Edge{{Kind: Call, Target: 4593, Callee: 168}}},                                                                        // 4591 icebergSink
	{Rule: 342, Edges: []Edge{{Kind: Call, Target: 4594, Callee: 350}}},                                                                        // 4592 icebergSink
	{Rule: 342, Edges: []Edge{{Kind: Step, Target: 4592}, {Kind: Step, Target: 4594}}},                                                         // 4593 icebergSink
	{Rule: 342, Edges: []Edge{{Kind: Step, Target: 4595}}},                                                                                     // 4594 icebergSink
	{Rule: 342, Edges: []Edge{{Kind: Accept, Target: 4596, Set: 384}}},                                                                         // 4595 icebergSink
	{Rule: 342, Edges: []Edge{{Kind: Accept, Target: 4597, Set: 21}}},                                                                          // 4596 icebergSink
	{Rule: 342, Edges: []Edge{{Kind: Accept, Target: 4598, Set: 385}}},                                                                         // 4597 icebergSink
	{Rule: 342, Edges: []Edge{{Kind: Call, Target: 4599, Callee: 378}}},                                                                        // 4598 icebergSink
	{Rule: 342, Edges: []Edge{{Kind: Call, Target: 4600, Callee: 354}}},                                                                        // 4599 icebergSink
	{Rule: 342, Edges: []Edge{{Kind: Step, Target: 685}}},                                                                                      // 4600 icebergSink
	{Rule: 343, Edges: []Edge{{Kind: Accept, Target: 4612, Set: 386}}},                                                                         // 4601 conflictAction
	{Rule: 343, Edges: []Edge{{Kind: Accept, Target: 4613, Set: 387}}},                                                                         // 4602 conflictAction
	{Rule: 343, Edges: []Edge{{Kind: Accept, Target: 4607, Set: 388}}},                                                                         // 4603 conflictAction
	{Rule: 343, Edges: []Edge{{Kind: Accept, Target: 4605, Set: 247}}},                                                                         // 4604 conflictAction
	{Rule: 343, Edges: []Edge{{Kind: Accept, Target: 4606, Set: 389}}},                                                                         // 4605 conflictAction
	{Rule: 343, Edges: []Edge{{Kind: Accept, Target: 4608, Set: 21}}},                                                                          // 4606 conflictAction
	{Rule: 343, Edges: []Edge{{Kind: Step, Target: 4604}, {Kind: Step, Target: 4608}}},                                                         // 4607 conflictAction
	{Rule: 343, Edges: []Edge{{Kind: Step, Target: 4610}}},                                                                                     // 4608 conflictAction
	{Rule: 343, Edges: []Edge{{Kind: Call, Target: 4611, Callee: 344}}},                                                                        // 4609 conflictAction
	{Rule: 343, Edges: []Edge{{Kind: Step, Target: 4609}, {Kind: Step, Target: 4611}}},                                                         // 4610 conflictAction
	{Rule: 343, Edges: []Edge{{Kind: Step, Target: 4613}}},                                                                                     // 4611 conflictAction
	{Rule: 343, Edges: []Edge{{Kind: Step, Target: 4602}, {Kind: Step, Target: 4603}}},                                                         // 4612 conflictAction
	{Rule: 343, Edges: []Edge{{Kind: Step, Target: 687}}},                                                                                      // 4613 conflictAction
	{Rule: 344, Edges: []Edge{{Kind: Accept, Target: 4615, Set: 231}}},                                                                         // 4614 conflictDelete
	{Rule: 344, Edges: []Edge{{Kind: Accept, Target: 4616, Set: 175}}},                                                                         // 4615 conflictDelete
	{Rule: 344, Edges: []Edge{{Kind: Accept, Target: 4617, Set: 252}}},                                                                         // 4616 conflictDelete
	{Rule: 344, Edges: []Edge{{Kind: Call, Target: 4618, Callee: 138}}},                                                                        // 4617 conflictDelete
	{Rule: 344, Edges: []Edge{{Kind: Step, Target: 689}}},                                                                                      // 4618 conflictDelete
	{Rule: 345, Edges: []Edge{{Kind: Accept, Target: 4620, Set: 390}}},                                                                         // 4619 parquetSink
	{Rule: 345, Edges: []Edge{{Kind: Call, Target: 4622, Callee: 347}}},                                                                        // 4620 parquetSink
	{Rule: 345, Edges: []Edge{{Kind: Call, Target: 4623, Callee: 350}}},                                                                        // 4621 parquetSink
	{Rule: 345, Edges: []Edge{{Kind: Step, Target: 4621}, {Kind: Step, Target: 4623}}},                                                         // 4622 parquetSink
	{Rule: 345, Edges: []Edge{{Kind: Step, Target: 4625}}},                                                                                     // 4623 parquetSink
	{Rule: 345, Edges: []Edge{{Kind: Call, Target: 4626, Callee: 348}}},                                                                        // 4624 parquetSink
	{Rule: 345, Edges: []Edge{{Kind: Step, Target: 4624}, {Kind: Step, Target: 4626}}},                                                         // 4625 parquetSink
	{Rule: 345, Edges: []Edge{{Kind: Step, Target: 4628}}},                                                                                     // 4626 parquetSink
	{Rule: 345, Edges: []Edge{{Kind: Call, Target: 4629, Callee: 349}}},                                                                        // 4627 parquetSink
	{Rule: 345, Edges: []Edge{{Kind: Step, Target: 4627}, {Kind: Step, Target: 4629}}},                                                         // 4628 parquetSink
	{Rule: 345, Edges: []Edge{{Kind: Step, Target: 4630}}},                                                                                     // 4629 parquetSink
	{Rule: 345, Edges: []Edge{{Kind: Call, Target: 4631, Callee: 354}}},                                                                        // 4630 parquetSink
	{Rule: 345, Edges: []Edge{{Kind: Step, Target: 691}}},                                                                                      // 4631 parquetSink
	{Rule: 346, Edges: []Edge{{Kind: Accept, Target: 4633, Set: 391}}},                                                                         // 4632 linesSink
	{Rule: 346, Edges: []Edge{{Kind: Call, Target: 4635, Callee: 347}}},                                                                        // 4633 linesSink
	{Rule: 346, Edges: []Edge{{Kind: Call, Target: 4636, Callee: 348}}},                                                                        // 4634 linesSink
	{Rule: 346, Edges: []Edge{{Kind: Step, Target: 4634}, {Kind: Step, Target: 4636}}},                                                         // 4635 linesSink
	{Rule: 346, Edges: []Edge{{Kind: Step, Target: 4638}}},                                                                                     // 4636 linesSink
	{Rule: 346, Edges: []Edge{{Kind: Call, Target: 4639, Callee: 349}}},                                                                        // 4637 linesSink
	{Rule: 346, Edges: []Edge{{Kind: Step, Target: 4637}, {Kind: Step, Target: 4639}}},                                                         // 4638 linesSink
	{Rule: 346, Edges: []Edge{{Kind: Step, Target: 4640}}},                                                                                     // 4639 linesSink
	{Rule: 346, Edges: []Edge{{Kind: Call, Target: 4643, Callee: 354}}},                                                                        // 4640 linesSink
	{Rule: 346, Edges: []Edge{{Kind: Accept, Target: 4642, Set: 61}}},                                                                          // 4641 linesSink
	{Rule: 346, Edges: []Edge{{Kind: Call, Target: 4644, Callee: 357}}},                                                                        // 4642 linesSink
	{Rule: 346, Edges: []Edge{{Kind: Step, Target: 4641}, {Kind: Step, Target: 4644}}},                                                         // 4643 linesSink
	{Rule: 346, Edges: []Edge{{Kind: Step, Target: 693}}},                                                                                      // 4644 linesSink
	{Rule: 347, Edges: []Edge{{Kind: Accept, Target: 4646, Set: 33}}},                                                                          // 4645 objectPlace
	{Rule: 347, Edges: []Edge{{Kind: Accept, Target: 4647, Set: 392}}},                                                                         // 4646 objectPlace
	{Rule: 347, Edges: []Edge{{Kind: Call, Target: 4648, Callee: 378}}},                                                                        // 4647 objectPlace
	{Rule: 347, Edges: []Edge{{Kind: Accept, Target: 4649, Set: 384}}},                                                                         // 4648 objectPlace
	{Rule: 347, Edges: []Edge{{Kind: Accept, Target: 4650, Set: 21}}},                                                                          // 4649 objectPlace
	{Rule: 347, Edges: []Edge{{Kind: Step, Target: 695}}},                                                                                      // 4650 objectPlace
	{Rule: 348, Edges: []Edge{{Kind: Accept, Target: 4652, Set: 373}}},                                                                         // 4651 partitionBy
	{Rule: 348, Edges: []Edge{{Kind: Accept, Target: 4653, Set: 139}}},                                                                         // 4652 partitionBy
	{Rule: 348, Edges: []Edge{{Kind: Accept, Target: 4654, Set: 266}}},                                                                         // 4653 partitionBy
	{Rule: 348, Edges: []Edge{{Kind: Call, Target: 4659, Callee: 351}}},                                                                        // 4654 partitionBy
	{Rule: 348, Edges: []Edge{{Kind: Accept, Target: 4656, Set: 42}}},                                                                          // 4655 partitionBy
	{Rule: 348, Edges: []Edge{{Kind: Call, Target: 4658, Callee: 351}}},                                                                        // 4656 partitionBy
	{Rule: 348, Edges: []Edge{{Kind: Step, Target: 4655}}},                                                                                     // 4657 partitionBy
	{Rule: 348, Edges: []Edge{{Kind: Step, Target: 4661}}},                                                                                     // 4658 partitionBy
	{Rule: 348, Edges: []Edge{{Kind: Step, Target: 4657}, {Kind: Step, Target: 4660}}},                                                         // 4659 partitionBy
	{Rule: 348, Edges: []Edge{{Kind: Step, Target: 4663}}},                                                                                     // 4660 partitionBy
	{Rule: 348, Edges: []Edge{{Kind: Step, Target: 4659}}},                                                                                     // 4661 partitionBy
	{Rule: 348, Edges: []Edge{{Kind: Accept, Target: 4664, Set: 42}}},                                                                          // 4662 partitionBy
	{Rule: 348, Edges: []Edge{{Kind: Step, Target: 4662}, {Kind: Step, Target: 4664}}},                                                         // 4663 partitionBy
	{Rule: 348, Edges: []Edge{{Kind: Step, Target: 4665}}},                                                                                     // 4664 partitionBy
	{Rule: 348, Edges: []Edge{{Kind: Accept, Target: 4666, Set: 267}}},                                                                         // 4665 partitionBy
	{Rule: 348, Edges: []Edge{{Kind: Step, Target: 697}}},                                                                                      // 4666 partitionBy
	{Rule: 349, Edges: []Edge{{Kind: Accept, Target: 4668, Set: 393}}},                                                                         // 4667 compression
	{Rule: 349, Edges: []Edge{{Kind: Accept, Target: 4669, Set: 394}}},                                                                         // 4668 compression
	{Rule: 349, Edges: []Edge{{Kind: Step, Target: 699}}},                                                                                      // 4669 compression
	{Rule: 350, Edges: []Edge{{Kind: Accept, Target: 4671, Set: 332}}},                                                                         // 4670 valuesMap
	{Rule: 350, Edges: []Edge{{Kind: Accept, Target: 4672, Set: 266}}},                                                                         // 4671 valuesMap
	{Rule: 350, Edges: []Edge{{Kind: Call, Target: 4677, Callee: 351}}},                                                                        // 4672 valuesMap
	{Rule: 350, Edges: []Edge{{Kind: Accept, Target: 4674, Set: 42}}},                                                                          // 4673 valuesMap
	{Rule: 350, Edges: []Edge{{Kind: Call, Target: 4676, Callee: 351}}},                                                                        // 4674 valuesMap
	{Rule: 350, Edges: []Edge{{Kind: Step, Target: 4673}}},                                                                                     // 4675 valuesMap
	{Rule: 350, Edges: []Edge{{Kind: Step, Target: 4679}}},                                                                                     // 4676 valuesMap
	{Rule: 350, Edges: []Edge{{Kind: Step, Target: 4675}, {Kind: Step, Target: 4678}}},                                                         // 4677 valuesMap
	{Rule: 350, Edges: []Edge{{Kind: Step, Target: 4681}}},                                                                                     // 4678 valuesMap
	{Rule: 350, Edges: []Edge{{Kind: Step, Target: 4677}}},                                                                                     // 4679 valuesMap
	{Rule: 350, Edges: []Edge{{Kind: Accept, Target: 4682, Set: 42}}},                                                                          // 4680 valuesMap
	{Rule: 350, Edges: []Edge{{Kind: Step, Target: 4680}, {Kind: Step, Target: 4682}}},                                                         // 4681 valuesMap
	{Rule: 350, Edges: []Edge{{Kind: Step, Target: 4683}}},                                                                                     // 4682 valuesMap
	{Rule: 350, Edges: []Edge{{Kind: Accept, Target: 4684, Set: 267}}},                                                                         // 4683 valuesMap
	{Rule: 350, Edges: []Edge{{Kind: Step, Target: 701}}},                                                                                      // 4684 valuesMap
	{Rule: 351, Edges: []Edge{{Kind: Accept, Target: 4686, Set: 21}}},                                                                          // 4685 valueItem
	{Rule: 351, Edges: []Edge{{Kind: Accept, Target: 4687, Set: 200}}},                                                                         // 4686 valueItem
	{Rule: 351, Edges: []Edge{{Kind: Call, Target: 4688, Callee: 138}}},                                                                        // 4687 valueItem
	{Rule: 351, Edges: []Edge{{Kind: Step, Target: 703}}},                                                                                      // 4688 valueItem
	{Rule: 352, Edges: []Edge{{Kind: Accept, Target: 4690, Set: 41}}},                                                                          // 4689 conflictTarget
	{Rule: 352, Edges: []Edge{{Kind: Accept, Target: 4695, Set: 21}}},                                                                          // 4690 conflictTarget
	{Rule: 352, Edges: []Edge{{Kind: Accept, Target: 4692, Set: 42}}},                                                                          // 4691 conflictTarget
	{Rule: 352, Edges: []Edge{{Kind: Accept, Target: 4694, Set: 21}}},                                                                          // 4692 conflictTarget
	{Rule: 352, Edges: []Edge{{Kind: Step, Target: 4691}}},                                                                                     // 4693 conflictTarget
	{Rule: 352, Edges: []Edge{{Kind: Step, Target: 4697}}},                                                                                     // 4694 conflictTarget
	{Rule: 352, Edges: []Edge{{Kind: Step, Target: 4693}, {Kind: Step, Target: 4696}}},                                                         // 4695 conflictTarget
	{Rule: 352, Edges: []Edge{{Kind: Step, Target: 4699}}},                                                                                     // 4696 conflictTarget
	{Rule: 352, Edges: []Edge{{Kind: Step, Target: 4695}}},                                                                                     // 4697 conflictTarget
	{Rule: 352, Edges: []Edge{{Kind: Accept, Target: 4700, Set: 42}}},                                                                          // 4698 conflictTarget
	{Rule: 352, Edges: []Edge{{Kind: Step, Target: 4698}, {Kind: Step, Target: 4700}}},                                                         // 4699 conflictTarget
	{Rule: 352, Edges: []Edge{{Kind: Step, Target: 4701}}},                                                                                     // 4700 conflictTarget
	{Rule: 352, Edges: []Edge{{Kind: Accept, Target: 4702, Set: 43}}},                                                                          // 4701 conflictTarget
	{Rule: 352, Edges: []Edge{{Kind: Step, Target: 705}}},                                                                                      // 4702 conflictTarget
	{Rule: 353, Edges: []Edge{{Kind: Accept, Target: 4704, Set: 6}}},                                                                           // 4703 maxBatch
	{Rule: 353, Edges: []Edge{{Kind: Accept, Target: 4705, Set: 86}}},                                                                          // 4704 maxBatch
	{Rule: 353, Edges: []Edge{{Kind: Accept, Target: 4706, Set: 173}}},                                                                         // 4705 maxBatch
	{Rule: 353, Edges: []Edge{{Kind: Call, Target: 4707, Callee: 162}}},                                                                        // 4706 maxBatch
	{Rule: 353, Edges: []Edge{{Kind: Step, Target: 707}}},                                                                                      // 4707 maxBatch
	{Rule: 354, Edges: []Edge{{Kind: Accept, Target: 4709, Set: 218}}},                                                                         // 4708 commitPolicy
	{Rule: 354, Edges: []Edge{{Kind: Accept, Target: 4710, Set: 283}}},                                                                         // 4709 commitPolicy
	{Rule: 354, Edges: []Edge{{Kind: Call, Target: 4711, Callee: 164}}},                                                                        // 4710 commitPolicy
	{Rule: 354, Edges: []Edge{{Kind: Accept, Target: 4712, Set: 86}}},                                                                          // 4711 commitPolicy
	{Rule: 354, Edges: []Edge{{Kind: Accept, Target: 4713, Set: 269}}},                                                                         // 4712 commitPolicy
	{Rule: 354, Edges: []Edge{{Kind: Call, Target: 4714, Callee: 166}}},                                                                        // 4713 commitPolicy
	{Rule: 354, Edges: []Edge{{Kind: Step, Target: 709}}},                                                                                      // 4714 commitPolicy
	{Rule: 355, Edges: []Edge{{Kind: Accept, Target: 4716, Set: 110}}},                                                                         // 4715 httpSink
	{Rule: 355, Edges: []Edge{{Kind: Call, Target: 4718, Callee: 378}}},                                                                        // 4716 httpSink
	{Rule: 355, Edges: []Edge{{Kind: Call, Target: 4719, Callee: 356}}},                                                                        // 4717 httpSink
	{Rule: 355, Edges: []Edge{{Kind: Step, Target: 4717}, {Kind: Step, Target: 4719}}},                                                         // 4718 httpSink
	{Rule: 355, Edges: []Edge{{Kind: Step, Target: 4720}}},                                                                                     // 4719 httpSink
	{Rule: 355, Edges: []Edge{{Kind: Accept, Target: 4721, Set: 63}}},                                                                          // 4720 httpSink
	{Rule: 355, Edges: []Edge{{Kind: Call, Target: 4724, Callee: 138}}},                                                                        // 4721 httpSink
	{Rule: 355, Edges: []Edge{{Kind: Accept, Target: 4723, Set: 61}}},                                                                          // 4722 httpSink
	{Rule: 355, Edges: []Edge{{Kind: Call, Target: 4725, Callee: 357}}},                                                                        // 4723 httpSink
	{Rule: 355, Edges: []Edge{{Kind: Step, Target: 4722}, {Kind: Step, Target: 4725}}},                                                         // 4724 httpSink
	{Rule: 355, Edges: []Edge{{Kind: Step, Target: 711}}},                                                                                      // 4725 httpSink
	{Rule: 356, Edges: []Edge{{Kind: Accept, Target: 4727, Set: 395}}},                                                                         // 4726 method
	{Rule: 356, Edges: []Edge{{Kind: Call, Target: 4728, Callee: 138}}},                                                                        // 4727 method
	{Rule: 356, Edges: []Edge{{Kind: Step, Target: 713}}},                                                                                      // 4728 method
	{Rule: 357, Edges: []Edge{{Kind: Accept, Target: 4731, Set: 287}}},                                                                         // 4729 requestMode
	{Rule: 357, Edges: []Edge{{Kind: Call, Target: 4732, Callee: 196}}},                                                                        // 4730 requestMode
	{Rule: 357, Edges: []Edge{{Kind: Step, Target: 4730}, {Kind: Step, Target: 4732}}},                                                         // 4731 requestMode
	{Rule: 357, Edges: []Edge{{Kind: Step, Target: 715}}},                                                                                      // 4732 requestMode
	{Rule: 358, Edges: []Edge{{Kind: Accept, Target: 4734, Set: 107}}},                                                                         // 4733 clientSink
	{Rule: 358, Edges: []Edge{{Kind: Accept, Target: 4735, Set: 40}}},                                                                          // 4734 clientSink
	{Rule: 358, Edges: []Edge{{Kind: Call, Target: 4737, Callee: 372}}},                                                                        // 4735 clientSink
	{Rule: 358, Edges: []Edge{{Kind: Call, Target: 4738, Callee: 297}}},                                                                        // 4736 clientSink
	{Rule: 358, Edges: []Edge{{Kind: Step, Target: 4736}, {Kind: Step, Target: 4738}}},                                                         // 4737 clientSink
	{Rule: 358, Edges: []Edge{{Kind: Step, Target: 4741}}},                                                                                     // 4738 clientSink
	{Rule: 358, Edges: []Edge{{Kind: Accept, Target: 4740, Set: 61}}},                                                                          // 4739 clientSink
	{Rule: 358, Edges: []Edge{{Kind: Call, Target: 4742, Callee: 333}}},                                                                        // 4740 clientSink
	{Rule: 358, Edges: []Edge{{Kind: Step, Target: 4739}, {Kind: Step, Target: 4742}}},                                                         // 4741 clientSink
	{Rule: 358, Edges: []Edge{{Kind: Step, Target: 717}}},                                                                                      // 4742 clientSink
	{Rule: 359, Edges: []Edge{{Kind: Accept, Target: 4744, Set: 173}}},                                                                         // 4743 clientBatch
	{Rule: 359, Edges: []Edge{{Kind: Accept, Target: 4745, Set: 86}}},                                                                          // 4744 clientBatch
	{Rule: 359, Edges: []Edge{{Kind: Accept, Target: 4746, Set: 312}}},                                                                         // 4745 clientBatch
	{Rule: 359, Edges: []Edge{{Kind: Call, Target: 4747, Callee: 162}}},                                                                        // 4746 clientBatch
	{Rule: 359, Edges: []Edge{{Kind: Accept, Target: 4748, Set: 86}}},                                                                          // 4747 clientBatch
	{Rule: 359, Edges: []Edge{{Kind: Accept, Target: 4749, Set: 269}}},                                                                         // 4748 clientBatch
	{Rule: 359, Edges: []Edge{{Kind: Call, Target: 4750, Callee: 166}}},                                                                        // 4749 clientBatch
	{Rule: 359, Edges: []Edge{{Kind: Step, Target: 719}}},                                                                                      // 4750 clientBatch
	{Rule: 360, Edges: []Edge{{Kind: Accept, Target: 4752, Set: 180}}},                                                                         // 4751 alterEmitter
	{Rule: 360, Edges: []Edge{{Kind: Call, Target: 4753, Callee: 394}}},                                                                        // 4752 alterEmitter
	{Rule: 360, Edges: []Edge{{Kind: Call, Target: 4758, Callee: 361}}},                                                                        // 4753 alterEmitter
	{Rule: 360, Edges: []Edge{{Kind: Accept, Target: 4755, Set: 42}}},                                                                          // 4754 alterEmitter
	{Rule: 360, Edges: []Edge{{Kind: Call, Target: 4757, Callee: 361}}},                                                                        // 4755 alterEmitter
	{Rule: 360, Edges: []Edge{{Kind: Step, Target: 4754}}},                                                                                     // 4756 alterEmitter
	{Rule: 360, Edges: []Edge{{Kind: Step, Target: 4760}}},                                                                                     // 4757 alterEmitter
	{Rule: 360, Edges: []Edge{{Kind: Step, Target: 4756}, {Kind: Step, Target: 4759}}},                                                         // 4758 alterEmitter
	{Rule: 360, Edges: []Edge{{Kind: Step, Target: 4762}}},                                                                                     // 4759 alterEmitter
	{Rule: 360, Edges: []Edge{{Kind: Step, Target: 4758}}},                                                                                     // 4760 alterEmitter
	{Rule: 360, Edges: []Edge{{Kind: Accept, Target: 4763, Set: 396}}},                                                                         // 4761 alterEmitter
	{Rule: 360, Edges: []Edge{{Kind: Step, Target: 4761}, {Kind: Step, Target: 4763}}},                                                         // 4762 alterEmitter
	{Rule: 360, Edges: []Edge{{Kind: Step, Target: 721}}},                                                                                      // 4763 alterEmitter
	{Rule: 361, Edges: []Edge{{Kind: Call, Target: 4794, Callee: 218}}},                                                                        // 4764 emitterOperation
	{Rule: 361, Edges: []Edge{{Kind: Accept, Target: 4766, Set: 16}}},                                                                          // 4765 emitterOperation
	{Rule: 361, Edges: []Edge{{Kind: Accept, Target: 4775, Set: 29}}},                                                                          // 4766 emitterOperation
	{Rule: 361, Edges: []Edge{{Kind: Call, Target: 4776, Callee: 317}}},                                                                        // 4767 emitterOperation
	{Rule: 361, Edges: []Edge{{Kind: Call, Target: 4771, Callee: 337}}},                                                                        // 4768 emitterOperation
	{Rule: 361, Edges: []Edge{{Kind: Accept, Target: 4770, Set: 61}}},                                                                          // 4769 emitterOperation
	{Rule: 361, Edges: []Edge{{Kind: Call, Target: 4772, Callee: 357}}},                                                                        // 4770 emitterOperation
	{Rule: 361, Edges: []Edge{{Kind: Step, Target: 4769}, {Kind: Step, Target: 4772}}},                                                         // 4771 emitterOperation
	{Rule: 361, Edges: []Edge{{Kind: Step, Target: 4776}}},                                                                                     // 4772 emitterOperation
	{Rule: 361, Edges: []Edge{{Kind: Call, Target: 4776, Callee: 355}}},                                                                        // 4773 emitterOperation
	{Rule: 361, Edges: []Edge{{Kind: Call, Target: 4776, Callee: 358}}},                                                                        // 4774 emitterOperation
	{Rule: 361, Edges: []Edge{{Kind: Step, Target: 4767}, {Kind: Step, Target: 4768}, {Kind: Step, Target: 4773}, {Kind: Step, Target: 4774}}}, // 4775 emitterOperation
	{Rule: 361, Edges: []Edge{{Kind: Step, Target: 4794}}},                                                                                     // 4776 emitterOperation
	{Rule: 361, Edges: []Edge{{Kind: Accept, Target: 4778, Set: 16}}},                                                                          // 4777 emitterOperation
	{Rule: 361, Edges: []Edge{{Kind: Accept, Target: 4779, Set: 61}}},                                                                          // 4778 emitterOperation
	{Rule: 361, Edges: []Edge{{Kind: Call, Target: 4794, Callee: 362}}},                                                                        // 4779 emitterOperation
	{Rule: 361, Edges: []Edge{{Kind: Accept, Target: 4781, Set: 16}}},                                                                          // 4780 emitterOperation
	{Rule: 361, Edges: []Edge{{Kind: Accept, Target: 4782, Set: 107}}},                                                                         // 4781 emitterOperation
	{Rule: 361, Edges: []Edge{{Kind: Call, Target: 4794, Callee: 378}}},                                                                        // 4782 emitterOperation
	{Rule: 361, Edges: []Edge{{Kind: Accept, Target: 4784, Set: 16}}},                                                                          // 4783 emitterOperation
	{Rule: 361, Edges: []Edge{{Kind: Accept, Target: 4785, Set: 88}}},                                                                          // 4784 emitterOperation
	{Rule: 361, Edges: []Edge{{Kind: Accept, Target: 4786, Set: 73}}},                                                                          // 4785 emitterOperation
	{Rule: 361, Edges: []Edge{{Kind: Call, Target: 4794, Callee: 376}}},                                                                        // 4786 emitterOperation
	{Rule: 361, Edges: []Edge{{Kind: Accept, Target: 4788, Set: 53}}},                                                                          // 4787 emitterOperation
	{Rule: 361, Edges: []Edge{{Kind: Accept, Target: 4794, Set: 88}}},                                                                          // 4788 emitterOperation
	{Rule: 361, Edges: []Edge{{Kind: Accept, Target: 4790, Set: 16}}},                                                                          // 4789 emitterOperation
	{Rule: 361, Edges: []Edge{{Kind: Call, Target: 4794, Callee: 195}}},                                                                        // 4790 emitterOperation
	{Rule: 361, Edges: []Edge{{Kind: Accept, Target: 4792, Set: 16}}},                                                                          // 4791 emitterOperation
	{Rule: 361, Edges: []Edge{{Kind: Call, Target: 4794, Callee: 354}}},                                                                        // 4792 emitterOperation
	{Rule: 361, Edges: []Edge{{Kind: Step, Target: 4764}, {Kind: Step, Target: 4765}, {Kind: Step, Target: 4777}, {Kind: Step, Target: 4780}, {Kind: Step, Target: 4783}, {Kind: Step, Target: 4787}, {Kind: Step, Target: 4789}, {Kind: Step, Target: 4791}}}, // 4793 emitterOperation
	{Rule: 361, Edges: []Edge{{Kind: Step, Target: 723}}},                                                                                      // 4794 emitterOperation
	{Rule: 362, Edges: []Edge{{Kind: Call, Target: 4801, Callee: 334}}},                                                                        // 4795 anySinkMode
	{Rule: 362, Edges: []Edge{{Kind: Call, Target: 4801, Callee: 335}}},                                                                        // 4796 anySinkMode
	{Rule: 362, Edges: []Edge{{Kind: Accept, Target: 4798, Set: 349}}},                                                                         // 4797 anySinkMode
	{Rule: 362, Edges: []Edge{{Kind: Call, Target: 4801, Callee: 333}}},                                                                        // 4798 anySinkMode
	{Rule: 362, Edges: []Edge{{Kind: Call, Target: 4801, Callee: 328}}},                                                                        // 4799 anySinkMode
	{Rule: 362, Edges: []Edge{{Kind: Step, Target: 4795}, {Kind: Step, Target: 4796}, {Kind: Step, Target: 4797}, {Kind: Step, Target: 4799}}}, // 4800 anySinkMode
	{Rule: 362, Edges: []Edge{{Kind: Step, Target: 725}}},                                                                                      // 4801 anySinkMode
	{Rule: 363, Edges: []Edge{{Kind: Refuse, Target: 4803, Set: 397}}},                                                                         // 4802 word
	{Rule: 363, Edges: []Edge{{Kind: Step, Target: 727}}},                                                                                      // 4803 word
	{Rule: 364, Edges: []Edge{{Kind: Refuse, Target: 4805, Set: 397}}},                                                                         // 4804 name
	{Rule: 364, Edges: []Edge{{Kind: Step, Target: 729}}},                                                                                      // 4805 name
	{Rule: 365, Edges: []Edge{{Kind: Refuse, Target: 4807, Set: 398}}},                                                                         // 4806 relayName
	{Rule: 365, Edges: []Edge{{Kind: Step, Target: 731}}},                                                                                      // 4807 relayName
	{Rule: 366, Edges: []Edge{{Kind: Refuse, Target: 4809, Set: 399}}},                                                                         // 4808 ident
	{Rule: 366, Edges: []Edge{{Kind: Step, Target: 733}}},                                                                                      // 4809 ident
	{Rule: 367, Edges: []Edge{{Kind: Refuse, Target: 4811, Set: 400}}},                                                                         // 4810 instantWord
	{Rule: 367, Edges: []Edge{{Kind: Step, Target: 735}}},                                                                                      // 4811 instantWord
	{Rule: 368, Edges: []Edge{{Kind: Call, Target: 4813, Callee: 364}}},                                                                        // 4812 freshName
	{Rule: 368, Edges: []Edge{{Kind: Step, Target: 737}}},                                                                                      // 4813 freshName
	{Rule: 369, Edges: []Edge{{Kind: Call, Target: 4815, Callee: 365}}},                                                                        // 4814 freshRelay
	{Rule: 369, Edges: []Edge{{Kind: Step, Target: 739}}},                                                                                      // 4815 freshRelay
	{Rule: 370, Edges: []Edge{{Kind: Call, Target: 4817, Callee: 364}}},                                                                        // 4816 freshField
	{Rule: 370, Edges: []Edge{{Kind: Step, Target: 741}}},                                                                                      // 4817 freshField
	{Rule: 371, Edges: []Edge{{Kind: Call, Target: 4819, Callee: 364}}},                                                                        // 4818 field
	{Rule: 371, Edges: []Edge{{Kind: Step, Target: 743}}},                                                                                      // 4819 field
	{Rule: 372, Edges: []Edge{{Kind: Call, Target: 4821, Callee: 364}}},                                                                        // 4820 schemaRef
	{Rule: 372, Edges: []Edge{{Kind: Step, Target: 745}}},                                                                                      // 4821 schemaRef
	{Rule: 373, Edges: []Edge{{Kind: Call, Target: 4823, Callee: 364}}},                                                                        // 4822 jsonWireSchemaRef
	{Rule: 373, Edges: []Edge{{Kind: Step, Target: 747}}},                                                                                      // 4823 jsonWireSchemaRef
	{Rule: 374, Edges: []Edge{{Kind: Call, Target: 4825, Callee: 364}}},                                                                        // 4824 cborWireSchemaRef
	{Rule: 374, Edges: []Edge{{Kind: Step, Target: 749}}},                                                                                      // 4825 cborWireSchemaRef
	{Rule: 375, Edges: []Edge{{Kind: Call, Target: 4827, Callee: 364}}},                                                                        // 4826 avroWireSchemaRef
	{Rule: 375, Edges: []Edge{{Kind: Step, Target: 751}}},                                                                                      // 4827 avroWireSchemaRef
	{Rule: 376, Edges: []Edge{{Kind: Call, Target: 4829, Callee: 364}}},                                                                        // 4828 codecRef
	{Rule: 376, Edges: []Edge{{Kind: Step, Target: 753}}},                                                                                      // 4829 codecRef
	{Rule: 377, Edges: []Edge{{Kind: Call, Target: 4831, Callee: 364}}},                                                                        // 4830 resourceRef
	{Rule: 377, Edges: []Edge{{Kind: Step, Target: 755}}},                                                                                      // 4831 resourceRef
	{Rule: 378, Edges: []Edge{{Kind: Call, Target: 4833, Callee: 364}}},                                                                        // 4832 clientRef
	{Rule: 378, Edges: []Edge{{Kind: Step, Target: 757}}},                                                                                      // 4833 clientRef
	{Rule: 379, Edges: []Edge{{Kind: Call, Target: 4835, Callee: 364}}},                                                                        // 4834 vhostRef
	{Rule: 379, Edges: []Edge{{Kind: Step, Target: 759}}},                                                                                      // 4835 vhostRef
	{Rule: 380, Edges: []Edge{{Kind: Call, Target: 4837, Callee: 364}}},                                                                        // 4836 endpointRef
	{Rule: 380, Edges: []Edge{{Kind: Step, Target: 761}}},                                                                                      // 4837 endpointRef
	{Rule: 381, Edges: []Edge{{Kind: Call, Target: 4839, Callee: 364}}},                                                                        // 4838 signalingRef
	{Rule: 381, Edges: []Edge{{Kind: Step, Target: 763}}},                                                                                      // 4839 signalingRef
	{Rule: 382, Edges: []Edge{{Kind: Call, Target: 4841, Callee: 364}}},                                                                        // 4840 branchRef
	{Rule: 382, Edges: []Edge{{Kind: Step, Target: 765}}},                                                                                      // 4841 branchRef
	{Rule: 383, Edges: []Edge{{Kind: Call, Target: 4843, Callee: 365}}},                                                                        // 4842 relayRef
	{Rule: 383, Edges: []Edge{{Kind: Step, Target: 767}}},                                                                                      // 4843 relayRef
	{Rule: 384, Edges: []Edge{{Kind: Call, Target: 4845, Callee: 364}}},                                                                        // 4844 ingestorRef
	{Rule: 384, Edges: []Edge{{Kind: Step, Target: 769}}},                                                                                      // 4845 ingestorRef
	{Rule: 385, Edges: []Edge{{Kind: Call, Target: 4847, Callee: 364}}},                                                                        // 4846 reingestorRef
	{Rule: 385, Edges: []Edge{{Kind: Step, Target: 771}}},                                                                                      // 4847 reingestorRef
	{Rule: 386, Edges: []Edge{{Kind: Call, Target: 4849, Callee: 364}}},                                                                        // 4848 junctionRef
	{Rule: 386, Edges: []Edge{{Kind: Step, Target: 773}}},                                                                                      // 4849 junctionRef
	{Rule: 387, Edges: []Edge{{Kind: Call, Target: 4851, Callee: 364}}},                                                                        // 4850 deduplicatorRef
	{Rule: 387, Edges: []Edge{{Kind: Step, Target: 775}}},                                                                                      // 4851 deduplicatorRef
	{Rule: 388, Edges: []Edge{{Kind: Call, Target: 4853, Callee: 364}}},                                                                        // 4852 reordererRef
	{Rule: 388, Edges: []Edge{{Kind: Step, Target: 777}}},                                                                                      // 4853 reordererRef
	{Rule: 389, Edges: []Edge{{Kind: Call, Target: 4855, Callee: 364}}},                                                                        // 4854 windowRef
	{Rule: 389, Edges: []Edge{{Kind: Step, Target: 779}}},                                                                                      // 4855 windowRef
	{Rule: 390, Edges: []Edge{{Kind: Call, Target: 4857, Callee: 364}}},                                                                        // 4856 correlatorRef
	{Rule: 390, Edges: []Edge{{Kind: Step, Target: 781}}},                                                                                      // 4857 correlatorRef
	{Rule: 391, Edges: []Edge{{Kind: Call, Target: 4859, Callee: 364}}},                                                                        // 4858 inferencerRef
	{Rule: 391, Edges: []Edge{{Kind: Step, Target: 783}}},                                                                                      // 4859 inferencerRef
	{Rule: 392, Edges: []Edge{{Kind: Call, Target: 4861, Callee: 364}}},                                                                        // 4860 wasmRef
	{Rule: 392, Edges: []Edge{{Kind: Step, Target: 785}}},                                                                                      // 4861 wasmRef
	{Rule: 393, Edges: []Edge{{Kind: Call, Target: 4863, Callee: 364}}},                                                                        // 4862 generatorRef
	{Rule: 393, Edges: []Edge{{Kind: Step, Target: 787}}},                                                                                      // 4863 generatorRef
	{Rule: 394, Edges: []Edge{{Kind: Call, Target: 4865, Callee: 364}}},                                                                        // 4864 emitterRef
	{Rule: 394, Edges: []Edge{{Kind: Step, Target: 789}}},                                                                                      // 4865 emitterRef
	{Rule: 395, Edges: []Edge{{Kind: Call, Target: 4867, Callee: 364}}},                                                                        // 4866 placementRef
	{Rule: 395, Edges: []Edge{{Kind: Step, Target: 791}}},                                                                                      // 4867 placementRef
	{Rule: 396, Edges: []Edge{{Kind: Call, Target: 4869, Callee: 364}}},                                                                        // 4868 hashMapRef
	{Rule: 396, Edges: []Edge{{Kind: Step, Target: 793}}},                                                                                      // 4869 hashMapRef
	{Rule: 397, Edges: []Edge{{Kind: Call, Target: 4871, Callee: 364}}},                                                                        // 4870 udfRef
	{Rule: 397, Edges: []Edge{{Kind: Step, Target: 795}}},                                                                                      // 4871 udfRef
	{Rule: 398, Edges: []Edge{{Kind: Call, Target: 4873, Callee: 364}}},                                                                        // 4872 nodeMember
	{Rule: 398, Edges: []Edge{{Kind: Step, Target: 797}}},                                                                                      // 4873 nodeMember
	{Rule: 399, Edges: []Edge{{Kind: Call, Target: 4875, Callee: 364}}},                                                                        // 4874 domainRef
	{Rule: 399, Edges: []Edge{{Kind: Step, Target: 799}}},                                                                                      // 4875 domainRef
	{Rule: 400, Edges: []Edge{{Kind: Call, Target: 4877, Callee: 364}}},                                                                        // 4876 userRef
	{Rule: 400, Edges: []Edge{{Kind: Step, Target: 801}}},                                                                                      // 4877 userRef
	{Rule: 401, Edges: []Edge{{Kind: Call, Target: 4879, Callee: 364}}},                                                                        // 4878 tokenRef
	{Rule: 401, Edges: []Edge{{Kind: Step, Target: 803}}},                                                                                      // 4879 tokenRef
	{Rule: 402, Edges: []Edge{{Kind: Call, Target: 4881, Callee: 364}}},                                                                        // 4880 subscriptionRef
	{Rule: 402, Edges: []Edge{{Kind: Step, Target: 805}}},                                                                                      // 4881 subscriptionRef
	{Rule: 403, Edges: []Edge{{Kind: Call, Target: 4883, Callee: 172}}},                                                                        // 4882 nodeRef
	{Rule: 403, Edges: []Edge{{Kind: Step, Target: 807}}},                                                                                      // 4883 nodeRef
	{Rule: 403}, // 4884 nodeRef
}
