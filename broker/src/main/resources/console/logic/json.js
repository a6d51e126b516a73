// JSON that loses nothing. JSON.parse rounds a bigint beyond 2^53 to another id, and turns 1.50 into 1.5.

/** A value that is kept as its JSON text: a number that JavaScript would change, or something nested too deeply to parse. */
export class Verbatim {
    /** @param {string} text */
    constructor(text) {
        this.text = text;
    }
}

/** Postgres allows nesting that would overflow the stack here. */
const MAX_DEPTH = 64;
const NUMBER = /-?\d+(?:\.\d+)?(?:[eE][+-]?\d+)?/y;

class Parser {
    /** @param {string} text */
    constructor(text) {
        this.text = text;
        this.at = 0;
    }

    /** Skips white space, and returns the next character without taking it. */
    peek() {
        while (/[ \t\r\n]/.test(this.text.charAt(this.at))) {
            this.at++;
        }
        return this.text.charAt(this.at);
    }

    /** @param {string} word */
    take(word) {
        const found = this.peek() === word[0] && this.text.startsWith(word, this.at);
        this.at += found ? word.length : 0;
        return found;
    }

    /** @param {string} word */
    expect(word) {
        if (!this.take(word)) {
            throw new SyntaxError(`expected ${word} at position ${this.at} of the JSON`);
        }
    }

    /** @param {number} depth @returns {Api.Json} */
    value(depth) {
        const first = this.peek();
        if (first === '"') {
            return this.string();
        }
        if (first === '{' || first === '[') {
            return depth >= MAX_DEPTH ? this.nested() : first === '{' ? this.object(depth) : this.array(depth);
        }
        const constant = [true, false, null].find((candidate) => this.take(String(candidate)));
        return constant === undefined ? this.number() : constant;
    }

    /** @returns {string} */
    string() {
        this.expect('"');
        const start = this.at - 1;
        while (this.at < this.text.length && this.text[this.at] !== '"') {
            this.at += this.text[this.at] === '\\' ? 2 : 1;
        }
        return JSON.parse(this.text.slice(start, ++this.at));
    }

    number() {
        NUMBER.lastIndex = this.at;
        const digits = NUMBER.exec(this.text)?.[0];
        if (digits === undefined) {
            throw new SyntaxError(`expected a value at position ${this.at} of the JSON`);
        }
        this.at += digits.length;
        return String(Number(digits)) === digits ? Number(digits) : new Verbatim(digits);
    }

    /** The object has no prototype, because a column can have the name `__proto__` or `constructor`. @param {number} depth */
    object(depth) {
        /** @type {Api.Row} */
        const members = Object.create(null);
        this.items('{', '}', () => {
            const name = this.string();
            this.expect(':');
            members[name] = this.value(depth + 1);
        });
        return members;
    }

    /** @param {number} depth */
    array(depth) {
        /** @type {Api.Json[]} */
        const elements = [];
        this.items('[', ']', () => elements.push(this.value(depth + 1)));
        return elements;
    }

    /** @param {string} open @param {string} close @param {() => void} read */
    items(open, close, read) {
        this.expect(open);
        if (!this.take(close)) {
            do {
                read();
            } while (this.take(','));
            this.expect(close);
        }
    }

    nested() {
        const start = this.at;
        let open = 0;
        do {
            const next = this.text.charAt(this.at);
            if (next === '"') {
                this.string();
            } else {
                open += Number(next === '{' || next === '[') - Number(next === '}' || next === ']');
                this.at++;
            }
        } while (open > 0 && this.at < this.text.length);
        return new Verbatim(this.text.slice(start, this.at));
    }
}

/** @param {string} text */
export function parse(text) {
    const parser = new Parser(text);
    const value = parser.value(0);
    if (parser.peek() !== '') {
        throw new SyntaxError(`expected the end at position ${parser.at} of the JSON`);
    }
    return value;
}

/**
 * @param {unknown} value
 * @param {string} [indent] of each level; without it the text is one line
 * @param {string} [margin] of this level
 * @returns {string}
 */
export function stringify(value, indent = '', margin = '') {
    if (value instanceof Verbatim) {
        return value.text;
    }
    if (value === null || typeof value !== 'object') {
        return JSON.stringify(value);
    }
    const inner = margin + indent;
    const [open, close] = Array.isArray(value) ? '[]' : '{}';
    const items = Object.entries(value).map(([name, item]) =>
        (open === '{' ? `${JSON.stringify(name)}:${indent && ' '}` : '') + stringify(item, indent, inner));
    return indent && items.length > 0
        ? `${open}\n${inner}${items.join(`,\n${inner}`)}\n${margin}${close}`
        : `${open}${items.join(',')}${close}`;
}
