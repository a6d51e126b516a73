import {once} from 'node:events';
import {connect, createServer, type AddressInfo, type Socket} from 'node:net';
import type {TestContext} from 'node:test';

/** A connection through the proxy. */
export interface Link {
    /** What the client has sent, as far as it is text. */
    sent: string;
    /** Whether it passes nothing on, not even its end. */
    isSilent: boolean;
    cut(): void;
}

/** Passes connections on to a node until the test ends, with the faults that the test chooses. */
export class TcpProxy {
    url = '';
    readonly links: Link[] = [];
    /** Sees each piece from the node before the client does. */
    onResponse: (piece: string, link: Link) => unknown = () => undefined;
    #hasVanished = false;

    static async before(context: TestContext, node: string): Promise<TcpProxy> {
        const proxy = new TcpProxy();
        const server = createServer({noDelay: true, allowHalfOpen: true}, (client) => { proxy.#link(client, new URL(node)); });
        await once(server.listen(0, '127.0.0.1'), 'listening');
        context.after(() => {
            server.close();
            proxy.cut();
        });
        proxy.url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
        return proxy;
    }

    #link(client: Socket, {hostname, port}: URL): void {
        const node = connect({host: hostname, port: Number(port), noDelay: true, allowHalfOpen: true});
        const link = {sent: '', isSilent: this.#hasVanished, cut: () => { [client, node].forEach((side) => side.destroy()); }};
        this.links.push(link);
        client.on('data', (piece) => (link.sent += String(piece)));
        node.on('data', (piece) => { this.onResponse(String(piece), link); });
        for (const [from, to] of [[client, node], [node, client]] as const) {
            from.on('data', (piece) => link.isSilent || to.write(piece));
            from.on('end', () => link.isSilent || to.end());
            from.on('error', () => link.isSilent || to.destroy());
        }
    }

    /** Breaks the connections that exist. */
    cut(): void {
        this.links.forEach((link) => { link.cut(); });
    }

    /** Passes nothing more on over the connections that exist, like a balancer whose node has vanished. */
    silence(): void {
        this.links.forEach((link) => { link.isSilent = true; });
    }

    /** Nor over new ones. */
    vanish(): void {
        this.#hasVanished = true;
        this.silence();
    }
}
