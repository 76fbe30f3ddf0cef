phrases:
  - ts: a single class, and the same class
    both: a single struct, and the same code
  - ts: Open `hello.ts`, which is in `labs/00-hello/`.
    rust: Open `labs/00-hello/rust/src/hello.rs`.
    go: Open `labs/00-hello/go/hello.go`.
  - ts: "this.#host.send(from, { type: 'welcome' })"
    rust: host.send(from, &Message::Welcome);
    go: h.host.Send(from, Welcome{})
  - ts: "host.send(from, { type: 'welcome' })"
    rust: host.send(from, &Message::Welcome)
    go: host.Send(from, Welcome{})
  - ts: '## The host API … tells you what to use instead.'
    both: ''
hints:
  answer/answer:
    both: |-
      That line is commented out. Remove the two slashes at the start so that it runs.
