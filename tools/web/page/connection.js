// Requests to troupe-web. The API token is kept only in this module's memory.

const MIN_STREAM_AGE = 1000; // milliseconds; a stream that ends sooner is not opened again at once

let token = "";
export const login = { needed: false, refusal: "" };

// The page asks for a token only if troupe-web runs with --api.
export const canAct = () => token !== "";

export function signIn(given) {
  token = given;
  Object.assign(login, { needed: false, refusal: "" });
}

export function signOut(refusal = "") {
  token = "";
  Object.assign(login, { needed: true, refusal });
}

export function sentence(text) {
  return /[.!?]$/.test(text) ? text : `${text}.`;
}

// A proxy, or a check before the API's routes, answers with other text than JSON.
async function bodyOf(response) {
  const text = await response.text();
  if (response.headers.get("Content-Type")?.startsWith("application/json")) return JSON.parse(text);
  return { error: text.startsWith("troupe-web: ") ? text.trim() : `HTTP status ${response.status}` };
}

async function request(path, options) {
  const used = token;
  const headers = { ...options.headers, ...(used && { Authorization: `Bearer ${used}` }) };
  const response = await fetch(path, { ...options, headers, cache: "no-store" });
  const scheme = response.headers.get("WWW-Authenticate") ?? "Bearer"; // a proxy may ask for a password
  if (response.status === 401 && scheme.startsWith("Bearer") && used === token)
    signOut(used && `The token was rejected: ${sentence((await bodyOf(response.clone())).error)}`);
  return response;
}

// The status is 0 if no answer arrived.
export async function call(path, body) {
  try {
    const response = await request(`v1/${path}`, body === undefined ? {}
      : { method: "POST", headers: { "Content-Type": "application/json" }, body: JSON.stringify(body) });
    return { status: response.status, body: await bodyOf(response) };
  } catch {
    return { status: 0, body: { error: "No answer from troupe-web" } };
  }
}

async function readEvents(response, hear) {
  const reader = response.body.pipeThrough(new TextDecoderStream()).getReader();
  for (let rest = ""; ;) {
    const { value, done } = await reader.read();
    if (done) return;
    const events = (rest + value).split("\n\n");
    rest = events.pop();
    for (const event of events) {
      const [name, data] = event.split("\n").map((line) => line.slice(line.indexOf(": ") + 2));
      hear(name, JSON.parse(data));
    }
  }
}

// Reads server-sent events with fetch(), because an EventSource cannot send the token.
export function follow(path, hear, ended) {
  const abort = new AbortController(), began = Date.now();
  const stream = { open: true, close: () => abort.abort() };
  const read = async () => {
    const response = await request(path, { signal: abort.signal });
    if (!response.ok) return { why: sentence((await bodyOf(response)).error) };
    await readEvents(response, (name, data) => abort.signal.aborted || hear(name, data));
    return { again: Date.now() - began > MIN_STREAM_AGE };
  };
  read().catch(() => ({})).then((how) => {
    stream.open = false;
    if (!abort.signal.aborted) ended(how);
  });
  return stream;
}
