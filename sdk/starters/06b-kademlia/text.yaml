phrases:
  - ts: Use `this.#requests` for requests … `reply(to, request, message)`.
    rust: |-
      Use `self.requests` for requests and replies. `ask(host, address, request, query)` sends a request and retries it if
      necessary. The starter then calls your `on_done` exactly once, with the same `query` and either the response or `None`
      after a timeout. Responses that `is_valid` rejects are dropped and reported. To respond to a request, call
      `reply(host, to, id, response)`.
    go: |-
      Use `n.requests` for requests and replies. `peerlab.Ask(n.requests, address, request, isValid, onDone)` sends a request,
      retries it if necessary, and calls `onDone` exactly once, with either the reply or `ok == false` after a timeout. You
      supply `isValid`, such as `func(Nodes) bool`, whose parameter also determines the type of the reply. Replies that it
      rejects are dropped and reported. To respond to a request, call `n.requests.Reply(to, request.RequestID, reply)`.
  - { ts: '`#requests.reply`', rust: '`self.requests.reply`', go: '`n.requests.Reply`' }
  - { ts: '`#requests.ask`', rust: '`self.requests.ask`', go: '`peerlab.Ask`' }
  - { ts: 'a `Uint8Array`', rust: 'a `Bytes`, which works like a `&[u8]`,', go: 'a `[]byte`' }
  - { ts: xorDistance, rust: xor_distance, go: XORDistance }
  - { ts: "{ type: 'ping' }", rust: 'Request::Ping', go: Ping }
  - { ts: "{ type: 'pong', sender }", rust: 'Response::Pong { sender }', go: 'Pong{Sender}' }
  - { ts: "{ type: 'find-node', target }", rust: 'Request::FindNode', go: FindNode }
  - ts: "{ type: 'nodes', sender, contacts }"
    rust: Response::Nodes { sender, contacts }
    go: Nodes{Sender, Contacts}
  - { ts: "onCommand({ type: 'lookup', target })", rust: 'Command::Lookup { target }', go: 'StartLookup{Target}' }
  - ts: "host.report('lookup', { target: toHex(target), closest })"
    rust: 'host.report(Report::Lookup { target: target.to_string(), closest })'
    go: 'host.Report("lookup", LookupResult{Target: target.String(), Closest: closest})'
  - ts: 'Two more rules apply to every task: … incoming messages.'
    both: In every task, a node may send only to addresses that it has been given or has received.
  - ts: A request is a ping … checks.
    both: The SDK checks the request ID and the types of all fields, and you check their lengths.
hints:
  distance/answer:
    rust: >-
      An Id works like a byte slice, and you can collect an iterator of bytes into one. Start with
      `a.iter().zip(b.iter())`. The XOR operator is ^. Byte strings compare in exactly that way, so you can return
      `xor_distance(a, target).cmp(&xor_distance(b, target))`.
    go: >-
      An ID is a `[]byte`, so make one of the same length and fill it byte by byte. The XOR operator is ^. In
      `CompareDistance`, compute `int(a[i]^target[i]) - int(b[i]^target[i])` for each byte. Return the first nonzero
      difference, or 0 if there's none.
  bucket/answer:
    rust: >-
      At the first i where `a[i] != b[i]`, the result is `8 * i + (a[i] ^ b[i]).leading_zeros() as usize`. For equal
      IDs, it's `8 * a.len()`.
    go: >-
      At the first i where `a[i] != b[i]`, the result is `8*i + bits.LeadingZeros8(a[i]^b[i])`. For equal IDs, it's `8
      * len(a)`.
  closest/answer:
    rust: >-
      Copy the contacts with `to_vec`, sort the copy, and truncate it. `sorted.sort_by(|a, b| compare_distance(target,
      &a.id, &b.id))` sorts the closest first. Keep the first `count` entries.
    go: >-
      Copy the contacts with `slices.Clone`, so that you leave the input unchanged. Then sort and slice the copy.
      `slices.SortFunc(sorted, func(a, b Contact) int { return CompareDistance(target, a.ID, b.ID) })` sorts the
      closest first. Return `sorted[:min(count, len(sorted))]`.
  answer/answer:
    rust: >-
      Exclude the requester before you take the first k. Filter out `Contact { id: sender, address: from }`, and pass
      the rest to `closest_contacts`. `self.requests.reply(host, from, id, Response::Nodes { sender:
      self.options.id.clone(), contacts })` sends the reply. Include your k closest contacts to the target.
    go: >-
      Exclude the requester before you take the first k. Filter out the contact that's Equal to `Contact{ID: m.Sender,
      Address: from}`, and pass the rest to `ClosestContacts`. `n.requests.Reply(from, m.RequestID, Nodes{Sender:
      n.options.ID, Contacts: contacts})` sends the reply. Include your k closest contacts to `m.Target`.
  table/answer:
    rust: >-
      Write a method such as `seen(contact)`. Call it for each initial contact when the node starts, and for the
      sender of a `FindNode` after you've responded. Later, also call it for every node that responds to your lookups.
      Don't call it for an incoming Ping. Keep a `BTreeMap<usize, Vec<Contact>>` whose key is the bucket index,
      `common_prefix_length(own ID, contact ID)`. When you see a contact again, move it to the end, so that the least
      recently seen one comes first. A bucket holds at most `options.k` contacts, so ignore a new contact if its
      bucket is full. To list the whole routing table, use `self.buckets.values().flatten()`.
    go: >-
      Write a method such as `seen(contact)`. Call it for each initial contact when the node starts, and for the
      sender of a `FindNode` after you've responded. Later, also call it for every node that responds to your lookups.
      Don't call it for an incoming Ping. Keep a `map[int][]Contact` whose key is the bucket index,
      `CommonPrefixLength(own ID, contact ID)`. When you see a contact again, move it to the end, so that the least
      recently seen one comes first. A bucket holds at most `options.K` contacts, so ignore a new contact if its
      bucket is full. To list the whole routing table, append all the buckets to one slice.
  lookup/answer:
    rust: >-
      A candidate can be `struct Candidate { contact: Contact, state: State }`, with `enum State { New, Pending,
      Answered, Failed }`. Derive Serialize for both. Deduplicate by comparing contacts with ==, so that you never
      query one twice. Number your lookups, keep them in a `BTreeMap<u64, Lookup>`, and add the number to Query.
      `self.requests.ask(host, contact.address, Request::FindNode { sender, target }, query)` sends a request. In
      `on_done`, call seen for the responder, add the new contacts to that lookup's candidates, and continue. Write a
      method named advance. It sorts the candidates by distance and queries any of the first k that you haven't
      queried yet. Once all k have responded, it reports their addresses exactly once. Call it from `on_command` and
      `on_done`, and remove the lookup once it has no requests in flight.
    go: >-
      A candidate can embed Contact and add a state that's new, pending, answered, or failed. Keep pointers to
      candidates, so that a callback can update one after you've sorted them. Deduplicate with `Contact.Equal`, so
      that you never query a contact twice. `peerlab.Ask(n.requests, contact.Address, FindNode{Sender: n.options.ID,
      Target: target}, isValid, func(nodes Nodes, ok bool) { … })` calls you back with the reply. For now, `isValid`
      can be `func(Nodes) bool { return true }`. In the callback, call seen for the responder, add the new contacts to
      your candidates, and continue. Write a method named advance that takes a pointer to the lookup. It sorts the
      candidates by distance and queries any of the first k that you haven't queried yet. Once all k have responded,
      it reports their addresses exactly once. Call it from `OnCommand` and from every callback.
