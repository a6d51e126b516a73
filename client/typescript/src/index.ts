export {PenstockClient, type ClientOptions, type DeadLetter, type StreamOptions, type StreamToken} from './client.js';
export type {ConsumeOptions, Handler, ReceiveOptions} from './consume.js';
export {PenstockError} from './errors.js';
export type {Action, ChangeEvent, EventOf, Metadata, Records, Row} from './events.js';
export type {Duration, Filter, Group, GroupSettings} from './groups.js';
export type {Message} from './leases.js';
export {bodyOf, type SendOptions} from './queues.js';
export {isOfTable} from './tables.js';
export type {OnRetry, TokenSource} from './transport.js';
