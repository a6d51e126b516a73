/** A socket of `node:net`. */
export interface TcpSocket {
    unref(): void;
    destroy(): void;
}

type Listener = (message: {headers?: unknown; socket?: TcpSocket}) => void;

interface Process {
    versions?: {node?: string};
    getBuiltinModule?: (name: string) => Record<'subscribe' | 'unsubscribe', (channel: string, listener: Listener) => void> | undefined;
}

const SENT_HEADERS = 'undici:client:sendHeaders';

function processOf(): Process | undefined {
    return (globalThis as {process?: Process}).process;
}

/** Whether this is neither Node.js nor a runtime that imitates it, such as Bun and Deno. */
export function isBrowser(): boolean {
    return processOf()?.versions?.node === undefined;
}

/** In Node.js, reports the connection of the WebSocket whose handshake has this text. Returns a function that ends the search. */
export function findConnection(text: string, found: (socket: TcpSocket | undefined) => void): () => void {
    const channels = processOf()?.getBuiltinModule?.('node:diagnostics_channel');
    const listener: Listener = ({headers, socket}) => {
        // With HTTP/2 there is no upgrade, and other requests share the connection.
        if (typeof headers === 'string' && headers.includes(text) && /^upgrade: /im.test(headers)) {
            found(socket);
        }
    };
    channels?.subscribe(SENT_HEADERS, listener);
    return () => channels?.unsubscribe(SENT_HEADERS, listener);
}

/** Waits without keeping a process of Node.js running. */
export function inBackground(millis: number): Promise<void> {
    return new Promise((resolve) => {
        (setTimeout(resolve, millis) as {unref?: () => void}).unref?.();
    });
}
