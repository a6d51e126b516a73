// What the form says about the usual settings. All others have the words of the reference.

/** @type {Record<string, string>} */
export const HINTS = {
    database: 'Paste the connection string of the destination as its provider shows it. Its password is stored encrypted.',
    user: 'Leave it empty if the server needs no login.',
    password: 'Leave it empty if the address contains it, or if none is needed.',
    mirror: 'Penstock copies the existing rows, follows migrations, and deletes each row that the source does not have. '
        + 'Nobody else may write there.',
    create_tables: 'Penstock creates missing tables and columns. Without this, the sink waits until you have created them.',
    skip_triggers: 'Tick this if the tables there have triggers or foreign keys.',
    apply_drops: 'A column or a table that you drop at the source is dropped here too.',
    target_schema: 'Leave it empty to use the schemas of the source.',
    verify_every: 'For example, 24h compares it with the source once a day.',
    brokers: 'One or more as host:port, with commas between them.',
    sasl: 'A user and a password need one of these mechanisms. Your provider names it.',
    tls: 'Hosted servers usually need it.',
    create_topics: 'Without this, the topics must exist, or the broker must create them.',
    access_key_id: 'Leave it empty to use the role of the nodes, if they allow that.',
    exchange: 'Fill in either the exchange or the queue.',
    queue: 'It gets all messages.',
    allow_loss: 'Penstock then accepts a destination that may drop events before they are read.',
};
