import type { Command } from 'commander';

/** The headings of the help. Only `help --all` lists the groups that are `folded`. */
export const HELP_GROUPS = {
  Start: { heading: 'Start here:', folded: false },
  Ask: { heading: 'Ask other questions:', folded: false },
  Results: { heading: 'Work with stored results:', folded: true },
  Operate: { heading: 'Operate the store on real processes:', folded: true },
  Maintain: { heading: 'Maintain evenkeel:', folded: true },
};

/** A command as `--help` lists it. Its code is loaded only when it is called. */
interface CommandEntry {
  readonly group: keyof typeof HELP_GROUPS;
  readonly summary: string;
  /** The command's page of the manual, as a path from evenkeel's root. */
  readonly page: string;
  /** Example command lines, without the program's name. A subcommand's help shows the examples that call it. */
  readonly examples: readonly string[];
  /** When the command exits with 1, if its answer can be "no". */
  readonly failsIf?: string;
  /** Set if the command changes evenkeel's own sources, which the installed package does not have. */
  readonly needsSources?: true;
  load(): Promise<Command>;
}

const OBJECTIVES_UNMET = 'no variant both keeps its data and meets all objectives';

export const COMMANDS: Readonly<Record<string, CommandEntry>> = {
  run: {
    group: 'Start',
    summary: 'run scenarios on one seed, or replay a moment of one',
    page: 'sim/docs/guides/replay.md',
    examples: [
      'run node-loss --open',
      'run scale-out --seed 7 --at 12s',
      'run demo --variant random --request slowest',
    ],
    failsIf: OBJECTIVES_UNMET,
    load: async () => (await import('./commands/run.ts')).runCommand(),
  },
  compare: {
    group: 'Start',
    summary: "compare a scenario's variants, and write the report",
    page: 'sim/docs/reference/commands.md',
    examples: [
      'compare backends --trace nginx.log.gz --save fit.yaml',
      'compare web-day --trace access.log.gz',
      'compare demo --balancers power-of-two,./my-balancer.ts --watch',
      'compare node-loss --seeds 10 --junit junit.xml --markdown result.md',
    ],
    failsIf: OBJECTIVES_UNMET,
    load: async () => (await import('./commands/compare.ts')).compareCommand(),
  },
  gate: {
    group: 'Start',
    summary: 'fail if a change made a figure worse',
    page: 'sim/docs/guides/gate.md',
    examples: ['gate', 'gate --against main', 'gate accept --reason "The first version"', 'gate history --open'],
    load: async () => (await import('./gate/command.ts')).gateCommand(),
  },
  init: {
    group: 'Start',
    summary: 'write a scenario, a balancer, its test and a CI workflow',
    page: 'sim/docs/reference/commands.md',
    examples: ['init'],
    load: async () => (await import('./commands/init/init.ts')).initCommand(),
  },
  list: {
    group: 'Start',
    summary: 'list scenarios, algorithms or settings',
    page: 'sim/docs/reference/catalogue.md',
    examples: ['list', 'list algorithms', 'list settings timeout'],
    load: async () => (await import('./commands/list.ts')).listCommand(),
  },
  'what-if': {
    group: 'Ask',
    summary: 'say what a drain, a loss or new hosts move, and plan rebalancing',
    page: 'sim/docs/guides/what-if.md',
    examples: [
      'what-if --cluster dumps --drain host:host06',
      'what-if --cluster dumps --add host06=2 --lose osd.50',
      'what-if --cluster dumps --balance 69%',
    ],
    failsIf: 'the data does not fit, some is lost, or the listing cannot tell',
    load: async () => (await import('./commands/what-if.ts')).whatIfCommand(),
  },
  capacity: {
    group: 'Ask',
    summary: 'find the load that a cluster carries, or the nodes that a load needs',
    page: 'sim/docs/guides/capacity.md',
    examples: [
      'capacity web-day --slo getP99Ms=50',
      'capacity web-day --variants power-of-two --lose zone:a --growth 5%/month',
      'capacity web-day --variants power-of-two --rate 2000',
    ],
    failsIf: "no variant keeps the objectives, or with --growth none carries today's rate",
    load: async () => (await import('./commands/capacity.ts')).capacityCommand(),
  },
  durability: {
    group: 'Ask',
    summary: 'estimate the probability of losing data within a year',
    page: 'sim/docs/guides/durability.md',
    examples: [
      'durability',
      'durability --failures outages.csv --machines 200',
      'durability --cluster osd-df.json --placements crush --repair-time 12h,2h',
    ],
    load: async () => (await import('./commands/durability.ts')).durabilityCommand(),
  },
  trace: {
    group: 'Ask',
    summary: 'describe a log, or fit a profile to it',
    page: 'sim/docs/guides/traffic.md',
    examples: ['trace describe access.log.gz', 'trace profile access.log.gz --out scenarios/profiles/mine.json'],
    load: async () => (await import('./commands/trace.ts')).traceCommand(),
  },
  traits: {
    group: 'Ask',
    summary: 'say what an algorithm does well and badly, and what it costs',
    page: 'sim/docs/guides/traits.md',
    examples: [
      'traits ./my-balancer.ts --open',
      'traits ./my-ring.py --placements ring,maglev',
      'traits --balancers all',
    ],
    load: async () => (await import('./commands/traits.ts')).traitsCommand(),
  },
  duel: {
    group: 'Ask',
    summary: 'find where each of two algorithms loses to the other',
    page: 'sim/docs/guides/duel.md',
    examples: ['duel power-of-two ./my-balancer.ts', 'duel ring weighted-rendezvous --figure bytesMoved'],
    load: async () => (await import('./commands/duel.ts')).duelCommand(),
  },
  report: {
    group: 'Results',
    summary: 'write a report again from its records',
    page: 'sim/docs/reference/reports.md',
    examples: ['report reports/out/demo --open'],
    load: async () => (await import('./commands/report.ts')).reportCommand(),
  },
  export: {
    group: 'Results',
    summary: "write a report's tables as CSV or JSON",
    page: 'sim/docs/reference/reports.md',
    examples: ['export reports/out/demo', 'export reports/out/demo --perfetto trace.json'],
    load: async () => (await import('./commands/export.ts')).exportCommand(),
  },
  merge: {
    group: 'Results',
    summary: 'merge the shards of a comparison',
    page: 'sim/docs/reference/commands.md',
    examples: ['merge shard-1/web-day shard-2/web-day'],
    failsIf: OBJECTIVES_UNMET,
    load: async () => (await import('./commands/merge.ts')).mergeCommand(),
  },
  serve: {
    group: 'Operate',
    summary: 'run the store on real processes, with an S3 endpoint',
    page: 'sim/docs/guides/serve.md',
    examples: ['serve', 'serve cluster.yaml --port 9000'],
    load: async () => (await import('./commands/serve.ts')).serveCommand(),
  },
  status: {
    group: 'Operate',
    summary: 'show the state of a served cluster',
    page: 'sim/docs/guides/monitoring.md',
    examples: ['status', 'status cluster.yaml --json'],
    load: async () => (await import('./commands/status.ts')).statusCommand(),
  },
  recover: {
    group: 'Operate',
    summary: 'recover a served cluster after a loss of metadata',
    page: 'sim/docs/guides/serve.md',
    examples: ['recover cluster.yaml', 'recover cluster.yaml --accept-loss'],
    load: async () => (await import('./commands/recover.ts')).recoverCommand(),
  },
  live: {
    group: 'Operate',
    summary: 'play a scenario on real processes, beside its simulation',
    page: 'sim/docs/guides/calibrate.md',
    examples: ['live web-day --variants round-robin,power-of-two', 'live drain --machine this-machine.yaml --rounds 5'],
    load: async () => (await import('./commands/live.ts')).liveCommand(),
  },
  calibrate: {
    group: 'Operate',
    summary: 'measure this machine, for --machine',
    page: 'sim/docs/guides/calibrate.md',
    examples: ['calibrate', 'calibrate --data /mnt/ssd --out ssd.yaml'],
    load: async () => (await import('./commands/calibrate.ts')).calibrateCommand(),
  },
  scenarios: {
    group: 'Maintain',
    summary: 'run every scenario on a few seeds',
    page: 'sim/docs/reference/catalogue.md',
    examples: ['scenarios', 'scenarios --only drain,scale-out'],
    load: async () => (await import('./commands/scenarios.ts')).scenariosCommand(),
  },
  fuzz: {
    group: 'Maintain',
    summary: 'search for faults under which the store fails a check',
    page: 'sim/docs/reference/commands.md',
    examples: ['fuzz --trials 200', 'fuzz --focus elections --seed 1000 --keep-going'],
    load: async () => (await import('./commands/fuzz.ts')).fuzzCommand(),
  },
  mutants: {
    group: 'Maintain',
    summary: 'prove that the checks find planted defects',
    page: 'sim/fuzz/README.md',
    examples: ['mutants --only raft-leads-alone'],
    needsSources: true,
    load: async () => (await import('./commands/mutants.ts')).mutantsCommand(),
  },
  completion: {
    group: 'Maintain',
    summary: 'print the completion script for bash or zsh',
    page: 'sim/docs/reference/commands.md',
    examples: ['completion bash >> ~/.bashrc', 'completion zsh >> ~/.zshrc'],
    load: async () => (await import('./commands/completion.ts')).completionCommand(),
  },
};
