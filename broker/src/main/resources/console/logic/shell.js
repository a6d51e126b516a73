// Commands for a POSIX shell. A name or a value never becomes a command, whatever it contains.

/** @param {string} word */
export const quote = (word) => (/^[\w@%+:,./-][\w@%+=:,./-]*$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`);

/**
 * The words of options. A list repeats its option, `true` is a switch, and an option without a value is left out.
 * @param {Record<string, string | number | boolean | string[] | undefined>} values
 */
export function options(values) {
    return Object.entries(values).flatMap(([name, value]) => {
        if (typeof value === 'boolean') {
            return value ? [`--${name}`] : [];
        }
        const given = [value ?? []].flat().map(String).filter((text) => text !== '');
        // Alone, a word that begins with "-" would be an option, and one with "@" a file of arguments.
        return given.flatMap((text) => (/^[-@]/.test(text) ? [`--${name}=${text}`] : [`--${name}`, text]));
    });
}

/**
 * @param {string} name of the command, such as "groups create"
 * @param {string[]} operands
 * @param {Parameters<typeof options>[0]} [values]
 */
export function words(name, operands, values = {}) {
    const rest = operands.some((operand) => operand.startsWith('-'))
        ? [...options(values), '--', ...operands]
        : [...operands, ...options(values)];
    return [...name.split(' '), ...rest];
}

/** @param {string[]} command */
export const commandLine = (command, program = 'penstock') => [program, ...command].map(quote).join(' ');

/** @param {Omit<Api.Action<unknown>, 'command'>} action @param {string} base of the API, without a last slash */
export function curl({method, path, headers = {}, body, shown = body}, base) {
    const fields = Object.entries(headers).map((field) => ` \\\n  -H ${quote(field.join(': '))}`).join('');
    const data = shown === undefined ? '' : ` \\\n  -d ${quote(JSON.stringify(shown))}`;
    return `curl -X ${method} ${quote(`${base}/${path}`)} \\\n  -H "Authorization: Bearer $PENSTOCK_TOKEN"${fields}${data}`;
}

/** A connection string without its password, for a command that others may see. @param {string} pasted */
export function withoutPassword(pasted) {
    const url = /(?:jdbc:)?postgres(?:ql)?:\/\/.*/s.exec(pasted.trim())?.[0].replace(/['"];?$/, '');
    return url === undefined
        ? 'URL'
        : url.replace(/([?&])(?:ssl)?password=[^&]*/gi, '$1').replace(/(:\/\/[^:/]*):.*@/s, '$1@')
            .replace(/([?&])&+/g, '$1').replace(/[?&]$/, '');
}

/** What may be stored of a connection string. It is empty if a password could remain in it. @param {string} pasted */
export function storableUrl(pasted) {
    const url = withoutPassword(pasted);
    // While somebody types a password, the @ that would end it is still missing.
    const isPlain = /^(jdbc:)?postgres(ql)?:\/\/([^\s:/@]+@[^\s@]*|[^\s:/@]*(:\d+)?\/[^\s@]*)$/.test(url);
    return isPlain && !/pass|pwd/i.test(url.replace(/^[^?]*/, '')) ? url : '';
}

/** @param {string} pasted */
export const hasPassword = (pasted) => /:\/\/[^:/]*:.*@|password\s*=/is.test(pasted);
