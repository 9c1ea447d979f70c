//! Shared addresses and limits. Clients bind to other loopback addresses, which only Linux provides by default.

use super::*;

const NAT: u8 = 2;

async fn connect(host: u8, room: &Room) -> TcpStream {
    let socket = tokio::net::TcpSocket::new_v4().unwrap();
    socket.bind(([127, 0, 0, host], 0).into()).unwrap();
    let stream = socket.connect(room.address()).await.unwrap().into_std().unwrap();
    stream.set_nonblocking(false).unwrap();
    stream
}

async fn join(host: u8, room: &Room, code: &str, number: usize) -> (u16, Value) {
    let body = json!({ "code": code, "key": format!("{number:032}"), "name": "" });
    Room::request_on(connect(host, room).await, "", "join", Some(body))
}

fn rejections(room: &Room) -> String {
    room.request_ok(room.key("instructor"), "rejections", None).to_string()
}

#[tokio::test]
async fn a_class_of_100_behind_one_address_joins_and_commits() {
    for args in [&[][..], &["--seats", "100"]] {
        let folder = tempfile::tempdir().unwrap();
        let room = Room::open(folder.path(), args);
        let slips = room.request_ok(room.key("instructor"), "slips", None);
        let mut phones = Vec::new();
        for number in 0..100 {
            let code = slips[number]["code"].as_str().unwrap_or_else(|| room.key("phones"));
            let (status, body) = join(NAT, &room, code, number).await;
            assert_eq!(status, 200, "{body}");
            // Every phone holds connections open while the others join.
            phones.push((body, connect(NAT, &room).await, connect(NAT, &room).await));
        }
        for (body, first, second) in phones {
            let key = body["key"].as_str().unwrap();
            assert_eq!(
                Room::request_on(first, key, "commit", Some(sheet("1", "2", "", false))).0,
                200
            );
            assert_eq!(
                Room::request_on(second, key, "group", Some(json!({ "code": "" }))).0,
                200
            );
        }
        assert_eq!(room.projector()["count"]["answered"], 100);
        assert_eq!(rejections(&room), "[]");
    }
}

#[tokio::test]
async fn a_flood_is_limited_and_reported_without_affecting_others_at_its_address() {
    let folder = tempfile::tempdir().unwrap();
    let room = Room::open(folder.path(), &[]);
    let (flooder, neighbour) = (room.join(1, "flooder"), room.join(2, ""));
    let view = async |key| Room::request_on(connect(NAT, &room).await, key, "view", None).0;
    let mut served = 0;
    let status = loop {
        match view(&flooder).await {
            200 if served < 5_000 => served += 1,
            status => break status,
        }
    };
    assert!(status == 429 && served >= 200, "{status} after {served} requests");
    for _ in 0..100 {
        assert_eq!(view(&neighbour).await, 200);
    }
    assert!(rejections(&room).contains("flooder"));
}

#[tokio::test]
async fn a_full_address_is_reported_and_removing_a_phone_frees_a_slot() {
    let folder = tempfile::tempdir().unwrap();
    let room = Room::open(folder.path(), &["--per-address", "4"]);
    let join = async |host, number| join(host, &room, room.key("phones"), number).await.0;
    for number in [1, 2, 3, 4, 1] {
        assert_eq!(join(NAT, number).await, 200);
    }
    assert_eq!([join(NAT, 5).await, join(NAT + 1, 6).await], [422, 200]);
    assert!(rejections(&room).contains("--per-address") && rejections(&room).contains("127.0.0.2"));
    room.request_ok(room.key("instructor"), "remove", Some(json!({ "person": 0 })));
    assert_eq!(join(NAT, 5).await, 200);
}

#[tokio::test]
async fn the_oldest_connection_is_evicted_at_the_limit() {
    let folder = tempfile::tempdir().unwrap();
    let room = Room::open(folder.path(), &["--per-address", "1"]);
    let mut connections = Vec::new();
    for _ in 0..25 {
        connections.push(connect(NAT, &room).await);
    }
    assert_eq!(connections[0].read(&mut [0]).unwrap(), 0);
    assert!(rejections(&room).contains("too many connections"));
}
