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
	NsplParserRULE_latestBy:              484,
	NsplParserRULE_deleteWhen:            486,
	NsplParserRULE_groupBy:               488,
	NsplParserRULE_emitEach:              490,
	NsplParserRULE_groupTtl:              492,
	NsplParserRULE_ranking:               494,
	NsplParserRULE_rankingKey:            496,
	NsplParserRULE_windowBounds:          498,
	NsplParserRULE_messageBound:          500,
	NsplParserRULE_durationBound:         502,
	NsplParserRULE_createCorrelator:      504,
	NsplParserRULE_timeoutAction:         506,
	NsplParserRULE_createJoin:            508,
	NsplParserRULE_joinMatch:             510,
	NsplParserRULE_maxLag:                512,
	NsplParserRULE_idle:                  514,
	NsplParserRULE_createInferencer:      516,
	NsplParserRULE_tensorInput:           518,
	NsplParserRULE_tensorDeclaration:     520,
	NsplParserRULE_tensorDimension:       522,
	NsplParserRULE_createWasm:            524,
	NsplParserRULE_resetWasm:             526,
	NsplParserRULE_branchValue:           528,
	NsplParserRULE_signedLiteral:         530,
	NsplParserRULE_number:                532,
	NsplParserRULE_createGenerator:       534,
	NsplParserRULE_alterGenerator:        536,
	NsplParserRULE_generatorOperation:    538,
	NsplParserRULE_createIngestor:        540,
	NsplParserRULE_ingestError:           542,
	NsplParserRULE_generalRoute:          544,
	NsplParserRULE_ingestOrigin:          546,
	NsplParserRULE_decoding:              548,
	NsplParserRULE_placedField:           550,
	NsplParserRULE_decodedField:          552,
	NsplParserRULE_fieldOption:           554,
	NsplParserRULE_timestamp:             556,
	NsplParserRULE_ingestSource:          558,
	NsplParserRULE_kafkaSource:           560,
	NsplParserRULE_tombstoneRule:         562,
	NsplParserRULE_kafkaOffset:           564,
	NsplParserRULE_natsSource:            566,
	NsplParserRULE_endpointSource:        568,
	NsplParserRULE_pathSource:            570,
	NsplParserRULE_endpointMode:          572,
	NsplParserRULE_httpSource:            574,
	NsplParserRULE_nextPage:              576,
	NsplParserRULE_pollCursor:            578,
	NsplParserRULE_prometheusSource:      580,
	NsplParserRULE_pulsarSource:          582,
	NsplParserRULE_rabbitmqSource:        584,
	NsplParserRULE_sqsSource:             586,
	NsplParserRULE_redisSource:           588,
	NsplParserRULE_jetStreamSource:       590,
	NsplParserRULE_redisStreamSource:     592,
	NsplParserRULE_payloadField:          594,
	NsplParserRULE_mqttSource:            596,
	NsplParserRULE_zeromqSource:          598,
	NsplParserRULE_websocketsSource:      600,
	NsplParserRULE_syslogSource:          602,
	NsplParserRULE_clientSource:          604,
	NsplParserRULE_requiredUsers:         606,
	NsplParserRULE_instances:             608,
	NsplParserRULE_logMode:               610,
	NsplParserRULE_queueMode:             612,
	NsplParserRULE_mqttMode:              614,
	NsplParserRULE_ackParallel:           616,
	NsplParserRULE_batchTimeout:          618,
	NsplParserRULE_ackSequential:         620,
	NsplParserRULE_noAckParallel:         622,
	NsplParserRULE_noAckSequential:       624,
	NsplParserRULE_noAck:                 626,
	NsplParserRULE_quiesce:               628,
	NsplParserRULE_quiesceMode:           630,
	NsplParserRULE_ingestorEntity:        632,
	NsplParserRULE_alterIngestor:         634,
	NsplParserRULE_ingestorOperation:     636,
	NsplParserRULE_createEmitter:         638,
	NsplParserRULE_perPartition:          640,
	NsplParserRULE_emitTarget:            642,
	NsplParserRULE_emitEncoding:          644,
	NsplParserRULE_codecSink:             646,
	NsplParserRULE_kafkaSink:             648,
	NsplParserRULE_natsSink:              650,
	NsplParserRULE_pulsarSink:            652,
	NsplParserRULE_rabbitmqSink:          654,
	NsplParserRULE_redisSink:             656,
	NsplParserRULE_redisStreamSink:       658,
	NsplParserRULE_mqttSink:              660,
	NsplParserRULE_zeromqSink:            662,
	NsplParserRULE_sqsSink:               664,
	NsplParserRULE_fifoGroup:             666,
	NsplParserRULE_sqsSinkMode:           668,
	NsplParserRULE_sqsQueue:              670,
	NsplParserRULE_sentrySink:            672,
	NsplParserRULE_syslogSink:            674,
	NsplParserRULE_noAckMode:             676,
	NsplParserRULE_ackMode:               678,
	NsplParserRULE_brokerMode:            680,
	NsplParserRULE_mqttSinkMode:          682,
	NsplParserRULE_natsSinkMode:          684,
	NsplParserRULE_rowSink:               686,
	NsplParserRULE_clickhouseSink:        688,
	NsplParserRULE_postgresSink:          690,
	NsplParserRULE_mysqlSink:             692,
	NsplParserRULE_mongodbSink:           694,
	NsplParserRULE_icebergSink:           696,
	NsplParserRULE_conflictAction:        698,
	NsplParserRULE_conflictDelete:        700,
	NsplParserRULE_parquetSink:           702,
	NsplParserRULE_linesSink:             704,
	NsplParserRULE_objectPlace:           706,
	NsplParserRULE_partitionBy:           708,
	NsplParserRULE_compression:           710,
	NsplParserRULE_valuesMap:             712,
	NsplParserRULE_valueItem:             714,
	NsplParserRULE_conflictTarget:        716,
	NsplParserRULE_maxBatch:              718,
	NsplParserRULE_commitPolicy:          720,
	NsplParserRULE_httpSink:              722,
	NsplParserRULE_method:                724,
	NsplParserRULE_requestMode:           726,
	NsplParserRULE_clientSink:            728,
	NsplParserRULE_clientBatch:           730,
	NsplParserRULE_alterEmitter:          732,
	NsplParserRULE_emitterOperation:      734,
	NsplParserRULE_anySinkMode:           736,
	NsplParserRULE_word:                  738,
	NsplParserRULE_name:                  740,
	NsplParserRULE_relayName:             742,
	NsplParserRULE_ident:                 744,
	NsplParserRULE_instantWord:           746,
	NsplParserRULE_freshName:             748,
	NsplParserRULE_freshRelay:            750,
	NsplParserRULE_freshField:            752,
	NsplParserRULE_field:                 754,
	NsplParserRULE_schemaRef:             756,
	NsplParserRULE_jsonWireSchemaRef:     758,
	NsplParserRULE_cborWireSchemaRef:     760,
	NsplParserRULE_avroWireSchemaRef:     762,
	NsplParserRULE_codecRef:              764,
	NsplParserRULE_resourceRef:           766,
	NsplParserRULE_clientRef:             768,
	NsplParserRULE_vhostRef:              770,
	NsplParserRULE_endpointRef:           772,
	NsplParserRULE_signalingRef:          774,
	NsplParserRULE_branchRef:             776,
	NsplParserRULE_relayRef:              778,
	NsplParserRULE_ingestorRef:           780,
	NsplParserRULE_reingestorRef:         782,
	NsplParserRULE_junctionRef:           784,
	NsplParserRULE_deduplicatorRef:       786,
	NsplParserRULE_reordererRef:          788,
	NsplParserRULE_windowRef:             790,
	NsplParserRULE_correlatorRef:         792,
	NsplParserRULE_joinRef:               794,
	NsplParserRULE_inferencerRef:         796,
	NsplParserRULE_wasmRef:               798,
	NsplParserRULE_generatorRef:          800,
	NsplParserRULE_emitterRef:            802,
	NsplParserRULE_placementRef:          804,
	NsplParserRULE_hashMapRef:            806,
	NsplParserRULE_udfRef:                808,
	NsplParserRULE_nodeMember:            810,
	NsplParserRULE_domainRef:             812,
	NsplParserRULE_userRef:               814,
	NsplParserRULE_tokenRef:              816,
	NsplParserRULE_subscriptionRef:       818,
	NsplParserRULE_nodeRef:               820,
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
	{{427, 427}},                         // 21
	{{249, 249}},                         // 22
	{{199, 199}},                         // 23
	{{426, 426}},                         // 24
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
	{{435, 435}},                         // 41
	{{437, 437}},                         // 42
	{{436, 436}},                         // 43
	{{172, 172}},                         // 44
	{{223, 223}},                         // 45
	{{9, 9}},                             // 46
	{{446, 446}},                         // 47
	{{445, 445}},                         // 48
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
	{{401, 401}},                         // 184
	{{100, 100}},                         // 185
	{{229, 229}},                         // 186
	{{370, 370}},                         // 187
	{{387, 387}},                         // 188
	{{388, 388}},                         // 189
	{{389, 389}},                         // 190
	{{239, 239}},                         // 191
	{{331, 331}},                         // 192
	{{183, 183}},                         // 193
	{{265, 265}},                         // 194
	{{369, 369}},                         // 195
	{{368, 368}},                         // 196
	{{58, 58}},                           // 197
	{{319, 319}},                         // 198
	{{292, 292}},                         // 199
	{{282, 282}},                         // 200
	{{443, 443}},                         // 201
	{{330, 330}},                         // 202
	{{309, 309}},                         // 203
	{{130, 130}, {329, 329}},             // 204
	{{45, 45}},                           // 205
	{{161, 161}},                         // 206
	{{267, 267}},                         // 207
	{{64, 64}},                           // 208
	{{371, 371}},                         // 209
	{{318, 318}},                         // 210
	{{308, 308}},                         // 211
	{{384, 384}, {390, 390}},             // 212
	{{112, 112}, {299, 299}},             // 213
	{{313, 313}},                         // 214
	{{271, 271}},                         // 215
	{{139, 139}},                         // 216
	{{62, 62}},                           // 217
	{{17, 17}},                           // 218
	{{40, 40}},                           // 219
	{{213, 213}},                         // 220
	{{291, 291}},                         // 221
	{{321, 321}},                         // 222
	{{311, 311}},                         // 223
	{{322, 322}},                         // 224
	{{298, 298}},                         // 225
	{{84, 84}, {207, 207}, {234, 234}},   // 226
	{{297, 297}},                         // 227
	{{324, 324}},                         // 228
	{{326, 326}},                         // 229
	{{306, 306}},                         // 230
	{{7, 7}},                             // 231
	{{173, 173}},                         // 232
	{{162, 162}, {442, 442}},             // 233
	{{450, 452}},                         // 234
	{{442, 442}, {449, 449}, {455, 455}}, // 235
	{{443, 448}, {453, 454}},             // 236
	{{352, 352}},                         // 237
	{{162, 162}},                         // 238
	{{350, 350}},                         // 239
	{{351, 351}, {353, 353}},             // 240
	{{349, 349}},                         // 241
	{{166, 166}},                         // 242
	{{85, 85}, {166, 166}, {257, 257}, {426, 427}}, // 243
	{{439, 439}}, // 244
	{{450, 450}}, // 245
	{{433, 433}}, // 246
	{{434, 434}}, // 247
	{{111, 111}}, // 248
	{{407, 407}}, // 249
	{{408, 408}}, // 250
	{{409, 409}}, // 251
	{{405, 405}}, // 252
	{{406, 406}}, // 253
	{{441, 441}}, // 254
	{{413, 413}}, // 255
	{{21, 21}, {77, 77}, {138, 138}, {151, 151}, {174, 174}, {215, 215}, {410, 412}}, // 256
	{{19, 20}, {51, 51}, {82, 83}, {105, 108}, {243, 243}, {260, 263}, {414, 424}},   // 257
	{{81, 81}},                           // 258
	{{207, 207}},                         // 259
	{{12, 12}, {59, 59}},                 // 260
	{{153, 153}, {394, 397}, {425, 425}}, // 261
	{{425, 425}},                         // 262
	{{85, 85}, {257, 257}, {426, 427}},   // 263
	{{136, 136}},                         // 264
	{{442, 442}},                         // 265
	{{41, 41}},                           // 266
	{{431, 431}},                         // 267
	{{432, 432}},                         // 268
	{{37, 37}},                           // 269
	{{232, 232}},                         // 270
	{{89, 89}},                           // 271
	{{22, 22}},                           // 272
	{{266, 266}},                         // 273
	{{209, 209}},                         // 274
	{{234, 234}, {279, 279}},             // 275
	{{55, 55}},                           // 276
	{{117, 117}},                         // 277
	{{5, 5}},                             // 278
	{{80, 80}},                           // 279
	{{137, 137}},                         // 280
	{{21, 21}, {151, 151}, {174, 174}},   // 281
	{{127, 127}},                         // 282
	{{93, 93}},                           // 283
	{{69, 69}},                           // 284
	{{113, 113}},                         // 285
	{{211, 211}},                         // 286
	{{15, 15}},                           // 287
	{{2, 2}},                             // 288
	{{226, 226}},                         // 289
	{{176, 176}},                         // 290
	{{77, 77}},                           // 291
	{{112, 112}},                         // 292
	{{141, 141}},                         // 293
	{{99, 99}},                           // 294
	{{112, 112}, {141, 141}},             // 295
	{{126, 126}},                         // 296
	{{3, 3}, {207, 207}},                 // 297
	{{217, 217}},                         // 298
	{{346, 346}},                         // 299
	{{53, 53}},                           // 300
	{{283, 283}},                         // 301
	{{394, 397}},                         // 302
	{{343, 343}},                         // 303
	{{240, 240}},                         // 304
	{{342, 342}},                         // 305
	{{169, 169}},                         // 306
	{{356, 356}},                         // 307
	{{102, 102}},                         // 308
	{{71, 71}},                           // 309
	{{358, 358}},                         // 310
	{{357, 357}},                         // 311
	{{354, 355}},                         // 312
	{{152, 152}},                         // 313
	{{67, 67}},                           // 314
	{{138, 138}},                         // 315
	{{215, 215}},                         // 316
	{{46, 46}},                           // 317
	{{147, 147}},                         // 318
	{{70, 70}, {136, 136}},               // 319
	{{47, 47}},                           // 320
	{{403, 403}},                         // 321
	{{398, 398}},                         // 322
	{{404, 404}},                         // 323
	{{399, 399}},                         // 324
	{{290, 290}},                         // 325
	{{402, 402}},                         // 326
	{{400, 400}},                         // 327
	{{88, 88}},                           // 328
	{{120, 120}},                         // 329
	{{174, 174}},                         // 330
	{{57, 57}},                           // 331
	{{248, 248}},                         // 332
	{{19, 19}, {82, 83}, {107, 107}, {243, 243}}, // 333
	{{68, 68}},                           // 334
	{{150, 150}},                         // 335
	{{317, 317}},                         // 336
	{{320, 320}},                         // 337
	{{101, 101}},                         // 338
	{{294, 294}},                         // 339
	{{274, 274}},                         // 340
	{{442, 442}, {449, 449}},             // 341
	{{52, 52}},                           // 342
	{{242, 242}},                         // 343
	{{255, 255}},                         // 344
	{{345, 345}},                         // 345
	{{84, 84}, {234, 234}, {344, 344}},   // 346
	{{44, 44}},                           // 347
	{{244, 244}},                         // 348
	{{196, 196}},                         // 349
	{{78, 78}},                           // 350
	{{375, 375}},                         // 351
	{{376, 376}},                         // 352
	{{373, 373}},                         // 353
	{{195, 195}},                         // 354
	{{192, 192}},                         // 355
	{{30, 30}},                           // 356
	{{129, 129}},                         // 357
	{{377, 377}},                         // 358
	{{227, 227}},                         // 359
	{{181, 181}},                         // 360
	{{194, 194}},                         // 361
	{{31, 31}},                           // 362
	{{165, 165}},                         // 363
	{{393, 393}},                         // 364
	{{314, 314}},                         // 365
	{{327, 327}},                         // 366
	{{295, 295}},                         // 367
	{{310, 310}},                         // 368
	{{305, 305}, {307, 307}},             // 369
	{{316, 316}},                         // 370
	{{132, 132}, {157, 157}, {193, 193}}, // 371
	{{197, 197}, {236, 236}},             // 372
	{{30, 30}, {377, 377}},               // 373
	{{244, 244}, {377, 377}},             // 374
	{{325, 325}},                         // 375
	{{75, 75}, {312, 312}},               // 376
	{{75, 75}, {296, 296}},               // 377
	{{302, 302}},                         // 378
	{{392, 392}},                         // 379
	{{384, 384}},                         // 380
	{{293, 293}},                         // 381
	{{344, 344}},                         // 382
	{{87, 87}},                           // 383
	{{16, 16}, {231, 231}},               // 384
	{{121, 121}},                         // 385
	{{247, 247}},                         // 386
	{{42, 42}},                           // 387
	{{38, 38}},                           // 388
	{{109, 109}},                         // 389
	{{14, 14}, {98, 98}, {218, 218}},     // 390
	{{140, 140}},                         // 391
	{{28, 28}},                           // 392
	{{60, 60}},                           // 393
	{{163, 163}},                         // 394
	{{269, 269}},                         // 395
	{{374, 374}},                         // 396
	{{383, 383}},                         // 397
	{{381, 381}},                         // 398
	{{14, 14}, {98, 98}, {218, 218}, {379, 379}}, // 399
	{{378, 378}},                         // 400
	{{380, 380}, {382, 382}, {385, 386}}, // 401
	{{303, 303}},                         // 402
	{{300, 300}},                         // 403
	{{426, 427}, {431, 456}},             // 404
	{{21, 21}, {151, 151}, {426, 427}, {431, 456}}, // 405
	{{5, 5}, {7, 7}, {10, 10}, {80, 80}, {85, 85}, {111, 111}, {117, 117}, {127, 127}, {137, 137}, {162, 162}, {166, 166}, {173, 173}, {223, 223}, {228, 228}, {257, 257}, {264, 264}, {282, 282}, {405, 409}, {426, 427}, {431, 456}}, // 406
	{{164, 164}, {426, 427}, {431, 456}}, // 407
}

// states is the rule network; the comments name each state's rule.
var states = [...]State{
	{Rule: 0, Edges: []Edge{{Kind: Step, Target: 822}}},              // 0 statementText
	{Rule: 0, Stop: true},                                            // 1 statementText
	{Rule: 1, Edges: []Edge{{Kind: Step, Target: 825}}},              // 2 expressionText
	{Rule: 1, Stop: true},                                            // 3 expressionText
	{Rule: 2, Edges: []Edge{{Kind: Step, Target: 855}}},              // 4 statement
	{Rule: 2, Stop: true},                                            // 5 statement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 857}}},              // 6 createStatement
	{Rule: 3, Stop: true},                                            // 7 createStatement
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 888}}},              // 8 createNamed
	{Rule: 4, Stop: true},                                            // 9 createNamed
	{Rule: 5, Edges: []Edge{{Kind: Step, Target: 900}}},              // 10 createProcessor
	{Rule: 5, Stop: true},                                            // 11 createProcessor
	{Rule: 6, Edges: []Edge{{Kind: Step, Target: 902}}},              // 12 alterStatement
	{Rule: 6, Stop: true},                                            // 13 alterStatement
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 925}}},              // 14 createDomain
	{Rule: 7, Stop: true},                                            // 15 createDomain
	{Rule: 8, Edges: []Edge{{Kind: Step, Target: 930}}},              // 16 pacedDomain
	{Rule: 8, Stop: true},                                            // 17 pacedDomain
	{Rule: 9, Edges: []Edge{{Kind: Step, Target: 939}}},              // 18 domainPlacement
	{Rule: 9, Stop: true},                                            // 19 domainPlacement
	{Rule: 10, Edges: []Edge{{Kind: Step, Target: 949}}},             // 20 placementPolicy
	{Rule: 10, Stop: true},                                           // 21 placementPolicy
	{Rule: 11, Edges: []Edge{{Kind: Step, Target: 951}}},             // 22 alterDomain
	{Rule: 11, Stop: true},                                           // 23 alterDomain
	{Rule: 12, Edges: []Edge{{Kind: Step, Target: 956}}},             // 24 startDomain
	{Rule: 12, Stop: true},                                           // 25 startDomain
	{Rule: 13, Edges: []Edge{{Kind: Step, Target: 961}}},             // 26 startAt
	{Rule: 13, Stop: true},                                           // 27 startAt
	{Rule: 14, Edges: []Edge{{Kind: Step, Target: 971}}},             // 28 instant
	{Rule: 14, Stop: true},                                           // 29 instant
	{Rule: 15, Edges: []Edge{{Kind: Step, Target: 973}}},             // 30 timeRate
	{Rule: 15, Stop: true},                                           // 31 timeRate
	{Rule: 16, Edges: []Edge{{Kind: Step, Target: 977}}},             // 32 stopDomain
	{Rule: 16, Stop: true},                                           // 33 stopDomain
	{Rule: 17, Edges: []Edge{{Kind: Step, Target: 979}}},             // 34 createUser
	{Rule: 17, Stop: true},                                           // 35 createUser
	{Rule: 18, Edges: []Edge{{Kind: Step, Target: 985}}},             // 36 alterUser
	{Rule: 18, Stop: true},                                           // 37 alterUser
	{Rule: 19, Edges: []Edge{{Kind: Step, Target: 991}}},             // 38 dropDomain
	{Rule: 19, Stop: true},                                           // 39 dropDomain
	{Rule: 20, Edges: []Edge{{Kind: Step, Target: 997}}},             // 40 dropUser
	{Rule: 20, Stop: true},                                           // 41 dropUser
	{Rule: 21, Edges: []Edge{{Kind: Step, Target: 1003}}},            // 42 grant
	{Rule: 21, Stop: true},                                           // 43 grant
	{Rule: 22, Edges: []Edge{{Kind: Step, Target: 1008}}},            // 44 revoke
	{Rule: 22, Stop: true},                                           // 45 revoke
	{Rule: 23, Edges: []Edge{{Kind: Step, Target: 1013}}},            // 46 scopedRight
	{Rule: 23, Stop: true},                                           // 47 scopedRight
	{Rule: 24, Edges: []Edge{{Kind: Step, Target: 1020}}},            // 48 showGrants
	{Rule: 24, Stop: true},                                           // 49 showGrants
	{Rule: 25, Edges: []Edge{{Kind: Step, Target: 1024}}},            // 50 createToken
	{Rule: 25, Stop: true},                                           // 51 createToken
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 1033}}},            // 52 dropToken
	{Rule: 26, Stop: true},                                           // 53 dropToken
	{Rule: 27, Edges: []Edge{{Kind: Step, Target: 1041}}},            // 54 forUser
	{Rule: 27, Stop: true},                                           // 55 forUser
	{Rule: 28, Edges: []Edge{{Kind: Step, Target: 1044}}},            // 56 createSchema
	{Rule: 28, Stop: true},                                           // 57 createSchema
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 1048}}},            // 58 fieldList
	{Rule: 29, Stop: true},                                           // 59 fieldList
	{Rule: 30, Edges: []Edge{{Kind: Step, Target: 1062}}},            // 60 schemaField
	{Rule: 30, Stop: true},                                           // 61 schemaField
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 1075}}},            // 62 fieldModifiers
	{Rule: 31, Stop: true},                                           // 63 fieldModifiers
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1094}}},            // 64 nervixType
	{Rule: 32, Stop: true},                                           // 65 nervixType
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 1096}}},            // 66 scalarType
	{Rule: 33, Stop: true},                                           // 67 scalarType
	{Rule: 34, Edges: []Edge{{Kind: Step, Target: 1098}}},            // 68 dimension
	{Rule: 34, Stop: true},                                           // 69 dimension
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1100}}},            // 70 alterSchema
	{Rule: 35, Stop: true},                                           // 71 alterSchema
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1135}}},            // 72 schemaOperation
	{Rule: 36, Stop: true},                                           // 73 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1137}}},            // 74 createWireSchema
	{Rule: 37, Stop: true},                                           // 75 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 1176}}},            // 76 wireMode
	{Rule: 38, Stop: true},                                           // 77 wireMode
	{Rule: 39, Edges: []Edge{{Kind: Step, Target: 1179}}},            // 78 jsonField
	{Rule: 39, Stop: true},                                           // 79 jsonField
	{Rule: 40, Edges: []Edge{{Kind: Step, Target: 1191}}},            // 80 fieldPlace
	{Rule: 40, Stop: true},                                           // 81 fieldPlace
	{Rule: 41, Edges: []Edge{{Kind: Step, Target: 1193}}},            // 82 jsonType
	{Rule: 41, Stop: true},                                           // 83 jsonType
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 1195}}},            // 84 avroField
	{Rule: 42, Stop: true},                                           // 85 avroField
	{Rule: 43, Edges: []Edge{{Kind: Step, Target: 1203}}},            // 86 named
	{Rule: 43, Stop: true},                                           // 87 named
	{Rule: 44, Edges: []Edge{{Kind: Step, Target: 1206}}},            // 88 avroType
	{Rule: 44, Stop: true},                                           // 89 avroType
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1208}}},            // 90 alterWireSchema
	{Rule: 45, Stop: true},                                           // 91 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1264}}},            // 92 jsonWireOperation
	{Rule: 46, Stop: true},                                           // 93 jsonWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Step, Target: 1277}}},            // 94 avroWireOperation
	{Rule: 47, Stop: true},                                           // 95 avroWireOperation
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 1300}}},            // 96 wireOperation
	{Rule: 48, Stop: true},                                           // 97 wireOperation
	{Rule: 49, Edges: []Edge{{Kind: Step, Target: 1302}}},            // 98 createCodec
	{Rule: 49, Stop: true},                                           // 99 createCodec
	{Rule: 50, Edges: []Edge{{Kind: Step, Target: 1314}}},            // 100 jsonCodec
	{Rule: 50, Stop: true},                                           // 101 jsonCodec
	{Rule: 51, Edges: []Edge{{Kind: Step, Target: 1324}}},            // 102 cborCodec
	{Rule: 51, Stop: true},                                           // 103 cborCodec
	{Rule: 52, Edges: []Edge{{Kind: Step, Target: 1334}}},            // 104 avroCodec
	{Rule: 52, Stop: true},                                           // 105 avroCodec
	{Rule: 53, Edges: []Edge{{Kind: Step, Target: 1344}}},            // 106 jaqCodec
	{Rule: 53, Stop: true},                                           // 107 jaqCodec
	{Rule: 54, Edges: []Edge{{Kind: Step, Target: 1352}}},            // 108 protobufCodec
	{Rule: 54, Stop: true},                                           // 109 protobufCodec
	{Rule: 55, Edges: []Edge{{Kind: Step, Target: 1365}}},            // 110 syslogCodec
	{Rule: 55, Stop: true},                                           // 111 syslogCodec
	{Rule: 56, Edges: []Edge{{Kind: Step, Target: 1370}}},            // 112 textCodec
	{Rule: 56, Stop: true},                                           // 113 textCodec
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 1388}}},            // 114 textFormat
	{Rule: 57, Stop: true},                                           // 115 textFormat
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 1390}}},            // 116 codecJaq
	{Rule: 58, Stop: true},                                           // 117 codecJaq
	{Rule: 59, Edges: []Edge{{Kind: Step, Target: 1403}}},            // 118 onIngestion
	{Rule: 59, Stop: true},                                           // 119 onIngestion
	{Rule: 60, Edges: []Edge{{Kind: Step, Target: 1407}}},            // 120 onEmitting
	{Rule: 60, Stop: true},                                           // 121 onEmitting
	{Rule: 61, Edges: []Edge{{Kind: Step, Target: 1411}}},            // 122 jaqFuel
	{Rule: 61, Stop: true},                                           // 123 jaqFuel
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 1415}}},            // 124 codecEncode
	{Rule: 62, Stop: true},                                           // 125 codecEncode
	{Rule: 63, Edges: []Edge{{Kind: Step, Target: 1427}}},            // 126 encodeRule
	{Rule: 63, Stop: true},                                           // 127 encodeRule
	{Rule: 64, Edges: []Edge{{Kind: Step, Target: 1437}}},            // 128 fieldEncoding
	{Rule: 64, Stop: true},                                           // 129 fieldEncoding
	{Rule: 65, Edges: []Edge{{Kind: Step, Target: 1439}}},            // 130 createResource
	{Rule: 65, Stop: true},                                           // 131 createResource
	{Rule: 66, Edges: []Edge{{Kind: Step, Target: 1442}}},            // 132 dropResource
	{Rule: 66, Stop: true},                                           // 133 dropResource
	{Rule: 67, Edges: []Edge{{Kind: Step, Target: 1448}}},            // 134 uploadResource
	{Rule: 67, Stop: true},                                           // 135 uploadResource
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 1454}}},            // 136 rebindResource
	{Rule: 68, Stop: true},                                           // 137 rebindResource
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 1487}}},            // 138 rebindUser
	{Rule: 69, Stop: true},                                           // 139 rebindUser
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 1489}}},            // 140 createVhost
	{Rule: 70, Stop: true},                                           // 141 createVhost
	{Rule: 71, Edges: []Edge{{Kind: Step, Target: 1502}}},            // 142 withTls
	{Rule: 71, Stop: true},                                           // 143 withTls
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 1508}}},            // 144 createEndpoint
	{Rule: 72, Stop: true},                                           // 145 createEndpoint
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1525}}},            // 146 requirement
	{Rule: 73, Stop: true},                                           // 147 requirement
	{Rule: 74, Edges: []Edge{{Kind: Step, Target: 1543}}},            // 148 signature
	{Rule: 74, Stop: true},                                           // 149 signature
	{Rule: 75, Edges: []Edge{{Kind: Step, Target: 1549}}},            // 150 withSignaling
	{Rule: 75, Stop: true},                                           // 151 withSignaling
	{Rule: 76, Edges: []Edge{{Kind: Step, Target: 1554}}},            // 152 path
	{Rule: 76, Stop: true},                                           // 153 path
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1556}}},            // 154 createSignaling
	{Rule: 77, Stop: true},                                           // 155 createSignaling
	{Rule: 78, Edges: []Edge{{Kind: Step, Target: 1595}}},            // 156 signalingFormat
	{Rule: 78, Stop: true},                                           // 157 signalingFormat
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1613}}},            // 158 signalingStep
	{Rule: 79, Stop: true},                                           // 159 signalingStep
	{Rule: 80, Edges: []Edge{{Kind: Step, Target: 1615}}},            // 160 capture
	{Rule: 80, Stop: true},                                           // 161 capture
	{Rule: 81, Edges: []Edge{{Kind: Step, Target: 1618}}},            // 162 failJaq
	{Rule: 81, Stop: true},                                           // 163 failJaq
	{Rule: 82, Edges: []Edge{{Kind: Step, Target: 1622}}},            // 164 programs
	{Rule: 82, Stop: true},                                           // 165 programs
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 1630}}},            // 166 createBranch
	{Rule: 83, Stop: true},                                           // 167 createBranch
	{Rule: 84, Edges: []Edge{{Kind: Step, Target: 1645}}},            // 168 partitions
	{Rule: 84, Stop: true},                                           // 169 partitions
	{Rule: 85, Edges: []Edge{{Kind: Step, Target: 1648}}},            // 170 branchLimit
	{Rule: 85, Stop: true},                                           // 171 branchLimit
	{Rule: 86, Edges: []Edge{{Kind: Step, Target: 1654}}},            // 172 alterBranch
	{Rule: 86, Stop: true},                                           // 173 alterBranch
	{Rule: 87, Edges: []Edge{{Kind: Step, Target: 1658}}},            // 174 branchOperation
	{Rule: 87, Stop: true},                                           // 175 branchOperation
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 1661}}},            // 176 createRelay
	{Rule: 88, Stop: true},                                           // 177 createRelay
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 1678}}},            // 178 materializedState
	{Rule: 89, Stop: true},                                           // 179 materializedState
	{Rule: 90, Edges: []Edge{{Kind: Step, Target: 1685}}},            // 180 alterRelay
	{Rule: 90, Stop: true},                                           // 181 alterRelay
	{Rule: 91, Edges: []Edge{{Kind: Step, Target: 1712}}},            // 182 relayOperation
	{Rule: 91, Stop: true},                                           // 183 relayOperation
	{Rule: 92, Edges: []Edge{{Kind: Step, Target: 1714}}},            // 184 createClient
	{Rule: 92, Stop: true},                                           // 185 createClient
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1748}}},            // 186 clientType
	{Rule: 93, Stop: true},                                           // 187 clientType
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 1750}}},            // 188 mount
	{Rule: 94, Stop: true},                                           // 189 mount
	{Rule: 95, Edges: []Edge{{Kind: Step, Target: 1755}}},            // 190 createPlacement
	{Rule: 95, Stop: true},                                           // 191 createPlacement
	{Rule: 96, Edges: []Edge{{Kind: Step, Target: 1766}}},            // 192 nodeMembers
	{Rule: 96, Stop: true},                                           // 193 nodeMembers
	{Rule: 97, Edges: []Edge{{Kind: Step, Target: 1774}}},            // 194 nodeTargets
	{Rule: 97, Stop: true},                                           // 195 nodeTargets
	{Rule: 98, Edges: []Edge{{Kind: Step, Target: 1782}}},            // 196 alterPlacement
	{Rule: 98, Stop: true},                                           // 197 alterPlacement
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1809}}},            // 198 placementOperation
	{Rule: 99, Stop: true},                                           // 199 placementOperation
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1811}}},           // 200 createHashMap
	{Rule: 100, Stop: true},                                          // 201 createHashMap
	{Rule: 101, Edges: []Edge{{Kind: Step, Target: 1822}}},           // 202 lookup
	{Rule: 101, Stop: true},                                          // 203 lookup
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1877}}},           // 204 createUdf
	{Rule: 102, Stop: true},                                          // 205 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1879}}},           // 206 udfArgument
	{Rule: 103, Stop: true},                                          // 207 udfArgument
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 1884}}},           // 208 createSubscription
	{Rule: 104, Stop: true},                                          // 209 createSubscription
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1897}}},           // 210 sampleRate
	{Rule: 105, Stop: true},                                          // 211 sampleRate
	{Rule: 106, Edges: []Edge{{Kind: Step, Target: 1902}}},           // 212 deleteSubscription
	{Rule: 106, Stop: true},                                          // 213 deleteSubscription
	{Rule: 107, Edges: []Edge{{Kind: Step, Target: 1906}}},           // 214 dropStatement
	{Rule: 107, Stop: true},                                          // 215 dropStatement
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2061}}},           // 216 droppedModel
	{Rule: 108, Stop: true},                                          // 217 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2063}}},           // 218 showStatement
	{Rule: 109, Stop: true},                                          // 219 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 2098}}},           // 220 showCreateDomain
	{Rule: 110, Stop: true},                                          // 221 showCreateDomain
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 2168}}},           // 222 modelRef
	{Rule: 111, Stop: true},                                          // 223 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 2170}}},           // 224 describeStatement
	{Rule: 112, Stop: true},                                          // 225 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 2232}}},           // 226 describedModel
	{Rule: 113, Stop: true},                                          // 227 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 2234}}},           // 228 branchBindings
	{Rule: 114, Stop: true},                                          // 229 branchBindings
	{Rule: 115, Edges: []Edge{{Kind: Step, Target: 2248}}},           // 230 branchBinding
	{Rule: 115, Stop: true},                                          // 231 branchBinding
	{Rule: 116, Edges: []Edge{{Kind: Step, Target: 2252}}},           // 232 describeTransaction
	{Rule: 116, Stop: true},                                          // 233 describeTransaction
	{Rule: 117, Edges: []Edge{{Kind: Step, Target: 2263}}},           // 234 formatSelector
	{Rule: 117, Stop: true},                                          // 235 formatSelector
	{Rule: 118, Edges: []Edge{{Kind: Step, Target: 2266}}},           // 236 cordonNode
	{Rule: 118, Stop: true},                                          // 237 cordonNode
	{Rule: 119, Edges: []Edge{{Kind: Step, Target: 2270}}},           // 238 uncordonNode
	{Rule: 119, Stop: true},                                          // 239 uncordonNode
	{Rule: 120, Edges: []Edge{{Kind: Step, Target: 2274}}},           // 240 drainNode
	{Rule: 120, Stop: true},                                          // 241 drainNode
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 2278}}},           // 242 dropNode
	{Rule: 121, Stop: true},                                          // 243 dropNode
	{Rule: 122, Edges: []Edge{{Kind: Step, Target: 2284}}},           // 244 rebalance
	{Rule: 122, Stop: true},                                          // 245 rebalance
	{Rule: 123, Edges: []Edge{{Kind: Step, Target: 2289}}},           // 246 relocate
	{Rule: 123, Stop: true},                                          // 247 relocate
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2305}}},           // 248 relocation
	{Rule: 124, Stop: true},                                          // 249 relocation
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2323}}},           // 250 movedMember
	{Rule: 125, Stop: true},                                          // 251 movedMember
	{Rule: 126, Edges: []Edge{{Kind: Step, Target: 2328}}},           // 252 members
	{Rule: 126, Stop: true},                                          // 253 members
	{Rule: 127, Edges: []Edge{{Kind: Step, Target: 2336}}},           // 254 preferences
	{Rule: 127, Stop: true},                                          // 255 preferences
	{Rule: 128, Edges: []Edge{{Kind: Step, Target: 2370}}},           // 256 member
	{Rule: 128, Stop: true},                                          // 257 member
	{Rule: 129, Edges: []Edge{{Kind: Step, Target: 2372}}},           // 258 useDomain
	{Rule: 129, Stop: true},                                          // 259 useDomain
	{Rule: 130, Edges: []Edge{{Kind: Step, Target: 2375}}},           // 260 listDomains
	{Rule: 130, Stop: true},                                          // 261 listDomains
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 2378}}},           // 262 begin
	{Rule: 131, Stop: true},                                          // 263 begin
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 2380}}},           // 264 commit
	{Rule: 132, Stop: true},                                          // 265 commit
	{Rule: 133, Edges: []Edge{{Kind: Step, Target: 2382}}},           // 266 revert
	{Rule: 133, Stop: true},                                          // 267 revert
	{Rule: 134, Edges: []Edge{{Kind: Step, Target: 2384}}},           // 268 attachTransaction
	{Rule: 134, Stop: true},                                          // 269 attachTransaction
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2388}}},           // 270 backup
	{Rule: 135, Stop: true},                                          // 271 backup
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2438}}},           // 272 restore
	{Rule: 136, Stop: true},                                          // 273 restore
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2442}}},           // 274 restoreOptions
	{Rule: 137, Stop: true},                                          // 275 restoreOptions
	{Rule: 138, Edges: []Edge{{Kind: Step, Target: 2451}}},           // 276 expr
	{Rule: 138, Stop: true},                                          // 277 expr
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 2471}}},           // 278 term
	{Rule: 139, Stop: true},                                          // 279 term
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2539}}},           // 280 comparison
	{Rule: 140, Stop: true},                                          // 281 comparison
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2552}}},           // 282 primary
	{Rule: 141, Stop: true},                                          // 283 primary
	{Rule: 142, Edges: []Edge{{Kind: Step, Target: 2554}}},           // 284 literal
	{Rule: 142, Stop: true},                                          // 285 literal
	{Rule: 143, Edges: []Edge{{Kind: Step, Target: 2556}}},           // 286 udfCall
	{Rule: 143, Stop: true},                                          // 287 udfCall
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 2563}}},           // 288 call
	{Rule: 144, Stop: true},                                          // 289 call
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 2594}}},           // 290 nestedType
	{Rule: 145, Stop: true},                                          // 291 nestedType
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 2596}}},           // 292 functionName
	{Rule: 146, Stop: true},                                          // 293 functionName
	{Rule: 147, Edges: []Edge{{Kind: Step, Target: 2609}}},           // 294 arguments
	{Rule: 147, Stop: true},                                          // 295 arguments
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 2611}}},           // 296 array
	{Rule: 148, Stop: true},                                          // 297 array
	{Rule: 149, Edges: []Edge{{Kind: Step, Target: 2625}}},           // 298 ifExpr
	{Rule: 149, Stop: true},                                          // 299 ifExpr
	{Rule: 150, Edges: []Edge{{Kind: Step, Target: 2633}}},           // 300 caseExpr
	{Rule: 150, Stop: true},                                          // 301 caseExpr
	{Rule: 151, Edges: []Edge{{Kind: Step, Target: 2648}}},           // 302 caseOperand
	{Rule: 151, Stop: true},                                          // 303 caseOperand
	{Rule: 152, Edges: []Edge{{Kind: Step, Target: 2650}}},           // 304 whenArm
	{Rule: 152, Stop: true},                                          // 305 whenArm
	{Rule: 153, Edges: []Edge{{Kind: Step, Target: 2661}}},           // 306 fieldRef
	{Rule: 153, Stop: true},                                          // 307 fieldRef
	{Rule: 154, Edges: []Edge{{Kind: Step, Target: 2663}}},           // 308 stateRef
	{Rule: 154, Stop: true},                                          // 309 stateRef
	{Rule: 155, Edges: []Edge{{Kind: Step, Target: 2669}}},           // 310 fieldName
	{Rule: 155, Stop: true},                                          // 311 fieldName
	{Rule: 156, Edges: []Edge{{Kind: Step, Target: 2671}}},           // 312 scope
	{Rule: 156, Stop: true},                                          // 313 scope
	{Rule: 157, Edges: []Edge{{Kind: Step, Target: 2673}}},           // 314 castType
	{Rule: 157, Stop: true},                                          // 315 castType
	{Rule: 158, Edges: []Edge{{Kind: Step, Target: 2675}}},           // 316 ifNotExists
	{Rule: 158, Stop: true},                                          // 317 ifNotExists
	{Rule: 159, Edges: []Edge{{Kind: Step, Target: 2679}}},           // 318 ifExists
	{Rule: 159, Stop: true},                                          // 319 ifExists
	{Rule: 160, Edges: []Edge{{Kind: Step, Target: 2682}}},           // 320 orReplace
	{Rule: 160, Stop: true},                                          // 321 orReplace
	{Rule: 161, Edges: []Edge{{Kind: Step, Target: 2685}}},           // 322 attachment
	{Rule: 161, Stop: true},                                          // 323 attachment
	{Rule: 162, Edges: []Edge{{Kind: Step, Target: 2687}}},           // 324 count
	{Rule: 162, Stop: true},                                          // 325 count
	{Rule: 163, Edges: []Edge{{Kind: Step, Target: 2689}}},           // 326 unsigned
	{Rule: 163, Stop: true},                                          // 327 unsigned
	{Rule: 164, Edges: []Edge{{Kind: Step, Target: 2691}}},           // 328 duration
	{Rule: 164, Stop: true},                                          // 329 duration
	{Rule: 165, Edges: []Edge{{Kind: Step, Target: 2694}}},           // 330 durationUnit
	{Rule: 165, Stop: true},                                          // 331 durationUnit
	{Rule: 166, Edges: []Edge{{Kind: Step, Target: 2696}}},           // 332 byteSize
	{Rule: 166, Stop: true},                                          // 333 byteSize
	{Rule: 167, Edges: []Edge{{Kind: Step, Target: 2699}}},           // 334 byteUnit
	{Rule: 167, Stop: true},                                          // 335 byteUnit
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 2703}}},           // 336 externalName
	{Rule: 168, Stop: true},                                          // 337 externalName
	{Rule: 169, Edges: []Edge{{Kind: Step, Target: 2705}}},           // 338 literalValue
	{Rule: 169, Stop: true},                                          // 339 literalValue
	{Rule: 170, Edges: []Edge{{Kind: Step, Target: 2707}}},           // 340 resourceBinding
	{Rule: 170, Stop: true},                                          // 341 resourceBinding
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 2712}}},           // 342 versionSelector
	{Rule: 171, Stop: true},                                          // 343 versionSelector
	{Rule: 172, Edges: []Edge{{Kind: Step, Target: 2727}}},           // 344 hostName
	{Rule: 172, Stop: true},                                          // 345 hostName
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 2729}}},           // 346 hostLabel
	{Rule: 173, Stop: true},                                          // 347 hostLabel
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2746}}},           // 348 hostAtom
	{Rule: 174, Stop: true},                                          // 349 hostAtom
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2748}}},           // 350 configBlock
	{Rule: 175, Stop: true},                                          // 351 configBlock
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 2765}}},           // 352 configEntry
	{Rule: 176, Stop: true},                                          // 353 configEntry
	{Rule: 177, Edges: []Edge{{Kind: Step, Target: 2772}}},           // 354 configValue
	{Rule: 177, Stop: true},                                          // 355 configValue
	{Rule: 178, Edges: []Edge{{Kind: Step, Target: 2774}}},           // 356 inputs
	{Rule: 178, Stop: true},                                          // 357 inputs
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 2785}}},           // 358 input
	{Rule: 179, Stop: true},                                          // 359 input
	{Rule: 180, Edges: []Edge{{Kind: Step, Target: 2789}}},           // 360 collect
	{Rule: 180, Stop: true},                                          // 361 collect
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 2798}}},           // 362 filter
	{Rule: 181, Stop: true},                                          // 363 filter
	{Rule: 182, Edges: []Edge{{Kind: Step, Target: 2801}}},           // 364 whereClause
	{Rule: 182, Stop: true},                                          // 365 whereClause
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 2808}}},           // 366 branching
	{Rule: 183, Stop: true},                                          // 367 branching
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2810}}},           // 368 stateDependency
	{Rule: 184, Stop: true},                                          // 369 stateDependency
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2833}}},           // 370 statePolicy
	{Rule: 185, Stop: true},                                          // 371 statePolicy
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2837}}},           // 372 defaultSet
	{Rule: 186, Stop: true},                                          // 373 defaultSet
	{Rule: 187, Edges: []Edge{{Kind: Step, Target: 2843}}},           // 374 construction
	{Rule: 187, Stop: true},                                          // 375 construction
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2854}}},           // 376 inherit
	{Rule: 188, Stop: true},                                          // 377 inherit
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2877}}},           // 378 inheritItem
	{Rule: 189, Stop: true},                                          // 379 inheritItem
	{Rule: 190, Edges: []Edge{{Kind: Step, Target: 2882}}},           // 380 setClause
	{Rule: 190, Stop: true},                                          // 381 setClause
	{Rule: 191, Edges: []Edge{{Kind: Step, Target: 2891}}},           // 382 assignment
	{Rule: 191, Stop: true},                                          // 383 assignment
	{Rule: 192, Edges: []Edge{{Kind: Step, Target: 2899}}},           // 384 setTarget
	{Rule: 192, Stop: true},                                          // 385 setTarget
	{Rule: 193, Edges: []Edge{{Kind: Step, Target: 2901}}},           // 386 invokeClause
	{Rule: 193, Stop: true},                                          // 387 invokeClause
	{Rule: 194, Edges: []Edge{{Kind: Step, Target: 2910}}},           // 388 invocation
	{Rule: 194, Stop: true},                                          // 389 invocation
	{Rule: 195, Edges: []Edge{{Kind: Step, Target: 2915}}},           // 390 flush
	{Rule: 195, Stop: true},                                          // 391 flush
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2926}}},           // 392 retry
	{Rule: 196, Stop: true},                                          // 393 retry
	{Rule: 197, Edges: []Edge{{Kind: Step, Target: 2933}}},           // 394 ackTimeout
	{Rule: 197, Stop: true},                                          // 395 ackTimeout
	{Rule: 198, Edges: []Edge{{Kind: Step, Target: 2939}}},           // 396 ackWindow
	{Rule: 198, Stop: true},                                          // 397 ackWindow
	{Rule: 199, Edges: []Edge{{Kind: Step, Target: 2941}}},           // 398 parallel
	{Rule: 199, Stop: true},                                          // 399 parallel
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 2946}}},           // 400 messageError
	{Rule: 200, Stop: true},                                          // 401 messageError
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2965}}},           // 402 errorSet
	{Rule: 201, Stop: true},                                          // 403 errorSet
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 2969}}},           // 404 generalError
	{Rule: 202, Stop: true},                                          // 405 generalError
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2977}}},           // 406 route
	{Rule: 203, Stop: true},                                          // 407 route
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 2986}}},           // 408 into
	{Rule: 204, Stop: true},                                          // 409 into
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2994}}},           // 410 entryRoute
	{Rule: 205, Stop: true},                                          // 411 entryRoute
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 3021}}},           // 412 entryBranch
	{Rule: 206, Stop: true},                                          // 413 entryBranch
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 3027}}},           // 414 branchSet
	{Rule: 207, Stop: true},                                          // 415 branchSet
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 3035}}},           // 416 setRoute
	{Rule: 208, Stop: true},                                          // 417 setRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 3050}}},           // 418 windowRoute
	{Rule: 209, Stop: true},                                          // 419 windowRoute
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3062}}},           // 420 wasmRoute
	{Rule: 210, Stop: true},                                          // 421 wasmRoute
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 3073}}},           // 422 addedRoute
	{Rule: 211, Stop: true},                                          // 423 addedRoute
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 3082}}},           // 424 addedEntryRoute
	{Rule: 212, Stop: true},                                          // 425 addedEntryRoute
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 3094}}},           // 426 addedSetRoute
	{Rule: 213, Stop: true},                                          // 427 addedSetRoute
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3106}}},           // 428 createReingestor
	{Rule: 214, Stop: true},                                          // 429 createReingestor
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3124}}},           // 430 alterReingestor
	{Rule: 215, Stop: true},                                          // 431 alterReingestor
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 3138}}},           // 432 reingestorOperation
	{Rule: 216, Stop: true},                                          // 433 reingestorOperation
	{Rule: 217, Edges: []Edge{{Kind: Step, Target: 3168}}},           // 434 nodeOperation
	{Rule: 217, Stop: true},                                          // 435 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3194}}},           // 436 inputOperation
	{Rule: 218, Stop: true},                                          // 437 inputOperation
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3196}}},           // 438 createJunction
	{Rule: 219, Stop: true},                                          // 439 createJunction
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 3220}}},           // 440 unnest
	{Rule: 220, Stop: true},                                          // 441 unnest
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3229}}},           // 442 unnestedList
	{Rule: 221, Stop: true},                                          // 443 unnestedList
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3234}}},           // 444 createDeduplicator
	{Rule: 222, Stop: true},                                          // 445 createDeduplicator
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 3257}}},           // 446 deduplicateOn
	{Rule: 223, Stop: true},                                          // 447 deduplicateOn
	{Rule: 224, Edges: []Edge{{Kind: Step, Target: 3267}}},           // 448 maxTime
	{Rule: 224, Stop: true},                                          // 449 maxTime
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3271}}},           // 450 createReorderer
	{Rule: 225, Stop: true},                                          // 451 createReorderer
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 3294}}},           // 452 orderBy
	{Rule: 226, Stop: true},                                          // 453 orderBy
	{Rule: 227, Edges: []Edge{{Kind: Step, Target: 3309}}},           // 454 processorOperation
	{Rule: 227, Stop: true},                                          // 455 processorOperation
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3311}}},           // 456 alterJunction
	{Rule: 228, Stop: true},                                          // 457 alterJunction
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3321}}},           // 458 alterDeduplicator
	{Rule: 229, Stop: true},                                          // 459 alterDeduplicator
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3336}}},           // 460 deduplicatorOperation
	{Rule: 230, Stop: true},                                          // 461 deduplicatorOperation
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 3338}}},           // 462 alterReorderer
	{Rule: 231, Stop: true},                                          // 463 alterReorderer
	{Rule: 232, Edges: []Edge{{Kind: Step, Target: 3353}}},           // 464 reordererOperation
	{Rule: 232, Stop: true},                                          // 465 reordererOperation
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3355}}},           // 466 createWindow
	{Rule: 233, Stop: true},                                          // 467 createWindow
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3391}}},           // 468 windowExtent
	{Rule: 234, Stop: true},                                          // 469 windowExtent
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 3402}}},           // 470 windowCalendar
	{Rule: 235, Stop: true},                                          // 471 windowCalendar
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 3412}}},           // 472 windowStep
	{Rule: 236, Stop: true},                                          // 473 windowStep
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3415}}},           // 474 windowAlignment
	{Rule: 237, Stop: true},                                          // 475 windowAlignment
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 3424}}},           // 476 windowOffset
	{Rule: 238, Stop: true},                                          // 477 windowOffset
	{Rule: 239, Edges: []Edge{{Kind: Step, Target: 3427}}},           // 478 windowLateness
	{Rule: 239, Stop: true},                                          // 479 windowLateness
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 3430}}},           // 480 windowSession
	{Rule: 240, Stop: true},                                          // 481 windowSession
	{Rule: 241, Edges: []Edge{{Kind: Step, Target: 3438}}},           // 482 sessionWidth
	{Rule: 241, Stop: true},                                          // 483 sessionWidth
	{Rule: 242, Edges: []Edge{{Kind: Step, Target: 3441}}},           // 484 latestBy
	{Rule: 242, Stop: true},                                          // 485 latestBy
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3454}}},           // 486 deleteWhen
	{Rule: 243, Stop: true},                                          // 487 deleteWhen
	{Rule: 244, Edges: []Edge{{Kind: Step, Target: 3458}}},           // 488 groupBy
	{Rule: 244, Stop: true},                                          // 489 groupBy
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3468}}},           // 490 emitEach
	{Rule: 245, Stop: true},                                          // 491 emitEach
	{Rule: 246, Edges: []Edge{{Kind: Step, Target: 3474}}},           // 492 groupTtl
	{Rule: 246, Stop: true},                                          // 493 groupTtl
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3477}}},           // 494 ranking
	{Rule: 247, Stop: true},                                          // 495 ranking
	{Rule: 248, Edges: []Edge{{Kind: Step, Target: 3496}}},           // 496 rankingKey
	{Rule: 248, Stop: true},                                          // 497 rankingKey
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3508}}},           // 498 windowBounds
	{Rule: 249, Stop: true},                                          // 499 windowBounds
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3510}}},           // 500 messageBound
	{Rule: 250, Stop: true},                                          // 501 messageBound
	{Rule: 251, Edges: []Edge{{Kind: Step, Target: 3513}}},           // 502 durationBound
	{Rule: 251, Stop: true},                                          // 503 durationBound
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 3517}}},           // 504 createCorrelator
	{Rule: 252, Stop: true},                                          // 505 createCorrelator
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 3554}}},           // 506 timeoutAction
	{Rule: 253, Stop: true},                                          // 507 timeoutAction
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3556}}},           // 508 createJoin
	{Rule: 254, Stop: true},                                          // 509 createJoin
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3579}}},           // 510 joinMatch
	{Rule: 255, Stop: true},                                          // 511 joinMatch
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 3620}}},           // 512 maxLag
	{Rule: 256, Stop: true},                                          // 513 maxLag
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3624}}},           // 514 idle
	{Rule: 257, Stop: true},                                          // 515 idle
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3627}}},           // 516 createInferencer
	{Rule: 258, Stop: true},                                          // 517 createInferencer
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3681}}},           // 518 tensorInput
	{Rule: 259, Stop: true},                                          // 519 tensorInput
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 3685}}},           // 520 tensorDeclaration
	{Rule: 260, Stop: true},                                          // 521 tensorDeclaration
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3707}}},           // 522 tensorDimension
	{Rule: 261, Stop: true},                                          // 523 tensorDimension
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3709}}},           // 524 createWasm
	{Rule: 262, Stop: true},                                          // 525 createWasm
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 3753}}},           // 526 resetWasm
	{Rule: 263, Stop: true},                                          // 527 resetWasm
	{Rule: 264, Edges: []Edge{{Kind: Step, Target: 3782}}},           // 528 branchValue
	{Rule: 264, Stop: true},                                          // 529 branchValue
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3789}}},           // 530 signedLiteral
	{Rule: 265, Stop: true},                                          // 531 signedLiteral
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 3791}}},           // 532 number
	{Rule: 266, Stop: true},                                          // 533 number
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 3793}}},           // 534 createGenerator
	{Rule: 267, Stop: true},                                          // 535 createGenerator
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 3809}}},           // 536 alterGenerator
	{Rule: 268, Stop: true},                                          // 537 alterGenerator
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3835}}},           // 538 generatorOperation
	{Rule: 269, Stop: true},                                          // 539 generatorOperation
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3838}}},           // 540 createIngestor
	{Rule: 270, Stop: true},                                          // 541 createIngestor
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 3858}}},           // 542 ingestError
	{Rule: 271, Stop: true},                                          // 543 ingestError
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3866}}},           // 544 generalRoute
	{Rule: 272, Stop: true},                                          // 545 generalRoute
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3893}}},           // 546 ingestOrigin
	{Rule: 273, Stop: true},                                          // 547 ingestOrigin
	{Rule: 274, Edges: []Edge{{Kind: Step, Target: 3895}}},           // 548 decoding
	{Rule: 274, Stop: true},                                          // 549 decoding
	{Rule: 275, Edges: []Edge{{Kind: Step, Target: 3933}}},           // 550 placedField
	{Rule: 275, Stop: true},                                          // 551 placedField
	{Rule: 276, Edges: []Edge{{Kind: Step, Target: 3950}}},           // 552 decodedField
	{Rule: 276, Stop: true},                                          // 553 decodedField
	{Rule: 277, Edges: []Edge{{Kind: Step, Target: 3962}}},           // 554 fieldOption
	{Rule: 277, Stop: true},                                          // 555 fieldOption
	{Rule: 278, Edges: []Edge{{Kind: Step, Target: 3964}}},           // 556 timestamp
	{Rule: 278, Stop: true},                                          // 557 timestamp
	{Rule: 279, Edges: []Edge{{Kind: Step, Target: 3985}}},           // 558 ingestSource
	{Rule: 279, Stop: true},                                          // 559 ingestSource
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3987}}},           // 560 kafkaSource
	{Rule: 280, Stop: true},                                          // 561 kafkaSource
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 4011}}},           // 562 tombstoneRule
	{Rule: 281, Stop: true},                                          // 563 tombstoneRule
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 4019}}},           // 564 kafkaOffset
	{Rule: 282, Stop: true},                                          // 565 kafkaOffset
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 4021}}},           // 566 natsSource
	{Rule: 283, Stop: true},                                          // 567 natsSource
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 4035}}},           // 568 endpointSource
	{Rule: 284, Stop: true},                                          // 569 endpointSource
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 4041}}},           // 570 pathSource
	{Rule: 285, Stop: true},                                          // 571 pathSource
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 4062}}},           // 572 endpointMode
	{Rule: 286, Stop: true},                                          // 573 endpointMode
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 4064}}},           // 574 httpSource
	{Rule: 287, Stop: true},                                          // 575 httpSource
	{Rule: 288, Edges: []Edge{{Kind: Step, Target: 4074}}},           // 576 nextPage
	{Rule: 288, Stop: true},                                          // 577 nextPage
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 4085}}},           // 578 pollCursor
	{Rule: 289, Stop: true},                                          // 579 pollCursor
	{Rule: 290, Edges: []Edge{{Kind: Step, Target: 4091}}},           // 580 prometheusSource
	{Rule: 290, Stop: true},                                          // 581 prometheusSource
	{Rule: 291, Edges: []Edge{{Kind: Step, Target: 4098}}},           // 582 pulsarSource
	{Rule: 291, Stop: true},                                          // 583 pulsarSource
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 4111}}},           // 584 rabbitmqSource
	{Rule: 292, Stop: true},                                          // 585 rabbitmqSource
	{Rule: 293, Edges: []Edge{{Kind: Step, Target: 4122}}},           // 586 sqsSource
	{Rule: 293, Stop: true},                                          // 587 sqsSource
	{Rule: 294, Edges: []Edge{{Kind: Step, Target: 4133}}},           // 588 redisSource
	{Rule: 294, Stop: true},                                          // 589 redisSource
	{Rule: 295, Edges: []Edge{{Kind: Step, Target: 4142}}},           // 590 jetStreamSource
	{Rule: 295, Stop: true},                                          // 591 jetStreamSource
	{Rule: 296, Edges: []Edge{{Kind: Step, Target: 4160}}},           // 592 redisStreamSource
	{Rule: 296, Stop: true},                                          // 593 redisStreamSource
	{Rule: 297, Edges: []Edge{{Kind: Step, Target: 4177}}},           // 594 payloadField
	{Rule: 297, Stop: true},                                          // 595 payloadField
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 4180}}},           // 596 mqttSource
	{Rule: 298, Stop: true},                                          // 597 mqttSource
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 4209}}},           // 598 zeromqSource
	{Rule: 299, Stop: true},                                          // 599 zeromqSource
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 4215}}},           // 600 websocketsSource
	{Rule: 300, Stop: true},                                          // 601 websocketsSource
	{Rule: 301, Edges: []Edge{{Kind: Step, Target: 4221}}},           // 602 syslogSource
	{Rule: 301, Stop: true},                                          // 603 syslogSource
	{Rule: 302, Edges: []Edge{{Kind: Step, Target: 4227}}},           // 604 clientSource
	{Rule: 302, Stop: true},                                          // 605 clientSource
	{Rule: 303, Edges: []Edge{{Kind: Step, Target: 4237}}},           // 606 requiredUsers
	{Rule: 303, Stop: true},                                          // 607 requiredUsers
	{Rule: 304, Edges: []Edge{{Kind: Step, Target: 4247}}},           // 608 instances
	{Rule: 304, Stop: true},                                          // 609 instances
	{Rule: 305, Edges: []Edge{{Kind: Step, Target: 4253}}},           // 610 logMode
	{Rule: 305, Stop: true},                                          // 611 logMode
	{Rule: 306, Edges: []Edge{{Kind: Step, Target: 4257}}},           // 612 queueMode
	{Rule: 306, Stop: true},                                          // 613 queueMode
	{Rule: 307, Edges: []Edge{{Kind: Step, Target: 4263}}},           // 614 mqttMode
	{Rule: 307, Stop: true},                                          // 615 mqttMode
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 4265}}},           // 616 ackParallel
	{Rule: 308, Stop: true},                                          // 617 ackParallel
	{Rule: 309, Edges: []Edge{{Kind: Step, Target: 4278}}},           // 618 batchTimeout
	{Rule: 309, Stop: true},                                          // 619 batchTimeout
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 4282}}},           // 620 ackSequential
	{Rule: 310, Stop: true},                                          // 621 ackSequential
	{Rule: 311, Edges: []Edge{{Kind: Step, Target: 4290}}},           // 622 noAckParallel
	{Rule: 311, Stop: true},                                          // 623 noAckParallel
	{Rule: 312, Edges: []Edge{{Kind: Step, Target: 4294}}},           // 624 noAckSequential
	{Rule: 312, Stop: true},                                          // 625 noAckSequential
	{Rule: 313, Edges: []Edge{{Kind: Step, Target: 4301}}},           // 626 noAck
	{Rule: 313, Stop: true},                                          // 627 noAck
	{Rule: 314, Edges: []Edge{{Kind: Step, Target: 4303}}},           // 628 quiesce
	{Rule: 314, Stop: true},                                          // 629 quiesce
	{Rule: 315, Edges: []Edge{{Kind: Step, Target: 4323}}},           // 630 quiesceMode
	{Rule: 315, Stop: true},                                          // 631 quiesceMode
	{Rule: 316, Edges: []Edge{{Kind: Step, Target: 4344}}},           // 632 ingestorEntity
	{Rule: 316, Stop: true},                                          // 633 ingestorEntity
	{Rule: 317, Edges: []Edge{{Kind: Step, Target: 4347}}},           // 634 alterIngestor
	{Rule: 317, Stop: true},                                          // 635 alterIngestor
	{Rule: 318, Edges: []Edge{{Kind: Step, Target: 4397}}},           // 636 ingestorOperation
	{Rule: 318, Stop: true},                                          // 637 ingestorOperation
	{Rule: 319, Edges: []Edge{{Kind: Step, Target: 4399}}},           // 638 createEmitter
	{Rule: 319, Stop: true},                                          // 639 createEmitter
	{Rule: 320, Edges: []Edge{{Kind: Step, Target: 4423}}},           // 640 perPartition
	{Rule: 320, Stop: true},                                          // 641 perPartition
	{Rule: 321, Edges: []Edge{{Kind: Step, Target: 4453}}},           // 642 emitTarget
	{Rule: 321, Stop: true},                                          // 643 emitTarget
	{Rule: 322, Edges: []Edge{{Kind: Step, Target: 4455}}},           // 644 emitEncoding
	{Rule: 322, Stop: true},                                          // 645 emitEncoding
	{Rule: 323, Edges: []Edge{{Kind: Step, Target: 4477}}},           // 646 codecSink
	{Rule: 323, Stop: true},                                          // 647 codecSink
	{Rule: 324, Edges: []Edge{{Kind: Step, Target: 4479}}},           // 648 kafkaSink
	{Rule: 324, Stop: true},                                          // 649 kafkaSink
	{Rule: 325, Edges: []Edge{{Kind: Step, Target: 4487}}},           // 650 natsSink
	{Rule: 325, Stop: true},                                          // 651 natsSink
	{Rule: 326, Edges: []Edge{{Kind: Step, Target: 4494}}},           // 652 pulsarSink
	{Rule: 326, Stop: true},                                          // 653 pulsarSink
	{Rule: 327, Edges: []Edge{{Kind: Step, Target: 4502}}},           // 654 rabbitmqSink
	{Rule: 327, Stop: true},                                          // 655 rabbitmqSink
	{Rule: 328, Edges: []Edge{{Kind: Step, Target: 4510}}},           // 656 redisSink
	{Rule: 328, Stop: true},                                          // 657 redisSink
	{Rule: 329, Edges: []Edge{{Kind: Step, Target: 4519}}},           // 658 redisStreamSink
	{Rule: 329, Stop: true},                                          // 659 redisStreamSink
	{Rule: 330, Edges: []Edge{{Kind: Step, Target: 4536}}},           // 660 mqttSink
	{Rule: 330, Stop: true},                                          // 661 mqttSink
	{Rule: 331, Edges: []Edge{{Kind: Step, Target: 4544}}},           // 662 zeromqSink
	{Rule: 331, Stop: true},                                          // 663 zeromqSink
	{Rule: 332, Edges: []Edge{{Kind: Step, Target: 4550}}},           // 664 sqsSink
	{Rule: 332, Stop: true},                                          // 665 sqsSink
	{Rule: 333, Edges: []Edge{{Kind: Step, Target: 4560}}},           // 666 fifoGroup
	{Rule: 333, Stop: true},                                          // 667 fifoGroup
	{Rule: 334, Edges: []Edge{{Kind: Step, Target: 4567}}},           // 668 sqsSinkMode
	{Rule: 334, Stop: true},                                          // 669 sqsSinkMode
	{Rule: 335, Edges: []Edge{{Kind: Step, Target: 4584}}},           // 670 sqsQueue
	{Rule: 335, Stop: true},                                          // 671 sqsQueue
	{Rule: 336, Edges: []Edge{{Kind: Step, Target: 4586}}},           // 672 sentrySink
	{Rule: 336, Stop: true},                                          // 673 sentrySink
	{Rule: 337, Edges: []Edge{{Kind: Step, Target: 4592}}},           // 674 syslogSink
	{Rule: 337, Stop: true},                                          // 675 syslogSink
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 4598}}},           // 676 noAckMode
	{Rule: 338, Stop: true},                                          // 677 noAckMode
	{Rule: 339, Edges: []Edge{{Kind: Step, Target: 4602}}},           // 678 ackMode
	{Rule: 339, Stop: true},                                          // 679 ackMode
	{Rule: 340, Edges: []Edge{{Kind: Step, Target: 4614}}},           // 680 brokerMode
	{Rule: 340, Stop: true},                                          // 681 brokerMode
	{Rule: 341, Edges: []Edge{{Kind: Step, Target: 4616}}},           // 682 mqttSinkMode
	{Rule: 341, Stop: true},                                          // 683 mqttSinkMode
	{Rule: 342, Edges: []Edge{{Kind: Step, Target: 4625}}},           // 684 natsSinkMode
	{Rule: 342, Stop: true},                                          // 685 natsSinkMode
	{Rule: 343, Edges: []Edge{{Kind: Step, Target: 4633}}},           // 686 rowSink
	{Rule: 343, Stop: true},                                          // 687 rowSink
	{Rule: 344, Edges: []Edge{{Kind: Step, Target: 4635}}},           // 688 clickhouseSink
	{Rule: 344, Stop: true},                                          // 689 clickhouseSink
	{Rule: 345, Edges: []Edge{{Kind: Step, Target: 4647}}},           // 690 postgresSink
	{Rule: 345, Stop: true},                                          // 691 postgresSink
	{Rule: 346, Edges: []Edge{{Kind: Step, Target: 4667}}},           // 692 mysqlSink
	{Rule: 346, Stop: true},                                          // 693 mysqlSink
	{Rule: 347, Edges: []Edge{{Kind: Step, Target: 4684}}},           // 694 mongodbSink
	{Rule: 347, Stop: true},                                          // 695 mongodbSink
	{Rule: 348, Edges: []Edge{{Kind: Step, Target: 4703}}},           // 696 icebergSink
	{Rule: 348, Stop: true},                                          // 697 icebergSink
	{Rule: 349, Edges: []Edge{{Kind: Step, Target: 4718}}},           // 698 conflictAction
	{Rule: 349, Stop: true},                                          // 699 conflictAction
	{Rule: 350, Edges: []Edge{{Kind: Step, Target: 4731}}},           // 700 conflictDelete
	{Rule: 350, Stop: true},                                          // 701 conflictDelete
	{Rule: 351, Edges: []Edge{{Kind: Step, Target: 4736}}},           // 702 parquetSink
	{Rule: 351, Stop: true},                                          // 703 parquetSink
	{Rule: 352, Edges: []Edge{{Kind: Step, Target: 4749}}},           // 704 linesSink
	{Rule: 352, Stop: true},                                          // 705 linesSink
	{Rule: 353, Edges: []Edge{{Kind: Step, Target: 4762}}},           // 706 objectPlace
	{Rule: 353, Stop: true},                                          // 707 objectPlace
	{Rule: 354, Edges: []Edge{{Kind: Step, Target: 4768}}},           // 708 partitionBy
	{Rule: 354, Stop: true},                                          // 709 partitionBy
	{Rule: 355, Edges: []Edge{{Kind: Step, Target: 4784}}},           // 710 compression
	{Rule: 355, Stop: true},                                          // 711 compression
	{Rule: 356, Edges: []Edge{{Kind: Step, Target: 4787}}},           // 712 valuesMap
	{Rule: 356, Stop: true},                                          // 713 valuesMap
	{Rule: 357, Edges: []Edge{{Kind: Step, Target: 4802}}},           // 714 valueItem
	{Rule: 357, Stop: true},                                          // 715 valueItem
	{Rule: 358, Edges: []Edge{{Kind: Step, Target: 4806}}},           // 716 conflictTarget
	{Rule: 358, Stop: true},                                          // 717 conflictTarget
	{Rule: 359, Edges: []Edge{{Kind: Step, Target: 4820}}},           // 718 maxBatch
	{Rule: 359, Stop: true},                                          // 719 maxBatch
	{Rule: 360, Edges: []Edge{{Kind: Step, Target: 4825}}},           // 720 commitPolicy
	{Rule: 360, Stop: true},                                          // 721 commitPolicy
	{Rule: 361, Edges: []Edge{{Kind: Step, Target: 4832}}},           // 722 httpSink
	{Rule: 361, Stop: true},                                          // 723 httpSink
	{Rule: 362, Edges: []Edge{{Kind: Step, Target: 4843}}},           // 724 method
	{Rule: 362, Stop: true},                                          // 725 method
	{Rule: 363, Edges: []Edge{{Kind: Step, Target: 4846}}},           // 726 requestMode
	{Rule: 363, Stop: true},                                          // 727 requestMode
	{Rule: 364, Edges: []Edge{{Kind: Step, Target: 4850}}},           // 728 clientSink
	{Rule: 364, Stop: true},                                          // 729 clientSink
	{Rule: 365, Edges: []Edge{{Kind: Step, Target: 4860}}},           // 730 clientBatch
	{Rule: 365, Stop: true},                                          // 731 clientBatch
	{Rule: 366, Edges: []Edge{{Kind: Step, Target: 4868}}},           // 732 alterEmitter
	{Rule: 366, Stop: true},                                          // 733 alterEmitter
	{Rule: 367, Edges: []Edge{{Kind: Step, Target: 4910}}},           // 734 emitterOperation
	{Rule: 367, Stop: true},                                          // 735 emitterOperation
	{Rule: 368, Edges: []Edge{{Kind: Step, Target: 4917}}},           // 736 anySinkMode
	{Rule: 368, Stop: true},                                          // 737 anySinkMode
	{Rule: 369, Edges: []Edge{{Kind: Step, Target: 4919}}},           // 738 word
	{Rule: 369, Stop: true},                                          // 739 word
	{Rule: 370, Edges: []Edge{{Kind: Step, Target: 4921}}},           // 740 name
	{Rule: 370, Stop: true},                                          // 741 name
	{Rule: 371, Edges: []Edge{{Kind: Step, Target: 4923}}},           // 742 relayName
	{Rule: 371, Stop: true},                                          // 743 relayName
	{Rule: 372, Edges: []Edge{{Kind: Step, Target: 4925}}},           // 744 ident
	{Rule: 372, Stop: true},                                          // 745 ident
	{Rule: 373, Edges: []Edge{{Kind: Step, Target: 4927}}},           // 746 instantWord
	{Rule: 373, Stop: true},                                          // 747 instantWord
	{Rule: 374, Edges: []Edge{{Kind: Step, Target: 4929}}},           // 748 freshName
	{Rule: 374, Stop: true},                                          // 749 freshName
	{Rule: 375, Edges: []Edge{{Kind: Step, Target: 4931}}},           // 750 freshRelay
	{Rule: 375, Stop: true},                                          // 751 freshRelay
	{Rule: 376, Edges: []Edge{{Kind: Step, Target: 4933}}},           // 752 freshField
	{Rule: 376, Stop: true},                                          // 753 freshField
	{Rule: 377, Edges: []Edge{{Kind: Step, Target: 4935}}},           // 754 field
	{Rule: 377, Stop: true},                                          // 755 field
	{Rule: 378, Edges: []Edge{{Kind: Step, Target: 4937}}},           // 756 schemaRef
	{Rule: 378, Stop: true},                                          // 757 schemaRef
	{Rule: 379, Edges: []Edge{{Kind: Step, Target: 4939}}},           // 758 jsonWireSchemaRef
	{Rule: 379, Stop: true},                                          // 759 jsonWireSchemaRef
	{Rule: 380, Edges: []Edge{{Kind: Step, Target: 4941}}},           // 760 cborWireSchemaRef
	{Rule: 380, Stop: true},                                          // 761 cborWireSchemaRef
	{Rule: 381, Edges: []Edge{{Kind: Step, Target: 4943}}},           // 762 avroWireSchemaRef
	{Rule: 381, Stop: true},                                          // 763 avroWireSchemaRef
	{Rule: 382, Edges: []Edge{{Kind: Step, Target: 4945}}},           // 764 codecRef
	{Rule: 382, Stop: true},                                          // 765 codecRef
	{Rule: 383, Edges: []Edge{{Kind: Step, Target: 4947}}},           // 766 resourceRef
	{Rule: 383, Stop: true},                                          // 767 resourceRef
	{Rule: 384, Edges: []Edge{{Kind: Step, Target: 4949}}},           // 768 clientRef
	{Rule: 384, Stop: true},                                          // 769 clientRef
	{Rule: 385, Edges: []Edge{{Kind: Step, Target: 4951}}},           // 770 vhostRef
	{Rule: 385, Stop: true},                                          // 771 vhostRef
	{Rule: 386, Edges: []Edge{{Kind: Step, Target: 4953}}},           // 772 endpointRef
	{Rule: 386, Stop: true},                                          // 773 endpointRef
	{Rule: 387, Edges: []Edge{{Kind: Step, Target: 4955}}},           // 774 signalingRef
	{Rule: 387, Stop: true},                                          // 775 signalingRef
	{Rule: 388, Edges: []Edge{{Kind: Step, Target: 4957}}},           // 776 branchRef
	{Rule: 388, Stop: true},                                          // 777 branchRef
	{Rule: 389, Edges: []Edge{{Kind: Step, Target: 4959}}},           // 778 relayRef
	{Rule: 389, Stop: true},                                          // 779 relayRef
	{Rule: 390, Edges: []Edge{{Kind: Step, Target: 4961}}},           // 780 ingestorRef
	{Rule: 390, Stop: true},                                          // 781 ingestorRef
	{Rule: 391, Edges: []Edge{{Kind: Step, Target: 4963}}},           // 782 reingestorRef
	{Rule: 391, Stop: true},                                          // 783 reingestorRef
	{Rule: 392, Edges: []Edge{{Kind: Step, Target: 4965}}},           // 784 junctionRef
	{Rule: 392, Stop: true},                                          // 785 junctionRef
	{Rule: 393, Edges: []Edge{{Kind: Step, Target: 4967}}},           // 786 deduplicatorRef
	{Rule: 393, Stop: true},                                          // 787 deduplicatorRef
	{Rule: 394, Edges: []Edge{{Kind: Step, Target: 4969}}},           // 788 reordererRef
	{Rule: 394, Stop: true},                                          // 789 reordererRef
	{Rule: 395, Edges: []Edge{{Kind: Step, Target: 4971}}},           // 790 windowRef
	{Rule: 395, Stop: true},                                          // 791 windowRef
	{Rule: 396, Edges: []Edge{{Kind: Step, Target: 4973}}},           // 792 correlatorRef
	{Rule: 396, Stop: true},                                          // 793 correlatorRef
	{Rule: 397, Edges: []Edge{{Kind: Step, Target: 4975}}},           // 794 joinRef
	{Rule: 397, Stop: true},                                          // 795 joinRef
	{Rule: 398, Edges: []Edge{{Kind: Step, Target: 4977}}},           // 796 inferencerRef
	{Rule: 398, Stop: true},                                          // 797 inferencerRef
	{Rule: 399, Edges: []Edge{{Kind: Step, Target: 4979}}},           // 798 wasmRef
	{Rule: 399, Stop: true},                                          // 799 wasmRef
	{Rule: 400, Edges: []Edge{{Kind: Step, Target: 4981}}},           // 800 generatorRef
	{Rule: 400, Stop: true},                                          // 801 generatorRef
	{Rule: 401, Edges: []Edge{{Kind: Step, Target: 4983}}},           // 802 emitterRef
	{Rule: 401, Stop: true},                                          // 803 emitterRef
	{Rule: 402, Edges: []Edge{{Kind: Step, Target: 4985}}},           // 804 placementRef
	{Rule: 402, Stop: true},                                          // 805 placementRef
	{Rule: 403, Edges: []Edge{{Kind: Step, Target: 4987}}},           // 806 hashMapRef
	{Rule: 403, Stop: true},                                          // 807 hashMapRef
	{Rule: 404, Edges: []Edge{{Kind: Step, Target: 4989}}},           // 808 udfRef
	{Rule: 404, Stop: true},                                          // 809 udfRef
	{Rule: 405, Edges: []Edge{{Kind: Step, Target: 4991}}},           // 810 nodeMember
	{Rule: 405, Stop: true},                                          // 811 nodeMember
	{Rule: 406, Edges: []Edge{{Kind: Step, Target: 4993}}},           // 812 domainRef
	{Rule: 406, Stop: true},                                          // 813 domainRef
	{Rule: 407, Edges: []Edge{{Kind: Step, Target: 4995}}},           // 814 userRef
	{Rule: 407, Stop: true},                                          // 815 userRef
	{Rule: 408, Edges: []Edge{{Kind: Step, Target: 4997}}},           // 816 tokenRef
	{Rule: 408, Stop: true},                                          // 817 tokenRef
	{Rule: 409, Edges: []Edge{{Kind: Step, Target: 4999}}},           // 818 subscriptionRef
	{Rule: 409, Stop: true},                                          // 819 subscriptionRef
	{Rule: 410, Edges: []Edge{{Kind: Step, Target: 5001}}},           // 820 nodeRef
	{Rule: 410, Stop: true},                                          // 821 nodeRef
	{Rule: 0, Edges: []Edge{{Kind: Call, Target: 823, Callee: 2}}},   // 822 statementText
	{Rule: 0, Edges: []Edge{{Kind: Accept, Target: 824, Set: 0}}},    // 823 statementText
	{Rule: 0, Edges: []Edge{{Kind: Step, Target: 1}}},                // 824 statementText
	{Rule: 1, Edges: []Edge{{Kind: Call, Target: 826, Callee: 138}}}, // 825 expressionText
	{Rule: 1, Edges: []Edge{{Kind: Accept, Target: 827, Set: 0}}},    // 826 expressionText
	{Rule: 1, Edges: []Edge{{Kind: Step, Target: 3}}},                // 827 expressionText
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 856, Callee: 3}}},   // 828 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 856, Callee: 6}}},   // 829 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 856, Callee: 107}}}, // 830 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 856, Callee: 109}}}, // 831 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 856, Callee: 112}}}, // 832 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 856, Callee: 12}}},  // 833 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 856, Callee: 16}}},  // 834 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 856, Callee: 129}}}, // 835 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 856, Callee: 130}}}, // 836 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 856, Callee: 131}}}, // 837 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 856, Callee: 132}}}, // 838 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 856, Callee: 133}}}, // 839 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 856, Callee: 106}}}, // 840 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 856, Callee: 134}}}, // 841 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 856, Callee: 67}}},  // 842 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 856, Callee: 68}}},  // 843 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 856, Callee: 263}}}, // 844 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 856, Callee: 101}}}, // 845 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 856, Callee: 118}}}, // 846 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 856, Callee: 119}}}, // 847 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 856, Callee: 120}}}, // 848 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 856, Callee: 123}}}, // 849 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 856, Callee: 122}}}, // 850 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 856, Callee: 135}}}, // 851 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 856, Callee: 136}}}, // 852 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 856, Callee: 21}}},  // 853 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 856, Callee: 22}}},  // 854 statement
	{Rule: 2, Edges: []Edge{{Kind: Step, Target: 828}, {Kind: Step, Target: 829}, {Kind: Step, Target: 830}, {Kind: Step, Target: 831}, {Kind: Step, Target: 832}, {Kind: Step, Target: 833}, {Kind: Step, Target: 834}, {Kind: Step, Target: 835}, {Kind: Step, Target: 836}, {Kind: Step, Target: 837}, {Kind: Step, Target: 838}, {Kind: Step, Target: 839}, {Kind: Step, Target: 840}, {Kind: Step, Target: 841}, {Kind: Step, Target: 842}, {Kind: Step, Target: 843}, {Kind: Step, Target: 844}, {Kind: Step, Target: 845}, {Kind: Step, Target: 846}, {Kind: Step, Target: 847}, {Kind: Step, Target: 848}, {Kind: Step, Target: 849}, {Kind: Step, Target: 850}, {Kind: Step, Target: 851}, {Kind: Step, Target: 852}, {Kind: Step, Target: 853}, {Kind: Step, Target: 854}}}, // 855 statement
	{Rule: 2, Edges: []Edge{{Kind: Step, Target: 5}}},                                                         // 856 statement
	{Rule: 3, Edges: []Edge{{Kind: Accept, Target: 865, Set: 1}}},                                             // 857 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Call, Target: 861, Callee: 158}}},                                          // 858 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Call, Target: 861, Callee: 160}}},                                          // 859 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 858}, {Kind: Step, Target: 859}, {Kind: Step, Target: 861}}}, // 860 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 862}}},                                                       // 861 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Call, Target: 866, Callee: 4}}},                                            // 862 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Call, Target: 866, Callee: 104}}},                                          // 863 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Call, Target: 866, Callee: 25}}},                                           // 864 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 860}, {Kind: Step, Target: 863}, {Kind: Step, Target: 864}}}, // 865 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 7}}},                                                         // 866 createStatement
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 889, Callee: 7}}},                                            // 867 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 889, Callee: 17}}},                                           // 868 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 889, Callee: 28}}},                                           // 869 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 889, Callee: 37}}},                                           // 870 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 889, Callee: 49}}},                                           // 871 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 889, Callee: 92}}},                                           // 872 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 889, Callee: 70}}},                                           // 873 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 889, Callee: 72}}},                                           // 874 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 889, Callee: 77}}},                                           // 875 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 889, Callee: 83}}},                                           // 876 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 889, Callee: 88}}},                                           // 877 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 889, Callee: 270}}},                                          // 878 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 881, Callee: 161}}},                                          // 879 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 879}, {Kind: Step, Target: 881}}},                            // 880 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 882}}},                                                       // 881 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 889, Callee: 5}}},                                            // 882 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 889, Callee: 267}}},                                          // 883 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 889, Callee: 65}}},                                           // 884 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 889, Callee: 95}}},                                           // 885 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 889, Callee: 100}}},                                          // 886 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 889, Callee: 102}}},                                          // 887 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 867}, {Kind: Step, Target: 868}, {Kind: Step, Target: 869}, {Kind: Step, Target: 870}, {Kind: Step, Target: 871}, {Kind: Step, Target: 872}, {Kind: Step, Target: 873}, {Kind: Step, Target: 874}, {Kind: Step, Target: 875}, {Kind: Step, Target: 876}, {Kind: Step, Target: 877}, {Kind: Step, Target: 878}, {Kind: Step, Target: 880}, {Kind: Step, Target: 883}, {Kind: Step, Target: 884}, {Kind: Step, Target: 885}, {Kind: Step, Target: 886}, {Kind: Step, Target: 887}}}, // 888 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 9}}},                // 889 createNamed
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 901, Callee: 214}}}, // 890 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 901, Callee: 219}}}, // 891 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 901, Callee: 222}}}, // 892 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 901, Callee: 225}}}, // 893 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 901, Callee: 233}}}, // 894 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 901, Callee: 252}}}, // 895 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 901, Callee: 254}}}, // 896 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 901, Callee: 258}}}, // 897 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 901, Callee: 262}}}, // 898 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 901, Callee: 319}}}, // 899 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Step, Target: 890}, {Kind: Step, Target: 891}, {Kind: Step, Target: 892}, {Kind: Step, Target: 893}, {Kind: Step, Target: 894}, {Kind: Step, Target: 895}, {Kind: Step, Target: 896}, {Kind: Step, Target: 897}, {Kind: Step, Target: 898}, {Kind: Step, Target: 899}}}, // 900 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Step, Target: 11}}},               // 901 createProcessor
	{Rule: 6, Edges: []Edge{{Kind: Accept, Target: 917, Set: 2}}},    // 902 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 918, Callee: 11}}},  // 903 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 918, Callee: 35}}},  // 904 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 918, Callee: 45}}},  // 905 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 918, Callee: 86}}},  // 906 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 918, Callee: 90}}},  // 907 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 918, Callee: 317}}}, // 908 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 918, Callee: 215}}}, // 909 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 918, Callee: 228}}}, // 910 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 918, Callee: 229}}}, // 911 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 918, Callee: 231}}}, // 912 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 918, Callee: 268}}}, // 913 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 918, Callee: 366}}}, // 914 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 918, Callee: 98}}},  // 915 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 918, Callee: 18}}},  // 916 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Step, Target: 903}, {Kind: Step, Target: 904}, {Kind: Step, Target: 905}, {Kind: Step, Target: 906}, {Kind: Step, Target: 907}, {Kind: Step, Target: 908}, {Kind: Step, Target: 909}, {Kind: Step, Target: 910}, {Kind: Step, Target: 911}, {Kind: Step, Target: 912}, {Kind: Step, Target: 913}, {Kind: Step, Target: 914}, {Kind: Step, Target: 915}, {Kind: Step, Target: 916}}}, // 917 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Step, Target: 13}}},                                                                                        // 918 alterStatement
	{Rule: 7, Edges: []Edge{{Kind: Accept, Target: 921, Set: 3}}},                                                                             // 919 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 919}, {Kind: Step, Target: 921}}},                                                            // 920 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 922}}},                                                                                       // 921 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Accept, Target: 923, Set: 4}}},                                                                             // 922 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Call, Target: 926, Callee: 374}}},                                                                          // 923 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Call, Target: 926, Callee: 8}}},                                                                            // 924 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 920}, {Kind: Step, Target: 924}}},                                                            // 925 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 928}}},                                                                                       // 926 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Call, Target: 929, Callee: 9}}},                                                                            // 927 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 927}, {Kind: Step, Target: 929}}},                                                            // 928 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 15}}},                                                                                        // 929 createDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 931, Set: 5}}},                                                                             // 930 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 932, Set: 4}}},                                                                             // 931 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Call, Target: 933, Callee: 374}}},                                                                          // 932 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 934, Set: 6}}},                                                                             // 933 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 935, Set: 7}}},                                                                             // 934 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Call, Target: 936, Callee: 164}}},                                                                          // 935 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 937, Set: 8}}},                                                                             // 936 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Call, Target: 938, Callee: 164}}},                                                                          // 937 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Step, Target: 17}}},                                                                                        // 938 pacedDomain
	{Rule: 9, Edges: []Edge{{Kind: Accept, Target: 940, Set: 9}}},                                                                             // 939 domainPlacement
	{Rule: 9, Edges: []Edge{{Kind: Call, Target: 941, Callee: 10}}},                                                                           // 940 domainPlacement
	{Rule: 9, Edges: []Edge{{Kind: Step, Target: 19}}},                                                                                        // 941 domainPlacement
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 943, Set: 10}}},                                                                           // 942 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 950, Set: 11}}},                                                                           // 943 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 945, Set: 12}}},                                                                           // 944 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 950, Set: 11}}},                                                                           // 945 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 950, Set: 13}}},                                                                           // 946 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 948, Set: 14}}},                                                                           // 947 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 950, Set: 15}}},                                                                           // 948 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Step, Target: 942}, {Kind: Step, Target: 944}, {Kind: Step, Target: 946}, {Kind: Step, Target: 947}}},     // 949 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Step, Target: 21}}},                                                                                       // 950 placementPolicy
	{Rule: 11, Edges: []Edge{{Kind: Accept, Target: 952, Set: 4}}},                                                                            // 951 alterDomain
	{Rule: 11, Edges: []Edge{{Kind: Accept, Target: 953, Set: 16}}},                                                                           // 952 alterDomain
	{Rule: 11, Edges: []Edge{{Kind: Accept, Target: 954, Set: 9}}},                                                                            // 953 alterDomain
	{Rule: 11, Edges: []Edge{{Kind: Call, Target: 955, Callee: 10}}},                                                                          // 954 alterDomain
	{Rule: 11, Edges: []Edge{{Kind: Step, Target: 23}}},                                                                                       // 955 alterDomain
	{Rule: 12, Edges: []Edge{{Kind: Accept, Target: 959, Set: 17}}},                                                                           // 956 startDomain
	{Rule: 12, Edges: []Edge{{Kind: Accept, Target: 960, Set: 18}}},                                                                           // 957 startDomain
	{Rule: 12, Edges: []Edge{{Kind: Call, Target: 960, Callee: 13}}},                                                                          // 958 startDomain
	{Rule: 12, Edges: []Edge{{Kind: Step, Target: 957}, {Kind: Step, Target: 958}, {Kind: Step, Target: 960}}},                                // 959 startDomain
	{Rule: 12, Edges: []Edge{{Kind: Step, Target: 25}}},                                                                                       // 960 startDomain
	{Rule: 13, Edges: []Edge{{Kind: Accept, Target: 964, Set: 19}}},                                                                           // 961 startAt
	{Rule: 13, Edges: []Edge{{Kind: Accept, Target: 965, Set: 20}}},                                                                           // 962 startAt
	{Rule: 13, Edges: []Edge{{Kind: Call, Target: 965, Callee: 14}}},                                                                          // 963 startAt
	{Rule: 13, Edges: []Edge{{Kind: Step, Target: 962}, {Kind: Step, Target: 963}}},                                                           // 964 startAt
	{Rule: 13, Edges: []Edge{{Kind: Step, Target: 967}}},                                                                                      // 965 startAt
	{Rule: 13, Edges: []Edge{{Kind: Call, Target: 968, Callee: 15}}},                                                                          // 966 startAt
	{Rule: 13, Edges: []Edge{{Kind: Step, Target: 966}, {Kind: Step, Target: 968}}},                                                           // 967 startAt
	{Rule: 13, Edges: []Edge{{Kind: Step, Target: 27}}},                                                                                       // 968 startAt
	{Rule: 14, Edges: []Edge{{Kind: Accept, Target: 972, Set: 21}}},                                                                           // 969 instant
	{Rule: 14, Edges: []Edge{{Kind: Call, Target: 972, Callee: 373}}},                                                                         // 970 instant
	{Rule: 14, Edges: []Edge{{Kind: Step, Target: 969}, {Kind: Step, Target: 970}}},                                                           // 971 instant
	{Rule: 14, Edges: []Edge{{Kind: Step, Target: 29}}},                                                                                       // 972 instant
	{Rule: 15, Edges: []Edge{{Kind: Accept, Target: 974, Set: 22}}},                                                                           // 973 timeRate
	{Rule: 15, Edges: []Edge{{Kind: Accept, Target: 975, Set: 23}}},                                                                           // 974 timeRate
	{Rule: 15, Edges: []Edge{{Kind: Accept, Target: 976, Set: 24}}},                                                                           // 975 timeRate
	{Rule: 15, Edges: []Edge{{Kind: Step, Target: 31}}},                                                                                       // 976 timeRate
	{Rule: 16, Edges: []Edge{{Kind: Accept, Target: 978, Set: 25}}},                                                                           // 977 stopDomain
	{Rule: 16, Edges: []Edge{{Kind: Step, Target: 33}}},                                                                                       // 978 stopDomain
	{Rule: 17, Edges: []Edge{{Kind: Accept, Target: 980, Set: 26}}},                                                                           // 979 createUser
	{Rule: 17, Edges: []Edge{{Kind: Call, Target: 981, Callee: 374}}},                                                                         // 980 createUser
	{Rule: 17, Edges: []Edge{{Kind: Accept, Target: 982, Set: 6}}},                                                                            // 981 createUser
	{Rule: 17, Edges: []Edge{{Kind: Accept, Target: 983, Set: 27}}},                                                                           // 982 createUser
	{Rule: 17, Edges: []Edge{{Kind: Accept, Target: 984, Set: 21}}},                                                                           // 983 createUser
	{Rule: 17, Edges: []Edge{{Kind: Step, Target: 35}}},                                                                                       // 984 createUser
	{Rule: 18, Edges: []Edge{{Kind: Accept, Target: 986, Set: 26}}},                                                                           // 985 alterUser
	{Rule: 18, Edges: []Edge{{Kind: Call, Target: 987, Callee: 407}}},                                                                         // 986 alterUser
	{Rule: 18, Edges: []Edge{{Kind: Accept, Target: 988, Set: 16}}},                                                                           // 987 alterUser
	{Rule: 18, Edges: []Edge{{Kind: Accept, Target: 989, Set: 27}}},                                                                           // 988 alterUser
	{Rule: 18, Edges: []Edge{{Kind: Accept, Target: 990, Set: 21}}},                                                                           // 989 alterUser
	{Rule: 18, Edges: []Edge{{Kind: Step, Target: 37}}},                                                                                       // 990 alterUser
	{Rule: 19, Edges: []Edge{{Kind: Accept, Target: 993, Set: 4}}},                                                                            // 991 dropDomain
	{Rule: 19, Edges: []Edge{{Kind: Call, Target: 994, Callee: 159}}},                                                                         // 992 dropDomain
	{Rule: 19, Edges: []Edge{{Kind: Step, Target: 992}, {Kind: Step, Target: 994}}},                                                           // 993 dropDomain
	{Rule: 19, Edges: []Edge{{Kind: Step, Target: 995}}},                                                                                      // 994 dropDomain
	{Rule: 19, Edges: []Edge{{Kind: Call, Target: 996, Callee: 406}}},                                                                         // 995 dropDomain
	{Rule: 19, Edges: []Edge{{Kind: Step, Target: 39}}},                                                                                       // 996 dropDomain
	{Rule: 20, Edges: []Edge{{Kind: Accept, Target: 999, Set: 26}}},                                                                           // 997 dropUser
	{Rule: 20, Edges: []Edge{{Kind: Call, Target: 1000, Callee: 159}}},                                                                        // 998 dropUser
	{Rule: 20, Edges: []Edge{{Kind: Step, Target: 998}, {Kind: Step, Target: 1000}}},                                                          // 999 dropUser
	{Rule: 20, Edges: []Edge{{Kind: Step, Target: 1001}}},                                                                                     // 1000 dropUser
	{Rule: 20, Edges: []Edge{{Kind: Call, Target: 1002, Callee: 407}}},                                                                        // 1001 dropUser
	{Rule: 20, Edges: []Edge{{Kind: Step, Target: 41}}},                                                                                       // 1002 dropUser
	{Rule: 21, Edges: []Edge{{Kind: Accept, Target: 1004, Set: 28}}},                                                                          // 1003 grant
	{Rule: 21, Edges: []Edge{{Kind: Call, Target: 1005, Callee: 23}}},                                                                         // 1004 grant
	{Rule: 21, Edges: []Edge{{Kind: Accept, Target: 1006, Set: 29}}},                                                                          // 1005 grant
	{Rule: 21, Edges: []Edge{{Kind: Call, Target: 1007, Callee: 407}}},                                                                        // 1006 grant
	{Rule: 21, Edges: []Edge{{Kind: Step, Target: 43}}},                                                                                       // 1007 grant
	{Rule: 22, Edges: []Edge{{Kind: Accept, Target: 1009, Set: 30}}},                                                                          // 1008 revoke
	{Rule: 22, Edges: []Edge{{Kind: Call, Target: 1010, Callee: 23}}},                                                                         // 1009 revoke
	{Rule: 22, Edges: []Edge{{Kind: Accept, Target: 1011, Set: 31}}},                                                                          // 1010 revoke
	{Rule: 22, Edges: []Edge{{Kind: Call, Target: 1012, Callee: 407}}},                                                                        // 1011 revoke
	{Rule: 22, Edges: []Edge{{Kind: Step, Target: 45}}},                                                                                       // 1012 revoke
	{Rule: 23, Edges: []Edge{{Kind: Accept, Target: 1014, Set: 32}}},                                                                          // 1013 scopedRight
	{Rule: 23, Edges: []Edge{{Kind: Accept, Target: 1018, Set: 33}}},                                                                          // 1014 scopedRight
	{Rule: 23, Edges: []Edge{{Kind: Accept, Target: 1019, Set: 34}}},                                                                          // 1015 scopedRight
	{Rule: 23, Edges: []Edge{{Kind: Accept, Target: 1017, Set: 4}}},                                                                           // 1016 scopedRight
	{Rule: 23, Edges: []Edge{{Kind: Call, Target: 1019, Callee: 406}}},                                                                        // 1017 scopedRight
	{Rule: 23, Edges: []Edge{{Kind: Step, Target: 1015}, {Kind: Step, Target: 1016}}},                                                         // 1018 scopedRight
	{Rule: 23, Edges: []Edge{{Kind: Step, Target: 47}}},                                                                                       // 1019 scopedRight
	{Rule: 24, Edges: []Edge{{Kind: Accept, Target: 1022, Set: 35}}},                                                                          // 1020 showGrants
	{Rule: 24, Edges: []Edge{{Kind: Call, Target: 1023, Callee: 27}}},                                                                         // 1021 showGrants
	{Rule: 24, Edges: []Edge{{Kind: Step, Target: 1021}, {Kind: Step, Target: 1023}}},                                                         // 1022 showGrants
	{Rule: 24, Edges: []Edge{{Kind: Step, Target: 49}}},                                                                                       // 1023 showGrants
	{Rule: 25, Edges: []Edge{{Kind: Accept, Target: 1025, Set: 36}}},                                                                          // 1024 createToken
	{Rule: 25, Edges: []Edge{{Kind: Call, Target: 1027, Callee: 374}}},                                                                        // 1025 createToken
	{Rule: 25, Edges: []Edge{{Kind: Call, Target: 1028, Callee: 27}}},                                                                         // 1026 createToken
	{Rule: 25, Edges: []Edge{{Kind: Step, Target: 1026}, {Kind: Step, Target: 1028}}},                                                         // 1027 createToken
	{Rule: 25, Edges: []Edge{{Kind: Step, Target: 1029}}},                                                                                     // 1028 createToken
	{Rule: 25, Edges: []Edge{{Kind: Accept, Target: 1030, Set: 37}}},                                                                          // 1029 createToken
	{Rule: 25, Edges: []Edge{{Kind: Accept, Target: 1031, Set: 38}}},                                                                          // 1030 createToken
	{Rule: 25, Edges: []Edge{{Kind: Call, Target: 1032, Callee: 164}}},                                                                        // 1031 createToken
	{Rule: 25, Edges: []Edge{{Kind: Step, Target: 51}}},                                                                                       // 1032 createToken
	{Rule: 26, Edges: []Edge{{Kind: Accept, Target: 1035, Set: 36}}},                                                                          // 1033 dropToken
	{Rule: 26, Edges: []Edge{{Kind: Call, Target: 1036, Callee: 159}}},                                                                        // 1034 dropToken
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 1034}, {Kind: Step, Target: 1036}}},                                                         // 1035 dropToken
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 1037}}},                                                                                     // 1036 dropToken
	{Rule: 26, Edges: []Edge{{Kind: Call, Target: 1039, Callee: 408}}},                                                                        // 1037 dropToken
	{Rule: 26, Edges: []Edge{{Kind: Call, Target: 1040, Callee: 27}}},                                                                         // 1038 dropToken
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 1038}, {Kind: Step, Target: 1040}}},                                                         // 1039 dropToken
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 53}}},                                                                                       // 1040 dropToken
	{Rule: 27, Edges: []Edge{{Kind: Accept, Target: 1042, Set: 39}}},                                                                          // 1041 forUser
	{Rule: 27, Edges: []Edge{{Kind: Call, Target: 1043, Callee: 407}}},                                                                        // 1042 forUser
	{Rule: 27, Edges: []Edge{{Kind: Step, Target: 55}}},                                                                                       // 1043 forUser
	{Rule: 28, Edges: []Edge{{Kind: Accept, Target: 1045, Set: 40}}},                                                                          // 1044 createSchema
	{Rule: 28, Edges: []Edge{{Kind: Call, Target: 1046, Callee: 374}}},                                                                        // 1045 createSchema
	{Rule: 28, Edges: []Edge{{Kind: Call, Target: 1047, Callee: 29}}},                                                                         // 1046 createSchema
	{Rule: 28, Edges: []Edge{{Kind: Step, Target: 57}}},                                                                                       // 1047 createSchema
	{Rule: 29, Edges: []Edge{{Kind: Accept, Target: 1049, Set: 41}}},                                                                          // 1048 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Call, Target: 1054, Callee: 30}}},                                                                         // 1049 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Accept, Target: 1051, Set: 42}}},                                                                          // 1050 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Call, Target: 1053, Callee: 30}}},                                                                         // 1051 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 1050}}},                                                                                     // 1052 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 1056}}},                                                                                     // 1053 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 1052}, {Kind: Step, Target: 1055}}},                                                         // 1054 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 1058}}},                                                                                     // 1055 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 1054}}},                                                                                     // 1056 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Accept, Target: 1059, Set: 42}}},                                                                          // 1057 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 1057}, {Kind: Step, Target: 1059}}},                                                         // 1058 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 1060}}},                                                                                     // 1059 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Accept, Target: 1061, Set: 43}}},                                                                          // 1060 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 59}}},                                                                                       // 1061 fieldList
	{Rule: 30, Edges: []Edge{{Kind: Call, Target: 1063, Callee: 376}}},                                                                        // 1062 schemaField
	{Rule: 30, Edges: []Edge{{Kind: Call, Target: 1064, Callee: 32}}},                                                                         // 1063 schemaField
	{Rule: 30, Edges: []Edge{{Kind: Call, Target: 1065, Callee: 31}}},                                                                         // 1064 schemaField
	{Rule: 30, Edges: []Edge{{Kind: Step, Target: 61}}},                                                                                       // 1065 schemaField
	{Rule: 31, Edges: []Edge{{Kind: Accept, Target: 1068, Set: 44}}},                                                                          // 1066 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Accept, Target: 1069, Set: 45}}},                                                                          // 1067 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 1067}, {Kind: Step, Target: 1069}}},                                                         // 1068 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 1076}}},                                                                                     // 1069 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Accept, Target: 1072, Set: 45}}},                                                                          // 1070 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Accept, Target: 1073, Set: 44}}},                                                                          // 1071 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 1071}, {Kind: Step, Target: 1073}}},                                                         // 1072 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 1076}}},                                                                                     // 1073 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 1076}}},                                                                                     // 1074 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 1066}, {Kind: Step, Target: 1070}, {Kind: Step, Target: 1074}}},                             // 1075 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 63}}},                                                                                       // 1076 fieldModifiers
	{Rule: 32, Edges: []Edge{{Kind: Call, Target: 1095, Callee: 33}}},                                                                         // 1077 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Accept, Target: 1079, Set: 46}}},                                                                          // 1078 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Accept, Target: 1080, Set: 47}}},                                                                          // 1079 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Call, Target: 1083, Callee: 32}}},                                                                         // 1080 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Accept, Target: 1082, Set: 42}}},                                                                          // 1081 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Call, Target: 1084, Callee: 34}}},                                                                         // 1082 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1081}}},                                                                                     // 1083 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1085}}},                                                                                     // 1084 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1083}, {Kind: Step, Target: 1086}}},                                                         // 1085 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1087}}},                                                                                     // 1086 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Accept, Target: 1088, Set: 48}}},                                                                          // 1087 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1095}}},                                                                                     // 1088 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Accept, Target: 1090, Set: 49}}},                                                                          // 1089 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Accept, Target: 1091, Set: 47}}},                                                                          // 1090 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Call, Target: 1092, Callee: 32}}},                                                                         // 1091 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Accept, Target: 1093, Set: 48}}},                                                                          // 1092 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1095}}},                                                                                     // 1093 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1077}, {Kind: Step, Target: 1078}, {Kind: Step, Target: 1089}}},                             // 1094 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 65}}},                                                                                       // 1095 nervixType
	{Rule: 33, Edges: []Edge{{Kind: Accept, Target: 1097, Set: 50}}},                                                                          // 1096 scalarType
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 67}}},                                                                                       // 1097 scalarType
	{Rule: 34, Edges: []Edge{{Kind: Accept, Target: 1099, Set: 24}}},                                                                          // 1098 dimension
	{Rule: 34, Edges: []Edge{{Kind: Step, Target: 69}}},                                                                                       // 1099 dimension
	{Rule: 35, Edges: []Edge{{Kind: Accept, Target: 1101, Set: 40}}},                                                                          // 1100 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Call, Target: 1102, Callee: 378}}},                                                                        // 1101 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Call, Target: 1107, Callee: 36}}},                                                                         // 1102 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Accept, Target: 1104, Set: 42}}},                                                                          // 1103 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Call, Target: 1106, Callee: 36}}},                                                                         // 1104 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1103}}},                                                                                     // 1105 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1109}}},                                                                                     // 1106 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1105}, {Kind: Step, Target: 1108}}},                                                         // 1107 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1111}}},                                                                                     // 1108 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1107}}},                                                                                     // 1109 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Accept, Target: 1112, Set: 42}}},                                                                          // 1110 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1110}, {Kind: Step, Target: 1112}}},                                                         // 1111 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 71}}},                                                                                       // 1112 alterSchema
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1114, Set: 51}}},                                                                          // 1113 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1115, Set: 52}}},                                                                          // 1114 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1136, Callee: 30}}},                                                                         // 1115 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1117, Set: 53}}},                                                                          // 1116 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1118, Set: 52}}},                                                                          // 1117 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1136, Callee: 377}}},                                                                        // 1118 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1120, Set: 54}}},                                                                          // 1119 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1121, Set: 52}}},                                                                          // 1120 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1122, Callee: 377}}},                                                                        // 1121 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1123, Set: 29}}},                                                                          // 1122 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1124, Callee: 376}}},                                                                        // 1123 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1136}}},                                                                                     // 1124 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1126, Set: 2}}},                                                                           // 1125 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1127, Set: 52}}},                                                                          // 1126 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1133, Callee: 377}}},                                                                        // 1127 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1129, Set: 16}}},                                                                          // 1128 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1130, Set: 55}}},                                                                          // 1129 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1134, Callee: 32}}},                                                                         // 1130 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1132, Set: 56}}},                                                                          // 1131 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1134, Set: 57}}},                                                                          // 1132 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1128}, {Kind: Step, Target: 1131}}},                                                         // 1133 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1136}}},                                                                                     // 1134 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1113}, {Kind: Step, Target: 1116}, {Kind: Step, Target: 1119}, {Kind: Step, Target: 1125}}}, // 1135 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 73}}},                                                                                       // 1136 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1174, Set: 58}}},                                                                          // 1137 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1139, Set: 59}}},                                                                          // 1138 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1140, Set: 40}}},                                                                          // 1139 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1141, Callee: 374}}},                                                                        // 1140 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1142, Callee: 38}}},                                                                         // 1141 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1143, Set: 41}}},                                                                          // 1142 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1148, Callee: 39}}},                                                                         // 1143 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1145, Set: 42}}},                                                                          // 1144 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1147, Callee: 39}}},                                                                         // 1145 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1144}}},                                                                                     // 1146 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1150}}},                                                                                     // 1147 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1146}, {Kind: Step, Target: 1149}}},                                                         // 1148 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1152}}},                                                                                     // 1149 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1148}}},                                                                                     // 1150 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1153, Set: 42}}},                                                                          // 1151 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1151}, {Kind: Step, Target: 1153}}},                                                         // 1152 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1154}}},                                                                                     // 1153 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1155, Set: 43}}},                                                                          // 1154 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1175}}},                                                                                     // 1155 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1157, Set: 60}}},                                                                          // 1156 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1158, Set: 40}}},                                                                          // 1157 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1159, Callee: 374}}},                                                                        // 1158 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1160, Callee: 38}}},                                                                         // 1159 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1161, Set: 41}}},                                                                          // 1160 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1166, Callee: 42}}},                                                                         // 1161 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1163, Set: 42}}},                                                                          // 1162 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1165, Callee: 42}}},                                                                         // 1163 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1162}}},                                                                                     // 1164 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1168}}},                                                                                     // 1165 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1164}, {Kind: Step, Target: 1167}}},                                                         // 1166 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1170}}},                                                                                     // 1167 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1166}}},                                                                                     // 1168 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1171, Set: 42}}},                                                                          // 1169 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1169}, {Kind: Step, Target: 1171}}},                                                         // 1170 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1172}}},                                                                                     // 1171 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1173, Set: 43}}},                                                                          // 1172 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1175}}},                                                                                     // 1173 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1138}, {Kind: Step, Target: 1156}}},                                                         // 1174 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 75}}},                                                                                       // 1175 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Accept, Target: 1177, Set: 61}}},                                                                          // 1176 wireMode
	{Rule: 38, Edges: []Edge{{Kind: Accept, Target: 1178, Set: 62}}},                                                                          // 1177 wireMode
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 77}}},                                                                                       // 1178 wireMode
	{Rule: 39, Edges: []Edge{{Kind: Call, Target: 1180, Callee: 376}}},                                                                        // 1179 jsonField
	{Rule: 39, Edges: []Edge{{Kind: Call, Target: 1182, Callee: 41}}},                                                                         // 1180 jsonField
	{Rule: 39, Edges: []Edge{{Kind: Accept, Target: 1183, Set: 44}}},                                                                          // 1181 jsonField
	{Rule: 39, Edges: []Edge{{Kind: Step, Target: 1181}, {Kind: Step, Target: 1183}}},                                                         // 1182 jsonField
	{Rule: 39, Edges: []Edge{{Kind: Step, Target: 1185}}},                                                                                     // 1183 jsonField
	{Rule: 39, Edges: []Edge{{Kind: Call, Target: 1186, Callee: 40}}},                                                                         // 1184 jsonField
	{Rule: 39, Edges: []Edge{{Kind: Step, Target: 1184}, {Kind: Step, Target: 1186}}},                                                         // 1185 jsonField
	{Rule: 39, Edges: []Edge{{Kind: Step, Target: 79}}},                                                                                       // 1186 jsonField
	{Rule: 40, Edges: []Edge{{Kind: Call, Target: 1192, Callee: 43}}},                                                                         // 1187 fieldPlace
	{Rule: 40, Edges: []Edge{{Kind: Accept, Target: 1189, Set: 63}}},                                                                          // 1188 fieldPlace
	{Rule: 40, Edges: []Edge{{Kind: Accept, Target: 1192, Set: 21}}},                                                                          // 1189 fieldPlace
	{Rule: 40, Edges: []Edge{{Kind: Accept, Target: 1192, Set: 64}}},                                                                          // 1190 fieldPlace
	{Rule: 40, Edges: []Edge{{Kind: Step, Target: 1187}, {Kind: Step, Target: 1188}, {Kind: Step, Target: 1190}}},                             // 1191 fieldPlace
	{Rule: 40, Edges: []Edge{{Kind: Step, Target: 81}}},                                                                                       // 1192 fieldPlace
	{Rule: 41, Edges: []Edge{{Kind: Accept, Target: 1194, Set: 65}}},                                                                          // 1193 jsonType
	{Rule: 41, Edges: []Edge{{Kind: Step, Target: 83}}},                                                                                       // 1194 jsonType
	{Rule: 42, Edges: []Edge{{Kind: Call, Target: 1196, Callee: 376}}},                                                                        // 1195 avroField
	{Rule: 42, Edges: []Edge{{Kind: Call, Target: 1198, Callee: 44}}},                                                                         // 1196 avroField
	{Rule: 42, Edges: []Edge{{Kind: Accept, Target: 1199, Set: 44}}},                                                                          // 1197 avroField
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 1197}, {Kind: Step, Target: 1199}}},                                                         // 1198 avroField
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 1201}}},                                                                                     // 1199 avroField
	{Rule: 42, Edges: []Edge{{Kind: Call, Target: 1202, Callee: 43}}},                                                                         // 1200 avroField
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 1200}, {Kind: Step, Target: 1202}}},                                                         // 1201 avroField
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 85}}},                                                                                       // 1202 avroField
	{Rule: 43, Edges: []Edge{{Kind: Accept, Target: 1204, Set: 66}}},                                                                          // 1203 named
	{Rule: 43, Edges: []Edge{{Kind: Accept, Target: 1205, Set: 21}}},                                                                          // 1204 named
	{Rule: 43, Edges: []Edge{{Kind: Step, Target: 87}}},                                                                                       // 1205 named
	{Rule: 44, Edges: []Edge{{Kind: Accept, Target: 1207, Set: 67}}},                                                                          // 1206 avroType
	{Rule: 44, Edges: []Edge{{Kind: Step, Target: 89}}},                                                                                       // 1207 avroType
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1251, Set: 58}}},                                                                          // 1208 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1210, Set: 68}}},                                                                          // 1209 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1211, Set: 40}}},                                                                          // 1210 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1212, Callee: 379}}},                                                                        // 1211 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1217, Callee: 46}}},                                                                         // 1212 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1214, Set: 42}}},                                                                          // 1213 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1216, Callee: 46}}},                                                                         // 1214 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1213}}},                                                                                     // 1215 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1219}}},                                                                                     // 1216 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1215}, {Kind: Step, Target: 1218}}},                                                         // 1217 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1221}}},                                                                                     // 1218 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1217}}},                                                                                     // 1219 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1222, Set: 42}}},                                                                          // 1220 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1220}, {Kind: Step, Target: 1222}}},                                                         // 1221 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1252}}},                                                                                     // 1222 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1224, Set: 69}}},                                                                          // 1223 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1225, Set: 40}}},                                                                          // 1224 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1226, Callee: 380}}},                                                                        // 1225 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1231, Callee: 46}}},                                                                         // 1226 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1228, Set: 42}}},                                                                          // 1227 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1230, Callee: 46}}},                                                                         // 1228 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1227}}},                                                                                     // 1229 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1233}}},                                                                                     // 1230 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1229}, {Kind: Step, Target: 1232}}},                                                         // 1231 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1235}}},                                                                                     // 1232 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1231}}},                                                                                     // 1233 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1236, Set: 42}}},                                                                          // 1234 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1234}, {Kind: Step, Target: 1236}}},                                                         // 1235 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1252}}},                                                                                     // 1236 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1238, Set: 60}}},                                                                          // 1237 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1239, Set: 40}}},                                                                          // 1238 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1240, Callee: 381}}},                                                                        // 1239 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1245, Callee: 47}}},                                                                         // 1240 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1242, Set: 42}}},                                                                          // 1241 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1244, Callee: 47}}},                                                                         // 1242 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1241}}},                                                                                     // 1243 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1247}}},                                                                                     // 1244 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1243}, {Kind: Step, Target: 1246}}},                                                         // 1245 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1249}}},                                                                                     // 1246 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1245}}},                                                                                     // 1247 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1250, Set: 42}}},                                                                          // 1248 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1248}, {Kind: Step, Target: 1250}}},                                                         // 1249 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1252}}},                                                                                     // 1250 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1209}, {Kind: Step, Target: 1223}, {Kind: Step, Target: 1237}}},                             // 1251 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 91}}},                                                                                       // 1252 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Call, Target: 1265, Callee: 48}}},                                                                         // 1253 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1255, Set: 51}}},                                                                          // 1254 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1256, Set: 52}}},                                                                          // 1255 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Call, Target: 1265, Callee: 39}}},                                                                         // 1256 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1258, Set: 2}}},                                                                           // 1257 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1259, Set: 52}}},                                                                          // 1258 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Call, Target: 1260, Callee: 377}}},                                                                        // 1259 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1261, Set: 16}}},                                                                          // 1260 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1262, Set: 55}}},                                                                          // 1261 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Call, Target: 1263, Callee: 41}}},                                                                         // 1262 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1265}}},                                                                                     // 1263 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1253}, {Kind: Step, Target: 1254}, {Kind: Step, Target: 1257}}},                             // 1264 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 93}}},                                                                                       // 1265 jsonWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Call, Target: 1278, Callee: 48}}},                                                                         // 1266 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1268, Set: 51}}},                                                                          // 1267 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1269, Set: 52}}},                                                                          // 1268 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Call, Target: 1278, Callee: 42}}},                                                                         // 1269 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1271, Set: 2}}},                                                                           // 1270 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1272, Set: 52}}},                                                                          // 1271 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Call, Target: 1273, Callee: 377}}},                                                                        // 1272 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1274, Set: 16}}},                                                                          // 1273 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1275, Set: 55}}},                                                                          // 1274 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Call, Target: 1276, Callee: 44}}},                                                                         // 1275 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Step, Target: 1278}}},                                                                                     // 1276 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Step, Target: 1266}, {Kind: Step, Target: 1267}, {Kind: Step, Target: 1270}}},                             // 1277 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Step, Target: 95}}},                                                                                       // 1278 avroWireOperation
	{Rule: 48, Edges: []Edge{{Kind: Call, Target: 1301, Callee: 38}}},                                                                         // 1279 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1281, Set: 53}}},                                                                          // 1280 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1282, Set: 52}}},                                                                          // 1281 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Call, Target: 1301, Callee: 377}}},                                                                        // 1282 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1284, Set: 54}}},                                                                          // 1283 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1285, Set: 52}}},                                                                          // 1284 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Call, Target: 1286, Callee: 377}}},                                                                        // 1285 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1287, Set: 29}}},                                                                          // 1286 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Call, Target: 1288, Callee: 376}}},                                                                        // 1287 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 1301}}},                                                                                     // 1288 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1290, Set: 2}}},                                                                           // 1289 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1291, Set: 52}}},                                                                          // 1290 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Call, Target: 1298, Callee: 377}}},                                                                        // 1291 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1293, Set: 56}}},                                                                          // 1292 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1299, Set: 44}}},                                                                          // 1293 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1295, Set: 16}}},                                                                          // 1294 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Call, Target: 1299, Callee: 43}}},                                                                         // 1295 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1297, Set: 53}}},                                                                          // 1296 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1299, Set: 66}}},                                                                          // 1297 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 1292}, {Kind: Step, Target: 1294}, {Kind: Step, Target: 1296}}},                             // 1298 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 1301}}},                                                                                     // 1299 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 1279}, {Kind: Step, Target: 1280}, {Kind: Step, Target: 1283}, {Kind: Step, Target: 1289}}}, // 1300 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 97}}},                                                                                       // 1301 wireOperation
	{Rule: 49, Edges: []Edge{{Kind: Accept, Target: 1303, Set: 70}}},                                                                          // 1302 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1304, Callee: 374}}},                                                                        // 1303 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Accept, Target: 1312, Set: 31}}},                                                                          // 1304 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1313, Callee: 50}}},                                                                         // 1305 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1313, Callee: 51}}},                                                                         // 1306 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1313, Callee: 52}}},                                                                         // 1307 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1313, Callee: 53}}},                                                                         // 1308 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1313, Callee: 54}}},                                                                         // 1309 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1313, Callee: 55}}},                                                                         // 1310 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1313, Callee: 56}}},                                                                         // 1311 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Step, Target: 1305}, {Kind: Step, Target: 1306}, {Kind: Step, Target: 1307}, {Kind: Step, Target: 1308}, {Kind: Step, Target: 1309}, {Kind: Step, Target: 1310}, {Kind: Step, Target: 1311}}}, // 1312 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Step, Target: 99}}},                                                           // 1313 createCodec
	{Rule: 50, Edges: []Edge{{Kind: Accept, Target: 1315, Set: 58}}},                                              // 1314 jsonCodec
	{Rule: 50, Edges: []Edge{{Kind: Accept, Target: 1316, Set: 68}}},                                              // 1315 jsonCodec
	{Rule: 50, Edges: []Edge{{Kind: Accept, Target: 1317, Set: 40}}},                                              // 1316 jsonCodec
	{Rule: 50, Edges: []Edge{{Kind: Call, Target: 1318, Callee: 379}}},                                            // 1317 jsonCodec
	{Rule: 50, Edges: []Edge{{Kind: Accept, Target: 1319, Set: 29}}},                                              // 1318 jsonCodec
	{Rule: 50, Edges: []Edge{{Kind: Accept, Target: 1320, Set: 40}}},                                              // 1319 jsonCodec
	{Rule: 50, Edges: []Edge{{Kind: Call, Target: 1322, Callee: 378}}},                                            // 1320 jsonCodec
	{Rule: 50, Edges: []Edge{{Kind: Call, Target: 1323, Callee: 62}}},                                             // 1321 jsonCodec
	{Rule: 50, Edges: []Edge{{Kind: Step, Target: 1321}, {Kind: Step, Target: 1323}}},                             // 1322 jsonCodec
	{Rule: 50, Edges: []Edge{{Kind: Step, Target: 101}}},                                                          // 1323 jsonCodec
	{Rule: 51, Edges: []Edge{{Kind: Accept, Target: 1325, Set: 58}}},                                              // 1324 cborCodec
	{Rule: 51, Edges: []Edge{{Kind: Accept, Target: 1326, Set: 69}}},                                              // 1325 cborCodec
	{Rule: 51, Edges: []Edge{{Kind: Accept, Target: 1327, Set: 40}}},                                              // 1326 cborCodec
	{Rule: 51, Edges: []Edge{{Kind: Call, Target: 1328, Callee: 380}}},                                            // 1327 cborCodec
	{Rule: 51, Edges: []Edge{{Kind: Accept, Target: 1329, Set: 29}}},                                              // 1328 cborCodec
	{Rule: 51, Edges: []Edge{{Kind: Accept, Target: 1330, Set: 40}}},                                              // 1329 cborCodec
	{Rule: 51, Edges: []Edge{{Kind: Call, Target: 1332, Callee: 378}}},                                            // 1330 cborCodec
	{Rule: 51, Edges: []Edge{{Kind: Call, Target: 1333, Callee: 62}}},                                             // 1331 cborCodec
	{Rule: 51, Edges: []Edge{{Kind: Step, Target: 1331}, {Kind: Step, Target: 1333}}},                             // 1332 cborCodec
	{Rule: 51, Edges: []Edge{{Kind: Step, Target: 103}}},                                                          // 1333 cborCodec
	{Rule: 52, Edges: []Edge{{Kind: Accept, Target: 1335, Set: 58}}},                                              // 1334 avroCodec
	{Rule: 52, Edges: []Edge{{Kind: Accept, Target: 1336, Set: 60}}},                                              // 1335 avroCodec
	{Rule: 52, Edges: []Edge{{Kind: Accept, Target: 1337, Set: 40}}},                                              // 1336 avroCodec
	{Rule: 52, Edges: []Edge{{Kind: Call, Target: 1338, Callee: 381}}},                                            // 1337 avroCodec
	{Rule: 52, Edges: []Edge{{Kind: Accept, Target: 1339, Set: 29}}},                                              // 1338 avroCodec
	{Rule: 52, Edges: []Edge{{Kind: Accept, Target: 1340, Set: 40}}},                                              // 1339 avroCodec
	{Rule: 52, Edges: []Edge{{Kind: Call, Target: 1342, Callee: 378}}},                                            // 1340 avroCodec
	{Rule: 52, Edges: []Edge{{Kind: Call, Target: 1343, Callee: 62}}},                                             // 1341 avroCodec
	{Rule: 52, Edges: []Edge{{Kind: Step, Target: 1341}, {Kind: Step, Target: 1343}}},                             // 1342 avroCodec
	{Rule: 52, Edges: []Edge{{Kind: Step, Target: 105}}},                                                          // 1343 avroCodec
	{Rule: 53, Edges: []Edge{{Kind: Accept, Target: 1345, Set: 71}}},                                              // 1344 jaqCodec
	{Rule: 53, Edges: []Edge{{Kind: Accept, Target: 1346, Set: 29}}},                                              // 1345 jaqCodec
	{Rule: 53, Edges: []Edge{{Kind: Accept, Target: 1347, Set: 40}}},                                              // 1346 jaqCodec
	{Rule: 53, Edges: []Edge{{Kind: Call, Target: 1348, Callee: 378}}},                                            // 1347 jaqCodec
	{Rule: 53, Edges: []Edge{{Kind: Call, Target: 1350, Callee: 58}}},                                             // 1348 jaqCodec
	{Rule: 53, Edges: []Edge{{Kind: Call, Target: 1351, Callee: 62}}},                                             // 1349 jaqCodec
	{Rule: 53, Edges: []Edge{{Kind: Step, Target: 1349}, {Kind: Step, Target: 1351}}},                             // 1350 jaqCodec
	{Rule: 53, Edges: []Edge{{Kind: Step, Target: 107}}},                                                          // 1351 jaqCodec
	{Rule: 54, Edges: []Edge{{Kind: Accept, Target: 1353, Set: 72}}},                                              // 1352 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Accept, Target: 1354, Set: 73}}},                                              // 1353 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Call, Target: 1355, Callee: 170}}},                                            // 1354 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Call, Target: 1356, Callee: 175}}},                                            // 1355 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Accept, Target: 1357, Set: 74}}},                                              // 1356 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Accept, Target: 1358, Set: 21}}},                                              // 1357 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Accept, Target: 1359, Set: 29}}},                                              // 1358 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Accept, Target: 1360, Set: 40}}},                                              // 1359 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Call, Target: 1361, Callee: 378}}},                                            // 1360 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Call, Target: 1363, Callee: 58}}},                                             // 1361 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Call, Target: 1364, Callee: 62}}},                                             // 1362 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Step, Target: 1362}, {Kind: Step, Target: 1364}}},                             // 1363 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Step, Target: 109}}},                                                          // 1364 protobufCodec
	{Rule: 55, Edges: []Edge{{Kind: Accept, Target: 1366, Set: 75}}},                                              // 1365 syslogCodec
	{Rule: 55, Edges: []Edge{{Kind: Accept, Target: 1367, Set: 29}}},                                              // 1366 syslogCodec
	{Rule: 55, Edges: []Edge{{Kind: Accept, Target: 1368, Set: 40}}},                                              // 1367 syslogCodec
	{Rule: 55, Edges: []Edge{{Kind: Call, Target: 1369, Callee: 378}}},                                            // 1368 syslogCodec
	{Rule: 55, Edges: []Edge{{Kind: Step, Target: 111}}},                                                          // 1369 syslogCodec
	{Rule: 56, Edges: []Edge{{Kind: Call, Target: 1371, Callee: 57}}},                                             // 1370 textCodec
	{Rule: 56, Edges: []Edge{{Kind: Accept, Target: 1372, Set: 29}}},                                              // 1371 textCodec
	{Rule: 56, Edges: []Edge{{Kind: Accept, Target: 1373, Set: 40}}},                                              // 1372 textCodec
	{Rule: 56, Edges: []Edge{{Kind: Call, Target: 1375, Callee: 378}}},                                            // 1373 textCodec
	{Rule: 56, Edges: []Edge{{Kind: Call, Target: 1376, Callee: 62}}},                                             // 1374 textCodec
	{Rule: 56, Edges: []Edge{{Kind: Step, Target: 1374}, {Kind: Step, Target: 1376}}},                             // 1375 textCodec
	{Rule: 56, Edges: []Edge{{Kind: Step, Target: 113}}},                                                          // 1376 textCodec
	{Rule: 57, Edges: []Edge{{Kind: Accept, Target: 1380, Set: 76}}},                                              // 1377 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Accept, Target: 1379, Set: 77}}},                                              // 1378 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Accept, Target: 1381, Set: 21}}},                                              // 1379 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 1378}, {Kind: Step, Target: 1381}}},                             // 1380 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 1384}}},                                                         // 1381 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Accept, Target: 1383, Set: 78}}},                                              // 1382 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Accept, Target: 1385, Set: 79}}},                                              // 1383 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 1382}, {Kind: Step, Target: 1385}}},                             // 1384 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 1389}}},                                                         // 1385 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Accept, Target: 1389, Set: 80}}},                                              // 1386 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Accept, Target: 1389, Set: 81}}},                                              // 1387 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 1377}, {Kind: Step, Target: 1386}, {Kind: Step, Target: 1387}}}, // 1388 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 115}}},                                                          // 1389 textFormat
	{Rule: 58, Edges: []Edge{{Kind: Accept, Target: 1391, Set: 6}}},                                               // 1390 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Accept, Target: 1392, Set: 82}}},                                              // 1391 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Accept, Target: 1398, Set: 83}}},                                              // 1392 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Call, Target: 1395, Callee: 59}}},                                             // 1393 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Call, Target: 1396, Callee: 60}}},                                             // 1394 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 1394}, {Kind: Step, Target: 1396}}},                             // 1395 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 1399}}},                                                         // 1396 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Call, Target: 1399, Callee: 60}}},                                             // 1397 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 1393}, {Kind: Step, Target: 1397}}},                             // 1398 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 1401}}},                                                         // 1399 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Call, Target: 1402, Callee: 61}}},                                             // 1400 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 1400}, {Kind: Step, Target: 1402}}},                             // 1401 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 117}}},                                                          // 1402 codecJaq
	{Rule: 59, Edges: []Edge{{Kind: Accept, Target: 1404, Set: 33}}},                                              // 1403 onIngestion
	{Rule: 59, Edges: []Edge{{Kind: Accept, Target: 1405, Set: 84}}},                                              // 1404 onIngestion
	{Rule: 59, Edges: []Edge{{Kind: Accept, Target: 1406, Set: 21}}},                                              // 1405 onIngestion
	{Rule: 59, Edges: []Edge{{Kind: Step, Target: 119}}},                                                          // 1406 onIngestion
	{Rule: 60, Edges: []Edge{{Kind: Accept, Target: 1408, Set: 33}}},                                              // 1407 onEmitting
	{Rule: 60, Edges: []Edge{{Kind: Accept, Target: 1409, Set: 85}}},                                              // 1408 onEmitting
	{Rule: 60, Edges: []Edge{{Kind: Accept, Target: 1410, Set: 21}}},                                              // 1409 onEmitting
	{Rule: 60, Edges: []Edge{{Kind: Step, Target: 121}}},                                                          // 1410 onEmitting
	{Rule: 61, Edges: []Edge{{Kind: Accept, Target: 1412, Set: 86}}},                                              // 1411 jaqFuel
	{Rule: 61, Edges: []Edge{{Kind: Accept, Target: 1413, Set: 87}}},                                              // 1412 jaqFuel
	{Rule: 61, Edges: []Edge{{Kind: Call, Target: 1414, Callee: 162}}},                                            // 1413 jaqFuel
	{Rule: 61, Edges: []Edge{{Kind: Step, Target: 123}}},                                                          // 1414 jaqFuel
	{Rule: 62, Edges: []Edge{{Kind: Accept, Target: 1416, Set: 88}}},                                              // 1415 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Call, Target: 1421, Callee: 63}}},                                             // 1416 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Accept, Target: 1418, Set: 42}}},                                              // 1417 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Call, Target: 1420, Callee: 63}}},                                             // 1418 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 1417}}},                                                         // 1419 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 1423}}},                                                         // 1420 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 1419}, {Kind: Step, Target: 1422}}},                             // 1421 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 1425}}},                                                         // 1422 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 1421}}},                                                         // 1423 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Accept, Target: 1426, Set: 42}}},                                              // 1424 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 1424}, {Kind: Step, Target: 1426}}},                             // 1425 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 125}}},                                                          // 1426 codecEncode
	{Rule: 63, Edges: []Edge{{Kind: Call, Target: 1428, Callee: 377}}},                                            // 1427 encodeRule
	{Rule: 63, Edges: []Edge{{Kind: Accept, Target: 1429, Set: 89}}},                                              // 1428 encodeRule
	{Rule: 63, Edges: []Edge{{Kind: Call, Target: 1430, Callee: 64}}},                                             // 1429 encodeRule
	{Rule: 63, Edges: []Edge{{Kind: Step, Target: 127}}},                                                          // 1430 encodeRule
	{Rule: 64, Edges: []Edge{{Kind: Accept, Target: 1438, Set: 90}}},                                              // 1431 fieldEncoding
	{Rule: 64, Edges: []Edge{{Kind: Accept, Target: 1438, Set: 91}}},                                              // 1432 fieldEncoding
	{Rule: 64, Edges: []Edge{{Kind: Accept, Target: 1438, Set: 92}}},                                              // 1433 fieldEncoding
	{Rule: 64, Edges: []Edge{{Kind: Accept, Target: 1438, Set: 93}}},                                              // 1434 fieldEncoding
	{Rule: 64, Edges: []Edge{{Kind: Accept, Target: 1436, Set: 94}}},                                              // 1435 fieldEncoding
	{Rule: 64, Edges: []Edge{{Kind: Call, Target: 1438, Callee: 163}}},                                            // 1436 fieldEncoding
	{Rule: 64, Edges: []Edge{{Kind: Step, Target: 1431}, {Kind: Step, Target: 1432}, {Kind: Step, Target: 1433}, {Kind: Step, Target: 1434}, {Kind: Step, Target: 1435}}}, // 1437 fieldEncoding
	{Rule: 64, Edges: []Edge{{Kind: Step, Target: 129}}},                              // 1438 fieldEncoding
	{Rule: 65, Edges: []Edge{{Kind: Accept, Target: 1440, Set: 95}}},                  // 1439 createResource
	{Rule: 65, Edges: []Edge{{Kind: Call, Target: 1441, Callee: 374}}},                // 1440 createResource
	{Rule: 65, Edges: []Edge{{Kind: Step, Target: 131}}},                              // 1441 createResource
	{Rule: 66, Edges: []Edge{{Kind: Accept, Target: 1444, Set: 95}}},                  // 1442 dropResource
	{Rule: 66, Edges: []Edge{{Kind: Call, Target: 1445, Callee: 159}}},                // 1443 dropResource
	{Rule: 66, Edges: []Edge{{Kind: Step, Target: 1443}, {Kind: Step, Target: 1445}}}, // 1444 dropResource
	{Rule: 66, Edges: []Edge{{Kind: Step, Target: 1446}}},                             // 1445 dropResource
	{Rule: 66, Edges: []Edge{{Kind: Call, Target: 1447, Callee: 383}}},                // 1446 dropResource
	{Rule: 66, Edges: []Edge{{Kind: Step, Target: 133}}},                              // 1447 dropResource
	{Rule: 67, Edges: []Edge{{Kind: Accept, Target: 1449, Set: 96}}},                  // 1448 uploadResource
	{Rule: 67, Edges: []Edge{{Kind: Accept, Target: 1450, Set: 95}}},                  // 1449 uploadResource
	{Rule: 67, Edges: []Edge{{Kind: Call, Target: 1451, Callee: 383}}},                // 1450 uploadResource
	{Rule: 67, Edges: []Edge{{Kind: Accept, Target: 1452, Set: 97}}},                  // 1451 uploadResource
	{Rule: 67, Edges: []Edge{{Kind: Accept, Target: 1453, Set: 21}}},                  // 1452 uploadResource
	{Rule: 67, Edges: []Edge{{Kind: Step, Target: 135}}},                              // 1453 uploadResource
	{Rule: 68, Edges: []Edge{{Kind: Accept, Target: 1455, Set: 98}}},                  // 1454 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Accept, Target: 1456, Set: 95}}},                  // 1455 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Call, Target: 1457, Callee: 383}}},                // 1456 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Accept, Target: 1458, Set: 29}}},                  // 1457 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Call, Target: 1468, Callee: 171}}},                // 1458 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Accept, Target: 1460, Set: 39}}},                  // 1459 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Call, Target: 1465, Callee: 69}}},                 // 1460 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Accept, Target: 1462, Set: 42}}},                  // 1461 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Call, Target: 1464, Callee: 69}}},                 // 1462 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 1461}}},                             // 1463 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 1467}}},                             // 1464 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 1463}, {Kind: Step, Target: 1466}}}, // 1465 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 1469}}},                             // 1466 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 1465}}},                             // 1467 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 1459}, {Kind: Step, Target: 1469}}}, // 1468 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 137}}},                              // 1469 rebindResource
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1471, Set: 99}}},                  // 1470 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1488, Callee: 385}}},                // 1471 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1473, Set: 70}}},                  // 1472 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1488, Callee: 382}}},                // 1473 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1475, Set: 100}}},                 // 1474 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1476, Set: 101}}},                 // 1475 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1488, Callee: 387}}},                // 1476 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1478, Set: 102}}},                 // 1477 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1488, Callee: 398}}},                // 1478 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1480, Set: 103}}},                 // 1479 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1481, Set: 104}}},                 // 1480 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1488, Callee: 399}}},                // 1481 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1483, Set: 105}}},                 // 1482 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1484, Set: 106}}},                 // 1483 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1488, Callee: 403}}},                // 1484 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1486, Set: 107}}},                 // 1485 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1488, Callee: 384}}},                // 1486 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 1470}, {Kind: Step, Target: 1472}, {Kind: Step, Target: 1474}, {Kind: Step, Target: 1477}, {Kind: Step, Target: 1479}, {Kind: Step, Target: 1482}, {Kind: Step, Target: 1485}}}, // 1487 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 139}}},                                                          // 1488 rebindUser
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1490, Set: 99}}},                                              // 1489 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Call, Target: 1491, Callee: 374}}},                                            // 1490 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Call, Target: 1496, Callee: 172}}},                                            // 1491 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1493, Set: 42}}},                                              // 1492 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Call, Target: 1495, Callee: 172}}},                                            // 1493 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 1492}}},                                                         // 1494 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 1498}}},                                                         // 1495 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 1494}, {Kind: Step, Target: 1497}}},                             // 1496 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 1500}}},                                                         // 1497 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 1496}}},                                                         // 1498 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Call, Target: 1501, Callee: 71}}},                                             // 1499 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 1499}, {Kind: Step, Target: 1501}}},                             // 1500 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 141}}},                                                          // 1501 createVhost
	{Rule: 71, Edges: []Edge{{Kind: Accept, Target: 1503, Set: 6}}},                                               // 1502 withTls
	{Rule: 71, Edges: []Edge{{Kind: Accept, Target: 1504, Set: 108}}},                                             // 1503 withTls
	{Rule: 71, Edges: []Edge{{Kind: Call, Target: 1506, Callee: 383}}},                                            // 1504 withTls
	{Rule: 71, Edges: []Edge{{Kind: Call, Target: 1507, Callee: 171}}},                                            // 1505 withTls
	{Rule: 71, Edges: []Edge{{Kind: Step, Target: 1505}, {Kind: Step, Target: 1507}}},                             // 1506 withTls
	{Rule: 71, Edges: []Edge{{Kind: Step, Target: 143}}},                                                          // 1507 withTls
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1509, Set: 109}}},                                             // 1508 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Call, Target: 1510, Callee: 374}}},                                            // 1509 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1511, Set: 33}}},                                              // 1510 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Call, Target: 1512, Callee: 385}}},                                            // 1511 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1513, Set: 63}}},                                              // 1512 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Call, Target: 1514, Callee: 76}}},                                             // 1513 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1520, Set: 55}}},                                              // 1514 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1521, Set: 110}}},                                             // 1515 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1518, Set: 111}}},                                             // 1516 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Call, Target: 1519, Callee: 75}}},                                             // 1517 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 1517}, {Kind: Step, Target: 1519}}},                             // 1518 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 1521}}},                                                         // 1519 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 1515}, {Kind: Step, Target: 1516}}},                             // 1520 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 1523}}},                                                         // 1521 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Call, Target: 1524, Callee: 73}}},                                             // 1522 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 1522}, {Kind: Step, Target: 1524}}},                             // 1523 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 145}}},                                                          // 1524 createEndpoint
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1541, Set: 10}}},                                              // 1525 requirement
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1536, Set: 36}}},                                              // 1526 requirement
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1528, Set: 31}}},                                              // 1527 requirement
	{Rule: 73, Edges: []Edge{{Kind: Call, Target: 1533, Callee: 407}}},                                            // 1528 requirement
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1530, Set: 42}}},                                              // 1529 requirement
	{Rule: 73, Edges: []Edge{{Kind: Call, Target: 1532, Callee: 407}}},                                            // 1530 requirement
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1529}}},                                                         // 1531 requirement
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1535}}},                                                         // 1532 requirement
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1531}, {Kind: Step, Target: 1534}}},                             // 1533 requirement
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1537}}},                                                         // 1534 requirement
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1533}}},                                                         // 1535 requirement
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1527}, {Kind: Step, Target: 1537}}},                             // 1536 requirement
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1542}}},                                                         // 1537 requirement
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1539, Set: 107}}},                                             // 1538 requirement
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1542, Set: 112}}},                                             // 1539 requirement
	{Rule: 73, Edges: []Edge{{Kind: Call, Target: 1542, Callee: 74}}},                                             // 1540 requirement
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1526}, {Kind: Step, Target: 1538}, {Kind: Step, Target: 1540}}}, // 1541 requirement
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 147}}},                                                          // 1542 requirement
	{Rule: 74, Edges: []Edge{{Kind: Accept, Target: 1544, Set: 113}}},                                             // 1543 signature
	{Rule: 74, Edges: []Edge{{Kind: Accept, Target: 1545, Set: 79}}},                                              // 1544 signature
	{Rule: 74, Edges: []Edge{{Kind: Accept, Target: 1546, Set: 21}}},                                              // 1545 signature
	{Rule: 74, Edges: []Edge{{Kind: Accept, Target: 1547, Set: 114}}},                                             // 1546 signature
	{Rule: 74, Edges: []Edge{{Kind: Call, Target: 1548, Callee: 168}}},                                            // 1547 signature
	{Rule: 74, Edges: []Edge{{Kind: Step, Target: 149}}},                                                          // 1548 signature
	{Rule: 75, Edges: []Edge{{Kind: Accept, Target: 1550, Set: 6}}},                                               // 1549 withSignaling
	{Rule: 75, Edges: []Edge{{Kind: Accept, Target: 1551, Set: 100}}},                                             // 1550 withSignaling
	{Rule: 75, Edges: []Edge{{Kind: Accept, Target: 1552, Set: 101}}},                                             // 1551 withSignaling
	{Rule: 75, Edges: []Edge{{Kind: Call, Target: 1553, Callee: 387}}},                                            // 1552 withSignaling
	{Rule: 75, Edges: []Edge{{Kind: Step, Target: 151}}},                                                          // 1553 withSignaling
	{Rule: 76, Edges: []Edge{{Kind: Accept, Target: 1555, Set: 21}}},                                              // 1554 path
	{Rule: 76, Edges: []Edge{{Kind: Step, Target: 153}}},                                                          // 1555 path
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1557, Set: 100}}},                                             // 1556 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1558, Set: 101}}},                                             // 1557 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Call, Target: 1559, Callee: 374}}},                                            // 1558 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1560, Set: 115}}},                                             // 1559 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Call, Target: 1562, Callee: 78}}},                                             // 1560 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Call, Target: 1563, Callee: 81}}},                                             // 1561 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1561}, {Kind: Step, Target: 1563}}},                             // 1562 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1564}}},                                                         // 1563 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1565, Set: 33}}},                                              // 1564 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1568, Set: 116}}},                                             // 1565 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1567, Set: 117}}},                                             // 1566 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1569, Set: 118}}},                                             // 1567 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1566}, {Kind: Step, Target: 1569}}},                             // 1568 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1571}}},                                                         // 1569 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Call, Target: 1572, Callee: 79}}},                                             // 1570 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1570}}},                                                         // 1571 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1573}}},                                                         // 1572 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1571}, {Kind: Step, Target: 1574}}},                             // 1573 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1575}}},                                                         // 1574 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1576, Set: 119}}},                                             // 1575 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Call, Target: 1577, Callee: 164}}},                                            // 1576 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 155}}},                                                          // 1577 createSignaling
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1596, Set: 68}}},                                              // 1578 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1596, Set: 120}}},                                             // 1579 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1596, Set: 121}}},                                             // 1580 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1596, Set: 122}}},                                             // 1581 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1596, Set: 69}}},                                              // 1582 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1596, Set: 123}}},                                             // 1583 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1585, Set: 72}}},                                              // 1584 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1586, Set: 73}}},                                              // 1585 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Call, Target: 1587, Callee: 170}}},                                            // 1586 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Call, Target: 1588, Callee: 175}}},                                            // 1587 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1589, Set: 124}}},                                             // 1588 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1590, Set: 74}}},                                              // 1589 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1591, Set: 21}}},                                              // 1590 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1592, Set: 125}}},                                             // 1591 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1593, Set: 74}}},                                              // 1592 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1594, Set: 21}}},                                              // 1593 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Step, Target: 1596}}},                                                         // 1594 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Step, Target: 1578}, {Kind: Step, Target: 1579}, {Kind: Step, Target: 1580}, {Kind: Step, Target: 1581}, {Kind: Step, Target: 1582}, {Kind: Step, Target: 1583}, {Kind: Step, Target: 1584}}}, // 1595 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Step, Target: 157}}},                              // 1596 signalingFormat
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1598, Set: 124}}},                 // 1597 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1599, Set: 82}}},                  // 1598 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Call, Target: 1614, Callee: 82}}},                 // 1599 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1601, Set: 125}}},                 // 1600 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1602, Set: 82}}},                  // 1601 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Call, Target: 1604, Callee: 82}}},                 // 1602 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Call, Target: 1605, Callee: 81}}},                 // 1603 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1603}, {Kind: Step, Target: 1605}}}, // 1604 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1607}}},                             // 1605 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Call, Target: 1608, Callee: 80}}},                 // 1606 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1606}, {Kind: Step, Target: 1608}}}, // 1607 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1611}}},                             // 1608 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1610, Set: 117}}},                 // 1609 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1612, Set: 118}}},                 // 1610 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1609}, {Kind: Step, Target: 1612}}}, // 1611 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1614}}},                             // 1612 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1597}, {Kind: Step, Target: 1600}}}, // 1613 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 159}}},                              // 1614 signalingStep
	{Rule: 80, Edges: []Edge{{Kind: Accept, Target: 1616, Set: 126}}},                 // 1615 capture
	{Rule: 80, Edges: []Edge{{Kind: Accept, Target: 1617, Set: 21}}},                  // 1616 capture
	{Rule: 80, Edges: []Edge{{Kind: Step, Target: 161}}},                              // 1617 capture
	{Rule: 81, Edges: []Edge{{Kind: Accept, Target: 1619, Set: 127}}},                 // 1618 failJaq
	{Rule: 81, Edges: []Edge{{Kind: Accept, Target: 1620, Set: 82}}},                  // 1619 failJaq
	{Rule: 81, Edges: []Edge{{Kind: Call, Target: 1621, Callee: 82}}},                 // 1620 failJaq
	{Rule: 81, Edges: []Edge{{Kind: Step, Target: 163}}},                              // 1621 failJaq
	{Rule: 82, Edges: []Edge{{Kind: Accept, Target: 1627, Set: 21}}},                  // 1622 programs
	{Rule: 82, Edges: []Edge{{Kind: Accept, Target: 1624, Set: 42}}},                  // 1623 programs
	{Rule: 82, Edges: []Edge{{Kind: Accept, Target: 1626, Set: 21}}},                  // 1624 programs
	{Rule: 82, Edges: []Edge{{Kind: Step, Target: 1623}}},                             // 1625 programs
	{Rule: 82, Edges: []Edge{{Kind: Step, Target: 1629}}},                             // 1626 programs
	{Rule: 82, Edges: []Edge{{Kind: Step, Target: 1625}, {Kind: Step, Target: 1628}}}, // 1627 programs
	{Rule: 82, Edges: []Edge{{Kind: Step, Target: 165}}},                              // 1628 programs
	{Rule: 82, Edges: []Edge{{Kind: Step, Target: 1627}}},                             // 1629 programs
	{Rule: 83, Edges: []Edge{{Kind: Accept, Target: 1631, Set: 128}}},                 // 1630 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Call, Target: 1635, Callee: 374}}},                // 1631 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Accept, Target: 1633, Set: 40}}},                  // 1632 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Call, Target: 1636, Callee: 378}}},                // 1633 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Call, Target: 1636, Callee: 29}}},                 // 1634 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 1632}, {Kind: Step, Target: 1634}}}, // 1635 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 1637}}},                             // 1636 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Accept, Target: 1638, Set: 129}}},                 // 1637 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Call, Target: 1640, Callee: 164}}},                // 1638 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Call, Target: 1641, Callee: 84}}},                 // 1639 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 1639}, {Kind: Step, Target: 1641}}}, // 1640 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 1643}}},                             // 1641 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Call, Target: 1644, Callee: 85}}},                 // 1642 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 1642}, {Kind: Step, Target: 1644}}}, // 1643 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 167}}},                              // 1644 createBranch
	{Rule: 84, Edges: []Edge{{Kind: Accept, Target: 1646, Set: 130}}},                 // 1645 partitions
	{Rule: 84, Edges: []Edge{{Kind: Call, Target: 1647, Callee: 162}}},                // 1646 partitions
	{Rule: 84, Edges: []Edge{{Kind: Step, Target: 169}}},                              // 1647 partitions
	{Rule: 85, Edges: []Edge{{Kind: Accept, Target: 1649, Set: 86}}},                  // 1648 branchLimit
	{Rule: 85, Edges: []Edge{{Kind: Accept, Target: 1650, Set: 131}}},                 // 1649 branchLimit
	{Rule: 85, Edges: []Edge{{Kind: Call, Target: 1651, Callee: 162}}},                // 1650 branchLimit
	{Rule: 85, Edges: []Edge{{Kind: Accept, Target: 1652, Set: 132}}},                 // 1651 branchLimit
	{Rule: 85, Edges: []Edge{{Kind: Accept, Target: 1653, Set: 133}}},                 // 1652 branchLimit
	{Rule: 85, Edges: []Edge{{Kind: Step, Target: 171}}},                              // 1653 branchLimit
	{Rule: 86, Edges: []Edge{{Kind: Accept, Target: 1655, Set: 128}}},                 // 1654 alterBranch
	{Rule: 86, Edges: []Edge{{Kind: Call, Target: 1656, Callee: 388}}},                // 1655 alterBranch
	{Rule: 86, Edges: []Edge{{Kind: Call, Target: 1657, Callee: 87}}},                 // 1656 alterBranch
	{Rule: 86, Edges: []Edge{{Kind: Step, Target: 173}}},                              // 1657 alterBranch
	{Rule: 87, Edges: []Edge{{Kind: Accept, Target: 1659, Set: 16}}},                  // 1658 branchOperation
	{Rule: 87, Edges: []Edge{{Kind: Call, Target: 1660, Callee: 84}}},                 // 1659 branchOperation
	{Rule: 87, Edges: []Edge{{Kind: Step, Target: 175}}},                              // 1660 branchOperation
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1662, Set: 134}}},                 // 1661 createRelay
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1666, Callee: 375}}},                // 1662 createRelay
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1664, Set: 40}}},                  // 1663 createRelay
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1667, Callee: 378}}},                // 1664 createRelay
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1667, Callee: 29}}},                 // 1665 createRelay
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 1663}, {Kind: Step, Target: 1665}}}, // 1666 createRelay
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 1669}}},                             // 1667 createRelay
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1670, Callee: 183}}},                // 1668 createRelay
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 1668}, {Kind: Step, Target: 1670}}}, // 1669 createRelay
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 1673}}},                             // 1670 createRelay
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1672, Set: 135}}},                 // 1671 createRelay
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1674, Callee: 162}}},                // 1672 createRelay
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 1671}, {Kind: Step, Target: 1674}}}, // 1673 createRelay
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 1676}}},                             // 1674 createRelay
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1677, Callee: 89}}},                 // 1675 createRelay
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 1675}, {Kind: Step, Target: 1677}}}, // 1676 createRelay
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 177}}},                              // 1677 createRelay
	{Rule: 89, Edges: []Edge{{Kind: Accept, Target: 1679, Set: 6}}},                   // 1678 materializedState
	{Rule: 89, Edges: []Edge{{Kind: Accept, Target: 1680, Set: 136}}},                 // 1679 materializedState
	{Rule: 89, Edges: []Edge{{Kind: Accept, Target: 1681, Set: 137}}},                 // 1680 materializedState
	{Rule: 89, Edges: []Edge{{Kind: Accept, Target: 1682, Set: 138}}},                 // 1681 materializedState
	{Rule: 89, Edges: []Edge{{Kind: Accept, Target: 1683, Set: 139}}},                 // 1682 materializedState
	{Rule: 89, Edges: []Edge{{Kind: Accept, Target: 1684, Set: 140}}},                 // 1683 materializedState
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 179}}},                              // 1684 materializedState
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1686, Set: 134}}},                 // 1685 alterRelay
	{Rule: 90, Edges: []Edge{{Kind: Call, Target: 1687, Callee: 389}}},                // 1686 alterRelay
	{Rule: 90, Edges: []Edge{{Kind: Call, Target: 1692, Callee: 91}}},                 // 1687 alterRelay
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1689, Set: 42}}},                  // 1688 alterRelay
	{Rule: 90, Edges: []Edge{{Kind: Call, Target: 1691, Callee: 91}}},                 // 1689 alterRelay
	{Rule: 90, Edges: []Edge{{Kind: Step, Target: 1688}}},                             // 1690 alterRelay
	{Rule: 90, Edges: []Edge{{Kind: Step, Target: 1694}}},                             // 1691 alterRelay
	{Rule: 90, Edges: []Edge{{Kind: Step, Target: 1690}, {Kind: Step, Target: 1693}}}, // 1692 alterRelay
	{Rule: 90, Edges: []Edge{{Kind: Step, Target: 181}}},                              // 1693 alterRelay
	{Rule: 90, Edges: []Edge{{Kind: Step, Target: 1692}}},                             // 1694 alterRelay
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1696, Set: 16}}},                  // 1695 relayOperation
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1697, Set: 135}}},                 // 1696 relayOperation
	{Rule: 91, Edges: []Edge{{Kind: Call, Target: 1713, Callee: 162}}},                // 1697 relayOperation
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1699, Set: 16}}},                  // 1698 relayOperation
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1700, Set: 40}}},                  // 1699 relayOperation
	{Rule: 91, Edges: []Edge{{Kind: Call, Target: 1713, Callee: 378}}},                // 1700 relayOperation
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1702, Set: 16}}},                  // 1701 relayOperation
	{Rule: 91, Edges: []Edge{{Kind: Call, Target: 1713, Callee: 183}}},                // 1702 relayOperation
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1704, Set: 16}}},                  // 1703 relayOperation
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1705, Set: 136}}},                 // 1704 relayOperation
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1706, Set: 137}}},                 // 1705 relayOperation
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1707, Set: 138}}},                 // 1706 relayOperation
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1708, Set: 139}}},                 // 1707 relayOperation
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1713, Set: 140}}},                 // 1708 relayOperation
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1710, Set: 53}}},                  // 1709 relayOperation
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1711, Set: 136}}},                 // 1710 relayOperation
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1713, Set: 137}}},                 // 1711 relayOperation
	{Rule: 91, Edges: []Edge{{Kind: Step, Target: 1695}, {Kind: Step, Target: 1698}, {Kind: Step, Target: 1701}, {Kind: Step, Target: 1703}, {Kind: Step, Target: 1709}}}, // 1712 relayOperation
	{Rule: 91, Edges: []Edge{{Kind: Step, Target: 183}}},                              // 1713 relayOperation
	{Rule: 92, Edges: []Edge{{Kind: Accept, Target: 1715, Set: 107}}},                 // 1714 createClient
	{Rule: 92, Edges: []Edge{{Kind: Call, Target: 1716, Callee: 374}}},                // 1715 createClient
	{Rule: 92, Edges: []Edge{{Kind: Accept, Target: 1717, Set: 55}}},                  // 1716 createClient
	{Rule: 92, Edges: []Edge{{Kind: Call, Target: 1719, Callee: 93}}},                 // 1717 createClient
	{Rule: 92, Edges: []Edge{{Kind: Call, Target: 1720, Callee: 94}}},                 // 1718 createClient
	{Rule: 92, Edges: []Edge{{Kind: Step, Target: 1718}, {Kind: Step, Target: 1720}}}, // 1719 createClient
	{Rule: 92, Edges: []Edge{{Kind: Step, Target: 1721}}},                             // 1720 createClient
	{Rule: 92, Edges: []Edge{{Kind: Call, Target: 1722, Callee: 175}}},                // 1721 createClient
	{Rule: 92, Edges: []Edge{{Kind: Step, Target: 185}}},                              // 1722 createClient
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1749, Set: 141}}},                 // 1723 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1749, Set: 142}}},                 // 1724 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1749, Set: 143}}},                 // 1725 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1749, Set: 110}}},                 // 1726 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1749, Set: 144}}},                 // 1727 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1749, Set: 145}}},                 // 1728 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1749, Set: 146}}},                 // 1729 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1749, Set: 147}}},                 // 1730 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1749, Set: 148}}},                 // 1731 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1749, Set: 149}}},                 // 1732 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1749, Set: 150}}},                 // 1733 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1749, Set: 151}}},                 // 1734 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1749, Set: 152}}},                 // 1735 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1749, Set: 153}}},                 // 1736 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1749, Set: 154}}},                 // 1737 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1749, Set: 155}}},                 // 1738 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1749, Set: 156}}},                 // 1739 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1749, Set: 157}}},                 // 1740 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1749, Set: 158}}},                 // 1741 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1749, Set: 75}}},                  // 1742 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1749, Set: 159}}},                 // 1743 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1746, Set: 111}}},                 // 1744 clientType
	{Rule: 93, Edges: []Edge{{Kind: Call, Target: 1747, Callee: 75}}},                 // 1745 clientType
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1745}, {Kind: Step, Target: 1747}}}, // 1746 clientType
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1749}}},                             // 1747 clientType
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1723}, {Kind: Step, Target: 1724}, {Kind: Step, Target: 1725}, {Kind: Step, Target: 1726}, {Kind: Step, Target: 1727}, {Kind: Step, Target: 1728}, {Kind: Step, Target: 1729}, {Kind: Step, Target: 1730}, {Kind: Step, Target: 1731}, {Kind: Step, Target: 1732}, {Kind: Step, Target: 1733}, {Kind: Step, Target: 1734}, {Kind: Step, Target: 1735}, {Kind: Step, Target: 1736}, {Kind: Step, Target: 1737}, {Kind: Step, Target: 1738}, {Kind: Step, Target: 1739}, {Kind: Step, Target: 1740}, {Kind: Step, Target: 1741}, {Kind: Step, Target: 1742}, {Kind: Step, Target: 1743}, {Kind: Step, Target: 1744}}}, // 1748 clientType
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 187}}},                              // 1749 clientType
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1751, Set: 160}}},                 // 1750 mount
	{Rule: 94, Edges: []Edge{{Kind: Call, Target: 1753, Callee: 383}}},                // 1751 mount
	{Rule: 94, Edges: []Edge{{Kind: Call, Target: 1754, Callee: 171}}},                // 1752 mount
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 1752}, {Kind: Step, Target: 1754}}}, // 1753 mount
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 189}}},                              // 1754 mount
	{Rule: 95, Edges: []Edge{{Kind: Accept, Target: 1756, Set: 9}}},                   // 1755 createPlacement
	{Rule: 95, Edges: []Edge{{Kind: Call, Target: 1757, Callee: 374}}},                // 1756 createPlacement
	{Rule: 95, Edges: []Edge{{Kind: Accept, Target: 1758, Set: 31}}},                  // 1757 createPlacement
	{Rule: 95, Edges: []Edge{{Kind: Call, Target: 1759, Callee: 96}}},                 // 1758 createPlacement
	{Rule: 95, Edges: []Edge{{Kind: Accept, Target: 1760, Set: 29}}},                  // 1759 createPlacement
	{Rule: 95, Edges: []Edge{{Kind: Call, Target: 1761, Callee: 97}}},                 // 1760 createPlacement
	{Rule: 95, Edges: []Edge{{Kind: Call, Target: 1764, Callee: 10}}},                 // 1761 createPlacement
	{Rule: 95, Edges: []Edge{{Kind: Accept, Target: 1763, Set: 161}}},                 // 1762 createPlacement
	{Rule: 95, Edges: []Edge{{Kind: Call, Target: 1765, Callee: 162}}},                // 1763 createPlacement
	{Rule: 95, Edges: []Edge{{Kind: Step, Target: 1762}, {Kind: Step, Target: 1765}}}, // 1764 createPlacement
	{Rule: 95, Edges: []Edge{{Kind: Step, Target: 191}}},                              // 1765 createPlacement
	{Rule: 96, Edges: []Edge{{Kind: Call, Target: 1771, Callee: 405}}},                // 1766 nodeMembers
	{Rule: 96, Edges: []Edge{{Kind: Accept, Target: 1768, Set: 42}}},                  // 1767 nodeMembers
	{Rule: 96, Edges: []Edge{{Kind: Call, Target: 1770, Callee: 405}}},                // 1768 nodeMembers
	{Rule: 96, Edges: []Edge{{Kind: Step, Target: 1767}}},                             // 1769 nodeMembers
	{Rule: 96, Edges: []Edge{{Kind: Step, Target: 1773}}},                             // 1770 nodeMembers
	{Rule: 96, Edges: []Edge{{Kind: Step, Target: 1769}, {Kind: Step, Target: 1772}}}, // 1771 nodeMembers
	{Rule: 96, Edges: []Edge{{Kind: Step, Target: 193}}},                              // 1772 nodeMembers
	{Rule: 96, Edges: []Edge{{Kind: Step, Target: 1771}}},                             // 1773 nodeMembers
	{Rule: 97, Edges: []Edge{{Kind: Call, Target: 1779, Callee: 405}}},                // 1774 nodeTargets
	{Rule: 97, Edges: []Edge{{Kind: Accept, Target: 1776, Set: 42}}},                  // 1775 nodeTargets
	{Rule: 97, Edges: []Edge{{Kind: Call, Target: 1778, Callee: 405}}},                // 1776 nodeTargets
	{Rule: 97, Edges: []Edge{{Kind: Step, Target: 1775}}},                             // 1777 nodeTargets
	{Rule: 97, Edges: []Edge{{Kind: Step, Target: 1781}}},                             // 1778 nodeTargets
	{Rule: 97, Edges: []Edge{{Kind: Step, Target: 1777}, {Kind: Step, Target: 1780}}}, // 1779 nodeTargets
	{Rule: 97, Edges: []Edge{{Kind: Step, Target: 195}}},                              // 1780 nodeTargets
	{Rule: 97, Edges: []Edge{{Kind: Step, Target: 1779}}},                             // 1781 nodeTargets
	{Rule: 98, Edges: []Edge{{Kind: Accept, Target: 1783, Set: 9}}},                   // 1782 alterPlacement
	{Rule: 98, Edges: []Edge{{Kind: Call, Target: 1784, Callee: 402}}},                // 1783 alterPlacement
	{Rule: 98, Edges: []Edge{{Kind: Call, Target: 1789, Callee: 99}}},                 // 1784 alterPlacement
	{Rule: 98, Edges: []Edge{{Kind: Accept, Target: 1786, Set: 42}}},                  // 1785 alterPlacement
	{Rule: 98, Edges: []Edge{{Kind: Call, Target: 1788, Callee: 99}}},                 // 1786 alterPlacement
	{Rule: 98, Edges: []Edge{{Kind: Step, Target: 1785}}},                             // 1787 alterPlacement
	{Rule: 98, Edges: []Edge{{Kind: Step, Target: 1791}}},                             // 1788 alterPlacement
	{Rule: 98, Edges: []Edge{{Kind: Step, Target: 1787}, {Kind: Step, Target: 1790}}}, // 1789 alterPlacement
	{Rule: 98, Edges: []Edge{{Kind: Step, Target: 197}}},                              // 1790 alterPlacement
	{Rule: 98, Edges: []Edge{{Kind: Step, Target: 1789}}},                             // 1791 alterPlacement
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1793, Set: 16}}},                  // 1792 placementOperation
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1794, Set: 162}}},                 // 1793 placementOperation
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1810, Callee: 10}}},                 // 1794 placementOperation
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1796, Set: 16}}},                  // 1795 placementOperation
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1797, Set: 161}}},                 // 1796 placementOperation
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1810, Callee: 162}}},                // 1797 placementOperation
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1799, Set: 53}}},                  // 1798 placementOperation
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1810, Set: 161}}},                 // 1799 placementOperation
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1801, Set: 16}}},                  // 1800 placementOperation
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1802, Set: 31}}},                  // 1801 placementOperation
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1803, Callee: 96}}},                 // 1802 placementOperation
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1804, Set: 29}}},                  // 1803 placementOperation
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1805, Callee: 97}}},                 // 1804 placementOperation
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1810}}},                             // 1805 placementOperation
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1807, Set: 54}}},                  // 1806 placementOperation
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1808, Set: 29}}},                  // 1807 placementOperation
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1810, Callee: 374}}},                // 1808 placementOperation
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1792}, {Kind: Step, Target: 1795}, {Kind: Step, Target: 1798}, {Kind: Step, Target: 1800}, {Kind: Step, Target: 1806}}}, // 1809 placementOperation
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 199}}},                               // 1810 placementOperation
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1812, Set: 105}}},                 // 1811 createHashMap
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1813, Set: 106}}},                 // 1812 createHashMap
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1814, Callee: 374}}},                // 1813 createHashMap
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1815, Set: 163}}},                 // 1814 createHashMap
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1816, Callee: 377}}},                // 1815 createHashMap
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1817, Set: 31}}},                  // 1816 createHashMap
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1818, Callee: 170}}},                // 1817 createHashMap
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1819, Set: 63}}},                  // 1818 createHashMap
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1820, Set: 21}}},                  // 1819 createHashMap
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1821, Callee: 274}}},                // 1820 createHashMap
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 201}}},                              // 1821 createHashMap
	{Rule: 101, Edges: []Edge{{Kind: Accept, Target: 1823, Set: 164}}},                 // 1822 lookup
	{Rule: 101, Edges: []Edge{{Kind: Call, Target: 1824, Callee: 403}}},                // 1823 lookup
	{Rule: 101, Edges: []Edge{{Kind: Accept, Target: 1825, Set: 163}}},                 // 1824 lookup
	{Rule: 101, Edges: []Edge{{Kind: Call, Target: 1826, Callee: 169}}},                // 1825 lookup
	{Rule: 101, Edges: []Edge{{Kind: Step, Target: 203}}},                              // 1826 lookup
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1828, Set: 165}}},                 // 1827 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1829, Callee: 374}}},                // 1828 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1830, Set: 166}}},                 // 1829 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1831, Set: 41}}},                  // 1830 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1836, Callee: 103}}},                // 1831 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1833, Set: 42}}},                  // 1832 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1835, Callee: 103}}},                // 1833 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1832}}},                             // 1834 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1838}}},                             // 1835 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1834}, {Kind: Step, Target: 1837}}}, // 1836 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1839}}},                             // 1837 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1836}}},                             // 1838 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1840, Set: 43}}},                  // 1839 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1841, Set: 167}}},                 // 1840 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1843, Callee: 32}}},                 // 1841 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1844, Set: 44}}},                  // 1842 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1842}, {Kind: Step, Target: 1844}}}, // 1843 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1846}}},                             // 1844 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1847, Set: 168}}},                 // 1845 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1845}, {Kind: Step, Target: 1847}}}, // 1846 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1848}}},                             // 1847 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1849, Set: 89}}},                  // 1848 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1850, Callee: 138}}},                // 1849 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1878}}},                             // 1850 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1852, Set: 165}}},                 // 1851 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1853, Callee: 374}}},                // 1852 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1854, Set: 6}}},                   // 1853 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1855, Set: 169}}},                 // 1854 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1856, Set: 166}}},                 // 1855 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1857, Set: 41}}},                  // 1856 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1862, Callee: 103}}},                // 1857 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1859, Set: 42}}},                  // 1858 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1861, Callee: 103}}},                // 1859 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1858}}},                             // 1860 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1864}}},                             // 1861 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1860}, {Kind: Step, Target: 1863}}}, // 1862 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1865}}},                             // 1863 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1862}}},                             // 1864 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1866, Set: 43}}},                  // 1865 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1867, Set: 167}}},                 // 1866 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1869, Callee: 32}}},                 // 1867 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1870, Set: 44}}},                  // 1868 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1868}, {Kind: Step, Target: 1870}}}, // 1869 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1872}}},                             // 1870 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1873, Set: 168}}},                 // 1871 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1871}, {Kind: Step, Target: 1873}}}, // 1872 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1874}}},                             // 1873 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1875, Set: 170}}},                 // 1874 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1876, Set: 21}}},                  // 1875 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1878}}},                             // 1876 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1827}, {Kind: Step, Target: 1851}}}, // 1877 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 205}}},                              // 1878 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1880, Callee: 374}}},                // 1879 udfArgument
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1882, Callee: 32}}},                 // 1880 udfArgument
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1883, Set: 44}}},                  // 1881 udfArgument
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1881}, {Kind: Step, Target: 1883}}}, // 1882 udfArgument
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 207}}},                              // 1883 udfArgument
	{Rule: 104, Edges: []Edge{{Kind: Accept, Target: 1885, Set: 171}}},                 // 1884 createSubscription
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 1886, Callee: 374}}},                // 1885 createSubscription
	{Rule: 104, Edges: []Edge{{Kind: Accept, Target: 1887, Set: 29}}},                  // 1886 createSubscription
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 1889, Callee: 389}}},                // 1887 createSubscription
	{Rule: 104, Edges: []Edge{{Kind: Accept, Target: 1890, Set: 172}}},                 // 1888 createSubscription
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 1888}, {Kind: Step, Target: 1890}}}, // 1889 createSubscription
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 1892}}},                             // 1890 createSubscription
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 1893, Callee: 105}}},                // 1891 createSubscription
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 1891}, {Kind: Step, Target: 1893}}}, // 1892 createSubscription
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 1895}}},                             // 1893 createSubscription
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 1896, Callee: 182}}},                // 1894 createSubscription
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 1894}, {Kind: Step, Target: 1896}}}, // 1895 createSubscription
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 209}}},                              // 1896 createSubscription
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1898, Set: 173}}},                 // 1897 sampleRate
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1899, Set: 174}}},                 // 1898 sampleRate
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1900, Set: 23}}},                  // 1899 sampleRate
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1901, Set: 24}}},                  // 1900 sampleRate
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 211}}},                              // 1901 sampleRate
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 1903, Set: 175}}},                 // 1902 deleteSubscription
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 1904, Set: 171}}},                 // 1903 deleteSubscription
	{Rule: 106, Edges: []Edge{{Kind: Call, Target: 1905, Callee: 409}}},                // 1904 deleteSubscription
	{Rule: 106, Edges: []Edge{{Kind: Step, Target: 213}}},                              // 1905 deleteSubscription
	{Rule: 107, Edges: []Edge{{Kind: Accept, Target: 1908, Set: 53}}},                  // 1906 dropStatement
	{Rule: 107, Edges: []Edge{{Kind: Call, Target: 1909, Callee: 159}}},                // 1907 dropStatement
	{Rule: 107, Edges: []Edge{{Kind: Step, Target: 1907}, {Kind: Step, Target: 1909}}}, // 1908 dropStatement
	{Rule: 107, Edges: []Edge{{Kind: Step, Target: 1916}}},                             // 1909 dropStatement
	{Rule: 107, Edges: []Edge{{Kind: Call, Target: 1917, Callee: 121}}},                // 1910 dropStatement
	{Rule: 107, Edges: []Edge{{Kind: Call, Target: 1917, Callee: 108}}},                // 1911 dropStatement
	{Rule: 107, Edges: []Edge{{Kind: Call, Target: 1917, Callee: 20}}},                 // 1912 dropStatement
	{Rule: 107, Edges: []Edge{{Kind: Call, Target: 1917, Callee: 26}}},                 // 1913 dropStatement
	{Rule: 107, Edges: []Edge{{Kind: Call, Target: 1917, Callee: 19}}},                 // 1914 dropStatement
	{Rule: 107, Edges: []Edge{{Kind: Call, Target: 1917, Callee: 66}}},                 // 1915 dropStatement
	{Rule: 107, Edges: []Edge{{Kind: Step, Target: 1910}, {Kind: Step, Target: 1911}, {Kind: Step, Target: 1912}, {Kind: Step, Target: 1913}, {Kind: Step, Target: 1914}, {Kind: Step, Target: 1915}}}, // 1916 dropStatement
	{Rule: 107, Edges: []Edge{{Kind: Step, Target: 215}}},                              // 1917 dropStatement
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1920, Set: 40}}},                  // 1918 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1921, Callee: 159}}},                // 1919 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1919}, {Kind: Step, Target: 1921}}}, // 1920 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1922}}},                             // 1921 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2062, Callee: 378}}},                // 1922 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1924, Set: 58}}},                  // 1923 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1925, Set: 68}}},                  // 1924 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1927, Set: 40}}},                  // 1925 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1928, Callee: 159}}},                // 1926 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1926}, {Kind: Step, Target: 1928}}}, // 1927 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1929}}},                             // 1928 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2062, Callee: 379}}},                // 1929 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1931, Set: 58}}},                  // 1930 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1932, Set: 69}}},                  // 1931 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1934, Set: 40}}},                  // 1932 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1935, Callee: 159}}},                // 1933 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1933}, {Kind: Step, Target: 1935}}}, // 1934 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1936}}},                             // 1935 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2062, Callee: 380}}},                // 1936 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1938, Set: 58}}},                  // 1937 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1939, Set: 60}}},                  // 1938 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1941, Set: 40}}},                  // 1939 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1942, Callee: 159}}},                // 1940 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1940}, {Kind: Step, Target: 1942}}}, // 1941 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1943}}},                             // 1942 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2062, Callee: 381}}},                // 1943 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1946, Set: 70}}},                  // 1944 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1947, Callee: 159}}},                // 1945 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1945}, {Kind: Step, Target: 1947}}}, // 1946 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1948}}},                             // 1947 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2062, Callee: 382}}},                // 1948 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1951, Set: 107}}},                 // 1949 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1952, Callee: 159}}},                // 1950 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1950}, {Kind: Step, Target: 1952}}}, // 1951 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1953}}},                             // 1952 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2062, Callee: 384}}},                // 1953 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1956, Set: 99}}},                  // 1954 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1957, Callee: 159}}},                // 1955 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1955}, {Kind: Step, Target: 1957}}}, // 1956 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1958}}},                             // 1957 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2062, Callee: 385}}},                // 1958 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1961, Set: 109}}},                 // 1959 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1962, Callee: 159}}},                // 1960 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1960}, {Kind: Step, Target: 1962}}}, // 1961 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1963}}},                             // 1962 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2062, Callee: 386}}},                // 1963 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1966, Set: 128}}},                 // 1964 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1967, Callee: 159}}},                // 1965 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1965}, {Kind: Step, Target: 1967}}}, // 1966 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1968}}},                             // 1967 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2062, Callee: 388}}},                // 1968 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1971, Set: 134}}},                 // 1969 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1972, Callee: 159}}},                // 1970 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1970}, {Kind: Step, Target: 1972}}}, // 1971 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1973}}},                             // 1972 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2062, Callee: 389}}},                // 1973 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1976, Callee: 316}}},                // 1974 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1974}, {Kind: Step, Target: 1976}}}, // 1975 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1977}}},                             // 1976 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1979, Set: 176}}},                 // 1977 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1980, Callee: 159}}},                // 1978 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1978}, {Kind: Step, Target: 1980}}}, // 1979 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1981}}},                             // 1980 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2062, Callee: 390}}},                // 1981 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1984, Set: 177}}},                 // 1982 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1985, Callee: 159}}},                // 1983 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1983}, {Kind: Step, Target: 1985}}}, // 1984 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1986}}},                             // 1985 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2062, Callee: 392}}},                // 1986 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1989, Set: 178}}},                 // 1987 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1990, Callee: 159}}},                // 1988 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1988}, {Kind: Step, Target: 1990}}}, // 1989 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1991}}},                             // 1990 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2062, Callee: 393}}},                // 1991 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1993, Set: 179}}},                 // 1992 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1995, Set: 104}}},                 // 1993 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1996, Callee: 159}}},                // 1994 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1994}, {Kind: Step, Target: 1996}}}, // 1995 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1997}}},                             // 1996 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2062, Callee: 395}}},                // 1997 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2000, Set: 180}}},                 // 1998 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2001, Callee: 159}}},                // 1999 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1999}, {Kind: Step, Target: 2001}}}, // 2000 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2002}}},                             // 2001 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2062, Callee: 401}}},                // 2002 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2004, Set: 100}}},                 // 2003 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2006, Set: 101}}},                 // 2004 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2007, Callee: 159}}},                // 2005 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2005}, {Kind: Step, Target: 2007}}}, // 2006 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2008}}},                             // 2007 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2062, Callee: 387}}},                // 2008 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2011, Set: 181}}},                 // 2009 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2012, Callee: 159}}},                // 2010 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2010}, {Kind: Step, Target: 2012}}}, // 2011 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2013}}},                             // 2012 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2062, Callee: 391}}},                // 2013 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2016, Set: 182}}},                 // 2014 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2017, Callee: 159}}},                // 2015 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2015}, {Kind: Step, Target: 2017}}}, // 2016 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2018}}},                             // 2017 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2062, Callee: 394}}},                // 2018 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2021, Set: 183}}},                 // 2019 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2022, Callee: 159}}},                // 2020 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2020}, {Kind: Step, Target: 2022}}}, // 2021 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2023}}},                             // 2022 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2062, Callee: 396}}},                // 2023 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2026, Set: 184}}},                 // 2024 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2027, Callee: 159}}},                // 2025 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2025}, {Kind: Step, Target: 2027}}}, // 2026 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2028}}},                             // 2027 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2062, Callee: 397}}},                // 2028 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2031, Set: 102}}},                 // 2029 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2032, Callee: 159}}},                // 2030 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2030}, {Kind: Step, Target: 2032}}}, // 2031 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2033}}},                             // 2032 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2062, Callee: 398}}},                // 2033 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2035, Set: 103}}},                 // 2034 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2037, Set: 104}}},                 // 2035 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2038, Callee: 159}}},                // 2036 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2036}, {Kind: Step, Target: 2038}}}, // 2037 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2039}}},                             // 2038 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2062, Callee: 399}}},                // 2039 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2042, Set: 185}}},                 // 2040 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2043, Callee: 159}}},                // 2041 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2041}, {Kind: Step, Target: 2043}}}, // 2042 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2044}}},                             // 2043 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2062, Callee: 400}}},                // 2044 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2047, Set: 9}}},                   // 2045 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2048, Callee: 159}}},                // 2046 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2046}, {Kind: Step, Target: 2048}}}, // 2047 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2049}}},                             // 2048 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2062, Callee: 402}}},                // 2049 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2051, Set: 105}}},                 // 2050 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2053, Set: 106}}},                 // 2051 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2054, Callee: 159}}},                // 2052 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2052}, {Kind: Step, Target: 2054}}}, // 2053 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2055}}},                             // 2054 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2062, Callee: 403}}},                // 2055 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2058, Set: 165}}},                 // 2056 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2059, Callee: 159}}},                // 2057 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2057}, {Kind: Step, Target: 2059}}}, // 2058 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2060}}},                             // 2059 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2062, Callee: 404}}},                // 2060 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1918}, {Kind: Step, Target: 1923}, {Kind: Step, Target: 1930}, {Kind: Step, Target: 1937}, {Kind: Step, Target: 1944}, {Kind: Step, Target: 1949}, {Kind: Step, Target: 1954}, {Kind: Step, Target: 1959}, {Kind: Step, Target: 1964}, {Kind: Step, Target: 1969}, {Kind: Step, Target: 1975}, {Kind: Step, Target: 1982}, {Kind: Step, Target: 1987}, {Kind: Step, Target: 1992}, {Kind: Step, Target: 1998}, {Kind: Step, Target: 2003}, {Kind: Step, Target: 2009}, {Kind: Step, Target: 2014}, {Kind: Step, Target: 2019}, {Kind: Step, Target: 2024}, {Kind: Step, Target: 2029}, {Kind: Step, Target: 2034}, {Kind: Step, Target: 2040}, {Kind: Step, Target: 2045}, {Kind: Step, Target: 2050}, {Kind: Step, Target: 2056}}}, // 2061 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 217}}},                              // 2062 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2096, Set: 186}}},                 // 2063 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2065, Set: 1}}},                   // 2064 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2097, Callee: 111}}},                // 2065 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2097, Callee: 110}}},                // 2066 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2097, Set: 187}}},                 // 2067 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2070, Set: 188}}},                 // 2068 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2071, Callee: 117}}},                // 2069 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2069}, {Kind: Step, Target: 2071}}}, // 2070 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2097}}},                             // 2071 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2074, Set: 189}}},                 // 2072 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2075, Callee: 117}}},                // 2073 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2073}, {Kind: Step, Target: 2075}}}, // 2074 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2097}}},                             // 2075 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2078, Set: 190}}},                 // 2076 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2079, Callee: 117}}},                // 2077 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2077}, {Kind: Step, Target: 2079}}}, // 2078 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2097}}},                             // 2079 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2081, Set: 34}}},                  // 2080 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2083, Set: 191}}},                 // 2081 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2084, Callee: 117}}},                // 2082 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2082}, {Kind: Step, Target: 2084}}}, // 2083 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2097}}},                             // 2084 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2097, Set: 192}}},                 // 2085 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2097, Set: 193}}},                 // 2086 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2097, Set: 194}}},                 // 2087 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2097, Set: 195}}},                 // 2088 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2097, Set: 196}}},                 // 2089 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2097, Callee: 24}}},                 // 2090 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2092, Set: 134}}},                 // 2091 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2093, Callee: 389}}},                // 2092 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2094, Set: 136}}},                 // 2093 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2095, Set: 137}}},                 // 2094 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2097}}},                             // 2095 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2064}, {Kind: Step, Target: 2066}, {Kind: Step, Target: 2067}, {Kind: Step, Target: 2068}, {Kind: Step, Target: 2072}, {Kind: Step, Target: 2076}, {Kind: Step, Target: 2080}, {Kind: Step, Target: 2085}, {Kind: Step, Target: 2086}, {Kind: Step, Target: 2087}, {Kind: Step, Target: 2088}, {Kind: Step, Target: 2089}, {Kind: Step, Target: 2090}, {Kind: Step, Target: 2091}}}, // 2096 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 219}}},                              // 2097 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2099, Set: 1}}},                   // 2098 showCreateDomain
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2101, Set: 4}}},                   // 2099 showCreateDomain
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2102, Callee: 406}}},                // 2100 showCreateDomain
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 2100}, {Kind: Step, Target: 2102}}}, // 2101 showCreateDomain
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 221}}},                              // 2102 showCreateDomain
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2104, Set: 40}}},                  // 2103 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2169, Callee: 378}}},                // 2104 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2106, Set: 58}}},                  // 2105 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2107, Set: 68}}},                  // 2106 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2108, Set: 40}}},                  // 2107 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2169, Callee: 379}}},                // 2108 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2110, Set: 58}}},                  // 2109 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2111, Set: 69}}},                  // 2110 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2112, Set: 40}}},                  // 2111 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2169, Callee: 380}}},                // 2112 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2114, Set: 58}}},                  // 2113 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2115, Set: 60}}},                  // 2114 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2116, Set: 40}}},                  // 2115 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2169, Callee: 381}}},                // 2116 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2118, Set: 70}}},                  // 2117 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2169, Callee: 382}}},                // 2118 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2120, Set: 107}}},                 // 2119 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2169, Callee: 384}}},                // 2120 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2122, Set: 99}}},                  // 2121 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2169, Callee: 385}}},                // 2122 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2124, Set: 109}}},                 // 2123 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2169, Callee: 386}}},                // 2124 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2126, Set: 128}}},                 // 2125 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2169, Callee: 388}}},                // 2126 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2128, Set: 134}}},                 // 2127 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2169, Callee: 389}}},                // 2128 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2131, Callee: 316}}},                // 2129 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 2129}, {Kind: Step, Target: 2131}}}, // 2130 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 2132}}},                             // 2131 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2133, Set: 176}}},                 // 2132 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2169, Callee: 390}}},                // 2133 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2135, Set: 177}}},                 // 2134 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2169, Callee: 392}}},                // 2135 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2137, Set: 178}}},                 // 2136 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2169, Callee: 393}}},                // 2137 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2139, Set: 179}}},                 // 2138 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2140, Set: 104}}},                 // 2139 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2169, Callee: 395}}},                // 2140 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2142, Set: 180}}},                 // 2141 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2169, Callee: 401}}},                // 2142 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2144, Set: 100}}},                 // 2143 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2145, Set: 101}}},                 // 2144 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2169, Callee: 387}}},                // 2145 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2147, Set: 181}}},                 // 2146 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2169, Callee: 391}}},                // 2147 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2149, Set: 182}}},                 // 2148 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2169, Callee: 394}}},                // 2149 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2151, Set: 183}}},                 // 2150 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2169, Callee: 396}}},                // 2151 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2153, Set: 184}}},                 // 2152 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2169, Callee: 397}}},                // 2153 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2155, Set: 102}}},                 // 2154 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2169, Callee: 398}}},                // 2155 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2157, Set: 103}}},                 // 2156 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2158, Set: 104}}},                 // 2157 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2169, Callee: 399}}},                // 2158 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2160, Set: 185}}},                 // 2159 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2169, Callee: 400}}},                // 2160 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2162, Set: 9}}},                   // 2161 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2169, Callee: 402}}},                // 2162 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2164, Set: 105}}},                 // 2163 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2165, Set: 106}}},                 // 2164 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2169, Callee: 403}}},                // 2165 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2167, Set: 165}}},                 // 2166 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2169, Callee: 404}}},                // 2167 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 2103}, {Kind: Step, Target: 2105}, {Kind: Step, Target: 2109}, {Kind: Step, Target: 2113}, {Kind: Step, Target: 2117}, {Kind: Step, Target: 2119}, {Kind: Step, Target: 2121}, {Kind: Step, Target: 2123}, {Kind: Step, Target: 2125}, {Kind: Step, Target: 2127}, {Kind: Step, Target: 2130}, {Kind: Step, Target: 2134}, {Kind: Step, Target: 2136}, {Kind: Step, Target: 2138}, {Kind: Step, Target: 2141}, {Kind: Step, Target: 2143}, {Kind: Step, Target: 2146}, {Kind: Step, Target: 2148}, {Kind: Step, Target: 2150}, {Kind: Step, Target: 2152}, {Kind: Step, Target: 2154}, {Kind: Step, Target: 2156}, {Kind: Step, Target: 2159}, {Kind: Step, Target: 2161}, {Kind: Step, Target: 2163}, {Kind: Step, Target: 2166}}}, // 2168 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 223}}},                              // 2169 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2199, Set: 197}}},                 // 2170 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2200, Set: 4}}},                   // 2171 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2173, Set: 134}}},                 // 2172 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2175, Callee: 389}}},                // 2173 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2176, Callee: 114}}},                // 2174 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 2174}, {Kind: Step, Target: 2176}}}, // 2175 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 2200}}},                             // 2176 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2200, Callee: 113}}},                // 2177 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2179, Set: 103}}},                 // 2178 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2180, Set: 104}}},                 // 2179 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2182, Callee: 399}}},                // 2180 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2183, Callee: 117}}},                // 2181 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 2181}, {Kind: Step, Target: 2183}}}, // 2182 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 2200}}},                             // 2183 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2185, Set: 95}}},                  // 2184 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2188, Callee: 383}}},                // 2185 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2187, Set: 97}}},                  // 2186 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2189, Callee: 162}}},                // 2187 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 2186}, {Kind: Step, Target: 2189}}}, // 2188 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 2200}}},                             // 2189 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2200, Callee: 116}}},                // 2190 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2192, Set: 198}}},                 // 2191 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2200, Callee: 124}}},                // 2192 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2200, Callee: 122}}},                // 2193 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2195, Set: 199}}},                 // 2194 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2197, Set: 21}}},                  // 2195 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2198, Callee: 117}}},                // 2196 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 2196}, {Kind: Step, Target: 2198}}}, // 2197 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 2200}}},                             // 2198 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 2171}, {Kind: Step, Target: 2172}, {Kind: Step, Target: 2177}, {Kind: Step, Target: 2178}, {Kind: Step, Target: 2184}, {Kind: Step, Target: 2190}, {Kind: Step, Target: 2191}, {Kind: Step, Target: 2193}, {Kind: Step, Target: 2194}}}, // 2199 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 225}}},                              // 2200 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2203, Callee: 316}}},                // 2201 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 2201}, {Kind: Step, Target: 2203}}}, // 2202 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 2204}}},                             // 2203 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2205, Set: 176}}},                 // 2204 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2233, Callee: 390}}},                // 2205 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2207, Set: 181}}},                 // 2206 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2233, Callee: 391}}},                // 2207 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2209, Set: 109}}},                 // 2208 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2233, Callee: 386}}},                // 2209 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2211, Set: 177}}},                 // 2210 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2233, Callee: 392}}},                // 2211 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2213, Set: 178}}},                 // 2212 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2233, Callee: 393}}},                // 2213 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2215, Set: 182}}},                 // 2214 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2233, Callee: 394}}},                // 2215 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2217, Set: 183}}},                 // 2216 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2233, Callee: 396}}},                // 2217 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2219, Set: 184}}},                 // 2218 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2233, Callee: 397}}},                // 2219 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2221, Set: 180}}},                 // 2220 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2233, Callee: 401}}},                // 2221 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2223, Set: 179}}},                 // 2222 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2224, Set: 104}}},                 // 2223 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2233, Callee: 395}}},                // 2224 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2226, Set: 105}}},                 // 2225 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2227, Set: 106}}},                 // 2226 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2233, Callee: 403}}},                // 2227 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2229, Set: 9}}},                   // 2228 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2233, Callee: 402}}},                // 2229 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2231, Set: 165}}},                 // 2230 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2233, Callee: 404}}},                // 2231 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 2202}, {Kind: Step, Target: 2206}, {Kind: Step, Target: 2208}, {Kind: Step, Target: 2210}, {Kind: Step, Target: 2212}, {Kind: Step, Target: 2214}, {Kind: Step, Target: 2216}, {Kind: Step, Target: 2218}, {Kind: Step, Target: 2220}, {Kind: Step, Target: 2222}, {Kind: Step, Target: 2225}, {Kind: Step, Target: 2228}, {Kind: Step, Target: 2230}}}, // 2232 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 227}}},                              // 2233 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Accept, Target: 2235, Set: 200}}},                 // 2234 branchBindings
	{Rule: 114, Edges: []Edge{{Kind: Accept, Target: 2244, Set: 41}}},                  // 2235 branchBindings
	{Rule: 114, Edges: []Edge{{Kind: Call, Target: 2241, Callee: 115}}},                // 2236 branchBindings
	{Rule: 114, Edges: []Edge{{Kind: Accept, Target: 2238, Set: 42}}},                  // 2237 branchBindings
	{Rule: 114, Edges: []Edge{{Kind: Call, Target: 2240, Callee: 115}}},                // 2238 branchBindings
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 2237}}},                             // 2239 branchBindings
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 2243}}},                             // 2240 branchBindings
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 2239}, {Kind: Step, Target: 2242}}}, // 2241 branchBindings
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 2245}}},                             // 2242 branchBindings
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 2241}}},                             // 2243 branchBindings
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 2236}, {Kind: Step, Target: 2245}}}, // 2244 branchBindings
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 2246}}},                             // 2245 branchBindings
	{Rule: 114, Edges: []Edge{{Kind: Accept, Target: 2247, Set: 43}}},                  // 2246 branchBindings
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 229}}},                              // 2247 branchBindings
	{Rule: 115, Edges: []Edge{{Kind: Call, Target: 2249, Callee: 377}}},                // 2248 branchBinding
	{Rule: 115, Edges: []Edge{{Kind: Accept, Target: 2250, Set: 201}}},                 // 2249 branchBinding
	{Rule: 115, Edges: []Edge{{Kind: Call, Target: 2251, Callee: 169}}},                // 2250 branchBinding
	{Rule: 115, Edges: []Edge{{Kind: Step, Target: 231}}},                              // 2251 branchBinding
	{Rule: 116, Edges: []Edge{{Kind: Accept, Target: 2254, Set: 202}}},                 // 2252 describeTransaction
	{Rule: 116, Edges: []Edge{{Kind: Accept, Target: 2255, Set: 21}}},                  // 2253 describeTransaction
	{Rule: 116, Edges: []Edge{{Kind: Step, Target: 2253}, {Kind: Step, Target: 2255}}}, // 2254 describeTransaction
	{Rule: 116, Edges: []Edge{{Kind: Step, Target: 2258}}},                             // 2255 describeTransaction
	{Rule: 116, Edges: []Edge{{Kind: Accept, Target: 2257, Set: 203}}},                 // 2256 describeTransaction
	{Rule: 116, Edges: []Edge{{Kind: Call, Target: 2259, Callee: 162}}},                // 2257 describeTransaction
	{Rule: 116, Edges: []Edge{{Kind: Step, Target: 2256}, {Kind: Step, Target: 2259}}}, // 2258 describeTransaction
	{Rule: 116, Edges: []Edge{{Kind: Step, Target: 2261}}},                             // 2259 describeTransaction
	{Rule: 116, Edges: []Edge{{Kind: Call, Target: 2262, Callee: 117}}},                // 2260 describeTransaction
	{Rule: 116, Edges: []Edge{{Kind: Step, Target: 2260}, {Kind: Step, Target: 2262}}}, // 2261 describeTransaction
	{Rule: 116, Edges: []Edge{{Kind: Step, Target: 233}}},                              // 2262 describeTransaction
	{Rule: 117, Edges: []Edge{{Kind: Accept, Target: 2264, Set: 115}}},                 // 2263 formatSelector
	{Rule: 117, Edges: []Edge{{Kind: Accept, Target: 2265, Set: 204}}},                 // 2264 formatSelector
	{Rule: 117, Edges: []Edge{{Kind: Step, Target: 235}}},                              // 2265 formatSelector
	{Rule: 118, Edges: []Edge{{Kind: Accept, Target: 2267, Set: 205}}},                 // 2266 cordonNode
	{Rule: 118, Edges: []Edge{{Kind: Accept, Target: 2268, Set: 206}}},                 // 2267 cordonNode
	{Rule: 118, Edges: []Edge{{Kind: Call, Target: 2269, Callee: 410}}},                // 2268 cordonNode
	{Rule: 118, Edges: []Edge{{Kind: Step, Target: 237}}},                              // 2269 cordonNode
	{Rule: 119, Edges: []Edge{{Kind: Accept, Target: 2271, Set: 207}}},                 // 2270 uncordonNode
	{Rule: 119, Edges: []Edge{{Kind: Accept, Target: 2272, Set: 206}}},                 // 2271 uncordonNode
	{Rule: 119, Edges: []Edge{{Kind: Call, Target: 2273, Callee: 410}}},                // 2272 uncordonNode
	{Rule: 119, Edges: []Edge{{Kind: Step, Target: 239}}},                              // 2273 uncordonNode
	{Rule: 120, Edges: []Edge{{Kind: Accept, Target: 2275, Set: 208}}},                 // 2274 drainNode
	{Rule: 120, Edges: []Edge{{Kind: Accept, Target: 2276, Set: 206}}},                 // 2275 drainNode
	{Rule: 120, Edges: []Edge{{Kind: Call, Target: 2277, Callee: 410}}},                // 2276 drainNode
	{Rule: 120, Edges: []Edge{{Kind: Step, Target: 241}}},                              // 2277 drainNode
	{Rule: 121, Edges: []Edge{{Kind: Accept, Target: 2280, Set: 206}}},                 // 2278 dropNode
	{Rule: 121, Edges: []Edge{{Kind: Call, Target: 2281, Callee: 159}}},                // 2279 dropNode
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 2279}, {Kind: Step, Target: 2281}}}, // 2280 dropNode
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 2282}}},                             // 2281 dropNode
	{Rule: 121, Edges: []Edge{{Kind: Call, Target: 2283, Callee: 410}}},                // 2282 dropNode
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 243}}},                              // 2283 dropNode
	{Rule: 122, Edges: []Edge{{Kind: Accept, Target: 2287, Set: 209}}},                 // 2284 rebalance
	{Rule: 122, Edges: []Edge{{Kind: Accept, Target: 2286, Set: 4}}},                   // 2285 rebalance
	{Rule: 122, Edges: []Edge{{Kind: Call, Target: 2288, Callee: 406}}},                // 2286 rebalance
	{Rule: 122, Edges: []Edge{{Kind: Step, Target: 2285}, {Kind: Step, Target: 2288}}}, // 2287 rebalance
	{Rule: 122, Edges: []Edge{{Kind: Step, Target: 245}}},                              // 2288 rebalance
	{Rule: 123, Edges: []Edge{{Kind: Accept, Target: 2290, Set: 210}}},                 // 2289 relocate
	{Rule: 123, Edges: []Edge{{Kind: Call, Target: 2291, Callee: 124}}},                // 2290 relocate
	{Rule: 123, Edges: []Edge{{Kind: Step, Target: 247}}},                              // 2291 relocate
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2297, Callee: 125}}},                // 2292 relocation
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2294, Set: 42}}},                  // 2293 relocation
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2296, Callee: 125}}},                // 2294 relocation
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2293}}},                             // 2295 relocation
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2299}}},                             // 2296 relocation
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2295}, {Kind: Step, Target: 2298}}}, // 2297 relocation
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2306}}},                             // 2298 relocation
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2297}}},                             // 2299 relocation
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2301, Set: 31}}},                  // 2300 relocation
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2302, Callee: 126}}},                // 2301 relocation
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2303, Set: 29}}},                  // 2302 relocation
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2304, Callee: 126}}},                // 2303 relocation
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2306}}},                             // 2304 relocation
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2292}, {Kind: Step, Target: 2300}}}, // 2305 relocation
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2307}}},                             // 2306 relocation
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2308, Set: 211}}},                 // 2307 relocation
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2309, Set: 206}}},                 // 2308 relocation
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2310, Callee: 410}}},                // 2309 relocation
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2320, Callee: 127}}},                // 2310 relocation
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2313, Set: 42}}},                  // 2311 relocation
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2311}, {Kind: Step, Target: 2313}}}, // 2312 relocation
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2314}}},                             // 2313 relocation
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2315, Set: 39}}},                  // 2314 relocation
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2316, Callee: 128}}},                // 2315 relocation
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2317, Callee: 127}}},                // 2316 relocation
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2319}}},                             // 2317 relocation
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2312}}},                             // 2318 relocation
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2322}}},                             // 2319 relocation
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2318}, {Kind: Step, Target: 2321}}}, // 2320 relocation
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 249}}},                              // 2321 relocation
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2320}}},                             // 2322 relocation
	{Rule: 125, Edges: []Edge{{Kind: Call, Target: 2326, Callee: 128}}},                // 2323 movedMember
	{Rule: 125, Edges: []Edge{{Kind: Accept, Target: 2325, Set: 212}}},                 // 2324 movedMember
	{Rule: 125, Edges: []Edge{{Kind: Call, Target: 2327, Callee: 163}}},                // 2325 movedMember
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2324}, {Kind: Step, Target: 2327}}}, // 2326 movedMember
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 251}}},                              // 2327 movedMember
	{Rule: 126, Edges: []Edge{{Kind: Call, Target: 2333, Callee: 128}}},                // 2328 members
	{Rule: 126, Edges: []Edge{{Kind: Accept, Target: 2330, Set: 42}}},                  // 2329 members
	{Rule: 126, Edges: []Edge{{Kind: Call, Target: 2332, Callee: 128}}},                // 2330 members
	{Rule: 126, Edges: []Edge{{Kind: Step, Target: 2329}}},                             // 2331 members
	{Rule: 126, Edges: []Edge{{Kind: Step, Target: 2335}}},                             // 2332 members
	{Rule: 126, Edges: []Edge{{Kind: Step, Target: 2331}, {Kind: Step, Target: 2334}}}, // 2333 members
	{Rule: 126, Edges: []Edge{{Kind: Step, Target: 253}}},                              // 2334 members
	{Rule: 126, Edges: []Edge{{Kind: Step, Target: 2333}}},                             // 2335 members
	{Rule: 127, Edges: []Edge{{Kind: Accept, Target: 2337, Set: 213}}},                 // 2336 preferences
	{Rule: 127, Edges: []Edge{{Kind: Accept, Target: 2338, Set: 214}}},                 // 2337 preferences
	{Rule: 127, Edges: []Edge{{Kind: Step, Target: 255}}},                              // 2338 preferences
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2340, Set: 176}}},                 // 2339 member
	{Rule: 128, Edges: []Edge{{Kind: Call, Target: 2371, Callee: 390}}},                // 2340 member
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2342, Set: 181}}},                 // 2341 member
	{Rule: 128, Edges: []Edge{{Kind: Call, Target: 2371, Callee: 391}}},                // 2342 member
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2344, Set: 185}}},                 // 2343 member
	{Rule: 128, Edges: []Edge{{Kind: Call, Target: 2371, Callee: 400}}},                // 2344 member
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2346, Set: 177}}},                 // 2345 member
	{Rule: 128, Edges: []Edge{{Kind: Call, Target: 2371, Callee: 392}}},                // 2346 member
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2348, Set: 178}}},                 // 2347 member
	{Rule: 128, Edges: []Edge{{Kind: Call, Target: 2371, Callee: 393}}},                // 2348 member
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2350, Set: 183}}},                 // 2349 member
	{Rule: 128, Edges: []Edge{{Kind: Call, Target: 2371, Callee: 396}}},                // 2350 member
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2352, Set: 184}}},                 // 2351 member
	{Rule: 128, Edges: []Edge{{Kind: Call, Target: 2371, Callee: 397}}},                // 2352 member
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2354, Set: 182}}},                 // 2353 member
	{Rule: 128, Edges: []Edge{{Kind: Call, Target: 2371, Callee: 394}}},                // 2354 member
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2356, Set: 179}}},                 // 2355 member
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2357, Set: 104}}},                 // 2356 member
	{Rule: 128, Edges: []Edge{{Kind: Call, Target: 2371, Callee: 395}}},                // 2357 member
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2359, Set: 102}}},                 // 2358 member
	{Rule: 128, Edges: []Edge{{Kind: Call, Target: 2371, Callee: 398}}},                // 2359 member
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2361, Set: 103}}},                 // 2360 member
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2362, Set: 104}}},                 // 2361 member
	{Rule: 128, Edges: []Edge{{Kind: Call, Target: 2371, Callee: 399}}},                // 2362 member
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2364, Set: 180}}},                 // 2363 member
	{Rule: 128, Edges: []Edge{{Kind: Call, Target: 2371, Callee: 401}}},                // 2364 member
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2366, Set: 105}}},                 // 2365 member
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2367, Set: 106}}},                 // 2366 member
	{Rule: 128, Edges: []Edge{{Kind: Call, Target: 2371, Callee: 403}}},                // 2367 member
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2369, Set: 134}}},                 // 2368 member
	{Rule: 128, Edges: []Edge{{Kind: Call, Target: 2371, Callee: 389}}},                // 2369 member
	{Rule: 128, Edges: []Edge{{Kind: Step, Target: 2339}, {Kind: Step, Target: 2341}, {Kind: Step, Target: 2343}, {Kind: Step, Target: 2345}, {Kind: Step, Target: 2347}, {Kind: Step, Target: 2349}, {Kind: Step, Target: 2351}, {Kind: Step, Target: 2353}, {Kind: Step, Target: 2355}, {Kind: Step, Target: 2358}, {Kind: Step, Target: 2360}, {Kind: Step, Target: 2363}, {Kind: Step, Target: 2365}, {Kind: Step, Target: 2368}}}, // 2370 member
	{Rule: 128, Edges: []Edge{{Kind: Step, Target: 257}}},                                                                                      // 2371 member
	{Rule: 129, Edges: []Edge{{Kind: Accept, Target: 2373, Set: 215}}},                                                                         // 2372 useDomain
	{Rule: 129, Edges: []Edge{{Kind: Call, Target: 2374, Callee: 406}}},                                                                        // 2373 useDomain
	{Rule: 129, Edges: []Edge{{Kind: Step, Target: 259}}},                                                                                      // 2374 useDomain
	{Rule: 130, Edges: []Edge{{Kind: Accept, Target: 2376, Set: 216}}},                                                                         // 2375 listDomains
	{Rule: 130, Edges: []Edge{{Kind: Accept, Target: 2377, Set: 217}}},                                                                         // 2376 listDomains
	{Rule: 130, Edges: []Edge{{Kind: Step, Target: 261}}},                                                                                      // 2377 listDomains
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2379, Set: 218}}},                                                                         // 2378 begin
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 263}}},                                                                                      // 2379 begin
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2381, Set: 219}}},                                                                         // 2380 commit
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 265}}},                                                                                      // 2381 commit
	{Rule: 133, Edges: []Edge{{Kind: Accept, Target: 2383, Set: 220}}},                                                                         // 2382 revert
	{Rule: 133, Edges: []Edge{{Kind: Step, Target: 267}}},                                                                                      // 2383 revert
	{Rule: 134, Edges: []Edge{{Kind: Accept, Target: 2385, Set: 221}}},                                                                         // 2384 attachTransaction
	{Rule: 134, Edges: []Edge{{Kind: Accept, Target: 2386, Set: 202}}},                                                                         // 2385 attachTransaction
	{Rule: 134, Edges: []Edge{{Kind: Accept, Target: 2387, Set: 21}}},                                                                          // 2386 attachTransaction
	{Rule: 134, Edges: []Edge{{Kind: Step, Target: 269}}},                                                                                      // 2387 attachTransaction
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2394, Set: 199}}},                                                                         // 2388 backup
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2395, Set: 34}}},                                                                          // 2389 backup
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2392, Set: 4}}},                                                                           // 2390 backup
	{Rule: 135, Edges: []Edge{{Kind: Call, Target: 2393, Callee: 406}}},                                                                        // 2391 backup
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2391}, {Kind: Step, Target: 2393}}},                                                         // 2392 backup
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2395}}},                                                                                     // 2393 backup
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2389}, {Kind: Step, Target: 2390}}},                                                         // 2394 backup
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2396}}},                                                                                     // 2395 backup
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2397, Set: 29}}},                                                                          // 2396 backup
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2400, Set: 21}}},                                                                          // 2397 backup
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2399, Set: 78}}},                                                                          // 2398 backup
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2401, Set: 222}}},                                                                         // 2399 backup
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2398}, {Kind: Step, Target: 2401}}},                                                         // 2400 backup
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2408}}},                                                                                     // 2401 backup
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2403, Set: 78}}},                                                                          // 2402 backup
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2409, Set: 137}}},                                                                         // 2403 backup
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2405, Set: 78}}},                                                                          // 2404 backup
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2409, Set: 223}}},                                                                         // 2405 backup
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2407, Set: 119}}},                                                                         // 2406 backup
	{Rule: 135, Edges: []Edge{{Kind: Call, Target: 2409, Callee: 164}}},                                                                        // 2407 backup
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2402}, {Kind: Step, Target: 2404}, {Kind: Step, Target: 2406}, {Kind: Step, Target: 2409}}}, // 2408 backup
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 271}}},                                                                                      // 2409 backup
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2411, Set: 224}}},                                                                         // 2410 restore
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2412, Set: 34}}},                                                                          // 2411 restore
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2413, Set: 31}}},                                                                          // 2412 restore
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2415, Set: 21}}},                                                                          // 2413 restore
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2416, Set: 18}}},                                                                          // 2414 restore
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2414}, {Kind: Step, Target: 2416}}},                                                         // 2415 restore
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2421}}},                                                                                     // 2416 restore
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2418, Set: 33}}},                                                                          // 2417 restore
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2419, Set: 225}}},                                                                         // 2418 restore
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2420, Set: 26}}},                                                                          // 2419 restore
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2422, Set: 226}}},                                                                         // 2420 restore
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2417}, {Kind: Step, Target: 2422}}},                                                         // 2421 restore
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2423}}},                                                                                     // 2422 restore
	{Rule: 136, Edges: []Edge{{Kind: Call, Target: 2439, Callee: 137}}},                                                                        // 2423 restore
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2425, Set: 224}}},                                                                         // 2424 restore
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2426, Set: 4}}},                                                                           // 2425 restore
	{Rule: 136, Edges: []Edge{{Kind: Call, Target: 2429, Callee: 374}}},                                                                        // 2426 restore
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2428, Set: 89}}},                                                                          // 2427 restore
	{Rule: 136, Edges: []Edge{{Kind: Call, Target: 2430, Callee: 374}}},                                                                        // 2428 restore
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2427}, {Kind: Step, Target: 2430}}},                                                         // 2429 restore
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2431}}},                                                                                     // 2430 restore
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2432, Set: 31}}},                                                                          // 2431 restore
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2434, Set: 21}}},                                                                          // 2432 restore
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2435, Set: 18}}},                                                                          // 2433 restore
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2433}, {Kind: Step, Target: 2435}}},                                                         // 2434 restore
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2436}}},                                                                                     // 2435 restore
	{Rule: 136, Edges: []Edge{{Kind: Call, Target: 2437, Callee: 137}}},                                                                        // 2436 restore
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2439}}},                                                                                     // 2437 restore
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2410}, {Kind: Step, Target: 2424}}},                                                         // 2438 restore
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 273}}},                                                                                      // 2439 restore
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2441, Set: 227}}},                                                                         // 2440 restoreOptions
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2443, Set: 228}}},                                                                         // 2441 restoreOptions
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2440}, {Kind: Step, Target: 2443}}},                                                         // 2442 restoreOptions
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2449}}},                                                                                     // 2443 restoreOptions
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2445, Set: 78}}},                                                                          // 2444 restoreOptions
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2450, Set: 137}}},                                                                         // 2445 restoreOptions
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2447, Set: 78}}},                                                                          // 2446 restoreOptions
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2448, Set: 229}}},                                                                         // 2447 restoreOptions
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2450, Set: 230}}},                                                                         // 2448 restoreOptions
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2444}, {Kind: Step, Target: 2446}, {Kind: Step, Target: 2450}}},                             // 2449 restoreOptions
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 275}}},                                                                                      // 2450 restoreOptions
	{Rule: 138, Edges: []Edge{{Kind: Step, Target: 2452}}},                                                                                     // 2451 expr
	{Rule: 138, Edges: []Edge{{Kind: Call, Target: 2453, Callee: 139}}},                                                                        // 2452 expr
	{Rule: 138, Edges: []Edge{{Kind: Step, Target: 2464}}},                                                                                     // 2453 expr
	{Rule: 138, Edges: []Edge{{Kind: Loop, Target: 2455}}},                                                                                     // 2454 expr
	{Rule: 138, Edges: []Edge{{Kind: Accept, Target: 2456, Set: 231}}},                                                                         // 2455 expr
	{Rule: 138, Edges: []Edge{{Kind: Call, Target: 2463, Callee: 138, Tight: true}}},                                                           // 2456 expr
	{Rule: 138, Edges: []Edge{{Kind: Loop, Target: 2458}}},                                                                                     // 2457 expr
	{Rule: 138, Edges: []Edge{{Kind: Accept, Target: 2459, Set: 232}}},                                                                         // 2458 expr
	{Rule: 138, Edges: []Edge{{Kind: Call, Target: 2463, Callee: 138, Tight: true}}},                                                           // 2459 expr
	{Rule: 138, Edges: []Edge{{Kind: Loop, Target: 2461}}},                                                                                     // 2460 expr
	{Rule: 138, Edges: []Edge{{Kind: Call, Target: 2463, Callee: 140}}},                                                                        // 2461 expr
	{Rule: 138, Edges: []Edge{{Kind: Step, Target: 2454}, {Kind: Step, Target: 2457}, {Kind: Step, Target: 2460}}},                             // 2462 expr
	{Rule: 138, Edges: []Edge{{Kind: Step, Target: 2466}}},                                                                                     // 2463 expr
	{Rule: 138, Edges: []Edge{{Kind: Step, Target: 2462}, {Kind: Step, Target: 2465}}},                                                         // 2464 expr
	{Rule: 138, Edges: []Edge{{Kind: Step, Target: 277}}},                                                                                      // 2465 expr
	{Rule: 138, Edges: []Edge{{Kind: Step, Target: 2464}}},                                                                                     // 2466 expr
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 2468}}},                                                                                     // 2467 term
	{Rule: 139, Edges: []Edge{{Kind: Call, Target: 2472, Callee: 141}}},                                                                        // 2468 term
	{Rule: 139, Edges: []Edge{{Kind: Accept, Target: 2470, Set: 233}}},                                                                         // 2469 term
	{Rule: 139, Edges: []Edge{{Kind: Call, Target: 2472, Callee: 139, Tight: true}}},                                                           // 2470 term
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 2467}, {Kind: Step, Target: 2469}}},                                                         // 2471 term
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 2484}}},                                                                                     // 2472 term
	{Rule: 139, Edges: []Edge{{Kind: Loop, Target: 2474}}},                                                                                     // 2473 term
	{Rule: 139, Edges: []Edge{{Kind: Accept, Target: 2475, Set: 234}}},                                                                         // 2474 term
	{Rule: 139, Edges: []Edge{{Kind: Call, Target: 2483, Callee: 139, Tight: true}}},                                                           // 2475 term
	{Rule: 139, Edges: []Edge{{Kind: Loop, Target: 2477}}},                                                                                     // 2476 term
	{Rule: 139, Edges: []Edge{{Kind: Accept, Target: 2478, Set: 235}}},                                                                         // 2477 term
	{Rule: 139, Edges: []Edge{{Kind: Call, Target: 2483, Callee: 139, Tight: true}}},                                                           // 2478 term
	{Rule: 139, Edges: []Edge{{Kind: Loop, Target: 2480}}},                                                                                     // 2479 term
	{Rule: 139, Edges: []Edge{{Kind: Accept, Target: 2481, Set: 89}}},                                                                          // 2480 term
	{Rule: 139, Edges: []Edge{{Kind: Call, Target: 2483, Callee: 157}}},                                                                        // 2481 term
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 2473}, {Kind: Step, Target: 2476}, {Kind: Step, Target: 2479}}},                             // 2482 term
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 2486}}},                                                                                     // 2483 term
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 2482}, {Kind: Step, Target: 2485}}},                                                         // 2484 term
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 279}}},                                                                                      // 2485 term
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 2484}}},                                                                                     // 2486 term
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2488, Set: 236}}},                                                                         // 2487 comparison
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2540, Callee: 139}}},                                                                        // 2488 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2491, Set: 237}}},                                                                         // 2489 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2492, Set: 238}}},                                                                         // 2490 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2490}, {Kind: Step, Target: 2492}}},                                                         // 2491 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2493}}},                                                                                     // 2492 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2494, Set: 239}}},                                                                         // 2493 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2495, Set: 31}}},                                                                          // 2494 comparison
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2540, Callee: 139}}},                                                                        // 2495 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2498, Set: 238}}},                                                                         // 2496 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2496}, {Kind: Step, Target: 2498}}},                                                         // 2497 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2499}}},                                                                                     // 2498 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2500, Set: 240}}},                                                                         // 2499 comparison
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2540, Callee: 139}}},                                                                        // 2500 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2503, Set: 238}}},                                                                         // 2501 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2501}, {Kind: Step, Target: 2503}}},                                                         // 2502 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2504}}},                                                                                     // 2503 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2505, Set: 241}}},                                                                         // 2504 comparison
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2506, Callee: 139}}},                                                                        // 2505 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2507, Set: 231}}},                                                                         // 2506 comparison
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2508, Callee: 139}}},                                                                        // 2507 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2540}}},                                                                                     // 2508 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2511, Set: 237}}},                                                                         // 2509 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2512, Set: 238}}},                                                                         // 2510 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2510}, {Kind: Step, Target: 2512}}},                                                         // 2511 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2513}}},                                                                                     // 2512 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2516, Set: 242}}},                                                                         // 2513 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2515, Set: 89}}},                                                                          // 2514 comparison
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2517, Callee: 157}}},                                                                        // 2515 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2514}, {Kind: Step, Target: 2517}}},                                                         // 2516 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2540}}},                                                                                     // 2517 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2520, Set: 238}}},                                                                         // 2518 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2518}, {Kind: Step, Target: 2520}}},                                                         // 2519 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2521}}},                                                                                     // 2520 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2522, Set: 38}}},                                                                          // 2521 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2523, Set: 41}}},                                                                          // 2522 comparison
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2528, Callee: 138}}},                                                                        // 2523 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2525, Set: 42}}},                                                                          // 2524 comparison
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2527, Callee: 138}}},                                                                        // 2525 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2524}}},                                                                                     // 2526 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2530}}},                                                                                     // 2527 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2526}, {Kind: Step, Target: 2529}}},                                                         // 2528 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2532}}},                                                                                     // 2529 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2528}}},                                                                                     // 2530 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2533, Set: 42}}},                                                                          // 2531 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2531}, {Kind: Step, Target: 2533}}},                                                         // 2532 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2534}}},                                                                                     // 2533 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2537, Set: 43}}},                                                                          // 2534 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2536, Set: 89}}},                                                                          // 2535 comparison
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2538, Callee: 157}}},                                                                        // 2536 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2535}, {Kind: Step, Target: 2538}}},                                                         // 2537 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2540}}},                                                                                     // 2538 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2487}, {Kind: Step, Target: 2489}, {Kind: Step, Target: 2497}, {Kind: Step, Target: 2502}, {Kind: Step, Target: 2509}, {Kind: Step, Target: 2519}}}, // 2539 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 281}}},               // 2540 comparison
	{Rule: 141, Edges: []Edge{{Kind: Call, Target: 2553, Callee: 142}}}, // 2541 primary
	{Rule: 141, Edges: []Edge{{Kind: Call, Target: 2553, Callee: 143}}}, // 2542 primary
	{Rule: 141, Edges: []Edge{{Kind: Call, Target: 2553, Callee: 144}}}, // 2543 primary
	{Rule: 141, Edges: []Edge{{Kind: Call, Target: 2553, Callee: 148}}}, // 2544 primary
	{Rule: 141, Edges: []Edge{{Kind: Call, Target: 2553, Callee: 149}}}, // 2545 primary
	{Rule: 141, Edges: []Edge{{Kind: Call, Target: 2553, Callee: 150}}}, // 2546 primary
	{Rule: 141, Edges: []Edge{{Kind: Call, Target: 2553, Callee: 153}}}, // 2547 primary
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2549, Set: 41}}},   // 2548 primary
	{Rule: 141, Edges: []Edge{{Kind: Call, Target: 2550, Callee: 138}}}, // 2549 primary
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2551, Set: 43}}},   // 2550 primary
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2553}}},              // 2551 primary
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2541}, {Kind: Step, Target: 2542}, {Kind: Step, Target: 2543}, {Kind: Step, Target: 2544}, {Kind: Step, Target: 2545}, {Kind: Step, Target: 2546}, {Kind: Step, Target: 2547}, {Kind: Step, Target: 2548}}}, // 2552 primary
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 283}}},                                                          // 2553 primary
	{Rule: 142, Edges: []Edge{{Kind: Accept, Target: 2555, Set: 243}}},                                             // 2554 literal
	{Rule: 142, Edges: []Edge{{Kind: Step, Target: 285}}},                                                          // 2555 literal
	{Rule: 143, Edges: []Edge{{Kind: Accept, Target: 2557, Set: 165}}},                                             // 2556 udfCall
	{Rule: 143, Edges: []Edge{{Kind: Accept, Target: 2558, Set: 244}}},                                             // 2557 udfCall
	{Rule: 143, Edges: []Edge{{Kind: Call, Target: 2559, Callee: 372}}},                                            // 2558 udfCall
	{Rule: 143, Edges: []Edge{{Kind: Accept, Target: 2560, Set: 41}}},                                              // 2559 udfCall
	{Rule: 143, Edges: []Edge{{Kind: Call, Target: 2561, Callee: 147}}},                                            // 2560 udfCall
	{Rule: 143, Edges: []Edge{{Kind: Accept, Target: 2562, Set: 43}}},                                              // 2561 udfCall
	{Rule: 143, Edges: []Edge{{Kind: Step, Target: 287}}},                                                          // 2562 udfCall
	{Rule: 144, Edges: []Edge{{Kind: Call, Target: 2564, Callee: 146}}},                                            // 2563 call
	{Rule: 144, Edges: []Edge{{Kind: Accept, Target: 2573, Set: 41}}},                                              // 2564 call
	{Rule: 144, Edges: []Edge{{Kind: Accept, Target: 2574, Set: 245}}},                                             // 2565 call
	{Rule: 144, Edges: []Edge{{Kind: Call, Target: 2569, Callee: 147}}},                                            // 2566 call
	{Rule: 144, Edges: []Edge{{Kind: Accept, Target: 2568, Set: 89}}},                                              // 2567 call
	{Rule: 144, Edges: []Edge{{Kind: Call, Target: 2570, Callee: 145}}},                                            // 2568 call
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 2567}, {Kind: Step, Target: 2570}}},                             // 2569 call
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 2574}}},                                                         // 2570 call
	{Rule: 144, Edges: []Edge{{Kind: Accept, Target: 2572, Set: 239}}},                                             // 2571 call
	{Rule: 144, Edges: []Edge{{Kind: Call, Target: 2574, Callee: 138}}},                                            // 2572 call
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 2565}, {Kind: Step, Target: 2566}, {Kind: Step, Target: 2571}}}, // 2573 call
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 2575}}},                                                         // 2574 call
	{Rule: 144, Edges: []Edge{{Kind: Accept, Target: 2576, Set: 43}}},                                              // 2575 call
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 289}}},                                                          // 2576 call
	{Rule: 145, Edges: []Edge{{Kind: Accept, Target: 2595, Set: 68}}},                                              // 2577 nestedType
	{Rule: 145, Edges: []Edge{{Kind: Accept, Target: 2579, Set: 46}}},                                              // 2578 nestedType
	{Rule: 145, Edges: []Edge{{Kind: Accept, Target: 2580, Set: 47}}},                                              // 2579 nestedType
	{Rule: 145, Edges: []Edge{{Kind: Call, Target: 2583, Callee: 32}}},                                             // 2580 nestedType
	{Rule: 145, Edges: []Edge{{Kind: Accept, Target: 2582, Set: 42}}},                                              // 2581 nestedType
	{Rule: 145, Edges: []Edge{{Kind: Call, Target: 2584, Callee: 34}}},                                             // 2582 nestedType
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 2581}}},                                                         // 2583 nestedType
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 2585}}},                                                         // 2584 nestedType
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 2583}, {Kind: Step, Target: 2586}}},                             // 2585 nestedType
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 2587}}},                                                         // 2586 nestedType
	{Rule: 145, Edges: []Edge{{Kind: Accept, Target: 2588, Set: 48}}},                                              // 2587 nestedType
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 2595}}},                                                         // 2588 nestedType
	{Rule: 145, Edges: []Edge{{Kind: Accept, Target: 2590, Set: 49}}},                                              // 2589 nestedType
	{Rule: 145, Edges: []Edge{{Kind: Accept, Target: 2591, Set: 47}}},                                              // 2590 nestedType
	{Rule: 145, Edges: []Edge{{Kind: Call, Target: 2592, Callee: 32}}},                                             // 2591 nestedType
	{Rule: 145, Edges: []Edge{{Kind: Accept, Target: 2593, Set: 48}}},                                              // 2592 nestedType
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 2595}}},                                                         // 2593 nestedType
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 2577}, {Kind: Step, Target: 2578}, {Kind: Step, Target: 2589}}}, // 2594 nestedType
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 291}}},                                                          // 2595 nestedType
	{Rule: 146, Edges: []Edge{{Kind: Call, Target: 2597, Callee: 372}}},                                            // 2596 functionName
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 293}}},                                                          // 2597 functionName
	{Rule: 147, Edges: []Edge{{Kind: Call, Target: 2603, Callee: 138}}},                                            // 2598 arguments
	{Rule: 147, Edges: []Edge{{Kind: Accept, Target: 2600, Set: 42}}},                                              // 2599 arguments
	{Rule: 147, Edges: []Edge{{Kind: Call, Target: 2602, Callee: 138}}},                                            // 2600 arguments
	{Rule: 147, Edges: []Edge{{Kind: Step, Target: 2599}}},                                                         // 2601 arguments
	{Rule: 147, Edges: []Edge{{Kind: Step, Target: 2605}}},                                                         // 2602 arguments
	{Rule: 147, Edges: []Edge{{Kind: Step, Target: 2601}, {Kind: Step, Target: 2604}}},                             // 2603 arguments
	{Rule: 147, Edges: []Edge{{Kind: Step, Target: 2607}}},                                                         // 2604 arguments
	{Rule: 147, Edges: []Edge{{Kind: Step, Target: 2603}}},                                                         // 2605 arguments
	{Rule: 147, Edges: []Edge{{Kind: Accept, Target: 2608, Set: 42}}},                                              // 2606 arguments
	{Rule: 147, Edges: []Edge{{Kind: Step, Target: 2606}, {Kind: Step, Target: 2608}}},                             // 2607 arguments
	{Rule: 147, Edges: []Edge{{Kind: Step, Target: 2610}}},                                                         // 2608 arguments
	{Rule: 147, Edges: []Edge{{Kind: Step, Target: 2598}, {Kind: Step, Target: 2610}}},                             // 2609 arguments
	{Rule: 147, Edges: []Edge{{Kind: Step, Target: 295}}},                                                          // 2610 arguments
	{Rule: 148, Edges: []Edge{{Kind: Accept, Target: 2612, Set: 246}}},                                             // 2611 array
	{Rule: 148, Edges: []Edge{{Kind: Call, Target: 2617, Callee: 138}}},                                            // 2612 array
	{Rule: 148, Edges: []Edge{{Kind: Accept, Target: 2614, Set: 42}}},                                              // 2613 array
	{Rule: 148, Edges: []Edge{{Kind: Call, Target: 2616, Callee: 138}}},                                            // 2614 array
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 2613}}},                                                         // 2615 array
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 2619}}},                                                         // 2616 array
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 2615}, {Kind: Step, Target: 2618}}},                             // 2617 array
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 2621}}},                                                         // 2618 array
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 2617}}},                                                         // 2619 array
	{Rule: 148, Edges: []Edge{{Kind: Accept, Target: 2622, Set: 42}}},                                              // 2620 array
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 2620}, {Kind: Step, Target: 2622}}},                             // 2621 array
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 2623}}},                                                         // 2622 array
	{Rule: 148, Edges: []Edge{{Kind: Accept, Target: 2624, Set: 247}}},                                             // 2623 array
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 297}}},                                                          // 2624 array
	{Rule: 149, Edges: []Edge{{Kind: Accept, Target: 2626, Set: 248}}},                                             // 2625 ifExpr
	{Rule: 149, Edges: []Edge{{Kind: Call, Target: 2627, Callee: 138}}},                                            // 2626 ifExpr
	{Rule: 149, Edges: []Edge{{Kind: Accept, Target: 2628, Set: 249}}},                                             // 2627 ifExpr
	{Rule: 149, Edges: []Edge{{Kind: Call, Target: 2629, Callee: 138}}},                                            // 2628 ifExpr
	{Rule: 149, Edges: []Edge{{Kind: Accept, Target: 2630, Set: 250}}},                                             // 2629 ifExpr
	{Rule: 149, Edges: []Edge{{Kind: Call, Target: 2631, Callee: 138}}},                                            // 2630 ifExpr
	{Rule: 149, Edges: []Edge{{Kind: Accept, Target: 2632, Set: 251}}},                                             // 2631 ifExpr
	{Rule: 149, Edges: []Edge{{Kind: Step, Target: 299}}},                                                          // 2632 ifExpr
	{Rule: 150, Edges: []Edge{{Kind: Accept, Target: 2635, Set: 252}}},                                             // 2633 caseExpr
	{Rule: 150, Edges: []Edge{{Kind: Call, Target: 2636, Callee: 151}}},                                            // 2634 caseExpr
	{Rule: 150, Edges: []Edge{{Kind: Step, Target: 2634}, {Kind: Step, Target: 2636}}},                             // 2635 caseExpr
	{Rule: 150, Edges: []Edge{{Kind: Step, Target: 2638}}},                                                         // 2636 caseExpr
	{Rule: 150, Edges: []Edge{{Kind: Call, Target: 2639, Callee: 152}}},                                            // 2637 caseExpr
	{Rule: 150, Edges: []Edge{{Kind: Step, Target: 2637}}},                                                         // 2638 caseExpr
	{Rule: 150, Edges: []Edge{{Kind: Step, Target: 2640}}},                                                         // 2639 caseExpr
	{Rule: 150, Edges: []Edge{{Kind: Step, Target: 2638}, {Kind: Step, Target: 2641}}},                             // 2640 caseExpr
	{Rule: 150, Edges: []Edge{{Kind: Step, Target: 2644}}},                                                         // 2641 caseExpr
	{Rule: 150, Edges: []Edge{{Kind: Accept, Target: 2643, Set: 250}}},                                             // 2642 caseExpr
	{Rule: 150, Edges: []Edge{{Kind: Call, Target: 2645, Callee: 138}}},                                            // 2643 caseExpr
	{Rule: 150, Edges: []Edge{{Kind: Step, Target: 2642}, {Kind: Step, Target: 2645}}},                             // 2644 caseExpr
	{Rule: 150, Edges: []Edge{{Kind: Step, Target: 2646}}},                                                         // 2645 caseExpr
	{Rule: 150, Edges: []Edge{{Kind: Accept, Target: 2647, Set: 251}}},                                             // 2646 caseExpr
	{Rule: 150, Edges: []Edge{{Kind: Step, Target: 301}}},                                                          // 2647 caseExpr
	{Rule: 151, Edges: []Edge{{Kind: Call, Target: 2649, Callee: 138}}},                                            // 2648 caseOperand
	{Rule: 151, Edges: []Edge{{Kind: Step, Target: 303}}},                                                          // 2649 caseOperand
	{Rule: 152, Edges: []Edge{{Kind: Accept, Target: 2651, Set: 253}}},                                             // 2650 whenArm
	{Rule: 152, Edges: []Edge{{Kind: Call, Target: 2652, Callee: 138}}},                                            // 2651 whenArm
	{Rule: 152, Edges: []Edge{{Kind: Accept, Target: 2653, Set: 249}}},                                             // 2652 whenArm
	{Rule: 152, Edges: []Edge{{Kind: Call, Target: 2654, Callee: 138}}},                                            // 2653 whenArm
	{Rule: 152, Edges: []Edge{{Kind: Step, Target: 305}}},                                                          // 2654 whenArm
	{Rule: 153, Edges: []Edge{{Kind: Call, Target: 2662, Callee: 155}}},                                            // 2655 fieldRef
	{Rule: 153, Edges: []Edge{{Kind: Call, Target: 2657, Callee: 156}}},                                            // 2656 fieldRef
	{Rule: 153, Edges: []Edge{{Kind: Accept, Target: 2658, Set: 254}}},                                             // 2657 fieldRef
	{Rule: 153, Edges: []Edge{{Kind: Call, Target: 2659, Callee: 155}}},                                            // 2658 fieldRef
	{Rule: 153, Edges: []Edge{{Kind: Step, Target: 2662}}},                                                         // 2659 fieldRef
	{Rule: 153, Edges: []Edge{{Kind: Call, Target: 2662, Callee: 154}}},                                            // 2660 fieldRef
	{Rule: 153, Edges: []Edge{{Kind: Step, Target: 2655}, {Kind: Step, Target: 2656}, {Kind: Step, Target: 2660}}}, // 2661 fieldRef
	{Rule: 153, Edges: []Edge{{Kind: Step, Target: 307}}},                                                          // 2662 fieldRef
	{Rule: 154, Edges: []Edge{{Kind: Accept, Target: 2664, Set: 255}}},                                             // 2663 stateRef
	{Rule: 154, Edges: []Edge{{Kind: Accept, Target: 2665, Set: 254}}},                                             // 2664 stateRef
	{Rule: 154, Edges: []Edge{{Kind: Call, Target: 2666, Callee: 372}}},                                            // 2665 stateRef
	{Rule: 154, Edges: []Edge{{Kind: Accept, Target: 2667, Set: 254}}},                                             // 2666 stateRef
	{Rule: 154, Edges: []Edge{{Kind: Call, Target: 2668, Callee: 155}}},                                            // 2667 stateRef
	{Rule: 154, Edges: []Edge{{Kind: Step, Target: 309}}},                                                          // 2668 stateRef
	{Rule: 155, Edges: []Edge{{Kind: Call, Target: 2670, Callee: 372}}},                                            // 2669 fieldName
	{Rule: 155, Edges: []Edge{{Kind: Step, Target: 311}}},                                                          // 2670 fieldName
	{Rule: 156, Edges: []Edge{{Kind: Accept, Target: 2672, Set: 256}}},                                             // 2671 scope
	{Rule: 156, Edges: []Edge{{Kind: Step, Target: 313}}},                                                          // 2672 scope
	{Rule: 157, Edges: []Edge{{Kind: Accept, Target: 2674, Set: 257}}},                                             // 2673 castType
	{Rule: 157, Edges: []Edge{{Kind: Step, Target: 315}}},                                                          // 2674 castType
	{Rule: 158, Edges: []Edge{{Kind: Accept, Target: 2676, Set: 248}}},                                             // 2675 ifNotExists
	{Rule: 158, Edges: []Edge{{Kind: Accept, Target: 2677, Set: 238}}},                                             // 2676 ifNotExists
	{Rule: 158, Edges: []Edge{{Kind: Accept, Target: 2678, Set: 258}}},                                             // 2677 ifNotExists
	{Rule: 158, Edges: []Edge{{Kind: Step, Target: 317}}},                                                          // 2678 ifNotExists
	{Rule: 159, Edges: []Edge{{Kind: Accept, Target: 2680, Set: 248}}},                                             // 2679 ifExists
	{Rule: 159, Edges: []Edge{{Kind: Accept, Target: 2681, Set: 258}}},                                             // 2680 ifExists
	{Rule: 159, Edges: []Edge{{Kind: Step, Target: 319}}},                                                          // 2681 ifExists
	{Rule: 160, Edges: []Edge{{Kind: Accept, Target: 2683, Set: 232}}},                                             // 2682 orReplace
	{Rule: 160, Edges: []Edge{{Kind: Accept, Target: 2684, Set: 259}}},                                             // 2683 orReplace
	{Rule: 160, Edges: []Edge{{Kind: Step, Target: 321}}},                                                          // 2684 orReplace
	{Rule: 161, Edges: []Edge{{Kind: Accept, Target: 2686, Set: 260}}},                                             // 2685 attachment
	{Rule: 161, Edges: []Edge{{Kind: Step, Target: 323}}},                                                          // 2686 attachment
	{Rule: 162, Edges: []Edge{{Kind: Accept, Target: 2688, Set: 24}}},                                              // 2687 count
	{Rule: 162, Edges: []Edge{{Kind: Step, Target: 325}}},                                                          // 2688 count
	{Rule: 163, Edges: []Edge{{Kind: Accept, Target: 2690, Set: 24}}},                                              // 2689 unsigned
	{Rule: 163, Edges: []Edge{{Kind: Step, Target: 327}}},                                                          // 2690 unsigned
	{Rule: 164, Edges: []Edge{{Kind: Accept, Target: 2692, Set: 24}}},                                              // 2691 duration
	{Rule: 164, Edges: []Edge{{Kind: Call, Target: 2693, Callee: 165}}},                                            // 2692 duration
	{Rule: 164, Edges: []Edge{{Kind: Step, Target: 329}}},                                                          // 2693 duration
	{Rule: 165, Edges: []Edge{{Kind: Accept, Target: 2695, Set: 261}}},                                             // 2694 durationUnit
	{Rule: 165, Edges: []Edge{{Kind: Step, Target: 331}}},                                                          // 2695 durationUnit
	{Rule: 166, Edges: []Edge{{Kind: Accept, Target: 2697, Set: 24}}},                                              // 2696 byteSize
	{Rule: 166, Edges: []Edge{{Kind: Call, Target: 2698, Callee: 167}}},                                            // 2697 byteSize
	{Rule: 166, Edges: []Edge{{Kind: Step, Target: 333}}},                                                          // 2698 byteSize
	{Rule: 167, Edges: []Edge{{Kind: Accept, Target: 2700, Set: 262}}},                                             // 2699 byteUnit
	{Rule: 167, Edges: []Edge{{Kind: Step, Target: 335}}},                                                          // 2700 byteUnit
	{Rule: 168, Edges: []Edge{{Kind: Call, Target: 2704, Callee: 369}}},                                            // 2701 externalName
	{Rule: 168, Edges: []Edge{{Kind: Accept, Target: 2704, Set: 21}}},                                              // 2702 externalName
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 2701}, {Kind: Step, Target: 2702}}},                             // 2703 externalName
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 337}}},                                                          // 2704 externalName
	{Rule: 169, Edges: []Edge{{Kind: Accept, Target: 2706, Set: 263}}},                                             // 2705 literalValue
	{Rule: 169, Edges: []Edge{{Kind: Step, Target: 339}}},                                                          // 2706 literalValue
	{Rule: 170, Edges: []Edge{{Kind: Accept, Target: 2708, Set: 95}}},                                              // 2707 resourceBinding
	{Rule: 170, Edges: []Edge{{Kind: Call, Target: 2710, Callee: 383}}},                                            // 2708 resourceBinding
	{Rule: 170, Edges: []Edge{{Kind: Call, Target: 2711, Callee: 171}}},                                            // 2709 resourceBinding
	{Rule: 170, Edges: []Edge{{Kind: Step, Target: 2709}, {Kind: Step, Target: 2711}}},                             // 2710 resourceBinding
	{Rule: 170, Edges: []Edge{{Kind: Step, Target: 341}}},                                                          // 2711 resourceBinding
	{Rule: 171, Edges: []Edge{{Kind: Accept, Target: 2715, Set: 97}}},                                              // 2712 versionSelector
	{Rule: 171, Edges: []Edge{{Kind: Call, Target: 2716, Callee: 163}}},                                            // 2713 versionSelector
	{Rule: 171, Edges: []Edge{{Kind: Accept, Target: 2716, Set: 264}}},                                             // 2714 versionSelector
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 2713}, {Kind: Step, Target: 2714}}},                             // 2715 versionSelector
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 343}}},                                                          // 2716 versionSelector
	{Rule: 172, Edges: []Edge{{Kind: Call, Target: 2722, Callee: 173}}},                                            // 2717 hostName
	{Rule: 172, Edges: []Edge{{Kind: Accept, Target: 2719, Set: 254}}},                                             // 2718 hostName
	{Rule: 172, Edges: []Edge{{Kind: Call, Target: 2721, Callee: 173}}},                                            // 2719 hostName
	{Rule: 172, Edges: []Edge{{Kind: Step, Target: 2718}}},                                                         // 2720 hostName
	{Rule: 172, Edges: []Edge{{Kind: Step, Target: 2724}}},                                                         // 2721 hostName
	{Rule: 172, Edges: []Edge{{Kind: Step, Target: 2720}, {Kind: Step, Target: 2723}}},                             // 2722 hostName
	{Rule: 172, Edges: []Edge{{Kind: Step, Target: 2728}}},                                                         // 2723 hostName
	{Rule: 172, Edges: []Edge{{Kind: Step, Target: 2722}}},                                                         // 2724 hostName
	{Rule: 172, Edges: []Edge{{Kind: Accept, Target: 2728, Set: 21}}},                                              // 2725 hostName
	{Rule: 172, Edges: []Edge{{Kind: Accept, Target: 2728, Set: 245}}},                                             // 2726 hostName
	{Rule: 172, Edges: []Edge{{Kind: Step, Target: 2717}, {Kind: Step, Target: 2725}, {Kind: Step, Target: 2726}}}, // 2727 hostName
	{Rule: 172, Edges: []Edge{{Kind: Step, Target: 345}}},                                                          // 2728 hostName
	{Rule: 173, Edges: []Edge{{Kind: Call, Target: 2734, Callee: 174}}},                                            // 2729 hostLabel
	{Rule: 173, Edges: []Edge{{Kind: Accept, Target: 2731, Set: 265}}},                                             // 2730 hostLabel
	{Rule: 173, Edges: []Edge{{Kind: Call, Target: 2733, Callee: 174}}},                                            // 2731 hostLabel
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 2730}}},                                                         // 2732 hostLabel
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 2736}}},                                                         // 2733 hostLabel
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 2732}, {Kind: Step, Target: 2735}}},                             // 2734 hostLabel
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 347}}},                                                          // 2735 hostLabel
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 2734}}},                                                         // 2736 hostLabel
	{Rule: 174, Edges: []Edge{{Kind: Call, Target: 2747, Callee: 369}}},                                            // 2737 hostAtom
	{Rule: 174, Edges: []Edge{{Kind: Accept, Target: 2740, Set: 24}}},                                              // 2738 hostAtom
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2738}}},                                                         // 2739 hostAtom
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2741}}},                                                         // 2740 hostAtom
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2739}, {Kind: Step, Target: 2742}}},                             // 2741 hostAtom
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2744}}},                                                         // 2742 hostAtom
	{Rule: 174, Edges: []Edge{{Kind: Call, Target: 2745, Callee: 369}}},                                            // 2743 hostAtom
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2743}, {Kind: Step, Target: 2745}}},                             // 2744 hostAtom
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2747}}},                                                         // 2745 hostAtom
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2737}, {Kind: Step, Target: 2739}}},                             // 2746 hostAtom
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 349}}},                                                          // 2747 hostAtom
	{Rule: 175, Edges: []Edge{{Kind: Accept, Target: 2749, Set: 266}}},                                             // 2748 configBlock
	{Rule: 175, Edges: []Edge{{Kind: Accept, Target: 2761, Set: 267}}},                                             // 2749 configBlock
	{Rule: 175, Edges: []Edge{{Kind: Call, Target: 2755, Callee: 176}}},                                            // 2750 configBlock
	{Rule: 175, Edges: []Edge{{Kind: Accept, Target: 2752, Set: 42}}},                                              // 2751 configBlock
	{Rule: 175, Edges: []Edge{{Kind: Call, Target: 2754, Callee: 176}}},                                            // 2752 configBlock
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2751}}},                                                         // 2753 configBlock
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2757}}},                                                         // 2754 configBlock
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2753}, {Kind: Step, Target: 2756}}},                             // 2755 configBlock
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2759}}},                                                         // 2756 configBlock
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2755}}},                                                         // 2757 configBlock
	{Rule: 175, Edges: []Edge{{Kind: Accept, Target: 2760, Set: 42}}},                                              // 2758 configBlock
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2758}, {Kind: Step, Target: 2760}}},                             // 2759 configBlock
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2762}}},                                                         // 2760 configBlock
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2750}, {Kind: Step, Target: 2762}}},                             // 2761 configBlock
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2763}}},                                                         // 2762 configBlock
	{Rule: 175, Edges: []Edge{{Kind: Accept, Target: 2764, Set: 268}}},                                             // 2763 configBlock
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 351}}},                                                          // 2764 configBlock
	{Rule: 176, Edges: []Edge{{Kind: Accept, Target: 2766, Set: 21}}},                                              // 2765 configEntry
	{Rule: 176, Edges: []Edge{{Kind: Accept, Target: 2767, Set: 201}}},                                             // 2766 configEntry
	{Rule: 176, Edges: []Edge{{Kind: Call, Target: 2768, Callee: 177}}},                                            // 2767 configEntry
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 353}}},                                                          // 2768 configEntry
	{Rule: 177, Edges: []Edge{{Kind: Accept, Target: 2773, Set: 21}}},                                              // 2769 configValue
	{Rule: 177, Edges: []Edge{{Kind: Accept, Target: 2773, Set: 24}}},                                              // 2770 configValue
	{Rule: 177, Edges: []Edge{{Kind: Call, Target: 2773, Callee: 369}}},                                            // 2771 configValue
	{Rule: 177, Edges: []Edge{{Kind: Step, Target: 2769}, {Kind: Step, Target: 2770}, {Kind: Step, Target: 2771}}}, // 2772 configValue
	{Rule: 177, Edges: []Edge{{Kind: Step, Target: 355}}},                                                          // 2773 configValue
	{Rule: 178, Edges: []Edge{{Kind: Call, Target: 2779, Callee: 179}}},                                            // 2774 inputs
	{Rule: 178, Edges: []Edge{{Kind: Accept, Target: 2776, Set: 42}}},                                              // 2775 inputs
	{Rule: 178, Edges: []Edge{{Kind: Call, Target: 2778, Callee: 179}}},                                            // 2776 inputs
	{Rule: 178, Edges: []Edge{{Kind: Step, Target: 2775}}},                                                         // 2777 inputs
	{Rule: 178, Edges: []Edge{{Kind: Step, Target: 2781}}},                                                         // 2778 inputs
	{Rule: 178, Edges: []Edge{{Kind: Step, Target: 2777}, {Kind: Step, Target: 2780}}},                             // 2779 inputs
	{Rule: 178, Edges: []Edge{{Kind: Step, Target: 2783}}},                                                         // 2780 inputs
	{Rule: 178, Edges: []Edge{{Kind: Step, Target: 2779}}},                                                         // 2781 inputs
	{Rule: 178, Edges: []Edge{{Kind: Call, Target: 2784, Callee: 180}}},                                            // 2782 inputs
	{Rule: 178, Edges: []Edge{{Kind: Step, Target: 2782}, {Kind: Step, Target: 2784}}},                             // 2783 inputs
	{Rule: 178, Edges: []Edge{{Kind: Step, Target: 357}}},                                                          // 2784 inputs
	{Rule: 179, Edges: []Edge{{Kind: Call, Target: 2787, Callee: 389}}},                                            // 2785 input
	{Rule: 179, Edges: []Edge{{Kind: Call, Target: 2788, Callee: 182}}},                                            // 2786 input
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 2786}, {Kind: Step, Target: 2788}}},                             // 2787 input
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 359}}},                                                          // 2788 input
	{Rule: 180, Edges: []Edge{{Kind: Accept, Target: 2790, Set: 269}}},                                             // 2789 collect
	{Rule: 180, Edges: []Edge{{Kind: Accept, Target: 2791, Set: 39}}},                                              // 2790 collect
	{Rule: 180, Edges: []Edge{{Kind: Call, Target: 2796, Callee: 164}}},                                            // 2791 collect
	{Rule: 180, Edges: []Edge{{Kind: Accept, Target: 2793, Set: 86}}},                                              // 2792 collect
	{Rule: 180, Edges: []Edge{{Kind: Accept, Target: 2794, Set: 173}}},                                             // 2793 collect
	{Rule: 180, Edges: []Edge{{Kind: Accept, Target: 2795, Set: 270}}},                                             // 2794 collect
	{Rule: 180, Edges: []Edge{{Kind: Call, Target: 2797, Callee: 166}}},                                            // 2795 collect
	{Rule: 180, Edges: []Edge{{Kind: Step, Target: 2792}, {Kind: Step, Target: 2797}}},                             // 2796 collect
	{Rule: 180, Edges: []Edge{{Kind: Step, Target: 361}}},                                                          // 2797 collect
	{Rule: 181, Edges: []Edge{{Kind: Accept, Target: 2799, Set: 271}}},                                             // 2798 filter
	{Rule: 181, Edges: []Edge{{Kind: Call, Target: 2800, Callee: 182}}},                                            // 2799 filter
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 363}}},                                                          // 2800 filter
	{Rule: 182, Edges: []Edge{{Kind: Accept, Target: 2802, Set: 200}}},                                             // 2801 whereClause
	{Rule: 182, Edges: []Edge{{Kind: Call, Target: 2803, Callee: 138}}},                                            // 2802 whereClause
	{Rule: 182, Edges: []Edge{{Kind: Step, Target: 365}}},                                                          // 2803 whereClause
	{Rule: 183, Edges: []Edge{{Kind: Accept, Target: 2805, Set: 272}}},                                             // 2804 branching
	{Rule: 183, Edges: []Edge{{Kind: Accept, Target: 2806, Set: 139}}},                                             // 2805 branching
	{Rule: 183, Edges: []Edge{{Kind: Call, Target: 2809, Callee: 388}}},                                            // 2806 branching
	{Rule: 183, Edges: []Edge{{Kind: Accept, Target: 2809, Set: 273}}},                                             // 2807 branching
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 2804}, {Kind: Step, Target: 2807}}},                             // 2808 branching
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 367}}},                                                          // 2809 branching
	{Rule: 184, Edges: []Edge{{Kind: Accept, Target: 2811, Set: 73}}},                                              // 2810 stateDependency
	{Rule: 184, Edges: []Edge{{Kind: Accept, Target: 2812, Set: 136}}},                                             // 2811 stateDependency
	{Rule: 184, Edges: []Edge{{Kind: Accept, Target: 2813, Set: 137}}},                                             // 2812 stateDependency
	{Rule: 184, Edges: []Edge{{Kind: Call, Target: 2814, Callee: 389}}},                                            // 2813 stateDependency
	{Rule: 184, Edges: []Edge{{Kind: Call, Target: 2815, Callee: 185}}},                                            // 2814 stateDependency
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 369}}},                                                          // 2815 stateDependency
	{Rule: 185, Edges: []Edge{{Kind: Accept, Target: 2817, Set: 274}}},                                             // 2816 statePolicy
	{Rule: 185, Edges: []Edge{{Kind: Accept, Target: 2834, Set: 275}}},                                             // 2817 statePolicy
	{Rule: 185, Edges: []Edge{{Kind: Accept, Target: 2819, Set: 276}}},                                             // 2818 statePolicy
	{Rule: 185, Edges: []Edge{{Kind: Accept, Target: 2820, Set: 267}}},                                             // 2819 statePolicy
	{Rule: 185, Edges: []Edge{{Kind: Call, Target: 2825, Callee: 186}}},                                            // 2820 statePolicy
	{Rule: 185, Edges: []Edge{{Kind: Accept, Target: 2822, Set: 42}}},                                              // 2821 statePolicy
	{Rule: 185, Edges: []Edge{{Kind: Call, Target: 2824, Callee: 186}}},                                            // 2822 statePolicy
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2821}}},                                                         // 2823 statePolicy
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2827}}},                                                         // 2824 statePolicy
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2823}, {Kind: Step, Target: 2826}}},                             // 2825 statePolicy
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2829}}},                                                         // 2826 statePolicy
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2825}}},                                                         // 2827 statePolicy
	{Rule: 185, Edges: []Edge{{Kind: Accept, Target: 2830, Set: 42}}},                                              // 2828 statePolicy
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2828}, {Kind: Step, Target: 2830}}},                             // 2829 statePolicy
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2831}}},                                                         // 2830 statePolicy
	{Rule: 185, Edges: []Edge{{Kind: Accept, Target: 2832, Set: 268}}},                                             // 2831 statePolicy
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2834}}},                                                         // 2832 statePolicy
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2816}, {Kind: Step, Target: 2818}}},                             // 2833 statePolicy
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 371}}},                                                          // 2834 statePolicy
	{Rule: 186, Edges: []Edge{{Kind: Call, Target: 2838, Callee: 372}}},                                            // 2835 defaultSet
	{Rule: 186, Edges: []Edge{{Kind: Accept, Target: 2838, Set: 21}}},                                              // 2836 defaultSet
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2835}, {Kind: Step, Target: 2836}}},                             // 2837 defaultSet
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2839}}},                                                         // 2838 defaultSet
	{Rule: 186, Edges: []Edge{{Kind: Accept, Target: 2840, Set: 201}}},                                             // 2839 defaultSet
	{Rule: 186, Edges: []Edge{{Kind: Call, Target: 2841, Callee: 138}}},                                            // 2840 defaultSet
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 373}}},                                                          // 2841 defaultSet
	{Rule: 187, Edges: []Edge{{Kind: Call, Target: 2844, Callee: 188}}},                                            // 2842 construction
	{Rule: 187, Edges: []Edge{{Kind: Step, Target: 2842}, {Kind: Step, Target: 2844}}},                             // 2843 construction
	{Rule: 187, Edges: []Edge{{Kind: Step, Target: 2846}}},                                                         // 2844 construction
	{Rule: 187, Edges: []Edge{{Kind: Call, Target: 2847, Callee: 190}}},                                            // 2845 construction
	{Rule: 187, Edges: []Edge{{Kind: Step, Target: 2845}, {Kind: Step, Target: 2847}}},                             // 2846 construction
	{Rule: 187, Edges: []Edge{{Kind: Step, Target: 2849}}},                                                         // 2847 construction
	{Rule: 187, Edges: []Edge{{Kind: Call, Target: 2850, Callee: 182}}},                                            // 2848 construction
	{Rule: 187, Edges: []Edge{{Kind: Step, Target: 2848}, {Kind: Step, Target: 2850}}},                             // 2849 construction
	{Rule: 187, Edges: []Edge{{Kind: Step, Target: 2852}}},                                                         // 2850 construction
	{Rule: 187, Edges: []Edge{{Kind: Call, Target: 2853, Callee: 193}}},                                            // 2851 construction
	{Rule: 187, Edges: []Edge{{Kind: Step, Target: 2851}, {Kind: Step, Target: 2853}}},                             // 2852 construction
	{Rule: 187, Edges: []Edge{{Kind: Step, Target: 375}}},                                                          // 2853 construction
	{Rule: 188, Edges: []Edge{{Kind: Accept, Target: 2875, Set: 277}}},                                             // 2854 inherit
	{Rule: 188, Edges: []Edge{{Kind: Accept, Target: 2865, Set: 278}}},                                             // 2855 inherit
	{Rule: 188, Edges: []Edge{{Kind: Accept, Target: 2857, Set: 279}}},                                             // 2856 inherit
	{Rule: 188, Edges: []Edge{{Kind: Call, Target: 2862, Callee: 372}}},                                            // 2857 inherit
	{Rule: 188, Edges: []Edge{{Kind: Accept, Target: 2859, Set: 42}}},                                              // 2858 inherit
	{Rule: 188, Edges: []Edge{{Kind: Call, Target: 2861, Callee: 372}}},                                            // 2859 inherit
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2858}}},                                                         // 2860 inherit
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2864}}},                                                         // 2861 inherit
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2860}, {Kind: Step, Target: 2863}}},                             // 2862 inherit
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2866}}},                                                         // 2863 inherit
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2862}}},                                                         // 2864 inherit
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2856}, {Kind: Step, Target: 2866}}},                             // 2865 inherit
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2876}}},                                                         // 2866 inherit
	{Rule: 188, Edges: []Edge{{Kind: Call, Target: 2872, Callee: 189}}},                                            // 2867 inherit
	{Rule: 188, Edges: []Edge{{Kind: Accept, Target: 2869, Set: 42}}},                                              // 2868 inherit
	{Rule: 188, Edges: []Edge{{Kind: Call, Target: 2871, Callee: 189}}},                                            // 2869 inherit
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2868}}},                                                         // 2870 inherit
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2874}}},                                                         // 2871 inherit
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2870}, {Kind: Step, Target: 2873}}},                             // 2872 inherit
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2876}}},                                                         // 2873 inherit
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2872}}},                                                         // 2874 inherit
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2855}, {Kind: Step, Target: 2867}}},                             // 2875 inherit
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 377}}},                                                          // 2876 inherit
	{Rule: 189, Edges: []Edge{{Kind: Call, Target: 2880, Callee: 372}}},                                            // 2877 inheritItem
	{Rule: 189, Edges: []Edge{{Kind: Accept, Target: 2879, Set: 280}}},                                             // 2878 inheritItem
	{Rule: 189, Edges: []Edge{{Kind: Accept, Target: 2881, Set: 45}}},                                              // 2879 inheritItem
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2878}, {Kind: Step, Target: 2881}}},                             // 2880 inheritItem
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 379}}},                                                          // 2881 inheritItem
	{Rule: 190, Edges: []Edge{{Kind: Accept, Target: 2883, Set: 16}}},                                              // 2882 setClause
	{Rule: 190, Edges: []Edge{{Kind: Call, Target: 2888, Callee: 191}}},                                            // 2883 setClause
	{Rule: 190, Edges: []Edge{{Kind: Accept, Target: 2885, Set: 42}}},                                              // 2884 setClause
	{Rule: 190, Edges: []Edge{{Kind: Call, Target: 2887, Callee: 191}}},                                            // 2885 setClause
	{Rule: 190, Edges: []Edge{{Kind: Step, Target: 2884}}},                                                         // 2886 setClause
	{Rule: 190, Edges: []Edge{{Kind: Step, Target: 2890}}},                                                         // 2887 setClause
	{Rule: 190, Edges: []Edge{{Kind: Step, Target: 2886}, {Kind: Step, Target: 2889}}},                             // 2888 setClause
	{Rule: 190, Edges: []Edge{{Kind: Step, Target: 381}}},                                                          // 2889 setClause
	{Rule: 190, Edges: []Edge{{Kind: Step, Target: 2888}}},                                                         // 2890 setClause
	{Rule: 191, Edges: []Edge{{Kind: Call, Target: 2892, Callee: 192}}},                                            // 2891 assignment
	{Rule: 191, Edges: []Edge{{Kind: Accept, Target: 2893, Set: 201}}},                                             // 2892 assignment
	{Rule: 191, Edges: []Edge{{Kind: Call, Target: 2894, Callee: 138}}},                                            // 2893 assignment
	{Rule: 191, Edges: []Edge{{Kind: Step, Target: 383}}},                                                          // 2894 assignment
	{Rule: 192, Edges: []Edge{{Kind: Call, Target: 2900, Callee: 372}}},                                            // 2895 setTarget
	{Rule: 192, Edges: []Edge{{Kind: Accept, Target: 2897, Set: 281}}},                                             // 2896 setTarget
	{Rule: 192, Edges: []Edge{{Kind: Accept, Target: 2898, Set: 254}}},                                             // 2897 setTarget
	{Rule: 192, Edges: []Edge{{Kind: Call, Target: 2900, Callee: 372}}},                                            // 2898 setTarget
	{Rule: 192, Edges: []Edge{{Kind: Step, Target: 2895}, {Kind: Step, Target: 2896}}},                             // 2899 setTarget
	{Rule: 192, Edges: []Edge{{Kind: Step, Target: 385}}},                                                          // 2900 setTarget
	{Rule: 193, Edges: []Edge{{Kind: Accept, Target: 2902, Set: 282}}},                                             // 2901 invokeClause
	{Rule: 193, Edges: []Edge{{Kind: Call, Target: 2907, Callee: 194}}},                                            // 2902 invokeClause
	{Rule: 193, Edges: []Edge{{Kind: Accept, Target: 2904, Set: 42}}},                                              // 2903 invokeClause
	{Rule: 193, Edges: []Edge{{Kind: Call, Target: 2906, Callee: 194}}},                                            // 2904 invokeClause
	{Rule: 193, Edges: []Edge{{Kind: Step, Target: 2903}}},                                                         // 2905 invokeClause
	{Rule: 193, Edges: []Edge{{Kind: Step, Target: 2909}}},                                                         // 2906 invokeClause
	{Rule: 193, Edges: []Edge{{Kind: Step, Target: 2905}, {Kind: Step, Target: 2908}}},                             // 2907 invokeClause
	{Rule: 193, Edges: []Edge{{Kind: Step, Target: 387}}},                                                          // 2908 invokeClause
	{Rule: 193, Edges: []Edge{{Kind: Step, Target: 2907}}},                                                         // 2909 invokeClause
	{Rule: 194, Edges: []Edge{{Kind: Call, Target: 2911, Callee: 146}}},                                            // 2910 invocation
	{Rule: 194, Edges: []Edge{{Kind: Accept, Target: 2912, Set: 41}}},                                              // 2911 invocation
	{Rule: 194, Edges: []Edge{{Kind: Call, Target: 2913, Callee: 147}}},                                            // 2912 invocation
	{Rule: 194, Edges: []Edge{{Kind: Accept, Target: 2914, Set: 43}}},                                              // 2913 invocation
	{Rule: 194, Edges: []Edge{{Kind: Step, Target: 389}}},                                                          // 2914 invocation
	{Rule: 195, Edges: []Edge{{Kind: Accept, Target: 2924, Set: 283}}},                                             // 2915 flush
	{Rule: 195, Edges: []Edge{{Kind: Accept, Target: 2917, Set: 284}}},                                             // 2916 flush
	{Rule: 195, Edges: []Edge{{Kind: Call, Target: 2918, Callee: 164}}},                                            // 2917 flush
	{Rule: 195, Edges: []Edge{{Kind: Accept, Target: 2919, Set: 86}}},                                              // 2918 flush
	{Rule: 195, Edges: []Edge{{Kind: Accept, Target: 2920, Set: 173}}},                                             // 2919 flush
	{Rule: 195, Edges: []Edge{{Kind: Accept, Target: 2921, Set: 270}}},                                             // 2920 flush
	{Rule: 195, Edges: []Edge{{Kind: Call, Target: 2922, Callee: 166}}},                                            // 2921 flush
	{Rule: 195, Edges: []Edge{{Kind: Step, Target: 2925}}},                                                         // 2922 flush
	{Rule: 195, Edges: []Edge{{Kind: Accept, Target: 2925, Set: 285}}},                                             // 2923 flush
	{Rule: 195, Edges: []Edge{{Kind: Step, Target: 2916}, {Kind: Step, Target: 2923}}},                             // 2924 flush
	{Rule: 195, Edges: []Edge{{Kind: Step, Target: 391}}},                                                          // 2925 flush
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2927, Set: 286}}},                                             // 2926 retry
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2928, Set: 162}}},                                             // 2927 retry
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2929, Set: 287}}},                                             // 2928 retry
	{Rule: 196, Edges: []Edge{{Kind: Call, Target: 2930, Callee: 164}}},                                            // 2929 retry
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2931, Set: 86}}},                                              // 2930 retry
	{Rule: 196, Edges: []Edge{{Kind: Call, Target: 2932, Callee: 164}}},                                            // 2931 retry
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 393}}},                                                          // 2932 retry
	{Rule: 197, Edges: []Edge{{Kind: Accept, Target: 2934, Set: 288}}},                                             // 2933 ackTimeout
	{Rule: 197, Edges: []Edge{{Kind: Accept, Target: 2935, Set: 119}}},                                             // 2934 ackTimeout
	{Rule: 197, Edges: []Edge{{Kind: Call, Target: 2936, Callee: 164}}},                                            // 2935 ackTimeout
	{Rule: 197, Edges: []Edge{{Kind: Step, Target: 395}}},                                                          // 2936 ackTimeout
	{Rule: 198, Edges: []Edge{{Kind: Accept, Target: 2940, Set: 289}}},                                             // 2937 ackWindow
	{Rule: 198, Edges: []Edge{{Kind: Call, Target: 2940, Callee: 199}}},                                            // 2938 ackWindow
	{Rule: 198, Edges: []Edge{{Kind: Step, Target: 2937}, {Kind: Step, Target: 2938}}},                             // 2939 ackWindow
	{Rule: 198, Edges: []Edge{{Kind: Step, Target: 397}}},                                                          // 2940 ackWindow
	{Rule: 199, Edges: []Edge{{Kind: Accept, Target: 2944, Set: 290}}},                                             // 2941 parallel
	{Rule: 199, Edges: []Edge{{Kind: Accept, Target: 2943, Set: 86}}},                                              // 2942 parallel
	{Rule: 199, Edges: []Edge{{Kind: Call, Target: 2945, Callee: 162}}},                                            // 2943 parallel
	{Rule: 199, Edges: []Edge{{Kind: Step, Target: 2942}, {Kind: Step, Target: 2945}}},                             // 2944 parallel
	{Rule: 199, Edges: []Edge{{Kind: Step, Target: 399}}},                                                          // 2945 parallel
	{Rule: 200, Edges: []Edge{{Kind: Accept, Target: 2947, Set: 33}}},                                              // 2946 messageError
	{Rule: 200, Edges: []Edge{{Kind: Accept, Target: 2948, Set: 74}}},                                              // 2947 messageError
	{Rule: 200, Edges: []Edge{{Kind: Accept, Target: 2963, Set: 291}}},                                             // 2948 messageError
	{Rule: 200, Edges: []Edge{{Kind: Accept, Target: 2964, Set: 292}}},                                             // 2949 messageError
	{Rule: 200, Edges: []Edge{{Kind: Accept, Target: 2964, Set: 293}}},                                             // 2950 messageError
	{Rule: 200, Edges: []Edge{{Kind: Accept, Target: 2952, Set: 124}}},                                             // 2951 messageError
	{Rule: 200, Edges: []Edge{{Kind: Accept, Target: 2953, Set: 29}}},                                              // 2952 messageError
	{Rule: 200, Edges: []Edge{{Kind: Call, Target: 2954, Callee: 389}}},                                            // 2953 messageError
	{Rule: 200, Edges: []Edge{{Kind: Accept, Target: 2955, Set: 16}}},                                              // 2954 messageError
	{Rule: 200, Edges: []Edge{{Kind: Call, Target: 2960, Callee: 201}}},                                            // 2955 messageError
	{Rule: 200, Edges: []Edge{{Kind: Accept, Target: 2957, Set: 42}}},                                              // 2956 messageError
	{Rule: 200, Edges: []Edge{{Kind: Call, Target: 2959, Callee: 201}}},                                            // 2957 messageError
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 2956}}},                                                         // 2958 messageError
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 2962}}},                                                         // 2959 messageError
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 2958}, {Kind: Step, Target: 2961}}},                             // 2960 messageError
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 2964}}},                                                         // 2961 messageError
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 2960}}},                                                         // 2962 messageError
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 2949}, {Kind: Step, Target: 2950}, {Kind: Step, Target: 2951}}}, // 2963 messageError
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 401}}},                                                          // 2964 messageError
	{Rule: 201, Edges: []Edge{{Kind: Call, Target: 2966, Callee: 372}}},                                            // 2965 errorSet
	{Rule: 201, Edges: []Edge{{Kind: Accept, Target: 2967, Set: 201}}},                                             // 2966 errorSet
	{Rule: 201, Edges: []Edge{{Kind: Call, Target: 2968, Callee: 138}}},                                            // 2967 errorSet
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 403}}},                                                          // 2968 errorSet
	{Rule: 202, Edges: []Edge{{Kind: Accept, Target: 2970, Set: 33}}},                                              // 2969 generalError
	{Rule: 202, Edges: []Edge{{Kind: Accept, Target: 2971, Set: 294}}},                                             // 2970 generalError
	{Rule: 202, Edges: []Edge{{Kind: Accept, Target: 2972, Set: 291}}},                                             // 2971 generalError
	{Rule: 202, Edges: []Edge{{Kind: Accept, Target: 2973, Set: 295}}},                                             // 2972 generalError
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 405}}},                                                          // 2973 generalError
	{Rule: 203, Edges: []Edge{{Kind: Accept, Target: 2975, Set: 29}}},                                              // 2974 route
	{Rule: 203, Edges: []Edge{{Kind: Call, Target: 2978, Callee: 389}}},                                            // 2975 route
	{Rule: 203, Edges: []Edge{{Kind: Call, Target: 2978, Callee: 204}}},                                            // 2976 route
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2974}, {Kind: Step, Target: 2976}}},                             // 2977 route
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2979}}},                                                         // 2978 route
	{Rule: 203, Edges: []Edge{{Kind: Call, Target: 2981, Callee: 187}}},                                            // 2979 route
	{Rule: 203, Edges: []Edge{{Kind: Call, Target: 2982, Callee: 195}}},                                            // 2980 route
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2980}, {Kind: Step, Target: 2982}}},                             // 2981 route
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2984}}},                                                         // 2982 route
	{Rule: 203, Edges: []Edge{{Kind: Call, Target: 2985, Callee: 200}}},                                            // 2983 route
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2983}, {Kind: Step, Target: 2985}}},                             // 2984 route
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 407}}},                                                          // 2985 route
	{Rule: 204, Edges: []Edge{{Kind: Accept, Target: 2987, Set: 296}}},                                             // 2986 into
	{Rule: 204, Edges: []Edge{{Kind: Call, Target: 2989, Callee: 375}}},                                            // 2987 into
	{Rule: 204, Edges: []Edge{{Kind: Accept, Target: 2990, Set: 136}}},                                             // 2988 into
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 2988}, {Kind: Step, Target: 2990}}},                             // 2989 into
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 409}}},                                                          // 2990 into
	{Rule: 205, Edges: []Edge{{Kind: Accept, Target: 2992, Set: 29}}},                                              // 2991 entryRoute
	{Rule: 205, Edges: []Edge{{Kind: Call, Target: 2995, Callee: 389}}},                                            // 2992 entryRoute
	{Rule: 205, Edges: []Edge{{Kind: Call, Target: 2995, Callee: 204}}},                                            // 2993 entryRoute
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2991}, {Kind: Step, Target: 2993}}},                             // 2994 entryRoute
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2996}}},                                                         // 2995 entryRoute
	{Rule: 205, Edges: []Edge{{Kind: Call, Target: 2998, Callee: 187}}},                                            // 2996 entryRoute
	{Rule: 205, Edges: []Edge{{Kind: Call, Target: 2999, Callee: 206}}},                                            // 2997 entryRoute
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2997}, {Kind: Step, Target: 2999}}},                             // 2998 entryRoute
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 3001}}},                                                         // 2999 entryRoute
	{Rule: 205, Edges: []Edge{{Kind: Call, Target: 3002, Callee: 195}}},                                            // 3000 entryRoute
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 3000}, {Kind: Step, Target: 3002}}},                             // 3001 entryRoute
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 3004}}},                                                         // 3002 entryRoute
	{Rule: 205, Edges: []Edge{{Kind: Call, Target: 3005, Callee: 200}}},                                            // 3003 entryRoute
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 3003}, {Kind: Step, Target: 3005}}},                             // 3004 entryRoute
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 411}}},                                                          // 3005 entryRoute
	{Rule: 206, Edges: []Edge{{Kind: Accept, Target: 3007, Set: 272}}},                                             // 3006 entryBranch
	{Rule: 206, Edges: []Edge{{Kind: Accept, Target: 3008, Set: 139}}},                                             // 3007 entryBranch
	{Rule: 206, Edges: []Edge{{Kind: Call, Target: 3018, Callee: 388}}},                                            // 3008 entryBranch
	{Rule: 206, Edges: []Edge{{Kind: Accept, Target: 3010, Set: 16}}},                                              // 3009 entryBranch
	{Rule: 206, Edges: []Edge{{Kind: Call, Target: 3015, Callee: 207}}},                                            // 3010 entryBranch
	{Rule: 206, Edges: []Edge{{Kind: Accept, Target: 3012, Set: 42}}},                                              // 3011 entryBranch
	{Rule: 206, Edges: []Edge{{Kind: Call, Target: 3014, Callee: 207}}},                                            // 3012 entryBranch
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 3011}}},                                                         // 3013 entryBranch
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 3017}}},                                                         // 3014 entryBranch
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 3013}, {Kind: Step, Target: 3016}}},                             // 3015 entryBranch
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 3019}}},                                                         // 3016 entryBranch
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 3015}}},                                                         // 3017 entryBranch
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 3009}, {Kind: Step, Target: 3019}}},                             // 3018 entryBranch
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 3022}}},                                                         // 3019 entryBranch
	{Rule: 206, Edges: []Edge{{Kind: Accept, Target: 3022, Set: 273}}},                                             // 3020 entryBranch
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 3006}, {Kind: Step, Target: 3020}}},                             // 3021 entryBranch
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 413}}},                                                          // 3022 entryBranch
	{Rule: 207, Edges: []Edge{{Kind: Call, Target: 3028, Callee: 372}}},                                            // 3023 branchSet
	{Rule: 207, Edges: []Edge{{Kind: Accept, Target: 3025, Set: 128}}},                                             // 3024 branchSet
	{Rule: 207, Edges: []Edge{{Kind: Accept, Target: 3026, Set: 254}}},                                             // 3025 branchSet
	{Rule: 207, Edges: []Edge{{Kind: Call, Target: 3028, Callee: 372}}},                                            // 3026 branchSet
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 3023}, {Kind: Step, Target: 3024}}},                             // 3027 branchSet
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 3029}}},                                                         // 3028 branchSet
	{Rule: 207, Edges: []Edge{{Kind: Accept, Target: 3030, Set: 201}}},                                             // 3029 branchSet
	{Rule: 207, Edges: []Edge{{Kind: Call, Target: 3031, Callee: 138}}},                                            // 3030 branchSet
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 415}}},                                                          // 3031 branchSet
	{Rule: 208, Edges: []Edge{{Kind: Accept, Target: 3033, Set: 29}}},                                              // 3032 setRoute
	{Rule: 208, Edges: []Edge{{Kind: Call, Target: 3036, Callee: 389}}},                                            // 3033 setRoute
	{Rule: 208, Edges: []Edge{{Kind: Call, Target: 3036, Callee: 204}}},                                            // 3034 setRoute
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 3032}, {Kind: Step, Target: 3034}}},                             // 3035 setRoute
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 3037}}},                                                         // 3036 setRoute
	{Rule: 208, Edges: []Edge{{Kind: Call, Target: 3039, Callee: 190}}},                                            // 3037 setRoute
	{Rule: 208, Edges: []Edge{{Kind: Call, Target: 3040, Callee: 182}}},                                            // 3038 setRoute
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 3038}, {Kind: Step, Target: 3040}}},                             // 3039 setRoute
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 3042}}},                                                         // 3040 setRoute
	{Rule: 208, Edges: []Edge{{Kind: Call, Target: 3043, Callee: 195}}},                                            // 3041 setRoute
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 3041}, {Kind: Step, Target: 3043}}},                             // 3042 setRoute
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 3045}}},                                                         // 3043 setRoute
	{Rule: 208, Edges: []Edge{{Kind: Call, Target: 3046, Callee: 200}}},                                            // 3044 setRoute
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 3044}, {Kind: Step, Target: 3046}}},                             // 3045 setRoute
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 417}}},                                                          // 3046 setRoute
	{Rule: 209, Edges: []Edge{{Kind: Accept, Target: 3048, Set: 29}}},                                              // 3047 windowRoute
	{Rule: 209, Edges: []Edge{{Kind: Call, Target: 3051, Callee: 389}}},                                            // 3048 windowRoute
	{Rule: 209, Edges: []Edge{{Kind: Call, Target: 3051, Callee: 204}}},                                            // 3049 windowRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 3047}, {Kind: Step, Target: 3049}}},                             // 3050 windowRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 3052}}},                                                         // 3051 windowRoute
	{Rule: 209, Edges: []Edge{{Kind: Call, Target: 3054, Callee: 190}}},                                            // 3052 windowRoute
	{Rule: 209, Edges: []Edge{{Kind: Call, Target: 3055, Callee: 182}}},                                            // 3053 windowRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 3053}, {Kind: Step, Target: 3055}}},                             // 3054 windowRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 3057}}},                                                         // 3055 windowRoute
	{Rule: 209, Edges: []Edge{{Kind: Call, Target: 3058, Callee: 247}}},                                            // 3056 windowRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 3056}, {Kind: Step, Target: 3058}}},                             // 3057 windowRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 3060}}},                                                         // 3058 windowRoute
	{Rule: 209, Edges: []Edge{{Kind: Call, Target: 3061, Callee: 200}}},                                            // 3059 windowRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 3059}, {Kind: Step, Target: 3061}}},                             // 3060 windowRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 419}}},                                                          // 3061 windowRoute
	{Rule: 210, Edges: []Edge{{Kind: Accept, Target: 3063, Set: 29}}},                                              // 3062 wasmRoute
	{Rule: 210, Edges: []Edge{{Kind: Call, Target: 3065, Callee: 389}}},                                            // 3063 wasmRoute
	{Rule: 210, Edges: []Edge{{Kind: Call, Target: 3066, Callee: 190}}},                                            // 3064 wasmRoute
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3064}, {Kind: Step, Target: 3066}}},                             // 3065 wasmRoute
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3068}}},                                                         // 3066 wasmRoute
	{Rule: 210, Edges: []Edge{{Kind: Call, Target: 3069, Callee: 182}}},                                            // 3067 wasmRoute
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3067}, {Kind: Step, Target: 3069}}},                             // 3068 wasmRoute
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3071}}},                                                         // 3069 wasmRoute
	{Rule: 210, Edges: []Edge{{Kind: Call, Target: 3072, Callee: 200}}},                                            // 3070 wasmRoute
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3070}, {Kind: Step, Target: 3072}}},                             // 3071 wasmRoute
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 421}}},                                                          // 3072 wasmRoute
	{Rule: 211, Edges: []Edge{{Kind: Accept, Target: 3074, Set: 29}}},                                              // 3073 addedRoute
	{Rule: 211, Edges: []Edge{{Kind: Call, Target: 3075, Callee: 389}}},                                            // 3074 addedRoute
	{Rule: 211, Edges: []Edge{{Kind: Call, Target: 3077, Callee: 187}}},                                            // 3075 addedRoute
	{Rule: 211, Edges: []Edge{{Kind: Call, Target: 3078, Callee: 195}}},                                            // 3076 addedRoute
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 3076}, {Kind: Step, Target: 3078}}},                             // 3077 addedRoute
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 3080}}},                                                         // 3078 addedRoute
	{Rule: 211, Edges: []Edge{{Kind: Call, Target: 3081, Callee: 200}}},                                            // 3079 addedRoute
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 3079}, {Kind: Step, Target: 3081}}},                             // 3080 addedRoute
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 423}}},                                                          // 3081 addedRoute
	{Rule: 212, Edges: []Edge{{Kind: Accept, Target: 3083, Set: 29}}},                                              // 3082 addedEntryRoute
	{Rule: 212, Edges: []Edge{{Kind: Call, Target: 3084, Callee: 389}}},                                            // 3083 addedEntryRoute
	{Rule: 212, Edges: []Edge{{Kind: Call, Target: 3086, Callee: 187}}},                                            // 3084 addedEntryRoute
	{Rule: 212, Edges: []Edge{{Kind: Call, Target: 3087, Callee: 206}}},                                            // 3085 addedEntryRoute
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 3085}, {Kind: Step, Target: 3087}}},                             // 3086 addedEntryRoute
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 3089}}},                                                         // 3087 addedEntryRoute
	{Rule: 212, Edges: []Edge{{Kind: Call, Target: 3090, Callee: 195}}},                                            // 3088 addedEntryRoute
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 3088}, {Kind: Step, Target: 3090}}},                             // 3089 addedEntryRoute
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 3092}}},                                                         // 3090 addedEntryRoute
	{Rule: 212, Edges: []Edge{{Kind: Call, Target: 3093, Callee: 200}}},                                            // 3091 addedEntryRoute
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 3091}, {Kind: Step, Target: 3093}}},                             // 3092 addedEntryRoute
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 425}}},                                                          // 3093 addedEntryRoute
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3095, Set: 29}}},                                              // 3094 addedSetRoute
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 3096, Callee: 389}}},                                            // 3095 addedSetRoute
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 3098, Callee: 190}}},                                            // 3096 addedSetRoute
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 3099, Callee: 182}}},                                            // 3097 addedSetRoute
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 3097}, {Kind: Step, Target: 3099}}},                             // 3098 addedSetRoute
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 3101}}},                                                         // 3099 addedSetRoute
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 3102, Callee: 195}}},                                            // 3100 addedSetRoute
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 3100}, {Kind: Step, Target: 3102}}},                             // 3101 addedSetRoute
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 3104}}},                                                         // 3102 addedSetRoute
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 3105, Callee: 200}}},                                            // 3103 addedSetRoute
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 3103}, {Kind: Step, Target: 3105}}},                             // 3104 addedSetRoute
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 427}}},                                                          // 3105 addedSetRoute
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 3107, Set: 181}}},                                             // 3106 createReingestor
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 3108, Callee: 374}}},                                            // 3107 createReingestor
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 3109, Set: 31}}},                                              // 3108 createReingestor
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 3111, Callee: 178}}},                                            // 3109 createReingestor
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 3112, Callee: 181}}},                                            // 3110 createReingestor
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3110}, {Kind: Step, Target: 3112}}},                             // 3111 createReingestor
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3116}}},                                                         // 3112 createReingestor
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 3115, Callee: 184}}},                                            // 3113 createReingestor
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3113}}},                                                         // 3114 createReingestor
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3118}}},                                                         // 3115 createReingestor
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3114}, {Kind: Step, Target: 3117}}},                             // 3116 createReingestor
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3120}}},                                                         // 3117 createReingestor
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3116}}},                                                         // 3118 createReingestor
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 3121, Callee: 205}}},                                            // 3119 createReingestor
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3119}}},                                                         // 3120 createReingestor
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3122}}},                                                         // 3121 createReingestor
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3120}, {Kind: Step, Target: 3123}}},                             // 3122 createReingestor
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 429}}},                                                          // 3123 createReingestor
	{Rule: 215, Edges: []Edge{{Kind: Accept, Target: 3125, Set: 181}}},                                             // 3124 alterReingestor
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 3126, Callee: 391}}},                                            // 3125 alterReingestor
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 3131, Callee: 216}}},                                            // 3126 alterReingestor
	{Rule: 215, Edges: []Edge{{Kind: Accept, Target: 3128, Set: 42}}},                                              // 3127 alterReingestor
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 3130, Callee: 216}}},                                            // 3128 alterReingestor
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3127}}},                                                         // 3129 alterReingestor
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3133}}},                                                         // 3130 alterReingestor
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3129}, {Kind: Step, Target: 3132}}},                             // 3131 alterReingestor
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 431}}},                                                          // 3132 alterReingestor
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3131}}},                                                         // 3133 alterReingestor
	{Rule: 216, Edges: []Edge{{Kind: Call, Target: 3139, Callee: 217}}},                                            // 3134 reingestorOperation
	{Rule: 216, Edges: []Edge{{Kind: Accept, Target: 3136, Set: 297}}},                                             // 3135 reingestorOperation
	{Rule: 216, Edges: []Edge{{Kind: Accept, Target: 3137, Set: 298}}},                                             // 3136 reingestorOperation
	{Rule: 216, Edges: []Edge{{Kind: Call, Target: 3139, Callee: 212}}},                                            // 3137 reingestorOperation
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 3134}, {Kind: Step, Target: 3135}}},                             // 3138 reingestorOperation
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 433}}},                                                          // 3139 reingestorOperation
	{Rule: 217, Edges: []Edge{{Kind: Call, Target: 3169, Callee: 218}}},                                            // 3140 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3142, Set: 16}}},                                              // 3141 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3143, Set: 271}}},                                             // 3142 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Call, Target: 3169, Callee: 182}}},                                            // 3143 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3145, Set: 53}}},                                              // 3144 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3146, Set: 271}}},                                             // 3145 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3169, Set: 200}}},                                             // 3146 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3148, Set: 51}}},                                              // 3147 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3149, Set: 136}}},                                             // 3148 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3150, Set: 137}}},                                             // 3149 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Call, Target: 3151, Callee: 389}}},                                            // 3150 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Call, Target: 3152, Callee: 185}}},                                            // 3151 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Step, Target: 3169}}},                                                         // 3152 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3154, Set: 53}}},                                              // 3153 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3155, Set: 136}}},                                             // 3154 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3156, Set: 137}}},                                             // 3155 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Call, Target: 3169, Callee: 389}}},                                            // 3156 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3158, Set: 2}}},                                               // 3157 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3159, Set: 136}}},                                             // 3158 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3160, Set: 137}}},                                             // 3159 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Call, Target: 3161, Callee: 389}}},                                            // 3160 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3162, Set: 16}}},                                              // 3161 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Call, Target: 3163, Callee: 185}}},                                            // 3162 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Step, Target: 3169}}},                                                         // 3163 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3165, Set: 53}}},                                              // 3164 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3166, Set: 298}}},                                             // 3165 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3167, Set: 29}}},                                              // 3166 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Call, Target: 3169, Callee: 389}}},                                            // 3167 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Step, Target: 3140}, {Kind: Step, Target: 3141}, {Kind: Step, Target: 3144}, {Kind: Step, Target: 3147}, {Kind: Step, Target: 3153}, {Kind: Step, Target: 3157}, {Kind: Step, Target: 3164}}}, // 3168 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Step, Target: 435}}},                              // 3169 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3171, Set: 51}}},                  // 3170 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3172, Set: 31}}},                  // 3171 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3174, Callee: 389}}},                // 3172 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3175, Callee: 182}}},                // 3173 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3173}, {Kind: Step, Target: 3175}}}, // 3174 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3195}}},                             // 3175 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3177, Set: 53}}},                  // 3176 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3178, Set: 31}}},                  // 3177 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3195, Callee: 389}}},                // 3178 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3180, Set: 2}}},                   // 3179 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3181, Set: 31}}},                  // 3180 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3186, Callee: 389}}},                // 3181 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3183, Set: 16}}},                  // 3182 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3187, Callee: 182}}},                // 3183 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3185, Set: 53}}},                  // 3184 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3187, Set: 200}}},                 // 3185 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3182}, {Kind: Step, Target: 3184}}}, // 3186 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3195}}},                             // 3187 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3189, Set: 16}}},                  // 3188 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3195, Callee: 180}}},                // 3189 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3191, Set: 53}}},                  // 3190 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3195, Set: 269}}},                 // 3191 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3193, Set: 16}}},                  // 3192 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3195, Callee: 161}}},                // 3193 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3170}, {Kind: Step, Target: 3176}, {Kind: Step, Target: 3179}, {Kind: Step, Target: 3188}, {Kind: Step, Target: 3190}, {Kind: Step, Target: 3192}}}, // 3194 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 437}}},                                                          // 3195 inputOperation
	{Rule: 219, Edges: []Edge{{Kind: Accept, Target: 3197, Set: 177}}},                                             // 3196 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Call, Target: 3198, Callee: 374}}},                                            // 3197 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Accept, Target: 3199, Set: 31}}},                                              // 3198 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Call, Target: 3201, Callee: 178}}},                                            // 3199 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Call, Target: 3202, Callee: 181}}},                                            // 3200 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3200}, {Kind: Step, Target: 3202}}},                             // 3201 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3204}}},                                                         // 3202 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Call, Target: 3205, Callee: 220}}},                                            // 3203 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3203}, {Kind: Step, Target: 3205}}},                             // 3204 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3207}}},                                                         // 3205 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Call, Target: 3208, Callee: 183}}},                                            // 3206 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3206}, {Kind: Step, Target: 3208}}},                             // 3207 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3212}}},                                                         // 3208 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Call, Target: 3211, Callee: 184}}},                                            // 3209 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3209}}},                                                         // 3210 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3214}}},                                                         // 3211 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3210}, {Kind: Step, Target: 3213}}},                             // 3212 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3216}}},                                                         // 3213 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3212}}},                                                         // 3214 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Call, Target: 3217, Callee: 203}}},                                            // 3215 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3215}}},                                                         // 3216 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3218}}},                                                         // 3217 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3216}, {Kind: Step, Target: 3219}}},                             // 3218 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 439}}},                                                          // 3219 createJunction
	{Rule: 220, Edges: []Edge{{Kind: Accept, Target: 3221, Set: 299}}},                                             // 3220 unnest
	{Rule: 220, Edges: []Edge{{Kind: Call, Target: 3226, Callee: 221}}},                                            // 3221 unnest
	{Rule: 220, Edges: []Edge{{Kind: Accept, Target: 3223, Set: 42}}},                                              // 3222 unnest
	{Rule: 220, Edges: []Edge{{Kind: Call, Target: 3225, Callee: 221}}},                                            // 3223 unnest
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 3222}}},                                                         // 3224 unnest
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 3228}}},                                                         // 3225 unnest
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 3224}, {Kind: Step, Target: 3227}}},                             // 3226 unnest
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 441}}},                                                          // 3227 unnest
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 3226}}},                                                         // 3228 unnest
	{Rule: 221, Edges: []Edge{{Kind: Call, Target: 3232, Callee: 377}}},                                            // 3229 unnestedList
	{Rule: 221, Edges: []Edge{{Kind: Accept, Target: 3231, Set: 89}}},                                              // 3230 unnestedList
	{Rule: 221, Edges: []Edge{{Kind: Call, Target: 3233, Callee: 376}}},                                            // 3231 unnestedList
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3230}, {Kind: Step, Target: 3233}}},                             // 3232 unnestedList
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 443}}},                                                          // 3233 unnestedList
	{Rule: 222, Edges: []Edge{{Kind: Accept, Target: 3235, Set: 178}}},                                             // 3234 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Call, Target: 3236, Callee: 374}}},                                            // 3235 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Accept, Target: 3237, Set: 31}}},                                              // 3236 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Call, Target: 3239, Callee: 178}}},                                            // 3237 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Call, Target: 3240, Callee: 181}}},                                            // 3238 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3238}, {Kind: Step, Target: 3240}}},                             // 3239 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3241}}},                                                         // 3240 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Call, Target: 3242, Callee: 223}}},                                            // 3241 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Call, Target: 3244, Callee: 224}}},                                            // 3242 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Call, Target: 3245, Callee: 183}}},                                            // 3243 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3243}, {Kind: Step, Target: 3245}}},                             // 3244 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3249}}},                                                         // 3245 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Call, Target: 3248, Callee: 184}}},                                            // 3246 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3246}}},                                                         // 3247 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3251}}},                                                         // 3248 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3247}, {Kind: Step, Target: 3250}}},                             // 3249 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3253}}},                                                         // 3250 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3249}}},                                                         // 3251 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Call, Target: 3254, Callee: 203}}},                                            // 3252 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3252}}},                                                         // 3253 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3255}}},                                                         // 3254 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3253}, {Kind: Step, Target: 3256}}},                             // 3255 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 445}}},                                                          // 3256 createDeduplicator
	{Rule: 223, Edges: []Edge{{Kind: Accept, Target: 3258, Set: 300}}},                                             // 3257 deduplicateOn
	{Rule: 223, Edges: []Edge{{Kind: Accept, Target: 3259, Set: 33}}},                                              // 3258 deduplicateOn
	{Rule: 223, Edges: []Edge{{Kind: Call, Target: 3264, Callee: 138}}},                                            // 3259 deduplicateOn
	{Rule: 223, Edges: []Edge{{Kind: Accept, Target: 3261, Set: 42}}},                                              // 3260 deduplicateOn
	{Rule: 223, Edges: []Edge{{Kind: Call, Target: 3263, Callee: 138}}},                                            // 3261 deduplicateOn
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 3260}}},                                                         // 3262 deduplicateOn
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 3266}}},                                                         // 3263 deduplicateOn
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 3262}, {Kind: Step, Target: 3265}}},                             // 3264 deduplicateOn
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 447}}},                                                          // 3265 deduplicateOn
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 3264}}},                                                         // 3266 deduplicateOn
	{Rule: 224, Edges: []Edge{{Kind: Accept, Target: 3268, Set: 86}}},                                              // 3267 maxTime
	{Rule: 224, Edges: []Edge{{Kind: Accept, Target: 3269, Set: 22}}},                                              // 3268 maxTime
	{Rule: 224, Edges: []Edge{{Kind: Call, Target: 3270, Callee: 164}}},                                            // 3269 maxTime
	{Rule: 224, Edges: []Edge{{Kind: Step, Target: 449}}},                                                          // 3270 maxTime
	{Rule: 225, Edges: []Edge{{Kind: Accept, Target: 3272, Set: 182}}},                                             // 3271 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3273, Callee: 374}}},                                            // 3272 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Accept, Target: 3274, Set: 31}}},                                              // 3273 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3276, Callee: 178}}},                                            // 3274 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3277, Callee: 181}}},                                            // 3275 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3275}, {Kind: Step, Target: 3277}}},                             // 3276 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3278}}},                                                         // 3277 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3279, Callee: 226}}},                                            // 3278 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3281, Callee: 224}}},                                            // 3279 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3282, Callee: 183}}},                                            // 3280 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3280}, {Kind: Step, Target: 3282}}},                             // 3281 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3286}}},                                                         // 3282 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3285, Callee: 184}}},                                            // 3283 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3283}}},                                                         // 3284 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3288}}},                                                         // 3285 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3284}, {Kind: Step, Target: 3287}}},                             // 3286 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3290}}},                                                         // 3287 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3286}}},                                                         // 3288 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3291, Callee: 203}}},                                            // 3289 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3289}}},                                                         // 3290 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3292}}},                                                         // 3291 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3290}, {Kind: Step, Target: 3293}}},                             // 3292 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 451}}},                                                          // 3293 createReorderer
	{Rule: 226, Edges: []Edge{{Kind: Accept, Target: 3295, Set: 139}}},                                             // 3294 orderBy
	{Rule: 226, Edges: []Edge{{Kind: Call, Target: 3300, Callee: 138}}},                                            // 3295 orderBy
	{Rule: 226, Edges: []Edge{{Kind: Accept, Target: 3297, Set: 42}}},                                              // 3296 orderBy
	{Rule: 226, Edges: []Edge{{Kind: Call, Target: 3299, Callee: 138}}},                                            // 3297 orderBy
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 3296}}},                                                         // 3298 orderBy
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 3302}}},                                                         // 3299 orderBy
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 3298}, {Kind: Step, Target: 3301}}},                             // 3300 orderBy
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 453}}},                                                          // 3301 orderBy
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 3300}}},                                                         // 3302 orderBy
	{Rule: 227, Edges: []Edge{{Kind: Call, Target: 3310, Callee: 217}}},                                            // 3303 processorOperation
	{Rule: 227, Edges: []Edge{{Kind: Accept, Target: 3305, Set: 16}}},                                              // 3304 processorOperation
	{Rule: 227, Edges: []Edge{{Kind: Call, Target: 3310, Callee: 183}}},                                            // 3305 processorOperation
	{Rule: 227, Edges: []Edge{{Kind: Accept, Target: 3307, Set: 297}}},                                             // 3306 processorOperation
	{Rule: 227, Edges: []Edge{{Kind: Accept, Target: 3308, Set: 298}}},                                             // 3307 processorOperation
	{Rule: 227, Edges: []Edge{{Kind: Call, Target: 3310, Callee: 211}}},                                            // 3308 processorOperation
	{Rule: 227, Edges: []Edge{{Kind: Step, Target: 3303}, {Kind: Step, Target: 3304}, {Kind: Step, Target: 3306}}}, // 3309 processorOperation
	{Rule: 227, Edges: []Edge{{Kind: Step, Target: 455}}},                                                          // 3310 processorOperation
	{Rule: 228, Edges: []Edge{{Kind: Accept, Target: 3312, Set: 177}}},                                             // 3311 alterJunction
	{Rule: 228, Edges: []Edge{{Kind: Call, Target: 3313, Callee: 392}}},                                            // 3312 alterJunction
	{Rule: 228, Edges: []Edge{{Kind: Call, Target: 3318, Callee: 227}}},                                            // 3313 alterJunction
	{Rule: 228, Edges: []Edge{{Kind: Accept, Target: 3315, Set: 42}}},                                              // 3314 alterJunction
	{Rule: 228, Edges: []Edge{{Kind: Call, Target: 3317, Callee: 227}}},                                            // 3315 alterJunction
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3314}}},                                                         // 3316 alterJunction
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3320}}},                                                         // 3317 alterJunction
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3316}, {Kind: Step, Target: 3319}}},                             // 3318 alterJunction
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 457}}},                                                          // 3319 alterJunction
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3318}}},                                                         // 3320 alterJunction
	{Rule: 229, Edges: []Edge{{Kind: Accept, Target: 3322, Set: 178}}},                                             // 3321 alterDeduplicator
	{Rule: 229, Edges: []Edge{{Kind: Call, Target: 3323, Callee: 393}}},                                            // 3322 alterDeduplicator
	{Rule: 229, Edges: []Edge{{Kind: Call, Target: 3328, Callee: 230}}},                                            // 3323 alterDeduplicator
	{Rule: 229, Edges: []Edge{{Kind: Accept, Target: 3325, Set: 42}}},                                              // 3324 alterDeduplicator
	{Rule: 229, Edges: []Edge{{Kind: Call, Target: 3327, Callee: 230}}},                                            // 3325 alterDeduplicator
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3324}}},                                                         // 3326 alterDeduplicator
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3330}}},                                                         // 3327 alterDeduplicator
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3326}, {Kind: Step, Target: 3329}}},                             // 3328 alterDeduplicator
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 459}}},                                                          // 3329 alterDeduplicator
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3328}}},                                                         // 3330 alterDeduplicator
	{Rule: 230, Edges: []Edge{{Kind: Call, Target: 3337, Callee: 227}}},                                            // 3331 deduplicatorOperation
	{Rule: 230, Edges: []Edge{{Kind: Accept, Target: 3333, Set: 16}}},                                              // 3332 deduplicatorOperation
	{Rule: 230, Edges: []Edge{{Kind: Call, Target: 3337, Callee: 223}}},                                            // 3333 deduplicatorOperation
	{Rule: 230, Edges: []Edge{{Kind: Accept, Target: 3335, Set: 16}}},                                              // 3334 deduplicatorOperation
	{Rule: 230, Edges: []Edge{{Kind: Call, Target: 3337, Callee: 224}}},                                            // 3335 deduplicatorOperation
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3331}, {Kind: Step, Target: 3332}, {Kind: Step, Target: 3334}}}, // 3336 deduplicatorOperation
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 461}}},                                                          // 3337 deduplicatorOperation
	{Rule: 231, Edges: []Edge{{Kind: Accept, Target: 3339, Set: 182}}},                                             // 3338 alterReorderer
	{Rule: 231, Edges: []Edge{{Kind: Call, Target: 3340, Callee: 394}}},                                            // 3339 alterReorderer
	{Rule: 231, Edges: []Edge{{Kind: Call, Target: 3345, Callee: 232}}},                                            // 3340 alterReorderer
	{Rule: 231, Edges: []Edge{{Kind: Accept, Target: 3342, Set: 42}}},                                              // 3341 alterReorderer
	{Rule: 231, Edges: []Edge{{Kind: Call, Target: 3344, Callee: 232}}},                                            // 3342 alterReorderer
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 3341}}},                                                         // 3343 alterReorderer
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 3347}}},                                                         // 3344 alterReorderer
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 3343}, {Kind: Step, Target: 3346}}},                             // 3345 alterReorderer
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 463}}},                                                          // 3346 alterReorderer
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 3345}}},                                                         // 3347 alterReorderer
	{Rule: 232, Edges: []Edge{{Kind: Call, Target: 3354, Callee: 227}}},                                            // 3348 reordererOperation
	{Rule: 232, Edges: []Edge{{Kind: Accept, Target: 3350, Set: 16}}},                                              // 3349 reordererOperation
	{Rule: 232, Edges: []Edge{{Kind: Call, Target: 3354, Callee: 226}}},                                            // 3350 reordererOperation
	{Rule: 232, Edges: []Edge{{Kind: Accept, Target: 3352, Set: 16}}},                                              // 3351 reordererOperation
	{Rule: 232, Edges: []Edge{{Kind: Call, Target: 3354, Callee: 224}}},                                            // 3352 reordererOperation
	{Rule: 232, Edges: []Edge{{Kind: Step, Target: 3348}, {Kind: Step, Target: 3349}, {Kind: Step, Target: 3351}}}, // 3353 reordererOperation
	{Rule: 232, Edges: []Edge{{Kind: Step, Target: 465}}},                                                          // 3354 reordererOperation
	{Rule: 233, Edges: []Edge{{Kind: Accept, Target: 3356, Set: 179}}},                                             // 3355 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Accept, Target: 3357, Set: 104}}},                                             // 3356 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Call, Target: 3358, Callee: 374}}},                                            // 3357 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Accept, Target: 3359, Set: 31}}},                                              // 3358 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Call, Target: 3361, Callee: 178}}},                                            // 3359 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Call, Target: 3362, Callee: 181}}},                                            // 3360 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3360}, {Kind: Step, Target: 3362}}},                             // 3361 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3363}}},                                                         // 3362 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Call, Target: 3365, Callee: 234}}},                                            // 3363 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Call, Target: 3366, Callee: 183}}},                                            // 3364 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3364}, {Kind: Step, Target: 3366}}},                             // 3365 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3370}}},                                                         // 3366 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Call, Target: 3369, Callee: 184}}},                                            // 3367 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3367}}},                                                         // 3368 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3372}}},                                                         // 3369 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3368}, {Kind: Step, Target: 3371}}},                             // 3370 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3374}}},                                                         // 3371 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3370}}},                                                         // 3372 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Call, Target: 3375, Callee: 209}}},                                            // 3373 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3373}}},                                                         // 3374 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3376}}},                                                         // 3375 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3374}, {Kind: Step, Target: 3377}}},                             // 3376 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 467}}},                                                          // 3377 createWindow
	{Rule: 234, Edges: []Edge{{Kind: Accept, Target: 3388, Set: 301}}},                                             // 3378 windowExtent
	{Rule: 234, Edges: []Edge{{Kind: Accept, Target: 3389, Set: 278}}},                                             // 3379 windowExtent
	{Rule: 234, Edges: []Edge{{Kind: Call, Target: 3389, Callee: 235}}},                                            // 3380 windowExtent
	{Rule: 234, Edges: []Edge{{Kind: Call, Target: 3383, Callee: 249}}},                                            // 3381 windowExtent
	{Rule: 234, Edges: []Edge{{Kind: Call, Target: 3384, Callee: 236}}},                                            // 3382 windowExtent
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3382}, {Kind: Step, Target: 3384}}},                             // 3383 windowExtent
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3386}}},                                                         // 3384 windowExtent
	{Rule: 234, Edges: []Edge{{Kind: Call, Target: 3387, Callee: 237}}},                                            // 3385 windowExtent
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3385}, {Kind: Step, Target: 3387}}},                             // 3386 windowExtent
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3389}}},                                                         // 3387 windowExtent
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3379}, {Kind: Step, Target: 3380}, {Kind: Step, Target: 3381}}}, // 3388 windowExtent
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3392}}},                                                         // 3389 windowExtent
	{Rule: 234, Edges: []Edge{{Kind: Call, Target: 3392, Callee: 240}}},                                            // 3390 windowExtent
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3378}, {Kind: Step, Target: 3390}}},                             // 3391 windowExtent
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3394}}},                                                         // 3392 windowExtent
	{Rule: 234, Edges: []Edge{{Kind: Call, Target: 3395, Callee: 242}}},                                            // 3393 windowExtent
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3393}, {Kind: Step, Target: 3395}}},                             // 3394 windowExtent
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3397}}},                                                         // 3395 windowExtent
	{Rule: 234, Edges: []Edge{{Kind: Call, Target: 3398, Callee: 244}}},                                            // 3396 windowExtent
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3396}, {Kind: Step, Target: 3398}}},                             // 3397 windowExtent
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3400}}},                                                         // 3398 windowExtent
	{Rule: 234, Edges: []Edge{{Kind: Call, Target: 3401, Callee: 245}}},                                            // 3399 windowExtent
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3399}, {Kind: Step, Target: 3401}}},                             // 3400 windowExtent
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 469}}},                                                          // 3401 windowExtent
	{Rule: 235, Edges: []Edge{{Kind: Accept, Target: 3405, Set: 302}}},                                             // 3402 windowCalendar
	{Rule: 235, Edges: []Edge{{Kind: Accept, Target: 3404, Set: 38}}},                                              // 3403 windowCalendar
	{Rule: 235, Edges: []Edge{{Kind: Accept, Target: 3406, Set: 21}}},                                              // 3404 windowCalendar
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 3403}, {Kind: Step, Target: 3406}}},                             // 3405 windowCalendar
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 3410}}},                                                         // 3406 windowCalendar
	{Rule: 235, Edges: []Edge{{Kind: Call, Target: 3411, Callee: 239}}},                                            // 3407 windowCalendar
	{Rule: 235, Edges: []Edge{{Kind: Accept, Target: 3409, Set: 303}}},                                             // 3408 windowCalendar
	{Rule: 235, Edges: []Edge{{Kind: Accept, Target: 3411, Set: 278}}},                                             // 3409 windowCalendar
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 3407}, {Kind: Step, Target: 3408}, {Kind: Step, Target: 3411}}}, // 3410 windowCalendar
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 471}}},                                                          // 3411 windowCalendar
	{Rule: 236, Edges: []Edge{{Kind: Accept, Target: 3413, Set: 304}}},                                             // 3412 windowStep
	{Rule: 236, Edges: []Edge{{Kind: Call, Target: 3414, Callee: 249}}},                                            // 3413 windowStep
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 473}}},                                                          // 3414 windowStep
	{Rule: 237, Edges: []Edge{{Kind: Accept, Target: 3417, Set: 305}}},                                             // 3415 windowAlignment
	{Rule: 237, Edges: []Edge{{Kind: Call, Target: 3418, Callee: 238}}},                                            // 3416 windowAlignment
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3416}, {Kind: Step, Target: 3418}}},                             // 3417 windowAlignment
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3422}}},                                                         // 3418 windowAlignment
	{Rule: 237, Edges: []Edge{{Kind: Call, Target: 3423, Callee: 239}}},                                            // 3419 windowAlignment
	{Rule: 237, Edges: []Edge{{Kind: Accept, Target: 3421, Set: 303}}},                                             // 3420 windowAlignment
	{Rule: 237, Edges: []Edge{{Kind: Accept, Target: 3423, Set: 278}}},                                             // 3421 windowAlignment
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3419}, {Kind: Step, Target: 3420}, {Kind: Step, Target: 3423}}}, // 3422 windowAlignment
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 475}}},                                                          // 3423 windowAlignment
	{Rule: 238, Edges: []Edge{{Kind: Accept, Target: 3425, Set: 306}}},                                             // 3424 windowOffset
	{Rule: 238, Edges: []Edge{{Kind: Call, Target: 3426, Callee: 164}}},                                            // 3425 windowOffset
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 477}}},                                                          // 3426 windowOffset
	{Rule: 239, Edges: []Edge{{Kind: Accept, Target: 3428, Set: 303}}},                                             // 3427 windowLateness
	{Rule: 239, Edges: []Edge{{Kind: Call, Target: 3429, Callee: 164}}},                                            // 3428 windowLateness
	{Rule: 239, Edges: []Edge{{Kind: Step, Target: 479}}},                                                          // 3429 windowLateness
	{Rule: 240, Edges: []Edge{{Kind: Accept, Target: 3431, Set: 307}}},                                             // 3430 windowSession
	{Rule: 240, Edges: []Edge{{Kind: Call, Target: 3433, Callee: 164}}},                                            // 3431 windowSession
	{Rule: 240, Edges: []Edge{{Kind: Call, Target: 3434, Callee: 241}}},                                            // 3432 windowSession
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 3432}, {Kind: Step, Target: 3434}}},                             // 3433 windowSession
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 3436}}},                                                         // 3434 windowSession
	{Rule: 240, Edges: []Edge{{Kind: Call, Target: 3437, Callee: 239}}},                                            // 3435 windowSession
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 3435}, {Kind: Step, Target: 3437}}},                             // 3436 windowSession
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 481}}},                                                          // 3437 windowSession
	{Rule: 241, Edges: []Edge{{Kind: Accept, Target: 3439, Set: 301}}},                                             // 3438 sessionWidth
	{Rule: 241, Edges: []Edge{{Kind: Call, Target: 3440, Callee: 251}}},                                            // 3439 sessionWidth
	{Rule: 241, Edges: []Edge{{Kind: Step, Target: 483}}},                                                          // 3440 sessionWidth
	{Rule: 242, Edges: []Edge{{Kind: Accept, Target: 3442, Set: 264}}},                                             // 3441 latestBy
	{Rule: 242, Edges: []Edge{{Kind: Accept, Target: 3443, Set: 139}}},                                             // 3442 latestBy
	{Rule: 242, Edges: []Edge{{Kind: Call, Target: 3448, Callee: 377}}},                                            // 3443 latestBy
	{Rule: 242, Edges: []Edge{{Kind: Accept, Target: 3445, Set: 42}}},                                              // 3444 latestBy
	{Rule: 242, Edges: []Edge{{Kind: Call, Target: 3447, Callee: 377}}},                                            // 3445 latestBy
	{Rule: 242, Edges: []Edge{{Kind: Step, Target: 3444}}},                                                         // 3446 latestBy
	{Rule: 242, Edges: []Edge{{Kind: Step, Target: 3450}}},                                                         // 3447 latestBy
	{Rule: 242, Edges: []Edge{{Kind: Step, Target: 3446}, {Kind: Step, Target: 3449}}},                             // 3448 latestBy
	{Rule: 242, Edges: []Edge{{Kind: Step, Target: 3452}}},                                                         // 3449 latestBy
	{Rule: 242, Edges: []Edge{{Kind: Step, Target: 3448}}},                                                         // 3450 latestBy
	{Rule: 242, Edges: []Edge{{Kind: Call, Target: 3453, Callee: 243}}},                                            // 3451 latestBy
	{Rule: 242, Edges: []Edge{{Kind: Step, Target: 3451}, {Kind: Step, Target: 3453}}},                             // 3452 latestBy
	{Rule: 242, Edges: []Edge{{Kind: Step, Target: 485}}},                                                          // 3453 latestBy
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3455, Set: 175}}},                                             // 3454 deleteWhen
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3456, Set: 253}}},                                             // 3455 deleteWhen
	{Rule: 243, Edges: []Edge{{Kind: Call, Target: 3457, Callee: 138}}},                                            // 3456 deleteWhen
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 487}}},                                                          // 3457 deleteWhen
	{Rule: 244, Edges: []Edge{{Kind: Accept, Target: 3459, Set: 308}}},                                             // 3458 groupBy
	{Rule: 244, Edges: []Edge{{Kind: Accept, Target: 3460, Set: 139}}},                                             // 3459 groupBy
	{Rule: 244, Edges: []Edge{{Kind: Call, Target: 3465, Callee: 377}}},                                            // 3460 groupBy
	{Rule: 244, Edges: []Edge{{Kind: Accept, Target: 3462, Set: 42}}},                                              // 3461 groupBy
	{Rule: 244, Edges: []Edge{{Kind: Call, Target: 3464, Callee: 377}}},                                            // 3462 groupBy
	{Rule: 244, Edges: []Edge{{Kind: Step, Target: 3461}}},                                                         // 3463 groupBy
	{Rule: 244, Edges: []Edge{{Kind: Step, Target: 3467}}},                                                         // 3464 groupBy
	{Rule: 244, Edges: []Edge{{Kind: Step, Target: 3463}, {Kind: Step, Target: 3466}}},                             // 3465 groupBy
	{Rule: 244, Edges: []Edge{{Kind: Step, Target: 489}}},                                                          // 3466 groupBy
	{Rule: 244, Edges: []Edge{{Kind: Step, Target: 3465}}},                                                         // 3467 groupBy
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3469, Set: 309}}},                                             // 3468 emitEach
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3470, Set: 284}}},                                             // 3469 emitEach
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3472, Callee: 164}}},                                            // 3470 emitEach
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3473, Callee: 246}}},                                            // 3471 emitEach
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3471}, {Kind: Step, Target: 3473}}},                             // 3472 emitEach
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 491}}},                                                          // 3473 emitEach
	{Rule: 246, Edges: []Edge{{Kind: Accept, Target: 3475, Set: 129}}},                                             // 3474 groupTtl
	{Rule: 246, Edges: []Edge{{Kind: Call, Target: 3476, Callee: 164}}},                                            // 3475 groupTtl
	{Rule: 246, Edges: []Edge{{Kind: Step, Target: 493}}},                                                          // 3476 groupTtl
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3478, Set: 310}}},                                             // 3477 ranking
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3479, Set: 139}}},                                             // 3478 ranking
	{Rule: 247, Edges: []Edge{{Kind: Call, Target: 3484, Callee: 248}}},                                            // 3479 ranking
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3481, Set: 42}}},                                              // 3480 ranking
	{Rule: 247, Edges: []Edge{{Kind: Call, Target: 3483, Callee: 248}}},                                            // 3481 ranking
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3480}}},                                                         // 3482 ranking
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3486}}},                                                         // 3483 ranking
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3482}, {Kind: Step, Target: 3485}}},                             // 3484 ranking
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3489}}},                                                         // 3485 ranking
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3484}}},                                                         // 3486 ranking
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3488, Set: 311}}},                                             // 3487 ranking
	{Rule: 247, Edges: []Edge{{Kind: Call, Target: 3490, Callee: 162}}},                                            // 3488 ranking
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3487}, {Kind: Step, Target: 3490}}},                             // 3489 ranking
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3494}}},                                                         // 3490 ranking
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3492, Set: 161}}},                                             // 3491 ranking
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3493, Set: 89}}},                                              // 3492 ranking
	{Rule: 247, Edges: []Edge{{Kind: Call, Target: 3495, Callee: 376}}},                                            // 3493 ranking
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3491}, {Kind: Step, Target: 3495}}},                             // 3494 ranking
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 495}}},                                                          // 3495 ranking
	{Rule: 248, Edges: []Edge{{Kind: Call, Target: 3498, Callee: 138}}},                                            // 3496 rankingKey
	{Rule: 248, Edges: []Edge{{Kind: Accept, Target: 3499, Set: 312}}},                                             // 3497 rankingKey
	{Rule: 248, Edges: []Edge{{Kind: Step, Target: 3497}, {Kind: Step, Target: 3499}}},                             // 3498 rankingKey
	{Rule: 248, Edges: []Edge{{Kind: Step, Target: 497}}},                                                          // 3499 rankingKey
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3502, Callee: 250}}},                                            // 3500 windowBounds
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3503, Callee: 251}}},                                            // 3501 windowBounds
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3501}, {Kind: Step, Target: 3503}}},                             // 3502 windowBounds
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3509}}},                                                         // 3503 windowBounds
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3506, Callee: 251}}},                                            // 3504 windowBounds
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3507, Callee: 250}}},                                            // 3505 windowBounds
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3505}, {Kind: Step, Target: 3507}}},                             // 3506 windowBounds
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3509}}},                                                         // 3507 windowBounds
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3500}, {Kind: Step, Target: 3504}}},                             // 3508 windowBounds
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 499}}},                                                          // 3509 windowBounds
	{Rule: 250, Edges: []Edge{{Kind: Call, Target: 3511, Callee: 163}}},                                            // 3510 messageBound
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3512, Set: 313}}},                                             // 3511 messageBound
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 501}}},                                                          // 3512 messageBound
	{Rule: 251, Edges: []Edge{{Kind: Call, Target: 3515, Callee: 164}}},                                            // 3513 durationBound
	{Rule: 251, Edges: []Edge{{Kind: Accept, Target: 3516, Set: 314}}},                                             // 3514 durationBound
	{Rule: 251, Edges: []Edge{{Kind: Step, Target: 3514}, {Kind: Step, Target: 3516}}},                             // 3515 durationBound
	{Rule: 251, Edges: []Edge{{Kind: Step, Target: 503}}},                                                          // 3516 durationBound
	{Rule: 252, Edges: []Edge{{Kind: Accept, Target: 3518, Set: 183}}},                                             // 3517 createCorrelator
	{Rule: 252, Edges: []Edge{{Kind: Call, Target: 3519, Callee: 374}}},                                            // 3518 createCorrelator
	{Rule: 252, Edges: []Edge{{Kind: Accept, Target: 3520, Set: 315}}},                                             // 3519 createCorrelator
	{Rule: 252, Edges: []Edge{{Kind: Accept, Target: 3521, Set: 31}}},                                              // 3520 createCorrelator
	{Rule: 252, Edges: []Edge{{Kind: Call, Target: 3522, Callee: 178}}},                                            // 3521 createCorrelator
	{Rule: 252, Edges: []Edge{{Kind: Accept, Target: 3523, Set: 316}}},                                             // 3522 createCorrelator
	{Rule: 252, Edges: []Edge{{Kind: Accept, Target: 3524, Set: 31}}},                                              // 3523 createCorrelator
	{Rule: 252, Edges: []Edge{{Kind: Call, Target: 3525, Callee: 178}}},                                            // 3524 createCorrelator
	{Rule: 252, Edges: []Edge{{Kind: Accept, Target: 3526, Set: 317}}},                                             // 3525 createCorrelator
	{Rule: 252, Edges: []Edge{{Kind: Call, Target: 3527, Callee: 182}}},                                            // 3526 createCorrelator
	{Rule: 252, Edges: []Edge{{Kind: Accept, Target: 3528, Set: 318}}},                                             // 3527 createCorrelator
	{Rule: 252, Edges: []Edge{{Kind: Accept, Target: 3529, Set: 319}}},                                             // 3528 createCorrelator
	{Rule: 252, Edges: []Edge{{Kind: Call, Target: 3530, Callee: 224}}},                                            // 3529 createCorrelator
	{Rule: 252, Edges: []Edge{{Kind: Accept, Target: 3531, Set: 33}}},                                              // 3530 createCorrelator
	{Rule: 252, Edges: []Edge{{Kind: Accept, Target: 3532, Set: 320}}},                                             // 3531 createCorrelator
	{Rule: 252, Edges: []Edge{{Kind: Accept, Target: 3533, Set: 119}}},                                             // 3532 createCorrelator
	{Rule: 252, Edges: []Edge{{Kind: Call, Target: 3534, Callee: 253}}},                                            // 3533 createCorrelator
	{Rule: 252, Edges: []Edge{{Kind: Accept, Target: 3535, Set: 42}}},                                              // 3534 createCorrelator
	{Rule: 252, Edges: []Edge{{Kind: Call, Target: 3537, Callee: 253}}},                                            // 3535 createCorrelator
	{Rule: 252, Edges: []Edge{{Kind: Call, Target: 3538, Callee: 183}}},                                            // 3536 createCorrelator
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 3536}, {Kind: Step, Target: 3538}}},                             // 3537 createCorrelator
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 3542}}},                                                         // 3538 createCorrelator
	{Rule: 252, Edges: []Edge{{Kind: Call, Target: 3541, Callee: 184}}},                                            // 3539 createCorrelator
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 3539}}},                                                         // 3540 createCorrelator
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 3544}}},                                                         // 3541 createCorrelator
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 3540}, {Kind: Step, Target: 3543}}},                             // 3542 createCorrelator
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 3546}}},                                                         // 3543 createCorrelator
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 3542}}},                                                         // 3544 createCorrelator
	{Rule: 252, Edges: []Edge{{Kind: Call, Target: 3547, Callee: 208}}},                                            // 3545 createCorrelator
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 3545}}},                                                         // 3546 createCorrelator
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 3548}}},                                                         // 3547 createCorrelator
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 3546}, {Kind: Step, Target: 3549}}},                             // 3548 createCorrelator
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 505}}},                                                          // 3549 createCorrelator
	{Rule: 253, Edges: []Edge{{Kind: Accept, Target: 3555, Set: 53}}},                                              // 3550 timeoutAction
	{Rule: 253, Edges: []Edge{{Kind: Accept, Target: 3552, Set: 124}}},                                             // 3551 timeoutAction
	{Rule: 253, Edges: []Edge{{Kind: Accept, Target: 3553, Set: 29}}},                                              // 3552 timeoutAction
	{Rule: 253, Edges: []Edge{{Kind: Call, Target: 3555, Callee: 389}}},                                            // 3553 timeoutAction
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 3550}, {Kind: Step, Target: 3551}}},                             // 3554 timeoutAction
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 507}}},                                                          // 3555 timeoutAction
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3557, Set: 184}}},                                             // 3556 createJoin
	{Rule: 254, Edges: []Edge{{Kind: Call, Target: 3558, Callee: 374}}},                                            // 3557 createJoin
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3559, Set: 31}}},                                              // 3558 createJoin
	{Rule: 254, Edges: []Edge{{Kind: Call, Target: 3560, Callee: 178}}},                                            // 3559 createJoin
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3561, Set: 6}}},                                               // 3560 createJoin
	{Rule: 254, Edges: []Edge{{Kind: Call, Target: 3562, Callee: 178}}},                                            // 3561 createJoin
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3563, Set: 33}}},                                              // 3562 createJoin
	{Rule: 254, Edges: []Edge{{Kind: Call, Target: 3564, Callee: 138}}},                                            // 3563 createJoin
	{Rule: 254, Edges: []Edge{{Kind: Call, Target: 3565, Callee: 255}}},                                            // 3564 createJoin
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3566, Set: 33}}},                                              // 3565 createJoin
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3569, Set: 321}}},                                             // 3566 createJoin
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3570, Set: 242}}},                                             // 3567 createJoin
	{Rule: 254, Edges: []Edge{{Kind: Call, Target: 3570, Callee: 253}}},                                            // 3568 createJoin
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3567}, {Kind: Step, Target: 3568}}},                             // 3569 createJoin
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3572}}},                                                         // 3570 createJoin
	{Rule: 254, Edges: []Edge{{Kind: Call, Target: 3573, Callee: 183}}},                                            // 3571 createJoin
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3571}, {Kind: Step, Target: 3573}}},                             // 3572 createJoin
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3575}}},                                                         // 3573 createJoin
	{Rule: 254, Edges: []Edge{{Kind: Call, Target: 3576, Callee: 203}}},                                            // 3574 createJoin
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3574}}},                                                         // 3575 createJoin
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3577}}},                                                         // 3576 createJoin
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3575}, {Kind: Step, Target: 3578}}},                             // 3577 createJoin
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 509}}},                                                          // 3578 createJoin
	{Rule: 255, Edges: []Edge{{Kind: Accept, Target: 3618, Set: 318}}},                                             // 3579 joinMatch
	{Rule: 255, Edges: []Edge{{Kind: Accept, Target: 3582, Set: 264}}},                                             // 3580 joinMatch
	{Rule: 255, Edges: []Edge{{Kind: Call, Target: 3583, Callee: 256}}},                                            // 3581 joinMatch
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3581}, {Kind: Step, Target: 3583}}},                             // 3582 joinMatch
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3592}}},                                                         // 3583 joinMatch
	{Rule: 255, Edges: []Edge{{Kind: Accept, Target: 3586, Set: 322}}},                                             // 3584 joinMatch
	{Rule: 255, Edges: []Edge{{Kind: Call, Target: 3587, Callee: 239}}},                                            // 3585 joinMatch
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3585}, {Kind: Step, Target: 3587}}},                             // 3586 joinMatch
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3589}}},                                                         // 3587 joinMatch
	{Rule: 255, Edges: []Edge{{Kind: Call, Target: 3590, Callee: 257}}},                                            // 3588 joinMatch
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3588}, {Kind: Step, Target: 3590}}},                             // 3589 joinMatch
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3592}}},                                                         // 3590 joinMatch
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3580}, {Kind: Step, Target: 3584}}},                             // 3591 joinMatch
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3594}}},                                                         // 3592 joinMatch
	{Rule: 255, Edges: []Edge{{Kind: Call, Target: 3595, Callee: 243}}},                                            // 3593 joinMatch
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3593}, {Kind: Step, Target: 3595}}},                             // 3594 joinMatch
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3597}}},                                                         // 3595 joinMatch
	{Rule: 255, Edges: []Edge{{Kind: Call, Target: 3598, Callee: 246}}},                                            // 3596 joinMatch
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3596}, {Kind: Step, Target: 3598}}},                             // 3597 joinMatch
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3619}}},                                                         // 3598 joinMatch
	{Rule: 255, Edges: []Edge{{Kind: Accept, Target: 3610, Set: 323}}},                                             // 3599 joinMatch
	{Rule: 255, Edges: []Edge{{Kind: Call, Target: 3608, Callee: 164}}},                                            // 3600 joinMatch
	{Rule: 255, Edges: []Edge{{Kind: Accept, Target: 3605, Set: 324}}},                                             // 3601 joinMatch
	{Rule: 255, Edges: []Edge{{Kind: Call, Target: 3603, Callee: 164}}},                                            // 3602 joinMatch
	{Rule: 255, Edges: []Edge{{Kind: Accept, Target: 3604, Set: 325}}},                                             // 3603 joinMatch
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3606}}},                                                         // 3604 joinMatch
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3602}, {Kind: Step, Target: 3606}}},                             // 3605 joinMatch
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3609}}},                                                         // 3606 joinMatch
	{Rule: 255, Edges: []Edge{{Kind: Accept, Target: 3609, Set: 325}}},                                             // 3607 joinMatch
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3601}, {Kind: Step, Target: 3607}}},                             // 3608 joinMatch
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3611}}},                                                         // 3609 joinMatch
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3600}, {Kind: Step, Target: 3611}}},                             // 3610 joinMatch
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3613}}},                                                         // 3611 joinMatch
	{Rule: 255, Edges: []Edge{{Kind: Call, Target: 3614, Callee: 239}}},                                            // 3612 joinMatch
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3612}, {Kind: Step, Target: 3614}}},                             // 3613 joinMatch
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3616}}},                                                         // 3614 joinMatch
	{Rule: 255, Edges: []Edge{{Kind: Call, Target: 3617, Callee: 257}}},                                            // 3615 joinMatch
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3615}, {Kind: Step, Target: 3617}}},                             // 3616 joinMatch
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3619}}},                                                         // 3617 joinMatch
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3591}, {Kind: Step, Target: 3599}}},                             // 3618 joinMatch
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 511}}},                                                          // 3619 joinMatch
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3621, Set: 86}}},                                              // 3620 maxLag
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3622, Set: 326}}},                                             // 3621 maxLag
	{Rule: 256, Edges: []Edge{{Kind: Call, Target: 3623, Callee: 164}}},                                            // 3622 maxLag
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 513}}},                                                          // 3623 maxLag
	{Rule: 257, Edges: []Edge{{Kind: Accept, Target: 3625, Set: 327}}},                                             // 3624 idle
	{Rule: 257, Edges: []Edge{{Kind: Call, Target: 3626, Callee: 164}}},                                            // 3625 idle
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 515}}},                                                          // 3626 idle
	{Rule: 258, Edges: []Edge{{Kind: Accept, Target: 3628, Set: 102}}},                                             // 3627 createInferencer
	{Rule: 258, Edges: []Edge{{Kind: Call, Target: 3629, Callee: 374}}},                                            // 3628 createInferencer
	{Rule: 258, Edges: []Edge{{Kind: Accept, Target: 3630, Set: 31}}},                                              // 3629 createInferencer
	{Rule: 258, Edges: []Edge{{Kind: Call, Target: 3632, Callee: 178}}},                                            // 3630 createInferencer
	{Rule: 258, Edges: []Edge{{Kind: Call, Target: 3633, Callee: 181}}},                                            // 3631 createInferencer
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3631}, {Kind: Step, Target: 3633}}},                             // 3632 createInferencer
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3634}}},                                                         // 3633 createInferencer
	{Rule: 258, Edges: []Edge{{Kind: Accept, Target: 3635, Set: 73}}},                                              // 3634 createInferencer
	{Rule: 258, Edges: []Edge{{Kind: Call, Target: 3636, Callee: 170}}},                                            // 3635 createInferencer
	{Rule: 258, Edges: []Edge{{Kind: Accept, Target: 3637, Set: 328}}},                                             // 3636 createInferencer
	{Rule: 258, Edges: []Edge{{Kind: Accept, Target: 3638, Set: 21}}},                                              // 3637 createInferencer
	{Rule: 258, Edges: []Edge{{Kind: Accept, Target: 3639, Set: 329}}},                                             // 3638 createInferencer
	{Rule: 258, Edges: []Edge{{Kind: Accept, Target: 3640, Set: 267}}},                                             // 3639 createInferencer
	{Rule: 258, Edges: []Edge{{Kind: Call, Target: 3645, Callee: 259}}},                                            // 3640 createInferencer
	{Rule: 258, Edges: []Edge{{Kind: Accept, Target: 3642, Set: 42}}},                                              // 3641 createInferencer
	{Rule: 258, Edges: []Edge{{Kind: Call, Target: 3644, Callee: 259}}},                                            // 3642 createInferencer
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3641}}},                                                         // 3643 createInferencer
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3647}}},                                                         // 3644 createInferencer
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3643}, {Kind: Step, Target: 3646}}},                             // 3645 createInferencer
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3649}}},                                                         // 3646 createInferencer
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3645}}},                                                         // 3647 createInferencer
	{Rule: 258, Edges: []Edge{{Kind: Accept, Target: 3650, Set: 42}}},                                              // 3648 createInferencer
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3648}, {Kind: Step, Target: 3650}}},                             // 3649 createInferencer
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3651}}},                                                         // 3650 createInferencer
	{Rule: 258, Edges: []Edge{{Kind: Accept, Target: 3652, Set: 268}}},                                             // 3651 createInferencer
	{Rule: 258, Edges: []Edge{{Kind: Accept, Target: 3653, Set: 330}}},                                             // 3652 createInferencer
	{Rule: 258, Edges: []Edge{{Kind: Accept, Target: 3654, Set: 40}}},                                              // 3653 createInferencer
	{Rule: 258, Edges: []Edge{{Kind: Accept, Target: 3655, Set: 267}}},                                             // 3654 createInferencer
	{Rule: 258, Edges: []Edge{{Kind: Call, Target: 3660, Callee: 260}}},                                            // 3655 createInferencer
	{Rule: 258, Edges: []Edge{{Kind: Accept, Target: 3657, Set: 42}}},                                              // 3656 createInferencer
	{Rule: 258, Edges: []Edge{{Kind: Call, Target: 3659, Callee: 260}}},                                            // 3657 createInferencer
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3656}}},                                                         // 3658 createInferencer
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3662}}},                                                         // 3659 createInferencer
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3658}, {Kind: Step, Target: 3661}}},                             // 3660 createInferencer
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3664}}},                                                         // 3661 createInferencer
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3660}}},                                                         // 3662 createInferencer
	{Rule: 258, Edges: []Edge{{Kind: Accept, Target: 3665, Set: 42}}},                                              // 3663 createInferencer
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3663}, {Kind: Step, Target: 3665}}},                             // 3664 createInferencer
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3666}}},                                                         // 3665 createInferencer
	{Rule: 258, Edges: []Edge{{Kind: Accept, Target: 3668, Set: 268}}},                                             // 3666 createInferencer
	{Rule: 258, Edges: []Edge{{Kind: Call, Target: 3669, Callee: 183}}},                                            // 3667 createInferencer
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3667}, {Kind: Step, Target: 3669}}},                             // 3668 createInferencer
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3673}}},                                                         // 3669 createInferencer
	{Rule: 258, Edges: []Edge{{Kind: Call, Target: 3672, Callee: 184}}},                                            // 3670 createInferencer
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3670}}},                                                         // 3671 createInferencer
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3675}}},                                                         // 3672 createInferencer
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3671}, {Kind: Step, Target: 3674}}},                             // 3673 createInferencer
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3677}}},                                                         // 3674 createInferencer
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3673}}},                                                         // 3675 createInferencer
	{Rule: 258, Edges: []Edge{{Kind: Call, Target: 3678, Callee: 203}}},                                            // 3676 createInferencer
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3676}}},                                                         // 3677 createInferencer
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3679}}},                                                         // 3678 createInferencer
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3677}, {Kind: Step, Target: 3680}}},                             // 3679 createInferencer
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 517}}},                                                          // 3680 createInferencer
	{Rule: 259, Edges: []Edge{{Kind: Call, Target: 3682, Callee: 260}}},                                            // 3681 tensorInput
	{Rule: 259, Edges: []Edge{{Kind: Accept, Target: 3683, Set: 201}}},                                             // 3682 tensorInput
	{Rule: 259, Edges: []Edge{{Kind: Call, Target: 3684, Callee: 138}}},                                            // 3683 tensorInput
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 519}}},                                                          // 3684 tensorInput
	{Rule: 260, Edges: []Edge{{Kind: Accept, Target: 3686, Set: 21}}},                                              // 3685 tensorDeclaration
	{Rule: 260, Edges: []Edge{{Kind: Accept, Target: 3687, Set: 331}}},                                             // 3686 tensorDeclaration
	{Rule: 260, Edges: []Edge{{Kind: Accept, Target: 3688, Set: 332}}},                                             // 3687 tensorDeclaration
	{Rule: 260, Edges: []Edge{{Kind: Accept, Target: 3689, Set: 47}}},                                              // 3688 tensorDeclaration
	{Rule: 260, Edges: []Edge{{Kind: Accept, Target: 3690, Set: 333}}},                                             // 3689 tensorDeclaration
	{Rule: 260, Edges: []Edge{{Kind: Accept, Target: 3691, Set: 48}}},                                              // 3690 tensorDeclaration
	{Rule: 260, Edges: []Edge{{Kind: Accept, Target: 3700, Set: 246}}},                                             // 3691 tensorDeclaration
	{Rule: 260, Edges: []Edge{{Kind: Call, Target: 3697, Callee: 261}}},                                            // 3692 tensorDeclaration
	{Rule: 260, Edges: []Edge{{Kind: Accept, Target: 3694, Set: 42}}},                                              // 3693 tensorDeclaration
	{Rule: 260, Edges: []Edge{{Kind: Call, Target: 3696, Callee: 261}}},                                            // 3694 tensorDeclaration
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 3693}}},                                                         // 3695 tensorDeclaration
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 3699}}},                                                         // 3696 tensorDeclaration
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 3695}, {Kind: Step, Target: 3698}}},                             // 3697 tensorDeclaration
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 3701}}},                                                         // 3698 tensorDeclaration
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 3697}}},                                                         // 3699 tensorDeclaration
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 3692}, {Kind: Step, Target: 3701}}},                             // 3700 tensorDeclaration
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 3702}}},                                                         // 3701 tensorDeclaration
	{Rule: 260, Edges: []Edge{{Kind: Accept, Target: 3703, Set: 247}}},                                             // 3702 tensorDeclaration
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 521}}},                                                          // 3703 tensorDeclaration
	{Rule: 261, Edges: []Edge{{Kind: Call, Target: 3708, Callee: 34}}},                                             // 3704 tensorDimension
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3708, Set: 334}}},                                             // 3705 tensorDimension
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3708, Set: 173}}},                                             // 3706 tensorDimension
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3704}, {Kind: Step, Target: 3705}, {Kind: Step, Target: 3706}}}, // 3707 tensorDimension
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 523}}},                                                          // 3708 tensorDimension
	{Rule: 262, Edges: []Edge{{Kind: Accept, Target: 3710, Set: 103}}},                                             // 3709 createWasm
	{Rule: 262, Edges: []Edge{{Kind: Accept, Target: 3711, Set: 104}}},                                             // 3710 createWasm
	{Rule: 262, Edges: []Edge{{Kind: Call, Target: 3712, Callee: 374}}},                                            // 3711 createWasm
	{Rule: 262, Edges: []Edge{{Kind: Accept, Target: 3713, Set: 31}}},                                              // 3712 createWasm
	{Rule: 262, Edges: []Edge{{Kind: Call, Target: 3715, Callee: 178}}},                                            // 3713 createWasm
	{Rule: 262, Edges: []Edge{{Kind: Call, Target: 3716, Callee: 181}}},                                            // 3714 createWasm
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3714}, {Kind: Step, Target: 3716}}},                             // 3715 createWasm
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3717}}},                                                         // 3716 createWasm
	{Rule: 262, Edges: []Edge{{Kind: Accept, Target: 3718, Set: 73}}},                                              // 3717 createWasm
	{Rule: 262, Edges: []Edge{{Kind: Call, Target: 3719, Callee: 170}}},                                            // 3718 createWasm
	{Rule: 262, Edges: []Edge{{Kind: Accept, Target: 3720, Set: 328}}},                                             // 3719 createWasm
	{Rule: 262, Edges: []Edge{{Kind: Accept, Target: 3721, Set: 21}}},                                              // 3720 createWasm
	{Rule: 262, Edges: []Edge{{Kind: Accept, Target: 3722, Set: 86}}},                                              // 3721 createWasm
	{Rule: 262, Edges: []Edge{{Kind: Accept, Target: 3723, Set: 87}}},                                              // 3722 createWasm
	{Rule: 262, Edges: []Edge{{Kind: Call, Target: 3724, Callee: 162}}},                                            // 3723 createWasm
	{Rule: 262, Edges: []Edge{{Kind: Accept, Target: 3725, Set: 86}}},                                              // 3724 createWasm
	{Rule: 262, Edges: []Edge{{Kind: Accept, Target: 3726, Set: 335}}},                                             // 3725 createWasm
	{Rule: 262, Edges: []Edge{{Kind: Call, Target: 3728, Callee: 166}}},                                            // 3726 createWasm
	{Rule: 262, Edges: []Edge{{Kind: Call, Target: 3729, Callee: 183}}},                                            // 3727 createWasm
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3727}, {Kind: Step, Target: 3729}}},                             // 3728 createWasm
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3733}}},                                                         // 3729 createWasm
	{Rule: 262, Edges: []Edge{{Kind: Call, Target: 3732, Callee: 184}}},                                            // 3730 createWasm
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3730}}},                                                         // 3731 createWasm
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3735}}},                                                         // 3732 createWasm
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3731}, {Kind: Step, Target: 3734}}},                             // 3733 createWasm
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3737}}},                                                         // 3734 createWasm
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3733}}},                                                         // 3735 createWasm
	{Rule: 262, Edges: []Edge{{Kind: Call, Target: 3738, Callee: 210}}},                                            // 3736 createWasm
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3736}}},                                                         // 3737 createWasm
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3739}}},                                                         // 3738 createWasm
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3737}, {Kind: Step, Target: 3740}}},                             // 3739 createWasm
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3745}}},                                                         // 3740 createWasm
	{Rule: 262, Edges: []Edge{{Kind: Accept, Target: 3742, Set: 33}}},                                              // 3741 createWasm
	{Rule: 262, Edges: []Edge{{Kind: Accept, Target: 3743, Set: 336}}},                                             // 3742 createWasm
	{Rule: 262, Edges: []Edge{{Kind: Accept, Target: 3744, Set: 137}}},                                             // 3743 createWasm
	{Rule: 262, Edges: []Edge{{Kind: Accept, Target: 3746, Set: 337}}},                                             // 3744 createWasm
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3741}, {Kind: Step, Target: 3746}}},                             // 3745 createWasm
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3751}}},                                                         // 3746 createWasm
	{Rule: 262, Edges: []Edge{{Kind: Accept, Target: 3748, Set: 33}}},                                              // 3747 createWasm
	{Rule: 262, Edges: []Edge{{Kind: Accept, Target: 3749, Set: 338}}},                                             // 3748 createWasm
	{Rule: 262, Edges: []Edge{{Kind: Accept, Target: 3750, Set: 291}}},                                             // 3749 createWasm
	{Rule: 262, Edges: []Edge{{Kind: Accept, Target: 3752, Set: 295}}},                                             // 3750 createWasm
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3747}, {Kind: Step, Target: 3752}}},                             // 3751 createWasm
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 525}}},                                                          // 3752 createWasm
	{Rule: 263, Edges: []Edge{{Kind: Accept, Target: 3754, Set: 337}}},                                             // 3753 resetWasm
	{Rule: 263, Edges: []Edge{{Kind: Accept, Target: 3755, Set: 103}}},                                             // 3754 resetWasm
	{Rule: 263, Edges: []Edge{{Kind: Accept, Target: 3756, Set: 104}}},                                             // 3755 resetWasm
	{Rule: 263, Edges: []Edge{{Kind: Call, Target: 3757, Callee: 399}}},                                            // 3756 resetWasm
	{Rule: 263, Edges: []Edge{{Kind: Accept, Target: 3761, Set: 137}}},                                             // 3757 resetWasm
	{Rule: 263, Edges: []Edge{{Kind: Accept, Target: 3759, Set: 38}}},                                              // 3758 resetWasm
	{Rule: 263, Edges: []Edge{{Kind: Accept, Target: 3760, Set: 4}}},                                               // 3759 resetWasm
	{Rule: 263, Edges: []Edge{{Kind: Call, Target: 3762, Callee: 406}}},                                            // 3760 resetWasm
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 3758}, {Kind: Step, Target: 3762}}},                             // 3761 resetWasm
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 3763}}},                                                         // 3762 resetWasm
	{Rule: 263, Edges: []Edge{{Kind: Accept, Target: 3780, Set: 39}}},                                              // 3763 resetWasm
	{Rule: 263, Edges: []Edge{{Kind: Accept, Target: 3781, Set: 273}}},                                             // 3764 resetWasm
	{Rule: 263, Edges: []Edge{{Kind: Accept, Target: 3766, Set: 278}}},                                             // 3765 resetWasm
	{Rule: 263, Edges: []Edge{{Kind: Accept, Target: 3781, Set: 339}}},                                             // 3766 resetWasm
	{Rule: 263, Edges: []Edge{{Kind: Accept, Target: 3768, Set: 128}}},                                             // 3767 resetWasm
	{Rule: 263, Edges: []Edge{{Kind: Accept, Target: 3769, Set: 340}}},                                             // 3768 resetWasm
	{Rule: 263, Edges: []Edge{{Kind: Accept, Target: 3770, Set: 267}}},                                             // 3769 resetWasm
	{Rule: 263, Edges: []Edge{{Kind: Call, Target: 3775, Callee: 264}}},                                            // 3770 resetWasm
	{Rule: 263, Edges: []Edge{{Kind: Accept, Target: 3772, Set: 42}}},                                              // 3771 resetWasm
	{Rule: 263, Edges: []Edge{{Kind: Call, Target: 3774, Callee: 264}}},                                            // 3772 resetWasm
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 3771}}},                                                         // 3773 resetWasm
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 3777}}},                                                         // 3774 resetWasm
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 3773}, {Kind: Step, Target: 3776}}},                             // 3775 resetWasm
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 3778}}},                                                         // 3776 resetWasm
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 3775}}},                                                         // 3777 resetWasm
	{Rule: 263, Edges: []Edge{{Kind: Accept, Target: 3779, Set: 268}}},                                             // 3778 resetWasm
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 3781}}},                                                         // 3779 resetWasm
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 3764}, {Kind: Step, Target: 3765}, {Kind: Step, Target: 3767}}}, // 3780 resetWasm
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 527}}},                                                          // 3781 resetWasm
	{Rule: 264, Edges: []Edge{{Kind: Call, Target: 3783, Callee: 377}}},                                            // 3782 branchValue
	{Rule: 264, Edges: []Edge{{Kind: Accept, Target: 3784, Set: 201}}},                                             // 3783 branchValue
	{Rule: 264, Edges: []Edge{{Kind: Call, Target: 3785, Callee: 265}}},                                            // 3784 branchValue
	{Rule: 264, Edges: []Edge{{Kind: Step, Target: 529}}},                                                          // 3785 branchValue
	{Rule: 265, Edges: []Edge{{Kind: Accept, Target: 3787, Set: 341}}},                                             // 3786 signedLiteral
	{Rule: 265, Edges: []Edge{{Kind: Call, Target: 3790, Callee: 266}}},                                            // 3787 signedLiteral
	{Rule: 265, Edges: []Edge{{Kind: Call, Target: 3790, Callee: 169}}},                                            // 3788 signedLiteral
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3786}, {Kind: Step, Target: 3788}}},                             // 3789 signedLiteral
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 531}}},                                                          // 3790 signedLiteral
	{Rule: 266, Edges: []Edge{{Kind: Accept, Target: 3792, Set: 24}}},                                              // 3791 number
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 533}}},                                                          // 3792 number
	{Rule: 267, Edges: []Edge{{Kind: Accept, Target: 3794, Set: 185}}},                                             // 3793 createGenerator
	{Rule: 267, Edges: []Edge{{Kind: Call, Target: 3795, Callee: 374}}},                                            // 3794 createGenerator
	{Rule: 267, Edges: []Edge{{Kind: Accept, Target: 3796, Set: 73}}},                                              // 3795 createGenerator
	{Rule: 267, Edges: []Edge{{Kind: Accept, Target: 3797, Set: 136}}},                                             // 3796 createGenerator
	{Rule: 267, Edges: []Edge{{Kind: Accept, Target: 3798, Set: 137}}},                                             // 3797 createGenerator
	{Rule: 267, Edges: []Edge{{Kind: Call, Target: 3799, Callee: 389}}},                                            // 3798 createGenerator
	{Rule: 267, Edges: []Edge{{Kind: Accept, Target: 3800, Set: 284}}},                                             // 3799 createGenerator
	{Rule: 267, Edges: []Edge{{Kind: Call, Target: 3802, Callee: 164}}},                                            // 3800 createGenerator
	{Rule: 267, Edges: []Edge{{Kind: Call, Target: 3803, Callee: 183}}},                                            // 3801 createGenerator
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 3801}, {Kind: Step, Target: 3803}}},                             // 3802 createGenerator
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 3805}}},                                                         // 3803 createGenerator
	{Rule: 267, Edges: []Edge{{Kind: Call, Target: 3806, Callee: 208}}},                                            // 3804 createGenerator
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 3804}}},                                                         // 3805 createGenerator
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 3807}}},                                                         // 3806 createGenerator
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 3805}, {Kind: Step, Target: 3808}}},                             // 3807 createGenerator
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 535}}},                                                          // 3808 createGenerator
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3810, Set: 185}}},                                             // 3809 alterGenerator
	{Rule: 268, Edges: []Edge{{Kind: Call, Target: 3811, Callee: 400}}},                                            // 3810 alterGenerator
	{Rule: 268, Edges: []Edge{{Kind: Call, Target: 3816, Callee: 269}}},                                            // 3811 alterGenerator
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3813, Set: 42}}},                                              // 3812 alterGenerator
	{Rule: 268, Edges: []Edge{{Kind: Call, Target: 3815, Callee: 269}}},                                            // 3813 alterGenerator
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 3812}}},                                                         // 3814 alterGenerator
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 3818}}},                                                         // 3815 alterGenerator
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 3814}, {Kind: Step, Target: 3817}}},                             // 3816 alterGenerator
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 537}}},                                                          // 3817 alterGenerator
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 3816}}},                                                         // 3818 alterGenerator
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3820, Set: 16}}},                                              // 3819 generatorOperation
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3821, Set: 136}}},                                             // 3820 generatorOperation
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3822, Set: 137}}},                                             // 3821 generatorOperation
	{Rule: 269, Edges: []Edge{{Kind: Call, Target: 3836, Callee: 389}}},                                            // 3822 generatorOperation
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3824, Set: 16}}},                                              // 3823 generatorOperation
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3825, Set: 284}}},                                             // 3824 generatorOperation
	{Rule: 269, Edges: []Edge{{Kind: Call, Target: 3836, Callee: 164}}},                                            // 3825 generatorOperation
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3827, Set: 16}}},                                              // 3826 generatorOperation
	{Rule: 269, Edges: []Edge{{Kind: Call, Target: 3836, Callee: 183}}},                                            // 3827 generatorOperation
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3829, Set: 297}}},                                             // 3828 generatorOperation
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3830, Set: 298}}},                                             // 3829 generatorOperation
	{Rule: 269, Edges: []Edge{{Kind: Call, Target: 3836, Callee: 213}}},                                            // 3830 generatorOperation
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3832, Set: 53}}},                                              // 3831 generatorOperation
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3833, Set: 298}}},                                             // 3832 generatorOperation
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3834, Set: 29}}},                                              // 3833 generatorOperation
	{Rule: 269, Edges: []Edge{{Kind: Call, Target: 3836, Callee: 389}}},                                            // 3834 generatorOperation
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3819}, {Kind: Step, Target: 3823}, {Kind: Step, Target: 3826}, {Kind: Step, Target: 3828}, {Kind: Step, Target: 3831}}}, // 3835 generatorOperation
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 539}}},                                                          // 3836 generatorOperation
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3839, Callee: 316}}},                                            // 3837 createIngestor
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3837}, {Kind: Step, Target: 3839}}},                             // 3838 createIngestor
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3840}}},                                                         // 3839 createIngestor
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3841, Set: 176}}},                                             // 3840 createIngestor
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3842, Callee: 374}}},                                            // 3841 createIngestor
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3843, Set: 31}}},                                              // 3842 createIngestor
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3845, Callee: 273}}},                                            // 3843 createIngestor
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3846, Callee: 278}}},                                            // 3844 createIngestor
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3844}, {Kind: Step, Target: 3846}}},                             // 3845 createIngestor
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3848}}},                                                         // 3846 createIngestor
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3849, Callee: 181}}},                                            // 3847 createIngestor
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3847}, {Kind: Step, Target: 3849}}},                             // 3848 createIngestor
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3851}}},                                                         // 3849 createIngestor
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3852, Callee: 205}}},                                            // 3850 createIngestor
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3850}}},                                                         // 3851 createIngestor
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3853}}},                                                         // 3852 createIngestor
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3851}, {Kind: Step, Target: 3854}}},                             // 3853 createIngestor
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3856}}},                                                         // 3854 createIngestor
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3857, Callee: 271}}},                                            // 3855 createIngestor
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3855}, {Kind: Step, Target: 3857}}},                             // 3856 createIngestor
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 541}}},                                                          // 3857 createIngestor
	{Rule: 271, Edges: []Edge{{Kind: Accept, Target: 3859, Set: 33}}},                                              // 3858 ingestError
	{Rule: 271, Edges: []Edge{{Kind: Accept, Target: 3860, Set: 294}}},                                             // 3859 ingestError
	{Rule: 271, Edges: []Edge{{Kind: Accept, Target: 3864, Set: 291}}},                                             // 3860 ingestError
	{Rule: 271, Edges: []Edge{{Kind: Accept, Target: 3865, Set: 292}}},                                             // 3861 ingestError
	{Rule: 271, Edges: []Edge{{Kind: Accept, Target: 3865, Set: 293}}},                                             // 3862 ingestError
	{Rule: 271, Edges: []Edge{{Kind: Call, Target: 3865, Callee: 272}}},                                            // 3863 ingestError
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 3861}, {Kind: Step, Target: 3862}, {Kind: Step, Target: 3863}}}, // 3864 ingestError
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 543}}},                                                          // 3865 ingestError
	{Rule: 272, Edges: []Edge{{Kind: Accept, Target: 3867, Set: 124}}},                                             // 3866 generalRoute
	{Rule: 272, Edges: []Edge{{Kind: Accept, Target: 3868, Set: 29}}},                                              // 3867 generalRoute
	{Rule: 272, Edges: []Edge{{Kind: Call, Target: 3878, Callee: 389}}},                                            // 3868 generalRoute
	{Rule: 272, Edges: []Edge{{Kind: Accept, Target: 3870, Set: 16}}},                                              // 3869 generalRoute
	{Rule: 272, Edges: []Edge{{Kind: Call, Target: 3875, Callee: 201}}},                                            // 3870 generalRoute
	{Rule: 272, Edges: []Edge{{Kind: Accept, Target: 3872, Set: 42}}},                                              // 3871 generalRoute
	{Rule: 272, Edges: []Edge{{Kind: Call, Target: 3874, Callee: 201}}},                                            // 3872 generalRoute
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3871}}},                                                         // 3873 generalRoute
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3877}}},                                                         // 3874 generalRoute
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3873}, {Kind: Step, Target: 3876}}},                             // 3875 generalRoute
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3879}}},                                                         // 3876 generalRoute
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3875}}},                                                         // 3877 generalRoute
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3869}, {Kind: Step, Target: 3879}}},                             // 3878 generalRoute
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 545}}},                                                          // 3879 generalRoute
	{Rule: 273, Edges: []Edge{{Kind: Call, Target: 3883, Callee: 279}}},                                            // 3880 ingestOrigin
	{Rule: 273, Edges: []Edge{{Kind: Call, Target: 3883, Callee: 285}}},                                            // 3881 ingestOrigin
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3880}, {Kind: Step, Target: 3881}}},                             // 3882 ingestOrigin
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3885}}},                                                         // 3883 ingestOrigin
	{Rule: 273, Edges: []Edge{{Kind: Call, Target: 3886, Callee: 314}}},                                            // 3884 ingestOrigin
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3884}, {Kind: Step, Target: 3886}}},                             // 3885 ingestOrigin
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3887}}},                                                         // 3886 ingestOrigin
	{Rule: 273, Edges: []Edge{{Kind: Call, Target: 3888, Callee: 274}}},                                            // 3887 ingestOrigin
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3894}}},                                                         // 3888 ingestOrigin
	{Rule: 273, Edges: []Edge{{Kind: Call, Target: 3891, Callee: 302}}},                                            // 3889 ingestOrigin
	{Rule: 273, Edges: []Edge{{Kind: Call, Target: 3892, Callee: 314}}},                                            // 3890 ingestOrigin
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3890}, {Kind: Step, Target: 3892}}},                             // 3891 ingestOrigin
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3894}}},                                                         // 3892 ingestOrigin
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3882}, {Kind: Step, Target: 3889}}},                             // 3893 ingestOrigin
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 547}}},                                                          // 3894 ingestOrigin
	{Rule: 274, Edges: []Edge{{Kind: Accept, Target: 3931, Set: 342}}},                                             // 3895 decoding
	{Rule: 274, Edges: []Edge{{Kind: Accept, Target: 3897, Set: 73}}},                                              // 3896 decoding
	{Rule: 274, Edges: []Edge{{Kind: Call, Target: 3932, Callee: 382}}},                                            // 3897 decoding
	{Rule: 274, Edges: []Edge{{Kind: Accept, Target: 3900, Set: 68}}},                                              // 3898 decoding
	{Rule: 274, Edges: []Edge{{Kind: Accept, Target: 3901, Set: 343}}},                                             // 3899 decoding
	{Rule: 274, Edges: []Edge{{Kind: Step, Target: 3899}, {Kind: Step, Target: 3901}}},                             // 3900 decoding
	{Rule: 274, Edges: []Edge{{Kind: Step, Target: 3902}}},                                                         // 3901 decoding
	{Rule: 274, Edges: []Edge{{Kind: Accept, Target: 3903, Set: 41}}},                                              // 3902 decoding
	{Rule: 274, Edges: []Edge{{Kind: Call, Target: 3908, Callee: 275}}},                                            // 3903 decoding
	{Rule: 274, Edges: []Edge{{Kind: Accept, Target: 3905, Set: 42}}},                                              // 3904 decoding
	{Rule: 274, Edges: []Edge{{Kind: Call, Target: 3907, Callee: 275}}},                                            // 3905 decoding
	{Rule: 274, Edges: []Edge{{Kind: Step, Target: 3904}}},                                                         // 3906 decoding
	{Rule: 274, Edges: []Edge{{Kind: Step, Target: 3910}}},                                                         // 3907 decoding
	{Rule: 274, Edges: []Edge{{Kind: Step, Target: 3906}, {Kind: Step, Target: 3909}}},                             // 3908 decoding
	{Rule: 274, Edges: []Edge{{Kind: Step, Target: 3912}}},                                                         // 3909 decoding
	{Rule: 274, Edges: []Edge{{Kind: Step, Target: 3908}}},                                                         // 3910 decoding
	{Rule: 274, Edges: []Edge{{Kind: Accept, Target: 3913, Set: 42}}},                                              // 3911 decoding
	{Rule: 274, Edges: []Edge{{Kind: Step, Target: 3911}, {Kind: Step, Target: 3913}}},                             // 3912 decoding
	{Rule: 274, Edges: []Edge{{Kind: Step, Target: 3914}}},                                                         // 3913 decoding
	{Rule: 274, Edges: []Edge{{Kind: Accept, Target: 3915, Set: 43}}},                                              // 3914 decoding
	{Rule: 274, Edges: []Edge{{Kind: Step, Target: 3932}}},                                                         // 3915 decoding
	{Rule: 274, Edges: []Edge{{Kind: Call, Target: 3917, Callee: 57}}},                                             // 3916 decoding
	{Rule: 274, Edges: []Edge{{Kind: Accept, Target: 3918, Set: 41}}},                                              // 3917 decoding
	{Rule: 274, Edges: []Edge{{Kind: Call, Target: 3923, Callee: 276}}},                                            // 3918 decoding
	{Rule: 274, Edges: []Edge{{Kind: Accept, Target: 3920, Set: 42}}},                                              // 3919 decoding
	{Rule: 274, Edges: []Edge{{Kind: Call, Target: 3922, Callee: 276}}},                                            // 3920 decoding
	{Rule: 274, Edges: []Edge{{Kind: Step, Target: 3919}}},                                                         // 3921 decoding
	{Rule: 274, Edges: []Edge{{Kind: Step, Target: 3925}}},                                                         // 3922 decoding
	{Rule: 274, Edges: []Edge{{Kind: Step, Target: 3921}, {Kind: Step, Target: 3924}}},                             // 3923 decoding
	{Rule: 274, Edges: []Edge{{Kind: Step, Target: 3927}}},                                                         // 3924 decoding
	{Rule: 274, Edges: []Edge{{Kind: Step, Target: 3923}}},                                                         // 3925 decoding
	{Rule: 274, Edges: []Edge{{Kind: Accept, Target: 3928, Set: 42}}},                                              // 3926 decoding
	{Rule: 274, Edges: []Edge{{Kind: Step, Target: 3926}, {Kind: Step, Target: 3928}}},                             // 3927 decoding
	{Rule: 274, Edges: []Edge{{Kind: Step, Target: 3929}}},                                                         // 3928 decoding
	{Rule: 274, Edges: []Edge{{Kind: Accept, Target: 3930, Set: 43}}},                                              // 3929 decoding
	{Rule: 274, Edges: []Edge{{Kind: Step, Target: 3932}}},                                                         // 3930 decoding
	{Rule: 274, Edges: []Edge{{Kind: Step, Target: 3896}, {Kind: Step, Target: 3898}, {Kind: Step, Target: 3916}}}, // 3931 decoding
	{Rule: 274, Edges: []Edge{{Kind: Step, Target: 549}}},                                                          // 3932 decoding
	{Rule: 275, Edges: []Edge{{Kind: Call, Target: 3934, Callee: 376}}},                                            // 3933 placedField
	{Rule: 275, Edges: []Edge{{Kind: Call, Target: 3938, Callee: 32}}},                                             // 3934 placedField
	{Rule: 275, Edges: []Edge{{Kind: Call, Target: 3937, Callee: 277}}},                                            // 3935 placedField
	{Rule: 275, Edges: []Edge{{Kind: Step, Target: 3935}}},                                                         // 3936 placedField
	{Rule: 275, Edges: []Edge{{Kind: Step, Target: 3940}}},                                                         // 3937 placedField
	{Rule: 275, Edges: []Edge{{Kind: Step, Target: 3936}, {Kind: Step, Target: 3939}}},                             // 3938 placedField
	{Rule: 275, Edges: []Edge{{Kind: Step, Target: 3948}}},                                                         // 3939 placedField
	{Rule: 275, Edges: []Edge{{Kind: Step, Target: 3938}}},                                                         // 3940 placedField
	{Rule: 275, Edges: []Edge{{Kind: Call, Target: 3945, Callee: 40}}},                                             // 3941 placedField
	{Rule: 275, Edges: []Edge{{Kind: Call, Target: 3944, Callee: 277}}},                                            // 3942 placedField
	{Rule: 275, Edges: []Edge{{Kind: Step, Target: 3942}}},                                                         // 3943 placedField
	{Rule: 275, Edges: []Edge{{Kind: Step, Target: 3947}}},                                                         // 3944 placedField
	{Rule: 275, Edges: []Edge{{Kind: Step, Target: 3943}, {Kind: Step, Target: 3946}}},                             // 3945 placedField
	{Rule: 275, Edges: []Edge{{Kind: Step, Target: 3949}}},                                                         // 3946 placedField
	{Rule: 275, Edges: []Edge{{Kind: Step, Target: 3945}}},                                                         // 3947 placedField
	{Rule: 275, Edges: []Edge{{Kind: Step, Target: 3941}, {Kind: Step, Target: 3949}}},                             // 3948 placedField
	{Rule: 275, Edges: []Edge{{Kind: Step, Target: 551}}},                                                          // 3949 placedField
	{Rule: 276, Edges: []Edge{{Kind: Call, Target: 3951, Callee: 376}}},                                            // 3950 decodedField
	{Rule: 276, Edges: []Edge{{Kind: Call, Target: 3955, Callee: 32}}},                                             // 3951 decodedField
	{Rule: 276, Edges: []Edge{{Kind: Call, Target: 3954, Callee: 277}}},                                            // 3952 decodedField
	{Rule: 276, Edges: []Edge{{Kind: Step, Target: 3952}}},                                                         // 3953 decodedField
	{Rule: 276, Edges: []Edge{{Kind: Step, Target: 3957}}},                                                         // 3954 decodedField
	{Rule: 276, Edges: []Edge{{Kind: Step, Target: 3953}, {Kind: Step, Target: 3956}}},                             // 3955 decodedField
	{Rule: 276, Edges: []Edge{{Kind: Step, Target: 553}}},                                                          // 3956 decodedField
	{Rule: 276, Edges: []Edge{{Kind: Step, Target: 3955}}},                                                         // 3957 decodedField
	{Rule: 277, Edges: []Edge{{Kind: Accept, Target: 3963, Set: 44}}},                                              // 3958 fieldOption
	{Rule: 277, Edges: []Edge{{Kind: Accept, Target: 3963, Set: 45}}},                                              // 3959 fieldOption
	{Rule: 277, Edges: []Edge{{Kind: Accept, Target: 3961, Set: 89}}},                                              // 3960 fieldOption
	{Rule: 277, Edges: []Edge{{Kind: Call, Target: 3963, Callee: 64}}},                                             // 3961 fieldOption
	{Rule: 277, Edges: []Edge{{Kind: Step, Target: 3958}, {Kind: Step, Target: 3959}, {Kind: Step, Target: 3960}}}, // 3962 fieldOption
	{Rule: 277, Edges: []Edge{{Kind: Step, Target: 555}}},                                                          // 3963 fieldOption
	{Rule: 278, Edges: []Edge{{Kind: Accept, Target: 3968, Set: 140}}},                                             // 3964 timestamp
	{Rule: 278, Edges: []Edge{{Kind: Accept, Target: 3969, Set: 20}}},                                              // 3965 timestamp
	{Rule: 278, Edges: []Edge{{Kind: Accept, Target: 3967, Set: 19}}},                                              // 3966 timestamp
	{Rule: 278, Edges: []Edge{{Kind: Call, Target: 3969, Callee: 377}}},                                            // 3967 timestamp
	{Rule: 278, Edges: []Edge{{Kind: Step, Target: 3965}, {Kind: Step, Target: 3966}}},                             // 3968 timestamp
	{Rule: 278, Edges: []Edge{{Kind: Step, Target: 557}}},                                                          // 3969 timestamp
	{Rule: 279, Edges: []Edge{{Kind: Call, Target: 3986, Callee: 280}}},                                            // 3970 ingestSource
	{Rule: 279, Edges: []Edge{{Kind: Call, Target: 3986, Callee: 283}}},                                            // 3971 ingestSource
	{Rule: 279, Edges: []Edge{{Kind: Call, Target: 3986, Callee: 284}}},                                            // 3972 ingestSource
	{Rule: 279, Edges: []Edge{{Kind: Call, Target: 3986, Callee: 287}}},                                            // 3973 ingestSource
	{Rule: 279, Edges: []Edge{{Kind: Call, Target: 3986, Callee: 290}}},                                            // 3974 ingestSource
	{Rule: 279, Edges: []Edge{{Kind: Call, Target: 3986, Callee: 291}}},                                            // 3975 ingestSource
	{Rule: 279, Edges: []Edge{{Kind: Call, Target: 3986, Callee: 292}}},                                            // 3976 ingestSource
	{Rule: 279, Edges: []Edge{{Kind: Call, Target: 3986, Callee: 293}}},                                            // 3977 ingestSource
	{Rule: 279, Edges: []Edge{{Kind: Call, Target: 3986, Callee: 294}}},                                            // 3978 ingestSource
	{Rule: 279, Edges: []Edge{{Kind: Call, Target: 3986, Callee: 298}}},                                            // 3979 ingestSource
	{Rule: 279, Edges: []Edge{{Kind: Call, Target: 3986, Callee: 299}}},                                            // 3980 ingestSource
	{Rule: 279, Edges: []Edge{{Kind: Call, Target: 3986, Callee: 300}}},                                            // 3981 ingestSource
	{Rule: 279, Edges: []Edge{{Kind: Call, Target: 3986, Callee: 301}}},                                            // 3982 ingestSource
	{Rule: 279, Edges: []Edge{{Kind: Call, Target: 3986, Callee: 295}}},                                            // 3983 ingestSource
	{Rule: 279, Edges: []Edge{{Kind: Call, Target: 3986, Callee: 296}}},                                            // 3984 ingestSource
	{Rule: 279, Edges: []Edge{{Kind: Step, Target: 3970}, {Kind: Step, Target: 3971}, {Kind: Step, Target: 3972}, {Kind: Step, Target: 3973}, {Kind: Step, Target: 3974}, {Kind: Step, Target: 3975}, {Kind: Step, Target: 3976}, {Kind: Step, Target: 3977}, {Kind: Step, Target: 3978}, {Kind: Step, Target: 3979}, {Kind: Step, Target: 3980}, {Kind: Step, Target: 3981}, {Kind: Step, Target: 3982}, {Kind: Step, Target: 3983}, {Kind: Step, Target: 3984}}}, // 3985 ingestSource
	{Rule: 279, Edges: []Edge{{Kind: Step, Target: 559}}},                                                                                      // 3986 ingestSource
	{Rule: 280, Edges: []Edge{{Kind: Accept, Target: 3988, Set: 141}}},                                                                         // 3987 kafkaSource
	{Rule: 280, Edges: []Edge{{Kind: Call, Target: 3989, Callee: 384}}},                                                                        // 3988 kafkaSource
	{Rule: 280, Edges: []Edge{{Kind: Accept, Target: 3990, Set: 344}}},                                                                         // 3989 kafkaSource
	{Rule: 280, Edges: []Edge{{Kind: Call, Target: 3995, Callee: 168}}},                                                                        // 3990 kafkaSource
	{Rule: 280, Edges: []Edge{{Kind: Accept, Target: 3992, Set: 42}}},                                                                          // 3991 kafkaSource
	{Rule: 280, Edges: []Edge{{Kind: Call, Target: 3994, Callee: 168}}},                                                                        // 3992 kafkaSource
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3991}}},                                                                                     // 3993 kafkaSource
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3997}}},                                                                                     // 3994 kafkaSource
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3993}, {Kind: Step, Target: 3996}}},                                                         // 3995 kafkaSource
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3998}}},                                                                                     // 3996 kafkaSource
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3995}}},                                                                                     // 3997 kafkaSource
	{Rule: 280, Edges: []Edge{{Kind: Accept, Target: 3999, Set: 306}}},                                                                         // 3998 kafkaSource
	{Rule: 280, Edges: []Edge{{Kind: Accept, Target: 4000, Set: 139}}},                                                                         // 3999 kafkaSource
	{Rule: 280, Edges: []Edge{{Kind: Call, Target: 4002, Callee: 282}}},                                                                        // 4000 kafkaSource
	{Rule: 280, Edges: []Edge{{Kind: Call, Target: 4003, Callee: 304}}},                                                                        // 4001 kafkaSource
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 4001}, {Kind: Step, Target: 4003}}},                                                         // 4002 kafkaSource
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 4005}}},                                                                                     // 4003 kafkaSource
	{Rule: 280, Edges: []Edge{{Kind: Call, Target: 4006, Callee: 281}}},                                                                        // 4004 kafkaSource
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 4004}, {Kind: Step, Target: 4006}}},                                                         // 4005 kafkaSource
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 4009}}},                                                                                     // 4006 kafkaSource
	{Rule: 280, Edges: []Edge{{Kind: Accept, Target: 4008, Set: 61}}},                                                                          // 4007 kafkaSource
	{Rule: 280, Edges: []Edge{{Kind: Call, Target: 4010, Callee: 305}}},                                                                        // 4008 kafkaSource
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 4007}, {Kind: Step, Target: 4010}}},                                                         // 4009 kafkaSource
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 561}}},                                                                                      // 4010 kafkaSource
	{Rule: 281, Edges: []Edge{{Kind: Accept, Target: 4012, Set: 33}}},                                                                          // 4011 tombstoneRule
	{Rule: 281, Edges: []Edge{{Kind: Accept, Target: 4013, Set: 345}}},                                                                         // 4012 tombstoneRule
	{Rule: 281, Edges: []Edge{{Kind: Accept, Target: 4014, Set: 346}}},                                                                         // 4013 tombstoneRule
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 563}}},                                                                                      // 4014 tombstoneRule
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 4016, Set: 347}}},                                                                         // 4015 kafkaOffset
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 4017, Set: 308}}},                                                                         // 4016 kafkaOffset
	{Rule: 282, Edges: []Edge{{Kind: Call, Target: 4020, Callee: 168}}},                                                                        // 4017 kafkaOffset
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 4020, Set: 4}}},                                                                           // 4018 kafkaOffset
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 4015}, {Kind: Step, Target: 4018}}},                                                         // 4019 kafkaOffset
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 565}}},                                                                                      // 4020 kafkaOffset
	{Rule: 283, Edges: []Edge{{Kind: Accept, Target: 4022, Set: 142}}},                                                                         // 4021 natsSource
	{Rule: 283, Edges: []Edge{{Kind: Call, Target: 4023, Callee: 384}}},                                                                        // 4022 natsSource
	{Rule: 283, Edges: []Edge{{Kind: Accept, Target: 4024, Set: 348}}},                                                                         // 4023 natsSource
	{Rule: 283, Edges: []Edge{{Kind: Call, Target: 4025, Callee: 168}}},                                                                        // 4024 natsSource
	{Rule: 283, Edges: []Edge{{Kind: Accept, Target: 4026, Set: 349}}},                                                                         // 4025 natsSource
	{Rule: 283, Edges: []Edge{{Kind: Accept, Target: 4027, Set: 308}}},                                                                         // 4026 natsSource
	{Rule: 283, Edges: []Edge{{Kind: Call, Target: 4029, Callee: 168}}},                                                                        // 4027 natsSource
	{Rule: 283, Edges: []Edge{{Kind: Call, Target: 4030, Callee: 304}}},                                                                        // 4028 natsSource
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 4028}, {Kind: Step, Target: 4030}}},                                                         // 4029 natsSource
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 4033}}},                                                                                     // 4030 natsSource
	{Rule: 283, Edges: []Edge{{Kind: Accept, Target: 4032, Set: 61}}},                                                                          // 4031 natsSource
	{Rule: 283, Edges: []Edge{{Kind: Call, Target: 4034, Callee: 312}}},                                                                        // 4032 natsSource
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 4031}, {Kind: Step, Target: 4034}}},                                                         // 4033 natsSource
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 567}}},                                                                                      // 4034 natsSource
	{Rule: 284, Edges: []Edge{{Kind: Accept, Target: 4036, Set: 109}}},                                                                         // 4035 endpointSource
	{Rule: 284, Edges: []Edge{{Kind: Call, Target: 4039, Callee: 386}}},                                                                        // 4036 endpointSource
	{Rule: 284, Edges: []Edge{{Kind: Accept, Target: 4038, Set: 61}}},                                                                          // 4037 endpointSource
	{Rule: 284, Edges: []Edge{{Kind: Call, Target: 4040, Callee: 286}}},                                                                        // 4038 endpointSource
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 4037}, {Kind: Step, Target: 4040}}},                                                         // 4039 endpointSource
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 569}}},                                                                                      // 4040 endpointSource
	{Rule: 285, Edges: []Edge{{Kind: Accept, Target: 4042, Set: 109}}},                                                                         // 4041 pathSource
	{Rule: 285, Edges: []Edge{{Kind: Call, Target: 4045, Callee: 76}}},                                                                         // 4042 pathSource
	{Rule: 285, Edges: []Edge{{Kind: Accept, Target: 4044, Set: 33}}},                                                                          // 4043 pathSource
	{Rule: 285, Edges: []Edge{{Kind: Call, Target: 4046, Callee: 385}}},                                                                        // 4044 pathSource
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 4043}, {Kind: Step, Target: 4046}}},                                                         // 4045 pathSource
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 4048}}},                                                                                     // 4046 pathSource
	{Rule: 285, Edges: []Edge{{Kind: Call, Target: 4049, Callee: 73}}},                                                                         // 4047 pathSource
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 4047}, {Kind: Step, Target: 4049}}},                                                         // 4048 pathSource
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 4052}}},                                                                                     // 4049 pathSource
	{Rule: 285, Edges: []Edge{{Kind: Accept, Target: 4051, Set: 61}}},                                                                          // 4050 pathSource
	{Rule: 285, Edges: []Edge{{Kind: Call, Target: 4053, Callee: 286}}},                                                                        // 4051 pathSource
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 4050}, {Kind: Step, Target: 4053}}},                                                         // 4052 pathSource
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 571}}},                                                                                      // 4053 pathSource
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 4063, Callee: 312}}},                                                                        // 4054 endpointMode
	{Rule: 286, Edges: []Edge{{Kind: Accept, Target: 4057, Set: 288}}},                                                                         // 4055 endpointMode
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 4058, Callee: 199}}},                                                                        // 4056 endpointMode
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 4056}, {Kind: Step, Target: 4058}}},                                                         // 4057 endpointMode
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 4060}}},                                                                                     // 4058 endpointMode
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 4061, Callee: 197}}},                                                                        // 4059 endpointMode
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 4059}, {Kind: Step, Target: 4061}}},                                                         // 4060 endpointMode
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 4063}}},                                                                                     // 4061 endpointMode
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 4054}, {Kind: Step, Target: 4055}}},                                                         // 4062 endpointMode
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 573}}},                                                                                      // 4063 endpointMode
	{Rule: 287, Edges: []Edge{{Kind: Accept, Target: 4065, Set: 110}}},                                                                         // 4064 httpSource
	{Rule: 287, Edges: []Edge{{Kind: Call, Target: 4066, Callee: 384}}},                                                                        // 4065 httpSource
	{Rule: 287, Edges: []Edge{{Kind: Accept, Target: 4067, Set: 350}}},                                                                         // 4066 httpSource
	{Rule: 287, Edges: []Edge{{Kind: Call, Target: 4069, Callee: 164}}},                                                                        // 4067 httpSource
	{Rule: 287, Edges: []Edge{{Kind: Call, Target: 4070, Callee: 288}}},                                                                        // 4068 httpSource
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 4068}, {Kind: Step, Target: 4070}}},                                                         // 4069 httpSource
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 4072}}},                                                                                     // 4070 httpSource
	{Rule: 287, Edges: []Edge{{Kind: Call, Target: 4073, Callee: 289}}},                                                                        // 4071 httpSource
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 4071}, {Kind: Step, Target: 4073}}},                                                         // 4072 httpSource
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 575}}},                                                                                      // 4073 httpSource
	{Rule: 288, Edges: []Edge{{Kind: Accept, Target: 4075, Set: 351}}},                                                                         // 4074 nextPage
	{Rule: 288, Edges: []Edge{{Kind: Accept, Target: 4083, Set: 352}}},                                                                         // 4075 nextPage
	{Rule: 288, Edges: []Edge{{Kind: Accept, Target: 4084, Set: 79}}},                                                                          // 4076 nextPage
	{Rule: 288, Edges: []Edge{{Kind: Accept, Target: 4078, Set: 82}}},                                                                          // 4077 nextPage
	{Rule: 288, Edges: []Edge{{Kind: Accept, Target: 4081, Set: 21}}},                                                                          // 4078 nextPage
	{Rule: 288, Edges: []Edge{{Kind: Accept, Target: 4080, Set: 89}}},                                                                          // 4079 nextPage
	{Rule: 288, Edges: []Edge{{Kind: Accept, Target: 4082, Set: 21}}},                                                                          // 4080 nextPage
	{Rule: 288, Edges: []Edge{{Kind: Step, Target: 4079}, {Kind: Step, Target: 4082}}},                                                         // 4081 nextPage
	{Rule: 288, Edges: []Edge{{Kind: Step, Target: 4084}}},                                                                                     // 4082 nextPage
	{Rule: 288, Edges: []Edge{{Kind: Step, Target: 4076}, {Kind: Step, Target: 4077}}},                                                         // 4083 nextPage
	{Rule: 288, Edges: []Edge{{Kind: Step, Target: 577}}},                                                                                      // 4084 nextPage
	{Rule: 289, Edges: []Edge{{Kind: Accept, Target: 4086, Set: 353}}},                                                                         // 4085 pollCursor
	{Rule: 289, Edges: []Edge{{Kind: Accept, Target: 4087, Set: 82}}},                                                                          // 4086 pollCursor
	{Rule: 289, Edges: []Edge{{Kind: Accept, Target: 4088, Set: 21}}},                                                                          // 4087 pollCursor
	{Rule: 289, Edges: []Edge{{Kind: Accept, Target: 4089, Set: 89}}},                                                                          // 4088 pollCursor
	{Rule: 289, Edges: []Edge{{Kind: Accept, Target: 4090, Set: 21}}},                                                                          // 4089 pollCursor
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 579}}},                                                                                      // 4090 pollCursor
	{Rule: 290, Edges: []Edge{{Kind: Accept, Target: 4092, Set: 145}}},                                                                         // 4091 prometheusSource
	{Rule: 290, Edges: []Edge{{Kind: Call, Target: 4093, Callee: 384}}},                                                                        // 4092 prometheusSource
	{Rule: 290, Edges: []Edge{{Kind: Accept, Target: 4094, Set: 354}}},                                                                         // 4093 prometheusSource
	{Rule: 290, Edges: []Edge{{Kind: Accept, Target: 4095, Set: 21}}},                                                                          // 4094 prometheusSource
	{Rule: 290, Edges: []Edge{{Kind: Accept, Target: 4096, Set: 350}}},                                                                         // 4095 prometheusSource
	{Rule: 290, Edges: []Edge{{Kind: Call, Target: 4097, Callee: 164}}},                                                                        // 4096 prometheusSource
	{Rule: 290, Edges: []Edge{{Kind: Step, Target: 581}}},                                                                                      // 4097 prometheusSource
	{Rule: 291, Edges: []Edge{{Kind: Accept, Target: 4099, Set: 143}}},                                                                         // 4098 pulsarSource
	{Rule: 291, Edges: []Edge{{Kind: Call, Target: 4100, Callee: 384}}},                                                                        // 4099 pulsarSource
	{Rule: 291, Edges: []Edge{{Kind: Accept, Target: 4101, Set: 344}}},                                                                         // 4100 pulsarSource
	{Rule: 291, Edges: []Edge{{Kind: Call, Target: 4102, Callee: 168}}},                                                                        // 4101 pulsarSource
	{Rule: 291, Edges: []Edge{{Kind: Accept, Target: 4103, Set: 171}}},                                                                         // 4102 pulsarSource
	{Rule: 291, Edges: []Edge{{Kind: Call, Target: 4105, Callee: 168}}},                                                                        // 4103 pulsarSource
	{Rule: 291, Edges: []Edge{{Kind: Call, Target: 4106, Callee: 304}}},                                                                        // 4104 pulsarSource
	{Rule: 291, Edges: []Edge{{Kind: Step, Target: 4104}, {Kind: Step, Target: 4106}}},                                                         // 4105 pulsarSource
	{Rule: 291, Edges: []Edge{{Kind: Step, Target: 4109}}},                                                                                     // 4106 pulsarSource
	{Rule: 291, Edges: []Edge{{Kind: Accept, Target: 4108, Set: 61}}},                                                                          // 4107 pulsarSource
	{Rule: 291, Edges: []Edge{{Kind: Call, Target: 4110, Callee: 305}}},                                                                        // 4108 pulsarSource
	{Rule: 291, Edges: []Edge{{Kind: Step, Target: 4107}, {Kind: Step, Target: 4110}}},                                                         // 4109 pulsarSource
	{Rule: 291, Edges: []Edge{{Kind: Step, Target: 583}}},                                                                                      // 4110 pulsarSource
	{Rule: 292, Edges: []Edge{{Kind: Accept, Target: 4112, Set: 146}}},                                                                         // 4111 rabbitmqSource
	{Rule: 292, Edges: []Edge{{Kind: Call, Target: 4113, Callee: 384}}},                                                                        // 4112 rabbitmqSource
	{Rule: 292, Edges: []Edge{{Kind: Accept, Target: 4114, Set: 349}}},                                                                         // 4113 rabbitmqSource
	{Rule: 292, Edges: []Edge{{Kind: Call, Target: 4116, Callee: 168}}},                                                                        // 4114 rabbitmqSource
	{Rule: 292, Edges: []Edge{{Kind: Call, Target: 4117, Callee: 304}}},                                                                        // 4115 rabbitmqSource
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 4115}, {Kind: Step, Target: 4117}}},                                                         // 4116 rabbitmqSource
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 4120}}},                                                                                     // 4117 rabbitmqSource
	{Rule: 292, Edges: []Edge{{Kind: Accept, Target: 4119, Set: 61}}},                                                                          // 4118 rabbitmqSource
	{Rule: 292, Edges: []Edge{{Kind: Call, Target: 4121, Callee: 306}}},                                                                        // 4119 rabbitmqSource
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 4118}, {Kind: Step, Target: 4121}}},                                                         // 4120 rabbitmqSource
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 585}}},                                                                                      // 4121 rabbitmqSource
	{Rule: 293, Edges: []Edge{{Kind: Accept, Target: 4123, Set: 150}}},                                                                         // 4122 sqsSource
	{Rule: 293, Edges: []Edge{{Kind: Call, Target: 4124, Callee: 384}}},                                                                        // 4123 sqsSource
	{Rule: 293, Edges: []Edge{{Kind: Accept, Target: 4125, Set: 349}}},                                                                         // 4124 sqsSource
	{Rule: 293, Edges: []Edge{{Kind: Call, Target: 4127, Callee: 168}}},                                                                        // 4125 sqsSource
	{Rule: 293, Edges: []Edge{{Kind: Call, Target: 4128, Callee: 304}}},                                                                        // 4126 sqsSource
	{Rule: 293, Edges: []Edge{{Kind: Step, Target: 4126}, {Kind: Step, Target: 4128}}},                                                         // 4127 sqsSource
	{Rule: 293, Edges: []Edge{{Kind: Step, Target: 4131}}},                                                                                     // 4128 sqsSource
	{Rule: 293, Edges: []Edge{{Kind: Accept, Target: 4130, Set: 61}}},                                                                          // 4129 sqsSource
	{Rule: 293, Edges: []Edge{{Kind: Call, Target: 4132, Callee: 306}}},                                                                        // 4130 sqsSource
	{Rule: 293, Edges: []Edge{{Kind: Step, Target: 4129}, {Kind: Step, Target: 4132}}},                                                         // 4131 sqsSource
	{Rule: 293, Edges: []Edge{{Kind: Step, Target: 587}}},                                                                                      // 4132 sqsSource
	{Rule: 294, Edges: []Edge{{Kind: Accept, Target: 4134, Set: 147}}},                                                                         // 4133 redisSource
	{Rule: 294, Edges: []Edge{{Kind: Accept, Target: 4135, Set: 355}}},                                                                         // 4134 redisSource
	{Rule: 294, Edges: []Edge{{Kind: Call, Target: 4136, Callee: 384}}},                                                                        // 4135 redisSource
	{Rule: 294, Edges: []Edge{{Kind: Accept, Target: 4137, Set: 356}}},                                                                         // 4136 redisSource
	{Rule: 294, Edges: []Edge{{Kind: Call, Target: 4140, Callee: 168}}},                                                                        // 4137 redisSource
	{Rule: 294, Edges: []Edge{{Kind: Accept, Target: 4139, Set: 61}}},                                                                          // 4138 redisSource
	{Rule: 294, Edges: []Edge{{Kind: Call, Target: 4141, Callee: 312}}},                                                                        // 4139 redisSource
	{Rule: 294, Edges: []Edge{{Kind: Step, Target: 4138}, {Kind: Step, Target: 4141}}},                                                         // 4140 redisSource
	{Rule: 294, Edges: []Edge{{Kind: Step, Target: 589}}},                                                                                      // 4141 redisSource
	{Rule: 295, Edges: []Edge{{Kind: Accept, Target: 4143, Set: 142}}},                                                                         // 4142 jetStreamSource
	{Rule: 295, Edges: []Edge{{Kind: Accept, Target: 4144, Set: 357}}},                                                                         // 4143 jetStreamSource
	{Rule: 295, Edges: []Edge{{Kind: Call, Target: 4145, Callee: 384}}},                                                                        // 4144 jetStreamSource
	{Rule: 295, Edges: []Edge{{Kind: Accept, Target: 4146, Set: 358}}},                                                                         // 4145 jetStreamSource
	{Rule: 295, Edges: []Edge{{Kind: Call, Target: 4147, Callee: 168}}},                                                                        // 4146 jetStreamSource
	{Rule: 295, Edges: []Edge{{Kind: Accept, Target: 4148, Set: 347}}},                                                                         // 4147 jetStreamSource
	{Rule: 295, Edges: []Edge{{Kind: Call, Target: 4151, Callee: 168}}},                                                                        // 4148 jetStreamSource
	{Rule: 295, Edges: []Edge{{Kind: Accept, Target: 4150, Set: 348}}},                                                                         // 4149 jetStreamSource
	{Rule: 295, Edges: []Edge{{Kind: Call, Target: 4152, Callee: 168}}},                                                                        // 4150 jetStreamSource
	{Rule: 295, Edges: []Edge{{Kind: Step, Target: 4149}, {Kind: Step, Target: 4152}}},                                                         // 4151 jetStreamSource
	{Rule: 295, Edges: []Edge{{Kind: Step, Target: 4154}}},                                                                                     // 4152 jetStreamSource
	{Rule: 295, Edges: []Edge{{Kind: Call, Target: 4155, Callee: 304}}},                                                                        // 4153 jetStreamSource
	{Rule: 295, Edges: []Edge{{Kind: Step, Target: 4153}, {Kind: Step, Target: 4155}}},                                                         // 4154 jetStreamSource
	{Rule: 295, Edges: []Edge{{Kind: Step, Target: 4158}}},                                                                                     // 4155 jetStreamSource
	{Rule: 295, Edges: []Edge{{Kind: Accept, Target: 4157, Set: 61}}},                                                                          // 4156 jetStreamSource
	{Rule: 295, Edges: []Edge{{Kind: Call, Target: 4159, Callee: 305}}},                                                                        // 4157 jetStreamSource
	{Rule: 295, Edges: []Edge{{Kind: Step, Target: 4156}, {Kind: Step, Target: 4159}}},                                                         // 4158 jetStreamSource
	{Rule: 295, Edges: []Edge{{Kind: Step, Target: 591}}},                                                                                      // 4159 jetStreamSource
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 4161, Set: 147}}},                                                                         // 4160 redisStreamSource
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 4162, Set: 358}}},                                                                         // 4161 redisStreamSource
	{Rule: 296, Edges: []Edge{{Kind: Call, Target: 4163, Callee: 384}}},                                                                        // 4162 redisStreamSource
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 4164, Set: 163}}},                                                                         // 4163 redisStreamSource
	{Rule: 296, Edges: []Edge{{Kind: Call, Target: 4165, Callee: 168}}},                                                                        // 4164 redisStreamSource
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 4166, Set: 308}}},                                                                         // 4165 redisStreamSource
	{Rule: 296, Edges: []Edge{{Kind: Call, Target: 4168, Callee: 168}}},                                                                        // 4166 redisStreamSource
	{Rule: 296, Edges: []Edge{{Kind: Call, Target: 4169, Callee: 297}}},                                                                        // 4167 redisStreamSource
	{Rule: 296, Edges: []Edge{{Kind: Step, Target: 4167}, {Kind: Step, Target: 4169}}},                                                         // 4168 redisStreamSource
	{Rule: 296, Edges: []Edge{{Kind: Step, Target: 4171}}},                                                                                     // 4169 redisStreamSource
	{Rule: 296, Edges: []Edge{{Kind: Call, Target: 4172, Callee: 304}}},                                                                        // 4170 redisStreamSource
	{Rule: 296, Edges: []Edge{{Kind: Step, Target: 4170}, {Kind: Step, Target: 4172}}},                                                         // 4171 redisStreamSource
	{Rule: 296, Edges: []Edge{{Kind: Step, Target: 4175}}},                                                                                     // 4172 redisStreamSource
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 4174, Set: 61}}},                                                                          // 4173 redisStreamSource
	{Rule: 296, Edges: []Edge{{Kind: Call, Target: 4176, Callee: 305}}},                                                                        // 4174 redisStreamSource
	{Rule: 296, Edges: []Edge{{Kind: Step, Target: 4173}, {Kind: Step, Target: 4176}}},                                                         // 4175 redisStreamSource
	{Rule: 296, Edges: []Edge{{Kind: Step, Target: 593}}},                                                                                      // 4176 redisStreamSource
	{Rule: 297, Edges: []Edge{{Kind: Accept, Target: 4178, Set: 52}}},                                                                          // 4177 payloadField
	{Rule: 297, Edges: []Edge{{Kind: Call, Target: 4179, Callee: 168}}},                                                                        // 4178 payloadField
	{Rule: 297, Edges: []Edge{{Kind: Step, Target: 595}}},                                                                                      // 4179 payloadField
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 4181, Set: 148}}},                                                                         // 4180 mqttSource
	{Rule: 298, Edges: []Edge{{Kind: Call, Target: 4182, Callee: 384}}},                                                                        // 4181 mqttSource
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 4183, Set: 344}}},                                                                         // 4182 mqttSource
	{Rule: 298, Edges: []Edge{{Kind: Call, Target: 4185, Callee: 168}}},                                                                        // 4183 mqttSource
	{Rule: 298, Edges: []Edge{{Kind: Call, Target: 4186, Callee: 304}}},                                                                        // 4184 mqttSource
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 4184}, {Kind: Step, Target: 4186}}},                                                         // 4185 mqttSource
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 4207}}},                                                                                     // 4186 mqttSource
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 4188, Set: 359}}},                                                                         // 4187 mqttSource
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 4190, Set: 360}}},                                                                         // 4188 mqttSource
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 4187}, {Kind: Step, Target: 4190}}},                                                         // 4189 mqttSource
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 4193}}},                                                                                     // 4190 mqttSource
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 4192, Set: 361}}},                                                                         // 4191 mqttSource
	{Rule: 298, Edges: []Edge{{Kind: Call, Target: 4194, Callee: 163}}},                                                                        // 4192 mqttSource
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 4191}, {Kind: Step, Target: 4194}}},                                                         // 4193 mqttSource
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 4197}}},                                                                                     // 4194 mqttSource
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 4196, Set: 61}}},                                                                          // 4195 mqttSource
	{Rule: 298, Edges: []Edge{{Kind: Call, Target: 4198, Callee: 307}}},                                                                        // 4196 mqttSource
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 4195}, {Kind: Step, Target: 4198}}},                                                         // 4197 mqttSource
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 4208}}},                                                                                     // 4198 mqttSource
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 4200, Set: 359}}},                                                                         // 4199 mqttSource
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 4203, Set: 362}}},                                                                         // 4200 mqttSource
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 4202, Set: 361}}},                                                                         // 4201 mqttSource
	{Rule: 298, Edges: []Edge{{Kind: Call, Target: 4204, Callee: 163}}},                                                                        // 4202 mqttSource
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 4201}, {Kind: Step, Target: 4204}}},                                                         // 4203 mqttSource
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 4205}}},                                                                                     // 4204 mqttSource
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 4206, Set: 61}}},                                                                          // 4205 mqttSource
	{Rule: 298, Edges: []Edge{{Kind: Call, Target: 4208, Callee: 307}}},                                                                        // 4206 mqttSource
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 4189}, {Kind: Step, Target: 4199}}},                                                         // 4207 mqttSource
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 597}}},                                                                                      // 4208 mqttSource
	{Rule: 299, Edges: []Edge{{Kind: Accept, Target: 4210, Set: 149}}},                                                                         // 4209 zeromqSource
	{Rule: 299, Edges: []Edge{{Kind: Call, Target: 4213, Callee: 384}}},                                                                        // 4210 zeromqSource
	{Rule: 299, Edges: []Edge{{Kind: Accept, Target: 4212, Set: 61}}},                                                                          // 4211 zeromqSource
	{Rule: 299, Edges: []Edge{{Kind: Call, Target: 4214, Callee: 312}}},                                                                        // 4212 zeromqSource
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 4211}, {Kind: Step, Target: 4214}}},                                                         // 4213 zeromqSource
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 599}}},                                                                                      // 4214 zeromqSource
	{Rule: 300, Edges: []Edge{{Kind: Accept, Target: 4216, Set: 111}}},                                                                         // 4215 websocketsSource
	{Rule: 300, Edges: []Edge{{Kind: Call, Target: 4219, Callee: 384}}},                                                                        // 4216 websocketsSource
	{Rule: 300, Edges: []Edge{{Kind: Accept, Target: 4218, Set: 61}}},                                                                          // 4217 websocketsSource
	{Rule: 300, Edges: []Edge{{Kind: Call, Target: 4220, Callee: 312}}},                                                                        // 4218 websocketsSource
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 4217}, {Kind: Step, Target: 4220}}},                                                         // 4219 websocketsSource
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 601}}},                                                                                      // 4220 websocketsSource
	{Rule: 301, Edges: []Edge{{Kind: Accept, Target: 4222, Set: 75}}},                                                                          // 4221 syslogSource
	{Rule: 301, Edges: []Edge{{Kind: Call, Target: 4225, Callee: 384}}},                                                                        // 4222 syslogSource
	{Rule: 301, Edges: []Edge{{Kind: Accept, Target: 4224, Set: 61}}},                                                                          // 4223 syslogSource
	{Rule: 301, Edges: []Edge{{Kind: Call, Target: 4226, Callee: 312}}},                                                                        // 4224 syslogSource
	{Rule: 301, Edges: []Edge{{Kind: Step, Target: 4223}, {Kind: Step, Target: 4226}}},                                                         // 4225 syslogSource
	{Rule: 301, Edges: []Edge{{Kind: Step, Target: 603}}},                                                                                      // 4226 syslogSource
	{Rule: 302, Edges: []Edge{{Kind: Accept, Target: 4228, Set: 107}}},                                                                         // 4227 clientSource
	{Rule: 302, Edges: []Edge{{Kind: Accept, Target: 4229, Set: 40}}},                                                                          // 4228 clientSource
	{Rule: 302, Edges: []Edge{{Kind: Call, Target: 4231, Callee: 378}}},                                                                        // 4229 clientSource
	{Rule: 302, Edges: []Edge{{Kind: Call, Target: 4232, Callee: 303}}},                                                                        // 4230 clientSource
	{Rule: 302, Edges: []Edge{{Kind: Step, Target: 4230}, {Kind: Step, Target: 4232}}},                                                         // 4231 clientSource
	{Rule: 302, Edges: []Edge{{Kind: Step, Target: 4235}}},                                                                                     // 4232 clientSource
	{Rule: 302, Edges: []Edge{{Kind: Accept, Target: 4234, Set: 61}}},                                                                          // 4233 clientSource
	{Rule: 302, Edges: []Edge{{Kind: Call, Target: 4236, Callee: 339}}},                                                                        // 4234 clientSource
	{Rule: 302, Edges: []Edge{{Kind: Step, Target: 4233}, {Kind: Step, Target: 4236}}},                                                         // 4235 clientSource
	{Rule: 302, Edges: []Edge{{Kind: Step, Target: 605}}},                                                                                      // 4236 clientSource
	{Rule: 303, Edges: []Edge{{Kind: Accept, Target: 4238, Set: 10}}},                                                                          // 4237 requiredUsers
	{Rule: 303, Edges: []Edge{{Kind: Accept, Target: 4239, Set: 26}}},                                                                          // 4238 requiredUsers
	{Rule: 303, Edges: []Edge{{Kind: Call, Target: 4244, Callee: 407}}},                                                                        // 4239 requiredUsers
	{Rule: 303, Edges: []Edge{{Kind: Accept, Target: 4241, Set: 42}}},                                                                          // 4240 requiredUsers
	{Rule: 303, Edges: []Edge{{Kind: Call, Target: 4243, Callee: 407}}},                                                                        // 4241 requiredUsers
	{Rule: 303, Edges: []Edge{{Kind: Step, Target: 4240}}},                                                                                     // 4242 requiredUsers
	{Rule: 303, Edges: []Edge{{Kind: Step, Target: 4246}}},                                                                                     // 4243 requiredUsers
	{Rule: 303, Edges: []Edge{{Kind: Step, Target: 4242}, {Kind: Step, Target: 4245}}},                                                         // 4244 requiredUsers
	{Rule: 303, Edges: []Edge{{Kind: Step, Target: 607}}},                                                                                      // 4245 requiredUsers
	{Rule: 303, Edges: []Edge{{Kind: Step, Target: 4244}}},                                                                                     // 4246 requiredUsers
	{Rule: 304, Edges: []Edge{{Kind: Accept, Target: 4248, Set: 131}}},                                                                         // 4247 instances
	{Rule: 304, Edges: []Edge{{Kind: Call, Target: 4249, Callee: 162}}},                                                                        // 4248 instances
	{Rule: 304, Edges: []Edge{{Kind: Step, Target: 609}}},                                                                                      // 4249 instances
	{Rule: 305, Edges: []Edge{{Kind: Call, Target: 4254, Callee: 308}}},                                                                        // 4250 logMode
	{Rule: 305, Edges: []Edge{{Kind: Call, Target: 4254, Callee: 310}}},                                                                        // 4251 logMode
	{Rule: 305, Edges: []Edge{{Kind: Call, Target: 4254, Callee: 311}}},                                                                        // 4252 logMode
	{Rule: 305, Edges: []Edge{{Kind: Step, Target: 4250}, {Kind: Step, Target: 4251}, {Kind: Step, Target: 4252}}},                             // 4253 logMode
	{Rule: 305, Edges: []Edge{{Kind: Step, Target: 611}}},                                                                                      // 4254 logMode
	{Rule: 306, Edges: []Edge{{Kind: Call, Target: 4258, Callee: 308}}},                                                                        // 4255 queueMode
	{Rule: 306, Edges: []Edge{{Kind: Call, Target: 4258, Callee: 310}}},                                                                        // 4256 queueMode
	{Rule: 306, Edges: []Edge{{Kind: Step, Target: 4255}, {Kind: Step, Target: 4256}}},                                                         // 4257 queueMode
	{Rule: 306, Edges: []Edge{{Kind: Step, Target: 613}}},                                                                                      // 4258 queueMode
	{Rule: 307, Edges: []Edge{{Kind: Call, Target: 4264, Callee: 305}}},                                                                        // 4259 mqttMode
	{Rule: 307, Edges: []Edge{{Kind: Call, Target: 4261, Callee: 313}}},                                                                        // 4260 mqttMode
	{Rule: 307, Edges: []Edge{{Kind: Accept, Target: 4262, Set: 289}}},                                                                         // 4261 mqttMode
	{Rule: 307, Edges: []Edge{{Kind: Step, Target: 4264}}},                                                                                     // 4262 mqttMode
	{Rule: 307, Edges: []Edge{{Kind: Step, Target: 4259}, {Kind: Step, Target: 4260}}},                                                         // 4263 mqttMode
	{Rule: 307, Edges: []Edge{{Kind: Step, Target: 615}}},                                                                                      // 4264 mqttMode
	{Rule: 308, Edges: []Edge{{Kind: Accept, Target: 4267, Set: 288}}},                                                                         // 4265 ackParallel
	{Rule: 308, Edges: []Edge{{Kind: Call, Target: 4268, Callee: 199}}},                                                                        // 4266 ackParallel
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 4266}, {Kind: Step, Target: 4268}}},                                                         // 4267 ackParallel
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 4270}}},                                                                                     // 4268 ackParallel
	{Rule: 308, Edges: []Edge{{Kind: Call, Target: 4271, Callee: 309}}},                                                                        // 4269 ackParallel
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 4269}, {Kind: Step, Target: 4271}}},                                                         // 4270 ackParallel
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 4273}}},                                                                                     // 4271 ackParallel
	{Rule: 308, Edges: []Edge{{Kind: Call, Target: 4274, Callee: 197}}},                                                                        // 4272 ackParallel
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 4272}, {Kind: Step, Target: 4274}}},                                                         // 4273 ackParallel
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 4276}}},                                                                                     // 4274 ackParallel
	{Rule: 308, Edges: []Edge{{Kind: Call, Target: 4277, Callee: 196}}},                                                                        // 4275 ackParallel
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 4275}, {Kind: Step, Target: 4277}}},                                                         // 4276 ackParallel
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 617}}},                                                                                      // 4277 ackParallel
	{Rule: 309, Edges: []Edge{{Kind: Accept, Target: 4279, Set: 173}}},                                                                         // 4278 batchTimeout
	{Rule: 309, Edges: []Edge{{Kind: Accept, Target: 4280, Set: 119}}},                                                                         // 4279 batchTimeout
	{Rule: 309, Edges: []Edge{{Kind: Call, Target: 4281, Callee: 164}}},                                                                        // 4280 batchTimeout
	{Rule: 309, Edges: []Edge{{Kind: Step, Target: 619}}},                                                                                      // 4281 batchTimeout
	{Rule: 310, Edges: []Edge{{Kind: Accept, Target: 4283, Set: 288}}},                                                                         // 4282 ackSequential
	{Rule: 310, Edges: []Edge{{Kind: Accept, Target: 4285, Set: 289}}},                                                                         // 4283 ackSequential
	{Rule: 310, Edges: []Edge{{Kind: Call, Target: 4286, Callee: 197}}},                                                                        // 4284 ackSequential
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 4284}, {Kind: Step, Target: 4286}}},                                                         // 4285 ackSequential
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 4288}}},                                                                                     // 4286 ackSequential
	{Rule: 310, Edges: []Edge{{Kind: Call, Target: 4289, Callee: 196}}},                                                                        // 4287 ackSequential
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 4287}, {Kind: Step, Target: 4289}}},                                                         // 4288 ackSequential
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 621}}},                                                                                      // 4289 ackSequential
	{Rule: 311, Edges: []Edge{{Kind: Call, Target: 4292, Callee: 313}}},                                                                        // 4290 noAckParallel
	{Rule: 311, Edges: []Edge{{Kind: Accept, Target: 4293, Set: 290}}},                                                                         // 4291 noAckParallel
	{Rule: 311, Edges: []Edge{{Kind: Step, Target: 4291}, {Kind: Step, Target: 4293}}},                                                         // 4292 noAckParallel
	{Rule: 311, Edges: []Edge{{Kind: Step, Target: 623}}},                                                                                      // 4293 noAckParallel
	{Rule: 312, Edges: []Edge{{Kind: Call, Target: 4296, Callee: 313}}},                                                                        // 4294 noAckSequential
	{Rule: 312, Edges: []Edge{{Kind: Accept, Target: 4297, Set: 289}}},                                                                         // 4295 noAckSequential
	{Rule: 312, Edges: []Edge{{Kind: Step, Target: 4295}, {Kind: Step, Target: 4297}}},                                                         // 4296 noAckSequential
	{Rule: 312, Edges: []Edge{{Kind: Step, Target: 625}}},                                                                                      // 4297 noAckSequential
	{Rule: 313, Edges: []Edge{{Kind: Accept, Target: 4302, Set: 363}}},                                                                         // 4298 noAck
	{Rule: 313, Edges: []Edge{{Kind: Accept, Target: 4300, Set: 364}}},                                                                         // 4299 noAck
	{Rule: 313, Edges: []Edge{{Kind: Accept, Target: 4302, Set: 288}}},                                                                         // 4300 noAck
	{Rule: 313, Edges: []Edge{{Kind: Step, Target: 4298}, {Kind: Step, Target: 4299}}},                                                         // 4301 noAck
	{Rule: 313, Edges: []Edge{{Kind: Step, Target: 627}}},                                                                                      // 4302 noAck
	{Rule: 314, Edges: []Edge{{Kind: Accept, Target: 4304, Set: 33}}},                                                                          // 4303 quiesce
	{Rule: 314, Edges: []Edge{{Kind: Accept, Target: 4305, Set: 365}}},                                                                         // 4304 quiesce
	{Rule: 314, Edges: []Edge{{Kind: Call, Target: 4306, Callee: 315}}},                                                                        // 4305 quiesce
	{Rule: 314, Edges: []Edge{{Kind: Step, Target: 629}}},                                                                                      // 4306 quiesce
	{Rule: 315, Edges: []Edge{{Kind: Accept, Target: 4324, Set: 366}}},                                                                         // 4307 quiesceMode
	{Rule: 315, Edges: []Edge{{Kind: Accept, Target: 4309, Set: 367}}},                                                                         // 4308 quiesceMode
	{Rule: 315, Edges: []Edge{{Kind: Accept, Target: 4310, Set: 86}}},                                                                          // 4309 quiesceMode
	{Rule: 315, Edges: []Edge{{Kind: Accept, Target: 4311, Set: 270}}},                                                                         // 4310 quiesceMode
	{Rule: 315, Edges: []Edge{{Kind: Call, Target: 4316, Callee: 166}}},                                                                        // 4311 quiesceMode
	{Rule: 315, Edges: []Edge{{Kind: Accept, Target: 4313, Set: 33}}},                                                                          // 4312 quiesceMode
	{Rule: 315, Edges: []Edge{{Kind: Accept, Target: 4314, Set: 368}}},                                                                         // 4313 quiesceMode
	{Rule: 315, Edges: []Edge{{Kind: Accept, Target: 4315, Set: 53}}},                                                                          // 4314 quiesceMode
	{Rule: 315, Edges: []Edge{{Kind: Accept, Target: 4317, Set: 369}}},                                                                         // 4315 quiesceMode
	{Rule: 315, Edges: []Edge{{Kind: Step, Target: 4312}, {Kind: Step, Target: 4317}}},                                                         // 4316 quiesceMode
	{Rule: 315, Edges: []Edge{{Kind: Step, Target: 4324}}},                                                                                     // 4317 quiesceMode
	{Rule: 315, Edges: []Edge{{Kind: Accept, Target: 4324, Set: 53}}},                                                                          // 4318 quiesceMode
	{Rule: 315, Edges: []Edge{{Kind: Accept, Target: 4320, Set: 370}}},                                                                         // 4319 quiesceMode
	{Rule: 315, Edges: []Edge{{Kind: Accept, Target: 4321, Set: 286}}},                                                                         // 4320 quiesceMode
	{Rule: 315, Edges: []Edge{{Kind: Accept, Target: 4322, Set: 325}}},                                                                         // 4321 quiesceMode
	{Rule: 315, Edges: []Edge{{Kind: Call, Target: 4324, Callee: 164}}},                                                                        // 4322 quiesceMode
	{Rule: 315, Edges: []Edge{{Kind: Step, Target: 4307}, {Kind: Step, Target: 4308}, {Kind: Step, Target: 4318}, {Kind: Step, Target: 4319}}}, // 4323 quiesceMode
	{Rule: 315, Edges: []Edge{{Kind: Step, Target: 631}}},                                                                                      // 4324 quiesceMode
	{Rule: 316, Edges: []Edge{{Kind: Accept, Target: 4326, Set: 371}}},                                                                         // 4325 ingestorEntity
	{Rule: 316, Edges: []Edge{{Kind: Accept, Target: 4345, Set: 344}}},                                                                         // 4326 ingestorEntity
	{Rule: 316, Edges: []Edge{{Kind: Accept, Target: 4328, Set: 372}}},                                                                         // 4327 ingestorEntity
	{Rule: 316, Edges: []Edge{{Kind: Accept, Target: 4345, Set: 349}}},                                                                         // 4328 ingestorEntity
	{Rule: 316, Edges: []Edge{{Kind: Accept, Target: 4330, Set: 147}}},                                                                         // 4329 ingestorEntity
	{Rule: 316, Edges: []Edge{{Kind: Accept, Target: 4345, Set: 373}}},                                                                         // 4330 ingestorEntity
	{Rule: 316, Edges: []Edge{{Kind: Accept, Target: 4332, Set: 142}}},                                                                         // 4331 ingestorEntity
	{Rule: 316, Edges: []Edge{{Kind: Accept, Target: 4345, Set: 374}}},                                                                         // 4332 ingestorEntity
	{Rule: 316, Edges: []Edge{{Kind: Accept, Target: 4334, Set: 145}}},                                                                         // 4333 ingestorEntity
	{Rule: 316, Edges: []Edge{{Kind: Accept, Target: 4345, Set: 354}}},                                                                         // 4334 ingestorEntity
	{Rule: 316, Edges: []Edge{{Kind: Accept, Target: 4336, Set: 149}}},                                                                         // 4335 ingestorEntity
	{Rule: 316, Edges: []Edge{{Kind: Accept, Target: 4345, Set: 375}}},                                                                         // 4336 ingestorEntity
	{Rule: 316, Edges: []Edge{{Kind: Accept, Target: 4338, Set: 110}}},                                                                         // 4337 ingestorEntity
	{Rule: 316, Edges: []Edge{{Kind: Accept, Target: 4345, Set: 376}}},                                                                         // 4338 ingestorEntity
	{Rule: 316, Edges: []Edge{{Kind: Accept, Target: 4340, Set: 111}}},                                                                         // 4339 ingestorEntity
	{Rule: 316, Edges: []Edge{{Kind: Accept, Target: 4345, Set: 377}}},                                                                         // 4340 ingestorEntity
	{Rule: 316, Edges: []Edge{{Kind: Accept, Target: 4342, Set: 75}}},                                                                          // 4341 ingestorEntity
	{Rule: 316, Edges: []Edge{{Kind: Accept, Target: 4345, Set: 378}}},                                                                         // 4342 ingestorEntity
	{Rule: 316, Edges: []Edge{{Kind: Accept, Target: 4345, Set: 107}}},                                                                         // 4343 ingestorEntity
	{Rule: 316, Edges: []Edge{{Kind: Step, Target: 4325}, {Kind: Step, Target: 4327}, {Kind: Step, Target: 4329}, {Kind: Step, Target: 4331}, {Kind: Step, Target: 4333}, {Kind: Step, Target: 4335}, {Kind: Step, Target: 4337}, {Kind: Step, Target: 4339}, {Kind: Step, Target: 4341}, {Kind: Step, Target: 4343}}}, // 4344 ingestorEntity
	{Rule: 316, Edges: []Edge{{Kind: Step, Target: 633}}},                                                          // 4345 ingestorEntity
	{Rule: 317, Edges: []Edge{{Kind: Call, Target: 4348, Callee: 316}}},                                            // 4346 alterIngestor
	{Rule: 317, Edges: []Edge{{Kind: Step, Target: 4346}, {Kind: Step, Target: 4348}}},                             // 4347 alterIngestor
	{Rule: 317, Edges: []Edge{{Kind: Step, Target: 4349}}},                                                         // 4348 alterIngestor
	{Rule: 317, Edges: []Edge{{Kind: Accept, Target: 4350, Set: 176}}},                                             // 4349 alterIngestor
	{Rule: 317, Edges: []Edge{{Kind: Call, Target: 4351, Callee: 390}}},                                            // 4350 alterIngestor
	{Rule: 317, Edges: []Edge{{Kind: Call, Target: 4356, Callee: 318}}},                                            // 4351 alterIngestor
	{Rule: 317, Edges: []Edge{{Kind: Accept, Target: 4353, Set: 42}}},                                              // 4352 alterIngestor
	{Rule: 317, Edges: []Edge{{Kind: Call, Target: 4355, Callee: 318}}},                                            // 4353 alterIngestor
	{Rule: 317, Edges: []Edge{{Kind: Step, Target: 4352}}},                                                         // 4354 alterIngestor
	{Rule: 317, Edges: []Edge{{Kind: Step, Target: 4358}}},                                                         // 4355 alterIngestor
	{Rule: 317, Edges: []Edge{{Kind: Step, Target: 4354}, {Kind: Step, Target: 4357}}},                             // 4356 alterIngestor
	{Rule: 317, Edges: []Edge{{Kind: Step, Target: 635}}},                                                          // 4357 alterIngestor
	{Rule: 317, Edges: []Edge{{Kind: Step, Target: 4356}}},                                                         // 4358 alterIngestor
	{Rule: 318, Edges: []Edge{{Kind: Accept, Target: 4360, Set: 16}}},                                              // 4359 ingestorOperation
	{Rule: 318, Edges: []Edge{{Kind: Accept, Target: 4363, Set: 31}}},                                              // 4360 ingestorOperation
	{Rule: 318, Edges: []Edge{{Kind: Call, Target: 4364, Callee: 279}}},                                            // 4361 ingestorOperation
	{Rule: 318, Edges: []Edge{{Kind: Call, Target: 4364, Callee: 302}}},                                            // 4362 ingestorOperation
	{Rule: 318, Edges: []Edge{{Kind: Step, Target: 4361}, {Kind: Step, Target: 4362}}},                             // 4363 ingestorOperation
	{Rule: 318, Edges: []Edge{{Kind: Step, Target: 4398}}},                                                         // 4364 ingestorOperation
	{Rule: 318, Edges: []Edge{{Kind: Accept, Target: 4366, Set: 16}}},                                              // 4365 ingestorOperation
	{Rule: 318, Edges: []Edge{{Kind: Accept, Target: 4367, Set: 342}}},                                             // 4366 ingestorOperation
	{Rule: 318, Edges: []Edge{{Kind: Accept, Target: 4368, Set: 73}}},                                              // 4367 ingestorOperation
	{Rule: 318, Edges: []Edge{{Kind: Call, Target: 4398, Callee: 382}}},                                            // 4368 ingestorOperation
	{Rule: 318, Edges: []Edge{{Kind: Accept, Target: 4370, Set: 16}}},                                              // 4369 ingestorOperation
	{Rule: 318, Edges: []Edge{{Kind: Call, Target: 4398, Callee: 278}}},                                            // 4370 ingestorOperation
	{Rule: 318, Edges: []Edge{{Kind: Accept, Target: 4372, Set: 53}}},                                              // 4371 ingestorOperation
	{Rule: 318, Edges: []Edge{{Kind: Accept, Target: 4398, Set: 140}}},                                             // 4372 ingestorOperation
	{Rule: 318, Edges: []Edge{{Kind: Accept, Target: 4374, Set: 16}}},                                              // 4373 ingestorOperation
	{Rule: 318, Edges: []Edge{{Kind: Accept, Target: 4375, Set: 271}}},                                             // 4374 ingestorOperation
	{Rule: 318, Edges: []Edge{{Kind: Call, Target: 4398, Callee: 182}}},                                            // 4375 ingestorOperation
	{Rule: 318, Edges: []Edge{{Kind: Accept, Target: 4377, Set: 53}}},                                              // 4376 ingestorOperation
	{Rule: 318, Edges: []Edge{{Kind: Accept, Target: 4378, Set: 271}}},                                             // 4377 ingestorOperation
	{Rule: 318, Edges: []Edge{{Kind: Accept, Target: 4398, Set: 200}}},                                             // 4378 ingestorOperation
	{Rule: 318, Edges: []Edge{{Kind: Accept, Target: 4380, Set: 297}}},                                             // 4379 ingestorOperation
	{Rule: 318, Edges: []Edge{{Kind: Accept, Target: 4381, Set: 298}}},                                             // 4380 ingestorOperation
	{Rule: 318, Edges: []Edge{{Kind: Call, Target: 4398, Callee: 212}}},                                            // 4381 ingestorOperation
	{Rule: 318, Edges: []Edge{{Kind: Accept, Target: 4383, Set: 53}}},                                              // 4382 ingestorOperation
	{Rule: 318, Edges: []Edge{{Kind: Accept, Target: 4384, Set: 298}}},                                             // 4383 ingestorOperation
	{Rule: 318, Edges: []Edge{{Kind: Accept, Target: 4385, Set: 29}}},                                              // 4384 ingestorOperation
	{Rule: 318, Edges: []Edge{{Kind: Call, Target: 4398, Callee: 389}}},                                            // 4385 ingestorOperation
	{Rule: 318, Edges: []Edge{{Kind: Accept, Target: 4387, Set: 16}}},                                              // 4386 ingestorOperation
	{Rule: 318, Edges: []Edge{{Kind: Accept, Target: 4388, Set: 294}}},                                             // 4387 ingestorOperation
	{Rule: 318, Edges: []Edge{{Kind: Accept, Target: 4392, Set: 291}}},                                             // 4388 ingestorOperation
	{Rule: 318, Edges: []Edge{{Kind: Accept, Target: 4393, Set: 292}}},                                             // 4389 ingestorOperation
	{Rule: 318, Edges: []Edge{{Kind: Accept, Target: 4393, Set: 293}}},                                             // 4390 ingestorOperation
	{Rule: 318, Edges: []Edge{{Kind: Call, Target: 4393, Callee: 272}}},                                            // 4391 ingestorOperation
	{Rule: 318, Edges: []Edge{{Kind: Step, Target: 4389}, {Kind: Step, Target: 4390}, {Kind: Step, Target: 4391}}}, // 4392 ingestorOperation
	{Rule: 318, Edges: []Edge{{Kind: Step, Target: 4398}}},                                                         // 4393 ingestorOperation
	{Rule: 318, Edges: []Edge{{Kind: Accept, Target: 4395, Set: 16}}},                                              // 4394 ingestorOperation
	{Rule: 318, Edges: []Edge{{Kind: Accept, Target: 4396, Set: 365}}},                                             // 4395 ingestorOperation
	{Rule: 318, Edges: []Edge{{Kind: Call, Target: 4398, Callee: 315}}},                                            // 4396 ingestorOperation
	{Rule: 318, Edges: []Edge{{Kind: Step, Target: 4359}, {Kind: Step, Target: 4365}, {Kind: Step, Target: 4369}, {Kind: Step, Target: 4371}, {Kind: Step, Target: 4373}, {Kind: Step, Target: 4376}, {Kind: Step, Target: 4379}, {Kind: Step, Target: 4382}, {Kind: Step, Target: 4386}, {Kind: Step, Target: 4394}}}, // 4397 ingestorOperation
	{Rule: 318, Edges: []Edge{{Kind: Step, Target: 637}}},                                                                                      // 4398 ingestorOperation
	{Rule: 319, Edges: []Edge{{Kind: Accept, Target: 4400, Set: 180}}},                                                                         // 4399 createEmitter
	{Rule: 319, Edges: []Edge{{Kind: Call, Target: 4401, Callee: 374}}},                                                                        // 4400 createEmitter
	{Rule: 319, Edges: []Edge{{Kind: Accept, Target: 4402, Set: 31}}},                                                                          // 4401 createEmitter
	{Rule: 319, Edges: []Edge{{Kind: Call, Target: 4404, Callee: 178}}},                                                                        // 4402 createEmitter
	{Rule: 319, Edges: []Edge{{Kind: Call, Target: 4405, Callee: 320}}},                                                                        // 4403 createEmitter
	{Rule: 319, Edges: []Edge{{Kind: Step, Target: 4403}, {Kind: Step, Target: 4405}}},                                                         // 4404 createEmitter
	{Rule: 319, Edges: []Edge{{Kind: Step, Target: 4409}}},                                                                                     // 4405 createEmitter
	{Rule: 319, Edges: []Edge{{Kind: Call, Target: 4408, Callee: 184}}},                                                                        // 4406 createEmitter
	{Rule: 319, Edges: []Edge{{Kind: Step, Target: 4406}}},                                                                                     // 4407 createEmitter
	{Rule: 319, Edges: []Edge{{Kind: Step, Target: 4411}}},                                                                                     // 4408 createEmitter
	{Rule: 319, Edges: []Edge{{Kind: Step, Target: 4407}, {Kind: Step, Target: 4410}}},                                                         // 4409 createEmitter
	{Rule: 319, Edges: []Edge{{Kind: Step, Target: 4412}}},                                                                                     // 4410 createEmitter
	{Rule: 319, Edges: []Edge{{Kind: Step, Target: 4409}}},                                                                                     // 4411 createEmitter
	{Rule: 319, Edges: []Edge{{Kind: Accept, Target: 4413, Set: 29}}},                                                                          // 4412 createEmitter
	{Rule: 319, Edges: []Edge{{Kind: Call, Target: 4415, Callee: 321}}},                                                                        // 4413 createEmitter
	{Rule: 319, Edges: []Edge{{Kind: Call, Target: 4416, Callee: 195}}},                                                                        // 4414 createEmitter
	{Rule: 319, Edges: []Edge{{Kind: Step, Target: 4414}, {Kind: Step, Target: 4416}}},                                                         // 4415 createEmitter
	{Rule: 319, Edges: []Edge{{Kind: Step, Target: 4418}}},                                                                                     // 4416 createEmitter
	{Rule: 319, Edges: []Edge{{Kind: Call, Target: 4419, Callee: 200}}},                                                                        // 4417 createEmitter
	{Rule: 319, Edges: []Edge{{Kind: Step, Target: 4417}, {Kind: Step, Target: 4419}}},                                                         // 4418 createEmitter
	{Rule: 319, Edges: []Edge{{Kind: Step, Target: 4421}}},                                                                                     // 4419 createEmitter
	{Rule: 319, Edges: []Edge{{Kind: Call, Target: 4422, Callee: 202}}},                                                                        // 4420 createEmitter
	{Rule: 319, Edges: []Edge{{Kind: Step, Target: 4420}, {Kind: Step, Target: 4422}}},                                                         // 4421 createEmitter
	{Rule: 319, Edges: []Edge{{Kind: Step, Target: 639}}},                                                                                      // 4422 createEmitter
	{Rule: 320, Edges: []Edge{{Kind: Accept, Target: 4424, Set: 131}}},                                                                         // 4423 perPartition
	{Rule: 320, Edges: []Edge{{Kind: Accept, Target: 4425, Set: 379}}},                                                                         // 4424 perPartition
	{Rule: 320, Edges: []Edge{{Kind: Accept, Target: 4426, Set: 380}}},                                                                         // 4425 perPartition
	{Rule: 320, Edges: []Edge{{Kind: Step, Target: 641}}},                                                                                      // 4426 perPartition
	{Rule: 321, Edges: []Edge{{Kind: Call, Target: 4428, Callee: 323}}},                                                                        // 4427 emitTarget
	{Rule: 321, Edges: []Edge{{Kind: Call, Target: 4429, Callee: 322}}},                                                                        // 4428 emitTarget
	{Rule: 321, Edges: []Edge{{Kind: Call, Target: 4430, Callee: 187}}},                                                                        // 4429 emitTarget
	{Rule: 321, Edges: []Edge{{Kind: Step, Target: 4454}}},                                                                                     // 4430 emitTarget
	{Rule: 321, Edges: []Edge{{Kind: Call, Target: 4434, Callee: 343}}},                                                                        // 4431 emitTarget
	{Rule: 321, Edges: []Edge{{Kind: Accept, Target: 4433, Set: 61}}},                                                                          // 4432 emitTarget
	{Rule: 321, Edges: []Edge{{Kind: Call, Target: 4435, Callee: 363}}},                                                                        // 4433 emitTarget
	{Rule: 321, Edges: []Edge{{Kind: Step, Target: 4432}, {Kind: Step, Target: 4435}}},                                                         // 4434 emitTarget
	{Rule: 321, Edges: []Edge{{Kind: Step, Target: 4437}}},                                                                                     // 4435 emitTarget
	{Rule: 321, Edges: []Edge{{Kind: Call, Target: 4438, Callee: 182}}},                                                                        // 4436 emitTarget
	{Rule: 321, Edges: []Edge{{Kind: Step, Target: 4436}, {Kind: Step, Target: 4438}}},                                                         // 4437 emitTarget
	{Rule: 321, Edges: []Edge{{Kind: Step, Target: 4454}}},                                                                                     // 4438 emitTarget
	{Rule: 321, Edges: []Edge{{Kind: Call, Target: 4443, Callee: 361}}},                                                                        // 4439 emitTarget
	{Rule: 321, Edges: []Edge{{Kind: Call, Target: 4444, Callee: 322}}},                                                                        // 4440 emitTarget
	{Rule: 321, Edges: []Edge{{Kind: Accept, Target: 4442, Set: 78}}},                                                                          // 4441 emitTarget
	{Rule: 321, Edges: []Edge{{Kind: Accept, Target: 4444, Set: 381}}},                                                                         // 4442 emitTarget
	{Rule: 321, Edges: []Edge{{Kind: Step, Target: 4440}, {Kind: Step, Target: 4441}}},                                                         // 4443 emitTarget
	{Rule: 321, Edges: []Edge{{Kind: Step, Target: 4445}}},                                                                                     // 4444 emitTarget
	{Rule: 321, Edges: []Edge{{Kind: Call, Target: 4447, Callee: 187}}},                                                                        // 4445 emitTarget
	{Rule: 321, Edges: []Edge{{Kind: Call, Target: 4448, Callee: 365}}},                                                                        // 4446 emitTarget
	{Rule: 321, Edges: []Edge{{Kind: Step, Target: 4446}, {Kind: Step, Target: 4448}}},                                                         // 4447 emitTarget
	{Rule: 321, Edges: []Edge{{Kind: Step, Target: 4454}}},                                                                                     // 4448 emitTarget
	{Rule: 321, Edges: []Edge{{Kind: Call, Target: 4450, Callee: 364}}},                                                                        // 4449 emitTarget
	{Rule: 321, Edges: []Edge{{Kind: Call, Target: 4451, Callee: 187}}},                                                                        // 4450 emitTarget
	{Rule: 321, Edges: []Edge{{Kind: Call, Target: 4452, Callee: 365}}},                                                                        // 4451 emitTarget
	{Rule: 321, Edges: []Edge{{Kind: Step, Target: 4454}}},                                                                                     // 4452 emitTarget
	{Rule: 321, Edges: []Edge{{Kind: Step, Target: 4427}, {Kind: Step, Target: 4431}, {Kind: Step, Target: 4439}, {Kind: Step, Target: 4449}}}, // 4453 emitTarget
	{Rule: 321, Edges: []Edge{{Kind: Step, Target: 643}}},                                                                                      // 4454 emitTarget
	{Rule: 322, Edges: []Edge{{Kind: Accept, Target: 4463, Set: 88}}},                                                                          // 4455 emitEncoding
	{Rule: 322, Edges: []Edge{{Kind: Accept, Target: 4457, Set: 73}}},                                                                          // 4456 emitEncoding
	{Rule: 322, Edges: []Edge{{Kind: Call, Target: 4464, Callee: 382}}},                                                                        // 4457 emitEncoding
	{Rule: 322, Edges: []Edge{{Kind: Accept, Target: 4461, Set: 68}}},                                                                          // 4458 emitEncoding
	{Rule: 322, Edges: []Edge{{Kind: Accept, Target: 4460, Set: 64}}},                                                                          // 4459 emitEncoding
	{Rule: 322, Edges: []Edge{{Kind: Call, Target: 4462, Callee: 377}}},                                                                        // 4460 emitEncoding
	{Rule: 322, Edges: []Edge{{Kind: Step, Target: 4459}, {Kind: Step, Target: 4462}}},                                                         // 4461 emitEncoding
	{Rule: 322, Edges: []Edge{{Kind: Step, Target: 4464}}},                                                                                     // 4462 emitEncoding
	{Rule: 322, Edges: []Edge{{Kind: Step, Target: 4456}, {Kind: Step, Target: 4458}}},                                                         // 4463 emitEncoding
	{Rule: 322, Edges: []Edge{{Kind: Step, Target: 645}}},                                                                                      // 4464 emitEncoding
	{Rule: 323, Edges: []Edge{{Kind: Call, Target: 4478, Callee: 324}}},                                                                        // 4465 codecSink
	{Rule: 323, Edges: []Edge{{Kind: Call, Target: 4478, Callee: 325}}},                                                                        // 4466 codecSink
	{Rule: 323, Edges: []Edge{{Kind: Call, Target: 4478, Callee: 326}}},                                                                        // 4467 codecSink
	{Rule: 323, Edges: []Edge{{Kind: Call, Target: 4478, Callee: 327}}},                                                                        // 4468 codecSink
	{Rule: 323, Edges: []Edge{{Kind: Call, Target: 4478, Callee: 328}}},                                                                        // 4469 codecSink
	{Rule: 323, Edges: []Edge{{Kind: Call, Target: 4478, Callee: 329}}},                                                                        // 4470 codecSink
	{Rule: 323, Edges: []Edge{{Kind: Call, Target: 4478, Callee: 330}}},                                                                        // 4471 codecSink
	{Rule: 323, Edges: []Edge{{Kind: Call, Target: 4478, Callee: 331}}},                                                                        // 4472 codecSink
	{Rule: 323, Edges: []Edge{{Kind: Call, Target: 4478, Callee: 332}}},                                                                        // 4473 codecSink
	{Rule: 323, Edges: []Edge{{Kind: Call, Target: 4478, Callee: 336}}},                                                                        // 4474 codecSink
	{Rule: 323, Edges: []Edge{{Kind: Call, Target: 4478, Callee: 337}}},                                                                        // 4475 codecSink
	{Rule: 323, Edges: []Edge{{Kind: Call, Target: 4478, Callee: 352}}},                                                                        // 4476 codecSink
	{Rule: 323, Edges: []Edge{{Kind: Step, Target: 4465}, {Kind: Step, Target: 4466}, {Kind: Step, Target: 4467}, {Kind: Step, Target: 4468}, {Kind: Step, Target: 4469}, {Kind: Step, Target: 4470}, {Kind: Step, Target: 4471}, {Kind: Step, Target: 4472}, {Kind: Step, Target: 4473}, {Kind: Step, Target: 4474}, {Kind: Step, Target: 4475}, {Kind: Step, Target: 4476}}}, // 4477 codecSink
	{Rule: 323, Edges: []Edge{{Kind: Step, Target: 647}}},                                                          // 4478 codecSink
	{Rule: 324, Edges: []Edge{{Kind: Accept, Target: 4480, Set: 141}}},                                             // 4479 kafkaSink
	{Rule: 324, Edges: []Edge{{Kind: Call, Target: 4481, Callee: 384}}},                                            // 4480 kafkaSink
	{Rule: 324, Edges: []Edge{{Kind: Accept, Target: 4482, Set: 344}}},                                             // 4481 kafkaSink
	{Rule: 324, Edges: []Edge{{Kind: Call, Target: 4485, Callee: 168}}},                                            // 4482 kafkaSink
	{Rule: 324, Edges: []Edge{{Kind: Accept, Target: 4484, Set: 61}}},                                              // 4483 kafkaSink
	{Rule: 324, Edges: []Edge{{Kind: Call, Target: 4486, Callee: 340}}},                                            // 4484 kafkaSink
	{Rule: 324, Edges: []Edge{{Kind: Step, Target: 4483}, {Kind: Step, Target: 4486}}},                             // 4485 kafkaSink
	{Rule: 324, Edges: []Edge{{Kind: Step, Target: 649}}},                                                          // 4486 kafkaSink
	{Rule: 325, Edges: []Edge{{Kind: Accept, Target: 4488, Set: 142}}},                                             // 4487 natsSink
	{Rule: 325, Edges: []Edge{{Kind: Call, Target: 4489, Callee: 384}}},                                            // 4488 natsSink
	{Rule: 325, Edges: []Edge{{Kind: Accept, Target: 4490, Set: 348}}},                                             // 4489 natsSink
	{Rule: 325, Edges: []Edge{{Kind: Call, Target: 4491, Callee: 168}}},                                            // 4490 natsSink
	{Rule: 325, Edges: []Edge{{Kind: Accept, Target: 4492, Set: 61}}},                                              // 4491 natsSink
	{Rule: 325, Edges: []Edge{{Kind: Call, Target: 4493, Callee: 342}}},                                            // 4492 natsSink
	{Rule: 325, Edges: []Edge{{Kind: Step, Target: 651}}},                                                          // 4493 natsSink
	{Rule: 326, Edges: []Edge{{Kind: Accept, Target: 4495, Set: 143}}},                                             // 4494 pulsarSink
	{Rule: 326, Edges: []Edge{{Kind: Call, Target: 4496, Callee: 384}}},                                            // 4495 pulsarSink
	{Rule: 326, Edges: []Edge{{Kind: Accept, Target: 4497, Set: 344}}},                                             // 4496 pulsarSink
	{Rule: 326, Edges: []Edge{{Kind: Call, Target: 4500, Callee: 168}}},                                            // 4497 pulsarSink
	{Rule: 326, Edges: []Edge{{Kind: Accept, Target: 4499, Set: 61}}},                                              // 4498 pulsarSink
	{Rule: 326, Edges: []Edge{{Kind: Call, Target: 4501, Callee: 340}}},                                            // 4499 pulsarSink
	{Rule: 326, Edges: []Edge{{Kind: Step, Target: 4498}, {Kind: Step, Target: 4501}}},                             // 4500 pulsarSink
	{Rule: 326, Edges: []Edge{{Kind: Step, Target: 653}}},                                                          // 4501 pulsarSink
	{Rule: 327, Edges: []Edge{{Kind: Accept, Target: 4503, Set: 146}}},                                             // 4502 rabbitmqSink
	{Rule: 327, Edges: []Edge{{Kind: Call, Target: 4504, Callee: 384}}},                                            // 4503 rabbitmqSink
	{Rule: 327, Edges: []Edge{{Kind: Accept, Target: 4505, Set: 349}}},                                             // 4504 rabbitmqSink
	{Rule: 327, Edges: []Edge{{Kind: Call, Target: 4508, Callee: 168}}},                                            // 4505 rabbitmqSink
	{Rule: 327, Edges: []Edge{{Kind: Accept, Target: 4507, Set: 61}}},                                              // 4506 rabbitmqSink
	{Rule: 327, Edges: []Edge{{Kind: Call, Target: 4509, Callee: 340}}},                                            // 4507 rabbitmqSink
	{Rule: 327, Edges: []Edge{{Kind: Step, Target: 4506}, {Kind: Step, Target: 4509}}},                             // 4508 rabbitmqSink
	{Rule: 327, Edges: []Edge{{Kind: Step, Target: 655}}},                                                          // 4509 rabbitmqSink
	{Rule: 328, Edges: []Edge{{Kind: Accept, Target: 4511, Set: 147}}},                                             // 4510 redisSink
	{Rule: 328, Edges: []Edge{{Kind: Accept, Target: 4512, Set: 355}}},                                             // 4511 redisSink
	{Rule: 328, Edges: []Edge{{Kind: Call, Target: 4513, Callee: 384}}},                                            // 4512 redisSink
	{Rule: 328, Edges: []Edge{{Kind: Accept, Target: 4514, Set: 356}}},                                             // 4513 redisSink
	{Rule: 328, Edges: []Edge{{Kind: Call, Target: 4517, Callee: 168}}},                                            // 4514 redisSink
	{Rule: 328, Edges: []Edge{{Kind: Accept, Target: 4516, Set: 61}}},                                              // 4515 redisSink
	{Rule: 328, Edges: []Edge{{Kind: Call, Target: 4518, Callee: 338}}},                                            // 4516 redisSink
	{Rule: 328, Edges: []Edge{{Kind: Step, Target: 4515}, {Kind: Step, Target: 4518}}},                             // 4517 redisSink
	{Rule: 328, Edges: []Edge{{Kind: Step, Target: 657}}},                                                          // 4518 redisSink
	{Rule: 329, Edges: []Edge{{Kind: Accept, Target: 4520, Set: 147}}},                                             // 4519 redisStreamSink
	{Rule: 329, Edges: []Edge{{Kind: Accept, Target: 4521, Set: 358}}},                                             // 4520 redisStreamSink
	{Rule: 329, Edges: []Edge{{Kind: Call, Target: 4522, Callee: 384}}},                                            // 4521 redisStreamSink
	{Rule: 329, Edges: []Edge{{Kind: Accept, Target: 4523, Set: 163}}},                                             // 4522 redisStreamSink
	{Rule: 329, Edges: []Edge{{Kind: Call, Target: 4525, Callee: 168}}},                                            // 4523 redisStreamSink
	{Rule: 329, Edges: []Edge{{Kind: Call, Target: 4526, Callee: 297}}},                                            // 4524 redisStreamSink
	{Rule: 329, Edges: []Edge{{Kind: Step, Target: 4524}, {Kind: Step, Target: 4526}}},                             // 4525 redisStreamSink
	{Rule: 329, Edges: []Edge{{Kind: Step, Target: 4530}}},                                                         // 4526 redisStreamSink
	{Rule: 329, Edges: []Edge{{Kind: Accept, Target: 4528, Set: 382}}},                                             // 4527 redisStreamSink
	{Rule: 329, Edges: []Edge{{Kind: Accept, Target: 4529, Set: 138}}},                                             // 4528 redisStreamSink
	{Rule: 329, Edges: []Edge{{Kind: Call, Target: 4531, Callee: 162}}},                                            // 4529 redisStreamSink
	{Rule: 329, Edges: []Edge{{Kind: Step, Target: 4527}, {Kind: Step, Target: 4531}}},                             // 4530 redisStreamSink
	{Rule: 329, Edges: []Edge{{Kind: Step, Target: 4534}}},                                                         // 4531 redisStreamSink
	{Rule: 329, Edges: []Edge{{Kind: Accept, Target: 4533, Set: 61}}},                                              // 4532 redisStreamSink
	{Rule: 329, Edges: []Edge{{Kind: Call, Target: 4535, Callee: 340}}},                                            // 4533 redisStreamSink
	{Rule: 329, Edges: []Edge{{Kind: Step, Target: 4532}, {Kind: Step, Target: 4535}}},                             // 4534 redisStreamSink
	{Rule: 329, Edges: []Edge{{Kind: Step, Target: 659}}},                                                          // 4535 redisStreamSink
	{Rule: 330, Edges: []Edge{{Kind: Accept, Target: 4537, Set: 148}}},                                             // 4536 mqttSink
	{Rule: 330, Edges: []Edge{{Kind: Call, Target: 4538, Callee: 384}}},                                            // 4537 mqttSink
	{Rule: 330, Edges: []Edge{{Kind: Accept, Target: 4539, Set: 344}}},                                             // 4538 mqttSink
	{Rule: 330, Edges: []Edge{{Kind: Call, Target: 4542, Callee: 168}}},                                            // 4539 mqttSink
	{Rule: 330, Edges: []Edge{{Kind: Accept, Target: 4541, Set: 61}}},                                              // 4540 mqttSink
	{Rule: 330, Edges: []Edge{{Kind: Call, Target: 4543, Callee: 341}}},                                            // 4541 mqttSink
	{Rule: 330, Edges: []Edge{{Kind: Step, Target: 4540}, {Kind: Step, Target: 4543}}},                             // 4542 mqttSink
	{Rule: 330, Edges: []Edge{{Kind: Step, Target: 661}}},                                                          // 4543 mqttSink
	{Rule: 331, Edges: []Edge{{Kind: Accept, Target: 4545, Set: 149}}},                                             // 4544 zeromqSink
	{Rule: 331, Edges: []Edge{{Kind: Call, Target: 4548, Callee: 384}}},                                            // 4545 zeromqSink
	{Rule: 331, Edges: []Edge{{Kind: Accept, Target: 4547, Set: 61}}},                                              // 4546 zeromqSink
	{Rule: 331, Edges: []Edge{{Kind: Call, Target: 4549, Callee: 338}}},                                            // 4547 zeromqSink
	{Rule: 331, Edges: []Edge{{Kind: Step, Target: 4546}, {Kind: Step, Target: 4549}}},                             // 4548 zeromqSink
	{Rule: 331, Edges: []Edge{{Kind: Step, Target: 663}}},                                                          // 4549 zeromqSink
	{Rule: 332, Edges: []Edge{{Kind: Accept, Target: 4551, Set: 150}}},                                             // 4550 sqsSink
	{Rule: 332, Edges: []Edge{{Kind: Call, Target: 4552, Callee: 384}}},                                            // 4551 sqsSink
	{Rule: 332, Edges: []Edge{{Kind: Accept, Target: 4553, Set: 349}}},                                             // 4552 sqsSink
	{Rule: 332, Edges: []Edge{{Kind: Call, Target: 4555, Callee: 335}}},                                            // 4553 sqsSink
	{Rule: 332, Edges: []Edge{{Kind: Call, Target: 4556, Callee: 333}}},                                            // 4554 sqsSink
	{Rule: 332, Edges: []Edge{{Kind: Step, Target: 4554}, {Kind: Step, Target: 4556}}},                             // 4555 sqsSink
	{Rule: 332, Edges: []Edge{{Kind: Step, Target: 4557}}},                                                         // 4556 sqsSink
	{Rule: 332, Edges: []Edge{{Kind: Accept, Target: 4558, Set: 61}}},                                              // 4557 sqsSink
	{Rule: 332, Edges: []Edge{{Kind: Call, Target: 4559, Callee: 334}}},                                            // 4558 sqsSink
	{Rule: 332, Edges: []Edge{{Kind: Step, Target: 665}}},                                                          // 4559 sqsSink
	{Rule: 333, Edges: []Edge{{Kind: Accept, Target: 4561, Set: 383}}},                                             // 4560 fifoGroup
	{Rule: 333, Edges: []Edge{{Kind: Accept, Target: 4565, Set: 308}}},                                             // 4561 fifoGroup
	{Rule: 333, Edges: []Edge{{Kind: Accept, Target: 4563, Set: 31}}},                                              // 4562 fifoGroup
	{Rule: 333, Edges: []Edge{{Kind: Accept, Target: 4566, Set: 128}}},                                             // 4563 fifoGroup
	{Rule: 333, Edges: []Edge{{Kind: Call, Target: 4566, Callee: 138}}},                                            // 4564 fifoGroup
	{Rule: 333, Edges: []Edge{{Kind: Step, Target: 4562}, {Kind: Step, Target: 4564}}},                             // 4565 fifoGroup
	{Rule: 333, Edges: []Edge{{Kind: Step, Target: 667}}},                                                          // 4566 fifoGroup
	{Rule: 334, Edges: []Edge{{Kind: Accept, Target: 4569, Set: 384}}},                                             // 4567 sqsSinkMode
	{Rule: 334, Edges: []Edge{{Kind: Call, Target: 4570, Callee: 196}}},                                            // 4568 sqsSinkMode
	{Rule: 334, Edges: []Edge{{Kind: Step, Target: 4568}, {Kind: Step, Target: 4570}}},                             // 4569 sqsSinkMode
	{Rule: 334, Edges: []Edge{{Kind: Step, Target: 669}}},                                                          // 4570 sqsSinkMode
	{Rule: 335, Edges: []Edge{{Kind: Call, Target: 4576, Callee: 174}}},                                            // 4571 sqsQueue
	{Rule: 335, Edges: []Edge{{Kind: Accept, Target: 4573, Set: 265}}},                                             // 4572 sqsQueue
	{Rule: 335, Edges: []Edge{{Kind: Call, Target: 4575, Callee: 174}}},                                            // 4573 sqsQueue
	{Rule: 335, Edges: []Edge{{Kind: Step, Target: 4572}}},                                                         // 4574 sqsQueue
	{Rule: 335, Edges: []Edge{{Kind: Step, Target: 4578}}},                                                         // 4575 sqsQueue
	{Rule: 335, Edges: []Edge{{Kind: Step, Target: 4574}, {Kind: Step, Target: 4577}}},                             // 4576 sqsQueue
	{Rule: 335, Edges: []Edge{{Kind: Step, Target: 4581}}},                                                         // 4577 sqsQueue
	{Rule: 335, Edges: []Edge{{Kind: Step, Target: 4576}}},                                                         // 4578 sqsQueue
	{Rule: 335, Edges: []Edge{{Kind: Accept, Target: 4580, Set: 254}}},                                             // 4579 sqsQueue
	{Rule: 335, Edges: []Edge{{Kind: Accept, Target: 4582, Set: 383}}},                                             // 4580 sqsQueue
	{Rule: 335, Edges: []Edge{{Kind: Step, Target: 4579}, {Kind: Step, Target: 4582}}},                             // 4581 sqsQueue
	{Rule: 335, Edges: []Edge{{Kind: Step, Target: 4585}}},                                                         // 4582 sqsQueue
	{Rule: 335, Edges: []Edge{{Kind: Accept, Target: 4585, Set: 21}}},                                              // 4583 sqsQueue
	{Rule: 335, Edges: []Edge{{Kind: Step, Target: 4571}, {Kind: Step, Target: 4583}}},                             // 4584 sqsQueue
	{Rule: 335, Edges: []Edge{{Kind: Step, Target: 671}}},                                                          // 4585 sqsQueue
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4587, Set: 144}}},                                             // 4586 sentrySink
	{Rule: 336, Edges: []Edge{{Kind: Call, Target: 4590, Callee: 384}}},                                            // 4587 sentrySink
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4589, Set: 61}}},                                              // 4588 sentrySink
	{Rule: 336, Edges: []Edge{{Kind: Call, Target: 4591, Callee: 363}}},                                            // 4589 sentrySink
	{Rule: 336, Edges: []Edge{{Kind: Step, Target: 4588}, {Kind: Step, Target: 4591}}},                             // 4590 sentrySink
	{Rule: 336, Edges: []Edge{{Kind: Step, Target: 673}}},                                                          // 4591 sentrySink
	{Rule: 337, Edges: []Edge{{Kind: Accept, Target: 4593, Set: 75}}},                                              // 4592 syslogSink
	{Rule: 337, Edges: []Edge{{Kind: Call, Target: 4596, Callee: 384}}},                                            // 4593 syslogSink
	{Rule: 337, Edges: []Edge{{Kind: Accept, Target: 4595, Set: 61}}},                                              // 4594 syslogSink
	{Rule: 337, Edges: []Edge{{Kind: Call, Target: 4597, Callee: 338}}},                                            // 4595 syslogSink
	{Rule: 337, Edges: []Edge{{Kind: Step, Target: 4594}, {Kind: Step, Target: 4597}}},                             // 4596 syslogSink
	{Rule: 337, Edges: []Edge{{Kind: Step, Target: 675}}},                                                          // 4597 syslogSink
	{Rule: 338, Edges: []Edge{{Kind: Call, Target: 4600, Callee: 313}}},                                            // 4598 noAckMode
	{Rule: 338, Edges: []Edge{{Kind: Call, Target: 4601, Callee: 196}}},                                            // 4599 noAckMode
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 4599}, {Kind: Step, Target: 4601}}},                             // 4600 noAckMode
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 677}}},                                                          // 4601 noAckMode
	{Rule: 339, Edges: []Edge{{Kind: Accept, Target: 4604, Set: 288}}},                                             // 4602 ackMode
	{Rule: 339, Edges: []Edge{{Kind: Call, Target: 4605, Callee: 198}}},                                            // 4603 ackMode
	{Rule: 339, Edges: []Edge{{Kind: Step, Target: 4603}, {Kind: Step, Target: 4605}}},                             // 4604 ackMode
	{Rule: 339, Edges: []Edge{{Kind: Step, Target: 4607}}},                                                         // 4605 ackMode
	{Rule: 339, Edges: []Edge{{Kind: Call, Target: 4608, Callee: 197}}},                                            // 4606 ackMode
	{Rule: 339, Edges: []Edge{{Kind: Step, Target: 4606}, {Kind: Step, Target: 4608}}},                             // 4607 ackMode
	{Rule: 339, Edges: []Edge{{Kind: Step, Target: 4610}}},                                                         // 4608 ackMode
	{Rule: 339, Edges: []Edge{{Kind: Call, Target: 4611, Callee: 196}}},                                            // 4609 ackMode
	{Rule: 339, Edges: []Edge{{Kind: Step, Target: 4609}, {Kind: Step, Target: 4611}}},                             // 4610 ackMode
	{Rule: 339, Edges: []Edge{{Kind: Step, Target: 679}}},                                                          // 4611 ackMode
	{Rule: 340, Edges: []Edge{{Kind: Call, Target: 4615, Callee: 338}}},                                            // 4612 brokerMode
	{Rule: 340, Edges: []Edge{{Kind: Call, Target: 4615, Callee: 339}}},                                            // 4613 brokerMode
	{Rule: 340, Edges: []Edge{{Kind: Step, Target: 4612}, {Kind: Step, Target: 4613}}},                             // 4614 brokerMode
	{Rule: 340, Edges: []Edge{{Kind: Step, Target: 681}}},                                                          // 4615 brokerMode
	{Rule: 341, Edges: []Edge{{Kind: Accept, Target: 4617, Set: 361}}},                                             // 4616 mqttSinkMode
	{Rule: 341, Edges: []Edge{{Kind: Call, Target: 4620, Callee: 163}}},                                            // 4617 mqttSinkMode
	{Rule: 341, Edges: []Edge{{Kind: Call, Target: 4621, Callee: 196}}},                                            // 4618 mqttSinkMode
	{Rule: 341, Edges: []Edge{{Kind: Call, Target: 4621, Callee: 339}}},                                            // 4619 mqttSinkMode
	{Rule: 341, Edges: []Edge{{Kind: Step, Target: 4618}, {Kind: Step, Target: 4619}, {Kind: Step, Target: 4621}}}, // 4620 mqttSinkMode
	{Rule: 341, Edges: []Edge{{Kind: Step, Target: 683}}},                                                          // 4621 mqttSinkMode
	{Rule: 342, Edges: []Edge{{Kind: Call, Target: 4626, Callee: 338}}},                                            // 4622 natsSinkMode
	{Rule: 342, Edges: []Edge{{Kind: Accept, Target: 4624, Set: 357}}},                                             // 4623 natsSinkMode
	{Rule: 342, Edges: []Edge{{Kind: Call, Target: 4626, Callee: 339}}},                                            // 4624 natsSinkMode
	{Rule: 342, Edges: []Edge{{Kind: Step, Target: 4622}, {Kind: Step, Target: 4623}}},                             // 4625 natsSinkMode
	{Rule: 342, Edges: []Edge{{Kind: Step, Target: 685}}},                                                          // 4626 natsSinkMode
	{Rule: 343, Edges: []Edge{{Kind: Call, Target: 4634, Callee: 344}}},                                            // 4627 rowSink
	{Rule: 343, Edges: []Edge{{Kind: Call, Target: 4634, Callee: 345}}},                                            // 4628 rowSink
	{Rule: 343, Edges: []Edge{{Kind: Call, Target: 4634, Callee: 346}}},                                            // 4629 rowSink
	{Rule: 343, Edges: []Edge{{Kind: Call, Target: 4634, Callee: 347}}},                                            // 4630 rowSink
	{Rule: 343, Edges: []Edge{{Kind: Call, Target: 4634, Callee: 348}}},                                            // 4631 rowSink
	{Rule: 343, Edges: []Edge{{Kind: Call, Target: 4634, Callee: 351}}},                                            // 4632 rowSink
	{Rule: 343, Edges: []Edge{{Kind: Step, Target: 4627}, {Kind: Step, Target: 4628}, {Kind: Step, Target: 4629}, {Kind: Step, Target: 4630}, {Kind: Step, Target: 4631}, {Kind: Step, Target: 4632}}}, // 4633 rowSink
	{Rule: 343, Edges: []Edge{{Kind: Step, Target: 687}}},                                                                                      // 4634 rowSink
	{Rule: 344, Edges: []Edge{{Kind: Accept, Target: 4636, Set: 155}}},                                                                         // 4635 clickhouseSink
	{Rule: 344, Edges: []Edge{{Kind: Call, Target: 4637, Callee: 384}}},                                                                        // 4636 clickhouseSink
	{Rule: 344, Edges: []Edge{{Kind: Accept, Target: 4638, Set: 385}}},                                                                         // 4637 clickhouseSink
	{Rule: 344, Edges: []Edge{{Kind: Accept, Target: 4639, Set: 29}}},                                                                          // 4638 clickhouseSink
	{Rule: 344, Edges: []Edge{{Kind: Accept, Target: 4640, Set: 386}}},                                                                         // 4639 clickhouseSink
	{Rule: 344, Edges: []Edge{{Kind: Call, Target: 4642, Callee: 168}}},                                                                        // 4640 clickhouseSink
	{Rule: 344, Edges: []Edge{{Kind: Call, Target: 4643, Callee: 356}}},                                                                        // 4641 clickhouseSink
	{Rule: 344, Edges: []Edge{{Kind: Step, Target: 4641}, {Kind: Step, Target: 4643}}},                                                         // 4642 clickhouseSink
	{Rule: 344, Edges: []Edge{{Kind: Step, Target: 4645}}},                                                                                     // 4643 clickhouseSink
	{Rule: 344, Edges: []Edge{{Kind: Call, Target: 4646, Callee: 359}}},                                                                        // 4644 clickhouseSink
	{Rule: 344, Edges: []Edge{{Kind: Step, Target: 4644}, {Kind: Step, Target: 4646}}},                                                         // 4645 clickhouseSink
	{Rule: 344, Edges: []Edge{{Kind: Step, Target: 689}}},                                                                                      // 4646 clickhouseSink
	{Rule: 345, Edges: []Edge{{Kind: Accept, Target: 4648, Set: 156}}},                                                                         // 4647 postgresSink
	{Rule: 345, Edges: []Edge{{Kind: Call, Target: 4649, Callee: 384}}},                                                                        // 4648 postgresSink
	{Rule: 345, Edges: []Edge{{Kind: Accept, Target: 4650, Set: 385}}},                                                                         // 4649 postgresSink
	{Rule: 345, Edges: []Edge{{Kind: Accept, Target: 4651, Set: 29}}},                                                                          // 4650 postgresSink
	{Rule: 345, Edges: []Edge{{Kind: Accept, Target: 4652, Set: 386}}},                                                                         // 4651 postgresSink
	{Rule: 345, Edges: []Edge{{Kind: Call, Target: 4654, Callee: 168}}},                                                                        // 4652 postgresSink
	{Rule: 345, Edges: []Edge{{Kind: Call, Target: 4655, Callee: 356}}},                                                                        // 4653 postgresSink
	{Rule: 345, Edges: []Edge{{Kind: Step, Target: 4653}, {Kind: Step, Target: 4655}}},                                                         // 4654 postgresSink
	{Rule: 345, Edges: []Edge{{Kind: Step, Target: 4662}}},                                                                                     // 4655 postgresSink
	{Rule: 345, Edges: []Edge{{Kind: Accept, Target: 4657, Set: 33}}},                                                                          // 4656 postgresSink
	{Rule: 345, Edges: []Edge{{Kind: Accept, Target: 4659, Set: 387}}},                                                                         // 4657 postgresSink
	{Rule: 345, Edges: []Edge{{Kind: Call, Target: 4660, Callee: 358}}},                                                                        // 4658 postgresSink
	{Rule: 345, Edges: []Edge{{Kind: Step, Target: 4658}, {Kind: Step, Target: 4660}}},                                                         // 4659 postgresSink
	{Rule: 345, Edges: []Edge{{Kind: Step, Target: 4661}}},                                                                                     // 4660 postgresSink
	{Rule: 345, Edges: []Edge{{Kind: Call, Target: 4663, Callee: 349}}},                                                                        // 4661 postgresSink
	{Rule: 345, Edges: []Edge{{Kind: Step, Target: 4656}, {Kind: Step, Target: 4663}}},                                                         // 4662 postgresSink
	{Rule: 345, Edges: []Edge{{Kind: Step, Target: 4665}}},                                                                                     // 4663 postgresSink
	{Rule: 345, Edges: []Edge{{Kind: Call, Target: 4666, Callee: 359}}},                                                                        // 4664 postgresSink
	{Rule: 345, Edges: []Edge{{Kind: Step, Target: 4664}, {Kind: Step, Target: 4666}}},                                                         // 4665 postgresSink
	{Rule: 345, Edges: []Edge{{Kind: Step, Target: 691}}},                                                                                      // 4666 postgresSink
	{Rule: 346, Edges: []Edge{{Kind: Accept, Target: 4668, Set: 157}}},                                                                         // 4667 mysqlSink
	{Rule: 346, Edges: []Edge{{Kind: Call, Target: 4669, Callee: 384}}},                                                                        // 4668 mysqlSink
	{Rule: 346, Edges: []Edge{{Kind: Accept, Target: 4670, Set: 385}}},                                                                         // 4669 mysqlSink
	{Rule: 346, Edges: []Edge{{Kind: Accept, Target: 4671, Set: 29}}},                                                                          // 4670 mysqlSink
	{Rule: 346, Edges: []Edge{{Kind: Accept, Target: 4672, Set: 386}}},                                                                         // 4671 mysqlSink
	{Rule: 346, Edges: []Edge{{Kind: Call, Target: 4674, Callee: 168}}},                                                                        // 4672 mysqlSink
	{Rule: 346, Edges: []Edge{{Kind: Call, Target: 4675, Callee: 356}}},                                                                        // 4673 mysqlSink
	{Rule: 346, Edges: []Edge{{Kind: Step, Target: 4673}, {Kind: Step, Target: 4675}}},                                                         // 4674 mysqlSink
	{Rule: 346, Edges: []Edge{{Kind: Step, Target: 4679}}},                                                                                     // 4675 mysqlSink
	{Rule: 346, Edges: []Edge{{Kind: Accept, Target: 4677, Set: 33}}},                                                                          // 4676 mysqlSink
	{Rule: 346, Edges: []Edge{{Kind: Accept, Target: 4678, Set: 387}}},                                                                         // 4677 mysqlSink
	{Rule: 346, Edges: []Edge{{Kind: Call, Target: 4680, Callee: 349}}},                                                                        // 4678 mysqlSink
	{Rule: 346, Edges: []Edge{{Kind: Step, Target: 4676}, {Kind: Step, Target: 4680}}},                                                         // 4679 mysqlSink
	{Rule: 346, Edges: []Edge{{Kind: Step, Target: 4682}}},                                                                                     // 4680 mysqlSink
	{Rule: 346, Edges: []Edge{{Kind: Call, Target: 4683, Callee: 359}}},                                                                        // 4681 mysqlSink
	{Rule: 346, Edges: []Edge{{Kind: Step, Target: 4681}, {Kind: Step, Target: 4683}}},                                                         // 4682 mysqlSink
	{Rule: 346, Edges: []Edge{{Kind: Step, Target: 693}}},                                                                                      // 4683 mysqlSink
	{Rule: 347, Edges: []Edge{{Kind: Accept, Target: 4685, Set: 158}}},                                                                         // 4684 mongodbSink
	{Rule: 347, Edges: []Edge{{Kind: Call, Target: 4686, Callee: 384}}},                                                                        // 4685 mongodbSink
	{Rule: 347, Edges: []Edge{{Kind: Accept, Target: 4687, Set: 385}}},                                                                         // 4686 mongodbSink
	{Rule: 347, Edges: []Edge{{Kind: Accept, Target: 4688, Set: 29}}},                                                                          // 4687 mongodbSink
	{Rule: 347, Edges: []Edge{{Kind: Accept, Target: 4689, Set: 388}}},                                                                         // 4688 mongodbSink
	{Rule: 347, Edges: []Edge{{Kind: Call, Target: 4691, Callee: 168}}},                                                                        // 4689 mongodbSink
	{Rule: 347, Edges: []Edge{{Kind: Call, Target: 4692, Callee: 356}}},                                                                        // 4690 mongodbSink
	{Rule: 347, Edges: []Edge{{Kind: Step, Target: 4690}, {Kind: Step, Target: 4692}}},                                                         // 4691 mongodbSink
	{Rule: 347, Edges: []Edge{{Kind: Step, Target: 4698}}},                                                                                     // 4692 mongodbSink
	{Rule: 347, Edges: []Edge{{Kind: Accept, Target: 4694, Set: 33}}},                                                                          // 4693 mongodbSink
	{Rule: 347, Edges: []Edge{{Kind: Accept, Target: 4695, Set: 387}}},                                                                         // 4694 mongodbSink
	{Rule: 347, Edges: []Edge{{Kind: Call, Target: 4696, Callee: 358}}},                                                                        // 4695 mongodbSink
	{Rule: 347, Edges: []Edge{{Kind: Call, Target: 4697, Callee: 349}}},                                                                        // 4696 mongodbSink
	{Rule: 347, Edges: []Edge{{Kind: Step, Target: 4699}}},                                                                                     // 4697 mongodbSink
	{Rule: 347, Edges: []Edge{{Kind: Step, Target: 4693}, {Kind: Step, Target: 4699}}},                                                         // 4698 mongodbSink
	{Rule: 347, Edges: []Edge{{Kind: Step, Target: 4701}}},                                                                                     // 4699 mongodbSink
	{Rule: 347, Edges: []Edge{{Kind: Call, Target: 4702, Callee: 359}}},                                                                        // 4700 mongodbSink
	{Rule: 347, Edges: []Edge{{Kind: Step, Target: 4700}, {Kind: Step, Target: 4702}}},                                                         // 4701 mongodbSink
	{Rule: 347, Edges: []Edge{{Kind: Step, Target: 695}}},                                                                                      // 4702 mongodbSink
	{Rule: 348, Edges: []Edge{{Kind: Accept, Target: 4704, Set: 389}}},                                                                         // 4703 icebergSink
	{Rule: 348, Edges: []Edge{{Kind: Accept, Target: 4705, Set: 33}}},                                                                          // 4704 icebergSink
	{Rule: 348, Edges: []Edge{{Kind: Accept, Target: 4706, Set: 390}}},                                                                         // 4705 icebergSink
	{Rule: 348, Edges: []Edge{{Kind: Call, Target: 4707, Callee: 384}}},                                                                        // 4706 icebergSink
	{Rule: 348, Edges: []Edge{{Kind: Accept, Target: 4708, Set: 386}}},                                                                         // 4707 icebergSink
	{Rule: 348, Edges: []Edge{{Kind: Call, Target: 4710, Callee: 168}}},                                                                        // 4708 icebergSink
	{Rule: 348, Edges: []Edge{{Kind: Call, Target: 4711, Callee: 356}}},                                                                        // 4709 icebergSink
	{Rule: 348, Edges: []Edge{{Kind: Step, Target: 4709}, {Kind: Step, Target: 4711}}},                                                         // 4710 icebergSink
	{Rule: 348, Edges: []Edge{{Kind: Step, Target: 4712}}},                                                                                     // 4711 icebergSink
	{Rule: 348, Edges: []Edge{{Kind: Accept, Target: 4713, Set: 391}}},                                                                         // 4712 icebergSink
	{Rule: 348, Edges: []Edge{{Kind: Accept, Target: 4714, Set: 21}}},                                                                          // 4713 icebergSink
	{Rule: 348, Edges: []Edge{{Kind: Accept, Target: 4715, Set: 392}}},                                                                         // 4714 icebergSink
	{Rule: 348, Edges: []Edge{{Kind: Call, Target: 4716, Callee: 384}}},                                                                        // 4715 icebergSink
	{Rule: 348, Edges: []Edge{{Kind: Call, Target: 4717, Callee: 360}}},                                                                        // 4716 icebergSink
	{Rule: 348, Edges: []Edge{{Kind: Step, Target: 697}}},                                                                                      // 4717 icebergSink
	{Rule: 349, Edges: []Edge{{Kind: Accept, Target: 4729, Set: 393}}},                                                                         // 4718 conflictAction
	{Rule: 349, Edges: []Edge{{Kind: Accept, Target: 4730, Set: 394}}},                                                                         // 4719 conflictAction
	{Rule: 349, Edges: []Edge{{Kind: Accept, Target: 4724, Set: 395}}},                                                                         // 4720 conflictAction
	{Rule: 349, Edges: []Edge{{Kind: Accept, Target: 4722, Set: 248}}},                                                                         // 4721 conflictAction
	{Rule: 349, Edges: []Edge{{Kind: Accept, Target: 4723, Set: 396}}},                                                                         // 4722 conflictAction
	{Rule: 349, Edges: []Edge{{Kind: Accept, Target: 4725, Set: 21}}},                                                                          // 4723 conflictAction
	{Rule: 349, Edges: []Edge{{Kind: Step, Target: 4721}, {Kind: Step, Target: 4725}}},                                                         // 4724 conflictAction
	{Rule: 349, Edges: []Edge{{Kind: Step, Target: 4727}}},                                                                                     // 4725 conflictAction
	{Rule: 349, Edges: []Edge{{Kind: Call, Target: 4728, Callee: 350}}},                                                                        // 4726 conflictAction
	{Rule: 349, Edges: []Edge{{Kind: Step, Target: 4726}, {Kind: Step, Target: 4728}}},                                                         // 4727 conflictAction
	{Rule: 349, Edges: []Edge{{Kind: Step, Target: 4730}}},                                                                                     // 4728 conflictAction
	{Rule: 349, Edges: []Edge{{Kind: Step, Target: 4719}, {Kind: Step, Target: 4720}}},                                                         // 4729 conflictAction
	{Rule: 349, Edges: []Edge{{Kind: Step, Target: 699}}},                                                                                      // 4730 conflictAction
	{Rule: 350, Edges: []Edge{{Kind: Accept, Target: 4732, Set: 232}}},                                                                         // 4731 conflictDelete
	{Rule: 350, Edges: []Edge{{Kind: Accept, Target: 4733, Set: 175}}},                                                                         // 4732 conflictDelete
	{Rule: 350, Edges: []Edge{{Kind: Accept, Target: 4734, Set: 253}}},                                                                         // 4733 conflictDelete
	{Rule: 350, Edges: []Edge{{Kind: Call, Target: 4735, Callee: 138}}},                                                                        // 4734 conflictDelete
	{Rule: 350, Edges: []Edge{{Kind: Step, Target: 701}}},                                                                                      // 4735 conflictDelete
	{Rule: 351, Edges: []Edge{{Kind: Accept, Target: 4737, Set: 397}}},                                                                         // 4736 parquetSink
	{Rule: 351, Edges: []Edge{{Kind: Call, Target: 4739, Callee: 353}}},                                                                        // 4737 parquetSink
	{Rule: 351, Edges: []Edge{{Kind: Call, Target: 4740, Callee: 356}}},                                                                        // 4738 parquetSink
	{Rule: 351, Edges: []Edge{{Kind: Step, Target: 4738}, {Kind: Step, Target: 4740}}},                                                         // 4739 parquetSink
	{Rule: 351, Edges: []Edge{{Kind: Step, Target: 4742}}},                                                                                     // 4740 parquetSink
	{Rule: 351, Edges: []Edge{{Kind: Call, Target: 4743, Callee: 354}}},                                                                        // 4741 parquetSink
	{Rule: 351, Edges: []Edge{{Kind: Step, Target: 4741}, {Kind: Step, Target: 4743}}},                                                         // 4742 parquetSink
	{Rule: 351, Edges: []Edge{{Kind: Step, Target: 4745}}},                                                                                     // 4743 parquetSink
	{Rule: 351, Edges: []Edge{{Kind: Call, Target: 4746, Callee: 355}}},                                                                        // 4744 parquetSink
	{Rule: 351, Edges: []Edge{{Kind: Step, Target: 4744}, {Kind: Step, Target: 4746}}},                                                         // 4745 parquetSink
	{Rule: 351, Edges: []Edge{{Kind: Step, Target: 4747}}},                                                                                     // 4746 parquetSink
	{Rule: 351, Edges: []Edge{{Kind: Call, Target: 4748, Callee: 360}}},                                                                        // 4747 parquetSink
	{Rule: 351, Edges: []Edge{{Kind: Step, Target: 703}}},                                                                                      // 4748 parquetSink
	{Rule: 352, Edges: []Edge{{Kind: Accept, Target: 4750, Set: 398}}},                                                                         // 4749 linesSink
	{Rule: 352, Edges: []Edge{{Kind: Call, Target: 4752, Callee: 353}}},                                                                        // 4750 linesSink
	{Rule: 352, Edges: []Edge{{Kind: Call, Target: 4753, Callee: 354}}},                                                                        // 4751 linesSink
	{Rule: 352, Edges: []Edge{{Kind: Step, Target: 4751}, {Kind: Step, Target: 4753}}},                                                         // 4752 linesSink
	{Rule: 352, Edges: []Edge{{Kind: Step, Target: 4755}}},                                                                                     // 4753 linesSink
	{Rule: 352, Edges: []Edge{{Kind: Call, Target: 4756, Callee: 355}}},                                                                        // 4754 linesSink
	{Rule: 352, Edges: []Edge{{Kind: Step, Target: 4754}, {Kind: Step, Target: 4756}}},                                                         // 4755 linesSink
	{Rule: 352, Edges: []Edge{{Kind: Step, Target: 4757}}},                                                                                     // 4756 linesSink
	{Rule: 352, Edges: []Edge{{Kind: Call, Target: 4760, Callee: 360}}},                                                                        // 4757 linesSink
	{Rule: 352, Edges: []Edge{{Kind: Accept, Target: 4759, Set: 61}}},                                                                          // 4758 linesSink
	{Rule: 352, Edges: []Edge{{Kind: Call, Target: 4761, Callee: 363}}},                                                                        // 4759 linesSink
	{Rule: 352, Edges: []Edge{{Kind: Step, Target: 4758}, {Kind: Step, Target: 4761}}},                                                         // 4760 linesSink
	{Rule: 352, Edges: []Edge{{Kind: Step, Target: 705}}},                                                                                      // 4761 linesSink
	{Rule: 353, Edges: []Edge{{Kind: Accept, Target: 4763, Set: 33}}},                                                                          // 4762 objectPlace
	{Rule: 353, Edges: []Edge{{Kind: Accept, Target: 4764, Set: 399}}},                                                                         // 4763 objectPlace
	{Rule: 353, Edges: []Edge{{Kind: Call, Target: 4765, Callee: 384}}},                                                                        // 4764 objectPlace
	{Rule: 353, Edges: []Edge{{Kind: Accept, Target: 4766, Set: 391}}},                                                                         // 4765 objectPlace
	{Rule: 353, Edges: []Edge{{Kind: Accept, Target: 4767, Set: 21}}},                                                                          // 4766 objectPlace
	{Rule: 353, Edges: []Edge{{Kind: Step, Target: 707}}},                                                                                      // 4767 objectPlace
	{Rule: 354, Edges: []Edge{{Kind: Accept, Target: 4769, Set: 380}}},                                                                         // 4768 partitionBy
	{Rule: 354, Edges: []Edge{{Kind: Accept, Target: 4770, Set: 139}}},                                                                         // 4769 partitionBy
	{Rule: 354, Edges: []Edge{{Kind: Accept, Target: 4771, Set: 267}}},                                                                         // 4770 partitionBy
	{Rule: 354, Edges: []Edge{{Kind: Call, Target: 4776, Callee: 357}}},                                                                        // 4771 partitionBy
	{Rule: 354, Edges: []Edge{{Kind: Accept, Target: 4773, Set: 42}}},                                                                          // 4772 partitionBy
	{Rule: 354, Edges: []Edge{{Kind: Call, Target: 4775, Callee: 357}}},                                                                        // 4773 partitionBy
	{Rule: 354, Edges: []Edge{{Kind: Step, Target: 4772}}},                                                                                     // 4774 partitionBy
	{Rule: 354, Edges: []Edge{{Kind: Step, Target: 4778}}},                                                                                     // 4775 partitionBy
	{Rule: 354, Edges: []Edge{{Kind: Step, Target: 4774}, {Kind: Step, Target: 4777}}},                                                         // 4776 partitionBy
	{Rule: 354, Edges: []Edge{{Kind: Step, Target: 4780}}},                                                                                     // 4777 partitionBy
	{Rule: 354, Edges: []Edge{{Kind: Step, Target: 4776}}},                                                                                     // 4778 partitionBy
	{Rule: 354, Edges: []Edge{{Kind: Accept, Target: 4781, Set: 42}}},                                                                          // 4779 partitionBy
	{Rule: 354, Edges: []Edge{{Kind: Step, Target: 4779}, {Kind: Step, Target: 4781}}},                                                         // 4780 partitionBy
	{Rule: 354, Edges: []Edge{{Kind: Step, Target: 4782}}},                                                                                     // 4781 partitionBy
	{Rule: 354, Edges: []Edge{{Kind: Accept, Target: 4783, Set: 268}}},                                                                         // 4782 partitionBy
	{Rule: 354, Edges: []Edge{{Kind: Step, Target: 709}}},                                                                                      // 4783 partitionBy
	{Rule: 355, Edges: []Edge{{Kind: Accept, Target: 4785, Set: 400}}},                                                                         // 4784 compression
	{Rule: 355, Edges: []Edge{{Kind: Accept, Target: 4786, Set: 401}}},                                                                         // 4785 compression
	{Rule: 355, Edges: []Edge{{Kind: Step, Target: 711}}},                                                                                      // 4786 compression
	{Rule: 356, Edges: []Edge{{Kind: Accept, Target: 4788, Set: 340}}},                                                                         // 4787 valuesMap
	{Rule: 356, Edges: []Edge{{Kind: Accept, Target: 4789, Set: 267}}},                                                                         // 4788 valuesMap
	{Rule: 356, Edges: []Edge{{Kind: Call, Target: 4794, Callee: 357}}},                                                                        // 4789 valuesMap
	{Rule: 356, Edges: []Edge{{Kind: Accept, Target: 4791, Set: 42}}},                                                                          // 4790 valuesMap
	{Rule: 356, Edges: []Edge{{Kind: Call, Target: 4793, Callee: 357}}},                                                                        // 4791 valuesMap
	{Rule: 356, Edges: []Edge{{Kind: Step, Target: 4790}}},                                                                                     // 4792 valuesMap
	{Rule: 356, Edges: []Edge{{Kind: Step, Target: 4796}}},                                                                                     // 4793 valuesMap
	{Rule: 356, Edges: []Edge{{Kind: Step, Target: 4792}, {Kind: Step, Target: 4795}}},                                                         // 4794 valuesMap
	{Rule: 356, Edges: []Edge{{Kind: Step, Target: 4798}}},                                                                                     // 4795 valuesMap
	{Rule: 356, Edges: []Edge{{Kind: Step, Target: 4794}}},                                                                                     // 4796 valuesMap
	{Rule: 356, Edges: []Edge{{Kind: Accept, Target: 4799, Set: 42}}},                                                                          // 4797 valuesMap
	{Rule: 356, Edges: []Edge{{Kind: Step, Target: 4797}, {Kind: Step, Target: 4799}}},                                                         // 4798 valuesMap
	{Rule: 356, Edges: []Edge{{Kind: Step, Target: 4800}}},                                                                                     // 4799 valuesMap
	{Rule: 356, Edges: []Edge{{Kind: Accept, Target: 4801, Set: 268}}},                                                                         // 4800 valuesMap
	{Rule: 356, Edges: []Edge{{Kind: Step, Target: 713}}},                                                                                      // 4801 valuesMap
	{Rule: 357, Edges: []Edge{{Kind: Accept, Target: 4803, Set: 21}}},                                                                          // 4802 valueItem
	{Rule: 357, Edges: []Edge{{Kind: Accept, Target: 4804, Set: 201}}},                                                                         // 4803 valueItem
	{Rule: 357, Edges: []Edge{{Kind: Call, Target: 4805, Callee: 138}}},                                                                        // 4804 valueItem
	{Rule: 357, Edges: []Edge{{Kind: Step, Target: 715}}},                                                                                      // 4805 valueItem
	{Rule: 358, Edges: []Edge{{Kind: Accept, Target: 4807, Set: 41}}},                                                                          // 4806 conflictTarget
	{Rule: 358, Edges: []Edge{{Kind: Accept, Target: 4812, Set: 21}}},                                                                          // 4807 conflictTarget
	{Rule: 358, Edges: []Edge{{Kind: Accept, Target: 4809, Set: 42}}},                                                                          // 4808 conflictTarget
	{Rule: 358, Edges: []Edge{{Kind: Accept, Target: 4811, Set: 21}}},                                                                          // 4809 conflictTarget
	{Rule: 358, Edges: []Edge{{Kind: Step, Target: 4808}}},                                                                                     // 4810 conflictTarget
	{Rule: 358, Edges: []Edge{{Kind: Step, Target: 4814}}},                                                                                     // 4811 conflictTarget
	{Rule: 358, Edges: []Edge{{Kind: Step, Target: 4810}, {Kind: Step, Target: 4813}}},                                                         // 4812 conflictTarget
	{Rule: 358, Edges: []Edge{{Kind: Step, Target: 4816}}},                                                                                     // 4813 conflictTarget
	{Rule: 358, Edges: []Edge{{Kind: Step, Target: 4812}}},                                                                                     // 4814 conflictTarget
	{Rule: 358, Edges: []Edge{{Kind: Accept, Target: 4817, Set: 42}}},                                                                          // 4815 conflictTarget
	{Rule: 358, Edges: []Edge{{Kind: Step, Target: 4815}, {Kind: Step, Target: 4817}}},                                                         // 4816 conflictTarget
	{Rule: 358, Edges: []Edge{{Kind: Step, Target: 4818}}},                                                                                     // 4817 conflictTarget
	{Rule: 358, Edges: []Edge{{Kind: Accept, Target: 4819, Set: 43}}},                                                                          // 4818 conflictTarget
	{Rule: 358, Edges: []Edge{{Kind: Step, Target: 717}}},                                                                                      // 4819 conflictTarget
	{Rule: 359, Edges: []Edge{{Kind: Accept, Target: 4821, Set: 6}}},                                                                           // 4820 maxBatch
	{Rule: 359, Edges: []Edge{{Kind: Accept, Target: 4822, Set: 86}}},                                                                          // 4821 maxBatch
	{Rule: 359, Edges: []Edge{{Kind: Accept, Target: 4823, Set: 173}}},                                                                         // 4822 maxBatch
	{Rule: 359, Edges: []Edge{{Kind: Call, Target: 4824, Callee: 162}}},                                                                        // 4823 maxBatch
	{Rule: 359, Edges: []Edge{{Kind: Step, Target: 719}}},                                                                                      // 4824 maxBatch
	{Rule: 360, Edges: []Edge{{Kind: Accept, Target: 4826, Set: 219}}},                                                                         // 4825 commitPolicy
	{Rule: 360, Edges: []Edge{{Kind: Accept, Target: 4827, Set: 284}}},                                                                         // 4826 commitPolicy
	{Rule: 360, Edges: []Edge{{Kind: Call, Target: 4828, Callee: 164}}},                                                                        // 4827 commitPolicy
	{Rule: 360, Edges: []Edge{{Kind: Accept, Target: 4829, Set: 86}}},                                                                          // 4828 commitPolicy
	{Rule: 360, Edges: []Edge{{Kind: Accept, Target: 4830, Set: 270}}},                                                                         // 4829 commitPolicy
	{Rule: 360, Edges: []Edge{{Kind: Call, Target: 4831, Callee: 166}}},                                                                        // 4830 commitPolicy
	{Rule: 360, Edges: []Edge{{Kind: Step, Target: 721}}},                                                                                      // 4831 commitPolicy
	{Rule: 361, Edges: []Edge{{Kind: Accept, Target: 4833, Set: 110}}},                                                                         // 4832 httpSink
	{Rule: 361, Edges: []Edge{{Kind: Call, Target: 4835, Callee: 384}}},                                                                        // 4833 httpSink
	{Rule: 361, Edges: []Edge{{Kind: Call, Target: 4836, Callee: 362}}},                                                                        // 4834 httpSink
	{Rule: 361, Edges: []Edge{{Kind: Step, Target: 4834}, {Kind: Step, Target: 4836}}},                                                         // 4835 httpSink
	{Rule: 361, Edges: []Edge{{Kind: Step, Target: 4837}}},                                                                                     // 4836 httpSink
	{Rule: 361, Edges: []Edge{{Kind: Accept, Target: 4838, Set: 63}}},                                                                          // 4837 httpSink
	{Rule: 361, Edges: []Edge{{Kind: Call, Target: 4841, Callee: 138}}},                                                                        // 4838 httpSink
	{Rule: 361, Edges: []Edge{{Kind: Accept, Target: 4840, Set: 61}}},                                                                          // 4839 httpSink
	{Rule: 361, Edges: []Edge{{Kind: Call, Target: 4842, Callee: 363}}},                                                                        // 4840 httpSink
	{Rule: 361, Edges: []Edge{{Kind: Step, Target: 4839}, {Kind: Step, Target: 4842}}},                                                         // 4841 httpSink
	{Rule: 361, Edges: []Edge{{Kind: Step, Target: 723}}},                                                                                      // 4842 httpSink
	{Rule: 362, Edges: []Edge{{Kind: Accept, Target: 4844, Set: 402}}},                                                                         // 4843 method
	{Rule: 362, Edges: []Edge{{Kind: Call, Target: 4845, Callee: 138}}},                                                                        // 4844 method
	{Rule: 362, Edges: []Edge{{Kind: Step, Target: 725}}},                                                                                      // 4845 method
	{Rule: 363, Edges: []Edge{{Kind: Accept, Target: 4848, Set: 288}}},                                                                         // 4846 requestMode
	{Rule: 363, Edges: []Edge{{Kind: Call, Target: 4849, Callee: 196}}},                                                                        // 4847 requestMode
	{Rule: 363, Edges: []Edge{{Kind: Step, Target: 4847}, {Kind: Step, Target: 4849}}},                                                         // 4848 requestMode
	{Rule: 363, Edges: []Edge{{Kind: Step, Target: 727}}},                                                                                      // 4849 requestMode
	{Rule: 364, Edges: []Edge{{Kind: Accept, Target: 4851, Set: 107}}},                                                                         // 4850 clientSink
	{Rule: 364, Edges: []Edge{{Kind: Accept, Target: 4852, Set: 40}}},                                                                          // 4851 clientSink
	{Rule: 364, Edges: []Edge{{Kind: Call, Target: 4854, Callee: 378}}},                                                                        // 4852 clientSink
	{Rule: 364, Edges: []Edge{{Kind: Call, Target: 4855, Callee: 303}}},                                                                        // 4853 clientSink
	{Rule: 364, Edges: []Edge{{Kind: Step, Target: 4853}, {Kind: Step, Target: 4855}}},                                                         // 4854 clientSink
	{Rule: 364, Edges: []Edge{{Kind: Step, Target: 4858}}},                                                                                     // 4855 clientSink
	{Rule: 364, Edges: []Edge{{Kind: Accept, Target: 4857, Set: 61}}},                                                                          // 4856 clientSink
	{Rule: 364, Edges: []Edge{{Kind: Call, Target: 4859, Callee: 339}}},                                                                        // 4857 clientSink
	{Rule: 364, Edges: []Edge{{Kind: Step, Target: 4856}, {Kind: Step, Target: 4859}}},                                                         // 4858 clientSink
	{Rule: 364, Edges: []Edge{{Kind: Step, Target: 729}}},                                                                                      // 4859 clientSink
	{Rule: 365, Edges: []Edge{{Kind: Accept, Target: 4861, Set: 173}}},                                                                         // 4860 clientBatch
	{Rule: 365, Edges: []Edge{{Kind: Accept, Target: 4862, Set: 86}}},                                                                          // 4861 clientBatch
	{Rule: 365, Edges: []Edge{{Kind: Accept, Target: 4863, Set: 313}}},                                                                         // 4862 clientBatch
	{Rule: 365, Edges: []Edge{{Kind: Call, Target: 4864, Callee: 162}}},                                                                        // 4863 clientBatch
	{Rule: 365, Edges: []Edge{{Kind: Accept, Target: 4865, Set: 86}}},                                                                          // 4864 clientBatch
	{Rule: 365, Edges: []Edge{{Kind: Accept, Target: 4866, Set: 270}}},                                                                         // 4865 clientBatch
	{Rule: 365, Edges: []Edge{{Kind: Call, Target: 4867, Callee: 166}}},                                                                        // 4866 clientBatch
	{Rule: 365, Edges: []Edge{{Kind: Step, Target: 731}}},                                                                                      // 4867 clientBatch
	{Rule: 366, Edges: []Edge{{Kind: Accept, Target: 4869, Set: 180}}},                                                                         // 4868 alterEmitter
	{Rule: 366, Edges: []Edge{{Kind: Call, Target: 4870, Callee: 401}}},                                                                        // 4869 alterEmitter
	{Rule: 366, Edges: []Edge{{Kind: Call, Target: 4875, Callee: 367}}},                                                                        // 4870 alterEmitter
	{Rule: 366, Edges: []Edge{{Kind: Accept, Target: 4872, Set: 42}}},                                                                          // 4871 alterEmitter
	{Rule: 366, Edges: []Edge{{Kind: Call, Target: 4874, Callee: 367}}},                                                                        // 4872 alterEmitter
	{Rule: 366, Edges: []Edge{{Kind: Step, Target: 4871}}},                                                                                     // 4873 alterEmitter
	{Rule: 366, Edges: []Edge{{Kind: Step, Target: 4877}}},                                                                                     // 4874 alterEmitter
	{Rule: 366, Edges: []Edge{{Kind: Step, Target: 4873}, {Kind: Step, Target: 4876}}},                                                         // 4875 alterEmitter
	{Rule: 366, Edges: []Edge{{Kind: Step, Target: 4879}}},                                                                                     // 4876 alterEmitter
	{Rule: 366, Edges: []Edge{{Kind: Step, Target: 4875}}},                                                                                     // 4877 alterEmitter
	{Rule: 366, Edges: []Edge{{Kind: Accept, Target: 4880, Set: 403}}},                                                                         // 4878 alterEmitter
	{Rule: 366, Edges: []Edge{{Kind: Step, Target: 4878}, {Kind: Step, Target: 4880}}},                                                         // 4879 alterEmitter
	{Rule: 366, Edges: []Edge{{Kind: Step, Target: 733}}},                                                                                      // 4880 alterEmitter
	{Rule: 367, Edges: []Edge{{Kind: Call, Target: 4911, Callee: 218}}},                                                                        // 4881 emitterOperation
	{Rule: 367, Edges: []Edge{{Kind: Accept, Target: 4883, Set: 16}}},                                                                          // 4882 emitterOperation
	{Rule: 367, Edges: []Edge{{Kind: Accept, Target: 4892, Set: 29}}},                                                                          // 4883 emitterOperation
	{Rule: 367, Edges: []Edge{{Kind: Call, Target: 4893, Callee: 323}}},                                                                        // 4884 emitterOperation
	{Rule: 367, Edges: []Edge{{Kind: Call, Target: 4888, Callee: 343}}},                                                                        // 4885 emitterOperation
	{Rule: 367, Edges: []Edge{{Kind: Accept, Target: 4887, Set: 61}}},                                                                          // 4886 emitterOperation
	{Rule: 367, Edges: []Edge{{Kind: Call, Target: 4889, Callee: 363}}},                                                                        // 4887 emitterOperation
	{Rule: 367, Edges: []Edge{{Kind: Step, Target: 4886}, {Kind: Step, Target: 4889}}},                                                         // 4888 emitterOperation
	{Rule: 367, Edges: []Edge{{Kind: Step, Target: 4893}}},                                                                                     // 4889 emitterOperation
	{Rule: 367, Edges: []Edge{{Kind: Call, Target: 4893, Callee: 361}}},                                                                        // 4890 emitterOperation
	{Rule: 367, Edges: []Edge{{Kind: Call, Target: 4893, Callee: 364}}},                                                                        // 4891 emitterOperation
	{Rule: 367, Edges: []Edge{{Kind: Step, Target: 4884}, {Kind: Step, Target: 4885}, {Kind: Step, Target: 4890}, {Kind: Step, Target: 4891}}}, // 4892 emitterOperation
	{Rule: 367, Edges: []Edge{{Kind: Step, Target: 4911}}},                                                                                     // 4893 emitterOperation
	{Rule: 367, Edges: []Edge{{Kind: Accept, Target: 4895, Set: 16}}},                                                                          // 4894 emitterOperation
	{Rule: 367, Edges: []Edge{{Kind: Accept, Target: 4896, Set: 61}}},                                                                          // 4895 emitterOperation
	{Rule: 367, Edges: []Edge{{Kind: Call, Target: 4911, Callee: 368}}},                                                                        // 4896 emitterOperation
	{Rule: 367, Edges: []Edge{{Kind: Accept, Target: 4898, Set: 16}}},                                                                          // 4897 emitterOperation
	{Rule: 367, Edges: []Edge{{Kind: Accept, Target: 4899, Set: 107}}},                                                                         // 4898 emitterOperation
	{Rule: 367, Edges: []Edge{{Kind: Call, Target: 4911, Callee: 384}}},                                                                        // 4899 emitterOperation
	{Rule: 367, Edges: []Edge{{Kind: Accept, Target: 4901, Set: 16}}},                                                                          // 4900 emitterOperation
	{Rule: 367, Edges: []Edge{{Kind: Accept, Target: 4902, Set: 88}}},                                                                          // 4901 emitterOperation
	{Rule: 367, Edges: []Edge{{Kind: Accept, Target: 4903, Set: 73}}},                                                                          // 4902 emitterOperation
	{Rule: 367, Edges: []Edge{{Kind: Call, Target: 4911, Callee: 382}}},                                                                        // 4903 emitterOperation
	{Rule: 367, Edges: []Edge{{Kind: Accept, Target: 4905, Set: 53}}},                                                                          // 4904 emitterOperation
	{Rule: 367, Edges: []Edge{{Kind: Accept, Target: 4911, Set: 88}}},                                                                          // 4905 emitterOperation
	{Rule: 367, Edges: []Edge{{Kind: Accept, Target: 4907, Set: 16}}},                                                                          // 4906 emitterOperation
	{Rule: 367, Edges: []Edge{{Kind: Call, Target: 4911, Callee: 195}}},                                                                        // 4907 emitterOperation
	{Rule: 367, Edges: []Edge{{Kind: Accept, Target: 4909, Set: 16}}},                                                                          // 4908 emitterOperation
	{Rule: 367, Edges: []Edge{{Kind: Call, Target: 4911, Callee: 360}}},                                                                        // 4909 emitterOperation
	{Rule: 367, Edges: []Edge{{Kind: Step, Target: 4881}, {Kind: Step, Target: 4882}, {Kind: Step, Target: 4894}, {Kind: Step, Target: 4897}, {Kind: Step, Target: 4900}, {Kind: Step, Target: 4904}, {Kind: Step, Target: 4906}, {Kind: Step, Target: 4908}}}, // 4910 emitterOperation
	{Rule: 367, Edges: []Edge{{Kind: Step, Target: 735}}},                                                                                      // 4911 emitterOperation
	{Rule: 368, Edges: []Edge{{Kind: Call, Target: 4918, Callee: 340}}},                                                                        // 4912 anySinkMode
	{Rule: 368, Edges: []Edge{{Kind: Call, Target: 4918, Callee: 341}}},                                                                        // 4913 anySinkMode
	{Rule: 368, Edges: []Edge{{Kind: Accept, Target: 4915, Set: 357}}},                                                                         // 4914 anySinkMode
	{Rule: 368, Edges: []Edge{{Kind: Call, Target: 4918, Callee: 339}}},                                                                        // 4915 anySinkMode
	{Rule: 368, Edges: []Edge{{Kind: Call, Target: 4918, Callee: 334}}},                                                                        // 4916 anySinkMode
	{Rule: 368, Edges: []Edge{{Kind: Step, Target: 4912}, {Kind: Step, Target: 4913}, {Kind: Step, Target: 4914}, {Kind: Step, Target: 4916}}}, // 4917 anySinkMode
	{Rule: 368, Edges: []Edge{{Kind: Step, Target: 737}}},                                                                                      // 4918 anySinkMode
	{Rule: 369, Edges: []Edge{{Kind: Refuse, Target: 4920, Set: 404}}},                                                                         // 4919 word
	{Rule: 369, Edges: []Edge{{Kind: Step, Target: 739}}},                                                                                      // 4920 word
	{Rule: 370, Edges: []Edge{{Kind: Refuse, Target: 4922, Set: 404}}},                                                                         // 4921 name
	{Rule: 370, Edges: []Edge{{Kind: Step, Target: 741}}},                                                                                      // 4922 name
	{Rule: 371, Edges: []Edge{{Kind: Refuse, Target: 4924, Set: 405}}},                                                                         // 4923 relayName
	{Rule: 371, Edges: []Edge{{Kind: Step, Target: 743}}},                                                                                      // 4924 relayName
	{Rule: 372, Edges: []Edge{{Kind: Refuse, Target: 4926, Set: 406}}},                                                                         // 4925 ident
	{Rule: 372, Edges: []Edge{{Kind: Step, Target: 745}}},                                                                                      // 4926 ident
	{Rule: 373, Edges: []Edge{{Kind: Refuse, Target: 4928, Set: 407}}},                                                                         // 4927 instantWord
	{Rule: 373, Edges: []Edge{{Kind: Step, Target: 747}}},                                                                                      // 4928 instantWord
	{Rule: 374, Edges: []Edge{{Kind: Call, Target: 4930, Callee: 370}}},                                                                        // 4929 freshName
	{Rule: 374, Edges: []Edge{{Kind: Step, Target: 749}}},                                                                                      // 4930 freshName
	{Rule: 375, Edges: []Edge{{Kind: Call, Target: 4932, Callee: 371}}},                                                                        // 4931 freshRelay
	{Rule: 375, Edges: []Edge{{Kind: Step, Target: 751}}},                                                                                      // 4932 freshRelay
	{Rule: 376, Edges: []Edge{{Kind: Call, Target: 4934, Callee: 370}}},                                                                        // 4933 freshField
	{Rule: 376, Edges: []Edge{{Kind: Step, Target: 753}}},                                                                                      // 4934 freshField
	{Rule: 377, Edges: []Edge{{Kind: Call, Target: 4936, Callee: 370}}},                                                                        // 4935 field
	{Rule: 377, Edges: []Edge{{Kind: Step, Target: 755}}},                                                                                      // 4936 field
	{Rule: 378, Edges: []Edge{{Kind: Call, Target: 4938, Callee: 370}}},                                                                        // 4937 schemaRef
	{Rule: 378, Edges: []Edge{{Kind: Step, Target: 757}}},                                                                                      // 4938 schemaRef
	{Rule: 379, Edges: []Edge{{Kind: Call, Target: 4940, Callee: 370}}},                                                                        // 4939 jsonWireSchemaRef
	{Rule: 379, Edges: []Edge{{Kind: Step, Target: 759}}},                                                                                      // 4940 jsonWireSchemaRef
	{Rule: 380, Edges: []Edge{{Kind: Call, Target: 4942, Callee: 370}}},                                                                        // 4941 cborWireSchemaRef
	{Rule: 380, Edges: []Edge{{Kind: Step, Target: 761}}},                                                                                      // 4942 cborWireSchemaRef
	{Rule: 381, Edges: []Edge{{Kind: Call, Target: 4944, Callee: 370}}},                                                                        // 4943 avroWireSchemaRef
	{Rule: 381, Edges: []Edge{{Kind: Step, Target: 763}}},                                                                                      // 4944 avroWireSchemaRef
	{Rule: 382, Edges: []Edge{{Kind: Call, Target: 4946, Callee: 370}}},                                                                        // 4945 codecRef
	{Rule: 382, Edges: []Edge{{Kind: Step, Target: 765}}},                                                                                      // 4946 codecRef
	{Rule: 383, Edges: []Edge{{Kind: Call, Target: 4948, Callee: 370}}},                                                                        // 4947 resourceRef
	{Rule: 383, Edges: []Edge{{Kind: Step, Target: 767}}},                                                                                      // 4948 resourceRef
	{Rule: 384, Edges: []Edge{{Kind: Call, Target: 4950, Callee: 370}}},                                                                        // 4949 clientRef
	{Rule: 384, Edges: []Edge{{Kind: Step, Target: 769}}},                                                                                      // 4950 clientRef
	{Rule: 385, Edges: []Edge{{Kind: Call, Target: 4952, Callee: 370}}},                                                                        // 4951 vhostRef
	{Rule: 385, Edges: []Edge{{Kind: Step, Target: 771}}},                                                                                      // 4952 vhostRef
	{Rule: 386, Edges: []Edge{{Kind: Call, Target: 4954, Callee: 370}}},                                                                        // 4953 endpointRef
	{Rule: 386, Edges: []Edge{{Kind: Step, Target: 773}}},                                                                                      // 4954 endpointRef
	{Rule: 387, Edges: []Edge{{Kind: Call, Target: 4956, Callee: 370}}},                                                                        // 4955 signalingRef
	{Rule: 387, Edges: []Edge{{Kind: Step, Target: 775}}},                                                                                      // 4956 signalingRef
	{Rule: 388, Edges: []Edge{{Kind: Call, Target: 4958, Callee: 370}}},                                                                        // 4957 branchRef
	{Rule: 388, Edges: []Edge{{Kind: Step, Target: 777}}},                                                                                      // 4958 branchRef
	{Rule: 389, Edges: []Edge{{Kind: Call, Target: 4960, Callee: 371}}},                                                                        // 4959 relayRef
	{Rule: 389, Edges: []Edge{{Kind: Step, Target: 779}}},                                                                                      // 4960 relayRef
	{Rule: 390, Edges: []Edge{{Kind: Call, Target: 4962, Callee: 370}}},                                                                        // 4961 ingestorRef
	{Rule: 390, Edges: []Edge{{Kind: Step, Target: 781}}},                                                                                      // 4962 ingestorRef
	{Rule: 391, Edges: []Edge{{Kind: Call, Target: 4964, Callee: 370}}},                                                                        // 4963 reingestorRef
	{Rule: 391, Edges: []Edge{{Kind: Step, Target: 783}}},                                                                                      // 4964 reingestorRef
	{Rule: 392, Edges: []Edge{{Kind: Call, Target: 4966, Callee: 370}}},                                                                        // 4965 junctionRef
	{Rule: 392, Edges: []Edge{{Kind: Step, Target: 785}}},                                                                                      // 4966 junctionRef
	{Rule: 393, Edges: []Edge{{Kind: Call, Target: 4968, Callee: 370}}},                                                                        // 4967 deduplicatorRef
	{Rule: 393, Edges: []Edge{{Kind: Step, Target: 787}}},                                                                                      // 4968 deduplicatorRef
	{Rule: 394, Edges: []Edge{{Kind: Call, Target: 4970, Callee: 370}}},                                                                        // 4969 reordererRef
	{Rule: 394, Edges: []Edge{{Kind: Step, Target: 789}}},                                                                                      // 4970 reordererRef
	{Rule: 395, Edges: []Edge{{Kind: Call, Target: 4972, Callee: 370}}},                                                                        // 4971 windowRef
	{Rule: 395, Edges: []Edge{{Kind: Step, Target: 791}}},                                                                                      // 4972 windowRef
	{Rule: 396, Edges: []Edge{{Kind: Call, Target: 4974, Callee: 370}}},                                                                        // 4973 correlatorRef
	{Rule: 396, Edges: []Edge{{Kind: Step, Target: 793}}},                                                                                      // 4974 correlatorRef
	{Rule: 397, Edges: []Edge{{Kind: Call, Target: 4976, Callee: 370}}},                                                                        // 4975 joinRef
	{Rule: 397, Edges: []Edge{{Kind: Step, Target: 795}}},                                                                                      // 4976 joinRef
	{Rule: 398, Edges: []Edge{{Kind: Call, Target: 4978, Callee: 370}}},                                                                        // 4977 inferencerRef
	{Rule: 398, Edges: []Edge{{Kind: Step, Target: 797}}},                                                                                      // 4978 inferencerRef
	{Rule: 399, Edges: []Edge{{Kind: Call, Target: 4980, Callee: 370}}},                                                                        // 4979 wasmRef
	{Rule: 399, Edges: []Edge{{Kind: Step, Target: 799}}},                                                                                      // 4980 wasmRef
	{Rule: 400, Edges: []Edge{{Kind: Call, Target: 4982, Callee: 370}}},                                                                        // 4981 generatorRef
	{Rule: 400, Edges: []Edge{{Kind: Step, Target: 801}}},                                                                                      // 4982 generatorRef
	{Rule: 401, Edges: []Edge{{Kind: Call, Target: 4984, Callee: 370}}},                                                                        // 4983 emitterRef
	{Rule: 401, Edges: []Edge{{Kind: Step, Target: 803}}},                                                                                      // 4984 emitterRef
	{Rule: 402, Edges: []Edge{{Kind: Call, Target: 4986, Callee: 370}}},                                                                        // 4985 placementRef
	{Rule: 402, Edges: []Edge{{Kind: Step, Target: 805}}},                                                                                      // 4986 placementRef
	{Rule: 403, Edges: []Edge{{Kind: Call, Target: 4988, Callee: 370}}},                                                                        // 4987 hashMapRef
	{Rule: 403, Edges: []Edge{{Kind: Step, Target: 807}}},                                                                                      // 4988 hashMapRef
	{Rule: 404, Edges: []Edge{{Kind: Call, Target: 4990, Callee: 370}}},                                                                        // 4989 udfRef
	{Rule: 404, Edges: []Edge{{Kind: Step, Target: 809}}},                                                                                      // 4990 udfRef
	{Rule: 405, Edges: []Edge{{Kind: Call, Target: 4992, Callee: 370}}},                                                                        // 4991 nodeMember
	{Rule: 405, Edges: []Edge{{Kind: Step, Target: 811}}},                                                                                      // 4992 nodeMember
	{Rule: 406, Edges: []Edge{{Kind: Call, Target: 4994, Callee: 370}}},                                                                        // 4993 domainRef
	{Rule: 406, Edges: []Edge{{Kind: Step, Target: 813}}},                                                                                      // 4994 domainRef
	{Rule: 407, Edges: []Edge{{Kind: Call, Target: 4996, Callee: 370}}},                                                                        // 4995 userRef
	{Rule: 407, Edges: []Edge{{Kind: Step, Target: 815}}},                                                                                      // 4996 userRef
	{Rule: 408, Edges: []Edge{{Kind: Call, Target: 4998, Callee: 370}}},                                                                        // 4997 tokenRef
	{Rule: 408, Edges: []Edge{{Kind: Step, Target: 817}}},                                                                                      // 4998 tokenRef
	{Rule: 409, Edges: []Edge{{Kind: Call, Target: 5000, Callee: 370}}},                                                                        // 4999 subscriptionRef
	{Rule: 409, Edges: []Edge{{Kind: Step, Target: 819}}},                                                                                      // 5000 subscriptionRef
	{Rule: 410, Edges: []Edge{{Kind: Call, Target: 5002, Callee: 172}}},                                                                        // 5001 nodeRef
	{Rule: 410, Edges: []Edge{{Kind: Step, Target: 821}}},                                                                                      // 5002 nodeRef
	{Rule: 410}, // 5003 nodeRef
}
