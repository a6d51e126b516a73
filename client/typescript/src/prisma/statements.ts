/** What a statement means for the context of its transaction. A `call` may write, and it may also commit. */
export type Effect = 'none' | 'write' | 'call' | 'own context' | 'savepoint' | 'release' | 'rollback';

const FIRST_WORD = /^(?:[\s(]|--[^\n]*\n|\/\*(?:[^*]|\*(?!\/))*\*\/)*(\w+)/;
const SAVEPOINT = /(?:savepoint|release|rollback(?:\s+(?:work|transaction))?\s+to)(?:\s+savepoint)?\s+"?([\w$]+)/i;
const NOT_CODE = /'[^']*'|"[^"]*"|--[^\n]*|\/\*.*?\*\//gs;
const CONTEXT_PREFIX = /penstock:context|sequin:transaction_annotations\./;

/** The parenthesis tells a statement inside or after a WITH from the FOR UPDATE of a query. */
const INNER_WRITE = /[()]\s*(?:insert\s+into|delete\s+from|merge\s+into|update\s[^()]*\bset)\b/i;

export function effectOf(sql: string, args: readonly unknown[]): Effect {
    const word = FIRST_WORD.exec(sql)?.[1]?.toLowerCase() ?? '';
    switch (word) {
        case 'insert': case 'update': case 'delete': case 'merge': case 'truncate':
            return 'write';
        case 'call': case 'do':
            return 'call';
        case 'savepoint': case 'release': case 'rollback':
            return word;
        case 'select': case 'with':
            if (/pg_logical_emit_message/i.test(sql)) {
                return [sql, ...args].some((text) => typeof text === 'string' && CONTEXT_PREFIX.test(text)) ? 'own context' : 'write';
            }
            return word === 'with' && INNER_WRITE.test(sql.replace(NOT_CODE, ' ')) ? 'write' : 'none';
        default:
            return 'none';
    }
}

export function savepointOf(sql: string): string | undefined {
    return SAVEPOINT.exec(sql)?.[1]?.toLowerCase();
}
