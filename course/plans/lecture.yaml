# The notes are a script. A term is bold where it's defined, and no required slide depends on an optional one.
title: Peer-to-peer networking in one hour
minutes: 60
module-covers: false
course-slides:
  - slide: cover
    minutes: 0.5
    notes: |
      - **SAY** You start a blockchain's software, and blocks begin to arrive. Who sent them, and why should you believe them?
      - **SAY** You need no networking background for this. Every demo is a live simulation.
      - **DO** If a QR code is showing, let people scan it, so that they can vote.
  - slide: agenda
    minutes: 0.5
    notes: |
      - **SAY** This is one story. First, we'll ask why a blockchain has no server. Then we'll follow one computer from its first start until it receives a block safely. Each solution will hand us the next problem.
  - slide: end
    minutes: 1.75
    notes: |
      - **SAY** That's the whole trip. Thank you for following it.
      - **SAY** There are three ways to go on from here, and you're ready for each. The quickest is a puzzle in the playground, where you break a small network.
      - **SAY** In the warm-up lab, you write a node's first reply, in about ten minutes of TypeScript. And the book tells each part of this story in depth, with figures that you can play with.
      - **DO** Take questions. If people joined by phone, remind them to save their summary before you stop the slides.
agenda:
  - module: 01-centralized-vs-decentralized
    title: Why do without a server?
    only:
      - slide: your-node
        minutes: 1
        optional: false
        notes: |
          - **SAY** On the left is your **node**: one running copy of a blockchain's software. On the right, another node, the **producer**, has just made a **block**, a batch of transactions.
          - **SAY** We want that block in the dashed box, and we'll take these jobs one at a time. First, find **peers**, other nodes to connect to.
          - **ASK** A web developer would just download it from a server. Why don't we?
          - **DO** Take two answers.
          - **SAY** Because its owner could fail, lie, or refuse us.
      - slide: peer-roles
        minutes: 0.75
        notes: |
          - **SAY** On the left is **client-server**, or centralized. The clients all ask one machine, and its owner decides who gets an answer.
          - **SAY** On the right is **peer-to-peer**, or decentralized. Every node both asks and answers. A wallet, the app that you pay with, only asks, so it isn't a peer.
          - **SAY** Most apps that you use are on the left. Even a wallet usually reaches the chain through one provider's server.
          - **SAY** The right side looks like more work. Let's break both, and see what it buys.
      - slide: server-or-peers
        minutes: 1.25
        optional: false
        notes: |
          - **SAY** File sharing tried both first. Each dot is a user who searches for files, and the server knows who has what. We'll switch off the busiest machine.
          - **NEXT** The server fails.
          - **SAY** Without the server, 0% of searches succeed, although every file is still online. That's a **single point of failure**.
          - **SAY** The music service Napster searched this way, and in 2001, one court order ended it. A content delivery network, or **CDN**, adds more servers, but one company still runs them all.
          - **SAY** Now let users ask their peers, who ask theirs.
          - **NEXT** The same failure, with no server.
          - **SAY** The busiest node fails, and 100% of searches still succeed.
          - **NEXT** The finding.
          - **SAY** No peer is essential. But one bug could still stop every node. So Ethereum has independent clients: separate teams each write their own version of the node's software.
      - slide: client-diversity
        minutes: 0.75
        optional: true
        notes: |
          - **SAY** So **client** has a second meaning: the program that a node runs.
          - **SAY** At the top, everyone runs the same client, so one bug stops all 24 nodes. At the bottom, 18 keep running.
          - **SAY** In 2010, a bug in one version took Skype's peer-to-peer network down for a day.
      - slide: latency-stretch
        minutes: 1.75
        optional: true
        notes: |
          - **SAY** Doing without a server has costs. One is **latency**, the time that a message takes to arrive. In our model, two peers in Europe are 11 milliseconds apart.
          - **SAY** We'll start with a network in which most of your peers are nearby.
          - **ASK** How long does a message take if other peers have to pass it along?
          - **NEXT** Mostly nearby peers.
          - **SAY** Europe has it after 20 ms on average. Now everyone picks their peers at random. Watch the message's route.
          - **NEXT** Random peers.
          - **SAY** It goes overseas and back, for an average of 535 ms. Real links are about twice as fast as our model's, but the detour is the same.
          - **NEXT** The finding.
          - **SAY** We can't just drop the random links, because they hold the continents together. So peer-to-peer is usually slower than a direct path.
      - slide: no-moderator
        minutes: 0.75
        optional: false
        notes: |
          - **SAY** With no server, there's also no moderator. Each orange diamond is a malicious file. A server's owner deletes it once, but a peer can delete only its own copy, so seven remain.
          - **SAY** Whatever hinders a censor also protects scams and illegal trade. And since no one filters for you, your node has to **validate** every block: check its signatures and rules itself.
      - slide: weakest-node
        minutes: 1.25
        optional: false
        notes: |
          - **SAY** One node produces a block, and every **full node**, one that checks the whole chain, has to **import** it: validate, run, and store it. With small blocks, all four machines finish in time.
          - **ASK** To fit in more transactions, could we just make the blocks larger?
          - **NEXT** Larger blocks.
          - **SAY** Not by much. At three times the size, only the server keeps up. More nodes wouldn't help, because they repeat the work instead of dividing it.
          - **SAY** So the weakest hardware that you want to include limits the block size.
      - slide: gains-and-costs
        minutes: 0.75
        optional: false
        notes: |
          - **SAY** Here's the trade. One node is down, and the block takes a detour around it. To stop the block, an attacker would have to overload many nodes at once.
          - **SAY** Each arrow is a peer uploading, so the capacity to move data, or **bandwidth**, grows with the network.
          - **NEXT** The costs.
          - **SAY** In return, you accept higher **latency**, or delay, because the block takes several **hops** from peer to peer. And every node repeats the same checks.
          - **SAY** For a blockchain, that's worth it. So let's get our block.
  - module: 02-discovery
    title: Find peers
    only:
      - slide: your-node
        minutes: 0.75
        optional: false
        notes: |
          - **SAY** Your node's first job is to find peers. To **dial** a node, or open a connection to it, you need its address. That's an **IP address**, which names a machine, and a **port**, a number that names a program on it.
          - **SAY** So the software ships with the addresses of a few **bootnodes**, which introduce newcomers. Ours has just one. How do we get from one address to many?
      - slide: discovery-loop
        minutes: 1
        notes: |
          - **SAY** With a loop called **peer discovery**. First, connect to the one node that you know.
          - **NEXT** Ask.
          - **SAY** Second, ask which nodes it knows. That's **peer exchange**.
          - **NEXT** Learn.
          - **SAY** Third, save its answer in your **address book**. You've taken a stranger's word for these addresses, and an attacker can use that.
          - **NEXT** Choose.
          - **SAY** Fourth, dial a few at random, so that everyone doesn't pile onto the same nodes. You stop at a handful, because every connection costs memory and bandwidth. When a peer leaves, you go around again.
      - slide: one-bootnode
        minutes: 1.75
        notes: |
          - **SAY** Let's run that loop on 12 nodes that know only the bootnode. First, watch one newcomer.
          - **NEXT** One newcomer.
          - **SAY** It asked the bootnode, filled its address book, and dialed a peer. Now watch all 12.
          - **NEXT** The whole network.
          - **SAY** They've all found peers. But the thin lines show that each one is also connected to the bootnode.
          - **ASK** What breaks if the bootnode goes down now?
          - **NEXT** The bootnode crashes.
          - **SAY** None of these nodes is cut off. All 12 keep their peers, and they replace the bootnode with new links from their address books.
          - **NEXT** The finding.
          - **SAY** So a bootnode only makes introductions. Newcomers still need one, so real networks run several.
          - **SAY** A node also saves its address book, so that it can restart without them.
  - module: 03-gossip
    title: Spread blocks
    only:
      - slide: your-node
        minutes: 0.5
        optional: false
        notes: |
          - **SAY** Your node has peers. But the producer can't connect to everyone, so the block is four **hops**, or connections, away.
          - **SAY** Each node has to pass it on, which is called **gossip**. To how many peers should it go?
      - slide: flooding
        minutes: 0.75
        notes: |
          - **SAY** The simple answer is all of them, which is **flooding**. That's seven copies, and one is a **duplicate**: that neighbor already had it.
          - **SAY** **Push gossip** picks a few neighbors at random, here three. That number is the **fanout**.
          - **SAY** Either way, you forward only the first copy of a message, or **rumor**. That's **deduplication**, and without it, the rumor would circle forever.
      - slide: predict-coverage
        minutes: 1.5
        notes: |
          - **SAY** Data travels in small units called **packets**, and here none is lost. Everyone who receives the rumor tells two of their eight neighbors.
          - **ASK** How many of the 60 peers get the rumor?
          - **DO** Allow a minute for phones or hands. If phones voted, an extra press shows their votes.
      - slide: fanout
        minutes: 1.25
        notes: |
          - **SAY** The rumor starts in the middle, at its **publisher**. Each ring will be one hop.
          - **SAY** First, each peer tells just one neighbor.
          - **NEXT** Fanout 1.
          - **SAY** The rumor dies out at 6 peers. Now each peer tells two, as in your prediction.
          - **NEXT** Fanout 2, the prediction.
          - **SAY** It reaches 54 of the 60. Nothing failed, but no one happened to pick the rest. Let's try three.
          - **NEXT** Fanout 3.
          - **SAY** This run reaches all 60, with 121 duplicates.
          - **NEXT** The finding.
          - **SAY** Gossip is fast, because the senders multiply at every hop. But near the end, almost everyone you pick already knows, so the last few peers cost the most duplicates.
      - slide: ask-neighbors
        minutes: 1.25
        optional: false
        notes: |
          - **SAY** There's a cheaper way to reach those last peers. Here's one of them, which never got block 42.
          - **ASK** No one is going to send it now. What can that peer do?
          - **NEXT** The requests.
          - **SAY** It asks its neighbors. That's **pull gossip**.
          - **NEXT** The replies.
          - **SAY** One neighbor with the block is enough.
          - **SAY** Ethereum spreads blocks with **GossipSub**, which does both. It pushes to a few peers, and tells others what it has, so that they can ask.
      - slide: validation
        minutes: 1.25
        optional: true
        notes: |
          - **SAY** Gossip works just as well for an attacker. If 60 peers each forward three copies without checking, one forged packet becomes 181. If the first peer validates it, it stops there.
          - **ASK** So why would anyone skip the check?
          - **SAY** Because it adds a delay at every hop. Pay it anyway: validate first, and then forward, or your node is working for the attacker.
  - module: 04-partitions
    title: Catch up after a split
    only:
      - slide: your-node
        minutes: 1
        optional: false
        notes: |
          - **SAY** The block is moving, and the blue nodes have it. But now every link across the orange line fails. That's a **network partition**.
          - **ASK** How would your node notice?
          - **SAY** It might not. If you lost a server, you'd get an error. Here, all of your peers still respond. And since nodes forward a block only once, no one will push it again when the partition heals.
      - slide: fork-choice
        minutes: 2
        optional: true
        notes: |
          - **SAY** Rewind to when a cable joined both sides. Each square is a block. As in Bitcoin, **miners** compete to produce the next one. Our producer is on the near side, and you're on the far side.
          - **NEXT** The cable is cut.
          - **SAY** The chain splits into two branches, which is a **fork**. The same coin pays Ana on one, and Ben on the other.
          - **NEXT** Both sides keep mining.
          - **SAY** The producer's side has more miners, so it pulls ahead.
          - **ASK** Ana and Ben can each show you a block. Who has been paid?
          - **NEXT** The cable is repaired.
          - **SAY** Only Ana. Every node applies the same **fork choice** rule, which here is to take the longer chain. So your side switches, and its 8 blocks are discarded, along with Ben's payment. That's a **reorg**.
          - **NEXT** The finding.
          - **SAY** Every node followed the rules, and Ben still lost his money. It doesn't take a cable, either: in 2013, Bitcoin split because two versions disagreed about one block.
          - **SAY** Some chains choose to stop during a partition instead, until enough of the network can agree.
      - slide: one-copy
        minutes: 1.5
        optional: false
        notes: |
          - **SAY** To catch up, your side needs the producer's blocks. Each box is a peer, and each number is a piece of data, such as a block.
          - **NEXT** Before the repair.
          - **SAY** While we're cut off, everyone has the same gaps, so asking doesn't help.
          - **ASK** If one peer gets a full copy, must it serve everyone?
          - **NEXT** One peer has a full copy.
          - **SAY** No. Its neighbors pass the pieces on, until all 8 have everything.
          - **NEXT** The finding.
          - **SAY** You check each piece against its **hash**, a short fingerprint, so you needn't trust the sender. Each block contains the previous one's hash, so the newest vouches for the rest. To learn of the newest, you need one honest peer.
  - module: 05-eclipse
    title: Keep honest peers
    only:
      - slide: your-node
        minutes: 0.75
        optional: false
        notes: |
          - **SAY** The producer's block has reached your side now. But your node sees only what its peers forward. We've drawn three of them.
          - **SAY** In an **eclipse attack**, one attacker runs them all. It can hide blocks, or show you a payment that the real chain never sees. Validation won't help, because it can't tell you what you didn't receive.
          - **SAY** Imagine running an exchange on that node. You see a deposit, you pay out, and the deposit never happened. So it matters how a node chooses its peers.
      - slide: address-table
        minutes: 1
        notes: |
          - **SAY** The best-studied case is Bitcoin in 2015, so say that your node chooses that way. Its address book, **addrman**, has two tables. An address that you've only been told about goes in the **new table**.
          - **NEXT** The tried table.
          - **SAY** After one successful connection, it moves to the **tried table**. Space there is limited, so a new entry can push out an old one.
          - **NEXT** The outbound slots.
          - **SAY** Anyone can dial you, which is an **inbound** connection. So you rely on the **outbound connections**, which you dial yourself. The node has eight slots for them, and fills each with a random address from the tables. That sounds safe, so let's test it.
      - slide: predict-restart
        minutes: 1.5
        notes: |
          - **SAY** Your node runs on a public server, with eight honest peers. An attacker keeps dialing it from many addresses, but can't break those connections. Then you restart it.
          - **ASK** How many of its eight old peers does the node get back?
          - **DO** Allow a minute for phones or hands. If phones voted, an extra press shows their votes.
      - slide: restart
        minutes: 1.5
        notes: |
          - **SAY** This is what the operator sees. The tried table will fill up, with a dot for each address. Watch the eight slots when the node restarts.
          - **NEXT** Twenty minutes, and the restart.
          - **SAY** All eight slots fill again, and every peer responds.
          - **ASK** You're on call, and the dashboard shows eight peers. Is this node healthy?
          - **NEXT** Who owns the addresses.
          - **SAY** No. Orange is the attacker, and it holds all eight slots.
          - **DO** Pause.
          - **NEXT** The finding.
          - **SAY** So how many old peers came back? None. The node saved its tables, but not who its peers were, and by then most of the addresses were the attacker's.
          - **SAY** Ethan Heilman and his colleagues showed this attack on real Bitcoin nodes. How did it get in?
      - slide: table-poisoning
        minutes: 1.25
        notes: |
          - **SAY** By **table poisoning**. The **threat model**, or what we assume the attacker can do, is modest: it just has many IP addresses.
          - **SAY** First, it fills the new table with dead addresses, so dials from that table fail.
          - **NEXT** The tried table.
          - **SAY** Second, it keeps dialing you, because in 2015 an inbound connection counted as tried.
          - **NEXT** The restart.
          - **SAY** Third, it waits for a restart, and usually captures every slot. It never broke any cryptography.
          - **ASK** Which step would you block?
          - **SAY** Bitcoin now defends against all three.
      - slide: ten-countermeasures
        minutes: 1
        notes: |
          - **SAY** First, limit the addresses that you didn't ask for. From each peer, Bitcoin now accepts one every ten seconds, on average.
          - **NEXT** The tried table.
          - **SAY** Second, dial an old entry before you replace it, and keep it if it answers. That's **test-before-evict**. And an inbound connection no longer counts as tried.
          - **NEXT** The outbound slots.
          - **SAY** Third, save two of your peers, and redial them after a clean restart. Those are **anchor connections**, the two anchors in the picture. Add slots, too.
          - **SAY** Even if the attacker gets three of ten, as in this sketch, you need only one honest peer.
          - **SAY** If your node guards money, also give it a fixed connection to a node that you trust.
  - module: 06-libp2p
    title: Verify a peer
    aliases: [Connect securely]
    only:
      - slide: your-node
        minutes: 0.75
        optional: false
        notes: |
          - **SAY** Here are three of those ten peers. One is the attacker. Another, Bob, now has the block. But a Bitcoin node saves only his IP address. Those change hands, so will Bob answer, or an impostor?
          - **SAY** For the answer, we'll leave Bitcoin for **libp2p**, a set of **protocols**, or rules for talking. Polkadot and the file-sharing network IPFS use it, and Ethereum gossips its blocks with it. It starts with a better address.
      - slide: multiaddr
        minutes: 1
        notes: |
          - **SAY** We'll build a **multiaddr**. The first part is the IP address, which finds the machine.
          - **NEXT** The port.
          - **SAY** The second is the port, and the protocol that carries the bytes there. That job is called **transport**, and this one is **TCP**.
          - **NEXT** The peer ID.
          - **SAY** The last part says who must answer. Bob signs with a **private key**, and anyone can check that with his **public key**. His **peer ID** comes from the public one.
          - **SAY** So libp2p saves more than an IP address: it keeps this ID from when you first met.
          - **SAY** Bob can list several addresses, and they all end with the same ID.
      - slide: multiaddr-dials
        minutes: 1.5
        notes: |
          - **SAY** Let's dial. Every connection opens with a **handshake**, in which each side signs with the private key behind its peer ID. They also agree on a secret, which encrypts everything that follows.
          - **NEXT** Bob answers.
          - **SAY** Bob answers, and the IDs match. Now suppose that an attacker, Eve, has his IP address.
          - **NEXT** Eve answers.
          - **SAY** She can't sign as Bob, so you hang up.
          - **ASK** What if we leave out the /p2p part, with the peer ID?
          - **NEXT** No peer ID.
          - **SAY** The dial succeeds, and you have an encrypted connection to the attacker.
          - **NEXT** The finding.
          - **SAY** So always dial with the peer ID. It proves that this is the same Bob as before. It doesn't prove that he's honest, since anyone can make a key.
  - module: 06-libp2p
    title: Talk to a peer
    aliases: [Connect securely]
    only:
      - slide: three-questions
        minutes: 0.5
        optional: false
        notes: |
          - **SAY** A lock means a verified peer ID, not an honest peer, so the attacker has one too. Now you have three questions for Bob, and only one connection.
          - **SAY** Each question needs its own conversation, called a **stream**. Sharing one connection among streams is **stream multiplexing**. What does that take?
      - slide: transports
        minutes: 1.5
        notes: |
          - **SAY** It takes these four things, so we'll build from the bottom. TCP and a simpler protocol, **UDP**, both send packets to a port.
          - **NEXT** Reliable delivery.
          - **SAY** The internet loses and reorders packets. TCP resends them and restores the order. UDP doesn't, so a newer transport, **QUIC**, does that on top.
          - **NEXT** Encryption.
          - **SAY** Anyone along the way can read TCP, so libp2p adds **Noise** for the handshake and encryption. QUIC has its own.
          - **NEXT** Streams.
          - **SAY** TCP is a single pipe, so libp2p adds **yamux** for streams. QUIC has those built in too.
          - **SAY** So QUIC connects in one **round trip**, there and back. TCP alone takes one too, but setting up libp2p's layers usually makes it three or four. Between continents, QUIC saves about half a second. Some networks block UDP, so offer both.
          - **NEXT** Browsers.
          - **SAY** A web page can't use TCP or UDP directly. For browsers, libp2p has three more transports: **WebSocket**, **WebRTC**, and **WebTransport**.
      - slide: protocol-ids
        minutes: 1
        notes: |
          - **SAY** Now we can ask. Each stream opens with a **protocol ID**, in green, which works like the path in a URL.
          - **SAY** **Ping** asks whether Bob is still there, and he echoes some random bytes. You need that, because a peer that loses power doesn't say goodbye.
          - **NEXT** Identify.
          - **SAY** With the **identify protocol**, Bob introduces himself: his public key, his addresses, and the protocols that he speaks.
          - **SAY** He also tells you which address he sees you at.
          - **NEXT** Your own protocol.
          - **SAY** A protocol of your own is just one more stream. This one asks for the block, and Bob starts sending it, piece by piece.
          - **SAY** The version number in each ID lets old and new nodes share a network.
      - slide: predict-loss
        minutes: 1.5
        optional: true
        notes: |
          - **SAY** Does it matter which layer provides the streams? Say you have five streams to Bob over TCP, and one of them loses a packet.
          - **ASK** How many of the five streams have to wait?
          - **DO** Allow a minute for phones or hands. If phones voted, an extra press shows their votes.
      - slide: head-of-line-blocking
        minutes: 1.25
        optional: true
        notes: |
          - **SAY** We'll run it over both TCP and QUIC. The streams will send their data in chunks, called **frames**.
          - **NEXT** The streams start.
          - **SAY** Each box is a frame, and the streams take turns. Now one packet will be lost, so watch the frames behind it.
          - **NEXT** One packet is lost.
          - **SAY** TCP knows nothing about streams, so they wait until the packet is resent.
          - **NEXT** It's resent.
          - **SAY** How many streams waited? It was all 5 over TCP, but only 1 over QUIC, which keeps each stream in order separately.
          - **NEXT** The finding.
          - **SAY** That's **head-of-line blocking**. Over TCP, a lost ping can delay your block, even though the block has reached your machine. It's another reason to prefer QUIC.
  - module: 06-libp2p
    title: Locate a peer
    aliases: [Connect securely]
    only:
      - slide: bob-moved
        minutes: 0.5
        optional: false
        notes: |
          - **SAY** Before the block can reach you, Bob moves. His IP address has changed, and the old one leads nowhere.
          - **SAY** You still know his peer ID, so you need a directory from IDs to addresses. But who keeps a directory when there's no server?
      - slide: dht
        minutes: 1.25
        notes: |
          - **SAY** The peers do, in a distributed hash table, or **DHT**. The design that libp2p uses is **Kademlia**.
          - **SAY** A peer that others can dial runs in **server mode**, and keeps a slice: the entries that are **closest** to its own ID, meaning that they start with the same bits.
          - **NEXT** The question.
          - **SAY** You look up a **key**, which here isn't for signing. It's the hash of Bob's peer ID, and it starts with the bits 1, 1.
          - **NEXT** The answer.
          - **SAY** After Bob moved, he reconnected to the peers closest to that key. So the one on the right has his new address. If you don't know that peer, you ask your way toward it.
          - **SAY** Several peers know each key, in case one leaves. And looking up random keys finds new peers, so a DHT does discovery too.
      - slide: lookup
        minutes: 1.5
        optional: true
        notes: |
          - **SAY** Each row is the ID of a **contact**, a peer whose address you have. Compare them with Bob's key, from the left.
          - **ASK** Which contact would you ask first?
          - **NEXT** The first request.
          - **SAY** The bottom one, because its first 2 bits match. It replies with two contacts of its own.
          - **NEXT** The second request.
          - **SAY** The better of those matches 4 bits, and names two more.
          - **NEXT** The last request.
          - **SAY** After 3 requests, only Bob himself is closer, and this peer gives you his new address.
          - **NEXT** The finding.
          - **SAY** You sent every request yourself, which makes it an **iterative lookup**. Each matching bit rules out about half of the remaining peers, so even a huge network takes only a few steps.
      - slide: peer-store
        minutes: 1.25
        optional: false
        notes: |
          - **SAY** Where does that address go? The address book in libp2p is the **peer store**, and it's organized by peer ID. Here's Bob's entry from before he moved. You dial his ID, and the store supplies the address.
          - **NEXT** Bob moves.
          - **SAY** Then Bob moved, and that address stopped answering. But only half of the entry is out of date, because he took his key, and so his ID, with him.
          - **NEXT** Bob's new address.
          - **SAY** The lookup adds his new address to the same entry. You dial the same ID, the handshake proves that it's Bob, and you're connected again.
          - **SAY** So remember a peer by its ID, and treat an address as a hint. **Substrate**, the toolkit behind Polkadot, also takes hints from **reserved peers** that the operator lists, and from **mDNS**, which asks your local network.
  - module: 07-nat
    title: Be reachable
    only:
      - slide: your-node
        minutes: 0.75
        optional: false
        notes: |
          - **SAY** So far, your node has run on a public server. Suppose that you run it at home instead. A newcomer dials you, and nothing happens.
          - **SAY** You're now behind a **router**. Only the router has a **public** IP address, one that the internet can reach. Your devices share it through network address translation, or **NAT**.
          - **SAY** You could live with that. But if no one accepted connections, there'd be no one to dial. So why was the packet dropped?
      - slide: mappings
        minutes: 1.25
        notes: |
          - **SAY** That's you at home. The wall is your NAT, and time runs downward. You'll send a packet to a **relay**, a public node that forwards traffic for others.
          - **NEXT** Your packet.
          - **SAY** Your NAT picks a port, and notes that replies to it are for you. That note is a **NAT mapping**, drawn as a hole.
          - **NEXT** The reply.
          - **SAY** The relay's reply comes in through that hole. Now a stranger tries the same port.
          - **NEXT** A stranger's packet.
          - **SAY** The mapping is open, but only to the relay, so the NAT drops the packet. That's what happened to the newcomer.
          - **SAY** If you control the router, you can open a port to everyone, which is **port forwarding**. But what if you can't, and the newcomer is behind a NAT too?
      - slide: predict-strict-nats
        minutes: 1.5
        optional: true
        notes: |
          - **SAY** You each have a typical home NAT: it keeps your public port, but admits only peers that you've sent a packet to. You know each other's address and port, and you both dial.
          - **ASK** Can you connect directly?
          - **DO** Allow a minute for phones or hands. If phones voted, an extra press shows their votes.
      - slide: hole-punch
        minutes: 2.25
        notes: |
          - **SAY** You're both **NATed**, or behind a NAT. Through the relay, you've swapped public addresses and ports, and agreed on when to dial. The timing is never exact, and here the newcomer will be early.
          - **NEXT** The newcomer's packet.
          - **SAY** Your NAT drops their packet. But on its way out, it made a hole in their own wall.
          - **ASK** Now you send. What will their NAT do?
          - **NEXT** Your packet.
          - **SAY** It lets your packet in, because it looks like a reply. If the two packets had crossed on the way, both would have gotten in.
          - **NEXT** Their reply.
          - **SAY** They reply through the hole that you just made, and you're connected directly.
          - **NEXT** The finding.
          - **SAY** That's **hole punching**, a kind of **NAT traversal**. In a large study on IPFS, it worked about 70% of the time, once the peers had a relay and knew their public addresses.
          - **SAY** Why not always? One known cause is a **symmetric NAT**, which picks a new port for each destination. You aim at the port that the relay saw, but the hole is somewhere else, so you still need the relay.
  - module: 08-dos
    title: Stay up
    only:
      - slide: your-node
        minutes: 1
        optional: false
        notes: |
          - **SAY** Your node answers all of its peers, and the attacker is still one. It couldn't take all of your connections, so it goes after your time, with a **flood** of requests. That's **denial of service**.
          - **SAY** Each request is valid, and cheaper to send than to answer. Bob's block is waiting just outside, but you're too busy to read it.
          - **ASK** You can't tell an attacker from a busy honest peer. What would you do?
          - **SAY** Limit how often anyone can ask.
      - slide: per-peer-limit
        minutes: 2
        notes: |
          - **SAY** That's **rate limiting**, usually with a **token bucket**. These tokens aren't coins, just permits. They drip in at a fixed rate, and each request takes one. Watch the bucket while the attacker sends faster than that.
          - **NEXT** The attacker sends.
          - **SAY** The bucket runs dry, so you drop the excess, before it joins your queue of work. Then the attacker pauses.
          - **NEXT** The attacker pauses.
          - **SAY** The bucket fills up again.
          - **ASK** Now add honest peers, and one bucket for everyone. Who gets the tokens?
          - **NEXT** One shared bucket.
          - **SAY** The attacker does, because it asks most often. Your node survives, but it drops most honest requests, and serves only 13%.
          - **SAY** So let's give each peer its own bucket.
          - **NEXT** A bucket per peer.
          - **SAY** The attacker drains only its own, and your node serves 100% of honest requests.
          - **NEXT** The finding.
          - **SAY** You never had to decide who's malicious. But peer IDs are free, so real nodes also limit each IP address, and the total.
      - slide: block-arrives
        minutes: 1.25
        optional: false
        notes: |
          - **SAY** The limit holds the attacker back, and there's our block.
          - **ASK** What would have gone wrong without each of these jobs?
          - **SAY** Without bootnodes, no peers. Without gossip and a full copy, no block. Anchors kept an honest peer, and libp2p let us verify Bob, talk to him, and find him again. Hole punching let others in, and limits kept them from overwhelming us.
          - **SAY** The attacker is still connected, and in an open network it always will be. We only made sure that no single stranger decides what we see.
      - slide: read-next
        minutes: 0.5
        optional: false
        notes: |
          - **SAY** These are for going deeper. If you read one thing, make it the libp2p guides. If you operate nodes, read Heilman's paper, which is the eclipse attack that you saw.
          - **SAY** The message board is for later, because it builds on this course's labs. There are easier places to start.
