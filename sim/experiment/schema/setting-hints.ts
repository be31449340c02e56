// Written from the schemas by: npm run generate -- reference
// Editors complete and explain settings by these types. They refuse nothing: the loader checks the values.

export type SettingHints = {
  /** names the report’s folder, in lower-case letters, digits and hyphens; a scenario in a file is named
   * after the file @default "scenario" */
  name?: string;
  /** what the report answers @default "What do clients notice?" */
  question?: string;
  /** the answer that the author expects */
  hypothesis?: string;
  /** which variants you expect to be best or worst in a figure; the report says whether that came true */
  predictions?: Array<{
    /** the figure that the prediction is about */
    figure?: string;
    /** the variants that you expect to beat all others */
    best?: Array<string>;
    /** the variants that you expect to be worse than all others */
    worst?: Array<string>;
  }>;
  /** the incident that the scenario models */
  incident?: {
    /** what happened, in two sentences */
    story?: string;
    /** who published it */
    source?: string;
    /** where it was published */
    url?: string;
  };
  /** simulated time during which traffic and faults run @default 30000 */
  duration?: Duration;
  /** initial time that is excluded from all figures @default 0 */
  warmup?: Duration;
  cluster?: {
    /** names of the zones, over which nodes are spread in turn, or their number @default ["a","b","c"] */
    zones?: Array<string> | number;
    /** racks in each zone, named r1, r2, …, over which its nodes are spread in turn @default 1 */
    racksPerZone?: number;
    /** needs `count`, `hosts` or `groups`, unless the cluster is imported */
    data?: {
      /** initial data nodes: data-1, data-2, …, which alternate between the zones */
      count?: number;
      /** machines, in place of `count`: host-1, host-2, …; they are in one zone unless you write `zones` */
      hosts?: number;
      /** disks in each host, which share its link and fail with it; each is a data node; 1 by default */
      disksPerHost?: number;
      /** hosts of different hardware, by name, in place of `count`; a fault may target group:NAME */
      groups?: Record<string, {
        /** machines of this group, named after it: old-1, old-2, … */
        hosts?: number;
        /** disks in each of its hosts; by default `cluster.data.disksPerHost` */
        disksPerHost?: number;
        /** the group is switched off until add-nodes names it */
        standby?: boolean;
        /** the zone of all its hosts, instead of those assigned in turn */
        zone?: string;
        /** the rack of all its hosts, instead of those assigned in turn */
        rack?: string;
        /** each disk’s share of the data; by default it follows the capacity */
        weight?: number;
        cpu?: Cpu;
        disk?: Disk;
        /** memory that serves reads without the disk: a size, or a percentage of the data that the traffic
         * stores on an average node; none by default */
        cacheBytes?: number | string;
        /** lru, the default, or segmented-lru: blocks that were read again are protected from scans */
        cachePolicy?: "lru" | "segmented-lru";
        /** size above which gets and puts bypass the cache; by default the size of the cache */
        cacheMaxObjectBytes?: ByteSize;
        /** a cache miss waits for a disk read of the same block that is under way; true by default, and false
         * allows a cache stampede */
        cacheCoalescesMisses?: boolean;
        /** the cache outlives a restart of the process alone, as a page cache does; false by default */
        cacheSurvivesRestart?: boolean;
      }>;
      /** further nodes, or further hosts beside `hosts`, switched off until add-nodes starts them @default 0 */
      standby?: number;
      /** each node’s share of the data; by default it follows the capacity @default 1 */
      weight?: number;
      /** settings of single nodes or hosts, by name */
      overrides?: Record<string, {
        /** what its operators call it, such as osd.5; faults may use this name */
        name?: string;
        /** its share of the data, relative to other nodes */
        weight?: number;
        /** its zone, instead of the one assigned in turn; a standby node may name a zone that is not in
         * `zones` */
        zone?: string;
        /** its rack within the zone */
        rack?: string;
        /** its machine; by default each node has its own */
        host?: string;
        /** its group of hardware; evenkeel fills this in from `groups` */
        group?: string;
        /** the part of an imported disk’s used bytes that is not the store’s, and never moves */
        otherBytes?: ByteSize;
        /** what the imported cluster’s file says about this disk; evenkeel fills this in during the import */
        listed?: {
          /** the device class, which selects the disk’s speeds unless you set `disk.kind`; speeds that you set
           * override those of the class */
          class?: "ssd" | "nvme";
          /** number of disks that work in parallel, if the node represents a whole host */
          disks?: number;
          /** its state at the start of a run; a node that is down does not return */
          state?: "down" | "leaving" | "joining";
        };
        cpu?: Cpu;
        disk?: Disk;
        /** memory that serves reads without the disk: a size, or a percentage of the data that the traffic
         * stores on an average node; none by default */
        cacheBytes?: number | string;
        /** lru, the default, or segmented-lru: blocks that were read again are protected from scans */
        cachePolicy?: "lru" | "segmented-lru";
        /** size above which gets and puts bypass the cache; by default the size of the cache */
        cacheMaxObjectBytes?: ByteSize;
        /** a cache miss waits for a disk read of the same block that is under way; true by default, and false
         * allows a cache stampede */
        cacheCoalescesMisses?: boolean;
        /** the cache outlives a restart of the process alone, as a page cache does; false by default */
        cacheSurvivesRestart?: boolean;
      }>;
      cpu?: Cpu;
      disk?: Disk;
      /** memory that serves reads without the disk: a size, or a percentage of the data that the traffic
       * stores on an average node; none by default */
      cacheBytes?: number | string;
      /** lru, the default, or segmented-lru: blocks that were read again are protected from scans */
      cachePolicy?: "lru" | "segmented-lru";
      /** size above which gets and puts bypass the cache; by default the size of the cache */
      cacheMaxObjectBytes?: ByteSize;
      /** a cache miss waits for a disk read of the same block that is under way; true by default, and false
       * allows a cache stampede */
      cacheCoalescesMisses?: boolean;
      /** the cache outlives a restart of the process alone, as a page cache does; false by default */
      cacheSurvivesRestart?: boolean;
    };
    gateways?: {
      /** gateways, each with a balancer of its own; more by default if a zone or rack fails, or a long run
       * needs them @default 2 */
      count?: number;
      /** the racks in which these nodes are placed in turn, such as r1 or a/r1. Each must hold data nodes.
       * In an imported cluster, these nodes are by default outside its racks */
      racks?: Array<string>;
      cpu?: Cpu;
      disk?: Disk;
    };
    metadata?: {
      /** initial members of the Raft group; 3 by default if a zone, a rack or the leader fails @default 1 */
      count?: 1 | 3 | 5;
      /** further metadata nodes, switched off until the operation add-metadata-member starts them @default 0 */
      standby?: number;
      /** the racks in which these nodes are placed in turn, such as r1 or a/r1. Each must hold data nodes.
       * In an imported cluster, these nodes are by default outside its racks */
      racks?: Array<string>;
      cpu?: Cpu;
      disk?: Disk;
    };
    clients?: {
      /** client processes, which share the traffic; more by default if a long run needs them @default 3 */
      count?: number;
      /** assigns the client processes to the loads in turn, so that no two loads share a process; on by
       * default where max-per-client limits several loads */
      byLoad?: boolean;
      cpu?: Cpu;
      disk?: Disk;
    };
    /** resources shared by the nodes of one host; none by default */
    hosts?: {
      /** cores for which the nodes of a host compete */
      cores?: number;
      /** time on the host’s cores that the kernel and helper threads add to each ms of work, in ms; the
       * `perKiBMs` part of the work adds none */
      background?: number;
      /** like `background`, but only for work that finds an idle core, so it falls as the host fills up */
      wakeUp?: number;
      /** time on the host’s cores for each disk operation */
      diskWorkMs?: number | string;
      /** replaces `diskWorkMs` for appends and syncs */
      diskWriteWorkMs?: number | string;
      /** the scheduler’s time slice: a process with more work keeps its core for up to this time; if absent,
       * it queues for a core before each piece of work */
      sliceMs?: number | string;
      /** sigma of a lognormal factor with mean 1 on each wait for a core: a scheduler does not serve in
       * order of arrival */
      jitter?: number;
      /** the nodes of a host share one disk and its bandwidth, with so many operations in progress at once */
      diskQueueDepth?: number;
      /** all nodes and clients run on one host; failure domains stay as they are */
      single?: boolean;
    };
    /** optional client features; settings.client has the rest */
    client?: {
      /** memory for versions and small bodies; a body is used only once metadata has confirmed its version */
      cacheBytes?: ByteSize;
      /** maximum staleness of a read; by default reads are linearizable */
      staleWithin?: Duration;
      /** repeats slow gets through another gateway, at another replica; puts are never hedged */
      hedge?: {
        /** quantile of recent latencies after which a get is hedged; 0.95 by default */
        quantile?: number | string;
        /** hedges per get; 0.05 by default */
        maxExtra?: number | string;
      };
      /** limits retries; settings.client.retryBudget has other kinds */
      retryBudget?: {
        /** retries earned per request; 0.1 by default */
        ratio?: number | string;
        /** retries that may be saved up; 10 by default */
        burst?: number;
      };
      /** the metadata members that serve reads */
      reads?: "leader" | "any";
      /** the policy that chooses the nodes of each new block; when a node joins, old data then moves only to
       * spread its copies over failure domains */
      newData?: "most-room" | "two-choices" | "room-weighted" | "random";
    };
    network?: {
      latency?: {
        /** one way, within a machine @default {"kind":"fixed","meanMs":0.02} */
        local?: Distribution;
        /** one way, within a rack @default {"kind":"lognormal","meanMs":0.1,"sigma":0.3} */
        rack?: Distribution;
        /** one way, between racks of a zone @default {"kind":"lognormal","meanMs":0.2,"sigma":0.3} */
        zone?: Distribution;
        /** one way, between zones @default {"kind":"lognormal","meanMs":0.8,"sigma":0.3} */
        "cross-zone"?: Distribution;
      };
      /** bandwidth of each host's link, in each direction; 10 Gbit/s by default @default 1250000000 */
      bandwidthPerS?: Bandwidth;
      /** bandwidth of each rack's uplink, in each direction; unlimited by default */
      rackUplinkPerS?: Bandwidth;
      /** share of messages that vanish, on every link but local ones @default 0 */
      lossRate?: number | string;
    };
    /** N: replicas of each partition @default 3 */
    replication?: number;
    /** Reed–Solomon data+parity shards such as '8+3', or a number of copies; overrides replication */
    code?: string | number;
    /** W: replicas on which a write is durable before it is acknowledged; k + 1 by default with a k+m
     * erasure code @default 2 */
    writeQuorum?: number;
    /** units of placement, a power of two; more by default for many disks, or under `client.newData`
     * @default 256 */
    partitions?: number;
    /** hashed, the default, or ordered: neighbouring keys share a partition, as in a store of ranges */
    keyLayout?: "hashed" | "ordered";
    /** bytes on the disks, all replicas counted, as a size, a percentage, imported or none. Any value but
     * none selects a long run. An imported cluster uses imported by default if a fault, a figure or an
     * objective is about moves, repair or fill. The bytes are those under the baseline variant; the
     * others hold the same users’ data */
    stored?: number | string;
    /** in a long run, the relative sizes of the partitions: a list that repeats over them, or a
     * distribution as in `traffic.sizes`. By default they are equal, or as an imported listing gives them */
    partitionSizes?: Array<ByteSize> | {
      kind?: "fixed";
      /** size of every object */
      bytes?: ByteSize;
    } | {
      kind?: "lognormal";
      /** median size */
      medianBytes?: ByteSize;
      /** standard deviation of the natural logarithm: 0 is fixed, 1 spans about ×7 either way in 95 % */
      sigma?: number;
      /** smallest size */
      minBytes?: ByteSize;
      /** larger sizes are cut to it */
      maxBytes?: ByteSize;
    } | {
      kind?: "pareto";
      /** smallest size */
      minBytes?: ByteSize;
      /** tail exponent: at twice the size there are 2^shape times fewer objects */
      shape?: number;
      /** larger sizes are cut to it */
      maxBytes?: ByteSize;
    } | {
      kind?: "bimodal";
      /** median size of the small objects */
      smallBytes?: ByteSize;
      /** median size of the large objects */
      largeBytes?: ByteSize;
      /** share of the objects that are large */
      largeShare?: number | string;
      /** spread of each class around its median, as in `lognormal` @default 0 */
      sigma?: number;
    } | {
      kind?: "correlated";
      /** Spearman's rank correlation of size and popularity: below 0 hot objects are small, as on the web */
      correlation?: number;
      /** the distribution of sizes */
      sizes?: {
        kind?: "lognormal";
        /** median size */
        medianBytes?: ByteSize;
        /** standard deviation of the natural logarithm: 0 is fixed, 1 spans about ×7 either way in 95 % */
        sigma?: number;
        /** smallest size */
        minBytes?: ByteSize;
        /** larger sizes are cut to it */
        maxBytes?: ByteSize;
      } | {
        kind?: "pareto";
        /** smallest size */
        minBytes?: ByteSize;
        /** tail exponent: at twice the size there are 2^shape times fewer objects */
        shape?: number;
        /** larger sizes are cut to it */
        maxBytes?: ByteSize;
      } | {
        kind?: "bimodal";
        /** median size of the small objects */
        smallBytes?: ByteSize;
        /** median size of the large objects */
        largeBytes?: ByteSize;
        /** share of the objects that are large */
        largeShare?: number | string;
        /** spread of each class around its median, as in `lognormal` @default 0 */
        sigma?: number;
      };
    } | null;
    /** in a long run, the stored bytes divided by the stored blocks; a transfer pays a seek for each
     * block. By default it follows from the traffic’s `sizes`, and without them all blocks are full */
    meanBlockBytes?: ByteSize;
    /** bytes a second that a disk repairs or moves, sending and receiving together; values in
     * `cluster.settings.metadata.transfers` override it */
    backfillRate?: Bandwidth;
    /** time for which a node is down before its data is rebuilt; short for
     * `settings.metadata.replaceAfterMs` */
    replaceAfterMs?: Duration;
    /** @default "power-of-two" */
    balancer?: Balancer;
    /** @default "weighted-rendezvous" */
    placement?: Placement;
    /** seeded, the default: each seed hashes partitions to other nodes; fixed: all seeds share one layout */
    layout?: "seeded" | "fixed";
    /** @default "placement-target" */
    rebalancer?: Rebalancer;
    /** settled: the rebalancer has evened out the data before time 0; placed: the data lies where the
     * placement puts it; levelled: settled, and your operators keep each disk below capacity.nearFull.
     * The default is settled if any variant has a fault */
    start?: "settled" | "placed" | "levelled";
    settings?: {
      client?: {
        /** how long an operation may take in all; the default grows by 1 s per 10 MB above 50 MB, below
         * `orphans.graceMs` @default 5000 */
        deadlineMs?: number | string;
        /** extends the deadline of a get or put by its transfer time at this rate */
        minBytesPerS?: number | string;
        /** how long one gateway may take @default 2500 */
        gatewayTimeoutMs?: number | string;
        /** attempts at one step of an operation, the first included @default 3 */
        maxAttempts?: number;
        /** limits retries to gateways and to metadata */
        retryBudget?: {
          /** @default "token-bucket" */
          kind?: "token-bucket";
          /** retries earned per request @default 0.1 */
          ratio?: number | string;
          /** retries that may be saved up @default 10 */
          burst?: number;
        } | {
          kind?: "leaky-bucket";
          /** retries earned per request @default 0.2 */
          ratio?: number | string;
          /** retries per second that are always allowed @default 10 */
          minPerS?: number;
          /** time after which requests and retries expire; the minimum allowance for this time may be spent at
           * once @default 10000 */
          ttlMs?: number | string;
        } | {
          kind?: "throttling";
          /** tokens at first and at most; each failure takes one @default 10 */
          maxTokens?: number;
          /** tokens returned per success; decimals after the third are dropped @default 0.1 */
          tokenRatio?: number | string;
        };
        /** asks for a late block a second time, through another gateway and replica; absent: never */
        hedge?: {
          /** quantile of recent latencies after which a get is hedged @default 0.95 */
          quantile?: number | string;
          /** hedges allowed per block read @default 0.05 */
          maxExtra?: number | string;
          /** hedges that may be saved up @default 5 */
          burst?: number;
        };
        /** size of the cache for object versions and small bodies; 0: no cache @default 0 */
        cacheBytes?: number | string;
        /** bodies larger than this are not cached @default 262144 */
        cachedBodyBytes?: number | string;
        /** default maximum staleness of a get or head; 0: reads see every acknowledged write @default 0 */
        staleWithinMs?: number | string;
        /** which metadata members serve reads @default "leader" */
        metadataReads?: "leader" | "any";
        /** leaves out gateways that have just failed */
        passiveHealth?: {
          /** failed attempts after which a peer is left out; 0: no peer ever is @default 1 */
          maxFails?: number;
          /** how long a failed peer is left out, and how long its failures are remembered @default 10000 */
          failTimeoutMs?: number | string;
          /** whether a time-out is a failure too, as in nginx: then a slow peer is left out like a dead one
           * @default true */
          countTimeouts?: boolean;
        };
        /** first pause before a retry; doubles each time, drawn with full jitter @default 25 */
        backoffMs?: number | string;
        /** objects larger than this are cut into blocks @default 8388608 */
        blockBytes?: number | string;
        /** blocks of one object under way at once @default 4 */
        parallelBlocks?: number;
        /** how long a client keeps to one gateway, unless it fails; by default each block takes the next */
        connectionMs?: number | string;
        /** the policy that chooses the nodes of each new block; by default the block’s name determines them */
        newData?: "most-room" | "two-choices" | "room-weighted" | "random";
        /** under `newData`, time between two looks at the free space @default 1000 */
        spacePollMs?: number | string;
        /** polling interval for the map, in case a notification is lost @default 10000 */
        mapPollMs?: number | string;
        /** how long one metadata member may take to answer @default 1000 */
        metadataTimeoutMs?: number | string;
        /** first pause before metadata is asked again; doubles each time, drawn with full jitter @default 20 */
        metadataBackoffMs?: number | string;
      };
      gateway?: {
        /** how long one data node may take to answer a read @default 1000 */
        attemptTimeoutMs?: number | string;
        /** how long a replica may take to make a block durable @default 3000 */
        writeTimeoutMs?: number | string;
        /** silence after which a data node counts as timed out, even if the caller gave up before
         * attemptTimeoutMs or writeTimeoutMs @default 1000 */
        overdueMs?: number | string;
        /** attempts at a read, the first included; a replica that lacks the block does not count @default 3 */
        maxAttempts?: number;
        /** how reads get past a slow node under an erasure code */
        shardReads?: {
          /** shards beyond k that every read asks for; the first k to arrive count @default 0 */
          extra?: number;
          /** wait after which all remaining shards are asked for; attemptTimeoutMs if absent */
          hedgeAfterMs?: number | string;
        };
        /** limits retries to data nodes */
        retryBudget?: {
          /** @default "token-bucket" */
          kind?: "token-bucket";
          /** retries earned per request @default 0.2 */
          ratio?: number | string;
          /** retries that may be saved up @default 10 */
          burst?: number;
        } | {
          kind?: "leaky-bucket";
          /** retries earned per request @default 0.2 */
          ratio?: number | string;
          /** retries per second that are always allowed @default 10 */
          minPerS?: number;
          /** time after which requests and retries expire; the minimum allowance for this time may be spent at
           * once @default 10000 */
          ttlMs?: number | string;
        } | {
          kind?: "throttling";
          /** tokens at first and at most; each failure takes one @default 10 */
          maxTokens?: number;
          /** tokens returned per success; decimals after the third are dropped @default 0.1 */
          tokenRatio?: number | string;
        };
        /** maximum pause before a read’s first retry (0: none), and the cap for later ones; doubles each time,
         * with full jitter */
        retryBackoff?: {
          /** longest pause before the first retry; the limit grows with each further one @default 0 */
          baseMs?: number | string;
          /** longest pause before any retry @default 100 */
          maxMs?: number | string;
        };
        /** leaves out data nodes that refused or reset an attempt, until the failure detector knows */
        passiveHealth?: {
          /** failed attempts after which a peer is left out; 0: no peer ever is @default 1 */
          maxFails?: number;
          /** how long a failed peer is left out, and how long its failures are remembered @default 10000 */
          failTimeoutMs?: number | string;
          /** whether a time-out is a failure too, as in nginx: then a slow peer is left out like a dead one
           * @default false */
          countTimeouts?: boolean;
          /** whether an error answer is a failure too, as in nginx with proxy_next_upstream http_500 http_503
           * @default false */
          countErrors?: boolean;
          /** a read whose replicas are all left out tries them anyway, or fails at once, as in nginx from 1.11.5
           * @default "try" */
          whenAllOut?: "try" | "fail";
        };
        /** false: the gateway ignores the health of replicas and reports none; passiveHealth, outlierEjection,
         * circuitBreaker, slowStart and panicShare are off @default true */
        healthChecks?: boolean;
        /** stops reading from nodes that fail more often than their peers */
        outlierEjection?: {
          /** how often failure rates are evaluated and expired ejections end @default 10000 */
          intervalMs?: number | string;
          /** how long a first ejection lasts @default 30000 */
          baseEjectionMs?: number | string;
          /** maximum duration of an ejection, however often it is repeated @default 300000 */
          maxEjectionMs?: number | string;
          /** share of the data nodes beyond which no more are ejected @default 0.1 */
          maxEjectedShare?: number | string;
          /** false: maxEjectedShare is never exceeded; true: one node may be ejected even if that exceeds the
           * share (Envoy 1.31); unset: the last ejection may exceed the share (gRPC) */
          alwaysEjectOne?: boolean;
          /** consecutive faults that eject a node at once; 0: off @default 5 */
          consecutiveFaults?: number;
          successRate?: {
            /** a node is ejected if its success rate is this many standard deviations below the mean; 0: off
             * @default 1.9 */
            stdevFactor?: number;
            /** minimum requests per interval for a node to be evaluated @default 100 */
            minimumRequests?: number;
            /** minimum number of nodes with minimumRequests; with fewer, this rule ejects no node @default 5 */
            minimumBackends?: number;
          };
          failureShare?: {
            /** share of failures beyond which a node is ejected; 1: off @default 1 */
            threshold?: number | string;
            /** minimum requests per interval for a node to be evaluated @default 50 */
            minimumRequests?: number;
            /** minimum number of nodes with minimumRequests; with fewer, this rule ejects no node @default 5 */
            minimumBackends?: number;
          };
        };
        /** sends nothing to a node that keeps failing, then probes it */
        circuitBreaker?: {
          /** consecutive faults that open a circuit; 0: off @default 5 */
          consecutiveFaults?: number;
          /** share of faults among the recent calls that opens the circuit; 1: only if all of them failed
           * @default 0.5 */
          failureShare?: number | string;
          /** number of recent calls over which shares are computed @default 100 */
          windowCalls?: number;
          /** minimum calls before failureShare and slowShare apply; when half-open, at most the number of probes
           * @default 20 */
          minimumCalls?: number;
          /** a call that takes longer is slow @default 60000 */
          slowMs?: number | string;
          /** share of slow calls among the recent calls that opens the circuit @default 1 */
          slowShare?: number | string;
          /** how long a circuit stays open before it is probed @default 5000 */
          openMs?: number | string;
          /** calls allowed when half-open; the circuit closes if their failure and slow shares are below the
           * limits, else it reopens @default 3 */
          probes?: number;
          /** how long a half-open circuit waits for its probes before it reopens; 0: no limit @default 0 */
          halfOpenMs?: number | string;
        };
        /** limits on open requests per data node */
        backendLimits?: {
          /** open requests to one data node; Envoy: max_requests, HAProxy: maxconn @default 1024 */
          maxRequests?: number;
          /** open retries to one data node; Envoy: max_retries @default 3 */
          maxRetries?: number;
          /** how long a read waits for room while all its replicas are at their limit, before it is refused; 0:
           * it is refused at once, as in Envoy. HAProxy: timeout queue @default 0 */
          queueTimeoutMs?: number | string;
        };
        /** a node that joins or returns gets its weight little by little */
        slowStart?: {
          /** how long a node takes to get its full weight @default 30000 */
          windowMs?: number | string;
          /** 1: linear; more: faster at the beginning @default 1 */
          aggression?: number;
          /** share of its weight that it starts with @default 0.1 */
          minWeightShare?: number | string;
        };
        /** share of healthy data nodes below which reads ignore health; never applies while at least 5 in 7
         * nodes are healthy, as in Envoy; 0: off @default 0 */
        panicShare?: number | string;
        /** the layers that each request passes through, outermost first @default ["deadline","max-in-flight"] */
        middleware?: Array<string | CustomPart>;
        /** what Retry-After says to requests that are shed or that no node can serve @default 100 */
        retryAfterMs?: number | string;
        /** subtracted from the caller’s deadline, so that the answer still arrives in time @default 0 */
        deadlineMarginMs?: number | string;
        /** requests in progress beyond which new ones are shed @default 4096 */
        maxInFlight?: number;
        /** requests in progress per client beyond which its new ones are shed @default 256 */
        maxInFlightPerClient?: number;
        /** declared size of a block beyond which it is refused @default 67108864 */
        maxBodyBytes?: number | string;
        /** a limit on requests in progress that adapts to the latency */
        adaptiveConcurrency?: {
          /** requests in progress at the start @default 100 */
          initialLimit?: number;
          /** lower bound of the concurrency limit @default 20 */
          minLimit?: number;
          /** upper bound of the concurrency limit @default 4096 */
          maxLimit?: number;
          /** requests whose mean latency makes one sample @default 50 */
          windowRequests?: number;
          /** samples over which the usual latency is averaged @default 100 */
          longWindows?: number;
          /** multiple of the usual latency that is tolerated before the limit falls @default 1.5 */
          tolerance?: number;
          /** share of the way that one sample moves the limit @default 0.2 */
          smoothing?: number | string;
          /** share of the limit beyond which writes are shed @default 0.8 */
          writeShare?: number | string;
        };
        accessLog?: {
          /** log every n-th request; 1: all @default 100 */
          everyNth?: number;
          /** number of log entries that are kept; the oldest are dropped first @default 1024 */
          entries?: number;
        };
        /** polling interval for the map, in case a notification is lost @default 10000 */
        mapPollMs?: number | string;
        /** how long one metadata member may take to answer @default 1000 */
        metadataTimeoutMs?: number | string;
        /** first pause before metadata is asked again; doubles each time, drawn with full jitter @default 20 */
        metadataBackoffMs?: number | string;
        /** how often the health of data nodes is reported to metadata, while there is traffic @default 1000 */
        reportEveryMs?: number | string;
        /** how often the gateway tells metadata of replicas that acknowledged a write after it was answered;
         * also the minimum delay of that report @default 500 */
        confirmEveryMs?: number | string;
      };
      dataNode?: {
        /** size at which a new segment file begins, counted in the declared sizes of its blocks @default
         * 67108864 */
        segmentBytes?: number | string;
        /** always-group: acknowledged when synced, many appends sharing one sync; never: when written @default
         * "always-group" */
        fsync?: "always-group" | "never";
        /** share of live data below which a full segment is compacted @default 0.5 */
        compactionLiveShare?: number | string;
        /** how fast segments are rewritten, read and written together @default 67108864 */
        compactionBytesPerSecond?: number | string;
        /** how long requests may put off one step of a compaction @default 50 */
        compactionPatienceMs?: number | string;
        /** whether all blocks are periodically read and verified @default "on" */
        scrub?: "on" | "off";
        /** how fast blocks are verified; as HDFS does by default @default 1048576 */
        scrubBytesPerSecond?: number | string;
        /** declared bytes of neighbouring blocks that are verified by one read @default 262144 */
        scrubWindowBytes?: number | string;
        /** minimum time between the starts of two scrub passes; the first starts at a random point within it
         * @default 60000 */
        scrubPassMs?: number | string;
        /** interval between checkpoints of scrub progress @default 30000 */
        scrubCheckpointMs?: number | string;
        /** how long requests may put off one step of the scrub @default 1000 */
        scrubPatienceMs?: number | string;
        /** requests in progress beyond which scrub and compaction are put off @default 4 */
        yieldAboveInFlight?: number;
        /** fullness beyond which new blocks are refused @default 0.95 */
        readOnlyRatio?: number | string;
        /** how far the fullness must fall below readOnlyRatio before new blocks are accepted again @default
         * 0.02 */
        readOnlyHysteresis?: number | string;
        /** share of the disk beyond readOnlyRatio that copies for repairs and moves may use @default 0.02 */
        repairReserve?: number | string;
        /** share of the disk that only tombstones may use, so that deletes always work @default 0.01 */
        deleteReserve?: number | string;
        /** how long no block is accepted after the disk itself had no space @default 5000 */
        noSpaceRetryMs?: number | string;
        /** failed operations within failingWindowMs after which a disk counts as failing @default 5 */
        failingErrors?: number;
        /** time within which failingErrors are counted @default 60000 */
        failingWindowMs?: number | string;
        /** a block that stays unreadable for this long is written anew, and a disk that reads nothing ends its
         * process @default 60000 */
        unreadableMs?: number | string;
        /** what is refused once the lease has run out; blocks never change, so reads are safe without one
         * @default "writes" */
        leaseGuards?: "writes" | "reads-and-writes";
        /** largest declared size of a block @default 67108864 */
        maxBlockBytes?: number | string;
        /** requests in progress beyond which new ones are refused @default 1024 */
        maxInFlight?: number;
        /** window of the traffic that is reported to metadata @default 5000 */
        trafficWindowMs?: number | string;
        /** copies for other nodes in progress at once @default 16 */
        maxCopiesOut?: number;
        /** how much is read at once at start-up and in compaction @default 262144 */
        scanWindowBytes?: number | string;
        /** blocks in progress at once in one transfer @default 4 */
        transferWindow?: number;
        /** how long a source may take for one block @default 10000 */
        transferTimeoutMs?: number | string;
        /** times that all sources are asked for a block before it is given up @default 3 */
        transferRounds?: number;
        /** pause between two rounds @default 200 */
        transferRetryMs?: number | string;
        /** how long a peer is reported as unreachable after a failed copy @default 10000 */
        unreachableMs?: number | string;
        /** how often a leaving node asks whether it may stop @default 1000 */
        leaveEveryMs?: number | string;
        /** how long one metadata member may take to answer @default 1000 */
        metadataTimeoutMs?: number | string;
        /** first pause before metadata is asked again @default 50 */
        metadataBackoffMs?: number | string;
        /** timeout after which registration starts again @default 5000 */
        registerTimeoutMs?: number | string;
      };
      metadata?: {
        /** time between two heartbeats of a data node @default 1000 */
        heartbeatMs?: number | string;
        /** how long a node may serve after its last acknowledged beat; 3 beats or more @default 4000 */
        leaseMs?: number | string;
        /** silence after which a node is suspect @default 3000 */
        suspectAfterMs?: number | string;
        /** T1: silence after which a node is down; not below the lease @default 5000 */
        downAfterMs?: number | string;
        /** T2: time down after which replicas are rebuilt elsewhere; twice T1 or more; 10 min in a long run
         * @default 60000 */
        replaceAfterMs?: number | string;
        /** return, the default: a partition’s first replica is first again after an outage; stay: the replica
         * that took over remains first */
        primaries?: "return" | "stay";
        /** how long a flapping node stays suspect after it returns; doubles each time @default 5000 */
        flapHoldMs?: number | string;
        /** time without going down after which a node’s flaps are forgotten @default 300000 */
        flapForgetMs?: number | string;
        /** limits on how many nodes metadata takes out of service automatically */
        zoneGuard?: {
          /** largest share of the nodes that may be replaced, or be gray, at once @default 0.34 */
          maxFraction?: number | string;
          /** whether nodes may be replaced, or marked gray, when that takes out their whole zone; applies to
           * zones of more than one node @default false */
          wholeZone?: boolean;
          /** whether nodes may be replaced while their whole rack is down @default true */
          wholeRack?: boolean;
          /** no node is replaced while less than this share of the nodes is still unreplaced @default 0 */
          minInShare?: number | string;
          /** time before a node is replaced if its whole host is down; applies only if longer than
           * replaceAfterMs */
          wholeHostAfterMs?: number | string;
        };
        /** delays failure detection, repair and garbage collection until enough nodes have reported to a new
         * leader */
        safeMode?: {
          /** share of the nodes that must report to a new leader before it judges any to be down @default 0.8 */
          share?: number | string;
          /** maximum duration of safe mode @default 30000 */
          limitMs?: number | string;
        };
        /** suspicion by reports of peers */
        suspicion?: {
          /** number of peers that must report a node unreachable to make it suspect despite its heartbeats
           * @default 2 */
          peers?: number;
          /** how long a report from a peer or gateway stays valid @default 5000 */
          windowMs?: number | string;
          /** minimum time that a reported node stays suspect; doubles each time @default 5000 */
          holdMs?: number | string;
        };
        /** when metadata marks a live node as gray (slow or partly failing), which takes its data traffic away */
        gray?: {
          /** a node is an outlier if its median latency is this multiple of the other nodes' @default 4 */
          slowFactor?: number;
          /** a median latency below this is never an outlier @default 20 */
          slowLeastMs?: number | string;
          /** share of failed attempts from which a node is an outlier, if its share is also at least twice the
           * median of the other nodes @default 0.25 */
          errorShare?: number | string;
          /** minimum attempts at a node in one health report of a gateway; with fewer, the report does not count
           * for that node @default 8 */
          leastAttempts?: number;
          /** consecutive health reports of one gateway in which a node must be an outlier @default 3 */
          windows?: number;
          /** how long a node stays gray at least, doubling with each relapse @default 10000 */
          holdMs?: number | string;
        };
        /** how long the last replicas of a write may take before they count as incomplete @default 2000 */
        stragglerGraceMs?: number | string;
        /** age at which the blocks of replaced and deleted versions are deleted @default 60000 */
        garbageGraceMs?: number | string;
        /** age at which a tombstone may be removed, once all its blocks are gone @default 600000 */
        tombstoneMs?: number | string;
        /** how long a new replica is assumed to carry its predecessor’s traffic, whatever its node reports
         * @default 10000 */
        trafficSettleMs?: number | string;
        /** how long a former owner keeps its copy after a move @default 10000 */
        dropGraceMs?: number | string;
        /** number of revisions for which the result of a write is kept for retries @default 65536 */
        tokenRevisions?: number;
        /** version history, kept so that a paginated listing can continue at the revision of its first page */
        listHistory?: {
          /** versions kept after they were replaced or deleted @default 16384 */
          versions?: number;
          /** how long replaced and deleted versions are kept @default 300000 */
          ms?: number | string;
        };
        /** clean-up of blocks that no object refers to, and of nodes that hold other blocks than they should */
        orphans?: {
          /** age at which a block that no object refers to is deleted; above the longest upload @default 120000 */
          graceMs?: number | string;
          /** how long the digest of a node’s blocks must differ from the expected one before the node is asked
           * to list its blocks @default 10000 */
          mismatchMs?: number | string;
          /** time between two inventories of one partition on one node @default 60000 */
          everyMs?: number | string;
          /** inventories under way at once @default 4 */
          perRound?: number;
          /** how long a deleted orphan is remembered by its id @default 3600000 */
          condemnedMs?: number | string;
        };
        /** time between two rounds of planning @default 250 */
        planEveryMs?: number | string;
        /** how long a rebalancer's plan is kept; by default for one round, or longer in a large cluster */
        replanEveryMs?: number | string;
        /** how long membership must be stable before partitions are rebalanced @default 2000 */
        settleMs?: number | string;
        /** minimum time before a rebalanced partition may return to the node that it left @default 60000 */
        hysteresisMs?: number | string;
        transfers?: {
          /** repairs open at once @default 32 */
          repairs?: number;
          /** other moves open at once @default 16 */
          moves?: number;
          /** of these, moves that only even out data or load and drain no node; by default no separate limit */
          rebalances?: number;
          /** transfers open at once per node, in and out counted together @default 4 */
          perNode?: number;
          /** which holder sends a replica that moves; in Cassandra a leaving node sends all of its own.
           * `same-zone` prefers holders in the receiver's zone that are below `perNode`, also for repairs
           * @default "least-busy" */
          sender?: "least-busy" | "former-owner" | "same-zone";
          /** rate limit of each transfer @default 33554432 */
          bytesPerSecond?: number | string;
          /** times that a transfer is tried before it has failed @default 3 */
          attempts?: number;
          /** a transfer without a report for this long is ordered again @default 30000 */
          silenceMs?: number | string;
          /** pause after a failed transfer; twice as long after further failures @default 10000 */
          backoffMs?: number | string;
          /** p99 of client gets beyond which transfers slow down, by default 250 ms. If you set it, no new move
           * begins while the p99 is above it, except repairs and copies of hot keys */
          clientP99LimitMs?: number | string;
          /** minimum rate of a throttled transfer @default 1048576 */
          leastBytesPerSecond?: number | string;
          /** rate that a throttled transfer gains for each second in which gets stay within clientP99LimitMs
           * @default 2097152 */
          increaseBytesPerSecond?: number | string;
        };
        capacity?: {
          /** fullness from which a node is reported as nearly full @default 0.85 */
          nearFull?: number | string;
          /** fullness beyond which a node is no target of moves @default 0.9 */
          noBackfill?: number | string;
          /** fullness beyond which a data node takes no new blocks @default 0.95 */
          readOnly?: number | string;
          /** fullness beyond which a node also refuses repairs; the space above readOnly is reserved for them
           * @default 0.97 */
          repair?: number | string;
        };
        /** clock of the replicated log, of 3 or 5 members */
        raft?: {
          /** length of a tick @default 100 */
          tickMs?: number | string;
          /** ticks without a leader before an election; up to twice as many @default 10 */
          electionTicks?: number;
          /** ticks between a leader's heartbeats @default 1 */
          heartbeatTicks?: number;
        };
        /** minimum log size before a snapshot truncates it @default 8388608 */
        snapshotBytes?: number | string;
      };
    };
    import?: string | {
      /** relative to the scenario or to where evenkeel is started: a listing such as `ceph osd df tree`, a
       * folder of Ceph’s dumps, or a table */
      file?: string;
      /** the CRUSH root to import; by default the one with the most devices */
      root?: string;
      /** only disks of this device class, such as `ssd`; by default all */
      class?: string;
      /** capacity of a disk of mean weight, if the file gives no capacities. By default a long run assumes
       * that the disks have enough space, and Ceph’s weights are read as TiB */
      capacity?: ByteSize;
      /** what each data node represents: a disk, or a host with all its disks @default "disk" */
      each?: "disk" | "host";
    };
  };
  /** where an imported cluster is from: evenkeel writes it when it reads one */
  listing?: {
    /** such as Ceph; '' if the file does not show it */
    system?: string;
    /** what capacity.noBackfill stands for; it then decides whether data fits */
    limitName?: string;
    /** if a disk’s limit depends on its size; capacity.noBackfill is then that of the largest */
    limit?: {
      fill?: number;
      maxFreeBytes?: number | string;
    };
    /** the run’s disks have ample room, so its own fills mean nothing */
    isRoomAssumed?: true;
    /** the store may keep copies less far apart than a run does */
    isCrowded?: true;
    /** what the run leaves out, and may overturn its answer */
    cautions?: Array<string>;
    /** the size of each partition, from the largest down, and the name of the largest */
    shards?: {
      sizes?: Array<number>;
      largest?: string;
    };
  };
  traffic?: Load | {
    /** several loads at once, by name, each with the fields of traffic */
    loads?: Record<string, Load>;
  };
  /** how the failure logs among the faults are played: evenkeel writes it when it reads them */
  outages?: {
    timeScale?: number;
    repairTime?: Duration;
    copySpeed?: number;
    /** @default [] */
    played?: Array<string>;
    cautions?: Array<string>;
  };
  variants?: Record<string, {
    balancer?: Balancer;
    placement?: Placement;
    rebalancer?: Rebalancer;
    /** Reed–Solomon data+parity shards such as '8+3', or a number of copies; overrides replication */
    code?: string | number;
    /** the settings that this variant changes, by their path in the scenario */
    set?: Record<string, unknown>;
    /** runs the store with this deliberate bug; give an unknown name to list them all */
    defect?: string;
    /** the expected outcome on every seed; any other fails the run */
    expect?: {
      /** the state of the store after the faults have ended */
      runState?: "stable" | "vulnerable" | "metastable";
      /** the checks that you expect to fail. The first must fail, the other listed checks may fail, and all
       * unlisted checks must pass */
      violates?: Array<string>;
      /** limits, by figure */
      figures?: Record<string, {
        /** highest accepted value, in the figure’s unit */
        max?: number | string;
        /** lowest accepted value, in the figure’s unit */
        min?: number | string;
      }>;
    };
    /** as in the scenario; only the written values change */
    cluster?: Record<string, unknown>;
    /** as in the scenario; only the written values change */
    traffic?: Record<string, unknown>;
    /** in place of the scenario’s */
    faults?: Array<Record<string, unknown>>;
    /** in place of the scenario’s */
    duration?: Duration;
    /** in place of the scenario’s */
    warmup?: Duration;
  }>;
  /** one path in the scenario with a list of values; every variant runs with each value */
  sweep?: Record<string, Array<unknown>> | null;
  /** the variant that the others are compared with; the first one by default */
  baseline?: string;
  /** number of seeds, counted from 1; a list, such as [7]; or auto: as many as the answer needs @default
   * 5 */
  seeds?: number | Array<number> | "auto";
  /** custom figures */
  figures?: Array<CustomPart>;
  /** the figures that answer the question, the most important first. A variant cannot win if one of them
   * did not finish, such as the time of a repair that never ended */
  answeredBy?: Array<string>;
  /** objectives, by figure; a plain value is a maximum if lower is better, and a minimum if higher is
   * better */
  slo?: Record<string, {
    /** highest accepted value, in the figure’s unit */
    max?: number | string;
    /** lowest accepted value, in the figure’s unit */
    min?: number | string;
  } | number | string>;
  /** latency above which a request counts in the figure harmedRequests; by default the p99 objective of
   * the request’s operation */
  slowAbove?: Duration;
  /** how the initial objects are stored before time 0; clients: by puts; bulk: directly on the data
   * nodes; fastest: in bulk, unless a custom gateway layer or a client cache needs the puts */
  fill?: "clients" | "bulk" | "fastest";
  /** approximate number of requests traced across nodes, as a sample; tracing costs time */
  followRequests?: number;
  hotspot?: {
    /** multiple of a node’s fair share beyond which a partition or key is hot, and a node uneven @default
     * 2 */
    factor?: number;
    /** how long it must be over that multiple @default 1000 */
    for?: Duration;
    /** hotspots are ranked by attempts that fail or take longer than this; 50 ms by default */
    slow?: Duration;
  };
  /** time limit for full redundancy after the last fault and the end of traffic. The store’s wait for a
   * lost or suspect node is added. If you do not set the limit, only a store that has stalled fails the
   * check @default 30000 */
  convergeWithin?: Duration;
  checks?: {
    /** custom checks */
    custom?: Array<CustomPart>;
    /** the keys whose operations are checked for linearizability; sampled: a sample and the hottest keys;
     * all: up to 20,000 keys; off: none @default "sampled" */
    linearizability?: "sampled" | "all" | "off";
    /** allows faults that affect nothing, which otherwise fail the run; a fault fitted to a log may need
     * this */
    idleFaults?: boolean;
    /** every acknowledged object must be readable at the end, however many disks the faults took; for
     * faults that put old disks back */
    noLoss?: boolean;
    /** whether the trial is run again, with and without observers, and must give the same events @default
     * false */
    determinism?: boolean;
    /** idle time between the end of repairs and the final checks; leftover blocks are checked only once
     * their grace period has passed @default 0 */
    rest?: Duration;
  };
  /** the policy of `evenkeel gate` for each figure */
  gate?: Record<string, {
    kind?: "paired";
    /** how much worse than the baseline the mean over seeds may be, in % of the baseline */
    worsePercent?: number | string;
    /** the same allowance in the figure's unit; the larger of the two counts @default 0 */
    worseAbsolute?: number | string;
    /** overrides the direction in which the figure is better */
    better?: "lower" | "higher";
  } | {
    kind?: "band";
    /** how much worse than the baseline the mean over seeds may be, in % of the baseline */
    worsePercent?: number | string;
    /** the same allowance in the figure's unit; the larger of the two counts @default 0 */
    worseAbsolute?: number | string;
    /** overrides the direction in which the figure is better */
    better?: "lower" | "higher";
  } | {
    kind?: "exact";
    /** overrides the direction in which the figure is better */
    better?: "lower" | "higher";
  } | {
    kind?: "ratchet";
    /** overrides the direction in which the figure is better */
    better?: "lower" | "higher";
  } | {
    kind?: "budget";
    /** highest accepted value, in the figure’s unit */
    max?: number | string;
    /** lowest accepted value, in the figure’s unit */
    min?: number | string;
    /** overrides the direction in which the figure is better */
    better?: "lower" | "higher";
  }>;
};

type Duration = number | string;

type Cpu = {
  /** messages that a node works on at once */
  cores?: number;
  /** 1 is nominal; 0.5 takes twice as long */
  speed?: number;
  /** processor time by kind of message, such as block.read; `default` is for other requests */
  costs?: Record<string, ServiceTime>;
  /** factor on the processor time per message while all cores are busy, since the process then need not
   * wake up; the time per KiB is not affected */
  batched?: number | string;
  /** `batched` fades while the process sleeps: after a sleep of this length, half of its saving is left */
  coolingMs?: number | string;
  /** processor time for each message that is sent; none if absent */
  send?: ServiceTime;
  /** processor time for each timer that fires; none if absent */
  timer?: Distribution;
  /** the whole process stands still at random times, as for garbage collection */
  stalls?: {
    /** mean time between stalls */
    everyMs?: number | string;
    /** time of one stall */
    length?: Distribution;
    /** only time in which all cores of the node are busy counts, so stalls grow with the load */
    whileBusy?: boolean;
  };
};

type Disk = "hdd" | "ssd" | "nvme" | {
  /** the speeds of a real drive, which the other fields override; `disk: nvme` is short for it */
  kind?: "hdd" | "ssd" | "nvme";
  /** size of the disk */
  capacity?: ByteSize;
  /** space taken by data that is not the store’s, in addition to `stored`; on an imported disk, all used
   * bytes, including the store’s */
  used?: ByteSize;
  /** access time of a read, a truncation or a file’s removal */
  seek?: Duration | Distribution;
  /** access time of an append, beside its transfer; none by default */
  append?: Duration | Distribution;
  /** transfer rate, shared by all operations in progress */
  bandwidthPerS?: Bandwidth;
  /** time of a sync, once the appends before it have reached the disk */
  sync?: Duration | Distribution;
  /** operations in progress at once */
  queueDepth?: number;
  /** changes of one file run one at a time, and those that wait do not count for `queueDepth` */
  serialWrites?: boolean;
};

type ByteSize = number | string;

type Distribution = {
  kind?: "fixed";
  /** mean, in ms */
  meanMs?: number | string;
} | {
  kind?: "exponential";
  /** mean, in ms */
  meanMs?: number | string;
} | {
  kind?: "lognormal";
  /** mean, in ms */
  meanMs?: number | string;
  /** standard deviation of the logarithm; 0.5 is mild, 1 has a long tail (p99 about 6 × the mean) */
  sigma?: number;
} | {
  kind?: "quantiles";
  /** by percentile, such as p50 and p99.9; linear between them, constant beyond the first and the last */
  ms?: Record<string, number>;
};

type Bandwidth = number | string;

type Balancer = "random"
| "weighted-random"
| "round-robin"
| "smooth-weighted-round-robin"
| "static-stride"
| "earliest-deadline-first"
| "haproxy-roundrobin"
| "least-outstanding"
| "haproxy-leastconn"
| "weighted-least-request"
| "power-of-two"
| "power-of-d"
| "join-shortest-queue"
| "join-idle-queue"
| "ewma"
| "peak-ewma"
| "least-time"
| "prequal"
| "c3"
| "ring-hash"
| "ketama"
| "nginx-hash"
| "nginx-hash-consistent"
| "haproxy-map"
| "haproxy-consistent"
| "envoy-ring-hash"
| "maglev"
| "rendezvous"
| "bounded-load-ring"
| "primary-first"
| "zone-aware"
| "deterministic-subset"
| "deterministic-aperture"
| {
  name?: "random";
  options?: {
    /** Draw in proportion to weight; false: all backends alike. @default true */
    weighted?: boolean;
  };
}
| {
  name?: "weighted-random";
  options?: Record<string, unknown>;
}
| {
  name?: "round-robin";
  options?: Record<string, unknown>;
}
| {
  name?: "smooth-weighted-round-robin";
  options?: {
    /** A failure lowers the effective weight by weight / maxFails; 0: failures cost nothing. @default 1 */
    maxFails?: number;
  };
}
| {
  name?: "static-stride";
  options?: Record<string, unknown>;
}
| {
  name?: "earliest-deadline-first";
  options?: Record<string, unknown>;
}
| {
  name?: "haproxy-roundrobin";
  options?: Record<string, unknown>;
}
| {
  name?: "least-outstanding";
  options?: {
    /** Among equally loaded backends, a failure lowers the effective weight by weight / maxFails; 0:
     * failures cost nothing. @default 1 */
    maxFails?: number;
  };
}
| {
  name?: "haproxy-leastconn";
  options?: Record<string, unknown>;
}
| {
  name?: "weighted-least-request";
  options?: {
    /** How many backends are looked at, with replacement, while all have one weight. @default 2 */
    choiceCount?: number;
    /** Where weights differ: a backend counts as weight / (requests in flight + 1)^bias; 0: by weight
     * alone. @default 1 */
    activeRequestBias?: number;
  };
}
| {
  name?: "power-of-two";
  options?: {
    /** How many distinct backends are looked at for a pick. @default 2 */
    choices?: number;
  };
}
| {
  name?: "power-of-d";
  options?: {
    /** How many distinct backends are looked at for a pick; all of them where there are fewer. @default 3 */
    d?: number;
  };
}
| {
  name?: "join-shortest-queue";
  options?: Record<string, unknown>;
}
| {
  name?: "join-idle-queue";
  options?: Record<string, unknown>;
}
| {
  name?: "ewma";
  options?: {
    /** Time in ms after which a sample’s weight has decayed to 1 / e. @default 10000 */
    decayMs?: number | string;
    /** How many distinct backends are looked at for a pick. @default 2 */
    choices?: number;
  };
}
| {
  name?: "peak-ewma";
  options?: {
    /** Time in ms after which a sample’s weight has decayed to 1 / e. @default 10000 */
    decayMs?: number | string;
  };
}
| {
  name?: "least-time";
  options?: {
    /** How many of a backend’s last latencies are averaged. @default 100 */
    samples?: number;
  };
}
| {
  name?: "prequal";
  options?: {
    /** Probes sent for a request; fractions add up. @default 3 */
    probesPerRequest?: number;
    /** Probe answers removed from the pool per request, alternating between oldest and worst; fractions
     * add up. @default 1 */
    removalsPerRequest?: number;
    /** Answers that are kept, at most one a backend. @default 16 */
    poolSize?: number;
    /** Older answers are forgotten. @default 1000 */
    maxAgeMs?: number | string;
    /** Idle time after which probes are sent without a request. @default 500 */
    maxIdleMs?: number | string;
    /** A backend is hot with more requests in flight than this quantile of the latest answers; 0: by
     * requests alone, 1: by latency alone. @default 0.84 */
    hotQuantile?: number | string;
    /** How much more often than needed an answer may be used: δ in (1 + δ) / ((1 − m/n) probes −
     * removals). @default 1 */
    reuseSlack?: number;
  };
}
| {
  name?: "c3";
  options?: {
    /** Number of gateways, by which local requests in flight are multiplied. 0: all known gateways.
     * @default 0 */
    clients?: number;
    /** Weight of the newest answer in the moving averages. @default 0.9 */
    smoothing?: number | string;
    /** Skip a backend whose recent send rate exceeds its answer rate. @default true */
    rateControl?: boolean;
    /** Count no answer that follows 20 ms without one, as the authors’ code does: fewer than 50 answers
     * per second then look like none. @default false */
    dropsAfterPause?: boolean;
  };
}
| {
  name?: "ring-hash";
  options?: {
    /** Ring points of a backend of mean weight; imbalance falls with the square root of this number.
     * @default 160 */
    virtualNodes?: number;
  };
}
| {
  name?: "ketama";
  options?: {
    /** Points of a backend of mean weight, four a digest; libketama has 160. @default 160 */
    virtualNodes?: number;
  };
}
| {
  name?: "nginx-hash";
  options?: {
    /** How many backends that are not eligible are passed over before smooth weighted round robin takes
     * over. @default 20 */
    maxTries?: number;
    /** In the fallback to round robin, a failure lowers the effective weight by weight / maxFails; 0:
     * failures cost nothing. @default 1 */
    maxFails?: number;
  };
}
| {
  name?: "nginx-hash-consistent";
  options?: {
    /** Points of backends that are not eligible that are passed over before smooth weighted round robin
     * takes over. @default 20 */
    maxTries?: number;
    /** In the fallback to round robin, a failure lowers the effective weight by weight / maxFails; 0:
     * failures cost nothing. @default 1 */
    maxFails?: number;
    /** The name of each data node in nginx’s `server` lines, which decides its points; by default its id. */
    servers?: Record<string, string>;
  };
}
| {
  name?: "haproxy-map";
  options?: {
    /** How keys are hashed. @default "sdbm" */
    hash?: "sdbm" | "djb2" | "wt6" | "crc32";
    /** Whether the hash is mixed once more. @default false */
    avalanche?: boolean;
  };
}
| {
  name?: "haproxy-consistent";
  options?: {
    /** How keys are hashed. @default "sdbm" */
    hash?: "sdbm" | "djb2" | "wt6" | "crc32";
    /** Whether the hash is mixed once more; otherwise keys that differ only at the end cluster. @default
     * true */
    avalanche?: boolean;
    /** Limit on a backend’s requests in flight, in % of its fair share among the eligible backends; 0: no
     * limit. @default 0 */
    hashBalanceFactor?: number | string;
  };
}
| {
  name?: "envoy-ring-hash";
  options?: {
    /** Points of the whole ring, at least. @default 1024 */
    minRingSize?: number;
    /** Points of the whole ring, at most. @default 8388608 */
    maxRingSize?: number;
    /** How backends are hashed onto the ring; the second is Envoy’s MURMUR_HASH_2. Keys are always hashed
     * with XXH64. @default "xxh64" */
    hash?: "xxh64" | "murmur64a-envoy";
    /** Limit on a backend’s requests in flight, in % of its fair share among the eligible backends; 0: no
     * limit. @default 0 */
    hashBalanceFactor?: number | string;
  };
}
| {
  name?: "maglev";
  options?: {
    /** M, slots of the table, a prime; 100 or more a backend keep shares within 1 %. @default 65537 */
    tableSize?: number;
    /** How backends get their permutations: as in Envoy, or as in go-maglev. Keys are always hashed with
     * XXH64. @default "xxh64" */
    hash?: "xxh64" | "siphash24-maglev";
    /** Limit on a backend’s requests in flight, in % of its fair share among the eligible backends; 0: no
     * limit. @default 0 */
    hashBalanceFactor?: number | string;
  };
}
| {
  name?: "rendezvous";
  options?: {
    /** How backends and keys are hashed. @default "xxh64" */
    hash?: "xxh64" | "fnv1a-64" | "siphash24";
  };
}
| {
  name?: "bounded-load-ring";
  options?: {
    /** c: how many times its share of the requests in flight a backend may have. @default 1.25 */
    balanceFactor?: number;
    /** How a share is counted: as in the paper, or rounded down to a whole number first, as in
     * lafikl/consistent. @default "exact" */
    mean?: "exact" | "floored";
    /** Ring points of a backend of mean weight; imbalance falls with the square root of this number.
     * @default 160 */
    virtualNodes?: number;
  };
}
| {
  name?: "primary-first";
  options?: Record<string, unknown>;
}
| {
  name?: "zone-aware";
  options?: {
    /** The balancer that chooses among the remaining backends. @default "random" */
    within?: string;
    /** The options of the balancer that `within` names. */
    withinOptions?: Record<string, unknown>;
    /** With fewer backends, zones are ignored. @default 6 */
    minClusterSize?: number;
    /** Percentage of requests that are routed by zone. @default 100 */
    routingEnabled?: number;
  };
}
| {
  name?: "deterministic-subset";
  options?: {
    /** The balancer that chooses among the remaining backends. @default "round-robin" */
    within?: string;
    /** The options of the balancer that `within` names. */
    withinOptions?: Record<string, unknown>;
    /** Backends that a gateway talks to. @default 20 */
    subsetSize?: number;
  };
}
| {
  name?: "deterministic-aperture";
  options?: {
    /** Minimum backends per gateway; rounded up so that each backend is in the same number of apertures.
     * @default 12 */
    minAperture?: number;
  };
}
| CustomPart;

type Placement = "modulo"
| "kafka"
| "ring"
| "ketama"
| "cassandra"
| "multi-probe"
| "rendezvous"
| "weighted-rendezvous"
| "ranges"
| "maglev"
| "jump"
| "jump-back"
| "binomial"
| "power"
| "flip"
| "anchor"
| "dx"
| "memento"
| "crush"
| "random-slicing"
| "hash-slots"
| "directory"
| "swift-ring"
| "copysets"
| "tiered-replication"
| {
  name?: "modulo";
  options?: {
    /** The algorithm ignores weights. If nodes differ in weight: refuse, or give all equal shares.
     * @default "refuse" */
    unequalWeights?: "refuse" | "ignore";
  };
}
| {
  name?: "kafka";
  options?: {
    /** The algorithm ignores weights. If nodes differ in weight: refuse, or give all equal shares.
     * @default "refuse" */
    unequalWeights?: "refuse" | "ignore";
  };
}
| {
  name?: "ring";
  options?: {
    /** Ring points of a node of unit weight; imbalance falls with the square root of this number. @default
     * 160 */
    virtualNodes?: number;
    /** Weight that gets virtualNodes points; null: the mean weight, so a join that changes the mean moves
     * a few points of every node. */
    unitWeight?: number | null;
  };
}
| {
  name?: "ketama";
  options?: {
    /** Points on the ring of a node of mean weight, a multiple of four. @default 160 */
    virtualNodes?: number;
  };
}
| {
  name?: "cassandra";
  options?: {
    /** Tokens of a node; num_tokens. @default 16 */
    tokens?: number;
    /** The algorithm ignores weights. If nodes differ in weight: refuse, or give all equal shares.
     * @default "refuse" */
    unequalWeights?: "refuse" | "ignore";
  };
}
| {
  name?: "multi-probe";
  options?: {
    /** Points of a key: the fullest node has about 1 + 1 / (probes − 1) times the mean. @default 21 */
    probes?: number;
    /** The algorithm ignores weights. If nodes differ in weight: refuse, or give all equal shares.
     * @default "refuse" */
    unequalWeights?: "refuse" | "ignore";
  };
}
| {
  name?: "rendezvous";
  options?: {
    /** The algorithm ignores weights. If nodes differ in weight: refuse, or give all equal shares.
     * @default "refuse" */
    unequalWeights?: "refuse" | "ignore";
  };
}
| {
  name?: "weighted-rendezvous";
  options?: Record<string, unknown>;
}
| {
  name?: "ranges";
  options?: {
    /** How many neighbouring partitions go together. @default 8 */
    length?: number;
  };
}
| {
  name?: "maglev";
  options?: {
    /** Slots of the table, a prime: with 100 times the nodes or more, shares differ by less than 1 %.
     * @default 65537 */
    tableSize?: number;
  };
}
| {
  name?: "jump";
  options?: {
    /** The algorithm ignores weights. If nodes differ in weight: refuse, or give all equal shares.
     * @default "refuse" */
    unequalWeights?: "refuse" | "ignore";
  };
}
| {
  name?: "jump-back";
  options?: {
    /** The algorithm ignores weights. If nodes differ in weight: refuse, or give all equal shares.
     * @default "refuse" */
    unequalWeights?: "refuse" | "ignore";
  };
}
| {
  name?: "binomial";
  options?: {
    /** The algorithm ignores weights. If nodes differ in weight: refuse, or give all equal shares.
     * @default "refuse" */
    unequalWeights?: "refuse" | "ignore";
  };
}
| {
  name?: "power";
  options?: {
    /** The algorithm ignores weights. If nodes differ in weight: refuse, or give all equal shares.
     * @default "refuse" */
    unequalWeights?: "refuse" | "ignore";
  };
}
| {
  name?: "flip";
  options?: {
    /** The algorithm ignores weights. If nodes differ in weight: refuse, or give all equal shares.
     * @default "refuse" */
    unequalWeights?: "refuse" | "ignore";
  };
}
| {
  name?: "anchor";
  options?: {
    /** Buckets of the anchor: as many nodes as there can ever be at once; a lookup takes 1 + ln(capacity /
     * nodes) hashes. @default 1024 */
    capacity?: number;
    /** The algorithm ignores weights. If nodes differ in weight: refuse, or give all equal shares.
     * @default "refuse" */
    unequalWeights?: "refuse" | "ignore";
  };
}
| {
  name?: "dx";
  options?: {
    /** Slots of the array, a power of two; null: two to four per node at first, doubled when the array is
     * full. */
    slots?: number | null;
    /** The algorithm ignores weights. If nodes differ in weight: refuse, or give all equal shares.
     * @default "refuse" */
    unequalWeights?: "refuse" | "ignore";
  };
}
| {
  name?: "memento";
  options?: {
    /** The algorithm ignores weights. If nodes differ in weight: refuse, or give all equal shares.
     * @default "refuse" */
    unequalWeights?: "refuse" | "ignore";
  };
}
| {
  name?: "crush";
  options?: {
    /** Weight that is 1.0 in the crush map, whose fixed point holds 1/65,536 to 64 of them; in Ceph a TiB.
     * @default 1 */
    unitWeight?: number;
    /** Retry behaviour after a failed draw: a profile as in `ceph osd crush tunables`. A rule may override
     * each tunable. @default "jewel" */
    tunables?: "jewel" | "hammer" | "firefly" | "bobtail" | "argonaut";
    /** A node that leaves is out (only its data moves), or removed as by `ceph osd crush remove` (more
     * moves). @default "out" */
    departed?: "out" | "removed";
    /** Steps of a custom rule, as crushtool -d writes them; only this rule then separates replicas.
     * Default: distinct zones, racks, hosts. @default [] */
    rule?: Array<string>;
  };
}
| {
  name?: "random-slicing";
  options?: {
    /** Most random points drawn to find a partition’s replicas. If these are not enough, the slices after
     * the last point are tried in order. @default 64 */
    draws?: number;
  };
}
| {
  name?: "hash-slots";
  options?: {
    /** Percent by which a node may be off its share before slots are moved; redis-cli’s own is 2. @default
     * 2 */
    threshold?: number | string;
  };
}
| {
  name?: "directory";
  options?: {
    /** Rows of the table, in a trial by default the store’s number of partitions; partition p has row p
     * modulo this. @default 4096 */
    partitions?: number;
    /** Replicas that the table names, in a trial by default the store’s; any beyond them are drawn by hash
     * and weight. @default 3 */
    replicas?: number;
  };
}
| {
  name?: "swift-ring";
  options?: {
    /** The ring has 2^partPower rows, in a trial by default the store’s partitions; partition p has row p
     * modulo that. With many more rows than partitions, a change of members may move none of those in
     * use. @default 12 */
    partPower?: number;
    /** Replicas that the ring names, in a trial by default the store’s; any beyond them are drawn by hash
     * and weight. @default 3 */
    replicas?: number;
    /** How far a node may exceed its share to keep replicas apart. Swift’s default is 0, but the store
     * always keeps replicas apart, so the ring should plan for it. @default 100 */
    overload?: number | string;
    /** Most rebalances after a change of members, each moving at most one replica of a partition. @default
     * 5 */
    rebalances?: number;
    /** Seed for breaking ties, by default another for each seed of a trial; each rebalance uses the next.
     * @default 0 */
    seed?: number;
  };
}
| {
  name?: "copysets";
  options?: {
    /** Nodes in a copyset; in a trial by default the store’s number of replicas. @default 3 */
    replicas?: number;
    /** Nodes that share data with a node, rounded up to a multiple of replicas − 1; fewer make losses
     * rarer but larger. @default 10 */
    scatterWidth?: number;
    /** The algorithm ignores weights. If nodes differ in weight: refuse, or give all equal shares.
     * @default "refuse" */
    unequalWeights?: "refuse" | "ignore";
  };
}
| {
  name?: "tiered-replication";
  options?: {
    /** Nodes in a copyset; in a trial by default the store’s number of replicas. @default 3 */
    replicas?: number;
    /** Minimum number of other nodes that share data with a node, as far as zones allow. @default 10 */
    scatterWidth?: number;
    /** The algorithm ignores weights. If nodes differ in weight: refuse, or give all equal shares.
     * @default "refuse" */
    unequalWeights?: "refuse" | "ignore";
  };
}
| CustomPart;

type Rebalancer = "placement-target"
| "greedy-exceptions"
| "threshold"
| "container-balancer"
| "watermarks"
| "goals"
| "weighted-move"
| "leaseholders"
| "heat-split"
| "power-of-two"
| "optimal"
| "none"
| "hot-keys"
| {
  name?: "placement-target";
  options?: {
    /** Minimum time between two moves of a partition, unless a draining node owns it. @default 0 */
    holdMs?: number | string;
    /** Only partitions that `client.newData` keeps empty are moved for balance. Other partitions move only
     * to spread their copies. */
    onlyReserved?: boolean;
  };
}
| {
  name?: "greedy-exceptions";
  options?: {
    /** Allowed deviation from a node’s fair share, in replicas. @default 5 */
    maxDeviation?: number;
    /** Most exceptions made or undone in one plan. @default 10 */
    maxChanges?: number;
    /** Number of useless candidates after which a plan stops searching from the fullest or the emptiest
     * node. @default 100 */
    retries?: number;
    /** Minimum time between two moves of a partition, unless it must leave its node. The default is 10 s
     * before a move that balances requests, and 0 before other moves. */
    holdMs?: number | string;
  };
}
| {
  name?: "threshold";
  options?: {
    /** How far a node's utilisation may be from the mean, in percentage points of capacity. @default 10 */
    thresholdPercent?: number | string;
    /** Most bytes that one node gives or takes in one plan; by default 10 GiB, or the largest replica. */
    maxBytesPerNode?: number | string;
    /** Minimum time between two moves of a partition, unless it must leave its node. The default is 10 s
     * before a move that balances requests, and 0 before other moves. */
    holdMs?: number | string;
  };
}
| {
  name?: "container-balancer";
  options?: {
    /** How far a node's utilisation may be from the mean, in percentage points of capacity. @default 10 */
    thresholdPercent?: number | string;
    /** Share of the nodes that give or take data at once; a move takes two. @default 20 */
    maxInvolvedPercent?: number | string;
    /** Maximum bytes in flight; by default 500 GiB, or the largest replica. */
    maxBytes?: number | string;
    /** Maximum bytes in flight to one node; by default 26 GiB, or the largest replica. */
    maxBytesEntering?: number | string;
    /** Maximum bytes in flight from one node; by default 26 GiB, or the largest replica. */
    maxBytesLeaving?: number | string;
    /** Minimum time between two moves of a partition, unless it must leave its node. The default is 10 s
     * before a move that balances requests, and 0 before other moves. */
    holdMs?: number | string;
  };
}
| {
  name?: "watermarks";
  options?: {
    /** Low watermark: a fuller node receives no partitions. @default 0.85 */
    low?: number | string;
    /** Fullness beyond which partitions are moved off a node. @default 0.9 */
    high?: number | string;
    /** Free bytes that satisfy the low watermark, however large the disk is. @default 214748364800 */
    lowHeadroomBytes?: number | string;
    /** Free bytes that satisfy the high watermark. @default 161061273600 */
    highHeadroomBytes?: number | string;
    /** Weight of the number of replicas on a node. @default 0.45 */
    shardFactor?: number;
    /** Weight of the number of replicas of one index on a node; there is one index. @default 0.55 */
    indexFactor?: number;
    /** Weight of each byte on a node. @default 2e-11 */
    diskFactor?: number;
    /** Nodes count as balanced if their weights differ by at most this multiple of the largest partition’s
     * weight. @default 1 */
    threshold?: number | string;
    /** Minimum time between two moves of a partition, unless it must leave its node. The default is 10 s
     * before a move that balances requests, and 0 before other moves. */
    holdMs?: number | string;
  };
}
| {
  name?: "goals";
  options?: {
    /** The goals to meet, in order of priority. @default
     * ["zones-apart","topic-leaders","replica-capacity","disk-capacity","network-in-capacity","network-out-capacity","cpu-capacity","replica-distribution","potential-network-out","disk-distribution","cpu-distribution","topic-distribution","leader-distribution"] */
    goals?: Array<"zones-apart"
    | "topic-leaders"
    | "replica-capacity"
    | "disk-capacity"
    | "network-in-capacity"
    | "network-out-capacity"
    | "cpu-capacity"
    | "replica-distribution"
    | "potential-network-out"
    | "disk-distribution"
    | "network-in-distribution"
    | "network-out-distribution"
    | "cpu-distribution"
    | "topic-distribution"
    | "leader-distribution"
    | "leader-network-in">;
    /** Hard: minimum leaders of each topic on a node. @default 0 */
    minTopicLeaders?: number;
    /** Hard: maximum replicas on one node. @default 10000 */
    maxReplicasPerNode?: number;
    /** Hard: maximum share of a disk in use. @default 0.8 */
    diskCapacity?: number | string;
    /** Hard: most bytes written a second for each unit of a node's weight; 0: no limit. @default 0 */
    maxWrittenBytesPerS?: number | string;
    /** Hard: most bytes read a second for each unit of a node's weight; 0: no limit. @default 0 */
    maxReadBytesPerS?: number | string;
    /** Hard: most requests a second for each unit of a node's weight; 0: no limit. @default 0 */
    maxRequestsPerS?: number;
    /** Soft: how far the number of replicas on a node may be from the mean, as a factor. @default 1.1 */
    replicaBalance?: number;
    /** Soft: how far a disk's utilisation may be from the mean, as a factor. @default 1.1 */
    diskBalance?: number;
    /** Soft: how far what a node serves in bytes written, bytes read and requests may be from the mean, as
     * a factor. @default 1.1 */
    servedBalance?: number;
    /** Soft: how far the number of replicas of a topic on a node may be from the mean, as a factor.
     * @default 3 */
    topicBalance?: number;
    /** Soft: how far the number of leaders on a node may be from the mean, as a factor. @default 1.1 */
    leaderBalance?: number;
    /** Number of neighbouring partitions that form a topic, which is spread over the nodes; 0: all are one
     * topic. @default 0 */
    topicPartitions?: number;
    /** Mean requests per second per node below which nothing is moved to balance requests. @default 10 */
    leastPerS?: number;
    /** Minimum time between two moves of a partition, unless it must leave its node. The default is 10 s
     * before a move that balances requests, and 0 before other moves. */
    holdMs?: number | string;
  };
}
| {
  name?: "weighted-move";
  options?: {
    /** What load is: what nodes serve, or what they hold. @default "requests" */
    by?: "requests" | "bytes";
    /** Share of all replicas that may be on the move at once: the budget of key churn. @default 0.09 */
    churn?: number | string;
    /** Minimum gain of a move: load taken off the fuller of its two nodes, per partition moved, in units
     * of the mean. @default 0.005 */
    leastGain?: number | string;
    /** Mean requests per second per node below which nothing is moved to balance requests. @default 10 */
    leastPerS?: number;
    /** Slices per node beyond which cold neighbours are merged. @default 50 */
    mergeAbove?: number;
    /** Share of all replicas that merging may move. @default 0.01 */
    mergeChurn?: number | string;
    /** Slices per node up to which hot ones are split. @default 150 */
    splitBelow?: number;
    /** A slice with so many times the mean load of slices is hot. @default 2 */
    splitFactor?: number;
    /** Minimum time between two moves of a partition, unless it must leave its node. The default is 10 s
     * before a move that balances requests, and 0 before other moves. */
    holdMs?: number | string;
  };
}
| {
  name?: "leaseholders";
  options?: {
    /** How far a node may be from the mean, as a share of it, before it is over- or underloaded. @default
     * 0.1 */
    threshold?: number | string;
    /** Deviation from the mean, in requests per second, that is always tolerated. @default 10 */
    leastDifferencePerS?: number;
    /** How many replicas more than the mean a node may have, as a share of it; two more in any case.
     * @default 0.05 */
    countThreshold?: number | string;
    /** Minimum time between two moves of a partition, unless it must leave its node. The default is 10 s
     * before a move that balances requests, and 0 before other moves. */
    holdMs?: number | string;
  };
}
| {
  name?: "heat-split";
  options?: {
    /** Load, in units of its fair share, beyond which a node gives some of it away. @default 1.2 */
    busy?: number;
    /** Requests per second below which a node gives nothing away, whatever its share. @default 10 */
    leastPerS?: number;
    /** Minimum time between two moves of a partition, unless it must leave its node. The default is 10 s
     * before a move that balances requests, and 0 before other moves. */
    holdMs?: number | string;
  };
}
| {
  name?: "power-of-two";
  options?: {
    /** Number of nodes drawn; more draws find the emptiest node more often. @default 2 */
    draws?: number;
    /** Seed of the draws. @default 0 */
    seed?: number;
    /** Minimum time between two moves of a partition, unless it must leave its node. The default is 10 s
     * before a move that balances requests, and 0 before other moves. */
    holdMs?: number | string;
  };
}
| {
  name?: "optimal";
  options?: {
    /** How far from its fair share a node may be, as a fraction of it, one partition aside. @default 0.05 */
    tolerance?: number | string;
    /** Minimum time between two moves of a partition, unless it must leave its node. The default is 10 s
     * before a move that balances requests, and 0 before other moves. */
    holdMs?: number | string;
  };
}
| {
  name?: "none";
  options?: Record<string, unknown>;
}
| {
  name?: "hot-keys";
  options?: {
    /** The rebalancer that says where the replicas themselves should be. @default "placement-target" */
    over?: string;
    /** The options of the rebalancer that `over` names. */
    overOptions?: Record<string, unknown>;
    /** Maximum load that one key should put on a node, as a share of the mean node load. @default 0.25 */
    share?: number | string;
    /** Most copies beyond the replicas that a partition gets. @default 6 */
    maxReaders?: number;
    /** Minimum reads per second for a key to count as hot. @default 10 */
    leastPerS?: number;
    /** How long a copy is kept at least once it serves. @default 10000 */
    keepMs?: number | string;
  };
}
| CustomPart;

type CustomPart = string | {
  /** the path of a custom file, relative to the scenario */
  name?: string;
  options?: Record<string, unknown>;
};

type Load = {
  /** requests per second */
  rate?: number;
  arrivals?: Arrivals;
  keys?: {
    /** number of objects @default 10000 */
    count?: number;
    popularity?: Popularity;
    /** start of each key’s name @default "object/" */
    prefix?: string;
    /** scattered, the default, or sequential: names count upwards from the hottest key, and inserts append */
    names?: "scattered" | "sequential";
    /** after this time each key hands its popularity to the next: a working set that drifts through all
     * keys */
    drift?: Duration;
  };
  sizes?: Sizes;
  mix?: Mix;
  phases?: Phases;
  /** when the load begins; 0 by default */
  at?: Duration;
  /** how long the load lasts; by default it ends with the scenario, the trace or the profile */
  duration?: Duration;
  /** number of client sessions, over which requests are spread evenly if the trace names no clients
   * @default 1000 */
  clients?: number;
  /** multiplies the gets of the most read key by this factor; all other requests stay as they are */
  hottestKeyFactor?: number;
  /** number of salt prefixes. Each key gets one prefix, chosen by its hash, and each list request is
   * sent once per prefix */
  salt?: number;
  /** a thundering herd: after each outage, unanswered requests are sent again within this time */
  herd?: Duration;
  /** the load begins again at this interval, for its `duration` each time */
  every?: Duration;
} | {
  arrivals?: {
    kind?: "closed-loop";
    /** users, each of whom waits for an answer before the next request */
    users?: number;
    /** mean pause between an answer and the next request, drawn exponentially */
    thinkTime?: Duration;
  };
  keys?: {
    /** number of objects @default 10000 */
    count?: number;
    popularity?: Popularity;
    /** start of each key’s name @default "object/" */
    prefix?: string;
    /** scattered, the default, or sequential: names count upwards from the hottest key, and inserts append */
    names?: "scattered" | "sequential";
    /** after this time each key hands its popularity to the next: a working set that drifts through all
     * keys */
    drift?: Duration;
  };
  sizes?: Sizes;
  mix?: Mix;
  phases?: Phases;
  /** when the load begins; 0 by default */
  at?: Duration;
  /** how long the load lasts; by default it ends with the scenario, the trace or the profile */
  duration?: Duration;
  /** number of client sessions, over which requests are spread evenly if the trace names no clients
   * @default 1000 */
  clients?: number;
  /** multiplies the gets of the most read key by this factor; all other requests stay as they are */
  hottestKeyFactor?: number;
  /** number of salt prefixes. Each key gets one prefix, chosen by its hash, and each list request is
   * sent once per prefix */
  salt?: number;
} | {
  /** requests per second */
  rate?: number;
  arrivals?: Arrivals;
  keys?: {
    /** number of objects @default 10000 */
    count?: number;
    popularity?: Popularity;
    /** start of each key’s name @default "object/" */
    prefix?: string;
    /** scattered, the default, or sequential: names count upwards from the hottest key, and inserts append */
    names?: "scattered" | "sequential";
    /** after this time each key hands its popularity to the next: a working set that drifts through all
     * keys */
    drift?: Duration;
  };
  sizes?: Sizes;
  mix?: Mix;
  phases?: Phases;
  /** when the load begins; 0 by default */
  at?: Duration;
  /** how long the load lasts; by default it ends with the scenario, the trace or the profile */
  duration?: Duration;
  /** number of client sessions, over which requests are spread evenly if the trace names no clients
   * @default 1000 */
  clients?: number;
  /** multiplies the gets of the most read key by this factor; all other requests stay as they are */
  hottestKeyFactor?: number;
  /** number of salt prefixes. Each key gets one prefix, chosen by its hash, and each list request is
   * sent once per prefix */
  salt?: number;
  /** a thundering herd: after each outage, unanswered requests are sent again within this time */
  herd?: Duration;
  /** the load begins again at this interval, for its `duration` each time */
  every?: Duration;
  /** a published workload; fields beside it override its own */
  workload?: "ycsb-a" | "ycsb-b" | "ycsb-c" | "ycsb-d" | "ycsb-e" | "ycsb-f";
} | {
  /** the file, plain or gzip: relative to the scenario, or to where evenkeel is started */
  trace?: string;
  /** name or path of a traffic profile that is used instead if the trace file does not exist */
  elseProfile?: string;
  /** name of the log’s format, or the path of a custom one; by default recognised by content */
  format?: string;
  /** start of the part to replay: a time since the first request, or a time on the log’s clock such as
   * 14:05. Under an objective, the default is the stretch that is hardest for the devices */
  from?: number | string;
  /** end of the part to replay, written like `from` */
  until?: number | string;
  /** speed-up of the log: 60 replays an hour in a minute @default 1 */
  timeScale?: number;
  /** requests per second, in place of timeScale; without `from`, the hardest stretch of the log is
   * replayed, and repeated if it is too short */
  rate?: number;
  /** share of the requests that is replayed, picked at random @default 1 */
  sample?: number | string;
  /** how many times the trace is replayed, end to end @default 1 */
  loops?: number;
  /** number of malformed lines that are skipped and counted before the file is refused @default 0 */
  maxBadLines?: number;
  /** unit of times that do not count from 1970; by default the format's */
  timeUnit?: "s" | "ms" | "us" | "µs" | "ns";
  /** size of objects without a recorded size; by default the format's */
  unknownSize?: ByteSize;
  /** larger objects are reduced to this size */
  largest?: ByteSize;
  /** when the load begins; 0 by default */
  at?: Duration;
  /** how long the load lasts; by default it ends with the scenario, the trace or the profile */
  duration?: Duration;
  /** number of client sessions, over which requests are spread evenly if the trace names no clients
   * @default 1000 */
  clients?: number;
  /** multiplies the gets of the most read key by this factor; all other requests stay as they are */
  hottestKeyFactor?: number;
  /** number of salt prefixes. Each key gets one prefix, chosen by its hash, and each list request is
   * sent once per prefix */
  salt?: number;
  /** a thundering herd: after each outage, unanswered requests are sent again within this time */
  herd?: Duration;
} | {
  /** name of a file in scenarios/profiles without `.json`, or a path to a profile, relative to the
   * project's root */
  profile?: string;
  /** mean requests per second; by default the rate of the original trace, multiplied by `timeScale` */
  rate?: number;
  /** speed-up of the log: 60 replays an hour in a minute @default 1 */
  timeScale?: number;
  /** when the load begins; 0 by default */
  at?: Duration;
  /** how long the load lasts; by default it ends with the scenario, the trace or the profile */
  duration?: Duration;
  /** number of client sessions, over which requests are spread evenly if the trace names no clients
   * @default 1000 */
  clients?: number;
  /** multiplies the gets of the most read key by this factor; all other requests stay as they are */
  hottestKeyFactor?: number;
  /** number of salt prefixes. Each key gets one prefix, chosen by its hash, and each list request is
   * sent once per prefix */
  salt?: number;
  /** a thundering herd: after each outage, unanswered requests are sent again within this time */
  herd?: Duration;
};

type ServiceTime = {
  kind?: "fixed";
  /** mean, in ms */
  meanMs?: number | string;
  /** added for each KiB of body and control data; 0 if absent */
  perKiBMs?: number | string;
} | {
  kind?: "exponential";
  /** mean, in ms */
  meanMs?: number | string;
  /** added for each KiB of body and control data; 0 if absent */
  perKiBMs?: number | string;
} | {
  kind?: "lognormal";
  /** mean, in ms */
  meanMs?: number | string;
  /** standard deviation of the logarithm; 0.5 is mild, 1 has a long tail (p99 about 6 × the mean) */
  sigma?: number;
  /** added for each KiB of body and control data; 0 if absent */
  perKiBMs?: number | string;
} | {
  kind?: "quantiles";
  /** by percentile, such as p50 and p99.9; linear between them, constant beyond the first and the last */
  ms?: Record<string, number>;
  /** added for each KiB of body and control data; 0 if absent */
  perKiBMs?: number | string;
};

type Arrivals = {
  kind?: "poisson";
} | {
  kind?: "constant";
} | {
  kind?: "mmpp";
  /** the rate in a burst, as a multiple of the rate between bursts @default 10 */
  factor?: number;
  /** share of the time that is burst @default 0.1 */
  share?: number | string;
  /** mean length of a burst at the traffic's base rate; at twice that rate bursts are half as long
   * @default 1000 */
  burst?: Duration;
} | {
  kind?: "on-off";
  /** mean length of a period with requests, at the base rate @default 1000 */
  on?: Duration;
  /** mean length of a pause, at the base rate @default 1000 */
  off?: Duration;
  /** tail exponent: the nearer to 1, the longer the longest; below 2 the variance is infinite @default
   * 1.5 */
  shape?: number;
} | {
  kind?: "closed-loop";
  /** users, each of whom waits for an answer before the next request */
  users?: number;
  /** mean pause between an answer and the next request, drawn exponentially */
  thinkTime?: Duration;
};

type Popularity = {
  kind?: "zipf";
  /** skew: the key of rank r is read in proportion to 1 / r^exponent */
  exponent?: number;
} | {
  /** all keys are equally popular */
  kind?: "uniform";
} | {
  kind?: "hot-set";
  /** share of the keys that are hot; at least one is @default 0.2 */
  keys?: number | string;
  /** share of the requests that are for hot keys @default 0.8 */
  share?: number | string;
} | {
  kind?: "latest";
  /** skew: the key of rank r is read in proportion to 1 / r^exponent @default 0.99 */
  exponent?: number;
} | {
  /** every key in turn, as a backup reads them, so that no key is hot */
  kind?: "scan";
} | {
  kind?: "scrambled-zipf";
  /** skew: the key of rank r is read in proportion to 1 / r^exponent @default 0.99 */
  exponent?: number;
};

type Sizes = {
  kind?: "fixed";
  /** size of every object */
  bytes?: ByteSize;
} | {
  kind?: "lognormal";
  /** median size */
  medianBytes?: ByteSize;
  /** standard deviation of the natural logarithm: 0 is fixed, 1 spans about ×7 either way in 95 % */
  sigma?: number;
  /** smallest size */
  minBytes?: ByteSize;
  /** larger sizes are cut to it */
  maxBytes?: ByteSize;
} | {
  kind?: "pareto";
  /** smallest size */
  minBytes?: ByteSize;
  /** tail exponent: at twice the size there are 2^shape times fewer objects */
  shape?: number;
  /** larger sizes are cut to it */
  maxBytes?: ByteSize;
} | {
  kind?: "bimodal";
  /** median size of the small objects */
  smallBytes?: ByteSize;
  /** median size of the large objects */
  largeBytes?: ByteSize;
  /** share of the objects that are large */
  largeShare?: number | string;
  /** spread of each class around its median, as in `lognormal` @default 0 */
  sigma?: number;
} | {
  kind?: "correlated";
  /** Spearman's rank correlation of size and popularity: below 0 hot objects are small, as on the web */
  correlation?: number;
  /** the distribution of sizes */
  sizes?: {
    kind?: "lognormal";
    /** median size */
    medianBytes?: ByteSize;
    /** standard deviation of the natural logarithm: 0 is fixed, 1 spans about ×7 either way in 95 % */
    sigma?: number;
    /** smallest size */
    minBytes?: ByteSize;
    /** larger sizes are cut to it */
    maxBytes?: ByteSize;
  } | {
    kind?: "pareto";
    /** smallest size */
    minBytes?: ByteSize;
    /** tail exponent: at twice the size there are 2^shape times fewer objects */
    shape?: number;
    /** larger sizes are cut to it */
    maxBytes?: ByteSize;
  } | {
    kind?: "bimodal";
    /** median size of the small objects */
    smallBytes?: ByteSize;
    /** median size of the large objects */
    largeBytes?: ByteSize;
    /** share of the objects that are large */
    largeShare?: number | string;
    /** spread of each class around its median, as in `lognormal` @default 0 */
    sigma?: number;
  };
} | ByteSize;

type Mix = {
  /** a read of a whole object */
  get?: number | string;
  /** a write of a whole object */
  put?: number | string;
  /** a read of an object’s size and version */
  head?: number | string;
  /** a delete of a key */
  delete?: number | string;
  /** one page of a listing */
  list?: number | string;
  /** a copy of a random key to another */
  copy?: number | string;
  /** a get of some of the bytes */
  getRange?: number | string;
  /** a put that succeeds only if the key does not exist */
  putIfAbsent?: number | string;
  /** a put over the version that the client knows */
  putIfMatch?: number | string;
  /** a delete of the version that the client knows */
  deleteIfMatch?: number | string;
  /** a copy that succeeds only if its target does not exist */
  copyIfAbsent?: number | string;
  /** a list with a delimiter, page after page to its end */
  listFolders?: number | string;
  /** a list of the next 1 to 100 keys */
  listNext?: number | string;
  /** a get, and when it is answered a put of the same key */
  readModifyWrite?: number | string;
  /** a put of a new key */
  insert?: number | string;
  /** a put of some of the bytes of an existing object */
  putRange?: number | string;
  /** a multipart or streamed upload: a put for each block, then a copy that joins them */
  putMultipart?: number | string;
};

type Phases = Array<{
  /** the rate changes at once, for all keys */
  kind?: "step";
  /** start of the phase */
  at?: Duration;
  /** length of the phase; by default to the end */
  duration?: Duration;
  /** the new rate, as a multiple of the base rate */
  rateFactor?: number;
  /** the new rate in requests per second, in place of rateFactor */
  rate?: number;
} | {
  kind?: "ramp";
  /** start of the phase */
  at?: Duration;
  /** time to reach the new rate, which then stays */
  duration?: Duration;
  /** the new rate, as a multiple of the base rate */
  rateFactor?: number;
  /** the new rate in requests per second, in place of rateFactor */
  rate?: number;
} | {
  /** the rate rises and falls again, and one key may get a share of the requests */
  kind?: "flash-crowd";
  /** start of the phase */
  at?: Duration;
  /** length of the phase, with rise and fall */
  duration?: Duration;
  /** time in which the rate rises; at once by default */
  rise?: Duration;
  /** time in which the rate falls again; at once by default */
  fall?: Duration;
  hotKey?: {
    /** share of all requests that the hot key gets */
    share?: number | string;
    /** the hot key’s rank in popularity, from 1; by default one from the middle */
    rank?: number;
    /** after this time another key becomes the hot one */
    moveEvery?: Duration;
  };
  /** the new rate, as a multiple of the base rate */
  rateFactor?: number;
  /** the new rate in requests per second, in place of rateFactor */
  rate?: number;
} | {
  /** one key gets a share of the requests, and the rate stays */
  kind?: "hot-key";
  /** start of the phase */
  at?: Duration;
  /** length of the phase; by default to the end */
  duration?: Duration;
  /** share of all requests that the hot key gets */
  share?: number | string;
  /** the hot key’s rank in popularity, from 1; by default one from the middle */
  rank?: number;
  /** after this time another key becomes the hot one */
  moveEvery?: Duration;
} | {
  kind?: "diurnal";
  /** from one peak to the next: scale a day down to what a run can last */
  period?: Duration;
  /** when the first peak is; by default in the middle of the period, so that the traffic begins at night */
  peak?: Duration;
  /** amplitude, relative to the mean: at 0.5 the peak has three times the rate of the night @default 0.5 */
  swing?: number | string;
} | {
  kind?: "thundering-herd";
  /** start of the phase */
  at?: Duration;
  /** time for which requests are held back */
  duration?: Duration;
  /** time in which all requests that were held back arrive @default 1000 */
  within?: Duration;
}>;
