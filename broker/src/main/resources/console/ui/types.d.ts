/** What a view returns. False, null and undefined show nothing. */
type Child = import('preact').VNode<any> | string | number | boolean | null | undefined | Child[];

/** A view with state, made by `component`. */
type Component<P> = (props: P & { key?: string }, ...children: Child[]) => Child;

/** The meaning of a state. Each has a colour and an icon of its own. */
type Tone = 'good' | 'warn' | 'bad' | 'info' | 'idle';

interface Status { tone: Tone; word: string }

/** A place in the console: the fragment `#/consumers/billing?tab=messages` has two segments and one parameter. */
interface Route { segments: string[]; query: Record<string, string> }

type Page = Component<{ route: Route }>;

/** The parameters of an address. Those without a value are left out. */
type QueryValues = Record<string, string | number | boolean | null | undefined>;

interface Loaded<T> { data: T | undefined; error: import('../api/http.js').ApiError | undefined }
