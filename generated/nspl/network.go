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
	NsplParserRULE_decodedField:          524,
	NsplParserRULE_fieldOption:           526,
	NsplParserRULE_timestamp:             528,
	NsplParserRULE_ingestSource:          530,
	NsplParserRULE_kafkaSource:           532,
	NsplParserRULE_tombstoneRule:         534,
	NsplParserRULE_kafkaOffset:           536,
	NsplParserRULE_natsSource:            538,
	NsplParserRULE_endpointSource:        540,
	NsplParserRULE_pathSource:            542,
	NsplParserRULE_endpointMode:          544,
	NsplParserRULE_httpSource:            546,
	NsplParserRULE_prometheusSource:      548,
	NsplParserRULE_pulsarSource:          550,
	NsplParserRULE_rabbitmqSource:        552,
	NsplParserRULE_sqsSource:             554,
	NsplParserRULE_redisSource:           556,
	NsplParserRULE_mqttSource:            558,
	NsplParserRULE_zeromqSource:          560,
	NsplParserRULE_websocketsSource:      562,
	NsplParserRULE_syslogSource:          564,
	NsplParserRULE_clientSource:          566,
	NsplParserRULE_instances:             568,
	NsplParserRULE_logMode:               570,
	NsplParserRULE_mqttMode:              572,
	NsplParserRULE_ackParallel:           574,
	NsplParserRULE_batchTimeout:          576,
	NsplParserRULE_ackSequential:         578,
	NsplParserRULE_noAckParallel:         580,
	NsplParserRULE_noAckSequential:       582,
	NsplParserRULE_quiesce:               584,
	NsplParserRULE_quiesceMode:           586,
	NsplParserRULE_ingestorEntity:        588,
	NsplParserRULE_alterIngestor:         590,
	NsplParserRULE_ingestorOperation:     592,
	NsplParserRULE_createEmitter:         594,
	NsplParserRULE_emitTarget:            596,
	NsplParserRULE_emitEncoding:          598,
	NsplParserRULE_codecSink:             600,
	NsplParserRULE_kafkaSink:             602,
	NsplParserRULE_natsSink:              604,
	NsplParserRULE_pulsarSink:            606,
	NsplParserRULE_rabbitmqSink:          608,
	NsplParserRULE_redisSink:             610,
	NsplParserRULE_mqttSink:              612,
	NsplParserRULE_zeromqSink:            614,
	NsplParserRULE_sqsSink:               616,
	NsplParserRULE_fifoGroup:             618,
	NsplParserRULE_sqsSinkMode:           620,
	NsplParserRULE_sqsQueue:              622,
	NsplParserRULE_sentrySink:            624,
	NsplParserRULE_syslogSink:            626,
	NsplParserRULE_noAckMode:             628,
	NsplParserRULE_ackMode:               630,
	NsplParserRULE_brokerMode:            632,
	NsplParserRULE_mqttSinkMode:          634,
	NsplParserRULE_natsSinkMode:          636,
	NsplParserRULE_rowSink:               638,
	NsplParserRULE_clickhouseSink:        640,
	NsplParserRULE_postgresSink:          642,
	NsplParserRULE_mysqlSink:             644,
	NsplParserRULE_mongodbSink:           646,
	NsplParserRULE_icebergSink:           648,
	NsplParserRULE_conflictAction:        650,
	NsplParserRULE_valuesMap:             652,
	NsplParserRULE_valueItem:             654,
	NsplParserRULE_conflictTarget:        656,
	NsplParserRULE_maxBatch:              658,
	NsplParserRULE_commitPolicy:          660,
	NsplParserRULE_httpSink:              662,
	NsplParserRULE_method:                664,
	NsplParserRULE_requestMode:           666,
	NsplParserRULE_clientSink:            668,
	NsplParserRULE_clientBatch:           670,
	NsplParserRULE_alterEmitter:          672,
	NsplParserRULE_emitterOperation:      674,
	NsplParserRULE_anySinkMode:           676,
	NsplParserRULE_word:                  678,
	NsplParserRULE_name:                  680,
	NsplParserRULE_relayName:             682,
	NsplParserRULE_ident:                 684,
	NsplParserRULE_instantWord:           686,
	NsplParserRULE_freshName:             688,
	NsplParserRULE_freshRelay:            690,
	NsplParserRULE_freshField:            692,
	NsplParserRULE_field:                 694,
	NsplParserRULE_schemaRef:             696,
	NsplParserRULE_jsonWireSchemaRef:     698,
	NsplParserRULE_cborWireSchemaRef:     700,
	NsplParserRULE_avroWireSchemaRef:     702,
	NsplParserRULE_codecRef:              704,
	NsplParserRULE_resourceRef:           706,
	NsplParserRULE_clientRef:             708,
	NsplParserRULE_vhostRef:              710,
	NsplParserRULE_endpointRef:           712,
	NsplParserRULE_signalingRef:          714,
	NsplParserRULE_branchRef:             716,
	NsplParserRULE_relayRef:              718,
	NsplParserRULE_ingestorRef:           720,
	NsplParserRULE_reingestorRef:         722,
	NsplParserRULE_junctionRef:           724,
	NsplParserRULE_deduplicatorRef:       726,
	NsplParserRULE_reordererRef:          728,
	NsplParserRULE_windowRef:             730,
	NsplParserRULE_correlatorRef:         732,
	NsplParserRULE_inferencerRef:         734,
	NsplParserRULE_wasmRef:               736,
	NsplParserRULE_generatorRef:          738,
	NsplParserRULE_emitterRef:            740,
	NsplParserRULE_placementRef:          742,
	NsplParserRULE_hashMapRef:            744,
	NsplParserRULE_udfRef:                746,
	NsplParserRULE_nodeMember:            748,
	NsplParserRULE_domainRef:             750,
	NsplParserRULE_userRef:               752,
	NsplParserRULE_tokenRef:              754,
	NsplParserRULE_subscriptionRef:       756,
	NsplParserRULE_nodeRef:               758,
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
	{{214, 214}, {347, 348}},             // 328
	{{255, 255}},                         // 329
	{{345, 345}},                         // 330
	{{84, 84}, {234, 234}, {344, 344}},   // 331
	{{44, 44}},                           // 332
	{{244, 244}},                         // 333
	{{196, 196}},                         // 334
	{{78, 78}},                           // 335
	{{195, 195}},                         // 336
	{{192, 192}},                         // 337
	{{30, 30}},                           // 338
	{{227, 227}},                         // 339
	{{181, 181}},                         // 340
	{{194, 194}},                         // 341
	{{31, 31}},                           // 342
	{{165, 165}},                         // 343
	{{314, 314}},                         // 344
	{{327, 327}},                         // 345
	{{295, 295}},                         // 346
	{{310, 310}},                         // 347
	{{305, 305}, {307, 307}},             // 348
	{{316, 316}},                         // 349
	{{290, 290}},                         // 350
	{{132, 132}, {157, 157}, {193, 193}}, // 351
	{{197, 197}, {236, 236}},             // 352
	{{325, 325}},                         // 353
	{{75, 75}, {312, 312}},               // 354
	{{75, 75}, {296, 296}},               // 355
	{{302, 302}},                         // 356
	{{293, 293}},                         // 357
	{{87, 87}},                           // 358
	{{16, 16}, {231, 231}},               // 359
	{{129, 129}},                         // 360
	{{121, 121}},                         // 361
	{{247, 247}},                         // 362
	{{42, 42}},                           // 363
	{{38, 38}},                           // 364
	{{109, 109}},                         // 365
	{{14, 14}, {98, 98}, {218, 218}},     // 366
	{{140, 140}},                         // 367
	{{28, 28}},                           // 368
	{{60, 60}},                           // 369
	{{163, 163}, {269, 269}},             // 370
	{{303, 303}},                         // 371
	{{300, 300}},                         // 372
	{{394, 395}, {399, 424}},             // 373
	{{21, 21}, {151, 151}, {394, 395}, {399, 424}}, // 374
	{{5, 5}, {7, 7}, {10, 10}, {80, 80}, {85, 85}, {111, 111}, {117, 117}, {127, 127}, {137, 137}, {162, 162}, {166, 166}, {173, 173}, {223, 223}, {228, 228}, {257, 257}, {264, 264}, {282, 282}, {373, 377}, {394, 395}, {399, 424}}, // 375
	{{164, 164}, {394, 395}, {399, 424}}, // 376
}

// states is the rule network; the comments name each state's rule.
var states = [...]State{
	{Rule: 0, Edges: []Edge{{Kind: Step, Target: 760}}},              // 0 statementText
	{Rule: 0, Stop: true},                                            // 1 statementText
	{Rule: 1, Edges: []Edge{{Kind: Step, Target: 763}}},              // 2 expressionText
	{Rule: 1, Stop: true},                                            // 3 expressionText
	{Rule: 2, Edges: []Edge{{Kind: Step, Target: 793}}},              // 4 statement
	{Rule: 2, Stop: true},                                            // 5 statement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 795}}},              // 6 createStatement
	{Rule: 3, Stop: true},                                            // 7 createStatement
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 826}}},              // 8 createNamed
	{Rule: 4, Stop: true},                                            // 9 createNamed
	{Rule: 5, Edges: []Edge{{Kind: Step, Target: 837}}},              // 10 createProcessor
	{Rule: 5, Stop: true},                                            // 11 createProcessor
	{Rule: 6, Edges: []Edge{{Kind: Step, Target: 839}}},              // 12 alterStatement
	{Rule: 6, Stop: true},                                            // 13 alterStatement
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 861}}},              // 14 createDomain
	{Rule: 7, Stop: true},                                            // 15 createDomain
	{Rule: 8, Edges: []Edge{{Kind: Step, Target: 866}}},              // 16 pacedDomain
	{Rule: 8, Stop: true},                                            // 17 pacedDomain
	{Rule: 9, Edges: []Edge{{Kind: Step, Target: 875}}},              // 18 domainPlacement
	{Rule: 9, Stop: true},                                            // 19 domainPlacement
	{Rule: 10, Edges: []Edge{{Kind: Step, Target: 885}}},             // 20 placementPolicy
	{Rule: 10, Stop: true},                                           // 21 placementPolicy
	{Rule: 11, Edges: []Edge{{Kind: Step, Target: 887}}},             // 22 alterDomain
	{Rule: 11, Stop: true},                                           // 23 alterDomain
	{Rule: 12, Edges: []Edge{{Kind: Step, Target: 892}}},             // 24 startDomain
	{Rule: 12, Stop: true},                                           // 25 startDomain
	{Rule: 13, Edges: []Edge{{Kind: Step, Target: 896}}},             // 26 startAt
	{Rule: 13, Stop: true},                                           // 27 startAt
	{Rule: 14, Edges: []Edge{{Kind: Step, Target: 906}}},             // 28 instant
	{Rule: 14, Stop: true},                                           // 29 instant
	{Rule: 15, Edges: []Edge{{Kind: Step, Target: 908}}},             // 30 timeRate
	{Rule: 15, Stop: true},                                           // 31 timeRate
	{Rule: 16, Edges: []Edge{{Kind: Step, Target: 912}}},             // 32 stopDomain
	{Rule: 16, Stop: true},                                           // 33 stopDomain
	{Rule: 17, Edges: []Edge{{Kind: Step, Target: 914}}},             // 34 createUser
	{Rule: 17, Stop: true},                                           // 35 createUser
	{Rule: 18, Edges: []Edge{{Kind: Step, Target: 920}}},             // 36 alterUser
	{Rule: 18, Stop: true},                                           // 37 alterUser
	{Rule: 19, Edges: []Edge{{Kind: Step, Target: 926}}},             // 38 dropDomain
	{Rule: 19, Stop: true},                                           // 39 dropDomain
	{Rule: 20, Edges: []Edge{{Kind: Step, Target: 932}}},             // 40 dropUser
	{Rule: 20, Stop: true},                                           // 41 dropUser
	{Rule: 21, Edges: []Edge{{Kind: Step, Target: 938}}},             // 42 grant
	{Rule: 21, Stop: true},                                           // 43 grant
	{Rule: 22, Edges: []Edge{{Kind: Step, Target: 943}}},             // 44 revoke
	{Rule: 22, Stop: true},                                           // 45 revoke
	{Rule: 23, Edges: []Edge{{Kind: Step, Target: 948}}},             // 46 scopedRight
	{Rule: 23, Stop: true},                                           // 47 scopedRight
	{Rule: 24, Edges: []Edge{{Kind: Step, Target: 955}}},             // 48 showGrants
	{Rule: 24, Stop: true},                                           // 49 showGrants
	{Rule: 25, Edges: []Edge{{Kind: Step, Target: 959}}},             // 50 createToken
	{Rule: 25, Stop: true},                                           // 51 createToken
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 968}}},             // 52 dropToken
	{Rule: 26, Stop: true},                                           // 53 dropToken
	{Rule: 27, Edges: []Edge{{Kind: Step, Target: 976}}},             // 54 forUser
	{Rule: 27, Stop: true},                                           // 55 forUser
	{Rule: 28, Edges: []Edge{{Kind: Step, Target: 979}}},             // 56 createSchema
	{Rule: 28, Stop: true},                                           // 57 createSchema
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 983}}},             // 58 fieldList
	{Rule: 29, Stop: true},                                           // 59 fieldList
	{Rule: 30, Edges: []Edge{{Kind: Step, Target: 997}}},             // 60 schemaField
	{Rule: 30, Stop: true},                                           // 61 schemaField
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 1010}}},            // 62 fieldModifiers
	{Rule: 31, Stop: true},                                           // 63 fieldModifiers
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1029}}},            // 64 nervixType
	{Rule: 32, Stop: true},                                           // 65 nervixType
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 1031}}},            // 66 scalarType
	{Rule: 33, Stop: true},                                           // 67 scalarType
	{Rule: 34, Edges: []Edge{{Kind: Step, Target: 1033}}},            // 68 dimension
	{Rule: 34, Stop: true},                                           // 69 dimension
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1035}}},            // 70 alterSchema
	{Rule: 35, Stop: true},                                           // 71 alterSchema
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1070}}},            // 72 schemaOperation
	{Rule: 36, Stop: true},                                           // 73 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1072}}},            // 74 createWireSchema
	{Rule: 37, Stop: true},                                           // 75 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 1111}}},            // 76 wireMode
	{Rule: 38, Stop: true},                                           // 77 wireMode
	{Rule: 39, Edges: []Edge{{Kind: Step, Target: 1114}}},            // 78 jsonField
	{Rule: 39, Stop: true},                                           // 79 jsonField
	{Rule: 40, Edges: []Edge{{Kind: Step, Target: 1126}}},            // 80 fieldPlace
	{Rule: 40, Stop: true},                                           // 81 fieldPlace
	{Rule: 41, Edges: []Edge{{Kind: Step, Target: 1128}}},            // 82 jsonType
	{Rule: 41, Stop: true},                                           // 83 jsonType
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 1130}}},            // 84 avroField
	{Rule: 42, Stop: true},                                           // 85 avroField
	{Rule: 43, Edges: []Edge{{Kind: Step, Target: 1138}}},            // 86 named
	{Rule: 43, Stop: true},                                           // 87 named
	{Rule: 44, Edges: []Edge{{Kind: Step, Target: 1141}}},            // 88 avroType
	{Rule: 44, Stop: true},                                           // 89 avroType
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1143}}},            // 90 alterWireSchema
	{Rule: 45, Stop: true},                                           // 91 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1199}}},            // 92 jsonWireOperation
	{Rule: 46, Stop: true},                                           // 93 jsonWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Step, Target: 1212}}},            // 94 avroWireOperation
	{Rule: 47, Stop: true},                                           // 95 avroWireOperation
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 1235}}},            // 96 wireOperation
	{Rule: 48, Stop: true},                                           // 97 wireOperation
	{Rule: 49, Edges: []Edge{{Kind: Step, Target: 1237}}},            // 98 createCodec
	{Rule: 49, Stop: true},                                           // 99 createCodec
	{Rule: 50, Edges: []Edge{{Kind: Step, Target: 1249}}},            // 100 jsonCodec
	{Rule: 50, Stop: true},                                           // 101 jsonCodec
	{Rule: 51, Edges: []Edge{{Kind: Step, Target: 1259}}},            // 102 cborCodec
	{Rule: 51, Stop: true},                                           // 103 cborCodec
	{Rule: 52, Edges: []Edge{{Kind: Step, Target: 1269}}},            // 104 avroCodec
	{Rule: 52, Stop: true},                                           // 105 avroCodec
	{Rule: 53, Edges: []Edge{{Kind: Step, Target: 1279}}},            // 106 jaqCodec
	{Rule: 53, Stop: true},                                           // 107 jaqCodec
	{Rule: 54, Edges: []Edge{{Kind: Step, Target: 1287}}},            // 108 protobufCodec
	{Rule: 54, Stop: true},                                           // 109 protobufCodec
	{Rule: 55, Edges: []Edge{{Kind: Step, Target: 1300}}},            // 110 syslogCodec
	{Rule: 55, Stop: true},                                           // 111 syslogCodec
	{Rule: 56, Edges: []Edge{{Kind: Step, Target: 1305}}},            // 112 textCodec
	{Rule: 56, Stop: true},                                           // 113 textCodec
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 1323}}},            // 114 textFormat
	{Rule: 57, Stop: true},                                           // 115 textFormat
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 1325}}},            // 116 codecJaq
	{Rule: 58, Stop: true},                                           // 117 codecJaq
	{Rule: 59, Edges: []Edge{{Kind: Step, Target: 1338}}},            // 118 onIngestion
	{Rule: 59, Stop: true},                                           // 119 onIngestion
	{Rule: 60, Edges: []Edge{{Kind: Step, Target: 1342}}},            // 120 onEmitting
	{Rule: 60, Stop: true},                                           // 121 onEmitting
	{Rule: 61, Edges: []Edge{{Kind: Step, Target: 1346}}},            // 122 jaqFuel
	{Rule: 61, Stop: true},                                           // 123 jaqFuel
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 1350}}},            // 124 codecEncode
	{Rule: 62, Stop: true},                                           // 125 codecEncode
	{Rule: 63, Edges: []Edge{{Kind: Step, Target: 1362}}},            // 126 encodeRule
	{Rule: 63, Stop: true},                                           // 127 encodeRule
	{Rule: 64, Edges: []Edge{{Kind: Step, Target: 1372}}},            // 128 fieldEncoding
	{Rule: 64, Stop: true},                                           // 129 fieldEncoding
	{Rule: 65, Edges: []Edge{{Kind: Step, Target: 1374}}},            // 130 createResource
	{Rule: 65, Stop: true},                                           // 131 createResource
	{Rule: 66, Edges: []Edge{{Kind: Step, Target: 1377}}},            // 132 dropResource
	{Rule: 66, Stop: true},                                           // 133 dropResource
	{Rule: 67, Edges: []Edge{{Kind: Step, Target: 1383}}},            // 134 uploadResource
	{Rule: 67, Stop: true},                                           // 135 uploadResource
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 1389}}},            // 136 rebindResource
	{Rule: 68, Stop: true},                                           // 137 rebindResource
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 1422}}},            // 138 rebindUser
	{Rule: 69, Stop: true},                                           // 139 rebindUser
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 1424}}},            // 140 createVhost
	{Rule: 70, Stop: true},                                           // 141 createVhost
	{Rule: 71, Edges: []Edge{{Kind: Step, Target: 1437}}},            // 142 withTls
	{Rule: 71, Stop: true},                                           // 143 withTls
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 1443}}},            // 144 createEndpoint
	{Rule: 72, Stop: true},                                           // 145 createEndpoint
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1460}}},            // 146 requirement
	{Rule: 73, Stop: true},                                           // 147 requirement
	{Rule: 74, Edges: []Edge{{Kind: Step, Target: 1478}}},            // 148 signature
	{Rule: 74, Stop: true},                                           // 149 signature
	{Rule: 75, Edges: []Edge{{Kind: Step, Target: 1484}}},            // 150 withSignaling
	{Rule: 75, Stop: true},                                           // 151 withSignaling
	{Rule: 76, Edges: []Edge{{Kind: Step, Target: 1489}}},            // 152 path
	{Rule: 76, Stop: true},                                           // 153 path
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1491}}},            // 154 createSignaling
	{Rule: 77, Stop: true},                                           // 155 createSignaling
	{Rule: 78, Edges: []Edge{{Kind: Step, Target: 1530}}},            // 156 signalingFormat
	{Rule: 78, Stop: true},                                           // 157 signalingFormat
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1548}}},            // 158 signalingStep
	{Rule: 79, Stop: true},                                           // 159 signalingStep
	{Rule: 80, Edges: []Edge{{Kind: Step, Target: 1550}}},            // 160 capture
	{Rule: 80, Stop: true},                                           // 161 capture
	{Rule: 81, Edges: []Edge{{Kind: Step, Target: 1553}}},            // 162 failJaq
	{Rule: 81, Stop: true},                                           // 163 failJaq
	{Rule: 82, Edges: []Edge{{Kind: Step, Target: 1557}}},            // 164 programs
	{Rule: 82, Stop: true},                                           // 165 programs
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 1565}}},            // 166 createBranch
	{Rule: 83, Stop: true},                                           // 167 createBranch
	{Rule: 84, Edges: []Edge{{Kind: Step, Target: 1577}}},            // 168 branchLimit
	{Rule: 84, Stop: true},                                           // 169 branchLimit
	{Rule: 85, Edges: []Edge{{Kind: Step, Target: 1583}}},            // 170 createRelay
	{Rule: 85, Stop: true},                                           // 171 createRelay
	{Rule: 86, Edges: []Edge{{Kind: Step, Target: 1600}}},            // 172 materializedState
	{Rule: 86, Stop: true},                                           // 173 materializedState
	{Rule: 87, Edges: []Edge{{Kind: Step, Target: 1607}}},            // 174 alterRelay
	{Rule: 87, Stop: true},                                           // 175 alterRelay
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 1634}}},            // 176 relayOperation
	{Rule: 88, Stop: true},                                           // 177 relayOperation
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 1636}}},            // 178 createClient
	{Rule: 89, Stop: true},                                           // 179 createClient
	{Rule: 90, Edges: []Edge{{Kind: Step, Target: 1669}}},            // 180 clientType
	{Rule: 90, Stop: true},                                           // 181 clientType
	{Rule: 91, Edges: []Edge{{Kind: Step, Target: 1671}}},            // 182 mount
	{Rule: 91, Stop: true},                                           // 183 mount
	{Rule: 92, Edges: []Edge{{Kind: Step, Target: 1676}}},            // 184 createPlacement
	{Rule: 92, Stop: true},                                           // 185 createPlacement
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1687}}},            // 186 nodeMembers
	{Rule: 93, Stop: true},                                           // 187 nodeMembers
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 1695}}},            // 188 nodeTargets
	{Rule: 94, Stop: true},                                           // 189 nodeTargets
	{Rule: 95, Edges: []Edge{{Kind: Step, Target: 1703}}},            // 190 alterPlacement
	{Rule: 95, Stop: true},                                           // 191 alterPlacement
	{Rule: 96, Edges: []Edge{{Kind: Step, Target: 1730}}},            // 192 placementOperation
	{Rule: 96, Stop: true},                                           // 193 placementOperation
	{Rule: 97, Edges: []Edge{{Kind: Step, Target: 1732}}},            // 194 createHashMap
	{Rule: 97, Stop: true},                                           // 195 createHashMap
	{Rule: 98, Edges: []Edge{{Kind: Step, Target: 1743}}},            // 196 lookup
	{Rule: 98, Stop: true},                                           // 197 lookup
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1798}}},            // 198 createUdf
	{Rule: 99, Stop: true},                                           // 199 createUdf
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1800}}},           // 200 udfArgument
	{Rule: 100, Stop: true},                                          // 201 udfArgument
	{Rule: 101, Edges: []Edge{{Kind: Step, Target: 1805}}},           // 202 createSubscription
	{Rule: 101, Stop: true},                                          // 203 createSubscription
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1818}}},           // 204 sampleRate
	{Rule: 102, Stop: true},                                          // 205 sampleRate
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1823}}},           // 206 deleteSubscription
	{Rule: 103, Stop: true},                                          // 207 deleteSubscription
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 1827}}},           // 208 dropStatement
	{Rule: 104, Stop: true},                                          // 209 dropStatement
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1977}}},           // 210 droppedModel
	{Rule: 105, Stop: true},                                          // 211 droppedModel
	{Rule: 106, Edges: []Edge{{Kind: Step, Target: 1979}}},           // 212 showStatement
	{Rule: 106, Stop: true},                                          // 213 showStatement
	{Rule: 107, Edges: []Edge{{Kind: Step, Target: 1999}}},           // 214 showCreateDomain
	{Rule: 107, Stop: true},                                          // 215 showCreateDomain
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2067}}},           // 216 modelRef
	{Rule: 108, Stop: true},                                          // 217 modelRef
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2069}}},           // 218 describeStatement
	{Rule: 109, Stop: true},                                          // 219 describeStatement
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 2129}}},           // 220 describedModel
	{Rule: 110, Stop: true},                                          // 221 describedModel
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 2131}}},           // 222 branchBindings
	{Rule: 111, Stop: true},                                          // 223 branchBindings
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 2145}}},           // 224 branchBinding
	{Rule: 112, Stop: true},                                          // 225 branchBinding
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 2149}}},           // 226 describeTransaction
	{Rule: 113, Stop: true},                                          // 227 describeTransaction
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 2160}}},           // 228 formatSelector
	{Rule: 114, Stop: true},                                          // 229 formatSelector
	{Rule: 115, Edges: []Edge{{Kind: Step, Target: 2163}}},           // 230 cordonNode
	{Rule: 115, Stop: true},                                          // 231 cordonNode
	{Rule: 116, Edges: []Edge{{Kind: Step, Target: 2167}}},           // 232 uncordonNode
	{Rule: 116, Stop: true},                                          // 233 uncordonNode
	{Rule: 117, Edges: []Edge{{Kind: Step, Target: 2171}}},           // 234 drainNode
	{Rule: 117, Stop: true},                                          // 235 drainNode
	{Rule: 118, Edges: []Edge{{Kind: Step, Target: 2175}}},           // 236 dropNode
	{Rule: 118, Stop: true},                                          // 237 dropNode
	{Rule: 119, Edges: []Edge{{Kind: Step, Target: 2181}}},           // 238 rebalance
	{Rule: 119, Stop: true},                                          // 239 rebalance
	{Rule: 120, Edges: []Edge{{Kind: Step, Target: 2186}}},           // 240 relocate
	{Rule: 120, Stop: true},                                          // 241 relocate
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 2195}}},           // 242 relocation
	{Rule: 121, Stop: true},                                          // 243 relocation
	{Rule: 122, Edges: []Edge{{Kind: Step, Target: 2213}}},           // 244 members
	{Rule: 122, Stop: true},                                          // 245 members
	{Rule: 123, Edges: []Edge{{Kind: Step, Target: 2221}}},           // 246 preferences
	{Rule: 123, Stop: true},                                          // 247 preferences
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2253}}},           // 248 member
	{Rule: 124, Stop: true},                                          // 249 member
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2255}}},           // 250 useDomain
	{Rule: 125, Stop: true},                                          // 251 useDomain
	{Rule: 126, Edges: []Edge{{Kind: Step, Target: 2258}}},           // 252 listDomains
	{Rule: 126, Stop: true},                                          // 253 listDomains
	{Rule: 127, Edges: []Edge{{Kind: Step, Target: 2261}}},           // 254 begin
	{Rule: 127, Stop: true},                                          // 255 begin
	{Rule: 128, Edges: []Edge{{Kind: Step, Target: 2263}}},           // 256 commit
	{Rule: 128, Stop: true},                                          // 257 commit
	{Rule: 129, Edges: []Edge{{Kind: Step, Target: 2265}}},           // 258 revert
	{Rule: 129, Stop: true},                                          // 259 revert
	{Rule: 130, Edges: []Edge{{Kind: Step, Target: 2267}}},           // 260 attachTransaction
	{Rule: 130, Stop: true},                                          // 261 attachTransaction
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 2271}}},           // 262 backup
	{Rule: 131, Stop: true},                                          // 263 backup
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 2321}}},           // 264 restore
	{Rule: 132, Stop: true},                                          // 265 restore
	{Rule: 133, Edges: []Edge{{Kind: Step, Target: 2325}}},           // 266 restoreOptions
	{Rule: 133, Stop: true},                                          // 267 restoreOptions
	{Rule: 134, Edges: []Edge{{Kind: Step, Target: 2334}}},           // 268 expr
	{Rule: 134, Stop: true},                                          // 269 expr
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2354}}},           // 270 term
	{Rule: 135, Stop: true},                                          // 271 term
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2422}}},           // 272 comparison
	{Rule: 136, Stop: true},                                          // 273 comparison
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2435}}},           // 274 primary
	{Rule: 137, Stop: true},                                          // 275 primary
	{Rule: 138, Edges: []Edge{{Kind: Step, Target: 2437}}},           // 276 literal
	{Rule: 138, Stop: true},                                          // 277 literal
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 2439}}},           // 278 udfCall
	{Rule: 139, Stop: true},                                          // 279 udfCall
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2446}}},           // 280 call
	{Rule: 140, Stop: true},                                          // 281 call
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2477}}},           // 282 nestedType
	{Rule: 141, Stop: true},                                          // 283 nestedType
	{Rule: 142, Edges: []Edge{{Kind: Step, Target: 2479}}},           // 284 functionName
	{Rule: 142, Stop: true},                                          // 285 functionName
	{Rule: 143, Edges: []Edge{{Kind: Step, Target: 2492}}},           // 286 arguments
	{Rule: 143, Stop: true},                                          // 287 arguments
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 2494}}},           // 288 array
	{Rule: 144, Stop: true},                                          // 289 array
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 2508}}},           // 290 ifExpr
	{Rule: 145, Stop: true},                                          // 291 ifExpr
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 2516}}},           // 292 caseExpr
	{Rule: 146, Stop: true},                                          // 293 caseExpr
	{Rule: 147, Edges: []Edge{{Kind: Step, Target: 2531}}},           // 294 caseOperand
	{Rule: 147, Stop: true},                                          // 295 caseOperand
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 2533}}},           // 296 whenArm
	{Rule: 148, Stop: true},                                          // 297 whenArm
	{Rule: 149, Edges: []Edge{{Kind: Step, Target: 2544}}},           // 298 fieldRef
	{Rule: 149, Stop: true},                                          // 299 fieldRef
	{Rule: 150, Edges: []Edge{{Kind: Step, Target: 2546}}},           // 300 stateRef
	{Rule: 150, Stop: true},                                          // 301 stateRef
	{Rule: 151, Edges: []Edge{{Kind: Step, Target: 2552}}},           // 302 fieldName
	{Rule: 151, Stop: true},                                          // 303 fieldName
	{Rule: 152, Edges: []Edge{{Kind: Step, Target: 2554}}},           // 304 scope
	{Rule: 152, Stop: true},                                          // 305 scope
	{Rule: 153, Edges: []Edge{{Kind: Step, Target: 2556}}},           // 306 castType
	{Rule: 153, Stop: true},                                          // 307 castType
	{Rule: 154, Edges: []Edge{{Kind: Step, Target: 2558}}},           // 308 ifNotExists
	{Rule: 154, Stop: true},                                          // 309 ifNotExists
	{Rule: 155, Edges: []Edge{{Kind: Step, Target: 2562}}},           // 310 ifExists
	{Rule: 155, Stop: true},                                          // 311 ifExists
	{Rule: 156, Edges: []Edge{{Kind: Step, Target: 2565}}},           // 312 orReplace
	{Rule: 156, Stop: true},                                          // 313 orReplace
	{Rule: 157, Edges: []Edge{{Kind: Step, Target: 2568}}},           // 314 attachment
	{Rule: 157, Stop: true},                                          // 315 attachment
	{Rule: 158, Edges: []Edge{{Kind: Step, Target: 2570}}},           // 316 count
	{Rule: 158, Stop: true},                                          // 317 count
	{Rule: 159, Edges: []Edge{{Kind: Step, Target: 2572}}},           // 318 unsigned
	{Rule: 159, Stop: true},                                          // 319 unsigned
	{Rule: 160, Edges: []Edge{{Kind: Step, Target: 2574}}},           // 320 duration
	{Rule: 160, Stop: true},                                          // 321 duration
	{Rule: 161, Edges: []Edge{{Kind: Step, Target: 2577}}},           // 322 durationUnit
	{Rule: 161, Stop: true},                                          // 323 durationUnit
	{Rule: 162, Edges: []Edge{{Kind: Step, Target: 2579}}},           // 324 byteSize
	{Rule: 162, Stop: true},                                          // 325 byteSize
	{Rule: 163, Edges: []Edge{{Kind: Step, Target: 2582}}},           // 326 byteUnit
	{Rule: 163, Stop: true},                                          // 327 byteUnit
	{Rule: 164, Edges: []Edge{{Kind: Step, Target: 2586}}},           // 328 externalName
	{Rule: 164, Stop: true},                                          // 329 externalName
	{Rule: 165, Edges: []Edge{{Kind: Step, Target: 2588}}},           // 330 literalValue
	{Rule: 165, Stop: true},                                          // 331 literalValue
	{Rule: 166, Edges: []Edge{{Kind: Step, Target: 2590}}},           // 332 resourceBinding
	{Rule: 166, Stop: true},                                          // 333 resourceBinding
	{Rule: 167, Edges: []Edge{{Kind: Step, Target: 2595}}},           // 334 versionSelector
	{Rule: 167, Stop: true},                                          // 335 versionSelector
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 2610}}},           // 336 hostName
	{Rule: 168, Stop: true},                                          // 337 hostName
	{Rule: 169, Edges: []Edge{{Kind: Step, Target: 2612}}},           // 338 hostLabel
	{Rule: 169, Stop: true},                                          // 339 hostLabel
	{Rule: 170, Edges: []Edge{{Kind: Step, Target: 2629}}},           // 340 hostAtom
	{Rule: 170, Stop: true},                                          // 341 hostAtom
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 2631}}},           // 342 configBlock
	{Rule: 171, Stop: true},                                          // 343 configBlock
	{Rule: 172, Edges: []Edge{{Kind: Step, Target: 2648}}},           // 344 configEntry
	{Rule: 172, Stop: true},                                          // 345 configEntry
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 2655}}},           // 346 configValue
	{Rule: 173, Stop: true},                                          // 347 configValue
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2657}}},           // 348 inputs
	{Rule: 174, Stop: true},                                          // 349 inputs
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2668}}},           // 350 input
	{Rule: 175, Stop: true},                                          // 351 input
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 2672}}},           // 352 collect
	{Rule: 176, Stop: true},                                          // 353 collect
	{Rule: 177, Edges: []Edge{{Kind: Step, Target: 2681}}},           // 354 filter
	{Rule: 177, Stop: true},                                          // 355 filter
	{Rule: 178, Edges: []Edge{{Kind: Step, Target: 2684}}},           // 356 whereClause
	{Rule: 178, Stop: true},                                          // 357 whereClause
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 2691}}},           // 358 branching
	{Rule: 179, Stop: true},                                          // 359 branching
	{Rule: 180, Edges: []Edge{{Kind: Step, Target: 2693}}},           // 360 stateDependency
	{Rule: 180, Stop: true},                                          // 361 stateDependency
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 2716}}},           // 362 statePolicy
	{Rule: 181, Stop: true},                                          // 363 statePolicy
	{Rule: 182, Edges: []Edge{{Kind: Step, Target: 2720}}},           // 364 defaultSet
	{Rule: 182, Stop: true},                                          // 365 defaultSet
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 2726}}},           // 366 construction
	{Rule: 183, Stop: true},                                          // 367 construction
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2737}}},           // 368 inherit
	{Rule: 184, Stop: true},                                          // 369 inherit
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2760}}},           // 370 inheritItem
	{Rule: 185, Stop: true},                                          // 371 inheritItem
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2765}}},           // 372 setClause
	{Rule: 186, Stop: true},                                          // 373 setClause
	{Rule: 187, Edges: []Edge{{Kind: Step, Target: 2774}}},           // 374 assignment
	{Rule: 187, Stop: true},                                          // 375 assignment
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2782}}},           // 376 setTarget
	{Rule: 188, Stop: true},                                          // 377 setTarget
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2784}}},           // 378 invokeClause
	{Rule: 189, Stop: true},                                          // 379 invokeClause
	{Rule: 190, Edges: []Edge{{Kind: Step, Target: 2793}}},           // 380 invocation
	{Rule: 190, Stop: true},                                          // 381 invocation
	{Rule: 191, Edges: []Edge{{Kind: Step, Target: 2798}}},           // 382 flush
	{Rule: 191, Stop: true},                                          // 383 flush
	{Rule: 192, Edges: []Edge{{Kind: Step, Target: 2809}}},           // 384 retry
	{Rule: 192, Stop: true},                                          // 385 retry
	{Rule: 193, Edges: []Edge{{Kind: Step, Target: 2816}}},           // 386 ackTimeout
	{Rule: 193, Stop: true},                                          // 387 ackTimeout
	{Rule: 194, Edges: []Edge{{Kind: Step, Target: 2822}}},           // 388 ackWindow
	{Rule: 194, Stop: true},                                          // 389 ackWindow
	{Rule: 195, Edges: []Edge{{Kind: Step, Target: 2824}}},           // 390 parallel
	{Rule: 195, Stop: true},                                          // 391 parallel
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2829}}},           // 392 messageError
	{Rule: 196, Stop: true},                                          // 393 messageError
	{Rule: 197, Edges: []Edge{{Kind: Step, Target: 2848}}},           // 394 errorSet
	{Rule: 197, Stop: true},                                          // 395 errorSet
	{Rule: 198, Edges: []Edge{{Kind: Step, Target: 2852}}},           // 396 generalError
	{Rule: 198, Stop: true},                                          // 397 generalError
	{Rule: 199, Edges: []Edge{{Kind: Step, Target: 2860}}},           // 398 route
	{Rule: 199, Stop: true},                                          // 399 route
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 2869}}},           // 400 into
	{Rule: 200, Stop: true},                                          // 401 into
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2877}}},           // 402 entryRoute
	{Rule: 201, Stop: true},                                          // 403 entryRoute
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 2904}}},           // 404 entryBranch
	{Rule: 202, Stop: true},                                          // 405 entryBranch
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2910}}},           // 406 branchSet
	{Rule: 203, Stop: true},                                          // 407 branchSet
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 2918}}},           // 408 setRoute
	{Rule: 204, Stop: true},                                          // 409 setRoute
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2933}}},           // 410 windowRoute
	{Rule: 205, Stop: true},                                          // 411 windowRoute
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2945}}},           // 412 wasmRoute
	{Rule: 206, Stop: true},                                          // 413 wasmRoute
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 2956}}},           // 414 addedRoute
	{Rule: 207, Stop: true},                                          // 415 addedRoute
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 2965}}},           // 416 addedEntryRoute
	{Rule: 208, Stop: true},                                          // 417 addedEntryRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 2977}}},           // 418 addedSetRoute
	{Rule: 209, Stop: true},                                          // 419 addedSetRoute
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 2989}}},           // 420 createReingestor
	{Rule: 210, Stop: true},                                          // 421 createReingestor
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 3007}}},           // 422 alterReingestor
	{Rule: 211, Stop: true},                                          // 423 alterReingestor
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 3021}}},           // 424 reingestorOperation
	{Rule: 212, Stop: true},                                          // 425 reingestorOperation
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 3051}}},           // 426 nodeOperation
	{Rule: 213, Stop: true},                                          // 427 nodeOperation
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3077}}},           // 428 inputOperation
	{Rule: 214, Stop: true},                                          // 429 inputOperation
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3079}}},           // 430 createJunction
	{Rule: 215, Stop: true},                                          // 431 createJunction
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 3103}}},           // 432 unnest
	{Rule: 216, Stop: true},                                          // 433 unnest
	{Rule: 217, Edges: []Edge{{Kind: Step, Target: 3112}}},           // 434 unnestedList
	{Rule: 217, Stop: true},                                          // 435 unnestedList
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3117}}},           // 436 createDeduplicator
	{Rule: 218, Stop: true},                                          // 437 createDeduplicator
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3140}}},           // 438 deduplicateOn
	{Rule: 219, Stop: true},                                          // 439 deduplicateOn
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 3150}}},           // 440 maxTime
	{Rule: 220, Stop: true},                                          // 441 maxTime
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3154}}},           // 442 createReorderer
	{Rule: 221, Stop: true},                                          // 443 createReorderer
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3177}}},           // 444 orderBy
	{Rule: 222, Stop: true},                                          // 445 orderBy
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 3192}}},           // 446 processorOperation
	{Rule: 223, Stop: true},                                          // 447 processorOperation
	{Rule: 224, Edges: []Edge{{Kind: Step, Target: 3194}}},           // 448 alterJunction
	{Rule: 224, Stop: true},                                          // 449 alterJunction
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3204}}},           // 450 alterDeduplicator
	{Rule: 225, Stop: true},                                          // 451 alterDeduplicator
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 3219}}},           // 452 deduplicatorOperation
	{Rule: 226, Stop: true},                                          // 453 deduplicatorOperation
	{Rule: 227, Edges: []Edge{{Kind: Step, Target: 3221}}},           // 454 alterReorderer
	{Rule: 227, Stop: true},                                          // 455 alterReorderer
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3236}}},           // 456 reordererOperation
	{Rule: 228, Stop: true},                                          // 457 reordererOperation
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3238}}},           // 458 createWindow
	{Rule: 229, Stop: true},                                          // 459 createWindow
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3273}}},           // 460 windowExtent
	{Rule: 230, Stop: true},                                          // 461 windowExtent
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 3278}}},           // 462 windowStep
	{Rule: 231, Stop: true},                                          // 463 windowStep
	{Rule: 232, Edges: []Edge{{Kind: Step, Target: 3281}}},           // 464 windowAlignment
	{Rule: 232, Stop: true},                                          // 465 windowAlignment
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3290}}},           // 466 windowOffset
	{Rule: 233, Stop: true},                                          // 467 windowOffset
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3293}}},           // 468 windowLateness
	{Rule: 234, Stop: true},                                          // 469 windowLateness
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 3296}}},           // 470 windowSession
	{Rule: 235, Stop: true},                                          // 471 windowSession
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 3304}}},           // 472 sessionWidth
	{Rule: 236, Stop: true},                                          // 473 sessionWidth
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3307}}},           // 474 groupBy
	{Rule: 237, Stop: true},                                          // 475 groupBy
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 3317}}},           // 476 ranking
	{Rule: 238, Stop: true},                                          // 477 ranking
	{Rule: 239, Edges: []Edge{{Kind: Step, Target: 3336}}},           // 478 rankingKey
	{Rule: 239, Stop: true},                                          // 479 rankingKey
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 3348}}},           // 480 windowBounds
	{Rule: 240, Stop: true},                                          // 481 windowBounds
	{Rule: 241, Edges: []Edge{{Kind: Step, Target: 3350}}},           // 482 messageBound
	{Rule: 241, Stop: true},                                          // 483 messageBound
	{Rule: 242, Edges: []Edge{{Kind: Step, Target: 3353}}},           // 484 durationBound
	{Rule: 242, Stop: true},                                          // 485 durationBound
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3357}}},           // 486 createCorrelator
	{Rule: 243, Stop: true},                                          // 487 createCorrelator
	{Rule: 244, Edges: []Edge{{Kind: Step, Target: 3394}}},           // 488 timeoutAction
	{Rule: 244, Stop: true},                                          // 489 timeoutAction
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3396}}},           // 490 createInferencer
	{Rule: 245, Stop: true},                                          // 491 createInferencer
	{Rule: 246, Edges: []Edge{{Kind: Step, Target: 3450}}},           // 492 tensorInput
	{Rule: 246, Stop: true},                                          // 493 tensorInput
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3454}}},           // 494 tensorDeclaration
	{Rule: 247, Stop: true},                                          // 495 tensorDeclaration
	{Rule: 248, Edges: []Edge{{Kind: Step, Target: 3476}}},           // 496 tensorDimension
	{Rule: 248, Stop: true},                                          // 497 tensorDimension
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3478}}},           // 498 createWasm
	{Rule: 249, Stop: true},                                          // 499 createWasm
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3522}}},           // 500 resetWasm
	{Rule: 250, Stop: true},                                          // 501 resetWasm
	{Rule: 251, Edges: []Edge{{Kind: Step, Target: 3551}}},           // 502 branchValue
	{Rule: 251, Stop: true},                                          // 503 branchValue
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 3558}}},           // 504 signedLiteral
	{Rule: 252, Stop: true},                                          // 505 signedLiteral
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 3560}}},           // 506 number
	{Rule: 253, Stop: true},                                          // 507 number
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3562}}},           // 508 createGenerator
	{Rule: 254, Stop: true},                                          // 509 createGenerator
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3578}}},           // 510 alterGenerator
	{Rule: 255, Stop: true},                                          // 511 alterGenerator
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 3604}}},           // 512 generatorOperation
	{Rule: 256, Stop: true},                                          // 513 generatorOperation
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3607}}},           // 514 createIngestor
	{Rule: 257, Stop: true},                                          // 515 createIngestor
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3627}}},           // 516 ingestError
	{Rule: 258, Stop: true},                                          // 517 ingestError
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3635}}},           // 518 generalRoute
	{Rule: 259, Stop: true},                                          // 519 generalRoute
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 3662}}},           // 520 ingestOrigin
	{Rule: 260, Stop: true},                                          // 521 ingestOrigin
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3664}}},           // 522 decoding
	{Rule: 261, Stop: true},                                          // 523 decoding
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3687}}},           // 524 decodedField
	{Rule: 262, Stop: true},                                          // 525 decodedField
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 3700}}},           // 526 fieldOption
	{Rule: 263, Stop: true},                                          // 527 fieldOption
	{Rule: 264, Edges: []Edge{{Kind: Step, Target: 3702}}},           // 528 timestamp
	{Rule: 264, Stop: true},                                          // 529 timestamp
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3721}}},           // 530 ingestSource
	{Rule: 265, Stop: true},                                          // 531 ingestSource
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 3723}}},           // 532 kafkaSource
	{Rule: 266, Stop: true},                                          // 533 kafkaSource
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 3740}}},           // 534 tombstoneRule
	{Rule: 267, Stop: true},                                          // 535 tombstoneRule
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 3748}}},           // 536 kafkaOffset
	{Rule: 268, Stop: true},                                          // 537 kafkaOffset
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3750}}},           // 538 natsSource
	{Rule: 269, Stop: true},                                          // 539 natsSource
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3764}}},           // 540 endpointSource
	{Rule: 270, Stop: true},                                          // 541 endpointSource
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 3770}}},           // 542 pathSource
	{Rule: 271, Stop: true},                                          // 543 pathSource
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3791}}},           // 544 endpointMode
	{Rule: 272, Stop: true},                                          // 545 endpointMode
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3793}}},           // 546 httpSource
	{Rule: 273, Stop: true},                                          // 547 httpSource
	{Rule: 274, Edges: []Edge{{Kind: Step, Target: 3798}}},           // 548 prometheusSource
	{Rule: 274, Stop: true},                                          // 549 prometheusSource
	{Rule: 275, Edges: []Edge{{Kind: Step, Target: 3805}}},           // 550 pulsarSource
	{Rule: 275, Stop: true},                                          // 551 pulsarSource
	{Rule: 276, Edges: []Edge{{Kind: Step, Target: 3818}}},           // 552 rabbitmqSource
	{Rule: 276, Stop: true},                                          // 553 rabbitmqSource
	{Rule: 277, Edges: []Edge{{Kind: Step, Target: 3829}}},           // 554 sqsSource
	{Rule: 277, Stop: true},                                          // 555 sqsSource
	{Rule: 278, Edges: []Edge{{Kind: Step, Target: 3840}}},           // 556 redisSource
	{Rule: 278, Stop: true},                                          // 557 redisSource
	{Rule: 279, Edges: []Edge{{Kind: Step, Target: 3849}}},           // 558 mqttSource
	{Rule: 279, Stop: true},                                          // 559 mqttSource
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3878}}},           // 560 zeromqSource
	{Rule: 280, Stop: true},                                          // 561 zeromqSource
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 3884}}},           // 562 websocketsSource
	{Rule: 281, Stop: true},                                          // 563 websocketsSource
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 3890}}},           // 564 syslogSource
	{Rule: 282, Stop: true},                                          // 565 syslogSource
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 3896}}},           // 566 clientSource
	{Rule: 283, Stop: true},                                          // 567 clientSource
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 3903}}},           // 568 instances
	{Rule: 284, Stop: true},                                          // 569 instances
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 3909}}},           // 570 logMode
	{Rule: 285, Stop: true},                                          // 571 logMode
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 3913}}},           // 572 mqttMode
	{Rule: 286, Stop: true},                                          // 573 mqttMode
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 3915}}},           // 574 ackParallel
	{Rule: 287, Stop: true},                                          // 575 ackParallel
	{Rule: 288, Edges: []Edge{{Kind: Step, Target: 3928}}},           // 576 batchTimeout
	{Rule: 288, Stop: true},                                          // 577 batchTimeout
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 3932}}},           // 578 ackSequential
	{Rule: 289, Stop: true},                                          // 579 ackSequential
	{Rule: 290, Edges: []Edge{{Kind: Step, Target: 3940}}},           // 580 noAckParallel
	{Rule: 290, Stop: true},                                          // 581 noAckParallel
	{Rule: 291, Edges: []Edge{{Kind: Step, Target: 3943}}},           // 582 noAckSequential
	{Rule: 291, Stop: true},                                          // 583 noAckSequential
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 3946}}},           // 584 quiesce
	{Rule: 292, Stop: true},                                          // 585 quiesce
	{Rule: 293, Edges: []Edge{{Kind: Step, Target: 3966}}},           // 586 quiesceMode
	{Rule: 293, Stop: true},                                          // 587 quiesceMode
	{Rule: 294, Edges: []Edge{{Kind: Step, Target: 3987}}},           // 588 ingestorEntity
	{Rule: 294, Stop: true},                                          // 589 ingestorEntity
	{Rule: 295, Edges: []Edge{{Kind: Step, Target: 3990}}},           // 590 alterIngestor
	{Rule: 295, Stop: true},                                          // 591 alterIngestor
	{Rule: 296, Edges: []Edge{{Kind: Step, Target: 4040}}},           // 592 ingestorOperation
	{Rule: 296, Stop: true},                                          // 593 ingestorOperation
	{Rule: 297, Edges: []Edge{{Kind: Step, Target: 4042}}},           // 594 createEmitter
	{Rule: 297, Stop: true},                                          // 595 createEmitter
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 4089}}},           // 596 emitTarget
	{Rule: 298, Stop: true},                                          // 597 emitTarget
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 4091}}},           // 598 emitEncoding
	{Rule: 299, Stop: true},                                          // 599 emitEncoding
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 4107}}},           // 600 codecSink
	{Rule: 300, Stop: true},                                          // 601 codecSink
	{Rule: 301, Edges: []Edge{{Kind: Step, Target: 4109}}},           // 602 kafkaSink
	{Rule: 301, Stop: true},                                          // 603 kafkaSink
	{Rule: 302, Edges: []Edge{{Kind: Step, Target: 4117}}},           // 604 natsSink
	{Rule: 302, Stop: true},                                          // 605 natsSink
	{Rule: 303, Edges: []Edge{{Kind: Step, Target: 4124}}},           // 606 pulsarSink
	{Rule: 303, Stop: true},                                          // 607 pulsarSink
	{Rule: 304, Edges: []Edge{{Kind: Step, Target: 4132}}},           // 608 rabbitmqSink
	{Rule: 304, Stop: true},                                          // 609 rabbitmqSink
	{Rule: 305, Edges: []Edge{{Kind: Step, Target: 4140}}},           // 610 redisSink
	{Rule: 305, Stop: true},                                          // 611 redisSink
	{Rule: 306, Edges: []Edge{{Kind: Step, Target: 4149}}},           // 612 mqttSink
	{Rule: 306, Stop: true},                                          // 613 mqttSink
	{Rule: 307, Edges: []Edge{{Kind: Step, Target: 4157}}},           // 614 zeromqSink
	{Rule: 307, Stop: true},                                          // 615 zeromqSink
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 4163}}},           // 616 sqsSink
	{Rule: 308, Stop: true},                                          // 617 sqsSink
	{Rule: 309, Edges: []Edge{{Kind: Step, Target: 4173}}},           // 618 fifoGroup
	{Rule: 309, Stop: true},                                          // 619 fifoGroup
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 4180}}},           // 620 sqsSinkMode
	{Rule: 310, Stop: true},                                          // 621 sqsSinkMode
	{Rule: 311, Edges: []Edge{{Kind: Step, Target: 4197}}},           // 622 sqsQueue
	{Rule: 311, Stop: true},                                          // 623 sqsQueue
	{Rule: 312, Edges: []Edge{{Kind: Step, Target: 4199}}},           // 624 sentrySink
	{Rule: 312, Stop: true},                                          // 625 sentrySink
	{Rule: 313, Edges: []Edge{{Kind: Step, Target: 4205}}},           // 626 syslogSink
	{Rule: 313, Stop: true},                                          // 627 syslogSink
	{Rule: 314, Edges: []Edge{{Kind: Step, Target: 4211}}},           // 628 noAckMode
	{Rule: 314, Stop: true},                                          // 629 noAckMode
	{Rule: 315, Edges: []Edge{{Kind: Step, Target: 4215}}},           // 630 ackMode
	{Rule: 315, Stop: true},                                          // 631 ackMode
	{Rule: 316, Edges: []Edge{{Kind: Step, Target: 4227}}},           // 632 brokerMode
	{Rule: 316, Stop: true},                                          // 633 brokerMode
	{Rule: 317, Edges: []Edge{{Kind: Step, Target: 4229}}},           // 634 mqttSinkMode
	{Rule: 317, Stop: true},                                          // 635 mqttSinkMode
	{Rule: 318, Edges: []Edge{{Kind: Step, Target: 4238}}},           // 636 natsSinkMode
	{Rule: 318, Stop: true},                                          // 637 natsSinkMode
	{Rule: 319, Edges: []Edge{{Kind: Step, Target: 4245}}},           // 638 rowSink
	{Rule: 319, Stop: true},                                          // 639 rowSink
	{Rule: 320, Edges: []Edge{{Kind: Step, Target: 4247}}},           // 640 clickhouseSink
	{Rule: 320, Stop: true},                                          // 641 clickhouseSink
	{Rule: 321, Edges: []Edge{{Kind: Step, Target: 4259}}},           // 642 postgresSink
	{Rule: 321, Stop: true},                                          // 643 postgresSink
	{Rule: 322, Edges: []Edge{{Kind: Step, Target: 4279}}},           // 644 mysqlSink
	{Rule: 322, Stop: true},                                          // 645 mysqlSink
	{Rule: 323, Edges: []Edge{{Kind: Step, Target: 4296}}},           // 646 mongodbSink
	{Rule: 323, Stop: true},                                          // 647 mongodbSink
	{Rule: 324, Edges: []Edge{{Kind: Step, Target: 4315}}},           // 648 icebergSink
	{Rule: 324, Stop: true},                                          // 649 icebergSink
	{Rule: 325, Edges: []Edge{{Kind: Step, Target: 4330}}},           // 650 conflictAction
	{Rule: 325, Stop: true},                                          // 651 conflictAction
	{Rule: 326, Edges: []Edge{{Kind: Step, Target: 4333}}},           // 652 valuesMap
	{Rule: 326, Stop: true},                                          // 653 valuesMap
	{Rule: 327, Edges: []Edge{{Kind: Step, Target: 4348}}},           // 654 valueItem
	{Rule: 327, Stop: true},                                          // 655 valueItem
	{Rule: 328, Edges: []Edge{{Kind: Step, Target: 4352}}},           // 656 conflictTarget
	{Rule: 328, Stop: true},                                          // 657 conflictTarget
	{Rule: 329, Edges: []Edge{{Kind: Step, Target: 4366}}},           // 658 maxBatch
	{Rule: 329, Stop: true},                                          // 659 maxBatch
	{Rule: 330, Edges: []Edge{{Kind: Step, Target: 4371}}},           // 660 commitPolicy
	{Rule: 330, Stop: true},                                          // 661 commitPolicy
	{Rule: 331, Edges: []Edge{{Kind: Step, Target: 4378}}},           // 662 httpSink
	{Rule: 331, Stop: true},                                          // 663 httpSink
	{Rule: 332, Edges: []Edge{{Kind: Step, Target: 4389}}},           // 664 method
	{Rule: 332, Stop: true},                                          // 665 method
	{Rule: 333, Edges: []Edge{{Kind: Step, Target: 4392}}},           // 666 requestMode
	{Rule: 333, Stop: true},                                          // 667 requestMode
	{Rule: 334, Edges: []Edge{{Kind: Step, Target: 4396}}},           // 668 clientSink
	{Rule: 334, Stop: true},                                          // 669 clientSink
	{Rule: 335, Edges: []Edge{{Kind: Step, Target: 4403}}},           // 670 clientBatch
	{Rule: 335, Stop: true},                                          // 671 clientBatch
	{Rule: 336, Edges: []Edge{{Kind: Step, Target: 4411}}},           // 672 alterEmitter
	{Rule: 336, Stop: true},                                          // 673 alterEmitter
	{Rule: 337, Edges: []Edge{{Kind: Step, Target: 4453}}},           // 674 emitterOperation
	{Rule: 337, Stop: true},                                          // 675 emitterOperation
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 4460}}},           // 676 anySinkMode
	{Rule: 338, Stop: true},                                          // 677 anySinkMode
	{Rule: 339, Edges: []Edge{{Kind: Step, Target: 4462}}},           // 678 word
	{Rule: 339, Stop: true},                                          // 679 word
	{Rule: 340, Edges: []Edge{{Kind: Step, Target: 4464}}},           // 680 name
	{Rule: 340, Stop: true},                                          // 681 name
	{Rule: 341, Edges: []Edge{{Kind: Step, Target: 4466}}},           // 682 relayName
	{Rule: 341, Stop: true},                                          // 683 relayName
	{Rule: 342, Edges: []Edge{{Kind: Step, Target: 4468}}},           // 684 ident
	{Rule: 342, Stop: true},                                          // 685 ident
	{Rule: 343, Edges: []Edge{{Kind: Step, Target: 4470}}},           // 686 instantWord
	{Rule: 343, Stop: true},                                          // 687 instantWord
	{Rule: 344, Edges: []Edge{{Kind: Step, Target: 4472}}},           // 688 freshName
	{Rule: 344, Stop: true},                                          // 689 freshName
	{Rule: 345, Edges: []Edge{{Kind: Step, Target: 4474}}},           // 690 freshRelay
	{Rule: 345, Stop: true},                                          // 691 freshRelay
	{Rule: 346, Edges: []Edge{{Kind: Step, Target: 4476}}},           // 692 freshField
	{Rule: 346, Stop: true},                                          // 693 freshField
	{Rule: 347, Edges: []Edge{{Kind: Step, Target: 4478}}},           // 694 field
	{Rule: 347, Stop: true},                                          // 695 field
	{Rule: 348, Edges: []Edge{{Kind: Step, Target: 4480}}},           // 696 schemaRef
	{Rule: 348, Stop: true},                                          // 697 schemaRef
	{Rule: 349, Edges: []Edge{{Kind: Step, Target: 4482}}},           // 698 jsonWireSchemaRef
	{Rule: 349, Stop: true},                                          // 699 jsonWireSchemaRef
	{Rule: 350, Edges: []Edge{{Kind: Step, Target: 4484}}},           // 700 cborWireSchemaRef
	{Rule: 350, Stop: true},                                          // 701 cborWireSchemaRef
	{Rule: 351, Edges: []Edge{{Kind: Step, Target: 4486}}},           // 702 avroWireSchemaRef
	{Rule: 351, Stop: true},                                          // 703 avroWireSchemaRef
	{Rule: 352, Edges: []Edge{{Kind: Step, Target: 4488}}},           // 704 codecRef
	{Rule: 352, Stop: true},                                          // 705 codecRef
	{Rule: 353, Edges: []Edge{{Kind: Step, Target: 4490}}},           // 706 resourceRef
	{Rule: 353, Stop: true},                                          // 707 resourceRef
	{Rule: 354, Edges: []Edge{{Kind: Step, Target: 4492}}},           // 708 clientRef
	{Rule: 354, Stop: true},                                          // 709 clientRef
	{Rule: 355, Edges: []Edge{{Kind: Step, Target: 4494}}},           // 710 vhostRef
	{Rule: 355, Stop: true},                                          // 711 vhostRef
	{Rule: 356, Edges: []Edge{{Kind: Step, Target: 4496}}},           // 712 endpointRef
	{Rule: 356, Stop: true},                                          // 713 endpointRef
	{Rule: 357, Edges: []Edge{{Kind: Step, Target: 4498}}},           // 714 signalingRef
	{Rule: 357, Stop: true},                                          // 715 signalingRef
	{Rule: 358, Edges: []Edge{{Kind: Step, Target: 4500}}},           // 716 branchRef
	{Rule: 358, Stop: true},                                          // 717 branchRef
	{Rule: 359, Edges: []Edge{{Kind: Step, Target: 4502}}},           // 718 relayRef
	{Rule: 359, Stop: true},                                          // 719 relayRef
	{Rule: 360, Edges: []Edge{{Kind: Step, Target: 4504}}},           // 720 ingestorRef
	{Rule: 360, Stop: true},                                          // 721 ingestorRef
	{Rule: 361, Edges: []Edge{{Kind: Step, Target: 4506}}},           // 722 reingestorRef
	{Rule: 361, Stop: true},                                          // 723 reingestorRef
	{Rule: 362, Edges: []Edge{{Kind: Step, Target: 4508}}},           // 724 junctionRef
	{Rule: 362, Stop: true},                                          // 725 junctionRef
	{Rule: 363, Edges: []Edge{{Kind: Step, Target: 4510}}},           // 726 deduplicatorRef
	{Rule: 363, Stop: true},                                          // 727 deduplicatorRef
	{Rule: 364, Edges: []Edge{{Kind: Step, Target: 4512}}},           // 728 reordererRef
	{Rule: 364, Stop: true},                                          // 729 reordererRef
	{Rule: 365, Edges: []Edge{{Kind: Step, Target: 4514}}},           // 730 windowRef
	{Rule: 365, Stop: true},                                          // 731 windowRef
	{Rule: 366, Edges: []Edge{{Kind: Step, Target: 4516}}},           // 732 correlatorRef
	{Rule: 366, Stop: true},                                          // 733 correlatorRef
	{Rule: 367, Edges: []Edge{{Kind: Step, Target: 4518}}},           // 734 inferencerRef
	{Rule: 367, Stop: true},                                          // 735 inferencerRef
	{Rule: 368, Edges: []Edge{{Kind: Step, Target: 4520}}},           // 736 wasmRef
	{Rule: 368, Stop: true},                                          // 737 wasmRef
	{Rule: 369, Edges: []Edge{{Kind: Step, Target: 4522}}},           // 738 generatorRef
	{Rule: 369, Stop: true},                                          // 739 generatorRef
	{Rule: 370, Edges: []Edge{{Kind: Step, Target: 4524}}},           // 740 emitterRef
	{Rule: 370, Stop: true},                                          // 741 emitterRef
	{Rule: 371, Edges: []Edge{{Kind: Step, Target: 4526}}},           // 742 placementRef
	{Rule: 371, Stop: true},                                          // 743 placementRef
	{Rule: 372, Edges: []Edge{{Kind: Step, Target: 4528}}},           // 744 hashMapRef
	{Rule: 372, Stop: true},                                          // 745 hashMapRef
	{Rule: 373, Edges: []Edge{{Kind: Step, Target: 4530}}},           // 746 udfRef
	{Rule: 373, Stop: true},                                          // 747 udfRef
	{Rule: 374, Edges: []Edge{{Kind: Step, Target: 4532}}},           // 748 nodeMember
	{Rule: 374, Stop: true},                                          // 749 nodeMember
	{Rule: 375, Edges: []Edge{{Kind: Step, Target: 4534}}},           // 750 domainRef
	{Rule: 375, Stop: true},                                          // 751 domainRef
	{Rule: 376, Edges: []Edge{{Kind: Step, Target: 4536}}},           // 752 userRef
	{Rule: 376, Stop: true},                                          // 753 userRef
	{Rule: 377, Edges: []Edge{{Kind: Step, Target: 4538}}},           // 754 tokenRef
	{Rule: 377, Stop: true},                                          // 755 tokenRef
	{Rule: 378, Edges: []Edge{{Kind: Step, Target: 4540}}},           // 756 subscriptionRef
	{Rule: 378, Stop: true},                                          // 757 subscriptionRef
	{Rule: 379, Edges: []Edge{{Kind: Step, Target: 4542}}},           // 758 nodeRef
	{Rule: 379, Stop: true},                                          // 759 nodeRef
	{Rule: 0, Edges: []Edge{{Kind: Call, Target: 761, Callee: 2}}},   // 760 statementText
	{Rule: 0, Edges: []Edge{{Kind: Accept, Target: 762, Set: 0}}},    // 761 statementText
	{Rule: 0, Edges: []Edge{{Kind: Step, Target: 1}}},                // 762 statementText
	{Rule: 1, Edges: []Edge{{Kind: Call, Target: 764, Callee: 134}}}, // 763 expressionText
	{Rule: 1, Edges: []Edge{{Kind: Accept, Target: 765, Set: 0}}},    // 764 expressionText
	{Rule: 1, Edges: []Edge{{Kind: Step, Target: 3}}},                // 765 expressionText
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 794, Callee: 3}}},   // 766 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 794, Callee: 6}}},   // 767 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 794, Callee: 104}}}, // 768 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 794, Callee: 106}}}, // 769 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 794, Callee: 109}}}, // 770 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 794, Callee: 12}}},  // 771 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 794, Callee: 16}}},  // 772 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 794, Callee: 125}}}, // 773 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 794, Callee: 126}}}, // 774 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 794, Callee: 127}}}, // 775 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 794, Callee: 128}}}, // 776 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 794, Callee: 129}}}, // 777 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 794, Callee: 103}}}, // 778 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 794, Callee: 130}}}, // 779 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 794, Callee: 67}}},  // 780 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 794, Callee: 68}}},  // 781 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 794, Callee: 250}}}, // 782 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 794, Callee: 98}}},  // 783 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 794, Callee: 115}}}, // 784 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 794, Callee: 116}}}, // 785 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 794, Callee: 117}}}, // 786 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 794, Callee: 120}}}, // 787 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 794, Callee: 119}}}, // 788 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 794, Callee: 131}}}, // 789 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 794, Callee: 132}}}, // 790 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 794, Callee: 21}}},  // 791 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 794, Callee: 22}}},  // 792 statement
	{Rule: 2, Edges: []Edge{{Kind: Step, Target: 766}, {Kind: Step, Target: 767}, {Kind: Step, Target: 768}, {Kind: Step, Target: 769}, {Kind: Step, Target: 770}, {Kind: Step, Target: 771}, {Kind: Step, Target: 772}, {Kind: Step, Target: 773}, {Kind: Step, Target: 774}, {Kind: Step, Target: 775}, {Kind: Step, Target: 776}, {Kind: Step, Target: 777}, {Kind: Step, Target: 778}, {Kind: Step, Target: 779}, {Kind: Step, Target: 780}, {Kind: Step, Target: 781}, {Kind: Step, Target: 782}, {Kind: Step, Target: 783}, {Kind: Step, Target: 784}, {Kind: Step, Target: 785}, {Kind: Step, Target: 786}, {Kind: Step, Target: 787}, {Kind: Step, Target: 788}, {Kind: Step, Target: 789}, {Kind: Step, Target: 790}, {Kind: Step, Target: 791}, {Kind: Step, Target: 792}}}, // 793 statement
	{Rule: 2, Edges: []Edge{{Kind: Step, Target: 5}}},                                                         // 794 statement
	{Rule: 3, Edges: []Edge{{Kind: Accept, Target: 803, Set: 1}}},                                             // 795 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Call, Target: 799, Callee: 154}}},                                          // 796 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Call, Target: 799, Callee: 156}}},                                          // 797 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 796}, {Kind: Step, Target: 797}, {Kind: Step, Target: 799}}}, // 798 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 800}}},                                                       // 799 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Call, Target: 804, Callee: 4}}},                                            // 800 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Call, Target: 804, Callee: 101}}},                                          // 801 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Call, Target: 804, Callee: 25}}},                                           // 802 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 798}, {Kind: Step, Target: 801}, {Kind: Step, Target: 802}}}, // 803 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 7}}},                                                         // 804 createStatement
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 827, Callee: 7}}},                                            // 805 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 827, Callee: 17}}},                                           // 806 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 827, Callee: 28}}},                                           // 807 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 827, Callee: 37}}},                                           // 808 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 827, Callee: 49}}},                                           // 809 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 827, Callee: 89}}},                                           // 810 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 827, Callee: 70}}},                                           // 811 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 827, Callee: 72}}},                                           // 812 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 827, Callee: 77}}},                                           // 813 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 827, Callee: 83}}},                                           // 814 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 827, Callee: 85}}},                                           // 815 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 827, Callee: 257}}},                                          // 816 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 819, Callee: 157}}},                                          // 817 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 817}, {Kind: Step, Target: 819}}},                            // 818 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 820}}},                                                       // 819 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 827, Callee: 5}}},                                            // 820 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 827, Callee: 254}}},                                          // 821 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 827, Callee: 65}}},                                           // 822 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 827, Callee: 92}}},                                           // 823 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 827, Callee: 97}}},                                           // 824 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 827, Callee: 99}}},                                           // 825 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 805}, {Kind: Step, Target: 806}, {Kind: Step, Target: 807}, {Kind: Step, Target: 808}, {Kind: Step, Target: 809}, {Kind: Step, Target: 810}, {Kind: Step, Target: 811}, {Kind: Step, Target: 812}, {Kind: Step, Target: 813}, {Kind: Step, Target: 814}, {Kind: Step, Target: 815}, {Kind: Step, Target: 816}, {Kind: Step, Target: 818}, {Kind: Step, Target: 821}, {Kind: Step, Target: 822}, {Kind: Step, Target: 823}, {Kind: Step, Target: 824}, {Kind: Step, Target: 825}}}, // 826 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 9}}},                // 827 createNamed
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 838, Callee: 210}}}, // 828 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 838, Callee: 215}}}, // 829 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 838, Callee: 218}}}, // 830 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 838, Callee: 221}}}, // 831 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 838, Callee: 229}}}, // 832 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 838, Callee: 243}}}, // 833 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 838, Callee: 245}}}, // 834 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 838, Callee: 249}}}, // 835 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 838, Callee: 297}}}, // 836 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Step, Target: 828}, {Kind: Step, Target: 829}, {Kind: Step, Target: 830}, {Kind: Step, Target: 831}, {Kind: Step, Target: 832}, {Kind: Step, Target: 833}, {Kind: Step, Target: 834}, {Kind: Step, Target: 835}, {Kind: Step, Target: 836}}}, // 837 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Step, Target: 11}}},               // 838 createProcessor
	{Rule: 6, Edges: []Edge{{Kind: Accept, Target: 853, Set: 2}}},    // 839 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 854, Callee: 11}}},  // 840 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 854, Callee: 35}}},  // 841 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 854, Callee: 45}}},  // 842 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 854, Callee: 87}}},  // 843 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 854, Callee: 295}}}, // 844 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 854, Callee: 211}}}, // 845 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 854, Callee: 224}}}, // 846 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 854, Callee: 225}}}, // 847 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 854, Callee: 227}}}, // 848 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 854, Callee: 255}}}, // 849 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 854, Callee: 336}}}, // 850 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 854, Callee: 95}}},  // 851 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 854, Callee: 18}}},  // 852 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Step, Target: 840}, {Kind: Step, Target: 841}, {Kind: Step, Target: 842}, {Kind: Step, Target: 843}, {Kind: Step, Target: 844}, {Kind: Step, Target: 845}, {Kind: Step, Target: 846}, {Kind: Step, Target: 847}, {Kind: Step, Target: 848}, {Kind: Step, Target: 849}, {Kind: Step, Target: 850}, {Kind: Step, Target: 851}, {Kind: Step, Target: 852}}}, // 853 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Step, Target: 13}}},                                                                                        // 854 alterStatement
	{Rule: 7, Edges: []Edge{{Kind: Accept, Target: 857, Set: 3}}},                                                                             // 855 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 855}, {Kind: Step, Target: 857}}},                                                            // 856 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 858}}},                                                                                       // 857 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Accept, Target: 859, Set: 4}}},                                                                             // 858 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Call, Target: 862, Callee: 344}}},                                                                          // 859 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Call, Target: 862, Callee: 8}}},                                                                            // 860 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 856}, {Kind: Step, Target: 860}}},                                                            // 861 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 864}}},                                                                                       // 862 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Call, Target: 865, Callee: 9}}},                                                                            // 863 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 863}, {Kind: Step, Target: 865}}},                                                            // 864 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 15}}},                                                                                        // 865 createDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 867, Set: 5}}},                                                                             // 866 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 868, Set: 4}}},                                                                             // 867 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Call, Target: 869, Callee: 344}}},                                                                          // 868 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 870, Set: 6}}},                                                                             // 869 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 871, Set: 7}}},                                                                             // 870 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Call, Target: 872, Callee: 160}}},                                                                          // 871 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 873, Set: 8}}},                                                                             // 872 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Call, Target: 874, Callee: 160}}},                                                                          // 873 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Step, Target: 17}}},                                                                                        // 874 pacedDomain
	{Rule: 9, Edges: []Edge{{Kind: Accept, Target: 876, Set: 9}}},                                                                             // 875 domainPlacement
	{Rule: 9, Edges: []Edge{{Kind: Call, Target: 877, Callee: 10}}},                                                                           // 876 domainPlacement
	{Rule: 9, Edges: []Edge{{Kind: Step, Target: 19}}},                                                                                        // 877 domainPlacement
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 879, Set: 10}}},                                                                           // 878 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 886, Set: 11}}},                                                                           // 879 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 881, Set: 12}}},                                                                           // 880 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 886, Set: 11}}},                                                                           // 881 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 886, Set: 13}}},                                                                           // 882 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 884, Set: 14}}},                                                                           // 883 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 886, Set: 15}}},                                                                           // 884 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Step, Target: 878}, {Kind: Step, Target: 880}, {Kind: Step, Target: 882}, {Kind: Step, Target: 883}}},     // 885 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Step, Target: 21}}},                                                                                       // 886 placementPolicy
	{Rule: 11, Edges: []Edge{{Kind: Accept, Target: 888, Set: 4}}},                                                                            // 887 alterDomain
	{Rule: 11, Edges: []Edge{{Kind: Accept, Target: 889, Set: 16}}},                                                                           // 888 alterDomain
	{Rule: 11, Edges: []Edge{{Kind: Accept, Target: 890, Set: 9}}},                                                                            // 889 alterDomain
	{Rule: 11, Edges: []Edge{{Kind: Call, Target: 891, Callee: 10}}},                                                                          // 890 alterDomain
	{Rule: 11, Edges: []Edge{{Kind: Step, Target: 23}}},                                                                                       // 891 alterDomain
	{Rule: 12, Edges: []Edge{{Kind: Accept, Target: 894, Set: 17}}},                                                                           // 892 startDomain
	{Rule: 12, Edges: []Edge{{Kind: Call, Target: 895, Callee: 13}}},                                                                          // 893 startDomain
	{Rule: 12, Edges: []Edge{{Kind: Step, Target: 893}, {Kind: Step, Target: 895}}},                                                           // 894 startDomain
	{Rule: 12, Edges: []Edge{{Kind: Step, Target: 25}}},                                                                                       // 895 startDomain
	{Rule: 13, Edges: []Edge{{Kind: Accept, Target: 899, Set: 18}}},                                                                           // 896 startAt
	{Rule: 13, Edges: []Edge{{Kind: Accept, Target: 900, Set: 19}}},                                                                           // 897 startAt
	{Rule: 13, Edges: []Edge{{Kind: Call, Target: 900, Callee: 14}}},                                                                          // 898 startAt
	{Rule: 13, Edges: []Edge{{Kind: Step, Target: 897}, {Kind: Step, Target: 898}}},                                                           // 899 startAt
	{Rule: 13, Edges: []Edge{{Kind: Step, Target: 902}}},                                                                                      // 900 startAt
	{Rule: 13, Edges: []Edge{{Kind: Call, Target: 903, Callee: 15}}},                                                                          // 901 startAt
	{Rule: 13, Edges: []Edge{{Kind: Step, Target: 901}, {Kind: Step, Target: 903}}},                                                           // 902 startAt
	{Rule: 13, Edges: []Edge{{Kind: Step, Target: 27}}},                                                                                       // 903 startAt
	{Rule: 14, Edges: []Edge{{Kind: Accept, Target: 907, Set: 20}}},                                                                           // 904 instant
	{Rule: 14, Edges: []Edge{{Kind: Call, Target: 907, Callee: 343}}},                                                                         // 905 instant
	{Rule: 14, Edges: []Edge{{Kind: Step, Target: 904}, {Kind: Step, Target: 905}}},                                                           // 906 instant
	{Rule: 14, Edges: []Edge{{Kind: Step, Target: 29}}},                                                                                       // 907 instant
	{Rule: 15, Edges: []Edge{{Kind: Accept, Target: 909, Set: 21}}},                                                                           // 908 timeRate
	{Rule: 15, Edges: []Edge{{Kind: Accept, Target: 910, Set: 22}}},                                                                           // 909 timeRate
	{Rule: 15, Edges: []Edge{{Kind: Accept, Target: 911, Set: 23}}},                                                                           // 910 timeRate
	{Rule: 15, Edges: []Edge{{Kind: Step, Target: 31}}},                                                                                       // 911 timeRate
	{Rule: 16, Edges: []Edge{{Kind: Accept, Target: 913, Set: 24}}},                                                                           // 912 stopDomain
	{Rule: 16, Edges: []Edge{{Kind: Step, Target: 33}}},                                                                                       // 913 stopDomain
	{Rule: 17, Edges: []Edge{{Kind: Accept, Target: 915, Set: 25}}},                                                                           // 914 createUser
	{Rule: 17, Edges: []Edge{{Kind: Call, Target: 916, Callee: 344}}},                                                                         // 915 createUser
	{Rule: 17, Edges: []Edge{{Kind: Accept, Target: 917, Set: 6}}},                                                                            // 916 createUser
	{Rule: 17, Edges: []Edge{{Kind: Accept, Target: 918, Set: 26}}},                                                                           // 917 createUser
	{Rule: 17, Edges: []Edge{{Kind: Accept, Target: 919, Set: 20}}},                                                                           // 918 createUser
	{Rule: 17, Edges: []Edge{{Kind: Step, Target: 35}}},                                                                                       // 919 createUser
	{Rule: 18, Edges: []Edge{{Kind: Accept, Target: 921, Set: 25}}},                                                                           // 920 alterUser
	{Rule: 18, Edges: []Edge{{Kind: Call, Target: 922, Callee: 376}}},                                                                         // 921 alterUser
	{Rule: 18, Edges: []Edge{{Kind: Accept, Target: 923, Set: 16}}},                                                                           // 922 alterUser
	{Rule: 18, Edges: []Edge{{Kind: Accept, Target: 924, Set: 26}}},                                                                           // 923 alterUser
	{Rule: 18, Edges: []Edge{{Kind: Accept, Target: 925, Set: 20}}},                                                                           // 924 alterUser
	{Rule: 18, Edges: []Edge{{Kind: Step, Target: 37}}},                                                                                       // 925 alterUser
	{Rule: 19, Edges: []Edge{{Kind: Accept, Target: 928, Set: 4}}},                                                                            // 926 dropDomain
	{Rule: 19, Edges: []Edge{{Kind: Call, Target: 929, Callee: 155}}},                                                                         // 927 dropDomain
	{Rule: 19, Edges: []Edge{{Kind: Step, Target: 927}, {Kind: Step, Target: 929}}},                                                           // 928 dropDomain
	{Rule: 19, Edges: []Edge{{Kind: Step, Target: 930}}},                                                                                      // 929 dropDomain
	{Rule: 19, Edges: []Edge{{Kind: Call, Target: 931, Callee: 375}}},                                                                         // 930 dropDomain
	{Rule: 19, Edges: []Edge{{Kind: Step, Target: 39}}},                                                                                       // 931 dropDomain
	{Rule: 20, Edges: []Edge{{Kind: Accept, Target: 934, Set: 25}}},                                                                           // 932 dropUser
	{Rule: 20, Edges: []Edge{{Kind: Call, Target: 935, Callee: 155}}},                                                                         // 933 dropUser
	{Rule: 20, Edges: []Edge{{Kind: Step, Target: 933}, {Kind: Step, Target: 935}}},                                                           // 934 dropUser
	{Rule: 20, Edges: []Edge{{Kind: Step, Target: 936}}},                                                                                      // 935 dropUser
	{Rule: 20, Edges: []Edge{{Kind: Call, Target: 937, Callee: 376}}},                                                                         // 936 dropUser
	{Rule: 20, Edges: []Edge{{Kind: Step, Target: 41}}},                                                                                       // 937 dropUser
	{Rule: 21, Edges: []Edge{{Kind: Accept, Target: 939, Set: 27}}},                                                                           // 938 grant
	{Rule: 21, Edges: []Edge{{Kind: Call, Target: 940, Callee: 23}}},                                                                          // 939 grant
	{Rule: 21, Edges: []Edge{{Kind: Accept, Target: 941, Set: 28}}},                                                                           // 940 grant
	{Rule: 21, Edges: []Edge{{Kind: Call, Target: 942, Callee: 376}}},                                                                         // 941 grant
	{Rule: 21, Edges: []Edge{{Kind: Step, Target: 43}}},                                                                                       // 942 grant
	{Rule: 22, Edges: []Edge{{Kind: Accept, Target: 944, Set: 29}}},                                                                           // 943 revoke
	{Rule: 22, Edges: []Edge{{Kind: Call, Target: 945, Callee: 23}}},                                                                          // 944 revoke
	{Rule: 22, Edges: []Edge{{Kind: Accept, Target: 946, Set: 30}}},                                                                           // 945 revoke
	{Rule: 22, Edges: []Edge{{Kind: Call, Target: 947, Callee: 376}}},                                                                         // 946 revoke
	{Rule: 22, Edges: []Edge{{Kind: Step, Target: 45}}},                                                                                       // 947 revoke
	{Rule: 23, Edges: []Edge{{Kind: Accept, Target: 949, Set: 31}}},                                                                           // 948 scopedRight
	{Rule: 23, Edges: []Edge{{Kind: Accept, Target: 953, Set: 32}}},                                                                           // 949 scopedRight
	{Rule: 23, Edges: []Edge{{Kind: Accept, Target: 954, Set: 33}}},                                                                           // 950 scopedRight
	{Rule: 23, Edges: []Edge{{Kind: Accept, Target: 952, Set: 4}}},                                                                            // 951 scopedRight
	{Rule: 23, Edges: []Edge{{Kind: Call, Target: 954, Callee: 375}}},                                                                         // 952 scopedRight
	{Rule: 23, Edges: []Edge{{Kind: Step, Target: 950}, {Kind: Step, Target: 951}}},                                                           // 953 scopedRight
	{Rule: 23, Edges: []Edge{{Kind: Step, Target: 47}}},                                                                                       // 954 scopedRight
	{Rule: 24, Edges: []Edge{{Kind: Accept, Target: 957, Set: 34}}},                                                                           // 955 showGrants
	{Rule: 24, Edges: []Edge{{Kind: Call, Target: 958, Callee: 27}}},                                                                          // 956 showGrants
	{Rule: 24, Edges: []Edge{{Kind: Step, Target: 956}, {Kind: Step, Target: 958}}},                                                           // 957 showGrants
	{Rule: 24, Edges: []Edge{{Kind: Step, Target: 49}}},                                                                                       // 958 showGrants
	{Rule: 25, Edges: []Edge{{Kind: Accept, Target: 960, Set: 35}}},                                                                           // 959 createToken
	{Rule: 25, Edges: []Edge{{Kind: Call, Target: 962, Callee: 344}}},                                                                         // 960 createToken
	{Rule: 25, Edges: []Edge{{Kind: Call, Target: 963, Callee: 27}}},                                                                          // 961 createToken
	{Rule: 25, Edges: []Edge{{Kind: Step, Target: 961}, {Kind: Step, Target: 963}}},                                                           // 962 createToken
	{Rule: 25, Edges: []Edge{{Kind: Step, Target: 964}}},                                                                                      // 963 createToken
	{Rule: 25, Edges: []Edge{{Kind: Accept, Target: 965, Set: 36}}},                                                                           // 964 createToken
	{Rule: 25, Edges: []Edge{{Kind: Accept, Target: 966, Set: 37}}},                                                                           // 965 createToken
	{Rule: 25, Edges: []Edge{{Kind: Call, Target: 967, Callee: 160}}},                                                                         // 966 createToken
	{Rule: 25, Edges: []Edge{{Kind: Step, Target: 51}}},                                                                                       // 967 createToken
	{Rule: 26, Edges: []Edge{{Kind: Accept, Target: 970, Set: 35}}},                                                                           // 968 dropToken
	{Rule: 26, Edges: []Edge{{Kind: Call, Target: 971, Callee: 155}}},                                                                         // 969 dropToken
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 969}, {Kind: Step, Target: 971}}},                                                           // 970 dropToken
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 972}}},                                                                                      // 971 dropToken
	{Rule: 26, Edges: []Edge{{Kind: Call, Target: 974, Callee: 377}}},                                                                         // 972 dropToken
	{Rule: 26, Edges: []Edge{{Kind: Call, Target: 975, Callee: 27}}},                                                                          // 973 dropToken
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 973}, {Kind: Step, Target: 975}}},                                                           // 974 dropToken
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 53}}},                                                                                       // 975 dropToken
	{Rule: 27, Edges: []Edge{{Kind: Accept, Target: 977, Set: 38}}},                                                                           // 976 forUser
	{Rule: 27, Edges: []Edge{{Kind: Call, Target: 978, Callee: 376}}},                                                                         // 977 forUser
	{Rule: 27, Edges: []Edge{{Kind: Step, Target: 55}}},                                                                                       // 978 forUser
	{Rule: 28, Edges: []Edge{{Kind: Accept, Target: 980, Set: 39}}},                                                                           // 979 createSchema
	{Rule: 28, Edges: []Edge{{Kind: Call, Target: 981, Callee: 344}}},                                                                         // 980 createSchema
	{Rule: 28, Edges: []Edge{{Kind: Call, Target: 982, Callee: 29}}},                                                                          // 981 createSchema
	{Rule: 28, Edges: []Edge{{Kind: Step, Target: 57}}},                                                                                       // 982 createSchema
	{Rule: 29, Edges: []Edge{{Kind: Accept, Target: 984, Set: 40}}},                                                                           // 983 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Call, Target: 989, Callee: 30}}},                                                                          // 984 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Accept, Target: 986, Set: 41}}},                                                                           // 985 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Call, Target: 988, Callee: 30}}},                                                                          // 986 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 985}}},                                                                                      // 987 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 991}}},                                                                                      // 988 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 987}, {Kind: Step, Target: 990}}},                                                           // 989 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 993}}},                                                                                      // 990 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 989}}},                                                                                      // 991 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Accept, Target: 994, Set: 41}}},                                                                           // 992 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 992}, {Kind: Step, Target: 994}}},                                                           // 993 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 995}}},                                                                                      // 994 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Accept, Target: 996, Set: 42}}},                                                                           // 995 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 59}}},                                                                                       // 996 fieldList
	{Rule: 30, Edges: []Edge{{Kind: Call, Target: 998, Callee: 346}}},                                                                         // 997 schemaField
	{Rule: 30, Edges: []Edge{{Kind: Call, Target: 999, Callee: 32}}},                                                                          // 998 schemaField
	{Rule: 30, Edges: []Edge{{Kind: Call, Target: 1000, Callee: 31}}},                                                                         // 999 schemaField
	{Rule: 30, Edges: []Edge{{Kind: Step, Target: 61}}},                                                                                       // 1000 schemaField
	{Rule: 31, Edges: []Edge{{Kind: Accept, Target: 1003, Set: 43}}},                                                                          // 1001 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Accept, Target: 1004, Set: 44}}},                                                                          // 1002 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 1002}, {Kind: Step, Target: 1004}}},                                                         // 1003 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 1011}}},                                                                                     // 1004 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Accept, Target: 1007, Set: 44}}},                                                                          // 1005 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Accept, Target: 1008, Set: 43}}},                                                                          // 1006 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 1006}, {Kind: Step, Target: 1008}}},                                                         // 1007 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 1011}}},                                                                                     // 1008 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 1011}}},                                                                                     // 1009 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 1001}, {Kind: Step, Target: 1005}, {Kind: Step, Target: 1009}}},                             // 1010 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 63}}},                                                                                       // 1011 fieldModifiers
	{Rule: 32, Edges: []Edge{{Kind: Call, Target: 1030, Callee: 33}}},                                                                         // 1012 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Accept, Target: 1014, Set: 45}}},                                                                          // 1013 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Accept, Target: 1015, Set: 46}}},                                                                          // 1014 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Call, Target: 1018, Callee: 32}}},                                                                         // 1015 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Accept, Target: 1017, Set: 41}}},                                                                          // 1016 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Call, Target: 1019, Callee: 34}}},                                                                         // 1017 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1016}}},                                                                                     // 1018 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1020}}},                                                                                     // 1019 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1018}, {Kind: Step, Target: 1021}}},                                                         // 1020 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1022}}},                                                                                     // 1021 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Accept, Target: 1023, Set: 47}}},                                                                          // 1022 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1030}}},                                                                                     // 1023 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Accept, Target: 1025, Set: 48}}},                                                                          // 1024 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Accept, Target: 1026, Set: 46}}},                                                                          // 1025 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Call, Target: 1027, Callee: 32}}},                                                                         // 1026 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Accept, Target: 1028, Set: 47}}},                                                                          // 1027 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1030}}},                                                                                     // 1028 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1012}, {Kind: Step, Target: 1013}, {Kind: Step, Target: 1024}}},                             // 1029 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 65}}},                                                                                       // 1030 nervixType
	{Rule: 33, Edges: []Edge{{Kind: Accept, Target: 1032, Set: 49}}},                                                                          // 1031 scalarType
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 67}}},                                                                                       // 1032 scalarType
	{Rule: 34, Edges: []Edge{{Kind: Accept, Target: 1034, Set: 23}}},                                                                          // 1033 dimension
	{Rule: 34, Edges: []Edge{{Kind: Step, Target: 69}}},                                                                                       // 1034 dimension
	{Rule: 35, Edges: []Edge{{Kind: Accept, Target: 1036, Set: 39}}},                                                                          // 1035 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Call, Target: 1037, Callee: 348}}},                                                                        // 1036 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Call, Target: 1042, Callee: 36}}},                                                                         // 1037 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Accept, Target: 1039, Set: 41}}},                                                                          // 1038 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Call, Target: 1041, Callee: 36}}},                                                                         // 1039 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1038}}},                                                                                     // 1040 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1044}}},                                                                                     // 1041 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1040}, {Kind: Step, Target: 1043}}},                                                         // 1042 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1046}}},                                                                                     // 1043 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1042}}},                                                                                     // 1044 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Accept, Target: 1047, Set: 41}}},                                                                          // 1045 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1045}, {Kind: Step, Target: 1047}}},                                                         // 1046 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 71}}},                                                                                       // 1047 alterSchema
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1049, Set: 50}}},                                                                          // 1048 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1050, Set: 51}}},                                                                          // 1049 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1071, Callee: 30}}},                                                                         // 1050 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1052, Set: 52}}},                                                                          // 1051 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1053, Set: 51}}},                                                                          // 1052 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1071, Callee: 347}}},                                                                        // 1053 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1055, Set: 53}}},                                                                          // 1054 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1056, Set: 51}}},                                                                          // 1055 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1057, Callee: 347}}},                                                                        // 1056 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1058, Set: 28}}},                                                                          // 1057 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1059, Callee: 346}}},                                                                        // 1058 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1071}}},                                                                                     // 1059 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1061, Set: 2}}},                                                                           // 1060 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1062, Set: 51}}},                                                                          // 1061 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1068, Callee: 347}}},                                                                        // 1062 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1064, Set: 16}}},                                                                          // 1063 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1065, Set: 54}}},                                                                          // 1064 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1069, Callee: 32}}},                                                                         // 1065 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1067, Set: 55}}},                                                                          // 1066 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1069, Set: 56}}},                                                                          // 1067 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1063}, {Kind: Step, Target: 1066}}},                                                         // 1068 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1071}}},                                                                                     // 1069 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1048}, {Kind: Step, Target: 1051}, {Kind: Step, Target: 1054}, {Kind: Step, Target: 1060}}}, // 1070 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 73}}},                                                                                       // 1071 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1109, Set: 57}}},                                                                          // 1072 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1074, Set: 58}}},                                                                          // 1073 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1075, Set: 39}}},                                                                          // 1074 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1076, Callee: 344}}},                                                                        // 1075 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1077, Callee: 38}}},                                                                         // 1076 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1078, Set: 40}}},                                                                          // 1077 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1083, Callee: 39}}},                                                                         // 1078 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1080, Set: 41}}},                                                                          // 1079 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1082, Callee: 39}}},                                                                         // 1080 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1079}}},                                                                                     // 1081 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1085}}},                                                                                     // 1082 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1081}, {Kind: Step, Target: 1084}}},                                                         // 1083 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1087}}},                                                                                     // 1084 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1083}}},                                                                                     // 1085 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1088, Set: 41}}},                                                                          // 1086 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1086}, {Kind: Step, Target: 1088}}},                                                         // 1087 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1089}}},                                                                                     // 1088 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1090, Set: 42}}},                                                                          // 1089 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1110}}},                                                                                     // 1090 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1092, Set: 59}}},                                                                          // 1091 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1093, Set: 39}}},                                                                          // 1092 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1094, Callee: 344}}},                                                                        // 1093 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1095, Callee: 38}}},                                                                         // 1094 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1096, Set: 40}}},                                                                          // 1095 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1101, Callee: 42}}},                                                                         // 1096 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1098, Set: 41}}},                                                                          // 1097 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1100, Callee: 42}}},                                                                         // 1098 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1097}}},                                                                                     // 1099 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1103}}},                                                                                     // 1100 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1099}, {Kind: Step, Target: 1102}}},                                                         // 1101 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1105}}},                                                                                     // 1102 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1101}}},                                                                                     // 1103 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1106, Set: 41}}},                                                                          // 1104 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1104}, {Kind: Step, Target: 1106}}},                                                         // 1105 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1107}}},                                                                                     // 1106 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1108, Set: 42}}},                                                                          // 1107 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1110}}},                                                                                     // 1108 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1073}, {Kind: Step, Target: 1091}}},                                                         // 1109 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 75}}},                                                                                       // 1110 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Accept, Target: 1112, Set: 60}}},                                                                          // 1111 wireMode
	{Rule: 38, Edges: []Edge{{Kind: Accept, Target: 1113, Set: 61}}},                                                                          // 1112 wireMode
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 77}}},                                                                                       // 1113 wireMode
	{Rule: 39, Edges: []Edge{{Kind: Call, Target: 1115, Callee: 346}}},                                                                        // 1114 jsonField
	{Rule: 39, Edges: []Edge{{Kind: Call, Target: 1117, Callee: 41}}},                                                                         // 1115 jsonField
	{Rule: 39, Edges: []Edge{{Kind: Accept, Target: 1118, Set: 43}}},                                                                          // 1116 jsonField
	{Rule: 39, Edges: []Edge{{Kind: Step, Target: 1116}, {Kind: Step, Target: 1118}}},                                                         // 1117 jsonField
	{Rule: 39, Edges: []Edge{{Kind: Step, Target: 1120}}},                                                                                     // 1118 jsonField
	{Rule: 39, Edges: []Edge{{Kind: Call, Target: 1121, Callee: 40}}},                                                                         // 1119 jsonField
	{Rule: 39, Edges: []Edge{{Kind: Step, Target: 1119}, {Kind: Step, Target: 1121}}},                                                         // 1120 jsonField
	{Rule: 39, Edges: []Edge{{Kind: Step, Target: 79}}},                                                                                       // 1121 jsonField
	{Rule: 40, Edges: []Edge{{Kind: Call, Target: 1127, Callee: 43}}},                                                                         // 1122 fieldPlace
	{Rule: 40, Edges: []Edge{{Kind: Accept, Target: 1124, Set: 62}}},                                                                          // 1123 fieldPlace
	{Rule: 40, Edges: []Edge{{Kind: Accept, Target: 1127, Set: 20}}},                                                                          // 1124 fieldPlace
	{Rule: 40, Edges: []Edge{{Kind: Accept, Target: 1127, Set: 63}}},                                                                          // 1125 fieldPlace
	{Rule: 40, Edges: []Edge{{Kind: Step, Target: 1122}, {Kind: Step, Target: 1123}, {Kind: Step, Target: 1125}}},                             // 1126 fieldPlace
	{Rule: 40, Edges: []Edge{{Kind: Step, Target: 81}}},                                                                                       // 1127 fieldPlace
	{Rule: 41, Edges: []Edge{{Kind: Accept, Target: 1129, Set: 64}}},                                                                          // 1128 jsonType
	{Rule: 41, Edges: []Edge{{Kind: Step, Target: 83}}},                                                                                       // 1129 jsonType
	{Rule: 42, Edges: []Edge{{Kind: Call, Target: 1131, Callee: 346}}},                                                                        // 1130 avroField
	{Rule: 42, Edges: []Edge{{Kind: Call, Target: 1133, Callee: 44}}},                                                                         // 1131 avroField
	{Rule: 42, Edges: []Edge{{Kind: Accept, Target: 1134, Set: 43}}},                                                                          // 1132 avroField
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 1132}, {Kind: Step, Target: 1134}}},                                                         // 1133 avroField
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 1136}}},                                                                                     // 1134 avroField
	{Rule: 42, Edges: []Edge{{Kind: Call, Target: 1137, Callee: 43}}},                                                                         // 1135 avroField
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 1135}, {Kind: Step, Target: 1137}}},                                                         // 1136 avroField
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 85}}},                                                                                       // 1137 avroField
	{Rule: 43, Edges: []Edge{{Kind: Accept, Target: 1139, Set: 65}}},                                                                          // 1138 named
	{Rule: 43, Edges: []Edge{{Kind: Accept, Target: 1140, Set: 20}}},                                                                          // 1139 named
	{Rule: 43, Edges: []Edge{{Kind: Step, Target: 87}}},                                                                                       // 1140 named
	{Rule: 44, Edges: []Edge{{Kind: Accept, Target: 1142, Set: 66}}},                                                                          // 1141 avroType
	{Rule: 44, Edges: []Edge{{Kind: Step, Target: 89}}},                                                                                       // 1142 avroType
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1186, Set: 57}}},                                                                          // 1143 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1145, Set: 67}}},                                                                          // 1144 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1146, Set: 39}}},                                                                          // 1145 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1147, Callee: 349}}},                                                                        // 1146 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1152, Callee: 46}}},                                                                         // 1147 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1149, Set: 41}}},                                                                          // 1148 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1151, Callee: 46}}},                                                                         // 1149 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1148}}},                                                                                     // 1150 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1154}}},                                                                                     // 1151 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1150}, {Kind: Step, Target: 1153}}},                                                         // 1152 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1156}}},                                                                                     // 1153 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1152}}},                                                                                     // 1154 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1157, Set: 41}}},                                                                          // 1155 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1155}, {Kind: Step, Target: 1157}}},                                                         // 1156 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1187}}},                                                                                     // 1157 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1159, Set: 68}}},                                                                          // 1158 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1160, Set: 39}}},                                                                          // 1159 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1161, Callee: 350}}},                                                                        // 1160 alterWireSchema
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
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1187}}},                                                                                     // 1171 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1173, Set: 59}}},                                                                          // 1172 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1174, Set: 39}}},                                                                          // 1173 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1175, Callee: 351}}},                                                                        // 1174 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1180, Callee: 47}}},                                                                         // 1175 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1177, Set: 41}}},                                                                          // 1176 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1179, Callee: 47}}},                                                                         // 1177 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1176}}},                                                                                     // 1178 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1182}}},                                                                                     // 1179 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1178}, {Kind: Step, Target: 1181}}},                                                         // 1180 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1184}}},                                                                                     // 1181 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1180}}},                                                                                     // 1182 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1185, Set: 41}}},                                                                          // 1183 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1183}, {Kind: Step, Target: 1185}}},                                                         // 1184 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1187}}},                                                                                     // 1185 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1144}, {Kind: Step, Target: 1158}, {Kind: Step, Target: 1172}}},                             // 1186 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 91}}},                                                                                       // 1187 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Call, Target: 1200, Callee: 48}}},                                                                         // 1188 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1190, Set: 50}}},                                                                          // 1189 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1191, Set: 51}}},                                                                          // 1190 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Call, Target: 1200, Callee: 39}}},                                                                         // 1191 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1193, Set: 2}}},                                                                           // 1192 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1194, Set: 51}}},                                                                          // 1193 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Call, Target: 1195, Callee: 347}}},                                                                        // 1194 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1196, Set: 16}}},                                                                          // 1195 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1197, Set: 54}}},                                                                          // 1196 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Call, Target: 1198, Callee: 41}}},                                                                         // 1197 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1200}}},                                                                                     // 1198 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1188}, {Kind: Step, Target: 1189}, {Kind: Step, Target: 1192}}},                             // 1199 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 93}}},                                                                                       // 1200 jsonWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Call, Target: 1213, Callee: 48}}},                                                                         // 1201 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1203, Set: 50}}},                                                                          // 1202 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1204, Set: 51}}},                                                                          // 1203 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Call, Target: 1213, Callee: 42}}},                                                                         // 1204 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1206, Set: 2}}},                                                                           // 1205 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1207, Set: 51}}},                                                                          // 1206 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Call, Target: 1208, Callee: 347}}},                                                                        // 1207 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1209, Set: 16}}},                                                                          // 1208 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1210, Set: 54}}},                                                                          // 1209 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Call, Target: 1211, Callee: 44}}},                                                                         // 1210 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Step, Target: 1213}}},                                                                                     // 1211 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Step, Target: 1201}, {Kind: Step, Target: 1202}, {Kind: Step, Target: 1205}}},                             // 1212 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Step, Target: 95}}},                                                                                       // 1213 avroWireOperation
	{Rule: 48, Edges: []Edge{{Kind: Call, Target: 1236, Callee: 38}}},                                                                         // 1214 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1216, Set: 52}}},                                                                          // 1215 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1217, Set: 51}}},                                                                          // 1216 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Call, Target: 1236, Callee: 347}}},                                                                        // 1217 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1219, Set: 53}}},                                                                          // 1218 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1220, Set: 51}}},                                                                          // 1219 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Call, Target: 1221, Callee: 347}}},                                                                        // 1220 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1222, Set: 28}}},                                                                          // 1221 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Call, Target: 1223, Callee: 346}}},                                                                        // 1222 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 1236}}},                                                                                     // 1223 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1225, Set: 2}}},                                                                           // 1224 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1226, Set: 51}}},                                                                          // 1225 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Call, Target: 1233, Callee: 347}}},                                                                        // 1226 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1228, Set: 55}}},                                                                          // 1227 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1234, Set: 43}}},                                                                          // 1228 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1230, Set: 16}}},                                                                          // 1229 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Call, Target: 1234, Callee: 43}}},                                                                         // 1230 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1232, Set: 52}}},                                                                          // 1231 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1234, Set: 65}}},                                                                          // 1232 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 1227}, {Kind: Step, Target: 1229}, {Kind: Step, Target: 1231}}},                             // 1233 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 1236}}},                                                                                     // 1234 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 1214}, {Kind: Step, Target: 1215}, {Kind: Step, Target: 1218}, {Kind: Step, Target: 1224}}}, // 1235 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 97}}},                                                                                       // 1236 wireOperation
	{Rule: 49, Edges: []Edge{{Kind: Accept, Target: 1238, Set: 69}}},                                                                          // 1237 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1239, Callee: 344}}},                                                                        // 1238 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Accept, Target: 1247, Set: 30}}},                                                                          // 1239 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1248, Callee: 50}}},                                                                         // 1240 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1248, Callee: 51}}},                                                                         // 1241 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1248, Callee: 52}}},                                                                         // 1242 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1248, Callee: 53}}},                                                                         // 1243 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1248, Callee: 54}}},                                                                         // 1244 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1248, Callee: 55}}},                                                                         // 1245 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1248, Callee: 56}}},                                                                         // 1246 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Step, Target: 1240}, {Kind: Step, Target: 1241}, {Kind: Step, Target: 1242}, {Kind: Step, Target: 1243}, {Kind: Step, Target: 1244}, {Kind: Step, Target: 1245}, {Kind: Step, Target: 1246}}}, // 1247 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Step, Target: 99}}},                                                           // 1248 createCodec
	{Rule: 50, Edges: []Edge{{Kind: Accept, Target: 1250, Set: 57}}},                                              // 1249 jsonCodec
	{Rule: 50, Edges: []Edge{{Kind: Accept, Target: 1251, Set: 67}}},                                              // 1250 jsonCodec
	{Rule: 50, Edges: []Edge{{Kind: Accept, Target: 1252, Set: 39}}},                                              // 1251 jsonCodec
	{Rule: 50, Edges: []Edge{{Kind: Call, Target: 1253, Callee: 349}}},                                            // 1252 jsonCodec
	{Rule: 50, Edges: []Edge{{Kind: Accept, Target: 1254, Set: 28}}},                                              // 1253 jsonCodec
	{Rule: 50, Edges: []Edge{{Kind: Accept, Target: 1255, Set: 39}}},                                              // 1254 jsonCodec
	{Rule: 50, Edges: []Edge{{Kind: Call, Target: 1257, Callee: 348}}},                                            // 1255 jsonCodec
	{Rule: 50, Edges: []Edge{{Kind: Call, Target: 1258, Callee: 62}}},                                             // 1256 jsonCodec
	{Rule: 50, Edges: []Edge{{Kind: Step, Target: 1256}, {Kind: Step, Target: 1258}}},                             // 1257 jsonCodec
	{Rule: 50, Edges: []Edge{{Kind: Step, Target: 101}}},                                                          // 1258 jsonCodec
	{Rule: 51, Edges: []Edge{{Kind: Accept, Target: 1260, Set: 57}}},                                              // 1259 cborCodec
	{Rule: 51, Edges: []Edge{{Kind: Accept, Target: 1261, Set: 68}}},                                              // 1260 cborCodec
	{Rule: 51, Edges: []Edge{{Kind: Accept, Target: 1262, Set: 39}}},                                              // 1261 cborCodec
	{Rule: 51, Edges: []Edge{{Kind: Call, Target: 1263, Callee: 350}}},                                            // 1262 cborCodec
	{Rule: 51, Edges: []Edge{{Kind: Accept, Target: 1264, Set: 28}}},                                              // 1263 cborCodec
	{Rule: 51, Edges: []Edge{{Kind: Accept, Target: 1265, Set: 39}}},                                              // 1264 cborCodec
	{Rule: 51, Edges: []Edge{{Kind: Call, Target: 1267, Callee: 348}}},                                            // 1265 cborCodec
	{Rule: 51, Edges: []Edge{{Kind: Call, Target: 1268, Callee: 62}}},                                             // 1266 cborCodec
	{Rule: 51, Edges: []Edge{{Kind: Step, Target: 1266}, {Kind: Step, Target: 1268}}},                             // 1267 cborCodec
	{Rule: 51, Edges: []Edge{{Kind: Step, Target: 103}}},                                                          // 1268 cborCodec
	{Rule: 52, Edges: []Edge{{Kind: Accept, Target: 1270, Set: 57}}},                                              // 1269 avroCodec
	{Rule: 52, Edges: []Edge{{Kind: Accept, Target: 1271, Set: 59}}},                                              // 1270 avroCodec
	{Rule: 52, Edges: []Edge{{Kind: Accept, Target: 1272, Set: 39}}},                                              // 1271 avroCodec
	{Rule: 52, Edges: []Edge{{Kind: Call, Target: 1273, Callee: 351}}},                                            // 1272 avroCodec
	{Rule: 52, Edges: []Edge{{Kind: Accept, Target: 1274, Set: 28}}},                                              // 1273 avroCodec
	{Rule: 52, Edges: []Edge{{Kind: Accept, Target: 1275, Set: 39}}},                                              // 1274 avroCodec
	{Rule: 52, Edges: []Edge{{Kind: Call, Target: 1277, Callee: 348}}},                                            // 1275 avroCodec
	{Rule: 52, Edges: []Edge{{Kind: Call, Target: 1278, Callee: 62}}},                                             // 1276 avroCodec
	{Rule: 52, Edges: []Edge{{Kind: Step, Target: 1276}, {Kind: Step, Target: 1278}}},                             // 1277 avroCodec
	{Rule: 52, Edges: []Edge{{Kind: Step, Target: 105}}},                                                          // 1278 avroCodec
	{Rule: 53, Edges: []Edge{{Kind: Accept, Target: 1280, Set: 70}}},                                              // 1279 jaqCodec
	{Rule: 53, Edges: []Edge{{Kind: Accept, Target: 1281, Set: 28}}},                                              // 1280 jaqCodec
	{Rule: 53, Edges: []Edge{{Kind: Accept, Target: 1282, Set: 39}}},                                              // 1281 jaqCodec
	{Rule: 53, Edges: []Edge{{Kind: Call, Target: 1283, Callee: 348}}},                                            // 1282 jaqCodec
	{Rule: 53, Edges: []Edge{{Kind: Call, Target: 1285, Callee: 58}}},                                             // 1283 jaqCodec
	{Rule: 53, Edges: []Edge{{Kind: Call, Target: 1286, Callee: 62}}},                                             // 1284 jaqCodec
	{Rule: 53, Edges: []Edge{{Kind: Step, Target: 1284}, {Kind: Step, Target: 1286}}},                             // 1285 jaqCodec
	{Rule: 53, Edges: []Edge{{Kind: Step, Target: 107}}},                                                          // 1286 jaqCodec
	{Rule: 54, Edges: []Edge{{Kind: Accept, Target: 1288, Set: 71}}},                                              // 1287 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Accept, Target: 1289, Set: 72}}},                                              // 1288 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Call, Target: 1290, Callee: 166}}},                                            // 1289 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Call, Target: 1291, Callee: 171}}},                                            // 1290 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Accept, Target: 1292, Set: 73}}},                                              // 1291 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Accept, Target: 1293, Set: 20}}},                                              // 1292 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Accept, Target: 1294, Set: 28}}},                                              // 1293 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Accept, Target: 1295, Set: 39}}},                                              // 1294 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Call, Target: 1296, Callee: 348}}},                                            // 1295 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Call, Target: 1298, Callee: 58}}},                                             // 1296 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Call, Target: 1299, Callee: 62}}},                                             // 1297 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Step, Target: 1297}, {Kind: Step, Target: 1299}}},                             // 1298 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Step, Target: 109}}},                                                          // 1299 protobufCodec
	{Rule: 55, Edges: []Edge{{Kind: Accept, Target: 1301, Set: 74}}},                                              // 1300 syslogCodec
	{Rule: 55, Edges: []Edge{{Kind: Accept, Target: 1302, Set: 28}}},                                              // 1301 syslogCodec
	{Rule: 55, Edges: []Edge{{Kind: Accept, Target: 1303, Set: 39}}},                                              // 1302 syslogCodec
	{Rule: 55, Edges: []Edge{{Kind: Call, Target: 1304, Callee: 348}}},                                            // 1303 syslogCodec
	{Rule: 55, Edges: []Edge{{Kind: Step, Target: 111}}},                                                          // 1304 syslogCodec
	{Rule: 56, Edges: []Edge{{Kind: Call, Target: 1306, Callee: 57}}},                                             // 1305 textCodec
	{Rule: 56, Edges: []Edge{{Kind: Accept, Target: 1307, Set: 28}}},                                              // 1306 textCodec
	{Rule: 56, Edges: []Edge{{Kind: Accept, Target: 1308, Set: 39}}},                                              // 1307 textCodec
	{Rule: 56, Edges: []Edge{{Kind: Call, Target: 1310, Callee: 348}}},                                            // 1308 textCodec
	{Rule: 56, Edges: []Edge{{Kind: Call, Target: 1311, Callee: 62}}},                                             // 1309 textCodec
	{Rule: 56, Edges: []Edge{{Kind: Step, Target: 1309}, {Kind: Step, Target: 1311}}},                             // 1310 textCodec
	{Rule: 56, Edges: []Edge{{Kind: Step, Target: 113}}},                                                          // 1311 textCodec
	{Rule: 57, Edges: []Edge{{Kind: Accept, Target: 1315, Set: 75}}},                                              // 1312 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Accept, Target: 1314, Set: 76}}},                                              // 1313 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Accept, Target: 1316, Set: 20}}},                                              // 1314 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 1313}, {Kind: Step, Target: 1316}}},                             // 1315 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 1319}}},                                                         // 1316 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Accept, Target: 1318, Set: 77}}},                                              // 1317 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Accept, Target: 1320, Set: 78}}},                                              // 1318 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 1317}, {Kind: Step, Target: 1320}}},                             // 1319 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 1324}}},                                                         // 1320 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Accept, Target: 1324, Set: 79}}},                                              // 1321 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Accept, Target: 1324, Set: 80}}},                                              // 1322 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 1312}, {Kind: Step, Target: 1321}, {Kind: Step, Target: 1322}}}, // 1323 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 115}}},                                                          // 1324 textFormat
	{Rule: 58, Edges: []Edge{{Kind: Accept, Target: 1326, Set: 6}}},                                               // 1325 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Accept, Target: 1327, Set: 81}}},                                              // 1326 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Accept, Target: 1333, Set: 82}}},                                              // 1327 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Call, Target: 1330, Callee: 59}}},                                             // 1328 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Call, Target: 1331, Callee: 60}}},                                             // 1329 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 1329}, {Kind: Step, Target: 1331}}},                             // 1330 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 1334}}},                                                         // 1331 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Call, Target: 1334, Callee: 60}}},                                             // 1332 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 1328}, {Kind: Step, Target: 1332}}},                             // 1333 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 1336}}},                                                         // 1334 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Call, Target: 1337, Callee: 61}}},                                             // 1335 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 1335}, {Kind: Step, Target: 1337}}},                             // 1336 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 117}}},                                                          // 1337 codecJaq
	{Rule: 59, Edges: []Edge{{Kind: Accept, Target: 1339, Set: 32}}},                                              // 1338 onIngestion
	{Rule: 59, Edges: []Edge{{Kind: Accept, Target: 1340, Set: 83}}},                                              // 1339 onIngestion
	{Rule: 59, Edges: []Edge{{Kind: Accept, Target: 1341, Set: 20}}},                                              // 1340 onIngestion
	{Rule: 59, Edges: []Edge{{Kind: Step, Target: 119}}},                                                          // 1341 onIngestion
	{Rule: 60, Edges: []Edge{{Kind: Accept, Target: 1343, Set: 32}}},                                              // 1342 onEmitting
	{Rule: 60, Edges: []Edge{{Kind: Accept, Target: 1344, Set: 84}}},                                              // 1343 onEmitting
	{Rule: 60, Edges: []Edge{{Kind: Accept, Target: 1345, Set: 20}}},                                              // 1344 onEmitting
	{Rule: 60, Edges: []Edge{{Kind: Step, Target: 121}}},                                                          // 1345 onEmitting
	{Rule: 61, Edges: []Edge{{Kind: Accept, Target: 1347, Set: 85}}},                                              // 1346 jaqFuel
	{Rule: 61, Edges: []Edge{{Kind: Accept, Target: 1348, Set: 86}}},                                              // 1347 jaqFuel
	{Rule: 61, Edges: []Edge{{Kind: Call, Target: 1349, Callee: 158}}},                                            // 1348 jaqFuel
	{Rule: 61, Edges: []Edge{{Kind: Step, Target: 123}}},                                                          // 1349 jaqFuel
	{Rule: 62, Edges: []Edge{{Kind: Accept, Target: 1351, Set: 87}}},                                              // 1350 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Call, Target: 1356, Callee: 63}}},                                             // 1351 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Accept, Target: 1353, Set: 41}}},                                              // 1352 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Call, Target: 1355, Callee: 63}}},                                             // 1353 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 1352}}},                                                         // 1354 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 1358}}},                                                         // 1355 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 1354}, {Kind: Step, Target: 1357}}},                             // 1356 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 1360}}},                                                         // 1357 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 1356}}},                                                         // 1358 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Accept, Target: 1361, Set: 41}}},                                              // 1359 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 1359}, {Kind: Step, Target: 1361}}},                             // 1360 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 125}}},                                                          // 1361 codecEncode
	{Rule: 63, Edges: []Edge{{Kind: Call, Target: 1363, Callee: 347}}},                                            // 1362 encodeRule
	{Rule: 63, Edges: []Edge{{Kind: Accept, Target: 1364, Set: 88}}},                                              // 1363 encodeRule
	{Rule: 63, Edges: []Edge{{Kind: Call, Target: 1365, Callee: 64}}},                                             // 1364 encodeRule
	{Rule: 63, Edges: []Edge{{Kind: Step, Target: 127}}},                                                          // 1365 encodeRule
	{Rule: 64, Edges: []Edge{{Kind: Accept, Target: 1373, Set: 89}}},                                              // 1366 fieldEncoding
	{Rule: 64, Edges: []Edge{{Kind: Accept, Target: 1373, Set: 90}}},                                              // 1367 fieldEncoding
	{Rule: 64, Edges: []Edge{{Kind: Accept, Target: 1373, Set: 91}}},                                              // 1368 fieldEncoding
	{Rule: 64, Edges: []Edge{{Kind: Accept, Target: 1373, Set: 92}}},                                              // 1369 fieldEncoding
	{Rule: 64, Edges: []Edge{{Kind: Accept, Target: 1371, Set: 93}}},                                              // 1370 fieldEncoding
	{Rule: 64, Edges: []Edge{{Kind: Call, Target: 1373, Callee: 159}}},                                            // 1371 fieldEncoding
	{Rule: 64, Edges: []Edge{{Kind: Step, Target: 1366}, {Kind: Step, Target: 1367}, {Kind: Step, Target: 1368}, {Kind: Step, Target: 1369}, {Kind: Step, Target: 1370}}}, // 1372 fieldEncoding
	{Rule: 64, Edges: []Edge{{Kind: Step, Target: 129}}},                              // 1373 fieldEncoding
	{Rule: 65, Edges: []Edge{{Kind: Accept, Target: 1375, Set: 94}}},                  // 1374 createResource
	{Rule: 65, Edges: []Edge{{Kind: Call, Target: 1376, Callee: 344}}},                // 1375 createResource
	{Rule: 65, Edges: []Edge{{Kind: Step, Target: 131}}},                              // 1376 createResource
	{Rule: 66, Edges: []Edge{{Kind: Accept, Target: 1379, Set: 94}}},                  // 1377 dropResource
	{Rule: 66, Edges: []Edge{{Kind: Call, Target: 1380, Callee: 155}}},                // 1378 dropResource
	{Rule: 66, Edges: []Edge{{Kind: Step, Target: 1378}, {Kind: Step, Target: 1380}}}, // 1379 dropResource
	{Rule: 66, Edges: []Edge{{Kind: Step, Target: 1381}}},                             // 1380 dropResource
	{Rule: 66, Edges: []Edge{{Kind: Call, Target: 1382, Callee: 353}}},                // 1381 dropResource
	{Rule: 66, Edges: []Edge{{Kind: Step, Target: 133}}},                              // 1382 dropResource
	{Rule: 67, Edges: []Edge{{Kind: Accept, Target: 1384, Set: 95}}},                  // 1383 uploadResource
	{Rule: 67, Edges: []Edge{{Kind: Accept, Target: 1385, Set: 94}}},                  // 1384 uploadResource
	{Rule: 67, Edges: []Edge{{Kind: Call, Target: 1386, Callee: 353}}},                // 1385 uploadResource
	{Rule: 67, Edges: []Edge{{Kind: Accept, Target: 1387, Set: 96}}},                  // 1386 uploadResource
	{Rule: 67, Edges: []Edge{{Kind: Accept, Target: 1388, Set: 20}}},                  // 1387 uploadResource
	{Rule: 67, Edges: []Edge{{Kind: Step, Target: 135}}},                              // 1388 uploadResource
	{Rule: 68, Edges: []Edge{{Kind: Accept, Target: 1390, Set: 97}}},                  // 1389 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Accept, Target: 1391, Set: 94}}},                  // 1390 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Call, Target: 1392, Callee: 353}}},                // 1391 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Accept, Target: 1393, Set: 28}}},                  // 1392 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Call, Target: 1403, Callee: 167}}},                // 1393 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Accept, Target: 1395, Set: 38}}},                  // 1394 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Call, Target: 1400, Callee: 69}}},                 // 1395 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Accept, Target: 1397, Set: 41}}},                  // 1396 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Call, Target: 1399, Callee: 69}}},                 // 1397 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 1396}}},                             // 1398 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 1402}}},                             // 1399 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 1398}, {Kind: Step, Target: 1401}}}, // 1400 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 1404}}},                             // 1401 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 1400}}},                             // 1402 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 1394}, {Kind: Step, Target: 1404}}}, // 1403 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 137}}},                              // 1404 rebindResource
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1406, Set: 98}}},                  // 1405 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1423, Callee: 355}}},                // 1406 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1408, Set: 69}}},                  // 1407 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1423, Callee: 352}}},                // 1408 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1410, Set: 99}}},                  // 1409 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1411, Set: 100}}},                 // 1410 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1423, Callee: 357}}},                // 1411 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1413, Set: 101}}},                 // 1412 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1423, Callee: 367}}},                // 1413 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1415, Set: 102}}},                 // 1414 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1416, Set: 103}}},                 // 1415 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1423, Callee: 368}}},                // 1416 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1418, Set: 104}}},                 // 1417 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1419, Set: 105}}},                 // 1418 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1423, Callee: 372}}},                // 1419 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1421, Set: 106}}},                 // 1420 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1423, Callee: 354}}},                // 1421 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 1405}, {Kind: Step, Target: 1407}, {Kind: Step, Target: 1409}, {Kind: Step, Target: 1412}, {Kind: Step, Target: 1414}, {Kind: Step, Target: 1417}, {Kind: Step, Target: 1420}}}, // 1422 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 139}}},                                                          // 1423 rebindUser
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1425, Set: 98}}},                                              // 1424 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Call, Target: 1426, Callee: 344}}},                                            // 1425 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Call, Target: 1431, Callee: 168}}},                                            // 1426 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1428, Set: 41}}},                                              // 1427 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Call, Target: 1430, Callee: 168}}},                                            // 1428 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 1427}}},                                                         // 1429 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 1433}}},                                                         // 1430 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 1429}, {Kind: Step, Target: 1432}}},                             // 1431 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 1435}}},                                                         // 1432 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 1431}}},                                                         // 1433 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Call, Target: 1436, Callee: 71}}},                                             // 1434 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 1434}, {Kind: Step, Target: 1436}}},                             // 1435 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 141}}},                                                          // 1436 createVhost
	{Rule: 71, Edges: []Edge{{Kind: Accept, Target: 1438, Set: 6}}},                                               // 1437 withTls
	{Rule: 71, Edges: []Edge{{Kind: Accept, Target: 1439, Set: 107}}},                                             // 1438 withTls
	{Rule: 71, Edges: []Edge{{Kind: Call, Target: 1441, Callee: 353}}},                                            // 1439 withTls
	{Rule: 71, Edges: []Edge{{Kind: Call, Target: 1442, Callee: 167}}},                                            // 1440 withTls
	{Rule: 71, Edges: []Edge{{Kind: Step, Target: 1440}, {Kind: Step, Target: 1442}}},                             // 1441 withTls
	{Rule: 71, Edges: []Edge{{Kind: Step, Target: 143}}},                                                          // 1442 withTls
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1444, Set: 108}}},                                             // 1443 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Call, Target: 1445, Callee: 344}}},                                            // 1444 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1446, Set: 32}}},                                              // 1445 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Call, Target: 1447, Callee: 355}}},                                            // 1446 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1448, Set: 62}}},                                              // 1447 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Call, Target: 1449, Callee: 76}}},                                             // 1448 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1455, Set: 54}}},                                              // 1449 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1456, Set: 109}}},                                             // 1450 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1453, Set: 110}}},                                             // 1451 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Call, Target: 1454, Callee: 75}}},                                             // 1452 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 1452}, {Kind: Step, Target: 1454}}},                             // 1453 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 1456}}},                                                         // 1454 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 1450}, {Kind: Step, Target: 1451}}},                             // 1455 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 1458}}},                                                         // 1456 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Call, Target: 1459, Callee: 73}}},                                             // 1457 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 1457}, {Kind: Step, Target: 1459}}},                             // 1458 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 145}}},                                                          // 1459 createEndpoint
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1476, Set: 10}}},                                              // 1460 requirement
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1471, Set: 35}}},                                              // 1461 requirement
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1463, Set: 30}}},                                              // 1462 requirement
	{Rule: 73, Edges: []Edge{{Kind: Call, Target: 1468, Callee: 376}}},                                            // 1463 requirement
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1465, Set: 41}}},                                              // 1464 requirement
	{Rule: 73, Edges: []Edge{{Kind: Call, Target: 1467, Callee: 376}}},                                            // 1465 requirement
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1464}}},                                                         // 1466 requirement
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1470}}},                                                         // 1467 requirement
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1466}, {Kind: Step, Target: 1469}}},                             // 1468 requirement
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1472}}},                                                         // 1469 requirement
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1468}}},                                                         // 1470 requirement
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1462}, {Kind: Step, Target: 1472}}},                             // 1471 requirement
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1477}}},                                                         // 1472 requirement
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1474, Set: 106}}},                                             // 1473 requirement
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1477, Set: 111}}},                                             // 1474 requirement
	{Rule: 73, Edges: []Edge{{Kind: Call, Target: 1477, Callee: 74}}},                                             // 1475 requirement
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1461}, {Kind: Step, Target: 1473}, {Kind: Step, Target: 1475}}}, // 1476 requirement
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 147}}},                                                          // 1477 requirement
	{Rule: 74, Edges: []Edge{{Kind: Accept, Target: 1479, Set: 112}}},                                             // 1478 signature
	{Rule: 74, Edges: []Edge{{Kind: Accept, Target: 1480, Set: 78}}},                                              // 1479 signature
	{Rule: 74, Edges: []Edge{{Kind: Accept, Target: 1481, Set: 20}}},                                              // 1480 signature
	{Rule: 74, Edges: []Edge{{Kind: Accept, Target: 1482, Set: 113}}},                                             // 1481 signature
	{Rule: 74, Edges: []Edge{{Kind: Call, Target: 1483, Callee: 164}}},                                            // 1482 signature
	{Rule: 74, Edges: []Edge{{Kind: Step, Target: 149}}},                                                          // 1483 signature
	{Rule: 75, Edges: []Edge{{Kind: Accept, Target: 1485, Set: 6}}},                                               // 1484 withSignaling
	{Rule: 75, Edges: []Edge{{Kind: Accept, Target: 1486, Set: 99}}},                                              // 1485 withSignaling
	{Rule: 75, Edges: []Edge{{Kind: Accept, Target: 1487, Set: 100}}},                                             // 1486 withSignaling
	{Rule: 75, Edges: []Edge{{Kind: Call, Target: 1488, Callee: 357}}},                                            // 1487 withSignaling
	{Rule: 75, Edges: []Edge{{Kind: Step, Target: 151}}},                                                          // 1488 withSignaling
	{Rule: 76, Edges: []Edge{{Kind: Accept, Target: 1490, Set: 20}}},                                              // 1489 path
	{Rule: 76, Edges: []Edge{{Kind: Step, Target: 153}}},                                                          // 1490 path
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1492, Set: 99}}},                                              // 1491 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1493, Set: 100}}},                                             // 1492 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Call, Target: 1494, Callee: 344}}},                                            // 1493 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1495, Set: 114}}},                                             // 1494 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Call, Target: 1497, Callee: 78}}},                                             // 1495 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Call, Target: 1498, Callee: 81}}},                                             // 1496 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1496}, {Kind: Step, Target: 1498}}},                             // 1497 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1499}}},                                                         // 1498 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1500, Set: 32}}},                                              // 1499 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1503, Set: 115}}},                                             // 1500 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1502, Set: 116}}},                                             // 1501 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1504, Set: 117}}},                                             // 1502 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1501}, {Kind: Step, Target: 1504}}},                             // 1503 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1506}}},                                                         // 1504 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Call, Target: 1507, Callee: 79}}},                                             // 1505 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1505}}},                                                         // 1506 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1508}}},                                                         // 1507 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1506}, {Kind: Step, Target: 1509}}},                             // 1508 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1510}}},                                                         // 1509 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1511, Set: 118}}},                                             // 1510 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Call, Target: 1512, Callee: 160}}},                                            // 1511 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 155}}},                                                          // 1512 createSignaling
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1531, Set: 67}}},                                              // 1513 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1531, Set: 119}}},                                             // 1514 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1531, Set: 120}}},                                             // 1515 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1531, Set: 121}}},                                             // 1516 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1531, Set: 68}}},                                              // 1517 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1531, Set: 122}}},                                             // 1518 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1520, Set: 71}}},                                              // 1519 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1521, Set: 72}}},                                              // 1520 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Call, Target: 1522, Callee: 166}}},                                            // 1521 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Call, Target: 1523, Callee: 171}}},                                            // 1522 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1524, Set: 123}}},                                             // 1523 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1525, Set: 73}}},                                              // 1524 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1526, Set: 20}}},                                              // 1525 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1527, Set: 124}}},                                             // 1526 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1528, Set: 73}}},                                              // 1527 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1529, Set: 20}}},                                              // 1528 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Step, Target: 1531}}},                                                         // 1529 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Step, Target: 1513}, {Kind: Step, Target: 1514}, {Kind: Step, Target: 1515}, {Kind: Step, Target: 1516}, {Kind: Step, Target: 1517}, {Kind: Step, Target: 1518}, {Kind: Step, Target: 1519}}}, // 1530 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Step, Target: 157}}},                              // 1531 signalingFormat
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1533, Set: 123}}},                 // 1532 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1534, Set: 81}}},                  // 1533 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Call, Target: 1549, Callee: 82}}},                 // 1534 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1536, Set: 124}}},                 // 1535 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1537, Set: 81}}},                  // 1536 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Call, Target: 1539, Callee: 82}}},                 // 1537 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Call, Target: 1540, Callee: 81}}},                 // 1538 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1538}, {Kind: Step, Target: 1540}}}, // 1539 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1542}}},                             // 1540 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Call, Target: 1543, Callee: 80}}},                 // 1541 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1541}, {Kind: Step, Target: 1543}}}, // 1542 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1546}}},                             // 1543 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1545, Set: 116}}},                 // 1544 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1547, Set: 117}}},                 // 1545 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1544}, {Kind: Step, Target: 1547}}}, // 1546 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1549}}},                             // 1547 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1532}, {Kind: Step, Target: 1535}}}, // 1548 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 159}}},                              // 1549 signalingStep
	{Rule: 80, Edges: []Edge{{Kind: Accept, Target: 1551, Set: 125}}},                 // 1550 capture
	{Rule: 80, Edges: []Edge{{Kind: Accept, Target: 1552, Set: 20}}},                  // 1551 capture
	{Rule: 80, Edges: []Edge{{Kind: Step, Target: 161}}},                              // 1552 capture
	{Rule: 81, Edges: []Edge{{Kind: Accept, Target: 1554, Set: 126}}},                 // 1553 failJaq
	{Rule: 81, Edges: []Edge{{Kind: Accept, Target: 1555, Set: 81}}},                  // 1554 failJaq
	{Rule: 81, Edges: []Edge{{Kind: Call, Target: 1556, Callee: 82}}},                 // 1555 failJaq
	{Rule: 81, Edges: []Edge{{Kind: Step, Target: 163}}},                              // 1556 failJaq
	{Rule: 82, Edges: []Edge{{Kind: Accept, Target: 1562, Set: 20}}},                  // 1557 programs
	{Rule: 82, Edges: []Edge{{Kind: Accept, Target: 1559, Set: 41}}},                  // 1558 programs
	{Rule: 82, Edges: []Edge{{Kind: Accept, Target: 1561, Set: 20}}},                  // 1559 programs
	{Rule: 82, Edges: []Edge{{Kind: Step, Target: 1558}}},                             // 1560 programs
	{Rule: 82, Edges: []Edge{{Kind: Step, Target: 1564}}},                             // 1561 programs
	{Rule: 82, Edges: []Edge{{Kind: Step, Target: 1560}, {Kind: Step, Target: 1563}}}, // 1562 programs
	{Rule: 82, Edges: []Edge{{Kind: Step, Target: 165}}},                              // 1563 programs
	{Rule: 82, Edges: []Edge{{Kind: Step, Target: 1562}}},                             // 1564 programs
	{Rule: 83, Edges: []Edge{{Kind: Accept, Target: 1566, Set: 127}}},                 // 1565 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Call, Target: 1570, Callee: 344}}},                // 1566 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Accept, Target: 1568, Set: 39}}},                  // 1567 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Call, Target: 1571, Callee: 348}}},                // 1568 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Call, Target: 1571, Callee: 29}}},                 // 1569 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 1567}, {Kind: Step, Target: 1569}}}, // 1570 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 1572}}},                             // 1571 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Accept, Target: 1573, Set: 128}}},                 // 1572 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Call, Target: 1575, Callee: 160}}},                // 1573 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Call, Target: 1576, Callee: 84}}},                 // 1574 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 1574}, {Kind: Step, Target: 1576}}}, // 1575 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 167}}},                              // 1576 createBranch
	{Rule: 84, Edges: []Edge{{Kind: Accept, Target: 1578, Set: 85}}},                  // 1577 branchLimit
	{Rule: 84, Edges: []Edge{{Kind: Accept, Target: 1579, Set: 129}}},                 // 1578 branchLimit
	{Rule: 84, Edges: []Edge{{Kind: Call, Target: 1580, Callee: 158}}},                // 1579 branchLimit
	{Rule: 84, Edges: []Edge{{Kind: Accept, Target: 1581, Set: 130}}},                 // 1580 branchLimit
	{Rule: 84, Edges: []Edge{{Kind: Accept, Target: 1582, Set: 131}}},                 // 1581 branchLimit
	{Rule: 84, Edges: []Edge{{Kind: Step, Target: 169}}},                              // 1582 branchLimit
	{Rule: 85, Edges: []Edge{{Kind: Accept, Target: 1584, Set: 132}}},                 // 1583 createRelay
	{Rule: 85, Edges: []Edge{{Kind: Call, Target: 1588, Callee: 345}}},                // 1584 createRelay
	{Rule: 85, Edges: []Edge{{Kind: Accept, Target: 1586, Set: 39}}},                  // 1585 createRelay
	{Rule: 85, Edges: []Edge{{Kind: Call, Target: 1589, Callee: 348}}},                // 1586 createRelay
	{Rule: 85, Edges: []Edge{{Kind: Call, Target: 1589, Callee: 29}}},                 // 1587 createRelay
	{Rule: 85, Edges: []Edge{{Kind: Step, Target: 1585}, {Kind: Step, Target: 1587}}}, // 1588 createRelay
	{Rule: 85, Edges: []Edge{{Kind: Step, Target: 1591}}},                             // 1589 createRelay
	{Rule: 85, Edges: []Edge{{Kind: Call, Target: 1592, Callee: 179}}},                // 1590 createRelay
	{Rule: 85, Edges: []Edge{{Kind: Step, Target: 1590}, {Kind: Step, Target: 1592}}}, // 1591 createRelay
	{Rule: 85, Edges: []Edge{{Kind: Step, Target: 1595}}},                             // 1592 createRelay
	{Rule: 85, Edges: []Edge{{Kind: Accept, Target: 1594, Set: 133}}},                 // 1593 createRelay
	{Rule: 85, Edges: []Edge{{Kind: Call, Target: 1596, Callee: 158}}},                // 1594 createRelay
	{Rule: 85, Edges: []Edge{{Kind: Step, Target: 1593}, {Kind: Step, Target: 1596}}}, // 1595 createRelay
	{Rule: 85, Edges: []Edge{{Kind: Step, Target: 1598}}},                             // 1596 createRelay
	{Rule: 85, Edges: []Edge{{Kind: Call, Target: 1599, Callee: 86}}},                 // 1597 createRelay
	{Rule: 85, Edges: []Edge{{Kind: Step, Target: 1597}, {Kind: Step, Target: 1599}}}, // 1598 createRelay
	{Rule: 85, Edges: []Edge{{Kind: Step, Target: 171}}},                              // 1599 createRelay
	{Rule: 86, Edges: []Edge{{Kind: Accept, Target: 1601, Set: 6}}},                   // 1600 materializedState
	{Rule: 86, Edges: []Edge{{Kind: Accept, Target: 1602, Set: 134}}},                 // 1601 materializedState
	{Rule: 86, Edges: []Edge{{Kind: Accept, Target: 1603, Set: 135}}},                 // 1602 materializedState
	{Rule: 86, Edges: []Edge{{Kind: Accept, Target: 1604, Set: 136}}},                 // 1603 materializedState
	{Rule: 86, Edges: []Edge{{Kind: Accept, Target: 1605, Set: 137}}},                 // 1604 materializedState
	{Rule: 86, Edges: []Edge{{Kind: Accept, Target: 1606, Set: 138}}},                 // 1605 materializedState
	{Rule: 86, Edges: []Edge{{Kind: Step, Target: 173}}},                              // 1606 materializedState
	{Rule: 87, Edges: []Edge{{Kind: Accept, Target: 1608, Set: 132}}},                 // 1607 alterRelay
	{Rule: 87, Edges: []Edge{{Kind: Call, Target: 1609, Callee: 359}}},                // 1608 alterRelay
	{Rule: 87, Edges: []Edge{{Kind: Call, Target: 1614, Callee: 88}}},                 // 1609 alterRelay
	{Rule: 87, Edges: []Edge{{Kind: Accept, Target: 1611, Set: 41}}},                  // 1610 alterRelay
	{Rule: 87, Edges: []Edge{{Kind: Call, Target: 1613, Callee: 88}}},                 // 1611 alterRelay
	{Rule: 87, Edges: []Edge{{Kind: Step, Target: 1610}}},                             // 1612 alterRelay
	{Rule: 87, Edges: []Edge{{Kind: Step, Target: 1616}}},                             // 1613 alterRelay
	{Rule: 87, Edges: []Edge{{Kind: Step, Target: 1612}, {Kind: Step, Target: 1615}}}, // 1614 alterRelay
	{Rule: 87, Edges: []Edge{{Kind: Step, Target: 175}}},                              // 1615 alterRelay
	{Rule: 87, Edges: []Edge{{Kind: Step, Target: 1614}}},                             // 1616 alterRelay
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1618, Set: 16}}},                  // 1617 relayOperation
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1619, Set: 133}}},                 // 1618 relayOperation
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1635, Callee: 158}}},                // 1619 relayOperation
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1621, Set: 16}}},                  // 1620 relayOperation
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1622, Set: 39}}},                  // 1621 relayOperation
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1635, Callee: 348}}},                // 1622 relayOperation
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1624, Set: 16}}},                  // 1623 relayOperation
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1635, Callee: 179}}},                // 1624 relayOperation
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1626, Set: 16}}},                  // 1625 relayOperation
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1627, Set: 134}}},                 // 1626 relayOperation
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1628, Set: 135}}},                 // 1627 relayOperation
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1629, Set: 136}}},                 // 1628 relayOperation
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1630, Set: 137}}},                 // 1629 relayOperation
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1635, Set: 138}}},                 // 1630 relayOperation
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1632, Set: 52}}},                  // 1631 relayOperation
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1633, Set: 134}}},                 // 1632 relayOperation
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1635, Set: 135}}},                 // 1633 relayOperation
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 1617}, {Kind: Step, Target: 1620}, {Kind: Step, Target: 1623}, {Kind: Step, Target: 1625}, {Kind: Step, Target: 1631}}}, // 1634 relayOperation
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 177}}},                              // 1635 relayOperation
	{Rule: 89, Edges: []Edge{{Kind: Accept, Target: 1637, Set: 106}}},                 // 1636 createClient
	{Rule: 89, Edges: []Edge{{Kind: Call, Target: 1638, Callee: 344}}},                // 1637 createClient
	{Rule: 89, Edges: []Edge{{Kind: Accept, Target: 1639, Set: 54}}},                  // 1638 createClient
	{Rule: 89, Edges: []Edge{{Kind: Call, Target: 1641, Callee: 90}}},                 // 1639 createClient
	{Rule: 89, Edges: []Edge{{Kind: Call, Target: 1642, Callee: 91}}},                 // 1640 createClient
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 1640}, {Kind: Step, Target: 1642}}}, // 1641 createClient
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 1643}}},                             // 1642 createClient
	{Rule: 89, Edges: []Edge{{Kind: Call, Target: 1644, Callee: 171}}},                // 1643 createClient
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 179}}},                              // 1644 createClient
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1670, Set: 139}}},                 // 1645 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1670, Set: 140}}},                 // 1646 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1670, Set: 141}}},                 // 1647 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1670, Set: 109}}},                 // 1648 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1670, Set: 142}}},                 // 1649 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1670, Set: 143}}},                 // 1650 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1670, Set: 144}}},                 // 1651 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1670, Set: 145}}},                 // 1652 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1670, Set: 146}}},                 // 1653 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1670, Set: 147}}},                 // 1654 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1670, Set: 148}}},                 // 1655 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1670, Set: 149}}},                 // 1656 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1670, Set: 150}}},                 // 1657 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1670, Set: 151}}},                 // 1658 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1670, Set: 152}}},                 // 1659 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1670, Set: 153}}},                 // 1660 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1670, Set: 154}}},                 // 1661 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1670, Set: 155}}},                 // 1662 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1670, Set: 156}}},                 // 1663 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1670, Set: 74}}},                  // 1664 clientType
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1667, Set: 110}}},                 // 1665 clientType
	{Rule: 90, Edges: []Edge{{Kind: Call, Target: 1668, Callee: 75}}},                 // 1666 clientType
	{Rule: 90, Edges: []Edge{{Kind: Step, Target: 1666}, {Kind: Step, Target: 1668}}}, // 1667 clientType
	{Rule: 90, Edges: []Edge{{Kind: Step, Target: 1670}}},                             // 1668 clientType
	{Rule: 90, Edges: []Edge{{Kind: Step, Target: 1645}, {Kind: Step, Target: 1646}, {Kind: Step, Target: 1647}, {Kind: Step, Target: 1648}, {Kind: Step, Target: 1649}, {Kind: Step, Target: 1650}, {Kind: Step, Target: 1651}, {Kind: Step, Target: 1652}, {Kind: Step, Target: 1653}, {Kind: Step, Target: 1654}, {Kind: Step, Target: 1655}, {Kind: Step, Target: 1656}, {Kind: Step, Target: 1657}, {Kind: Step, Target: 1658}, {Kind: Step, Target: 1659}, {Kind: Step, Target: 1660}, {Kind: Step, Target: 1661}, {Kind: Step, Target: 1662}, {Kind: Step, Target: 1663}, {Kind: Step, Target: 1664}, {Kind: Step, Target: 1665}}}, // 1669 clientType
	{Rule: 90, Edges: []Edge{{Kind: Step, Target: 181}}},                              // 1670 clientType
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1672, Set: 157}}},                 // 1671 mount
	{Rule: 91, Edges: []Edge{{Kind: Call, Target: 1674, Callee: 353}}},                // 1672 mount
	{Rule: 91, Edges: []Edge{{Kind: Call, Target: 1675, Callee: 167}}},                // 1673 mount
	{Rule: 91, Edges: []Edge{{Kind: Step, Target: 1673}, {Kind: Step, Target: 1675}}}, // 1674 mount
	{Rule: 91, Edges: []Edge{{Kind: Step, Target: 183}}},                              // 1675 mount
	{Rule: 92, Edges: []Edge{{Kind: Accept, Target: 1677, Set: 9}}},                   // 1676 createPlacement
	{Rule: 92, Edges: []Edge{{Kind: Call, Target: 1678, Callee: 344}}},                // 1677 createPlacement
	{Rule: 92, Edges: []Edge{{Kind: Accept, Target: 1679, Set: 30}}},                  // 1678 createPlacement
	{Rule: 92, Edges: []Edge{{Kind: Call, Target: 1680, Callee: 93}}},                 // 1679 createPlacement
	{Rule: 92, Edges: []Edge{{Kind: Accept, Target: 1681, Set: 28}}},                  // 1680 createPlacement
	{Rule: 92, Edges: []Edge{{Kind: Call, Target: 1682, Callee: 94}}},                 // 1681 createPlacement
	{Rule: 92, Edges: []Edge{{Kind: Call, Target: 1685, Callee: 10}}},                 // 1682 createPlacement
	{Rule: 92, Edges: []Edge{{Kind: Accept, Target: 1684, Set: 158}}},                 // 1683 createPlacement
	{Rule: 92, Edges: []Edge{{Kind: Call, Target: 1686, Callee: 158}}},                // 1684 createPlacement
	{Rule: 92, Edges: []Edge{{Kind: Step, Target: 1683}, {Kind: Step, Target: 1686}}}, // 1685 createPlacement
	{Rule: 92, Edges: []Edge{{Kind: Step, Target: 185}}},                              // 1686 createPlacement
	{Rule: 93, Edges: []Edge{{Kind: Call, Target: 1692, Callee: 374}}},                // 1687 nodeMembers
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1689, Set: 41}}},                  // 1688 nodeMembers
	{Rule: 93, Edges: []Edge{{Kind: Call, Target: 1691, Callee: 374}}},                // 1689 nodeMembers
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1688}}},                             // 1690 nodeMembers
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1694}}},                             // 1691 nodeMembers
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1690}, {Kind: Step, Target: 1693}}}, // 1692 nodeMembers
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 187}}},                              // 1693 nodeMembers
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1692}}},                             // 1694 nodeMembers
	{Rule: 94, Edges: []Edge{{Kind: Call, Target: 1700, Callee: 374}}},                // 1695 nodeTargets
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1697, Set: 41}}},                  // 1696 nodeTargets
	{Rule: 94, Edges: []Edge{{Kind: Call, Target: 1699, Callee: 374}}},                // 1697 nodeTargets
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 1696}}},                             // 1698 nodeTargets
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 1702}}},                             // 1699 nodeTargets
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 1698}, {Kind: Step, Target: 1701}}}, // 1700 nodeTargets
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 189}}},                              // 1701 nodeTargets
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 1700}}},                             // 1702 nodeTargets
	{Rule: 95, Edges: []Edge{{Kind: Accept, Target: 1704, Set: 9}}},                   // 1703 alterPlacement
	{Rule: 95, Edges: []Edge{{Kind: Call, Target: 1705, Callee: 371}}},                // 1704 alterPlacement
	{Rule: 95, Edges: []Edge{{Kind: Call, Target: 1710, Callee: 96}}},                 // 1705 alterPlacement
	{Rule: 95, Edges: []Edge{{Kind: Accept, Target: 1707, Set: 41}}},                  // 1706 alterPlacement
	{Rule: 95, Edges: []Edge{{Kind: Call, Target: 1709, Callee: 96}}},                 // 1707 alterPlacement
	{Rule: 95, Edges: []Edge{{Kind: Step, Target: 1706}}},                             // 1708 alterPlacement
	{Rule: 95, Edges: []Edge{{Kind: Step, Target: 1712}}},                             // 1709 alterPlacement
	{Rule: 95, Edges: []Edge{{Kind: Step, Target: 1708}, {Kind: Step, Target: 1711}}}, // 1710 alterPlacement
	{Rule: 95, Edges: []Edge{{Kind: Step, Target: 191}}},                              // 1711 alterPlacement
	{Rule: 95, Edges: []Edge{{Kind: Step, Target: 1710}}},                             // 1712 alterPlacement
	{Rule: 96, Edges: []Edge{{Kind: Accept, Target: 1714, Set: 16}}},                  // 1713 placementOperation
	{Rule: 96, Edges: []Edge{{Kind: Accept, Target: 1715, Set: 159}}},                 // 1714 placementOperation
	{Rule: 96, Edges: []Edge{{Kind: Call, Target: 1731, Callee: 10}}},                 // 1715 placementOperation
	{Rule: 96, Edges: []Edge{{Kind: Accept, Target: 1717, Set: 16}}},                  // 1716 placementOperation
	{Rule: 96, Edges: []Edge{{Kind: Accept, Target: 1718, Set: 158}}},                 // 1717 placementOperation
	{Rule: 96, Edges: []Edge{{Kind: Call, Target: 1731, Callee: 158}}},                // 1718 placementOperation
	{Rule: 96, Edges: []Edge{{Kind: Accept, Target: 1720, Set: 52}}},                  // 1719 placementOperation
	{Rule: 96, Edges: []Edge{{Kind: Accept, Target: 1731, Set: 158}}},                 // 1720 placementOperation
	{Rule: 96, Edges: []Edge{{Kind: Accept, Target: 1722, Set: 16}}},                  // 1721 placementOperation
	{Rule: 96, Edges: []Edge{{Kind: Accept, Target: 1723, Set: 30}}},                  // 1722 placementOperation
	{Rule: 96, Edges: []Edge{{Kind: Call, Target: 1724, Callee: 93}}},                 // 1723 placementOperation
	{Rule: 96, Edges: []Edge{{Kind: Accept, Target: 1725, Set: 28}}},                  // 1724 placementOperation
	{Rule: 96, Edges: []Edge{{Kind: Call, Target: 1726, Callee: 94}}},                 // 1725 placementOperation
	{Rule: 96, Edges: []Edge{{Kind: Step, Target: 1731}}},                             // 1726 placementOperation
	{Rule: 96, Edges: []Edge{{Kind: Accept, Target: 1728, Set: 53}}},                  // 1727 placementOperation
	{Rule: 96, Edges: []Edge{{Kind: Accept, Target: 1729, Set: 28}}},                  // 1728 placementOperation
	{Rule: 96, Edges: []Edge{{Kind: Call, Target: 1731, Callee: 344}}},                // 1729 placementOperation
	{Rule: 96, Edges: []Edge{{Kind: Step, Target: 1713}, {Kind: Step, Target: 1716}, {Kind: Step, Target: 1719}, {Kind: Step, Target: 1721}, {Kind: Step, Target: 1727}}}, // 1730 placementOperation
	{Rule: 96, Edges: []Edge{{Kind: Step, Target: 193}}},                               // 1731 placementOperation
	{Rule: 97, Edges: []Edge{{Kind: Accept, Target: 1733, Set: 104}}},                  // 1732 createHashMap
	{Rule: 97, Edges: []Edge{{Kind: Accept, Target: 1734, Set: 105}}},                  // 1733 createHashMap
	{Rule: 97, Edges: []Edge{{Kind: Call, Target: 1735, Callee: 344}}},                 // 1734 createHashMap
	{Rule: 97, Edges: []Edge{{Kind: Accept, Target: 1736, Set: 160}}},                  // 1735 createHashMap
	{Rule: 97, Edges: []Edge{{Kind: Call, Target: 1737, Callee: 347}}},                 // 1736 createHashMap
	{Rule: 97, Edges: []Edge{{Kind: Accept, Target: 1738, Set: 30}}},                   // 1737 createHashMap
	{Rule: 97, Edges: []Edge{{Kind: Call, Target: 1739, Callee: 166}}},                 // 1738 createHashMap
	{Rule: 97, Edges: []Edge{{Kind: Accept, Target: 1740, Set: 62}}},                   // 1739 createHashMap
	{Rule: 97, Edges: []Edge{{Kind: Accept, Target: 1741, Set: 20}}},                   // 1740 createHashMap
	{Rule: 97, Edges: []Edge{{Kind: Call, Target: 1742, Callee: 261}}},                 // 1741 createHashMap
	{Rule: 97, Edges: []Edge{{Kind: Step, Target: 195}}},                               // 1742 createHashMap
	{Rule: 98, Edges: []Edge{{Kind: Accept, Target: 1744, Set: 161}}},                  // 1743 lookup
	{Rule: 98, Edges: []Edge{{Kind: Call, Target: 1745, Callee: 372}}},                 // 1744 lookup
	{Rule: 98, Edges: []Edge{{Kind: Accept, Target: 1746, Set: 160}}},                  // 1745 lookup
	{Rule: 98, Edges: []Edge{{Kind: Call, Target: 1747, Callee: 165}}},                 // 1746 lookup
	{Rule: 98, Edges: []Edge{{Kind: Step, Target: 197}}},                               // 1747 lookup
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1749, Set: 162}}},                  // 1748 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1750, Callee: 344}}},                 // 1749 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1751, Set: 163}}},                  // 1750 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1752, Set: 40}}},                   // 1751 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1757, Callee: 100}}},                 // 1752 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1754, Set: 41}}},                   // 1753 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1756, Callee: 100}}},                 // 1754 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1753}}},                              // 1755 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1759}}},                              // 1756 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1755}, {Kind: Step, Target: 1758}}},  // 1757 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1760}}},                              // 1758 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1757}}},                              // 1759 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1761, Set: 42}}},                   // 1760 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1762, Set: 164}}},                  // 1761 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1764, Callee: 32}}},                  // 1762 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1765, Set: 43}}},                   // 1763 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1763}, {Kind: Step, Target: 1765}}},  // 1764 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1767}}},                              // 1765 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1768, Set: 165}}},                  // 1766 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1766}, {Kind: Step, Target: 1768}}},  // 1767 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1769}}},                              // 1768 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1770, Set: 88}}},                   // 1769 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1771, Callee: 134}}},                 // 1770 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1799}}},                              // 1771 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1773, Set: 162}}},                  // 1772 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1774, Callee: 344}}},                 // 1773 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1775, Set: 6}}},                    // 1774 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1776, Set: 166}}},                  // 1775 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1777, Set: 163}}},                  // 1776 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1778, Set: 40}}},                   // 1777 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1783, Callee: 100}}},                 // 1778 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1780, Set: 41}}},                   // 1779 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1782, Callee: 100}}},                 // 1780 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1779}}},                              // 1781 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1785}}},                              // 1782 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1781}, {Kind: Step, Target: 1784}}},  // 1783 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1786}}},                              // 1784 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1783}}},                              // 1785 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1787, Set: 42}}},                   // 1786 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1788, Set: 164}}},                  // 1787 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1790, Callee: 32}}},                  // 1788 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1791, Set: 43}}},                   // 1789 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1789}, {Kind: Step, Target: 1791}}},  // 1790 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1793}}},                              // 1791 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1794, Set: 165}}},                  // 1792 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1792}, {Kind: Step, Target: 1794}}},  // 1793 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1795}}},                              // 1794 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1796, Set: 167}}},                  // 1795 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1797, Set: 20}}},                   // 1796 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1799}}},                              // 1797 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1748}, {Kind: Step, Target: 1772}}},  // 1798 createUdf
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 199}}},                               // 1799 createUdf
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1801, Callee: 344}}},                // 1800 udfArgument
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1803, Callee: 32}}},                 // 1801 udfArgument
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1804, Set: 43}}},                  // 1802 udfArgument
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1802}, {Kind: Step, Target: 1804}}}, // 1803 udfArgument
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 201}}},                              // 1804 udfArgument
	{Rule: 101, Edges: []Edge{{Kind: Accept, Target: 1806, Set: 168}}},                 // 1805 createSubscription
	{Rule: 101, Edges: []Edge{{Kind: Call, Target: 1807, Callee: 344}}},                // 1806 createSubscription
	{Rule: 101, Edges: []Edge{{Kind: Accept, Target: 1808, Set: 28}}},                  // 1807 createSubscription
	{Rule: 101, Edges: []Edge{{Kind: Call, Target: 1810, Callee: 359}}},                // 1808 createSubscription
	{Rule: 101, Edges: []Edge{{Kind: Accept, Target: 1811, Set: 169}}},                 // 1809 createSubscription
	{Rule: 101, Edges: []Edge{{Kind: Step, Target: 1809}, {Kind: Step, Target: 1811}}}, // 1810 createSubscription
	{Rule: 101, Edges: []Edge{{Kind: Step, Target: 1813}}},                             // 1811 createSubscription
	{Rule: 101, Edges: []Edge{{Kind: Call, Target: 1814, Callee: 102}}},                // 1812 createSubscription
	{Rule: 101, Edges: []Edge{{Kind: Step, Target: 1812}, {Kind: Step, Target: 1814}}}, // 1813 createSubscription
	{Rule: 101, Edges: []Edge{{Kind: Step, Target: 1816}}},                             // 1814 createSubscription
	{Rule: 101, Edges: []Edge{{Kind: Call, Target: 1817, Callee: 178}}},                // 1815 createSubscription
	{Rule: 101, Edges: []Edge{{Kind: Step, Target: 1815}, {Kind: Step, Target: 1817}}}, // 1816 createSubscription
	{Rule: 101, Edges: []Edge{{Kind: Step, Target: 203}}},                              // 1817 createSubscription
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1819, Set: 170}}},                 // 1818 sampleRate
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1820, Set: 171}}},                 // 1819 sampleRate
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1821, Set: 22}}},                  // 1820 sampleRate
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1822, Set: 23}}},                  // 1821 sampleRate
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 205}}},                              // 1822 sampleRate
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1824, Set: 172}}},                 // 1823 deleteSubscription
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1825, Set: 168}}},                 // 1824 deleteSubscription
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1826, Callee: 378}}},                // 1825 deleteSubscription
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 207}}},                              // 1826 deleteSubscription
	{Rule: 104, Edges: []Edge{{Kind: Accept, Target: 1829, Set: 52}}},                  // 1827 dropStatement
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 1830, Callee: 155}}},                // 1828 dropStatement
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 1828}, {Kind: Step, Target: 1830}}}, // 1829 dropStatement
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 1837}}},                             // 1830 dropStatement
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 1838, Callee: 118}}},                // 1831 dropStatement
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 1838, Callee: 105}}},                // 1832 dropStatement
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 1838, Callee: 20}}},                 // 1833 dropStatement
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 1838, Callee: 26}}},                 // 1834 dropStatement
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 1838, Callee: 19}}},                 // 1835 dropStatement
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 1838, Callee: 66}}},                 // 1836 dropStatement
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 1831}, {Kind: Step, Target: 1832}, {Kind: Step, Target: 1833}, {Kind: Step, Target: 1834}, {Kind: Step, Target: 1835}, {Kind: Step, Target: 1836}}}, // 1837 dropStatement
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 209}}},                              // 1838 dropStatement
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1841, Set: 39}}},                  // 1839 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1842, Callee: 155}}},                // 1840 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1840}, {Kind: Step, Target: 1842}}}, // 1841 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1843}}},                             // 1842 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1978, Callee: 348}}},                // 1843 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1845, Set: 57}}},                  // 1844 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1846, Set: 67}}},                  // 1845 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1848, Set: 39}}},                  // 1846 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1849, Callee: 155}}},                // 1847 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1847}, {Kind: Step, Target: 1849}}}, // 1848 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1850}}},                             // 1849 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1978, Callee: 349}}},                // 1850 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1852, Set: 57}}},                  // 1851 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1853, Set: 68}}},                  // 1852 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1855, Set: 39}}},                  // 1853 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1856, Callee: 155}}},                // 1854 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1854}, {Kind: Step, Target: 1856}}}, // 1855 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1857}}},                             // 1856 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1978, Callee: 350}}},                // 1857 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1859, Set: 57}}},                  // 1858 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1860, Set: 59}}},                  // 1859 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1862, Set: 39}}},                  // 1860 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1863, Callee: 155}}},                // 1861 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1861}, {Kind: Step, Target: 1863}}}, // 1862 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1864}}},                             // 1863 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1978, Callee: 351}}},                // 1864 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1867, Set: 69}}},                  // 1865 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1868, Callee: 155}}},                // 1866 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1866}, {Kind: Step, Target: 1868}}}, // 1867 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1869}}},                             // 1868 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1978, Callee: 352}}},                // 1869 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1872, Set: 106}}},                 // 1870 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1873, Callee: 155}}},                // 1871 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1871}, {Kind: Step, Target: 1873}}}, // 1872 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1874}}},                             // 1873 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1978, Callee: 354}}},                // 1874 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1877, Set: 98}}},                  // 1875 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1878, Callee: 155}}},                // 1876 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1876}, {Kind: Step, Target: 1878}}}, // 1877 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1879}}},                             // 1878 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1978, Callee: 355}}},                // 1879 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1882, Set: 108}}},                 // 1880 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1883, Callee: 155}}},                // 1881 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1881}, {Kind: Step, Target: 1883}}}, // 1882 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1884}}},                             // 1883 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1978, Callee: 356}}},                // 1884 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1887, Set: 127}}},                 // 1885 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1888, Callee: 155}}},                // 1886 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1886}, {Kind: Step, Target: 1888}}}, // 1887 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1889}}},                             // 1888 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1978, Callee: 358}}},                // 1889 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1892, Set: 132}}},                 // 1890 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1893, Callee: 155}}},                // 1891 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1891}, {Kind: Step, Target: 1893}}}, // 1892 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1894}}},                             // 1893 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1978, Callee: 359}}},                // 1894 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1897, Callee: 294}}},                // 1895 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1895}, {Kind: Step, Target: 1897}}}, // 1896 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1898}}},                             // 1897 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1900, Set: 173}}},                 // 1898 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1901, Callee: 155}}},                // 1899 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1899}, {Kind: Step, Target: 1901}}}, // 1900 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1902}}},                             // 1901 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1978, Callee: 360}}},                // 1902 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1905, Set: 174}}},                 // 1903 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1906, Callee: 155}}},                // 1904 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1904}, {Kind: Step, Target: 1906}}}, // 1905 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1907}}},                             // 1906 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1978, Callee: 362}}},                // 1907 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1910, Set: 175}}},                 // 1908 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1911, Callee: 155}}},                // 1909 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1909}, {Kind: Step, Target: 1911}}}, // 1910 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1912}}},                             // 1911 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1978, Callee: 363}}},                // 1912 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1914, Set: 176}}},                 // 1913 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1916, Set: 103}}},                 // 1914 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1917, Callee: 155}}},                // 1915 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1915}, {Kind: Step, Target: 1917}}}, // 1916 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1918}}},                             // 1917 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1978, Callee: 365}}},                // 1918 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1921, Set: 177}}},                 // 1919 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1922, Callee: 155}}},                // 1920 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1920}, {Kind: Step, Target: 1922}}}, // 1921 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1923}}},                             // 1922 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1978, Callee: 370}}},                // 1923 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1925, Set: 99}}},                  // 1924 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1927, Set: 100}}},                 // 1925 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1928, Callee: 155}}},                // 1926 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1926}, {Kind: Step, Target: 1928}}}, // 1927 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1929}}},                             // 1928 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1978, Callee: 357}}},                // 1929 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1932, Set: 178}}},                 // 1930 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1933, Callee: 155}}},                // 1931 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1931}, {Kind: Step, Target: 1933}}}, // 1932 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1934}}},                             // 1933 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1978, Callee: 361}}},                // 1934 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1937, Set: 179}}},                 // 1935 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1938, Callee: 155}}},                // 1936 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1936}, {Kind: Step, Target: 1938}}}, // 1937 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1939}}},                             // 1938 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1978, Callee: 364}}},                // 1939 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1942, Set: 180}}},                 // 1940 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1943, Callee: 155}}},                // 1941 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1941}, {Kind: Step, Target: 1943}}}, // 1942 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1944}}},                             // 1943 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1978, Callee: 366}}},                // 1944 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1947, Set: 101}}},                 // 1945 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1948, Callee: 155}}},                // 1946 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1946}, {Kind: Step, Target: 1948}}}, // 1947 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1949}}},                             // 1948 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1978, Callee: 367}}},                // 1949 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1951, Set: 102}}},                 // 1950 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1953, Set: 103}}},                 // 1951 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1954, Callee: 155}}},                // 1952 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1952}, {Kind: Step, Target: 1954}}}, // 1953 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1955}}},                             // 1954 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1978, Callee: 368}}},                // 1955 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1958, Set: 181}}},                 // 1956 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1959, Callee: 155}}},                // 1957 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1957}, {Kind: Step, Target: 1959}}}, // 1958 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1960}}},                             // 1959 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1978, Callee: 369}}},                // 1960 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1963, Set: 9}}},                   // 1961 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1964, Callee: 155}}},                // 1962 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1962}, {Kind: Step, Target: 1964}}}, // 1963 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1965}}},                             // 1964 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1978, Callee: 371}}},                // 1965 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1967, Set: 104}}},                 // 1966 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1969, Set: 105}}},                 // 1967 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1970, Callee: 155}}},                // 1968 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1968}, {Kind: Step, Target: 1970}}}, // 1969 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1971}}},                             // 1970 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1978, Callee: 372}}},                // 1971 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1974, Set: 162}}},                 // 1972 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1975, Callee: 155}}},                // 1973 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1973}, {Kind: Step, Target: 1975}}}, // 1974 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1976}}},                             // 1975 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1978, Callee: 373}}},                // 1976 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1839}, {Kind: Step, Target: 1844}, {Kind: Step, Target: 1851}, {Kind: Step, Target: 1858}, {Kind: Step, Target: 1865}, {Kind: Step, Target: 1870}, {Kind: Step, Target: 1875}, {Kind: Step, Target: 1880}, {Kind: Step, Target: 1885}, {Kind: Step, Target: 1890}, {Kind: Step, Target: 1896}, {Kind: Step, Target: 1903}, {Kind: Step, Target: 1908}, {Kind: Step, Target: 1913}, {Kind: Step, Target: 1919}, {Kind: Step, Target: 1924}, {Kind: Step, Target: 1930}, {Kind: Step, Target: 1935}, {Kind: Step, Target: 1940}, {Kind: Step, Target: 1945}, {Kind: Step, Target: 1950}, {Kind: Step, Target: 1956}, {Kind: Step, Target: 1961}, {Kind: Step, Target: 1966}, {Kind: Step, Target: 1972}}}, // 1977 droppedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 211}}},               // 1978 droppedModel
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 1997, Set: 182}}},  // 1979 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 1981, Set: 1}}},    // 1980 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Call, Target: 1998, Callee: 108}}}, // 1981 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Call, Target: 1998, Callee: 107}}}, // 1982 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 1998, Set: 183}}},  // 1983 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 1985, Set: 33}}},   // 1984 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 1998, Set: 184}}},  // 1985 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 1998, Set: 185}}},  // 1986 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 1998, Set: 186}}},  // 1987 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 1998, Set: 187}}},  // 1988 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 1998, Set: 188}}},  // 1989 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 1998, Set: 189}}},  // 1990 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Call, Target: 1998, Callee: 24}}},  // 1991 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 1993, Set: 132}}},  // 1992 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Call, Target: 1994, Callee: 359}}}, // 1993 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 1995, Set: 134}}},  // 1994 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 1996, Set: 135}}},  // 1995 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Step, Target: 1998}}},              // 1996 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Step, Target: 1980}, {Kind: Step, Target: 1982}, {Kind: Step, Target: 1983}, {Kind: Step, Target: 1984}, {Kind: Step, Target: 1986}, {Kind: Step, Target: 1987}, {Kind: Step, Target: 1988}, {Kind: Step, Target: 1989}, {Kind: Step, Target: 1990}, {Kind: Step, Target: 1991}, {Kind: Step, Target: 1992}}}, // 1997 showStatement
	{Rule: 106, Edges: []Edge{{Kind: Step, Target: 213}}},                              // 1998 showStatement
	{Rule: 107, Edges: []Edge{{Kind: Accept, Target: 2000, Set: 1}}},                   // 1999 showCreateDomain
	{Rule: 107, Edges: []Edge{{Kind: Accept, Target: 2002, Set: 4}}},                   // 2000 showCreateDomain
	{Rule: 107, Edges: []Edge{{Kind: Call, Target: 2003, Callee: 375}}},                // 2001 showCreateDomain
	{Rule: 107, Edges: []Edge{{Kind: Step, Target: 2001}, {Kind: Step, Target: 2003}}}, // 2002 showCreateDomain
	{Rule: 107, Edges: []Edge{{Kind: Step, Target: 215}}},                              // 2003 showCreateDomain
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2005, Set: 39}}},                  // 2004 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2068, Callee: 348}}},                // 2005 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2007, Set: 57}}},                  // 2006 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2008, Set: 67}}},                  // 2007 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2009, Set: 39}}},                  // 2008 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2068, Callee: 349}}},                // 2009 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2011, Set: 57}}},                  // 2010 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2012, Set: 68}}},                  // 2011 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2013, Set: 39}}},                  // 2012 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2068, Callee: 350}}},                // 2013 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2015, Set: 57}}},                  // 2014 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2016, Set: 59}}},                  // 2015 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2017, Set: 39}}},                  // 2016 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2068, Callee: 351}}},                // 2017 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2019, Set: 69}}},                  // 2018 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2068, Callee: 352}}},                // 2019 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2021, Set: 106}}},                 // 2020 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2068, Callee: 354}}},                // 2021 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2023, Set: 98}}},                  // 2022 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2068, Callee: 355}}},                // 2023 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2025, Set: 108}}},                 // 2024 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2068, Callee: 356}}},                // 2025 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2027, Set: 127}}},                 // 2026 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2068, Callee: 358}}},                // 2027 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2029, Set: 132}}},                 // 2028 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2068, Callee: 359}}},                // 2029 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2032, Callee: 294}}},                // 2030 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2030}, {Kind: Step, Target: 2032}}}, // 2031 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2033}}},                             // 2032 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2034, Set: 173}}},                 // 2033 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2068, Callee: 360}}},                // 2034 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2036, Set: 174}}},                 // 2035 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2068, Callee: 362}}},                // 2036 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2038, Set: 175}}},                 // 2037 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2068, Callee: 363}}},                // 2038 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2040, Set: 176}}},                 // 2039 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2041, Set: 103}}},                 // 2040 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2068, Callee: 365}}},                // 2041 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2043, Set: 177}}},                 // 2042 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2068, Callee: 370}}},                // 2043 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2045, Set: 99}}},                  // 2044 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2046, Set: 100}}},                 // 2045 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2068, Callee: 357}}},                // 2046 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2048, Set: 178}}},                 // 2047 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2068, Callee: 361}}},                // 2048 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2050, Set: 179}}},                 // 2049 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2068, Callee: 364}}},                // 2050 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2052, Set: 180}}},                 // 2051 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2068, Callee: 366}}},                // 2052 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2054, Set: 101}}},                 // 2053 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2068, Callee: 367}}},                // 2054 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2056, Set: 102}}},                 // 2055 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2057, Set: 103}}},                 // 2056 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2068, Callee: 368}}},                // 2057 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2059, Set: 181}}},                 // 2058 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2068, Callee: 369}}},                // 2059 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2061, Set: 9}}},                   // 2060 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2068, Callee: 371}}},                // 2061 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2063, Set: 104}}},                 // 2062 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2064, Set: 105}}},                 // 2063 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2068, Callee: 372}}},                // 2064 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2066, Set: 162}}},                 // 2065 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2068, Callee: 373}}},                // 2066 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2004}, {Kind: Step, Target: 2006}, {Kind: Step, Target: 2010}, {Kind: Step, Target: 2014}, {Kind: Step, Target: 2018}, {Kind: Step, Target: 2020}, {Kind: Step, Target: 2022}, {Kind: Step, Target: 2024}, {Kind: Step, Target: 2026}, {Kind: Step, Target: 2028}, {Kind: Step, Target: 2031}, {Kind: Step, Target: 2035}, {Kind: Step, Target: 2037}, {Kind: Step, Target: 2039}, {Kind: Step, Target: 2042}, {Kind: Step, Target: 2044}, {Kind: Step, Target: 2047}, {Kind: Step, Target: 2049}, {Kind: Step, Target: 2051}, {Kind: Step, Target: 2053}, {Kind: Step, Target: 2055}, {Kind: Step, Target: 2058}, {Kind: Step, Target: 2060}, {Kind: Step, Target: 2062}, {Kind: Step, Target: 2065}}}, // 2067 modelRef
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 217}}},                              // 2068 modelRef
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2098, Set: 190}}},                 // 2069 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2099, Set: 4}}},                   // 2070 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2072, Set: 132}}},                 // 2071 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2074, Callee: 359}}},                // 2072 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2075, Callee: 111}}},                // 2073 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2073}, {Kind: Step, Target: 2075}}}, // 2074 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2099}}},                             // 2075 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2099, Callee: 110}}},                // 2076 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2078, Set: 102}}},                 // 2077 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2079, Set: 103}}},                 // 2078 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2081, Callee: 368}}},                // 2079 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2082, Callee: 114}}},                // 2080 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2080}, {Kind: Step, Target: 2082}}}, // 2081 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2099}}},                             // 2082 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2084, Set: 94}}},                  // 2083 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2087, Callee: 353}}},                // 2084 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2086, Set: 96}}},                  // 2085 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2088, Callee: 158}}},                // 2086 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2085}, {Kind: Step, Target: 2088}}}, // 2087 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2099}}},                             // 2088 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2099, Callee: 113}}},                // 2089 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2091, Set: 191}}},                 // 2090 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2099, Callee: 121}}},                // 2091 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2099, Callee: 119}}},                // 2092 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2094, Set: 192}}},                 // 2093 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2096, Set: 20}}},                  // 2094 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2097, Callee: 114}}},                // 2095 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2095}, {Kind: Step, Target: 2097}}}, // 2096 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2099}}},                             // 2097 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2070}, {Kind: Step, Target: 2071}, {Kind: Step, Target: 2076}, {Kind: Step, Target: 2077}, {Kind: Step, Target: 2083}, {Kind: Step, Target: 2089}, {Kind: Step, Target: 2090}, {Kind: Step, Target: 2092}, {Kind: Step, Target: 2093}}}, // 2098 describeStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 219}}},                              // 2099 describeStatement
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2102, Callee: 294}}},                // 2100 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 2100}, {Kind: Step, Target: 2102}}}, // 2101 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 2103}}},                             // 2102 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2104, Set: 173}}},                 // 2103 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2130, Callee: 360}}},                // 2104 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2106, Set: 178}}},                 // 2105 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2130, Callee: 361}}},                // 2106 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2108, Set: 108}}},                 // 2107 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2130, Callee: 356}}},                // 2108 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2110, Set: 174}}},                 // 2109 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2130, Callee: 362}}},                // 2110 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2112, Set: 175}}},                 // 2111 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2130, Callee: 363}}},                // 2112 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2114, Set: 179}}},                 // 2113 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2130, Callee: 364}}},                // 2114 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2116, Set: 180}}},                 // 2115 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2130, Callee: 366}}},                // 2116 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2118, Set: 177}}},                 // 2117 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2130, Callee: 370}}},                // 2118 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2120, Set: 176}}},                 // 2119 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2121, Set: 103}}},                 // 2120 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2130, Callee: 365}}},                // 2121 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2123, Set: 104}}},                 // 2122 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2124, Set: 105}}},                 // 2123 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2130, Callee: 372}}},                // 2124 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2126, Set: 9}}},                   // 2125 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2130, Callee: 371}}},                // 2126 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2128, Set: 162}}},                 // 2127 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2130, Callee: 373}}},                // 2128 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 2101}, {Kind: Step, Target: 2105}, {Kind: Step, Target: 2107}, {Kind: Step, Target: 2109}, {Kind: Step, Target: 2111}, {Kind: Step, Target: 2113}, {Kind: Step, Target: 2115}, {Kind: Step, Target: 2117}, {Kind: Step, Target: 2119}, {Kind: Step, Target: 2122}, {Kind: Step, Target: 2125}, {Kind: Step, Target: 2127}}}, // 2129 describedModel
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 221}}},                              // 2130 describedModel
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2132, Set: 193}}},                 // 2131 branchBindings
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2141, Set: 40}}},                  // 2132 branchBindings
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2138, Callee: 112}}},                // 2133 branchBindings
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2135, Set: 41}}},                  // 2134 branchBindings
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2137, Callee: 112}}},                // 2135 branchBindings
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 2134}}},                             // 2136 branchBindings
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 2140}}},                             // 2137 branchBindings
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 2136}, {Kind: Step, Target: 2139}}}, // 2138 branchBindings
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 2142}}},                             // 2139 branchBindings
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 2138}}},                             // 2140 branchBindings
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 2133}, {Kind: Step, Target: 2142}}}, // 2141 branchBindings
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 2143}}},                             // 2142 branchBindings
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2144, Set: 42}}},                  // 2143 branchBindings
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 223}}},                              // 2144 branchBindings
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2146, Callee: 347}}},                // 2145 branchBinding
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2147, Set: 194}}},                 // 2146 branchBinding
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2148, Callee: 165}}},                // 2147 branchBinding
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 225}}},                              // 2148 branchBinding
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2151, Set: 195}}},                 // 2149 describeTransaction
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2152, Set: 20}}},                  // 2150 describeTransaction
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 2150}, {Kind: Step, Target: 2152}}}, // 2151 describeTransaction
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 2155}}},                             // 2152 describeTransaction
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2154, Set: 196}}},                 // 2153 describeTransaction
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2156, Callee: 158}}},                // 2154 describeTransaction
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 2153}, {Kind: Step, Target: 2156}}}, // 2155 describeTransaction
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 2158}}},                             // 2156 describeTransaction
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2159, Callee: 114}}},                // 2157 describeTransaction
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 2157}, {Kind: Step, Target: 2159}}}, // 2158 describeTransaction
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 227}}},                              // 2159 describeTransaction
	{Rule: 114, Edges: []Edge{{Kind: Accept, Target: 2161, Set: 114}}},                 // 2160 formatSelector
	{Rule: 114, Edges: []Edge{{Kind: Accept, Target: 2162, Set: 197}}},                 // 2161 formatSelector
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 229}}},                              // 2162 formatSelector
	{Rule: 115, Edges: []Edge{{Kind: Accept, Target: 2164, Set: 198}}},                 // 2163 cordonNode
	{Rule: 115, Edges: []Edge{{Kind: Accept, Target: 2165, Set: 199}}},                 // 2164 cordonNode
	{Rule: 115, Edges: []Edge{{Kind: Call, Target: 2166, Callee: 379}}},                // 2165 cordonNode
	{Rule: 115, Edges: []Edge{{Kind: Step, Target: 231}}},                              // 2166 cordonNode
	{Rule: 116, Edges: []Edge{{Kind: Accept, Target: 2168, Set: 200}}},                 // 2167 uncordonNode
	{Rule: 116, Edges: []Edge{{Kind: Accept, Target: 2169, Set: 199}}},                 // 2168 uncordonNode
	{Rule: 116, Edges: []Edge{{Kind: Call, Target: 2170, Callee: 379}}},                // 2169 uncordonNode
	{Rule: 116, Edges: []Edge{{Kind: Step, Target: 233}}},                              // 2170 uncordonNode
	{Rule: 117, Edges: []Edge{{Kind: Accept, Target: 2172, Set: 201}}},                 // 2171 drainNode
	{Rule: 117, Edges: []Edge{{Kind: Accept, Target: 2173, Set: 199}}},                 // 2172 drainNode
	{Rule: 117, Edges: []Edge{{Kind: Call, Target: 2174, Callee: 379}}},                // 2173 drainNode
	{Rule: 117, Edges: []Edge{{Kind: Step, Target: 235}}},                              // 2174 drainNode
	{Rule: 118, Edges: []Edge{{Kind: Accept, Target: 2177, Set: 199}}},                 // 2175 dropNode
	{Rule: 118, Edges: []Edge{{Kind: Call, Target: 2178, Callee: 155}}},                // 2176 dropNode
	{Rule: 118, Edges: []Edge{{Kind: Step, Target: 2176}, {Kind: Step, Target: 2178}}}, // 2177 dropNode
	{Rule: 118, Edges: []Edge{{Kind: Step, Target: 2179}}},                             // 2178 dropNode
	{Rule: 118, Edges: []Edge{{Kind: Call, Target: 2180, Callee: 379}}},                // 2179 dropNode
	{Rule: 118, Edges: []Edge{{Kind: Step, Target: 237}}},                              // 2180 dropNode
	{Rule: 119, Edges: []Edge{{Kind: Accept, Target: 2184, Set: 202}}},                 // 2181 rebalance
	{Rule: 119, Edges: []Edge{{Kind: Accept, Target: 2183, Set: 4}}},                   // 2182 rebalance
	{Rule: 119, Edges: []Edge{{Kind: Call, Target: 2185, Callee: 375}}},                // 2183 rebalance
	{Rule: 119, Edges: []Edge{{Kind: Step, Target: 2182}, {Kind: Step, Target: 2185}}}, // 2184 rebalance
	{Rule: 119, Edges: []Edge{{Kind: Step, Target: 239}}},                              // 2185 rebalance
	{Rule: 120, Edges: []Edge{{Kind: Accept, Target: 2187, Set: 203}}},                 // 2186 relocate
	{Rule: 120, Edges: []Edge{{Kind: Call, Target: 2188, Callee: 121}}},                // 2187 relocate
	{Rule: 120, Edges: []Edge{{Kind: Step, Target: 241}}},                              // 2188 relocate
	{Rule: 121, Edges: []Edge{{Kind: Call, Target: 2196, Callee: 122}}},                // 2189 relocation
	{Rule: 121, Edges: []Edge{{Kind: Accept, Target: 2191, Set: 30}}},                  // 2190 relocation
	{Rule: 121, Edges: []Edge{{Kind: Call, Target: 2192, Callee: 122}}},                // 2191 relocation
	{Rule: 121, Edges: []Edge{{Kind: Accept, Target: 2193, Set: 28}}},                  // 2192 relocation
	{Rule: 121, Edges: []Edge{{Kind: Call, Target: 2194, Callee: 122}}},                // 2193 relocation
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 2196}}},                             // 2194 relocation
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 2189}, {Kind: Step, Target: 2190}}}, // 2195 relocation
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 2197}}},                             // 2196 relocation
	{Rule: 121, Edges: []Edge{{Kind: Accept, Target: 2198, Set: 204}}},                 // 2197 relocation
	{Rule: 121, Edges: []Edge{{Kind: Accept, Target: 2199, Set: 199}}},                 // 2198 relocation
	{Rule: 121, Edges: []Edge{{Kind: Call, Target: 2200, Callee: 379}}},                // 2199 relocation
	{Rule: 121, Edges: []Edge{{Kind: Call, Target: 2210, Callee: 123}}},                // 2200 relocation
	{Rule: 121, Edges: []Edge{{Kind: Accept, Target: 2203, Set: 41}}},                  // 2201 relocation
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 2201}, {Kind: Step, Target: 2203}}}, // 2202 relocation
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 2204}}},                             // 2203 relocation
	{Rule: 121, Edges: []Edge{{Kind: Accept, Target: 2205, Set: 38}}},                  // 2204 relocation
	{Rule: 121, Edges: []Edge{{Kind: Call, Target: 2206, Callee: 124}}},                // 2205 relocation
	{Rule: 121, Edges: []Edge{{Kind: Call, Target: 2207, Callee: 123}}},                // 2206 relocation
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 2209}}},                             // 2207 relocation
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 2202}}},                             // 2208 relocation
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 2212}}},                             // 2209 relocation
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 2208}, {Kind: Step, Target: 2211}}}, // 2210 relocation
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 243}}},                              // 2211 relocation
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 2210}}},                             // 2212 relocation
	{Rule: 122, Edges: []Edge{{Kind: Call, Target: 2218, Callee: 124}}},                // 2213 members
	{Rule: 122, Edges: []Edge{{Kind: Accept, Target: 2215, Set: 41}}},                  // 2214 members
	{Rule: 122, Edges: []Edge{{Kind: Call, Target: 2217, Callee: 124}}},                // 2215 members
	{Rule: 122, Edges: []Edge{{Kind: Step, Target: 2214}}},                             // 2216 members
	{Rule: 122, Edges: []Edge{{Kind: Step, Target: 2220}}},                             // 2217 members
	{Rule: 122, Edges: []Edge{{Kind: Step, Target: 2216}, {Kind: Step, Target: 2219}}}, // 2218 members
	{Rule: 122, Edges: []Edge{{Kind: Step, Target: 245}}},                              // 2219 members
	{Rule: 122, Edges: []Edge{{Kind: Step, Target: 2218}}},                             // 2220 members
	{Rule: 123, Edges: []Edge{{Kind: Accept, Target: 2222, Set: 205}}},                 // 2221 preferences
	{Rule: 123, Edges: []Edge{{Kind: Accept, Target: 2223, Set: 206}}},                 // 2222 preferences
	{Rule: 123, Edges: []Edge{{Kind: Step, Target: 247}}},                              // 2223 preferences
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2225, Set: 173}}},                 // 2224 member
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2254, Callee: 360}}},                // 2225 member
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2227, Set: 178}}},                 // 2226 member
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2254, Callee: 361}}},                // 2227 member
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2229, Set: 181}}},                 // 2228 member
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2254, Callee: 369}}},                // 2229 member
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2231, Set: 174}}},                 // 2230 member
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2254, Callee: 362}}},                // 2231 member
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2233, Set: 175}}},                 // 2232 member
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2254, Callee: 363}}},                // 2233 member
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2235, Set: 180}}},                 // 2234 member
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2254, Callee: 366}}},                // 2235 member
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2237, Set: 179}}},                 // 2236 member
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2254, Callee: 364}}},                // 2237 member
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2239, Set: 176}}},                 // 2238 member
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2240, Set: 103}}},                 // 2239 member
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2254, Callee: 365}}},                // 2240 member
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2242, Set: 101}}},                 // 2241 member
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2254, Callee: 367}}},                // 2242 member
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2244, Set: 102}}},                 // 2243 member
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2245, Set: 103}}},                 // 2244 member
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2254, Callee: 368}}},                // 2245 member
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2247, Set: 177}}},                 // 2246 member
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2254, Callee: 370}}},                // 2247 member
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2249, Set: 104}}},                 // 2248 member
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2250, Set: 105}}},                 // 2249 member
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2254, Callee: 372}}},                // 2250 member
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2252, Set: 132}}},                 // 2251 member
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2254, Callee: 359}}},                // 2252 member
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2224}, {Kind: Step, Target: 2226}, {Kind: Step, Target: 2228}, {Kind: Step, Target: 2230}, {Kind: Step, Target: 2232}, {Kind: Step, Target: 2234}, {Kind: Step, Target: 2236}, {Kind: Step, Target: 2238}, {Kind: Step, Target: 2241}, {Kind: Step, Target: 2243}, {Kind: Step, Target: 2246}, {Kind: Step, Target: 2248}, {Kind: Step, Target: 2251}}}, // 2253 member
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 249}}},                                                                                      // 2254 member
	{Rule: 125, Edges: []Edge{{Kind: Accept, Target: 2256, Set: 207}}},                                                                         // 2255 useDomain
	{Rule: 125, Edges: []Edge{{Kind: Call, Target: 2257, Callee: 375}}},                                                                        // 2256 useDomain
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 251}}},                                                                                      // 2257 useDomain
	{Rule: 126, Edges: []Edge{{Kind: Accept, Target: 2259, Set: 208}}},                                                                         // 2258 listDomains
	{Rule: 126, Edges: []Edge{{Kind: Accept, Target: 2260, Set: 209}}},                                                                         // 2259 listDomains
	{Rule: 126, Edges: []Edge{{Kind: Step, Target: 253}}},                                                                                      // 2260 listDomains
	{Rule: 127, Edges: []Edge{{Kind: Accept, Target: 2262, Set: 210}}},                                                                         // 2261 begin
	{Rule: 127, Edges: []Edge{{Kind: Step, Target: 255}}},                                                                                      // 2262 begin
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2264, Set: 211}}},                                                                         // 2263 commit
	{Rule: 128, Edges: []Edge{{Kind: Step, Target: 257}}},                                                                                      // 2264 commit
	{Rule: 129, Edges: []Edge{{Kind: Accept, Target: 2266, Set: 212}}},                                                                         // 2265 revert
	{Rule: 129, Edges: []Edge{{Kind: Step, Target: 259}}},                                                                                      // 2266 revert
	{Rule: 130, Edges: []Edge{{Kind: Accept, Target: 2268, Set: 213}}},                                                                         // 2267 attachTransaction
	{Rule: 130, Edges: []Edge{{Kind: Accept, Target: 2269, Set: 195}}},                                                                         // 2268 attachTransaction
	{Rule: 130, Edges: []Edge{{Kind: Accept, Target: 2270, Set: 20}}},                                                                          // 2269 attachTransaction
	{Rule: 130, Edges: []Edge{{Kind: Step, Target: 261}}},                                                                                      // 2270 attachTransaction
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2277, Set: 192}}},                                                                         // 2271 backup
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2278, Set: 33}}},                                                                          // 2272 backup
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2275, Set: 4}}},                                                                           // 2273 backup
	{Rule: 131, Edges: []Edge{{Kind: Call, Target: 2276, Callee: 375}}},                                                                        // 2274 backup
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 2274}, {Kind: Step, Target: 2276}}},                                                         // 2275 backup
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 2278}}},                                                                                     // 2276 backup
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 2272}, {Kind: Step, Target: 2273}}},                                                         // 2277 backup
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 2279}}},                                                                                     // 2278 backup
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2280, Set: 28}}},                                                                          // 2279 backup
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2283, Set: 20}}},                                                                          // 2280 backup
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2282, Set: 77}}},                                                                          // 2281 backup
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2284, Set: 214}}},                                                                         // 2282 backup
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 2281}, {Kind: Step, Target: 2284}}},                                                         // 2283 backup
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 2291}}},                                                                                     // 2284 backup
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2286, Set: 77}}},                                                                          // 2285 backup
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2292, Set: 135}}},                                                                         // 2286 backup
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2288, Set: 77}}},                                                                          // 2287 backup
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2292, Set: 215}}},                                                                         // 2288 backup
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2290, Set: 118}}},                                                                         // 2289 backup
	{Rule: 131, Edges: []Edge{{Kind: Call, Target: 2292, Callee: 160}}},                                                                        // 2290 backup
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 2285}, {Kind: Step, Target: 2287}, {Kind: Step, Target: 2289}, {Kind: Step, Target: 2292}}}, // 2291 backup
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 263}}},                                                                                      // 2292 backup
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2294, Set: 216}}},                                                                         // 2293 restore
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2295, Set: 33}}},                                                                          // 2294 restore
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2296, Set: 30}}},                                                                          // 2295 restore
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2298, Set: 20}}},                                                                          // 2296 restore
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2299, Set: 217}}},                                                                         // 2297 restore
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 2297}, {Kind: Step, Target: 2299}}},                                                         // 2298 restore
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 2304}}},                                                                                     // 2299 restore
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2301, Set: 32}}},                                                                          // 2300 restore
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2302, Set: 218}}},                                                                         // 2301 restore
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2303, Set: 25}}},                                                                          // 2302 restore
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2305, Set: 219}}},                                                                         // 2303 restore
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 2300}, {Kind: Step, Target: 2305}}},                                                         // 2304 restore
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 2306}}},                                                                                     // 2305 restore
	{Rule: 132, Edges: []Edge{{Kind: Call, Target: 2322, Callee: 133}}},                                                                        // 2306 restore
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2308, Set: 216}}},                                                                         // 2307 restore
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2309, Set: 4}}},                                                                           // 2308 restore
	{Rule: 132, Edges: []Edge{{Kind: Call, Target: 2312, Callee: 344}}},                                                                        // 2309 restore
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2311, Set: 88}}},                                                                          // 2310 restore
	{Rule: 132, Edges: []Edge{{Kind: Call, Target: 2313, Callee: 344}}},                                                                        // 2311 restore
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 2310}, {Kind: Step, Target: 2313}}},                                                         // 2312 restore
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 2314}}},                                                                                     // 2313 restore
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2315, Set: 30}}},                                                                          // 2314 restore
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2317, Set: 20}}},                                                                          // 2315 restore
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2318, Set: 217}}},                                                                         // 2316 restore
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 2316}, {Kind: Step, Target: 2318}}},                                                         // 2317 restore
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 2319}}},                                                                                     // 2318 restore
	{Rule: 132, Edges: []Edge{{Kind: Call, Target: 2320, Callee: 133}}},                                                                        // 2319 restore
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 2322}}},                                                                                     // 2320 restore
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 2293}, {Kind: Step, Target: 2307}}},                                                         // 2321 restore
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 265}}},                                                                                      // 2322 restore
	{Rule: 133, Edges: []Edge{{Kind: Accept, Target: 2324, Set: 220}}},                                                                         // 2323 restoreOptions
	{Rule: 133, Edges: []Edge{{Kind: Accept, Target: 2326, Set: 221}}},                                                                         // 2324 restoreOptions
	{Rule: 133, Edges: []Edge{{Kind: Step, Target: 2323}, {Kind: Step, Target: 2326}}},                                                         // 2325 restoreOptions
	{Rule: 133, Edges: []Edge{{Kind: Step, Target: 2332}}},                                                                                     // 2326 restoreOptions
	{Rule: 133, Edges: []Edge{{Kind: Accept, Target: 2328, Set: 77}}},                                                                          // 2327 restoreOptions
	{Rule: 133, Edges: []Edge{{Kind: Accept, Target: 2333, Set: 135}}},                                                                         // 2328 restoreOptions
	{Rule: 133, Edges: []Edge{{Kind: Accept, Target: 2330, Set: 77}}},                                                                          // 2329 restoreOptions
	{Rule: 133, Edges: []Edge{{Kind: Accept, Target: 2331, Set: 222}}},                                                                         // 2330 restoreOptions
	{Rule: 133, Edges: []Edge{{Kind: Accept, Target: 2333, Set: 223}}},                                                                         // 2331 restoreOptions
	{Rule: 133, Edges: []Edge{{Kind: Step, Target: 2327}, {Kind: Step, Target: 2329}, {Kind: Step, Target: 2333}}},                             // 2332 restoreOptions
	{Rule: 133, Edges: []Edge{{Kind: Step, Target: 267}}},                                                                                      // 2333 restoreOptions
	{Rule: 134, Edges: []Edge{{Kind: Step, Target: 2335}}},                                                                                     // 2334 expr
	{Rule: 134, Edges: []Edge{{Kind: Call, Target: 2336, Callee: 135}}},                                                                        // 2335 expr
	{Rule: 134, Edges: []Edge{{Kind: Step, Target: 2347}}},                                                                                     // 2336 expr
	{Rule: 134, Edges: []Edge{{Kind: Loop, Target: 2338}}},                                                                                     // 2337 expr
	{Rule: 134, Edges: []Edge{{Kind: Accept, Target: 2339, Set: 224}}},                                                                         // 2338 expr
	{Rule: 134, Edges: []Edge{{Kind: Call, Target: 2346, Callee: 134, Tight: true}}},                                                           // 2339 expr
	{Rule: 134, Edges: []Edge{{Kind: Loop, Target: 2341}}},                                                                                     // 2340 expr
	{Rule: 134, Edges: []Edge{{Kind: Accept, Target: 2342, Set: 225}}},                                                                         // 2341 expr
	{Rule: 134, Edges: []Edge{{Kind: Call, Target: 2346, Callee: 134, Tight: true}}},                                                           // 2342 expr
	{Rule: 134, Edges: []Edge{{Kind: Loop, Target: 2344}}},                                                                                     // 2343 expr
	{Rule: 134, Edges: []Edge{{Kind: Call, Target: 2346, Callee: 136}}},                                                                        // 2344 expr
	{Rule: 134, Edges: []Edge{{Kind: Step, Target: 2337}, {Kind: Step, Target: 2340}, {Kind: Step, Target: 2343}}},                             // 2345 expr
	{Rule: 134, Edges: []Edge{{Kind: Step, Target: 2349}}},                                                                                     // 2346 expr
	{Rule: 134, Edges: []Edge{{Kind: Step, Target: 2345}, {Kind: Step, Target: 2348}}},                                                         // 2347 expr
	{Rule: 134, Edges: []Edge{{Kind: Step, Target: 269}}},                                                                                      // 2348 expr
	{Rule: 134, Edges: []Edge{{Kind: Step, Target: 2347}}},                                                                                     // 2349 expr
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2351}}},                                                                                     // 2350 term
	{Rule: 135, Edges: []Edge{{Kind: Call, Target: 2355, Callee: 137}}},                                                                        // 2351 term
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2353, Set: 226}}},                                                                         // 2352 term
	{Rule: 135, Edges: []Edge{{Kind: Call, Target: 2355, Callee: 135, Tight: true}}},                                                           // 2353 term
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2350}, {Kind: Step, Target: 2352}}},                                                         // 2354 term
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2367}}},                                                                                     // 2355 term
	{Rule: 135, Edges: []Edge{{Kind: Loop, Target: 2357}}},                                                                                     // 2356 term
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2358, Set: 227}}},                                                                         // 2357 term
	{Rule: 135, Edges: []Edge{{Kind: Call, Target: 2366, Callee: 135, Tight: true}}},                                                           // 2358 term
	{Rule: 135, Edges: []Edge{{Kind: Loop, Target: 2360}}},                                                                                     // 2359 term
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2361, Set: 228}}},                                                                         // 2360 term
	{Rule: 135, Edges: []Edge{{Kind: Call, Target: 2366, Callee: 135, Tight: true}}},                                                           // 2361 term
	{Rule: 135, Edges: []Edge{{Kind: Loop, Target: 2363}}},                                                                                     // 2362 term
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2364, Set: 88}}},                                                                          // 2363 term
	{Rule: 135, Edges: []Edge{{Kind: Call, Target: 2366, Callee: 153}}},                                                                        // 2364 term
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2356}, {Kind: Step, Target: 2359}, {Kind: Step, Target: 2362}}},                             // 2365 term
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2369}}},                                                                                     // 2366 term
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2365}, {Kind: Step, Target: 2368}}},                                                         // 2367 term
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 271}}},                                                                                      // 2368 term
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2367}}},                                                                                     // 2369 term
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2371, Set: 229}}},                                                                         // 2370 comparison
	{Rule: 136, Edges: []Edge{{Kind: Call, Target: 2423, Callee: 135}}},                                                                        // 2371 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2374, Set: 230}}},                                                                         // 2372 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2375, Set: 231}}},                                                                         // 2373 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2373}, {Kind: Step, Target: 2375}}},                                                         // 2374 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2376}}},                                                                                     // 2375 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2377, Set: 232}}},                                                                         // 2376 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2378, Set: 30}}},                                                                          // 2377 comparison
	{Rule: 136, Edges: []Edge{{Kind: Call, Target: 2423, Callee: 135}}},                                                                        // 2378 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2381, Set: 231}}},                                                                         // 2379 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2379}, {Kind: Step, Target: 2381}}},                                                         // 2380 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2382}}},                                                                                     // 2381 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2383, Set: 233}}},                                                                         // 2382 comparison
	{Rule: 136, Edges: []Edge{{Kind: Call, Target: 2423, Callee: 135}}},                                                                        // 2383 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2386, Set: 231}}},                                                                         // 2384 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2384}, {Kind: Step, Target: 2386}}},                                                         // 2385 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2387}}},                                                                                     // 2386 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2388, Set: 234}}},                                                                         // 2387 comparison
	{Rule: 136, Edges: []Edge{{Kind: Call, Target: 2389, Callee: 135}}},                                                                        // 2388 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2390, Set: 224}}},                                                                         // 2389 comparison
	{Rule: 136, Edges: []Edge{{Kind: Call, Target: 2391, Callee: 135}}},                                                                        // 2390 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2423}}},                                                                                     // 2391 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2394, Set: 230}}},                                                                         // 2392 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2395, Set: 231}}},                                                                         // 2393 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2393}, {Kind: Step, Target: 2395}}},                                                         // 2394 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2396}}},                                                                                     // 2395 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2399, Set: 235}}},                                                                         // 2396 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2398, Set: 88}}},                                                                          // 2397 comparison
	{Rule: 136, Edges: []Edge{{Kind: Call, Target: 2400, Callee: 153}}},                                                                        // 2398 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2397}, {Kind: Step, Target: 2400}}},                                                         // 2399 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2423}}},                                                                                     // 2400 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2403, Set: 231}}},                                                                         // 2401 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2401}, {Kind: Step, Target: 2403}}},                                                         // 2402 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2404}}},                                                                                     // 2403 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2405, Set: 37}}},                                                                          // 2404 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2406, Set: 40}}},                                                                          // 2405 comparison
	{Rule: 136, Edges: []Edge{{Kind: Call, Target: 2411, Callee: 134}}},                                                                        // 2406 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2408, Set: 41}}},                                                                          // 2407 comparison
	{Rule: 136, Edges: []Edge{{Kind: Call, Target: 2410, Callee: 134}}},                                                                        // 2408 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2407}}},                                                                                     // 2409 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2413}}},                                                                                     // 2410 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2409}, {Kind: Step, Target: 2412}}},                                                         // 2411 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2415}}},                                                                                     // 2412 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2411}}},                                                                                     // 2413 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2416, Set: 41}}},                                                                          // 2414 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2414}, {Kind: Step, Target: 2416}}},                                                         // 2415 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2417}}},                                                                                     // 2416 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2420, Set: 42}}},                                                                          // 2417 comparison
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2419, Set: 88}}},                                                                          // 2418 comparison
	{Rule: 136, Edges: []Edge{{Kind: Call, Target: 2421, Callee: 153}}},                                                                        // 2419 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2418}, {Kind: Step, Target: 2421}}},                                                         // 2420 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2423}}},                                                                                     // 2421 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2370}, {Kind: Step, Target: 2372}, {Kind: Step, Target: 2380}, {Kind: Step, Target: 2385}, {Kind: Step, Target: 2392}, {Kind: Step, Target: 2402}}}, // 2422 comparison
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 273}}},               // 2423 comparison
	{Rule: 137, Edges: []Edge{{Kind: Call, Target: 2436, Callee: 138}}}, // 2424 primary
	{Rule: 137, Edges: []Edge{{Kind: Call, Target: 2436, Callee: 139}}}, // 2425 primary
	{Rule: 137, Edges: []Edge{{Kind: Call, Target: 2436, Callee: 140}}}, // 2426 primary
	{Rule: 137, Edges: []Edge{{Kind: Call, Target: 2436, Callee: 144}}}, // 2427 primary
	{Rule: 137, Edges: []Edge{{Kind: Call, Target: 2436, Callee: 145}}}, // 2428 primary
	{Rule: 137, Edges: []Edge{{Kind: Call, Target: 2436, Callee: 146}}}, // 2429 primary
	{Rule: 137, Edges: []Edge{{Kind: Call, Target: 2436, Callee: 149}}}, // 2430 primary
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2432, Set: 40}}},   // 2431 primary
	{Rule: 137, Edges: []Edge{{Kind: Call, Target: 2433, Callee: 134}}}, // 2432 primary
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2434, Set: 42}}},   // 2433 primary
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2436}}},              // 2434 primary
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2424}, {Kind: Step, Target: 2425}, {Kind: Step, Target: 2426}, {Kind: Step, Target: 2427}, {Kind: Step, Target: 2428}, {Kind: Step, Target: 2429}, {Kind: Step, Target: 2430}, {Kind: Step, Target: 2431}}}, // 2435 primary
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 275}}},                                                          // 2436 primary
	{Rule: 138, Edges: []Edge{{Kind: Accept, Target: 2438, Set: 236}}},                                             // 2437 literal
	{Rule: 138, Edges: []Edge{{Kind: Step, Target: 277}}},                                                          // 2438 literal
	{Rule: 139, Edges: []Edge{{Kind: Accept, Target: 2440, Set: 162}}},                                             // 2439 udfCall
	{Rule: 139, Edges: []Edge{{Kind: Accept, Target: 2441, Set: 237}}},                                             // 2440 udfCall
	{Rule: 139, Edges: []Edge{{Kind: Call, Target: 2442, Callee: 342}}},                                            // 2441 udfCall
	{Rule: 139, Edges: []Edge{{Kind: Accept, Target: 2443, Set: 40}}},                                              // 2442 udfCall
	{Rule: 139, Edges: []Edge{{Kind: Call, Target: 2444, Callee: 143}}},                                            // 2443 udfCall
	{Rule: 139, Edges: []Edge{{Kind: Accept, Target: 2445, Set: 42}}},                                              // 2444 udfCall
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 279}}},                                                          // 2445 udfCall
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2447, Callee: 142}}},                                            // 2446 call
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2456, Set: 40}}},                                              // 2447 call
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2457, Set: 238}}},                                             // 2448 call
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2452, Callee: 143}}},                                            // 2449 call
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2451, Set: 88}}},                                              // 2450 call
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2453, Callee: 141}}},                                            // 2451 call
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2450}, {Kind: Step, Target: 2453}}},                             // 2452 call
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2457}}},                                                         // 2453 call
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2455, Set: 232}}},                                             // 2454 call
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2457, Callee: 134}}},                                            // 2455 call
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2448}, {Kind: Step, Target: 2449}, {Kind: Step, Target: 2454}}}, // 2456 call
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2458}}},                                                         // 2457 call
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2459, Set: 42}}},                                              // 2458 call
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 281}}},                                                          // 2459 call
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2478, Set: 67}}},                                              // 2460 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2462, Set: 45}}},                                              // 2461 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2463, Set: 46}}},                                              // 2462 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Call, Target: 2466, Callee: 32}}},                                             // 2463 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2465, Set: 41}}},                                              // 2464 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Call, Target: 2467, Callee: 34}}},                                             // 2465 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2464}}},                                                         // 2466 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2468}}},                                                         // 2467 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2466}, {Kind: Step, Target: 2469}}},                             // 2468 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2470}}},                                                         // 2469 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2471, Set: 47}}},                                              // 2470 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2478}}},                                                         // 2471 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2473, Set: 48}}},                                              // 2472 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2474, Set: 46}}},                                              // 2473 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Call, Target: 2475, Callee: 32}}},                                             // 2474 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2476, Set: 47}}},                                              // 2475 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2478}}},                                                         // 2476 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2460}, {Kind: Step, Target: 2461}, {Kind: Step, Target: 2472}}}, // 2477 nestedType
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 283}}},                                                          // 2478 nestedType
	{Rule: 142, Edges: []Edge{{Kind: Call, Target: 2480, Callee: 342}}},                                            // 2479 functionName
	{Rule: 142, Edges: []Edge{{Kind: Step, Target: 285}}},                                                          // 2480 functionName
	{Rule: 143, Edges: []Edge{{Kind: Call, Target: 2486, Callee: 134}}},                                            // 2481 arguments
	{Rule: 143, Edges: []Edge{{Kind: Accept, Target: 2483, Set: 41}}},                                              // 2482 arguments
	{Rule: 143, Edges: []Edge{{Kind: Call, Target: 2485, Callee: 134}}},                                            // 2483 arguments
	{Rule: 143, Edges: []Edge{{Kind: Step, Target: 2482}}},                                                         // 2484 arguments
	{Rule: 143, Edges: []Edge{{Kind: Step, Target: 2488}}},                                                         // 2485 arguments
	{Rule: 143, Edges: []Edge{{Kind: Step, Target: 2484}, {Kind: Step, Target: 2487}}},                             // 2486 arguments
	{Rule: 143, Edges: []Edge{{Kind: Step, Target: 2490}}},                                                         // 2487 arguments
	{Rule: 143, Edges: []Edge{{Kind: Step, Target: 2486}}},                                                         // 2488 arguments
	{Rule: 143, Edges: []Edge{{Kind: Accept, Target: 2491, Set: 41}}},                                              // 2489 arguments
	{Rule: 143, Edges: []Edge{{Kind: Step, Target: 2489}, {Kind: Step, Target: 2491}}},                             // 2490 arguments
	{Rule: 143, Edges: []Edge{{Kind: Step, Target: 2493}}},                                                         // 2491 arguments
	{Rule: 143, Edges: []Edge{{Kind: Step, Target: 2481}, {Kind: Step, Target: 2493}}},                             // 2492 arguments
	{Rule: 143, Edges: []Edge{{Kind: Step, Target: 287}}},                                                          // 2493 arguments
	{Rule: 144, Edges: []Edge{{Kind: Accept, Target: 2495, Set: 239}}},                                             // 2494 array
	{Rule: 144, Edges: []Edge{{Kind: Call, Target: 2500, Callee: 134}}},                                            // 2495 array
	{Rule: 144, Edges: []Edge{{Kind: Accept, Target: 2497, Set: 41}}},                                              // 2496 array
	{Rule: 144, Edges: []Edge{{Kind: Call, Target: 2499, Callee: 134}}},                                            // 2497 array
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 2496}}},                                                         // 2498 array
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 2502}}},                                                         // 2499 array
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 2498}, {Kind: Step, Target: 2501}}},                             // 2500 array
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 2504}}},                                                         // 2501 array
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 2500}}},                                                         // 2502 array
	{Rule: 144, Edges: []Edge{{Kind: Accept, Target: 2505, Set: 41}}},                                              // 2503 array
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 2503}, {Kind: Step, Target: 2505}}},                             // 2504 array
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 2506}}},                                                         // 2505 array
	{Rule: 144, Edges: []Edge{{Kind: Accept, Target: 2507, Set: 240}}},                                             // 2506 array
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 289}}},                                                          // 2507 array
	{Rule: 145, Edges: []Edge{{Kind: Accept, Target: 2509, Set: 241}}},                                             // 2508 ifExpr
	{Rule: 145, Edges: []Edge{{Kind: Call, Target: 2510, Callee: 134}}},                                            // 2509 ifExpr
	{Rule: 145, Edges: []Edge{{Kind: Accept, Target: 2511, Set: 242}}},                                             // 2510 ifExpr
	{Rule: 145, Edges: []Edge{{Kind: Call, Target: 2512, Callee: 134}}},                                            // 2511 ifExpr
	{Rule: 145, Edges: []Edge{{Kind: Accept, Target: 2513, Set: 243}}},                                             // 2512 ifExpr
	{Rule: 145, Edges: []Edge{{Kind: Call, Target: 2514, Callee: 134}}},                                            // 2513 ifExpr
	{Rule: 145, Edges: []Edge{{Kind: Accept, Target: 2515, Set: 244}}},                                             // 2514 ifExpr
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 291}}},                                                          // 2515 ifExpr
	{Rule: 146, Edges: []Edge{{Kind: Accept, Target: 2518, Set: 245}}},                                             // 2516 caseExpr
	{Rule: 146, Edges: []Edge{{Kind: Call, Target: 2519, Callee: 147}}},                                            // 2517 caseExpr
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 2517}, {Kind: Step, Target: 2519}}},                             // 2518 caseExpr
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 2521}}},                                                         // 2519 caseExpr
	{Rule: 146, Edges: []Edge{{Kind: Call, Target: 2522, Callee: 148}}},                                            // 2520 caseExpr
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 2520}}},                                                         // 2521 caseExpr
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 2523}}},                                                         // 2522 caseExpr
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 2521}, {Kind: Step, Target: 2524}}},                             // 2523 caseExpr
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 2527}}},                                                         // 2524 caseExpr
	{Rule: 146, Edges: []Edge{{Kind: Accept, Target: 2526, Set: 243}}},                                             // 2525 caseExpr
	{Rule: 146, Edges: []Edge{{Kind: Call, Target: 2528, Callee: 134}}},                                            // 2526 caseExpr
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 2525}, {Kind: Step, Target: 2528}}},                             // 2527 caseExpr
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 2529}}},                                                         // 2528 caseExpr
	{Rule: 146, Edges: []Edge{{Kind: Accept, Target: 2530, Set: 244}}},                                             // 2529 caseExpr
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 293}}},                                                          // 2530 caseExpr
	{Rule: 147, Edges: []Edge{{Kind: Call, Target: 2532, Callee: 134}}},                                            // 2531 caseOperand
	{Rule: 147, Edges: []Edge{{Kind: Step, Target: 295}}},                                                          // 2532 caseOperand
	{Rule: 148, Edges: []Edge{{Kind: Accept, Target: 2534, Set: 246}}},                                             // 2533 whenArm
	{Rule: 148, Edges: []Edge{{Kind: Call, Target: 2535, Callee: 134}}},                                            // 2534 whenArm
	{Rule: 148, Edges: []Edge{{Kind: Accept, Target: 2536, Set: 242}}},                                             // 2535 whenArm
	{Rule: 148, Edges: []Edge{{Kind: Call, Target: 2537, Callee: 134}}},                                            // 2536 whenArm
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 297}}},                                                          // 2537 whenArm
	{Rule: 149, Edges: []Edge{{Kind: Call, Target: 2545, Callee: 151}}},                                            // 2538 fieldRef
	{Rule: 149, Edges: []Edge{{Kind: Call, Target: 2540, Callee: 152}}},                                            // 2539 fieldRef
	{Rule: 149, Edges: []Edge{{Kind: Accept, Target: 2541, Set: 247}}},                                             // 2540 fieldRef
	{Rule: 149, Edges: []Edge{{Kind: Call, Target: 2542, Callee: 151}}},                                            // 2541 fieldRef
	{Rule: 149, Edges: []Edge{{Kind: Step, Target: 2545}}},                                                         // 2542 fieldRef
	{Rule: 149, Edges: []Edge{{Kind: Call, Target: 2545, Callee: 150}}},                                            // 2543 fieldRef
	{Rule: 149, Edges: []Edge{{Kind: Step, Target: 2538}, {Kind: Step, Target: 2539}, {Kind: Step, Target: 2543}}}, // 2544 fieldRef
	{Rule: 149, Edges: []Edge{{Kind: Step, Target: 299}}},                                                          // 2545 fieldRef
	{Rule: 150, Edges: []Edge{{Kind: Accept, Target: 2547, Set: 248}}},                                             // 2546 stateRef
	{Rule: 150, Edges: []Edge{{Kind: Accept, Target: 2548, Set: 247}}},                                             // 2547 stateRef
	{Rule: 150, Edges: []Edge{{Kind: Call, Target: 2549, Callee: 342}}},                                            // 2548 stateRef
	{Rule: 150, Edges: []Edge{{Kind: Accept, Target: 2550, Set: 247}}},                                             // 2549 stateRef
	{Rule: 150, Edges: []Edge{{Kind: Call, Target: 2551, Callee: 151}}},                                            // 2550 stateRef
	{Rule: 150, Edges: []Edge{{Kind: Step, Target: 301}}},                                                          // 2551 stateRef
	{Rule: 151, Edges: []Edge{{Kind: Call, Target: 2553, Callee: 342}}},                                            // 2552 fieldName
	{Rule: 151, Edges: []Edge{{Kind: Step, Target: 303}}},                                                          // 2553 fieldName
	{Rule: 152, Edges: []Edge{{Kind: Accept, Target: 2555, Set: 249}}},                                             // 2554 scope
	{Rule: 152, Edges: []Edge{{Kind: Step, Target: 305}}},                                                          // 2555 scope
	{Rule: 153, Edges: []Edge{{Kind: Accept, Target: 2557, Set: 250}}},                                             // 2556 castType
	{Rule: 153, Edges: []Edge{{Kind: Step, Target: 307}}},                                                          // 2557 castType
	{Rule: 154, Edges: []Edge{{Kind: Accept, Target: 2559, Set: 241}}},                                             // 2558 ifNotExists
	{Rule: 154, Edges: []Edge{{Kind: Accept, Target: 2560, Set: 231}}},                                             // 2559 ifNotExists
	{Rule: 154, Edges: []Edge{{Kind: Accept, Target: 2561, Set: 251}}},                                             // 2560 ifNotExists
	{Rule: 154, Edges: []Edge{{Kind: Step, Target: 309}}},                                                          // 2561 ifNotExists
	{Rule: 155, Edges: []Edge{{Kind: Accept, Target: 2563, Set: 241}}},                                             // 2562 ifExists
	{Rule: 155, Edges: []Edge{{Kind: Accept, Target: 2564, Set: 251}}},                                             // 2563 ifExists
	{Rule: 155, Edges: []Edge{{Kind: Step, Target: 311}}},                                                          // 2564 ifExists
	{Rule: 156, Edges: []Edge{{Kind: Accept, Target: 2566, Set: 225}}},                                             // 2565 orReplace
	{Rule: 156, Edges: []Edge{{Kind: Accept, Target: 2567, Set: 252}}},                                             // 2566 orReplace
	{Rule: 156, Edges: []Edge{{Kind: Step, Target: 313}}},                                                          // 2567 orReplace
	{Rule: 157, Edges: []Edge{{Kind: Accept, Target: 2569, Set: 253}}},                                             // 2568 attachment
	{Rule: 157, Edges: []Edge{{Kind: Step, Target: 315}}},                                                          // 2569 attachment
	{Rule: 158, Edges: []Edge{{Kind: Accept, Target: 2571, Set: 23}}},                                              // 2570 count
	{Rule: 158, Edges: []Edge{{Kind: Step, Target: 317}}},                                                          // 2571 count
	{Rule: 159, Edges: []Edge{{Kind: Accept, Target: 2573, Set: 23}}},                                              // 2572 unsigned
	{Rule: 159, Edges: []Edge{{Kind: Step, Target: 319}}},                                                          // 2573 unsigned
	{Rule: 160, Edges: []Edge{{Kind: Accept, Target: 2575, Set: 23}}},                                              // 2574 duration
	{Rule: 160, Edges: []Edge{{Kind: Call, Target: 2576, Callee: 161}}},                                            // 2575 duration
	{Rule: 160, Edges: []Edge{{Kind: Step, Target: 321}}},                                                          // 2576 duration
	{Rule: 161, Edges: []Edge{{Kind: Accept, Target: 2578, Set: 254}}},                                             // 2577 durationUnit
	{Rule: 161, Edges: []Edge{{Kind: Step, Target: 323}}},                                                          // 2578 durationUnit
	{Rule: 162, Edges: []Edge{{Kind: Accept, Target: 2580, Set: 23}}},                                              // 2579 byteSize
	{Rule: 162, Edges: []Edge{{Kind: Call, Target: 2581, Callee: 163}}},                                            // 2580 byteSize
	{Rule: 162, Edges: []Edge{{Kind: Step, Target: 325}}},                                                          // 2581 byteSize
	{Rule: 163, Edges: []Edge{{Kind: Accept, Target: 2583, Set: 255}}},                                             // 2582 byteUnit
	{Rule: 163, Edges: []Edge{{Kind: Step, Target: 327}}},                                                          // 2583 byteUnit
	{Rule: 164, Edges: []Edge{{Kind: Call, Target: 2587, Callee: 339}}},                                            // 2584 externalName
	{Rule: 164, Edges: []Edge{{Kind: Accept, Target: 2587, Set: 20}}},                                              // 2585 externalName
	{Rule: 164, Edges: []Edge{{Kind: Step, Target: 2584}, {Kind: Step, Target: 2585}}},                             // 2586 externalName
	{Rule: 164, Edges: []Edge{{Kind: Step, Target: 329}}},                                                          // 2587 externalName
	{Rule: 165, Edges: []Edge{{Kind: Accept, Target: 2589, Set: 256}}},                                             // 2588 literalValue
	{Rule: 165, Edges: []Edge{{Kind: Step, Target: 331}}},                                                          // 2589 literalValue
	{Rule: 166, Edges: []Edge{{Kind: Accept, Target: 2591, Set: 94}}},                                              // 2590 resourceBinding
	{Rule: 166, Edges: []Edge{{Kind: Call, Target: 2593, Callee: 353}}},                                            // 2591 resourceBinding
	{Rule: 166, Edges: []Edge{{Kind: Call, Target: 2594, Callee: 167}}},                                            // 2592 resourceBinding
	{Rule: 166, Edges: []Edge{{Kind: Step, Target: 2592}, {Kind: Step, Target: 2594}}},                             // 2593 resourceBinding
	{Rule: 166, Edges: []Edge{{Kind: Step, Target: 333}}},                                                          // 2594 resourceBinding
	{Rule: 167, Edges: []Edge{{Kind: Accept, Target: 2598, Set: 96}}},                                              // 2595 versionSelector
	{Rule: 167, Edges: []Edge{{Kind: Call, Target: 2599, Callee: 159}}},                                            // 2596 versionSelector
	{Rule: 167, Edges: []Edge{{Kind: Accept, Target: 2599, Set: 257}}},                                             // 2597 versionSelector
	{Rule: 167, Edges: []Edge{{Kind: Step, Target: 2596}, {Kind: Step, Target: 2597}}},                             // 2598 versionSelector
	{Rule: 167, Edges: []Edge{{Kind: Step, Target: 335}}},                                                          // 2599 versionSelector
	{Rule: 168, Edges: []Edge{{Kind: Call, Target: 2605, Callee: 169}}},                                            // 2600 hostName
	{Rule: 168, Edges: []Edge{{Kind: Accept, Target: 2602, Set: 247}}},                                             // 2601 hostName
	{Rule: 168, Edges: []Edge{{Kind: Call, Target: 2604, Callee: 169}}},                                            // 2602 hostName
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 2601}}},                                                         // 2603 hostName
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 2607}}},                                                         // 2604 hostName
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 2603}, {Kind: Step, Target: 2606}}},                             // 2605 hostName
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 2611}}},                                                         // 2606 hostName
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 2605}}},                                                         // 2607 hostName
	{Rule: 168, Edges: []Edge{{Kind: Accept, Target: 2611, Set: 20}}},                                              // 2608 hostName
	{Rule: 168, Edges: []Edge{{Kind: Accept, Target: 2611, Set: 238}}},                                             // 2609 hostName
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 2600}, {Kind: Step, Target: 2608}, {Kind: Step, Target: 2609}}}, // 2610 hostName
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 337}}},                                                          // 2611 hostName
	{Rule: 169, Edges: []Edge{{Kind: Call, Target: 2617, Callee: 170}}},                                            // 2612 hostLabel
	{Rule: 169, Edges: []Edge{{Kind: Accept, Target: 2614, Set: 258}}},                                             // 2613 hostLabel
	{Rule: 169, Edges: []Edge{{Kind: Call, Target: 2616, Callee: 170}}},                                            // 2614 hostLabel
	{Rule: 169, Edges: []Edge{{Kind: Step, Target: 2613}}},                                                         // 2615 hostLabel
	{Rule: 169, Edges: []Edge{{Kind: Step, Target: 2619}}},                                                         // 2616 hostLabel
	{Rule: 169, Edges: []Edge{{Kind: Step, Target: 2615}, {Kind: Step, Target: 2618}}},                             // 2617 hostLabel
	{Rule: 169, Edges: []Edge{{Kind: Step, Target: 339}}},                                                          // 2618 hostLabel
	{Rule: 169, Edges: []Edge{{Kind: Step, Target: 2617}}},                                                         // 2619 hostLabel
	{Rule: 170, Edges: []Edge{{Kind: Call, Target: 2630, Callee: 339}}},                                            // 2620 hostAtom
	{Rule: 170, Edges: []Edge{{Kind: Accept, Target: 2623, Set: 23}}},                                              // 2621 hostAtom
	{Rule: 170, Edges: []Edge{{Kind: Step, Target: 2621}}},                                                         // 2622 hostAtom
	{Rule: 170, Edges: []Edge{{Kind: Step, Target: 2624}}},                                                         // 2623 hostAtom
	{Rule: 170, Edges: []Edge{{Kind: Step, Target: 2622}, {Kind: Step, Target: 2625}}},                             // 2624 hostAtom
	{Rule: 170, Edges: []Edge{{Kind: Step, Target: 2627}}},                                                         // 2625 hostAtom
	{Rule: 170, Edges: []Edge{{Kind: Call, Target: 2628, Callee: 339}}},                                            // 2626 hostAtom
	{Rule: 170, Edges: []Edge{{Kind: Step, Target: 2626}, {Kind: Step, Target: 2628}}},                             // 2627 hostAtom
	{Rule: 170, Edges: []Edge{{Kind: Step, Target: 2630}}},                                                         // 2628 hostAtom
	{Rule: 170, Edges: []Edge{{Kind: Step, Target: 2620}, {Kind: Step, Target: 2622}}},                             // 2629 hostAtom
	{Rule: 170, Edges: []Edge{{Kind: Step, Target: 341}}},                                                          // 2630 hostAtom
	{Rule: 171, Edges: []Edge{{Kind: Accept, Target: 2632, Set: 259}}},                                             // 2631 configBlock
	{Rule: 171, Edges: []Edge{{Kind: Accept, Target: 2644, Set: 260}}},                                             // 2632 configBlock
	{Rule: 171, Edges: []Edge{{Kind: Call, Target: 2638, Callee: 172}}},                                            // 2633 configBlock
	{Rule: 171, Edges: []Edge{{Kind: Accept, Target: 2635, Set: 41}}},                                              // 2634 configBlock
	{Rule: 171, Edges: []Edge{{Kind: Call, Target: 2637, Callee: 172}}},                                            // 2635 configBlock
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 2634}}},                                                         // 2636 configBlock
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 2640}}},                                                         // 2637 configBlock
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 2636}, {Kind: Step, Target: 2639}}},                             // 2638 configBlock
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 2642}}},                                                         // 2639 configBlock
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 2638}}},                                                         // 2640 configBlock
	{Rule: 171, Edges: []Edge{{Kind: Accept, Target: 2643, Set: 41}}},                                              // 2641 configBlock
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 2641}, {Kind: Step, Target: 2643}}},                             // 2642 configBlock
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 2645}}},                                                         // 2643 configBlock
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 2633}, {Kind: Step, Target: 2645}}},                             // 2644 configBlock
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 2646}}},                                                         // 2645 configBlock
	{Rule: 171, Edges: []Edge{{Kind: Accept, Target: 2647, Set: 261}}},                                             // 2646 configBlock
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 343}}},                                                          // 2647 configBlock
	{Rule: 172, Edges: []Edge{{Kind: Accept, Target: 2649, Set: 20}}},                                              // 2648 configEntry
	{Rule: 172, Edges: []Edge{{Kind: Accept, Target: 2650, Set: 194}}},                                             // 2649 configEntry
	{Rule: 172, Edges: []Edge{{Kind: Call, Target: 2651, Callee: 173}}},                                            // 2650 configEntry
	{Rule: 172, Edges: []Edge{{Kind: Step, Target: 345}}},                                                          // 2651 configEntry
	{Rule: 173, Edges: []Edge{{Kind: Accept, Target: 2656, Set: 20}}},                                              // 2652 configValue
	{Rule: 173, Edges: []Edge{{Kind: Accept, Target: 2656, Set: 23}}},                                              // 2653 configValue
	{Rule: 173, Edges: []Edge{{Kind: Call, Target: 2656, Callee: 339}}},                                            // 2654 configValue
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 2652}, {Kind: Step, Target: 2653}, {Kind: Step, Target: 2654}}}, // 2655 configValue
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 347}}},                                                          // 2656 configValue
	{Rule: 174, Edges: []Edge{{Kind: Call, Target: 2662, Callee: 175}}},                                            // 2657 inputs
	{Rule: 174, Edges: []Edge{{Kind: Accept, Target: 2659, Set: 41}}},                                              // 2658 inputs
	{Rule: 174, Edges: []Edge{{Kind: Call, Target: 2661, Callee: 175}}},                                            // 2659 inputs
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2658}}},                                                         // 2660 inputs
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2664}}},                                                         // 2661 inputs
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2660}, {Kind: Step, Target: 2663}}},                             // 2662 inputs
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2666}}},                                                         // 2663 inputs
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2662}}},                                                         // 2664 inputs
	{Rule: 174, Edges: []Edge{{Kind: Call, Target: 2667, Callee: 176}}},                                            // 2665 inputs
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2665}, {Kind: Step, Target: 2667}}},                             // 2666 inputs
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 349}}},                                                          // 2667 inputs
	{Rule: 175, Edges: []Edge{{Kind: Call, Target: 2670, Callee: 359}}},                                            // 2668 input
	{Rule: 175, Edges: []Edge{{Kind: Call, Target: 2671, Callee: 178}}},                                            // 2669 input
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2669}, {Kind: Step, Target: 2671}}},                             // 2670 input
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 351}}},                                                          // 2671 input
	{Rule: 176, Edges: []Edge{{Kind: Accept, Target: 2673, Set: 262}}},                                             // 2672 collect
	{Rule: 176, Edges: []Edge{{Kind: Accept, Target: 2674, Set: 38}}},                                              // 2673 collect
	{Rule: 176, Edges: []Edge{{Kind: Call, Target: 2679, Callee: 160}}},                                            // 2674 collect
	{Rule: 176, Edges: []Edge{{Kind: Accept, Target: 2676, Set: 85}}},                                              // 2675 collect
	{Rule: 176, Edges: []Edge{{Kind: Accept, Target: 2677, Set: 170}}},                                             // 2676 collect
	{Rule: 176, Edges: []Edge{{Kind: Accept, Target: 2678, Set: 263}}},                                             // 2677 collect
	{Rule: 176, Edges: []Edge{{Kind: Call, Target: 2680, Callee: 162}}},                                            // 2678 collect
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 2675}, {Kind: Step, Target: 2680}}},                             // 2679 collect
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 353}}},                                                          // 2680 collect
	{Rule: 177, Edges: []Edge{{Kind: Accept, Target: 2682, Set: 264}}},                                             // 2681 filter
	{Rule: 177, Edges: []Edge{{Kind: Call, Target: 2683, Callee: 178}}},                                            // 2682 filter
	{Rule: 177, Edges: []Edge{{Kind: Step, Target: 355}}},                                                          // 2683 filter
	{Rule: 178, Edges: []Edge{{Kind: Accept, Target: 2685, Set: 193}}},                                             // 2684 whereClause
	{Rule: 178, Edges: []Edge{{Kind: Call, Target: 2686, Callee: 134}}},                                            // 2685 whereClause
	{Rule: 178, Edges: []Edge{{Kind: Step, Target: 357}}},                                                          // 2686 whereClause
	{Rule: 179, Edges: []Edge{{Kind: Accept, Target: 2688, Set: 265}}},                                             // 2687 branching
	{Rule: 179, Edges: []Edge{{Kind: Accept, Target: 2689, Set: 137}}},                                             // 2688 branching
	{Rule: 179, Edges: []Edge{{Kind: Call, Target: 2692, Callee: 358}}},                                            // 2689 branching
	{Rule: 179, Edges: []Edge{{Kind: Accept, Target: 2692, Set: 266}}},                                             // 2690 branching
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 2687}, {Kind: Step, Target: 2690}}},                             // 2691 branching
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 359}}},                                                          // 2692 branching
	{Rule: 180, Edges: []Edge{{Kind: Accept, Target: 2694, Set: 72}}},                                              // 2693 stateDependency
	{Rule: 180, Edges: []Edge{{Kind: Accept, Target: 2695, Set: 134}}},                                             // 2694 stateDependency
	{Rule: 180, Edges: []Edge{{Kind: Accept, Target: 2696, Set: 135}}},                                             // 2695 stateDependency
	{Rule: 180, Edges: []Edge{{Kind: Call, Target: 2697, Callee: 359}}},                                            // 2696 stateDependency
	{Rule: 180, Edges: []Edge{{Kind: Call, Target: 2698, Callee: 181}}},                                            // 2697 stateDependency
	{Rule: 180, Edges: []Edge{{Kind: Step, Target: 361}}},                                                          // 2698 stateDependency
	{Rule: 181, Edges: []Edge{{Kind: Accept, Target: 2700, Set: 267}}},                                             // 2699 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Accept, Target: 2717, Set: 268}}},                                             // 2700 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Accept, Target: 2702, Set: 269}}},                                             // 2701 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Accept, Target: 2703, Set: 260}}},                                             // 2702 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Call, Target: 2708, Callee: 182}}},                                            // 2703 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Accept, Target: 2705, Set: 41}}},                                              // 2704 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Call, Target: 2707, Callee: 182}}},                                            // 2705 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 2704}}},                                                         // 2706 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 2710}}},                                                         // 2707 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 2706}, {Kind: Step, Target: 2709}}},                             // 2708 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 2712}}},                                                         // 2709 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 2708}}},                                                         // 2710 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Accept, Target: 2713, Set: 41}}},                                              // 2711 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 2711}, {Kind: Step, Target: 2713}}},                             // 2712 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 2714}}},                                                         // 2713 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Accept, Target: 2715, Set: 261}}},                                             // 2714 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 2717}}},                                                         // 2715 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 2699}, {Kind: Step, Target: 2701}}},                             // 2716 statePolicy
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 363}}},                                                          // 2717 statePolicy
	{Rule: 182, Edges: []Edge{{Kind: Call, Target: 2721, Callee: 342}}},                                            // 2718 defaultSet
	{Rule: 182, Edges: []Edge{{Kind: Accept, Target: 2721, Set: 20}}},                                              // 2719 defaultSet
	{Rule: 182, Edges: []Edge{{Kind: Step, Target: 2718}, {Kind: Step, Target: 2719}}},                             // 2720 defaultSet
	{Rule: 182, Edges: []Edge{{Kind: Step, Target: 2722}}},                                                         // 2721 defaultSet
	{Rule: 182, Edges: []Edge{{Kind: Accept, Target: 2723, Set: 194}}},                                             // 2722 defaultSet
	{Rule: 182, Edges: []Edge{{Kind: Call, Target: 2724, Callee: 134}}},                                            // 2723 defaultSet
	{Rule: 182, Edges: []Edge{{Kind: Step, Target: 365}}},                                                          // 2724 defaultSet
	{Rule: 183, Edges: []Edge{{Kind: Call, Target: 2727, Callee: 184}}},                                            // 2725 construction
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 2725}, {Kind: Step, Target: 2727}}},                             // 2726 construction
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 2729}}},                                                         // 2727 construction
	{Rule: 183, Edges: []Edge{{Kind: Call, Target: 2730, Callee: 186}}},                                            // 2728 construction
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 2728}, {Kind: Step, Target: 2730}}},                             // 2729 construction
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 2732}}},                                                         // 2730 construction
	{Rule: 183, Edges: []Edge{{Kind: Call, Target: 2733, Callee: 178}}},                                            // 2731 construction
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 2731}, {Kind: Step, Target: 2733}}},                             // 2732 construction
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 2735}}},                                                         // 2733 construction
	{Rule: 183, Edges: []Edge{{Kind: Call, Target: 2736, Callee: 189}}},                                            // 2734 construction
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 2734}, {Kind: Step, Target: 2736}}},                             // 2735 construction
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 367}}},                                                          // 2736 construction
	{Rule: 184, Edges: []Edge{{Kind: Accept, Target: 2758, Set: 270}}},                                             // 2737 inherit
	{Rule: 184, Edges: []Edge{{Kind: Accept, Target: 2748, Set: 271}}},                                             // 2738 inherit
	{Rule: 184, Edges: []Edge{{Kind: Accept, Target: 2740, Set: 272}}},                                             // 2739 inherit
	{Rule: 184, Edges: []Edge{{Kind: Call, Target: 2745, Callee: 342}}},                                            // 2740 inherit
	{Rule: 184, Edges: []Edge{{Kind: Accept, Target: 2742, Set: 41}}},                                              // 2741 inherit
	{Rule: 184, Edges: []Edge{{Kind: Call, Target: 2744, Callee: 342}}},                                            // 2742 inherit
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2741}}},                                                         // 2743 inherit
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2747}}},                                                         // 2744 inherit
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2743}, {Kind: Step, Target: 2746}}},                             // 2745 inherit
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2749}}},                                                         // 2746 inherit
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2745}}},                                                         // 2747 inherit
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2739}, {Kind: Step, Target: 2749}}},                             // 2748 inherit
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2759}}},                                                         // 2749 inherit
	{Rule: 184, Edges: []Edge{{Kind: Call, Target: 2755, Callee: 185}}},                                            // 2750 inherit
	{Rule: 184, Edges: []Edge{{Kind: Accept, Target: 2752, Set: 41}}},                                              // 2751 inherit
	{Rule: 184, Edges: []Edge{{Kind: Call, Target: 2754, Callee: 185}}},                                            // 2752 inherit
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2751}}},                                                         // 2753 inherit
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2757}}},                                                         // 2754 inherit
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2753}, {Kind: Step, Target: 2756}}},                             // 2755 inherit
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2759}}},                                                         // 2756 inherit
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2755}}},                                                         // 2757 inherit
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2738}, {Kind: Step, Target: 2750}}},                             // 2758 inherit
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 369}}},                                                          // 2759 inherit
	{Rule: 185, Edges: []Edge{{Kind: Call, Target: 2763, Callee: 342}}},                                            // 2760 inheritItem
	{Rule: 185, Edges: []Edge{{Kind: Accept, Target: 2762, Set: 273}}},                                             // 2761 inheritItem
	{Rule: 185, Edges: []Edge{{Kind: Accept, Target: 2764, Set: 44}}},                                              // 2762 inheritItem
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2761}, {Kind: Step, Target: 2764}}},                             // 2763 inheritItem
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 371}}},                                                          // 2764 inheritItem
	{Rule: 186, Edges: []Edge{{Kind: Accept, Target: 2766, Set: 16}}},                                              // 2765 setClause
	{Rule: 186, Edges: []Edge{{Kind: Call, Target: 2771, Callee: 187}}},                                            // 2766 setClause
	{Rule: 186, Edges: []Edge{{Kind: Accept, Target: 2768, Set: 41}}},                                              // 2767 setClause
	{Rule: 186, Edges: []Edge{{Kind: Call, Target: 2770, Callee: 187}}},                                            // 2768 setClause
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2767}}},                                                         // 2769 setClause
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2773}}},                                                         // 2770 setClause
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2769}, {Kind: Step, Target: 2772}}},                             // 2771 setClause
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 373}}},                                                          // 2772 setClause
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2771}}},                                                         // 2773 setClause
	{Rule: 187, Edges: []Edge{{Kind: Call, Target: 2775, Callee: 188}}},                                            // 2774 assignment
	{Rule: 187, Edges: []Edge{{Kind: Accept, Target: 2776, Set: 194}}},                                             // 2775 assignment
	{Rule: 187, Edges: []Edge{{Kind: Call, Target: 2777, Callee: 134}}},                                            // 2776 assignment
	{Rule: 187, Edges: []Edge{{Kind: Step, Target: 375}}},                                                          // 2777 assignment
	{Rule: 188, Edges: []Edge{{Kind: Call, Target: 2783, Callee: 342}}},                                            // 2778 setTarget
	{Rule: 188, Edges: []Edge{{Kind: Accept, Target: 2780, Set: 274}}},                                             // 2779 setTarget
	{Rule: 188, Edges: []Edge{{Kind: Accept, Target: 2781, Set: 247}}},                                             // 2780 setTarget
	{Rule: 188, Edges: []Edge{{Kind: Call, Target: 2783, Callee: 342}}},                                            // 2781 setTarget
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2778}, {Kind: Step, Target: 2779}}},                             // 2782 setTarget
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 377}}},                                                          // 2783 setTarget
	{Rule: 189, Edges: []Edge{{Kind: Accept, Target: 2785, Set: 275}}},                                             // 2784 invokeClause
	{Rule: 189, Edges: []Edge{{Kind: Call, Target: 2790, Callee: 190}}},                                            // 2785 invokeClause
	{Rule: 189, Edges: []Edge{{Kind: Accept, Target: 2787, Set: 41}}},                                              // 2786 invokeClause
	{Rule: 189, Edges: []Edge{{Kind: Call, Target: 2789, Callee: 190}}},                                            // 2787 invokeClause
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2786}}},                                                         // 2788 invokeClause
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2792}}},                                                         // 2789 invokeClause
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2788}, {Kind: Step, Target: 2791}}},                             // 2790 invokeClause
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 379}}},                                                          // 2791 invokeClause
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2790}}},                                                         // 2792 invokeClause
	{Rule: 190, Edges: []Edge{{Kind: Call, Target: 2794, Callee: 142}}},                                            // 2793 invocation
	{Rule: 190, Edges: []Edge{{Kind: Accept, Target: 2795, Set: 40}}},                                              // 2794 invocation
	{Rule: 190, Edges: []Edge{{Kind: Call, Target: 2796, Callee: 143}}},                                            // 2795 invocation
	{Rule: 190, Edges: []Edge{{Kind: Accept, Target: 2797, Set: 42}}},                                              // 2796 invocation
	{Rule: 190, Edges: []Edge{{Kind: Step, Target: 381}}},                                                          // 2797 invocation
	{Rule: 191, Edges: []Edge{{Kind: Accept, Target: 2807, Set: 276}}},                                             // 2798 flush
	{Rule: 191, Edges: []Edge{{Kind: Accept, Target: 2800, Set: 277}}},                                             // 2799 flush
	{Rule: 191, Edges: []Edge{{Kind: Call, Target: 2801, Callee: 160}}},                                            // 2800 flush
	{Rule: 191, Edges: []Edge{{Kind: Accept, Target: 2802, Set: 85}}},                                              // 2801 flush
	{Rule: 191, Edges: []Edge{{Kind: Accept, Target: 2803, Set: 170}}},                                             // 2802 flush
	{Rule: 191, Edges: []Edge{{Kind: Accept, Target: 2804, Set: 263}}},                                             // 2803 flush
	{Rule: 191, Edges: []Edge{{Kind: Call, Target: 2805, Callee: 162}}},                                            // 2804 flush
	{Rule: 191, Edges: []Edge{{Kind: Step, Target: 2808}}},                                                         // 2805 flush
	{Rule: 191, Edges: []Edge{{Kind: Accept, Target: 2808, Set: 278}}},                                             // 2806 flush
	{Rule: 191, Edges: []Edge{{Kind: Step, Target: 2799}, {Kind: Step, Target: 2806}}},                             // 2807 flush
	{Rule: 191, Edges: []Edge{{Kind: Step, Target: 383}}},                                                          // 2808 flush
	{Rule: 192, Edges: []Edge{{Kind: Accept, Target: 2810, Set: 279}}},                                             // 2809 retry
	{Rule: 192, Edges: []Edge{{Kind: Accept, Target: 2811, Set: 159}}},                                             // 2810 retry
	{Rule: 192, Edges: []Edge{{Kind: Accept, Target: 2812, Set: 280}}},                                             // 2811 retry
	{Rule: 192, Edges: []Edge{{Kind: Call, Target: 2813, Callee: 160}}},                                            // 2812 retry
	{Rule: 192, Edges: []Edge{{Kind: Accept, Target: 2814, Set: 85}}},                                              // 2813 retry
	{Rule: 192, Edges: []Edge{{Kind: Call, Target: 2815, Callee: 160}}},                                            // 2814 retry
	{Rule: 192, Edges: []Edge{{Kind: Step, Target: 385}}},                                                          // 2815 retry
	{Rule: 193, Edges: []Edge{{Kind: Accept, Target: 2817, Set: 281}}},                                             // 2816 ackTimeout
	{Rule: 193, Edges: []Edge{{Kind: Accept, Target: 2818, Set: 118}}},                                             // 2817 ackTimeout
	{Rule: 193, Edges: []Edge{{Kind: Call, Target: 2819, Callee: 160}}},                                            // 2818 ackTimeout
	{Rule: 193, Edges: []Edge{{Kind: Step, Target: 387}}},                                                          // 2819 ackTimeout
	{Rule: 194, Edges: []Edge{{Kind: Accept, Target: 2823, Set: 282}}},                                             // 2820 ackWindow
	{Rule: 194, Edges: []Edge{{Kind: Call, Target: 2823, Callee: 195}}},                                            // 2821 ackWindow
	{Rule: 194, Edges: []Edge{{Kind: Step, Target: 2820}, {Kind: Step, Target: 2821}}},                             // 2822 ackWindow
	{Rule: 194, Edges: []Edge{{Kind: Step, Target: 389}}},                                                          // 2823 ackWindow
	{Rule: 195, Edges: []Edge{{Kind: Accept, Target: 2827, Set: 283}}},                                             // 2824 parallel
	{Rule: 195, Edges: []Edge{{Kind: Accept, Target: 2826, Set: 85}}},                                              // 2825 parallel
	{Rule: 195, Edges: []Edge{{Kind: Call, Target: 2828, Callee: 158}}},                                            // 2826 parallel
	{Rule: 195, Edges: []Edge{{Kind: Step, Target: 2825}, {Kind: Step, Target: 2828}}},                             // 2827 parallel
	{Rule: 195, Edges: []Edge{{Kind: Step, Target: 391}}},                                                          // 2828 parallel
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2830, Set: 32}}},                                              // 2829 messageError
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2831, Set: 73}}},                                              // 2830 messageError
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2846, Set: 284}}},                                             // 2831 messageError
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2847, Set: 285}}},                                             // 2832 messageError
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2847, Set: 286}}},                                             // 2833 messageError
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2835, Set: 123}}},                                             // 2834 messageError
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2836, Set: 28}}},                                              // 2835 messageError
	{Rule: 196, Edges: []Edge{{Kind: Call, Target: 2837, Callee: 359}}},                                            // 2836 messageError
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2838, Set: 16}}},                                              // 2837 messageError
	{Rule: 196, Edges: []Edge{{Kind: Call, Target: 2843, Callee: 197}}},                                            // 2838 messageError
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2840, Set: 41}}},                                              // 2839 messageError
	{Rule: 196, Edges: []Edge{{Kind: Call, Target: 2842, Callee: 197}}},                                            // 2840 messageError
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2839}}},                                                         // 2841 messageError
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2845}}},                                                         // 2842 messageError
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2841}, {Kind: Step, Target: 2844}}},                             // 2843 messageError
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2847}}},                                                         // 2844 messageError
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2843}}},                                                         // 2845 messageError
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2832}, {Kind: Step, Target: 2833}, {Kind: Step, Target: 2834}}}, // 2846 messageError
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 393}}},                                                          // 2847 messageError
	{Rule: 197, Edges: []Edge{{Kind: Call, Target: 2849, Callee: 342}}},                                            // 2848 errorSet
	{Rule: 197, Edges: []Edge{{Kind: Accept, Target: 2850, Set: 194}}},                                             // 2849 errorSet
	{Rule: 197, Edges: []Edge{{Kind: Call, Target: 2851, Callee: 134}}},                                            // 2850 errorSet
	{Rule: 197, Edges: []Edge{{Kind: Step, Target: 395}}},                                                          // 2851 errorSet
	{Rule: 198, Edges: []Edge{{Kind: Accept, Target: 2853, Set: 32}}},                                              // 2852 generalError
	{Rule: 198, Edges: []Edge{{Kind: Accept, Target: 2854, Set: 287}}},                                             // 2853 generalError
	{Rule: 198, Edges: []Edge{{Kind: Accept, Target: 2855, Set: 284}}},                                             // 2854 generalError
	{Rule: 198, Edges: []Edge{{Kind: Accept, Target: 2856, Set: 288}}},                                             // 2855 generalError
	{Rule: 198, Edges: []Edge{{Kind: Step, Target: 397}}},                                                          // 2856 generalError
	{Rule: 199, Edges: []Edge{{Kind: Accept, Target: 2858, Set: 28}}},                                              // 2857 route
	{Rule: 199, Edges: []Edge{{Kind: Call, Target: 2861, Callee: 359}}},                                            // 2858 route
	{Rule: 199, Edges: []Edge{{Kind: Call, Target: 2861, Callee: 200}}},                                            // 2859 route
	{Rule: 199, Edges: []Edge{{Kind: Step, Target: 2857}, {Kind: Step, Target: 2859}}},                             // 2860 route
	{Rule: 199, Edges: []Edge{{Kind: Step, Target: 2862}}},                                                         // 2861 route
	{Rule: 199, Edges: []Edge{{Kind: Call, Target: 2864, Callee: 183}}},                                            // 2862 route
	{Rule: 199, Edges: []Edge{{Kind: Call, Target: 2865, Callee: 191}}},                                            // 2863 route
	{Rule: 199, Edges: []Edge{{Kind: Step, Target: 2863}, {Kind: Step, Target: 2865}}},                             // 2864 route
	{Rule: 199, Edges: []Edge{{Kind: Step, Target: 2867}}},                                                         // 2865 route
	{Rule: 199, Edges: []Edge{{Kind: Call, Target: 2868, Callee: 196}}},                                            // 2866 route
	{Rule: 199, Edges: []Edge{{Kind: Step, Target: 2866}, {Kind: Step, Target: 2868}}},                             // 2867 route
	{Rule: 199, Edges: []Edge{{Kind: Step, Target: 399}}},                                                          // 2868 route
	{Rule: 200, Edges: []Edge{{Kind: Accept, Target: 2870, Set: 289}}},                                             // 2869 into
	{Rule: 200, Edges: []Edge{{Kind: Call, Target: 2872, Callee: 345}}},                                            // 2870 into
	{Rule: 200, Edges: []Edge{{Kind: Accept, Target: 2873, Set: 134}}},                                             // 2871 into
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 2871}, {Kind: Step, Target: 2873}}},                             // 2872 into
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 401}}},                                                          // 2873 into
	{Rule: 201, Edges: []Edge{{Kind: Accept, Target: 2875, Set: 28}}},                                              // 2874 entryRoute
	{Rule: 201, Edges: []Edge{{Kind: Call, Target: 2878, Callee: 359}}},                                            // 2875 entryRoute
	{Rule: 201, Edges: []Edge{{Kind: Call, Target: 2878, Callee: 200}}},                                            // 2876 entryRoute
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2874}, {Kind: Step, Target: 2876}}},                             // 2877 entryRoute
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2879}}},                                                         // 2878 entryRoute
	{Rule: 201, Edges: []Edge{{Kind: Call, Target: 2881, Callee: 183}}},                                            // 2879 entryRoute
	{Rule: 201, Edges: []Edge{{Kind: Call, Target: 2882, Callee: 202}}},                                            // 2880 entryRoute
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2880}, {Kind: Step, Target: 2882}}},                             // 2881 entryRoute
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2884}}},                                                         // 2882 entryRoute
	{Rule: 201, Edges: []Edge{{Kind: Call, Target: 2885, Callee: 191}}},                                            // 2883 entryRoute
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2883}, {Kind: Step, Target: 2885}}},                             // 2884 entryRoute
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2887}}},                                                         // 2885 entryRoute
	{Rule: 201, Edges: []Edge{{Kind: Call, Target: 2888, Callee: 196}}},                                            // 2886 entryRoute
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2886}, {Kind: Step, Target: 2888}}},                             // 2887 entryRoute
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 403}}},                                                          // 2888 entryRoute
	{Rule: 202, Edges: []Edge{{Kind: Accept, Target: 2890, Set: 265}}},                                             // 2889 entryBranch
	{Rule: 202, Edges: []Edge{{Kind: Accept, Target: 2891, Set: 137}}},                                             // 2890 entryBranch
	{Rule: 202, Edges: []Edge{{Kind: Call, Target: 2901, Callee: 358}}},                                            // 2891 entryBranch
	{Rule: 202, Edges: []Edge{{Kind: Accept, Target: 2893, Set: 16}}},                                              // 2892 entryBranch
	{Rule: 202, Edges: []Edge{{Kind: Call, Target: 2898, Callee: 203}}},                                            // 2893 entryBranch
	{Rule: 202, Edges: []Edge{{Kind: Accept, Target: 2895, Set: 41}}},                                              // 2894 entryBranch
	{Rule: 202, Edges: []Edge{{Kind: Call, Target: 2897, Callee: 203}}},                                            // 2895 entryBranch
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 2894}}},                                                         // 2896 entryBranch
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 2900}}},                                                         // 2897 entryBranch
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 2896}, {Kind: Step, Target: 2899}}},                             // 2898 entryBranch
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 2902}}},                                                         // 2899 entryBranch
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 2898}}},                                                         // 2900 entryBranch
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 2892}, {Kind: Step, Target: 2902}}},                             // 2901 entryBranch
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 2905}}},                                                         // 2902 entryBranch
	{Rule: 202, Edges: []Edge{{Kind: Accept, Target: 2905, Set: 266}}},                                             // 2903 entryBranch
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 2889}, {Kind: Step, Target: 2903}}},                             // 2904 entryBranch
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 405}}},                                                          // 2905 entryBranch
	{Rule: 203, Edges: []Edge{{Kind: Call, Target: 2911, Callee: 342}}},                                            // 2906 branchSet
	{Rule: 203, Edges: []Edge{{Kind: Accept, Target: 2908, Set: 127}}},                                             // 2907 branchSet
	{Rule: 203, Edges: []Edge{{Kind: Accept, Target: 2909, Set: 247}}},                                             // 2908 branchSet
	{Rule: 203, Edges: []Edge{{Kind: Call, Target: 2911, Callee: 342}}},                                            // 2909 branchSet
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2906}, {Kind: Step, Target: 2907}}},                             // 2910 branchSet
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2912}}},                                                         // 2911 branchSet
	{Rule: 203, Edges: []Edge{{Kind: Accept, Target: 2913, Set: 194}}},                                             // 2912 branchSet
	{Rule: 203, Edges: []Edge{{Kind: Call, Target: 2914, Callee: 134}}},                                            // 2913 branchSet
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 407}}},                                                          // 2914 branchSet
	{Rule: 204, Edges: []Edge{{Kind: Accept, Target: 2916, Set: 28}}},                                              // 2915 setRoute
	{Rule: 204, Edges: []Edge{{Kind: Call, Target: 2919, Callee: 359}}},                                            // 2916 setRoute
	{Rule: 204, Edges: []Edge{{Kind: Call, Target: 2919, Callee: 200}}},                                            // 2917 setRoute
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 2915}, {Kind: Step, Target: 2917}}},                             // 2918 setRoute
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 2920}}},                                                         // 2919 setRoute
	{Rule: 204, Edges: []Edge{{Kind: Call, Target: 2922, Callee: 186}}},                                            // 2920 setRoute
	{Rule: 204, Edges: []Edge{{Kind: Call, Target: 2923, Callee: 178}}},                                            // 2921 setRoute
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 2921}, {Kind: Step, Target: 2923}}},                             // 2922 setRoute
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 2925}}},                                                         // 2923 setRoute
	{Rule: 204, Edges: []Edge{{Kind: Call, Target: 2926, Callee: 191}}},                                            // 2924 setRoute
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 2924}, {Kind: Step, Target: 2926}}},                             // 2925 setRoute
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 2928}}},                                                         // 2926 setRoute
	{Rule: 204, Edges: []Edge{{Kind: Call, Target: 2929, Callee: 196}}},                                            // 2927 setRoute
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 2927}, {Kind: Step, Target: 2929}}},                             // 2928 setRoute
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 409}}},                                                          // 2929 setRoute
	{Rule: 205, Edges: []Edge{{Kind: Accept, Target: 2931, Set: 28}}},                                              // 2930 windowRoute
	{Rule: 205, Edges: []Edge{{Kind: Call, Target: 2934, Callee: 359}}},                                            // 2931 windowRoute
	{Rule: 205, Edges: []Edge{{Kind: Call, Target: 2934, Callee: 200}}},                                            // 2932 windowRoute
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2930}, {Kind: Step, Target: 2932}}},                             // 2933 windowRoute
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2935}}},                                                         // 2934 windowRoute
	{Rule: 205, Edges: []Edge{{Kind: Call, Target: 2937, Callee: 186}}},                                            // 2935 windowRoute
	{Rule: 205, Edges: []Edge{{Kind: Call, Target: 2938, Callee: 178}}},                                            // 2936 windowRoute
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2936}, {Kind: Step, Target: 2938}}},                             // 2937 windowRoute
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2940}}},                                                         // 2938 windowRoute
	{Rule: 205, Edges: []Edge{{Kind: Call, Target: 2941, Callee: 238}}},                                            // 2939 windowRoute
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2939}, {Kind: Step, Target: 2941}}},                             // 2940 windowRoute
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2943}}},                                                         // 2941 windowRoute
	{Rule: 205, Edges: []Edge{{Kind: Call, Target: 2944, Callee: 196}}},                                            // 2942 windowRoute
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2942}, {Kind: Step, Target: 2944}}},                             // 2943 windowRoute
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 411}}},                                                          // 2944 windowRoute
	{Rule: 206, Edges: []Edge{{Kind: Accept, Target: 2946, Set: 28}}},                                              // 2945 wasmRoute
	{Rule: 206, Edges: []Edge{{Kind: Call, Target: 2948, Callee: 359}}},                                            // 2946 wasmRoute
	{Rule: 206, Edges: []Edge{{Kind: Call, Target: 2949, Callee: 186}}},                                            // 2947 wasmRoute
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2947}, {Kind: Step, Target: 2949}}},                             // 2948 wasmRoute
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2951}}},                                                         // 2949 wasmRoute
	{Rule: 206, Edges: []Edge{{Kind: Call, Target: 2952, Callee: 178}}},                                            // 2950 wasmRoute
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2950}, {Kind: Step, Target: 2952}}},                             // 2951 wasmRoute
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2954}}},                                                         // 2952 wasmRoute
	{Rule: 206, Edges: []Edge{{Kind: Call, Target: 2955, Callee: 196}}},                                            // 2953 wasmRoute
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2953}, {Kind: Step, Target: 2955}}},                             // 2954 wasmRoute
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 413}}},                                                          // 2955 wasmRoute
	{Rule: 207, Edges: []Edge{{Kind: Accept, Target: 2957, Set: 28}}},                                              // 2956 addedRoute
	{Rule: 207, Edges: []Edge{{Kind: Call, Target: 2958, Callee: 359}}},                                            // 2957 addedRoute
	{Rule: 207, Edges: []Edge{{Kind: Call, Target: 2960, Callee: 183}}},                                            // 2958 addedRoute
	{Rule: 207, Edges: []Edge{{Kind: Call, Target: 2961, Callee: 191}}},                                            // 2959 addedRoute
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 2959}, {Kind: Step, Target: 2961}}},                             // 2960 addedRoute
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 2963}}},                                                         // 2961 addedRoute
	{Rule: 207, Edges: []Edge{{Kind: Call, Target: 2964, Callee: 196}}},                                            // 2962 addedRoute
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 2962}, {Kind: Step, Target: 2964}}},                             // 2963 addedRoute
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 415}}},                                                          // 2964 addedRoute
	{Rule: 208, Edges: []Edge{{Kind: Accept, Target: 2966, Set: 28}}},                                              // 2965 addedEntryRoute
	{Rule: 208, Edges: []Edge{{Kind: Call, Target: 2967, Callee: 359}}},                                            // 2966 addedEntryRoute
	{Rule: 208, Edges: []Edge{{Kind: Call, Target: 2969, Callee: 183}}},                                            // 2967 addedEntryRoute
	{Rule: 208, Edges: []Edge{{Kind: Call, Target: 2970, Callee: 202}}},                                            // 2968 addedEntryRoute
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 2968}, {Kind: Step, Target: 2970}}},                             // 2969 addedEntryRoute
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 2972}}},                                                         // 2970 addedEntryRoute
	{Rule: 208, Edges: []Edge{{Kind: Call, Target: 2973, Callee: 191}}},                                            // 2971 addedEntryRoute
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 2971}, {Kind: Step, Target: 2973}}},                             // 2972 addedEntryRoute
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 2975}}},                                                         // 2973 addedEntryRoute
	{Rule: 208, Edges: []Edge{{Kind: Call, Target: 2976, Callee: 196}}},                                            // 2974 addedEntryRoute
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 2974}, {Kind: Step, Target: 2976}}},                             // 2975 addedEntryRoute
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 417}}},                                                          // 2976 addedEntryRoute
	{Rule: 209, Edges: []Edge{{Kind: Accept, Target: 2978, Set: 28}}},                                              // 2977 addedSetRoute
	{Rule: 209, Edges: []Edge{{Kind: Call, Target: 2979, Callee: 359}}},                                            // 2978 addedSetRoute
	{Rule: 209, Edges: []Edge{{Kind: Call, Target: 2981, Callee: 186}}},                                            // 2979 addedSetRoute
	{Rule: 209, Edges: []Edge{{Kind: Call, Target: 2982, Callee: 178}}},                                            // 2980 addedSetRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 2980}, {Kind: Step, Target: 2982}}},                             // 2981 addedSetRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 2984}}},                                                         // 2982 addedSetRoute
	{Rule: 209, Edges: []Edge{{Kind: Call, Target: 2985, Callee: 191}}},                                            // 2983 addedSetRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 2983}, {Kind: Step, Target: 2985}}},                             // 2984 addedSetRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 2987}}},                                                         // 2985 addedSetRoute
	{Rule: 209, Edges: []Edge{{Kind: Call, Target: 2988, Callee: 196}}},                                            // 2986 addedSetRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 2986}, {Kind: Step, Target: 2988}}},                             // 2987 addedSetRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 419}}},                                                          // 2988 addedSetRoute
	{Rule: 210, Edges: []Edge{{Kind: Accept, Target: 2990, Set: 178}}},                                             // 2989 createReingestor
	{Rule: 210, Edges: []Edge{{Kind: Call, Target: 2991, Callee: 344}}},                                            // 2990 createReingestor
	{Rule: 210, Edges: []Edge{{Kind: Accept, Target: 2992, Set: 30}}},                                              // 2991 createReingestor
	{Rule: 210, Edges: []Edge{{Kind: Call, Target: 2994, Callee: 174}}},                                            // 2992 createReingestor
	{Rule: 210, Edges: []Edge{{Kind: Call, Target: 2995, Callee: 177}}},                                            // 2993 createReingestor
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 2993}, {Kind: Step, Target: 2995}}},                             // 2994 createReingestor
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 2999}}},                                                         // 2995 createReingestor
	{Rule: 210, Edges: []Edge{{Kind: Call, Target: 2998, Callee: 180}}},                                            // 2996 createReingestor
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 2996}}},                                                         // 2997 createReingestor
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3001}}},                                                         // 2998 createReingestor
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 2997}, {Kind: Step, Target: 3000}}},                             // 2999 createReingestor
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3003}}},                                                         // 3000 createReingestor
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 2999}}},                                                         // 3001 createReingestor
	{Rule: 210, Edges: []Edge{{Kind: Call, Target: 3004, Callee: 201}}},                                            // 3002 createReingestor
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3002}}},                                                         // 3003 createReingestor
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3005}}},                                                         // 3004 createReingestor
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3003}, {Kind: Step, Target: 3006}}},                             // 3005 createReingestor
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 421}}},                                                          // 3006 createReingestor
	{Rule: 211, Edges: []Edge{{Kind: Accept, Target: 3008, Set: 178}}},                                             // 3007 alterReingestor
	{Rule: 211, Edges: []Edge{{Kind: Call, Target: 3009, Callee: 361}}},                                            // 3008 alterReingestor
	{Rule: 211, Edges: []Edge{{Kind: Call, Target: 3014, Callee: 212}}},                                            // 3009 alterReingestor
	{Rule: 211, Edges: []Edge{{Kind: Accept, Target: 3011, Set: 41}}},                                              // 3010 alterReingestor
	{Rule: 211, Edges: []Edge{{Kind: Call, Target: 3013, Callee: 212}}},                                            // 3011 alterReingestor
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 3010}}},                                                         // 3012 alterReingestor
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 3016}}},                                                         // 3013 alterReingestor
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 3012}, {Kind: Step, Target: 3015}}},                             // 3014 alterReingestor
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 423}}},                                                          // 3015 alterReingestor
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 3014}}},                                                         // 3016 alterReingestor
	{Rule: 212, Edges: []Edge{{Kind: Call, Target: 3022, Callee: 213}}},                                            // 3017 reingestorOperation
	{Rule: 212, Edges: []Edge{{Kind: Accept, Target: 3019, Set: 290}}},                                             // 3018 reingestorOperation
	{Rule: 212, Edges: []Edge{{Kind: Accept, Target: 3020, Set: 291}}},                                             // 3019 reingestorOperation
	{Rule: 212, Edges: []Edge{{Kind: Call, Target: 3022, Callee: 208}}},                                            // 3020 reingestorOperation
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 3017}, {Kind: Step, Target: 3018}}},                             // 3021 reingestorOperation
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 425}}},                                                          // 3022 reingestorOperation
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 3052, Callee: 214}}},                                            // 3023 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3025, Set: 16}}},                                              // 3024 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3026, Set: 264}}},                                             // 3025 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 3052, Callee: 178}}},                                            // 3026 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3028, Set: 52}}},                                              // 3027 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3029, Set: 264}}},                                             // 3028 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3052, Set: 193}}},                                             // 3029 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3031, Set: 50}}},                                              // 3030 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3032, Set: 134}}},                                             // 3031 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3033, Set: 135}}},                                             // 3032 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 3034, Callee: 359}}},                                            // 3033 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 3035, Callee: 181}}},                                            // 3034 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 3052}}},                                                         // 3035 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3037, Set: 52}}},                                              // 3036 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3038, Set: 134}}},                                             // 3037 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3039, Set: 135}}},                                             // 3038 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 3052, Callee: 359}}},                                            // 3039 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3041, Set: 2}}},                                               // 3040 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3042, Set: 134}}},                                             // 3041 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3043, Set: 135}}},                                             // 3042 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 3044, Callee: 359}}},                                            // 3043 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3045, Set: 16}}},                                              // 3044 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 3046, Callee: 181}}},                                            // 3045 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 3052}}},                                                         // 3046 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3048, Set: 52}}},                                              // 3047 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3049, Set: 291}}},                                             // 3048 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3050, Set: 28}}},                                              // 3049 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 3052, Callee: 359}}},                                            // 3050 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 3023}, {Kind: Step, Target: 3024}, {Kind: Step, Target: 3027}, {Kind: Step, Target: 3030}, {Kind: Step, Target: 3036}, {Kind: Step, Target: 3040}, {Kind: Step, Target: 3047}}}, // 3051 nodeOperation
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 427}}},                              // 3052 nodeOperation
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 3054, Set: 50}}},                  // 3053 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 3055, Set: 30}}},                  // 3054 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 3057, Callee: 359}}},                // 3055 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 3058, Callee: 178}}},                // 3056 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3056}, {Kind: Step, Target: 3058}}}, // 3057 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3078}}},                             // 3058 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 3060, Set: 52}}},                  // 3059 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 3061, Set: 30}}},                  // 3060 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 3078, Callee: 359}}},                // 3061 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 3063, Set: 2}}},                   // 3062 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 3064, Set: 30}}},                  // 3063 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 3069, Callee: 359}}},                // 3064 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 3066, Set: 16}}},                  // 3065 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 3070, Callee: 178}}},                // 3066 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 3068, Set: 52}}},                  // 3067 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 3070, Set: 193}}},                 // 3068 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3065}, {Kind: Step, Target: 3067}}}, // 3069 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3078}}},                             // 3070 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 3072, Set: 16}}},                  // 3071 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 3078, Callee: 176}}},                // 3072 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 3074, Set: 52}}},                  // 3073 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 3078, Set: 262}}},                 // 3074 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 3076, Set: 16}}},                  // 3075 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 3078, Callee: 157}}},                // 3076 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3053}, {Kind: Step, Target: 3059}, {Kind: Step, Target: 3062}, {Kind: Step, Target: 3071}, {Kind: Step, Target: 3073}, {Kind: Step, Target: 3075}}}, // 3077 inputOperation
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 429}}},                                                          // 3078 inputOperation
	{Rule: 215, Edges: []Edge{{Kind: Accept, Target: 3080, Set: 174}}},                                             // 3079 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 3081, Callee: 344}}},                                            // 3080 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Accept, Target: 3082, Set: 30}}},                                              // 3081 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 3084, Callee: 174}}},                                            // 3082 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 3085, Callee: 177}}},                                            // 3083 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3083}, {Kind: Step, Target: 3085}}},                             // 3084 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3087}}},                                                         // 3085 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 3088, Callee: 216}}},                                            // 3086 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3086}, {Kind: Step, Target: 3088}}},                             // 3087 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3090}}},                                                         // 3088 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 3091, Callee: 179}}},                                            // 3089 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3089}, {Kind: Step, Target: 3091}}},                             // 3090 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3095}}},                                                         // 3091 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 3094, Callee: 180}}},                                            // 3092 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3092}}},                                                         // 3093 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3097}}},                                                         // 3094 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3093}, {Kind: Step, Target: 3096}}},                             // 3095 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3099}}},                                                         // 3096 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3095}}},                                                         // 3097 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 3100, Callee: 199}}},                                            // 3098 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3098}}},                                                         // 3099 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3101}}},                                                         // 3100 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3099}, {Kind: Step, Target: 3102}}},                             // 3101 createJunction
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 431}}},                                                          // 3102 createJunction
	{Rule: 216, Edges: []Edge{{Kind: Accept, Target: 3104, Set: 292}}},                                             // 3103 unnest
	{Rule: 216, Edges: []Edge{{Kind: Call, Target: 3109, Callee: 217}}},                                            // 3104 unnest
	{Rule: 216, Edges: []Edge{{Kind: Accept, Target: 3106, Set: 41}}},                                              // 3105 unnest
	{Rule: 216, Edges: []Edge{{Kind: Call, Target: 3108, Callee: 217}}},                                            // 3106 unnest
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 3105}}},                                                         // 3107 unnest
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 3111}}},                                                         // 3108 unnest
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 3107}, {Kind: Step, Target: 3110}}},                             // 3109 unnest
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 433}}},                                                          // 3110 unnest
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 3109}}},                                                         // 3111 unnest
	{Rule: 217, Edges: []Edge{{Kind: Call, Target: 3115, Callee: 347}}},                                            // 3112 unnestedList
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3114, Set: 88}}},                                              // 3113 unnestedList
	{Rule: 217, Edges: []Edge{{Kind: Call, Target: 3116, Callee: 346}}},                                            // 3114 unnestedList
	{Rule: 217, Edges: []Edge{{Kind: Step, Target: 3113}, {Kind: Step, Target: 3116}}},                             // 3115 unnestedList
	{Rule: 217, Edges: []Edge{{Kind: Step, Target: 435}}},                                                          // 3116 unnestedList
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3118, Set: 175}}},                                             // 3117 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3119, Callee: 344}}},                                            // 3118 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3120, Set: 30}}},                                              // 3119 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3122, Callee: 174}}},                                            // 3120 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3123, Callee: 177}}},                                            // 3121 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3121}, {Kind: Step, Target: 3123}}},                             // 3122 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3124}}},                                                         // 3123 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3125, Callee: 219}}},                                            // 3124 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3127, Callee: 220}}},                                            // 3125 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3128, Callee: 179}}},                                            // 3126 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3126}, {Kind: Step, Target: 3128}}},                             // 3127 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3132}}},                                                         // 3128 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3131, Callee: 180}}},                                            // 3129 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3129}}},                                                         // 3130 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3134}}},                                                         // 3131 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3130}, {Kind: Step, Target: 3133}}},                             // 3132 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3136}}},                                                         // 3133 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3132}}},                                                         // 3134 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3137, Callee: 199}}},                                            // 3135 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3135}}},                                                         // 3136 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3138}}},                                                         // 3137 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3136}, {Kind: Step, Target: 3139}}},                             // 3138 createDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 437}}},                                                          // 3139 createDeduplicator
	{Rule: 219, Edges: []Edge{{Kind: Accept, Target: 3141, Set: 293}}},                                             // 3140 deduplicateOn
	{Rule: 219, Edges: []Edge{{Kind: Accept, Target: 3142, Set: 32}}},                                              // 3141 deduplicateOn
	{Rule: 219, Edges: []Edge{{Kind: Call, Target: 3147, Callee: 134}}},                                            // 3142 deduplicateOn
	{Rule: 219, Edges: []Edge{{Kind: Accept, Target: 3144, Set: 41}}},                                              // 3143 deduplicateOn
	{Rule: 219, Edges: []Edge{{Kind: Call, Target: 3146, Callee: 134}}},                                            // 3144 deduplicateOn
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3143}}},                                                         // 3145 deduplicateOn
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3149}}},                                                         // 3146 deduplicateOn
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3145}, {Kind: Step, Target: 3148}}},                             // 3147 deduplicateOn
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 439}}},                                                          // 3148 deduplicateOn
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3147}}},                                                         // 3149 deduplicateOn
	{Rule: 220, Edges: []Edge{{Kind: Accept, Target: 3151, Set: 85}}},                                              // 3150 maxTime
	{Rule: 220, Edges: []Edge{{Kind: Accept, Target: 3152, Set: 21}}},                                              // 3151 maxTime
	{Rule: 220, Edges: []Edge{{Kind: Call, Target: 3153, Callee: 160}}},                                            // 3152 maxTime
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 441}}},                                                          // 3153 maxTime
	{Rule: 221, Edges: []Edge{{Kind: Accept, Target: 3155, Set: 179}}},                                             // 3154 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Call, Target: 3156, Callee: 344}}},                                            // 3155 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Accept, Target: 3157, Set: 30}}},                                              // 3156 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Call, Target: 3159, Callee: 174}}},                                            // 3157 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Call, Target: 3160, Callee: 177}}},                                            // 3158 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3158}, {Kind: Step, Target: 3160}}},                             // 3159 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3161}}},                                                         // 3160 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Call, Target: 3162, Callee: 222}}},                                            // 3161 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Call, Target: 3164, Callee: 220}}},                                            // 3162 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Call, Target: 3165, Callee: 179}}},                                            // 3163 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3163}, {Kind: Step, Target: 3165}}},                             // 3164 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3169}}},                                                         // 3165 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Call, Target: 3168, Callee: 180}}},                                            // 3166 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3166}}},                                                         // 3167 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3171}}},                                                         // 3168 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3167}, {Kind: Step, Target: 3170}}},                             // 3169 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3173}}},                                                         // 3170 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3169}}},                                                         // 3171 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Call, Target: 3174, Callee: 199}}},                                            // 3172 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3172}}},                                                         // 3173 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3175}}},                                                         // 3174 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3173}, {Kind: Step, Target: 3176}}},                             // 3175 createReorderer
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 443}}},                                                          // 3176 createReorderer
	{Rule: 222, Edges: []Edge{{Kind: Accept, Target: 3178, Set: 137}}},                                             // 3177 orderBy
	{Rule: 222, Edges: []Edge{{Kind: Call, Target: 3183, Callee: 134}}},                                            // 3178 orderBy
	{Rule: 222, Edges: []Edge{{Kind: Accept, Target: 3180, Set: 41}}},                                              // 3179 orderBy
	{Rule: 222, Edges: []Edge{{Kind: Call, Target: 3182, Callee: 134}}},                                            // 3180 orderBy
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3179}}},                                                         // 3181 orderBy
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3185}}},                                                         // 3182 orderBy
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3181}, {Kind: Step, Target: 3184}}},                             // 3183 orderBy
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 445}}},                                                          // 3184 orderBy
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3183}}},                                                         // 3185 orderBy
	{Rule: 223, Edges: []Edge{{Kind: Call, Target: 3193, Callee: 213}}},                                            // 3186 processorOperation
	{Rule: 223, Edges: []Edge{{Kind: Accept, Target: 3188, Set: 16}}},                                              // 3187 processorOperation
	{Rule: 223, Edges: []Edge{{Kind: Call, Target: 3193, Callee: 179}}},                                            // 3188 processorOperation
	{Rule: 223, Edges: []Edge{{Kind: Accept, Target: 3190, Set: 290}}},                                             // 3189 processorOperation
	{Rule: 223, Edges: []Edge{{Kind: Accept, Target: 3191, Set: 291}}},                                             // 3190 processorOperation
	{Rule: 223, Edges: []Edge{{Kind: Call, Target: 3193, Callee: 207}}},                                            // 3191 processorOperation
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 3186}, {Kind: Step, Target: 3187}, {Kind: Step, Target: 3189}}}, // 3192 processorOperation
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 447}}},                                                          // 3193 processorOperation
	{Rule: 224, Edges: []Edge{{Kind: Accept, Target: 3195, Set: 174}}},                                             // 3194 alterJunction
	{Rule: 224, Edges: []Edge{{Kind: Call, Target: 3196, Callee: 362}}},                                            // 3195 alterJunction
	{Rule: 224, Edges: []Edge{{Kind: Call, Target: 3201, Callee: 223}}},                                            // 3196 alterJunction
	{Rule: 224, Edges: []Edge{{Kind: Accept, Target: 3198, Set: 41}}},                                              // 3197 alterJunction
	{Rule: 224, Edges: []Edge{{Kind: Call, Target: 3200, Callee: 223}}},                                            // 3198 alterJunction
	{Rule: 224, Edges: []Edge{{Kind: Step, Target: 3197}}},                                                         // 3199 alterJunction
	{Rule: 224, Edges: []Edge{{Kind: Step, Target: 3203}}},                                                         // 3200 alterJunction
	{Rule: 224, Edges: []Edge{{Kind: Step, Target: 3199}, {Kind: Step, Target: 3202}}},                             // 3201 alterJunction
	{Rule: 224, Edges: []Edge{{Kind: Step, Target: 449}}},                                                          // 3202 alterJunction
	{Rule: 224, Edges: []Edge{{Kind: Step, Target: 3201}}},                                                         // 3203 alterJunction
	{Rule: 225, Edges: []Edge{{Kind: Accept, Target: 3205, Set: 175}}},                                             // 3204 alterDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3206, Callee: 363}}},                                            // 3205 alterDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3211, Callee: 226}}},                                            // 3206 alterDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Accept, Target: 3208, Set: 41}}},                                              // 3207 alterDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3210, Callee: 226}}},                                            // 3208 alterDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3207}}},                                                         // 3209 alterDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3213}}},                                                         // 3210 alterDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3209}, {Kind: Step, Target: 3212}}},                             // 3211 alterDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 451}}},                                                          // 3212 alterDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3211}}},                                                         // 3213 alterDeduplicator
	{Rule: 226, Edges: []Edge{{Kind: Call, Target: 3220, Callee: 223}}},                                            // 3214 deduplicatorOperation
	{Rule: 226, Edges: []Edge{{Kind: Accept, Target: 3216, Set: 16}}},                                              // 3215 deduplicatorOperation
	{Rule: 226, Edges: []Edge{{Kind: Call, Target: 3220, Callee: 219}}},                                            // 3216 deduplicatorOperation
	{Rule: 226, Edges: []Edge{{Kind: Accept, Target: 3218, Set: 16}}},                                              // 3217 deduplicatorOperation
	{Rule: 226, Edges: []Edge{{Kind: Call, Target: 3220, Callee: 220}}},                                            // 3218 deduplicatorOperation
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 3214}, {Kind: Step, Target: 3215}, {Kind: Step, Target: 3217}}}, // 3219 deduplicatorOperation
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 453}}},                                                          // 3220 deduplicatorOperation
	{Rule: 227, Edges: []Edge{{Kind: Accept, Target: 3222, Set: 179}}},                                             // 3221 alterReorderer
	{Rule: 227, Edges: []Edge{{Kind: Call, Target: 3223, Callee: 364}}},                                            // 3222 alterReorderer
	{Rule: 227, Edges: []Edge{{Kind: Call, Target: 3228, Callee: 228}}},                                            // 3223 alterReorderer
	{Rule: 227, Edges: []Edge{{Kind: Accept, Target: 3225, Set: 41}}},                                              // 3224 alterReorderer
	{Rule: 227, Edges: []Edge{{Kind: Call, Target: 3227, Callee: 228}}},                                            // 3225 alterReorderer
	{Rule: 227, Edges: []Edge{{Kind: Step, Target: 3224}}},                                                         // 3226 alterReorderer
	{Rule: 227, Edges: []Edge{{Kind: Step, Target: 3230}}},                                                         // 3227 alterReorderer
	{Rule: 227, Edges: []Edge{{Kind: Step, Target: 3226}, {Kind: Step, Target: 3229}}},                             // 3228 alterReorderer
	{Rule: 227, Edges: []Edge{{Kind: Step, Target: 455}}},                                                          // 3229 alterReorderer
	{Rule: 227, Edges: []Edge{{Kind: Step, Target: 3228}}},                                                         // 3230 alterReorderer
	{Rule: 228, Edges: []Edge{{Kind: Call, Target: 3237, Callee: 223}}},                                            // 3231 reordererOperation
	{Rule: 228, Edges: []Edge{{Kind: Accept, Target: 3233, Set: 16}}},                                              // 3232 reordererOperation
	{Rule: 228, Edges: []Edge{{Kind: Call, Target: 3237, Callee: 222}}},                                            // 3233 reordererOperation
	{Rule: 228, Edges: []Edge{{Kind: Accept, Target: 3235, Set: 16}}},                                              // 3234 reordererOperation
	{Rule: 228, Edges: []Edge{{Kind: Call, Target: 3237, Callee: 220}}},                                            // 3235 reordererOperation
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3231}, {Kind: Step, Target: 3232}, {Kind: Step, Target: 3234}}}, // 3236 reordererOperation
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 457}}},                                                          // 3237 reordererOperation
	{Rule: 229, Edges: []Edge{{Kind: Accept, Target: 3239, Set: 176}}},                                             // 3238 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Accept, Target: 3240, Set: 103}}},                                             // 3239 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Call, Target: 3241, Callee: 344}}},                                            // 3240 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Accept, Target: 3242, Set: 30}}},                                              // 3241 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Call, Target: 3244, Callee: 174}}},                                            // 3242 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Call, Target: 3245, Callee: 177}}},                                            // 3243 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3243}, {Kind: Step, Target: 3245}}},                             // 3244 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3246}}},                                                         // 3245 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Call, Target: 3248, Callee: 230}}},                                            // 3246 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Call, Target: 3249, Callee: 179}}},                                            // 3247 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3247}, {Kind: Step, Target: 3249}}},                             // 3248 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3253}}},                                                         // 3249 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Call, Target: 3252, Callee: 180}}},                                            // 3250 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3250}}},                                                         // 3251 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3255}}},                                                         // 3252 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3251}, {Kind: Step, Target: 3254}}},                             // 3253 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3257}}},                                                         // 3254 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3253}}},                                                         // 3255 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Call, Target: 3258, Callee: 205}}},                                            // 3256 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3256}}},                                                         // 3257 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3259}}},                                                         // 3258 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3257}, {Kind: Step, Target: 3260}}},                             // 3259 createWindow
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 459}}},                                                          // 3260 createWindow
	{Rule: 230, Edges: []Edge{{Kind: Accept, Target: 3270, Set: 294}}},                                             // 3261 windowExtent
	{Rule: 230, Edges: []Edge{{Kind: Accept, Target: 3271, Set: 271}}},                                             // 3262 windowExtent
	{Rule: 230, Edges: []Edge{{Kind: Call, Target: 3265, Callee: 240}}},                                            // 3263 windowExtent
	{Rule: 230, Edges: []Edge{{Kind: Call, Target: 3266, Callee: 231}}},                                            // 3264 windowExtent
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3264}, {Kind: Step, Target: 3266}}},                             // 3265 windowExtent
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3268}}},                                                         // 3266 windowExtent
	{Rule: 230, Edges: []Edge{{Kind: Call, Target: 3269, Callee: 232}}},                                            // 3267 windowExtent
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3267}, {Kind: Step, Target: 3269}}},                             // 3268 windowExtent
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3271}}},                                                         // 3269 windowExtent
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3262}, {Kind: Step, Target: 3263}}},                             // 3270 windowExtent
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3274}}},                                                         // 3271 windowExtent
	{Rule: 230, Edges: []Edge{{Kind: Call, Target: 3274, Callee: 235}}},                                            // 3272 windowExtent
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3261}, {Kind: Step, Target: 3272}}},                             // 3273 windowExtent
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3276}}},                                                         // 3274 windowExtent
	{Rule: 230, Edges: []Edge{{Kind: Call, Target: 3277, Callee: 237}}},                                            // 3275 windowExtent
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3275}, {Kind: Step, Target: 3277}}},                             // 3276 windowExtent
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 461}}},                                                          // 3277 windowExtent
	{Rule: 231, Edges: []Edge{{Kind: Accept, Target: 3279, Set: 295}}},                                             // 3278 windowStep
	{Rule: 231, Edges: []Edge{{Kind: Call, Target: 3280, Callee: 240}}},                                            // 3279 windowStep
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 463}}},                                                          // 3280 windowStep
	{Rule: 232, Edges: []Edge{{Kind: Accept, Target: 3283, Set: 296}}},                                             // 3281 windowAlignment
	{Rule: 232, Edges: []Edge{{Kind: Call, Target: 3284, Callee: 233}}},                                            // 3282 windowAlignment
	{Rule: 232, Edges: []Edge{{Kind: Step, Target: 3282}, {Kind: Step, Target: 3284}}},                             // 3283 windowAlignment
	{Rule: 232, Edges: []Edge{{Kind: Step, Target: 3288}}},                                                         // 3284 windowAlignment
	{Rule: 232, Edges: []Edge{{Kind: Call, Target: 3289, Callee: 234}}},                                            // 3285 windowAlignment
	{Rule: 232, Edges: []Edge{{Kind: Accept, Target: 3287, Set: 297}}},                                             // 3286 windowAlignment
	{Rule: 232, Edges: []Edge{{Kind: Accept, Target: 3289, Set: 271}}},                                             // 3287 windowAlignment
	{Rule: 232, Edges: []Edge{{Kind: Step, Target: 3285}, {Kind: Step, Target: 3286}, {Kind: Step, Target: 3289}}}, // 3288 windowAlignment
	{Rule: 232, Edges: []Edge{{Kind: Step, Target: 465}}},                                                          // 3289 windowAlignment
	{Rule: 233, Edges: []Edge{{Kind: Accept, Target: 3291, Set: 298}}},                                             // 3290 windowOffset
	{Rule: 233, Edges: []Edge{{Kind: Call, Target: 3292, Callee: 160}}},                                            // 3291 windowOffset
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 467}}},                                                          // 3292 windowOffset
	{Rule: 234, Edges: []Edge{{Kind: Accept, Target: 3294, Set: 297}}},                                             // 3293 windowLateness
	{Rule: 234, Edges: []Edge{{Kind: Call, Target: 3295, Callee: 160}}},                                            // 3294 windowLateness
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 469}}},                                                          // 3295 windowLateness
	{Rule: 235, Edges: []Edge{{Kind: Accept, Target: 3297, Set: 299}}},                                             // 3296 windowSession
	{Rule: 235, Edges: []Edge{{Kind: Call, Target: 3299, Callee: 160}}},                                            // 3297 windowSession
	{Rule: 235, Edges: []Edge{{Kind: Call, Target: 3300, Callee: 236}}},                                            // 3298 windowSession
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 3298}, {Kind: Step, Target: 3300}}},                             // 3299 windowSession
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 3302}}},                                                         // 3300 windowSession
	{Rule: 235, Edges: []Edge{{Kind: Call, Target: 3303, Callee: 234}}},                                            // 3301 windowSession
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 3301}, {Kind: Step, Target: 3303}}},                             // 3302 windowSession
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 471}}},                                                          // 3303 windowSession
	{Rule: 236, Edges: []Edge{{Kind: Accept, Target: 3305, Set: 294}}},                                             // 3304 sessionWidth
	{Rule: 236, Edges: []Edge{{Kind: Call, Target: 3306, Callee: 242}}},                                            // 3305 sessionWidth
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 473}}},                                                          // 3306 sessionWidth
	{Rule: 237, Edges: []Edge{{Kind: Accept, Target: 3308, Set: 300}}},                                             // 3307 groupBy
	{Rule: 237, Edges: []Edge{{Kind: Accept, Target: 3309, Set: 137}}},                                             // 3308 groupBy
	{Rule: 237, Edges: []Edge{{Kind: Call, Target: 3314, Callee: 347}}},                                            // 3309 groupBy
	{Rule: 237, Edges: []Edge{{Kind: Accept, Target: 3311, Set: 41}}},                                              // 3310 groupBy
	{Rule: 237, Edges: []Edge{{Kind: Call, Target: 3313, Callee: 347}}},                                            // 3311 groupBy
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3310}}},                                                         // 3312 groupBy
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3316}}},                                                         // 3313 groupBy
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3312}, {Kind: Step, Target: 3315}}},                             // 3314 groupBy
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 475}}},                                                          // 3315 groupBy
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3314}}},                                                         // 3316 groupBy
	{Rule: 238, Edges: []Edge{{Kind: Accept, Target: 3318, Set: 301}}},                                             // 3317 ranking
	{Rule: 238, Edges: []Edge{{Kind: Accept, Target: 3319, Set: 137}}},                                             // 3318 ranking
	{Rule: 238, Edges: []Edge{{Kind: Call, Target: 3324, Callee: 239}}},                                            // 3319 ranking
	{Rule: 238, Edges: []Edge{{Kind: Accept, Target: 3321, Set: 41}}},                                              // 3320 ranking
	{Rule: 238, Edges: []Edge{{Kind: Call, Target: 3323, Callee: 239}}},                                            // 3321 ranking
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 3320}}},                                                         // 3322 ranking
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 3326}}},                                                         // 3323 ranking
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 3322}, {Kind: Step, Target: 3325}}},                             // 3324 ranking
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 3329}}},                                                         // 3325 ranking
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 3324}}},                                                         // 3326 ranking
	{Rule: 238, Edges: []Edge{{Kind: Accept, Target: 3328, Set: 302}}},                                             // 3327 ranking
	{Rule: 238, Edges: []Edge{{Kind: Call, Target: 3330, Callee: 158}}},                                            // 3328 ranking
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 3327}, {Kind: Step, Target: 3330}}},                             // 3329 ranking
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 3334}}},                                                         // 3330 ranking
	{Rule: 238, Edges: []Edge{{Kind: Accept, Target: 3332, Set: 158}}},                                             // 3331 ranking
	{Rule: 238, Edges: []Edge{{Kind: Accept, Target: 3333, Set: 88}}},                                              // 3332 ranking
	{Rule: 238, Edges: []Edge{{Kind: Call, Target: 3335, Callee: 346}}},                                            // 3333 ranking
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 3331}, {Kind: Step, Target: 3335}}},                             // 3334 ranking
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 477}}},                                                          // 3335 ranking
	{Rule: 239, Edges: []Edge{{Kind: Call, Target: 3338, Callee: 134}}},                                            // 3336 rankingKey
	{Rule: 239, Edges: []Edge{{Kind: Accept, Target: 3339, Set: 303}}},                                             // 3337 rankingKey
	{Rule: 239, Edges: []Edge{{Kind: Step, Target: 3337}, {Kind: Step, Target: 3339}}},                             // 3338 rankingKey
	{Rule: 239, Edges: []Edge{{Kind: Step, Target: 479}}},                                                          // 3339 rankingKey
	{Rule: 240, Edges: []Edge{{Kind: Call, Target: 3342, Callee: 241}}},                                            // 3340 windowBounds
	{Rule: 240, Edges: []Edge{{Kind: Call, Target: 3343, Callee: 242}}},                                            // 3341 windowBounds
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 3341}, {Kind: Step, Target: 3343}}},                             // 3342 windowBounds
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 3349}}},                                                         // 3343 windowBounds
	{Rule: 240, Edges: []Edge{{Kind: Call, Target: 3346, Callee: 242}}},                                            // 3344 windowBounds
	{Rule: 240, Edges: []Edge{{Kind: Call, Target: 3347, Callee: 241}}},                                            // 3345 windowBounds
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 3345}, {Kind: Step, Target: 3347}}},                             // 3346 windowBounds
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 3349}}},                                                         // 3347 windowBounds
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 3340}, {Kind: Step, Target: 3344}}},                             // 3348 windowBounds
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 481}}},                                                          // 3349 windowBounds
	{Rule: 241, Edges: []Edge{{Kind: Call, Target: 3351, Callee: 159}}},                                            // 3350 messageBound
	{Rule: 241, Edges: []Edge{{Kind: Accept, Target: 3352, Set: 304}}},                                             // 3351 messageBound
	{Rule: 241, Edges: []Edge{{Kind: Step, Target: 483}}},                                                          // 3352 messageBound
	{Rule: 242, Edges: []Edge{{Kind: Call, Target: 3355, Callee: 160}}},                                            // 3353 durationBound
	{Rule: 242, Edges: []Edge{{Kind: Accept, Target: 3356, Set: 305}}},                                             // 3354 durationBound
	{Rule: 242, Edges: []Edge{{Kind: Step, Target: 3354}, {Kind: Step, Target: 3356}}},                             // 3355 durationBound
	{Rule: 242, Edges: []Edge{{Kind: Step, Target: 485}}},                                                          // 3356 durationBound
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3358, Set: 180}}},                                             // 3357 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Call, Target: 3359, Callee: 344}}},                                            // 3358 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3360, Set: 306}}},                                             // 3359 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3361, Set: 30}}},                                              // 3360 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Call, Target: 3362, Callee: 174}}},                                            // 3361 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3363, Set: 307}}},                                             // 3362 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3364, Set: 30}}},                                              // 3363 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Call, Target: 3365, Callee: 174}}},                                            // 3364 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3366, Set: 308}}},                                             // 3365 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Call, Target: 3367, Callee: 178}}},                                            // 3366 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3368, Set: 309}}},                                             // 3367 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3369, Set: 310}}},                                             // 3368 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Call, Target: 3370, Callee: 220}}},                                            // 3369 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3371, Set: 32}}},                                              // 3370 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3372, Set: 311}}},                                             // 3371 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3373, Set: 118}}},                                             // 3372 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Call, Target: 3374, Callee: 244}}},                                            // 3373 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3375, Set: 41}}},                                              // 3374 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Call, Target: 3377, Callee: 244}}},                                            // 3375 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Call, Target: 3378, Callee: 179}}},                                            // 3376 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3376}, {Kind: Step, Target: 3378}}},                             // 3377 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3382}}},                                                         // 3378 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Call, Target: 3381, Callee: 180}}},                                            // 3379 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3379}}},                                                         // 3380 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3384}}},                                                         // 3381 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3380}, {Kind: Step, Target: 3383}}},                             // 3382 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3386}}},                                                         // 3383 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3382}}},                                                         // 3384 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Call, Target: 3387, Callee: 204}}},                                            // 3385 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3385}}},                                                         // 3386 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3388}}},                                                         // 3387 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3386}, {Kind: Step, Target: 3389}}},                             // 3388 createCorrelator
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 487}}},                                                          // 3389 createCorrelator
	{Rule: 244, Edges: []Edge{{Kind: Accept, Target: 3395, Set: 52}}},                                              // 3390 timeoutAction
	{Rule: 244, Edges: []Edge{{Kind: Accept, Target: 3392, Set: 123}}},                                             // 3391 timeoutAction
	{Rule: 244, Edges: []Edge{{Kind: Accept, Target: 3393, Set: 28}}},                                              // 3392 timeoutAction
	{Rule: 244, Edges: []Edge{{Kind: Call, Target: 3395, Callee: 359}}},                                            // 3393 timeoutAction
	{Rule: 244, Edges: []Edge{{Kind: Step, Target: 3390}, {Kind: Step, Target: 3391}}},                             // 3394 timeoutAction
	{Rule: 244, Edges: []Edge{{Kind: Step, Target: 489}}},                                                          // 3395 timeoutAction
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3397, Set: 101}}},                                             // 3396 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3398, Callee: 344}}},                                            // 3397 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3399, Set: 30}}},                                              // 3398 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3401, Callee: 174}}},                                            // 3399 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3402, Callee: 177}}},                                            // 3400 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3400}, {Kind: Step, Target: 3402}}},                             // 3401 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3403}}},                                                         // 3402 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3404, Set: 72}}},                                              // 3403 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3405, Callee: 166}}},                                            // 3404 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3406, Set: 312}}},                                             // 3405 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3407, Set: 20}}},                                              // 3406 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3408, Set: 313}}},                                             // 3407 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3409, Set: 260}}},                                             // 3408 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3414, Callee: 246}}},                                            // 3409 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3411, Set: 41}}},                                              // 3410 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3413, Callee: 246}}},                                            // 3411 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3410}}},                                                         // 3412 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3416}}},                                                         // 3413 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3412}, {Kind: Step, Target: 3415}}},                             // 3414 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3418}}},                                                         // 3415 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3414}}},                                                         // 3416 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3419, Set: 41}}},                                              // 3417 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3417}, {Kind: Step, Target: 3419}}},                             // 3418 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3420}}},                                                         // 3419 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3421, Set: 261}}},                                             // 3420 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3422, Set: 314}}},                                             // 3421 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3423, Set: 39}}},                                              // 3422 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3424, Set: 260}}},                                             // 3423 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3429, Callee: 247}}},                                            // 3424 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3426, Set: 41}}},                                              // 3425 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3428, Callee: 247}}},                                            // 3426 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3425}}},                                                         // 3427 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3431}}},                                                         // 3428 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3427}, {Kind: Step, Target: 3430}}},                             // 3429 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3433}}},                                                         // 3430 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3429}}},                                                         // 3431 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3434, Set: 41}}},                                              // 3432 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3432}, {Kind: Step, Target: 3434}}},                             // 3433 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3435}}},                                                         // 3434 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3437, Set: 261}}},                                             // 3435 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3438, Callee: 179}}},                                            // 3436 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3436}, {Kind: Step, Target: 3438}}},                             // 3437 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3442}}},                                                         // 3438 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3441, Callee: 180}}},                                            // 3439 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3439}}},                                                         // 3440 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3444}}},                                                         // 3441 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3440}, {Kind: Step, Target: 3443}}},                             // 3442 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3446}}},                                                         // 3443 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3442}}},                                                         // 3444 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3447, Callee: 199}}},                                            // 3445 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3445}}},                                                         // 3446 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3448}}},                                                         // 3447 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3446}, {Kind: Step, Target: 3449}}},                             // 3448 createInferencer
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 491}}},                                                          // 3449 createInferencer
	{Rule: 246, Edges: []Edge{{Kind: Call, Target: 3451, Callee: 247}}},                                            // 3450 tensorInput
	{Rule: 246, Edges: []Edge{{Kind: Accept, Target: 3452, Set: 194}}},                                             // 3451 tensorInput
	{Rule: 246, Edges: []Edge{{Kind: Call, Target: 3453, Callee: 134}}},                                            // 3452 tensorInput
	{Rule: 246, Edges: []Edge{{Kind: Step, Target: 493}}},                                                          // 3453 tensorInput
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3455, Set: 20}}},                                              // 3454 tensorDeclaration
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3456, Set: 315}}},                                             // 3455 tensorDeclaration
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3457, Set: 316}}},                                             // 3456 tensorDeclaration
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3458, Set: 46}}},                                              // 3457 tensorDeclaration
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3459, Set: 317}}},                                             // 3458 tensorDeclaration
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3460, Set: 47}}},                                              // 3459 tensorDeclaration
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3469, Set: 239}}},                                             // 3460 tensorDeclaration
	{Rule: 247, Edges: []Edge{{Kind: Call, Target: 3466, Callee: 248}}},                                            // 3461 tensorDeclaration
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3463, Set: 41}}},                                              // 3462 tensorDeclaration
	{Rule: 247, Edges: []Edge{{Kind: Call, Target: 3465, Callee: 248}}},                                            // 3463 tensorDeclaration
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3462}}},                                                         // 3464 tensorDeclaration
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3468}}},                                                         // 3465 tensorDeclaration
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3464}, {Kind: Step, Target: 3467}}},                             // 3466 tensorDeclaration
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3470}}},                                                         // 3467 tensorDeclaration
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3466}}},                                                         // 3468 tensorDeclaration
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3461}, {Kind: Step, Target: 3470}}},                             // 3469 tensorDeclaration
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3471}}},                                                         // 3470 tensorDeclaration
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3472, Set: 240}}},                                             // 3471 tensorDeclaration
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 495}}},                                                          // 3472 tensorDeclaration
	{Rule: 248, Edges: []Edge{{Kind: Call, Target: 3477, Callee: 34}}},                                             // 3473 tensorDimension
	{Rule: 248, Edges: []Edge{{Kind: Accept, Target: 3477, Set: 318}}},                                             // 3474 tensorDimension
	{Rule: 248, Edges: []Edge{{Kind: Accept, Target: 3477, Set: 170}}},                                             // 3475 tensorDimension
	{Rule: 248, Edges: []Edge{{Kind: Step, Target: 3473}, {Kind: Step, Target: 3474}, {Kind: Step, Target: 3475}}}, // 3476 tensorDimension
	{Rule: 248, Edges: []Edge{{Kind: Step, Target: 497}}},                                                          // 3477 tensorDimension
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3479, Set: 102}}},                                             // 3478 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3480, Set: 103}}},                                             // 3479 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3481, Callee: 344}}},                                            // 3480 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3482, Set: 30}}},                                              // 3481 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3484, Callee: 174}}},                                            // 3482 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3485, Callee: 177}}},                                            // 3483 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3483}, {Kind: Step, Target: 3485}}},                             // 3484 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3486}}},                                                         // 3485 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3487, Set: 72}}},                                              // 3486 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3488, Callee: 166}}},                                            // 3487 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3489, Set: 312}}},                                             // 3488 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3490, Set: 20}}},                                              // 3489 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3491, Set: 85}}},                                              // 3490 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3492, Set: 86}}},                                              // 3491 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3493, Callee: 158}}},                                            // 3492 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3494, Set: 85}}},                                              // 3493 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3495, Set: 319}}},                                             // 3494 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3497, Callee: 162}}},                                            // 3495 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3498, Callee: 179}}},                                            // 3496 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3496}, {Kind: Step, Target: 3498}}},                             // 3497 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3502}}},                                                         // 3498 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3501, Callee: 180}}},                                            // 3499 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3499}}},                                                         // 3500 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3504}}},                                                         // 3501 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3500}, {Kind: Step, Target: 3503}}},                             // 3502 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3506}}},                                                         // 3503 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3502}}},                                                         // 3504 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3507, Callee: 206}}},                                            // 3505 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3505}}},                                                         // 3506 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3508}}},                                                         // 3507 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3506}, {Kind: Step, Target: 3509}}},                             // 3508 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3514}}},                                                         // 3509 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3511, Set: 32}}},                                              // 3510 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3512, Set: 320}}},                                             // 3511 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3513, Set: 135}}},                                             // 3512 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3515, Set: 321}}},                                             // 3513 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3510}, {Kind: Step, Target: 3515}}},                             // 3514 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3520}}},                                                         // 3515 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3517, Set: 32}}},                                              // 3516 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3518, Set: 322}}},                                             // 3517 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3519, Set: 284}}},                                             // 3518 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3521, Set: 288}}},                                             // 3519 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3516}, {Kind: Step, Target: 3521}}},                             // 3520 createWasm
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 499}}},                                                          // 3521 createWasm
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3523, Set: 321}}},                                             // 3522 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3524, Set: 102}}},                                             // 3523 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3525, Set: 103}}},                                             // 3524 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Call, Target: 3526, Callee: 368}}},                                            // 3525 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3530, Set: 135}}},                                             // 3526 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3528, Set: 37}}},                                              // 3527 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3529, Set: 4}}},                                               // 3528 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Call, Target: 3531, Callee: 375}}},                                            // 3529 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3527}, {Kind: Step, Target: 3531}}},                             // 3530 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3532}}},                                                         // 3531 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3549, Set: 38}}},                                              // 3532 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3550, Set: 266}}},                                             // 3533 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3535, Set: 271}}},                                             // 3534 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3550, Set: 323}}},                                             // 3535 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3537, Set: 127}}},                                             // 3536 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3538, Set: 324}}},                                             // 3537 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3539, Set: 260}}},                                             // 3538 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Call, Target: 3544, Callee: 251}}},                                            // 3539 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3541, Set: 41}}},                                              // 3540 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Call, Target: 3543, Callee: 251}}},                                            // 3541 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3540}}},                                                         // 3542 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3546}}},                                                         // 3543 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3542}, {Kind: Step, Target: 3545}}},                             // 3544 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3547}}},                                                         // 3545 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3544}}},                                                         // 3546 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3548, Set: 261}}},                                             // 3547 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3550}}},                                                         // 3548 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3533}, {Kind: Step, Target: 3534}, {Kind: Step, Target: 3536}}}, // 3549 resetWasm
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 501}}},                                                          // 3550 resetWasm
	{Rule: 251, Edges: []Edge{{Kind: Call, Target: 3552, Callee: 347}}},                                            // 3551 branchValue
	{Rule: 251, Edges: []Edge{{Kind: Accept, Target: 3553, Set: 194}}},                                             // 3552 branchValue
	{Rule: 251, Edges: []Edge{{Kind: Call, Target: 3554, Callee: 252}}},                                            // 3553 branchValue
	{Rule: 251, Edges: []Edge{{Kind: Step, Target: 503}}},                                                          // 3554 branchValue
	{Rule: 252, Edges: []Edge{{Kind: Accept, Target: 3556, Set: 325}}},                                             // 3555 signedLiteral
	{Rule: 252, Edges: []Edge{{Kind: Call, Target: 3559, Callee: 253}}},                                            // 3556 signedLiteral
	{Rule: 252, Edges: []Edge{{Kind: Call, Target: 3559, Callee: 165}}},                                            // 3557 signedLiteral
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 3555}, {Kind: Step, Target: 3557}}},                             // 3558 signedLiteral
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 505}}},                                                          // 3559 signedLiteral
	{Rule: 253, Edges: []Edge{{Kind: Accept, Target: 3561, Set: 23}}},                                              // 3560 number
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 507}}},                                                          // 3561 number
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3563, Set: 181}}},                                             // 3562 createGenerator
	{Rule: 254, Edges: []Edge{{Kind: Call, Target: 3564, Callee: 344}}},                                            // 3563 createGenerator
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3565, Set: 72}}},                                              // 3564 createGenerator
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3566, Set: 134}}},                                             // 3565 createGenerator
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3567, Set: 135}}},                                             // 3566 createGenerator
	{Rule: 254, Edges: []Edge{{Kind: Call, Target: 3568, Callee: 359}}},                                            // 3567 createGenerator
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3569, Set: 277}}},                                             // 3568 createGenerator
	{Rule: 254, Edges: []Edge{{Kind: Call, Target: 3571, Callee: 160}}},                                            // 3569 createGenerator
	{Rule: 254, Edges: []Edge{{Kind: Call, Target: 3572, Callee: 179}}},                                            // 3570 createGenerator
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3570}, {Kind: Step, Target: 3572}}},                             // 3571 createGenerator
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3574}}},                                                         // 3572 createGenerator
	{Rule: 254, Edges: []Edge{{Kind: Call, Target: 3575, Callee: 204}}},                                            // 3573 createGenerator
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3573}}},                                                         // 3574 createGenerator
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3576}}},                                                         // 3575 createGenerator
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3574}, {Kind: Step, Target: 3577}}},                             // 3576 createGenerator
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 509}}},                                                          // 3577 createGenerator
	{Rule: 255, Edges: []Edge{{Kind: Accept, Target: 3579, Set: 181}}},                                             // 3578 alterGenerator
	{Rule: 255, Edges: []Edge{{Kind: Call, Target: 3580, Callee: 369}}},                                            // 3579 alterGenerator
	{Rule: 255, Edges: []Edge{{Kind: Call, Target: 3585, Callee: 256}}},                                            // 3580 alterGenerator
	{Rule: 255, Edges: []Edge{{Kind: Accept, Target: 3582, Set: 41}}},                                              // 3581 alterGenerator
	{Rule: 255, Edges: []Edge{{Kind: Call, Target: 3584, Callee: 256}}},                                            // 3582 alterGenerator
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3581}}},                                                         // 3583 alterGenerator
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3587}}},                                                         // 3584 alterGenerator
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3583}, {Kind: Step, Target: 3586}}},                             // 3585 alterGenerator
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 511}}},                                                          // 3586 alterGenerator
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3585}}},                                                         // 3587 alterGenerator
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3589, Set: 16}}},                                              // 3588 generatorOperation
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3590, Set: 134}}},                                             // 3589 generatorOperation
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3591, Set: 135}}},                                             // 3590 generatorOperation
	{Rule: 256, Edges: []Edge{{Kind: Call, Target: 3605, Callee: 359}}},                                            // 3591 generatorOperation
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3593, Set: 16}}},                                              // 3592 generatorOperation
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3594, Set: 277}}},                                             // 3593 generatorOperation
	{Rule: 256, Edges: []Edge{{Kind: Call, Target: 3605, Callee: 160}}},                                            // 3594 generatorOperation
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3596, Set: 16}}},                                              // 3595 generatorOperation
	{Rule: 256, Edges: []Edge{{Kind: Call, Target: 3605, Callee: 179}}},                                            // 3596 generatorOperation
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3598, Set: 290}}},                                             // 3597 generatorOperation
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3599, Set: 291}}},                                             // 3598 generatorOperation
	{Rule: 256, Edges: []Edge{{Kind: Call, Target: 3605, Callee: 209}}},                                            // 3599 generatorOperation
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3601, Set: 52}}},                                              // 3600 generatorOperation
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3602, Set: 291}}},                                             // 3601 generatorOperation
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3603, Set: 28}}},                                              // 3602 generatorOperation
	{Rule: 256, Edges: []Edge{{Kind: Call, Target: 3605, Callee: 359}}},                                            // 3603 generatorOperation
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 3588}, {Kind: Step, Target: 3592}, {Kind: Step, Target: 3595}, {Kind: Step, Target: 3597}, {Kind: Step, Target: 3600}}}, // 3604 generatorOperation
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 513}}},                                                                                      // 3605 generatorOperation
	{Rule: 257, Edges: []Edge{{Kind: Call, Target: 3608, Callee: 294}}},                                                                        // 3606 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3606}, {Kind: Step, Target: 3608}}},                                                         // 3607 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3609}}},                                                                                     // 3608 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Accept, Target: 3610, Set: 173}}},                                                                         // 3609 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Call, Target: 3611, Callee: 344}}},                                                                        // 3610 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Accept, Target: 3612, Set: 30}}},                                                                          // 3611 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Call, Target: 3614, Callee: 260}}},                                                                        // 3612 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Call, Target: 3615, Callee: 264}}},                                                                        // 3613 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3613}, {Kind: Step, Target: 3615}}},                                                         // 3614 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3617}}},                                                                                     // 3615 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Call, Target: 3618, Callee: 177}}},                                                                        // 3616 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3616}, {Kind: Step, Target: 3618}}},                                                         // 3617 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3620}}},                                                                                     // 3618 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Call, Target: 3621, Callee: 201}}},                                                                        // 3619 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3619}}},                                                                                     // 3620 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3622}}},                                                                                     // 3621 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3620}, {Kind: Step, Target: 3623}}},                                                         // 3622 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3625}}},                                                                                     // 3623 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Call, Target: 3626, Callee: 258}}},                                                                        // 3624 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3624}, {Kind: Step, Target: 3626}}},                                                         // 3625 createIngestor
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 515}}},                                                                                      // 3626 createIngestor
	{Rule: 258, Edges: []Edge{{Kind: Accept, Target: 3628, Set: 32}}},                                                                          // 3627 ingestError
	{Rule: 258, Edges: []Edge{{Kind: Accept, Target: 3629, Set: 287}}},                                                                         // 3628 ingestError
	{Rule: 258, Edges: []Edge{{Kind: Accept, Target: 3633, Set: 284}}},                                                                         // 3629 ingestError
	{Rule: 258, Edges: []Edge{{Kind: Accept, Target: 3634, Set: 285}}},                                                                         // 3630 ingestError
	{Rule: 258, Edges: []Edge{{Kind: Accept, Target: 3634, Set: 286}}},                                                                         // 3631 ingestError
	{Rule: 258, Edges: []Edge{{Kind: Call, Target: 3634, Callee: 259}}},                                                                        // 3632 ingestError
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3630}, {Kind: Step, Target: 3631}, {Kind: Step, Target: 3632}}},                             // 3633 ingestError
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 517}}},                                                                                      // 3634 ingestError
	{Rule: 259, Edges: []Edge{{Kind: Accept, Target: 3636, Set: 123}}},                                                                         // 3635 generalRoute
	{Rule: 259, Edges: []Edge{{Kind: Accept, Target: 3637, Set: 28}}},                                                                          // 3636 generalRoute
	{Rule: 259, Edges: []Edge{{Kind: Call, Target: 3647, Callee: 359}}},                                                                        // 3637 generalRoute
	{Rule: 259, Edges: []Edge{{Kind: Accept, Target: 3639, Set: 16}}},                                                                          // 3638 generalRoute
	{Rule: 259, Edges: []Edge{{Kind: Call, Target: 3644, Callee: 197}}},                                                                        // 3639 generalRoute
	{Rule: 259, Edges: []Edge{{Kind: Accept, Target: 3641, Set: 41}}},                                                                          // 3640 generalRoute
	{Rule: 259, Edges: []Edge{{Kind: Call, Target: 3643, Callee: 197}}},                                                                        // 3641 generalRoute
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3640}}},                                                                                     // 3642 generalRoute
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3646}}},                                                                                     // 3643 generalRoute
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3642}, {Kind: Step, Target: 3645}}},                                                         // 3644 generalRoute
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3648}}},                                                                                     // 3645 generalRoute
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3644}}},                                                                                     // 3646 generalRoute
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3638}, {Kind: Step, Target: 3648}}},                                                         // 3647 generalRoute
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 519}}},                                                                                      // 3648 generalRoute
	{Rule: 260, Edges: []Edge{{Kind: Call, Target: 3652, Callee: 265}}},                                                                        // 3649 ingestOrigin
	{Rule: 260, Edges: []Edge{{Kind: Call, Target: 3652, Callee: 271}}},                                                                        // 3650 ingestOrigin
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 3649}, {Kind: Step, Target: 3650}}},                                                         // 3651 ingestOrigin
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 3654}}},                                                                                     // 3652 ingestOrigin
	{Rule: 260, Edges: []Edge{{Kind: Call, Target: 3655, Callee: 292}}},                                                                        // 3653 ingestOrigin
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 3653}, {Kind: Step, Target: 3655}}},                                                         // 3654 ingestOrigin
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 3656}}},                                                                                     // 3655 ingestOrigin
	{Rule: 260, Edges: []Edge{{Kind: Call, Target: 3657, Callee: 261}}},                                                                        // 3656 ingestOrigin
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 3663}}},                                                                                     // 3657 ingestOrigin
	{Rule: 260, Edges: []Edge{{Kind: Call, Target: 3660, Callee: 283}}},                                                                        // 3658 ingestOrigin
	{Rule: 260, Edges: []Edge{{Kind: Call, Target: 3661, Callee: 292}}},                                                                        // 3659 ingestOrigin
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 3659}, {Kind: Step, Target: 3661}}},                                                         // 3660 ingestOrigin
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 3663}}},                                                                                     // 3661 ingestOrigin
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 3651}, {Kind: Step, Target: 3658}}},                                                         // 3662 ingestOrigin
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 521}}},                                                                                      // 3663 ingestOrigin
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3685, Set: 326}}},                                                                         // 3664 decoding
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3666, Set: 72}}},                                                                          // 3665 decoding
	{Rule: 261, Edges: []Edge{{Kind: Call, Target: 3686, Callee: 352}}},                                                                        // 3666 decoding
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3669, Set: 67}}},                                                                          // 3667 decoding
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3670, Set: 327}}},                                                                         // 3668 decoding
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3668}, {Kind: Step, Target: 3670}}},                                                         // 3669 decoding
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3671}}},                                                                                     // 3670 decoding
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3672, Set: 40}}},                                                                          // 3671 decoding
	{Rule: 261, Edges: []Edge{{Kind: Call, Target: 3677, Callee: 262}}},                                                                        // 3672 decoding
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3674, Set: 41}}},                                                                          // 3673 decoding
	{Rule: 261, Edges: []Edge{{Kind: Call, Target: 3676, Callee: 262}}},                                                                        // 3674 decoding
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3673}}},                                                                                     // 3675 decoding
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3679}}},                                                                                     // 3676 decoding
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3675}, {Kind: Step, Target: 3678}}},                                                         // 3677 decoding
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3681}}},                                                                                     // 3678 decoding
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3677}}},                                                                                     // 3679 decoding
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3682, Set: 41}}},                                                                          // 3680 decoding
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3680}, {Kind: Step, Target: 3682}}},                                                         // 3681 decoding
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3683}}},                                                                                     // 3682 decoding
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3684, Set: 42}}},                                                                          // 3683 decoding
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3686}}},                                                                                     // 3684 decoding
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3665}, {Kind: Step, Target: 3667}}},                                                         // 3685 decoding
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 523}}},                                                                                      // 3686 decoding
	{Rule: 262, Edges: []Edge{{Kind: Call, Target: 3688, Callee: 346}}},                                                                        // 3687 decodedField
	{Rule: 262, Edges: []Edge{{Kind: Call, Target: 3692, Callee: 32}}},                                                                         // 3688 decodedField
	{Rule: 262, Edges: []Edge{{Kind: Call, Target: 3691, Callee: 263}}},                                                                        // 3689 decodedField
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3689}}},                                                                                     // 3690 decodedField
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3694}}},                                                                                     // 3691 decodedField
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3690}, {Kind: Step, Target: 3693}}},                                                         // 3692 decodedField
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 525}}},                                                                                      // 3693 decodedField
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3692}}},                                                                                     // 3694 decodedField
	{Rule: 263, Edges: []Edge{{Kind: Accept, Target: 3701, Set: 43}}},                                                                          // 3695 fieldOption
	{Rule: 263, Edges: []Edge{{Kind: Accept, Target: 3701, Set: 44}}},                                                                          // 3696 fieldOption
	{Rule: 263, Edges: []Edge{{Kind: Call, Target: 3701, Callee: 43}}},                                                                         // 3697 fieldOption
	{Rule: 263, Edges: []Edge{{Kind: Accept, Target: 3699, Set: 88}}},                                                                          // 3698 fieldOption
	{Rule: 263, Edges: []Edge{{Kind: Accept, Target: 3701, Set: 328}}},                                                                         // 3699 fieldOption
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 3695}, {Kind: Step, Target: 3696}, {Kind: Step, Target: 3697}, {Kind: Step, Target: 3698}}}, // 3700 fieldOption
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 527}}},                                                                                      // 3701 fieldOption
	{Rule: 264, Edges: []Edge{{Kind: Accept, Target: 3706, Set: 138}}},                                                                         // 3702 timestamp
	{Rule: 264, Edges: []Edge{{Kind: Accept, Target: 3707, Set: 19}}},                                                                          // 3703 timestamp
	{Rule: 264, Edges: []Edge{{Kind: Accept, Target: 3705, Set: 18}}},                                                                          // 3704 timestamp
	{Rule: 264, Edges: []Edge{{Kind: Call, Target: 3707, Callee: 347}}},                                                                        // 3705 timestamp
	{Rule: 264, Edges: []Edge{{Kind: Step, Target: 3703}, {Kind: Step, Target: 3704}}},                                                         // 3706 timestamp
	{Rule: 264, Edges: []Edge{{Kind: Step, Target: 529}}},                                                                                      // 3707 timestamp
	{Rule: 265, Edges: []Edge{{Kind: Call, Target: 3722, Callee: 266}}},                                                                        // 3708 ingestSource
	{Rule: 265, Edges: []Edge{{Kind: Call, Target: 3722, Callee: 269}}},                                                                        // 3709 ingestSource
	{Rule: 265, Edges: []Edge{{Kind: Call, Target: 3722, Callee: 270}}},                                                                        // 3710 ingestSource
	{Rule: 265, Edges: []Edge{{Kind: Call, Target: 3722, Callee: 273}}},                                                                        // 3711 ingestSource
	{Rule: 265, Edges: []Edge{{Kind: Call, Target: 3722, Callee: 274}}},                                                                        // 3712 ingestSource
	{Rule: 265, Edges: []Edge{{Kind: Call, Target: 3722, Callee: 275}}},                                                                        // 3713 ingestSource
	{Rule: 265, Edges: []Edge{{Kind: Call, Target: 3722, Callee: 276}}},                                                                        // 3714 ingestSource
	{Rule: 265, Edges: []Edge{{Kind: Call, Target: 3722, Callee: 277}}},                                                                        // 3715 ingestSource
	{Rule: 265, Edges: []Edge{{Kind: Call, Target: 3722, Callee: 278}}},                                                                        // 3716 ingestSource
	{Rule: 265, Edges: []Edge{{Kind: Call, Target: 3722, Callee: 279}}},                                                                        // 3717 ingestSource
	{Rule: 265, Edges: []Edge{{Kind: Call, Target: 3722, Callee: 280}}},                                                                        // 3718 ingestSource
	{Rule: 265, Edges: []Edge{{Kind: Call, Target: 3722, Callee: 281}}},                                                                        // 3719 ingestSource
	{Rule: 265, Edges: []Edge{{Kind: Call, Target: 3722, Callee: 282}}},                                                                        // 3720 ingestSource
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3708}, {Kind: Step, Target: 3709}, {Kind: Step, Target: 3710}, {Kind: Step, Target: 3711}, {Kind: Step, Target: 3712}, {Kind: Step, Target: 3713}, {Kind: Step, Target: 3714}, {Kind: Step, Target: 3715}, {Kind: Step, Target: 3716}, {Kind: Step, Target: 3717}, {Kind: Step, Target: 3718}, {Kind: Step, Target: 3719}, {Kind: Step, Target: 3720}}}, // 3721 ingestSource
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 531}}},                                                                                      // 3722 ingestSource
	{Rule: 266, Edges: []Edge{{Kind: Accept, Target: 3724, Set: 139}}},                                                                         // 3723 kafkaSource
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3725, Callee: 354}}},                                                                        // 3724 kafkaSource
	{Rule: 266, Edges: []Edge{{Kind: Accept, Target: 3726, Set: 329}}},                                                                         // 3725 kafkaSource
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3727, Callee: 164}}},                                                                        // 3726 kafkaSource
	{Rule: 266, Edges: []Edge{{Kind: Accept, Target: 3728, Set: 298}}},                                                                         // 3727 kafkaSource
	{Rule: 266, Edges: []Edge{{Kind: Accept, Target: 3729, Set: 137}}},                                                                         // 3728 kafkaSource
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3731, Callee: 268}}},                                                                        // 3729 kafkaSource
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3732, Callee: 284}}},                                                                        // 3730 kafkaSource
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 3730}, {Kind: Step, Target: 3732}}},                                                         // 3731 kafkaSource
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 3734}}},                                                                                     // 3732 kafkaSource
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3735, Callee: 267}}},                                                                        // 3733 kafkaSource
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 3733}, {Kind: Step, Target: 3735}}},                                                         // 3734 kafkaSource
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 3738}}},                                                                                     // 3735 kafkaSource
	{Rule: 266, Edges: []Edge{{Kind: Accept, Target: 3737, Set: 60}}},                                                                          // 3736 kafkaSource
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3739, Callee: 285}}},                                                                        // 3737 kafkaSource
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 3736}, {Kind: Step, Target: 3739}}},                                                         // 3738 kafkaSource
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 533}}},                                                                                      // 3739 kafkaSource
	{Rule: 267, Edges: []Edge{{Kind: Accept, Target: 3741, Set: 32}}},                                                                          // 3740 tombstoneRule
	{Rule: 267, Edges: []Edge{{Kind: Accept, Target: 3742, Set: 330}}},                                                                         // 3741 tombstoneRule
	{Rule: 267, Edges: []Edge{{Kind: Accept, Target: 3743, Set: 331}}},                                                                         // 3742 tombstoneRule
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 535}}},                                                                                      // 3743 tombstoneRule
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3745, Set: 332}}},                                                                         // 3744 kafkaOffset
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3746, Set: 300}}},                                                                         // 3745 kafkaOffset
	{Rule: 268, Edges: []Edge{{Kind: Call, Target: 3749, Callee: 164}}},                                                                        // 3746 kafkaOffset
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3749, Set: 4}}},                                                                           // 3747 kafkaOffset
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 3744}, {Kind: Step, Target: 3747}}},                                                         // 3748 kafkaOffset
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 537}}},                                                                                      // 3749 kafkaOffset
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3751, Set: 140}}},                                                                         // 3750 natsSource
	{Rule: 269, Edges: []Edge{{Kind: Call, Target: 3752, Callee: 354}}},                                                                        // 3751 natsSource
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3753, Set: 333}}},                                                                         // 3752 natsSource
	{Rule: 269, Edges: []Edge{{Kind: Call, Target: 3754, Callee: 164}}},                                                                        // 3753 natsSource
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3755, Set: 334}}},                                                                         // 3754 natsSource
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3756, Set: 300}}},                                                                         // 3755 natsSource
	{Rule: 269, Edges: []Edge{{Kind: Call, Target: 3758, Callee: 164}}},                                                                        // 3756 natsSource
	{Rule: 269, Edges: []Edge{{Kind: Call, Target: 3759, Callee: 284}}},                                                                        // 3757 natsSource
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3757}, {Kind: Step, Target: 3759}}},                                                         // 3758 natsSource
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3762}}},                                                                                     // 3759 natsSource
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3761, Set: 60}}},                                                                          // 3760 natsSource
	{Rule: 269, Edges: []Edge{{Kind: Call, Target: 3763, Callee: 291}}},                                                                        // 3761 natsSource
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3760}, {Kind: Step, Target: 3763}}},                                                         // 3762 natsSource
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 539}}},                                                                                      // 3763 natsSource
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3765, Set: 108}}},                                                                         // 3764 endpointSource
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3768, Callee: 356}}},                                                                        // 3765 endpointSource
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3767, Set: 60}}},                                                                          // 3766 endpointSource
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3769, Callee: 272}}},                                                                        // 3767 endpointSource
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3766}, {Kind: Step, Target: 3769}}},                                                         // 3768 endpointSource
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 541}}},                                                                                      // 3769 endpointSource
	{Rule: 271, Edges: []Edge{{Kind: Accept, Target: 3771, Set: 108}}},                                                                         // 3770 pathSource
	{Rule: 271, Edges: []Edge{{Kind: Call, Target: 3774, Callee: 76}}},                                                                         // 3771 pathSource
	{Rule: 271, Edges: []Edge{{Kind: Accept, Target: 3773, Set: 32}}},                                                                          // 3772 pathSource
	{Rule: 271, Edges: []Edge{{Kind: Call, Target: 3775, Callee: 355}}},                                                                        // 3773 pathSource
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 3772}, {Kind: Step, Target: 3775}}},                                                         // 3774 pathSource
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 3777}}},                                                                                     // 3775 pathSource
	{Rule: 271, Edges: []Edge{{Kind: Call, Target: 3778, Callee: 73}}},                                                                         // 3776 pathSource
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 3776}, {Kind: Step, Target: 3778}}},                                                         // 3777 pathSource
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 3781}}},                                                                                     // 3778 pathSource
	{Rule: 271, Edges: []Edge{{Kind: Accept, Target: 3780, Set: 60}}},                                                                          // 3779 pathSource
	{Rule: 271, Edges: []Edge{{Kind: Call, Target: 3782, Callee: 272}}},                                                                        // 3780 pathSource
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 3779}, {Kind: Step, Target: 3782}}},                                                         // 3781 pathSource
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 543}}},                                                                                      // 3782 pathSource
	{Rule: 272, Edges: []Edge{{Kind: Call, Target: 3792, Callee: 291}}},                                                                        // 3783 endpointMode
	{Rule: 272, Edges: []Edge{{Kind: Accept, Target: 3786, Set: 281}}},                                                                         // 3784 endpointMode
	{Rule: 272, Edges: []Edge{{Kind: Call, Target: 3787, Callee: 195}}},                                                                        // 3785 endpointMode
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3785}, {Kind: Step, Target: 3787}}},                                                         // 3786 endpointMode
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3789}}},                                                                                     // 3787 endpointMode
	{Rule: 272, Edges: []Edge{{Kind: Call, Target: 3790, Callee: 193}}},                                                                        // 3788 endpointMode
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3788}, {Kind: Step, Target: 3790}}},                                                         // 3789 endpointMode
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3792}}},                                                                                     // 3790 endpointMode
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3783}, {Kind: Step, Target: 3784}}},                                                         // 3791 endpointMode
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 545}}},                                                                                      // 3792 endpointMode
	{Rule: 273, Edges: []Edge{{Kind: Accept, Target: 3794, Set: 109}}},                                                                         // 3793 httpSource
	{Rule: 273, Edges: []Edge{{Kind: Call, Target: 3795, Callee: 354}}},                                                                        // 3794 httpSource
	{Rule: 273, Edges: []Edge{{Kind: Accept, Target: 3796, Set: 335}}},                                                                         // 3795 httpSource
	{Rule: 273, Edges: []Edge{{Kind: Call, Target: 3797, Callee: 160}}},                                                                        // 3796 httpSource
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 547}}},                                                                                      // 3797 httpSource
	{Rule: 274, Edges: []Edge{{Kind: Accept, Target: 3799, Set: 143}}},                                                                         // 3798 prometheusSource
	{Rule: 274, Edges: []Edge{{Kind: Call, Target: 3800, Callee: 354}}},                                                                        // 3799 prometheusSource
	{Rule: 274, Edges: []Edge{{Kind: Accept, Target: 3801, Set: 336}}},                                                                         // 3800 prometheusSource
	{Rule: 274, Edges: []Edge{{Kind: Accept, Target: 3802, Set: 20}}},                                                                          // 3801 prometheusSource
	{Rule: 274, Edges: []Edge{{Kind: Accept, Target: 3803, Set: 335}}},                                                                         // 3802 prometheusSource
	{Rule: 274, Edges: []Edge{{Kind: Call, Target: 3804, Callee: 160}}},                                                                        // 3803 prometheusSource
	{Rule: 274, Edges: []Edge{{Kind: Step, Target: 549}}},                                                                                      // 3804 prometheusSource
	{Rule: 275, Edges: []Edge{{Kind: Accept, Target: 3806, Set: 141}}},                                                                         // 3805 pulsarSource
	{Rule: 275, Edges: []Edge{{Kind: Call, Target: 3807, Callee: 354}}},                                                                        // 3806 pulsarSource
	{Rule: 275, Edges: []Edge{{Kind: Accept, Target: 3808, Set: 329}}},                                                                         // 3807 pulsarSource
	{Rule: 275, Edges: []Edge{{Kind: Call, Target: 3809, Callee: 164}}},                                                                        // 3808 pulsarSource
	{Rule: 275, Edges: []Edge{{Kind: Accept, Target: 3810, Set: 168}}},                                                                         // 3809 pulsarSource
	{Rule: 275, Edges: []Edge{{Kind: Call, Target: 3812, Callee: 164}}},                                                                        // 3810 pulsarSource
	{Rule: 275, Edges: []Edge{{Kind: Call, Target: 3813, Callee: 284}}},                                                                        // 3811 pulsarSource
	{Rule: 275, Edges: []Edge{{Kind: Step, Target: 3811}, {Kind: Step, Target: 3813}}},                                                         // 3812 pulsarSource
	{Rule: 275, Edges: []Edge{{Kind: Step, Target: 3816}}},                                                                                     // 3813 pulsarSource
	{Rule: 275, Edges: []Edge{{Kind: Accept, Target: 3815, Set: 60}}},                                                                          // 3814 pulsarSource
	{Rule: 275, Edges: []Edge{{Kind: Call, Target: 3817, Callee: 285}}},                                                                        // 3815 pulsarSource
	{Rule: 275, Edges: []Edge{{Kind: Step, Target: 3814}, {Kind: Step, Target: 3817}}},                                                         // 3816 pulsarSource
	{Rule: 275, Edges: []Edge{{Kind: Step, Target: 551}}},                                                                                      // 3817 pulsarSource
	{Rule: 276, Edges: []Edge{{Kind: Accept, Target: 3819, Set: 144}}},                                                                         // 3818 rabbitmqSource
	{Rule: 276, Edges: []Edge{{Kind: Call, Target: 3820, Callee: 354}}},                                                                        // 3819 rabbitmqSource
	{Rule: 276, Edges: []Edge{{Kind: Accept, Target: 3821, Set: 334}}},                                                                         // 3820 rabbitmqSource
	{Rule: 276, Edges: []Edge{{Kind: Call, Target: 3823, Callee: 164}}},                                                                        // 3821 rabbitmqSource
	{Rule: 276, Edges: []Edge{{Kind: Call, Target: 3824, Callee: 284}}},                                                                        // 3822 rabbitmqSource
	{Rule: 276, Edges: []Edge{{Kind: Step, Target: 3822}, {Kind: Step, Target: 3824}}},                                                         // 3823 rabbitmqSource
	{Rule: 276, Edges: []Edge{{Kind: Step, Target: 3827}}},                                                                                     // 3824 rabbitmqSource
	{Rule: 276, Edges: []Edge{{Kind: Accept, Target: 3826, Set: 60}}},                                                                          // 3825 rabbitmqSource
	{Rule: 276, Edges: []Edge{{Kind: Call, Target: 3828, Callee: 289}}},                                                                        // 3826 rabbitmqSource
	{Rule: 276, Edges: []Edge{{Kind: Step, Target: 3825}, {Kind: Step, Target: 3828}}},                                                         // 3827 rabbitmqSource
	{Rule: 276, Edges: []Edge{{Kind: Step, Target: 553}}},                                                                                      // 3828 rabbitmqSource
	{Rule: 277, Edges: []Edge{{Kind: Accept, Target: 3830, Set: 148}}},                                                                         // 3829 sqsSource
	{Rule: 277, Edges: []Edge{{Kind: Call, Target: 3831, Callee: 354}}},                                                                        // 3830 sqsSource
	{Rule: 277, Edges: []Edge{{Kind: Accept, Target: 3832, Set: 334}}},                                                                         // 3831 sqsSource
	{Rule: 277, Edges: []Edge{{Kind: Call, Target: 3834, Callee: 164}}},                                                                        // 3832 sqsSource
	{Rule: 277, Edges: []Edge{{Kind: Call, Target: 3835, Callee: 284}}},                                                                        // 3833 sqsSource
	{Rule: 277, Edges: []Edge{{Kind: Step, Target: 3833}, {Kind: Step, Target: 3835}}},                                                         // 3834 sqsSource
	{Rule: 277, Edges: []Edge{{Kind: Step, Target: 3838}}},                                                                                     // 3835 sqsSource
	{Rule: 277, Edges: []Edge{{Kind: Accept, Target: 3837, Set: 60}}},                                                                          // 3836 sqsSource
	{Rule: 277, Edges: []Edge{{Kind: Call, Target: 3839, Callee: 289}}},                                                                        // 3837 sqsSource
	{Rule: 277, Edges: []Edge{{Kind: Step, Target: 3836}, {Kind: Step, Target: 3839}}},                                                         // 3838 sqsSource
	{Rule: 277, Edges: []Edge{{Kind: Step, Target: 555}}},                                                                                      // 3839 sqsSource
	{Rule: 278, Edges: []Edge{{Kind: Accept, Target: 3841, Set: 145}}},                                                                         // 3840 redisSource
	{Rule: 278, Edges: []Edge{{Kind: Accept, Target: 3842, Set: 337}}},                                                                         // 3841 redisSource
	{Rule: 278, Edges: []Edge{{Kind: Call, Target: 3843, Callee: 354}}},                                                                        // 3842 redisSource
	{Rule: 278, Edges: []Edge{{Kind: Accept, Target: 3844, Set: 338}}},                                                                         // 3843 redisSource
	{Rule: 278, Edges: []Edge{{Kind: Call, Target: 3847, Callee: 164}}},                                                                        // 3844 redisSource
	{Rule: 278, Edges: []Edge{{Kind: Accept, Target: 3846, Set: 60}}},                                                                          // 3845 redisSource
	{Rule: 278, Edges: []Edge{{Kind: Call, Target: 3848, Callee: 291}}},                                                                        // 3846 redisSource
	{Rule: 278, Edges: []Edge{{Kind: Step, Target: 3845}, {Kind: Step, Target: 3848}}},                                                         // 3847 redisSource
	{Rule: 278, Edges: []Edge{{Kind: Step, Target: 557}}},                                                                                      // 3848 redisSource
	{Rule: 279, Edges: []Edge{{Kind: Accept, Target: 3850, Set: 146}}},                                                                         // 3849 mqttSource
	{Rule: 279, Edges: []Edge{{Kind: Call, Target: 3851, Callee: 354}}},                                                                        // 3850 mqttSource
	{Rule: 279, Edges: []Edge{{Kind: Accept, Target: 3852, Set: 329}}},                                                                         // 3851 mqttSource
	{Rule: 279, Edges: []Edge{{Kind: Call, Target: 3854, Callee: 164}}},                                                                        // 3852 mqttSource
	{Rule: 279, Edges: []Edge{{Kind: Call, Target: 3855, Callee: 284}}},                                                                        // 3853 mqttSource
	{Rule: 279, Edges: []Edge{{Kind: Step, Target: 3853}, {Kind: Step, Target: 3855}}},                                                         // 3854 mqttSource
	{Rule: 279, Edges: []Edge{{Kind: Step, Target: 3876}}},                                                                                     // 3855 mqttSource
	{Rule: 279, Edges: []Edge{{Kind: Accept, Target: 3857, Set: 339}}},                                                                         // 3856 mqttSource
	{Rule: 279, Edges: []Edge{{Kind: Accept, Target: 3859, Set: 340}}},                                                                         // 3857 mqttSource
	{Rule: 279, Edges: []Edge{{Kind: Step, Target: 3856}, {Kind: Step, Target: 3859}}},                                                         // 3858 mqttSource
	{Rule: 279, Edges: []Edge{{Kind: Step, Target: 3862}}},                                                                                     // 3859 mqttSource
	{Rule: 279, Edges: []Edge{{Kind: Accept, Target: 3861, Set: 341}}},                                                                         // 3860 mqttSource
	{Rule: 279, Edges: []Edge{{Kind: Call, Target: 3863, Callee: 159}}},                                                                        // 3861 mqttSource
	{Rule: 279, Edges: []Edge{{Kind: Step, Target: 3860}, {Kind: Step, Target: 3863}}},                                                         // 3862 mqttSource
	{Rule: 279, Edges: []Edge{{Kind: Step, Target: 3866}}},                                                                                     // 3863 mqttSource
	{Rule: 279, Edges: []Edge{{Kind: Accept, Target: 3865, Set: 60}}},                                                                          // 3864 mqttSource
	{Rule: 279, Edges: []Edge{{Kind: Call, Target: 3867, Callee: 286}}},                                                                        // 3865 mqttSource
	{Rule: 279, Edges: []Edge{{Kind: Step, Target: 3864}, {Kind: Step, Target: 3867}}},                                                         // 3866 mqttSource
	{Rule: 279, Edges: []Edge{{Kind: Step, Target: 3877}}},                                                                                     // 3867 mqttSource
	{Rule: 279, Edges: []Edge{{Kind: Accept, Target: 3869, Set: 339}}},                                                                         // 3868 mqttSource
	{Rule: 279, Edges: []Edge{{Kind: Accept, Target: 3872, Set: 342}}},                                                                         // 3869 mqttSource
	{Rule: 279, Edges: []Edge{{Kind: Accept, Target: 3871, Set: 341}}},                                                                         // 3870 mqttSource
	{Rule: 279, Edges: []Edge{{Kind: Call, Target: 3873, Callee: 159}}},                                                                        // 3871 mqttSource
	{Rule: 279, Edges: []Edge{{Kind: Step, Target: 3870}, {Kind: Step, Target: 3873}}},                                                         // 3872 mqttSource
	{Rule: 279, Edges: []Edge{{Kind: Step, Target: 3874}}},                                                                                     // 3873 mqttSource
	{Rule: 279, Edges: []Edge{{Kind: Accept, Target: 3875, Set: 60}}},                                                                          // 3874 mqttSource
	{Rule: 279, Edges: []Edge{{Kind: Call, Target: 3877, Callee: 286}}},                                                                        // 3875 mqttSource
	{Rule: 279, Edges: []Edge{{Kind: Step, Target: 3858}, {Kind: Step, Target: 3868}}},                                                         // 3876 mqttSource
	{Rule: 279, Edges: []Edge{{Kind: Step, Target: 559}}},                                                                                      // 3877 mqttSource
	{Rule: 280, Edges: []Edge{{Kind: Accept, Target: 3879, Set: 147}}},                                                                         // 3878 zeromqSource
	{Rule: 280, Edges: []Edge{{Kind: Call, Target: 3882, Callee: 354}}},                                                                        // 3879 zeromqSource
	{Rule: 280, Edges: []Edge{{Kind: Accept, Target: 3881, Set: 60}}},                                                                          // 3880 zeromqSource
	{Rule: 280, Edges: []Edge{{Kind: Call, Target: 3883, Callee: 291}}},                                                                        // 3881 zeromqSource
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3880}, {Kind: Step, Target: 3883}}},                                                         // 3882 zeromqSource
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 561}}},                                                                                      // 3883 zeromqSource
	{Rule: 281, Edges: []Edge{{Kind: Accept, Target: 3885, Set: 110}}},                                                                         // 3884 websocketsSource
	{Rule: 281, Edges: []Edge{{Kind: Call, Target: 3888, Callee: 354}}},                                                                        // 3885 websocketsSource
	{Rule: 281, Edges: []Edge{{Kind: Accept, Target: 3887, Set: 60}}},                                                                          // 3886 websocketsSource
	{Rule: 281, Edges: []Edge{{Kind: Call, Target: 3889, Callee: 291}}},                                                                        // 3887 websocketsSource
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 3886}, {Kind: Step, Target: 3889}}},                                                         // 3888 websocketsSource
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 563}}},                                                                                      // 3889 websocketsSource
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 3891, Set: 74}}},                                                                          // 3890 syslogSource
	{Rule: 282, Edges: []Edge{{Kind: Call, Target: 3894, Callee: 354}}},                                                                        // 3891 syslogSource
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 3893, Set: 60}}},                                                                          // 3892 syslogSource
	{Rule: 282, Edges: []Edge{{Kind: Call, Target: 3895, Callee: 291}}},                                                                        // 3893 syslogSource
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 3892}, {Kind: Step, Target: 3895}}},                                                         // 3894 syslogSource
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 565}}},                                                                                      // 3895 syslogSource
	{Rule: 283, Edges: []Edge{{Kind: Accept, Target: 3897, Set: 106}}},                                                                         // 3896 clientSource
	{Rule: 283, Edges: []Edge{{Kind: Accept, Target: 3898, Set: 39}}},                                                                          // 3897 clientSource
	{Rule: 283, Edges: []Edge{{Kind: Call, Target: 3901, Callee: 348}}},                                                                        // 3898 clientSource
	{Rule: 283, Edges: []Edge{{Kind: Accept, Target: 3900, Set: 60}}},                                                                          // 3899 clientSource
	{Rule: 283, Edges: []Edge{{Kind: Call, Target: 3902, Callee: 315}}},                                                                        // 3900 clientSource
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 3899}, {Kind: Step, Target: 3902}}},                                                         // 3901 clientSource
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 567}}},                                                                                      // 3902 clientSource
	{Rule: 284, Edges: []Edge{{Kind: Accept, Target: 3904, Set: 129}}},                                                                         // 3903 instances
	{Rule: 284, Edges: []Edge{{Kind: Call, Target: 3905, Callee: 158}}},                                                                        // 3904 instances
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 569}}},                                                                                      // 3905 instances
	{Rule: 285, Edges: []Edge{{Kind: Call, Target: 3910, Callee: 287}}},                                                                        // 3906 logMode
	{Rule: 285, Edges: []Edge{{Kind: Call, Target: 3910, Callee: 289}}},                                                                        // 3907 logMode
	{Rule: 285, Edges: []Edge{{Kind: Call, Target: 3910, Callee: 290}}},                                                                        // 3908 logMode
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 3906}, {Kind: Step, Target: 3907}, {Kind: Step, Target: 3908}}},                             // 3909 logMode
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 571}}},                                                                                      // 3910 logMode
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 3914, Callee: 285}}},                                                                        // 3911 mqttMode
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 3914, Callee: 291}}},                                                                        // 3912 mqttMode
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 3911}, {Kind: Step, Target: 3912}}},                                                         // 3913 mqttMode
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 573}}},                                                                                      // 3914 mqttMode
	{Rule: 287, Edges: []Edge{{Kind: Accept, Target: 3917, Set: 281}}},                                                                         // 3915 ackParallel
	{Rule: 287, Edges: []Edge{{Kind: Call, Target: 3918, Callee: 195}}},                                                                        // 3916 ackParallel
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 3916}, {Kind: Step, Target: 3918}}},                                                         // 3917 ackParallel
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 3920}}},                                                                                     // 3918 ackParallel
	{Rule: 287, Edges: []Edge{{Kind: Call, Target: 3921, Callee: 288}}},                                                                        // 3919 ackParallel
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 3919}, {Kind: Step, Target: 3921}}},                                                         // 3920 ackParallel
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 3923}}},                                                                                     // 3921 ackParallel
	{Rule: 287, Edges: []Edge{{Kind: Call, Target: 3924, Callee: 193}}},                                                                        // 3922 ackParallel
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 3922}, {Kind: Step, Target: 3924}}},                                                         // 3923 ackParallel
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 3926}}},                                                                                     // 3924 ackParallel
	{Rule: 287, Edges: []Edge{{Kind: Call, Target: 3927, Callee: 192}}},                                                                        // 3925 ackParallel
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 3925}, {Kind: Step, Target: 3927}}},                                                         // 3926 ackParallel
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 575}}},                                                                                      // 3927 ackParallel
	{Rule: 288, Edges: []Edge{{Kind: Accept, Target: 3929, Set: 170}}},                                                                         // 3928 batchTimeout
	{Rule: 288, Edges: []Edge{{Kind: Accept, Target: 3930, Set: 118}}},                                                                         // 3929 batchTimeout
	{Rule: 288, Edges: []Edge{{Kind: Call, Target: 3931, Callee: 160}}},                                                                        // 3930 batchTimeout
	{Rule: 288, Edges: []Edge{{Kind: Step, Target: 577}}},                                                                                      // 3931 batchTimeout
	{Rule: 289, Edges: []Edge{{Kind: Accept, Target: 3933, Set: 281}}},                                                                         // 3932 ackSequential
	{Rule: 289, Edges: []Edge{{Kind: Accept, Target: 3935, Set: 282}}},                                                                         // 3933 ackSequential
	{Rule: 289, Edges: []Edge{{Kind: Call, Target: 3936, Callee: 193}}},                                                                        // 3934 ackSequential
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 3934}, {Kind: Step, Target: 3936}}},                                                         // 3935 ackSequential
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 3938}}},                                                                                     // 3936 ackSequential
	{Rule: 289, Edges: []Edge{{Kind: Call, Target: 3939, Callee: 192}}},                                                                        // 3937 ackSequential
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 3937}, {Kind: Step, Target: 3939}}},                                                         // 3938 ackSequential
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 579}}},                                                                                      // 3939 ackSequential
	{Rule: 290, Edges: []Edge{{Kind: Accept, Target: 3941, Set: 343}}},                                                                         // 3940 noAckParallel
	{Rule: 290, Edges: []Edge{{Kind: Accept, Target: 3942, Set: 283}}},                                                                         // 3941 noAckParallel
	{Rule: 290, Edges: []Edge{{Kind: Step, Target: 581}}},                                                                                      // 3942 noAckParallel
	{Rule: 291, Edges: []Edge{{Kind: Accept, Target: 3944, Set: 343}}},                                                                         // 3943 noAckSequential
	{Rule: 291, Edges: []Edge{{Kind: Accept, Target: 3945, Set: 282}}},                                                                         // 3944 noAckSequential
	{Rule: 291, Edges: []Edge{{Kind: Step, Target: 583}}},                                                                                      // 3945 noAckSequential
	{Rule: 292, Edges: []Edge{{Kind: Accept, Target: 3947, Set: 32}}},                                                                          // 3946 quiesce
	{Rule: 292, Edges: []Edge{{Kind: Accept, Target: 3948, Set: 344}}},                                                                         // 3947 quiesce
	{Rule: 292, Edges: []Edge{{Kind: Call, Target: 3949, Callee: 293}}},                                                                        // 3948 quiesce
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 585}}},                                                                                      // 3949 quiesce
	{Rule: 293, Edges: []Edge{{Kind: Accept, Target: 3967, Set: 345}}},                                                                         // 3950 quiesceMode
	{Rule: 293, Edges: []Edge{{Kind: Accept, Target: 3952, Set: 346}}},                                                                         // 3951 quiesceMode
	{Rule: 293, Edges: []Edge{{Kind: Accept, Target: 3953, Set: 85}}},                                                                          // 3952 quiesceMode
	{Rule: 293, Edges: []Edge{{Kind: Accept, Target: 3954, Set: 263}}},                                                                         // 3953 quiesceMode
	{Rule: 293, Edges: []Edge{{Kind: Call, Target: 3959, Callee: 162}}},                                                                        // 3954 quiesceMode
	{Rule: 293, Edges: []Edge{{Kind: Accept, Target: 3956, Set: 32}}},                                                                          // 3955 quiesceMode
	{Rule: 293, Edges: []Edge{{Kind: Accept, Target: 3957, Set: 347}}},                                                                         // 3956 quiesceMode
	{Rule: 293, Edges: []Edge{{Kind: Accept, Target: 3958, Set: 52}}},                                                                          // 3957 quiesceMode
	{Rule: 293, Edges: []Edge{{Kind: Accept, Target: 3960, Set: 348}}},                                                                         // 3958 quiesceMode
	{Rule: 293, Edges: []Edge{{Kind: Step, Target: 3955}, {Kind: Step, Target: 3960}}},                                                         // 3959 quiesceMode
	{Rule: 293, Edges: []Edge{{Kind: Step, Target: 3967}}},                                                                                     // 3960 quiesceMode
	{Rule: 293, Edges: []Edge{{Kind: Accept, Target: 3967, Set: 52}}},                                                                          // 3961 quiesceMode
	{Rule: 293, Edges: []Edge{{Kind: Accept, Target: 3963, Set: 349}}},                                                                         // 3962 quiesceMode
	{Rule: 293, Edges: []Edge{{Kind: Accept, Target: 3964, Set: 279}}},                                                                         // 3963 quiesceMode
	{Rule: 293, Edges: []Edge{{Kind: Accept, Target: 3965, Set: 350}}},                                                                         // 3964 quiesceMode
	{Rule: 293, Edges: []Edge{{Kind: Call, Target: 3967, Callee: 160}}},                                                                        // 3965 quiesceMode
	{Rule: 293, Edges: []Edge{{Kind: Step, Target: 3950}, {Kind: Step, Target: 3951}, {Kind: Step, Target: 3961}, {Kind: Step, Target: 3962}}}, // 3966 quiesceMode
	{Rule: 293, Edges: []Edge{{Kind: Step, Target: 587}}},                                                                                      // 3967 quiesceMode
	{Rule: 294, Edges: []Edge{{Kind: Accept, Target: 3969, Set: 351}}},                                                                         // 3968 ingestorEntity
	{Rule: 294, Edges: []Edge{{Kind: Accept, Target: 3988, Set: 329}}},                                                                         // 3969 ingestorEntity
	{Rule: 294, Edges: []Edge{{Kind: Accept, Target: 3971, Set: 352}}},                                                                         // 3970 ingestorEntity
	{Rule: 294, Edges: []Edge{{Kind: Accept, Target: 3988, Set: 334}}},                                                                         // 3971 ingestorEntity
	{Rule: 294, Edges: []Edge{{Kind: Accept, Target: 3973, Set: 145}}},                                                                         // 3972 ingestorEntity
	{Rule: 294, Edges: []Edge{{Kind: Accept, Target: 3988, Set: 338}}},                                                                         // 3973 ingestorEntity
	{Rule: 294, Edges: []Edge{{Kind: Accept, Target: 3975, Set: 140}}},                                                                         // 3974 ingestorEntity
	{Rule: 294, Edges: []Edge{{Kind: Accept, Target: 3988, Set: 333}}},                                                                         // 3975 ingestorEntity
	{Rule: 294, Edges: []Edge{{Kind: Accept, Target: 3977, Set: 143}}},                                                                         // 3976 ingestorEntity
	{Rule: 294, Edges: []Edge{{Kind: Accept, Target: 3988, Set: 336}}},                                                                         // 3977 ingestorEntity
	{Rule: 294, Edges: []Edge{{Kind: Accept, Target: 3979, Set: 147}}},                                                                         // 3978 ingestorEntity
	{Rule: 294, Edges: []Edge{{Kind: Accept, Target: 3988, Set: 353}}},                                                                         // 3979 ingestorEntity
	{Rule: 294, Edges: []Edge{{Kind: Accept, Target: 3981, Set: 109}}},                                                                         // 3980 ingestorEntity
	{Rule: 294, Edges: []Edge{{Kind: Accept, Target: 3988, Set: 354}}},                                                                         // 3981 ingestorEntity
	{Rule: 294, Edges: []Edge{{Kind: Accept, Target: 3983, Set: 110}}},                                                                         // 3982 ingestorEntity
	{Rule: 294, Edges: []Edge{{Kind: Accept, Target: 3988, Set: 355}}},                                                                         // 3983 ingestorEntity
	{Rule: 294, Edges: []Edge{{Kind: Accept, Target: 3985, Set: 74}}},                                                                          // 3984 ingestorEntity
	{Rule: 294, Edges: []Edge{{Kind: Accept, Target: 3988, Set: 356}}},                                                                         // 3985 ingestorEntity
	{Rule: 294, Edges: []Edge{{Kind: Accept, Target: 3988, Set: 106}}},                                                                         // 3986 ingestorEntity
	{Rule: 294, Edges: []Edge{{Kind: Step, Target: 3968}, {Kind: Step, Target: 3970}, {Kind: Step, Target: 3972}, {Kind: Step, Target: 3974}, {Kind: Step, Target: 3976}, {Kind: Step, Target: 3978}, {Kind: Step, Target: 3980}, {Kind: Step, Target: 3982}, {Kind: Step, Target: 3984}, {Kind: Step, Target: 3986}}}, // 3987 ingestorEntity
	{Rule: 294, Edges: []Edge{{Kind: Step, Target: 589}}},                                                          // 3988 ingestorEntity
	{Rule: 295, Edges: []Edge{{Kind: Call, Target: 3991, Callee: 294}}},                                            // 3989 alterIngestor
	{Rule: 295, Edges: []Edge{{Kind: Step, Target: 3989}, {Kind: Step, Target: 3991}}},                             // 3990 alterIngestor
	{Rule: 295, Edges: []Edge{{Kind: Step, Target: 3992}}},                                                         // 3991 alterIngestor
	{Rule: 295, Edges: []Edge{{Kind: Accept, Target: 3993, Set: 173}}},                                             // 3992 alterIngestor
	{Rule: 295, Edges: []Edge{{Kind: Call, Target: 3994, Callee: 360}}},                                            // 3993 alterIngestor
	{Rule: 295, Edges: []Edge{{Kind: Call, Target: 3999, Callee: 296}}},                                            // 3994 alterIngestor
	{Rule: 295, Edges: []Edge{{Kind: Accept, Target: 3996, Set: 41}}},                                              // 3995 alterIngestor
	{Rule: 295, Edges: []Edge{{Kind: Call, Target: 3998, Callee: 296}}},                                            // 3996 alterIngestor
	{Rule: 295, Edges: []Edge{{Kind: Step, Target: 3995}}},                                                         // 3997 alterIngestor
	{Rule: 295, Edges: []Edge{{Kind: Step, Target: 4001}}},                                                         // 3998 alterIngestor
	{Rule: 295, Edges: []Edge{{Kind: Step, Target: 3997}, {Kind: Step, Target: 4000}}},                             // 3999 alterIngestor
	{Rule: 295, Edges: []Edge{{Kind: Step, Target: 591}}},                                                          // 4000 alterIngestor
	{Rule: 295, Edges: []Edge{{Kind: Step, Target: 3999}}},                                                         // 4001 alterIngestor
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 4003, Set: 16}}},                                              // 4002 ingestorOperation
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 4006, Set: 30}}},                                              // 4003 ingestorOperation
	{Rule: 296, Edges: []Edge{{Kind: Call, Target: 4007, Callee: 265}}},                                            // 4004 ingestorOperation
	{Rule: 296, Edges: []Edge{{Kind: Call, Target: 4007, Callee: 283}}},                                            // 4005 ingestorOperation
	{Rule: 296, Edges: []Edge{{Kind: Step, Target: 4004}, {Kind: Step, Target: 4005}}},                             // 4006 ingestorOperation
	{Rule: 296, Edges: []Edge{{Kind: Step, Target: 4041}}},                                                         // 4007 ingestorOperation
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 4009, Set: 16}}},                                              // 4008 ingestorOperation
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 4010, Set: 326}}},                                             // 4009 ingestorOperation
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 4011, Set: 72}}},                                              // 4010 ingestorOperation
	{Rule: 296, Edges: []Edge{{Kind: Call, Target: 4041, Callee: 352}}},                                            // 4011 ingestorOperation
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 4013, Set: 16}}},                                              // 4012 ingestorOperation
	{Rule: 296, Edges: []Edge{{Kind: Call, Target: 4041, Callee: 264}}},                                            // 4013 ingestorOperation
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 4015, Set: 52}}},                                              // 4014 ingestorOperation
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 4041, Set: 138}}},                                             // 4015 ingestorOperation
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 4017, Set: 16}}},                                              // 4016 ingestorOperation
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 4018, Set: 264}}},                                             // 4017 ingestorOperation
	{Rule: 296, Edges: []Edge{{Kind: Call, Target: 4041, Callee: 178}}},                                            // 4018 ingestorOperation
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 4020, Set: 52}}},                                              // 4019 ingestorOperation
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 4021, Set: 264}}},                                             // 4020 ingestorOperation
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 4041, Set: 193}}},                                             // 4021 ingestorOperation
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 4023, Set: 290}}},                                             // 4022 ingestorOperation
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 4024, Set: 291}}},                                             // 4023 ingestorOperation
	{Rule: 296, Edges: []Edge{{Kind: Call, Target: 4041, Callee: 208}}},                                            // 4024 ingestorOperation
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 4026, Set: 52}}},                                              // 4025 ingestorOperation
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 4027, Set: 291}}},                                             // 4026 ingestorOperation
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 4028, Set: 28}}},                                              // 4027 ingestorOperation
	{Rule: 296, Edges: []Edge{{Kind: Call, Target: 4041, Callee: 359}}},                                            // 4028 ingestorOperation
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 4030, Set: 16}}},                                              // 4029 ingestorOperation
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 4031, Set: 287}}},                                             // 4030 ingestorOperation
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 4035, Set: 284}}},                                             // 4031 ingestorOperation
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 4036, Set: 285}}},                                             // 4032 ingestorOperation
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 4036, Set: 286}}},                                             // 4033 ingestorOperation
	{Rule: 296, Edges: []Edge{{Kind: Call, Target: 4036, Callee: 259}}},                                            // 4034 ingestorOperation
	{Rule: 296, Edges: []Edge{{Kind: Step, Target: 4032}, {Kind: Step, Target: 4033}, {Kind: Step, Target: 4034}}}, // 4035 ingestorOperation
	{Rule: 296, Edges: []Edge{{Kind: Step, Target: 4041}}},                                                         // 4036 ingestorOperation
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 4038, Set: 16}}},                                              // 4037 ingestorOperation
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 4039, Set: 344}}},                                             // 4038 ingestorOperation
	{Rule: 296, Edges: []Edge{{Kind: Call, Target: 4041, Callee: 293}}},                                            // 4039 ingestorOperation
	{Rule: 296, Edges: []Edge{{Kind: Step, Target: 4002}, {Kind: Step, Target: 4008}, {Kind: Step, Target: 4012}, {Kind: Step, Target: 4014}, {Kind: Step, Target: 4016}, {Kind: Step, Target: 4019}, {Kind: Step, Target: 4022}, {Kind: Step, Target: 4025}, {Kind: Step, Target: 4029}, {Kind: Step, Target: 4037}}}, // 4040 ingestorOperation
	{Rule: 296, Edges: []Edge{{Kind: Step, Target: 593}}},                                                                                      // 4041 ingestorOperation
	{Rule: 297, Edges: []Edge{{Kind: Accept, Target: 4043, Set: 177}}},                                                                         // 4042 createEmitter
	{Rule: 297, Edges: []Edge{{Kind: Call, Target: 4044, Callee: 344}}},                                                                        // 4043 createEmitter
	{Rule: 297, Edges: []Edge{{Kind: Accept, Target: 4045, Set: 30}}},                                                                          // 4044 createEmitter
	{Rule: 297, Edges: []Edge{{Kind: Call, Target: 4049, Callee: 174}}},                                                                        // 4045 createEmitter
	{Rule: 297, Edges: []Edge{{Kind: Call, Target: 4048, Callee: 180}}},                                                                        // 4046 createEmitter
	{Rule: 297, Edges: []Edge{{Kind: Step, Target: 4046}}},                                                                                     // 4047 createEmitter
	{Rule: 297, Edges: []Edge{{Kind: Step, Target: 4051}}},                                                                                     // 4048 createEmitter
	{Rule: 297, Edges: []Edge{{Kind: Step, Target: 4047}, {Kind: Step, Target: 4050}}},                                                         // 4049 createEmitter
	{Rule: 297, Edges: []Edge{{Kind: Step, Target: 4052}}},                                                                                     // 4050 createEmitter
	{Rule: 297, Edges: []Edge{{Kind: Step, Target: 4049}}},                                                                                     // 4051 createEmitter
	{Rule: 297, Edges: []Edge{{Kind: Accept, Target: 4053, Set: 28}}},                                                                          // 4052 createEmitter
	{Rule: 297, Edges: []Edge{{Kind: Call, Target: 4055, Callee: 298}}},                                                                        // 4053 createEmitter
	{Rule: 297, Edges: []Edge{{Kind: Call, Target: 4056, Callee: 191}}},                                                                        // 4054 createEmitter
	{Rule: 297, Edges: []Edge{{Kind: Step, Target: 4054}, {Kind: Step, Target: 4056}}},                                                         // 4055 createEmitter
	{Rule: 297, Edges: []Edge{{Kind: Step, Target: 4058}}},                                                                                     // 4056 createEmitter
	{Rule: 297, Edges: []Edge{{Kind: Call, Target: 4059, Callee: 196}}},                                                                        // 4057 createEmitter
	{Rule: 297, Edges: []Edge{{Kind: Step, Target: 4057}, {Kind: Step, Target: 4059}}},                                                         // 4058 createEmitter
	{Rule: 297, Edges: []Edge{{Kind: Step, Target: 4061}}},                                                                                     // 4059 createEmitter
	{Rule: 297, Edges: []Edge{{Kind: Call, Target: 4062, Callee: 198}}},                                                                        // 4060 createEmitter
	{Rule: 297, Edges: []Edge{{Kind: Step, Target: 4060}, {Kind: Step, Target: 4062}}},                                                         // 4061 createEmitter
	{Rule: 297, Edges: []Edge{{Kind: Step, Target: 595}}},                                                                                      // 4062 createEmitter
	{Rule: 298, Edges: []Edge{{Kind: Call, Target: 4064, Callee: 300}}},                                                                        // 4063 emitTarget
	{Rule: 298, Edges: []Edge{{Kind: Call, Target: 4065, Callee: 299}}},                                                                        // 4064 emitTarget
	{Rule: 298, Edges: []Edge{{Kind: Call, Target: 4066, Callee: 183}}},                                                                        // 4065 emitTarget
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 4090}}},                                                                                     // 4066 emitTarget
	{Rule: 298, Edges: []Edge{{Kind: Call, Target: 4070, Callee: 319}}},                                                                        // 4067 emitTarget
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 4069, Set: 60}}},                                                                          // 4068 emitTarget
	{Rule: 298, Edges: []Edge{{Kind: Call, Target: 4071, Callee: 333}}},                                                                        // 4069 emitTarget
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 4068}, {Kind: Step, Target: 4071}}},                                                         // 4070 emitTarget
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 4073}}},                                                                                     // 4071 emitTarget
	{Rule: 298, Edges: []Edge{{Kind: Call, Target: 4074, Callee: 178}}},                                                                        // 4072 emitTarget
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 4072}, {Kind: Step, Target: 4074}}},                                                         // 4073 emitTarget
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 4090}}},                                                                                     // 4074 emitTarget
	{Rule: 298, Edges: []Edge{{Kind: Call, Target: 4079, Callee: 331}}},                                                                        // 4075 emitTarget
	{Rule: 298, Edges: []Edge{{Kind: Call, Target: 4080, Callee: 299}}},                                                                        // 4076 emitTarget
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 4078, Set: 77}}},                                                                          // 4077 emitTarget
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 4080, Set: 357}}},                                                                         // 4078 emitTarget
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 4076}, {Kind: Step, Target: 4077}}},                                                         // 4079 emitTarget
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 4081}}},                                                                                     // 4080 emitTarget
	{Rule: 298, Edges: []Edge{{Kind: Call, Target: 4083, Callee: 183}}},                                                                        // 4081 emitTarget
	{Rule: 298, Edges: []Edge{{Kind: Call, Target: 4084, Callee: 335}}},                                                                        // 4082 emitTarget
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 4082}, {Kind: Step, Target: 4084}}},                                                         // 4083 emitTarget
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 4090}}},                                                                                     // 4084 emitTarget
	{Rule: 298, Edges: []Edge{{Kind: Call, Target: 4086, Callee: 334}}},                                                                        // 4085 emitTarget
	{Rule: 298, Edges: []Edge{{Kind: Call, Target: 4087, Callee: 183}}},                                                                        // 4086 emitTarget
	{Rule: 298, Edges: []Edge{{Kind: Call, Target: 4088, Callee: 335}}},                                                                        // 4087 emitTarget
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 4090}}},                                                                                     // 4088 emitTarget
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 4063}, {Kind: Step, Target: 4067}, {Kind: Step, Target: 4075}, {Kind: Step, Target: 4085}}}, // 4089 emitTarget
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 597}}},                                                                                      // 4090 emitTarget
	{Rule: 299, Edges: []Edge{{Kind: Accept, Target: 4095, Set: 87}}},                                                                          // 4091 emitEncoding
	{Rule: 299, Edges: []Edge{{Kind: Accept, Target: 4093, Set: 72}}},                                                                          // 4092 emitEncoding
	{Rule: 299, Edges: []Edge{{Kind: Call, Target: 4096, Callee: 352}}},                                                                        // 4093 emitEncoding
	{Rule: 299, Edges: []Edge{{Kind: Accept, Target: 4096, Set: 67}}},                                                                          // 4094 emitEncoding
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 4092}, {Kind: Step, Target: 4094}}},                                                         // 4095 emitEncoding
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 599}}},                                                                                      // 4096 emitEncoding
	{Rule: 300, Edges: []Edge{{Kind: Call, Target: 4108, Callee: 301}}},                                                                        // 4097 codecSink
	{Rule: 300, Edges: []Edge{{Kind: Call, Target: 4108, Callee: 302}}},                                                                        // 4098 codecSink
	{Rule: 300, Edges: []Edge{{Kind: Call, Target: 4108, Callee: 303}}},                                                                        // 4099 codecSink
	{Rule: 300, Edges: []Edge{{Kind: Call, Target: 4108, Callee: 304}}},                                                                        // 4100 codecSink
	{Rule: 300, Edges: []Edge{{Kind: Call, Target: 4108, Callee: 305}}},                                                                        // 4101 codecSink
	{Rule: 300, Edges: []Edge{{Kind: Call, Target: 4108, Callee: 306}}},                                                                        // 4102 codecSink
	{Rule: 300, Edges: []Edge{{Kind: Call, Target: 4108, Callee: 307}}},                                                                        // 4103 codecSink
	{Rule: 300, Edges: []Edge{{Kind: Call, Target: 4108, Callee: 308}}},                                                                        // 4104 codecSink
	{Rule: 300, Edges: []Edge{{Kind: Call, Target: 4108, Callee: 312}}},                                                                        // 4105 codecSink
	{Rule: 300, Edges: []Edge{{Kind: Call, Target: 4108, Callee: 313}}},                                                                        // 4106 codecSink
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 4097}, {Kind: Step, Target: 4098}, {Kind: Step, Target: 4099}, {Kind: Step, Target: 4100}, {Kind: Step, Target: 4101}, {Kind: Step, Target: 4102}, {Kind: Step, Target: 4103}, {Kind: Step, Target: 4104}, {Kind: Step, Target: 4105}, {Kind: Step, Target: 4106}}}, // 4107 codecSink
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 601}}},                                                          // 4108 codecSink
	{Rule: 301, Edges: []Edge{{Kind: Accept, Target: 4110, Set: 139}}},                                             // 4109 kafkaSink
	{Rule: 301, Edges: []Edge{{Kind: Call, Target: 4111, Callee: 354}}},                                            // 4110 kafkaSink
	{Rule: 301, Edges: []Edge{{Kind: Accept, Target: 4112, Set: 329}}},                                             // 4111 kafkaSink
	{Rule: 301, Edges: []Edge{{Kind: Call, Target: 4115, Callee: 164}}},                                            // 4112 kafkaSink
	{Rule: 301, Edges: []Edge{{Kind: Accept, Target: 4114, Set: 60}}},                                              // 4113 kafkaSink
	{Rule: 301, Edges: []Edge{{Kind: Call, Target: 4116, Callee: 316}}},                                            // 4114 kafkaSink
	{Rule: 301, Edges: []Edge{{Kind: Step, Target: 4113}, {Kind: Step, Target: 4116}}},                             // 4115 kafkaSink
	{Rule: 301, Edges: []Edge{{Kind: Step, Target: 603}}},                                                          // 4116 kafkaSink
	{Rule: 302, Edges: []Edge{{Kind: Accept, Target: 4118, Set: 140}}},                                             // 4117 natsSink
	{Rule: 302, Edges: []Edge{{Kind: Call, Target: 4119, Callee: 354}}},                                            // 4118 natsSink
	{Rule: 302, Edges: []Edge{{Kind: Accept, Target: 4120, Set: 333}}},                                             // 4119 natsSink
	{Rule: 302, Edges: []Edge{{Kind: Call, Target: 4121, Callee: 164}}},                                            // 4120 natsSink
	{Rule: 302, Edges: []Edge{{Kind: Accept, Target: 4122, Set: 60}}},                                              // 4121 natsSink
	{Rule: 302, Edges: []Edge{{Kind: Call, Target: 4123, Callee: 318}}},                                            // 4122 natsSink
	{Rule: 302, Edges: []Edge{{Kind: Step, Target: 605}}},                                                          // 4123 natsSink
	{Rule: 303, Edges: []Edge{{Kind: Accept, Target: 4125, Set: 141}}},                                             // 4124 pulsarSink
	{Rule: 303, Edges: []Edge{{Kind: Call, Target: 4126, Callee: 354}}},                                            // 4125 pulsarSink
	{Rule: 303, Edges: []Edge{{Kind: Accept, Target: 4127, Set: 329}}},                                             // 4126 pulsarSink
	{Rule: 303, Edges: []Edge{{Kind: Call, Target: 4130, Callee: 164}}},                                            // 4127 pulsarSink
	{Rule: 303, Edges: []Edge{{Kind: Accept, Target: 4129, Set: 60}}},                                              // 4128 pulsarSink
	{Rule: 303, Edges: []Edge{{Kind: Call, Target: 4131, Callee: 316}}},                                            // 4129 pulsarSink
	{Rule: 303, Edges: []Edge{{Kind: Step, Target: 4128}, {Kind: Step, Target: 4131}}},                             // 4130 pulsarSink
	{Rule: 303, Edges: []Edge{{Kind: Step, Target: 607}}},                                                          // 4131 pulsarSink
	{Rule: 304, Edges: []Edge{{Kind: Accept, Target: 4133, Set: 144}}},                                             // 4132 rabbitmqSink
	{Rule: 304, Edges: []Edge{{Kind: Call, Target: 4134, Callee: 354}}},                                            // 4133 rabbitmqSink
	{Rule: 304, Edges: []Edge{{Kind: Accept, Target: 4135, Set: 334}}},                                             // 4134 rabbitmqSink
	{Rule: 304, Edges: []Edge{{Kind: Call, Target: 4138, Callee: 164}}},                                            // 4135 rabbitmqSink
	{Rule: 304, Edges: []Edge{{Kind: Accept, Target: 4137, Set: 60}}},                                              // 4136 rabbitmqSink
	{Rule: 304, Edges: []Edge{{Kind: Call, Target: 4139, Callee: 316}}},                                            // 4137 rabbitmqSink
	{Rule: 304, Edges: []Edge{{Kind: Step, Target: 4136}, {Kind: Step, Target: 4139}}},                             // 4138 rabbitmqSink
	{Rule: 304, Edges: []Edge{{Kind: Step, Target: 609}}},                                                          // 4139 rabbitmqSink
	{Rule: 305, Edges: []Edge{{Kind: Accept, Target: 4141, Set: 145}}},                                             // 4140 redisSink
	{Rule: 305, Edges: []Edge{{Kind: Accept, Target: 4142, Set: 337}}},                                             // 4141 redisSink
	{Rule: 305, Edges: []Edge{{Kind: Call, Target: 4143, Callee: 354}}},                                            // 4142 redisSink
	{Rule: 305, Edges: []Edge{{Kind: Accept, Target: 4144, Set: 338}}},                                             // 4143 redisSink
	{Rule: 305, Edges: []Edge{{Kind: Call, Target: 4147, Callee: 164}}},                                            // 4144 redisSink
	{Rule: 305, Edges: []Edge{{Kind: Accept, Target: 4146, Set: 60}}},                                              // 4145 redisSink
	{Rule: 305, Edges: []Edge{{Kind: Call, Target: 4148, Callee: 314}}},                                            // 4146 redisSink
	{Rule: 305, Edges: []Edge{{Kind: Step, Target: 4145}, {Kind: Step, Target: 4148}}},                             // 4147 redisSink
	{Rule: 305, Edges: []Edge{{Kind: Step, Target: 611}}},                                                          // 4148 redisSink
	{Rule: 306, Edges: []Edge{{Kind: Accept, Target: 4150, Set: 146}}},                                             // 4149 mqttSink
	{Rule: 306, Edges: []Edge{{Kind: Call, Target: 4151, Callee: 354}}},                                            // 4150 mqttSink
	{Rule: 306, Edges: []Edge{{Kind: Accept, Target: 4152, Set: 329}}},                                             // 4151 mqttSink
	{Rule: 306, Edges: []Edge{{Kind: Call, Target: 4155, Callee: 164}}},                                            // 4152 mqttSink
	{Rule: 306, Edges: []Edge{{Kind: Accept, Target: 4154, Set: 60}}},                                              // 4153 mqttSink
	{Rule: 306, Edges: []Edge{{Kind: Call, Target: 4156, Callee: 317}}},                                            // 4154 mqttSink
	{Rule: 306, Edges: []Edge{{Kind: Step, Target: 4153}, {Kind: Step, Target: 4156}}},                             // 4155 mqttSink
	{Rule: 306, Edges: []Edge{{Kind: Step, Target: 613}}},                                                          // 4156 mqttSink
	{Rule: 307, Edges: []Edge{{Kind: Accept, Target: 4158, Set: 147}}},                                             // 4157 zeromqSink
	{Rule: 307, Edges: []Edge{{Kind: Call, Target: 4161, Callee: 354}}},                                            // 4158 zeromqSink
	{Rule: 307, Edges: []Edge{{Kind: Accept, Target: 4160, Set: 60}}},                                              // 4159 zeromqSink
	{Rule: 307, Edges: []Edge{{Kind: Call, Target: 4162, Callee: 314}}},                                            // 4160 zeromqSink
	{Rule: 307, Edges: []Edge{{Kind: Step, Target: 4159}, {Kind: Step, Target: 4162}}},                             // 4161 zeromqSink
	{Rule: 307, Edges: []Edge{{Kind: Step, Target: 615}}},                                                          // 4162 zeromqSink
	{Rule: 308, Edges: []Edge{{Kind: Accept, Target: 4164, Set: 148}}},                                             // 4163 sqsSink
	{Rule: 308, Edges: []Edge{{Kind: Call, Target: 4165, Callee: 354}}},                                            // 4164 sqsSink
	{Rule: 308, Edges: []Edge{{Kind: Accept, Target: 4166, Set: 334}}},                                             // 4165 sqsSink
	{Rule: 308, Edges: []Edge{{Kind: Call, Target: 4168, Callee: 311}}},                                            // 4166 sqsSink
	{Rule: 308, Edges: []Edge{{Kind: Call, Target: 4169, Callee: 309}}},                                            // 4167 sqsSink
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 4167}, {Kind: Step, Target: 4169}}},                             // 4168 sqsSink
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 4170}}},                                                         // 4169 sqsSink
	{Rule: 308, Edges: []Edge{{Kind: Accept, Target: 4171, Set: 60}}},                                              // 4170 sqsSink
	{Rule: 308, Edges: []Edge{{Kind: Call, Target: 4172, Callee: 310}}},                                            // 4171 sqsSink
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 617}}},                                                          // 4172 sqsSink
	{Rule: 309, Edges: []Edge{{Kind: Accept, Target: 4174, Set: 358}}},                                             // 4173 fifoGroup
	{Rule: 309, Edges: []Edge{{Kind: Accept, Target: 4178, Set: 300}}},                                             // 4174 fifoGroup
	{Rule: 309, Edges: []Edge{{Kind: Accept, Target: 4176, Set: 30}}},                                              // 4175 fifoGroup
	{Rule: 309, Edges: []Edge{{Kind: Accept, Target: 4179, Set: 127}}},                                             // 4176 fifoGroup
	{Rule: 309, Edges: []Edge{{Kind: Call, Target: 4179, Callee: 134}}},                                            // 4177 fifoGroup
	{Rule: 309, Edges: []Edge{{Kind: Step, Target: 4175}, {Kind: Step, Target: 4177}}},                             // 4178 fifoGroup
	{Rule: 309, Edges: []Edge{{Kind: Step, Target: 619}}},                                                          // 4179 fifoGroup
	{Rule: 310, Edges: []Edge{{Kind: Accept, Target: 4182, Set: 359}}},                                             // 4180 sqsSinkMode
	{Rule: 310, Edges: []Edge{{Kind: Call, Target: 4183, Callee: 192}}},                                            // 4181 sqsSinkMode
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 4181}, {Kind: Step, Target: 4183}}},                             // 4182 sqsSinkMode
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 621}}},                                                          // 4183 sqsSinkMode
	{Rule: 311, Edges: []Edge{{Kind: Call, Target: 4189, Callee: 170}}},                                            // 4184 sqsQueue
	{Rule: 311, Edges: []Edge{{Kind: Accept, Target: 4186, Set: 258}}},                                             // 4185 sqsQueue
	{Rule: 311, Edges: []Edge{{Kind: Call, Target: 4188, Callee: 170}}},                                            // 4186 sqsQueue
	{Rule: 311, Edges: []Edge{{Kind: Step, Target: 4185}}},                                                         // 4187 sqsQueue
	{Rule: 311, Edges: []Edge{{Kind: Step, Target: 4191}}},                                                         // 4188 sqsQueue
	{Rule: 311, Edges: []Edge{{Kind: Step, Target: 4187}, {Kind: Step, Target: 4190}}},                             // 4189 sqsQueue
	{Rule: 311, Edges: []Edge{{Kind: Step, Target: 4194}}},                                                         // 4190 sqsQueue
	{Rule: 311, Edges: []Edge{{Kind: Step, Target: 4189}}},                                                         // 4191 sqsQueue
	{Rule: 311, Edges: []Edge{{Kind: Accept, Target: 4193, Set: 247}}},                                             // 4192 sqsQueue
	{Rule: 311, Edges: []Edge{{Kind: Accept, Target: 4195, Set: 358}}},                                             // 4193 sqsQueue
	{Rule: 311, Edges: []Edge{{Kind: Step, Target: 4192}, {Kind: Step, Target: 4195}}},                             // 4194 sqsQueue
	{Rule: 311, Edges: []Edge{{Kind: Step, Target: 4198}}},                                                         // 4195 sqsQueue
	{Rule: 311, Edges: []Edge{{Kind: Accept, Target: 4198, Set: 20}}},                                              // 4196 sqsQueue
	{Rule: 311, Edges: []Edge{{Kind: Step, Target: 4184}, {Kind: Step, Target: 4196}}},                             // 4197 sqsQueue
	{Rule: 311, Edges: []Edge{{Kind: Step, Target: 623}}},                                                          // 4198 sqsQueue
	{Rule: 312, Edges: []Edge{{Kind: Accept, Target: 4200, Set: 142}}},                                             // 4199 sentrySink
	{Rule: 312, Edges: []Edge{{Kind: Call, Target: 4203, Callee: 354}}},                                            // 4200 sentrySink
	{Rule: 312, Edges: []Edge{{Kind: Accept, Target: 4202, Set: 60}}},                                              // 4201 sentrySink
	{Rule: 312, Edges: []Edge{{Kind: Call, Target: 4204, Callee: 333}}},                                            // 4202 sentrySink
	{Rule: 312, Edges: []Edge{{Kind: Step, Target: 4201}, {Kind: Step, Target: 4204}}},                             // 4203 sentrySink
	{Rule: 312, Edges: []Edge{{Kind: Step, Target: 625}}},                                                          // 4204 sentrySink
	{Rule: 313, Edges: []Edge{{Kind: Accept, Target: 4206, Set: 74}}},                                              // 4205 syslogSink
	{Rule: 313, Edges: []Edge{{Kind: Call, Target: 4209, Callee: 354}}},                                            // 4206 syslogSink
	{Rule: 313, Edges: []Edge{{Kind: Accept, Target: 4208, Set: 60}}},                                              // 4207 syslogSink
	{Rule: 313, Edges: []Edge{{Kind: Call, Target: 4210, Callee: 314}}},                                            // 4208 syslogSink
	{Rule: 313, Edges: []Edge{{Kind: Step, Target: 4207}, {Kind: Step, Target: 4210}}},                             // 4209 syslogSink
	{Rule: 313, Edges: []Edge{{Kind: Step, Target: 627}}},                                                          // 4210 syslogSink
	{Rule: 314, Edges: []Edge{{Kind: Accept, Target: 4213, Set: 343}}},                                             // 4211 noAckMode
	{Rule: 314, Edges: []Edge{{Kind: Call, Target: 4214, Callee: 192}}},                                            // 4212 noAckMode
	{Rule: 314, Edges: []Edge{{Kind: Step, Target: 4212}, {Kind: Step, Target: 4214}}},                             // 4213 noAckMode
	{Rule: 314, Edges: []Edge{{Kind: Step, Target: 629}}},                                                          // 4214 noAckMode
	{Rule: 315, Edges: []Edge{{Kind: Accept, Target: 4217, Set: 281}}},                                             // 4215 ackMode
	{Rule: 315, Edges: []Edge{{Kind: Call, Target: 4218, Callee: 194}}},                                            // 4216 ackMode
	{Rule: 315, Edges: []Edge{{Kind: Step, Target: 4216}, {Kind: Step, Target: 4218}}},                             // 4217 ackMode
	{Rule: 315, Edges: []Edge{{Kind: Step, Target: 4220}}},                                                         // 4218 ackMode
	{Rule: 315, Edges: []Edge{{Kind: Call, Target: 4221, Callee: 193}}},                                            // 4219 ackMode
	{Rule: 315, Edges: []Edge{{Kind: Step, Target: 4219}, {Kind: Step, Target: 4221}}},                             // 4220 ackMode
	{Rule: 315, Edges: []Edge{{Kind: Step, Target: 4223}}},                                                         // 4221 ackMode
	{Rule: 315, Edges: []Edge{{Kind: Call, Target: 4224, Callee: 192}}},                                            // 4222 ackMode
	{Rule: 315, Edges: []Edge{{Kind: Step, Target: 4222}, {Kind: Step, Target: 4224}}},                             // 4223 ackMode
	{Rule: 315, Edges: []Edge{{Kind: Step, Target: 631}}},                                                          // 4224 ackMode
	{Rule: 316, Edges: []Edge{{Kind: Call, Target: 4228, Callee: 314}}},                                            // 4225 brokerMode
	{Rule: 316, Edges: []Edge{{Kind: Call, Target: 4228, Callee: 315}}},                                            // 4226 brokerMode
	{Rule: 316, Edges: []Edge{{Kind: Step, Target: 4225}, {Kind: Step, Target: 4226}}},                             // 4227 brokerMode
	{Rule: 316, Edges: []Edge{{Kind: Step, Target: 633}}},                                                          // 4228 brokerMode
	{Rule: 317, Edges: []Edge{{Kind: Accept, Target: 4230, Set: 341}}},                                             // 4229 mqttSinkMode
	{Rule: 317, Edges: []Edge{{Kind: Call, Target: 4233, Callee: 159}}},                                            // 4230 mqttSinkMode
	{Rule: 317, Edges: []Edge{{Kind: Call, Target: 4234, Callee: 192}}},                                            // 4231 mqttSinkMode
	{Rule: 317, Edges: []Edge{{Kind: Call, Target: 4234, Callee: 315}}},                                            // 4232 mqttSinkMode
	{Rule: 317, Edges: []Edge{{Kind: Step, Target: 4231}, {Kind: Step, Target: 4232}, {Kind: Step, Target: 4234}}}, // 4233 mqttSinkMode
	{Rule: 317, Edges: []Edge{{Kind: Step, Target: 635}}},                                                          // 4234 mqttSinkMode
	{Rule: 318, Edges: []Edge{{Kind: Call, Target: 4239, Callee: 314}}},                                            // 4235 natsSinkMode
	{Rule: 318, Edges: []Edge{{Kind: Accept, Target: 4237, Set: 360}}},                                             // 4236 natsSinkMode
	{Rule: 318, Edges: []Edge{{Kind: Call, Target: 4239, Callee: 315}}},                                            // 4237 natsSinkMode
	{Rule: 318, Edges: []Edge{{Kind: Step, Target: 4235}, {Kind: Step, Target: 4236}}},                             // 4238 natsSinkMode
	{Rule: 318, Edges: []Edge{{Kind: Step, Target: 637}}},                                                          // 4239 natsSinkMode
	{Rule: 319, Edges: []Edge{{Kind: Call, Target: 4246, Callee: 320}}},                                            // 4240 rowSink
	{Rule: 319, Edges: []Edge{{Kind: Call, Target: 4246, Callee: 321}}},                                            // 4241 rowSink
	{Rule: 319, Edges: []Edge{{Kind: Call, Target: 4246, Callee: 322}}},                                            // 4242 rowSink
	{Rule: 319, Edges: []Edge{{Kind: Call, Target: 4246, Callee: 323}}},                                            // 4243 rowSink
	{Rule: 319, Edges: []Edge{{Kind: Call, Target: 4246, Callee: 324}}},                                            // 4244 rowSink
	{Rule: 319, Edges: []Edge{{Kind: Step, Target: 4240}, {Kind: Step, Target: 4241}, {Kind: Step, Target: 4242}, {Kind: Step, Target: 4243}, {Kind: Step, Target: 4244}}}, // 4245 rowSink
	{Rule: 319, Edges: []Edge{{Kind: Step, Target: 639}}},                                                                                      // 4246 rowSink
	{Rule: 320, Edges: []Edge{{Kind: Accept, Target: 4248, Set: 153}}},                                                                         // 4247 clickhouseSink
	{Rule: 320, Edges: []Edge{{Kind: Call, Target: 4249, Callee: 354}}},                                                                        // 4248 clickhouseSink
	{Rule: 320, Edges: []Edge{{Kind: Accept, Target: 4250, Set: 361}}},                                                                         // 4249 clickhouseSink
	{Rule: 320, Edges: []Edge{{Kind: Accept, Target: 4251, Set: 28}}},                                                                          // 4250 clickhouseSink
	{Rule: 320, Edges: []Edge{{Kind: Accept, Target: 4252, Set: 362}}},                                                                         // 4251 clickhouseSink
	{Rule: 320, Edges: []Edge{{Kind: Call, Target: 4254, Callee: 164}}},                                                                        // 4252 clickhouseSink
	{Rule: 320, Edges: []Edge{{Kind: Call, Target: 4255, Callee: 326}}},                                                                        // 4253 clickhouseSink
	{Rule: 320, Edges: []Edge{{Kind: Step, Target: 4253}, {Kind: Step, Target: 4255}}},                                                         // 4254 clickhouseSink
	{Rule: 320, Edges: []Edge{{Kind: Step, Target: 4257}}},                                                                                     // 4255 clickhouseSink
	{Rule: 320, Edges: []Edge{{Kind: Call, Target: 4258, Callee: 329}}},                                                                        // 4256 clickhouseSink
	{Rule: 320, Edges: []Edge{{Kind: Step, Target: 4256}, {Kind: Step, Target: 4258}}},                                                         // 4257 clickhouseSink
	{Rule: 320, Edges: []Edge{{Kind: Step, Target: 641}}},                                                                                      // 4258 clickhouseSink
	{Rule: 321, Edges: []Edge{{Kind: Accept, Target: 4260, Set: 154}}},                                                                         // 4259 postgresSink
	{Rule: 321, Edges: []Edge{{Kind: Call, Target: 4261, Callee: 354}}},                                                                        // 4260 postgresSink
	{Rule: 321, Edges: []Edge{{Kind: Accept, Target: 4262, Set: 361}}},                                                                         // 4261 postgresSink
	{Rule: 321, Edges: []Edge{{Kind: Accept, Target: 4263, Set: 28}}},                                                                          // 4262 postgresSink
	{Rule: 321, Edges: []Edge{{Kind: Accept, Target: 4264, Set: 362}}},                                                                         // 4263 postgresSink
	{Rule: 321, Edges: []Edge{{Kind: Call, Target: 4266, Callee: 164}}},                                                                        // 4264 postgresSink
	{Rule: 321, Edges: []Edge{{Kind: Call, Target: 4267, Callee: 326}}},                                                                        // 4265 postgresSink
	{Rule: 321, Edges: []Edge{{Kind: Step, Target: 4265}, {Kind: Step, Target: 4267}}},                                                         // 4266 postgresSink
	{Rule: 321, Edges: []Edge{{Kind: Step, Target: 4274}}},                                                                                     // 4267 postgresSink
	{Rule: 321, Edges: []Edge{{Kind: Accept, Target: 4269, Set: 32}}},                                                                          // 4268 postgresSink
	{Rule: 321, Edges: []Edge{{Kind: Accept, Target: 4271, Set: 363}}},                                                                         // 4269 postgresSink
	{Rule: 321, Edges: []Edge{{Kind: Call, Target: 4272, Callee: 328}}},                                                                        // 4270 postgresSink
	{Rule: 321, Edges: []Edge{{Kind: Step, Target: 4270}, {Kind: Step, Target: 4272}}},                                                         // 4271 postgresSink
	{Rule: 321, Edges: []Edge{{Kind: Step, Target: 4273}}},                                                                                     // 4272 postgresSink
	{Rule: 321, Edges: []Edge{{Kind: Call, Target: 4275, Callee: 325}}},                                                                        // 4273 postgresSink
	{Rule: 321, Edges: []Edge{{Kind: Step, Target: 4268}, {Kind: Step, Target: 4275}}},                                                         // 4274 postgresSink
	{Rule: 321, Edges: []Edge{{Kind: Step, Target: 4277}}},                                                                                     // 4275 postgresSink
	{Rule: 321, Edges: []Edge{{Kind: Call, Target: 4278, Callee: 329}}},                                                                        // 4276 postgresSink
	{Rule: 321, Edges: []Edge{{Kind: Step, Target: 4276}, {Kind: Step, Target: 4278}}},                                                         // 4277 postgresSink
	{Rule: 321, Edges: []Edge{{Kind: Step, Target: 643}}},                                                                                      // 4278 postgresSink
	{Rule: 322, Edges: []Edge{{Kind: Accept, Target: 4280, Set: 155}}},                                                                         // 4279 mysqlSink
	{Rule: 322, Edges: []Edge{{Kind: Call, Target: 4281, Callee: 354}}},                                                                        // 4280 mysqlSink
	{Rule: 322, Edges: []Edge{{Kind: Accept, Target: 4282, Set: 361}}},                                                                         // 4281 mysqlSink
	{Rule: 322, Edges: []Edge{{Kind: Accept, Target: 4283, Set: 28}}},                                                                          // 4282 mysqlSink
	{Rule: 322, Edges: []Edge{{Kind: Accept, Target: 4284, Set: 362}}},                                                                         // 4283 mysqlSink
	{Rule: 322, Edges: []Edge{{Kind: Call, Target: 4286, Callee: 164}}},                                                                        // 4284 mysqlSink
	{Rule: 322, Edges: []Edge{{Kind: Call, Target: 4287, Callee: 326}}},                                                                        // 4285 mysqlSink
	{Rule: 322, Edges: []Edge{{Kind: Step, Target: 4285}, {Kind: Step, Target: 4287}}},                                                         // 4286 mysqlSink
	{Rule: 322, Edges: []Edge{{Kind: Step, Target: 4291}}},                                                                                     // 4287 mysqlSink
	{Rule: 322, Edges: []Edge{{Kind: Accept, Target: 4289, Set: 32}}},                                                                          // 4288 mysqlSink
	{Rule: 322, Edges: []Edge{{Kind: Accept, Target: 4290, Set: 363}}},                                                                         // 4289 mysqlSink
	{Rule: 322, Edges: []Edge{{Kind: Call, Target: 4292, Callee: 325}}},                                                                        // 4290 mysqlSink
	{Rule: 322, Edges: []Edge{{Kind: Step, Target: 4288}, {Kind: Step, Target: 4292}}},                                                         // 4291 mysqlSink
	{Rule: 322, Edges: []Edge{{Kind: Step, Target: 4294}}},                                                                                     // 4292 mysqlSink
	{Rule: 322, Edges: []Edge{{Kind: Call, Target: 4295, Callee: 329}}},                                                                        // 4293 mysqlSink
	{Rule: 322, Edges: []Edge{{Kind: Step, Target: 4293}, {Kind: Step, Target: 4295}}},                                                         // 4294 mysqlSink
	{Rule: 322, Edges: []Edge{{Kind: Step, Target: 645}}},                                                                                      // 4295 mysqlSink
	{Rule: 323, Edges: []Edge{{Kind: Accept, Target: 4297, Set: 156}}},                                                                         // 4296 mongodbSink
	{Rule: 323, Edges: []Edge{{Kind: Call, Target: 4298, Callee: 354}}},                                                                        // 4297 mongodbSink
	{Rule: 323, Edges: []Edge{{Kind: Accept, Target: 4299, Set: 361}}},                                                                         // 4298 mongodbSink
	{Rule: 323, Edges: []Edge{{Kind: Accept, Target: 4300, Set: 28}}},                                                                          // 4299 mongodbSink
	{Rule: 323, Edges: []Edge{{Kind: Accept, Target: 4301, Set: 364}}},                                                                         // 4300 mongodbSink
	{Rule: 323, Edges: []Edge{{Kind: Call, Target: 4303, Callee: 164}}},                                                                        // 4301 mongodbSink
	{Rule: 323, Edges: []Edge{{Kind: Call, Target: 4304, Callee: 326}}},                                                                        // 4302 mongodbSink
	{Rule: 323, Edges: []Edge{{Kind: Step, Target: 4302}, {Kind: Step, Target: 4304}}},                                                         // 4303 mongodbSink
	{Rule: 323, Edges: []Edge{{Kind: Step, Target: 4310}}},                                                                                     // 4304 mongodbSink
	{Rule: 323, Edges: []Edge{{Kind: Accept, Target: 4306, Set: 32}}},                                                                          // 4305 mongodbSink
	{Rule: 323, Edges: []Edge{{Kind: Accept, Target: 4307, Set: 363}}},                                                                         // 4306 mongodbSink
	{Rule: 323, Edges: []Edge{{Kind: Call, Target: 4308, Callee: 328}}},                                                                        // 4307 mongodbSink
	{Rule: 323, Edges: []Edge{{Kind: Call, Target: 4309, Callee: 325}}},                                                                        // 4308 mongodbSink
	{Rule: 323, Edges: []Edge{{Kind: Step, Target: 4311}}},                                                                                     // 4309 mongodbSink
	{Rule: 323, Edges: []Edge{{Kind: Step, Target: 4305}, {Kind: Step, Target: 4311}}},                                                         // 4310 mongodbSink
	{Rule: 323, Edges: []Edge{{Kind: Step, Target: 4313}}},                                                                                     // 4311 mongodbSink
	{Rule: 323, Edges: []Edge{{Kind: Call, Target: 4314, Callee: 329}}},                                                                        // 4312 mongodbSink
	{Rule: 323, Edges: []Edge{{Kind: Step, Target: 4312}, {Kind: Step, Target: 4314}}},                                                         // 4313 mongodbSink
	{Rule: 323, Edges: []Edge{{Kind: Step, Target: 647}}},                                                                                      // 4314 mongodbSink
	{Rule: 324, Edges: []Edge{{Kind: Accept, Target: 4316, Set: 365}}},                                                                         // 4315 icebergSink
	{Rule: 324, Edges: []Edge{{Kind: Accept, Target: 4317, Set: 32}}},                                                                          // 4316 icebergSink
	{Rule: 324, Edges: []Edge{{Kind: Accept, Target: 4318, Set: 366}}},                                                                         // 4317 icebergSink
	{Rule: 324, Edges: []Edge{{Kind: Call, Target: 4319, Callee: 354}}},                                                                        // 4318 icebergSink
	{Rule: 324, Edges: []Edge{{Kind: Accept, Target: 4320, Set: 362}}},                                                                         // 4319 icebergSink
	{Rule: 324, Edges: []Edge{{Kind: Call, Target: 4322, Callee: 164}}},                                                                        // 4320 icebergSink
	{Rule: 324, Edges: []Edge{{Kind: Call, Target: 4323, Callee: 326}}},                                                                        // 4321 icebergSink
	{Rule: 324, Edges: []Edge{{Kind: Step, Target: 4321}, {Kind: Step, Target: 4323}}},                                                         // 4322 icebergSink
	{Rule: 324, Edges: []Edge{{Kind: Step, Target: 4324}}},                                                                                     // 4323 icebergSink
	{Rule: 324, Edges: []Edge{{Kind: Accept, Target: 4325, Set: 367}}},                                                                         // 4324 icebergSink
	{Rule: 324, Edges: []Edge{{Kind: Accept, Target: 4326, Set: 20}}},                                                                          // 4325 icebergSink
	{Rule: 324, Edges: []Edge{{Kind: Accept, Target: 4327, Set: 368}}},                                                                         // 4326 icebergSink
	{Rule: 324, Edges: []Edge{{Kind: Call, Target: 4328, Callee: 354}}},                                                                        // 4327 icebergSink
	{Rule: 324, Edges: []Edge{{Kind: Call, Target: 4329, Callee: 330}}},                                                                        // 4328 icebergSink
	{Rule: 324, Edges: []Edge{{Kind: Step, Target: 649}}},                                                                                      // 4329 icebergSink
	{Rule: 325, Edges: []Edge{{Kind: Accept, Target: 4331, Set: 369}}},                                                                         // 4330 conflictAction
	{Rule: 325, Edges: []Edge{{Kind: Accept, Target: 4332, Set: 370}}},                                                                         // 4331 conflictAction
	{Rule: 325, Edges: []Edge{{Kind: Step, Target: 651}}},                                                                                      // 4332 conflictAction
	{Rule: 326, Edges: []Edge{{Kind: Accept, Target: 4334, Set: 324}}},                                                                         // 4333 valuesMap
	{Rule: 326, Edges: []Edge{{Kind: Accept, Target: 4335, Set: 260}}},                                                                         // 4334 valuesMap
	{Rule: 326, Edges: []Edge{{Kind: Call, Target: 4340, Callee: 327}}},                                                                        // 4335 valuesMap
	{Rule: 326, Edges: []Edge{{Kind: Accept, Target: 4337, Set: 41}}},                                                                          // 4336 valuesMap
	{Rule: 326, Edges: []Edge{{Kind: Call, Target: 4339, Callee: 327}}},                                                                        // 4337 valuesMap
	{Rule: 326, Edges: []Edge{{Kind: Step, Target: 4336}}},                                                                                     // 4338 valuesMap
	{Rule: 326, Edges: []Edge{{Kind: Step, Target: 4342}}},                                                                                     // 4339 valuesMap
	{Rule: 326, Edges: []Edge{{Kind: Step, Target: 4338}, {Kind: Step, Target: 4341}}},                                                         // 4340 valuesMap
	{Rule: 326, Edges: []Edge{{Kind: Step, Target: 4344}}},                                                                                     // 4341 valuesMap
	{Rule: 326, Edges: []Edge{{Kind: Step, Target: 4340}}},                                                                                     // 4342 valuesMap
	{Rule: 326, Edges: []Edge{{Kind: Accept, Target: 4345, Set: 41}}},                                                                          // 4343 valuesMap
	{Rule: 326, Edges: []Edge{{Kind: Step, Target: 4343}, {Kind: Step, Target: 4345}}},                                                         // 4344 valuesMap
	{Rule: 326, Edges: []Edge{{Kind: Step, Target: 4346}}},                                                                                     // 4345 valuesMap
	{Rule: 326, Edges: []Edge{{Kind: Accept, Target: 4347, Set: 261}}},                                                                         // 4346 valuesMap
	{Rule: 326, Edges: []Edge{{Kind: Step, Target: 653}}},                                                                                      // 4347 valuesMap
	{Rule: 327, Edges: []Edge{{Kind: Accept, Target: 4349, Set: 20}}},                                                                          // 4348 valueItem
	{Rule: 327, Edges: []Edge{{Kind: Accept, Target: 4350, Set: 194}}},                                                                         // 4349 valueItem
	{Rule: 327, Edges: []Edge{{Kind: Call, Target: 4351, Callee: 134}}},                                                                        // 4350 valueItem
	{Rule: 327, Edges: []Edge{{Kind: Step, Target: 655}}},                                                                                      // 4351 valueItem
	{Rule: 328, Edges: []Edge{{Kind: Accept, Target: 4353, Set: 40}}},                                                                          // 4352 conflictTarget
	{Rule: 328, Edges: []Edge{{Kind: Accept, Target: 4358, Set: 20}}},                                                                          // 4353 conflictTarget
	{Rule: 328, Edges: []Edge{{Kind: Accept, Target: 4355, Set: 41}}},                                                                          // 4354 conflictTarget
	{Rule: 328, Edges: []Edge{{Kind: Accept, Target: 4357, Set: 20}}},                                                                          // 4355 conflictTarget
	{Rule: 328, Edges: []Edge{{Kind: Step, Target: 4354}}},                                                                                     // 4356 conflictTarget
	{Rule: 328, Edges: []Edge{{Kind: Step, Target: 4360}}},                                                                                     // 4357 conflictTarget
	{Rule: 328, Edges: []Edge{{Kind: Step, Target: 4356}, {Kind: Step, Target: 4359}}},                                                         // 4358 conflictTarget
	{Rule: 328, Edges: []Edge{{Kind: Step, Target: 4362}}},                                                                                     // 4359 conflictTarget
	{Rule: 328, Edges: []Edge{{Kind: Step, Target: 4358}}},                                                                                     // 4360 conflictTarget
	{Rule: 328, Edges: []Edge{{Kind: Accept, Target: 4363, Set: 41}}},                                                                          // 4361 conflictTarget
	{Rule: 328, Edges: []Edge{{Kind: Step, Target: 4361}, {Kind: Step, Target: 4363}}},                                                         // 4362 conflictTarget
	{Rule: 328, Edges: []Edge{{Kind: Step, Target: 4364}}},                                                                                     // 4363 conflictTarget
	{Rule: 328, Edges: []Edge{{Kind: Accept, Target: 4365, Set: 42}}},                                                                          // 4364 conflictTarget
	{Rule: 328, Edges: []Edge{{Kind: Step, Target: 657}}},                                                                                      // 4365 conflictTarget
	{Rule: 329, Edges: []Edge{{Kind: Accept, Target: 4367, Set: 6}}},                                                                           // 4366 maxBatch
	{Rule: 329, Edges: []Edge{{Kind: Accept, Target: 4368, Set: 85}}},                                                                          // 4367 maxBatch
	{Rule: 329, Edges: []Edge{{Kind: Accept, Target: 4369, Set: 170}}},                                                                         // 4368 maxBatch
	{Rule: 329, Edges: []Edge{{Kind: Call, Target: 4370, Callee: 158}}},                                                                        // 4369 maxBatch
	{Rule: 329, Edges: []Edge{{Kind: Step, Target: 659}}},                                                                                      // 4370 maxBatch
	{Rule: 330, Edges: []Edge{{Kind: Accept, Target: 4372, Set: 211}}},                                                                         // 4371 commitPolicy
	{Rule: 330, Edges: []Edge{{Kind: Accept, Target: 4373, Set: 277}}},                                                                         // 4372 commitPolicy
	{Rule: 330, Edges: []Edge{{Kind: Call, Target: 4374, Callee: 160}}},                                                                        // 4373 commitPolicy
	{Rule: 330, Edges: []Edge{{Kind: Accept, Target: 4375, Set: 85}}},                                                                          // 4374 commitPolicy
	{Rule: 330, Edges: []Edge{{Kind: Accept, Target: 4376, Set: 263}}},                                                                         // 4375 commitPolicy
	{Rule: 330, Edges: []Edge{{Kind: Call, Target: 4377, Callee: 162}}},                                                                        // 4376 commitPolicy
	{Rule: 330, Edges: []Edge{{Kind: Step, Target: 661}}},                                                                                      // 4377 commitPolicy
	{Rule: 331, Edges: []Edge{{Kind: Accept, Target: 4379, Set: 109}}},                                                                         // 4378 httpSink
	{Rule: 331, Edges: []Edge{{Kind: Call, Target: 4381, Callee: 354}}},                                                                        // 4379 httpSink
	{Rule: 331, Edges: []Edge{{Kind: Call, Target: 4382, Callee: 332}}},                                                                        // 4380 httpSink
	{Rule: 331, Edges: []Edge{{Kind: Step, Target: 4380}, {Kind: Step, Target: 4382}}},                                                         // 4381 httpSink
	{Rule: 331, Edges: []Edge{{Kind: Step, Target: 4383}}},                                                                                     // 4382 httpSink
	{Rule: 331, Edges: []Edge{{Kind: Accept, Target: 4384, Set: 62}}},                                                                          // 4383 httpSink
	{Rule: 331, Edges: []Edge{{Kind: Call, Target: 4387, Callee: 134}}},                                                                        // 4384 httpSink
	{Rule: 331, Edges: []Edge{{Kind: Accept, Target: 4386, Set: 60}}},                                                                          // 4385 httpSink
	{Rule: 331, Edges: []Edge{{Kind: Call, Target: 4388, Callee: 333}}},                                                                        // 4386 httpSink
	{Rule: 331, Edges: []Edge{{Kind: Step, Target: 4385}, {Kind: Step, Target: 4388}}},                                                         // 4387 httpSink
	{Rule: 331, Edges: []Edge{{Kind: Step, Target: 663}}},                                                                                      // 4388 httpSink
	{Rule: 332, Edges: []Edge{{Kind: Accept, Target: 4390, Set: 371}}},                                                                         // 4389 method
	{Rule: 332, Edges: []Edge{{Kind: Call, Target: 4391, Callee: 134}}},                                                                        // 4390 method
	{Rule: 332, Edges: []Edge{{Kind: Step, Target: 665}}},                                                                                      // 4391 method
	{Rule: 333, Edges: []Edge{{Kind: Accept, Target: 4394, Set: 281}}},                                                                         // 4392 requestMode
	{Rule: 333, Edges: []Edge{{Kind: Call, Target: 4395, Callee: 192}}},                                                                        // 4393 requestMode
	{Rule: 333, Edges: []Edge{{Kind: Step, Target: 4393}, {Kind: Step, Target: 4395}}},                                                         // 4394 requestMode
	{Rule: 333, Edges: []Edge{{Kind: Step, Target: 667}}},                                                                                      // 4395 requestMode
	{Rule: 334, Edges: []Edge{{Kind: Accept, Target: 4397, Set: 106}}},                                                                         // 4396 clientSink
	{Rule: 334, Edges: []Edge{{Kind: Accept, Target: 4398, Set: 39}}},                                                                          // 4397 clientSink
	{Rule: 334, Edges: []Edge{{Kind: Call, Target: 4401, Callee: 348}}},                                                                        // 4398 clientSink
	{Rule: 334, Edges: []Edge{{Kind: Accept, Target: 4400, Set: 60}}},                                                                          // 4399 clientSink
	{Rule: 334, Edges: []Edge{{Kind: Call, Target: 4402, Callee: 315}}},                                                                        // 4400 clientSink
	{Rule: 334, Edges: []Edge{{Kind: Step, Target: 4399}, {Kind: Step, Target: 4402}}},                                                         // 4401 clientSink
	{Rule: 334, Edges: []Edge{{Kind: Step, Target: 669}}},                                                                                      // 4402 clientSink
	{Rule: 335, Edges: []Edge{{Kind: Accept, Target: 4404, Set: 170}}},                                                                         // 4403 clientBatch
	{Rule: 335, Edges: []Edge{{Kind: Accept, Target: 4405, Set: 85}}},                                                                          // 4404 clientBatch
	{Rule: 335, Edges: []Edge{{Kind: Accept, Target: 4406, Set: 304}}},                                                                         // 4405 clientBatch
	{Rule: 335, Edges: []Edge{{Kind: Call, Target: 4407, Callee: 158}}},                                                                        // 4406 clientBatch
	{Rule: 335, Edges: []Edge{{Kind: Accept, Target: 4408, Set: 85}}},                                                                          // 4407 clientBatch
	{Rule: 335, Edges: []Edge{{Kind: Accept, Target: 4409, Set: 263}}},                                                                         // 4408 clientBatch
	{Rule: 335, Edges: []Edge{{Kind: Call, Target: 4410, Callee: 162}}},                                                                        // 4409 clientBatch
	{Rule: 335, Edges: []Edge{{Kind: Step, Target: 671}}},                                                                                      // 4410 clientBatch
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4412, Set: 177}}},                                                                         // 4411 alterEmitter
	{Rule: 336, Edges: []Edge{{Kind: Call, Target: 4413, Callee: 370}}},                                                                        // 4412 alterEmitter
	{Rule: 336, Edges: []Edge{{Kind: Call, Target: 4418, Callee: 337}}},                                                                        // 4413 alterEmitter
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4415, Set: 41}}},                                                                          // 4414 alterEmitter
	{Rule: 336, Edges: []Edge{{Kind: Call, Target: 4417, Callee: 337}}},                                                                        // 4415 alterEmitter
	{Rule: 336, Edges: []Edge{{Kind: Step, Target: 4414}}},                                                                                     // 4416 alterEmitter
	{Rule: 336, Edges: []Edge{{Kind: Step, Target: 4420}}},                                                                                     // 4417 alterEmitter
	{Rule: 336, Edges: []Edge{{Kind: Step, Target: 4416}, {Kind: Step, Target: 4419}}},                                                         // 4418 alterEmitter
	{Rule: 336, Edges: []Edge{{Kind: Step, Target: 4422}}},                                                                                     // 4419 alterEmitter
	{Rule: 336, Edges: []Edge{{Kind: Step, Target: 4418}}},                                                                                     // 4420 alterEmitter
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4423, Set: 372}}},                                                                         // 4421 alterEmitter
	{Rule: 336, Edges: []Edge{{Kind: Step, Target: 4421}, {Kind: Step, Target: 4423}}},                                                         // 4422 alterEmitter
	{Rule: 336, Edges: []Edge{{Kind: Step, Target: 673}}},                                                                                      // 4423 alterEmitter
	{Rule: 337, Edges: []Edge{{Kind: Call, Target: 4454, Callee: 214}}},                                                                        // 4424 emitterOperation
	{Rule: 337, Edges: []Edge{{Kind: Accept, Target: 4426, Set: 16}}},                                                                          // 4425 emitterOperation
	{Rule: 337, Edges: []Edge{{Kind: Accept, Target: 4435, Set: 28}}},                                                                          // 4426 emitterOperation
	{Rule: 337, Edges: []Edge{{Kind: Call, Target: 4436, Callee: 300}}},                                                                        // 4427 emitterOperation
	{Rule: 337, Edges: []Edge{{Kind: Call, Target: 4431, Callee: 319}}},                                                                        // 4428 emitterOperation
	{Rule: 337, Edges: []Edge{{Kind: Accept, Target: 4430, Set: 60}}},                                                                          // 4429 emitterOperation
	{Rule: 337, Edges: []Edge{{Kind: Call, Target: 4432, Callee: 333}}},                                                                        // 4430 emitterOperation
	{Rule: 337, Edges: []Edge{{Kind: Step, Target: 4429}, {Kind: Step, Target: 4432}}},                                                         // 4431 emitterOperation
	{Rule: 337, Edges: []Edge{{Kind: Step, Target: 4436}}},                                                                                     // 4432 emitterOperation
	{Rule: 337, Edges: []Edge{{Kind: Call, Target: 4436, Callee: 331}}},                                                                        // 4433 emitterOperation
	{Rule: 337, Edges: []Edge{{Kind: Call, Target: 4436, Callee: 334}}},                                                                        // 4434 emitterOperation
	{Rule: 337, Edges: []Edge{{Kind: Step, Target: 4427}, {Kind: Step, Target: 4428}, {Kind: Step, Target: 4433}, {Kind: Step, Target: 4434}}}, // 4435 emitterOperation
	{Rule: 337, Edges: []Edge{{Kind: Step, Target: 4454}}},                                                                                     // 4436 emitterOperation
	{Rule: 337, Edges: []Edge{{Kind: Accept, Target: 4438, Set: 16}}},                                                                          // 4437 emitterOperation
	{Rule: 337, Edges: []Edge{{Kind: Accept, Target: 4439, Set: 60}}},                                                                          // 4438 emitterOperation
	{Rule: 337, Edges: []Edge{{Kind: Call, Target: 4454, Callee: 338}}},                                                                        // 4439 emitterOperation
	{Rule: 337, Edges: []Edge{{Kind: Accept, Target: 4441, Set: 16}}},                                                                          // 4440 emitterOperation
	{Rule: 337, Edges: []Edge{{Kind: Accept, Target: 4442, Set: 106}}},                                                                         // 4441 emitterOperation
	{Rule: 337, Edges: []Edge{{Kind: Call, Target: 4454, Callee: 354}}},                                                                        // 4442 emitterOperation
	{Rule: 337, Edges: []Edge{{Kind: Accept, Target: 4444, Set: 16}}},                                                                          // 4443 emitterOperation
	{Rule: 337, Edges: []Edge{{Kind: Accept, Target: 4445, Set: 87}}},                                                                          // 4444 emitterOperation
	{Rule: 337, Edges: []Edge{{Kind: Accept, Target: 4446, Set: 72}}},                                                                          // 4445 emitterOperation
	{Rule: 337, Edges: []Edge{{Kind: Call, Target: 4454, Callee: 352}}},                                                                        // 4446 emitterOperation
	{Rule: 337, Edges: []Edge{{Kind: Accept, Target: 4448, Set: 52}}},                                                                          // 4447 emitterOperation
	{Rule: 337, Edges: []Edge{{Kind: Accept, Target: 4454, Set: 87}}},                                                                          // 4448 emitterOperation
	{Rule: 337, Edges: []Edge{{Kind: Accept, Target: 4450, Set: 16}}},                                                                          // 4449 emitterOperation
	{Rule: 337, Edges: []Edge{{Kind: Call, Target: 4454, Callee: 191}}},                                                                        // 4450 emitterOperation
	{Rule: 337, Edges: []Edge{{Kind: Accept, Target: 4452, Set: 16}}},                                                                          // 4451 emitterOperation
	{Rule: 337, Edges: []Edge{{Kind: Call, Target: 4454, Callee: 330}}},                                                                        // 4452 emitterOperation
	{Rule: 337, Edges: []Edge{{Kind: Step, Target: 4424}, {Kind: Step, Target: 4425}, {Kind: Step, Target: 4437}, {Kind: Step, Target: 4440}, {Kind: Step, Target: 4443}, {Kind: Step, Target: 4447}, {Kind: Step, Target: 4449}, {Kind: Step, Target: 4451}}}, // 4453 emitterOperation
	{Rule: 337, Edges: []Edge{{Kind: Step, Target: 675}}},                                                                                      // 4454 emitterOperation
	{Rule: 338, Edges: []Edge{{Kind: Call, Target: 4461, Callee: 316}}},                                                                        // 4455 anySinkMode
	{Rule: 338, Edges: []Edge{{Kind: Call, Target: 4461, Callee: 317}}},                                                                        // 4456 anySinkMode
	{Rule: 338, Edges: []Edge{{Kind: Accept, Target: 4458, Set: 360}}},                                                                         // 4457 anySinkMode
	{Rule: 338, Edges: []Edge{{Kind: Call, Target: 4461, Callee: 315}}},                                                                        // 4458 anySinkMode
	{Rule: 338, Edges: []Edge{{Kind: Call, Target: 4461, Callee: 310}}},                                                                        // 4459 anySinkMode
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 4455}, {Kind: Step, Target: 4456}, {Kind: Step, Target: 4457}, {Kind: Step, Target: 4459}}}, // 4460 anySinkMode
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 677}}},                                                                                      // 4461 anySinkMode
	{Rule: 339, Edges: []Edge{{Kind: Refuse, Target: 4463, Set: 373}}},                                                                         // 4462 word
	{Rule: 339, Edges: []Edge{{Kind: Step, Target: 679}}},                                                                                      // 4463 word
	{Rule: 340, Edges: []Edge{{Kind: Refuse, Target: 4465, Set: 373}}},                                                                         // 4464 name
	{Rule: 340, Edges: []Edge{{Kind: Step, Target: 681}}},                                                                                      // 4465 name
	{Rule: 341, Edges: []Edge{{Kind: Refuse, Target: 4467, Set: 374}}},                                                                         // 4466 relayName
	{Rule: 341, Edges: []Edge{{Kind: Step, Target: 683}}},                                                                                      // 4467 relayName
	{Rule: 342, Edges: []Edge{{Kind: Refuse, Target: 4469, Set: 375}}},                                                                         // 4468 ident
	{Rule: 342, Edges: []Edge{{Kind: Step, Target: 685}}},                                                                                      // 4469 ident
	{Rule: 343, Edges: []Edge{{Kind: Refuse, Target: 4471, Set: 376}}},                                                                         // 4470 instantWord
	{Rule: 343, Edges: []Edge{{Kind: Step, Target: 687}}},                                                                                      // 4471 instantWord
	{Rule: 344, Edges: []Edge{{Kind: Call, Target: 4473, Callee: 340}}},                                                                        // 4472 freshName
	{Rule: 344, Edges: []Edge{{Kind: Step, Target: 689}}},                                                                                      // 4473 freshName
	{Rule: 345, Edges: []Edge{{Kind: Call, Target: 4475, Callee: 341}}},                                                                        // 4474 freshRelay
	{Rule: 345, Edges: []Edge{{Kind: Step, Target: 691}}},                                                                                      // 4475 freshRelay
	{Rule: 346, Edges: []Edge{{Kind: Call, Target: 4477, Callee: 340}}},                                                                        // 4476 freshField
	{Rule: 346, Edges: []Edge{{Kind: Step, Target: 693}}},                                                                                      // 4477 freshField
	{Rule: 347, Edges: []Edge{{Kind: Call, Target: 4479, Callee: 340}}},                                                                        // 4478 field
	{Rule: 347, Edges: []Edge{{Kind: Step, Target: 695}}},                                                                                      // 4479 field
	{Rule: 348, Edges: []Edge{{Kind: Call, Target: 4481, Callee: 340}}},                                                                        // 4480 schemaRef
	{Rule: 348, Edges: []Edge{{Kind: Step, Target: 697}}},                                                                                      // 4481 schemaRef
	{Rule: 349, Edges: []Edge{{Kind: Call, Target: 4483, Callee: 340}}},                                                                        // 4482 jsonWireSchemaRef
	{Rule: 349, Edges: []Edge{{Kind: Step, Target: 699}}},                                                                                      // 4483 jsonWireSchemaRef
	{Rule: 350, Edges: []Edge{{Kind: Call, Target: 4485, Callee: 340}}},                                                                        // 4484 cborWireSchemaRef
	{Rule: 350, Edges: []Edge{{Kind: Step, Target: 701}}},                                                                                      // 4485 cborWireSchemaRef
	{Rule: 351, Edges: []Edge{{Kind: Call, Target: 4487, Callee: 340}}},                                                                        // 4486 avroWireSchemaRef
	{Rule: 351, Edges: []Edge{{Kind: Step, Target: 703}}},                                                                                      // 4487 avroWireSchemaRef
	{Rule: 352, Edges: []Edge{{Kind: Call, Target: 4489, Callee: 340}}},                                                                        // 4488 codecRef
	{Rule: 352, Edges: []Edge{{Kind: Step, Target: 705}}},                                                                                      // 4489 codecRef
	{Rule: 353, Edges: []Edge{{Kind: Call, Target: 4491, Callee: 340}}},                                                                        // 4490 resourceRef
	{Rule: 353, Edges: []Edge{{Kind: Step, Target: 707}}},                                                                                      // 4491 resourceRef
	{Rule: 354, Edges: []Edge{{Kind: Call, Target: 4493, Callee: 340}}},                                                                        // 4492 clientRef
	{Rule: 354, Edges: []Edge{{Kind: Step, Target: 709}}},                                                                                      // 4493 clientRef
	{Rule: 355, Edges: []Edge{{Kind: Call, Target: 4495, Callee: 340}}},                                                                        // 4494 vhostRef
	{Rule: 355, Edges: []Edge{{Kind: Step, Target: 711}}},                                                                                      // 4495 vhostRef
	{Rule: 356, Edges: []Edge{{Kind: Call, Target: 4497, Callee: 340}}},                                                                        // 4496 endpointRef
	{Rule: 356, Edges: []Edge{{Kind: Step, Target: 713}}},                                                                                      // 4497 endpointRef
	{Rule: 357, Edges: []Edge{{Kind: Call, Target: 4499, Callee: 340}}},                                                                        // 4498 signalingRef
	{Rule: 357, Edges: []Edge{{Kind: Step, Target: 715}}},                                                                                      // 4499 signalingRef
	{Rule: 358, Edges: []Edge{{Kind: Call, Target: 4501, Callee: 340}}},                                                                        // 4500 branchRef
	{Rule: 358, Edges: []Edge{{Kind: Step, Target: 717}}},                                                                                      // 4501 branchRef
	{Rule: 359, Edges: []Edge{{Kind: Call, Target: 4503, Callee: 341}}},                                                                        // 4502 relayRef
	{Rule: 359, Edges: []Edge{{Kind: Step, Target: 719}}},                                                                                      // 4503 relayRef
	{Rule: 360, Edges: []Edge{{Kind: Call, Target: 4505, Callee: 340}}},                                                                        // 4504 ingestorRef
	{Rule: 360, Edges: []Edge{{Kind: Step, Target: 721}}},                                                                                      // 4505 ingestorRef
	{Rule: 361, Edges: []Edge{{Kind: Call, Target: 4507, Callee: 340}}},                                                                        // 4506 reingestorRef
	{Rule: 361, Edges: []Edge{{Kind: Step, Target: 723}}},                                                                                      // 4507 reingestorRef
	{Rule: 362, Edges: []Edge{{Kind: Call, Target: 4509, Callee: 340}}},                                                                        // 4508 junctionRef
	{Rule: 362, Edges: []Edge{{Kind: Step, Target: 725}}},                                                                                      // 4509 junctionRef
	{Rule: 363, Edges: []Edge{{Kind: Call, Target: 4511, Callee: 340}}},                                                                        // 4510 deduplicatorRef
	{Rule: 363, Edges: []Edge{{Kind: Step, Target: 727}}},                                                                                      // 4511 deduplicatorRef
	{Rule: 364, Edges: []Edge{{Kind: Call, Target: 4513, Callee: 340}}},                                                                        // 4512 reordererRef
	{Rule: 364, Edges: []Edge{{Kind: Step, Target: 729}}},                                                                                      // 4513 reordererRef
	{Rule: 365, Edges: []Edge{{Kind: Call, Target: 4515, Callee: 340}}},                                                                        // 4514 windowRef
	{Rule: 365, Edges: []Edge{{Kind: Step, Target: 731}}},                                                                                      // 4515 windowRef
	{Rule: 366, Edges: []Edge{{Kind: Call, Target: 4517, Callee: 340}}},                                                                        // 4516 correlatorRef
	{Rule: 366, Edges: []Edge{{Kind: Step, Target: 733}}},                                                                                      // 4517 correlatorRef
	{Rule: 367, Edges: []Edge{{Kind: Call, Target: 4519, Callee: 340}}},                                                                        // 4518 inferencerRef
	{Rule: 367, Edges: []Edge{{Kind: Step, Target: 735}}},                                                                                      // 4519 inferencerRef
	{Rule: 368, Edges: []Edge{{Kind: Call, Target: 4521, Callee: 340}}},                                                                        // 4520 wasmRef
	{Rule: 368, Edges: []Edge{{Kind: Step, Target: 737}}},                                                                                      // 4521 wasmRef
	{Rule: 369, Edges: []Edge{{Kind: Call, Target: 4523, Callee: 340}}},                                                                        // 4522 generatorRef
	{Rule: 369, Edges: []Edge{{Kind: Step, Target: 739}}},                                                                                      // 4523 generatorRef
	{Rule: 370, Edges: []Edge{{Kind: Call, Target: 4525, Callee: 340}}},                                                                        // 4524 emitterRef
	{Rule: 370, Edges: []Edge{{Kind: Step, Target: 741}}},                                                                                      // 4525 emitterRef
	{Rule: 371, Edges: []Edge{{Kind: Call, Target: 4527, Callee: 340}}},                                                                        // 4526 placementRef
	{Rule: 371, Edges: []Edge{{Kind: Step, Target: 743}}},                                                                                      // 4527 placementRef
	{Rule: 372, Edges: []Edge{{Kind: Call, Target: 4529, Callee: 340}}},                                                                        // 4528 hashMapRef
	{Rule: 372, Edges: []Edge{{Kind: Step, Target: 745}}},                                                                                      // 4529 hashMapRef
	{Rule: 373, Edges: []Edge{{Kind: Call, Target: 4531, Callee: 340}}},                                                                        // 4530 udfRef
	{Rule: 373, Edges: []Edge{{Kind: Step, Target: 747}}},                                                                                      // 4531 udfRef
	{Rule: 374, Edges: []Edge{{Kind: Call, Target: 4533, Callee: 340}}},                                                                        // 4532 nodeMember
	{Rule: 374, Edges: []Edge{{Kind: Step, Target: 749}}},                                                                                      // 4533 nodeMember
	{Rule: 375, Edges: []Edge{{Kind: Call, Target: 4535, Callee: 340}}},                                                                        // 4534 domainRef
	{Rule: 375, Edges: []Edge{{Kind: Step, Target: 751}}},                                                                                      // 4535 domainRef
	{Rule: 376, Edges: []Edge{{Kind: Call, Target: 4537, Callee: 340}}},                                                                        // 4536 userRef
	{Rule: 376, Edges: []Edge{{Kind: Step, Target: 753}}},                                                                                      // 4537 userRef
	{Rule: 377, Edges: []Edge{{Kind: Call, Target: 4539, Callee: 340}}},                                                                        // 4538 tokenRef
	{Rule: 377, Edges: []Edge{{Kind: Step, Target: 755}}},                                                                                      // 4539 tokenRef
	{Rule: 378, Edges: []Edge{{Kind: Call, Target: 4541, Callee: 340}}},                                                                        // 4540 subscriptionRef
	{Rule: 378, Edges: []Edge{{Kind: Step, Target: 757}}},                                                                                      // 4541 subscriptionRef
	{Rule: 379, Edges: []Edge{{Kind: Call, Target: 4543, Callee: 168}}},                                                                        // 4542 nodeRef
	{Rule: 379, Edges: []Edge{{Kind: Step, Target: 759}}},                                                                                      // 4543 nodeRef
	{Rule: 379}, // 4544 nodeRef
}
