/** The JSON of the HTTP API, as far as the console uses it. Null means unknown. openapi.yaml describes every member. */
declare namespace Api {
    type Json = string | number | boolean | null | import('../logic/json.js').Verbatim | Json[] | Row;
    interface Row { [column: string]: Json }

    /** A GET. `rows` marks a response with values of rows, whose numbers must not be rounded. */
    interface Query<T> { path: string; rows?: boolean; response?: T }
    /** A request with the words of the command that does the same. `shown` is the body without its secrets. */
    interface Action<T> {
        method: string; path: string; headers?: Record<string, string>; body?: object; shown?: object; rows?: boolean;
        program?: string; command: string[]; response?: T;
    }

    interface Me { id: string; scopes: string[] }
    interface Filter { tables?: string[]; actions?: string[]; where?: string }
    type Position = { offset: string } | { time: string } | { lsn: string };
    type Start = 'earliest' | 'latest' | Position;

    interface Node {
        id: string; http: string; role: 'leader' | 'follower' | 'candidate' | 'down'; term: number; applied_index: number;
        feature_level: number | null; version?: string | null; commit?: string | null; in_step?: boolean; voter?: boolean;
        lag_entries?: number | null; uptime_seconds?: number | null;
        disk?: { free_bytes: number; total_bytes: number; min_free_bytes: number; full: boolean; stalled: boolean } | null;
        raft_certificate_expires_at?: string | null; http_certificate_expires_at?: string | null;
        streams?: { name: string; end_offset: string; digest: string }[] | null;
    }
    interface Cluster {
        cluster_id: string; leader: string | null; term: number; feature_level: number; node?: string; may_fail?: number; nodes: Node[];
        sources: { name: string; state: string; code: string; lag_bytes: number }[];
    }
    interface Backup {
        name: string; history: string | null; own: boolean; early: boolean; created_at: string; events: number; bytes: number;
    }
    interface Backups {
        target: string | null; no_gap: boolean; newest: string | null; newest_at: string | null; failure: string | null;
        obstacle?: string | null; history?: string | null; backups?: Backup[];
        sources: { name: string; covered: boolean; held_wal_bytes: number; retained_wal_bytes: number | null }[];
    }
    interface Alert {
        code: string; severity: 'critical' | 'warning' | 'info'; subject: string; subject_kind: string; since: string;
        summary: string; fix: string;
    }

    type Column = (number | null)[];
    interface Stats {
        step_seconds: number; times: number[]; leaders: { node: string; term: number; since: string }[];
        series: Record<string, Column | undefined>; groups?: number | null;
        sources?: { name: string; events: Column; lag_bytes: Column; retained_wal_bytes: Column }[];
        tables?: { stream: string; table: string; events_per_second: number }[];
    }

    interface Source {
        name: string; stream: string; database: string; slot: string; publication: string; phase: 'intent' | 'ready' | 'stopped';
        state: string; code: string; detail: string | null; stop_reason: string | null; epoch: number; confirmed_lsn: string;
        lag_bytes: number; warnings?: string[]; host?: string | null; role?: string | null; origin?: string | null;
        lag_seconds?: number | null; retained_wal_bytes?: number | null; wal_limit_bytes?: number | null;
        url?: string; password_file?: string; numeric?: string; bigint?: string;
    }
    interface SourceChange { url?: string; password?: string; numeric?: string; bigint?: string }
    interface FullIdentity { statements: string[]; applied: boolean; cost: string }
    interface Warned { warnings?: string[]; needs_full_identity?: string[] }
    interface Database { url: string; name?: string; slot?: string; publication?: string; tables?: string[] }
    interface Role { user: string; password: string }
    interface Finding {
        check: string; title: string; status: 'ok' | 'warn' | 'fail' | 'skipped'; found: string; why?: string;
        fix?: { text: string; sql: string[]; safe: boolean; runnable: boolean } | null;
    }
    interface Report {
        database: string; server?: string | null; notes?: string[]; reachable: boolean; failed: number; findings: Finding[];
        applied?: string[]; refused?: { sql: string; detail: string }[];
    }
    interface Table {
        name: string; published: boolean; key: string[]; replica_identity: string; estimated_rows: number | null;
        problem: string | null; columns: { name: string; type: string }[];
    }
    interface Tables { publication: string; publication_exists: boolean; truncated: boolean; tables: Table[] }
    interface Backfill {
        id: number; source: string; table: string; state: 'running' | 'paused' | 'done' | 'canceled' | 'failed'; rows: number;
        estimated_rows: number; started_at: string; average_rows_per_second: number; reason: string | null; group?: string | null;
    }
    interface Recipients { groups: string[]; webhooks: string[] }
    interface Stream {
        name: string; earliest: string; latest: string; events: number; bytes: number;
        retention: { time?: string; bytes?: number; hold_bytes?: number; disk_share?: number } | null;
    }
    interface Retention { time?: string; bytes?: string; hold_bytes?: string; disk_share?: number }

    interface Event {
        id: string; offset: string; action: string; record: Row | null; changes: Row; unchanged: string[];
        metadata: {
            stream: string; schema: string | null; table: string | null; key: Row | null; commit_lsn: string;
            commit_timestamp: string; xid: number | null; context?: Row; context_error?: string;
        };
        cut?: { bytes: number; columns: string[] }; withheld?: boolean; filter_error?: string;
    }
    interface Scan { from: string; to: string; complete: boolean; earliest: string; end: string }
    interface EventPage { events: Event[]; next: string | null; scan: Scan }
    interface Transaction extends EventPage { transaction: { events: number; whole: boolean } }
    interface Difference { column: string; old?: Json; new: Json }
    interface Version { event: Event; previous_key?: Row; differences?: Difference[]; compared_with?: string }
    interface History {
        table: string; key_columns: string[]; versions: Version[]; similar_keys?: Row[]; next: string | null; scan: Scan;
        revised?: { offset: string; differences: Difference[]; compared_with: string }[];
    }
    interface Fate {
        group: string; state: string; delivery_count?: number; last_delivered_at?: string; ends_at?: string; why?: string;
        blocked_by?: Message; reason?: string; last_error?: string; filter_error?: string; dead_letter?: string;
        mismatch?: { kind: string; detail: string; condition?: string }; doubt?: string;
    }
    interface Trace { groups: Fate[]; counts?: Record<string, number>; next?: string | null }
    interface FilterTest extends Warned {
        matched: number; not_matched: number; failed: number; complete: boolean;
        matches: { offset: string; filter_error?: string; event: Event }[];
    }

    interface Transform {
        include?: Record<string, string[]>; exclude?: Record<string, string[]>; mask?: Record<string, string[]>;
        rename?: Record<string, Record<string, string>>; format?: string; body?: string; allow_unknown?: boolean;
        context?: boolean | string[];
    }
    interface TransformTest extends Warned { results: { offset: string; input: Json; output?: Json; error?: string }[] }

    interface Settings {
        transform?: Transform | null; filter?: Filter; mode?: string; visibility_timeout?: string; max_deliveries?: number; retention?: string;
    }
    interface NewConsumer extends Settings {
        name: string; stream: string; start?: string; ordering?: string; backfill?: boolean; exclusive_backfill?: boolean; delivery?: 'pulse';
    }
    interface Group extends Warned {
        name: string; stream: string; sqs_queue?: string; delivery?: 'pull' | 'webhook' | 'sink' | 'pulse'; visibility_timeout: string;
        delay?: string; max_deliveries: number; dead_letter_group?: string; ordering: string; mode: string; retention: string;
        filter: Filter; queue?: object; created_at: string; withheld?: string[]; state?: 'active' | 'paused';
        transform?: Transform | null; start_offset: string; backlog?: number; in_flight?: number; delayed?: number; ready?: number;
        parked?: number; dead_letters?: number; lost_at_most?: number; oldest_unsettled_age?: number;
        activity?: { since: string; acknowledged_per_second: number | null; last_receive_at: string | null; waiting_receives: number };
    }
    interface GroupPage { groups: Group[]; total: number; next: number | null }
    interface Message {
        offset: string; table: string | null; action?: string | null; state?: string; delivery_count?: number; ends_at?: string;
        last_error?: string; key_hash?: string; blocked_by?: Message; event?: Event | Json;
    }
    interface DeadLetter extends Message { dead_letter: string; reason?: string; died_at: string }
    interface Seek { from: string; to: string; events: number; matching?: { events: number; again: number; skipped: number; exact: boolean } }
    interface Webhook extends Warned {
        name: string; url: string; path?: string; method: string; timeout: string; headers: string[]; batch_size: number; concurrency: number;
        state: 'active' | 'paused' | 'disabled'; reason: string | null; failing_since: string | null; secret?: string;
    }
    type SinkValue = Record<string, string | null> | string | number | boolean | string[] | null;
    type SinkSettings = Record<string, SinkValue>;
    interface SinkSetting {
        name: string; description: string; kind: string; words?: string[]; default?: SinkValue; required: boolean; secret: boolean;
    }
    interface SinkTypes { types: { name: string; description: string; settings: SinkSetting[] }[]; settings: SinkSetting[] }
    interface Sink extends Warned {
        name: string; type: string; destination: string; settings: SinkSettings; state: 'active' | 'paused' | 'disabled';
        reason: string | null; failure: string | null; failing_since: string | null; gap: { offset: string } | null;
    }
    interface Outcome { status: number | null; failure: string | null; took: string; body?: string }
    interface TestResult extends Outcome { ok: boolean }
    interface Attempt extends Outcome { at: string; events: string[]; delivery_count: number; failed: number }

    interface Key {
        id: string; origin: string; state: 'active' | 'rotating' | 'revoked'; scopes: string[]; created_at?: string;
        last_used_at?: string | null;
    }
    interface IssuedKey { id: string; secret: string; token: string }
    interface AuditEntry {
        at: string; node: string; outcome: 'allowed' | 'denied'; reason?: string; status: number; key: string; operation: string;
        object: string; address: string; request_id: string; left_out?: number; changes?: Record<string, string>;
    }
}
