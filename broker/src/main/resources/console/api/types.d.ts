/** The console's names for the JSON of the HTTP API. `npm run types` generates the schemas from openapi.yaml. */
declare namespace Api {
    type Json = string | number | boolean | null | import('../logic/json.js').Verbatim | Json[] | Row;
    interface Row { [column: string]: Json }

    /** A GET. `rows` marks a response with values of rows, whose numbers must not be rounded. */
    interface Query<T> { path: string; rows?: boolean; response?: T }
    /**
     * A request with the words of the command that does the same. `shown` is the body without its secrets. One with `once` would do
     * its work again if it were repeated.
     */
    interface Action<T> {
        method: string; path: string; headers?: Record<string, string>; body?: object; shown?: object; rows?: boolean;
        once?: boolean; timeoutMillis?: number; program?: string; command: string[]; creates?: boolean; response?: T;
    }
    /** The response to an action that `creates`. A repeated creation succeeds too, and only its status tells the two apart. */
    type Created<T> = T & {existed?: boolean};

    type Schemas = import('../../../../../target/openapi.js').components['schemas'];
    /** Where a schema admits any value, the console's parser gives a `Json`. */
    type Parsed<T> = unknown extends T ? Json : T extends object ? {[K in keyof T]: Parsed<T[K]>} : T;
    type Schema<Name extends keyof Schemas> = Parsed<Schemas[Name]>;
    /** A form gives words, durations and offsets as any text, which the node checks. */
    type Typed<T> = unknown extends T ? string : T extends string ? string : T extends object ? {[K in keyof T]: Typed<T[K]>} : T;
    type Form<Name extends keyof Schemas> = Typed<Schemas[Name]>;
    /** A response of which some members fill a form. */
    type Edited<Name extends keyof Schemas, K extends keyof Form<Name>> = Omit<Schema<Name>, K> & Pick<Form<Name>, K>;

    type Me = Schema<'OwnKey'>;
    type Key = Schema<'Key'>;
    type IssuedKey = Schema<'IssuedKey'>;
    type AuditEntry = Schema<'AuditEntry'>;
    type Node = Schema<'ClusterNode'>;
    type Cluster = Schema<'Cluster'>;
    type Backup = Schema<'Backup'>;
    type Backups = Schema<'Backups'>;
    type Alert = Schema<'Alert'>;
    type Stats = Schema<'Stats'>;
    type Column = Stats['series'][string];

    type Source = Edited<'Source', 'numeric' | 'bigint'>;
    type SourceChange = Partial<Form<'AddSourceRequest'>>;
    type FullIdentity = Schema<'FullIdentity'>;
    type ExcludedColumns = Schema<'ExcludedColumns'>;
    type Database = Form<'Database'>;
    type Role = Schema<'OtherRole'>;
    type Finding = Schema<'DoctorFinding'>;
    type Report = Schema<'DoctorReport'>;
    type Table = Schema<'DatabaseTable'>;
    type Tables = Schema<'Tables'>;
    type Backfill = Schema<'Backfill'>;
    type Recipients = Schema<'BackfillRecipients'>;

    type Timer = Schema<'DescribedTimer'>;
    type TimerRule = Pick<Timer, 'table' | 'due' | 'where' | 'time_zone' | 'max_overdue' | 'late_rows'>;
    type TimerCheck = Schema<'TimerCheck'>;
    type Documents = Schema<'DescribedDocuments'>;
    type DocumentPreview = Schema<'DocumentPreview'>;
    type TableChoice = Schema<'TableChoice'>;
    type Tree = Pick<Documents, 'root' | 'columns' | 'with'>;

    type Stream = Schema<'Stream'>;
    type Retention = Form<'RetentionLimits'>;
    type TablePage = Schema<'TablePage'>;
    type TableHistory = Schema<'TableHistory'>;
    type TableDescription = Schema<'TableDescription'>;
    type Event = Schema<'Event'>;
    type Scan = Schema<'Scan'>;
    type Difference = Schema<'Difference'>;
    type Version = Schema<'RowVersion'>;
    type History = Schema<'RowHistory'>;
    type Fate = Schema<'GroupVerdict'>;
    type Trace = Schema<'Trace'>;
    /** The console reads a stream without a transform, and always as a search. */
    type EventPage = Required<Omit<Schema<'EventPage'>, 'events' | 'warnings'>> & {events: Event[]};
    type Transaction = Omit<Schema<'TransactionPage'>, 'events'> & {events: Event[]};

    type Filter = Form<'Filter'>;
    type Discard = {filter?: Filter, start?: Start, until?: Start, dryRun?: boolean};
    type FilterTest = Schema<'TestedFilter'>;
    type Transform = Form<'Transform'>;
    type TransformTest = Schema<'TestedTransform'>;
    type Start = Extract<Schema<'Start'>, string> | Position;
    type Settings = Form<'GroupChange'>;
    type Group = Edited<'DescribedGroup', 'mode' | 'retention' | 'filter'>;
    /** A group, a webhook or a sink after a pause or a resumption. */
    type Controlled = {name: string; state?: string; reason?: string | null; failing_since?: string | null};
    type Seek = Schema<'Sought'>;
    type Replay = Schema<'Replay'>;
    type ChangedRows = NonNullable<Schema<'NewReplay'>['changed_rows']>;
    type DeadLetter = Schema<'DeadLetter'>;
    type Position = Exclude<Form<'Start'>, string | {after: unknown}>;
    type NewConsumer = Omit<Form<'NewGroup'>, 'start' | 'transform'> & Settings & {stream: string; start?: string};
    type GroupPage = Required<Schema<'GroupList'>>;
    type RefusedRisk = Schema<'RefusedRisk'>;
    type Warned = Pick<Group, 'warnings' | 'needs_full_identity'>;
    /** A row in any list of a group's messages. */
    type Message = Pick<DeadLetter, 'offset' | 'table'> & Partial<Omit<Schema<'Unsettled'> & Schema<'ParkedKey'>, 'state' | 'event'>>
        & {state?: string; event?: Event | Json};

    type Webhook = Schema<'Webhook'>;
    type Ability = Schema<'DescribedGroup'>['abilities'][number];
    type SinkTypes = Schema<'SinkTypes'>;
    type TestResult = Schema<'TestResult'>;
    type Attempt = Schema<'SinkAttempt'>;
    type SinkSetting = Omit<Schema<'SinkSetting'>, 'label' | 'kind'> & {kind: string};
    type SinkValue = Json;
    type SinkSettings = Record<string, SinkValue>;
    type Sink = Schema<'Sink'>;
    type ArchiveTables = Schema<'ArchiveTables'>;
    type Fill = Schema<'StreamFill'>;
    type SinkVerification = Schema<'SinkVerification'>;
}
