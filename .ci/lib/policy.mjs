// @ts-check
// The budgets of the gate and the rotation, and the tests that the gate prefers (docs/internals/ci.md).

/** The gate plans this much work. */
export const GATE_SECONDS = 25 * 60;

/** The gate starts no optional batch that would end later than this. */
export const GATE_DEADLINE_SECONDS = 28 * 60;

export const ROTATION_SECONDS = 25 * 60;

/** A daily rotation runs at least this much of the stalest rows. A machine half as fast as recorded manages it in time. */
export const ROTATION_MIN_PROGRESS_SECONDS = 9 * 60;

/** The rows that guard the main promises. The gate always runs them. The models have a few seeds each in `mvn test` instead. */
export const FIXED_SET = [
  // Kill and restart, partition, upgrade
  'system-tests/KillRestartTest',
  'system-tests/MoneyKillTest',
  'system-tests/NetworkCutTest',
  'system-tests/UpgradeTest',
  // What earlier releases have stored
  'system-tests/SavedReleaseTest',
  // Damaged files and restore
  'replication/LogDamageTest',
  'replication/SnapshotDamageTest',
  'replication/FollowingBackupTest',
  // Access
  'runtime/AccessTest',
  'runtime/HostileRequestsTest',
  // Structure
  'system-tests/ModuleArrowsTest',
  'system-tests/DependenciesTest',
  // The Helm chart, which no unit test renders
  'deployment-tests/ChartMeaningTest',
  // A newcomer's first steps, and a purchase in a browser
  'system-tests/DemoTest',
  'system-tests/FirstTicketTest',
  'system-tests/PhonePurchaseTest',
  'system-tests/ClubNightTest',
];

/**
 * Changed paths, and the test classes for them. The second pattern is searched in a class's path and source. Every
 * rule that applies gets an equal share of the gate's spare time, so a narrow rule makes its tests likely to run.
 * @type {[RegExp, RegExp][]}
 */
export const PATH_RULES = [
  [/^engine\/core\/|^verification\/simulation\//, /^verification\/simulation\//],
  [/^engine\/replication\//, /^engine\/replication\/|RunningCluster/],
  [/^node\/gateway\//, /Gateway\w*Test\.java/],
  [/^node\/import\//, /^node\/import\/|(Import\w*|Lists?)Test\.java/],
  [/^node\/(base|platform|ticketing|runtime)\//, /^node\//],
  [/^(server|verification\/testbed)\//, /^(server|verification\/testbed)\/|\/Serve\w*Test\.java/],
  [/^verification\/testbed\/.*Demo/, /DemoTest\.java/],
  [/^web\/pages\/.*\/office\//, /system-tests\/.*(Office|Till|ManagersTasks)\w*Test\.java/],
  [/^web\/pages\/.*\/door\/|^web\/ticket-reader\//, /\/DoorPageTest\.java/],
  [/^web\/pages\/.*\/draw\//, /\/(DrawingTable|\w+Plan)Test\.java/],
  [/^web\/pages\/.*\/line\//, /system-tests\/.*\/(Waiting\w+|ShopLine)Test\.java/],
  [/^web\/pages\/.*\/map\//, /system-tests\/.*\/(Map\w+|SeatList)Test\.java/],
  [/^web\/pages\/.*\/(purchase|shop|shows)\//, /system-tests\/.*(Purchase|Page)Test\.java/],
  [/^web\/pages\/.*\/(base|text)\//, /\/(PageTexts|Language|TranslatedPage|PageStates)Test\.java/],
  [/^deploy\/helm\//, /\/(Chart\w*|SpoiltManifest|GatewayScaling)Test\.java/],
  [/^deploy\/(bin|compose|image|nomad|systemd)\/|^(distribution|verification\/deployment-tests)\//, /deployment-tests\/.*\/(?!Chart)\w+Test\.java/],
  [/^deploy\/haproxy\//, /\/Haproxy\w*Test\.java/],
  [/^deploy\/monitoring\//, /\/monitoring\/|\/Monitor\w+Test\.java/],
  [/^deploy\/k6\//, /\/K6\w+Test\.java/],
  [/^(clients|examples)\//, /"(clients|examples)\//],
  [/^(seatkeeper|format|try|\.mvn\/.*)$/, /\/(Launcher|SmallMachine|FormatScript)Test\.java/],
  [/^release$/, /\/ReleaseScriptTest\.java/],
  [/^benchmarks\//, /^benchmarks\//],
  [/^docs\//, /"docs\//],
  [/^pom\.xml$|^verification\/(system-tests|test-support)\/(?!.*\.java$)/, /^verification\/system-tests\//],
];

/**
 * More seeds of a model test than its class runs by default.
 * @typedef {{ name: string, of: string, method: string, option: string }} SeedBlock
 * @type {SeedBlock[]}
 */
export const SEED_BLOCKS = [
  { name: 'seeds/engine-model', of: 'simulation/EngineModelTest', method: 'shouldAgreeWithTheModelAndKeepEveryInvariant', option: '-Dseatkeeper.seeds=100' },
  { name: 'seeds/moving-group', of: 'simulation/MovingGroupTest', method: 'shouldRespondAsIfTheGroupHadNeverMoved', option: '-Dseatkeeper.seeds=100' },
  { name: 'seeds/backup-damage', of: 'ticketing/BackupDamageTest', method: 'shouldRestoreEverythingOrReportTheLoss', option: '-Dseatkeeper.seeds=2000' },
  { name: 'seeds/api-model-1', of: 'runtime/ApiModelTest', method: 'shouldAgreeWithTheLedger', option: '-Dseatkeeper.model.seeds=25' },
  { name: 'seeds/cell-model', of: 'system-tests/CellModelTest', method: 'shouldGiveTheSameResponsesAsOneCell', option: '-Dseatkeeper.model.seeds=10' },
  { name: 'seeds/payment-model', of: 'system-tests/PaymentModelTest', method: 'shouldEndEveryCapturedPaymentInTicketsOrARefund', option: '-Dseatkeeper.model.seeds=300' },
  { name: 'seeds/api-model-2', of: 'runtime/ApiModelTest', method: 'shouldAgreeWithTheLedger', option: '-Dseatkeeper.model.seeds=25' },
];

/** Each runs `SIMULATOR_SEEDS` seeds of the simulator. */
export const SIMULATOR_BLOCKS = ['seeds/simulator-1', 'seeds/simulator-2', 'seeds/simulator-3', 'seeds/simulator-4'];

export const SIMULATOR_SEEDS = 500;
